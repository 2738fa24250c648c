//! Tests that templates can be parsed, keep their lines, and show what they leave open.

use std::path::Path;

use super::mask;
use crate::settings::Entry;
use crate::source::{Document, Format};

fn parse(name: &str, text: &str) -> Document {
    assert_eq!(mask(text).matches('\n').count(), text.matches('\n').count());
    Document::of_file(Path::new(name), Format::of(name).unwrap(), text)
}

/// `LINE:KEY=VALUE` for each entry, and `---` between parts.
#[track_caller]
fn lines(document: &Document) -> Vec<String> {
    assert_eq!(document.error, None, "{}", mask(&document.text));
    let show = |entry: Entry| format!("{}:{}={}", entry.place().unwrap().line.unwrap(), entry.key, entry.value);
    let parts: Vec<Vec<String>> =
        document.parts.iter().map(|part| part.entries().into_iter().map(show).collect()).collect();
    parts.join(&"---".to_owned())
}

#[track_caller]
fn yaml(text: &str) -> Vec<String> {
    lines(&parse("a.yaml", text))
}

#[test]
fn braces_in_ordinary_files_are_left_alone() {
    for text in [
        "a: \"{{ x }}\"\nb: '{% y %} {{'\nc: it-{{ z }}\n",
        "rule: |\n  {{ if .x }}\n  a: {{ b }}\n  {{ end }}\n# {{ comment\n",
        "run: echo ${{ matrix.os }} ${#list}\nif: ${{ !cancelled() }}\n",
        "{\"a\": {\"b\": {\"c\": \"{{ d }}\"}}}",
    ] {
        assert_eq!(mask(text), text);
    }
}

