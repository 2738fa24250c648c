//! Checks the keywords of a schema, and turns them into rules.

use std::collections::{BTreeMap, VecDeque};
use std::ptr;

use bellwether_trace::IntoMap;

use super::reference::{Resource, Targets, draft_of, is_anchor, join, member, split};
use super::rule::{ABSENT, Graph, Kind, ROOT};
use super::value::{ANY, ARRAY, Bound, INTEGER, NUMBER, OBJECT, STRING, TYPES, Types};
use super::value::{canonical, measure, type_of};
use crate::json::Json;

/// Every relative reference copies its base, so a long base would make the cost quadratic.
const MAX_URI: usize = 2048;

/// The keywords through which other subschemas can evaluate the same properties or items.
const APPLICATORS: &str = "$ref $dynamicRef $recursiveRef allOf anyOf oneOf if dependencies dependentSchemas contains";

/// The documents are the schema and then its imports, each with its name and with sorted members.
pub(super) fn parse(documents: &[(&str, Json)]) -> Result<Graph, String> {
    let mut parser = Parser::default();
    parser.graph.add(ABSENT, "", Kind::Absent, vec![]);
    for (name, json) in documents {
        let resource = Resource { json, uri: join("", split(name).0).into(), draft: None };
        parser.schema(ABSENT, &format!("{name}#"), json, &resource)?;
    }
    while let Some((site, keyword, reference)) = parser.references.pop_front() {
        parser.resolve(&site, keyword, reference)?;
    }
    parser.graph.shorten()?;
    Ok(parser.graph)
}

#[derive(Default)]
struct Parser<'a> {
    graph: Graph,
    targets: Targets<'a>,
    parsed: BTreeMap<*const Json, usize>,
    /// The references that wait until all targets are known, each with its keyword.
    references: VecDeque<(Site<'a>, &'a str, &'a str)>,
    /// For each dynamic anchor, a rule whose children are the schemas that declare it. `$recursiveAnchor` has no name.
    dynamic: BTreeMap<&'a str, usize>,
}

/// A schema that is being parsed.
#[derive(Clone)]
struct Site<'a> {
    id: usize,
    json: &'a Json,
    resource: Resource<'a>,
}

impl<'a> Site<'a> {
    /// The value of a keyword, if it has an effect in the schema's draft.
    fn get(&self, keyword: &str) -> Option<&'a Json> {
        let value = member(self.json, keyword)?;
        let Some(draft) = self.resource.draft else { return Some(value) };
        let applies = match keyword {
            "$ref" | "definitions" => true,
            _ if draft <= 7 && member(self.json, "$ref").is_some() => false,
            "additionalItems" => draft < 2020 || self.get("items").and_then(Json::as_array).is_some(),
            "id" => draft == 4,
            "const" | "contains" | "propertyNames" => draft >= 6,
            "if" | "then" | "else" => draft >= 7,
            "dependentRequired" | "dependentSchemas" | "minContains" | "maxContains" => draft >= 2019,
            "unevaluatedItems" | "unevaluatedProperties" | "$recursiveRef" | "$defs" => draft >= 2019,
            "prefixItems" | "$dynamicRef" => draft >= 2020,
            _ => true,
        };
        applies.then_some(value)
    }
}

impl<'a> Parser<'a> {
    fn schema(&mut self, parent: usize, step: &str, json: &'a Json, resource: &Resource<'a>) -> Result<usize, String> {
        if let Some(id) = self.parsed.get(&ptr::from_ref(json)) {
            return Ok(*id);
        }
        let kind = if *json == Json::Bool(false) { Kind::Type(0) } else { Kind::All };
        let mut site = Site { id: self.graph.add(parent, step, kind, vec![]), json, resource: resource.clone() };
        if !matches!(json, Json::Bool(_) | Json::Object(_)) {
            return Err(format!("{}: a schema must be an object or a boolean", self.graph.path(site.id)));
        }
        self.parsed.insert(json, site.id);
        self.identify(&mut site)?;
        for (keyword, value) in json.as_object().unwrap_or_default() {
            if site.get(keyword).is_some() {
                let kind = assertion(&site, keyword, value).map_err(|form| self.invalid(&site, keyword, form))?;
                kind.into_iter().for_each(|kind| self.add(&site, keyword, kind, vec![]));
            }
        }
        self.properties(&site)?;
        self.items(&site)?;
        self.combinations(&site)?;
        Ok(site.id)
    }

