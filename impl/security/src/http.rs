//! One request to an identity provider, for its keys or for a token.
//!
//! The request runs on a node's own sockets, and uses HTTP/1.0, so the response needs no chunked decoding.

use std::time::Duration;

use bellwether_env::net::TcpStream;
use bellwether_env::time;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

use crate::settings::{Result, Settings, read_file, wrong};
use crate::tls::ClientTls;
use crate::transport;

const TIMEOUT: Duration = Duration::from_secs(10);
const MAX_RESPONSE: u64 = 1 << 20;

/// A `file:`, `http:` or `https:` URL.
pub(crate) struct Url {
    /// The setting that contains the URL, for error messages.
    pub(crate) setting: &'static str,
    place: Place,
}

enum Place {
    File(String),
    Server { tls: Option<ClientTls>, authority: String, host: String, port: u16, path: String },
}

impl Url {
    /// `trust` has the `ssl.*` settings for HTTPS.
    pub(crate) fn new(setting: &'static str, url: &str, trust: &Settings) -> Result<Url> {
        let malformed = || wrong(setting, "it must be a file:, http: or https: URL without a user");
        if let Some(path) = url.strip_prefix("file:") {
            return Ok(Url { setting, place: Place::File(path.strip_prefix("//").unwrap_or(path).to_owned()) });
        }
        let (tls, default_port, rest) = match url.split_once("://") {
            Some(("http", rest)) => (None, 80, rest),
            Some(("https", rest)) => (Some(ClientTls::new(trust)?), 443, rest),
            _ => return Err(malformed()),
        };
        let (authority, path) = rest.split_once('/').unwrap_or((rest, ""));
        if authority.is_empty() || authority.contains('@') || !url.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(malformed());
        }
        let (host, port) = match authority.rsplit_once(':').filter(|_| !authority.ends_with(']')) {
            Some((host, port)) => (host, port.parse().map_err(|_| malformed())?),
            None => (authority, default_port),
        };
        let (host, authority) = (host.trim_matches(['[', ']']).to_owned(), authority.to_owned());
        Ok(Url { setting, place: Place::Server { tls, authority, host, port, path: format!("/{path}") } })
    }

    /// The contents, if it is a file.
    pub(crate) fn read_file(&self) -> Option<Result<Vec<u8>>> {
        if let Place::File(path) = &self.place { Some(read_file(self.setting, path)) } else { None }
    }

    /// The body of the response. With a value for `Authorization` and a form, the request is a POST.
    pub(crate) async fn fetch(&self, post: Option<(&str, &str)>) -> Result<Vec<u8>> {
        let Place::Server { tls, authority, host, port, path } = &self.place else {
            return self.read_file().unwrap_or(Ok(Vec::new()));
        };
        let request = match post {
            None => format!("GET {path} HTTP/1.0\r\nHost: {authority}\r\nAccept: application/json\r\n\r\n"),
            Some((authorization, form)) => format!(
                "POST {path} HTTP/1.0\r\nHost: {authority}\r\nAccept: application/json\r\nAuthorization: {authorization}\r\n\
                 Content-Type: application/x-www-form-urlencoded\r\nContent-Length: {}\r\n\r\n{form}",
                form.len()
            ),
        };
        let exchange = async {
            let stream = TcpStream::connect((host, *port)).await?;
            let (read, mut write) = match tls {
                Some(tls) => tls.connect(host, stream).await?,
                None => transport::plain(stream),
            };
            write.write_all(request.as_bytes()).await?;
            write.flush().await?;
            // Some servers keep the connection open.
            let (mut read, mut response) = (read.take(MAX_RESPONSE), Vec::new());
            let mut length = None;
            while length.is_none_or(|length| response.len() < length) && read.read_buf(&mut response).await? > 0 {
                length = length.or_else(|| stated_length(&response));
            }
            std::io::Result::Ok(response)
        };
        let failed = |why: &dyn std::fmt::Display| wrong(self.setting, format_args!("{authority}: {why}"));
        let response = time::timeout(TIMEOUT, exchange).await.map_err(|_| failed(&"no response within 10 s"))?;
        let response = response.map_err(|error| failed(&error))?;
        let mut headers = [httparse::EMPTY_HEADER; 128];
        let mut head = httparse::Response::new(&mut headers);
        match (head.parse(&response), head.code) {
            (Ok(httparse::Status::Complete(size)), Some(200)) => Ok(response.get(size..).unwrap_or_default().to_vec()),
            (Ok(httparse::Status::Complete(_)), Some(code)) => {
                Err(failed(&format_args!("it responds with status {code}")))
            }
            _ => Err(failed(&"its response is not HTTP")),
        }
    }
}

/// The length of the whole response, if its head is complete and has a Content-Length.
fn stated_length(response: &[u8]) -> Option<usize> {
    let mut headers = [httparse::EMPTY_HEADER; 128];
    let mut head = httparse::Response::new(&mut headers);
    let httparse::Status::Complete(size) = head.parse(response).ok()? else { return None };
    let stated = head.headers.iter().find(|header| header.name.eq_ignore_ascii_case("content-length"))?;
    size.checked_add(std::str::from_utf8(stated.value).ok()?.trim().parse().ok()?)
}
