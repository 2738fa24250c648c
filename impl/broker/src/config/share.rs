//! The settings of one share group, as the leaders of its partitions use them.

use std::collections::BTreeMap;

use bellwether_core::share::ShareSettings;
use bellwether_core::{ConfigResource, MetadataImage};

use super::Config;
use super::group::{DEAD_LETTERS, GroupSetting};

#[derive(Clone, Debug)]
pub(crate) struct GroupSettings {
    pub(crate) machine: ShareSettings,
    pub(crate) reset: Reset,
    /// `share.renew.acknowledge.enable`.
    pub(crate) renews: bool,
    /// The dead-letter topic, if the group has one and `share.version` allows it.
    pub(crate) dead_letters: Option<String>,
    /// `errors.deadletterqueue.copy.record.enable`.
    pub(crate) copies: bool,
}

/// `share.auto.offset.reset`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Reset {
    Earliest,
    Latest,
    /// The first record that is at most this many ms old.
    Ago(i64),
}

impl GroupSettings {
    pub(crate) fn of(config: &Config, image: &MetadataImage, group: &str) -> GroupSettings {
        let none = BTreeMap::new();
        let own = image.configs(&ConfigResource::Group(group.to_owned())).unwrap_or(&none);
        let text = |name| GroupSetting::named(name).map(|setting| setting.value(config, own)).unwrap_or_default();
        let number = |name| text(name).parse::<i64>().unwrap_or(0);
        let dead_letters = Some(text(DEAD_LETTERS)).filter(|topic| !topic.is_empty() && image.share_version() >= 2);
        let machine = ShareSettings {
            lock_duration: number("share.record.lock.duration.ms").unsigned_abs(),
            delivery_limit: number("share.delivery.count.limit") as i16,
            window: number("share.partition.max.record.locks"),
            read_committed: text("share.isolation.level") == "read_committed",
            has_dead_letters: dead_letters.is_some(),
        };
        // Earlier releases without share groups stored this value unchecked, so it may be invalid.
        let reset = Reset::named(&text("share.auto.offset.reset")).unwrap_or(Reset::Latest);
        let [renews, copies] = ["share.renew.acknowledge.enable", "errors.deadletterqueue.copy.record.enable"]
            .map(|name| text(name) == "true");
        GroupSettings { machine, reset, renews, dead_letters, copies }
    }
}

impl Reset {
    pub(super) fn named(text: &str) -> Option<Reset> {
        match text {
            "earliest" => Some(Reset::Earliest),
            "latest" => Some(Reset::Latest),
            _ => bellwether_java::duration::millis(text.strip_prefix("by_duration:")?)
                .filter(|ms| *ms >= 0)
                .map(Reset::Ago),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duration_may_have_signs_but_must_not_be_negative() {
        let ago = |text: &str| Reset::named(&format!("by_duration:{text}"));
        for (text, ms) in [("PT0S", 0), ("pt1.5s", 1_500), ("PT+1H", 3_600_000), ("PT1H-30M", 1_800_000)] {
            assert_eq!(ago(text), Some(Reset::Ago(ms)), "{text}");
        }
        for wrong in ["", "PT-1S", "PT-0.0001S", "1D"] {
            assert_eq!(ago(wrong), None, "{wrong}");
        }
    }
}
