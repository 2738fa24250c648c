//! A read buffer below rustls, which asks for as little as 4 KiB at a time. It grows with the traffic, and takes no
//! memory while its connection waits.

use std::io;
use std::pin::{Pin, pin};
use std::task::{Context, Poll, ready};

use bytes::{Buf as _, BytesMut};
use tokio::io::{AsyncRead, AsyncReadExt as _, ReadBuf};

const LEAST: usize = 4 << 10;
const MOST: usize = 128 << 10;

pub(crate) struct Buffered<R> {
    from: R,
    unread: BytesMut,
    /// The size of the next read. It shrinks slowly, because each large request ends with a short read.
    size: usize,
}

impl<R> Buffered<R> {
    pub(super) fn new(from: R) -> Buffered<R> {
        Buffered { from, unread: BytesMut::new(), size: LEAST }
    }
}

impl<R: AsyncRead + Unpin> AsyncRead for Buffered<R> {
    fn poll_read(self: Pin<&mut Self>, context: &mut Context<'_>, to: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let this = self.get_mut();
        if this.unread.is_empty() {
            let mut buffer = std::mem::take(&mut this.unread);
            buffer.reserve(this.size);
            let read = ready!(pin!(this.from.read_buf(&mut buffer)).poll(context))?;
            this.size = (2 * read).max(this.size - this.size / 8).clamp(LEAST, MOST);
            this.unread = buffer;
        }
        let length = this.unread.len().min(to.remaining());
        to.put_slice(this.unread.get(..length).unwrap_or_default());
        this.unread.advance(length);
        Poll::Ready(Ok(()))
    }
}

#[cfg(test)]
mod tests {
    use std::task::Waker;

    use tokio::io::AsyncWriteExt as _;

    use super::*;

    #[tokio::test]
    async fn the_buffer_grows_with_the_traffic_and_is_freed_while_nothing_arrives() {
        let sent: Vec<u8> = (0..5 * MOST).map(|nth| (nth % 251) as u8).collect();
        let (mut client, server) = tokio::io::duplex(sent.len());
        client.write_all(&sent).await.unwrap();
        let (mut buffered, mut read) = (Buffered::new(server), vec![0; sent.len()]);
        for piece in read.chunks_mut(LEAST + 1) {
            buffered.read_exact(piece).await.unwrap();
        }
        assert!(read == sent && buffered.size > MOST / 2);
        assert!(pin!(buffered.read_u8()).poll(&mut Context::from_waker(Waker::noop())).is_pending());
        assert!(!buffered.unread.try_reclaim(1));
    }
}
