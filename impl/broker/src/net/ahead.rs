//! Decrypts a busy connection on another core. A connection is one task, so it would otherwise take turns between
//! decrypting and handling requests. To the connection, this looks like a larger socket buffer.

use std::io;
use std::mem::replace;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::task::{Context, Poll, Waker, ready};
use std::time::Duration;

use bellwether_env::task;
use bellwether_env::time::{self, Instant};
use bytes::{Buf as _, Bytes, BytesMut};
use tokio::io::{AsyncRead, AsyncReadExt as _, ReadBuf};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};

/// A connection is busy while it brings this much in each [`PERIOD`]. Otherwise a second thread only adds latency.
const BUSY: usize = 2 << 20;
const PERIOD: Duration = Duration::from_millis(50);
/// The size and number of the pieces that may wait for the connection.
const PIECE: usize = 128 << 10;
const PIECES: usize = 6;

/// A reader that a helper thread takes over while it is busy.
pub(super) struct ReadAhead<R> {
    source: Source<R>,
    /// A permit for each helper that may run, if this connection may have one.
    helpers: Option<Arc<Semaphore>>,
    rate: Rate,
}

enum Source<R> {
    Direct(R),
    Helper { piece: Bytes, next: mpsc::Receiver<Handed<R>> },
}

/// What a helper sends. It ends with the reader or with an error.
enum Handed<R> {
    Piece(Bytes),
    Reader(R),
    Error(io::Error),
}

/// Counts bytes, and reads the clock once for every [`BUSY`] of them.
struct Rate {
    since: Instant,
    bytes: usize,
}

impl Rate {
    fn new() -> Rate {
        Rate { since: time::now(), bytes: 0 }
    }

    /// Whether these bytes complete a busy period.
    fn count(&mut self, bytes: usize) -> bool {
        self.bytes += bytes;
        self.bytes >= BUSY && replace(self, Rate::new()).since.elapsed() <= PERIOD
    }
}

/// The permits for a listener's helpers. Each needs a core besides that of its connection.
pub(super) fn helpers() -> Arc<Semaphore> {
    Arc::new(Semaphore::new(task::workers() / 2))
}

impl<R: AsyncRead + Unpin + Send + 'static> ReadAhead<R> {
    pub(super) fn new(reader: R, helpers: Option<Arc<Semaphore>>) -> ReadAhead<R> {
        ReadAhead { source: Source::Direct(reader), helpers, rate: Rate::new() }
    }

    pub(super) fn has_helper(&self) -> bool {
        matches!(self.source, Source::Helper { .. })
    }

    fn hand_over(&mut self) {
        let Some(Ok(permit)) = self.helpers.clone().map(Semaphore::try_acquire_owned) else { return };
        let (to, next) = mpsc::channel(PIECES);
        if let Source::Direct(reader) = replace(&mut self.source, Source::Helper { piece: Bytes::new(), next }) {
            task::spawn_apart(help(reader, to, permit));
        }
    }
}

impl<R: AsyncRead + Unpin + Send + 'static> AsyncRead for ReadAhead<R> {
    fn poll_read(self: Pin<&mut Self>, context: &mut Context<'_>, to: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let this = self.get_mut();
        loop {
            match &mut this.source {
                Source::Direct(reader) => {
                    let before = to.filled().len();
                    ready!(Pin::new(reader).poll_read(context, to))?;
                    if this.helpers.is_some() && this.rate.count(to.filled().len() - before) {
                        this.hand_over();
                    }
                    return Poll::Ready(Ok(()));
                }
                Source::Helper { piece, next } if piece.is_empty() => {
                    match ready!(next.poll_recv(context)).ok_or(io::ErrorKind::BrokenPipe)? {
                        Handed::Piece(bytes) => *piece = bytes,
                        Handed::Reader(reader) => this.source = Source::Direct(reader),
                        Handed::Error(error) => return Poll::Ready(Err(error)),
                    }
                }
                Source::Helper { piece, .. } => {
                    let length = piece.len().min(to.remaining());
                    to.put_slice(piece.get(..length).unwrap_or_default());
                    piece.advance(length);
                    return Poll::Ready(Ok(()));
                }
            }
        }
    }
}

