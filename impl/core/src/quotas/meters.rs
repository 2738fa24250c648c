//! Enforces client quotas: finds the one that applies, measures against it, and computes the delay (KIP-13, KIP-124,
//! KIP-599, KIP-612).

use std::collections::{BTreeMap, VecDeque};
use std::net::{IpAddr, Ipv4Addr};

use bellwether_trace::IntoMap as _;

use super::{CLIENT, IP, LOCALHOST, QuotaEntity, USER};
use crate::{ConfigResource, MetadataImage, Millis};

/// What a quota limits.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum QuotaKind {
    /// Bytes of produce requests.
    Produce,
    /// Bytes of fetch responses.
    Fetch,
    /// The time for handling requests. One second counts as 100.
    Request,
    /// Partitions that are created or deleted.
    Mutation,
    /// New connections from an address.
    Connection,
}

impl QuotaKind {
    fn name(self) -> &'static str {
        match self {
            QuotaKind::Produce => "producer_byte_rate",
            QuotaKind::Fetch => "consumer_byte_rate",
            QuotaKind::Request => "request_percentage",
            QuotaKind::Mutation => "controller_mutation_rate",
            QuotaKind::Connection => "connection_creation_rate",
        }
    }
}

/// The quota that applies to a request.
#[derive(Clone, PartialEq, Debug)]
pub struct ClientQuota {
    /// The limit per second.
    pub rate: f64,
    /// Who shares this quota: its kind, and either a user and a client id, or an address.
    shared_by: (QuotaKind, Option<String>, Option<String>),
}

impl MetadataImage {
    /// Whether any quota is set.
    pub fn has_quotas(&self) -> bool {
        let mut from = self.all_configs().range(ConfigResource::Quota(QuotaEntity::new())..);
        matches!(from.next(), Some((ConfigResource::Quota(_), _)))
    }

    /// The most specific quota of a client. A quota for the user's name comes first, then one for the default user,
    /// then one without a user. Within each of these, the client id is matched in the same order.
    pub fn allowance(&self, kind: QuotaKind, user: &str, client_id: &str) -> Option<ClientQuota> {
        let levels = |name| [Some(Some(name)), Some(None), None];
        let mut all = levels(user).into_iter().flat_map(|user| levels(client_id).map(|client| (user, client)));
        all.find_map(|(by_user, by_client)| {
            let rate = self.quota(kind, [(USER, by_user), (CLIENT, by_client)])?;
            // A default applies to each user or client id separately.
            Some(ClientQuota {
                rate,
                shared_by: (kind, by_user.map(|_| user.into()), by_client.map(|_| client_id.into())),
            })
        })
    }

    /// The quota of an address.
    pub fn connection_allowance(&self, address: IpAddr) -> Option<ClientQuota> {
        let (kind, name) = (QuotaKind::Connection, address.to_string());
        let host = if address == Ipv4Addr::LOCALHOST { LOCALHOST } else { &name };
        let names = [Some(name.as_str()), Some(host), None];
        let rate = names.into_iter().find_map(|name| self.quota(kind, [(IP, Some(name))]))?;
        Some(ClientQuota { rate, shared_by: (kind, Some(name), None) })
    }

    fn quota<const N: usize>(&self, kind: QuotaKind, entity: [(&str, Option<Option<&str>>); N]) -> Option<f64> {
        let entity = entity.into_iter().filter_map(|(part, name)| Some((part.to_owned(), name?.map(String::from))));
        self.configs(&ConfigResource::Quota(entity.into_map()))?.get(kind.name())?.parse().ok()
    }
}

/// What clients have used on one broker.
#[derive(Debug)]
pub struct Meters {
    windows: u64,
    window: Millis,
    meters: BTreeMap<(QuotaKind, Option<String>, Option<String>), Meter>,
    /// When unused meters were last dropped.
    swept: Millis,
}

#[derive(Default, Debug)]
struct Meter {
    /// The start of each window, its last use, and its sum.
    samples: VecDeque<(Millis, Millis, f64)>,
    /// For mutations: the tokens that are missing from a full bucket.
    debt: f64,
    used: Millis,
    /// The time from which this meter is equal to a new one, and can be dropped.
    idle: Millis,
}

impl Meters {
    /// Rates are measured over this many windows of `window` ms.
    pub fn new(windows: u64, window: Millis) -> Meters {
        Meters { windows: windows.max(1), window: window.max(1), meters: BTreeMap::new(), swept: 0 }
    }

    /// The most that can be used at once without a delay.
    pub fn burst(&self, allowance: &ClientQuota) -> f64 {
        allowance.rate * ((self.windows - 1) * self.window) as f64 / 1000.0
    }

    /// Adds `amount` to the measured rate. A negative amount takes back what a refused request has added. Returns the
    /// delay in ms that brings the rate down to the quota.
    pub fn record(&mut self, now: Millis, allowance: &ClientQuota, amount: f64) -> Millis {
        let (windows, window) = (self.windows, self.window);
        let meter = self.meter(now, allowance);
        meter.samples.retain(|(_, last, _)| now.saturating_sub(*last) < windows * window);
        match meter.samples.back_mut().filter(|(began, ..)| now.saturating_sub(*began) < window) {
            Some((_, last, sum)) => (*last, *sum) = (now, *sum + amount),
            None => meter.samples.push_back((now, now, amount)),
        }
        meter.idle = now + windows * window;
        // A young meter counts as if its earlier windows had been empty (`Rate.windowSize`).
        let elapsed = meter.samples.front().map_or(0, |(began, ..)| now.saturating_sub(*began));
        let span = (elapsed + (windows - 1).saturating_sub(elapsed / window) * window).max(1);
        let sum: f64 = meter.samples.iter().map(|(.., sum)| sum).sum();
        let delay = (sum / allowance.rate * 1000.0 - span as f64).round() as Millis;
        let is_bounded = matches!(allowance.shared_by.0, QuotaKind::Request | QuotaKind::Connection);
        delay.min(if is_bounded { window } else { i32::MAX as Millis })
    }

