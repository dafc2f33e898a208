//! The FlowSchemas and priority levels in force, and the classification of requests.

use std::sync::{Arc, LazyLock};

use podlab_engine::{Sort, SortedMap};
use podlab_etcd::Store;
use podlab_model::flowcontrol::{
    FlowSchema, FlowSchemaSpec, LimitedPriorityLevelConfiguration, NonResourcePolicyRule,
    PolicyRulesWithSubjects, PriorityLevelConfiguration, ResourcePolicyRule, Subject,
};
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Kind, Meta, Object, Resource, yaml};

use super::Limits;
use super::level::Capacity;
use crate::authentication::service_account::split_user_name;
use crate::authorization::Attributes;
use crate::request::User;
use crate::storage_key;
use crate::stored::Stored;

/// The manifest of the add-on `flow-control`: the default objects.
pub const DEFAULT_OBJECTS: &str = include_str!("../../../../assets/addons/flow-control.yaml");
/// Marks the objects that the server has made. Source: `AutoUpdateAnnotationKey`.
const AUTO_UPDATE: &str = "apf.kubernetes.io/autoupdate-spec";
/// The specifications of these objects cannot be changed.
pub(crate) const MANDATORY: [&str; 2] = ["exempt", "catch-all"];
/// The levels of a server without fairness. Source: the label `request_kind` of
/// `apiserver_current_inflight_requests`.
const READ_ONLY: &str = "readOnly";
const MUTATING: &str = "mutating";

/// The priority levels and FlowSchemas that a server creates, and restores if they are deleted.
///
/// Source: `apiserver/pkg/apis/flowcontrol/bootstrap/default.go`.
#[must_use]
pub fn default_objects() -> &'static [Object] {
    static OBJECTS: LazyLock<Vec<Object>> = LazyLock::new(|| {
        let documents =
            yaml::read("flow-control.yaml", DEFAULT_OBJECTS).expect("the asset is YAML");
        documents.into_iter().map(default_object).collect()
    });
    &OBJECTS
}

fn default_object(mut document: yaml::Document) -> Object {
    let kind = if document.value["kind"] == "FlowSchema" {
        Kind::FlowSchema
    } else {
        Kind::PriorityLevelConfiguration
    };
    document.value["metadata"]["annotations"][AUTO_UPDATE] = "true".into();
    Object::from_value(kind, document.value, &mut Vec::new())
        .expect("the asset holds valid objects")
}

/// Whether the server has made an object, and nobody has changed its specification.
fn is_untouched(metadata: &ObjectMeta) -> bool {
    metadata.annotation(AUTO_UPDATE) == Some("true") && metadata.generation == Some(1)
}

/// Whether a priority level exists or is about to, since the server creates it.
pub(super) fn is_default_level(name: &str) -> bool {
    let mut defaults = default_objects().iter();
    defaults.any(|one| one.kind() == Kind::PriorityLevelConfiguration && one.name() == name)
}

/// The UID of a FlowSchema or a level.
pub(super) fn uid(kind: Kind, name: &str, store: &Store<Stored>) -> Option<String> {
    let entry = store.get(&storage_key::text(kind, "", name))?;
    Some(Stored::read(entry)?.uid().to_owned())
}

pub(crate) fn is_configuration_key(key: &str) -> bool {
    [Kind::FlowSchema, Kind::PriorityLevelConfiguration]
        .into_iter()
        .any(|kind| key.starts_with(storage_key::prefix(kind)))
}

#[derive(Debug)]
pub(super) struct Configuration {
    /// In matching order; `None` without fairness.
    schemas: Option<Vec<(Arc<str>, FlowSchemaSpec)>>,
    /// Exempt levels are left out.
    pub(super) levels: SortedMap<Arc<str>, Capacity>,
}

pub(super) struct Flow {
    pub(super) schema: Arc<str>,
    pub(super) level: Arc<str>,
    /// The schema and the distinguisher.
    pub(super) id: String,
}

impl Configuration {
    /// `None` while flow control is off.
    pub(super) fn load(store: &Store<Stored>, limits: Limits) -> Option<Self> {
        if !limits.has_fairness {
            return Some(Self::without_fairness(limits));
        }

        let levels = stored::<PriorityLevelConfiguration>(store);
        let schemas = stored::<FlowSchema>(store);
        if limits == Limits::default()
            && levels.values().all(|level| is_untouched(&level.metadata))
            && schemas.values().all(|schema| is_untouched(&schema.metadata))
        {
            return None;
        }

        // A schema whose level does not exist matches nothing.
        let mut schemas: Vec<_> = schemas
            .into_iter()
            .filter_map(|(name, schema)| Some((name, schema.spec.clone()?)))
            .filter(|(_, spec)| levels.contains_key(&*spec.priority_level_configuration.name))
            .collect();
        // The sort is stable, so schemas of equal precedence stay in order of their names.
        schemas.stable_sort_by_key(|(_, spec)| spec.matching_precedence);

        // The seats are divided among the limited levels by their shares.
        let limited = levels
            .iter()
            .filter_map(|(name, level)| Some((name, level.spec.as_ref()?.limited.as_ref()?)));
        let shares =
            limited.clone().map(|(_, level)| count(level.nominal_concurrency_shares)).sum();
        let levels = limited
            .map(|(name, level)| (Arc::clone(name), capacity(level, limits.total(), shares)))
            .collect();

        Some(Self { schemas: Some(schemas), levels })
    }

