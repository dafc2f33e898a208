//! Carries out a command. Each one has its arm here.

use std::sync::Arc;

use podlab_scenario::{LessonAction, learning_path};
use podlab_session::{Fault, Session};

use super::navigation::Purpose;
use super::{
    Outcome, actions, calls, class, experiment, file_fix, guide, lab, leaving, navigation, objects,
    pages, questions, rerun, saving, shell, time, typing, why,
};
use crate::class::ClassLink;
use crate::command::class::ClassCommand;
use crate::command::{Command, Departure, EditResult, Resize, Targets};
use crate::context::Context;
use crate::dashboard::prevent;
use crate::guidance::shortcut::Travel;
use crate::guidance::{availability, ending, selection};
use crate::lab::saving::experiment_in_focus;
use crate::menus::{self, languages, speeds};
use crate::model::App;
use crate::screen::editor::Editor;
use crate::screen::failures::FailureList;
use crate::screen::fault::FaultPalette;
use crate::screen::filter::Filter;
use crate::screen::hall::rack::RackScreen;
use crate::screen::hall::server::ServerScreen;
use crate::screen::help::{Help, KeySheet};
use crate::screen::namespaces::Namespaces;
use crate::screen::open::OpenScreen;
use crate::screen::tasks;
use crate::screen_name::{Focus, ScreenName};
use crate::state::active_session::ActiveSession;
use crate::state::command_line;
use crate::state::lab::{Lab, LabCommand, Saved};
use crate::state::terminals::Terminals;
use crate::state::time_command::TimeCommand;
use crate::symbols::Meaning;
use crate::view_name::View;
use crate::wording::fault_effect;

/// Offers a command to the screen in front, and else carries it out.
pub(super) fn execute(app: &mut App, command: Command) -> Outcome {
    if let Some(OpenScreen::Sheet(sheet)) =
        app.workspace.screen_mut(app.workspace.screens().len() - 1)
    {
        sheet.has_moved |= command.is_move() || matches!(command, Command::SelectItem(_));
        if matches!(command, Command::Back | Command::Close) {
            app.workspace.pop();
            return Ok(());
        }
        if !keeps_sheet(&command) {
            app.workspace.pop();
        }
    }

    match command {
        // A dialog would swallow these.
        Command::KeySheet | Command::Help if !app.workspace.contains(ScreenName::Help) => {
            carry_out(app, command)
        }
        Command::At(..) | Command::Then(_) => carry_out(app, command),
        _ => offer(app, app.workspace.top_depth(), command),
    }
}

/// The commands that are given several times in a row.
fn keeps_sheet(command: &Command) -> bool {
    match command {
        Command::Time(time) => !matches!(time, TimeCommand::Rewind | TimeCommand::Fork),
        Command::Resize(resize) => *resize != Resize::Enlarge,
        Command::At(_, command) => keeps_sheet(command),
        _ => {
            command.is_move()
                || matches!(
                    command,
                    Command::KeySheet
                        | Command::NextTab
                        | Command::PreviousEvent
                        | Command::NextEvent
                        | Command::ScrollTo(_)
                        | Command::SelectItem(_)
                        | Command::Then(_)
                        | Command::Handled
                )
        }
    }
}

fn offer(app: &mut App, depth: usize, command: Command) -> Outcome {
    // A click may have been on its way while its screen was closed.
    let Some(screen) = app.workspace.screen_mut(depth) else { return Ok(()) };
    if let Command::ScrollTo(top) = command {
        screen.scroll_to(top);
        return Ok(());
    }
    let is_overlay = screen.name().is_overlay();
    check(app, &command)?;

    // Text is for the shell, unless a field is open.
    if !is_overlay && matches!(command, Command::Key(_) | Command::Paste(_)) {
        return carry_out(app, command);
    }

    let (front, sight) = (app.workspace.front(), app.workspace.sight());
    let mut screen = app.workspace.lend(depth);
    let meant = screen.update(&command, &Context { front, sight, ..app.context() });
    *app.workspace.screen_mut(depth).expect("it was lent") = screen;

    match meant.is_empty() {
        true if is_overlay && matches!(command, Command::Key(_) | Command::Paste(_)) => Ok(()),
        true => carry_out(app, command),
        false => meant.into_iter().try_for_each(|command| carry_out(app, command)),
    }
}

fn check(app: &App, command: &Command) -> Outcome {
    let is_input = command.changes_cluster() || matches!(command, Command::Undo(_) | Command::Redo);
    let watching = app.class.as_ref().and_then(ClassLink::why_only_watching).filter(|_| is_input);
    match watching.or_else(|| availability::refusal(&app.context(), command)) {
        Some(id) => Err(app.locale.text(id)),
        None => Ok(()),
    }
}

