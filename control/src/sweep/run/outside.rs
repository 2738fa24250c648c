//! The points and faults outside Kafka: requests to other services, and the points that an application declares.
//!
//! A service is reached through a relay of TCP. A *request* is what the client sends after the service's last bytes, and
//! the service's next bytes begin its reply. That needs no knowledge of the protocol, and holds under TLS. Where
//! the protocol is known, a [`Labeller`] names the request, reads its outcome, and tells when the reply has ended.

mod withheld;

use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Weak};
use std::time::Duration;

use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::Run;
use crate::error::Error;
use crate::service::ControlService;
use crate::summary::{ConnectionGuard, ConnectionState};
use crate::sweep::fault::SweepFault;
use crate::sweep::label::{DISCONNECT, Label, Labeller};
use crate::sweep::schedule::{Series, Step};
use withheld::withhold_reply;

/// The most bytes that are relayed at once.
const CHUNK: usize = 64 << 10;
/// A request that comes in pieces is held back until it can be named: up to this size, and for this long after a piece.
const HELD: usize = 256 << 10;
const NEXT_PIECE: Duration = Duration::from_millis(500);
/// The most statements with one name that each get faults.
const SHAPES: usize = 8;
/// Characters in the name of a declared point.
const LONGEST_NAME: usize = 100;

/// A database or another service that the application reaches through the sweep.
#[derive(Clone, Debug)]
pub(crate) struct Service {
    pub name: String,
    /// `HOST:PORT`.
    pub address: String,
}

impl Service {
    /// The environment variable with a service's address.
    pub(crate) fn variable(name: &str) -> String {
        format!("BELLWETHER_SERVICE_{}", name.to_ascii_uppercase().replace('-', "_"))
    }
}

impl ControlService {
    /// `POST /points`. Returns when the application may go on.
    pub(crate) async fn point(&self, name: String, connection: ConnectionState) -> Result<Value, Error> {
        if name.chars().count() > LONGEST_NAME {
            return Err(Error::Invalid(format!("the name of a point has at most {LONGEST_NAME} characters")));
        }
        let schedule = self.requests.schedule.lock().clone();
        if let Some(schedule) = schedule {
            schedule.point(name, connection).await;
        }
        Ok(json!({"ok": true}))
    }
}

impl Run {
    pub(super) async fn declared_point(self: Arc<Self>, name: String, connection: ConnectionState) {
        let series = Series::declared(&name);
        let Some(fault) = self.count(series, &SweepFault::all_outside(Step::Declared, self.circumstances)) else {
            return;
        };
        self.note(&format!("the application reaches the point {name} ({})", fault.name()));
        self.stop_process(fault, &connection).await;
    }

    /// Kills or pauses an instance. Returns whether that was possible.
    async fn stop_process(self: &Arc<Self>, fault: SweepFault, connection: &ConnectionState) -> bool {
        let own = connection.clone();
        let step =
            |run: Arc<Run>| async move { if fault.kills() { run.kill(own).await } else { run.pause(own.port).await } };
        self.inject(fault, step).await
    }

    /// Relays connections to a service until the run ends. Returns the address for its clients.
    pub(crate) async fn relay(self: &Arc<Self>, service: Service) -> io::Result<SocketAddr> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let address = listener.local_addr()?;
        self.state.lock().observed.services.push(service.name.clone());
        self.state.lock().tasks.spawn(accept(Arc::downgrade(self), listener, Arc::new(service)));
        Ok(address)
    }

    /// Counts a request to a service. Returns the fault that the schedule has for it.
    fn count_request(&self, series: &Series, label: &Label, faults: &[SweepFault]) -> Option<SweepFault> {
        let due = self.count(series.clone(), &possible_at(&label.text, faults));
        let state = &mut *self.state.lock();
        if state.is_over {
            return None;
        }
        // A request without possible faults has no series.
        let seen = state.series_index.get(series).and_then(|index| state.observed.series.get_mut(*index));
        if let Some(seen) = seen
            && seen.shapes.len() < SHAPES
            && seen.shapes.iter().all(|(shape, _)| *shape != label.shape)
        {
            seen.shapes.push((label.shape, seen.count));
        }
        due
    }

    /// Notes what has become of a connection's writes.
    fn note_writes(&self, service: &Service, labeller: &mut Labeller) {
        let state = &mut *self.state.lock();
        let has_crashed = !state.observed.history.crashes.is_empty();
        for (statement, event) in labeller.events().into_iter().filter(|_| !state.is_over) {
            state.observed.writes.note(&service.name, statement, event, has_crashed);
        }
    }

    /// Notes bytes that reach a service. Bytes that it has had before are a retry or a poll, and no progress.
    fn forwards(&self, series: &Series, bytes: &[u8]) {
        let state = &mut *self.state.lock();
        if state.progress.is_new((&series.client, bytes)) {
            state.progress.advance(series.words());
        }
    }
}

