//! The bodies of ListConfigResources. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message =
    Message { versions: 0..=1, flexible: 0, body: &plain(&[since(1, "resource_types", Array(&Fixed(1)))]) };

pub(super) static RESPONSE: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all(
            "config_resources",
            Array(&Struct(&plain(&[all("resource_name", Str), since(1, "resource_type", Fixed(1)).or(16)]))),
        ),
    ]),
};
