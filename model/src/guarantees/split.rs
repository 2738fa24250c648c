//! Divides the page of guarantees in two: the tables that people read, and the evidence that they look up.

/// The name of the page with the evidence. It is in the same folder as the tables.
#[doc(hidden)]
pub const WITNESSES: &str = "witnesses.md";

/// The sections that move to the evidence: how their headings begin, and how their anchors begin.
const MOVED: [(&str, &str); 5] = [
    ("## Examples for replication", "examples-for-replication"),
    ("### Example ", "example-"),
    ("## What was explored", "what-was-explored"),
    ("### Group example ", "group-example-"),
    ("### Examples for transactions", "examples-for-transactions"),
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
        // These examples are subsections of their tables. On the other page, they need sections of their own.
        let line = match line {
            "### Group example 1\n" => "## Examples for consumer groups\n\n### Group example 1\n",
            "### Examples for transactions\n" => "## Examples for transactions\n",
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
