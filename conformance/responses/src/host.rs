//! The clock and the network of the thread that plays a script: the real ones, or those of a simulation.
//!
//! The player makes blocking calls, but a simulation has only one thread, which must not block. So the player gets a
//! thread of its own, and hands each wait over to the simulation. Only one of the two threads runs at any time, which
//! keeps the simulation repeatable.

use std::cell::RefCell;
use std::io;
use std::sync::mpsc::{Receiver, Sender};
use std::time::{Duration, Instant, UNIX_EPOCH};

/// What the player asks of a simulation. Connections are identified by numbers.
pub enum Call {
    Connect(String),
    /// Reads a frame, for at most this long.
    Read(usize, Duration),
    Sleep(Duration),
    /// A script's action on a node.
    Node(String, i32),
}

/// What the player does without waiting for a result. The simulation does it before the player's next call, which saves
/// a thread switch. What is queued after the last call is dropped, together with all connections.
pub enum Queued {
    Write(usize, Vec<u8>),
    Close(usize),
}

#[derive(Default)]
pub struct CallResult {
    /// The number of a new connection.
    pub connection: usize,
    /// The frame that was read; None if the connection has ended.
    pub frame: Option<Vec<u8>>,
}

/// A simulation's clocks: the monotonic clock, and the time since 1970.
pub type Clocks = (Instant, Duration);

/// The player's end of the channel to a simulation.
pub struct Channel {
    pub calls: Sender<(Vec<Queued>, Call)>,
    pub queued: Vec<Queued>,
    pub outcomes: Receiver<(Clocks, io::Result<CallResult>)>,
    pub clocks: Clocks,
}

thread_local! {
    static WORLD: RefCell<Option<Channel>> = const { RefCell::new(None) };
}

/// Makes this thread use a simulation's clock and network, until the thread ends.
pub fn enter(channel: Channel) {
    WORLD.set(Some(channel));
}

/// Has the simulation carry out a call. None if this thread is not in a simulation.
pub fn call(call: impl FnOnce() -> Call) -> Option<io::Result<CallResult>> {
    WORLD.with_borrow_mut(|channel| {
        let channel = channel.as_mut()?;
        let sent = channel.calls.send((std::mem::take(&mut channel.queued), call()));
        let Some((clocks, outcome)) = sent.ok().and_then(|()| channel.outcomes.recv().ok()) else {
            return Some(Err(io::Error::other("the simulation has ended")));
        };
        channel.clocks = clocks;
        Some(outcome)
    })
}

/// Has the simulation do this before the next call.
pub fn queue(action: Queued) {
    WORLD.with_borrow_mut(|channel| channel.as_mut().map(|channel| channel.queued.push(action)));
}

pub fn now() -> Instant {
    WORLD.with_borrow(|channel| channel.as_ref().map_or_else(Instant::now, |channel| channel.clocks.0))
}

/// The time in ms since 1970.
pub fn wall_ms() -> i64 {
    let real = || UNIX_EPOCH.elapsed().unwrap_or_default();
    WORLD.with_borrow(|channel| channel.as_ref().map_or_else(real, |channel| channel.clocks.1)).as_millis() as i64
}

/// Fails only if the simulation has ended.
pub fn sleep(duration: Duration) -> io::Result<()> {
    call(|| Call::Sleep(duration)).map_or_else(
        || {
            std::thread::sleep(duration);
            Ok(())
        },
        |outcome| outcome.map(drop),
    )
}
