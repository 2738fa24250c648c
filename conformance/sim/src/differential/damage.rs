//! Damages the files of a stopped broker, as a failing disk or a careless operator would. The broker must rebuild what
//! it can derive from its log, and copy the rest from the leader.

use std::path::{Path, PathBuf};

use bellwether_env::fs;
use bellwether_env::sim::Rng;

use super::{DifferentialTest, FOLDER};
use crate::cluster::{BROKERS, host};
use crate::expect::Checked;
use crate::inspect::{bases, names, write};

struct Damager<'a> {
    dir: &'a Path,
    rng: &'a mut Rng,
}

impl DifferentialTest<'_> {
    pub(super) async fn damage(&mut self) -> Checked {
        let node = 1 + self.rng.below(BROKERS as u64) as i32;
        if self.rng.below(2) == 0 {
            self.cluster.shut_down(node).await?;
        }
        self.cluster.kill(node);
        let has_all_records = self.reference.start == 0 && self.reference.end() > 0;
        let mut damager = Damager { dir: self.cluster.disk(node).dir, rng: &mut self.rng };
        self.cluster.world.inside(host(node), || damager.damage(has_all_records))?;
        self.cluster.start(node);
        self.wait_until_stable().await?;
        self.lead(node).await
    }
}

impl Damager<'_> {
    fn damage(&mut self, has_all_records: bool) -> Checked {
        let folder = self.dir.join(FOLDER);
        match self.rng.below(7) {
            0 => {
                for extension in ["index", "timeindex", "txnindex"] {
                    for path in self.files(extension)? {
                        self.spoil_index(&path, extension)?;
                    }
                }
            }
            // After records are deleted, only this checkpoint and the snapshots hold their epochs and producers. So
            // these files are damaged only while the log is complete.
            1 if has_all_records => match self.rng.below(3) {
                0 => fs::remove_file(folder.join("leader-epoch-checkpoint"))?,
                1 => write(folder.join("leader-epoch-checkpoint"), "0\n2\n0 0\n")?,
                _ => write(folder.join("leader-epoch-checkpoint"), "0\n1\n999 0\n")?,
            },
            2 if has_all_records => self.files("snapshot")?.iter().try_for_each(|path| self.spoil(path))?,
            1..=3 => {
                let path = self.files("log")?.pop().unwrap_or_default();
                write(&path, [fs::read(&path)?, vec![self.rng.below(2) as u8; 1 + self.rng.index(99)]].concat())?;
            }
            4 | 5 => {
                // Without a recovery point and the mark of a clean shutdown, the broker checks every batch when it
                // starts.
                write(self.dir.join("recovery-point-offset-checkpoint"), "")?;
                write(folder.join(".clean-shutdown"), "")?;
                let mut segments = self.files("log")?;
                let spoiled = segments.swap_remove(self.rng.index(segments.len()));
                self.spoil(&spoiled)?;
            }
            _ => {
                let left = ["index", "timeindex", "txnindex", "index.tmp", "snapshot", "log.7.cleaned", "log.deleted"];
                left.iter().try_for_each(|left| write(folder.join(format!("{:020}.{left}", 1 << 20)), "left"))?;
            }
        }
        Ok(())
    }

    fn files(&self, extension: &str) -> Checked<Vec<PathBuf>> {
        let folder = self.dir.join(FOLDER);
        let path = |base| folder.join(format!("{base:020}.{extension}"));
        Ok(bases(&names(&folder)?, extension).into_iter().map(path).collect())
    }

    /// Cuts a file short, or changes its last byte, which a checksum covers.
    fn spoil(&mut self, path: &Path) -> Checked {
        let mut bytes = fs::read(path)?;
        match bytes.last_mut() {
            Some(last) if self.rng.below(2) == 0 => *last ^= 1,
            _ => bytes.truncate(bytes.len().saturating_sub(1 + self.rng.index(60))),
        }
        write(path, bytes)
    }

    /// An index has no checksum, so a broker can only be expected to detect damage to the index's structure.
    fn spoil_index(&mut self, path: &Path, extension: &str) -> Checked {
        let bytes = fs::read(path)?;
        match self.rng.below(5) {
            0 if extension != "txnindex" => fs::remove_file(path)?,
            1 => write(path, [&bytes[..], &[0]].concat())?,
            // Whole entries of zeros, as in a preallocated file.
            2 => write(path, [&bytes[..], &[0; 24 * 17]].concat())?,
            _ => {}
        }
        Ok(())
    }
}
