//! Tries what has been applied: its start, what does not start by itself, restarts and drains.

use serde_json::json;

use podlab_app::locale::Locale;
use podlab_app::outcome::problem as words;
use podlab_app::why::Reader;
use podlab_engine::SimDuration;
use podlab_explain::diagnosis::{self, Aspect, Diagnosis, Guess, Health, Message, Subject};
use podlab_import::as_written::{Need, WAIT_MAX, execute};
use podlab_lab::Secrets;
use podlab_lab::problems::{self, Doubt, Problem, Severity, is_outside};
use podlab_model::{Kind, Meta, Object, ObjectKey};
use podlab_scenario::Run;
use podlab_session::quoted;

use super::item::{Item, Limits, Section, Status, Step};
use super::keeping;
use crate::applied_folder::{AppliedFolder, WORKLOADS};

/// A drain is tried for what blocks it, and not for how long a program takes to end.
const DRAIN_GRACE_SECONDS: u32 = 60;

pub(super) struct Trials<'a> {
    pub(super) folder: AppliedFolder<'a>,
    pub(super) locale: &'a Locale,
    /// Whether a command has failed, so that objects of the files are not in the cluster.
    pub(super) is_incomplete: bool,
}

/// A workload that runs no Pod until it is told to.
struct Dormant {
    subject: Subject,
    command: String,
    /// What has the Pods after that command.
    started: Subject,
}

