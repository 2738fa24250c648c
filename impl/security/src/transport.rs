//! The two halves of a connection, with or without TLS. A writer must be flushed.

mod buffered;

use std::io::{self, IoSlice};
use std::pin::Pin;
use std::task::{Context, Poll};

use bellwether_env::net::{OwnedReadHalf, OwnedWriteHalf, TcpStream};
use tokio::io::{AsyncRead, AsyncWrite, Join, ReadBuf, ReadHalf, WriteHalf};
use tokio_rustls::TlsStream;

use buffered::Buffered;

/// A connection below TLS.
pub(crate) type Socket = Join<Buffered<OwnedReadHalf>, OwnedWriteHalf>;

/// The reading half.
pub struct Reader(Half<OwnedReadHalf, ReadHalf<TlsStream<Socket>>>);

/// The writing half.
pub struct Writer(Half<OwnedWriteHalf, WriteHalf<TlsStream<Socket>>>);

enum Half<P, T> {
    Plain(P),
    Tls(T),
}

/// The halves of a connection without TLS.
pub fn plain(stream: TcpStream) -> (Reader, Writer) {
    let (read, write) = stream.into_split();
    (Reader(Half::Plain(read)), Writer(Half::Plain(write)))
}

pub(crate) fn socket(stream: TcpStream) -> Socket {
    let (read, write) = stream.into_split();
    tokio::io::join(Buffered::new(read), write)
}

pub(crate) fn encrypted(stream: impl Into<TlsStream<Socket>>) -> (Reader, Writer) {
    let (read, write) = tokio::io::split(stream.into());
    (Reader(Half::Tls(read)), Writer(Half::Tls(write)))
}

impl AsyncRead for Reader {
    fn poll_read(self: Pin<&mut Self>, context: &mut Context<'_>, to: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        match &mut self.get_mut().0 {
            Half::Plain(read) => Pin::new(read).poll_read(context, to),
            Half::Tls(read) => match Pin::new(read).poll_read(context, to) {
                // Many peers close without TLS's close_notify. Each frame has a length, so a truncated frame is still
                // noticed.
                Poll::Ready(Err(error)) if error.kind() == io::ErrorKind::UnexpectedEof => Poll::Ready(Ok(())),
                outcome => outcome,
            },
        }
    }
}

impl Writer {
    /// The socket, unless the connection is encrypted.
    pub fn plain(&mut self) -> Option<&mut OwnedWriteHalf> {
        if let Half::Plain(write) = &mut self.0 { Some(write) } else { None }
    }
}

macro_rules! on_either {
    ($writer:ident.$method:ident($($argument:expr),*)) => {
        match &mut $writer.get_mut().0 {
            Half::Plain(write) => Pin::new(write).$method($($argument),*),
            Half::Tls(write) => Pin::new(write).$method($($argument),*),
        }
    };
}

impl AsyncWrite for Writer {
    fn poll_write(self: Pin<&mut Self>, context: &mut Context<'_>, from: &[u8]) -> Poll<io::Result<usize>> {
        on_either!(self.poll_write(context, from))
    }

    fn poll_write_vectored(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        from: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        on_either!(self.poll_write_vectored(context, from))
    }

    fn is_write_vectored(&self) -> bool {
        true
    }

    fn poll_flush(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        on_either!(self.poll_flush(context))
    }

    fn poll_shutdown(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        on_either!(self.poll_shutdown(context))
    }
}
