//! What only tests use: scenes, walks of the models, drivers of the core, and mutations of traces. The binary does not
//! link it.

pub mod coordinate;
pub mod disk;
pub mod drive;
pub mod mutate;
#[doc(hidden)]
pub mod paths;
pub mod venv;
pub mod walk;
