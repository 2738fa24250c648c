//! The Maven artifact.

use std::path::Path;
use std::process::Command;

use super::archive::put;
use super::job::{Job, Run as _, copy, replace};
use super::platform::Platform;
use super::{Binary, Installed, Package, Source, UNSTAMPED, VERSION};

pub(super) const PACKAGE: Package =
    Package { name: "java", file: |binary| format!("bellwether-{VERSION}-{}.jar", binary.platform.name), build, test };

/// Older versions of this plugin do not read the POM in the jar.
const INSTALL_FILE: &str = "org.apache.maven.plugins:maven-install-plugin:3.1.4:install-file";
/// Takes the place of the user's own local repository, which must not get an artifact that is under test.
pub(crate) const LOCAL_REPOSITORY: &str = "target/packages-maven";
pub(crate) const SPRING_BOOT: [&str; 2] = ["3.5.16", "4.2.0"];

fn build(job: &Job, binary: &Binary, file: &Path) -> Result<(), String> {
    stage(job, "bellwether")?;
    put(&job.project.join("src/main/resources").join(resource(binary.platform)), &binary.bytes)?;
    maven(job, "package").run()?;
    copy(&job.project.join(format!("target/bellwether-{VERSION}.jar")), file)
}

/// Copies the sources into the project, with the licence, this group and the version.
pub(crate) fn stage(job: &Job, group: &str) -> Result<(), String> {
    job.stage(".")?;
    job.add_licence(&job.project.join("src/main/resources/META-INF"))?;
    let pom = job.project.join("pom.xml");
    replace(&pom, "<groupId>bellwether<", &format!("<groupId>{group}<"))?;
    replace(&pom, &format!("<version>{UNSTAMPED}<"), &format!("<version>{VERSION}<"))
}

/// Where a jar has the binary.
pub(crate) fn resource(platform: Platform) -> String {
    format!("bellwether/bin/{}", platform.name)
}

fn test(job: &Job, binary: &Binary, source: Source) -> Result<Installed, String> {
    job.stage("tests")?;
    let version = if let Source::Git(_) = source { UNSTAMPED } else { VERSION };
    let (jar, location) = match source {
        Source::File(jar) => (jar.to_owned(), property("bellwether.jar", jar)),
        Source::Git(url) => {
            let package = job.clone_packages(url)?.join("java");
            let jar = package.join(format!("target/bellwether-{version}.jar"));
            let repository = property("maven.repo.local", &job.root.join(LOCAL_REPOSITORY));
            maven(job, "package").current_dir(package).run()?;
            maven(job, INSTALL_FILE).arg(property("file", &jar)).arg(&repository).current_dir(&job.folder).run()?;
            (jar, repository)
        }
    };
    job.as_user(maven(job, &format!("test -Dbellwether.version={version}")), binary, source).arg(&location).run()?;
    // Spring Boot takes long to download and to start, so the gate tests only with Spring's core.
    if let Source::Git(_) = source {
        for boot in SPRING_BOOT {
            let project = format!("spring-boot-{boot}");
            copy(&job.project.join("spring-boot"), &job.project.join(&project))?;
            let test = format!("-f {project} test -Dbellwether.version={version} -Dboot.version={boot}");
            job.as_user(maven(job, &test), binary, source).arg(&location).run()?;
        }
    }
    // Leave JUnit off the class path: the plain class must work without it.
    let mut parent = job.as_user(job.command("java", "Parent"), binary, source);
    parent.env("CLASSPATH", format!("{}:target/test-classes", jar.display()));
    Ok(Installed { parent, cost: None })
}

pub(crate) fn maven(job: &Job, arguments: &str) -> Command {
    let mut maven = job.command("mvn", &format!("--batch-mode --no-transfer-progress {arguments}"));
    // These runs are too short to repay the optimising compiler.
    maven.env("MAVEN_OPTS", format!("-XX:TieredStopAtLevel=1 {}", std::env::var("MAVEN_OPTS").unwrap_or_default()));
    maven
}

pub(crate) fn property(name: &str, path: &Path) -> String {
    format!("-D{name}={}", path.display())
}
