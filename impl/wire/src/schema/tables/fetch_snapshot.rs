//! The bodies of FetchSnapshot. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &Schema {
        fields: &[
            all("replica_id", Fixed(4)).or(-1),
            all("max_bytes", Fixed(4)).or(0x7fffffff),
            all(
                "topics",
                Array(&Struct(&plain(&[
                    all("name", Str).names(Role::Topic),
                    all(
                        "partitions",
                        Array(&Struct(&Schema {
                            fields: &[
                                all("partition", Fixed(4)),
                                all("current_leader_epoch", Fixed(4)),
                                all(
                                    "snapshot_id",
                                    Struct(&plain(&[all("end_offset", Fixed(8)), all("epoch", Fixed(4))])),
                                ),
                                all("position", Fixed(8)),
                            ],
                            tagged: &[(0, since(1, "replica_directory_id", Fixed(16)))],
                        })),
                    ),
                ]))),
            ),
        ],
        tagged: &[(0, all("cluster_id", Str).or(NULL))],
    },
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &Schema {
        fields: &[
            all("throttle_time_ms", Fixed(4)),
            all("error_code", Fixed(2)),
            all(
                "topics",
                Array(&Struct(&plain(&[
                    all("name", Str).names(Role::Topic),
                    all(
                        "partitions",
                        Array(&Struct(&Schema {
                            fields: &[
                                all("index", Fixed(4)),
                                all("error_code", Fixed(2)),
                                all(
                                    "snapshot_id",
                                    Struct(&plain(&[all("end_offset", Fixed(8)), all("epoch", Fixed(4))])),
                                ),
                                all("size", Fixed(8)),
                                all("position", Fixed(8)),
                                all("unaligned_records", Bytes),
                            ],
                            tagged: &[(
                                0,
                                all(
                                    "current_leader",
                                    Struct(&plain(&[all("leader_id", Fixed(4)), all("leader_epoch", Fixed(4))])),
                                ),
                            )],
                        })),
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
