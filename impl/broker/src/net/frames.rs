//! Frames on a socket: size-limited reads and vectored writes, both with timeouts.

use std::future::poll_fn;
use std::io::{self, IoSlice};
use std::ops::RangeInclusive;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bellwether_env::fs::Region;
use bellwether_env::net::OwnedWriteHalf;
use bellwether_env::time::{self, Instant};
use bellwether_sync::Charge;
use bellwether_wire::frame_len;
use bytes::{Bytes, BytesMut};
use memmap2::MmapMut;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};

/// Size of a read, and the part of a frame that is not charged to the node's budget.
const CHUNK: usize = 64 << 10;
/// A frame above this size gets its own memory mapping, once [`CHUNK`] of it has arrived. The system backs the mapping
/// page by page as bytes arrive, and gets the memory back as soon as the frame is dropped. An allocator would keep it
/// for a while.
const LARGE: usize = 2 << 20;
/// A frame with a size in this range gets its own buffer, and so does the next frame, because peers tend to send frames
/// of similar size. Then neither the frame nor the bytes behind it have to be moved to a larger buffer.
const ALONE: RangeInclusive<usize> = CHUNK / 8..=4 * CHUNK;
/// Number of pieces in one vectored write. Linux allows up to 1024.
const PIECES: usize = 64;
/// Minimum rate for a frame or a response, after the grace period of [`Pace`].
const BYTES_PER_SECOND: usize = 1 << 20;

/// Grace period for a peer to finish a frame that it has started, and to read a response.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pace(pub(crate) Duration);

impl Pace {
    fn within(self, bytes: usize) -> Duration {
        self.0.saturating_add(Duration::from_secs((bytes / BYTES_PER_SECOND) as u64))
    }
}

/// The time of the last traffic on a connection, in either direction.
pub(crate) struct Active {
    began: Instant,
    /// In ms since `began`.
    last: AtomicU64,
}

impl Active {
    pub(crate) fn new() -> Active {
        Active { began: time::now(), last: AtomicU64::new(0) }
    }

    fn now(&self) {
        self.last.store(self.began.elapsed().as_millis() as u64, Ordering::Relaxed);
    }

    /// Returns when the connection has been idle for `limit`.
    pub(crate) async fn idle(&self, limit: Option<Duration>) {
        let Some(limit) = limit else { return std::future::pending().await };
        loop {
            let last = self.began + Duration::from_millis(self.last.load(Ordering::Relaxed));
            if last.elapsed() >= limit {
                return;
            }
            time::sleep_until(last + limit).await;
        }
    }
}

/// The records to keep in a log in memory, from a frame with `of` bytes of records. A slice keeps its whole frame
/// alive, or even everything that was read with it, so a small slice is copied.
pub(crate) fn kept(records: Bytes, of: usize) -> Bytes {
    if records.len() < of.max(CHUNK) / 8 { Bytes::copy_from_slice(&records) } else { records }
}

/// Splits a byte stream into frames. A frame is a slice of the read buffer, not a copy.
pub(crate) struct FrameReader<R> {
    from: R,
    buffer: BytesMut,
    large: Option<Large>,
    /// The expected length of the next frame, with its prefix. This is the last frame's length, except that the value
    /// drops by at most an eighth for each frame, because frames that differ by a few bytes tend to alternate.
    last: usize,
    max: usize,
    pace: Option<(Pace, Arc<Active>)>,
}

/// A partly received large frame, without its length prefix.
struct Large {
    frame: MmapMut,
    filled: usize,
}

impl<R: AsyncRead + Unpin> FrameReader<R> {
    pub(crate) fn new(from: R, max: usize) -> FrameReader<R> {
        FrameReader { from, buffer: BytesMut::new(), large: None, last: 0, max, pace: None }
    }

    /// Sets a timeout for finishing a frame.
    pub(crate) fn paced(mut self, pace: Pace, active: Arc<Active>) -> FrameReader<R> {
        self.pace = Some((pace, active));
        self
    }

    /// Changes the size limit of frames.
    pub(crate) fn set_max(&mut self, max: usize) {
        self.max = max;
    }

