//! What a report is made from, and the questions that several rules ask of it.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_registry::Registry;
use bellwether_wire::ResponseError;
use futures_util::future::join_all;
use tokio::time::timeout;

use super::{client, quoted, sections};
use crate::activity::{Activity, Member, Reader, Refused, Topic};
use crate::admin::{Admin, PartitionView, RecordView, State, TopicView};
use crate::clock::now_ms;
use crate::requests::{NeededAcl, Requests};

/// The time for reading last records and settings. A report must not hang on a node that a fault has paused.
const DETAILS_WITHIN: Duration = Duration::from_secs(2);
/// A test that expects no record seldom waits this long for it.
const PATIENT_MS: u64 = 4000;

#[derive(Default)]
pub(crate) struct Evidence {
    pub activity: Activity,
    pub state: State,
    /// When the test began, or 0 for the last reset.
    pub since_ms: u64,
    pub now_ms: u64,
    /// Whether `activity` has all that clients did, so that a rule may conclude something from a missing request.
    pub has_all_requests: bool,
    pub denied: Vec<NeededAcl>,
    /// The descriptions of the faults that disturb the cluster now.
    pub active_faults: Vec<String>,
    /// The group and the client id of each consumer that was sent any record.
    pub served: BTreeSet<(String, String)>,
    /// By topic, oldest first.
    pub last_records: BTreeMap<String, Vec<RecordView>>,
    /// The ids of the transactions that no request has ended, but that their coordinators have aborted.
    pub expired: BTreeSet<String>,
    /// The max.message.bytes of the topics that have refused a batch for its size.
    pub size_limits: BTreeMap<String, String>,
}

/// What one consumer, or one client id's consumers in a group, did in a topic.
pub(super) struct Reading<'a> {
    pub topic: &'a str,
    /// `None` if it has no group, or could be of several.
    pub group: Option<&'a str>,
    pub client: &'a str,
    /// With their partitions. The readers of a partition come in the order of their starts.
    pub readers: Vec<(i32, &'a Reader)>,
    /// Whether it was sent any records.
    pub got_records: bool,
}

/// Somebody who has waited for a topic's records, and got none.
pub(super) struct Waiter {
    pub who: String,
    /// Whether it has waited for so long that it probably expected some.
    pub is_patient: bool,
}

impl Evidence {
    /// `is_one_process` says whether all brokers get their requests through `requests`.
    pub(crate) async fn gather(
        (admin, registry): (&Admin, &Registry),
        requests: &Requests,
        since_ms: u64,
        is_one_process: bool,
    ) -> Evidence {
        let (activity, now_ms) = (requests.with_activity(|activity| activity.snapshot()), now_ms());
        let needed = requests.permissions.least(true).map(|(needed, _)| needed).unwrap_or_default();
        let mut evidence = Evidence {
            has_all_requests: is_one_process && activity.overflowed_ms <= since_ms,
            denied: needed.into_iter().filter(|acl| acl.denied > 0).collect(),
            state: admin.state().await,
            activity,
            since_ms,
            now_ms,
            ..Evidence::default()
        };
        let served = evidence.all_readings().into_iter().filter(|reading| reading.got_records);
        evidence.served = served.filter_map(|it| Some((it.group?.to_owned(), it.client.to_owned()))).collect();
        let details = async {
            tokio::join!(
                evidence.read_last_records(admin, registry),
                evidence.read_limits(admin),
                evidence.find_expired(admin)
            )
        };
        (evidence.last_records, evidence.size_limits, evidence.expired) =
            timeout(DETAILS_WITHIN, details).await.unwrap_or_default();
        evidence
    }

    async fn read_last_records(&self, admin: &Admin, registry: &Registry) -> BTreeMap<String, Vec<RecordView>> {
        // The records of a topic that the test has not touched may be somebody else's.
        let shown =
            sections::shown_topics(self).into_iter().take(sections::TOPICS).filter(|name| self.is_touched(name));
        let reads = shown.filter_map(|name| {
            let written = |index| self.topic(name)?.partitions.get(&index).map(|partition| partition.written_ms);
            let filled = self.view(name)?.partitions.iter().filter(|p| records_in(p) > 0);
            let latest = filled.max_by_key(|p| written(p.partition))?.partition;
            Some(async move {
                let read = admin.last_records(name, latest, 2 * sections::RECORDS, Some(registry)).await;
                (name.to_owned(), read.map(|read| read.records).unwrap_or_default())
            })
        });
        join_all(reads).await.into_iter().collect()
    }

