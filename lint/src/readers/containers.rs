//! To be written.

use crate::found::Found;
use crate::repository::Repository;
use crate::source::Document;

pub(super) fn read(_: &Repository, _: &mut Found) -> Vec<Document> {
    Vec::new()
}
