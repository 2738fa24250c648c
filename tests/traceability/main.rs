//! Specs, registry, models, oracle and broker use the same rules, invariants and events. Any gap fails here.
//!
//! The sources are searched as text, without comments and test modules: the tests are about names, not logic, and the
//! names must be where a reader looks for them. Each check is a function from texts to what is missing, and the test
//! after it runs it on a text with a gap.
//!
//! | file | tests that |
//! |---|---|
//! | `specs.rs` | each id has one section in the specs, and the code that a section names exists |
//! | `rules.rs` | the model and the broker read each rule, and each rule has a mutant |
//! | `invariants.rs` | each invariant has a predicate, and a mutant that breaks it |
//! | `events.rs` | each event is emitted, checked and documented |
//! | `manual.rs` | the manual lists the requests that the broker serves |
//! | `examples.rs` | the examples of `check --breaks` are real and complete |
//! | `generated.rs` | the generated parts of the specs are up to date |
//!
//! `generator/` computes those parts and the examples. With `BELLWETHER_REWRITE=1`, which `cargo xtask record` sets, the
//! last two files write them instead of comparing. `files.rs`, `sources.rs` and `sections.rs` read the tree.

mod events;
mod examples;
mod files;
mod generated;
mod generator;
mod invariants;
mod manual;
mod rules;
mod sections;
mod sources;
mod specs;

fn fail_with(missing: Vec<String>) {
    assert!(missing.is_empty(), "\n{}", missing.join("\n"));
}
