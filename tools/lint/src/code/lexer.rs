//! Splits source code into tokens, and pairs its brackets.
//!
//! Comments and type arguments are dropped. Python's indented blocks get braces, so that all languages look alike.

use std::ops::Range;

use super::Language;

/// Code that is nested more deeply counts as malformed.
const MAX_DEPTH: usize = 128;
/// A longer word or string has no value, and a longer regular expression is not recognised.
const MAX_TOKEN: usize = 2048;
/// The most bytes that are searched for the end of type arguments.
const MAX_LOOKAHEAD: usize = 400;
const OPERATORS: [&str; 19] = [
    "...", "===", "!==", "==", "!=", "<=", ">=", ":=", "=>", "->", "||", "&&", "??", "::", "**", "+=", "|=", "++", "--",
];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    Word,
    Number,
    /// Its text is what stands between the quotes.
    String,
    /// A string with expressions in it, a regular expression, or a token that is too long.
    Interpolated,
    Operator,
    Open,
    Close,
}

pub(super) struct Lexeme {
    pub(super) kind: Kind,
    /// Empty for the braces of Python's blocks.
    pub(super) bytes: Range<usize>,
    pub(super) line: usize,
    pub(super) starts_line: bool,
    /// The position of the matching bracket. Any other token has its own.
    pub(super) partner: usize,
    /// The position of the opening bracket around the token.
    pub(super) parent: Option<usize>,
}

struct Lexer<'a> {
    text: &'a [u8],
    language: Language,
    at: usize,
    line: usize,
    starts_line: bool,
    all: Vec<Lexeme>,
    open: Vec<usize>,
    /// The indentation of each open block of Python.
    indents: Vec<usize>,
}

/// `None` if the brackets do not match.
pub(super) fn split(text: &str, language: Language) -> Option<Vec<Lexeme>> {
    let (text, all, open, indents) = (text.as_bytes(), Vec::new(), Vec::new(), Vec::new());
    let mut lexer = Lexer { text, language, at: 0, line: 1, starts_line: true, all, open, indents };
    while lexer.at < text.len() {
        if !lexer.skip_space() {
            lexer.indent()?;
            lexer.token()?;
        }
    }
    while lexer.indents.pop().is_some() {
        lexer.push(Kind::Close, text.len()..text.len())?;
    }
    lexer.open.is_empty().then_some(lexer.all)
}

pub(super) fn is_in_word(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'$' | 0x80..)
}

/// The length of a comment in Kotlin, which may have others inside.
fn nested_comment(text: &[u8]) -> usize {
    let (mut end, mut depth) = (2, 1_usize);
    while depth > 0 && end < text.len() {
        match text[end..] {
            [b'/', b'*', ..] => (end, depth) = (end + 2, depth + 1),
            [b'*', b'/', ..] => (end, depth) = (end + 2, depth - 1),
            _ => end += 1,
        }
    }
    end
}

