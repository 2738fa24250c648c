//! Checks the chains of certificates that webpki rejects outright, but that OpenSSL's usual commands create: version 1
//! certificates, and leaf certificates that are marked as an authority. The check follows RFC 5280, but refuses name
//! constraints instead of applying them.

use rustls::CertificateError;
use webpki::KeyUsage;
use x509_parser::extensions::ParsedExtension;
use x509_parser::prelude::X509Certificate;

/// The most intermediate authorities that a peer may send, as in webpki.
const MAX_ISSUERS: usize = 6;

/// What a certificate is presented for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Purpose {
    Client,
    Server,
}

impl Purpose {
    pub(super) fn usage(self) -> KeyUsage {
        if self == Purpose::Client { KeyUsage::client_auth() } else { KeyUsage::server_auth() }
    }
}

/// Follows the issuers of `own` to a trusted one. `now` is in seconds since 1970.
pub(super) fn check(
    own: &X509Certificate<'_>,
    issuers: &[X509Certificate<'_>],
    trusted: &[X509Certificate<'_>],
    now: i64,
    purpose: Purpose,
) -> Result<(), CertificateError> {
    let mut last = own;
    for below in 0..=MAX_ISSUERS as u32 {
        check_extensions(last, purpose)?;
        if trusted.iter().any(|issuer| has_signed(issuer, last)) {
            return Ok(());
        }
        let mut sent = issuers.iter().take(MAX_ISSUERS);
        last = sent
            .find(|issuer| may_issue(issuer, below, now) && has_signed(issuer, last))
            .ok_or(CertificateError::UnknownIssuer)?;
    }
    Err(CertificateError::UnknownIssuer)
}

fn check_extensions(certificate: &X509Certificate<'_>, purpose: Purpose) -> Result<(), CertificateError> {
    for extension in certificate.extensions() {
        match extension.parsed_extension() {
            ParsedExtension::ExtendedKeyUsage(usage) => {
                let fits = if purpose == Purpose::Client { usage.client_auth } else { usage.server_auth };
                if !usage.any && !fits {
                    return Err(CertificateError::InvalidPurpose);
                }
            }
            ParsedExtension::ParseError { .. } => return Err(CertificateError::BadEncoding),
            ParsedExtension::BasicConstraints(_)
            | ParsedExtension::KeyUsage(_)
            | ParsedExtension::SubjectAlternativeName(_) => {}
            _ if extension.critical => return Err(CertificateError::UnhandledCriticalExtension),
            _ => {}
        }
    }
    Ok(())
}

/// Whether an intermediate authority is valid with this many others below it.
fn may_issue(issuer: &X509Certificate<'_>, below: u32, now: i64) -> bool {
    let validity = issuer.validity();
    let constraints = issuer.basic_constraints().ok().flatten().map(|extension| extension.value);
    constraints.is_some_and(|it| it.ca && it.path_len_constraint.is_none_or(|most| below <= most))
        && issuer.key_usage().is_ok_and(|usage| usage.is_none_or(|usage| usage.value.key_cert_sign()))
        && (validity.not_before.timestamp()..=validity.not_after.timestamp()).contains(&now)
}

fn has_signed(issuer: &X509Certificate<'_>, certificate: &X509Certificate<'_>) -> bool {
    issuer.subject().as_raw() == certificate.issuer().as_raw()
        && matches!(issuer.name_constraints(), Ok(None))
        && certificate.verify_signature(Some(issuer.public_key())).is_ok()
}
