//! Kustomize, for `-k` and `kubectl kustomize`.
//!
//! **Not modelled:** the fields in `kustomization::NOT_MODELLED`, and git: a remote resource is
//! one file of objects.
//!
//! Reading order: `kustomization`, this file, `generators`, `patches`, `transformers`,
//! `references`.

mod generators;
mod kustomization;
mod patches;
mod references;
mod transformers;

use std::cell::RefCell;
use std::sync::Arc;

use podlab_engine::{Sort, SortedMap, SortedSet};
use podlab_model::{Kind, yaml};
use serde_json::Value;

use crate::cmd::url;
use crate::failure::Failure;
use crate::flags::Args;
use crate::session::Session;
use crate::workspace::{Workspace, clean, join};
use crate::{file_content, manifests};
use kustomization::Kustomization;

pub(crate) use kustomization::{FILE_NAMES, paths_in};

/// Bases may be shared, so their number can double with every level.
const FOLDERS_MAX: usize = 200;
const DOWNLOADS_MAX: usize = 20;
/// Kustomize's default order ("legacy"); `*` stands for all other kinds.
const ORDER: &str = "Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount \
    PodSecurityPolicy Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints \
    Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet \
    CronJob PodDisruptionBudget * MutatingWebhookConfiguration ValidatingWebhookConfiguration";

/// An object with the names that it had in its bases, by which overlays may still refer to it.
struct Resource {
    /// The object, which is known to have a kind and a name.
    value: Value,
    former_names: Vec<String>,
    former_namespaces: Vec<String>,
    needs_hash: bool,
}

impl Resource {
    fn new(value: Value) -> Result<Self, String> {
        let resource = Self {
            value,
            former_names: Vec::new(),
            former_namespaces: Vec::new(),
            needs_hash: false,
        };
        match (resource.kind(), resource.name()) {
            ("", _) => Err("missing kind in object".to_owned()),
            (kind, "") => Err(format!("missing metadata.name in object {kind}")),
            _ => Ok(resource),
        }
    }

    fn kind(&self) -> &str {
        text(&self.value["kind"])
    }

    fn name(&self) -> &str {
        text(&self.value["metadata"]["name"])
    }

    fn namespace(&self) -> &str {
        self.value["metadata"]["namespace"].as_str().unwrap_or("default")
    }

    fn group_version(&self) -> (&str, &str) {
        let version = text(&self.value["apiVersion"]);
        version.split_once('/').unwrap_or(("", version))
    }

    fn is_namespaced(&self) -> bool {
        // A kind that podlab does not know counts as namespaced.
        Kind::from_gvk(text(&self.value["apiVersion"]), self.kind()).is_none_or(Kind::is_namespaced)
    }

    fn names(&self) -> impl Iterator<Item = &str> {
        self.former_names.iter().map(String::as_str).chain([self.name()])
    }

    fn namespaces(&self) -> impl Iterator<Item = &str> {
        self.former_namespaces.iter().map(String::as_str).chain([self.namespace()])
    }

    /// Whether `other` has this resource's kind, and a name and namespace that it has or once had.
    fn is_named_by(&self, other: &Self) -> bool {
        self.kind() == other.kind()
            && self.names().any(|name| name == other.name())
            && self.namespaces().any(|it| it == other.namespace())
    }

    fn rename(&mut self, name: String) {
        self.former_names.push(self.name().to_owned());
        self.value["metadata"]["name"] = name.into();
    }

    /// As kustomize's messages name it.
    fn id(&self) -> String {
        let (group, version) = self.group_version();
        let group = if group.is_empty() { "[noGrp]" } else { group };
        let namespace = self.value["metadata"]["namespace"].as_str().unwrap_or("[noNs]");
        format!("{}.{version}.{group}/{}.{namespace}", self.kind(), self.name())
    }

    fn sort_key(&self) -> (Option<usize>, String, String) {
        let (group, version) = self.group_version();
        // `~` sorts after all letters, so the core group and objects without a namespace come last.
        let kind =
            format!("{}_{version}_{}", if group.is_empty() { "~" } else { group }, self.kind());
        let name = format!(
            "{}|{}",
            self.value["metadata"]["namespace"].as_str().unwrap_or("~"),
            self.name()
        );
        (rank_in_order(self.kind()).or(rank_in_order("*")), kind, name)
    }
}

fn rank_in_order(kind: &str) -> Option<usize> {
    ORDER.split(' ').position(|known| known == kind)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Calls `visit` for every mapping, with the name of the field or list that holds it.
fn walk(value: &mut Value, field: &str, visit: &mut impl FnMut(&str, &mut Value)) {
    match value {
        Value::Array(items) => {
            for item in items {
                walk(item, field, visit);
            }
        }
        Value::Object(fields) => {
            for (name, inner) in fields {
                walk(inner, name, visit);
            }
            visit(field, value);
        }
        _ => {}
    }
}

/// The folder of one kustomization.
#[derive(Clone, Copy)]
struct Folder<'w> {
    workspace: &'w Workspace,
    path: &'w str,
    /// One for the whole build, since a base can be read many times.
    reader: &'w RefCell<yaml::Reader>,
}

impl<'w> Folder<'w> {
    fn text(self, name: &str) -> Result<String, String> {
        file_content::text(&join(self.path, name), self.file(name)?)
    }

    /// The objects in a text; `source` names it in messages.
    fn objects(self, source: &str, text: &str) -> Result<Vec<Value>, String> {
        manifests::objects(&mut self.reader.borrow_mut(), source, text)
    }

