//! An image as the tools know it: files, a configuration, and the history of its layers.
//!
//! `catalogue` turns the images of the catalogue into such, and such into what a machine runs.

pub(crate) mod archive;
mod catalogue;
pub(crate) mod layer;
pub(crate) mod users;

use std::sync::Arc;

use podlab_engine::{SortedMap, SortedSet, hex};
use podlab_gotemplate::Value;
use podlab_machine::fs::Directory;
use podlab_machine::image::catalogue::DEFAULT_PATH;
use podlab_model::json_text;
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::format;
use layer::Layer;

pub(crate) const MANIFEST_TYPE: &str = "application/vnd.oci.image.manifest.v1+json";

#[derive(Clone, Debug, Default)]
pub(crate) struct Image {
    /// `sha256:…` of its configuration.
    pub(crate) id: String,
    /// `sha256:…` of its manifest, by which a registry knows it.
    pub(crate) digest: String,
    pub(crate) config: Config,
    pub(crate) author: String,
    /// Without `/dev`, which the runtime adds.
    pub(crate) root: Directory,
    /// Oldest first.
    pub(crate) history: Vec<History>,
    /// The image of the catalogue at the bottom; `None` above `scratch`.
    pub(crate) base: Option<Arc<podlab_machine::image::Image>>,
    /// Whether a real build would have given it files that it lacks.
    pub(crate) is_incomplete: bool,
    /// The path of the file that its command starts, if a real build would not have it either.
    pub(crate) absent_start_file: Option<String>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Config {
    pub(crate) user: String,
    /// `80/tcp`
    pub(crate) ports: SortedSet<String>,
    pub(crate) env: Variables,
    pub(crate) entrypoint: Vec<String>,
    pub(crate) cmd: Vec<String>,
    pub(crate) volumes: SortedSet<String>,
    pub(crate) working_dir: String,
    pub(crate) labels: SortedMap<String, String>,
    /// As it was written; empty for `SIGTERM`.
    pub(crate) stop_signal: String,
    /// What runs a command in shell form; empty for `/bin/sh -c`.
    pub(crate) shell: Vec<String>,
}

/// Names and values, in the order in which they were first set.
#[derive(Clone, Debug, Default)]
pub(crate) struct Variables(pub(crate) Vec<(String, String)>);

#[derive(Clone, Debug)]
pub(crate) struct History {
    /// Milliseconds since 1970.
    pub(crate) created: i64,
    pub(crate) created_by: String,
    pub(crate) comment: &'static str,
    pub(crate) layer: Option<Arc<Layer>>,
    /// The image that ended here, if the tool keeps such.
    pub(crate) image_id: Option<String>,
}

pub(crate) fn digest_of(bytes: &[u8]) -> String {
    format!("sha256:{}", hex::encode(&Sha256::digest(bytes)))
}

/// A digest without `sha256:`.
pub(crate) fn digits(digest: &str) -> &str {
    digest.trim_prefix("sha256:")
}

impl Variables {
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|(own, _)| own == name).map(|(_, value)| value.as_str())
    }

    pub(crate) fn set(&mut self, name: &str, value: &str) {
        match self.0.iter_mut().find(|(own, _)| own == name) {
            Some((_, own)) => value.clone_into(own),
            None => self.0.push((name.to_owned(), value.to_owned())),
        }
    }

    /// Each as `NAME=value`.
    pub(crate) fn assignments(&self) -> Vec<String> {
        self.0.iter().map(|(name, value)| format!("{name}={value}")).collect()
    }
}

impl Config {
    /// With the fields of the OCI image configuration, in their order.
    pub(crate) fn to_value(&self) -> Value {
        let set = |keys: &SortedSet<String>| {
            Value::map(keys.iter().map(|key| (key.as_str(), Value::map(Vec::new()))).collect())
        };
        let labels = self.labels.iter().map(|(key, value)| (key.as_str(), value.as_str().into()));

        let fields = vec![
            ("User", self.user.as_str().into()),
            ("ExposedPorts", set(&self.ports)),
            ("Env", format::strings(&self.env.assignments())),
            ("Entrypoint", format::strings(&self.entrypoint)),
            ("Cmd", format::strings(&self.cmd)),
            ("Volumes", set(&self.volumes)),
            ("WorkingDir", self.working_dir.as_str().into()),
            ("Labels", Value::map(labels.collect())),
            ("StopSignal", self.stop_signal.as_str().into()),
            ("Shell", format::strings(&self.shell)),
        ];
        Value::record(format::SPARSE, fields, None)
    }
}

impl Image {
    pub(crate) fn scratch() -> Self {
        let mut image = Self::default();
        image.config.env.set("PATH", DEFAULT_PATH);
        image
    }

    /// Milliseconds since 1970; 0 for an image without any instruction.
    pub(crate) fn created(&self) -> i64 {
        self.history.last().map_or(0, |entry| entry.created)
    }

    /// From the bottom up.
    pub(crate) fn layers(&self) -> impl DoubleEndedIterator<Item = &Arc<Layer>> {
        self.history.iter().filter_map(|entry| entry.layer.as_ref())
    }

    pub(crate) fn size(&self) -> u64 {
        self.layers().map(|layer| layer.size).fold(0, u64::saturating_add)
    }

    /// Gives it the id that its content has now.
    pub(crate) fn update_id(&mut self) {
        self.id = digest_of(self.config_json().as_bytes());
    }

    pub(crate) fn update_digest(&mut self) {
        self.digest = digest_of(self.manifest_json().as_bytes());
    }

    pub(crate) fn config_json(&self) -> String {
        let config = format::json(&self.config.to_value());
        let config: serde_json::Value = serde_json::from_str(&config).expect("it is JSON");
        let history: Vec<_> = self.history.iter().map(History::to_json).collect();
        let layers: Vec<&str> = self.layers().map(|layer| layer.digest.as_str()).collect();

        json_text::compact(&json!({
            "architecture": self.architecture(),
            "config": config,
            "created": format::rfc3339(self.created()),
            "history": history,
            "os": "linux",
            "rootfs": {"type": "layers", "diff_ids": layers},
        }))
    }

    pub(crate) fn manifest_json(&self) -> String {
        let config = self.config_json();
        let config_digest = digest_of(config.as_bytes());
        let describe = |kind: &str, digest: &str, size: usize| json!({"mediaType": format!("application/vnd.oci.image.{kind}"), "digest": digest, "size": size});
        let layers =
            self.layers().map(|it| describe("layer.v1.tar", &it.digest, it.archive().len()));

        json_text::compact(&json!({
            "schemaVersion": 2,
            "mediaType": MANIFEST_TYPE,
            "config": describe("config.v1+json", &config_digest, config.len()),
            "layers": layers.collect::<Vec<_>>(),
        }))
    }

    pub(crate) fn architecture(&self) -> &str {
        self.base.as_ref().and_then(|base| base.spec.architecture.as_deref()).unwrap_or("amd64")
    }
}

impl History {
    fn to_json(&self) -> serde_json::Value {
        let mut entry =
            json!({"created": format::rfc3339(self.created), "created_by": self.created_by});
        if !self.comment.is_empty() {
            entry["comment"] = self.comment.into();
        }
        if self.layer.is_none() {
            entry["empty_layer"] = true.into();
        }
        entry
    }
}
