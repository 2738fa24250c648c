//! Tests of dependency files, from their text to the defaults that they decide.

use bellwether_model::guarantees::advice::{Advisor, Anomaly, Log, Setup};
use bellwether_model::kafka::Protocol;

use super::*;
use crate::checks::SAFE;
use crate::claim::Claim;
use crate::clients::ACKS;
use crate::settings::Notes;

type Texts<'a> = &'a [(&'a str, &'a str)];

/// Asks about `app/src/file` in a Git repository with these files, of which `linted` is linted.
fn ask<T>(files: Texts<'_>, linted: &str, question: impl Fn(&Dependencies<'_>, &Path) -> T) -> T {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in [(".git/HEAD", ""), ("app/src/file", "")].iter().chain(files) {
        let path = folder.path().join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }
    let repository = Repository::of(&[folder.path().join(linted)]).unwrap();
    question(&Dependencies::of(&repository), &folder.path().join("app/src/file"))
}

/// The default of acks, or `?`.
fn acks_in(library: Library, files: Texts<'_>, linted: &str) -> String {
    match ask(files, linted, |all, file| all.producer_defaults(library, file)) {
        Ok(entries) => entries.iter().find(|entry| entry.key == ACKS).map_or("all".to_owned(), Entry::word),
        Err(_) => "?".to_owned(),
    }
}

/// With the first version in place of `@V`, acks must be `old`. With the second, it must be `all`.
#[track_caller]
fn decides(library: Library, versions: [&str; 2], old: &str, files: Texts<'_>) {
    for (version, expected) in versions.into_iter().zip([old, "all"]) {
        let texts: Vec<String> = files.iter().map(|(_, text)| text.replace("@V", version)).collect();
        let files: Vec<_> = files.iter().zip(&texts).map(|((name, _), text)| (*name, text.as_str())).collect();
        assert_eq!(acks_in(library, &files, ""), expected, "{files:?}");
    }
}

fn element(tag: &str, coordinates: &str) -> String {
    let fields = ["groupId", "artifactId", "version", "scope"].into_iter().zip(coordinates.split(':'));
    let fields: Vec<_> = fields.map(|(name, text)| format!("<{name}>{text}</{name}>")).collect();
    format!("<{tag}>{}</{tag}>", fields.join("\n"))
}

fn needs(coordinates: &str) -> String {
    format!("<dependencies>{}</dependencies>", element("dependency", coordinates))
}

fn manages(coordinates: &str) -> String {
    format!("<dependencyManagement>{}</dependencyManagement>", needs(coordinates))
}

fn pom(id: &str, parts: &[&str]) -> String {
    format!("<?xml version=\"1.0\"?><project a=\"b\"><artifactId>{id}</artifactId>{}</project>", parts.concat())
}

#[test]
fn a_range_decides_only_if_it_lies_on_one_side() {
    for (expected, texts) in [
        (Some(true), "2.8.1;==2.*;^2.0.2;~=2.0;~2.1;>= 2, < 3;(>=2.0,<3.0);[2.0,3.0);2.+;v0.9.0.1;1.x || 2.x;<=2.9"),
        (Some(false), "3;>=3;^3.0.0;[3.0,);[3.1];3.0.0.RELEASE;>3.1,!=3.2"),
        (None, ";*;>=2;<=3;[2.0,3.0];2 || 3;latest.release;${a};2abc01f;2.0 - 4.0;>4,<2;99999999999.1;<4;é"),
    ] {
        texts.split(';').for_each(|text| assert_eq!(Range::parse(text).is_before([3, 0, 0]), expected, "{text}"));
    }
}

