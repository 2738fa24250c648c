//! Clients that push their metrics (KIP-714), and how often they may (`ClientMetricsManager`, `ClientMetricsInstance`).

use std::collections::BTreeMap;

use bellwether_wire::ResponseError;

use crate::Millis;

/// The push interval without a subscription that sets it (`ClientMetricsConfigs.INTERVAL_MS_DEFAULT`).
pub const TELEMETRY_INTERVAL_MS: i32 = 300_000;
/// The default of telemetry.max.bytes.
pub const TELEMETRY_MAX_BYTES: usize = 1 << 20;
/// The maximum number of remembered clients (`ClientMetricsManager.CACHE_MAX_SIZE`).
const MAX_CLIENTS: usize = 16_384;
/// The CRC-32C of an empty metrics list with the interval above, written "[]300000".
const NOTHING: u32 = 0xd4c7_5bde;

/// A PushTelemetry request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Push {
    /// The id of the client's subscription.
    pub subscription: i32,
    /// Whether it is the client's last push.
    pub is_last: bool,
    /// The codec of the metrics.
    pub codec: i8,
    /// The size of the metrics.
    pub size: usize,
}

#[derive(Default, Debug)]
struct Client {
    asked: Option<Millis>,
    pushed: Option<Millis>,
    /// It has sent its last push.
    has_ended: bool,
    /// Its last push failed with an error that a new subscription request can resolve.
    must_ask: bool,
}

impl Client {
    fn last_seen(&self) -> Option<Millis> {
        self.asked.max(self.pushed)
    }
}

/// The clients by id.
#[derive(Default, Debug)]
pub struct TelemetryClients(BTreeMap<u128, Client>);

/// Whether a whole push interval has passed since the time `since`. True for `None`.
fn is_due(since: Option<Millis>, now: Millis) -> bool {
    since.is_none_or(|since| now.saturating_sub(since) >= TELEMETRY_INTERVAL_MS.unsigned_abs().into())
}

/// The id of a client's subscription, which has no metrics.
pub fn subscription_of(client: u128) -> i32 {
    let folded = (client >> 64) as u64 ^ client as u64;
    // Folding the client's id to 32 bits with XOR gives Java's hash of that id.
    (NOTHING ^ (folded >> 32) as u32 ^ folded as u32) as i32
}

impl TelemetryClients {
    fn client(&mut self, id: u128) -> &mut Client {
        if self.0.len() >= MAX_CLIENTS && !self.0.contains_key(&id) {
            let oldest = self.0.iter().min_by_key(|(_, client)| client.last_seen()).map(|(id, _)| *id);
            oldest.and_then(|oldest| self.0.remove(&oldest));
        }
        self.0.entry(id).or_default()
    }

    /// A client requests its subscription. THROTTLING_QUOTA_EXCEEDED if it does so too often.
    pub fn ask(&mut self, now: Millis, id: u128) -> Result<(), ResponseError> {
        let client = self.client(id);
        if is_due(client.last_seen(), now) {
            client.asked = Some(now);
        } else if !client.must_ask {
            return Err(ResponseError::ThrottlingQuotaExceeded);
        }
        client.must_ask = false;
        Ok(())
    }

    /// A client pushes metrics. The first push after a subscription request may come at any time.
    ///
    /// INVALID_REQUEST for a reserved id, and for a client that has sent its last push; THROTTLING_QUOTA_EXCEEDED;
    /// UNKNOWN_SUBSCRIPTION_ID; UNSUPPORTED_COMPRESSION_TYPE; TELEMETRY_TOO_LARGE.
    pub fn push(&mut self, now: Millis, id: u128, push: Push) -> Result<(), ResponseError> {
        // Kafka reserves the ids 0 and 1.
        if id < 2 {
            return Err(ResponseError::InvalidRequest);
        }
        let client = self.client(id);
        let had_ended = std::mem::replace(&mut client.has_ended, push.is_last);
        let outcome = client.check(now, id, push, had_ended);
        let can_learn = [ResponseError::UnknownSubscriptionId, ResponseError::UnsupportedCompressionType];
        client.must_ask = outcome.is_err_and(|error| can_learn.contains(&error));
        outcome
    }
}

impl Client {
    fn check(&mut self, now: Millis, id: u128, push: Push, had_ended: bool) -> Result<(), ResponseError> {
        if had_ended {
            return Err(ResponseError::InvalidRequest);
        }
        if self.asked > self.pushed || is_due(self.pushed, now) {
            self.pushed = Some(now);
        } else if !push.is_last {
            return Err(ResponseError::ThrottlingQuotaExceeded);
        }
        if push.subscription != subscription_of(id) {
            return Err(ResponseError::UnknownSubscriptionId);
        }
        if !(0..=4).contains(&push.codec) {
            return Err(ResponseError::UnsupportedCompressionType);
        }
        if push.size > TELEMETRY_MAX_BYTES {
            return Err(ResponseError::TelemetryTooLarge);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ResponseError::*;

    const INTERVAL: Millis = TELEMETRY_INTERVAL_MS as Millis;

    fn push(id: u128) -> Push {
        Push { subscription: subscription_of(id), is_last: false, codec: 0, size: 10 }
    }

    #[test]
    fn subscription_ids_match_kafkas() {
        // Recorded from Apache Kafka 4.1.2.
        assert_eq!(subscription_of(5), -725_132_325);
    }

    #[test]
    fn a_client_pushes_once_per_interval_but_may_end_at_any_time() {
        let mut clients = TelemetryClients::default();
        assert_eq!(clients.ask(0, 5), Ok(()));
        assert_eq!(clients.push(1, 5, push(5)), Ok(()));
        assert_eq!(clients.push(2, 5, push(5)), Err(ThrottlingQuotaExceeded));
        assert_eq!(clients.ask(3, 5), Err(ThrottlingQuotaExceeded));
        assert_eq!(clients.push(INTERVAL + 1, 5, push(5)), Ok(()));
        let last = Push { is_last: true, ..push(5) };
        assert_eq!(clients.push(INTERVAL + 2, 5, last), Ok(()));
        assert_eq!(clients.push(3 * INTERVAL, 5, push(5)), Err(InvalidRequest), "it has sent its last push");
    }

    #[test]
    fn a_client_with_a_wrong_subscription_may_ask_again_immediately() {
        for (wrong, error) in [
            (Push { subscription: 1, ..push(5) }, UnknownSubscriptionId),
            (Push { codec: 5, ..push(5) }, UnsupportedCompressionType),
        ] {
            let mut clients = TelemetryClients::default();
            assert_eq!((clients.ask(0, 5), clients.push(1, 5, wrong)), (Ok(()), Err(error)));
            assert_eq!((clients.ask(2, 5), clients.ask(3, 5)), (Ok(()), Err(ThrottlingQuotaExceeded)));
        }
        let mut clients = TelemetryClients::default();
        let large = Push { size: TELEMETRY_MAX_BYTES + 1, ..push(5) };
        assert_eq!(
            (clients.push(0, 5, large), clients.ask(1, 5)),
            (Err(TelemetryTooLarge), Err(ThrottlingQuotaExceeded))
        );
        assert_eq!(clients.push(0, 1, push(1)), Err(InvalidRequest));
    }

    #[test]
    fn the_number_of_remembered_clients_is_limited() {
        let mut clients = TelemetryClients::default();
        for id in 0..=MAX_CLIENTS as u128 {
            clients.ask(id as Millis, id + 2).unwrap();
        }
        assert_eq!((clients.0.len(), clients.0.contains_key(&2)), (MAX_CLIENTS, false));
    }
}
