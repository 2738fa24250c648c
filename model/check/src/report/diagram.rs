//! A sequence diagram as SVG: a line for each node, an arrow or a dot for each step, and the step's text beside it.

use bellwether_model::counterexample::{Mark, Node, Step};
use maud::{Markup, html};

use super::counterexample::symbols;

/// Sizes, in pixels.
const LANE: usize = 86;
const HEAD: usize = 34;
const LINE: usize = 17;
const GAP: usize = 9;
/// The column with the marks and the number of a step.
const NUMBER: usize = 64;
/// A line of text has at most this many characters.
const COLUMNS: usize = 72;
/// The same for a picture, which must fit the column of a page.
const COLUMNS_OF_A_PICTURE: usize = 50;
/// A picture cannot see the colours of its page, so it brings its own.
const STYLE_OF_A_PICTURE: &str = "svg { color: #1f2328; background: white } .cause { fill: #f59e0b; opacity: 0.18 }";
/// The width of a character, with room to spare.
const CHARACTER: usize = 8;

/// Draws the steps, and highlights those with `marks`. `nodes` gives the order of the lines. A node that takes part in
/// no step is left out.
pub fn diagram(nodes: &[Node], steps: &[Step], marks: &[Mark]) -> Markup {
    draw(nodes, steps, marks, COLUMNS, html! {})
}

/// Like [`diagram`], as the content of an SVG file.
pub fn picture(nodes: &[Node], steps: &[Step], marks: &[Mark]) -> String {
    draw(nodes, steps, marks, COLUMNS_OF_A_PICTURE, html! { style { (STYLE_OF_A_PICTURE) } }).into_string()
}

fn draw(nodes: &[Node], steps: &[Step], marks: &[Mark], columns: usize, style: Markup) -> Markup {
    let lanes = lanes(nodes, steps);
    let x = |name: &String| lanes.iter().position(|lane| *lane == name).unwrap_or(0) * LANE + LANE / 2;
    let text_at = lanes.len() * LANE + NUMBER;
    let (mut rows, mut height) = (Vec::new(), HEAD + GAP);
    for step in steps {
        let lines = wrapped(&step.text, columns);
        let next = height + lines.len() * LINE + GAP;
        rows.push((step, height, lines));
        height = next;
    }
    let width = text_at + columns * CHARACTER;
    html! {
        svg.diagram xmlns="http://www.w3.org/2000/svg" width=(width) height=(height) viewBox={ "0 0 " (width) " " (height) }
            role="img" aria-label={ "A sequence diagram of " (steps.len()) " steps" }
            font-family="sans-serif" font-size="13" fill="currentColor" {
            (style)
            @for lane in &lanes {
                text x=(x(lane)) y="16" text-anchor="middle" font-weight="bold" { (lane) }
                line x1=(x(lane)) x2=(x(lane)) y1="24" y2=(height) stroke="currentColor" opacity="0.25" {}
            }
            @for (nth, (step, y, lines)) in rows.iter().enumerate() {
                g.step {
                    @let symbols = symbols(marks, nth + 1);
                    @if !symbols.is_empty() {
                        rect.cause x="0" y=(y - LINE / 2 - 2) width=(width) height=(lines.len() * LINE + 4) {}
                        text.symbols x=(text_at - NUMBER) y=(y + 4) font-weight="bold" { (symbols) }
                    }
                    @match &step.parties[..] {
                        [from, to] if from != to => (arrow(x(from), x(to), *y)),
                        [node, ..] => circle cx=(x(node)) cy=(y) r="4" {},
                        [] => {}
                    }
                    text x=(text_at - 8) y=(y + 4) text-anchor="end" opacity="0.7" { (nth + 1) "." }
                    @for (below, line) in lines.iter().enumerate() {
                        text x=(text_at) y=(y + 4 + below * LINE) { (line) }
                    }
                }
            }
        }
    }
}

fn lanes<'a>(nodes: &[Node], steps: &'a [Step]) -> Vec<&'a String> {
    let mut lanes: Vec<&String> = steps.iter().flat_map(|step| &step.parties).collect();
    lanes.sort_by_key(|lane| (nodes.iter().position(|node| node.name == **lane).unwrap_or(usize::MAX), *lane));
    lanes.dedup();
    lanes
}

fn arrow(from: usize, to: usize, y: usize) -> Markup {
    let base = if from < to { to - 9 } else { to + 9 };
    html! {
        line x1=(from) x2=(base) y1=(y) y2=(y) stroke="currentColor" stroke-width="1.5" {}
        polygon points=(format!("{to},{y} {base},{} {base},{}", y - 4, y + 4)) {}
    }
}

fn wrapped(text: &str, columns: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        let word = Vec::from_iter(word.chars());
        match lines.last_mut().filter(|line| line.chars().count() + word.len() < columns) {
            Some(line) => line.extend([' '].iter().chain(&word)),
            // An event of a trace may have a long list without spaces. Its ids have many capitals, which are wide.
            None => lines.extend(word.chunks(columns * 3 / 4).map(String::from_iter)),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    fn step(text: &str, parties: &[&str]) -> Step {
        Step { text: text.into(), parties: parties.iter().map(|name| name.to_string()).collect(), nodes: Vec::new() }
    }

    #[test]
    fn a_message_is_an_arrow_to_its_receiver_and_names_stay_text() {
        let nodes = ["b", "idle", "<a>"].map(|name| Node::new(name, []));
        let svg =
            diagram(&nodes, &[step("<script>", &["<a>", "b"]), step("alone", &["b"]), step("a remark", &[])], &[]).0;
        assert!(svg.contains(r#"<line x1="129" x2="52""#) && svg.contains(r#"points="43,"#), "{svg}");
        assert_eq!((svg.matches("<polygon").count(), svg.matches(r#"<circle cx="43""#).count()), (1, 1));
        assert!(!svg.contains("idle") && !svg.contains("<a>") && svg.contains("&lt;script&gt;"), "{svg}");
    }

    #[test]
    fn long_texts_are_wrapped_between_words() {
        let lines = wrapped(&"abcdefghi ".repeat(15), COLUMNS);
        assert_eq!(lines.iter().map(String::len).collect::<Vec<_>>(), [69, 69, 9]);
    }

    #[test]
    fn a_word_that_is_longer_than_a_line_is_split() {
        assert_eq!(wrapped("a bcdéfghij k", 4), ["a", "bcd", "éfg", "hij", "k"]);
    }
}
