//! The bodies of DescribeConfigs. Written by `cargo xtask schemas`.

use crate::schema::*;

pub(super) static REQUEST: Message = Message {
    versions: 1..=4,
    flexible: 4,
    body: &plain(&[
        all(
            "resources",
            Array(&Struct(&plain(&[
                all("resource_type", Fixed(1)),
                all("resource_name", Str),
                all("configuration_keys", Array(&Str)),
            ]))),
        ),
        all("include_synonyms", Fixed(1)),
        since(3, "include_documentation", Fixed(1)),
    ]),
};

pub(super) static RESPONSE: Message = Message {
    versions: 1..=4,
    flexible: 4,
    body: &plain(&[
        all("throttle_time_ms", Fixed(4)),
        all(
            "results",
            Array(&Struct(&plain(&[
                all("error_code", Fixed(2)),
                all("error_message", Str),
                all("resource_type", Fixed(1)),
                all("resource_name", Str),
                all(
                    "configs",
                    Array(&Struct(&plain(&[
                        all("name", Str),
                        all("value", Str),
                        all("read_only", Fixed(1)),
                        all("config_source", Fixed(1)).or(-1),
                        all("is_sensitive", Fixed(1)),
                        all(
                            "synonyms",
                            Array(&Struct(&plain(&[all("name", Str), all("value", Str), all("source", Fixed(1))]))),
                        ),
                        since(3, "config_type", Fixed(1)),
                        since(3, "documentation", Str),
                    ]))),
                ),
            ]))),
        ),
    ]),
};
