//! Client metrics (KIP-714). There is no receiver for them, so, as in Kafka, these APIs are not advertised. Clients
//! that use them anyway get an empty subscription.

use bellwether_core::{Push, TELEMETRY_INTERVAL_MS, TELEMETRY_MAX_BYTES, subscription_of};
use bellwether_env::random;
use bellwether_wire::ResponseError;
use bellwether_wire::messages::{
    GetTelemetrySubscriptionsRequest, GetTelemetrySubscriptionsResponse, PushTelemetryRequest, PushTelemetryResponse,
};

use super::Api;

/// ZSTD, LZ4, GZIP and SNAPPY, in order of preference.
const CODECS: [i8; 4] = [4, 3, 1, 2];

fn code(outcome: Result<(), ResponseError>) -> i16 {
    outcome.err().map_or(0, |error| error.code())
}

/// GetTelemetrySubscriptions: assigns an id to a client without one.
pub(super) fn subscriptions(
    api: &Api,
    request: &GetTelemetrySubscriptionsRequest,
) -> GetTelemetrySubscriptionsResponse {
    let client = Some(request.client_instance_id).filter(|id| !id.is_nil()).unwrap_or_else(random::uuid);
    let outcome = api.telemetry.lock().ask(api.runtime.clock.now(), client.as_u128());
    if outcome.is_err() {
        return GetTelemetrySubscriptionsResponse::default().with_error_code(code(outcome));
    }
    GetTelemetrySubscriptionsResponse::default()
        .with_client_instance_id(client)
        .with_subscription_id(subscription_of(client.as_u128()))
        .with_accepted_compression_types(CODECS.to_vec())
        .with_push_interval_ms(TELEMETRY_INTERVAL_MS)
        .with_telemetry_max_bytes(TELEMETRY_MAX_BYTES as i32)
        .with_delta_temporality(true)
}

/// PushTelemetry: accepts metrics under a valid subscription, and discards them.
pub(super) fn push(api: &Api, request: &PushTelemetryRequest) -> PushTelemetryResponse {
    let push = Push {
        subscription: request.subscription_id,
        is_last: request.terminating,
        codec: request.compression_type,
        size: request.metrics.len(),
    };
    let outcome = api.telemetry.lock().push(api.runtime.clock.now(), request.client_instance_id.as_u128(), push);
    PushTelemetryResponse::default().with_error_code(code(outcome))
}
