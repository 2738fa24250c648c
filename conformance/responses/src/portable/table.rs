//! The scripts that can be played to any cluster, and their steps that depend on the recorded cluster.
//!
//! Steps that name anything outside the script are not listed here: [`super::plan`] leaves them out by itself. Nor are
//! the incorrect requests that [`super::correct`] recognises.

use super::Requirement;
use crate::recording::Recording;
use crate::script::Script;
use crate::{EARLIER, REFERENCE, archive};

/// A script of `scripts/one/`, with its recordings.
#[derive(Debug)]
pub struct PortableScript {
    /// The file's name, such as `fetch_limits`.
    pub name: &'static str,
    /// What the cluster must offer.
    pub needs: &'static [Requirement],
    /// The steps that are not sent, each identified by the beginning of its sentence.
    pub(super) without: &'static [&'static str],
    /// The steps that no correct client sends, but whose effect later steps need.
    pub(super) incorrect: &'static [&'static str],
    /// The script ends before this step.
    pub(super) before: Option<&'static str>,
    /// The steps that need a new assignment soon after the last one.
    pub(super) reassigning: &'static [&'static str],
}

impl PortableScript {
    const fn needs(self, needs: &'static [Requirement]) -> PortableScript {
        PortableScript { needs, ..self }
    }

    const fn without(self, without: &'static [&'static str]) -> PortableScript {
        PortableScript { without, ..self }
    }

    const fn incorrect(self, incorrect: &'static [&'static str]) -> PortableScript {
        PortableScript { incorrect, ..self }
    }

    const fn before(self, step: &'static str) -> PortableScript {
        PortableScript { before: Some(step), ..self }
    }

    const fn reassigning(self, reassigning: &'static [&'static str]) -> PortableScript {
        PortableScript { reassigning, ..self }
    }

    /// Whether the script needs CreateTopics.
    pub fn creates_topics(&self) -> bool {
        archive::text(&format!("scripts/one/{}.yaml", self.name)).contains("CreateTopics")
    }

    /// Whether the script deletes topics.
    pub fn deletes_topics(&self) -> bool {
        archive::text(&format!("scripts/one/{}.yaml", self.name)).contains("DeleteTopics")
    }

    /// The whole script, with the steps that are not sent.
    pub fn script(&self) -> Result<Script, String> {
        archive::script(&format!("one/{}", self.name))
    }

    /// The responses of the reference version, and those of an earlier one where they differ.
    pub(super) fn recordings(&self) -> Result<[Recording; 2], String> {
        let name = format!("one/{}", self.name);
        Ok([archive::recording(REFERENCE, &name)?, archive::recording(EARLIER, &name)?])
    }
}

const fn script(name: &'static str) -> PortableScript {
    PortableScript { name, needs: &[], without: &[], incorrect: &[], before: None, reassigning: &[] }
}

const GROUPS: &[Requirement] = &[Requirement::Groups];
const CONSUMERS: &[Requirement] = &[Requirement::Groups, Requirement::ConsumerProtocol];
const KIP_890: &[Requirement] = &[Requirement::Transactions, Requirement::Kip890];

