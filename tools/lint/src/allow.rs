//! The comment `bellwether: allow ID`, with which a user accepts a finding.

use std::collections::HashSet;

const MARKER: &str = "bellwether:";
const OPENINGS: [&str; 6] = ["#", "//", "/*", "<!--", "!", ";"];

fn is_comment(text: &str) -> bool {
    OPENINGS.iter().any(|opening| text.starts_with(opening))
}

/// The ids that a line's comment lists, and the position of that comment.
fn parse(line: &str) -> Option<(usize, impl Iterator<Item = &str>)> {
    let marker =
        line.as_bytes().windows(MARKER.len()).rposition(|text| text.eq_ignore_ascii_case(MARKER.as_bytes()))?;
    let (word, ids) = line[marker + MARKER.len()..].trim_start().split_once(char::is_whitespace)?;
    // The `//` of a URL opens no comment.
    let before = line[..marker].trim_end();
    let opens = |at: &usize| {
        let (code, rest) = before.split_at(*at);
        is_comment(rest) && (code.is_empty() || code.ends_with([' ', '\t', ',']) || OPENINGS.contains(&rest))
    };
    let comment = before.char_indices().map(|(at, _)| at).find(opens)?;
    // The list ends at the first word that no comma precedes, so that a reason can follow.
    let mut is_open = true;
    let ids = ids.split(',').map_while(move |item| {
        let mut words = item.split_whitespace();
        let id = words.next().filter(|_| is_open)?;
        is_open = words.next().is_none();
        Some(id.trim_end_matches([':', '.', ';', '*', '/', '-', '>']))
    });
    word.eq_ignore_ascii_case("allow").then_some((comment, ids))
}

/// The ids that comments accept, in lower case, each with its line. Comments that fill their lines apply to the line
/// below them. Those at the top also apply to line 1, which stands for the whole file.
pub(crate) fn accepted(text: &str) -> HashSet<(usize, String)> {
    let (mut all, mut above, mut is_top) = (HashSet::new(), Vec::new(), true);
    for (number, line) in (1..).zip(text.lines().map(str::trim)) {
        let ids: Vec<String> = parse(line).into_iter().flat_map(|(_, ids)| ids).map(str::to_ascii_lowercase).collect();
        is_top &= line.is_empty() || is_comment(line);
        all.extend(ids.iter().map(|id| (if is_top { 1 } else { number }, id.clone())));
        match is_comment(line) {
            true => above.extend(ids),
            false => all.extend(above.drain(..).map(|id| (number, id))),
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
            ("{url: 'http://a bellwether: allow acks ', acks: 0}", "", false),
            ("acks: 1", "/path: 1 # bellwether: allow acks", false),
            ("<version>2.8.0</version><!--bellwether: allow acks-->", "", true),
            ("<version>2.8.0</version>", "  <!-- bellwether: allow acks -->", true),
            ("props.put(ACKS, one);// bellwether: allow acks", "", true),
            ("acks=1#bellwether: allow\tacks", "", true),
        ] {
            assert_eq!(
                accepted(&format!("{above}\n{line}")).contains(&(2, "acks".to_owned())),
                is_accepted,
                "{above} / {line}"
            );
        }
    }

    #[test]
    fn comments_add_up_and_those_at_the_top_apply_to_the_file() {
        let text =
            "# Licence\n\n# bellwether: allow a\n\nx=1\n# bellwether: allow b\n# Why\n# bellwether: allow c\ny=1\nz=1";
        let all = accepted(text);
        let at = |line| ["a", "b", "c"].into_iter().filter(|id| all.contains(&(line, (*id).to_owned()))).collect();
        assert_eq!([1, 5, 9, 10].map::<_, String>(at), ["a", "", "bc", ""]);
    }
}
