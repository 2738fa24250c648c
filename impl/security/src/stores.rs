//! Key stores and trust stores in PEM, PKCS12 and JKS. The content determines the format, because file names and
//! `ssl.keystore.type` are often wrong, and Java tolerates that.

mod jks;
mod pem;

use bellwether_java::text;
use p12_keystore::{KeyStore, KeyStoreEntry, Pkcs12ImportPolicy};
use rustls::pki_types::{CertificateDer, PrivateKeyDer, PrivatePkcs8KeyDer};

use crate::settings::{Result, Settings, read_file, wrong};

const WRONG_PASSWORD: &str = "the password is wrong, or the store is damaged";

/// What a store holds.
#[derive(Default)]
pub struct Store {
    /// Its first private key.
    pub(crate) key: Option<PrivateKeyDer<'static>>,
    /// The certificate of that key, and then those of its issuers.
    pub(crate) chain: Vec<CertificateDer<'static>>,
    /// The certificates that it trusts when used as a trust store. In Java, that includes the certificate of each key.
    pub(crate) trusted: Vec<CertificateDer<'static>>,
}

/// Reads a store. Keys are left out unless there is a `key_password`, which may be empty.
pub fn read(bytes: &[u8], password: Option<&str>, key_password: Option<&str>) -> Result<Store, String> {
    match bytes {
        [0xfe, 0xed, 0xfe, 0xed, ..] => jks::read(bytes, password, key_password),
        [0xce, 0xce, 0xce, 0xce, ..] => Err("JCEKS is not supported: convert it to PKCS12 with keytool".into()),
        [0x30, 0x80..=0xff, ..] => match x509_parser::parse_x509_certificate(bytes) {
            Ok(_) => Ok(Store { chain: vec![bytes.to_vec().into()], trusted: vec![bytes.to_vec().into()], key: None }),
            Err(_) => pkcs12(bytes, password.unwrap_or_default()),
        },
        _ => pem::read(&text::decode(bytes), key_password),
    }
}

fn pkcs12(bytes: &[u8], password: &str) -> Result<Store, String> {
    let open = |policy| {
        KeyStore::from_pkcs12(bytes, password, policy).map_err(|error| match error {
            p12_keystore::error::Error::MacError(_) => WRONG_PASSWORD.to_owned(),
            error => format!("it cannot be read as PKCS12: {error}"),
        })
    };
    let mut entries = open(Pkcs12ImportPolicy::Strict)?;
    if entries.entries_len() == 0 {
        // OpenSSL does not mark certificates as trusted.
        entries = open(Pkcs12ImportPolicy::Raw)?;
    }
    let mut store = Store::default();
    let der = |certificate: &p12_keystore::Certificate| CertificateDer::from(certificate.as_der().to_vec());
    for (_, entry) in entries.entries() {
        match entry {
            KeyStoreEntry::Certificate(certificate) => store.trusted.push(der(certificate)),
            KeyStoreEntry::PrivateKeyChain(entry) => {
                store.trusted.extend(entry.certs().first().map(der));
                if store.key.is_none() {
                    store.key = Some(PrivatePkcs8KeyDer::from(entry.key().as_der().to_vec()).into());
                    store.chain = entry.certs().iter().map(der).collect();
                }
            }
            KeyStoreEntry::Secret(_) => {}
        }
    }
    Ok(store)
}

/// The store in the first of these settings that has a value: as text, or in a file.
fn configured<'a>(
    settings: &Settings,
    (inline, files): (&[&'a str], &[&'a str]),
    password: Option<&str>,
    key_password: Option<&str>,
) -> Result<Option<(&'a str, Store)>> {
    let (name, store) = match (settings.first(inline), settings.first(files)) {
        (Some((name, text)), _) => (name, pem::read(text, key_password)),
        (_, Some((name, path))) => {
            (name, read(&read_file(name, path)?, password, key_password).map_err(|why| format!("{path}: {why}")))
        }
        _ => return Ok(None),
    };
    store.map(|store| Some((name, store))).map_err(|why| wrong(name, why))
}

/// A private key with its certificates.
pub(crate) struct Identity {
    /// The setting that has the key.
    pub(crate) setting: &'static str,
    pub(crate) key: PrivateKeyDer<'static>,
    pub(crate) chain: Vec<CertificateDer<'static>>,
}

/// The key that these settings name, if any.
pub(crate) fn identity(settings: &Settings) -> Result<Option<Identity>> {
    let password = settings.get("ssl.keystore.password");
    let key_password = settings.get("ssl.key.password").or(password).or(Some(""));
    let keys = (&["ssl.keystore.key", "ssl.key.pem"][..], &["ssl.keystore.location", "ssl.key.location"][..]);
    let Some((setting, store)) = configured(settings, keys, password, key_password)? else { return Ok(None) };
    let key = store.key.ok_or_else(|| wrong(setting, "it has no private key"))?;
    let certificates =
        (&["ssl.keystore.certificate.chain", "ssl.certificate.pem"][..], &["ssl.certificate.location"][..]);
    let chain = configured(settings, certificates, None, None)?.map_or(store.chain, |(_, other)| other.chain);
    if chain.is_empty() {
        return Err(wrong(setting, "its key has no certificate"));
    }
    Ok(Some(Identity { setting, key, chain }))
}

/// The certificates that these settings trust. Without a trust store, they are the system's.
pub(crate) fn trusted(settings: &Settings) -> Result<Vec<CertificateDer<'static>>> {
    let mut names =
        (&["ssl.truststore.certificates", "ssl.ca.pem"][..], &["ssl.truststore.location", "ssl.ca.location"][..]);
    match settings.get("ssl.ca.location") {
        // librdkafka's word for the system's certificates.
        Some("probe") => names.1 = &["ssl.truststore.location"],
        Some(dir) if bellwether_env::fs::is_dir(dir) => {
            return Ok(rustls_native_certs::load_certs_from_paths(None, Some(dir.as_ref())).certs);
        }
        _ => {}
    }
    match configured(settings, names, settings.get("ssl.truststore.password"), None)? {
        Some((name, store)) if store.trusted.is_empty() => Err(wrong(name, "it has no certificate")),
        Some((_, store)) => Ok(store.trusted),
        None => Ok(rustls_native_certs::load_native_certs().certs),
    }
}

/// Whether these settings name certificates to trust in place of the system's.
pub fn names_trust_store(settings: &Settings) -> bool {
    settings
        .first(&["ssl.truststore.certificates", "ssl.truststore.location", "ssl.ca.pem", "ssl.ca.location"])
        .is_some()
}
