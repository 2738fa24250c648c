//! The bodies of AlterUserScramCredentials. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("deletions", Array(&Struct(&plain(&[all("name", Str), all("mechanism", Fixed(1))])))),
        all(
            "upsertions",
            Array(&Struct(&plain(&[
                all("name", Str),
                all("mechanism", Fixed(1)),
                all("iterations", Fixed(4)),
                all("salt", Bytes),
                all("salted_password", Bytes),
            ]))),
        ),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 0..=0,
    flexible: 0,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "results",
            Array(&Struct(&plain(&[all("user", Str), all("error_code", Fixed(2)), all("error_message", Str)]))),
        ),
    ]),
};
