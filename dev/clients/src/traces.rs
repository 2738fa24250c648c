//! Checks the brokers' traces of a run against the model.

use std::path::PathBuf;

use bellwether_oracle::validate_files;

/// Larger traces are not checked: the oracle keeps the whole trace in memory, where it takes several times the space.
const MAX_TRACE_BYTES: u64 = 1 << 30;

/// Like [`judge_traces`], but None if the traces are larger than [`MAX_TRACE_BYTES`].
pub(crate) fn judge_traces_if_small(name: &str, traces: &[PathBuf]) -> Option<Result<u64, String>> {
    let bytes: u64 = traces.iter().filter_map(|path| path.metadata().ok()).map(|file| file.len()).sum();
    if bytes > MAX_TRACE_BYTES {
        eprintln!("{name}: the traces have {bytes} bytes, and are not checked");
        return None;
    }
    Some(judge_traces(traces))
}

/// Returns the number of events explained by the model, or the first one that it does not explain.
pub(crate) fn judge_traces(traces: &[PathBuf]) -> Result<u64, String> {
    let verdicts = validate_files(traces).map_err(|error| error.to_string())?;
    match verdicts.iter().find_map(|verdict| verdict.rejected_at.as_ref()) {
        Some(at) => Err(format!("{} line {}: {} ({})", at.file.display(), at.line, at.why, at.shown)),
        None => Ok(verdicts.iter().map(bellwether_oracle::Verdict::events).sum()),
    }
}
