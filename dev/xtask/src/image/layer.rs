//! The image's file system: the binary, two shells from Debian, and commands where Kafka's images have theirs.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::{debian, empty_folder, put, tar};
use crate::dist::{at, output};

/// The id of `appuser`, as in Apache's and Confluent's images.
pub(super) const USER: u32 = 1000;
pub(super) const HOME: &str = "home/appuser";

/// Bitnami's image has its tools on the PATH, and gives its scripts this folder as `KAFKA_HOME`.
pub(super) const BITNAMI: &str = "opt/bitnami/kafka";

/// Folders of that user, with all that is in them. Scripts write there, as they may in one of Kafka's images, and a new
/// volume gets the owner of the folder that it covers. Testcontainers edits Confluent's scripts in place.
const WRITABLE: [&str; 16] = [
    "bitnami/kafka",
    "bitnami/zookeeper",
    "data",
    "etc/confluent/docker",
    "etc/kafka",
    "etc/redpanda",
    HOME,
    "kafka",
    "mnt/shared/config",
    BITNAMI,
    "opt/kafka",
    "opt/zookeeper-3.4.13/data",
    "var/lib/kafka",
    "var/lib/redpanda",
    "var/lib/zookeeper",
    "var/log/kafka",
];

/// Further folders that start empty.
const EMPTY: &str = "bitnami/kafka/config bitnami/kafka/data dev etc/kafka/secrets opt/bitnami/kafka/config \
    opt/kafka/config proc sys tmp usr/local/bin usr/sbin var/lib/kafka/data bitnami/zookeeper/data \
    var/lib/redpanda/data var/lib/zookeeper/data data kafka opt/zookeeper-3.4.13/data";

/// The files of packages/image/scripts, and where they go. These are copies, because a file that is mounted over a link
/// replaces the link's target.
const SCRIPTS: [(&str, &str); 12] = [
    ("entrypoint", "usr/bin/bellwether-entrypoint entrypoint.sh opt/bitnami/scripts/kafka/entrypoint.sh"),
    (
        "run",
        "usr/bin/bellwether-run etc/kafka/docker/run etc/kafka/docker/launch etc/confluent/docker/run \
         etc/confluent/docker/launch run.sh opt/bitnami/scripts/kafka/run.sh usr/bin/start-kafka.sh",
    ),
    (
        "nothing",
        "etc/kafka/docker/bash-config etc/kafka/docker/configure etc/kafka/docker/configureDefaults \
         etc/confluent/docker/bash-config etc/confluent/docker/configure etc/confluent/docker/ensure \
         opt/bitnami/scripts/kafka/setup.sh",
    ),
    ("health", "usr/bin/bellwether-health"),
    ("nc", "usr/bin/nc"),
    // Health checks also name `bin/zkServer.sh` in the working directory.
    ("zookeeper-server", "usr/bin/zkServer.sh opt/bitnami/zookeeper/bin/zkServer.sh home/appuser/bin/zkServer.sh"),
    ("zookeeper-shell", "usr/bin/zkCli.sh opt/bitnami/zookeeper/bin/zkCli.sh home/appuser/bin/zkCli.sh"),
    ("kafka-configs", "usr/bin/kafka-configs opt/kafka/bin/kafka-configs.sh opt/bitnami/kafka/bin/kafka-configs.sh"),
    ("redpanda", "usr/bin/redpanda"),
    ("redpanda-admin", "usr/bin/bellwether-redpanda-admin"),
    ("rpk", "usr/bin/rpk"),
    ("wget", "usr/bin/wget"),
];

/// Kafka's commands that are scripts here.
const SCRIPTED_TOOLS: [&str; 4] = ["kafka-server-start", "kafka-storage", "zookeeper-server-start", "zookeeper-shell"];

/// Kafka's commands that the binary provides when it is started under their names.
const TOOLS: [&str; 9] = [
    "kafka-acls",
    "kafka-broker-api-versions",
    "kafka-cluster",
    "kafka-configs",
    "kafka-console-consumer",
    "kafka-console-producer",
    "kafka-consumer-groups",
    "kafka-get-offsets",
    "kafka-topics",
];

/// Other links, each with its target.
const LINKS: [(&str, &str); 6] = [
    ("bin", "usr/bin"),
    ("sbin", "usr/sbin"),
    // BusyBox's shell drops variables with hyphens, such as those for SCRAM-SHA-256.
    ("usr/bin/sh", "bash"),
    ("usr/bin/cub", "bellwether"),
    ("usr/bin/curl", "bellwether"),
    // Apache's and Bitnami's containers start in the root folder, so their health checks may name `./opt/kafka/bin`.
    ("home/appuser/opt", "/opt"),
];

