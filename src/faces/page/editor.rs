//! Opens, checks, saves and runs the file in the web app's editor.

use std::sync::Arc;

use podlab_app::App;
use podlab_app::button::{Button, EditorAction, WebCommand};
use podlab_app::command::Command;
use podlab_app::context::Medium;
use podlab_app::guidance::availability;
use podlab_app::state::lab::draft;
use podlab_app::web::editor::{self, Editor, Problem, Usage};
use podlab_engine::SimDuration;
use podlab_scenario::Scenario;
use podlab_session::{Input, Session, quoted};

/// The editor stays open through new runs of the scenario for which it was opened.
pub(crate) struct OpenEditor {
    shown: Editor,
    scenario: Arc<Scenario>,
}

/// An exam has only the editors of its terminal, as a real one does.
fn session_with_editor(app: &App) -> Option<&Session> {
    app.session().filter(|session| session.lesson().assessment().is_none())
}

fn edits_experiment(app: &App) -> bool {
    availability::is_editable(&app.context_for(Medium::Page))
}

/// The button in the header, if there is something to edit.
pub(crate) fn button(app: &App) -> Option<Button> {
    let session = session_with_editor(app)?;
    let label = if edits_experiment(app) { "page-edit" } else { "page-files" };
    let command = WebCommand::Editor { action: EditorAction::Open { file: None } };
    (edits_experiment(app) || !editor::files(session).is_empty())
        .then(|| Button::new(app.locale.text(label), command))
}

/// Returns a command line that has to be run in the shell.
pub(crate) fn execute(
    app: &mut App,
    slot: &mut Option<OpenEditor>,
    action: EditorAction,
) -> Option<String> {
    session_with_editor(app)?;
    match action {
        EditorAction::Open { file } => open(app, slot, file),
        EditorAction::Check { file, text } => drop(check(app, slot, &file, &text)),
        EditorAction::Save { file, text } => drop(save(app, slot, &file, &text)),
        EditorAction::Run { file, text } => match save(app, slot, &file, &text)? {
            Usage::Run => run_experiment(app, slot),
            Usage::Apply => return Some(format!("kubectl apply -f ~/{}", quoted(&file))),
            Usage::Save => {}
        },
        EditorAction::Close => *slot = None,
    }
    None
}

pub(crate) fn open(app: &mut App, slot: &mut Option<OpenEditor>, file: Option<String>) {
    let is_experiment = file.is_none() && edits_experiment(app);
    let Some((active, origin)) = app.active.as_mut().zip(app.origin.as_ref()) else { return };
    let session = &mut active.session;
    session.look_at_present();
    if is_experiment && editor::read(session, draft::FILE).is_none() {
        write(session, draft::FILE, &draft::text(session));
    }

    // A lesson's step mostly names the file that it is about.
    let files = editor::files(session);
    let step = session.scenario().spec().steps.get(session.lesson().shown());
    let story = step.map_or("", |step| step.say.get(app.locale.language()));
    let likeliest = files.iter().find(|name| story.contains(name.as_str())).or(files.first());
    let file = file.or(is_experiment.then(|| draft::FILE.to_owned())).or(likeliest.cloned());
    let Some((text, file)) = file.and_then(|file| Some((editor::read(session, &file)?, file)))
    else {
        return;
    };

    let usage = Usage::of(session, &file, &text);
    let problems = Problem::all_in(&file, &text, usage);
    let shown = Editor { file, files, text, problems, usage };
    *slot = Some(OpenEditor { shown, scenario: Arc::clone(&origin.opened) });
}

/// `None` if the editor no longer shows that file.
fn check(app: &mut App, slot: &mut Option<OpenEditor>, file: &str, text: &str) -> Option<Usage> {
    let usage = Usage::of(app.session()?, file, text);
    let shown = &mut slot.as_mut().filter(|open| open.shown.file == file)?.shown;
    (shown.usage, shown.problems) = (usage, Problem::all_in(file, text, usage));
    Some(usage)
}

fn save(app: &mut App, slot: &mut Option<OpenEditor>, file: &str, text: &str) -> Option<Usage> {
    let session = app.session_mut()?;
    session.look_at_present();
    if editor::read(session, file).is_none_or(|saved| saved != text) {
        write(session, file, text);
    }

    let usage = check(app, slot, file, text)?;
    if file == draft::FILE {
        // It is about a text that is gone.
        app.in_session(|active| active.view_mut().lab.draft.mistake = None);
    }
    text.clone_into(&mut slot.as_mut()?.shown.text);
    Some(usage)
}

fn write(session: &mut Session, file: &str, text: &str) {
    session.submit(Input::WriteFile { name: file.to_owned(), bytes: text.into() });
    // Time may be paused, and the file has to be there for the next command.
    session.run_for(SimDuration::from_micros(1));
}

fn run_experiment(app: &mut App, slot: &mut Option<OpenEditor>) {
    app.update(Command::RunExperiment);
    // The editor shows the mistake in its line.
    app.notifier.dismiss();

    let mistake = app.active.as_ref().and_then(|active| active.view().lab.draft.mistake.as_ref());
    if let Some((mistake, open)) = mistake.zip(slot.as_mut())
        && !open.shown.problems.iter().any(|problem| problem.is_error)
    {
        open.shown.problems.insert(0, Problem::of_mistake(mistake));
    }
}

/// Follows what the shell does to the files, and closes the editor with its scenario.
pub(crate) fn refresh(app: &mut App, slot: &mut Option<OpenEditor>) {
    let opened = app.origin.as_ref().filter(|_| app.active.is_some()).map(|origin| &origin.opened);
    slot.take_if(|open| opened.is_none_or(|scenario| !Arc::ptr_eq(scenario, &open.scenario)));

    let present = app
        .active
        .as_ref()
        .map(|active| &active.session)
        .filter(|session| !session.is_in_the_past());
    let Some((session, open)) = present.zip(slot.as_mut()) else { return };
    let shown = &mut open.shown;
    shown.files = editor::files(session);
    // A file that was deleted stays open, and saving brings it back.
    if !shown.files.contains(&shown.file) {
        shown.files.push(shown.file.clone());
    }

    if let Some(text) = editor::read(session, &shown.file).filter(|text| *text != shown.text) {
        shown.usage = Usage::of(session, &shown.file, &text);
        shown.problems = Problem::all_in(&shown.file, &text, shown.usage);
        shown.text = text;
    }
}

impl OpenEditor {
    pub(crate) fn part(&self) -> Editor {
        self.shown.clone()
    }
}
