//! The branches of a coordinator that a search has reached, measured with JaCoCo.

use std::cmp::Reverse;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, bail, ensure};

const JACOCO: &str = "0.8.13";
const COPY: &str = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy";
/// The number of classes whose missed branches are printed.
const SHOWN: usize = 12;

/// Downloads one of JaCoCo's jars on first use.
fn jar(name: &str, classifier: &str) -> anyhow::Result<PathBuf> {
    let folder = crate::root().join("target/kafka");
    let jar = folder.join(format!("org.jacoco.{name}-{JACOCO}-{classifier}.jar"));
    if !jar.exists() {
        let mut maven = Command::new("mvn");
        maven.args(["-q", "-B", COPY, &format!("-Dartifact=org.jacoco:org.jacoco.{name}:{JACOCO}:jar:{classifier}")]);
        maven.arg(format!("-DoutputDirectory={}", folder.display())).stdout(std::io::stderr());
        ensure!(maven.status().context("mvn")?.success(), "Maven could not get JaCoCo {JACOCO}");
    }
    Ok(jar)
}

/// JaCoCo's agent, with its options.
pub fn agent(classes: &[&str], out: &Path) -> anyhow::Result<String> {
    let (jar, data) = (jar("agent", "runtime")?, out.join("coverage.exec"));
    let filter = format!("includes={}*,excludes=*.generated.*", classes.join("*:"));
    Ok(format!("{}=destfile={},append=false,{filter}", jar.display(), data.display()))
}

/// Prints the share of branches that were reached. The XML report has each method.
pub fn report(classes: &[&str], jars: &Path, out: &Path) -> anyhow::Result<()> {
    let [data, csv, xml] = ["exec", "csv", "xml"].map(|ending| out.join("coverage").with_extension(ending));
    let mut java = Command::new("java");
    java.arg("-jar").arg(jar("cli", "nodeps")?).args(["report", "--quiet"]).arg(data);
    java.arg("--csv").arg(&csv).arg("--xml").arg(&xml);
    for jar in fs::read_dir(jars)? {
        let name = jar?.file_name().to_string_lossy().into_owned();
        if name.starts_with("kafka") && !name.starts_with("kafka-clients") {
            java.arg("--classfiles").arg(jars.join(name));
        }
    }
    ensure!(java.status().context("java")?.success(), "JaCoCo could not write its report");
    println!("{}\n  each method: {}", summary(&fs::read_to_string(csv)?, classes)?, xml.display());
    Ok(())
}

fn summary(csv: &str, classes: &[&str]) -> anyhow::Result<String> {
    let mut rows = Vec::new();
    for line in csv.lines().skip(1) {
        let [_, package, class, _, _, missed, reached, ..] = line.split(',').collect::<Vec<_>>()[..] else {
            bail!("JaCoCo's report has the line '{line}'")
        };
        let name = format!("{package}.{class}");
        if classes.iter().any(|start| name.starts_with(start)) && !package.ends_with(".generated") {
            let missed: u64 = missed.parse()?;
            rows.push((class, missed, missed + reached.parse::<u64>()?));
        }
    }
    let (missed, all) = rows.iter().fold((0, 0), |sum, (_, missed, all)| (sum.0 + missed, sum.1 + all));
    ensure!(all > 0, "the jars have none of the coordinator's classes");
    rows.retain(|(_, missed, _)| *missed > 0);
    rows.sort_by_key(|(_, missed, _)| Reverse(*missed));
    let worst: Vec<_> =
        rows.iter().take(SHOWN).map(|(class, missed, all)| format!("{class} {missed} of {all}")).collect();
    let reached = all - missed;
    Ok(format!("  branches: {reached} of {all} ({}%)\n  most missed: {}", 100 * reached / all, worst.join(", ")))
}

#[cfg(test)]
mod tests {
    use super::summary;

    #[test]
    fn only_the_coordinators_own_classes_count() {
        let csv = "header\ng,a.b,Small,0,0,1,3\ng,a.b,Large,0,0,4,12\ng,a.b.generated,Key,0,0,9,0\ng,c,Other,0,0,9,0\n";
        let expected = "  branches: 15 of 20 (75%)\n  most missed: Large 4 of 16, Small 1 of 4";
        assert_eq!(summary(csv, &["a.b."]).unwrap(), expected);
        assert!(summary(csv, &["d."]).is_err());
    }
}
