//! The Maven artifact.

use std::path::Path;
use std::process::Command;

use super::job::{Job, Run as _, copy};
use super::{Binary, Installed, Package, Source, VERSION};

pub(super) const PACKAGE: Package =
    Package { name: "java", file: |platform| format!("bellwether-{VERSION}-{}.jar", platform.name()), build, test };

/// Older versions of this plugin do not read the POM in the jar.
const INSTALL_FILE: &str = "org.apache.maven.plugins:maven-install-plugin:3.1.4:install-file";
pub(crate) const SPRING_BOOT: [&str; 2] = ["3.5.16", "4.2.0"];

fn build(job: &Job, binary: &Binary, file: &Path) -> Result<(), String> {
    job.stage(".")?;
    let resources = job.project.join("src/main/resources");
    job.add_licence(&resources.join("META-INF"))?;
    binary.copy_to(&resources.join("bellwether/bin").join(binary.platform.name()))?;
    maven(job, "package").run()?;
    copy(&job.project.join(format!("target/bellwether-{VERSION}.jar")), file)
}

fn test(job: &Job, binary: &Binary, source: Source) -> Result<Installed, String> {
    job.stage("tests")?;
    let (jar, location) = match source {
        Source::File(jar) => (jar.to_owned(), property("bellwether.jar", jar)),
        Source::Git(url) => {
            let package = job.clone_packages(url)?.join("java");
            let jar = package.join(format!("target/bellwether-{VERSION}.jar"));
            let repository = property("maven.repo.local", &job.root.join("target/packages-maven"));
            maven(job, "package").current_dir(package).run()?;
            maven(job, INSTALL_FILE).arg(property("file", &jar)).arg(&repository).current_dir(&job.folder).run()?;
            (jar, repository)
        }
    };
    job.as_user(maven(job, &format!("test -Dbellwether.version={VERSION}")), binary, source).arg(&location).run()?;
    // Spring Boot takes long to download and to start, so the gate tests only with Spring's core.
    if let Source::Git(_) = source {
        for version in SPRING_BOOT {
            let project = format!("spring-boot-{version}");
            copy(&job.project.join("spring-boot"), &job.project.join(&project))?;
            let test = format!("-f {project} test -Dbellwether.version={VERSION} -Dboot.version={version}");
            job.as_user(maven(job, &test), binary, source).arg(&location).run()?;
        }
    }
    // Leave JUnit off the class path: the plain class must work without it.
    let mut parent = job.as_user(job.command("java", "Parent"), binary, source);
    parent.env("CLASSPATH", format!("{}:target/test-classes", jar.display()));
    Ok(Installed { parent, cost: None })
}

fn maven(job: &Job, arguments: &str) -> Command {
    let mut maven = job.command("mvn", &format!("--batch-mode --no-transfer-progress {arguments}"));
    // These runs are too short to repay the optimising compiler.
    maven.env("MAVEN_OPTS", format!("-XX:TieredStopAtLevel=1 {}", std::env::var("MAVEN_OPTS").unwrap_or_default()));
    maven
}

fn property(name: &str, path: &Path) -> String {
    format!("-D{name}={}", path.display())
}
