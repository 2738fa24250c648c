//! How results are shown: on the terminal, as a page with sequence diagrams, and for other tools.

pub(crate) mod diagram;
pub(crate) mod itf;
pub(crate) mod junit;
pub(crate) mod page;
pub(crate) mod timeline;

use std::io::{IsTerminal as _, Write as _};
use std::path::Path;

use anyhow::Context as _;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use crate::check::Format;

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

/// A long run must not end in a file that cannot be written.
pub(crate) fn check_writable(path: &Path) -> anyhow::Result<()> {
    let is_new = !path.exists();
    let opened = std::fs::File::options().append(true).create(true).open(path);
    opened.with_context(|| format!("cannot write {}", path.display()))?;
    if is_new {
        std::fs::remove_file(path)?;
    }
    Ok(())
}

/// Shown only on a terminal, and never with JSON output.
pub(crate) fn progress_bar(format: Format, length: usize) -> ProgressBar {
    let shown = format == Format::Human && std::io::stderr().is_terminal();
    let target = if shown { ProgressDrawTarget::stderr() } else { ProgressDrawTarget::hidden() };
    let bar = ProgressBar::with_draw_target(Some(length as u64), target);
    if let Ok(style) = ProgressStyle::with_template("{spinner} {elapsed} {pos} of {len} {wide_msg}") {
        bar.set_style(style);
    }
    bar
}

/// Parses `--shard I/N`.
pub(crate) fn shard(text: &str) -> Result<(u32, u32), String> {
    let parts = text.split_once('/').and_then(|(part, of)| Some((part.parse().ok()?, of.parse().ok()?)));
    let bad = || format!("'{text}' is not I/N with I from 1 to N");
    parts.filter(|(part, of)| (1..=*of).contains(part)).ok_or_else(bad)
}

pub(crate) fn save(path: &Path, text: &str) -> anyhow::Result<()> {
    std::fs::write(path, text).with_context(|| format!("cannot write {}", path.display()))
}
