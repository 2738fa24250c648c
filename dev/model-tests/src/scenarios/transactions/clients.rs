//! What producers, consumers and the sender of markers do in a scenario.

use bellwether_core::{
    Caller, ConsumerFetch, GroupRequest, GroupResponse, Markers, Permit, ReadCommitted, TransactionMarker, TxnReply,
    TxnRequest, TxnResponse, Verification,
};
use bellwether_trace::Producer;
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup;
use bellwether_wire::{ResponseError, Uuid};

use super::logs::{Batch, Topic};
use super::{Cluster, GROUP, TIMEOUT};
use crate::scenarios::groups::clients::{commit_request, text};

pub(crate) fn caller() -> Caller {
    Caller { client_id: "client".into(), client_host: "/127.0.0.1".into(), version: 9, fresh: Uuid::nil() }
}

impl Cluster {
    /// Sends a request to the transaction coordinator. None if it is refused, or has to wait.
    fn request(&mut self, request: TxnRequest) -> Option<TxnReply> {
        self.respond(self.transactions.last_token() as i64 + 1, request)?.ok()
    }

    /// The transaction coordinator's response to a request, or None if the response is delayed. If the coordinator
    /// needs a new producer id, it takes `unused_id`.
    pub(crate) fn respond(&mut self, unused_id: i64, request: TxnRequest) -> Option<TxnResponse> {
        let token = self.transaction_coordinator().request(&Some(unused_id), request);
        let mut found = None;
        for (of, response) in self.transactions.take_responses() {
            match response {
                Ok(TxnReply::Markers(markers)) => self.outbox.extend(markers),
                response if of == token => found = Some(response),
                _ => {}
            }
        }
        found
    }

    fn producer_after(&mut self, request: TxnRequest) -> Option<Producer> {
        if let TxnReply::Done(producer) = self.request(request)? { Some(producer) } else { None }
    }

    /// InitProducerId.
    pub(super) fn init(&mut self, producer: Option<Producer>) -> Option<Producer> {
        self.producer_after(TxnRequest::Init { id: self.id.into(), timeout_ms: TIMEOUT as i32, producer })
    }

    /// A new process gets its epoch.
    pub(super) fn start(&mut self) -> Producer {
        self.init(None).expect("no transaction is in progress")
    }

    /// AddPartitionsToTxn. Returns whether it succeeds.
    pub(super) fn add(&mut self, producer: Producer, topic: Topic) -> bool {
        let partitions = [topic.name()].into();
        self.request(TxnRequest::Add { id: self.id.into(), producer, partitions, older: self.older }).is_some()
    }

    /// EndTxn. Returns the producer afterwards.
    pub(super) fn end(&mut self, producer: Producer, commit: bool) -> Producer {
        let request = TxnRequest::End { id: self.id.into(), producer, commit, older: self.older };
        self.producer_after(request).unwrap_or(producer)
    }

    /// A batch reaches its leader, which verifies the producer with the coordinator if necessary. `None` if the leader
    /// or the coordinator refuses.
    pub(super) fn ask(&mut self, producer: Producer, topic: Topic) -> Option<Permit> {
        self.ask_for(producer, topic, if self.older { Verification::Confirm } else { Verification::Add })
    }

    /// The leader's part of [`Cluster::ask`].
    pub(crate) fn permit(
        &mut self,
        producer: Producer,
        topic: Topic,
        how: Verification,
    ) -> Result<Permit, ResponseError> {
        let (wall, sequence) = (self.wall(), (topic == Topic::Data).then(|| self.sequence(producer)));
        self.logs.step(topic, |p, fx| p.ask(wall, producer, sequence, how, fx))
    }

    pub(super) fn ask_for(&mut self, producer: Producer, topic: Topic, how: Verification) -> Option<Permit> {
        let permit = self.permit(producer, topic, how).ok()?;
        let agreed = match how {
            _ if !permit.needs_verification() => true,
            Verification::Add => self.add(producer, topic),
            _ => {
                let verify = TxnRequest::Verify { id: self.id.into(), producer, partitions: [topic.name()].into() };
                self.request(verify) == Some(TxnReply::Missing([].into()))
            }
        };
        agreed.then_some(permit)
    }

    /// The sequence number that the leader of `t` expects next.
    pub(crate) fn sequence(&self, producer: Producer) -> i32 {
        let known = self.logs.leader(Topic::Data).producers().producer(producer.id);
        known.filter(|known| known.epoch == producer.epoch).map_or(0, |known| known.last_sequence + 1)
    }

    /// The leader of `t` appends the batch that it has verified.
    pub(super) fn append(&mut self, permit: Option<Permit>) {
        if let Some(permit) = permit {
            _ = self.append_numbered(permit, self.sequence(permit.producer()));
        }
    }

    /// [`Cluster::append`] with this sequence number. Returns the offset after the batch.
    pub(crate) fn append_numbered(&mut self, permit: Permit, sequence: i32) -> Result<i64, ResponseError> {
        let mut batch = Batch::new(self.wall(), Some(permit.producer()), Vec::new());
        batch.header.base_sequence = sequence;
        self.logs.append(Topic::Data, batch, Some(permit)).inspect(|_| self.replicate(Topic::Data))
    }

    /// [`Cluster::ask`], after a producer of the older protocol has added the partition.
    pub(super) fn send(&mut self, producer: Producer, topic: Topic) -> Option<Permit> {
        if self.older {
            self.add(producer, topic);
        }
        self.ask(producer, topic)
    }

