//! Describes the images that the catalogue lacks, and gives containers the behaviour that they had.

use serde_json::{Value, json};

use podlab_engine::{SortedMap, SortedSet};
use podlab_machine::Catalogue;
use podlab_machine::image::Reference;
use podlab_model::Selector;

use crate::dump::{Dump, Key};
use crate::json::{self, text};
use crate::program;
use crate::saved_workload::template_as_run;
use crate::symptom::{Examiner, ProbeFailure, Symptom};
use crate::workloads::Workload;

/// A tag that every failing image gets. It stands for a release that works.
pub(crate) const FIXED_TAG: &str = "fixed";
const PROGRAM_PATH: &str = "/app";

/// A container of a Pod, or of a template that has no Pods.
pub(crate) struct Use {
    workload: Key,
    /// The Pod's name, and the beginning that it shares with the others of its revision.
    pod: Option<PodName>,
    container: Value,
    image: Reference,
    ports: SortedSet<u64>,
    /// Whether it is meant to end: an init container, or one of a Job.
    ends: bool,
    symptom: Symptom,
    /// Whether it is of a revision that has been replaced.
    is_old: bool,
}

struct PodName {
    whole: String,
    beginning: String,
    node: String,
}

/// The fields `images` and `behaviours` of a scenario.
#[derive(Default)]
pub(crate) struct Descriptions {
    pub(crate) images: Vec<Value>,
    pub(crate) behaviours: Vec<Value>,
    /// By node: the images that it has, although they cannot be pulled any more.
    pub(crate) on_nodes: SortedMap<String, SortedSet<String>>,
    /// The repositories that have [`FIXED_TAG`].
    pub(crate) fixable: SortedSet<String>,
}

