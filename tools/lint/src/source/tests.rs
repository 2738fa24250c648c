//! Tests that each format keeps its values and their lines.

use super::*;

fn parse(name: &str, text: &str) -> Document {
    Document::of_file(Path::new(name), Format::of(name).unwrap(), text)
}

/// One string for each part, with `LINE:KEY=VALUE` for each entry.
#[track_caller]
fn flat(document: &Document) -> Vec<String> {
    assert_eq!(document.error, None);
    let show = |entry: Entry| format!("{}:{}={}", entry.place().unwrap().line.unwrap(), entry.key, entry.value);
    document.parts.iter().map(|part| part.entries().into_iter().map(show).collect::<Vec<_>>().join(" ")).collect()
}

#[test]
fn nested_keys_are_joined_and_aliases_replaced() {
    let text = "base: &b\n  x: &one 1\na:\n  <<: *b\n  y.z: *one\n  list: [p, q]\n---\nc: {d: 'e'}\n";
    assert_eq!(flat(&parse("a.yml", text)), ["2:base.x=1 2:a.x=1 2:a.y.z=1 6:a.list[0]=p 6:a.list[1]=q", "8:c.d=e"]);
}

#[test]
fn own_keys_win_over_merged_ones_and_earlier_mappings_over_later_ones() {
    let document = parse("a.yml", "- &a {x: 1, y: 1}\n- &b {x: 2, z: 2}\n- y: 3\n  <<: [*a, *b]\n");
    let merged = &document.parts[0].items()[2];
    assert_eq!(["x", "y", "z"].map(|key| merged.text_at(key).unwrap()), ["1", "3", "2"]);
}

#[test]
fn brackets_and_quotes_may_close_below_their_key() {
    let text = "a:\n  s: |\n    it's: [\n  b: [\n    \"x]\", # it's\n  y\n  ]\n  c: \"one\n  two\"\n  d: 1\n";
    assert_eq!(flat(&parse("a.yml", text)), ["3:a.s=it's: [\n 5:a.b[0]=x] 6:a.b[1]=y 8:a.c=one two 10:a.d=1"]);
}

#[test]
fn parts_of_a_properties_file_keep_their_line_numbers() {
    assert_eq!(flat(&parse("a.properties", "a=1\r\n#---\r\n\ra=2")), ["1:a=1", "4:a=2"]);
    assert_eq!(parse("a.properties", "#---\na=\\u1").error.unwrap().0.line, Some(2));
}

#[test]
fn an_embedded_file_has_the_lines_of_the_file_that_holds_it() {
    let outer = parse("a.yml", "block: |\n\n  a=1\n  b=2\nquoted: \"a=1\\nb=2\"\nnested: |-\n  inner: |\n    c=3\n");
    let inner = |of: &Document, key, format| of.embedded("owner", key, format, of.parts[0].get(key).unwrap());
    assert_eq!(flat(&inner(&outer, "block", Format::Properties)), ["3:a=1 4:b=2"]);
    assert_eq!(flat(&inner(&outer, "quoted", Format::Properties)), ["5:a=1 5:b=2"]);
    assert_eq!(flat(&inner(&inner(&outer, "nested", Format::Yaml), "inner", Format::Properties)), ["8:c=3"]);
}

#[test]
fn json_may_have_comments_tabs_and_trailing_commas() {
    let text = "// first\n{\n\t\"a\":\"http://b\\\"\", /* two\nlines */ \"c\": [1,],\n\t\"d\":\"\\ud83d\\ude00\",\n}";
    assert!(flat(&parse("a.json", text))[0].starts_with("3:a=http://b\" 4:c[0]=1 5:d="));
}

#[test]
fn variables_lose_their_quotes_and_comments() {
    let text = "# A=0\nexport A=1 # one\nB = \"2 # two\"\nC='${A}'\n\nprose here: no\n";
    assert_eq!(flat(&parse(".env.prod", text)), ["2:A=1 3:B=2 # two 4:C=${A}"]);
}

#[test]
fn files_that_multiply_nest_or_refer_to_themselves_are_refused() {
    let levels = |item: fn(usize) -> String, count| {
        "a0: &a0 x\n".to_owned() + &(1..count).map(|n| format!("a{n}: &a{n} [{}]\n", item(n - 1))).collect::<String>()
    };
    for (text, why) in [
        (levels(|n| vec![format!("*a{n}"); 9].join(","), 30), "64 MiB"),
        (format!("? {}\n: [{}]", "k".repeat(100_000), "1,".repeat(1_000)), "64 MiB"),
        (levels(|n| format!("*a{n}"), 200), "128 levels"),
        ("- ".repeat(100_000), "128 levels"),
        ("a: &a [*a]".to_owned(), "refers to itself"),
    ] {
        let (_, said) = parse("a.yml", &text).error.unwrap();
        assert!(said.contains(why), "{said}");
    }
}