impl Trials<'_> {
    pub(super) fn sections(mut self, seed: u64, limits: &mut Limits) -> Vec<Section> {
        let kept = Section { step: Step::Keep, items: keeping::losses(&self.folder) };
        let mut sections = self.beginning(limits);

        // A Pod that fails on a guess would hide the errors behind it, so a stand-in takes over.
        let mut doubted = Vec::new();
        while self.doubt_more(&mut sections, &mut doubted) {
            match AppliedFolder::apply_doubting(self.folder.way, seed, &doubted) {
                Ok(folder) => self.folder = folder,
                Err(error) => {
                    sections[0].items.push(Item::new(error.to_string(), Status::Untried));
                    break;
                }
            }
            for (section, later) in sections.iter_mut().zip(self.beginning(limits)) {
                section.items.retain(|it| it.problem().is_some());
                let earlier = section.items.clone();
                section.items.extend(later.items.into_iter().filter(|new| {
                    earlier.iter().all(|old| match new.problem() {
                        Some(problem) => old.problem() != Some(problem),
                        None => new.status != Status::Passed || old.what != new.what,
                    })
                }));
            }
        }

        // That everything starts with stand-ins does not mean that it starts as it is written.
        let started = &mut sections[0].items;
        if started.iter().any(|it| it.problem().is_some()) {
            started.retain(|it| it.status != Status::Passed);
        }

        let restarts = Section { step: Step::Restart, items: self.restarts() };
        let drains = Section { step: Step::Drain, items: self.drains() };

        // A trial has shown that what was only a risk at the start does fail.
        let failed = Vec::from_iter(
            restarts
                .items
                .iter()
                .chain(&drains.items)
                .filter(|item| item.has(Severity::Error))
                .filter_map(Item::problem),
        );
        let is_proved = |item: &Item| {
            item.has(Severity::Warning)
                && failed
                    .iter()
                    .any(|later| Some(&later.cause) == item.problem().map(|own| &own.cause))
        };
        sections[0].items.retain(|item| !is_proved(item));
        if sections[0].items.is_empty() {
            sections[0].items.push(self.all_started());
        }
        sections.into_iter().chain([kept, restarts, drains]).collect()
    }

    /// Adds the repositories on whose description a problem rests. Returns whether there are new ones.
    fn doubt_more(&self, sections: &mut [Section], doubted: &mut Vec<String>) -> bool {
        let known = doubted.len();
        let stand_ins = self.folder.stand_ins();
        for item in sections.iter_mut().flat_map(|it| &mut it.items) {
            if let Some(Guess { image, about }) = &item.guess
                && *about != Aspect::Answers
                && !stand_ins.contains(image)
                && let Some(name) = self.folder.replaceable(image)
                && !doubted[..known].contains(&name)
            {
                item.lines
                    .push("The check continues with a placeholder for that image.".to_owned());
                doubted.extend((!doubted.contains(&name)).then_some(name));
            }
        }
        doubted.len() > known
    }

    fn beginning(&self, limits: &mut Limits) -> [Section; 2] {
        let seconds = self.folder.run.now().since(self.folder.began_at).as_secs();
        let dormant = self.dormant();

        // Later trials see the cluster as the files have left it.
        let mut woken = self.folder.clone();
        let sections = [
            Section { step: Step::Start { seconds }, items: self.start() },
            Section { step: Step::Wake, items: self.wake(&dormant, &mut woken) },
        ];
        let secrets = self.secrets(&woken.run);
        limits.not_modelled.extend(woken.not_modelled().iter().map(|note| secrets.hide(note)));
        limits.stand_ins.extend(woken.stand_ins());
        sections
    }

    fn dormant(&self) -> Vec<Dormant> {
        use Kind::{CronJob, Deployment, Job, ReplicaSet, ReplicationController, StatefulSet};
        let kinds = [CronJob, Job, Deployment, StatefulSet, ReplicaSet, ReplicationController];
        self.folder.objects(&kinds).iter().filter_map(Dormant::of).collect()
    }

    fn start(&self) -> Vec<Item> {
        let run = &self.folder.run;
        let mut items = Vec::from_iter(self.folder.way.custom_workloads().map(|name| {
            Item::new(format!("{name} needs its operator to start Pods"), Status::Untried)
        }));

        let visited = match self.folder.with_visitors() {
            Ok(cluster) => cluster,
            Err(error) => return vec![Item::new(error.to_string(), Status::Untried)],
        };
        let mut told = Vec::new();
        for problem in &problems::in_cluster(&visited, self.folder.own_manifests()) {
            let subject = problem
                .subject(run.cluster())
                .expect("mistakes in files are reported when they are applied");
            let found = problem.explanation(&visited).expect("it has a subject");
            let item = self.item(name_of(&subject), run, problem, &found);
            items.push(if is_scheduled(&subject, run) { item.excused() } else { item });
            told.extend(
                [problem]
                    .into_iter()
                    .chain(&problem.alike)
                    .filter_map(|problem| problem.subject(&visited)),
            );
        }

        let unfinished =
            self.folder.unfinished().into_iter().map(|found| found.symptom().subject.clone());
        let unfinished =
            unfinished.chain(self.folder.open_jobs()).filter(|subject| !told.contains(subject));
        items.extend(unfinished.map(|subject| self.not_ended(&name_of(&subject), run, &subject)));

        if items.is_empty() {
            items.push(self.all_started());
        }
        items
    }

    fn all_started(&self) -> Item {
        Item::new(
            if self.is_incomplete {
                "what was accepted has started"
            } else {
                "everything has started"
            },
            Status::Passed,
        )
    }

    fn wake(&self, dormant: &[Dormant], woken: &mut AppliedFolder<'_>) -> Vec<Item> {
        let results = Vec::from_iter(dormant.iter().map(|it| execute(&mut woken.run, &it.command)));
        if !dormant.is_empty() {
            woken.settle();
        }

        let items = dormant.iter().zip(results).map(|(one, result)| {
            let name = name_of(&one.subject);
            let found = diagnosis::diagnose(woken.run.cluster(), &one.started);
            match result {
                Err(error) => Item::error(name, "refused", error.clone())
                    .saying([self.secrets(&woken.run).hide(&error)]),
                Ok(_) if found.health == Health::Unwell => {
                    self.judge(name, &woken.run, &one.started)
                }
                Ok(_)
                    if found.health == Health::Progressing
                        || woken.open_jobs().contains(&one.started) =>
                {
                    self.not_ended(&name, &woken.run, &one.started)
                }
                Ok(_) => Item::new(name, Status::Passed),
            }
        });
        items.map(Item::excused).collect()
    }

    /// One after the other, in a copy of the cluster. What is unwell has been reported.
    fn restarts(&self) -> Vec<Item> {
        let dormant = self.dormant();
        let mut run = self.folder.run.clone();
        let mut items = Vec::new();
        for workload in self.folder.objects(&WORKLOADS) {
            let subject = Subject::Object(workload.key());
            let name = name_of(&subject);
            if dormant.iter().any(|it| it.subject == subject) {
                continue;
            }
            if diagnosis::diagnose(run.cluster(), &subject).health != Health::Healthy {
                // A warning alone does not keep the check from passing.
                let is_excused = matches!(
                    self.problem_of(&run, &subject).doubt,
                    Some(Doubt::Guess(_) | Doubt::OtherNodes)
                );
                let status = if is_excused { Status::Noted } else { Status::Blocked };
                items.push(Item::new(format!("{name} is not healthy to begin with"), status));
                continue;
            }

            // `rollout status` refuses a workload whose Pods are replaced only when they are deleted.
            let mut line = format!("kubectl rollout restart {name}");
            if workload.to_value()["spec"]["updateStrategy"]["type"] != "OnDelete" {
                line += &format!(" && kubectl rollout status {name} --timeout={WAIT_MAX}");
            }

            let before = run.clone();
            let item = self.attempt(name, &mut run, &line, &subject);
            if item.status != Status::Passed {
                run = before;
            }
            items.push(item);
        }
        items
    }

    /// Each in a copy of its own.
    fn drains(&self) -> Vec<Item> {
        let mut items = Vec::new();
        for node in self.folder.run.cluster().spec().worker_names() {
            let line = format!(
                "kubectl drain {node} --ignore-daemonsets --delete-emptydir-data --force \
                 --grace-period={DRAIN_GRACE_SECONDS} --timeout={WAIT_MAX}"
            );
            items.push(self.attempt(
                node.to_string(),
                &mut self.folder.run.clone(),
                &line,
                &Subject::Refusal,
            ));
        }
        items
    }

    /// Runs a command. If that fails, it tells its last line, and what is wrong with `subject`.
    fn attempt(&self, what: String, run: &mut Run, line: &str, subject: &Subject) -> Item {
        let Err(output) = execute(run, line) else { return Item::new(what, Status::Passed) };

        // A rollout may just take longer than podlab waits.
        let mut item = match diagnosis::diagnose(run.cluster(), subject).health {
            Health::Progressing if *subject != Subject::Refusal => {
                self.not_ended(&what, run, subject)
            }
            _ => self.judge(what, run, subject),
        };
        item.lines.splice(0..0, output.lines().last().map(|line| self.secrets(run).hide(line)));
        item
    }

    fn judge(&self, what: String, run: &Run, subject: &Subject) -> Item {
        let problem = self.problem_of(run, subject);
        self.item(what, run, &problem, problem.diagnosis().expect("it was made of one"))
    }

    fn problem_of(&self, run: &Run, subject: &Subject) -> Problem {
        let (found, guess) = diagnosis::diagnose_with_guess(run.cluster(), subject);
        Problem::diagnosed(run.cluster(), self.folder.own_manifests(), found, guess)
    }

    /// What podlab lacks is not a finding, but something that it could not try.
    fn item(&self, what: String, run: &Run, problem: &Problem, found: &Diagnosis) -> Item {
        let need = Need::behind(found, run.cluster())
            .filter(|need| self.is_incomplete && self.folder.way.defines(need));
        let cause = || self.sentence(run, &found.cause().finding);
        let said = |doubt| self.secrets(run).hide(&words::doubt(self.locale, doubt));

        match (&problem.doubt, need) {
            (Some(doubt @ Doubt::Operator { .. }), _) => {
                Item::new(what, Status::Untried).saying([said(doubt)])
            }
            (_, Some(need)) => Item::new(
                format!("{what} needs {need}, which could not be applied"),
                Status::Blocked,
            ),
            (Some(doubt @ Doubt::Blank(_)), _) => {
                Item::new(what, Status::Untried).saying([said(doubt)])
            }
            (Some(doubt @ Doubt::Internet), _)
                if found.cause().finding.id == "service-alias-dangles" =>
            {
                Item::new(what, Status::Noted).saying([cause(), said(doubt)])
            }
            (Some(Doubt::Internet | Doubt::Surroundings), _) => {
                Item::new(what, Status::Untried).saying([cause(), said(&Doubt::Surroundings)])
            }
            _ => self.with_reruns(what, run, problem, found),
        }
    }

    /// A Job that runs again shows more than the Pods that are gone.
    fn with_reruns(&self, what: String, run: &Run, problem: &Problem, found: &Diagnosis) -> Item {
        let reruns = reruns_of_job(found, run).unwrap_or_default();
        if let Some(call) =
            reruns.iter().map(|(rerun, _)| &rerun.cause().finding).find(|cause| is_outside(cause))
        {
            return Item::new(what, Status::Noted)
                .saying([self.sentence(run, call), words::doubt(self.locale, &Doubt::Internet)]);
        }

        let rerun = reruns.into_iter().find(|(rerun, _)| rerun.health == Health::Unwell);
        let problem = &match rerun {
            Some((_, guess)) => {
                Problem::diagnosed(run.cluster(), self.folder.own_manifests(), found.clone(), guess)
            }
            None => problem.clone(),
        };
        let waited_for = self
            .folder
            .stand_ins()
            .iter()
            .next()
            .cloned()
            .filter(|_| found.cause().finding.id == "job-deadline");
        let guess = waited_for.map(|image| Guess { image, about: Aspect::Program });
        self.finding(
            what,
            run,
            &problem.clone().doubting(problem.doubt.clone().or(guess.map(Doubt::Guess))),
            found,
        )
    }

    fn finding(&self, what: String, run: &Run, problem: &Problem, found: &Diagnosis) -> Item {
        let new = if problem.severity == Severity::Error { Item::error } else { Item::warning };
        let cause = problem.cause.clone().unwrap_or_else(|| what.clone());
        let mut lines = self.explanation(run, found);
        lines[0] = self.secrets(run).hide(&words::symptom(self.locale, problem, found));
        let mut item = new(what, found.cause().finding.id, cause).saying(lines);
        item.place = problem.place.clone();

        // Advice that follows from a guess may break what works.
        let is_doubtful =
            matches!(&problem.doubt, Some(Doubt::Guess(guess)) if guess.about != Aspect::Existence);
        if !is_doubtful {
            item = item
                .saying(found.remedies.first().map(|remedy| self.sentence(run, &remedy.advice)));
        }

        match &problem.doubt {
            Some(Doubt::Guess(guess)) => item.resting_on(guess.clone(), self.locale),
            Some(doubt @ Doubt::Call(_)) => item.saying([words::doubt(self.locale, doubt)]),
            _ => item,
        }
    }

    fn not_ended(&self, name: &str, run: &Run, subject: &Subject) -> Item {
        let what = format!("{name} is still under way after {WAIT_MAX}");
        match diagnosis::diagnose_with_guess(run.cluster(), subject) {
            (_, Some(guess)) => {
                Item::warning(what.clone(), "not-ended", what).resting_on(guess, self.locale)
            }
            (_, None) => Item::new(what, Status::Untried),
        }
    }

    fn secrets(&self, run: &Run) -> Secrets {
        super::secrets_of(self.folder.way, run)
    }

    fn sentence(&self, run: &Run, finding: &Message) -> String {
        self.locale.finding(&self.secrets(run).hide_in(finding.clone()))
    }

    /// The findings from the symptom to the root.
    fn explanation(&self, run: &Run, found: &Diagnosis) -> Vec<String> {
        let arrived_at = run.lesson().arrived_at();
        let reader = Reader { cluster: run.cluster(), locale: self.locale, arrived_at };
        let (of_root, others): (Vec<_>, Vec<_>) =
            found.notes.iter().partition(|note| note.is_about_root());
        let notes_shown = if found.root.is_some() { 1 } else { others.len() };

        let findings = found
            .links
            .iter()
            .map(|link| &link.finding)
            .chain(others.into_iter().take(notes_shown));
        let mut lines: Vec<String> = findings.map(|finding| self.sentence(run, finding)).collect();
        lines.extend(
            found.root.as_ref().map(|root| self.secrets(run).hide(&reader.root_sentence(root))),
        );
        lines.extend(of_root.into_iter().map(|finding| self.sentence(run, finding)));
        lines
    }
}

