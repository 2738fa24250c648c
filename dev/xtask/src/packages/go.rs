//! The Go module.

use std::path::Path;

use super::archive::{Entry, names_in, tar_gz};
use super::job::{Job, Run as _, read};
use super::{Binary, Installed, Package, Source, VERSION};

pub(super) const PACKAGE: Package =
    Package { name: "go", file: |_| format!("bellwether-go-{VERSION}.tar.gz"), build, test };

const FOLDER: &str = "bellwether-go";

fn build(job: &Job, _: &Binary, file: &Path) -> Result<(), String> {
    tar_gz(file, &module(job, "bellwether", FOLDER)?)
}

/// The files of the module with this path, in a folder of an archive.
pub(crate) fn module(job: &Job, path: &str, folder: &str) -> Result<Vec<Entry>, String> {
    let mut entries = vec![job.licence(folder)?, Entry::new(format!("{folder}/go.mod"), manifest(job, path)?)];
    for name in names_in(&job.sources)?.iter().filter(|name| name.ends_with(".go") || *name == "sweep") {
        entries.extend(Entry::read(&job.sources.join(name), &format!("{folder}/{name}"))?);
    }
    Ok(entries)
}

pub(crate) fn manifest(job: &Job, path: &str) -> Result<String, String> {
    Ok(read(&job.sources.join("go.mod"))?.replacen("module bellwether", &format!("module {path}"), 1))
}

fn test(job: &Job, binary: &Binary, source: Source) -> Result<Installed, String> {
    job.stage("tests")?;
    let (module, binary_or_jar) = match source {
        Source::File(archive) => {
            job.unpack(archive)?;
            (job.folder.join(FOLDER), archive.with_file_name((super::java::PACKAGE.file)(binary)))
        }
        Source::Git(url) => (job.clone_packages(url)?.join("go"), binary.path.clone()),
    };
    job.command("go", "mod edit -replace").arg(format!("bellwether={}", module.display())).run()?;
    job.command("go", "test -c -vet=off -o tests").run()?;
    job.command("go", "test -c -vet=off -o existing ./suite").run()?;
    job.command("go", "build -o parent").run()?;
    let user = |program, arguments| {
        let mut command = job.as_user(job.command(job.project.join(program), arguments), binary, source);
        command.env("BELLWETHER_BINARY", &binary_or_jar);
        command
    };
    user("tests", "-test.timeout=5m").run()?;
    user("existing", "-test.timeout=5m").run()?;
    Ok(Installed { parent: user("parent", ""), cost: None })
}
