//! The bodies of CreateTopics. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 2..=7,
    flexible: 5,
    body: &plain(&[
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                all("num_partitions", Fixed(4)),
                all("replication_factor", Fixed(2)),
                all(
                    "assignments",
                    Array(&Struct(&plain(&[all("partition_index", Fixed(4)), all("broker_ids", Array(&Fixed(4)))]))),
                ),
                all("configs", Array(&Struct(&plain(&[all("name", Str), all("value", Str)])))),
            ]))),
        ),
        all("timeout_ms", Fixed(4)).or(60000),
        all("validate_only", Fixed(1)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 2..=7,
    flexible: 5,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "topics",
            Array(&Struct(&Schema {
                fields: &[
                    all("name", Str).names(Role::Topic),
                    since(7, "topic_id", Fixed(16)),
                    all("error_code", Fixed(2)),
                    all("error_message", Str),
                    since(5, "num_partitions", Fixed(4)).or(-1),
                    since(5, "replication_factor", Fixed(2)).or(-1),
                    since(
                        5,
                        "configs",
                        Array(&Struct(&plain(&[
                            since(5, "name", Str),
                            since(5, "value", Str),
                            since(5, "read_only", Fixed(1)),
                            since(5, "config_source", Fixed(1)).or(-1),
                            since(5, "is_sensitive", Fixed(1)),
                        ]))),
                    ),
                ],
                tagged: &[(0, since(5, "topic_config_error_code", Fixed(2)))],
            })),
        ),
    ]),
};
