//! Connections to a broker in another process, and our own requests to it.

use std::io;
use std::ops::RangeInclusive;
use std::time::Duration;

use bellwether_broker::HostPort;
use bellwether_trace::NodeId;
use bellwether_wire::messages::api_versions_response::ApiVersion;
use bellwether_wire::messages::{ApiVersionsRequest, MetadataRequest};
use bellwether_wire::{RequestKind, ResponseKind, api, decode_response, encode_request};
use parking_lot::Mutex;
use tokio::net::TcpStream;
use tokio::time::timeout;

use crate::Error;
use crate::frames::{self, MAX_RESPONSE, invalid};
use crate::requests::CONTROL_CLIENT;

/// Time for a broker to accept a connection, or to list the brokers.
const PATIENCE: Duration = Duration::from_secs(15);
/// Number of unused connections that are kept.
const IDLE: usize = 4;

pub(crate) struct Upstream {
    /// The address that the broker last advertised.
    pub(crate) address: Mutex<HostPort>,
    client_id: &'static str,
    idle: Mutex<Vec<Link>>,
}

struct Link {
    address: HostPort,
    stream: TcpStream,
    versions: Vec<ApiVersion>,
}

impl Upstream {
    pub(crate) fn new(address: HostPort, client_id: &'static str) -> Upstream {
        Upstream { address: Mutex::new(address), client_id, idle: Mutex::default() }
    }

    pub(crate) async fn connect(&self) -> Result<TcpStream, Error> {
        let HostPort { host, port } = self.address.lock().clone();
        let connect = async {
            let stream = timeout(PATIENCE, TcpStream::connect((host, port))).await??;
            stream.set_nodelay(true).map(|()| stream)
        };
        connect.await.map_err(|error| self.unavailable(&error))
    }

    /// Sends a request in the highest of these versions that both sides know.
    pub(crate) async fn ask(
        &self,
        versions: RangeInclusive<i16>,
        request: &RequestKind,
    ) -> Result<ResponseKind, Error> {
        let (mut link, key) = (self.link().await?, request.api_key());
        let theirs = link.versions.iter().find(|range| range.api_key == key as i16);
        let mut theirs = theirs.into_iter().flat_map(|range| range.min_version..=range.max_version);
        let Some(version) = theirs.rfind(|version| versions.contains(version) && api::served(key, *version)) else {
            let (address, first, last) = (link.address, versions.start(), versions.end());
            return Err(Error::Refused(format!(
                "Kafka at {address} does not support {key:?} in versions {first} to {last}"
            )));
        };
        let response =
            call(&mut link.stream, self.client_id, version, request).await.map_err(|error| self.unavailable(&error))?;
        let mut idle = self.idle.lock();
        if idle.len() < IDLE {
            idle.push(link);
        }
        Ok(response)
    }

    /// The live brokers of its cluster, sorted by id.
    pub(crate) async fn brokers(&self) -> Result<Vec<(NodeId, HostPort)>, Error> {
        let request = MetadataRequest::default().with_topics(Some(Vec::new())).into();
        let response = timeout(PATIENCE, self.ask(1..=13, &request)).await;
        let mut brokers = Vec::new();
        if let ResponseKind::Metadata(metadata) = response.map_err(|late| self.unavailable(&late.into()))?? {
            brokers.extend(metadata.brokers.iter().filter_map(|one| {
                Some((one.node_id.0, HostPort { host: one.host.to_string(), port: one.port.try_into().ok()? }))
            }));
        }
        brokers.sort_by_key(|(id, _)| *id);
        if brokers.is_empty() { Err(self.unavailable(&invalid("it lists no brokers yet"))) } else { Ok(brokers) }
    }

    async fn link(&self) -> Result<Link, Error> {
        let address = self.address.lock().clone();
        let is_open =
            |link: &Link| link.stream.try_read(&mut [0]).is_err_and(|e| e.kind() == io::ErrorKind::WouldBlock);
        let kept = std::iter::from_fn(|| self.idle.lock().pop()).find(|link| link.address == address && is_open(link));
        if let Some(link) = kept {
            return Ok(link);
        }
        let mut stream = self.connect().await?;
        let versions = match call(&mut stream, self.client_id, 0, &ApiVersionsRequest::default().into()).await {
            Ok(ResponseKind::ApiVersions(response)) => response.api_keys,
            Ok(_) => Vec::new(),
            Err(error) => return Err(self.unavailable(&error)),
        };
        Ok(Link { address, stream, versions })
    }

    fn unavailable(&self, error: &io::Error) -> Error {
        let why = match error.kind() {
            io::ErrorKind::UnexpectedEof | io::ErrorKind::ConnectionReset if self.client_id == CONTROL_CLIENT => {
                "it closed the connection".to_owned()
            }
            io::ErrorKind::UnexpectedEof | io::ErrorKind::ConnectionReset => {
                "it closed the connection. Does it require TLS or SASL? The proxy supports only PLAINTEXT".to_owned()
            }
            _ => error.to_string(),
        };
        Error::Unavailable(format!("cannot reach Kafka at {}: {why}", self.address.lock().to_string().escape_debug()))
    }
}

/// A connection has one request in flight, and is dropped if that fails, so the correlation id can stay the same.
async fn call(
    stream: &mut TcpStream,
    client_id: &str,
    version: i16,
    request: &RequestKind,
) -> io::Result<ResponseKind> {
    let key = request.api_key();
    let frame = encode_request(key, version, 0, Some(client_id), None, request).map_err(invalid)?;
    frames::write(stream, &[frame]).await?;
    let frame = frames::read(stream, MAX_RESPONSE).await?;
    Ok(decode_response(key, version, frame.slice(4..)).map_err(invalid)?.2)
}
