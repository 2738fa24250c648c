//! The console producer and consumer in a cluster that changes, and beside other members of a group.

use std::io::Write as _;
use std::process::Command;
use std::time::{Duration, Instant};

use bellwether_workload::launcher::Process;

use crate::support::{BELLWETHER, PROCESS_TIMEOUT, launch_broker, run, spawn};
use crate::tools::{command, succeed};

/// Three nodes with the topic `t`, and the options that name both for a tool.
fn cluster(partitions: u32, replicas: u32) -> (Process, String) {
    let flags = format!(
        "--listen 127.0.0.1:0 --nodes 3 --test-timeouts --control 0 --topic t:{partitions}:{replicas} \
         -c group.initial.rebalance.delay.ms=0"
    );
    let broker = launch_broker(&Vec::from_iter(flags.split(' ')));
    let common = format!("--bootstrap-server {} --topic t", broker.bootstrap());
    (broker, common)
}

fn fault(broker: &Process, line: &str) {
    run(Command::new(BELLWETHER).arg("fault").args(line.split(' ')).args(["--control", broker.control().unwrap()]));
}

/// The first records of a partition.
fn read(common: &str, partition: u32, count: usize) -> String {
    let options = format!("--partition {partition} --offset 0 --max-messages {count} --timeout-ms 60000");
    succeed(&format!("console-consumer {common} {options}"), "")
}

#[test]
fn the_consumer_goes_back_to_where_the_log_was_truncated_unless_it_may_not_reset() {
    let (broker, common) = cluster(1, 2);
    let write = |lines| succeed(&format!("console-producer {common} --sync --message-send-max-retries 50"), lines);
    let consumer = |group| format!("console-consumer {common} --group {group} --max-messages 3 --timeout-ms 60000");
    write("kept");
    fault(&broker, "stop --topic t");
    // One batch, of which the consumers print only a part.
    succeed(&format!("console-producer {common} --message-send-max-retries 50"), "lost-1\nlost-2\nlost-3");
    for group in ["g", "strict"] {
        assert_eq!(succeed(&format!("{} --from-beginning", consumer(group)), ""), "kept\nlost-1\nlost-2\n");
    }
    fault(&broker, "elect --topic t --unclean");
    write("new-1\nnew-2\nnew-3\nnew-4\nnew-5");
    assert_eq!(succeed(&consumer("g"), ""), "new-1\nnew-2\nnew-3\n");
    let strict =
        command(&format!("{} --command-property auto.offset.reset=none", consumer("strict"))).output().unwrap();
    let error = "LogTruncationException: The log of t-0 was truncated to offset 1";
    assert!(strict.stdout.is_empty() && String::from_utf8_lossy(&strict.stderr).contains(error), "{strict:?}");
}

#[test]
fn the_consumer_shares_a_group_with_a_member_that_offers_only_cooperative_sticky() {
    let (broker, common) = cluster(2, 1);
    let member = format!("console-consumer {common} --group g --command-property heartbeat.interval.ms=100");
    let strategy = "partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor";
    let _members =
        [member.clone(), format!("{member} --command-property {strategy}")].map(|line| spawn(&mut command(&line)));
    let describe = format!("consumer-groups --bootstrap-server {} --describe --group g", broker.bootstrap());
    let deadline = Instant::now() + PROCESS_TIMEOUT;
    loop {
        let members = succeed(&format!("{describe} --members"), "");
        if members.lines().filter(|line| line.split_whitespace().last() == Some("1")).count() == 2 {
            break;
        }
        assert!(Instant::now() < deadline, "{members}");
        std::thread::sleep(Duration::from_millis(50));
    }
    assert!(succeed(&format!("{describe} --state"), "").contains("cooperative-sticky"));
}

#[test]
fn a_partition_without_a_leader_delays_only_its_own_records() {
    let (broker, common) = cluster(3, 1);
    fault(&broker, "stop --topic t --partition 0");
    let (input, mut typed) = std::io::pipe().unwrap();
    let line = format!("console-producer {common} --reader-property parse.key=true --reader-property key.separator=:");
    let mut producer = spawn(command(&line).stdin(input));
    // The keys "a" and "b" belong to the partitions 1 and 2, and "abc" to partition 0.
    writeln!(typed, "abc:waits\na:first").unwrap();
    assert_eq!(read(&common, 1, 1), "first\n");
    writeln!(typed, "abc:follows\nb:later").unwrap();
    assert_eq!(read(&common, 2, 1), "later\n");
    drop(typed);
    fault(&broker, "clear");
    assert!(producer.wait(PROCESS_TIMEOUT).unwrap().success() && !producer.stderr().contains("ERROR"));
    assert_eq!(read(&common, 0, 2), "waits\nfollows\n");
}

