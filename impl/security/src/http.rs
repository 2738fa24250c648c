//! One request to an identity provider, for its keys or for a token.
//!
//! The request runs on a node's own sockets and clock, so it also works in a simulation.

use std::error::Error;
use std::future::pending;
use std::time::Duration;

use bellwether_env::net::TcpStream;
use bellwether_env::time;
use bytes::Bytes;
use http_body_util::{BodyExt as _, Full, LengthLimitError, Limited};
use hyper::client::conn::http1::{self, SendRequest};
use hyper::header::{ACCEPT, AUTHORIZATION, CONNECTION, CONTENT_TYPE, HOST};
use hyper::http::uri::Authority;
use hyper::{Method, Request, StatusCode, Uri};
use hyper_util::rt::TokioIo;

use crate::settings::{Result, Secret, Settings, read_file, wrong};
use crate::tls::ClientTls;
use crate::transport;

const TIMEOUT: Duration = Duration::from_secs(10);
const MAX_BODY: usize = 1 << 20;
const MAX_HEADERS: usize = 128;

type Failure = Box<dyn Error + Send + Sync>;

/// A `file:`, `http:` or `https:` URL.
pub(crate) struct Url {
    /// The setting that contains the URL, for error messages.
    pub(crate) setting: &'static str,
    place: Place,
}

/// What a POST request sends.
pub(crate) struct Form {
    /// The value of the header `Authorization`.
    pub(crate) authorization: Secret,
    /// The fields, already encoded.
    pub(crate) fields: String,
}

enum Place {
    File(String),
    Server(Server),
}

struct Server {
    tls: Option<ClientTls>,
    authority: Authority,
    port: u16,
    path_and_query: String,
}

impl Url {
    /// `trust` has the `ssl.*` settings for HTTPS.
    pub(crate) fn new(setting: &'static str, url: &str, trust: &Settings) -> Result<Url> {
        let malformed = || wrong(setting, "it must be a file:, http: or https: URL without a user");
        if let Some(path) = url.strip_prefix("file:") {
            return Ok(Url { setting, place: Place::File(path.strip_prefix("//").unwrap_or(path).to_owned()) });
        }
        let uri: Uri = url.parse().map_err(|_| malformed())?;
        let (tls, default_port) = match uri.scheme_str() {
            Some("http") => (None, 80),
            Some("https") => (Some(ClientTls::new(trust)?), 443),
            _ => return Err(malformed()),
        };
        let authority = uri.authority().ok_or_else(malformed)?.clone();
        if authority.host().is_empty() || authority.as_str().contains('@') {
            return Err(malformed());
        }
        // `Uri` accepts a port that is out of range, and then has none.
        let names_port = authority.as_str() != authority.host();
        let port = if names_port { authority.port_u16().ok_or_else(malformed)? } else { default_port };
        let path_and_query = uri.path_and_query().ok_or_else(malformed)?.to_string();
        Ok(Url { setting, place: Place::Server(Server { tls, authority, port, path_and_query }) })
    }

    /// The contents, if it is a file.
    pub(crate) fn read_file(&self) -> Option<Result<Vec<u8>>> {
        if let Place::File(path) = &self.place { Some(read_file(self.setting, path)) } else { None }
    }

    /// The contents of the file, or the body of the response. With a form, the request is a POST.
    pub(crate) async fn fetch(&self, form: Option<&Form>) -> Result<Vec<u8>> {
        let server = match &self.place {
            Place::File(path) => return read_file(self.setting, path),
            Place::Server(server) => server,
        };
        let outcome = time::timeout(TIMEOUT, server.fetch(form)).await;
        let outcome = outcome.unwrap_or_else(|_| Err("no response within 10 s".into()));
        outcome.map_err(|why| wrong(self.setting, format_args!("{}: {}", server.authority, reason(&*why))))
    }
}

impl Server {
    async fn fetch(&self, form: Option<&Form>) -> Result<Vec<u8>, Failure> {
        let request = self.request(form)?;
        let host = self.authority.host().trim_matches(['[', ']']);
        let stream = TcpStream::connect((host, self.port)).await?;
        let (read, write) = match &self.tls {
            Some(tls) => tls.connect(host, stream).await?,
            None => transport::plain(stream),
        };
        let socket = TokioIo::new(tokio::io::join(read, write));
        let (sender, connection) =
            http1::Builder::new().title_case_headers(true).max_headers(MAX_HEADERS).handshake(socket).await?;
        // The connection does the IO. It passes its errors on to the response, which may still be unread when it ends.
        let drive = async {
            _ = connection.await;
            pending().await
        };
        tokio::select! {
            biased;
            body = exchange(sender, request) => body,
            never = drive => never,
        }
    }

    fn request(&self, form: Option<&Form>) -> hyper::http::Result<Request<Full<Bytes>>> {
        let request = Request::builder()
            .uri(&self.path_and_query)
            .header(HOST, self.authority.as_str())
            .header(ACCEPT, "application/json")
            .header(CONNECTION, "close");
        let Some(form) = form else { return request.body(Full::default()) };
        request
            .method(Method::POST)
            .header(AUTHORIZATION, form.authorization.expose())
            .header(CONTENT_TYPE, "application/x-www-form-urlencoded")
            .body(form.fields.clone().into())
    }
}

async fn exchange(mut sender: SendRequest<Full<Bytes>>, request: Request<Full<Bytes>>) -> Result<Vec<u8>, Failure> {
    let response = sender.send_request(request).await?;
    if response.status() != StatusCode::OK {
        return Err(format!("it responds with status {}", response.status().as_u16()).into());
    }
    let body = Limited::new(response.into_body(), MAX_BODY).collect().await?;
    Ok(body.to_bytes().into())
}

/// What a user is told about a failed request.
fn reason(error: &(dyn Error + 'static)) -> String {
    if error.is::<LengthLimitError>() {
        return "its response is larger than 1 MiB".to_owned();
    }
    match error.downcast_ref::<hyper::Error>() {
        Some(error) if error.is_parse() => "its response is not HTTP".to_owned(),
        // Hyper's own message only says that the connection has failed.
        Some(error) => error.source().unwrap_or(error).to_string(),
        None => error.to_string(),
    }
}

#[cfg(test)]
mod tests;
