//! What makes a failure strike as it did before, although the cluster has been changed since.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use podlab_model::patch::go_print;

use super::spec::{Change, Failure};
use super::variable::Variable;

/// These say how hard a failure strikes. Looked up anew, they would grow with the protection: the
/// majority of five masters is three, and a larger quota would be exceeded just the same.
pub(super) const SIZES: [Variable; 5] = [
    Variable::TooManyCpus,
    Variable::TooLittleMemory,
    Variable::ClaimMebibytes,
    Variable::BeyondQuota,
    Variable::Majority,
];

/// Stored attempts have it as JSON among the arguments of a script.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Repeat {
    pub(super) sizes: Vec<(Variable, Value)>,
    /// Commands that follow the failure's `prepare`, which would otherwise overwrite what they set.
    pub changes: Vec<String>,
    /// The patches of a variant. The failure's `prepare` leaves their fields as they are.
    #[serde(skip)]
    pub(crate) patches: Vec<Value>,
}

impl Repeat {
    #[must_use]
    pub fn is_as_hard_as(&self, other: &Self) -> bool {
        self.sizes == other.sizes
    }

    /// The failure with the changes in its preparation. It needs nothing, since a protection may
    /// take away just what it needs, as a limit does of `default-limit`.
    pub(super) fn prepared(&self, failure: &Failure) -> Failure {
        let changes = self.changes.iter().cloned().map(Change::Command);
        let mut prepared = Failure { needs: Vec::new(), ..failure.clone() };
        prepared.prepare.extend(changes.clone());
        for prepare in prepared.instead.iter_mut().filter_map(|form| form.prepare.as_mut()) {
            prepare.extend(changes.clone());
        }
        prepared
    }

    /// The same failure for a file, where no repeat goes with it.
    #[must_use]
    pub fn written(&self, failure: &Failure) -> Value {
        let bare = self.prepared(failure).without_protections();
        let mut text = serde_json::json!(bare).to_string();
        for (variable, size) in &self.sizes {
            let name = go_print(&serde_json::json!(variable));
            let quoted = Value::from(go_print(size)).to_string();
            text = text.replace(&format!("${{{name}}}"), &quoted[1..quoted.len() - 1]);
        }

        let mut fields: Value = serde_json::from_str(&text).expect("each size was escaped");
        if let Value::Object(fields) = &mut fields {
            fields.retain(|_, it| !it.is_null() && it.as_array().is_none_or(|it| !it.is_empty()));
        }
        fields
    }
}

/// Removes the fields from one patch that another sets too. List items are matched by name.
pub(super) fn remove_shared_fields(patch: &mut Value, other: &Value) {
    match (patch, other) {
        (Value::Object(fields), Value::Object(others)) => fields.retain(|name, value| {
            let Some(other) = others.get(name).filter(|_| name != "name") else { return true };
            let has_parts = |value: &Value| value.is_object() || value[0]["name"].is_string();
            remove_shared_fields(value, other);
            has_parts(value) && has_parts(other)
        }),
        (Value::Array(items), Value::Array(others)) => {
            for item in items.iter_mut().filter(|item| item["name"].is_string()) {
                if let Some(other) = others.iter().find(|other| other["name"] == item["name"]) {
                    remove_shared_fields(item, other);
                }
            }
        }
        _ => {}
    }
}
