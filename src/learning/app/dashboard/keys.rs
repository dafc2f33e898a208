//! The keys that act at once while the dashboard has the focus. After `?`, the keys of lessons
//! work too; those are in the [keymap](crate::keymap).

use podlab_lab::Programme;

use super::Command;
use super::narration::Narration;
use super::scene::Scene;
use crate::action::Action;
use crate::context::Context;
use crate::guidance::keys::{Group, Key};
use crate::key::{KeyCode, KeyEvent, half_width};
use crate::lab::draft;
use crate::screen_name::ScreenName;
use crate::target::Target;

/// `None` for a key that starts a command in the shell, or that the keymap handles.
#[must_use]
pub fn action(screen: ScreenName, key: &KeyEvent) -> Option<Action> {
    let command = match (key.code, key.modifiers.ctrl) {
        _ if key.modifiers.alt => return None,
        (KeyCode::Char('z'), true) => return Some(Action::Undo),
        (KeyCode::Char('s'), true) => Command::Save,
        (KeyCode::Char('c'), true) | (KeyCode::Char('q'), false) => Command::Leave,
        (KeyCode::Char(sign), false) => return of_sign(screen, sign),
        (KeyCode::Enter, _) if screen == ScreenName::Dashboard => Command::Inspect,
        _ => return None,
    };
    Some(Action::Dashboard(command))
}

/// The meaning of a printable key other than a letter.
#[must_use]
pub fn of_sign(screen: ScreenName, sign: char) -> Option<Action> {
    let sign = as_on_english_keyboard(sign);
    let command = match sign {
        ' ' => return Some(Action::TogglePause),
        // The fixes and the offers have numbers there.
        '1'..='8' if matches!(screen, ScreenName::Prevent | ScreenName::Results) => {
            return Some(Action::Answer(sign.to_digit(10)? as usize - 1));
        }
        '1'..='4' => Command::Numbered(sign.to_digit(10)? as usize),
        '+' | '=' => Command::Scale { is_up: true },
        '-' => Command::Scale { is_up: false },
        '0' => Command::Repair,
        '8' => Command::ToggleFasterWaits,
        '9' => Command::Fix,
        '/' => Command::Search,
        '<' => Command::PreviousEvent,
        '>' => Command::NextEvent,
        _ => return None,
    };
    Some(Action::Dashboard(command))
}

/// A Chinese input method sends full-width signs, and a French keyboard needs shift for its digits.
fn as_on_english_keyboard(sign: char) -> char {
    match sign {
        '&' => '1',
        'é' => '2',
        '"' => '3',
        '\'' => '4',
        'ç' => '9',
        'à' => '0',
        _ => half_width(sign),
    }
}

fn key(name: &str, hint: &'static str, action: Action) -> Key {
    Key::new(name, hint, Some(Target::AppButton(action)))
}

fn command(name: &str, hint: &'static str, command: Command) -> Key {
    key(name, hint, Action::Dashboard(command))
}

fn plain(name: &str, hint: &'static str) -> Key {
    Key::new(name, hint, None)
}

