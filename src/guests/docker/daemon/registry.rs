//! The registries as the tools meet them: what a name stands for there, and a push.
//!
//! Source: moby, `distribution/errors.go`; containers/image, `docker/docker_client.go`; containerd,
//! `remotes/docker/resolver.go`.

use std::sync::Arc;

use podlab_engine::{SimDuration, SortedMap, SortedSet};
use podlab_machine::RegistryState;
use podlab_machine::image::{OWN_REGISTRY, Reference};

use super::{Call, names};
use crate::image::Image;
use crate::image::layer::Layer;
use crate::tool::{Failure, Tool};

/// The time to fetch a manifest, as for a node.
pub(crate) const ROUND_TRIP: SimDuration = SimDuration::from_millis(350);
const DENIED: &str = "requested access to the resource is denied";
const RATE_LIMIT: &str = "toomanyrequests: You have reached your unauthenticated pull rate limit. https://www.docker.com/increase-rate-limit";

/// What [`OWN_REGISTRY`] has besides its tags, which are in the catalogue.
#[derive(Clone, Debug, Default)]
pub(crate) struct Registry {
    /// By digest.
    images: SortedMap<String, Arc<Image>>,
    /// Each as `REPOSITORY@DIGEST`.
    layers: SortedSet<String>,
}

/// Why a registry gives or takes no image.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// With the error of Go's dialer.
    Unreachable(String),
    RateLimited,
    /// Also for a repository that does not exist.
    Denied,
    NoTag,
}

impl Registry {
    pub(crate) fn has_layer(&self, reference: &Reference, layer: &Layer) -> bool {
        self.layers.contains(&format!("{}@{}", reference.repository, layer.digest))
    }
}

impl Call<'_> {
    fn state_of(&self, reference: &Reference) -> RegistryState {
        self.registries.get(reference.registry.as_str()).copied().unwrap_or_default()
    }

    fn reach(&self, reference: &Reference) -> Result<(), Refusal> {
        let registry = reference.registry.as_str();
        let (name, port) = host(reference).split_once(':').unwrap_or((host(reference), "443"));
        let is_known = self.machine.catalogue().has_registry(registry);

        let error = match self.state_of(reference) {
            _ if name == "localhost" && !is_known => {
                format!("dial tcp 127.0.0.1:{port}: connect: connection refused")
            }
            RegistryState::TimesOut => "dial tcp 198.51.100.10:443: i/o timeout".to_owned(),
            state if state == RegistryState::Down || !is_known => {
                format!("dial tcp: lookup {name}: no such host")
            }
            RegistryState::RateLimited => return Err(Refusal::RateLimited),
            RegistryState::Private => return Err(Refusal::Denied),
            _ => return Ok(()),
        };
        Err(Refusal::Unreachable(error))
    }

    /// The image that a registry has under this name.
    pub(crate) fn resolve(&self, reference: &Reference) -> Result<Arc<Image>, Refusal> {
        self.reach(reference)?;

        let catalogue = self.machine.catalogue();
        let has_repository = catalogue.has_repository(&reference.name());
        // A stand-in is made up from a Pod's spec, and cannot be pulled.
        let Some(found) = catalogue.get(reference).filter(|_| has_repository) else {
            let is_open = has_repository || reference.registry == OWN_REGISTRY;
            return Err(if is_open { Refusal::NoTag } else { Refusal::Denied });
        };
        if found.spec.credentials.is_some() {
            return Err(Refusal::Denied);
        }

        let digest = found.info.digest.rsplit('@').next().unwrap_or_default();
        let pushed = self.daemon.registry.images.get(digest).cloned();
        Ok(pushed.unwrap_or_else(|| Arc::new(Image::from_catalogue(found))))
    }

    /// What a build takes in place of an image that the catalogue lacks.
    pub(crate) fn stand_in_base(&self, reference: &Reference) -> Option<Arc<Image>> {
        let is_reachable = self.state_of(reference) == RegistryState::Reachable;
        let base = self.machine.catalogue().stand_in_base(reference).filter(|_| is_reachable)?;
        Some(Arc::new(Image::from_catalogue(base)))
    }

    /// How long so many bytes take from there, with the request.
    pub(crate) fn transfer_time(&self, reference: &Reference, bytes: u64) -> SimDuration {
        let percent = match self.state_of(reference) {
            RegistryState::Slow(percent) => percent,
            _ => 100,
        };
        let speed = self.machine.config().pull_bytes_per_second.saturating_mul(percent) / 100;
        ROUND_TRIP + SimDuration::from_micros(bytes.saturating_mul(1_000_000) / speed.max(1))
    }

    pub(crate) fn check_push(&self, reference: &Reference) -> Result<(), Refusal> {
        self.reach(reference)?;
        if reference.registry == OWN_REGISTRY { Ok(()) } else { Err(Refusal::Denied) }
    }

    /// From now on the nodes can pull it.
    pub(crate) fn publish(&mut self, image: &Arc<Image>, reference: &Reference) {
        let registry = &mut self.daemon.registry;
        registry.images.insert(image.digest.clone(), Arc::clone(image));
        let layers = image.layers().map(|it| format!("{}@{}", reference.repository, it.digest));
        registry.layers.extend(layers);

        let runnable = Arc::new(image.runnable(reference.clone()));
        self.change_catalogue(&|catalogue| catalogue.publish(Arc::clone(&runnable)));
        self.store_mut().add_digest(image, reference);
    }

    /// Stores an image that has been pulled.
    pub(crate) fn keep_pulled(&mut self, image: &Arc<Image>, reference: &Reference) {
        self.keep(image, Some(reference));
        self.store_mut().add_digest(image, reference);
    }
}

