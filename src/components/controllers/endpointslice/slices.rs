//! Distributes the endpoints of a Service to slices with as few writes as possible.
//!
//! Models `staging/src/k8s.io/endpointslice/reconciler.go`.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::{Sort, SortedMap, SortedSet};
use podlab_model::core::Service;
use podlab_model::discovery::{Endpoint, EndpointPort, EndpointSlice};
use podlab_model::meta::controller_reference;
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Kind, Meta, go_dump, names, well_known};

use super::wanted::{PortGroup, Wanted};

/// `--max-endpoints-per-slice`.
pub(crate) const MAX_ENDPOINTS: usize = 100;
/// The label with the name of the Service. Source: `discovery/v1/well_known_labels.go`.
pub(crate) const SERVICE_NAME: &str = well_known::SERVICE_NAME_LABEL;
/// The label with the name of the managing controller.
pub(crate) const MANAGED_BY: &str = "endpointslice.kubernetes.io/managed-by";
/// The value of that label for this controller.
pub(crate) const MANAGER: &str = "endpointslice-controller.k8s.io";

/// Name, protocol, number and application protocol of each port, sorted.
pub type PortKey = Vec<(String, String, i32, String)>;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Changes {
    pub create: Vec<EndpointSlice>,
    pub update: Vec<EndpointSlice>,
    pub delete: Vec<Arc<EndpointSlice>>,
}

#[must_use]
pub(crate) fn port_key(ports: &[EndpointPort]) -> PortKey {
    let mut keys = PortKey::new();
    for port in ports {
        keys.push((
            port.name.clone().unwrap_or_default(),
            port.protocol.clone().unwrap_or_default(),
            port.port.unwrap_or(0),
            port.app_protocol.clone().unwrap_or_default(),
        ));
    }
    keys.stable_sort();
    keys
}

/// Puts ports into the order in which a slice has them, which is that of their hashes. Source:
/// `portsInOrder`.
pub(crate) fn sort_ports(ports: &mut [EndpointPort]) {
    ports.stable_sort_by_key(|port| {
        let [name, protocol, app] = [&port.name, &port.protocol, &port.app_protocol]
            .map(|text| text.as_deref().unwrap_or("<nil>"));
        let number = port.port.map_or_else(|| "<nil>".to_owned(), |number| number.to_string());
        let dump = format!(
            "(v1.EndpointPort){{Name:(*string){name} Protocol:(*v1.Protocol){protocol} \
             Port:(*int32){number} AppProtocol:(*string){app}}}"
        );
        go_dump::fnv128a(dump.as_bytes())
    });
}

/// The writes that turn the existing slices into the wanted ones.
#[must_use]
pub fn changes(service: &Service, existing: &[Arc<EndpointSlice>], wanted: &mut Wanted) -> Changes {
    // A slice of an earlier Service of the same name is replaced.
    let (fitting, other): (Vec<_>, Vec<_>) = existing
        .iter()
        .cloned()
        .partition(|slice| slice.address_type == "IPv4" && is_owned_by(slice, service));

    // A slice has one list of ports for all its endpoints, so Pods that resolve a named port
    // differently need slices of their own.
    let mut by_ports: SortedMap<PortKey, Vec<Arc<EndpointSlice>>> = SortedMap::new();
    for slice in &fitting {
        by_ports
            .entry(port_key(slice.ports.as_deref().unwrap_or_default()))
            .or_default()
            .push(Arc::clone(slice));
    }

    let mut changes = Changes::default();
    for (key, group) in &mut wanted.0 {
        let slices = by_ports.remove(key).unwrap_or_default();
        fill(service, &slices, group, &mut changes);
    }
    changes.delete.extend(by_ports.into_values().flatten());

    if fitting.len() == changes.delete.len() && changes.create.is_empty() {
        keep_placeholder(service, &mut changes);
    }

    changes.delete.extend(other);
    recycle(service, &mut changes);

    // A new slice would race with the garbage collector.
    if service.metadata.is_terminating() {
        changes.create.clear();
    }
    changes
}

fn is_owned_by(slice: &EndpointSlice, service: &Service) -> bool {
    slice.metadata.owners().iter().any(|owner| owner.uid == service.metadata.uid())
}

/// A Service without endpoints keeps one empty slice, which shows that it was synced.
fn keep_placeholder(service: &Service, changes: &mut Changes) {
    let placeholder = new_slice(service, &[]);
    if let [only] = &changes.delete[..]
        && len(only) == 0
        && only.ports.as_ref().is_none_or(Vec::is_empty)
        && only.metadata.labels == placeholder.metadata.labels
    {
        changes.delete.clear();
    } else {
        changes.create.push(placeholder);
    }
}

/// Reuses slices that would be deleted for those that would be created: one write instead of two.
fn recycle(service: &Service, changes: &mut Changes) {
    let mut kept = Vec::new();
    for slice in std::mem::take(&mut changes.delete) {
        let owned = is_owned_by(&slice, service);
        match changes.create.pop_if(|new| owned && new.address_type == slice.address_type) {
            Some(mut new) => {
                new.metadata.name.clone_from(&slice.metadata.name);
                changes.update.push(new);
            }
            None => kept.push(slice),
        }
    }
    changes.delete = kept;
}

