//! Divides the page of guarantees in two: the tables that people read, and the evidence that they look up.

/// The name of the page with the evidence. It is in the same folder as the tables.
pub const WITNESSES: &str = "witnesses.md";

/// Returns the tables of a page, and the page [`WITNESSES`] to which they link. Neither has the examples, which
/// `guarantees --example` prints.
pub fn split(page: &str) -> (String, String) {
    let (mut tables, mut evidence) = (String::new(), String::new());
    let mut heading = "";
    for line in page.split_inclusive('\n') {
        heading = line.strip_prefix("## ").map_or(heading, str::trim_end);
        match heading {
            "Printing an example" | "What was explored" => evidence.push_str(line),
            _ if heading.starts_with("Examples for ") => {}
            _ => tables.push_str(line),
        }
    }
    let tables = tables.replace("](#what-was-explored)", &format!("]({WITNESSES}#what-was-explored)"));
    let head = include_str!("page/witnesses.md.in");
    (format!("{}\n", tables.trim_end()), format!("{head}\n{}\n", evidence.trim_end()))
}
