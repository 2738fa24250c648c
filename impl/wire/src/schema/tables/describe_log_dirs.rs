//! The bodies of DescribeLogDirs. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 1..=5,
    flexible: 2,
    body: &plain(&[all(
        "topics",
        Array(&Struct(&plain(&[all("topic", Str).names(Role::Topic), all("partitions", Array(&Fixed(4)))]))),
    )]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 1..=5,
    flexible: 2,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        since(3, "error_code", Fixed(2)),
        all(
            "results",
            Array(&Struct(&plain(&[
                all("error_code", Fixed(2)),
                all("log_dir", Str),
                all(
                    "topics",
                    Array(&Struct(&plain(&[
                        all("name", Str).names(Role::Topic),
                        all(
                            "partitions",
                            Array(&Struct(&plain(&[
                                all("partition_index", Fixed(4)),
                                all("partition_size", Fixed(8)),
                                all("offset_lag", Fixed(8)),
                                all("is_future_key", Fixed(1)),
                            ]))),
                        ),
                    ]))),
                ),
                since(4, "total_bytes", Fixed(8)).or(-1),
                since(4, "usable_bytes", Fixed(8)).or(-1),
                since(5, "is_cordoned", Fixed(1)),
            ]))),
        ),
    ]),
};
