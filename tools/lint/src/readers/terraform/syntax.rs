//! Parses HCL with `hcl-edit`, after refusing the texts on which that parser is slow.

use std::ops::Range;
use std::sync::Arc;

use hcl_edit::Span;
use hcl_edit::parser::Error;

use crate::place::{LineStarts, Place, Unread};
use crate::source::Document;

const MAX_NESTING: usize = 32;
/// After a mistake in the third operand of `a + b + (…)`, the parser reads that operand again. So each such level
/// doubles its work.
const MAX_NESTED_OPERATIONS: usize = 5;
/// The parser compares each key of an object with all keys before it.
const MAX_KEYS: usize = 10_000;

/// A file, and where its lines start.
pub(super) struct Source {
    pub(super) document: Arc<Document>,
    starts: LineStarts,
}

impl Source {
    pub(super) fn new(document: Arc<Document>) -> Source {
        let starts = LineStarts::of(&document.text);
        Source { document, starts }
    }

    pub(super) fn place(&self, item: &impl Span) -> Place {
        self.place_at(item.span().unwrap_or_default().start)
    }

    fn place_at(&self, offset: usize) -> Place {
        self.document.place_of(self.starts.line_at(offset))
    }

    pub(super) fn text(&self, item: &impl Span) -> &str {
        item.span().and_then(|span| self.document.text.get(span)).unwrap_or_default()
    }

    /// The lines of a range of bytes, each with its line end. The first and the last are cut to the range.
    pub(super) fn lines(&self, range: Range<usize>) -> impl Iterator<Item = (Place, &str)> {
        let mut offset = range.start;
        self.document.text.get(range).unwrap_or_default().split_inclusive('\n').map(move |line| {
            offset += line.len();
            (self.place_at(offset - line.len()), line)
        })
    }

    /// Parses the file with one of the functions of `hcl_edit::parser`.
    pub(super) fn parse<T>(&self, is_template: bool, parse: fn(&str) -> Result<T, Error>) -> Result<T, Unread> {
        let refusal = |(at, why): (usize, &str)| Unread {
            place: self.place_at(at),
            why: format!("The file cannot be read: {why}."),
        };
        let text = checked(&self.document.text, is_template).map_err(refusal)?;
        parse(&text).map_err(|error| refusal((error.location().offset(), "this line is not valid HCL")))
    }
}

/// What encloses a position in a file.
#[derive(Clone, Copy)]
enum Level<'a> {
    /// Brackets, an interpolation or the whole file. `operators` counts those of the present expression.
    Code {
        operators: usize,
        keys: usize,
    },
    Quoted,
    /// A heredoc with its closing word, or a whole template file.
    Lines(Option<&'a [u8]>),
}

const CODE: Level = Level::Code { operators: 0, keys: 0 };

/// The text for the parser, with the same offsets. Fails with an offset and a reason if the text exceeds a limit.
fn checked(text: &str, is_template: bool) -> Result<String, (usize, &'static str)> {
    let (mut result, mut at) = (text.to_owned(), 0);
    let mut levels = vec![if is_template { Level::Lines(None) } else { CODE }];
    while let (Some(rest @ [_, ..]), is_nested) = (text.as_bytes().get(at..), levels.len() > 1) {
        let Some(level) = levels.last_mut() else { break };
        let (mut length, mut opens, mut closes) = (1, None, false);
        match (level, rest) {
            (Level::Code { operators, keys }, _) => match rest {
                [b'#', ..] | [b'/', b'/', ..] => length = run(rest, |byte| byte != b'\n'),
                [b'/', b'*', inside @ ..] => {
                    length = inside.windows(2).position(|end| end == b"*/").unwrap_or(inside.len()) + 4;
                }
                [b'<', b'<', b'-', after @ ..] | [b'<', b'<', after @ ..] => {
                    let (word, body) = after.split_at(run(after, is_in_word));
                    length = rest.len() - body.len();
                    match closing(body, word).filter(|_| !word.is_empty()) {
                        // The parser misses the end of an empty heredoc, and reads on to the end of a later one.
                        Some(end) => {
                            let empty = format!("\"\"{}\n{}", " ".repeat(length - 2), " ".repeat(end - 1));
                            length += end;
                            result.replace_range(at..at + length, &empty);
                        }
                        None => opens = Some(Level::Lines(Some(word))),
                    }
                }
                [b'"', ..] => opens = Some(Level::Quoted),
                [b'(' | b'[' | b'{', ..] => opens = Some(CODE),
                [b')' | b']' | b'}', ..] => closes = is_nested,
                [b'=' | b'!' | b'<' | b'>', b'=', ..] | [b'&', b'&', ..] | [b'|', b'|', ..] => {
                    (length, *operators) = (2, *operators + 1);
                }
                [b'+' | b'-' | b'*' | b'/' | b'%' | b'<' | b'>', ..] => *operators += 1,
                [b'=' | b':', ..] if is_nested && *keys == MAX_KEYS => return Err((at, "an object has too many keys")),
                [b'=' | b':', ..] => (*operators, *keys) = (0, *keys + 1),
                [b',', ..] => *operators = 0,
                [b'a'..=b'z' | b'A'..=b'Z' | b'_', ..] => length = run(rest, is_in_word),
                _ => {}
            },
            (_, [b'$', b'$', b'{', ..] | [b'%', b'%', b'{', ..]) => length = 3,
            (_, [b'$' | b'%', b'{', ..]) => (length, opens) = (2, Some(CODE)),
            (Level::Quoted, [b'\\', ..]) => length = 2,
            (Level::Quoted, _) => closes = rest[0] == b'"',
            (Level::Lines(word), _) => closes = word.is_some_and(|word| closing(rest, word).is_some()),
        }
        if closes {
            levels.pop();
        } else if let Some(level) = opens {
            let operations = levels.iter().filter(|level| matches!(level, Level::Code { operators: 2.., .. }));
            if levels.len() > MAX_NESTING || operations.count() > MAX_NESTED_OPERATIONS {
                return Err((at, "it is nested too deeply"));
            }
            levels.push(level);
        }
        at += length;
    }
    Ok(result)
}

/// How many bytes at the start pass the test.
fn run(bytes: &[u8], test: impl Fn(u8) -> bool) -> usize {
    bytes.iter().take_while(|byte| test(**byte)).count()
}

fn is_in_word(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-') || !byte.is_ascii()
}

/// The length of the line end and the word that close a heredoc, if `rest` starts with them.
fn closing(rest: &[u8], word: &[u8]) -> Option<usize> {
    let line = rest.strip_prefix(b"\n")?;
    let after = line[run(line, |byte| matches!(byte, b' ' | b'\t'))..].strip_prefix(word)?;
    after.first().is_none_or(|byte| !is_in_word(*byte)).then_some(rest.len() - after.len())
}
