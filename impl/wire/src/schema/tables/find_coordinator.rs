//! The bodies of FindCoordinator. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=6,
    flexible: 3,
    body: &plain(&[
        within(0, 3, "key", Str),
        since(1, "key_type", Fixed(1)),
        since(4, "coordinator_keys", Array(&Str)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=6,
    flexible: 3,
    body: &plain(&[
        since(1, "throttle_time_ms", Fixed(4)),
        within(0, 3, "error_code", Fixed(2)),
        within(1, 3, "error_message", Str),
        within(0, 3, "node_id", Fixed(4)),
        within(0, 3, "host", Str),
        within(0, 3, "port", Fixed(4)),
        since(
            4,
            "coordinators",
            Array(&Struct(&plain(&[
                since(4, "key", Str),
                since(4, "node_id", Fixed(4)),
                since(4, "host", Str),
                since(4, "port", Fixed(4)),
                since(4, "error_code", Fixed(2)),
                since(4, "error_message", Str),
            ]))),
        ),
    ]),
};
