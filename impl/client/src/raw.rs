//! A connection that sends exactly the bytes, frames or requests that it is given, for tests of what a broker does with
//! them. It blocks, uses the real network, and never retries.

use std::collections::VecDeque;
use std::io::{self, ErrorKind, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream, ToSocketAddrs};
use std::sync::mpsc;
use std::time::{Duration, Instant};

use bellwether_security::{ClientSecurity, Protocol};
use bellwether_wire::{ApiKey, RequestKind, ResponseKind, decode_response, encode_request};
use bytes::Bytes;
use tokio::io::AsyncWriteExt as _;

use crate::host_and_port;

/// One end of a TCP connection. [`Read`] and [`Write`] give its bytes.
#[derive(Debug)]
pub struct RawConnection {
    stream: TcpStream,
    sent: i32,
    /// The correlation id, API and version of each request without a response so far, oldest first.
    unanswered: VecDeque<(i32, ApiKey, i16)>,
}

/// The contents of a frame, with their length in front.
pub fn framed(contents: &[u8]) -> Bytes {
    [&(contents.len() as u32).to_be_bytes(), contents].concat().into()
}

impl RawConnection {
    /// Connects. This and each later read or write fails if it makes no progress within `timeout`.
    pub fn connect(address: impl ToSocketAddrs, timeout: Duration) -> io::Result<RawConnection> {
        let mut stream = Err(io::Error::other("the name has no address"));
        for address in address.to_socket_addrs()? {
            stream = stream.or_else(|_| TcpStream::connect_timeout(&address, timeout));
        }
        let connection = RawConnection::from(stream?);
        connection.stream.set_nodelay(true)?;
        connection.set_timeout(timeout)?;
        Ok(connection)
    }

    /// Like [`RawConnection::connect`], with TLS or SASL. A thread relays the bytes, so a reset looks like a plain
    /// close.
    pub fn secured(address: &str, security: &ClientSecurity, timeout: Duration) -> io::Result<RawConnection> {
        if security.protocol() == Protocol::default() {
            return RawConnection::connect(address, timeout);
        }
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let connection = RawConnection::connect(listener.local_addr()?, timeout)?;
        let (inner, peer) = listener.accept()?;
        if peer != connection.stream.local_addr()? {
            return Err(io::Error::other("another program has connected to the relay"));
        }
        let (address, security, (connected, outcome)) = (address.to_owned(), security.clone(), mpsc::channel());
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        std::thread::Builder::new().spawn(move || {
            let relayed = runtime.block_on(relay(inner, &address, &security, &connected));
            let _ = connected.send(relayed);
        })?;
        outcome.recv_timeout(timeout).map_err(|_| ErrorKind::TimedOut)?.map(|()| connection)
    }

    /// Changes the time limit of each read and write. It must not be zero.
    pub fn set_timeout(&self, timeout: Duration) -> io::Result<()> {
        self.stream.set_read_timeout(Some(timeout))?;
        self.stream.set_write_timeout(Some(timeout))
    }

    /// Writes a frame with these contents.
    pub fn write_frame(&mut self, contents: &[u8]) -> io::Result<()> {
        self.write_all(&framed(contents))
    }

    /// The contents of the next frame, or `None` if the connection ends instead. A frame that is cut short is an error.
    pub fn read_frame(&mut self) -> io::Result<Option<Bytes>> {
        let mut prefix = [0; 4];
        match self.read_exact(&mut prefix) {
            Err(error) if is_closed(&error) => return Ok(None),
            outcome => outcome?,
        }
        // The length may be wrong, so memory is allocated only as bytes arrive.
        let (length, mut contents) = (u64::from(u32::from_be_bytes(prefix)), Vec::new());
        if (self.take(length).read_to_end(&mut contents)? as u64) < length {
            return Err(ErrorKind::UnexpectedEof.into());
        }
        Ok(Some(contents.into()))
    }

    /// Sends these requests, each with its version, in one write.
    pub fn send(&mut self, requests: impl IntoIterator<Item = (i16, RequestKind)>) -> io::Result<()> {
        let mut frames = Vec::new();
        for (version, body) in requests {
            let frame = encode_request(body.api_key(), version, self.sent, Some("test"), None, &body);
            frames.extend(frame.map_err(io::Error::other)?);
            self.unanswered.push_back((self.sent, body.api_key(), version));
            self.sent += 1;
        }
        self.write_all(&frames)
    }

    /// The response to the oldest unanswered request, or `None` if the connection ends instead. Any other frame is an
    /// error.
    pub fn receive(&mut self) -> io::Result<Option<ResponseKind>> {
        let Some(frame) = self.read_frame()? else { return Ok(None) };
        let (wanted, api, version) = self.unanswered.pop_front().ok_or(io::Error::other("nothing was asked"))?;
        match decode_response(api, version, frame).map_err(io::Error::other)? {
            (id, _, body) if id == wanted => Ok(Some(body)),
            (id, ..) => Err(io::Error::other(format!("a response to request {id}, not to {wanted}"))),
        }
    }

    /// Sends one request. Returns its response, or `None` if the connection ends instead.
    pub fn call(&mut self, version: i16, request: impl Into<RequestKind>) -> io::Result<Option<ResponseKind>> {
        match self.send([(version, request.into())]) {
            Err(error) if is_closed(&error) => Ok(None),
            sent => sent.and_then(|()| self.receive()),
        }
    }

