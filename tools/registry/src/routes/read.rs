//! The routes that return schemas, and lists of subjects and versions.

use serde_json::{Value, json};

use super::{Call, Outcome, Reply, reply};
use crate::error::{Code, Error};
use crate::schema::{LATEST, Object, Version};
use crate::state::By;
use crate::subject::{DEFAULT_CONTEXT, Subject};

pub(super) fn contexts(call: &Call<'_>) -> Outcome {
    let mut names = vec![DEFAULT_CONTEXT];
    names.extend(call.state.all().map(|version| version.subject.context.as_str()));
    names.dedup();
    call.request.page(&mut names.into_iter().map(Value::from))
}

pub(super) fn subjects(call: &Call<'_>) -> Outcome {
    let mut versions = call.with_prefix();
    versions.dedup_by(|a, b| a.subject == b.subject);
    if call.request.flag("deletedOnly") {
        versions.retain(|version| call.state.versions(&version.subject, false).next().is_none());
    }
    call.request.page(&mut versions.iter().map(|version| version.subject.to_string().into()))
}

pub(super) fn schemas(call: &Call<'_>) -> Outcome {
    let mut versions = call.with_prefix();
    if call.request.flag("latestOnly") {
        versions = versions.chunk_by(|a, b| a.subject == b.subject).filter_map(|same| same.last().copied()).collect();
    }
    call.request.page(&mut versions.iter().map(|version| version.to_json().into()))
}

pub(super) fn versions(call: &Call<'_>) -> Outcome {
    let (subject, is_listed) = (call.subject(), call.is_listed());
    let mut numbers = call.state.versions(&subject, true).filter(is_listed).map(|it| it.number.into()).peekable();
    numbers.peek().ok_or_else(|| Error::no_subject(&subject))?;
    call.request.page(&mut numbers)
}

pub(super) fn version(call: &Call<'_>) -> Outcome {
    reply(call.show(call.version(call.request.flag("deleted"))?)?.into())
}

pub(super) fn text_of_version(call: &Call<'_>) -> Outcome {
    Ok(Reply { body: call.text(call.version(call.request.flag("deleted"))?)?, records: Vec::new() })
}

pub(super) fn referenced_by(call: &Call<'_>) -> Outcome {
    call.request.page(&mut call.ids_that_refer_to(call.version(true)?, None).into_iter().map(Value::from))
}

pub(super) fn latest_with_metadata(call: &Call<'_>) -> Outcome {
    let (subject, deleted) = (call.subject(), call.request.flag("deleted"));
    call.state.version(&subject, LATEST, deleted)?;
    let has_all = |version: &&Version| {
        let mut wanted = call.request.options("key").zip(call.request.options("value"));
        wanted.all(|(key, value)| version.schema.property(key).is_some_and(|own| own == value))
    };
    reply(call.show(call.state.versions(&subject, deleted).rfind(has_all).ok_or_else(Error::no_schema)?)?.into())
}

pub(super) fn by_id(call: &Call<'_>) -> Outcome {
    let version = call.version_with_id()?;
    let mut shown = call.show(version)?;
    if call.request.flag("fetchMaxId") {
        shown.insert("maxId".into(), call.state.max_id(&version.subject.context).into());
    }
    reply(shown.into())
}

pub(super) fn text_by_id(call: &Call<'_>) -> Outcome {
    Ok(Reply { body: call.text(call.version_with_id()?)?, records: Vec::new() })
}

pub(super) fn by_guid(call: &Call<'_>) -> Outcome {
    let found = call.request.name().parse().ok().and_then(|guid| call.state.find(By::Guid(guid)).next());
    reply(call.show(found.ok_or_else(|| call.no_such_schema())?)?.into())
}

pub(super) fn subjects_of_id(call: &Call<'_>) -> Outcome {
    let mut versions = call.versions_with_id()?;
    versions.dedup_by(|a, b| a.subject == b.subject);
    call.request.page(&mut versions.iter().map(|version| version.subject.to_string().into()))
}

pub(super) fn versions_of_id(call: &Call<'_>) -> Outcome {
    let place = |version: &Version| json!({"subject": version.subject.to_string(), "version": version.number});
    call.request.page(&mut call.versions_with_id()?.into_iter().map(place))
}

impl Call<'_> {
    /// A version in a response.
    pub(super) fn show(&self, version: &Version) -> Result<Object, Error> {
        let mut shown = version.to_json();
        shown.insert("schema".into(), self.text(version)?.into());
        Ok(shown)
    }

    /// Leaves out schemas that are soft-deleted, or that only the subject `except` has.
    pub(super) fn ids_that_refer_to(&self, version: &Version, except: Option<&Subject>) -> Vec<i32> {
        let all = self.state.find(By::ReferenceTo(version.subject.clone(), version.number));
        let mut ids: Vec<_> = all.filter(|it| !it.is_deleted && Some(&it.subject) != except).map(|it| it.id).collect();
        ids.sort_unstable();
        ids.dedup();
        ids
    }

    /// The version in the path. `latest` prefers a version that is not deleted.
    fn version(&self, deleted: bool) -> Result<&Version, Error> {
        let (subject, number) = (self.subject(), self.request.version()?.unwrap_or(LATEST));
        self.state.version(&subject, number, false).or_else(|_| self.state.version(&subject, number, deleted))
    }

    fn text(&self, version: &Version) -> Result<String, Error> {
        let converted = match self.request.option("format").filter(|format| !format.is_empty()) {
            Some(format) => self.state.parse_version(version)?.text_as(&format.to_ascii_lowercase()),
            None => None,
        };
        Ok(converted.unwrap_or_else(|| version.schema.text.clone()))
    }

    /// Applies the options `deleted` and `deletedOnly`.
    fn is_listed(&self) -> impl Fn(&&Version) -> bool + use<> {
        let (also, only) = (self.request.flag("deleted"), self.request.flag("deletedOnly"));
        move |version| if version.is_deleted { also || only } else { !only }
    }

    /// The versions that the option `subjectPrefix` selects. The prefix `:*:` stands for all contexts.
    fn with_prefix(&self) -> Vec<&Version> {
        let context = &self.request.context;
        let prefix =
            self.request.option("subjectPrefix").unwrap_or(if context == DEFAULT_CONTEXT { ":*:" } else { "" });
        let anywhere = prefix.strip_prefix(":*:");
        let prefix = Subject::parse(anywhere.unwrap_or(prefix), context);
        let has_prefix = |Version { subject, .. }: &&Version| {
            (anywhere.is_some() || subject.context == prefix.context) && subject.name.starts_with(&prefix.name)
        };
        self.state.all().filter(has_prefix).filter(self.is_listed()).collect()
    }

    fn version_with_id(&self) -> Result<&Version, Error> {
        let subject = Subject::parse(self.request.option("subject").unwrap_or_default(), &self.request.context);
        let found = self.request.name().parse().ok().and_then(|id| self.state.by_id(id, &subject));
        found.ok_or_else(|| self.no_such_schema())
    }

    fn versions_with_id(&self) -> Result<Vec<&Version>, Error> {
        let one = self.version_with_id()?;
        let all = self.state.find(By::Id(one.id)).filter(|version| version.subject.context == one.subject.context);
        Ok(all.filter(self.is_listed()).collect())
    }

    fn no_such_schema(&self) -> Error {
        Code::NoSchema.with(format!("Schema {} not found", self.request.name()))
    }
}
