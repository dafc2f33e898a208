//! One way to deploy a folder, applied to an empty sandbox until it has settled. `podlab check` reports
//! on that, and `podlab play --from` opens it.

use std::sync::Arc;

use podlab_app::locale::Locale;
use podlab_app::why::{Answer, Reader, command_for};
use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_explain::diagnosis::{self, Diagnosis, Health, Slip, Subject};
use podlab_import::as_written::{
    Disks, Preparation, Sandbox, Source, WAIT_MAX, Way, execute, is_custom_kind,
};
use podlab_lab::problems::{self, Evidence};
use podlab_machine::image::Reference;
use podlab_model::core::{Container, Event};
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use podlab_scenario::assumptions::{self, visitors};
use podlab_scenario::own_files::Files;
use podlab_scenario::own_manifests::OwnManifests;
use podlab_scenario::secrets::SecretValues;
use podlab_scenario::{Run, Scenario};

use super::failure::Failure;

/// The time for pulling images and starting containers. What the probes need comes on top.
const START_TIME: SimDuration = SimDuration::from_secs(60);
const LOOK_INTERVAL: SimDuration = SimDuration::from_secs(15);
/// kubectl's words for a kind that the API server does not have.
pub(super) const NO_SUCH_KIND: &str = "no matches for kind ";

pub(super) const WORKLOADS: [Kind; 3] = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet];

#[derive(Clone)]
pub(super) struct AppliedFolder<'w> {
    pub(super) way: &'w Way,
    pub(super) run: Run,
    pub(super) prepared: SortedSet<Preparation>,
    pub(super) applied: Vec<Applied>,
    /// All that have been run, in order.
    commands: Vec<String>,
    /// The cluster's own objects, from before anything was applied.
    own: SortedSet<ObjectKey>,
    pub(super) began_at: SimTime,
    disks: Disks,
}

#[derive(Clone)]
pub(super) struct Applied {
    pub(super) source: Source,
    pub(super) first_output: String,
    /// `None` if it has succeeded.
    pub(super) error: Option<String>,
    pub(super) slips: Vec<Slip>,
}

impl Applied {
    /// The lines of its output that report a refusal, other than that of a skipped kind.
    pub(super) fn errors(&self) -> Vec<&str> {
        self.error.iter().flat_map(|output| output.lines()).filter(|line| is_error(line)).collect()
    }

    /// The custom resources whose definitions are not among the files.
    pub(super) fn skipped_kinds(&self) -> impl Iterator<Item = String> {
        self.error.iter().flat_map(|output| output.lines()).filter_map(custom_kind_in)
    }
}

pub(super) fn is_success(line: &str) -> bool {
    [" created", " unchanged", " configured"].iter().any(|end| line.ends_with(end))
}

fn is_error(line: &str) -> bool {
    let remarks = ["Warning:", "# Warning:", "ensure CRDs are installed first", "Release \""];
    let is_remark = line.is_empty() || remarks.iter().any(|start| line.starts_with(start));
    !is_remark && !is_success(line) && custom_kind_in(line).is_none()
}

/// The kind that a line of kubectl misses, if an operator may define it.
fn custom_kind_in(line: &str) -> Option<String> {
    let (_, rest) = line.split_once(NO_SUCH_KIND)?;
    let quoted: Vec<&str> = rest.split('"').collect();
    let (kind, version) = (*quoted.get(1)?, *quoted.get(3)?);
    is_custom_kind(kind, version).then(|| format!("{kind} ({version})"))
}

impl<'w> AppliedFolder<'w> {
    pub(super) fn apply(way: &'w Way, seed: u64) -> Result<Self, Failure> {
        Self::apply_doubting(way, seed, &[])
    }

    /// With stand-ins for these repositories, although podlab knows them.
    pub(super) fn apply_doubting(
        way: &'w Way,
        seed: u64,
        doubted: &[String],
    ) -> Result<Self, Failure> {
        Self::apply_on(way, seed, doubted, None)
    }

