//! The file of `--encryption-provider-config`: which providers write and read which resources.
//!
//! Source: `apiserver/pkg/server/options/encryptionconfig/config.go`,
//! `apiserver/pkg/apis/apiserver/validation/validation_encryption.go`.

use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use podlab_model::Kind;

use super::provider::{Cipher, Key, Provider};
use crate::config_file::{self, STRING, STRINGS, Struct, Type, items, text, texts};
use crate::field_errors::Errors;

const KEYS: (&str, Type) = (
    "keys",
    Type::List(&Type::Struct(&Struct {
        name: "Key",
        fields: &[("name", STRING), ("secret", STRING)],
    })),
);
const AES: Struct = Struct { name: "AESConfiguration", fields: &[KEYS] };
const PROVIDER: Struct = Struct {
    name: "ProviderConfiguration",
    fields: &[
        ("aesgcm", Type::Struct(&AES)),
        ("aescbc", Type::Struct(&AES)),
        ("secretbox", Type::Struct(&Struct { name: "SecretboxConfiguration", fields: &[KEYS] })),
        ("identity", Type::Struct(&Struct { name: "IdentityConfiguration", fields: &[] })),
        ("kms", Type::Any),
    ],
};
const RESOURCES: Struct = Struct {
    name: "ResourceConfiguration",
    fields: &[("resources", STRINGS), ("providers", Type::List(&Type::Struct(&PROVIDER)))],
};
const CONFIGURATION: Struct = Struct {
    name: "EncryptionConfiguration",
    fields: &[
        ("apiVersion", STRING),
        ("kind", STRING),
        ("resources", Type::List(&Type::Struct(&RESOURCES))),
    ],
};

/// `secrets`, `deployments.apps`, `*.` for the core group, `*.*` for all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct GroupResource<'a> {
    resource: &'a str,
    group: &'a str,
}

impl<'a> GroupResource<'a> {
    fn parse(name: &'a str) -> Self {
        let (resource, group) = name.split_once('.').unwrap_or((name, ""));
        Self { resource, group }
    }

    fn covers(self, other: Self) -> bool {
        self == other || (self.resource == "*" && (self.group == "*" || self.group == other.group))
    }
}

/// Without a file, nothing is encrypted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Config {
    /// No rule is covered by an earlier one.
    rules: Vec<Rule>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Rule {
    resource: String,
    providers: Vec<Provider>,
}

impl Config {
    /// `file` is the text at `path`, or the reason why it cannot be read.
    pub(crate) fn load(path: &str, file: Result<String, String>) -> Result<Self, String> {
        let parsing = |error| format!("error while parsing file: {error}");
        let value = decode(path, file).map_err(parsing)?;
        validate(&value).map_err(parsing)?;

        let mut config = Self::default();
        for entry in items(&value["resources"]) {
            let providers: Vec<_> =
                items(&entry["providers"]).iter().map(read_provider).collect::<Result<_, _>>()?;
            for resource in texts(&entry["resources"]) {
                config.add(resource, &providers)?;
            }
        }
        Ok(config)
    }

    fn add(&mut self, resource: String, providers: &[Provider]) -> Result<(), String> {
        let new = GroupResource::parse(&resource);
        match self.rules.iter_mut().find(|rule| GroupResource::parse(&rule.resource).covers(new)) {
            Some(rule) if rule.resource.starts_with('*') => {
                return Err(format!(
                    "error while building transformers: resource \"{resource}\" is masked by \
                     earlier rule \"{}\"",
                    rule.resource
                ));
            }
            Some(rule) => rule.providers.extend_from_slice(providers),
            None => self.rules.push(Rule { resource, providers: providers.to_vec() }),
        }
        Ok(())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.rules.is_empty()
    }

    /// The first of them writes, and all read. `None` for a kind that the file does not cover.
    pub(super) fn providers(&self, kind: Kind) -> Option<&[Provider]> {
        let wanted = GroupResource { resource: kind.info().plural, group: kind.info().group };
        let rule =
            self.rules.iter().find(|rule| GroupResource::parse(&rule.resource).covers(wanted))?;
        Some(&rule.providers)
    }
}

fn decode(path: &str, file: Result<String, String>) -> Result<Value, String> {
    let name = format!("encryption provider configuration file \"{path}\"");
    let file =
        file.map_err(|error| format!("error while loading file: error reading {name}: {error}"))?;
    if file.is_empty() {
        return Err(format!("error while loading file: {name} is empty"));
    }
    decode_strictly(&file).map_err(|error| format!("error decoding {name}: {error}"))
}

fn decode_strictly(file: &str) -> Result<Value, String> {
    let value = config_file::read(file)?;
    match (text(&value["apiVersion"]), text(&value["kind"])) {
        // The scheme has the second too, because old documentation showed it.
        ("apiserver.config.k8s.io/v1", "EncryptionConfiguration") | ("v1", "EncryptionConfig") => {}
        (_, "") => return Err(format!("Object 'Kind' is missing in '{file}'")),
        ("", _) => return Err(format!("Object 'apiVersion' is missing in '{file}'")),
        (version, kind) => {
            return Err(format!(
                "no kind \"{kind}\" is registered for version \"{version}\" in scheme \
                 \"pkg/server/options/encryptionconfig/config.go:142\""
            ));
        }
    }
    config_file::check(&value, &CONFIGURATION)?.map_or(Ok(value), Err)
}

/// The provider has been validated.
fn read_provider(provider: &Value) -> Result<Provider, String> {
    if !provider["kms"].is_null() {
        return Err("the encryption provider kms is not modelled by podlab".into());
    }
    let Some(cipher) = cipher_of(provider) else { return Ok(Provider::Identity) };

    let keys = items(&provider[cipher.as_str()]["keys"]).iter().map(|key| {
        let secret = secret_of(key).expect("the key was validated");
        Arc::new(Key { cipher, name: text(&key["name"]).to_owned(), secret })
    });
    Ok(Provider::Keys(keys.collect()))
}

