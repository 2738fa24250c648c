//! The bodies of AlterClientQuotas. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=1,
    flexible: 1,
    body: &plain(&[
        all(
            "entries",
            Array(&Struct(&plain(&[
                all("entity", Array(&Struct(&plain(&[all("entity_type", Str), all("entity_name", Str)])))),
                all("ops", Array(&Struct(&plain(&[all("key", Str), all("value", Fixed(8)), all("remove", Fixed(1))])))),
            ]))),
        ),
        all("validate_only", Fixed(1)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=1,
    flexible: 1,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "entries",
            Array(&Struct(&plain(&[
                all("error_code", Fixed(2)),
                all("error_message", Str),
                all("entity", Array(&Struct(&plain(&[all("entity_type", Str), all("entity_name", Str)])))),
            ]))),
        ),
    ]),
};
