//! Finds the coordinator of a group or a transactional id, and paces the retries of requests.

use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use bellwether_wire::messages::FindCoordinatorRequest;
use bellwether_wire::{ResponseError, ResponseKind, StrBytes};

use crate::connection::Connection;

const FIND_COORDINATOR: i16 = 6;
/// How long a request is retried.
const TIMEOUT: Duration = Duration::from_secs(30);
/// The pause before a retry. The Java client's 100 ms would measure the client instead of the broker.
const BACKOFF: Duration = Duration::from_millis(1);

/// FindCoordinator's key types.
pub(crate) enum KeyType {
    Group = 0,
    Transaction = 1,
}

/// Connects to the coordinator.
pub(crate) fn find(bootstrap: &str, key_type: KeyType, key: StrBytes) -> anyhow::Result<Connection> {
    let request = FindCoordinatorRequest::default().with_key_type(key_type as i8).with_coordinator_keys(vec![key]);
    let (mut connection, began) = (Connection::open(bootstrap)?, Instant::now());
    loop {
        let ResponseKind::FindCoordinator(response) = connection.call(FIND_COORDINATOR, request.clone())? else {
            bail!("not a response to FindCoordinator")
        };
        let found = response.coordinators.first().context("no coordinator in the response")?;
        match found.error_code {
            0 => return Connection::open(&format!("{}:{}", found.host.as_str(), found.port)),
            error => back_off("FindCoordinator", &[error], began)?,
        }
    }
}

/// Pauses before a retry. Fails if an error is final, or the first attempt was too long ago.
pub(crate) fn back_off(api: &str, codes: &[i16], began: Instant) -> anyhow::Result<()> {
    let errors: Vec<_> = codes.iter().filter_map(|code| ResponseError::try_from_code(*code)).collect();
    let passes = |error: &ResponseError| error.is_retriable() || *error == ResponseError::ConcurrentTransactions;
    ensure!(errors.iter().all(passes), "{api}: {errors:?}");
    ensure!(began.elapsed() < TIMEOUT, "{api}: still {errors:?} after {TIMEOUT:?}");
    std::thread::sleep(BACKOFF);
    Ok(())
}
