//! `kubectl set env`.
//!
//! Source: `kubectl/pkg/cmd/set/set_env.go`, `kubectl/pkg/cmd/set/env/env_{parse,resolve}.go`.

use serde_json::{Value, json};

use podlab_model::{Kind, Object};
use podlab_printers::manifest as printed;

use super::update::{self, Targets, Update};
use crate::cmd::change::{self, ChangeFlags};
use crate::failure::Failure;
use crate::flags::{Args, Ignored, List, Text, flags};
use crate::json::{items, text_at};
use crate::resources::TargetFlags;
use crate::session::Session;

flags! {
    pub(crate) struct EnvFlags {
        args: Args,
        targets: TargetFlags,
        containers: Text as 'c',
        env: List as 'e',
        from: Text,
        prefix: Text,
        keys: List,
        overwrite: Option<bool>,
        list: bool,
        _resolve: Ignored<bool>,
        local: bool,
        change: ChangeFlags,
    }
}

#[derive(Default)]
struct Changes {
    set: Vec<Value>,
    removed: Vec<String>,
}

pub(crate) fn run(session: &mut Session<'_>, flags: &EnvFlags) -> Result<(), Failure> {
    if flags.args.iter().chain(flags.env.all()).any(|arg| arg == "-") {
        return Err(Failure::not_modelled("set env with variables on standard input"));
    }
    let (resources, pairs) = change::split_resources_and_pairs(&flags.args, "environment")
        .map_err(|_| {
            let args = flags.args.join(" ");
            Failure::client(format!(
                "all resources must be specified before environment changes: {args}"
            ))
        })?;
    update::check_flags(&flags.change, flags.local)?;
    validate(flags, resources)?;

    let mut changes = parse_changes(&[flags.env.all(), pairs].concat())?;
    if let Some(source) = flags.from.non_empty() {
        // The other flags that select objects apply to the source too.
        let resources = &[source.to_owned()];
        let sources = Targets { query: flags.targets.query(), resources, is_local: false };
        for object in sources.objects(session)? {
            changes.set.extend(env_from_source(session, flags, &object)?);
        }
    }
    for variable in &mut changes.set {
        variable["name"] = json!([flags.prefix.or_empty(), text_at(variable, "/name")].concat());
    }

    // `--local` overlooks the names of objects.
    let resources = if flags.local { &[] } else { resources };
    let targets = Targets { query: flags.targets.query(), resources, is_local: flags.local };
    let objects = targets.objects(session)?;
    if flags.list {
        for object in &objects {
            // kubectl lists nothing for an object that it cannot change, and says nothing of it.
            let _ = update_object(session, flags, &changes, &mut printed::value(object));
        }
        return Ok(());
    }

    // Upstream overlooks removals that `-e` has given, but only after it has made them.
    let seems_empty = changes.set.is_empty() && pairs.is_empty();
    let update = Update {
        flags: &flags.change,
        is_local: flags.local,
        operation: "env updated",
        error_prefix: Some("failed to patch env update to pod template:"),
        sends_unchanged: false,
        late_error: seems_empty.then_some("at least one environment variable must be provided"),
    };
    update.run(session, &objects, &|session, value| {
        update_object(session, flags, &changes, value).map(|()| Vec::new())
    })
}

fn validate(flags: &EnvFlags, resources: &[String]) -> Result<(), Failure> {
    // Upstream forgets `-k` here.
    if resources.is_empty() && flags.targets.files.filename.split().is_empty() {
        return Err(change::no_resources_error());
    }
    if flags.list && flags.change.output.get().is_some_and(|output| !output.is_empty()) {
        return Err(Failure::client("--list and --output may not be specified together"));
    }
    if !flags.keys.split().is_empty() && flags.from.non_empty().is_none() {
        return Err(Failure::client(
            "when specifying --keys, a configmap or secret must be provided with --from",
        ));
    }
    if flags.local && flags.from.non_empty().is_some() {
        return Err(Failure::not_modelled("--from with --local"));
    }
    Ok(())
}

/// `NAME=value` sets a variable, and `NAME-` removes it.
fn parse_changes(pairs: &[String]) -> Result<Changes, Failure> {
    let mut changes = Changes::default();
    for pair in pairs {
        if let Some((name, value)) = pair.split_once('=') {
            change::check_variable_name(name)?;
            // The server omits an empty value, so sending one would look like a change.
            changes.set.push(match value {
                "" => json!({"name": name}),
                value => json!({"name": name, "value": value}),
            });
        } else if let Some(name) = pair.strip_suffix('-') {
            changes.removed.push(name.to_owned());
        } else {
            return Err(Failure::client(format!("unknown environment variable: {pair}")));
        }
    }

    if changes.set.iter().any(|variable| changes.removes(variable)) {
        return Err(Failure::client(
            "can not both modify and remove the same environment variable in the same command",
        ));
    }
    Ok(changes)
}