/// Those of the faults that can happen at a request with this name.
fn possible_at(name: &str, faults: &[SweepFault]) -> Vec<SweepFault> {
    let needs_reply = |fault: &SweepFault| matches!(fault, SweepFault::LostResponse | SweepFault::KillAfter);
    faults.iter().copied().filter(|fault| name != DISCONNECT || !needs_reply(fault)).collect()
}

async fn accept(run: Weak<Run>, listener: TcpListener, service: Arc<Service>) {
    let mut connections = JoinSet::new();
    loop {
        match (listener.accept().await, run.upgrade()) {
            (_, None) => return,
            (Ok((client, peer)), Some(run)) => {
                drop(connections.spawn(serve(run, service.clone(), client, peer.port())))
            }
            // Most likely out of file descriptors: wait for a connection to end.
            (Err(_), _) => tokio::time::sleep(Duration::from_millis(50)).await,
        }
        while connections.try_join_next().is_some() {}
    }
}

/// Relays one connection. Returning closes both of its sides.
async fn serve(run: Arc<Run>, service: Arc<Service>, mut client: TcpStream, port: u16) -> io::Result<()> {
    let server = TcpStream::connect(&service.address).await;
    let mut server = server.inspect_err(|error| run.note(&format!("cannot connect to {}: {error}", service.name)))?;
    // macOS refuses options on a connection that its peer has reset.
    let _ = [&client, &server].map(|stream| stream.set_nodelay(true));
    let open = ConnectionGuard::of_port(port);
    let ((mut from_client, mut to_client), (mut from_server, mut to_server)) = (client.split(), server.split());
    let faults = SweepFault::all_outside(Step::Request, run.circumstances);
    // The request that waits for its reply, and the fault that is due then.
    let waiting = parking_lot::Mutex::new(None::<(Series, Option<SweepFault>)>);
    let note = |series: &Series, fault: SweepFault| run.note(&format!("{} ({})", series.words(), fault.name()));
    let labeller = parking_lot::Mutex::new(Labeller::default());
    let requests = async {
        let (mut series, mut buffer) = (Series::of_service(&service.name, ""), Vec::with_capacity(CHUNK));
        while from_client.read_buf(&mut buffer).await? > 0 {
            labeller.lock().request(&buffer);
            let is_new = waiting.lock().is_none();
            while is_new && buffer.len() < HELD && labeller.lock().is_partial() {
                let held = buffer.len();
                let Ok(Ok(1..)) = timeout(NEXT_PIECE, from_client.read_buf(&mut buffer)).await else { break };
                labeller.lock().request(buffer.split_at(held).1);
            }
            let label = if is_new { labeller.lock().label() } else { None };
            if let Some(label) = label {
                series = Series::of_service(&service.name, &label.text);
                if label.writes {
                    run.before_write().await;
                }
                let mut fault = run.count_request(&series, &label, &faults);
                if let Some(now) = fault.take_if(|fault| matches!(fault, SweepFault::KillBefore | SweepFault::Pause)) {
                    note(&series, now);
                    if run.stop_process(now, &open.0).await && now.kills() {
                        labeller.lock().withdraw();
                        return Ok(());
                    }
                }
                *waiting.lock() = Some((series.clone(), fault));
            }
            run.forwards(&series, &buffer);
            run.note_writes(&service, &mut labeller.lock());
            to_server.write_all(&buffer).await?;
            buffer.clear();
        }
        // A client may close its half, and still read the reply.
        to_server.shutdown().await?;
        std::future::pending().await
    };
    let replies = async {
        let mut buffer = Vec::with_capacity(CHUNK);
        while from_server.read_buf(&mut buffer).await? > 0 {
            labeller.lock().reply(&buffer);
            let has_fault = matches!(*waiting.lock(), Some((_, Some(_))));
            if has_fault && !withhold_reply(&mut from_server, &mut to_client, &mut buffer, &labeller).await? {
                run.state.lock().observed.unconfirmed.insert(service.name.clone());
            }
            let answered = waiting.lock().take();
            run.note_writes(&service, &mut labeller.lock());
            if answered.is_some() {
                labeller.lock().end_request();
            }
            if let Some((series, Some(fault))) = answered {
                note(&series, fault);
                let ends = match fault {
                    SweepFault::KillAfter => run.stop_process(fault, &open.0).await,
                    _ => run.inject(fault, |_| async { Ok(()) }).await,
                };
                if ends {
                    break;
                }
            }
            to_client.write_all(&buffer).await?;
            buffer.clear();
        }
        Ok(())
    };
    let outcome = tokio::select! {
        biased;
        outcome = replies => outcome,
        outcome = requests => outcome,
    };
    drop(server);
    labeller.lock().close();
    run.note_writes(&service, &mut labeller.lock());
    if open.0.is_abandoned() {
        tokio::io::copy(&mut client, &mut tokio::io::sink()).await?;
    }
    outcome
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_disconnect_gets_no_fault_that_needs_a_reply() {
        let all = [SweepFault::LostResponse, SweepFault::KillBefore, SweepFault::KillAfter];
        assert_eq!(possible_at("disconnect", &all), [SweepFault::KillBefore]);
        assert_eq!(possible_at("COMMIT", &all), all);
    }
}