fn host(reference: &Reference) -> &str {
    if reference.registry == "docker.io" { "registry-1.docker.io" } else { &reference.registry }
}

impl Refusal {
    fn ping(reference: &Reference, error: &str) -> String {
        format!("Get \"https://{}/v2/\": {error}", host(reference))
    }

    /// In the words of Docker's daemon, or of podman.
    pub(crate) fn of_pull(&self, tool: Tool, reference: &Reference) -> String {
        if tool == Tool::Docker {
            let repository = names::repository(tool, reference);
            return match self {
                Self::Unreachable(error) => Self::ping(reference, error),
                Self::RateLimited => RATE_LIMIT.to_owned(),
                Self::Denied => format!(
                    "pull access denied for {repository}, repository does not exist or may require \
                     'docker login': denied: {DENIED}"
                ),
                Self::NoTag => format!(
                    "manifest for {} not found: manifest unknown: manifest unknown",
                    names::shown(tool, reference)
                ),
            };
        }

        let reading =
            format!("reading manifest {} in {}", names::version(reference), reference.name());
        let cause = match self {
            Self::Unreachable(error) => {
                format!(
                    "pinging container registry {}: {}",
                    host(reference),
                    Self::ping(reference, error)
                )
            }
            Self::RateLimited => format!("{reading}: {RATE_LIMIT}"),
            Self::Denied => format!("{reading}: {DENIED}"),
            Self::NoTag => format!("{reading}: manifest unknown"),
        };
        let source = format!("docker://{}", names::shown(Tool::Docker, reference));
        format!("unable to copy from source {source}: initializing source {source}: {cause}")
    }

    /// In the words of BuildKit.
    pub(crate) fn of_metadata(&self, reference: &Reference) -> String {
        let version = names::version(reference);
        let url =
            format!("https://{}/v2/{}/manifests/{version}", host(reference), reference.repository);
        match self {
            Self::Unreachable(error) => format!("failed to do request: Head \"{url}\": {error}"),
            Self::RateLimited => {
                format!("unexpected status from HEAD request to {url}: 429 Too Many Requests")
            }
            Self::Denied => "pull access denied, repository does not exist or may require \
                authorization: server message: insufficient_scope: authorization failed"
                .to_owned(),
            Self::NoTag => format!("{reference}: not found"),
        }
    }

    /// `layer` is the digest of the first that podman tries.
    pub(crate) fn of_push(&self, tool: Tool, reference: &Reference, layer: &str) -> Failure {
        let cause = match (self, tool) {
            (Self::Unreachable(error), Tool::Docker) => Self::ping(reference, error),
            (Self::Unreachable(error), Tool::Podman) => {
                format!(
                    "pinging container registry {}: {}",
                    host(reference),
                    Self::ping(reference, error)
                )
            }
            (Self::RateLimited, _) => RATE_LIMIT.to_owned(),
            (_, Tool::Docker) => format!("denied: {DENIED}"),
            (_, Tool::Podman) => {
                format!("checking whether a blob {layer} exists in {}: {DENIED}", reference.name())
            }
        };
        let podman = format!("trying to reuse blob {layer} at destination: {cause}");

        let note = (reference.registry != OWN_REGISTRY).then(|| {
            let last = reference.repository.rsplit('/').next().unwrap_or_default();
            let version = names::version(reference);
            format!("only {OWN_REGISTRY} takes pushes. Tag the image as {OWN_REGISTRY}/{last}:{version}.")
        });
        tool.error(&tool.pick(cause, podman)).with_note(note)
    }

    /// For a pull that might have worked outside podlab.
    pub(crate) fn note(&self, reference: &Reference) -> Option<String> {
        (*self == Self::Denied && reference.registry != OWN_REGISTRY)
            .then(|| "only the public images of podlab's catalogue can be pulled.".to_owned())
    }
}
