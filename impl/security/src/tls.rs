//! TLS for a listener and for a client, from Kafka's `ssl.*` settings.

mod anonymous;
mod chain;
mod mapping;
mod names;
mod refusal;
mod revocation;
mod suites;
mod verify;

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use bellwether_env::net::TcpStream;
use bellwether_env::time;
use rustls::crypto::{CryptoProvider, ring};
use rustls::pki_types::{CertificateDer, ServerName};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{CertificateError, ClientConfig, ServerConfig, SupportedProtocolVersion, version};
use tokio_rustls::{TlsAcceptor, TlsConnector};
use x509_parser::parse_x509_certificate;

use crate::settings::{Result, Settings, wrong};
use crate::stores::{self, Identity};
use crate::transport::{self, Reader, Writer};
use crate::unsupported::{self, OF_TLS};
pub use mapping::MappingRules;
pub use names::subject;
use revocation::Revocations;
use suites::SUITES;
use verify::{Checks, Verifier};

/// How long a refused client has to read the alert.
const LINGER: Duration = Duration::from_secs(1);

/// Boxed, so that the handshake is compiled only here, and costs a connection no memory afterwards.
pub(crate) type Pending<'a, T> = Pin<Box<dyn Future<Output = io::Result<T>> + Send + 'a>>;

/// The TLS side of a listener.
pub struct ServerTls {
    acceptor: TlsAcceptor,
    mapping: MappingRules,
    certificate: CertificateDer<'static>,
    issuers: Vec<CertificateDer<'static>>,
    /// Its trust store, if one is configured.
    trust: Option<Verifier>,
}

/// A connection after its handshake.
pub struct Accepted {
    /// Its halves.
    pub halves: (Reader, Writer),
    /// The name that the client's certificate maps to, if it has one.
    pub user: Option<String>,
}

impl ServerTls {
    /// Reads the stores.
    pub fn new(settings: &Settings) -> Result<ServerTls> {
        let missing = || wrong("ssl.keystore.location", "a listener with TLS needs a key and its certificate");
        let identity = stores::identity(settings)?.ok_or_else(missing)?;
        let certificate = identity.chain.first().cloned().ok_or_else(missing)?;
        let provider = provider(settings)?;
        let builder = ServerConfig::builder_with_provider(provider.clone());
        let builder = builder.with_protocol_versions(&versions(settings)?).map_err(|why| wrong(SUITES, why))?;
        let builder = match settings.get("ssl.client.auth").unwrap_or("none").to_ascii_lowercase().as_str() {
            "none" => builder.with_no_client_auth(),
            how @ ("required" | "requested") => {
                let checks = Checks { chain: true, host: false, mandatory: how == "required" };
                builder.with_client_cert_verifier(Arc::new(Verifier::new(
                    stores::trusted(settings)?,
                    &provider,
                    checks,
                )))
            }
            _ => return Err(wrong("ssl.client.auth", "it must be required, requested or none")),
        };
        let rules = "ssl.principal.mapping.rules";
        let trusted = stores::names_trust_store(settings).then(|| stores::trusted(settings).ok()).flatten();
        Ok(ServerTls {
            issuers: identity.chain.iter().skip(1).cloned().collect(),
            trust: trusted
                .map(|trusted| Verifier::new(trusted, &provider, Checks { chain: true, host: false, mandatory: true })),
            acceptor: Arc::new(builder.with_cert_resolver(resolver(identity, &provider)?)).into(),
            mapping: MappingRules::new(settings.get(rules).unwrap_or("DEFAULT")).map_err(|why| wrong(rules, why))?,
            certificate,
        })
    }

    /// Checks that `next` may replace this configuration on a running listener: the new certificate must still have the
    /// names that clients know (`SslFactory.CertificateEntries`).
    pub fn check_successor(&self, next: &ServerTls, settings: &Settings) -> Result<()> {
        let allows = |name| settings.get(name) == Some("true");
        let [before, after] = [&self.certificate, &next.certificate];
        if subject(before) != subject(after) && !allows("ssl.allow.dn.changes") {
            return Err(wrong("ssl.keystore.location", "the new certificate has another subject"));
        }
        if !names::alternatives(before).is_subset(&names::alternatives(after)) && !allows("ssl.allow.san.changes") {
            return Err(wrong("ssl.keystore.location", "the new certificate lacks a name of the old one"));
        }
        Ok(())
    }

    /// Checks that nodes with `next` and nodes with this configuration would still trust each other
    /// (`SslFactory.SslEngineValidator`).
    pub fn check_trust(&self, next: &ServerTls) -> Result<()> {
        let trusts = |one: &ServerTls, other: &ServerTls| {
            one.trust.as_ref().is_some_and(|trust| trust.accepts_server(&other.certificate, &other.issuers))
        };
        match trusts(self, self) {
            true if !trusts(self, next) => {
                Err(wrong("ssl.keystore.location", "other brokers would not trust the new certificate"))
            }
            true if !trusts(next, self) => {
                Err(wrong("ssl.truststore.location", "it would not trust the brokers' certificates"))
            }
            _ => Ok(()),
        }
    }

    /// Responds to a client's handshake.
    pub fn accept(&self, stream: TcpStream) -> Pending<'_, Accepted> {
        Box::pin(async move {
            let stream = match self.acceptor.accept(transport::socket(stream)).into_fallible().await {
                Ok(stream) => stream,
                Err((error, mut socket)) => {
                    // Closing with unread data resets the connection, and the client would never see the alert.
                    if is_about_certificates(&error) {
                        let _ = time::timeout(LINGER, tokio::io::copy(&mut socket, &mut tokio::io::sink())).await;
                    }
                    return Err(error);
                }
            };
            let user = match stream.get_ref().1.peer_certificates().and_then(<[_]>::first) {
                Some(certificate) => {
                    let subject = subject(certificate).ok_or(io::ErrorKind::InvalidData)?;
                    let unmapped =
                        || io::Error::other(format!("no rule of ssl.principal.mapping.rules fits {subject:?}"));
                    Some(self.mapping.apply(&subject).ok_or_else(unmapped)?)
                }
                None => None,
            };
            Ok(Accepted { halves: transport::encrypted(stream), user })
        })
    }
}

