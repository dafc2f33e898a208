//! Pulls the image of a container if necessary, with a back-off after a failure.
//!
//! Models `pkg/kubelet/images/image_manager.go`.

use std::sync::Arc;

use podlab_client::EventType;
use podlab_machine::MachineEventKind;
use podlab_machine::image::Reference;

use crate::backoff::Backoff;
use crate::image::pull_secrets;
use crate::pod::worker::{Activity, PodWorker, Step};
use crate::shared::Scope;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ImageState {
    Present,
    Pulling,
    Failed,
}

/// The API server sets the policy. Without one, images with the tag `latest` are always pulled.
fn pull_policy<'p>(image: &str, policy: Option<&'p str>) -> &'p str {
    let default = || match Reference::parse(image) {
        Ok(reference)
            if reference.tag.as_deref() == Some("latest") && reference.digest.is_none() =>
        {
            "Always"
        }
        _ => "IfNotPresent",
    };
    policy.unwrap_or_else(default)
}

impl PodWorker {
    /// Pulls the next image of a container if necessary.
    pub fn ensure_image(&mut self, slot: usize, scope: &mut Scope<'_, '_>) -> ImageState {
        let (image, policy) = self.next_image(slot);
        let policy = pull_policy(&image, policy).to_owned();
        let field = self.slots[slot].field_path(&self.pod);
        let present = match scope.machine.image_status(&image) {
            Ok(info) => info.is_some(),
            Err(error) => {
                let message = format!("Failed to apply default image tag \"{image}\": {error}");
                return self.image_unavailable(
                    slot,
                    "InspectFailed",
                    "InvalidImageName",
                    &message,
                    scope,
                );
            }
        };

        match policy.as_str() {
            "Never" if !present => {
                let message =
                    format!("Container image \"{image}\" is not present with pull policy of Never");
                return self.image_unavailable(
                    slot,
                    "ErrImageNeverPull",
                    "ErrImageNeverPull",
                    &message,
                    scope,
                );
            }
            "Always" => {}
            _ if present => {
                let message = format!(
                    "Container image \"{image}\" already present on machine and can be accessed by the pod"
                );
                scope.field_event(&self.pod, field, EventType::Normal, "Pulled", message);
                return ImageState::Present;
            }
            _ => {}
        }

        self.pull(slot, &image, field, scope)
    }

    /// Records an image that will not be pulled at all.
    fn image_unavailable(
        &mut self,
        slot: usize,
        event: &str,
        reason: &'static str,
        message: &str,
        scope: &mut Scope<'_, '_>,
    ) -> ImageState {
        let field = self.slots[slot].field_path(&self.pod);
        scope.field_event(&self.pod, field.clone(), EventType::Warning, event, message);
        scope.field_event(
            &self.pod,
            field,
            EventType::Warning,
            "Failed",
            format!("Error: {reason}"),
        );
        self.slots[slot].set_waiting(reason, message);
        self.retry(scope);
        ImageState::Failed
    }

