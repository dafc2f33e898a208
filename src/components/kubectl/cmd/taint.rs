//! `kubectl taint`.
//!
//! Source: `kubectl/pkg/cmd/taint/`.

use serde_json::{Value, json};

use podlab_apiserver::PatchType;
use podlab_model::core::Taint;
use podlab_model::{Kind, names};
use podlab_printers::manifest as printed;

use super::change::{self, Patcher};
use super::cordon;
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::manifests::ValidateFlag;
use crate::output::{self, DryRun, DryRunFlag, OutputFlag};
use crate::resources::{self, Query, Selection};
use crate::session::Session;

flags! {
    pub(crate) struct TaintFlags {
        args: Args,
        all: bool,
        selector: Text as 'l',
        overwrite: bool,
        output: OutputFlag,
        dry_run: DryRunFlag,
        validate: ValidateFlag,
        field_manager: Text,
    }
}

impl TaintFlags {
    fn query(&self) -> Query<'_> {
        Query { all: self.all, selector: self.selector.get(), ..Query::default() }
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &TaintFlags) -> Result<(), Failure> {
    let cut = flags.args.iter().position(|arg| is_taint_spec(arg)).unwrap_or(flags.args.len());
    let (resource_args, specs) = flags.args.split_at(cut);
    if let Some(arg) = specs.iter().find(|arg| !is_taint_spec(arg)) {
        let message = format!("all resources must be specified before taint changes: {arg}");
        return Err(Failure::client(message));
    }
    let Some((type_, names)) = resource_args.split_first() else {
        return Err(Failure::client(
            "one or more resources must be specified as <resource> <name>",
        ));
    };
    if specs.is_empty() {
        return Err(Failure::client("at least one taint update is required"));
    }

    let TaintChanges { added, removed } =
        parse_taints(specs).map_err(|failure| Failure::usage("taint", &failure.message()))?;
    // The type is read as by `explain`, to which a dot begins the name of a field.
    let type_ = type_.to_lowercase();
    if resources::mapped_kind(session, type_.split('.').next().unwrap_or_default())? != Kind::Node {
        let message = format!("invalid resource type {type_}, only node types are supported");
        return Err(Failure::client(message));
    }

    let undoing = added.iter().flat_map(|new| removed.iter().filter(|gone| removes(gone, new)));
    let both: Vec<String> = undoing.map(|gone| format!("{}={}", gone.key, gone.effect)).collect();
    if !both.is_empty() {
        return Err(Failure::client(format!(
            "can not both modify and remove the following taint(s) in the same command: {}",
            both.join(", ")
        )));
    }
    if flags.all && flags.selector.non_empty().is_some() {
        return Err(Failure::client(
            "setting 'all' parameter with a non empty selector is prohibited",
        ));
    }

    let selects_many = flags.all || flags.selector.non_empty().is_some();
    if names.is_empty() && !selects_many {
        return Err(Failure::client(
            "at least one resource name must be specified since 'all' parameter is not set",
        ));
    }
    let selection = if selects_many {
        Selection::Kinds(vec![Kind::Node])
    } else {
        cordon::named_nodes(session, names)?
    };

    let found = flags.query().fetch_once(session, &selection)?;
    let mut failures = found.failures.clone();
    let format = flags.output.format()?;
    let dry_run = flags.dry_run.parse()?;
    session.prints_structs = dry_run != DryRun::Client;
    let patcher = Patcher {
        field_manager: flags.field_manager.non_empty(),
        validation: flags.validate.parse()?,
        ..Patcher::new(dry_run)
    };
    session.each(&found.items, &mut failures, |session, item| {
        let mut value = printed::value(&item.object);
        let operation = update_taints(&mut value, item.object.name(), flags, &added, &removed)?;
        // Even an empty patch is sent, and so needs the right to.
        if dry_run != DryRun::Client {
            let (type_, patch) = change::difference(&item.object, &value)?
                .unwrap_or((PatchType::Strategic, json!({})));
            value = patcher.send_patch(session, &item.object.key(), type_, patch)?;
        }

        // The real `taint` overwrites the message that would mention a dry run.
        output::print_changed(session, &format, Kind::Node, &value, operation, DryRun::None)
    })?;
    Failure::aggregate(failures)
}

fn is_taint_spec(arg: &str) -> bool {
    arg.contains(['=', ':']) || arg.ends_with('-')
}

