//! Plays a script to someone else's cluster, and compares each response with Kafka's as it arrives.

use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use super::apis::{Api, Named};
use super::detail::{Detail, shortened};
use super::exchange::{Exchange, StepId, as_sent};
use super::harm::{self, Effect};
use super::names::{Names, adapted};
use super::plan::{Plan, Planned, Use, Version};
use super::routes::{PAUSE, Routes, continues_session, has_timed_out, offered};
use super::table::{PortableScript, SCRIPTS};
use super::{ClusterInfo, Difference, Halt, ScriptResult, Unanswered};
use crate::normal::Kept;
use crate::recording::Recording;
use crate::script::RequestStep;
use crate::session::{Link, Received, Request, Session, Undecodable, codes, fill, has_succeeded};
use crate::value::Value;

/// The longest time that a script's request asks the broker to wait.
const LONGEST_WAIT: Duration = Duration::from_secs(20);
/// How long to repeat a request while the broker's metadata seems to be behind.
const BEHIND: Duration = Duration::from_secs(2);
/// By default, Kafka computes a group's assignment at most this often (KIP-1263).
const ASSIGNMENT_INTERVAL: Duration = Duration::from_secs(1);
/// UNKNOWN_TOPIC_OR_PARTITION, LEADER_NOT_AVAILABLE, NOT_LEADER_OR_FOLLOWER, CONCURRENT_TRANSACTIONS,
/// UNSTABLE_OFFSET_COMMIT and UNKNOWN_TOPIC_ID.
const OF_METADATA: [i64; 6] = [3, 5, 6, 51, 88, 100];
/// COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE and NOT_COORDINATOR.
const OF_COORDINATORS: [i64; 3] = [14, 15, 16];

struct Player<'a> {
    cluster: &'a ClusterInfo,
    recordings: &'a [Recording; 2],
    session: Session<'a>,
    routes: Routes<'a>,
    names: Names,
    /// What to do with the response to each request so far.
    sent: Vec<(&'static Api, Use)>,
    /// Whether a topic has been deleted. Coordinators then remove the topic's offsets in the background.
    has_deleted: bool,
    played: ScriptResult,
}

impl PortableScript {
    /// Plays the script, and blocks until it ends. The script's topics and groups stay in the cluster.
    pub fn play(&self, cluster: &ClusterInfo) -> Result<ScriptResult, String> {
        let (script, recordings) = (self.script()?, self.recordings()?);
        let plan = Plan::of(self, &script, &recordings[0])?;
        let number = SCRIPTS.iter().position(|other| other.name == self.name).unwrap_or(0);
        let home = cluster.brokers.keys().cycle().nth(number).ok_or("the cluster has no broker")?;
        let mut player = Player {
            cluster,
            recordings: &recordings,
            session: Session::new(Kept::new(), cluster.security.clone(), cluster.timeout.max(LONGEST_WAIT + BEHIND)),
            routes: Routes::new(cluster, *home),
            names: Names::new(format!("{}a{number}-", cluster.prefix)),
            sent: Vec::new(),
            has_deleted: false,
            played: ScriptResult { steps: plan.compared(), ..ScriptResult::default() },
        };
        let halt = player.play(&plan, self.reassigning).err();
        let [topics, groups, transactional_ids] =
            [Named::Topic, Named::Group, Named::TransactionalId].map(|kind| player.names.used(kind));
        let (unanswered, last_broker) = (player.routes.unanswered, player.routes.last);
        Ok(ScriptResult { halt, unanswered, last_broker, topics, groups, transactional_ids, ..player.played })
    }
}

impl<'a> Player<'a> {
    fn play(&mut self, plan: &Plan<'a>, reassigning: &[&str]) -> Result<(), Halt> {
        for planned in &plan.0 {
            match planned {
                Planned::Request(ask, api, versions) => {
                    if reassigning.iter().any(|start| ask.sentence.starts_with(start)) {
                        std::thread::sleep(ASSIGNMENT_INTERVAL);
                    }
                    self.ask(ask, api, versions)?;
                }
                Planned::Collect(name) => self.collect(Some(name))?,
            }
        }
        self.collect(None)
    }

    fn collect(&mut self, name: Option<&str>) -> Result<(), Halt> {
        self.session.links(name).iter().try_for_each(|link| self.read_all(link))
    }

