//! A certificate authority for tests, with certificates for nodes and for a client, as files in one directory.

use std::collections::BTreeSet;
use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::time::Duration;

use bellwether_env::{fs, time};
use bellwether_java::text;
use rcgen::{
    BasicConstraints, CertificateParams, DistinguishedName, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose,
};

use crate::SecurityError;
use crate::settings::{Result, read_file};
use crate::stores;
use crate::tls::subject;

/// The common name of the nodes' certificate.
pub const NODE: &str = "bellwether-node";
const AUTHORITY: &str = "Bellwether test authority";
const CERTIFICATE: &str = "ca.pem";
const KEY: &str = "ca-key.pem";
/// In the order in which they are created. The authority's certificate comes last: it marks the directory as complete.
const FILES: [&str; 5] = [KEY, "client.pem", "client-key.pem", "client-store.pem", CERTIFICATE];
const FOREIGN: &str = "is not part of a complete test authority, and is never replaced: name a new or empty directory";
const DAY: Duration = Duration::from_secs(86_400);
const LIFETIME: Duration = Duration::from_secs(3650 * 86_400);

/// An authority in a directory. It stays the same from one start to the next, so clients can keep their settings.
pub struct Authority {
    dir: PathBuf,
    issuer: Issuer<'static, KeyPair>,
}

impl Authority {
    /// Opens the authority in `dir`, or creates it: `ca.pem` and `ca-key.pem`, and for a client named `client` the
    /// files `client.pem`, `client-key.pem`, and `client-store.pem` with both. Replaces no file.
    pub fn open(dir: &Path) -> Result<Authority> {
        let failed = |why: &dyn Display| SecurityError(format!("{}: {why}", dir.display()));
        fs::create_dir_all(dir).map_err(|why| failed(&why))?;
        // Nodes in several processes may share the directory.
        let lock = fs::OpenOptions::new().write(true).create(true).truncate(false).open(dir.join(".lock"));
        let lock = lock.map_err(|why| failed(&why))?;
        let is_locked = (0..1000).any(|_| lock.try_lock().is_ok() || !time::block(Duration::from_millis(10)));
        if !is_locked {
            return Err(failed(&"another process keeps it locked"));
        }
        let exists = |name: &str| fs::exists(dir.join(name)).map_err(|why| failed(&why));
        let is_new = !exists(CERTIFICATE)?;
        let foreign = |name: &str| failed(&format_args!("its {name} {FOREIGN}"));
        if is_new {
            for name in FILES {
                if exists(name)? {
                    return Err(foreign(name));
                }
            }
        } else if !is_ours(&read_file("the authority", dir.join(CERTIFICATE))?) {
            return Err(foreign(CERTIFICATE));
        }
        let key = match is_new {
            true => KeyPair::generate(),
            false => KeyPair::from_pem(&text::decode(&read_file("ca.pem needs its key", dir.join(KEY))?)),
        };
        let (key, mut params) =
            (key.map_err(|why| failed(&why))?, params(AUTHORITY, Vec::new()).map_err(|why| failed(&why))?);
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
        let (own, key_text) = (params.self_signed(&key).map_err(|why| failed(&why))?.pem(), key.serialize_pem());
        let authority = Authority { dir: dir.to_owned(), issuer: Issuer::new(params, key) };
        if is_new {
            let (certificate, key) = authority.issue("client", Vec::new(), false)?;
            let both = format!("{key}{certificate}");
            let texts = [key_text, certificate, key, both, own];
            FILES.into_iter().zip(texts).try_for_each(|(name, text)| authority.create(name, &text))?;
        }
        Ok(authority)
    }

    /// The file with the authority's certificate.
    pub fn certificate(&self) -> PathBuf {
        self.dir.join(CERTIFICATE)
    }

    /// A new certificate for nodes at these hosts and on the loopback interface, and its key, both in PEM.
    pub fn for_nodes(&self, hosts: impl IntoIterator<Item = String>) -> Result<(String, String)> {
        let loopback = ["localhost", "127.0.0.1", "::1"].map(String::from);
        let hosts: BTreeSet<_> = hosts.into_iter().filter(|host| !host.is_empty()).chain(loopback).collect();
        self.issue(NODE, hosts.into_iter().collect(), false)
    }

    /// A new certificate with this common name, and its key, both in PEM.
    pub fn issue(&self, name: &str, hosts: Vec<String>, is_expired: bool) -> Result<(String, String)> {
        let issue = || {
            let (key, mut params) = (KeyPair::generate()?, params(name, hosts)?);
            if is_expired {
                params.not_after = params.not_before + DAY / 2;
            }
            params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
            params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
            // Python's default SSL context requires this extension.
            params.use_authority_key_identifier_extension = true;
            Ok((params.signed_by(&key, &self.issuer)?.pem(), key.serialize_pem()))
        };
        issue().map_err(|why: rcgen::Error| SecurityError(format!("cannot make a certificate for {name}: {why}")))
    }

    /// Fails if the name is taken, even by a link that leads nowhere.
    fn create(&self, name: &str, text: &str) -> Result<()> {
        let path = self.dir.join(name);
        let file = fs::OpenOptions::new().write(true).create_new(true).open(&path);
        let written = file.and_then(|file| file.write_all_at(text.as_bytes(), 0));
        written.map_err(|why| SecurityError(format!("cannot create {}: {why}", path.display())))
    }
}

/// Whether this file has the certificate of a test authority.
fn is_ours(file: &[u8]) -> bool {
    let store = stores::read(file, None, None).unwrap_or_default();
    store.chain.first().and_then(|own| subject(own)) == Some(format!("CN={AUTHORITY}"))
}

fn params(name: &str, hosts: Vec<String>) -> Result<CertificateParams, rcgen::Error> {
    let mut params = CertificateParams::new(hosts)?;
    params.distinguished_name = DistinguishedName::new();
    params.distinguished_name.push(DnType::CommonName, name);
    // A container's clock may be behind.
    params.not_before = rcgen::date_time_ymd(1970, 1, 1) + time::stamp().saturating_sub(DAY);
    params.not_after = params.not_before + LIFETIME;
    Ok(params)
}