#[test]
fn pythons_files_name_the_version() {
    let open = ("app/pyproject.toml", "[project]\ndependencies = ['kafka-python>=2']");
    let cases: [Texts<'_>; 12] = [
        &[("requirements.txt", "Kafka_Python[lz4]==@V ; python_version > '3' # 1.0\n# kafka-python==9")],
        &[("requirements/base.txt", "kafka-python==@V \\\n --hash=1"), ("requirements/dev.txt", "kafka-python==9")],
        &[("pyproject.toml", "[project]\nkeywords = [\n'kafka']\ndependencies = [\n \"kafka-python~=@V\",\n]")],
        &[("pyproject.toml", "[tool.poetry.dependencies]\nkafka-python = { extras = ['a'], version = '^@V' }")],
        &[("Pipfile", "[packages]\nkafka-python = \"==@V\"\n[dev-packages]\nkafka-python = \"==9\"")],
        &[("setup.py", "setup(name='a', keywords=['kafka'], install_requires=['b', 'kafka-python==@V'])")],
        &[("setup.cfg", "[options]\ninstall_requires =\n  a>=1\n  kafka-python==@V")],
        &[
            open,
            (
                "uv.lock",
                "[[package]]\nname = \"kafka-python\"\nversion = \"@V\"\n[[package]]\nname = 'b'\nversion = '9'",
            ),
        ],
        &[open, ("app/Pipfile.lock", "{\n\"kafka-python\": {\n\"hashes\": [\n],\n\"version\": \"==@V\"\n}}")],
        &[open, ("app/requirements.txt", "kafka-python==@V")],
        &[
            ("app/requirements.txt", "kafka-python==@V"),
            ("poetry.lock", "[[package]]\nname = 'kafka-python'\nversion = '9'"),
        ],
        &[("a/requirements.txt", "kafka-python==@V"), ("b/requirements.txt", "kafka-python~=@V")],
    ];
    for files in cases {
        decides(Library::KafkaPython, ["2.3.0", "3.0.0"], "1", files);
    }
    let two = [("a/requirements.txt", "kafka-python==2.0.2"), ("b/requirements.txt", "kafka-python==3.0.0")];
    for files in [&[][..], &[open], &two, &[open, two[1]]] {
        assert_eq!(acks_in(Library::KafkaPython, files, ""), "?", "{files:?}");
    }
    let fork = ("requirements.txt", "kafka-python-ng");
    assert_eq!(acks_in(Library::KafkaPython, &[fork], "app/src"), "1");
    assert_eq!(acks_in(Library::KafkaPython, &[fork, ("app/.git", "")], "app/src"), "?");
}

