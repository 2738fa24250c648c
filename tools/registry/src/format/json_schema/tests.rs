//! Tests of parsing and comparing. Schemas are written with single quotes.

use super::*;

fn parse(text: &str) -> Result<Schema, String> {
    Schema::parse(&text.replace('\'', "\""), &[])
}

fn problems(reader: &str, writer: &str) -> String {
    parse(reader).unwrap().incompatibilities(&parse(writer).unwrap()).join("\n")
}

/// Each line has two schemas, and between them `<` (only the right reads the left), `=` (both ways) or `!` (neither).
fn assert_relations(lines: &str) {
    for line in lines.lines() {
        let [left, relation, right] = line.split_whitespace().collect::<Vec<_>>()[..] else { panic!("{line}") };
        let found = [problems(right, left), problems(left, right)];
        assert_eq!([found[0].is_empty(), found[1].is_empty()], [relation != "!", relation == "="], "{line}: {found:?}");
    }
}

#[test]
fn types_values_and_bounds_may_widen() {
    assert_relations(
        r"false < {'type':'null'}
        true = {'title':'t','format':'date','x-own':{'type':1},'minLength':0}
        {'type':'integer'} < {'type':['number','null']}
        {'type':'boolean'} = {'enum':[true,false]}
        {'const':{'a':1.0,'b':2}} < {'enum':[{'b':2,'a':1},3]}
        {'enum':['é1',4]} < {'maxLength':2,'pattern':'^\\W\\d$','multipleOf':2}
        {'const':'١'} ! {'pattern':'\\d'}
        {'pattern':'a'} ! {'pattern':'b'}
        {'exclusiveMinimum':1} < {'minimum':1}
        {'maximum':1,'exclusiveMaximum':true} = {'exclusiveMaximum':1.0}
        {'maximum':9007199254740992} < {'maximum':9007199254740993}
        {'maximum':99999999999999999999999999999999999998} < {'maximum':99999999999999999999999999999999999999}
        {'minimum':-0.1} < {'minimum':-0.10000000000000000000001}
        {'const':100000000000000000000} = {'const':1e20}
        {'const':100000000000000000000} ! {'const':100000000000000000001}
        {'const':3e60} < {'multipleOf':0.015}
        {'maxItems':1} ! {'maxLength':1}
        {'multipleOf':0.3} < {'multipleOf':0.1}",
    );
}

#[test]
fn objects_and_arrays_follow_their_content_models() {
    assert_relations(
        "{'properties':{'a':{'type':'null'}}} < {'properties':{'b':{}}}
        {'additionalProperties':false} < {'properties':{'a':{'type':'null'}},'additionalProperties':false}
        {'additionalProperties':{'const':1}} = {'properties':{'a':{'const':1}},'unevaluatedProperties':{'const':1}}
        {'patternProperties':{'^a':{'const':1}}} < {'properties':{'ab':{'const':1}}}
        {'patternProperties':{'^a':{}},'additionalProperties':false} < {'patternProperties':{'^b':false}}
        {'patternProperties':{'^a?':{}},'additionalProperties':false} ! {'patternProperties':{'^b':false}}
        {'patternProperties':{'(?=a)':{'maximum':1}}} < {'properties':{'a':{}},'patternProperties':{'(?=a)':{'maximum':2}}}
        {'required':['a','b']} < {'required':['b']}
        {} = {'required':['a'],'properties':{'a':{'default':1}}}
        {'dependencies':{'a':['b','c']}} < {'dependentSchemas':{'a':{'required':['b']}}}
        {'dependencies':{'a':{'maximum':1}}} < {'dependencies':{'a':{'maximum':2}}}
        {'additionalProperties':false} < {'dependentRequired':{'a':['b']}}
        {'propertyNames':{'maxLength':1}} < {'propertyNames':{'type':'string','maxLength':2}}
        {'items':[{}],'additionalItems':false} < {'prefixItems':[{},{'const':1}],'items':false}
        {'items':{'const':1}} < {'items':[{'const':1}]}
        {'additionalItems':{'const':1}} < {}
        {'uniqueItems':true} < {'uniqueItems':false}
        {'contains':{'const':1},'minContains':2} < {'contains':{'type':'number'}}
        {'contains':{'const':1},'maxContains':2} ! {'contains':{'type':'number'},'maxContains':2}",
    );
}