pub(crate) fn uses(dump: &Dump, workloads: &[Workload<'_>]) -> Vec<Use> {
    let examiner = Examiner::of_dump(dump);
    let mut uses = Vec::new();

    for workload in workloads {
        let current = workload.template();
        add_uses(&mut uses, dump, workload, &current, None, examiner);

        for revision in &workload.revisions {
            let first = uses.len();
            add_uses(&mut uses, dump, workload, &revision.template, None, examiner);
            uses[first..].iter_mut().for_each(|it| it.is_old = revision.template != current);

            for pod in &revision.pods {
                let template = template_as_run(&revision.template, pod);
                add_uses(&mut uses, dump, workload, &template, Some(pod), examiner);
            }
        }
    }
    uses
}

fn add_uses(
    uses: &mut Vec<Use>,
    dump: &Dump,
    workload: &Workload<'_>,
    template: &Value,
    pod: Option<&Value>,
    examiner: Examiner,
) {
    let spec = &template["spec"];
    let init_count = json::items(&spec["initContainers"]).len();
    let mut taken = SortedSet::new();

    for (index, container) in json::containers(spec).enumerate() {
        let Ok(image) = Reference::parse(text(&container["image"])) else { continue };
        let is_batch = matches!(workload.key.kind.as_str(), "Job" | "CronJob")
            || spec["restartPolicy"].is_string()
                && pod.is_none_or(|it| it["status"]["phase"] != "Running");
        let ends = (index < init_count || is_batch) && container["restartPolicy"] != "Always";

        let mut ports = program::ports(container);
        if index == init_count && json::containers(spec).all(|it| it["ports"].is_null()) {
            ports.extend(service_ports(dump, &workload.key.namespace, template));
        }
        // A sidecar is often probed on its neighbour's port.
        ports.retain(|port| !ends && taken.insert(*port));

        let symptom = pod.map_or(Symptom::Unknown, |pod| {
            examiner.symptom(pod, container, ends, dump.events_about(pod))
        });
        let pod = pod.map(|pod| PodName {
            whole: json::name(pod).to_owned(),
            beginning: pod["metadata"]["generateName"]
                .as_str()
                .unwrap_or(json::name(pod))
                .to_owned(),
            node: text(&pod["spec"]["nodeName"]).to_owned(),
        });

        let workload = workload.key.clone();
        let container = container.clone();
        uses.push(Use { workload, pod, container, image, ports, ends, symptom, is_old: false });
    }
}

/// The ports to which Services send the traffic for Pods of this template.
fn service_ports(dump: &Dump, namespace: &str, template: &Value) -> Vec<u64> {
    let labels = |value: &Value| {
        json::fields(value).map(|(key, it)| (key.clone(), text(it).to_owned())).collect()
    };
    let selects = |service: &&Value| {
        let selector = Selector::from_labels(&labels(&service["spec"]["selector"]));
        json::namespace(service) == namespace
            && !selector.is_empty()
            && selector.matches(&labels(&template["metadata"]["labels"]))
    };

    let ports =
        dump.all("Service").filter(selects).flat_map(|it| json::items(&it["spec"]["ports"]));
    ports.filter_map(|port| port.get("targetPort").unwrap_or(&port["port"]).as_u64()).collect()
}

impl Use {
    /// Whether the catalogue's own program for it would run.
    pub(crate) fn is_known(&self, catalogue: &Catalogue) -> bool {
        catalogue.get(&self.image).is_some()
    }

    pub(crate) fn is_known_in(&self, workload: &Key, catalogue: &Catalogue) -> bool {
        self.workload == *workload && self.is_known(catalogue)
    }

    fn tag(&self) -> &str {
        self.image.tag.as_deref().unwrap_or("latest")
    }

    fn is_sick(&self) -> bool {
        !matches!(self.symptom, Symptom::Healthy | Symptom::Unknown)
    }

    fn is_unfinished(&self) -> bool {
        self.symptom == Symptom::StillRunning
    }

    fn is_unpullable(&self) -> bool {
        matches!(self.symptom, Symptom::Unpullable { .. })
    }

    fn has_started(&self) -> bool {
        self.symptom != Symptom::Unknown && !self.is_unpullable()
    }

    fn variable(&self, name: &Value) -> Option<&Value> {
        json::items(&self.container["env"]).iter().rfind(|variable| variable["name"] == *name)
    }

    fn words(&self) -> impl Iterator<Item = &Value> {
        json::items(&self.container["command"]).iter().chain(json::items(&self.container["args"]))
    }
}

/// As people write it: `nginx`.
pub(crate) fn repository(image: &Reference) -> String {
    let name = image.name();
    let short = name.strip_prefix("docker.io/").map(|it| it.trim_prefix("library/"));
    short.unwrap_or(&name).to_owned()
}

fn healthy_program(uses: &[&Use]) -> Value {
    let ports = uses.iter().flat_map(|it| it.ports.iter().copied()).collect();
    let has_grpc = uses.iter().any(|it| program::has_grpc_probe(&it.container));
    program::healthy(&ports, has_grpc, uses.iter().all(|it| it.ends))
}

/// In the workloads that are `replaced`, the catalogue's programs do not run either.
pub(crate) fn describe(
    uses: &[Use],
    catalogue: &Catalogue,
    replaced: &SortedSet<Key>,
) -> Descriptions {
    let mut by_repository: SortedMap<String, Vec<&Use>> = SortedMap::new();
    for one in uses {
        by_repository.entry(repository(&one.image)).or_default().push(one);
    }

    let mut descriptions = Descriptions::default();
    for (name, uses) in &by_repository {
        let describer = Describer { name, catalogue, replaced };
        describer.describe(uses, &mut descriptions);
    }
    descriptions
}

/// Describes one repository.
struct Describer<'a> {
    name: &'a str,
    catalogue: &'a Catalogue,
    replaced: &'a SortedSet<Key>,
}

