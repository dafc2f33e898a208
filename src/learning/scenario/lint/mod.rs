//! Checks a scenario beyond its schema. Each finding has a place in the file and a suggestion.
//!
//! Reading order: [`finding`], `texts`, `commands`, `timeline`, `manifests`, `needs`, `references`, `names`, `goals`, `doubts`.
//! [`course`] checks several lessons together, and [`story`] one command that a text shows.

mod commands;
pub mod course;
mod doubts;
mod failures;
pub mod finding;
mod goals;
mod manifests;
mod names;
mod needs;
mod numbered_answers;
mod references;
pub mod story;
mod texts;
mod timeline;

use podlab_cluster::workstation;
use podlab_engine::{Sort, SortedSet};
use podlab_model::suggest;
use podlab_model::yaml::Place;

use super::assessment::AssessmentKind;
use super::experiment::{is_stepless, is_to_solve};
use super::folder::Folder;
use super::format::Step;
use super::language_tag::LanguageTag;
use super::load;
use super::origins::{Location, pointer_step};
use super::recovery::{self, Gaps};
use super::scenario::Scenario;

pub(crate) use commands::kubectl_typo;
pub use finding::{Finding, Severity};

/// The tracks of podlab's own lessons.
pub(crate) const TRACKS: [&str; 11] = [
    "first-steps",
    "applications",
    "services",
    "scheduling",
    "shutdown",
    "storage",
    "rollouts",
    "control-plane",
    "operations",
    "datacenter",
    "incidents",
];
/// The labels that podlab reads.
const LABELS: [&str; 5] = ["track", "level", "order", "subject", "lesson"];
/// The number of hints of a goal: a nudge, a direction, the answer.
const HINTS: usize = 3;

/// The fields of `spec` that may define the objects, images and machines that others name.
const DEFINITIONS: [&str; 8] =
    ["cluster", "manifests", "images", "snapshot", "files", "timeline", "solutions", "wrong"];

/// Whether the parts that an author usually writes last are asked for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    Draft,
    Finished,
    /// Like a draft. The run inspects its checks in the cluster, and reports its own doubts.
    BeforeRun,
}

/// One run of the checks, with its findings so far.
struct Lint<'s> {
    scenario: &'s Scenario,
    /// What could not be read of its file. A check that depends on that is left out.
    gaps: &'s Gaps,
    stage: Stage,
    findings: Vec<Finding>,
    /// The pointer of each text, with its languages.
    text_languages: Vec<(String, Vec<LanguageTag>)>,
    /// The texts that were checked.
    prose: Vec<course::Prose>,
}

/// Checks the text of a file. One that does not load is checked as far as it can be read.
#[must_use]
pub fn lint_text(file: &str, text: &str) -> Vec<Finding> {
    in_order(recovery::findings(None, file, text, check), file)
}

/// Like [`lint_text`], for a lesson that may name files in `folder`.
#[must_use]
pub fn lint_in(folder: &Folder, file: &str, text: &str) -> Vec<Finding> {
    in_order(recovery::findings(Some(folder), file, text, check), file)
}

/// Checks a scenario. An empty list means that nothing is wrong.
#[must_use]
pub fn lint(scenario: &Scenario) -> Vec<Finding> {
    in_order(check(scenario, &Gaps::default()), &scenario.source)
}

/// Like [`lint`], without the findings that only say that a part is not written yet: translations,
/// the parts of a goal, hints, solutions, wrong answers, the debrief.
#[must_use]
pub fn mistakes(scenario: &Scenario) -> Vec<Finding> {
    let mut findings = check_at(Stage::Draft, scenario, &Gaps::default());
    findings.retain(|finding| !finding.is_about_outline());
    in_order(findings, &scenario.source)
}

/// Returns the mistakes of an experiment that its run does not report by itself.
#[must_use]
pub fn before_run(scenario: &Scenario) -> Vec<Finding> {
    in_order(check_at(Stage::BeforeRun, scenario, &Gaps::default()), &scenario.source)
}

/// Checks only that its objects can be decoded, and set no field without an effect. What they refer
/// to may be missing.
#[must_use]
pub fn lint_manifests(scenario: &Scenario) -> Vec<Finding> {
    let gaps = Gaps::default();
    let mut lint = Lint::new(scenario, &gaps);
    lint.manifests();
    in_order(lint.findings, &scenario.source)
}

fn check(scenario: &Scenario, gaps: &Gaps) -> Vec<Finding> {
    check_at(Stage::Finished, scenario, gaps)
}

