//! Content negotiation: the `Accept` header.
//!
//! Source: `apiserver/pkg/endpoints/handlers/negotiation/negotiate.go`.

use podlab_engine::go_parse;
use podlab_model::{json_text, ordered_json, yaml};
use serde_json::Value;

use super::query::Query;
use crate::{Reason, Status};

/// The form in which objects are returned (the `as` parameter).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Representation {
    #[default]
    Object,
    /// A `Table`, as `kubectl get` requests.
    Table,
    /// `PartialObjectMetadata`.
    Metadata,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Encoding {
    /// Also the fallback for clients that prefer protobuf.
    #[default]
    Json,
    IndentedJson,
    Yaml,
}

impl Encoding {
    /// JSON, indented on request and for programs that show it to people.
    #[must_use]
    pub fn json(query: &Query, user_agent: &str) -> Self {
        let is_pretty = match query.get("pretty").filter(|value| !value.is_empty()) {
            Some(value) => go_parse::boolean(value) == Ok(true),
            None => ["curl", "Wget", "Mozilla/5.0"].iter().any(|name| user_agent.starts_with(name)),
        };
        if is_pretty { Self::IndentedJson } else { Self::Json }
    }

    #[must_use]
    pub fn encode(self, value: &Value) -> String {
        match self {
            Self::Json => ordered_json::encode(value),
            Self::IndentedJson => json_text::indent(&ordered_json::encode(value)),
            Self::Yaml => yaml::write(value),
        }
    }
}

/// The negotiated response format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Accept {
    pub representation: Representation,
    pub encoding: Encoding,
}

impl Accept {
    /// Picks the first supported media range; defaults to plain objects in JSON.
    #[must_use]
    pub fn parse(header: &str) -> Self {
        header.split(',').find_map(Self::parse_media_range).unwrap_or_default()
    }

    /// Like `parse`, for a resource that has no table; 406 if the client accepts nothing else.
    pub(crate) fn parse_without_tables(header: &str) -> Result<Self, Box<Status>> {
        let others: Vec<&str> =
            header.split(',').filter(|range| !range.contains("as=Table")).collect();
        if others.is_empty() {
            let message = "only the following media types are accepted: application/json, \
                application/yaml, application/vnd.kubernetes.protobuf";
            return Err(Box::new(Status::new(406, Reason::NotAcceptable, message)));
        }
        Ok(Self::parse(&others.join(",")))
    }

    fn parse_media_range(text: &str) -> Option<Self> {
        let mut parts = text.split(';').map(str::trim);
        let encoding = match parts.next()? {
            "application/json" | "*/*" | "application/*" => Encoding::Json,
            "application/yaml" => Encoding::Yaml,
            _ => return None,
        };

        let parameters: Vec<&str> = parts.collect();
        // The two versions have the same fields. **Simplified:** the response always says `v1`.
        let is_meta = parameter(&parameters, "g") == Some("meta.k8s.io")
            && matches!(parameter(&parameters, "v"), Some("v1" | "v1beta1"));

        let representation = match parameter(&parameters, "as") {
            None => Representation::Object,
            Some("Table") if is_meta => Representation::Table,
            Some("PartialObjectMetadata" | "PartialObjectMetadataList") if is_meta => {
                Representation::Metadata
            }
            Some(_) => return None,
        };
        Some(Self { representation, encoding })
    }

    /// The `Content-Type` of the response.
    #[must_use]
    pub fn content_type(self) -> &'static str {
        match self.encoding {
            Encoding::Json | Encoding::IndentedJson => "application/json",
            Encoding::Yaml => "application/yaml",
        }
    }
}

/// The value of `name=value` among the parameters of a media range.
fn parameter<'a>(parameters: &[&'a str], name: &str) -> Option<&'a str> {
    parameters.iter().find_map(|parameter| parameter.strip_prefix(name)?.strip_prefix('='))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kubectl_gets_tables_and_clients_of_protobuf_get_json() {
        let kubectl = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json";
        assert_eq!(Accept::parse(kubectl).representation, Representation::Table);
        assert_eq!(
            Accept::parse("application/vnd.kubernetes.protobuf, application/json").representation,
            Representation::Object
        );
        assert_eq!(Accept::parse("application/vnd.kubernetes.protobuf"), Accept::default());
        assert_eq!(Accept::parse("application/yaml").encoding, Encoding::Yaml);
    }
}
