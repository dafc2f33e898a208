//! Tests of a kubelet on a simulated machine: what it writes, and when. The expected texts were
//! recorded on a real node.

mod eviction;
mod failures;
mod harness;
mod hooks;
mod lifecycle;
mod machine;
mod permissions;
mod probes;
mod processes;
mod restarts;
mod shutdown;
mod start_conditions;
mod static_pods;
mod stuck_terminating;
mod termination;
mod volumes;
