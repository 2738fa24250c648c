//! Java's text formats in Kafka's settings, config providers, and the order of Java's maps.
//! The broker, `lint` and the tools share them.

pub mod duration;
pub mod order;
pub mod properties;
pub mod providers;
