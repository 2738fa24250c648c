//! The small text files of a data directory, in Kafka's formats: `meta.properties`, `partition.metadata`, the offset
//! checkpoints.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use bellwether_env::fs::{self, File};
use bellwether_env::random;
use bellwether_env::spare::with_spare_fd;
use bellwether_trace::{NodeId, TopicId};
use bellwether_wire::Uuid;

use crate::error::StartError;

/// Offsets by topic and partition.
pub(super) type Offsets = BTreeMap<(String, i32), i64>;

/// Kafka's encoding of uuids, which topic ids use too.
pub(super) fn base64(id: Uuid) -> String {
    TopicId(id.as_u128()).to_string()
}

fn contents(path: &Path) -> impl Fn(String) -> StartError + '_ {
    |why| StartError::Contents(path.to_path_buf(), why)
}

fn read(path: &Path) -> Result<Option<String>, StartError> {
    match fs::read_to_string(path) {
        Ok(text) => Ok(Some(text)),
        Err(e) if e.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(e) => Err(contents(path)(e.to_string())),
    }
}

/// The content of `meta.properties`, version 1 (MetaProperties.java).
#[derive(Clone, Debug)]
pub(super) struct Meta {
    node: NodeId,
    /// None before the node has joined a cluster.
    pub(super) cluster: Option<String>,
    /// The id of the directory (KIP-858).
    pub(super) directory: Uuid,
    /// Whether the file on disk has all of these values.
    pub(super) is_written: bool,
}

impl Meta {
    /// For a new node.
    pub(super) fn new(node: NodeId) -> Meta {
        Meta { node, cluster: None, directory: random::uuid(), is_written: false }
    }
}

pub(super) fn write_meta(path: &Path, meta: &Meta, cluster: &str) -> io::Result<()> {
    let (node, directory) = (meta.node, base64(meta.directory));
    let text = format!("cluster.id={cluster}\ndirectory.id={directory}\nnode.id={node}\nversion=1\n");
    replace(path, text.as_bytes())
}

/// Checks that the directory belongs to this node. A missing `directory.id` is generated, and saved by the next write.
pub(super) fn read_meta(path: &Path, node: NodeId) -> Result<Meta, StartError> {
    let bad = contents(path);
    let Some(text) = read(path)? else { return Ok(Meta::new(node)) };
    let mut values = BTreeMap::new();
    for (i, line) in text.lines().enumerate().map(|(i, l)| (i + 1, l.trim())) {
        if line.is_empty() || line.starts_with(['#', '!']) {
            continue;
        }
        let (key, value) = line.split_once('=').ok_or_else(|| bad(format!("line {i} is not key=value: {line}")))?;
        values.insert(key.trim(), (i, value.trim()));
    }
    let value = |key: &str| values.get(key).copied().ok_or_else(|| bad(format!("it has no {key}")));
    let (i, version) = value("version")?;
    if version != "1" {
        return Err(bad(format!("line {i}: version {version} is not supported, only 1")));
    }
    let (i, id) = value("node.id")?;
    match id.parse::<NodeId>() {
        Ok(id) if id == node => {}
        Ok(id) => return Err(bad(format!("line {i}: it belongs to node {id}, and this is node {node}"))),
        Err(_) => return Err(bad(format!("line {i}: node.id '{id}' is not a number"))),
    }
    let cluster = Some(value("cluster.id")?.1.to_owned());
    match values.get("directory.id") {
        None => Ok(Meta { cluster, ..Meta::new(node) }),
        Some((i, id)) => match id.parse::<TopicId>() {
            Ok(id) => Ok(Meta { node, cluster, directory: Uuid::from_u128(id.0), is_written: true }),
            Err(why) => Err(bad(format!("line {i}: directory.id: {why}"))),
        },
    }
}

/// The node id in a `meta.properties`, if the file exists and is readable.
pub(super) fn node_of(path: &Path) -> Option<NodeId> {
    let text = fs::read_to_string(path).ok()?;
    let pairs = text.lines().filter_map(|line| line.split_once('='));
    let (_, id) = pairs.into_iter().find(|(key, _)| key.trim() == "node.id")?;
    id.trim().parse().ok()
}

/// `partition.metadata` (PartitionMetadata.java).
pub(super) fn write_topic_id(path: &Path, topic: TopicId) -> io::Result<()> {
    replace(path, format!("version: 0\ntopic_id: {topic}\n").as_bytes())
}

/// The topic that a partition's folder belongs to.
pub(super) fn read_topic_id(path: &Path) -> Result<TopicId, StartError> {
    let bad = contents(path);
    let text = read(path)?.ok_or_else(|| bad("there is no such file".into()))?;
    let lines = || text.lines().enumerate().map(|(i, l)| (i + 1, l));
    if let Some((i, version)) = lines().find_map(|(i, l)| Some((i, l.strip_prefix("version:")?.trim())))
        && version != "0"
    {
        return Err(bad(format!("line {i}: version {version} is not supported, only 0")));
    }
    let found = lines().find_map(|(i, l)| Some((i, l.strip_prefix("topic_id:")?.trim())));
    let (i, id) = found.ok_or_else(|| bad("it has no topic_id".into()))?;
    id.parse().map_err(|why| bad(format!("line {i}: topic_id: {why}")))
}

/// Formats an offset checkpoint (OffsetCheckpointFile.java): version 0, the number of entries, `topic partition offset`
/// lines.
pub(super) fn write_offsets<'a>(entries: impl ExactSizeIterator<Item = (&'a str, i32, i64)>) -> String {
    let mut text = format!("0\n{}\n", entries.len());
    for (topic, partition, offset) in entries {
        text.push_str(&format!("{topic} {partition} {offset}\n"));
    }
    text
}

