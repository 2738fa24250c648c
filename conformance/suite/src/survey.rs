//! The first checks of a cluster: whether it works at all, what it offers, and how it is configured.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_client::{Client, ClientError, TransactionProtocol, host_and_port};
use bellwether_env::net::TcpStream;
use bellwether_env::{random, time};
use bellwether_wire::messages::create_topics_request::{CreatableReplicaAssignment, CreatableTopic};
use bellwether_wire::messages::{ConsumerGroupHeartbeatRequest, CreateTopicsRequest, GroupId, TopicName};
use bellwether_wire::{ApiKey, ResponseError, ResponseKind};
use futures_util::future::LocalBoxFuture;

use crate::Options;
use crate::hangs::{Timeouts, Watch};
use crate::report::{Check, CheckStatus, NotPassed};
use crate::target::{PAUSE, Target, checked, text};

/// How long to wait for a cluster that is still starting to listen.
const STARTING: Duration = Duration::from_secs(2);
/// A cluster that ignores assignments does not put so many partitions on the assigned broker by chance.
const PROBED_PARTITIONS: i32 = 20;
const OFFSETS_REPLICAS: &str = "offsets.topic.replication.factor";
const STATE_REPLICAS: &str = "transaction.state.log.replication.factor";

/// The broker settings that determine how long a check must wait, or explain why a coordinator is missing.
const SETTINGS: [&str; 10] = [
    "group.consumer.session.timeout.ms",
    "group.min.session.timeout.ms",
    "group.initial.rebalance.delay.ms",
    "log.cleaner.backoff.ms",
    "log.cleaner.enable",
    "log.retention.check.interval.ms",
    "transaction.abort.timed.out.transaction.cleanup.interval.ms",
    "transaction.state.log.min.isr",
    OFFSETS_REPLICAS,
    STATE_REPLICAS,
];

/// The settings of topics that the checks depend on, with Kafka's defaults.
const PLAIN_TOPIC: [(&str, &str); 7] = [
    ("cleanup.policy", "delete"),
    ("compression.type", "producer"),
    ("max.message.bytes", "1048588"),
    ("message.timestamp.type", "CreateTime"),
    ("message.timestamp.before.max.ms", "9223372036854775807"),
    ("message.timestamp.after.max.ms", "3600000"),
    ("unclean.leader.election.enable", "false"),
];
pub(crate) const MIN_ISR: &str = "min.insync.replicas";

pub(crate) fn checks() -> Vec<Check> {
    vec![
        Check::new("cluster.brokers", "The cluster names its brokers, and each of them responds.", &[]),
        Check::new("cluster.topics", "A new topic gets leaders that respond.", &[]),
    ]
}

type Surveyed = (Option<Target>, Vec<Check>);

/// Returns the cluster if it responded with its metadata, and the results of [`checks`] as far as they ran.
pub(crate) fn survey(options: &Options) -> LocalBoxFuture<'_, Result<Surveyed, ClientError>> {
    Box::pin(async move {
        wait_for_listener(options).await?;
        let (limit, mut checks) = (4 * options.client.retry_timeout, checks());
        let mut watch =
            Watch::new(Timeouts { timeout: options.client.retry_timeout, initial_delay: None }, BTreeMap::new());
        let client =
            Client::unconnected(options.bootstrap.clone(), options.client.clone()).with_monitor(&watch.monitor);
        let met = async {
            match client.connected().await {
                // A refused certificate or credential is the user's mistake, like a wrong address.
                Err(error) if error.is_refusal() => Ok(Err(error)),
                client => describe(options, client?).await.map(Ok),
            }
        };
        let mut target = match options.within(limit, met).await {
            Ok(target) => target?,
            Err(not_passed) => return Ok((None, vec![checks.remove(0).with(Err(watch.explain(not_passed)))])),
        };
        // The cluster need not report its settings, so a request for them explains no later failure.
        (target.client, watch) = target.watched();
        let topics = options.within(limit, try_topics(&mut target)).await;
        let outcomes = [Ok(None), topics.map(|()| None).map_err(|not_passed| watch.explain(not_passed))];
        let checks: Vec<Check> = checks.into_iter().zip(outcomes).map(|(check, outcome)| check.with(outcome)).collect();
        if checks.iter().all(|check| check.outcome == CheckStatus::Passed) {
            let groups = async {
                let groups = attempt(&target, |client| try_groups(&target, client)).await;
                let newer = if groups.is_ok() {
                    attempt(&target, |client| try_consumer_protocol(&target, client)).await
                } else {
                    groups.clone()
                };
                (groups, newer)
            };
            let (groups, transactions) =
                tokio::join!(groups, attempt(&target, |client| try_transactions(&target, client)));
            ((target.groups, target.consumer_protocol), target.transactions) = (groups, transactions);
        }
        Ok((Some(target), checks))
    })
}

