//! What the commands that serve clients share: the log, the runtime, the control address, the ready line, and the end.

use std::io::{IsTerminal as _, Write as _};
use std::net::SocketAddr;
use std::process::ExitCode;
use std::time::Instant;

use anyhow::Context as _;
use bellwether_broker::HostPort;
use bellwether_control::{ControlService, TOKEN_VARIABLE, control_token, local_url};
use bellwether_env::random;
use bellwether_env::task::{blocking_threads, parallelism};
use bellwether_process::Interrupts;
use bellwether_security::Secret;
use tokio::net::TcpListener;
use tokio::runtime::Builder;
use tokio::sync::mpsc;
use tracing_subscriber::EnvFilter;
use tracing_subscriber::fmt::writer::MakeWriterExt as _;

/// The options that `broker` and `proxy` share.
#[derive(clap::Args)]
pub(crate) struct Options {
    /// Serve faults, a web page and metrics over HTTP at this address. A port alone means 127.0.0.1, and port 0 picks a
    /// free one. Anybody who can reach it can read records and delete all data, unless BELLWETHER_CONTROL_TOKEN is
    /// set. To reach it under a public host name, list that in BELLWETHER_CONTROL_HOSTS.
    #[arg(long, value_name = "[HOST:]PORT", value_parser = http_address)]
    control: Option<HostPort>,
    /// Run as the child of a test, as the packages do: clients and --control get free ports on 127.0.0.1 unless you
    /// set their addresses. Implies --until-stdin-closes. Warnings about the configuration also go to stdout, before
    /// the ready line. That line also has `version=…`. A broker also gets bellwether.short.waits=true.
    #[arg(long)]
    pub(crate) embedded: bool,
    /// Also stop when standard input is closed, as it is when the parent process ends.
    #[arg(long)]
    until_stdin_closes: bool,
    /// Format of the ready line.
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
    /// The token that [`Options::require_token`] has made up. The ready line hands it to the parent process.
    #[arg(skip)]
    own_token: Option<String>,
}

#[derive(Clone, Copy, clap::ValueEnum)]
pub(crate) enum Format {
    Human,
    Json,
}

/// What the ready line says.
pub(crate) struct Ready<'a> {
    pub(crate) bootstrap: String,
    /// Empty unless there are several for clients.
    pub(crate) listeners: Vec<ReadyListener>,
    pub(crate) control: Option<&'a TcpListener>,
    /// The URL of the Schema Registry.
    pub(crate) registry: Option<String>,
}

#[derive(serde::Serialize)]
pub(crate) struct ReadyListener {
    pub(crate) name: String,
    pub(crate) protocol: &'static str,
    pub(crate) bootstrap: String,
}

impl Ready<'_> {
    pub(crate) fn at(bootstrap: String) -> Self {
        Ready { bootstrap, listeners: Vec::new(), control: None, registry: None }
    }
}

/// Reads `[HOST:]PORT`.
pub(crate) fn http_address(text: &str) -> Result<HostPort, String> {
    match text.strip_prefix(':').unwrap_or(text).parse() {
        Ok(port) => Ok(loopback(port)),
        Err(_) => text.parse::<HostPort>().map_err(|error| error.to_string()),
    }
}

/// Sends the log to stderr, at the level of RUST_LOG.
pub(crate) fn start_log() {
    let filter = EnvFilter::try_from_default_env().unwrap_or_else(|_| EnvFilter::new("warn"));
    // Drop log lines that cannot be written, as on a full disk. By default, the subscriber would report the error to
    // the same stderr, and panic.
    let level = filter.max_level_hint().and_then(|hint| hint.into_level()).unwrap_or(tracing::Level::ERROR);
    let directives = filter.to_string();
    let log = tracing_subscriber::fmt().with_env_filter(filter).with_writer(std::io::stderr).with_filter_reloading();
    let filter = log.reload_handle();
    log.log_internal_errors(false).init();
    // Reloading fails only after the log has been dropped.
    bellwether_broker::install_loggers(
        level,
        directives,
        Box::new(move |_, next| _ = filter.reload(EnvFilter::new(next))),
    );
}

