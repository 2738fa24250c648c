//! Keeps out callers without the token, if there is one, and web pages of other origins: a browser can reach loopback.

use std::net::{Ipv4Addr, Ipv6Addr};

use axum::http::{HeaderMap, HeaderValue, Method, Request};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use bellwether_security::Secret;

use crate::spelling::quote;

/// Lists more host names to accept, separated by commas. `*` allows all.
const HOSTS_VARIABLE: &str = "BELLWETHER_CONTROL_HOSTS";
/// If this variable is set, every request except `/health` must carry its value as a token.
pub const TOKEN_VARIABLE: &str = "BELLWETHER_CONTROL_TOKEN";
/// Domains in which the public DNS has no names.
const PRIVATE_DOMAINS: [&str; 4] = [".localhost", ".internal", ".svc", ".cluster.local"];

/// These headers are set on each response that does not have them already.
const HEADERS: [(&str, &str); 7] = [
    ("cache-control", "no-store"),
    ("content-security-policy", "default-src 'none'; frame-ancestors 'none'"),
    ("cross-origin-opener-policy", "same-origin"),
    ("cross-origin-resource-policy", "same-origin"),
    ("referrer-policy", "same-origin"),
    ("x-content-type-options", "nosniff"),
    ("x-frame-options", "DENY"),
];

/// Who may reach the Schema Registry, besides those who may reach a control address.
#[derive(Clone, Default)]
pub struct Allowed {
    /// Public host names.
    pub hosts: Vec<String>,
    /// The origins of web pages, or `*` for all.
    pub origins: Vec<String>,
    /// The methods that browsers let these pages use, besides GET, HEAD and POST.
    pub methods: Option<String>,
}

/// Decides which requests are served.
pub(super) struct Guards {
    allowed: Allowed,
    token: Option<Secret>,
}

/// The token in the environment, unless it is empty.
pub fn control_token() -> Option<Secret> {
    let token = std::env::var_os(TOKEN_VARIABLE).map(|token| token.as_encoded_bytes().trim_ascii().to_vec());
    token.filter(|token| !token.is_empty()).map(Secret::new)
}

impl Guards {
    /// For a control address.
    pub(super) fn new(token: Option<Secret>) -> Guards {
        Guards { token, ..Guards::without_token(Allowed::default()) }
    }

    /// For the other servers. The token belongs to the control address.
    pub(super) fn without_token(allowed: Allowed) -> Guards {
        let listed = std::env::var(HOSTS_VARIABLE).unwrap_or_default();
        let hosts = listed.split(',').chain(allowed.hosts.iter().map(String::as_str));
        Guards { allowed: Allowed { hosts: hosts.map(|host| name_of(host.trim())).collect(), ..allowed }, token: None }
    }

    /// The CORS headers of the response, if the request comes from a page of an allowed origin.
    pub(super) fn cross_origin<B>(&self, request: &Request<B>) -> Option<HeaderMap> {
        let origin = request.headers().get("origin")?;
        self.allowed.origins.iter().find(|allowed| *allowed == "*" || origin == *allowed)?;
        let mut headers = HeaderMap::new();
        headers.insert("access-control-allow-origin", origin.clone());
        if let Some(methods) = self.allowed.methods.as_ref().and_then(|methods| methods.parse().ok()) {
            headers.insert("access-control-allow-methods", methods);
        }
        if let Some(wanted) = request.headers().get("access-control-request-headers") {
            headers.insert("access-control-allow-headers", wanted.clone());
        }
        Some(headers)
    }

    /// Whether the request has the token or needs none. Browsers send it as the password of any user.
    pub(super) fn is_authenticated<B>(&self, request: &Request<B>) -> bool {
        let Some(token) = self.token.as_ref().filter(|_| request.uri().path() != "/health") else { return true };
        let header = request.headers().get("authorization").map(|value| String::from_utf8_lossy(value.as_bytes()));
        match header.as_ref().and_then(|header| header.split_once(' ')) {
            Some((scheme, given)) if scheme.eq_ignore_ascii_case("bearer") => token.matches(given.trim().as_bytes()),
            Some((scheme, given)) if scheme.eq_ignore_ascii_case("basic") => {
                let pair = BASE64_STANDARD.decode(given.trim()).unwrap_or_default();
                pair.splitn(2, |byte| *byte == b':').nth(1).is_some_and(|password| token.matches(password))
            }
            _ => false,
        }
    }

    /// Fails with the reason if a page of another origin may have sent the request.
    pub(super) fn admit<B>(&self, request: &Request<B>) -> Result<(), String> {
        let all = |name: &'static str| {
            request.headers().get_all(name).into_iter().map(|value| String::from_utf8_lossy(value.as_bytes()))
        };
        if let Some(host) = all("host").find(|host| !self.accepts_host(&name_of(host))) {
            return Err(format!(
                "the host name {} is not allowed; use an IP address, or start Bellwether with the name in \
                 {HOSTS_VARIABLE}",
                quote(&name_of(&host))
            ));
        }
        if self.cross_origin(request).is_some() {
            return Ok(());
        }
        let is_own = |origin: &str| {
            let address = origin.strip_prefix("http://").or_else(|| origin.strip_prefix("https://"));
            address.zip(all("host").next()).is_some_and(|(address, host)| address.eq_ignore_ascii_case(&host))
        };
        if let Some(origin) = all("origin").find(|origin| !is_own(origin)) {
            return Err(format!("requests from another origin ({}) are not allowed", quote(&origin)));
        }
        let follows_link = request.method() == Method::GET
            && request.uri().path() == "/"
            && all("sec-fetch-dest").any(|destination| destination == "document");
        if !follows_link && all("sec-fetch-site").any(|site| site != "same-origin" && site != "none") {
            return Err("requests from another origin are not allowed".into());
        }
        Ok(())
    }

    /// Whoever owns a public name can point it at this address, and their page then has our origin (DNS rebinding).
    /// A name without a dot is not public: it is `localhost`, or a service of Compose or of a CI job.
    fn accepts_host(&self, name: &str) -> bool {
        !name.contains('.')
            || name.parse::<Ipv4Addr>().is_ok()
            || name.trim_matches(['[', ']']).parse::<Ipv6Addr>().is_ok()
            || PRIVATE_DOMAINS.iter().any(|domain| name.ends_with(domain))
            || self.allowed.hosts.iter().any(|allowed| allowed == name || allowed == "*")
    }
}

/// Forbids other pages to frame, embed or reinterpret a response.
pub(super) fn protect(headers: &mut HeaderMap) {
    for (name, value) in HEADERS {
        headers.entry(name).or_insert(HeaderValue::from_static(value));
    }
}

/// A Host header without its port and final dot, in lower case.
fn name_of(host: &str) -> String {
    let with_port = host.rsplit_once(':').filter(|(_, port)| port.bytes().all(|b| b.is_ascii_digit()));
    with_port.map_or(host, |(name, _)| name).trim_end_matches('.').to_ascii_lowercase()
}
