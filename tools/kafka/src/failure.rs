//! How a tool fails. Scripts search the output for the names and messages of Java's exceptions, so errors carry them.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use bellwether_client::{ClientError, KafkaError};
use bellwether_wire::{ResponseError, StrBytes};

pub type Outcome<T = ()> = Result<T, Failure>;

#[derive(Debug)]
pub enum Failure {
    /// Wrong or unsupported options. The exit code is always 1.
    Usage(String),
    /// An exception that the tool itself throws.
    Thrown(Exception),
    /// A failed request, which Kafka's tools see as the cause of an `ExecutionException`.
    Call(Exception),
    /// Everything has been printed.
    Exit(u8),
}

impl From<Exception> for Failure {
    fn from(exception: Exception) -> Failure {
        Failure::Call(exception)
    }
}

impl Failure {
    /// Reports wrong options for a tool that exits with 2 after them.
    pub fn exiting_with_2(self, tool: &str) -> Failure {
        let Failure::Usage(why) = self else { return self };
        complain!("{tool}: error: {why}\nSee {tool} --help.");
        Failure::Exit(2)
    }

    /// The exception that a Java tool would catch, if there is one.
    pub fn caught(self) -> Outcome<Exception> {
        match self {
            Failure::Thrown(exception) => Ok(exception),
            Failure::Call(exception) => Ok(exception.in_future()),
            other => Err(other),
        }
    }
}

pub const ILLEGAL_ARGUMENT: &str = "java.lang.IllegalArgumentException";
pub const RUNTIME: &str = "java.lang.RuntimeException";
pub const KAFKA: &str = "org.apache.kafka.common.KafkaException";
pub const CONFIG: &str = "org.apache.kafka.common.config.ConfigException";

pub fn usage<T>(message: impl Into<String>) -> Outcome<T> {
    Err(Failure::Usage(message.into()))
}

pub fn throw<T>(class: &str, message: impl Into<String>) -> Outcome<T> {
    Err(Failure::Thrown(Exception::new(class, message)))
}

pub fn illegal<T>(message: impl Into<String>) -> Outcome<T> {
    throw(ILLEGAL_ARGUMENT, message)
}

/// Refuses what Kafka's tool can do and ours cannot.
pub fn unsupported<T>(what: impl fmt::Display) -> Outcome<T> {
    usage(format!("Bellwether's version of this tool does not support {what}."))
}

/// Prints a warning, but each only once.
pub fn warn(message: &str) {
    static PRINTED: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    if PRINTED.lock().unwrap_or_else(PoisonError::into_inner).insert(message.to_owned()) {
        complain!("WARN {message}");
    }
}

