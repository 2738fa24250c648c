//! The image's file system: the broker, two shells from Debian, and scripts where Kafka's images have theirs.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use super::{empty_folder, put, tar};
use crate::dist::{at, output};

/// The id of `appuser`, as in Apache's and Confluent's images.
pub(super) const USER: u32 = 1000;
pub(super) const HOME: &str = "home/appuser";

/// Folders of that user. Testcontainers edits Confluent's scripts in place.
const WRITABLE: [&str; 4] = ["bitnami/kafka", "etc/confluent/docker", HOME, "var/lib/kafka"];

/// The files of packages/image/scripts, and where they go.
const SCRIPTS: [(&str, &str); 9] = [
    ("run", "etc/kafka/docker/run"),
    ("run", "etc/confluent/docker/run"),
    ("run", "etc/confluent/docker/launch"),
    ("nothing", "etc/confluent/docker/bash-config"),
    ("nothing", "etc/confluent/docker/configure"),
    ("nothing", "etc/confluent/docker/ensure"),
    ("health", "usr/bin/bellwether-health"),
    ("kafka-storage", "usr/bin/kafka-storage"),
    ("zookeeper-server-start", "usr/bin/zookeeper-server-start"),
];

/// Debian's packages, each with its program and where that goes.
const PACKAGES: [(&str, &str, &str); 2] =
    [("bash-static", "bin/bash-static", "bin/bash"), ("busybox-static", "bin/busybox", "bin/busybox")];

/// BusyBox's commands that get a link. The others run as `busybox NAME`.
const COMMANDS: &str = "[ ash awk base64 basename bc bunzip2 bzip2 cat chgrp chmod chown cmp cp cut date dd df diff \
    dirname dos2unix du echo egrep env expr false fgrep find fold free getopt grep groups gunzip gzip head hexdump \
    hostname id ifconfig ip kill killall less ln ls md5sum mkdir mkfifo mktemp mv nc netstat nl nproc nslookup od \
    paste pidof ping printf ps pwd readlink realpath rev rm rmdir sed seq setsid sha1sum sha256sum sha512sum shuf \
    sleep sort stat sync tac tail tar tee telnet test timeout top touch tr true truncate uname uniq unzip uptime \
    usleep vi watch wc wget which whoami xargs xxd xz yes zcat";

