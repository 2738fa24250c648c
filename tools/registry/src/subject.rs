//! The names of subjects, and their contexts. Each context is a separate space of subjects and ids.

use std::fmt;

pub(crate) const DEFAULT_CONTEXT: &str = ".";
/// Has no schemas. Its configuration and mode are the defaults of all other contexts.
pub(crate) const GLOBAL_CONTEXT: &str = ".__GLOBAL";

/// A subject. With an empty name it stands for its whole context.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub(crate) struct Subject {
    /// Begins with a dot.
    pub(crate) context: String,
    pub(crate) name: String,
}

impl Subject {
    /// Reads `:.context:name`, or a plain name, which is then in the context `within`.
    pub(crate) fn parse(text: &str, within: &str) -> Subject {
        let (context, name) = match text.strip_prefix(':').filter(|rest| rest.starts_with('.')) {
            Some(rest) => rest.split_once(':').unwrap_or((rest, "")),
            None => (within, text),
        };
        Subject { context: context.to_owned(), name: name.to_owned() }
    }

    /// Where its configuration and its mode are looked up, in order.
    pub(crate) fn scopes(&self) -> [Subject; 3] {
        [self.clone(), Subject::parse("", &self.context), Subject::parse("", GLOBAL_CONTEXT)]
    }

    /// Whether it is the whole default context, which is what `/config` and `/mode` mean.
    pub(crate) fn is_root(&self) -> bool {
        self.name.is_empty() && self.context == DEFAULT_CONTEXT
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // A name that looks like a context must be read back as a name.
        if self.context != DEFAULT_CONTEXT || self.name.starts_with(":.") {
            write!(f, ":{}:", self.context)?;
        }
        f.write_str(&self.name)
    }
}
