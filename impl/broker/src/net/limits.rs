//! A listener's limits: the number of connections, in total and per address, and the memory and time that each may
//! take.

use std::net::IpAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use bellwether_env::random::HashMap;
use bellwether_env::time::{self, Instant};
use bellwether_env::{net, spare};
use bellwether_sync::Budget;
use parking_lot::Mutex;
use tokio::sync::watch;

use super::admission::ListenerQuota;
use super::frames::Pace;
use crate::config::Config;

/// The default of queued.max.request.bytes. Kafka's default is no limit.
const REQUEST_BYTES: usize = 32 << 20;

/// The limits of one node's listener.
pub(crate) struct Limits {
    /// socket.request.max.bytes.
    pub(crate) max_frame: usize,
    /// The limits on the number of connections. They can change while the node runs.
    pub(crate) quota: watch::Sender<Quota>,
    /// connections.max.idle.ms; `None` means no limit.
    pub(crate) idle: Option<Duration>,
    /// bellwether.connection.stall.ms.
    pub(crate) pace: Pace,
    /// queued.max.request.bytes: the total size of the requests that are arriving or wait for their response, over all
    /// connections.
    pub(crate) requests: Arc<Budget>,
}

/// Limits on the number of connections.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Quota {
    /// max.connections.
    pub(crate) all: usize,
    /// max.connections.per.ip, and its overrides.
    per_ip: usize,
    overrides: HashMap<IpAddr, usize>,
    pub(super) listeners: ListenerQuota,
}

impl Quota {
    /// Reads the configuration. Resolves host names among the overrides once.
    async fn of(config: &Config) -> Quota {
        let mut overrides = HashMap::default();
        for (host, count) in &config.max_connections_per_ip_overrides {
            match net::lookup_host(host).await {
                Ok(found) => overrides.extend(found.iter().map(|address| (address.to_canonical(), *count))),
                Err(error) => tracing::warn!(host, %error, "max.connections.per.ip.overrides: no such host"),
            }
        }
        let listeners = ListenerQuota::of(config);
        Quota { all: config.max_connections, per_ip: config.max_connections_per_ip, overrides, listeners }
    }
}

impl Limits {
    /// Reads the limits from the configuration.
    pub(crate) async fn of(config: &Config) -> Limits {
        Limits {
            max_frame: config.request_max_bytes,
            quota: watch::Sender::new(Quota::of(config).await),
            idle: u64::try_from(config.connections_max_idle_ms).ok().map(Duration::from_millis),
            pace: Pace(Duration::from_millis(config.connection_stall_ms)),
            requests: Budget::new(usize::try_from(config.queued_max_request_bytes).unwrap_or(REQUEST_BYTES), true),
        }
    }
}

/// Updates the limits when the configuration changes.
pub(crate) async fn follow(limits: Arc<Limits>, mut configured: watch::Receiver<Arc<Config>>) {
    loop {
        let config = configured.borrow_and_update().clone();
        let quota = Quota::of(&config).await;
        limits.quota.send_if_modified(|was| std::mem::replace(was, quota) != *was);
        if configured.changed().await.is_err() {
            return;
        }
    }
}

/// Open connections of all nodes in this process, which share its file descriptors.
static OPEN: AtomicUsize = AtomicUsize::new(0);

/// Raises the file descriptor limit to the maximum, as a JVM does: each log segment and each connection needs one.
pub fn raise_descriptors() {
    if let Err(error) = spare::raise_limit() {
        tracing::warn!(%error, current = spare::limit(), "cannot raise the file descriptor limit");
    }
}

/// What to tell the operator when file descriptors run out.
pub(crate) fn descriptor_advice() -> String {
    let limit = spare::limit().map_or("unlimited".to_owned(), |limit| limit.to_string());
    format!(
        "out of file descriptors (the limit is {limit}): raise the hard limit (ulimit -n), or use fewer connections, \
         partitions or segments"
    )
}

/// Maximum number of connections of this process. Leaves a quarter of the file descriptors to logs.
fn descriptors() -> usize {
    let most = spare::limit().unwrap_or(u64::MAX);
    usize::try_from(most - most / 4).unwrap_or(usize::MAX)
}

/// A listener's connections, counted by address.
pub(crate) struct Connections {
    by_ip: Arc<Mutex<HashMap<IpAddr, usize>>>,
    descriptors: usize,
    /// When the lack of file descriptors was last logged.
    warned: Option<Instant>,
}

/// Counts one connection until it is dropped.
pub(crate) struct Place {
    by_ip: Arc<Mutex<HashMap<IpAddr, usize>>>,
    ip: IpAddr,
}

impl Connections {
    pub(crate) fn new() -> Connections {
        Connections { by_ip: Arc::default(), descriptors: descriptors(), warned: None }
    }

    /// Logs that connections are closed for lack of file descriptors, at most once a minute.
    pub(crate) fn warn_of_descriptors(&mut self) {
        if self.warned.is_none_or(|last| last.elapsed() >= Duration::from_secs(60)) {
            self.warned = Some(time::now());
            tracing::warn!("new connections are closed: {}", descriptor_advice());
        }
    }

    /// Admits a connection from `ip`. `None`: there are too many from that address, or the process is running out of
    /// file descriptors. Like Kafka, the caller then closes the connection immediately.
    pub(crate) fn admit(&mut self, ip: IpAddr, limits: &Limits) -> Option<Place> {
        let ip = ip.to_canonical();
        let most = {
            let quota = limits.quota.borrow();
            quota.overrides.get(&ip).copied().unwrap_or(quota.per_ip)
        };
        if OPEN.load(Ordering::Relaxed) >= self.descriptors {
            self.warn_of_descriptors();
            return None;
        }
        let mut by_ip = self.by_ip.lock();
        let count = by_ip.entry(ip).or_default();
        if *count >= most {
            if *count == 0 {
                by_ip.remove(&ip);
            }
            return None;
        }
        *count += 1;
        OPEN.fetch_add(1, Ordering::Relaxed);
        Some(Place { by_ip: self.by_ip.clone(), ip })
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        OPEN.fetch_sub(1, Ordering::Relaxed);
        let mut by_ip = self.by_ip.lock();
        if let Some(count) = by_ip.get_mut(&self.ip) {
            *count -= 1;
            if *count == 0 {
                by_ip.remove(&self.ip);
            }
        }
    }
}
