//! Ranges of versions, as npm, pip, Poetry, Go, Maven and Gradle write them.

/// Major, minor and patch.
pub(super) type Release = [u32; 3];

const ANY: u32 = u32::MAX;
pub(super) const FIRST: Release = [0; 3];
pub(super) const LAST: Release = [ANY; 3];

/// The releases from `least` to `most`, including both.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Range {
    pub(super) least: Release,
    pub(super) most: Release,
}

impl Range {
    pub(super) const ANY: Range = Range { least: FIRST, most: LAST };

    /// Text that is not understood allows any version.
    pub(super) fn parse(text: &str) -> Range {
        let one = |text: &str| interval(text.trim()).or_else(|| comparisons(text)).unwrap_or(Range::ANY);
        text.split("||").map(one).reduce(Range::hull).unwrap_or(Range::ANY)
    }

    /// The smallest range that has both.
    pub(super) fn hull(self, other: Range) -> Range {
        Range { least: self.least.min(other.least), most: self.most.max(other.most) }
    }

    pub(super) fn intersection(self, other: Range) -> Option<Range> {
        let (least, most) = (self.least.max(other.least), self.most.min(other.most));
        (least <= most).then_some(Range { least, most })
    }

    /// `None` if the range has releases on both sides.
    pub(super) fn is_before(self, release: Release) -> Option<bool> {
        ((self.least < release) == (self.most < release)).then_some(self.most < release)
    }

    /// The rows that apply to some release of the range. A row applies from its release until that of the next row.
    pub(super) fn rows<T>(self, table: &[(Release, T)]) -> &[(Release, T)] {
        let after = |release| table.partition_point(|(since, _)| *since <= release);
        table.get(after(self.least).saturating_sub(1)..after(self.most)).unwrap_or_default()
    }
}

/// The last release before this one.
pub(super) fn before(release: Release) -> Release {
    match release {
        FIRST | LAST => release,
        [major, 0, 0] => [major - 1, ANY, ANY],
        [major, minor, 0] => [major, minor - 1, ANY],
        [major, minor, patch] => [major, minor, patch - 1],
    }
}

/// Maven's `[2.8,3.0)`.
fn interval(text: &str) -> Option<Range> {
    let inner = text.strip_prefix(['[', '(', ']'])?.strip_suffix([']', ')', '['])?;
    let bound = |text: &str, open| if text.trim().is_empty() { Some(open) } else { Some(numbers(text.trim())?.0) };
    let (least, most) = (bound(inner.split(',').next()?, FIRST)?, bound(inner.rsplit(',').next()?, LAST)?);
    Range::ANY.intersection(Range { least, most: if text.ends_with(']') { most } else { before(most) } })
}

/// Such as `>= 2.0, <3`, `^2.0.2`, `2.8.+` or `v1.43.0`.
fn comparisons(text: &str) -> Option<Range> {
    let (mut range, mut pending) = (Range::ANY, "");
    for word in text.split([',', ' ', '(', ')']).filter(|word| !word.is_empty()) {
        let (own, version) = word.split_at(word.find(|c| !"<>=!~^".contains(c)).unwrap_or(word.len()));
        let operator = if own.is_empty() { std::mem::take(&mut pending) } else { own };
        if version.is_empty() {
            pending = operator;
            continue;
        }
        let (release, given) = numbers(version)?;
        let keeping = |fixed: usize| std::array::from_fn(|nth| if nth < fixed.min(given) { release[nth] } else { ANY });
        let (least, most) = match operator {
            "" | "=" | "==" | "===" => (release, keeping(3)),
            ">" | ">=" => (release, LAST),
            "<" => (FIRST, before(release)),
            "<=" => (FIRST, keeping(3)),
            "^" => (release, keeping(if release[0] == 0 { 2 } else { 1 })),
            "~" => (release, keeping(2)),
            "~=" => (release, keeping(given - 1)),
            "!=" => continue,
            _ => return None,
        };
        range = range.intersection(Range { least, most })?;
    }
    Some(range)
}

/// The release at the start of a text, and how many of its numbers are written.
fn numbers(text: &str) -> Option<(Release, usize)> {
    let text = text.trim_start_matches('v');
    let digits = text.split(|c: char| !c.is_ascii_digit() && c != '.').next()?;
    let all: Vec<u32> = digits.split('.').map_while(|number| number.parse().ok()).take(3).collect();
    // The hash of a commit may start with a digit.
    let is_version = !all.is_empty() && (digits.contains('.') || digits == text);
    is_version.then(|| (std::array::from_fn(|nth| all.get(nth).copied().unwrap_or(0)), all.len()))
}
