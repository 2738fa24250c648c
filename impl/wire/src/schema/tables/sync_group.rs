//! The bodies of SyncGroup. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=5,
    flexible: 4,
    body: &plain(&[
        all("group_id", Str).names(Role::Group),
        all("generation_id", Fixed(4)),
        all("member_id", Str),
        since(3, "group_instance_id", Str).or(NULL),
        since(5, "protocol_type", Str).or(NULL),
        since(5, "protocol_name", Str).or(NULL),
        all("assignments", Array(&Struct(&plain(&[all("member_id", Str), all("assignment", Bytes)])))),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=5,
    flexible: 4,
    body: &plain(&[
        since(1, "throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        since(5, "protocol_type", Str).or(NULL),
        since(5, "protocol_name", Str).or(NULL),
        all("assignment", Bytes),
    ]),
};
