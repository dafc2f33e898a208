//! Messages between tools on a machine and the parts of a cluster that are simulated outside it.

pub mod etcd;
pub mod runtime;
pub mod ssh;

/// The flags of the control plane's programs, which the cluster checks and their `--help` lists.
static COMPONENT_FLAGS: &str = include_str!("../../../assets/kubernetes/component-flags.txt");

/// The rows of one of those programs: a type, and the names of flags that have it.
pub fn component_flags(
    program: &str,
) -> impl Iterator<Item = (&'static str, &'static str)> + use<> {
    let heading = format!("[{program}]");
    let lines = COMPONENT_FLAGS.lines().skip_while(move |line| *line != heading).skip(1);
    lines.map_while(|line| line.split_once(": "))
}