/// Tries a feature with a client of its own. Each check that needs the feature gets this result.
async fn attempt<T, F: Future<Output = Result<T, NotPassed>>>(
    target: &Target,
    work: impl FnOnce(Client) -> F,
) -> Result<T, NotPassed> {
    let (client, watch) = target.watched();
    target.options.within(4 * target.timeout(), work(client)).await.map_err(|not_passed| watch.explain(not_passed))
}

/// Fails if nothing listens at any bootstrap address. That is the user's mistake, not a failure of the cluster.
async fn wait_for_listener(options: &Options) -> Result<(), ClientError> {
    let deadline = time::now() + STARTING;
    loop {
        let mut errors = Vec::new();
        for address in &options.bootstrap {
            let why = match time::timeout(options.client.request_timeout, TcpStream::connect(host_and_port(address)?))
                .await
            {
                Ok(Ok(_)) => return Ok(()),
                Ok(Err(error)) => error.to_string(),
                Err(_) => "timed out".to_owned(),
            };
            errors.push(ClientError::Connection { address: address.clone(), why });
        }
        if time::now() >= deadline {
            return Err(errors.into_iter().next().unwrap_or(ClientError::Incomplete("no address".into())));
        }
        time::sleep(PAUSE).await;
    }
}

async fn describe(options: &Options, client: Client) -> Result<Target, NotPassed> {
    client.wait_for_brokers(1).await?;
    let unknown = NotPassed::incomplete("the cluster has no topics");
    let mut target = Target {
        options: options.clone(),
        prefix: format!("{}{}-", options.prefix, &random::uuid().simple().to_string()[..8]),
        brokers: client.metadata().brokers.clone(),
        versions: BTreeMap::new(),
        settings: BTreeMap::new(),
        topic_configs: Vec::new(),
        assigns_replicas: false,
        has_retention: false,
        groups: Err(unknown.clone()),
        consumer_protocol: Err(unknown.clone()),
        transactions: Err(unknown),
        created: Default::default(),
        client,
    };
    let mut common: Option<BTreeMap<i16, (i16, i16)>> = None;
    for (node, address) in &target.brokers {
        let advertised = |error| {
            NotPassed::failed(format!("broker {node} does not respond at {address}, which it advertises: {error}"))
        };
        let own = target.retry(|| target.client.versions(*node)).await.map_err(advertised)?;
        let both = |(api, (first, last)): (i16, (i16, i16))| {
            own.get(&api).map(|own| (api, (first.max(own.0), last.min(own.1))))
        };
        common = Some(common.unwrap_or_else(|| own.clone()).into_iter().filter_map(both).collect());
    }
    target.versions = common.unwrap_or_default();
    // Many clusters do not allow clients to read their settings.
    let settings = target.client.broker_configs(&SETTINGS).await.unwrap_or_default();
    target.settings = settings.into_values().next().unwrap_or_default();
    Ok(target)
}

/// Creates a first topic, and finds the defaults that would disturb the checks. Later topics override only those
/// defaults, because another system may refuse settings that it does not report.
async fn try_topics(target: &mut Target) -> Result<(), NotPassed> {
    target.offers(&[ApiKey::Produce, ApiKey::Fetch, ApiKey::ListOffsets])?;
    let topic = target.topic(&target.client, "survey", 1, &[]).await?;
    let min_isr = target.replication().min(2).to_string();
    let wanted: Vec<(&str, &str)> = PLAIN_TOPIC.into_iter().chain([(MIN_ISR, min_isr.as_str())]).collect();
    let names: Vec<&str> = wanted.iter().map(|(name, _)| *name).chain(["retention.ms"]).collect();
    let describe = || async { target.client.topic_configs(&[&topic], &names).await?.remove(&topic).transpose() };
    let defaults = target.retry(describe).await.ok().flatten().unwrap_or_default();
    let differ = wanted.into_iter().filter(|(name, value)| defaults.get(*name).is_some_and(|default| default != value));
    target.topic_configs = differ.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    target.has_retention = defaults.contains_key("retention.ms");
    if !target.topic_configs.is_empty() && target.topic(&target.client, "survey-settings", 1, &[]).await.is_err() {
        target.topic_configs.clear();
    }
    target.assigns_replicas = target.brokers.len() > 1 && assigns_replicas(target).await == Ok(true);
    Ok(())
}

