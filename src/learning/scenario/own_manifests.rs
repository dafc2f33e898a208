//! What a scenario knows if podlab has made it of the user's plain manifests.
//!
//! Such a scenario opens although the API server rejects some of its objects. Its workstation has
//! the user's files, so *why* can name and correct their lines.

use std::sync::{Arc, OnceLock};

use serde_json::Value;

use podlab_cluster::workstation::ScriptInput;
use podlab_cluster::{Cluster, Input};
use podlab_engine::SimDuration;
use podlab_explain::diagnosis::{self, Diagnosis, Health, Overwritten, Place, Slip, Subject};
use podlab_kubectl::words::quoted;
use podlab_model::{Kind, ObjectKey, text, yaml};

use crate::failure::{Script, Starter};
use crate::own_files::Files;
use crate::scenario::Scenario;
use crate::secrets::SecretValues;

/// kubectl needs much less for the largest file.
const COMMAND_TIME_MAX: SimDuration = SimDuration::from_secs(120);
const OBJECT_FILE: &str = "/tmp/object.yaml";
/// More rejections of one file or scenario are not explained.
const REJECTIONS_MAX: usize = 20;

#[derive(Clone, Debug, Default)]
pub struct OwnManifests {
    /// The folder that the workstation's home is a copy of, as the user would type it. It is empty
    /// for the current one.
    pub folder: String,
    /// The files that are applied as they are, unlike those of a chart or a kustomization.
    pub plain_files: Vec<String>,
    /// Those of them with something that is not valid YAML, or not a whole object.
    pub unreadable_files: Vec<String>,
    /// What podlab has added because the manifests rely on it, such as `namespace/shop`.
    pub added: Vec<String>,
    /// The custom kinds that no file defines. Their objects are left out.
    pub skipped_kinds: Vec<String>,
    /// All that the files define, also of those kinds.
    pub objects: Vec<Value>,
    /// What the plain files lose to keys that are written twice.
    pub overwritten: Vec<Overwritten>,
    /// The files as they were read.
    pub contents: Files,
    /// They are known once a cluster has been set up.
    pub rejections: OnceLock<Vec<Rejection>>,
}

/// An object or a file that could not be applied.
#[derive(Clone, Debug)]
pub struct Rejection {
    /// `Null` if the file is not valid YAML.
    pub object: Value,
    pub place: Place,
    /// What kubectl has printed.
    pub message: String,
    /// The mistakes in its text.
    pub slips: Vec<Slip>,
    /// The rule that has denied it, if its text has no mistake.
    pub diagnosis: Option<Diagnosis>,
}

impl OwnManifests {
    #[must_use]
    pub fn rejections(&self) -> &[Rejection] {
        self.rejections.get().map_or(&[], Vec::as_slice)
    }

    /// Whether the workstation's copy of a file is no longer as it was read.
    #[must_use]
    pub fn is_edited(&self, cluster: &Cluster, file: &str) -> bool {
        cluster.workstation().read_file(file).as_deref()
            != self.contents.get(file).map(|bytes| &**bytes)
    }

    /// A path of the workstation's home, as the user would type it.
    #[must_use]
    pub fn path_on_disk(&self, path: &str) -> String {
        if self.folder.is_empty() {
            path.to_owned()
        } else {
            format!("{}/{path}", self.folder.trim_end_matches('/'))
        }
    }

    /// Explains the manifests with these indices, which the cluster has just refused.
    pub(crate) fn note_rejections(
        &self,
        scenario: &Scenario,
        cluster: &Cluster,
        refused: &[usize],
    ) {
        self.rejections.get_or_init(|| {
            let mut files = self.unreadable_files.clone();
            let mut built = Vec::new();
            for index in refused {
                let location = scenario.location(&format!("/spec/manifests/{index}"));
                match self.plain_files.iter().find(|file| self.path_on_disk(file) == location.file)
                {
                    Some(file) if files.contains(file) => {}
                    Some(file) => files.push(file.clone()),
                    // The whole objects of an unreadable file stand in the scenario itself.
                    None if *location.file == *scenario.source
                        && !self.unreadable_files.is_empty() => {}
                    None => {
                        let file = location.file.trim_prefix(&self.path_on_disk("")).to_owned();
                        built.push((index, Place { file, line: location.place.line }));
                    }
                }
            }

            let is_skipped =
                |object: &Value| self.skipped_kinds.iter().any(|kind| object["kind"] == **kind);
            let of_files =
                files.iter().flat_map(|file| Rejection::all_in(cluster, file, &is_skipped));
            let of_built = built.into_iter().filter_map(|(index, place)| {
                Rejection::of(cluster, &scenario.spec().manifests[*index], place)
            });
            of_files.chain(of_built).take(REJECTIONS_MAX).collect()
        });
    }
}

