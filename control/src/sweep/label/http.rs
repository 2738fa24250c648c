//! Reads the heads of HTTP/1 requests and responses.

use httparse::{EMPTY_HEADER, Header, Request, Response};

use super::frames::{take, take_line};
use super::{Action, Event, KEPT, Ledger, Reader, Reply, Statement, hash, is_word};

const HEADERS: usize = 128;

#[derive(Default)]
pub(super) struct Http {
    request: Vec<u8>,
    response: Vec<u8>,
    /// The bytes that are left of the request's body.
    body: usize,
    /// A chunked body is taken to last until the response.
    is_chunked: bool,
    /// Whether the server has asked for the body with status 100.
    continues: bool,
    rest: Rest,
}

/// What is left of a response. A server may send the head before it has done the work.
#[derive(Default)]
enum Rest {
    #[default]
    Nothing,
    Head,
    Bytes(usize),
    /// Up to the empty chunk. This has the last bytes so far.
    Chunks(Vec<u8>),
    UntilClosed,
}

impl Rest {
    /// The body that follows a final head.
    fn body(status: u16, headers: &[Header]) -> Rest {
        match content_length(headers) {
            _ if status == 204 || status == 304 => Rest::Nothing,
            _ if headers.iter().any(|header| header.name.eq_ignore_ascii_case("transfer-encoding")) => {
                Rest::Chunks(b"\r\n".into())
            }
            length => length.map_or(Rest::UntilClosed, Rest::Bytes),
        }
    }

    fn consume(&mut self, bytes: &[u8]) {
        const LAST_CHUNK: &[u8] = b"\r\n0\r\n\r\n";
        let has_ended = match self {
            Rest::Bytes(left) => {
                *left = left.saturating_sub(bytes.len());
                *left == 0
            }
            Rest::Chunks(end) => {
                end.extend(bytes);
                end.drain(..end.len().saturating_sub(LAST_CHUNK.len()));
                end == LAST_CHUNK
            }
            Rest::Nothing | Rest::Head | Rest::UntilClosed => false,
        };
        if has_ended {
            *self = Rest::Nothing;
        }
    }
}

/// Names a request after its method and its resource: the first part of its path, apart from `api` and a version. Later
/// parts may be values, even if they look like words.
pub(super) fn first_line(head: &[u8]) -> Option<Statement> {
    let head = String::from_utf8_lossy(head);
    let (method, rest) = head.split_once(' ')?;
    let action = match method {
        "GET" | "HEAD" | "OPTIONS" => Action::Other,
        "POST" => Action::Add,
        "PUT" | "PATCH" => Action::Change,
        "DELETE" => Action::Remove,
        _ => return None,
    };
    let path = rest.strip_prefix('/')?.split([' ', '?', '#', ';', '\r', '\n']).next()?;
    let is_prefix = |part: &&str| *part == "api" || part.strip_prefix('v').is_some_and(|n| n.parse::<f32>().is_ok());
    let resource = path.split('/').find(|part| !is_prefix(part)).filter(|part| is_word(part));
    let shape = hash(Vec::from_iter(path.split('/').filter(|part| is_word(part))));
    Some(Statement { shape, ..Statement::new(method, resource.unwrap_or_default(), action) })
}

/// Moves bytes to `head`. Returns it once it is complete.
fn take_head(bytes: &mut &[u8], head: &mut Vec<u8>) -> Option<Vec<u8>> {
    while take_line(bytes, head) {
        if head.ends_with(b"\n\r\n") || head.ends_with(b"\n\n") {
            return Some(std::mem::take(head));
        }
    }
    None
}

fn content_length(headers: &[Header]) -> Option<usize> {
    let header = headers.iter().find(|header| header.name.eq_ignore_ascii_case("content-length"))?;
    str::from_utf8(header.value).ok()?.parse().ok()
}

impl Reader for Http {
    fn request(&mut self, mut bytes: &[u8], ledger: &mut Ledger) -> Option<()> {
        if std::mem::take(&mut self.continues) {
            ledger.name(&Statement::new("body", &ledger.next_waiting()?.name(), Action::Other));
        }
        while !self.is_chunked {
            self.body -= take(&mut bytes, self.body).len();
            let mut headers = [EMPTY_HEADER; HEADERS];
            let Some(head) = take_head(&mut bytes, &mut self.request) else {
                // The start is enough to tell another protocol, whose client would never complete the head.
                Request::new(&mut headers).parse(take(&mut self.request.as_slice(), 256)).ok()?;
                break;
            };
            let mut request = Request::new(&mut headers);
            request.parse(&head).ok()?;
            let has = |name| request.headers.iter().any(|header| header.name.to_ascii_lowercase().contains(name));
            (self.body, self.is_chunked) = (content_length(request.headers).unwrap_or(0), has("transfer-encoding"));
            let mut statement = first_line(&head).unwrap_or_else(Statement::unread);
            if statement.action == Action::Add && has("idempoten") {
                statement.action = Action::Change;
            }
            // The bodies of responses are not read, so those of pipelined requests cannot be told apart.
            let is_pipelined = ledger.next_waiting().is_some();
            ledger.send(statement);
            self.rest = Rest::Head;
            (!is_pipelined).then_some(())?;
        }
        (self.request.len() < KEPT).then_some(())
    }

    fn reply(&mut self, mut bytes: &[u8], ledger: &mut Ledger) -> Option<()> {
        while ledger.next_waiting().is_some()
            && let Some(head) = take_head(&mut bytes, &mut self.response)
        {
            let mut headers = [EMPTY_HEADER; HEADERS];
            let mut response = Response::new(&mut headers);
            response.parse(&head).ok()?;
            let status = response.code.filter(|status| *status != 101)?;
            self.continues = status == 100;
            let event = match (status, content_length(response.headers)) {
                (..200, _) => continue,
                (201 | 204, _) => Some(Event::Accepted(status.into())),
                // The body may say that the request was a duplicate, and then most likely has another length.
                (..300, Some(length)) => Some(Event::Accepted(hash((status, length)))),
                (400..500, _) => Some(Event::Declined),
                _ => None,
            };
            let statement = ledger.answered().filter(Statement::writes);
            // The response to a query may be an endless stream, and its end changes nothing.
            self.rest = if statement.is_some() { Rest::body(status, response.headers) } else { Rest::Nothing };
            ledger.events.extend(statement.zip(event));
            self.is_chunked = false;
        }
        self.rest.consume(bytes);
        (self.response.len() < KEPT).then_some(())
    }

    fn is_partial(&self) -> bool {
        !self.request.is_empty()
    }

    fn progress(&self) -> Reply {
        match self.rest {
            Rest::Head if self.continues => Reply::Prompt,
            Rest::Nothing => Reply::Complete,
            _ => Reply::Pending,
        }
    }
}
