//! The faults of a sweep, and the requests at which Kafka could cause each of them.

use bellwether_wire::{ApiKey, ResponseError};

use crate::requests::{Action, Deed, When, error_name};

/// One fault at one request.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) enum Blow {
    LostAnswer,
    Refused,
    SessionEnds,
    LockExpires,
    TransactionTimesOut,
    KillBefore,
    KillAfter,
    LeaderDies,
    Rebalance,
    Fenced,
    LostRequest,
    ErrorBefore,
    ErrorAfter,
    LeaderMoves,
    CoordinatorMoves,
    UncleanElection,
}

/// What a run knows when a request arrives, besides the request.
#[derive(Clone, Copy)]
pub(super) struct Circumstances {
    /// Leaders can move and die.
    pub is_replicated: bool,
    /// The nodes are in this process, so they can be stopped and their clocks can jump.
    pub is_local: bool,
    pub can_kill: bool,
    /// Records that were acknowledged with acks=all may be lost.
    pub may_be_unclean: bool,
    /// The sender is a member of a group, and that group has the classic protocol.
    pub is_member: bool,
    pub is_classic: bool,
}

impl Blow {
    /// In the order in which they are tried: those that find the most come first.
    pub const ALL: [(Blow, &str); 16] = [
        (Blow::LostAnswer, "lost-answer"),
        (Blow::Refused, "refused"),
        (Blow::SessionEnds, "session-ends"),
        (Blow::LockExpires, "lock-expires"),
        (Blow::TransactionTimesOut, "transaction-times-out"),
        (Blow::KillBefore, "kill-before"),
        (Blow::KillAfter, "kill-after"),
        (Blow::LeaderDies, "leader-dies"),
        (Blow::Rebalance, "rebalance"),
        (Blow::Fenced, "fenced"),
        (Blow::LostRequest, "lost-request"),
        (Blow::ErrorBefore, "error-before"),
        (Blow::ErrorAfter, "error-after"),
        (Blow::LeaderMoves, "leader-moves"),
        (Blow::CoordinatorMoves, "coordinator-moves"),
        (Blow::UncleanElection, "unclean-election"),
    ];

