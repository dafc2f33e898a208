//! The environment variables of a container: Services, `envFrom`, `env`, and the expansion of
//! `$(VAR)`.
//!
//! Models `makeEnvironmentVariables` in `pkg/kubelet/kubelet_pods.go` and
//! `third_party/forked/golang/expansion`.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_client::EventType;
use podlab_machine::{Lookup, ServiceVariables};
use podlab_model::core::{ConfigMap, Container, EnvVar, EnvVarSource, Secret};
use podlab_model::{Kind, Meta, Object, Pod, downward};

use crate::container::config::ConfigError;
use crate::shared::{PodNumber, Scope};
use crate::static_pods;

/// The environment of a container.
#[derive(Debug)]
pub struct Variables {
    /// Those of the spec, which take precedence.
    pub own: Vec<(String, String)>,
    /// Those that name the address and the ports of Services.
    pub services: ServiceVariables,
}

impl Variables {
    /// The values as they stand in the spec; one that comes from elsewhere is empty. Source:
    /// `ExpandContainerCommandOnlyStatic`.
    pub(crate) fn written_in(container: &Container) -> Self {
        let mut variables = Self { own: Vec::new(), services: ServiceVariables::default() };
        for variable in container.env.iter().flatten() {
            variables.set(variable.name.clone(), variable.value.clone().unwrap_or_default());
        }
        variables
    }

    #[must_use]
    pub fn get(&self, name: &str) -> Option<&str> {
        let own = self.own.iter().find(|(known, _)| known == name).map(|(_, value)| value);
        own.or_else(|| self.services.get(name)).map(String::as_str)
    }

    /// A name that is set again keeps its place, and takes the later value.
    fn set(&mut self, name: String, value: String) {
        match self.own.iter_mut().find(|(known, _)| *known == name) {
            Some((_, known)) => *known = value,
            None => self.own.push((name, value)),
        }
    }
}

/// Resolves the environment of one container.
pub(crate) struct Environment<'a> {
    pub(crate) number: PodNumber,
    pub(crate) pod: &'a Arc<Pod>,
    pub(crate) pod_ip: Option<IpAddr>,
    pub(crate) container: &'a Container,
}

