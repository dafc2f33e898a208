//! `kubectl set env`.
//!
//! Source: `kubectl/pkg/cmd/set/set_env.go`.

use serde_json::{Value, json};

use podlab_model::{Kind, Object, ObjectKey, json_text};
use podlab_printers::manifest as printed;

use crate::cmd::change::{self, ChangeFlags};
use crate::failure::Failure;
use crate::flags::{Args, Ignored, List, Text, flags};
use crate::json::{items, text_at};
use crate::resources::{self, TargetFlags};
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
        change: ChangeFlags,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &EnvFlags) -> Result<(), Failure> {
    let (resources, pairs) = change::split_resources_and_pairs(&flags.args, "environment")?;
    if resources.is_empty() && !flags.targets.files.are_given() {
        return Err(change::no_resources_error());
    }

    let mut set = Vec::new();
    let mut removed = Vec::new();
    for pair in pairs.iter().chain(flags.env.all()) {
        match pair.split_once('=') {
            Some((name, value)) => set.push(json!({"name": name, "value": value})),
            // `NAME-` removes a variable.
            None => removed.push(pair.trim_end_matches('-').to_owned()),
        }
    }
    if set.iter().any(|variable| removed.iter().any(|name| variable["name"] == **name)) {
        let message =
            "can not both modify and remove the same environment variable in the same command";
        return Err(Failure::client(message));
    }

    if let Some(source) = flags.from.get() {
        set.extend(env_from_source(session, flags, source)?);
    }
    if !flags.list && set.is_empty() && removed.is_empty() {
        return Err(Failure::client("at least one environment variable must be provided"));
    }

    let found = flags.targets.query().fetch_targets(session, resources)?;
    let wanted = flags.containers.get().unwrap_or("*");
    if flags.list {
        for item in &found.items {
            print_env(session, &item.object, wanted);
        }
        return Failure::aggregate(found.failures.clone());
    }

    change::patch_each(session, &flags.change, &found, "env updated", |value| {
        update(value, wanted, &set, &removed, flags)
    })
}

/// Variables that take their values from the keys of a ConfigMap or Secret.
fn env_from_source(
    session: &mut Session<'_>,
    flags: &EnvFlags,
    source: &str,
) -> Result<Vec<Value>, Failure> {
    let (word, name) = source.split_once('/').unwrap_or_default();
    let kind = resources::builtin_kind(word)?;
    let reference = match kind {
        Kind::ConfigMap => "configMapKeyRef",
        Kind::Secret => "secretKeyRef",
        _ => {
            return Err(Failure::client(format!(
                "unsupported resource specified in --from: {source}"
            )));
        }
    };

    let namespace = session.namespace();
    let object = printed::value(&session.get(&ObjectKey::new(kind, namespace, name))?);
    let wanted = flags.keys.split();
    let prefix = flags.prefix.or_empty();

    let mut variables = Vec::new();
    for (key, _) in object["data"].as_object().into_iter().flatten() {
        if !wanted.is_empty() && !wanted.contains(&key.as_str()) {
            continue;
        }
        // Variable names are upper case, with `_` for `.` and `-`.
        let plain = key.to_uppercase().replace(['.', '-'], "_");
        variables.push(json!({
            "name": format!("{prefix}{plain}"),
            "valueFrom": {reference: {"name": name, "key": key}},
        }));
    }
    Ok(variables)
}

fn update(
    value: &mut Value,
    wanted: &str,
    set: &[Value],
    removed: &[String],
    flags: &EnvFlags,
) -> Result<(), Failure> {
    // The errors read from a copy, because the spec is borrowed for the change.
    let copy = value.clone();
    let spec = change::pod_spec(value).ok_or_else(|| change::no_pod_spec_error(&copy))?;

    let mut found = false;
    for container in spec.get_mut("containers").and_then(Value::as_array_mut).into_iter().flatten()
    {
        if wanted != "*" && container["name"] != *wanted {
            continue;
        }
        found = true;

        let mut variables = items(&container["env"]).to_vec();
        for variable in set {
            match variables.iter_mut().find(|known| known["name"] == variable["name"]) {
                // A variable keeps its place, since later ones may refer to it as `$(NAME)`.
                Some(known) if flags.overwrite.unwrap_or(true) => *known = variable.clone(),
                Some(_) => {
                    let name = text_at(variable, "/name");
                    let old = text_at(&copy, "/metadata/name");
                    return Err(Failure::client(format!(
                        "'{name}' already has a value in {old}, and --overwrite is false"
                    )));
                }
                None => variables.push(variable.clone()),
            }
        }

        variables.retain(|known| !removed.iter().any(|name| known["name"] == **name));
        if variables.is_empty() {
            container.as_object_mut().map(|fields| fields.remove("env"));
        } else {
            container["env"] = json!(variables);
        }
    }

    if found {
        Ok(())
    } else {
        Err(Failure::client(format!("unable to find container named {wanted:?}")))
    }
}

fn print_env(session: &mut Session<'_>, object: &Object, wanted: &str) {
    let mut value = printed::value(object);
    let title = format!("{} {}", object.kind().name(), object.name());
    let Some(spec) = change::pod_spec(&mut value) else { return };
    for container in items(&spec["containers"]) {
        let name = text_at(container, "/name");
        if wanted != "*" && name != wanted {
            continue;
        }

        session.line(&format!("# {title}, container {name}"));
        for variable in items(&container["env"]) {
            let key = text_at(variable, "/name");
            session.line(&match variable.get("valueFrom") {
                Some(source) => format!("# {key} from {}", json_text::compact(source)),
                None => format!("{key}={}", text_at(variable, "/value")),
            });
        }
    }
}
