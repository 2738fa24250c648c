//! Reads the text formats of Java's library that Kafka's settings use. The broker, `lint` and the tools share them.

#[doc(hidden)]
pub mod duration;
pub mod properties;
