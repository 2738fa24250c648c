package bellwether.search.controller;

import bellwether.search.Reflect;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.controller.Managers;
import org.apache.kafka.timeline.TimelineObject;

/** What a controller rebuilds from its log: the timeline collections among the fields of its managers. */
final class State {
    private State() {}

    /** Values that can be compared, by the names of their fields. */
    static Map<String, Object> of(Managers managers) {
        Map<String, Object> state = new TreeMap<>();
        managers.all().forEach(manager -> state.putAll(timelines(manager)));
        return state;
    }

    private static Map<String, Object> timelines(Object owner) {
        Map<String, Object> values = new HashMap<>();
        Reflect.fields(owner).forEach((name, field) -> {
            if (field.getType().getSimpleName().startsWith("Timeline")) {
                values.put(name, plain(Reflect.get(owner, name)));
            }
        });
        return values;
    }

    private static Object plain(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new HashMap<>();
            map.forEach((key, each) -> copy.put(key, plain(each)));
            return copy;
        } else if (value instanceof Set<?> set) {
            return new HashSet<>(set);
        } else if (value instanceof int[] partitions) {
            return Arrays.stream(partitions).sorted().boxed().toList();
        } else if (value instanceof TimelineObject<?> cell) {
            return cell.get();
        }
        return value.getClass().getSimpleName().equals("TopicControlInfo") ? timelines(value) : value;
    }
}
