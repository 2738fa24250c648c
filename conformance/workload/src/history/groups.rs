//! Checks what the members of a consumer group saw: committed offsets, delivered records, partitions with two owners.
//!
//! Members report when each step begins and ends. One step is only known to precede another if it ended before the
//! other began.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use bellwether_trace::NodeId;

/// A partition, identified by its topic's name.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct TopicPartition {
    /// The topic's name.
    pub topic: String,
    /// The partition.
    pub partition: i32,
}

impl fmt::Display for TopicPartition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.topic, self.partition)
    }
}

/// A logical time: the number of earlier steps in this history.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Moment(u64);

impl Moment {
    const START: Moment = Moment(0);
    const NEVER: Moment = Moment(u64::MAX);
}

/// Identifies a commit in this history.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CommitIndex(usize);

/// The outcome of a commit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CommitOutcome {
    /// This broker accepted it.
    Acknowledged(NodeId),
    /// A coordinator rejected it because of the member's state, so it must never take effect.
    Refused,
    /// No response, or an error that leaves open whether it took effect.
    Unknown,
}

/// An anomaly seen by a group.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum GroupAnomaly {
    /// OffsetFetch returned neither the last commit nor a concurrent one.
    WrongOffset {
        /// The partition.
        place: TopicPartition,
        /// The offset returned, or none.
        told: Option<i64>,
        /// The last offset acknowledged before.
        committed: Option<i64>,
    },
    /// An acknowledged record below a committed offset was delivered to no member.
    Undelivered {
        /// The partition.
        place: TopicPartition,
        /// The record's offset.
        offset: i64,
        /// The committed offset.
        committed: i64,
    },
    /// Two members committed for a partition in the same generation or epoch.
    Shared {
        /// The partition.
        place: TopicPartition,
        /// The generation or member epoch.
        epoch: i32,
        /// Both members.
        members: [String; 2],
    },
    /// A member committed for a partition after another member had been assigned it in a later generation or epoch.
    TakenAway {
        /// The partition.
        place: TopicPartition,
        /// The member that committed, and its generation or epoch.
        by: (String, i32),
        /// The member with the later assignment, and its generation or epoch.
        owner: (String, i32),
    },
}

impl GroupAnomaly {
    /// The key under which reports count it.
    pub fn kind(&self) -> &'static str {
        match self {
            GroupAnomaly::WrongOffset { .. } => "wrong-offset",
            GroupAnomaly::Undelivered { .. } => "undelivered",
            GroupAnomaly::Shared { .. } => "shared",
            GroupAnomaly::TakenAway { .. } => "taken-away",
        }
    }
}

impl fmt::Display for GroupAnomaly {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let offset = |offset: &Option<i64>| offset.map_or_else(|| "no offset".to_owned(), |offset| offset.to_string());
        match self {
            GroupAnomaly::WrongOffset { place, told, committed } => {
                let (told, committed) = (offset(told), offset(committed));
                write!(f, "wrong offset: {told} was returned for {place}, but the last commit was {committed}")
            }
            GroupAnomaly::Undelivered { place, offset, committed } => {
                write!(f, "undelivered: {place}@{offset}, below the committed offset {committed}")
            }
            GroupAnomaly::Shared { place, epoch, members: [one, other] } => {
                write!(f, "shared: {one} and {other} both committed for {place} in epoch {epoch}")
            }
            GroupAnomaly::TakenAway { place, by, owner } => write!(
                f,
                "taken away: {} committed for {place} in epoch {}, after it was assigned to {} in epoch {}",
                by.0, by.1, owner.0, owner.1
            ),
        }
    }
}

/// The result of [`GroupHistory::check`], with counts of what was checked.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct GroupJudgement {
    /// Number of assignments.
    pub assignments: u64,
    /// Acknowledged commits, counted per partition.
    pub commits: u64,
    /// Rejected commits, counted per partition.
    pub refused: u64,
    /// Committed offsets that were fetched.
    pub fetched: u64,
    /// Records delivered, including repeated deliveries.
    pub delivered: u64,
    /// Everything that a group must never see.
    pub anomalies: Vec<GroupAnomaly>,
}

struct Assignment {
    member: String,
    epoch: i32,
    place: TopicPartition,
    at: Moment,
}

