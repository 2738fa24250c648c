//! `bellwether explore`: serves Stateright's Explorer, in which a person chooses the steps of a model.

use std::fmt;
use std::hash::{BuildHasher as _, RandomState};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream, ToSocketAddrs as _};
use std::process::ExitCode;
use std::sync::OnceLock;
use std::time::Duration;

use anyhow::{Context as _, anyhow, ensure};
use bellwether_check::{As, BoundArgs, Format};
use bellwether_model::check::MODELS;
use bellwether_model::counterexample::Step;
use bellwether_model::stepper::{Position, Stepper, stepper};
use bellwether_trace::Rule;
use clap::builder::PossibleValuesParser;
use serde_json::json;
use stateright::{Model, Path, Property};

use crate::report::diagram::diagram;
use crate::report::print;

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

/// The model is global because the Explorer shows states and actions through `Debug`, which cannot be given a model.
/// Each process explores only one.
static STEPPER: OnceLock<Box<dyn Stepper>> = OnceLock::new();

fn model() -> &'static dyn Stepper {
    STEPPER.get().expect("it is set before the Explorer starts").as_ref()
}

/// Serves the Explorer.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    let chosen = stepper(&args.model, args.protocol.into(), &args.bound.pairs(), args.mutant);
    let chosen = chosen.map_err(|why| anyhow!(why))?;
    let bound = STEPPER.get_or_init(|| chosen).bound();
    let listener = listen(&args.listen).with_context(|| format!("--listen {}", args.listen))?;
    let (address, hidden) = (listener.local_addr()?, hidden_address()?);
    // The Explorer would serve a folder `ui` of the working directory in place of its own files.
    std::env::set_current_dir("/")?;
    let server = std::thread::spawn(move || drop(Bellwether.checker().serve(hidden)));
    while TcpStream::connect(hidden).is_err() {
        ensure!(!server.is_finished(), "cannot listen on {hidden}");
        std::thread::sleep(Duration::from_millis(5));
    }
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
    let listener = runtime.block_on(async { tokio::net::TcpListener::from_std(listener) })?;
    runtime.spawn(bellwether_control::guard_explorer(listener, hidden));
    let url = format!("http://{address}/");
    print(&match args.format {
        Format::Human => format!("{}: {bound}\nOpen {url} to explore it. Ctrl-C stops.\n", args.model),
        Format::Json => format!("{}\n", json!({"command": "explore", "model": args.model, "bound": bound, "url": url})),
    })?;
    server.join().map_err(|_| anyhow!("the Explorer has failed"))?;
    Ok(ExitCode::SUCCESS)
}

fn listen(address: &str) -> anyhow::Result<TcpListener> {
    let address = address.to_socket_addrs()?.find(|address| address.ip().is_loopback());
    let address =
        address.context("not a loopback address: anyone who reaches the Explorer can fill this machine's memory")?;
    let listener = TcpListener::bind(address)?;
    listener.set_nonblocking(true)?;
    Ok(listener)
}

/// A free address for the Explorer's own server, which cannot report the port that it binds. The address is random,
/// because a hostile web page could try every port of 127.0.0.1, but not of every loopback address. Systems other than
/// Linux may have only 127.0.0.1.
fn hidden_address() -> std::io::Result<SocketAddr> {
    let [a, b, c, ..] = RandomState::new().hash_one(0).to_le_bytes();
    let random = TcpListener::bind((Ipv4Addr::new(127, a, b, c.clamp(1, 254)), 0));
    random.or_else(|_| TcpListener::bind((Ipv4Addr::LOCALHOST, 0)))?.local_addr()
}

/// Without this style, the Explorer widens its list to fit the longest step, which pushes the state out of the window.
/// The style travels with the diagram, because the Explorer accepts no other markup.
const LAYOUT: &str =
    "<style>.main-flex-left { flex: 0 0 36%; min-width: 0; } .main-flex-left * { white-space: normal; }
.main-flex-right { min-width: 0; } svg.diagram { max-width: 100%; height: auto; }</style>";

/// The Explorer shows the name of this type as the model's.
struct Bellwether;

#[derive(Clone, PartialEq, Hash)]
struct State(Position);

impl fmt::Debug for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        model().nodes(&self.0).iter().try_for_each(|node| writeln!(f, "{node}"))
    }
}

#[derive(Clone, PartialEq)]
struct Action {
    from: Position,
    nth: usize,
    to: Position,
}

impl Action {
    fn step(&self) -> Option<Step> {
        model().step(&self.from, self.nth)
    }
}

impl fmt::Debug for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.step().map_or(Ok(()), |step| f.write_str(&step.text))
    }
}

impl Model for Bellwether {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![State(model().start())]
    }

    fn actions(&self, State(from): &State, out: &mut Vec<Action>) {
        out.extend(model().successors(from).into_iter().map(|(nth, to)| Action { from: from.clone(), nth, to }));
    }

    fn next_state(&self, _: &State, action: Action) -> Option<State> {
        Some(State(action.to))
    }

    fn as_svg(&self, path: Path<State, Action>) -> Option<String> {
        let steps: Vec<Step> = path.into_actions().iter().filter_map(Action::step).collect();
        Some(format!("{LAYOUT}{}", steps.first().map(|first| diagram(&first.nodes, &steps, &[]).0).unwrap_or_default()))
    }

    fn properties(&self) -> Vec<Property<Self>> {
        static NAMED: OnceLock<Vec<(stateright::Expectation, String)>> = OnceLock::new();
        let meets = bellwether_model::numbered_conditions!(Bellwether, |_, state: &State, nth| state.0.meets(nth));
        let named = NAMED.get_or_init(|| model().properties()).iter().zip(meets);
        named
            .map(|((expectation, name), condition)| Property { expectation: expectation.clone(), name, condition })
            .collect()
    }
}
