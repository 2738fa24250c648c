//! javac, with all its warnings as errors.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use super::Findings;
use super::tools::{Tools, judge};
use super::tree::{self, argument, folder_of, group};
use crate::dist::at;
use crate::packages::{Run as _, SPRING_BOOT};

const PACKAGE: &str = "packages/java";
const PACKAGE_SOURCES: &str = "packages/java/src/main/java";
/// Programs without a POM run with Apache Kafka's libraries.
const KAFKA: &str = "dev/kafka";
const CLASS_PATH: &str = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath";

pub(super) fn javac(tools: &Tools, files: &[&str]) -> Findings {
    let mut found = Vec::new();
    for (in_package, files) in group(files, |file| Path::new(file).starts_with(PACKAGE_SOURCES)) {
        if in_package {
            found.extend(package(tools)?);
            continue;
        }
        for ((project, _), files) in group(&files, |file| (tools.tree.nearest(file, "pom.xml"), source_root(file))) {
            found.extend(others(tools, project, &files)?);
        }
    }
    Ok(found)
}

/// Lints the Java package through Maven, because its POM has the compiler's options.
fn package(tools: &Tools) -> Result<Option<String>, String> {
    let copy = tools.folder.join("java-package");
    tools.tree.stage(PACKAGE, |_| true, &copy)?;
    let findings = judge(&mut maven(tools, &copy, "compiler:compile -Dmaven.compiler.failOnWarning"))?;
    match findings {
        // Maven has one exit code for a failed download and for a finding.
        Some(output) if !output.contains(".java") => Err(output),
        _ => Ok(findings),
    }
}

fn others(tools: &Tools, project: Option<&str>, files: &[&str]) -> Result<Option<String>, String> {
    let classes = tools.folder.join("java-classes");
    tree::empty(&classes)?;
    let texts: Vec<String> = files.iter().map(|file| tools.tree.text(file)).collect::<Result<_, _>>()?;
    let libraries = match project.or_else(|| texts.iter().any(|text| imports_a_library(text)).then_some(KAFKA)) {
        Some(project) => libraries(tools, project)?,
        None => String::new(),
    };
    let neighbours = tools
        .tree
        .files()
        .filter(|file| file.ends_with(".java") && project.is_some() && tools.tree.nearest(file, "pom.xml") == project);
    let roots: BTreeSet<&str> = neighbours.chain(files.iter().copied()).map(source_root).collect();
    let roots = roots.into_iter().chain([PACKAGE_SOURCES]).map(|folder| argument(folder, ""));
    let javac = |options: &str, sources: &dyn AsRef<std::ffi::OsStr>| {
        let mut javac =
            tools.command("", "javac", &format!("-J-XX:TieredStopAtLevel=1 -encoding UTF-8 -proc:none {options}"));
        javac.arg("-d").arg(&classes).arg("-cp").arg(format!("{}:{libraries}", classes.display()));
        judge(javac.arg("-sourcepath").arg(sources).args(files.iter().map(|file| argument(file, ""))))
    };
    // The first pass also compiles the older files that these files use, and ignores warnings. The second pass enables
    // all warnings except `path` and `classfile`, which concern the manifests and the annotations of libraries.
    match javac("-nowarn", &env::join_paths(roots).map_err(|e| e.to_string())?)? {
        None => javac("-Xlint:all,-path,-classfile -Werror", &classes),
        errors => Ok(errors),
    }
}

/// The class path of a Maven project.
fn libraries(tools: &Tools, project: &str) -> Result<String, String> {
    let pom = without_our_package(&tools.tree.text(&Path::new(project).join("pom.xml").to_string_lossy())?);
    let folder: PathBuf = tools.install(&format!("maven-{}", project.replace('/', "-")), &pom, |folder| {
        fs::write(folder.join("pom.xml"), &pom).map_err(at(folder))?;
        // Only the clients' project uses the profile `streams`, and only the Spring Boot tests use `boot.version`.
        // Other projects ignore both options.
        let options = format!("-Pstreams -Dboot.version={} -Dmdep.outputFile=class-path", SPRING_BOOT[1]);
        maven(tools, folder, &format!("{CLASS_PATH} {options}")).run()
    })?;
    fs::read_to_string(folder.join("class-path")).map_err(at(&folder))
}

/// No repository has our package, so javac reads its sources instead.
fn without_our_package(pom: &str) -> String {
    let keep = |part: &'_ str| match part.rsplit_once("<dependency>") {
        Some((before, dependency)) if dependency.contains("${bellwether.version}") => before.to_owned(),
        _ => part.to_owned(),
    };
    pom.split_inclusive("</dependency>").map(keep).collect()
}

/// The folder where a file's package names start: Maven's, or else its own.
fn source_root(file: &str) -> &str {
    let end = |layout: &str| file.find(layout).map(|start| start + layout.len() - 1);
    end("src/main/java/").or_else(|| end("src/test/java/")).map_or(folder_of(file), |end| &file[..end])
}

fn imports_a_library(text: &str) -> bool {
    let mut imports = text.lines().filter_map(|line| line.trim().strip_prefix("import "));
    imports.any(|name| !name.trim_start_matches("static ").starts_with("java"))
}

fn maven(tools: &Tools, folder: &Path, arguments: &str) -> Command {
    let mut maven = tools.command(folder, "mvn", &format!("--batch-mode --no-transfer-progress {arguments}"));
    // These runs are too short to repay the optimising compiler.
    maven.env("MAVEN_OPTS", format!("-XX:TieredStopAtLevel=1 {}", env::var("MAVEN_OPTS").unwrap_or_default()));
    maven
}
