//! What a simulated disk keeps when a process is killed or the power is cut.

use std::collections::BTreeSet;
use std::future::pending;
use std::io::Write;
use std::sync::Arc;

use bellwether_env::fs::{self, File, OpenOptions};
use bellwether_env::sim::{HostId, Latency, World};

const HOST: HostId = HostId(1);
const SEEDS: u64 = 300;
const BLOCK: usize = 512;

fn world<T>(seed: u64, test: impl AsyncFnOnce(Arc<World>) -> T) -> T {
    World::run(seed, Latency { at_once: 1000, most_ms: 0 }, |world| async { test(world).await })
}

/// Runs `work` in a process that then keeps running.
async fn run(world: &Arc<World>, work: impl FnOnce() + Send + 'static) {
    let (done, wait) = tokio::sync::oneshot::channel();
    world.start(HOST, async move {
        work();
        done.send(()).expect("waits");
        pending::<()>().await
    });
    wait.await.expect("done");
}

/// The distinct results of `look` after `work` and a power cut, over all seeds.
fn outcomes<T: Ord>(work: fn(), look: fn() -> T) -> BTreeSet<T> {
    let outcome = |seed| {
        world(seed, async |world| {
            run(&world, work).await;
            world.cut_power(HOST);
            world.inside(HOST, look)
        })
    };
    (0..SEEDS).map(outcome).collect()
}

fn write_synced(path: &str, bytes: &[u8]) {
    let mut file = File::create(path).expect("made");
    file.write_all(bytes).expect("written");
    file.sync_data().expect("synced");
    File::open("/").expect("a folder").sync_all().expect("synced");
}

fn append(path: &str, bytes: &[u8]) {
    let mut file = OpenOptions::new().append(true).open(path).expect("there");
    file.write_all(bytes).expect("written");
}

fn bytes(path: &str) -> Vec<u8> {
    fs::read(path).expect("there")
}

fn names(path: &str) -> Vec<String> {
    let entries = fs::read_dir(path).expect("a folder");
    entries.map(|entry| entry.expect("one").file_name().into_string().expect("text")).collect()
}

#[test]
fn a_killed_process_loses_its_locks_and_nothing_else() {
    world(1, async |world| {
        let (held, hold) = std::sync::mpsc::channel();
        run(&world, move || {
            let lock = File::create("/lock").expect("made");
            lock.try_lock().expect("free");
            assert!(File::open("/lock").expect("there").try_lock().is_err(), "another file has the lock");
            fs::write("/a", "not synced").expect("written");
            held.send(lock).expect("kept");
        })
        .await;
        world.kill(HOST);
        // The file handle still exists, but its process has ended.
        let open = hold.recv().expect("open");
        assert!(open.sync_all().is_err());
        run(&world, || {
            assert_eq!(bytes("/a"), b"not synced");
            File::open("/lock").expect("there").try_lock().expect("free again");
        })
        .await;
    });
}

#[test]
fn a_dying_process_changes_nothing() {
    struct Last;
    impl Drop for Last {
        fn drop(&mut self) {
            let results = [fs::write("/a", "late"), fs::remove_file("/b"), fs::create_dir("/c")];
            assert!(results.iter().all(Result::is_err), "{results:?}");
        }
    }
    world(1, async |world| {
        let main = async {
            let _last = Last;
            fs::write("/b", "early").expect("written");
            pending::<()>().await
        };
        world.start(HOST, main);
        tokio::time::sleep(std::time::Duration::from_millis(1)).await;
        world.kill(HOST);
        assert_eq!(world.inside(HOST, || names("/")), ["b"]);
    });
}

#[test]
fn each_host_has_its_own_disk() {
    world(1, async |world| {
        world.inside(HOST, || fs::write("/a", "one")).expect("written");
        assert!(!world.inside(HostId(2), || fs::exists("/a")).expect("known"));
        assert!(world.inside(HOST, || fs::exists("/a")).expect("known"));
    });
}

#[test]
fn an_unsynced_tail_may_be_missing_truncated_or_zeroed() {
    let work = || {
        write_synced("/a", &[b's'; 700]);
        append("/a", &[b'n'; 3000]);
    };
    let found = outcomes(work, || bytes("/a"));
    assert!(found.iter().all(|bytes| bytes.starts_with(&[b's'; 700])), "what was synced is there");
    let tails: Vec<_> = found.iter().map(|bytes| &bytes[700..]).collect();
    assert!(tails.iter().all(|tail| tail.iter().all(|byte| [0, b'n'].contains(byte))));
    assert!(tails.iter().any(|tail| tail.is_empty()));
    assert!(tails.contains(&&[b'n'; 3000][..]));
    assert!(tails.iter().any(|tail| (1..3000).contains(&tail.len()) && tail.iter().all(|byte| *byte == b'n')));
    assert!(tails.iter().any(|tail| tail.contains(&0) && tail.contains(&b'n')));
}

