//! `kubectl set`: common edits of Pod templates and of a Service's selector.

mod env;
mod image;
mod resources;
mod selector;
mod service_account;

pub use env::{FLAGS as ENV_FLAGS, run as env};
pub use image::{FLAGS as IMAGE_FLAGS, run as image};
pub use resources::{FLAGS as RESOURCES_FLAGS, run as resources};
pub use selector::{FLAGS as SELECTOR_FLAGS, run as selector};
pub use service_account::{FLAGS as SERVICE_ACCOUNT_FLAGS, run as service_account};