/// Distributes the endpoints with the same ports to slices.
fn fill(
    service: &Service,
    existing: &[Arc<EndpointSlice>],
    group: &mut PortGroup,
    changes: &mut Changes,
) {
    let mut changed: SortedMap<String, EndpointSlice> = SortedMap::new();
    let mut unchanged: SortedSet<String> = SortedSet::new();
    group.observe(existing);
    let mut wanted = group.pending.clone();

    // Every write of a slice goes to every node, so few writes matter more than full slices. First
    // the existing slices lose or update the endpoints that have changed.
    for slice in existing {
        let name = slice.metadata.name().to_owned();
        if group.is_verified(slice) {
            unchanged.insert(name);
            continue;
        }

        let labels = labels(service);
        let before = slice.endpoints.as_deref().unwrap_or_default();
        let kept: Vec<Arc<Endpoint>> =
            before.iter().filter_map(|one| wanted.remove(identity(one))).collect();
        if kept.is_empty() && !before.is_empty() {
            changes.delete.push(Arc::clone(slice));
        } else if kept.iter().map(|one| &**one).ne(before) || !has_labels(slice, &labels) {
            let slice = EndpointSlice {
                metadata: ObjectMeta { labels: Some(labels), ..slice.metadata.clone() },
                address_type: slice.address_type.clone(),
                endpoints: (!kept.is_empty())
                    .then(|| kept.into_iter().map(Arc::unwrap_or_clone).collect()),
                ports: slice.ports.clone(),
            };
            changed.insert(name, slice);
        } else {
            group.mark_verified(slice);
            unchanged.insert(name);
        }
    }

    let rest: Vec<Endpoint> = wanted.into_values().map(Arc::unwrap_or_clone).collect();
    let mut rest = rest.into_iter();

    // Then new endpoints fill the slices that are written anyway, the fullest first.
    let mut fullest: Vec<&mut EndpointSlice> = changed.values_mut().collect();
    fullest.stable_sort_by_key(|slice| std::cmp::Reverse(len(slice)));
    for slice in fullest {
        top_up(slice, &mut rest);
    }

    // The rest goes to one unchanged slice that can take all of it, or else to new slices.
    while rest.len() > 0 {
        let with_room = existing
            .iter()
            .filter(|slice| {
                unchanged.contains(slice.metadata.name())
                    && len(slice) + rest.len() <= MAX_ENDPOINTS
            })
            .max_by_key(|slice| len(slice));
        let mut slice =
            with_room.map_or_else(|| new_slice(service, &group.ports), |slice| (**slice).clone());
        top_up(&mut slice, &mut rest);
        match slice.metadata.name.clone() {
            Some(name) => {
                unchanged.remove(&name);
                changed.insert(name, slice);
            }
            None => changes.create.push(slice),
        }
    }

    changes.update.extend(changed.into_values());
}

fn len(slice: &EndpointSlice) -> usize {
    slice.endpoints.as_ref().map_or(0, Vec::len)
}

fn top_up(slice: &mut EndpointSlice, rest: &mut impl Iterator<Item = Endpoint>) {
    let endpoints = slice.endpoints.get_or_insert_default();
    let room = MAX_ENDPOINTS.saturating_sub(endpoints.len());
    endpoints.extend(rest.take(room));
}

/// The UID of the Pod.
#[must_use]
pub fn identity(endpoint: &Endpoint) -> &str {
    endpoint.target_ref.as_ref().and_then(|target| target.uid.as_deref()).unwrap_or_default()
}

fn new_slice(service: &Service, ports: &[EndpointPort]) -> EndpointSlice {
    let prefix = format!("{}-", service.metadata.name());
    let fits = names::dns1123_subdomain(&names::mask_trailing_dash(&prefix)).is_empty();
    EndpointSlice {
        metadata: ObjectMeta {
            generate_name: Some(if fits { prefix } else { service.metadata.name().to_owned() }),
            namespace: service.metadata.namespace.clone(),
            labels: Some(labels(service)),
            owner_references: Some(vec![controller_reference(Kind::Service, &service.metadata)]),
            ..ObjectMeta::default()
        },
        address_type: "IPv4".to_owned(),
        endpoints: None,
        ports: (!ports.is_empty()).then(|| ports.to_vec()),
    }
}

/// The labels of the Service and those of this controller.
fn labels(service: &Service) -> BTreeMap<String, String> {
    let mut labels = service.metadata.label_map().clone();
    labels.remove(well_known::HEADLESS_LABEL);
    labels.insert(SERVICE_NAME.to_owned(), service.metadata.name().to_owned());
    labels.insert(MANAGED_BY.to_owned(), MANAGER.to_owned());

    let address = service.spec.as_ref().and_then(|spec| spec.cluster_ip.as_deref());
    if address == Some("None") {
        labels.insert(well_known::HEADLESS_LABEL.to_owned(), String::new());
    }
    labels
}

