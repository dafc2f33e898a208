//! The informers and rule matching shared by all Ingress controllers.

use std::sync::Arc;

use podlab_client::{Ctx, Incoming, Informer, Subresource, Verb};
use podlab_engine::{Sort, SortedMap};
use podlab_machine::cri::Certificate;
use podlab_model::core::Secret;
use podlab_model::networking::{
    HTTPIngressPath, Ingress, IngressBackend, IngressClass, IngressLoadBalancerIngress,
    IngressRule, IngressTLS, ServiceBackendPort,
};
use podlab_model::{Kind, Meta, Object, Resource, well_known};

use super::backends::{Backends, Port};
use super::hosts;
use super::routing::Matched;

/// Informers for Ingresses and the objects that they reference.
#[derive(Clone, Debug)]
pub(super) struct Ingresses {
    ingresses: Informer,
    classes: Informer,
    secrets: Informer,
    pub(super) backends: Backends,
    /// The `spec.controller` of this controller's IngressClasses.
    controller: &'static str,
    /// The Service in front of the controller, by namespace and name.
    publish_service: (String, String),
}

#[derive(Clone, Debug)]
pub(super) struct MatchedRule {
    pub(super) ingress: Arc<Ingress>,
    /// The rule; none when it is the default backend of the Ingress.
    pub(super) rule: Option<HTTPIngressPath>,
    pub(super) backend: IngressBackend,
}

impl MatchedRule {
    pub(super) fn summary(&self, is_split: bool) -> Matched {
        Matched {
            namespace: self.ingress.metadata.namespace().to_owned(),
            name: self.ingress.metadata.name().to_owned(),
            services: self.backend.service.iter().map(|service| service.name.clone()).collect(),
            is_split,
        }
    }
}

/// How well a path fits: `Exact` before the others, long ones before short ones.
pub(super) type PathRank = (u8, usize);