/// The footer of one of the dashboard's tabs, the most useful keys first.
#[must_use]
pub(crate) fn footer(context: &Context<'_>, screen: ScreenName) -> Vec<Key> {
    let symbols = context.symbols;
    let (up_down, left_right) = (symbols.pick("↑↓", "up/down"), symbols.pick("←→", "left/right"));
    let session = context.session();
    let is_past = session.is_some_and(|session| session.is_in_the_past());
    let is_paused = session.is_some_and(|session| session.pace().is_paused());
    let has_failure = context.active.is_some_and(|active| active.view.lab.plan().is_some());
    let timeline = context.active.and_then(|active| active.view.lab.programme());
    let has_history = timeline.is_some()
        || context.active.is_some_and(|active| active.view.lab.live.actions().next().is_some());
    let has_ended = timeline.is_some_and(Programme::is_over);
    let back = Key::new("esc", "dashboard-key-cluster", Some(Target::Key(Action::Back)));

    let mut keys = match screen {
        ScreenName::Inspector => {
            let page =
                Key::new(left_right, "dashboard-key-page", Some(Target::Button(Action::NextPane)));
            return vec![back, page, plain(up_down, "dashboard-key-scroll")];
        }
        ScreenName::Timeline if !has_history => {
            vec![back, plain(left_right, "dashboard-key-event")]
        }
        ScreenName::Timeline => vec![
            back,
            plain(up_down, "dashboard-key-history"),
            plain("enter", "dashboard-key-show"),
            plain(left_right, "dashboard-key-event"),
        ],
        ScreenName::Prevent if !has_failure => vec![back],
        ScreenName::Prevent => vec![
            back,
            plain(up_down, "dashboard-key-choose"),
            command("9", "dashboard-key-fix", Command::Fix),
        ],
        ScreenName::Results if !has_ended => vec![back],
        ScreenName::Results => vec![
            back,
            plain(up_down, "dashboard-key-select"),
            plain("enter", "playback-key-return"),
        ],
        ScreenName::Source if draft::is_editable(context) => {
            vec![back, plain(up_down, "dashboard-key-scroll"), plain("enter", "key-edit")]
        }
        ScreenName::Source => vec![back, plain(up_down, "dashboard-key-scroll")],
        ScreenName::Views => {
            vec![back, plain(up_down, "dashboard-key-choose"), plain("enter", "key-open")]
        }
        _ if is_past => vec![
            command("<", "dashboard-key-earlier", Command::PreviousEvent),
            command(">", "dashboard-key-later", Command::NextEvent),
        ],
        _ => vec![
            plain(symbols.pick("←↑↓→", "arrows"), "dashboard-key-select"),
            command("enter", "dashboard-key-inspect", Command::Inspect),
            command("/", "dashboard-key-actions", Command::Search),
        ],
    };

    let pause = match (is_past, is_paused) {
        (true, _) => "dashboard-key-present",
        (false, true) => "key-resume",
        (false, false) => "key-pause",
    };
    let narration = timeline.and_then(|_| Narration::of(&Scene::of(context)?));
    match narration.filter(Narration::is_waiting).and_then(|own| own.clock.offer()) {
        Some(offer) => keys.insert(0, key("space", offer, Action::TogglePause)),
        None => keys.push(key("space", pause, Action::TogglePause)),
    }
    keys.extend([
        Key::new("tab", "dashboard-key-view", Some(Target::Key(Action::NextPane))),
        key("ctrl-z", "key-undo", Action::Undo),
    ]);
    if !is_past {
        keys.push(command("< >", "dashboard-key-time", Command::PreviousEvent));
    }
    keys.push(command("ctrl-s", "dashboard-key-save", Command::Save));
    keys
}

/// The footer while the shell has the focus and waits for a command.
#[must_use]
pub(crate) fn in_shell(context: &Context<'_>) -> Vec<Key> {
    vec![
        Key::new("esc", "dashboard-key-cluster", Some(Target::Key(Action::Back))),
        plain(context.symbols.pick("↑", "up"), "dashboard-key-history"),
        plain("tab", "dashboard-key-complete"),
    ]
}

#[must_use]
pub(crate) fn quit() -> Key {
    command("q", "key-quit", Command::Leave)
}

/// The help overlay.
#[must_use]
pub(crate) fn groups(context: &Context<'_>) -> Vec<Group> {
    let group = |title, keys: &[(&str, &'static str)]| Group {
        title: context.text(title),
        keys: keys.iter().map(|(name, hint)| plain(name, hint)).collect(),
    };
    let cluster = [
        (context.symbols.pick("←↑↓→", "arrows"), "dashboard-key-select"),
        ("1-4", "dashboard-key-break"),
        ("+ -", "dashboard-action-scale"),
        ("0", "dashboard-repair"),
        ("9", "dashboard-key-fix"),
        ("enter", "dashboard-key-inspect"),
        ("/", "dashboard-key-search"),
        ("a-z", "dashboard-key-type"),
        ("ctrl-z", "key-undo"),
        ("ctrl-s", "dashboard-key-save"),
    ];
    let time = [
        ("space", "key-pause"),
        ("<", "dashboard-key-earlier"),
        (">", "dashboard-key-later"),
        ("tab", "dashboard-key-view"),
        ("esc", "key-back"),
        ("q", "key-quit"),
    ];
    let more = [
        ("w", "key-why"),
        ("d", "key-describe"),
        ("l", "key-logs"),
        ("y", "key-yaml"),
        ("e", "key-edit"),
        ("s", "key-shell"),
        ("f", "key-fork"),
        ("L", "key-language"),
        ("!", "key-own-shell"),
    ];
    vec![
        group("view-topology", &cluster),
        group("dashboard-help-time", &time),
        group("dashboard-help-after", &more),
    ]
}
