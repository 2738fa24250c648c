//! Reads and extends the file of expected failures.

use std::io::Read as _;
use std::path::Path;

use anyhow::{Context as _, anyhow, ensure};
use bellwether_java::text;
use bellwether_lint::place::printable;
use bellwether_suite::expected::{self, ExpectedFailure};

use super::results::Results;
use crate::report::save;

/// The size limit of the file.
const MOST_BYTES: u64 = 1 << 20;

/// The entries of a file. `ids` are those of all checks.
pub(super) fn read(path: &Path, ids: &[String]) -> anyhow::Result<Vec<ExpectedFailure>> {
    let located = |(line, why): (usize, String)| anyhow!("{}: line {line}: {}", name(path), printable(&why));
    expected::parse(&text_of(path)?, ids).map_err(located)
}

/// Adds a line for each failure that the file does not expect yet, and returns their number. Lines and comments that are
/// there stay.
pub(super) fn extend(path: &Path, results: &Results) -> anyhow::Result<usize> {
    let mut text = if path.exists() { text_of(path)? } else { String::new() };
    if !text.is_empty() && !text.ends_with('\n') {
        text.push('\n');
    }
    let unlisted = &results.evaluation.unlisted;
    for (line, reason) in unlisted {
        text += &format!("{line}  # {}\n", results.shown(reason).replace(['\r', '\n'], " "));
    }
    save(path, &text)?;
    Ok(unlisted.len())
}

fn text_of(path: &Path) -> anyhow::Result<String> {
    let (name, mut bytes) = (name(path), Vec::new());
    let read = std::fs::File::open(path).and_then(|file| file.take(MOST_BYTES + 1).read_to_end(&mut bytes));
    read.with_context(|| name.clone())?;
    ensure!(bytes.len() as u64 <= MOST_BYTES, "{name}: the file may have at most 1 MiB");
    let text = text::decode(&bytes);
    text::check_file(&text).map_err(|(line, why)| anyhow!("{name}: line {line}: {why}"))?;
    Ok(text.to_string())
}

fn name(path: &Path) -> String {
    printable(&path.display().to_string())
}
