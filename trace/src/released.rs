//! Names from earlier releases, which keep working.

#[doc(hidden)]
#[deprecated = "renamed to `FetchResult`"]
pub use crate::request::FetchResult as FetchAnswer;
