//! The file `quorum-state`, in Kafka's format (`FileQuorumStateStore`).

use std::io;
use std::path::Path;

use bellwether_env::fs::{self, File, OpenOptions};
use bellwether_trace::{Election, NodeId, ReplicaKey, TopicId};
use serde::{Deserialize, Serialize};

use crate::error::StartError;
use crate::replica::replace;

const NAME: &str = "quorum-state";
/// The file is padded to this size, which is within one sector. So it can be overwritten atomically with one sync, even
/// on a full disk. That matters because only an elected leader can delete topics to make room.
const SIZE: usize = 160;

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Content {
    leader_id: NodeId,
    leader_epoch: i32,
    voted_id: NodeId,
    /// Version 0 of the file lacks this field.
    #[serde(default)]
    voted_directory_id: TopicId,
    #[serde(rename = "data_version")]
    version: i16,
}

/// The election state in a metadata folder. Without the file, the node has taken part in no election.
pub(super) fn read(dir: &Path) -> Result<Election, StartError> {
    let path = dir.join(NAME);
    let bad = |why: String| StartError::Contents(path.clone(), why);
    let content: Content = match fs::read(&path) {
        Ok(bytes) => serde_json::from_slice(&bytes).map_err(|error| bad(error.to_string()))?,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Election::default()),
        Err(error) => return Err(bad(error.to_string())),
    };
    if !(0..=1).contains(&content.version) {
        return Err(bad(format!("data_version {} is not supported, only 0 and 1", content.version)));
    }
    // A killed process may not have synced the file, and a vote must be durable before the node repeats it.
    [path.as_path(), dir]
        .into_iter()
        .try_for_each(|at| File::open(at)?.sync_all())
        .map_err(|error| bad(error.to_string()))?;
    let voted = ReplicaKey { id: content.voted_id, directory: content.voted_directory_id.0 };
    let leader = Some(content.leader_id).filter(|id| *id >= 0);
    Ok(Election { epoch: content.leader_epoch, leader, voted: Some(voted).filter(|voted| voted.id >= 0) })
}

/// Writes the election state durably.
pub(super) fn write(dir: &Path, Election { epoch, leader, voted }: Election) -> io::Result<()> {
    let content = Content {
        leader_id: leader.unwrap_or(-1),
        leader_epoch: epoch,
        voted_id: voted.map_or(-1, |voted| voted.id),
        voted_directory_id: TopicId(voted.map_or(0, |voted| voted.directory)),
        version: 1,
    };
    let (path, text) = (dir.join(NAME), format!("{:SIZE$}", serde_json::to_string(&content)?));
    if fs::metadata(&path).is_ok_and(|found| found.len() == SIZE as u64) {
        let file = OpenOptions::new().write(true).open(&path)?;
        return file.write_all_at(text.as_bytes(), 0).and_then(|()| file.sync_data());
    }
    // Opened first, so that a lack of descriptors cannot leave the new name unsynced.
    let dir = File::open(dir)?;
    replace(&path, text.as_bytes())?;
    dir.sync_all()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_longest_state_fits_and_is_read_back() {
        let dir = tempfile::tempdir().unwrap();
        let voted = Some(ReplicaKey { id: i32::MAX, directory: u128::MAX });
        for election in [Election { epoch: i32::MAX, leader: Some(i32::MAX), voted }, Election::default()] {
            write(dir.path(), election).unwrap();
            assert_eq!(read(dir.path()).unwrap(), election);
            assert_eq!(fs::read(dir.path().join(NAME)).unwrap().len(), SIZE);
        }
    }

    #[test]
    fn a_damaged_file_is_an_error_and_not_a_forgotten_vote() {
        let dir = tempfile::tempdir().unwrap();
        for text in ["", r#"{"leaderId":1"#, r#"{"leaderId":1,"leaderEpoch":1,"votedId":1,"data_version":2}"#] {
            fs::write(dir.path().join(NAME), text).unwrap();
            assert!(read(dir.path()).unwrap_err().to_string().contains(NAME), "{text}");
        }
    }
}
