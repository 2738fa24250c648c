//! Computes the generated parts of the specs, their pictures, and the examples of `check --breaks`.

pub mod examples;
pub mod markdown;
pub mod pages;
pub mod pictures;
pub mod predicates;
pub mod verdicts;
