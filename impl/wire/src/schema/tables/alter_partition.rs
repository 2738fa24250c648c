//! The bodies of AlterPartition. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 2..=3,
    flexible: 0,
    body: &plain(&[
        all("broker_id", Fixed(4)),
        all("broker_epoch", Fixed(8)).or(-1),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("topic_id", Fixed(16)),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("leader_epoch", Fixed(4)),
                        within(0, 2, "new_isr", Array(&Fixed(4))),
                        since(
                            3,
                            "new_isr_with_epochs",
                            Array(&Struct(&plain(&[
                                since(3, "broker_id", Fixed(4)),
                                since(3, "broker_epoch", Fixed(8)).or(-1),
                            ]))),
                        ),
                        all("leader_recovery_state", Fixed(1)),
                        all("partition_epoch", Fixed(4)),
                    ]))),
                ),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 2..=3,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("topic_id", Fixed(16)),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("error_code", Fixed(2)),
                        all("leader_id", Fixed(4)),
                        all("leader_epoch", Fixed(4)),
                        all("isr", Array(&Fixed(4))),
                        all("leader_recovery_state", Fixed(1)),
                        all("partition_epoch", Fixed(4)),
                    ]))),
                ),
            ]))),
        ),
    ]),
};
