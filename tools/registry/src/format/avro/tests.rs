//! Examples and limits of the Avro format. The schemas use `'` for `"`.

use super::{Import, Schema};

fn parse(text: &str) -> Result<Schema, String> {
    Schema::parse(&text.replace('\'', "\""), &[])
}

fn record(name: &str, fields: &str) -> String {
    format!("{{'type':'record','name':'{name}','fields':[{fields}]}}")
}

/// A record with one field, `f`.
fn wrapper(name: &str, inner: &str) -> String {
    record(name, &format!("{{'name':'f','type':{inner}}}"))
}

fn list(count: usize, item: impl Fn(usize) -> String) -> String {
    (0..count).map(item).collect::<Vec<_>>().join(",")
}

fn compare(reader: &str, writer: &str) -> Vec<String> {
    parse(reader).unwrap().incompatibilities(&parse(writer).unwrap())
}

/// Imported records, of which each has two fields of the one before it.
fn chain(length: usize, end: &str) -> Schema {
    let link = |i| record(&format!("R{}", i + 1), &list(2, |f| format!("{{'name':'f{f}','type':'R{i}'}}")));
    let text = format!("[{},{}]", wrapper("R0", end), list(length, link)).replace('\'', "\"");
    Schema::parse(&format!("\"R{length}\""), &[Import { name: "chain", text: &text }]).unwrap()
}