    /// The next frame without its length prefix, or `None` at a clean end of the stream. After an error the connection
    /// cannot continue. An invalid length is [`io::ErrorKind::InvalidData`], and an end within a frame is another kind
    /// of error.
    pub(crate) async fn next(&mut self) -> io::Result<Option<Bytes>> {
        self.next_charged(None).await
    }

    /// Like `next`, but charges the received part of a large frame to a budget, and pauses reading while that is
    /// exhausted.
    pub(crate) async fn next_charged(&mut self, mut charge: Option<&mut Charge>) -> io::Result<Option<Bytes>> {
        let mut began = None;
        loop {
            let (wanted, arrived) = match (&self.large, self.buffer.first_chunk::<4>()) {
                (Some(large), _) => (4 + large.frame.len(), 4 + large.filled),
                (None, Some(prefix)) => (4 + frame_len(*prefix, self.max).map_err(no_length)?, self.buffer.len()),
                // The length is incomplete.
                (None, None) => (4, self.buffer.len()),
            };
            if let Some(charge) = charge.as_deref_mut()
                && wanted > CHUNK
            {
                charge.set(arrived.min(wanted));
            }
            if arrived >= wanted {
                return Ok(Some(self.take(wanted)));
            }
            if arrived == 0 {
                if !self.fill(wanted).await? {
                    return Ok(None);
                }
                continue;
            }
            let mut began_at = *began.get_or_insert_with(time::now);
            if let Some(charge) = charge.as_deref_mut()
                && arrived > CHUNK
            {
                // Waiting for the budget does not count against the peer.
                let before = time::now();
                charge.room().await;
                began_at += before.elapsed();
                began = Some(began_at);
            }
            let more = match self.pace.as_ref().map(|(pace, _)| *pace) {
                None => self.fill(wanted).await?,
                Some(pace) => match time::timeout_at(began_at + pace.within(wanted), self.fill(wanted)).await {
                    Ok(more) => more?,
                    Err(_) => return Err(late("timed out reading a frame")),
                },
            };
            if !more {
                return Err(io::ErrorKind::UnexpectedEof.into());
            }
        }
    }

    fn take(&mut self, size: usize) -> Bytes {
        self.last = size.max(self.last - self.last / 8);
        match self.large.take() {
            Some(large) => Bytes::from_owner(large.frame),
            None => self.buffer.split_to(size).split_off(4).freeze(),
        }
    }

    /// Reads once, towards a frame of `wanted` bytes with its prefix. Returns false at the end of the stream.
    async fn fill(&mut self, wanted: usize) -> io::Result<bool> {
        if self.large.is_none() && wanted > LARGE && self.buffer.len() >= CHUNK {
            let mut frame = MmapMut::map_anon(wanted - 4)?;
            let begun = self.buffer.split().split_off(4);
            if let Some(place) = frame.get_mut(..begun.len()) {
                place.copy_from_slice(&begun);
            }
            self.large = Some(Large { frame, filled: begun.len() });
        }
        let read = match &mut self.large {
            Some(Large { frame, filled }) => {
                let read = self.from.read(frame.get_mut(*filled..).unwrap_or_default()).await?;
                *filled += read;
                read
            }
            None => {
                if self.buffer.is_empty() {
                    // Reuse the beginning of the buffer, which is likely to be in the processor's cache.
                    let _ = self.buffer.try_reclaim(self.buffer.capacity() + 1);
                }
                let (length, spare) = (self.buffer.len(), self.buffer.capacity() - self.buffer.len());
                let missing = match length {
                    // The length is unknown: assume that of the last frame.
                    0..4 if ALONE.contains(&self.last) => self.last - length,
                    // A claimed length must not cost memory, so reserve only one chunk until part of a large frame has
                    // arrived.
                    _ if wanted > LARGE => CHUNK.saturating_sub(length),
                    _ => wanted.saturating_sub(length),
                };
                if spare < missing {
                    let alone = ALONE.contains(&(length + missing));
                    self.buffer.reserve(if alone { missing } else { missing.max(CHUNK) });
                }
                self.from.read_buf(&mut self.buffer).await?
            }
        };
        if let Some((_, active)) = &self.pace {
            active.now();
        }
        Ok(read > 0)
    }
}

