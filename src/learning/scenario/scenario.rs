//! A loaded scenario, and how it builds its cluster.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use podlab_cluster::{Cluster, ClusterSpec, Input, SpecError};
use podlab_engine::trace::Recording;
use podlab_engine::{Seed, SimDuration};
use podlab_kubectl::file_content;
use podlab_machine::Catalogue;
use podlab_model::yaml::{self, Spans};
use podlab_network::{LoadSource, LoadSpec};

use super::bundle::references::Unbundled;
use super::draw::card::CardDraw;
use super::experiment::is_late_quota;
use super::failure::Break;
use super::format::{self, Duration, GoalPart, Load, Metadata, ScenarioFile, ScenarioSpec, Step};
use super::goal::{Expression, breakdown};
use super::goals::Goals;
use super::load::LoadError;
use super::origins::{Location, Origins, SourceText, Written};
use super::pages::{self, Pages};
use super::scoring::Scoring;
use super::secrets::SecretValues;
use super::size::Size;
use super::snapshot::Refusal;
use super::text::Text;
use super::{assumptions, catalog, setup_command};
use super::{host, new_nodes, prelude};
use crate::assumptions::Correction;

/// How long the control plane gets to come up before the scenario's objects are applied: Raft
/// elects, leases are taken, nodes register and become Ready.
const BOOT_TIME: SimDuration = SimDuration::from_secs(25);
/// With each seed after 1, an experiment begins this much later within a second.
const SEED_STEP_MILLIS: u64 = 337;
/// The first number of kubectl invocations that are the scenario's own and not the learner's.
const OWN_INVOCATIONS: u64 = podlab_cluster::kubectl::SCRIPTED_INVOCATIONS;

#[derive(Clone, Debug)]
pub struct Scenario {
    /// The file name in error messages.
    pub source: Arc<str>,
    /// The text of the file, with the files beside it that it names, and without the notes for the
    /// trainer.
    pub text: Arc<str>,
    /// The file as its author wrote it. `None` if the text comes from an attempt or a class.
    pub(super) authored: Option<Arc<str>>,
    /// `None` unless it was loaded together with a folder.
    pub(super) unbundled: Option<Unbundled>,
    /// The git-ignored files that the text has content from, by their paths in its folder. `None` if
    /// it comes from an attempt that does not record them.
    pub ignored_files: Option<Vec<String>>,
    /// `None` if no step has notes.
    pub(super) text_with_notes: Option<Arc<str>>,
    file: Arc<ScenarioFile>,
    /// The place of each value in the text.
    pub spans: Arc<Spans>,
    pub(super) origins: Arc<Origins>,
    /// Compiled on first use.
    goals: OnceLock<Arc<Goals>>,
    /// By step: what its goal joins with `&&`, compiled on first use.
    conditions: Arc<[OnceLock<Vec<Arc<Expression>>>]>,
    /// The hosts of all tasks of the exam.
    host_names: Arc<[String]>,
    /// By step: the scenario of its host, made on first use.
    host_scenarios: Arc<[OnceLock<Arc<Scenario>>]>,
    /// In the scenario of a host: the step of the exam that it belongs to.
    step_in_exam: Option<usize>,
    /// If it was drawn from a card.
    pub(super) draw: Option<CardDraw>,
}

impl Scenario {
    pub(super) fn new(source: SourceText, origins: Arc<Origins>, mut file: ScenarioFile) -> Self {
        let ScenarioSpec { steps, picture, .. } = &mut file.spec;
        for step in steps {
            step.picture = std::mem::take(&mut step.picture).or(picture);
        }

        let steps = &file.spec.steps;
        let hosts = steps.iter().filter_map(Step::host);
        Self {
            host_names: hosts.map(|host| host.name.clone()).collect(),
            host_scenarios: steps.iter().map(|_| OnceLock::new()).collect(),
            step_in_exam: None,
            draw: None,
            authored: None,
            unbundled: None,
            ignored_files: Some(Vec::new()),
            source: source.file,
            text: source.text,
            text_with_notes: None,
            spans: source.spans,
            origins,
            goals: OnceLock::new(),
            conditions: steps.iter().map(|_| OnceLock::new()).collect(),
            file: Arc::new(file),
        }
    }

    /// Changes what a run plays. The text stays as it is, so an attempt does not record the change.
    pub fn edit(&mut self, change: impl FnOnce(&mut ScenarioSpec)) {
        change(&mut Arc::make_mut(&mut self.file).spec);
        self.forget_derived();
    }

