//! TLS and SASL: the broker's arguments, and the matching settings of clients.

use std::ffi::OsString;
use std::fs::{self, DirBuilder};
use std::hash::{BuildHasher as _, RandomState};
use std::path::{self, PathBuf};
use std::{env, fmt, io};

use crate::Error;
use crate::child::Listener;

const OAUTHBEARER: &str = "OAUTHBEARER";

/// The builder's options for TLS and SASL.
#[derive(Clone, Default, Debug)]
pub(crate) struct Options {
    pub(crate) tls: Option<Directory>,
    pub(crate) sasl: Option<String>,
    pub(crate) users: Vec<User>,
}

/// Where the certificates are.
#[derive(Clone, Debug)]
pub(crate) enum Directory {
    Temporary,
    Given(PathBuf),
}

#[derive(Clone)]
pub(crate) struct User {
    pub(crate) name: String,
    pub(crate) password: String,
}

/// What a broker demands of its clients. Dropping it removes the temporary directory of the certificates, if any.
pub(crate) struct Security {
    pub(crate) certificates: Option<PathBuf>,
    options: Options,
}

impl Security {
    pub(crate) fn new(options: &Options) -> Result<Security, Error> {
        if options.users.iter().any(|user| user.name.contains(':')) {
            return Err(Error::Start("a user's name cannot contain a colon".into()));
        }
        let certificates = options.tls.as_ref().map(|directory| match directory {
            Directory::Temporary => create_temporary(),
            Directory::Given(path) => path::absolute(path),
        });
        let certificates =
            certificates.transpose().map_err(|e| Error::Start(format!("no directory for the certificates: {e}")))?;
        Ok(Security { certificates, options: options.clone() })
    }

    pub(crate) fn arguments(&self, is_proxy: bool) -> Vec<OsString> {
        let mut args = Vec::new();
        if let Some(directory) = &self.certificates {
            args.extend(["--test-certificates".into(), directory.into()]);
        }
        // A proxy passes logins on to its cluster.
        if !is_proxy {
            args.extend(self.options.sasl.iter().map(|sasl| format!("--sasl={sasl}").into()));
            args.extend(self.options.users.iter().map(|user| format!("--user={}:{}", user.name, user.password).into()));
        }
        args
    }

    /// The settings of librdkafka. Without a name, they are those of the first user.
    pub(crate) fn client_config(&self, address: &str, name: Option<&str>) -> Result<Vec<(String, String)>, Error> {
        let mut config = vec![("bootstrap.servers", address.to_owned())];
        config.extend(self.protocol().map(|protocol| ("security.protocol", protocol.to_owned())));
        if let Some(directory) = &self.certificates {
            config.push(("ssl.ca.location", directory.join("ca.pem").display().to_string()));
        }
        if let Some(mechanism) = self.options.sasl.as_ref().and_then(|sasl| sasl.split(',').next()) {
            let mechanism = mechanism.to_ascii_uppercase();
            let login = self.login(&mechanism, name)?;
            config.push(("sasl.mechanism", mechanism));
            config.extend(login);
        }
        Ok(config.into_iter().map(|(name, value)| (name.to_owned(), value)).collect())
    }

    /// The address of the first listener whose protocol fits the clients' settings.
    pub(crate) fn choose_address<'a>(&self, listeners: &'a [Listener]) -> Result<&'a str, Error> {
        let protocol = self.protocol().unwrap_or("PLAINTEXT");
        if let Some(listener) = listeners.iter().find(|listener| listener.protocol == protocol) {
            return Ok(&listener.address);
        }
        let found =
            Vec::from_iter(listeners.iter().map(|listener| format!("{} has {}", listener.name, listener.protocol)));
        Err(Error::NoListener(format!(
            "the options tls and sasl imply {protocol}, but no listener has that protocol: {}",
            found.join(", ")
        )))
    }

    fn protocol(&self) -> Option<&'static str> {
        match (&self.options.sasl, &self.certificates) {
            (Some(_), Some(_)) => Some("SASL_SSL"),
            (Some(_), None) => Some("SASL_PLAINTEXT"),
            (None, Some(_)) => Some("SSL"),
            (None, None) => None,
        }
    }

    fn login(&self, mechanism: &str, name: Option<&str>) -> Result<[(&'static str, String); 2], Error> {
        let user = self.options.users.iter().find(|user| name.is_none_or(|name| name == user.name));
        // An unsigned token can name anybody.
        if mechanism == OAUTHBEARER {
            let name = name.or(user.map(|user| user.name.as_str())).unwrap_or("client");
            let principal = ("sasl.oauthbearer.config", format!("principal={name}"));
            return Ok([("enable.sasl.oauthbearer.unsecure.jwt", "true".into()), principal]);
        }
        let user = user.ok_or_else(|| Error::UnknownUser(name.map(str::to_owned)))?;
        Ok([("sasl.username", user.name.clone()), ("sasl.password", user.password.clone())])
    }
}

impl Drop for Security {
    fn drop(&mut self) {
        if let (Some(Directory::Temporary), Some(directory)) = (&self.options.tls, &self.certificates) {
            // A directory that stays behind must not fail a test.
            let _ = fs::remove_dir_all(directory);
        }
    }
}

/// Leaves out the password.
impl fmt::Debug for User {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("User").field("name", &self.name).finish_non_exhaustive()
    }
}

fn create_temporary() -> io::Result<PathBuf> {
    let random = RandomState::new().hash_one(());
    let path = path::absolute(env::temp_dir().join(format!("bellwether-{random:016x}")))?;
    let builder = &mut DirBuilder::new();
    // On Windows, each user has a private temporary directory.
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(builder, 0o700);
    builder.create(&path)?;
    Ok(path)
}