fn cipher_of(provider: &Value) -> Option<Cipher> {
    Cipher::ALL.into_iter().find(|cipher| !provider[cipher.as_str()].is_null())
}

/// Go skips line breaks in base64.
fn secret_of(key: &Value) -> Option<Vec<u8>> {
    STANDARD.decode(text(&key["secret"]).replace(['\r', '\n'], "")).ok()
}

fn validate(value: &Value) -> Result<(), String> {
    let mut errors = Errors::default();
    for (index, entry) in
        required_items(&value["resources"], "resources", &mut errors).iter().enumerate()
    {
        let field = format!("resources[{index}].resources");
        let names = required_items(&entry["resources"], &field, &mut errors);
        validate_names(names, &field, &mut errors);

        let field = format!("resources[{index}].providers");
        let providers = required_items(&entry["providers"], &field, &mut errors);
        for (index, provider) in providers.iter().enumerate() {
            validate_provider(provider, &format!("{field}[{index}]"), &mut errors);
        }
    }
    errors.into_message()
}

fn required_items<'v>(list: &'v Value, field: &str, errors: &mut Errors) -> &'v [Value] {
    if items(list).is_empty() {
        errors.required(field, &format!("at least one {field} is required"));
    }
    items(list)
}

fn validate_names(names: &[Value], field: &str, errors: &mut Errors) {
    let parsed: Vec<_> = names.iter().map(|name| GroupResource::parse(text(name))).collect();
    if parsed.iter().enumerate().any(|(index, one)| parsed[..index].contains(one)) {
        errors.invalid(field, names, "the same resource cannot be specified multiple times");
    }
    if parsed.iter().any(|one| parsed.iter().any(|other| one != other && one.covers(*other))) {
        let detail = "using overlapping resources such as 'secrets' and '*.' in the same resource \
            list is not allowed as they will be masked";
        errors.invalid(field, names, detail);
    }

    for (index, name) in names.iter().map(text).enumerate() {
        if let Some(detail) = name_error(name) {
            errors.invalid(format!("{field}[{index}]"), name, detail);
        }
    }
}

fn name_error(name: &str) -> Option<&'static str> {
    let GroupResource { resource, group } = GroupResource::parse(name);
    Some(match (name, group) {
        _ if name.to_lowercase() != name => "resource name should not contain capital letters",
        ("*", _) => {
            "use '*.' to encrypt all the resources from core API group or *.* to encrypt all \
             resources"
        }
        ("apiserveripinfo" | "serviceipallocations" | "servicenodeportallocations", _) => {
            "resources which do not have REST API/s cannot be encrypted"
        }
        (_, "events.k8s.io") => {
            "'*.events.k8s.io' objects are stored using the 'events' API group in etcd. Use \
             'events' instead in the config file"
        }
        (_, "extensions") => {
            "'extensions' group has been removed and cannot be used for encryption"
        }
        (_, "*") if resource != "*" => {
            "encrypting the same resource across groups is not supported"
        }
        _ => return None,
    })
}

fn validate_provider(provider: &Value, field: &str, errors: &mut Errors) {
    let given = PROVIDER.fields.iter().filter(|(name, _)| !provider[*name].is_null());
    let detail = match given.count() {
        0 => Some(
            "provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, \
             Secretbox, Identity",
        ),
        1 => None,
        _ => Some(
            "more than one provider specified in a single element, should split into different \
             list elements",
        ),
    };
    if let Some(detail) = detail {
        errors.invalid_preformatted(field, &internal_form(provider), detail);
    }

    let Some(cipher) = cipher_of(provider) else { return };
    let field = format!("{field}.{}.keys", cipher.as_str());
    let keys = items(&provider[cipher.as_str()]["keys"]);
    if keys.is_empty() {
        errors.required(&field, "at least one keys is required");
    }
    for (index, key) in keys.iter().enumerate() {
        validate_key(key, cipher, &format!("{field}[{index}]"), errors);
    }
}

/// An error prints a provider as JSON, with the fields of the Go type in their order.
fn internal_form(provider: &Value) -> String {
    let [gcm, cbc, secretbox] = Cipher::ALL.map(|cipher| {
        let Some(keys) = provider[cipher.as_str()].get("keys") else { return Value::Null };
        let keys =
            items(keys).iter().map(|key| json!({"Name": key["name"], "Secret": key["secret"]}));
        json!({"Keys": keys.collect::<Vec<_>>()})
    });
    format!(
        r#"{{"AESGCM":{gcm},"AESCBC":{cbc},"Secretbox":{secretbox},"Identity":{},"KMS":{}}}"#,
        provider["identity"], provider["kms"]
    )
}

fn validate_key(key: &Value, cipher: Cipher, field: &str, errors: &mut Errors) {
    if text(&key["name"]).is_empty() {
        errors.required(format!("{field}.name"), "name is a mandatory field for a key");
    }

    let field = format!("{field}.secret");
    if text(&key["secret"]).is_empty() {
        return errors.required(field, "secret is a mandatory field for a key");
    }
    let Some(secret) = secret_of(key) else {
        return errors.invalid(field, "REDACTED", "secrets must be base64 encoded");
    };

    let sizes: &[usize] = if cipher == Cipher::Secretbox { &[32] } else { &[16, 24, 32] };
    if !sizes.contains(&secret.len()) {
        let detail = format!(
            "secret is not of the expected length, got {}, expected one of {}",
            secret.len(),
            format!("{sizes:?}").replace(',', "")
        );
        errors.invalid(field, "REDACTED", detail);
    }
}