fn no_length(error: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, error)
}

fn late(why: &'static str) -> io::Error {
    crate::warnings::deviation("broker.slow-peers", format_args!("the connection of a slow peer is closed: {why}"));
    io::Error::new(io::ErrorKind::TimedOut, why)
}

/// Writes all pieces in order. With a pace, the peer must read them in time.
pub(crate) async fn write_all<W: AsyncWrite + Unpin>(
    to: &mut W,
    pieces: &[Bytes],
    pace: Option<(Pace, &Active)>,
) -> io::Result<()> {
    let Some((pace, active)) = pace else { return write_pieces(to, pieces, None).await };
    let within = pace.within(pieces.iter().map(Bytes::len).sum());
    let written = time::timeout(within, write_pieces(to, pieces, Some(active))).await;
    written.unwrap_or_else(|_| Err(late("timed out writing a response")))
}

/// Like [`write_all`], with the next region in place of each empty piece.
pub(crate) async fn write_with_regions(
    to: &mut OwnedWriteHalf,
    pieces: &[Bytes],
    regions: Vec<Region>,
    (pace, active): (Pace, &Active),
) -> io::Result<()> {
    let within = pace.within(pieces.iter().map(Bytes::len).chain(regions.iter().map(Region::left)).sum());
    let write = async {
        let mut between = pieces.split(Bytes::is_empty);
        for mut region in regions {
            write_pieces(to, between.next().unwrap_or_default(), Some(active)).await?;
            while region.left() > 0 {
                to.send(&mut region).await?;
                active.now();
            }
        }
        write_pieces(to, between.next().unwrap_or_default(), Some(active)).await
    };
    time::timeout(within, write).await.unwrap_or_else(|_| Err(late("timed out writing a response")))
}

