//! Frames on the sockets of the proxy, and on those to brokers in other processes.

use std::io::{self, IoSlice};
use std::time::Duration;

use bellwether_wire::frame_len;
use bytes::Bytes;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::time::timeout;

/// Maximum size of a response. The first bytes of TLS and of HTTP, read as a length, are above it.
pub(crate) const MAX_RESPONSE: usize = 256 << 20;
/// The most bytes that are allocated for a frame on the basis of its length prefix, before its contents arrive.
const RESERVED: usize = 8 << 20;
/// The time limit for the rest of a frame, once its length prefix has arrived.
const FRAME_TIME: Duration = Duration::from_secs(120);

/// The next frame with its length prefix. A length above `max` is [`io::ErrorKind::InvalidData`].
pub(crate) async fn read(from: &mut (impl AsyncRead + Unpin), max: usize) -> io::Result<Bytes> {
    let mut prefix = [0; 4];
    from.read_exact(&mut prefix).await?;
    let length = frame_len(prefix, max).map_err(|error| match prefix {
        // The start of a TLS alert or handshake record.
        [21 | 22, 3, ..] => {
            invalid("it uses TLS. For that, a cluster needs --command-config, and clients need --test-certificates")
        }
        _ => invalid(format!("it does not seem to speak Kafka's protocol: {error} (the limit is {max})")),
    })?;
    let mut frame = Vec::with_capacity(4 + length.min(RESERVED));
    frame.extend(prefix);
    if timeout(FRAME_TIME, from.take(length as u64).read_to_end(&mut frame)).await?? < length {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    Ok(frame.into())
}

pub(crate) async fn write(to: &mut (impl AsyncWrite + Unpin), pieces: &[Bytes]) -> io::Result<()> {
    let mut slices: Vec<_> = pieces.iter().map(|piece| IoSlice::new(piece)).collect();
    let mut rest = slices.as_mut_slice();
    while !rest.is_empty() {
        match to.write_vectored(rest).await? {
            0 => return Err(io::ErrorKind::WriteZero.into()),
            written => IoSlice::advance_slices(&mut rest, written),
        }
    }
    to.flush().await
}

/// An error for input that breaks the protocol.
pub(crate) fn invalid(why: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, why)
}
