//! Divides the page of guarantees in two: the tables that people read, and the evidence that they look up.

/// The name of the page with the evidence. It is in the same folder as the tables.
#[doc(hidden)]
pub const WITNESSES: &str = "witnesses.md";

/// The sections that move, by the start of their headings, with the start of their anchors.
const MOVED: [(&str, &str); 5] = [
    ("## The witnesses", "the-witnesses"),
    ("### Witness ", "witness-"),
    ("## What was explored", "what-was-explored"),
    ("### Exchange ", "exchange-"),
    ("### Exchanges with transactions", "exchanges-with-transactions"),
];

/// Returns the tables of a page, and the page [`WITNESSES`] to which they link.
#[doc(hidden)]
pub fn split(page: &str) -> (String, String) {
    let (mut tables, mut evidence) = (String::new(), String::new());
    let mut moves = false;
    for line in page.split_inclusive('\n') {
        if line.starts_with('#') {
            moves = MOVED.iter().any(|(heading, _)| line.starts_with(heading));
        }
        // The exchanges leave the sections of their tables, so they need their own.
        let line = match line {
            "### Exchange 1\n" => "## Exchanges in groups\n\n### Exchange 1\n",
            "### Exchanges with transactions\n" => "## Exchanges with transactions\n",
            _ => line,
        };
        if moves { &mut evidence } else { &mut tables }.push_str(line);
    }
    for (_, anchor) in MOVED {
        tables = tables.replace(&format!("](#{anchor}"), &format!("]({WITNESSES}#{anchor}"));
    }
    let head = include_str!("page/witnesses.md.in");
    (format!("{}\n", tables.trim_end()), format!("{head}\n{}\n", evidence.trim_end()))
}
