//! The environment variables that tell a container about Services.

use std::collections::BTreeMap;

use crate::lazy::Lazy;

/// Seven or more for each Service, so containers share them, and they are made when one is first
/// read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServiceVariables(Option<Lazy<BTreeMap<String, String>>>);

impl ServiceVariables {
    /// Every name must contain `_PORT` or end with `_SERVICE_HOST`. For duplicate names the last
    /// wins.
    #[must_use]
    pub fn new(make: impl FnOnce() -> Vec<(String, String)> + Send + 'static) -> Self {
        Self(Some(Lazy::new(|| {
            let variables = make();
            debug_assert!(variables.iter().all(|(name, _)| is_service_variable(name)));
            let mut by_name = BTreeMap::new();
            by_name.extend(variables);
            by_name
        })))
    }

    #[must_use]
    pub fn get(&self, name: &str) -> Option<&String> {
        // The check spares building the map for `PATH`, `HOME` and most other lookups.
        self.0.as_ref().filter(|_| is_service_variable(name))?.get(name)
    }

    pub fn iter(&self) -> impl Iterator<Item = (&String, &String)> {
        self.0.as_deref().into_iter().flatten()
    }
}

fn is_service_variable(name: &str) -> bool {
    name.contains("_PORT") || name.ends_with("_SERVICE_HOST")
}
