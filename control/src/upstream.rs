//! Connections to a broker in another process, and our own requests to it.

pub(crate) mod frames;

use std::io;
use std::ops::RangeInclusive;
use std::pin::Pin;
use std::task::{Context, Waker};
use std::time::Duration;

use bellwether_broker::HostPort;
use bellwether_security::{ClientSecurity, Connected};
use bellwether_trace::NodeId;
use bellwether_wire::messages::ApiVersionsRequest;
use bellwether_wire::messages::api_versions_response::ApiVersion;
use bellwether_wire::{RequestKind, ResponseKind, api, decode_response, encode_request};
use parking_lot::Mutex;
use tokio::io::{AsyncRead as _, ReadBuf};
use tokio::time::timeout;

use crate::error::Error;
use crate::requests::CONTROL_CLIENT;
use frames::{MAX_RESPONSE, invalid};

/// Time for a broker to accept a connection, or to list the brokers.
const TIMEOUT: Duration = Duration::from_secs(15);
/// Number of unused connections that are kept.
const IDLE: usize = 4;

pub(crate) struct Upstream {
    /// The address that the broker last advertised.
    pub(crate) address: Mutex<HostPort>,
    client_id: &'static str,
    security: ClientSecurity,
    idle: Mutex<Vec<Link>>,
}

struct Link {
    address: HostPort,
    connected: Connected,
    versions: Vec<ApiVersion>,
}

impl Link {
    fn is_usable(&mut self) -> bool {
        let (Connected { halves: (read, _), renew }, context) =
            (&mut self.connected, &mut Context::from_waker(Waker::noop()));
        renew.is_none_or(|renew| bellwether_env::time::now() < renew)
            && Pin::new(read).poll_read(context, &mut ReadBuf::new(&mut [0])).is_pending()
    }
}

impl Upstream {
    pub(crate) fn new(address: HostPort, client_id: &'static str, security: ClientSecurity) -> Upstream {
        Upstream { address: Mutex::new(address), client_id, security, idle: Mutex::default() }
    }

    /// Opens a connection. One on behalf of a client has other `security` than our own requests.
    pub(crate) async fn connect(&self, security: &ClientSecurity) -> Result<Connected, Error> {
        let HostPort { host, port } = self.address.lock().clone();
        let connected = timeout(TIMEOUT, security.connect((&host, port), self.client_id)).await;
        connected.unwrap_or_else(|late| Err(late.into())).map_err(|error| self.unavailable(&error))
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
        let response = call(&mut link.connected, self.client_id, version, request)
            .await
            .map_err(|error| self.unavailable(&error))?;
        let mut idle = self.idle.lock();
        if idle.len() < IDLE {
            idle.push(link);
        }
        Ok(response)
    }

    /// The live brokers of its cluster, sorted by id.
    pub(crate) async fn brokers(&self) -> Result<Vec<(NodeId, HostPort)>, Error> {
        // Versions before 4 cannot forbid the creation of topics, and this request names none.
        let request = bellwether_client::request::metadata_of(&[]).with_allow_auto_topic_creation(true).into();
        let response = timeout(TIMEOUT, self.ask(1..=13, &request)).await;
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
        let usable = |mut link: Link| (link.address == address && link.is_usable()).then_some(link);
        let kept = std::iter::from_fn(|| self.idle.lock().pop()).find_map(usable);
        if let Some(link) = kept {
            return Ok(link);
        }
        let mut connected = self.connect(&self.security).await?;
        let versions = match call(&mut connected, self.client_id, 0, &ApiVersionsRequest::default().into()).await {
            Ok(ResponseKind::ApiVersions(response)) => response.api_keys,
            Ok(_) => Vec::new(),
            Err(error) => return Err(self.unavailable(&error)),
        };
        Ok(Link { address, connected, versions })
    }

    fn unavailable(&self, error: &io::Error) -> Error {
        use io::ErrorKind::{ConnectionAborted, ConnectionReset, UnexpectedEof};
        let why = match error.kind() {
            UnexpectedEof | ConnectionAborted | ConnectionReset if self.client_id == CONTROL_CLIENT => {
                "it closed the connection".to_owned()
            }
            UnexpectedEof | ConnectionAborted | ConnectionReset => {
                "it closed the connection. Does it require TLS or SASL? Give the settings with --command-config"
                    .to_owned()
            }
            _ => error.to_string(),
        };
        Error::Unavailable(format!("cannot reach Kafka at {}: {why}", self.address.lock().to_string().escape_debug()))
    }
}

/// A connection has one request in flight, and is dropped if that fails, so the correlation id can stay the same.
async fn call(
    Connected { halves: (read, write), .. }: &mut Connected,
    client_id: &str,
    version: i16,
    request: &RequestKind,
) -> io::Result<ResponseKind> {
    let key = request.api_key();
    let frame = encode_request(key, version, 0, Some(client_id), None, request).map_err(invalid)?;
    frames::write(write, &[frame]).await?;
    let frame = frames::read(read, MAX_RESPONSE).await?;
    Ok(decode_response(key, version, frame.slice(4..)).map_err(invalid)?.2)
}
