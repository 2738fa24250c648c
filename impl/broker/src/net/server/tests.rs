//! Tests of a connection with a client and a service of their own.

use std::task::{Context, Waker};

use bellwether_wire::messages::{HeartbeatRequest, HeartbeatResponse, LeaveGroupRequest};
use bellwether_wire::{ResponseKind, decode_response, encode_request};
use parking_lot::Mutex;
use tokio::io::{AsyncWriteExt, DuplexStream, ReadBuf};
use tokio::sync::Notify;

use super::*;
use crate::config::Config;

/// When notified, responds to a heartbeat with the length of the client id. Any other request closes the connection.
#[derive(Default)]
struct Slow(Notify);

impl Service for Slow {
    async fn call(self: &Arc<Self>, context: RequestContext, body: RequestKind) -> Response {
        let RequestKind::Heartbeat(_) = body else { return Response::Close };
        let this = self.clone();
        Response::later(async move {
            this.0.notified().await;
            context.encode(HeartbeatResponse::default().with_throttle_time_ms(context.client_id.len() as i32))
        })
    }
}

/// Responds at once, and notes for each request whether the client has received more responses since the previous one.
struct Watching {
    client: Mutex<DuplexStream>,
    got_more: Mutex<Vec<bool>>,
}

impl Service for Watching {
    async fn call(self: &Arc<Self>, context: RequestContext, _: RequestKind) -> Response {
        let mut room = [0; 1024];
        let read = Pin::new(&mut *self.client.lock())
            .poll_read(&mut Context::from_waker(Waker::noop()), &mut ReadBuf::new(&mut room));
        self.got_more.lock().push(read.is_ready());
        context.encode(HeartbeatResponse::default()).into()
    }
}

fn session() -> Arc<Session> {
    Arc::new(Session::new("PLAINTEXT".into(), "127.0.0.1".parse().unwrap(), Arc::new(TraceSink::off()), None))
}

fn frame(id: i32, client: &str, body: impl Into<RequestKind>) -> Bytes {
    let body = body.into();
    encode_request(body.api_key(), 4, id, Some(client), None, &body).unwrap()
}

async fn connect(service: &Arc<Slow>) -> (DuplexStream, bellwether_env::task::JoinHandle<io::Result<()>>) {
    let (client, server) = tokio::io::duplex(1 << 16);
    let (read, write) = tokio::io::split(server);
    let (service, limits) = (service.clone(), Limits::of(&Config::default()).await);
    let served = bellwether_env::task::spawn(async move {
        serve_connection(read, write, (session(), None), service, &limits, None).await
    });
    (client, served)
}

impl Outlet for tokio::io::WriteHalf<DuplexStream> {}

async fn next_response(frames: &mut FrameReader<&mut DuplexStream>) -> Option<(i32, i32)> {
    let frame = frames.next().await.unwrap()?;
    let (id, _, body) = decode_response(ApiKey::Heartbeat, 4, frame).unwrap();
    let ResponseKind::Heartbeat(body) = body else { panic!("{body:?}") };
    Some((id, body.throttle_time_ms))
}

#[tokio::test(flavor = "multi_thread")]
async fn requests_are_answered_in_order() {
    let service = Arc::new(Slow::default());
    let (mut client, served) = connect(&service).await;
    for (id, name) in [(7, "a"), (8, "bc"), (9, "def")] {
        client.write_all(&frame(id, name, HeartbeatRequest::default())).await.unwrap();
    }
    let mut frames = FrameReader::new(&mut client, 1 << 20);
    for expected in [(7, 1), (8, 2), (9, 3)] {
        service.0.notify_one();
        assert_eq!(next_response(&mut frames).await, Some(expected));
    }
    drop(frames);
    client.shutdown().await.unwrap();
    served.await.unwrap().unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn pending_responses_are_written_before_the_connection_closes() {
    let service = Arc::new(Slow::default());
    let (mut client, served) = connect(&service).await;
    client.write_all(&frame(1, "a", HeartbeatRequest::default())).await.unwrap();
    client.write_all(&frame(2, "a", LeaveGroupRequest::default())).await.unwrap();
    service.0.notify_one();
    let mut frames = FrameReader::new(&mut client, 1 << 20);
    assert_eq!(next_response(&mut frames).await, Some((1, 1)));
    assert!(served.await.unwrap().is_err());
    assert_eq!(next_response(&mut frames).await, None);
}

#[tokio::test]
async fn requests_that_keep_coming_are_answered_in_bursts() {
    let (client, server) = tokio::io::duplex(1 << 16);
    let service = Arc::new(Watching { client: Mutex::new(client), got_more: Mutex::default() });
    let request = frame(1, &"a".repeat(BURST / 16), HeartbeatRequest::default());
    let (requests, limits) = (request.repeat(40), Limits::of(&Config::default()).await);
    let write = tokio::io::split(server).1;
    serve_connection(&requests[..], write, (session(), None), service.clone(), &limits, None).await.unwrap();
    let got_more = service.got_more.lock();
    let after: Vec<_> = (0..40).filter(|nth| got_more[*nth]).collect();
    assert_eq!(after, [16, 32]);
}
