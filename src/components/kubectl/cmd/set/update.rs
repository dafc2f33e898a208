//! What all subcommands of `kubectl set` do: take objects from the server or from files, change
//! them and send the differences.

use serde_json::{Value, json};

use podlab_apiserver::PatchType;
use podlab_model::{Kind, Object};
use podlab_printers::manifest as printed;

use crate::cmd::change::{self, ChangeFlags};
use crate::cmd::{record, run};
use crate::failure::Failure;
use crate::output::{self, DryRun};
use crate::resources::{self, Query};
use crate::session::Session;

/// Changes an object. It returns the errors about single containers, in spite of which the object
/// is sent.
pub(super) type Change<'c> =
    dyn Fn(&mut Session<'_>, &mut Value) -> Result<Vec<Failure>, Failure> + 'c;

/// The objects that a command line selects.
pub(super) struct Targets<'f> {
    pub(super) query: Query<'f>,
    pub(super) resources: &'f [String],
    /// With `--local`, they are those of the files, and the server is not asked.
    pub(super) is_local: bool,
}

impl Targets<'_> {
    /// Fails if one of them cannot be read.
    pub(super) fn objects(&self, session: &mut Session<'_>) -> Result<Vec<Object>, Failure> {
        let mut failures = Vec::new();
        let objects = self.readable_objects(session, &mut failures)?;
        Failure::aggregate(failures).map(|()| objects)
    }

    pub(super) fn readable_objects(
        &self,
        session: &mut Session<'_>,
        failures: &mut Vec<Failure>,
    ) -> Result<Vec<Object>, Failure> {
        change::check_all_is_alone(self.query)?;
        if self.is_local {
            return self.local_objects(session);
        }

        // Here `--all` only allows a type without a name; next to a name, it means nothing.
        let query = Query { all: false, ..self.query };
        let selection = query.select(session, self.resources, self.query.all)?;
        let found = query.fetch_once(session, &selection)?;

        failures.extend(found.failures.iter().cloned());
        let mut objects = Vec::new();
        for item in &found.items {
            match item.object.kind() {
                kind @ Kind::Custom(_) => {
                    failures.push(run::unregistered_kind_error(kind, &kind.api_version()));
                }
                _ => objects.push(item.object.clone()),
            }
        }
        Ok(objects)
    }

    fn local_objects(&self, session: &mut Session<'_>) -> Result<Vec<Object>, Failure> {
        if !self.resources.is_empty() {
            return Err(Failure::client(change::LOCAL_NEEDS_FILES));
        }
        let files = self.query.files.filter(|files| files.are_given());
        let files = files.ok_or_else(resources::no_resources_error)?;
        let decode =
            |(_, value)| podlab_model::decode(value, &mut Vec::new()).map_err(Failure::from_error);
        files.local_objects(session)?.into_iter().map(decode).collect()
    }
}

pub(super) struct Update<'f> {
    pub(super) flags: &'f ChangeFlags,
    pub(super) is_local: bool,
    /// Such as `image updated`.
    pub(super) operation: &'static str,
    /// What precedes an error of the server; without it, the error is printed as it is.
    pub(super) error_prefix: Option<&'static str>,
    /// Whether an object that already is as it should be is still patched and printed.
    pub(super) sends_unchanged: bool,
    /// An error that ends the command once the server has taken the first patch.
    pub(super) late_error: Option<&'static str>,
}