impl Environment<'_> {
    /// The variables at this moment.
    ///
    /// # Errors
    /// If an object or key is missing, or an object has not been read yet.
    pub(crate) fn resolve(&self, scope: &mut Scope<'_, '_>) -> Result<Variables, ConfigError> {
        let pod = self.pod;

        // A container gets its variables only once, so it must not start with those of Services
        // missing. A static Pod cannot wait, since it may be the API server.
        if !scope.shared.services.has_synced() && !static_pods::is_static(pod) {
            let text = "services have not yet been read at least once, cannot construct envvars";
            return Err(ConfigError::Invalid(text.to_owned()));
        }

        let links = pod.spec.enable_service_links != Some(false);
        let shared = &mut *scope.shared;
        let services =
            shared.service_env.variables(&shared.services, pod.metadata.namespace(), links);
        let mut result = Variables { own: Vec::new(), services };

        // `envFrom` comes first, so that `env` can override it and refer to it.
        for source in self.container.env_from.as_deref().unwrap_or_default() {
            let prefix = source.prefix.as_deref().unwrap_or_default();
            if let Some(reference) = &source.config_map_ref {
                let is_optional = reference.optional == Some(true);
                let Some(map) = self.config_map(&reference.name, is_optional, scope)? else {
                    continue;
                };
                for (key, value) in map.data.iter().flatten() {
                    result.set(format!("{prefix}{key}"), value.clone());
                }
            }
            if let Some(reference) = &source.secret_ref {
                let is_optional = reference.optional == Some(true);
                let Some(secret) = self.secret(&reference.name, is_optional, scope)? else {
                    continue;
                };
                for (key, value) in secret.data.iter().flatten() {
                    result.set(format!("{prefix}{key}"), self.text(key, &value.0, scope));
                }
            }
        }

        // `$(VAR)` sees only the variables before it.
        for variable in self.container.env.as_deref().unwrap_or_default() {
            let Some(value) = self.value(variable, &result, scope)? else { continue };
            result.set(variable.name.clone(), value);
        }

        Ok(result)
    }

    /// The value of one entry of `env`, or `None` if its optional source is missing.
    fn value(
        &self,
        variable: &EnvVar,
        earlier: &Variables,
        scope: &mut Scope<'_, '_>,
    ) -> Result<Option<String>, ConfigError> {
        match &variable.value_from {
            None => {
                let text = variable.value.as_deref().unwrap_or_default();
                Ok(Some(expand(text, earlier)))
            }
            // A value from a source is taken as it is, without expanding `$(VAR)`.
            Some(source) => self.read_source(source, scope),
        }
    }

    /// `optional` covers both a missing object and a missing key.
    fn read_source(
        &self,
        source: &EnvVarSource,
        scope: &mut Scope<'_, '_>,
    ) -> Result<Option<String>, ConfigError> {
        let namespace = self.pod.metadata.namespace();
        if let Some(reference) = &source.config_map_key_ref {
            let is_optional = reference.optional == Some(true);
            let Some(map) = self.config_map(&reference.name, is_optional, scope)? else {
                return Ok(None);
            };
            let found = map.data.as_ref().and_then(|data| data.get(&reference.key)).cloned();
            if found.is_none() && !is_optional {
                return Err(missing_key(&reference.key, "ConfigMap", namespace, &reference.name));
            }
            return Ok(found);
        }

        if let Some(reference) = &source.secret_key_ref {
            let is_optional = reference.optional == Some(true);
            let Some(secret) = self.secret(&reference.name, is_optional, scope)? else {
                return Ok(None);
            };
            let bytes = secret.data.as_ref().and_then(|data| data.get(&reference.key));
            let found = bytes.map(|bytes| self.text(&reference.key, &bytes.0, scope));
            if found.is_none() && !is_optional {
                return Err(missing_key(&reference.key, "Secret", namespace, &reference.name));
            }
            return Ok(found);
        }

        if let Some(field) = &source.field_ref {
            let addresses = (self.pod_ip, scope.shared.config.address);
            return downward::field(self.pod, &field.field_path, addresses)
                .map(Some)
                .map_err(ConfigError::Invalid);
        }

        if let Some(resource) = &source.resource_field_ref {
            let allocatable = scope.shared.config.allocatable.clone();
            let mut allocatable = downward::default_limits(self.pod, allocatable);
            // Without `containerName` a container means its own resources.
            let container = match resource.container_name.as_deref() {
                None | Some("") => self.container,
                Some(name) => downward::container(self.pod, name)
                    .ok_or_else(|| ConfigError::Invalid(format!("container {name} not found")))?,
            };

            // An init container that is named gets no defaults for its limits.
            let mut inits = self.pod.spec.init_containers.iter().flatten();
            if inits.any(|init| resource.container_name.as_ref() == Some(&init.name)) {
                allocatable.clear();
            }

            let value = downward::resource(
                container,
                &resource.resource,
                resource.divisor.as_ref(),
                &allocatable,
            );
            return value.map(Some).map_err(ConfigError::Invalid);
        }

        Ok(None)
    }

    /// The value of a key of a Secret. A variable of podlab can hold only text.
    fn text(&self, key: &str, bytes: &[u8], scope: &mut Scope<'_, '_>) -> String {
        if str::from_utf8(bytes).is_err() {
            let message = format!(
                "podlab: the key {key} of a Secret has bytes that are not UTF-8, which are replaced \
                 in the environment of {}",
                self.container.name
            );
            scope.pod_event(self.pod, EventType::Normal, "NotModelled", message);
        }
        String::from_utf8_lossy(bytes).into_owned()
    }

    fn config_map(
        &self,
        name: &str,
        is_optional: bool,
        scope: &mut Scope<'_, '_>,
    ) -> Result<Option<Arc<ConfigMap>>, ConfigError> {
        let object = self.lookup(Kind::ConfigMap, name, is_optional, scope)?;
        Ok(object.and_then(|object| object.get::<ConfigMap>().cloned()))
    }

    fn secret(
        &self,
        name: &str,
        is_optional: bool,
        scope: &mut Scope<'_, '_>,
    ) -> Result<Option<Arc<Secret>>, ConfigError> {
        let object = self.lookup(Kind::Secret, name, is_optional, scope)?;
        Ok(object.and_then(|object| object.get::<Secret>().cloned()))
    }

    /// An object of the Pod's namespace. `None` if it is missing and optional.
    fn lookup(
        &self,
        kind: Kind,
        name: &str,
        is_optional: bool,
        scope: &mut Scope<'_, '_>,
    ) -> Result<Option<Object>, ConfigError> {
        let namespace = self.pod.metadata.namespace();
        match scope.shared.objects.lookup(self.number, kind, namespace, name, scope.ctx) {
            Lookup::Found(object) => Ok(Some(object)),
            // The first lookup only starts the watch of the object.
            Lookup::Unknown => Err(ConfigError::NotRead),
            Lookup::Missing if is_optional => Ok(None),
            Lookup::Missing => {
                let kind = kind.name().to_lowercase();
                Err(ConfigError::Invalid(format!("{kind} \"{name}\" not found")))
            }
        }
    }
}

fn missing_key(key: &str, kind: &str, namespace: &str, name: &str) -> ConfigError {
    ConfigError::Invalid(format!("couldn't find key {key} in {kind} {namespace}/{name}"))
}

/// Replaces every `$(NAME)` by its value. An unknown one stays as it is. `$$` becomes `$`.
#[must_use]
pub(crate) fn expand(text: &str, variables: &Variables) -> String {
    let mut result = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('$') {
        result.push_str(before);
        rest = after;
        if let Some(after) = rest.strip_prefix('$') {
            result.push('$');
            rest = after;
        } else if let Some((name, after)) =
            rest.strip_prefix('(').and_then(|inner| inner.split_once(')'))
        {
            match variables.get(name) {
                Some(value) => result.push_str(value),
                None => result.push_str(&format!("$({name})")),
            }
            rest = after;
        } else {
            // Any other `$`, such as that of `$HOME`, is left for a shell.
            result.push('$');
        }
    }

    result.push_str(rest);
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn references_are_expanded_unless_escaped_or_unknown() {
        let own = vec![("A".to_owned(), "1".to_owned()), ("B".into(), "$(A)".into())];
        let variables = Variables { own, services: ServiceVariables::default() };
        for (text, expanded) in [
            ("$(A)-$(B)", "1-$(A)"),
            ("$$(A)", "$(A)"),
            ("$(NONE) $A $", "$(NONE) $A $"),
            ("cost: 5$", "cost: 5$"),
            ("$(A", "$(A"),
        ] {
            assert_eq!(expand(text, &variables), expanded, "{text}");
        }
    }
}
