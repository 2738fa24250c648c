//! The part that compares the cluster's responses with those recorded from Apache Kafka. Each script is a check.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use bellwether_client::TransactionProtocol;
use bellwether_env::task::JoinSet;
use bellwether_env::time;
use bellwether_responses::portable::{
    ClusterInfo, Difference, Exchange, Halt, PortableScript, Requirement, SCRIPTS, ScriptResult, StepId, Unanswered,
};
use bellwether_wire::ApiKey;
use bellwether_workload::journal::{Kind, Operation};
use futures_util::future::LocalBoxFuture;
use tokio::sync::{Semaphore, oneshot};

use crate::cause::Cause;
use crate::report::{Check, CheckStatus, Example, NotPassed};
use crate::survey::MIN_ISR;
use crate::target::Target;

/// The number of scripts that are played at the same time. They spend most of their time waiting.
const AT_ONCE: usize = 8;
/// After this many scripts have got no response in time, no more are started. Each would wait for the full timeout.
const MOST_UNANSWERED: usize = 4;
/// The number of attempts for a script whose responses differ after it lost its coordinator, as happens on a busy
/// cluster.
const ATTEMPTS: usize = 3;

fn check(script: &PortableScript) -> Check {
    let about = format!("The requests of the script `{}` get the same responses as from Apache Kafka.", script.name);
    // The ids begin with `answers`. Reports show them with `responses`.
    Check::new(&format!("answers.{}", script.name.replace('_', "-")), &about, &[])
}

pub(crate) fn checks() -> Vec<Check> {
    let mut checks: Vec<Check> = SCRIPTS.iter().map(check).collect();
    checks.sort_by(|one, other| one.id.cmp(&other.id));
    checks
}

/// A step of a script, with the id of the script's check.
pub(crate) struct ScriptStep {
    pub check: String,
    pub sentence: String,
    pub api: String,
}

/// The steps of all scripts.
pub(crate) fn steps() -> Vec<ScriptStep> {
    let mut steps = Vec::new();
    for portable in SCRIPTS {
        let id = check(portable).id;
        for ask in portable.script().iter().flat_map(|script| script.asks()) {
            steps.push(ScriptStep { check: id.clone(), sentence: ask.sentence.clone(), api: ask.api.clone() });
        }
    }
    steps
}

pub(crate) fn run(target: &Arc<Target>) -> LocalBoxFuture<'_, Vec<Check>> {
    Box::pin(async move {
        let (turns, mut running, mut checks) = (Arc::new(Semaphore::new(AT_ONCE)), JoinSet::new(), Vec::new());
        // Scripts that delete topics run after all others. When a topic is deleted, Kafka 3.9 also drops all empty groups,
        // and with them the ids of members that are joining.
        let selected = SCRIPTS.iter().filter(|script| target.options.selects(&check(script).id));
        let (deleting, others): (Vec<_>, Vec<_>) = selected.partition(|script| script.deletes_topics());
        let first_deleting = others.len();
        for (index, script) in others.into_iter().chain(deleting).enumerate() {
            while index == first_deleting && !running.is_empty() {
                checks.extend(running.join_next().await.and_then(Result::ok));
            }
            let Ok(turn) = turns.clone().acquire_owned().await else { break };
            checks.extend(std::iter::from_fn(|| running.try_join_next()).flatten());
            let mut unanswered = checks.iter().filter(|(_, is_unanswered)| *is_unanswered);
            if let Some((failed, _)) = unanswered.nth(MOST_UNANSWERED - 1) {
                checks.push((check(script).after(failed), false));
                continue;
            }
            let target = target.clone();
            running.spawn(async move {
                let (began, played) = (time::now(), play(&target, script).await);
                drop(turn);
                let has_waited = began.elapsed() >= target.timeout();
                let is_broken = played.as_ref().is_ok_and(|played| matches!(played.halt, Some(Halt::Broken(_))));
                let check = judge(&target, Check { duration: began.elapsed(), ..check(script) }, played);
                let has_obstacle = check.examples.last().is_some_and(|example| example.cause.is_obstacle);
                (check, has_waited && is_broken && has_obstacle)
            });
        }
        checks.into_iter().chain(running.join_all().await).map(|(check, _)| check).collect()
    })
}

async fn play(target: &Target, script: &'static PortableScript) -> Result<ScriptResult, NotPassed> {
    target
        .offers(&[ApiKey::CreateTopics])
        .or_else(|not_passed| if script.creates_topics() { Err(not_passed) } else { Ok(()) })?;
    for need in script.needs {
        match need {
            Requirement::Groups => target.groups.clone()?,
            Requirement::ConsumerProtocol => target.consumer_protocol.clone()?,
            Requirement::Kip890 if target.transactions.clone()? != TransactionProtocol::Kip890 => {
                return Err(NotPassed::not_offered("it lacks transaction.version 2"));
            }
            Requirement::Transactions | Requirement::Kip890 => drop(target.transactions.clone()?),
        }
    }
    let mut played = play_once(target, script, site(target)).await?;
    for attempt in 2..=ATTEMPTS {
        let differs = !played.harmful.is_empty() || matches!(played.halt, Some(Halt::Diverged(_)));
        if !(differs && played.lost_coordinator) {
            break;
        }
        let mut site = site(target);
        site.prefix.push_str(&format!("try{attempt}-"));
        played = play_once(target, script, site).await?;
    }
    Ok(played)
}

