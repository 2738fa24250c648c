//! Reads the files of Maven and Gradle, for an application's binders and the versions that decide its defaults.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use crate::repository::{Repository, normalised, words};
use crate::source::Format;

const FILES: [&str; 5] =
    ["pom.xml", "build.gradle", "build.gradle.kts", "gradle.properties", "gradle/libs.versions.toml"];

static COMMENT: LazyLock<Regex> = LazyLock::new(|| words(r"(?m) <!--(?s:.*?)--> | ^[\x20\t]*(//|\#).*"));
static BINDER: LazyLock<Regex> = LazyLock::new(|| {
    words(r"(stream-binder|starter-stream|starter-bus)-[a-z-]+ | (solace|pulsar|pubsub)[a-z-]*-binder")
});
/// The patterns for versions end with the number.
static OF_STREAM: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"(binder-kafka | starter-stream-kafka | cloud-stream-dependencies | cloud.?stream.?version)
          (</artifactId>\s*<version)? [^\w$<]{1,8} \d+\.\d+\.\d+",
    )
});
static OF_CLOUD: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"spring.?cloud (.?version | -dependencies | -starter-parent)? (</artifactId>\s*<version)? [^\w$<]{1,8}
          20\d\d\.\d+\.\d+",
    )
});
static OF_BOOT: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"(spring.?boot (.?version | -starter-parent | -dependencies | -gradle-plugin)? (</artifactId>\s*<version)?
          | org\.springframework\.boot\W{1,4}version) [^\w$<]{1,8} \d\.\d+\.\d+",
    )
});
/// The release trains that have a binder before 3.0.8.
static OLD_TRAIN: LazyLock<Regex> =
    LazyLock::new(|| words(r"\b(dalston|edgware|finchley|greenwich)\.(release|sr) | \bhoxton\.(release|sr[1-7]\b)"));
static OWN_CLIENT: LazyLock<Regex> = LazyLock::new(|| words(r"kafka-clients | [^\w.-]kafka\.version"));

type Release = [u32; 3];

/// The binders among an application's dependencies.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct Binders {
    pub(super) kafka: bool,
    pub(super) streams: bool,
    pub(super) other: bool,
}

/// What the build files of a folder, and those above it, show.
#[derive(Clone, Default)]
pub(super) struct Build {
    pub(super) binders: Binders,
    stream: Option<Release>,
    cloud: Option<Release>,
    boot: Option<Release>,
    has_old_train: bool,
    /// Whether it may choose another version of Kafka's client than Spring Boot does.
    has_own_client: bool,
}

impl Build {
    /// Whether `KafkaBinderConfigurationProperties.requiredAcks` is `all`. It is 1 up to 4.3.3 and in 5.0.1. The first
    /// release train with 5.0.2 is 2025.1.2.
    pub(super) fn requires_all_acks(&self) -> bool {
        self.stream.map_or(self.cloud >= Some([2025, 1, 2]), |stream| stream >= [5, 0, 2])
    }

    /// Whether `KafkaBinderConfigurationProperties.replicationFactor` is 1. It is -1 from 3.0.8.
    pub(super) fn creates_one_replica(&self) -> bool {
        self.stream.map_or(self.has_old_train && self.cloud.is_none(), |stream| stream < [3, 0, 8])
    }

    /// Whether Kafka's client is older than 3.0. See `kafka.version` in `spring-boot-dependencies`.
    pub(super) fn has_old_client(&self) -> bool {
        self.boot.is_some_and(|boot| boot < [2, 6, 0]) && !self.has_own_client
    }

    /// What a folder's own files say overrides what it inherits.
    fn with(&self, text: &str) -> Build {
        let mut binders = Binders::default();
        for name in BINDER.find_iter(text).map(|found| &text[found.range()]) {
            match name {
                _ if name.ends_with("kafka-streams") || name.ends_with("kstream") => binders.streams = true,
                _ if name.contains("kafka") => binders.kafka = true,
                _ => binders.other |= !name.contains("test"),
            }
        }
        Build {
            binders: if binders == Binders::default() { self.binders } else { binders },
            stream: oldest(&OF_STREAM, text).or(self.stream),
            cloud: oldest(&OF_CLOUD, text).or(self.cloud.filter(|_| !OLD_TRAIN.is_match(text))),
            boot: oldest(&OF_BOOT, text).or(self.boot),
            has_old_train: self.has_old_train || OLD_TRAIN.is_match(text),
            has_own_client: self.has_own_client || OWN_CLIENT.is_match(text),
        }
    }
}

fn oldest(pattern: &Regex, text: &str) -> Option<Release> {
    let release = |found: &str| {
        let mut numbers = found.rsplit(|c: char| !c.is_ascii_digit()).map(|number| number.parse().ok());
        let [patch, minor, major] = [numbers.next()??, numbers.next()??, numbers.next()??];
        Some([major, minor, patch])
    };
    pattern.find_iter(text).filter_map(|found| release(text.get(found.range())?)).min()
}

/// The builds of the folders that were asked for.
pub(super) struct Builds<'a> {
    repository: &'a Repository,
    known: HashMap<PathBuf, Rc<Build>>,
}

impl<'a> Builds<'a> {
    pub(super) fn new(repository: &'a Repository) -> Self {
        Builds { repository, known: HashMap::new() }
    }

    /// Reads the build files from the root of the Git repository down to this folder.
    pub(super) fn above(&mut self, folder: &Path) -> Rc<Build> {
        let folder = normalised(&std::path::absolute(Path::new(".").join(folder)).unwrap_or_default());
        let (mut build, mut unknown) = (Rc::default(), Vec::new());
        for folder in folder.ancestors() {
            if let Some(known) = self.known.get(folder) {
                build = known.clone();
                break;
            }
            unknown.push(folder);
            if folder.join(".git").exists() {
                break;
            }
        }
        for folder in unknown.into_iter().rev() {
            // A file that cannot be read shows no version, so the older defaults are assumed.
            let files = FILES.iter().filter_map(|name| self.repository.load(&folder.join(name), Format::Text).ok()?);
            let text = files.map(|file| file.text.to_string()).collect::<Vec<_>>().join("\n");
            if !text.is_empty() {
                let code: String = COMMENT.split(&text).filter_map(|span| text.get(span.range())).collect();
                build = Rc::new(build.with(&code));
            }
            self.known.insert(folder.to_owned(), build.clone());
        }
        build
    }
}
