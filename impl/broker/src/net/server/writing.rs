//! The writing half of a connection.

use std::io;

use bellwether_env::net::OwnedWriteHalf;
use bellwether_security::transport;
use bellwether_sync::Charge;
use bytes::Bytes;
use tokio::io::AsyncWrite;

use super::Response;
use super::queue::{Queued, ResponseQueue};
use crate::net::frames::{Active, Pace, write_all, write_with_regions};
use crate::net::limits::Limits;

/// Ready responses are written together, up to about this many bytes.
const GATHER: usize = 256 << 10;

/// Where responses go.
pub(super) trait Outlet: AsyncWrite + Unpin {
    /// The socket, if bytes are written to it without encryption.
    fn socket(&mut self) -> Option<&mut OwnedWriteHalf> {
        None
    }
}

impl Outlet for transport::Writer {
    fn socket(&mut self) -> Option<&mut OwnedWriteHalf> {
        self.plain()
    }
}

pub(super) async fn write_responses<W: Outlet>(
    write: &mut W,
    responses: &ResponseQueue,
    limits: &Limits,
    active: &Active,
) -> io::Result<()> {
    let mut ready = Ready { write, pieces: Vec::new(), held: Vec::new(), size: 0, pace: limits.pace, active };
    while let Some(mut next) = responses.take().await {
        loop {
            let Queued { reply, held } = next;
            let pieces = match reply {
                Response::Now(pieces) => Some(pieces),
                Response::Later(later, _) => {
                    // Responses that are ready must not wait for one that is not.
                    ready.write().await?;
                    let pieces = later.await;
                    responses.ready();
                    pieces
                }
                Response::FromFiles(pieces, regions) => {
                    ready.write().await?;
                    let socket = ready.write.socket().ok_or(io::ErrorKind::Unsupported)?;
                    Box::pin(write_with_regions(socket, &pieces, regions, (limits.pace, active))).await?;
                    Some(Vec::new())
                }
                Response::Nothing => Some(Vec::new()),
                Response::Close => {
                    ready.write().await?;
                    None
                }
            };
            let Some(pieces) = pieces else { return Err(io::Error::other("closed on purpose")) };
            ready.push(pieces, held);
            let Some(more) = responses.take_now() else { break };
            if ready.size >= GATHER {
                ready.write().await?;
            }
            next = more;
        }
        ready.write().await?;
    }
    Ok(())
}

/// Responses to be written together.
struct Ready<'a, W> {
    write: &'a mut W,
    pieces: Vec<Bytes>,
    held: Vec<(Charge, Charge)>,
    size: usize,
    pace: Pace,
    active: &'a Active,
}

impl<W: AsyncWrite + Unpin> Ready<'_, W> {
    fn push(&mut self, pieces: Vec<Bytes>, held: (Charge, Charge)) {
        self.size += pieces.iter().map(Bytes::len).sum::<usize>();
        self.pieces.extend(pieces);
        self.held.push(held);
    }

    async fn write(&mut self) -> io::Result<()> {
        if !self.pieces.is_empty() {
            write_all(self.write, &self.pieces, Some((self.pace, self.active))).await?;
        }
        self.pieces.clear();
        self.held.clear();
        self.size = 0;
        Ok(())
    }
}
