//! OAUTHBEARER (RFC 7628, KIP-255, KIP-768): a client shows a JSON Web Token, signed or not.

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde_json::{Value, json};

use super::jwks::KeySet;
use super::{Exchange, Reply, User};
use crate::settings::{Result, Settings, wrong};
use crate::unsupported::{self, OF_VALIDATORS};

/// The setting that decides whether tokens must be signed.
pub const HANDLER: &str = "sasl.server.callback.handler.class";
/// The setting with the address of the provider's keys.
pub const KEYS: &str = "sasl.oauthbearer.jwks.endpoint.url";
const AUDIENCE: &str = "sasl.oauthbearer.expected.audience";
const ISSUER: &str = "sasl.oauthbearer.expected.issuer";

/// What a listener requires of a token.
pub(super) struct Validator {
    /// `None` accepts only tokens without a signature, as Kafka does by default.
    keys: Option<KeySet>,
    name_claim: String,
    scope_claim: String,
    scopes: Vec<String>,
    /// `None` accepts any audience.
    audiences: Option<Vec<String>>,
    issuer: Option<String>,
    skew_ms: f64,
}

impl Validator {
    /// `options` are those of the login module.
    pub(super) fn new(is_signed: bool, settings: &Settings, options: &Settings) -> Result<Validator> {
        let text = |of: &Settings, name, default: &str| of.get(name).unwrap_or(default).to_owned();
        if !is_signed {
            let scopes = options.get("unsecuredValidatorRequiredScope").unwrap_or_default();
            return Ok(Validator {
                keys: None,
                name_claim: text(options, "unsecuredValidatorPrincipalClaimName", "sub"),
                scope_claim: text(options, "unsecuredValidatorScopeClaimName", "scope"),
                scopes: scopes.split_whitespace().map(String::from).collect(),
                audiences: None,
                issuer: None,
                skew_ms: options.number("unsecuredValidatorAllowableClockSkewMs", 0)? as f64,
            });
        }
        unsupported::refuse(settings, OF_VALIDATORS)?;
        let url = settings.get(KEYS).ok_or_else(|| wrong(KEYS, "signed tokens need the address of their keys"))?;
        let refresh = settings.number("sasl.oauthbearer.jwks.endpoint.refresh.ms", 3_600_000)?;
        let audiences: Vec<_> = settings.list(AUDIENCE).map(String::from).collect();
        let any_audience = audiences.is_empty() && allows(settings, "audience");
        Ok(Validator {
            keys: Some(KeySet::new(crate::http::Url::new(KEYS, url, options)?, refresh)?),
            name_claim: text(settings, "sasl.oauthbearer.sub.claim.name", "sub"),
            scope_claim: text(settings, "sasl.oauthbearer.scope.claim.name", "scope"),
            scopes: Vec::new(),
            audiences: (!any_audience).then_some(audiences),
            issuer: settings.get(ISSUER).map(String::from),
            skew_ms: settings.number("sasl.oauthbearer.clock.skew.seconds", 30)? as f64 * 1000.0,
        })
    }

    /// The check with which Kafka's `BrokerJwtValidator` starts.
    pub(super) fn check_expected_claims(&self, settings: &Settings) -> Result<()> {
        for (setting, claim) in [(AUDIENCE, "audience"), (ISSUER, "issuer")] {
            if self.keys.is_some() && settings.list(setting).next().is_none() && !allows(settings, claim) {
                let remedy =
                    format!("set it, or set sasl.oauthbearer.allow.unverified.{claim}=true to accept any {claim}");
                return Err(wrong(setting, format!("signed tokens need it: {remedy}")));
            }
        }
        Ok(())
    }

    /// Responds to a client's first message. A refusal is a challenge in JSON.
    pub(super) async fn respond(&self, message: &str, now: i64, exchange: &mut Exchange) -> Reply {
        let Some((acts_as, token)) = initial_response(message) else { return Reply::Refused(None) };
        let refusal = match self.claims(token).await.and_then(|claims| Ok((self.user(&claims, now as f64)?, claims))) {
            Err(why) => {
                tracing::info!("a bearer token is refused: {why}");
                json!({"status": "invalid_token"}).to_string()
            }
            Ok((_, claims)) if !self.has_scopes(&claims) => {
                format!("{{\"status\":\"insufficient_scope\", \"scope\":\"[{}]\"}}", self.scopes.join(", "))
            }
            Ok((user, _)) if acts_as.is_empty() || acts_as == user.name => return Reply::Done(Vec::new(), user),
            Ok(_) => return Reply::Refused(Some(super::OTHER_ID.to_owned())),
        };
        *exchange = Exchange::Told(refusal.clone());
        Reply::Challenge(refusal.into_bytes())
    }

