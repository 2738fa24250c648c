package bellwether.agent;

import static net.bytebuddy.implementation.bytecode.assign.Assigner.Typing.DYNAMIC;
import static net.bytebuddy.matcher.ElementMatchers.hasMethodName;
import static net.bytebuddy.matcher.ElementMatchers.isBridge;
import static net.bytebuddy.matcher.ElementMatchers.not;
import static net.bytebuddy.matcher.ElementMatchers.takesArguments;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.dynamic.scaffold.MethodGraph;
import net.bytebuddy.dynamic.scaffold.TypeValidation;
import net.bytebuddy.matcher.ElementMatcher;
import net.bytebuddy.pool.TypePool;

/** Makes methods of Kafka call their hooks, as their classes are loaded. */
final class Patcher implements ClassFileTransformer {
    private final ClassFileLocator files = ClassFileLocator.ForClassLoader.ofSystemLoader();
    private final TypePool types = TypePool.Default.WithLazyResolution.of(files);
    /** By the name of their class, with slashes. */
    private final Map<String, List<Method>> methods;

    /** Refuses unless each method exists exactly once. */
    Patcher(List<Method> wanted) {
        methods = wanted.stream().collect(Collectors.groupingBy(method -> method.type.replace('.', '/')));
        for (Method method : wanted) {
            boolean hasType = ClassLoader.getSystemResource(method.type.replace('.', '/') + ".class") != null;
            if (!hasType || types.describe(method.type).resolve().getDeclaredMethods().filter(matcher(method)).size() != 1) {
                throw new Agent.Refusal("this Kafka does not have the method " + method.type + "." + method.methodName + " as expected");
            }
        }
    }

    private static ElementMatcher<MethodDescription> matcher(Method method) {
        return hasMethodName(method.methodName).and(takesArguments(method.parameters)).and(not(isBridge()));
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
        List<Method> ofType = name == null || redefined != null ? null : methods.get(name);
        try {
            return ofType == null ? null : patch(ofType);
        } catch (RuntimeException | LinkageError cause) {
            // The JVM would ignore the exception, and load the class as it is.
            throw Agent.fail(cause);
        }
    }

    private byte[] patch(List<Method> ofType) {
        TypeDescription type = types.describe(ofType.get(0).type).resolve();
        ByteBuddy buddy = new ByteBuddy().with(TypeValidation.DISABLED).with(MethodGraph.Compiler.ForDeclaredMethods.INSTANCE);
        DynamicType.Builder<?> builder = buddy.decorate(type, files);
        for (Method method : ofType) {
            Class<?> advice = method.methodName.equals(Method.CONSTRUCTOR) ? AfterConstructor.class : AroundMethod.class;
            builder = builder.visit(Advice.withCustomMapping().bind(Ordinal.class, method.ordinal()).to(advice).on(matcher(method)));
        }
        try (DynamicType patched = builder.make(types)) {
            return patched.getBytes();
        }
    }

    /** The number of the {@link Method}. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Ordinal {}

    static final class AroundMethod {
        private AroundMethod() {}

        @Advice.OnMethodEnter
        static Call begin(@Ordinal int method, @Advice.This Object self, @Advice.AllArguments(readOnly = false, typing = DYNAMIC) Object[] arguments) {
            // Each use of the parameter makes a new array, and only an assignment writes the arguments back.
            Object[] copy = arguments;
            Call call = Call.begin(method, self, copy);
            arguments = copy;
            return call;
        }

        @Advice.OnMethodExit(onThrowable = Throwable.class)
        static void end(@Advice.Enter Call call, @Advice.Return(readOnly = false, typing = DYNAMIC) Object result, @Advice.Thrown Throwable thrown) {
            result = call.end(result, thrown);
        }
    }

    static final class AfterConstructor {
        private AfterConstructor() {}

        @Advice.OnMethodExit
        static void end(@Ordinal int method, @Advice.This Object self) {
            Call.begin(method, self, new Object[0]).end(null, null);
        }
    }
}