impl Ingresses {
    /// `service` in `namespace` is the default for `--publish-service`.
    pub(super) fn new<'a>(
        controller: &'static str,
        service: &str,
        arguments: impl Iterator<Item = &'a str>,
        namespace: &str,
    ) -> Self {
        let flag =
            arguments.filter_map(|argument| argument.strip_prefix("--publish-service=")).last();
        let flag = flag.map(|flag| flag.replace("$(POD_NAMESPACE)", namespace));
        let (namespace, name) =
            flag.as_deref().and_then(|flag| flag.split_once('/')).unwrap_or((namespace, service));

        Self {
            ingresses: Informer::new(0, Kind::Ingress),
            classes: Informer::new(1, Kind::IngressClass),
            secrets: Informer::new(2, Kind::Secret),
            backends: Backends::new(3, 4),
            controller,
            publish_service: (namespace.to_owned(), name.to_owned()),
        }
    }

    fn informers_mut(&mut self) -> [&mut Informer; 5] {
        let Backends { services, slices } = &mut self.backends;
        [&mut self.ingresses, &mut self.classes, &mut self.secrets, services, slices]
    }

    pub(super) fn start(&mut self, ctx: &mut Ctx<'_>) {
        for informer in self.informers_mut() {
            informer.start(ctx);
        }
    }

    /// Passes a message to its informer; returns whether all informers have synced.
    pub(super) fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) -> bool {
        if let Some(informer) =
            self.informers_mut().into_iter().find(|informer| informer.expects(&incoming))
        {
            informer.handle(incoming, ctx);
        }
        self.informers_mut().iter().all(|informer| informer.has_synced())
    }

    /// The Ingresses whose class belongs to this controller, oldest first.
    pub(super) fn managed(&self) -> Vec<Arc<Ingress>> {
        let all = self.ingresses.store().iter().filter_map(Ingress::of);
        let mut managed: Vec<Arc<Ingress>> =
            all.filter(|ingress| self.manages(ingress)).cloned().collect();
        managed.stable_sort_by(|one, other| age_order(one).cmp(&age_order(other)));
        managed
    }

    fn manages(&self, ingress: &Ingress) -> bool {
        // An Ingress without a class is nobody's. Admission fills in the default class, if there is
        // one.
        let named = ingress.spec.as_ref().and_then(|spec| spec.ingress_class_name.as_deref());
        let Some(name) =
            named.or_else(|| ingress.metadata.annotation(well_known::INGRESS_CLASS_ANNOTATION))
        else {
            return false;
        };

        let class = self.classes.store().get("", name).and_then(IngressClass::of);
        class.and_then(|class| class.spec.as_ref()?.controller.as_deref()) == Some(self.controller)
    }

    /// Matches the host first, then the path among that host's rules. Falls back to the default
    /// backend of an Ingress with that host or, for a host that no rule names, of an Ingress
    /// without rules.
    pub(super) fn rule_for(
        managed: &[Arc<Ingress>],
        host: &str,
        path: &str,
        match_path: impl Fn(&Ingress, &HTTPIngressPath, &str) -> Option<PathRank>,
    ) -> Option<MatchedRule> {
        let mut rules = Vec::new();
        for ingress in managed {
            for rule in rules_of(ingress) {
                if let Some(rank) = hosts::rank(rule.host.as_deref(), host, false) {
                    rules.push((rank, ingress, rule));
                }
            }
        }

        // As with virtual hosts, only the most specific host counts. Its misses do not fall back to
        // a wildcard.
        let best = rules.iter().map(|(rank, ..)| *rank).max();
        rules.retain(|(rank, ..)| Some(*rank) == best);

        let mut found: Option<(PathRank, MatchedRule)> = None;
        for &(_, ingress, rule) in &rules {
            for candidate in rule.http.iter().flat_map(|http| &http.paths) {
                let Some(rank) = match_path(ingress, candidate, path) else { continue };
                // Among equal paths the older Ingress keeps its place.
                if found.as_ref().is_none_or(|(known, _)| rank > *known) {
                    let ingress = Arc::clone(ingress);
                    let backend = candidate.backend.clone();
                    found = Some((
                        rank,
                        MatchedRule { ingress, rule: Some(candidate.clone()), backend },
                    ));
                }
            }
        }

        if let Some((_, found)) = found {
            return Some(found);
        }

        let is_named = best >= Some(2);
        let catch_all =
            managed.iter().filter(|ingress| !is_named && rules_of(ingress).next().is_none());
        rules.iter().map(|(_, ingress, _)| *ingress).chain(catch_all).find_map(|ingress| {
            let backend = ingress.spec.as_ref()?.default_backend.clone()?;
            Some(MatchedRule { ingress: Arc::clone(ingress), rule: None, backend })
        })
    }

    /// The certificate in a Secret, if it holds one.
    pub(super) fn certificate(
        &self,
        namespace: &str,
        secret: &str,
    ) -> Result<Certificate, CertificateError> {
        certificate_in(&self.secrets, namespace, secret)
    }

    /// Writes the publish Service's addresses to each Ingress's `status.loadBalancer`.
    pub(super) fn publish_addresses(&self, ctx: &mut Ctx<'_>) {
        let (namespace, name) = &self.publish_service;
        let ips = self.backends.published_addresses(namespace, name).into_iter();
        let addresses: Vec<_> = ips
            .map(|ip| IngressLoadBalancerIngress { ip: Some(ip), ..Default::default() })
            .collect();

        for ingress in self.managed() {
            let current = ingress
                .status
                .as_ref()
                .and_then(|status| status.load_balancer.as_ref()?.ingress.clone());
            // Each write comes back as a watch event, so writing the same again would never end.
            if current.unwrap_or_default() == addresses {
                continue;
            }

            let mut changed = (*ingress).clone();
            let balancer =
                changed.status.get_or_insert_default().load_balancer.get_or_insert_default();
            balancer.ingress = (!addresses.is_empty()).then(|| addresses.clone());
            let request = ctx
                .request_with(Verb::Update, Object::from(Arc::new(changed)))
                .part(Subresource::Status);
            ctx.send(request);
        }
    }

    /// Returns the Ingresses whose generation differs from `known`, and updates `known`.
    pub(super) fn take_changed(
        &self,
        known: &mut SortedMap<(String, String), i64>,
    ) -> Vec<Arc<Ingress>> {
        known.retain(|(namespace, name), _| self.ingresses.store().get(namespace, name).is_some());
        let mut managed = self.managed();
        managed.retain(|ingress| {
            let meta = &ingress.metadata;
            let key = (meta.namespace().to_owned(), meta.name().to_owned());
            let generation = meta.generation.unwrap_or_default();
            known.insert(key, generation) != Some(generation)
        });
        managed
    }
}

/// Oldest first, then by name.
fn age_order(ingress: &Ingress) -> impl Ord {
    let meta = &ingress.metadata;
    (meta.created_at(), meta.namespace(), meta.name())
}

pub(super) fn rules_of(ingress: &Ingress) -> impl Iterator<Item = &IngressRule> {
    ingress.spec.iter().flat_map(|spec| spec.rules.iter().flatten())
}

pub(super) fn tls_of(ingress: &Ingress) -> impl Iterator<Item = &IngressTLS> {
    ingress.spec.iter().flat_map(|spec| spec.tls.iter().flatten())
}

