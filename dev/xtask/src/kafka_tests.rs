//! Builds and starts the program that runs Apache Kafka's integration tests against our broker.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::build;
use crate::dist::at;

const PROJECT: &str = "tests/apache_kafka";
const FOLDER: &str = "target/kafka-tests";
const SOURCES: &str = "src/main/java/bellwether/kafkatests";

/// Returns whether every result is as the known failures say.
pub fn kafka_tests(root: &Path, options: &[&str]) -> Result<bool, String> {
    let builds = !options.iter().any(|option| option.starts_with("--binary") || ["--help", "-h"].contains(option));
    if builds && !build::programs()? {
        return Ok(false);
    }
    let (folder, class_path) = (root.join(FOLDER), compile(root)?);
    let mut java = Command::new("java");
    java.arg("-XX:TieredStopAtLevel=1").arg(format!("-Dfolder={}", folder.display()));
    java.arg("-cp").arg(class_path).arg("bellwether.kafkatests.Main");
    if builds {
        java.arg("--binary").arg(root.join(build::BUILT).join("bellwether"));
    }
    match java.args(options).current_dir(root).status().map_err(|e| format!("java: {e}"))?.code() {
        Some(0) => Ok(true),
        Some(1) => Ok(false),
        _ => Err("Kafka's tests were not run".into()),
    }
}

/// Compiles our harness, and returns the class path of the harness and Kafka's tests.
pub(crate) fn compile(root: &Path) -> Result<String, String> {
    let folder = root.join(FOLDER);
    download(root, &folder)?;
    let (classes, jars) = (folder.join("classes"), folder.join("jars/*"));
    let sources = root.join(PROJECT).join(SOURCES);
    let files = fs::read_dir(&sources).map_err(at(&sources))?.flatten().map(|file| file.path());
    let mut javac = Command::new("javac");
    succeed(
        javac.args(["-J-XX:TieredStopAtLevel=1", "-proc:none", "-d"]).arg(&classes).arg("-cp").arg(&jars).args(files),
    )?;
    Ok(format!("{}:{}", classes.display(), jars.display()))
}

/// Gets the jars that the POM names, unless it has them from the same POM.
fn download(root: &Path, folder: &Path) -> Result<(), String> {
    let (pom, used, jars) = (root.join(PROJECT).join("pom.xml"), folder.join("pom.xml"), folder.join("jars"));
    let text = fs::read(&pom).map_err(at(&pom))?;
    if fs::read(&used).is_ok_and(|used| used == text) {
        return Ok(());
    }
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(at(folder))?;
    }
    fs::create_dir_all(&jars).map_err(at(&jars))?;
    // Maven works on a copy, so that it writes nothing into the source tree.
    let copy = folder.join("new-pom.xml");
    fs::write(&copy, text).map_err(at(&copy))?;
    let output = format!("-DoutputDirectory={}", jars.display());
    succeed(Command::new("mvn").args(["-q", "-B", "dependency:copy-dependencies", &output, "-f"]).arg(&copy))?;
    fs::rename(&copy, &used).map_err(at(&used))
}

fn succeed(command: &mut Command) -> Result<(), String> {
    let program = command.get_program().display().to_string();
    let status = command.status().map_err(|e| format!("{program}: {e}"))?;
    if status.success() { Ok(()) } else { Err(format!("{program} failed ({status})")) }
}
