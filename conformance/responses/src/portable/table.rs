//! The scripts that can be played to any cluster, and their steps that depend on the recorded cluster.
//!
//! Steps that name anything outside the script are not listed here: [`super::plan`] leaves them out by itself.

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

    pub(super) fn script(&self) -> Result<Script, String> {
        archive::script(&format!("one/{}", self.name))
    }

    /// The responses of the reference version, and those of an earlier one where they differ.
    pub(super) fn recordings(&self) -> Result<[Recording; 2], String> {
        let name = format!("one/{}", self.name);
        Ok([archive::recording(REFERENCE, &name)?, archive::recording(EARLIER, &name)?])
    }
}

const fn script(name: &'static str) -> PortableScript {
    PortableScript { name, needs: &[], without: &[], before: None, reassigning: &[] }
}

const GROUPS: &[Requirement] = &[Requirement::Groups];
const CONSUMERS: &[Requirement] = &[Requirement::Groups, Requirement::ConsumerProtocol];
const KIP_890: &[Requirement] = &[Requirement::Transactions, Requirement::Kip890];

/// The scripts, with the longest waits first. Unless a comment gives another reason, a step is left out because no
/// response to it can harm a client: no client sends that request, or no client depends on Kafka's choice.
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
    ]),
    // An empty group without offsets may be removed at any time.
    script("leave_group").needs(GROUPS).without(&["What is left of all these groups"]),
    script("fetch_waits").without(&["It wants more than its limits allow"]),
    script("classic_groups").needs(GROUPS),
    script("static_members").needs(GROUPS),
    // The maximum size of an offset's metadata is a setting.
    script("offset_commit").needs(GROUPS).without(&[
        "Metadata of 4096",
        "One more is too",
        "The others are committed",
        "A refusal is for every",
    ]),
    script("offset_delete")
        .needs(GROUPS)
        .without(&["Partitions that are not there"])
        .before("A consumer joins the group"),
    script("offset_fetch").needs(GROUPS).without(&["No group"]),
    script("consumer_group_heartbeat").needs(CONSUMERS).reassigning(&[
        "A second member waits",
        "A subscription changes",
        "The first gets all",
    ]),
    script("consumer_group_describe").needs(CONSUMERS),
    script("txn_init").needs(KIP_890).without(&["A timeout above the maximum"]).before("The level that it has"),
    script("txn_end").needs(KIP_890).before("Two producers"),
    script("txn_late").needs(&[Requirement::Transactions]),
    script("txn_read").needs(KIP_890),
    script("txn_produce")
        .needs(KIP_890)
        .without(&["A record cannot be verified without"])
        .before("Verification is switched off"),
    script("txn_offsets")
        .needs(&[Requirement::Groups, Requirement::Transactions, Requirement::Kip890])
        .without(&["Too much metadata"]),
    script("fetch_order"),
    script("fetch_errors").without(&["A leader epoch below all others", "What was read last"]),
    script("fetch_limits"),
    script("fetch_records").without(&["Without topics", "A topic without partitions"]),
    script("fetch_sessions").before("A session by names"),
    script("list_offsets"),
    script("offset_for_leader_epoch").without(&["An epoch below all"]),
    script("delete_records"),
    script("produce"),
    script("produce_requests"),
    script("produce_sequences"),
    script("produce_times").without(&["The smallest time"]),
    script("produce_batches"),
    script("init_producer_id"),
    script("find_coordinator").needs(GROUPS),
    // Whether a request for metadata creates topics is a setting.
    script("metadata").before("A topic that is not there is created"),
    script("create_partitions")
        .without(&["As many partitions as there are"])
        .before("One new partition with its broker"),
    script("delete_topics"),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_script_has_a_recording_and_the_steps_that_it_names() {
        for portable in SCRIPTS {
            assert!(!portable.recordings().unwrap()[0].is_empty(), "{}", portable.name);
            let script = portable.script().unwrap();
            for named in portable.without.iter().chain(&portable.before).chain(portable.reassigning) {
                assert!(script.asks().any(|ask| ask.sentence.starts_with(named)), "{}: {named}", portable.name);
            }
        }
    }
}
