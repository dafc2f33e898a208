//! Gets the images that `FROM` and `COPY --from` name.
//!
//! podman pulls them when it comes to them. BuildKit first asks the registries about all of them,
//! and keeps what it fetches in its cache.

use std::sync::Arc;

use podlab_gotemplate::text::quote;
use podlab_machine::LogStream;
use podlab_machine::image::Reference;

use super::plan::Origin;
use super::{Build, StepResult, Stop, Waiting, progress};
use crate::commands::transfer::Pull;
use crate::daemon::Call;
use crate::image::Image;
use crate::tool::Tool;

/// A base that is on its way.
#[derive(Clone, Debug)]
pub(super) enum Fetch {
    Pull(Pull),
    /// Into BuildKit's cache.
    Cache(Arc<Image>),
}

fn parse(name: &str) -> StepResult<Reference> {
    Reference::parse(name)
        .map_err(|error| Stop::new(format!("failed to parse stage name {}: {error}", quote(name))))
}

/// The image of this name in the tool's own store, unless `--pull` asks for the registry's.
fn local(call: &Call<'_>, name: &str) -> Option<Arc<Image>> {
    let found = call.store().find_image(call.tool, name).filter(|_| !call.line.flags.build.pull);
    found.map(|found| found.stored.image)
}

/// What BuildKit finds under a name.
fn look_up(call: &Call<'_>, name: &str) -> StepResult<Arc<Image>> {
    let reference = parse(name)?;
    local(call, name).map_or_else(|| call.resolve(&reference), Ok).map_err(|refusal| Stop {
        prefix: format!("{name}: failed to resolve source metadata for {reference}: "),
        note: refusal.note(&reference),
        ..Stop::new(refusal.of_metadata(&reference))
    })
}

impl Build {
    /// Docker: fails before any step if an image is missing.
    pub(super) fn load_metadata(&mut self, call: &mut Call<'_>) -> StepResult<()> {
        let plan = Arc::clone(&self.plan);
        let mut seen = Vec::new();

        for stage in &plan.order {
            for (origin, line) in plan.origins(call.tool, *stage)? {
                let Origin::Image(name) = origin else { continue };
                let reference = parse(&name).map_err(|stop| stop.at(line))?;
                if !seen.contains(&reference) {
                    self.progress.begin(call, &format!("[internal] load metadata for {reference}"));
                    if self.stand_in_base(call, &name).is_none() {
                        look_up(call, &name).map_err(|stop| stop.at(line))?;
                    }
                    self.progress.done(call);
                    seen.push(reference);
                }
            }
        }
        Ok(())
    }

    /// Gets the image at once, or begins to wait for it. `label` is BuildKit's, as `[1/3] `.
    pub(super) fn fetch(&mut self, call: &mut Call<'_>, name: &str, label: &str) -> StepResult<()> {
        if let Some(base) = self.stand_in_base(call, name) {
            self.progress.begin(call, &format!("{label}FROM {}", parse(name)?));
            let note = format!("{name} is not in the catalogue, so a placeholder takes its place.");
            self.progress.note(call, &note);
            self.progress.done(call);
            self.bases.insert(name.to_owned(), base);
            return Ok(());
        }

        let fetch = match call.tool {
            Tool::Docker => self.fetch_into_cache(call, name, label)?,
            Tool::Podman => self.pull(call, name)?,
        };
        self.waiting = fetch.map(|fetch| Waiting::Base(name.to_owned(), fetch));
        Ok(())
    }

    fn stand_in_base(&self, call: &Call<'_>, name: &str) -> Option<Arc<Image>> {
        if local(call, name).is_some() || self.plan.is_mistyped_stage(name) {
            return None;
        }
        call.stand_in_base(&Reference::parse(name).ok()?)
    }

    fn fetch_into_cache(
        &mut self,
        call: &mut Call<'_>,
        name: &str,
        label: &str,
    ) -> StepResult<Option<Fetch>> {
        let image = look_up(call, name)?;
        let is_local = local(call, name).is_some();
        let digest = (!is_local).then_some(image.digest.clone());
        let reference = Reference { digest, ..parse(name)? };
        self.progress.begin(call, &format!("{label}FROM {reference}"));

        if is_local || call.store().bases.contains(&image.id) {
            self.progress.done(call);
            self.bases.insert(name.to_owned(), image);
            return Ok(None);
        }

        self.progress.status(call, &format!("resolve {reference} done"));
        call.wake_after(call.transfer_time(&reference, image.size()));
        Ok(Some(Fetch::Cache(image)))
    }

    fn pull(&mut self, call: &mut Call<'_>, name: &str) -> StepResult<Option<Fetch>> {
        if let Some(image) = local(call, name) {
            self.bases.insert(name.to_owned(), image);
            return Ok(None);
        }

        let reference = parse(name)?;
        let stream = (!self.progress.is_quiet).then_some(LogStream::Stderr);
        let pull = Pull::begin(call, name, &reference, stream).map_err(|refusal| {
            let text =
                format!("creating build container: {}", refusal.of_pull(Tool::Podman, &reference));
            Stop { note: refusal.note(&reference), ..Stop::new(text) }
        })?;
        Ok(Some(Fetch::Pull(pull)))
    }

    pub(super) fn finish_fetch(&mut self, call: &mut Call<'_>, name: String, fetch: Fetch) {
        let image = match fetch {
            Fetch::Pull(pull) => pull.finish(call),
            Fetch::Cache(image) => {
                for layer in image.layers() {
                    let size = progress::size(layer.size);
                    self.progress.status(call, &format!("{} {size} / {size} done", layer.digest));
                    self.progress.status(call, &format!("extracting {} done", layer.digest));
                }
                self.progress.done(call);
                call.store_mut().bases.insert(image.id.clone());
                image
            }
        };
        self.bases.insert(name, image);
    }
}
