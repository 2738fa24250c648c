// Writes what java.util.Properties reads from odd files: java Record.java > java.json

import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;

public class Record {
    /** What made files consist of: all that the format gives a meaning, and a few letters. */
    private static final String[] PIECES = {
        "a", "b", "c", "=", ":", " ", "\t", "\f", "\\", "\\", "\n", "\n", "\r", "\r\n", "#", "!", "\\u0041", "\\n", "\\t",
    };

    private static final List<String> cases = new ArrayList<>();

    public static void main(String[] args) throws Exception {
        for (String file : new String[] {
            "listeners=PLAINTEXT\\://h\\:1\n",
            "# a comment\n! another \\\nnode.id = 3\n\n   \t\nprocess.roles:broker\nrack  r1\n",
            "listeners=\\\n    PLAINTEXT://:9092,\\\r\n\tCONTROLLER://:9093\r\nnode.id=1",
            "a=1\rb=2\r\rc=3\r",
            "empty=\nnothing\ncolon:\nblank \n",
            "a = b \t\nc=\\ d\\ \n",
            "a==b\na.b:=c\nd = : e\nf : = g\n",
            "path=C:\\new\\table\\q\n",
            "key\\ with\\=all\\:signs\\#=v\n",
            "r=\\u0041\\u00e9\\uD83D\\uDE00\\u20ac\n",
            "a=1\na=2\na 3\n",
            "a=x\\\\\nb=y\\\\\\\nz\n",
            "a=x\\\n\nb=1\n",
            "a=x\\\n# not a comment\nb=1\n",
            "\\\n# a comment\nb=1\n",
            "a=1\\",
            "a=1\\\n",
            "\\",
            "=v\n",
            "a=\\u12",
            "a=\\uGGGG\n",
            "a=\u0085b\u00a0\n",
            "",
        }) {
            record(file, StandardCharsets.UTF_8, "");
        }
        String words = "broker.rack=Z\u00fcrich \u20ac \ud83d\ude00\nnode.id=7\n";
        record(words, StandardCharsets.UTF_8, "");
        record(words, StandardCharsets.UTF_8, "\ufeff");
        record(words, StandardCharsets.UTF_16LE, "\ufeff");
        record(words, StandardCharsets.UTF_16BE, "\ufeff");
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            StringBuilder file = new StringBuilder();
            for (int left = 3 + random.nextInt(22); left > 0; left--) {
                file.append(PIECES[random.nextInt(PIECES.length)]);
            }
            record(file.toString(), StandardCharsets.UTF_8, "");
        }
        System.out.println("[\n" + String.join(",\n", cases) + "\n]");
    }

    /** Kafka reads bytes as Latin-1. We read a file as Java does when it is told the encoding. */
    private static void record(String file, Charset charset, String mark) throws Exception {
        byte[] bytes = (mark + file).getBytes(charset);
        Properties properties = new Properties();
        String read;
        try {
            properties.load(new InputStreamReader(new ByteArrayInputStream(file.getBytes(charset)), charset));
            List<String> entries = new ArrayList<>();
            new TreeMap<>(properties).forEach((key, value) -> entries.add(json((String) key) + ":" + json((String) value)));
            read = "{" + String.join(",", entries) + "}";
        } catch (IllegalArgumentException malformed) {
            read = "null";
        }
        cases.add("{\"file\":" + json(new String(bytes, StandardCharsets.ISO_8859_1)) + ",\"java\":" + read + "}");
    }

    private static String json(String text) {
        StringBuilder json = new StringBuilder("\"");
        for (char c : text.toCharArray()) {
            switch (c) {
                case '"', '\\' -> json.append('\\').append(c);
                case '\n' -> json.append("\\n");
                case '\r' -> json.append("\\r");
                case '\t' -> json.append("\\t");
                default -> json.append(c < ' ' || c > '~' ? String.format("\\u%04x", (int) c) : String.valueOf(c));
            }
        }
        return json.append('"').toString();
    }
}
