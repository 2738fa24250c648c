//! Kafka's command-line tools, as health checks and set-up scripts call them.
//!
//! Scripts read what these tools print, so standard output and exit codes are those of Kafka 4.4, oddities included.
//! `tests/kafka_tools/` compares the two. The crate serves only the `bellwether` binary, and has no stable interface.
//!
//! | layer | modules |
//! |---|---|
//! | what Java and its parsers do | `java`, `options`, `failure` |
//! | a client's properties, and the client with Java's exceptions | `properties`, `admin` |
//! | other protocols | `http`, `zookeeper` |
//! | Kafka's tools | `topics`, `configs`, `acls`, `groups`, `cluster`, `versions`, `offsets`, `producer`, `consumer` |
//! | tools of other images | `cub`, `rpk`, `curl` |

/// Prints a line on standard output. Like Java, it goes on if nobody reads it.
macro_rules! say {
    ($($argument:tt)*) => {{
        let _ = std::io::Write::write_fmt(&mut std::io::stdout(), format_args!("{}\n", format_args!($($argument)*)));
    }};
}

/// Like `say`, on standard error.
macro_rules! complain {
    ($($argument:tt)*) => {{
        let _ = std::io::Write::write_fmt(&mut std::io::stderr(), format_args!("{}\n", format_args!($($argument)*)));
    }};
}

mod acls;
mod admin;
mod cluster;
mod configs;
mod consumer;
mod cub;
mod curl;
mod failure;
mod groups;
mod http;
mod java;
mod offsets;
mod options;
mod producer;
mod properties;
mod rpk;
mod topics;
mod versions;
mod zookeeper;

use futures_util::future::LocalBoxFuture;

use failure::{Failure, Outcome};
pub use zookeeper::brokers_at_zookeeper;

/// Completes when a signal asks the tool to stop, with the exit code for that signal.
pub type Stop<'a> = LocalBoxFuture<'a, u8>;

type Main = for<'a> fn(&'a [String], Stop<'a>) -> LocalBoxFuture<'a, Outcome>;

/// One of the tools.
#[derive(Clone, Copy)]
pub struct Tool {
    /// The name of its script, without `.sh`.
    pub name: &'static str,
    main: Main,
}

/// All tools.
pub const TOOLS: [Tool; 12] = [
    Tool { name: "kafka-topics", main: |args, stop| until(stop, topics::main(args)) },
    Tool { name: "kafka-configs", main: |args, stop| until(stop, configs::main(args)) },
    Tool { name: "kafka-acls", main: |args, stop| until(stop, acls::main(args)) },
    Tool { name: "kafka-consumer-groups", main: |args, stop| until(stop, groups::main(args)) },
    Tool { name: "kafka-cluster", main: |args, stop| until(stop, cluster::main(args)) },
    Tool { name: "kafka-broker-api-versions", main: |args, stop| until(stop, versions::main(args)) },
    Tool { name: "kafka-console-producer", main: |args, stop| Box::pin(producer::main(args, stop)) },
    Tool { name: "kafka-console-consumer", main: |args, stop| Box::pin(consumer::main(args, stop)) },
    Tool { name: "kafka-get-offsets", main: |args, stop| until(stop, offsets::main(args)) },
    Tool { name: "cub", main: |args, stop| until(stop, cub::main(args)) },
    Tool { name: "rpk", main: |args, stop| until(stop, rpk::main(args)) },
    Tool { name: "curl", main: |args, stop| until(stop, curl::main(args)) },
];

impl Tool {
    /// The tool with this file name, which may end in `.sh` or `.exe`.
    pub fn named(file: &str) -> Option<Tool> {
        let name = [".exe", ".EXE", ".sh"].iter().fold(file, |name, end| name.strip_suffix(end).unwrap_or(name));
        TOOLS.into_iter().find(|tool| tool.name == name)
    }

    /// Runs the tool on the standard streams of this process, and returns its exit code.
    pub async fn run(self, args: &[String], stop: Stop<'_>) -> u8 {
        match (self.main)(args, stop).await {
            Ok(()) => return 0,
            Err(Failure::Exit(code)) => return code,
            Err(Failure::Usage(message)) => complain!("{message}\nSee {} --help.", self.name),
            Err(Failure::Thrown(exception)) => exception.report(),
            Err(Failure::Call(exception)) => exception.in_future().report(),
        }
        1
    }
}

/// Runs a tool that has nothing to finish when it is stopped.
fn until<'a>(stop: Stop<'a>, work: impl Future<Output = Outcome> + 'a) -> LocalBoxFuture<'a, Outcome> {
    Box::pin(async move {
        tokio::select! {
            biased;
            outcome = work => outcome,
            code = stop => Err(Failure::Exit(code)),
        }
    })
}