    /// Without `disks`, the manifests decide.
    pub(super) fn apply_on(
        way: &'w Way,
        seed: u64,
        doubted: &[String],
        disks: Option<Disks>,
    ) -> Result<Self, Failure> {
        let objects = Vec::from_iter(way.objects().cloned());
        let disks = disks.unwrap_or_else(|| Disks::for_objects(&objects));
        let mut run = Sandbox { files: &way.files(), objects: &objects, doubted, disks }
            .open(seed)
            .map_err(Failure::input)?;
        let own = WORKLOADS.into_iter().flat_map(|kind| run.cluster().objects(kind));
        let own = own.map(|object| object.key()).collect();
        let began_at = run.now();

        // If one fails, as for a name that is not allowed, what relies on it will say so.
        let mut prepared = way.preparations(run.cluster());
        prepared.retain(|it| execute(&mut run, &it.command()).is_ok());
        let mut commands = Vec::from_iter(prepared.iter().map(Preparation::command));

        let mut applied = Vec::new();
        for source in way.sources() {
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
        for one in
            applied.iter_mut().filter(|one| one.error.is_some() && one.source.is_repeatable())
        {
            commands.push(one.source.command());
            let start = run.now();
            one.error = execute(&mut run, &one.source.command()).err();
            one.slips = diagnosis::slips(run.cluster(), start..=run.now());
            // The command before may have failed in the very instant in which this one began.
            one.slips.retain(|slip| one.source.command().contains(&slip.file));
        }

        let files = way.files();
        let secrets =
            SecretValues::in_files(files.iter().map(|(path, bytes)| (&**path, &***bytes)));
        for one in &mut applied {
            one.first_output = secrets.hide(&one.first_output);
            one.error = one.error.as_deref().map(|error| secrets.hide(error));
        }

        let mut folder = Self { way, run, prepared, applied, commands, own, began_at, disks };
        folder.settle();
        Ok(folder)
    }

    /// Waits until every probe has had the time to fail, and then for what is still on its way.
    pub(super) fn settle(&mut self) {
        let end = self.run.now() + WAIT_MAX;
        self.run.run_for(START_TIME);
        let probes =
            self.pods().iter().map(|pod| probe_time(pod)).max().unwrap_or(SimDuration::ZERO);
        self.run.run_for(probes.min(end.since(self.run.now())));

        while self.run.now() < end && !(self.unfinished().is_empty() && self.open_jobs().is_empty())
        {
            self.run.run_for(LOOK_INTERVAL);
        }
    }

    /// Those of the folder, without what controllers have made of them.
    pub(super) fn objects(&self, kinds: &[Kind]) -> Vec<Object> {
        let all = kinds.iter().flat_map(|kind| self.run.cluster().objects(*kind));
        all.filter(|it| !self.own.contains(&it.key()) && it.meta().controller().is_none()).collect()
    }

    /// Those outside the namespaces of the cluster's own workloads.
    pub(super) fn pods(&self) -> Vec<Arc<Pod>> {
        let all = self.run.cluster().objects(Kind::Pod);
        let pods = all.iter().filter_map(Object::get::<Pod>);
        let is_own =
            |pod: &Pod| self.own.iter().any(|own| *own.namespace == *pod.metadata.namespace());
        pods.filter(|pod| !is_own(pod)).cloned().collect()
    }

    /// The repository of an image, unless the cluster itself needs that to work.
    pub(super) fn replaceable(&self, image: &str) -> Option<String> {
        let name_of = |image: &str| Reference::parse(image).ok().map(|it| it.name());
        let own = self.own.iter().filter_map(|key| self.run.cluster().object(key));
        let mut containers = own
            .filter_map(|workload| {
                workload.to_value()["spec"]["template"]["spec"]["containers"].as_array().cloned()
            })
            .flatten();
        let name = name_of(image);
        let is_needed = containers.any(|it| it["image"].as_str().and_then(name_of) == name);
        name.filter(|_| !is_needed)
    }

    fn in_health(&self, kinds: &[Kind], health: Health) -> Vec<Diagnosis> {
        let subjects = self.objects(kinds).into_iter().map(|object| Subject::Object(object.key()));
        let found = subjects.map(|subject| diagnosis::diagnose(self.run.cluster(), &subject));
        found.filter(|it| it.health == health).collect()
    }

    /// The workloads and the bare Pods that are still on their way.
    pub(super) fn unfinished(&self) -> Vec<Diagnosis> {
        self.in_health(&[&WORKLOADS[..], &[Kind::Pod]].concat(), Health::Progressing)
    }

    /// The Jobs that have not ended, although nothing is known to be in their way.
    pub(super) fn open_jobs(&self) -> Vec<Subject> {
        let cluster = self.run.cluster();
        // A CronJob that is due often always has one. A run by hand has this annotation.
        let jobs = cluster.objects(Kind::Job).into_iter().filter(|job| {
            let value = job.to_value();
            let is_by_hand =
                value["metadata"]["annotations"]["cronjob.kubernetes.io/instantiate"] == "manual";
            (is_by_hand || job.meta().controller().is_none())
                && value["status"]["conditions"][0]["status"] != "True"
                && value["status"]["completionTime"].is_null()
        });
        let subjects = jobs.map(|job| Subject::Object(job.key()));
        subjects.filter(|it| diagnosis::diagnose(cluster, it).health != Health::Unwell).collect()
    }

    /// A copy of the cluster, in which clients have tried the application's routes.
    pub(super) fn with_visitors(&self) -> Result<Cluster, Failure> {
        let mut cluster = self.run.cluster().clone();
        assumptions::prepare(&mut cluster).map_err(Failure::input)?;
        visitors::send_to_application(&mut cluster, &[], None);
        Ok(cluster)
    }

    pub(super) fn own_manifests(&self) -> Option<&OwnManifests> {
        self.run.scenario().own_manifests().map(|own| &**own)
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

    /// A scenario that begins where this run is now, and whose story says what is wrong. `files` are
    /// those of the way, or more.
    pub(super) fn scenario(
        &self,
        name: &str,
        files: &Files,
        locale: &Locale,
    ) -> Result<Arc<Scenario>, Failure> {
        let earlier = self.run.now().since(self.began_at);
        let objects = Vec::from_iter(self.way.objects().cloned());
        let sandbox = Sandbox { files, objects: &objects, doubted: &[], disks: self.disks };
        sandbox.scenario(&self.story(name, locale), &self.commands, earlier).map_err(Failure::input)
    }

    fn story(&self, name: &str, locale: &Locale) -> String {
        let cluster = self.run.cluster();
        let reader = Reader { cluster, locale, arrived_at: self.began_at };
        let as_code = |line: String| format!("    {}", line.replace(char::is_control, "?"));

        let mut parts = vec![locale.with("folder-intro", &[("folder", as_text(name).into())])];
        if !self.prepared.is_empty() {
            let objects =
                Vec::from_iter(self.prepared.iter().map(Preparation::to_string)).join(", ");
            parts.push(locale.with("folder-prepared", &[("objects", objects.into())]));
        }

        let refused = self.applied.iter().filter(|one| one.error.is_some());
        let refused = Vec::from_iter(refused.map(|one| as_code(one.source.command())));
        if !refused.is_empty() {
            parts.extend([locale.text("folder-refused"), refused.join("\n")]);
        }

        let problems = problems::in_run(&self.run);
        let problems = Vec::from_iter(
            problems
                .iter()
                .filter(|problem| !matches!(problem.evidence, Evidence::Risk(_)))
                .filter_map(|problem| problem.subject(cluster)),
        );
        parts.extend((!problems.is_empty()).then(|| locale.text("folder-unwell")));
        for subject in &problems {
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
