//! The released names of items that are renamed. New code uses the new names.

pub(crate) mod history {
    #[doc(hidden)]
    #[deprecated = "renamed to `Guarantee`"]
    pub use crate::history::Guarantee as Promise;
    #[doc(hidden)]
    #[deprecated = "renamed to `SendOutcome`"]
    pub use crate::history::SendOutcome as Outcome;
    #[doc(hidden)]
    #[deprecated = "renamed to `TopicPartition`"]
    pub use crate::history::TopicPartition as Place;
}

pub(crate) mod load {
    #[doc(hidden)]
    #[deprecated = "renamed to `CommandOutcome`"]
    pub use crate::load::CommandOutcome as Happened;
}
