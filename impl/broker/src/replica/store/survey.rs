//! Reads what a broker's data directory holds. That comes before the first write, so that a start that is refused because
//! of a damaged file changes nothing.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use bellwether_env::fs;
use bellwether_log::DELETED;
use bellwether_trace::TopicPartition;

use super::foreign::names_in;
use super::text::{self, Offsets};
use super::{CHECKPOINTS, METADATA_NAME, PARTITION};
use crate::error::StartError;

#[derive(Default)]
pub(super) struct Survey {
    /// Sorted by partition.
    pub(super) logs: Vec<LogFolder>,
    /// The folders that a crash has left while it created or deleted a log.
    pub(super) leftovers: Vec<PathBuf>,
    pub(super) high_watermarks: Offsets,
    pub(super) recovery_points: Offsets,
    pub(super) log_starts: Offsets,
    pub(super) cleaned: Offsets,
    /// Whether the checkpoint of high watermarks exists. After a clean stop, it lists every log.
    pub(super) has_list_of_logs: bool,
}

pub(super) struct LogFolder {
    pub(super) path: PathBuf,
    pub(super) topic: String,
    pub(super) tp: TopicPartition,
}

impl Survey {
    pub(super) fn of(dir: &Path) -> Result<Survey, StartError> {
        let [high_watermarks, recovery_points, log_starts, cleaned] = CHECKPOINTS.map(|name| dir.join(name));
        // Like Kafka's LogManager, ignore an unreadable checkpoint. Recovery and the cleaner then process more of the
        // log, and records that retention or DeleteRecords removed from a segment reappear.
        let or_none = |path: PathBuf| {
            text::read_offsets(&path).unwrap_or_else(|error| {
                tracing::warn!(%error, "ignoring an unreadable checkpoint");
                Offsets::new()
            })
        };
        let mut survey = Survey {
            high_watermarks: text::read_offsets(&high_watermarks)?,
            recovery_points: or_none(recovery_points),
            log_starts: or_none(log_starts),
            cleaned: or_none(cleaned),
            has_list_of_logs: fs::metadata(&high_watermarks).is_ok_and(|file| file.len() > 0),
            ..Survey::default()
        };
        for name in names_in(dir)? {
            survey.add(dir.join(&name), &name)?;
        }
        survey.logs.sort_by_key(|log| log.tp);
        Ok(survey)
    }

    fn add(&mut self, path: PathBuf, name: &str) -> Result<(), StartError> {
        if is_deleted_log(name) {
            self.leftovers.push(path);
            return Ok(());
        }
        let Some((topic, partition)) = name.rsplit_once('-') else { return Ok(()) };
        let Ok(partition) = partition.parse::<i32>() else { return Ok(()) };
        if !fs::is_dir(&path) || topic == METADATA_NAME {
            return Ok(());
        }
        match text::read_topic_id(&path.join(PARTITION)) {
            Ok(id) => {
                let tp = TopicPartition { topic: id, partition };
                self.logs.push(LogFolder { path, topic: topic.to_owned(), tp });
            }
            // Anybody may have made an empty folder, so it stays. A new log can use it.
            Err(_) if names_in(&path)?.is_empty() => {}
            Err(_) if is_partially_created(&path)? => self.leftovers.push(path),
            Err(error) => return Err(error),
        }
        Ok(())
    }

    /// The partitions that a checkpoint lists, but that have no log.
    pub(super) fn missing_logs(&self) -> BTreeSet<(&str, i32)> {
        let checkpoints = [&self.high_watermarks, &self.recovery_points, &self.log_starts, &self.cleaned];
        let listed = checkpoints.into_iter().flat_map(Offsets::keys);
        let mut missing: BTreeSet<_> = listed.map(|(topic, partition)| (topic.as_str(), *partition)).collect();
        for log in &self.logs {
            missing.remove(&(log.topic.as_str(), log.tp.partition));
        }
        missing
    }
}

/// Whether this is a name that a log's folder gets before its files are removed.
pub(super) fn is_deleted_log(name: &str) -> bool {
    // The random number has 16 digits, and begins with the variant of a UUID.
    name.strip_prefix(DELETED).is_some_and(|number| number.len() == 16 && u64::from_str_radix(number, 16).is_ok())
}

/// Whether a crash interrupted the creation of this partition folder: it has only the temporary file for a topic id, and
/// empty files of a log.
fn is_partially_created(path: &Path) -> Result<bool, StartError> {
    let temporary_id = text::temporary_path(&path.join(PARTITION));
    let is_leftover = |name: &String| {
        let file = path.join(name);
        let is_of_new_log = name.starts_with("00000000000000000000.") || name.starts_with("leader-epoch-checkpoint");
        fs::metadata(&file).is_ok_and(|it| it.is_file() && (file == temporary_id || is_of_new_log && it.len() == 0))
    };
    Ok(names_in(path)?.iter().all(is_leftover))
}
