//! Groups that change their protocol while they have members, and groups with members of both protocols (KIP-848).

use bellwether_wire::coordinator::{ConsumerAssignment, Partitions};

use super::consumer::Client;
use super::*;
use ResponseError::*;

/// A cooperative consumer of the classic protocol.
struct Old {
    id: String,
    instance: Option<&'static str>,
    generation: i32,
    has: Partitions,
}

impl Old {
    fn new(instance: Option<&'static str>) -> Old {
        Old { id: String::new(), instance, generation: -1, has: Partitions::new() }
    }

    /// Sends JoinGroup, and returns the token of the pending response.
    fn ask(&self, w: &mut World) -> Token {
        let mut request = join(&self.id, self.instance);
        // ConsumerProtocolSubscription, version 1: topics ["t"], no user data, and its owned partitions.
        let mut subscription = vec![0, 1, 0, 0, 0, 1, 0, 1, b't', 255, 255, 255, 255];
        subscription.extend((self.has.len() as i32).to_be_bytes());
        for (topic, partitions) in &self.has {
            subscription.extend([&[0, topic.len() as u8], topic.as_bytes()].concat());
            subscription.extend((partitions.len() as i32).to_be_bytes());
            partitions.iter().for_each(|p| subscription.extend(p.to_be_bytes()));
        }
        request.protocols.iter_mut().for_each(|p| p.metadata = subscription.clone().into());
        w.ask(GroupRequest::Join(request))
    }

    fn take(&mut self, w: &World, token: Token) -> Option<ResponseError> {
        let response = w.joined(token);
        if error(response.error_code).is_none_or(|e| e == MemberIdRequired) {
            (self.id, self.generation) = (response.member_id.to_string(), response.generation_id);
        }
        error(response.error_code)
    }

    /// Joins a KIP-848 group, which responds immediately, and fetches its assignment.
    fn join(&mut self, w: &mut World) -> Option<ResponseError> {
        let mut token = self.ask(w);
        if self.take(w, token) == Some(MemberIdRequired) {
            token = self.ask(w);
        }
        self.take(w, token).or_else(|| self.sync(w, &[]))
    }

    fn sync(&mut self, w: &mut World, assignments: &[(&str, Bytes)]) -> Option<ResponseError> {
        let mut request = SyncGroupRequest::default();
        (request.group_id, request.member_id, request.generation_id) = (group_id(), text(&self.id), self.generation);
        request.group_instance_id = self.instance.map(text);
        (request.protocol_type, request.protocol_name) = (Some(text("consumer")), Some(text("range")));
        for (member, assignment) in assignments {
            let mut row = SyncGroupRequestAssignment::default();
            (row.member_id, row.assignment) = (text(member), assignment.clone());
            request.assignments.push(row);
        }
        let token = w.ask(GroupRequest::Sync(request));
        let response = w.synced(token);
        if response.error_code == 0 {
            self.has = ConsumerAssignment::decode(&response.assignment).expect("an assignment").partitions;
        }
        error(response.error_code)
    }

    /// A heartbeat, and the client's reaction to the response.
    fn heartbeat(&mut self, w: &mut World) {
        match w.heartbeat(&self.id, self.generation) {
            None => {}
            Some(RebalanceInProgress) => _ = self.join(w),
            other => panic!("{other:?}"),
        }
    }

    fn partitions(&self) -> Vec<i32> {
        self.has.values().flatten().copied().collect()
    }
}

/// An assignment of these partitions of `t`.
fn assignment(partitions: &[i32]) -> Bytes {
    let partitions = Partitions::from([("t".to_string(), partitions.iter().copied().collect())]);
    ConsumerAssignment { partitions, user_data: Bytes::new() }.encode(&Bytes::from_static(&[0, 1])).expect("it fits")
}

/// A stable classic group of two, the leader first, with two partitions each.
fn classic_pair(w: &mut World) -> (Old, Old) {
    let (mut a, mut b) = (Old::new(None), Old::new(None));
    for old in [&mut a, &mut b] {
        let token = old.ask(w);
        assert_eq!(old.take(w, token), Some(MemberIdRequired));
    }
    let first = a.ask(w);
    a.take(w, first);
    let second = b.ask(w);
    let first = a.ask(w);
    assert_eq!((a.take(w, first), b.take(w, second)), (None, None));
    let given = [(a.id.clone(), assignment(&[0, 1])), (b.id.clone(), assignment(&[2, 3]))];
    assert_eq!(a.sync(w, &given.each_ref().map(|(id, given)| (id.as_str(), given.clone()))), None);
    assert_eq!(b.sync(w, &[]), None);
    assert_eq!((a.partitions(), b.partitions(), a.generation), (vec![0, 1], vec![2, 3], 2));
    (a, b)
}

