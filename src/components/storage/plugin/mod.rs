//! The volume plugins, one module per volume type, and their helpers.

pub mod atomic_writer;
pub mod claim;
pub mod empty_dir;
pub mod fs_group;
pub mod host_path;
pub mod payload;
pub mod remote;
pub mod removed;
pub mod service_account_token;
