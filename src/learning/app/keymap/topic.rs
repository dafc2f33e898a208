//! The sections of the help, by the action of a key.

use crate::action::Action;

/// The sections of the help, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// Keys of this screen.
    Here,
    /// Keys for the selected object.
    Selected,
    Time,
    Views,
    /// Moving on the screen.
    Moving,
}

/// The section of the help that lists the key of an action.
#[must_use]
pub fn topic_of(action: &Action) -> Topic {
    match action {
        Action::Describe
        | Action::Yaml
        | Action::Logs
        | Action::PreviousLogs
        | Action::Edit
        | Action::Delete
        | Action::Shell
        | Action::OwnerTree
        | Action::Inspect
        | Action::Decision => Topic::Selected,
        Action::TogglePause
        | Action::StepEvent
        | Action::StepSecond
        | Action::Faster
        | Action::Slower
        | Action::ScrubBack
        | Action::ScrubForward
        | Action::PreviousAction
        | Action::NextAction
        | Action::Rewind
        | Action::Bookmark
        | Action::Fork => Topic::Time,
        Action::View(_) | Action::Termination | Action::Route | Action::Command => Topic::Views,
        Action::Up
        | Action::Down
        | Action::Left
        | Action::Right
        | Action::PageUp
        | Action::PageDown
        | Action::Top
        | Action::Bottom => Topic::Moving,
        _ => Topic::Here,
    }
}