impl Describer<'_> {
    fn describe(&self, uses: &[&Use], descriptions: &mut Descriptions) {
        let mut by_container: SortedMap<(&str, &str), Vec<&Use>> = SortedMap::new();
        for one in uses {
            let place = (one.workload.namespace.as_str(), text(&one.container["name"]));
            by_container.entry(place).or_default().push(one);
        }

        let mut programs = by_container.values().map(|uses| healthy_program(uses));
        let main =
            programs.find(|it| it["ends"].is_null()).unwrap_or_else(|| healthy_program(uses));

        for ((namespace, container), uses) in &by_container {
            let healthy = healthy_program(uses);
            let mut behaviours = self.sick_behaviours(uses, &healthy);

            let is_other = |it: &&Use| {
                self.is_known(it) || healthy != main || it.container["command"].is_array()
            };
            if uses.iter().filter(|it| self.is_replaced(it)).any(is_other) {
                behaviours.push(json!({"image": self.name, "does": healthy}));
            }

            for mut behaviour in behaviours {
                behaviour["namespace"] = json!(namespace);
                behaviour["container"] = json!(container);
                descriptions.behaviours.push(behaviour);
            }
        }
        self.describe_tags(uses, main, descriptions);
    }

    fn is_known(&self, one: &Use) -> bool {
        one.is_known(self.catalogue)
    }

    /// A real component of the other cluster would take over from the simulated one.
    fn is_replaced(&self, one: &Use) -> bool {
        self.catalogue.get(&one.image).is_none_or(|image| {
            self.replaced.contains(&one.workload)
                || one.workload.namespace == "kube-system"
                || image.spec.programs.iter().any(|program| program.component.is_some())
        })
    }

    fn describe_tags(&self, uses: &[&Use], mut main: Value, descriptions: &mut Descriptions) {
        let mut by_tag: SortedMap<&str, Vec<&Use>> = SortedMap::new();
        for one in uses {
            by_tag.entry(one.tag()).or_default().push(one);
        }

        main["path"] = json!(PROGRAM_PATH);
        let usual = json!({
            "name": self.name,
            "tags": [],
            // Any number but 0 satisfies `runAsNonRoot`.
            "user": "65532",
            "shell": "ash",
            "tools": "busybox",
            "standIn": true,
            "entrypoint": [PROGRAM_PATH],
            "programs": [main],
        });

        let needs_fix = |it: &&Use| {
            it.is_unpullable() || it.is_sick() && !it.is_unfinished() && self.is_replaced(it)
        };
        let needs_fix = uses.iter().any(needs_fix);

        // A mirror that is described loses the tags of its origin.
        let name = uses[0].image.name();
        let is_listed = self.catalogue.repository_names().any(|listed| listed == name);
        let keeps_known = is_listed || !needs_fix && uses.iter().all(|it| self.is_known(it));

        let mut shared = usual.clone();
        for (tag, uses) in &by_tag {
            let mut own = usual.clone();
            own["tags"] = json!([tag]);

            if uses.iter().any(|it| it.is_unpullable()) {
                descriptions.images.extend(self.unpullable(uses, own, &mut descriptions.on_nodes));
            } else if keeps_known && uses.iter().all(|it| self.is_known(it)) {
                continue;
            } else if uses.iter().any(|it| it.symptom == Symptom::RunsAsRoot) {
                own["user"] = json!("0");
                descriptions.images.push(own);
            } else {
                json::push(&mut shared["tags"], json!(tag));
            }
        }

        if needs_fix {
            json::push(&mut shared["tags"], json!(FIXED_TAG));
            descriptions.fixable.insert(self.name.to_owned());
        }
        if !json::items(&shared["tags"]).is_empty() {
            descriptions.images.push(shared);
        }
    }

    /// Where there are stand-ins, a known image has newer versions too.
    fn would_be_pulled(&self, image: &Reference) -> bool {
        self.catalogue.has_repository(&image.name())
            && self.catalogue.with_stand_ins().get(image).is_some()
    }

    /// A tag that does not exist needs no description. Any other gets a login that nobody has.
    fn unpullable(
        &self,
        uses: &[&Use],
        mut image: Value,
        on_nodes: &mut SortedMap<String, SortedSet<String>>,
    ) -> Option<Value> {
        let mut exists = false;
        for one in uses {
            // Every digest of a repository exists.
            exists |= one.symptom == Symptom::Unpullable { is_denied: true }
                || one.has_started()
                || one.image.digest.is_some()
                || self.would_be_pulled(&one.image);

            if let Some(pod) = one.pod.as_ref().filter(|_| one.has_started()) {
                on_nodes.entry(pod.node.clone()).or_default().insert(one.image.to_string());
            }
        }

        image["credentials"] = json!({"username": "podlab", "password": "podlab"});
        exists.then_some(image)
    }

    /// `uses` are containers of one name in one namespace.
    fn sick_behaviours(&self, uses: &[&Use], healthy: &Value) -> Vec<Value> {
        let mut behaviours: Vec<Value> = Vec::new();
        for sick in uses.iter().filter(|it| self.is_replaced(it)) {
            let Some(does) = program::sick(&sick.symptom, &sick.container, healthy) else {
                continue;
            };
            let same_image = || uses.iter().copied().filter(|it| it.image == sick.image);

            let mut behaviour = condition(sick, &same_image().collect::<Vec<_>>());
            behaviour["image"] =
                json!(sick.image.to_string().replacen(&sick.image.name(), self.name, 1));
            for (field, value) in json::fields(&does) {
                behaviour[field] = value.clone();
            }

            if !behaviours.contains(&behaviour) {
                // The narrower ones have to come first.
                let place = if behaviour["pods"].is_array() { 0 } else { behaviours.len() };
                behaviours.insert(place, behaviour);
            }
        }
        behaviours
    }
}

