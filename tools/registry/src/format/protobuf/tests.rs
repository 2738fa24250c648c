//! Tests of Protobuf schemas.

use bellwether_env::sim::Rng;
use prost_reflect::prost::Message;
use prost_reflect::prost_types::FileDescriptorProto;

use super::*;

const PROTO2: &str = r#"syntax = "proto2";
package shop;

import "google/protobuf/descriptor.proto";

option java_package = "é\n\"";

extend google.protobuf.ExtensionRangeOptions {
  repeated Order sample = 5000;
}

message Order {
  reserved 8, 10 to 12;
  reserved "old";
  extensions 99 to 99 [(shop.sample) = { id: "" }];
  extensions 100 to max [(shop.sample) = { Line: { price: 1e30 }, id: "a", [shop.Order.note]: -1 }];
  required bytes id = 2 [default = "\000\377\\400", json_name = "ID"];
  repeated group Line = 1 {
    optional float price = 1 [default = -inf];
  }
  optional State state = 3 [default = NEW, deprecated = true];
  extend Order {
    optional sint32 note = 100;
  }
}

enum State {
  option allow_alias = true;
  reserved -5 to -2, 9 to max;
  OPEN = 1;
  NEW = 1 [deprecated = true];
}

service Shop {
  rpc Order(stream shop.Order) returns (shop.Order.Line);
  rpc Watch(shop.Order) returns (stream shop.Order) {
    option deprecated = true;
  }
}
"#;

const PROTO3: &str = r#"syntax = "proto3";

import public "google/type/money.proto";
import "confluent/meta.proto";
import "confluent/types/decimal.proto";

message A {
  optional string name = 1 [(confluent.field_meta) = { params: { key: "a", value: "1" }, params: { key: "b", value: "" } }];
  message A {
    .A outer = 1;
  }
  map<int32, google.type.Money> unit_prices = 2;
  oneof amount {
    confluent.type.Decimal exact = 4;
    .float rough = 3;
  }
  message B {
    repeated float values = 1;
    google.type.Money price = 2;
  }
}

message float {
}
"#;

fn schema(text: &str) -> Schema {
    Schema::parse(text, &[]).unwrap()
}

fn proto3(body: &str) -> String {
    format!("syntax = 'proto3'; {body}")
}

fn descriptor(schema: &Schema) -> FileDescriptorProto {
    FileDescriptorProto::decode(BASE64_STANDARD.decode(schema.serialized()).unwrap().as_slice()).unwrap()
}

fn with_imports(text: &str, files: &[(String, String)]) -> Result<Schema, String> {
    Schema::parse(text, &files.iter().map(|(name, text)| Import { name, text }).collect::<Vec<_>>())
}

fn repeat(count: usize, part: impl Fn(usize) -> String) -> String {
    (1..=count).map(part).collect()
}

#[track_caller]
fn refused(text: &str, reason: &str) {
    let error = Schema::parse(text, &[]).err().expect(reason);
    assert!(error.contains(reason), "{error} lacks {reason}");
}

#[test]
fn text_and_descriptor_have_one_identity() {
    for text in [PROTO2, PROTO3] {
        let parsed = schema(&text.replace('\n', " // A comment.\n\t"));
        assert_eq!(parsed.text(), text);
        assert_eq!(schema(&parsed.serialized()).text(), text);
    }
    let entry = "message MEntry { option map_entry = true; string key = 1; bool value = 2; }";
    let spelled_out = schema(&proto3(&format!("message A {{ repeated MEntry m = 1; {entry} }}")));
    assert_eq!(spelled_out.text(), schema(&proto3("message A { map<string, bool> m = 1; }")).text());
}

#[test]
fn normalizing_sorts_and_qualifies_but_moves_no_message() {
    let [one, other] = [("a = 1", "b = 2"), ("b = 2", "a = 1")].map(|(first, second)| {
        schema(&proto3(&format!("message A {{ map<bool, B> {first}; message B {{}} map<bool, A.B> {second}; }}")))
    });
    assert_ne!(one.text(), other.text());
    assert_eq!(one.normalized(), other.normalized());
    assert!(one.normalized().contains("map<bool, .A.B> a"));
    assert_eq!(descriptor(&schema(&other.normalized())).message_type[0].nested_type[1].name(), "B");
}

