//! The names under which items of [`super`] were released.

use super::{ConsumerSetting, Question, Setting};

#[doc(hidden)]
#[deprecated = "renamed to `ConsumerRow`"]
pub use super::ConsumerRow as ReadingRow;
#[doc(hidden)]
#[deprecated = "renamed to `ConsumerSetting`"]
pub use super::ConsumerSetting as Reading;
#[doc(hidden)]
#[deprecated = "renamed to `GuaranteeModel`"]
pub use super::GuaranteeModel as Promise;
#[doc(hidden)]
#[deprecated = "renamed to `derive_consumers`"]
pub use super::derive_consumers as derive_readings;

impl Setting {
    #[doc(hidden)]
    #[deprecated = "renamed to `guaranteed`"]
    pub fn promised(&self, question: Question) -> bool {
        self.guaranteed(question)
    }
}

impl ConsumerSetting {
    #[doc(hidden)]
    #[deprecated = "renamed to `guaranteed`"]
    pub fn promised(&self) -> (bool, bool) {
        self.guaranteed()
    }
}
