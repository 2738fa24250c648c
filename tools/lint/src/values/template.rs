//! Masks the expressions of a template, so that the YAML or JSON around them can be parsed.
//!
//! Nothing is evaluated, and every line keeps its number. Whatever the template decides has an action afterwards:
//!
//! | in the template | after parsing |
//! |---|---|
//! | `replicas: {{ .replicas }}` | the text `{{ .replicas }}` |
//! | a line `{{ toYaml .config \| nindent 4 }}` | a key or item with that text, in what it extends |
//! | `replicas: 3` in a branch or a loop | the text `{{ if .large }}3{{ end }}` |
//! | a block of text in a branch, or a second mapping for the same key | a key such as `config {{ if .large }}` |
//!
//! A condition around a whole Kubernetes resource changes none of its values. A block of text keeps its expressions,
//! and is masked when it is parsed itself.

pub(super) mod actions;
mod flow;
mod layout;
mod syntax;
#[cfg(test)]
mod tests;

use std::borrow::Cow;

use saphyr_parser::{Event, Parser, ScalarStyle};

use super::scanner::first_action;

pub(crate) fn mask(text: &str) -> Cow<'_, str> {
    match first_action(text).is_some() && !text.contains(actions::HOLE) && !is_ordinary(text) {
        true => Cow::Owned(layout::mask(text)),
        false => Cow::Borrowed(text),
    }
}

/// Whether the text is YAML that has its braces in strings, blocks and comments.
fn is_ordinary(text: &str) -> bool {
    let mut awaits_first_key = false;
    Parser::new_from_str(text).all(|event| {
        let Ok((event, span)) = event else { return false };
        let is_mapping = matches!(event, Event::MappingStart(..));
        // To YAML, `{{ x }}` is a mapping with a mapping as its key. Below a plain value, it continues that value.
        let is_action = match event {
            Event::Scalar(value, ScalarStyle::Plain, ..) => {
                first_action(&value).is_some_and(|(at, _)| at == 0 || span.start.line() != span.end.line())
            }
            _ => is_mapping && awaits_first_key,
        };
        awaits_first_key = is_mapping;
        !is_action
    })
}