/// Repeats an attempt until it succeeds, and warns of each new problem. At the limit, the last problem is the error.
pub async fn poll<T>(limit: Duration, attempt: impl AsyncFn() -> Result<T, String>) -> Outcome<T> {
    let mut problem = format!("No response within {limit:?}.");
    let attempts = async {
        loop {
            match attempt().await {
                Ok(result) => return result,
                Err(why) => problem = why,
            }
            warn(&problem);
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    };
    let outcome = tokio::time::timeout(limit, attempts).await;
    outcome.map_err(|_| {
        complain!("{problem}");
        Failure::Exit(1)
    })
}

/// Fails unless a response's error code is 0. Without a message from the broker, the error has its default one.
pub fn check(code: i16, message: &Option<StrBytes>) -> Result<(), Exception> {
    let Some(error) = ResponseError::try_from_code(code) else { return Ok(()) };
    Err(match message.as_deref().filter(|message| !message.is_empty()) {
        Some(message) => Exception::of(error).saying(message),
        None => Exception::of(error),
    })
}

#[derive(Clone, Debug)]
pub struct Exception {
    pub class: String,
    pub message: String,
    /// Kafka's error, if it has a code.
    pub error: Option<ResponseError>,
    pub cause: Option<Box<Exception>>,
}

impl Exception {
    /// A class without a package is one of Kafka's errors.
    pub fn new(class: &str, message: impl Into<String>) -> Exception {
        let package = if class.contains('.') { "" } else { "org.apache.kafka.common.errors." };
        Exception { class: format!("{package}{class}"), message: message.into(), error: None, cause: None }
    }

    pub fn of(error: ResponseError) -> Exception {
        let mut rows = include_str!("errors.txt").lines().filter_map(|row| row.split_once(' '));
        let row = rows.find(|(code, _)| code.parse() == Ok(error.code())).and_then(|(_, rest)| rest.split_once(' '));
        let exception = match row {
            Some((class, message)) => Exception::new(class, message),
            None => Exception::new("ApiException", format!("{error:?} (error code {})", error.code())),
        };
        Exception { error: Some(error), ..exception }
    }

    /// The exception of a producer or a consumer for an error that may be about its topic.
    pub fn about_topic(self, topic: &str) -> Exception {
        match self.error {
            Some(ResponseError::TopicAuthorizationFailed) => {
                self.saying(format!("Not authorized to access topics: [{topic}]"))
            }
            Some(ResponseError::InvalidTopicException) => self.saying(format!("Invalid topics: [{topic}]")),
            _ => self,
        }
    }

    pub fn saying(self, message: impl Into<String>) -> Exception {
        Exception { message: message.into(), ..self }
    }

    pub fn because(self, cause: Exception) -> Exception {
        Exception { cause: Some(Box::new(cause)), ..self }
    }

    pub fn is(&self, error: ResponseError) -> bool {
        self.error == Some(error)
    }

    /// Whether the client's certificate or credential was refused, or the broker's certificate.
    pub fn is_authentication(&self) -> bool {
        ["AuthenticationException", "SaslMechanismException"].iter().any(|end| self.class.ends_with(end))
    }

    /// As `Future.get` throws it.
    pub fn in_future(self) -> Exception {
        Exception::new("java.util.concurrent.ExecutionException", self.to_string())
    }

    /// As code throws it that may not throw an `ExecutionException`.
    pub fn unchecked(self) -> Failure {
        Failure::Thrown(Exception::new(RUNTIME, self.in_future().to_string()))
    }

    /// Java's stack trace, without the stack.
    pub fn trace(&self) -> String {
        self.cause.as_ref().map_or(self.to_string(), |cause| format!("{self}\nCaused by: {}", cause.trace()))
    }

    /// Prints it as most tools do with an exception that they do not expect.
    pub fn report(&self) {
        complain!("{}\n{}", self.message, self.trace());
    }
}

impl fmt::Display for Exception {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let separator = if self.message.is_empty() { "" } else { ": " };
        write!(f, "{}{separator}{}", self.class, self.message)
    }
}

impl KafkaError for Exception {
    fn kafka_error(&self) -> Option<ResponseError> {
        self.error
    }
}

impl From<ClientError> for Exception {
    fn from(error: ClientError) -> Exception {
        match &error {
            ClientError::Connection { why, .. } if error.is_refusal() => match why.split_once("SASL: ") {
                Some((_, why)) if why.starts_with("the listener offers") => {
                    Exception::of(ResponseError::UnsupportedSaslMechanism).saying(why)
                }
                Some((_, why)) => Exception::of(ResponseError::SaslAuthenticationFailed).saying(why),
                None => Exception::new("SslAuthenticationException", "SSL handshake failed")
                    .because(Exception::new("javax.net.ssl.SSLHandshakeException", error.to_string())),
            },
            // The client asks for the type of an endpoint only when it looks for controllers.
            ClientError::Broker { error: error @ ResponseError::MismatchedEndpointType, .. } => Exception::of(*error)
                .saying(
                    "The request was sent to an endpoint of type BROKER, but we wanted an endpoint of type CONTROLLER",
                ),
            ClientError::Broker { error, .. } => Exception::of(*error),
            ClientError::Version { api, theirs: None, .. } => {
                let message = format!("The node does not support {}", crate::java::constant_name(api));
                Exception::of(ResponseError::UnsupportedVersion).saying(message)
            }
            _ => match error.kafka_error() {
                Some(like) => Exception::of(like).saying(error.to_string()),
                None => Exception::new(KAFKA, error.to_string()),
            },
        }
    }
}
