//! The keys that the footer, the key sheet and the help offer now.

use podlab_model::Kind;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::pages::document::Content;
use podlab_scenario::{GoalState, Lesson};
use podlab_session::Session;

use super::assessment::{self, Way};
use super::{instruction, shortcut, suggestion};
use crate::action::{Action, Resize};
use crate::context::Context;
use crate::dashboard;
use crate::keymap::{self, Danger, Entry, Topic};
use crate::lab::state::Shown;
use crate::lab::{draft, history_pane};
use crate::screen_name::ScreenName;
use crate::state::active_session::ActiveSession;
use crate::state::preferences::Keyboard;
use crate::state::terminals::Terminals;
use crate::target::{Body, Seen, Target};
use crate::topology_item::TopologyItem;

/// Keys of this rank and above are in the help only.
const RANK_HELP_ONLY: u8 = 9;

/// A key as it is offered: `? h hint`.
pub struct Key {
    pub name: String,
    /// The text id of what it does.
    pub hint: &'static str,
    /// What a click on it does.
    pub target: Option<Target>,
    pub danger: Danger,
}

pub struct Group {
    pub title: String,
    pub keys: Vec<Key>,
}

impl Key {
    pub(crate) fn new(name: impl Into<String>, hint: &'static str, target: Option<Target>) -> Self {
        Self { name: name.into(), hint, target, danger: Danger::None }
    }

    /// A key that runs `action` when it is clicked.
    #[must_use]
    pub fn button(name: impl Into<String>, hint: &'static str, action: Action) -> Self {
        Self::new(name, hint, Some(Target::Button(action)))
    }

    fn of(entry: Entry, target: fn(Action) -> Target) -> Self {
        let key = Self::new(entry.chord.caption(), entry.hint, Some(target(entry.action)));
        Self { danger: entry.danger, ..key }
    }

    /// As it is pressed in the shell.
    fn after_sheet(self) -> Self {
        Self { name: format!("? {}", self.name), ..self }
    }
}

/// How the keymap names the key of an action on a screen.
fn name_on(screen: ScreenName, action: &Action) -> String {
    let entry = keymap::on(screen).into_iter().find(|it| it.action == *action);
    entry.expect("the keymap has each key that is offered").chord.caption()
}

/// The keys of some actions of a lesson under one hint, such as `+ - speed`. A click does the first.
/// `None` if that is of no use now.
fn together(context: &Context<'_>, actions: &[Action], hint: &'static str) -> Option<Key> {
    let first = actions.first().filter(|it| !is_useless(context, it))?;
    let names = Vec::from_iter(actions.iter().map(|it| name_on(ScreenName::Lesson, it)));
    Some(Key::new(names.join(" "), hint, Some(Target::Key(first.clone()))))
}

/// A key that the sheet handles itself, so that the keymap of a lesson lacks it.
fn of_sheet(context: &Context<'_>, name: &str, hint: &'static str, action: Action) -> Option<Key> {
    (!is_useless(context, &action)).then(|| Key::new(name, hint, Some(Target::Key(action))))
}

/// Those of these keys of a lesson that are of use now, in the words of the keymap.
fn mapped(context: &Context<'_>, actions: &[Action]) -> Vec<Key> {
    let entries = [ScreenName::Lesson, ScreenName::Tasks].map(keymap::on).concat();
    let actions = actions.iter().filter(|action| !is_useless(context, action));
    let found = actions.filter_map(|action| entries.iter().find(|it| it.action == *action));
    found
        .map(|it| Key::new(it.chord.caption(), it.hint, Some(Target::Key(it.action.clone()))))
        .collect()
}

/// Keys of the sheet, as they are pressed in the shell.
fn from_shell(context: &Context<'_>, actions: &[Action]) -> Vec<Key> {
    mapped(context, actions).into_iter().map(Key::after_sheet).collect()
}

/// Whether `?` is text now, so that it cannot show the keys.
#[must_use]
pub fn takes_question_mark(context: &Context<'_>) -> bool {
    if context.front != ScreenName::Prompt {
        return context.front.takes_text();
    }
    // A line of the past is not the one that would get it.
    let is_past = context.session().is_some_and(Session::is_in_the_past);
    let is_empty = suggestion::line_for_app(context).is_some_and(|line| line.is_empty());
    context.is_in_program() || !is_past && !is_empty
}

