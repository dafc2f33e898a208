//! The inspector, and the tabs of the dashboard.

pub mod about;
pub mod prevent;
pub mod results;
pub mod source;
pub mod timeline;