fn check_at(stage: Stage, scenario: &Scenario, gaps: &Gaps) -> Vec<Finding> {
    match scenario.pages() {
        Some(pages) if gaps.is_empty() => return crate::pages::lint(scenario, pages),
        Some(_) => return Vec::new(),
        None => {}
    }

    let mut lint = Lint { stage, ..Lint::new(scenario, gaps) };
    lint.metadata();
    lint.expressions();
    if is_stepless(scenario) {
        lint.experiment();
        lint.failures();
        lint.timed_steps();
    } else {
        lint.steps();
        lint.answers();
        lint.numbered_answers();
        lint.texts();
        lint.failures();
        lint.translations();
    }
    lint.set_up();

    for host in (0..scenario.spec().steps.len()).filter_map(|step| scenario.host_scenario(step)) {
        let mut own = Lint { stage, ..Lint::new(host, gaps) };
        own.set_up();
        // What the hosts share would be found once for each.
        own.findings.retain(|finding| !lint.findings.contains(finding));
        lint.findings.append(&mut own.findings);
    }
    lint.findings
}

fn in_order(mut findings: Vec<Finding>, file: &str) -> Vec<Finding> {
    // The lesson's own file comes first.
    findings.stable_sort_by_key(|finding| {
        let beside = (finding.file != file).then(|| finding.file.clone());
        (beside, finding.line, finding.column)
    });
    // Two overlays have the same mistakes as their base.
    findings.dedup_by(|one, other| one.to_string() == other.to_string());
    references::say_image_hint_once(&mut findings);
    findings
}

/// Lower case letters, digits, and dashes that are not at either end.
#[must_use]
pub fn is_valid_name(name: &str) -> bool {
    let is_name_byte =
        |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    !name.is_empty()
        && name.bytes().all(is_name_byte)
        && !name.starts_with('-')
        && !name.ends_with('-')
}

impl<'s> Lint<'s> {
    fn new(scenario: &'s Scenario, gaps: &'s Gaps) -> Self {
        Self {
            scenario,
            gaps,
            stage: Stage::Finished,
            findings: Vec::new(),
            text_languages: Vec::new(),
            prose: Vec::new(),
        }
    }

    /// Checks one cluster, with the commands and the goals that are meant for it.
    fn set_up(&mut self) {
        // The definitions of a task's host are in its step.
        let has_definitions = !self.gaps.touch_any(&DEFINITIONS) && !self.has_gap_in_host();

        self.manifests();
        if has_definitions {
            self.references();
        }
        self.files();
        self.commands();
        self.timeline(has_definitions);
        if !self.scenario.has_hosts() {
            if has_definitions && !self.gaps.touch("/spec/load") {
                self.names();
            }
            self.goals(has_definitions);
            self.doubts(has_definitions);
        }
        if !self.gaps.touch_any(&["cluster", "images", "load"]) && !self.has_gap_in_host() {
            self.cluster();
        }
    }

    fn has_gap_in_host(&self) -> bool {
        self.scenario.is_of_host() && self.gaps.touch("/spec/steps")
    }

    /// Whether the value is a stand-in for one that could not be read.
    fn is_gap(&self, pointer: &str) -> bool {
        let written = self.scenario.written(pointer);
        written.source.file == self.scenario.source && self.gaps.cover(&written.pointer)
    }

    fn error(
        &mut self,
        pointer: &str,
        message: impl Into<String>,
        hint: impl Into<Option<String>>,
    ) {
        let location = self.scenario.location(pointer);
        self.add(Severity::Error, location, pointer, message.into(), hint.into());
    }

    fn warning(
        &mut self,
        pointer: &str,
        message: impl Into<String>,
        hint: impl Into<Option<String>>,
    ) {
        let location = self.scenario.location(pointer);
        self.add(Severity::Warning, location, pointer, message.into(), hint.into());
    }

    fn add(
        &mut self,
        severity: Severity,
        Location { file, place }: Location<'_>,
        pointer: &str,
        message: String,
        hint: Option<String>,
    ) {
        if self.is_gap(pointer) {
            return;
        }

        let path = finding::path_of(&self.scenario.pointer_in_file(pointer));
        self.findings.push(Finding {
            severity,
            file: file.to_owned(),
            line: place.line,
            column: place.column,
            path,
            message,
            hint,
        });
    }

    /// The place of the value at `pointer`, or of the nearest one around it that the file has.
    fn place(&self, pointer: &str) -> Place {
        self.scenario.location(pointer).place
    }

