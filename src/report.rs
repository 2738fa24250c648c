//! How results are shown, beyond what the commands share with `check`.

pub(crate) mod answer;
pub(crate) mod junit;
pub(crate) mod timeline;

use std::io::IsTerminal as _;

use bellwether_check::Format;
pub(crate) use bellwether_check::options::shard;
pub(crate) use bellwether_check::report::{
    announce, check_writable, counted, counterexample, diagram, exit_code, itf, listed, page, print, save, thousands,
};
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

/// Makes untrusted text safe for one line of a terminal or of XML: escapes control characters, and shortens it.
pub(crate) fn plain(text: &str) -> String {
    plain_up_to(text, 1_200)
}

/// Like [`plain`], with room for this many characters.
pub(crate) fn plain_up_to(text: &str, most: usize) -> String {
    let shown = |c: char| match c {
        '\n' => " ".to_owned(),
        _ if c.is_control() || ['\u{fffe}', '\u{ffff}'].contains(&c) => c.escape_unicode().to_string(),
        _ => c.to_string(),
    };
    text.chars().take(most).map(shown).chain(text.chars().nth(most).map(|_| "…".to_owned())).collect()
}

/// The text with its first letter in upper case.
pub(crate) fn capitalised(text: &str) -> String {
    let mut characters = text.chars();
    characters.next().into_iter().flat_map(char::to_uppercase).chain(characters).collect()
}

/// A progress bar of known length. It is shown only on a terminal, and never with JSON output.
pub(crate) fn progress_bar(format: Format, length: usize) -> ProgressBar {
    let shown = format == Format::Human && std::io::stderr().is_terminal();
    let target = if shown { ProgressDrawTarget::stderr() } else { ProgressDrawTarget::hidden() };
    let bar = ProgressBar::with_draw_target(Some(length as u64), target);
    if let Ok(style) = ProgressStyle::with_template("{spinner} {elapsed} {pos} of {len} {wide_msg}") {
        bar.set_style(style);
    }
    bar
}