    fn ask(&mut self, ask: &'a RequestStep, api: &'static Api, versions: &[Version]) -> Result<(), Halt> {
        // These requests wait for seconds in each version. The versions do not affect each other, so they are sent in
        // parallel.
        let own_groups = ask.body.get("groupId").and_then(Value::text).is_some_and(|group| group.contains("$v"));
        let waits = api.name == "JoinGroup" && own_groups || ask.body.get("maxWaitMs") == Some(&Value::Int(1_000));
        let side_by_side = waits && !ask.later;
        let mut open = Vec::new();
        for version in versions {
            for (mut link, request) in self.prepare(ask, api, version)? {
                if side_by_side {
                    link.1 = format!("{} in version {}", link.1, version.number);
                }
                self.send(&link, request)?;
                if side_by_side {
                    open.push(link);
                } else if !ask.later {
                    self.read_all(&link)?;
                }
            }
        }
        open.iter().try_for_each(|link| self.read_all(link))
    }

    /// Adapts a step to the cluster. Returns no request if the cluster cannot take the step, and no later step depends
    /// on it. Returns several if later steps depend on what it writes to the partitions of several leaders.
    fn prepare(
        &mut self,
        ask: &'a RequestStep,
        api: &'static Api,
        planned: &Version,
    ) -> Result<Vec<(Link, Request<'a>)>, Halt> {
        let Version { number: version, usage, .. } = *planned;
        let has_effect = api.writes && self.recordings[0].of_step(&ask.sentence, version).is_none_or(harm::has_effect);
        // New topics are known to be ready, so a script need not wait for them.
        let waits = !ask.until.is_empty() && api.name != "ListOffsets";
        // A kept value with `$v` in its name, such as a fetch session, matters only to steps in the same version.
        let is_needed = has_effect || waits || ask.keep.iter().any(|(name, _)| !name.contains("$v"));
        let lacking = |halt: Halt| if is_needed { Err(halt) } else { Ok(Vec::new()) };
        let Some(offered) = offered(self.cluster, api.name).filter(|offered| *offered.start() <= api.last_version())
        else {
            return lacking(Halt::NotOffered(api.name.to_owned()));
        };
        // If the cluster lacks this version, try the nearest one. Its response must show the same effect.
        let sent_as = version.clamp(*offered.start(), api.last_version().min(*offered.end()));
        if sent_as != version && !(is_needed && planned.safe_in.contains(&sent_as)) {
            return lacking(Halt::NotOffered(format!("{} {version}", api.name)));
        }
        if !self.routes.in_first_epoch && names_leader_epochs(api, &ask.body) {
            return lacking(Halt::Diverged("its partitions are not in leader epoch 0".into()));
        }
        self.played.last_step = Some(StepId { sentence: ask.sentence.clone(), api: ask.api.clone(), version: sent_as });
        let mut body = adapted(api, &ask.body, self.cluster, self.routes.home);
        self.names.issue_producer_ids(&mut body, &mut self.routes)?;
        let filled = |value: &Value| fill(value, version, &self.session.kept);
        let (Ok(mut body), Ok(connection)) = (filled(&body), filled(&Value::Text(ask.connection.clone()))) else {
            return lacking(Halt::NotOffered(format!(
                "the version of an earlier step that '{}' depends on",
                ask.sentence
            )));
        };
        self.names.outgoing(api, &mut body, &mut self.routes)?;
        let spread = || Halt::Diverged(format!("the partitions of '{}' need not have the same leader", ask.sentence));
        let only_effect = if usage == Use::Compare { Use::Effect } else { usage };
        let (bodies, usage) = match self.routes.receiver(api, &body) {
            Some(_) => (vec![body], if sent_as == version { usage } else { only_effect }),
            None if has_effect => (self.routes.split(&body), only_effect),
            // The later fetches of the session count on this one.
            None if continues_session(&body) => return Err(spread()),
            None => return lacking(spread()),
        };
        let request = |body: Value| {
            let node = self.routes.receiver(api, &body).ok_or_else(spread)?;
            self.sent.push((api, usage));
            let request = Request { ask, version, sent_as, body, began: Instant::now(), place: self.sent.len() - 1 };
            Ok(((node, connection.to_string()), request))
        };
        bodies.into_iter().map(request).collect()
    }

    fn send(&mut self, link: &Link, request: Request<'a>) -> Result<(), Halt> {
        if self.cluster.stop.load(Ordering::Relaxed) {
            return Err(Halt::Stopped);
        }
        self.routes.last = Some(link.0);
        let sentence = &request.ask.sentence;
        self.session
            .send(link, self.routes.address(link.0)?, request)
            .map_err(|why| Halt::Broken(format!("'{sentence}': {why}")))
    }

