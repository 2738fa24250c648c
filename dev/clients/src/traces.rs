//! Checks the brokers' traces of a run against the model.

use std::path::PathBuf;

use bellwether_oracle::validate_files;

/// Returns the number of events explained by the model, or the first one that it does not explain.
pub(crate) fn judge_traces(traces: &[PathBuf]) -> Result<u64, String> {
    let verdicts = validate_files(traces).map_err(|error| error.to_string())?;
    match verdicts.iter().find_map(|verdict| verdict.rejected_at.as_ref()) {
        Some(at) => Err(format!("{} line {}: {} ({})", at.file.display(), at.line, at.why, at.shown)),
        None => Ok(verdicts.iter().map(bellwether_oracle::Verdict::events).sum()),
    }
}
