//! Tests what is known about values, in each template language and format.

use super::Scalar;
use crate::testing::{NONE, errors};

/// `if`, `else if`, `else`, the end, and an output.
const LANGUAGES: [[&str; 5]; 3] = [
    ["{{- if .a }}", "{{- else if .b }}", "{{- else }}", "{{- end }}", "{{ include \"more\" . }}"],
    ["{% if a %}", "{% elif b %}", "{% else %}", "{% endif %}", "{% include 'more' %}"],
    ["<% if @a -%>", "<% elsif @b -%>", "<% else -%>", "<% end -%>", "<%= @more %>"],
];
/// A file's name, its start, and the start of a line that sets acks.
const FILES: [[&str; 3]; 4] = [
    ["producer.properties", "bootstrap.servers=a:9092\nlinger.ms=5\n", "acks="],
    ["producer.env", "BOOTSTRAP_SERVERS=a:9092\nLINGER_MS=5\n", "ACKS="],
    ["application.properties", "mp.messaging.outgoing.a.connector=smallrye-kafka\n", "mp.messaging.outgoing.a.acks="],
    ["application.yml", "spring.kafka:\n  bootstrap-servers: a:9092\n", "spring.kafka.producer.acks: "],
];

#[test]
fn branches_pass_only_if_each_one_is_safe() {
    for (shape, is_safe) in [
        ("IF\nKall\nELSE\nK-1\nEND", true),
        ("IF\nKall\nELIF\nK-1\nELSE\nKall\nEND", true),
        ("K0\nIF\nKall\nELSE\nK-1\nEND", true),
        ("Kall\nIF\nK-1\nEND", true),
        ("IF\nK0\nEND\nKall", true),
        ("KIFallELSE-1END", true),
        ("IF\nK0\nELSE\nKall\nEND", false),
        ("IF\nKall\nELIF\nK0\nELSE\nKall\nEND", false),
        ("K0\nIF\nKall\nELIF\nELSE\nKall\nEND", false),
        ("K0\nIF\nKall\nEND", false),
        ("IF\nKall\nEND", false),
        ("IF\nK0\nELSE\nIF\nKall\nELSE\nKall\nEND\nEND", false),
        ("IF\nK0\nELSE\nKIFallELSE-1END\nEND", false),
        ("IFK0ELSEKallEND", false),
        ("Kall\nOUT", false),
    ] {
        for [start, other, last, end, output] in LANGUAGES {
            for [name, head, key] in FILES {
                let words = [("K", key), ("ELIF", other), ("IF", start), ("ELSE", last), ("END", end), ("OUT", output)];
                let text = words.iter().fold(shape.to_owned(), |text, (word, own)| text.replace(word, own));
                let found = errors(&[(name, &format!("{head}{text}\n"))]);
                assert_eq!(found.is_empty(), is_safe, "{name}: {text}: {found:?}");
                assert!(found.iter().all(|line| line.starts_with("unread")), "{name}: {text}: {found:?}");
            }
        }
    }
}

#[test]
fn only_a_comment_hides_the_lines_inside_it() {
    let of = |text: &str| errors(&[("producer.properties", &format!("bootstrap.servers=a:9092\n{text}"))]);
    assert_eq!(of("{#\nacks=0\n#}"), NONE);
    assert_eq!(of("ssl.key.password=a{#b\nacks=0\nclient.id=c#}"), ["acks producer.properties:3 set acks=all"]);
}

#[test]
fn placeholders_of_every_dialect_are_unknown() {
    for text in ["$A", "${a:1}", "$(A)", "#{a}", "%{a}", "@a@", "<A>", "__A__", "a-{{ b }}", "<%= a %>"] {
        assert!(!Scalar::of(text).is_known(), "{text}");
    }
    for text in ["all", "1@kafka:9093", "__consumer_offsets", "{\"a\": 1}", "{}", "50%"] {
        assert!(Scalar::of(text).is_known(), "{text}");
    }
}
