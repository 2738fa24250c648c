//! `cargo xtask answers`: plays the scripts to our broker and compares the answers, or records those of Apache Kafka.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context as _, bail};
use bellwether_answers::{
    Answer, DECIDES, NEWEST, OURS, Recording, Script, System, check, folder, generate, play_fresh, recording,
    reference, scripts, store, summary, write,
};
use bellwether_kafka::Kafka;
use clap::Parser;

/// Compare our broker's answers with the recorded ones of Apache Kafka in conformance/answers/recorded.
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
        let of = |version| generate(&Kafka::get(version, &target)?.jar("kafka-clients"));
        std::fs::write(folder().join("schemas.txt"), with_newer_share_groups(&of(DECIDES)?, &of(NEWEST)?))?;
        return Ok(ExitCode::SUCCESS);
    }
    let scripts = scripts(&args.scripts)?;
    if scripts.is_empty() {
        bail!("no script matches {:?}", args.scripts);
    }
    if args.record {
        let versions = [Kafka::get(DECIDES, &target)?, Kafka::get(NEWEST, &target)?];
        return record_all(&versions, &scripts);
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

/// The schemas of the reference, with the newest messages of share groups.
fn with_newer_share_groups(decides: &str, newest: &str) -> String {
    let name = |message: &str| message.split(' ').next().filter(|name| name.contains("Share")).map(str::to_owned);
    let newer =
        |message| name(message).and_then(|own| newest.split("\n\n").find(|other| name(other) == Some(own.clone())));
    let messages = Vec::from_iter(decides.split("\n\n").map(|message| newer(message).unwrap_or(message).trim_end()));
    (messages.join("\n\n") + "\n").replacen(", made by", &format!(" ({NEWEST} for share groups), made by"), 1)
}

/// Records each script twice, because answers that differ between runs cannot be compared.
fn record_all([decides, newest]: &[Kafka; 2], scripts: &[Script]) -> anyhow::Result<ExitCode> {
    let mut shaky = 0;
    for script in scripts {
        let version = reference(&script.name);
        let system = System::Kafka(if version == NEWEST { newest } else { decides }.clone());
        let answers = play_fresh(&system, script)?;
        let again = play_fresh(&system, script)?;
        for (first, second) in answers.iter().zip(&again).filter(|(first, second)| first != second) {
            println!("{}: '{}' in version {} differs between runs:", script.name, first.sentence, first.version);
            println!("  {}\n  {}", first.said, second.said);
            shaky += 1;
        }
        let head = |version| format!("Answers of Apache Kafka {version}, recorded by `cargo xtask answers --record`.");
        let text = write(&head(version), &answers);
        store(version, &script.name, Some(&text))?;
        if version == NEWEST {
            println!("{}: {} steps", script.name, answers.len());
            continue;
        }
        let recorded = Recording::parse(&text).map_err(anyhow::Error::msg)?;
        let later = play_fresh(&System::Kafka(newest.clone()), script)?;
        let differ: Vec<_> = later.into_iter().filter(|answer| recorded.get(answer) != Some(&answer.said)).collect();
        let text = (!differ.is_empty()).then(|| write(&head(NEWEST), &differ));
        store(NEWEST, &script.name, text.as_deref())?;
        println!("{}: {} steps, {} of them answered differently by {NEWEST}", script.name, answers.len(), differ.len());
    }
    Ok(if shaky == 0 { ExitCode::SUCCESS } else { ExitCode::from(1) })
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
        let kafka = recording(reference(&script.name), &script.name)?;
        let differs = |answer: &Answer| declared(answer) && kafka.get(answer) != Some(&answer.said);
        let answers: Vec<_> = play_fresh(&system, script)?.into_iter().filter(differs).collect();
        let text =
            write("Our answers where a deviation is declared, kept by `cargo xtask answers --declare`.", &answers);
        store(OURS, &script.name, Some(&text))?;
    }
    Ok(ExitCode::SUCCESS)
}
