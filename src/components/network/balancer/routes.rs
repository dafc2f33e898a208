//! HTTPRoute matching and filters. Precedence: the most specific host, then `Exact` before the
//! longest prefix, then a method, then most headers, then most query parameters, then the older
//! route. Source: Gateway API, `HTTPRouteRule.Matches`.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::cri::HttpRequest;
use podlab_model::gateway::{
    BackendRef, HeaderModifier, HttpRouteFilter, HttpRouteMatch, HttpRouteRule, Listener,
    PathModifier, Pattern, RequestRedirect,
};

use super::hosts;
use super::patterns;
use super::routing::{HeaderChange, header, weight_bucket};

/// An HTTPRoute with validated backends.
pub(super) struct CheckedRoute {
    /// `namespace/name`
    pub(super) name: Arc<str>,
    pub(super) hostnames: Vec<String>,
    /// Each rule, with a flag per backend that is true if it is invalid.
    pub(super) rules: Vec<(Arc<HttpRouteRule>, Arc<Vec<bool>>)>,
}

impl CheckedRoute {
    /// One router per match of every rule, for a listener and the hosts that it shares with the
    /// route.
    pub(super) fn routers(&self, listener: &Listener, hosts: &[String]) -> Vec<Router> {
        let mut routers = Vec::new();
        for (rule, invalid_backends) in &self.rules {
            // A rule without matches applies to every request.
            let match_all = [HttpRouteMatch::default()];
            let matches = if rule.matches.is_empty() { &match_all[..] } else { &rule.matches };
            routers.extend(matches.iter().map(|matcher| Router {
                route: Arc::clone(&self.name),
                port: listener.port,
                is_secure: listener.protocol == "HTTPS",
                hosts: hosts.to_vec(),
                matcher: matcher.clone(),
                rule: Arc::clone(rule),
                invalid_backends: Arc::clone(invalid_backends),
            }));
        }
        routers
    }
}

/// One match of a rule, bound to a listener and its hosts.
#[derive(Clone, Debug)]
pub(super) struct Router {
    /// `namespace/name` of the route.
    pub(super) route: Arc<str>,
    /// The port of the listener.
    pub(super) port: u16,
    /// Whether the listener is HTTPS.
    pub(super) is_secure: bool,
    /// Empty for all hosts.
    pub(super) hosts: Vec<String>,
    pub(super) matcher: HttpRouteMatch,
    pub(super) rule: Arc<HttpRouteRule>,
    /// One flag per backend. Requests routed to an invalid backend get a 500.
    pub(super) invalid_backends: Arc<Vec<bool>>,
}

/// Match precedence; greater is more specific. The fields are compared in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    host_kind: u8,
    host_length: usize,
    path_kind: u8,
    path_length: usize,
    has_method: bool,
    headers: usize,
    query_params: usize,
}

impl Router {
    /// `None` if the request does not match.
    pub(super) fn rank(&self, request: &HttpRequest) -> Option<Rank> {
        if self.port != request.port || self.is_secure != request.tls.is_some() {
            return None;
        }

        let host = header(request, "host").unwrap_or_default();
        let named = self
            .hosts
            .iter()
            .filter_map(|name| Some((hosts::rank(Some(name), host, true)?, name.len())));
        let (host_kind, host_length) = if self.hosts.is_empty() { (1, 0) } else { named.max()? };

        let (path, query) = request.path.split_once('?').unwrap_or((&request.path, ""));
        let (path_kind, path_length) = path_rank(self.matcher.path.as_ref(), path)?;

        let method = self.matcher.method.as_deref();

        let is_match = method.is_none_or(|method| *method == *request.method)
            && self.matcher.headers.iter().all(|one| {
                header(request, &one.name).is_some_and(|value| pattern_matches(one, value))
            })
            && self.matcher.query_params.iter().all(|one| {
                query_parameter(query, &one.name).is_some_and(|value| pattern_matches(one, value))
            });

        is_match.then_some(Rank {
            host_kind,
            host_length,
            path_kind,
            path_length,
            has_method: method.is_some(),
            headers: self.matcher.headers.len(),
            query_params: self.matcher.query_params.len(),
        })
    }

