//! The bodies of CreateAcls. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 1..=3,
    flexible: 2,
    body: &plain(&[all(
        "creations",
        Array(&Struct(&plain(&[
            all("resource_type", Fixed(1)),
            all("resource_name", Str),
            all("resource_pattern_type", Fixed(1)).or(3),
            all("principal", Str),
            all("host", Str),
            all("operation", Fixed(1)),
            all("permission_type", Fixed(1)),
        ]))),
    )]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 1..=3,
    flexible: 2,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("results", Array(&Struct(&plain(&[all("error_code", Fixed(2)), all("error_message", Str)])))),
    ]),
};
