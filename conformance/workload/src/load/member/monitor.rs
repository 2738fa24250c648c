//! Watches a group's committed offsets, as a monitor of its lag does.

use std::time::Duration;

use bellwether_env::time;

use crate::history::TopicPartition;
use crate::journal::Kind;
use crate::load::{Context, MemberPlan, lock};

const INTERVAL: Duration = Duration::from_millis(700);

/// Runs until its task is aborted. Like Kafka's consumers, it stays with the coordinator that it knows until a request
/// fails. It writes nothing, so only the coordinator can notice that it is the wrong one.
pub(super) async fn run(context: Context, MemberPlan { group, topic, .. }: MemberPlan) {
    let mut client = context.client.sibling();
    loop {
        time::sleep(INTERVAL).await;
        let asked = lock(&context.history).group(&group).asks();
        let Ok(offsets) = client.group_offsets(&group, None).await else {
            client = client.sibling();
            continue;
        };
        for (partition, position) in offsets.into_iter().filter(|(partition, _)| partition.topic == topic) {
            let offset = Some(position.offset);
            let place = TopicPartition { topic: partition.topic, partition: partition.index };
            lock(&context.history).group(&group).told(asked, None, place, offset);
            let fetch = || context.operation(Kind::FetchOffset, &topic, partition.index).told(&group, offset);
            context.config.journal.note(fetch);
        }
    }
}