async fn assigns_replicas(target: &Target) -> Result<bool, ClientError> {
    let (name, node) = (format!("{}survey-assigned", target.prefix), target.first_broker());
    target.created().topics.insert(name.clone());
    let assigned =
        |index| CreatableReplicaAssignment::default().with_partition_index(index).with_broker_ids(vec![node.into()]);
    let topic =
        CreatableTopic::default().with_name(TopicName(text(&name))).with_num_partitions(-1).with_replication_factor(-1);
    let request = CreateTopicsRequest::default()
        .with_topics(vec![topic.with_assignments((0..PROBED_PARTITIONS).map(assigned).collect())]);
    let ResponseKind::CreateTopics(response) = target.client.call_broker(target.controller(), request).await? else {
        return Ok(false);
    };
    response.topics.iter().try_for_each(|topic| checked("CreateTopics", topic.error_code))?;
    let is_led = |topic: &bellwether_client::Topic| {
        !topic.partitions.is_empty() && topic.partitions.values().all(|partition| partition.leader.is_some())
    };
    let topic = target.client.wait_for_topic(&name, target.timeout(), is_led).await?;
    Ok(topic.partitions.values().all(|partition| partition.leader == Some(node)))
}

/// Fails if an internal topic needs more replicas than there are brokers. With Kafka's defaults, a cluster of fewer
/// than three brokers never gets its coordinators.
fn has_room_for(target: &Target, setting: &str) -> Result<(), NotPassed> {
    match target.settings.get(setting).and_then(|value| value.parse::<usize>().ok()) {
        Some(replicas) if replicas > target.brokers.len() => Err(NotPassed::not_offered(format!(
            "{setting} is {replicas}, and the number of brokers is {}",
            target.brokers.len()
        ))),
        _ => Ok(()),
    }
}

/// Waits for a coordinator, but not for long if the cluster's settings seem to rule it out.
async fn wait_for<T>(
    target: &Target,
    client: &Client,
    setting: &str,
    find: impl AsyncFn(Client) -> Result<T, ClientError>,
) -> Result<(), NotPassed> {
    let room = has_room_for(target, setting);
    let timeout = if room.is_ok() { target.timeout() } else { target.timeout().min(STARTING) };
    match find(client.with_retry_timeout(timeout)).await {
        Ok(_) => Ok(()),
        Err(error) => room.and(Err(error.into())),
    }
}

async fn try_groups(target: &Target, client: Client) -> Result<(), NotPassed> {
    target.offers(&[ApiKey::FindCoordinator, ApiKey::OffsetCommit, ApiKey::OffsetFetch])?;
    let (group, topic) = (target.group("survey"), format!("{}survey", target.prefix));
    wait_for(target, &client, OFFSETS_REPLICAS, async |client| client.committed(&group, &topic, 1).await).await
}

/// Sends a real heartbeat, because Kafka 3.9 lists the API even when the protocol is switched off.
async fn try_consumer_protocol(target: &Target, client: Client) -> Result<(), NotPassed> {
    let group = target.group("survey");
    let request = ConsumerGroupHeartbeatRequest::default().with_group_id(GroupId(text(&group)));
    let request = request.with_member_id(text("stranger")).with_member_epoch(1).with_rebalance_timeout_ms(-1);
    match client.call_broker(client.coordinator(&group).await?, request).await? {
        ResponseKind::ConsumerGroupHeartbeat(response)
            if response.error_code == ResponseError::UnsupportedVersion.code() =>
        {
            Err(NotPassed::not_offered("the group protocol of KIP-848 is switched off"))
        }
        _ => Ok(()),
    }
}

async fn try_transactions(target: &Target, client: Client) -> Result<TransactionProtocol, NotPassed> {
    target.offers(&[ApiKey::InitProducerId, ApiKey::AddPartitionsToTxn, ApiKey::EndTxn])?;
    let id = format!("{}survey", target.prefix);
    wait_for(target, &client, STATE_REPLICAS, async |client| client.transaction_coordinator(&id).await).await?;
    let features = client.features().await.unwrap_or_default();
    let has = |api, version| Client::version_for(api, &target.versions).is_ok_and(|offered| offered >= version);
    let has_kip_890 =
        features.get("transaction.version") >= Some(&2) && has(ApiKey::Produce, 12) && has(ApiKey::EndTxn, 5);
    Ok(if has_kip_890 { TransactionProtocol::Kip890 } else { TransactionProtocol::Older })
}
