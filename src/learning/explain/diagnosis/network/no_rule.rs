//! Why an ingress or Gateway controller has no rule for a request, and answers 404.

use podlab_model::gateway::{HttpRouteSpec, spec};
use podlab_model::networking::Ingress;
use podlab_model::suggest::closest;
use podlab_model::{Kind, Object, ObjectKey};

use super::balancer::Visit;
use super::{gateway, ingress, route};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};

findings! {
    enum Finding {
        "balancer-no-host" => NoHost { kind: &'static str, host: String },
        "balancer-hosts" => Hosts { hosts: Vec<String> },
        "balancer-near-host" => NearHost { object: ObjectKey, host: String, near: String },
        "balancer-use-host" => UseHost { host: String },
        "balancer-send-host" => SendHost { host: String },
        "balancer-no-path" => NoPath { object: ObjectKey, host: String, path: String, paths: Vec<String> },
        "balancer-no-match" => NoMatch { object: ObjectKey, path: String, port: u16 },
        "balancer-exact" => Exact { path: String },
        "balancer-use-prefix" => UsePrefix { path: String },
        "balancer-use-path" => UsePath { path: String },
    }
}

impl Visit<'_> {
    /// The Ingresses or routes with their hosts; an empty host stands for all.
    fn claims(&self) -> Vec<Claim> {
        let mut claims = Vec::new();
        if !self.is_gateway() {
            for object in self.cluster().objects(Kind::Ingress) {
                let rules =
                    object.get::<Ingress>().map(|it| ingress::rules_of(it)).unwrap_or_default();
                claims.extend(rules.iter().map(|rule| {
                    Claim {
                        object: object.clone(),
                        host: rule.host.to_owned(),
                        host_field: Field::new(
                            &object.key(),
                            format!("/spec/rules/{}/host", rule.index),
                        ),
                        path: rule.path.to_owned(),
                        path_field: rule.field.child("path"),
                        exact: (rule.path_type == "Exact")
                            .then(|| (rule.field.child("pathType"), "Prefix")),
                    }
                }));
            }
            return claims;
        }

        for object in gateway::api_objects(self.cluster(), "httproutes") {
            claims.extend(Claim::of_route(&object));
        }
        claims
    }

    /// Why no rule takes the request, and whose fault that is.
    pub(super) fn no_rule(&self) -> (ObjectKey, Verdict) {
        let cluster = self.cluster();
        let claims = self.claims();
        let for_host: Vec<&Claim> =
            claims.iter().filter(|claim| claim.covers(self.host())).collect();
        let likeliest = for_host.iter().max_by_key(|claim| {
            let shared =
                claim.path.bytes().zip(self.path().bytes()).take_while(|(own, it)| own == it);
            (claim.host == self.host(), self.path().starts_with(&claim.path), shared.count())
        });
        let Some(claim) = likeliest else { return self.no_host(&claims) };

        // The rule may be right, and the object not be served.
        let unserved = match claim.object.get::<Ingress>() {
            Some(own) => ingress::controller_of(cluster, own).err().map(|verdict| *verdict),
            None => route::parent_problem(cluster, &claim.object),
        };
        (claim.object.key(), unserved.unwrap_or_else(|| self.no_path(claim, &for_host)))
    }

    fn no_host(&self, claims: &[Claim]) -> (ObjectKey, Verdict) {
        let host = self.host().to_owned();
        let near = closest(&host, claims.iter().map(|claim| claim.host.as_str()));
        if let Some(claim) = claims.iter().find(|claim| Some(claim.host.as_str()) == near) {
            let key = claim.object.key();
            let field = claim.host_field.clone();
            let remedy = Remedy::set(
                Finding::UseHost { host: host.clone() },
                self.cluster(),
                &field,
                self.host().into(),
            );
            let finding = Finding::NearHost { object: key.clone(), host, near: claim.host.clone() };
            return (key, Verdict::unwell(finding).at_field(field).remedy(remedy));
        }

        let mut hosts: Vec<String> = claims.iter().map(|claim| claim.host.clone()).collect();
        hosts.dedup();
        let kind = if self.is_gateway() { "HTTPRoute" } else { "Ingress" };
        let mut verdict = Verdict::unwell(Finding::NoHost { kind, host });
        if let Some(first) = hosts.first().cloned() {
            verdict = verdict
                .note(Finding::Hosts { hosts })
                .remedy(Remedy::advice(Finding::SendHost { host: first }));
        }
        (self.pod.clone(), verdict)
    }

    fn no_path(&self, claim: &Claim, all: &[&Claim]) -> Verdict {
        let cluster = self.cluster();
        let object = claim.object.key();
        let path = self.path().to_owned();
        let rest = path.strip_prefix(claim.path.trim_end_matches('/'));
        let is_below = rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
        if is_below && (claim.exact.is_none() || claim.path == path) {
            let field = Field::new(&object, "/spec");
            return Verdict::unwell(Finding::NoMatch { object, path, port: self.request.port })
                .at_field(field);
        }

        let paths = all.iter().map(|claim| claim.path.clone()).collect();
        let verdict = Verdict::unwell(Finding::NoPath {
            object,
            host: self.host().to_owned(),
            path: path.clone(),
            paths,
        });
        if let Some((field, prefix)) = claim.exact.clone().filter(|_| is_below) {
            let advice = Finding::UsePrefix { path: claim.path.clone() };
            let remedy = Remedy::set(advice, cluster, &field, prefix.into());
            return verdict
                .note(Finding::Exact { path: claim.path.clone() })
                .at_field(field)
                .remedy(remedy);
        }

        let field = claim.path_field.clone();
        if path == "/" || closest(&path, [claim.path.as_str()]).is_none() {
            // No path is misspelt, so one is missing from the list.
            let list = field.pointer.split_once("/paths/").map(|(rule, _)| format!("{rule}/paths"));
            return verdict
                .at_field(Field::new(&field.object, list.unwrap_or("/spec/rules".to_owned())));
        }
        let remedy =
            Remedy::set(Finding::UsePath { path: path.clone() }, cluster, &field, path.into());
        verdict.at_field(field).remedy(remedy)
    }
}

/// A host and a path for which an Ingress or a route has a rule.
struct Claim {
    object: Object,
    host: String,
    host_field: Field,
    path: String,
    path_field: Field,
    /// For an exact path: the field of its type, and the type that takes what lies below it too.
    exact: Option<(Field, &'static str)>,
}

impl Claim {
    fn covers(&self, host: &str) -> bool {
        match self.host.strip_prefix('*') {
            Some(suffix) => host.ends_with(suffix),
            None => self.host.is_empty() || self.host == host,
        }
    }

    fn of_route(object: &Object) -> Vec<Self> {
        let key = object.key();
        let HttpRouteSpec { mut hostnames, rules, .. } = spec(object);
        hostnames.extend(hostnames.is_empty().then(String::new));

        let mut claims = Vec::new();
        for (index, rule) in rules.iter().enumerate() {
            for (at, path) in route::paths_of(rule).into_iter().enumerate() {
                let field = Field::new(&key, format!("/spec/rules/{index}/matches/{at}/path"));
                let type_ = rule.matches.get(at).and_then(|it| it.path.as_ref()?.type_.as_deref());
                claims.extend(hostnames.iter().enumerate().map(|(place, host)| Self {
                    object: object.clone(),
                    host: host.clone(),
                    host_field: Field::new(&key, format!("/spec/hostnames/{place}")),
                    path: path.to_owned(),
                    path_field: field.child("value"),
                    exact: (type_ == Some("Exact")).then(|| (field.child("type"), "PathPrefix")),
                }));
            }
        }
        claims
    }
}
