package bellwether.agent;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The fields and methods of Kafka's objects that are not public. */
final class Members {
    private static final ClassValue<Map<String, Field>> FIELDS = new ClassValue<>() {
        @Override
        protected Map<String, Field> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private Members() {}

    static Object get(Object owner, String field) {
        try {
            return field(owner.getClass(), field).get(owner);
        } catch (IllegalAccessException cause) {
            throw new IllegalStateException(cause);
        }
    }

    static void set(Object owner, String field, Object value) {
        try {
            field(owner.getClass(), field).set(owner, value);
        } catch (IllegalAccessException cause) {
            throw new IllegalStateException(cause);
        }
    }

    /** Calls the method with this name and number of parameters. Too slow for every request. */
    static Object call(Object owner, String name, Object... arguments) {
        var methods = Arrays.stream(owner.getClass().getDeclaredMethods());
        var method = methods.filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length).findAny().orElseThrow();
        method.setAccessible(true);
        try {
            return method.invoke(owner, arguments);
        } catch (ReflectiveOperationException cause) {
            throw new IllegalStateException(cause);
        }
    }

    private static Field field(Class<?> type, String name) {
        Map<String, Field> known = FIELDS.get(type);
        Field field = known.get(name);
        if (field == null) {
            var own = Arrays.stream(type.getDeclaredFields()).filter(each -> each.getName().equals(name)).findAny();
            field = own.orElseGet(() -> field(type.getSuperclass(), name));
            field.setAccessible(true);
            known.put(name, field);
        }
        return field;
    }
}
