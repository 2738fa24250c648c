//! `kafka-console-share-consumer.sh` and `kafka-share-groups.sh` of Apache Kafka 4.4.0.

use crate::assert_has;
use crate::nodes::{Nodes, Voters};
use crate::tools::{CONFIGS, PRODUCER, SHARE_CONSUMER, SHARE_GROUPS};

#[test]
fn a_share_group_reads_is_described_is_reset_and_is_deleted() {
    let mut nodes = Nodes::new(Voters::Configured, "");
    nodes.format(&[1, 2, 3], "");
    nodes.start(&[1, 2, 3]);
    let [broker, _] = &nodes.routes(1);
    let groups = |arguments: &str| nodes.tool(SHARE_GROUPS, &format!("{broker} {arguments}")).unwrap();
    let read = |count: usize| {
        let text =
            nodes.tool(SHARE_CONSUMER, &format!("{broker} --topic orders --group workers --max-messages {count}"));
        text.unwrap().lines().filter_map(|line| line.parse().ok()).collect::<Vec<u32>>()
    };
    crate::create_topic(&nodes);
    nodes.tool(PRODUCER, &format!("{broker} --topic orders --max-messages 5")).unwrap();
    let earliest = "--alter --entity-type groups --entity-name workers --add-config share.auto.offset.reset=earliest";
    nodes.tool(CONFIGS, &format!("{broker} {earliest}")).unwrap();
    assert_eq!(read(5), [0, 1, 2, 3, 4]);
    assert_has(&groups("--list --state"), &["workers Empty"]);
    assert_has(&groups("--describe --group workers --state"), &["workers", "Empty 0"]);

    groups("--reset-offsets --group workers --topic orders --to-earliest --execute");
    assert_has(&groups("--describe --group workers"), &["START-OFFSET LAG", "workers orders 0 0 5"]);
    assert_eq!(read(5), [0, 1, 2, 3, 4]);
    assert_has(&groups("--delete-offsets --group workers --topic orders"), &["orders Successful"]);
    assert_has(&groups("--delete --group workers"), &["was successful"]);
    assert_eq!(groups("--list").trim(), "");
    nodes.finish();
}