    /// The same scenario with other corrections of its placeholders. Unlike [`Self::edit`], this
    /// changes the text too, so that a saved file has them.
    ///
    /// # Errors
    /// When its text is not a scenario that podlab has loaded.
    pub fn with_workloads(&self, workloads: BTreeMap<String, Correction>) -> Result<Self, String> {
        let documents = yaml::read(&self.source, &self.text).map_err(|error| error.to_string())?;
        let mut documents = Vec::from_iter(documents.into_iter().map(|document| document.value));
        let own = documents
            .iter_mut()
            .find(|document| document["kind"] == "Scenario")
            .and_then(|own| own["spec"].as_object_mut());
        let spec = own.ok_or_else(|| format!("{} is not a scenario file", self.source))?;
        if workloads.is_empty() {
            spec.remove("workloads");
        } else {
            spec.insert("workloads".to_owned(), serde_json::json!(workloads));
        }

        let mut changed = self.clone();
        changed.text = Vec::from_iter(documents.iter().map(yaml::write)).join("---\n").into();
        changed.edit(|spec| spec.workloads = workloads);
        Ok(changed)
    }

    fn forget_derived(&mut self) {
        let steps = &self.file.spec.steps;
        self.goals = OnceLock::new();
        self.conditions = steps.iter().map(|_| OnceLock::new()).collect();
        self.host_scenarios = steps.iter().map(|_| OnceLock::new()).collect();
    }

    /// The scenario in that size. Most have only one, and are the same in both.
    ///
    /// # Errors
    /// When the small size does not load, which [`load`](crate::load()) rules out.
    pub fn in_size(self: &Arc<Self>, size: Size) -> Result<Arc<Self>, LoadError> {
        match (&self.spec().small, size) {
            (Some(small), Size::Small) => small.of(self),
            _ => Ok(Arc::clone(self)),
        }
    }

    /// If its story is written as pages, from which its steps are derived.
    #[must_use]
    pub fn pages(&self) -> Option<&Arc<Pages>> {
        self.spec().pages.as_ref()
    }

    #[must_use]
    pub fn name(&self) -> &str {
        &self.file.metadata.name
    }

    #[must_use]
    pub fn metadata(&self) -> &Metadata {
        &self.file.metadata
    }

    #[must_use]
    pub fn spec(&self) -> &ScenarioSpec {
        &self.file.spec
    }

    #[must_use]
    pub(crate) fn goals(&self) -> &Arc<Goals> {
        self.goals.get_or_init(|| Arc::new(Goals::compile(self.spec())))
    }

    /// The commands of the `setup` of all steps.
    pub(super) fn setups(&self) -> Vec<&String> {
        self.spec().steps.iter().flat_map(|step| &step.setup).collect()
    }

    fn goal(&self, step: usize) -> Option<&format::Goal> {
        self.spec().steps.get(step)?.goal.as_ref()
    }

    /// The `parts` of a step's goal; none if it is one expression.
    #[must_use]
    pub fn goal_parts(&self, step: usize) -> &[GoalPart] {
        self.goal(step).map_or(&[], |goal| &goal.parts)
    }

    pub(super) fn scoring(&self, step: usize) -> Scoring {
        self.goal(step).map(|goal| goal.scoring).unwrap_or_default()
    }

    /// What a step's goal says once its `always` has been false.
    #[must_use]
    pub fn broken_text(&self, step: usize) -> Option<&Text> {
        self.goal(step).map(|goal| &goal.broken).filter(|text| !text.is_empty())
    }

    /// The conditions that a step's goal joins with `&&`.
    pub(super) fn goal_conditions(&self, step: usize) -> &[Arc<Expression>] {
        let Some((goal, conditions)) = self.goal(step).zip(self.conditions.get(step)) else {
            return &[];
        };
        conditions.get_or_init(|| {
            let sources = breakdown::conditions(&goal.expr);
            sources.iter().flat_map(|source| Expression::compile(source)).map(Arc::new).collect()
        })
    }

    /// Whether it is an exam whose tasks have [hosts](host) of their own.
    #[must_use]
    pub fn has_hosts(&self) -> bool {
        !self.host_names.is_empty() && !self.is_of_host()
    }

    pub(super) fn is_of_host(&self) -> bool {
        self.step_in_exam.is_some()
    }

    pub(super) fn is_host_name(&self, name: &str) -> bool {
        self.host_names.iter().any(|known| known == name)
    }

    pub(super) fn step_of_host(&self, name: &str) -> Option<usize> {
        self.spec().steps.iter().position(|step| step.host().is_some_and(|host| host.name == name))
    }

