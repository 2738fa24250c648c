//! `bellwether proxy`: faults in front of any Kafka.

use std::process::ExitCode;
use std::sync::Arc;
use std::time::Instant;

use bellwether_broker::HostPort;
use bellwether_control::{Door, Proxy, Requests, Target};
use tokio::net::TcpListener;

use crate::serve;

/// Run a proxy in front of any Kafka, to inject faults between it and its clients.
///
/// Opens a port for each broker and rewrites the addresses in responses, so that clients stay behind it. Prints `ready
/// bootstrap=…` with the addresses for clients. Add --control to use `bellwether fault`.
#[derive(clap::Args)]
#[command(after_help = "Example: bellwether proxy --bootstrap localhost:9092 --control 9090")]
pub(crate) struct Args {
    /// Brokers of the real cluster, separated by commas. Their listener must be PLAINTEXT.
    #[arg(long, value_name = "HOST:PORT", required = true, value_delimiter = ',')]
    bootstrap: Vec<HostPort>,
    /// Address for clients. Additional brokers use the following ports; port 0 picks free ones.
    #[arg(long, value_name = "HOST:PORT", default_value = "127.0.0.1:19092")]
    #[arg(default_value_if("embedded", "true", "127.0.0.1:0"))]
    listen: HostPort,
    /// Host that clients are told to connect to, if it differs from the listen address.
    #[arg(long, value_name = "HOST")]
    advertise: Option<String>,
    #[command(flatten)]
    serve: serve::Options,
}

pub(crate) fn run(args: Args) -> anyhow::Result<ExitCode> {
    let began = Instant::now();
    serve::start_log();
    bellwether_broker::raise_descriptors();
    serve::run(async {
        let mut stop = args.serve.stop()?;
        let (door, listener) = tokio::select! {
            started = start(&args, began) => started?,
            () = stop.requested() => return Ok(ExitCode::SUCCESS),
        };
        if let Some(listener) = listener {
            tokio::spawn(door.clone().serve(listener));
        }
        stop.requested().await;
        serve::log_warnings(&door);
        Ok(ExitCode::SUCCESS)
    })
}

/// The proxy relays for as long as the result lives.
async fn start(args: &Args, began: Instant) -> anyhow::Result<(Arc<Door>, Option<TcpListener>)> {
    let (listener, requests) = (args.serve.listen().await?, Requests::new());
    if listener.is_some() {
        requests.watch_application();
    }
    let proxy = Proxy::start(&args.bootstrap, &args.listen, args.advertise.as_deref(), requests.clone()).await?;
    let addresses: Vec<_> = proxy.nodes().into_iter().map(|node| node.address).collect();
    args.serve.print_ready(&addresses.join(","), listener.as_ref(), began)?;
    Ok((Door::new(proxy, requests, Vec::new()), listener))
}
