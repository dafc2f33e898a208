//! What a learner has built, as files for a real cluster: manifests, and the sources of podlab's images.

mod images;
mod objects;

use serde_json::Value;

use podlab_cluster::Cluster;
use podlab_engine::{SortedMap, SortedSet};
use podlab_kubectl::words::quoted;
use podlab_machine::image::Catalogue;
use podlab_model::yaml;
use podlab_scenario::Lesson;

use crate::as_written::object::key_of;
use crate::json::{self, text};

pub use images::Image;
pub use objects::manifests;

/// The folder of the manifests.
pub const MANIFESTS: &str = "manifests/";
/// The names of the Services that visitors call in the course, the likeliest first.
const FRONT_SERVICES: [&str; 3] = ["guestbook", "blog", "shop"];

pub struct Application {
    /// What others need comes first.
    objects: Vec<Value>,
    /// Those that the objects use, and that no real registry has.
    pub images: SortedSet<Image>,
    /// The objects of the learner and the lesson that are not taken along, as kubectl names them.
    pub left: Vec<String>,
    /// The objects that are taken as they run, although their files say something else.
    pub changed: Vec<String>,
}

/// What a fresh cluster may lack, or its owner has to mind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Requirement {
    Storage,
    Ingress,
    Gateway,
    Metrics,
    Policies,
    Secrecy,
}

#[derive(Debug, thiserror::Error)]
pub enum ExportError {
    #[error("nothing was deployed in this attempt; name another lesson with --from")]
    Empty,
    #[error("{0} cannot be read as manifests; open the lesson and fix it")]
    Unreadable(String),
    #[error("{0}")]
    Catalogue(String),
}

impl Application {
    pub fn of(cluster: &Cluster, lesson: &Lesson) -> Result<Self, ExportError> {
        let objects::Choice { mut objects, left, changed } = objects::of_learner(cluster, lesson)?;
        if objects.is_empty() {
            return Err(ExportError::Empty);
        }

        let built_in = Catalogue::built_in().map_err(ExportError::Catalogue)?;
        let origins = images::Origins { cluster, built_in };
        let mut images = SortedSet::new();
        objects.iter_mut().for_each(|object| images::make_local(object, &origins, &mut images));
        Ok(Self { objects, images, left, changed })
    }

    /// Texts by their paths. Objects of the same name share a file.
    #[must_use]
    pub fn files(&self) -> SortedMap<String, String> {
        let mut files = images::sources();
        for object in &self.objects {
            // kubectl applies a folder in the order of its names, and these have to precede Pods.
            let name = match text(&object["kind"]) {
                "Namespace" | "ServiceAccount" | "LimitRange" | "ResourceQuota"
                | "PriorityClass" => "00-setup",
                _ => &json::name(object)
                    .to_lowercase()
                    .replace(|it: char| !it.is_ascii_alphanumeric(), "-"),
            };

            let file = files.entry(format!("{MANIFESTS}{name:.100}.yaml")).or_default();
            if !file.is_empty() {
                file.push_str("---\n");
            }
            file.push_str(&yaml::write(object));
        }
        files
    }

    #[must_use]
    pub fn requirements(&self) -> SortedSet<Requirement> {
        let of = |object: &Value| match text(&object["kind"]) {
            "PersistentVolumeClaim" | "StatefulSet" => Some(Requirement::Storage),
            "Ingress" => Some(Requirement::Ingress),
            "Gateway" | "HTTPRoute" => Some(Requirement::Gateway),
            "HorizontalPodAutoscaler" => Some(Requirement::Metrics),
            "NetworkPolicy" => Some(Requirement::Policies),
            "Secret" => Some(Requirement::Secrecy),
            _ => None,
        };
        self.objects.iter().filter_map(of).collect()
    }

    /// The command that brings the front page to port 8080 of the learner's computer.
    #[must_use]
    pub fn port_forward(&self) -> Option<String> {
        let services = || self.objects.iter().filter(|it| it["kind"] == "Service");
        let front =
            FRONT_SERVICES.iter().find_map(|name| services().find(|it| json::name(it) == *name));
        let service = front.or_else(|| services().next())?;

        let port = service["spec"]["ports"][0]["port"].as_u64()?;
        let words = Vec::from_iter(key_of(service).to_string().split(' ').map(quoted));
        Some(format!("kubectl port-forward {} 8080:{port}", words.join(" ")))
    }
}
