//! The file of `--expected-failures`: the id of a check on each line, and after `#` a reason.

use std::io::Read as _;
use std::path::Path;

use anyhow::{Context as _, anyhow, ensure};
use bellwether_broker::properties;
use bellwether_suite::covers;

use crate::settings::printable;

const MOST_BYTES: u64 = 1 << 20;

/// The checks and parts that are expected to fail. `ids` are those of all checks.
pub(super) fn read(path: &Path, ids: &[String]) -> anyhow::Result<Vec<String>> {
    let (name, mut bytes) = (printable(&path.display().to_string()), Vec::new());
    let read = std::fs::File::open(path).and_then(|file| file.take(MOST_BYTES + 1).read_to_end(&mut bytes));
    read.with_context(|| name.clone())?;
    ensure!(bytes.len() as u64 <= MOST_BYTES, "{name}: the file may have at most 1 MiB");
    let text = properties::decode(&bytes).map_err(|(line, why)| anyhow!("{name}: line {line}: {why}"))?;
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let entries = (1..).zip(text.lines().map(|line| line.split('#').next().unwrap_or_default().trim()));
    let entries = entries.filter(|(_, entry)| !entry.is_empty());
    let mut parts = entries
        .map(|(line, entry)| part(entry, ids).with_context(|| format!("{name}: line {line}")))
        .collect::<Result<Vec<_>, _>>()?;
    parts.sort();
    parts.dedup();
    Ok(parts)
}

/// The id of a check, or the beginning of some, as a user has typed it.
pub(super) fn part(typed: &str, ids: &[String]) -> anyhow::Result<String> {
    let part = typed.trim().to_lowercase().replace('_', "-");
    if ids.iter().any(|id| covers(&part, id)) {
        return Ok(part);
    }
    let parts = ids.iter().flat_map(|id| id.match_indices('.').map(|(end, _)| &id[..end]).chain([id.as_str()]));
    let start: String = part.chars().take(80).collect();
    let nearest = parts.min_by_key(|known| strsim::levenshtein(known, &start)).unwrap_or_default();
    Err(anyhow!("there is no check '{}'; did you mean {nearest}?", printable(typed)))
}
