//! Tests every interleaving of a few threads for each part: no task sleeps forever, nothing is counted twice, no time
//! is issued twice.
//!
//! Empty without `--cfg loom`. With the feature `seeded` each part has a bug, and each test must fail.
#![cfg(loom)]

use std::process::Command;
use std::sync::Arc;

use bellwether_sync::{Budget, Lamport, Notifier, Notifiers, Parked, Released, Slots};
use loom::future::block_on;
use loom::sync::Mutex;
use loom::thread;

/// Tells a child process to explore instead of starting another child.
const CHILD: &str = "BELLWETHER_LOOM_CHILD";

/// Explores the model. With the seeded bugs it does so in a child process, since loom aborts when all threads sleep;
/// the output of the failing child must contain `symptom`.
fn explore(name: &str, symptom: &str, model: impl Fn() + Send + Sync + 'static) {
    if !cfg!(feature = "seeded") || std::env::var_os(CHILD).is_some() {
        return loom::model(model);
    }
    let child =
        Command::new(std::env::current_exe().unwrap()).args(["--exact", name]).env(CHILD, "1").output().unwrap();
    let text = String::from_utf8_lossy(&[child.stdout, child.stderr].concat()).into_owned();
    assert!(!child.status.success(), "{name}: the seeded bug is not found\n{text}");
    assert!(text.contains(symptom), "{name}: no '{symptom}' in\n{text}");
}

#[test]
fn a_notification_is_never_lost() {
    explore("a_notification_is_never_lost", "deadlock", || {
        let notifier = Arc::new(Notifier::new());
        let other = notifier.clone();
        let notifying = thread::spawn(move || other.notify());
        block_on(notifier.notified());
        notifying.join().unwrap();
    });
}

/// A partition: its log end, and the notifiers of the waiting fetches.
#[derive(Default)]
struct Place {
    end: u32,
    notifiers: Notifiers,
}

/// A fetch that waits until the log ends above `from`.
fn fetch(place: &Mutex<Place>, from: u32) {
    let notifier = Arc::new(Notifier::new());
    loop {
        {
            let mut place = place.lock().unwrap();
            if place.end > from {
                return;
            }
            place.notifiers.add(&notifier);
        }
        block_on(notifier.notified());
    }
}

#[test]
fn an_append_wakes_all_waiting_fetches() {
    explore("an_append_wakes_all_waiting_fetches", "deadlock", || {
        let place = Arc::new(Mutex::new(Place::default()));
        let waiters: Vec<_> = (0..2)
            .map(|_| {
                let place = place.clone();
                thread::spawn(move || fetch(&place, 0))
            })
            .collect();
        {
            let mut place = place.lock().unwrap();
            place.end = 1;
            place.notifiers.notify();
        }
        waiters.into_iter().for_each(|w| w.join().unwrap());
        assert!(place.lock().unwrap().notifiers.is_empty());
    });
}

#[test]
fn two_appends_wake_a_fetch_that_needs_the_second() {
    explore("two_appends_wake_a_fetch_that_needs_the_second", "deadlock", || {
        let place = Arc::new(Mutex::new(Place::default()));
        let other = place.clone();
        let waiter = thread::spawn(move || fetch(&other, 1));
        for _ in 0..2 {
            let mut place = place.lock().unwrap();
            place.end += 1;
            place.notifiers.notify();
        }
        waiter.join().unwrap();
    });
}

#[test]
fn a_produce_request_completes_with_its_last_partition() {
    explore("a_produce_request_completes_with_its_last_partition", "deadlock", || {
        let slots = Arc::new(Slots::<u32, u32>::default());
        slots.expect(0, 10);
        slots.expect(1, 20);
        let partitions: Vec<_> = (0..2)
            .map(|slot| {
                let slots = slots.clone();
                thread::spawn(move || {
                    slots.done(slot, |handle| handle + 1);
                    // A second call, like an expiry that comes too late, does nothing.
                    slots.done(slot, |_| 0);
                })
            })
            .collect();
        block_on(slots.complete());
        assert_eq!((slots.take(0), slots.take(1)), (Some(11), Some(21)));
        partitions.into_iter().for_each(|p| p.join().unwrap());
    });
}

#[test]
fn a_released_fetch_wakes_up() {
    explore("a_released_fetch_wakes_up", "deadlock", || {
        let parked = Arc::new(Parked::default());
        let other = parked.clone();
        let releaser = thread::spawn(move || other.release(Released::Go));
        while parked.released().is_none() {
            block_on(parked.notifier().notified());
        }
        releaser.join().unwrap();
    });
}

#[test]
fn returned_bytes_wake_a_waiting_charge() {
    explore("returned_bytes_wake_a_waiting_charge", "deadlock", || {
        let budget = Budget::new(1, false);
        let mut held = budget.charge();
        held.set(1);
        let other = budget.clone();
        let waiter = thread::spawn(move || {
            let mut mine = other.charge();
            block_on(mine.room());
            mine.set(1);
        });
        drop(held);
        waiter.join().unwrap();
        assert_eq!(budget.used(), 0);
    });
}

/// Both charges want more than is left: with the overdraft, each finishes.
#[test]
fn an_exhausted_budget_lets_one_charge_at_a_time_continue() {
    explore("an_exhausted_budget_lets_one_charge_at_a_time_continue", "deadlock", || {
        let budget = Budget::new(2, true);
        let waiters: Vec<_> = (0..2)
            .map(|_| {
                let budget = budget.clone();
                thread::spawn(move || {
                    let mut mine = budget.charge();
                    for bytes in 1..3 {
                        block_on(mine.room());
                        mine.set(bytes);
                    }
                })
            })
            .collect();
        waiters.into_iter().for_each(|w| w.join().unwrap());
        assert_eq!(budget.used(), 0);
    });
}

#[test]
fn the_clock_never_issues_a_time_twice() {
    explore("the_clock_never_issues_a_time_twice", "is not later", || {
        let clock = Arc::new(Lamport::new(5));
        let (events, messages) = (clock.clone(), clock.clone());
        let events = thread::spawn(move || (events.tick(3), events.tick(9)));
        let messages = thread::spawn(move || {
            messages.observe(7);
            messages.stamp()
        });
        let (first, second) = events.join().unwrap();
        let sent = messages.join().unwrap();
        assert!(5 < first && first < second && second > 9, "{second} is not later than {first}");
        assert!(
            sent > 7 && sent != first && sent != second,
            "{sent} is not later than {first} and {second} or earlier"
        );
    });
}
