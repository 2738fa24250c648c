//! The clock and the network of the thread that plays a script: the real ones, or those of a simulated world.
//!
//! The player blocks, and a world has one thread that must not. So the player gets a thread of its own, and hands each
//! wait over to the world. Only one of the two runs at any time, which keeps the simulation repeatable.

use std::cell::RefCell;
use std::io;
use std::sync::mpsc::{Receiver, Sender};
use std::time::{Duration, Instant, UNIX_EPOCH};

/// What the player asks of a world. Connections have numbers.
pub enum Call {
    Connect(String),
    Write(usize, Vec<u8>),
    /// Reads a frame, for at most this long.
    Read(usize, Duration),
    Close(usize),
    Sleep(Duration),
    /// A script's action on a node.
    Act(String, i32),
}

#[derive(Default)]
pub struct Outcome {
    /// The number of a new connection.
    pub connection: usize,
    /// The frame that was read; None if the connection has ended.
    pub frame: Option<Vec<u8>>,
}

/// A world's clocks: the monotonic one, and the time since 1970.
pub type Clocks = (Instant, Duration);

/// The player's end of the line to a world.
pub struct Line {
    pub calls: Sender<Call>,
    pub outcomes: Receiver<(Clocks, io::Result<Outcome>)>,
    pub clocks: Clocks,
}

thread_local! {
    static WORLD: RefCell<Option<Line>> = const { RefCell::new(None) };
}

/// Puts this thread into a world, until it ends.
pub fn enter(line: Line) {
    WORLD.set(Some(line));
}

/// Has the world carry out a call. None outside of a world.
pub fn call(call: impl FnOnce() -> Call) -> Option<io::Result<Outcome>> {
    WORLD.with_borrow_mut(|line| {
        let line = line.as_mut()?;
        let Some((clocks, outcome)) = line.calls.send(call()).ok().and_then(|()| line.outcomes.recv().ok()) else {
            return Some(Err(io::Error::other("the simulation has ended")));
        };
        line.clocks = clocks;
        Some(outcome)
    })
}

pub fn now() -> Instant {
    WORLD.with_borrow(|line| line.as_ref().map_or_else(Instant::now, |line| line.clocks.0))
}

/// The time in ms since 1970.
pub fn wall_ms() -> i64 {
    let real = || UNIX_EPOCH.elapsed().unwrap_or_default();
    WORLD.with_borrow(|line| line.as_ref().map_or_else(real, |line| line.clocks.1)).as_millis() as i64
}

/// Fails only if the world has ended.
pub fn sleep(duration: Duration) -> io::Result<()> {
    call(|| Call::Sleep(duration)).map_or_else(
        || {
            std::thread::sleep(duration);
            Ok(())
        },
        |outcome| outcome.map(drop),
    )
}
