//! How a client, or a node that calls another, connects and logs in.

mod login;
mod token;

use std::fmt;
use std::io;
use std::sync::Arc;
use std::time::Duration;

use bellwether_env::net::TcpStream;
use bellwether_env::time::{self, Instant};

use crate::jaas::{self, LoginModule};
use crate::settings::{Result, Settings, wrong};
use crate::tls::{ClientTls, Pending, is_about_certificates};
use crate::transport::{self, Reader, Writer};
use crate::unsupported::refuse_jvm_options;
use login::Login;

/// A security protocol.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Protocol {
    /// SSL or SASL_SSL.
    pub tls: bool,
    /// SASL_PLAINTEXT or SASL_SSL.
    pub sasl: bool,
}

impl Protocol {
    /// Kafka's name for it.
    pub fn name(self) -> &'static str {
        match (self.sasl, self.tls) {
            (false, false) => "PLAINTEXT",
            (false, true) => "SSL",
            (true, false) => "SASL_PLAINTEXT",
            (true, true) => "SASL_SSL",
        }
    }

    /// Kafka's id for it in requests and records.
    pub fn id(self) -> i16 {
        match (self.sasl, self.tls) {
            (false, false) => 0,
            (false, true) => 1,
            (true, false) => 2,
            (true, true) => 3,
        }
    }
}

impl std::str::FromStr for Protocol {
    type Err = String;

    fn from_str(name: &str) -> Result<Protocol, String> {
        let mut all = (0..4).map(|bits| Protocol { tls: bits & 1 != 0, sasl: bits & 2 != 0 });
        let found = all.find(|known| known.name().eq_ignore_ascii_case(name));
        found.ok_or_else(|| format!("{name:?} is not PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL"))
    }
}

/// A client's security protocol, with its certificates and credentials. The default is PLAINTEXT.
#[derive(Clone, Default)]
pub struct ClientSecurity {
    tls: Option<ClientTls>,
    login: Option<Arc<Login>>,
}

/// A connection that is ready for requests.
pub struct Connected {
    /// Its halves.
    pub halves: (Reader, Writer),
    /// When to replace it, because its session is about to expire (KIP-368).
    pub renew: Option<Instant>,
}

impl fmt::Debug for ClientSecurity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.protocol().name())
    }
}

impl ClientSecurity {
    /// Reads `security.protocol`, `ssl.*` and `sasl.*`, and the files that they name.
    pub fn new(settings: &Settings) -> Result<ClientSecurity> {
        ClientSecurity::with_jvm_options(settings, "", "")
    }

    /// Like [`ClientSecurity::new`]. Without `sasl.jaas.config`, the login comes from the section `KafkaClient` of the
    /// JAAS file that the JVM's `options` name. `variable` holds the options, and is named in error messages.
    pub fn with_jvm_options(settings: &Settings, variable: &str, options: &str) -> Result<ClientSecurity> {
        let (name, inline) = ("security.protocol", "sasl.jaas.config");
        let protocol: Protocol = settings.get(name).unwrap_or("PLAINTEXT").parse().map_err(|why| wrong(name, why))?;
        if protocol.tls {
            refuse_jvm_options(variable, options, settings)?;
        }
        let modules = match (settings.get(inline), jaas::path_in(options)) {
            (Some(text), _) if protocol.sasl => Some(jaas::inline(inline, text)?),
            (None, Some(path)) if protocol.sasl => jaas::file(variable, path)?.remove("KafkaClient"),
            _ => None,
        };
        let mechanism = settings.first(&["sasl.mechanism", "sasl.mechanisms"]).unwrap_or(("sasl.mechanism", "GSSAPI"));
        ClientSecurity::with(protocol, mechanism, settings, &modules.unwrap_or_default())
    }

    /// Like [`ClientSecurity::new`] for a node, whose protocol, mechanism and JAAS configuration come from other
    /// settings. The mechanism comes with the name of its setting, for error messages.
    pub fn with(
        protocol: Protocol,
        (setting, mechanism): (&str, &str),
        settings: &Settings,
        modules: &[LoginModule],
    ) -> Result<ClientSecurity> {
        let login =
            || Login::new(mechanism.parse().map_err(|why| wrong(setting, why))?, settings, modules).map(Arc::new);
        let tls = protocol.tls.then(|| ClientTls::new(settings)).transpose()?;
        Ok(ClientSecurity { tls, login: protocol.sasl.then(login).transpose()? })
    }
}

impl ClientSecurity {
    /// Its protocol.
    pub fn protocol(&self) -> Protocol {
        Protocol { tls: self.tls.is_some(), sasl: self.login.is_some() }
    }

    /// A copy that does not log in.
    pub fn without_login(&self) -> ClientSecurity {
        ClientSecurity { tls: self.tls.clone(), login: None }
    }

    /// Whether it presents a certificate to a server that asks for one.
    pub fn has_certificate(&self) -> bool {
        self.tls.as_ref().is_some_and(ClientTls::has_certificate)
    }

    /// A copy that presents no certificate.
    pub fn without_certificate(&self) -> ClientSecurity {
        ClientSecurity { tls: self.tls.as_ref().map(ClientTls::without_certificate), login: self.login.clone() }
    }

    /// A copy with a credential that no server knows. `None` without SASL.
    pub fn with_wrong_credential(&self) -> Option<ClientSecurity> {
        Some(ClientSecurity { tls: self.tls.clone(), login: Some(Arc::new(self.login.as_ref()?.with_unknown_user())) })
    }

    /// Connects and logs in. [`io::ErrorKind::PermissionDenied`] means that a certificate or a credential was refused.
    pub fn connect<'a>(&'a self, (host, port): (&'a str, u16), client_id: &'a str) -> Pending<'a, Connected> {
        let connect = async move {
            let stream = TcpStream::connect((host, port)).await?;
            stream.set_nodelay(true)?;
            let mut halves = match &self.tls {
                Some(tls) => tls.connect(host, stream).await?,
                None => transport::plain(stream),
            };
            let Some(login) = &self.login else { return Ok(Connected { halves, renew: None }) };
            let began = time::now();
            let lifetime = login.run(&mut halves, client_id).await?;
            // Java's client renews after 85 to 95 % of the time.
            let renew = lifetime.and_then(|lifetime: Duration| began.checked_add(lifetime.mul_f64(0.85)));
            Ok(Connected { halves, renew })
        };
        Box::pin(async move {
            connect.await.map_err(|error| match is_about_certificates(&error) {
                true => io::Error::new(io::ErrorKind::PermissionDenied, format!("TLS: {error}")),
                false => error,
            })
        })
    }
}