    async fn read_limits(&self, admin: &Admin) -> BTreeMap<String, String> {
        let mut limits = BTreeMap::new();
        for refusal in &self.activity.refusals.0 {
            if let Refused::Request { about, error: ResponseError::MessageTooLarge, .. } = &refusal.what {
                let mut settings = admin.settings(about).await.unwrap_or_default().into_iter();
                let limit = settings.find(|(name, ..)| name == "max.message.bytes");
                limits.extend(limit.map(|(_, limit, _)| (about.clone(), limit)));
            }
        }
        limits
    }

    async fn find_expired(&self, admin: &Admin) -> BTreeSet<String> {
        let asked = self
            .activity
            .transactions
            .keys()
            .map(|id| async move { admin.has_aborted(id).await.ok()?.then(|| id.clone()) });
        join_all(asked).await.into_iter().flatten().collect()
    }

    /// Whether something happened at this time, and during the test.
    pub(super) fn is_recent(&self, ms: u64) -> bool {
        ms >= self.since_ms.max(1)
    }

    pub(super) fn topic(&self, name: &str) -> Option<&Topic> {
        self.activity.topics.get(name)
    }

    /// The topic, if it exists.
    pub(super) fn view(&self, name: &str) -> Option<&TopicView> {
        let topics = &self.state.topics;
        topics.binary_search_by(|topic| topic.name.as_str().cmp(name)).ok().and_then(|at| topics.get(at))
    }

    pub(super) fn partition(&self, topic: &str, index: i32) -> Option<&PartitionView> {
        self.view(topic)?.partitions.get(usize::try_from(index).ok()?)
    }

    /// Whether a client or a call has used the topic during the test.
    pub(super) fn is_touched(&self, name: &str) -> bool {
        let is_used = |topic: &Topic| {
            let mut times = topic.lookups.values().map(|lookup| lookup.last_ms).chain([
                topic.read_by_call_ms,
                topic.waited_for_ms,
                topic.subscribed_ms,
            ]);
            times.any(|ms| self.is_recent(ms))
                || topic.creation.as_ref().is_some_and(|creation| self.is_recent(creation.ms))
                || topic.partitions.values().any(|partition| {
                    self.is_recent(partition.written_ms)
                        || partition.readers.iter().any(|it| self.is_recent(it.last_ms))
                })
        };
        self.topic(name).is_some_and(is_used)
    }

    /// Whether the partition has records that are meant for this test. Without a reset before the test, those are the
    /// records that were written during it.
    pub(super) fn partition_has_records(&self, topic: &str, index: i32) -> bool {
        let written = self.topic(topic).and_then(|topic| topic.partitions.get(&index));
        written.is_some_and(|partition| self.is_recent(partition.written_ms))
            || (self.since_ms == 0 && self.partition(topic, index).is_some_and(|p| records_in(p) > 0))
    }

    pub(super) fn has_records(&self, topic: &str) -> bool {
        let mut partitions = self.view(topic).into_iter().flat_map(|view| &view.partitions);
        partitions.any(|p| self.partition_has_records(topic, p.partition))
    }

    /// The topics of applications that have records, and that nobody reads or subscribes to.
    pub(super) fn unread_topics(&self) -> impl Iterator<Item = &str> {
        let is_written =
            |topic: &Topic| topic.partitions.values().any(|partition| self.is_recent(partition.written_ms));
        let written = self.activity.topics.iter().filter(move |(_, topic)| is_written(topic));
        written.map(|(name, _)| name.as_str()).filter(|name| !name.starts_with('_') && !self.is_read(name))
    }

    /// A partition that has records, and that no consumer has fetched.
    pub(super) fn unread_partition(&self, topic: &str) -> Option<i32> {
        let is_fetched = |index: &i32| {
            let partition = self.topic(topic).and_then(|topic| topic.partitions.get(index));
            partition.is_some_and(|it| it.readers.iter().any(|reader| self.is_recent(reader.last_ms)))
        };
        let indexes = self.view(topic)?.partitions.iter().map(|p| p.partition);
        indexes.filter(|index| self.partition_has_records(topic, *index)).find(|index| !is_fetched(index))
    }

    pub(super) fn is_read(&self, name: &str) -> bool {
        self.topic(name).is_some_and(|topic| self.is_recent(topic.read_by_call_ms))
            || !self.readings(name).is_empty()
            || self.members().any(|(_, member)| member.subscription.contains(name))
    }

    pub(super) fn is_automatic(&self, name: &str) -> bool {
        self.topic(name).and_then(|topic| topic.creation.as_ref()).is_some_and(|creation| creation.is_automatic)
    }

    /// A topic's name, with a remark if it is missing or was created automatically.
    pub(super) fn named(&self, topic: &str) -> String {
        match self.view(topic) {
            None => format!("{} (which does not exist)", quoted(topic)),
            Some(_) if self.is_automatic(topic) => format!("{} (created automatically)", quoted(topic)),
            Some(_) => quoted(topic),
        }
    }

