//! Lists where a lesson has placeholders, and what it still holds that may be private.

use std::net::Ipv4Addr;

use serde_json::Value;

use podlab_engine::{SortedMap, SortedSet};

use crate::Values;
use crate::dump::Key;
use crate::json::{self, text};
use crate::placeholders::has_placeholder;
use crate::redaction::Holds;
use crate::report::{Report, counted};

/// Endings that are those of files, not of hosts.
const FILE_ENDINGS: &str = "yaml yml json conf cfg ini toml xml txt log sh py js \
    jar crt key pem sock pid html properties sql so";
const PUBLIC_HOSTS: [&str; 6] =
    ["kubernetes.io", "k8s.io", "podlab.dev", "docker.io", "cluster.local", "203.0.113.1"];
/// Fields whose values look like hosts, and are none.
const NAME_FIELDS: [&str; 5] = ["apiVersion", "key", "fieldPath", "jsonPath", "topologyKey"];
const NAMES_IN_LINE: usize = 3;

#[derive(Default)]
struct Findings {
    /// By object: the fields, variables and keys that have placeholders.
    replaced: SortedMap<String, SortedSet<String>>,
    credentials: SortedSet<String>,
    variables: SortedSet<String>,
    hosts: SortedSet<String>,
    addresses: SortedSet<String>,
}

/// `objects` and `cluster` are those of the lesson.
pub(crate) fn list<'v>(
    objects: impl Iterator<Item = (Key, &'v Value)>,
    cluster: &Value,
    values: Values,
    report: &mut Report,
) {
    let mut findings = Findings::default();
    let mut config_maps = SortedSet::new();
    let mut custom = SortedSet::new();

    let is_made_here =
        |key: &Key| matches!(key.kind.as_str(), "Secret" | "CustomResourceDefinition");
    for (key, object) in objects.filter(|(key, _)| !is_made_here(key)) {
        findings.search(&key.to_string(), "", object);
        if key.kind == "ConfigMap"
            && json::fields(&object["data"]).any(|(_, it)| *it != "placeholder")
        {
            config_maps.insert(key.to_string());
        } else if key.is_custom() {
            custom.insert(key.to_string());
        }
    }
    findings.search("the nodes", "", cluster);

    for (place, fields) in findings.replaced {
        report.replaced.push(format!("{place}: {}", Vec::from_iter(fields).join(", ")));
    }
    let lines = &mut report.private;
    if values == Values::Kept {
        lines
            .extend(findings.credentials.iter().map(|it| format!("looks like a credential: {it}")));
    } else {
        // What is left of these is harmless.
        findings.variables.clear();
        config_maps.clear();
        custom.clear();

        if !report.replaced.is_empty() {
            let note = "Equal values have the same placeholder. --keep-values keeps the values.";
            report.replaced.insert(0, note.to_owned());
        }
    }

    let lists = [
        ("variable", " with values", findings.variables),
        ("ConfigMap", "", config_maps),
        ("custom resource", "", custom),
        ("host name", "", findings.hosts),
        ("IP", "", findings.addresses),
    ];
    for (noun, rest, names) in lists {
        let names: Vec<String> = names.into_iter().collect();
        for (index, part) in names.chunks(NAMES_IN_LINE).enumerate() {
            let lead = if index == 0 {
                format!("{}{rest}:", counted(names.len(), noun))
            } else {
                " ".to_owned()
            };
            lines.push(format!("{lead} {}", part.join(", ")));
        }
    }

    lines.push(match values {
        Values::Kept => {
            "the names, labels, annotations and command lines of all objects".to_owned()
        }
        Values::Replaced => {
            "the names of objects, images, users, variables, keys and mounted paths".to_owned()
        }
    });
}

impl Findings {
    fn search(&mut self, place: &str, field: &str, value: &Value) {
        match value {
            Value::Array(words) if matches!(field, "command" | "args") => {
                let words: Vec<&str> = words.iter().map(text).collect();
                self.search_text(place, field, &words.join(" "));
            }
            Value::Array(items) => items.iter().for_each(|item| self.search(place, field, item)),
            Value::Object(fields) => {
                let setting = value["name"].as_str().filter(|_| value["value"].is_string());
                self.variables.extend(setting.filter(|_| field == "env").map(str::to_owned));
                if value["kind"] == "Secret"
                    && value.get("data").or(value.get("stringData")).is_some()
                {
                    self.credentials.insert(format!("a Secret in {place}"));
                }

                for (name, value) in fields {
                    if has_placeholder(name) {
                        self.add_replaced(place, &format!("a key of {field}"));
                    }
                    let name = match setting {
                        Some(setting) if name == "value" => setting,
                        _ if field == "changes" => "its revisions",
                        _ => name,
                    };
                    self.search(place, name, value);
                }
            }
            Value::String(text) if !NAME_FIELDS.contains(&field) => {
                self.search_text(place, field, text)
            }
            _ => {}
        }
    }

    fn add_replaced(&mut self, place: &str, field: &str) {
        self.replaced.entry(place.to_owned()).or_default().insert(field.to_owned());
    }

    fn search_text(&mut self, place: &str, field: &str, text: &str) {
        if has_placeholder(text) {
            self.add_replaced(place, field);
        }
        if is_credential(field, text)
            || text.contains("PRIVATE KEY")
            || text.lines().any(has_credential)
        {
            self.credentials.insert(format!("{field} in {place}"));
        }

        for word in text.split(|it: char| !it.is_ascii_alphanumeric() && !matches!(it, '.' | '-')) {
            let word = word.trim_matches(['.', '-']);
            if PUBLIC_HOSTS.iter().any(|host| word.ends_with(host)) {
                continue;
            }

            match word.parse::<Ipv4Addr>() {
                Ok(address) if address.is_loopback() || address.is_unspecified() => {}
                Ok(_) => drop(self.addresses.insert(word.to_owned())),
                Err(_) if is_host(word) => drop(self.hosts.insert(word.to_owned())),
                Err(_) => {}
            }
        }
    }
}

fn is_credential(name: &str, value: &str) -> bool {
    let is_real =
        !value.is_empty() && !value.starts_with(['$', '/']) && !value.starts_with("placeholder");
    is_real && Holds::by_name(name) == Holds::Credential
}

/// `password = x`, `--token x`, `{"apiKey":"x"}`, `postgres://user:x@host`.
fn has_credential(line: &str) -> bool {
    let words = || line.split(|it: char| " \t=:;,&?\"'".contains(it)).filter(|it| !it.is_empty());
    let login = line
        .split_once("://")
        .and_then(|(_, rest)| rest.split('/').next()?.split_once('@')?.0.split_once(':'));

    words()
        .zip(words().skip(1))
        .any(|(name, value)| !name.contains('/') && is_credential(name, value))
        || login.is_some_and(|(_, value)| is_credential("password", value))
}

fn is_host(word: &str) -> bool {
    word.rsplit_once('.').is_some_and(|(_, ending)| {
        ending.len() >= 2
            && ending.bytes().all(|byte| byte.is_ascii_lowercase())
            && !FILE_ENDINGS.split(' ').any(|known| known == ending)
    })
}
