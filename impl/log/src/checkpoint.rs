//! The small text files beside the segments: the epoch checkpoint and the clean-shutdown marker.

use std::fmt::Write;
use std::io;
use std::path::Path;

use bellwether_env::fs;
use bellwether_env::spare::with_spare_fd;

/// Kafka's name for the file with the epoch cache.
pub(crate) const EPOCHS: &str = "leader-epoch-checkpoint";
/// The file name of the clean-shutdown marker. Kafka has one marker for all logs of a directory. We have one per log,
/// and it describes the log.
pub(crate) const CLEAN: &str = ".clean-shutdown";

/// What a log looked like when it was closed. If it has changed since, the marker is stale.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct CleanMarker {
    pub segments: u64,
    pub bytes: u64,
    pub end_offset: i64,
}

/// Writes the epochs in Kafka's format: version 0, the number of entries, and one `epoch start` per line. Replaces the
/// old file atomically. With `flushes`, the replacement is atomic even across a power failure.
pub(crate) fn write_epochs(dir: &Path, entries: &[(i32, i64)], flushes: bool) -> io::Result<()> {
    let mut text = format!("0\n{}\n", entries.len());
    for (epoch, start) in entries {
        // Writing to a string cannot fail.
        let _ = writeln!(text, "{epoch} {start}");
    }
    replace(dir, EPOCHS, &text, flushes)
}

/// The epochs in the checkpoint. Empty if the file is missing or invalid.
pub(crate) fn read_epochs(dir: &Path) -> io::Result<Vec<(i32, i64)>> {
    let text = read(dir, EPOCHS)?;
    Ok(text.as_deref().and_then(parse_epochs).unwrap_or_default())
}

fn parse_epochs(text: &str) -> Option<Vec<(i32, i64)>> {
    // A power failure can cut the file inside its last number. All entries are then there, but the last is wrong.
    if !text.ends_with('\n') {
        return None;
    }
    let mut lines = text.lines();
    if lines.next()? != "0" {
        return None;
    }
    let count: usize = lines.next()?.parse().ok()?;
    let mut entries = Vec::new();
    for line in lines {
        let (epoch, start) = line.split_once(' ')?;
        entries.push((epoch.parse().ok()?, start.parse().ok()?));
    }
    (entries.len() == count).then_some(entries)
}

/// Flushes the epoch checkpoint to disk.
pub(crate) fn sync_epochs(dir: &Path) -> io::Result<()> {
    match with_spare_fd(|| fs::File::open(dir.join(EPOCHS))?.sync_all()) {
        Err(e) if e.kind() != io::ErrorKind::NotFound => Err(e),
        _ => Ok(()),
    }
}

/// Writes the marker.
pub(crate) fn write_clean(dir: &Path, marker: CleanMarker) -> io::Result<()> {
    replace(dir, CLEAN, &format!("0\n{} {} {}\n", marker.segments, marker.bytes, marker.end_offset), false)
}

/// Removes the marker, and returns it if it was valid.
pub(crate) fn take_clean(dir: &Path) -> io::Result<Option<CleanMarker>> {
    let Some(text) = read(dir, CLEAN)? else { return Ok(None) };
    fs::remove_file(dir.join(CLEAN))?;
    // The removal must be on disk before the first append. Otherwise a power failure could bring the marker back, and
    // the next start would trust a log that has changed.
    fs::File::open(dir)?.sync_all()?;
    Ok(parse_clean(&text))
}

fn parse_clean(text: &str) -> Option<CleanMarker> {
    let mut numbers = text.strip_prefix("0\n")?.strip_suffix('\n')?.split(' ');
    let marker = CleanMarker {
        segments: numbers.next()?.parse().ok()?,
        bytes: numbers.next()?.parse().ok()?,
        end_offset: numbers.next()?.parse().ok()?,
    };
    numbers.next().is_none().then_some(marker)
}

/// The text of a file; `None` if there is none. Invalid UTF-8 becomes text that no parser accepts.
fn read(dir: &Path, name: &str) -> io::Result<Option<String>> {
    match fs::read(dir.join(name)) {
        Ok(bytes) => Ok(Some(String::from_utf8_lossy(&bytes).into_owned())),
        Err(e) if e.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(e) => Err(e),
    }
}

fn replace(dir: &Path, name: &str, text: &str, flushes: bool) -> io::Result<()> {
    let temporary = dir.join(format!("{name}.tmp"));
    with_spare_fd(|| fs::write(&temporary, text))?;
    if flushes {
        with_spare_fd(|| fs::File::open(&temporary)?.sync_data())?;
    }
    fs::rename(&temporary, dir.join(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_epoch_checkpoint_has_kafkas_format() {
        let dir = tempfile::tempdir().expect("a folder");
        write_epochs(dir.path(), &[(0, 0), (3, 17)], false).expect("written");
        assert_eq!(fs::read_to_string(dir.path().join(EPOCHS)).expect("text"), "0\n2\n0 0\n3 17\n");
        assert_eq!(read_epochs(dir.path()).expect("read"), [(0, 0), (3, 17)]);
    }

    #[test]
    fn a_checkpoint_that_is_cut_anywhere_is_ignored() {
        let whole = "0\n2\n56 74\n59 76\n";
        assert_eq!(parse_epochs(whole), Some(vec![(56, 74), (59, 76)]));
        for length in 0..whole.len() {
            assert_eq!(parse_epochs(&whole[..length]), None, "{length} bytes");
        }
    }

    #[test]
    fn a_damaged_checkpoint_is_ignored() {
        for text in ["", "1\n0\n", "0\n2\n0 0\n", "0\n1\n0\n", "0\n1\nx 0\n", "0\n0\n0 0\n"] {
            assert_eq!(parse_epochs(text), None, "{text:?}");
        }
        assert_eq!(parse_epochs("0\n0\n"), Some(vec![]));
    }

    #[test]
    fn the_marker_can_be_taken_once() {
        let dir = tempfile::tempdir().expect("a folder");
        let marker = CleanMarker { segments: 2, bytes: 300, end_offset: 9 };
        assert_eq!(take_clean(dir.path()).expect("read"), None);
        write_clean(dir.path(), marker).expect("written");
        assert_eq!(take_clean(dir.path()).expect("read"), Some(marker));
        assert_eq!(take_clean(dir.path()).expect("read"), None);
        fs::write(dir.path().join(CLEAN), "0\n1 2\n").expect("written");
        assert_eq!(take_clean(dir.path()).expect("read"), None);
    }
}
