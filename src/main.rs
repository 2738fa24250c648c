//! The `bellwether` command line: parses arguments, runs a subcommand, prints errors. Each subcommand has its own file.

mod allocator;
mod broker;
mod conform;
mod environment;
mod explore;
mod fault;
mod guarantees;
mod help;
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

use clap::{CommandFactory as _, FromArgMatches as _, Parser, Subcommand};

#[derive(Parser)]
#[command(version = bellwether_check::VERSION, max_term_width = 120, help_template = help::OVERVIEW)]
#[command(after_help = "Exit codes: 0 what was asked for was checked, and holds; 1 a violation was found; 2 wrong \
    usage or unsuitable environment; 3 the check is incomplete.")]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    // `--help` keeps this order: the four uses, then the other commands by name.
    Check(bellwether_check::Args),
    Conform(conform::Args),
    Spec(spec::Args),
    Broker(broker::Args),
    Explore(explore::Args),
    Fault(fault::Args),
    Guarantees(guarantees::Args),
    Lint(lint::Args),
    Prove(prove::Args),
    Proxy(proxy::Args),
    SchemaRegistry(registry::Args),
    Sweep(sweep::Args),
    Tool(tool::Args),
    Validate(validate::Args),
    Verify(verify::Args),
    Zookeeper(zookeeper::Args),
}

fn main() -> ExitCode {
    bellwether_process::run_main(run)
}

fn command() -> clap::Command {
    Cli::command().mut_subcommands(help::with_whole_examples)
}

fn parse() -> Cli {
    Cli::from_arg_matches_mut(&mut command().get_matches()).unwrap_or_else(|error| error.format(&mut command()).exit())
}

fn run() -> ExitCode {
    let outcome = tool::run_by_file_name().unwrap_or_else(|| match parse().command {
        Command::Broker(args) => {
            allocator::fit_address_space();
            broker::run(args)
        }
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
        Command::Sweep(args) => {
            allocator::fit_address_space();
            sweep::run(args)
        }
        Command::Tool(args) => tool::run(args),
        Command::Validate(args) => validate::run(args),
        Command::Verify(args) => verify::run(args),
        Command::Zookeeper(args) => zookeeper::run(args),
    });
    report::exit_code(outcome)
}
