//! The bodies of Produce. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 3..=13,
    flexible: 9,
    body: &plain(&[
        all("transactional_id", Str).names(Role::TransactionalId).or(NULL),
        all("acks", Fixed(2)),
        all("timeout_ms", Fixed(4)),
        all(
            "topic_data",
            Array(&Struct(&plain(&[
                within(0, 12, "name", Str).names(Role::Topic),
                since(13, "topic_id", Fixed(16)),
                all("partition_data", Array(&Struct(&plain(&[all("index", Fixed(4)), all("records", Bytes)])))),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 3..=13,
    flexible: 9,
    body: &Schema {
        fields: &[
            all(
                "responses",
                Array(&Struct(&plain(&[
                    within(0, 12, "name", Str).names(Role::Topic),
                    since(13, "topic_id", Fixed(16)),
                    all(
                        "partition_responses",
                        Array(&Struct(&Schema {
                            fields: &[
                                all("index", Fixed(4)),
                                all("error_code", Fixed(2)),
                                all("base_offset", Fixed(8)),
                                all("log_append_time_ms", Fixed(8)).or(-1),
                                since(5, "log_start_offset", Fixed(8)).or(-1),
                                since(
                                    8,
                                    "record_errors",
                                    Array(&Struct(&plain(&[
                                        since(8, "batch_index", Fixed(4)),
                                        since(8, "batch_index_error_message", Str).or(NULL),
                                    ]))),
                                ),
                                since(8, "error_message", Str).or(NULL),
                            ],
                            tagged: &[(
                                0,
                                since(
                                    10,
                                    "current_leader",
                                    Struct(&plain(&[
                                        since(10, "leader_id", Fixed(4)).or(-1),
                                        since(10, "leader_epoch", Fixed(4)).or(-1),
                                    ])),
                                ),
                            )],
                        })),
                    ),
                ]))),
            ),
            all("throttle_time_ms", Fixed(4)),
        ],
        tagged: &[(
            0,
            since(
                10,
                "node_endpoints",
                Array(&Struct(&plain(&[
                    since(10, "node_id", Fixed(4)),
                    since(10, "host", Str),
                    since(10, "port", Fixed(4)),
                    since(10, "rack", Str).or(NULL),
                ]))),
            ),
        )],
    },
};
