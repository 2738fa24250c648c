//! Which scripts can be played to any cluster, and which of their steps depend on the recorded one.
//!
//! Steps that name anything outside the script are not listed here: [`super::plan`] leaves them out by itself.

use super::Need;
use crate::recording::Recording;
use crate::script::Script;

/// A script of `scripts/one/`, with its recordings.
#[derive(Debug)]
#[non_exhaustive]
pub struct Portable {
    /// The file's name, such as `fetch_limits`.
    pub name: &'static str,
    /// What the cluster must offer.
    pub needs: &'static [Need],
    text: &'static str,
    recorded: [&'static str; 2],
    /// The beginnings of the sentences of steps that are not sent.
    pub(super) without: &'static [&'static str],
    /// The script ends before this step.
    pub(super) before: Option<&'static str>,
}

impl Portable {
    const fn needs(self, needs: &'static [Need]) -> Portable {
        Portable { needs, ..self }
    }

    const fn without(self, without: &'static [&'static str]) -> Portable {
        Portable { without, ..self }
    }

    const fn before(self, step: &'static str) -> Portable {
        Portable { before: Some(step), ..self }
    }

    /// Whether it needs CreateTopics.
    pub fn creates_topics(&self) -> bool {
        self.text.contains("CreateTopics")
    }

    pub(super) fn script(&self) -> Result<Script, String> {
        Script::parse(self.name, self.text)
    }

    /// The answers of the reference version, and those of the newest where they differ.
    pub(super) fn recordings(&self) -> Result<[Recording; 2], String> {
        Ok([Recording::parse(self.recorded[0])?, Recording::parse(self.recorded[1])?])
    }
}

/// With `newest`, Kafka 4.4.0 has a recording of its own.
macro_rules! script {
    ($name:literal) => {
        script!($name, "")
    };
    ($name:literal, newest) => {
        script!($name, include_str!(concat!("../../recorded/4.4.0/one/", $name, ".yaml")))
    };
    ($name:literal, $newest:expr) => {
        Portable {
            name: $name,
            needs: &[],
            text: include_str!(concat!("../../scripts/one/", $name, ".yaml")),
            recorded: [include_str!(concat!("../../recorded/4.1.2/one/", $name, ".yaml")), $newest],
            without: &[],
            before: None,
        }
    };
}

const GROUPS: &[Need] = &[Need::Groups];
const CONSUMERS: &[Need] = &[Need::Groups, Need::ConsumerProtocol];
const KIP_890: &[Need] = &[Need::Transactions, Need::Kip890];

/// The scripts. Those that wait longest come first. Unless a comment gives another reason, a step is left out because
/// no answer to it can harm a client: none sends that request, or none depends on Kafka's choice.
pub const SCRIPTS: &[Portable] = &[
    // The limits of a session are settings, and Kafka does not always keep the group of a refused member. By default,
    // each of the other steps takes 3 s to form a group.
    script!("join_group").needs(GROUPS).without(&[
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
    script!("leave_group").needs(GROUPS),
    script!("fetch_waits").without(&["It wants more than its limits allow"]),
    script!("classic_groups").needs(GROUPS),
    script!("static_members").needs(GROUPS),
    // The size of the metadata is a setting.
    script!("offset_commit", newest).needs(GROUPS).without(&[
        "Metadata of 4096",
        "One more is too",
        "The others are committed",
        "A refusal is for every",
    ]),
    script!("offset_delete", newest)
        .needs(GROUPS)
        .without(&["Partitions that are not there"])
        .before("A consumer joins the group"),
    script!("offset_fetch", newest).needs(GROUPS),
    script!("consumer_group_heartbeat", newest).needs(CONSUMERS),
    script!("consumer_group_describe", newest).needs(CONSUMERS),
    script!("txn_init").needs(KIP_890).without(&["A timeout above the maximum"]).before("The level that it has"),
    script!("txn_end").needs(KIP_890).before("Two producers"),
    script!("txn_late").needs(&[Need::Transactions]),
    script!("txn_read").needs(KIP_890),
    script!("txn_produce")
        .needs(KIP_890)
        .without(&["A record cannot be verified without"])
        .before("Verification is switched off"),
    script!("txn_offsets").needs(&[Need::Groups, Need::Transactions, Need::Kip890]).without(&["Too much metadata"]),
    script!("fetch_order"),
    script!("fetch_errors").without(&["A leader epoch below all others", "What was read last"]),
    script!("fetch_limits"),
    script!("fetch_records").without(&["Without topics", "A topic without partitions"]),
    script!("fetch_sessions").before("A session by names"),
    script!("list_offsets"),
    script!("offset_for_leader_epoch").without(&["An epoch below all"]),
    script!("delete_records"),
    script!("produce"),
    script!("produce_requests"),
    script!("produce_sequences"),
    script!("produce_times").without(&["The smallest time"]),
    script!("produce_batches"),
    script!("init_producer_id"),
    script!("find_coordinator").needs(GROUPS),
    // Whether a request for metadata creates topics is a setting.
    script!("metadata").before("A topic that is not there is created"),
    script!("create_partitions")
        .without(&["As many partitions as there are"])
        .before("One new partition with its broker"),
    script!("delete_topics"),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::suite::{NEWEST, recording};

    #[test]
    fn each_script_has_the_newest_recording_and_the_steps_that_it_names() {
        for portable in SCRIPTS {
            let newest = recording(NEWEST, &format!("one/{}", portable.name)).unwrap();
            assert_eq!(portable.recordings().unwrap()[1], newest, "{}", portable.name);
            let script = portable.script().unwrap();
            for named in portable.without.iter().chain(&portable.before) {
                assert!(script.asks().any(|ask| ask.sentence.starts_with(named)), "{}: {named}", portable.name);
            }
        }
    }
}
