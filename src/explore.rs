//! `bellwether explore`: serves a page on which a person chooses the steps of a model.

mod page;

use std::net::{TcpListener, ToSocketAddrs as _};
use std::process::ExitCode;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use anyhow::{Context as _, Error};
use bellwether_check::options::{ChangeArgs, protocol_in_words};
use bellwether_check::{As, BoundArgs, Format};
use bellwether_model::check::{self, MODELS, Request};
use bellwether_model::stepper::stepper;
use bellwether_trace::Rule;
use clap::builder::PossibleValuesParser;
use serde_json::json;

use self::page::Explorer;
use crate::report::print;

/// The limits of the search that runs while a person explores.
const MAX_MEMORY: u64 = 1 << 30;
const MAX_TIME: Duration = Duration::from_secs(60);

/// Step through a model in a browser. Runs until it is interrupted.
///
/// Exit codes: 2 wrong usage, or the address is taken.
#[derive(clap::Args, Debug)]
#[command(after_help = "Examples:
  bellwether explore replication --bound elections=1 acks=1
  bellwether explore groups --mutant assignment.revoke-first")]
pub struct Args {
    /// The model
    #[arg(value_parser = PossibleValuesParser::new(MODELS))]
    model: String,
    #[command(flatten)]
    bound: BoundArgs,
    #[command(flatten)]
    changes: ChangeArgs,
    /// Disable this rule. Without --bound, the bound is the one that tests the rule
    #[arg(long, value_name = "RULE")]
    mutant: Option<Rule>,
    /// Which protocol to explore
    #[arg(long = "as", value_enum, default_value_t = As::Design)]
    protocol: As,
    /// Where to serve: an address of this machine's loopback interface. Port 0 picks a free one
    #[arg(long, value_name = "HOST:PORT", default_value = "127.0.0.1:3000")]
    listen: String,
    /// Format of the line that says where it serves
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
}

/// Serves the Explorer.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    let chosen = stepper(&args.model, args.protocol.into(), args.changes.changes(), &args.bound.pairs(), args.mutant);
    let (stepper, request) = chosen.map_err(Error::msg)?;
    let listener = listen(&args.listen).with_context(|| format!("--listen {}", args.listen))?;
    let (url, bound) = (format!("http://{}/", listener.local_addr()?), stepper.bound());
    let title = format!("{}: a model of {}", args.model, protocol_in_words(request.protocol, &request.changes));
    let explorer = Arc::new(Explorer { title, stepper, searched: OnceLock::new() });

    let (searcher, request) = (explorer.clone(), Request { max_memory: MAX_MEMORY, max_time: MAX_TIME, ..request });
    std::thread::spawn(move || drop(searcher.searched.set(check::run(&request, None))));

    print(&match args.format {
        Format::Human => format!("{}: {bound}\nOpen {url} to explore it. Ctrl-C stops.\n", args.model),
        Format::Json => format!("{}\n", json!({"command": "explore", "model": args.model, "bound": bound, "url": url})),
    })?;
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(async {
        let listener = tokio::net::TcpListener::from_std(listener)?;
        bellwether_control::serve_explorer(listener, move |query| explorer.render(query)).await;
        Ok(ExitCode::SUCCESS)
    })
}

fn listen(address: &str) -> anyhow::Result<TcpListener> {
    let address = address.to_socket_addrs()?.find(|address| address.ip().is_loopback());
    let listener = TcpListener::bind(address.context("not a loopback address: the Explorer asks for no password")?)?;
    listener.set_nonblocking(true)?;
    Ok(listener)
}