#[test]
fn combinations_are_compared_by_meaning() {
    assert_relations(
        "{'type':['null','string']} = {'oneOf':[{'type':'string'},{'type':'null'}]}
        {'enum':[1,2]} < {'anyOf':[{'const':3},{'const':2},{'const':1}]}
        {'oneOf':[{'required':['a']}]} < {'oneOf':[{'required':['b']},{'required':['a']}]}
        {'allOf':[{'minimum':1},{'maximum':2}]} = {'minimum':1,'maximum':2}
        {'not':{'type':'number'}} < {'not':{'type':'integer'}}
        {'not':{'required':['a'],'properties':{'a':{'default':1}}}} ! {'not':{'required':['b']}}
        {'if':{'minimum':1},'then':{'maximum':2}} < {'if':{'minimum':1},'then':{'maximum':3}}",
    );
}

#[test]
fn any_of_may_become_one_of_only_if_its_branches_exclude_each_other() {
    let tagged = |tag| format!("{{'type':'object','required':['kind'],'properties':{{'kind':{{'const':'{tag}'}}}}}}");
    let closed = "{'type':'object','required':['a'],'properties':{'a':{}},'additionalProperties':false}";
    for (branches, is_compatible) in [
        ("{'required':['email']},{'required':['phone']}", false),
        ("{'type':'integer'},{'type':'number'}", false),
        ("{'enum':[1,2]},{'enum':[2,3]}", false),
        ("{'type':'number','maximum':1},{'type':'number','minimum':1}", false),
        ("{'type':'number','exclusiveMaximum':1},{'type':'number','minimum':1}", true),
        ("{'type':'string'},{'type':'null'}", true),
        ("{'enum':[1,2]},{'enum':[3]}", true),
        (&format!("{},{}", tagged("card"), tagged("cash")), true),
        (&format!("{closed},{{'required':['b']}}"), true),
    ] {
        for place in ["@", "{'items':@}", "{'anyOf':[@,{'type':'boolean'}]}"] {
            let [reader, writer] =
                ["oneOf", "anyOf"].map(|union| place.replace('@', &format!("{{'{union}':[{branches}]}}")));
            assert_eq!(
                problems(&reader, &writer).is_empty(),
                is_compatible,
                "{writer}: {}",
                problems(&reader, &writer)
            );
        }
    }
}

#[test]
fn an_optional_one_of_may_gain_a_branch() {
    let optional = |branches| format!("{{'anyOf':[{{'oneOf':[{branches}]}},{{'type':'null'}}]}}");
    let [a, b] = ["a", "b"].map(|name| format!("{{'type':'object','required':['{name}']}}"));
    assert_eq!(problems(&optional(format!("{a},{b}")), &optional(a)), "");
}

