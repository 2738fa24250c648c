//! A blocking connection: the load generator has one thread for each, and nothing between it and the socket.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use bellwether_wire::{ApiKey, RequestKind, ResponseKind, decode_response, encode_request};
use bytes::Bytes;

use crate::tls;

/// Timeout for a response.
const TIMEOUT: Duration = Duration::from_secs(20);
/// Size of a read from the socket.
const CHUNK: usize = 256 << 10;

/// A connection to one broker.
pub(crate) struct Connection {
    read: Box<dyn Read + Send>,
    write: Writer,
    buffer: Vec<u8>,
    /// The part of the buffer that was received but not yet returned.
    filled: std::ops::Range<usize>,
    next_id: i32,
}

/// The writing end of a connection.
pub(crate) type Writer = Arc<Mutex<dyn Write + Send>>;

/// Writes a whole frame.
pub(crate) fn send(writer: &Writer, frame: &[u8]) -> std::io::Result<()> {
    writer.lock().unwrap_or_else(PoisonError::into_inner).write_all(frame)
}

/// A request whose response has not been read yet.
pub(crate) struct Pending {
    api: ApiKey,
    version: i16,
    id: i32,
}

impl Connection {
    /// Connects.
    pub(crate) fn open(address: &str) -> anyhow::Result<Connection> {
        let with = |read, write| Connection { read, write, buffer: vec![0; CHUNK], filled: 0..0, next_id: 0 };
        if let Some(stream) = tls::Stream::open(address, TIMEOUT).with_context(|| address.to_string())? {
            return Ok(with(Box::new(stream.clone()), Arc::new(Mutex::new(stream))));
        }
        let stream = TcpStream::connect(address).with_context(|| address.to_string())?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(TIMEOUT))?;
        stream.set_write_timeout(Some(TIMEOUT))?;
        Ok(with(Box::new(stream.try_clone()?), Arc::new(Mutex::new(stream))))
    }

    /// Another handle of the same connection, for a thread that only writes.
    pub(crate) fn writer(&self) -> Writer {
        self.write.clone()
    }

    /// Writes a whole frame.
    pub(crate) fn send(&mut self, frame: &[u8]) -> anyhow::Result<()> {
        Ok(send(&self.write, frame)?)
    }

    /// The next frame, without its length.
    pub(crate) fn receive(&mut self) -> anyhow::Result<&[u8]> {
        let length = loop {
            if let Some(prefix) = self.buffer.get(self.filled.clone()).and_then(|b| b.first_chunk::<4>()) {
                break usize::try_from(i32::from_be_bytes(*prefix)).context("a negative frame length")?;
            }
            self.fill(4)?;
        };
        ensure!(length <= 1 << 28, "a frame of {length} bytes");
        while self.filled.len() < 4 + length {
            self.fill(4 + length)?;
        }
        let frame = self.filled.start + 4..self.filled.start + 4 + length;
        self.filled.start = frame.end;
        self.buffer.get(frame).context("a frame outside of the buffer")
    }

    fn fill(&mut self, wanted: usize) -> anyhow::Result<()> {
        if self.filled.is_empty() {
            self.filled = 0..0;
        }
        if self.filled.start + wanted > self.buffer.len() {
            self.buffer.copy_within(self.filled.clone(), 0);
            self.filled = 0..self.filled.len();
        }
        if self.buffer.len() < wanted {
            self.buffer.resize(wanted.next_power_of_two(), 0);
        }
        let free = self.buffer.get_mut(self.filled.end..).unwrap_or_default();
        match self.read.read(free)? {
            0 => bail!("the connection was closed"),
            n => self.filled.end += n,
        }
        Ok(())
    }

    /// Sends a request in this version and returns its response. Skips unexpected responses, which the mock cluster
    /// sends for Produce requests with acks=0.
    pub(crate) fn call(&mut self, version: i16, body: impl Into<RequestKind>) -> anyhow::Result<ResponseKind> {
        let pending = self.request(version, body)?;
        self.response(pending)
    }

    /// The first half of [`Connection::call`], for requests to several brokers at once.
    pub(crate) fn request(&mut self, version: i16, body: impl Into<RequestKind>) -> anyhow::Result<Pending> {
        let body = body.into();
        // Use correlation ids far above those of the load's requests.
        self.next_id = self.next_id.max(1 << 30) + 1;
        let (api, id) = (body.api_key(), self.next_id);
        let frame = encode_request(api, version, id, Some("bench"), None, &body)?;
        self.send(&frame)?;
        Ok(Pending { api, version, id })
    }

    /// Waits for the response to a request.
    pub(crate) fn response(&mut self, Pending { api, version, id }: Pending) -> anyhow::Result<ResponseKind> {
        loop {
            let frame = self.receive()?;
            if correlation_id(frame) == Some(id) {
                let (_, _, body) = decode_response(api, version, Bytes::copy_from_slice(frame))?;
                return Ok(body);
            }
        }
    }
}

/// The correlation id of a response.
pub(crate) fn correlation_id(frame: &[u8]) -> Option<i32> {
    frame.first_chunk::<4>().map(|id| i32::from_be_bytes(*id))
}
