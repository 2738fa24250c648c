//! Causes in a group: it is misspelt, a consumer got no partitions or shares them, or an earlier test's is still in it.

use super::{Evidence, capital, client, counted, quoted, seconds};
use crate::activity::Member;
use crate::spelling::is_near_miss;

/// The plain consumers that were active during the test, with their groups.
fn consumers(evidence: &Evidence) -> impl Iterator<Item = (&str, &Member)> {
    evidence.members().filter(|(_, member)| !member.is_special)
}

fn member(group: &str, member: &Member) -> String {
    format!("{} in the group {}", client(&member.client), quoted(group))
}

/// The other members that were in the group when this one had asked to join.
fn rivals<'a>(evidence: &'a Evidence, group: &str, own: &'a Member) -> impl Iterator<Item = &'a Member> {
    let all = evidence.activity.groups.get(group).into_iter().flat_map(|group| &group.members);
    let is_listed = move |other: &Member| {
        let views = evidence.state.groups.iter();
        !other.is_out && views.flat_map(|view| &view.members).any(|listed| listed.id == other.id)
    };
    all.filter(move |other| {
        !std::ptr::eq(*other, own)
            && other.joined_ms <= own.last_ms
            && (other.last_ms > own.joined_ms || is_listed(other))
    })
}

/// A topic that the member subscribes to, and that has records.
fn wanted_topic<'a>(evidence: &Evidence, member: &'a Member) -> Option<&'a str> {
    member.subscription.iter().map(String::as_str).find(|topic| evidence.has_records(topic))
}

/// The test asks about a group that nobody uses, and another has almost its name.
pub(super) fn misspelt(evidence: &Evidence) -> Vec<String> {
    let groups = &evidence.activity.groups;
    let is_used = |id: &str| groups.get(id).is_some_and(|group| !group.members.is_empty() || group.committed_ms > 0);
    let waits = evidence.activity.timed_out.iter().filter(|wait| evidence.is_recent(wait.ms));
    let waited_for = Vec::from_iter(waits.filter_map(|wait| wait.group.as_deref()));
    let inspected =
        groups.iter().filter(|(_, group)| evidence.is_recent(group.inspected_ms)).map(|(id, _)| id.as_str());
    let mut causes = Vec::new();
    for asked in waited_for.iter().copied().chain(inspected).filter(|id| !is_used(id)) {
        let mut used = groups.keys().filter(|id| is_used(id));
        let is_waited_for = waited_for.contains(&asked);
        let cause = match (used.clone().find(|other| is_near_miss(asked, other)), used.next()) {
            (Some(other), _) => format!(
                "A group's id looks misspelt: the test asks about {}, which no consumer uses, but one uses {}.",
                quoted(asked),
                quoted(other)
            ),
            (None, Some(other)) if is_waited_for && !groups.contains_key(asked) => {
                format!(
                    "The test waits for the group {}, which no consumer uses. One uses {}.",
                    quoted(asked),
                    quoted(other)
                )
            }
            _ => continue,
        };
        if !causes.contains(&cause) {
            causes.push(cause);
        }
    }
    causes
}

/// A consumer from before the test is in one group with a consumer of the test.
pub(super) fn left_running(evidence: &Evidence) -> Vec<String> {
    let cause = |(group, own): (&str, &Member)| {
        let old = rivals(evidence, group, own).find(|other| !evidence.is_recent(other.joined_ms))?;
        let harm = match (old.connection.is_closed() && !old.is_out, own.assigned_ms) {
            (true, _) => "It ended without closing, so the group waits for its session to end",
            (false, 0) => "It does not poll, so the group waits for it",
            (false, _) => "It takes partitions and records from this test's consumer",
        };
        Some(format!(
            "{} is older than this test, and may be left over from an earlier one. {harm}.",
            capital(&member(group, old))
        ))
    };
    Vec::from_iter(consumers(evidence).filter(|(_, own)| evidence.is_recent(own.joined_ms)).find_map(cause))
}

pub(super) fn poll_timeout(evidence: &Evidence) -> Vec<String> {
    let late = consumers(evidence).filter(|(_, own)| evidence.is_recent(own.poll_timeout_ms));
    let cause = |(group, own)| {
        format!("{} did not poll within max.poll.interval.ms, and lost its partitions.", capital(&member(group, own)))
    };
    late.map(cause).collect()
}

