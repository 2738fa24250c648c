//! bellwether.initial.controllers: what `kafka-storage.sh format --initial-controllers` writes, for a node that formats
//! its own directory (KIP-853).

use std::collections::BTreeSet;

use bellwether_trace::TopicId;

use super::{Config, ConfigError, Voter};

const NAME: &str = "bellwether.initial.controllers";

impl Config {
    /// The first voters of a dynamic quorum, each with the id of its directory.
    pub(crate) fn initial_controllers(&self) -> Vec<(Voter, u128)> {
        self.list(NAME).filter_map(parse).collect()
    }

    pub(crate) fn check_initial_controllers(&self) -> Result<(), ConfigError> {
        let ids: BTreeSet<_> = self.initial_controllers().iter().map(|(voter, _)| voter.id).collect();
        if let Some(wrong) = self.list(NAME).find(|entry| parse(entry).is_none()) {
            self.refuse(NAME, &format!("'{wrong}' is not ID@HOST:PORT:DIRECTORY"))
        } else if ids.len() < self.list(NAME).count() {
            self.refuse(NAME, "each voter needs an id of its own")
        } else if !ids.is_empty() && (self.bootstrap_servers.is_empty() || !self.voters.is_empty()) {
            self.refuse(NAME, "it needs controller.quorum.bootstrap.servers instead of controller.quorum.voters")
        } else {
            Ok(())
        }
    }
}

/// `DynamicVoter.parse`.
fn parse(entry: &str) -> Option<(Voter, u128)> {
    let (voter, directory) = entry.rsplit_once(':')?;
    // Only two bits of the last character count. Java ignores the other four, and ids made up of random letters may
    // have them set.
    let (first, last) = directory.split_at_checked(21)?;
    let last = match last.as_bytes() {
        [b'A'..=b'P'] => 'A',
        [b'Q'..=b'Z' | b'a'..=b'f'] => 'Q',
        [b'g'..=b'v'] => 'g',
        [b'w'..=b'z' | b'0'..=b'9' | b'-' | b'_'] => 'w',
        _ => return None,
    };
    let TopicId(directory) = format!("{first}{last}").parse().ok()?;
    Some((voter.parse::<Voter>().ok()?, directory)).filter(|(voter, _)| voter.id >= 0 && directory != 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_parsed_as_in_kafka() {
        let directory = |id: &str| parse(&format!("1@[::1]:9093:{id}")).map(|(_, directory)| directory);
        for (last, bits) in [('A', 0), ('P', 0), ('Q', 1), ('f', 1), ('g', 2), ('v', 2), ('w', 3), ('_', 3)] {
            assert_eq!(directory(&format!("{}B{last}", "A".repeat(20))), Some(4 + bits), "{last}");
        }
        for wrong in ["", "short", &"A".repeat(22), &"B".repeat(23), &"é".repeat(11)] {
            assert_eq!(directory(wrong), None, "{wrong}");
        }
    }
}
