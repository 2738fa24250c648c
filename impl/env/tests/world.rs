//! Simulated worlds: the same seed gives the same run, and faults affect processes, links and clocks as they say.

use std::sync::Arc;
use std::time::Duration;

use bellwether_env::net::{OwnedReadHalf, OwnedWriteHalf, TcpListener, TcpStream};
use bellwether_env::sim::{HostId, Latency, World};
use bellwether_env::{random, task, time};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::sync::{mpsc, watch};

const AT_ONCE: Latency = Latency { at_once: 1000, most_ms: 0 };
const LATE: Latency = Latency { at_once: 300, most_ms: 20 };
const SERVER: HostId = HostId(1);
const CLIENT: HostId = HostId(2);

fn ms(ms: u64) -> Duration {
    Duration::from_millis(ms)
}

/// Echoes every byte.
async fn echo() {
    let listener = TcpListener::bind(("", 7)).await.unwrap();
    loop {
        let (stream, _) = std::future::poll_fn(|context| listener.poll_accept(context)).await.unwrap();
        let (mut read, mut write) = stream.into_split();
        task::spawn(async move {
            let mut byte = [0];
            while read.read_exact(&mut byte).await.is_ok() && write.write_all(&byte).await.is_ok() {}
        });
    }
}

async fn connect() -> std::io::Result<(OwnedReadHalf, OwnedWriteHalf)> {
    Ok(TcpStream::connect((SERVER.name().as_str(), 7)).await?.into_split())
}

/// Sends a byte and waits for it.
async fn ask((read, write): &mut (OwnedReadHalf, OwnedWriteHalf), byte: u8) -> std::io::Result<u8> {
    write.write_all(&[byte]).await?;
    read.read_u8().await
}

#[test]
fn the_same_seed_repeats_a_run_and_another_seed_does_not() {
    let run = |seed| {
        World::run(seed, LATE, async |world| {
            world.start(SERVER, echo());
            let (sender, mut receiver) = mpsc::unbounded_channel();
            let go = watch::Sender::new(false);
            for n in 0..20 {
                let (sender, mut gone) = (sender.clone(), go.subscribe());
                world.start(HostId(10 + n), async move {
                    // A channel wakes all of them together, in a random order.
                    gone.wait_for(|go| *go).await.unwrap();
                    let mut connection = connect().await.unwrap();
                    for byte in 0..5 {
                        let response = ask(&mut connection, byte).await.unwrap();
                        sender.send((n, response, random::uuid(), time::wall())).unwrap();
                    }
                });
            }
            drop(sender);
            time::sleep(ms(5)).await;
            go.send_replace(true);
            let mut all = Vec::new();
            while let Some(one) = receiver.recv().await {
                all.push(one);
            }
            (all, world.elapsed(), world.counts())
        })
    };
    let (first, second, other) = (run(1), run(1), run(2));
    assert_eq!(first.0.len(), 100);
    assert_eq!(first, second);
    let order = |run: &[(u32, u8, uuid::Uuid, Duration)]| run.iter().map(|one| (one.0, one.1)).collect::<Vec<_>>();
    assert_ne!(order(&first.0), order(&other.0));
}

#[test]
fn maps_have_the_same_order_in_each_run() {
    let order = || {
        World::run(1, AT_ONCE, async |_| {
            let map: random::HashMap<u32, ()> = (0..100).map(|n| (n, ())).collect();
            map.into_keys().collect::<Vec<_>>()
        })
    };
    assert_eq!(order(), order());
}

#[test]
fn killing_a_process_ends_its_tasks_and_sockets_and_frees_its_port() {
    World::run(1, AT_ONCE, async |world| {
        world.start(SERVER, echo());
        time::sleep(ms(1)).await;
        let mut connection = connect().await.unwrap();
        assert_eq!(ask(&mut connection, 5).await.unwrap(), 5);
        world.kill(SERVER);
        assert!(ask(&mut connection, 6).await.is_err());
        assert!(connect().await.is_err());
        world.start(SERVER, echo());
        time::sleep(ms(1)).await;
        assert_eq!(ask(&mut connect().await.unwrap(), 7).await.unwrap(), 7);
    });
}

