//! The CEL `authorizer` variable: authorization checks from within an expression.
//!
//! This crate cannot call the authorizers. Evaluation therefore fails at the first undecided check;
//! the caller decides it ([`CelAuthorizer::record_decision`]) and evaluates again, until no check
//! is pending.
//!
//! Source: `apiserver/pkg/cel/library/authz.go`. Field and label selectors are ignored, as RBAC
//! ignores them upstream.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use ::cel::common::types::CelString;
use ::cel::common::value::CowVal;
use ::cel::{Context, ExecutionError, FunctionContext};
use serde_json::{Value, json};

use super::value;

/// The methods of `authorizer` and of the values that they return.
const METHOD_NAMES: [&str; 14] = [
    "serviceAccount",
    "group",
    "resource",
    "subresource",
    "namespace",
    "name",
    "fieldSelector",
    "labelSelector",
    "path",
    "check",
    "allowed",
    "reason",
    "errored",
    "error",
];

/// The implementation of a CEL function.
type Handler = Box<
    dyn for<'c, 'v> Fn(&mut FunctionContext<'c, 'v>) -> Result<CowVal<'c, 'v>, ExecutionError>
        + Send
        + Sync,
>;

/// The authorization decisions recorded so far, and the pending check.
#[derive(Clone, Debug, Default)]
pub struct CelAuthorizer(Arc<Mutex<Decisions>>);

#[derive(Debug, Default)]
struct Decisions {
    decided: BTreeMap<String, Value>,
    pending: Option<AccessCheck>,
}

/// The attributes of an authorization check. Those that the expression does not set are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AccessCheck {
    /// The ServiceAccount, as `namespace:name`; empty for the user of the request.
    pub account: String,
    /// A standard verb such as `get`, or a custom one.
    pub verb: String,
    /// The API group.
    pub group: String,
    /// `pods`.
    pub resource: String,
    /// `log`.
    pub subresource: String,
    pub namespace: String,
    pub name: String,
    /// The path of a non-resource check, such as `/healthz`.
    pub path: String,
    key: String,
}

impl AccessCheck {
    fn from_attributes(attributes: &Value) -> Self {
        Self {
            account: attribute(attributes, "serviceAccount"),
            verb: attribute(attributes, "verb"),
            group: attribute(attributes, "group"),
            resource: attribute(attributes, "resource"),
            subresource: attribute(attributes, "subresource"),
            namespace: attribute(attributes, "namespace"),
            name: attribute(attributes, "name"),
            path: attribute(attributes, "path"),
            key: attributes.to_string(),
        }
    }
}

impl CelAuthorizer {
    /// Takes the undecided check on which evaluation failed, if any.
    #[must_use]
    pub fn take_pending(&self) -> Option<AccessCheck> {
        self.lock().pending.take()
    }

    pub fn record_decision(&self, check: &AccessCheck, is_allowed: bool, reason: &str) {
        let decision = json!({"allowed": is_allowed, "reason": reason});
        self.lock().decided.insert(check.key.clone(), decision);
    }

    fn lock(&self) -> MutexGuard<'_, Decisions> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn decide(&self, attributes: &Value) -> Result<Value, String> {
        let mut decisions = self.lock();
        let check = AccessCheck::from_attributes(attributes);
        if let Some(decision) = decisions.decided.get(&check.key) {
            return Ok(decision.clone());
        }

        // The error stops the evaluation; the caller decides the check and evaluates again.
        decisions.pending = Some(check);
        Err("not decided yet".to_owned())
    }

    /// Declares `authorizer`; `resource` is the target of the request.
    pub(super) fn declare(
        &self,
        context: &mut Context<'_, '_>,
        resource: &Value,
    ) -> Result<(), String> {
        for name in METHOD_NAMES {
            let checker = self.clone();
            let handler: Handler = Box::new(move |call| {
                let result = match string_arguments(&call.args) {
                    Some(args) => {
                        let this = call.this.as_ref().and_then(|this| value::to_json(&**this));
                        call_method(name, this.unwrap_or_default(), &args, &checker)
                    }
                    None => Err("no such overload".to_owned()),
                };
                result
                    .map(|result| CowVal::Owned(value::from_json(&result)))
                    .map_err(|reason| ExecutionError::function_error(name, reason))
            });
            context.add_function(name, handler).map_err(|error| error.to_string())?;
        }

        let authorizer = json!({"requestResource": resource});
        context.add_variable_as_val("authorizer".to_owned(), value::from_json(&authorizer));
        Ok(())
    }
}

fn attribute(attributes: &Value, name: &str) -> String {
    attributes[name].as_str().unwrap_or_default().to_owned()
}

/// `None` if one of them is not a string.
fn string_arguments(args: &[CowVal<'_, '_>]) -> Option<Vec<String>> {
    args.iter().map(|arg| Some(arg.downcast_ref::<CelString<'_>>()?.inner().to_owned())).collect()
}

/// `this` holds the attributes that the chain of calls has set so far, or after `check` the
/// decision.
fn call_method(
    name: &str,
    mut this: Value,
    args: &[String],
    checker: &CelAuthorizer,
) -> Result<Value, String> {
    let Some(fields) = this.as_object_mut() else { return Err("no such overload".to_owned()) };
    match (name, args) {
        ("serviceAccount", [namespace, account]) => {
            fields.insert(name.to_owned(), format!("{namespace}:{account}").into());
        }
        ("fieldSelector" | "labelSelector", [_]) => {}
        ("group" | "resource" | "subresource" | "namespace" | "name" | "path", [text]) => {
            fields.remove("requestResource");
            fields.insert(name.to_owned(), text.as_str().into());
        }
        ("check", [verb]) => {
            fields.insert("verb".to_owned(), verb.as_str().into());
            return checker.decide(&this);
        }
        ("allowed" | "reason", []) => return Ok(fields.get(name).cloned().unwrap_or_default()),
        ("errored", []) => return Ok(false.into()),
        ("error", []) => return Ok("".into()),
        _ => return Err("no such overload".to_owned()),
    }
    Ok(this)
}
