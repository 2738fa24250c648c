//! Verifies a peer's certificate. webpki does most of the work. This module adds what Java accepts and webpki does not:
//! a certificate that is itself in the trust store, a host name in the common name, and the certificates of [`chain`].

use std::sync::Arc;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::{CryptoProvider, WebPkiSupportedAlgorithms, verify_tls13_signature_with_raw_key};
use rustls::pki_types::{CertificateDer, ServerName, SubjectPublicKeyInfoDer, TrustAnchor, UnixTime};
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::{CertificateError, DigitallySignedStruct, DistinguishedName, Error, OtherError, SignatureScheme};
use webpki::{EndEntityCert, RawPublicKeyEntity};
use x509_parser::prelude::{GeneralName, X509Certificate};

use super::chain::{self, Purpose};
use super::refusal::{Refusal, has_unsupported_key};
use super::revocation::Revocations;

/// With more trusted issuers than this, a CertificateRequest lists none, because they might not fit into the message.
const MAX_HINTS: usize = 64;

/// What a verifier checks.
#[derive(Clone, Copy, Debug)]
pub(super) struct Checks {
    pub(super) chain: bool,
    pub(super) host: bool,
    /// A client must have a certificate.
    pub(super) mandatory: bool,
}

#[derive(Debug)]
pub(super) struct Verifier {
    trusted: Vec<CertificateDer<'static>>,
    anchors: Vec<TrustAnchor<'static>>,
    issuers: Vec<DistinguishedName>,
    algorithms: WebPkiSupportedAlgorithms,
    checks: Checks,
    /// They apply only to a server's certificate.
    pub(super) revocations: Option<Revocations>,
}

pub(super) fn parse<'a>(der: &'a [u8]) -> Result<X509Certificate<'a>, CertificateError> {
    x509_parser::parse_x509_certificate(der).map(|(_, parsed)| parsed).map_err(|_| CertificateError::BadEncoding)
}

impl Verifier {
    pub(super) fn new(trusted: Vec<CertificateDer<'static>>, provider: &CryptoProvider, checks: Checks) -> Verifier {
        let anchors = trusted.iter().filter_map(|one| Some(webpki::anchor_from_trusted_cert(one).ok()?.to_owned()));
        let hinted = trusted.iter().filter(|_| trusted.len() <= MAX_HINTS);
        let issuers = hinted.filter_map(|one| Some(parse(one).ok()?.subject().as_raw().to_vec().into())).collect();
        let (anchors, algorithms) = (anchors.collect(), provider.signature_verification_algorithms);
        Verifier { trusted, anchors, issuers, algorithms, checks, revocations: None }
    }

