//! What a container is told: by its command line, its variables and its mounted files.

use podlab_cluster::Cluster;
use podlab_model::core::{ConfigMap, Container, Secret};
use podlab_model::{Kind, Meta, ObjectKey, Pod};

pub(crate) struct Setting {
    /// That of a variable or a file, or `args`.
    pub(crate) name: String,
    pub(crate) value: String,
    /// The ConfigMap or Secret, if the Pod takes that as a whole.
    pub(crate) bundle: Option<ObjectKey>,
}

/// The strongest stand first.
pub(crate) fn of(cluster: &Cluster, pod: &Pod, container: &Container) -> Vec<Setting> {
    let read =
        |kind, name: &str| entries(cluster, &ObjectKey::new(kind, pod.metadata.namespace(), name));
    let own = |name: &str, value| Setting { name: name.to_owned(), value, bundle: None };

    let words = Vec::from_iter(container.command.iter().chain(&container.args).flatten().cloned());
    let mut settings = vec![own("args", words.join(" "))];
    for variable in container.env.iter().flatten() {
        let from = variable.value_from.as_ref();
        let pick = |kind, name, key: &String| {
            Some(read(kind, name).into_iter().find(|it| it.name == *key)?.value)
        };
        let value = if let Some(map) = from.and_then(|it| it.config_map_key_ref.as_ref()) {
            pick(Kind::ConfigMap, &map.name, &map.key)
        } else if let Some(secret) = from.and_then(|it| it.secret_key_ref.as_ref()) {
            pick(Kind::Secret, &secret.name, &secret.key)
        } else {
            variable.value.clone()
        };
        settings.extend(value.map(|value| own(&variable.name, value)));
    }

    for source in container.env_from.iter().flatten() {
        settings
            .extend(source.config_map_ref.iter().flat_map(|it| read(Kind::ConfigMap, &it.name)));
        settings.extend(source.secret_ref.iter().flat_map(|it| read(Kind::Secret, &it.name)));
    }
    // An init container may copy a file to where the server reads it, so all volumes count.
    for volume in pod.spec.volumes.iter().flatten() {
        settings.extend(volume.config_map.iter().flat_map(|it| read(Kind::ConfigMap, &it.name)));
        let secret = volume.secret.as_ref().and_then(|it| it.secret_name.as_deref());
        settings.extend(secret.into_iter().flat_map(|name| read(Kind::Secret, name)));
    }

    settings.retain(|it| !it.value.is_empty());
    settings
}

fn entries(cluster: &Cluster, key: &ObjectKey) -> Vec<Setting> {
    let object = cluster.object(key);
    let texts = object.iter().filter_map(|it| it.get::<ConfigMap>()?.data.clone()).flatten();
    let bytes = object.iter().filter_map(|it| it.get::<Secret>()?.data.clone()).flatten();
    let secrets = bytes.map(|(name, it)| (name, String::from_utf8_lossy(&it.0).into_owned()));
    texts
        .chain(secrets)
        .map(|(name, value)| Setting { name, value, bundle: Some(key.clone()) })
        .collect()
}
