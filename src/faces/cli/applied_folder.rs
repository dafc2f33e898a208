//! A folder of manifests, applied to an empty sandbox until it has settled. `podlab check` reports on
//! that, and `podlab play --from` opens it.

use std::path::Path;
use std::sync::Arc;

use podlab_app::locale::Locale;
use podlab_app::why::{Answer, Reader, command_for};
use podlab_engine::{SimDuration, SimTime, Sort, SortedMap, SortedSet};
use podlab_explain::diagnosis::{self, Diagnosis, Health, Slip, Subject};
use podlab_import::as_written::{Manifests, Source};
use podlab_model::core::{Container, Event};
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use podlab_scenario::bundle::is_lesson;
use podlab_scenario::own_files::Files;
use podlab_scenario::{Run, Scenario};
use podlab_tui::app::computer::OwnFolder;

use super::failure::Failure;
use super::files::{folder_of, read_bytes};
use super::own_folder::{DiskFolder, Ignored};

const NAME: &str = "folder";
/// Each of these stands for the folder that it is in.
const FILES_OF_FOLDER: [&str; 4] =
    ["kustomization.yaml", "kustomization.yml", "Kustomization", "Chart.yaml"];
/// An overlay may find its base so many folders above itself.
const LEVELS_UP_MAX: usize = 4;

/// The time for pulling images and starting containers. What the probes need comes on top.
const START_TIME: SimDuration = SimDuration::from_secs(60);
/// Source: the default of a Deployment's `progressDeadlineSeconds`.
pub(super) const WAIT_MAX: SimDuration = SimDuration::from_secs(600);
const LOOK_INTERVAL: SimDuration = SimDuration::from_secs(15);
const PROBLEMS_MAX: usize = 100;

pub(super) const WORKLOADS: [Kind; 3] = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet];

pub(super) struct AppliedFolder {
    /// The folder that was named, or the one above it that has all of its bases. `None` for a file.
    pub(super) disk: Option<DiskFolder>,
    files: Files,
    /// The path of the named folder in `files`.
    part: String,
    pub(super) run: Run,
    pub(super) applied: Vec<Applied>,
    /// All that have been run, in order.
    commands: Vec<String>,
    /// The cluster's own objects, from before anything was applied.
    own: SortedSet<ObjectKey>,
    pub(super) began_at: SimTime,
}

pub(super) struct Applied {
    pub(super) source: Source,
    pub(super) first_output: String,
    /// `None` if it has succeeded.
    pub(super) error: Option<String>,
    pub(super) slips: Vec<Slip>,
}

impl AppliedFolder {
    /// Like [`Self::open`], for a path that may also be one file.
    pub(super) fn open_file_or_folder(path: &Path, seed: u64) -> Result<Self, Failure> {
        if path.is_dir() {
            return Self::open(path, seed);
        }
        let name = path.file_name().filter(|_| path.exists()).map(|name| name.to_string_lossy());
        let name = name
            .ok_or_else(|| Failure::input(format!("{}: no such file or folder", path.display())))?;
        if FILES_OF_FOLDER.contains(&&*name) {
            return Self::open(folder_of(path), seed);
        }

        let bytes = read_bytes(path)?;
        if is_lesson(&bytes) {
            return Err(Failure::input(format!(
                "{}: this is a lesson; `podlab lint` and `podlab test` check it",
                path.display()
            )));
        }

        // The sandbox looks only at files with such a name to learn which add-ons it needs.
        let has_extension = [".yaml", ".yml", ".json"].iter().any(|end| name.ends_with(end));
        let name = if has_extension { name.into_owned() } else { format!("{name}.yaml") };
        let files = Files::from([(name.clone(), Arc::new(bytes))]);
        Self::apply(None, files, String::new(), vec![Source::File(name)], seed)
    }

    pub(super) fn open(path: &Path, seed: u64) -> Result<Self, Failure> {
        let (disk, files, part) = read_with_bases(path)?;
        let sources = Manifests::new(&files, &part).sources();
        if sources.is_empty() {
            let name = path.display();
            return Err(Failure::input(format!(
                "{name}: there is no manifest, kustomization or chart in it"
            )));
        }
        Self::apply(Some(disk), files, part, sources, seed)
    }