/// The partitions of all members; none may appear twice.
fn all(old: &[&Old], new: &[&Client]) -> Vec<i32> {
    let new = new.iter().flat_map(|c| c.has.values().flatten().copied());
    let mut all: Vec<i32> = old.iter().flat_map(|o| o.partitions()).chain(new).collect();
    all.sort_unstable();
    assert!(all.windows(2).all(|w| w[0] != w[1]), "{all:?}");
    all
}

#[test]
fn members_migrate_one_by_one_to_the_newer_protocol_and_back() {
    let mut w = world();
    let (mut a, mut b) = classic_pair(&mut w);
    let token = w.commit(&a.id, 2, "t", 5);
    assert_eq!(w.committed(token), [None]);
    let mut c = Client::new("c");
    assert_eq!((c.join(&mut w, &["t"]), c.epoch, c.count()), (None, 3, 0));
    // The others keep reading until they learn of the newcomer, and then give up the partitions that it is to get.
    for _ in 0..4 {
        all(&[&a, &b], &[&c]);
        a.heartbeat(&mut w);
        b.heartbeat(&mut w);
        assert_eq!(c.heartbeat(&mut w), None);
        w.fail_over();
    }
    assert_eq!((all(&[&a, &b], &[&c]), w.state()), (vec![0, 1, 2, 3], "Stable".into()));
    assert_eq!((a.generation, b.generation, c.epoch), (3, 3, 3));
    // Commits name the generation, in any version.
    w.version = 7;
    let outcomes = [1, 3].map(|generation| {
        let token = w.commit(&a.id, generation, "t", 6);
        w.committed(token)[0]
    });
    assert_eq!((outcomes, w.offset("t")), ([Some(IllegalGeneration), None], 6));
    w.version = NEWEST;
    // The next member migrates.
    assert_eq!(w.leave(&[(&a.id, None)]).members[0].error_code, 0);
    let mut d = Client::new("d");
    assert_eq!(d.join(&mut w, &["t"]), None);
    for _ in 0..4 {
        b.heartbeat(&mut w);
        assert_eq!((c.heartbeat(&mut w), d.heartbeat(&mut w)), (None, None));
    }
    assert_eq!(all(&[&b], &[&c, &d]), [0, 1, 2, 3]);
    // The migration in reverse: the members of the newer protocol leave, and the remaining members form a classic group
    // again.
    assert_eq!((c.leave(&mut w, -1), w.state()), (None, "Assigning".into()));
    b.heartbeat(&mut w);
    let generation = b.generation;
    assert_eq!(d.leave(&mut w, -1), None);
    assert_eq!((w.state(), w.heartbeat(&b.id, generation)), ("PreparingRebalance".into(), Some(RebalanceInProgress)));
    let token = b.ask(&mut w);
    assert_eq!(b.take(&w, token), None);
    assert_eq!((b.generation, &*w.joined(token).leader), (generation + 1, b.id.as_str()));
    assert_eq!(b.sync(&mut w, &[(&b.id.clone(), assignment(&[0, 1, 2, 3]))]), None);
    assert_eq!((b.partitions(), w.state(), w.offset("t")), (vec![0, 1, 2, 3], "Stable".into(), 6));
}

/// The coordinator fails between the downgrade and the rebalance that it starts. The partitions of the last member of
/// the newer protocol then have no reader, and no other member would ask for them.
#[test]
fn the_rebalance_after_a_downgrade_survives_a_failover() {
    let mut w = world();
    let (mut a, mut b) = classic_pair(&mut w);
    let mut c = Client::new("c");
    assert_eq!(c.join(&mut w, &["t"]), None);
    for _ in 0..4 {
        a.heartbeat(&mut w);
        b.heartbeat(&mut w);
        assert_eq!(c.heartbeat(&mut w), None);
    }
    assert_eq!(c.leave(&mut w, -1), None);
    w.fail_over();
    assert_eq!(w.heartbeat(&a.id, a.generation), Some(RebalanceInProgress));
    let (first, second) = (a.ask(&mut w), b.ask(&mut w));
    assert_eq!((a.take(&w, first), b.take(&w, second), a.generation), (None, None, 4));
    // It is stable once it has its assignment, and stays so.
    let given = [(a.id.clone(), assignment(&[0, 1])), (b.id.clone(), assignment(&[2, 3]))];
    assert_eq!(a.sync(&mut w, &given.each_ref().map(|(id, given)| (id.as_str(), given.clone()))), None);
    w.fail_over();
    assert_eq!((w.heartbeat(&a.id, 4), w.state()), (None, "Stable".into()));
}

