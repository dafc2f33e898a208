//! Field validation errors (`field.ErrorList`), worded as in
//! `apimachinery/pkg/util/validation/field/errors.go`.

use std::fmt::Display;
use std::sync::Arc;

use serde_json::Value;

use podlab_engine::Sort;
use podlab_model::{Kind, names};

use super::status::{Details, FieldCause, Reason, Status, aggregate, group_kind};

/// The validation errors of one object, in the order found.
#[derive(Clone, Debug, Default)]
pub(super) struct Errors {
    causes: Vec<FieldCause>,
    /// Errors that do not fail the request, because the stored object has them too.
    tolerated: Vec<Arc<str>>,
}

impl Errors {
    #[must_use]
    pub(super) fn is_empty(&self) -> bool {
        self.causes.is_empty()
    }

    pub(super) fn count(&self) -> usize {
        self.causes.len()
    }

    /// `spec.containers: Required value: …`.
    pub(super) fn required(&mut self, field: impl Display, detail: &str) {
        self.add("FieldValueRequired", &field, with_detail("Required value", detail));
    }

    /// `spec.replicas: Invalid value: -1: …`.
    pub(super) fn invalid(
        &mut self,
        field: impl Display,
        value: impl Into<Value>,
        detail: impl Display,
    ) {
        self.add_invalid("FieldValueInvalid", &field, &value.into(), &detail);
    }

    /// Like `invalid`, for a value already formatted in Go syntax.
    pub(super) fn invalid_preformatted(
        &mut self,
        field: impl Display,
        value: &str,
        detail: impl Display,
    ) {
        self.add_invalid("FieldValueInvalid", &field, &value, &detail);
    }

    /// `spec.rule: Invalid value: …`, for a value too large to print.
    pub(super) fn invalid_without_value(&mut self, field: impl Display, detail: &str) {
        self.add("FieldValueInvalid", &field, format!("Invalid value: {detail}"));
    }

    /// Like `invalid`, with the reason `FieldValueTypeInvalid`.
    pub(super) fn wrong_type(
        &mut self,
        field: impl Display,
        value: impl Into<Value>,
        detail: impl Display,
    ) {
        self.add_invalid("FieldValueTypeInvalid", &field, &value.into(), &detail);
    }

    /// Whether any error prevents CEL validation rules from running.
    /// Source: `hasBlockingErr` of
    /// `apiextensions-apiserver/pkg/registry/customresource/strategy.go`.
    pub(super) fn has_blocking_error(&self) -> bool {
        const BLOCKING_REASONS: [&str; 5] = [
            "FieldValueNotSupported",
            "FieldValueRequired",
            "FieldValueTooLong",
            "FieldValueTooMany",
            "FieldValueTypeInvalid",
        ];
        self.causes.iter().any(|cause| BLOCKING_REASONS.contains(&cause.reason.as_str()))
    }

    /// Appends `nested`, prefixing each path with `field`.
    pub(super) fn append_under(&mut self, field: &str, nested: Self) {
        for cause in nested.causes {
            let path = match cause.field.as_str() {
                "" | "<nil>" => field.to_owned(),
                inner => format!("{field}.{inner}"),
            };
            self.add(&cause.reason, &path, cause.message);
        }
    }

    pub(super) fn append(&mut self, other: Self) {
        for cause in other.causes {
            self.add(&cause.reason, &cause.field, cause.message);
        }
    }

    /// Turns errors into warnings.
    pub(super) fn tolerate(&mut self, other: Self) {
        self.tolerated.extend(other.into_message().err().map(Arc::from));
    }

    pub(super) fn take_tolerated(&mut self) -> Vec<Arc<str>> {
        std::mem::take(&mut self.tolerated)
    }

    /// Orders the errors by their text.
    pub(super) fn sort(&mut self) {
        self.causes.stable_sort_by_key(|cause| format!("{}: {}", cause.field, cause.message));
    }