/// What tells a sick container from the `others` of its name and image that do not have its
/// symptom. The nearer that is to the cause, the more does the real cure work here too.
fn condition(sick: &Use, others: &[&Use]) -> Value {
    let differing = |it: &&Use| it.has_started() && it.symptom != sick.symptom;
    let mut seen: Vec<&Use> = others.iter().copied().filter(differing).collect();
    let mut earlier = others.iter().copied().filter(|it| it.is_old && it.workload == sick.workload);

    if sick.symptom == Symptom::OutOfMemory
        && let Some(needed) = program::memory_limit(&sick.container).map(program::needed_memory)
        && seen.iter().all(|it| program::is_enough(program::memory_limit(&it.container), needed))
    {
        return json!({});
    }
    if let Symptom::FailsProbe { probe, .. } = sick.symptom
        && !seen.is_empty()
        && seen.iter().all(|it| probes_elsewhere(it, sick, probe))
    {
        return json!({});
    }

    if seen.is_empty() && !sick.is_unfinished() {
        // Without a healthy Pod, the last revision is taken to have been healthy.
        return earlier
            .next_back()
            .and_then(|old| setting(sick, &[old]))
            .unwrap_or_else(|| json!({}));
    }
    if let Some(found) = setting(sick, &seen).filter(|_| !sick.is_unfinished()) {
        return found;
    }

    let own = sick.pod.as_ref().expect("only a Pod has symptoms");
    seen.retain(|it| it.pod.as_ref().is_some_and(|pod| pod.whole.starts_with(&own.beginning)));
    if seen.is_empty() && !sick.is_unfinished() {
        json!({"pods": [format!("{}*", own.beginning)]})
    } else {
        json!({"pods": [own.whole]})
    }
}

/// Whether the path that fails for `sick` is one that no probe of `healthy` asks for.
fn probes_elsewhere(healthy: &Use, sick: &Use, probe: &str) -> bool {
    let path = &sick.container[probe]["httpGet"]["path"];
    matches!(sick.symptom, Symptom::FailsProbe { failure: ProbeFailure::Status(_), .. })
        && path.is_string()
        && json::fields(&healthy.container).all(|(_, field)| field["httpGet"]["path"] != *path)
}

/// A variable or an argument in which `sick` differs from all the `healthy`.
fn setting(sick: &Use, healthy: &[&Use]) -> Option<Value> {
    // What comes from elsewhere, or refers to other variables, is known only when it runs.
    let is_literal = |value: &Value| value.as_str().is_some_and(|it| !it.contains("$("));
    let is_own = |variable: &&Value| {
        is_literal(&variable["value"])
            && healthy.iter().all(|it| it.variable(&variable["name"]) != Some(variable))
    };
    if let Some(variable) = json::items(&sick.container["env"]).iter().find(is_own) {
        return Some(json!({"env": {text(&variable["name"]): variable["value"]}}));
    }

    let is_lost = |variable: &&Value| {
        sick.variable(&variable["name"]).is_none()
            && healthy.iter().all(|it| it.variable(&variable["name"]).is_some())
    };
    if let Some(variable) = json::items(&healthy.first()?.container["env"]).iter().find(is_lost) {
        return Some(json!({"env": {text(&variable["name"]): null}}));
    }

    let is_new = |word: &&Value| {
        is_literal(word) && healthy.iter().all(|it| it.words().all(|own| own != *word))
    };
    sick.words().find(is_new).map(|word| json!({"argument": word}))
}
