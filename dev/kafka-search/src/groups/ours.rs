//! The group coordinator of our core, with a log of its own. It gets the inputs that Kafka gets.

use std::collections::BTreeMap;
use std::sync::Arc;

use anyhow::bail;
use bellwether_core::driver::{Driver, KeyValue, LogEntry, ReadOnlyLog, Steps, TestLog};
use bellwether_core::{
    Caller, GroupConfig, GroupCoordinator, GroupEffect, GroupRequest, GroupResponse, GroupTimer, MigrationPolicy,
    Rules, ShareGroupReply, ShareGroupRequest, StepContext, Token,
};
use bellwether_model_tests::scenarios::OFFSETS;
use bellwether_trace::{TopicId, TopicPartition};
use bellwether_wire::messages::{DeleteGroupsResponse, OffsetFetchResponse};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, Uuid};
use bytes::Bytes;

use super::kafka::Input;
use super::loads::Fields;
use super::log::{Log, Record};
use super::messages::{Body, Request, Response, fresh};
use super::step::Setting;
use super::topics::flatten;
use super::world::Context;
use super::{GROUP, RETENTION_CHECK_MS};

/// The token of a request whose response no client waits for.
const NOBODY: usize = usize::MAX;

pub struct Ours {
    pub log: Log,
    /// An append of the running coordinator has failed or timed out.
    pub has_failed: bool,
    /// By token.
    pub responses: BTreeMap<usize, Response>,
    pub config: Arc<GroupConfig>,
    driver: Driver<GroupCoordinator>,
    /// The history's token for each of the driver's requests whose response a client waits for.
    awaited: BTreeMap<Token, usize>,
    /// By token: the replies of a share group that wait for their commit.
    provisional: BTreeMap<usize, ShareGroupReply>,
}

/// The log during one step of the history.
struct LogInStep<'a> {
    log: &'a mut Log,
    at: &'a Context,
    /// The producer, if the next records belong to a transaction.
    producer: Option<i64>,
    has_failed: &'a mut bool,
}

impl TestLog for LogInStep<'_> {
    fn append(&mut self, records: Vec<KeyValue>) -> Result<i64, ResponseError> {
        if self.at.refuses {
            *self.has_failed = true;
            return Err(ResponseError::NotEnoughReplicas);
        }
        let record = |(key, value)| Record { step: self.at.step, producer: self.producer, marker: None, key, value };
        self.log.records.extend(records.into_iter().map(record));
        Ok(self.log.end() as i64)
    }
}

/// What a description shows of the group.
#[derive(Default, Debug)]
pub struct Described {
    pub kind: &'static str,
    pub state: String,
    /// With their target assignments, in a consumer group.
    pub members: BTreeMap<String, Vec<TopicPartition>>,
    /// The whole response.
    text: String,
}

/// Our form of a member id. For a classic member of a consumer group, Kafka writes the UUID in Base64.
pub fn member_id(kafkas: &str) -> String {
    kafkas.parse::<TopicId>().map_or_else(|_| kafkas.into(), |id| Uuid::from_u128(id.0).to_string())
}

fn context(at: &Context, now: u64) -> StepContext<'_> {
    StepContext { now, wall: now as i64, topics: &at.topics }
}

fn caller(version: i16, token: usize) -> Caller {
    Caller { client_id: "c".into(), client_host: "/127.0.0.1".into(), version, fresh: fresh(token) }
}

impl Ours {
    pub fn new(settings: &[Setting]) -> Ours {
        let mut config = GroupConfig {
            initial_rebalance_delay_ms: 500,
            offsets_retention_ms: 60_000,
            offsets_retention_check_ms: RETENTION_CHECK_MS,
            consumer_counts_creation: true,
            ..GroupConfig::default()
        };
        for setting in settings {
            match setting {
                Setting::AssignmentInterval | Setting::Cooperative => {}
                Setting::RangeAssignor => config.consumer_assignors = vec!["range".into()],
                Setting::NoDowngrade => config.consumer_migration_policy = MigrationPolicy::Upgrade,
                Setting::TwoMembersAtMost => (config.max_size, config.consumer_max_size) = (2, 2),
            }
        }
        let (config, (log, responses, awaited, provisional)) = (Arc::new(config), Default::default());
        Ours {
            driver: Driver::new(GroupCoordinator::new(config.clone(), Rules::default(), OFFSETS, 0)),
            awaited,
            config,
            log,
            responses,
            provisional,
            has_failed: false,
        }
    }

