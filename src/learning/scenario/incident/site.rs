//! The places in an application's files at which a mistake can be made, and the edits that make one.
//! Edits change the text, so the rest of a file stays as it was written.

use std::ops::Range;

use serde_json::Value;

use podlab_model::yaml::{self, Document};

use super::application::{Application, word};
use super::name::Topic;

/// A change of one file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    /// In the application's folder.
    pub file: String,
    /// In the order of the file.
    pub(super) replacements: Vec<Replacement>,
    /// `None` in a file of values, a kustomization or a Dockerfile.
    pub(super) object: Option<ObjectName>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Replacement {
    pub(super) bytes: Range<usize>,
    pub(super) text: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ObjectName {
    /// In lower case.
    pub(super) kind: String,
    pub(super) name: String,
    pub(super) namespace: Option<String>,
}

/// A file in YAML.
pub(super) struct YamlFile<'a> {
    path: &'a str,
    text: &'a str,
    documents: Vec<Document>,
}

/// A value in such a file.
#[derive(Clone)]
pub(super) struct Site<'a> {
    file: &'a YamlFile<'a>,
    document: &'a Document,
    pub(super) steps: Vec<String>,
    pub(super) value: &'a Value,
}

impl<'a> YamlFile<'a> {
    /// The templates of a chart are no YAML, and are reached through its values.
    pub(super) fn all_in(application: &'a Application) -> Vec<Self> {
        let files = application.files.iter().filter(|(path, _)| {
            path.ends_with(".yaml") && !path.contains("templates/") && !path.ends_with("Chart.yaml")
        });
        let read = |(path, text): (&'a String, &'a String)| {
            let documents = yaml::read(path, text).expect("podlab has written it, or tests it");
            Self { path, text, documents }
        };
        files.map(read).collect()
    }

    /// All its values, each before those inside it.
    pub(super) fn sites(&'a self) -> Vec<Site<'a>> {
        let mut sites = Vec::new();
        let mut open = Vec::from_iter(self.documents.iter().rev().map(|document| Site {
            file: self,
            document,
            steps: Vec::new(),
            value: &document.value,
        }));
        while let Some(site) = open.pop() {
            open.extend(site.children().into_iter().rev());
            sites.push(site);
        }
        sites
    }
}

impl<'a> Site<'a> {
    pub(super) fn children(&self) -> Vec<Self> {
        let steps: Vec<String> = match self.value {
            Value::Object(fields) => fields.keys().cloned().collect(),
            Value::Array(items) => (0..items.len()).map(|index| index.to_string()).collect(),
            _ => Vec::new(),
        };
        steps.iter().filter_map(|step| self.child(step)).collect()
    }

    pub(super) fn child(&self, step: &str) -> Option<Self> {
        let mut steps = self.steps.clone();
        steps.push(step.to_owned());
        self.at(steps)
    }

    pub(super) fn parent(&self) -> Option<Self> {
        self.at(self.steps.split_last()?.1.to_vec())
    }

    fn at(&self, steps: Vec<String>) -> Option<Self> {
        let value = self.document.value.pointer(&pointer(&steps))?;
        Some(Self { steps, value, ..*self })
    }

    /// Whether its path ends like one of these, such as `env/*/name`.
    pub(super) fn is(&self, patterns: &[&str]) -> bool {
        patterns.iter().any(|pattern| {
            let mut own = self.steps.iter().rev();
            pattern.rsplit('/').all(|step| own.next().is_some_and(|it| step == "*" || it == step))
        })
    }

    /// Whether a step of its path has one of these names.
    pub(super) fn is_in(&self, names: &[&str]) -> bool {
        self.steps.iter().any(|step| names.contains(&step.as_str()))
    }

    pub(super) fn key(&self) -> &str {
        self.steps.last().map_or("", String::as_str)
    }

    /// The kind of its document; empty in a file of values.
    pub(super) fn kind(&self) -> &'a str {
        word(&self.document.value["kind"])
    }

    pub(super) fn topic(&self) -> Topic {
        let kind = self.kind();
        if self.steps.iter().any(|step| step.ends_with("Probe")) {
            Topic::Probes
        } else if self.is_in(&["image", "images", "imagePullSecrets"]) {
            Topic::Images
        } else if kind == "PersistentVolumeClaim"
            || self.is_in(&["claimName", "storageClass", "volumeClaimTemplates", "fsGroup"])
        {
            Topic::Storage
        } else if kind.contains("Role")
            || kind == "ServiceAccount"
            || self.is_in(&["securityContext", "serviceAccountName"])
        {
            Topic::Security
        } else if matches!(kind, "Service" | "Ingress" | "NetworkPolicy" | "HTTPRoute" | "Gateway")
            || self.is_in(&["labels", "ports", "service", "ingress"])
        {
            Topic::Network
        } else if matches!(kind, "ResourceQuota" | "LimitRange")
            || self.is_in(&["nodeSelector", "tolerations", "affinity", "replicas"])
            || kind != "Kustomization" && self.is_in(&["resources"])
        {
            Topic::Resources
        } else {
            Topic::Config
        }
    }

