//! Registers a schema under a subject, or finds it there.

use super::{Call, Outcome, contracts, reply, write};
use crate::error::{Code, Error};
use crate::format::Parsed;
use crate::record::Record;
use crate::schema::{LATEST, Schema, Version, integer};
use crate::state::By;
use crate::subject::{GLOBAL_CONTEXT, Subject};

/// Each reference to a subject repeats its name in memory.
const MAX_SUBJECT_BYTES: usize = 4096;

/// The schema in a request.
pub(super) struct Candidate {
    pub(super) subject: Subject,
    /// As it would be stored, with the metadata and rules that it inherits.
    pub(super) schema: Schema,
    pub(super) parsed: Parsed,
    /// With only the metadata and rules of the request.
    given: Schema,
    is_normalized: bool,
}

pub(super) fn register(call: &Call<'_>) -> Outcome {
    let subject = call.subject();
    check_name(&subject)?;
    // Clients send 0 or -1 for none.
    let [id, number] = ["id", "version"].map(|name| integer(call.request.body.get(name)).filter(|given| *given > 0));
    let candidate = call.candidate(false)?;
    // This comes before the mode is checked, so that serializers go on working with a read-only registry.
    if let Some(known) = call.find(&candidate, false)
        && id.is_none_or(|id| id == known.id)
        && number.is_none_or(|number| number == known.number)
    {
        return reply(call.show(known)?.into());
    }
    call.check_writable(&subject)?;
    let next = || following(call.state.versions(&subject, true).next_back().map_or(0, |last| last.number));
    let version = match (call.state.mode(&subject) == "IMPORT", id) {
        (true, Some(id)) => call.imported(candidate, number.map_or_else(next, Ok)?, id)?,
        (true, None) => {
            return Err(Code::NotPermitted.with(format!("Subject '{subject}' is in import mode: give an id.")));
        }
        (false, Some(_)) => return Err(Code::NotPermitted.with(format!("Subject '{subject}' is not in import mode."))),
        (false, None) => {
            let next = next()?;
            if number.is_some_and(|number| number != next) {
                return Err(Error::invalid_schema(format!("the next version of '{subject}' is {next}")));
            }
            call.added(candidate, next)?
        }
    };
    let shown = call.show(&version)?;
    write(vec![Record::of(version)], shown.into())
}

pub(super) fn look_up(call: &Call<'_>) -> Outcome {
    let deleted = call.request.flag("deleted");
    call.state.version(&call.subject(), LATEST, deleted)?;
    if Schema::from_json(&call.request.body)?.text.trim().is_empty() {
        return Err(Error::no_schema());
    }
    let candidate = call.candidate(true)?;
    let found = call.find(&candidate, false).or_else(|| call.find(&candidate, deleted));
    reply(call.show(found.ok_or_else(Error::no_schema)?)?.into())
}

