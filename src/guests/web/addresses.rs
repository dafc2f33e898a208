//! The names that a server resolves once, when it loads its configuration.

use std::net::IpAddr;

use podlab_engine::{SimTime, SortedMap};
use podlab_guest_common::resolve::{Resolution, Resolver, resolve_locally};
use podlab_machine::cri::resolved_address;
use podlab_machine::guest::GuestContext;

#[derive(Clone, Debug, Default)]
pub(super) struct Addresses {
    known: SortedMap<String, IpAddr>,
    resolver: Option<Box<Resolver>>,
}

impl Addresses {
    /// Resolves the names one by one; each comes with the error if it does not exist. Returns the
    /// deadline of the one that is being resolved, or `None` once all are known.
    pub(super) fn resolve(
        &mut self,
        names: &[(String, String)],
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Option<SimTime>, String> {
        while let Some((name, error)) =
            names.iter().find(|(name, _)| !self.known.contains_key(name))
        {
            let mut address = resolve_locally(name, ctx.kernel);
            if address.is_none() {
                let resolver = self
                    .resolver
                    .get_or_insert_with(|| Box::new(Resolver::new(name, ctx.host, ctx.kernel)));
                match resolver.step(ctx.host, ctx.kernel) {
                    Resolution::Waiting(_, until) => return Ok(Some(until)),
                    Resolution::Records(found, records) => {
                        address = resolved_address(&found, &records)
                    }
                    _ => {}
                }
            }

            self.resolver = None;
            self.known.insert(name.clone(), address.ok_or(error)?);
        }
        Ok(None)
    }

    /// The address, or else the name.
    pub(super) fn target(&self, name: &str) -> String {
        self.known.get(name).map_or_else(|| name.to_owned(), ToString::to_string)
    }
}

/// Whether only the Pod itself can reach a server that listens on this address, which may have a
/// port.
pub(super) fn is_loopback(address: &str) -> bool {
    ["127.", "localhost", "[::1]"].iter().any(|local| address.starts_with(local))
}