    /// Checks a token's signature as configured, and returns its claims.
    async fn claims(&self, token: &str) -> Result<Value, &'static str> {
        let malformed = "it is no JSON Web Token";
        let (signed, signature) = token.rsplit_once('.').unwrap_or_default();
        // Kafka's own unsigned tokens end with a dot, but it accepts them without.
        let (signed, signature) = if signed.contains('.') { (signed, signature) } else { (token, "") };
        let (header, claims) = signed.split_once('.').ok_or(malformed)?;
        let object = |part| serde_json::from_slice(&decode(part)?).ok().filter(Value::is_object);
        let (header, claims) = object(header).zip(object(claims)).ok_or(malformed)?;
        let text = |name| header.get(name).and_then(Value::as_str);
        match &self.keys {
            None if text("alg") == Some("none") && signature.is_empty() => {}
            None => return Err("it is signed, and the listener has no keys"),
            Some(_) if header.get("crit").is_some() => return Err("it has a critical header"),
            Some(keys) => {
                let signature = decode(signature).ok_or(malformed)?;
                keys.verify(text("kid"), text("alg").ok_or(malformed)?, signed.as_bytes(), &signature).await?;
            }
        }
        Ok(claims)
    }

    fn user(&self, claims: &Value, now: f64) -> Result<User, &'static str> {
        let time = |name| {
            claims.get(name).map(|value| value.as_f64().map(|seconds| seconds * 1000.0).ok_or("a time is no number"))
        };
        let (expires, issued) = (time("exp").ok_or("it has no exp")??, time("iat").transpose()?);
        let begins = if self.keys.is_some() { time("nbf").transpose()? } else { issued };
        if now - self.skew_ms >= expires {
            return Err("it has expired");
        }
        if begins.is_some_and(|begins| begins > now + self.skew_ms) || issued.is_some_and(|issued| issued >= expires) {
            return Err("it is not valid yet");
        }
        if self.keys.is_some() {
            issued.ok_or("it has no iat")?;
            let audiences = words(claims.get("aud"), false);
            // As in Kafka before 4.4, a token with an audience is refused if none is expected.
            let is_for_us = |ours: &Vec<String>| {
                ours.iter().any(|one| audiences.contains(&one.as_str())) || audiences.is_empty() && ours.is_empty()
            };
            if !self.audiences.as_ref().is_none_or(is_for_us) {
                return Err("its audience is not in sasl.oauthbearer.expected.audience");
            }
            if self.issuer.as_ref().is_some_and(|issuer| claims.get("iss").and_then(Value::as_str) != Some(issuer)) {
                return Err("its issuer is not sasl.oauthbearer.expected.issuer");
            }
        }
        let name = claims.get(&self.name_claim).and_then(Value::as_str).filter(|name| !name.trim().is_empty());
        Ok(User { expires: Some(expires as i64), ..User::named(name.ok_or("it names no user")?) })
    }

    fn has_scopes(&self, claims: &Value) -> bool {
        let granted = words(claims.get(&self.scope_claim), true);
        self.scopes.iter().all(|scope| granted.contains(&scope.as_str()))
    }
}

/// Whether this value of [`HANDLER`] demands signed tokens.
pub fn checks_signatures(handler: &str) -> bool {
    handler.trim().ends_with(".OAuthBearerValidatorCallbackHandler")
}

/// Whether tokens may have any value in this claim, if none is expected.
fn allows(settings: &Settings, claim: &str) -> bool {
    settings
        .get(&format!("sasl.oauthbearer.allow.unverified.{claim}"))
        .is_some_and(|on| on.eq_ignore_ascii_case("true"))
}

/// A claim that is one string or a list of them.
fn words(claim: Option<&Value>, trims: bool) -> Vec<&str> {
    let all = claim.map_or(&[][..], |claim| claim.as_array().map_or(std::slice::from_ref(claim), Vec::as_slice));
    all.iter().filter_map(Value::as_str).map(|word| if trims { word.trim() } else { word }).collect()
}

pub(super) fn decode(part: &str) -> Option<Vec<u8>> {
    BASE64_URL_SAFE_NO_PAD.decode(part.trim_end_matches('=')).ok()
}

/// The authorization id and the token in a client's first message.
fn initial_response(message: &str) -> Option<(&str, &str)> {
    let (acts_as, pairs) = message.strip_prefix("n,")?.split_once(",\u{1}")?;
    let auth = pairs.strip_suffix("\u{1}\u{1}")?.split('\u{1}').find_map(|pair| pair.strip_prefix("auth="))?;
    let (_, token) = auth.split_once(' ').filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"))?;
    Some((if acts_as.is_empty() { acts_as } else { acts_as.strip_prefix("a=")? }, token.trim_start()))
}

/// A token without a signature.
pub fn unsigned(claims: &Value) -> String {
    let [header, claims] =
        [r#"{"alg":"none"}"#.to_owned(), claims.to_string()].map(|part| BASE64_URL_SAFE_NO_PAD.encode(part));
    format!("{header}.{claims}.")
}
