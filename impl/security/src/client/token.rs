//! Where a client gets its bearer token: it creates an unsigned token, reads a file, or asks a provider (KIP-768).

use std::time::Duration;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use bellwether_env::time::{self, Instant};
use bellwether_java::text;
use parking_lot::Mutex;
use serde_json::{Map, Value, json};

use crate::http::{Form, Url};
use crate::sasl::bearer::unsigned;
use crate::settings::{Result, Secret, Settings, wrong};
use crate::unsupported::{self, OF_TOKENS};

const ENDPOINT: &str = "sasl.oauthbearer.token.endpoint.url";

pub(super) struct TokenSource {
    source: Source,
    /// SASL extensions (KIP-342), each `name=value`.
    extensions: Vec<String>,
}

enum Source {
    Fixed(String),
    Unsigned { claims: Map<String, Value>, seconds: i64 },
    Provider { url: Url, form: Form, kept: Mutex<Option<(String, Instant)>> },
}

impl TokenSource {
    /// `options` are those of the login module.
    pub(super) fn new(settings: &Settings, options: &Settings) -> Result<TokenSource> {
        unsupported::refuse(settings, OF_TOKENS)?;
        let named = |prefix| options.with_prefix(prefix);
        let of_java =
            named("extension_").chain(named("unsecuredLoginExtension_")).map(|(name, value)| format!("{name}={value}"));
        let extensions = of_java.chain(settings.list("sasl.oauthbearer.extensions").map(String::from)).collect();
        let Some(url) = settings.get(ENDPOINT) else {
            let mut claims: Map<_, _> =
                named("unsecuredLoginStringClaim_").map(|(name, value)| (name.into(), value.into())).collect();
            let mut of_librdkafka = settings.get("sasl.oauthbearer.config").unwrap_or_default().split_whitespace();
            claims.extend(of_librdkafka.find_map(|word| Some(("sub".into(), word.strip_prefix("principal=")?.into()))));
            if claims.is_empty() {
                return Err(wrong(
                    ENDPOINT,
                    "OAUTHBEARER needs this, or unsecuredLoginStringClaim_sub in sasl.jaas.config",
                ));
            }
            let seconds = options.number("unsecuredLoginLifetimeSeconds", 3600)?;
            return Ok(TokenSource { source: Source::Unsigned { claims, seconds }, extensions });
        };
        let either = |names: &[&str], option| settings.first(names).map(|(_, value)| value).or(options.get(option));
        let id = either(&["sasl.oauthbearer.client.credentials.client.id", "sasl.oauthbearer.client.id"], "clientId");
        let secret = ["sasl.oauthbearer.client.credentials.client.secret", "sasl.oauthbearer.client.secret"];
        let both = format!("{}:{}", id.unwrap_or_default(), either(&secret, "clientSecret").unwrap_or_default());
        let mut fields = form_urlencoded::Serializer::new(String::new());
        fields.append_pair("grant_type", "client_credentials");
        if let Some(scope) = either(&["sasl.oauthbearer.scope"], "scope") {
            fields.append_pair("scope", scope);
        }
        let authorization = Secret::new(format!("Basic {}", BASE64_STANDARD.encode(both)));
        let source = Source::Provider {
            url: Url::new(ENDPOINT, url, &provider_trust(settings, options))?,
            form: Form { authorization, fields: fields.finish() },
            kept: Mutex::default(),
        };
        Ok(TokenSource { source, extensions })
    }

    pub(super) fn fixed(token: String) -> TokenSource {
        TokenSource { source: Source::Fixed(token), extensions: Vec::new() }
    }

    /// The client's first message.
    pub(super) async fn message(&self) -> Result<String> {
        let extensions: String = self.extensions.iter().map(|pair| format!("{pair}\u{1}")).collect();
        Ok(format!("n,,\u{1}auth=Bearer {}\u{1}{extensions}\u{1}", self.token().await?))
    }

    async fn token(&self) -> Result<String> {
        match &self.source {
            Source::Fixed(token) => Ok(token.clone()),
            Source::Unsigned { claims, seconds } => {
                let (mut claims, now) = (claims.clone(), time::wall().as_secs() as i64);
                claims.extend([("iat".into(), json!(now)), ("exp".into(), json!(now.saturating_add(*seconds)))]);
                Ok(unsigned(&claims.into()))
            }
            Source::Provider { url, form, kept } => {
                if let Some(file) = url.read_file() {
                    let token = text::decode_value(&file?).map_err(|why| wrong(ENDPOINT, why))?;
                    return Ok(token.trim().to_owned());
                }
                if let Some((token, _)) = kept.lock().as_ref().filter(|(_, until)| time::now() < *until) {
                    return Ok(token.clone());
                }
                let response = url.fetch(Some(form)).await?;
                let response: Value = serde_json::from_slice(&response).unwrap_or_default();
                let token = response.get("access_token").and_then(Value::as_str);
                let token = token.ok_or_else(|| wrong(ENDPOINT, "its response has no access_token"))?.to_owned();
                let seconds = response.get("expires_in").and_then(Value::as_u64).unwrap_or(0).min(86_400);
                *kept.lock() = Some((token.clone(), time::now() + Duration::from_secs(seconds) / 2));
                Ok(token)
            }
        }
    }
}

/// The settings for HTTPS to the provider. Java has them in the login module, and librdkafka under `https.ca.`.
fn provider_trust(settings: &Settings, options: &Settings) -> Settings {
    let of_librdkafka = settings.with_prefix("https.ca.").map(|(rest, value)| (format!("ssl.ca.{rest}"), value));
    options.with_prefix("").map(|(name, value)| (name.to_owned(), value)).chain(of_librdkafka).collect()
}