#[test]
fn a_machine_without_power_is_silent_until_it_is_back() {
    World::run(1, AT_ONCE, async |world| {
        world.start(SERVER, echo());
        time::sleep(ms(1)).await;
        let mut connection = connect().await.unwrap();
        world.cut_power(SERVER);
        assert!(time::timeout(ms(60_000), ask(&mut connection, 5)).await.is_err(), "nothing reports that it is gone");
        world.start(SERVER, echo());
        assert!(time::timeout(ms(10), ask(&mut connection, 5)).await.unwrap().is_err());
    });
}

#[test]
fn a_paused_process_does_nothing_until_it_is_resumed() {
    World::run(1, AT_ONCE, async |world| {
        world.start(SERVER, echo());
        time::sleep(ms(1)).await;
        let mut connection = connect().await.unwrap();
        world.pause(SERVER);
        assert!(time::timeout(ms(1_000), ask(&mut connection, 5)).await.is_err());
        // A wake-up of its tasks while it is paused is not lost.
        connection.1.write_all(&[6]).await.unwrap();
        time::sleep(ms(1)).await;
        world.resume(SERVER);
        assert_eq!(connection.0.read_u8().await.unwrap(), 5);
        assert_eq!(connection.0.read_u8().await.unwrap(), 6);
        assert_eq!(ask(&mut connection, 7).await.unwrap(), 7);
    });
}

#[test]
fn a_cut_link_holds_back_data_in_that_direction() {
    World::run(1, AT_ONCE, async |world| {
        world.start(SERVER, echo());
        let world: Arc<World> = world;
        let there = world.clone();
        let asked = world.start(CLIENT, async move {
            time::sleep(ms(1)).await;
            let mut connection = connect().await.unwrap();
            there.cut(CLIENT, SERVER, ms(500));
            let before = there.elapsed();
            assert_eq!(ask(&mut connection, 5).await.unwrap(), 5);
            let cut = there.elapsed() - before;
            there.slow_down(SERVER, CLIENT, ms(30), ms(100));
            let before = there.elapsed();
            assert_eq!(ask(&mut connection, 6).await.unwrap(), 6);
            let slow = there.elapsed() - before;
            there.reset(SERVER, CLIENT);
            (cut, slow, ask(&mut connection, 7).await.is_err())
        });
        assert_eq!(asked.await, Ok((ms(500), ms(30), true)));
    });
}

#[test]
fn the_wall_clock_jumps_and_timers_do_not() {
    World::run(1, AT_ONCE, async |world| {
        let there = world.clone();
        let jumped = world.start(SERVER, async move {
            let (wall, now) = (time::wall(), time::now());
            there.set_clock(SERVER, -3_600_000_000);
            time::sleep(ms(10)).await;
            (wall - time::wall(), time::now() - now)
        });
        assert_eq!(jumped.await, Ok((ms(3_600_000 - 10), ms(10))));
    });
}

#[test]
fn aborted_and_finished_tasks_leave_their_set() {
    World::run(1, AT_ONCE, async |_| {
        let mut set = task::JoinSet::new();
        set.spawn(async { 1 });
        set.spawn(std::future::pending());
        assert_eq!((set.join_next().await, set.len()), (Some(Ok(1)), 1));
        set.abort_all();
        assert_eq!((set.join_next().await, set.join_next().await), (Some(Err(task::Ended)), None));
        let held = Arc::new(());
        let inner = held.clone();
        set.spawn(async move {
            let _inner = inner;
            std::future::pending().await
        });
        time::sleep(ms(1)).await;
        drop(set);
        time::sleep(ms(1)).await;
        assert_eq!(Arc::strong_count(&held), 1, "a set that is dropped ends its tasks");
    });
}
