//! Repeats an operation at a fixed interval until a deadline.

use std::time::Duration;

use bellwether_env::time::{self, Instant};

use crate::ClientError;

/// A series of attempts. The deadline never cuts an attempt short, and the caller gets the last attempt's error. Checks
/// need both. [`Client::retry`](crate::Client::retry) does neither, because it follows Kafka's own clients.
pub struct Tries {
    pub(crate) deadline: Instant,
    pub(crate) backoff: Duration,
}

impl Tries {
    /// Starts a series that ends after `timeout`, with a pause of `backoff` between two attempts.
    pub fn new(timeout: Duration, backoff: Duration) -> Tries {
        Tries { deadline: time::now() + timeout, backoff }
    }

    /// Repeats `attempt` while its error `is_temporary`.
    pub async fn repeat<T, F: Future<Output = Result<T, ClientError>>>(
        self,
        is_temporary: fn(&ClientError) -> bool,
        attempt: impl Fn() -> F,
    ) -> Result<T, ClientError> {
        loop {
            match attempt().await {
                Err(error) if is_temporary(&error) && time::now() < self.deadline => time::sleep(self.backoff).await,
                outcome => return outcome,
            }
        }
    }

    /// One step of a loop that needs its own state between attempts. Returns the outcome if it is final: a success, a
    /// permanent error, or any error after the deadline. Otherwise waits for the backoff, and returns None.
    pub(crate) async fn last<T>(&self, tried: Result<T, ClientError>) -> Option<Result<T, ClientError>> {
        match tried {
            Err(error) if error.is_retriable() && time::now() < self.deadline => {
                time::sleep(self.backoff).await;
                None
            }
            outcome => Some(outcome),
        }
    }
}
