//! The bodies of OffsetDelete. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: i16::MAX,
    body: &plain(&[
        all("group_id", Str).names(Role::Group),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all("partitions", Array(&Struct(&plain(&[all("partition_index", Fixed(4))])))),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: i16::MAX,
    body: &plain(&[
        all("error_code", Fixed(2)),
        all("throttle_time_ms", Fixed(4)),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[all("partition_index", Fixed(4)), all("error_code", Fixed(2))]))),
                ),
            ]))),
        ),
    ]),
};