    fn apply(
        disk: Option<DiskFolder>,
        files: Files,
        part: String,
        sources: Vec<Source>,
        seed: u64,
    ) -> Result<Self, Failure> {
        let manifests = Manifests::new(&files, &part);
        let scenario = load(&manifests.sandbox(NAME, NAME, &[], SimDuration::ZERO))?;
        let mut run = Run::open(scenario, seed).map_err(Failure::input)?;
        let own = WORKLOADS.into_iter().flat_map(|kind| run.cluster().objects(kind));
        let own = own.map(|object| object.key()).collect();
        let began_at = run.now();

        let mut applied = Vec::new();
        let mut commands = Vec::new();
        for source in sources {
            commands.push(source.command());
            let result = execute(&mut run, &source.command());
            let (Ok(output) | Err(output)) = &result;
            applied.push(Applied {
                source,
                first_output: output.clone(),
                error: result.err(),
                slips: Vec::new(),
            });
        }
        // What was refused may have needed something that came later.
        for one in applied.iter_mut().filter(|one| one.error.is_some()) {
            commands.push(one.source.command());
            let start = run.now();
            one.error = execute(&mut run, &one.source.command()).err();
            one.slips = diagnosis::slips(run.cluster(), start..=run.now());
            // The command before may have failed in the very instant in which this one began.
            one.slips.retain(|slip| one.source.command().contains(&slip.file));
        }

        let mut folder = Self { disk, files, part, run, applied, commands, own, began_at };
        folder.settle();
        Ok(folder)
    }

    /// Waits until every probe has had the time to fail, and then for what is still on its way.
    fn settle(&mut self) {
        let end = self.run.now() + WAIT_MAX;
        self.run.run_for(START_TIME);
        let probes =
            self.pods().iter().map(|pod| probe_time(pod)).max().unwrap_or(SimDuration::ZERO);
        self.run.run_for(probes.min(end.since(self.run.now())));

        while self.run.now() < end && !self.unfinished().is_empty() {
            self.run.run_for(LOOK_INTERVAL);
        }
    }

    /// Those of the folder.
    pub(super) fn workloads(&self) -> Vec<Object> {
        let all = WORKLOADS.into_iter().flat_map(|kind| self.run.cluster().objects(kind));
        all.filter(|object| !self.own.contains(&object.key())).collect()
    }

    /// Those outside the namespaces of the cluster's own workloads.
    fn pods(&self) -> Vec<Arc<Pod>> {
        let all = self.run.cluster().objects(Kind::Pod);
        let pods = all.iter().filter_map(Object::get::<Pod>);
        let is_own =
            |pod: &Pod| self.own.iter().any(|own| *own.namespace == *pod.metadata.namespace());
        pods.filter(|pod| !is_own(pod)).cloned().collect()
    }

    fn unfinished(&self) -> Vec<Diagnosis> {
        let subjects = self.workloads().into_iter().map(|object| Subject::Object(object.key()));
        let found = subjects.map(|subject| diagnosis::diagnose(self.run.cluster(), &subject));
        found.filter(|it| it.health == Health::Progressing).collect()
    }

    /// What is unwell or has never finished, each cause once. A workload speaks for its Service.
    pub(super) fn problems(&self) -> Vec<Diagnosis> {
        let cluster = self.run.cluster();
        let unwell = diagnosis::unwell(cluster, PROBLEMS_MAX);
        let mut found: Vec<Diagnosis> =
            unwell.iter().map(|it| diagnosis::diagnose(cluster, it)).collect();
        found.extend(self.unfinished());
        found.stable_sort_by_key(|it| it.links.len());

        let mut problems: Vec<Diagnosis> = Vec::new();
        for one in found {
            let is_same = |told: &Diagnosis| match (&told.root, &one.root) {
                (Some(told), Some(root)) => told.culprit == root.culprit,
                _ => told.cause() == one.cause(),
            };
            if !problems.iter().any(is_same) {
                problems.push(one);
            }
        }
        problems
    }

    /// The images for which a stand-in runs.
    pub(super) fn stand_ins(&self) -> SortedSet<String> {
        self.pods()
            .iter()
            .flat_map(|pod| diagnosis::stand_in_images(self.run.cluster(), pod))
            .collect()
    }

    /// What the other containers have been given and do not heed, such as options.
    pub(super) fn not_modelled(&self) -> SortedSet<String> {
        let cluster = self.run.cluster();
        let mut known = self.pods();
        known.retain(|pod| diagnosis::stand_in_images(cluster, pod).is_empty());

        let events = cluster.objects(Kind::Event);
        let notes = events.iter().filter_map(Object::get::<Event>).filter(|event| {
            let is_about =
                |pod: &Arc<Pod>| event.involved_object.uid.as_deref() == Some(pod.metadata.uid());
            event.reason.as_deref() == Some("NotModelled") && known.iter().any(is_about)
        });
        notes.filter_map(|event| event.message.clone()).collect()
    }

    /// What `kubectl apply` has found in two files, with the command that has replaced the first.
    pub(super) fn defined_twice(&self) -> SortedMap<&str, &Source> {
        let mut created = SortedSet::new();
        let mut twice = SortedMap::new();
        for Applied { source, first_output, .. } in &self.applied {
            for line in first_output.lines() {
                match line.split_once(' ') {
                    Some((name, "created")) => drop(created.insert(name)),
                    Some((name, "configured"))
                        if created.contains(name) && !name.starts_with("namespace/") =>
                    {
                        twice.insert(name, source);
                    }
                    _ => {}
                }
            }
        }
        twice
    }

