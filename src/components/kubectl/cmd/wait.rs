//! `kubectl wait`: waits for a condition, a JSONPath value, creation or deletion.
//!
//! Source: `kubectl/pkg/cmd/wait/`.

use serde_json::Value;

use podlab_apiserver::{Reason, Status};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::jsonpath::{Template, format_value};
use podlab_model::{Object, ObjectKey, json_text};
use podlab_printers::manifest as printed;

use super::change;
use super::delete::timeout_error;
use super::informer::{self, Sighting};
use super::sorting::{checked_json_path, path_error};
use crate::failure::Failure;
use crate::flags::{Args, Ignored, List, SignedDuration, Text, flags};
use crate::journal::Handle;
use crate::json::{items, text_at};
use crate::manifests::FileFlags;
use crate::output::{self, DryRun, OutputFlag};
use crate::resources::{Query, Selection};
use crate::session::Session;

const DEFAULT_TIMEOUT: SimDuration = SimDuration::from_secs(30);
/// A negative time-out means a week.
const WEEK: SimDuration = SimDuration::from_secs(7 * 24 * 3600);
const CREATE_POLL_INTERVAL: SimDuration = SimDuration::from_millis(500);

flags! {
    pub(crate) struct WaitFlags {
        args: Args,
        files: FileFlags,
        all_namespaces: bool as 'A',
        all: bool,
        selector: Text as 'l',
        field_selector: Text,
        r#for: List,
        timeout: Option<SignedDuration>,
        output: OutputFlag,
        _local: Ignored<bool>,
        template: Text,
    }
}

impl WaitFlags {
    fn query(&self) -> Query<'_> {
        Query {
            all: self.all,
            all_namespaces: self.all_namespaces,
            selector: self.selector.get(),
            field_selector: self.field_selector.get(),
            ..Query::files(&self.files)
        }
    }
}

/// A value of `--for`.
#[derive(Clone, Debug)]
enum WaitFor {
    Delete,
    Create,
    Condition { name: String, status: String },
    JsonPath { template: Template, value: String },
}

/// One deadline holds for all objects together.
#[derive(Clone, Copy)]
struct Deadline {
    timeout: SimDuration,
    timer: Handle,
    at: SimTime,
}

pub(crate) fn run(session: &mut Session<'_>, flags: &WaitFlags) -> Result<(), Failure> {
    let format = flags.output.format_with(&flags.template)?;
    let conditions = flags
        .r#for
        .all()
        .iter()
        .map(|text| parse_condition(text))
        .collect::<Result<Vec<_>, _>>()?;
    if conditions.is_empty() {
        return Err(Failure::client("unrecognized condition: []"));
    }

    let timeout = match flags.timeout {
        None => DEFAULT_TIMEOUT,
        Some(SignedDuration::Negative) => WEEK,
        Some(SignedDuration::NonNegative(timeout)) => timeout,
    };
    let deadline = Deadline { timeout, timer: session.timer(timeout), at: session.now() + timeout };
    if flags.r#for.all().iter().any(|text| text.contains("managedFields")) {
        session.show_managed_fields();
    }

    let selection = flags.query().select(session, &flags.args, false)?;
    if conditions.iter().any(|condition| matches!(condition, WaitFor::Create)) {
        wait_created(session, flags, &selection, deadline.timer)?;
    }

    let waits_for_deletion =
        conditions.iter().any(|condition| matches!(condition, WaitFor::Delete));
    // An object that is gone already has met `--for=delete`.
    let query = Query { ignore_not_found: waits_for_deletion, ..flags.query() };
    let mut failures = Vec::new();
    let mut count = 0;

    // Each object is read when its turn has come, so it need not exist before.
    for part in split(selection) {
        let found = query.fetch_once(session, &part)?;
        failures.extend(found.failures.iter().cloned());
        let indexed: Vec<_> = (count..).zip(&found.items).collect();
        count += found.items.len();

        session.each(&indexed, &mut failures, |session, &(position, item)| {
            for (index, condition) in conditions.iter().enumerate() {
                let object = wait_for(session, &item.object, condition, deadline)?;
                let value = printed::value(&object);
                let kind = object.kind();
                change::separate_documents(session, &format, position + index);
                output::print_changed(
                    session,
                    &format,
                    kind,
                    &value,
                    "condition met",
                    DryRun::None,
                )?;
            }
            Ok(())
        })?;
    }

    if count == 0 && failures.is_empty() && !waits_for_deletion {
        return Err(Failure::client("no matching resources found"));
    }
    Failure::aggregate(failures)
}

