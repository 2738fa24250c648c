//! `bellwether fault`: one call to a control address.

mod commands;
mod show;

use std::process::ExitCode;

use bellwether_check::Format;
use bellwether_control::client::{Call, StatusCode};
use clap::{ArgMatches, Command};
use serde_json::{Value, json};

use crate::report::print;

/// The arguments. They come from the table in `bellwether_control::fields`, so they cannot be derived.
pub(crate) struct Args(ArgMatches);

impl clap::Args for Args {
    fn augment_args(command: Command) -> Command {
        // Deferred, so that starting a broker does not pay for defining several hundred options.
        command.about("Make a running broker or proxy fail, wait for a state, or reset it").defer(commands::define)
    }

    fn augment_args_for_update(command: Command) -> Command {
        Args::augment_args(command)
    }
}

impl clap::FromArgMatches for Args {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Args, clap::Error> {
        Ok(Args(matches.clone()))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        self.0 = matches.clone();
        Ok(())
    }
}

pub(crate) fn run(Args(matches): Args) -> anyhow::Result<ExitCode> {
    let (call, show) = commands::call(&matches)?;
    let (code, response) = match call.send(matches.get_one::<String>("control").map(String::as_str)) {
        Ok((status, response)) => {
            (exit_code(&call, status, &response), if status.is_success() { Ok(response) } else { Err(response) })
        }
        Err(error) => (2, Err(json!({"error": format!("{error:#}")}))),
    };
    match &response {
        Ok(response) => show::warnings(response).for_each(|warning| eprintln!("warning: {warning}")),
        Err(failure) => eprintln!("error: {}", show::text(&failure["error"])),
    }
    let lines = match (matches.get_one("format"), response) {
        (Some(Format::Json), Ok(response) | Err(response)) => vec![response.to_string()],
        (_, Ok(response)) => show(&response),
        (_, Err(_)) => vec![],
    };
    lines.iter().try_for_each(|line| print(&format!("{line}\n")))?;
    Ok(ExitCode::from(code))
}

fn exit_code(call: &Call, status: StatusCode, response: &Value) -> u8 {
    match status {
        StatusCode::OK if response["violations"].get(0).is_some() => 1,
        StatusCode::OK if call.path == "/verdict" && response["ok"] != true => 3,
        StatusCode::OK if call.path == "/acls" && response["complete"] != true => 3,
        StatusCode::OK => 0,
        StatusCode::GATEWAY_TIMEOUT => 3,
        _ => 2,
    }
}
