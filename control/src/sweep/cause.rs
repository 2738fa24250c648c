//! What can go wrong in a run, and the causes that a diagnosis can name, each with its remedy.

/// What went wrong, the worst first. More kinds may be added.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub enum FailureKind {
    /// A record or a write is missing, and nothing will make up for it.
    Lost,
    /// The application has work left, and does not do it.
    Stalled,
    /// Records were written in another order than they were sent.
    Reordered,
    /// Work was done more than once.
    Repeated,
    /// The wire does not show what went wrong.
    #[default]
    Unknown,
}

impl FailureKind {
    /// Its name in a report.
    pub fn words(self) -> &'static str {
        match self {
            FailureKind::Lost => "lost",
            FailureKind::Stalled => "stalled",
            FailureKind::Reordered => "reordered",
            FailureKind::Repeated => "repeated",
            FailureKind::Unknown => "unknown",
        }
    }
}

/// Why a test failed, as far as the wire shows. Schedules with the same kind of failure and the same cause are reported
/// once.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Cause {
    /// Its id, such as `redelivery`. More ids may be added.
    pub id: &'static str,
    /// What helps. Empty if the evidence suggests nothing.
    pub remedy: &'static str,
    /// The page of the manual that shows the situation.
    pub recipe: &'static str,
}

impl Default for Cause {
    fn default() -> Cause {
        UNKNOWN
    }
}

macro_rules! causes {
    ($($name:ident $id:literal $recipe:literal $remedy:literal;)*) => {
        $(pub(super) const $name: Cause = Cause { id: $id, remedy: $remedy, recipe: concat!("docs/", $recipe) };)*
        #[cfg(test)]
        const ALL: &[Cause] = &[$($name),*];
    };
}

