//! The bodies of ControllerRegistration. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("controller_id", Fixed(4)),
        all("incarnation_id", Fixed(16)),
        all("zk_migration_ready", Fixed(1)),
        all(
            "listeners",
            Array(&Struct(&plain(&[
                all("name", Str),
                all("host", Str),
                all("port", Fixed(2)),
                all("security_protocol", Fixed(2)),
            ]))),
        ),
        all(
            "features",
            Array(&Struct(&plain(&[
                all("name", Str),
                all("min_supported_version", Fixed(2)),
                all("max_supported_version", Fixed(2)),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[all("throttle_time_ms", Fixed(4)), all("error_code", Fixed(2)), all("error_message", Str)]),
};
