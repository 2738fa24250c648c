//! Topic name patterns in the syntax of RE2/J, with which consumers of the newer group protocol subscribe (KIP-848).
//!
//! Kafka's coordinator compiles a pattern with RE2/J and selects the topics whose whole name matches. This parser
//! accepts and rejects the same patterns as RE2/J 1.8, and builds an automaton that matches the same topic names. Other
//! text may match differently: topic names have only ASCII letters, digits, '.', '_' and '-'. So a character class is a
//! set of ASCII characters, and flags about line breaks have no effect.
//!
//! The parser keeps its own stack, and limits the nesting depth of a pattern and the size of its automaton. Matching
//! takes time linear in the length of the name.

mod classes;
mod escapes;

use std::collections::BTreeSet;
use std::fmt;

use regex_automata::meta::Regex;
use regex_automata::{Anchored, Input};
use regex_syntax::hir::{Class, ClassBytes, ClassBytesRange, Hir, Look, Repetition};

use classes::{Ascii, between, posix};

/// The maximum size of an automaton, in bytes.
const MAX_COMPILED: usize = 1 << 20;

/// The maximum nesting depth of groups and repetitions.
const MAX_DEPTH: usize = 200;

/// The maximum count of a repetition.
const MAX_REPEAT: u32 = 1000;

/// Why a pattern is invalid.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct PatternError {
    reason: &'static str,
    /// The position, in bytes from the start.
    at: usize,
}

impl fmt::Display for PatternError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} at offset {}", self.reason, self.at)
    }
}

/// A valid pattern.
#[derive(Debug)]
pub(crate) struct TopicPattern(Regex);

impl TopicPattern {
    pub(crate) fn new(pattern: &str) -> Result<TopicPattern, PatternError> {
        let parsed = Parser::new(pattern).parse()?;
        let whole = Hir::concat(vec![Hir::look(Look::Start), parsed, Hir::look(Look::End)]);
        let config = Regex::config().nfa_size_limit(Some(MAX_COMPILED));
        let regex = Regex::builder().configure(config).build_from_hir(&whole);
        regex.map(TopicPattern).map_err(|_| PatternError { reason: "the pattern is too large", at: pattern.len() })
    }

    /// Whether the whole name matches.
    pub(crate) fn matches(&self, topic: &str) -> bool {
        self.0.is_match(Input::new(topic).anchored(Anchored::Yes))
    }
}

/// A part of a pattern, with its nesting depth.
struct Part {
    hir: Hir,
    depth: usize,
}

/// An open group; the first one is the whole pattern.
#[derive(Default)]
struct Group {
    /// Whether case is ignored after the group closes.
    fold_after: bool,
    alternatives: Vec<Part>,
    /// The parts of the last alternative.
    parts: Vec<Part>,
}

impl Group {
    fn end_alternative(&mut self) {
        let part = join(std::mem::take(&mut self.parts), Hir::concat);
        self.alternatives.push(part);
    }
}

fn join(parts: Vec<Part>, join: fn(Vec<Hir>) -> Hir) -> Part {
    let depth = parts.iter().map(|part| part.depth).max().unwrap_or(0);
    Part { depth, hir: join(parts.into_iter().map(|part| part.hir).collect()) }
}

struct Parser<'a> {
    pattern: &'a str,
    rest: &'a str,
    /// Case is ignored: `(?i)`.
    fold: bool,
    /// The last token was a repetition.
    repeated: bool,
    group: Group,
    /// The enclosing groups, the innermost last.
    outer: Vec<Group>,
    names: BTreeSet<&'a str>,
    /// The position of the last `:]`, which avoids futile searches beyond it.
    posix_end: usize,
}

