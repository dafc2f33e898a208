//! The commands of the plain mode. Every other line goes to the shell of the workstation.

use podlab_app::action::{ClassCommand, View};
use podlab_app::class::ClassLink;
use podlab_app::guidance::{question, shortcut, summary};
use podlab_app::lab::list::search_in_line;
use podlab_app::pane::fault_options;
use podlab_app::plain::block::{Block, from_markdown};
use podlab_app::plain::pages::{self, Numbered};
use podlab_app::screen_name::ScreenName;
use podlab_app::why::{Reader, Situation};
use podlab_app::wording::fault_effect;
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::pages::document::Marker;
use podlab_scenario::words::Word;
use podlab_scenario::{Command, LessonAction};
use podlab_session::Session;

use super::PlainMode;
use super::exam::Exam;
use super::programme;
use super::shell::{self, Shell};
use super::words::refusal;
use crate::app::{App, computer, lab};
use crate::capture::picture;
use crate::capture::screenshot::{Keys, run_keys};
use crate::screen::ui_command::{TimeCommand, UiCommand};
use crate::widget::shared_screen;

/// The longest `wait`. No input is read meanwhile.
const WAIT_MAX: SimDuration = SimDuration::from_secs(600);
/// The size of the screen that `keys` prints.
const SCREEN_SIZE: (u16, u16) = (80, 24);

impl PlainMode {
    /// Executes a line; returns its answer and whatever else is new.
    pub fn enter(&mut self, app: &mut App, line: &str) -> Vec<Block> {
        // If the user's editor has just been closed, the line must not go to the workstation's.
        self.shell.follow_editor(app);

        if computer::answer_with_line(app, line) {
            return self.poll(app);
        }
        computer::look_now(&mut app.ui);

        // In a here-document, blanks count.
        let typed = line;
        let meant = meaning_of_keys(line.trim());
        let line = meant.as_deref().unwrap_or(line.trim());
        let (word, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));

        let is_continued = app.ui.active.as_ref().is_some_and(shell::takes_line);
        // With an operator, podlab's words are programs like any other.
        let is_compound = word != "keys" && line.contains(['|', ';', '&', '<', '>', '$', '`']);

        let was_on_screen = std::mem::replace(&mut self.is_on_screen, word == "keys");
        let stays_on_screen = was_on_screen && self.is_on_screen;
        // Every line starts from the lesson, except that `keys` goes on where `keys` has left off.
        if app.ui.active.is_some() && !stays_on_screen {
            app.ui.show(View::Lesson);
        }