/// The label of headless Services is not compared, but corrected with the next write.
fn has_labels(slice: &EndpointSlice, wanted: &BTreeMap<String, String>) -> bool {
    let [present, wanted] = [slice.metadata.label_map(), wanted]
        .map(|labels| labels.iter().filter(|(key, _)| *key != well_known::HEADLESS_LABEL));
    present.eq(wanted)
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::core::ObjectReference;

    fn service() -> Service {
        let mut service = Service::default();
        service.metadata.name = Some("web".into());
        service.metadata.uid = Some("service".into());
        service
    }

    fn add(wanted: &mut Wanted, pod: usize) {
        let ports = vec![EndpointPort { port: Some(80), ..EndpointPort::default() }];
        let target =
            ObjectReference { uid: Some(format!("{pod:04}")), ..ObjectReference::default() };
        wanted.insert(ports, Endpoint { target_ref: Some(target), ..Endpoint::default() });
    }

    fn wanted(pods: impl IntoIterator<Item = usize>) -> Wanted {
        let mut wanted = Wanted::default();
        pods.into_iter().for_each(|pod| add(&mut wanted, pod));
        wanted
    }

    /// Applies changes as the API server would.
    fn apply(slices: &mut Vec<Arc<EndpointSlice>>, changes: Changes) {
        for mut slice in changes.create {
            slice.metadata.name = Some(format!("web-{}", slices.len()));
            slices.push(Arc::new(slice));
        }
        for slice in changes.update {
            let place = slices.iter_mut().find(|one| one.metadata.name() == slice.metadata.name());
            *place.unwrap() = Arc::new(slice);
        }
        let gone: Vec<_> =
            changes.delete.iter().map(|slice| slice.metadata.name().to_owned()).collect();
        slices.retain(|slice| !gone.contains(&slice.metadata.name().to_owned()));
    }

    fn sizes(slices: &[Arc<EndpointSlice>]) -> Vec<usize> {
        slices.iter().map(|slice| len(slice)).collect()
    }

    #[test]
    fn slices_hold_a_hundred_endpoints_and_are_filled_first() {
        let mut slices = Vec::new();
        apply(&mut slices, changes(&service(), &[], &mut wanted(0..250)));
        assert_eq!(sizes(&slices), [100, 100, 50]);
        assert_eq!(changes(&service(), &slices, &mut wanted(0..250)), Changes::default());
        let more = changes(&service(), &slices, &mut wanted(0..260));
        assert_eq!((more.create.len(), more.update.len()), (0, 1));
        apply(&mut slices, more);
        assert_eq!(sizes(&slices), [100, 100, 60]);
        // An endpoint of the first slice is replaced: only that slice is written.
        let swapped = changes(&service(), &slices, &mut wanted((1..260).chain([999])));
        assert_eq!(swapped.update.len(), 1);
        apply(&mut slices, swapped);
        assert_eq!(sizes(&slices), [100, 100, 60]);
    }

    #[test]
    fn skipping_verified_slices_changes_no_write() {
        let mut pods: SortedSet<usize> = (0..250).collect();
        let mut kept = wanted(0..250);
        let mut slices = Vec::new();
        for round in 1..60 {
            let pod = round * 37 % 400;
            if pods.remove(&pod) {
                kept.remove(&format!("{pod:04}"));
            } else {
                pods.insert(pod);
                add(&mut kept, pod);
            }
            let writes = changes(&service(), &slices, &mut kept);
            assert_eq!(
                writes,
                changes(&service(), &slices, &mut wanted(pods.clone())),
                "round {round}"
            );
            // Some writes fail, and somebody else copies endpoints between slices or deletes one.
            match round % 9 {
                3 => {}
                5 => {
                    Arc::make_mut(&mut slices[0]).endpoints =
                        slices[1].endpoints.as_ref().map(|all| all[..1].to_vec())
                }
                8 => drop(slices.pop()),
                _ => apply(&mut slices, writes),
            }
        }
    }

    #[test]
    fn a_change_leaves_the_other_slices_unread() {
        let mut kept = wanted(0..500);
        let mut slices = Vec::new();
        apply(&mut slices, changes(&service(), &[], &mut kept));
        assert_eq!(changes(&service(), &slices, &mut kept), Changes::default());
        kept.remove("0250");
        assert_eq!(
            kept.0.values().map(|group| group.pending.len()).sum::<usize>(),
            MAX_ENDPOINTS - 1
        );
    }

    #[test]
    fn a_service_without_endpoints_keeps_one_empty_slice_under_its_old_name() {
        let mut slices = Vec::new();
        apply(&mut slices, changes(&service(), &[], &mut wanted([1])));
        let name = slices[0].metadata.name().to_owned();
        let emptied = changes(&service(), &slices, &mut Wanted::default());
        apply(&mut slices, emptied);
        assert_eq!(sizes(&slices), [0]);
        assert_eq!(slices[0].metadata.name(), name);
        assert_eq!(changes(&service(), &slices, &mut Wanted::default()), Changes::default());
    }
}
