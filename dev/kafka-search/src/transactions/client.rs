//! A transactional producer, which decides its next request from its application's call and its responses.

use bellwether_trace::Producer;
use bellwether_wire::ResponseError;

use super::TOPICS;
use super::kafka::{Api, NO_PRODUCER, Request, Response, is_retriable};
use super::results::Results;
use super::steps::Call;

/// What a producer sends.
#[derive(Clone, Copy)]
pub enum Message {
    Request(Request),
    Produce(Produce),
}

/// A batch of one record.
#[derive(Clone, Copy, Debug)]
pub struct Produce {
    /// The request with which its leader asks the coordinator.
    pub verification: Request,
    pub partition: usize,
    pub sequence: i32,
    /// The number of its transaction in [`Results`].
    pub transaction: usize,
}

pub struct Client {
    id: usize,
    producer: Producer,
    knows_kip_890: bool,
    older: bool,
    sequences: [i32; TOPICS.len()],
    /// The request to the coordinator that has not succeeded yet.
    retry: Option<Request>,
    transaction: Option<Transaction>,
    needs_epoch: bool,
    /// It has had a fatal error.
    stopped: bool,
}

#[derive(Default)]
struct Transaction {
    number: usize,
    added: [bool; TOPICS.len()],
    unacknowledged: [bool; TOPICS.len()],
    must_abort: bool,
}

impl Client {
    pub fn new(id: usize, older: bool) -> Client {
        let (sequences, retry, transaction, stopped) = Default::default();
        let (producer, knows_kip_890) = (NO_PRODUCER, !older);
        Client { id, producer, knows_kip_890, older: true, sequences, retry, transaction, needs_epoch: true, stopped }
    }

    pub fn next(&mut self, call: Call, version: i16, results: &mut Results) -> Option<Message> {
        if self.stopped || self.retry.is_some() {
            return self.retry.map(Message::Request);
        }
        // As the Java client does, it changes to KIP-890 between two transactions, with a new epoch.
        if self.transaction.is_none() && self.older && self.knows_kip_890 && version >= 2 {
            (self.older, self.needs_epoch) = (false, true);
        }
        if call == Call::Init || self.needs_epoch && self.transaction.is_none() {
            return self.send(Api::Init);
        }
        if self.transaction.is_none() && matches!(call, Call::Produce(_)) {
            self.transaction = Some(Transaction { number: results.begin(self.older), ..Transaction::default() });
        }
        let txn = self.transaction.as_mut()?;
        let unacknowledged = txn.unacknowledged.iter().position(|waits| *waits);
        let partition = match (if txn.must_abort { Call::Abort } else { call }, unacknowledged) {
            (Call::Produce(partition), _) | (Call::Commit, Some(partition)) => partition,
            (Call::Commit, None) => {
                results.ask_commit(txn.number);
                return self.send(Api::End { commit: true });
            }
            _ => {
                // After a batch that has failed, the next sequence number is unknown.
                self.needs_epoch = self.older && unacknowledged.is_some();
                return self.send(Api::End { commit: false });
            }
        };
        if self.older && !txn.added[partition] {
            return self.send(Api::Add(partition));
        }
        txn.unacknowledged[partition] = true;
        let (transaction, sequence) = (txn.number, self.sequences[partition]);
        let verification = self.request(if self.older { Api::Verify(partition) } else { Api::Add(partition) });
        Some(Message::Produce(Produce { verification, partition, sequence, transaction }))
    }

    fn request(&self, api: Api) -> Request {
        Request { id: self.id, producer: self.producer, older: self.older, api }
    }

    fn send(&mut self, api: Api) -> Option<Message> {
        self.retry = Some(self.request(api));
        self.retry.map(Message::Request)
    }

    /// Takes the response to its last message.
    pub fn receive(&mut self, message: Message, response: Response, results: &mut Results) {
        if response.is_err_and(is_retriable) {
            return;
        }
        self.retry = None;
        match (message, response, &mut self.transaction) {
            (Message::Produce(batch), Ok(_), Some(txn)) => {
                results.acknowledge(batch);
                txn.unacknowledged[batch.partition] = false;
                self.sequences[batch.partition] += 1;
            }
            (Message::Produce(_), Err(error), Some(txn)) if error != ResponseError::InvalidProducerIdMapping => {
                txn.must_abort = true;
            }
            (Message::Request(Request { api: Api::Add(partition), .. }), Ok(_), Some(txn)) => {
                txn.added[partition] = true;
            }
            (Message::Request(Request { api, .. }), Ok(producer), txn) => {
                if let Some(txn) = txn.take().filter(|_| api == Api::End { commit: true }) {
                    results.confirm_commit(txn.number);
                }
                if producer != NO_PRODUCER {
                    (self.producer, self.sequences, self.needs_epoch) = (producer, Default::default(), false);
                }
            }
            _ => self.stopped = true,
        }
    }
}
