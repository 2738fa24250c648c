//! Finds transactions that read their own writes, or each other's.
//!
//! Only reads make one transaction depend on another. Kafka interleaves the writes of transactions, so cycles through
//! the order of writes are normal.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_workload::journal::{Kind, Operation};

use super::anomalies::Found;
use super::witness::Subject;

pub(super) fn find(operations: &[Operation]) -> Vec<Found> {
    let of_kind = |kind| {
        let within = operations.iter().filter(move |operation| operation.kind == kind);
        let within = within.filter_map(|operation| Some((operation.transaction.as_deref()?, &operation.records)));
        within.flat_map(|(transaction, records)| records.iter().map(move |(record, _)| (record.as_str(), transaction)))
    };
    let writers: BTreeMap<&str, &str> = of_kind(Kind::Send).collect();
    let (mut found, mut reads_from) = (Vec::new(), BTreeMap::<&str, BTreeSet<&str>>::new());
    for (record, reader) in of_kind(Kind::Poll) {
        match writers.get(record) {
            Some(writer) if *writer == reader => {
                let what = format!("{reader} read its own record {record} before it ended");
                found.push(Found {
                    name: "precommitted-read",
                    what,
                    subject: Subject::Transactions(vec![reader.to_owned()]),
                });
            }
            Some(writer) => drop(reads_from.entry(reader).or_default().insert(writer)),
            None => {}
        }
    }
    for cycle in cycles(&reads_from) {
        let what = format!("each of {} read a record of the next, in a circle", cycle.join(" and "));
        found.push(Found {
            name: "G1c",
            what,
            subject: Subject::Transactions(cycle.into_iter().map(str::to_owned).collect()),
        });
    }
    found
}

/// Returns a cycle for each back edge of a depth-first search.
fn cycles<'a>(edges: &BTreeMap<&'a str, BTreeSet<&'a str>>) -> Vec<Vec<&'a str>> {
    let (mut found, mut done) = (Vec::new(), BTreeSet::new());
    let successors = |node| edges.get(node).into_iter().flatten().copied();
    for start in edges.keys().copied() {
        let (mut path, mut depth) = (vec![(start, successors(start))], BTreeMap::from([(start, 0)]));
        while let Some((node, next)) = path.last_mut().filter(|_| !done.contains(start)) {
            match next.find(|next| !done.contains(next)) {
                Some(next) if depth.contains_key(next) => {
                    found.push(path[depth[next]..].iter().map(|(node, _)| *node).collect())
                }
                Some(next) => {
                    depth.insert(next, path.len());
                    path.push((next, successors(next)));
                }
                None => {
                    done.insert(*node);
                    path.pop();
                }
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;

    /// Each transaction writes a record with its own name, and reads those of others.
    fn found(reads: &[(&'static str, &'static str)]) -> Vec<String> {
        let of = |kind, transaction: &str, value: &'static str| {
            Operation::new("p", kind).within(transaction).of([&Bytes::from(value)])
        };
        let operations =
            reads.iter().flat_map(|(reader, writer)| [of(Kind::Send, writer, writer), of(Kind::Poll, reader, writer)]);
        find(&operations.collect::<Vec<_>>()).iter().map(|found| format!("{}: {}", found.name, found.what)).collect()
    }

    #[test]
    fn only_reads_in_a_circle_are_a_cycle() {
        assert_eq!(found(&[("a", "b"), ("a", "c"), ("b", "d"), ("c", "d")]), [""; 0]);
        let circle = found(&[("a", "b"), ("b", "c"), ("c", "d"), ("d", "b")]);
        assert_eq!(circle, ["G1c: each of b and c and d read a record of the next, in a circle"]);
        assert_eq!(found(&[("a", "a")]), ["precommitted-read: a read its own record 'a' before it ended"]);
    }
}
