//! TLS and SASL of one listener.

use std::error::Error;
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::Rules;
use bellwether_security::jaas::LoginModule;
use bellwether_security::sasl::bearer::{HANDLER, KEYS, checks_signatures};
use bellwether_security::sasl::{Mechanism, Server};
use bellwether_security::tls::ServerTls;
use bellwether_security::{Protocol, SecurityError, Settings};
use parking_lot::RwLock;

use super::{Logins, Sources, listener_settings};
use crate::config::Config;

const MECHANISMS: &str = "sasl.enabled.mechanisms";

pub(crate) struct ListenerSecurity {
    pub(crate) protocol: Protocol,
    tls: RwLock<Option<Arc<ServerTls>>>,
    /// The mechanisms, each with its connections.max.reauth.ms, if that is set.
    pub(crate) mechanisms: Vec<(Server, Option<u64>)>,
    pub(crate) logins: Arc<Logins>,
    /// connection.failed.authentication.delay.ms.
    pub(crate) failure_delay: Duration,
    /// sasl.server.max.receive.size.
    pub(crate) max_frame: usize,
    /// Only the nodes of this process can log in, and they may do everything.
    pub(crate) is_private: bool,
    pub(crate) rules: Rules,
}

impl ListenerSecurity {
    pub(super) fn new(
        sources: &Sources<'_>,
        name: &str,
        protocol: Protocol,
        logins: Arc<Logins>,
    ) -> Result<ListenerSecurity, Box<dyn Error>> {
        let settings = listener_settings(sources.config, name, None);
        let mut listener = ListenerSecurity::without_credentials(protocol, &settings, logins)?;
        listener.rules = sources.config.rules;
        *listener.tls.get_mut() = protocol.tls.then(|| ServerTls::new(&settings)).transpose()?.map(Arc::new);
        for mechanism in if protocol.sasl { enabled(name, &settings)? } else { Vec::new() } {
            let settings = listener_settings(sources.config, name, Some(mechanism.name()));
            let (modules, users) = (sources.modules(name, &settings)?, &listener.logins.users);
            if mechanism == Mechanism::Plain && modules.is_empty() && users.is_empty() {
                let inline = format!("listener.name.{}.plain.sasl.jaas.config", name.to_ascii_lowercase());
                return Err(format!("PLAIN has no users: set {inline}, or name a JAAS file in KAFKA_OPTS").into());
            }
            if mechanism == Mechanism::OAuthBearer {
                check_keys_are_used(sources.config, name, &settings)?;
            }
            let longest = u64::try_from(settings.number("connections.max.reauth.ms", 0)?).ok().filter(|ms| *ms > 0);
            let server = Server::new(mechanism, &settings, &modules, users)?;
            if sources.config.release().demands_token_claims() {
                server.check_expected_claims(&settings)?;
            }
            listener.mechanisms.push((server, longest));
        }
        Ok(listener)
    }

    pub(super) fn for_this_process(
        modules: &[LoginModule],
        logins: Arc<Logins>,
    ) -> Result<ListenerSecurity, SecurityError> {
        let (protocol, settings) = (Protocol { sasl: true, tls: false }, Settings::default());
        let mechanisms = vec![(Server::new(Mechanism::Plain, &settings, modules, &[])?, None)];
        let listener = ListenerSecurity::without_credentials(protocol, &settings, logins)?;
        Ok(ListenerSecurity { mechanisms, is_private: true, ..listener })
    }

    fn without_credentials(
        protocol: Protocol,
        settings: &Settings,
        logins: Arc<Logins>,
    ) -> Result<ListenerSecurity, SecurityError> {
        let delay = settings.number("connection.failed.authentication.delay.ms", 100)?;
        Ok(ListenerSecurity {
            protocol,
            tls: RwLock::default(),
            mechanisms: Vec::new(),
            logins,
            failure_delay: Duration::from_millis(delay.try_into().unwrap_or(0)),
            max_frame: settings.number("sasl.server.max.receive.size", 512 << 10)?.try_into().unwrap_or(usize::MAX),
            is_private: false,
            rules: Rules::all(),
        })
    }

    /// Its TLS with the current stores, if it has any.
    pub(crate) fn tls(&self) -> Option<Arc<ServerTls>> {
        self.tls.read().clone()
    }

    /// The listener's TLS with the stores that are configured now, ready to replace the current one.
    pub(super) fn next_tls(&self, sources: &Sources<'_>, name: &str) -> Result<Option<ServerTls>, SecurityError> {
        let Some(current) = self.tls() else { return Ok(None) };
        let settings = listener_settings(sources.config, name, None);
        let next = ServerTls::new(&settings)?;
        if sources.config.broker && sources.config.inter_broker() == name {
            current.check_trust(&next)?;
        }
        current.check_successor(&next, &settings).map(|()| Some(next))
    }

    pub(super) fn replace_tls(&self, tls: ServerTls) {
        *self.tls.write() = Some(Arc::new(tls));
    }
}

/// Fails if a listener has an identity provider's keys, but would accept unsigned tokens because it names no handler.
/// Keys for all listeners may be meant for another one that does.
fn check_keys_are_used(config: &Config, listener: &str, settings: &Settings) -> Result<(), String> {
    let own = format!("listener.name.{}.", listener.to_ascii_lowercase());
    let has_own_keys = config.others.keys().any(|key| key.starts_with(&own) && key.ends_with(KEYS));
    let another_checks = config.others.iter().any(|(key, class)| key.ends_with(HANDLER) && checks_signatures(class));
    if settings.get(KEYS).is_some() && settings.get(HANDLER).is_none() && (has_own_keys || !another_checks) {
        return Err(format!(
            "{KEYS} would have no effect, and unsigned tokens would be accepted: set {own}oauthbearer.{HANDLER} to \
             org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler"
        ));
    }
    Ok(())
}

/// The enabled mechanisms that are supported. Fails if there is none.
fn enabled(listener: &str, settings: &Settings) -> Result<Vec<Mechanism>, String> {
    let names = settings.list(MECHANISMS).chain(settings.get(MECHANISMS).is_none().then_some("GSSAPI"));
    let (mut supported, mut others) = (Vec::new(), Vec::new());
    for name in names {
        match name.parse() {
            Ok(mechanism) if supported.contains(&mechanism) => {}
            Ok(mechanism) => supported.push(mechanism),
            Err(why) => others.push(format!("{MECHANISMS}: {why}")),
        }
    }
    if supported.is_empty() {
        return Err(others.pop().unwrap_or_else(|| format!("{MECHANISMS}: it is empty")));
    }
    others.iter().for_each(|why| tracing::warn!("listener {listener}: {why}"));
    Ok(supported)
}
