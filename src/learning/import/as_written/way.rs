//! One way to deploy a repository: what is applied, in which order, and what has to be there before.

use std::fmt;

use serde_json::Value;

use podlab_cluster::Cluster;
use podlab_engine::{Sort, SortedMap, SortedSet};
use podlab_explain::diagnosis::Overwritten;
use podlab_kubectl::words::quoted;
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::own_files::Files;

use super::disks::Disks;
use super::grouping::groups;
use super::need::Need;
use super::object::name_of;
use super::object::{decoded, documents, has_placeholder, is_custom, key_of, pod_template};
use super::reading::{Manifests, below};
use super::source::Source;
use super::unit::{Unit, Units};
use crate::json::{self, text};

/// Classes that come with a cloud, a distribution or a well-known add-on. Another name may be a slip.
const INGRESS_CLASSES: &str = "alb gce gce-internal azure-application-gateway \
    azure/application-gateway webapprouting.kubernetes.azure.com addon-http-application-routing \
    traefik haproxy contour kong istio cilium public openshift-default";

pub struct Ways {
    /// The likeliest main way comes first.
    pub all: Vec<Way>,
    /// Components, and files among those of a kustomization, that no kustomization names.
    pub unused: Vec<String>,
}

#[derive(Clone)]
pub struct Way {
    /// A path from the folder that was searched.
    pub name: String,
    /// In the order in which to apply them.
    units: Vec<Unit>,
    /// Those that any file of the repository defines.
    known_namespaces: SortedSet<String>,
}

/// Something that the manifests rely on, and without which little of them could be tried.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Preparation {
    Namespace { name: String, is_in_repository: bool },
    StorageClass(String),
    IngressClass(String),
}

impl Ways {
    /// # Errors
    /// When the files do not fit on a workstation.
    pub fn find(manifests: &Manifests, part: &str) -> Result<Self, String> {
        let Units { all: units, unused } = Units::find(manifests, part)?;
        let namespaces =
            units.iter().flat_map(Unit::objects).filter(|it| it["kind"] == "Namespace");
        let namespaces = SortedSet::from_iter(namespaces.map(|it| json::name(it).to_owned()));

        let all = groups(&units, part).into_iter().map(|group| {
            let name = below(part, &group.path).filter(|it| !it.is_empty()).unwrap_or(".");
            let members = group.members.iter().map(|it| units[*it].clone());
            Way::new(name, members.collect(), namespaces.clone())
        });
        Ok(Self { all: all.collect(), unused })
    }

    #[must_use]
    pub fn of_file(name: &str, content: Vec<u8>) -> Self {
        let unit = Unit::of_file(&Files::from([(name.to_owned(), content.into())]), name);
        Self { all: vec![Way::new(name, vec![unit], SortedSet::new())], unused: Vec::new() }
    }
}

impl Way {
    fn new(name: &str, mut units: Vec<Unit>, known_namespaces: SortedSet<String>) -> Self {
        units.stable_sort_by_key(rank);
        Self { name: name.to_owned(), units, known_namespaces }
    }

    /// Both in one cluster.
    #[must_use]
    pub fn and(mut self, mut other: Self) -> Self {
        other.units.retain(|unit| self.units.iter().all(|own| own.source != unit.source));
        self.units.append(&mut other.units);
        Self::new(&format!("{} + {}", self.name, other.name), self.units, self.known_namespaces)
    }

    #[must_use]
    pub fn sources(&self) -> Vec<Source> {
        let sources = self.units.iter().map(|unit| match &unit.source {
            Source::Chart(chart) if unit.objects().any(|it| self.lacks_kind_of(it)) => {
                Source::RenderedChart(chart.clone())
            }
            source => source.clone(),
        });
        sources.collect()
    }

    #[must_use]
    pub fn files(&self) -> Files {
        self.units.iter().flat_map(|unit| unit.files.clone()).collect()
    }

    pub(super) fn units(&self) -> &[Unit] {
        &self.units
    }

    pub fn objects(&self) -> impl Iterator<Item = &Value> {
        self.units.iter().flat_map(Unit::objects)
    }

    #[must_use]
    pub fn workloads(&self) -> usize {
        self.units.iter().map(Unit::workloads).sum()
    }

    /// The objects whose Pods only an operator would start, such as Argo's Rollouts.
    pub fn custom_workloads(&self) -> impl Iterator<Item = String> {
        self.objects().filter(|it| is_custom(it) && pod_template(it).is_some()).map(name_of)
    }

