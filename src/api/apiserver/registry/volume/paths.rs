//! Validation of paths that must not lead out of a directory.

use crate::field_errors::Errors;
use crate::field_path::Path;

/// The path must stay inside the volume and avoid the `..` prefix, which the kubelet reserves.
/// Source: `ValidateLocalNonReservedPath`.
pub(super) fn validate_non_reserved_path(path: &str, field: Path<'_>, errors: &mut Errors) {
    validate_descending_path(path, field, errors);
    // A path that begins with `../` has been reported above.
    if path.starts_with("..") && !path.starts_with("../") {
        errors.invalid(field, path, "must not start with '..'");
    }
}

/// Source: `validateLocalDescendingPath`.
pub(in crate::registry) fn validate_descending_path(
    path: &str,
    field: Path<'_>,
    errors: &mut Errors,
) {
    if path.starts_with('/') {
        errors.invalid(field, path, "must be a relative path");
    }
    validate_no_backsteps(path, field, errors);
}

pub(in crate::registry) fn validate_no_backsteps(path: &str, field: Path<'_>, errors: &mut Errors) {
    if has_backsteps(path) {
        errors.invalid(field, path, "must not contain '..'");
    }
}

pub(super) fn has_backsteps(path: &str) -> bool {
    path.split('/').any(|part| part == "..")
}
