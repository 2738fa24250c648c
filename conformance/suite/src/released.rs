//! The released names of items that are renamed. New code uses the new names.

#[doc(hidden)]
#[deprecated = "renamed to `CheckStatus`"]
pub use crate::report::CheckStatus as Outcome;
