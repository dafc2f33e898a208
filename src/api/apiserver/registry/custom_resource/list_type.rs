//! Lists of type `set` or `map` may have no duplicates.
//!
//! Source: `apiextensions-apiserver/pkg/apiserver/schema/listtype/validation.go`.

use podlab_engine::SortedMap;

use crate::field_errors::Errors;

use super::field::{Field, MapKeys};

pub(super) fn check(field: &Field<'_>, errors: &mut Errors) {
    let mut counts: SortedMap<String, usize> = SortedMap::new();
    for (index, element) in field.value.as_array().into_iter().flatten().enumerate() {
        let identity = match field.schema.x_kubernetes_list_type.as_deref() {
            Some("set") => Some(element.clone()),
            _ => field.map_key(element),
        };
        let Some(identity) = identity else { break };

        // Only the first repetition is reported.
        let count = counts.entry(identity.to_string()).or_default();
        *count += 1;
        if *count == 2 {
            errors.duplicate(format_args!("{}[{index}]", field.path), identity);
        }
    }

    for child in field.children(MapKeys::Bracketed) {
        check(&child, errors);
    }
}
