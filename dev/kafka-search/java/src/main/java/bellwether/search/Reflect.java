package bellwether.search;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reaches the parts of Kafka that are not public, or that differ between its releases. */
public final class Reflect {
    private static final Map<Class<?>, Map<String, Field>> FIELDS = new HashMap<>();
    private static final Map<Class<?>, Map<String, List<Method>>> METHODS = new HashMap<>();
    private static final Map<Class<?>, Constructor<?>> CONSTRUCTORS = new HashMap<>();

    private Reflect() {}

    /** The first of these classes that exists, or null. The names are within {@code org.apache.kafka}. */
    public static Class<?> type(String... names) {
        return Arrays.stream(names).<Class<?>>map(name -> Class.forName(Reflect.class.getModule(), "org.apache.kafka." + name))
                .filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** The instance fields by name, with the inherited ones. */
    public static Map<String, Field> fields(Object owner) {
        return FIELDS.computeIfAbsent(owner.getClass(), own -> {
            Map<String, Field> fields = new LinkedHashMap<>();
            for (Class<?> type = own; type != null; type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
                        field.setAccessible(true);
                        fields.putIfAbsent(field.getName(), field);
                    }
                }
            }
            return fields;
        });
    }

    /** Follows a path of fields. */
    @SuppressWarnings("unchecked")
    public static <T> T get(Object owner, String... path) {
        Object value = owner;
        try {
            for (String name : path) {
                value = Objects.requireNonNull(fields(value).get(name), name).get(value);
            }
        } catch (IllegalAccessException cause) {
            throw unchecked(cause);
        }
        return (T) value;
    }

    public static boolean has(Object owner, String method, int parameters) {
        return method(owner, method, parameters).isPresent();
    }

    /** Calls the public method that has this name and number of parameters. */
    @SuppressWarnings("unchecked")
    public static <T> T call(Object owner, String name, Object... arguments) {
        try {
            return (T) method(owner, name, arguments.length).orElseThrow(() -> new NoSuchMethodException(name)).invoke(owner, arguments);
        } catch (ReflectiveOperationException cause) {
            throw unchecked(cause);
        }
    }

    /** Calls the longest constructor. Each parameter gets the first offer of its type, or null. */
    public static <T> T create(Class<T> type, Object... offers) {
        Constructor<?> longest = CONSTRUCTORS.computeIfAbsent(type, own -> Arrays.stream(own.getDeclaredConstructors())
                .filter(Constructor::trySetAccessible).max((a, b) -> a.getParameterCount() - b.getParameterCount()).orElseThrow());
        Class<?>[] wanted = longest.getParameterTypes();
        Object[] arguments = new Object[wanted.length];
        for (Object offer : offers) {
            for (int at = 0; at < wanted.length; at++) {
                if (arguments[at] == null && wanted[at].isInstance(offer)) {
                    arguments[at] = offer;
                }
            }
        }
        try {
            return type.cast(longest.newInstance(arguments));
        } catch (ReflectiveOperationException cause) {
            throw unchecked(cause);
        }
    }

    public static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Optional<Method> method(Object owner, String name, int parameters) {
        var byName = METHODS.computeIfAbsent(owner.getClass(),
                type -> Arrays.stream(type.getMethods()).filter(Method::trySetAccessible).collect(Collectors.groupingBy(Method::getName)));
        for (Method method : byName.getOrDefault(name, List.of())) {
            if (method.getParameterCount() == parameters) {
                return Optional.of(method);
            }
        }
        return Optional.empty();
    }

    private static RuntimeException unchecked(ReflectiveOperationException failure) {
        if (failure instanceof InvocationTargetException && failure.getCause() instanceof RuntimeException own) {
            return own;
        }
        throw new LinkageError("these jars are not as the driver expects", failure);
    }
}
