//! What an API server exports at `/metrics`: its requests, watches, priority levels and storage.
//!
//! Source of names and labels: `apiserver/pkg/endpoints/metrics`, `util/flowcontrol/metrics`,
//! `storage/etcd3/metrics`. **Not modelled:** histograms; the label `flow_schema`; watches that have
//! ended are not counted as requests.

use std::fmt::Write as _;

use podlab_engine::{Sort, SortedMap};
use podlab_etcd::Store;
use podlab_model::Kind;

use crate::authorization::subresource_name;
use crate::flow_control::{FlowControl, Level};
use crate::request::{Request, Subresource, Verb};
use crate::stored::Stored;
use crate::{deprecation, storage_key};

pub const CONTENT_TYPE: &str = "text/plain; version=0.0.4; charset=utf-8";
const HEAD: &str = "# The simulation has these of the real server's metrics, and no histograms.\n";

/// The labels by which requests are counted, but for the code of the response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RequestLabels {
    kind: Kind,
    subresource: Subresource,
    verb: Verb,
    scope: Scope,
    is_dry_run: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Scope {
    Cluster,
    Namespace,
    Resource,
}

/// The responses of one server since it started.
#[derive(Clone, Debug, Default)]
pub(crate) struct RequestCounts(SortedMap<(RequestLabels, u16), u64>);

/// What the metrics are read from.
pub(crate) struct Sources<'a> {
    pub(crate) requests: &'a RequestCounts,
    pub(crate) watches: SortedMap<(Kind, Scope), u64>,
    pub(crate) flow_control: &'a FlowControl,
    pub(crate) reads_in_flight: usize,
    pub(crate) writes_in_flight: usize,
    pub(crate) store: &'a Store<Stored>,
    /// Those that CustomResourceDefinitions declare, in one version each.
    pub(crate) custom_kinds: &'a [Kind],
}

/// One metric with its samples.
struct Family {
    name: &'static str,
    help: &'static str,
    samples: Vec<String>,
}

impl Scope {
    pub(crate) fn of(namespace: &str, is_single: bool) -> Self {
        match (is_single, namespace) {
            (true, _) => Self::Resource,
            (false, "") => Self::Cluster,
            (false, _) => Self::Namespace,
        }
    }

    fn as_str(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Namespace => "namespace",
            Self::Resource => "resource",
        }
    }
}

impl RequestLabels {
    pub(crate) fn of(request: &Request) -> Self {
        let is_single = !request.name.is_empty() || request.verb == Verb::Create;
        Self {
            kind: request.kind,
            subresource: request.subresource,
            verb: request.verb,
            scope: Scope::of(&request.namespace, is_single),
            is_dry_run: request.options.dry_run,
        }
    }

    /// Mostly the HTTP method. Source: `cleanVerb`.
    fn verb_label(&self) -> &'static str {
        match self.verb {
            _ if self.subresource.is_stream() => "CONNECT",
            Verb::Get => "GET",
            Verb::List => "LIST",
            Verb::Watch => "WATCH",
            Verb::Create => "POST",
            Verb::Update => "PUT",
            Verb::Patch => "PATCH",
            Verb::Delete | Verb::DeleteCollection => "DELETE",
        }
    }
}

impl RequestCounts {
    pub(crate) fn add(&mut self, labels: RequestLabels, code: u16) {
        *self.0.entry((labels, code)).or_default() += 1;
    }
}

impl Family {
    fn new(name: &'static str, help: &'static str) -> Self {
        Self { name, help, samples: Vec::new() }
    }

    /// The values are names of the API, which need no escapes.
    fn add(&mut self, labels: &[(&str, &str)], value: impl std::fmt::Display) {
        let pairs: Vec<String> =
            labels.iter().map(|(name, value)| format!("{name}=\"{value}\"")).collect();
        self.samples.push(format!("{}{{{}}} {value}\n", self.name, pairs.join(",")));
    }

    fn write(mut self, text: &mut String) {
        if self.samples.is_empty() {
            return;
        }

        let Self { name, help, .. } = self;
        let type_ = if name.ends_with("_total") { "counter" } else { "gauge" };
        write!(text, "# HELP {name} {help}\n# TYPE {name} {type_}\n").expect("a String grows");
        self.samples.stable_sort();
        text.extend(self.samples);
    }
}

