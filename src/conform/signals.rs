//! What a signal does to a run: the first one stops it, and a later one can cut its cleanup short.

use std::io::Write as _;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use bellwether_process::Interrupts;
use tokio::sync::Mutex;

/// Signals within this time of the first are the same request: `timeout` sends its signal to the process, and again to
/// its group.
const SAME_REQUEST: Duration = Duration::from_secs(1);

/// What a run shares with the thread that takes its signals.
#[derive(Clone, Default, Debug)]
pub(super) struct Signals {
    /// Becomes true on SIGINT, SIGTERM or SIGHUP.
    pub stop: Arc<AtomicBool>,
    /// The run holds this lock while a node has a fault.
    pub node_fault: Arc<Mutex<()>>,
}

impl Signals {
    /// From this call on, signals stop the run and do not end the process. The cleanup of someone else's cluster can
    /// take long, so with `exits_at_second` a later SIGINT or SIGTERM ends the program once every node is back.
    pub fn listen(&self, exits_at_second: bool) -> std::io::Result<()> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let mut interrupts = runtime.block_on(async { Interrupts::listen()?.with_hang_up() })?;
        let Signals { stop, node_fault } = self.clone();
        let take_signals = async move {
            interrupts.next().await;
            stop.store(true, Ordering::Relaxed);
            tokio::time::sleep(SAME_REQUEST).await;
            // SIGHUP does not count here: nobody sends it out of impatience.
            if exits_at_second && let Ok(mut second) = Interrupts::listen() {
                second.next().await;
                let _no_fault = node_fault.lock().await;
                // The terminal may be gone.
                let _ = writeln!(std::io::stderr(), "stopped before the cleanup had ended");
                std::process::exit(3);
            }
            std::future::pending::<()>().await;
        };
        std::thread::Builder::new().spawn(move || runtime.block_on(take_signals)).map(drop)
    }

    pub fn is_stopped(&self) -> bool {
        self.stop.load(Ordering::Relaxed)
    }
}
