//! Deprecated: the released name of `bellwether-responses`. New code uses that crate.

pub use bellwether_responses::*;