    /// A file as the workspace holds it.
    fn file(self, name: &str) -> Result<&'w str, String> {
        let path = join(self.path, name);
        let text = self
            .workspace
            .file(&path)
            .ok_or_else(|| format!("lstat {path}: no such file or directory"))?;

        // Kustomize's default load restriction: a file must lie below its kustomization.
        if (name.starts_with('/') || clean(name).starts_with("../"))
            && !path.starts_with(&format!("{}/", self.path))
        {
            return Err(format!("security; file '{path}' is not in or below '{}'", self.path));
        }
        Ok(text)
    }
}

struct Builder<'w> {
    workspace: &'w Workspace,
    reader: &'w RefCell<yaml::Reader>,
    /// The folders that are being built, the outermost first.
    open: Vec<String>,
    folders: usize,
    warnings: Vec<String>,
    /// The remote resources that have been read, by address.
    downloads: &'w SortedMap<String, Arc<str>>,
    /// The one at which the build has stopped.
    missing: Option<String>,
}

impl Builder<'_> {
    /// `resources` is empty, unless the folder is a component.
    fn build(&mut self, path: &str, mut resources: Vec<Resource>) -> Result<Vec<Resource>, String> {
        if self.open.iter().any(|open| open == path) {
            return Err(format!(
                "cycle detected: candidate root '{path}' contains visited root '{path}'"
            ));
        }

        self.folders += 1;
        if self.folders > FOLDERS_MAX {
            return Err(format!("podlab builds {FOLDERS_MAX} kustomizations at most"));
        }

        let folder = Folder { workspace: self.workspace, path, reader: self.reader };
        let file = Kustomization::read(folder)?;
        self.warnings.extend(file.deprecations());

        self.open.push(path.to_owned());
        for name in file.resources.iter().chain(&file.bases) {
            resources.extend(
                self.load(folder, name)
                    .map_err(|why| format!("accumulating resources from '{name}': {why}"))?,
            );
        }

        let mut ids = SortedSet::new();
        if let Some(twice) = resources.iter().find(|resource| !ids.insert(resource.id())) {
            return Err(format!(
                "may not add resource with an already registered id: {}",
                twice.id()
            ));
        }

        generators::generate(&file, folder, &mut resources)?;
        // Unlike a base, a component changes the resources that have been gathered so far.
        for component in &file.components {
            resources = self.build(&join(path, component), resources)?;
        }
        self.open.pop();

        transformers::transform(&file, folder, &mut resources)?;
        references::follow_renames(&mut resources);
        Ok(resources)
    }

    /// Reads one entry of `resources`: a file of objects, or the folder of a base.
    fn load(&mut self, folder: Folder<'_>, name: &str) -> Result<Vec<Resource>, String> {
        if is_remote(name) {
            let Some(held) = self.downloads.get(name) else {
                self.missing = Some(name.to_owned());
                return Err("reading from the network is not modelled by podlab".to_owned());
            };
            let text = file_content::text(name, held)?;
            return folder.objects(name, &text)?.into_iter().map(Resource::new).collect();
        }

        let path = join(folder.path, name);
        if self.workspace.file(&path).is_none() && self.workspace.folder(&path).is_some() {
            return self.build(&path, Vec::new());
        }

        folder.objects(name, &folder.text(name)?)?.into_iter().map(Resource::new).collect()
    }
}

fn is_remote(name: &str) -> bool {
    name.contains("://") || name.starts_with("github.com/")
}

/// The objects of the kustomization in a folder.
pub(crate) fn build(session: &mut Session<'_>, path: &str) -> Result<Vec<Value>, Failure> {
    let workspace = session.workspace();
    let mut downloads = SortedMap::new();

    // A build cannot wait for the network, so it begins again after each download.
    let (built, warnings, reader) = loop {
        let reader = RefCell::default();
        let mut builder = Builder {
            workspace,
            reader: &reader,
            open: Vec::new(),
            folders: 0,
            warnings: Vec::new(),
            downloads: &downloads,
            missing: None,
        };
        let built = if is_remote(path) {
            builder.load(Folder { workspace, path: ".", reader: &reader }, path)
        } else {
            builder.build(&clean(path), Vec::new())
        };

        let Builder { warnings, missing, .. } = builder;
        let may_fetch = downloads.len() < DOWNLOADS_MAX;
        let Some(name) = missing.filter(|_| may_fetch) else { break (built, warnings, reader) };

        let scheme = if name.contains("://") { "" } else { "https://" };
        let text = url::fetch(session, &format!("{scheme}{name}"))?;
        downloads.insert(name, text);
    };

    // Warnings are printed even if the build has failed.
    for warning in &warnings {
        session.err_line(warning);
    }
    manifests::warn_of_losses(session, &reader.borrow());
    let mut resources = built.map_err(Failure::client)?;

    // Hashes come last, when no overlay can change the content any more.
    for resource in resources.iter_mut().filter(|resource| resource.needs_hash) {
        generators::append_hash(resource);
    }
    references::follow_renames(&mut resources);
    resources.stable_sort_by_key(Resource::sort_key);
    Ok(resources.into_iter().map(|resource| resource.value).collect())
}

/// `kubectl kustomize`.
pub(crate) fn run(session: &mut Session<'_>, args: &Args) -> Result<(), Failure> {
    if args.len() > 1 {
        return Err(Failure::client("specify one path to kustomization.yaml"));
    }
    let objects = build(session, args.first().map_or(".", String::as_str))?;
    session.out(&objects.iter().map(yaml::write).collect::<Vec<_>>().join("---\n"));
    Ok(())
}
