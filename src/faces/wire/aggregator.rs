//! The aggregation layer for external clients: forwards the requests for an APIService to its
//! Service, and adds its resources to discovery. The metrics API is not handled here but in the
//! cluster, whose controllers need it too.
//!
//! Source: `kube-aggregator/pkg/apiserver`. **Not modelled.** TLS to the server, the headers that
//! name the user, watches, OpenAPI, and priorities.

use std::time::Duration;

use axum::body::Body;
use axum::http::Response;
use futures_util::future::join_all;
use serde_json::{Value, json};
use tokio::time::timeout;

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::endpoints::route::Route;
use podlab_apiserver::{Reason, Status};
use podlab_cluster::proxy_backend::{self, Backend};
use podlab_cluster::streams::{ForwardOutcome, HttpResponse};
use podlab_cluster::{Cluster, ForwardedRequest};
use podlab_engine::Sort;
use podlab_model::apiregistration::APIService;
use podlab_model::metrics;

use super::discovery::Catalog;
use super::handler::session_gone;
use super::path::ResourcePath;
use super::proxy;
use super::session_channel::SessionSender;

/// Source: the timeout of the availability check, `kube-aggregator/pkg/controllers/status/remote`.
const DISCOVERY_TIMEOUT: Duration = Duration::from_secs(5);
/// Source: `--request-timeout`.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);

/// A version of a group that a server in the cluster serves.
pub(super) struct RemoteApi {
    pub(super) group: String,
    pub(super) version: String,
    /// `None` while no Pod is ready.
    backend: Option<Backend>,
}

/// The APIs that APIServices have registered; `None` if the session has ended.
pub(super) async fn remote_apis(sender: &SessionSender) -> Option<Vec<RemoteApi>> {
    sender.read(|session| RemoteApi::all(session.cluster())).await
}

impl RemoteApi {
    fn all(cluster: &Cluster) -> Vec<Self> {
        let services = cluster.all::<APIService>();
        services.iter().filter_map(|service| Self::new(service, cluster)).collect()
    }

    /// `None` for an API that the cluster serves itself.
    fn new(service: &APIService, cluster: &Cluster) -> Option<Self> {
        let spec = service.spec.as_ref()?;
        let group = spec.group.clone()?;
        let version = spec.version.clone()?;
        let reference = spec.service.as_ref()?;
        if group == metrics::GROUP || Catalog::built_in().group(&group).is_some() {
            return None;
        }

        let target = ResourcePath {
            resource: "services".to_owned(),
            namespace: reference.namespace.clone()?,
            // The backend is found as for the Service proxy. 443 is the API's default port.
            name: format!("{}:{}", reference.name.as_ref()?, reference.port.unwrap_or(443)),
            ..ResourcePath::default()
        };
        Some(Self { group, version, backend: proxy_backend::resolve(cluster, &target).ok() })
    }

    /// Authorizes a request for a resource, and forwards it.
    pub(super) async fn forward(
        &self,
        sender: &SessionSender,
        route: Route,
        mut request: ForwardedRequest,
    ) -> Result<Response<Body>, Box<Status>> {
        let verb = route.verb(&request.method)?.as_str();
        let Route { credentials, target, .. } = route;

        let decision = sender.read(move |session| {
            let attributes = Attributes::resource(
                &credentials.user,
                verb,
                &target.group,
                &target.resource,
                &target.name,
            );
            let attributes = Attributes {
                subresource: &target.subresource,
                ..attributes.in_namespace(&target.namespace)
            };
            session.cluster().authorize(&credentials, &attributes)
        });
        // Without a session or an API server nobody can authorize, which gives 503.
        decision.await.flatten().ok_or_else(unavailable)??;

        // A client must not tell the backend who it is through these headers.
        request.headers.retain(|(name, _)| {
            !name.starts_with("x-remote-") && !name.starts_with("impersonate-")
        });

        let response = self.send(sender, request, REQUEST_TIMEOUT).await.ok_or_else(unavailable)?;
        Ok(proxy::response(response, ""))
    }

    /// `None` if there is no backend, or no HTTP response within `limit`.
    async fn send(
        &self,
        sender: &SessionSender,
        request: ForwardedRequest,
        limit: Duration,
    ) -> Option<HttpResponse> {
        let backend = self.backend.as_ref()?;
        match timeout(limit, proxy::send(sender, backend, request)).await.ok()?? {
            ForwardOutcome::Response(response) => Some(response),
            _ => None,
        }
    }