/// Debian's packages, each with its program and where that goes.
const PACKAGES: [(&str, &str, &str); 2] =
    [("bash-static", "bin/bash-static", "usr/bin/bash"), ("busybox-static", "bin/busybox", "usr/bin/busybox")];

/// BusyBox's commands that get a link. The others run as `busybox NAME`.
const COMMANDS: &str = "[ ash awk base64 basename bc bunzip2 bzip2 cat chgrp chmod chown cmp cp cut date dd df diff \
    dirname dos2unix du echo egrep env expr false fgrep find fold free getopt grep groups gunzip gzip head hexdump \
    hostname id ifconfig ip kill killall less ln ls md5sum mkdir mkfifo mktemp mv netstat nl nproc nslookup od \
    paste pidof ping printf ps pwd readlink realpath rev rm rmdir route sed seq setsid sha1sum sha256sum sha512sum shuf \
    sleep sort stat sync tac tail tar tee telnet test timeout top touch tr true truncate uname uniq unzip uptime \
    usleep vi watch wc which whoami xargs xxd xz yes zcat";

/// Writes the layer as an uncompressed tar file, and returns its path.
pub(super) fn write(root: &Path, architecture: &str, binary: &Path) -> Result<PathBuf, String> {
    let work = root.join("target/image").join(architecture);
    let files = empty_folder(work.join("files"))?;
    for folder in WRITABLE.into_iter().chain(EMPTY.split(' ')) {
        empty_folder(files.join(folder))?;
    }
    copy(binary, &files.join("usr/bin/bellwether"), 0o755)?;
    copy(&root.join("LICENSE"), &files.join("usr/share/doc/bellwether/LICENSE"), 0o644)?;
    add_commands(&root.join("packages/image/scripts"), &files)?;
    add_shells(&work, architecture, &files)?;
    put(&files.join("etc/passwd"), format!("root:x:0:0::/:/bin/sh\nappuser:x:{USER}:{USER}::/{HOME}:/bin/sh\n"))?;
    put(&files.join("etc/group"), format!("root:x:0:\nappuser:x:{USER}:\n"))?;
    put(&files.join("etc/nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files dns\n")?;

    let layer = work.join("layer.tar");
    let mut system = tar("--create", &layer, &files, 0, "u=rwX,go=rX");
    system.arg("--anchored").args(WRITABLE.map(|folder| format!("--exclude={folder}")));
    output(system.args("bin bitnami dev entrypoint.sh etc home mnt opt proc run.sh sbin sys usr var".split(' ')))?;
    // A container that is given another user id runs in group 0.
    output(tar("--append", &layer, &files, USER, "ug=rwX,o=rX").args(WRITABLE))?;
    output(tar("--append", &layer, &files, 0, "a=rwxt").arg("tmp"))?;
    Ok(layer)
}

/// Adds our scripts, and the links to the binary.
fn add_commands(scripts: &Path, files: &Path) -> Result<(), String> {
    for (script, paths) in SCRIPTS {
        paths.split(' ').try_for_each(|path| copy(&scripts.join(script), &files.join(path), 0o755))?;
    }
    // Where Confluent's, Apache's and Bitnami's images have a command.
    let paths = |name| {
        let paths = [format!("usr/bin/{name}"), format!("opt/kafka/bin/{name}.sh"), format!("{BITNAMI}/bin/{name}.sh")];
        paths.map(|path| files.join(path))
    };
    for name in SCRIPTED_TOOLS {
        paths(name).iter().try_for_each(|path| copy(&scripts.join(name), path, 0o755))?;
    }
    // A script may already stand in front of a tool.
    for path in TOOLS.into_iter().flat_map(paths).filter(|path| !path.exists()) {
        link("/usr/bin/bellwether", &path)?;
    }
    LINKS.iter().try_for_each(|(path, target)| link(target, &files.join(path)))
}

/// Adds bash and BusyBox, their licences, and Debian's records of their versions and sources.
fn add_shells(work: &Path, architecture: &str, files: &Path) -> Result<(), String> {
    let debian = debian::unpack(work, architecture, &PACKAGES.map(|(package, ..)| package))?;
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
    COMMANDS.split(' ').try_for_each(|name| link("/bin/busybox", &files.join("usr/bin").join(name)))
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