/// A selection for each request that it takes to read `selection`.
fn split(selection: Selection) -> Vec<Selection> {
    let named = |key: ObjectKey| Selection::Named(vec![key], true);
    match selection {
        Selection::Named(keys, _) => keys.into_iter().map(named).collect(),
        Selection::Kinds(kinds) => kinds.iter().map(|kind| Selection::Kinds(vec![*kind])).collect(),
        Selection::Files(manifests, failures) => {
            let unreadable = Selection::Files([].into(), failures);
            manifests.iter().map(|manifest| named(manifest.key())).chain([unreadable]).collect()
        }
    }
}

fn parse_condition(text: &str) -> Result<WaitFor, Failure> {
    if let Some(rest) = text.strip_prefix("condition=") {
        // `condition=Ready` is short for `condition=Ready=true`.
        let (name, status) = rest.split_once('=').unwrap_or((rest, "true"));
        return Ok(WaitFor::Condition { name: name.to_owned(), status: status.to_owned() });
    }
    if let Some(rest) = text.strip_prefix("jsonpath=") {
        return parse_json_path(rest);
    }
    match text.to_lowercase().as_str() {
        "delete" => Ok(WaitFor::Delete),
        "create" => Ok(WaitFor::Create),
        _ => Err(Failure::client(format!("unrecognized condition: {text:?}"))),
    }
}

fn parse_json_path(input: &str) -> Result<WaitFor, Failure> {
    let form = "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or \
        --for=jsonpath='{.status.readyReplicas}'";
    // A single `=` separates path and value; `==` belongs to a filter in the path.
    let bytes = input.as_bytes();
    let mut cuts = Vec::new();
    let mut at = 0;
    while at < bytes.len() {
        if bytes[at] == b'=' {
            if bytes.get(at + 1) == Some(&b'=') {
                at += 1;
            } else {
                cuts.push(at);
            }
        }
        at += 1;
    }

    let (path, value) = match cuts.as_slice() {
        [] => (input, None),
        [cut] => (&input[..*cut], Some(input[cut + 1..].trim_matches(['\'', '"']))),
        _ => return Err(Failure::client(form)),
    };
    if value == Some("") {
        return Err(Failure::client(
            "jsonpath wait has to have a value after equal sign, like \
             --for=jsonpath='{.status.readyReplicas}'=3",
        ));
    }

    if path.is_empty() {
        return Err(Failure::client("jsonpath expression cannot be empty"));
    }

    let template = Template::parse(&checked_json_path(path)?).map_err(path_error)?;
    Ok(WaitFor::JsonPath { template, value: value.unwrap_or_default().to_owned() })
}

/// Polls until the selection matches an object.
fn wait_created(
    session: &mut Session<'_>,
    flags: &WaitFlags,
    selection: &Selection,
    deadline: Handle,
) -> Result<(), Failure> {
    loop {
        let found = flags.query().fetch(session, selection.clone())?;
        // One NotFound means "not yet". Several are an aggregate, in which kubectl does not look.
        match Failure::aggregate(found.failures) {
            Ok(()) if !found.items.is_empty() => return Ok(()),
            Err(failure) if !failure.is(Reason::NotFound) => return Err(failure),
            _ => {}
        }

        let pause = session.timer(CREATE_POLL_INTERVAL);
        let (handle, _) = session.next(&[deadline, pause])?;
        if handle == deadline {
            return Err(Failure::client("timed out waiting for the condition"));
        }
    }
}