    /// The members that were active during the test, with their groups.
    pub(super) fn members(&self) -> impl Iterator<Item = (&str, &Member)> {
        let all =
            self.activity.groups.iter().flat_map(|(id, group)| group.members.iter().map(move |it| (id.as_str(), it)));
        all.filter(|(_, member)| self.is_recent(member.last_ms))
    }

    pub(super) fn readings<'a>(&'a self, topic: &'a str) -> Vec<Reading<'a>> {
        let mut by_consumer = BTreeMap::<_, Vec<_>>::new();
        for (index, partition) in self.topic(topic).into_iter().flat_map(|topic| &topic.partitions) {
            for reader in partition.readers.iter().filter(|reader| self.is_recent(reader.last_ms)) {
                // Consumers of unknown groups are told apart by their connections.
                let port = (reader.groups.len() > 1).then_some(reader.connection.port);
                by_consumer.entry((&reader.groups, reader.client.as_str(), port)).or_default().push((*index, reader));
            }
        }
        let reading = |((groups, client, _), readers): ((&'a BTreeSet<String>, _, _), Vec<(i32, &'a Reader)>)| {
            let group = groups.first().filter(|_| groups.len() == 1).map(String::as_str);
            let got_records = readers.iter().any(|(_, reader)| self.is_recent(reader.delivered_ms));
            Reading { topic, group, client, readers, got_records }
        };
        by_consumer.into_iter().map(reading).collect()
    }

    pub(super) fn all_readings(&self) -> Vec<Reading<'_>> {
        self.activity.topics.keys().flat_map(|topic| self.readings(topic)).collect()
    }

    /// Whether a call has waited in vain for records of this topic.
    pub(super) fn call_has_waited_for(&self, topic: &str) -> bool {
        let mut waits = self.activity.timed_out.iter().filter(|wait| self.is_recent(wait.ms));
        waits.any(|wait| wait.group.is_none() && wait.topic.as_deref() == Some(topic))
    }

    pub(super) fn waiter(&self, topic: &str) -> Option<Waiter> {
        if self.call_has_waited_for(topic) {
            return Some(Waiter { who: "the test".into(), is_patient: true });
        }
        // A consumer of several topics may well find one of them empty.
        let is_content = |reading: &Reading| {
            reading.group.is_some_and(|group| self.served.contains(&(group.to_owned(), reading.client.to_owned())))
        };
        let hungry = self.readings(topic).into_iter().filter(|reading| !reading.got_records && !is_content(reading));
        let hungry = hungry.max_by_key(|reading| reading.waited_ms(self));
        hungry.map(|reading| Waiter { who: reading.who(), is_patient: reading.is_patient(self) }).or_else(|| {
            let mut members = self.members().filter(|(_, member)| member.partitions.is_empty());
            let (group, member) = members.find(|(_, member)| member.subscription.contains(topic))?;
            let is_patient = member.last_ms.saturating_sub(member.joined_ms.max(self.since_ms)) >= PATIENT_MS;
            Some(Waiter { who: format!("the group {}", quoted(group)), is_patient })
        })
    }
}

impl Reading<'_> {
    pub(super) fn who(&self) -> String {
        let groups = self.readers.first().into_iter().flat_map(|(_, reader)| &reader.groups);
        match Vec::from_iter(groups.map(|group| quoted(group))).as_slice() {
            [] => client(self.client),
            [only] => format!("the group {only}"),
            several => format!("a consumer of the group {}", several.join(" or ")),
        }
    }

    /// The partition and the offset from which it fetched records that it had been sent before, and when.
    pub(super) fn repeat(&self) -> Option<(i32, i64, u64)> {
        let restarted =
            self.readers.iter().zip(self.readers.iter().skip(1)).find_map(|((index, first), (same, second))| {
                let is_again =
                    index == same && second.start == first.start && first.delivered_ms > 0 && second.delivered_ms > 0;
                is_again.then_some((*index, second.start, second.began_ms))
            });
        let went_back = |(index, reader): &(i32, &Reader)| reader.went_back.map(|(offset, _, ms)| (*index, offset, ms));
        restarted.or_else(|| self.readers.iter().find_map(went_back))
    }

    fn waited_ms(&self, evidence: &Evidence) -> u64 {
        let waits = self.readers.iter().map(|(_, it)| it.last_ms.saturating_sub(it.began_ms.max(evidence.since_ms)));
        waits.max().unwrap_or(0)
    }

    pub(super) fn is_patient(&self, evidence: &Evidence) -> bool {
        self.waited_ms(evidence) >= PATIENT_MS
    }
}

/// The offsets that a partition holds. Markers of transactions count.
pub(super) fn records_in(partition: &PartitionView) -> i64 {
    partition.high_watermark.zip(partition.log_start).map_or(0, |(end, start)| end - start)
}
