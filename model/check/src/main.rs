//! `bellwether check` as a program of its own, which builds without the broker.

use std::process::ExitCode;

use bellwether_check::{Args, VERSION, report};
use clap::Parser;

#[derive(Parser)]
#[command(version = VERSION, max_term_width = 120)]
struct Cli {
    #[command(flatten)]
    args: Args,
}

fn main() -> ExitCode {
    report::exit_code(bellwether_check::run(Cli::parse().args))
}
