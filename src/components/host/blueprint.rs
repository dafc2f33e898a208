//! What a scenario has decided about its machines before any of them runs.

use std::net::IpAddr;

use podlab_engine::SimTime;

use crate::subnet::Subnet;

/// The part of a cluster's specification that shows in the files of its machines.
#[derive(Clone, Debug)]
pub struct Blueprint {
    /// When the machines were installed.
    pub born: SimTime,
    /// The machines that are meant for the control plane. Other types name them by their position.
    pub servers: Vec<ServerMachine>,
    pub dns_domain: String,
    pub pod_subnet: Subnet,
    /// The API server's `--authorization-mode`.
    pub authorization: Vec<&'static str>,
    /// The API server's `extraArgs`.
    pub server_flags: Vec<String>,
    /// The paths of the files that the scenario writes to every machine.
    pub host_files: Vec<String>,
}

#[derive(Clone, Debug)]
pub struct ServerMachine {
    pub name: String,
    pub address: IpAddr,
}

impl Blueprint {
    /// The position of a machine among the [`Self::servers`]; `None` for a worker.
    pub(crate) fn server_named(&self, name: &str) -> Option<usize> {
        self.servers.iter().position(|server| server.name == name)
    }

    /// Whether an API server, or the balancer, belongs at this address.
    pub(crate) fn has_api_at(&self, address: IpAddr) -> bool {
        address == crate::balancer::ADDRESS
            || self.servers.iter().any(|server| server.address == address)
    }
}