/// The two keys with which every footer ends.
#[must_use]
pub fn help_and_quit(context: &Context<'_>) -> [Key; 2] {
    let is_in_shell = context.front == ScreenName::Prompt;
    let help = Key::new(
        if takes_question_mark(context) { "ctrl-]" } else { "?" },
        "key-help",
        Some(if is_in_shell {
            Target::Key(Action::LeaveShell)
        } else {
            Target::AppButton(Action::Help)
        }),
    );
    let quit = match context.front {
        ScreenName::Home | ScreenName::Roster => {
            Key::new("q", "key-quit", Some(Target::Button(Action::Quit)))
        }
        front if front.is_dashboard_tab() => dashboard::keys::quit(),
        // An editor has a use for ctrl-q.
        _ if context.is_in_program() => Key::new("ctrl-] ctrl-q", "key-quit", None),
        _ => Key::new("ctrl-q", "key-quit", None),
    };
    [help, quit]
}

/// For the footer while the shell has the keyboard, the most urgent first.
pub fn at_prompt(context: &Context<'_>, active: &ActiveSession, seen: &Seen) -> Vec<Key> {
    if context.is_in_program() {
        let whole = in_shell(whole_screen_hint(active), Action::WholeScreen);
        return vec![Key::new("shift-up/down", "key-scroll-task", None), whole];
    }

    if dashboard::is_shown(active) && !active.view.shows_reference {
        let mut keys = of_terminal(active);
        keys.splice(
            ..0,
            dashboard::keys::in_shell(context).into_iter().take(if keys.is_empty() {
                3
            } else {
                1
            }),
        );
        return keys;
    }

    let mut keys = of_line(context, active, seen);
    if !seen.is_why_open {
        keys.extend(of_time(context, &active.session));
    }
    if !seen.is_why_open && active.view.lab.shown.is_none() {
        keys.extend(of_step(context, &active.session));
    }

    if takes_question_mark(context) {
        keys.iter_mut().for_each(|key| key.name = key.name.replacen('?', "ctrl-]", 1));
    }
    keys
}

fn in_shell(hint: &'static str, action: Action) -> Key {
    Key::button(name_on(ScreenName::Prompt, &action), hint, action)
}

fn back_to_story() -> Key {
    Key::new("esc", "key-back-to-story", Some(Target::Key(Action::Back)))
}

/// What can be done about the line, the terminal and the pane that is open.
fn of_line(context: &Context<'_>, active: &ActiveSession, seen: &Seen) -> Vec<Key> {
    let mut keys = match active.view.lab.shown {
        _ if seen.body == Body::Hidden => vec![
            back_to_story(),
            in_shell("key-page-up", Action::PageUp),
            Key::new("ctrl-f", "key-search", None),
        ],
        Some(Shown::Account) => of_account(context, active, seen),
        _ => for_enter(context, active.session.lesson(), seen),
    };
    if active.view.lab.shown.is_none() && shortcut::setback(context).is_some() {
        keys.splice(..0, from_shell(context, &[Action::Undo]));
    }
    if seen.body == Body::Shortened {
        keys.push(Key::new("esc", "key-part-of-screen", Some(Target::Key(Action::Back))));
    }
    if active.view.shell.has_whole_screen {
        keys.push(in_shell("key-part-of-screen", Action::WholeScreen));
    }
    if active.view.is_enlarged {
        keys.extend(of_sheet(context, "? z", "key-next-size", Action::Resize(Resize::Enlarge)));
    }
    keys.extend(of_terminal(active));
    keys
}

/// What can be done about the program that runs in the terminal, and about the other terminals.
fn of_terminal(active: &ActiveSession) -> Vec<Key> {
    let terminal = active.terminal();
    let mut keys = Vec::new();
    if terminal.is_some_and(|it| it.is_at_prompt_of_program()) {
        keys.push(Key::new("exit", "key-exit", None));
    } else if terminal.is_some_and(|it| it.running().is_some()) {
        keys.push(in_shell("key-interrupt", Action::Interrupt));
    }
    if active.tabs().count() > 1 {
        keys.push(in_shell("key-next-tab", Action::NextTab));
    }
    keys
}

fn of_time(context: &Context<'_>, session: &Session) -> Vec<Key> {
    if session.is_in_the_past() {
        from_shell(context, &[Action::Rewind, Action::Fork])
    } else if session.pace().is_paused() {
        Vec::from_iter(
            together(context, &[Action::TogglePause], "key-resume").map(Key::after_sheet),
        )
    } else if session.lesson().goals().any(|(.., it)| matches!(it, GoalState::Holding { .. })) {
        from_shell(context, &[Action::Faster])
    } else {
        Vec::new()
    }
}

