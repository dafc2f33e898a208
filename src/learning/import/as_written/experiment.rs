//! Makes an experiment without a timeline of one way to deploy.
//!
//! The experiment names the user's files instead of copying them, so errors point to their lines.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_cluster::Addon;
use podlab_engine::SortedSet;
use podlab_kubectl::file_content;
use podlab_model::{Kind, ObjectKey, yaml};
use podlab_scenario::load::LoadError;
use podlab_scenario::own_manifests::OwnManifests;
use podlab_scenario::{Folder, Scenario, catalog, folder, load_in};

use super::disks::Disks;
use super::object::{decoded, is_blank, pod_template};
use super::sandbox::{WAIT_MAX, ingress_class, loaded_images, traffic_add_ons};
use super::source::Source;
use super::unit::Unit;
use super::way::{Preparation, Way};
use crate::json::{self, text};

/// An experiment waits this long for a Pod that does not become ready.
const START_SECONDS_MAX: u64 = 210;
/// The time for pulling images, before any probe begins.
const PULL_SECONDS: u64 = 60;

pub struct Experiment {
    /// A whole document of the kind `Scenario`.
    pub document: Value,
    /// What podlab adds because the manifests rely on it, such as `namespace/shop`.
    pub supplied: Vec<String>,
    /// The custom kinds that no file defines. Their objects are left out.
    pub skipped_kinds: SortedSet<String>,
}

/// The cluster on which the manifests run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Machines {
    /// Those of an experiment without `cluster`.
    Default,
    /// Three masters, and nodes in two zones and racks.
    Lab,
}

impl Way {
    /// `root` is the path of the repository, from the folder of the experiment's file.
    #[must_use]
    pub fn experiment(&self, name: &str, root: &str) -> Experiment {
        self.experiment_on(Machines::Default, name, root)
    }

    /// Like [`Self::experiment`], with a choice of machines.
    #[must_use]
    pub fn experiment_on(&self, machines: Machines, name: &str, root: &str) -> Experiment {
        let objects = Vec::from_iter(self.objects().cloned());
        let disks = Disks::for_objects(&objects);
        let is_built_in = |key: &ObjectKey| {
            key.kind == Kind::StorageClass && &*key.name == "local-path" && disks == Disks::Local
                || key.kind == Kind::Namespace
                    && (&*key.name == "default" || key.name.starts_with("kube-"))
        };
        let preparations = self.preparations_unless(&is_built_in);
        let mut supplied = Vec::from_iter(preparations.iter().map(Preparation::to_string));
        let mut manifests =
            Vec::from_iter(preparations.iter().map(|preparation| manifest_of(preparation, disks)));
        manifests.extend(disks.default_class());
        let mut spec = json!({});

        // Without `cluster`, an experiment already has addresses for its LoadBalancers.
        let (mut add_ons, of_add_ons) = traffic_add_ons(&objects);
        add_ons.extend((disks == Disks::Local).then_some(Addon::LocalPath));
        let images = loaded_images(&objects);
        let mut metadata = json!({"name": name});
        if machines == Machines::Lab {
            spec["cluster"] = catalog::lab_machines(&json!(images));
            add_ons.push(Addon::MetricsServer);
            metadata["labels"] = json!({catalog::OWN_LAB_LABEL: "true"});
        } else if add_ons.contains(&Addon::IngressNginx)
            || disks == Disks::Local
            || !images.is_empty()
        {
            spec["cluster"] = json!({"nodes": [{"count": 3, "images": images}]});
        }
        if spec.get("cluster").is_some() {
            if !add_ons.is_empty() {
                spec["cluster"]["addons"] = json!(add_ons);
            }
            manifests.extend(of_add_ons);
            supplied
                .extend(add_ons.contains(&Addon::IngressNginx).then(|| "ingress-nginx".to_owned()));
            supplied.extend(images.iter().map(|image| format!("image/{image}")));
        }

        let mut skipped_kinds = SortedSet::new();
        for unit in self.units() {
            let (unknown, known): (Vec<_>, Vec<_>) =
                unit.built.iter().flatten().partition(|object| self.lacks_kind_of(object));
            let skip =
                SortedSet::from_iter(unknown.iter().map(|object| text(&object["kind"]).to_owned()));

            // What cannot be read or built stays, so that loading reports why.
            let is_empty_file = unit.source.is_file()
                && unit
                    .files
                    .values()
                    .all(|bytes| decoded(bytes).is_some_and(|text| is_blank(&text)));
            if !is_empty_file && (unknown.is_empty() || !known.is_empty()) {
                manifests.push(entry_of(unit, root, &skip));
            }
            skipped_kinds.extend(skip);
        }
        spec["manifests"] = manifests.into();

        let kills = objects.iter().filter_map(seconds_until_liveness_kill);
        if let Some(seconds) = kills.chain(objects.iter().filter_map(seconds_of_slow_start)).max() {
            let settle =
                seconds.saturating_add(PULL_SECONDS).clamp(START_SECONDS_MAX, WAIT_MAX.as_secs());
            spec["settle"] = format!("{settle}s").into();
        }

        let document = json!({
            "apiVersion": "podlab.dev/v1",
            "kind": "Scenario",
            "metadata": metadata,
            "spec": spec,
        });
        Experiment { document, supplied, skipped_kinds }
    }