/// Another member got all partitions that have records, or had consumed them.
pub(super) fn shared(evidence: &Evidence) -> Vec<String> {
    // Whether the partition had records while the member had it.
    let has_records = |((topic, index), until_ms): (&(String, i32), &u64)| {
        let first_write = evidence.topic(topic).and_then(|topic| topic.partitions.get(index)?.first_write);
        evidence.partition_has_records(topic, *index) && first_write.is_none_or(|(ms, _)| ms <= *until_ms)
    };
    let cause = |(group, own): (&str, &Member)| {
        let topic = wanted_topic(evidence, own).filter(|_| own.assigned_ms > 0)?;
        let has_topic = |other: &&Member| other.partitions.iter().any(|place| place.0.0 == topic && has_records(place));
        let rival = rivals(evidence, group, own).filter(|other| evidence.is_recent(other.joined_ms)).find(has_topic)?;
        // The partitions may have come to it only after the other had read and committed their records.
        let mut readers =
            evidence.readings(topic).into_iter().filter(|it| it.group == Some(group)).flat_map(|it| it.readers);
        let came_too_late = rival.committed_ms > 0
            && rival.joined_ms < own.joined_ms
            && !readers.any(|(_, reader)| reader.delivered_ms >= own.joined_ms);
        (came_too_late || !own.partitions.iter().any(has_records)).then(|| {
            format!(
                "Two consumers share the group {}, so each record goes to only one. {} got the records of {}, which \
                 has {}, and {} got none. Give them different group ids.",
                quoted(group),
                capital(&client(&rival.client)),
                evidence.named(topic),
                counted(evidence.view(topic).map_or(0, |view| view.partitions.len()), "partition"),
                if own.client == rival.client { "the other".into() } else { client(&own.client) }
            )
        })
    };
    Vec::from_iter(consumers(evidence).filter(|(_, own)| evidence.is_recent(own.joined_ms)).find_map(cause))
}

/// A consumer has asked to join, but got no partitions.
pub(super) fn got_no_partitions(evidence: &Evidence) -> Vec<String> {
    let cause = |(group, own): (&str, &Member)| {
        let who = capital(&member(group, own));
        let Some(topic) = wanted_topic(evidence, own) else {
            let unread =
                evidence.unread_topics().next().filter(|_| own.subscription.is_empty() && own.partitions.is_empty())?;
            let why = "Its pattern matched no topic when it joined, and it notices a new topic only after metadata.max.age.ms.";
            return Some(format!("{who} got no partitions, and nobody reads {}. {why}", quoted(unread)));
        };
        let never = format!("{who} never got its partitions of {}", quoted(topic));
        if own.assigned_ms == 0 {
            let blocker = rivals(evidence, group, own).find(|other| !other.is_out && other.rejoined_ms < own.joined_ms);
            let has_gone = own.is_out || own.connection.is_closed();
            let waited = seconds(if has_gone { own.last_ms } else { evidence.now_ms }.saturating_sub(own.joined_ms));
            return Some(match blocker {
                Some(other) => format!(
                    "{never}: the group waits for another member, {}, which {}.",
                    client(&other.client),
                    if other.connection.is_closed() {
                        "ended without closing"
                    } else {
                        "does not poll and was not closed"
                    }
                ),
                None => format!(
                    "{never}: it had not finished joining after {waited}. Joining takes several polls, so poll in a loop."
                ),
            });
        }
        own.partitions
            .is_empty()
            .then(|| format!("{never}: the topic did not exist when it joined, or another member had them."))
    };
    Vec::from_iter(consumers(evidence).filter(|(_, own)| evidence.is_recent(own.joined_ms)).find_map(cause))
}

