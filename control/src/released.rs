//! The released names of items that have been renamed.

#[doc(hidden)]
#[deprecated = "renamed to `FindingKind`"]
pub use crate::application::FindingKind as Mishap;
#[doc(hidden)]
#[deprecated = "renamed to `ControlService`"]
pub use crate::service::ControlService as Door;
