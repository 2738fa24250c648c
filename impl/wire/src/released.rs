//! Names from earlier releases, which keep working.

pub(crate) mod sample {
    #[doc(hidden)]
    #[deprecated = "renamed to `SampleRng`"]
    pub use crate::sample::SampleRng as Dice;
}