#[test]
fn a_wrapper_of_an_old_librdkafka_is_not_decided() {
    for lock in [
        ("package-lock.json", "{\n\"node_modules/node-rdkafka\": {\n\"version\": \"@V\"\n}}"),
        ("yarn.lock", "node-rdkafka@^2.3.0, node-rdkafka@^2.4.0:\n  version \"@V\""),
        ("yarn.lock", "\"node-rdkafka@npm:^2.3.0\":\n  version: @V"),
        ("pnpm-lock.yaml", "packages:\n  /node-rdkafka@@V:\n    dev: false"),
    ] {
        let files = [("app/package.json", r#"{"dependencies": {"node-rdkafka": "^2.3.0"}}"#), lock];
        decides(Library::NodeRdkafka, ["2.7.0", "2.7.1"], "?", &files);
    }
    let go = ("go.mod", "require (\n\tgithub.com/confluentinc/confluent-kafka-go v@V // indirect\n)");
    decides(Library::ConfluentGo, ["0.11.6", "1.0.0"], "?", &[go]);
}

#[test]
fn maven_takes_the_version_from_properties_parents_and_platforms() {
    let check = |versions, files: Texts<'_>| decides(Library::KafkaClients, versions, "1", files);
    let (kafka, property) = (["2.8.2", "3.0.0"], "<properties><kafka.version>@V</kafka.version></properties>");
    let base = pom("base", &[property, &manages("org.apache.kafka:kafka-clients:${kafka.version}")]);
    let comment = format!("<!-- {} -->", needs("org.apache.kafka:kafka-clients:9"));
    let child = pom("app", &[&element("parent", "a:base:1"), &comment, &needs(jvm::CLIENTS)]);
    check(kafka, &[("pom.xml", &base), ("app/pom.xml", &child)]);
    check(kafka, &[("build/base/pom.xml", &base), ("app/pom.xml", &child)]);
    let boot = |version| element("parent", &format!("org.springframework.boot:spring-boot-starter-parent:{version}"));
    let unused = "<properties><kafka.version>9</kafka.version></properties>";
    for (versions, text) in [
        (kafka, boot("2.5.0") + property),
        (["2.5.15", "2.6.0"], boot("@V") + &needs("org.apache.kafka:kafka-clients:9:test")),
        (["2.5.15", "2.6.0"], manages("org.springframework.boot:spring-boot-dependencies:@V") + unused),
        (["2.5.0.Final", "2.6.0.Final"], manages("${group}:quarkus-bom:@V")),
        (["2.7.14", "2.8.0"], needs("org.springframework.kafka:spring-kafka:@V")),
        (["6.2.1-ccs", "7.0.1-ce"], needs("org.apache.kafka:kafka-clients:@V")),
    ] {
        check(versions, &[("pom.xml", &pom("app", &[&text]))]);
    }
    // The project above is not its parent, and the other is its own parent.
    let other = pom("other", &[&needs("org.apache.kafka:kafka-clients:3.9.0")]);
    let cycle = pom("base", &[&element("parent", "a:base:1")]);
    let files = [("pom.xml", &*other), ("app/pom.xml", &child), ("base/pom.xml", &cycle)];
    assert_eq!(acks_in(Library::KafkaClients, &files, ""), "?");
}

#[test]
fn gradle_sbt_and_bazel_take_the_version_from_variables_catalogs_and_locks() {
    let shared = [
        ("gradle.properties", "inFile = @V"),
        ("gradle/libs.versions.toml", "[versions]\nin-catalog = \"@V\""),
        ("buildSrc/src/main/kotlin/Versions.kt", "object Versions {\n const val inCode: String = \"@V\"\n}"),
    ];
    for file in [
        ("app/build.gradle", "compile group: 'org.apache.kafka', name:'kafka-clients', version: inFile"),
        ("app/build.gradle", "ext.v = '@V'\napi 'org.apache.kafka:kafka-streams:' + v\n/*\nv = '9'\n*/ // v = '9'"),
        ("app/build.gradle", "api \"org.apache.kafka:kafka_2.13:$inFile\"\ntestApi(\n'org.apache.kafka:a:9')"),
        ("app/build.gradle", "id 'org.springframework.boot' version '2.5.0'\next['kafka.version'] = '@V'"),
        ("app/build.gradle", "api('org.apache.kafka:kafka-clients') {\n version {\n strictly '@V'\n}}"),
        ("app/build.gradle.kts", r#"api("org.apache.kafka:kafka-clients:${property("inFile")}")"#),
        ("app/build.gradle.kts", r#"api("org.apache.kafka:kafka-clients:${libs.versions.in.catalog.get()}")"#),
        ("app/build.gradle.kts", r#"api("org.apache.kafka", "kafka-clients", Versions.inCode)"#),
        ("gradle/b.toml", "[libraries]\na = { module = 'org.apache.kafka:kafka-clients', version.ref = 'in-catalog' }"),
        ("app/gradle.lockfile", "org.apache.kafka:kafka-clients:@V=runtimeClasspath,testRuntimeClasspath"),
        ("build.sbt", r#"libraryDependencies += "org.apache.kafka" % "kafka-clients" % "@V""#),
        ("jars.bzl", "\"org.apache.kafka:kafka-clients:@V\",\n\"org.apache.kafka:kafka-clients:jar:test:9\","),
    ] {
        decides(Library::KafkaClients, ["2.8.2", "3.0.0"], "1", &[&shared[..], &[file]].concat());
    }
    for start in
        ["", "v = \"$v$v\"", "v = '2.8.0'\nv = '3.9.0'", "v = '2.8.0'\napi 'org.apache.kafka:kafka-streams:3.9.0'"]
    {
        let text = format!("{start}\napi \"org.apache.kafka:kafka-clients:$v\"");
        assert_eq!(acks_in(Library::KafkaClients, &[("build.gradle", &text)], ""), "?", "{start}");
    }
}

#[test]
fn a_version_in_a_pom_may_have_a_comment_or_be_cdata() {
    for version in ["@V<!-- pinned -->", "<!-- pinned -->@V", "<![CDATA[@V]]>"] {
        let text = pom("app", &[&needs(&format!("org.apache.kafka:kafka-clients:{version}"))]);
        decides(Library::KafkaClients, ["2.8.2", "3.0.0"], "1", &[("pom.xml", &text)]);
    }
}

#[test]
fn a_pom_may_have_what_only_maven_accepts() {
    let base = pom("base", &[&manages("org.apache.kafka:kafka-clients:@V")]);
    let child = pom("app", &["<parent/>", "<compilerArguments><Xlint:all/></compilerArguments>", &needs(jvm::CLIENTS)]);
    decides(Library::KafkaClients, ["2.8.2", "3.0.0"], "1", &[("pom.xml", &base), ("app/pom.xml", &child)]);
}

#[test]
fn a_catalog_has_several_notations() {
    for text in [
        "[libraries]\na = 'org.apache.kafka:kafka-clients:@V'\na-test = 'org.apache.kafka:kafka-clients:9'",
        "[libraries.a]\ngroup = 'org.apache.kafka'\nname = 'kafka-clients'\nversion = '@V'",
        "[libraries]\na = { module = 'org.apache.kafka:kafka-clients', version = { strictly = '@V', prefer = '9' } }",
    ] {
        decides(Library::KafkaClients, ["2.8.2", "3.0.0"], "1", &[("gradle/libs.versions.toml", text)]);
    }
    for plugin in ["'org.springframework.boot:@V'", "{ id = 'org.springframework.boot', version = '@V' }"] {
        let text = format!("[plugins]\nboot = {plugin}");
        decides(Library::KafkaClients, ["2.5.15", "2.6.0"], "1", &[("gradle/libs.versions.toml", &text)]);
    }
}

#[test]
fn poetry_has_groups_and_lists_of_constraints() {
    for text in [
        "[tool.poetry.group.a.dependencies]\nkafka-python = '@V'\n[tool.poetry.group.dev.dependencies]\nkafka-python = '9'",
        "[tool.poetry.dependencies]\nkafka-python = [\n{ version = '@V', python = '<3.12' },\n{ version = '^@V' }]",
    ] {
        decides(Library::KafkaPython, ["2.3.0", "3.0.0"], "1", &[("pyproject.toml", text)]);
    }
}

#[test]
fn no_other_project_stands_in_for_a_malformed_file() {
    let new = pom("other", &[&needs("org.apache.kafka:kafka-clients:3.9.0")]);
    let files = [("pom.xml", &*new), ("app/pom.xml", "<project><parent></project>")];
    assert_eq!(acks_in(Library::KafkaClients, &files, ""), "?");
    let template = "[project]\nname = {{ name }}\ndependencies = ['kafka-python==2.0.2']";
    let files = [("requirements.txt", "kafka-python==3.0.0"), ("app/pyproject.toml", template)];
    assert_eq!(acks_in(Library::KafkaPython, &files, ""), "?");
}

#[test]
fn a_malformed_file_is_unread_if_it_may_name_a_library() {
    let unread_lines =
        |text| ask(&[("Cargo.toml", text)], "", |all, _| Vec::from_iter(all.unread().iter().map(|one| one.place.line)));
    assert_eq!(unread_lines("[dependencies]\nrdkafka = {{ version }}"), [Some(2)]);
    assert_eq!(unread_lines("[dependencies]\nserde = {{ version }}"), []);
}

#[test]
fn streams_and_the_binder_have_versions_of_their_own() {
    for (version, expected) in [("2.8.2", Some(1)), ("3.0.0", Some(0)), ("+", None)] {
        let text = format!("api 'org.apache.kafka:kafka-streams:{version}'\napi '{}:3.9.0'", jvm::CLIENTS);
        let defaults = ask(&[("build.gradle", &text)], "", |all, file| all.streams_defaults(file));
        assert_eq!(defaults.ok().map(|entries| entries.len()), expected, "{version}");
    }
    for (train, one_replica, all_acks) in [
        ("Hoxton.SR7", Some(true), Some(false)),
        ("Hoxton.SR12", Some(false), Some(false)),
        ("2025.1.1", Some(false), Some(false)),
        ("2025.1.2", Some(false), Some(true)),
        ("$other", None, None),
    ] {
        let text =
            format!("set('v', '{train}')\nmavenBom \"a:spring-cloud-dependencies:$v\"\napi 'a:b-stream-binder-c'");
        ask(&[("build.gradle", &text)], "", |all, file| {
            assert_eq!(
                (all.binder_creates_one_replica(file), all.binder_requires_all_acks(file)),
                (one_replica, all_acks)
            );
            assert_eq!(all.binders(file), ["a:b-stream-binder-c"]);
        });
    }
}

#[test]
fn only_direct_dependencies_of_the_product_are_listed() {
    let maven = pom("a", &[&manages("org.apache.kafka:kafka-clients:3"), &needs("org.apache.camel:camel-kafka")]);
    for (name, text, expected) in [
        ("pom.xml", &*maven, "Java org.apache.camel:camel-kafka 4"),
        (
            "go.mod",
            "require github.com/lovoo/goka v1\nrequire github.com/IBM/sarama v1 // indirect",
            "Go github.com/lovoo/goka 1",
        ),
        (
            "package.json",
            "{\"devDependencies\": {\"kafkajs\": \"2\"},\n\"dependencies\": {\"sinek\": \"1\"}}",
            "JavaScript sinek 2",
        ),
        (
            "Cargo.toml",
            "[features]\nkafka = []\n[dependencies.rdkafka]\n[dev-dependencies]\nrskafka = '1'",
            "Rust rdkafka 3",
        ),
        ("Gemfile", "group :test do\n gem 'rdkafka'\nend\n# racecar\ngem 'karafka'", "Ruby karafka 5"),
        ("a.csproj", "<!--\nKafkaFlow -->\n<PackageReference Include=\"Confluent.Kafka\" />", ".NET Confluent.Kafka 3"),
        ("mix.exs", "{:kaffe, only: :test},\n{:brod, \"~> 3\"}", "Elixir brod 2"),
        ("composer.json", r#"{"require": {"ext-rdkafka": "*"}}"#, "PHP ext-rdkafka 1"),
        ("CMakeLists.txt", "find_package(RdKafka)\nlink(RdKafka::rdkafka)", "C or C++ RdKafka 1"),
    ] {
        ask(&[(&format!("app/{name}"), text), ("go.mod", "")], "", |all, file| {
            let shown = |one: &Dependency| format!("{} {} {}", one.language, one.name, one.place.line.unwrap());
            assert_eq!(all.all().iter().map(shown).collect::<Vec<_>>(), [expected]);
            assert_eq!(all.all()[0].library, Library::Other);
            assert_eq!(all.root_of(file).join("src/file"), file);
        });
    }
}

#[test]
fn old_defaults_give_way_to_idempotence_and_repairs_exist_in_the_library() {
    let mut advisor = Advisor::with_all_records();
    // The repairs for a lost and for a repeated record.
    for (library, version, settings, expected) in [
        (Library::KafkaClients, "2.8.2", "", "acks=all; acks=all enable.idempotence=true"),
        (Library::KafkaClients, "2.8.2", "transactional.id=a", "; "),
        (Library::KafkaClients, "2.0.1", "enable.idempotence=true", "; "),
        (Library::KafkaClients, "3.1.0", "", "; enable.idempotence=true"),
        (Library::KafkaPython, "2.0.2", "retries=3 enable_idempotence=True", "acks=all; "),
        (Library::KafkaPython, "2.2.0", "enable_idempotence=True", "; "),
        (Library::Aiokafka, "", "", "acks=all; acks=all enable_idempotence=true"),
        (Library::Aiokafka, "", "transactional_id=a", "; "),
        (Library::KafkaGo, "", "", "RequiredAcks=RequireAll; "),
        (Library::KafkaGo, "", "RequiredAcks=kafka.RequireAll", "; "),
    ] {
        let (client, mut entries) = (library.client(), library.producer_defaults(|| Range::parse(version)).unwrap());
        let own = settings.split(' ').filter_map(|setting| setting.split_once('='));
        entries.extend(own.map(|(key, value)| Entry::at(&Place::of_file("a"), key, value)));
        let setup = Setup { producer: client.producer(entries, &mut Notes::default()).unwrap(), ..SAFE };
        assert_eq!(client.refusal(&setup.producer), None);
        let repairs = [Anomaly::Lost(Log::Topic), Anomaly::Repeated].map(|anomaly| {
            let remedy = Claim { client, setup, anomaly }.answer(&mut advisor, Protocol::Design).remedy;
            Vec::from_iter(remedy.into_iter().flatten().map(|change| client.describe(change))).join(" ")
        });
        assert_eq!(repairs.join("; "), expected, "{library:?} {version} {settings}");
    }
}