/// Reads an offset checkpoint. A missing file, as before the first interval has passed, has no entries; nor has an
/// empty one, which a machine crash can leave.
pub(super) fn read_offsets(path: &Path) -> Result<Offsets, StartError> {
    let bad = contents(path);
    let text = read(path)?.unwrap_or_default();
    let mut lines = text.lines().enumerate().map(|(i, l)| (i + 1, l));
    let Some((_, version)) = lines.next() else { return Ok(Offsets::new()) };
    if version != "0" {
        return Err(bad(format!("line 1: version '{version}' is not supported, only 0")));
    }
    let Some((_, count)) = lines.next() else { return Ok(Offsets::new()) };
    let count: usize = count.parse().map_err(|_| bad(format!("line 2: '{count}' is not a number of entries")))?;
    let entry = |line: &str| {
        let [topic, partition, offset] = line.split_whitespace().collect::<Vec<_>>().try_into().ok()?;
        Some(((String::from(topic), partition.parse().ok()?), offset.parse().ok()?))
    };
    let mut offsets = Offsets::new();
    let mut found = 0;
    for (i, line) in lines {
        let (key, offset) =
            entry(line).ok_or_else(|| bad(format!("line {i} is not 'topic partition offset': {line}")))?;
        offsets.insert(key, offset);
        found += 1;
    }
    if found != count {
        return Err(bad(format!("line 2 says {count} entries, and there are {found}")));
    }
    Ok(offsets)
}

/// The temporary file for the new content.
pub(super) fn temporary_path(path: &Path) -> PathBuf {
    let mut temporary = path.as_os_str().to_owned();
    temporary.push(".tmp");
    temporary.into()
}

/// Replaces a file atomically: a crash leaves the old or the new one, and perhaps part of the new one beside it.
pub(crate) fn replace(path: &Path, content: &[u8]) -> io::Result<()> {
    let temporary = temporary_path(path);
    with_spare_fd(|| {
        let mut file = File::create(&temporary)?;
        file.write_all(content)?;
        file.sync_all()
    })?;
    fs::rename(&temporary, path)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn why(error: Result<impl std::fmt::Debug, StartError>) -> String {
        error.unwrap_err().to_string()
    }

    #[test]
    fn errors_in_damaged_files_name_the_line() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("f");
        for (text, line) in [
            ("1\n0\n", "line 1"),
            ("0\nmany\n", "line 2"),
            ("0\n2\nt 0 1\n", "line 2"),
            ("0\n1\nt zero 1\n", "line 3"),
            ("0\n2\nt 0 1\nt 0\n", "line 4"),
        ] {
            fs::write(&path, text).unwrap();
            let why = why(read_offsets(&path));
            assert!(why.contains(line) && why.contains(&path.display().to_string()), "{text:?}: {why}");
        }
        fs::write(&path, "version: 0\ntopic_id: short\n").unwrap();
        assert!(why(read_topic_id(&path)).contains("line 2"));
        fs::write(&path, "version: 9\ntopic_id: short\n").unwrap();
        assert!(why(read_topic_id(&path)).contains("line 1"));
        let id = base64(random::uuid());
        for (text, part) in [
            ("version=1\nnonsense\n".into(), "line 2"),
            ("version=1\n".into(), "no node.id"),
            ("version=1\nnode.id=2\ncluster.id=c\n".into(), "line 2: it belongs to node 2"),
            ("version=1\nnode.id=1\n".into(), "no cluster.id"),
            (format!("version=0\nnode.id=1\ncluster.id=c\ndirectory.id={id}\n"), "line 1: version 0"),
            ("version=1\nnode.id=1\ncluster.id=c\ndirectory.id=?\n".into(), "line 4: directory.id"),
        ] {
            fs::write(&path, &text).unwrap();
            let why = why(read_meta(&path, 1));
            assert!(why.contains(part), "{text:?}: {why}");
        }
    }

    #[test]
    fn meta_properties_get_a_directory_id_once() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("meta.properties");
        // The format from before directories had ids.
        fs::write(&path, "# a comment\nversion=1\ncluster.id=c\nnode.id=1\n").unwrap();
        let meta = read_meta(&path, 1).unwrap();
        assert_eq!((meta.cluster.as_deref(), meta.is_written), (Some("c"), false));
        write_meta(&path, &meta, meta.cluster.as_deref().unwrap()).unwrap();
        let text = fs::read_to_string(&path).unwrap();
        let id = text.lines().find_map(|l| l.strip_prefix("directory.id=")).unwrap();
        assert_eq!(id.len(), 22, "as Kafka writes uuids: {id}");
        let again = read_meta(&path, 1).unwrap();
        assert_eq!((again.directory, again.is_written), (meta.directory, true));
    }

    #[test]
    fn checkpoints_use_kafkas_format() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("recovery-point-offset-checkpoint");
        assert_eq!(read_offsets(&path).unwrap(), Offsets::new());
        let text = write_offsets([("t", 0, 5), ("a-b", 3, 0)].into_iter());
        assert_eq!(text, "0\n2\nt 0 5\na-b 3 0\n");
        fs::write(&path, text).unwrap();
        let read = read_offsets(&path).unwrap();
        assert_eq!(read, [(("t".into(), 0), 5), (("a-b".into(), 3), 0)].into());
        fs::write(&path, "").unwrap();
        assert_eq!(read_offsets(&path).unwrap(), Offsets::new());
    }
}
