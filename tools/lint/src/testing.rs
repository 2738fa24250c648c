//! Lints files that a test writes.

use crate::checks::Severity;
use crate::place::Place;
use crate::report::{self, Options, Report};

/// Lints a folder with these files. Places are relative to the folder. The path of `src/test/resources` is given too.
pub(crate) fn report(files: &[(&str, &str)], options: &Options) -> Report {
    report_of_bytes(&Vec::from_iter(files.iter().map(|(name, text)| (*name, text.as_bytes()))), options)
}

/// Like [`report`], for files in any encoding.
pub(crate) fn report_of_bytes(files: &[(&str, &[u8])], options: &Options) -> Report {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in files {
        let path = folder.path().join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }
    let mut paths = vec![folder.path().to_owned(), folder.path().join("src/test/resources")];
    paths.retain(|path| path.exists());
    let mut report = report::lint(&paths, options).unwrap();
    let prefix = prefix(folder.path());
    let places = report.findings.iter_mut().map(|finding| &mut finding.place);
    for place in places.chain(report.unread.iter_mut().map(|unread| &mut unread.place)) {
        *place = Place { file: place.file.trim_start_matches(&prefix).into(), line: place.line };
    }
    report
}

/// A text as it is, with CRLF, also with a byte-order mark, and also in both kinds of UTF-16.
pub(crate) fn as_editors_save(text: &str) -> [Vec<u8>; 5] {
    let crlf = text.replace('\n', "\r\n");
    let marked = format!("\u{feff}{crlf}");
    let little_endian = utf_16(&marked, u16::to_le_bytes);
    let big_endian = utf_16(&marked, u16::to_be_bytes);
    [text.into(), crlf.into(), marked.into(), little_endian, big_endian]
}

/// Adds no byte-order mark.
pub(crate) fn utf_16(text: &str, byte_order: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(byte_order).collect()
}

/// How the names of a folder's files begin in a report.
pub(crate) fn prefix(folder: &std::path::Path) -> String {
    format!("{}/", crate::repository::normalised(folder).display())
}

/// `ID FILE:LINE FIX` for each finding that is at least this severe, and `unread FILE:LINE` for what was not read.
pub(crate) fn lines(report: &Report, least: Severity) -> Vec<String> {
    let findings = report.findings.iter().filter(|finding| finding.severity <= least).map(|finding| {
        let fix = finding.fix.as_deref().unwrap_or_default();
        format!("{} {} {fix}", finding.check.id(), finding.place).trim_end().to_owned()
    });
    findings.chain(report.unread.iter().map(|unread| format!("unread {}", unread.place))).collect()
}

/// The [`lines`] of errors. Fails if nothing was recognised, so that an empty list means that the files are safe.
#[track_caller]
pub(crate) fn errors(files: &[(&str, &str)]) -> Vec<String> {
    findings(files, Severity::Error)
}

/// Like [`errors`], for findings that are at least this severe.
#[track_caller]
pub(crate) fn findings(files: &[(&str, &str)], least: Severity) -> Vec<String> {
    let report = report(files, &Options::default());
    assert!(!report.read.files.is_empty() || !report.unread.is_empty(), "nothing was recognised");
    lines(&report, least)
}

/// What [`errors`] returns for safe files.
pub(crate) const NONE: [&str; 0] = [];
