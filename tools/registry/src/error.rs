//! The errors of the API. Clients' tests compare both the codes and the first words of the messages.

use std::fmt::Display;

/// The first three digits are the HTTP status.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Code {
    BadRequest = 400,
    NoRoute = 404,
    WrongMethod = 405,
    Incompatible = 409,
    Internal = 500,
    NoSubject = 40401,
    NoVersion = 40402,
    NoSchema = 40403,
    SubjectSoftDeleted = 40404,
    SubjectNotSoftDeleted = 40405,
    VersionSoftDeleted = 40406,
    VersionNotSoftDeleted = 40407,
    NoConfig = 40408,
    NoMode = 40409,
    InvalidSchema = 42201,
    InvalidVersion = 42202,
    InvalidLevel = 42203,
    InvalidMode = 42204,
    NotPermitted = 42205,
    Referenced = 42206,
    InvalidSubject = 42208,
    TooLarge = 42209,
    InvalidRules = 42210,
    ContextNotEmpty = 42211,
    StoreFailed = 50001,
    TimedOut = 50002,
}

#[derive(Clone, Debug)]
pub(crate) struct Error {
    pub(crate) code: Code,
    pub(crate) message: String,
}

impl Code {
    pub(crate) fn with(self, message: impl Into<String>) -> Error {
        Error { code: self, message: message.into() }
    }
}

impl Error {
    pub(crate) fn no_subject(subject: &dyn Display) -> Error {
        Code::NoSubject.with(format!("Subject '{subject}' not found."))
    }

    pub(crate) fn no_version(version: i32) -> Error {
        Code::NoVersion.with(format!("Version {version} not found."))
    }

    pub(crate) fn no_schema() -> Error {
        Code::NoSchema.with("Schema not found")
    }

    pub(crate) fn invalid_schema(reason: impl Display) -> Error {
        Code::InvalidSchema.with(format!("Invalid schema: {reason}"))
    }
}
