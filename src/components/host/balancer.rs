//! Where clients find the API: the load balancer that is the cluster's `controlPlaneEndpoint`.

use std::net::{IpAddr, Ipv4Addr};

pub const NAME: &str = "balancer";
/// The address before those of the control-plane nodes.
pub const ADDRESS: IpAddr = IpAddr::V4(Ipv4Addr::new(10, 0, 0, 10));
/// Where it and the API servers listen. Source: kube-apiserver's default `--secure-port`.
pub const API_PORT: u16 = 6_443;
/// The `server` of the cluster's kubeconfigs.
pub const URL: &str = "https://balancer:6443";
