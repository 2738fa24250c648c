//! The bodies of AlterConfigs. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=2,
    flexible: 2,
    body: &plain(&[
        all(
            "resources",
            Array(&Struct(&plain(&[
                all("resource_type", Fixed(1)),
                all("resource_name", Str),
                all("configs", Array(&Struct(&plain(&[all("name", Str), all("value", Str)])))),
            ]))),
        ),
        all("validate_only", Fixed(1)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=2,
    flexible: 2,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "responses",
            Array(&Struct(&plain(&[
                all("error_code", Fixed(2)),
                all("error_message", Str),
                all("resource_type", Fixed(1)),
                all("resource_name", Str),
            ]))),
        ),
    ]),
};