    /// Records the names by which references can reach the schema, and the references that it makes.
    fn identify(&mut self, site: &mut Site<'a>) -> Result<(), String> {
        if let Some(uri) = member(site.json, "$schema").and_then(Json::as_str) {
            site.resource.draft = draft_of(uri);
        }
        let name = ptr::eq(site.json, site.resource.json).then(|| site.resource.uri.clone());
        // Generators put an `$id` beside the `$ref` at the top of a document, in every draft.
        let id = if name.is_some() { member(site.json, "$id") } else { site.get("$id") };
        let (address, fragment) = split(id.or(site.get("id")).and_then(Json::as_str).unwrap_or_default());
        let uri = (!address.is_empty()).then(|| join(&site.resource.uri, address));
        if let Some(uri) = uri.filter(|uri| **uri != *site.resource.uri) {
            (site.resource.json, site.resource.uri) = (site.json, uri.as_str().into());
            self.targets.add_resource(&uri, &site.resource);
        }
        if site.resource.uri.len() > MAX_URI {
            return Err(self.invalid(site, "$id", &format!("a URI of at most {MAX_URI} bytes")));
        }
        if let Some(name) = name {
            self.targets.add_resource(&name, &site.resource);
        }
        let text = |keyword| site.get(keyword).and_then(Json::as_str);
        for anchor in
            [is_anchor(fragment).then_some(fragment), text("$anchor"), text("$dynamicAnchor")].iter().flatten()
        {
            self.targets.add_anchor(&site.resource, anchor, site.json);
        }
        if let Some(name) =
            text("$dynamicAnchor").or((site.get("$recursiveAnchor") == Some(&Json::Bool(true))).then_some(""))
        {
            let group = *self.dynamic.entry(name).or_insert_with(|| self.graph.add(ABSENT, "", Kind::All, vec![]));
            self.graph.adopt(group, site.id);
        }
        for keyword in ["$ref", "$dynamicRef", "$recursiveRef"] {
            self.references.extend(text(keyword).map(|reference| (site.clone(), keyword, reference)));
        }
        Ok(())
    }

    fn resolve(&mut self, site: &Site<'a>, keyword: &str, reference: &str) -> Result<(), String> {
        if let Some((resource, json)) = self.targets.find(&site.resource, reference) {
            let target = self.schema(ABSENT, reference, json, &resource)?;
            match self.dynamic.get(split(reference).1) {
                // With several candidates, the target depends on the way from the root to the reference.
                Some(&group) if keyword != "$ref" && self.graph.rule(group).children.len() > 1 => {
                    self.add(site, keyword, Kind::Opaque(ANY, keyword.to_owned()), vec![target, group, ROOT]);
                }
                _ => self.graph.adopt(site.id, target),
            }
        } else if draft_of(reference).is_some() {
            self.add(site, keyword, Kind::Opaque(ANY, reference.trim_end_matches('#').to_owned()), vec![]);
        } else {
            let path = self.graph.path(site.id);
            return Err(format!(
                "{path}/{keyword}: '{reference}' is neither in the schema nor in its references, and the registry fetches no URL"
            ));
        }
        Ok(())
    }

    fn properties(&mut self, site: &Site<'a>) -> Result<(), String> {
        let (names, mut children) = self.map(site, "properties")?;
        let (patterns, matched) = self.map(site, "patternProperties")?;
        children.extend(matched);
        children.push(self.rest(site, "additionalProperties", "unevaluatedProperties", OBJECT)?);
        if children != [ABSENT] {
            self.add(site, "", Kind::Properties { names, patterns }, children);
        }
        for keyword in ["dependencies", "dependentRequired", "dependentSchemas"] {
            for (name, value) in self.members(site, keyword)? {
                let step = step(keyword, name);
                let child = if keyword == "dependentRequired" || keyword == "dependencies" && value.as_array().is_some()
                {
                    let kind = required(value, None).map_err(|form| self.invalid(site, &step, form))?;
                    self.graph.add(site.id, &step, kind, vec![])
                } else {
                    self.schema(site.id, &step, value, &site.resource)?
                };
                self.add(site, &step, Kind::Dependency(name.clone()), vec![child]);
            }
        }
        Ok(())
    }