    /// Whether the connection is open, and nothing is there to read.
    pub fn is_silent(&self) -> io::Result<bool> {
        self.stream.set_nonblocking(true)?;
        let silent = self.stream.peek(&mut [0]).is_err_and(|error| error.kind() == ErrorKind::WouldBlock);
        self.stream.set_nonblocking(false)?;
        Ok(silent)
    }

    /// Tells the peer that nothing more will be written.
    pub fn close_write(&self) -> io::Result<()> {
        self.stream.shutdown(Shutdown::Write)
    }

    /// Discards what arrives until the connection ends, and returns the number of bytes. Fails if it is still open
    /// after this time.
    pub fn wait_closed(&mut self, within: Duration) -> io::Result<usize> {
        let (deadline, timeout) = (Instant::now() + within, self.stream.read_timeout()?);
        let (mut bytes, mut count) = ([0; 1 << 14], 0);
        let outcome = loop {
            let left = deadline.saturating_duration_since(Instant::now());
            if left.is_zero() {
                break Err(ErrorKind::TimedOut.into());
            }
            unless_shut_down(self.stream.set_read_timeout(Some(left)))?;
            match self.read(&mut bytes) {
                Ok(0) => break Ok(count),
                Ok(read) => count += read,
                Err(error) if is_closed(&error) => break Ok(count),
                Err(error) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::Interrupted) => {}
                Err(error) => break Err(error),
            }
        };
        unless_shut_down(self.stream.set_read_timeout(timeout))?;
        outcome
    }
}

/// macOS refuses options with EINVAL once both directions of a socket have ended. A read then returns at once.
fn unless_shut_down(set: io::Result<()>) -> io::Result<()> {
    set.or_else(|error| if error.kind() == ErrorKind::InvalidInput { Ok(()) } else { Err(error) })
}

/// Connects to `address`, signals success on `connected`, and copies bytes until the broker closes the connection.
async fn relay(
    inner: TcpStream,
    address: &str,
    security: &ClientSecurity,
    connected: &mpsc::Sender<io::Result<()>>,
) -> io::Result<()> {
    inner.set_nonblocking(true)?;
    inner.set_nodelay(true)?;
    let (mut requests, mut responses) = tokio::net::TcpStream::from_std(inner)?.into_split();
    let (mut read, mut write) =
        security.connect(host_and_port(address).map_err(io::Error::other)?, "test").await?.halves;
    let _ = connected.send(Ok(()));
    tokio::spawn(async move {
        let _ = tokio::io::copy(&mut requests, &mut write).await;
        write.shutdown().await
    });
    tokio::io::copy(&mut read, &mut responses).await.map(drop)
}

/// Whether this error of a read or a write means that the peer has closed the connection.
pub fn is_closed(error: &io::Error) -> bool {
    use ErrorKind::{BrokenPipe, ConnectionAborted, ConnectionReset, UnexpectedEof};
    matches!(error.kind(), BrokenPipe | ConnectionAborted | ConnectionReset | UnexpectedEof)
}

/// Wraps a connection that a mock server has accepted.
impl From<TcpStream> for RawConnection {
    fn from(stream: TcpStream) -> RawConnection {
        RawConnection { stream, sent: 0, unanswered: VecDeque::new() }
    }
}

impl Read for RawConnection {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        self.stream.read(bytes)
    }
}

impl Write for RawConnection {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.stream.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.stream.flush()
    }
}

#[cfg(test)]
mod tests {
    use bellwether_wire::encode_response;
    use bellwether_wire::messages::{ApiVersionsRequest, ApiVersionsResponse};

    use super::*;

    const TIMEOUT: Duration = Duration::from_secs(60);

    fn pair() -> (RawConnection, RawConnection) {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let client = RawConnection::connect(listener.local_addr().unwrap(), TIMEOUT).unwrap();
        (client, listener.accept().unwrap().0.into())
    }

    #[test]
    fn silence_a_close_and_half_a_frame_are_told_apart() {
        let (mut client, mut server) = pair();
        assert!(client.is_silent().unwrap() && client.wait_closed(Duration::from_millis(10)).is_err());
        server.write_frame(b"whole").unwrap();
        server.write_all(&framed(b"half")[..6]).unwrap();
        server.close_write().unwrap();
        assert_eq!(client.read_frame().unwrap().unwrap(), "whole");
        assert_eq!(client.read_frame().unwrap_err().kind(), ErrorKind::UnexpectedEof);
        assert!(!client.is_silent().unwrap() && client.read_frame().unwrap().is_none());
        client.write_frame(b"unread").unwrap();
        client.close_write().unwrap();
        assert_eq!(server.wait_closed(TIMEOUT).unwrap(), 10);
    }

    #[test]
    fn a_response_out_of_order_is_an_error() {
        let (mut client, mut server) = pair();
        client.send(vec![(0, ApiVersionsRequest::default().into()); 3]).unwrap();
        for id in [0, 2] {
            let response = encode_response(ApiKey::ApiVersions, 0, id, None, &ApiVersionsResponse::default().into());
            server.write_all(&response.unwrap()).unwrap();
        }
        assert!(client.receive().unwrap().is_some());
        assert_eq!(client.receive().unwrap_err().to_string(), "a response to request 2, not to 1");
    }
}
