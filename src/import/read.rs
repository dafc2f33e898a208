//! Reads objects from what kubectl prints: lists and single objects in YAML or JSON, and the stream
//! or the folder of `kubectl cluster-info dump`.

use serde_json::{Value, json};

use podlab_model::{Kind, Object, removed_api, version::Version, yaml};
use podlab_scenario::{Folder, bundle};

use crate::ImportError;
use crate::dump::{Dump, Key, built_in_kind, group_of};
use crate::json::{self, text};

/// The lines between which `cluster-info dump` prints a log.
const LOG_START: &str = "==== START logs for container ";
const LOG_END: &str = "==== END logs for container ";
/// Every kind with a beta version that podlab knows was still served by this release.
const OLD_RELEASE: &str = "v1.15.0";

impl Dump {
    /// Adds the objects of a text; `file` is its name in messages.
    ///
    /// # Errors
    /// When it is neither YAML nor JSON, or has no object.
    pub fn read_text(&mut self, file: &str, text: &str) -> Result<(), ImportError> {
        let mut documents = documents(file, text).map_err(ImportError::Unreadable)?;
        documents.retain(|document| document["kind"].is_string());
        if documents.is_empty() {
            return Err(ImportError::Unreadable(format!(
                "{file}: there is no Kubernetes object in it; podlab reads what `kubectl get` \
                 prints with `-o yaml` or `-o json`, and `kubectl cluster-info dump`"
            )));
        }

        documents.into_iter().for_each(|document| self.add(document));
        Ok(())
    }

    /// Adds the objects of all YAML and JSON files, at any depth. A file that cannot be read is
    /// left out, and named in the report.
    ///
    /// # Errors
    /// When the folder cannot be listed, or a kustomization or chart in it cannot be built.
    pub fn read_folder(&mut self, folder: &Folder) -> Result<(), ImportError> {
        let paths = folder.files().map_err(|error| ImportError::Unreadable(error.to_string()))?;

        if paths.iter().any(|path| has_to_be_built(path)) {
            let objects = bundle::objects_in(folder)
                .map_err(|error| ImportError::Unreadable(error.to_string()))?;
            objects.into_iter().for_each(|object| self.add(object));
            return Ok(());
        }

        for path in paths.iter().filter(|path| is_manifest(path)) {
            let text = folder.text(path).map_err(|error| error.to_string());
            match text.and_then(|text| documents(&folder.display(path), &text)) {
                Ok(documents) => documents.into_iter().for_each(|document| self.add(document)),
                Err(why) => self.report.left_out.push(why),
            }
        }
        Ok(())
    }

    fn add(&mut self, mut document: Value) {
        let kind = text(&document["kind"]).to_owned();
        let version = document["apiVersion"].clone();
        if kind.is_empty() || !version.is_string() {
            return;
        }

        let Some(item_kind) = kind.strip_suffix("List").filter(|_| document.get("items").is_some())
        else {
            return self.add_object(document);
        };
        let Value::Array(items) = document["items"].take() else { return };

        for mut item in items.into_iter().filter(Value::is_object) {
            // The items of a `PodList` do not say that they are Pods.
            if item["kind"].is_null() {
                item["kind"] = json!(item_kind);
                item["apiVersion"] = version.clone();
            }
            self.add(item);
        }
    }

    fn add_object(&mut self, mut object: Value) {
        let is_no_object = matches!(group_of(&object), "podlab.dev" | "kustomize.config.k8s.io");
        if json::name(&object).is_empty() || is_no_object {
            return;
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
            // The message may quote the value.
            Err(error) if kind == Kind::Secret => {
                self.report.leave_out(&key, &format!("{} cannot be read", error.path));
            }
            Err(error) => self.report.leave_out(&key, &error.to_string()),
        }

        for path in unknown.iter().filter(|path| !path.starts_with("status")) {
            self.report.leave_out(&key, &format!("the unknown field {path}"));
        }
    }
}

fn is_manifest(path: &str) -> bool {
    let extension = path.rsplit_once('.').map_or("", |(_, extension)| extension);
    let is_hidden = path.split('/').any(|name| name.starts_with('.'));
    !is_hidden && ["yaml", "yml", "json"].iter().any(|known| extension.eq_ignore_ascii_case(known))
}

fn has_to_be_built(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    matches!(name, "Chart.yaml" | "kustomization.yaml" | "kustomization.yml" | "Kustomization")
}

/// The group of a custom resource has a dot.
fn is_built_in_group(group: &str) -> bool {
    !group.contains('.')
        || group == "metrics.k8s.io"
        || Kind::all().any(|kind| kind.info().group == group)
}

fn documents(file: &str, text: &str) -> Result<Vec<Value>, String> {
    let text = without_logs(text.trim_start_matches('\u{feff}'));

    // This is much faster, and a dump is large. The other reader has the better messages.
    if text.trim_start().starts_with('{')
        && let Ok(documents) = serde_json::Deserializer::from_str(&text).into_iter().collect()
    {
        return Ok(documents);
    }

    let documents = yaml::Reader::default().read_manifests(file, &text).map_err(|error| {
        format!("{file}:{}:{}: {}", error.place.line, error.place.column, error.message)
    })?;
    Ok(documents.into_iter().map(|document| document.value).collect())
}

/// Logs become empty lines, so that the others keep their numbers.
fn without_logs(text: &str) -> String {
    let mut kept = String::with_capacity(text.len());
    let mut is_in_log = false;

    for line in text.lines() {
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