#[test]
fn a_schema_is_printed_in_three_styles() {
    let imports = [Import { name: "a.F", text: r#"{"type":"fixed","name":"a.F","size":1}"# }];
    let text = r#"/* "licence */ {"z": "\"//", "b": 1, "name": "a.R", "aliases": ["Y", "a.X"], "type": "record", // why
        "fields": [{"default": 3, "type": [{"type": "null"}, "a.F"], "name": "f", "order": "ascending"}]}"#;
    let schema = Schema::parse(text, &imports).unwrap();
    let stored = "{'type':'record','name':'R','namespace':'a','fields':[{'name':'f','type':['null','F'],'default':3}],\
                  'z':'\\'//','b':1,'aliases':['Y','X']}";
    let normalized = "{'type':'record','name':'a.R','fields':[{'name':'f','type':['null','a.F'],'default':3}],\
                      'b':1,'z':'\\'//','aliases':['a.X','a.Y']}";
    assert_eq!(schema.text().replace('"', "'"), stored);
    assert_eq!(schema.normalized().replace('"', "'"), normalized);
    assert_eq!(schema.resolved().replace('"', "'"), stored.replace("'F'", "{'type':'fixed','name':'F','size':1}"));
}

#[test]
fn an_invalid_schema_is_refused_with_the_reason() {
    let forward = list(50, |i| wrapper(&format!("R{i}"), &format!("'R{}'", (i + 1) % 50)));
    let aliases = list(17_000, |i| format!("'A{i}'"));
    for (text, reason) in [
        ("['int','int']", "contains 'int' twice"),
        ("[['int']]", "cannot contain a union"),
        ("'int' /* ", "trailing characters"),
        ("{'type':'enum','name':'E','symbols':['A'],'default':'B'}", "'B' is not a symbol"),
        (&wrapper("a.R", "'S'"), "'a.S' is not defined"),
        (&wrapper("R", "{'type':'map'}"), "in 'R': in the field 'f': 'values' is missing"),
        (&wrapper("R", &record("R", "")), "'R' is defined twice"),
        (&format!("[{},{}]", record("R", ""), wrapper("a.R", "'a.R'")), "ambiguous"),
        (&record("a..R", ""), "not a valid name"),
        (&record(&"a".repeat(1001), ""), "longer than 1000 bytes"),
        (&format!("{{'type':'fixed','size':1,'name':'{}.F','aliases':[{aliases}]}}", "a".repeat(990)), "16 MiB"),
        (&format!("[{forward}]"), "first use: more than 127 levels"),
    ] {
        let error = parse(text).map(drop).unwrap_err();
        assert!(error.contains(reason), "{error}");
    }
    parse(&format!("{}'int'{}", "{'type':'map','values':".repeat(127), "}".repeat(127))).unwrap();
}

#[test]
fn each_kind_of_incompatibility_is_named_with_its_path() {
    let symbols = |rest| format!("{{'type':'enum','name':'E','symbols':{rest}}}");
    let fixed = |rest| format!("{{'type':'fixed',{rest}}}");
    let (one, optional) = (fixed("'name':'F','size':1"), wrapper("S", "'int','default':0"));
    let (renamed, aliased) = (fixed("'name':'G','size':1"), fixed("'name':'G','size':1,'aliases':['F']"));
    for (kind, writer, bad, good) in [
        ("TYPE_MISMATCH", "'long'", "'int'", "'float'"),
        ("MISSING_UNION_BRANCH", "['null','int']", "['null']", "['long','null']"),
        ("MISSING_ENUM_SYMBOLS", &symbols("['A','B']"), &symbols("['A']"), &symbols("['A'],'default':'A'")),
        ("FIXED_SIZE_MISMATCH", &one, &fixed("'name':'F','size':2"), &fixed("'name':'a.F','size':1")),
        ("NAME_MISMATCH", &one, &renamed, &aliased),
        ("READER_FIELD_MISSING_DEFAULT_VALUE", &record("S", ""), &wrapper("S", "'int'"), &optional),
    ] {
        let [bad, good] = [bad, good].map(|reader| compare(&wrapper("R", reader), &wrapper("R", writer)));
        assert!(matches!(&bad[..], [one] if one.starts_with("at /f: ") && one.contains(kind)), "{bad:?}");
        assert!(good.is_empty(), "{good:?}");
    }
}

#[test]
fn a_default_that_the_reader_needs_must_be_a_value_of_its_type() {
    let symbols = "{'type':'enum','name':'E','symbols':['A']}";
    let inner = wrapper("S", "'int'");
    for (kind, good, bad) in [
        ("'string'", "''", "null"),
        ("'int'", "2147483647", "2147483648"),
        ("'long'", "1", "'1'"),
        ("'boolean'", "true", "'true'"),
        ("'double'", "'NaN'", "null"),
        ("['string','null']", "null", "0"),
        (symbols, "'A'", "'B'"),
        ("{'type':'array','items':'int'}", "[1]", "[1,1.5]"),
        ("{'type':'map','values':'int'}", "{}", "[]"),
        (&inner, "{'f':1}", "{}"),
        ("['R','null']", "{'f':null}", "{}"),
    ] {
        let [good, bad] = [good, bad].map(|default| wrapper("R", &format!("{kind},'default':{default}")));
        assert_eq!(compare(&good, &record("R", "")), [""; 0], "{good}");
        assert!(compare(&bad, &record("R", "")).concat().contains("a default of another type"), "{bad}");
        assert_eq!(compare(&bad, &good), [""; 0], "the writer has the field, so no default is needed");
    }
}

#[test]
fn a_name_that_avro_does_not_allow_is_read_and_noted() {
    for text in [record("web-shop.R", ""), record("R", r"{'name':'a-\'b','type':'int'}")] {
        let schema = parse(&text).unwrap();
        assert!(schema.invalid_name.as_ref().is_some_and(|why| why.contains("not a valid name")), "{text}");
        assert_eq!(Schema::parse(&schema.text(), &[]).unwrap().text(), schema.text());
    }
}

#[test]
fn a_union_tries_another_branch_when_a_recursive_one_fails() {
    let node = |name: &str, value| wrapper(name, &format!("['{name}','{value}']"));
    let reader = format!("[{},{}]", node("a.N", "int"), node("b.N", "long"));
    assert!(compare(&reader, &node("a.N", "long")).is_empty());
    assert!(!compare(&reader, &node("a.N", "float")).is_empty());
}

#[test]
fn a_long_chain_of_names_needs_no_stack() {
    let (int, long) = (chain(5000, "'int'"), chain(5000, "'long'"));
    assert!(long.incompatibilities(&int).is_empty());
    assert!(matches!(&int.incompatibilities(&long)[..], [one] if one.len() < 300 && one.contains("/f0/f: ")));
    assert_eq!(int.resolved().matches("record").count(), 5001);
    assert!(int.decode(&[0]).unwrap_err().contains("100 levels"));
}

#[test]
fn wide_schemas_are_compared_unless_all_their_types_must_be_paired() {
    let union =
        |size| format!("[{}]", list(2000, |i| format!("{{'type':'fixed','name':'n{i}.F','size':{}}}", size + i)));
    assert!(compare(&union(0), &union(0)).is_empty());
    assert_eq!(compare("'int'", &union(0)).len(), 101);
    let wide = record("R", &list(1000, |i| format!("{{'name':'f{i}','type':'int','default':0}}")));
    let many = format!("[{}]", list(1000, |i| record(&format!("n{i}.R"), "")));
    assert!(compare(&wide, &many).concat().contains("too complex"));
}

#[test]
fn data_is_decoded_or_refused() {
    let nulls = "{'type':'array','items':'null'}";
    let cases: [(&str, &[u8], &str); 13] = [
        (&wrapper("R", "['R','string']"), b"\0\x02\x04hi", "{'f':{'f':'hi'}}"),
        ("'bytes'", b"raw", "'raw'"),
        ("'float'", &0.1_f32.to_le_bytes(), "0.1"),
        ("{'type':'bytes','logicalType':'decimal','precision':9,'scale':4}", &[0xff, 0], "'-0.0256'"),
        ("{'type':'long','logicalType':'timestamp-millis'}", &[1], "'1969-12-31T23:59:59.999Z'"),
        (nulls, &[3, 0, 2, 0], "[null,null,null]"),
        (nulls, b"\xfe\xff\xff\xff\xff\xff\xff\xff\xff\x01", "the decoded value is larger than 16 MiB"),
        ("'long'", &[0xff; 11], "a number has more than 64 bits"),
        ("'string'", &[4, 0], "the data ends before the value does"),
        ("'string'", &[1], "-1 is not a length"),
        ("'boolean'", &[2], "2 is not a boolean"),
        ("['int']", &[2], "the union has no branch 1"),
        ("'int'", &[0, 0], "the value ends after 1 of 2 bytes"),
    ];
    for (text, data, expected) in cases {
        let result = parse(text).unwrap().decode(data).map(|json| json.to_string().replace('"', "'"));
        assert_eq!(result.unwrap_or_else(|error| error), expected);
    }
    assert!(parse(&wrapper("R", "['R']")).unwrap().decode(&[0; 200]).unwrap_err().contains("100 levels"));
    assert!(chain(60, "'null'").decode(&[]).unwrap_err().contains("16 MiB"));
}
