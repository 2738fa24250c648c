//! `cargo xtask responses`: plays the scripts to our broker and compares its responses, or records those of Apache
//! Kafka.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context as _, bail};
use bellwether_kafka::{Kafka, Software};
use bellwether_recorder::{check, folder, generate_schemas, play_fresh, recording, scripts, store, summary, write};
use bellwether_responses::portable::SCRIPTS;
use bellwether_responses::{EARLIER, OURS, REFERENCE, Recording, Response, Script, Step, Value};
use clap::Parser;

/// Compare our broker's responses with the recorded ones of Apache Kafka in conformance/responses/recorded.
#[derive(Parser)]
#[command(max_term_width = 120, after_help = "Example: cargo xtask responses --record one/fetch")]
struct Args {
    /// Play only scripts whose names contain one of these texts, such as `one/fetch`.
    scripts: Vec<String>,
    /// Record the responses of Apache Kafka again. Kafka is downloaded from Maven Central; this needs a JDK and Maven.
    #[arg(long)]
    record: bool,
    /// Save our broker's responses to steps with a declared deviation.
    #[arg(long, conflicts_with = "record")]
    declare: bool,
    /// Regenerate schemas.txt from the definitions in Kafka's jar.
    #[arg(long, conflicts_with_all = ["record", "declare"])]
    schemas: bool,
    /// The broker program [default: next to this one]
    #[arg(long, value_name = "FILE")]
    program: Option<PathBuf>,
}

fn main() -> anyhow::Result<ExitCode> {
    let args = Args::parse();
    let own = std::env::current_exe()?;
    let built = own.parent().context("no target directory")?;
    let target = built.parent().context("no target directory")?.join("kafka");
    if args.schemas {
        let jar = Kafka::get(REFERENCE, &target)?.jar("kafka-clients");
        std::fs::write(folder().join("schemas.txt"), generate_schemas(&jar)?)?;
        return Ok(ExitCode::SUCCESS);
    }
    let scripts = scripts(&args.scripts)?;
    if scripts.is_empty() {
        bail!("no script matches {:?}", args.scripts);
    }
    if args.record {
        let versions = [Kafka::get(REFERENCE, &target)?, Kafka::get(EARLIER, &target)?].map(Software::Kafka);
        return record_all(&versions, scripts);
    }
    let program = args.program.unwrap_or_else(|| built.join("bellwether"));
    if args.declare {
        return declare(&program, &scripts);
    }
    let comparison = check(&program, &scripts);
    comparison.wrong.iter().for_each(|what| println!("{what}\n"));
    println!("{}", summary(&comparison, &scripts)?);
    Ok(if comparison.wrong.is_empty() { ExitCode::SUCCESS } else { ExitCode::from(1) })
}

/// Records each script twice, because responses that differ between runs cannot be compared.
fn record_all([reference, earlier]: &[Software; 2], scripts: Vec<Script>) -> anyhow::Result<ExitCode> {
    let head = |version| format!("Answers of Apache Kafka {version}, recorded by `cargo xtask responses --record`.");
    let mut unstable = 0;
    for script in scripts {
        let responses = play_fresh(reference, &script)?;
        let again = play_fresh(reference, &script)?;
        for (first, second) in responses.iter().zip(&again).filter(|(first, second)| first != second) {
            println!("{}: '{}' in version {} differs between runs:", script.name, first.sentence, first.version);
            println!("  {}\n  {}", first.body, second.body);
            unstable += 1;
        }
        let text = write(&head(REFERENCE), &responses);
        store(REFERENCE, &script.name, Some(&text))?;
        println!("{}: {} steps", script.name, responses.len());
        if SCRIPTS.iter().any(|portable| script.name.strip_prefix("one/") == Some(portable.name)) {
            let recorded = Recording::parse(&text).map_err(anyhow::Error::msg)?;
            let script = in_offered_versions(earlier, script)?;
            let mut differ = play_fresh(earlier, &script)?;
            differ.retain(|response| recorded.get(response) != Some(&response.body));
            store(EARLIER, &script.name, (!differ.is_empty()).then(|| write(&head(EARLIER), &differ)).as_deref())?;
            println!("{}: {EARLIER} responds differently to {} of them", script.name, differ.len());
        }
    }
    Ok(if unstable == 0 { ExitCode::SUCCESS } else { ExitCode::from(1) })
}

/// The script without the request versions that are too new for this software.
fn in_offered_versions(software: &Software, mut script: Script) -> anyhow::Result<Script> {
    let question = Script::parse("one/versions", "- {step: all, ApiVersions 0: {}}").map_err(anyhow::Error::msg)?;
    let offered = play_fresh(software, &question)?.pop().context("no response to ApiVersions")?.body;
    for step in &mut script.steps {
        let Step::Ask(ask) = step else { continue };
        let last = ask.request().and_then(|message| offered.at(&format!("apiKeys.apiKey={}.maxVersion", message.key)));
        if let Some(last) = last.and_then(Value::int) {
            ask.versions.retain(|version| i64::from(*version) <= last);
        }
    }
    Ok(script)
}

fn declare(program: &std::path::Path, scripts: &[Script]) -> anyhow::Result<ExitCode> {
    let software = Software::Program(program.to_path_buf());
    for script in scripts {
        let declared =
            |response: &Response| script.asks().any(|ask| ask.sentence == response.sentence && ask.deviation.is_some());
        if !script.asks().any(|ask| ask.deviation.is_some()) {
            store(OURS, &script.name, None)?;
            continue;
        }
        let kafka = recording(REFERENCE, &script.name)?;
        let differs = |response: &Response| declared(response) && kafka.get(response) != Some(&response.body);
        let responses: Vec<_> = play_fresh(&software, script)?.into_iter().filter(differs).collect();
        let text =
            write("Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.", &responses);
        store(OURS, &script.name, Some(&text))?;
    }
    Ok(ExitCode::SUCCESS)
}
