//! The repository's address, and the names that follow from it.

/// Hosts whose own domain is not the Maven group of their users, with that group's start and their registry of images.
const HOSTS: [(&str, &str, &str); 2] =
    [("github.com", "io.github", "ghcr.io"), ("gitlab.com", "io.gitlab", "registry.gitlab.com")];

pub(super) struct Address {
    host: String,
    /// The first part of the path: a user or an organisation.
    pub(super) owner: String,
    /// With the owner.
    path: String,
}

impl Address {
    /// The names go into XML, TOML, paths and command lines unquoted, so only plain characters pass.
    pub(super) fn parse(text: &str) -> Result<Address, String> {
        let bare = text.strip_prefix("https://").unwrap_or(text).trim_end_matches('/');
        let (host, path) = bare.strip_suffix(".git").unwrap_or(bare).split_once('/').unwrap_or_default();
        let plain = |part: &str, others: &str| {
            let letter = |c: char| c.is_ascii_alphanumeric();
            let is_framed = part.starts_with(letter) && part.ends_with(letter) && !part.contains("..");
            is_framed && part.chars().all(|c| letter(c) || others.contains(c))
        };
        let is_host = host.contains('.') && host.split('.').all(|label| plain(label, "-"));
        match path.split_once('/') {
            Some((owner, _)) if is_host && path.split('/').all(|part| plain(part, "._-")) => {
                Ok(Address { host: host.to_lowercase(), owner: owner.into(), path: path.into() })
            }
            _ => Err(format!(
                "'{text}' is not a repository's address: write HOST/OWNER/NAME, with or without https://, and with no \
                 user or port"
            )),
        }
    }

    pub(super) fn url(&self) -> String {
        format!("https://{}/{}", self.host, self.path)
    }

    /// Go reads a module from git, so its binaries must be committed. A second repository keeps them out of our clones.
    pub(super) fn go_module(&self) -> String {
        format!("{}/{}-go", self.host, self.path)
    }

    pub(super) fn maven_group(&self) -> String {
        let reversed = || self.host.rsplit('.').collect::<Vec<_>>().join(".");
        format!("{}.{}", self.known().map_or_else(reversed, |(_, group, _)| group.into()), self.owner.to_lowercase())
    }

    /// Whoever can publish this package owns its scope, so no stranger can publish one of its optional dependencies.
    pub(super) fn npm_package(&self) -> String {
        format!("@{}/bellwether", self.owner.to_lowercase())
    }

    pub(super) fn image(&self) -> String {
        format!("{}/{}", self.known().map_or(self.host.as_str(), |(_, _, registry)| registry), self.path.to_lowercase())
    }

    fn known(&self) -> Option<(&'static str, &'static str, &'static str)> {
        HOSTS.into_iter().find(|(host, ..)| *host == self.host)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_names_follow_from_the_address() {
        for (text, names) in [
            (
                "https://GitHub.com/OWNER/Name.git",
                "github.com/OWNER/Name-go io.github.owner @owner/bellwether ghcr.io/owner/name",
            ),
            (
                "git.example.com/a-b/c/d/",
                "git.example.com/a-b/c/d-go com.example.git.a-b @a-b/bellwether git.example.com/a-b/c/d",
            ),
        ] {
            let address = Address::parse(text).unwrap();
            let found = [address.go_module(), address.maven_group(), address.npm_package(), address.image()];
            assert_eq!(found.join(" "), names);
        }
    }

    #[test]
    fn what_is_not_an_address_is_refused() {
        let bad = "|bellwether|example.com/name|localhost/a/b|http://example.com/a/b|git@example.com:a/b|\
                   example.com:8443/a/b|example.com/a/../b|example.com//b|example.com/a/b c|example.com/a/<b>|.com/a/b";
        for text in bad.split('|') {
            assert!(Address::parse(text).is_err(), "{text}");
        }
    }
}