#[test]
fn members_waiting_for_a_classic_rebalance_must_join_again() {
    // While joining, and with the assignment in flight.
    for joined in [false, true] {
        let mut w = world();
        let (mut a, mut b) = classic_pair(&mut w);
        a.has.clear();
        let first = a.ask(&mut w);
        let waits = match joined {
            false => first,
            true => {
                let second = b.ask(&mut w);
                assert_eq!((a.take(&w, first), b.take(&w, second)), (None, None));
                w.sync(&b.id, b.generation, &[])
            }
        };
        assert!(w.waits(waits));
        let mut c = Client::new("c");
        assert_eq!(c.join(&mut w, &["t"]), None);
        let told = match joined {
            false => w.joined(waits).error_code,
            true => w.synced(waits).error_code,
        };
        assert_eq!(error(told), Some(RebalanceInProgress));
        for _ in 0..4 {
            b.heartbeat(&mut w);
            a.heartbeat(&mut w);
            assert_eq!(c.heartbeat(&mut w), None);
        }
        assert_eq!(all(&[&a, &b], &[&c]), [0, 1, 2, 3], "{joined}");
        // The classic group's timers have no effect.
        w.pass(5_000);
        assert_eq!(w.state(), "Stable");
    }
}

/// The next generation's assignment is discarded, and cooperative consumers keep reading their previous partitions.
#[test]
fn an_interrupted_rebalance_revokes_nothing() {
    let mut w = world();
    let (mut a, mut b) = classic_pair(&mut w);
    w.newcomer();
    let (first, second) = (a.ask(&mut w), b.ask(&mut w));
    assert_eq!((a.take(&w, first), b.take(&w, second), w.state()), (None, None, "CompletingRebalance".into()));
    w.newcomer();
    assert_eq!(w.state(), "PreparingRebalance");
    let mut c = Client::new("c");
    assert_eq!(c.join(&mut w, &["t"]), None);
    assert_eq!((c.count(), all(&[&a, &b], &[&c])), (0, vec![0, 1, 2, 3]));
}

#[test]
fn failed_upgrades_name_their_reason() {
    let why = |config: GroupConfig, prepare: &dyn Fn(&mut World)| {
        let mut w = world_with(GroupConfig { initial_rebalance_delay_ms: 0, ..config });
        prepare(&mut w);
        let before = (w.log.end(), w.state());
        let response = w.consumer_heartbeat(Client::new("c").joining(&["t"]));
        assert_eq!(error(response.error_code), Some(GroupIdNotFound));
        assert_eq!((w.log.end(), w.state()), before);
        response.error_message.map(|m| m.to_string()).unwrap_or_default()
    };
    let pair: &dyn Fn(&mut World) = &|w| _ = classic_pair(w);
    let assigns = |bytes: Bytes| {
        move |w: &mut World| {
            let mut a = Old::new(Some("i"));
            let token = a.ask(w);
            assert_eq!(a.take(w, token), None);
            let mut request = SyncGroupRequest::default();
            (request.group_id, request.member_id, request.generation_id) = (group_id(), text(&a.id), 1);
            (request.protocol_type, request.protocol_name) = (Some(text("consumer")), Some(text("range")));
            let mut row = SyncGroupRequestAssignment::default();
            (row.member_id, row.assignment) = (text(&a.id), bytes.clone());
            request.assignments.push(row);
            let token = w.ask(GroupRequest::Sync(request));
            assert_eq!(w.synced(token).error_code, 0);
        }
    };
    for policy in [MigrationPolicy::Disabled, MigrationPolicy::Downgrade] {
        let config = GroupConfig { consumer_migration_policy: policy, ..GroupConfig::default() };
        assert!(why(config, pair).contains("disabled"));
    }
    assert!(why(GroupConfig { consumer_max_size: 1, ..GroupConfig::default() }, pair).contains("more members"));
    let connect: &dyn Fn(&mut World) = &|w| {
        let mut request = join("", Some("i"));
        request.protocol_type = text("connect");
        w.ask(GroupRequest::Join(request));
    };
    assert!(why(GroupConfig::default(), connect).contains("embedded"));
    let user_data = ConsumerAssignment { partitions: Partitions::new(), user_data: Bytes::from_static(b"mine") };
    let user_data = user_data.encode(&Bytes::from_static(&[0, 1])).expect("it fits");
    assert!(why(GroupConfig::default(), &assigns(user_data)).contains("custom"));
    assert!(why(GroupConfig::default(), &assigns(Bytes::from_static(b"mine"))).contains("malformed"));
    let twice: &dyn Fn(&mut World) = &|w| {
        let (mut a, mut b) = classic_pair(w);
        let (first, second) = (a.ask(w), b.ask(w));
        // The leader joins again, and assigns everything to every member.
        assert_eq!((a.take(w, first), b.take(w, second)), (None, None));
        let given = [a.id.clone(), b.id.clone()];
        assert_eq!(a.sync(w, &given.each_ref().map(|id| (id.as_str(), assignment(&[0])))), None);
    };
    assert!(why(GroupConfig::default(), twice).contains("several members"));
}