fn of_step(context: &Context<'_>, session: &Session) -> Vec<Key> {
    let mut keys = Vec::new();
    if suggestion::rest(context).is_some() {
        keys.push(Key::new(context.symbols.pick("→", "right"), "key-take-command", None));
    }
    if assessment::running(session) == Some(AssessmentKind::Exam) {
        let name = context.symbols.pick("? ↓", "? down");
        keys.extend(of_sheet(context, name, "key-next-task", Action::Down));
    }

    let help = [Action::Hint, Action::Why, Action::Fault, Action::Flag, Action::HandIn];
    keys.extend(from_shell(context, &help));
    keys.extend(together(context, &[Action::PreviousAction], "key-go-back").map(Key::after_sheet));
    keys.extend(from_shell(context, &[Action::NextPane]));
    keys
}

fn of_lab(seen: &Seen, target: fn(Action) -> Target) -> Vec<Key> {
    seen.lab_offers
        .iter()
        .map(|it| Key::new(it.name, it.hint, Some(target(it.key.action()))))
        .collect()
}

fn of_account(context: &Context<'_>, active: &ActiveSession, seen: &Seen) -> Vec<Key> {
    let mut keys = of_lab(seen, Target::Key);
    if crate::lab::board::shown(active).is_some() {
        let count = crate::lab::board::row_count(&active.session);
        keys.push(numbers(context, count, "key-board-account"));
        keys.push(back_to_story());
        return keys;
    }
    let lab = &active.view.lab;
    let is_waiting = history_pane::on_enter(context, active).is_none();
    if seen.must_read_on && is_waiting {
        keys.insert(0, Key::new("enter", "key-read-on", Some(Target::Key(Action::Enter))));
    }
    if let Some(programme) = lab.programme() {
        if let count @ 1.. = programme.items.iter().filter(|item| item.has_begun()).count() {
            keys.push(numbers(context, count, "key-other-account"));
        }
        keys.extend(from_shell(context, &[Action::Quit]));
        return keys;
    }
    if let Some(comparison) = lab.comparison().filter(|it| is_waiting && !it.may_be_needless()) {
        keys.insert(0, numbers(context, comparison.alternatives.len(), "key-lab-show"));
    }

    // In a lesson the way back matters more than the next failure.
    let mut ways = from_shell(context, &[Action::Fault]);
    ways.push(back_to_story());
    if !active.session.lesson().is_sandbox() {
        ways.reverse();
    } else if history_pane::on_enter(context, active).is_none() {
        keys.insert(keys.len().min(2), ways.remove(0));
    }
    keys.extend(ways);
    keys
}

/// For the footer below the list of failures.
#[must_use]
pub fn of_failures(context: &Context<'_>, seen: &Seen) -> Vec<Key> {
    let mut keys = of_lab(seen, Target::Button);
    keys.push(Key::new("esc", "key-back", Some(Target::Button(Action::Back))));
    keys.push(Key::new(context.symbols.pick("↑↓", "up/down"), "key-choose", None));
    keys
}

/// `1…3 enter`: the choice of one among `count`.
fn numbers(context: &Context<'_>, count: usize, hint: &'static str) -> Key {
    let rest = if count == 1 {
        String::new()
    } else {
        format!("{}{count}", context.symbols.pick("…", "-"))
    };
    Key::new(format!("1{rest} enter"), hint, None)
}

/// What enter does at an empty prompt, or after a number.
fn for_enter(context: &Context<'_>, lesson: &Lesson, seen: &Seen) -> Vec<Key> {
    let enter = |hint| Key::new("enter", hint, Some(Target::ForStory(Action::Enter)));

    if context.session().is_some_and(Session::is_in_the_past) {
        return vec![enter("key-present")];
    }
    match (seen.why_sections, lesson.shown_question()) {
        _ if seen.has_found_entry => vec![Key::new("enter", "key-open", None), back_to_story()],
        _ if seen.has_more_reference => vec![enter("key-read-on"), back_to_story()],
        (Some(0), _) => vec![back_to_story()],
        (Some(count), _) => vec![numbers(context, count, "key-unfold"), back_to_story()],
        _ if shortcut::skippable(context).is_some() => vec![enter("key-skip")],
        _ if seen.must_read_on => vec![enter("key-read-on")],
        (_, Some(question)) => vec![numbers(context, question.options.len(), "key-answer")],
        _ if is_away_from_host(context) => vec![enter("key-log-in")],
        _ => Vec::from_iter(instruction::awaits_key(lesson).then(|| enter("key-continue"))),
    }
}

