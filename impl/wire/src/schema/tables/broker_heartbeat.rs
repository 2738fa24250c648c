//! The bodies of BrokerHeartbeat. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=2,
    flexible: 0,
    body: &Schema {
        fields: &[
            all("broker_id", Fixed(4)),
            all("broker_epoch", Fixed(8)).or(-1),
            all("current_metadata_offset", Fixed(8)),
            all("want_fence", Fixed(1)),
            all("want_shut_down", Fixed(1)),
        ],
        tagged: &[
            (0, since(1, "offline_log_dirs", Array(&Fixed(16)))),
            (1, since(2, "cordoned_log_dirs", Array(&Fixed(16))).or(NULL)),
        ],
    },
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=2,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("is_caught_up", Fixed(1)),
        all("is_fenced", Fixed(1)).or(1),
        all("should_shut_down", Fixed(1)),
    ]),
};
