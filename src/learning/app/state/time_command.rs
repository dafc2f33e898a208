//! What can be done with simulated time.

use podlab_engine::SimTime;

/// A command that changes simulated time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TimeCommand {
    /// Pause or resume.
    TogglePause,
    Pause,
    Resume,
    /// Run until the next change of an object.
    StepEvent,
    /// Run for one second.
    StepSecond,
    Faster,
    Slower,
    /// View an earlier instant.
    ScrubBack,
    /// View a later instant.
    ScrubForward,
    /// View the instant before the previous action of the learner.
    PreviousAction,
    /// View the instant before the next action of the learner.
    NextAction,
    /// In thousandths of real time.
    SetSpeed(u64),
    /// View this instant.
    LookAt(SimTime),
    /// View the present.
    ReturnToPresent,
    /// Go back to the viewed instant and drop what came after it.
    Rewind,
    Bookmark,
    /// Continue a copy of the session from the viewed instant.
    Fork,
    /// Continue the other copy.
    SwapBranches,
    /// Drop the other copy.
    DropBranch,
}