/// Logs the faults that are still listed at the end, and were never applied.
pub(crate) fn log_warnings(service: &ControlService) {
    service.warnings().iter().for_each(|warning| tracing::warn!("{warning}"));
}

/// Runs a server to its end.
pub(crate) fn run(server: impl Future<Output = anyhow::Result<ExitCode>>) -> anyhow::Result<ExitCode> {
    run_on(Builder::new_multi_thread().worker_threads(parallelism().max(2)), server)
}

/// Like [`run`], for one node that never waits for a disk. It leaves one core to the clients, which usually share the
/// machine: an idle worker thread would wake for each packet, and take that core from them.
pub(crate) fn run_beside_clients(server: impl Future<Output = anyhow::Result<ExitCode>>) -> anyhow::Result<ExitCode> {
    run_on(Builder::new_multi_thread().worker_threads((parallelism() - 1).max(1)), server)
}

/// Like [`run`], for a server whose nodes have their own threads. Control calls are quicker if they all stay on one
/// thread.
pub(crate) fn run_on_this_thread(server: impl Future<Output = anyhow::Result<ExitCode>>) -> anyhow::Result<ExitCode> {
    run_on(&mut Builder::new_current_thread(), server)
}

fn run_on(runtime: &mut Builder, server: impl Future<Output = anyhow::Result<ExitCode>>) -> anyhow::Result<ExitCode> {
    let runtime =
        runtime.max_blocking_threads(blocking_threads(1)).enable_all().build().context("cannot start the runtime")?;
    let outcome = runtime.block_on(server);
    // Tasks that are still running end with the process.
    runtime.shutdown_background();
    outcome
}

/// A port of the loopback interface.
pub(crate) fn loopback(port: u16) -> HostPort {
    HostPort { host: "127.0.0.1".to_owned(), port }
}

/// Opens the address of this option, if it has one.
pub(crate) async fn listen(address: Option<HostPort>, option: &str) -> anyhow::Result<Option<TcpListener>> {
    let Some(address) = address else { return Ok(None) };
    let listener = TcpListener::bind((address.host.as_str(), address.port)).await;
    listener.map(Some).with_context(|| format!("cannot listen on {address} ({option})"))
}

impl Options {
    /// For a server that has no control address.
    pub(crate) fn without_control(until_stdin_closes: bool, format: Format) -> Options {
        Options { control: None, embedded: false, until_stdin_closes, format, own_token: None }
    }

    /// The control address, if there is one.
    pub(crate) fn control(&self) -> Option<HostPort> {
        self.control.clone().or_else(|| self.embedded.then(|| loopback(0)))
    }

    /// Makes sure that the control address has a token, because its calls use these `credentials`. Only an embedded
    /// server makes one up: the ready line of any other may well end in a log.
    pub(crate) fn require_token(&mut self, credentials: &str) -> anyhow::Result<()> {
        if self.control().is_some() && control_token().is_none() {
            anyhow::ensure!(
                self.embedded,
                "--control would let every program that reaches it use {credentials}: set {TOKEN_VARIABLE} to a \
                 secret, here and for `bellwether fault`"
            );
            self.own_token = Some(random::uuid().simple().to_string());
        }
        Ok(())
    }

    /// The token of the control address, if it has one.
    pub(crate) fn token(&self) -> Option<Secret> {
        self.own_token.as_deref().map(Secret::new).or_else(control_token)
    }

    /// Reads a configuration. Nobody looks at the log of an embedded broker, so its parent gets the warnings too.
    pub(crate) fn configure<T>(&self, read: impl FnOnce() -> T) -> T {
        if !self.embedded {
            return read();
        }
        let warnings = tracing_subscriber::fmt().with_max_level(tracing::Level::WARN).without_time().with_target(false);
        let warnings = warnings.log_internal_errors(false).with_writer(std::io::stdout.and(std::io::stderr));
        tracing::subscriber::with_default(warnings.finish(), read)
    }

