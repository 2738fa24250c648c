//! Simulated disks that fail, fill up or are slow.

use std::io::{ErrorKind, Write};
use std::sync::Arc;
use std::time::Duration;

use bellwether_env::fs::{self, File};
use bellwether_env::sim::{HostId, Latency, World};
use bellwether_env::{task, time};

const HOST: HostId = HostId(1);
const EIO: Option<i32> = Some(if cfg!(windows) { 1117 } else { 5 });

fn world<T>(test: impl AsyncFnOnce(Arc<World>) -> T) -> T {
    World::run(1, Latency { at_once: 1000, most_ms: 0 }, |world| async { test(world).await })
}

fn error<T>(result: std::io::Result<T>) -> Option<i32> {
    result.err().and_then(|error| error.raw_os_error())
}

#[test]
fn operations_fail_for_a_while_or_until_the_disk_is_healed() {
    world(async |world| {
        let write = |path: &str| error(world.inside(HOST, || fs::write(path, "x")));
        world.fail_disk(HOST, "", Duration::from_secs(1));
        assert_eq!(write("/a"), EIO);
        time::sleep(Duration::from_secs(1)).await;
        assert_eq!(write("/a"), None);
        world.fail_disk(HOST, "a", Duration::MAX);
        time::sleep(Duration::from_secs(100_000)).await;
        assert_eq!((write("/a"), write("/b")), (EIO, None));
        world.heal_disk(HOST);
        assert_eq!(write("/a"), None);
    });
}

#[test]
fn the_next_operations_on_some_paths_fail() {
    world(async |world| {
        let log = world.inside(HOST, || File::create("/log")).expect("made");
        log.write_all_at(b"synced", 0).expect("written");
        world.fail_next(HOST, "log", 2);
        assert_eq!(error(world.inside(HOST, || fs::read("/other"))), Some(2));
        assert_eq!((error(log.sync_data()), error(log.sync_data()), error(log.sync_data())), (EIO, EIO, None));
    });
}

#[test]
fn all_operations_fail_after_some() {
    world(async |world| {
        world.fail_after(HOST, 2);
        let look = || error(world.inside(HOST, || fs::exists("/a")));
        assert_eq!([look(), look(), look(), look()], [None, None, EIO, EIO]);
        world.heal_disk(HOST);
        assert_eq!(look(), None);
    });
}

#[test]
fn a_full_disk_accepts_a_partial_write_and_more_after_files_are_removed() {
    world(async |world| {
        world.inside(HOST, || fs::write("/old", [0; 30])).expect("written");
        let mut log = world.inside(HOST, || File::create("/log")).expect("made");
        log.reserve(0, 50).expect("there is room");
        world.fill_disk(HOST, 10);
        assert_eq!(world.inside(HOST, || fs::volume("/").expect("known").available), 10);
        // Writing into reserved space takes no further space.
        log.write_all(&[1; 50]).expect("written");
        assert_eq!(log.write(&[2; 100]).expect("half"), 10);
        assert_eq!(log.write(&[2; 100]).map_err(|error| error.kind()), Err(ErrorKind::StorageFull));
        assert_eq!(log.reserve(60, 1).map_err(|error| error.kind()), Err(ErrorKind::StorageFull));
        log.write_all_at(&[3; 60], 0).expect("no more than it had");
        world.inside(HOST, || fs::remove_file("/old")).expect("removed");
        assert_eq!(log.write(&[2; 100]).expect("half"), 30);
        log.set_len(5).expect("cut");
        assert_eq!(log.write_at(&[4; 100], 5).expect("most"), 85);
        world.free_disk(HOST);
        assert_eq!(log.write(&[2; 100]).expect("all"), 100);
    });
}

#[test]
fn a_slow_disk_blocks_the_process_or_only_the_task_that_waits() {
    const EACH: Duration = Duration::from_millis(100);
    /// Writes and syncs. Returns how long that took, and how long it delayed another task that sleeps for 1 ms.
    async fn took(blocking: bool) -> (Duration, Duration) {
        let begin = time::now();
        let other = task::spawn(async move {
            time::sleep_until(begin + Duration::from_millis(1)).await;
            begin.elapsed()
        });
        let work = || {
            let mut file = File::create("/a").expect("made");
            file.write_all(b"x").expect("written");
            file.sync_data().expect("synced");
        };
        if blocking {
            task::spawn_blocking(work).await.expect("done");
        } else {
            work();
            task::yield_now().await;
        }
        (begin.elapsed(), other.await.expect("a time"))
    }
    world(async |world| {
        world.slow_disk(HOST, EACH, Duration::from_secs(1));
        assert_eq!(world.start(HOST, took(false)).await, Ok((2 * EACH, 2 * EACH)));
        assert_eq!(world.start(HOST, took(true)).await, Ok((2 * EACH, Duration::from_millis(1))));
        time::sleep(Duration::from_secs(1)).await;
        assert_eq!(world.start(HOST, took(false)).await, Ok((Duration::ZERO, Duration::from_millis(1))));
    });
}
