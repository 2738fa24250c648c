//! Released items of `bellwether_env`. Written by `generate.py`.

use bellwether_env::chance::{Keys};
use bellwether_env::fs::{Metadata};
use bellwether_env::hosted::{Disk, End, Host};
use bellwether_env::sim::{HostId};
use bellwether_env::task::{Ended, JoinHandle, JoinSet};
use std::convert::{AsRef};
use std::fmt::{Debug};
use std::future::{Future};
use std::ops::{FnOnce};
use std::path::{Path};
use std::sync::{Arc};
use std::time::{Duration};
use tokio::time::{Instant};

const _: fn() = || { use bellwether_env::chance as _; };
const _: fn() = || { { fn f<K, V>(_: bellwether_env::chance::HashMap<K, V>) { same!(bellwether_env::chance::HashMap<K, V>, std::collections::HashMap<K, V, Keys>); } } };
const _: fn() = || { { fn f<K>(_: bellwether_env::chance::HashSet<K>) { same!(bellwether_env::chance::HashSet<K>, std::collections::HashSet<K, Keys>); } } };
const _: fn() = || { type This = Keys; implements!(This: Clone + Debug + std::hash::BuildHasher<Hasher = std::hash::DefaultHasher> + Default + Send + Sync); };
const _: fn() = || { let _: fn() -> bellwether_wire::Uuid = bellwether_env::chance::uuid; };
const _: fn() = || { use bellwether_env::fs as _; };
const _: fn() = || {
    type This = bellwether_env::fs::DirEntry;
    let _: fn(&This) -> std::ffi::OsString = This::file_name;
    let _: fn(&This) -> std::path::PathBuf = This::path;
    let _: fn(&This) -> std::io::Result<Metadata> = This::metadata;
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_env::fs::File;
    { fn f(a0: impl AsRef<Path>) -> std::io::Result<This> { This::open(a0) } }
    { fn f(a0: impl AsRef<Path>) -> std::io::Result<This> { This::create(a0) } }
    let _: fn(&This, &mut [u8], u64) -> std::io::Result<usize> = This::read_at;
    let _: fn(&This, &mut [u8], u64) -> std::io::Result<()> = This::read_exact_at;
    let _: fn(&This, &[u8], u64) -> std::io::Result<usize> = This::write_at;
    let _: fn(&This, &[u8], u64) -> std::io::Result<()> = This::write_all_at;
    let _: fn(&This) -> std::io::Result<()> = This::sync_all;
    let _: fn(&This) -> std::io::Result<()> = This::sync_data;
    let _: fn(&This, u64) -> std::io::Result<()> = This::set_len;
    let _: fn(&This, u64, u64) -> std::io::Result<()> = This::reserve;
    let _: fn(&This) -> Result<(), std::fs::TryLockError> = This::try_lock;
    let _: fn(&This) -> std::io::Result<Metadata> = This::metadata;
    implements!(&This: std::io::Read + std::io::Seek + std::io::Write);
    implements!(This: Debug + std::io::Read + std::io::Seek + Send + Sync + std::io::Write);
};
const _: fn() = || {
    type This = Metadata;
    let _: fn(&This) -> u64 = This::len;
    let _: fn(&This) -> bool = This::is_dir;
    let _: fn(&This) -> bool = This::is_file;
    let _: fn(&This) -> std::io::Result<std::time::SystemTime> = This::modified;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_env::fs::OpenOptions;
    let _: fn() -> This = This::new;
    let _: fn(&mut This, bool) -> &mut This = This::read;
    let _: fn(&mut This, bool) -> &mut This = This::write;
    let _: fn(&mut This, bool) -> &mut This = This::append;
    let _: fn(&mut This, bool) -> &mut This = This::truncate;
    let _: fn(&mut This, bool) -> &mut This = This::create;
    let _: fn(&mut This, bool) -> &mut This = This::create_new;
    { fn f(a0: &This, a1: impl AsRef<Path>) -> std::io::Result<bellwether_env::fs::File> { This::open(a0, a1) } }
    implements!(This: Clone + Debug + Default + Send + Sync);
};
const _: fn() = || { type This = bellwether_env::fs::ReadDir; implements!(This: Debug + Iterator<Item = Result<bellwether_env::fs::DirEntry, std::io::Error>> + Send + Sync); };
const _: fn() = || { use bellwether_env::fs::TryLockError as _; };
const _: fn() = || { type This = bellwether_env::fs::Volume; literal!(This = This { total: u64, available: u64 }); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || { { fn f(a0: impl AsRef<Path>) -> std::io::Result<()> { bellwether_env::fs::create_dir(a0) } } };
const _: fn() = || { { fn f(a0: impl AsRef<Path>) -> std::io::Result<()> { bellwether_env::fs::create_dir_all(a0) } } };
const _: fn() = || { { fn f(a0: impl AsRef<Path>) -> std::io::Result<bool> { bellwether_env::fs::exists(a0) } } };
const _: fn() = || { { fn f(a0: impl AsRef<Path>) -> bool { bellwether_env::fs::is_dir(a0) } } };
const _: fn() = || { { fn f(a0: impl AsRef<Path>) -> std::io::Result<Metadata> { bellwether_env::fs::metadata(a0) } } };
const _: fn() = || { { fn f(a0: impl AsRef<Path>) -> std::io::Result<Vec<u8>> { bellwether_env::fs::read(a0) } } };
const _: fn() = || { { fn f(a0: impl AsRef<Path>) -> std::io::Result<bellwether_env::fs::ReadDir> { bellwether_env::fs::read_dir(a0) } } };
const _: fn() = || { { fn f(a0: impl AsRef<Path>) -> std::io::Result<String> { bellwether_env::fs::read_to_string(a0) } } };
const _: fn() = || { { fn f(a0: impl AsRef<Path>) -> std::io::Result<()> { bellwether_env::fs::remove_dir_all(a0) } } };
const _: fn() = || { { fn f(a0: impl AsRef<Path>) -> std::io::Result<()> { bellwether_env::fs::remove_file(a0) } } };
const _: fn() = || { { fn f(a0: impl AsRef<Path>, a1: impl AsRef<Path>) -> std::io::Result<()> { bellwether_env::fs::rename(a0, a1) } } };
const _: fn() = || { { fn f(a0: impl AsRef<Path>) -> std::io::Result<bellwether_env::fs::Volume> { bellwether_env::fs::volume(a0) } } };
const _: fn() = || { { fn f(a0: impl AsRef<Path>, a1: impl AsRef<[u8]>) -> std::io::Result<()> { bellwether_env::fs::write(a0, a1) } } };
const _: fn() = || { use bellwether_env::hosted as _; };
const _: fn() = || {
    type This = Disk;
    let _: fn() -> This = This::real;
    let _: fn() -> This = This::in_memory;
    let _: fn(&This) -> bool = This::is_in_memory;
    let _: fn(&This) = This::erase;
    let _: fn(&This) = This::fill;
    let _: fn(&This) -> bool = This::free;
    let _: fn(&This, Duration) = This::set_delay;
    { fn f(a0: &This) -> impl Send + '_ { This::without_delay(a0) } }
    let _: fn(&This) -> std::io::Result<()> = This::lose_unflushed;
    implements!(This: Debug + Default + Send + Sync);
};
const _: fn() = || {
    type This = End;
    exhaustive!(This = This: Host | Outside);
    units!(This: Outside);
    let _: fn(HostId) -> This = This::Host;
    implements!(This: Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || { type This = Host; let _: fn(&This) -> &Disk = This::disk; let _: fn(&This) -> &bellwether_env::hosted::Hosts = This::hosts; implements!(This: Debug + Send + Sync); };
const _: fn() = || {
    type This = bellwether_env::hosted::Hosts;
    let _: fn(&This, End, End, bool) = This::set_cut;
    let _: fn(&This) = This::end_cuts;
    let _: fn(&Arc<This>, HostId, Disk) -> Arc<Host> = This::add;
    let _: fn(&This, u64) = This::skip;
    let _: fn(&This) -> Duration = This::skipped;
    let _: fn(&This) = This::reset_clock;
    implements!(This: Debug + Default + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_env::hosted::Process;
    let _: fn(&Arc<Host>) -> std::io::Result<This> = This::start;
    { fn f<F: Future<Output: Send + 'static> + Send + 'static>(a0: &This, a1: F) -> JoinHandle<F::Output> { This::spawn::<F>(a0, a1) } }
    let _: fn(&This) = This::pause;
    let _: fn(&This) = This::resume;
    let _: fn(&This) -> bool = This::is_paused;
    let _: fn(&This) -> JoinHandle<()> = This::kill;
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || { use bellwether_env::net as _; };
const _: fn() = || { type This = bellwether_env::net::OwnedReadHalf; implements!(This: tokio::io::AsyncRead + Debug + Send + Sync); };
const _: fn() = || { type This = bellwether_env::net::OwnedWriteHalf; implements!(This: tokio::io::AsyncWrite + Debug + Send + Sync); };
const _: fn() = || {
    type This = bellwether_env::net::TcpListener;
    { async fn f(a0: (&str, u16)) -> std::io::Result<This> { This::bind(a0).await } }
    { async fn f(a0: u16) -> std::io::Result<This> { This::bind_all(a0).await } }
    let _: fn(&This) -> std::io::Result<std::net::SocketAddr> = This::local_addr;
    let _: fn(&This, &mut std::task::Context<'_>) -> std::task::Poll<std::io::Result<(bellwether_env::net::TcpStream, std::net::SocketAddr)>> = This::poll_accept;
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_env::net::TcpStream;
    { async fn f(a0: (&str, u16)) -> std::io::Result<This> { This::connect(a0).await } }
    let _: fn(&This, bool) -> std::io::Result<()> = This::set_nodelay;
    let _: fn(This) -> (bellwether_env::net::OwnedReadHalf, bellwether_env::net::OwnedWriteHalf) = This::into_split;
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || { let _: fn() -> std::io::Result<String> = bellwether_env::net::canonical_host_name; };
const _: fn() = || { { async fn f(a0: &str) -> std::io::Result<Vec<std::net::IpAddr>> { bellwether_env::net::lookup_host(a0).await } } };
const _: fn() = || { use bellwether_env::sim as _; };
const _: fn() = || { type This = bellwether_env::sim::Chance; let _: fn(u64) -> This = This::new; let _: fn(&mut This) -> u64 = This::next; let _: fn(&mut This, u64) -> u64 = This::below; implements!(This: Clone + Debug + Send + Sync); };
const _: fn() = || { type This = bellwether_env::sim::Counts; literal!(This = This { polls: u64, messages: u64 }, ..); implements!(This: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = HostId;
    literal!(This = This { 0: u32 });
    let _: fn(This) -> String = This::name;
    implements!(This: Clone + Copy + Debug + Eq + std::hash::Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || { type This = bellwether_env::sim::Latency; literal!(This = This { at_once: u64, most_ms: u64 }); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_env::sim::Process;
    field!(This, host: HostId);
    let _: This = This::OUTSIDE;
    implements!(This: Clone + Copy + Debug + Eq + std::hash::Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_env::sim::World;
    let _: fn(&This, HostId, &str, Duration) = This::fail_disk;
    let _: fn(&This, HostId, &str, u64) = This::fail_next;
    let _: fn(&This, HostId, u64) = This::fail_after;
    let _: fn(&This, HostId, u64) = This::fill_disk;
    let _: fn(&This, HostId) = This::free_disk;
    let _: fn(&This, HostId, Duration, Duration) = This::slow_disk;
    let _: fn(&This, HostId) = This::heal_disk;
    { fn f<F: Future<Output: Send + 'static> + Send + 'static>(a0: &This, a1: HostId, a2: F) -> JoinHandle<F::Output> { This::start::<F>(a0, a1, a2) } }
    { fn f<T>(a0: &This, a1: HostId, a2: impl FnOnce() -> T) -> T { This::inside::<T>(a0, a1, a2) } }
    let _: fn(&This, HostId) = This::kill;
    let _: fn(&This, HostId) = This::cut_power;
    let _: fn(&This, HostId) -> bool = This::runs;
    let _: fn(&This, HostId) -> bool = This::is_paused;
    let _: fn(&This, HostId) = This::pause;
    let _: fn(&This, HostId) = This::resume;
    let _: fn(&This, HostId, i64) = This::set_clock;
    let _: fn(&This, HostId, HostId, Duration) = This::cut;
    let _: fn(&This, HostId, HostId, Duration, Duration) = This::slow_down;
    let _: fn(&This, HostId, HostId) = This::reset;
    { fn f<T, F: Future<Output = T>>(a0: u64, a1: bellwether_env::sim::Latency, a2: impl FnOnce(Arc<This>) -> F) -> T { This::run::<T, F>(a0, a1, a2) } }
    let _: fn() -> bool = This::is_here;
    let _: fn(&This) -> Duration = This::elapsed;
    let _: fn(&This) -> bellwether_env::sim::Counts = This::counts;
    let _: fn(&This, u64) -> u64 = This::below;
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || { use bellwether_env::spare as _; };
const _: fn() = || { let _: fn() = bellwether_env::spare::keep; };
const _: fn() = || { { fn f<T>(a0: impl std::ops::Fn() -> std::io::Result<T>) -> std::io::Result<T> { bellwether_env::spare::with_spare_fd::<T>(a0) } } };
const _: fn() = || { use bellwether_env::task as _; };
const _: fn() = || { type This = Ended; literal!(This = This {  }); implements!(This: Clone + Copy + Debug + std::fmt::Display + Eq + std::error::Error + PartialEq + Send + Sync); };
const _: fn() = || {
    { fn f<T>(a0: &JoinHandle<T>) { <JoinHandle<T>>::abort(a0) } }
    { fn f<T>(a0: JoinHandle<T>) -> Option<Result<T, Ended>> { <JoinHandle<T>>::now(a0) } }
    { fn f<T>(a0: &JoinHandle<T>) -> bool { <JoinHandle<T>>::is_finished(a0) } }
    { fn f<T>(a: JoinHandle<T>) -> impl Send where T: Send { a } }
    { fn f<T>(a: JoinHandle<T>) -> impl Sync where T: Send { a } }
    { fn f<T: Debug>(a: JoinHandle<T>) -> impl Debug { a } }
    { fn f<T>(a: JoinHandle<T>) -> impl Future<Output = Result<T, Ended>> { a } }
};
const _: fn() = || {
    { fn f<T: Send + 'static>() -> JoinSet<T> { <JoinSet<T>>::new() } }
    { fn f<T: Send + 'static>(a0: &JoinSet<T>) -> usize { <JoinSet<T>>::len(a0) } }
    { fn f<T: Send + 'static>(a0: &JoinSet<T>) -> bool { <JoinSet<T>>::is_empty(a0) } }
    { fn f<T: Send + 'static>(a0: &mut JoinSet<T>, a1: impl Future<Output = T> + Send + 'static) { <JoinSet<T>>::spawn(a0, a1) } }
    { fn f<T: Send + 'static>(a0: &mut JoinSet<T>, a1: impl FnOnce() -> T + Send + 'static) { <JoinSet<T>>::spawn_blocking(a0, a1) } }
    { async fn f<T: Send + 'static>(a0: &mut JoinSet<T>) -> Option<Result<T, Ended>> { <JoinSet<T>>::join_next(a0).await } }
    { fn f<T: Send + 'static>(a0: &mut JoinSet<T>) -> Option<Result<T, Ended>> { <JoinSet<T>>::try_join_next(a0) } }
    { async fn f<T: Send + 'static>(a0: JoinSet<T>) -> Vec<T> { <JoinSet<T>>::join_all(a0).await } }
    { fn f<T: Send + 'static>(a0: &mut JoinSet<T>) { <JoinSet<T>>::abort_all(a0) } }
    { async fn f<T: Send + 'static>(a0: &mut JoinSet<T>) { <JoinSet<T>>::shutdown(a0).await } }
    { fn f<T>(a: JoinSet<T>) -> impl Send where T: Send { a } }
    { fn f<T>(a: JoinSet<T>) -> impl Sync where T: Send { a } }
    { fn f<T: Debug>(a: JoinSet<T>) -> impl Debug { a } }
    { fn f<T: Send + 'static>(a: JoinSet<T>) -> impl Default { a } }
};
const _: fn() = || { { fn f<T>(a0: impl FnOnce() -> T) -> T { bellwether_env::task::block_in_place::<T>(a0) } } };
const _: fn() = || { let _: fn() -> usize = bellwether_env::task::parallelism; };
const _: fn() = || { { fn f<F: Future<Output: Send + 'static> + Send + 'static>(a0: F) -> JoinHandle<F::Output> { bellwether_env::task::spawn::<F>(a0) } } };
const _: fn() = || { { fn f<T: Send + 'static>(a0: impl FnOnce() -> T + Send + 'static) -> JoinHandle<T> { bellwether_env::task::spawn_blocking::<T>(a0) } } };
const _: fn() = || { { async fn f<T: Send + 'static>(a0: impl FnOnce() -> T + Send + 'static) -> Result<T, Ended> { bellwether_env::task::wait_for_disk::<T>(a0).await } } };
const _: fn() = || { { async fn f() { bellwether_env::task::yield_now().await } } };
const _: fn() = || { use bellwether_env::time as _; };
const _: fn() = || { use bellwether_env::time::Elapsed as _; };
const _: fn() = || { use bellwether_env::time::Instant as _; };
const _: fn() = || { use bellwether_env::time::Interval as _; };
const _: fn() = || { use bellwether_env::time::MissedTickBehavior as _; };
const _: fn() = || { use bellwether_env::time::Sleep as _; };
const _: fn() = || { use bellwether_env::time::Timeout as _; };
const _: fn() = || { let _: fn(Duration) -> bool = bellwether_env::time::block; };
const _: fn() = || { let _: fn(Duration) -> tokio::time::Interval = bellwether_env::time::interval; };
const _: fn() = || { let _: fn() -> Instant = bellwether_env::time::now; };
const _: fn() = || { let _: fn() -> Duration = bellwether_env::time::skipped; };
const _: fn() = || { let _: fn(Duration) -> tokio::time::Sleep = bellwether_env::time::sleep; };
const _: fn() = || { let _: fn(Instant) -> tokio::time::Sleep = bellwether_env::time::sleep_until; };
const _: fn() = || { let _: fn() -> Duration = bellwether_env::time::stamp; };
const _: fn() = || { { fn f<F: Future>(a0: Duration, a1: F) -> tokio::time::Timeout<F> { bellwether_env::time::timeout::<F>(a0, a1) } } };
const _: fn() = || { { fn f<F: Future>(a0: Instant, a1: F) -> tokio::time::Timeout<F> { bellwether_env::time::timeout_at::<F>(a0, a1) } } };
const _: fn() = || { let _: fn() -> Duration = bellwether_env::time::wall; };