#[test]
fn references_are_followed() {
    assert_relations(
        "{'const':1} = {'$ref':'#/x/a~1b%25/0','x':{'a/b%':[{'const':1}]}}
        {'const':1} = {'$ref':'#a','$defs':{'x':{'$anchor':'a','const':1}}}
        {'const':1} = {'$id':'x://h/a/b','$ref':'../c','$defs':{'x':{'$id':'/c','$ref':'#/y','y':{'const':1}}}}
        {'$ref':'#/x','x':{},'const':1} < {'$schema':'http://json-schema.org/draft-07/schema#','$ref':'#/x','x':{},'const':1}
        {'items':{'$ref':'#'},'maxItems':1} < {'$dynamicAnchor':'a','items':{'$dynamicRef':'#a'},'maxItems':2}",
    );
    let [narrow, wide] = [r#"{"x":{"maximum":1}}"#, r#"{"x":{"maximum":2}}"#]
        .map(|text| Schema::parse(r#"{"$id":"x://h/a","$ref":"b#/x"}"#, &[Import { name: "b", text }]).unwrap());
    assert!(wide.incompatibilities(&narrow).is_empty());
    assert_eq!(
        narrow.incompatibilities(&wide),
        ["b#/x/maximum: the writer allows values beyond the reader's limit of 1"]
    );
}

#[test]
fn a_proof_from_a_false_assumption_is_forgotten() {
    let schema = |limit| {
        format!(
            "{{'items':[{{'anyOf':[{{'$ref':'#/a'}}{}]}},{{'$ref':'#/b'}}],'b':{{'items':{{'$ref':'#/a'}}}},
            'a':{{'items':[{{'$ref':'#/b'}},{{'maximum':{limit}}}]}}}}",
            if limit == 1 { ",{}" } else { "" }
        )
    };
    assert!(problems(&schema(1), &schema(2).replace("anyOf", "allOf")).contains("limit of 1"));
}

#[test]
fn what_cannot_be_compared_is_refused_by_name() {
    for (schema, name) in [
        ("{'allOf':[{'properties':{'N':{}}}],'unevaluatedProperties':false}", "'unevaluatedProperties'"),
        ("{'if':{'const':N},'then':false}", "'if'"),
        ("{'properties':{'a':{}},'patternProperties':{'(?=N)':false}}", "'patternProperties'"),
        (
            "{'$dynamicAnchor':'a','items':{'$dynamicRef':'#a'},'$defs':{'b':{'$id':'b','$dynamicAnchor':'a','const':N}}}",
            "'$dynamicRef'",
        ),
        ("{'anyOf':[{'$ref':'#'},{'const':N}]}", "applies itself"),
    ] {
        let [one, two] = ["1", "2"].map(|n| schema.replace('N', n));
        assert_eq!(problems(&one, &one.replacen('{', "{'title':'t',", 1)), "");
        assert!(problems(&one, &two).contains(name), "{}", problems(&one, &two));
    }
}

#[test]
fn an_invalid_schema_is_refused_with_its_path() {
    for (schema, error) in [
        ("[]", "#: a schema must be"),
        ("{'properties':{'a':{'type':'int'}}}", "#/properties/a/type: "),
        ("{'$defs':{'a':{'minItems':-1}}}", "#/$defs/a/minItems: "),
        ("{'required':[1]}", "#/required: "),
        ("{'multipleOf':0}", "#/multipleOf: "),
        ("{'oneOf':{}}", "#/oneOf: "),
        ("{'$ref':'x://h/a'}", "#/$ref: 'x://h/a' is neither"),
        ("{'$ref':'#'}", "#: the references form a loop"),
    ] {
        assert!(parse(schema).err().unwrap().starts_with(error), "{schema}");
    }
}

#[test]
fn only_normalizing_changes_the_order() {
    let schema = parse("{ 'type': 'null', 'a': 1 }").unwrap();
    assert_eq!([schema.text(), schema.normalized()], [r#"{"type":"null","a":1}"#, r#"{"a":1,"type":"null"}"#]);
    assert_eq!(schema.decode(b" 1"), Ok(1.into()));
    assert!(schema.decode(b"\"\xff\"").is_err());
}

/// Definitions in which `@` refers to the next one. The last is a `maximum`.
fn chain(link: &str, length: usize, maximum: u8) -> String {
    let links: String = (1..=length).map(|next| link.replace('@', &format!("{{'$ref':'#/x/{next}'}}")) + ",").collect();
    format!("{{'$ref':'#/x/0','x':[{links}{{'maximum':{maximum}}}]}}")
}

#[test]
fn deep_schemas_fit_the_stack() {
    assert_eq!(problems(&chain("@", 3000, 2), &chain("@", 3000, 1)), "");
    for link in ["{'properties':{'a':@,'b':@}}", "{'additionalProperties':@}", "{'items':@}", "{'anyOf':[@,@]}"] {
        assert_eq!(problems(&chain(link, 40, 2), &chain(link, 40, 1)), "");
        assert_eq!(problems(&chain(link, 500, 1), &chain(link, 500, 1)), "");
        assert!(problems(&chain(link, 500, 2), &chain(link, 500, 1)).contains("more than 200 nested"));
    }
    parse(&format!("{}true{}", "{'additionalProperties':".repeat(127), "}".repeat(127))).unwrap();
}

#[test]
fn wide_unions_in_any_order_stay_within_the_budget() {
    let union = |first| {
        let mut branches: Vec<_> =
            (first..1500).map(|n| format!("{{'properties':{{'kind':{{'const':{n}}}}}}}")).collect();
        if first == 0 {
            branches.reverse();
        }
        format!("{{'oneOf':[{}]}}", branches.join(","))
    };
    assert_eq!(problems(&union(0), &union(1)), "");
}

#[test]
fn an_expensive_comparison_is_refused() {
    let writer = format!("{{'const':'{}'}}", "a".repeat(500_000));
    assert!(problems("{'pattern':'[ab]{2000}c'}", &writer).contains("too complex"));
}