    /// Opens the control address, if there is one.
    pub(crate) async fn listen(&self) -> anyhow::Result<Option<TcpListener>> {
        listen(self.control(), "--control").await
    }

    /// Prints the line that tells the parent process where to connect. On a terminal, a hint for people follows.
    pub(crate) fn print_ready(&self, ready: &Ready<'_>, began: Instant) -> anyhow::Result<()> {
        let (Ready { bootstrap, listeners, control, .. }, registry) = (ready, ready.registry.as_deref());
        // A package refuses a binary of another version.
        let mut end = if self.embedded { format!(" version={}", env!("CARGO_PKG_VERSION")) } else { String::new() };
        end.extend(registry.map(|url| format!(" schema-registry={url}")));
        end.extend(self.own_token.iter().map(|token| format!(" token={token}")));
        end.extend(listeners.iter().map(|it| format!(" listener={}:{}:{}", it.name, it.protocol, it.bootstrap)));
        let (ms, control) = (began.elapsed().as_millis() as u64, control.map(TcpListener::local_addr).transpose()?);
        let line = match (self.format, control) {
            (Format::Json, _) if self.embedded => {
                anyhow::bail!("--format json: the packages read the plain ready line")
            }
            (Format::Human, None) => format!("ready bootstrap={bootstrap} ms={ms}{end}"),
            (Format::Human, Some(control)) => format!("ready bootstrap={bootstrap} ms={ms} control={control}{end}"),
            (Format::Json, _) => {
                let mut line =
                    serde_json::json!({ "ready": true, "bootstrap": bootstrap, "ms": ms, "control": control });
                if let Some(url) = registry {
                    line["schema_registry"] = url.into();
                }
                if !listeners.is_empty() {
                    line["listeners"] = serde_json::json!(listeners);
                }
                line.to_string()
            }
        };
        let mut out = std::io::stdout().lock();
        writeln!(out, "{line}").and_then(|()| out.flush()).context("cannot write to stdout")?;
        // A test that reads the ready line from a pipe may leave standard error on its own terminal, so check both.
        if out.is_terminal() && std::io::stderr().is_terminal() {
            let hint = match (control, registry) {
                (None, Some(url)) => format!("Try:  curl {url}/subjects\n"),
                _ => next_steps(bootstrap, control),
            };
            let _ = std::io::stderr().write_all(hint.as_bytes());
        }
        Ok(())
    }

    /// From this call on, a signal does not end the process by itself.
    pub(crate) fn stop(&self) -> anyhow::Result<Stop> {
        let (closed, stdin) = mpsc::unbounded_channel();
        if self.until_stdin_closes || self.embedded {
            std::thread::Builder::new().spawn(move || {
                // Input that cannot be read counts as closed.
                let _ = std::io::copy(&mut std::io::stdin(), &mut std::io::sink());
                closed.send(())
            })?;
        }
        Ok(Stop { interrupts: Interrupts::listen()?, stdin })
    }
}

/// What a person can do with a server that is ready.
fn next_steps(bootstrap: &str, control: Option<SocketAddr>) -> String {
    let Some(control) = control else {
        return format!(
            "Try:  kafka-topics.sh --bootstrap-server {bootstrap} --list\n\
             For a web page and faults, start again with --control 9090.\n"
        );
    };
    let url = local_url(control);
    format!("Page: {url}/\nTry:  bellwether fault state --control {}\n", url.trim_start_matches("http://"))
}

/// The ways to ask a server to stop.
pub(crate) struct Stop {
    interrupts: Interrupts,
    stdin: mpsc::UnboundedReceiver<()>,
}

impl Stop {
    /// Waits for SIGTERM, SIGINT or the end of standard input.
    pub(crate) async fn requested(&mut self) {
        tokio::select! {
            () = self.interrupts.next() => {}
            Some(()) = self.stdin.recv() => {}
        }
    }
}
