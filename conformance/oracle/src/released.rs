//! Names from earlier releases, which keep working.

#[doc(hidden)]
#[deprecated = "renamed to `OUTSIDE_MODEL`"]
pub use crate::coverage::OUTSIDE_MODEL as BESIDE;
#[doc(hidden)]
#[deprecated = "renamed to `UNDETECTABLE`"]
pub use crate::undetectable::UNDETECTABLE as UNTOLD;
#[doc(hidden)]
#[deprecated = "renamed to `undetectable`"]
pub use crate::undetectable::undetectable as untold;
