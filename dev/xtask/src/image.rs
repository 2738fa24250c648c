//! `cargo xtask image`: writes the container image as an OCI archive, without a container engine.

mod debian;
pub(crate) mod elf;
mod engine;
mod layer;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

use crate::dist::{self, at, output};

const USAGE: &str = "usage: cargo xtask image [--binary FILE]… [--quick] [--test] [--engine]";
const NAME: &str = "bellwether";
const VERSION: &str = env!("CARGO_PKG_VERSION");
const OCI: &str = "application/vnd.oci.image";

/// Writes the archive. With `--test` or `--engine`, false means that a test failed.
pub(crate) fn image(root: &Path, options: &[&str]) -> Result<bool, String> {
    let (mut binaries, mut quick, mut test, mut engine) = (Vec::new(), false, false, false);
    let mut options = options.iter();
    while let Some(option) = options.next() {
        match *option {
            "--binary" => binaries.push(PathBuf::from(options.next().ok_or(USAGE)?)),
            "--quick" => quick = true,
            "--test" => test = true,
            "--engine" => engine = true,
            _ => return Err(USAGE.into()),
        }
    }
    if quick {
        binaries.push(dist::quick(root)?);
    } else if binaries.is_empty() {
        binaries.push(dist::binary(root)?);
    }
    let folder = root.join(if quick { "target/dist/quick" } else { "target/dist" });
    let archive = folder.join("bellwether-image.tar");
    write(root, &binaries, None, &archive)?;
    let megabytes = fs::metadata(&archive).map_err(at(&archive))?.len() as f64 / 1e6;
    println!("{}: {NAME}:{VERSION}, {megabytes:.1} MB, sha256:{}", archive.display(), sha256(&archive)?);
    let mut passed = true;
    if test {
        let tests = root.join("packages/image/tests/run");
        let status = Command::new(&tests).arg(&archive).arg(root.join("target/image/tests")).status();
        passed &= status.map_err(at(&tests))?.success();
    }
    if engine {
        passed &= engine::test(root, &archive)?;
    }
    Ok(passed)
}

/// Writes an archive with one image for each binary. `repository` is a further name for it, without a tag.
pub(crate) fn write(root: &Path, binaries: &[PathBuf], repository: Option<&str>, archive: &Path) -> Result<(), String> {
    if !cfg!(target_os = "linux") {
        return Err("the image can only be built on Linux: it needs apt-get, dpkg-deb and GNU tar".into());
    }
    let (platforms, names) = (platforms(binaries)?, names(repository)?);
    // tar runs in another folder.
    let archive = std::path::absolute(archive).map_err(at(archive))?;
    archive.parent().map_or(Ok(()), fs::create_dir_all).map_err(at(&archive))?;
    write_archive(root, &platforms, &names, &archive)
}

/// The image's names, each with its tag. The first is the one for tools that read only one.
fn names(repository: Option<&str>) -> Result<Vec<(&str, &'static str)>, String> {
    let repository = repository.filter(|repository| *repository != NAME);
    if let Some(bad) = repository.filter(|repository| !is_repository(repository)) {
        return Err(format!("{bad}: an image's name looks like registry.example.com/owner/name, in lower case"));
    }
    Ok(repository.into_iter().chain([NAME]).flat_map(|name| [(name, VERSION), (name, "latest")]).collect())
}

fn is_repository(name: &str) -> bool {
    let path = registry(name).map_or(name, |registry| &name[registry.len() + 1..]);
    let plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    let inner = |c: char| plain(c) || "._-".contains(c);
    path.split('/').all(|part| part.starts_with(plain) && part.ends_with(plain) && part.chars().all(inner))
}

/// As in Docker, the first part of a name is a registry only if it looks like a host.
fn registry(name: &str) -> Option<&str> {
    name.split_once('/').map(|(first, _)| first).filter(|first| first.contains(['.', ':']) || *first == "localhost")
}

