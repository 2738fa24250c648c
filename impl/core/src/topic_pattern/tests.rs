//! RE2/J is the reference: its results for some thousand patterns are in `re2j.json`, which `RecordRe2j.java` writes.

use serde::Deserialize;

use super::TopicPattern;

#[derive(Deserialize)]
struct Table {
    /// Topic names that cover all kinds of valid characters.
    names: String,
    /// Patterns with the names that match, or none if the pattern is invalid.
    patterns: Vec<(String, Option<String>)>,
}

fn matches(pattern: &str, names: &str) -> Option<String> {
    let pattern = TopicPattern::new(pattern).ok()?;
    Some(names.split(' ').filter(|name| pattern.matches(name)).collect::<Vec<_>>().join(" "))
}

#[test]
fn patterns_match_as_in_re2j() {
    let Table { names, patterns } = serde_json::from_str(include_str!("re2j.json")).unwrap();
    assert!(patterns.len() > 1000);
    let results = patterns.iter().map(|(pattern, expected)| (pattern, expected, matches(pattern, &names)));
    let wrong: Vec<_> = results.filter(|(_, expected, found)| *expected != found).collect();
    let list = wrong.iter().take(40).map(|(p, expected, found)| format!("{p:?}: {expected:?}, not {found:?}\n"));
    assert!(wrong.is_empty(), "{} of {} differ from RE2/J:\n{}", wrong.len(), patterns.len(), list.collect::<String>());
}

#[test]
fn errors_have_a_reason_and_an_offset() {
    let error = |pattern: &str| TopicPattern::new(pattern).unwrap_err().to_string();
    assert_eq!(error("orders**"), "a repetition is repeated at offset 8");
    assert_eq!(error("orders("), "a group is not closed at offset 7");
}

/// RE2/J has no such limits, but a coordinator must also serve other groups.
#[test]
fn patterns_are_limited_in_size_and_depth() {
    assert!(TopicPattern::new(&"(".repeat(100_000)).is_err());
    assert!(TopicPattern::new(&format!("{}a{}", "(".repeat(100_000), ")".repeat(100_000))).is_err());
    assert!(TopicPattern::new("((a{1000}){1000}){1000}").is_err());
    assert!(TopicPattern::new(&"a|".repeat(1_000)).is_ok_and(|pattern| pattern.matches("a")));
}
