//! The bodies of RemoveRaftVoter. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[all("cluster_id", Str), all("voter_id", Fixed(4)), all("voter_directory_id", Fixed(16))]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[all("throttle_time_ms", Fixed(4)), all("error_code", Fixed(2)), all("error_message", Str)]),
};
