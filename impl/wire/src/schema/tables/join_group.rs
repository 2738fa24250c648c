//! The bodies of JoinGroup. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=9,
    flexible: 6,
    body: &plain(&[
        all("group_id", Str).names(Role::Group),
        all("session_timeout_ms", Fixed(4)),
        since(1, "rebalance_timeout_ms", Fixed(4)).or(-1),
        all("member_id", Str),
        since(5, "group_instance_id", Str).or(NULL),
        all("protocol_type", Str),
        all("protocols", Array(&Struct(&plain(&[all("name", Str), all("metadata", Bytes)])))),
        since(8, "reason", Str).or(NULL),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=9,
    flexible: 6,
    body: &plain(&[
        since(2, "throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("generation_id", Fixed(4)).or(-1),
        since(7, "protocol_type", Str).or(NULL),
        all("protocol_name", Str),
        all("leader", Str),
        since(9, "skip_assignment", Fixed(1)),
        all("member_id", Str),
        all(
            "members",
            Array(&Struct(&plain(&[
                all("member_id", Str),
                since(5, "group_instance_id", Str).or(NULL),
                all("metadata", Bytes),
            ]))),
        ),
    ]),
};
