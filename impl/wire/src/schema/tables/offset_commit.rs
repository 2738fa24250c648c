//! The bodies of OffsetCommit. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 2..=10,
    flexible: 8,
    body: &plain(&[
        all("group_id", Str).names(Role::Group),
        all("generation_id_or_member_epoch", Fixed(4)).or(-1),
        all("member_id", Str),
        since(7, "group_instance_id", Str).or(NULL),
        within(0, 4, "retention_time_ms", Fixed(8)).or(-1),
        all(
            "topics",
            Array(&Struct(&plain(&[
                within(0, 9, "name", Str).names(Role::Topic),
                since(10, "topic_id", Fixed(16)),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("committed_offset", Fixed(8)),
                        since(6, "committed_leader_epoch", Fixed(4)).or(-1),
                        all("committed_metadata", Str),
                    ]))),
                ),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 2..=10,
    flexible: 8,
    body: &plain(&[
        since(3, "throttle_time_ms", Fixed(4)),
        all(
            "topics",
            Array(&Struct(&plain(&[
                within(0, 9, "name", Str).names(Role::Topic),
                since(10, "topic_id", Fixed(16)),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[all("partition_index", Fixed(4)), all("error_code", Fixed(2))]))),
                ),
            ]))),
        ),
    ]),
};
