//! The bodies of DeleteTopics. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 1..=6,
    flexible: 4,
    body: &plain(&[
        since(
            6,
            "topics",
            Array(&Struct(&plain(&[
                since(6, "name", Str).names(Role::Topic).or(NULL),
                since(6, "topic_id", Fixed(16)),
            ]))),
        ),
        within(0, 5, "topic_names", Array(&Str)).names(Role::Topic),
        all("timeout_ms", Fixed(4)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 1..=6,
    flexible: 4,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "responses",
            Array(&Struct(&plain(&[
                all("name", Str).names(Role::Topic),
                since(6, "topic_id", Fixed(16)),
                all("error_code", Fixed(2)),
                since(5, "error_message", Str).or(NULL),
            ]))),
        ),
    ]),
};
