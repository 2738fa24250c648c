//! A connection to a broker that sends and receives frames.

use std::io;
use std::time::Duration;

use bellwether_client::ClientSecurity;
use bellwether_client::raw::{RawConnection, is_closed};

use crate::host::{self, Call, Queued};
use crate::value::Value;
use crate::{codec, schema};

/// Maximum time to wait for a response from a cluster that we have started.
pub const RESPONSE_TIMEOUT: Duration = Duration::from_secs(60);

/// A connection.
#[derive(Debug)]
pub struct Connection {
    transport: Transport,
    sent: i32,
}

#[derive(Debug)]
enum Transport {
    Real(RawConnection),
    /// The connection's number in the simulation, and the timeout.
    Simulated(usize, Duration),
}

impl Drop for Connection {
    fn drop(&mut self) {
        if let Transport::Simulated(number, _) = self.transport {
            host::queue(Queued::Close(number));
        }
    }
}

impl Connection {
    /// Connects to `host:port`. `timeout` also applies to each response.
    pub fn open(address: &str, security: &ClientSecurity, timeout: Duration) -> io::Result<Connection> {
        let transport = match host::call(|| Call::Connect(address.to_owned())) {
            Some(outcome) => Transport::Simulated(outcome?.connection, timeout),
            None => Transport::Real(RawConnection::secured(address, security, timeout)?),
        };
        Ok(Connection { transport, sent: 0 })
    }

    /// Changes how long to wait for a response.
    pub(crate) fn set_timeout(&mut self, timeout: Duration) -> io::Result<()> {
        match &mut self.transport {
            Transport::Real(raw) => raw.set_timeout(timeout)?,
            Transport::Simulated(_, own) => *own = timeout,
        }
        Ok(())
    }

    /// Sends a request, and returns the correlation id of its response.
    pub fn send(&mut self, key: i16, version: i16, flexible: bool, body: &[u8]) -> io::Result<i32> {
        self.sent += 1;
        let mut frame = key.to_be_bytes().to_vec();
        frame.extend(version.to_be_bytes());
        frame.extend(self.sent.to_be_bytes());
        // The client id, after its length. Some recorded responses contain it.
        frame.extend(b"\0\x07answers");
        frame.extend(flexible.then_some(0));
        frame.extend(body);
        match &mut self.transport {
            Transport::Real(raw) => raw.write_frame(&frame)?,
            Transport::Simulated(number, _) => host::queue(Queued::Write(*number, frame)),
        }
        Ok(self.sent)
    }

    /// Sends a request, and returns its response.
    pub fn ask(&mut self, api: &str, version: i16, body: &Value) -> Result<Value, String> {
        let message =
            |what: &str| schema::messages().get(&format!("{api}{what}")).ok_or_else(|| format!("unknown API {api}"));
        let (request, response) = (message("Request")?, message("Response")?);
        let bytes = codec::encode(request, version, body)?;
        let flexible = request.flexible.contains(&version);
        self.send(request.key, version, flexible, &bytes).map_err(|e| e.to_string())?;
        let frame = self.receive().map_err(|e| e.to_string())?.ok_or("the connection was closed")?.1;
        let tagged = usize::from(flexible && api != "ApiVersions");
        codec::decode(response, version, frame.get(tagged..).unwrap_or_default())
    }

    /// Reads the next response: its correlation id, and the remaining bytes. None if the broker has closed the
    /// connection.
    pub fn receive(&mut self) -> io::Result<Option<(i32, Vec<u8>)>> {
        let frame = match &mut self.transport {
            Transport::Real(raw) => match raw.read_frame() {
                Err(error) if is_closed(&error) => None,
                frame => frame?.map(Vec::from),
            },
            Transport::Simulated(number, timeout) => {
                host::call(|| Call::Read(*number, *timeout)).transpose()?.and_then(|outcome| outcome.frame)
            }
        };
        let Some(frame) = frame else { return Ok(None) };
        let (id, rest) = frame.split_first_chunk().ok_or(io::ErrorKind::InvalidData)?;
        Ok(Some((i32::from_be_bytes(*id), rest.to_vec())))
    }
}
