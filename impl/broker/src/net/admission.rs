//! The limits of single listeners (KIP-402), and the rate at which new connections are served (KIP-612).

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bellwether_env::time::{self, Instant};

use crate::config::Config;

const RATE: &str = "max.connection.creation.rate";
/// Keeps absurd settings from overflowing a point in time.
const LONGEST_BURST: Duration = Duration::from_secs(u32::MAX as u64);

/// The configured limits. Listeners are named in upper case.
#[derive(PartialEq, Eq, Debug)]
pub(super) struct ListenerQuota {
    connections: BTreeMap<String, u32>,
    rates: BTreeMap<String, u32>,
    /// The rate of all listeners together.
    rate: Option<u32>,
    /// Kafka measures a rate over at least all quota windows but one. So the connections allowed in that time may all
    /// come at once.
    burst: Duration,
    /// Kafka delays a connection for at most one window.
    window: Duration,
}

impl ListenerQuota {
    pub(super) fn of(config: &Config) -> ListenerQuota {
        let rate = config.given.get(RATE).and_then(|rate| rate.parse().ok());
        let number = |name| u32::try_from(config.number(name)).unwrap_or(1);
        let window = Duration::from_secs(number("quota.window.size.seconds").into());
        let burst = window.saturating_mul(number("quota.window.num").saturating_sub(1)).min(LONGEST_BURST);
        ListenerQuota {
            connections: config.by_listener("max.connections"),
            rates: config.by_listener(RATE),
            rate,
            burst,
            window,
        }
    }
}

/// The connections of a node's listeners.
#[derive(Default)]
pub(super) struct Admission {
    listeners: BTreeMap<Arc<str>, Listener>,
    all: Rate,
}

#[derive(Default)]
struct Listener {
    /// Each open connection has a clone.
    open: Arc<()>,
    rate: Rate,
    /// The time until which the listener's latest connection is delayed.
    held: Option<Instant>,
}

/// Counts a connection until it is dropped.
pub(super) struct Admitted {
    _open: Arc<()>,
    start: Option<Instant>,
}

impl Admitted {
    /// Waits until the connection may be served.
    pub(super) async fn turn(&self) {
        if let Some(start) = self.start {
            time::sleep_until(start).await;
        }
    }
}

impl Admission {
    pub(super) fn has_room(&self, listener: &str, quota: &ListenerQuota) -> bool {
        let open = || self.listeners.get(listener).map_or(0, |listener| Arc::strong_count(&listener.open) - 1);
        quota.connections.get(listener).is_none_or(|most| open() < *most as usize)
    }

    /// Counts a new connection. The broker's rate does not apply to a protected listener.
    pub(super) fn admit(&mut self, name: &Arc<str>, protected: bool, quota: &ListenerQuota, now: Instant) -> Admitted {
        let listener = self.listeners.entry(name.clone()).or_default();
        // Kafka takes a listener's connections one by one, so their delays add up.
        let reached = listener.held.map_or(now, |held| held.max(now));
        let own = quota.rates.get(&**name).map(|rate| listener.rate.delay(reached, *rate, quota));
        let shared = quota.rate.filter(|_| !protected).map(|rate| self.all.delay(reached, rate, quota));
        listener.held = own.max(shared).map(|delay| reached + delay).filter(|start| *start > now);
        Admitted { _open: listener.open.clone(), start: listener.held }
    }
}

/// A rate limiter. It holds the time by which all connections so far would have arrived, had they kept to the allowed
/// rate.
#[derive(Default)]
struct Rate(Option<Instant>);

impl Rate {
    fn delay(&mut self, now: Instant, per_second: u32, quota: &ListenerQuota) -> Duration {
        let Some(interval) = Duration::from_secs(1).checked_div(per_second) else { return quota.window };
        let due = self.0.insert(self.0.map_or(now, |due| due.max(now)) + interval);
        due.saturating_duration_since(now + quota.burst).min(quota.window)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// How many milliseconds each of a number of simultaneous connections to listener A waits.
    fn delays(setting: &str, protected: bool, connections: usize) -> Vec<u128> {
        let mut config = Config::default();
        setting.split(' ').for_each(|pair| config.set_pair(pair).unwrap());
        let (quota, mut admission, now) = (ListenerQuota::of(&config), Admission::default(), Instant::now());
        let starts = (0..connections).map(|_| admission.admit(&"A".into(), protected, &quota, now).start);
        starts.map(|start| start.map_or(0, |start| (start - now).as_millis())).collect()
    }

    #[test]
    fn connections_after_a_burst_come_at_the_configured_rate() {
        let (all, own) = (format!("{RATE}=2"), format!("listener.name.a.{RATE}=2"));
        assert_eq!(delays(&all, false, 23)[19..], [0, 500, 1_000, 1_500]);
        assert_eq!(delays(&own, true, 23)[19..], [0, 500, 1_000, 1_500]);
        assert_eq!(delays(&format!("{all} quota.window.num=2"), false, 4), [0, 0, 500, 1_000]);
        assert_eq!(delays(&all, true, 23), [0; 23]);
        assert_eq!(delays(&format!("listener.name.b.{RATE}=0"), false, 2), [0, 0]);
        assert_eq!(delays(&format!("{RATE}=0"), false, 2), [1_000, 2_000]);
    }
}
