//! Judges where records are stored and for how long: ephemeral disks, racks and retention.

use bellwether_model::guarantees::advice::{self, Anomaly, Log};

use super::Judge;
use super::findings::{Problem, present};
use crate::checks::{Check, SAFE};
use crate::claim::Claim;
use crate::clients::Client;
use crate::found::{Cluster, Config, Topic};
use crate::place::{Place, printable};
use crate::storage::{self, Racks};

impl<'a> Judge<'a> {
    pub(super) fn ephemeral_storage(&mut self, cluster: &'a Cluster) {
        let Some(place) = &cluster.ephemeral else { return };
        self.add_hazard(
            Check::EphemeralStorage,
            Anomaly::Lost(Log::Topic),
            &cluster.name,
            place,
            Wording {
                consequence: "All records are lost if the brokers' pods are replaced together",
                cause: "ephemeral storage".to_owned(),
                fix: "give the brokers persistent volumes",
            },
        );
    }

    /// Judges the cleanup policy of `__consumer_offsets`.
    pub(super) fn offsets_cleanup(&mut self, topic: &'a Topic) {
        let Some(policy) = storage::deleting_policy(&topic.config.entries) else { return };
        let place = policy.place().unwrap_or(&topic.config.place);
        self.add_hazard(
            Check::OffsetsCleanup,
            Anomaly::Lost(Log::Offsets),
            &topic.name,
            place,
            Wording {
                consequence: "Retention can delete a committed offset",
                cause: present(&topic.config, policy),
                fix: "set cleanup.policy=compact",
            },
        );
    }

    /// Most topics are meant to expire, so this is reported only if a group must miss no record.
    pub(super) fn short_retention(&mut self, name: &str, config: &Config) {
        let Some(entry) = storage::short_retention(&config.entries) else { return };
        if self.is_required(Anomaly::Missed) {
            let message = format!(
                "A group that falls behind misses the records that retention deletes, and {} has {}.",
                printable(name),
                present(config, entry)
            );
            self.findings.remark(Check::Retention, entry.place().unwrap_or(&config.place), message, None);
        }
    }

    /// Says so if one rack has more of a new topic's replicas than may crash together. `brokers` are those of one cluster.
    pub(super) fn racks(&mut self, brokers: &[&Cluster], topic: advice::Topic, elr: bool) {
        let (Some(count), Some(first)) = (storage::count_racks(brokers), brokers.first()) else { return };
        let racks = Racks::striped(count, topic.replicas);
        let all_flush = brokers.iter().all(|broker| storage::flushes(&broker.config.entries) == Some(true));
        // With no crash to spare, other findings already name the cause.
        let survived = topic.survived_crashes(elr);
        if all_flush || survived == 0 || racks.largest_share <= survived {
            return;
        }
        let message = format!(
            "An acknowledged record may be lost if a rack loses power, because {} has {} of a partition's {} replicas \
             in one rack.",
            printable(&first.name),
            racks.largest_share,
            topic.replicas
        );
        let place = storage::rack_of(first).and_then(|rack| rack.place()).unwrap_or(&first.config.place);
        self.findings.remark(Check::RackLoss, place, message, None);
    }

    fn add_hazard(&mut self, check: Check, anomaly: Anomaly, subject: &'a str, place: &Place, wording: Wording) {
        let Wording { consequence, cause, fix } = wording;
        self.findings.add(Problem {
            check,
            severity: self.severity(check, anomaly),
            claim: Claim { client: Client::Java, setup: SAFE, anomaly },
            subject,
            place: place.clone(),
            consequence,
            setting: cause.clone(),
            cause,
            fix: Some(fix.to_owned()),
        });
    }
}

/// The texts of a [`Problem`].
struct Wording {
    consequence: &'static str,
    cause: String,
    fix: &'static str,
}
