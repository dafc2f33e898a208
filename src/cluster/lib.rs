//! The composition root: boots the components, carries messages between them and injects faults.
//!
//! [`Cluster`] is a value: a checkpoint is a clone. [`Cluster::step`] handles exactly one scheduled
//! signal, and every signal carries its cause. Kubernetes logic belongs in the components, not
//! here.
//!
//! Reading order:
//! 1. The cluster and its event loop: [`spec`], [`state`], [`index`], [`actor`], [`signal`],
//!    [`input`], [`boot`], [`step`].
//! 2. Its parts, each a field of [`Cluster`]: `control_plane`, `nodes`, `networking`, `monitoring`,
//!    `storage`, [`kubectl`], [`external`], `pki`, `host`, `limits`, [`hall`], [`workstation`]. A part owns its
//!    state and does not know [`Cluster`]. It borrows what else it needs, such as the `Timeline` or
//!    the `Machines`, and returns what another part has to do. Its file `link` is the
//!    `impl Cluster` that lends the one and carries the other.
//! 3. Operations on the whole cluster: [`fault`], [`view`], [`access`], [`explain`], [`trace`].

pub mod access;
pub mod actor;
mod addon;
pub mod boot;
mod channels;
mod control_plane;
pub mod explain;
pub mod external;
mod fast_start;
pub mod fault;
pub mod hall;
mod host;
mod image_cache;
pub mod index;
pub mod input;
mod internet;
pub mod kubectl;
mod limits;
mod monitoring;
mod networking;
mod node_pool;
mod nodes;
mod pki;
mod profile;
pub mod proxy_backend;
pub mod signal;
pub mod spare_nodes;
pub mod spec;
pub mod stand_ins;
pub mod state;
pub mod step;
mod storage;
mod timeline;
pub mod trace;
mod users;
pub mod view;
pub mod workstation;

pub use actor::{Actor, ActorId, Role};
pub use addon::{Addon, is_system_namespace};
pub use control_plane::discovery;
pub use control_plane::etcd_membership::EtcdSummary;
pub use control_plane::launch::failure::Blame;
pub use control_plane::node::ControlPlaneNode;
pub use control_plane::problem::ControlPlaneProblem;
pub use control_plane::server_options::ApiServerSpec;
pub use external::streams;
pub use fault::{ComponentName, Fault, FaultError};
pub use host::setup::Setup;
pub use image_cache::cache_image;
pub use input::{ForwardedRequest, Input};
pub use internet::Download;
pub use limits::ExceededLimit;
pub use networking::dns::NameServerState;
pub use networking::entrances::{entrance_of, open_entrance};
pub use networking::fabric::MachineNetwork;
pub use networking::flannel::FlannelProblem;
pub use networking::request_log::EndedRequest;
pub use nodes::node::ClusterNode;
pub use profile::Profile;
pub use spec::{ClusterSpec, Delays, DnsSpec, NetworkSpec, NodePool, SpecError};
pub use state::Cluster;
pub use users::{UserRole, UserSpec};

pub use podlab_host::problem::{ServiceCause, ServiceFailure};
pub use podlab_host::systemd::Unit;
pub use podlab_kubelet::KubeletConfiguration;