impl<'a> Lexer<'a> {
    fn rest(&self) -> &'a [u8] {
        &self.text[self.at..]
    }

    fn last(&self) -> Option<(Kind, &'a [u8])> {
        self.all.last().map(|last| (last.kind, &self.text[last.bytes.clone()]))
    }

    fn advance(&mut self, length: usize) {
        let end = self.text.len().min(self.at + length);
        self.line += memchr::memchr_iter(b'\n', &self.text[self.at..end]).count();
        self.at = end;
    }

    /// Skips white space or a comment. False if a token comes next.
    fn skip_space(&mut self) -> bool {
        let (rest, is_python) = (self.rest(), self.language == Language::Python);
        let rest_of_line = || memchr::memchr(b'\n', rest).unwrap_or(rest.len());
        match rest {
            [b'\n', ..] => (self.at, self.line, self.starts_line) = (self.at + 1, self.line + 1, true),
            [..=b' ', ..] => self.at += 1,
            [b'\\', b'\n', ..] => self.advance(2),
            [b'#', ..] if is_python || self.at == 0 => self.at += rest_of_line(),
            [b'/', b'/', ..] if !is_python => self.at += rest_of_line(),
            [b'/', b'*', ..] if self.language == Language::Kotlin => self.advance(nested_comment(rest)),
            [b'/', b'*', inside @ ..] if !is_python => {
                self.advance(memchr::memmem::find(inside, b"*/").unwrap_or(inside.len()) + 4)
            }
            _ => return false,
        }
        true
    }

    /// Opens and closes Python's blocks.
    fn indent(&mut self) -> Option<()> {
        if self.language != Language::Python || !self.starts_line || self.open.len() > self.indents.len() {
            return Some(());
        }
        let column = self.text[..self.at].iter().rev().take_while(|byte| **byte != b'\n').count();
        if self.last() == Some((Kind::Operator, b":")) {
            self.all.pop();
            self.starts_line = false;
            self.indents.push(column);
            self.push(Kind::Open, self.at..self.at)?;
        }
        while self.indents.pop_if(|indent| *indent > column).is_some() {
            self.push(Kind::Close, self.at..self.at)?;
        }
        self.starts_line = true;
        Some(())
    }

    fn token(&mut self) -> Option<()> {
        let (rest, language) = (self.rest(), self.language);
        let (kind, length) = match rest {
            [b'"' | b'\'' | b'`', ..] => return self.string(false),
            [b'(' | b'[' | b'{', ..] => (Kind::Open, 1),
            [b')' | b']' | b'}', ..] => (Kind::Close, 1),
            [first, ..] if is_in_word(*first) || *first == b'#' => {
                let length = 1 + rest[1..].iter().take_while(|byte| is_in_word(**byte)).count();
                let is_prefix = || rest[..length].iter().all(|byte| b"rbfuRBFU".contains(byte));
                if language == Language::Python && matches!(rest.get(length), Some(b'"' | b'\'')) && is_prefix() {
                    self.at += length;
                    return self.string(rest[..length].to_ascii_lowercase().contains(&b'f'));
                }
                (if first.is_ascii_digit() { Kind::Number } else { Kind::Word }, length)
            }
            [b'?', b':', ..] if language == Language::Kotlin => (Kind::Operator, 2),
            [b'/', ..] => self.pattern().map_or((Kind::Operator, 1), |length| (Kind::Interpolated, length)),
            [b',' | b';', ..] | [_, b' ' | b'A'..=b'z', ..] if rest[0] != b'<' => (Kind::Operator, 1),
            _ => {
                if let Some(length) = self.about_types() {
                    self.advance(length);
                    return Some(());
                }
                let long = OPERATORS.iter().find(|operator| rest.starts_with(operator.as_bytes()));
                (Kind::Operator, long.map_or(1, |operator| operator.len()))
            }
        };
        self.at += length;
        self.push(kind, self.at - length..self.at)
    }

    /// The length of what only a type checker needs: `<String, byte[]>`, `!!`, or the `?` of `a?.b`.
    fn about_types(&self) -> Option<usize> {
        match (self.rest(), self.language) {
            (_, Language::Go | Language::Python) => None,
            ([b'?' | b'!', b'.', ..], _) => Some(1),
            ([b'!', b'!', ..], Language::Kotlin) => Some(2),
            (rest @ [b'<', b'>' | b'?' | b'*' | b'\n' | b'A'..=b'z', ..], _) => {
                let is_in_type = |byte: &&u8| is_in_word(**byte) || b"<>.,?*[]|: \t\n".contains(byte);
                let mut depth = 0;
                let last = rest.iter().take(MAX_LOOKAHEAD).take_while(is_in_type).position(|byte| {
                    depth += i32::from(*byte == b'<') - i32::from(*byte == b'>');
                    depth == 0
                });
                last.map(|last| last + 1)
            }
            _ => None,
        }
    }

    /// The length of JavaScript's regular expression. After a value, `/` divides.
    fn pattern(&self) -> Option<usize> {
        match self.last().filter(|_| self.language == Language::JavaScript)? {
            (Kind::Operator, b"<" | b">" | b"!" | b"++" | b"--") if self.rest().starts_with(b"/ ") => return None,
            (Kind::Operator, b"<") => return None,
            (Kind::Operator | Kind::Open, _) | (Kind::Word, b"return" | b"case" | b"else" | b"typeof") => {}
            _ => return None,
        }
        let mut bytes = self.rest().iter().enumerate().skip(1).take(MAX_TOKEN);
        let mut is_in_class = false;
        loop {
            match bytes.next()? {
                (_, b'\n') => return None,
                (_, b'\\') => _ = bytes.next(),
                (_, bracket @ (b'[' | b']')) => is_in_class = *bracket == b'[',
                (at, b'/') if !is_in_class => return Some(at + 1),
                _ => {}
            }
        }
    }

    fn string(&mut self, is_formatted: bool) -> Option<()> {
        let (rest, language) = (self.rest(), self.language);
        let quote = &rest[..if rest.starts_with(&[rest[0]; 3]) { 3 } else { 1 }];
        let is_raw = matches!((language, quote), (Language::Go, b"`") | (Language::Kotlin, [_, _, _]));
        let interpolates = matches!((language, rest[0]), (Language::JavaScript, b'`') | (Language::Kotlin, b'"'));
        let (mut end, mut depth, mut is_interpolated) = (quote.len(), 0_usize, is_formatted);
        loop {
            match rest.get(end..)? {
                [b'\\', ..] if !is_raw => end += 1,
                // An apostrophe in the text of JSX opens no string.
                [b'\n', ..] if depth == 0 && matches!(quote, b"'" | b"\"") => {
                    self.at += end;
                    return Some(());
                }
                [b'$', b'{', ..] if interpolates => (end, depth, is_interpolated) = (end + 1, depth + 1, true),
                [b'$', b'A'..=b'z', ..] if language == Language::Kotlin => is_interpolated = true,
                // A brace in quotes, as in `${a ? '{' : b}`, has no partner.
                [open @ (b'"' | b'\''), b'{' | b'}', close, ..]
                    if depth > 0 && open == close && b" (".contains(&rest[end - 1]) =>
                {
                    end += 2
                }
                [b'{', ..] if depth > 0 => depth += 1,
                [b'}', ..] if depth > 0 => depth -= 1,
                [b'"', b'"', b'"', b'"', ..] if is_raw => {}
                tail @ [first, ..] if *first == quote[0] && depth == 0 && tail.starts_with(quote) => break,
                _ => {}
            }
            end += 1;
        }
        let kind = if is_interpolated { Kind::Interpolated } else { Kind::String };
        self.push(kind, self.at + quote.len()..self.at + end)?;
        self.advance(end + quote.len());
        Some(())
    }

    fn push(&mut self, kind: Kind, bytes: Range<usize>) -> Option<()> {
        let (own, mut partner) = (self.all.len(), self.all.len());
        if kind == Kind::Close {
            partner = self.open.pop()?;
            match (&self.text[self.all[partner].bytes.clone()], &self.text[bytes.clone()]) {
                (b"(", b")") | (b"[", b"]") | (b"{", b"}") | (b"", b"") => self.all[partner].partner = own,
                _ => return None,
            }
        }
        let kind = if bytes.len() > MAX_TOKEN { Kind::Interpolated } else { kind };
        let (starts_line, parent) = (std::mem::take(&mut self.starts_line), self.open.last().copied());
        self.all.push(Lexeme { kind, bytes, line: self.line, starts_line, partner, parent });
        if kind == Kind::Open {
            self.open.push(own);
        }
        (self.open.len() <= MAX_DEPTH).then_some(())
    }
}
