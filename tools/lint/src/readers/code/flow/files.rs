//! Recognises the calls that take settings from files: from those of a framework, or from one that the code names.

use super::Outcome;
use crate::code::{Kind, Language, Token};
use crate::source::Format;

/// The methods with which Spring hands out what it has read from `spring.kafka.*`.
const OF_SPRING: &[&str] = &["buildProducerProperties", "buildStreamsProperties", "getConfigurationProperties"];
/// The calls that parse a file, or its text.
const PARSERS: &[&str] = &["load", "loads", "safe_load", "parse"];
/// A longer statement does more than open a file.
const MAX_TOKENS: usize = 48;

/// Where the call with this name takes settings from. `None` if that is not known.
pub(super) fn loaded_by(name: Token<'_>) -> Option<Outcome<'_>> {
    // In Kotlin's `apply { … }`, a method has no receiver before it.
    if name.qualifier().is_none() && name.language() != Language::Kotlin {
        return None;
    }
    let is_of_boots_producer = || name.file.token(name.at.wrapping_sub(4)).is("getProducer");
    if name.is_any(OF_SPRING) || name.is("buildProperties") && is_of_boots_producer() {
        return Some(Outcome::Framework);
    }
    if !name.is_any(PARSERS) {
        return None;
    }
    let argument = *name.next().items().first()?;
    let (mut first, mut end) = (argument.first, argument.end);
    if first.is_word() && first == argument.last() {
        // The statement before has opened the file.
        let variable = name.file.words(first.text(), 0..first.at).last()?;
        (first, end) = (variable.earlier().last().unwrap_or(variable), variable.expression().end);
    }
    let tokens = Vec::from_iter((first.at..end).take(MAX_TOKENS).map(|at| name.file.token(at)));
    // With a sum, a condition or a second string, the name may be another one.
    let is_computed = tokens.iter().any(|token| token.kind() == Kind::Interpolated || token.is_any(&["+", "?", "or"]));
    let mut strings = tokens.into_iter().filter(|token| token.kind() == Kind::String);
    let path = strings.next().filter(|path| Format::of(path.text()).is_some() && !is_computed)?;
    strings.all(|mode| ["r", "rb", "utf8", "utf-8"].contains(&mode.text())).then_some(Outcome::File(path))
}
