//! Goals: CEL expressions over the state and the past of the cluster.
//!
//! `pods('default','app=web').all(p, p.ready)` is true or false at every instant. Objects appear as
//! their JSON with helper fields (`p.ready`, `p.node`, `d.readyReplicas`); [`call::FUNCTIONS`]
//! lists the functions. What does not exist yet makes an expression false, never an error.
//!
//! **Invariants.** Evaluating a goal changes nothing. An expression is evaluated again only when
//! something that it names has changed.
//!
//! Reading order: [`expression`], `environment`, `functions`, [`call`], `type_check`, [`observed_objects`],
//! `object_value`, [`container_exit`], `scripts`, `rights`, `resolver`, [`cached_expression`], [`breakdown`],
//! `mismatch`, `demands`, `looked_at`. Plain checks use `target`, `field` and [`check`].
//! `doubt` finds the checks that prove nothing, with `syntax`, `possible_values`, `typos`, `namesake` and `without_pods`.

pub mod breakdown;
pub mod cached_expression;
pub mod call;
pub mod check;
pub mod container_exit;
mod demands;
mod doubt;
mod environment;
pub(crate) mod event_reasons;
pub mod expression;
pub(crate) mod field;
mod functions;
mod hall_value;
mod looked_at;
mod machine_value;
mod mismatch;
pub(crate) mod namesake;
mod object_value;
pub mod observed_objects;
pub(crate) mod possible_values;
mod resolver;
mod rights;
mod scripts;
mod syntax;
pub(crate) mod target;
mod type_check;
pub(crate) mod typos;
mod without_pods;

pub use breakdown::{Breakdown, Part, PartValue};
pub(crate) use cached_expression::CachedExpression;
pub use call::{FUNCTIONS, Function};
pub(crate) use demands::Demand;
pub use doubt::Doubt;
pub use expression::{Expression, ExpressionError, Verdict};
pub use field::Reading;
pub use looked_at::{LookedAt, looked_at_by_unmet};
pub(crate) use looked_at::{fails_only_for_files, looked_at};
pub use mismatch::{Fact, Mismatch};
pub(crate) use object_value::short_fields;
pub use observed_objects::ObservedObjects;
pub use scripts::{FailedScript, failed_script, script_signals};

#[cfg(test)]
mod mismatch_tests;
#[cfg(test)]
mod parts_tests;
#[cfg(test)]
mod tests;
