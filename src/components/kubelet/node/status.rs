//! Registers the Node object and reports its status: conditions, capacity, images.
//!
//! Models `pkg/kubelet/kubelet_node_status.go` and `pkg/kubelet/nodestatus/setters.go`.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_client::{Body, EventType, Outcome, Payload, Reason, Subresource, Timer, Verb};
use podlab_engine::{SimDuration, SortedSet};
use podlab_model::core::{
    DaemonEndpoint, Node, NodeAddress, NodeCondition, NodeDaemonEndpoints, NodeFeatures, NodeSpec,
    NodeStatus,
};
use podlab_model::metav1::{Time, WireQuantity};
use podlab_model::node::NodeExt;
use podlab_model::{Kind, Object, time};

use crate::log;
use crate::node::conditions::{self, ObservedCondition};
use crate::node::default_labels::{self, MANAGED_ATTACH};
use crate::node::extended_resources::with_extended;
use crate::node::machine_info::{images, info};
use crate::shared::{Call, Scope, Shared, purpose};

/// How long to wait after a failed registration. Upstream it doubles from 200 ms to 7 s
/// (`registerWithAPIServer`).
const REGISTER_RETRY: SimDuration = SimDuration::from_secs(1);
/// Source: `pkg/cluster/ports/ports.go`.
const KUBELET_PORT: i32 = 10250;
/// Features that the scheduler must know about. Source: `component-helpers/nodedeclaredfeatures`.
const FEATURES: [&str; 1] = ["RestartAllContainersOnContainerExits"];
/// How soon the kubelet repeats a failed report, or undoes another's change of its status.
/// Source: `nodeStatusUpdateFrequency`.
const CORRECTION_DELAY: SimDuration = SimDuration::from_secs(10);

// The numbers of the timers.
const REGULAR_REPORT: u64 = 0;
const REGISTRATION: u64 = 1;
const CORRECTION: u64 = 2;

/// Registers the Node and reports its status.
#[derive(Clone, Debug, Default)]
pub(crate) struct NodeStatusReporter {
    is_registered: bool,
    is_request_pending: bool,
    /// What was sent last; only its status counts.
    reported: Option<Arc<Node>>,
    /// Report the status even if nothing has changed.
    must_report: bool,
    /// The timer `CORRECTION` is running.
    is_correction_pending: bool,
    /// Whether the Node was cordoned when it was last seen.
    is_unschedulable: bool,
    /// The number of images at the last check.
    images: usize,
    /// For the attach/detach controller.
    volumes_in_use: Vec<String>,
    /// Until the Node is registered.
    preset: Option<Box<NodePreset>>,
}

/// What controllers would write to a new Node. A kubelet that is given this registers its Node with
/// it.
#[derive(Clone, Debug)]
pub struct NodePreset {
    pub pod_cidr: String,
    pub annotation: (&'static str, String),
}

impl NodeStatusReporter {
    pub(crate) fn set_preset(&mut self, preset: NodePreset) {
        self.preset = Some(Box::new(preset));
    }

    pub(crate) fn start(&mut self, scope: &mut Scope<'_, '_>) {
        write_start_events(scope);
        self.register(scope);

        // Upstream checks every ten seconds and reports only changes. Here a change triggers a
        // report, and the timer only repeats it. Each node has a different moment.
        let period = scope.shared.config.limits.status_report;
        let first = scope.ctx.random.between(period / 2, period);
        scope.ctx.timer(first, Timer::new(purpose::NODE_STATUS, REGULAR_REPORT));
    }

    fn register(&mut self, scope: &mut Scope<'_, '_>) {
        if let Some(preset) = &self.preset {
            scope.shared.ipam.set_range(&preset.pod_cidr);
        }

        let node = self.initial_node(scope);
        // With its Pod CIDR known, the Node registers as ready and needs no report afterwards.
        if self.preset.is_some() {
            self.reported = Some(Arc::new(Node { status: node.status.clone(), ..Node::default() }));
        }
        let request = scope.ctx.request_with(Verb::Create, node);
        self.send(request, scope);
    }

    fn send(&mut self, request: podlab_client::Request, scope: &mut Scope<'_, '_>) {
        let call_id = scope.ctx.send(request);
        scope.shared.calls.insert(call_id, Call::Node);
        self.is_request_pending = true;
    }

