//! The bodies of DescribeShareGroupOffsets. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &plain(&[all(
        "groups",
        Array(&Struct(&plain(&[
            all("group_id", Str).names(Role::Group),
            all(
                "topics",
                Array(&Struct(&plain(&[
                    all("topic_name", Str).names(Role::Topic),
                    all("partitions", Array(&Fixed(4))),
                ]))),
            ),
        ]))),
    )]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "groups",
            Array(&Struct(&plain(&[
                all("group_id", Str).names(Role::Group),
                all(
                    "topics",
                    Array(&Struct(&plain(&[
                        all("topic_name", Str).names(Role::Topic),
                        all("topic_id", Fixed(16)),
                        all(
                            "partitions",
                            Array(&Struct(&plain(&[
                                all("partition_index", Fixed(4)),
                                all("start_offset", Fixed(8)),
                                all("leader_epoch", Fixed(4)),
                                since(1, "lag", Fixed(8)).or(-1),
                                all("error_code", Fixed(2)),
                                all("error_message", Str).or(NULL),
                            ]))),
                        ),
                    ]))),
                ),
                all("error_code", Fixed(2)),
                all("error_message", Str).or(NULL),
            ]))),
        ),
    ]),
};