#[test]
fn an_expression_stays_readable_in_its_value() {
    let text = r#"a: {{ .a | default "x: y # z" }} # note
b: "{{ include "name" . }}-topic"
c: '{{ x('y') }}'
{{ $key }}: 1
d: [{{ .d }}, 2, {e: {{ "}}" }}}]
f: {% if x %}1{% else %}2{% endif %}
g: ${{ github.ref }}
h: 3 {{/* a comment */}}{# and another #}
"#;
    let expected = [
        r#"1:a={{ .a | default "x: y # z" }}"#,
        r#"2:b={{ include "name" . }}-topic"#,
        "3:c={{ x('y') }}",
        "4:{{ $key }}=1",
        "5:d[0]={{ .d }}",
        "5:d[1]=2",
        r#"5:d[2].e={{ "}}" }}"#,
        "6:f={% if x %}1{% else %}2{% endif %}",
        "7:g=${{ github.ref }}",
        "8:h=3",
    ];
    assert_eq!(yaml(text), expected);
}

#[test]
fn comments_and_assignments_vanish_and_keep_their_lines() {
    let text = "{{- /* one\ntwo: }} */ -}}\n{{- $a := dict\n  \"b\" 1 }}\n{% set c = 1 %}\n{# d\n#}\ne: 1\n";
    assert_eq!(yaml(text), ["8:e=1"]);
}

#[test]
fn an_inclusion_marks_the_mapping_or_list_that_it_extends() {
    for (text, expected) in [
        ("a:\n  b:\n    c: 1\n{{ x | indent 2 }}\nd: 2", "4:a.{{ x | indent 2 }}="),
        ("a:\n  b:\n    c: 1\n  {{- x | nindent 4 }}\nd: 2", "4:a.b.{{- x | nindent 4 }}="),
        ("a:\n  b:\n    c: 1\n      {{- x | nindent 2 }}\n", "4:a.{{- x | nindent 2 }}="),
        ("a:\n  b:\n    c: 1\n{{- include x }}\n", "4:a.b.{{- include x }}="),
        ("a:\n  {{ x }}\n  b: 1", "2:a.{{ x }}="),
        ("a:\n{{ x | indent 2 }}\nb: 1", "2:a.{{ x | indent 2 }}="),
        ("a:\n{{ x }}\n- b", "2:a[0]={{ x }}"),
        ("a:\n  - b: 1\n  {{- x | nindent 2 }}", "3:a[1]={{- x | nindent 2 }}"),
        ("a:\n  - b: 1\n    {% include 'x' %}", "3:a[0].{% include 'x' %}="),
        ("a:{{ x | nindent 2 }}\nb: 1", "1:a.{{ x | nindent 2 }}="),
        ("a: {{- x | nindent 2 }}\n  b: 1", "2:a.{{- x | nindent 2 }}="),
        ("a:\n  <<: *included\n  b: {{ c }}", "2:a.{{ *included }}="),
    ] {
        let all = yaml(text);
        assert!(all.iter().any(|line| line.starts_with(expected)), "{text}: {all:?}");
    }
    assert!(yaml("a: {{- x | nindent 2 }}\n  b: 1").contains(&"2:a.b=1".to_owned()));
}

#[test]
fn a_value_in_a_branch_shows_its_condition() {
    let text = "{{ if .a }}\nb: 1\n{{ else }}\nb: '2'\n{{ end }}\nc: 3\n{% for x in y %}\nd: [4]\nname: e\n\
                {% endfor %}\n{{ if .f }}g: 5 # {{ h }}{{ end }}\ni:\n{{ with .j }}- K=6{{ end }}\n- 7";
    let expected = [
        "4:b={{ if .a }}1{{ else }}2{{ end }}",
        "6:c=3",
        "8:d[0]={% for x in y %}4{{ end }}",
        "9:name=e",
        "11:g={{ if .f }}5{{ end }}",
        "13:i[0]=K={{ with .j }}6{{ end }}",
        "14:i[1]=7",
    ];
    assert_eq!(yaml(text), expected);
}

#[test]
fn no_branch_hides_the_entries_of_another() {
    let text = "{{ if .a }}\nb:\n  c: 1\n{{ else }}\nb: {}\nd: |\n  e=2\n{{ end }}\n\
                f:\n{{ if .g }}\n  []\n{{ else }}\n  - h\n{{ end }}";
    let expected =
        ["3:b.c={{ if .a }}1{{ end }}", "7:d {{ if .a }}…{{ else }}=e=2\n", "13:f[0]={{ if .g }}…{{ else }}h{{ end }}"];
    assert_eq!(yaml(text), expected);
    assert!(parse("a.yaml", text).parts[0].get("b {{ if .a }}…{{ else }}").is_some());
}

#[test]
fn a_condition_around_a_whole_resource_changes_no_value() {
    let one = |value| format!("apiVersion: v1\nmetadata: {{}}\nspec:\n  a: {value}\n");
    let text = format!(
        "{{{{ range .x }}}}\n{{{{ if .y }}}}\n{}{{{{ else }}}}\n{}{{{{ end }}}}\n{{{{ end }}}}",
        one(1),
        one(2)
    );
    assert_eq!(yaml(&text), ["3:apiVersion=v1", "6:spec.a=1", "---", "8:apiVersion=v1", "11:spec.a=2"]);
    let list =
        "items:\n{{ range .x }}\n- apiVersion: v1\n  a: 1\n  {{ if .y }}\n  b: 2\n  {{ end }}\n- c: 3\n{{ end }}";
    assert_eq!(
        yaml(list)[1..],
        ["4:items[0].a=1", "6:items[0].b={{ if .y }}2{{ end }}", "8:items[1].c={{ range .x }}3{{ end }}"]
    );
}

#[test]
fn a_named_template_is_a_part_of_its_own() {
    assert_eq!(
        yaml("{{ define \"a\" }}\n- 1\n{{ end }}\nb: 2"),
        ["2:[0]={{ define \"a\" }}1{{ end }}", "---", "4:b=2"]
    );
}

#[test]
fn a_block_keeps_its_actions_for_the_file_inside_it() {
    let text = "data:\n  inner: |\n    a:\n      b: {{ .b }}\n{{- if .c }}\n      c: 1\n{{- end }}\n\
                {{ x | indent 4 }}\n{{ y | indent 2 }}\nd: 2";
    let outer = parse("a.yaml", text);
    let inner = outer.embedded("", "", Format::Yaml, outer.parts[0].at("data.inner").unwrap());
    assert_eq!(
        lines(&inner),
        ["4:a.b={{ .b }}", "6:a.c={{- if .c }}1{{ end }}", "8:{{ x | indent 0 }}={{ x | indent 0 }}"]
    );
    assert_eq!(lines(&outer)[1..], ["9:data.{{ y | indent 2 }}={{ y | indent 2 }}", "10:d=2"]);
}

#[test]
fn a_value_may_continue_on_further_lines() {
    let text = "a: one\n  {{ .b }} two\nc: \"three\n  {{ x \"d\" }}\"\ne: 1";
    assert_eq!(yaml(text), ["1:a=one {{ .b }} two", "3:c=three {{ x \"d\" }}", "5:e=1"]);
}

#[test]
fn json_gets_its_commas_wherever_the_template_puts_them() {
    let text = r#"// "a": {{ b }}
{
  "c": {{ .c }}, "d": "http://{{ x "e" }}", /* {{ f }}
  */ {{ include "g" }}
  {% if h %}"i": 1,{% else %}"j": {"k": true}{% endif %}
  "l": [{% for m in n %}{{ m }}{% if not loop.last %},{% endif %}{% endfor %}], "o": 2
}"#;
    let all = lines(&parse("a.json", text));
    let expected = ["3:c={{ .c }}", r#"3:d=http://{{ x "e" }}"#, r#"4:{{ include "g" }}="#];
    assert_eq!(all[..3], expected);
    assert!(all[3].starts_with("5:i={% if h %}1{{"), "{all:?}");
    assert!(all.contains(&"5:j.k={% if h %}…{% else %}true{{ end }}".to_owned()), "{all:?}");
    assert_eq!(all.last().unwrap(), "6:o=2");
}

#[test]
fn any_mixture_of_pieces_keeps_its_lines() {
    #[rustfmt::skip]
    let pieces = [
        "<%", "%>", "<% if a %>",
        "{{", "}}", "{%", "%}", "{#", "#}", "{{ if a }}", "{{ else }}", "{{ end }}", "{{ b | nindent 2 }}",
        "{{ define c }}", "{{/*", "*/}}", "/*", "\n", "\n", "\n  ", " ", "\t", "- ", ": ", ":", "é", "\u{2003}", "\"",
        "'", "\\", "`", "[", "]", "{", "}", ",", "|", "&", "*", "#", "---", "apiVersion: ", "metadata: ", "<<: ", "=",
    ];
    let mut random = 1_u64;
    for _ in 0..5_000 {
        let mut piece = || {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            pieces[(random >> 33) as usize % pieces.len()]
        };
        let text: String = (0..16).map(|_| piece()).collect();
        assert_eq!(mask(&text).matches('\n').count(), text.matches('\n').count(), "{text:?}");
        for name in ["a.yaml", "a.properties", ".env"] {
            parse(name, &text);
        }
    }
}

#[test]
fn the_output_grows_no_faster_than_the_input() {
    let long = format!("{{{{ if {} }}}}\n", "a".repeat(20_000));
    for text in [
        "{{ a }}\n".to_owned() + &"{{ `{% {# {{/*".repeat(20_000),
        long + &"- b\n".repeat(20_000),
        format!("{}a: |\n{}", " ".repeat(20_000), "{{ b }}\n".repeat(20_000)),
        "{{ if a }}".repeat(20_000) + &"[".repeat(20_000),
    ] {
        assert!(mask(&text).len() < 30 * text.len());
    }
}
