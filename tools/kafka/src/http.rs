//! Sends one request over plain HTTP, for `curl`, `cub` and `rpk`.

use std::time::Duration;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use ureq::{Agent, Error, http};

const MAX_RESPONSE: u64 = 256 << 20;

pub type Response = http::Response<Vec<u8>>;

#[derive(Clone, Default)]
pub struct Request {
    pub method: http::Method,
    /// `http://` is optional.
    pub url: String,
    pub headers: Vec<(String, String)>,
    pub body: Option<Vec<u8>>,
    pub max_redirects: u32,
    pub timeout: Option<Duration>,
    pub connect_timeout: Option<Duration>,
}

impl Request {
    pub fn get(url: String, timeout: Duration) -> Request {
        Request { url, timeout: Some(timeout), ..Request::default() }
    }

    /// Adds a header, unless there is one of this name.
    pub fn default_header(&mut self, name: &str, value: &str) {
        if !self.headers.iter().any(|(given, _)| given.eq_ignore_ascii_case(name)) {
            self.headers.push((name.to_owned(), value.to_owned()));
        }
    }

    /// Takes `USER:PASSWORD`.
    pub fn log_in(&mut self, login: &str) {
        self.default_header("Authorization", &format!("Basic {}", BASE64_STANDARD.encode(login)));
    }

    /// Runs on another thread, so that a signal can stop the tool. Any status is a success.
    pub async fn send(&self) -> Result<Response, Error> {
        let request = self.clone();
        tokio::task::spawn_blocking(|| request.send_blocking()).await.map_err(std::io::Error::from)?
    }

    fn send_blocking(self) -> Result<Response, Error> {
        let config = Agent::config_builder().proxy(None).http_status_as_error(false).max_redirects(self.max_redirects);
        let agent = config.timeout_global(self.timeout).timeout_connect(self.connect_timeout).build().new_agent();
        let url = match self.url.split_once("://").filter(|(scheme, _)| !scheme.contains('/')) {
            None => format!("http://{}", self.url),
            Some((scheme, _)) if scheme.eq_ignore_ascii_case("http") => self.url,
            Some((scheme, _)) => return Err(Error::BadUri(format!("this tool supports http, but not {scheme}"))),
        };
        let mut request = http::Request::builder().method(self.method).uri(url);
        for (name, value) in self.headers.into_iter().filter(|(_, value)| !value.is_empty()) {
            request = request.header(name, value);
        }
        let response = match self.body {
            None => agent.run(request.body(())?),
            Some(body) => agent.run(request.body(body)?),
        };
        let (head, mut body) = response?.into_parts();
        Ok(Response::from_parts(head, body.with_config().limit(MAX_RESPONSE).read_to_vec()?))
    }
}