    /// Two levels without queues. A limit of zero means no limit.
    fn without_fairness(limits: Limits) -> Self {
        let mut levels = SortedMap::new();
        for (name, seats) in [(READ_ONLY, limits.read_only), (MUTATING, limits.mutating)] {
            if seats > 0 {
                levels.insert(name.into(), Capacity { seats: seats.into(), ..Capacity::default() });
            }
        }
        Self { schemas: None, levels }
    }

    /// `None` if the request is exempt.
    pub(super) fn classify(&self, request: &Attributes<'_>) -> Option<Flow> {
        if self.schemas.is_none() {
            let level =
                self.limited_level(if request.is_read_only() { READ_ONLY } else { MUTATING })?;
            // The plain limits spare watches, and administrators, who must be able to end an
            // overload.
            let is_limited = request.verb != "watch" && !request.user.is_in(User::MASTERS);
            return is_limited.then(|| Flow { schema: Arc::default(), level, id: String::new() });
        }

        let (name, spec) = self.schema_for(request)?;
        let distinguisher =
            match spec.distinguisher_method.as_ref().map(|method| method.type_.as_str()) {
                Some("ByUser") => &*request.user.name,
                Some("ByNamespace") => request.namespace,
                _ => "",
            };

        Some(Flow {
            level: self.limited_level(&spec.priority_level_configuration.name)?,
            schema: Arc::clone(name),
            id: format!("{name}/{distinguisher}"),
        })
    }

    /// The first FlowSchema that matches, with its name; `None` without fairness.
    pub(super) fn schema_for(
        &self,
        request: &Attributes<'_>,
    ) -> Option<(&Arc<str>, &FlowSchemaSpec)> {
        let mut schemas = self.schemas.iter().flatten().map(|(name, spec)| (name, spec));
        schemas.find(|(_, spec)| spec.rules.iter().flatten().any(|rule| matches(rule, request)))
    }

    fn limited_level(&self, name: &str) -> Option<Arc<str>> {
        self.levels.get_key_value(name).map(|(name, _)| Arc::clone(name))
    }
}

/// The objects of a kind by name.
fn stored<R: Resource>(store: &Store<Stored>) -> SortedMap<Arc<str>, Arc<R>> {
    let range = storage_key::range(R::KIND, "");
    let objects = store.iter(&range).filter_map(|entry| Stored::read(entry));
    objects.filter_map(|object| Some((object.name().into(), Arc::clone(R::of(&object)?)))).collect()
}

fn count(number: Option<i32>) -> u64 {
    number.and_then(|number| u64::try_from(number).ok()).unwrap_or(0)
}

fn capacity(
    level: &LimitedPriorityLevelConfiguration,
    all_seats: u64,
    all_shares: u64,
) -> Capacity {
    let response = level.limit_response.as_ref().filter(|response| response.type_ == "Queue");
    let queuing = response.and_then(|response| response.queuing.clone()).unwrap_or_default();
    Capacity {
        seats: (all_seats * count(level.nominal_concurrency_shares)).div_ceil(all_shares.max(1)),
        queues: count(queuing.queues),
        hand_size: count(queuing.hand_size),
        queue_length: count(queuing.queue_length_limit),
    }
}

fn matches(rule: &PolicyRulesWithSubjects, request: &Attributes<'_>) -> bool {
    if !rule.subjects.iter().any(|subject| is_subject(subject, request.user)) {
        return false;
    }

    if request.is_resource() {
        rule.resource_rules.iter().flatten().any(|rule| covers(rule, request))
    } else {
        rule.non_resource_rules.iter().flatten().any(|rule| covers_path(rule, request))
    }
}

fn is_subject(subject: &Subject, user: &User) -> bool {
    match subject.kind.as_str() {
        "User" => subject.user.as_ref().is_some_and(|wanted| is_match(&wanted.name, &user.name)),
        "Group" => {
            subject.group.as_ref().is_some_and(|group| group.name == "*" || user.is_in(&group.name))
        }
        _ => match (&subject.service_account, split_user_name(&user.name)) {
            (Some(account), Some((namespace, name))) => {
                account.namespace == namespace && is_match(&account.name, name)
            }
            _ => false,
        },
    }
}

fn is_match(pattern: &str, value: &str) -> bool {
    pattern == "*" || pattern == value
}

fn has(patterns: &[String], value: &str) -> bool {
    patterns.iter().any(|pattern| is_match(pattern, value))
}

fn covers(rule: &ResourcePolicyRule, request: &Attributes<'_>) -> bool {
    let requested = (request.resource, request.subresource);
    let is_resource = rule
        .resources
        .iter()
        .any(|item| item == "*" || item.split_once('/').unwrap_or((item, "")) == requested);
    let is_in_scope = match request.namespace {
        "" => rule.cluster_scope == Some(true),
        namespace => has(rule.namespaces.as_deref().unwrap_or_default(), namespace),
    };

    is_in_scope
        && has(&rule.verbs, request.verb)
        && has(&rule.api_groups, request.group)
        && is_resource
}

/// `/healthz` and `/healthz/*` both cover `/healthz/etcd`. Source: `matchPolicyRuleNonResourceURL`.
fn covers_path(rule: &NonResourcePolicyRule, request: &Attributes<'_>) -> bool {
    let is_path = rule.non_resource_urls.iter().any(|pattern| {
        let folder = pattern.trim_end_matches('*').trim_end_matches('/');
        let rest = request.path.strip_prefix(folder);
        is_match(pattern, request.path) || rest.is_some_and(|rest| rest.starts_with('/'))
    });
    is_path && has(&rule.verbs, request.verb)
}