        let mut blocks = Vec::new();
        match (word, rest.trim()) {
            ("stop", "") if let Some(active) = &mut app.ui.active => {
                self.shell.interrupt(active);
            }
            _ if let Some(travel) = shortcut::Travel::of_line(line)
                && app
                    .ui
                    .active
                    .as_ref()
                    .is_some_and(|it| !is_continued || shell::is_at_login(it)) =>
            {
                app.ui.execute(UiCommand::Travel(travel));
                self.shell.drop_queue();
            }
            ("eof", "") if is_continued && let Some(active) = &mut app.ui.active => {
                Shell::end_input(active)
            }
            // At the prompt of a node, a number still means a command of the page.
            (number, "")
                if app.ui.active.as_ref().is_some_and(shell::is_at_login)
                    && let Some(chosen) =
                        pages::choose(&app.ui.context(ScreenName::Lesson), number) =>
            {
                blocks = self.follow_page(app, chosen)
            }
            _ if is_continued || is_compound && app.ui.active.is_some() => {
                blocks.extend(self.run_in_shell(app, typed).map(Block::Text))
            }
            ("", _) => {}
            ("help" | "?", "") => blocks = help(app),
            ("quit", "") => app.ui.execute(UiCommand::Quit),
            ("home" | "language", "") => {
                app.ui.execute(if word == "home" {
                    UiCommand::Leave
                } else {
                    UiCommand::NextLanguage
                });
                // Everything is printed anew, in the new language or at home.
                self.place = None;
            }
            ("hand", "") if app.ui.class.is_some() => {
                app.ui.execute(UiCommand::Class(ClassCommand::ToggleHand))
            }
            ("claim", "") if app.ui.class.is_some() => {
                app.ui.execute(UiCommand::Class(ClassCommand::Claim))
            }
            ("look", "") if let Some(seat) = app.ui.class.as_ref().and_then(ClassLink::seat) => {
                blocks.extend(seat.shared_screen().map(shared_screen::plain_text).map(Block::Code))
            }
            ("lessons", choice) if let Some(answer) = programme::command(app, choice) => {
                blocks = answer
            }
            ("keys", keys) if app.ui.class.is_some() => blocks.push(press_keys(app, keys)),
            // A seat that waits for its lesson has only the screen that says so.
            _ if app.ui.active.is_none() && app.ui.class.is_some() => {
                blocks.push(press_keys(app, ""))
            }
            _ if app.ui.active.is_none() => match app.ui.lesson_list.find(line) {
                // An attempt holds its own scenario, so it can be continued without the file.
                Err(_) if app.ui.lesson_list.unfinished(line).is_some() => {
                    app.ui.execute(UiCommand::Resume(line.to_owned()))
                }
                Ok(scenario) => app.ui.execute(UiCommand::Play(scenario)),
                Err(error) => blocks.push(Block::Text(error)),
            },
            (number, "")
                if let Some(chosen) =
                    pages::choose(&app.ui.context(ScreenName::Lesson), number) =>
            {
                blocks = self.follow_page(app, chosen)
            }
            ("restart", "") => app.ui.execute(UiCommand::Restart),
            ("finish", "") => app.ui.execute(UiCommand::Lesson(LessonAction::HandIn)),
            _ if let Some(text) = Word::from_name(word).and_then(|word| refusal(app, word)) => {
                blocks.push(Block::Text(text))
            }
            ("picture", "") => {
                blocks = podlab_app::plain::picture::read_out(&app.ui.context(ScreenName::Lesson))
            }
            ("story", "") => {
                self.printed_parts.clear();
                self.printed_unmet.clear();
                self.exam = Exam::default();
            }
            (word, rest) if let Some(answer) = self.exam.command(app, word, rest) => {
                blocks = answer
            }
            (word, rest) if let Some(answer) = self.results.command(app, word, rest) => {
                blocks = answer
            }
            ("keys", keys) => blocks.push(press_keys(app, keys)),
            // Quotes are the shell's to read.
            ("why", words) if !words.contains(['\'', '"']) => {
                let words: Vec<String> = words.split_whitespace().map(str::to_owned).collect();
                blocks = ask_why(app, &words);
            }
            _ if lab::run_typed(&mut app.ui, line) => lab::finish_skip(&mut app.ui),
            ("fault", words) if let Some(answer) = inject_fault(app, words) => blocks = answer,
            _ if let Some(search) = app.session().and_then(|it| search_in_line(it, line)) => {
                blocks.push(Block::Text(app.ui.locale.text("plain-break")));
                blocks.push(Block::command(format!("fault {search}").trim_end().to_owned()));
            }
            (word, rest) => match session_command(app, word, rest) {
                Handled::Silently => {}
                Handled::With(message) => blocks.push(Block::Text(message)),
                Handled::No => blocks.extend(self.run_in_shell(app, typed).map(Block::Text)),
            },
        }

        app.settle();
        // There is no bar here that could stay on the screen.
        if app.save_error().is_some() && crate::app::leaving::is_asking(&app.ui) {
            blocks.push(Block::Text(app.ui.locale.text("work-not-saved")));
        }
        blocks.extend(self.poll(app));
        blocks
    }

    fn follow_page(&mut self, app: &mut App, chosen: Numbered) -> Vec<Block> {
        let snippet = match chosen {
            Numbered::Text(blocks) => return blocks,
            Numbered::Command(snippet) => snippet,
        };
        if let Some(active) =
            app.ui.active.as_mut().filter(|_| snippet.marker == Marker::ExecInterrupt)
        {
            self.shell.interrupt(active);
        }
        Vec::from_iter(self.run_in_shell(app, &snippet.code).map(Block::Text))
    }

    /// Returns a message if the line cannot have its effect now.
    fn run_in_shell(&mut self, app: &mut App, line: &str) -> Option<String> {
        if let Some(id) = app.ui.class.as_ref().and_then(ClassLink::why_only_watching) {
            return Some(app.ui.locale.text(id));
        }

        let active = app.ui.active.as_mut().expect("at home, a line is the name of a lesson");
        let is_continued = shell::takes_line(active);
        if self.shell.enter(active, line) {
            return Some(app.ui.locale.text("plain-queued"));
        }
        (!app.is_running() && !is_continued).then(|| clock(app))
    }
}

