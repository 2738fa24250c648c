//! Turns text into a value that is known, one of several, or unknown.
//!
//! Only this module knows how templates and placeholders are written. `scanner` finds the actions of Go, Jinja and ERB.
//! `template` and `flat` hide them from the parsers, and put a value that stands in a branch inside its condition.
//! Readers then ask a [`Scalar`] what is known, and a [`Gap`] which keys may be missing.

mod branches;
pub(crate) mod flat;
pub(crate) mod placeholders;
pub(crate) mod scanner;
pub(crate) mod template;
#[cfg(test)]
mod tests;

use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

use self::scanner::{Kind, Token, tokens};

/// The value of a setting. It dereferences to its text, as a message quotes it. Cloning is cheap.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Scalar {
    text: Arc<str>,
    state: State,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum State {
    Known,
    /// Each branch gives one of these.
    OneOf(Arc<[String]>),
    /// A template computes the value, or may leave the setting out.
    Template,
    /// The value comes from a variable or from code.
    Unknown,
}

impl Scalar {
    /// The value that this text of a file stands for.
    pub(crate) fn of(text: &str) -> Scalar {
        let state = if scanner::first_action(text).is_some() {
            match branches::alternatives(text) {
                Some(all) => return Scalar::one_of(text, all),
                None => State::Template,
            }
        } else if placeholders::has_any(text) {
            State::Unknown
        } else {
            State::Known
        };
        Scalar { text: text.into(), state }
    }

    /// A value that the files do not show. Messages quote `written`.
    pub(crate) fn unknown(written: &str) -> Scalar {
        Scalar { text: written.into(), state: State::Unknown }
    }

    /// A value that is one of `all`. It is known if they are equal.
    pub(crate) fn one_of(written: &str, mut all: Vec<String>) -> Scalar {
        all.dedup();
        match &all[..] {
            [] => Scalar::unknown(written),
            [only] => Scalar { text: only.as_str().into(), state: State::Known },
            _ => Scalar { text: written.into(), state: State::OneOf(all.into()) },
        }
    }

    /// The value of a variable or a secret that is set outside the files. A later lookup of `name` may resolve it.
    pub(crate) fn outside(name: &str) -> Scalar {
        Scalar::unknown(&format!("${{{name}}}"))
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.text
    }

    pub(crate) fn is_known(&self) -> bool {
        self.state == State::Known
    }

    /// Whether a template decides the value. Unlike a placeholder, a template can also write whole mappings.
    pub(crate) fn is_template(&self) -> bool {
        matches!(self.state, State::Template | State::OneOf(_))
    }

    /// Empty unless the value is one of several.
    pub(crate) fn alternatives(&self) -> &[String] {
        if let State::OneOf(all) = &self.state { all } else { &[] }
    }

    /// Translates a known value, or each alternative.
    pub(crate) fn map(&self, translate: &dyn Fn(&str) -> String) -> Scalar {
        match &self.state {
            State::Known => Scalar::of(&translate(self)),
            State::OneOf(all) => Scalar::one_of(self, all.iter().map(|one| translate(one)).collect()),
            State::Template | State::Unknown => self.clone(),
        }
    }

    /// The value of a key whose line follows another for the same key. That one counts in the branches without this one.
    pub(crate) fn over(&self, earlier: &Scalar) -> Scalar {
        let merged = self.is_template().then(|| branches::merged(self, earlier)).flatten();
        merged.map_or_else(|| self.clone(), |text| Scalar::of(&text))
    }

    /// Whether a name depends on more than a chart and its release, so that a loop may make several objects of it.
    pub(crate) fn may_repeat(&self) -> bool {
        let fixed = ["include ", "template ", "Release.", "Chart.", "Values."];
        tokens(self)
            .any(|token| matches!(token, Token::Action(_, text) if !fixed.iter().any(|word| text.contains(word))))
    }

    /// Equal for names that a template writes alike, such as `{{ .name }}` and `{{$.name}}`.
    pub(crate) fn identity(&self) -> String {
        self.replace([' ', ','], "").replace("$.", ".")
    }
}

/// Whether a name, or a piece of a value, means what it says.
pub(crate) fn is_known(text: &str) -> bool {
    Scalar::of(text).is_known()
}

/// Whether not even the start of a text is known.
pub(crate) fn starts_unknown(text: &str) -> bool {
    text.starts_with('$') || expression_length(text).is_some()
}

/// The length of the action, or of the placeholder in braces, with which a text starts.
pub(crate) fn expression_length(text: &str) -> Option<usize> {
    match text.starts_with(['{', '<']).then(|| tokens(text).next()).flatten() {
        Some(Token::Action(_, action)) => Some(action.len()),
        _ => placeholders::length(text),
    }
}

/// A key that a template decides. Its mapping or list of settings may have keys that the file does not show.
#[derive(Clone, Copy)]
pub(crate) struct Gap<'a> {
    /// What these keys start with.
    pub(crate) start: &'a str,
    /// Whether they can be any keys below `start`.
    pub(crate) is_open: bool,
    /// Whether `start` is a whole key, which has this value only in one branch.
    pub(crate) is_branch: bool,
}

impl<'a> Gap<'a> {
    pub(crate) fn in_key(key: &'a str) -> Option<Gap<'a>> {
        let (at, kind) = scanner::first_action(key).or_else(|| Some((key.find("${")?, Kind::Output)))?;
        let start = &key[..at];
        let is_open = key.ends_with(['}', '>']) && (start.is_empty() || start.ends_with('.'));
        Some(Gap { start: start.trim_end(), is_open, is_branch: start.ends_with(' ') || at > 0 && kind == Kind::Open })
    }
}

impl Deref for Scalar {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

impl fmt::Display for Scalar {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self)
    }
}

impl From<&str> for Scalar {
    fn from(text: &str) -> Scalar {
        Scalar::of(text)
    }
}

impl From<String> for Scalar {
    fn from(text: String) -> Scalar {
        Scalar::of(&text)
    }
}

impl PartialEq<&str> for Scalar {
    fn eq(&self, text: &&str) -> bool {
        self.is_known() && self.as_str() == *text
    }
}
