//! An in-process kubectl whose commands can suspend while they wait for the API server.
//!
//! Input: a command line and a [`Workspace`] of files, then a [`Reply`] for each request. Output:
//! [`Step`]s (requests, timers, text to print, text to edit, the exit code).
//!
//! **How a verb waits.** A verb is an ordinary function over a [`Session`]. A call whose response
//! has not arrived returns [`Failure::Suspended`]. When the response arrives it is appended to a
//! journal and the function runs again from the start: earlier calls are answered from the journal,
//! and output is not repeated. The whole state of a running command is therefore its command line
//! and its journal, which is `Clone` and deterministic.
//!
//! A verb need not tell `Suspended` from other failures: once a reply has been missing, the session
//! drops whatever else that run prints or sends, and its result.
//!
//! **Its machine.** kubectl makes [`system`] calls for files, the editor, ports and the streams of
//! containers. In a simulation it is a process ([`Invocation::in_process`]), and its machine answers
//! them. Lint and the loader of lessons have no machine; `stand_in` answers from their workspace.
//!
//! Behaviour and texts are those of kubectl v1.36. What is not modelled says so.
//!
//! **Why no library.** `kube` is a client, and has none of kubectl's commands and texts. It also
//! needs a runtime and sockets, while a command here has to be a value that can be cloned, and that
//! waits on the simulated clock.
//!
//! Reading order: [`invocation`], [`session`], [`journal`], [`system`], [`failure`], [`words`], [`flags`],
//! [`commands`], [`manifests`], [`workspace`], [`file_content`], `kustomize`, [`resources`],
//! [`output`], [`go_template`], `cmd` (the verbs), [`completion`].

pub mod archive;
mod cmd;
pub mod commands;
pub mod completion;
pub mod connection;
pub mod failure;
pub mod file_content;
pub mod flags;
mod go_regex;
pub mod go_template;
pub mod invocation;
pub mod journal;
mod json;
pub mod kubeconfig;
mod kustomize;
pub mod manifests;
pub mod output;
pub mod resources;
pub mod session;
mod stand_in;
pub mod system;
pub mod words;
pub mod workspace;

pub use cmd::raw::not_found;
pub use completion::{Lister, complete};
pub use failure::Failure;
pub use invocation::{Defaults, Invocation, Reply, Step, StreamName, Workspace};
pub use journal::{Arrival, Handle};
pub use session::Session;

#[cfg(test)]
mod tests;