    fn api_version(&self) -> String {
        format!("{}/{}", self.group, self.version)
    }

    /// A server that answers with something other than a list, as a stand-in does, has no
    /// resources.
    async fn resources(&self, sender: &SessionSender) -> Option<Vec<Value>> {
        let path = format!("/apis/{}", self.api_version());
        let request = ForwardedRequest {
            method: "GET".to_owned(),
            path,
            headers: Vec::new(),
            body: Vec::new(),
        };

        let response = self.send(sender, request, DISCOVERY_TIMEOUT).await?;
        if response.status != 200 {
            return None;
        }
        let list = serde_json::from_slice::<Value>(&response.body).ok();
        let resources = list.as_ref().and_then(|list| list["resources"].as_array());
        Some(resources.cloned().unwrap_or_default())
    }

    /// Its entry in aggregated discovery.
    async fn version_discovery(&self, sender: &SessionSender) -> Value {
        let Some(resources) = self.resources(sender).await else {
            return json!({"version": self.version, "freshness": "Stale"});
        };
        let resources: Value =
            resources.iter().map(|resource| self.resource_discovery(resource)).collect();
        json!({"version": self.version, "resources": resources, "freshness": "Current"})
    }

    /// Converts an `APIResource` to the form of aggregated discovery.
    fn resource_discovery(&self, resource: &Value) -> Value {
        json!({
            "resource": resource["name"],
            "singularResource": resource["singularName"],
            "shortNames": resource["shortNames"],
            "responseKind": {"group": self.group, "version": self.version, "kind": resource["kind"]},
            "scope": if resource["namespaced"] == true { "Namespaced" } else { "Cluster" },
            "verbs": resource["verbs"],
        })
    }
}

/// The discovery document at `path` if remote APIs have a part in it. `local` is the document
/// without them.
pub(super) async fn discovery(
    sender: &SessionSender,
    path: &str,
    local: Option<&[u8]>,
) -> Result<Option<Value>, Box<Status>> {
    let mut apis = remote_apis(sender).await.ok_or_else(session_gone)?;
    // `chunk_by` needs the versions of a group next to each other.
    apis.stable_sort_by(|one, other| one.group.cmp(&other.group));
    let groups: Vec<&[RemoteApi]> = apis.chunk_by(|one, other| one.group == other.group).collect();
    let parts: Vec<&str> = path.trim_matches('/').split('/').collect();

    Ok(match (&parts[..], local) {
        (["apis"], Some(local)) if !groups.is_empty() => {
            let mut list = serde_json::from_slice(local).expect("discovery documents are JSON");
            for group in groups {
                add_group(&mut list, group, sender).await;
            }
            Some(list)
        }
        // A group that the cluster serves itself has a local document, and is left alone.
        (["apis", name], None) => {
            groups.into_iter().find(|group| group[0].group == *name).map(api_group)
        }
        (["apis", group, version], None) => {
            let Some(api) = apis.iter().find(|api| api.group == *group && api.version == *version)
            else {
                return Ok(None);
            };
            let name = api.api_version();
            let resources = api.resources(sender).await.ok_or_else(unavailable)?;
            Some(json!({
                "kind": "APIResourceList",
                "apiVersion": "v1",
                "groupVersion": name,
                "resources": resources,
            }))
        }
        _ => None,
    })
}

/// `list` is in the legacy or the aggregated form.
async fn add_group(list: &mut Value, group: &[RemoteApi], sender: &SessionSender) {
    if let Some(Value::Array(groups)) = list.get_mut("groups") {
        groups.push(api_group(group));
    } else if let Some(Value::Array(items)) = list.get_mut("items") {
        let versions = join_all(group.iter().map(|api| api.version_discovery(sender))).await;
        items.push(json!({"metadata": {"name": group[0].group}, "versions": versions}));
    }
}

/// A group in the legacy form of discovery. Its first version counts as the preferred one.
fn api_group(group: &[RemoteApi]) -> Value {
    let versions: Vec<_> = group
        .iter()
        .map(|api| json!({"groupVersion": api.api_version(), "version": api.version}))
        .collect();
    json!({
        "kind": "APIGroup",
        "apiVersion": "v1",
        "name": group[0].group,
        "versions": versions,
        "preferredVersion": versions[0],
    })
}

fn unavailable() -> Box<Status> {
    Box::new(Status::new(
        503,
        Reason::ServiceUnavailable,
        "the server is currently unable to handle the request",
    ))
}
