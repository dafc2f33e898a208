//! Extended resources, such as `example.com/dongle`, which somebody has put into the capacity of
//! the Node.
//!
//! Source: `MachineInfo` in `pkg/kubelet/nodestatus/setters.go`.

use std::borrow::Cow;
use std::collections::BTreeMap;

use crate::shared::Scope;

/// The kubelet's own capacity or allocatable resources, and the extended ones, of which nothing is
/// reserved.
pub(crate) fn with_extended<'a>(
    own: &'a BTreeMap<String, String>,
    scope: &Scope<'_, '_>,
) -> Cow<'a, BTreeMap<String, String>> {
    let mut all = Cow::Borrowed(own);
    let capacity = scope.node().and_then(|node| node.status.as_ref()?.capacity.as_ref());
    for (name, amount) in capacity.into_iter().flatten() {
        // The kubelet keeps any name that it does not know, even one without a domain.
        if !own.contains_key(name) {
            all.to_mut().insert(name.clone(), amount.0.clone());
        }
    }
    all
}
