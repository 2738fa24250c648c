//! To be written.

use crate::found::Found;
use crate::repository::Repository;

pub(super) fn read(_: &Repository, _: &mut Found) {}
