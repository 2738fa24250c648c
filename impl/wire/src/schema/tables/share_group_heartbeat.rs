//! The bodies of ShareGroupHeartbeat. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 1..=1,
    flexible: 0,
    body: &plain(&[
        all("group_id", Str).names(Role::Group),
        all("member_id", Str),
        all("member_epoch", Fixed(4)),
        all("rack_id", Str).or(NULL),
        all("subscribed_topic_names", Array(&Str)).names(Role::Topic).or(NULL),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 1..=1,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("error_message", Str).or(NULL),
        all("member_id", Str).or(NULL),
        all("member_epoch", Fixed(4)),
        all("heartbeat_interval_ms", Fixed(4)),
        all(
            "assignment",
            NullableStruct(&plain(&[all(
                "topic_partitions",
                Array(&Struct(&plain(&[all("topic_id", Fixed(16)), all("partitions", Array(&Fixed(4)))]))),
            )])),
        )
        .or(NULL),
    ]),
};