#[test]
fn data_reaches_the_disk_in_order() {
    let work = || {
        write_synced("/a", b"");
        write_synced("/b", b"");
        append("/a", b"12");
        append("/b", b"34");
    };
    let found = outcomes(work, || (bytes("/a"), bytes("/b")));
    assert!(found.iter().all(|(first, second)| first == b"12" || second.is_empty()), "{found:?}");
    assert!(found.contains(&(b"12".to_vec(), vec![])) && found.contains(&(vec![], vec![])), "{found:?}");
}

#[test]
fn later_changes_to_a_file_do_not_reorder_its_data() {
    let work = || {
        write_synced("/a", b"");
        write_synced("/b", b"");
        append("/a", b"1");
        fs::write("/c", "").expect("made");
        append("/b", b"234");
        OpenOptions::new().write(true).open("/b").expect("there").set_len(2).expect("cut");
        append("/a", b"5");
    };
    for (first, second) in outcomes(work, || (bytes("/a").len(), bytes("/b").len())) {
        assert!(first > 0 || second == 0, "/b has {second} bytes, and /a none");
    }
}

#[test]
fn data_never_reaches_the_disk_before_earlier_name_changes() {
    let work = || {
        write_synced("/a", b"");
        write_synced("/b", b"");
        append("/a", b"1");
        fs::remove_file("/b").expect("removed");
        append("/a", b"2");
        fs::write("/c", "").expect("made");
        append("/a", b"3");
    };
    let look = || (fs::exists("/b").expect("known"), fs::exists("/c").expect("known"), bytes("/a").len());
    for (before, between, written) in outcomes(work, look) {
        assert!(!before || written <= 1, "{written} bytes and /b");
        assert!(between || written <= 2, "{written} bytes without /c");
    }
}

#[test]
fn each_overwritten_block_is_old_or_new() {
    let work = || {
        write_synced("/a", &[b'o'; 3 * BLOCK]);
        let file = OpenOptions::new().write(true).open("/a").expect("there");
        file.write_all_at(&[b'n'; BLOCK], BLOCK as u64 / 2).expect("written");
    };
    let found = outcomes(work, || bytes("/a"));
    let blocks = |first: u8, second: u8| {
        let half = [[b'o'; BLOCK / 2], [first; BLOCK / 2], [second; BLOCK / 2], [b'o'; BLOCK / 2]].concat();
        [half, vec![b'o'; BLOCK]].concat()
    };
    let all = [(b'n', b'n'), (b'n', b'o'), (b'o', b'n'), (b'o', b'o')].map(|(first, second)| blocks(first, second));
    // The message leaves out the bytes, since there are many.
    assert!(found == all.into(), "{} outcomes", found.len());
}

#[test]
fn a_truncation_is_lost_with_everything_after_it_or_not_at_all() {
    let work = || {
        write_synced("/a", &[b'o'; 1000]);
        OpenOptions::new().write(true).open("/a").expect("there").set_len(100).expect("cut");
        append("/a", &[b'n'; 2000]);
    };
    let found = outcomes(work, || bytes("/a"));
    let old = vec![b'o'; 1000];
    assert!(found.contains(&old) && found.len() > 10);
    for bytes in found.iter().filter(|bytes| **bytes != old) {
        assert!(bytes.starts_with(&[b'o'; 100]) && !bytes[100..].contains(&b'o'), "{bytes:?}");
    }
}

#[test]
fn the_newest_names_are_lost_first() {
    let work = || {
        fs::write("/0", "").expect("made");
        File::open("/").expect("a folder").sync_all().expect("synced");
        fs::write("/1", "").expect("made");
        fs::rename("/0", "/2").expect("renamed");
        fs::remove_file("/1").expect("removed");
    };
    let all: [&[&str]; 4] = [&["0"], &["0", "1"], &["1", "2"], &["2"]];
    let all = all.map(|names| names.iter().map(|name| name.to_string()).collect());
    assert_eq!(outcomes(work, || names("/")), all.into());
}