    fn metadata(&mut self) {
        let name = self.scenario.name().to_owned();
        if !is_valid_name(&name) {
            let hint = "use lower case letters, digits and '-'".to_owned();
            self.error("/metadata/name", format!("\"{name}\" is not a valid scenario name"), hint);
        }
        for (key, value) in self.scenario.metadata().labels.clone() {
            // In a JSON pointer, `~1` stands for a slash in a key.
            let pointer = format!("/metadata/labels/{}", key.replace('/', "~1"));
            if !LABELS.contains(&key.as_str()) && !key.contains('/') {
                let close =
                    suggest::closest(&key, LABELS).map_or_else(|| LABELS.join(", "), str::to_owned);
                let hint = format!(
                    "did you mean {close}? labels of your own carry a prefix: example.org/{key}"
                );
                self.warning(&pointer, format!("unknown label \"{key}\""), hint);
            }

            // Authors may have tracks of their own, so only a near miss is a mistake.
            if key == "track"
                && let Some(close) = suggest::closest(&value, TRACKS).filter(|it| *it != value)
            {
                let hint = format!("did you mean {close}?");
                self.warning(&pointer, format!("there is no track \"{value}\""), hint);
            }

            if key == "level" && !matches!(value.as_str(), "1" | "2" | "3" | "4" | "5") {
                self.error(
                    &pointer,
                    format!("level \"{value}\" is not valid"),
                    "levels are \"1\" to \"5\"".to_owned(),
                );
            }
        }
    }

    fn expressions(&mut self) {
        let goals = self.scenario.goals().clone();
        for wrong in &goals.errors {
            let error = load::goal_error(self.scenario, wrong);
            self.findings.push(Finding::of_load_error(error));
        }

        for (at, expression) in &goals.by_pointer {
            if expression.mixes_clocks() {
                let message = "the `at` of an exit counts from the learner's arrival, and the other \
                               instants here from the start of the cluster";
                self.warning(at, message, "write `ended` in place of `at`".to_owned());
            }
            if at.ends_with("/always") && expression.counts_early_failures() {
                let message = "this also counts the requests from before the learner arrived, when \
                    the servers were still starting";
                self.warning(at, message, "write load('NAME').lostSinceArrival() == 0".to_owned());
            }
        }
    }

    fn steps(&mut self) {
        let scenario = self.scenario;
        let steps = &scenario.spec().steps;
        let has_task = steps.iter().any(|step| step.goal.is_some() || self.is_exam_question(step));
        if !has_task && is_to_solve(scenario) && !self.gaps.touch("/spec/steps") {
            let hint = "give at least one step a goal; a lesson that is only read has steps \
                without hints, and neither solutions nor wrong answers"
                .to_owned();
            self.error("/spec/steps", "nothing has to be done in this scenario", hint);
        }

        for (index, step) in steps.iter().enumerate() {
            self.step(&scenario.spec().step_pointer(index), step);
        }
    }

    /// Entries that only narrate are not held to the rules of a lesson's texts.
    fn timed_steps(&mut self) {
        let spec = self.scenario.spec();
        if spec.steps.iter().all(|step| step.predict.is_none() && step.goal.is_none()) {
            return;
        }

        for (index, step) in spec.steps.iter().enumerate() {
            let at = spec.step_pointer(index);
            self.step(&at, step);
            if step.goal.is_some() && step.solution.is_empty() && !self.gaps.touch(&at) {
                let hint = "add the commands that reach it, as in solution: [kubectl scale deployment/web --replicas=2]";
                self.error(&format!("{at}/goal"), "this goal has no `solution`", hint.to_owned());
            }
        }
        self.numbered_answers();
        self.texts();
        self.translations();
    }

    fn is_exam_question(&self, step: &Step) -> bool {
        let rules = self.scenario.spec().assessment;
        let is_exam = rules.is_some_and(|rules| rules.kind == AssessmentKind::Exam);
        is_exam && step.goal.is_none() && step.predict.is_some()
    }

