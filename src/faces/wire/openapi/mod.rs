//! OpenAPI documents, which clients use for `kubectl explain`, patch computation and validation.
//!
//! Version 3 is one document for each group and version and an index of them; version 2 is one
//! document for everything. Both are built from the schemas of the wire types and the table of
//! fields.
//!
//! **Simplified:** default values, unions and descriptions of enum values are omitted.

mod custom;
mod definitions;
mod document;
mod gnostic;
mod operation;
mod paths;
mod swagger;
#[cfg(test)]
mod tests;

pub use custom::custom;
pub use document::Document;
pub(crate) use document::Documents;
pub(crate) use gnostic::{SWAGGER_PROTOBUF, SWAGGER_PROTOBUF_CONTENT_TYPE, swagger_protobuf};
pub(crate) use swagger::swagger;
