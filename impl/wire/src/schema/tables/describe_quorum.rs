//! The bodies of DescribeQuorum. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=2,
    flexible: 0,
    body: &plain(&[all(
        "topics",
        Array(&Struct(&plain(&[
            all("topic_name", Str).names(Role::Topic),
            all("partitions", Array(&Struct(&plain(&[all("partition_index", Fixed(4))])))),
        ]))),
    )]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=2,
    flexible: 0,
    body: &plain(&[
        all("error_code", Fixed(2)),
        since(2, "error_message", Str),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("topic_name", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("error_code", Fixed(2)),
                        since(2, "error_message", Str),
                        all("leader_id", Fixed(4)),
                        all("leader_epoch", Fixed(4)),
                        all("high_watermark", Fixed(8)),
                        all(
                            "current_voters",
                            Array(&Struct(&plain(&[
                                all("replica_id", Fixed(4)),
                                since(2, "replica_directory_id", Fixed(16)),
                                all("log_end_offset", Fixed(8)),
                                since(1, "last_fetch_timestamp", Fixed(8)).or(-1),
                                since(1, "last_caught_up_timestamp", Fixed(8)).or(-1),
                            ]))),
                        ),
                        all(
                            "observers",
                            Array(&Struct(&plain(&[
                                all("replica_id", Fixed(4)),
                                since(2, "replica_directory_id", Fixed(16)),
                                all("log_end_offset", Fixed(8)),
                                since(1, "last_fetch_timestamp", Fixed(8)).or(-1),
                                since(1, "last_caught_up_timestamp", Fixed(8)).or(-1),
                            ]))),
                        ),
                    ]))),
                ),
            ]))),
        ),
        since(
            2,
            "nodes",
            Array(&Struct(&plain(&[
                since(2, "node_id", Fixed(4)),
                since(
                    2,
                    "listeners",
                    Array(&Struct(&plain(&[since(2, "name", Str), since(2, "host", Str), since(2, "port", Fixed(2))]))),
                ),
            ]))),
        ),
    ]),
};
