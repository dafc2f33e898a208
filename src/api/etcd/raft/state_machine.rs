//! The replicated state machine that the log is applied to.

/// A state that changes by commands alone, so that members that apply the same log hold the same
/// state.
pub trait StateMachine: Clone {
    type Command: Clone;
    type Outcome;

    /// Must be deterministic: it may depend only on the state and the command.
    fn apply(&mut self, command: &Self::Command) -> Self::Outcome;
}
