//! One disk on one node, from the request to attach it until it is detached.
//!
//! Models `pkg/controller/volume/attachdetach/reconciler` and `pkg/volume/csi/csi_attacher.go`.

use std::sync::Arc;

use podlab_client::{Caches, Ctx, Recorder, Request, Verb};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::core::{AttachedVolume, Node};
use podlab_model::storage::{VolumeAttachment, VolumeError};
use podlab_model::{Kind, Meta, time, well_known};

use super::desired::DesiredVolume;
use crate::volume_spec::attachment_name;

/// How long to wait for an unhealthy node to unmount a disk. Source:
/// `ReconcilerMaxWaitForUnmountDuration`.
const FORCE_DETACH_AFTER: SimDuration = SimDuration::from_secs(360);
/// Source: `csiTimeout` in `pkg/volume/csi/csi_plugin.go`.
const ATTACH_TIMEOUT: SimDuration = SimDuration::from_secs(120);
/// How often attached disks are verified. Source: `--attach-detach-reconcile-sync-period`.
const VERIFY_PERIOD: SimDuration = SimDuration::from_secs(60);

#[derive(Clone, Debug)]
pub(super) struct Attachment {
    node: Arc<str>,
    device: String,
    /// Its VolumeAttachment. iSCSI has none: the kubelet logs in by itself.
    object_name: Option<String>,
    pub(super) state: State,
    unneeded_since: Option<SimTime>,
    /// As the node last reported; it is kept when the Node is deleted.
    is_mounted: bool,
    /// When the controller will notice that the disk is not attached any more.
    verify_at: Option<SimTime>,
    /// When a Pod is told next that it waits for a deletion.
    report_at: Option<SimTime>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum State {
    Attaching { deadline: SimTime, reported: Option<VolumeError> },
    Attached,
    Detaching,
}

/// What an attachment needs next.
#[derive(Default)]
pub(super) struct Next {
    pub(super) request: Option<Request>,
    pub(super) wake_at: Option<SimTime>,
}

impl State {
    pub(super) fn attaching(now: SimTime) -> Self {
        Self::Attaching { deadline: now + ATTACH_TIMEOUT, reported: None }
    }
}

impl Attachment {
    pub(super) fn new(node: &str, device: &str, state: State) -> Self {
        let object_name = attachment_name(device, node);
        Self {
            node: node.into(),
            device: device.into(),
            object_name,
            state,
            unneeded_since: None,
            is_mounted: false,
            verify_at: None,
            report_at: None,
        }
    }

