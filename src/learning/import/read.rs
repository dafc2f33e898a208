//! Reads objects from what kubectl prints: lists and single objects in YAML or JSON, and the stream
//! or the folder of `kubectl cluster-info dump`.

use serde_json::{Value, json};

use podlab_model::{Kind, Object, removed_api, version::Version, yaml};
use podlab_scenario::folder::FolderError;
use podlab_scenario::{Folder, bundle, walk};

use crate::dump::{Dump, Key, built_in_kind, group_of};
use crate::json::{self, text};
use crate::report::counted;
use crate::{ImportError, appended};

/// The lines between which `cluster-info dump` prints a log.
const LOG_START: &str = "==== START logs for container ";
const LOG_END: &str = "==== END logs for container ";
/// In a message of the YAML reader, a part of the file follows these words.
const QUOTING: [&str; 3] = ["anchor", "map key", "cannot decode"];
/// Every kind with a beta version that podlab knows was still served by this release.
const OLD_RELEASE: &str = "v1.15.0";

pub(crate) const KUSTOMIZATION_FILES: [&str; 3] =
    ["kustomization.yaml", "kustomization.yml", "Kustomization"];

impl Dump {
    /// Adds the objects of a text; `file` is its name in messages.
    ///
    /// # Errors
    /// When it is neither YAML nor JSON, or has no object.
    pub fn read_text(&mut self, file: &str, text: &str) -> Result<(), ImportError> {
        let documents = self.documents(file, text).map_err(ImportError::Unreadable)?;
        if !documents.iter().any(|document| document["kind"].is_string()) {
            return Err(ImportError::Unreadable(format!(
                "{file}: there is no Kubernetes object in it; podlab reads what `kubectl get` \
                 prints with `-o yaml` or `-o json`, and `kubectl cluster-info dump`"
            )));
        }

        self.add_all(file, documents);
        Ok(())
    }

    /// Adds the objects of all YAML and JSON files, at any depth. A file that cannot be read is
    /// left out, and named in the report.
    ///
    /// # Errors
    /// When the folder cannot be listed, or a kustomization or chart in it cannot be built.
    pub fn read_folder(&mut self, folder: &Folder) -> Result<(), ImportError> {
        let unreadable = |error: FolderError| ImportError::Unreadable(error.to_string());
        let all = walk::files(folder, String::new()).map_err(unreadable)?;
        let built: Vec<&str> = all.iter().filter_map(|path| folder_to_build(path)).collect();

        // Unlike `all`, this has the files of a hidden folder under the name of a link to it.
        let paths = walk::visible_files(folder, String::new()).map_err(unreadable)?;
        let is_plain = |path: &&String| !built.iter().any(|folder| path.starts_with(folder));
        for path in paths.iter().filter(|path| is_manifest(path)).filter(is_plain) {
            let file = folder.display(path);
            let text = folder.text(path).map_err(|error| error.to_string());

            // A build reads the plain files too, but only the last output in each.
            if built.is_empty() || text.as_ref().is_ok_and(|it| appended::outputs(it).len() > 1) {
                match text.and_then(|text| self.documents(&file, &text)) {
                    Ok(documents) => self.add_all(&file, documents),
                    Err(why) => self.report.left_out.push(why),
                }
            }
        }

        if !built.is_empty() {
            let objects = bundle::objects_in(folder)
                .map_err(|error| ImportError::Unreadable(error.to_string()))?;
            self.add_all(&folder.display(""), objects);
        }
        Ok(())
    }

    fn documents(&mut self, file: &str, text: &str) -> Result<Vec<Value>, String> {
        let text = without_logs(text);
        let mut reader = yaml::Reader::default();
        let mut documents = Vec::new();

        for output in appended::outputs(&text) {
            // This is much faster, and a dump is large. The other reader has the better messages.
            if output.text.trim_start().starts_with('{')
                && let Ok(values) = serde_json::Deserializer::from_str(output.text)
                    .into_iter()
                    .collect::<Result<Vec<Value>, _>>()
            {
                documents.extend(values);
                continue;
            }

            let at = |place: yaml::Place| {
                format!("{file}:{}:{}", output.lines_before + place.line, place.column)
            };
            let read = reader.read_manifests(file, output.text).map_err(|error| {
                format!("{}: {}", at(error.place), before_quote(&error.message))
            })?;

            for document in read {
                self.report.left_out.extend(document.duplicates.iter().map(|it| {
                    format!("{}: {}, which is given again below", at(it.first.start), it.pointer)
                }));
                documents.push(document.value);
            }
        }
        Ok(documents)
    }

    fn add_all(&mut self, file: &str, documents: Vec<Value>) {
        let others: usize = documents.into_iter().map(|document| self.add(document)).sum();
        if others > 0 {
            let others = counted(others, "document");
            self.report.left_out.push(format!("{file}: {others} without apiVersion, kind or name"));
        }
    }

