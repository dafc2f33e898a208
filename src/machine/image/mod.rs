//! Container images, defined as data in `assets/images/`.
//!
//! A catalogue image lists its files and its *programs*. A program is a description of behaviour
//! (ports, responses, signal handling, resource usage); a few name [code](spec::BuiltinKind) as
//! well. A scenario can add or replace images with [`Catalogue::overlay`].
//!
//! **Not modelled.** Layers with content of their own, architectures, building.

pub mod catalogue;
pub mod document;
pub mod executable;
pub mod reference;
mod root;
mod server;
pub mod spec;
pub(crate) mod stand_in;
pub mod store;
pub mod tags;
pub mod units;

pub use catalogue::{Catalogue, Image};
pub use executable::{Dialect, Executable, Tool};
pub use reference::Reference;
pub use spec::{ImageSpec, ProgramSpec};
