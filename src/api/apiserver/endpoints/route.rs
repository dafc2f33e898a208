//! Turns the parts of an HTTP request for a resource into an API request and the form of its
//! response.

use std::sync::Arc;

use podlab_model::Kind;

use super::accept::{Accept, Encoding};
use super::body;
use super::path::ResourcePath;
use super::query::Query;
use super::rendering::{IncludeObjectPolicy, Rendering};
use crate::{Body, Credentials, Request, Status, Subresource, Verb};

/// Who asks for which resource, with which parameters.
pub struct Route {
    pub credentials: Credentials,
    pub target: ResourcePath,
    pub query: Query,
    pub user_agent: String,
}

impl Route {
    pub fn verb(&self, method: &str) -> Result<Verb, Box<Status>> {
        let is_collection = self.target.name.is_empty();
        Ok(match method {
            // Streams are requested with GET over a WebSocket, and with POST otherwise.
            _ if self.target.subresource == "log" => Verb::Get,
            "GET" | "HEAD"
                if self.target.is_watch || (is_collection && self.query.is_true("watch")) =>
            {
                Verb::Watch
            }
            "GET" | "HEAD" if is_collection => Verb::List,
            "GET" | "HEAD" => Verb::Get,
            "POST" => Verb::Create,
            "PUT" => Verb::Update,
            "PATCH" => Verb::Patch,
            "DELETE" if is_collection => Verb::DeleteCollection,
            "DELETE" => Verb::Delete,
            _ => {
                return Err(Box::new(Status::method_not_allowed()));
            }
        })
    }

    /// `header` is the value of `Accept`.
    pub fn negotiate(
        &self,
        kind: Kind,
        subresource: Subresource,
        header: &str,
    ) -> Result<(Accept, Rendering), Box<Status>> {
        let has_table = kind.is_stored()
            && matches!(subresource, Subresource::None | Subresource::Status | Subresource::Scale);
        let mut accept =
            if has_table { Accept::parse(header) } else { Accept::parse_without_tables(header)? };
        if accept.encoding == Encoding::Json {
            accept.encoding = Encoding::json(&self.query, &self.user_agent);
        }

        let include = IncludeObjectPolicy::parse(self.query.get("includeObject"));
        let info = kind.info();
        let requested = (self.target.group.as_str(), self.target.version.as_str());
        let version =
            info.served().find(|served| *served == requested).unwrap_or((info.group, info.version));

        let rendering = Rendering {
            kind,
            version,
            representation: accept.representation,
            include,
            without_headers: false,
        };
        Ok((accept, rendering))
    }

    pub fn build_request(
        &self,
        kind: Kind,
        verb: Verb,
        subresource: Subresource,
        content_type: &str,
        bytes: &[u8],
    ) -> Result<Request, Box<Status>> {
        let mut options = self.query.options(verb)?;
        let mut body =
            body::read(verb, subresource, &self.query, content_type, bytes, &mut options)?;
        // A deletion may carry its options in the body, and then those of the query do not count.
        if matches!(verb, Verb::Delete | Verb::DeleteCollection) {
            options.dry_run = body::is_dry_run(content_type, bytes).unwrap_or(options.dry_run);
        } else if subresource == Subresource::Eviction {
            options.dry_run |= body::is_dry_eviction(content_type, bytes);
        }

        // A watch of one object is a watch of the collection with a selector for its name.
        let mut name = self.target.name.clone();
        if verb == Verb::Watch && !name.is_empty() {
            let selector = match &options.field_selector {
                Some(given) => format!("metadata.name={name},{given}"),
                None => format!("metadata.name={name}"),
            };
            options.field_selector = Some(selector.into());
            name.clear();
        }

        if let (Verb::Create, Body::Manifest(value)) = (verb, &mut body) {
            self.fill_namespace(kind, value);
        }
        options.api_version = self.other_version(kind).map(Arc::from);
        if let Some(api_version) = &options.api_version {
            apply_version(api_version, kind, &mut body);
        }

        Ok(Request {
            user: Arc::clone(&self.credentials.user),
            bearer: self.credentials.bearer.clone(),
            impersonate: self.credentials.impersonate.clone(),
            agent: user_agent_name(&self.user_agent).into(),
            verb,
            kind,
            namespace: self.target.namespace.as_str().into(),
            name: name.into(),
            subresource,
            body,
            options,
        })
    }

    /// The `apiVersion` of the URL, unless `kind` is stored in it.
    fn other_version(&self, kind: Kind) -> Option<String> {
        let ResourcePath { group, version, .. } = &self.target;
        let is_stored_version = kind.info().group == *group && kind.info().version == *version;
        (!is_stored_version).then(|| format!("{group}/{version}"))
    }

    /// Defaults `metadata.namespace` to the namespace in the URL.
    fn fill_namespace(&self, kind: Kind, value: &mut serde_json::Value) {
        if !kind.is_namespaced() {
            return;
        }
        if let Some(meta) = value.get_mut("metadata").and_then(serde_json::Value::as_object_mut) {
            meta.entry("namespace").or_insert_with(|| self.target.namespace.as_str().into());
        }
    }
}

/// A body without `apiVersion` is in the version of the URL, which matters for the kinds that have
/// two.
fn apply_version(api_version: &str, kind: Kind, body: &mut Body) {
    let (Body::Manifest(value) | Body::Patch(_, value)) = body else { return };
    if value.is_object() && value.get("apiVersion").is_none() {
        value["apiVersion"] = api_version.into();
        podlab_model::conversion::to_stored(kind, value);
    }
}

/// The User-Agent up to the first `/`, as used for field managers. Source:
/// `apiserver/pkg/endpoints/handlers/create.go`, `prefixFromUserAgent`.
fn user_agent_name(header: &str) -> String {
    let product = header.split_once('/').map_or(header, |(product, _)| product);
    let name: String = product.chars().filter(|letter| !letter.is_control()).take(128).collect();
    if name.is_empty() { "unknown".to_owned() } else { name }
}
