//! The bodies of ListGroups. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=5,
    flexible: 3,
    body: &plain(&[since(4, "states_filter", Array(&Str)), since(5, "types_filter", Array(&Str))]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=5,
    flexible: 3,
    body: &plain(&[
        since(1, "throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all(
            "groups",
            Array(&Struct(&plain(&[
                all("group_id", Str).names(Role::Group),
                all("protocol_type", Str),
                since(4, "group_state", Str),
                since(5, "group_type", Str),
            ]))),
        ),
    ]),
};
