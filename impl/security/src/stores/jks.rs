//! Java's own store format, JKS (`sun.security.provider.JavaKeyStore`, `KeyProtector`).

use ring::digest::{Context, Digest, SHA1_FOR_LEGACY_USE_ONLY};
use rustls::pki_types::{CertificateDer, PrivatePkcs8KeyDer};
use subtle::ConstantTimeEq as _;
use x509_parser::der_parser::parse_der;

use super::{Store, WRONG_PASSWORD};

const DIGEST: usize = 20;
/// The format mixes these words into the digest of a store.
const WHITENER: &[u8] = b"Mighty Aphrodite";
const KEY_ENTRY: u32 = 1;
const CERTIFICATE_ENTRY: u32 = 2;
const DAMAGED: &str = "the JKS store is damaged";

/// As in Java, a store without a password is read without checking its digest.
pub(super) fn read(bytes: &[u8], password: Option<&str>, key_password: Option<&str>) -> Result<Store, String> {
    let (content, digest) = bytes.split_last_chunk::<DIGEST>().ok_or(DAMAGED)?;
    if password.is_some_and(|password| !same(&sha1(&[&wide(password), WHITENER, content]), digest)) {
        return Err(WRONG_PASSWORD.into());
    }
    let (mut store, protected) = entries(Reader(content)).ok_or(DAMAGED)?;
    if let (Some(protected), Some(password)) = (protected, key_password) {
        let key = recover(protected, &wide(password)).ok_or("the password of its key is wrong")?;
        store.key = Some(PrivatePkcs8KeyDer::from(key).into());
    }
    Ok(store)
}

/// The certificates, and the first key, which is still encrypted.
fn entries(mut reader: Reader<'_>) -> Option<(Store, Option<&[u8]>)> {
    let (_magic, version, count) = (reader.int()?, reader.int()?, reader.int()?);
    let (mut store, mut first) = (Store::default(), None);
    for _ in 0..count {
        let (kind, _alias, _created) = (reader.int()?, reader.text()?, reader.take(8)?);
        match kind {
            CERTIFICATE_ENTRY => store.trusted.push(reader.certificate(version)?),
            KEY_ENTRY => {
                let key = reader.bytes()?;
                let chain: Vec<_> = (0..reader.int()?).map(|_| reader.certificate(version)).collect::<Option<_>>()?;
                store.trusted.extend(chain.first().cloned());
                if first.is_none() {
                    (first, store.chain) = (Some(key), chain);
                }
            }
            _ => return None,
        }
    }
    Some((store, first))
}

/// Decrypts a key: a salt, the key combined with a chain of digests, and a digest to check it.
fn recover(protected: &[u8], password: &[u8]) -> Option<Vec<u8>> {
    let (_, info) = parse_der(protected).ok()?;
    let (salt, rest) = info.as_sequence().ok()?.get(1)?.as_slice().ok()?.split_first_chunk::<DIGEST>()?;
    let (encrypted, check) = rest.split_last_chunk::<DIGEST>()?;
    let (mut key, mut stream) = (Vec::with_capacity(encrypted.len()), sha1(&[password, salt]));
    for block in encrypted.chunks(DIGEST) {
        key.extend(block.iter().zip(stream.as_ref()).map(|(byte, mask)| byte ^ mask));
        stream = sha1(&[password, stream.as_ref()]);
    }
    same(&sha1(&[password, &key]), check).then_some(key)
}

fn wide(password: &str) -> Vec<u8> {
    password.encode_utf16().flat_map(u16::to_be_bytes).collect()
}

fn sha1(parts: &[&[u8]]) -> Digest {
    let mut context = Context::new(&SHA1_FOR_LEGACY_USE_ONLY);
    parts.iter().for_each(|part| context.update(part));
    context.finish()
}

fn same(digest: &Digest, expected: &[u8]) -> bool {
    digest.as_ref().ct_eq(expected).into()
}

struct Reader<'a>(&'a [u8]);

impl<'a> Reader<'a> {
    fn take(&mut self, size: usize) -> Option<&'a [u8]> {
        self.0.split_off(..size)
    }

    fn int(&mut self) -> Option<u32> {
        Some(u32::from_be_bytes(self.take(4)?.try_into().ok()?))
    }

    fn text(&mut self) -> Option<&'a [u8]> {
        let size = u16::from_be_bytes(self.take(2)?.try_into().ok()?);
        self.take(size.into())
    }

    fn bytes(&mut self) -> Option<&'a [u8]> {
        let size = self.int()?;
        self.take(size as usize)
    }

    fn certificate(&mut self, version: u32) -> Option<CertificateDer<'static>> {
        if version > 1 {
            let _type = self.text()?;
        }
        Some(self.bytes()?.to_vec().into())
    }
}
