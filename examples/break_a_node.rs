//! Cuts the power of a node, and compares the cluster with a copy in which nothing has happened.
//!
//! Run it with `cargo run --example break_a_node`.

use std::error::Error;
use std::io::{Write, stdout};

use podlab::engine::SimDuration;
use podlab::scenario::catalog;
use podlab::session::{Fault, Session};

fn main() -> Result<(), Box<dyn Error>> {
    let sandbox = catalog::find("empty-sandbox")?.ok_or("podlab has no such lesson")?;
    let mut healthy = Session::open(sandbox, 1)?;

    // A session is a value, so its clone has a cluster of its own.
    let mut broken = healthy.clone();
    broken.fault(Fault::NodeDown { node: "node-1".into() })?;
    broken.run_for(SimDuration::from_secs(60));

    let (before, after) = (nodes(&mut healthy)?, nodes(&mut broken)?);
    write!(stdout(), "Before:\n{before}\nA minute after node-1 has lost power:\n{after}")?;

    assert!(after.contains("NotReady") && !before.contains("NotReady"));
    Ok(())
}

/// What `kubectl get nodes` prints.
fn nodes(session: &mut Session) -> Result<String, Box<dyn Error>> {
    let command = session.kubectl("get nodes");
    session.run_until_done(command, SimDuration::from_secs(10));

    let (_exit_code, output) = session.cluster().outcome_of(command).ok_or("kubectl still runs")?;
    Ok(output.to_owned())
}
