//! What released versions had in this crate and podlab no longer uses.

#[deprecated(note = "renamed to `session_channel`")]
pub mod gate {
    pub use crate::session_channel::{SessionReceiver as Gate, SessionSender as Door, open};
}
