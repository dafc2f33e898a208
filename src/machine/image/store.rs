//! One machine's image store and its image pulls.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime, SortedMap};

use super::catalogue::{Catalogue, Image, OWN_REGISTRY};
use super::reference::Reference;
use crate::cri::{Credentials, PullId, Registries, RegistryState};

/// The time to fetch a manifest; typical of public registries.
const RESOLVE_DURATION: SimDuration = SimDuration::from_millis(350);
/// How long the dialer waits for a registry that does not answer. Source: containerd's resolver
/// uses a 30 s dialer.
const DIAL_TIMEOUT: SimDuration = SimDuration::from_secs(30);

/// A running or queued pull.
#[derive(Clone, Debug)]
pub struct Pull {
    pub id: PullId,
    pub reference: Reference,
    /// Credentials to offer to the registry.
    pub credentials: Vec<Credentials>,
    pub requested_at: SimTime,
    pub started_at: SimTime,
    pub cause: CauseId,
}

/// The images of one machine.
#[derive(Clone, Debug, Default)]
pub struct Store {
    images: SortedMap<String, Arc<Image>>,
    /// Pulls that wait behind another one.
    pub waiting: VecDeque<Pull>,
    pub running: Vec<Pull>,
}

impl Store {
    /// The image of this name, if it is on the machine.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&Arc<Image>> {
        if let Some(image) = self.images.get(name) {
            return Some(image);
        }

        let reference = Reference::parse(name).ok()?;
        match &reference.digest {
            Some(digest) => {
                self.images.values().find(|image| image.info.digest.ends_with(digest.as_str()))
            }
            None => self.images.get(&reference.to_string()),
        }
    }

    /// Returns whether the image is new.
    pub fn insert(&mut self, image: Arc<Image>) -> bool {
        self.images.insert(image.reference.to_string(), image).is_none()
    }

    pub(crate) fn remove(&mut self, name: &str) -> Option<Arc<Image>> {
        let key = self.get(name)?.reference.to_string();
        self.images.remove(&key)
    }

    pub fn iter(&self) -> impl Iterator<Item = &Arc<Image>> {
        self.images.values()
    }

    /// The time until a pull that starts now succeeds or fails. `speed` is in bytes per second.
    #[must_use]
    pub(crate) fn pull_duration(
        &self,
        pull: &Pull,
        catalogue: &Catalogue,
        registries: &Registries,
        speed: u64,
    ) -> SimDuration {
        let state = registries.get(pull.reference.registry.as_str()).copied().unwrap_or_default();
        let Some(image) = catalogue.get(&pull.reference) else {
            return if state == RegistryState::TimesOut { DIAL_TIMEOUT } else { RESOLVE_DURATION };
        };

        // A tag that was pushed again is another image.
        let own = self.images.get(&image.reference.to_string());
        let is_present = own.is_some_and(|own| own.info.id == image.info.id);
        let speed = match state {
            RegistryState::TimesOut => return DIAL_TIMEOUT,
            RegistryState::Down | RegistryState::RateLimited => return RESOLVE_DURATION,
            RegistryState::Slow(percent) => (speed * percent / 100).max(1),
            RegistryState::Reachable | RegistryState::Private => speed.max(1),
        };

        // The manifest is fetched in any case; layers are not if they are there or are denied.
        if is_present || login_fails(pull, &image, state) {
            return RESOLVE_DURATION;
        }
        let transfer = u128::from(image.info.size) * 1_000_000 / u128::from(speed);
        RESOLVE_DURATION + SimDuration::from_micros(u64::try_from(transfer).unwrap_or(u64::MAX))
    }

    /// The pulled image, or containerd's error message.
    pub(crate) fn pull_result(
        &self,
        pull: &Pull,
        catalogue: &Catalogue,
        registries: &Registries,
    ) -> Result<Arc<Image>, String> {
        let reference = &pull.reference;
        resolve(pull, catalogue, registries).map_err(|error| {
            let code = if matches!(error, ResolveError::NotFound(_)) { "NotFound" } else { "Unknown" };
            format!(
                "rpc error: code = {code} desc = failed to pull and unpack image \"{reference}\": failed to resolve reference \"{reference}\": {error}"
            )
        })
    }
}

/// Why a registry gave no manifest, in containerd's words.
#[derive(Debug, thiserror::Error)]
enum ResolveError {
    #[error("failed to do request: Head \"{url}\": dial tcp: lookup {host}: no such host")]
    NoSuchHost { url: String, host: String },
    /// On a node, `localhost` is the node.
    #[error(
        "failed to do request: Head \"{url}\": dial tcp 127.0.0.1:{port}: connect: connection refused"
    )]
    Refused { url: String, port: String },
    #[error("failed to do request: Head \"{url}\": dial tcp 198.51.100.10:443: i/o timeout")]
    TimedOut { url: String },
    #[error(
        "unexpected status from HEAD request to {url}: 429 Too Many Requests - Server message: toomanyrequests: You have reached your unauthenticated pull rate limit. https://www.docker.com/increase-rate-limit"
    )]
    RateLimited { url: String },
    #[error("{0}: not found")]
    NotFound(String),
    /// The registry will not say whether the repository exists.
    #[error(
        "pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed"
    )]
    Denied,
}

fn resolve(
    pull: &Pull,
    catalogue: &Catalogue,
    registries: &Registries,
) -> Result<Arc<Image>, ResolveError> {
    let reference = &pull.reference;
    let registry = reference.registry.as_str();
    let host = if registry == "docker.io" { "registry-1.docker.io" } else { registry }.to_owned();
    let tag = reference.digest.as_deref().or(reference.tag.as_deref()).unwrap_or("latest");
    let url = format!("https://{host}/v2/{}/manifests/{tag}", reference.repository);

    let state = registries.get(registry).copied().unwrap_or_default();
    match state {
        RegistryState::Down => return Err(ResolveError::NoSuchHost { url, host }),
        RegistryState::TimesOut => return Err(ResolveError::TimedOut { url }),
        RegistryState::RateLimited => return Err(ResolveError::RateLimited { url }),
        RegistryState::Reachable | RegistryState::Private | RegistryState::Slow(_) => {}
    }

    // The error tells how much of the name is known: the repository, the registry, or nothing.
    match catalogue.get(reference) {
        Some(image) if login_fails(pull, &image, state) => Err(ResolveError::Denied),
        Some(image) => Ok(image),
        // A registry without logins has no reason to hide what it lacks.
        None if catalogue.has_repository(&reference.name()) || registry == OWN_REGISTRY => {
            Err(ResolveError::NotFound(reference.to_string()))
        }
        None if catalogue.has_registry(registry) => Err(ResolveError::Denied),
        None => match registry.split_once(':').unwrap_or((registry, "443")) {
            ("localhost", port) => Err(ResolveError::Refused { url, port: port.to_owned() }),
            _ => Err(ResolveError::NoSuchHost { url, host }),
        },
    }
}

fn login_fails(pull: &Pull, image: &Image, state: RegistryState) -> bool {
    let mut offered =
        pull.credentials.iter().filter(|offered| *offered.registry == *pull.reference.registry);
    match &image.spec.credentials {
        Some(login) => !offered.any(|offered| {
            *offered.username == *login.username && *offered.password == *login.password
        }),
        // A registry that a fault has made private takes any login.
        None => state == RegistryState::Private && offered.next().is_none(),
    }
}
