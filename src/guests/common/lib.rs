//! What several guests need, as real programs share a C library: the resolver, connections, line
//! input, patterns and formats.

pub mod calls;
pub mod clients;
pub mod connection;
pub mod escape;
pub mod escaped_bytes;
pub mod file_mode;
pub mod format;
pub mod glob;
pub mod gzip;
pub mod json;
pub mod long_poll;
pub mod missing_tools;
pub mod operand;
pub mod pattern;
pub mod resolve;
pub mod server;
pub mod stdio;
pub mod users;
