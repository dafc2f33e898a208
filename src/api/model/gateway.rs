//! Gateway API types (`gateway.networking.k8s.io/v1`), limited to the fields that the controller
//! reads.
//!
//! They are custom resources; the `gateway-api` add-on installs their CRDs and schemas.

use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::metav1::LabelSelector;
use super::object::Object;

pub const GROUP: &str = "gateway.networking.k8s.io";

/// Decodes the `spec` of a custom object. Returns the default on failure, which the schema rules
/// out.
#[must_use]
pub fn spec<T: DeserializeOwned + Default>(object: &Object) -> T {
    let Object::Custom(object) = object else { return T::default() };
    object
        .get_path("spec")
        .cloned()
        .and_then(|spec| crate::from_value(spec).ok())
        .unwrap_or_default()
}

#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct GatewayClassSpec {
    /// The controller that manages Gateways of this class.
    pub controller_name: String,
}

#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct GatewaySpec {
    pub gateway_class_name: String,
    pub listeners: Vec<Listener>,
}

/// A port on which a Gateway accepts traffic.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Listener {
    pub name: String,
    /// `None` matches every host.
    pub hostname: Option<String>,
    pub port: u16,
    /// `HTTP`, `HTTPS`…
    pub protocol: String,
    pub tls: Option<ListenerTls>,
    pub allowed_routes: AllowedRoutes,
}

#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct ListenerTls {
    /// `Terminate` or `Passthrough`.
    pub mode: Option<String>,
    /// Secrets with certificates.
    pub certificate_refs: Vec<Reference>,
}

/// Which routes may attach to a listener.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct AllowedRoutes {
    pub namespaces: RouteNamespaces,
    /// If empty, the route kinds that suit the listener's protocol.
    pub kinds: Vec<Reference>,
}

/// Namespaces whose routes may attach.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct RouteNamespaces {
    /// `Same`, `All` or `Selector`.
    pub from: Option<String>,
    /// Used when `from` is `Selector`.
    pub selector: Option<LabelSelector>,
}

/// A reference to an object, or to a part of it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Reference {
    /// The group; empty for core.
    pub group: Option<String>,
    pub kind: Option<String>,
    /// Defaults to the namespace of the referring object.
    pub namespace: Option<String>,
    pub name: String,
    /// The listener of a Gateway.
    pub section_name: Option<String>,
    pub port: Option<u16>,
}

#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct HttpRouteSpec {
    /// The Gateways that the route attaches to.
    pub parent_refs: Vec<Reference>,
    /// Empty matches every host.
    pub hostnames: Vec<String>,
    pub rules: Vec<HttpRouteRule>,
}

#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct HttpRouteRule {
    /// The rule applies if any entry matches, or if the list is empty.
    pub matches: Vec<HttpRouteMatch>,
    pub filters: Vec<HttpRouteFilter>,
    /// Traffic is split between the backends by weight.
    pub backend_refs: Vec<BackendRef>,
    pub timeouts: Option<HttpRouteTimeouts>,
}

/// Conditions on a request, all of which must hold.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct HttpRouteMatch {
    pub path: Option<Pattern>,
    pub headers: Vec<Pattern>,
    pub query_params: Vec<Pattern>,
    /// `GET`, `POST`…
    pub method: Option<String>,
}

/// A path, header or query parameter match; also a header to set.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Pattern {
    /// `Exact`, `PathPrefix`, `RegularExpression`.
    #[serde(rename = "type")]
    pub type_: Option<String>,
    /// The name of the header or query parameter.
    pub name: String,
    pub value: String,
}

/// A weighted backend of a rule.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct BackendRef {
    /// The Service.
    #[serde(flatten)]
    pub to: Reference,
    pub weight: u32,
}

impl Default for BackendRef {
    fn default() -> Self {
        Self { to: Reference::default(), weight: 1 }
    }
}

/// A modification of the request or response.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct HttpRouteFilter {
    #[serde(rename = "type")]
    pub type_: String,
    pub request_header_modifier: Option<HeaderModifier>,
    pub response_header_modifier: Option<HeaderModifier>,
    pub request_redirect: Option<RequestRedirect>,
    #[serde(rename = "urlRewrite")]
    pub url_rewrite: Option<RequestRedirect>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct HeaderModifier {
    /// Headers to overwrite.
    pub set: Vec<Pattern>,
    /// Headers to append.
    pub add: Vec<Pattern>,
    pub remove: Vec<String>,
}

/// The target of a redirect or URL rewrite.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct RequestRedirect {
    /// `http` or `https`.
    pub scheme: Option<String>,
    pub hostname: Option<String>,
    pub port: Option<u16>,
    pub path: Option<PathModifier>,
    /// 301 or 302.
    pub status_code: Option<u16>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct PathModifier {
    pub replace_full_path: Option<String>,
    /// Replaces the matched path prefix.
    pub replace_prefix_match: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct HttpRouteTimeouts {
    /// Timeout for the whole request, such as `10s`.
    pub request: Option<String>,
    /// Timeout for a single attempt to a backend.
    pub backend_request: Option<String>,
}

/// Permits references from other namespaces to objects in the grant's namespace.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct ReferenceGrantSpec {
    pub from: Vec<Reference>,
    /// An entry without a name covers every object of its kind.
    pub to: Vec<Reference>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_route_is_read_as_its_manifest_says() {
        let route: HttpRouteSpec = crate::from_value(serde_json::json!({
            "parentRefs": [{"name": "door", "sectionName": "web"}],
            "rules": [{
                "matches": [{"path": {"type": "PathPrefix", "value": "/cart"}}],
                "backendRefs": [{"name": "cart", "port": 80, "weight": 9}, {"name": "new-cart", "port": 80}],
            }],
        }))
        .unwrap();
        let shares: Vec<_> = route.rules[0]
            .backend_refs
            .iter()
            .map(|one| (one.to.name.as_str(), one.weight))
            .collect();
        assert_eq!(shares, [("cart", 9), ("new-cart", 1)]);
        assert_eq!(route.parent_refs[0].section_name.as_deref(), Some("web"));
    }
}
