//! What each model assumes in every bound. `model/deviations.md` says what can happen where an assumption is false.

use serde::Serialize;

use crate::check::MODELS;
use crate::{compaction, exactly_once, groups, quorum, replication, shares, transactions};

/// A simplification that no key of a bound removes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Assumption {
    /// The id of its deviation, as `bellwether spec` takes it.
    pub id: &'static str,
    /// One or two sentences.
    pub statement: &'static str,
}

/// The assumptions of the model with this name.
pub fn of(model: &str) -> impl Iterator<Item = &'static Assumption> {
    BY_MODELS.iter().filter(move |(models, _)| models.contains(&model)).flat_map(|(_, assumptions)| *assumptions)
}

const BY_MODELS: &[(&[&str], &[Assumption])] = &[
    (
        MODELS,
        &[Assumption {
            id: "model.no-clock",
            statement: "There is no clock: a timeout may expire at any moment, as often as the bound allows.",
        }],
    ),
    (
        &[replication::NAME, groups::NAME, transactions::NAME, exactly_once::NAME, shares::NAME, compaction::NAME],
        &[Assumption {
            id: "model.topics-stay",
            statement: "No topic is deleted, created again, or given more partitions.",
        }],
    ),
    (
        &[replication::NAME],
        &[
            Assumption {
                id: "model.one-controller",
                statement: "The controllers act as one, and never lose a decision that a broker has seen.",
            },
            Assumption {
                id: "model.fetch-is-one-step",
                statement: "A leader checks a fetch and records its offset in one step, except in Kafka's model \
                            around a re-election.",
            },
            Assumption {
                id: "model.answers-waiting",
                statement: "A leader that has missed a leader epoch fails its waiting acks=all requests, except in \
                            Kafka's model.",
            },
            Assumption {
                id: "model.reverts-within-the-isr",
                statement: "A reassignment is cancelled only if a remaining replica is in the ISR.",
            },
            Assumption {
                id: "model.caught-up-replicas",
                statement: "The high watermark need not wait for a replica that is outside the ISR and not proposed \
                            for it.",
            },
            Assumption {
                id: "model.high-watermark-step",
                statement: "The high watermark advances in a step of its own.",
            },
            Assumption {
                id: "model.eager-producers",
                statement: "A producer keeps its limit of batches in flight, and never gives two batches the same \
                            sequence number.",
            },
            Assumption {
                id: "model.first-batch-returns",
                statement: "If a batch overtakes its producer's first one, both went over one connection, and the \
                            first will be retried.",
            },
            Assumption {
                id: "model.no-assignment-order",
                statement: "Replicas have no order, so any candidate may be elected.",
            },
            Assumption { id: "model.one-partition", statement: "Other partitions do not affect this one." },
            Assumption {
                id: "model.offset-out-of-range",
                statement: "No follower falls behind the start of its leader's log.",
            },
            Assumption {
                id: "model.no-retry-alter-partition",
                statement: "A leader does not retry an ISR change after STALE_BROKER_EPOCH or NOT_CONTROLLER.",
            },
            Assumption {
                id: "model.no-producer-epochs",
                statement: "A producer keeps its id and epoch, and does not expire, as it soon can if its records \
                            have old timestamps.",
            },
            Assumption {
                id: "model.sends-are-not-late",
                statement: "A produce request arrives when it is sent, or never.",
            },
            Assumption {
                id: "model.consumers-ask-at-once",
                statement: "A consumer validates its position in each new leader epoch, and drops responses to \
                            earlier requests.",
            },
            Assumption {
                id: "model.resumes-at-once",
                statement: "A consumer that resumes has metadata as recent as its predecessor's.",
            },
            Assumption {
                id: "model.flushes-are-complete",
                statement: "With flush.messages=1, a broker has flushed every record that it has acknowledged or \
                            reported.",
            },
            Assumption {
                id: "model.no-retention",
                statement: "Deleting records makes no replica forget a producer, and a deleted record may be read \
                            again.",
            },
            Assumption { id: "model.no-compaction", statement: "The topic is not compacted." },
            Assumption { id: "model.elr-switch", statement: "Eligible leader replicas are never switched on or off." },
            Assumption {
                id: "model.registration-is-one-step",
                statement: "A broker that stops before it has learned its new broker epoch counts as crashed.",
            },
            Assumption {
                id: "model.kafkas-controller",
                statement: "The model of Kafka leaves out four known decisions of Kafka's controller.",
            },
        ],
    ),
    (
        &[groups::NAME, transactions::NAME, exactly_once::NAME, shares::NAME],
        &[
            Assumption {
                id: "model.durable-logs",
                statement: "No partition has an unclean election or loses a committed record.",
            },
            Assumption {
                id: "model.lost-stays-lost",
                statement: "A batch that a failover has lost never returns, except the latest one in the model of \
                            transactions.",
            },
            Assumption {
                id: "model.groups-one-coordinator",
                statement: "At most one deposed coordinator responds at a time. That of a group gets no new member, \
                            leave, commit or late request, and that of a transaction refuses at most one producer.",
            },
        ],
    ),
    (
        &[groups::NAME, exactly_once::NAME],
        &[
            Assumption {
                id: "model.groups-sent-and-handled",
                statement: "A client has at most one late request, which is never a JoinGroup.",
            },
            Assumption {
                id: "model.groups-one-answer",
                statement: "A client waits for one response at a time, and never retries a commit for a partition \
                            that it has given up.",
            },
            Assumption {
                id: "model.groups-member-ids",
                statement: "A removed classic member rejoins under its old member id, and its earlier requests are \
                            dropped.",
            },
            Assumption {
                id: "model.groups-eager",
                statement: "Classic clients are all eager or all cooperative, and offsets expire only in an empty \
                            group.",
            },
            Assumption {
                id: "model.groups-no-sync-timeout",
                statement: "Members that send no SyncGroup are removed one by one.",
            },
            Assumption {
                id: "model.groups-never-deleted",
                statement: "No request outlives its group, whose epochs start again when it is deleted or replaced.",
            },
            Assumption {
                id: "model.groups-late-sync",
                statement: "A late SyncGroup neither displaces a waiting one nor keeps a session alive.",
            },
            Assumption {
                id: "model.groups-one-protocol",
                statement: "All members use one group protocol, subscribe without patterns, and have a correct \
                            assignor.",
            },
        ],
    ),
    (
        &[transactions::NAME],
        &[Assumption {
            id: "model.txn-one-id",
            statement: "There is one transactional id, whose producers send one record at a time and are in no \
                            group.",
        }],
    ),
    (
        &[transactions::NAME, exactly_once::NAME],
        &[Assumption {
            id: "model.txn-nothing-expires",
            statement: "No transactional id expires, no record is deleted, and no late message or deposed \
                            coordinator outlasts a producer's expiry.",
        }],
    ),
    (
        &[exactly_once::NAME],
        &[
            Assumption {
                id: "model.eos-processes",
                statement: "Each process has its own transactional id and never restarts, no output or marker is \
                            late, and no producer id runs out of epochs.",
            },
            Assumption {
                id: "model.eos-transaction-log",
                statement: "The transaction coordinator commits each decision at once, and is silent once it is \
                            deposed.",
            },
            Assumption {
                id: "model.eos-group",
                statement: "Subscriptions never change, and only transactions change offsets.",
            },
        ],
    ),
    (
        &[quorum::NAME],
        &[
            Assumption {
                id: "model.quorum-nodes",
                statement: "All nodes belong to one cluster, know each other's addresses, and have disks that accept \
                            writes.",
            },
            Assumption {
                id: "model.quorum-changes",
                statement: "A snapshot arrives in one piece, and a static quorum never becomes dynamic.",
            },
        ],
    ),
    (
        &[shares::NAME],
        &[
            Assumption {
                id: "model.share-members",
                statement: "A member is in the group exactly while it has a share session, and acknowledges one \
                            record at a time.",
            },
            Assumption {
                id: "model.share-state",
                statement: "The stored state is never deleted, and no failover interrupts its initialisation or a \
                            reset.",
            },
            Assumption {
                id: "model.share-log",
                statement: "Every leader has the whole topic, which has no markers, no compaction and no dead-letter \
                            topic.",
            },
        ],
    ),
    (
        &[compaction::NAME],
        &[
            Assumption {
                id: "model.compaction-clean-elections",
                statement: "Every leader has all committed records, and a follower truncates before it copies.",
            },
            Assumption {
                id: "model.compaction-reports",
                statement: "Reports of cleanings and the removal bound arrive at once.",
            },
            Assumption {
                id: "model.compaction-records",
                statement: "A batch or a transaction has one record, and there is one transactional producer.",
            },
        ],
    ),
];
