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
//! | [`narration`] | what a scenario says at each step |
//! | [`panel`] [`echo`] | the name, the key facts and the log of the selection; the command behind an action |
//! | [`objects`] | the objects that can be selected, by name |

pub mod actions;
pub mod additions;
pub(crate) mod cache;
pub mod chart;
pub mod echo;
pub mod file_fix;
pub mod fixes;
pub mod history;
pub mod narration;
pub mod objects;
pub mod own_notice;
pub mod panel;
pub mod prevent;
pub mod repair;
mod scaling;
pub mod scene;
pub mod status;
pub mod timeline;

use podlab_engine::SimDuration;

/// `12s` or `4m50s`, as Kubernetes writes a duration, rounded down.
pub(crate) fn duration(span: SimDuration) -> String {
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
