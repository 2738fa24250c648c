//! `--baseline FILE`: compares the broker with a released one. Both are measured in one run, taking turns.

use std::time::Duration;

use anyhow::Context as _;

use crate::judgement::{Binary, Change, Judgement, judge, order};
use crate::offsets::Api;
use crate::plan::Group;
use crate::report::number;
use crate::scenario::{Better, Figure, Scenario, nodes_are};
use crate::system::{Places, System};
use crate::transactions::Protocol;
use crate::{topic, transactions};

/// What to compare.
pub(crate) struct Comparison<'a> {
    /// The released binary.
    pub(crate) old: &'a Places,
    pub(crate) new: &'a Places,
    pub(crate) quick: bool,
    /// Number of rounds. Each binary runs twice in a round.
    pub(crate) rounds: usize,
    pub(crate) only: &'a [Group],
    pub(crate) nodes: &'a [usize],
}

/// One of our systems and its load. Without a scenario, only the start is measured.
struct Case {
    system: System,
    nodes: usize,
    scenario: Option<Scenario>,
}

/// One line of the table.
struct Row {
    title: String,
    judgement: Judgement,
}

impl Comparison<'_> {
    /// Measures everything and prints a table. True if nothing is slower.
    pub(crate) fn run(&self) -> anyhow::Result<bool> {
        let mut rows = Vec::new();
        let mut cases = self.cases();
        if cases.iter().any(Case::has_transactions) && !self.old_has_transactions().context("the old binary")? {
            cases.retain(|case| !case.has_transactions());
            println!("Transactions are left out: {} does not have them.\n", self.old.bellwether.display());
        }
        for case in cases {
            rows.extend(self.compare(&case).with_context(|| case.name())?);
        }
        anyhow::ensure!(!rows.is_empty(), "nothing was measured");
        println!("{}", table(&rows));
        let slower = rows.iter().filter(|row| row.judgement.verdict == Change::Slower).count();
        let old = self.old.bellwether.display();
        match slower {
            0 => println!("Nothing is slower than {old}."),
            _ => println!("{slower} of {} figures are slower than with {old}.", rows.len()),
        }
        Ok(slower == 0)
    }

    fn old_has_transactions(&self) -> anyhow::Result<bool> {
        transactions::are_served(&System::Memory.start(self.old, 1, &[])?)
    }

    /// All cases, or those that a short run has time for.
    fn cases(&self) -> Vec<Case> {
        let mut cases = Vec::new();
        for nodes in self.nodes {
            let acks = if *nodes == 1 { 1 } else { -1 };
            let mut add = |group, system, scenario, quick| {
                if (self.only.is_empty() || self.only.contains(&group)) && (quick || !self.quick) {
                    cases.push(Case { system, nodes: *nodes, scenario });
                }
            };
            let produce = |size| Some(Scenario::Produce { acks, size });
            let consume = || Some(Scenario::Consume { size: 1024 });
            add(Group::Start, System::Memory, None, true);
            add(Group::Start, System::Files, None, false);
            add(Group::Produce, System::Memory, produce(100), false);
            add(Group::Produce, System::Memory, produce(1024), true);
            add(Group::Produce, System::Memory, produce(10_240), false);
            add(Group::Produce, System::Files, produce(1024), true);
            add(Group::Consume, System::Memory, consume(), true);
            add(Group::Consume, System::Files, consume(), false);
            add(Group::Latency, System::Memory, Some(Scenario::Latency { rate: 1000 }), true);
            let partitions = topic::PARTITIONS as usize;
            for protocol in [Protocol::Kip890, Protocol::Older] {
                add(Group::Transactions, System::Memory, Some(Scenario::Transactions { partitions, protocol }), true);
            }
            if self.only.contains(&Group::Single) && *nodes == 1 {
                for scenario in Scenario::SINGLE {
                    add(Group::Single, System::Control, Some(scenario), true);
                }
            }
            if self.only.contains(&Group::Offsets) {
                for api in [Api::OffsetCommit, Api::OffsetFetch] {
                    add(Group::Offsets, System::Memory, Some(Scenario::Offsets(api)), true);
                }
            }
        }
        cases
    }

    /// Measures a case as often as needed, and compares the two binaries on each of its figures.
    fn compare(&self, case: &Case) -> anyhow::Result<Vec<Row>> {
        eprintln!("{}", case.name());
        let mut measured: Vec<(Figure, Vec<f64>)> = Vec::new();
        for binary in order(self.rounds) {
            let figures = case.measure(if binary == Binary::Old { self.old } else { self.new });
            for figure in figures.with_context(|| format!("the {} binary", binary.name()))? {
                match measured.iter_mut().find(|(first, _)| first.title == figure.title) {
                    Some((_, values)) => values.push(figure.value),
                    None => measured.push((figure.clone(), vec![figure.value])),
                }
            }
        }
        let judged = measured.into_iter().filter(|(figure, _)| figure.better != Better::Neither);
        let row = |(figure, values): (Figure, Vec<f64>)| {
            let judgement = judge(&values, figure.better);
            let judgement =
                judgement.with_context(|| format!("no figures to compare: {}, {values:?}", figure.title))?;
            Ok(Row { title: format!("{} ({})", figure.title, case.name()), judgement })
        };
        judged.map(row).collect()
    }
}

