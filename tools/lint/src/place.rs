//! Where something stands in a user's files, and how a message quotes what stands there.

use std::fmt;
use std::sync::Arc;

/// A message quotes at most this many characters of a user's text.
const MAX_QUOTED: usize = 250;

/// A line of a file, or a whole file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Place {
    /// The path, starting from the path that the user gave.
    pub file: Arc<str>,
    /// Counted from 1.
    pub line: Option<usize>,
}

impl Place {
    pub(crate) fn of_file(file: &str) -> Place {
        Place { file: file.into(), line: None }
    }

    pub(crate) fn with_line(&self, line: usize) -> Place {
        Place { file: self.file.clone(), line: Some(line) }
    }
}

/// A file, and then each folder above it.
pub(crate) fn scopes(file: &str) -> impl Iterator<Item = &str> {
    [file].into_iter().chain(file.rmatch_indices('/').map(|(at, _)| &file[..at])).chain([""])
}

impl fmt::Display for Place {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}", printable(&self.file))?;
        self.line.map_or(Ok(()), |line| write!(out, ":{line}"))
    }
}

/// Where the lines of a text start. Lines are counted from 1, and offsets are in bytes.
pub(crate) struct LineStarts(Vec<usize>);

impl LineStarts {
    pub(crate) fn of(text: &str) -> LineStarts {
        LineStarts([0].into_iter().chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect())
    }

    pub(crate) fn line_at(&self, offset: usize) -> usize {
        self.0.partition_point(|start| *start <= offset)
    }

    pub(crate) fn offset_of(&self, line: usize) -> Option<usize> {
        self.0.get(line.checked_sub(1)?).copied()
    }
}

/// Something that may matter, and that could not be read.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Unread {
    /// The line, or the whole file.
    pub place: Place,
    /// One sentence.
    pub why: String,
}

/// Makes a user's text safe for a terminal: shortens it, and escapes control characters.
pub fn printable(text: &str) -> String {
    let shown = |c: char| if c.is_control() { c.escape_default().to_string() } else { c.to_string() };
    let more = if text.chars().nth(MAX_QUOTED).is_some() { "…" } else { "" };
    text.chars().take(MAX_QUOTED).map(shown).collect::<String>() + more
}

/// The first few names, and how many more there are.
pub fn abbreviated(names: &[String]) -> String {
    let first: Vec<String> = names.iter().take(5).map(|name| printable(name)).collect();
    match names.len() - first.len() {
        0 => first.join(", "),
        more => format!("{} and {more} more", first.join(", ")),
    }
}
