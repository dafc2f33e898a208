//! Tools of the workstation and of nodes that small images lack.

pub(crate) mod column;
pub(crate) mod envsubst;
pub(crate) mod file_type;
pub(crate) mod gpg;
pub(crate) mod gzip;
pub(crate) mod install;
pub(crate) mod man;
pub(crate) mod not_found;
pub(crate) mod random;
pub(crate) mod sudo;
pub(crate) mod tree;
