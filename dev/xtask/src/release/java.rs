//! A Maven repository, with an artifact for each binary and a main artifact that depends on those.

use std::path::{Path, PathBuf};
use std::{env, fs};

use super::{DESCRIPTION, Part, Rehearsal, Release, digests, file_url, refuses};
use crate::dist::at;
use crate::lint::Tools;
use crate::packages::archive::{Entry, names_in, put, zip};
use crate::packages::java::{self, LOCAL_REPOSITORY, maven, property};
use crate::packages::job::{Job, read, replace};
use crate::packages::platform::{Binary, PLATFORMS};
use crate::packages::{Run as _, VERSION, copy};

pub(super) const PART: Part = Part {
    name: "java",
    needs: &["mvn --version", "python3 --version"],
    pack,
    rehearsal: Some(Rehearsal { tool: gradle, run: rehearse }),
};

const SOURCES: &str = "org.apache.maven.plugins:maven-source-plugin:3.3.1:jar-no-fork";
const JAVADOC: &str = "org.apache.maven.plugins:maven-javadoc-plugin:3.12.0:jar -Ddoclint=all,-missing";
const CLASS_PATH: &str = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath";
const GRADLE: &str = "9.2.0";

/// Prints the binary that the package would start.
const FIND: &str = "package bellwether;
class Find { public static void main(String[] args) { System.out.println(Binary.find()); } }";

fn pack(job: &Job, release: &Release, folder: &Path) -> Result<(), String> {
    let group = release.address.maven_group();
    let file = |artifact: &str, end: &str| {
        folder.join(group.replace('.', "/")).join(format!("{artifact}/{VERSION}/{artifact}-{VERSION}{end}"))
    };
    let (jars, mut files) = ([".jar", "-sources.jar", "-javadoc.jar"], Vec::new());
    java::stage(job, &group)?;
    maven(job, &format!("package {SOURCES} {JAVADOC}")).run()?;
    for end in jars {
        copy(&job.project.join(format!("target/bellwether-{VERSION}{end}")), &file("bellwether", end))?;
    }
    put(&file("bellwether", ".pom"), pom(release, "bellwether", DESCRIPTION, &profiles(release)))?;
    for binary in &release.binaries {
        let (artifact, description) = (artifact(binary), format!("Bellwether's binary for {}", binary.platform.name));
        let manifest = format!("Manifest-Version: 1.0\nAutomatic-Module-Name: {}\n", artifact.replace('-', "."));
        let program = Entry { name: java::resource(binary.platform), ..binary.entry("") };
        let entries = [Entry::new("META-INF/MANIFEST.MF", manifest), job.licence("META-INF")?, program];
        zip(&file(&artifact, ".jar"), &entries)?;
        // Maven Central demands these two of every jar, and accepts a note in their place.
        for end in &jars[1..] {
            zip(&file(&artifact, end), &[Entry::new("README.md", release.readme("This artifact has no Java code."))])?;
        }
        put(&file(&artifact, ".pom"), pom(release, &artifact, &description, ""))?;
    }
    for artifact in release.binaries.iter().map(artifact).chain(["bellwether".into()]) {
        files.extend(jars.iter().chain(&[".pom"]).map(|end| file(&artifact, end)));
    }
    for algorithm in ["md5", "sha1"] {
        for (file, digest) in files.iter().zip(digests(job, algorithm, &files)?) {
            put(Path::new(&format!("{}.{algorithm}", file.display())), digest)?;
        }
    }
    Ok(())
}

fn artifact(binary: &Binary) -> String {
    format!("bellwether-{}", binary.platform.name)
}

/// Has the fields that Maven Central demands. The developer is the repository's owner.
fn pom(release: &Release, artifact: &str, description: &str, rest: &str) -> String {
    let (group, url, owner) = (release.address.maven_group(), release.address.url(), &release.address.owner);
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>{group}</groupId>
  <artifactId>{artifact}</artifactId>
  <version>{VERSION}</version>
  <name>{artifact}</name>
  <description>{description}</description>
  <url>{url}</url>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0.txt</url></license>
  </licenses>
  <developers>
    <developer><id>{owner}</id><name>{owner}</name><url>{url}</url></developer>
  </developers>
  <scm>
    <connection>scm:git:{url}.git</connection>
    <developerConnection>scm:git:{url}.git</developerConnection>
    <url>{url}</url>
  </scm>
{rest}</project>
"#
    )
}

