//! Masks the expressions of Helm's and Jinja's templates, so that the YAML around them can be parsed.

use std::borrow::Cow;

pub(super) fn mask(text: &str) -> Cow<'_, str> {
    Cow::Borrowed(text)
}