/// What is wrong with a client's certificate, if a listener's handshake failed because of it.
pub fn certificate_problem(error: &io::Error) -> Option<String> {
    match error.get_ref()?.downcast_ref()? {
        rustls::Error::InvalidCertificate(CertificateError::Other(refusal)) => Some(refusal.to_string()),
        rustls::Error::InvalidCertificate(other) => Some(format!("its certificate is refused: {other}")),
        _ => None,
    }
}

/// What a client did wrong in a handshake that failed, as the rest of a sentence that begins with "a client". `None` if it
/// only hung up.
pub fn what_client_did(error: &io::Error) -> Option<String> {
    use rustls::Error::{AlertReceived, InvalidMessage, NoCertificatesPresented};
    Some(match error.get_ref()?.downcast_ref()? {
        InvalidMessage(_) => "sent plain text, but the listener needs TLS: its security.protocol lacks SSL".to_owned(),
        NoCertificatesPresented => "has no certificate, but the listener requires one".to_owned(),
        AlertReceived(alert) if is_about_certificates(error) => {
            format!("did not accept the broker's certificate ({alert:?}): check its trust store and the host name")
        }
        other => format!("failed the TLS handshake: {}", certificate_problem(error).unwrap_or(other.to_string())),
    })
}

/// Whether a handshake failed because one side refused the other's certificate. Trying again does not help.
pub fn is_about_certificates(error: &io::Error) -> bool {
    use rustls::AlertDescription::*;
    use rustls::Error::*;
    matches!(
        error.get_ref().and_then(|inner| inner.downcast_ref()),
        Some(
            InvalidCertificate(_)
                | NoCertificatesPresented
                | AlertReceived(
                    BadCertificate | CertificateExpired | CertificateRequired | CertificateUnknown | UnknownCA
                )
        )
    )
}

/// The TLS side of a client.
#[derive(Clone)]
pub(crate) struct ClientTls(TlsConnector);

impl ClientTls {
    pub(crate) fn new(settings: &Settings) -> Result<ClientTls> {
        let is = |name, word: &str| settings.given(name).is_some_and(|value| value.eq_ignore_ascii_case(word));
        let (provider, hosts) = (provider(settings)?, "ssl.endpoint.identification.algorithm");
        let chain = !is("enable.ssl.certificate.verification", "false");
        let checks = Checks { chain, host: chain && !is(hosts, "") && !is(hosts, "none"), mandatory: true };
        let builder = ClientConfig::builder_with_provider(provider.clone());
        let builder = builder.with_protocol_versions(&versions(settings)?).map_err(|why| wrong(SUITES, why))?;
        let mut verifier = Verifier::new(stores::trusted(settings)?, &provider, checks);
        verifier.revocations = Revocations::read(settings)?;
        let builder = builder.dangerous().with_custom_certificate_verifier(Arc::new(verifier));
        let config = match stores::identity(settings)? {
            Some(identity) => builder.with_client_cert_resolver(resolver(identity, &provider)?),
            None => builder.with_no_client_auth(),
        };
        Ok(ClientTls(Arc::new(config).into()))
    }

    pub(crate) async fn connect(&self, host: &str, stream: TcpStream) -> io::Result<(Reader, Writer)> {
        let name = ServerName::try_from(host.to_owned()).map_err(io::Error::other)?;
        self.0.connect(name, transport::socket(stream)).await.map(transport::encrypted)
    }
}

fn provider(settings: &Settings) -> Result<Arc<CryptoProvider>> {
    unsupported::refuse(settings, OF_TLS)?;
    #[allow(deprecated, reason = "it lacks post-quantum key exchange, but the other provider takes minutes to build")]
    let mut provider = ring::default_provider();
    suites::restrict(&mut provider.cipher_suites, settings)?;
    Ok(Arc::new(provider))
}

fn versions(settings: &Settings) -> Result<Vec<&'static SupportedProtocolVersion>> {
    let name = "ssl.enabled.protocols";
    let is_enabled = |version| settings.get(name).is_none() || settings.list(name).any(|given| given == version);
    let known = [("TLSv1.3", &version::TLS13), ("TLSv1.2", &version::TLS12)];
    let enabled: Vec<_> = known.into_iter().filter_map(|(name, version)| is_enabled(name).then_some(version)).collect();
    if enabled.is_empty() { Err(wrong(name, "only TLSv1.2 and TLSv1.3 are supported")) } else { Ok(enabled) }
}

/// rustls's own check of a key against its certificate refuses version 1 certificates.
fn resolver(Identity { setting, key, chain }: Identity, provider: &CryptoProvider) -> Result<Arc<SingleCertAndKey>> {
    let unsupported = |_| wrong(setting, "its key must be RSA with 2048 to 4096 bits, P-256, P-384 or Ed25519");
    let key = provider.key_provider.load_private_key(key).map_err(unsupported)?;
    let own = chain.first().and_then(|own| parse_x509_certificate(own).ok());
    let (_, own) = own.ok_or_else(|| wrong(setting, "its certificate is damaged"))?;
    if key.public_key().is_some_and(|public| *public != *own.public_key().raw) {
        return Err(wrong(setting, "its key does not belong to its first certificate"));
    }
    Ok(Arc::new(CertifiedKey::new(chain, key).into()))
}
