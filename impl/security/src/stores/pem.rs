//! PEM as Kafka reads it: line breaks may be missing, since the text is often the value of a setting.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use cbc::cipher::block_padding::Pkcs7;
use cbc::cipher::{BlockModeDecrypt as _, KeyIvInit as _};
use pkcs8::der::Decode as _;
use pkcs12::kdf::{Pkcs12KeyType, derive_key_utf8};
use rustls::pki_types::{PrivateKeyDer, PrivatePkcs1KeyDer, PrivatePkcs8KeyDer, PrivateSec1KeyDer};
use x509_parser::der_parser::parse_der;

use super::Store;

/// pbeWithSHAAnd3-KeyTripleDES-CBC, which `openssl pkcs8 -v1 PBE-SHA1-3DES` writes. Older JVMs read no other.
const TRIPLE_DES: &str = "1.2.840.113549.1.12.1.3";
const MAX_ITERATIONS: i32 = 1_000_000;

pub(super) fn read(text: &str, key_password: Option<&str>) -> Result<Store, String> {
    let (mut store, mut blocks) = (Store::default(), text.split("-----BEGIN ").skip(1).peekable());
    blocks.peek().ok_or("it is neither PEM, PKCS12 nor JKS")?;
    for block in blocks {
        let (label, rest) = block.split_once("-----").ok_or("a PEM block has no label")?;
        let (body, _) = rest.split_once("-----END").ok_or("a PEM block has no end")?;
        let key_password = key_password.filter(|_| label.ends_with("PRIVATE KEY") && store.key.is_none());
        if label == "CERTIFICATE" {
            store.chain.push(decode(body)?.into());
        } else if let Some(password) = key_password {
            store.key = Some(key(label, body, password)?);
        }
    }
    store.trusted.clone_from(&store.chain);
    Ok(store)
}

fn decode(body: &str) -> Result<Vec<u8>, &'static str> {
    // In a container's environment variable, a line break is often written as `\n`, as in a properties file.
    let letters = body.replace("\\n", "").replace("\\r", "").replace(|c: char| c.is_whitespace() || c == '\\', "");
    BASE64_STANDARD.decode(letters).map_err(|_| "a PEM block is not base64")
}

fn key(label: &str, body: &str, password: &str) -> Result<PrivateKeyDer<'static>, &'static str> {
    if body.contains("DEK-Info") {
        return Err("its key has OpenSSL's old encryption: convert it with openssl pkcs8 -topk8");
    }
    let der = decode(body)?;
    Ok(match label {
        "PRIVATE KEY" => PrivatePkcs8KeyDer::from(der).into(),
        "RSA PRIVATE KEY" => PrivatePkcs1KeyDer::from(der).into(),
        "EC PRIVATE KEY" => PrivateSec1KeyDer::from(der).into(),
        "ENCRYPTED PRIVATE KEY" if password.is_empty() => return Err("its key is encrypted: set ssl.key.password"),
        "ENCRYPTED PRIVATE KEY" => {
            let modern = || {
                Some(
                    pkcs8::EncryptedPrivateKeyInfoRef::from_der(&der).ok()?.decrypt(password).ok()?.as_bytes().to_vec(),
                )
            };
            let key = triple_des(&der, password).or_else(modern);
            PrivatePkcs8KeyDer::from(key.ok_or("the password of its key is wrong, or its cipher is not supported")?)
                .into()
        }
        _ => return Err("its key is of a kind that is not supported: use RSA, ECDSA or Ed25519"),
    })
}

fn triple_des(der: &[u8], password: &str) -> Option<Vec<u8>> {
    let (_, info) = parse_der(der).ok()?;
    let [algorithm, encrypted] = info.as_sequence().ok()?.as_slice() else { return None };
    let [id, parameters] = algorithm.as_sequence().ok()?.as_slice() else { return None };
    let [salt, iterations] = parameters.as_sequence().ok()?.as_slice() else { return None };
    let (salt, iterations) = (salt.as_slice().ok()?, iterations.as_i32().ok()?);
    if id.as_oid().ok()?.to_id_string() != TRIPLE_DES || !(1..=MAX_ITERATIONS).contains(&iterations) {
        return None;
    }
    let derive = |what, size| derive_key_utf8::<sha1::Sha1>(password, salt, what, iterations, size).ok();
    let (key, iv) = (derive(Pkcs12KeyType::EncryptionKey, 24)?, derive(Pkcs12KeyType::Iv, 8)?);
    let cipher = cbc::Decryptor::<des::TdesEde3>::new_from_slices(&key, &iv).ok()?;
    cipher.decrypt_padded_vec::<Pkcs7>(encrypted.as_slice().ok()?).ok()
}
