//! Which tombstones and markers a cleaner run may remove, once they have expired.

/// The limits of a cleaner run. Each is an offset: the run keeps the records of that kind at or after it, however old
/// they are. The default keeps everything.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Removal {
    /// The limit for tombstones.
    pub tombstones: i64,
    /// The limit for ABORT markers.
    pub aborts: i64,
    /// The limit for COMMIT markers, and for empty markers, whose kind is unknown.
    pub commits: i64,
    /// Whether the run may remove a COMMIT marker that is the first marker of its producer in the log.
    pub first_commits: bool,
}

impl Removal {
    /// No limits, as in Kafka: time alone decides.
    pub const UNLIMITED: Removal =
        Removal { tombstones: i64::MAX, aborts: i64::MAX, commits: i64::MAX, first_commits: true };

    /// Whether any of the three offsets is above the same one of `other`.
    pub fn exceeds(&self, other: &Removal) -> bool {
        self.tombstones > other.tombstones || self.aborts > other.aborts || self.commits > other.commits
    }
}