/// Reads until the stream ends or is no longer busy, or its connection is gone.
async fn help<R: AsyncRead + Unpin>(mut reader: R, to: mpsc::Sender<Handed<R>>, _permit: OwnedSemaphorePermit) {
    let mut rate = Rate::new();
    let outcome = loop {
        let mut piece = BytesMut::with_capacity(PIECE);
        let Ok(first) = time::timeout_at(rate.since + PERIOD, reader.read_buf(&mut piece)).await else { break Ok(()) };
        let goes_on = first.and_then(|read| Ok(read > 0 && add_what_has_arrived(&mut reader, &mut piece)?));
        rate.count(piece.len());
        if to.send(Handed::Piece(piece.freeze())).await.is_err() {
            return;
        }
        if !matches!(goes_on, Ok(true)) {
            break goes_on.map(drop);
        }
    };
    let _ = to.send(outcome.map_or_else(Handed::Error, |()| Handed::Reader(reader))).await;
}

/// False at the end of the stream.
fn add_what_has_arrived(reader: &mut (impl AsyncRead + Unpin), piece: &mut BytesMut) -> io::Result<bool> {
    while piece.len() < PIECE {
        match pin!(reader.read_buf(piece)).poll(&mut Context::from_waker(Waker::noop()))? {
            Poll::Ready(0) => return Ok(false),
            Poll::Ready(_) => {}
            Poll::Pending => break,
        }
    }
    Ok(true)
}

#[cfg(test)]
mod tests {
    use tokio::io::AsyncWriteExt as _;

    use super::*;

    /// A reader that has just been handed to the only helper.
    fn helped<R: AsyncRead + Unpin + Send + 'static>(reader: R) -> (ReadAhead<R>, Arc<Semaphore>) {
        let helpers = Arc::new(Semaphore::new(1));
        let mut reader = ReadAhead::new(reader, Some(helpers.clone()));
        reader.hand_over();
        assert!(reader.has_helper());
        (reader, helpers)
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn bytes_keep_their_order_while_helpers_come_and_go() {
        let (mut client, server) = tokio::io::duplex(50_000);
        let (mut reader, helpers) = helped(server);
        let sent: Vec<u8> = (0..3 * BUSY as u32).map(|nth| (nth % 251) as u8).collect();
        let mut read = vec![0; sent.len()];
        for _ in 0..2 {
            tokio::try_join!(client.write_all(&sent), reader.read_exact(&mut read)).unwrap();
            assert!(read == sent);
            // Nothing more arrives, so the helper leaves.
            drop(helpers.acquire().await);
        }
        client.write_all(b"end").await.unwrap();
        drop(client);
        assert_eq!(reader.read_to_end(&mut Vec::new()).await.unwrap(), 3);
    }

    #[tokio::test(start_paused = true)]
    async fn only_a_busy_connection_gets_a_helper_and_only_if_one_is_free() {
        for (pause, free, expected) in [(PERIOD / 8, 1, true), (PERIOD / 2, 1, false), (PERIOD / 8, 0, false)] {
            let mut reader = ReadAhead::new(tokio::io::repeat(7), Some(Arc::new(Semaphore::new(free))));
            for _ in 0..4 {
                time::sleep(pause).await;
                reader.read_exact(&mut vec![0; BUSY / 4]).await.unwrap();
            }
            assert_eq!(reader.has_helper(), expected);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_helper_reads_only_so_far_ahead_and_ends_with_its_connection() {
        let (mut client, server) = tokio::io::duplex(50_000);
        let (reader, helpers) = helped(server);
        assert!(time::timeout(PERIOD / 2, client.write_all(&vec![0; (PIECES + 2) * PIECE])).await.is_err());
        drop(reader);
        drop(helpers.acquire().await);
        assert!(client.write_all(b"late").await.is_err());
    }

    struct Reset;

    impl AsyncRead for Reset {
        fn poll_read(self: Pin<&mut Self>, _: &mut Context<'_>, _: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
            Poll::Ready(Err(io::ErrorKind::ConnectionReset.into()))
        }
    }

    #[tokio::test]
    async fn an_error_comes_after_the_bytes_before_it() {
        let (mut reader, _) = helped(tokio::io::AsyncReadExt::chain(&b"before"[..], Reset));
        let mut read = Vec::new();
        let error = reader.read_to_end(&mut read).await.unwrap_err();
        assert_eq!((&read[..], error.kind()), (&b"before"[..], io::ErrorKind::ConnectionReset));
    }
}
