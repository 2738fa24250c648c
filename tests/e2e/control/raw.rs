//! HTTP by hand, for requests that a client library would not send.

use std::io::{Read as _, Write as _};
use std::time::{Duration, Instant};

use bellwether_client::raw::RawConnection;
use serde_json::Value;

use super::TIMEOUT;

#[derive(Debug)]
pub struct HttpResponse {
    pub status: u16,
    pub head: String,
    /// `Null` unless it is JSON.
    pub body: Value,
}

impl HttpResponse {
    pub fn error(&self) -> &str {
        self.body["error"].as_str().unwrap_or("")
    }
}

/// `line` is a method and a path.
pub fn request(line: &str, headers: &[&str], body: impl AsRef<[u8]>) -> Vec<u8> {
    let (headers, body): (String, _) = (headers.iter().map(|header| format!("{header}\r\n")).collect(), body.as_ref());
    let head = format!("{line} HTTP/1.1\r\n{headers}Connection: close\r\nContent-Length: {}\r\n\r\n", body.len());
    [head.as_bytes(), body].concat()
}

pub fn send(address: &str, bytes: &[u8]) -> RawConnection {
    let mut stream = RawConnection::connect(address, TIMEOUT).unwrap();
    stream.write_all(bytes).unwrap();
    stream
}

pub fn receive(mut stream: RawConnection) -> HttpResponse {
    let mut text = String::new();
    stream.read_to_string(&mut text).unwrap();
    let (head, body) = text.split_once("\r\n\r\n").unwrap_or_else(|| panic!("not a response: {text:?}"));
    let status = head.split(' ').nth(1).unwrap().parse().unwrap();
    HttpResponse { status, head: head.into(), body: serde_json::from_str(body).unwrap_or_default() }
}

pub fn exchange(address: &str, bytes: &[u8]) -> HttpResponse {
    receive(send(address, bytes))
}

#[track_caller]
pub fn eventually(mut holds: impl FnMut() -> bool) {
    let deadline = Instant::now() + TIMEOUT;
    while !holds() {
        assert!(Instant::now() < deadline, "the condition never held");
        std::thread::sleep(Duration::from_millis(5));
    }
}
