//! The bodies of AddRaftVoter. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &plain(&[
        all("cluster_id", Str),
        all("timeout_ms", Fixed(4)),
        all("voter_id", Fixed(4)),
        all("voter_directory_id", Fixed(16)),
        all("listeners", Array(&Struct(&plain(&[all("name", Str), all("host", Str), all("port", Fixed(2))])))),
        since(1, "ack_when_committed", Fixed(1)).or(1),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &plain(&[all("throttle_time_ms", Fixed(4)), all("error_code", Fixed(2)), all("error_message", Str)]),
};
