//! Lists what a lesson holds that may be private.

use std::net::Ipv4Addr;

use serde_json::Value;

use podlab_engine::SortedSet;

use crate::dump::Key;
use crate::json::{self, text};
use crate::report::counted;

/// Parts of the names of variables, keys and flags that usually hold credentials.
const CREDENTIAL_WORDS: [&str; 8] =
    ["password", "passwd", "secret", "token", "apikey", "api_key", "access_key", "credential"];
/// Endings that are those of files, not of hosts.
const FILE_ENDINGS: &str = "yaml yml json conf cfg ini toml xml txt log sh py js \
    jar crt key pem sock pid html properties sql so";
const PUBLIC_HOSTS: [&str; 6] =
    ["kubernetes.io", "k8s.io", "podlab.dev", "docker.io", "cluster.local", "203.0.113.1"];
const NAMES_IN_LINE: usize = 3;

#[derive(Default)]
struct Findings {
    credentials: SortedSet<String>,
    variables: SortedSet<String>,
    hosts: SortedSet<String>,
    addresses: SortedSet<String>,
}

/// `objects` are those of the lesson; `rest` is all else that came from the dump.
pub(crate) fn lines<'v>(
    objects: impl Iterator<Item = (Key, &'v Value)>,
    rest: &[&Value],
) -> Vec<String> {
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
    rest.iter().for_each(|value| findings.search("the cluster", "", value));

    let mut lines: Vec<String> =
        findings.credentials.iter().map(|it| format!("looks like a credential: {it}")).collect();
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

    lines.push("the names, labels, annotations and command lines of all objects".to_owned());
    lines
}

impl Findings {
    fn search(&mut self, place: &str, field: &str, value: &Value) {
        match value {
            Value::Array(items) => items.iter().for_each(|item| self.search(place, field, item)),
            Value::Object(fields) => {
                if field == "env" && value["value"].is_string() {
                    self.add_variable(place, text(&value["name"]), text(&value["value"]));
                }
                fields.iter().for_each(|(name, value)| self.search(place, name, value));
            }
            Value::String(text)
                if !matches!(
                    field,
                    "apiVersion" | "key" | "fieldPath" | "jsonPath" | "topologyKey"
                ) =>
            {
                self.search_text(place, field, text);
            }
            _ => {}
        }
    }

    fn add_variable(&mut self, place: &str, name: &str, value: &str) {
        self.variables.insert(name.to_owned());
        if names_credential(name)
            && !value.starts_with(['/', '$'])
            && !value.starts_with("placeholder")
        {
            self.credentials.insert(format!("{name} in {place}"));
        }
    }

    fn search_text(&mut self, place: &str, field: &str, text: &str) {
        let is_key = field.to_lowercase().ends_with("password") && !text.starts_with("placeholder");
        if is_key || text.contains("PRIVATE KEY") || text.lines().any(has_credential) {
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

fn names_credential(name: &str) -> bool {
    let name = name.to_lowercase();
    CREDENTIAL_WORDS.iter().any(|word| name.ends_with(word))
        || name.ends_with("_pass")
        || name.ends_with("secret_key")
}

/// `password = x`, `--token=x`, `postgres://user:x@host`.
fn has_credential(line: &str) -> bool {
    let is_real = |value: &str| {
        let value = value.trim().trim_start_matches(['"', '\'']);
        !value.is_empty() && !value.starts_with(['$', '/']) && !value.starts_with("placeholder")
    };
    let setting = line
        .split_once(['=', ':'])
        .filter(|(name, _)| names_credential(name.trim().trim_matches('"')));
    let login = line
        .split_once("://")
        .and_then(|(_, rest)| rest.split('/').next()?.split_once('@')?.0.split_once(':'));

    setting.into_iter().chain(login).any(|(_, value)| is_real(value))
}

fn is_host(word: &str) -> bool {
    word.rsplit_once('.').is_some_and(|(_, ending)| {
        ending.len() >= 2
            && ending.bytes().all(|byte| byte.is_ascii_lowercase())
            && !FILE_ENDINGS.split(' ').any(|known| known == ending)
    })
}
