//! The bodies of CreatePartitions. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=3,
    flexible: 2,
    body: &plain(&[
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all("count", Fixed(4)),
                all("assignments", Array(&Struct(&plain(&[all("broker_ids", Array(&Fixed(4)))])))),
            ]))),
        ),
        all("timeout_ms", Fixed(4)),
        all("validate_only", Fixed(1)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=3,
    flexible: 2,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "results",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all("error_code", Fixed(2)),
                all("error_message", Str).or(NULL),
            ]))),
        ),
    ]),
};
