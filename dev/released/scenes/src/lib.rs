//! Deprecated: the released name of `bellwether-model-tests`. New code uses that crate.

pub use bellwether_model_tests::*;
