//! The comment `bellwether: allow ID`, with which a user accepts a finding.

use std::collections::HashSet;

const MARKER: &str = "bellwether:";

/// The ids that a line's comment lists, and the position of that comment.
fn parse(line: &str) -> Option<(usize, impl Iterator<Item = &str>)> {
    let marker =
        line.as_bytes().windows(MARKER.len()).rposition(|text| text.eq_ignore_ascii_case(MARKER.as_bytes()))?;
    let (word, ids) = line[marker + MARKER.len()..].trim_start().split_once(' ')?;
    let before = &line[..marker];
    let comment = ["#", "//", "/*", "!", ";"].iter().filter_map(|opening| before.rfind(opening)).max()?;
    // The list ends at the first word that no comma precedes, so that a reason can follow.
    let mut is_open = true;
    let ids = ids.split(',').map_while(move |item| {
        let mut words = item.split_whitespace();
        let id = words.next().filter(|_| is_open)?;
        is_open = words.next().is_none();
        Some(id.trim_end_matches([':', '.', ';', '*', '/']))
    });
    word.eq_ignore_ascii_case("allow").then_some((comment, ids))
}

/// The ids that comments accept, in lower case, each with its line. A comment that fills a line also applies to the next.
pub(crate) fn accepted(text: &str) -> HashSet<(usize, String)> {
    let mut all = HashSet::new();
    for (number, line) in (1..).zip(text.lines()) {
        let last = number + usize::from(line.trim_start().starts_with(['#', '/', '!', ';']));
        for id in parse(line).into_iter().flat_map(|(_, ids)| ids) {
            all.extend([number, last].map(|number| (number, id.to_ascii_lowercase())));
        }
    }
    all
}

/// A line of a properties file without such a comment after its value. Java would read it as part of the value.
pub(crate) fn without_comment(line: &str) -> &str {
    match parse(line) {
        Some((comment, _)) if !line.trim_start().starts_with(['#', '!']) => line[..comment].trim_end(),
        _ => line,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_comment_accepts_only_the_ids_that_it_lists() {
        for (line, above, is_accepted) in [
            ("acks: 1 # bellwether: allow acks", "", true),
            ("\"Acks\": 1, // Bellwether: allow duplicates, ACKS: only metrics", "", true),
            ("acks=1", "  # bellwether: allow acks because these are metrics", true),
            ("acks=1", "# bellwether: allow duplicates for now, acks come later", false),
            ("acks: 1", "other: 1 # bellwether: allow acks", false),
            ("acks: 1 # bellwether: allow acks-2", "", false),
            ("acks: 1 # bellwether: deny acks", "", false),
            ("note: 'bellwether: allow acks'", "", false),
        ] {
            assert_eq!(
                accepted(&format!("{above}\n{line}")).contains(&(2, "acks".to_owned())),
                is_accepted,
                "{above} / {line}"
            );
        }
    }
}