/// Writes the layer as an uncompressed tar file, and returns its path.
pub(super) fn write(root: &Path, architecture: &str, binary: &Path) -> Result<PathBuf, String> {
    let work = root.join("target/image").join(architecture);
    let files = empty_folder(work.join("files"))?;
    for folder in WRITABLE.iter().chain(&["dev", "proc", "sys", "tmp", "usr/sbin", "var/lib/kafka/data"]) {
        empty_folder(files.join(folder))?;
    }
    copy(binary, &files.join("usr/bin/bellwether"), 0o755)?;
    copy(&root.join("LICENSE"), &files.join("usr/share/doc/bellwether/LICENSE"), 0o644)?;
    for (script, to) in SCRIPTS {
        copy(&root.join("packages/image/scripts").join(script), &files.join(to), 0o755)?;
    }
    add_shells(&work, architecture, &files)?;
    put(&files.join("etc/passwd"), format!("root:x:0:0::/:/bin/sh\nappuser:x:{USER}:{USER}::/{HOME}:/bin/sh\n"))?;
    put(&files.join("etc/group"), format!("root:x:0:\nappuser:x:{USER}:\n"))?;
    put(&files.join("etc/nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files dns\n")?;

    let layer = work.join("layer.tar");
    let mut system = tar("--create", &layer, &files, 0, "u=rwX,go=rX");
    system.args(WRITABLE.map(|folder| format!("--exclude={folder}")));
    output(system.args(["bin", "bitnami", "dev", "etc", "home", "proc", "sys", "usr", "var"]))?;
    // A container that is given another user id runs in group 0.
    output(tar("--append", &layer, &files, USER, "ug=rwX,o=rX").args(WRITABLE))?;
    output(tar("--append", &layer, &files, 0, "a=rwxt").arg("tmp"))?;
    Ok(layer)
}

/// Adds bash and BusyBox, their licences, and Debian's records of their versions and sources.
fn add_shells(work: &Path, architecture: &str, files: &Path) -> Result<(), String> {
    let debian = work.join("debian");
    if !debian.exists() {
        fs::rename(download(work, architecture)?, &debian).map_err(at(&debian))?;
    }
    for (package, program, to) in PACKAGES {
        let from = debian.join(package);
        // Newer releases keep everything below /usr.
        let prefix = if from.join(program).exists() { "" } else { "usr" };
        copy(&from.join(prefix).join(program), &files.join(to), 0o755)?;
        let copyright = format!("usr/share/doc/{package}/copyright");
        copy(&from.join(&copyright), &files.join(&copyright), 0o644)?;
        copy(&from.join("DEBIAN/control"), &files.join("var/lib/dpkg/status.d").join(package), 0o644)?;
    }
    for licence in ["GPL-2", "GPL-3", "LGPL-2.1"].map(|name| format!("usr/share/common-licenses/{name}")) {
        copy(&Path::new("/").join(&licence), &files.join(&licence), 0o644)?;
    }
    // BusyBox's shell drops variables with hyphens, such as those for SCRAM-SHA-256.
    link("bash", &files.join("bin/sh"))?;
    let mut links = COMMANDS.split(' ').map(|name| files.join("bin").join(name)).chain([files.join("usr/bin/env")]);
    links.try_for_each(|path| link("/bin/busybox", &path))
}

/// Unpacks the packages into a new folder. Installs nothing, and needs no privileges.
fn download(work: &Path, architecture: &str) -> Result<PathBuf, String> {
    let folder = empty_folder(work.join("download"))?;
    let packages = PACKAGES.map(|(package, ..)| format!("{package}:{architecture}"));
    let apt = |options: &[String], action: &str| {
        let mut apt = Command::new("apt-get");
        apt.args(options.iter().flat_map(|option| ["-o", option])).args(["-qq", action]).current_dir(&folder);
        apt
    };
    if !apt(&[], "download").args(&packages).stderr(Stdio::null()).status().is_ok_and(|status| status.success()) {
        // The machine's package lists are missing, outdated or for another architecture.
        let lists = work.join("lists");
        empty_folder(lists.join("partial"))?;
        let own = [
            format!("Dir::State::Lists={}", lists.display()),
            format!("Dir::Cache={}", empty_folder(work.join("cache"))?.display()),
            format!("APT::Architecture={architecture}"),
            format!("APT::Architectures={architecture}"),
        ];
        // One unreachable source fails the update, but the others may have the packages.
        apt(&own, "update").status().map_err(|e| format!("apt-get: {e}"))?;
        output(apt(&own, "download").args(&packages))?;
    }
    for entry in fs::read_dir(&folder).map_err(at(&folder))? {
        let file = entry.map_err(at(&folder))?.file_name();
        if let Some((package, _)) = file.to_string_lossy().split_once('_') {
            output(Command::new("dpkg-deb").arg("--raw-extract").arg(&file).arg(package).current_dir(&folder))?;
        }
    }
    Ok(folder)
}

fn copy(from: &Path, to: &Path, mode: u32) -> Result<(), String> {
    put(to, fs::read(from).map_err(at(from))?)?;
    output(Command::new("chmod").arg(format!("{mode:o}")).arg(to)).map(drop)
}

/// This and [`copy`] call programs, because Rust's own functions for links and modes do not compile on Windows.
fn link(target: &str, path: &Path) -> Result<(), String> {
    path.parent().map_or(Ok(()), fs::create_dir_all).map_err(at(path))?;
    output(Command::new("ln").args(["-sT", target]).arg(path)).map(drop)
}
