//! `conform --mutant`: disables broker rules one at a time, and looks for a seed that detects it.

#[cfg(feature = "mutants")]
mod search;
#[cfg(feature = "mutants")]
pub(super) use search::run;

/// Rules can only be disabled with the `mutants` feature.
#[cfg(not(feature = "mutants"))]
pub(super) fn run(
    _: &super::Args,
    _: &str,
    _: &std::sync::atomic::AtomicBool,
) -> anyhow::Result<std::process::ExitCode> {
    anyhow::bail!("--mutant: this build cannot disable rules; build with --features mutants")
}
