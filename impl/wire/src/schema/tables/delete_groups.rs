//! The bodies of DeleteGroups. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message =
    Message { versions: 0..=3, flexible: 2, body: &plain(&[all("groups_names", Array(&Str)).names(Role::Group)]) };

pub(super) static RESPONSE: Message = Message {
    versions: 0..=3,
    flexible: 2,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "results",
            Array(&Struct(&plain(&[
                all("group_id", Str).names(Role::Group),
                all("error_code", Fixed(2)),
                since(3, "error_message", Str).or(NULL),
            ]))),
        ),
    ]),
};