    /// A scenario that begins where this run is now, and whose story says what is wrong.
    pub(super) fn scenario(&self, locale: &Locale) -> Result<Arc<Scenario>, Failure> {
        let earlier = self.run.now().since(self.began_at);
        load(&Manifests::new(&self.files, &self.part).sandbox(
            NAME,
            &self.story(locale),
            &self.commands,
            earlier,
        ))
    }

    fn story(&self, locale: &Locale) -> String {
        let cluster = self.run.cluster();
        let reader = Reader { cluster, locale, arrived_at: self.began_at };
        let as_code = |line: String| format!("    {}", line.replace(char::is_control, "?"));

        let folder = as_text(self.disk.as_ref().map_or(NAME, DiskFolder::name));
        let mut parts = vec![locale.with("folder-intro", &[("folder", folder.into())])];

        let refused = self.applied.iter().filter(|one| one.error.is_some());
        let refused = Vec::from_iter(refused.map(|one| as_code(one.source.command())));
        if !refused.is_empty() {
            parts.extend([locale.text("folder-refused"), refused.join("\n")]);
        }

        let problems = self.problems();
        parts.extend((!problems.is_empty()).then(|| locale.text("folder-unwell")));
        for subject in problems.iter().map(|problem| &problem.symptom().subject) {
            parts.push(as_text(&Answer::new(cluster, subject.clone()).summary(&reader).join(" ")));
            parts.extend(command_for(subject, cluster).map(as_code));
        }
        let is_well = refused.is_empty() && problems.is_empty();
        parts.push(locale.text(if is_well { "folder-well" } else { "folder-make-up" }));

        let stand_ins =
            Vec::from_iter(self.stand_ins().iter().map(|image| format!("- {}", as_text(image))));
        if !stand_ins.is_empty() {
            parts.extend([locale.text("folder-stand-ins"), stand_ins.join("\n")]);
        }
        parts.join("\n\n")
    }
}

/// Also returns the path of the named folder among the files.
fn read_with_bases(path: &Path) -> Result<(DiskFolder, Files, String), Failure> {
    let mut root = path.to_owned();
    let mut part = String::new();
    for _ in 0..=LEVELS_UP_MAX {
        let mut disk = DiskFolder::open_without(&root, Ignored::ByOwnRules)?;
        let files = disk.files().map_err(Failure::input)?.clone();
        let real = root.canonicalize()?;

        match real.file_name().zip(real.parent()) {
            Some((name, parent)) if Manifests::new(&files, &part).leads_out() => {
                part = format!("{}/{part}", name.to_string_lossy());
                let given =
                    root.parent().filter(|it| it.canonicalize().is_ok_and(|it| it == parent));
                root = given.unwrap_or(parent).to_owned();
            }
            _ => return Ok((disk, files, part)),
        }
    }
    let name = path.display();
    Err(Failure::input(format!(
        "{name}: a kustomization names files more than {LEVELS_UP_MAX} folders above it"
    )))
}

fn load(text: &str) -> Result<Arc<Scenario>, Failure> {
    podlab_scenario::load(NAME, text).map(Arc::new).map_err(Failure::input)
}

/// Runs a line of the shell to its end. Its output is an error if it has failed.
pub(super) fn execute(run: &mut Run, line: &str) -> Result<String, String> {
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
                return Err(format!("{}It has not ended after {}.", output(), WAIT_MAX * 2));
            }
            None => run.advance(),
        }
    }
}

/// How long the probes of a Pod may take until one has failed often enough. Their fields have their
/// defaults by now.
fn probe_time(pod: &Pod) -> SimDuration {
    let seconds = |container: &Container| {
        let [startup, liveness, readiness] =
            [&container.startup_probe, &container.liveness_probe, &container.readiness_probe].map(
                |probe| {
                    let Some(probe) = probe else { return 0 };
                    let value = |field: Option<i32>| u64::from(field.unwrap_or(0).unsigned_abs());
                    value(probe.initial_delay_seconds)
                        + value(probe.period_seconds) * value(probe.failure_threshold)
                },
            );
        startup + liveness.max(readiness)
    };
    let longest = pod.spec.containers.iter().map(seconds).max();
    SimDuration::from_secs(longest.unwrap_or(0).min(WAIT_MAX.as_secs()))
}

/// Markdown that shows a text of the user's as it is.
fn as_text(text: &str) -> String {
    let mut escaped = String::new();
    for letter in text.chars().map(|it| if it.is_control() { ' ' } else { it }) {
        if "\\`*_[]<>&#!|~".contains(letter) {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    escaped
}
