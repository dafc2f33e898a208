//! Kustomize, for `-k` and `kubectl kustomize`.
//!
//! **Not modelled:** the fields in `kustomization::NOT_MODELLED`, the transformers that `plugins`
//! lacks, replacements inside a text, and git: a remote resource is one file of objects.
//!
//! Reading order: `kustomization`, this file, `id`, `fields`, `generators`, `transformers` with
//! `patches`, `names`, `paths` and `replacements`, then `plugins`, `references` and `vars`.

mod fields;
mod generators;
mod id;
mod kustomization;
mod merge;
mod names;
mod patches;
mod paths;
mod plugins;
mod references;
mod replacements;
mod transformers;
mod vars;

use std::borrow::Cow;
use std::cell::RefCell;
use std::sync::Arc;

use podlab_engine::{Sort, SortedMap, SortedSet};
use podlab_model::yaml;
use podlab_model::yaml::kyaml::{self, Spelling};
use serde_json::{Map, Value, json};

use crate::cmd::url;
use crate::failure::Failure;
use crate::flags::Args;
use crate::session::Session;
use crate::workspace::{Workspace, clean, join};
use crate::{file_content, manifests};
use id::{Id, or};
use kustomization::{Kustomization, Role};
use vars::Vars;

pub(crate) use kustomization::{FILE_NAMES, paths_in};

/// Bases may be shared, so their number can double with every level.
const FOLDERS_MAX: usize = 200;
const DOWNLOADS_MAX: usize = 20;
/// Kustomize's default order ("legacy"); `*` stands for all other kinds.
const ORDER: &str = "Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount \
    PodSecurityPolicy Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints \
    Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet \
    CronJob PodDisruptionBudget * MutatingWebhookConfiguration ValidatingWebhookConfiguration";

/// The annotations in which kustomize keeps its own notes, and which it removes from its output.
const OWN_ANNOTATIONS: [&str; 4] = [
    "internal.config.kubernetes.io/",
    "config.kubernetes.io/path",
    "config.kubernetes.io/index",
    "config.k8s.io/id",
];

/// An object with the names that it had in its bases, by which overlays may still refer to it.
struct Resource {
    /// The object, which is known to have a kind and a name.
    value: Value,
    /// The oldest first.
    former: Vec<Id>,
    affixes: Affixes,
    /// The variables whose value comes from this resource.
    vars: Vec<String>,
    needs_hash: bool,
}

/// What has been added to a name, from the innermost kustomization outwards.
#[derive(Clone, Default)]
struct Affixes {
    prefixes: Vec<String>,
    suffixes: Vec<String>,
}

impl Resource {
    fn new(value: Value) -> Result<Self, String> {
        let resource = Self {
            value,
            former: Vec::new(),
            affixes: Affixes::default(),
            vars: Vec::new(),
            needs_hash: false,
        };
        resource.check()?;
        Ok(resource)
    }

    /// Has to follow every change that can reach the kind or the name.
    fn check(&self) -> Result<(), String> {
        match (self.kind(), &*self.name()) {
            ("", _) => Err("missing kind in object".to_owned()),
            (kind, "") => Err(format!("missing metadata.name in object {kind}")),
            _ => Ok(()),
        }
    }

    fn kind(&self) -> &str {
        text(&self.value["kind"])
    }

    /// A name that is a number is left for the API server to refuse.
    fn name(&self) -> Cow<'_, str> {
        let name = &self.value["metadata"]["name"];
        name.as_str().map_or_else(|| fields::scalar_text(name).into(), Cow::Borrowed)
    }

    fn group_version(&self) -> (&str, &str) {
        let version = text(&self.value["apiVersion"]);
        version.split_once('/').unwrap_or(("", version))
    }

    fn id(&self) -> Id {
        let (group, version) = self.group_version();
        Id {
            group: group.to_owned(),
            version: version.to_owned(),
            kind: self.kind().to_owned(),
            name: self.name().into_owned(),
            namespace: fields::scalar_text(&self.value["metadata"]["namespace"]),
        }
    }

    fn ids(&self) -> impl Iterator<Item = Id> {
        self.former.iter().cloned().chain([self.id()])
    }

    fn remember_id(&mut self) {
        let id = self.id();
        self.former.push(Id { namespace: id.effective_namespace().to_owned(), ..id });
    }

    /// Whether `other` has an id that this resource has or once had.
    fn is_named_by(&self, other: &Self) -> bool {
        // A cheap test comes first, since every patch and generator asks every resource.
        let has_name =
            self.name() == other.name() || self.former.iter().any(|id| id.name == other.name());
        has_name && self.ids().any(|own| own.normalized() == other.id().normalized())
    }

    /// Such a resource serves only the build, for example as the source of a replacement.
    fn is_local(&self) -> bool {
        let annotations = &self.value["metadata"]["annotations"];
        let mark = annotations.get("config.kubernetes.io/local-config");
        mark.is_some_and(|mark| fields::scalar_text(mark) != "false")
    }

    /// Kustomize writes the annotations anew, so that all become strings.
    fn settle_annotations(&mut self, reader: &yaml::Reader) -> Result<(), String> {
        let Some(Value::Object(metadata)) = self.value.get_mut("metadata") else { return Ok(()) };
        let annotations = metadata.remove("annotations").unwrap_or_default();
        fields::expect_node_kind(&json!({}), &annotations)?;

        let mut annotations = texts_of(reader, &annotations);
        annotations.retain(|key, _| !OWN_ANNOTATIONS.iter().any(|own| key.starts_with(own)));
        if !annotations.is_empty() {
            metadata.insert("annotations".to_owned(), annotations.into());
        }
        Ok(())
    }

    fn sort_key(&self) -> (Option<usize>, String, String) {
        let (group, version) = self.group_version();
        // `~` sorts after all letters, so the core group and objects without a namespace come last.
        let kind = format!("{}_{}_{}", or(group, "~"), or(version, "~"), self.kind());
        let name = format!("{}|{}", or(&self.id().namespace, "~"), self.name());
        (rank_in_order(self.kind()).or(rank_in_order("*")), kind, name)
    }
}