    pub(crate) fn on_outcome(&mut self, outcome: &Outcome, scope: &mut Scope<'_, '_>) {
        self.is_request_pending = false;
        match outcome {
            Ok(response) => {
                if let Payload::Object(object) = &response.payload
                    && let Some(node) = object.get::<Node>()
                {
                    self.is_registered = true;
                    self.preset = None;
                    set_pod_range(node, scope.shared);
                }
                self.report(scope);
            }
            // The Node exists: only its status is reported again.
            Err(status) if status.is(Reason::AlreadyExists) => {
                self.is_registered = true;
                self.reported = None;
                log::registered_before(scope.shared);
                // The status before the restart is compared with the new one.
                if scope.node().is_some() {
                    self.report(scope);
                }
            }
            Err(_) if !self.is_registered => {
                scope.ctx.timer(REGISTER_RETRY, Timer::new(purpose::NODE_STATUS, REGISTRATION));
            }
            // A deleted Node is created again only when the kubelet restarts.
            Err(status) if status.is(Reason::NotFound) => self.reported = None,
            Err(_) => {
                self.must_report = true;
                self.correct_soon(scope);
            }
        }
    }

    fn correct_soon(&mut self, scope: &mut Scope<'_, '_>) {
        if !self.is_correction_pending {
            self.is_correction_pending = true;
            scope.ctx.timer(CORRECTION_DELAY, Timer::new(purpose::NODE_STATUS, CORRECTION));
        }
    }

    /// `number` is 0 for the regular report, 1 for another attempt to register, and 2 for the
    /// correction of a status that somebody else has changed, or whose report has failed.
    pub(crate) fn on_timer(&mut self, number: u64, scope: &mut Scope<'_, '_>) {
        if number == CORRECTION {
            self.is_correction_pending = false;
            if let Some(node) = scope.node().filter(|node| self.is_overwritten(node)) {
                self.reported = Some(Arc::clone(node));
                self.must_report = true;
            }
            if !self.must_report {
                return;
            }
        }
        if number == REGULAR_REPORT {
            let period = scope.shared.config.limits.status_report;
            scope.ctx.timer(period, Timer::new(purpose::NODE_STATUS, REGULAR_REPORT));
            self.must_report = true;
        }
        if self.is_registered {
            self.report(scope);
        } else if !self.is_request_pending {
            self.register(scope);
        }
    }

    pub(crate) fn set_volumes_in_use(
        &mut self,
        devices: impl Iterator<Item = String>,
        scope: &mut Scope<'_, '_>,
    ) {
        let all: SortedSet<String> = devices.collect();
        self.volumes_in_use = all.into_iter().collect();
        self.report(scope);
    }

    /// Reports the status if the number of images has changed.
    pub(crate) fn report_image_changes(&mut self, scope: &mut Scope<'_, '_>) {
        let images = scope.machine.images().count();
        if images != self.images {
            self.images = images;
            self.report(scope);
        }
    }

    /// Reports the status if it has changed, or if the last report is too old.
    pub(crate) fn report(&mut self, scope: &mut Scope<'_, '_>) {
        if self.is_request_pending || !self.is_registered {
            return;
        }
        let before = self.reported_status();
        if !self.must_report && before.is_some_and(|before| self.is_current(before, scope)) {
            return;
        }

        let status = self.status(scope);
        Self::record_reboot(&status, scope);
        self.record_condition_changes(before, &status, scope);
        self.must_report = false;

        // The patch carries the status and the uid.
        let mut node = Node::default();
        node.metadata.name = Some(scope.node_name().to_string());
        node.metadata.uid = scope.node().and_then(|known| known.metadata.uid.clone());
        // The attach/detach controller owns `volumesAttached`, so it is sent back unchanged.
        let attached =
            scope.node().and_then(|known| known.status.as_ref()?.volumes_attached.clone());
        node.status = Some(NodeStatus { volumes_attached: attached, ..status });

        let object = Object::from(Arc::clone(self.reported.insert(Arc::new(node))));
        let request = scope
            .ctx
            .request(Verb::Patch, Kind::Node, "")
            .named(object.name())
            .part(Subresource::Status);
        self.send(request.body(Body::StatusOf(object)), scope);
    }

    fn reported_status(&self) -> Option<&NodeStatus> {
        self.reported.as_ref()?.status.as_ref()
    }

    /// Whether only the heartbeats would differ. The fields that are not compared stay as long as
    /// the kubelet runs.
    fn is_current(&self, status: &NodeStatus, scope: &Scope<'_, '_>) -> bool {
        let config = &scope.shared.config;
        let observed = conditions::observe(scope);
        let mut pairs = observed.iter().zip(status.conditions.iter().flatten());
        let has_conditions = pairs.all(|(new, old)| {
            new.matches(old) && old.last_transition_time == Some(self.transition_time(new, scope))
        });

        has_conditions
            && has_amounts(status.capacity.as_ref(), &config.capacity, scope)
            && has_amounts(status.allocatable.as_ref(), &config.allocatable, scope)
            && status.images == images(scope.machine)
            && status.volumes_in_use.iter().flatten().eq(&self.volumes_in_use)
    }

