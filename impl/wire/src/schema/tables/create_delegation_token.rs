//! The bodies of CreateDelegationToken. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 1..=3,
    flexible: 2,
    body: &plain(&[
        since(3, "owner_principal_type", Str),
        since(3, "owner_principal_name", Str),
        all("renewers", Array(&Struct(&plain(&[all("principal_type", Str), all("principal_name", Str)])))),
        all("max_lifetime_ms", Fixed(8)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 1..=3,
    flexible: 2,
    body: &plain(&[
        all("error_code", Fixed(2)),
        all("principal_type", Str),
        all("principal_name", Str),
        since(3, "token_requester_principal_type", Str),
        since(3, "token_requester_principal_name", Str),
        all("issue_timestamp_ms", Fixed(8)),
        all("expiry_timestamp_ms", Fixed(8)),
        all("max_timestamp_ms", Fixed(8)),
        all("token_id", Str),
        all("hmac", Bytes),
        all("throttle_time_ms", Fixed(4)),
    ]),
};