fn repeated_id(resources: &[Resource]) -> Option<Id> {
    let mut seen = SortedSet::new();
    resources.iter().map(Resource::id).find(|id| !seen.insert(id.normalized().to_string()))
}

fn check_unique(resources: &[Resource]) -> Result<(), String> {
    repeated_id(resources).map_or(Ok(()), |id| {
        Err(format!("may not add resource with an already registered id: {id}"))
    })
}

/// The value of a field as it was written; nothing for a list or a mapping.
fn written_text(reader: &yaml::Reader, field: &str, value: &Value) -> String {
    match kyaml::spelling(reader, field, value) {
        Some(Spelling::Number(text)) => text.clone(),
        None if value.is_null() => "null".to_owned(),
        _ => fields::scalar_text(value),
    }
}

/// The fields of a mapping as strings.
fn texts_of(reader: &yaml::Reader, mapping: &Value) -> Map<String, Value> {
    let fields = mapping.as_object().into_iter().flatten();
    fields.map(|(key, value)| (key.clone(), written_text(reader, key, value).into())).collect()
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

    /// Like [`Self::objects`], for resources and strategic merge patches, which [`kyaml`] reads.
    fn resources(self, source: &str, text: &str) -> Result<Vec<Value>, String> {
        self.reader.borrow_mut().set_dialect(yaml::Dialect::Kustomize);
        let objects = self.objects(source, text);
        self.reader.borrow_mut().set_dialect(yaml::Dialect::Kubectl);

        let is_empty_list = |object: &Value| {
            self::text(&object["kind"]).ends_with("List")
                && object.get("items") == Some(&Value::Null)
        };
        Ok(objects?.into_iter().filter(|object| !is_empty_list(object)).collect())
    }

    /// A file as the workspace holds it.
    fn file(self, name: &str) -> Result<&'w str, String> {
        let path = join(self.path, name);
        let text =
            self.workspace.file(&path).ok_or_else(|| match self.workspace.folder(&path) {
                Some(_) => format!("'{path}' must resolve to a file"),
                None => format!("lstat {path}: no such file or directory"),
            })?;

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
    vars: Vars,
    /// The remote resources that have been read, by address.
    downloads: &'w SortedMap<String, Arc<str>>,
    /// The one at which the build has stopped.
    missing: Option<String>,
}

impl Builder<'_> {
    /// `resources` is empty, unless the folder is a component.
    fn build(
        &mut self,
        path: &str,
        role: Role,
        mut resources: Vec<Resource>,
    ) -> Result<Vec<Resource>, String> {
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
        file.check_role(role, path)?;

        self.open.push(path.to_owned());
        for name in file.resources.iter().chain(&file.bases) {
            resources.extend(
                self.load(folder, name)
                    .map_err(|why| format!("accumulating resources from '{name}': {why}"))?,
            );
        }

        check_unique(&resources)?;

        generators::generate(&file, folder, &mut resources)?;
        // Unlike a base, a component changes the resources that have been gathered so far.
        for component in &file.components {
            resources = self.build(&join(path, component), Role::Component, resources)?;
        }

        transformers::transform(&file, folder, &mut resources)?;
        for entry in &file.transformers {
            let configurations: Vec<Resource> = if plugins::is_inline(entry) {
                let objects = folder.objects("transformers", entry)?;
                objects.into_iter().map(Resource::new).collect::<Result<_, _>>()?
            } else {
                self.load(folder, entry)
                    .map_err(|why| format!("accumulating resources from '{entry}': {why}"))?
            };
            for configuration in &configurations {
                if !plugins::is_inline(entry) {
                    plugins::check_files(configuration, folder)?;
                }
                plugins::run(configuration, folder, &mut resources)?;
            }
        }
        self.open.pop();

        self.vars.declare(&file.vars, &mut resources)?;
        Ok(resources)
    }

    /// The steps that wait until no overlay can change a name or a content any more.
    fn finish(&mut self, mut resources: Vec<Resource>) -> Result<Vec<Resource>, String> {
        for resource in resources.iter_mut().filter(|resource| resource.needs_hash) {
            generators::append_hash(resource);
        }
        references::follow_renames(&mut resources)?;
        self.warnings.extend(self.vars.resolve(&mut resources)?);

        resources.retain(|resource| !resource.is_local());
        check_unique(&resources)?;
        for resource in &mut resources {
            resource.settle_annotations(&self.reader.borrow())?;
        }
        resources.stable_sort_by_key(Resource::sort_key);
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
            return folder.resources(name, &text)?.into_iter().map(Resource::new).collect();
        }

        let path = join(folder.path, name);
        if self.workspace.file(&path).is_none() && self.workspace.folder(&path).is_some() {
            return self.build(&path, Role::Base, Vec::new());
        }

        folder.resources(name, &folder.text(name)?)?.into_iter().map(Resource::new).collect()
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
            vars: Vars::default(),
            downloads: &downloads,
            missing: None,
        };
        let built = if is_remote(path) {
            builder.load(Folder { workspace, path: ".", reader: &reader }, path)
        } else {
            builder.build(&clean(path), Role::Root, Vec::new())
        };
        let built = built.and_then(|resources| builder.finish(resources));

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
    let resources = built.map_err(Failure::client)?;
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