impl Rejection {
    /// Applies a file of the workstation in copies of the cluster, and explains what is refused.
    #[must_use]
    pub fn all_in(cluster: &Cluster, file: &str, is_skipped: &dyn Fn(&Value) -> bool) -> Vec<Self> {
        let mut copy = cluster.clone();
        let Err(output) = run(&mut copy, &format!("kubectl apply -f {}", quoted(file))) else {
            return Vec::new();
        };
        let mut slips = diagnosis::slips(&copy, cluster.now()..=copy.now());
        slips.retain(|slip| slip.file == file);

        let content = cluster.workstation().read_file(file).unwrap_or_default();
        let content = text::decode(&content)
            .map(|decoded| text::with_line_feeds(&decoded))
            .unwrap_or_default();
        let place = |line| Place { file: file.to_owned(), line };
        let Ok(documents) = yaml::Reader::default().read_manifests(file, &content) else {
            let place = place(slips.first().map_or(1, |slip| slip.line));
            let message = SecretValues::in_text(&content).hide(output.trim());
            return vec![Self { object: Value::Null, place, message, slips, diagnosis: None }];
        };

        let starts = Vec::from_iter(
            documents.iter().map(|document| document.spans.nearest("").value.start.line),
        );
        let mut rejections = Vec::new();
        for (index, document) in
            documents.iter().enumerate().filter(|(_, own)| !is_skipped(&own.value))
        {
            let lines = starts[index]..starts.get(index + 1).copied().unwrap_or(usize::MAX);
            let own =
                Vec::from_iter(slips.iter().filter(|slip| lines.contains(&slip.line)).cloned());
            let exists = key_of(&document.value).is_some_and(|key| copy.object(&key).is_some());
            if exists && own.is_empty() || rejections.len() == REJECTIONS_MAX {
                continue;
            }

            let place = place(own.first().map_or(lines.start, |slip| slip.line));
            rejections.extend(
                Self::of(&copy, &document.value, place)
                    .map(|rejection| Self { slips: own, ..rejection }),
            );
        }
        rejections
    }

    /// `None` if the cluster accepts the object.
    fn of(cluster: &Cluster, object: &Value, place: Place) -> Option<Self> {
        let (mut copy, written) = (cluster.clone(), yaml::write(object));
        copy.write_workstation_file(OBJECT_FILE, written.clone().into_bytes()).ok()?;
        let verb = if object["metadata"]["generateName"].is_string() { "create" } else { "apply" };
        let output = run(&mut copy, &format!("kubectl {verb} -f {OBJECT_FILE}")).err()?;

        // The lines of a slip would be those of the temporary file.
        let found = diagnosis::diagnose(&copy, &Subject::Refusal);
        let is_explained =
            found.health == Health::Unwell && found.links.len() > 1 && found.slips().is_empty();
        let message =
            SecretValues::in_text(&written).hide(&output.trim().replace(OBJECT_FILE, &place.file));
        Some(Self {
            object: object.clone(),
            place,
            message,
            slips: Vec::new(),
            diagnosis: is_explained.then_some(found),
        })
    }

    /// `deployment/web`, or the file if it has no readable object.
    #[must_use]
    pub fn name(&self) -> String {
        match self.object["kind"].as_str().zip(self.object["metadata"]["name"].as_str()) {
            Some((kind, name)) => format!("{}/{name}", kind.to_lowercase()),
            None => self.place.file.clone(),
        }
    }

    /// Whether somebody has created the object since.
    #[must_use]
    pub fn is_resolved(&self, cluster: &Cluster) -> bool {
        key_of(&self.object).is_some_and(|key| cluster.object(&key).is_some())
    }
}

fn key_of(object: &Value) -> Option<ObjectKey> {
    let kind = Kind::from_word(object["kind"].as_str()?)?;
    let namespace = if kind.is_namespaced() {
        object["metadata"]["namespace"].as_str().unwrap_or("default")
    } else {
        ""
    };
    Some(ObjectKey::new(kind, namespace, object["metadata"]["name"].as_str()?))
}

/// Returns its output if it fails.
fn run(cluster: &mut Cluster, line: &str) -> Result<(), String> {
    let number = Script::next_number(cluster, Starter::Learner);
    cluster.submit(Input::Script(ScriptInput {
        number,
        text: line.to_owned(),
        ..ScriptInput::default()
    }));

    let end = cluster.now() + COMMAND_TIME_MAX;
    loop {
        cluster.step();
        let script = cluster.workstation().script(number);
        match script.and_then(|script| Some((script.exit_code()?, script.output()))) {
            Some((0, _)) => return Ok(()),
            Some((_, output)) => return Err(String::from_utf8_lossy(output).into_owned()),
            None if cluster.now() >= end => {
                return Err(format!("kubectl did not finish within {COMMAND_TIME_MAX}"));
            }
            None => {}
        }
    }
}

impl Scenario {
    /// The file, chart or kustomization from which the manifest with this index comes.
    #[must_use]
    pub fn source_of_manifest(&self, index: usize) -> String {
        self.location(&format!("/spec/manifests/{index}")).file.to_owned()
    }

    /// `None` unless podlab has made it of plain manifests.
    #[must_use]
    pub fn own_manifests(&self) -> Option<&Arc<OwnManifests>> {
        self.spec().own_manifests.as_ref()
    }
}
