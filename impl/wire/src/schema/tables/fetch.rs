//! The bodies of Fetch. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 4..=18,
    flexible: 12,
    body: &Schema {
        fields: &[
            within(0, 14, "replica_id", Fixed(4)).or(-1),
            all("max_wait_ms", Fixed(4)),
            all("min_bytes", Fixed(4)),
            all("max_bytes", Fixed(4)).or(0x7fffffff),
            all("isolation_level", Fixed(1)),
            since(7, "session_id", Fixed(4)),
            since(7, "session_epoch", Fixed(4)).or(-1),
            all(
                "topics",
                Array(&Struct(&plain(&[
                    within(0, 12, "topic", Str).names(Role::Topic),
                    since(13, "topic_id", Fixed(16)),
                    all(
                        "partitions",
                        Array(&Struct(&Schema {
                            fields: &[
                                all("partition", Fixed(4)),
                                since(9, "current_leader_epoch", Fixed(4)).or(-1),
                                all("fetch_offset", Fixed(8)),
                                since(12, "last_fetched_epoch", Fixed(4)).or(-1),
                                since(5, "log_start_offset", Fixed(8)).or(-1),
                                all("partition_max_bytes", Fixed(4)),
                            ],
                            tagged: &[
                                (0, since(17, "replica_directory_id", Fixed(16))),
                                (1, since(18, "high_watermark", Fixed(8)).or(9223372036854775807)),
                            ],
                        })),
                    ),
                ]))),
            ),
            since(
                7,
                "forgotten_topics_data",
                Array(&Struct(&plain(&[
                    within(7, 12, "topic", Str).names(Role::Topic),
                    since(13, "topic_id", Fixed(16)),
                    since(7, "partitions", Array(&Fixed(4))),
                ]))),
            ),
            since(11, "rack_id", Str),
        ],
        tagged: &[
            (0, since(12, "cluster_id", Str).or(NULL)),
            (
                1,
                since(
                    15,
                    "replica_state",
                    Struct(&plain(&[
                        since(15, "replica_id", Fixed(4)).or(-1),
                        since(15, "replica_epoch", Fixed(8)).or(-1),
                    ])),
                ),
            ),
        ],
    },
};

pub(super) static RESPONSE: Message = Message {
    versions: 4..=18,
    flexible: 12,
    body: &Schema {
        fields: &[
            all("throttle_time_ms", Fixed(4)),
            since(7, "error_code", Fixed(2)),
            since(7, "session_id", Fixed(4)),
            all(
                "responses",
                Array(&Struct(&plain(&[
                    within(0, 12, "topic", Str).names(Role::Topic),
                    since(13, "topic_id", Fixed(16)),
                    all(
                        "partitions",
                        Array(&Struct(&Schema {
                            fields: &[
                                all("partition_index", Fixed(4)),
                                all("error_code", Fixed(2)),
                                all("high_watermark", Fixed(8)),
                                all("last_stable_offset", Fixed(8)).or(-1),
                                since(5, "log_start_offset", Fixed(8)).or(-1),
                                all(
                                    "aborted_transactions",
                                    Array(&Struct(&plain(&[
                                        all("producer_id", Fixed(8)),
                                        all("first_offset", Fixed(8)),
                                    ]))),
                                ),
                                since(11, "preferred_read_replica", Fixed(4)).or(-1),
                                all("records", Bytes),
                            ],
                            tagged: &[
                                (
                                    0,
                                    since(
                                        12,
                                        "diverging_epoch",
                                        Struct(&plain(&[
                                            since(12, "epoch", Fixed(4)).or(-1),
                                            since(12, "end_offset", Fixed(8)).or(-1),
                                        ])),
                                    ),
                                ),
                                (
                                    1,
                                    since(
                                        12,
                                        "current_leader",
                                        Struct(&plain(&[
                                            since(12, "leader_id", Fixed(4)).or(-1),
                                            since(12, "leader_epoch", Fixed(4)).or(-1),
                                        ])),
                                    ),
                                ),
                                (
                                    2,
                                    since(
                                        12,
                                        "snapshot_id",
                                        Struct(&plain(&[
                                            all("end_offset", Fixed(8)).or(-1),
                                            all("epoch", Fixed(4)).or(-1),
                                        ])),
                                    ),
                                ),
                            ],
                        })),
                    ),
                ]))),
            ),
        ],
        tagged: &[(
            0,
            since(
                16,
                "node_endpoints",
                Array(&Struct(&plain(&[
                    since(16, "node_id", Fixed(4)),
                    since(16, "host", Str),
                    since(16, "port", Fixed(4)),
                    since(16, "rack", Str).or(NULL),
                ]))),
            ),
        )],
    },
};
