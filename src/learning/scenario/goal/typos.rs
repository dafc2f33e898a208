//! Finds the misspelt names in a check. Asserting that something is absent passes with any typo.

use cel::common::ast::IdedExpr;
use cel::common::ast::operators::IN;
use podlab_engine::SortedSet;
use podlab_model::selector::Labels;
use podlab_model::{Kind, Meta, Selector, suggest};
use serde_json::Value;

use super::call::{Argument, Call, PodFilter};
use super::doubt::Doubt;
use super::expression::Expression;
use super::possible_values::comparison;
use super::resolver::Resolver;
use super::syntax::{Variable, fields_of, kind_of, lookup, operation, origin, visit};
use super::type_check::literal;
use super::{event_reasons, namesake};
use crate::Scenario;

/// The fields whose keys the user chooses, so that no schema can check them.
const MAPS: [&str; 8] = [
    "annotations",
    "binaryData",
    "data",
    "labels",
    "matchLabels",
    "nodeSelector",
    "parameters",
    "selector",
];
/// The maps whose keys are resources.
const RESOURCE_LISTS: [&str; 6] = ["allocatable", "capacity", "hard", "limits", "requests", "used"];
/// Source: the `ResourceName` constants in `staging/src/k8s.io/api/core/v1/types.go`.
const RESOURCES: &str = "cpu memory storage ephemeral-storage pods services replicationcontrollers \
    resourcequotas secrets configmaps persistentvolumeclaims services.nodeports \
    services.loadbalancers requests.cpu requests.memory requests.storage \
    requests.ephemeral-storage limits.cpu limits.memory limits.ephemeral-storage";
/// A name of this length may differ by two edits, and a shorter one only by one.
const LONG_NAME: usize = 10;

/// A name that a check uses to find something.
enum Name {
    Namespace(String),
    EventReason(String),
    Object { kinds: Vec<Kind>, name: String },
    Selector { kind: Kind, selector: Selector },
    Key { kinds: Vec<Kind>, map: String, key: String },
}

/// The typos that are visible without a cluster.
pub(crate) fn in_text(expression: &Expression, scenario: &Scenario) -> Vec<Doubt> {
    let reasons = names(expression).into_iter().filter_map(|name| match name {
        Name::EventReason(reason) => misspelt(&reason, event_reasons::meant_by(&reason), scenario),
        _ => None,
    });
    reasons.collect()
}

pub(super) fn in_cluster(
    expression: &Expression,
    resolver: &Resolver<'_>,
    scenario: &Scenario,
) -> Vec<Doubt> {
    let search = Search { resolver, scenario };
    let doubts = names(expression).into_iter().filter_map(|name| match name {
        Name::Namespace(name) => search.namespace(name),
        Name::EventReason(_) => None,
        Name::Object { kinds, name } => search.among(&name, &search.object_names(&kinds)),
        Name::Selector { kind, selector } => search.selector(kind, &selector),
        Name::Key { kinds, map, key } => search.among(&key, &search.keys(&kinds, &map)),
    });
    doubts.chain(in_text(expression, scenario)).collect()
}

fn names(expression: &Expression) -> Vec<Name> {
    let mut names = Vec::new();
    for tree in expression.trees() {
        visit(tree, &[], &mut |part, variables| {
            names.extend(lookup(part).into_iter().flat_map(names_in_call));
            names.extend(compared_reasons(part, variables));
            names.extend(map_key(part, variables));
        });
    }
    names
}

fn names_in_call(call: Call) -> Vec<Name> {
    let pod = |name| Some(Name::Object { kinds: vec![Kind::Pod], name });
    let (namespace, name) = match call {
        Call::List { kind, namespace, selector } => {
            (namespace, Some(Name::Selector { kind, selector }))
        }
        Call::Get { kind, namespace, name } | Call::Exists { kind, namespace, name } => {
            (namespace, Some(Name::Object { kinds: vec![kind], name }))
        }
        Call::TargetExists(target) | Call::Field { target, .. } => {
            let object = Name::Object { kinds: target.kinds(), name: target.name };
            (target.namespace.unwrap_or_default(), Some(object))
        }
        Call::Events { namespace, reason } => (namespace, reason.map(Name::EventReason)),
        Call::Exits { namespace, pods: PodFilter::Labelled(selector) } => {
            (namespace, Some(Name::Selector { kind: Kind::Pod, selector }))
        }
        Call::Exits { namespace, pods: PodFilter::Named(name) } => (namespace, pod(name)),
        Call::Exits { namespace, .. } | Call::Can { namespace, .. } => (namespace, None),
        _ => return Vec::new(),
    };

    let namespace = (!namespace.is_empty()).then_some(Name::Namespace(namespace));
    namespace.into_iter().chain(name).collect()
}

