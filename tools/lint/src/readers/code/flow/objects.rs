//! Follows the maps, structs and lists of options that hold settings.

use super::files::loaded_by;
use super::{Flow, Outcome, Outcomes, Wanted};
use crate::code::{Expression, Form, Kind, Language, Token};
use crate::common::unknown_tool::keys::{listed, words_of};
use crate::readers::code::keys::{holds_settings, is_of_library};

/// Calls whose arguments are keys and values in turn.
pub(super) const SETTERS: &[&str] =
    &["put", "set", "setProperty", "SetKey", "of", "entry", "Pair", "singletonMap", "config"];
/// The same, for keys that have no value yet.
pub(super) const DEFAULT_SETTERS: &[&str] = &["putIfAbsent", "setdefault"];
const REMOVERS: &[&str] = &["remove", "pop", "clear"];
/// Calls whose result has the settings of their receiver, and then those of their arguments.
pub(super) const COLLECTORS: &[&str] = &[
    "Properties",
    "HashMap",
    "LinkedHashMap",
    "ConcurrentHashMap",
    "TreeMap",
    "newHashMap",
    "emptyMap",
    "ofEntries",
    "copyOf",
    "unmodifiableMap",
    "builder",
    "build",
    "putAll",
    "mapOf",
    "mutableMapOf",
    "hashMapOf",
    "toMap",
    "toMutableMap",
    "toProperties",
    "plus",
    "dict",
    "copy",
    "deepcopy",
    "update",
    "assign",
    "freeze",
    "append",
    "configs",
    "updateConfigs",
];
/// Calls that leave their receiver as it is.
const READERS: &[&str] = &[
    "get",
    "Get",
    "getProperty",
    "getOrDefault",
    "containsKey",
    "forEach",
    "items",
    "list",
    "store",
    "Validate",
    "Close",
];
/// Words in the names of other libraries' constants for settings of serializers and of security.
const OTHER_SETTINGS: &str = "schema schemas registry serializer avro subject auth sasl ssl";

