//! The bodies of BrokerRegistration. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=4,
    flexible: 0,
    body: &plain(&[
        all("broker_id", Fixed(4)),
        all("cluster_id", Str),
        all("incarnation_id", Fixed(16)),
        all(
            "listeners",
            Array(&Struct(&plain(&[
                all("name", Str),
                all("host", Str),
                all("port", Fixed(2)),
                all("security_protocol", Fixed(2)),
            ]))),
        ),
        all(
            "features",
            Array(&Struct(&plain(&[
                all("name", Str),
                all("min_supported_version", Fixed(2)),
                all("max_supported_version", Fixed(2)),
            ]))),
        ),
        all("rack", Str),
        since(1, "is_migrating_zk_broker", Fixed(1)),
        since(2, "log_dirs", Array(&Fixed(16))),
        since(3, "previous_broker_epoch", Fixed(8)).or(-1),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=4,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("broker_epoch", Fixed(8)).or(-1),
    ]),
};
