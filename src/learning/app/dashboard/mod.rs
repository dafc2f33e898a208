//! The dashboard: select an object, break it, and see what happens. It is the screen of the lab,
//! the sandboxes and the experiments. The terminal, the web app and the plain mode only draw it.
//!
//! ```text
//!                      ┌─► picture ─► problems ─► status ("Now") ──┐
//! cluster ─► scene ────┤                                           ├─► chart
//!    ▲                 └─► the lab's LiveRun ───► history ─────────┘
//!    └── a script in the journal ◄── LabCommand ◄── actions, repair, fixes
//! ```
//!
//! | module | its job |
//! |---|---|
//! | [`scene`] | the picture of the cluster, with the selected object and the countdowns |
//! | [`status`] | what is wrong now, from the cluster alone |
//! | [`history`] | what was done, and what each action was measured to cause |
//! | [`chart`] [`timeline`] | the lanes of a problem or an action; the events of the whole session |
//! | [`actions`] `scaling` [`repair`] | what the keys `1` to `4`, `+`, `-` and `0` do to the selection |
//! | [`additions`] | the quota or PVC that is offered to an application without one |
//! | [`fixes`] [`prevent`] | the fix that `9` tries; all tested fixes side by side |
//! | [`narration`] [`ending`] | what a scenario says at each step; its results |
//! | [`keys`] | which key stands for which [`Command`], and the keys that the footer and the help offer |
//! | [`panel`] [`echo`] | the name, the key facts and the log of the selection; the command behind an action |
//! | [`objects`] | the objects that can be selected, by name |
//! | [`menu`] | the views and the commands that `/` lists below the failures |

pub mod actions;
pub mod additions;
mod cache;
pub mod chart;
pub mod echo;
pub mod ending;
pub mod fixes;
pub mod history;
pub mod keys;
pub mod menu;
pub mod narration;
pub mod objects;
pub mod panel;
pub mod prevent;
pub mod repair;
mod scaling;
pub mod scene;
pub mod status;
pub mod timeline;

use podlab_engine::{SimDuration, SimTime};
use podlab_model::ObjectKey;

use crate::state::active_session::ActiveSession;
use crate::state::preferences::Keyboard;

/// What the user can ask of the dashboard, by a key, a click or a line of the plain mode.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    Select(ObjectKey),
    /// The action of the selected object that has this number.
    Numbered(usize),
    Scale {
        is_up: bool,
    },
    /// A failure by its name, on its likeliest target.
    Inject(String),
    Add(additions::Addition),
    Repair,
    /// Apply a tested fix, and inject the same failure again.
    Fix,
    Inspect,
    Search,
    /// Look at the cluster as it was when the history row with this index began.
    ShowRow(usize),
    PreviousEvent,
    NextEvent,
    /// Switch the faster waits of a narrated scenario off or on.
    ToggleFasterWaits,
    Save,
    /// Ask whether to quit or to go home.
    Leave,
}

/// What the app remembers about the dashboard of a session.
#[derive(Default)]
pub struct Dashboard {
    /// `None` until the user selects something or acts.
    pub selection: Option<Selection>,
    pub follower: narration::Follower,
    pub fixes: fixes::Fixes,
    picture: cache::Memo<scene::PictureKey, podlab_picture::Picture>,
    status: cache::Cache<Option<String>, status::Status>,
    actions: cache::Cache<ObjectKey, Vec<actions::NumberedAction>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Selection {
    key: ObjectKey,
    /// The workload of a Pod. The selection moves to its newest Pod when this one is gone.
    owner: Option<ObjectKey>,
    selected_at: SimTime,
}

/// Scripted keys were written for the lesson layout, and keep it.
#[must_use]
pub fn is_shown(active: &ActiveSession) -> bool {
    let preferences = active.view.preferences;
    preferences.keyboard != Keyboard::Script
        && preferences.page.is_none()
        && active.session.lesson().is_sandbox()
}

/// `12s` or `4m50s`, as Kubernetes writes a duration, rounded down.
fn duration(span: SimDuration) -> String {
    let seconds = span.as_secs();
    match (seconds / 60, seconds % 60) {
        (0, seconds) => format!("{seconds}s"),
        (minutes, 0) => format!("{minutes}m"),
        (minutes, seconds) => format!("{minutes}m{seconds}s"),
    }
}

/// Text from the cluster as one line, without anything that a terminal would interpret.
fn one_line(text: &str) -> String {
    text.trim().replace(char::is_control, " ")
}

/// The same, without the values of Secrets.
fn printable(recording: Option<&podlab_lab::recording::Recording>, text: &str) -> String {
    match recording {
        Some(recording) => one_line(&recording.secrets.hide(text)),
        None => one_line(text),
    }
}
