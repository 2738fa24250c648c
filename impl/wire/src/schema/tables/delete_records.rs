//! The bodies of DeleteRecords. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=2,
    flexible: 2,
    body: &plain(&[
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all("partitions", Array(&Struct(&plain(&[all("partition_index", Fixed(4)), all("offset", Fixed(8))])))),
            ]))),
        ),
        all("timeout_ms", Fixed(4)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=2,
    flexible: 2,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("low_watermark", Fixed(8)),
                        all("error_code", Fixed(2)),
                    ]))),
                ),
            ]))),
        ),
    ]),
};
