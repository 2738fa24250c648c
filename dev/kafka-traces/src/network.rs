//! The links between Kafka's nodes. Each goes through a relay on loopback, so that it can be cut.
//!
//! A cut holds the bytes back in both directions, and healing delivers them, as TCP does. So a request can arrive long
//! after its sender has given up.

use std::collections::BTreeSet;
use std::io;
use std::net::SocketAddr;

use bellwether_trace::NodeId;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;

/// A request up to its client id: the length, the API key and version, the correlation id, and the id's length.
const HEADER: usize = 14;

/// The connections of one kind that a node opens.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Link {
    /// A follower's fetches from a leader.
    Replication { follower: NodeId, leader: NodeId },
    /// A node's part in the quorum, including its fetches of the metadata log.
    Metadata(NodeId),
    /// A broker's requests to the controller: heartbeats, AlterPartition, and those that it forwards.
    Controller(NodeId),
}

/// What a relay leads to.
#[derive(Clone, Copy)]
pub enum Listener {
    Broker(NodeId),
    Controller,
}

/// Dropping it closes all relays.
#[derive(Default)]
pub struct Network {
    cuts: watch::Sender<BTreeSet<Link>>,
    relays: JoinSet<()>,
}

impl Network {
    /// Starts a relay to a listener, and returns the relay's address.
    pub async fn relay(&mut self, listener: Listener, target: SocketAddr) -> io::Result<SocketAddr> {
        let socket = TcpListener::bind("127.0.0.1:0").await?;
        let (address, cuts) = (socket.local_addr()?, self.cuts.subscribe());
        self.relays.spawn(async move {
            let mut connections = JoinSet::new();
            while let Ok((from, _)) = socket.accept().await {
                // An error only closes the connection, which Kafka opens again.
                connections.spawn(serve(from, listener, target, cuts.clone()));
                while connections.try_join_next().is_some() {}
            }
        });
        Ok(address)
    }

    pub fn cut(&self, link: Link) {
        self.cuts.send_modify(|cuts| _ = cuts.insert(link));
    }

    pub fn is_cut(&self, link: Link) -> bool {
        self.cuts.borrow().contains(&link)
    }

    pub fn heal(&self, link: Link) {
        self.cuts.send_modify(|cuts| _ = cuts.remove(&link));
    }

    pub fn heal_all(&self) {
        self.cuts.send_modify(BTreeSet::clear);
    }
}

async fn serve(
    mut from: TcpStream,
    listener: Listener,
    target: SocketAddr,
    cuts: watch::Receiver<BTreeSet<Link>>,
) -> io::Result<()> {
    let mut start = vec![0; HEADER];
    from.read_exact(&mut start).await?;
    let length = i16::from_be_bytes([start[HEADER - 2], start[HEADER - 1]]);
    start.resize(HEADER + usize::try_from(length).unwrap_or(0), 0);
    from.read_exact(&mut start[HEADER..]).await?;
    let link = link_of(listener, &String::from_utf8_lossy(&start[HEADER..]));
    let to = TcpStream::connect(target).await?;
    from.set_nodelay(true)?;
    to.set_nodelay(true)?;
    let ((from_read, from_write), (to_read, mut to_write)) = (from.into_split(), to.into_split());
    // The rest of the first request is still subject to a cut.
    to_write.write_all(&start).await?;
    let (sent, received) =
        tokio::join!(forward(from_read, to_write, link, cuts.clone()), forward(to_read, from_write, link, cuts));
    sent.and(received)
}

/// Kafka's nodes have their id in the client id: `broker-2-fetcher-0`, `raft-client-2`, or only `2`.
fn link_of(listener: Listener, client_id: &str) -> Option<Link> {
    let node = client_id.split('-').find_map(|word| word.parse().ok())?;
    Some(match listener {
        Listener::Broker(leader) => Link::Replication { follower: node, leader },
        Listener::Controller if client_id.starts_with("raft-client") => Link::Metadata(node),
        Listener::Controller => Link::Controller(node),
    })
}

/// Ends at the end of the stream. Dropping `to` passes that end on.
async fn forward(
    mut from: OwnedReadHalf,
    mut to: OwnedWriteHalf,
    link: Option<Link>,
    mut cuts: watch::Receiver<BTreeSet<Link>>,
) -> io::Result<()> {
    let mut buffer = vec![0; 64 << 10];
    loop {
        let read = from.read(&mut buffer).await?;
        cuts.wait_for(|cuts| link.is_none_or(|link| !cuts.contains(&link))).await.map_err(io::Error::other)?;
        if read == 0 {
            return Ok(());
        }
        to.write_all(&buffer[..read]).await?;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_client_id_names_the_link() {
        let to_3 = Link::Replication { follower: 12, leader: 3 };
        assert_eq!(link_of(Listener::Broker(3), "broker-12-fetcher-0"), Some(to_3));
        assert_eq!(link_of(Listener::Controller, "raft-client-2"), Some(Link::Metadata(2)));
        assert_eq!(link_of(Listener::Controller, "2"), Some(Link::Controller(2)));
        assert_eq!(link_of(Listener::Controller, "admin"), None);
    }
}
