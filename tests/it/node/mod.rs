//! Tests of a kubelet on a simulated machine: what it writes, and when. The expected texts were
//! recorded on a real node.

mod eviction;
mod failures;
mod harness;
mod hooks;
mod images;
mod kubelet;
mod lifecycle;
mod machine;
mod machines;
mod node_files;
mod permissions;
mod probes;
mod processes;
mod resize;
mod restarts;
mod shutdown;
mod start_conditions;
mod static_pods;
mod stuck_terminating;
mod termination;
mod volumes;
