//! The usual causes of a failure, each with its remedy. The fault and the observed requests determine the cause.

use bellwether_wire::ApiKey;

use super::fault::SweepFault;
use super::schedule::Schedule;
use crate::application::{Finding, FindingKind};

/// Why a test most likely failed. Schedules with the same cause are reported once.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Cause {
    /// Its id, such as `redelivery`.
    pub id: &'static str,
    /// What usually helps.
    pub remedy: &'static str,
    /// The page of the manual that shows the situation.
    pub recipe: &'static str,
}

const RETRIED_WRITE: Cause = Cause {
    id: "retried-write",
    remedy: "A send that fails may have been written. Set enable.idempotence=true, and leave retries to the producer.",
    recipe: "docs/recipes.md#an-acknowledgement-is-lost",
};
const FAILED_WRITE: Cause = Cause {
    id: "failed-write",
    remedy: "Read the result of every send. Commit or confirm its input only when it has succeeded, and try again if not.",
    recipe: "docs/recipes.md#too-few-replicas-are-in-sync",
};
const UNREPLICATED: Cause = Cause {
    id: "unreplicated",
    remedy: "Set acks=all, on a topic with min.insync.replicas=2.",
    recipe: "docs/recipes.md#the-leader-is-cut-off-from-the-cluster",
};
const UNCLEAN: Cause = Cause {
    id: "unclean-election",
    remedy: "No client can prevent this loss. Keep unclean.leader.election.enable=false, and do not elect uncleanly by hand.",
    recipe: "docs/recipes.md#a-stale-replica-becomes-leader",
};
const REDELIVERY: Cause = Cause {
    id: "redelivery",
    remedy: "Records come again until their offset is committed. Make processing idempotent, or store its results and \
             the offset in one transaction.",
    recipe: "docs/recipes.md#the-group-rebalances-in-the-middle-of-a-batch",
};
const EARLY_COMMIT: Cause = Cause {
    id: "early-commit",
    remedy: "Commit an offset only after its record's work is done, and its writes are acknowledged.",
    recipe: "docs/recipes.md#the-response-to-an-offset-commit-is-lost",
};
const UNACCEPTED: Cause = Cause {
    id: "unaccepted",
    remedy: "In a share group, a record comes again until its accept is stored. Make processing idempotent, and accept a \
             record only when its work is done.",
    recipe: "docs/recipes.md#the-lock-of-a-record-expires",
};
const FAILED_COMMIT: Cause = Cause {
    id: "failed-commit",
    remedy: "A commit can fail, and may have taken effect all the same. Keep polling: the consumer joins again by itself.",
    recipe: "docs/recipes.md#the-group-coordinator-moves",
};
const ABORTED: Cause = Cause {
    id: "aborted-transaction",
    remedy: "Commit the input's offsets in the transaction, and read with read_committed. After an abort, go back to the \
             committed offsets; after a fatal error, create a new producer.",
    recipe: "docs/recipes.md#a-transaction-times-out",
};
const PASSING_ERROR: Cause = Cause {
    id: "passing-error",
    remedy: "This fault passes. Let the client retry, and give it enough time.",
    recipe: "docs/recipes.md#half-of-all-requests-fail",
};

impl Cause {
    pub(super) fn of(schedule: &Schedule, findings: &[Finding], has_transactions: bool) -> Cause {
        let has = |kind| findings.iter().any(|finding| finding.kind == kind);
        let Some((fault, api)) = schedule.0.last().map(|(point, fault)| (*fault, point.series.api())) else {
            return PASSING_ERROR;
        };
        match (fault, api) {
            _ if has(FindingKind::AppendedTwice) => RETRIED_WRITE,
            (SweepFault::LeaderDies, _) => UNREPLICATED,
            (SweepFault::UncleanElection, _) => UNCLEAN,
            (_, ApiKey::ShareFetch | ApiKey::ShareAcknowledge) => UNACCEPTED,
            _ if has_transactions => ABORTED,
            (SweepFault::Refused, _) => FAILED_WRITE,
            (SweepFault::KillAfter, ApiKey::OffsetCommit) => EARLY_COMMIT,
            _ if has(FindingKind::DeliveredTwice) => REDELIVERY,
            (SweepFault::KillBefore | SweepFault::KillAfter, _) => EARLY_COMMIT,
            (SweepFault::SessionEnds | SweepFault::Rebalance, _) | (_, ApiKey::OffsetCommit) => FAILED_COMMIT,
            (_, ApiKey::Produce) => FAILED_WRITE,
            _ => PASSING_ERROR,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_recipe_exists() {
        let page = include_str!("../../../docs/recipes.md");
        let headings = page.lines().filter_map(|line| line.strip_prefix("### "));
        let links: Vec<_> =
            headings.map(|text| format!("docs/recipes.md#{}", text.to_lowercase().replace(' ', "-"))).collect();
        for cause in [
            RETRIED_WRITE,
            FAILED_WRITE,
            UNREPLICATED,
            UNCLEAN,
            REDELIVERY,
            EARLY_COMMIT,
            UNACCEPTED,
            FAILED_COMMIT,
            ABORTED,
            PASSING_ERROR,
        ] {
            assert!(links.iter().any(|link| link == cause.recipe), "{}", cause.recipe);
        }
    }
}