impl Case {
    fn has_transactions(&self) -> bool {
        matches!(self.scenario, Some(Scenario::Transactions { .. }))
    }

    fn name(&self) -> String {
        let load = self.scenario.as_ref().map_or_else(|| nodes_are(self.nodes), |scenario| scenario.name(self.nodes));
        format!("{}, {load}", self.system.name())
    }

    fn measure(&self, places: &Places) -> anyhow::Result<Vec<Figure>> {
        let settings = self.scenario.as_ref().map(|scenario| scenario.settings(self.nodes)).unwrap_or_default();
        let cluster = self.system.start(places, self.nodes, &settings)?;
        let Some(scenario) = &self.scenario else {
            let ready = cluster.ready.context("no start time")?;
            return Ok(vec![Figure::new("Start: to the `ready` line, ms", Better::Less, ms(ready))]);
        };
        cluster.create_topic()?;
        // Use the quick load: many short runs give a more reliable comparison than a few long ones.
        Ok(scenario.figures(&scenario.measure(&cluster, true)?))
    }
}

impl Binary {
    fn name(self) -> &'static str {
        if self == Binary::Old { "old" } else { "new" }
    }
}

fn ms(time: Duration) -> f64 {
    time.as_secs_f64() * 1e3
}

fn table(rows: &[Row]) -> String {
    let mut out = String::from("| | old | new | speed: new ÷ old | noise | |\n|---|--:|--:|--:|--:|---|\n");
    for Row { title, judgement } in rows {
        let verdict = match judgement.verdict {
            Change::Slower => "**slower**",
            Change::Same => "",
            Change::Faster => "faster",
        };
        let (least, most) = judgement.noise;
        let [old, new] = [judgement.old, judgement.new].map(number);
        out +=
            &format!("| {title} | {old} | {new} | **{:.3}** | {least:.3}–{most:.3} | {verdict} |\n", judgement.ratio);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_marks_what_is_slower() {
        let row = |ratio, verdict| {
            let judgement = Judgement { old: 200.0, new: 200.0 * ratio, ratio, noise: (0.98, 1.02), verdict };
            Row { title: "MB/s".into(), judgement }
        };
        let text = table(&[row(0.9, Change::Slower), row(1.0, Change::Same)]);
        assert!(text.contains("| MB/s | 200 | 180 | **0.900** | 0.980–1.020 | **slower** |"), "{text}");
        assert!(text.contains("| MB/s | 200 | 200 | **1.000** | 0.980–1.020 |  |"), "{text}");
    }
}