fn help(app: &App) -> Vec<Block> {
    let is_sandbox = app.session().is_some_and(|session| session.lesson().is_sandbox());
    let ids = ["plain-help"].into_iter().chain(is_sandbox.then_some("dashboard-plain-help"));
    ids.flat_map(|id| from_markdown(&app.ui.locale.text(id))).collect()
}

/// Stories and messages recommend keys such as `? x`. Typed as a line, they do the same here.
fn meaning_of_keys(line: &str) -> Option<String> {
    Some(match line.strip_prefix("? ")?.trim() {
        "x" => "fault".to_owned(),
        "w" => "why".to_owned(),
        "h" => "hint".to_owned(),
        "u" => "undo".to_owned(),
        "a" => "again".to_owned(),
        "p" => "repair".to_owned(),
        keys => match keys.strip_prefix(':').filter(|view| !view.is_empty()) {
            Some(view) => format!("keys : '{view}' enter"),
            None => format!("keys {keys}"),
        },
    })
}

/// What became of a line that may be a word of the plain mode.
enum Handled {
    Silently,
    With(String),
    No,
}

fn session(app: &mut App) -> &mut Session {
    app.session_mut().expect("at home, a line is the name of a lesson")
}

fn session_command(app: &mut App, word: &str, rest: &str) -> Handled {
    if (word, rest) == ("next", "") && app.next_lesson().is_some() {
        if let Some(question) = programme::exam_question(app) {
            return Handled::With(question);
        }
        app.open_next_lesson();
        return Handled::Silently;
    }

    if (word, rest) == ("next", "") && crate::app::session_command::skip_wait(&mut app.ui) {
        return Handled::With(clock(app));
    }

    if (word, rest) == ("dashboard", "")
        && summary::offers_dashboard(&app.ui.context(ScreenName::Lesson))
    {
        app.ui.execute(UiCommand::Summary(summary::Choice::Dashboard));
        return Handled::Silently;
    }

    let lesson = app.session().expect("at home, a line is the name of a lesson").lesson();
    let options = lesson.shown_question().map_or(0, |question| question.options.len());

    match (word, rest) {
        ("next", "") if options > 0 => {
            return Handled::With(app.ui.locale.text("plain-answer-first"));
        }
        ("next", "") if let Some(next) = lesson.next_action() => {
            app.ui.execute(UiCommand::Lesson(next))
        }
        ("next", "") if lesson.awaits_check() => {
            return Handled::With(app.ui.locale.text("pages-plain-check-first"));
        }
        ("next", "") if lesson.is_sandbox() || lesson.is_finished() => {}
        ("next", "") => return Handled::With(app.ui.locale.text("plain-goal-first")),
        ("hint", "") if lesson.hints_left() == 0 || lesson.is_behind() => {
            return Handled::With(app.ui.locale.text("lesson-no-hints"));
        }
        ("hint", "") => app.ui.execute(UiCommand::Lesson(LessonAction::Hint)),
        (number, "") | ("answer", number) if let Some(number) = question::number_in(number) => {
            let context = app.ui.context(ScreenName::Lesson);
            let choose = |it| question::choose(&context, lesson, it);
            let answer = number.checked_sub(1).and_then(choose);
            let Some(answer) = answer else {
                return Handled::With(app.ui.locale.text("plain-no-option"));
            };
            app.ui.execute(UiCommand::Lesson(answer));
        }
        _ if change_time(app, word, rest) => return Handled::With(clock(app)),
        _ => return Handled::No,
    }
    Handled::Silently
}