async fn play_once(
    target: &Target,
    script: &'static PortableScript,
    site: ClusterInfo,
) -> Result<ScriptResult, NotPassed> {
    let (sender, mut receiver) = oneshot::channel();
    let stop = site.stop.clone();
    // This is a plain thread, because the runtime would wait for a blocking task even if a broker keeps it reading for
    // ever.
    std::thread::spawn(move || drop(sender.send(script.play(&site))));
    let receive = async { (&mut receiver).await.map_err(|_| NotPassed::failed("its responses could not be compared")) };
    let outcome = target.options.within(target.limit(), receive).await;
    stop.store(true, Ordering::Relaxed);
    let played = match outcome {
        Ok(played) => played.map_err(NotPassed::incomplete)?,
        Err(not_passed) => {
            // Wait for the script to stop, so that it creates nothing after the cleanup, and reports what it has seen.
            let wait =
                if target.options.is_stopped() { target.options.client.request_timeout } else { target.timeout() };
            let last = if receiver.is_terminated() { None } else { time::timeout(wait, receiver).await.ok() };
            last.and_then(|last| last.ok()?.ok()).ok_or(not_passed)?
        }
    };
    let mut created = target.created();
    created.topics.extend(played.topics.iter().cloned());
    created.groups.extend(played.groups.iter().cloned());
    created.transactional_ids.extend(played.transactional_ids.iter().cloned());
    Ok(played)
}

fn site(target: &Target) -> ClusterInfo {
    // The scripts' topics have one replica, and records from 1970.
    let mut topic_configs = Vec::from_iter(target.topic_configs.iter().filter(|(name, _)| name != MIN_ISR).cloned());
    if target.has_retention {
        topic_configs.push(("retention.ms".into(), "-1".into()));
    }
    ClusterInfo {
        brokers: target.brokers.clone(),
        controller: target.controller(),
        versions: target.versions.clone(),
        prefix: target.prefix.clone(),
        topic_configs,
        assigns_replicas: target.assigns_replicas,
        timeout: target.timeout(),
        security: target.options.client.security.clone(),
        stop: Default::default(),
    }
}

fn judge(target: &Target, check: Check, played: Result<ScriptResult, NotPassed>) -> Check {
    let ScriptResult {
        steps,
        passed,
        compared,
        harmful,
        halt,
        last_step,
        broken_exchange,
        unanswered,
        last_broker,
        ..
    } = match played {
        Ok(played) => played,
        Err(not_passed) => return check.with(Err(not_passed)),
    };
    let counted = format!("{compared} of {steps} responses compared");
    let node = last_broker.unwrap_or_default();
    let (address, mut operations) = (target.brokers.get(&node).map_or("", String::as_str), Vec::new());
    let ending = match (halt, unanswered) {
        (Some(Halt::Broken(step)), Some(Unanswered { api, version, waited, .. })) => {
            operations.push(Operation::new("script", Kind::Other).with(&format!("ends at {step}")));
            Err(target.timeouts().no_response(&format!("{api} {version} to broker {node}"), address, waited))
        }
        (Some(Halt::Broken(why)), _) => {
            Err(NotPassed::because(Cause::request(&check.name(), &why, why.clone()).at(address)))
        }
        (Some(Halt::NotOffered(what)), _) => Err(NotPassed::not_offered(format!("it lacks {what}; {counted}"))),
        (Some(Halt::Diverged(why)), _) => {
            Err(NotPassed::not_run(format!("{counted}, then a harmless difference ended the script: {why}")))
        }
        (Some(_), _) if target.options.is_stopped() => Err(NotPassed::stopped()),
        (Some(_), _) => {
            Err(NotPassed::too_slow(format!("{counted} in {} s: it needs more --seconds", target.limit().as_secs())))
        }
        (None, _) if compared == 0 => Err(NotPassed::not_offered("it lacks all requests of the script")),
        (None, _) if compared < steps => Ok(Some(format!("{counted}; it cannot take the other requests"))),
        (None, _) => Ok(Some(counted)),
    };
    let mut examples: Vec<Example> = harmful.iter().map(example).collect();
    let broken = ending.as_ref().err().filter(|not_passed| not_passed.outcome == CheckStatus::Failed);
    if let Some(not_passed) = broken {
        operations.extend(last_step.as_ref().zip(broken_exchange.as_ref()).map(|(step, sent)| sending(step, sent)));
        let response = broken_exchange.and_then(|exchange| exchange.response);
        examples.push(Example { operations, step: last_step, response, ..not_passed.example(&check.id) });
    }
    let result = examples.first().map_or(ending, |first| Err(NotPassed::failed(&first.what)));
    Check { examples, passed_steps: passed, ..check }.with(result)
}

fn example(difference: &Difference) -> Example {
    let Difference { step, exchange, what, .. } = difference;
    Example {
        what: format!("'{}' ({} {}): {what}", step.sentence, step.api, step.version),
        operations: vec![sending(step, exchange)],
        cause: Cause::of_difference(difference),
        step: Some(step.clone()),
        response: exchange.response.clone(),
    }
}

fn sending(step: &StepId, exchange: &Exchange) -> Operation {
    Operation::new("client", Kind::Other).with(&format!("sends {} {} {}", step.api, step.version, exchange.request))
}