    pub fn give(&mut self, at: &Context, input: Input) -> anyhow::Result<()> {
        self.take(at, input)?;
        self.wait(at, if let Input::Wait(until) = input { until } else { at.now })
    }

    fn coordinator<'a>(
        &'a mut self,
        at: &'a Context,
        producer: Option<i64>,
    ) -> Steps<'a, GroupCoordinator, LogInStep<'a>> {
        let log = LogInStep { log: &mut self.log, at, producer, has_failed: &mut self.has_failed };
        self.driver.on(log, context(at, at.now))
    }

    fn take(&mut self, at: &Context, input: Input) -> anyhow::Result<()> {
        match input {
            Input::Begin(_) | Input::Wait(_) | Input::Topic(..) => {}
            Input::Elect(before) => {
                self.log.records.truncate(self.log.offset(before).max(self.log.high_watermark));
                let next = GroupCoordinator::new(self.config.clone(), Rules::default(), OFFSETS, 1);
                self.coordinator(at, None).resign(next);
            }
            Input::Load => {
                self.has_failed = false;
                let (records, high_watermark) = (self.log.records.clone(), self.log.high_watermark as i64);
                let loaded = self.coordinator(at, None).load(&records, records.len() as i64, high_watermark);
                loaded.map_err(anyhow::Error::msg)?;
            }
            Input::Request(token) => return self.request(at, token),
            Input::Marker { .. } if at.refuses => {}
            Input::Marker { producer, commit } => {
                let (key, value) = (Bytes::new(), None);
                self.log.records.push(Record {
                    step: at.step,
                    producer: Some(producer),
                    marker: Some(commit),
                    key,
                    value,
                });
                self.driver.machine.end_transaction(producer, commit, || Ok(self.log.end() as i64))?;
            }
            Input::Commit(before) => {
                self.log.high_watermark = self.log.offset(before).max(self.log.high_watermark);
                let high_watermark = self.log.high_watermark as i64;
                self.coordinator(at, None).commit(high_watermark);
            }
            Input::EndSession(member) => {
                self.driver.machine.make_due(GroupTimer::Session { group: GROUP.into(), member: member_id(member) })
            }
            Input::EndRebalance => self.driver.machine.make_due(GroupTimer::Join { group: GROUP.into() }),
        }
        self.deliver_responses(at)
    }

    pub fn describe(&mut self, at: &Context) -> Described {
        describe(&mut self.driver.machine, at, false)
    }

    /// The state of another coordinator that has loaded these records, or without any that of the running one. The log
    /// must be committed.
    pub fn fields(&mut self, at: &Context, offsets: Option<&[usize]>) -> anyhow::Result<Fields> {
        let mut other = Driver::new(GroupCoordinator::new(self.config.clone(), Rules::default(), OFFSETS, 1));
        let (step, end, mut fx) = (&context(at, at.now), self.log.end() as i64, Vec::new());
        if let Some(offsets) = offsets {
            let records = offsets.iter().map(|offset| &self.log.records[*offset]);
            other.on(ReadOnlyLog(drop), *step).load(records, end, end).map_err(anyhow::Error::msg)?;
        }
        let coordinator = if offsets.is_some() { &mut other.machine } else { &mut self.driver.machine };
        let fetch = Request::of_operator(Body::Fetch { stable: true, partitions: at.topics.partitions().collect() });
        let (version, RequestKind::OffsetFetch(mut fetch)) = fetch.encode()? else { bail!("no OffsetFetch") };
        coordinator.fetch_stable(step, NOBODY as Token, &caller(version, 0), fetch.groups.remove(0), &mut fx);
        let Some(GroupEffect::Reply { response: GroupResponse::Fetch(fetched), .. }) = fx.pop() else {
            bail!("our coordinator shows no offsets")
        };
        let rows = fetched.topics.iter().flat_map(|t| &t.partitions).map(|p| (p.committed_offset, p.error_code));
        let Described { kind, state, text, .. } = describe(coordinator, at, true);
        let fields = [
            ("offsets", format!("{:?}", Vec::from_iter(rows))),
            ("type", kind.into()),
            ("state", state),
            ("description", text),
        ];
        Ok(fields.map(|(name, content)| (name.to_owned(), content)).into())
    }

    fn wait(&mut self, at: &Context, until: u64) -> anyhow::Result<()> {
        // A response can cause further requests, which must precede the later timers.
        while let Some(due) = self.driver.machine.next_timer().filter(|due| *due <= until) {
            let was_committed = self.log.high_watermark == self.log.end();
            self.coordinator(at, None).run_timers(due);
            // The history stops for replication only when Kafka writes, and Kafka does not store a new generation.
            if was_committed && !at.is_held && due < until {
                self.commit_all(at, due.max(at.now));
            }
            self.deliver_responses(at)?;
        }
        Ok(())
    }

    fn commit_all(&mut self, at: &Context, now: u64) {
        let end = self.log.end();
        self.log.high_watermark = end;
        let log = LogInStep { log: &mut self.log, at, producer: None, has_failed: &mut self.has_failed };
        self.driver.on(log, context(at, now)).commit(end as i64);
    }

    fn request(&mut self, at: &Context, token: usize) -> anyhow::Result<()> {
        let (mut sent, mut producer) = (at.requests[token].clone(), None);
        sent.from.member = member_id(&sent.from.member);
        match &mut sent.body {
            Body::Sync(targets) => targets.iter_mut().for_each(|target| target.member = member_id(&target.member)),
            Body::Commit { producer: named, .. } => producer = named.take(),
            _ => {}
        }
        let (version, message) = sent.encode()?;
        let caller = &caller(producer.map_or(version, |_| 4), token);
        let is_share_group = self.driver.machine.is_share_group(GROUP);
        let mut coordinator = self.coordinator(at, producer);
        let mut ask = |request| coordinator.request(caller, request);
        let asked = match (message, producer) {
            (RequestKind::JoinGroup(r), _) => ask(GroupRequest::Join(r)),
            (RequestKind::SyncGroup(r), _) => ask(GroupRequest::Sync(r)),
            (RequestKind::Heartbeat(r), _) => ask(GroupRequest::Heartbeat(r)),
            (RequestKind::LeaveGroup(r), _) => ask(GroupRequest::Leave(r)),
            (RequestKind::ConsumerGroupHeartbeat(r), _) => ask(GroupRequest::ConsumerHeartbeat(r)),
            (RequestKind::OffsetCommit(r), None) => ask(GroupRequest::Commit(r)),
            (RequestKind::OffsetDelete(r), _) => ask(GroupRequest::DeleteOffsets(r)),
            (RequestKind::OffsetFetch(mut r), _) if !r.require_stable => ask(GroupRequest::Fetch(r.groups.remove(0))),
            (RequestKind::DeleteGroups(_), _) if !is_share_group => ask(GroupRequest::DeleteGroups(vec![GROUP.into()])),
            (RequestKind::OffsetFetch(mut r), _) => {
                coordinator.request_with(|c, at, token, fx| c.fetch_stable(at, token, caller, r.groups.remove(0), fx)).0
            }
            (RequestKind::OffsetCommit(r), Some(id)) => {
                coordinator.request_with(|c, at, token, fx| c.commit_in_transaction(at, token, caller, id, r, fx)).0
            }
            (RequestKind::DeleteGroups(_), _) => return self.share(at, token, ShareGroupRequest::Forget(None)),
            (RequestKind::ShareGroupHeartbeat(r), _) => return self.share(at, token, ShareGroupRequest::Heartbeat(r)),
            (other, _) => bail!("our coordinator takes no {other:?}"),
        };
        self.awaited.insert(asked, token);
        self.deliver_responses(at)
    }

    fn share(&mut self, at: &Context, token: usize, request: ShareGroupRequest) -> anyhow::Result<()> {
        let (asked, reply) = self
            .coordinator(at, None)
            .request_with(|c, at, token, fx| c.share_request(at, token, &caller(1, 0), (GROUP, request), fx));
        match reply {
            Ok(_) if token == NOBODY => {}
            Ok(reply) => {
                self.provisional.insert(token, reply);
                self.awaited.insert(asked, token);
            }
            Err((error, _)) => _ = self.responses.insert(token, Response { error: Some(error), ..Response::default() }),
        }
        self.deliver_responses(at)
    }

    fn deliver_responses(&mut self, at: &Context) -> anyhow::Result<()> {
        for (asked, response) in self.driver.take_responses() {
            if let Some(token) = self.awaited.remove(&asked) {
                self.respond(at, token, response)?;
            }
        }
        Ok(())
    }

    fn respond(&mut self, at: &Context, token: usize, response: GroupResponse) -> anyhow::Result<()> {
        let message = match response {
            GroupResponse::Join(r) => ResponseKind::JoinGroup(r),
            GroupResponse::Sync(r) => ResponseKind::SyncGroup(r),
            GroupResponse::Heartbeat(r) => ResponseKind::Heartbeat(r),
            GroupResponse::Leave(r) => ResponseKind::LeaveGroup(r),
            GroupResponse::Commit(r) => ResponseKind::OffsetCommit(r),
            GroupResponse::Fetch(r) => ResponseKind::OffsetFetch(OffsetFetchResponse::default().with_groups(vec![r])),
            GroupResponse::DeleteOffsets(r) => ResponseKind::OffsetDelete(r),
            GroupResponse::DeleteGroups(r) => {
                ResponseKind::DeleteGroups(DeleteGroupsResponse::default().with_results(r))
            }
            GroupResponse::ConsumerHeartbeat(r) => ResponseKind::ConsumerGroupHeartbeat(r),
            other => bail!("nobody has asked for {other:?}"),
        };
        let mut response = Response::read(message, &at.requests[token], &at.topics)?;
        // The share coordinators do at once what they are asked, as those of Kafka's driver do.
        if let Some(ShareGroupReply { heartbeat, operation }) = self.provisional.remove(&token) {
            let (is_stored, deletes) = (response.error.is_none(), matches!(at.requests[token].body, Body::DeleteGroup));
            response.epoch = if is_stored { heartbeat.member_epoch } else { 0 };
            match operation {
                Some(done) if deletes && is_stored => {
                    return self.share(at, token, ShareGroupRequest::Delete(done.token));
                }
                Some(done) if deletes => self.share(at, NOBODY, ShareGroupRequest::Forgotten(done.token, [].into()))?,
                Some(done) => {
                    let partitions = if is_stored { done.partitions } else { [].into() };
                    self.share(at, NOBODY, ShareGroupRequest::Initialized(done.token, partitions))?;
                }
                None => {}
            }
        }
        self.has_failed |= response.is_retriable();
        self.responses.insert(token, response);
        Ok(())
    }
}

