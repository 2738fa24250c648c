//! The bodies of UpdateRaftVoter. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("cluster_id", Str),
        all("current_leader_epoch", Fixed(4)),
        all("voter_id", Fixed(4)),
        all("voter_directory_id", Fixed(16)),
        all("listeners", Array(&Struct(&plain(&[all("name", Str), all("host", Str), all("port", Fixed(2))])))),
        all(
            "kraft_version_feature",
            Struct(&plain(&[all("min_supported_version", Fixed(2)), all("max_supported_version", Fixed(2))])),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &Schema {
        fields: &[all("throttle_time_ms", Fixed(4)), all("error_code", Fixed(2))],
        tagged: &[(
            0,
            all(
                "current_leader",
                Struct(&plain(&[
                    all("leader_id", Fixed(4)).or(-1),
                    all("leader_epoch", Fixed(4)).or(-1),
                    all("host", Str),
                    all("port", Fixed(4)),
                ])),
            ),
        )],
    },
};
