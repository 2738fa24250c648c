//! What can go wrong in a run, and the outcome of a run.

use std::collections::BTreeSet;
use std::fmt;
use std::path::PathBuf;

use super::excuses::Excuse;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Kind {
    Lost,
    Skipped,
    Repeated,
    /// Only our broker writes traces.
    TraceRejected,
    ProducerFails,
    MemberFails,
    Expelled,
    PartitionsLost,
    StaticMemberDropped,
    ProducerStalls,
    GroupStalls,
    ReassignmentStalls,
}

impl Kind {
    /// Whether one such failure is too many, whatever Apache Kafka does.
    pub(super) fn is_forbidden(self) -> bool {
        matches!(self, Kind::Lost | Kind::Skipped | Kind::Repeated | Kind::TraceRejected)
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Kind::Lost => "a record is lost",
            Kind::Skipped => "a record is skipped",
            Kind::Repeated => "a record is repeated",
            Kind::TraceRejected => "the model rejects the trace",
            Kind::ProducerFails => "the producer fails for good",
            Kind::MemberFails => "a member fails for good",
            Kind::Expelled => "a member is expelled",
            Kind::PartitionsLost => "a member loses its partitions",
            Kind::StaticMemberDropped => "a static member is dropped within its session",
            Kind::ProducerStalls => "the producer stalls",
            Kind::GroupStalls => "the group stalls",
            Kind::ReassignmentStalls => "a reassignment stalls",
        })
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Failure {
    pub(super) kind: Kind,
    pub(super) detail: String,
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.kind, self.detail)
    }
}

impl std::error::Error for Failure {}

/// What one run of a schedule has shown.
#[derive(Clone, Debug, Default)]
pub(super) struct Outcome {
    /// The first failure of each kind.
    pub(super) failures: Vec<Failure>,
    pub(super) excuses: BTreeSet<Excuse>,
    /// Why the run could not be carried out to its end. The failures until then still count.
    pub(super) error: Option<String>,
    /// The directory with the logs, if it was kept.
    pub(super) logs: Option<PathBuf>,
}

impl Outcome {
    pub(super) fn has_passed(&self) -> bool {
        self.failures.is_empty() && self.error.is_none()
    }

    pub(super) fn failure(&self, kind: Kind) -> Option<&Failure> {
        self.failures.iter().find(|failure| failure.kind == kind)
    }

    /// Notes why a part of the run has ended early: a [`Failure`], or an error of the run itself.
    pub(super) fn note(&mut self, ended: anyhow::Result<()>) {
        match ended.map_err(anyhow::Error::downcast::<Failure>) {
            Ok(()) => {}
            Err(Ok(failure)) => self.add([failure]),
            Err(Err(error)) => _ = self.error.get_or_insert(format!("{error:#}")),
        }
    }

    pub(super) fn add(&mut self, failures: impl IntoIterator<Item = Failure>) {
        self.failures.extend(failures);
        self.failures.sort_by_key(|failure| failure.kind);
        self.failures.dedup_by_key(|failure| failure.kind);
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut parts = Vec::from_iter(self.failures.iter().map(Failure::to_string));
        parts.extend(self.error.iter().map(|error| format!("not carried out: {error}")));
        f.write_str(&if parts.is_empty() { "ok".to_owned() } else { parts.join("; ") })
    }
}
