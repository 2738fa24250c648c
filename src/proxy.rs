//! `bellwether proxy`: faults in front of any Kafka.

use std::process::ExitCode;
use std::time::Instant;

use bellwether_broker::HostPort;
use bellwether_control::{Door, Proxy, Requests, Target};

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
        tokio::select! {
            failed = relay(&args, began) => failed,
            () = stop.requested() => Ok(ExitCode::SUCCESS),
        }
    })
}

async fn relay(args: &Args, began: Instant) -> anyhow::Result<ExitCode> {
    let (listener, requests) = (args.serve.listen().await?, Requests::new());
    let proxy = Proxy::start(&args.bootstrap, &args.listen, args.advertise.as_deref(), requests.clone()).await?;
    let addresses: Vec<_> = proxy.nodes().into_iter().map(|node| node.address).collect();
    args.serve.print_ready(&addresses.join(","), listener.as_ref(), began)?;
    if let Some(listener) = listener {
        Door::new(proxy.clone(), requests, Vec::new()).serve(listener).await;
    }
    std::future::pending().await
}
