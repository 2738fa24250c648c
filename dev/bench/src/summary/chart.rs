//! Draws the summary as SVG: a panel of bars for each figure, each on a linear scale of its own.

use super::{Line, SYSTEMS};
use crate::report::number;
use crate::scenario::Better;

const PANELS: usize = 6;
const COLUMNS: usize = 2;
const PANEL_WIDTH: usize = 440;
const PANEL_HEIGHT: usize = (SYSTEMS.len() + 2) * ROW_HEIGHT;
const MARGIN: usize = 16;
/// Room for the name of a system, left of its bar.
const NAME_WIDTH: usize = 160;
const LONGEST_BAR: f64 = 200.0;
const ROW_HEIGHT: usize = 22;
const COLOURS: [&str; SYSTEMS.len()] = ["#1f6feb", "#79b0ff", "#57606a", "#d4a72c", "#2da44e"];

pub(super) fn draw(lines: &[Line]) -> String {
    let panels: Vec<String> = lines.iter().take(PANELS).enumerate().map(panel).collect();
    let (width, height) = (COLUMNS * PANEL_WIDTH, panels.len().div_ceil(COLUMNS) * PANEL_HEIGHT + MARGIN);
    // With a background of its own, it can be read on a dark page.
    format!(
        "<svg xmlns='http://www.w3.org/2000/svg' width='{width}' height='{height}' viewBox='0 0 {width} {height}' \
         font-family='Helvetica, Arial, sans-serif' font-size='13' fill='#1f2328'>\n\
         <rect width='{width}' height='{height}' fill='white'/>\n{}</svg>\n",
        panels.concat()
    )
}

fn panel((nth, line): (usize, &Line)) -> String {
    let (x, y) = (MARGIN + nth % COLUMNS * PANEL_WIDTH, MARGIN + nth / COLUMNS * PANEL_HEIGHT);
    let better = if line.better == Better::More { "more" } else { "less" };
    let mut svg = format!(
        "<g transform='translate({x} {y})'>\n\
         <text y='12'><tspan font-weight='bold'>{}</tspan> ({better} is better)</text>\n",
        line.label
    );
    let largest = line.values.iter().flatten().copied().fold(f64::MIN_POSITIVE, f64::max);
    for (row, (((_, name), colour), value)) in SYSTEMS.into_iter().zip(COLOURS).zip(&line.values).enumerate() {
        let (top, baseline) = ((row + 1) * ROW_HEIGHT, (row + 1) * ROW_HEIGHT + 13);
        // Even the smallest value stays visible.
        let length = value.map_or(0, |value| (value / largest * LONGEST_BAR).ceil() as usize);
        svg += &format!(
            "<text y='{baseline}'>{name}</text>\
             <rect x='{NAME_WIDTH}' y='{top}' width='{length}' height='16' fill='{colour}'/>\
             <text x='{}' y='{baseline}'>{}</text>\n",
            NAME_WIDTH + length + 6,
            value.map_or("not measured".to_string(), number)
        );
    }
    svg + "</g>\n"
}
