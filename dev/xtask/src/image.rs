//! `cargo xtask image`: writes the container image as an OCI archive, without a container engine.

pub(crate) mod elf;
mod layer;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

use crate::dist::{self, at, output};

const USAGE: &str = "usage: cargo xtask image [--binary FILE]… [--quick] [--test]";
const VERSION: &str = env!("CARGO_PKG_VERSION");
const OCI: &str = "application/vnd.oci.image";

/// Writes the archive. With `--test`, false means that a test failed.
pub(crate) fn image(root: &Path, options: &[&str]) -> Result<bool, String> {
    let (mut binaries, mut quick, mut test) = (Vec::new(), false, false);
    let mut options = options.iter();
    while let Some(option) = options.next() {
        match *option {
            "--binary" => binaries.push(PathBuf::from(options.next().ok_or(USAGE)?)),
            "--quick" => quick = true,
            "--test" => test = true,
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
    fs::create_dir_all(&folder).map_err(at(&folder))?;
    write_archive(root, &platforms(&binaries)?, &archive)?;
    let megabytes = fs::metadata(&archive).map_err(at(&archive))?.len() as f64 / 1e6;
    println!("{}: bellwether:{VERSION}, {megabytes:.1} MB, sha256:{}", archive.display(), sha256(&archive)?);
    if !test {
        return Ok(true);
    }
    let tests = root.join("packages/image/tests/run");
    let status = Command::new(&tests).arg(archive).arg(root.join("target/image/tests")).status();
    Ok(status.map_err(at(&tests))?.success())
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
    Ok(platforms)
}

fn write_archive(root: &Path, platforms: &[(&str, &Path)], archive: &Path) -> Result<(), String> {
    let layout = empty_folder(root.join("target/image/layout"))?;
    let (mut manifests, mut for_docker) = (Vec::new(), None);
    for (architecture, binary) in platforms {
        let tar = layer::write(root, architecture, binary)?;
        let layer = blob(&layout, "layer.v1.tar+gzip", output(Command::new("gzip").arg("-nc").arg(&tar))?)?;
        let config = blob(&layout, "config.v1+json", configuration(architecture, &sha256(&tar)?).to_string())?;
        // Docker's classic image store reads only this entry, and holds one architecture for each tag.
        let tag = format!("bellwether:{VERSION}");
        for_docker.get_or_insert(json!({"Config": path_of(&config), "RepoTags": [tag], "Layers": [path_of(&layer)]}));
        let kind = "manifest.v1+json";
        let manifest =
            json!({"schemaVersion": 2, "mediaType": format!("{OCI}.{kind}"), "config": config, "layers": [layer]});
        let mut manifest = blob(&layout, kind, manifest.to_string())?;
        manifest["platform"] = json!({"os": "linux", "architecture": architecture});
        manifests.push(manifest);
    }
    let mut tagged = match &manifests[..] {
        [one] => one.clone(),
        several => blob(&layout, "index.v1+json", index(several))?,
    };
    tagged["annotations"] = json!({
        "org.opencontainers.image.ref.name": VERSION,
        // Docker's long form of a local name.
        "io.containerd.image.name": format!("docker.io/library/bellwether:{VERSION}"),
    });
    put(&layout.join("index.json"), index(&[tagged]))?;
    put(&layout.join("manifest.json"), json!([for_docker]).to_string())?;
    put(&layout.join("oci-layout"), json!({"imageLayoutVersion": "1.0.0"}).to_string())?;
    let names = ["blobs", "index.json", "manifest.json", "oci-layout"];
    output(tar("--create", archive, &layout, 0, "u=rwX,go=rX").args(names)).map(drop)
}

/// There is no entry point, as in Kafka's images: some Testcontainers modules replace only the command.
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
            "Env": ["PATH=/usr/sbin:/usr/bin:/bin", "BELLWETHER_READY_FILE=/dev/shm/bellwether-ready"],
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