    /// Writes an event if the machine was rebooted. Source: `MachineInfo` in
    /// `pkg/kubelet/nodestatus/setters.go`.
    fn record_reboot(status: &NodeStatus, scope: &mut Scope<'_, '_>) {
        let before = scope.node().and_then(|node| boot_id(node.status.as_ref()?));
        let Some(now) = boot_id(status) else { return };
        if before.is_some_and(|before| before != now) {
            let message = format!("Node {} has been rebooted, boot id: {now}", scope.node_name());
            scope.node_event(EventType::Warning, "Rebooted", message);
        }
    }

    /// Source: `recordNodeSchedulableEvent`.
    fn record_cordon(&mut self, node: &Node, scope: &mut Scope<'_, '_>) {
        if self.is_unschedulable == node.is_unschedulable() {
            return;
        }

        self.is_unschedulable = node.is_unschedulable();
        let reason = if self.is_unschedulable { "NodeNotSchedulable" } else { "NodeSchedulable" };
        let message = format!("Node {} status is now: {reason}", scope.node_name());
        scope.node_event(EventType::Normal, reason, message);
    }

    /// Writes an event for each condition that has changed.
    fn record_condition_changes(
        &self,
        before: Option<&NodeStatus>,
        after: &NodeStatus,
        scope: &mut Scope<'_, '_>,
    ) {
        let node = scope.node_name();
        for (type_, is_true, is_false) in [
            ("MemoryPressure", "NodeHasInsufficientMemory", "NodeHasSufficientMemory"),
            ("DiskPressure", "NodeHasDiskPressure", "NodeHasNoDiskPressure"),
            ("PIDPressure", "NodeHasInsufficientPID", "NodeHasSufficientPID"),
            ("Ready", "NodeReady", "NodeNotReady"),
        ] {
            let now = condition_status(Some(after), type_);
            // A Node that is not ready at first has not changed.
            let is_news = now != condition_status(before, type_)
                && !(before.is_none() && type_ == "Ready" && now != Some("True"));
            if is_news {
                let reason = if now == Some("True") { is_true } else { is_false };
                scope.ctx.record("node condition", format!("nodes/{node}"), reason);
                scope.node_event(
                    EventType::Normal,
                    reason,
                    format!("Node {node} status is now: {reason}"),
                );
            }
        }
    }

    fn initial_node(&self, scope: &Scope<'_, '_>) -> Node {
        let config = &scope.shared.config;
        let mut node = Node::default();
        node.metadata.name = Some(config.node.to_string());
        node.metadata.labels = Some(default_labels::initial(config));

        let mut annotations = BTreeMap::new();
        annotations.insert(MANAGED_ATTACH.to_owned(), "true".to_owned());
        let taints = Some(config.taints.clone()).filter(|taints| !taints.is_empty());
        let mut spec = NodeSpec { taints, ..NodeSpec::default() };
        if let Some(NodePreset { pod_cidr, annotation: (key, value) }) = self.preset.as_deref() {
            annotations.insert((*key).to_owned(), value.clone());
            spec.pod_cidr = Some(pod_cidr.clone());
            spec.pod_cidrs = Some(vec![pod_cidr.clone()]);
        }
        node.metadata.annotations = Some(annotations);
        node.spec = Some(spec);

        node.status = Some(self.status(scope));
        node
    }

    fn status(&self, scope: &Scope<'_, '_>) -> NodeStatus {
        let config = &scope.shared.config;
        let conditions = conditions::observe(scope).map(|observed| self.condition(observed, scope));

        NodeStatus {
            addresses: Some(vec![
                NodeAddress { type_: "InternalIP".into(), address: config.address.to_string() },
                NodeAddress { type_: "Hostname".into(), address: config.node.to_string() },
            ]),
            capacity: Some(quantities(&config.capacity, scope)),
            allocatable: Some(quantities(&config.allocatable, scope)),
            conditions: Some(conditions.into()),
            daemon_endpoints: Some(NodeDaemonEndpoints {
                kubelet_endpoint: Some(DaemonEndpoint { port: KUBELET_PORT }),
            }),
            images: images(scope.machine),
            node_info: Some(info(config, scope.machine)),
            features: Some(NodeFeatures { supplemental_groups_policy: Some(true) }),
            declared_features: Some(FEATURES.map(str::to_owned).into()),
            volumes_in_use: Some(self.volumes_in_use.clone()).filter(|all| !all.is_empty()),
            ..NodeStatus::default()
        }
    }

    fn condition(&self, observed: ObservedCondition, scope: &Scope<'_, '_>) -> NodeCondition {
        NodeCondition {
            last_heartbeat_time: Some(time::time(scope.ctx.now)),
            last_transition_time: Some(self.transition_time(&observed, scope)),
            type_: observed.type_.to_owned(),
            status: observed.status.to_owned(),
            reason: Some(observed.reason.to_owned()),
            message: Some(observed.message.into_owned()),
        }
    }