/// Whether an Ingress names a certificate for a host.
pub(super) fn has_tls_for(ingress: &Ingress, host: &str) -> bool {
    hosts::any_matches(tls_of(ingress).flat_map(|tls| tls.hosts.iter().flatten()), host)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CertificateError {
    NoSecret,
    /// The Secret has no `tls.crt`.
    NoEntry,
    /// `tls.crt` is not a valid certificate.
    Unreadable,
}

/// Reads the certificate of a cached Secret.
pub(super) fn certificate_in(
    secrets: &Informer,
    namespace: &str,
    name: &str,
) -> Result<Certificate, CertificateError> {
    let secret = secrets
        .store()
        .get(namespace, name)
        .and_then(Secret::of)
        .ok_or(CertificateError::NoSecret)?;
    let bytes = secret
        .data
        .as_ref()
        .and_then(|data| data.get("tls.crt"))
        .ok_or(CertificateError::NoEntry)?;
    Certificate::parse_chain(&bytes.0).into_iter().next().ok_or(CertificateError::Unreadable)
}

pub(super) fn port_of(port: Option<&ServiceBackendPort>) -> Port<'_> {
    match port.map(|port| (port.name.as_deref().filter(|name| !name.is_empty()), port.number)) {
        Some((Some(name), _)) => Port::Name(name),
        Some((None, number)) => Port::Number(number.unwrap_or_default()),
        None => Port::Number(0),
    }
}

/// Matches by whole path elements: the prefix `/foo` matches `/foo` and `/foo/bar`, not `/foobar`.
pub(super) fn match_path_elements(rule: &HTTPIngressPath, path: &str) -> Option<PathRank> {
    let wanted = rule.path.as_deref().filter(|path| !path.is_empty()).unwrap_or("/");
    if rule.path_type == "Exact" {
        return (wanted == path).then_some((2, wanted.len()));
    }
    let bare = wanted.trim_end_matches('/');
    let rest = path.strip_prefix(bare)?;
    (rest.is_empty() || rest.starts_with('/')).then_some((1, bare.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ingress(text: serde_json::Value) -> Arc<Ingress> {
        Arc::new(podlab_model::from_value(text).unwrap())
    }

    fn path(path: &str, path_type: &str, service: &str) -> serde_json::Value {
        let backend = serde_json::json!({"service": {"name": service, "port": {"number": 80}}});
        serde_json::json!({"path": path, "pathType": path_type, "backend": backend})
    }

    #[test]
    fn paths_match_by_whole_elements_and_exact_ranks_first() {
        let rule = |path: &str, path_type: &str| HTTPIngressPath {
            path: Some(path.into()),
            path_type: path_type.into(),
            ..HTTPIngressPath::default()
        };
        let prefix = |wanted, path| match_path_elements(&rule(wanted, "Prefix"), path);
        assert_eq!(prefix("/", "/foo"), Some((1, 0)));
        assert_eq!(prefix("/foo", "/foo/bar"), Some((1, 4)));
        assert_eq!(prefix("/foo/", "/foo"), Some((1, 4)));
        assert_eq!(prefix("/foo", "/foobar"), None);
        assert_eq!(match_path_elements(&rule("/foo", "Exact"), "/foo"), Some((2, 4)));
        assert_eq!(match_path_elements(&rule("/foo", "Exact"), "/foo/"), None);
    }

    #[test]
    fn a_matched_host_does_not_fall_back_to_other_ingresses() {
        let shop = ingress(serde_json::json!({
            "metadata": {"name": "shop"},
            "spec": {"rules": [{"host": "shop.example", "http": {"paths": [path("/cart", "Prefix", "cart")]}}]},
        }));
        let any = ingress(serde_json::json!({
            "metadata": {"name": "any"},
            "spec": {"rules": [{"http": {"paths": [path("/", "Prefix", "any")]}}]},
        }));
        let rest = ingress(serde_json::json!({
            "metadata": {"name": "rest"},
            "spec": {"defaultBackend": {"service": {"name": "rest", "port": {"number": 80}}}},
        }));
        let routed = |managed: &[Arc<Ingress>], host: &str, path: &str| {
            let found = Ingresses::rule_for(managed, host, path, |_, rule, path| {
                match_path_elements(rule, path)
            });
            found.and_then(|found| found.backend.service).map(|service| service.name)
        };
        let all = [Arc::clone(&shop), any, Arc::clone(&rest)];
        assert_eq!(routed(&all, "shop.example", "/cart").as_deref(), Some("cart"));
        assert_eq!(routed(&all, "shop.example", "/other"), None, "that host has no such path");
        assert_eq!(routed(&all, "else.example", "/other").as_deref(), Some("any"));
        assert_eq!(routed(&[shop, rest], "else.example", "/other").as_deref(), Some("rest"));
    }
}
