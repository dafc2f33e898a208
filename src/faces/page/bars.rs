//! The bars of the page: the header, the task, and the key sheet.

use podlab_app::button::{Button, Key, WebCommand};
use podlab_app::command::Command;
use podlab_app::context::Medium;
use podlab_app::guidance::progress::Progress;
use podlab_app::guidance::task::{Next, Task};
use podlab_app::guidance::{assessment, tabs};
use podlab_app::keys::offer::{self, Group};
use podlab_app::keys::{footer, sheet};
use podlab_app::remark::Remark;
use podlab_app::state::time_command::TimeCommand;
use podlab_app::symbols::Meaning;
use podlab_app::tab::Tab;
use podlab_app::target::Seen;
use podlab_app::view_name::View;
use podlab_app::web::buttons::{press, way_on};
use podlab_app::{App, secrets};
use podlab_scenario::assessment::AssessmentKind;
use podlab_tui::widget::top_bar::Badges;
use schemars::JsonSchema;
use serde::Serialize;

use crate::editor;
use crate::views;

/// A lesson with more steps has no dash for each.
const DASHES_MAX: usize = 10;

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Header {
    steps: Option<Steps>,
    time_left: Option<String>,
    /// The user and the namespace that commands apply to, unless they are the usual ones.
    badges: Vec<String>,
    tabs: Vec<Button>,
    /// An exam has a tall shell.
    is_exam: bool,
    /// The reference in an exam, and a new start in a sandbox. Elsewhere they are only in the menu.
    tool: Option<Button>,
    /// Opens the editor.
    edit: Option<Button>,
    hint: Option<Button>,
    why: Option<Button>,
    fault: Option<Button>,
    /// For the menu.
    more: Vec<Button>,
    /// The views that have no tab.
    views: Vec<Button>,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, JsonSchema)]
