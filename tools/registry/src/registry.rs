//! Carries out a request: reads the topic, calls the route, and writes the route's records.

use std::sync::Arc;
use std::time::Duration;

use bellwether_client::Client;
use bellwether_env::random;
use bellwether_env::task::{self, Boxed};
use bellwether_env::time::{self, Instant};
use parking_lot::Mutex;

use crate::cluster::Cluster;
use crate::decoder::Decoder;
use crate::draft::Draft;
use crate::error::{Code, Error};
use crate::record::Record;
use crate::routes::{Call, Reply, Request};
use crate::settings::Settings;
use crate::state::{ALL_CONTEXTS, State};
use crate::topic::{Cursor, Failure, Topic};

/// The media type of all responses.
pub const CONTENT_TYPE: &str = "application/vnd.schemaregistry.v1+json";
/// The bytes that a request's body may have. The HTTP server enforces this.
pub const MAX_BODY: usize = 4 << 20;

/// How long a request is retried. That is enough for a failover with Kafka's default timeouts.
const RETRY_FOR: Duration = Duration::from_secs(15);
const MAX_BACKOFF: Duration = Duration::from_millis(100);
/// An error's message may quote the request, and is cut off after this many characters.
const MAX_MESSAGE: usize = 8000;

/// A Schema Registry.
pub struct Registry {
    topic: Topic,
    settings: Settings,
    /// `None` until the topic has been read once.
    snapshot: Mutex<Option<Snapshot>>,
    /// Lets this registry's writes take turns. They would be safe without it, but all except one would start again.
    writing: tokio::sync::Mutex<()>,
}

/// The state at one offset of the topic.
#[derive(Clone, Default)]
struct Snapshot {
    state: Arc<State>,
    /// `None` if the topic does not exist.
    end: Option<Cursor>,
}

/// An HTTP response.
#[derive(Clone, Debug)]
pub struct Response {
    /// The status code.
    pub status: u16,
    /// JSON, or the text of a schema.
    pub body: String,
}

impl Response {
    /// An error in the API's format. The first three digits of the code are the status.
    pub fn error(code: u32, message: &str) -> Response {
        let status = code.to_string().get(..3).and_then(|digits| digits.parse().ok()).unwrap_or(500);
        let message: String = message.chars().take(MAX_MESSAGE).collect();
        Response { status, body: serde_json::json!({"error_code": code, "message": message}).to_string() }
    }
}

impl Registry {
    /// Sends nothing yet. The first write creates the topic.
    pub fn new(cluster: Arc<dyn Cluster>, settings: Settings) -> Registry {
        let topic = Topic::new(cluster, settings.topic());
        Registry { topic, settings, snapshot: Mutex::default(), writing: tokio::sync::Mutex::default() }
    }

    /// A registry for a cluster in other processes.
    pub fn with_client(client: Client, settings: Settings) -> Registry {
        Registry::new(Arc::new(client), settings)
    }

    /// Responds to an HTTP request.
    pub fn respond<'a>(&'a self, method: &'a str, path_and_query: &'a str, body: &'a [u8]) -> Boxed<'a, Response> {
        Box::pin(async move {
            match async { self.carry_out(Arc::new(Request::parse(method, path_and_query, body)?)).await }.await {
                Ok(body) => Response { status: 200, body },
                Err(error) => Response::error(error.code as u32, &error.message),
            }
        })
    }