fn whole_screen_hint(active: &ActiveSession) -> &'static str {
    if active.view.shell.has_whole_screen { "key-part-of-screen" } else { "key-whole-screen" }
}

/// For the footer of a screen that has the keyboard.
pub fn of_screen(context: &Context<'_>, screen: ScreenName) -> Vec<Key> {
    if screen.is_dashboard_tab() || screen == ScreenName::Inspector {
        return dashboard::keys::footer(context, screen);
    }

    let session = context.session();
    let is_past = session.is_some_and(Session::is_in_the_past);
    let is_paused = !is_past && session.is_some_and(|session| session.pace().is_paused());
    let class = context.class.filter(|_| screen == ScreenName::Roster);

    let [mut urgent, mut rest, mut help] = [const { Vec::new() }; 3];
    for mut entry in keymap::on(screen) {
        let list = match entry.action {
            _ if class.is_some_and(|it| it.is_for_hidden_list(&entry.action)) => continue,
            Action::Help => &mut help,
            Action::Back if is_past && keymap::is_base(screen) => {
                entry.hint = "key-present";
                &mut urgent
            }
            Action::TogglePause if is_paused => {
                entry.hint = "key-resume";
                &mut urgent
            }
            _ if is_past && keymap::is_of_the_past(&entry.action) => &mut urgent,
            Action::Enter if screen == ScreenName::Tasks && is_at_question(context) => {
                entry.hint = "key-answer";
                &mut rest
            }
            Action::Enter if screen == ScreenName::Filter => {
                entry.hint = "key-search";
                &mut rest
            }
            Action::Enter | Action::Back if screen == ScreenName::Tasks => continue,
            _ if entry.rank >= RANK_HELP_ONLY || is_useless(context, &entry.action) => continue,
            _ => &mut rest,
        };
        list.push(Key::of(entry, Target::Button));
    }
    urgent.into_iter().chain(rest).chain(help).collect()
}

/// For the footer below the key sheet.
pub fn below_sheet(context: &Context<'_>) -> Vec<Key> {
    vec![
        Key::new("esc", "key-back-to-shell", Some(Target::Key(Action::Prompt))),
        Key::new(context.symbols.pick("←↑↓→", "arrows"), "key-choose", None),
        Key::new("enter", "key-open", None),
        Key::new(context.symbols.pick("shift-←↑↓→", "shift-arrows"), "key-resize", None),
    ]
}

/// The keys of one screen, and those of every screen of a session. Within a group, the most useful
/// come first.
pub fn groups(
    context: &Context<'_>,
    screen: ScreenName,
    selected: Option<&TopologyItem>,
) -> Vec<Group> {
    if screen.is_dashboard_tab() {
        return dashboard::keys::groups(context);
    }

    let title = match selected {
        Some(TopologyItem::Pod(key)) => format!("{} {}", key.kind.name(), key.name),
        Some(item) => item.target(),
        None if screen == ScreenName::Lesson => context.text("help-chosen"),
        None => context.text("help-keys"),
    };
    let mut groups = vec![Group { title, keys: own_keys(context, screen, selected) }];

    if let Some(session) = context.session() {
        let group = |title, keys| Group { title: context.text(title), keys };
        groups.push(group("view-lesson", lesson_keys(context)));
        groups.push(group("help-time", time_keys(context, session)));
        groups.push(group("help-views", view_keys(context)));
    }
    groups.retain(|group| !group.keys.is_empty());
    groups
}

fn own_keys(
    context: &Context<'_>,
    screen: ScreenName,
    selected: Option<&TopologyItem>,
) -> Vec<Key> {
    let is_pod = selected.is_none_or(|it| it.key().is_some_and(|key| key.kind == Kind::Pod));
    let has_shell =
        screen == ScreenName::Lesson || context.preferences().keyboard == Keyboard::Sheet;
    let is_own = |entry: &Entry| match entry.action {
        Action::Logs | Action::PreviousLogs | Action::Shell | Action::Decision => is_pod,
        Action::Route => selected.is_some(),
        Action::Reference => false,
        Action::Enter | Action::Back | Action::NextPane if has_shell => false,
        Action::Hint | Action::Flag | Action::HandIn | Action::Help | Action::Interrupt => false,
        _ => {
            let is_everywhere = matches!(entry.scope, keymap::Scope::Session);
            !is_everywhere
                && matches!(keymap::topic_of(&entry.action), Topic::Here | Topic::Selected)
        }
    };

    let mut entries = keymap::on(screen);
    entries.retain(|entry| is_own(entry) && !is_useless(context, &entry.action));
    entries.into_iter().map(|entry| Key::of(entry, Target::Key)).collect()
}