/// Docker's long form of a name, which containerd needs.
fn long_form(name: &str) -> String {
    match registry(name) {
        Some(_) => name.to_owned(),
        None => format!("docker.io/{}{name}", if name.contains('/') { "" } else { "library/" }),
    }
}

/// Each binary with its architecture.
fn platforms(binaries: &[PathBuf]) -> Result<Vec<(&'static str, &Path)>, String> {
    let mut platforms = Vec::new();
    for binary in binaries {
        let bytes = fs::read(binary).map_err(at(binary))?;
        let architecture = elf::architecture(&bytes).map_err(|why| format!("{}: {why}", binary.display()))?;
        if platforms.iter().any(|(other, _)| *other == architecture) {
            return Err(format!("{}: there is already a binary for {architecture}", binary.display()));
        }
        platforms.push((architecture, binary.as_path()));
    }
    if platforms.is_empty() { Err("an image needs a binary".into()) } else { Ok(platforms) }
}

fn write_archive(
    root: &Path,
    platforms: &[(&str, &Path)],
    names: &[(&str, &str)],
    archive: &Path,
) -> Result<(), String> {
    let layout = empty_folder(root.join("target/image/layout"))?;
    let (mut manifests, mut for_docker) = (Vec::new(), None);
    for (architecture, binary) in platforms {
        let tar = layer::write(root, architecture, binary)?;
        let layer = blob(&layout, "layer.v1.tar+gzip", output(Command::new("gzip").arg("-nc").arg(&tar))?)?;
        let config = blob(&layout, "config.v1+json", configuration(architecture, &sha256(&tar)?).to_string())?;
        // Docker's classic image store reads only this entry, and holds one architecture for each tag.
        let tags: Vec<_> = names.iter().map(|(name, tag)| format!("{name}:{tag}")).collect();
        for_docker.get_or_insert(json!({"Config": path_of(&config), "RepoTags": tags, "Layers": [path_of(&layer)]}));
        let kind = "manifest.v1+json";
        let manifest =
            json!({"schemaVersion": 2, "mediaType": format!("{OCI}.{kind}"), "config": config, "layers": [layer]});
        let mut manifest = blob(&layout, kind, manifest.to_string())?;
        manifest["platform"] = json!({"os": "linux", "architecture": architecture});
        manifests.push(manifest);
    }
    let image = match &manifests[..] {
        [one] => one.clone(),
        several => blob(&layout, "index.v1+json", index(several))?,
    };
    // Tools such as skopeo read a layout without a tag only if it has one entry, so `latest` gets none.
    let tagged = names.iter().filter(|(_, tag)| *tag == VERSION).map(|(name, tag)| {
        let mut tagged = image.clone();
        tagged["annotations"] = json!({
            "org.opencontainers.image.ref.name": tag,
            "io.containerd.image.name": format!("{}:{tag}", long_form(name)),
        });
        tagged
    });
    put(&layout.join("index.json"), index(&tagged.collect::<Vec<_>>()))?;
    put(&layout.join("manifest.json"), json!([for_docker]).to_string())?;
    put(&layout.join("oci-layout"), json!({"imageLayoutVersion": "1.0.0"}).to_string())?;
    let files = ["blobs", "index.json", "manifest.json", "oci-layout"];
    output(tar("--create", archive, &layout, 0, "u=rwX,go=rX").args(files)).map(drop)
}

