//! Protobuf decoding errors, with the messages of Go's decoder.

use thiserror::Error;

#[derive(Clone, Debug, Error, PartialEq, Eq)]
pub enum DecodeError {
    /// The magic prefix is missing.
    #[error(
        "provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]"
    )]
    NotProtobuf,
    #[error("unexpected EOF")]
    Truncated,
    /// A number has more than 64 bits.
    #[error("proto: integer overflow")]
    Overflow,
    /// The field number is zero or the wire type is unknown.
    #[error("proto: illegal tag {number} (wire type {wire_type})")]
    IllegalTag { number: u64, wire_type: u64 },
    /// The wire type does not match the field's declaration.
    #[error("proto: wrong wireType = {wire_type} for field {field}")]
    WrongWireType { wire_type: u64, field: &'static str },
    /// The envelope names no kind.
    #[error("Object 'Kind' is missing in 'unknown'")]
    MissingKind,
    /// The envelope names no version.
    #[error("Object 'apiVersion' is missing in 'unknown'")]
    MissingVersion,
    #[error(
        "no kind \"{kind}\" is registered for version \"{api_version}\" in scheme \
         \"pkg/api/legacyscheme/scheme.go:30\""
    )]
    UnknownKind { api_version: String, kind: String },
    /// The envelope has a content encoding, which no Kubernetes client uses.
    #[error("content encoding {0:?} is not supported")]
    Encoding(String),
    #[error("exceeded max depth")]
    TooDeep,
    /// A timestamp outside the range of RFC 3339.
    #[error("Time.MarshalJSON: year outside of range [0,9999]")]
    Year,
    /// Invalid embedded JSON, or a number that JSON cannot represent.
    #[error("{0}")]
    Json(String),
}