    /// A line in which something has to be filled in, if that is the reason for the error.
    #[must_use]
    pub fn template_line(&self, source: &Source, error: &str) -> Option<String> {
        let unit = self.units.iter().find(|it| it.source == *source && source.is_file())?;
        let content = decoded(&unit.files[source.path()])?;
        let (blanks, others): (Vec<_>, Vec<_>) =
            content.lines().partition(|it| has_placeholder(it));
        let is_sound_otherwise =
            unit.built.is_none() && documents(others.join("\n").as_bytes()).is_some();

        let is_reason = |line: &&str| {
            let is_of_engine = ["{{", "{%", "<%"].iter().any(|start| line.contains(start));
            let is_quoted = line.split_once(": ").is_some_and(|(field, value)| {
                let field = field.trim_start_matches([' ', '-']);
                error.contains(value.trim_matches([' ', '"', '\'']))
                    || error.contains(&format!(".{field} of type"))
                    || error.contains("illegal base64")
            });
            !line.starts_with('#') && (is_of_engine && is_sound_otherwise || is_quoted)
        };
        blanks.into_iter().map(str::trim).find(is_reason).map(str::to_owned)
    }

    #[must_use]
    pub fn preparations(&self, cluster: &Cluster) -> SortedSet<Preparation> {
        self.preparations_unless(&|key| cluster.object(key).is_some())
    }

    pub(super) fn preparations_unless(
        &self,
        exists: &dyn Fn(&ObjectKey) -> bool,
    ) -> SortedSet<Preparation> {
        let is_among = |names: &str, name: &str| names.split(' ').any(|it| it == name);
        let needs = self.objects().flat_map(Need::all_of);

        let preparations = needs.filter_map(|need| {
            let Need::Object(key) = &need else { return None };
            let name = key.name.to_string();
            let preparation = match key.kind {
                Kind::Namespace if !has_placeholder(&name) => Preparation::Namespace {
                    is_in_repository: self.known_namespaces.contains(&name),
                    name,
                },
                Kind::StorageClass if Disks::of_class(&name).is_some() => {
                    Preparation::StorageClass(name)
                }
                Kind::IngressClass if is_among(INGRESS_CLASSES, &name) => {
                    Preparation::IngressClass(name)
                }
                _ => return None,
            };
            (!exists(key) && !self.meets(&need)).then_some(preparation)
        });
        preparations.collect()
    }

    /// Whether an Ingress asks for a well-known controller by the annotation that came before classes.
    #[must_use]
    pub fn is_for_other_controller(ingress: &Value) -> bool {
        let class = json::annotation(ingress, "kubernetes.io/ingress.class");
        INGRESS_CLASSES.split(' ').any(|it| class == Some(it))
    }

    /// Whether the files define what is needed, although it may not run.
    #[must_use]
    pub fn defines(&self, need: &Need) -> bool {
        let unread = self.units.iter().filter(|unit| unit.built.is_none());
        let mut texts =
            unread.flat_map(|unit| unit.files.values()).filter_map(|file| decoded(file));
        texts.any(|text| need.names().iter().all(|name| text.contains(name))) || self.meets(need)
    }

    /// The objects that stand twice in the plain files, each with the source of the one that stays.
    #[must_use]
    pub fn defined_twice(&self) -> Vec<(String, &Source)> {
        let mut first = SortedMap::new();
        let mut twice = Vec::new();
        for unit in self.units.iter().filter(|unit| unit.source.is_file()) {
            for object in
                unit.objects().filter(|it| it["kind"] != "Namespace" && !json::name(it).is_empty())
            {
                if first.insert(key_of(object), object).is_some_and(|earlier| earlier != object) {
                    twice.push((key_of(object).to_string(), &unit.source));
                }
            }
        }
        twice
    }

    /// What the manifests of a source lose to keys that are written twice.
    pub fn overwritten(&self, source: &Source) -> impl Iterator<Item = &Overwritten> {
        let unit = self.units.iter().find(|unit| unit.source.path() == source.path());
        unit.into_iter().flat_map(|unit| &unit.overwritten)
    }

    fn meets(&self, need: &Need) -> bool {
        self.objects().any(|it| need.is_met_by(it))
    }

    #[must_use]
    pub fn lacks_kind_of(&self, object: &Value) -> bool {
        is_custom(object) && !Need::all_of(object).iter().all(|need| self.meets(need))
    }
}

impl Preparation {
    #[must_use]
    pub fn command(&self) -> String {
        let copy = |original: &str, name: &str| {
            format!(
                "kubectl get {original} -o json | jq '.metadata = {{name: \"{name}\"}}' | kubectl create -f -"
            )
        };
        match self {
            Self::Namespace { name, .. } => format!("kubectl create namespace {}", quoted(name)),
            Self::StorageClass(name) => copy("storageclass standard", name),
            Self::IngressClass(name) => copy("ingressclass nginx", name),
        }
    }
}

impl fmt::Display for Preparation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Namespace { name, .. } => write!(f, "namespace/{name}"),
            Self::StorageClass(name) => write!(f, "storageclass/{name}"),
            Self::IngressClass(name) => write!(f, "ingressclass/{name}"),
        }
    }
}

/// What admits Pods or configures them comes before what has Pods.
fn rank(unit: &Unit) -> u8 {
    let defines = |kind| unit.objects().any(|it| text(&it["kind"]).ends_with(kind));
    if defines("Namespace") || defines("CustomResourceDefinition") {
        0
    } else if defines("WebhookConfiguration") {
        // A webhook would be called before its server runs.
        3
    } else if unit.workloads() > 0 {
        2
    } else {
        1
    }
}