/// The entry point runs any command, because some Testcontainers modules replace only the command.
fn configuration(architecture: &str, layer: &str) -> Value {
    const MS: u64 = 1_000_000;
    json!({
        "created": "1970-01-01T00:00:00Z",
        "os": "linux",
        "architecture": architecture,
        "rootfs": {"type": "layers", "diff_ids": [format!("sha256:{layer}")]},
        "history": [{"created": "1970-01-01T00:00:00Z", "created_by": "cargo xtask image"}],
        "config": {
            "User": format!("{0}:{0}", layer::USER),
            "WorkingDir": format!("/{}", layer::HOME),
            "Env": [
                format!("PATH=/{}/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", layer::BITNAMI),
                format!("KAFKA_HOME=/{}", layer::BITNAMI),
                "BELLWETHER_READY_FILE=/dev/shm/bellwether-ready",
            ],
            "Entrypoint": ["/usr/bin/bellwether-entrypoint"],
            "Cmd": ["/etc/kafka/docker/run"],
            "ExposedPorts": {"9092/tcp": {}},
            "Healthcheck": {
                "Test": ["CMD", "bellwether-health"],
                "Interval": 1_000 * MS,
                "StartPeriod": 60_000 * MS,
                "StartInterval": 100 * MS,
            },
            "Labels": {"org.opencontainers.image.title": "bellwether", "org.opencontainers.image.version": VERSION},
        },
    })
}

fn index(manifests: &[Value]) -> String {
    json!({"schemaVersion": 2, "mediaType": format!("{OCI}.index.v1+json"), "manifests": manifests}).to_string()
}

/// Stores content under its digest, and returns its descriptor.
fn blob(layout: &Path, kind: &str, content: impl AsRef<[u8]>) -> Result<Value, String> {
    let new = layout.join("blobs/sha256/new");
    put(&new, &content)?;
    let digest = format!("sha256:{}", sha256(&new)?);
    let descriptor = json!({"mediaType": format!("{OCI}.{kind}"), "digest": digest, "size": content.as_ref().len()});
    fs::rename(&new, layout.join(path_of(&descriptor))).map_err(at(&new))?;
    Ok(descriptor)
}

fn path_of(descriptor: &Value) -> String {
    format!("blobs/{}", descriptor["digest"].as_str().unwrap_or_default().replace(':', "/"))
}

fn sha256(file: &Path) -> Result<String, String> {
    let printed = output(Command::new("sha256sum").stdin(fs::File::open(file).map_err(at(file))?))?;
    Ok(String::from_utf8_lossy(&printed).chars().take(64).collect())
}

/// GNU tar, set up so that its output does not depend on the time, the user or the umask.
fn tar(action: &str, archive: &Path, folder: &Path, owner: u32, mode: &str) -> Command {
    let mut tar = Command::new("tar");
    tar.args([action, "--format=ustar", "--sort=name", "--mtime=@0", "--numeric-owner", "--group=0"]);
    tar.args([format!("--owner={owner}"), format!("--mode=a-s,{mode}")]).arg("--file").arg(archive).current_dir(folder);
    tar
}

/// Writes a file, and creates the folders above it.
fn put(path: &Path, content: impl AsRef<[u8]>) -> Result<(), String> {
    path.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::write(path, content)).map_err(at(path))
}

fn empty_folder(path: PathBuf) -> Result<PathBuf, String> {
    if path.exists() {
        fs::remove_dir_all(&path).map_err(at(&path))?;
    }
    fs::create_dir_all(&path).map_err(at(&path))?;
    Ok(path)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_repository_adds_names_and_the_local_ones_stay() {
        let local = [(NAME, VERSION), (NAME, "latest")];
        assert_eq!(names(None).unwrap(), local);
        assert_eq!(names(Some(NAME)).unwrap(), local);
        let name = "registry.example.com:5000/an-owner/bellwether";
        assert_eq!(names(Some(name)).unwrap(), [[(name, VERSION), (name, "latest")], local].concat());
        for bad in ["", "example.com/Owner/name", "example.com/name:1", "example.com/", "https://example.com/name"] {
            assert!(names(Some(bad)).unwrap_err().contains("in lower case"), "{bad}");
        }
    }

    #[test]
    fn only_a_name_without_a_registry_has_a_longer_form() {
        assert_eq!(long_form("name"), "docker.io/library/name");
        assert_eq!(long_form("owner/name"), "docker.io/owner/name");
        assert_eq!(long_form("localhost/name"), "localhost/name");
        assert_eq!(long_form("example.com/owner/name"), "example.com/owner/name");
    }
}
