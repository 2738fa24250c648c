//! The bodies of ApiVersions. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=5,
    flexible: 3,
    body: &plain(&[
        since(3, "client_software_name", Str),
        since(3, "client_software_version", Str),
        since(5, "cluster_id", Str).or(NULL),
        since(5, "node_id", Fixed(4)).or(-1),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=5,
    flexible: 3,
    body: &Schema {
        fields: &[
            all("error_code", Fixed(2)),
            all(
                "api_keys",
                Array(&Struct(&plain(&[
                    all("api_key", Fixed(2)),
                    all("min_version", Fixed(2)),
                    all("max_version", Fixed(2)),
                ]))),
            ),
            since(1, "throttle_time_ms", Fixed(4)),
        ],
        tagged: &[
            (
                0,
                since(
                    3,
                    "supported_features",
                    Array(&Struct(&plain(&[
                        since(3, "name", Str),
                        since(3, "min_version", Fixed(2)),
                        since(3, "max_version", Fixed(2)),
                    ]))),
                ),
            ),
            (1, since(3, "finalized_features_epoch", Fixed(8)).or(-1)),
            (
                2,
                since(
                    3,
                    "finalized_features",
                    Array(&Struct(&plain(&[
                        since(3, "name", Str),
                        since(3, "max_version_level", Fixed(2)),
                        since(3, "min_version_level", Fixed(2)),
                    ]))),
                ),
            ),
            (3, since(3, "zk_migration_ready", Fixed(1))),
        ],
    },
};
