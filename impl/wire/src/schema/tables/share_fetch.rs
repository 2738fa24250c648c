//! The bodies of ShareFetch. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 1..=2,
    flexible: 0,
    body: &plain(&[
        all("group_id", Str).names(Role::Group).or(NULL),
        all("member_id", Str),
        all("share_session_epoch", Fixed(4)),
        all("max_wait_ms", Fixed(4)),
        all("min_bytes", Fixed(4)),
        all("max_bytes", Fixed(4)).or(0x7fffffff),
        all("max_records", Fixed(4)),
        all("batch_size", Fixed(4)),
        since(2, "share_acquire_mode", Fixed(1)),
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
        all(
            "forgotten_topics_data",
            Array(&Struct(&plain(&[all("topic_id", Fixed(16)), all("partitions", Array(&Fixed(4)))]))),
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
        all("acquisition_lock_timeout_ms", Fixed(4)),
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
                        all("acknowledge_error_code", Fixed(2)),
                        all("acknowledge_error_message", Str).or(NULL),
                        all(
                            "current_leader",
                            Struct(&plain(&[all("leader_id", Fixed(4)), all("leader_epoch", Fixed(4))])),
                        ),
                        all("records", Bytes),
                        all(
                            "acquired_records",
                            Array(&Struct(&plain(&[
                                all("first_offset", Fixed(8)),
                                all("last_offset", Fixed(8)),
                                all("delivery_count", Fixed(2)),
                            ]))),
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
