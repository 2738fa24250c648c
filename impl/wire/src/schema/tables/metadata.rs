//! The bodies of Metadata. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=13,
    flexible: 9,
    body: &plain(&[
        all("topics", Array(&Struct(&plain(&[since(10, "topic_id", Fixed(16)), all("name", Str).names(Role::Topic)])))),
        since(4, "allow_auto_topic_creation", Fixed(1)).or(1),
        within(8, 10, "include_cluster_authorized_operations", Fixed(1)),
        since(8, "include_topic_authorized_operations", Fixed(1)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=13,
    flexible: 9,
    body: &plain(&[
        since(3, "throttle_time_ms", Fixed(4)),
        all(
            "brokers",
            Array(&Struct(&plain(&[
                all("node_id", Fixed(4)),
                all("host", Str),
                all("port", Fixed(4)),
                since(1, "rack", Str).or(NULL),
            ]))),
        ),
        since(2, "cluster_id", Str).or(NULL),
        since(1, "controller_id", Fixed(4)).or(-1),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("error_code", Fixed(2)),
                all("name", Str).names(Role::Topic),
                since(10, "topic_id", Fixed(16)),
                since(1, "is_internal", Fixed(1)),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("error_code", Fixed(2)),
                        all("partition_index", Fixed(4)),
                        all("leader_id", Fixed(4)),
                        since(7, "leader_epoch", Fixed(4)).or(-1),
                        all("replica_nodes", Array(&Fixed(4))),
                        all("isr_nodes", Array(&Fixed(4))),
                        since(5, "offline_replicas", Array(&Fixed(4))),
                    ]))),
                ),
                since(8, "topic_authorized_operations", Fixed(4)).or(-2147483648),
            ]))),
        ),
        within(8, 10, "cluster_authorized_operations", Fixed(4)).or(-2147483648),
        since(13, "error_code", Fixed(2)),
    ]),
};