impl Sources<'_> {
    /// In the text format of Prometheus.
    pub(crate) fn text(&self) -> String {
        let mut families = vec![self.in_flight(), self.watches(), self.requests()];
        families.extend(self.priority_levels());
        families.push(self.deprecated_apis());
        families.extend(self.storage());
        families.stable_sort_by_key(|family| family.name);

        let mut text = HEAD.to_owned();
        for family in families {
            family.write(&mut text);
        }
        text
    }

    fn in_flight(&self) -> Family {
        let mut family =
            Family::new("apiserver_current_inflight_requests", "Requests that are being served.");
        family.add(&[("request_kind", "mutating")], self.writes_in_flight);
        family.add(&[("request_kind", "readOnly")], self.reads_in_flight);
        family
    }

    fn watches(&self) -> Family {
        let mut family = Family::new("apiserver_longrunning_requests", "Watches that are open.");
        for ((kind, scope), count) in self.watches.iter() {
            let labels = [
                ("component", "apiserver"),
                ("group", kind.info().group),
                ("resource", kind.plural()),
                ("scope", scope.as_str()),
                ("subresource", ""),
                ("verb", "WATCH"),
                ("version", kind.info().version),
            ];
            family.add(&labels, count);
        }
        family
    }

    fn requests(&self) -> Family {
        // Two verbs may have one label, and a kind may have been defined anew.
        let mut totals: SortedMap<Vec<(&str, String)>, u64> = SortedMap::new();
        for ((request, code), count) in self.requests.0.iter() {
            let labels = [
                ("code", &*code.to_string()),
                ("component", "apiserver"),
                ("dry_run", if request.is_dry_run { "All" } else { "" }),
                ("group", request.kind.info().group),
                ("resource", request.kind.plural()),
                ("scope", request.scope.as_str()),
                ("subresource", subresource_name(request.subresource)),
                ("verb", request.verb_label()),
                ("version", request.kind.info().version),
            ]
            .map(|(name, value)| (name, value.to_owned()));
            *totals.entry(labels.to_vec()).or_default() += count;
        }

        let mut family = Family::new("apiserver_request_total", "Requests that were answered.");
        for (labels, total) in totals.iter() {
            let labels: Vec<_> = labels.iter().map(|(name, value)| (*name, &**value)).collect();
            family.add(&labels, total);
        }
        family
    }

    fn deprecated_apis(&self) -> Family {
        let mut kinds: Vec<Kind> = self.requests.0.keys().map(|(labels, _)| labels.kind).collect();
        kinds.retain(|kind| deprecation::of_built_in(*kind).is_some());
        kinds.dedup();

        let mut family = Family::new(
            "apiserver_requested_deprecated_apis",
            "Deprecated APIs that somebody has used.",
        );
        for kind in kinds {
            let labels = [
                ("group", kind.info().group),
                ("removed_release", ""),
                ("resource", kind.plural()),
                ("subresource", ""),
                ("version", kind.info().version),
            ];
            family.add(&labels, 1);
        }
        family
    }

    fn priority_levels(&self) -> [Family; 4] {
        let family = |name, help, value: fn(&Level) -> u64| {
            let mut family = Family::new(name, help);
            for (name, level) in self.flow_control.levels() {
                family.add(&[("priority_level", name)], value(level));
            }
            family
        };

        [
            family(
                "apiserver_flowcontrol_current_executing_seats",
                "Seats that requests hold.",
                Level::seats_in_use,
            ),
            family(
                "apiserver_flowcontrol_current_inqueue_requests",
                "Requests that wait for a seat.",
                Level::waiting,
            ),
            family(
                "apiserver_flowcontrol_nominal_limit_seats",
                "Seats of the priority level.",
                Level::seats,
            ),
            family(
                "apiserver_flowcontrol_rejected_requests_total",
                "Requests that got 429.",
                Level::rejected,
            ),
        ]
    }

    fn storage(&self) -> [Family; 3] {
        let mut objects = Family::new("apiserver_resource_objects", "Stored objects.");
        let mut old_objects =
            Family::new("apiserver_storage_objects", "(Deprecated since 1.34.0) Stored objects.");

        let kinds = Kind::all().filter(|kind| kind.is_stored());
        for kind in kinds.chain(self.custom_kinds.iter().copied()) {
            let count = self.store.count(&storage_key::range(kind, ""));
            objects.add(&[("group", kind.info().group), ("resource", kind.plural())], count);
            old_objects.add(&[("resource", &kind.group_resource())], count);
        }

        let mut size = Family::new("apiserver_storage_size_bytes", "The size of etcd's database.");
        size.add(&[("storage_cluster_id", "etcd-0")], self.store.backend().size());
        [objects, old_objects, size]
    }
}
