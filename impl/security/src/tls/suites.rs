//! `ssl.cipher.suites`, with Java's names or OpenSSL's.

use rustls::SupportedCipherSuite;

use crate::settings::{Result, Settings, wrong};

pub(super) const SUITES: &str = "ssl.cipher.suites";

/// Keeps the suites that the settings allow.
pub(super) fn restrict(suites: &mut Vec<SupportedCipherSuite>, settings: &Settings) -> Result<()> {
    let Some(list) = settings.get(SUITES) else { return Ok(()) };
    let wanted: Vec<_> = list.split([',', ':', ' ']).filter(|name| !name.is_empty()).collect();
    if !wanted.iter().all(|name| is_name(name)) {
        return Err(wrong(SUITES, "OpenSSL's keywords and operators are not supported: list the suites by name"));
    }
    let is_for_openssl = wanted.iter().any(|name| name.contains('-'));
    suites.retain(|suite| {
        let name = format!("{:?}", suite.suite());
        match name.strip_prefix("TLS13_") {
            // OpenSSL's list does not apply to TLS 1.3.
            Some(rest) => is_for_openssl || wanted.contains(&format!("TLS_{rest}").as_str()),
            None => wanted.contains(&name.as_str()) || wanted.contains(&openssl_name(&name).as_str()),
        }
    });
    match suites.is_empty() {
        true => Err(wrong(SUITES, "none is supported: they need ECDHE or TLS 1.3, and GCM or ChaCha20")),
        false => Ok(()),
    }
}

/// Whether this names one suite, unlike `HIGH`, `!aNULL` or `ECDHE+AESGCM`.
fn is_name(word: &str) -> bool {
    let is_separator = |c| c == '-' || c == '_';
    word.starts_with(char::is_alphanumeric)
        && word.contains(is_separator)
        && word.chars().all(|c| c.is_alphanumeric() || is_separator(c))
}

/// OpenSSL's name for one of our suites of TLS 1.2.
fn openssl_name(standard: &str) -> String {
    let name = standard.trim_start_matches("TLS_").replace("WITH_", "").replace("AES_", "AES");
    name.replace("POLY1305_SHA256", "POLY1305").replace('_', "-")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn allowed(list: &str) -> Result<Vec<String>> {
        let mut suites = rustls::crypto::ring::ALL_CIPHER_SUITES.to_vec();
        restrict(&mut suites, &[(SUITES, list)].into_iter().collect())?;
        Ok(suites.iter().map(|suite| format!("{:?}", suite.suite())).collect())
    }

    #[test]
    fn openssls_names_choose_the_suites_of_tls_1_2() {
        let mut suites = allowed("ECDHE-RSA-AES256-GCM-SHA384:AES128-SHA:ECDHE-ECDSA-CHACHA20-POLY1305").unwrap();
        let of_tls_1_3 = suites.extract_if(.., |name| name.starts_with("TLS13_")).count();
        suites.sort();
        assert_eq!(suites, ["TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256", "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384"]);
        assert_eq!(of_tls_1_3, 3);
    }

    #[test]
    fn javas_names_choose_among_all_suites() {
        assert_eq!(allowed("TLS_AES_256_GCM_SHA384, TLS_RSA_WITH_NULL_SHA").unwrap(), ["TLS13_AES_256_GCM_SHA384"]);
        assert!(allowed("SSL_RSA_WITH_3DES_EDE_CBC_SHA").unwrap_err().0.contains("none is supported"));
    }
}
