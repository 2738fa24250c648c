//! The bodies of DescribeCluster. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=2,
    flexible: 0,
    body: &plain(&[
        all("include_cluster_authorized_operations", Fixed(1)),
        since(1, "endpoint_type", Fixed(1)).or(1),
        since(2, "include_fenced_brokers", Fixed(1)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=2,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("error_message", Str).or(NULL),
        since(1, "endpoint_type", Fixed(1)).or(1),
        all("cluster_id", Str),
        all("controller_id", Fixed(4)).or(-1),
        all(
            "brokers",
            Array(&Struct(&plain(&[
                all("broker_id", Fixed(4)),
                all("host", Str),
                all("port", Fixed(4)),
                all("rack", Str).or(NULL),
                since(2, "is_fenced", Fixed(1)),
            ]))),
        ),
        all("cluster_authorized_operations", Fixed(4)).or(-2147483648),
    ]),
};
