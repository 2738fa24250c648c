//! The bodies of ConsumerGroupDescribe. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &plain(&[all("group_ids", Array(&Str)).names(Role::Group), all("include_authorized_operations", Fixed(1))]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=1,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "groups",
            Array(&Struct(&plain(&[
                all("error_code", Fixed(2)),
                all("error_message", Str).or(NULL),
                all("group_id", Str).names(Role::Group),
                all("group_state", Str),
                all("group_epoch", Fixed(4)),
                all("assignment_epoch", Fixed(4)),
                all("assignor_name", Str),
                all(
                    "members",
                    Array(&Struct(&plain(&[
                        all("member_id", Str),
                        all("instance_id", Str).or(NULL),
                        all("rack_id", Str).or(NULL),
                        all("member_epoch", Fixed(4)),
                        all("client_id", Str),
                        all("client_host", Str),
                        all("subscribed_topic_names", Array(&Str)).names(Role::Topic),
                        all("subscribed_topic_regex", Str).or(NULL),
                        all(
                            "assignment",
                            Struct(&plain(&[all(
                                "topic_partitions",
                                Array(&Struct(&plain(&[
                                    all("topic_id", Fixed(16)),
                                    all("topic_name", Str).names(Role::Topic),
                                    all("partitions", Array(&Fixed(4))),
                                ]))),
                            )])),
                        ),
                        all(
                            "target_assignment",
                            Struct(&plain(&[all(
                                "topic_partitions",
                                Array(&Struct(&plain(&[
                                    all("topic_id", Fixed(16)),
                                    all("topic_name", Str).names(Role::Topic),
                                    all("partitions", Array(&Fixed(4))),
                                ]))),
                            )])),
                        ),
                        since(1, "member_type", Fixed(1)).or(-1),
                    ]))),
                ),
                all("authorized_operations", Fixed(4)).or(-2147483648),
            ]))),
        ),
    ]),
};
