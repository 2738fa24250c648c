//! Follows the metadata log: finds the quorum's leader, and fetches a snapshot and the committed records after it.

use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{Leadership, LogFetch, QuorumReply, QuorumRequest, QuorumResponse, SnapshotDownload, Voters};
use bellwether_env::time;
use bellwether_trace::{LogEnd, NodeId, ReplicaKey};
use bellwether_wire::{ResponseError, batch};

use super::{Metadata, apply};
use crate::config::HostPort;
use crate::net::{Peer, PeerError};
use crate::quorum::wire::Sender;
use crate::quorum::{Outage, ask};

/// The first pause after no controller was found to be the leader. It doubles up to the second value.
const PAUSES: (Duration, Duration) = (Duration::from_millis(5), Duration::from_millis(50));

/// A position in the metadata log.
#[derive(Clone, Default)]
pub(crate) struct Followed {
    /// The offset after the last record.
    pub(crate) end: i64,
    /// The voters according to the records up to there.
    pub(crate) voters: Arc<Voters>,
}

/// How far this process has read the metadata log. The content is in the image.
struct Follower {
    metadata: Arc<Metadata>,
    log: LogEnd,
    /// The latest epoch that is known to have had a leader. The broker never goes back to an earlier leader.
    epoch: i32,
    /// The latest leader that another controller has named, until it has been tried.
    named: Option<HostPort>,
    /// How many controllers were asked since the last response from a leader.
    misses: usize,
    outage: Outage,
}

/// Runs until the broker stops.
pub(crate) async fn follow_metadata(metadata: Arc<Metadata>) {
    let (log, outage) = Default::default();
    let mut follower = Follower { metadata: metadata.clone(), log, epoch: -1, named: None, misses: 0, outage };
    let (node, mut turn, mut reported) = (metadata.runtime.node(), 0, String::new());
    loop {
        let all = metadata.controllers();
        let Some(next) = all.iter().cycle().nth(turn % all.len().max(1)) else { return };
        turn += usize::from(follower.named.is_none());
        let address = follower.named.take().unwrap_or_else(|| next.clone());
        let outcome = follower.follow(&address).await;
        follower.outage.missed(node, &address, outcome.as_ref().err());
        match outcome {
            Err(PeerError::Malformed(why)) if why != reported => {
                tracing::error!(node, %address, why, "cannot follow the metadata log");
                reported = why;
            }
            Err(error) => tracing::debug!(node, %error, "fetching the metadata log"),
            Ok(()) => {}
        }
        metadata.controller.lost();
        follower.misses += 1;
        if let Some(beyond) = follower.misses.checked_sub(all.len() + 1) {
            time::sleep(PAUSES.1.min(PAUSES.0 * (1 << beyond.min(8)))).await;
        }
    }
}

impl Metadata {
    /// The addresses of all known controllers.
    pub(crate) fn controllers(&self) -> Vec<HostPort> {
        let (config, link) = (&self.runtime.config, &self.controller);
        let voters = self.followed.borrow().voters.clone();
        let listener = config.controller_listener().unwrap_or_default();
        let unlisted = voters.iter().filter(|(key, _)| self.configured(key.id).is_none());
        let learned = unlisted.filter_map(|(_, all)| Some(all.get(&listener).or(all.values().next())?.clone().into()));
        let configured = link.voters.iter().map(|voter| &voter.address).chain(&config.bootstrap_servers);
        configured.cloned().chain(learned).collect()
    }

    fn configured(&self, node: NodeId) -> Option<HostPort> {
        self.controller.voters.iter().find(|voter| voter.id == node).map(|voter| voter.address.clone())
    }
}

impl Follower {
    /// Fetches from a controller for as long as it leads.
    async fn follow(&mut self, address: &HostPort) -> Result<(), PeerError> {
        let metadata = self.metadata.clone();
        let peer = metadata.controller.connect(address).await?;
        let replica = ReplicaKey { id: metadata.runtime.node(), directory: 0 };
        // A leader responds to the first fetch at once, even if there are no new records.
        let (mut high_watermark, mut download) = (-1, None::<SnapshotDownload>);
        loop {
            let fetch = QuorumRequest::Fetch(LogFetch { replica, epoch: -1, log: self.log, high_watermark });
            let request = download.as_ref().map_or(fetch, |download| download.request(replica, self.epoch));
            let QuorumResponse { known, answer } = self.ask(&peer, &request).await?;
            if known.epoch < self.epoch || known.leader.is_none() {
                return Ok(());
            }
            self.epoch = known.epoch;
            if answer.is_ok() {
                metadata.controller.found(known.epoch, address);
                self.outage.end();
            }
            match (answer, &mut download) {
                (Ok(QuorumReply::Records { records, high_watermark: committed }), _) => {
                    self.take(&records).map_err(PeerError::Malformed)?;
                    (high_watermark, self.misses) = (committed, 0);
                }
                (Ok(QuorumReply::Snapshot(end)), _) if end.offset > self.log.offset => {
                    download = Some(SnapshotDownload::new(end));
                }
                (Ok(QuorumReply::Chunk { size, bytes }), Some(started)) => {
                    if let Some(snapshot) = started.add(size, &bytes) {
                        let voters = apply::snapshot(&metadata, &snapshot).map_err(PeerError::Malformed)?;
                        self.advance(snapshot.end, Some(voters.unwrap_or_default()));
                        download = None;
                    }
                }
                (Ok(_), _) => {
                    // A committed record cannot vanish.
                    let why = "the controller's metadata log is not the one that this broker has followed";
                    return Err(PeerError::Malformed(why.to_owned()));
                }
                (Err(ResponseError::SnapshotNotFound), Some(_)) => download = None,
                (Err(_), _) => {
                    self.named = self.address_of(known).filter(|named| named != address);
                    return Ok(());
                }
            }
        }
    }

    fn address_of(&self, known: Leadership) -> Option<HostPort> {
        self.metadata.configured(known.leader?).or(known.endpoint.map(HostPort::from))
    }

    async fn ask(&self, peer: &Peer, request: &QuorumRequest) -> Result<QuorumResponse, PeerError> {
        // Send the image's cluster id, not the data directory's: to explain a mismatch, a broker must first read the id
        // from the log.
        let cluster = Some(self.metadata.image.read().cluster_id().to_owned()).filter(|id| !id.is_empty());
        let sender = Sender::of_broker(&self.metadata.runtime.config, cluster);
        // A controller that is stopped, not killed, keeps its connections, so do not wait forever.
        time::timeout(sender.timeout, ask(peer, &sender, request)).await.unwrap_or(Err(PeerError::Lost))
    }

    fn take(&mut self, records: &bytes::Bytes) -> Result<(), String> {
        let batches = batch::split_fetched(records).map_err(|error| error.to_string())?;
        let mut end = self.log;
        for header in batches.iter().map(|batch| &batch.header) {
            if header.base_offset != end.offset {
                return Err(format!("metadata offset {} after {}", header.base_offset, end.offset));
            }
            end = LogEnd { epoch: header.leader_epoch, offset: header.next_offset() };
        }
        if !batches.is_empty() {
            let voters = apply::batches(&self.metadata, &batches)?;
            self.advance(end, voters);
        }
        Ok(())
    }

    /// Notes that the image has the log up to `end`, with the voters if the new records name any.
    fn advance(&mut self, end: LogEnd, voters: Option<Voters>) {
        self.log = end;
        self.metadata.followed.send_modify(|followed| {
            followed.end = end.offset;
            if let Some(voters) = voters {
                followed.voters = Arc::new(voters);
            }
        });
    }
}