    pub fn name(self) -> &'static str {
        Blow::ALL.iter().find(|(own, _)| *own == self).map_or("", |(_, name)| name)
    }

    /// Whether it is tried at later requests of a kind too. The others end in the same retries wherever they strike.
    pub fn depends_on_progress(self) -> bool {
        self <= Blow::KillAfter
    }

    pub fn kills(self) -> bool {
        matches!(self, Blow::KillBefore | Blow::KillAfter)
    }

    /// Those that can strike a request. It is no point if there are none.
    pub fn all_for(deed: &Deed, at: Circumstances) -> Vec<Blow> {
        use ApiKey::*;
        let (api, waits_for_replicas) = (deed.api, deed.acks == Some(-1));
        let is_commit = matches!(api, OffsetCommit | TxnOffsetCommit);
        let writes = is_commit || deed.acknowledges || matches!(api, Produce | EndTxn);
        let in_transaction = deed.transaction.is_some() && writes;
        let is_part = matches!(api, AddPartitionsToTxn | AddOffsetsToTxn | InitProducerId);
        let joins = (deed.joins || api == SyncGroup) && !deed.members.is_empty();
        let applies = |blow: &Blow| match blow {
            Blow::LostAnswer => (writes && deed.acks != Some(0)) || is_part || joins || api == Fetch,
            Blow::LostRequest => writes,
            Blow::Refused => api == Produce,
            Blow::ErrorBefore => writes && !deed.acknowledges && deed.acks.is_none_or(|_| waits_for_replicas),
            Blow::ErrorAfter => api == OffsetCommit || waits_for_replicas,
            Blow::SessionEnds => (is_commit || api == Fetch) && at.is_member,
            Blow::Rebalance => (is_commit || api == Fetch) && at.is_member && at.is_classic,
            Blow::LockExpires => deed.acknowledges && at.is_local,
            Blow::TransactionTimesOut => in_transaction && at.is_local,
            Blow::Fenced => in_transaction && api != TxnOffsetCommit,
            Blow::KillBefore | Blow::KillAfter => writes && at.can_kill,
            Blow::LeaderMoves => api == Produce && at.is_replicated,
            Blow::LeaderDies => api == Produce && !waits_for_replicas && at.is_replicated && at.is_local,
            Blow::UncleanElection => waits_for_replicas && at.is_replicated && at.is_local && at.may_be_unclean,
            Blow::CoordinatorMoves => matches!(api, OffsetCommit | EndTxn) && at.is_replicated,
        };
        Blow::ALL.into_iter().map(|(blow, _)| blow).filter(applies).collect()
    }

    fn error(self, api: ApiKey) -> Option<ResponseError> {
        match (self, api) {
            (Blow::Refused, _) => Some(ResponseError::TopicAuthorizationFailed),
            (Blow::ErrorBefore, ApiKey::Produce) => Some(ResponseError::NotEnoughReplicas),
            (Blow::ErrorBefore, _) => Some(ResponseError::CoordinatorLoadInProgress),
            (Blow::ErrorAfter, ApiKey::Produce) => Some(ResponseError::RequestTimedOut),
            // A commit that was not replicated in time (`CoordinatorOperationExceptionHelper`).
            (Blow::ErrorAfter, _) => Some(ResponseError::CoordinatorNotAvailable),
            _ => None,
        }
    }

    /// What happens to the request itself.
    pub fn action(self, api: ApiKey) -> Option<Action> {
        let when = if self == Blow::ErrorAfter { When::After } else { When::Before };
        match self {
            Blow::LostRequest | Blow::KillBefore => Some(Action::Drop(When::Before)),
            Blow::LostAnswer | Blow::KillAfter => Some(Action::Drop(When::After)),
            _ => self.error(api).map(|error| Action::Error(error.code(), when)),
        }
    }

    /// The rest of a sentence that begins with the request.
    pub fn words(self, api: ApiKey) -> String {
        let error = self.error(api).map(|error| error_name(error.code())).unwrap_or_default();
        match (self, api == ApiKey::Fetch) {
            (Blow::LostAnswer, true) => "had records, but its answer was lost".into(),
            (Blow::SessionEnds, true) => {
                "had records, and the member's session ended before they were processed".into()
            }
            (Blow::Rebalance, true) => {
                "had records, and the group began to rebalance before they were processed".into()
            }
            (Blow::LostAnswer, _) => "took effect, but its answer was lost".into(),
            (Blow::LostRequest, _) => "was lost with its connection".into(),
            (Blow::Refused, _) => format!("was refused with {error}, which clients do not retry"),
            (Blow::ErrorBefore, _) => format!("failed with {error}"),
            (Blow::ErrorAfter, _) => format!("took effect, but was answered with {error}"),
            (Blow::SessionEnds, _) => "came after the member's session had ended".into(),
            (Blow::Rebalance, _) => "came when the group had begun to rebalance".into(),
            (Blow::LockExpires, _) => "came after the locks of its records had expired".into(),
            (Blow::TransactionTimesOut, _) => "came after the transaction had timed out".into(),
            (Blow::Fenced, _) => "came after another producer had taken over the transactional id".into(),
            (Blow::KillBefore, _) => "never arrived, because the application was killed".into(),
            (Blow::KillAfter, _) => "took effect, and the application was killed before the answer".into(),
            (Blow::LeaderMoves, _) => "came after the leader had moved".into(),
            (Blow::LeaderDies, _) => "was accepted by a leader that died before any follower had it".into(),
            (Blow::UncleanElection, _) => "was acknowledged, and then lost in an unclean election".into(),
            (Blow::CoordinatorMoves, _) => "came after the coordinator had moved".into(),
        }
    }
}
