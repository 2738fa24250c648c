//! `cargo xtask answers`: plays the scripts to our broker and compares the answers, or records those of Apache Kafka.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context as _, bail};
use bellwether_kafka::Kafka;
use bellwether_responses::portable::SCRIPTS;
use bellwether_responses::{
    Answer, DECIDES, EARLIER, OURS, Recording, Script, Step, System, Value, check, folder, generate, play_fresh,
    recording, scripts, store, summary, write,
};
use clap::Parser;

/// Compare our broker's answers with the recorded ones of Apache Kafka in conformance/responses/recorded.
#[derive(Parser)]
#[command(max_term_width = 120, after_help = "Example: cargo xtask answers --record one/fetch")]
struct Args {
    /// Play only scripts whose names contain one of these texts, such as `one/fetch`.
    scripts: Vec<String>,
    /// Record the answers of Apache Kafka again. Kafka is downloaded from Maven Central; this needs a JDK and Maven.
    #[arg(long)]
    record: bool,
    /// Save our broker's answers to steps with a declared deviation.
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
        std::fs::write(folder().join("schemas.txt"), generate(&Kafka::get(DECIDES, &target)?.jar("kafka-clients"))?)?;
        return Ok(ExitCode::SUCCESS);
    }
    let scripts = scripts(&args.scripts)?;
    if scripts.is_empty() {
        bail!("no script matches {:?}", args.scripts);
    }
    if args.record {
        let versions = [Kafka::get(DECIDES, &target)?, Kafka::get(EARLIER, &target)?].map(System::Kafka);
        return record_all(&versions, scripts);
    }
    let program = args.program.unwrap_or_else(|| built.join("bellwether"));
    if args.declare {
        return declare(&program, &scripts);
    }
    let verdict = check(&program, &scripts);
    verdict.wrong.iter().for_each(|what| println!("{what}\n"));
    println!("{}", summary(&verdict, &scripts)?);
    Ok(if verdict.wrong.is_empty() { ExitCode::SUCCESS } else { ExitCode::from(1) })
}

/// Records each script twice, because answers that differ between runs cannot be compared.
fn record_all([reference, earlier]: &[System; 2], scripts: Vec<Script>) -> anyhow::Result<ExitCode> {
    let head = |version| format!("Answers of Apache Kafka {version}, recorded by `cargo xtask answers --record`.");
    let mut shaky = 0;
    for script in scripts {
        let answers = play_fresh(reference, &script)?;
        let again = play_fresh(reference, &script)?;
        for (first, second) in answers.iter().zip(&again).filter(|(first, second)| first != second) {
            println!("{}: '{}' in version {} differs between runs:", script.name, first.sentence, first.version);
            println!("  {}\n  {}", first.said, second.said);
            shaky += 1;
        }
        let text = write(&head(DECIDES), &answers);
        store(DECIDES, &script.name, Some(&text))?;
        println!("{}: {} steps", script.name, answers.len());
        if SCRIPTS.iter().any(|portable| script.name.strip_prefix("one/") == Some(portable.name)) {
            let recorded = Recording::parse(&text).map_err(anyhow::Error::msg)?;
            let script = in_offered_versions(earlier, script)?;
            let mut differ = play_fresh(earlier, &script)?;
            differ.retain(|answer| recorded.get(answer) != Some(&answer.said));
            store(EARLIER, &script.name, (!differ.is_empty()).then(|| write(&head(EARLIER), &differ)).as_deref())?;
            println!("{}: {EARLIER} answers {} of them differently", script.name, differ.len());
        }
    }
    Ok(if shaky == 0 { ExitCode::SUCCESS } else { ExitCode::from(1) })
}

/// The script without the versions that are too new for a system.
fn in_offered_versions(system: &System, mut script: Script) -> anyhow::Result<Script> {
    let question = Script::parse("one/versions", "- {step: all, ApiVersions 0: {}}").map_err(anyhow::Error::msg)?;
    let offered = play_fresh(system, &question)?.pop().context("no answer to ApiVersions")?.said;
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
    let system = System::Program(program.to_path_buf());
    for script in scripts {
        let declared =
            |answer: &Answer| script.asks().any(|ask| ask.sentence == answer.sentence && ask.deviation.is_some());
        if !script.asks().any(|ask| ask.deviation.is_some()) {
            store(OURS, &script.name, None)?;
            continue;
        }
        let kafka = recording(DECIDES, &script.name)?;
        let differs = |answer: &Answer| declared(answer) && kafka.get(answer) != Some(&answer.said);
        let answers: Vec<_> = play_fresh(&system, script)?.into_iter().filter(differs).collect();
        let text =
            write("Our answers where a deviation is declared, kept by `cargo xtask answers --declare`.", &answers);
        store(OURS, &script.name, Some(&text))?;
    }
    Ok(ExitCode::SUCCESS)
}
