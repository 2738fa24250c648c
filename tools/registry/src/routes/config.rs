//! The configuration and the mode of a subject, of a context, or of the registry.

use serde_json::{Value, json};

use super::{Call, Outcome, contracts, reply, write};
use crate::error::{Code, Error};
use crate::record::Record;
use crate::schema::Object;
use crate::settings::Level;
use crate::subject::Subject;

/// The level is written as `compatibility`, but stored and read under this name.
const LEVEL: &str = "compatibilityLevel";
const MODES: [&str; 4] = ["READWRITE", "READONLY", "READONLY_OVERRIDE", "IMPORT"];

pub(super) fn get(call: &Call<'_>) -> Outcome {
    let subject = call.request.subject();
    let inherits = subject.name.is_empty() || call.request.flag("defaultToGlobal");
    if !inherits && !call.state.configs.contains_key(&subject) {
        return Err(Code::NoConfig.with(format!("Subject '{subject}' has no compatibility level of its own.")));
    }
    reply(call.config(&subject, inherits)?)
}

/// Changes the members that the request has. Null removes a member, except for the level.
pub(super) fn put(call: &Call<'_>) -> Outcome {
    let subject = call.request.subject();
    let (mut config, mut changed) = (call.state.configs.get(&subject).cloned().unwrap_or_default(), Object::new());
    for (name, value) in &call.request.body {
        if value.is_null() {
            config.remove(name);
        } else if let Some(value) = checked(name, value)? {
            config.insert(if name == "compatibility" { LEVEL } else { name }.to_owned(), value.clone());
            changed.insert(name.clone(), value);
        }
    }
    call.check_writable(&subject)?;
    if changed.is_empty() {
        changed.insert("compatibility".into(), call.level(&subject)?.0.into());
    }
    write(vec![Record::Config(subject, Some(config).filter(|config| !config.is_empty()))], changed.into())
}

pub(super) fn delete(call: &Call<'_>) -> Outcome {
    let subject = call.request.subject();
    let exists = call.state.configs.contains_key(&subject);
    if !exists && !subject.name.is_empty() {
        return Err(Error::no_subject(&subject));
    }
    call.check_writable(&subject)?;
    let before = call.config(&subject, false)?;
    write(Vec::from_iter(exists.then_some(Record::Config(subject, None))), before)
}

pub(super) fn get_mode(call: &Call<'_>) -> Outcome {
    let subject = call.request.subject();
    let mode = match call.state.modes.get(&subject) {
        _ if subject.name.is_empty() || call.request.flag("defaultToGlobal") => call.state.mode(&subject),
        Some(mode) => mode,
        None => return Err(Code::NoMode.with(format!("Subject '{subject}' has no mode of its own."))),
    };
    reply(json!({"mode": mode}))
}

pub(super) fn put_mode(call: &Call<'_>) -> Outcome {
    let (subject, given) = (call.request.subject(), call.request.body.get("mode").and_then(Value::as_str));
    let mode = MODES.into_iter().find(|mode| given.is_some_and(|given| given.eq_ignore_ascii_case(mode)));
    let mode =
        mode.ok_or_else(|| Code::InvalidMode.with(format!("Invalid mode. The modes are {}.", MODES.join(", "))))?;
    call.check_mode_mutable()?;
    if mode == "IMPORT"
        && call.state.mode(&subject) != mode
        && !call.request.flag("force")
        && call.state.all().any(|version| !version.is_deleted && version.subject.scopes().contains(&subject))
    {
        return Err(Code::NotPermitted.with("Cannot import where schemas exist. Delete them, or add force=true."));
    }
    write(vec![Record::Mode(subject, Some(mode.to_owned()))], json!({"mode": mode}))
}

pub(super) fn delete_mode(call: &Call<'_>) -> Outcome {
    let subject = call.request.subject();
    call.check_mode_mutable()?;
    match call.state.modes.get(&subject) {
        Some(mode) => write(vec![Record::Mode(subject, None)], json!({"mode": mode})),
        None if subject.name.is_empty() => get_mode(call),
        None => Err(Error::no_subject(&subject)),
    }
}

impl Call<'_> {
    /// It always has the level that applies.
    fn config(&self, subject: &Subject, inherits: bool) -> Result<Value, Error> {
        let mut config = Object::new();
        for scope in subject.scopes().iter().rev().filter(|scope| inherits || *scope == subject) {
            config.extend(self.state.configs.get(scope).cloned().unwrap_or_default());
        }
        config.insert(LEVEL.into(), self.level(subject)?.0.into());
        Ok(config.into())
    }

    fn check_mode_mutable(&self) -> Result<(), Error> {
        match self.settings.is_mode_mutable {
            true => Ok(()),
            false => Err(Code::NotPermitted.with("The mode cannot be changed, because mode.mutability is false.")),
        }
    }
}

/// A member of a configuration as it is stored, or `None` if it is ignored.
fn checked(name: &str, value: &Value) -> Result<Option<Value>, Error> {
    let expected = |what| Code::BadRequest.with(format!("\"{name}\" must be {what}."));
    Ok(Some(match name {
        "compatibility" => {
            Level::parse(value.as_str().unwrap_or_default()).map_err(|error| Code::InvalidLevel.with(error))?.0.into()
        }
        "alias" | "compatibilityGroup" => value.as_str().ok_or_else(|| expected("a string"))?.into(),
        "normalize" | "validateFields" | "validateRules" => {
            let flag = value.as_bool().or_else(|| value.as_str()?.to_ascii_lowercase().parse().ok());
            flag.ok_or_else(|| expected("true or false"))?.into()
        }
        "defaultMetadata" | "overrideMetadata" => contracts::checked_metadata(value.clone())?,
        "defaultRuleSet" | "overrideRuleSet" => contracts::checked_rules(value.clone())?,
        // Ignoring it would give other answers than the user has asked for.
        "compatibilityPolicy" if value != "STRICT" => return Err(expected("STRICT, the only policy of this registry")),
        _ => return Ok(None),
    }))
}
