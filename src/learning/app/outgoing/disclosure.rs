//! Lists what is private in a scenario or an attempt, which cannot be replayed without it.

use podlab_cluster::{Cluster, Input};
use podlab_engine::{SortedMap, SortedSet};
use podlab_model::core::Secret;
use podlab_model::{Kind, Meta, bootstrap_token};
use podlab_scenario::failure::Purpose;
use podlab_scenario::own_files::own_path;
use podlab_scenario::{Scenario, secrets};
use podlab_session::Session;
use podlab_session::attempt::Attempt;
use podlab_session::past::Past;
use podlab_session::recording::typed_lines;
use serde_json::json;

use crate::locale::Locale;

/// Whether the user has agreed to pass on what is private.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Consent {
    Given,
    NotGiven,
}

#[derive(Debug, Default)]
pub struct Disclosure {
    /// The git-ignored files that the scenario has content from.
    pub ignored_files: Vec<String>,
    /// The names of the Secrets that the user has given values to. An unknown name is empty.
    pub secrets: SortedSet<String>,
    /// The user's own files, by their paths in the home folder.
    pub files: SortedSet<String>,
}

/// Returns the session's attempt, for a file or a link.
///
/// # Errors
/// What the user has to agree to first.
pub fn attempt_text(session: &Session, consent: Consent) -> Result<String, Disclosure> {
    if consent == Consent::NotGiven {
        let inputs = session.learner_inputs().map(|entry| &entry.input);
        let mut disclosure = Disclosure::of_inputs(session.scenario(), inputs);
        disclosure.secrets.extend(secrets_made_in(session));
        if !disclosure.is_empty() {
            return Err(disclosure);
        }
    }
    Ok(session.attempt_text())
}

impl Disclosure {
    #[must_use]
    pub fn of_scenario(scenario: &Scenario) -> Self {
        match &scenario.ignored_files {
            Some(files) => Self { ignored_files: files.clone(), ..Self::default() },
            // Any of them may have come from an ignored file.
            None => {
                let secrets = scenario.custom_secrets().into_iter().map(str::to_owned).collect();
                Self { secrets, ..Self::default() }
            }
        }
    }

    /// What can be told without a replay, which adds [`secrets_made_in`].
    #[must_use]
    pub fn of_attempt(attempt: &Attempt) -> Self {
        let mut disclosure = Self::of_inputs(&attempt.scenario, attempt.inputs());
        disclosure.search_files(&attempt.scenario, attempt.stored_files());
        disclosure
    }

    fn of_inputs<'i>(scenario: &Scenario, inputs: impl Iterator<Item = &'i Input>) -> Self {
        let mut disclosure = Self::of_scenario(scenario);
        let mut keys = SortedMap::<u64, Vec<u8>>::new();

        for input in inputs {
            match input {
                Input::Keys { terminal, bytes } => {
                    keys.entry(u64::from(*terminal)).or_default().extend(bytes);
                }
                Input::Typed { invocation: stream, bytes }
                | Input::StreamData { call: stream, bytes } => {
                    keys.entry(*stream).or_default().extend(bytes);
                }
                Input::WriteFile { name, bytes } if !bytes.is_empty() => {
                    disclosure.files.extend(own_path(name).map(str::to_owned));
                    disclosure.search(&String::from_utf8_lossy(bytes));
                }
                Input::Script(script) if Purpose::of(input).is_none() => {
                    disclosure.search(&script.text);
                    disclosure.search(&String::from_utf8_lossy(&script.stdin));
                }
                Input::Kubectl { line, files, stdin, .. } => {
                    disclosure.search(line);
                    disclosure.search(stdin.as_deref().unwrap_or_default());
                    disclosure.search_files(scenario, files.iter());
                }
                Input::AtTerminal { line, files, .. } => {
                    disclosure.search(line);
                    disclosure.search_files(scenario, files.iter());
                }
                Input::Edited { text: Some(text), .. } => disclosure.search(text),
                Input::Api { request, .. } if request.kind == Kind::Secret => {
                    let body = json!(request.body);
                    if body.get("Manifest").is_some() || body.get("Patch").is_some() {
                        let name = body["Manifest"]["metadata"]["name"].as_str();
                        disclosure.secrets.insert(name.unwrap_or(&request.name).to_owned());
                    }
                }
                _ => {}
            }
        }

        // Keys that were erased again, or never entered, are in the attempt too.
        for typed in keys.values() {
            let typed = as_text(typed);
            disclosure.search(&typed);
            disclosure.search(&with_corrections(&typed));
        }
        disclosure
    }

    fn search(&mut self, text: &str) {
        self.secrets.extend(secrets::names_in(text));
    }

    fn search_files<'f>(
        &mut self,
        scenario: &Scenario,
        files: impl Iterator<Item = (&'f String, &'f String)>,
    ) {
        for (name, text) in files {
            if scenario.files().get(name) != Some(text) {
                self.search(text);
            }
        }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.ignored_files.is_empty() && self.secrets.is_empty() && self.files.is_empty()
    }

    /// A line for each private thing, below a sentence that introduces them.
    #[must_use]
    pub fn describe(&self, locale: &Locale) -> String {
        let item = |id, name: &String| format!("  {}", locale.sentence(id, &[("name", name)]));
        let secrets = self.secrets.iter().map(|name| {
            item(if name.is_empty() { "private-unnamed-secret" } else { "private-secret" }, name)
        });

        let mut lines = vec![locale.text("private-list")];
        lines.extend(secrets);
        lines.extend(self.ignored_files.iter().map(|path| item("private-ignored-file", path)));
        lines.extend(self.files.iter().map(|path| item("private-file", path)));
        lines.join("\n")
    }
}