pub(super) fn never_fetched(evidence: &Evidence) -> Vec<String> {
    let cause = |(group, own): (&str, &Member)| {
        let topic = wanted_topic(evidence, own)?;
        let mut readings = own.subscription.iter().flat_map(|topic| evidence.readings(topic));
        readings.all(|reading| reading.client != own.client).then(|| {
            format!(
                "{} got its partitions of {}, but never fetched. It stopped polling too early, is paused, or has no \
                 offset and auto.offset.reset=none.",
                capital(&member(group, own)),
                quoted(topic)
            )
        })
    };
    Vec::from_iter(consumers(evidence).filter(|(_, own)| evidence.is_recent(own.joined_ms)).find_map(cause))
}

/// Consumers of different topics have one group id, and a rebalance made one of them read records again.
pub(super) fn disturbed(evidence: &Evidence) -> Vec<String> {
    let cause = |(group, own): (&str, &Member)| {
        let is_stranger =
            |other: &&Member| other.joined_ms > own.joined_ms && other.subscription.is_disjoint(&own.subscription);
        let stranger = rivals(evidence, group, own).find(is_stranger)?;
        let mut readings =
            own.subscription.iter().flat_map(|topic| evidence.readings(topic)).filter(|it| it.group == Some(group));
        let (topic, (index, offset, _)) =
            readings.find_map(|it| Some((it.topic, it.repeat().filter(|(.., ms)| *ms > stranger.joined_ms)?)))?;
        Some(format!(
            "Consumers of {} and of {} share the group {}. When the second joined, the group rebalanced, and the first was sent \
             {topic}-{index}@{offset} again, which it had not committed. Give them different group ids.",
            quoted(topic),
            quoted(stranger.subscription.first()?),
            quoted(group)
        ))
    };
    Vec::from_iter(consumers(evidence).find_map(cause))
}

/// A consumer has looked for its coordinator, and has done nothing else.
pub(super) fn never_began(evidence: &Evidence) -> Vec<String> {
    let Some(unread) = evidence.unread_topics().next() else { return Vec::new() };
    let readings = evidence.all_readings();
    let cause = |(group, id): (&String, &String)| {
        let is_busy =
            evidence.activity.clients.get(id).is_some_and(|client| evidence.is_recent(client.list_offsets_ms))
                || readings.iter().any(|reading| reading.client == id && reading.group.is_none());
        let was_early =
            evidence.topic(unread)?.lookups.get(id).is_some_and(|lookup| evidence.is_recent(lookup.missed_ms));
        let why = match was_early && !evidence.is_automatic(unread) {
            true => {
                "It subscribed before the topic existed, and notices a new topic only when it refreshes its metadata."
            }
            false => "It did not subscribe, did not poll long enough, or subscribed before the topic existed.",
        };
        (!is_busy).then(|| {
            format!(
                "{} never joined the group {}, and nobody reads {}. {why}",
                capital(&client(id)),
                quoted(group),
                quoted(unread)
            )
        })
    };
    let idle = evidence.activity.groups.iter().filter(|(_, group)| !evidence.is_recent(group.contacted_ms));
    let mut searches = idle.flat_map(|(group, it)| {
        it.searches.iter().filter(|(_, ms)| evidence.is_recent(**ms)).map(move |(id, _)| (group, id))
    });
    Vec::from_iter(searches.find_map(cause))
}

/// The test has waited for a group's commits, but the group only read.
pub(super) fn did_not_commit(evidence: &Evidence) -> Vec<String> {
    let cause = |(group, topic): (&str, &str)| {
        let view = evidence.state.groups.iter().find(|view| view.id == group);
        let committed = |index| view?.offsets.iter().find(|it| it.topic == topic && it.partition == index)?.committed;
        let mut readers =
            evidence.readings(topic).into_iter().filter(|it| it.group == Some(group)).flat_map(|it| it.readers);
        let (index, reader) =
            readers.find(|(index, it)| it.delivered_ms > 0 && committed(*index) < Some(it.position))?;
        Some(format!(
            "The group {} was sent {topic}-{index} up to offset {}, but has committed {}. It does not commit, or is \
             stuck on a record.",
            quoted(group),
            reader.position,
            committed(index).map_or("nothing".into(), |offset| format!("only {offset}"))
        ))
    };
    let waits = evidence.activity.timed_out.iter().filter(|wait| evidence.is_recent(wait.ms));
    Vec::from_iter(waits.filter_map(|wait| wait.group.as_deref().zip(wait.topic.as_deref())).find_map(cause))
}
