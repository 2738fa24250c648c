//! Recognises where functions and variables are declared, and where a variable gets a value.

use super::token::BRANCHES;
use super::{Expression, Kind, Language, Token};

/// A function, a method or a constructor.
#[derive(Clone, Copy)]
pub(crate) struct Function<'a> {
    /// For a constructor, the name of its class. `None` for a function without a name.
    pub(crate) name: Option<Token<'a>>,
    /// The bracket that opens its parameters.
    pub(crate) open: Token<'a>,
    /// A block, or the expression that it returns.
    pub(crate) body: Expression<'a>,
}

pub(crate) struct Parameter<'a> {
    pub(crate) name: Token<'a>,
    pub(crate) default: Option<Expression<'a>>,
    /// Whether it takes the remaining arguments.
    pub(crate) is_rest: bool,
}

impl<'a> Function<'a> {
    /// The function whose parameters this bracket opens.
    pub(super) fn at(open: Token<'a>) -> Option<Self> {
        let (word, after) = (open.previous(), open.partner().next());
        let mut name = Some(word).filter(|word| word.is_word() && !word.is_any(&["func", "function", "async"]));
        let is_declared = match open.language() {
            Language::Go if word.is("func") => !after.next().is("(") || !after.is_word(),
            Language::Go => {
                name.is_some() && [word, word.previous().partner()].iter().any(|one| one.previous().is("func"))
            }
            Language::Python => word.previous().is("def"),
            Language::Kotlin => word.is("constructor") || word.path_start().previous().is_any(&["fun", "class"]),
            Language::Java | Language::JavaScript => {
                after.is_any(&["{", "throws", ":", "=>"])
                    && !word.is_any(BRANCHES)
                    && !word.is_any(&["try", "synchronized", "await"])
                    && !word.previous().is_any(&["new", ".", "?", "case"])
            }
        };
        if !is_declared {
            return None;
        }
        let mut header = after.siblings().take(32).take_while(|token| !token.is(";") && !token.starts_statement());
        let start = header
            .find(|token| token.is_any(&["{", "=", "=>"]) && !token.previous().is_any(&["interface", "struct", ":"]))?;
        if open.language() == Language::JavaScript && (name.is_none() || start.is("=>")) {
            let sign = open.earlier().find(|token| !token.is_any(&["function", "async"]));
            name = sign.filter(|sign| sign.is_any(&["=", ":"])).map(Token::previous);
        } else if word.is_any(&["__init__", "constructor"]) {
            name = open.earlier().find(|token| token.is("class")).map(Token::next).or_else(|| open.class());
        }
        Some(Function { name, open, body: if start.is("{") { start.alone() } else { start.next().expression() } })
    }

    pub(crate) fn is_constructor(self) -> bool {
        let is_class = |name: Token<'_>| self.open.class().is_some_and(|class| class.is(name.text()));
        self.name.is_some_and(|name| name.previous().is("class") || is_class(name))
    }

    /// Whether it runs for every object of its class.
    pub(crate) fn is_only_constructor(self) -> bool {
        let class = self.open.parent();
        let mut same = class.file.words(self.open.previous().text(), class.at..class.partner().at).take(64);
        self.is_constructor()
            && !same.any(|word| word.next() != self.open && word.next().is("(") && word.parent() == class)
    }

    /// Without Python's `self`.
    pub(crate) fn parameters(self) -> Vec<Parameter<'a>> {
        let parameter = |item: Expression<'a>| {
            let name = match item.first.language() {
                Language::Go => item.first,
                _ => item.find(&[":", "=", "?"]).map_or(item.last(), Token::previous),
            };
            Parameter { name, default: item.split(&["="]).map(|(_, value)| value), is_rest: item.is_spread() }
        };
        self.open.items().into_iter().map(parameter).filter(|one| !one.name.is_any(&["self", "cls"])).collect()
    }

    /// What it returns. Of several results, only the first.
    pub(crate) fn results(self) -> Vec<Expression<'a>> {
        if !self.body.first.is("{") {
            return vec![self.body];
        }
        let returns = self.open.file.words("return", self.body.first.at..self.body.end);
        returns.filter(|word| word.function() == Some(self)).map(|word| word.next().expression()).collect()
    }
}

impl PartialEq for Function<'_> {
    fn eq(&self, other: &Self) -> bool {
        self.open == other.open
    }
}

