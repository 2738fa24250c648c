//! The SCRAM users of a new cluster, written as for `kafka-storage.sh format --add-scram` (KIP-900).

use std::collections::BTreeMap;

use bellwether_security::sasl::Mechanism;
use bellwether_security::sasl::scram::{Credential, Hash};

use crate::config::ConfigError;

pub(super) const SETTING: &str = "bellwether.initial.scram";

pub(super) struct User {
    pub(super) name: String,
    pub(super) hash: Hash,
    pub(super) credential: Credential,
}

/// Parses entries such as `SCRAM-SHA-256=[name=alice,password=secret]`, separated by white space or semicolons.
pub(super) fn parse(text: &str) -> Result<Vec<User>, ConfigError> {
    // A password may contain any separator, so an entry ends where the next one begins.
    let starts: Vec<_> = text.match_indices("SCRAM-SHA-").map(|(at, _)| at).filter(|at| *at > 0).collect();
    let ends = starts.iter().copied().chain([text.len()]);
    let entries = [0].into_iter().chain(starts.iter().copied()).zip(ends).filter_map(|(from, to)| text.get(from..to));
    let entries = entries
        .map(|entry| entry.trim_matches(|c: char| c.is_whitespace() || c == ';'))
        .filter(|entry| !entry.is_empty());
    // The text has passwords, so the error does not repeat it.
    let malformed = |at: usize| {
        ConfigError(format!("{SETTING}: entry {} is not SCRAM-SHA-256=[name=NAME,password=PASSWORD]", at + 1))
    };
    entries.enumerate().map(|(at, entry)| user(entry).ok_or_else(|| malformed(at))).collect()
}

fn user(entry: &str) -> Option<User> {
    let (mechanism, options) = entry.strip_suffix(']')?.split_once("=[")?;
    let Mechanism::Scram(hash) = mechanism.parse().ok()? else { return None };
    let option = |text| {
        let (name, value) = str::split_once(text, '=')?;
        Some((name.trim(), value.strip_prefix('"').and_then(|value| value.strip_suffix('"')).unwrap_or(value)))
    };
    let mut options: BTreeMap<_, _> = options.split(',').map(option).collect::<Option<_>>()?;
    let name = options.remove("name").filter(|name| !name.is_empty())?.to_owned();
    let iterations = options.remove("iterations").map_or(Some(4096), |count| count.parse().ok());
    let [salt, salted, password] = ["salt", "saltedpassword", "password"].map(|name| options.remove(name));
    let credential = Credential::of_options(
        hash,
        iterations.filter(|count| (4096..=16_384).contains(count))?,
        salt,
        salted,
        password,
    )?;
    options.is_empty().then_some(User { name, hash, credential })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_read_as_by_kafkas_tool() {
        let users = parse(
            "SCRAM-SHA-256=[name=a,password=x y;]]; SCRAM-SHA-512=[name=\"b\",iterations=8192,salt=\"c2FsdA==\",password=\"p\"]",
        );
        let users = users.unwrap();
        let found: Vec<_> =
            users.iter().map(|user| (user.name.as_str(), user.hash, user.credential.iterations)).collect();
        assert_eq!(found, [("a", Hash::Sha256, 4096), ("b", Hash::Sha512, 8192)]);
        let expected =
            Credential::of_salted(Hash::Sha512, &Hash::Sha512.salted(b"p", b"salt", 8192), b"salt".to_vec(), 8192);
        assert!(users[1].credential.stored_key.matches(expected.stored_key.expose()));
        for wrong in
            ["PLAIN=[name=a,password=hunter2]", "SCRAM-SHA-256=[name=a]", "SCRAM-SHA-256=[name=a,password=hunter2,x=1]"]
        {
            assert!(!parse(wrong).err().unwrap().0.contains("hunter2"));
        }
    }
}
