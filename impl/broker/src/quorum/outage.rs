//! Tells the user that a node has found no active controller for a while, and what it has tried.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_env::time::{self, Instant};
use bellwether_trace::NodeId;

use crate::config::HostPort;
use crate::net::PeerError;

/// Longer than an election takes with Kafka's timeouts.
const FIRST_WARNING: Duration = Duration::from_secs(5);
const NEXT_WARNING: Duration = Duration::from_secs(60);

/// The time since a node last knew the active controller.
#[derive(Default)]
pub(crate) struct Outage {
    /// When the outage began, and when the next warning is due.
    times: Option<(Instant, Instant)>,
    /// The latest outcome for each address.
    attempts: BTreeMap<String, String>,
}

impl Outage {
    /// Records an attempt that has not found the active controller. Without an `error`, an inactive controller has
    /// responded.
    pub(crate) fn missed(&mut self, node: NodeId, address: &HostPort, error: Option<&PeerError>) {
        let outcome = match error {
            Some(PeerError::Unreachable(_, error)) => error.to_string(),
            Some(PeerError::Lost) => "no response".to_owned(),
            Some(PeerError::Malformed(why)) => why.clone(),
            None => "it is not the leader".to_owned(),
        };
        self.attempts.insert(address.to_string(), outcome);
        let now = time::now();
        let (began, due) = self.times.get_or_insert((now, now + FIRST_WARNING));
        if now >= *due {
            *due = now + NEXT_WARNING;
            let attempts: Vec<_> = self.attempts.iter().map(|(address, why)| format!("{address}: {why}")).collect();
            let (seconds, attempts) = ((now - *began).as_secs(), attempts.join("; "));
            tracing::warn!(
                node,
                "no active controller was reached for {seconds} s, and this node keeps trying ({attempts})"
            );
        }
    }

    /// The node knows the active controller.
    pub(crate) fn end(&mut self) {
        *self = Outage::default();
    }
}