/// A node has at most one taint of each key and effect; the value does not count.
fn is_same_taint(one: &Taint, other: &Taint) -> bool {
    one.key == other.key && one.effect == other.effect
}

/// `key-` without an effect removes the key's taints of all effects.
fn removes(spec: &Taint, taint: &Taint) -> bool {
    spec.key == taint.key && (spec.effect.is_empty() || spec.effect == taint.effect)
}

/// Returns the operation to print, such as `tainted`.
fn update_taints(
    value: &mut Value,
    node: &str,
    flags: &TaintFlags,
    added: &[Taint],
    removed: &[Taint],
) -> Result<&'static str, Failure> {
    let old: Vec<Taint> =
        podlab_model::from_value(value["spec"]["taints"].clone()).unwrap_or_default();
    let known: Vec<&str> = added
        .iter()
        .filter(|new| old.iter().any(|old| is_same_taint(new, old)))
        .map(|new| new.key.as_str())
        .collect();
    if !known.is_empty() && !flags.overwrite {
        return Err(Failure::client(format!(
            "node {node} already has {} taint(s) with same effect(s) and --overwrite is false",
            known.join(",")
        )));
    }

    let mut taints = added.to_vec();
    taints
        .extend(old.iter().filter(|old| !added.iter().any(|new| is_same_taint(new, old))).cloned());
    let has_added = old.len() != taints.len();

    let mut has_removed = false;
    let mut missing = Vec::new();
    for to_remove in removed {
        let before = taints.len();
        taints.retain(|taint| !removes(to_remove, taint));
        has_removed = taints.len() != before;
        if !has_removed {
            let shown = if to_remove.effect.is_empty() {
                to_remove.key.clone()
            } else {
                format!("{}:{}", to_remove.key, to_remove.effect)
            };
            missing.push(Failure::client(format!("taint {shown:?} not found")));
        }
    }
    Failure::aggregate(missing)?;

    value["spec"]["taints"] = json!(taints);
    if taints.is_empty() {
        value["spec"].as_object_mut().map(|spec| spec.remove("taints"));
    }

    Ok(match (has_added, has_removed) {
        _ if flags.overwrite => "modified",
        (true, true) => "modified",
        (true, false) => "tainted",
        (false, _) => "untainted",
    })
}

struct TaintChanges {
    added: Vec<Taint>,
    removed: Vec<Taint>,
}

fn parse_taints(specs: &[String]) -> Result<TaintChanges, Failure> {
    let mut added: Vec<Taint> = Vec::new();
    let mut removed = Vec::new();
    for spec in specs {
        if let Some(spec) = spec.strip_suffix('-') {
            removed.push(parse_taint(spec)?);
            continue;
        }

        let taint = parse_taint(spec)?;
        if taint.effect.is_empty() {
            return Err(Failure::client(format!("invalid taint spec: {spec}")));
        }
        if added.iter().any(|known| is_same_taint(known, &taint)) {
            let Taint { key, value, effect, .. } = &taint;
            let value = value.as_deref().unwrap_or_default();
            let message = format!(
                "duplicated taints with the same key and effect: {{{key} {value} {effect} <nil>}}"
            );
            return Err(Failure::client(message));
        }
        added.push(taint);
    }
    Ok(TaintChanges { added, removed })
}

/// `key=value:effect`, `key:effect` or `key`.
fn parse_taint(spec: &str) -> Result<Taint, Failure> {
    let (pair, effect) = spec.split_once(':').unwrap_or((spec, ""));
    if effect.contains(':') {
        return Err(Failure::client(format!("invalid taint spec: {spec}")));
    }
    if spec.contains(':') && !matches!(effect, "NoSchedule" | "PreferNoSchedule" | "NoExecute") {
        return Err(Failure::client(format!(
            "invalid taint effect: {effect}, unsupported taint effect"
        )));
    }

    // Without an effect, all of it is the key.
    let (key, value) = pair.split_once('=').filter(|_| spec.contains(':')).unwrap_or((pair, ""));
    if value.contains('=') {
        return Err(Failure::client(format!("invalid taint spec: {spec}")));
    }

    let mut errors = names::label_value(value);
    if errors.is_empty() {
        errors = names::label_key(key);
    }
    if !errors.is_empty() {
        return Err(Failure::client(format!("invalid taint spec: {spec}, {}", errors.join("; "))));
    }

    let value = (!value.is_empty()).then(|| value.to_owned());
    Ok(Taint { key: key.to_owned(), effect: effect.to_owned(), value, time_added: None })
}
