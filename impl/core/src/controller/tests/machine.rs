//! Tests of the controller as a machine on its log.

use bellwether_wire::ResponseError;

use crate::{
    Controller, ControllerConfig, ControllerMachine, ControllerRequest, HostEffect, Machine, MetadataImage,
    Registration, Rules, StepContext,
};

type Effect = HostEffect<Option<Result<i64, ResponseError>>>;

/// A machine and the end of its log.
struct Fixture {
    machine: ControllerMachine<Result<i64, ResponseError>>,
    end: i64,
}

fn at(now: u64, look: impl FnOnce(&StepContext<'_>)) {
    look(&StepContext { now, wall: 0, topics: &MetadataImage::new(Default::default()) });
}

impl Fixture {
    fn new() -> Fixture {
        let controller = Controller::new(100, Rules::all(), ControllerConfig::default());
        let mut fixture = Fixture { machine: ControllerMachine::new(controller, "c".into()), end: 0 };
        let mut fx = Vec::new();
        at(0, |at| fixture.machine.loaded(at, 0, 0, &mut fx));
        assert_eq!(fixture.appends(&fx), 1, "the id of the new cluster");
        assert_eq!(fixture.appended(true), []);
        fixture.commit();
        fixture
    }

    /// The number of records to append.
    fn appends(&self, fx: &[Effect]) -> usize {
        let records = |effect: &Effect| if let HostEffect::Append { records } = effect { records.len() } else { 0 };
        fx.iter().map(records).sum()
    }

    fn register(&mut self, token: u64, brokers: &'static [i32]) -> Vec<Effect> {
        let request: ControllerRequest<_> = Box::new(move |decisions| {
            let registration = |broker| Registration {
                cluster: "c".into(),
                broker,
                incarnation: 1,
                listeners: Default::default(),
                rack: None,
                previous_broker_epoch: -1,
            };
            let register = |broker: &i32| decisions.decide(|c, now| c.register(now, registration(*broker)))?;
            brokers.iter().map(register).last().unwrap()
        });
        let mut fx = Vec::new();
        at(1, |at| self.machine.request(at, token, &(), request, &mut fx));
        fx
    }

    fn appended(&mut self, written: bool) -> Vec<Effect> {
        self.end += i64::from(written);
        let outcome = if written { Ok(self.end) } else { Err(ResponseError::NotController) };
        let mut fx = Vec::new();
        at(1, |at| self.machine.appended(at, outcome, &mut fx));
        fx
    }

    fn commit(&mut self) -> Vec<Effect> {
        let mut fx = Vec::new();
        at(1, |at| self.machine.high_watermark(at, self.end, &mut fx));
        fx
    }
}

fn reply(token: u64, response: Option<Result<i64, ResponseError>>) -> Effect {
    HostEffect::Reply { token, response }
}

#[test]
fn a_request_is_answered_when_all_its_decisions_are_committed() {
    let mut fixture = Fixture::new();
    let fx = fixture.register(7, &[1, 2]);
    assert_eq!((fixture.appends(&fx), fx.len()), (1, 1), "one batch at a time");
    let fx = fixture.appended(true);
    assert!(matches!(fx.as_slice(), [HostEffect::Trace(_), HostEffect::Append { .. }]), "{fx:?}");
    assert!(matches!(fixture.appended(true).as_slice(), [HostEffect::Trace(_)]));
    assert_eq!(fixture.register(8, &[2]), [], "it may only see what is committed");
    assert_eq!(fixture.commit(), [reply(7, Some(Ok(2))), reply(8, Some(Ok(2)))]);
}

#[test]
fn decisions_that_cannot_be_written_are_undone() {
    let mut fixture = Fixture::new();
    let _ = fixture.register(7, &[1, 2]);
    assert_eq!(fixture.appended(false), [reply(7, Some(Err(ResponseError::NotController)))]);
    assert!(fixture.machine.image().brokers().is_empty());
    let fx = fixture.register(8, &[2]);
    assert_eq!(fixture.appends(&fx), 1);
    let _ = fixture.appended(true);
    assert_eq!(fixture.commit(), [reply(8, Some(Ok(1)))]);
}

#[test]
fn a_controller_that_resigns_answers_everything_that_waits() {
    let mut fixture = Fixture::new();
    let _ = fixture.register(7, &[1]);
    let _ = fixture.appended(true);
    let _ = fixture.register(8, &[2]);
    let mut fx = Vec::new();
    fixture.machine.resign(&mut fx);
    assert_eq!(fx, [reply(7, None), reply(8, None)]);
}

#[test]
fn a_controller_that_cannot_write_tries_its_timed_decisions_again() {
    let mut fixture = Fixture::new();
    let _ = fixture.register(7, &[1]);
    let _ = fixture.appended(true);
    let mut fx = Vec::new();
    at(5, |at| fixture.machine.tick(at, &mut fx));
    assert!(fixture.machine.next_timer().is_none_or(|next| next > 5), "a tick does not repeat at once");
    let _ = fixture.register(8, &[2]);
    let _ = fixture.appended(false);
    assert_eq!(fixture.machine.next_timer(), Some(101));
}
