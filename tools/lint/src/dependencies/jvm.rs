//! Decides which version of Kafka's libraries, and of Spring Cloud Stream's binder, a build on the JVM gets.

use std::rc::Rc;

use super::libraries::{Library, is_among};
use super::manifest::{Ecosystem, Manifest, Role};
use super::range::{FIRST, LAST, Range, Release, before};

pub(super) const CLIENTS: &str = "org.apache.kafka:kafka-clients";
pub(super) const STREAMS: &str = "org.apache.kafka:kafka-streams";
pub(super) const BINDER_WITH_DEFAULT_REPLICAS: Release = [3, 0, 8];
pub(super) const BINDER_WITH_ALL_ACKS: Release = [5, 0, 2];

/// The manifests of a build, nearest first.
type Chain = [Rc<Manifest>];

/// Releases of a product, each with the version of a library that it brings. Until the next row, the product brings
/// versions below that row's. The rows are those at which a default changes.
type Brings = &'static [(Release, Release)];

/// `kafka.version` in `spring-boot-dependencies`.
const BOOT: Brings = &[(FIRST, FIRST), ([2, 2, 0], [2, 1, 0]), ([2, 6, 0], [3, 0, 0]), ([2, 6, 5], [3, 0, 1])];
const QUARKUS: Brings = &[(FIRST, FIRST), ([2, 6, 0], [3, 0, 0]), ([2, 12, 0], [3, 1, 1])];
const MICRONAUT: Brings = &[(FIRST, FIRST), ([4, 0, 0], [3, 0, 0])];
const MICRONAUT_KAFKA: Brings = &[(FIRST, FIRST), ([5, 0, 0], [3, 0, 0])];
const SPRING_KAFKA: Brings = &[(FIRST, FIRST), ([2, 3, 0], [2, 1, 0]), ([2, 8, 0], [3, 0, 0]), ([2, 8, 4], [3, 0, 1])];
const CONFLUENT: Brings = &[(FIRST, FIRST), ([7, 0, 0], [3, 0, 0])];
/// Spring Cloud's release trains, and their binders.
const TRAINS: Brings =
    &[(FIRST, FIRST), ([2020, 0, 0], BINDER_WITH_DEFAULT_REPLICAS), ([2025, 1, 2], BINDER_WITH_ALL_ACKS)];

/// These set the version of Kafka's libraries, wherever the dependency on them comes from.
const OF_BOOT: &str = "org.springframework.boot:plugin *:spring-boot-gradle-plugin *:spring-boot-starter-parent";
const PLATFORMS: [(&str, Brings); 4] = [
    (OF_BOOT, BOOT),
    ("*:spring-boot-dependencies", BOOT),
    ("io.quarkus:plugin *:quarkus-bom *:quarkus-universe-bom", QUARKUS),
    ("*:micronaut-parent *:micronaut-platform *:micronaut-bom", MICRONAUT),
];
/// These depend on Kafka's libraries.
const USERS: [(&str, Brings); 4] = [
    ("org.springframework.kafka:spring-kafka", SPRING_KAFKA),
    ("org.springframework.boot:spring-boot-starter-kafka", BOOT),
    ("io.micronaut.kafka:micronaut-kafka*", MICRONAUT_KAFKA),
    ("io.confluent:kafka-*-serializer io.confluent:kafka-*-serde io.confluent:kafka-schema-registry*", CONFLUENT),
];

/// The version of [`CLIENTS`] or [`STREAMS`]. `None` if the build has no sign of Kafka.
pub(super) fn kafka(artifact: &str, chain: &Chain, locks: &Chain) -> Option<Range> {
    let through = |(names, table): &(&str, Brings)| Some(brought(declared(chain, names)?, table));
    let of_variable = |name| variable(chain, name).map(|value| range(&expand(chain, value)));
    // A BOM that Maven imports does not see the project's properties.
    let is_maven = chain.iter().any(|manifest| manifest.artifact.is_some());
    let has_boot = declared(chain, OF_BOOT).is_some() || !is_maven && through(&PLATFORMS[1]).is_some();
    let platform = of_variable("kafka.version")
        .filter(|_| has_boot)
        .or_else(|| PLATFORMS.iter().filter_map(through).reduce(Range::hull))
        .or_else(|| Some(brought(of_variable("micronautVersion")?, MICRONAUT)));
    let of_users = USERS.iter().filter_map(through).chain(declared(chain, "org.apache.kafka:*")).reduce(Range::hull);
    let own = declared(chain, artifact).map(|own| match of_users {
        // Gradle takes the highest version that anything asks for, unless a rule in the script prevents that.
        Some(other) if artifact == CLIENTS && !is_maven && !has_boot => Range { most: own.most.max(other.most), ..own },
        _ => own,
    });
    let mut packages = chain.iter().flat_map(|manifest| &manifest.packages);
    let unknown = || packages.find_map(|package| Library::named(Ecosystem::Jvm, &package.name)).map(|_| Range::ANY);
    declared(locks, artifact).or(own).or(platform).or(of_users).or_else(unknown)
}

