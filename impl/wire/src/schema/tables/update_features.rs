//! The bodies of UpdateFeatures. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=2,
    flexible: 0,
    body: &plain(&[
        all("timeout_ms", Fixed(4)).or(60000),
        all(
            "feature_updates",
            Array(&Struct(&plain(&[
                all("feature", Str),
                all("max_version_level", Fixed(2)),
                within(0, 0, "allow_downgrade", Fixed(1)),
                since(1, "upgrade_type", Fixed(1)).or(1),
            ]))),
        ),
        since(1, "validate_only", Fixed(1)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=2,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("error_message", Str),
        within(
            0,
            1,
            "results",
            Array(&Struct(&plain(&[all("feature", Str), all("error_code", Fixed(2)), all("error_message", Str)]))),
        ),
    ]),
};
