//! The bodies of ReadShareGroupStateSummary. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &plain(&[
        all("group_id", Str),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("topic_id", Fixed(16)),
                all("partitions", Array(&Struct(&plain(&[all("partition", Fixed(4)), all("leader_epoch", Fixed(4))])))),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &plain(&[all(
        "results",
        Array(&Struct(&plain(&[
            all("topic_id", Fixed(16)),
            all(
                "partitions",
                Array(&Struct(&plain(&[
                    all("partition", Fixed(4)),
                    all("error_code", Fixed(2)),
                    all("error_message", Str).or(NULL),
                    all("state_epoch", Fixed(4)),
                    all("leader_epoch", Fixed(4)),
                    all("start_offset", Fixed(8)),
                    since(1, "delivery_complete_count", Fixed(4)).or(-1),
                ]))),
            ),
        ]))),
    )]),
};
