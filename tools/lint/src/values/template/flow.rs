//! Masks JSON, and YAML's mappings and lists in brackets.
//!
//! A template often puts its commas into branches, so the commas are dropped and written anew.

use super::actions::HOLE;
use super::layout::Masker;
use super::syntax::{IDENTIFYING, closing_quote, marker, opening_quote, quoted, spaces, unquoted};
use crate::values::branches::END;
use crate::values::scanner::Kind;

/// What was written last.
#[derive(Clone, Copy, PartialEq)]
enum After {
    Bracket,
    Colon,
    Value,
}

/// A mapping or list whose closing bracket has not been reached yet.
struct Level {
    is_mapping: bool,
    /// The innermost branch around the whole resource.
    outer: usize,
}

struct Flow<'a> {
    levels: Vec<Level>,
    after: After,
    key: &'a str,
    is_in_comment: bool,
}

impl<'a> Masker<'a> {
    /// Masks from the opening bracket at the start of `rest` to its closing bracket. Further lines get this `indent`.
    pub(super) fn flow(&mut self, mut rest: &'a str, indent: usize, outer: usize) {
        let levels = vec![Level { is_mapping: false, outer }];
        let mut flow = Flow { levels, after: After::Bracket, key: "", is_in_comment: false };
        loop {
            rest = rest.trim_start();
            if rest.is_empty() {
                let Some(line) = self.advance() else { return };
                self.write(&spaces(indent));
                for _ in self.actions.until(line.actions.0) {
                    self.control(&mut flow);
                }
                rest = &line.text;
                continue;
            }
            rest = &rest[self.token(rest, &mut flow)..];
            if flow.levels.len() == 1 {
                // Whatever follows is left for the parser to judge.
                return self.write(&rest.replace(HOLE, ""));
            }
        }
    }

    /// Writes the token at the start of `text`, and returns its length.
    fn token(&mut self, text: &'a str, flow: &mut Flow<'a>) -> usize {
        if flow.is_in_comment || text.starts_with("/*") {
            let end = text.find("*/");
            flow.is_in_comment = end.is_none();
            let length = end.map_or(text.len(), |end| end + 2);
            self.actions.fill(&text[..length], |_| String::new());
            return length;
        }
        match text.as_bytes()[0] {
            b'#' => return text.len(),
            b'/' if text.starts_with("//") => return text.len(),
            b',' if flow.after == After::Colon => flow.after = After::Value,
            b',' => {}
            b':' => self.write_token(": ", flow, After::Colon),
            b'}' | b']' => {
                flow.levels.pop();
                self.write_token(&text[..1], flow, After::Value);
            }
            bracket @ (b'{' | b'[') => {
                self.write_comma(flow);
                let outer = flow.levels.last().map_or(0, |level| level.outer);
                flow.levels.push(Level { is_mapping: bracket == b'{', outer });
                self.write_token(&text[..1], flow, After::Bracket);
            }
            0 if self.actions.peek().is_some_and(|action| action.kind != Kind::Output) => self.control(flow),
            _ => return self.word(text, flow),
        }
        1
    }

    fn write_token(&mut self, text: &str, flow: &mut Flow<'a>, after: After) {
        self.write(text);
        flow.after = after;
    }

    fn write_comma(&mut self, flow: &Flow<'a>) {
        self.write(if flow.after == After::Value { ", " } else { "" });
    }

    /// Takes an action that writes nothing. Another branch marks its mapping, because its keys may repeat earlier ones.
    fn control(&mut self, flow: &mut Flow<'a>) {
        let is_else = self.actions.peek().is_some_and(|action| action.kind == Kind::Else);
        let action = self.actions.take();
        if is_else && flow.after != After::Colon && flow.levels.last().is_some_and(|level| level.is_mapping) {
            self.write_comma(flow);
            self.write_token(&marker(action), flow, After::Value);
        }
    }

    /// Writes the key or scalar at the start of `text`, and returns its length.
    fn word(&mut self, text: &'a str, flow: &mut Flow<'a>) -> usize {
        let quote = opening_quote(text);
        let length = match quote {
            Some(quote) => closing_quote(&text[1..], quote).map_or(text.len(), |end| end + 2),
            None => length_without_quotes(text),
        };
        let word = text[..length].trim_end();
        let Some(level) = flow.levels.last_mut() else { return length };
        let is_key = level.is_mapping && flow.after != After::Colon;
        if is_key {
            flow.key = unquoted(word);
            level.outer = if flow.key == "apiVersion" { self.actions.branch() } else { level.outer };
        }
        let is_marked = !is_key && !self.actions.is_computed(word) && !IDENTIFYING.contains(&flow.key);
        let condition = self.actions.branches.condition(level.outer).filter(|_| is_marked);
        self.write_comma(flow);
        flow.after = After::Value;
        match (quote, condition) {
            (Some(quote), condition) if closing_quote(&word[1..], quote).is_some() => {
                self.quoted_string(&word[1..], quote, condition);
            }
            (None, Some(condition)) if !word.contains(HOLE) => self.write(&quoted(&format!("{condition}{word}{END}"))),
            _ => {
                let filled = self.actions.fill(word, str::to_owned);
                self.write(&if word.contains(HOLE) { quoted(&filled) } else { filled });
            }
        }
        length
    }
}

/// The length of a word that is not in quotes. It has at least one character.
fn length_without_quotes(text: &str) -> usize {
    let ends = |(at, c): &(usize, char)| match c {
        ':' => text[at + 1..].chars().next().is_none_or(|next| " \t\"[{".contains(next)),
        '"' | '#' => text[..*at].ends_with([' ', HOLE]),
        _ => ",[]{}".contains(*c),
    };
    text.char_indices().skip(1).find(ends).map_or(text.len(), |(at, _)| at)
}