/// The version of Spring Cloud Stream's binder for Kafka.
pub(super) fn binder(chain: &Chain, locks: &Chain) -> Option<Range> {
    let own = "*:spring-cloud-stream-binder-kafka *:spring-cloud-starter-stream-kafka";
    let train = "*:spring-cloud-dependencies *:spring-cloud-starter-parent";
    let exact = declared(locks, own).or_else(|| declared(chain, own));
    exact
        .or_else(|| declared(chain, "*:spring-cloud-stream-dependencies"))
        .or_else(|| versions(chain, train).iter().map(|version| of_train(version)).reduce(Range::hull))
        .or_else(|| (!binders(chain).is_empty()).then_some(Range::ANY))
}

/// Before 2020, the trains had names.
fn of_train(version: &str) -> Range {
    let version = version.to_ascii_lowercase();
    let is_late = version.strip_prefix("hoxton.sr").is_some_and(|number| number.parse().is_ok_and(|n: u32| n >= 8));
    let is_named = is_among(&version, "dalston.* edgware.* finchley.* greenwich.* hoxton.*");
    let year = if is_late { "2020" } else { "2019" };
    brought(Range::parse(if is_named { year } else { &version }), TRAINS)
}

pub(super) fn binders(chain: &Chain) -> Vec<String> {
    let is_binder = |name: &str| {
        ["stream-binder", "starter-stream-", "starter-bus-"].iter().any(|part| name.contains(part))
            && !name.contains("test")
    };
    let of = |manifest: &Rc<Manifest>| -> Vec<String> {
        let own = manifest.packages.iter().filter(|package| package.role == Role::Direct && is_binder(&package.name));
        own.map(|package| package.name.clone()).collect()
    };
    chain.iter().map(of).find(|names| !names.is_empty()).unwrap_or_default()
}

fn brought(product: Range, table: Brings) -> Range {
    let least = product.rows(table).first().map_or(FIRST, |row| row.1);
    Range { least, most: table.iter().find(|(since, _)| *since > product.most).map_or(LAST, |row| before(row.1)) }
}

fn declared(chain: &Chain, names: &str) -> Option<Range> {
    versions(chain, names).iter().map(|version| range(version)).reduce(Range::hull)
}

/// Confluent's builds of Kafka have the version of its platform.
fn range(version: &str) -> Range {
    if is_among(version, "*-ccs *-ce") { brought(Range::parse(version), CONFLUENT) } else { Range::parse(version) }
}

/// The versions of these artifacts in the nearest manifest that gives any.
fn versions(chain: &Chain, names: &str) -> Vec<String> {
    let of = |manifest: &Rc<Manifest>| -> Vec<String> {
        let with_version = manifest.packages.iter().filter(|package| !package.version.is_empty());
        let named = with_version.filter(|package| is_among(&expand(chain, &package.name), names));
        named.map(|package| expand(chain, &package.version)).collect()
    };
    chain.iter().map(of).find(|versions| !versions.is_empty()).unwrap_or_default()
}

fn variable<'a>(chain: &'a Chain, name: &str) -> Option<&'a str> {
    chain.iter().find_map(|manifest| manifest.variables.get(name)).map(String::as_str)
}

/// Replaces `$a`, `${a}`, `${Versions.a}` and `${property("a")}`, up to the first variable that is not known.
fn expand(chain: &Chain, text: &str) -> String {
    const LONGEST: usize = 256;
    let mut text: String = text.chars().take(LONGEST).collect();
    // Variables can form a cycle.
    for _ in 0..8 {
        let Some((start, rest)) = text.split_once('$') else { break };
        let braced = rest.strip_prefix('{').and_then(|inner| inner.split_once('}'));
        let (name, end) = braced.unwrap_or_else(|| rest.split_at(rest.find([':', '-', '@']).unwrap_or(rest.len())));
        let name = name.split(['"', '\'']).nth(1).unwrap_or(name).trim_end_matches("()").trim_end_matches(".get");
        let field = || name.rsplit('.').next().filter(|last| *last != "version").and_then(|last| variable(chain, last));
        let Some(value) = variable(chain, name).or_else(field).filter(|value| value.len() < LONGEST) else { break };
        text = format!("{start}{value}{end}");
    }
    text
}