    /// The cluster and the goal of a step's host, as a scenario of their own.
    pub(super) fn host_scenario(&self, step: usize) -> Option<&Arc<Self>> {
        let host = self.spec().steps.get(step)?.host()?;
        Some(self.host_scenarios[step].get_or_init(|| {
            let mut own = Self { step_in_exam: Some(step), ..self.clone() };
            own.edit(|spec| host.narrow(spec, step));
            Arc::new(own)
        }))
    }

    /// In the scenario of a host: that host.
    pub(super) fn own_host(&self) -> Option<&host::Host> {
        self.step_in_exam.and(self.spec().steps.first()?.host())
    }

    /// Where the file has a value, which differs in the scenario of a host.
    pub(super) fn pointer_in_file(&self, pointer: &str) -> String {
        match self.step_in_exam.zip(self.own_host()) {
            Some((step, own)) => host::pointer_in_exam(pointer, step, own),
            None => pointer.to_owned(),
        }
    }

    /// `FILE:LINE:COLUMN` of the value at a JSON pointer.
    pub(super) fn place(&self, pointer: &str) -> String {
        self.location(pointer).to_string()
    }

    pub(super) fn location(&self, pointer: &str) -> Location<'_> {
        self.origins.location(&self.pointer_in_file(pointer))
    }

    pub(super) fn written(&self, pointer: &str) -> Written<'_> {
        self.origins.written(&self.pointer_in_file(pointer))
    }

    /// The failure that an entry of the timeline names with `break`.
    pub(super) fn break_of(&self, entry: usize) -> Option<Break> {
        let entry = self.spec().timeline.get(entry)?;
        Some(Break {
            failure: entry.failure.clone()?,
            target: entry.target.clone(),
            lasts: entry.lasts.map(|span| span.0),
            count: entry.count,
            delay: entry.delay.map(|span| span.0),
            like: None,
        })
    }

    /// `FILE:LINE:COLUMN` of a step's goal, or of one of its parts.
    pub(super) fn goal_place(&self, step: usize, part: Option<usize>) -> String {
        let part = part.map_or_else(String::new, |part| format!("/parts/{part}"));
        self.place(&format!("{}/goal{part}/expr", self.spec().step_pointer(step)))
    }

    /// The value of a label: `track`, `level`.
    #[must_use]
    pub fn label(&self, key: &str) -> Option<&str> {
        self.file.metadata.labels.get(key).map(String::as_str)
    }

    /// Whether it is a sandbox or an experiment.
    pub(crate) fn is_free_play(&self) -> bool {
        self.label("track") == Some("sandbox") || crate::experiment::is_stepless(self)
    }

    /// A copy with one more label, which its text does not have.
    pub(super) fn with_label(&self, key: &str, value: &str) -> Self {
        let mut copy = self.clone();
        Arc::make_mut(&mut copy.file).metadata.labels.insert(key.to_owned(), value.to_owned());
        // The scenarios of the hosts are made again, so that they have it too.
        copy.forget_derived();
        copy
    }

    /// Its place among the lessons of a folder: the label `order`, or else last.
    #[must_use]
    pub fn order(&self) -> u64 {
        self.label("order").and_then(|order| order.parse().ok()).unwrap_or(u64::MAX)
    }

    /// The names of the Secrets among its manifests, unless it is one of podlab's own scenarios.
    #[must_use]
    pub fn custom_secrets(&self) -> Vec<&str> {
        if catalog::built_in_text(self.name()).is_some() {
            return Vec::new();
        }
        let applied = self.spec().timeline.iter().flat_map(|entry| &entry.apply);
        let objects = self.spec().manifests.iter().chain(applied);
        let secrets = objects.filter(|object| object["kind"] == "Secret");
        secrets.filter_map(|secret| secret["metadata"]["name"].as_str()).collect()
    }

    /// The files in the learner's directory.
    #[must_use]
    pub fn files(&self) -> &BTreeMap<String, String> {
        &self.spec().files
    }

    /// The same cluster and objects without story, goals and timeline, and without the time to
    /// settle. For a caller that only shows the cluster, and lets it settle a little at a time.
    #[must_use]
    pub fn without_lesson(&self) -> Self {
        let ScenarioFile { api_version, kind, metadata, spec } = ScenarioFile::clone(&self.file);
        let spec = ScenarioSpec {
            title: spec.title,
            cluster: spec.cluster,
            manifests: spec.manifests,
            images: spec.images,
            behaviours: spec.behaviours,
            snapshot: spec.snapshot,
            files: spec.files,
            load: spec.load,
            fast_start: spec.fast_start,
            settle: Duration(SimDuration::ZERO),
            steps: vec![Step::default()],
            ..ScenarioSpec::default()
        };

        let source = SourceText {
            file: Arc::clone(&self.source),
            text: Arc::clone(&self.text),
            spans: Arc::clone(&self.spans),
        };
        Self::new(
            source,
            Arc::clone(&self.origins),
            ScenarioFile { api_version, kind, metadata, spec },
        )
    }

    /// The built-in image catalogue with the images of this scenario added.
    ///
    /// # Errors
    /// When an image of the scenario cannot be laid over the catalogue.
    pub fn image_catalogue(&self) -> Result<Arc<Catalogue>, String> {
        let mut catalogue = Catalogue::built_in()?;
        catalogue.overlay(self.spec().images.iter().map(|image| image.spec.clone()).collect())?;
        catalogue.set_behaviours(&self.spec().behaviours);
        if self.spec().defaults.is_some() || self.own_manifests().is_some() {
            catalogue.trust_unlisted_tags();
        }
        Ok(Arc::new(catalogue))
    }

    /// Builds the cluster, without the objects of the scenario.
    ///
    /// # Errors
    /// When no such cluster can be built.
    pub fn boot(&self, seed: u64) -> Result<Cluster, SpecError> {
        let catalogue = self.image_catalogue().map_err(SpecError::Images)?;
        let machines = if self.has_hosts() {
            ClusterSpec { control_plane_nodes: false, nodes: Vec::new(), ..ClusterSpec::default() }
        } else {
            self.spec().cluster.clone()
        };

        let mut cluster = Cluster::boot(machines, catalogue, Seed(seed), Recording::On)?;
        let spares = [new_nodes::all(self.spec()), new_nodes::spares(self)].concat();
        podlab_cluster::spare_nodes::provide(&mut cluster, spares);
        podlab_cluster::workstation::offer_downloads(&mut cluster);
        if let Some(host) = self.own_host() {
            cluster.become_task_host(&host.name, Arc::clone(&self.host_names));
        } else if self.has_hosts() {
            cluster.become_base_host(Arc::clone(&self.host_names));
        }

        for (name, text) in self.files() {
            // Where one name is a file's and a folder's, the first is kept.
            let _skipped = cluster.write_workstation_file(name, file_content::bytes(text).into());
        }
        for load in &self.spec().load {
            let spec = load_spec(load, &cluster)?;
            cluster.add_load(spec);
        }
        Ok(cluster)
    }

    /// Waits for the control plane, applies the scenario's objects, starts its clients and runs for
    /// the `settle` time, and then for what its timeline does before the arrival. Returns the error
    /// message if an object was refused, or some of that has failed.
    pub fn settle(&self, cluster: &mut Cluster) -> Option<String> {
        if self.has_hosts() {
            None
        } else if self.spec().fast_start {
            cluster.with_fast_start(|cluster| self.set_up(cluster))
        } else {
            self.set_up(cluster)
        }
    }

    /// Restores the snapshot alone, in a cluster of its own, to learn all that is refused of it.
    ///
    /// # Errors
    /// When no such cluster can be built.
    pub fn refusals_of_snapshot(&self, seed: u64) -> Result<Vec<Refusal>, SpecError> {
        let mut cluster = self.boot(seed)?;
        cluster.run_until(cluster.now() + BOOT_TIME);
        Ok(self.spec().snapshot.restore(&mut cluster))
    }

    fn set_up(&self, cluster: &mut Cluster) -> Option<String> {
        if self.spec().cluster.is_bare() && !self.spec().manifests.is_empty() {
            let place = self.place("/spec/manifests");
            return Some(format!(
                "{place}: bare machines have no API yet; put the objects into `files`"
            ));
        }
        cluster.run_until(cluster.now() + BOOT_TIME);
        if (self.spec().defaults.is_some()
            || [catalog::LAB, catalog::HARDEN].contains(&self.name()))
            && let Err(error) = assumptions::spread_dns(cluster)
        {
            return Some(error);
        }

        if self.spec().defaults.is_some_and(|defaults| defaults.has_visitors)
            && let Err(error) = assumptions::spread_ingress(cluster)
        {
            return Some(error);
        }

        if let Some(Err(error)) =
            self.spec().defaults.map(|defaults| defaults.label_nodes(cluster, self.spec()))
        {
            return Some(error);
        }

        if let Err(error) = self.apply_manifests(cluster) {
            return Some(error);
        }
        if let Some(Err(error)) = self.pages().map(|pages| pages::upload(pages, cluster)) {
            return Some(format!("{}: an asset cannot be written: {error}", self.source));
        }

        if let Some(Refusal { pointer, message }) = self.spec().snapshot.restore(cluster).first() {
            return Some(format!("{}: {message}", self.place(&format!("/spec/snapshot{pointer}"))));
        }

        for load in 0..self.spec().load.len() {
            cluster.submit(Input::StartLoad { load });
        }
        cluster.run_until(cluster.now() + self.spec().settle.0);
        if let Some(defaults) = self.spec().defaults
            && let Err(mistake) = defaults.apply(cluster, self.spec())
        {
            let pointer = format!("/spec/workloads/{}", mistake.workload.replace('/', "~1"));
            return Some(format!("{}: {}", self.place(&pointer), mistake.message));
        }

        // Otherwise a failure would fall between the same two requests with every seed.
        let steps = cluster.seed().0.wrapping_sub(1) % 100;
        if self.spec().defaults.is_some() && steps > 0 {
            cluster.run_until(
                cluster.now() + SimDuration::from_millis(steps * SEED_STEP_MILLIS % 1_000),
            );
        }
        prelude::play(self, cluster).err()
    }

    /// One by one, since a later object may need the namespace or the kind that an earlier one adds.
    fn apply_manifests(&self, cluster: &mut Cluster) -> Result<(), String> {
        let manifests = &self.spec().manifests;
        let mut refused = Vec::new();
        for index in 0..manifests.len() {
            // A Pod that is created while a new quota is being counted is missed until the next resync.
            if self.spec().defaults.is_some() && is_late_quota(manifests, index) {
                cluster.run_until(cluster.now() + SimDuration::from_secs(1));
            }
            match self.apply_manifest(cluster, index, index) {
                Err(_) if self.own_manifests().is_some() => refused.push(index),
                result => result?,
            }
        }

        if let Some(own) = self.own_manifests() {
            // What was refused may have needed something that came later.
            refused.retain(|index| {
                self.apply_manifest(cluster, *index, manifests.len() + index).is_err()
            });
            own.note_rejections(self, cluster, &refused);
        }
        Ok(())
    }

    /// Each call needs its own `attempt`.
    fn apply_manifest(
        &self,
        cluster: &mut Cluster,
        index: usize,
        attempt: usize,
    ) -> Result<(), String> {
        let object = &self.spec().manifests[index];
        // `apply` refuses an object whose name is generated.
        let is_nameless =
            object["metadata"]["name"].is_null() && object["metadata"]["generateName"].is_string();
        let command = if is_nameless { "create -f -" } else { "apply -f -" };

        let number = OWN_INVOCATIONS + attempt as u64;
        setup_command::numbered(cluster, number, command, Some(yaml::write(object))).map_err(
            |refusal| {
                let place = self.place(&format!("/spec/manifests/{index}"));
                let refusal = refusal.replace("error when creating \"STDIN\": ", "");
                format!("{place}: {}", SecretValues::in_text(&yaml::write(object)).hide(&refusal))
            },
        )
    }
}