#[test]
fn a_slow_classic_member_of_a_consumer_group_is_removed() {
    let mut w = world();
    let mut c = Client::new("c");
    assert_eq!(c.join(&mut w, &["t"]), None);
    let live = |w: &mut World, c: &mut Client, ms: u64| {
        for _ in 0..ms / 5_000 {
            w.pass(5_000);
            assert_eq!(c.heartbeat(w), None);
        }
    };
    // It is silent for longer than its own session timeout.
    let mut a = Old::new(None);
    assert_eq!(a.join(&mut w), None);
    live(&mut w, &mut c, 15_000);
    assert_eq!(w.heartbeat(&a.id, a.generation), Some(UnknownMemberId));
    // It joins, but does not ask for its assignment.
    let mut a = Old::new(None);
    let token = a.ask(&mut w);
    a.take(&w, token);
    let token = a.ask(&mut w);
    assert_eq!(a.take(&w, token), None);
    for _ in 0..13 {
        live(&mut w, &mut c, 5_000);
        w.heartbeat(&a.id, a.generation);
    }
    assert_eq!(w.heartbeat(&a.id, a.generation), Some(UnknownMemberId));
    // It sends heartbeats, but does not join again when it should.
    let mut a = Old::new(None);
    assert_eq!(a.join(&mut w), None);
    live(&mut w, &mut c, 5_000);
    a.heartbeat(&mut w);
    let mut d = Client::new("d");
    assert_eq!(d.join(&mut w, &["t"]), None);
    for _ in 0..13 {
        live(&mut w, &mut c, 5_000);
        assert_eq!(d.heartbeat(&mut w), None);
        w.heartbeat(&a.id, a.generation);
    }
    assert_eq!(w.heartbeat(&a.id, a.generation), Some(UnknownMemberId));
    live(&mut w, &mut c, 10_000);
    assert_eq!((d.heartbeat(&mut w), all(&[], &[&c, &d])), (None, vec![0, 1, 2, 3]));
}

#[test]
fn a_failed_downgrade_is_retried() {
    let mut w = world();
    let mut c = Client::new("c");
    assert_eq!(c.join(&mut w, &["t"]), None);
    let mut a = Old::new(None);
    assert_eq!(a.join(&mut w), None);
    w.log.broken = Some(NotEnoughReplicas);
    assert_eq!(c.leave(&mut w, -1), Some(CoordinatorNotAvailable));
    assert_eq!(w.state(), "Reconciling");
    for _ in 0..9 {
        w.pass(5_000);
        w.heartbeat(&a.id, a.generation);
    }
    w.log.broken = None;
    w.pass(1_000);
    assert_eq!((w.state(), w.heartbeat(&a.id, a.generation)), ("PreparingRebalance".into(), Some(RebalanceInProgress)));
    // The member keeps both of its protocols, although the group's record has only one.
    let Some(Group::Classic(group)) = w.driver.machine.groups.get("g") else { panic!("a classic group") };
    assert_eq!(group.members.values().map(|m| m.protocols.len()).collect::<Vec<_>>(), [2]);
}