/// Returns whether the line is a command about time. `wait` without a duration is not.
fn change_time(app: &mut App, word: &str, rest: &str) -> bool {
    let session = session(app);
    match (word, SimDuration::parse(rest)) {
        ("pause", _) => session.pace_mut().pause(),
        ("resume", _) => {
            session.look_at_present();
            session.pace_mut().resume();
        }
        ("wait", Some(span)) => {
            let active = app.ui.active.as_mut().expect("a session is open");
            active.with_lab(|lab, session| {
                lab.run_for(session, span.min(WAIT_MAX));
                lab.finish_measuring(session);
            });
        }
        ("rewind", Some(span)) => {
            session.look_at(session.present().saturating_sub(span));
            app.ui.execute(UiCommand::Time(TimeCommand::Rewind));
            // Its message names keys of the screens.
            app.ui.notifier.dismiss();
        }
        _ => return false,
    }
    true
}

fn clock(app: &App) -> String {
    let context = app.ui.context(ScreenName::Lesson);
    let id = if app.is_running() { "plain-time" } else { "plain-time-paused" };
    let now = context.session().map_or(SimTime::ZERO, Session::now);
    app.ui.locale.with(id, &[("time", context.session_clock(now).into())])
}

fn press_keys(app: &mut App, keys: &str) -> Block {
    match Keys::parse(keys) {
        Ok(keys) => {
            app.ui.is_plain = true;
            let screen = run_keys(app, keys, SCREEN_SIZE);
            app.ui.is_plain = false;

            // A screen reader would name every piece of a frame.
            let text = picture::text(&screen).replace(|sign| ('─'..='╿').contains(&sign), " ");
            let lines: Vec<&str> =
                text.lines().map(str::trim_end).filter(|line| !line.is_empty()).collect();
            Block::Code(lines.join("\n"))
        }
        Err(error) => Block::Text(error.to_string()),
    }
}

fn ask_why(app: &mut App, arguments: &[String]) -> Vec<Block> {
    let is_help = is_help(app, arguments);
    if is_help && let Some(warning) = crate::app::why::warn_once(&mut app.ui) {
        return vec![Block::Text(warning)];
    }

    app.ui.has_asked_why |= is_help;
    why(app, arguments).unwrap_or_else(|offers| offers)
}

pub(super) fn is_help(app: &App, arguments: &[String]) -> bool {
    Situation::of(&app.ui.context(ScreenName::Lesson)).is_some_and(|it| it.is_help(arguments))
}

pub(super) fn why(app: &App, arguments: &[String]) -> Result<Vec<Block>, Vec<Block>> {
    let context = app.ui.context(ScreenName::Lesson);
    let reader = Reader::of(&context).expect("a session is open");
    let situation = Situation::of(&context).expect("a session is open");
    podlab_app::plain::why::reply_to_learner(&reader, situation, arguments)
}

/// Injects the fault of the palette that has exactly this name, or else lists those that contain
/// the words. `None` for a fault as scripts write it, which is left to the program `fault`.
fn inject_fault(app: &mut App, words: &str) -> Option<Vec<Block>> {
    let context = app.ui.context(ScreenName::Lesson);
    let mut names = Vec::new();
    for option in fault_options::matching(&context, words, None) {
        let caption = context.text(fault_effect::caption(&option.fault));
        let name = format!("{caption} {}", option.target).trim().to_owned();
        if name.eq_ignore_ascii_case(words) {
            app.ui.execute(UiCommand::InjectFault(option.fault));
            return Some(Vec::new());
        }

        // Without a search, each kind of fault is offered once, without its targets.
        let offer =
            Block::command(format!("fault {}", if words.is_empty() { caption } else { name }));
        if !names.contains(&offer) {
            names.push(offer);
        }
    }

    if !names.is_empty() {
        return Some(names);
    }
    let is_scripted = Command::parse(&format!("fault {words}")).is_ok();
    (!is_scripted).then(|| vec![Block::Text(context.text("plain-no-fault"))])
}