    /// Picks a backend by weight; the flag is true if it is valid.
    pub(super) fn backend(&self, request_number: usize) -> Option<(&BackendRef, bool)> {
        let all = &self.rule.backend_refs;
        let total = all.iter().map(|one| one.weight).fold(0, u32::saturating_add);
        let mut bucket =
            u32::try_from(weight_bucket(request_number, total as usize)).unwrap_or_default();
        // Each backend owns as many consecutive buckets as its weight.
        let index = all.iter().position(|one| {
            let is_selected = bucket < one.weight;
            bucket = bucket.saturating_sub(one.weight);
            is_selected
        })?;
        Some((&all[index], !self.invalid_backends.get(index).copied().unwrap_or_default()))
    }

    /// The matched path prefix.
    fn prefix(&self) -> &str {
        self.matcher.path.as_ref().map_or("/", |path| path.value.as_str())
    }

    /// The status code and location of a `RequestRedirect` filter.
    pub(super) fn redirect(&self, request: &HttpRequest) -> Option<(u16, String)> {
        let to: &RequestRedirect =
            self.rule.filters.iter().find_map(|filter| filter.request_redirect.as_ref())?;
        let request_host = header(request, "host").unwrap_or_default();
        let scheme = to.scheme.as_deref().unwrap_or(if self.is_secure { "https" } else { "http" });
        let host = to
            .hostname
            .as_deref()
            .unwrap_or_else(|| request_host.split(':').next().unwrap_or(request_host));

        let default_port = if scheme == "https" { 443 } else { 80 };
        // A redirect that names a scheme and no port goes to the well-known port of that scheme.
        let port = to.port.unwrap_or(if to.scheme.is_some() { default_port } else { self.port });
        let port = if port == default_port { String::new() } else { format!(":{port}") };

        let path = to.path.as_ref().map_or_else(
            || request.path.to_string(),
            |path| apply_path_modifier(path, self.prefix(), &request.path),
        );
        Some((to.status_code.unwrap_or(302), format!("{scheme}://{host}{port}{path}")))
    }

    /// The upstream path, if a `URLRewrite` filter changes it.
    pub(super) fn rewritten_path(&self, request: &HttpRequest) -> Option<Arc<str>> {
        let path = self
            .rule
            .filters
            .iter()
            .find_map(|filter| filter.url_rewrite.as_ref()?.path.as_ref())?;
        Some(apply_path_modifier(path, self.prefix(), &request.path).into())
    }

    /// The filters' changes to the request headers and to the response headers.
    pub(super) fn header_changes(&self) -> (HeaderChange, HeaderChange) {
        let mut request_change =
            self.merged_headers(|filter| filter.request_header_modifier.as_ref());
        let host = self
            .rule
            .filters
            .iter()
            .find_map(|filter| filter.url_rewrite.as_ref()?.hostname.clone());
        request_change.set.extend(host.map(|host| ("Host".to_owned(), host)));
        (request_change, self.merged_headers(|filter| filter.response_header_modifier.as_ref()))
    }

    fn merged_headers(
        &self,
        pick: fn(&HttpRouteFilter) -> Option<&HeaderModifier>,
    ) -> HeaderChange {
        let mut change = HeaderChange::default();
        for modifier in self.rule.filters.iter().filter_map(pick) {
            change.set.extend(modifier.set.iter().map(to_header));
            change.add.extend(modifier.add.iter().map(to_header));
            change.remove.extend(modifier.remove.iter().cloned());
        }
        change
    }

    /// The shortest non-zero timeout of the rule.
    pub(super) fn timeout(&self) -> Option<SimDuration> {
        let timeouts = self.rule.timeouts.as_ref()?;
        let durations = [&timeouts.request, &timeouts.backend_request]
            .into_iter()
            .flatten()
            .filter_map(|text| SimDuration::parse(text));
        durations.filter(|duration| *duration > SimDuration::ZERO).min()
    }
}

fn to_header(header: &Pattern) -> (String, String) {
    (header.name.clone(), header.value.clone())
}

/// The first value of a parameter.
fn query_parameter<'q>(query: &'q str, name: &str) -> Option<&'q str> {
    query
        .split('&')
        .find_map(|pair| pair.split_once('=').filter(|(key, _)| *key == name))
        .map(|(_, value)| value)
}