    pub(super) fn accepts_server(&self, own: &CertificateDer<'_>, issuers: &[CertificateDer<'_>]) -> bool {
        let now = UnixTime::since_unix_epoch(bellwether_env::time::wall());
        self.check_chain(own, issuers, now, Purpose::Server).is_ok()
    }

    fn check_chain(
        &self,
        own: &CertificateDer<'_>,
        issuers: &[CertificateDer<'_>],
        now: UnixTime,
        purpose: Purpose,
    ) -> Result<(), CertificateError> {
        let (parsed, seconds) = (parse(own)?, i64::try_from(now.as_secs()).unwrap_or(i64::MAX));
        if seconds > parsed.validity().not_after.timestamp() {
            return Err(CertificateError::Expired);
        }
        if seconds < parsed.validity().not_before.timestamp() {
            return Err(CertificateError::NotValidYet);
        }
        if self.trusted.contains(own) {
            return Ok(());
        }
        let strictly = EndEntityCert::try_from(own).and_then(|own| {
            own.verify_for_usage(self.algorithms.all, &self.anchors, issuers, now, purpose.usage(), None, None)
                .map(drop)
        });
        match strictly {
            Ok(()) => Ok(()),
            Err(webpki::Error::UnsupportedCertVersion | webpki::Error::CaUsedAsEndEntity) => {
                let [issuers, trusted] =
                    [issuers, &self.trusted].map(|all| all.iter().flat_map(|one| parse(one)).collect::<Vec<_>>());
                chain::check(&parsed, &issuers, &trusted, seconds, purpose)
            }
            Err(webpki::Error::UnknownIssuer) => Err(CertificateError::UnknownIssuer),
            Err(webpki::Error::CertExpired { .. }) => Err(CertificateError::Expired),
            Err(other) => Err(CertificateError::Other(OtherError(Arc::new(other)))),
        }
    }

    /// As in Java, the common name counts only if there is no DNS name among the alternative names.
    fn check_host(&self, own: &CertificateDer<'_>, host: &ServerName<'_>) -> Result<(), CertificateError> {
        let parsed = parse(own)?;
        let alternatives = parsed.subject_alternative_name().map_err(|_| CertificateError::BadEncoding)?;
        let has_names = alternatives
            .iter()
            .flat_map(|all| &all.value.general_names)
            .any(|name| matches!(name, GeneralName::DNSName(_)));
        let fits = match host {
            // Name constraints are not applied to the common name, so accept it only if no authority has any.
            ServerName::DnsName(host)
                if !has_names && self.anchors.iter().all(|one| one.name_constraints.is_none()) =>
            {
                let name = parsed.subject().iter_common_name().last().and_then(|name| name.as_str().ok());
                name.is_some_and(|name| match (name.strip_prefix("*."), host.as_ref().split_once('.')) {
                    (Some(domain), Some((_, rest))) => domain.eq_ignore_ascii_case(rest),
                    _ => name.eq_ignore_ascii_case(host.as_ref()),
                })
            }
            _ => EndEntityCert::try_from(own).and_then(|own| own.verify_is_valid_for_subject_name(host)).is_ok(),
        };
        if fits { Ok(()) } else { Err(CertificateError::NotValidForName) }
    }

    fn check_signature(&self, is_tls13: bool, message: &[u8], own: &[u8], signed: &DigitallySignedStruct) -> Signed {
        let key = SubjectPublicKeyInfoDer::from(parse(own)?.tbs_certificate.subject_pki.raw);
        if is_tls13 {
            return verify_tls13_signature_with_raw_key(message, &key, signed, &self.algorithms);
        }
        // In TLS 1.2 a scheme does not name its curve, so it stands for several algorithms.
        let key = RawPublicKeyEntity::try_from(&key).map_err(|_| CertificateError::BadEncoding)?;
        let schemes = self.algorithms.mapping.iter().filter(|(scheme, _)| *scheme == signed.scheme);
        match schemes
            .flat_map(|(_, all)| *all)
            .any(|one| key.verify_signature(*one, message, signed.signature()).is_ok())
        {
            true => Ok(HandshakeSignatureValid::assertion()),
            false => Err(CertificateError::BadSignature.into()),
        }
    }
}

type Signed = Result<HandshakeSignatureValid, Error>;

/// The methods that both of rustls's traits have.
macro_rules! signatures {
    () => {
        fn verify_tls12_signature(
            &self,
            message: &[u8],
            own: &CertificateDer<'_>,
            by: &DigitallySignedStruct,
        ) -> Signed {
            self.check_signature(false, message, own, by)
        }

        fn verify_tls13_signature(
            &self,
            message: &[u8],
            own: &CertificateDer<'_>,
            by: &DigitallySignedStruct,
        ) -> Signed {
            self.check_signature(true, message, own, by)
        }

        fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
            self.algorithms.supported_schemes()
        }
    };
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        own: &CertificateDer<'_>,
        issuers: &[CertificateDer<'_>],
        host: &ServerName<'_>,
        _ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        if self.checks.chain {
            self.check_chain(own, issuers, now, Purpose::Server)?;
            if let Some(revocations) = &self.revocations {
                let seconds = i64::try_from(now.as_secs()).unwrap_or(i64::MAX);
                revocations.check(own, self.trusted.iter().chain(issuers), seconds)?;
            }
        }
        if self.checks.host {
            self.check_host(own, host)?;
        }
        Ok(ServerCertVerified::assertion())
    }

    signatures!();
}

impl ClientCertVerifier for Verifier {
    fn client_auth_mandatory(&self) -> bool {
        self.checks.mandatory
    }

    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        &self.issuers
    }

    fn verify_client_cert(
        &self,
        own: &CertificateDer<'_>,
        issuers: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<ClientCertVerified, Error> {
        // Java sends the alert certificate_unknown for every problem with a certificate, and clients show that name.
        let unknown = |why| CertificateError::Other(OtherError(Arc::new(Refusal::new(own, issuers, &why))));
        self.check_chain(own, issuers, now, Purpose::Client).map_err(unknown)?;
        // The handshake would fail in its next step, with a bad signature.
        if parse(own).is_ok_and(|own| has_unsupported_key(&own)) {
            return Err(unknown(CertificateError::BadSignature).into());
        }
        Ok(ClientCertVerified::assertion())
    }

    signatures!();
}
