//! Tries what has been applied: its start, what does not start by itself, restarts and drains.

use std::net::Ipv4Addr;

use serde_json::json;

use podlab_app::locale::Locale;
use podlab_app::why::Reader;
use podlab_engine::SimDuration;
use podlab_explain::diagnosis::{self, Culprit, Diagnosis, Health, Message, Subject, Value};
use podlab_import::as_written::{Absence, Need, WAIT_MAX, Way, execute, has_placeholder};
use podlab_model::{Kind, Meta, Object, ObjectKey};
use podlab_scenario::Run;
use podlab_session::quoted;

use super::report::{Item, Limits, Section, Status};
use crate::applied_folder::{AppliedFolder, WORKLOADS, cause_of};

/// kubectl refuses to drain these by itself, so *why* knows nothing of it.
const BARE_PODS: &str = "Pods that declare no controller";
/// The ids of findings about machines, drivers and controllers, which manifests do not bring along.
const ABOUT_SURROUNDINGS: [&str; 10] = [
    "autoscaler-no-adapter",
    "class-unknown-provisioner",
    "claim-access-unsupported",
    "ingress-class-foreign",
    "job-managed-elsewhere",
    "volume-disk-missing",
    "volume-local-path-missing",
    "volume-path-missing",
    "volume-server-silent",
    "volume-type-not-modelled",
];

/// Common ends of names on the internet. Those of countries are known by their two letters.
const TOP_LEVEL_DOMAINS: &str = "app biz cloud com dev edu example gov info net org tech xyz";
/// Two letters that are more likely a namespace than a country.
const SHORT_NAMESPACES: [&str; 4] = ["ci", "db", "ns", "qa"];

pub(super) struct Trials<'a> {
    pub(super) folder: &'a AppliedFolder<'a>,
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
    pub(super) fn sections(&self, limits: &mut Limits) -> [Section; 4] {
        let waited = self.folder.run.now().since(self.folder.began_at).as_secs();
        let section = |title: &str, items| Section { title: title.to_owned(), items };
        let kinds = [Kind::CronJob, Kind::Job, Kind::Deployment, Kind::StatefulSet];
        let dormant = Vec::from_iter(self.folder.objects(&kinds).iter().filter_map(Dormant::of));

        // Later trials see the cluster as the files have left it.
        let mut woken = self.folder.clone();
        let sections = [
            section(&format!("Start, and wait for the probes ({waited} s)"), self.start(&dormant)),
            section(
                "Run what is scheduled, suspended or scaled to zero",
                self.wake(&dormant, &mut woken),
            ),
            section("Restart each workload", self.restarts(&dormant)),
            section("Drain each node", self.drains()),
        ];
        limits.not_modelled.extend(woken.not_modelled());
        limits.stand_ins.extend(woken.stand_ins());
        sections
    }

    fn start(&self, dormant: &[Dormant]) -> Vec<Item> {
        let run = &self.folder.run;
        let mut items = Vec::from_iter(self.folder.way.custom_workloads().map(|name| {
            Item::new(format!("{name} needs its operator to start Pods"), Status::Untried)
        }));

        for problem in self.folder.problems() {
            let is_on_purpose = matches!(
                problem.root.as_ref().map(|root| &root.culprit),
                Some(Culprit::Field(field)) if matches!(&*field.pointer, "/spec/suspend" | "/spec/replicas")
                    && dormant.iter().any(|it| it.subject.key() == Some(&field.object))
            );
            // A Service without Pods is a problem all the same.
            let symptom = &problem.symptom().subject;
            if !is_on_purpose || dormant.iter().all(|it| it.subject != *symptom) {
                let item = self.judge(name_of(symptom), run, &problem);
                items.push(if is_scheduled(symptom, run) { item.excused() } else { item });
            }
        }
        items.extend(self.folder.open_jobs().iter().map(|job| not_ended(&name_of(job))));
        if items.is_empty() {
            let what = if self.is_incomplete {
                "what was accepted has started"
            } else {
                "everything has started"
            };
            items.push(Item::new(what, Status::Passed));
        }
        items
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
                Err(error) => {
                    Item::new(name, Status::Failed { cause: error.clone() }).saying([error])
                }
                Ok(_) if found.health == Health::Unwell => self.judge(name, &woken.run, &found),
                Ok(_)
                    if found.health == Health::Progressing
                        || woken.open_jobs().contains(&one.started) =>
                {
                    not_ended(&name)
                }
                Ok(_) => Item::new(name, Status::Passed),
            }
        });
        items.map(Item::excused).collect()
    }

    /// One after the other, in a copy of the cluster. What is unwell has been reported.
    fn restarts(&self, dormant: &[Dormant]) -> Vec<Item> {
        let mut run = self.folder.run.clone();
        let mut items = Vec::new();
        for workload in self.folder.objects(&WORKLOADS) {
            let subject = Subject::Object(workload.key());
            let name = name_of(&subject);
            if dormant.iter().any(|it| it.subject == subject) {
                continue;
            }
            if diagnosis::diagnose(run.cluster(), &subject).health != Health::Healthy {
                items.push(Item::new(
                    format!("{name} is not healthy to begin with"),
                    Status::Blocked,
                ));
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
                "kubectl drain {node} --ignore-daemonsets --delete-emptydir-data --timeout={WAIT_MAX}"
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

        let found = diagnosis::diagnose(run.cluster(), subject);
        let mut item = if output.contains(BARE_PODS) {
            let advice = "Nothing would replace such a Pod. Let a Deployment or a Job run it.";
            Item::new(what, Status::Failed { cause: BARE_PODS.to_owned() })
                .saying([advice.to_owned()])
        } else {
            self.judge(what, run, &found)
        };
        item.lines.splice(0..0, output.lines().last().map(str::to_owned));
        item
    }

    /// Tells a mistake in the files from the result of another one, and from what podlab lacks.
    fn judge(&self, what: String, run: &Run, problem: &Diagnosis) -> Item {
        let cluster = run.cluster();
        if let Some(need) = Need::behind(problem, cluster) {
            match self.folder.way.absence_of(&need) {
                Some(Absence::LeftTo(maker)) => {
                    let why = format!("It needs {need}, which an operator would make for {maker}.");
                    return Item::new(what, Status::Untried).saying([why]);
                }
                Some(Absence::NotRunning) if self.is_incomplete => {
                    return Item::new(
                        format!("{what} needs {need}, which could not be applied"),
                        Status::Blocked,
                    );
                }
                Some(Absence::NotRunning) | None => {}
            }
        }

        let cause = problem.cause();
        let object = cause.subject.key().and_then(|key| cluster.object(key));
        let is_foreign = object.is_some_and(|it| Way::is_for_other_controller(&it.to_value()));

        if let Some(call) = outside_call_of_job(problem, run) {
            let why = [self.locale.finding(&call), "podlab has no internet.".to_owned()];
            Item::new(what, Status::Noted).saying(why)
        } else if let Some(blank) = blank_behind(problem, run) {
            Item::new(what, Status::Untried)
                .saying([format!("{blank:?} has to be filled in first.")])
        } else if cause.finding.id == "job-deadline" && !self.folder.stand_ins().is_empty() {
            let why = [
                self.locale.finding(&cause.finding),
                "It may have waited for the work of a stand-in.".to_owned(),
            ];
            Item::new(what, Status::Untried).saying(why)
        } else if is_foreign
            || is_outside(&cause.finding)
            || ABOUT_SURROUNDINGS.contains(&cause.finding.id)
        {
            let why = [
                self.locale.finding(&cause.finding),
                "Your cluster may differ in this.".to_owned(),
            ];
            Item::new(what, Status::Untried).saying(why)
        } else {
            Item::new(what, Status::Failed { cause: cause_of(problem, run) })
                .saying(self.explanation(run, problem))
        }
    }

    /// The findings from the symptom to the root, and the first advice.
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
        let mut lines: Vec<String> = findings.map(|finding| self.locale.finding(finding)).collect();
        lines.extend(found.root.as_ref().map(|root| reader.root_sentence(root)));
        let advice = found.remedies.first().map(|remedy| &remedy.advice);
        lines.extend(of_root.into_iter().chain(advice).map(|finding| self.locale.finding(finding)));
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
        } else {
            return None;
        };
        Some(Self { subject, command, started })
    }
}

