//! The bodies of GetTelemetrySubscriptions. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message =
    Message { versions: 0..=0, flexible: 0, body: &plain(&[all("client_instance_id", Fixed(16))]) };

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("client_instance_id", Fixed(16)),
        all("subscription_id", Fixed(4)),
        all("accepted_compression_types", Array(&Fixed(1))),
        all("push_interval_ms", Fixed(4)),
        all("telemetry_max_bytes", Fixed(4)),
        all("delta_temporality", Fixed(1)),
        all("requested_metrics", Array(&Str)),
    ]),
};
