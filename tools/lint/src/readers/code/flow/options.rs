//! Follows the options of a program to their defaults: flags, variables of the environment, and fields of its settings.

use super::{Flow, Outcome, Outcomes, Wanted};
use crate::clients::ACKS;
use crate::code::{Among, Expression, Kind, Language, Token};
use crate::readers::code::keys::{is_of_library, is_type, value_at};

impl<'a> Flow<'a> {
    /// A call such as `getenv("ACKS", "1")` or `flag.Int("acks", 1, "…")`.
    pub(super) fn lookup(&mut self, function: Token<'a>, arguments: &[Expression<'a>]) -> Option<Outcomes<'a>> {
        let (path, mut name) = (function.path().to_lowercase(), arguments[0].last());
        // A constant may hold the option's name.
        if name.is_word()
            && !self.key.is_at(name)
            && let [Outcome::Value(text, token)] = &self.scalar(arguments[0]).0[..]
            && self.key.is_named_in(text)
        {
            name = *token;
        }
        let is_capitals = !name.text().contains(char::is_lowercase);
        // A variable in that position holds the value itself.
        let is_constant = name.kind() == Kind::String || is_capitals;
        if !is_constant || !["get", "env", "flag.", "config"].iter().any(|word| path.contains(word)) {
            return None;
        }
        let is_of_environment =
            path.contains("env") && is_capitals && arguments[0].first == name && name.kind() == Kind::String;
        let option = if self.key.is_named_in(name.text()) {
            self.option(if self.key.is_at(name) && name.is_word() { self.key.name } else { name.text() }, name)?
        } else if is_of_environment && self.key.has_options() {
            Outcome::Option { name: name.text().to_owned(), token: name, has_default: false }.into()
        } else {
            return None;
        };
        let default = arguments.get(1).and_then(|second| match second.pair() {
            Some((key, value)) => key.first.is_any(&["default", "fallback"]).then_some(value),
            None => Some(*second),
        });
        // What the code stores under that name may be in another map, so the default always counts.
        Some(match default.map(|value| self.scalar(value)) {
            Some(default) => with_default(option, default.clone()).or(default),
            None => option,
        })
    }

    /// A field of the program's own configuration, with the defaults that the code gives to fields of that name. Without
    /// types, the name is the only link, so it must be about this setting.
    pub(in crate::readers::code) fn option(&mut self, name: &str, token: Token<'a>) -> Option<Outcomes<'a>> {
        if !self.key.is_named_in(name) {
            return None;
        }
        if self.options.iter().any(|active| active == name) {
            return Some(Outcomes::default());
        }
        self.options.push(name.to_owned());
        let all = self.defaults(name, token);
        self.options.pop();
        all
    }

    /// `own`, and what other code or the files may put in its place under the same name.
    pub(super) fn or_overridden(&mut self, own: Outcomes<'a>, name: Token<'a>) -> Outcomes<'a> {
        let others = self.option(name.text(), name).unwrap_or(Outcome::Unknown(name).into());
        with_default(others, own.clone()).or(own)
    }

    fn defaults(&mut self, name: &str, token: Token<'a>) -> Option<Outcomes<'a>> {
        let (mut defaults, mut others) = (Outcomes::default(), Outcomes::default());
        for source in self.code.with_word(name, token.language(), Among::Relevant)? {
            let file = self.step().then(|| source.file())??;
            // Python's argparse and click name the field after the flag.
            for flag in file.words_and_strings(&format!("--{}", name.replace('_', "-"))) {
                let arguments = self.step().then(|| flag.parent().items())?;
                if let Some((_, value)) =
                    arguments.iter().find(|one| one.first.is("default")).and_then(|one| one.pair())
                {
                    defaults = defaults.or(self.scalar(value));
                }
            }
            for word in file.words_and_strings(name) {
                if !self.step() {
                    return None;
                }
                if is_argument_of_client(word) {
                    continue;
                }
                match passed_at(word) {
                    // Under the client's own name, it may be meant for another client.
                    Some(value) if self.key.is_at(word) => others = others.or(self.follow(value, Wanted::Scalar)),
                    Some(value) => defaults = defaults.or(self.follow(value, Wanted::Scalar)),
                    None if is_special_case(word) => others = others.or(self.default_at(word).unwrap_or_default()),
                    None if word.is_word() => defaults = defaults.or(self.default_at(word).unwrap_or_default()),
                    None => {}
                }
            }
        }
        let option = Outcome::Option { name: name.to_owned(), token, has_default: !defaults.0.is_empty() };
        Some(defaults.or(others).or(option.into()))
    }

    /// The flag that `flag.IntVar(&word, "acks", 1, "…")` or pflag's `IntVarP` stores in a variable.
    pub(super) fn flag(&mut self, word: Token<'a>) -> Option<Outcomes<'a>> {
        let open = Some(word.parent()).filter(|open| open.next().is("&") && open.next().next() == word.path_start())?;
        let (function, arguments) = (open.previous().text(), open.items());
        let (name, default) = match arguments[..] {
            [_, name, default, _] if function.ends_with("Var") => (name.last(), default),
            [_, name, _, default, _] if function.ends_with("VarP") => (name.last(), default),
            _ => return None,
        };
        let option = Outcome::Option { name: name.text().to_owned(), token: name, has_default: true };
        self.key.is_named_in(name.text()).then(|| self.scalar(default).or(option.into()))
    }

    /// The value that a field gets where this word stands.
    fn default_at(&mut self, word: Token<'a>) -> Option<Outcomes<'a>> {
        if let Some(injected) = annotated(word).or_else(|| self.flag(word)) {
            return Some(injected);
        }
        let is_local = word.owner().is_some_and(|function| !function.is_constructor());
        let is_key = word.next().is(":") && word.previous().is_any(&["{", ","]) && word.parent().is("{");
        let in_literal = || Some(word.next().next()).filter(|value| is_key && !is_type(*value));
        let value = word.assigned().filter(|_| !is_local).or_else(|| in_literal().map(Token::expression))?;
        self.reached.insert(word.id());
        let all = self.follow(value, Wanted::Scalar);
        let zero = Some(word).filter(|_| is_key && self.key.name == ACKS).and_then(|word| self.literal_without(word));
        Some(all.or(Outcomes(Vec::from_iter(zero.map(|name| Outcome::Value("0".to_owned(), name))))))
    }

    /// Another literal of the Go struct in the same package, which sets some fields and leaves this one at zero.
    fn literal_without(&mut self, field: Token<'a>) -> Option<Token<'a>> {
        let name = Some(field.parent().previous()).filter(|name| name.is_word() && name.language() == Language::Go)?;
        let sources = self.code.with_word(name.text(), Language::Go, Among::All)?;
        let package = sources.filter(|source| source.path.parent() == field.file.path().parent());
        let names = package.filter_map(|source| source.file()).flat_map(|file| file.words(name.text(), 0..usize::MAX));
        names.take_while(|_| self.step()).find(|other| {
            let open = other.next();
            let is_literal = open.is("{") && open.next().next().is(":") && other.path() == name.path();
            is_literal && other.file.words(field.text(), open.at..open.partner().at).next().is_none()
        })
    }
}

/// The value of a named argument, or of an entry of a map.
fn passed_at(name: Token<'_>) -> Option<Expression<'_>> {
    let is_setter =
        || name.parent().previous().is_any(&["put", "set", "Set", "SetDefault", "setdefault", "setProperty"]);
    let is_passed = if name.is_word() { name.names_argument() } else { !name.next().is(",") || is_setter() };
    is_passed.then(|| value_at(name))?
}

/// Whether the word is a setting of some client, and so says nothing about the program's option of the same name.
fn is_argument_of_client(word: Token<'_>) -> bool {
    let is_client =
        |name: Token<'_>| is_of_library(name) || name.is_any(&["send", "sendBatch", "producer", "createTopics"]);
    let body = word.function().map(|function| function.body.first);
    let is_in_call = word.parents().take_while(|open| Some(*open) != body).any(|open| is_client(open.previous()));
    is_in_call || word.qualifier().is_some() && !word.is_own_member() && word.is_any(&["RequiredAcks", "Idempotent"])
}

/// The option that a framework injects into the field or parameter that this word declares.
pub(super) fn annotated(word: Token<'_>) -> Option<Outcomes<'_>> {
    let (token, names, default) = if word.language() == Language::Go {
        let field = Some(word).filter(|_| word.parent().previous().is("struct"))?;
        let tag = field.until_comma().find(|token| token.kind() == Kind::String)?;
        let value = |start| tag.text().split_once(start)?.1.split(['"', ',']).next();
        (tag, [Some(word.text()), value("env:\"").or(value("envconfig:\""))], Some(value("efault:\"")?))
    } else {
        // In Kotlin, an annotation on the line above is a statement by itself.
        let before = std::iter::successors(Some(word), |token| Some(token.previous().partner())).take(10);
        let mut before =
            before.take_while(|token| !token.is_any(&[",", ";", "{", "=", ":"]) && token.parent() == word.parent());
        let open = before.find(|open| open.previous().is_any(&["Value", "ConfigProperty"]) && open.is("("))?;
        let (name, default) = property_at(open)?;
        (open.next(), [Some(name), None], default)
    };
    let option = |name: &str| Outcome::Option { name: name.to_owned(), token, has_default: default.is_some() };
    let value = default.map(|text| Outcome::Value(text.to_owned(), token));
    Some(Outcomes(value.into_iter().chain(names.into_iter().flatten().map(option)).collect()))
}

/// The name and the default in `@Value("${a:1}")` or `@ConfigProperty(name = "a", defaultValue = "1")`.
fn property_at(open: Token<'_>) -> Option<(&str, Option<&str>)> {
    if open.previous().is("ConfigProperty") {
        let items = open.items();
        let text = |name| {
            Some(items.iter().find(|item| item.first.is(name))?.last()).filter(|last| last.kind() == Kind::String)
        };
        return Some((text("name")?.text(), text("defaultValue").map(Token::text)));
    }
    let inside = open.next().text().split_once('{')?.1.strip_suffix('}').filter(|inside| !inside.contains('{'))?;
    let mut parts = inside.splitn(2, ':');
    Some((parts.next()?, parts.next()))
}

/// Whether a field is assigned under a condition that is about something else, so that the value is no default.
fn is_special_case(field: Token<'_>) -> bool {
    let header = || field.parent().earlier();
    field.qualifier().is_some()
        && header().any(|word| word.is("if"))
        && header()
            .last()
            .is_some_and(|first| field.file.words(field.text(), first.at..field.parent().at).next().is_none())
}

/// The outcomes if `default` stands in wherever there is no value.
pub(super) fn with_default<'a>(mut all: Outcomes<'a>, default: Outcomes<'a>) -> Outcomes<'a> {
    let mut is_needed = all.0.is_empty() || all.has(&Outcome::Unset);
    all.0.retain(|outcome| *outcome != Outcome::Unset);
    for outcome in &mut all.0 {
        match outcome {
            Outcome::Option { has_default, .. } => is_needed |= !std::mem::replace(has_default, true),
            Outcome::Value(text, _) => is_needed |= ["0", "", "false"].contains(&text.as_str()),
            _ => {}
        }
    }
    if is_needed { default.or(all) } else { all }
}
