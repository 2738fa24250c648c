//! The bodies of RenewDelegationToken. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message =
    Message { versions: 1..=2, flexible: 2, body: &plain(&[all("hmac", Bytes), all("renew_period_ms", Fixed(8))]) };

pub(super) static RESPONSE: Message = Message {
    versions: 1..=2,
    flexible: 2,
    body: &plain(&[
        all("error_code", Fixed(2)),
        all("expiry_timestamp_ms", Fixed(8)),
        all("throttle_time_ms", Fixed(4)),
    ]),
};
