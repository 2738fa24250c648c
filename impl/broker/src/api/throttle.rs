//! Charges requests to their clients' quotas. Nodes and the control address have none.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::Duration;

use bellwether_core::{ClientQuota, MetadataImage, Meters, Millis, QuotaKind};
use bellwether_trace::{IntoMap as _, TopicId};
use bellwether_wire::tree::{Part, Role};
use bellwether_wire::{RequestKind, ResponseError};
use parking_lot::Mutex;

use super::Api;
use crate::access::Proof;
use crate::config::Config;
use crate::net::{RequestContext, Response};

/// What this broker's clients have used.
pub(super) struct Usage {
    rates: Mutex<Meters>,
    mutations: Mutex<Meters>,
}

impl Usage {
    pub(super) fn new(config: &Config) -> Usage {
        let meters = |prefix: &str| {
            let number = |name| config.number(&format!("{prefix}quota.window.{name}")).unsigned_abs();
            Mutex::new(Meters::new(number("num"), number("size.seconds") * 1000))
        };
        Usage { rates: meters(""), mutations: meters("controller.") }
    }
}

impl Api {
    /// The quota that applies to a request.
    pub(super) fn allowance(&self, context: &RequestContext, kind: QuotaKind) -> Option<ClientQuota> {
        let (image, principal) = (self.metadata.image.read(), &context.session.principal);
        let applies = image.has_quotas() && principal.proof != Proof::OwnProcess && !context.is_from_node();
        applies.then(|| image.allowance(kind, principal.name(), &context.client_id)).flatten()
    }

    /// Records an amount, and returns the delay for it.
    pub(super) fn charge(&self, allowance: &ClientQuota, amount: f64) -> Millis {
        self.usage.rates.lock().record(self.runtime.clock.now(), allowance, amount)
    }

    /// The most bytes that a fetch may return, so that one response alone is never throttled.
    pub(super) fn burst(&self, allowance: &ClientQuota) -> i32 {
        self.usage.rates.lock().burst(allowance) as i32
    }

    /// How long a new connection is held before it is closed, if its address has opened too many (KIP-612).
    pub(super) fn refuse_connection(&self, address: IpAddr) -> Option<Duration> {
        let allowance =
            Some(self.metadata.image.read()).filter(|image| image.has_quotas())?.connection_allowance(address)?;
        let delay = Some(self.charge(&allowance, 1.0)).filter(|delay| *delay > 0)?;
        self.charge(&allowance, -1.0);
        Some(Duration::from_millis(delay))
    }

    /// Authorizes a request, and charges the partitions that it creates or deletes (KIP-599). Returns the response if
    /// the handler has nothing left to do.
    pub(super) fn screen(&self, context: &mut RequestContext, body: &mut RequestKind) -> Option<Response> {
        let image = &self.metadata.image;
        // From these versions on, a client knows THROTTLING_QUOTA_EXCEEDED. An older one is only delayed.
        let strict_from = match body {
            RequestKind::CreateTopics(_) => 6,
            RequestKind::DeleteTopics(_) => 5,
            RequestKind::CreatePartitions(_) => 3,
            _ => return context.screen(body, image, None),
        };
        let Some(allowance) = self.allowance(context, QuotaKind::Mutation) else {
            return context.screen(body, image, None);
        };
        let counts = mutations(&image.read(), body, self.runtime.config.num_partitions);
        let (is_strict, mut delay) = (context.version >= strict_from, 0);
        let mut limit = |part: &Part| {
            let by_id = || Some(image.read().topic(TopicId(part.topic_id()?.as_u128()))?.name.clone());
            let count =
                counts.get(&part.text(Role::Topic).map(String::from).or_else(by_id)?).filter(|count| **count > 0)?;
            let (mut bucket, now) = (self.usage.mutations.lock(), self.runtime.clock.now());
            if is_strict && let owed @ 1.. = bucket.spend(now, &allowance, 0.0) {
                delay = owed;
                return Some(ResponseError::ThrottlingQuotaExceeded);
            }
            let owed = bucket.spend(now, &allowance, *count as f64);
            delay = if is_strict { delay } else { owed };
            None
        };
        let response = context.screen(body, image, Some(&mut limit));
        context.throttle(delay);
        response
    }
}

/// The number of partitions that a request would create or delete, by topic.
fn mutations(image: &MetadataImage, body: &RequestKind, default: i32) -> BTreeMap<String, i64> {
    let existing = |name: &str| image.topic_named(name).map(|topic| topic.partitions.len() as i64);
    match body {
        RequestKind::CreateTopics(request) => {
            let new = request.topics.iter().filter(|topic| existing(&topic.name).is_none());
            let count = |given: i32, assigned: usize| {
                if assigned > 0 {
                    assigned as i64
                } else if given == -1 {
                    default.into()
                } else {
                    given.into()
                }
            };
            new.map(|topic| (topic.name.to_string(), count(topic.num_partitions, topic.assignments.len()))).into_map()
        }
        RequestKind::CreatePartitions(request) => {
            let grown = request.topics.iter();
            grown
                .filter_map(|topic| Some((topic.name.to_string(), i64::from(topic.count) - existing(&topic.name)?)))
                .into_map()
        }
        RequestKind::DeleteTopics(request) => {
            let names = request.topic_names.iter().chain(request.topics.iter().filter_map(|topic| topic.name.as_ref()));
            let by_id = request.topics.iter().filter_map(|topic| image.topic(TopicId(topic.topic_id.as_u128())));
            let topics = names.filter_map(|name| image.topic_named(name)).chain(by_id);
            topics.map(|topic| (topic.name.clone(), topic.partitions.len() as i64)).into_map()
        }
        _ => BTreeMap::new(),
    }
}
