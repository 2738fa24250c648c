//! The bodies of Vote. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=2,
    flexible: 0,
    body: &plain(&[
        all("cluster_id", Str).or(NULL),
        since(1, "voter_id", Fixed(4)).or(-1),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("topic_name", Str).names(Role::Topic),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("replica_epoch", Fixed(4)),
                        all("replica_id", Fixed(4)),
                        since(1, "replica_directory_id", Fixed(16)),
                        since(1, "voter_directory_id", Fixed(16)),
                        all("last_offset_epoch", Fixed(4)),
                        all("last_offset", Fixed(8)),
                        since(2, "pre_vote", Fixed(1)),
                    ]))),
                ),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=2,
    flexible: 0,
    body: &Schema {
        fields: &[
            all("error_code", Fixed(2)),
            all(
                "topics",
                Array(&Struct(&plain(&[
                    all("topic_name", Str).names(Role::Topic),
                    all(
                        "partitions",
                        Array(&Struct(&plain(&[
                            all("partition_index", Fixed(4)),
                            all("error_code", Fixed(2)),
                            all("leader_id", Fixed(4)),
                            all("leader_epoch", Fixed(4)),
                            all("vote_granted", Fixed(1)),
                        ]))),
                    ),
                ]))),
            ),
        ],
        tagged: &[(
            0,
            since(
                1,
                "node_endpoints",
                Array(&Struct(&plain(&[
                    since(1, "node_id", Fixed(4)),
                    since(1, "host", Str),
                    since(1, "port", Fixed(2)),
                ]))),
            ),
        )],
    },
};
