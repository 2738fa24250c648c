//! The released names of items that have been renamed.

#[doc(hidden)]
#[deprecated = "renamed to `Problem`"]
pub use crate::responses::Problem as Mishap;
