//! As much of `curl` as the health checks and set-up jobs of a Schema Registry use, with curl's exit codes.

use std::io::{self, ErrorKind, Read as _, Write as _};
use std::time::{Duration, Instant};

use ureq::Error;

use crate::failure::{Failure, Outcome, unsupported, usage};
use crate::http::{Request, Response};
use crate::options::Options;

const HELP: &str = "\
Send one request over plain HTTP. This is Bellwether's stand-in for curl, and has only these options.

  --url URL                    The same as a URL without an option
  --request, -X METHOD         By default GET, or POST with data
  --head, -I                   Send HEAD, and print the headers
  --header, -H NAME:VALUE      May be repeated
  --user, -u USER:PASSWORD     Basic authentication
  --data, -d TEXT              The body. @FILE reads a file without its line ends, and @- standard input
  --data-binary TEXT           The same, with the line ends
  --json TEXT                  Like --data-binary, with the headers for JSON
  --data-raw TEXT              The body, even if it starts with @
  --location, -L               Follow redirects
  --output, -o FILE            Write the response there
  --include, -i                Print the headers too
  --write-out, -w TEXT         Print this at the end, with the status for %{http_code}
  --fail, -f                   From status 400 on, exit with 22 and print no body
  --fail-with-body             The same, with the body
  --silent, -s                 Print no errors
  --show-error, -S             Print errors despite --silent
  --max-time, -m SECONDS       The limit for each attempt
  --connect-timeout SECONDS    The limit for connecting
  --retry N                    Try again after a timeout, an unknown host, and 408, 429, 500, 502, 503 or 504
  --retry-connrefused          Also after a refused connection
  --retry-all-errors           Also after any other error
  --retry-delay SECONDS        By default 1, and then twice as long each time
  --retry-max-time SECONDS     Do not try again after this time
  --insecure, -k, --verbose, -v, --no-progress-meter, --globoff, -g, --ipv4, -4, -a, -l  Have no effect
  --noproxy HOSTS              Has no effect: no proxy is used

Example: curl -fsS http://localhost:8081/subjects";

const BAD_URL: u8 = 3;
const UNKNOWN_HOST: u8 = 6;
const NOT_CONNECTED: u8 = 7;
const BAD_STATUS: u8 = 22;
const NOT_WRITTEN: u8 = 23;
const NOT_READ: u8 = 26;
const TIMEOUT: u8 = 28;
const REDIRECTS: u8 = 47;
const NOT_RECEIVED: u8 = 56;

pub async fn main(args: &[String]) -> Outcome {
    run(args).await.map_err(|failure| failure.exiting_with_2("curl"))
}

async fn run(args: &[String]) -> Outcome {
    let options = Options::getopt(HELP, args)?;
    let write_out = options.last("write-out").unwrap_or_default().replace("%{response_code}", "%{http_code}");
    if write_out.starts_with('@') || write_out.replace("%{http_code}", "").contains("%{") {
        return unsupported(format_args!("--write-out {write_out}, but only %{{http_code}}"));
    }
    let result = send_with_retries(&options, &request(&options).await?).await?;
    let mut error = error_of(&options, &result);
    if let Ok(response) = &result
        && let Err(why) = print(&options, response, error.is_none() || options.has("fail-with-body"))
    {
        error = Some((NOT_WRITTEN, format!("cannot write the response: {why}")));
    }
    let status = result.map_or(0, |response| response.status().as_u16());
    let write_out = write_out.replace("\\n", "\n").replace("\\r", "\r").replace("\\t", "\t");
    let _ = write(None, write_out.replace("%{http_code}", &format!("{status:03}")).as_bytes());
    let Some((code, why)) = error else { return Ok(()) };
    if !options.has("silent") || options.has("show-error") {
        complain!("curl: ({code}) {why}");
    }
    Err(Failure::Exit(code))
}

async fn request(options: &Options) -> Outcome<Request> {
    let urls = Vec::from_iter(options.words.iter().map(String::as_str).chain(options.all("url")));
    let [url] = urls[..] else { return usage(format!("expected one URL, but found {urls:?}")) };
    let body = body(options).await?;
    let implied = if options.has("head") { "HEAD" } else { body.as_ref().map_or("GET", |_| "POST") };
    let method = options.last("request").unwrap_or(implied);
    let mut request = Request {
        method: method.parse().or_else(|_| usage(format!("'{method}' is not a method")))?,
        url: url.to_owned(),
        headers: Vec::new(),
        body,
        max_redirects: if options.has("location") { 50 } else { 0 },
        timeout: seconds(options, "max-time")?,
        connect_timeout: seconds(options, "connect-timeout")?,
    };
    for header in options.all("header") {
        let Some((name, value)) = header.split_once(':') else { return unsupported("--header without a colon") };
        request.headers.push((name.to_owned(), value.trim().to_owned()));
    }
    if options.has("json") {
        request.default_header("Content-Type", "application/json");
        request.default_header("Accept", "application/json");
    } else if request.body.is_some() {
        request.default_header("Content-Type", "application/x-www-form-urlencoded");
    }
    if let Some(login) = options.last("user") {
        request.log_in(login);
    }
    Ok(request)
}

