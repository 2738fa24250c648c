//! Reads the settings of Kafka Streams.

use crate::found::{Config, Found};
use crate::repository::Repository;

pub(super) fn read(_: &Repository, _: &mut Found) {}

/// Reports the clients and the internal topics of a Streams application. `config` has the keys of `StreamsConfig`.
pub(super) fn add(_name: &str, _config: &Config, _found: &mut Found) {}
