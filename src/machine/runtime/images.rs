//! Image calls: pull, status, import and remove.

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};

use super::Machine;
use crate::cri::{Credentials, ImageInfo, MachineEvent, MachineEventKind, PullId, RuntimeError};
use crate::image::store::{Pull, Store};
use crate::image::{Image, Reference};
use crate::kernel::shared::Timer;

impl Machine {
    /// Starts a pull. Completes with [`MachineEventKind::ImagePulled`] or
    /// [`MachineEventKind::ImagePullFailed`].
    ///
    /// # Errors
    /// [`RuntimeError::InvalidImageName`], [`RuntimeError::Down`].
    pub fn pull_image(
        &mut self,
        now: SimTime,
        image: &str,
        credentials: Vec<Credentials>,
        cause: CauseId,
    ) -> Result<PullId, RuntimeError> {
        self.catch_up(now);
        if !self.is_on {
            return Err(RuntimeError::Down);
        }

        let reference = parse(image)?;
        let id = PullId(self.allocate_id());
        let pull = Pull { id, reference, credentials, requested_at: now, started_at: now, cause };
        // The kubelet's `serializeImagePulls`: one slow pull holds up all others on the node.
        if self.config.serialize_pulls && !self.images.running.is_empty() {
            self.images.waiting.push_back(pull);
        } else {
            self.start_pull(now, pull);
        }
        Ok(id)
    }

    /// Stores an image at once if a pull would succeed, and returns whether it would.
    pub fn pull_image_at_once(
        &mut self,
        now: SimTime,
        image: &str,
        credentials: Vec<Credentials>,
    ) -> bool {
        let Ok(reference) = parse(image) else { return false };
        let id = PullId(self.allocate_id());
        let pull = Pull {
            id,
            reference,
            credentials,
            requested_at: now,
            started_at: now,
            cause: CauseId::NONE,
        };

        let Ok(image) = self.images.pull_result(&pull, &self.catalogue, &self.registries) else {
            return false;
        };

        let fits = image.info.size <= self.shared.disk.free();
        if fits {
            self.store_image(image);
        }
        fits
    }

    /// An image that is there already takes no more of the disk.
    fn store_image(&mut self, image: Arc<Image>) {
        let known = self.images.iter().find(|known| known.reference == image.reference);
        let replaced = known.map_or(0, |known| known.info.size);

        let disk = &mut self.shared.disk;
        disk.used = (disk.used + image.info.size).saturating_sub(replaced);
        self.images.insert(image);
    }

    fn start_pull(&mut self, now: SimTime, mut pull: Pull) {
        pull.started_at = now;
        let speed = self.config.pull_bytes_per_second;
        let duration = self.images.pull_duration(&pull, &self.catalogue, &self.registries, speed);
        self.shared.schedule(now + duration, Timer::Pull(pull.id));
        self.images.running.push(pull);
    }

    /// Reports the result of a pull whose time is over, and starts the next that waits.
    pub(super) fn finish_pull(&mut self, now: SimTime, id: PullId) {
        let Some(index) = self.images.running.iter().position(|pull| pull.id == id) else { return };
        let pull = self.images.running.remove(index);

        // The result is decided only now, so a registry or a disk that has failed meanwhile counts.
        let what = match self.images.pull_result(&pull, &self.catalogue, &self.registries) {
            Ok(image) if image.info.size > self.shared.disk.free() => {
                let full = pull.reference.to_string();
                let why = "write /var/lib/containerd/io.containerd.content.v1.content/ingest: no space left on device";
                let error = format!(
                    "rpc error: code = Unknown desc = failed to pull and unpack image \"{full}\": failed to copy: {why}"
                );
                MachineEventKind::ImagePullFailed { pull: id, error: error.into() }
            }
            Ok(image) => {
                let info = image.info.clone();
                self.store_image(image);
                let took = now.since(pull.started_at);
                MachineEventKind::ImagePulled {
                    pull: id,
                    image: info,
                    took,
                    took_with_waiting: now.since(pull.requested_at),
                }
            }
            Err(error) => MachineEventKind::ImagePullFailed { pull: id, error: error.into() },
        };

        self.shared.events.push(MachineEvent { at: now, cause: pull.cause, what });

        // Serialized pulls go on whether this one has failed or not.
        if let Some(next) = self.images.waiting.pop_front() {
            self.start_pull(now, next);
        }
    }

    /// What is known about an image on the machine; `None` when it is not there.
    ///
    /// # Errors
    /// [`RuntimeError::InvalidImageName`].
    pub fn image_status(&self, image: &str) -> Result<Option<ImageInfo>, RuntimeError> {
        if let Some(image) = self.images.get(image) {
            return Ok(Some(image.info.clone()));
        }
        // A name that is not valid is an error, and not just a missing image.
        parse(image).map(|_| None)
    }

    /// All images on the machine.
    pub fn images(&self) -> impl Iterator<Item = &ImageInfo> {
        self.images.iter().map(|image| &image.info)
    }

    /// Puts an image of the catalogue on the machine without a pull, as an installer would.
    ///
    /// # Errors
    /// [`RuntimeError::InvalidImageName`], [`RuntimeError::ImageMissing`].
    pub fn preload_image(&mut self, image: &str) -> Result<ImageInfo, RuntimeError> {
        let reference = parse(image)?;
        let found = self.catalogue.get(&reference);
        let found = found.ok_or_else(|| RuntimeError::ImageMissing(reference.to_string()))?;
        let info = found.info.clone();
        self.store_image(found);
        Ok(info)
    }

    /// Imports a catalogue image as if from an archive (`ctr image import`). It has no registry
    /// digest, only its ID.
    ///
    /// # Errors
    /// [`RuntimeError::InvalidImageName`], [`RuntimeError::ImageMissing`].
    pub fn import_image(&mut self, image: &str) -> Result<(), RuntimeError> {
        let reference = parse(image)?;
        let found = self.catalogue.get(&reference).map(Arc::unwrap_or_clone);
        import(self, found.ok_or_else(|| RuntimeError::ImageMissing(reference.to_string()))?);
        Ok(())
    }

    /// Empties the image store, as the loss of the disk does.
    pub fn remove_all_images(&mut self) {
        let size: u64 = self.images().map(|image| image.size).sum();
        self.shared.disk.used = self.shared.disk.used.saturating_sub(size);
        self.images = Store::default();
    }

    /// Removes an image; containers made from it live on.
    pub fn remove_image(&mut self, image: &str) {
        if let Some(image) = self.images.remove(image) {
            self.shared.disk.used = self.shared.disk.used.saturating_sub(image.info.size);
        }
    }
}

/// Like [`Machine::import_image`], for an image that no registry has.
pub fn import(machine: &mut Machine, mut image: Image) {
    image.info.digest = Arc::clone(&image.info.id);
    machine.store_image(Arc::new(image));
}

fn parse(image: &str) -> Result<Reference, RuntimeError> {
    Reference::parse(image)
        .map_err(|reason| RuntimeError::InvalidImageName { image: image.into(), reason })
}
