//! Finds every line of a repository that names a setting.
//!
//! If the code takes settings from files that were read, the value is the default, or one of those on these lines.

use std::collections::HashSet;
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use super::flow::{Flow, Outcome, Outcomes};
use super::keys::{Key, libraries_in, value_at};
use crate::clients::ACKS;
use crate::code::{Code, Expression, Kind, Language, Token};
use crate::common::unknown_tool::keys::{before, has_word, words_of};
use crate::common::unknown_tool::part::visit;
use crate::common::unknown_tool::values::translated;
use crate::dependencies::Library;
use crate::repository::{Repository, words};
use crate::settings::Entry;

pub(super) static KAFKA: LazyLock<Regex> = LazyLock::new(|| words(r"kafka | sarama | franz-go | producer"));
/// Code that only builds a record, or some settings, need not name Kafka.
static RECORD: LazyLock<Regex> = LazyLock::new(|| words(r"\btopic | bootstrap.?servers | \bbrokers\b"));
/// A setting inside a longer string, such as a URL or the text of a file.
static IN_TEXT: LazyLock<Regex> = LazyLock::new(|| words(r#"(\b|_|required)acks\\?["']?\s*[:=]\s*\\?["']?[01]\b"#));

/// A place in source code that names a setting.
pub(super) struct Mention<'a> {
    pub(super) token: Token<'a>,
    pub(super) outcomes: Outcomes<'a>,
    /// Whether it sets the key on some object, in a file that is about Kafka.
    pub(super) is_setting: bool,
}

/// The mentions in the files of a language's family, apart from those that import only other libraries.
pub(super) fn in_code<'a>(code: &'a Code<'a>, language: Language, library: Library, key: &'a Key) -> Vec<Mention<'a>> {
    let (pattern, mut all) = (words(key.pattern()), Vec::new());
    for source in code.relevant().filter(|source| source.language.family() == language) {
        let text = &**source.text();
        // Not `callbacks`, `stacks` and the like.
        let is_word = |at: usize| {
            text.get(..at).is_some_and(|start| !start.ends_with(char::is_lowercase))
                || text.as_bytes()[at].is_ascii_uppercase()
        };
        let mut ends =
            pattern.find_iter(text).filter(|found| is_word(found.start())).map(|found| found.end() - 1).peekable();
        let Some(file) = ends.peek().and_then(|_| source.file()) else { continue };
        let imported = libraries_in(file);
        if !imported.is_empty() && !imported.contains(&library) {
            continue;
        }
        let mut tokens: Vec<_> = ends.filter_map(|byte| file.token_at(byte)).collect();
        tokens.dedup();
        let is_about_kafka = KAFKA.is_match(text);
        let names_a_record = key.name == ACKS && library != Library::Other && RECORD.is_match(text);
        for token in tokens {
            let set =
                Some(token).filter(|token| key.is_at(*token)).and_then(value_at).or_else(|| set_by_method(key, token));
            let mut outcomes = match set.or_else(|| default_at(key, token)) {
                Some(value) => Flow::new(code, key).scalar(value),
                None if key.name == ACKS && is_about_kafka && is_unexplained(key, token) => {
                    Outcome::Unknown(token).into()
                }
                None => continue,
            };
            // Other protocols have acknowledgements too.
            outcomes.0.retain(|outcome| is_about_kafka || !matches!(outcome, Outcome::Unknown(_)));
            let is_setting = set.is_some() && (is_about_kafka || names_a_record && !outcomes.0.is_empty());
            all.push(Mention { token, outcomes, is_setting });
        }
    }
    all
}

/// The argument of a call such as `a.setAcks("1")`.
fn set_by_method<'a>(key: &Key, name: Token<'a>) -> Option<Expression<'a>> {
    let setters = ["acks", "setAcks", "withAcks", "WithAcks", "setRequiredAcks", "SetRequiredAcks", "WithRequiredAcks"];
    let is_call = key.name == ACKS && name.is_any(&setters) && name.qualifier().is_some() && name.next().is("(");
    is_call.then(|| name.next().items().pop())?
}

/// The value of a field or a constant such as `KAFKA_ACKS`, which a library for settings may hand to the client.
fn default_at<'a>(key: &Key, token: Token<'a>) -> Option<Expression<'a>> {
    let is_named = key.is_at(token)
        || key.is_named_in(token.text())
            && ["kafka", "producer", "required"].iter().any(|word| has_word(token.text(), word));
    let is_local = token.owner().is_some_and(|function| !function.is_constructor());
    let value =
        Some(token).filter(|_| is_named && !is_local).and_then(|token| token.assigned().or_else(|| value_at(token)))?;
    // A constant may hold the name of the setting instead.
    Some(value).filter(|value| value.first.kind() != Kind::String || !key.is_named_in(value.first.text()))
}

/// Whether the key stands in a string or a constant, in a way that may set it.
fn is_unexplained(key: &Key, token: Token<'_>) -> bool {
    let is_read = token.parent().is("[") && token.parent().previous().is_word()
        || token.parent().previous().text().starts_with("get")
        || token.path_start().previous().is("(") && token.next().is(")") && token.next().next().is_any(&[",", ";"])
        || token.earlier().any(|word| word.is("import"));
    match token.kind() {
        Kind::Word => token.text().ends_with("_CONFIG") && key.is_at(token) && !is_read && token.assigned().is_none(),
        // Python's documentation is a string that stands by itself.
        _ => key.is_at(token) && !is_read || !token.starts_statement() && IN_TEXT.is_match(token.text()),
    }
}

/// The lines in files of settings whose key is named after a setting. Each keeps its own key.
pub(super) fn in_files(repository: &Repository, key: &Key) -> Vec<Entry> {
    let is_named = |name: &str| key.is_named_in(name) || key.name.contains('.') && before(name, key.name).is_some();
    lines(repository, key, key.pattern(), &|name| is_named(name).then_some(""))
}

/// The lines in files of settings that set an option whose name says nothing about the setting.
pub(super) fn of_option(repository: &Repository, key: &Key, option: &str) -> Vec<Entry> {
    let last = words_of(option).pop().unwrap_or_default();
    let pattern: String = last.chars().take_while(char::is_ascii_alphanumeric).take(32).collect();
    // The variable `KAFKA_REPLICAS` is not the `kafka.replicas` of a chart.
    let is_variable = !option.contains(char::is_lowercase);
    let fits = |name: &str| before(name, option).is_some() && (!is_variable || name.ends_with(option));
    // With this prefix, a key such as `replicas` is not taken for a number of pods.
    lines(repository, key, &pattern, &|name| fits(name).then_some("."))
}

/// `prefix` picks the keys, as in [`visit`].
fn lines(
    repository: &Repository,
    key: &Key,
    pattern: &str,
    prefix: &dyn Fn(&str) -> Option<&'static str>,
) -> Vec<Entry> {
    let mut all = Vec::new();
    visit(
        repository,
        &words(pattern),
        &HashSet::new(),
        |name| Some((prefix(name)?, ())),
        |part, hits| {
            for hit in hits {
                all.push(translated(&part.resolver.resolved(hit.entry, key.name)).0.renamed(&hit.entry.key));
            }
        },
    );
    all.retain(|entry| entry.place().is_some_and(|place| !repository.is_left_out(place.file.as_ref().as_ref())));
    all
}
