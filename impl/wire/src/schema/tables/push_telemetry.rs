//! The bodies of PushTelemetry. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("client_instance_id", Fixed(16)),
        all("subscription_id", Fixed(4)),
        all("terminating", Fixed(1)),
        all("compression_type", Fixed(1)),
        all("metrics", Bytes),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[all("throttle_time_ms", Fixed(4)), all("error_code", Fixed(2))]),
};