    /// Its text as it is written, with any quotes, and where that is in the file.
    pub(super) fn written(&self) -> Option<(&'a str, Range<usize>)> {
        let bytes = self.document.spans.find(&pointer(&self.steps))?.value.bytes();
        Some((self.file.text.get(bytes.clone())?, bytes))
    }

    /// Puts `new` in place of the last `old` in its text.
    pub(super) fn replace(&self, old: &str, new: &str) -> Option<Edit> {
        let (text, bytes) = self.written()?;
        let start = bytes.start + text.rfind(old).filter(|_| old != new && !old.is_empty())?;
        Some(self.edit(start..start + old.len(), new))
    }

    /// Removes its lines. `None` if it shares its first line with something else.
    pub(super) fn remove(&self) -> Option<Edit> {
        // An empty `env:` would give away that something was there.
        let emptied = self.parent().filter(|it| !it.steps.is_empty() && it.children().len() == 1);
        emptied.and_then(|parent| parent.remove_lines()).or_else(|| self.remove_lines())
    }

    fn remove_lines(&self) -> Option<Edit> {
        let text = self.file.text;
        let span = self.document.spans.find(&pointer(&self.steps))?;
        let first = span.key.unwrap_or(span.value).start.offset;
        let start = text[..first].rfind('\n').map_or(0, |end| end + 1);

        let before = text[start..first].trim();
        let is_item = span.key.is_none() && !self.steps.is_empty();
        if before != if is_item { "-" } else { "" } {
            return None;
        }

        // The items of a list may stand at the depth of its key.
        let depth = indentation(&text[start..]);
        let belongs = |line: &&str| match indentation(line) {
            _ if self.steps.is_empty() => !line.starts_with("---"),
            own if own == depth => !is_item && line.trim_start().starts_with("- "),
            own => own > depth,
        };
        let mut lines = text[start..].split_inclusive('\n');
        let length = lines.next()?.len() + lines.take_while(belongs).map(str::len).sum::<usize>();

        // A document takes one of the lines with `---` around it along.
        let end = start + length;
        let bytes = match (self.steps.is_empty(), text[end..].starts_with("---\n")) {
            (true, true) => start..end + 4,
            (true, false) => start.saturating_sub(4)..end,
            (false, _) => start..end,
        };
        Some(self.edit(bytes, ""))
    }

    pub(super) fn edit(&self, bytes: Range<usize>, text: &str) -> Edit {
        let metadata = &self.document.value["metadata"];
        let object = metadata["name"].as_str().map(|name| ObjectName {
            kind: self.kind().to_lowercase(),
            name: name.to_owned(),
            namespace: metadata["namespace"].as_str().map(str::to_owned),
        });
        Edit { object, ..Edit::of_text(self.file.path, bytes, text) }
    }
}

impl Edit {
    pub(super) fn of_text(file: &str, bytes: Range<usize>, text: &str) -> Self {
        let replacements = vec![Replacement { bytes, text: text.to_owned() }];
        Self { file: file.to_owned(), replacements, object: None }
    }

    /// This and another edit of the same file.
    pub(super) fn and(mut self, other: Self) -> Self {
        let is_first = other.replacements[0].bytes.start < self.replacements[0].bytes.start;
        let place = if is_first { 0 } else { self.replacements.len() };
        self.replacements.splice(place..place, other.replacements);
        self
    }
}

/// A text with these replacements, which must not overlap.
pub(super) fn edited<'r>(text: &str, all: impl IntoIterator<Item = &'r Replacement>) -> String {
    use podlab_engine::Sort;

    let mut all = Vec::from_iter(all);
    all.stable_sort_by_key(|it| it.bytes.start);

    let mut text = text.to_owned();
    for Replacement { bytes, text: new } in all.into_iter().rev() {
        text.replace_range(bytes.clone(), new);
    }
    text
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

fn pointer(steps: &[String]) -> String {
    steps.iter().map(|step| format!("/{}", step.replace('~', "~0").replace('/', "~1"))).collect()
}