#[test]
fn all_built_in_types_can_be_imported() {
    let files = "calendar_period color date datetime dayofweek decimal expr fraction interval latlng localized_text \
        money month phone_number postal_address quaternion timeofday";
    let imports: String = files.split(' ').map(|file| format!("import 'google/type/{file}.proto';")).collect();
    let body = "message A { google.type.Month m = 1; google.type.PostalAddress p = 2; confluent.type.Variant v = 3; }";
    let parsed = schema(&proto3(&format!("{imports} import 'confluent/type/variant.proto'; {body}")));
    let json = parsed.decode(b"\0\x08\x0c\x12\x03\x52\x01x").unwrap();
    assert_eq!(json.to_string(), r#"{"m":"DECEMBER","p":{"recipients":["x"]}}"#);
}

#[test]
fn invalid_text_is_refused_with_its_reason() {
    for (text, reason) in [
        (" ", "empty"),
        ("nonsense", "neither"),
        ("\nmessage {", "line 2:9"),
        ("message A {\n optional B b = 1; }", "line 2:11: name 'B'"),
        ("/* x */ edition = '2023';", "editions"),
        ("import 'Cargo.toml';", "no reference"),
        ("import public 'default';", "imports itself"),
        ("message A { option map_entry = true; }", "map entry"),
        ("message A { option message_set_wire_format = true; }", "message_set_wire_format"),
        ("message A { reserved 1 to 5, 5; }", "overlap"),
        ("message A { reserved 'a'; optional bool a = 1; }", "reserved"),
        ("message A { extensions 1; } extend A { optional bool a = 1; optional A b = 1; }", "two extensions"),
        ("package google.protobuf; option a = 1; message FileOptions { optional int32 a = 1; }", "differs"),
    ] {
        refused(text, reason);
    }
}

#[test]
fn invalid_descriptors_are_refused_with_their_reason() {
    let check = |change: fn(&mut FileDescriptorProto), reason| {
        let mut file = descriptor(&schema(PROTO2));
        change(&mut file);
        refused(&BASE64_STANDARD.encode(file.encode_to_vec()), reason);
    };
    check(|file| file.syntax = Some("editions".into()), "editions are not supported");
    check(|file| file.syntax = Some("proto4".into()), "unknown syntax");
    check(|file| file.service[0].name = Some("A {} service B".into()), "not a valid name");
    check(|file| file.message_type[0].field[0].default_value = Some(r"\777".into()), "invalid bytes");
    check(|file| file.message_type[0].field[1].type_name = Some(".shop.Order".into()), "its own message");
}

#[test]
fn limits_are_refused_by_name() {
    let nested = |depth| "message A {".repeat(depth) + "map<bool, A> m = 1;" + &"}".repeat(depth);
    schema(&schema(&nested(31)).serialized());
    refused(&nested(10_000), "nested messages");
    let option = "import 'google/protobuf/descriptor.proto'; message A { optional A a = 1; optional string s = 2; } \
        extend google.protobuf.FileOptions { optional A o = 5000; } option (o)";
    let value = |depth| format!("{option} = {{ {} {} }};", "s: '\\'>' a <".repeat(depth), ">".repeat(depth));
    schema(&value(30));
    refused(&value(10_000), "nesting in an option");
    refused(&format!("{option}{} = {{}};", ".a".repeat(10_000)), "nesting in an option");
    refused(&format!("package a{};", ".a".repeat(300)), "bytes in a name");
    refused(&format!("extend a{} {{}}", " . a".repeat(300)), "bytes in a name");
    let (name, items) = ("n".repeat(500), "1,".repeat(3_000));
    let list = option.replace("optional string s", &format!("repeated int32 {name}"));
    refused(&format!("{list} = {{ {name}: [{items} 1] }};"), "bytes as .proto text");
    let numbers = repeat(1_000, |n| format!("{n},"));
    refused(&format!("message A {{ optional string a = 1 [default = '{numbers}']; }}"), "bytes in a default");
    refused(&format!("message A {{ oneof o {{ {} }} }}", repeat(1_001, |n| format!("A a{n} = {n};"))), "in a oneof");
    refused(&format!("message A {{ reserved {numbers} 2000; }}"), "1000 ranges");
    refused(&format!("message A {{ extensions {numbers} 2000 [a = '{numbers}']; }}"), "options on extension ranges");
}

#[test]
fn an_option_that_grows_past_the_limit_of_the_decoder_is_refused() {
    let mut encoded = schema(
        "import 'google/protobuf/descriptor.proto'; message A { optional A a = 1; map<bool, A> m = 2; } \
         extend google.protobuf.FileOptions { optional A o = 5000; }",
    )
    .linked
    .encode();
    // The innermost map entry is empty. It gains a value, and so a level, when prost-reflect encodes it again.
    encoded.extend([2].into_iter().chain([1; 99]).chain([5000, 8]).fold(Vec::new(), |inner, number| {
        let mut outer = Vec::new();
        prost_reflect::prost::encoding::bytes::encode(number, &inner, &mut outer);
        outer
    }));
    refused(&BASE64_STANDARD.encode(encoded), "recursion limit");
}

#[test]
fn long_chains_of_imports_are_followed() {
    let chain = |length, kind: &str, last: &str| {
        let link = |n| format!("import {kind} '{}'; message M{n} {{ optional M{0} next = 1; }}", n - 1);
        let first = ("0".to_owned(), format!("message M0 {{ optional {last} value = 1; }}"));
        let files: Vec<_> = [first].into_iter().chain((1..length).map(|n| (n.to_string(), link(n)))).collect();
        with_imports(&(link(length) + if kind.is_empty() { "" } else { "message A { optional M0 m = 1; }" }), &files)
    };
    let problems = chain(1_000, "", "bool").unwrap().incompatibilities(&chain(1_000, "", "string").unwrap());
    assert_eq!(problems, ["M0.value: the reader has bool, but the writer has string"]);
    assert_eq!(descriptor(&chain(20, "public", "bool").unwrap()).dependency, ["19"]);
    let cycle = [("a".into(), "import 'b';".into()), ("b".into(), "import 'a';".into())];
    assert_eq!(with_imports("import 'a';", &cycle).err().unwrap(), "\"a\" imports itself");
}

#[test]
fn changes_are_compared_by_number_and_encoding() {
    let both = "oneof o { bool a = 1; bool b = 2; }";
    for (writer, reader, problem) in [
        ("optional int32 a = 1;", "optional uint64 b = 1; optional bool c = 2;", ""),
        ("optional E a = 1; enum E { X = 0; }", "optional int32 a = 1;", ""),
        ("optional string a = 1;", "repeated bytes a = 1;", ""),
        ("map<string, A> a = 1;", "map<string, A> b = 1;", ""),
        ("optional bool a = 1;", both, ""),
        (both, "oneof p { bool a = 1; bool b = 2; }", ""),
        ("optional int32 a = 1;", "optional sint32 a = 1;", "A.a: the reader has sint32, but the writer has int32"),
        ("optional float a = 1;", "optional fixed32 a = 1;", "has float"),
        ("repeated int32 a = 1;", "optional int32 a = 1;", "has repeated int32"),
        ("map<string, A> a = 1;", "map<string, bool> a = 1;", "A.AEntry.value"),
        ("optional group G = 1 {}", "optional G g = 1; message G {}", "has group A.G"),
        ("extensions 1; extend A { optional bool a = 1; }", "optional string a = 1;", "has bool"),
        ("message B {}", "", "A.B: the reader does not define"),
        ("optional bool a = 1;", "required bool a = 1;", "the reader requires"),
        ("required bool a = 1;", "", "the writer requires"),
        ("optional bool a = 1; optional bool b = 2;", both, "both in oneof o"),
        ("oneof o { bool a = 1; } optional bool b = 2;", both, "both in oneof o"),
        (both, "oneof p { bool a = 1; }", "A.b: the reader's oneof p lacks"),
    ] {
        let [read, written] = [reader, writer].map(|body| schema(&format!("message A {{ {body} }}")));
        let found = read.incompatibilities(&written).concat();
        assert!(found.contains(problem) && found.is_empty() == problem.is_empty(), "{writer} to {reader}: {found}");
    }
    assert!(schema("package a;").incompatibilities(&schema("package b;"))[0].starts_with("package:"));
}

#[test]
fn a_field_cannot_become_another_message() {
    let with_field = |path: &str, name: &str| {
        let own = |package, field| proto3(&format!("package {package}; message Date {{ int32 {field} = 1; }}"));
        let files = [("moved".to_owned(), own("moved", "year")), ("other".to_owned(), own("other", "days"))];
        with_imports(&proto3(&format!("import '{path}'; message A {{ map<bool, {name}> a = 1; }}")), &files).unwrap()
    };
    let date = with_field("google/type/date.proto", "google.type.Date");
    assert_eq!(with_field("moved", "moved.Date").incompatibilities(&date), [""; 0]);
    assert_eq!(
        with_field("google/type/timeofday.proto", "google.type.TimeOfDay").incompatibilities(&date),
        ["A.AEntry.value: the reader has google.type.TimeOfDay, but the writer has another message, google.type.Date"]
    );
    assert_eq!(with_field("other", "other.Date").incompatibilities(&date).len(), 1);
    let [text, bytes] = ["google", "confluent"]
        .map(|owner| with_field(&format!("{owner}/type/decimal.proto"), &format!("{owner}.type.Decimal")));
    assert_eq!(bytes.incompatibilities(&text).len(), 1);
}

#[test]
fn connects_options_and_decimals_need_no_import() {
    let body = "message A { confluent.type.Decimal a = 1 [(confluent.field_meta) = { params: [{ key: 'scale', value: '2' }] }]; }";
    for imports in ["", "import 'confluent/type/decimal.proto';"] {
        let text = proto3(&format!("{imports} {body}"));
        let stored = schema(&text).text();
        assert!(stored.contains("confluent.field_meta") && !stored.contains("meta.proto"), "{stored}");
        assert_eq!(schema(&stored).text(), stored);
        with_imports("import 'a'; message B { optional A a = 1; }", &[("a".to_owned(), text)]).unwrap();
    }
    refused(&proto3(&body.replace("field_meta", "unknown")), "confluent.unknown");
}

#[test]
fn records_are_decoded_by_their_message_indexes() {
    let parsed = schema(PROTO3);
    let decode = |data: &[u8]| parsed.decode(data).map_or_else(|error| error, |json| json.to_string());
    let first = decode(b"\0\x0a\x01x\x12\x06\x08\x07\x12\x02\x10\x05\x48\x01");
    assert_eq!(first, r#"{"name":"x","unit_prices":{"7":{"units":5}},"9":"SAE="}"#);
    for with_and_without_map_entries in [[4, 0, 4], [4, 0, 2]] {
        let data = [&with_and_without_map_entries[..], b"\x0a\x08\xcd\xcc\xcc\x3d\0\0\x80\xff"].concat();
        assert_eq!(decode(&data), r#"{"values":[0.1,"-Infinity"]}"#);
    }
    for indexes in [&[][..], &[1], &[2, 4], &[4, 0]] {
        assert!(decode(indexes).contains("indexes"));
    }
    let nested = |depth| [vec![0], (0..depth).fold(vec![8 * 2, 1], |inner, _| inner.encode_to_vec())].concat();
    let recursive = schema("message A { repeated A a = 1; }");
    assert!(recursive.decode(&nested(99)).is_ok());
    assert!(recursive.decode(&nested(5_000)).unwrap_err().contains("recursion limit"));
}

#[test]
fn damaged_schemas_are_refused_or_stable() {
    let (mut rng, mut accepted) = (Rng::new(1), 0);
    for original in [PROTO2, PROTO3].map(schema) {
        let encoded = original.linked.encode();
        for _ in 0..200 {
            let mut damaged = encoded.clone();
            damaged[rng.next() as usize % encoded.len()] ^= 1 << (rng.next() % 7);
            if let Ok(parsed) = Schema::parse(&BASE64_STANDARD.encode(damaged), &[]) {
                assert_eq!(schema(&parsed.normalized()).incompatibilities(&parsed), [""; 0]);
                accepted += 1;
            }
        }
    }
    assert!(accepted > 10, "{accepted}");
}
