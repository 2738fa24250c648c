//! The released names of items that are renamed. New code uses the new names.

use std::time::Duration;

use crate::Client;

impl Client {
    #[doc(hidden)]
    #[deprecated = "renamed to `with_retry_timeout`"]
    pub fn with_patience(&self, patience: Duration) -> Client {
        self.with_retry_timeout(patience)
    }
}
