//! The same lines in the real bash, with the real kubectl, jq and helm, and on the workstation.

use std::process::{Command, Stdio};

use podlab_cluster::{ClusterSpec, NodePool};

use super::ServedCluster;
use crate::harness::{Judge, boot, real, slow};
use crate::workstation::sh;

const LINES: &str = include_str!("shell_lines.sh");
const SEPARATOR: &str = "-- next line --\n";

#[slow(bash, kubectl, helm, jq)]
#[test]
fn the_real_tools_and_the_workstation_agree_line_by_line() {
    let lines: Vec<&str> = LINES.lines().filter(|line| !line.starts_with('#')).collect();
    assert!(lines.len() >= 200);

    let mut script = "exec 2>&1\n".to_owned();
    for line in &lines {
        script += &format!("{line}\nprintf '[exit %s]\\n%s' $? '{SEPARATOR}'\n");
    }

    let nodes = vec![NodePool { count: 3, ..NodePool::default() }];
    let spec = ClusterSpec { control_plane_nodes: false, nodes, ..ClusterSpec::default() };
    let simulated = sh(&mut boot(spec, 1, 25), &script);
    let real = with_real_tools(&script);

    let [simulated, real] =
        [&simulated, &real].map(|output| output.split_terminator(SEPARATOR).collect::<Vec<_>>());
    let mut differences = String::new();
    for ((line, simulated), real) in lines.iter().zip(&simulated).zip(&real) {
        if simulated != real {
            differences += &format!("$ {line}\n-- real\n{real}-- workstation\n{simulated}\n");
        }
    }
    assert!(differences.is_empty(), "{differences}");
    assert_eq!((simulated.len(), real.len()), (lines.len(), lines.len()));
}

fn with_real_tools(script: &str) -> String {
    let cluster = ServedCluster::start(real(Judge::Kubectl));
    let [programs, home] = ["bin", "home"].map(|name| cluster.folder.path().join(name));
    for folder in [&programs, &home] {
        std::fs::create_dir(folder).unwrap();
    }
    for (name, judge) in [("kubectl", Judge::Kubectl), ("helm", Judge::Helm), ("jq", Judge::Jq)] {
        std::os::unix::fs::symlink(real(judge), programs.join(name)).unwrap();
    }

    let output = Command::new(real(Judge::Bash))
        .args(["-c", script])
        .env_clear()
        .envs(cluster.env_vars())
        .env("PATH", format!("{}:/usr/bin:/bin", programs.display()))
        .current_dir(home)
        .stdin(Stdio::null())
        .output()
        .unwrap();
    String::from_utf8_lossy(&output.stdout).into_owned()
}