impl<'a> Token<'a> {
    /// The innermost function that has the token among its parameters or in its body.
    pub(crate) fn function(self) -> Option<Function<'a>> {
        Function::at(self.file.token((*self.file.functions.get(self.at)?)?))
    }

    /// The name of the innermost class around the token.
    pub(crate) fn class(self) -> Option<Token<'a>> {
        let is_keyword =
            |word: &Token<'_>| word.is_any(&["class", "object", "interface", "enum"]) && word.next().is_word();
        self.parents().find_map(|open| open.earlier().find(is_keyword)).map(Token::next)
    }

    /// Whether this is the `a` of `self.a` or `this.a`, or a field of the receiver of a method in Go.
    pub(crate) fn is_own_member(self) -> bool {
        let is_receiver = |word: Token<'_>| {
            let close = self.function().and_then(|function| function.name).map(Token::previous);
            close.is_some_and(|close| close.is(")") && close.partner().next().is(word.text()))
        };
        self.qualifier().is_some_and(|word| word.is_any(&["self", "this", "cls"]) || is_receiver(word))
    }

    /// The function to which the variable with this name is local.
    pub(crate) fn owner(self) -> Option<Function<'a>> {
        let innermost = self.function().filter(|_| self.qualifier().is_none());
        let mut around = std::iter::successors(innermost, |inner| inner.open.function());
        around.find(|function| self.file.locals.contains(&(function.open.at, self.text().into())))
    }

    /// Whether the word declares a variable.
    pub(crate) fn declares(self) -> bool {
        let (before, after) = (self.previous(), self.next());
        let is_keyword = |word: Token<'_>| word.is_any(&["var", "val", "let", "const"]);
        match self.language() {
            _ if before.is(".") => false,
            Language::Python => {
                before.is_any(&["for", "as"]) || after.is("in") && before.is(",") || self.assigned().is_some()
            }
            Language::Java => {
                after.is_any(&["=", ";", ":"])
                    && before.is_word()
                    && !before.is_any(&["return", "else", "case", "throw"])
            }
            Language::Go => is_keyword(before) || after.is(":=") || after.is(",") && after.next().next().is(":="),
            Language::JavaScript | Language::Kotlin => is_keyword(before) || is_keyword(self.parent().previous()),
        }
    }

    /// Whether the word is the `a` of JavaScript's `const { a } = b` or `function f({ a = 1 })`.
    pub(crate) fn is_in_pattern(self) -> bool {
        let open = self.parent();
        let is_pattern = open.previous().is_any(&["const", "let", "var"])
            || open.previous().is_any(&["(", ","]) && self.next().is("=");
        self.language() == Language::JavaScript && open.is("{") && is_pattern && self.previous().is_any(&["{", ","])
    }

    /// Whether the variable gets a value here in a way that [`Self::assigned`] does not cover.
    pub(crate) fn is_overwritten(self) -> bool {
        let (start, after) = (self.path_start(), self.next());
        let is_updated =
            after.is_any(&["+=", "++", "--", ":="]) || after.kind() == Kind::Operator && after.next().is("=");
        let is_unpacked = after.is(",") && start.starts_statement() && self.language() == Language::Python;
        let is_of_lambda = start.previous().is("lambda") || after.is_any(&["=>", "->"]);
        is_updated || is_unpacked || is_of_lambda || start.previous().is("&")
    }

    /// Whether the word is the `a` of the call `f(a = 1)`.
    pub(crate) fn names_argument(self) -> bool {
        let open = self.parent();
        self.next().is("=") && open.is("(") && self.owner().is_none_or(|function| function.open != open)
    }

    /// The value, if the word is the target of an assignment. It is empty if only a part of the value is assigned.
    pub(crate) fn assigned(self) -> Option<Expression<'a>> {
        let (after, is_go) = (self.next(), self.language() == Language::Go);
        let sign = match after.code() {
            "=" | ":=" => after,
            "," if is_go => after.next().next(),
            ":" if !is_go => after.until_comma().find(|token| token.is("="))?,
            _ if is_go && after.is_word() && !after.starts_statement() && !self.is_any(&["var", "const", "if"]) => {
                after.until_comma().find(|token| token.kind() != Kind::Word && !token.is("."))?
            }
            _ => return None,
        };
        // In a call, `a = b` names an argument. After a colon, the word is a type.
        let before = self.path_start().previous();
        let is_type = before.is(":") && !is_go && !self.earlier().any(|word| word.is_any(BRANCHES));
        let is_argument = self.parent().is("(") && !is_go && !before.is_any(&["val", "var"]);
        (sign.is_any(&["=", ":="]) && !is_argument && !is_type)
            .then(|| if before.is(",") { self.up_to(self) } else { sign.next().expression() })
    }
}
