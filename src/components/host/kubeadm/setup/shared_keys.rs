//! The keys that all control plane nodes share, and their way through the Secret `kubeadm-certs`.
//!
//! Source: `phases/copycerts`. **Simplified.** The cipher is a stream of SHA-256, and not AES-GCM.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use podlab_apiserver::{Reason, Verb};
use podlab_engine::{SimDuration, hex};
use podlab_model::bootstrap_token::BootstrapToken;
use podlab_model::{Kind, time};
use podlab_x509::{Certificate, Digest, PrivateKey, PublicKey};

use super::client::{self, Answer, Question};
use super::fields::PKI;
use super::objects::{self, KEYS_SECRET, SYSTEM};
use super::workflow::{Attempt, Workflow};

/// Below the folder of the certificates. In the Secret, a name has `-` for `/`.
const FILES: [&str; 8] = [
    "ca.crt",
    "ca.key",
    "sa.key",
    "sa.pub",
    "front-proxy-ca.crt",
    "front-proxy-ca.key",
    "etcd/ca.crt",
    "etcd/ca.key",
];
const KEY_BYTES: usize = 32;
const TAG_BYTES: usize = 16;
/// Source: `DefaultCertTokenDuration`.
const LIFETIME: SimDuration = SimDuration::from_secs(2 * 3_600);

/// Source: `ValidateCertificateKey`.
pub(super) fn check_key(key: &str) -> Result<(), String> {
    const INVALID: &str = "certificate key decoding error: encoding/hex:";
    if let Some(letter) = key.chars().find(|letter| !letter.is_ascii_hexdigit()) {
        return Err(format!("{INVALID} invalid byte: U+{:04X} '{letter}'", u32::from(letter)));
    }

    match key.len() {
        length if length % 2 == 1 => Err(format!("{INVALID} odd length hex string")),
        length if length == 2 * KEY_BYTES => Ok(()),
        length => Err(format!(
            "invalid certificate key size {}, the key must be an AES key of size {KEY_BYTES}",
            length / 2
        )),
    }
}

fn new_key(workflow: &mut Workflow<'_>) -> String {
    let mut random = workflow.random();
    hex::encode(&[random.uuid_bytes(), random.uuid_bytes()].concat())
}

pub(super) fn print_new_key(workflow: &mut Workflow<'_>) -> Attempt {
    let key = new_key(workflow);
    workflow.say(&key);
    Ok(())
}

fn tag(key: &str, plain: &[u8]) -> Vec<u8> {
    Digest::Sha256.of(&[key.to_lowercase().as_bytes(), plain].concat())[..TAG_BYTES].to_vec()
}

/// Encrypts and decrypts.
fn mask(key: &str, tag: &[u8], bytes: &[u8]) -> Vec<u8> {
    let key = key.to_lowercase();
    let blocks = (0_u32..)
        .map(|number| Digest::Sha256.of(&[key.as_bytes(), tag, &number.to_be_bytes()].concat()));
    bytes.iter().zip(blocks.flatten()).map(|(byte, pad)| byte ^ pad).collect()
}

fn encrypt(key: &str, plain: &[u8]) -> Vec<u8> {
    let tag = tag(key, plain);
    [mask(key, &tag, plain), tag].concat()
}

fn decrypt(key: &str, sealed: &[u8]) -> Option<Vec<u8>> {
    let (bytes, given) = sealed.split_last_chunk::<TAG_BYTES>()?;
    let plain = mask(key, given, bytes);
    (tag(key, &plain) == given).then_some(plain)
}

