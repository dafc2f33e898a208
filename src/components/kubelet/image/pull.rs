//! Pulls the image of a container if necessary, with a back-off after a failure.
//!
//! The images of image volumes are pulled the same way. Unlike other volumes, those are mounted
//! when the first container that uses them starts.
//!
//! Models `pkg/kubelet/images/image_manager.go`, and `getImageVolumes` in
//! `pkg/kubelet/kuberuntime/kuberuntime_manager.go`.

use std::sync::Arc;

use podlab_client::EventType;
use podlab_engine::SimDuration;
use podlab_machine::image::Reference;
use podlab_machine::{MountSource, MountedVolume, PullId, VolumeCleanup, VolumeHandle};
use podlab_model::core::ImageVolumeSource;
use podlab_model::{Meta, Pod};

use crate::backoff::Backoff;
use crate::container::slot::ContainerSlot;
use crate::image::pull_secrets;
use crate::shared::{PodNumber, Scope};
use crate::volume::manager::PodVolumes;

/// Whether the image of a container is on the machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ImageState {
    Present,
    Pulling,
    Failed,
}

/// The API server sets the policy. Without one, images with the tag `latest` are always pulled.
fn pull_policy<'p>(image: &str, policy: Option<&'p str>) -> &'p str {
    policy.unwrap_or_else(|| if is_latest(image) { "Always" } else { "IfNotPresent" })
}

fn is_latest(image: &str) -> bool {
    Reference::parse(image).is_ok_and(|reference| {
        reference.tag.as_deref() == Some("latest") && reference.digest.is_none()
    })
}

/// How the search for an image has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Pull {
    NotNeeded,
    Started(PullId),
    /// The container has the reason.
    Failed,
}

/// Gets the images of one container onto the machine.
pub(crate) struct ImagePuller<'a> {
    pub(crate) number: PodNumber,
    pub(crate) pod: &'a Arc<Pod>,
    pub(crate) slot: &'a mut ContainerSlot,
    /// An image volume counts as pulled once it is mounted.
    pub(crate) volumes: &'a mut PodVolumes,
}