    /// The scenario that `run` and `lab` open. `title` is what the user has named, and `root` the
    /// folder in which the paths of the files begin.
    ///
    /// # Errors
    /// When a chart or a kustomization cannot be built.
    pub fn scenario(
        &self,
        machines: Machines,
        name: &str,
        title: &str,
        root: &str,
    ) -> Result<Scenario, LoadError> {
        let Experiment { mut document, supplied, skipped_kinds } =
            self.experiment_on(machines, name, "");
        document["spec"]["title"] = title.into();

        let (files, root) = (self.files(), if root == "." { "" } else { root });
        let folder =
            Folder::in_memory(root, files.iter().map(|(name, bytes)| (name, bytes.to_vec())));
        let plain = || self.units().iter().filter(|unit| unit.source.is_file());

        // What cannot be read in a plain file becomes a rejection, and its other objects are applied.
        let mut unreadable_files = Vec::new();
        let mut scenario = loop {
            let error = match load_in(&folder, title, &yaml::write(&document)) {
                Ok(scenario) => break scenario,
                Err(error) => error,
            };
            let Some(unit) = plain().find(|unit| folder.display(unit.source.path()) == error.file)
            else {
                return Err(error);
            };
            if !self.replace_by_objects(unit, &mut document["spec"]["manifests"]) {
                return Err(error);
            }
            unreadable_files.push(unit.source.path().to_owned());
        };

        let path = |unit: &Unit| unit.source.path().to_owned();
        let own = OwnManifests {
            folder: root.to_owned(),
            plain_files: plain().map(path).collect(),
            unreadable_files,
            added: supplied,
            contents: files.clone(),
            objects: self.objects().cloned().collect(),
            overwritten: plain().flat_map(|unit| unit.overwritten.clone()).collect(),
            skipped_kinds: skipped_kinds.into_iter().collect(),
            ..OwnManifests::default()
        };
        scenario.edit(|spec| {
            spec.files = files
                .iter()
                .map(|(path, bytes)| (path.clone(), file_content::hold(bytes.to_vec())))
                .collect();
            spec.own_manifests = Some(Arc::new(own));
        });
        Ok(scenario)
    }

    /// Puts the whole objects of a file in the place of its entry. Returns whether it had one.
    fn replace_by_objects(&self, unit: &Unit, manifests: &mut Value) -> bool {
        let is_own =
            |entry: &Value| *entry == *unit.source.path() || entry["from"] == *unit.source.path();
        let Some((index, entries)) =
            manifests.as_array_mut().and_then(|all| Some((all.iter().position(is_own)?, all)))
        else {
            return false;
        };
        let is_whole = |object: &&Value| {
            ["/apiVersion", "/kind", "/metadata/name"]
                .iter()
                .all(|field| object.pointer(field).is_some_and(Value::is_string))
        };
        entries.splice(
            index..=index,
            unit.objects()
                .filter(|object| is_whole(object) && !self.lacks_kind_of(object))
                .cloned(),
        );
        true
    }
}

/// The entry of `manifests` that names a file, a kustomization or a chart.
fn entry_of(unit: &Unit, root: &str, skip: &SortedSet<String>) -> Value {
    let path = |inner: &str| match folder::join(root, inner).trim_end_matches('/') {
        "" => ".".to_owned(),
        path => path.to_owned(),
    };

    let mut entry = match &unit.source {
        Source::Chart(chart) | Source::RenderedChart(chart) => {
            let mut entry = json!({"from": path(&chart.path), "release": chart.release});
            if let Some(values) = &chart.values {
                entry["values"] = path(values).into();
            }
            entry
        }
        source if skip.is_empty() => return path(source.path()).into(),
        source => json!({"from": path(source.path())}),
    };
    if !skip.is_empty() {
        entry["skip"] = Value::from_iter(skip.iter().cloned());
    }
    entry
}

fn manifest_of(preparation: &Preparation, disks: Disks) -> Value {
    match preparation {
        Preparation::Namespace { name, .. } => {
            json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
        }
        Preparation::IngressClass(name) => ingress_class(json!({"name": name})),
        Preparation::StorageClass(name) => disks.class(name),
    }
}

/// The time before the probes let a container become ready, if an experiment would not wait for that.
fn seconds_of_slow_start(object: &Value) -> Option<u64> {
    let delay = |probe: &Value| probe["initialDelaySeconds"].as_u64().unwrap_or(0);
    let containers = json::containers(&pod_template(object)?["spec"]);
    let delays =
        containers.map(|own| delay(&own["startupProbe"]).max(delay(&own["readinessProbe"])));
    delays.max().filter(|seconds| *seconds > START_SECONDS_MAX - PULL_SECONDS)
}

/// How long a container of this object can run before a liveness probe kills it. Until then its Pod
/// looks healthy. Source of the defaults: `SetDefaults_Probe`.
fn seconds_until_liveness_kill(object: &Value) -> Option<u64> {
    let window = |probe: &Value| {
        let field = |name: &str, default| probe[name].as_u64().unwrap_or(default);
        let failing = field("periodSeconds", 10).saturating_mul(field("failureThreshold", 3));
        failing.saturating_add(field("initialDelaySeconds", 0))
    };

    let containers = json::containers(&pod_template(object)?["spec"]);
    let probed = containers.filter(|container| container["livenessProbe"].is_object());
    probed.map(|container| window(&container["livenessProbe"])).max()
}