impl Dormant {
    fn of(object: &Object) -> Option<Self> {
        let key = object.key();
        let subject = Subject::Object(key.clone());
        let name = name_of(&subject);
        let spec = &object.to_value()["spec"];

        let mut started = subject.clone();
        let command = if key.kind == Kind::CronJob {
            let job = format!("{}-trial", key.name);
            started = Subject::Object(ObjectKey::new(Kind::Job, key.namespace, job.as_str()));
            format!("kubectl create job {job} --from={name}")
        } else if spec["suspend"] == true {
            format!(r#"kubectl patch {name} -p '{{"spec": {{"suspend": false}}}}'"#)
        } else if spec["replicas"] == 0 {
            format!("kubectl scale {name} --replicas=1")
        } else if spec["paused"] == true {
            format!("kubectl rollout resume {name}")
        } else {
            return None;
        };
        Some(Self { subject, command, started })
    }
}

/// What *why* finds now and then, if the Job of a problem runs again.
///
/// A Pod that has ended has no network through which *why* could follow a call. So the Job runs
/// once more in a copy of the cluster, with a Pod that stays.
fn reruns_of_job(problem: &Diagnosis, run: &Run) -> Option<Vec<(Diagnosis, Option<Guess>)>> {
    const LOOKS: usize = 8;
    const LOOK_INTERVAL: SimDuration = SimDuration::from_secs(15);

    let mut keys = problem.links.iter().filter_map(|link| link.subject.key());
    let job = run.cluster().object(keys.find(|key| key.kind == Kind::Job)?)?;
    let mut template = job.to_value()["spec"]["template"].take();
    template["spec"]["restartPolicy"] = "OnFailure".into();
    if let Some(labels) = template["metadata"]["labels"].as_object_mut() {
        labels.retain(|name, _| !name.ends_with("controller-uid") && !name.ends_with("job-name"));
    }

    let key = ObjectKey::new(Kind::Job, job.namespace(), "podlab-trial");
    let again = json!({
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {"name": *key.name, "namespace": *key.namespace},
        "spec": {"template": template},
    });
    let mut copy = run.clone();
    execute(&mut copy, &format!("kubectl create -f - <<< {}", quoted(&again.to_string()))).ok()?;

    let later = (0..LOOKS).map(|_| {
        copy.run_for(LOOK_INTERVAL);
        diagnosis::diagnose_with_guess(copy.cluster(), &Subject::Object(key.clone()))
    });
    Some(later.collect())
}

/// Whether it is a CronJob that happened to be due, or one of its Jobs.
fn is_scheduled(subject: &Subject, run: &Run) -> bool {
    let object = subject.key().and_then(|key| run.cluster().object(key));
    object.is_some_and(|it| {
        it.kind() == Kind::CronJob || it.kind() == Kind::Job && it.meta().controller().is_some()
    })
}

pub(super) fn name_of(subject: &Subject) -> String {
    match subject.key().map(|key| &*key.namespace) {
        None | Some("" | "default") => subject.to_string(),
        Some(namespace) => format!("{subject} -n {namespace}"),
    }
}