#[test]
fn a_replaced_name_is_old_or_new() {
    let work = || {
        write_synced("/a", b"old");
        write_synced("/b", b"new");
        fs::rename("/b", "/a").expect("renamed");
    };
    let look = || (bytes("/a"), fs::exists("/b").expect("known"));
    assert_eq!(outcomes(work, look), [(b"old".to_vec(), true), (b"new".to_vec(), false)].into());
}

#[test]
fn a_file_moved_to_another_directory_has_one_name() {
    let work = || {
        fs::create_dir("/a").expect("made");
        fs::create_dir("/b").expect("made");
        write_synced("/a/x", b"x");
        File::open("/a").expect("a folder").sync_all().expect("synced");
        fs::rename("/a/x", "/b/x").expect("renamed");
    };
    let look = || (names("/a").len(), names("/b").len());
    assert_eq!(outcomes(work, look), [(0, 1), (1, 0)].into());
}

#[test]
fn names_and_truncations_are_lost_in_order() {
    let work = || {
        write_synced("/a", b"long");
        write_synced("/b", b"");
        fs::remove_file("/b").expect("removed");
        OpenOptions::new().write(true).open("/a").expect("there").set_len(2).expect("cut");
    };
    let look = || (fs::exists("/b").expect("known"), bytes("/a").len());
    assert_eq!(outcomes(work, look), [(true, 4), (false, 4), (false, 2)].into());
    let work = || {
        write_synced("/a", b"long");
        write_synced("/b", b"");
        fs::remove_file("/b").expect("removed");
        let file = OpenOptions::new().write(true).open("/a").expect("there");
        file.set_len(2).expect("cut");
        file.sync_data().expect("synced");
        fs::write("/c", b"").expect("made");
    };
    let look = || (fs::exists("/b").expect("known"), bytes("/a").len());
    assert_eq!(outcomes(work, look), [(false, 2)].into(), "a synced cut saves what came before it");
}

#[test]
fn old_changes_are_not_lost() {
    let work = || {
        for number in 0..300 {
            fs::write(format!("/{number}"), "").expect("made");
        }
    };
    let found = outcomes(work, || names("/").len());
    assert_eq!((found.first(), found.last()), (Some(&44), Some(&300)));
}

#[test]
fn a_sync_saves_the_names_that_were_created_before_it() {
    let work = || {
        fs::create_dir_all("/a/b").expect("made");
        fs::write("/a/b/c", "").expect("written");
        File::open("/a/b").expect("a folder").sync_all().expect("synced");
    };
    assert_eq!(outcomes(work, || fs::exists("/a/b/c").expect("known")), [true].into());
    let work = || {
        let mut file = File::create("/a").expect("made");
        file.write_all(b"x").expect("written");
        file.sync_all().expect("synced");
    };
    assert_eq!(outcomes(work, || fs::read("/a").ok()), [Some(b"x".to_vec())].into());
    let work = || fs::write("/a", "x").expect("written");
    let found = outcomes(work, || fs::read("/a").ok());
    assert_eq!(
        found,
        [None, Some(vec![]), Some(vec![0]), Some(b"x".to_vec())].into(),
        "names can be there without the data"
    );
}

#[test]
fn a_removed_directory_may_return_with_some_of_its_files() {
    let work = || {
        fs::create_dir("/a").expect("made");
        for name in ["/a/0", "/a/1"] {
            write_synced(name, b"x");
        }
        File::open("/a").expect("a folder").sync_all().expect("synced");
        fs::remove_dir_all("/a").expect("removed");
    };
    let look = || fs::exists("/a").expect("known").then(|| names("/a"));
    let all: [Option<&[&str]>; 4] = [None, Some(&[]), Some(&["1"]), Some(&["0", "1"])];
    let all = all.map(|left| left.map(|names| names.iter().map(|name| name.to_string()).collect()));
    assert_eq!(outcomes(work, look), all.into());
}

#[test]
fn the_power_can_fail_after_the_process_was_killed() {
    let left = |seed| {
        world(seed, async |world| {
            run(&world, || {
                write_synced("/a", b"synced");
                append("/a", b"not");
            })
            .await;
            world.kill(HOST);
            assert_eq!(world.inside(HOST, || bytes("/a")), b"syncednot");
            world.cut_power(HOST);
            world.inside(HOST, || bytes("/a"))
        })
    };
    let found: BTreeSet<_> = (0..SEEDS).map(left).collect();
    assert!(found.contains(b"synced".as_slice()) && found.iter().all(|bytes| bytes.starts_with(b"synced")));
    assert_eq!((0..SEEDS).map(left).collect::<Vec<_>>(), (0..SEEDS).map(left).collect::<Vec<_>>());
}