    /// One `Invalid value` for each of `messages`.
    pub(super) fn all_invalid(&mut self, field: impl Display, value: &str, messages: Vec<String>) {
        for message in messages {
            self.invalid(&field, value, message);
        }
    }

    /// One `Invalid value` with all of `messages` after `prefix`, if there are any.
    pub(super) fn joined_invalid(
        &mut self,
        field: impl Display,
        value: &str,
        prefix: &str,
        messages: &[String],
    ) {
        if !messages.is_empty() {
            self.invalid(field, value, format_args!("{prefix}{}", messages.join(",")));
        }
    }

    /// Requires a name that is not empty, and that `rule` has no message for.
    pub(super) fn required_name(
        &mut self,
        field: impl Display,
        name: &str,
        rule: fn(&str) -> Vec<String>,
    ) {
        match name {
            "" => self.required(field, ""),
            _ => self.all_invalid(field, name, rule(name)),
        }
    }

    /// Requires a value that is not empty, and is one of `allowed`.
    pub(super) fn required_choice(&mut self, field: impl Display, value: &str, allowed: &[&str]) {
        match value {
            "" => self.required(field, ""),
            _ => self.one_of(field, Some(value), allowed),
        }
    }

    /// Reports too many items, and returns whether there are.
    pub(super) fn exceeds(&mut self, field: impl Display, count: usize, max: usize) -> bool {
        if count > max {
            self.too_many(field, count as i64, max as i64);
        }
        count > max
    }

    /// Requires a `*` to be the only item of its list of `what`.
    pub(super) fn lone_wildcard(&mut self, field: impl Display, list: &[String], what: &str) {
        if list.len() > 1 && list.iter().any(|item| item == "*") {
            let detail = format_args!("if '*' is present, must not specify other {what}");
            self.invalid(field, list, detail);
        }
    }

    /// `spec.restartPolicy: Unsupported value: "x": supported values: …`.
    pub(super) fn unsupported(&mut self, field: impl Display, value: &str, supported: &[&str]) {
        self.unsupported_value(field, &value.into(), supported);
    }

    /// Like `unsupported`, for any JSON value.
    pub(super) fn unsupported_value(
        &mut self,
        field: impl Display,
        value: &Value,
        supported: &[&str],
    ) {
        self.unsupported_preformatted(field, &value.to_string(), supported);
    }

    pub(super) fn unsupported_preformatted(
        &mut self,
        field: impl Display,
        value: &str,
        supported: &[&str],
    ) {
        self.add("FieldValueNotSupported", &field, unsupported_message(value, supported));
    }

    /// Requires a value that is set to be one of `allowed`.
    pub(super) fn one_of(&mut self, field: impl Display, value: Option<&str>, allowed: &[&str]) {
        if let Some(value) = value
            && !allowed.contains(&value)
        {
            self.unsupported(field, value, allowed);
        }
    }

    /// Requires a number that is set to be zero or more.
    pub(super) fn non_negative(&mut self, field: impl Display, number: Option<impl Into<i64>>) {
        if let Some(number) = number.map(Into::into).filter(|number| *number < 0) {
            self.invalid(field, number, "must be greater than or equal to 0");
        }
    }

    /// Requires a port between 1 and 65535.
    pub(super) fn port_number(&mut self, field: impl Display, port: i32) {
        for message in names::port_number(port.into()) {
            self.invalid(&field, port, message);
        }
    }

    /// `spec.containers[1].name: Duplicate value: "app"`.
    pub(super) fn duplicate(&mut self, field: impl Display, value: impl Into<Value>) {
        self.add("FieldValueDuplicate", &field, format!("Duplicate value: {}", value.into()));
    }

    pub(super) fn duplicate_preformatted(&mut self, field: impl Display, value: &str) {
        self.add("FieldValueDuplicate", &field, format!("Duplicate value: {value}"));
    }

