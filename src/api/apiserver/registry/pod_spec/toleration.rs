//! Validation of tolerations. Source: `ValidateTolerations`.

use podlab_model::core::Toleration;
use podlab_model::names;

use crate::field_errors::Errors;
use crate::field_path::Path;

const EFFECTS: [&str; 3] = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

pub(in crate::registry) fn validate(
    tolerations: &[Toleration],
    field: Path<'_>,
    errors: &mut Errors,
) {
    for (index, toleration) in tolerations.iter().enumerate() {
        let field = field.index(index);
        let key = toleration.key.as_deref().unwrap_or_default();
        let value = toleration.value.as_deref().unwrap_or_default();
        let operator = toleration.operator.as_deref().unwrap_or_default();
        let effect = toleration.effect.as_deref().unwrap_or_default();

        if !key.is_empty() {
            errors.all_invalid(field.child("key"), key, names::label_key(key));
        } else if operator != "Exists" {
            let detail = "operator must be Exists when `key` is empty, which means \"match all \
                 values and all keys\"";
            errors.invalid(field.child("operator"), operator, detail);
        }
        if toleration.toleration_seconds.is_some() && effect != "NoExecute" {
            let detail = "effect must be 'NoExecute' when `tolerationSeconds` is set";
            errors.invalid(field.child("effect"), effect, detail);
        }

        match operator {
            "Equal" | "" => {
                let messages = names::label_value(value);
                if !messages.is_empty() {
                    errors.invalid(field.child("operator"), value, messages.join(";"));
                }
            }
            "Exists" if value.is_empty() => {}
            "Exists" => errors.invalid(
                field.child("operator"),
                value,
                "value must be empty when `operator` is 'Exists'",
            ),
            // They need the feature gate `TaintTolerationComparisonOperators`, yet upstream lists
            // them as supported.
            "Lt" | "Gt" => {
                let listed = ["Equal", "Exists", "Lt", "Gt"];
                errors.unsupported(field.child("operator"), operator, &listed);
            }
            other => errors.unsupported(field.child("operator"), other, &["Equal", "Exists"]),
        }

        if !effect.is_empty() {
            errors.one_of(field.child("effect"), Some(effect), &EFFECTS);
        }
    }
}
