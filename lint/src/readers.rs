//! Interprets the settings of brokers, topics and frameworks. Each reader knows one kind of source.

pub(crate) mod cluster;
pub(crate) mod server;
pub(crate) mod spring;