struct Steps {
    done: usize,
    count: usize,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub(crate) struct TaskBar {
    label: String,
    title: String,
    /// The parts of the goal that hold. One may have no words.
    met: Vec<String>,
    next: Option<Remark>,
    button: Option<Button>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub(crate) struct KeyGroup {
    title: String,
    keys: Vec<Button>,
}

impl Header {
    pub(crate) fn of(app: &App, has_editor: bool) -> Option<Self> {
        let session = app.session()?;
        let lesson = session.lesson();
        let context = &app.context_for(Medium::Page);
        let has_cluster = tabs::is_offered(context, View::Topology, 2);

        let offered = tabs::offered(context, true);
        let current = tabs::current(context, &offered);
        let tabs = offered.iter().filter(|_| has_cluster).map(|tab| {
            let button = Button::new(context.text(tab.caption()), WebCommand::Tab { tab: *tab });
            button.main_if(current == Some(*tab))
        });
        let others = View::all().filter(|view| {
            let has_tab = match view {
                View::Lesson | View::Topology | View::About => true,
                View::Load => offered.contains(&Tab::Requests),
                View::Trace => offered.contains(&Tab::Messages),
                View::Events => offered.contains(&Tab::Events),
                _ => false,
            };
            has_cluster && !has_tab
        });
        let to_view = |view: View| {
            Button::new(context.text(view.caption()), WebCommand::View { word: view.word().into() })
        };

        let reference =
            Button::new(context.text("page-reference"), WebCommand::Reference { name: None });
        let start_over = WebCommand::StartOver { name: session.scenario().name().to_owned() };
        let can_start_over = app.class.is_none()
            && (lesson.is_sandbox() || app.lesson_list.get(session.scenario().name()).is_some());
        let start_over =
            can_start_over.then(|| Button::new(context.text("page-start-over"), start_over));
        let mut more = vec![reference.clone()];
        more.extend(press(context, "page-keys", Key::Keys));
        more.extend(start_over.clone());
        let is_exam = secrets::running_assessment(session) == Some(AssessmentKind::Exam);

        let Badges { user, namespace } = Badges::of(context, session);
        let Progress { shown, count } = Progress::of(context, lesson);
        let has_steps =
            lesson.assessment().is_none() && !lesson.is_sandbox() && count <= DASHES_MAX;
        let with_cluster = |button: Option<Button>| button.filter(|_| has_cluster);
        Some(Self {
            steps: has_steps.then(|| Steps { done: shown.min(count), count }),
            time_left: assessment::time_left(context, session),
            badges: user.into_iter().chain(namespace).collect(),
            tabs: tabs.collect(),
            is_exam,
            tool: if is_exam {
                Some(reference)
            } else {
                start_over.filter(|_| lesson.is_sandbox())
            },
            edit: editor::button(app).filter(|_| !has_editor),
            hint: press(context, "page-hint", Key::Hint)
                .filter(|_| lesson.scenario().pages().is_none()),
            why: with_cluster(press(context, "page-why", Key::Why)),
            fault: with_cluster(press(context, "fault-title", Key::Fault)),
            more,
            views: others.map(to_view).collect(),
        })
    }
}

impl TaskBar {
    /// An exam has its task in the story's pane, and a story in pages or a timeline has its buttons there.
    pub(crate) fn of(app: &App) -> Option<Self> {
        let context = &app.context_for(Medium::Page);
        let lesson = app.session()?.lesson();
        if lesson.assessment().is_some() || lesson.scenario().pages().is_some() || lesson.is_timed()
        {
            return None;
        }
        let task = Task::of(context, &Seen::default())?;

        let button = way_on(context, lesson);
        let next = match task.next {
            Next::Nothing => None,
            Next::Unmet(reason) => {
                Some((context.sentence("goal-not-yet", &[("reason", &reason)]), Meaning::Busy))
            }
            // The button says the same.
            Next::Advice(_, Meaning::Key, _) if button.is_some() => None,
            Next::Advice(..) if lesson.is_finished() && button.is_some() => None,
            Next::Advice(text, meaning, _) => Some((text, meaning)),
        };
        Some(Self {
            label: context.text(task.label),
            title: task.title,
            met: task.met,
            next: next
                .map(|(text, meaning)| Remark { text: text.replace(['`', '*'], ""), meaning }),
            button,
        })
    }
}

fn button(app: &App, key: offer::Key) -> Button {
    Button::new(app.locale.text(key.hint), WebCommand::Offered { name: key.name.clone() })
        .with_keys(key.name)
}

/// The page resizes its panes by dragging.
fn sheet_groups(app: &App) -> Option<Vec<Group>> {
    let is_open = app.active.is_some() && app.workspace.has_sheet();
    let mut groups = is_open.then(|| sheet::groups(&app.context_for(Medium::Page)))?;
    for group in &mut groups {
        group.keys.retain(|key| !matches!(key.command, Some(Command::Resize(_))));
    }
    Some(groups)
}

pub(crate) fn sheet(app: &App) -> Option<Vec<KeyGroup>> {
    let group = |group: Group| KeyGroup {
        title: group.title,
        keys: group.keys.into_iter().map(|key| button(app, key)).collect(),
    };
    Some(sheet_groups(app)?.into_iter().map(group).collect())
}

/// The keys of a screen beside the story. Those of the header and the time bar are left out.
fn own_keys(app: &App) -> Vec<offer::Key> {
    if !views::has_keys_beside(app) {
        return Vec::new();
    }
    let mut keys = footer::keys(&app.context_for(Medium::Page), None, &Seen::default());
    keys.retain(|key| {
        !matches!(key.command, None | Some(Command::Back | Command::Time(TimeCommand::TogglePause)))
    });
    keys
}

pub(crate) fn keys_beside(app: &App) -> Vec<Button> {
    own_keys(app).into_iter().map(|key| button(app, key)).collect()
}

/// What a key of the sheet, or else of the screen in front, does.
pub(crate) fn offered(app: &App, name: &str) -> Option<Command> {
    let keys = match sheet_groups(app) {
        Some(groups) => groups.into_iter().flat_map(|group| group.keys).collect(),
        None => own_keys(app),
    };
    keys.into_iter().find(|key| key.name == name)?.command
}