fn lesson_keys(context: &Context<'_>) -> Vec<Key> {
    use Action::{Fault, Flag, HandIn, Hint, Language, Quit};
    mapped(context, &[Hint, Fault, Flag, HandIn, Language, Quit])
}

fn time_keys(context: &Context<'_>, session: &Session) -> Vec<Key> {
    let pause = if session.pace().is_paused() { "key-resume" } else { "key-pause" };
    // The help has a row for only one of them at 80×24.
    let way_back = match session.is_in_the_past() {
        true => together(context, &[Action::PreviousAction, Action::NextAction], "key-deeds"),
        false => together(context, &[Action::Undo], "key-undo"),
    };
    let all = [
        together(context, &[Action::TogglePause], pause),
        together(context, &[Action::Faster, Action::Slower], "key-speed"),
        together(context, &[Action::ScrubBack, Action::ScrubForward], "key-scrub"),
        way_back,
        together(context, &[Action::Fork], "key-fork"),
        together(context, &[Action::StepEvent, Action::StepSecond], "key-steps"),
        together(context, &[Action::Bookmark], "key-bookmark"),
    ];
    let mut keys = Vec::from_iter(all.into_iter().flatten());

    // In the past, it is the key that is looked for.
    let place = if session.is_in_the_past() { 0 } else { keys.len().min(5) };
    keys.splice(place..place, mapped(context, &[Action::Rewind]));
    keys
}

fn view_keys(context: &Context<'_>) -> Vec<Key> {
    let mut keys = mapped(context, &[Action::NextPane, Action::Reference, Action::Command]);
    let whole = name_on(ScreenName::Prompt, &Action::WholeScreen);
    keys.extend(of_sheet(context, "z", "key-enlarge", Action::Resize(Resize::Enlarge)));
    keys.extend(of_sheet(context, &whole, "key-whole-screen", Action::WholeScreen));
    keys.extend(mapped(context, &[Action::OwnShell, Action::Serve]));
    keys
}

/// The keys that work while the shell has the keyboard.
pub fn of_shell(context: &Context<'_>) -> Group {
    let keys = [
        ("? f1", "key-one-key"),
        ("esc", "key-back"),
        ("enter", "key-continue"),
        (context.symbols.pick("→", "right"), "key-take-command"),
        ("shift-up", "key-scroll-task"),
        ("pgup", "key-scroll-shell"),
        ("f2 f3", "key-tabs"),
        ("alt-h w x", "key-direct"),
    ];
    let keys = keys.into_iter().map(|(name, hint)| Key::new(name, hint, None)).collect();
    Group { title: context.text("help-shell"), keys }
}

fn is_at_question(context: &Context<'_>) -> bool {
    context.active.is_some_and(|active| {
        let lesson = active.session.lesson();
        !lesson.is_finished() && lesson.exam_question(active.task).is_some()
    })
}

/// Whether the learner is on the base host, and has chosen a task with a host.
pub fn is_away_from_host(context: &Context<'_>) -> bool {
    let way = context.active.and_then(|it| assessment::way_to_host(it.session.lesson(), it.task));
    matches!(way, Some(Way::FromBase { .. }))
}

/// Whether an action would do nothing now, so that its key is not offered.
pub fn is_useless(context: &Context<'_>, action: &Action) -> bool {
    let Some(active) = context.active else {
        // An author's course has no paths, and nothing beside it to choose.
        return matches!(action, Action::NextPane | Action::Choose(_)) && context.course().is_own();
    };
    let session = &active.session;
    let lesson = session.lesson();
    let running = assessment::running(session);

    match action {
        _ if assessment::refusal(session, action).is_some() => true,
        Action::EditExperiment => !draft::is_editable(context),
        Action::Resize(_) => context.is_on_page(),
        Action::Flag => running != Some(AssessmentKind::Exam),
        Action::Undo => lesson.assessment().is_some(),
        Action::HandIn => running.is_none(),
        Action::Why | Action::Fault => running == Some(AssessmentKind::Exam),
        Action::Hint if let Some(page) = active.view.reading.document(lesson) => {
            !page.parts.iter().any(|part| matches!(part.content, Content::Fold { .. }))
        }
        Action::Hint => lesson.hints_left() == 0 || lesson.is_behind() || running.is_some(),
        _ => false,
    }
}
