//! Recognises the forms of expressions that the five languages share. An expression is taken apart only on demand.

use super::token::MAX_STATEMENT;
use super::{Kind, Language, Token};

/// Consecutive tokens.
#[derive(Clone, Copy)]
pub(crate) struct Expression<'a> {
    pub(crate) first: Token<'a>,
    /// The position after the last token.
    pub(crate) end: usize,
}

pub(crate) enum Form<'a> {
    /// A string, a number or a boolean.
    Literal(String),
    Null,
    /// The last word of `a` or `a.b`.
    Name(Token<'a>),
    /// What stands in the brackets of `a[b]`.
    Index(Expression<'a>),
    /// `receiver.name(…)`, with its opening bracket.
    Call {
        receiver: Option<Expression<'a>>,
        name: Token<'a>,
        open: Token<'a>,
    },
    /// A list, a mapping or a literal of a Go type, by its opening bracket.
    Collection(Token<'a>),
    /// `a.apply { … }` in Kotlin, or `new A() {{ … }}` in Java.
    WithBlock(Option<Expression<'a>>, Token<'a>),
    /// A condition chooses one of the two.
    Either(Expression<'a>, Expression<'a>),
    /// The second stands in if the first has no value.
    OrElse(Expression<'a>, Expression<'a>),
    /// `a + b` or `a | b`.
    Sum(Expression<'a>, Expression<'a>),
    Other,
}

impl<'a> Expression<'a> {
    pub(crate) fn is_empty(self) -> bool {
        self.end <= self.first.at
    }

    pub(crate) fn last(self) -> Token<'a> {
        self.first.file.token(self.end).previous()
    }

    pub(crate) fn contains(self, token: Token<'_>) -> bool {
        token.file.id == self.first.file.id && (self.first.at..self.end).contains(&token.at)
    }

    /// The tokens outside brackets, and the opening brackets.
    pub(crate) fn parts(self) -> impl Iterator<Item = Token<'a>> {
        self.first.siblings().take(MAX_STATEMENT).take_while(move |token| token.at < self.end)
    }

    pub(crate) fn find(self, codes: &[&str]) -> Option<Token<'a>> {
        self.parts().find(|token| token.is_any(codes) && token.qualifier().is_none())
    }

    /// What stands before and after the first of these operators.
    pub(crate) fn split(self, codes: &[&str]) -> Option<(Self, Self)> {
        self.find(codes).map(|token| (self.first.up_to(token), Expression { first: token.next(), ..self }))
    }

    /// The key and the value of `a: b`, `a = b` or `a to b`.
    pub(crate) fn pair(self) -> Option<(Self, Self)> {
        self.split(&[":", "=", "to"]).filter(|(key, _)| !key.is_empty() && key.find(&["?", "lambda"]).is_none())
    }

    /// Whether it stands for any number of arguments or parameters.
    pub(crate) fn is_spread(self) -> bool {
        self.first.is_any(&["**", "vararg"])
            || self.first.is("*") && self.first.language() != Language::Go
            || self.find(&["..."]).is_some()
    }

    /// Without what changes only the type of the value, or how it is passed.
    fn bare(mut self) -> Self {
        for _ in 0..MAX_STATEMENT {
            let (first, after) = (self.first, self.first.partner().next());
            let is_cast = || after.is("-") || after.kind() != Kind::Operator;
            if first.is_any(&["new", "await", "&", "*", "**", "...", "+"]) && !(first.is("new") && after.is("(")) {
                self.first = after;
            } else if self.last().is_any(&["...", "!"]) {
                self.end -= 1;
            } else if first.is("(") && after.at == self.end && first.next().expression().end + 1 == self.end {
                self = first.next().expression();
            } else if first.is("(") && first.language() == Language::Java && after.at < self.end && is_cast() {
                self.first = after;
            } else {
                break;
            }
        }
        self
    }

    pub(crate) fn form(self) -> Form<'a> {
        let all = self.bare();
        if all.is_empty() || all.find(&["=>", "->", "lambda", "func", "function", "when", "switch", "for"]).is_some() {
            return Form::Other;
        }
        if let Some(branches) = all.branches() {
            return branches.map_or(Form::Other, |(one, other)| Form::Either(one, other));
        }
        if let Some((first, second)) = all.split(&["||", "??", "?:", "or"]) {
            return Form::OrElse(first, second);
        }
        if let Some((first, second)) = all.split(&["+", "|"]) {
            return Form::Sum(first, second);
        }
        all.split(&["as", "satisfies"]).map_or_else(|| all.operand(), |(value, _)| value.form())
    }

    /// `Some` if a condition chooses the value, with the two branches if there are two.
    fn branches(self) -> Option<Option<(Self, Self)>> {
        match self.split(&["if"]) {
            Some((one, rest)) if one.is_empty() => {
                Some(Expression { first: rest.first.partner().next(), ..rest }.split(&["else"]))
            }
            Some((one, rest)) => Some(rest.split(&["else"]).map(|(_, other)| (one, other))),
            None => self.split(&["?"]).map(|(_, rest)| rest.split(&[":"])),
        }
    }

    fn operand(self) -> Form<'a> {
        let (first, last) = (self.first, self.last());
        let (open, is_go) = (last.partner(), first.language() == Language::Go);
        let name = open.previous();
        let receiver = name.qualifier().map(|_| first.up_to(name.previous()));
        let is_operator = |token: Token<'_>| {
            token.kind() == Kind::Operator && !token.is(".") || token.is_any(&["not", "and", "in", "is"])
        };
        match (last.kind(), last.code()) {
            (Kind::Number, digits) if first.is("-") && first.next() == last => Form::Literal(format!("-{digits}")),
            (_, "}") if is_go => Form::Collection(open),
            _ if self.parts().any(is_operator) => Form::Other,
            (Kind::Number | Kind::String, _) if first == last => Form::Literal(last.text().to_owned()),
            (_, "true" | "false" | "True" | "False" | "TRUE" | "FALSE") => Form::Literal(last.text().to_lowercase()),
            (_, "null" | "nil" | "None" | "undefined") if first == last => Form::Null,
            (Kind::Word, _) => Form::Name(last),
            (Kind::Close, _) if open == first => Form::Collection(open),
            (_, ")") if name.is_word() => Form::Call { receiver, name, open },
            (_, "]") => Form::Index(open.next().up_to(last)),
            (_, "}") if name.is_any(&["apply", "also", "buildMap"]) => Form::WithBlock(receiver, open),
            (_, "}") if open.next().is("{") => Form::WithBlock(Some(first.up_to(open)), open.next()),
            _ => Form::Other,
        }
    }
}
