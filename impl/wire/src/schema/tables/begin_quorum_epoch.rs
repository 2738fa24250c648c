//! The bodies of BeginQuorumEpoch. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=1,
    flexible: 1,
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
                        since(1, "voter_directory_id", Fixed(16)),
                        all("leader_id", Fixed(4)),
                        all("leader_epoch", Fixed(4)),
                    ]))),
                ),
            ]))),
        ),
        since(
            1,
            "leader_endpoints",
            Array(&Struct(&plain(&[since(1, "name", Str), since(1, "host", Str), since(1, "port", Fixed(2))]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=1,
    flexible: 1,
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