async fn write_pieces<W: AsyncWrite + Unpin>(to: &mut W, pieces: &[Bytes], active: Option<&Active>) -> io::Result<()> {
    // The pieces that are left, and how much of the first has been written.
    let (mut rest, mut done) = (pieces, 0);
    loop {
        while let [first, others @ ..] = rest
            && done >= first.len()
        {
            (rest, done) = (others, done - first.len());
        }
        let [first, others @ ..] = rest else { return to.flush().await };
        // Build the slices for each attempt, so that they take no space in the future's state.
        let write = poll_fn(|context| {
            let mut slices = [IoSlice::new(first.get(done..).unwrap_or_default()); PIECES];
            slices.iter_mut().skip(1).zip(others).for_each(|(slot, piece)| *slot = IoSlice::new(piece));
            Pin::new(&mut *to).poll_write_vectored(context, slices.get(..rest.len()).unwrap_or(&slices))
        });
        match write.await? {
            0 => return Err(io::ErrorKind::WriteZero.into()),
            written => done += written,
        }
        if let Some(active) = active {
            active.now();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::pin::Pin;
    use std::task::{Context, Poll};

    use bellwether_sync::Budget;
    use tokio::io::ReadBuf;

    use super::*;

    #[tokio::test]
    async fn frames_are_reassembled_from_any_chunks() {
        let sizes = [0usize, 1, 70_000, 3, 3_000_000, 5, 2_500_000, 200_000];
        let mut stream = Vec::new();
        for size in sizes {
            stream.extend_from_slice(&(size as i32).to_be_bytes());
            stream.extend((0..size).map(|i| i as u8));
        }
        let (mut client, server) = tokio::io::duplex(777);
        let writer = tokio::spawn(async move {
            let pieces: Vec<Bytes> = stream.chunks(1001).map(Bytes::copy_from_slice).collect();
            write_all(&mut client, &pieces, None).await
        });
        let mut reader = FrameReader::new(server, 3_000_000);
        for size in sizes {
            let frame = reader.next().await.unwrap().unwrap();
            assert!(frame.len() == size && frame.iter().enumerate().all(|(i, b)| *b == i as u8));
        }
        assert!(reader.next().await.unwrap().is_none());
        writer.await.unwrap().unwrap();
    }

    /// A stream that fills every read buffer, and records the buffers' sizes.
    struct Asked(Vec<u8>, Vec<usize>);

    impl AsyncRead for Asked {
        fn poll_read(mut self: Pin<&mut Self>, _: &mut Context<'_>, into: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
            let asked = into.remaining();
            self.1.push(asked);
            let given: Vec<u8> = self.0.drain(..asked).collect();
            into.put_slice(&given);
            Poll::Ready(Ok(()))
        }
    }

    #[tokio::test]
    async fn frames_of_similar_size_get_their_own_buffers() {
        const SIZE: usize = 100_000;
        let frame = [&(SIZE as i32).to_be_bytes()[..], &[0; SIZE]].concat();
        let mut reader = FrameReader::new(Asked(frame.repeat(9), Vec::new()), SIZE);
        let mut kept = Vec::new();
        for _ in 0..6 {
            kept.push(reader.next().await.unwrap().unwrap());
        }
        assert_eq!(reader.from.1.last_chunk(), Some(&[4 + SIZE; 3]), "{:?}", reader.from.1);
    }

    #[tokio::test]
    async fn invalid_lengths_and_truncated_frames_are_errors() {
        for bad in [&(-1i32).to_be_bytes()[..], &101i32.to_be_bytes()[..], &[0, 0, 0, 5, 1, 2], &[0, 0]] {
            assert!(FrameReader::new(bad, 100).next().await.is_err(), "{bad:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn partial_frames_time_out_but_idle_connections_do_not() {
        let pace = Pace(Duration::from_secs(60));
        let (mut client, server) = tokio::io::duplex(1000);
        let mut reader = FrameReader::new(server, 1000).paced(pace, Arc::new(Active::new()));
        let idle = time::timeout(Duration::from_secs(3600), reader.next()).await;
        assert!(idle.is_err(), "no frame has started");
        client.write_all(&[0, 0]).await.unwrap();
        let error = reader.next().await.unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::TimedOut);
    }

    #[tokio::test(start_paused = true)]
    async fn writing_to_a_peer_that_does_not_read_times_out() {
        let (mut server, _client) = tokio::io::duplex(100);
        let pieces = [Bytes::from(vec![0; 60]), Bytes::from(vec![0; 60])];
        let written = write_all(&mut server, &pieces, Some((Pace(Duration::from_secs(60)), &Active::new()))).await;
        assert_eq!(written.unwrap_err().kind(), io::ErrorKind::TimedOut);
    }

    #[tokio::test(start_paused = true)]
    async fn large_frames_proceed_one_at_a_time_when_the_budget_is_exhausted() {
        let budget = Budget::new(100_000, true);
        let pace = Pace(Duration::from_secs(60));
        let mut readers = Vec::new();
        for _ in 0..2 {
            let (mut client, server) = tokio::io::duplex(1 << 20);
            client.write_all(&300_000i32.to_be_bytes()).await.unwrap();
            client.write_all(&[7; 200_000]).await.unwrap();
            readers.push((
                client,
                FrameReader::new(server, 1 << 20).paced(pace, Arc::new(Active::new())),
                budget.charge(),
            ));
        }
        for (_, reader, charge) in &mut readers {
            let wait = time::timeout(Duration::from_secs(30), reader.next_charged(Some(charge))).await;
            assert!(wait.is_err(), "the frame is incomplete");
        }
        assert!((100_000..400_010).contains(&budget.used()), "{}", budget.used());
        for (client, ..) in &mut readers {
            client.write_all(&[7; 100_000]).await.unwrap();
        }
        let (_client, mut second, mut held) = readers.pop().unwrap();
        let (_other, mut first, mut overdrawn) = readers.pop().unwrap();
        let waits = time::timeout(Duration::from_secs(300), second.next_charged(Some(&mut held))).await;
        assert!(waits.is_err(), "waiting for the first frame does not count against this peer");
        let frame = first.next_charged(Some(&mut overdrawn)).await.unwrap().unwrap();
        assert_eq!((frame.len(), overdrawn.bytes()), (300_000, 300_004));
        drop(overdrawn);
        assert_eq!(second.next_charged(Some(&mut held)).await.unwrap().unwrap().len(), 300_000);
        drop(held);
        assert_eq!(budget.used(), 0);
    }
}