    /// Adds an object or a list of them, and returns how many are no objects.
    fn add(&mut self, mut document: Value) -> usize {
        let kind = text(&document["kind"]).to_owned();
        let version = document["apiVersion"].clone();
        if kind.is_empty() || !version.is_string() {
            return 1;
        }

        let Some(item_kind) = kind.strip_suffix("List").filter(|_| document.get("items").is_some())
        else {
            return usize::from(!self.add_object(document));
        };
        let items = match document["items"].take() {
            Value::Array(items) => items,
            other => return usize::from(!other.is_null()),
        };

        let others = items.into_iter().map(|mut item| {
            // The items of a `PodList` do not say that they are Pods.
            if item.is_object() && item["kind"].is_null() {
                item["kind"] = json!(item_kind);
                item["apiVersion"] = version.clone();
            }
            self.add(item)
        });
        others.sum()
    }

    /// Returns whether it has a name, or needs none.
    fn add_object(&mut self, mut object: Value) -> bool {
        if matches!(group_of(&object), "podlab.dev" | "kustomize.config.k8s.io") {
            return true;
        } else if json::name(&object).is_empty() {
            return false;
        }
        json::remove(&mut object, "metadata", &["managedFields"]);

        let kind = built_in_kind(&object).or_else(|| self.successor(&mut object));
        match kind {
            Some(Kind::Event) => self.add_event(&object),
            Some(kind) => self.add_built_in(kind, object),
            None if is_built_in_group(group_of(&object)) => {
                let what = format!("{} {}", text(&object["apiVersion"]), text(&object["kind"]));
                self.report.leave_out(&Key::of(&object), &format!("podlab does not serve {what}"));
            }
            None => drop(self.objects.insert(Key::of(&object), object)),
        }
        true
    }

    /// Gives an object of a removed beta version today's.
    fn successor(&mut self, object: &mut Value) -> Option<Kind> {
        let old: Version = OLD_RELEASE.parse().ok()?;
        let version = text(&object["apiVersion"]).to_owned();
        let (kind, _) = removed_api::still_served(&version, text(&object["kind"]), old)?;

        object["apiVersion"] = json!(kind.api_version());
        self.report.change(&Key::of(object), &format!("{version} became {}", kind.api_version()));
        Some(kind)
    }

    fn add_event(&mut self, event: &Value) {
        let about = event.get("involvedObject").unwrap_or(&event["regarding"]);
        let message = event.get("message").unwrap_or(&event["note"]);

        let key = Key::new(text(&about["kind"]), text(&about["namespace"]), text(&about["name"]));
        self.events.entry(key).or_default().push(text(message).to_owned());
    }

    fn add_built_in(&mut self, kind: Kind, mut object: Value) {
        if !kind.is_namespaced() {
            json::remove(&mut object, "metadata", &["namespace"]);
        } else if json::namespace(&object).is_empty() {
            object["metadata"]["namespace"] = json!("default");
        }

        let key = Key::of(&object);
        let mut unknown = Vec::new();
        match Object::from_value(kind, object, &mut unknown) {
            Ok(typed) => drop(self.objects.insert(key.clone(), typed.to_value())),
            Err(error) => {
                // The rest of the message quotes the value.
                let expected = error.message.rsplit_once(", expected ");
                let why = match expected.filter(|_| error.message.starts_with("invalid type")) {
                    Some((_, expected)) => format!("is not {expected}"),
                    None => "cannot be read".to_owned(),
                };
                self.report.leave_out(&key, &format!("{} {why}", error.path));
            }
        }

        for path in unknown.iter().filter(|path| !path.starts_with("status")) {
            self.report.leave_out(&key, &format!("the unknown field {path}"));
        }
    }
}

pub(crate) fn is_manifest(path: &str) -> bool {
    let extension = path.rsplit_once('.').map_or("", |(_, extension)| extension);
    let is_hidden = path.split('/').any(|name| name.starts_with('.'));
    !is_hidden && ["yaml", "yml", "json"].iter().any(|known| extension.eq_ignore_ascii_case(known))
}

/// The folder of a chart or a kustomization, with its `/`, if this file makes it one.
pub(crate) fn folder_to_build(path: &str) -> Option<&str> {
    let name = path.rsplit('/').next().unwrap_or(path);
    (name == "Chart.yaml" || KUSTOMIZATION_FILES.contains(&name))
        .then(|| &path[..path.len() - name.len()])
}

/// The group of a custom resource has a dot.
fn is_built_in_group(group: &str) -> bool {
    !group.contains('.')
        || group == "metrics.k8s.io"
        || Kind::all().any(|kind| kind.info().group == group)
}

/// A message of the YAML reader, up to where it quotes the file: a password that begins with `*` is
/// an "unknown anchor".
fn before_quote(message: &str) -> &str {
    let ends = QUOTING.iter().filter_map(|words| Some(message.find(words)? + words.len()));
    &message[..ends.min().unwrap_or(message.len())]
}

/// Logs become empty lines, so that the others keep their numbers.
fn without_logs(text: &str) -> String {
    let mut kept = String::with_capacity(text.len());
    let mut is_in_log = false;

    // Some editors and shells begin each output with a byte order mark.
    for line in text.lines().map(|line| line.trim_start_matches('\u{feff}')) {
        is_in_log |= line.starts_with(LOG_START);
        if !is_in_log && !line.starts_with("Cluster info dumped to ") {
            kept.push_str(line);
        }
        kept.push('\n');

        // A log need not end with a line feed.
        is_in_log &= !line.contains(LOG_END);
    }
    kept
}
