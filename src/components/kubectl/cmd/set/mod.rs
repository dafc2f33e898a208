//! `kubectl set`: common edits of Pod templates and of a Service's selector.

mod env;
mod image;
mod resources;
mod selector;
mod service_account;
mod update;

pub(crate) use env::{EnvFlags, run as env};
pub(crate) use image::{ImageFlags, run as image};
pub(crate) use resources::{ResourcesFlags, run as resources};
pub(crate) use selector::{SelectorFlags, run as selector};
pub(crate) use service_account::{ServiceAccountFlags, run as service_account};