/// Returns the object in the state that has met the condition.
fn wait_for(
    session: &mut Session<'_>,
    object: &Object,
    condition: &WaitFor,
    deadline: Deadline,
) -> Result<Object, Failure> {
    let key = object.key();
    let is_delete = matches!(condition, WaitFor::Delete);
    // A timeout of zero means: check once, and do not wait.
    if deadline.timeout == SimDuration::ZERO || matches!(condition, WaitFor::Create) {
        if is_met(condition, object)? {
            return Ok(object.clone());
        }
        let kind = key.kind.plural();
        return Err(Failure::client(format!("condition not met for {kind}/{}", key.name)));
    }

    // After the deadline no request is sent, so even an object that meets the condition fails.
    if session.now() >= deadline.at {
        let unsent = "client rate limiter Wait returned an error: context deadline exceeded";
        return Err(if is_delete { Failure::client(unsent) } else { timeout_error(&key) });
    }

    let met =
        informer::until(session, &key, Some(deadline.timer), &|_, sighting| match sighting {
            Sighting::Present(object) => Ok(is_met(condition, object)?.then(|| object.clone())),
            _ if is_delete => Ok(Some(object.clone())),
            Sighting::Deleted => Ok(None),
            Sighting::Missing => {
                let message = format!("{} {:?} not found", key.kind.group_resource(), key.name);
                Err(Failure::from_status(&Status::new(404, Reason::NotFound, message)))
            }
        })?;
    met.ok_or_else(|| timeout_error(&key))
}

/// Whether an object that exists meets the condition.
fn is_met(condition: &WaitFor, object: &Object) -> Result<bool, Failure> {
    let value = printed::with_managed_fields(object);
    match condition {
        WaitFor::Create => Ok(true),
        WaitFor::Delete => Ok(false),
        WaitFor::Condition { name, status } => has_condition(&value, name, status),
        WaitFor::JsonPath { template, value: wanted } => has_value(&value, template, wanted),
    }
}

/// The path must find exactly one value. If `wanted` is empty, any value will do.
fn has_value(object: &Value, path: &Template, wanted: &str) -> Result<bool, Failure> {
    let lists = path.find(object).map_err(path_error)?;
    let message = match lists.first().map(Vec::as_slice) {
        None | Some([]) => return Ok(false),
        _ if lists.len() > 1 => "given jsonpath expression matches more than one list",
        Some([_, _, ..]) => "given jsonpath expression matches more than one value",
        _ if wanted.is_empty() => return Ok(true),
        Some([Value::Object(_) | Value::Array(_)]) => {
            "jsonpath leads to a nested object or list which is not supported"
        }
        Some([found]) => return Ok(format_value(found).trim() == wanted.trim()),
    };
    Err(Failure::client(message))
}

/// Type and status are compared without regard to case.
fn has_condition(object: &Value, name: &str, status: &str) -> Result<bool, Failure> {
    let conditions = &object["status"]["conditions"];
    if !conditions.is_array() && !conditions.is_null() {
        let shown = json_text::compact(conditions);
        return Err(Failure::client(format!(
            ".status.conditions accessor error: {shown} is not of the type []interface{{}}"
        )));
    }

    let found = items(conditions).iter().find(|condition| {
        text_at(condition, "/type").to_lowercase() == name.to_lowercase()
            && condition["status"].is_string()
    });
    Ok(found.is_some_and(|condition| {
        text_at(condition, "/status").to_lowercase() == status.to_lowercase()
            && is_up_to_date(condition, object)
    }))
}

/// A condition from before the last change of the spec does not count.
fn is_up_to_date(condition: &Value, object: &Value) -> bool {
    let observed = condition["observedGeneration"]
        .as_i64()
        .or(object["status"]["observedGeneration"].as_i64());
    match (observed, object["metadata"]["generation"].as_i64()) {
        (Some(observed), Some(generation)) => observed >= generation,
        _ => true,
    }
}
