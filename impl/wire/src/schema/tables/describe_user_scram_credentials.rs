//! The bodies of DescribeUserScramCredentials. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[all("users", Array(&Struct(&plain(&[all("name", Str)]))))]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all("error_code", Fixed(2)),
        all("error_message", Str),
        all(
            "results",
            Array(&Struct(&plain(&[
                all("user", Str),
                all("error_code", Fixed(2)),
                all("error_message", Str),
                all(
                    "credential_infos",
                    Array(&Struct(&plain(&[all("mechanism", Fixed(1)), all("iterations", Fixed(4))]))),
                ),
            ]))),
        ),
    ]),
};
