//! Says which crashes, lost disks and lost racks a topic's records survive.

use bellwether_lint::answers::TopicGroup;
use bellwether_lint::question::Question;
use bellwether_lint::storage::Racks;
use bellwether_model::guarantees::advice::{Log, Possibility};
use bellwether_model::kafka::Protocol;
use bellwether_model::replication::Acks;

/// How many crashes and lost disks together the theorem `durability` allows for all topics of a group. `None` if the
/// theorem does not cover the answer. It says nothing about Apache Kafka.
pub(super) fn proved_crashes(question: &Question, group: &TopicGroup) -> Option<u32> {
    let setup = &question.setup;
    let is_never = group.lost.possibility == Possibility::Never && question.protocol == Protocol::Design;
    let is_covered =
        is_never && setup.acks(group.log) == Acks::All && group.settings.iter().all(|topic| !topic.unclean);
    let survived = group.settings.iter().map(|topic| topic.survived_crashes(setup.elr)).min()?;
    (is_covered && setup.crashes_with_data_loss <= survived).then_some(survived)
}

/// How many crashes that lose data a "never" for these topics allows.
fn allowed_crashes(question: &Question, group: &TopicGroup) -> u32 {
    proved_crashes(question, group).unwrap_or(question.setup.crashes_with_data_loss)
}

/// The end of the sentence that says "never lost".
pub(super) fn condition(question: &Question, group: &TopicGroup) -> String {
    match allowed_crashes(question, group) {
        0 => "as long as no crash loses data, and no disk is lost".to_owned(),
        1 => "as long as at most one broker at a time crashes or loses its disk".to_owned(),
        most => format!("as long as at most {most} brokers at a time crash or lose their disks"),
    }
}

/// What lies beyond that condition, and what flushing and racks change. Only the user's own topics get these sentences.
pub(super) fn limits(question: &Question, group: &TopicGroup) -> Vec<String> {
    if group.log != Log::Topic || group.hazard.is_some() {
        return Vec::new();
    }
    let mut all = Vec::new();
    match proved_crashes(question, group) {
        _ if group.is_saved_by_flushing => {
            all.push("Each record is flushed, so no crash loses it unless a disk is lost too.".to_owned())
        }
        Some(survived @ 1..) => all.push(format!("{} at once, as in a power cut, can lose it.", survived + 1)),
        _ => {}
    }
    if group.lost.possibility == Possibility::Never && question.setup.elr && allowed_crashes(question, group) > 0 {
        all.push(
            "On Apache Kafka 4.4, one failed disk can lose it while other brokers restart (bellwether spec \
             findings/failed-disk.md)."
                .to_owned(),
        );
    }
    all.extend(group.racks.map(|racks| loss_of_a_rack(question, group, racks)));
    all
}

fn loss_of_a_rack(question: &Question, group: &TopicGroup, Racks { count, largest_share }: Racks) -> String {
    let is_within_limit =
        group.lost.possibility == Possibility::Never && largest_share <= allowed_crashes(question, group);
    let records = if is_within_limit || group.is_saved_by_flushing { "survives" } else { "may be lost" };
    let writes = match (largest_share <= group.availability.writes, group.availability.exact) {
        (true, _) => "continue, if a majority of the controllers is elsewhere",
        (false, true) => "stop",
        (false, false) => "may stop",
    };
    let rack = if count == 1 { "your only rack".to_owned() } else { format!("one of your {count} racks") };
    let replicas = group.settings[0].replicas;
    format!(
        "If {rack} loses power, {largest_share} of a partition's {replicas} replicas can go at once: an acknowledged \
         record {records}, and writes {writes}."
    )
}
