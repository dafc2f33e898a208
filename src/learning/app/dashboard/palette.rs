//! Everything that `/` finds: the failures of the selected object, then all other failures and
//! faults, the views, and the commands of the session.

use podlab_cluster::Fault;
use podlab_engine::Sort;
use podlab_model::Kind;
use podlab_scenario::catalog;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::failure::{self, Failure, Group, Target};

use super::scene::{Role, Scene};
use super::{Command, actions, panel};
use crate::action::{Action, View};
use crate::context::Context;
use crate::lab::{assumptions, draft, overview, words};
use crate::pane::fault_options::{self, FaultRow};

pub struct Entry {
    /// What it is listed under.
    pub heading: String,
    pub label: String,
    pub choice: Choice,
}

pub enum Choice {
    Action(Action),
    Fault(Fault),
    /// Choose among the targets of the fault with this caption.
    Targets(&'static str),
    Restart,
    /// Open the scenario with this name.
    Visit(&'static str),
}

impl Entry {
    /// The name of the failure that it injects.
    #[must_use]
    pub fn failure(&self) -> Option<&str> {
        let Choice::Action(Action::Dashboard(Command::Inject { failure, .. })) = &self.choice
        else {
            return None;
        };
        Some(failure)
    }
}

#[must_use]
pub fn entries(scene: &Scene<'_>) -> Vec<Entry> {
    let mut entries = failures(scene);
    entries.extend(faults(scene));
    entries.extend(views().chain([View::Route, View::Users]).map(|view| Entry {
        heading: scene.context.text("help-views"),
        label: view_label(&scene.context, view),
        choice: Choice::Action(Action::View(view)),
    }));
    entries.extend(commands(scene));
    entries
}

/// The views that the More tab lists. None of them changes the cluster when enter is pressed.
pub fn views() -> impl Iterator<Item = View> {
    let is_listed = |view: &View| {
        !matches!(view, View::Lesson | View::Topology | View::Events | View::Route | View::Users)
    };
    View::all().filter(is_listed)
}

#[must_use]
pub fn view_label(context: &Context<'_>, view: View) -> String {
    match view {
        View::Table(kind) => format!("{}s", kind.name()),
        _ => context.text(view.caption()),
    }
}

/// What the scenario says about itself, and what podlab has assumed about it, in Markdown.
#[must_use]
pub fn about(scene: &Scene<'_>) -> String {
    let (context, scenario) = (&scene.context, scene.active.session.scenario());
    let spec = scenario.spec();
    let texts = [&spec.summary].into_iter().chain(spec.steps.iter().map(|step| &step.say));
    let mut paragraphs = Vec::from_iter(texts.map(|text| context.read(text).to_owned()));
    if is_stepless(scenario) {
        paragraphs.extend(overview::sentences(context.locale, scenario, scene.cluster));
        paragraphs.extend(assumptions::sentences(context.locale, scene.cluster));
    }
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs.dedup();
    paragraphs.join("\n\n")
}

fn failures(scene: &Scene<'_>) -> Vec<Entry> {
    let locale = scene.context.locale;
    let role = scene.selected.as_ref().map_or(Role::Other, |key| scene.role(key));
    let number =
        |failure: &Failure| actions::failures_of(role).position(|name| name == failure.name);
    let is_own = |failure: &Failure| number(failure).is_some() || applies_to(failure, role);

    let mut all = failure::all(scene.active.session.scenario());
    all.stable_sort_by_key(|failure| {
        (!is_own(failure), number(failure).unwrap_or(usize::MAX), failure.group)
    });

    let entry = |failure: &Failure| {
        let selected = scene.selected.as_ref().filter(|_| is_own(failure));
        let owner = selected.filter(|key| key.kind == Kind::Pod && number(failure).is_none());
        let target = owner.and_then(|key| scene.workload(key)).map(|it| &it.id.0).or(selected);
        let command =
            Command::Inject { failure: failure.name.clone(), is_aimed: selected.is_some() };
        Entry {
            heading: target.map_or_else(|| words::group(locale, failure.group), panel::name),
            label: words::title(locale, failure).to_owned(),
            choice: Choice::Action(Action::Dashboard(command)),
        }
    };
    all.into_iter().map(entry).collect()
}

fn applies_to(failure: &Failure, role: Role) -> bool {
    match role {
        Role::Pod | Role::Workload => {
            failure.target == Target::Workload && failure.group == Group::Pods
        }
        Role::Service => failure.target == Target::Service,
        Role::Claim => failure.target == Target::Claim,
        Role::Master => failure.target == Target::Master,
        Role::Node => failure.target == Target::Node,
        Role::Quota => failure.group == Group::Quotas,
        Role::Other => false,
    }
}

/// The single faults that no failure covers, and the repairs that are needed.
fn faults(scene: &Scene<'_>) -> Vec<Entry> {
    let selected = scene.selected.as_ref().map(|key| &*key.name);
    let history = fault_options::history(scene.cluster);
    let mut options = fault_options::matching(&scene.context, "", selected);
    options.retain(|option| match option.is_repair {
        true => fault_options::is_needed(&option.fault, &history),
        false => !has_failure(&option.fault),
    });

    let entry = |row: FaultRow| {
        let (caption, is_repair) = (row.caption(), row.first.is_repair);
        let (target, choice) = if row.others.is_empty() {
            (row.first.target, Choice::Fault(row.first.fault))
        } else {
            (scene.context.symbols.ellipsis().to_owned(), Choice::Targets(caption))
        };
        Entry {
            heading: scene.context.text(if is_repair {
                "dashboard-palette-repairs"
            } else {
                "dashboard-palette-faults"
            }),
            label: format!("{} {target}", scene.context.text(caption)),
            choice,
        }
    };
    FaultRow::of(options).into_iter().map(entry).collect()
}

/// Whether a named failure does the same.
fn has_failure(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::NodeDown { .. }
            | Fault::Partition { .. }
            | Fault::KillContainer { .. }
            | Fault::DeletePod { .. }
            | Fault::FillDisk { .. }
            | Fault::FillEtcd
            | Fault::AgeCertificates { .. }
            | Fault::SlowDisk { .. }
            | Fault::LossyNetwork { .. }
            | Fault::RegistryDown { .. }
    )
}

fn commands(scene: &Scene<'_>) -> Vec<Entry> {
    let lab = &scene.active.view.lab;
    let has_run = lab.follower.runs().last_plan().is_some() || lab.programme().is_some();
    let lesson = crate::lab::account::lesson(&scene.context, scene.active);
    let is_in_lab = scene.active.session.scenario().name() == catalog::LAB;
    let can_leave = scene.context.class.is_none() && !scene.active.view.is_only_lesson;
    let all = [
        ("dashboard-palette-speed", Choice::Action(Action::Speeds), true),
        ("dashboard-palette-save", Choice::Action(Action::Dashboard(Command::Save)), true),
        ("dashboard-palette-report", Choice::Action(Action::SaveReport), has_run),
        ("dashboard-palette-again", Choice::Action(Action::RunAgain), has_run),
        (
            "dashboard-palette-edit",
            Choice::Action(Action::EditExperiment),
            draft::is_editable(&scene.context),
        ),
        ("dashboard-palette-lesson", Choice::Action(Action::OpenLesson), lesson.is_some()),
        ("board-home", Choice::Visit(catalog::HARDEN), is_in_lab && can_leave),
        ("dashboard-palette-reference", Choice::Action(Action::Reference), true),
        ("dashboard-palette-language", Choice::Action(Action::Language), true),
        ("dashboard-palette-restart", Choice::Restart, true),
    ];

    let heading = scene.context.text("dashboard-palette-session");
    let offered = all.into_iter().filter(|(.., is_offered)| *is_offered);
    offered
        .map(|(id, choice, _)| Entry {
            heading: heading.clone(),
            label: scene.context.text(id),
            choice,
        })
        .collect()
}