/// Maven activates the profile of its platform, which switches the default profile off. Gradle ignores conditions on
/// the platform, so it gets the default, which has all binaries.
fn profiles(release: &Release) -> String {
    let profile = |id: &str, activation: &str, binaries: &[Binary]| {
        let dependencies = binaries.iter().map(|binary| {
            let coordinates = coordinates(release, &artifact(binary));
            format!("        <dependency>{coordinates}<scope>runtime</scope></dependency>\n")
        });
        let start = format!("    <profile>\n      <id>{id}</id>\n      <activation>{activation}</activation>\n");
        format!(
            "{start}      <dependencies>\n{}      </dependencies>\n    </profile>\n",
            String::from_iter(dependencies)
        )
    };
    let mut profiles = profile("all", "<activeByDefault>true</activeByDefault>", &release.binaries);
    for binary in &release.binaries {
        let [name, arch] = binary.platform.java.map(str::to_lowercase);
        let os = if name.starts_with("windows") { "<family>windows</family>" } else { &format!("<name>{name}</name>") };
        let activation = format!("<os>{os}<arch>{arch}</arch></os>");
        profiles += &profile(binary.platform.name, &activation, std::slice::from_ref(binary));
    }
    format!("  <profiles>\n{profiles}  </profiles>\n")
}

fn coordinates(release: &Release, artifact: &str) -> String {
    let group = release.address.maven_group();
    format!("<groupId>{group}</groupId><artifactId>{artifact}</artifactId><version>{VERSION}</version>")
}

fn gradle(tools: &Tools) -> Result<PathBuf, String> {
    let is_installed = tools.command("", "gradle", "--version").run().is_ok();
    let found = if is_installed { Some("gradle".into()) } else { tools.prebuilt("gradle", GRADLE) };
    found.ok_or("the rehearsal needs Gradle on the PATH, or micromamba to install it".into())
}

fn rehearse(job: &Job, release: &Release, folder: &Path, gradle: &Path) -> Result<(), String> {
    // Other people's artifacts stay in the local repository, but ours must come from the release each time.
    let (group, local) = (release.address.maven_group(), job.root.join(LOCAL_REPOSITORY));
    let ours = local.join(group.replace('.', "/"));
    if ours.exists() {
        for path in names_in(&ours)?.iter().filter(|name| name.starts_with("bellwether")).map(|name| ours.join(name)) {
            fs::remove_dir_all(&path).map_err(at(&path))?;
        }
    }
    let url = file_url(folder);
    let maven = |arguments: &str| {
        let mut maven = maven(job, &format!("--strict-checksums -Dbellwether.version={VERSION} {arguments}"));
        maven.arg(property("maven.repo.local", &local));
        maven
    };
    for file in ["pom.xml", "src/test/java/ExampleTest.java"] {
        copy(&job.sources.join("tests").join(file), &job.project.join(file))?;
    }
    let pom = job.project.join("pom.xml");
    let repository = format!("<repositories><repository><id>release</id><url>{url}</url></repository></repositories>");
    replace(&pom, "<profiles>", &format!("{repository}<profiles>"))?;
    put(&pom, read(&pom)?.replace("<groupId>bellwether<", &format!("<groupId>{group}<")))?;
    job.using(maven("test")).run()?;

    let build = format!(
        "plugins {{ id 'java' }}
repositories {{ maven {{ url = '{url}' }} }}
dependencies {{ testImplementation '{group}:bellwether:{VERSION}' }}
file('class-path').text = configurations.testRuntimeClasspath.asPath"
    );
    put(&job.folder.join("gradle/build.gradle"), build)?;
    put(&job.folder.join("gradle/settings.gradle"), "")?;
    job.command(gradle, "--no-daemon --quiet --gradle-user-home ../gradle-home --project-dir ../gradle help").run()?;
    let of_gradle = read(&job.folder.join("gradle/class-path"))?;
    put(&job.project.join("Find.java"), FIND)?;
    job.command("javac", "-d find Find.java -cp").arg(&of_gradle).run()?;

    let machines = PLATFORMS.map(|platform| (platform.java, platform.name, release.binary(platform)));
    for ([os, arch], name, binary) in machines.into_iter().chain([(["FreeBSD", "amd64"], "freebsd-x86_64", None)]) {
        let machine = [format!("-Dos.name={os}"), format!("-Dos.arch={arch}")];
        maven(&format!("{CLASS_PATH} -DincludeGroupIds={group} -Dmdep.outputFile=class-path")).args(&machine).run()?;
        let of_maven = read(&job.project.join("class-path"))?;
        if binary.is_some() && env::split_paths(&of_maven).count() != 2 {
            return Err(format!("for {name}, Maven chose {of_maven}"));
        }
        for jars in [&of_maven, &of_gradle] {
            let class_path =
                env::join_paths(env::split_paths(jars).chain(["find".into()])).map_err(|e| e.to_string())?;
            let mut find = job.using(job.command("java", "-XX:TieredStopAtLevel=1"));
            find.args(&machine).arg("bellwether.Find").env("CLASSPATH", class_path);
            let Some(binary) = binary else {
                refuses(&mut find, &format!("no binary for {name}"))?;
                continue;
            };
            let found = find.printed()?;
            binary.compare(Path::new(found.trim()))?;
            if found.trim().ends_with(".exe") != binary.platform.program().ends_with(".exe") {
                return Err(format!("for {name}, the binary is unpacked as {found}"));
            }
        }
    }
    Ok(())
}
