//! The bytes of a stored value, as another client of etcd sees them.
//!
//! Source: `apimachinery/pkg/runtime/serializer/protobuf`, and `generated.proto` of `core/v1`,
//! `meta/v1` and `runtime`.

use podlab_etcd::KeyValue;
use podlab_model::core::Secret;
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Meta, Object};

use crate::stored::Stored;

const MAGIC: &[u8] = b"k8s\0";
const VARINT: u64 = 0;
const LENGTH_DELIMITED: u64 = 2;

/// A Secret is in protobuf, where its data is not in base64. Other objects are in JSON. Empty for a
/// value that is no object.
#[must_use]
pub fn bytes_at_rest(entry: &KeyValue<Stored>) -> Vec<u8> {
    let plain = match Stored::read(entry) {
        None => return Vec::new(),
        Some(Object::Secret(secret)) => encode_secret(&secret),
        Some(object) => object.to_value().to_string().into_bytes(),
    };

    match entry.value.encryption_key() {
        None => plain,
        Some(key) => key.ciphertext(plain.len(), &format!("{} {}", entry.key, entry.mod_revision)),
    }
}

/// A protobuf message that is being written.
#[derive(Default)]
struct Message(Vec<u8>);

impl Message {
    fn pair(first: &str, second: &[u8]) -> Self {
        Self::default().bytes(1, first.as_bytes()).bytes(2, second)
    }

    fn bytes(self, field: u64, bytes: &[u8]) -> Self {
        let mut message = self.varint(field << 3 | LENGTH_DELIMITED).varint(bytes.len() as u64);
        message.0.extend_from_slice(bytes);
        message
    }

    fn number(self, field: u64, number: u64) -> Self {
        self.varint(field << 3 | VARINT).varint(number)
    }

    fn varint(mut self, mut number: u64) -> Self {
        while number >= 0x80 {
            self.0.push(number as u8 | 0x80);
            number >>= 7;
        }
        self.0.push(number as u8);
        self
    }
}

fn encode_secret(secret: &Secret) -> Vec<u8> {
    let mut body = Message::default().bytes(1, &encode_metadata(&secret.metadata).0);
    for (key, value) in secret.data.iter().flatten() {
        body = body.bytes(2, &Message::pair(key, &value.0).0);
    }
    body = body.bytes(3, secret.type_.as_deref().unwrap_or_default().as_bytes());
    if let Some(is_immutable) = secret.immutable {
        body = body.number(5, is_immutable.into());
    }

    // The envelope ends with an empty content encoding and content type.
    let type_meta = Message::pair("v1", b"Secret");
    Message(MAGIC.to_vec()).bytes(1, &type_meta.0).bytes(2, &body.0).bytes(3, b"").bytes(4, b"").0
}

/// Without owners, finalizers and managed fields. The resourceVersion is never stored.
fn encode_metadata(metadata: &ObjectMeta) -> Message {
    let created = metadata.creation_timestamp.as_ref().map_or(0, |time| time.0.as_second());
    let created = Message::default().number(1, created.unsigned_abs()).number(2, 0);
    let mut message = Message::default()
        .bytes(1, metadata.name().as_bytes())
        .bytes(2, metadata.generate_name.as_deref().unwrap_or_default().as_bytes())
        .bytes(3, metadata.namespace().as_bytes())
        .bytes(4, b"")
        .bytes(5, metadata.uid().as_bytes())
        .bytes(6, b"")
        .number(7, 0)
        .bytes(8, &created.0);

    for (field, map) in [(11, &metadata.labels), (12, &metadata.annotations)] {
        for (key, value) in map.iter().flatten() {
            message = message.bytes(field, &Message::pair(key, value.as_bytes()).0);
        }
    }
    message
}
