//! Splits a page of the specs at its headings, and writes its pieces.

/// In a section, the generated text follows this line.
pub const MARK: &str = "<!-- generated -->";

/// The anchor that a heading gets.
pub fn anchor(heading: &str) -> String {
    let kept = heading.chars().filter(|c| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_'));
    kept.collect::<String>().trim().to_lowercase().replace(' ', "-")
}

/// Breaks a paragraph into lines. Each line but the first begins with `indent`.
pub fn wrapped(text: &str, indent: &str) -> String {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.len() + word.len() < 120 => line.extend([" ", word]),
            Some(_) => lines.push(format!("{indent}{word}")),
            None => lines.push(word.to_owned()),
        }
    }
    lines.join("\n")
}

/// Each heading of a page, with the hand-written text below it.
pub fn parts(page: &str) -> Vec<(&str, &str)> {
    let starts: Vec<usize> = page.match_indices("\n##").map(|(at, _)| at + 1).collect();
    let limits = [vec![0], starts, vec![page.len()]].concat();
    let part = |limits: &[usize]| {
        let (heading, text) = page[limits[0]..limits[1]].split_once('\n').unwrap();
        (heading, text.split(MARK).next().unwrap().trim())
    };
    limits.windows(2).map(part).collect()
}

pub fn joined(heading: &str, text: &str, generated: Option<String>) -> String {
    let generated = generated.map(|generated| format!("{MARK}\n{generated}")).unwrap_or_default();
    let paragraphs = [heading, text, &generated].into_iter().filter(|paragraph| !paragraph.is_empty());
    paragraphs.collect::<Vec<_>>().join("\n\n") + "\n"
}