/// The value at the root of a problem, if a script or the values of a chart are meant to complete it.
fn blank_behind(problem: &Diagnosis, run: &Run) -> Option<String> {
    let Culprit::Field(field) = &problem.root.as_ref()?.culprit else { return None };
    let value = field.value(run.cluster()).filter(|_| !field.is_secret())?;
    let value = value.as_str()?;

    let is_blank = if field.pointer.ends_with("/image") {
        let is_variable = |part: &str| {
            part.len() > 2 && part.chars().all(|it| it.is_ascii_uppercase() || it == '_')
        };
        has_placeholder(value)
            || value.split([':', '/']).any(|it| it.is_empty() || is_variable(it))
                && !value.contains("//")
    } else {
        // A script has variables of its own.
        has_placeholder(value)
            && !value.contains(['\n', ';'])
            && !field.pointer.contains("/command")
            && !field.pointer.contains("/args")
    };
    is_blank.then(|| value.to_owned())
}

/// Whether a name or an address of the internet cannot be reached. A name like `db.prod` is meant as
/// a Service.
fn is_outside(finding: &Message) -> bool {
    let is_public_name = |name: &str| {
        let Some((rest, end)) = name.trim_end_matches('.').rsplit_once('.') else { return false };
        TOP_LEVEL_DOMAINS.split(' ').any(|it| it == end)
            || end.len() == 2 && !SHORT_NAMESPACES.contains(&end)
            || rest.contains('.') && !name.contains(".svc") && end != "local"
    };
    let is_public = |text: &str| match finding.id {
        "dns-unknown" => is_public_name(text),
        "path-no-route" => text.parse().is_ok_and(|it: Ipv4Addr| !it.is_private()),
        _ => false,
    };
    finding.values.iter().any(|(_, value)| matches!(value, Value::Text(it) if is_public(it)))
}

/// The call to the internet on which the Job of a problem fails.
///
/// A Pod that has ended has no network through which *why* could follow the call. So the Job runs
/// once more in a copy of the cluster, with a Pod that stays.
fn outside_call_of_job(problem: &Diagnosis, run: &Run) -> Option<Message> {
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
        diagnosis::diagnose(copy.cluster(), &Subject::Object(key.clone())).cause().finding.clone()
    });
    [problem.cause().finding.clone()].into_iter().chain(later).find(is_outside)
}

/// Whether it is a CronJob that happened to be due, or one of its Jobs.
fn is_scheduled(subject: &Subject, run: &Run) -> bool {
    let object = subject.key().and_then(|key| run.cluster().object(key));
    object.is_some_and(|it| {
        it.kind() == Kind::CronJob || it.kind() == Kind::Job && it.meta().controller().is_some()
    })
}

fn not_ended(name: &str) -> Item {
    Item::new(format!("{name} is still under way after {WAIT_MAX}"), Status::Untried)
}

fn name_of(subject: &Subject) -> String {
    match subject.key().map(|key| &*key.namespace) {
        None | Some("" | "default") => subject.to_string(),
        Some(namespace) => format!("{subject} -n {namespace}"),
    }
}
