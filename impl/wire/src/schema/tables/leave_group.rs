//! The bodies of LeaveGroup. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=5,
    flexible: 4,
    body: &plain(&[
        all("group_id", Str).names(Role::Group),
        within(0, 2, "member_id", Str),
        since(
            3,
            "members",
            Array(&Struct(&plain(&[
                since(3, "member_id", Str),
                since(3, "group_instance_id", Str).or(NULL),
                since(5, "reason", Str).or(NULL),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=5,
    flexible: 4,
    body: &plain(&[
        since(1, "throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        since(
            3,
            "members",
            Array(&Struct(&plain(&[
                since(3, "member_id", Str),
                since(3, "group_instance_id", Str),
                since(3, "error_code", Fixed(2)),
            ]))),
        ),
    ]),
};