impl Update<'_> {
    pub(super) fn run(
        &self,
        session: &mut Session<'_>,
        objects: &[Object],
        change: &Change<'_>,
    ) -> Result<(), Failure> {
        let format = self.flags.output.format()?;
        let dry_run = self.flags.patcher()?.dry_run;
        change::keep_managed_fields_for(session, &format);

        let outcomes = session.try_each(objects, |session, object| {
            let mut value = printed::value(object);
            let mut failures = match change(session, &mut value) {
                Ok(failures) => failures,
                Err(failure) => return Ok((None, vec![failure])),
            };
            record::annotate(session, &mut value);

            let sent = self.send(session, object, value).unwrap_or_else(|failure| {
                failures.push(match self.error_prefix {
                    Some(prefix) => Failure::client(format!("{prefix} {}", failure.message())),
                    None => failure,
                });
                None
            });
            let is_patched = sent.is_some() && !self.is_local && dry_run != DryRun::Client;
            match self.late_error {
                Some(error) if is_patched => Err(Failure::client(error)),
                _ => Ok((sent.map(|value| (object.kind(), value)), failures)),
            }
        })?;

        for (index, (kind, value)) in
            outcomes.iter().filter_map(|(done, _)| done.as_ref()).enumerate()
        {
            change::separate_documents(session, &format, index);
            output::print_changed(session, &format, *kind, value, self.operation, dry_run)?;
        }
        Failure::aggregate(outcomes.iter().flat_map(|(_, failures)| failures.clone()).collect())
    }

    /// Returns what is to be printed.
    fn send(
        &self,
        session: &mut Session<'_>,
        object: &Object,
        changed: Value,
    ) -> Result<Option<Value>, Failure> {
        let (type_, patch) = match change::difference(object, &changed)? {
            Some(difference) => difference,
            None if self.sends_unchanged => (PatchType::Strategic, json!({})),
            None => return Ok(None),
        };

        let patcher = self.flags.patcher()?;
        if self.is_local || patcher.dry_run == DryRun::Client {
            return Ok(Some(changed));
        }
        patcher.send_patch(session, &object.key(), type_, patch).map(Some)
    }
}

/// Refuses bad values of the flags that all subcommands have.
pub(super) fn check_flags(flags: &ChangeFlags, is_local: bool) -> Result<(), Failure> {
    let dry_run = flags.patcher()?.dry_run;
    flags.output.format()?;
    if is_local { change::check_local_dry_run(dry_run) } else { Ok(()) }
}

/// Go omits a text that is empty.
pub(super) fn set_text(owner: &mut Value, field: &str, text: &str) {
    match owner.as_object_mut() {
        Some(fields) if text.is_empty() => drop(fields.remove(field)),
        _ => owner[field] = text.into(),
    }
}

/// The Pod spec of a Pod or a workload.
pub(super) fn pod_spec(value: &mut Value) -> Result<&mut Value, Failure> {
    let missing = change::no_pod_spec_error(value);
    change::pod_spec(value).ok_or(missing)
}

/// The containers, and then the init containers, whose names match `pattern`.
pub(super) fn containers<'s>(spec: &'s mut Value, pattern: &str) -> Vec<&'s mut Value> {
    let mut regular = Vec::new();
    let mut init = Vec::new();
    for (field, list) in spec.as_object_mut().into_iter().flatten() {
        let selected = match field.as_str() {
            "containers" => &mut regular,
            "initContainers" => &mut init,
            _ => continue,
        };
        let all = list.as_array_mut().into_iter().flatten();
        selected.extend(
            all.filter(|one| one["name"].as_str().is_some_and(|name| matches(name, pattern))),
        );
    }

    regular.extend(init);
    regular
}

/// A `*` in the pattern stands for any text, more or less: the start of the pattern need not be that
/// of the name, and a part is looked for from where the one before it began. Source: `selectString`.
fn matches(name: &str, pattern: &str) -> bool {
    if !pattern.contains('*') {
        return name == pattern;
    }

    let last = pattern.matches('*').count();
    let mut position = 0;
    for (index, part) in pattern.split('*').enumerate().filter(|(_, part)| !part.is_empty()) {
        let found = name.get(position..).and_then(|rest| rest.find(part));
        let Some(next) = found.filter(|next| *next >= position) else { return false };
        if index == last && name.len() != part.len() + next {
            return false;
        }
        position = next;
    }
    true
}
