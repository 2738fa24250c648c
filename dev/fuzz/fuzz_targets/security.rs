//! What security reads: JAAS, stores, mapping rules, and the tokens of a client that has not logged in.
//!
//! `tests/fuzz_corpus.rs` has this file as a module, so that clippy sees it.
#![cfg_attr(not(test), no_main)]

use std::task::{Context, Poll, Waker};

use bellwether_security::sasl::scram::{Credential, Hash};
use bellwether_security::sasl::{Directory, Exchange, Mechanism, Reply, Server, User};
use bellwether_security::tls::{MappingRules, subject};
use bellwether_security::{Secret, Settings, jaas, stores};

#[cfg(not(test))]
libfuzzer_sys::fuzz_target!(|data: &[u8]| security(data));

/// Has every user, with a password that nobody knows.
struct Everybody;

impl Directory for Everybody {
    fn credential(&self, hash: Hash, _: &str) -> Option<Credential> {
        Some(Credential::of_salted(hash, b"unknown", b"salt".to_vec(), 4096))
    }

    fn token(&self, _: &str) -> Option<(User, Secret)> {
        None
    }
}

/// The first byte selects the parser. Line ends separate the tokens of a login, which must never succeed with a password.
pub fn security(data: &[u8]) {
    let Some((&choice, data)) = data.split_first() else { return };
    let text = String::from_utf8_lossy(data);
    let mechanism = match choice % 8 {
        0 => {
            let _ = (jaas::sections(&text), jaas::inline("", &text));
            let users = jaas::users("", &format!("user_a={}", jaas::quoted(&text)));
            if text.contains(char::REPLACEMENT_CHARACTER) {
                return assert!(users.is_err(), "a password that was not UTF-8 must be refused");
            }
            return assert!(users.expect("what we quote we can read")[0].1.matches(text.as_bytes()));
        }
        // Skip PKCS#12 stores and encrypted keys: the input would choose how long the key derivation takes.
        1 if data.first() != Some(&0x30) && !text.contains("ENCRYPTED") => {
            return drop(stores::read(data, None, Some("secret")));
        }
        1 | 2 => return drop(subject(data)),
        3 => return drop(MappingRules::new(&text).map(|rules| rules.apply("CN=a,OU=b"))),
        4 => Mechanism::Plain,
        5 => Mechanism::Scram(Hash::Sha256),
        _ => Mechanism::OAuthBearer,
    };
    let server = Server::new(mechanism, &Settings::default(), &[], &[]).expect("the defaults");
    let mut exchange = Exchange::default();
    for token in data.split(|byte| *byte == b'\n') {
        let reply =
            server.step(&mut exchange, token, &Everybody, 0).as_mut().poll(&mut Context::from_waker(Waker::noop()));
        assert!(mechanism == Mechanism::OAuthBearer || !matches!(reply, Poll::Ready(Reply::Done(..))));
    }
}
