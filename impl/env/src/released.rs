//! Names from earlier releases, which keep working.

#[doc(hidden)]
#[deprecated = "renamed to `random`"]
pub use crate::random as chance;

pub(crate) mod sim {
    #[doc(hidden)]
    #[deprecated = "renamed to `Rng`"]
    pub use crate::sim::Rng as Chance;
}
