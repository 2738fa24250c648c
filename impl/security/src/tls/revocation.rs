//! librdkafka's `ssl.crl.location`: lists of revoked certificates, against which a client checks the broker's own.
//!
//! The check is that of OpenSSL with `X509_V_FLAG_CRL_CHECK`. webpki has one too, but it takes neither the lists nor the
//! certificates of version 1 that OpenSSL's usual commands create.

use std::sync::Arc;

use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, CertificateRevocationListDer};
use rustls::{CertificateError, OtherError};
use x509_parser::parse_x509_crl;
use x509_parser::prelude::{CertificateRevocationList, X509Certificate};

use super::verify::parse;
use crate::settings::{Result, Settings, read_file, wrong};

const LOCATION: &str = "ssl.crl.location";

/// The lists in the file.
#[derive(Debug)]
pub(super) struct Revocations(Vec<CertificateRevocationListDer<'static>>);

impl Revocations {
    /// `None` if the settings name no file.
    pub(super) fn read(settings: &Settings) -> Result<Option<Revocations>> {
        let Some(path) = settings.get(LOCATION) else { return Ok(None) };
        let lists: Result<Vec<_>, _> =
            CertificateRevocationListDer::pem_slice_iter(&read_file(LOCATION, path)?).collect();
        let lists = lists.ok().filter(|lists| !lists.is_empty());
        let lists = lists.ok_or_else(|| wrong(LOCATION, format_args!("{path} has no revocation list in PEM")))?;
        for list in &lists {
            let (_, list) = parse_x509_crl(list).map_err(|_| wrong(LOCATION, format_args!("{path} is damaged")))?;
            // Such an extension says that the list is incomplete, or speaks for another issuer.
            let of_entries = list.iter_revoked_certificates().flat_map(|entry| entry.extensions());
            if list.extensions().iter().chain(of_entries).any(|extension| extension.critical) {
                return Err(wrong(LOCATION, "partial, indirect and delta lists are not supported: name a full list"));
            }
        }
        Ok(Some(Revocations(lists)))
    }

    /// Passes only if the certificate's issuer, who is among `authorities`, has a current list and has not revoked it.
    /// `now` is in seconds since 1970.
    pub(super) fn check<'a>(
        &self,
        own: &CertificateDer<'_>,
        authorities: impl Iterator<Item = &'a CertificateDer<'a>>,
        now: i64,
    ) -> Result<(), CertificateError> {
        let own = parse(own)?;
        let has_issued = |issuer: &X509Certificate<'_>| {
            issuer.subject().as_raw() == own.issuer().as_raw()
                && own.verify_signature(Some(issuer.public_key())).is_ok()
        };
        let issuer = authorities.flat_map(|one| parse(one)).find(has_issued);
        let is_issuers = |list: &CertificateRevocationList<'_>| {
            list.issuer().as_raw() == own.issuer().as_raw()
                && issuer.as_ref().is_some_and(|issuer| list.verify_signature(issuer.public_key()).is_ok())
        };
        let is_current = |list: &CertificateRevocationList<'_>| {
            list.last_update().timestamp() <= now && list.next_update().is_none_or(|next| now <= next.timestamp())
        };
        let lists = self.0.iter().flat_map(|list| parse_x509_crl(list)).map(|(_, list)| list);
        let lists: Vec<_> = lists.filter(is_issuers).filter(is_current).collect();
        let mut revoked = lists.iter().flat_map(|list| list.iter_revoked_certificates());
        if lists.is_empty() {
            let why = wrong(LOCATION, "it has no current list from the issuer of the broker's certificate");
            Err(CertificateError::Other(OtherError(Arc::new(why))))
        } else if revoked.any(|entry| *entry.serial() == own.serial) {
            Err(CertificateError::Revoked)
        } else {
            Ok(())
        }
    }
}