    fn read_all(&mut self, link: &Link) -> Result<(), Halt> {
        let mut link = link.clone();
        loop {
            let Some(received) = self.receive(&link)? else { return Ok(()) };
            let (api, usage) = self.sent[received.request.place];
            let (effect, what) = self.compare(api, usage, &received);
            let is_lost = |(_, code): &(_, i64)| OF_COORDINATORS.contains(code);
            self.played.lost_coordinator |= effect != Effect::Harmless && codes(&received.full).iter().any(is_lost);
            let Some(must_refresh) = self.should_repeat(api, &received, effect) else {
                self.settle(api, usage, received, effect, what)?;
                continue;
            };
            std::thread::sleep(PAUSE);
            if must_refresh {
                self.routes.refresh()?;
                link.0 = self.routes.receiver(api, &received.request.body).unwrap_or(link.0);
            }
            self.send(&link, received.request)?;
        }
    }

    /// Reads the next response of a connection, if a request is waiting for one.
    fn receive(&mut self, link: &Link) -> Result<Option<Received<'a>>, Halt> {
        let Some(request) = self.session.oldest(link).cloned() else { return Ok(None) };
        let Request { ask, sent_as: version, ref body, .. } = request;
        self.played.last_step = Some(StepId::of(&request));
        let allowed = match body.get("maxWaitMs").and_then(Value::int) {
            Some(ms) => Duration::from_millis(ms.try_into().unwrap_or_default()).min(LONGEST_WAIT) + BEHIND,
            None if ["JoinGroup", "SyncGroup"].contains(&ask.api.as_str()) => LONGEST_WAIT + BEHIND,
            None => Duration::ZERO,
        };
        self.routes.last = Some(link.0);
        let (timeout, began) = (self.cluster.timeout.max(allowed), Instant::now());
        let received = self.session.set_timeout(link, timeout).map_err(anyhow::Error::from);
        received.and_then(|()| self.session.receive(link, |response| self.names.incoming(response))).map_err(|why| {
            let undecodable = why.downcast_ref::<Undecodable>();
            let reason = match undecodable {
                Some(Undecodable { why, .. }) => format!("cannot decode the response: {why}"),
                None => why.to_string(),
            };
            let what = format!("'{}' ({} {version}): {}", ask.sentence, ask.api, shortened(&reason, 160));
            if self.sent[request.place].1 == Use::Incorrect {
                return Halt::Diverged(what);
            }
            if has_timed_out(began, timeout) {
                self.routes.unanswered = Some(Unanswered { api: ask.api.clone(), version, waited: timeout });
            }
            self.played.broken_exchange = Some(self.exchange(&request, undecodable.map(|error| error.bytes.clone())));
            Halt::Broken(what)
        })
    }

    fn exchange(&self, request: &Request<'_>, response: Option<String>) -> Exchange {
        let fields = request.ask.request().map_or(&[][..], |message| &message.fields);
        let mut sent = as_sent(fields, &request.body, request.sent_as);
        self.names.incoming(&mut sent);
        Exchange { request: sent.to_string(), response }
    }

    /// Compares a response with the recordings of both Kafka versions, and returns the milder difference.
    fn compare(&self, api: &Api, usage: Use, received: &Received<'_>) -> (Effect, Detail) {
        let Request { ask, version, body, .. } = &received.request;
        let compare = |recorded| match usage {
            Use::Compare => harm::compare(api, body, recorded, &received.normalised),
            Use::Effect | Use::Incorrect => harm::compare_effects(recorded, &received.normalised),
        };
        let compared =
            self.recordings.iter().filter_map(|recording| recording.of_step(&ask.sentence, *version)).map(compare);
        let closest = compared.min_by_key(|(effect, _)| *effect);
        match closest.unwrap_or((Effect::Diverges, Detail::of("it was not recorded"))) {
            // The recorded response satisfies `until`, so a response that differs harmlessly from it is good enough.
            (Effect::Harmless, what) if ask.keep.is_empty() && usage == Use::Compare => (Effect::Harmless, what),
            (effect, _) if !received.is_awaited && effect != Effect::Harmful => {
                let awaited = ask.until.iter().map(|(path, value)| format!("{path} {value}")).collect::<Vec<_>>();
                (Effect::Harmful, Detail::of(format!("no response had {}", awaited.join(" and "))))
            }
            compared => compared,
        }
    }

    /// A client retries after some errors, so those errors do no harm unless they persist. Returns None if the request
    /// must not be repeated, and otherwise whether its receiver may have changed.
    fn should_repeat(&self, api: &Api, received: &Received<'_>, effect: Effect) -> Option<bool> {
        let elapsed = received.request.began.elapsed();
        let ask = received.request.ask;
        // If waiting has not helped an earlier version of this step, the cluster is not just behind.
        let is_hopeless = self.played.harmful.last().is_some_and(|last| last.step.sentence == ask.sentence);
        if effect == Effect::Harmless || ask.later || is_hopeless || elapsed > self.cluster.timeout {
            return None;
        }
        let has = |errors: &[i64]| codes(&received.full).iter().any(|(_, code)| errors.contains(code));
        let may_be_behind = has(&OF_METADATA) || self.has_deleted && !api.writes;
        let may_pass = has(&OF_COORDINATORS) || may_be_behind && elapsed < BEHIND;
        match may_pass && !(api.writes && has_succeeded(&received.full)) {
            true => Some(true),
            false => (!received.is_awaited).then_some(false),
        }
    }

    fn settle(
        &mut self,
        api: &Api,
        usage: Use,
        received: Received<'_>,
        effect: Effect,
        Detail { what, brief, kind, is_corrupt }: Detail,
    ) -> Result<(), Halt> {
        let Request { ask, sent_as, version, .. } = received.request;
        let step = StepId::of(&received.request);
        self.played.compared += usize::from(usage == Use::Compare);
        let diverged = |what: &str| Halt::Diverged(format!("'{}' ({} {sent_as}): {what}", ask.sentence, api.name));
        match effect {
            Effect::Harmless => self.played.passed.extend((usage == Use::Compare).then_some(step)),
            Effect::Diverges if sent_as != version => return Err(Halt::NotOffered(format!("{} {version}", api.name))),
            Effect::Diverges => return Err(diverged(&what)),
            Effect::Harmful => {
                let halt = diverged(&what);
                let exchange = self.exchange(&received.request, Some(received.full.to_string()));
                self.played.harmful.push(Difference { step, exchange, what, brief, kind, is_corrupt });
                let is_refused = |response| harm::first_error(response).is_some();
                let recorded = self.recordings[0].of_step(&ask.sentence, version);
                let both_refuse = is_refused(&received.normalised) && recorded.is_some_and(is_refused);
                let goes_on = (!api.writes || both_refuse) && received.is_awaited;
                return if goes_on { Ok(()) } else { Err(halt) };
            }
        }
        match received.lacks {
            Some(_) if sent_as != version => Err(Halt::NotOffered(format!("{} {version}", api.name))),
            Some(missing) => Err(diverged(&missing)),
            None => self.follow_topics(api, received.request.body, &received.full),
        }
    }

    /// Waits until all brokers know the topics that a request has changed. The recorded cluster had only one broker.
    fn follow_topics(&mut self, api: &Api, request: Value, response: &Value) -> Result<(), Halt> {
        let results = match api.name {
            "CreateTopics" => response.list("topics"),
            "CreatePartitions" => response.list("results"),
            "DeleteTopics" => response.list("responses"),
            _ => return Ok(()),
        };
        if request.get("validateOnly") == Some(&Value::Bool(true)) {
            return Ok(());
        }
        for result in results.iter().filter(|result| result.get("errorCode") == Some(&Value::Int(0))) {
            let by_name = result.get("name").and_then(Value::text).and_then(|name| self.names.topic(name));
            let Some(name) = by_name.or_else(|| self.routes.name_of(result.get("topicId")?)) else { continue };
            if api.name == "DeleteTopics" {
                self.routes.wait_until_gone(&name)?;
                self.has_deleted = true;
                continue;
            }
            let asked =
                request.list("topics").iter().find(|topic| topic.get("name").and_then(Value::text) == Some(&name));
            let count = asked.and_then(|topic| topic.get("count")?.int()).unwrap_or(1);
            self.routes.wait_for(&name, usize::try_from(count).unwrap_or(1))?;
        }
        Ok(())
    }
}

fn names_leader_epochs(api: &Api, body: &Value) -> bool {
    let mut found = api.name == "OffsetForLeaderEpoch";
    body.clone().walk_mut("", &mut |field, _| found |= ["currentLeaderEpoch", "lastFetchedEpoch"].contains(&field));
    found
}
