//! ConfigMaps and Secrets. Source:
//! `pkg/registry/core/{configmap,secret}/strategy.go`, `validation.go`.

use podlab_model::core::{ConfigMap, Secret};
use podlab_model::{ByteString, Meta, json_error, names, well_known};

use super::Strategy;
use crate::field_errors::Errors;

/// Limit on the total size of the values, in bytes. Source: `core.MaxSecretSize`.
const SIZE_MAX: usize = 1024 * 1024;
const IMMUTABLE: &str = "field is immutable when `immutable` is set";

impl Strategy for ConfigMap {
    const VALIDATES_UPDATE_FIRST: bool = true;

    fn validate(&self, errors: &mut Errors) {
        let mut size = 0;
        // `data` and `binaryData` become files of one directory, so they share keys and size limit.
        for (key, value) in self.data.iter().flatten() {
            errors.all_invalid(format_args!("data[{key}]"), key, names::config_map_key(key));
            if self.binary_data.as_ref().is_some_and(|binary| binary.contains_key(key)) {
                errors.invalid(
                    format_args!("data[{key}]"),
                    key.as_str(),
                    "duplicate of key present in binaryData",
                );
            }
            size += value.len();
        }
        for (key, value) in self.binary_data.iter().flatten() {
            errors.all_invalid(format_args!("binaryData[{key}]"), key, names::config_map_key(key));
            size += value.0.len();
        }

        if size > SIZE_MAX {
            // Go prints the empty field path as `[]`.
            errors.too_long("[]", SIZE_MAX);
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if old.immutable != Some(true) {
            return;
        }

        if self.immutable != Some(true) {
            errors.forbidden("immutable", IMMUTABLE);
        }
        if self.data != old.data {
            errors.forbidden("data", IMMUTABLE);
        }
        if self.binary_data != old.binary_data {
            errors.forbidden("binaryData", IMMUTABLE);
        }
    }
}

impl Strategy for Secret {
    const VALIDATES_UPDATE_FIRST: bool = true;

    fn set_defaults(&mut self) {
        if self.type_.as_ref().is_none_or(String::is_empty) {
            self.type_ = Some("Opaque".into());
        }
        // `stringData` is merged into `data` (`conversion.go`, `Convert_v1_Secret_To_core_Secret`).
        for (key, value) in self.string_data.take().into_iter().flatten() {
            let value = ByteString(value.into_bytes());
            self.data.get_or_insert_default().insert(key, value);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let mut size = 0;
        for (key, value) in self.data.iter().flatten() {
            errors.all_invalid(format_args!("data[{key}]"), key, names::config_map_key(key));
            size += value.0.len();
        }

        if size > SIZE_MAX {
            errors.too_long("data", SIZE_MAX);
        }
        validate_type(self, errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if self.type_ != old.type_ {
            errors.invalid("type", self.type_.clone().unwrap_or_default(), "field is immutable");
        }

        if old.immutable != Some(true) {
            return;
        }

        if self.immutable != Some(true) {
            errors.forbidden("immutable", IMMUTABLE);
        }
        if self.data != old.data {
            errors.forbidden("data", IMMUTABLE);
        }
    }
}

/// Checks that a Secret has the keys that its type requires. Source: `ValidateSecret`.
fn validate_type(secret: &Secret, errors: &mut Errors) {
    match secret.type_.as_deref().unwrap_or_default() {
        "kubernetes.io/tls" => require_keys(secret, &["tls.crt", "tls.key"], errors),
        "kubernetes.io/ssh-auth"
            if value_of(secret, "ssh-privatekey").is_none_or(|key| key.0.is_empty()) =>
        {
            errors.required("data[ssh-privatekey]", "");
        }
        // One of them is enough.
        "kubernetes.io/basic-auth"
            if value_of(secret, "username").or(value_of(secret, "password")).is_none() =>
        {
            require_keys(secret, &["username", "password"], errors);
        }
        "kubernetes.io/dockercfg" => require_json(secret, ".dockercfg", errors),
        "kubernetes.io/dockerconfigjson" => require_json(secret, ".dockerconfigjson", errors),
        "kubernetes.io/service-account-token" => {
            let account = well_known::SERVICE_ACCOUNT_NAME_ANNOTATION;
            if secret.metadata.annotation(account).is_none_or(str::is_empty) {
                errors.required(format_args!("metadata.annotations[{account}]"), "");
            }
        }
        _ => {}
    }
}

fn value_of<'a>(secret: &'a Secret, key: &str) -> Option<&'a ByteString> {
    secret.data.as_ref()?.get(key)
}

fn require_keys(secret: &Secret, keys: &[&str], errors: &mut Errors) {
    for key in keys {
        if value_of(secret, key).is_none() {
            errors.required(format_args!("data[{key}]"), "");
        }
    }
}

fn require_json(secret: &Secret, key: &str, errors: &mut Errors) {
    let field = format!("data[{key}]");
    let Some(value) = value_of(secret, key) else { return errors.required(field, "") };
    let text = String::from_utf8_lossy(&value.0);
    if let Err(error) = serde_json::from_str::<serde_json::Map<String, serde_json::Value>>(&text) {
        let (_, detail) = json_error::describe(&text, &error);
        errors.invalid(field, "<secret contents redacted>", detail);
    }
}
