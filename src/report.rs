//! How results are shown: on the terminal, as a page with sequence diagrams, and for other tools.

pub(crate) mod answer;
pub(crate) mod counterexample;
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

/// Makes untrusted text safe for one line of a terminal or of XML: escapes control characters, and shortens it.
pub(crate) fn plain(text: &str) -> String {
    const MAX_CHARACTERS: usize = 1_200;
    let shown = |c: char| match c {
        '\n' => " ".to_owned(),
        _ if c.is_control() || ['\u{fffe}', '\u{ffff}'].contains(&c) => c.escape_unicode().to_string(),
        _ => c.to_string(),
    };
    text.chars()
        .take(MAX_CHARACTERS)
        .map(shown)
        .chain(text.chars().nth(MAX_CHARACTERS).map(|_| "…".to_owned()))
        .collect()
}

/// Formats 1234567 as 1,234,567.
pub(crate) fn thousands(count: impl ToString) -> String {
    let mut digits = count.to_string();
    for at in (1..digits.len()).rev().skip(2).step_by(3) {
        digits.insert(at, ',');
    }
    digits
}

/// A number with its noun, such as "1 state" or "2,048 states".
pub(crate) fn counted(count: impl ToString, noun: &str) -> String {
    let digits = thousands(count);
    format!("{digits} {noun}{}", if digits == "1" { "" } else { "s" })
}

/// The items as a sentence lists them, such as "a, b and c".
pub(crate) fn listed(items: &[String]) -> String {
    match items {
        [rest @ .., last] if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => items.concat(),
    }
}

/// The text with its first letter in upper case.
pub(crate) fn capitalised(text: &str) -> String {
    let mut characters = text.chars();
    characters.next().into_iter().flat_map(char::to_uppercase).chain(characters).collect()
}

/// Fails if a file cannot be written. Commands call this first, so that a long run does not lose its results.
pub(crate) fn check_writable(path: &Path) -> anyhow::Result<()> {
    let is_new = !path.exists();
    let opened = std::fs::File::options().append(true).create(true).open(path);
    opened.with_context(|| format!("cannot write {}", path.display()))?;
    if is_new {
        std::fs::remove_file(path)?;
    }
    Ok(())
}

/// A progress bar of known length. It is shown only on a terminal, and never with JSON output.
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_have_separators_and_plurals() {
        let all = [1, 999, 1_000, 2_208_786].map(|count| counted(count, "state"));
        assert_eq!(all, ["1 state", "999 states", "1,000 states", "2,208,786 states"]);
    }
}
