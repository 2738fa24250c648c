//! Explains why a client's certificate was refused.

use rustls::CertificateError;
use rustls::pki_types::CertificateDer;
use x509_parser::oid_registry::{OID_PKCS1_MD5WITHRSAENC, OID_PKCS1_SHA1WITHRSA};
use x509_parser::prelude::X509Certificate;
use x509_parser::public_key::PublicKey;

use super::verify::parse;

/// The smallest RSA key that ring accepts, in bits. Java accepts 1024.
const MIN_RSA_BITS: usize = 2048;

/// The subject of a certificate, and what is wrong with it.
#[derive(Debug, thiserror::Error)]
#[error("the certificate of {subject:?} is refused: {why}")]
pub(super) struct Refusal {
    subject: String,
    why: String,
}

impl Refusal {
    pub(super) fn new(own: &CertificateDer<'_>, issuers: &[CertificateDer<'_>], error: &CertificateError) -> Refusal {
        let Ok(own) = parse(own) else { return Refusal { subject: String::new(), why: "it is damaged".into() } };
        let issuers: Vec<_> = issuers.iter().flat_map(|issuer| parse(issuer)).collect();
        let why = [&own].into_iter().chain(&issuers).find_map(weakness).unwrap_or_else(|| match error {
            CertificateError::Expired => "it or one of its issuers has expired".into(),
            CertificateError::NotValidYet => "it is not valid yet".into(),
            CertificateError::UnknownIssuer => {
                format!("no valid chain leads from its issuer {:?} to the trust store", own.issuer().to_string())
            }
            CertificateError::InvalidPurpose => NOT_FOR_CLIENTS.into(),
            CertificateError::UnhandledCriticalExtension => UNKNOWN_EXTENSION.into(),
            CertificateError::Other(other) => match other.0.downcast_ref() {
                Some(webpki::Error::RequiredEkuNotFoundContext(_)) => NOT_FOR_CLIENTS.into(),
                Some(webpki::Error::UnsupportedCriticalExtension) => UNKNOWN_EXTENSION.into(),
                Some(webpki::Error::EndEntityUsedAsCa) => "one of its issuers lacks basicConstraints=CA:TRUE".into(),
                _ => other.to_string(),
            },
            other => other.to_string(),
        });
        Refusal { subject: own.subject().to_string(), why }
    }
}

const NOT_FOR_CLIENTS: &str = "its extendedKeyUsage, or that of an issuer, lacks clientAuth";
const UNKNOWN_EXTENSION: &str = "it has a critical extension that is not supported";

/// What rustls does not support, although Java may.
fn weakness(certificate: &X509Certificate<'_>) -> Option<String> {
    let (name, algorithm) = (certificate.subject().to_string(), &certificate.signature_algorithm.algorithm);
    // Nobody checks the signature of a root.
    if [OID_PKCS1_SHA1WITHRSA, OID_PKCS1_MD5WITHRSAENC].contains(algorithm)
        && certificate.subject() != certificate.issuer()
    {
        return Some(format!("{name:?} is signed with SHA-1 or MD5, and needs SHA-256 or stronger"));
    }
    has_unsupported_key(certificate)
        .then(|| format!("the key of {name:?} must be RSA with at least 2048 bits, P-256, P-384 or Ed25519"))
}

pub(super) fn has_unsupported_key(certificate: &X509Certificate<'_>) -> bool {
    match certificate.public_key().parsed() {
        Ok(PublicKey::RSA(key)) => key.key_size() < MIN_RSA_BITS,
        Ok(PublicKey::EC(key)) => ![256, 384].contains(&key.key_size()),
        Ok(PublicKey::DSA(_)) => true,
        _ => false,
    }
}
