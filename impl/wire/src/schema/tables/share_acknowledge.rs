//! The bodies of ShareAcknowledge. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 1..=2,
    flexible: 0,
    body: &plain(&[
        all("group_id", Str).names(Role::Group).or(NULL),
        all("member_id", Str),
        all("share_session_epoch", Fixed(4)),
        since(2, "is_renew_ack", Fixed(1)),
        all(
            "topics",
            Array(&Struct(&plain(&[
                all("topic_id", Fixed(16)),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all(
                            "acknowledgement_batches",
                            Array(&Struct(&plain(&[
                                all("first_offset", Fixed(8)),
                                all("last_offset", Fixed(8)),
                                all("acknowledge_types", Array(&Fixed(1))),
                            ]))),
                        ),
                    ]))),
                ),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 1..=2,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("error_message", Str).or(NULL),
        since(2, "acquisition_lock_timeout_ms", Fixed(4)),
        all(
            "responses",
            Array(&Struct(&plain(&[
                all("topic_id", Fixed(16)),
                all(
                    "partitions",
                    Array(&Struct(&plain(&[
                        all("partition_index", Fixed(4)),
                        all("error_code", Fixed(2)),
                        all("error_message", Str).or(NULL),
                        all(
                            "current_leader",
                            Struct(&plain(&[all("leader_id", Fixed(4)), all("leader_epoch", Fixed(4))])),
                        ),
                    ]))),
                ),
            ]))),
        ),
        all(
            "node_endpoints",
            Array(&Struct(&plain(&[
                all("node_id", Fixed(4)),
                all("host", Str),
                all("port", Fixed(4)),
                all("rack", Str).or(NULL),
            ]))),
        ),
    ]),
};
