//! How results are shown: on the terminal, as a page with sequence diagrams, and for other tools.

pub mod counterexample;
pub mod diagram;
pub mod itf;
pub mod page;

use std::io::Write as _;
use std::path::Path;
use std::process::ExitCode;

use anyhow::Context as _;

/// The exit code of a command. If the command has failed, prints its error.
pub fn exit_code(outcome: anyhow::Result<ExitCode>) -> ExitCode {
    outcome.unwrap_or_else(|error| {
        // The error may be that the terminal is gone.
        let _ = writeln!(std::io::stderr(), "error: {error:#}");
        ExitCode::from(2)
    })
}

/// Writes to standard output. Its reader may close the pipe early, as `head` does.
pub fn print(text: &str) -> anyhow::Result<()> {
    match std::io::stdout().write_all(text.as_bytes()) {
        Err(error) if error.kind() != std::io::ErrorKind::BrokenPipe => Err(error.into()),
        _ => Ok(()),
    }
}

/// Formats 1234567 as 1,234,567.
pub fn thousands(count: impl ToString) -> String {
    let mut digits = count.to_string();
    for at in (1..digits.len()).rev().skip(2).step_by(3) {
        digits.insert(at, ',');
    }
    digits
}

/// A number with its noun, such as "1 state" or "2,048 states".
pub fn counted(count: impl ToString, noun: &str) -> String {
    let digits = thousands(count);
    format!("{digits} {noun}{}", if digits == "1" { "" } else { "s" })
}

/// The items as a sentence lists them, such as "a, b and c".
pub fn listed(items: &[String]) -> String {
    match items {
        [rest @ .., last] if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => items.concat(),
    }
}

/// Fails if a file cannot be written. Commands call this first, so that a long run does not lose its results.
pub fn check_writable(path: &Path) -> anyhow::Result<()> {
    let is_new = !path.exists();
    let opened = std::fs::File::options().append(true).create(true).open(path);
    opened.with_context(|| format!("cannot write {}", path.display()))?;
    if is_new {
        std::fs::remove_file(path)?;
    }
    Ok(())
}

/// Parses `--shard I/N`.
pub fn shard(text: &str) -> Result<(u32, u32), String> {
    let parts = text.split_once('/').and_then(|(part, of)| Some((part.parse().ok()?, of.parse().ok()?)));
    let bad = || format!("'{text}' is not I/N with I from 1 to N");
    parts.filter(|(part, of)| (1..=*of).contains(part)).ok_or_else(bad)
}

pub fn save(path: &Path, text: &str) -> anyhow::Result<()> {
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
