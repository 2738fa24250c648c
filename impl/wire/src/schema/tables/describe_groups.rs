//! The bodies of DescribeGroups. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=6,
    flexible: 5,
    body: &plain(&[all("groups", Array(&Str)).names(Role::Group), since(3, "include_authorized_operations", Fixed(1))]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=6,
    flexible: 5,
    body: &plain(&[
        since(1, "throttle_time_ms", Fixed(4)),
        all(
            "groups",
            Array(&Struct(&plain(&[
                all("error_code", Fixed(2)),
                since(6, "error_message", Str).or(NULL),
                all("group_id", Str).names(Role::Group),
                all("group_state", Str),
                all("protocol_type", Str),
                all("protocol_data", Str),
                all(
                    "members",
                    Array(&Struct(&plain(&[
                        all("member_id", Str),
                        since(4, "group_instance_id", Str).or(NULL),
                        all("client_id", Str),
                        all("client_host", Str),
                        all("member_metadata", Bytes),
                        all("member_assignment", Bytes),
                    ]))),
                ),
                since(3, "authorized_operations", Fixed(4)).or(-2147483648),
            ]))),
        ),
    ]),
};