pub(super) fn upload(workflow: &mut Workflow<'_>) -> Attempt {
    if !workflow.run.arguments.flags.upload_certs {
        workflow.say("[upload-certs] Skipping phase. Please see --upload-certs");
        return Ok(());
    }

    workflow.connect_as_administrator()?;
    if workflow.run.configuration.certificate_key().is_none() {
        workflow.run.configuration.node["certificateKey"] = new_key(workflow).into();
    }
    workflow.say(&format!(
        "[upload-certs] Storing the certificates in Secret {KEYS_SECRET:?} in the {SYSTEM:?} Namespace"
    ));

    // The Secret belongs to a token, and so is deleted when that expires.
    let owner = BootstrapToken {
        description: "Proxy for managing TTL for the kubeadm-certs secret".to_owned(),
        expires: Some(time::timestamp(workflow.now() + LIFETIME)),
        ..workflow.new_token()
    };
    let request = client::creation(objects::token_secret(&owner));
    workflow.then_ask(request, "error uploading certs: error creating token", store);
    Ok(())
}

fn store(workflow: &mut Workflow<'_>, _: &Question, answer: Answer) -> Attempt {
    let owner = answer.map_err(|error| workflow.retry(error))?;
    let key = workflow.run.configuration.certificate_key().expect("it has one by now").to_owned();

    let mut data = json!({});
    for name in FILES {
        let text = workflow.node().read_file(&format!("{PKI}/{name}"));
        let sealed = text.map(|text| encrypt(&key, text.as_bytes()));
        data[name.replace('/', "-")] = STANDARD.encode(sealed.unwrap_or_default()).into();
    }

    for object in objects::shared_keys(&data, &owner) {
        workflow.then_put(object, "error uploading certs");
    }
    if !workflow.run.arguments.flags.skip_certificate_key_print {
        workflow.then_say(&format!("[upload-certs] Using certificate key:\n{key}"));
    }
    Ok(())
}

pub(super) fn download(workflow: &mut Workflow<'_>) -> Attempt {
    if workflow.run.configuration.certificate_key().is_none() {
        return Ok(());
    }

    workflow.say(&format!(
        "[download-certs] Downloading the certificates in Secret {KEYS_SECRET:?} in the {SYSTEM:?} Namespace"
    ));
    let request = client::request(Verb::Get, Kind::Secret, SYSTEM, KEYS_SECRET);
    workflow.then_ask(request, "error downloading certs: error downloading the secret", save);
    Ok(())
}

fn save(workflow: &mut Workflow<'_>, _: &Question, answer: Answer) -> Attempt {
    let secret = answer.map_err(|error| match error.reason {
        Reason::NotFound => format!(
            "error downloading certs: error downloading the secret: Secret {KEYS_SECRET:?} was not found in the \
             {SYSTEM:?} Namespace. This Secret might have expired. Please, run `kubeadm init phase upload-certs \
             --upload-certs` on a control plane to generate a new one"
        ),
        _ => error.message,
    })?;

    let key = workflow.run.configuration.certificate_key().expect("it has been checked");
    let mut files = Vec::new();
    for name in FILES {
        let encoded = secret["data"][name.replace('/', "-")].as_str().ok_or_else(|| {
            format!(
                "error downloading certs: the Secret does not include the required certificate or key - \
                 name: {name}, path: {PKI}/{name}"
            )
        })?;
        if encoded.is_empty() {
            continue;
        }

        let plain = STANDARD.decode(encoded).ok().and_then(|sealed| decrypt(key, &sealed));
        let plain = plain.ok_or_else(|| {
            "error downloading certs: error decoding secret data with provided key: cipher: message authentication failed".to_owned()
        })?;
        if !is_certificate_or_key(&plain) {
            return Err("error downloading certs: unknown data found in Secret entry"
                .to_owned()
                .into());
        }
        files.push((format!("{PKI}/{name}"), plain));
    }

    workflow.say(&format!("[download-certs] Saving the certificates to the folder: {PKI:?}"));
    for (file, plain) in files {
        workflow.write_file(&file, &String::from_utf8_lossy(&plain));
    }
    Ok(())
}

/// Source: `writeCertOrKey`.
fn is_certificate_or_key(pem: &[u8]) -> bool {
    PrivateKey::from_pem(pem).is_some()
        || PublicKey::from_pem(pem).is_some()
        || Certificate::from_pem(pem).is_some()
}
