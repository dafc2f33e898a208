//! Past revisions of Endpoints and EndpointSlices. One revision differs from the next in a few of
//! its hundreds of items, so the revisions share their items.

use std::sync::Arc;

use podlab_engine::FastMap;

use super::hash;
use crate::core::{EndpointAddress, EndpointPort, EndpointSubset, Endpoints};
use crate::discovery::{Endpoint, EndpointSlice};
use crate::metav1::ObjectMeta;

/// The packer forgets its items when it has this many. Each is then copied once more.
const ITEMS_MAX: usize = 16_384;

type SharedList<T> = Option<Box<[Arc<T>]>>;

#[derive(Debug)]
pub(super) struct PackedEndpoints {
    metadata: ObjectMeta,
    subsets: Option<Vec<PackedSubset>>,
}

#[derive(Debug)]
struct PackedSubset {
    addresses: SharedList<EndpointAddress>,
    not_ready_addresses: SharedList<EndpointAddress>,
    ports: Option<Vec<EndpointPort>>,
}

impl PackedEndpoints {
    pub(super) fn new(endpoints: &Endpoints, known: &mut KnownItems<EndpointAddress>) -> Self {
        let pack = |subset: &EndpointSubset| PackedSubset {
            addresses: known.share(subset.addresses.as_deref()),
            not_ready_addresses: known.share(subset.not_ready_addresses.as_deref()),
            ports: subset.ports.clone(),
        };

        let subsets = endpoints.subsets.as_ref().map(|all| all.iter().map(pack).collect());
        Self { metadata: endpoints.metadata.clone(), subsets }
    }

    pub(super) fn unpack(&self) -> Endpoints {
        let unpack = |subset: &PackedSubset| EndpointSubset {
            addresses: copy(&subset.addresses),
            not_ready_addresses: copy(&subset.not_ready_addresses),
            ports: subset.ports.clone(),
        };

        let subsets = self.subsets.as_ref().map(|all| all.iter().map(unpack).collect());
        Endpoints { metadata: self.metadata.clone(), subsets }
    }
}

#[derive(Debug)]
pub(super) struct PackedSlice {
    /// The slice without its endpoints.
    rest: EndpointSlice,
    endpoints: SharedList<Endpoint>,
}

impl PackedSlice {
    pub(super) fn new(slice: &EndpointSlice, known: &mut KnownItems<Endpoint>) -> Self {
        let rest = EndpointSlice {
            metadata: slice.metadata.clone(),
            address_type: slice.address_type.clone(),
            ports: slice.ports.clone(),
            endpoints: None,
        };
        Self { rest, endpoints: known.share(slice.endpoints.as_deref()) }
    }

    pub(super) fn unpack(&self) -> EndpointSlice {
        EndpointSlice { endpoints: copy(&self.endpoints), ..self.rest.clone() }
    }
}

fn copy<T: Clone>(list: &SharedList<T>) -> Option<Vec<T>> {
    Some(list.as_ref()?.iter().map(|item| T::clone(item)).collect())
}

/// An item of a list of endpoints.
pub(super) trait Item: Clone + PartialEq {
    fn ip(&self) -> &str;
}

impl Item for EndpointAddress {
    fn ip(&self) -> &str {
        &self.ip
    }
}

impl Item for Endpoint {
    fn ip(&self) -> &str {
        self.addresses.first().map_or("", String::as_str)
    }
}

/// The item that was packed last for each IP address, by the hash of the address.
#[derive(Clone, Debug)]
pub(super) struct KnownItems<T>(FastMap<u64, Arc<T>>);

impl<T> Default for KnownItems<T> {
    fn default() -> Self {
        Self(FastMap::default())
    }
}

impl<T: Item> KnownItems<T> {
    fn share(&mut self, list: Option<&[T]>) -> SharedList<T> {
        if self.0.len() >= ITEMS_MAX {
            self.0.clear();
        }
        Some(list?.iter().map(|item| self.intern(item)).collect())
    }

    fn intern(&mut self, item: &T) -> Arc<T> {
        let key = hash(item.ip());
        if let Some(known) = self.0.get(&key).filter(|known| ***known == *item) {
            return Arc::clone(known);
        }

        let shared = Arc::new(item.clone());
        self.0.insert(key, Arc::clone(&shared));
        shared
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::from_value;

    #[test]
    fn revisions_of_endpoints_share_the_addresses_that_have_not_changed() {
        let revision = |node: &str| -> Endpoints {
            let addresses = json!([{"ip": "10.0.0.1"}, {"ip": "10.0.0.2", "nodeName": node}]);
            from_value(json!({"subsets": [{"addresses": addresses, "ports": [{"port": 80}]}]}))
                .unwrap()
        };
        let mut known = KnownItems::default();
        let first = PackedEndpoints::new(&revision("a"), &mut known);
        let second = PackedEndpoints::new(&revision("b"), &mut known);

        assert_eq!((first.unpack(), second.unpack()), (revision("a"), revision("b")));
        let addresses = second.subsets.as_ref().unwrap()[0].addresses.as_ref().unwrap();
        assert_eq!(addresses.iter().map(Arc::strong_count).collect::<Vec<_>>(), [3, 2]);
    }

    #[test]
    fn endpoints_of_a_slice_with_one_address_stay_apart() {
        let endpoints = json!([{"addresses": ["10.0.0.1"], "hostname": "a"},
            {"addresses": ["10.0.0.1"], "hostname": "b"}, {"addresses": []}]);
        let slice: EndpointSlice =
            from_value(json!({"addressType": "IPv4", "endpoints": endpoints})).unwrap();
        assert_eq!(PackedSlice::new(&slice, &mut KnownItems::default()).unpack(), slice);
    }
}
