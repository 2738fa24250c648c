import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaNormalization;
import org.apache.avro.generic.GenericData;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.internal.Accessor;

/**
 * Prints schemas and pairs of schemas with Avro's answers, one JSON object on each line. The test in
 * tools/registry/src/format/avro/deep.rs reads them.
 */
final class Cases {
    private static final int PAIRS = 10_000;
    /** Small blocks split arrays and maps into several. */
    private static final EncoderFactory ENCODERS = new EncoderFactory().configureBlockSize(64);

    private record Source(String text, List<String> imports) {}

    private record Parsed(Source source, Schema schema) {}

    private final Random random;
    private int pairs;

    private Cases(long seed) {
        random = new Random(seed);
    }

    public static void main(String[] args) throws IOException {
        Cases cases = new Cases(Long.parseLong(args[0]));
        List<JsonNode> given = args.length > 1 ? cases.read(Path.of(args[1])) : List.of();
        for (int round = 0; cases.pairs < PAIRS; round++) {
            Schemas schemas = new Schemas(cases.random);
            List<JsonNode> imports = given.isEmpty() && round % 3 == 0 ? List.of(schemas.type(3, "")) : List.of();
            cases.mutate(schemas, given.isEmpty() ? schemas.type(3, "") : given.get(round % given.size()), imports);
        }
    }

    /** Prints a case for each file, and returns the valid schemas. */
    private List<JsonNode> read(Path folder) throws IOException {
        List<JsonNode> valid = new ArrayList<>();
        try (var files = Files.walk(folder)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".avsc")).sorted().toList()) {
                String text = Files.readString(file);
                if (parse(text, List.of()) != null) {
                    valid.add(Schemas.json(text));
                }
            }
        }
        if (valid.isEmpty()) {
            throw new IOException(folder + " has no valid .avsc file");
        }
        return valid;
    }

    private void mutate(Schemas schemas, JsonNode json, List<JsonNode> imports) throws IOException {
        Parsed original = parse(json.toString(), imports);
        if (original == null) {
            return;
        }
        parse(schemas.damage(json).toString(), imports);
        Parsed changed = imports.isEmpty() || random.nextBoolean()
                ? parse(schemas.mutate(json).toString(), imports)
                : parse(json.toString(), List.of(schemas.mutate(imports.get(0))));
        if (changed != null && !changed.schema.toString().equals(original.schema.toString())) {
            compare(changed, original);
            compare(original, changed);
        }
    }

    /** Returns null if the schema is invalid, or cannot be stored. */
    @SuppressWarnings("deprecation") // No other method prints imported types by name.
    private Parsed parse(String text, List<JsonNode> imports) throws IOException {
        Source source = new Source(text, imports.stream().map(JsonNode::toString).toList());
        ObjectNode line = Schemas.JSON.createObjectNode().putPOJO("schema", source);
        Schema schema;
        try {
            Schema.Parser parser = parser(source);
            var imported = parser.getTypes().values();
            Schema given = parser.parse(text);
            String stored = given.toString(imported, false);
            line.put("stored", stored);
            // A registry works with the stored text. There, Java's parser may take a short name for another type.
            schema = parser(source).parse(stored);
            if (!SchemaNormalization.toParsingForm(schema).equals(SchemaNormalization.toParsingForm(given))) {
                throw new AvroRuntimeException("printing changes the schema");
            }
            line.put("resolved", schema.toString());
        } catch (RuntimeException e) {
            print(line.put("error", e.toString()));
            return null;
        }
        // Kafka's serializers do not use Avro's encoding for plain bytes.
        print(schema.getType() == Schema.Type.BYTES ? line : withValue(line, schema));
        return new Parsed(source, schema);
    }

    private static Schema.Parser parser(Source source) {
        Schema.Parser parser = new Schema.Parser().setValidateDefaults(false);
        source.imports.forEach(parser::parse);
        return parser;
    }

    private ObjectNode withValue(ObjectNode line, Schema schema) throws IOException {
        var data = new ByteArrayOutputStream();
        Encoder out = random.nextBoolean()
                ? ENCODERS.binaryEncoder(data, null)
                : ENCODERS.blockingBinaryEncoder(data, null);
        try {
            line.putPOJO("value", new Values(random, out).write(schema, 0));
            out.flush();
            return line.put("data", data.toByteArray());
        } catch (Values.NoValue e) {
            return line;
        }
    }

    private void compare(Parsed reader, Parsed writer) throws IOException {
        ObjectNode line = Schemas.JSON.createObjectNode();
        line.putPOJO("reader", reader.source).putPOJO("writer", writer.source);
        if (hasInvalidDefault(reader.schema, new HashSet<>())) {
            line.put("hasInvalidDefault", true);
        }
        ArrayNode kinds = line.putArray("kinds");
        try {
            var result = SchemaCompatibility.checkReaderWriterCompatibility(reader.schema, writer.schema).getResult();
            result.getIncompatibilities().stream().map(Cases::kind).distinct().forEach(kinds::add);
            // The registry may refuse a pair that Java accepts in spite of an invalid default.
            pairs += kinds.isEmpty() && line.has("hasInvalidDefault") ? 0 : 1;
        } catch (AvroRuntimeException e) {
            line.put("error", e.toString());
        }
        print(line);
    }

    /**
     * Whether the default of some field is not of its type, or Java fails when it needs it. Java's reader alone would not
     * tell: it takes any value, such as null, for an empty array or for a record whose fields all have defaults.
     */
    private static boolean hasInvalidDefault(Schema schema, Set<String> seen) {
        return switch (schema.getType()) {
            case ARRAY -> hasInvalidDefault(schema.getElementType(), seen);
            case MAP -> hasInvalidDefault(schema.getValueType(), seen);
            case UNION -> schema.getTypes().stream().anyMatch(branch -> hasInvalidDefault(branch, seen));
            case RECORD -> seen.add(schema.getFullName()) && schema.getFields().stream()
                    .anyMatch(field -> !isDefaultUsable(field) || hasInvalidDefault(field.schema(), seen));
            default -> false;
        };
    }

    private static boolean isDefaultUsable(Schema.Field field) {
        try {
            if (field.hasDefaultValue()) {
                new GenericData().getDefaultValue(field);
                return field.schema().isValidDefault(Accessor.defaultValue(field));
            }
            return true;
        } catch (RuntimeException | StackOverflowError e) {
            return false;
        }
    }

    /**
     * If the writer lacks a field whose enum has a default, Java compares that enum with the whole record. The
     * kind is then left empty, and only the answer is compared.
     */
    private static String kind(SchemaCompatibility.Incompatibility problem) {
        Schema reader = problem.getReaderFragment();
        boolean unclear = reader.getType() == Schema.Type.ENUM && reader.getEnumDefault() != null
                && problem.getWriterFragment().getType() == Schema.Type.RECORD;
        return unclear ? "" : problem.getType().name();
    }

    private static void print(ObjectNode line) throws IOException {
        System.out.write((Schemas.JSON.writeValueAsString(line) + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
