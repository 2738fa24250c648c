//! `bellwether proxy`: faults in front of any Kafka.

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Instant;

use anyhow::ensure;
use bellwether_broker::HostPort;
use bellwether_control::{ControlService, Proxy, ProxySecurity, Requests, Target, Verdicts};
use bellwether_lint::command_config;
use bellwether_security::authority::Authority;
use bellwether_security::tls::ServerTls;

use crate::serve;

/// Run a proxy in front of any Kafka, to inject faults between it and its clients.
///
/// Opens a port for each broker and rewrites the addresses in responses, so that clients stay behind it. Prints `ready
/// bootstrap=…` with the addresses for clients. Add --control to use `bellwether fault`.
#[derive(clap::Args)]
#[command(after_help = "Example: bellwether proxy --bootstrap localhost:9092 --control 9090")]
pub(crate) struct Args {
    /// Brokers of the real cluster, separated by commas.
    #[arg(long, value_name = "HOST:PORT", required = true, value_delimiter = ',')]
    bootstrap: Vec<HostPort>,
    /// Address for clients. Additional brokers use the following ports; port 0 picks free ones.
    #[arg(long, value_name = "HOST:PORT", default_value = "127.0.0.1:19092")]
    #[arg(default_value_if("embedded", "true", "127.0.0.1:0"))]
    listen: HostPort,
    /// Host that clients are told to connect to, if it differs from the listen address.
    #[arg(long, value_name = "HOST")]
    advertise: Option<String>,
    /// A client's properties for TLS and SASL, in the spelling of Java or of librdkafka. The proxy uses them to find the
    /// brokers, and for the calls of --control. So with a login or a certificate, --control needs a token in
    /// BELLWETHER_CONTROL_TOKEN. Clients get neither the login nor the certificate, and log in by themselves.
    #[arg(long, value_name = "FILE")]
    command_config: Option<PathBuf>,
    /// Present the certificate of --command-config on the clients' connections too. Every program that reaches the proxy
    /// then has that certificate's permissions.
    #[arg(long, requires = "command_config")]
    lend_certificate: bool,
    /// Serve TLS, with certificates from the authority in this directory, which is created if necessary.
    #[arg(long, value_name = "DIR")]
    test_certificates: Option<PathBuf>,
    #[command(flatten)]
    serve: serve::Options,
}

pub(crate) fn run(mut args: Args) -> anyhow::Result<ExitCode> {
    let began = Instant::now();
    serve::start_log();
    bellwether_broker::raise_descriptors();
    let security = args.security()?;
    if security.has_credentials() {
        args.serve.require_token("the credentials of --command-config")?;
    }
    serve::run(async {
        let mut stop = args.serve.stop()?;
        let service = tokio::select! {
            started = start(&args, security, began) => started?,
            () = stop.requested() => return Ok(ExitCode::SUCCESS),
        };
        stop.requested().await;
        serve::log_warnings(&service);
        Ok(ExitCode::SUCCESS)
    })
}

impl Args {
    fn security(&self) -> anyhow::Result<ProxySecurity> {
        let entries = command_config::read(self.command_config.as_deref())?;
        let mut security = ProxySecurity {
            to_brokers: command_config::security(&entries)?,
            lends_certificate: self.lend_certificate,
            for_clients: None,
        };
        ensure!(
            !self.lend_certificate || security.to_brokers.has_certificate(),
            "--lend-certificate: --command-config has no client certificate, or its security.protocol has no TLS"
        );
        if let Some(dir) = &self.test_certificates {
            let hosts = self.advertise.iter().chain([&self.listen.host]).cloned();
            let (chain, key) = Authority::open(dir)?.for_nodes(hosts)?;
            let store = [("ssl.keystore.certificate.chain", chain), ("ssl.keystore.key", key)];
            security.for_clients = Some(ServerTls::new(&store.into_iter().collect())?);
        }
        Ok(security)
    }
}

/// The proxy relays for as long as the result lives.
async fn start(args: &Args, security: ProxySecurity, began: Instant) -> anyhow::Result<Arc<ControlService>> {
    let listener = args.serve.listen().await?;
    let verdicts = Verdicts::new(None);
    let requests = Requests::new(verdicts.clone());
    if listener.is_some() {
        verdicts.watch_application();
    }
    let proxy =
        Proxy::start(&args.bootstrap, &args.listen, args.advertise.as_deref(), requests.clone(), security).await?;
    let addresses: Vec<_> = proxy.nodes().into_iter().map(|node| node.address).collect();
    args.serve
        .print_ready(&serve::Ready { control: listener.as_ref(), ..serve::Ready::at(addresses.join(",")) }, began)?;
    let service = ControlService::new(proxy, requests, verdicts, Vec::new());
    if let Some(listener) = listener {
        tokio::spawn(service.clone().serve(listener, args.serve.token()));
    }
    Ok(service)
}