impl<'a> Parser<'a> {
    fn new(pattern: &'a str) -> Parser<'a> {
        let (fold, repeated) = (false, false);
        let (group, outer, names) = (Group::default(), Vec::new(), BTreeSet::new());
        let posix_end = pattern.rfind(":]").unwrap_or(0);
        Parser { pattern, rest: pattern, fold, repeated, group, outer, names, posix_end }
    }

    fn parse(mut self) -> Result<Hir, PatternError> {
        while let Some(c) = self.next() {
            match c {
                '(' => self.open()?,
                ')' => self.close()?,
                '|' => self.group.end_alternative(),
                '^' => self.look(Look::Start),
                '$' => self.look(Look::End),
                '.' => self.class(Ascii::MAX),
                '[' => {
                    let set = self.brackets()?;
                    self.class(set);
                }
                '*' => self.repeat(0, None)?,
                '+' => self.repeat(1, None)?,
                '?' => self.repeat(0, Some(1))?,
                '{' => match self.counts()? {
                    Some((least, most)) => self.repeat(least, most)?,
                    None => self.literal('{'),
                },
                '\\' => self.backslash()?,
                c => self.literal(c),
            }
            // A `{` counts as a repetition here even if it was parsed as a literal.
            self.repeated = matches!(c, '*' | '+' | '?' | '{');
        }
        if !self.outer.is_empty() {
            return self.fail("a group is not closed");
        }
        self.group.end_alternative();
        Ok(join(self.group.alternatives, Hir::alternation).hir)
    }

    fn fail<T>(&self, reason: &'static str) -> Result<T, PatternError> {
        Err(PatternError { reason, at: self.at() })
    }

    fn at(&self) -> usize {
        self.pattern.len() - self.rest.len()
    }

    fn next(&mut self) -> Option<char> {
        let mut chars = self.rest.chars();
        let next = chars.next();
        self.rest = chars.as_str();
        next
    }

    /// Consumes `expected`, if it comes next.
    fn take(&mut self, expected: &str) -> bool {
        let rest = self.rest.strip_prefix(expected);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }

    /// Consumes everything up to and including `end`.
    fn take_until(&mut self, end: &str) -> Option<&'a str> {
        let (before, rest) = self.rest.split_once(end)?;
        self.rest = rest;
        Some(before)
    }

    fn push(&mut self, hir: Hir) {
        self.group.parts.push(Part { hir, depth: 0 });
    }

    fn look(&mut self, look: Look) {
        self.push(Hir::look(look));
    }

    fn class(&mut self, set: Ascii) {
        let one = |c: u8| (set >> c & 1 == 1).then(|| ClassBytesRange::new(c, c));
        self.push(Hir::class(Class::Bytes(ClassBytes::new((0..128).filter_map(one)))));
    }

    fn literal(&mut self, c: char) {
        self.class(between(c.into(), c.into(), self.fold));
    }

    fn repeat(&mut self, min: u32, max: Option<u32>) -> Result<(), PatternError> {
        // `matches` does not depend on which match is preferred.
        self.take("?");
        if self.repeated {
            return self.fail("a repetition is repeated");
        }
        let Some(Part { hir, depth }) = self.group.parts.pop() else { return self.fail("there is nothing to repeat") };
        self.nest(depth)?;
        let hir = Hir::repetition(Repetition { min, max, greedy: true, sub: Box::new(hir) });
        self.group.parts.push(Part { hir, depth: depth + 1 });
        Ok(())
    }

    fn nest(&self, depth: usize) -> Result<(), PatternError> {
        if depth >= MAX_DEPTH { self.fail("the pattern is nested too deeply") } else { Ok(()) }
    }

    /// Parses the rest of `{…}`. Consumes nothing if it is not a repetition count.
    fn counts(&mut self) -> Result<Option<(u32, Option<u32>)>, PatternError> {
        let end = self.rest.find(|c: char| !c.is_ascii_digit() && c != ',').unwrap_or(self.rest.len());
        let (inside, rest) = self.rest.split_at_checked(end).unwrap_or_default();
        let Some(rest) = rest.strip_prefix('}') else { return Ok(None) };
        let (least, most) = match inside.split_once(',') {
            None => (count(inside), count(inside)),
            Some((least, "")) => (count(least), Some(None)),
            Some((least, most)) => (count(least), count(most)),
        };
        let (Some(least), Some(most)) = (least, most) else { return Ok(None) };
        self.rest = rest;
        let unlimited = inside.ends_with(',');
        match (least, most) {
            (Some(least), None) if unlimited => Ok(Some((least, None))),
            (Some(least), Some(most)) if least <= most => Ok(Some((least, Some(most)))),
            _ => self.fail("a repetition has an invalid count"),
        }
    }

