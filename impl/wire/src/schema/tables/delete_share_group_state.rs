//! The bodies of DeleteShareGroupState. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("group_id", Str),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("topic_id", Fixed(16)),
                all("partitions", Array(&Struct(&plain(&[all("partition", Fixed(4))])))),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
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
                ]))),
            ),
        ]))),
    )]),
};