#[test]
fn a_static_member_migrates_under_its_instance_id() {
    let mut w = world();
    let mut old = Old::new(Some("i"));
    let token = old.ask(&mut w);
    assert_eq!(old.take(&w, token), None);
    assert_eq!(old.sync(&mut w, &[(&old.id.clone(), assignment(&[0, 1, 2, 3]))]), None);
    // The process was stopped without leaving the group: its successor immediately takes over its partitions.
    let mut new = Client::new("new");
    let mut request = new.joining(&["t"]);
    request.instance_id = Some(text("i"));
    let response = w.consumer_heartbeat(request);
    assert_eq!((new.take(response), new.count()), (None, 4));
    let mut zombie = join(&old.id, Some("i"));
    zombie.protocols.truncate(1);
    let token = w.ask(GroupRequest::Join(zombie));
    assert_eq!(error(w.joined(token).error_code), Some(FencedInstanceId));
    let mut other = Old::new(None);
    assert_eq!(other.join(&mut w), None);
    // The instance goes back to the classic protocol. It was the last member of the newer protocol, so the group
    // becomes classic.
    let mut back = Old::new(Some("i"));
    let token = back.ask(&mut w);
    assert_eq!((back.take(&w, token), w.state()), (Some(RebalanceInProgress), "PreparingRebalance".into()));
    let (first, second) = (back.ask(&mut w), other.ask(&mut w));
    assert_eq!((back.take(&w, first), other.take(&w, second)), (None, None));
    assert_eq!(back.generation, other.generation);
}

#[test]
fn requests_of_classic_members_with_something_wrong_get_kafkas_errors() {
    let mut w = world();
    let mut c = Client::new("c");
    assert_eq!(c.join(&mut w, &["t"]), None);
    let mut a = Old::new(None);
    assert_eq!(a.join(&mut w), None);
    let mut wrong = |change: &dyn Fn(&mut JoinGroupRequest)| {
        let mut request = join("", Some("i"));
        change(&mut request);
        let token = w.ask(GroupRequest::Join(request));
        error(w.joined(token).error_code)
    };
    assert_eq!(wrong(&|r| r.session_timeout_ms = 1), Some(InvalidSessionTimeout));
    assert_eq!(wrong(&|r| r.protocol_type = text("connect")), Some(InconsistentGroupProtocol));
    assert_eq!(wrong(&|r| r.protocols.clear()), Some(InconsistentGroupProtocol));
    assert_eq!(wrong(&|r| r.protocols.iter_mut().for_each(|p| p.name = text("mine"))), Some(InconsistentGroupProtocol));
    assert_eq!(wrong(&|r| r.protocols[0].metadata = Bytes::from_static(b"?")), Some(InconsistentGroupProtocol));
    assert_eq!(wrong(&|r| r.member_id = text("nobody")), Some(UnknownMemberId));
    let mut sync = |generation: i32, protocol: &str| {
        let mut request = SyncGroupRequest::default();
        (request.group_id, request.member_id, request.generation_id) = (group_id(), text(&a.id), generation);
        (request.protocol_type, request.protocol_name) = (Some(text("consumer")), Some(text(protocol)));
        let token = w.ask(GroupRequest::Sync(request));
        error(w.synced(token).error_code)
    };
    assert_eq!(sync(a.generation + 1, "range"), Some(IllegalGeneration));
    assert_eq!(sync(a.generation, "roundrobin"), Some(InconsistentGroupProtocol));
    assert_eq!(sync(a.generation, "range"), None);
    assert_eq!(w.heartbeat(&a.id, a.generation - 1), Some(IllegalGeneration));
    assert_eq!(w.heartbeat("c", c.epoch), Some(UnknownMemberId), "it does not use the classic protocol");
    let token = w.ask(GroupRequest::ConsumerDescribe(vec!["g".into()]));
    let Some(GroupResponse::ConsumerDescribe(found)) = w.driver.response(token) else { panic!("no response") };
    let kinds = found[0].members.iter().map(|m| (m.member_id == text("c"), m.member_type));
    assert!(kinds.into_iter().all(|(newer, kind)| i8::from(newer) == kind));
}
