package bellwether.kafkatests;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.objectweb.asm.ClassReader;

/** Finds the test methods in Kafka's jars that may start a cluster. */
final class Suite {
    /** Each method of a class that extends or uses one of these may start a cluster. */
    private static final List<String> KITS = List.of("kafka/server/QuorumTestHarness", "org/apache/kafka/common/test/KafkaClusterTestKit");
    /** In other classes, the methods with an annotation such as ClusterTest or ClusterTemplate start a cluster. */
    private static final String ANNOTATIONS = "org/apache/kafka/common/test/api/Cluster";

    /**
     * A test method.
     *
     * @param name its class and its name
     * @param id what JUnit finds it by
     */
    record Method(String name, String id) {
        static Method parse(String line) {
            String[] fields = line.split("\t");
            return new Method(fields[0], fields[1]);
        }

        String line() {
            return name + "\t" + id;
        }
    }

    /** The bytes of each class by its name, as text that can be searched. */
    private final Map<String, String> classes = new HashMap<>();
    private final Map<String, String> parents = new HashMap<>();

    Suite(Path jars) throws IOException {
        try (Stream<Path> files = Files.list(jars)) {
            for (Path jar : files.filter(file -> file.toString().endsWith("-test.jar")).toList()) {
                read(jar);
            }
        }
    }

    private void read(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                if (entry.getName().endsWith(".class") && !entry.getName().contains("$")) {
                    byte[] bytes = zip.getInputStream(entry).readAllBytes();
                    ClassReader header = new ClassReader(bytes);
                    classes.put(header.getClassName(), new String(bytes, StandardCharsets.ISO_8859_1));
                    parents.put(header.getClassName(), header.getSuperName());
                }
            }
        }
    }

    /** The methods of the classes whose names are wanted, sorted by name. A class that cannot be loaded appears as one method. */
    List<Method> methods(Predicate<String> isWanted) {
        List<Method> methods = new ArrayList<>();
        var launcher = LauncherFactory.create();
        for (String name : classes.keySet()) {
            String dotted = name.replace('/', '.');
            boolean usesKit = KITS.stream().anyMatch(kit -> mentions(name, kit));
            if (!(usesKit || mentions(name, ANNOTATIONS)) || !isWanted.test(dotted)) {
                continue;
            }
            try {
                Class.forName(dotted, false, Suite.class.getClassLoader()).getDeclaredMethods();
            } catch (ClassNotFoundException | LinkageError e) {
                methods.add(new Method(dotted + ".class", "[engine:junit-jupiter]/[class:" + dotted + "]"));
                continue;
            }
            TestPlan plan = launcher.discover(LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(dotted)).build());
            for (TestIdentifier test : plan.getDescendants(plan.getRoots().iterator().next())) {
                if (test.getSource().orElse(null) instanceof MethodSource source && (usesKit || isAnnotated(source))) {
                    methods.add(new Method(dotted + "." + source.getMethodName(), test.getUniqueId()));
                }
            }
        }
        methods.sort(Comparator.comparing(Method::name));
        return methods;
    }

    /** Whether a class or one of its ancestors refers to this name. */
    private boolean mentions(String name, String other) {
        return classes.containsKey(name) && (classes.get(name).contains(other) || mentions(parents.get(name), other));
    }

    private static boolean isAnnotated(MethodSource source) {
        return Arrays.stream(source.getJavaMethod().getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().replace('.', '/').startsWith(ANNOTATIONS));
    }
}
