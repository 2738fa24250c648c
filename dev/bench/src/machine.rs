//! Prepares what a run needs, and describes the machine that it runs on.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use crate::kafka;
use crate::plan::Plan;
use crate::system::{Places, System};

/// The version of the wheel whose librdkafka has the mock cluster, as in the end-to-end tests.
const CONFLUENT_KAFKA: &str = "2.12.2";
/// The program that starts kfake. Its `go.mod` has the version.
const KFAKE: &str = "../systems/kfake";

/// Installs what our broker is compared with. The Python environment is only for the benchmarks.
pub(crate) fn prepare(places: &Places, plan: &Plan) -> anyhow::Result<()> {
    if plan.has(System::Kafka) {
        kafka::get(places)?;
    }
    for (folder, is_needed) in [(KFAKE, plan.has(System::Kfake)), ("whole_test", plan.has_whole_tests())] {
        if is_needed {
            kafka::run(
                Command::new("go").args(["build", "-o"]).arg(&places.target).current_dir(places.sources.join(folder)),
            )?;
        }
    }
    if let Some(venv) = places.python.parent().and_then(Path::parent)
        && plan.has(System::Mock)
    {
        let made = venv.join(format!("confluent-kafka-{CONFLUENT_KAFKA}"));
        if !made.exists() {
            kafka::run(Command::new("python3").args(["-m", "venv", "--clear"]).arg(venv))?;
            let package = format!("confluent-kafka=={CONFLUENT_KAFKA}");
            let pip = ["-m", "pip", "install", "--quiet", "--only-binary", ":all:", &package];
            kafka::run(Command::new(&places.python).args(pip))?;
            fs::write(made, "")?;
        }
    }
    Ok(())
}

/// The revision of the checkout.
pub(crate) fn revision(root: &Path) -> String {
    let changed = !output_of(Command::new("git").args(["status", "--porcelain"]).current_dir(root)).is_empty();
    let revision = output_of(Command::new("git").args(["rev-parse", "--short", "HEAD"]).current_dir(root));
    if changed { format!("{revision} with changes") } else { revision }
}

/// Describes the machine, the versions, and how the figures were measured.
pub(crate) fn describe(revision: &str, places: &Places, plan: &Plan, took: Duration) -> String {
    let read = |file: &str| fs::read_to_string(file).unwrap_or_default();
    let field = |text: &str, name: &str| {
        let line = text.lines().find(|l| l.starts_with(name)).and_then(|l| l.split_once(':'));
        line.map_or("?".to_string(), |(_, value)| value.trim().to_string())
    };
    let cores = std::thread::available_parallelism().map_or(0, |n| n.get());
    let memory = field(&read("/proc/meminfo"), "MemTotal");
    let memory = memory.split_whitespace().next().and_then(|n| n.parse::<f64>().ok()).map_or(0.0, |n| n / 1048576.0);
    let mock =
        if plan.has(System::Mock) { format!("; librdkafka {CONFLUENT_KAFKA}'s mock cluster") } else { String::new() };
    let java = output_of(Command::new("java").arg("--version"));
    let load = read("/proc/loadavg");
    // The folder tells the build, such as `release` or `dist`. The rest of the path is this machine's own.
    let folder = places.bellwether.parent().and_then(Path::file_name).unwrap_or_default();
    let binary = Path::new(folder).join(places.bellwether.file_name().unwrap_or_default());
    let binary = binary.display();
    format!(
        "- Machine: {cores} cores ({}), {memory:.0} GiB, Linux {}; load average at the end {}\n\
         - Bellwether {revision}, `{binary}`, {:.1} MB; Apache Kafka {}, KRaft, on {}{mock}\n\
         - {}, {} repetitions, {:.0} s in all\n",
        field(&read("/proc/cpuinfo"), "model name"),
        read("/proc/sys/kernel/osrelease").trim(),
        load.split_whitespace().next().unwrap_or("?"),
        fs::metadata(&places.bellwether).map_or(0.0, |m| m.len() as f64 / 1e6),
        kafka::VERSION,
        java.lines().next().unwrap_or("?"),
        if plan.quick { "`--quick`" } else { "In full" },
        plan.repetitions,
        took.as_secs_f64(),
    )
}

/// The output of a command, trimmed.
fn output_of(command: &mut Command) -> String {
    let output = command.output().map(|o| o.stdout).unwrap_or_default();
    String::from_utf8_lossy(&output).trim().to_string()
}