causes! {
    UNKNOWN "unknown" "sweep.md#the-diagnosis" "";
    UNREPLICATED "unreplicated" "recipes.md#the-leader-is-cut-off-from-the-cluster"
        "Set acks=all, on a topic with min.insync.replicas=2.";
    UNCLEAN "unclean-election" "recipes.md#a-stale-replica-becomes-leader"
        "No client can prevent this loss. Keep unclean.leader.election.enable=false, and do not elect uncleanly by hand.";
    FAILED_WRITE "failed-write" "recipes.md#too-few-replicas-are-in-sync"
        "Read the result of every send. Commit or confirm its input only when it has succeeded, and try again if not.";
    PARTIAL_TRANSACTION "partial-transaction" "recipes.md#a-transaction-times-out"
        "Wait for each send before you commit the transaction. If one has failed, abort, and go back to the committed \
         offsets.";
    ABORTED "aborted-transaction" "recipes.md#a-transaction-times-out"
        "After a transaction has failed, do its work again: go back to the committed offsets, or send its records \
         again. After a fatal error, create a new producer or exit.";
    EARLY_COMMIT "early-commit" "recipes.md#the-response-to-an-offset-commit-is-lost"
        "Commit an offset only after its record's work is done, and its writes are acknowledged.";
    MARKED_EARLY "early-commit" "databases.md#an-outbox"
        "Mark a row as sent or a record as seen, or store an offset, only after the work is done and its writes are \
         acknowledged.";
    OFFSET_RESET "offset-reset" "recipes.md#committed-offsets-expire"
        "Set auto.offset.reset=earliest, so that a group without a committed offset skips nothing.";
    FAILED_REQUEST "failed-request" "databases.md#an-idempotent-write"
        "Go on to the next record only when each request has succeeded. Try again if one has not, and make it idempotent.";
    REGISTRY_FAILURE "registry-failure" "sweep.md#the-schema-registry"
        "A serializer or deserializer also fails when the Schema Registry does. Do not skip the record as malformed: try \
         it again, or exit with an error before its offset is committed.";
    OFFSET_APART "offset-apart" "databases.md#the-offset-in-the-same-transaction"
        "Store the result and its offset in one transaction of the database, and after any error start from that offset.";
    OFFSETS_OUTSIDE "offsets-outside-transaction" "recipes.md#a-transaction-times-out"
        "Send the input's offsets to the transaction that writes the results, and commit them in no other way.";
    WRITES_OUTSIDE "writes-outside-transaction" "recipes.md#a-transaction-times-out"
        "Write the results with the producer whose transaction commits the input's offsets.";
    REDELIVERY "redelivery" "recipes.md#the-group-rebalances-in-the-middle-of-a-batch"
        "Records come again until their offset is committed. Make processing idempotent, or store its results and the \
         offset in one transaction.";
    NO_COMMIT_ON_REVOCATION "no-commit-on-revocation" "recipes.md#the-group-rebalances-in-the-middle-of-a-batch"
        "Commit the processed offsets when partitions are revoked. Only idempotent processing also survives a crash.";
    UNACCEPTED "unaccepted" "recipes.md#the-lock-of-a-record-expires"
        "In a share group, a record comes again until its accept is stored. Make processing idempotent, and accept a \
         record only when its work is done.";
    RETRIED_WRITE "retried-write" "recipes.md#an-acknowledgement-is-lost"
        "A send that fails may have been written. Make the producer idempotent, and leave retries to it. If its client \
         has no such setting, give each record an id by which its readers drop copies.";
    RESENT_WRITE "resent-write" "recipes.md#a-send-fails-after-the-write"
        "Idempotence covers only the producer's own retries. Send again only what has failed for certain, or give each \
         record an id by which its readers drop copies.";
    RETRIED_REQUEST "retried-request" "databases.md#an-idempotent-write"
        "A request without a reply may have taken effect. Give it a key that stays the same in each attempt, so that \
         the service ignores the copy.";
    ZOMBIE "zombie" "databases.md#the-offset-in-the-same-transaction"
        "A paused instance goes on with its old records. Let the store refuse them: by a unique key, by updating the \
         offset only if it has its old value, or by a Kafka transaction that includes the offsets.";
    READ_UNCOMMITTED "read-uncommitted" "recipes.md#a-transaction-times-out"
        "Read with isolation.level=read_committed.";
    LATE_RETRY "late-retry" "recipes.md#a-send-fails-after-the-write"
        "Repeat a failed send before any later record of its partition. If the client has an idempotent producer, its \
         own retries keep the order.";
    BROKEN_PRODUCER "broken-producer" "recipes.md#a-transaction-times-out"
        "No retry can succeed with this producer. Create a new one and go back to the committed offsets, or exit with \
         an error so that the application is started again.";
    FAILED_COMMIT "failed-commit" "recipes.md#the-group-coordinator-moves"
        "A commit can fail, and may have taken effect all the same. Catch its error and keep polling: the consumer \
         joins again by itself.";
    UNREPEATED_COMMIT "unrepeated-commit" "recipes.md#the-group-coordinator-moves"
        "Repeat a commit that has failed. If the next record's commit is soon enough, let the test wait for results \
         instead of commits.";
    OPEN_TRANSACTION "open-transaction" "recipes.md#a-transaction-times-out"
        "Commit or abort each transaction, also after an error. Readers with read_committed wait for it.";
    STOPPED "stopped" "sweep.md#the-diagnosis"
        "After an error, try the record again, or exit with an error so that the application is started again. If it \
         does retry after a long backoff, shorten that in the test. If its output shows no error, look in a stack \
         dump for where it or its client waits.";
    LONG_TIMER "long-timer" "sweep.md#leases-and-backoffs"
        "If a lease or a backoff is longer than the run, shorten it to about a second in the test. If the test still \
         fails, nothing takes the work up again.";
    CRASH_LOOP "crash-loop" "sweep.md#the-diagnosis" "";
    PASSING_ERROR "passing-error" "recipes.md#half-of-all-requests-fail"
        "This fault passes. Let the client retry, and give it enough time.";
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_cause_is_in_the_manual_and_so_is_its_recipe() {
        let read = |page| std::fs::read_to_string(format!("{}/../{page}", env!("CARGO_MANIFEST_DIR"))).unwrap();
        for cause in ALL {
            let (page, anchor) = cause.recipe.split_once('#').unwrap();
            let is_it = |line: &str| line.trim_start_matches(['#', ' ']).to_lowercase().replace(' ', "-") == anchor;
            assert!(read(page).lines().any(is_it), "{}", cause.recipe);
            assert!(read("docs/sweep.md").contains(&format!("`{}`", cause.id)), "{}", cause.id);
        }
    }
}