    fn object<'a>(&self, caches: &'a Caches) -> Option<&'a Arc<VolumeAttachment>> {
        caches.get("", self.object_name.as_ref()?)
    }

    pub(super) fn is_gone(&self, caches: &Caches) -> bool {
        let mut listed =
            caches.get::<Node>("", &self.node).into_iter().flat_map(|node| listed_volumes(node));
        self.state == State::Detaching
            && self.object(caches).is_none()
            && listed.all(|one| one.name != self.device)
    }

    pub(super) fn advance(
        &mut self,
        desired: Option<&DesiredVolume<'_>>,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Next {
        if let Some(status) =
            caches.get::<Node>("", &self.node).and_then(|node| node.status.as_ref())
        {
            self.is_mounted =
                status.volumes_in_use.as_ref().is_some_and(|all| all.contains(&self.device));
        }

        let deleted_at = self.object(caches).and_then(|it| it.metadata.deletion_timestamp.as_ref());
        match (desired, deleted_at) {
            (Some(desired), Some(at)) if self.state != State::Attached => {
                self.wait_for_deletion(desired, time::sim_time(at.0), recorder, ctx)
            }
            (Some(desired), _) if self.state != State::Detaching => {
                self.attach(desired, caches, recorder, ctx)
            }
            _ => self.detach(caches, ctx),
        }
    }

    /// A disk cannot be attached again until its old VolumeAttachment is gone. That is reported
    /// once the detach has timed out.
    fn wait_for_deletion(
        &mut self,
        desired: &DesiredVolume<'_>,
        deleted_at: SimTime,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Next {
        let at = self.report_at.get_or_insert(deleted_at + ATTACH_TIMEOUT);
        if *at <= ctx.now {
            *at = ctx.now + ATTACH_TIMEOUT;
            desired.report(Err("volume attachment is being deleted"), recorder, ctx);
        }
        Next { request: None, wake_at: Some(*at) }
    }

    fn attach(
        &mut self,
        desired: &DesiredVolume<'_>,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Next {
        self.unneeded_since = None;
        self.report_at = None;
        let object = self.object(caches);
        let status = object.and_then(|object| object.status.as_ref());

        // A volume that needs no driver, or that its driver has attached, is done.
        let Some(csi) = desired
            .volume
            .spec
            .csi
            .as_ref()
            .filter(|_| status.is_none_or(|status| !status.attached))
        else {
            self.verify_at = None;
            if std::mem::replace(&mut self.state, State::Attached) != State::Attached {
                desired.report(Ok(()), recorder, ctx);
            }
            return Next::default();
        };

        let State::Attaching { deadline, reported } = &mut self.state else {
            // Somebody has deleted the VolumeAttachment, which only the next verification shows.
            let elapsed = ctx.now.as_micros() % VERIFY_PERIOD.as_micros();
            let next = ctx.now + SimDuration::from_micros(VERIFY_PERIOD.as_micros() - elapsed);
            let at = *self.verify_at.get_or_insert(next);
            if ctx.now < at {
                return Next { request: None, wake_at: Some(at) };
            }
            self.state = State::attaching(ctx.now);
            return self.attach(desired, caches, recorder, ctx);
        };

        // The attacher retries by itself, so each error is only reported, once.
        if let Some(error) = status.and_then(|status| status.attach_error.as_ref()) {
            if reported.replace(error.clone()).as_ref() != Some(error) {
                desired.report(Err(error.message.as_deref().unwrap_or_default()), recorder, ctx);
            }
            return Next::default();
        }

        if *deadline <= ctx.now {
            *deadline = ctx.now + ATTACH_TIMEOUT;
            let driver = &csi.driver;
            let handle = &csi.volume_handle;
            let error = format!(
                "timed out waiting for external-attacher of {driver} CSI driver to attach volume {handle}"
            );
            desired.report(Err(&error), recorder, ctx);
        }

        let wake_at = Some(*deadline);
        let request = object
            .is_none()
            .then(|| ctx.request_with(Verb::Create, self.new_object(desired, &csi.driver)));
        Next { request, wake_at }
    }

    fn new_object(&self, desired: &DesiredVolume<'_>, driver: &str) -> VolumeAttachment {
        let mut object = VolumeAttachment::default();
        object.metadata.name.clone_from(&self.object_name);
        object.spec.attacher = driver.into();
        object.spec.node_name = self.node.to_string();
        if desired.volume.is_inline {
            object.spec.source.inline_volume_spec = Some(desired.volume.spec.clone());
        } else {
            object.spec.source.persistent_volume_name = Some(desired.volume.name.clone());
        }
        object
    }

    fn detach(&mut self, caches: &Caches, ctx: &mut Ctx<'_>) -> Next {
        if self.state != State::Detaching {
            // Detaching a mounted disk can corrupt it, so the node gets time to unmount. Only a
            // node that is not ready, or declared out of service, loses the disk without that.
            let node = caches.get::<Node>("", &self.node);
            let force_at = *self.unneeded_since.get_or_insert(ctx.now) + FORCE_DETACH_AFTER;
            let is_forced = node.is_some_and(|node| is_out_of_service(node))
                || (force_at <= ctx.now && !node.is_some_and(|node| is_ready(node)));
            if self.is_mounted && !is_forced {
                return Next { request: None, wake_at: Some(force_at).filter(|at| *at > ctx.now) };
            }

            ctx.record("detach disk", format!("nodes/{}", self.node), self.device.as_str());
            self.state = State::Detaching;
        } else if self.object(caches).is_none_or(|object| object.metadata.is_terminating()) {
            return Next::default();
        }

        // The object may be too new for the cache.
        let metadata = podlab_model::metav1::ObjectMeta {
            name: self.object_name.clone(),
            ..Default::default()
        };
        Next {
            request: metadata
                .name
                .is_some()
                .then(|| ctx.deletion(Kind::VolumeAttachment, &metadata)),
            wake_at: None,
        }
    }
}

/// `status.volumesAttached`.
#[must_use]
pub fn listed_volumes(node: &Node) -> &[AttachedVolume] {
    node.status.as_ref().and_then(|status| status.volumes_attached.as_deref()).unwrap_or_default()
}

#[must_use]
pub fn is_ready(node: &Node) -> bool {
    let mut conditions = node.status.iter().flat_map(|status| status.conditions.iter().flatten());
    conditions.any(|condition| condition.type_ == "Ready" && condition.status == "True")
}

fn is_out_of_service(node: &Node) -> bool {
    node.spec
        .iter()
        .flat_map(|spec| spec.taints.iter().flatten())
        .any(|taint| taint.key == well_known::OUT_OF_SERVICE_TAINT)
}