    fn items(&mut self, site: &Site<'a>) -> Result<(), String> {
        let is_list = site.get("items").and_then(Json::as_array).is_some() && site.get("prefixItems").is_none();
        let (first, rest) = if is_list { ("items", "additionalItems") } else { ("prefixItems", "items") };
        let mut children = self.list(site, first)?;
        children.push(self.rest(site, rest, "unevaluatedItems", ARRAY)?);
        if children != [ABSENT] {
            self.add(site, "", Kind::Items, children);
        }
        if !is_list && site.get("additionalItems").is_some() {
            let child = self.single(site, "additionalItems")?;
            self.add(site, "", Kind::LoneAdditionalItems, vec![child]);
        }
        Ok(())
    }

    /// The schema for the properties or items that no other keyword covers.
    fn rest(&mut self, site: &Site<'a>, keyword: &str, unevaluated: &str, types: Types) -> Result<usize, String> {
        match (self.single(site, keyword)?, self.single(site, unevaluated)?) {
            (ABSENT, rest) if rest != ABSENT && APPLICATORS.split(' ').any(|other| site.get(other).is_some()) => {
                self.add(site, unevaluated, Kind::Opaque(types, unevaluated.to_owned()), vec![rest, site.id]);
                Ok(ABSENT)
            }
            (ABSENT, rest) | (rest, _) => Ok(rest),
        }
    }

    fn combinations(&mut self, site: &Site<'a>) -> Result<(), String> {
        let union = |exclusive| Kind::Union { exclusive };
        for (keyword, kind) in [("allOf", Kind::All), ("anyOf", union(false)), ("oneOf", union(true))] {
            if site.get(keyword).is_some() {
                let children = self.list(site, keyword)?;
                self.add(site, keyword, kind, children);
            }
        }
        let count = |keyword| {
            site.get(keyword).map(|value| measure(&canonical(value)).as_i64().map_or(u64::MAX, i64::cast_unsigned))
        };
        let contains = Kind::Contains { min: count("minContains").unwrap_or(1), max: count("maxContains") };
        for (keyword, kind) in [("not", Kind::Not), ("propertyNames", Kind::PropertyNames), ("contains", contains)] {
            let child = self.single(site, keyword)?;
            if child != ABSENT {
                self.add(site, keyword, kind, vec![child]);
            }
        }
        let branches = vec![self.single(site, "if")?, self.single(site, "then")?, self.single(site, "else")?];
        if site.get("if").is_some() {
            self.add(site, "if", Kind::If, branches);
        }
        self.map(site, "definitions")?;
        self.map(site, "$defs").map(drop)
    }

    fn single(&mut self, site: &Site<'a>, keyword: &str) -> Result<usize, String> {
        site.get(keyword).map_or(Ok(ABSENT), |json| self.schema(site.id, keyword, json, &site.resource))
    }

    fn list(&mut self, site: &Site<'a>, keyword: &str) -> Result<Vec<usize>, String> {
        let items = site.get(keyword).map_or(Some(&[][..]), Json::as_array);
        let mut children = Vec::new();
        for json in items.ok_or_else(|| self.invalid(site, keyword, "an array"))? {
            children.push(self.schema(site.id, &format!("{keyword}/{}", children.len()), json, &site.resource)?);
        }
        Ok(children)
    }

    fn map(&mut self, site: &Site<'a>, keyword: &str) -> Result<(Vec<String>, Vec<usize>), String> {
        let (mut names, mut children) = (Vec::new(), Vec::new());
        for (name, json) in self.members(site, keyword)? {
            names.push(name.clone());
            children.push(self.schema(site.id, &step(keyword, name), json, &site.resource)?);
        }
        Ok((names, children))
    }