fn load_spec(load: &Load, cluster: &Cluster) -> Result<LoadSpec, SpecError> {
    let refused = || SpecError::Load { name: load.name.clone(), target: load.target.clone() };
    let secure = load.target.strip_prefix("https://");
    let rest = secure.or_else(|| load.target.strip_prefix("http://")).ok_or_else(refused)?;
    let (authority, path) = rest.split_once('/').unwrap_or((rest, ""));
    let (host, port) = match authority.split_once(':') {
        Some((host, port)) => (host, port.parse().map_err(|_| refused())?),
        None => (authority, if secure.is_some() { 443 } else { 80 }),
    };

    Ok(LoadSpec {
        name: load.name.as_str().into(),
        host: host.into(),
        port,
        path: format!("/{path}").into(),
        is_secure: secure.is_some(),
        rate: load.rate,
        one_by_one: load.one_by_one.unwrap_or(LoadSpec::default().one_by_one),
        timeout: load.timeout.0,
        concurrency: load.concurrency,
        retries: load.retries,
        connections: load.connections,
        dns_cache: load.dns_cache.map(|span| span.0).unwrap_or_default(),
        namespace: load.namespace.as_str().into(),
        stand: load_source(load, cluster)?,
        route: None,
    })
}

fn load_source(load: &Load, cluster: &Cluster) -> Result<LoadSource, SpecError> {
    match load.from.as_deref() {
        None => {
            let node = load.node.clone().or_else(|| cluster.spec().worker_names().next());
            Ok(LoadSource::Node(node.unwrap_or_default().into()))
        }
        Some("outside") => Ok(LoadSource::Outside),
        Some(from) => match from.strip_prefix("pod/") {
            Some(pod) => Ok(LoadSource::Pod(load.namespace.as_str().into(), pod.into())),
            None => Err(SpecError::LoadFrom { name: load.name.clone(), from: from.to_owned() }),
        },
    }
}
