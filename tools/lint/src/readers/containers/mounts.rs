//! Finds the files that are mounted or copied into a container.

use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

use crate::common::brokers::describes_a_node;
use crate::place::Place;
use crate::repository::{Repository, files_in};
use crate::source::{Document, Format};

/// The working directories of Kafka's images, against which a relative path is tried.
const HOMES: [&str; 4] = ["/opt/kafka", "/opt/bitnami/kafka", "/kafka", ""];
/// At most this many files are searched for a broker's settings.
const MAX_SEARCHED: usize = 64;

#[derive(Clone)]
pub(super) struct Mount {
    /// The path in the container.
    pub(super) target: String,
    pub(super) content: Content,
    pub(super) place: Place,
}

#[derive(Clone)]
pub(super) enum Content {
    /// A file or a folder of the repository.
    Disk(PathBuf),
    /// A file inside another file.
    Embedded(Arc<Document>),
    /// The keys of a ConfigMap, in order.
    Folder(Rc<[(String, Content)]>),
    /// A volume, or something that the repository lacks.
    Unknown,
}

impl Content {
    /// What lies at a relative path below it. The empty path stands for the content itself.
    pub(super) fn below(&self, path: &str) -> Option<Content> {
        match self {
            _ if path.is_empty() => Some(self.clone()),
            Content::Disk(folder) => Some(Content::Disk(folder.join(path))),
            Content::Folder(files) => {
                files.binary_search_by(|(name, _)| (**name).cmp(path)).ok().map(|nth| files[nth].1.clone())
            }
            Content::Embedded(_) | Content::Unknown => None,
        }
    }

    fn load(&self, repository: &Repository, format: Format) -> Option<Arc<Document>> {
        match self {
            Content::Disk(path) => repository.load(path, format).ok()?,
            Content::Embedded(document) => Some(document.clone()).filter(|document| document.error.is_none()),
            Content::Folder(_) | Content::Unknown => None,
        }
    }
}

/// What a container finds at a path.
pub(super) enum File<'a> {
    Known(Arc<Document>),
    /// The file or its folder is mounted, but the content is not in the repository.
    Unknown(&'a Mount),
    /// The image's own file, if it has one.
    NotMounted,
}

pub(super) fn file_at<'a>(repository: &Repository, mounts: &'a [Mount], path: &str, format: Format) -> File<'a> {
    let paths = match path.starts_with('/') {
        true => vec![path.to_owned()],
        false => HOMES.map(|home| format!("{home}/{}", path.trim_start_matches("./"))).to_vec(),
    };
    let inside = |mount: &'a Mount| {
        let rest = paths.iter().find_map(|path| Path::new(path).strip_prefix(&mount.target).ok())?;
        Some((mount, rest.to_str()?)).filter(|_| mount.target.starts_with('/'))
    };
    // The innermost mount hides the others, and a later one an earlier one.
    let Some((mount, rest)) = mounts.iter().filter_map(inside).max_by_key(|(mount, _)| mount.target.len()) else {
        return File::NotMounted;
    };
    let is_listed = match &mount.content {
        Content::Disk(folder) => folder.is_dir(),
        content => matches!(content, Content::Folder(_)),
    };
    let content = mount.content.below(rest);
    let exists = content.as_ref().is_some_and(|content| !matches!(content, Content::Disk(path) if !path.exists()));
    match content.and_then(|content| content.load(repository, format)) {
        Some(document) => File::Known(document),
        // A volume further up holds the broker's data.
        None if exists || rest.is_empty() || !rest.contains('/') && !is_listed => File::Unknown(mount),
        None => File::NotMounted,
    }
}

/// The mounted files that have a broker's settings, wherever they are mounted.
pub(super) fn broker_files<'a>(repository: &Repository, mounts: impl Iterator<Item = &'a Mount>) -> Vec<Arc<Document>> {
    let is_properties = |path: &PathBuf| Format::of(&path.to_string_lossy()) == Some(Format::Properties);
    let files = mounts.flat_map(|mount| match &mount.content {
        Content::Disk(path) => {
            files_in(path).into_iter().chain([path.clone()]).filter(is_properties).map(Content::Disk).collect()
        }
        Content::Folder(files) => files.iter().take(MAX_SEARCHED).map(|(_, content)| content.clone()).collect(),
        content => vec![content.clone()],
    });
    let loaded = files.take(MAX_SEARCHED).filter_map(|content| content.load(repository, Format::Properties));
    let mut all: Vec<_> = loaded.filter(|document| describes_a_node(document)).collect();
    all.sort_by(|one, other| one.place.cmp(&other.place));
    all.dedup_by(|one, other| one.place == other.place);
    all
}