    /// Writes a record to `t`.
    pub(super) fn write(&mut self, producer: Producer) {
        let permit = self.send(producer, Topic::Data);
        self.append(permit);
    }

    /// A new process opens a transaction in `t`.
    pub(super) fn begin(&mut self) -> Producer {
        let producer = self.start();
        self.write(producer);
        producer
    }

    /// Takes the markers that the coordinator wants delivered.
    pub(crate) fn markers(&mut self) -> Vec<Markers> {
        self.request(TxnRequest::NextMarkers);
        std::mem::take(&mut self.outbox)
    }

    /// A marker reaches a leader. Returns whether it is committed.
    pub(crate) fn mark(&mut self, topic: Topic, marker: TransactionMarker) -> bool {
        let batch = Batch::marker(self.wall(), marker);
        let append = || self.logs.append(topic, batch, None);
        let appended = match topic {
            Topic::Offsets => self.groups.machine.end_transaction(marker.producer.id, marker.commit, append).is_ok(),
            _ => append().is_ok(),
        };
        self.replicate(topic);
        appended && self.held != Some(topic)
    }

    /// Tells the coordinator that a partition has its marker.
    pub(crate) fn report(&mut self, markers: &Markers, topic: Topic) {
        let (id, decision) = (markers.id.clone(), markers.decision);
        self.request(TxnRequest::Marked { id, decision, partitions: vec![topic.name()] });
    }

    /// Takes markers to all their partitions.
    pub(super) fn deliver(&mut self, markers: &Markers) {
        for topic in Topic::ALL {
            if markers.partitions.contains(&topic.name()) && self.mark(topic, markers.marker) {
                self.report(markers, topic);
            }
        }
    }

    /// Completes the decided transactions. Returns their markers, of which a copy may arrive later.
    pub(super) fn complete(&mut self) -> Vec<Markers> {
        let all = self.markers();
        all.iter().for_each(|markers| self.deliver(markers));
        self.pass(0);
        all
    }

    /// Ends a transaction and completes it. Returns the producer afterwards, and the markers.
    pub(super) fn finish(&mut self, producer: Producer, commit: bool) -> (Producer, Vec<Markers>) {
        (self.end(producer, commit), self.complete())
    }

    /// TxnOffsetCommit. A generation other than -1 needs a member, and the group has none.
    pub(super) fn commit_in_transaction(&mut self, producer: Producer, generation: i32, offset: i64) {
        if let Some(permit) = self.send(producer, Topic::Offsets) {
            self.commit_with(permit, generation, offset);
        }
    }

    /// The group coordinator commits the offset that its leader has verified. Returns the response, if it comes at once.
    pub(crate) fn commit_with(
        &mut self,
        permit: Permit,
        generation: i32,
        offset: i64,
    ) -> Option<Result<(), ResponseError>> {
        let (producer, request) = (permit.producer(), commit_request(GROUP, "", generation, 0, offset));
        let (token, ()) = self
            .group_coordinator(self.now, Some(permit))
            .request_with(|c, at, token, fx| c.commit_in_transaction(at, token, &caller(), producer.id, request, fx));
        let GroupResponse::Commit(response) = self.groups.response(token)? else { return None };
        Some(ResponseError::try_from_code(response.topics[0].partitions[0].error_code).map_or(Ok(()), Err))
    }

    /// OffsetCommit.
    pub(super) fn commit_offset(&mut self, offset: i64) {
        self.ask_groups(GroupRequest::Commit(commit_request(GROUP, "", -1, 0, offset)));
    }

    /// OffsetFetch for all partitions.
    pub(crate) fn fetch_offsets(&mut self) {
        let mut request = OffsetFetchRequestGroup::default();
        (request.group_id, request.member_epoch, request.topics) = (text(GROUP).into(), -1, None);
        self.ask_groups(GroupRequest::Fetch(request));
    }

    fn ask_groups(&mut self, request: GroupRequest) {
        self.group_coordinator(self.now, None).request(&caller(), request);
    }

    /// A fetch with `read_committed` arrives at `t`, and gets its response after `meanwhile` has run.
    pub(super) fn read(&mut self, offset: i64, meanwhile: impl FnOnce(&mut Cluster)) {
        let look = self.logs.leader(Topic::Data).look();
        meanwhile(self);
        self.finish_read(offset, &look);
    }

    /// The second half of [`Cluster::read`]. Returns the consumer's position afterwards.
    pub(crate) fn finish_read(&mut self, offset: i64, look: &ReadCommitted) -> i64 {
        let end = self.logs.leader(Topic::Data).stable_bound(look);
        let aborted = self.logs.aborted(Topic::Data, offset, end);
        let fetch = ConsumerFetch { leader_epoch: -1, offset, last_fetched_epoch: -1, any_replica: false };
        if offset < end {
            let read = self.logs.step(Topic::Data, |p, fx| p.read_committed(&fetch, look, end, &aborted, false, fx));
            read.expect("the leader has these records");
        }
        end.max(offset)
    }

    /// The leader of `t` forgets the producers that have been silent for this many ms.
    pub(super) fn forget(&mut self, silence: i64) {
        let since = self.wall() - silence;
        self.logs.step(Topic::Data, |p, fx| p.expire_producers(since, fx));
    }
}
