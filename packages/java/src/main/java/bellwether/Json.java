package bellwether;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toUnmodifiableList;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** JSON as maps and lists. A library could conflict with the version that the application under test uses. */
final class Json {
    private final String text;
    private int at;

    private Json(String text) {
        this.text = text;
    }

    static String write(Object value) {
        if (value == null || value instanceof Number || value instanceof Boolean) {
            return String.valueOf(value);
        }
        if (value instanceof Map) {
            return ((Map<?, ?>) value).entrySet().stream()
                    .map(entry -> write(entry.getKey()) + ":" + write(entry.getValue()))
                    .collect(joining(",", "{", "}"));
        }
        if (value instanceof Collection) {
            return ((Collection<?>) value).stream().map(Json::write).collect(joining(",", "[", "]"));
        }
        StringBuilder quoted = new StringBuilder("\"");
        for (char c : value.toString().toCharArray()) {
            quoted.append(c < ' ' || c == '"' || c == '\\' ? String.format("\\u%04x", (int) c) : String.valueOf(c));
        }
        return quoted.append('"').toString();
    }

    /** Reads an object. Whole numbers become Long, and others Double. */
    static Map<String, Object> read(String text) throws IOException {
        try {
            return new Json(text).object();
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new IOException("not a JSON object: " + text, e);
        }
    }

    /** Converts each object of an array. */
    static <T> List<T> list(Object array, Function<Map<?, ?>, T> convert) {
        return ((List<?>) array).stream().map(item -> convert.apply((Map<?, ?>) item)).collect(toUnmodifiableList());
    }

    private Object value() {
        switch (peek()) {
            case '{':
                return object();
            case '[':
                List<Object> items = new ArrayList<>();
                sequence("[", "]", () -> items.add(value()));
                return items;
            case '"':
                return string();
            default:
                return take("null") ? null : take("true") ? Boolean.TRUE : take("false") ? Boolean.FALSE : number();
        }
    }

    private Map<String, Object> object() {
        Map<String, Object> fields = new LinkedHashMap<>();
        sequence("{", "}", () -> {
            String name = string();
            expect(":");
            fields.put(name, value());
        });
        return fields;
    }

    private void sequence(String open, String close, Runnable item) {
        expect(open);
        if (!take(close)) {
            do {
                item.run();
            } while (take(","));
            expect(close);
        }
    }

    private String string() {
        expect("\"");
        StringBuilder string = new StringBuilder();
        for (char c = text.charAt(at++); c != '"'; c = text.charAt(at++)) {
            string.append(c == '\\' ? escaped() : c);
        }
        return string.toString();
    }

    private char escaped() {
        char c = text.charAt(at++);
        if (c == 'u') {
            at += 4;
            return (char) Integer.parseInt(text, at - 4, at, 16);
        }
        return "\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(c));
    }

    private Object number() {
        int start = at;
        while ("+-.eE0123456789".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        try {
            return Long.valueOf(text.substring(start, at));
        } catch (NumberFormatException e) {
            return Double.valueOf(text.substring(start, at));
        }
    }

    private char peek() {
        while (Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return text.charAt(at);
    }

    private boolean take(String token) {
        peek();
        boolean found = text.startsWith(token, at);
        at += found ? token.length() : 0;
        return found;
    }

    private void expect(String token) {
        if (!take(token)) {
            throw new IllegalArgumentException("expected " + token + " at " + at);
        }
    }
}
