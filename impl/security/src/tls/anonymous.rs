//! A client's TLS without its certificate, for connections on behalf of others.

use std::sync::Arc;

use rustls::client::{ResolvesClientCert, Resumption};
use rustls::sign::CertifiedKey;
use rustls::{ClientConfig, SignatureScheme};

use super::ClientTls;

#[derive(Debug)]
struct NoCertificate;

impl ResolvesClientCert for NoCertificate {
    fn resolve(&self, _: &[&[u8]], _: &[SignatureScheme]) -> Option<Arc<CertifiedKey>> {
        None
    }

    fn has_certs(&self) -> bool {
        false
    }
}

impl ClientTls {
    pub(crate) fn has_certificate(&self) -> bool {
        self.0.config().client_auth_cert_resolver.has_certs()
    }

    /// A copy that checks servers in the same way, and presents no certificate.
    pub(crate) fn without_certificate(&self) -> ClientTls {
        let mut config = ClientConfig::clone(self.0.config());
        config.client_auth_cert_resolver = Arc::new(NoCertificate);
        // A resumed session has the identity of the connection that began it, so the two must share none.
        config.resumption = Resumption::default();
        ClientTls(Arc::new(config).into())
    }
}
