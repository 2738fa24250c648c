//! Java's text formats in Kafka's settings, config providers, the order of Java's maps, and the decoding of files.
//! The broker, `lint` and the tools share them.

pub mod duration;
pub mod order;
pub mod properties;
pub mod providers;
pub mod text;