impl<'a> Flow<'a> {
    pub(super) fn object_of(&mut self, form: Form<'a>) -> Option<Outcomes<'a>> {
        match form {
            Form::Null => Some(Outcomes::default()),
            Form::Literal(_) => Some(Outcome::Unset.into()),
            Form::Name(name) => self.variable(name, Wanted::Object).or_else(|| self.result(name, Wanted::Object)),
            Form::Collection(open) => Some(self.items(&open.items())),
            Form::Sum(first, second) => Some(self.object(first).then(self.object(second))),
            Form::Call { receiver, name, open } => Some(self.call(receiver, name, open)),
            Form::WithBlock(receiver, open) => {
                let before = receiver.map_or(Outcome::Unset.into(), |receiver| self.object(receiver));
                Some(self.block(before, open))
            }
            _ => None,
        }
    }

    /// The items of a collection, or the arguments of a call. Later ones override earlier ones.
    pub(in crate::readers::code) fn items(&mut self, items: &[Expression<'a>]) -> Outcomes<'a> {
        let mut all = Outcomes::from(Outcome::Unset);
        for item in items {
            if !self.step() {
                break;
            }
            let (first, is_word) = (item.first, item.first == item.last() && item.first.is_word());
            let is_javascript = first.language() == Language::JavaScript;
            all = all.then(match item.pair() {
                // In a dictionary of Python and a pair of Kotlin, a word is a variable. Elsewhere it is the key itself.
                Some((key, value)) if first.next().is("=") => self.field(key.last(), value),
                Some((key, value)) if first.is_word() && first.next().is(":") && has_named_fields(first) => {
                    self.field(key.last(), value)
                }
                Some((key, value)) if first.is("[") => self.entry(first.next().up_to(key.last()), value),
                Some((key, value)) => self.entry(key, value),
                None if is_word && is_javascript && first.parent().is("{") => self.field(first, *item),
                None => self.object(*item),
            });
        }
        all
    }

    /// A field or a named argument.
    pub(super) fn field(&mut self, name: Token<'a>, value: Expression<'a>) -> Outcomes<'a> {
        if self.key.is_at(name) {
            // Outside Streams, a key with a prefix applies only if something removes the prefix.
            let has_prefix = ["producer.", "topic."].iter().any(|prefix| name.text().starts_with(prefix));
            // In Streams, it wins even over a later key without one. As a stray line, it stays among the candidates.
            self.reached.extend((!has_prefix).then(|| name.id()));
            let is_sure = !has_prefix || ["StreamsConfig", "KafkaStreams"].iter().any(|word| name.file.has_word(word));
            return if is_sure { self.scalar(value) } else { self.scalar(value).or(Outcome::Unset.into()) };
        }
        let path = if name.is_word() { name.path() } else { name.text().to_owned() };
        if holds_settings(&path) { self.object(value) } else { Outcome::Unset.into() }
    }

    /// An entry of a map, whose key is an expression.
    pub(super) fn entry(&mut self, key: Expression<'a>, value: Expression<'a>) -> Outcomes<'a> {
        let last = key.last();
        match key.form() {
            Form::Literal(_) => self.field(last, value),
            Form::Name(name) if self.key.is_at(name) && name.text().ends_with("_CONFIG") => self.field(name, value),
            Form::Name(name) if is_of_library(name) => Outcome::Unset.into(),
            Form::Sum(..) if last.kind() == Kind::String && !self.key.may_end_with(last.text()) => {
                Outcome::Unset.into()
            }
            Form::Call { name, open, .. } if name.is_any(&["producerPrefix", "topicPrefix"]) => {
                self.field(open.partner().previous(), value)
            }
            _ => match self.scalar(key).0[..] {
                [Outcome::Value(_, text)] if text.kind() == Kind::String => {
                    self.reached.insert(last.id());
                    self.field(text, value)
                }
                _ if self.names_another_setting(last) => Outcome::Unset.into(),
                _ => Outcomes::elsewhere(last),
            },
        }
    }

    /// Whether a constant whose value is not known shows by its name that it is the key of another setting.
    fn names_another_setting(&self, constant: Token<'_>) -> bool {
        let (name, words) = (constant.text(), words_of(constant.text()));
        let is_constant = constant.is_word() && !name.contains(char::is_lowercase);
        let is_key = name.ends_with("_CONFIG")
            || name.starts_with("MAX_IN_FLIGHT")
            || words.iter().any(|word| listed(OTHER_SETTINGS, word));
        let own = words_of(self.key.name);
        is_constant && is_key && !own.last().is_some_and(|last| words.contains(last))
    }

    fn call(&mut self, receiver: Option<Expression<'a>>, name: Token<'a>, open: Token<'a>) -> Outcomes<'a> {
        let is_type = |word: Token<'_>| {
            let is_class = word.text().starts_with(char::is_uppercase) && word.text().contains(char::is_lowercase);
            is_class || word.is("copy") || is_of_library(word)
        };
        let is_known = [SETTERS, DEFAULT_SETTERS, COLLECTORS].iter().any(|names| name.is_any(names));
        let is_external = is_of_library(name) || is_known && name.qualifier().is_some_and(|word| !is_type(word));
        if let Some(result) = if is_external { None } else { self.result(name, Wanted::Object) } {
            return result;
        }
        let is_option = is_known || is_of_library(name) || self.key.is_at(name);
        let before = match receiver.filter(|receiver| !is_type(receiver.last())) {
            Some(receiver) if is_option || is_of_library(receiver.first) => self.object(receiver),
            _ => Outcome::Unset.into(),
        };
        match name.is_any(READERS) || is_known && name.is("config") && open.items().len() != 2 {
            true => Outcomes::elsewhere(name),
            false => self.apply(before, name),
        }
    }

    /// The settings of an object after the call of its method `name`.
    pub(super) fn apply(&mut self, before: Outcomes<'a>, name: Token<'a>) -> Outcomes<'a> {
        let arguments = name.next().items();
        match &arguments[..] {
            [] if self.key.is_at(name) && is_of_library(name) => {
                self.reached.insert(name.id());
                Outcome::Value("true".to_owned(), name).into()
            }
            [value] if self.key.is_at(name) => self.field(name, *value),
            [key, value] if name.is_any(DEFAULT_SETTERS) => self.entry(*key, *value).then(before),
            [_, _, ..] | [] if name.is_any(SETTERS) => {
                arguments.chunks_exact(2).fold(before, |all, pair| all.then(self.entry(pair[0], pair[1])))
            }
            [key, ..] if name.is_any(REMOVERS) && !self.key.is_at(key.last()) => before,
            _ if name.is_any(REMOVERS) => Outcome::Unset.into(),
            _ if name.is_any(READERS) || name.is("make") => before,
            _ if name.is_any(COLLECTORS) => before.then(self.items(&arguments)),
            // Sarama's client and Java's `ProducerConfig` wrap settings. Other calls of a library make or set something else.
            [.., last] if is_of_library(name) && name.is_any(&["NewClient", "ProducerConfig", "StreamsConfig"]) => {
                self.object(*last)
            }
            // The settings of a factory are followed from its own call.
            _ if name.is("DefaultKafkaProducerFactory") || name.text().ends_with("KafkaTemplate") => before,
            _ if is_of_library(name) || sets_something_else(name) => before,
            _ => before.then(Outcomes::from_source(loaded_by(name).unwrap_or(Outcome::Elsewhere(name)))),
        }
    }

    /// The settings of an object after a block in which it is `this` or `it`.
    pub(super) fn block(&mut self, mut all: Outcomes<'a>, open: Token<'a>) -> Outcomes<'a> {
        let (end, own) = (open.partner(), Some(open.next()).filter(|word| word.next().is("->")));
        let mut token = open.next();
        while token.at < end.at && self.step() {
            let is_first = token.starts_statement() || token.previous().is_any(&[")", "else", "->"]);
            let after = if token.is_any(&["this", own.map_or("it", Token::text)]) {
                self.changed(&all, token, end)
            } else if is_first && token.is_word() && token.next().is("(") && !token.is_any(&["if", "when", "for"]) {
                Some(self.apply(all.clone(), token))
            } else {
                None
            };
            if let Some(after) = after {
                all = if token.is_in_branch_without(end) { all.or(after) } else { after };
            }
            // An inner block of this kind is about another object.
            token = if token.previous().is_any(&["apply", "also"]) { token.partner().next() } else { token.next() };
        }
        all
    }
}

/// Whether this is a setter on the JVM, as of Spring's factories and templates, that leaves the settings alone.
fn sets_something_else(method: Token<'_>) -> bool {
    let words = words_of(method.text());
    let is_setter = words.len() > 1 && listed("set add", &words[0]) && method.language().family() == Language::Java;
    let is_general =
        holds_settings(method.text()) || words.iter().any(|word| listed("all acks defaults property", word));
    is_setter && !is_general
}

/// Whether the word before a colon is the name of a field, and not a variable that holds a key.
fn has_named_fields(word: Token<'_>) -> bool {
    let of_type = word.parent().previous();
    word.language() == Language::JavaScript || word.language() == Language::Go && !of_type.is("ConfigMap")
}
