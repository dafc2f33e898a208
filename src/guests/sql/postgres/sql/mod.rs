//! A small in-memory SQL engine. Results are a pure function of the tables, the time and the
//! statement.
//!
//! `sqlparser` parses the statements; names, types and errors follow PostgreSQL. **Not modelled.**
//! Views, triggers, user-defined functions, window functions, recursion; using one reports an error
//! that says so.
//!
//! Reading order: [`types`], [`value`], [`catalog`], [`relation`], [`expr`], [`plan`],
//! [`operator`], [`function_call`], [`subquery`], [`from_clause`], [`select`], [`group`],
//! [`order`], [`index`], [`constraints`], [`insert`], [`modify`], [`create`], [`alter`],
//! [`mod@drop`], [`run`].
//!
//! **Invariants.** The step budget in [`session`] bounds the time and memory of every request.

mod aggregate;
mod alter;
pub(crate) mod catalog;
mod constraints;
mod create;
mod decimal;
pub(crate) mod describe;
mod drop;
pub(crate) mod error;
mod expr;
mod from_clause;
mod function_call;
mod functions;
mod group;
mod index;
mod insert;
mod interval;
mod modify;
mod operator;
mod order;
mod parse;
mod plan;
pub(crate) mod relation;
pub(crate) mod run;
mod select;
pub(crate) mod session;
mod subquery;
mod system;
mod time;
pub(crate) mod types;
pub(crate) mod value;
