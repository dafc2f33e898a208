//! An application that incidents are planted in: its files, the cluster that it runs on, and what
//! its users do.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde::Deserialize;
use serde_json::{Map, Value, json};

use podlab_model::yaml;

use super::name::Topic;
use super::story::words;
use crate::load::decode_asset;
use crate::scenario::Scenario;
use crate::text::Text;

const PLATFORM: &str = include_str!("../../../../assets/incidents/platform.yaml");
/// The simplest comes first.
const FILES: &[&str] = &[
    include_str!("../../../../assets/incidents/applications/notes.yaml"),
    include_str!("../../../../assets/incidents/applications/status.yaml"),
    include_str!("../../../../assets/incidents/applications/blog.yaml"),
    include_str!("../../../../assets/incidents/applications/photos.yaml"),
    include_str!("../../../../assets/incidents/applications/shop.yaml"),
    include_str!("../../../../assets/incidents/applications/tickets.yaml"),
    include_str!("../../../../assets/incidents/applications/forum.yaml"),
];
/// Of a team's Services, users call no more than these.
const JOURNEYS_MAX: usize = 8;

#[derive(Clone, Debug, Deserialize)]
pub struct Application {
    /// Also that of its folder on the workstation.
    pub name: String,
    pub title: Text,
    /// Who calls whom.
    pub(super) about: Text,
    /// The concepts of the course that a learner needs to understand it.
    pub(super) needs: Vec<String>,
    /// Those on which it can be broken.
    pub topics: Vec<Topic>,
    pub(super) journeys: Vec<Journey>,
    /// By their paths in its folder. `deploy.sh` installs it, and may be run again.
    pub(super) files: BTreeMap<String, String>,
    /// Fields of a scenario's spec: `cluster`, `images`, and `manifests` for what is there before.
    #[serde(flatten)]
    pub(super) setup: Map<String, Value>,
    /// Whether it is known to work in podlab, as podlab's own are by a test.
    #[serde(skip)]
    pub(super) is_proved: bool,
}

/// Something that users do once a second.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Journey {
    pub(super) name: String,
    pub(super) url: String,
    /// What a user says when it fails.
    pub(super) complaint: Text,
    /// Whether it is called from a node, and not from outside the cluster.
    #[serde(default)]
    pub(super) is_internal: bool,
}

impl Application {
    #[must_use]
    pub fn built_in() -> &'static [Self] {
        static ALL: LazyLock<Vec<Application>> =
            LazyLock::new(|| FILES.iter().map(|text| Application::of_asset(text)).collect());
        &ALL
    }

    /// Reads a file of `assets/incidents/applications`.
    #[must_use]
    pub(crate) fn of_asset(text: &str) -> Self {
        let own: Self = decode_asset(text);
        let mut setup: Value = decode_asset(PLATFORM);
        add(&mut setup, Value::Object(own.setup));
        let Value::Object(setup) = setup else { unreachable!("the platform is a mapping") };
        Self { setup, is_proved: true, ..own }
    }

    /// The workloads of a scenario with what belongs to them, each object in a file of its own.
    /// Users call its Services.
    #[must_use]
    pub fn of_scenario(name: &str, scenario: &Scenario) -> Self {
        let spec = scenario.spec();
        let (own, others): (Vec<&Value>, Vec<&Value>) =
            spec.manifests.iter().partition(|object| is_namespaced(object));

        let mut files = BTreeMap::new();
        for (index, object) in own.iter().enumerate() {
            let mut object = (*object).clone();
            object["metadata"]["namespace"] = json!(namespace_of(&object));
            let [kind, name] = [&object["kind"], &object["metadata"]["name"]].map(word);
            // The number keeps the order in which they can be applied.
            let path = format!("manifests/{index:03}-{}-{name}.yaml", kind.to_lowercase());
            files.insert(path, yaml::write(&object));
        }
        let deploy = format!("#!/bin/sh\nkubectl apply -f ~/{name}/manifests\n");
        files.insert("deploy.sh".to_owned(), deploy);

        let setup = json!({
            "cluster": spec.cluster,
            "images": Vec::from_iter(spec.images.iter().map(|image| &image.spec)),
            "behaviours": spec.behaviours,
            "manifests": others,
        });
        let Value::Object(setup) = setup else { unreachable!("it is a mapping") };
        Self {
            name: name.to_owned(),
            title: Text::Plain(name.to_owned()),
            about: words().own_application.clone(),
            needs: Vec::new(),
            topics: Topic::ALL.to_vec(),
            journeys: own.iter().filter_map(|it| Journey::to(it)).take(JOURNEYS_MAX).collect(),
            files,
            setup,
            is_proved: false,
        }
    }

    /// Where a file of it is, from the home folder.
    pub(super) fn path(&self, file: &str) -> String {
        format!("{}/{file}", self.name)
    }

    pub(super) fn deploy_command(&self) -> String {
        format!("~/{}", self.path("deploy.sh"))
    }
}

impl Journey {
    /// A request to the first port of a Service.
    fn to(service: &Value) -> Option<Self> {
        let port = service["spec"]["ports"][0]["port"].as_u64();
        let port = port.filter(|_| service["kind"] == "Service")?;
        let name = word(&service["metadata"]["name"]);
        let namespace = namespace_of(service);
        Some(Self {
            name: format!("{name}-{namespace}"),
            url: format!("http://{name}.{namespace}:{port}/"),
            complaint: words().service_fails.filled(&[("service", name)]),
            is_internal: true,
        })
    }
}

/// Adds to mappings and lists, and replaces anything else.
fn add(base: &mut Value, addition: Value) {
    match (base, addition) {
        (Value::Object(base), Value::Object(fields)) => {
            for (name, value) in fields {
                add(base.entry(name).or_insert(Value::Null), value);
            }
        }
        (Value::Array(base), Value::Array(items)) => base.extend(items),
        (base, value) => *base = value,
    }
}

/// The kinds that a cluster defines itself count as part of the platform.
fn is_namespaced(object: &Value) -> bool {
    let kind = podlab_model::Kind::from_gvk(word(&object["apiVersion"]), word(&object["kind"]));
    kind.is_some_and(|kind| kind.is_namespaced())
}

fn namespace_of(object: &Value) -> String {
    object["metadata"]["namespace"].as_str().unwrap_or("default").to_owned()
}

/// Empty for what is not a string.
pub(super) fn word(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
