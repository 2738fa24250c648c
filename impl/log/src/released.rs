//! Names from earlier releases, which keep working.

use crate::{Log, LogError};

#[doc(hidden)]
#[deprecated = "renamed to `CompactionRun`"]
pub use crate::compact::CompactionRun as Cleaning;

impl Log {
    #[doc(hidden)]
    #[deprecated = "renamed to `extend_to`"]
    pub fn fill_to(&mut self, to: i64, leader_epoch: i32) -> Result<(), LogError> {
        self.extend_to(to, leader_epoch)
    }
}

impl LogError {
    #[doc(hidden)]
    #[deprecated = "renamed to `is_out_of_descriptors`"]
    pub fn is_shortage(&self) -> bool {
        self.is_out_of_descriptors()
    }
}