    fn step(&mut self, at: &str, step: &Step) {
        let gaps = self.gaps;
        let is_whole = |field: &str| !gaps.touch(&format!("{at}/{field}"));

        if let Some(predict) = step.predict.as_ref().filter(|_| is_whole("predict")) {
            if predict.options.len() < 2 {
                self.error(
                    &format!("{at}/predict/options"),
                    "a question needs at least two options",
                    None,
                );
            }
            if predict.answer >= predict.options.len() {
                let message =
                    format!("there is no option {} (they are counted from 0)", predict.answer);
                self.error(&format!("{at}/predict/answer"), message, None);
            }
            if predict.because.is_empty() && step.entry.is_none() {
                let hint = "say in a sentence why the answer is right".to_owned();
                self.warning(&format!("{at}/predict"), "the question is missing `because`", hint);
            }
        }

        let is_task = self.scenario.spec().assessment.is_some();
        let is_plain_goal =
            step.goal.as_ref().is_some_and(|goal| goal.within.is_none() && goal.always.is_none());
        let is_scored = is_plain_goal && step.predict.is_none() || self.is_exam_question(step);
        let lacks_task = !is_scored && is_whole("goal") && is_whole("predict");
        if is_task && (lacks_task || !step.hints.is_empty()) {
            self.error(
                at,
                "in an assessment a step has a goal, and no question, hints, `within` or `always`",
                "in an exam it may have a question in place of the goal".to_owned(),
            );
        }

        let Some(goal) = &step.goal else { return };
        if step.hints.len() != HINTS && !is_task && step.entry.is_none() && is_whole("hints") {
            let hint = "three: a nudge, a direction, the answer".to_owned();
            self.warning(
                at,
                format!(
                    "a step with a goal should have three hints, and this one has {}",
                    step.hints.len()
                ),
                hint,
            );
        }
        if let (Some(hold), Some(within)) = (goal.hold, goal.within)
            && hold > within
        {
            self.error(&format!("{at}/goal"), "it must hold for longer than the time limit", None);
        }
    }

    fn answers(&mut self) {
        let scenario = self.scenario;
        let spec = scenario.spec();
        let has_task = is_to_solve(scenario);
        if spec.solutions.is_empty() && has_task {
            self.error(
                "/spec/solutions",
                "there is no solution",
                format!("record one: `podlab record {}`", scenario.source),
            );
        }
        if spec.wrong.is_empty() && spec.assessment.is_none() && has_task {
            let hint = "add the most tempting one, with `detect` and `because`".to_owned();
            self.warning("/spec/wrong", "the lesson has no wrong answer to recognise", hint);
        }

        let solutions: Vec<&str> =
            spec.solutions.iter().map(|solution| solution.name.as_str()).collect();
        let wrong: Vec<&str> = spec.wrong.iter().map(|wrong| wrong.name.as_str()).collect();
        let load: Vec<&str> = spec.load.iter().map(|load| load.name.as_str()).collect();
        for (list, names) in [("solutions", solutions), ("wrong", wrong), ("load", load)] {
            for (index, name) in names.iter().enumerate() {
                if names[..index].contains(name) {
                    self.error(
                        &format!("/spec/{list}/{index}/name"),
                        format!("the name \"{name}\" is taken"),
                        None,
                    );
                }
            }
        }
    }

    fn files(&mut self) {
        let names = self.scenario.files().keys();
        let paths: Vec<_> = names.map(|name| (name, workstation::absolute_path(name))).collect();
        let files: SortedSet<&str> = paths
            .iter()
            .filter(|(name, _)| !name.ends_with('/'))
            .map(|(_, path)| &**path)
            .collect();

        for (name, path) in &paths {
            let pointer = format!("/spec/files/{}", pointer_step(name));
            let mut folders = path.match_indices('/').map(|(end, _)| &path[..end]);
            if let Some(file) = folders.find(|folder| files.contains(folder)) {
                self.error(&pointer, format!("{file} cannot be a file and a folder"), None);
            }
            if name.ends_with('/') && !self.scenario.files()[*name].is_empty() {
                let hint = format!("write `{name}: \"\"`, and its files as `{name}NAME`");
                self.error(&pointer, "a folder has no text", hint);
            }
        }
    }

    /// Builds the cluster to check pools, taints, images and targets of clients.
    fn cluster(&mut self) {
        if let Err(error) = self.scenario.boot(0) {
            use podlab_cluster::SpecError;
            let pointer = match &error {
                SpecError::ControlPlanes(_) => "/spec/cluster/controlPlanes",
                SpecError::Hall(_) => "/spec/cluster/hall",
                SpecError::Images(_) => "/spec/images",
                SpecError::Load { .. } => "/spec/load",
                _ => "/spec/cluster/nodes",
            };
            self.error(pointer, error.to_string(), None);
        }

        let known = self.machines();
        for (index, load) in self.scenario.spec().load.iter().enumerate() {
            if let Some(node) = load.node.as_ref().filter(|node| !known.contains(node)) {
                let message = format!("there is no machine \"{node}\"");
                self.error(
                    &format!("/spec/load/{index}/node"),
                    message,
                    finding::suggestion(node, &known),
                );
            }
        }
    }

    fn machines(&self) -> Vec<String> {
        let cluster = &self.scenario.spec().cluster;
        let added = crate::new_nodes::all(self.scenario.spec()).into_iter().map(|it| it.name);
        cluster.control_plane_names().chain(cluster.worker_names()).chain(added).collect()
    }
}

#[cfg(test)]
mod tests;