/// How specific the kind of match is, and the length of what has matched.
fn path_rank(matcher: Option<&Pattern>, path: &str) -> Option<(u8, usize)> {
    let Some(matcher) = matcher else { return Some((1, 0)) };
    let value = if matcher.value.is_empty() { "/" } else { &matcher.value };
    match matcher.type_.as_deref() {
        Some("Exact") => (value == path).then_some((3, value.len())),
        Some("RegularExpression") => {
            patterns::compiled(format!("^(?:{value})$"))?.is_match(path).then_some((2, value.len()))
        }
        _ => {
            let bare = value.trim_end_matches('/');
            let rest = path.strip_prefix(bare)?;
            (rest.is_empty() || rest.starts_with('/')).then_some((1, bare.len()))
        }
    }
}

fn pattern_matches(pattern: &Pattern, value: &str) -> bool {
    match pattern.type_.as_deref() {
        Some("RegularExpression") => patterns::compiled(format!("^(?:{})$", pattern.value))
            .is_some_and(|regex| regex.is_match(value)),
        _ => pattern.value == value,
    }
}

/// Source: Gateway API, the table of `HTTPPathModifier.ReplacePrefixMatch`.
fn apply_path_modifier(change: &PathModifier, prefix: &str, path: &str) -> String {
    if let Some(full) = &change.replace_full_path {
        return full.clone();
    }
    let Some(new) = &change.replace_prefix_match else { return path.to_owned() };
    let rest = path.trim_prefix(prefix.trim_end_matches('/'));
    let new_path = format!(
        "{}{}{rest}",
        new.trim_end_matches('/'),
        if rest.is_empty() || rest.starts_with(['/', '?']) { "" } else { "/" }
    );
    // A path never loses its leading slash.
    if new_path.is_empty() || new_path.starts_with('?') { format!("/{new_path}") } else { new_path }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn router(matcher: serde_json::Value, hosts: &[&str]) -> Router {
        Router {
            route: "default/shop".into(),
            port: 80,
            is_secure: false,
            hosts: hosts.iter().map(|host| (*host).to_owned()).collect(),
            matcher: podlab_model::from_value(matcher).unwrap(),
            rule: Arc::default(),
            invalid_backends: Arc::default(),
        }
    }

    #[test]
    fn more_specific_rules_rank_higher() {
        let mut request = HttpRequest::get(80, "/cart/7?full=yes");
        request.headers =
            vec![("Host".into(), "shop.example".into()), ("X-Beta".into(), "yes".into())];
        let path =
            |kind: &str, value: &str| serde_json::json!({"path": {"type": kind, "value": value}});
        let ranks = [
            router(path("PathPrefix", "/"), &[]),
            router(path("PathPrefix", "/cart"), &[]),
            router(
                serde_json::json!({"path": {"value": "/cart"}, "headers": [{"name": "x-beta", "value": "yes"}]}),
                &[],
            ),
            router(path("Exact", "/cart/7"), &[]),
            router(path("PathPrefix", "/"), &["*.example"]),
            router(path("PathPrefix", "/"), &["shop.example"]),
        ]
        .map(|one| one.rank(&request).unwrap());
        assert!(ranks.is_sorted(), "{ranks:?}");
        assert_eq!(router(path("PathPrefix", "/car"), &[]).rank(&request), None);
        assert_eq!(router(path("PathPrefix", "/"), &["else.example"]).rank(&request), None);
    }

    #[test]
    fn a_prefix_is_replaced_as_the_table_of_the_api_says() {
        let to = |path: &str, prefix: &str, new: &str| {
            let change =
                PathModifier { replace_prefix_match: Some(new.into()), ..PathModifier::default() };
            apply_path_modifier(&change, prefix, path)
        };
        assert_eq!(to("/foo/bar", "/foo", "/xyz"), "/xyz/bar");
        assert_eq!(to("/foo/bar", "/foo/", "/xyz/"), "/xyz/bar");
        assert_eq!(to("/foo", "/foo", "/xyz"), "/xyz");
        assert_eq!(to("/foo/", "/foo", "/"), "/");
        assert_eq!(to("/foo", "/foo", "/"), "/");
        assert_eq!(to("/foo/bar", "/foo", ""), "/bar");
    }
}
