//! A position among the tokens of a file, and the statement and the blocks around it.

use std::iter::successors;

use super::lexer::{Kind, Lexeme};
use super::{Expression, File, Language};
use crate::place::Place;

/// The most tokens outside brackets that are searched for either end of a statement.
pub(super) const MAX_STATEMENT: usize = 256;
/// The most words of `a.b.c` that count.
pub(super) const MAX_PATH: usize = 16;
/// The words that start code which may not run.
pub(super) const BRANCHES: &[&str] =
    &["if", "else", "elif", "switch", "select", "case", "default", "when", "for", "while", "catch", "except"];

/// Before the first token and after the last, its text is empty.
#[derive(Clone, Copy)]
pub(crate) struct Token<'a> {
    pub(crate) file: &'a File,
    pub(crate) at: usize,
}

impl PartialEq for Token<'_> {
    fn eq(&self, other: &Self) -> bool {
        self.id() == other.id()
    }
}

impl<'a> Token<'a> {
    fn lexeme(self) -> Option<&'a Lexeme> {
        self.file.lexemes.get(self.at)
    }

    /// Differs between any two tokens of a repository.
    pub(crate) fn id(self) -> (usize, usize) {
        (self.file.id, self.at)
    }

    pub(crate) fn language(self) -> Language {
        self.file.language
    }

    pub(crate) fn kind(self) -> Kind {
        self.lexeme().map_or(Kind::Close, |lexeme| lexeme.kind)
    }

    pub(crate) fn text(self) -> &'a str {
        match self.lexeme() {
            Some(Lexeme { kind: Kind::Open, bytes, .. }) if bytes.is_empty() => "{",
            Some(Lexeme { kind: Kind::Close, bytes, .. }) if bytes.is_empty() => "}",
            Some(lexeme) => self.file.text.get(lexeme.bytes.clone()).unwrap_or_default(),
            None => "",
        }
    }

    /// The text, unless the token is a string.
    pub(crate) fn code(self) -> &'a str {
        if matches!(self.kind(), Kind::String | Kind::Interpolated) { "\"" } else { self.text() }
    }

    pub(crate) fn is(self, code: &str) -> bool {
        self.code() == code
    }

    pub(crate) fn is_any(self, codes: &[&str]) -> bool {
        codes.contains(&self.code())
    }

    pub(crate) fn is_word(self) -> bool {
        self.kind() == Kind::Word
    }

    pub(crate) fn place(self) -> Place {
        self.file.place.with_line(self.lexeme().map_or(1, |lexeme| lexeme.line))
    }

    pub(crate) fn next(self) -> Self {
        self.file.token(self.at.wrapping_add(1))
    }

    pub(crate) fn previous(self) -> Self {
        self.file.token(self.at.wrapping_sub(1))
    }

    /// The matching bracket, or else the token itself.
    pub(crate) fn partner(self) -> Self {
        // Every walk over a statement or a list passes here.
        self.file.moves.spend(1);
        self.file.token(self.lexeme().map_or(self.at, |lexeme| lexeme.partner))
    }

    /// The opening brackets around the token, from the inside out.
    pub(crate) fn parents(self) -> impl Iterator<Item = Token<'a>> {
        successors(Some(self), |token| Some(token.file.token(token.lexeme()?.parent?))).skip(1)
    }

    pub(crate) fn parent(self) -> Self {
        self.parents().next().unwrap_or(self.file.token(self.file.lexemes.len() + 1))
    }

    /// This token and the later ones within the same brackets. An opening bracket stands for all that it encloses.
    pub(crate) fn siblings(self) -> impl Iterator<Item = Token<'a>> {
        successors(Some(self), |token| Some(token.partner().next())).take_while(|token| token.kind() != Kind::Close)
    }

    /// The siblings up to the next comma, or to the end of the statement.
    pub(crate) fn until_comma(self) -> impl Iterator<Item = Token<'a>> {
        let goes_on =
            move |token: &Token<'_>| !token.is_any(&[",", ";"]) && (*token == self || !token.starts_statement());
        self.siblings().take(MAX_STATEMENT).take_while(goes_on)
    }

    /// The expression that starts here.
    pub(crate) fn expression(self) -> Expression<'a> {
        self.up_to(self.until_comma().last().map_or(self, |last| last.partner().next()))
    }

    /// The tokens from this one on, without `end`.
    pub(crate) fn up_to(self, end: Token<'a>) -> Expression<'a> {
        Expression { first: self, end: end.at }
    }

    /// The token as an expression. An opening bracket includes all that it encloses.
    pub(crate) fn alone(self) -> Expression<'a> {
        self.up_to(self.partner().next())
    }

    /// What the commas separate between this bracket and its partner.
    pub(crate) fn items(self) -> Vec<Expression<'a>> {
        let mut first = self.next();
        let ends = first.siblings().filter(|token| token.is(",")).chain([self.partner()]);
        ends.map(|end| std::mem::replace(&mut first, end.next()).up_to(end)).filter(|item| !item.is_empty()).collect()
    }

    /// The `a` of `a.b`, if this is `b`.
    pub(crate) fn qualifier(self) -> Option<Self> {
        self.previous().is(".").then(|| self.previous().previous())
    }

    /// The `a` of `a.b.c`, if this is any of the three.
    pub(crate) fn path_start(self) -> Self {
        let words = successors(Some(self), |word| word.qualifier().filter(|before| before.is_word()));
        words.take(MAX_PATH).last().unwrap_or(self)
    }

    pub(crate) fn starts_statement(self) -> bool {
        let before = self.previous();
        let follows_block = before.is("}")
            && match self.language() {
                Language::Java => self.kind() != Kind::Operator,
                _ => self.is_word() && !self.is_any(&["as", "if", "else", "or"]),
            };
        if follows_block || before.is_any(&["", ";", "{"]) {
            return true;
        }
        if self.language() == Language::Java || !self.lexeme().is_some_and(|lexeme| lexeme.starts_line) {
            return false;
        }
        let is_in_list = self.language() != Language::Go && self.parent().is_any(&["(", "["]);
        let is_unfinished = before.kind() == Kind::Operator && !before.is_any(&["++", "--", "!", "?", "*", "..."]);
        let is_label = before.is(":") && self.language() == Language::Go;
        let goes_on = self.kind() == Kind::Operator && !self.is_any(&["@", "*"])
            || self.is("{")
            || self.is("else") && self.language() == Language::Kotlin;
        !is_in_list && (!is_unfinished || is_label) && !goes_on
    }

    /// The earlier tokens of the statement within the same brackets, backwards. A pair of brackets appears once.
    pub(crate) fn earlier(self) -> impl Iterator<Item = Token<'a>> {
        let back = |token: &Token<'a>| {
            // Go's `if` and `for` may have statements before their condition.
            let is_first = token.starts_statement() && !(token.language() == Language::Go && token.previous().is(";"));
            (!is_first && token.previous().kind() != Kind::Open).then(|| token.previous().partner())
        };
        successors(Some(self), back).skip(1).take(MAX_STATEMENT)
    }

    /// Whether a loop can run `earlier` again after this token.
    pub(crate) fn is_in_loop_with(self, earlier: Token<'_>) -> bool {
        self.parents().any(|open| {
            open.alone().contains(earlier) && open.earlier().any(|word| word.is_any(&["for", "while", "do"]))
        })
    }

    /// Whether `later` can run although this token has not.
    pub(crate) fn is_in_branch_without(self, later: Token<'_>) -> bool {
        let body = self.function().map(|function| function.body.first);
        let mut blocks = self.parents().take_while(|open| Some(*open) != body && !open.alone().contains(later));
        // The cases of a switch share one block.
        let mut between = self.siblings().take(MAX_STATEMENT).take_while(|word| word.at < later.at);
        let is_in_other_case = self.parent().next().is("case") && between.any(|word| word.is_any(&["case", "default"]));
        is_in_other_case || self.is_guarded() || blocks.any(Token::is_guarded)
    }

    /// Whether this is the `let` of Kotlin's `a?.let { … }`.
    fn is_safe_call_with_block(self) -> bool {
        let before = self.lexeme().and_then(|lexeme| self.file.text.get(..lexeme.bytes.start));
        before.is_some_and(|text| text.ends_with("?.")) && self.next().is("{")
    }

    /// Whether a condition in its own statement decides if the token runs.
    fn is_guarded(self) -> bool {
        let is_keyword = |word: Token<'_>| (word.is_any(BRANCHES) || word.is("try")) && word.qualifier().is_none();
        let is_operator =
            |word: Token<'_>| word.is_any(&["&&", "||", "?", "forEach", "ifPresent"]) || word.is_safe_call_with_block();
        // In Kotlin's `{ a -> … }`, the arrow only names the parameter.
        let follows_arrow = self.previous().is_any(&["->", "=>"]) && !self.previous().previous().previous().is("{");
        // Without braces, the guarded statement may stand on the next line.
        let above = self.earlier().last().unwrap_or(self).previous();
        let is_below_guard = above.is("else") || above.is(")") && is_keyword(above.partner().previous());
        // Python's `f() if a else None`.
        let is_before_guard = self.language() == Language::Python
            && self.until_comma().take_while(|word| !word.is("=")).any(|word| word.is("if"));
        is_below_guard
            || is_before_guard
            || follows_arrow
            || self.earlier().any(|word| is_keyword(word) || is_operator(word))
    }
}
