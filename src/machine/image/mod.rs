//! Container images, defined as data in `assets/images/`.
//!
//! A catalogue image lists its files and its *programs*. A program is a description of behaviour
//! (ports, responses, signal handling, resource usage); a few name [code](spec::BuiltinKind) as
//! well. A scenario can add or replace images with [`Catalogue::overlay`]. Those
//! that learners build and push come in through [`Catalogue::publish`].
//!
//! **Not modelled.** Layers, which only the builder knows, and architectures.

mod behaviour;
pub mod borrow;
mod built_in;
pub mod catalogue;
pub mod executable;
pub mod gaps;
mod mirror;
pub mod missing;
pub mod reference;
mod root;
mod server;
pub mod spec;
pub mod stand_in;
pub mod start_file;
pub mod store;
pub mod tags;
pub mod units;

pub use behaviour::Behaviour;
pub use catalogue::{Catalogue, Image, OWN_REGISTRY};
pub use executable::{Dialect, Executable, Tool};
pub use reference::Reference;
pub use spec::{ImageSpec, ProgramSpec};