struct Commit {
    member: String,
    epoch: i32,
    place: TopicPartition,
    /// None if the committed offset is being deleted.
    offset: Option<i64>,
    began: Moment,
    outcome: CommitOutcome,
    ended: Moment,
}

impl Commit {
    fn is_acknowledged(&self) -> bool {
        matches!(self.outcome, CommitOutcome::Acknowledged(_))
    }
}

struct FetchedOffset {
    place: TopicPartition,
    offset: Option<i64>,
    began: Moment,
    ended: Moment,
}

/// Everything that the members of a group saw.
#[derive(Default)]
pub struct GroupHistory {
    now: u64,
    assignments: Vec<Assignment>,
    commits: Vec<Commit>,
    told: Vec<FetchedOffset>,
    delivered: BTreeSet<(TopicPartition, i64)>,
    deliveries: u64,
    begins_anew: bool,
}

impl GroupHistory {
    fn tick(&mut self) -> Moment {
        self.now += 1;
        Moment(self.now)
    }

    /// A member was assigned partitions in this generation or member epoch. Static members are identified by instance
    /// id, since a replacement stays in the same generation.
    pub fn assigned(&mut self, member: &str, epoch: i32, places: impl IntoIterator<Item = TopicPartition>) {
        let at = self.tick();
        let assignment = |place| Assignment { member: member.to_owned(), epoch, place, at };
        self.assignments.extend(places.into_iter().map(assignment));
    }

    /// Notes that the group has members of both protocols. If the group becomes empty, the first member of the other
    /// protocol creates a new group with the same name and restarts the epochs. So epochs are not compared.
    pub fn begins_anew(&mut self) {
        self.begins_anew = true;
    }

    /// A member is about to commit the next offset to read.
    pub fn commits(&mut self, member: &str, epoch: i32, place: TopicPartition, offset: i64) -> CommitIndex {
        let began = self.tick();
        let (member, offset) = (member.to_owned(), Some(offset));
        let (outcome, ended) = (CommitOutcome::Unknown, Moment::NEVER);
        self.commits.push(Commit { member, epoch, place, offset, began, outcome, ended });
        CommitIndex(self.commits.len() - 1)
    }

    /// Sets the outcome of a commit. Without this call it is [`CommitOutcome::Unknown`].
    pub fn committed(&mut self, commit: CommitIndex, outcome: CommitOutcome) {
        let now = self.tick();
        if let Some(commit) = self.commits.get_mut(commit.0) {
            // A commit with an unknown outcome may still take effect at any time.
            let ended = if matches!(outcome, CommitOutcome::Acknowledged(_)) { now } else { Moment::NEVER };
            (commit.outcome, commit.ended) = (outcome, ended);
        }
    }

    /// The group's offsets in a topic will be deleted at some point, because the topic is deleted.
    pub fn forgets(&mut self, topic: &str) {
        let began = self.tick();
        let known: BTreeSet<TopicPartition> = self.commits.iter().map(|commit| commit.place.clone()).collect();
        for place in known.into_iter().filter(|place| place.topic == topic) {
            let (member, outcome, ended) = (String::new(), CommitOutcome::Unknown, Moment::NEVER);
            self.commits.push(Commit { member, epoch: -1, place, offset: None, began, outcome, ended });
        }
    }

    /// A client is about to fetch committed offsets.
    pub fn asks(&mut self) -> Moment {
        self.tick()
    }

    /// Adds the response to an OffsetFetch that was sent at `asked`: the committed offset, if any. It must reflect
    /// all commits that were acknowledged before then, whichever broker (`_by`) returned it.
    pub fn told(&mut self, asked: Moment, _by: Option<NodeId>, place: TopicPartition, offset: Option<i64>) {
        let ended = self.tick();
        self.told.push(FetchedOffset { place, offset, began: asked, ended });
    }

    /// A member received a record.
    pub fn delivered(&mut self, place: &TopicPartition, offset: i64) {
        self.deliveries += 1;
        self.delivered.insert((place.clone(), offset));
    }

