//! The empty cluster to which manifests are applied, and commands in it.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_cluster::Addon;
use podlab_engine::{SimDuration, SortedSet};
use podlab_kubectl::file_content;
use podlab_machine::image::Reference;
use podlab_model::yaml;
use podlab_scenario::own_files::Files;
use podlab_scenario::own_manifests::OwnManifests;
use podlab_scenario::{Run, Scenario, catalog};

use super::disks::Disks;
use super::object::pod_template;
use crate::json::{self, text};

const NAME: &str = "folder";
/// Source: the default of a Deployment's `progressDeadlineSeconds`.
pub const WAIT_MAX: SimDuration = SimDuration::from_secs(600);

pub struct Sandbox<'a> {
    /// Those of the home folder.
    pub files: &'a Files,
    /// What will be applied, which decides on the add-ons.
    pub objects: &'a [Value],
    /// The repositories that get a stand-in, although podlab knows them.
    pub doubted: &'a [String],
    pub disks: Disks,
}

impl Sandbox<'_> {
    pub fn open(&self, seed: u64) -> Result<Run, String> {
        let scenario = self.scenario(NAME, &[], SimDuration::ZERO)?;
        Run::open(scenario, seed).map_err(|error| error.to_string())
    }

    /// `commands` have begun `earlier` than the learner arrives.
    pub fn scenario(
        &self,
        story: &str,
        commands: &[String],
        earlier: SimDuration,
    ) -> Result<Arc<Scenario>, String> {
        let empty = catalog::empty_sandbox().expect("a test loads it");
        let mut documents = yaml::read(&empty.source, &empty.text).expect("it has loaded");
        let mut scenario = documents.swap_remove(0).value;
        scenario["metadata"]["name"] = NAME.into();

        let spec = &mut scenario["spec"];
        spec["title"] = json!(catalog::sandbox().expect("a test loads it").spec().title);
        spec["steps"] = json!([{"say": story}]);
        let contents = self
            .files
            .iter()
            .map(|(path, bytes)| (path.clone(), file_content::hold(bytes.to_vec()).into()));
        spec["files"] = Value::Object(contents.collect());
        spec["cluster"]["nodes"][0]["images"] = Value::from_iter(loaded_images(self.objects));

        let doubted = self.doubted.iter().map(|name| json!({"name": name, "standIn": true}));
        spec["images"] = Value::from_iter(doubted);

        let (mut add_ons, mut manifests) = traffic_add_ons(self.objects);
        add_ons.push(self.disks.add_on());
        manifests.extend(self.disks.default_class());
        let addons = spec["cluster"]["addons"].as_array_mut().expect("the sandbox has some");
        addons.retain(|addon| *addon != json!(Addon::DefaultStorageClass));
        addons.extend(add_ons.iter().map(|addon| json!(addon)));
        spec["manifests"] = manifests.into();

        if !commands.is_empty() {
            // A refusal is something to look at, and must not keep the sandbox from opening.
            let script: Vec<String> =
                commands.iter().map(|command| format!("{command} || true")).collect();
            spec["timeline"] = json!([{"at": format!("-{}s", earlier.as_secs()), "run": script}]);
        }
        let mut loaded = podlab_scenario::load(NAME, &yaml::write(&scenario))
            .map_err(|error| error.to_string())?;
        let own = OwnManifests { objects: self.objects.to_vec(), ..OwnManifests::default() };
        loaded.edit(|spec| spec.own_manifests = Some(Arc::new(own)));
        Ok(Arc::new(loaded))
    }
}

/// Whoever writes `imagePullPolicy: Never` puts the image on the nodes, as with `kind load`.
pub(super) fn loaded_images(objects: &[Value]) -> Vec<&str> {
    let templates = objects.iter().filter_map(pod_template);
    let containers = templates.flat_map(|template| json::containers(&template["spec"]));
    let loaded = containers.filter(|it| it["imagePullPolicy"] == "Never");
    let images = loaded.map(|it| text(&it["image"])).filter(|it| Reference::parse(it).is_ok());
    SortedSet::from_iter(images).into_iter().collect()
}

/// The add-ons that Ingresses and LoadBalancers need, and the objects that configure them.
pub(super) fn traffic_add_ons(objects: &[Value]) -> (Vec<Addon>, Vec<Value>) {
    let has = |is_it: fn(&Value) -> bool| objects.iter().any(is_it);
    let needs_controller = has(|it| it["kind"] == "Ingress")
        && !has(|it| it["kind"] == "Deployment" && json::namespace(it) == "ingress-nginx");
    let needs_balancer = (needs_controller || has(|it| it["spec"]["type"] == "LoadBalancer"))
        && !has(|it| it["kind"] == "Deployment" && json::namespace(it) == "metallb-system");

    let add_ons =
        [needs_controller.then_some(Addon::IngressNginx), needs_balancer.then_some(Addon::Metallb)];
    let pool =
        needs_balancer.then(podlab_scenario::assumptions::address_pool).into_iter().flatten();
    (
        add_ons.into_iter().flatten().collect(),
        pool.chain(needs_controller.then(default_class)).collect(),
    )
}

/// Runs a line of the shell to its end. Its output is an error if it has failed.
pub fn execute(run: &mut Run, line: &str) -> Result<String, String> {
    let number = run.start_script(line.to_owned(), vec!["bash".to_owned()]);
    run.feed_script(number, &[]);

    // The commands that wait have their own timeouts, which are shorter.
    let end = run.now() + WAIT_MAX * 2;
    loop {
        let script = run.cluster().workstation().script(number).expect("it has been started");
        let output = || String::from_utf8_lossy(script.output()).into_owned();
        match script.exit_code() {
            Some(0) => return Ok(output()),
            Some(_) => return Err(output()),
            None if run.now() >= end => {
                return Err(format!("{}It did not finish within {}.", output(), WAIT_MAX * 2));
            }
            None => run.advance(),
        }
    }
}

fn default_class() -> Value {
    let annotations = json!({"ingressclass.kubernetes.io/is-default-class": "true"});
    ingress_class(json!({"name": "nginx", "annotations": annotations}))
}

pub(super) fn ingress_class(metadata: Value) -> Value {
    json!({
        "apiVersion": "networking.k8s.io/v1",
        "kind": "IngressClass",
        "metadata": metadata,
        "spec": {"controller": "k8s.io/ingress-nginx"},
    })
}