#[expect(
    clippy::too_many_lines,
    reason = "in one match, a command without an arm does not compile"
)]
pub(super) fn carry_out(app: &mut App, command: Command) -> Outcome {
    check(app, &command)?;
    if command.changes_cluster() {
        if app.session().is_some_and(Session::is_in_the_past) {
            app.workspace.push(questions::where_to_act(app, command));
            return Ok(());
        }
        shell::keep_step(app);
    }

    match command {
        // Only a screen gives these a meaning.
        Command::Up
        | Command::Down
        | Command::Left
        | Command::Right
        | Command::PageUp
        | Command::PageDown
        | Command::Top
        | Command::Bottom
        | Command::WheelUp
        | Command::WheelDown
        | Command::ScrollTo(_)
        | Command::Select(_)
        | Command::Enter
        | Command::Cycle
        | Command::ShowPage(_)
        | Command::Filter
        | Command::FindNext
        | Command::Sort
        | Command::SortReverse
        | Command::Wide
        | Command::Follow
        | Command::Wrap
        | Command::AllNamespaces
        | Command::Mark
        | Command::Choose(_)
        | Command::OpenLab
        | Command::ListExperiments
        | Command::Sandbox
        | Command::NewSandbox
        | Command::Review
        | Command::SkipToTask
        | Command::StartOver
        | Command::SelectPath(_)
        | Command::Handled => {}
        // A front end that has such panes deals with these itself.
        Command::Resize(_) | Command::ScrollGuide { .. } | Command::SearchOutput => {}

        Command::At(depth, command) => offer(app, depth, *command)?,
        Command::ToFront(command) => execute(app, *command)?,
        Command::ToBehind(command) => offer(app, app.workspace.top_depth() - 1, *command)?,
        Command::Then(commands) => {
            commands.into_iter().try_for_each(|command| execute(app, command))?
        }

        // The workspace.
        Command::Back => carry_out(app, navigation::back(app))?,
        Command::Close => navigation::close(app),
        Command::CloseAbove(depth) => {
            app.workspace.truncate(depth + 1);
            navigation::return_focus(app);
        }
        Command::ReturnToStory => navigation::return_to_story(app),
        Command::Focus(focus) => navigation::set_focus(app, focus),
        Command::NextTab => navigation::next_tab(app)?,
        Command::ShowTab(tab) => navigation::show_tab(app, tab)?,
        Command::View(view) => navigation::show_view(app, view)?,
        Command::KeySheet if app.workspace.has_sheet() => {}
        Command::KeySheet => app.workspace.push(KeySheet::default()),
        Command::Help => app.workspace.push(Help { about: app.workspace.front() }),
        Command::Menu => navigation::open_menu(app, "", Purpose::Search),
        Command::Fault => navigation::open_menu(app, "", Purpose::Break),
        Command::Search(words) => navigation::open_menu(app, &words, Purpose::Search),
        Command::MenuAround(item) => app.workspace.push(FailureList::new(item, "")),
        Command::PickTarget(Targets { caption, words, selected }) => {
            app.workspace.push(FaultPalette::for_targets(caption, &words, selected));
        }
        Command::Choices(menu) => app.workspace.push(*menu),
        Command::Confirm(question) => app.workspace.push(*question),
        Command::OpenFilter(text) => app.workspace.push(Filter::new(&text)),
        Command::SendText(text) => send_text(app, app.workspace.top_depth() - 1, &text),
        Command::CloseWithText(text) => {
            app.workspace.pop();
            send_text(app, app.workspace.top_depth(), &text);
        }
        Command::SetText(depth, text) => {
            app.workspace
                .screen_mut(depth)
                .into_iter()
                .for_each(|screen| screen.receive_text(&text));
        }
        Command::Namespace => app.workspace.push(Namespaces::default()),
        Command::OpenRack(rack) => app.workspace.push(RackScreen::new(rack)),
        Command::OpenServer(server) => app.workspace.push(ServerScreen::new(server)),
        Command::Reference => navigation::open_reference(app, None),
        Command::OpenReference(name) => navigation::open_reference(app, name),
        Command::ShowMessage(text) => app.notifier.show(text, Meaning::Accent),
        Command::SetPath(name) => {
            app.lesson_list.path =
                learning_path::all().iter().find(|path| Some(path.name.as_str()) == name);
        }

        // The guide.
        Command::Continue => {
            let next = guide::go_on(app)?;
            carry_out(app, next)?;
        }
        Command::Answer(place) => carry_out(app, guide::answer(&app.context(), place)?)?,
        Command::Hint => {
            navigation::return_to_story(app);
            app.in_session(|active| active.session.perform(LessonAction::Hint));
        }
        Command::Solution if app.refuses_input() => {}
        Command::Solution => {
            navigation::return_to_story(app);
            guide::solution(app);
        }
        Command::NextLesson => {
            if let Some(next) = ending::next_lesson(&app.context()) {
                carry_out(app, menus::open_next(next, &app.locale))?;
            }
        }
        Command::Flag => guide::flag(app),
        Command::HandIn => carry_out(app, questions::hand_in(app))?,
        Command::GoToHost => {
            if let Some(step) = app.active.as_ref().and_then(tasks::way_to_host) {
                carry_out(app, step)?;
            }
        }
        Command::SelectTask(task) => app.in_session(|active| active.task = task),
        Command::Lesson(action) => app.in_session(|active| active.session.perform(action)),
        Command::LeaveStep(action) => guide::leave_step(app, action),
        Command::Summary(choice) => app.in_session(|active| choice.take(active)),
        Command::Page(command) => pages::execute(app, command),

        // The selected object.
        Command::SelectItem(item) => actions::select_item(app, item),
        Command::SelectObject(key) => actions::select(app, &key),
        Command::ClearSelection => app.in_session(|active| active.view.dashboard.selection = None),
        Command::ItemMenu => {
            if let Some(item) = selection::current(&app.context()) {
                app.workspace.push(menus::of_item(&app.context(), &item));
            }
        }
        Command::OpenInspector => objects::open_inspector(app)?,
        Command::Explain(subject) => why::open(app, subject),
        Command::Why
        | Command::Describe
        | Command::Yaml
        | Command::Logs
        | Command::PreviousLogs
        | Command::Edit
        | Command::Delete
        | Command::Shell
        | Command::OwnerTree
        | Command::Decision
        | Command::Processes
        | Command::Termination
        | Command::Route => carry_out(app, objects::aim(app, command)?)?,
        Command::OnObject(key, command) => objects::execute(app, key, &command)?,

        // Breaking and repairing.
        Command::Numbered(number) => actions::numbered(app, number)?,
        Command::Scale { is_up } => actions::scale(app, is_up)?,
        Command::Inject(failure) => actions::inject(app, &failure)?,
        Command::InjectFault(fault) => inject_fault(app, fault)?,
        Command::Add(addition) => actions::add(app, addition)?,
        Command::Repair => actions::repair(app)?,
        Command::Fix if file_fix::is_only_fix(app) => file_fix::ask(app)?,
        Command::Fix => actions::fix(app)?,
        Command::Survive => {
            actions::survive(app)?;
            navigation::show_view(app, View::Survival)?;
        }
        Command::FixFile => file_fix::ask(app)?,
        Command::ApplyFileFix(fix) => file_fix::apply(app, &fix.0)?,
        Command::SwitchCall { caller, service } => {
            let next = calls::switch(app, &caller, &service)?;
            carry_out(app, next)?;
        }
        Command::RunWithCalls { scenario, message } => calls::run(app, &scenario.0, message)?,
        Command::Protect { index, value } => actions::protect(app, index, value)?,
        Command::RunAgain if lab_of(app).is_some_and(|lab| experiment_in_focus(lab).is_some()) => {
            experiment::run_again(app)?
        }
        Command::RunAgain => lab::execute(app, LabCommand::RunAgain)?,
        Command::Lab(command @ LabCommand::Board(_)) => {
            lab::execute(app, command)?;
            lab::show_challenge(app);
        }
        Command::Lab(command) => lab::execute(app, command)?,

        // Time.
        Command::Time(command) => time::change(app, &command),
        Command::Speeds => {
            if let Some(session) = app.session() {
                app.workspace.push(speeds::menu(&app.context(), session));
            }
        }
        Command::Undo(reach) => time::travel(app, Travel::Undo(reach))?,
        Command::Redo => time::travel(app, Travel::Redo)?,
        Command::PreviousEvent => time::to_previous_event(app)?,
        Command::NextEvent => time::to_next_event(app)?,
        Command::ShowRow(index) => time::to_row(app, index),
        Command::ToggleFasterWaits => time::toggle_faster_waits(app),

        // The shell.
        Command::Key(key) => {
            typing::key(app, &key).into_iter().try_for_each(|command| execute(app, command))?
        }
        Command::Paste(text) => typing::paste(app, &text),
        Command::Interrupt => {
            typing::interrupt(app).into_iter().try_for_each(|command| carry_out(app, command))?
        }
        Command::NewTerminal => {
            app.in_session(|active| active.session.look_at_present());
            shell::open(app);
            shell::use_tab(app, app.active.as_ref().and_then(Terminals::unused_tab));
        }
        Command::NextTerminal => app.in_session(|active| {
            let later = active.tabs().find(|(number, _)| *number > active.tab());
            active.view.shell.chosen = later.map_or(0, |(number, _)| number);
        }),
        Command::SelectTerminal(number) => {
            app.in_session(|active| active.view.shell.chosen = number)
        }
        Command::WholeScreen => {
            shell::open(app);
            app.in_session(|active| active.view.shell.has_whole_screen ^= true);
        }
        Command::TypeInShell(text) => _ = shell::type_text(app, &text),
        Command::RunInShell(line) => shell::run(app, &line),
        Command::Kubectl(line) => {
            shell::run(app, &format!("kubectl {}", command_line::without_kubectl(&line)))
        }
        Command::OfferLine { line, node, runs: true } => {
            shell::run_from_story(app, &line, node.as_deref())
        }
        Command::OfferLine { line, node, runs: false } => shell::offer(app, &line, node.as_deref()),
        Command::CopyFile(text) => pages::copy_file(app, &text),
        Command::ExitShell => shell::exit(app),
        Command::OwnShell => app.shell_requested = app.active.is_some(),
        Command::Serve => app.serve(),

        // Files.
        Command::SaveWork => {
            let is_unchanged = lab_of(app).is_some_and(|lab| {
                lab.programme().is_some() && lab.live.actions().next().is_none()
            });
            save(app, if is_unchanged { Saved::Experiment } else { Saved::Steps })?;
        }
        Command::SaveRun => save(app, Saved::Experiment)?,
        Command::SaveReport => save(app, Saved::Report)?,
        Command::EditExperiment => experiment::edit(app),
        Command::RunExperiment => experiment::run_again(app)?,
        Command::RestoreEdits => experiment::restore_edits(app),
        Command::EditOutside { file, text } => app.workspace.push(Editor::new(file, &text)),
        Command::FinishEdit(edited) => finish_edit(app, edited),
        Command::Consent(option) => app.computer.choose(option),
        Command::RunSavedFile(session) => rerun::run(app, Arc::unwrap_or_clone(session.0)),

        // Sessions.
        Command::Play(scenario) => leaving::request(app, Departure::Play(scenario)),
        Command::Begin(scenario) => leaving::request(app, Departure::Begin(scenario)),
        Command::StartExam(scenario) => app.begin(scenario.0),
        Command::Resume(lesson) => leaving::request(app, Departure::Resume(lesson)),
        Command::Visit(name) => carry_out(app, Command::play(app.lesson_list.find(&name)?))?,
        Command::OpenLesson => {
            let name = prevent::lesson(&app.context()).map(str::to_owned);
            let name = name.ok_or_else(|| app.locale.text("said-no-related-lesson"))?;
            carry_out(app, Command::Visit(name))?;
        }
        Command::Restart => leaving::request(app, Departure::Restart),
        Command::GoHome => leaving::request(app, Departure::Home),
        Command::Quit => leaving::request(app, Departure::Quit),
        Command::AskToLeave => carry_out(app, questions::leave_or_quit(app))?,
        Command::ConfirmQuit => carry_out(app, questions::confirm_quit(app))?,
        Command::SaveAndLeave(departure) => leaving::save_and_leave(app, departure),
        Command::LeaveUnsaved(departure) => leaving::leave(app, departure),
        Command::Language => app.workspace.push(languages::menu(&app.locale)),
        Command::NextLanguage => app.choose_language(app.locale.next_language()),
        Command::SetLanguage(language) => app.choose_language(language),
        Command::Class(ClassCommand::Menu) if app.workspace.front().is_menu() => {
            navigation::close(app)
        }
        Command::Class(command) => class::execute(app, command),
    }
    Ok(())
}