    /// Reads the topic, and creates it if it is missing.
    pub fn prepare(&self) -> Boxed<'_, Result<(), String>> {
        Box::pin(async move { self.open(&mut Retries::new()).await.map(drop).map_err(|error| error.message) })
    }

    /// Call this after deleting the topic. It stores the highest ids again, so that they survive a restart too.
    pub fn reset(&self) -> Boxed<'_, Result<(), String>> {
        let store = async move {
            let (_turn, mut retries) = (self.writing.lock().await, Retries::new());
            while self.known().is_some_and(|known| !known.state.max_ids.is_empty()) {
                let Snapshot { state, end } = self.open(&mut retries).await?;
                if self.append(end, &[Record::MaxIds(state.max_ids.clone())], &mut retries).await? {
                    break;
                }
            }
            Ok(())
        };
        Box::pin(async move { store.await.map_err(|error: Error| error.message) })
    }

    /// Stores the schemas of a draft, with their ids. The registry must have no schemas.
    pub fn load<'a>(&'a self, draft: &'a Draft) -> Boxed<'a, Result<(), String>> {
        let store = async move {
            let _turn = self.writing.lock().await;
            // One schema at a time, because a batch has a size limit.
            for record in draft.records.chunks(1) {
                let mut retries = Retries::new();
                self.choose_first_id(&mut retries).await?;
                while !self.append(self.open(&mut retries).await?.end, record, &mut retries).await? {}
            }
            Ok(())
        };
        Box::pin(async move { store.await.map_err(|error: Error| error.message) })
    }

    /// Decodes with the current schemas, or with the last known ones if the topic cannot be read.
    pub fn decoder(&self) -> Boxed<'_, Decoder> {
        Box::pin(async move { Decoder::new(self.catch_up().await.ok().or(self.known()).unwrap_or_default().state) })
    }

    async fn carry_out(&self, request: Arc<Request>) -> Result<String, Error> {
        let mut retries = Retries::new();
        // While Kafka is down, requests that write nothing are answered from memory.
        let snapshot = loop {
            match self.catch_up().await.or_else(|failure| self.known().ok_or(failure)) {
                Ok(snapshot) => break snapshot,
                Err(failure) => retries.after(failure).await?,
            }
        };
        let (mut decided_at, mut reply) = (snapshot.end, self.decide(&request, snapshot.state).await?);
        if reply.records.is_empty() {
            return Ok(reply.body);
        }
        let busy = |_| Code::TimedOut.with("The request timed out while it waited for earlier writes.");
        let _turn = time::timeout_at(retries.deadline, self.writing.lock()).await.map_err(busy)?;
        self.choose_first_id(&mut retries).await?;
        loop {
            let Snapshot { state, end } = self.open(&mut retries).await?;
            if end != decided_at {
                (decided_at, reply) = (end, self.decide(&request, state.clone()).await?);
            }
            let mut records = reply.records.clone();
            if end.is_some_and(|end| end.is_at_start()) && !state.max_ids.is_empty() {
                // Somebody has deleted the topic that held these ids.
                records.push(Record::MaxIds(state.max_ids.clone()));
            }
            // A state that is still shared would have to be copied for the update.
            drop(state);
            if records.is_empty() || self.append(end, &records, &mut retries).await? {
                return Ok(reply.body);
            }
        }
    }

    /// Makes the ids begin at a random multiple of 1,000 if the cluster is in memory, and no id has been given out. A
    /// serializer may still hold an id from before a restart, which must not come to mean another schema.
    async fn choose_first_id(&self, retries: &mut Retries) -> Result<(), Error> {
        let mut has_failed = false;
        while self.known().is_none_or(|known| known.state.max_ids.is_empty()) {
            let Snapshot { state, end } = self.open(retries).await?;
            if !state.max_ids.is_empty() {
                break;
            }
            match self.topic.is_in_memory().await {
                Ok(true) => {
                    let thousands = 1 + (random::uuid().as_u128() % 1_000_000) as i32;
                    let floor = Record::MaxIds([(ALL_CONTEXTS.to_owned(), thousands * 1_000)].into());
                    self.append(end, &[floor], retries).await?;
                }
                Err(_) if !has_failed => has_failed = true,
                // A cluster that serves the topic, but twice cannot describe its log directories, is not ours.
                Ok(false) | Err(_) => break,
            }
        }
        Ok(())
    }

    /// Large schemas take a while, so the route runs on a thread of its own.
    async fn decide(&self, request: &Arc<Request>, state: Arc<State>) -> Result<Reply, Error> {
        let (request, settings, id) = (request.clone(), self.settings.clone(), self.topic.cluster_id.lock().clone());
        let run = move || Call { request: &request, state: &state, settings: &settings, cluster_id: &id }.run();
        task::spawn_blocking(run).await.map_err(|_| Code::Internal.with("The registry has failed: see its log."))?
    }

    /// The current state of a topic that can be written to.
    async fn open(&self, retries: &mut Retries) -> Result<Snapshot, Error> {
        let mut is_created = false;
        loop {
            match self.catch_up().await {
                Ok(snapshot @ Snapshot { end: Some(end), .. }) => {
                    if is_created || self.settings.skips_validation {
                        self.topic.note_compaction(end);
                    }
                    match self.topic.ensure_compaction(end).await {
                        Ok(()) => return Ok(snapshot),
                        Err(failure) => retries.after(failure).await?,
                    }
                }
                Ok(_) => match self.topic.create(self.settings.replication_factor).await {
                    Ok(is_ours) => {
                        is_created |= is_ours;
                        retries.pause("the brokers do not list the new topic").await?;
                    }
                    Err(failure) => retries.after(failure).await?,
                },
                Err(failure) => retries.after(failure).await?,
            }
        }
    }

    /// Returns false if the topic no longer ends at `end`.
    async fn append(&self, end: Option<Cursor>, records: &[Record], retries: &mut Retries) -> Result<bool, Error> {
        let Some(cursor) = end else { return Ok(false) };
        let encoded: Vec<_> = records.iter().map(Record::encode).collect();
        loop {
            match self.topic.append(cursor, &encoded).await {
                Ok(true) => break,
                Ok(false) => return retries.pause("other registries keep writing first").await.map(|()| false),
                Err(failure) => retries.after(failure).await?,
            }
        }
        // The caller must find its write in memory, even if Kafka goes down next.
        loop {
            match self.catch_up().await {
                Ok(snapshot) if snapshot.end != end => return Ok(true),
                Ok(_) => retries.pause("the leader does not return the write").await?,
                Err(failure) => retries.after(failure).await?,
            }
        }
    }

    fn known(&self) -> Option<Snapshot> {
        self.snapshot.lock().clone()
    }

    /// Applies the records that are new in the topic.
    async fn catch_up(&self) -> Result<Snapshot, Failure> {
        loop {
            let from = self.known().and_then(|known| known.end);
            let read = match self.topic.read(from).await {
                Ok(read) => read,
                // The leader has moved, or the topic is gone. The second attempt looks it up again.
                Err(_) => self.topic.read(from).await?,
            };
            let mut snapshot = self.snapshot.lock();
            let snapshot = snapshot.get_or_insert_default();
            if snapshot.end == read.end {
                return Ok(snapshot.clone());
            }
            if snapshot.end != from {
                // Another request has applied some of these records meanwhile.
                continue;
            }
            let state = Arc::make_mut(&mut snapshot.state);
            if read.is_from_start {
                state.clear();
            }
            for stored in read.records {
                match Record::decode(stored.key.as_deref(), stored.value.as_deref()) {
                    Some(record) => state.apply(record),
                    None => {
                        tracing::warn!("the Schema Registry skips the malformed record at offset {}", stored.offset)
                    }
                }
            }
            snapshot.end = read.end;
            return Ok(snapshot.clone());
        }
    }
}

/// The attempts of one request.
struct Retries {
    deadline: Instant,
    backoff: Duration,
}

impl Retries {
    fn new() -> Retries {
        Retries { deadline: time::now() + RETRY_FOR, backoff: Duration::from_millis(1) }
    }

    /// Waits for the next attempt, or gives up.
    async fn after(&mut self, Failure { reason, is_retriable }: Failure) -> Result<(), Error> {
        match is_retriable {
            true => self.pause(&reason).await,
            false => Err(Code::StoreFailed.with(format!("The registry cannot use {reason}"))),
        }
    }

    async fn pause(&mut self, reason: &str) -> Result<(), Error> {
        if time::now() >= self.deadline {
            return Err(Code::TimedOut.with(format!("The request to Kafka timed out: {reason}")));
        }
        time::sleep(self.backoff).await;
        self.backoff = MAX_BACKOFF.min(self.backoff * 2);
        Ok(())
    }
}