async fn body(options: &Options) -> Outcome<Option<Vec<u8>>> {
    let mut parts = Vec::new();
    for (name, text) in options.given.iter().filter(|(name, _)| name.starts_with("data") || *name == "json") {
        let text = text.as_deref().unwrap_or_default();
        let Some(path) = text.strip_prefix('@').filter(|_| *name != "data-raw") else {
            parts.push(text.into());
            continue;
        };
        let mut data = read(path).await.map_err(|why| {
            complain!("curl: ({NOT_READ}) cannot read {path}: {why}");
            Failure::Exit(NOT_READ)
        })?;
        data.retain(|byte| *name != "data" || !b"\r\n".contains(byte));
        parts.push(data);
    }
    Ok((!parts.is_empty()).then(|| if options.has("json") { parts.concat() } else { parts.join(&b'&') }))
}

async fn read(path: &str) -> io::Result<Vec<u8>> {
    let mut data = Vec::new();
    match path {
        "-" => tokio::task::spawn_blocking(|| io::stdin().read_to_end(&mut data).map(|_| data)).await?,
        _ => std::fs::read(path),
    }
}

/// None for 0, which stands for the default.
fn seconds(options: &Options, name: &str) -> Outcome<Option<Duration>> {
    match options.last(name).unwrap_or("0").parse() {
        Ok(0.0) => Ok(None),
        Ok(seconds @ 0.0..1e9) => Ok(Some(Duration::from_secs_f64(seconds))),
        _ => usage(format!("--{name} needs a number of seconds")),
    }
}

async fn send_with_retries(options: &Options, request: &Request) -> Outcome<Result<Response, Error>> {
    let retries: u32 = options.last("retry").unwrap_or("0").parse().or_else(|_| usage("--retry needs a number"))?;
    let (delay, limit) = (seconds(options, "retry-delay")?, seconds(options, "retry-max-time")?);
    let (began, mut result) = (Instant::now(), request.send().await);
    for retry in 0..retries {
        let may_pass = match (&result, error_of(options, &result)) {
            (Ok(response), _) if matches!(response.status().as_u16(), 408 | 429 | 500 | 502..=504) => true,
            (_, Some((TIMEOUT | UNKNOWN_HOST, _))) => true,
            (_, Some((NOT_CONNECTED, _))) if options.has("retry-connrefused") => true,
            (_, error) => error.is_some() && options.has("retry-all-errors"),
        };
        if !may_pass || limit.is_some_and(|limit| began.elapsed() >= limit) {
            break;
        }
        tokio::time::sleep(delay.unwrap_or(Duration::from_secs(1 << retry.min(9)))).await;
        result = request.send().await;
    }
    Ok(result)
}

/// The exit code and the message, unless the attempt counts as a success.
fn error_of(options: &Options, result: &Result<Response, Error>) -> Option<(u8, String)> {
    let error = match result.as_ref().map(|response| response.status().as_u16()) {
        Ok(status @ 400..) if options.count(&["fail", "fail-with-body"]) > 0 => {
            return Some((BAD_STATUS, format!("The requested URL returned error: {status}")));
        }
        other => other.err()?,
    };
    let code = match error {
        Error::BadUri(_) | Error::Http(_) => BAD_URL,
        Error::HostNotFound => UNKNOWN_HOST,
        // The standard library has no kind of error for this.
        Error::Io(error) if error.to_string().contains("lookup address") => UNKNOWN_HOST,
        Error::ConnectionFailed => NOT_CONNECTED,
        Error::Io(error) if error.kind() == ErrorKind::ConnectionRefused => NOT_CONNECTED,
        Error::Timeout(_) => TIMEOUT,
        Error::TooManyRedirects => REDIRECTS,
        _ => NOT_RECEIVED,
    };
    Some((code, error.to_string()))
}

fn print(options: &Options, response: &Response, with_body: bool) -> io::Result<()> {
    let mut text = Vec::new();
    if options.count(&["head", "include"]) > 0 {
        write!(text, "{:?} {}\r\n", response.version(), response.status())?;
        for (name, value) in response.headers() {
            write!(text, "{name}: {}\r\n", String::from_utf8_lossy(value.as_bytes()))?;
        }
        text.extend(b"\r\n");
    }
    if with_body && !options.has("head") {
        text.extend(response.body());
    }
    if with_body || !text.is_empty() { write(options.last("output"), &text) } else { Ok(()) }
}

fn write(path: Option<&str>, data: &[u8]) -> io::Result<()> {
    match path {
        None | Some("-") => io::stdout().write_all(data).and_then(|()| io::stdout().flush()),
        Some(path) => std::fs::write(path, data),
    }
}
