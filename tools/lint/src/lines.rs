//! The lines of the files that were read, and what their comments accept.

use std::cell::OnceCell;
use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use crate::allow;
use crate::place::{LineStarts, Place};
use crate::repository::Repository;
use crate::source::{Document, Format};

/// A longer line, such as a whole file of JSON, is not shown.
const MAX_SHOWN: usize = 1_000;

/// Whether a text has a word that usually comes with a secret.
pub(crate) fn mentions_secret(text: &str) -> bool {
    let words = ["passw", "secret", "token", "jaas", "apikey", "api_key", "api.key", "user.info"];
    let text = text.to_lowercase();
    words.iter().any(|word| text.contains(word))
}

/// The lines of the files that were read.
pub struct Lines(HashMap<Arc<str>, FileLines>);

struct FileLines {
    document: Arc<Document>,
    /// Where each line starts, and what comments accept. Most files have no finding, and so need neither.
    starts: OnceCell<LineStarts>,
    accepted: OnceCell<HashSet<(usize, String)>>,
}

impl Lines {
    pub(crate) fn of(repository: &Repository) -> Lines {
        let lines =
            |(name, document)| (name, FileLines { document, starts: OnceCell::new(), accepted: OnceCell::new() });
        Lines(repository.files().into_iter().map(lines).collect())
    }

    /// The text of a line, if a report may show it. A report often ends up in a public log.
    pub fn shown(&self, place: &Place) -> Option<&str> {
        self.get(place).filter(|text| text.len() <= MAX_SHOWN && !text.trim().is_empty() && !mentions_secret(text))
    }

    /// The whole file that a place is in.
    pub(crate) fn document(&self, place: &Place) -> Option<&Document> {
        self.0.get(&place.file).map(|file| &*file.document)
    }

    pub(crate) fn get(&self, place: &Place) -> Option<&str> {
        let (file, line) = (self.0.get(&place.file)?, place.line?);
        let text = &file.document.text;
        let starts = file.starts.get_or_init(|| LineStarts::of(text));
        text.get(starts.offset_of(line)?..starts.offset_of(line + 1).map_or(text.len(), |next| next - 1))
    }

    /// Whether a comment accepts findings with this id here. For a whole file, the comment is on its first line.
    pub(crate) fn allow(&self, id: &str, place: &Place) -> bool {
        let accepted =
            self.0.get(&place.file).map(|file| file.accepted.get_or_init(|| allow::accepted(&file.document.text)));
        accepted.is_some_and(|accepted| accepted.contains(&(place.line.unwrap_or(1), id.to_owned())))
    }

    /// Whether such a comment follows a value in a properties file.
    pub(crate) fn has_comment_in_value(&self, place: &Place) -> bool {
        let is_properties = self.0.get(&place.file).is_some_and(|file| file.document.format == Format::Properties);
        is_properties && self.get(place).is_some_and(|line| allow::without_comment(line) != line)
    }
}