    fn members(&self, site: &Site<'a>, keyword: &str) -> Result<&'a [(String, Json)], String> {
        site.get(keyword).map_or(Some(&[][..]), Json::as_object).ok_or_else(|| self.invalid(site, keyword, "an object"))
    }

    fn add(&mut self, site: &Site, step: &str, kind: Kind, children: Vec<usize>) {
        let rule = self.graph.add(site.id, step, kind, children);
        self.graph.adopt(site.id, rule);
    }

    fn invalid(&self, site: &Site, keyword: &str, form: &str) -> String {
        format!("{}/{keyword}: the value must be {form}", self.graph.path(site.id))
    }
}

fn step(keyword: &str, name: &str) -> String {
    format!("{keyword}/{}", name.replace('~', "~0").replace('/', "~1"))
}

/// The rule for a keyword without subschemas. The error is the form that the value must have.
fn assertion(site: &Site, keyword: &str, value: &Json) -> Result<Option<Kind>, &'static str> {
    let number = if let Json::Number(number) = value { Ok(number) } else { Err("a number") };
    let count =
        number.ok().filter(|n| type_of(value) == INTEGER && n.value().sign().is_ge()).ok_or("a non-negative integer");
    let upper = keyword.starts_with("max") || keyword == "exclusiveMaximum";
    let bound = |types, exclusive| Kind::Bound(Bound { types, upper, exclusive, limit: measure(&canonical(value)) });
    let is_set = |flag| site.get(flag) == Some(&Json::Bool(true));
    let alone = std::slice::from_ref(value);
    Ok(Some(match keyword {
        "type" => {
            let add = |types, name: &Json| Some(types | TYPES.iter().find(|(own, _)| name.as_str() == Some(own))?.1);
            let types = value.as_array().unwrap_or(alone).iter().try_fold(0, add).filter(|types| *types != 0);
            Kind::Type(types.ok_or("one or more of null, boolean, number, integer, string, array and object")?)
        }
        "const" => values(alone),
        "enum" => values(value.as_array().ok_or("an array")?),
        "minimum" => number.map(|_| bound(NUMBER, is_set("exclusiveMinimum")))?,
        "maximum" => number.map(|_| bound(NUMBER, is_set("exclusiveMaximum")))?,
        "exclusiveMinimum" | "exclusiveMaximum" if value.as_bool().is_none() => number.map(|_| bound(NUMBER, true))?,
        "minLength" | "maxLength" => count.map(|_| bound(STRING, false))?,
        "minItems" | "maxItems" => count.map(|_| bound(ARRAY, false))?,
        "minProperties" | "maxProperties" => count.map(|_| bound(OBJECT, false))?,
        "minContains" | "maxContains" => return count.map(|_| None),
        "multipleOf" => {
            Kind::MultipleOf(number.ok().filter(|n| n.value().sign().is_gt()).ok_or("a positive number")?.clone())
        }
        "pattern" => Kind::Pattern(value.as_str().ok_or("a string")?.to_owned()),
        "uniqueItems" if value.as_bool().ok_or("a boolean")? => Kind::UniqueItems,
        "required" => required(value, site.get("properties"))?,
        "$schema" | "$id" | "$ref" | "$anchor" | "$dynamicRef" | "$dynamicAnchor" | "$recursiveRef" => {
            return value.as_str().map(|_| None).ok_or("a string");
        }
        _ => return Ok(None),
    }))
}

fn values(values: &[Json]) -> Kind {
    let types = values.iter().fold(0, |types, value| types | type_of(value));
    Kind::Values(types, values.iter().map(canonical).map(|value| (value.to_string(), value)).into_map())
}

fn required(names: &Json, properties: Option<&Json>) -> Result<Kind, &'static str> {
    let names: Option<Vec<_>> = names.as_array().and_then(|names| names.iter().map(Json::as_str).collect());
    let default = |name| member(member(properties?, name)?, "default");
    let names = names.ok_or("an array of strings")?.into_iter();
    Ok(Kind::Required(names.map(|name| (name.to_owned(), default(name).is_some())).into_map()))
}
