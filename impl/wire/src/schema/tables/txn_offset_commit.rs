//! The bodies of TxnOffsetCommit. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=6,
    flexible: 3,
    body: &plain(&[
        all("transactional_id", Str).names(Role::TransactionalId),
        all("group_id", Str).names(Role::Group),
        all("producer_id", Fixed(8)),
        all("producer_epoch", Fixed(2)),
        since(3, "generation_id", Fixed(4)).or(-1),
        since(3, "member_id", Str),
        since(3, "group_instance_id", Str).or(NULL),
        all(
            "topics",
            Array(&Struct(&plain(&[
                within(0, 5, "name", Str).names(Role::Topic),
                since(6, "topic_id", Fixed(16)),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("committed_offset", Fixed(8)),
                        since(2, "committed_leader_epoch", Fixed(4)).or(-1),
                        all("committed_metadata", Str),
                    ]))),
                ),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=6,
    flexible: 3,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "topics",
            Array(&Struct(&plain(&[
                within(0, 5, "name", Str).names(Role::Topic),
                since(6, "topic_id", Fixed(16)),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[all("partition_index", Fixed(4)), all("error_code", Fixed(2))]))),
                ),
            ]))),
        ),
    ]),
};
