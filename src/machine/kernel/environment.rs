//! The environment variables of a process.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use podlab_engine::SortedMap;

use crate::cri::ContainerConfig;
use crate::image::Image;
use crate::image::catalogue::DEFAULT_PATH;

#[derive(Debug)]
pub enum Variables {
    /// Passed to `execve`.
    Own(BTreeMap<String, String>),
    /// Those with which a container starts; they are looked up where they are defined instead of
    /// being copied.
    Container { config: Arc<ContainerConfig>, image: Arc<Image>, hostname: String },
}

impl Default for Variables {
    fn default() -> Self {
        Self::Own(BTreeMap::new())
    }
}

impl Variables {
    #[must_use]
    pub(crate) fn of_container(
        config: Arc<ContainerConfig>,
        image: Arc<Image>,
        hostname: &str,
    ) -> Self {
        Self::Container { config, image, hostname: hostname.to_owned() }
    }

    #[must_use]
    pub fn get(&self, name: &str) -> Option<&String> {
        match self {
            Self::Own(own) => own.get(name),
            Self::Container { config, image, hostname } => {
                // The Pod's own variables win over those of Services, and those over the image's.
                if let Some((_, value)) = config.env.iter().rfind(|(known, _)| known == name) {
                    return Some(value);
                }
                if let Some(value) =
                    config.service_env.get(name).or_else(|| image.spec.env.get(name))
                {
                    return Some(value);
                }
                let mut defaults = defaults(config, image, hostname).into_iter();
                defaults.find(|(known, _)| *known == name).map(|(_, value)| value)
            }
        }
    }

    #[must_use]
    pub fn contains_key(&self, name: &str) -> bool {
        self.get(name).is_some()
    }

    /// Sorted by name.
    pub fn iter(&self) -> Box<dyn Iterator<Item = (&str, &String)> + '_> {
        match self {
            Self::Own(own) => Box::new(own.iter().map(|(name, value)| (name.as_str(), value))),
            Self::Container { config, image, hostname } => {
                let inherited = image.spec.env.iter().chain(config.service_env.iter());
                let mut all: SortedMap<&str, &String> = defaults(config, image, hostname).into();
                all.extend(inherited.map(|(name, value)| (name.as_str(), value)));
                all.extend(config.env.iter().map(|(name, value)| (name.as_str(), value)));
                Box::new(all.into_iter())
            }
        }
    }

    #[must_use]
    pub fn to_map(&self) -> BTreeMap<String, String> {
        let mut all = BTreeMap::new();
        all.extend(self.iter().map(|(name, value)| (name.to_owned(), value.clone())));
        all
    }
}

/// What the runtime sets if neither the image nor the Pod does.
fn defaults<'a>(
    config: &ContainerConfig,
    image: &Image,
    hostname: &'a String,
) -> [(&'static str, &'a String); 3] {
    static TEXTS: LazyLock<[String; 3]> =
        LazyLock::new(|| [DEFAULT_PATH, "/root", "/"].map(str::to_owned));
    let [path, root_home, other_home] = &*TEXTS;
    let home = if config.user.unwrap_or(image.user) == 0 { root_home } else { other_home };
    [("PATH", path), ("HOSTNAME", hostname), ("HOME", home)]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cri::ServiceVariables;
    use crate::image::{Catalogue, Reference};

    #[test]
    fn the_pod_overrides_services_and_defaults() {
        let pair = |name: &str, value: &str| (name.to_owned(), value.to_owned());
        let config = ContainerConfig {
            env: vec![pair("HOME", "/first"), pair("A_PORT", "own"), pair("HOME", "/last")],
            service_env: ServiceVariables::new(move || {
                vec![pair("A_PORT", "1"), pair("B_PORT", "2")]
            }),
            ..ContainerConfig::default()
        };
        let image = Catalogue::default()
            .with_built_in_images()
            .unwrap()
            .get(&Reference::parse("nginx:1.27").unwrap())
            .unwrap();
        let env = Variables::of_container(Arc::new(config), image, "web");
        let values =
            ["HOME", "A_PORT", "B_PORT", "HOSTNAME"].map(|name| env.get(name).unwrap().as_str());
        assert_eq!(values, ["/last", "own", "2", "web"]);
        assert!(env.iter().all(|(name, value)| env.get(name) == Some(value)));
    }
}
