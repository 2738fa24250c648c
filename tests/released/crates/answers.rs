//! Released items of `bellwether_answers`. Written by `generate.py`.

use bellwether_answers::{Answer, Ask, Recording, Script, System, Value, Verdict};
use std::fmt::{Debug};
use std::path::{Path};

const _: fn() = || { type This = Answer; literal!(This = This { sentence: String, version: i16, said: Value }); implements!(This: Clone + Debug + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = Ask;
    literal!(This = This { sentence: String, api: String, versions: Vec<i16>, body: Value, node: i32, connection: String, later: bool, keep: Vec<(String, String)>, until: Vec<(String, Value)>, deviation: Option<String> });
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_answers::Cluster;
    let _: fn(&System, bellwether_answers::Shape) -> anyhow::Result<This> = This::start;
    let _: fn(&This, i32) -> String = This::address;
    let _: fn(&This) -> Vec<i32> = This::running;
    let _: fn(&This) -> std::time::Duration = This::pause_after_changes;
    let _: fn(&mut This, &str, i32) -> anyhow::Result<()> = This::act;
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || { let _: &str = bellwether_answers::DECIDES; };
const _: fn() = || { let _: &str = bellwether_answers::NEWEST; };
const _: fn() = || { let _: &str = bellwether_answers::OURS; };
const _: fn() = || {
    type This = Recording;
    let _: fn(&str) -> Result<This, String> = This::parse;
    let _: for<'s> fn(&'s This, &Answer) -> Option<&'s Value> = This::get;
    let _: fn(&This) -> usize = This::len;
    let _: fn(&This) -> bool = This::is_empty;
    implements!(This: Clone + Debug + Default + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Script;
    literal!(This = This { name: String, steps: Vec<bellwether_answers::Step> });
    let _: fn(&str, &str) -> Result<This, String> = This::parse;
    { fn f(a0: &This) -> impl Iterator<Item = &Ask> { This::asks(a0) } }
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_answers::Shape;
    exhaustive!(This = This: One | Three);
    units!(This: One, Three);
    let _: fn(&str) -> Option<This> = This::of;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_answers::Step;
    exhaustive!(This = This: Ask | Node | Collect);
    let _: fn(Box<Ask>) -> This = This::Ask;
    let _: fn(String, i32) -> This = This::Node;
    let _: fn(String) -> This = This::Collect;
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || {
    type This = System;
    exhaustive!(This = This: Kafka | Program);
    let _: fn(bellwether_kafka::Kafka) -> This = This::Kafka;
    let _: fn(std::path::PathBuf) -> This = This::Program;
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || {
    type This = Value;
    exhaustive!(This = This: Null | Bool | Int | Float | Text | List | Map);
    units!(This: Null);
    let _: fn(bool) -> This = This::Bool;
    let _: fn(i64) -> This = This::Int;
    let _: fn(f64) -> This = This::Float;
    let _: fn(String) -> This = This::Text;
    let _: fn(Vec<This>) -> This = This::List;
    let _: fn(Vec<(String, This)>) -> This = This::Map;
    let _: fn(&str) -> Result<This, String> = This::parse;
    let _: for<'s> fn(&'s This, &str) -> Option<&'s This> = This::get;
    let _: for<'s> fn(&'s This, &str) -> Option<&'s This> = This::at;
    let _: fn(&This) -> Option<&str> = This::text;
    let _: fn(&This) -> Option<i64> = This::int;
    let _: fn(&This, usize, usize) -> String = This::layout;
    implements!(This: Clone + Debug + std::fmt::Display + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Verdict;
    literal!(This = This { steps: usize, equal: usize, declared: usize, wrong: Vec<String> }, ..);
    let _: fn(&mut This, This) = This::add;
    implements!(This: Clone + Debug + Default + PartialEq + Send + Sync);
};
const _: fn() = || { let _: fn(&Path, &[Script]) -> Verdict = bellwether_answers::check; };
const _: fn() = || { let _: fn() -> &'static Path = bellwether_answers::folder; };
const _: fn() = || { let _: fn(&Path) -> anyhow::Result<String> = bellwether_answers::generate; };
const _: fn() = || { let _: fn(&Script, &[Answer], &Recording, &Recording) -> Verdict = bellwether_answers::judge; };
const _: fn() = || { let _: fn(&Script, &mut bellwether_answers::Cluster) -> anyhow::Result<Vec<Answer>> = bellwether_answers::play; };
const _: fn() = || { let _: fn(&System, &Script) -> anyhow::Result<Vec<Answer>> = bellwether_answers::play_fresh; };
const _: fn() = || { let _: fn(&str, &str) -> anyhow::Result<Recording> = bellwether_answers::recording; };
const _: fn() = || { let _: fn(&[String]) -> anyhow::Result<Vec<Script>> = bellwether_answers::scripts; };
const _: fn() = || { let _: fn(&str, &str, Option<&str>) -> anyhow::Result<()> = bellwether_answers::store; };
const _: fn() = || { let _: fn(&Verdict, &[Script]) -> anyhow::Result<String> = bellwether_answers::summary; };
const _: fn() = || { let _: fn(&str, &[Answer]) -> String = bellwether_answers::write; };
