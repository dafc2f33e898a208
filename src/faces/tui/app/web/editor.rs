//! Opens, checks, saves and runs the file in the web app's editor.

use std::sync::Arc;

use podlab_app::lab::draft;
use podlab_app::screen_name::ScreenName;
use podlab_app::web::command::{Button, Command, EditorAction};
use podlab_app::web::editor::{self, Editor, Problem, Usage};
use podlab_engine::SimDuration;
use podlab_scenario::Scenario;
use podlab_session::{Input, Session, quoted};

use crate::app::experiment;
use crate::app::ui::Ui;

/// The editor stays open through new runs of the scenario for which it was opened.
pub(in crate::app) struct OpenEditor {
    shown: Editor,
    scenario: Arc<Scenario>,
}

/// An exam has only the editors of its terminal, as a real one does.
fn session_with_editor(ui: &Ui) -> Option<&Session> {
    ui.session().filter(|session| session.lesson().assessment().is_none())
}

fn edits_experiment(ui: &Ui) -> bool {
    draft::is_editable(&ui.context(ScreenName::Account))
}

/// The button in the header, if there is something to edit.
pub(super) fn button(ui: &Ui) -> Option<Button> {
    let session = session_with_editor(ui).filter(|_| ui.editor.is_none())?;
    let label = if edits_experiment(ui) { "page-edit" } else { "page-files" };
    let command = Command::Editor { action: EditorAction::Open { file: None } };
    (edits_experiment(ui) || !editor::files(session).is_empty())
        .then(|| Button::new(ui.locale.text(label), command))
}

/// Returns a command line that has to be run in the shell.
pub(super) fn execute(ui: &mut Ui, action: EditorAction) -> Option<String> {
    session_with_editor(ui)?;
    match action {
        EditorAction::Open { file } => open(ui, file),
        EditorAction::Check { file, text } => drop(check(ui, &file, &text)),
        EditorAction::Save { file, text } => drop(save(ui, &file, &text)),
        EditorAction::Run { file, text } => match save(ui, &file, &text)? {
            Usage::Run => run_experiment(ui),
            Usage::Apply => return Some(format!("kubectl apply -f ~/{}", quoted(&file))),
            Usage::Save => {}
        },
        EditorAction::Close => ui.editor = None,
    }
    None
}

pub(in crate::app) fn open(ui: &mut Ui, file: Option<String>) {
    let is_experiment = file.is_none() && edits_experiment(ui);
    let Some((active, origin)) = ui.active.as_mut().zip(ui.origin.as_ref()) else { return };
    let session = &mut active.session;
    session.look_at_present();
    if is_experiment && editor::read(session, draft::FILE).is_none() {
        write(session, draft::FILE, &draft::text(session));
    }

    // A lesson's step mostly names the file that it is about.
    let files = editor::files(session);
    let step = session.scenario().spec().steps.get(session.lesson().shown());
    let story = step.map_or("", |step| step.say.get(ui.locale.language()));
    let likeliest = files.iter().find(|name| story.contains(name.as_str())).or(files.first());
    let file = file.or(is_experiment.then(|| draft::FILE.to_owned())).or(likeliest.cloned());
    let Some((text, file)) = file.and_then(|file| Some((editor::read(session, &file)?, file)))
    else {
        return;
    };

    let usage = Usage::of(session, &file, &text);
    let problems = Problem::all_in(&file, &text, usage);
    let shown = Editor { file, files, text, problems, usage };
    ui.editor = Some(OpenEditor { shown, scenario: Arc::clone(&origin.opened) });
}

/// `None` if the editor no longer shows that file.
fn check(ui: &mut Ui, file: &str, text: &str) -> Option<Usage> {
    let usage = Usage::of(ui.session()?, file, text);
    let shown = &mut ui.editor.as_mut().filter(|open| open.shown.file == file)?.shown;
    (shown.usage, shown.problems) = (usage, Problem::all_in(file, text, usage));
    Some(usage)
}

fn save(ui: &mut Ui, file: &str, text: &str) -> Option<Usage> {
    let session = ui.session_mut()?;
    session.look_at_present();
    if editor::read(session, file).is_none_or(|saved| saved != text) {
        write(session, file, text);
    }

    let usage = check(ui, file, text)?;
    text.clone_into(&mut ui.editor.as_mut()?.shown.text);
    Some(usage)
}

fn write(session: &mut Session, file: &str, text: &str) {
    session.submit(Input::WriteFile { name: file.to_owned(), bytes: text.into() });
    // Time may be paused, and the file has to be there for the next command.
    session.run_for(SimDuration::from_micros(1));
}

fn run_experiment(ui: &mut Ui) {
    experiment::run_again(ui);

    let mistake = ui.active.as_ref().and_then(|active| active.view().lab.draft.mistake.as_ref());
    if let Some((mistake, open)) = mistake.zip(ui.editor.as_mut())
        && !open.shown.problems.iter().any(|problem| problem.is_error)
    {
        open.shown.problems.insert(0, Problem::of_mistake(mistake));
    }
}

/// Follows what the shell does to the files, and closes the editor with its scenario.
pub(super) fn refresh(ui: &mut Ui) {
    let opened = ui.origin.as_ref().filter(|_| ui.active.is_some()).map(|origin| &origin.opened);
    ui.editor.take_if(|open| opened.is_none_or(|scenario| !Arc::ptr_eq(scenario, &open.scenario)));

    let present = ui
        .active
        .as_ref()
        .map(|active| &active.session)
        .filter(|session| !session.is_in_the_past());
    let Some((session, open)) = present.zip(ui.editor.as_mut()) else { return };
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

pub(super) fn part(ui: &Ui) -> Option<Editor> {
    Some(ui.editor.as_ref()?.shown.clone())
}
