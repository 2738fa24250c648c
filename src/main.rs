//! The `bellwether` command line: parses arguments, runs a subcommand, prints errors. Each subcommand has its own file.

mod broker;
mod conform;
mod environment;
mod explore;
mod fault;
mod guarantees;
mod lint;
mod prove;
mod proxy;
mod registry;
mod report;
mod serve;
mod spec;
mod sweep;
mod tool;
mod validate;
mod verify;
mod zookeeper;

use std::process::ExitCode;

use clap::{Parser, Subcommand};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Kafka you can check: a model, a broker, and the traces that hold them together.
///
/// Exit codes: 0 everything that was checked holds; 1 a violation was found; 2 wrong usage or unsuitable environment; 3
/// the check is incomplete.
#[derive(Parser)]
#[command(version = bellwether_check::VERSION, max_term_width = 120)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    Broker(broker::Args),
    Check(bellwether_check::Args),
    Conform(conform::Args),
    Explore(explore::Args),
    Fault(fault::Args),
    Guarantees(guarantees::Args),
    Lint(lint::Args),
    Prove(prove::Args),
    Proxy(proxy::Args),
    SchemaRegistry(registry::Args),
    Spec(spec::Args),
    Sweep(sweep::Args),
    Tool(tool::Args),
    Validate(validate::Args),
    Verify(verify::Args),
    Zookeeper(zookeeper::Args),
}

fn main() -> ExitCode {
    bellwether_process::run_main(run)
}

fn run() -> ExitCode {
    let outcome = tool::run_by_file_name().unwrap_or_else(|| match Cli::parse().command {
        Command::Broker(args) => broker::run(args),
        Command::Check(args) => bellwether_check::run(args),
        Command::Conform(args) => conform::run(args),
        Command::Explore(args) => explore::run(args),
        Command::Fault(args) => fault::run(args),
        Command::Guarantees(args) => guarantees::run(args),
        Command::Lint(args) => lint::run(args),
        Command::Prove(args) => prove::run(args),
        Command::Proxy(args) => proxy::run(args),
        Command::SchemaRegistry(args) => registry::run(args),
        Command::Spec(args) => spec::run(args),
        Command::Sweep(args) => sweep::run(args),
        Command::Tool(args) => tool::run(args),
        Command::Validate(args) => validate::run(args),
        Command::Verify(args) => verify::run(args),
        Command::Zookeeper(args) => zookeeper::run(args),
    });
    report::exit_code(outcome)
}
