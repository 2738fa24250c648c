//! The bodies of OffsetFetch. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 1..=10,
    flexible: 6,
    body: &plain(&[
        within(0, 7, "group_id", Str).names(Role::Group),
        within(
            0,
            7,
            "topics",
            Array(&Struct(&plain(&[
                within(0, 7, "name", Str).names(Role::Topic),
                within(0, 7, "partition_indexes", Array(&Fixed(4))),
            ]))),
        ),
        since(
            8,
            "groups",
            Array(&Struct(&plain(&[
                since(8, "group_id", Str).names(Role::Group),
                since(9, "member_id", Str).or(NULL),
                since(9, "member_epoch", Fixed(4)).or(-1),
                since(
                    8,
                    "topics",
                    Array(&Struct(&plain(&[
                        within(8, 9, "name", Str).names(Role::Topic),
                        since(10, "topic_id", Fixed(16)),
                        since(8, "partition_indexes", Array(&Fixed(4))),
                    ]))),
                ),
            ]))),
        ),
        since(7, "require_stable", Fixed(1)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 1..=10,
    flexible: 6,
    body: &plain(&[
        since(3, "throttle_time_ms", Fixed(4)),
        within(
            0,
            7,
            "topics",
            Array(&Struct(&plain(&[
                within(0, 7, "name", Str).names(Role::Topic),
                within(
                    0,
                    7,
                    "partitions",
                    Array(&Struct(&plain(&[
                        within(0, 7, "partition_index", Fixed(4)),
                        within(0, 7, "committed_offset", Fixed(8)),
                        within(5, 7, "committed_leader_epoch", Fixed(4)).or(-1),
                        within(0, 7, "metadata", Str),
                        within(0, 7, "error_code", Fixed(2)),
                    ]))),
                ),
            ]))),
        ),
        within(2, 7, "error_code", Fixed(2)),
        since(
            8,
            "groups",
            Array(&Struct(&plain(&[
                since(8, "group_id", Str).names(Role::Group),
                since(
                    8,
                    "topics",
                    Array(&Struct(&plain(&[
                        within(8, 9, "name", Str).names(Role::Topic),
                        since(10, "topic_id", Fixed(16)),
                        since(
                            8,
                            "partitions",
                            Array(&Struct(&plain(&[
                                since(8, "partition_index", Fixed(4)),
                                since(8, "committed_offset", Fixed(8)),
                                since(8, "committed_leader_epoch", Fixed(4)).or(-1),
                                since(8, "metadata", Str),
                                since(8, "error_code", Fixed(2)),
                            ]))),
                        ),
                    ]))),
                ),
                since(8, "error_code", Fixed(2)),
            ]))),
        ),
    ]),
};