/// The scripts, with the longest waits first. Unless a comment gives another reason, a step is left out because no
/// response to it can harm a client: no correct client sends that request or one that it depends on, or no client depends
/// on Kafka's choice.
pub const SCRIPTS: &[PortableScript] = &[
    // The limits on session timeouts are settings, and Kafka does not always keep the group of a refused member. The
    // other steps are too slow: by default, each takes 3 s to form a group.
    script("join_group").needs(GROUPS).without(&[
        "A session may not be too short",
        "Nor too long",
        "A refused member leaves",
        "An empty name of an instance",
        "A name of an instance that",
        "A group may have any name",
        "A consumer's metadata need not",
        "Metadata may be empty",
        "What the coordinator knows",
        "The first member needs a protocol",
        "And a type of protocol",
        "The member itself cannot change",
        "Negative timeouts",
    ]),
    // An empty group without offsets may be removed at any time.
    script("leave_group").needs(GROUPS).without(&[
        "What is left of all these groups",
        "Nor can nobody",
        "Nobody leaves if",
    ]),
    script("fetch_waits").without(&[
        "It wants more than its limits allow",
        "Nor for less than zero",
        "Less than no time",
    ]),
    script("classic_groups").needs(GROUPS).without(&[
        "Nor one of a later generation",
        "Another type of protocol",
        "Another protocol",
        "Version 5 must name",
        "An instance that is not static",
        "A heartbeat of nobody",
        "A heartbeat of a later",
        "A heartbeat of no generation",
        "A heartbeat with an instance",
    ]),
    script("static_members").needs(GROUPS).without(&["Without its instance"]),
    // The maximum size of an offset's metadata is a setting.
    script("offset_commit").needs(GROUPS).without(&[
        "Metadata of 4096",
        "One more is too",
        "The others are committed",
        "A refusal is for every",
        "Topics and partitions that are named twice",
        "The last one counts",
        "Nothing to commit",
        "A topic without partitions",
        "An offset may be negative",
        "Both are kept",
        "A member id without a generation",
        "A later one as well",
        "The member without its generation",
    ]),
    script("offset_delete")
        .needs(GROUPS)
        .without(&[
            "Partitions that are not there",
            "Nothing to delete",
            "A topic without partitions",
            "What is named twice",
        ])
        .before("A consumer joins the group"),
    script("offset_fetch").needs(GROUPS).without(&["No group", "No partitions", "A member epoch without a group"]),
    script("consumer_group_heartbeat")
        .needs(CONSUMERS)
        .reassigning(&["A second member waits", "A subscription changes", "The first gets all"])
        .without(&["An assignor without a name", "A later epoch is fenced", "Meanwhile it cannot go on"]),
    script("consumer_group_describe").needs(CONSUMERS).without(&[
        "Nothing is described",
        "With another epoch it is told so",
        "A member without an epoch",
        "The classic protocol's heartbeat",
        "Nor does its SyncGroup",
    ]),
    script("txn_init")
        .needs(KIP_890)
        .without(&["A timeout above the maximum", "A later epoch"])
        .before("The level that it has"),
    script("txn_end")
        .needs(KIP_890)
        .before("Two producers")
        .without(&[
            "A commit with no producer id",
            "An abort with no producer id",
            "A commit with a later epoch",
            "An abort with a later epoch",
            "A commit without a transaction",
            "They commit with a later epoch",
            "They abort with a later epoch",
            "The commit is repeated with the other",
            "The abort is repeated with the other",
            "The commit of version",
            "The abort of version",
            "A commit with an epoch two ahead",
            "An abort with an epoch two ahead",
            "A commit with the next epoch",
        ])
        .incorrect(&["An abort with the next epoch"]),
    script("txn_late").needs(&[Requirement::Transactions]).without(&["The next sequence number is refused outside"]),
    script("txn_older_end").needs(&[Requirement::Transactions]),
    script("txn_older_read").needs(&[Requirement::Transactions]),
    script("txn_older_offsets").needs(&[Requirement::Groups, Requirement::Transactions]),
    script("txn_read").needs(KIP_890),
    script("txn_produce")
        .needs(KIP_890)
        .without(&[
            "A record cannot be verified without",
            "The transactional id of another",
            "A later epoch",
            "Two producers in one",
            "Two epochs in one",
            "The same without a transactional id",
            "The same in a later epoch",
        ])
        .before("Verification is switched off")
        .incorrect(&["An open transaction is not verified", "A record with acks="]),
    script("txn_offsets")
        .needs(&[Requirement::Groups, Requirement::Transactions, Requirement::Kip890])
        .without(&[
            "Too much metadata",
            "An offset with no producer id",
            "An offset with a later epoch",
            "No topics",
            "A later epoch during",
        ])
        .incorrect(&["A negative offset"]),
    script("fetch_order"),
    script("fetch_errors").without(&["A leader epoch below all others", "What was read last", "An offset below zero"]),
    script("fetch_limits").without(&["And with one below zero", "Less than nothing"]),
    script("fetch_records").without(&[
        "Without topics",
        "A topic without partitions",
        "The same partition twice",
        "A cluster and a rack",
        "Directories and high watermarks",
    ]),
    script("fetch_sessions").before("A session by names").without(&[
        "An epoch that is yet to come",
        "An epoch below the last",
        "No session, but an epoch",
        "A session without partitions",
    ]),
    script("list_offsets").without(&["No topics", "A topic without partitions"]),
    script("offset_for_leader_epoch").without(&[
        "An epoch below all",
        "An epoch far below",
        "The same partition twice",
        "A topic without partitions",
        "No topics",
        "For debugging",
    ]),
    script("delete_records").without(&[
        "Less than minus one",
        "The same partition twice",
        "The same topic twice",
        "No topics",
        "A topic without partitions",
    ]),
    script("produce"),
    script("produce_requests")
        .without(&[
            "A negative partition",
            "A partition that does not exist, with a bad",
            "No topics",
            "A topic without partitions",
            "Three partitions, and one batch has",
            "Three partitions, and one batch is transactional",
            "The same",
            "No time to wait",
            "A negative time to wait",
            "The answer says where",
        ])
        .incorrect(&["Nobody acknowledges a gap"]),
    script("produce_sequences").without(&[
        "A batch that begins with a duplicate",
        "The last two of them",
        "The first two of them",
        "The same numbers with other values",
        "The largest",
        "An epoch below",
        "An unknown producer",
        "The record before its first",
        "The one after it",
        "After ",
        "A batch over the largest",
        "It ",
        "A producer without an epoch",
        "The same number again",
        "A wrong number",
        "What is known",
        "All that there is",
        "A duplicate of what was",
        "The next one after what was",
        "A gap after what was",
    ]),
    script("produce_times")
        .without(&["The smallest time", "The header names", "The time of the append, set"])
        .incorrect(&["A record before 1970"]),
    script("produce_batches")
        .without(&[
            "A byte behind",
            "Eleven bytes behind",
            "A second batch",
            "The front of a second",
            "A leader epoch",
            "A negative",
            "A producer that sets",
            "A delete horizon",
            "A bit of the attributes",
            "The sign of the attributes",
            "All bits of the attributes",
            "The smallest producer",
            "A sequence without",
            "An epoch without",
            "A plain batch in a request",
            "As large as is allowed, with",
        ])
        .before("A topic, kept"),
    script("init_producer_id").without(&[
        "A negative id",
        "A negative epoch",
        "Two-phase commit",
        "A prepared transaction",
    ]),
    script("find_coordinator").needs(GROUPS).without(&["Nobody is asked for"]),
    // Whether a request for metadata creates topics is a setting.
    script("metadata").before("A topic that is not there is created").without(&[
        "The same topic twice",
        "The same id twice",
        "A topic by its id, and another",
    ]),
    script("create_partitions")
        .without(&["As many partitions as there are", "No topics"])
        .before("One new partition with its broker"),
    script("delete_topics").without(&[
        "No topic is named",
        "A topic that is named three times",
        "Only the topic that was named",
    ]),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_script_has_a_recording_and_the_steps_that_it_names() {
        for portable in SCRIPTS {
            assert!(!portable.recordings().unwrap()[0].is_empty(), "{}", portable.name);
            let script = portable.script().unwrap();
            for named in
                [portable.without, portable.incorrect, portable.reassigning].concat().iter().chain(&portable.before)
            {
                assert!(script.asks().any(|ask| ask.sentence.starts_with(named)), "{}: {named}", portable.name);
            }
        }
    }
}