/// Keys as lines of text, without the escape sequences of arrows and of pasting.
fn as_text(keys: &[u8]) -> String {
    let keys = String::from_utf8_lossy(keys).replace(['\r', '\u{3}', '\u{15}'], "\n");
    let mut parts = keys.split("\u{1b}[");
    let first = parts.next().unwrap_or_default();
    let others = parts.map(|part| {
        let end = part.trim_start_matches(|sign: char| sign.is_ascii_digit() || sign == ';');
        end.get(1..).unwrap_or_default()
    });
    [first].into_iter().chain(others).collect()
}

fn with_corrections(typed: &str) -> String {
    let mut text = String::new();
    for key in typed.chars() {
        match key {
            '\u{7f}' | '\u{8}' => drop(text.pop()),
            _ => text.push(key),
        }
    }
    text
}

/// Returns the names of the Secrets that the user has made in a session. It finds those that the
/// keys do not show, for example after Tab completion, or from `helm install`.
#[must_use]
pub fn secrets_made_in(session: &Session) -> SortedSet<String> {
    let typed = typed_lines(session);
    let mut names = SortedSet::from_iter(typed.iter().flat_map(|line| secrets::names_in(line)));

    let at_arrival = SortedSet::from_iter(secret_values(Past::at_arrival(session).cluster()));
    let mut podlabs_texts = vec![&*session.scenario().text];
    podlabs_texts.extend(session.learner_inputs().filter_map(|entry| match &entry.input {
        Input::Script(script) if Purpose::of(&entry.input).is_some() => Some(&*script.text),
        _ => None,
    }));

    for value in secret_values(session.cluster()) {
        let is_podlabs = podlabs_texts.iter().any(|text| {
            text.contains(&value.name) && value.forms.iter().any(|form| text.contains(form))
        });
        if !is_podlabs && !at_arrival.contains(&value) {
            names.insert(value.name);
        }
    }
    names
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct SecretValue {
    /// That of its Secret.
    name: String,
    /// As text, and in base64.
    forms: [String; 2],
}

/// Without the tokens and the releases that Kubernetes and helm keep.
fn secret_values(cluster: &Cluster) -> Vec<SecretValue> {
    const GENERATED: [&str; 2] = ["kubernetes.io/service-account-token", "helm.sh/release.v1"];

    let mut values = Vec::new();
    for secret in cluster.all::<Secret>() {
        let is_generated = GENERATED.contains(&secret.type_.as_deref().unwrap_or_default());
        if is_generated || bootstrap_token::is_token(&secret) {
            continue;
        }
        for value in secret.data.iter().flat_map(|data| data.values()) {
            let plain = String::from_utf8_lossy(&value.0).into_owned();
            let encoded = json!(value).as_str().expect("bytes are written as text").to_owned();
            let name = secret.metadata.name().to_owned();
            values.push(SecretValue { name, forms: [plain, encoded] });
        }
    }
    values
}
