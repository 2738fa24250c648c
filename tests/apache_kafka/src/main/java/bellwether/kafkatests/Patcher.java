package bellwether.kafkatests;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Writes copies of the classes that {@link Replaces} names. They come first on the class path of the tests. */
final class Patcher extends ClassVisitor {
    private static final List<Class<?>> SOURCES = List.of(Servers.class, Kits.class, Wording.class);

    /** In the list of the internals of a class, this stands for all methods that are not replaced. */
    static final String OTHERS = "*";

    private final String owner;
    private final List<Method> replacements;
    private final List<String> internals;
    /** What has not been found in the class so far. */
    private final Set<Object> missing = new HashSet<>();

    private Patcher(ClassWriter writer, String name, List<Method> replacements) {
        super(Opcodes.ASM9, writer);
        this.owner = name.substring(name.lastIndexOf('.') + 1);
        this.replacements = replacements;
        this.internals = Servers.INTERNALS.getOrDefault(name, List.of());
        missing.addAll(replacements);
        missing.addAll(internals);
    }

    /** Fails if Kafka lacks a method that is to be replaced, as another version may. */
    static void writeTo(Path folder) throws IOException {
        Map<String, List<Method>> byClass = new TreeMap<>();
        for (Class<?> source : SOURCES) {
            for (Method method : source.getMethods()) {
                Replaces replaces = method.getAnnotation(Replaces.class);
                if (replaces != null) {
                    byClass.computeIfAbsent(replaces.value(), name -> new ArrayList<>()).add(method);
                }
            }
        }
        for (var entry : byClass.entrySet()) {
            String file = entry.getKey().replace('.', '/') + ".class";
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            Patcher patcher = new Patcher(writer, entry.getKey(), entry.getValue());
            try (InputStream original = ClassLoader.getSystemResourceAsStream(file)) {
                new ClassReader(original).accept(patcher, 0);
            }
            if (!patcher.missing.isEmpty()) {
                throw new IOException(entry.getKey() + " has no method for " + patcher.missing);
            }
            Files.createDirectories(folder.resolve(file).getParent());
            Files.write(folder.resolve(file), writer.toByteArray());
        }
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] exceptions) {
        MethodVisitor body = super.visitMethod(access, name, descriptor, signature, exceptions);
        // A bridge calls the method that is replaced.
        if ((access & (Opcodes.ACC_BRIDGE | Opcodes.ACC_ABSTRACT)) != 0) {
            return body;
        }
        int self = (access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
        for (Method replacement : replacements) {
            Type[] parameters = Type.getArgumentTypes(replacement);
            if (replacement.getName().equals(name)
                    && Arrays.equals(Arrays.copyOfRange(parameters, self, parameters.length), Type.getArgumentTypes(descriptor))) {
                missing.remove(replacement);
                return delegate(body, replacement);
            }
        }
        if (internals.contains(name) || internals.contains(OTHERS) && self == 1 && !name.startsWith("<")) {
            missing.removeAll(List.of(name, OTHERS));
            return refuse(body, owner + "." + name);
        }
        return body;
    }

    private static MethodVisitor delegate(MethodVisitor body, Method to) {
        body.visitCode();
        int slot = 0;
        for (Type parameter : Type.getArgumentTypes(to)) {
            body.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
            slot += parameter.getSize();
        }
        String owner = Type.getInternalName(to.getDeclaringClass());
        body.visitMethodInsn(Opcodes.INVOKESTATIC, owner, to.getName(), Type.getMethodDescriptor(to), false);
        return end(body, Type.getReturnType(to).getOpcode(Opcodes.IRETURN));
    }

    private static MethodVisitor refuse(MethodVisitor body, String name) {
        Type error = Type.getType(NeedsInternals.class);
        body.visitCode();
        body.visitLdcInsn(name);
        String descriptor = Type.getMethodDescriptor(error, Type.getType(String.class));
        body.visitMethodInsn(Opcodes.INVOKESTATIC, error.getInternalName(), "of", descriptor, false);
        return end(body, Opcodes.ATHROW);
    }

    /** Returns null, which makes the reader skip the original body. */
    private static MethodVisitor end(MethodVisitor body, int lastInstruction) {
        body.visitInsn(lastInstruction);
        body.visitMaxs(0, 0);
        body.visitEnd();
        return null;
    }
}