impl<'a> From<&'a Record> for LogEntry<'a> {
    fn from(record: &'a Record) -> Self {
        match (record.producer, record.marker) {
            (Some(producer), Some(commit)) => LogEntry::Marker { producer, commit },
            (producer, _) => LogEntry::Record { producer, key: &record.key, value: record.value.as_ref() },
        }
    }
}

fn describe(coordinator: &mut GroupCoordinator, at: &Context, with_text: bool) -> Described {
    let text = |group: &dyn std::fmt::Debug| if with_text { format!("{group:?}") } else { String::new() };
    if let Ok(group) = coordinator.describe_share_group(&at.topics, GROUP) {
        let members = group.members.iter().map(|m| (m.member_id.to_string(), Vec::new())).collect();
        let text = text(&(&group, coordinator.share_partitions(GROUP)));
        return Described { kind: "share", state: group.group_state.to_string(), members, text };
    }
    let mut ask = |request| {
        let mut fx = Vec::new();
        coordinator.request(&context(at, at.now), NOBODY as Token, &caller(5, 0), request, &mut fx);
        if let Some(GroupEffect::Reply { response, .. }) = fx.pop() { Some(response) } else { None }
    };
    if let Some(GroupResponse::ConsumerDescribe(groups)) = ask(GroupRequest::ConsumerDescribe(vec![GROUP.into()]))
        && let Some(group) = groups.iter().find(|group| group.error_code == 0)
    {
        let members = group.members.iter().map(|m| {
            (
                m.member_id.to_string(),
                flatten(m.target_assignment.topic_partitions.iter().map(|t| (t.topic_id, &t.partitions))),
            )
        });
        return Described {
            kind: "consumer",
            state: group.group_state.to_string(),
            members: members.collect(),
            text: text(group),
        };
    }
    if let Some(GroupResponse::Describe(groups)) = ask(GroupRequest::Describe(vec![GROUP.into()]))
        && let Some(group) =
            groups.iter().find(|group| !group.members.is_empty() || group.group_state.ends_with("Rebalance"))
    {
        let members = group.members.iter().map(|m| (m.member_id.to_string(), Vec::new())).collect();
        return Described { kind: "classic", state: group.group_state.to_string(), members, text: text(group) };
    }
    Described { kind: "none", ..Described::default() }
}