    fn pull(
        &mut self,
        slot: usize,
        image: &str,
        field: String,
        scope: &mut Scope<'_, '_>,
    ) -> ImageState {
        let now = scope.now();
        let failed_at = self.slots[slot].pull_failed_at;
        if self.slots[slot].pull_backoff.remaining(failed_at, now).is_some() {
            let message = format!("Back-off pulling image \"{image}\"");
            scope.field_event(
                &self.pod,
                field.clone(),
                EventType::Normal,
                "BackOff",
                message.clone(),
            );
            scope.field_event(
                &self.pod,
                field,
                EventType::Warning,
                "Failed",
                "Error: ImagePullBackOff",
            );

            // The first back-off keeps the error of the pull in its message; later ones leave it as
            // it is.
            let before = self.slots[slot].reason.as_ref().map(|reason| Arc::clone(&reason.message));
            let error = before.filter(|text| !text.starts_with("Back-off pulling"));
            let message = match error {
                Some(error) => format!("{message}: ErrImagePull: {error}"),
                None => self.slots[slot]
                    .reason
                    .as_ref()
                    .map_or(message, |reason| reason.message.to_string()),
            };
            self.slots[slot].set_waiting("ImagePullBackOff", message);
            self.retry(scope);
            return ImageState::Failed;
        }

        let (credentials, missing) = pull_secrets::credentials(self.number, &self.pod, scope);
        if scope.ctx.is_fast_start()
            && missing.is_empty()
            && scope.machine.pull_image_at_once(now, image, credentials.clone())
        {
            return ImageState::Present;
        }

        if !missing.is_empty() {
            let names = missing.join(", ");
            let message = format!(
                "Unable to retrieve some image pull secrets ({names}); attempting to pull the image may not succeed."
            );
            scope.pod_event(
                &self.pod,
                EventType::Warning,
                "FailedToRetrieveImagePullSecret",
                message,
            );
        }

        scope.field_event(
            &self.pod,
            field,
            EventType::Normal,
            "Pulling",
            format!("Pulling image \"{image}\""),
        );
        let cause = scope.ctx.record("pull image", self.container_path(slot), image);
        match scope.machine.pull_image(now, image, credentials, cause) {
            Ok(pull) => {
                scope.shared.owners.pulls.insert(pull, self.number);
                self.activity = Activity::Container(slot, Step::Pulling(pull));
                ImageState::Pulling
            }
            Err(error) => {
                self.pull_failed(slot, &error.to_string(), scope);
                ImageState::Failed
            }
        }
    }

    pub fn on_pull(&mut self, event: &MachineEventKind, scope: &mut Scope<'_, '_>) {
        let (MachineEventKind::ImagePulled { pull, .. }
        | MachineEventKind::ImagePullFailed { pull, .. }) = event
        else {
            return;
        };
        let Activity::Container(slot, Step::Pulling(mine)) = self.activity else { return };
        // The worker may have moved on since it began this pull.
        if mine != *pull {
            return;
        }

        self.activity = Activity::Idle;
        match event {
            MachineEventKind::ImagePulled { image, took, took_with_waiting, .. } => {
                let name = self.next_image(slot).0;
                let took = in_millis(*took);
                let waiting = in_millis(*took_with_waiting);
                let message = format!(
                    "Successfully pulled image \"{name}\" in {took} ({waiting} including waiting). Image size: {} bytes.",
                    image.size
                );
                let field = self.slots[slot].field_path(&self.pod);
                scope.field_event(&self.pod, field, EventType::Normal, "Pulled", message);
                self.slots[slot].pull_backoff = Backoff::default();
                if !self.mount_next_image(slot, scope) {
                    self.begin_create(slot, scope);
                } else if !self.begin_container(slot, scope) {
                    self.container_failed(scope);
                }
            }
            MachineEventKind::ImagePullFailed { error, .. } => {
                scope.ctx.record("pull failed", self.container_path(slot), &**error);
                self.pull_failed(slot, error, scope);
                self.container_failed(scope);
            }
            _ => {}
        }
    }

    fn pull_failed(&mut self, slot: usize, error: &str, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        let image = self.next_image(slot).0;
        let field = self.slots[slot].field_path(&self.pod);
        let message = format!("Failed to pull image \"{image}\": {error}");
        scope.field_event(&self.pod, field.clone(), EventType::Warning, "Failed", message);
        scope.field_event(&self.pod, field, EventType::Warning, "Failed", "Error: ErrImagePull");

        self.slots[slot].pull_backoff.next(now, now);
        self.slots[slot].pull_failed_at = now;
        self.slots[slot].set_waiting("ErrImagePull", error);
        self.retry(scope);
    }
}

/// Durations in events are cut to milliseconds. Source: `image_manager.go`,
/// `Truncate(time.Millisecond)`.
fn in_millis(span: podlab_engine::SimDuration) -> podlab_engine::SimDuration {
    podlab_engine::SimDuration::from_millis(span.as_millis())
}
