//! Finds a request's route, and reads its path, options and body.

use bellwether_java::text;
use percent_encoding::percent_decode_str;
use serde_json::Value;

use super::{Outcome, ROUTES, Route, reply};
use crate::error::{Code, Error};
use crate::schema::{LATEST, Object};
use crate::subject::{DEFAULT_CONTEXT, Subject};

pub(crate) struct Request {
    pub(super) route: Route,
    /// The context of a path that begins with `/contexts/NAME`, or else the default context.
    pub(super) context: String,
    /// The segments of the path in place of the route's stars.
    arguments: Vec<String>,
    options: Vec<(String, String)>,
    pub(super) body: Object,
}

impl Request {
    pub(crate) fn parse(method: &str, path_and_query: &str, body: &[u8]) -> Result<Request, Error> {
        let (path, query) = path_and_query.split_once('?').unwrap_or((path_and_query, ""));
        let decode = |segment| percent_decode_str(segment).decode_utf8().map(String::from);
        let segments: Result<Vec<_>, _> = path.split('/').filter(|segment| !segment.is_empty()).map(decode).collect();
        let segments = segments.map_err(|_| Code::BadRequest.with("The path is not in UTF-8."))?;
        let (context, segments) = match segments.as_slice() {
            [first, name, rest @ ..] if first == "contexts" && !rest.is_empty() => (context_named(name)?, rest),
            all => (DEFAULT_CONTEXT.to_owned(), all),
        };
        let (route, arguments) = find_route(if method == "HEAD" { "GET" } else { method }, segments)?;
        let options = form_urlencoded::parse(query.as_bytes()).into_owned().collect();
        let body = if matches!(method, "POST" | "PUT") { parse_body(body)? } else { Object::new() };
        Ok(Request { route, context, arguments, options, body })
    }

    /// The first variable segment of the path. Empty if there is none.
    pub(super) fn name(&self) -> &str {
        self.arguments.first().map_or("", String::as_str)
    }

    pub(super) fn subject(&self) -> Subject {
        Subject::parse(self.name(), &self.context)
    }

    /// The version that follows the subject, if there is one.
    pub(super) fn version(&self) -> Result<Option<i32>, Error> {
        let Some(text) = self.arguments.get(1).map(|text| text.trim()) else { return Ok(None) };
        match text.parse() {
            Ok(number @ (1.. | LATEST)) => Ok(Some(number)),
            _ if text.eq_ignore_ascii_case("latest") => Ok(Some(LATEST)),
            _ => Err(Code::InvalidVersion.with(format!(
                "The specified version '{text}' is not a valid version id. Use a number from 1, or \"latest\"."
            ))),
        }
    }

    /// All values of an option.
    pub(super) fn options(&self, name: &'static str) -> impl Iterator<Item = &str> {
        self.options.iter().filter(move |(own, _)| own == name).map(|(_, value)| value.as_str())
    }

    pub(super) fn option(&self, name: &'static str) -> Option<&str> {
        self.options(name).next()
    }

    /// Python's client writes `True`.
    pub(super) fn flag(&self, name: &'static str) -> bool {
        self.option(name).is_some_and(|value| value.eq_ignore_ascii_case("true"))
    }

    /// Responds with the part of a list that `offset` and `limit` select. A limit below 1 means all.
    pub(super) fn page(&self, items: &mut dyn Iterator<Item = Value>) -> Outcome {
        let number = |name| match self.option(name).map_or(Ok(0), str::parse::<i64>) {
            Ok(number) => Ok(usize::try_from(number).unwrap_or(0)),
            Err(_) => Err(Code::BadRequest.with(format!("The option {name} must be a number."))),
        };
        let limit = Some(number("limit")?).filter(|limit| *limit > 0).unwrap_or(usize::MAX);
        reply(items.skip(number("offset")?).take(limit).collect())
    }
}

/// A path may have `name`, `.name` or `:.name:`.
pub(super) fn context_named(name: &str) -> Result<String, Error> {
    let name = name.trim_matches(':');
    if name.contains(':') {
        return Err(Code::BadRequest.with("The name of a context cannot contain a colon."));
    }
    Ok(format!(".{}", name.strip_prefix('.').unwrap_or(name)))
}

fn find_route(method: &str, segments: &[String]) -> Result<(Route, Vec<String>), Error> {
    let mut methods = Vec::new();
    for (own, pattern, route) in ROUTES {
        let parts = pattern.split_terminator('/');
        let pairs = parts.clone().zip(segments);
        if parts.count() == segments.len() && pairs.clone().all(|(part, segment)| part == "*" || part == segment) {
            if own == method {
                return Ok((route, pairs.filter(|(part, _)| *part == "*").map(|(_, it)| it.clone()).collect()));
            }
            methods.push(own);
        }
    }
    Err(match methods.is_empty() {
        true => Code::NoRoute.with("HTTP 404 Not Found"),
        false => Code::WrongMethod.with(format!("HTTP 405 Method Not Allowed: use {}", methods.join(" or "))),
    })
}

fn parse_body(body: &[u8]) -> Result<Object, Error> {
    let body = text::decode_whole(body).ok_or_else(|| Code::BadRequest.with("The body is not in UTF-8."))?;
    if body.trim_ascii().is_empty() {
        return Ok(Object::new());
    }
    match serde_json::from_str(&body) {
        Ok(Value::Object(object)) => Ok(object),
        Ok(_) => Err(Code::BadRequest.with("The body must be a JSON object.")),
        Err(error) => Err(Code::BadRequest.with(format!("The body is not valid JSON: {error}"))),
    }
}
