//! The assertions of differential tests and timed scenarios: exact values, and bounds on simulated time.

use std::fmt::{Debug, Display};
use std::ops::RangeInclusive;
use std::time::Duration;

use bellwether_client::ClientError;
use bellwether_env::time;

/// A healthy cluster responds within this time. Its own timeouts are longer.
pub(crate) const PROMPT: Duration = Duration::from_millis(400);

/// The time in ms since 1970.
pub(crate) fn now_ms() -> i64 {
    time::wall().as_millis() as i64
}

/// Why a run ended early.
pub(crate) struct Failure(pub String);
pub(crate) type Checked<T = ()> = Result<T, Failure>;

impl From<ClientError> for Failure {
    fn from(error: ClientError) -> Failure {
        Failure(error.to_string())
    }
}

impl From<String> for Failure {
    fn from(why: String) -> Failure {
        Failure(why)
    }
}

impl From<std::io::Error> for Failure {
    fn from(error: std::io::Error) -> Failure {
        Failure(error.to_string())
    }
}

/// Sends a request to a broker, and evaluates to its response, which must be of this kind.
macro_rules! call {
    ($client:expr, $node:expr, $kind:ident, $request:expr) => {
        match $client.call_broker($node, $request).await? {
            bellwether_wire::ResponseKind::$kind(response) => response,
            other => return Err(crate::expect::Failure(format!("{} got {other:?}", stringify!($kind)))),
        }
    };
}
pub(crate) use call;

/// Fails unless `holds`. `sentence` states what should be true.
pub(crate) fn require(holds: bool, sentence: impl Display) -> Checked {
    if holds { Ok(()) } else { Err(Failure(format!("it is not true that {sentence}"))) }
}

/// Fails unless a number is within a range.
pub(crate) fn within<T: PartialOrd + Display>(what: impl Display, number: T, range: RangeInclusive<T>) -> Checked {
    if range.contains(&number) {
        Ok(())
    } else {
        Err(Failure(format!("{what} is {number}, not {} to {}", range.start(), range.end())))
    }
}

/// Fails unless two values are equal.
pub(crate) fn expect<T: PartialEq + Debug>(what: impl Display, actual: T, expected: T) -> Checked {
    if actual == expected { Ok(()) } else { Err(Failure(format!("{what} is {actual:?}, not {expected:?}"))) }
}

/// Awaits `work`, and fails unless its duration in ms is within the range.
pub(crate) async fn takes<T, E: Into<Failure>>(
    what: &str,
    ms: RangeInclusive<u128>,
    work: impl Future<Output = Result<T, E>>,
) -> Checked<T> {
    let (began, outcome) = (time::now(), work.await.map_err(Into::into)?);
    let took = began.elapsed().as_millis();
    if ms.contains(&took) {
        Ok(outcome)
    } else {
        Err(Failure(format!("{what} took {took} ms, not {} to {}", ms.start(), ms.end())))
    }
}

/// Awaits `work`, and fails if it takes longer than [`PROMPT`].
pub(crate) async fn promptly<T, E: Into<Failure>>(what: &str, work: impl Future<Output = Result<T, E>>) -> Checked<T> {
    takes(what, 0..=PROMPT.as_millis(), work).await
}