    /// Since when a condition has had its present status.
    fn transition_time(&self, observed: &ObservedCondition, scope: &Scope<'_, '_>) -> Time {
        // The node controller may have changed the condition, so the API takes precedence.
        let known = scope
            .node()
            .and_then(|node| node.status.as_ref())
            .and_then(|status| status.conditions.as_ref());
        let reported_status = self.reported_status().and_then(|status| status.conditions.as_ref());
        let is_same = |before: &&NodeCondition| {
            before.type_ == observed.type_ && before.status == observed.status
        };
        let before = known.or(reported_status).and_then(|all| all.iter().find(is_same));
        // The informer lags one report behind: with its time, two reports would undo each other for
        // ever.
        let reported = reported_status.and_then(|all| all.iter().find(is_same));
        let since =
            before.and_then(|before| reported.unwrap_or(before).last_transition_time.clone());
        since.unwrap_or_else(|| time::time(scope.ctx.now))
    }

    pub(crate) fn on_node(&mut self, node: Option<&Arc<Node>>, scope: &mut Scope<'_, '_>) {
        let Some(node) = node else {
            // A running kubelet does not create its Node again.
            self.reported = None;
            return;
        };

        set_pod_range(node, scope.shared);
        self.record_cordon(node, scope);
        if self.reported.is_some() && self.reported_status() == node.status.as_ref() {
            // Share the informer's object instead of keeping an equal copy of 6 KB.
            self.reported = Some(Arc::clone(node));
        }

        // The node controller has overwritten the conditions while the node was silent, so the last
        // report no longer stands.
        if condition_status(node.status.as_ref(), "Ready") == Some("Unknown") {
            self.reported = None;
        }
        self.report(scope);

        // The informer may just lag behind the last report, which shows by then.
        if !self.is_request_pending && self.is_overwritten(node) {
            self.correct_soon(scope);
        }
    }

    /// Whether the Node differs from the last report in what the kubelet owns.
    fn is_overwritten(&self, node: &Node) -> bool {
        let (Some(own), Some(seen)) = (self.reported_status(), &node.status) else { return false };
        let mut types = own.conditions.iter().flatten().map(|condition| &condition.type_);
        types.any(|it| condition_status(Some(own), it) != condition_status(Some(seen), it))
            || own.capacity != seen.capacity
            || own.allocatable != seen.allocatable
            || own.addresses != seen.addresses
            || own.node_info != seen.node_info
    }
}

fn condition_status<'a>(status: Option<&'a NodeStatus>, type_: &str) -> Option<&'a str> {
    let conditions = status?.conditions.as_ref()?;
    Some(&conditions.iter().find(|condition| condition.type_ == type_)?.status)
}

fn boot_id(status: &NodeStatus) -> Option<&str> {
    Some(status.node_info.as_ref()?.boot_id.as_str()).filter(|id| !id.is_empty())
}

/// Whether a reported list equals [`quantities`], without building those.
fn has_amounts(
    reported: Option<&BTreeMap<String, WireQuantity>>,
    own: &BTreeMap<String, String>,
    scope: &Scope<'_, '_>,
) -> bool {
    let reported = reported.into_iter().flatten().map(|(name, amount)| (name, &amount.0));
    reported.eq(with_extended(own, scope).iter())
}

/// The network plugin is ready as soon as the node has a Pod CIDR.
fn set_pod_range(node: &Node, shared: &mut Shared) {
    if let Some(range) = node.spec.as_ref().and_then(|spec| spec.pod_cidr.as_deref()) {
        shared.ipam.set_range(range);
    }
}

/// The capacity or the allocatable resources, as the status has them.
fn quantities(
    own: &BTreeMap<String, String>,
    scope: &Scope<'_, '_>,
) -> BTreeMap<String, WireQuantity> {
    let mut quantities = BTreeMap::new();
    for (name, text) in with_extended(own, scope).iter() {
        quantities.insert(name.clone(), WireQuantity(text.clone()));
    }
    quantities
}

fn write_start_events(scope: &mut Scope<'_, '_>) {
    // Every kubelet writes the warning too, so it is as routine as the other two.
    if !scope.ctx.writes_events(EventType::Normal) {
        return;
    }

    for (event_type, reason, message) in [
        (EventType::Normal, "Starting", "Starting kubelet."),
        (EventType::Warning, "InvalidDiskCapacity", "invalid capacity 0 on image filesystem"),
        (
            EventType::Normal,
            "NodeAllocatableEnforced",
            "Updated Node Allocatable limit across pods",
        ),
    ] {
        scope.node_event(event_type, reason, message);
    }
}