    /// Takes tokens from a bucket, whose balance may become negative. Returns the ms until the balance is back at zero.
    pub fn spend(&mut self, now: Millis, allowance: &ClientQuota, tokens: f64) -> Millis {
        let full = allowance.rate * (self.windows * self.window) as f64 / 1000.0;
        let meter = self.meter(now, allowance);
        let refilled = allowance.rate * now.saturating_sub(meter.used) as f64 / 1000.0;
        (meter.debt, meter.used) = ((meter.debt - refilled).max(0.0) + tokens, now);
        let time_for = |tokens: f64| ((tokens / allowance.rate * 1000.0).round() as Millis).min(i32::MAX as Millis);
        meter.idle = now + time_for(meter.debt);
        time_for(meter.debt - full)
    }

    fn meter(&mut self, now: Millis, allowance: &ClientQuota) -> &mut Meter {
        // Unused meters are dropped, because a client may use a new id for each request.
        if now.saturating_sub(self.swept) >= self.windows * self.window {
            self.meters.retain(|_, meter| meter.idle > now);
            self.swept = now;
        }
        self.meters.entry(allowance.shared_by.clone()).or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{MetadataRecord, TopicDefaults};

    fn allowance(kind: QuotaKind, rate: f64) -> ClientQuota {
        ClientQuota { rate, shared_by: (kind, None, None) }
    }

    #[test]
    fn the_most_specific_quota_applies() {
        let (named, default) = (|name: &str| Some(Some(name.to_owned())), Some(None));
        let users = [None, default.clone(), named("u")];
        let mut image = MetadataImage::new(TopicDefaults::default());
        assert!(!image.has_quotas());
        let entities =
            users.iter().flat_map(|user| [None, default.clone(), named("c")].map(|client| (user.clone(), client)));
        for (rate, (user, client)) in entities.enumerate().skip(1) {
            let shared_by = (QuotaKind::Fetch, user.as_ref().map(|_| "u".into()), client.as_ref().map(|_| "c".into()));
            let entity =
                [(USER, user), (CLIENT, client)].into_iter().filter_map(|(part, name)| Some((part.into(), name?)));
            let configs = [("consumer_byte_rate".into(), Some(rate.to_string()))].into();
            image
                .apply(
                    rate as i64,
                    &MetadataRecord::Configs { resource: ConfigResource::Quota(entity.collect()), configs },
                )
                .unwrap();
            assert_eq!(image.allowance(QuotaKind::Fetch, "u", "c"), Some(ClientQuota { rate: rate as f64, shared_by }));
        }
        assert!(image.has_quotas() && image.allowance(QuotaKind::Produce, "u", "c").is_none());
    }

    #[test]
    fn a_quota_for_localhost_applies_to_its_address() {
        let mut image = MetadataImage::new(TopicDefaults::default());
        let resource = ConfigResource::Quota([(IP.into(), Some(LOCALHOST.into()))].into());
        let configs = [("connection_creation_rate".into(), Some("5".into()))].into();
        image.apply(0, &MetadataRecord::Configs { resource, configs }).unwrap();
        let rate = |address: [u8; 4]| image.connection_allowance(address.into()).map(|quota| quota.rate);
        assert_eq!((rate([127, 0, 0, 1]), rate([10, 0, 0, 1])), (Some(5.0), None));
    }

    #[test]
    fn the_delay_brings_the_rate_down_to_the_quota() {
        let (mut meters, quota) = (Meters::new(11, 1_000), allowance(QuotaKind::Produce, 100.0));
        assert_eq!([1_000.0, 500.0, -500.0].map(|bytes| meters.record(50, &quota, bytes)), [0, 5_000, 0]);
        assert_eq!(meters.record(350, &quota, 100.0), 700);
        assert_eq!(meters.record(11_350, &quota, 1_000.0), 0, "the old window has expired");
        assert_eq!(meters.record(0, &allowance(QuotaKind::Request, 1.0), 500.0), 1_000, "one window at most");
    }

    #[test]
    fn a_bucket_refills_at_its_rate_and_unused_meters_are_dropped() {
        let (mut meters, quota) = (Meters::new(11, 1_000), allowance(QuotaKind::Mutation, 2.0));
        assert_eq!(
            [(0, 22.0), (0, 8.0), (1_500, 0.0)].map(|(now, tokens)| meters.spend(now, &quota, tokens)),
            [0, 4_000, 2_500]
        );
        meters.record(12_000, &allowance(QuotaKind::Fetch, 1.0), 1.0);
        assert_eq!(meters.meters.len(), 2);
        meters.record(30_000, &allowance(QuotaKind::Fetch, 1.0), 1.0);
        assert_eq!(meters.meters.len(), 1);
    }
}