    /// `spec.containers[0].volumeMounts[0].name: Not found: "b"`.
    pub(super) fn not_found(&mut self, field: impl Display, value: &str) {
        self.add("FieldValueNotFound", &field, format!("Not found: {}", Value::from(value)));
    }

    /// Like `not_found`, with an explanation.
    pub(super) fn not_found_because(&mut self, field: impl Display, value: &str, detail: &str) {
        let message = format!("Not found: {}: {detail}", Value::from(value));
        self.add("FieldValueNotFound", &field, message);
    }

    /// `spec: Forbidden: …`.
    pub(super) fn forbidden(&mut self, field: impl Display, detail: &str) {
        self.add("FieldValueForbidden", &field, with_detail("Forbidden", detail));
    }

    /// `data: Too long: may not be more than 1048576 bytes`.
    pub(super) fn too_long(&mut self, field: impl Display, bytes_max: usize) {
        let bytes = if bytes_max == 1 { "byte" } else { "bytes" };
        self.add(
            "FieldValueTooLong",
            &field,
            format!("Too long: may not be more than {bytes_max} {bytes}"),
        );
    }

    /// `spec.list: Too many: 5: must have at most 3 items`.
    pub(super) fn too_many(&mut self, field: impl Display, count: i64, max: i64) {
        let items = if max == 1 { "item" } else { "items" };
        self.add(
            "FieldValueTooMany",
            &field,
            format!("Too many: {count}: must have at most {max} {items}"),
        );
    }

    fn add_invalid(
        &mut self,
        reason: &str,
        field: &dyn Display,
        value: &dyn Display,
        detail: &dyn Display,
    ) {
        self.add(reason, field, format!("Invalid value: {value}: {detail}"));
    }

    fn add(&mut self, reason: &str, field: &dyn Display, message: String) {
        let cause = FieldCause { reason: reason.to_owned(), message, field: field.to_string() };
        // `ErrorList.ToAggregate` leaves duplicates out.
        if !self.causes.contains(&cause) {
            self.causes.push(cause);
        }
    }

    /// 422: `Pod "web" is invalid: …`.
    #[must_use]
    pub(super) fn into_status(self, kind: Kind, name: &str) -> Status {
        self.into_invalid(&group_kind(kind), name)
    }

    /// Fails like `into_invalid` if there are errors, for a request body without a name.
    pub(super) fn into_result(self, group_kind: &str) -> Result<(), Box<Status>> {
        if self.is_empty() { Ok(()) } else { Err(Box::new(self.into_invalid(group_kind, ""))) }
    }

    /// Fails with all errors as one message, if there are any.
    pub(super) fn into_message(self) -> Result<(), String> {
        if self.is_empty() { Ok(()) } else { Err(self.message()) }
    }

    fn message(&self) -> String {
        aggregate(&self.texts())
    }

    pub(super) fn texts(&self) -> Vec<String> {
        self.causes.iter().map(|cause| format!("{}: {}", cause.field, cause.message)).collect()
    }

    /// 422 for something other than an object, such as a patch.
    #[must_use]
    pub(super) fn into_invalid(self, group_kind: &str, name: &str) -> Status {
        let message = format!("{group_kind} \"{name}\" is invalid: {}", self.message());

        let (kind, group) = group_kind.split_once('.').unwrap_or((group_kind, ""));
        let details = Details {
            name: name.to_owned(),
            group: group.to_owned(),
            kind: kind.to_owned(),
            causes: self.causes,
            ..Details::default()
        };
        Status { details: Some(Box::new(details)), ..Status::new(422, Reason::Invalid, message) }
    }
}

fn unsupported_message(value: &str, supported: &[&str]) -> String {
    let quoted: Vec<_> = supported.iter().map(|one| format!("\"{one}\"")).collect();
    format!("Unsupported value: {value}: supported values: {}", quoted.join(", "))
}

fn with_detail(type_: &str, detail: &str) -> String {
    if detail.is_empty() { type_.to_owned() } else { format!("{type_}: {detail}") }
}
