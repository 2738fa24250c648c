//! How results are shown: on the terminal, as a page with sequence diagrams, and for other tools.

pub(crate) mod diagram;
pub(crate) mod itf;
pub(crate) mod junit;
pub(crate) mod page;
pub(crate) mod timeline;

use std::io::Write as _;
use std::path::Path;

use anyhow::Context as _;

/// Writes to standard output. Its reader may close the pipe early, as `head` does.
pub(crate) fn print(text: &str) -> anyhow::Result<()> {
    match std::io::stdout().write_all(text.as_bytes()) {
        Err(error) if error.kind() != std::io::ErrorKind::BrokenPipe => Err(error.into()),
        _ => Ok(()),
    }
}

/// Someone else's text for one line of a terminal or of XML: without control characters, and not endless.
pub(crate) fn plain(text: &str) -> String {
    const MOST: usize = 1_200;
    let shown = |c: char| match c {
        '\n' => " ".to_owned(),
        _ if c.is_control() || ['\u{fffe}', '\u{ffff}'].contains(&c) => c.escape_unicode().to_string(),
        _ => c.to_string(),
    };
    text.chars().take(MOST).map(shown).chain(text.chars().nth(MOST).map(|_| "…".to_owned())).collect()
}

pub(crate) fn save(path: &Path, text: &str) -> anyhow::Result<()> {
    std::fs::write(path, text).with_context(|| format!("cannot write {}", path.display()))
}
