//! How long a Fetch or a ShareFetch waits for records.
//!
//! In Kafka, an empty fetch waits for as long as the client asks, and so does the next request on its connection. Most
//! clients cannot close until then. With bellwether.short.waits, the wait ends sooner. deviation[broker.short-waits]

use std::sync::Arc;
use std::time::Duration;

use bellwether_env::time::{self, Instant};
use bellwether_sync::Notifier;

use super::Api;
use crate::net::{RequestContext, Session};

/// The longest wait with bellwether.short.waits. An idle consumer sends ten fetches a second.
const SHORT_WAIT: Duration = Duration::from_millis(100);

/// The end of one fetch's wait.
pub(super) struct FetchWait {
    deadline: Instant,
    /// The fetch's connection, if the next request on it ends the wait.
    session: Option<Arc<Session>>,
}

impl FetchWait {
    pub(super) fn new(api: &Api, context: &RequestContext, max_wait_ms: i32, min_bytes: i32) -> FetchWait {
        let asked = Duration::from_millis(u64::try_from(max_wait_ms).unwrap_or(0));
        // A consumer that asks for more than one byte wants its records in batches, and would notice an early response.
        if api.runtime.config.short_waits && min_bytes <= 1 {
            FetchWait { deadline: time::now() + asked.min(SHORT_WAIT), session: Some(context.session.clone()) }
        } else {
            FetchWait { deadline: time::now() + asked, session: None }
        }
    }

    pub(super) fn is_over(&self) -> bool {
        time::now() >= self.deadline
    }

    /// Waits for the notifier. Returns false if the wait ends first.
    pub(super) async fn notified(&self, notifier: &Notifier) -> bool {
        let next_request = async {
            match &self.session {
                Some(session) => session.next_request_is_held_up().await,
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            biased;
            () = next_request => false,
            notified = time::timeout_at(self.deadline, notifier.notified()) => notified.is_ok(),
        }
    }

    /// Waits until the deadline, whatever happens.
    pub(super) async fn end(&self) {
        time::sleep_until(self.deadline).await;
    }
}