fn lab_of(app: &App) -> Option<&Lab> {
    app.active.as_ref().map(|active| &active.view.lab)
}

/// A search over the shell has no screen behind it.
fn send_text(app: &mut App, depth: usize, text: &str) {
    if app.workspace.focus() == Focus::Cluster
        && let Some(screen) = app.workspace.screen_mut(depth)
    {
        screen.receive_text(text);
    }
}

fn save(app: &mut App, what: Saved) -> Outcome {
    let text = saving::save(app, what)?;
    app.notifier.show(text, Meaning::Good);
    Ok(())
}

fn inject_fault(app: &mut App, fault: Fault) -> Outcome {
    app.workspace.remove(ScreenName::Failures);
    let Some(ActiveSession { session, .. }) = &mut app.active else { return Ok(()) };
    let (text, meaning) = fault_effect::injected(&app.locale, &fault);

    session
        .cluster()
        .preview(&fault)
        .and_then(|_| session.fault(fault))
        .map_err(|error| error.to_string())?;
    app.notifier.show(text, meaning);
    Ok(())
}

fn finish_edit(app: &mut App, edited: EditResult) {
    app.workspace.remove(ScreenName::Editor);
    let Some(ActiveSession { session, .. }) = &mut app.active else { return };

    if let Some(text) = edited.text {
        session.save_on_workstation(&edited.file, &text);
        let message = format!("{} {}", app.locale.text("said-written"), edited.file);
        app.notifier.show(message, Meaning::Good);
    }
}
