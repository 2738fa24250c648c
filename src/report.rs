//! How results are shown: on the terminal, as a page with sequence diagrams, and for other tools.

pub(crate) mod diagram;
pub(crate) mod itf;
pub(crate) mod page;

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

pub(crate) fn save(path: &Path, text: &str) -> anyhow::Result<()> {
    std::fs::write(path, text).with_context(|| format!("cannot write {}", path.display()))
}
