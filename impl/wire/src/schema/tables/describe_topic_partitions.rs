//! The bodies of DescribeTopicPartitions. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("topics", Array(&Struct(&plain(&[all("name", Str).names(Role::Topic)])))),
        all("response_partition_limit", Fixed(4)).or(2000),
        all(
            "cursor",
            NullableStruct(&plain(&[all("topic_name", Str).names(Role::Topic), all("partition_index", Fixed(4))])),
        )
        .or(NULL),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("error_code", Fixed(2)),
                all("name", Str).names(Role::Topic),
                all("topic_id", Fixed(16)),
                all("is_internal", Fixed(1)),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("error_code", Fixed(2)),
                        all("partition_index", Fixed(4)),
                        all("leader_id", Fixed(4)),
                        all("leader_epoch", Fixed(4)).or(-1),
                        all("replica_nodes", Array(&Fixed(4))),
                        all("isr_nodes", Array(&Fixed(4))),
                        all("eligible_leader_replicas", Array(&Fixed(4))).or(NULL),
                        all("last_known_elr", Array(&Fixed(4))).or(NULL),
                        all("offline_replicas", Array(&Fixed(4))),
                    ]))),
                ),
                all("topic_authorized_operations", Fixed(4)).or(-2147483648),
            ]))),
        ),
        all(
            "next_cursor",
            NullableStruct(&plain(&[all("topic_name", Str).names(Role::Topic), all("partition_index", Fixed(4))])),
        )
        .or(NULL),
    ]),
};
