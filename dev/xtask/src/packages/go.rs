//! The Go module.

use std::path::Path;

use super::job::{Job, Run as _, copy};
use super::{Binary, Installed, Package, Source, VERSION};
use crate::dist::at;

pub(super) const PACKAGE: Package =
    Package { name: "go", file: |_| format!("bellwether-go-{VERSION}.tar.gz"), build, test };

const FOLDER: &str = "bellwether-go";

fn build(job: &Job, _: &Binary, file: &Path) -> Result<(), String> {
    let module = job.folder.join(FOLDER);
    copy(&job.sources, &module)?;
    std::fs::remove_dir_all(module.join("tests")).map_err(at(&module))?;
    job.pack(FOLDER, None, file)
}

fn test(job: &Job, binary: &Binary, source: Source) -> Result<Installed, String> {
    job.stage("tests")?;
    let (module, binary_or_jar) = match source {
        Source::File(archive) => {
            job.unpack(archive)?;
            (job.folder.join(FOLDER), archive.with_file_name((super::java::PACKAGE.file)(binary.platform)))
        }
        Source::Git(url) => (job.clone_packages(url)?.join("go"), binary.path.clone()),
    };
    job.command("go", "mod edit -replace").arg(format!("bellwether={}", module.display())).run()?;
    job.command("go", "test -c -vet=off -o tests").run()?;
    job.command("go", "build -o parent").run()?;
    let user = |program, arguments| {
        let mut command = job.as_user(job.command(job.project.join(program), arguments), binary, source);
        command.env("BELLWETHER_BINARY", &binary_or_jar);
        command
    };
    user("tests", "-test.timeout=5m").run()?;
    Ok(Installed { parent: user("parent", ""), cost: None })
}