/// Variables that take their values from the keys of a ConfigMap or Secret.
fn env_from_source(
    session: &mut Session<'_>,
    flags: &EnvFlags,
    source: &Object,
) -> Result<Vec<Value>, Failure> {
    let name = source.name();
    let object = printed::value(source);
    let reference = match source.kind() {
        Kind::ConfigMap => "configMapKeyRef",
        Kind::Secret => "secretKeyRef",
        _ => return Err(Failure::client("unsupported resource specified in --from")),
    };

    let wanted = flags.keys.split();
    let mut variables = Vec::new();
    for (key, _) in object["data"].as_object().into_iter().flatten() {
        if !wanted.is_empty() && !wanted.contains(&key.as_str()) {
            continue;
        }
        // Variable names are upper case, with `_` for `.` and `-`.
        let variable = key.to_uppercase().replace(['.', '-'], "_");
        if variable != *key {
            session.warn(&format!("key {key} transferred to {variable}"));
        }
        variables
            .push(json!({"name": variable, "valueFrom": {reference: {"name": name, "key": key}}}));
    }
    Ok(variables)
}

/// Changes the selected containers, and prints their variables with `--list`.
fn update_object(
    session: &mut Session<'_>,
    flags: &EnvFlags,
    changes: &Changes,
    value: &mut Value,
) -> Result<(), Failure> {
    let kind = text_at(value, "/kind").to_owned();
    let name = text_at(value, "/metadata/name").to_owned();
    let wanted = flags.containers.get().unwrap_or("*");
    let containers = update::containers(update::pod_spec(value)?, wanted);
    if containers.is_empty() {
        session.warn(&format!("{kind}/{name} does not have any containers matching {wanted:?}"));
    }

    let mut existing = containers.iter().flat_map(|container| items(&container["env"]));
    if flags.overwrite == Some(false)
        && let Some(old) = existing.find(|old| changes.overwrites(old))
    {
        return Err(Failure::client(format!(
            "error: {}s/{name} '{}' already has a value ({}), and --overwrite is false",
            kind.to_lowercase(),
            text_at(old, "/name"),
            text_at(old, "/value"),
        )));
    }

    for container in containers {
        let variables = changes.apply(items(&container["env"]));
        if flags.list {
            session.line(&format!("# {kind} {name}, container {}", text_at(container, "/name")));
            for variable in &variables {
                session.line(&list_line(variable));
            }
        }

        if variables.is_empty() {
            container.as_object_mut().map(|fields| fields.remove("env"));
        } else {
            container["env"] = json!(variables);
        }
    }
    Ok(())
}

impl Changes {
    fn removes(&self, variable: &Value) -> bool {
        self.removed.iter().any(|name| variable["name"] == **name)
    }

    fn overwrites(&self, old: &Value) -> bool {
        self.set.iter().any(|new| new["name"] == old["name"] && new["value"] != old["value"])
    }

    /// A variable keeps its place, since later ones may refer to it as `$(NAME)`. Of two new values
    /// for one name, the first counts.
    fn apply(&self, existing: &[Value]) -> Vec<Value> {
        let mut variables: Vec<Value> = Vec::new();
        for variable in existing.iter().chain(&self.set).filter(|variable| !self.removes(variable))
        {
            let has_this_name = |other: &Value| other["name"] == variable["name"];
            match self.set.iter().find(|new| has_this_name(new)) {
                Some(_) if variables.iter().any(has_this_name) => {}
                new => variables.push(new.unwrap_or(variable).clone()),
            }
        }
        variables
    }
}

fn list_line(variable: &Value) -> String {
    let name = text_at(variable, "/name");
    let Some(sources) = variable["valueFrom"].as_object() else {
        return format!("{name}={}", text_at(variable, "/value"));
    };

    let source = sources.iter().find_map(|(field, source)| {
        let text = |pointer| text_at(source, pointer);
        Some(match field.as_str() {
            "configMapKeyRef" => format!("configmap {}, key {}", text("/name"), text("/key")),
            "secretKeyRef" => format!("secret {}, key {}", text("/name"), text("/key")),
            "fieldRef" => format!("field path {}", text("/fieldPath")),
            "resourceFieldRef" => match text("/containerName") {
                "" => format!("resource field {}", text("/resource")),
                container => format!("resource field {container}/{}", text("/resource")),
            },
            _ => return None,
        })
    });
    format!("# {name} from {}", source.as_deref().unwrap_or("invalid valueFrom"))
}