    /// Parses what follows `(`.
    fn open(&mut self) -> Result<(), PatternError> {
        let fold_after = self.fold;
        if self.take("?P<") || self.take("?<") {
            let name = self.take_until(">").unwrap_or("");
            if name.is_empty() || !name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'_') {
                return self.fail("a group has an invalid name");
            }
            if !self.names.insert(name) {
                return self.fail("two groups have the same name");
            }
        } else if self.take("?") && !self.flags()? {
            // The flags apply to the rest of the current group.
            return Ok(());
        }
        self.nest(self.outer.len())?;
        let group = Group { fold_after, ..Group::default() };
        self.outer.push(std::mem::replace(&mut self.group, group));
        Ok(())
    }

    /// Parses flags after `(?`, up to `)` or `:`. Returns whether a group begins there.
    fn flags(&mut self) -> Result<bool, PatternError> {
        let mut fold = self.fold;
        // A hyphen switches off the flags after it; at least one must follow.
        let (mut on, mut missing) = (true, false);
        while let Some(c) = self.next() {
            match c {
                'i' => (fold, missing) = (on, false),
                // These concern line breaks and which match is preferred.
                'm' | 's' | 'U' => missing = false,
                '-' if on => (on, missing) = (false, true),
                ':' | ')' if !missing => {
                    self.fold = fold;
                    return Ok(c == ':');
                }
                _ => break,
            }
        }
        self.fail("a group has invalid or unsupported flags")
    }

    fn close(&mut self) -> Result<(), PatternError> {
        let Some(outer) = self.outer.pop() else { return self.fail("a group is closed that was not opened") };
        let mut group = std::mem::replace(&mut self.group, outer);
        group.end_alternative();
        self.fold = group.fold_after;
        let part = join(group.alternatives, Hir::alternation);
        self.nest(part.depth)?;
        self.group.parts.push(Part { depth: part.depth + 1, ..part });
        Ok(())
    }

    /// Parses the rest of `[…]`.
    fn brackets(&mut self) -> Result<Ascii, PatternError> {
        let negated = self.take("^");
        let mut set = 0;
        let mut first = true;
        while first || !self.take("]") {
            first = false;
            set |= self.member()?;
        }
        Ok(if negated { !set } else { set })
    }

    /// Parses one member of a bracketed class: a class, a character or a range.
    fn member(&mut self) -> Result<Ascii, PatternError> {
        let behind = self.rest;
        if behind.starts_with("[:") && self.at() < self.posix_end {
            self.take("[");
            let name = self.take_until(":]").and_then(|name| name.strip_prefix(':'));
            let set = name.and_then(|name| posix(name, self.fold));
            return set.map_or_else(|| self.fail("an unknown class of characters"), Ok);
        }
        self.rest = behind;
        if self.take("\\")
            && let Some(set) = self.escaped_class()?
        {
            return Ok(set);
        }
        self.rest = behind;
        let first = self.bracketed()?;
        let mut last = first;
        // A hyphen at the end is a literal.
        if !self.rest.starts_with("-]") && self.take("-") {
            last = self.bracketed()?;
        }
        if last < first {
            return self.fail("a range of characters is upside down");
        }
        Ok(between(first, last, self.fold))
    }

    /// Parses a single character in brackets; returns its code point.
    fn bracketed(&mut self) -> Result<u32, PatternError> {
        match self.next() {
            None => self.fail("a class of characters is not closed"),
            Some('\\') => self.escaped(),
            Some(c) => Ok(c.into()),
        }
    }
}

/// A repetition count without leading zeros. None if it is not one, `Some(None)` if it is too large.
fn count(digits: &str) -> Option<Option<u32>> {
    let number = !digits.is_empty() && digits.bytes().all(|b| b.is_ascii_digit());
    let leading_zero = digits.len() > 1 && digits.starts_with('0');
    (number && !leading_zero).then(|| digits.parse().ok().filter(|n| *n <= MAX_REPEAT))
}

#[cfg(test)]
mod tests;