/// The values in a comparison such as `e.reason == 'Killing'`.
fn compared_reasons(part: &IdedExpr, variables: &[Variable<'_>]) -> Vec<Name> {
    let Some((operand, values)) = comparison(part) else { return Vec::new() };
    let (call, fields) = origin(operand, variables);
    if kind_of(call, &[]) != Some(Kind::Event) || fields != ["reason"] {
        return Vec::new();
    }

    let reasons = values.into_iter().filter_map(|value| match value {
        Argument::Text(reason) => Some(Name::EventReason(reason)),
        Argument::Number(_) => None,
    });
    reasons.collect()
}

/// The key in `'tier' in p.labels`, in `p.labels.tier`, or at the end of a plain check's path.
fn map_key(part: &IdedExpr, variables: &[Variable<'_>]) -> Option<Name> {
    let (operand, tested) = match operation(part) {
        Some((IN, [key, map])) if let Some(Argument::Text(key)) = literal(key) => (map, Some(key)),
        _ => (part, None),
    };
    let mut fields = fields_of(operand, variables);
    let (key, map) = (tested.or_else(|| fields.pop())?, fields.pop()?);
    if !MAPS.contains(&&*map) && !RESOURCE_LISTS.contains(&&*map) {
        return None;
    }

    let call = origin(operand, variables).0;
    let kinds = match lookup(call) {
        Some(Call::Field { target, .. }) => target.kinds(),
        _ => vec![kind_of(call, &[])?],
    };
    Some(Name::Key { kinds, map, key })
}

struct Search<'a> {
    resolver: &'a Resolver<'a>,
    scenario: &'a Scenario,
}

impl Search<'_> {
    /// A namespace that was deleted during the run is no mistake.
    fn namespace(&self, name: String) -> Option<Doubt> {
        let seen = self.resolver.observed.namespaces();
        if seen.contains(&name) || namesake::is_created(self.scenario, Kind::Namespace, &name) {
            return None;
        }
        let meant = suggest::closest(&name, seen.iter().map(String::as_str)).map(str::to_owned);
        Some(Doubt::UnknownNamespace { name, meant })
    }

    fn among(&self, written: &str, known: &SortedSet<String>) -> Option<Doubt> {
        if known.contains(written) {
            return None;
        }
        let meant = known.iter().find(|candidate| is_typo_of(written, candidate));
        misspelt(written, meant.map(String::as_str), self.scenario)
    }

    /// Those in the cluster, and those that the scenario began with.
    fn object_names(&self, kinds: &[Kind]) -> SortedSet<String> {
        let objects = kinds.iter().flat_map(|kind| self.resolver.cluster.objects(*kind));
        let mut names = SortedSet::from_iter(objects.map(|object| object.name().to_owned()));

        for manifest in &self.scenario.spec().manifests {
            if kinds.iter().any(|kind| manifest["kind"] == kind.name()) {
                names.extend(manifest["metadata"]["name"].as_str().map(str::to_owned));
            }
        }
        if kinds.contains(&Kind::Pod) {
            names.extend(self.resolver.observed.exits().iter().map(|exit| exit.pod.to_string()));
        }
        names
    }

    fn selector(&self, kind: Kind, selector: &Selector) -> Option<Doubt> {
        let objects = self.resolver.cluster.objects(kind);
        let mut all: Vec<&Labels> = objects.iter().map(|object| object.label_map()).collect();
        if kind == Kind::Pod {
            all.extend(self.resolver.observed.exits().iter().map(|exit| &*exit.labels));
        }

        selector.requirements().iter().find_map(|requirement| {
            let key = requirement.key();
            let values = SortedSet::from_iter(all.iter().filter_map(|own| own.get(key).cloned()));
            if !values.is_empty() {
                return requirement.values().iter().find_map(|value| self.among(value, &values));
            }

            let mut keys = SortedSet::from_iter(all.iter().flat_map(|own| own.keys().cloned()));
            // A single word also selects the object of that name.
            if requirement.values().is_empty() {
                keys.extend(self.object_names(&[kind]));
            }
            self.among(key, &keys)
        })
    }

    /// The keys of every field with the name `map` in the objects of these kinds.
    fn keys(&self, kinds: &[Kind], map: &str) -> SortedSet<String> {
        let mut keys = SortedSet::new();
        if RESOURCE_LISTS.contains(&map) {
            keys.extend(RESOURCES.split_whitespace().map(str::to_owned));
        }
        for object in kinds.iter().flat_map(|kind| self.resolver.cluster.objects(*kind)) {
            collect_keys(&object.to_value(), map, &mut keys);
        }
        keys
    }
}

fn collect_keys(value: &Value, map: &str, keys: &mut SortedSet<String>) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| collect_keys(item, map, keys)),
        Value::Object(fields) => {
            keys.extend(value[map].as_object().into_iter().flat_map(|own| own.keys().cloned()));
            fields.values().for_each(|field| collect_keys(field, map, keys));
        }
        _ => {}
    }
}

/// Names that differ only in their numbers, such as `web-2` and `web-3`, are usually both meant.
fn is_typo_of(written: &str, known: &str) -> bool {
    let without_digits = |name: &str| name.replace(|letter: char| letter.is_ascii_digit(), "");
    let edits_max = if written.len() < LONG_NAME { 1 } else { 2 };

    written.len().abs_diff(known.len()) <= edits_max
        && without_digits(written) != without_digits(known)
        && suggest::edit_distance(&written.to_lowercase(), &known.to_lowercase()) <= edits_max
}

/// A name that the scenario also uses outside its checks is no typo.
fn misspelt(written: &str, meant: Option<&str>, scenario: &Scenario) -> Option<Doubt> {
    let meant = meant.filter(|_| !namesake::is_mentioned(scenario, written))?;
    Some(Doubt::Misspelt { name: written.to_owned(), meant: meant.to_owned() })
}
