//! The context of servers.

pub(crate) use crate::guest::{GuestContext as ServerContext, format_time, unix_millis};
