//! Finds the request that keeps a check from making progress.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_client::{Monitor, Unanswered};
use bellwether_env::time::{self, Instant};
use bellwether_trace::NodeId;
use bellwether_wire::ApiKey;

use crate::cause::Cause;
use crate::report::{Check, NotPassed, Symptom};
use crate::target::{PAUSE, Target};

/// Kafka's default of `group.initial.rebalance.delay.ms`.
const USUAL_DELAY: Duration = Duration::from_secs(3);
/// A request that has failed at most this long before a check is the one that ended it.
const JUST_NOW: Duration = Duration::from_secs(1);
/// How long to try a new connection to a broker that has already missed its timeout.
const RECONNECT: Duration = Duration::from_secs(4);

/// How long the cluster may take.
#[derive(Clone, Copy)]
pub(crate) struct Timeouts {
    pub timeout: Duration,
    /// `group.initial.rebalance.delay.ms`, if the cluster reports it.
    pub initial_delay: Option<Duration>,
}

impl Timeouts {
    /// How long a group may take to form. A new group waits for the initial delay, and once more if a member joins
    /// meanwhile.
    pub fn forming(self) -> Duration {
        self.timeout + 2 * self.initial_delay.unwrap_or(USUAL_DELAY)
    }

    /// The result of a check whose request, such as `Fetch 12 to broker 1`, has had no response.
    pub fn no_response(self, request: &str, address: &str, waited: Duration) -> NotPassed {
        let api = request.split(' ').next().unwrap_or_default();
        let why = format!("{request} gets no response in {:.0} s", waited.as_secs_f64());
        // Kafka itself holds a join for as long as its settings say.
        if api == "JoinGroup" && self.initial_delay.is_none_or(|delay| waited <= 2 * delay + self.timeout / 2) {
            return NotPassed::too_slow(
                "JoinGroup gets no response in time: the group may only be slow, and need more --timeout",
            );
        }
        NotPassed::because(Cause::request(api, "no response", why).at(address))
    }
}

/// Watches the requests of some clients.
#[derive(Clone)]
pub(crate) struct Watch {
    pub monitor: Monitor,
    pub timeouts: Timeouts,
    pub brokers: BTreeMap<NodeId, String>,
    /// Earlier waiting does not count.
    pub from: Instant,
}

impl Watch {
    pub fn new(timeouts: Timeouts, brokers: BTreeMap<NodeId, String>) -> Watch {
        Watch { monitor: Monitor::default(), timeouts, brokers, from: time::now() }
    }

    /// Names a request of these APIs that has had no response for the whole timeout.
    pub fn hang(&self, apis: impl Fn(ApiKey) -> bool) -> Option<NotPassed> {
        self.longest(|request, waited| {
            let is_held = request.api == ApiKey::JoinGroup && request.error.is_none();
            apis(request.api) && waited >= if is_held { self.timeouts.forming() } else { self.timeouts.timeout }
        })
    }

    /// Waits until a request of these APIs hangs.
    pub async fn until_hang(&self, apis: impl Fn(ApiKey) -> bool) -> NotPassed {
        loop {
            time::sleep(4 * PAUSE).await;
            if let Some(hang) = self.hang(&apis) {
                return hang;
            }
        }
    }

    /// Names a request of these APIs that has had no response for so long that it explains a lack of progress.
    pub fn suspect(&self, apis: impl Fn(ApiKey) -> bool) -> Option<NotPassed> {
        self.longest(|request, waited| apis(request.api) && waited >= self.timeouts.timeout / 2)
    }

    /// Names a fetched batch that could not be read.
    pub fn unreadable(&self) -> Option<NotPassed> {
        self.monitor.unreadable().map(|batch| NotPassed::because(Cause::unreadable(&batch)))
    }

    /// Replaces a symptom by the request or the batch that has caused it, if the monitor has seen one.
    pub fn explain(&self, not_passed: NotPassed) -> NotPassed {
        let has_just_failed = |request: &Unanswered, waited: Duration| {
            request.ended.is_some_and(|ended| ended.elapsed() <= JUST_NOW)
                && (request.error.is_some() || waited >= JUST_NOW / 2)
        };
        let cause = match not_passed.symptom {
            None => None,
            Some(Symptom::NoProgress) => self.suspect(|_| true),
            Some(Symptom::NoResponse) => self.suspect(|_| true).or_else(|| self.longest(has_just_failed)),
            Some(Symptom::Unreadable) => self.unreadable(),
        };
        cause.unwrap_or(not_passed)
    }

    fn longest(&self, counts: impl Fn(&Unanswered, Duration) -> bool) -> Option<NotPassed> {
        let all = self.monitor.unanswered().into_iter().map(|request| (request.waited(self.from), request));
        let (waited, Unanswered { api, version, address, error, .. }) =
            all.filter(|(waited, request)| counts(request, *waited)).max_by_key(|(waited, _)| *waited)?;
        let node = self.brokers.iter().find(|(_, own)| **own == address);
        let request =
            format!("{api:?} {version} to {}", node.map_or(address.clone(), |(node, _)| format!("broker {node}")));
        let Some(error) = error else { return Some(self.timeouts.no_response(&request, &address, waited)) };
        let why = match error.as_str() {
            bellwether_client::CLOSED => format!("{request} gets no response: the broker closes the connection"),
            _ => format!("{request} gets no valid response: {error}"),
        };
        Some(NotPassed::because(Cause::request(&format!("{api:?}"), &error, why).at(&address)))
    }
}

/// Connects again to each broker that has left a request without a response. If a broker does not even respond to that,
/// it is the cause of all those failures, whatever their APIs are.
pub(crate) async fn blame_lost_brokers(target: &Target, checks: &mut [Check]) {
    let mut causes: Vec<&mut Cause> =
        checks.iter_mut().flat_map(|check| &mut check.examples).map(|example| &mut example.cause).collect();
    let (client, mut lost) = (target.client.sibling(), BTreeMap::new());
    for (node, address) in &target.brokers {
        if causes.iter().any(|cause| cause.silent.as_ref() == Some(address)) && !target.options.is_stopped() {
            let connected = time::timeout(RECONNECT, target.retry(|| client.versions_at(address))).await;
            lost.extend((!matches!(connected, Ok(Ok(_)))).then(|| (address, node.to_string())));
        }
    }
    let who = match Vec::from_iter(lost.values().map(String::as_str))[..] {
        [node] => format!("broker {node} has"),
        ref nodes => format!("the brokers {} have", nodes.join(", ")),
    };
    causes.retain(|cause| cause.silent.as_ref().is_some_and(|address| lost.contains_key(address)));
    for cause in causes {
        *cause = Cause::request("lost broker", "", format!("{who} stopped responding, even on a new connection"));
    }
}
