//! Tests of requests to a provider on the simulated network.

use std::future::poll_fn;

use bellwether_env::net::TcpListener;
use bellwether_env::sim::{HostId, Latency, World};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

use super::*;

const PROVIDER: HostId = HostId(1);
const CLIENT: HostId = HostId(2);

/// What the provider does with the connection after its response.
#[derive(Clone, Copy, PartialEq)]
enum Then {
    Close,
    KeepOpen,
}

async fn provide(response: String, then: Then) {
    let listener = TcpListener::bind(("", 80)).await.unwrap();
    let (stream, _) = poll_fn(|context| listener.poll_accept(context)).await.unwrap();
    let (mut read, mut write) = stream.into_split();
    let mut request = String::new();
    while !request.ends_with("\r\n\r\n") {
        request.push(read.read_u8().await.unwrap().into());
    }
    assert!(request.starts_with("GET /?realm=a HTTP/1.1\r\n"), "{request}");
    // A client may refuse the response before its end.
    _ = write.write_all(response.as_bytes()).await;
    if then == Then::Close {
        drop((read, write));
    }
    pending().await
}

/// The body that a client gets from this response, or the reason in its error.
fn fetch(response: &str, then: Then) -> String {
    let outcome = World::run(1, Latency { at_once: 0, most_ms: 5 }, async |world| {
        world.start(PROVIDER, provide(response.to_owned(), then));
        time::sleep(Duration::from_secs(1)).await;
        let url = Url::new("url", &format!("http://{}?realm=a", PROVIDER.name()), &Settings::default()).unwrap();
        world.start(CLIENT, async move { url.fetch(None).await }).await.unwrap()
    });
    match outcome {
        Ok(body) => String::from_utf8(body).unwrap(),
        Err(error) => error.0.replace(&format!("url: {}: ", PROVIDER.name()), ""),
    }
}

#[test]
fn a_body_ends_with_its_length_its_last_chunk_or_its_connection() {
    assert_eq!(fetch("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}", Then::KeepOpen), "{}");
    let chunked = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n{\r\n1\r\n}\r\n0\r\n\r\n";
    assert_eq!(fetch(chunked, Then::KeepOpen), "{}");
    assert_eq!(fetch("HTTP/1.0 200 OK\r\n\r\n{}", Then::Close), "{}");
}

#[test]
fn a_failed_request_has_a_reason() {
    assert_eq!(fetch("HTTP/1.1 401 No\r\n\r\n", Then::Close), "it responds with status 401");
    assert_eq!(fetch("220 mail is ready\r\n", Then::Close), "its response is not HTTP");
    assert_eq!(fetch("", Then::Close), "connection closed before message completed");
}

#[test]
fn a_response_is_limited_in_time_and_size() {
    assert_eq!(fetch("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{", Then::KeepOpen), "no response within 10 s");
    let large = format!("HTTP/1.0 200 OK\r\n\r\n{}", " ".repeat(MAX_BODY + 1));
    assert_eq!(fetch(&large, Then::KeepOpen), "its response is larger than 1 MiB");
}

#[test]
fn a_url_needs_a_host_a_valid_port_and_no_user() {
    let is_valid = |url| Url::new("url", url, &Settings::default()).is_ok();
    for url in ["http://a", "http://a_b:8080/keys?c=d", "http://[::1]/", "http://[::1]:8080/"] {
        assert!(is_valid(url), "{url}");
    }
    for url in ["a:80", "ftp://a/", "http://", "http://:80/", "http://a:99999/", "http://u:p@a/", "http://a/b c"] {
        assert!(!is_valid(url), "{url}");
    }
}
