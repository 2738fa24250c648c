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
        let machine = ShareSettings {
            lock_duration: number("share.record.lock.duration.ms").unsigned_abs(),
            delivery_limit: number("share.delivery.count.limit") as i16,
            window: number("share.partition.max.record.locks"),
            read_committed: text("share.isolation.level") == "read_committed",
        };
        // Earlier releases without share groups stored this value unchecked, so it may be invalid.
        let reset = Reset::named(&text("share.auto.offset.reset")).unwrap_or(Reset::Latest);
        let dead_letters = Some(text(DEAD_LETTERS)).filter(|topic| !topic.is_empty() && image.share_version() >= 2);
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
            _ => duration_ms(&text.strip_prefix("by_duration:")?.to_ascii_uppercase()).map(Reset::Ago),
        }
    }
}

/// Reads days, hours, minutes and seconds in the notation of ISO 8601, such as `P1DT2H3M4.5S` (`Duration.parse`).
fn duration_ms(text: &str) -> Option<i64> {
    let text = text.strip_prefix('P').filter(|rest| !rest.is_empty() && !rest.ends_with('T'))?;
    let (days, time) = text.split_once('T').unwrap_or((text, ""));
    let mut sum = 0.0;
    for (mut rest, units) in [(days, &[('D', 86_400)][..]), (time, &[('H', 3_600), ('M', 60), ('S', 1)])] {
        for (unit, seconds) in units {
            let Some((number, after)) = rest.split_once(*unit) else { continue };
            let is_allowed = |byte: u8| byte.is_ascii_digit() || byte == b'.' && *unit == 'S';
            sum += number.parse::<f64>().ok().filter(|_| number.bytes().all(is_allowed))? * f64::from(*seconds);
            rest = after;
        }
        rest.is_empty().then_some(())?;
    }
    Some((sum * 1000.0) as i64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duration_has_days_hours_minutes_and_seconds_in_this_order() {
        let ago = |text: &str| Reset::named(&format!("by_duration:{text}"));
        for (text, ms) in [("PT0S", 0), ("pt1.5s", 1_500), ("P2D", 172_800_000), ("P1DT2H3M4S", 93_784_000)] {
            assert_eq!(ago(text), Some(Reset::Ago(ms)), "{text}");
        }
        for wrong in ["", "P", "PT", "P1DT", "P1H", "PT1S1M", "PT-1S", "PT1.5M", "P1Y", "PTS", "1D"] {
            assert_eq!(ago(wrong), None, "{wrong}");
        }
    }
}