impl ImagePuller<'_> {
    /// Pulls the next image if its policy calls for that.
    pub(crate) fn ensure(&mut self, scope: &mut Scope<'_, '_>) -> Pull {
        let (image, policy) = self.next_image();
        let is_present = match scope.machine.image_status(&image) {
            Ok(info) => info.is_some(),
            Err(error) => {
                let message = format!("Failed to apply default image tag \"{image}\": {error}");
                return self.refuse("InspectFailed", "InvalidImageName", &message, scope);
            }
        };

        match (pull_policy(&image, policy), is_present) {
            ("Never", false) => {
                let message =
                    format!("Container image \"{image}\" is not present with pull policy of Never");
                self.refuse("ErrImageNeverPull", "ErrImageNeverPull", &message, scope)
            }
            // `Always` asks the registry even if the machine has the image.
            ("Always", _) | (_, false) => self.pull(&image, scope),
            (_, true) => {
                let missing = pull_secrets::missing(self.number, self.pod, scope);
                self.report_missing_secrets(&missing, scope);

                let message = format!(
                    "Container image \"{image}\" already present on machine and can be accessed by the pod"
                );
                self.event(EventType::Normal, "Pulled", message, scope);
                Pull::NotNeeded
            }
        }
    }

    /// Records an image that will not be pulled at all.
    fn refuse(
        &mut self,
        event: &str,
        reason: &'static str,
        message: &str,
        scope: &mut Scope<'_, '_>,
    ) -> Pull {
        self.event(EventType::Warning, event, message, scope);
        self.event(EventType::Warning, "Failed", format!("Error: {reason}"), scope);
        self.slot.set_waiting(reason, message);
        Pull::Failed
    }

    /// Starts a pull, unless the back-off of an earlier failure is still running.
    fn pull(&mut self, image: &str, scope: &mut Scope<'_, '_>) -> Pull {
        // No registry is asked then. Simplified: the kubelet gives the error as the reason too.
        if let Some(error) = pull_secrets::decoding_error(self.number, self.pod, scope) {
            self.event(EventType::Warning, "Failed", format!("Error: {error}"), scope);
            self.slot.set_waiting("ErrImagePull", error);
            return Pull::Failed;
        }

        let now = scope.now();
        if self.slot.pull_backoff.remaining(self.slot.pull_failed_at, now).is_some() {
            self.back_off(image, scope);
            return Pull::Failed;
        }

        let (credentials, missing) = pull_secrets::credentials(self.number, self.pod, scope);
        if scope.ctx.tuning().image_pull.is_skipped()
            && missing.is_empty()
            && scope.machine.pull_image_at_once(now, image, credentials.clone())
        {
            return Pull::NotNeeded;
        }

        // A missing secret is only a warning: the image may be public.
        self.report_missing_secrets(&missing, scope);

        self.event(EventType::Normal, "Pulling", format!("Pulling image \"{image}\""), scope);
        let cause = scope.ctx.record("pull image", self.slot.trace_path(self.pod), image);
        match scope.machine.pull_image(now, image, credentials, cause) {
            Ok(pull) => {
                scope.shared.owners.pulls.insert(pull, self.number);
                Pull::Started(pull)
            }
            Err(error) => {
                self.on_failed(&error.to_string(), scope);
                Pull::Failed
            }
        }
    }

    /// The warning comes whether or not an image has to be pulled. Source: `getPullSecretsForPod`.
    fn report_missing_secrets(&self, missing: &[String], scope: &mut Scope<'_, '_>) {
        if missing.is_empty() {
            return;
        }
        let names = missing.join(", ");
        let message = format!(
            "Unable to retrieve some image pull secrets ({names}); attempting to pull the image may not succeed."
        );
        scope.pod_event(self.pod, EventType::Warning, "FailedToRetrieveImagePullSecret", message);
    }

    /// Reports `ImagePullBackOff` instead of trying again.
    fn back_off(&mut self, image: &str, scope: &mut Scope<'_, '_>) {
        let message = format!("Back-off pulling image \"{image}\"");
        self.event(EventType::Normal, "BackOff", &message, scope);
        self.event(EventType::Warning, "Failed", "Error: ImagePullBackOff", scope);

        // The first back-off keeps the error of the pull in its message; later ones leave it as it
        // is.
        let message = match self.slot.reason.as_ref().map(|reason| &reason.message) {
            Some(before) if before.starts_with("Back-off pulling") => before.to_string(),
            Some(error) => format!("{message}: ErrImagePull: {error}"),
            None => message,
        };
        self.slot.set_waiting("ImagePullBackOff", message);
    }

    pub(crate) fn on_pulled(
        &mut self,
        bytes: u64,
        took: SimDuration,
        with_waiting: SimDuration,
        scope: &mut Scope<'_, '_>,
    ) {
        let (image, _) = self.next_image();
        let took = in_millis(took);
        let waiting = in_millis(with_waiting);
        let message = format!(
            "Successfully pulled image \"{image}\" in {took} ({waiting} including waiting). Image size: {bytes} bytes."
        );
        self.event(EventType::Normal, "Pulled", message, scope);
        self.slot.pull_backoff = Backoff::default();
    }

    /// Reports `ErrImagePull`, and makes the next back-off longer.
    pub(crate) fn on_failed(&mut self, error: &str, scope: &mut Scope<'_, '_>) {
        let (image, _) = self.next_image();
        let message = format!("Failed to pull image \"{image}\": {error}");
        self.event(EventType::Warning, "Failed", message, scope);
        self.event(EventType::Warning, "Failed", "Error: ErrImagePull", scope);

        let now = scope.now();
        self.slot.pull_backoff.next(now, now);
        self.slot.pull_failed_at = now;
        self.slot.set_waiting("ErrImagePull", error);
    }

    /// The next image that a container needs, and its pull policy: those of its volumes, then its
    /// own.
    pub(crate) fn next_image(&self) -> (String, Option<&str>) {
        let spec = self.slot.spec(self.pod);
        let (image, policy) = match self.next_image_volume() {
            Some((_, source)) => (&source.reference, &source.pull_policy),
            None => (&spec.image, &spec.image_pull_policy),
        };
        (image.clone().unwrap_or_default(), policy.as_deref())
    }

    /// Mounts [`Self::next_image`]; `false` if that is the container's own.
    pub(crate) fn mount_next_image(&mut self, scope: &mut Scope<'_, '_>) -> bool {
        let Some((name, source)) = self.next_image_volume() else { return false };
        let name: Arc<str> = name.into();
        let handle = VolumeHandle::new(&format!("{}/{name}", self.pod.metadata.uid()));
        scope.machine.attach_image(handle.clone(), source.reference.as_deref().unwrap_or_default());
        let source = MountSource::Volume(handle.clone());
        let cleanup = VolumeCleanup::Pod(handle);
        self.volumes.mounted.insert(
            name,
            MountedVolume { source, read_only: true, is_live: false, device: None, cleanup },
        );
        true
    }

    /// The first image volume that the container uses and that is not mounted yet.
    fn next_image_volume(&self) -> Option<(&str, &ImageVolumeSource)> {
        let mounts = self.slot.spec(self.pod).volume_mounts.as_deref()?;
        let volumes = self.pod.spec.volumes.iter().flatten();
        let mut images =
            volumes.filter_map(|volume| Some((volume.name.as_str(), volume.image.as_ref()?)));
        images.find(|(name, _)| {
            mounts.iter().any(|mount| mount.name == *name)
                && !self.volumes.mounted.contains_key(*name)
        })
    }

    fn event(
        &self,
        event_type: EventType,
        reason: &str,
        message: impl AsRef<str>,
        scope: &mut Scope<'_, '_>,
    ) {
        scope.container_event(self.pod, self.slot, event_type, reason, message);
    }
}

/// Durations in events are cut to milliseconds. Source: `image_manager.go`,
/// `Truncate(time.Millisecond)`.
fn in_millis(span: SimDuration) -> SimDuration {
    SimDuration::from_millis(span.as_millis())
}