impl Call<'_> {
    /// Reads the request's schema. With `deleted`, it may refer to soft-deleted versions.
    pub(super) fn candidate(&self, deleted: bool) -> Result<Candidate, Error> {
        let (subject, mut given) = (self.subject(), Schema::from_json(&self.request.body)?);
        given.check_size()?;
        given.metadata = contracts::checked_metadata(given.metadata)?;
        given.rule_set = contracts::checked_rules(given.rule_set)?;
        let latest = self.state.versions(&subject, false).next_back().map(|latest| &latest.schema);
        if given.text.trim().is_empty() {
            // A request may change only the metadata or the rules of the latest version.
            let latest = latest.filter(|_| !given.metadata.is_null() || !given.rule_set.is_null());
            let latest = latest.ok_or_else(|| Error::invalid_schema("it is empty"))?;
            given = Schema { metadata: given.metadata, rule_set: given.rule_set, ..latest.clone() };
        }
        for reference in &mut given.references {
            reference.version = self.state.referenced(reference, &subject.context, deleted)?.number;
        }
        let is_normalized = self.request.flag("normalize") || self.state.config(&subject, "normalize") == true;
        if is_normalized {
            given.references.sort_unstable();
        }
        let parsed = self.state.parse(&given, &subject.context)?;
        given.text = parsed.text(is_normalized);
        given.check_size()?;
        let schema = match self.state.mode(&subject) {
            "IMPORT" => given.clone(),
            _ => contracts::completed(self.state, &subject, &given, latest),
        };
        Ok(Candidate { subject, schema, parsed, given, is_normalized })
    }

    /// The subject's latest version with this schema. A serializer sends no metadata or rules, and then any will do.
    fn find(&self, candidate: &Candidate, deleted: bool) -> Option<&Version> {
        let Candidate { subject, schema, given, is_normalized, .. } = candidate;
        self.state.versions(subject, deleted).rfind(|version| {
            let stored = &version.schema;
            let mut references = stored.references.clone();
            if *is_normalized {
                references.sort_unstable();
            }
            let print = || self.state.parse_version(version).map(|it| it.text(*is_normalized)).unwrap_or_default();
            let cache = if *is_normalized { &version.normalized } else { &version.printed };
            (stored.format, &references) == (given.format, &given.references)
                && (given.metadata.is_null() || [&given.metadata, &schema.metadata].contains(&&stored.metadata))
                && (given.rule_set.is_null() || [&given.rule_set, &schema.rule_set].contains(&&stored.rule_set))
                && (stored.text == given.text || *cache.get_or_init(print) == given.text)
        })
    }

    /// A new version, if it is compatible. A schema has one id in all subjects of a context.
    fn added(&self, candidate: Candidate, number: i32) -> Result<Version, Error> {
        let problems = self.incompatibilities(&candidate, None)?;
        let Candidate { subject, schema, .. } = candidate;
        if !problems.is_empty() {
            return Err(Code::Incompatible.with(format!(
                "Schema being registered is incompatible with an earlier schema for subject \"{subject}\": {}",
                problems.join("; ")
            )));
        }
        Ok(match self.state.find(By::Guid(schema.fingerprint())).find(|it| it.subject.context == subject.context) {
            Some(same) => Version { guid: same.guid, ..Version::new(subject, number, same.id, schema) },
            None => Version::new(subject.clone(), number, following(self.state.max_id(&subject.context))?, schema),
        })
    }

    /// A version with the caller's id. It is not compared with the others, and replaces one with the same number.
    fn imported(&self, Candidate { subject, schema, .. }: Candidate, number: i32, id: i32) -> Result<Version, Error> {
        let same_id = self.state.find(By::Id(id)).find(|it| it.subject.context == subject.context);
        if same_id.is_some_and(|other| other.schema != schema) {
            return Err(Code::NotPermitted.with(format!("The id {id} belongs to another schema.")));
        }
        if let Ok(replaced) = self.state.version(&subject, number, false)
            && replaced.schema != schema
        {
            self.check_unreferenced(replaced, None)?;
        }
        Ok(Version::new(subject, number, id, schema))
    }
}

fn following(number: i32) -> Result<i32, Error> {
    number.checked_add(1).ok_or_else(|| Code::NotPermitted.with(format!("No id or version can follow {number}.")))
}

fn check_name(subject: &Subject) -> Result<(), Error> {
    let text = subject.to_string();
    let problem = if subject.name.is_empty() {
        "it has no name".to_owned()
    } else if subject.context == GLOBAL_CONTEXT {
        format!("the context {GLOBAL_CONTEXT} holds only a configuration and a mode")
    } else if text.contains(char::is_control) {
        "it contains a control character".to_owned()
    } else if text.len() > MAX_SUBJECT_BYTES {
        format!("it is longer than {MAX_SUBJECT_BYTES} bytes")
    } else {
        return Ok(());
    };
    Err(Code::InvalidSubject.with(format!("Invalid subject: {problem}.")))
}
