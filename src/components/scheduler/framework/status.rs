//! Why a plugin rejects a Pod or a node.

use std::borrow::Cow;

/// One reason in the message of `FailedScheduling`.
pub type Reason = Cow<'static, str>;

/// Whether preemption could help.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Code {
    Unschedulable,
    UnschedulableAndUnresolvable,
}

/// A rejection with its reasons. NodeResourcesFit has one reason for each scarce resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejection {
    pub code: Code,
    pub reasons: Vec<Reason>,
}

impl Rejection {
    /// Preemption could help.
    #[must_use]
    pub(crate) fn unschedulable(reason: impl Into<Reason>) -> Self {
        Self { code: Code::Unschedulable, reasons: vec![reason.into()] }
    }

    /// Preemption cannot help.
    #[must_use]
    pub(crate) fn unresolvable(reason: impl Into<Reason>) -> Self {
        Self { code: Code::UnschedulableAndUnresolvable, reasons: vec![reason.into()] }
    }

    #[must_use]
    pub fn message(&self) -> String {
        self.reasons.join(", ")
    }
}
