//! Released items of `bellwether_kafka`. Written by `generate.py`.

use std::path::{Path};

const _: fn() = || {
    type This = bellwether_kafka::Kafka;
    let _: fn(&str, &Path) -> anyhow::Result<This> = This::get;
    let _: fn(&This) -> &str = This::version;
    let _: fn(&This, &str) -> std::path::PathBuf = This::jar;
    let _: fn(&This, &[&str]) -> std::process::Command = This::java;
    let _: fn(&This, &[&str], &Path) -> anyhow::Result<std::process::Child> = This::format;
    let _: fn(&This, &[&str], &Path) -> std::process::Command = This::node;
    implements!(This: Clone + std::fmt::Debug + Send + Sync);
};