#[test]
fn a_record_for_a_partition_without_a_leader_expires() {
    let (broker, common) = cluster(1, 1);
    fault(&broker, "stop --topic t");
    let (input, mut typed) = std::io::pipe().unwrap();
    let line = format!("console-producer {common} --command-property delivery.timeout.ms=3000");
    let mut producer = spawn(command(&line).stdin(input));
    writeln!(typed, "late").unwrap();
    drop(typed);
    assert!(producer.wait(PROCESS_TIMEOUT).unwrap().success());
    assert!(producer.stderr().contains("Expiring 1 record(s) for t-0:3000 ms has passed"), "{}", producer.stderr());
}

#[test]
fn round_robin_ignores_keys_and_the_formatter_for_offsets_shows_what_was_read() {
    let (broker, common) = cluster(3, 1);
    let partitioner = "partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner";
    let line = format!("console-producer {common} --reader-property parse.key=true --command-property {partitioner}");
    succeed(&line, &"key\tvalue\n".repeat(6));
    succeed(&format!("console-consumer {common} --group g --from-beginning --max-messages 6"), "");
    let formatter = "--formatter org.apache.kafka.tools.consumer.OffsetsMessageFormatter";
    let options = format!("--topic __consumer_offsets --from-beginning --timeout-ms 3000 {formatter}");
    let line = format!("console-consumer --bootstrap-server {} {options}", broker.bootstrap());
    let commit = |index| {
        format!(r#""group":"g","topic":"t","partition":{index}}}}},"value":{{"version":4,"data":{{"offset":2,"#)
    };
    let deadline = Instant::now() + PROCESS_TIMEOUT;
    // A slow machine may need more than the tool's timeout.
    loop {
        let printed = succeed(&line, "");
        if (0..3).all(|index| printed.contains(&commit(index))) {
            break;
        }
        assert!(Instant::now() < deadline, "{printed}");
    }
}

/// Waits until the members of the group `g` have this many partitions.
fn await_assignment(broker: &Process, partitions: usize) {
    let describe = format!("consumer-groups --bootstrap-server {} --describe --group g --members", broker.bootstrap());
    let deadline = Instant::now() + PROCESS_TIMEOUT;
    loop {
        let members = succeed(&describe, "");
        let counts = members.lines().filter_map(|line| line.split_whitespace().last()?.parse::<usize>().ok());
        if counts.sum::<usize>() == partitions {
            return;
        }
        assert!(Instant::now() < deadline, "{members}");
        std::thread::sleep(Duration::from_millis(50));
    }
}

#[test]
fn the_leader_of_a_group_notices_a_new_partition_of_another_members_topic() {
    let (broker, _) = cluster(1, 1);
    let servers = format!("--bootstrap-server {}", broker.bootstrap());
    succeed(&format!("topics {servers} --create --topic other --partitions 1"), "");
    let quick = "--command-property metadata.max.age.ms=100 --command-property heartbeat.interval.ms=100";
    let member = |topic| spawn(&mut command(&format!("console-consumer {servers} --topic {topic} --group g {quick}")));
    let _leader = member("t");
    await_assignment(&broker, 1);
    let _follower = member("other");
    await_assignment(&broker, 2);
    succeed(&format!("topics {servers} --alter --topic other --partitions 2"), "");
    await_assignment(&broker, 3);
}

#[test]
fn the_producer_writes_to_a_topic_that_was_created_again() {
    let (_broker, common) = cluster(1, 1);
    let (input, mut typed) = std::io::pipe().unwrap();
    let mut producer = spawn(command(&format!("console-producer {common} --message-send-max-retries 50")).stdin(input));
    writeln!(typed, "before").unwrap();
    assert_eq!(read(&common, 0, 1), "before\n");
    succeed(&format!("topics {common} --delete"), "");
    succeed(&format!("topics {common} --create"), "");
    writeln!(typed, "after").unwrap();
    drop(typed);
    assert!(producer.wait(PROCESS_TIMEOUT).unwrap().success());
    assert!(!producer.stderr().contains("ERROR"), "{}", producer.stderr());
    assert_eq!(read(&common, 0, 1), "after\n");
}

#[test]
fn the_consumer_retries_the_errors_that_kafkas_consumer_retries() {
    let (broker, common) = cluster(1, 1);
    succeed(&format!("console-producer {common}"), "one");
    let consumer = format!("console-consumer {common} --from-beginning --max-messages 1 --timeout-ms 60000");
    for (api, error, printed) in [
        ("Fetch", "UNKNOWN_SERVER_ERROR", "one\n"),
        ("ListOffsets", "UNKNOWN_SERVER_ERROR", "one\n"),
        ("JoinGroup", "COORDINATOR_LOAD_IN_PROGRESS", "one\n"),
        ("JoinGroup", "UNKNOWN_SERVER_ERROR", ""),
        ("Fetch", "CORRUPT_MESSAGE", ""),
    ] {
        fault(&broker, &format!("error --api {api} --error {error} --times 1"));
        assert_eq!(succeed(&consumer, ""), printed, "{api} {error}");
    }
}
