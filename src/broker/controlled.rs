//! Runs nodes for a test: with a control address, a Schema Registry, a verdict, or data from the start.

use std::io::Write as _;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use bellwether_broker::StartError;
use bellwether_broker::launch::Setup;
use bellwether_control::{ControlService, Local, Recorder, RegistryAddress, Requests, Seed, Target, Verdicts};
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::{Args, found_or_join, listeners, shut_down};
use crate::serve::Ready;

/// The time for the verdict. Together with the shutdown after it, this stays below the ten seconds that container
/// engines allow.
const VERDICT_WITHIN: Duration = Duration::from_secs(8);

pub(super) async fn run(args: &Args, mut setup: Setup, began: Instant) -> anyhow::Result<ExitCode> {
    let seed = match &args.seed_file {
        Some(path) => Seed::read(path, args.topics.clone())?,
        None => args.topics.clone().into(),
    };
    let (mut stop, listener) = (args.serve.stop()?, args.serve.listen().await?);
    let registry = crate::serve::listen(args.schema_registry.clone(), "--schema-registry").await?;
    if !found_or_join(&mut setup, &mut stop).await? {
        return Ok(ExitCode::SUCCESS);
    }
    let (config, ids) = (&setup.config, setup.node_ids()?);
    let recorder = Recorder::new(args.verify, args.trace.clone(), config.run_id.clone(), args.rules_off(), ids)
        .map_err(|error| StartError::Trace(args.trace.clone().unwrap_or_default(), error))?;
    let verdicts = Verdicts::new(Some(recorder.clone()));
    let requests = Requests::new(verdicts.clone());
    if args.verify {
        verdicts.watch_application();
    }
    // A controller has no clients.
    let held = config.broker.then(|| requests.hold_clients());
    let local = Local::start(setup.nodes, config, recorder.clone(), requests.clone()).await?;
    let service = ControlService::new(local.clone(), requests, verdicts.clone(), seed);
    let serve = async {
        let mut calls = JoinSet::new();
        local.ready().await?;
        // The packages reset their broker between tests, without being asked to.
        if args.serve.embedded && config.log_dir.is_some() {
            local.keep_present_topics().await?;
        }
        // A controller must report that it is ready before it creates topics, because the brokers may be waiting for
        // that.
        if config.broker {
            service.prepare().await?;
        }
        drop(held);
        let addresses: Vec<_> = local.nodes().into_iter().map(|node| node.address).collect();
        let registry = registry.map(|listener| service.clone().schema_registry(listener, RegistryAddress::WithFaults));
        let (url, registry) = registry.transpose()?.unzip();
        let (bootstrap, listeners) = (addresses.join(","), listeners(config, |name| local.addresses_of(name)));
        args.serve.print_ready(&Ready { bootstrap, listeners, control: listener.as_ref(), registry: url }, began)?;
        if args.from_env {
            crate::environment::announce(config.node_id);
        }
        if let Some(registry) = registry {
            calls.spawn(registry);
        }
        if let Some(listener) = listener {
            calls.spawn(service.clone().serve(listener, args.serve.token()));
        }
        if !config.broker {
            service.prepare().await?;
        }
        std::future::pending().await
    };
    let outcome = tokio::select! {
        failed = serve => failed,
        () = stop.requested() => if args.verify { report(&verdicts, &local).await } else { Ok(ExitCode::SUCCESS) },
    };
    crate::serve::log_warnings(&service);
    shut_down(local.shutdown()).await;
    recorder.finish();
    outcome
}

/// Prints the verdict, and returns its exit code.
async fn report(verdicts: &Verdicts, local: &Local) -> anyhow::Result<ExitCode> {
    let (summary, code) = match timeout(VERDICT_WITHIN, verdicts.on_broker(local)).await {
        Ok(verdict) => {
            let verdict = verdict?;
            let is_broken = verdict["violations"].as_array().is_some_and(|violations| !violations.is_empty());
            let failure = if is_broken { 1 } else { 3 };
            (
                verdict["summary"].as_str().unwrap_or_default().to_owned(),
                if verdict["ok"] == true { 0 } else { failure },
            )
        }
        Err(_) => ("The verdict is incomplete: the oracle was too far behind when the broker stopped.".to_owned(), 3),
    };
    // The parent process may be gone.
    let _ = writeln!(std::io::stderr(), "{summary}");
    Ok(ExitCode::from(code))
}