    /// Checks everything. `due` has the records that a group must not miss, by partition: acknowledged, neither lost
    /// nor deleted on purpose.
    pub fn check(&self, due: &BTreeMap<TopicPartition, Vec<i64>>) -> GroupJudgement {
        let count = |outcome: fn(&Commit) -> bool| self.commits.iter().filter(|commit| outcome(commit)).count() as u64;
        let mut judgement = GroupJudgement {
            assignments: self.assignments.iter().map(|assignment| assignment.at).collect::<BTreeSet<_>>().len() as u64,
            commits: count(Commit::is_acknowledged),
            refused: count(|commit| commit.outcome == CommitOutcome::Refused),
            fetched: self.told.len() as u64,
            delivered: self.deliveries,
            anomalies: Vec::new(),
        };
        let mut commits: BTreeMap<&TopicPartition, Vec<&Commit>> = BTreeMap::new();
        for commit in &self.commits {
            commits.entry(&commit.place).or_default().push(commit);
        }
        for told in &self.told {
            let commits = commits.get(&told.place).map_or(&[][..], Vec::as_slice);
            judgement.anomalies.extend(wrong_offset(told, commits));
        }
        for (place, commits) in &commits {
            let acknowledged: Vec<&Commit> = commits.iter().copied().filter(|c| c.is_acknowledged()).collect();
            let due = due.get(*place).map_or(&[][..], Vec::as_slice);
            judgement.anomalies.extend(self.undelivered(place, &acknowledged, due));
            if !self.begins_anew {
                judgement.anomalies.extend(shared(place, &acknowledged));
                judgement.anomalies.extend(self.taken_away(place, &acknowledged));
            }
        }
        judgement
    }

    /// The first record that the group skipped.
    fn undelivered(&self, place: &TopicPartition, acknowledged: &[&Commit], due: &[i64]) -> Option<GroupAnomaly> {
        let committed = acknowledged.iter().filter_map(|commit| commit.offset).max()?;
        let missed = |offset: &&i64| **offset < committed && !self.delivered.contains(&(place.clone(), **offset));
        let offset = *due.iter().filter(missed).min()?;
        Some(GroupAnomaly::Undelivered { place: place.clone(), offset, committed })
    }

    /// Finds a commit by a former owner of the partition. A member is assigned a partition only after it was revoked
    /// from its owners in earlier epochs. That holds in whatever order the members learn of their assignments.
    fn taken_away(&self, place: &TopicPartition, acknowledged: &[&Commit]) -> Option<GroupAnomaly> {
        let assignments = || self.assignments.iter().filter(|assignment| assignment.place == *place);
        acknowledged.iter().find_map(|commit| {
            let since = |assignment: &&Assignment| assignment.epoch > commit.epoch && assignment.at < commit.began;
            let owner = assignments().find(|assignment| since(assignment) && assignment.member != commit.member)?;
            let by = (commit.member.clone(), commit.epoch);
            Some(GroupAnomaly::TakenAway { place: place.clone(), by, owner: (owner.member.clone(), owner.epoch) })
        })
    }
}

/// Finds two members that committed for a partition in the same generation or epoch. Each epoch has one assignment,
/// which gives the partition to one member.
fn shared(place: &TopicPartition, acknowledged: &[&Commit]) -> Option<GroupAnomaly> {
    let mut owners: BTreeMap<i32, &str> = BTreeMap::new();
    acknowledged.iter().find_map(|commit| {
        let owner = *owners.entry(commit.epoch).or_insert(&commit.member);
        let members = [owner.to_owned(), commit.member.clone()];
        (owner != commit.member).then(|| GroupAnomaly::Shared { place: place.clone(), epoch: commit.epoch, members })
    })
}

/// Checks a fetched offset. It must match a commit that may still have been the latest when the OffsetFetch was sent.
/// Likewise, "no offset" is correct only if no commit had certainly taken effect by then.
fn wrong_offset(told: &FetchedOffset, commits: &[&Commit]) -> Option<GroupAnomaly> {
    let known = |commit: &&&Commit| commit.is_acknowledged() && commit.ended < told.began;
    let replaced = |ended: Moment| commits.iter().filter(known).any(|later| ended < later.began);
    let led_to_it = |commit: &&Commit| {
        let counts = commit.outcome != CommitOutcome::Refused && commit.began < told.ended;
        counts && commit.offset == told.offset && !replaced(commit.ended)
    };
    let never = told.offset.is_none() && !replaced(Moment::START);
    if never || commits.iter().any(led_to_it) {
        return None;
    }
    let last = commits.iter().filter(known).max_by_key(|commit| commit.ended);
    let committed = last.and_then(|commit| commit.offset);
    Some(GroupAnomaly::WrongOffset { place: told.place.clone(), told: told.offset, committed })
}
