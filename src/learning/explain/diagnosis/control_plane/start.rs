//! Why a component does not start: a line of its manifest, or a file that the manifest names.

use std::sync::Arc;

use podlab_cluster::{Blame, Cluster, ClusterNode, ComponentName, ControlPlaneNode};
use podlab_kubectl::words::quoted;
use podlab_model::Pod;

use super::manifest::{self, find_file};
use crate::diagnosis::lookup::read;
use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::ssh;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy};

findings! {
    enum Finding {
        "component-cannot-start" => CannotStart {
            component: ComponentName,
            node: Arc<str>,
            error: String,
        },
        "manifest-line-changed" => LineChanged { line: usize, text: String, original: String },
        "manifest-line-added" => LineAdded { line: usize, text: String },
        "manifest-line-removed" => LineRemoved { original: String },
        "manifest-restore-line" => RestoreLine { line: usize },
        "manifest-remove-line" => RemoveLine { line: usize },
        "manifest-insert-line" => InsertLine {},
        "manifest-correct" => Correct { path: String },
        "manifest-file-unmounted" => Unmounted { flag: String, path: String },
        "manifest-mount-file" => Mount { path: String },
        "manifest-file-at-fault" => FileAtFault { flag: String, path: String },
        "manifest-move-file-back" => MoveFileBack { found: String },
        "manifest-restore-server" => RestoreServer { server: String },
        "manifest-restore-file" => RestoreFile { path: String },
    }
}

/// How a manifest differs from kubeadm's in one line, which is counted from 1.
enum Edit<'a> {
    Added { line: usize, text: &'a str },
    Changed { line: usize, text: &'a str, original: &'a str },
    Removed { after: usize, original: &'a str },
}

/// A static Pod whose container cannot even be started.
pub(super) fn crashing(
    cluster: &Cluster,
    component: ComponentName,
    host: &ControlPlaneNode,
) -> Option<Verdict> {
    let name = format!("{}-{}", component.as_str(), host.name);
    let pod = read::<Pod>(cluster, "kube-system", &name)?;
    let status = pod.container_statuses().first().filter(|status| !status.ready)?;

    let mut states = [&status.state, &status.last_state].into_iter().flatten();
    let end = states.find_map(|state| state.terminated.as_ref())?;
    let error = end.message.clone().filter(|_| end.reason.as_deref() == Some("StartError"))?;
    Some(cannot_start(cluster, component, host, error))
}

/// Compares the manifest with the one that kubeadm wrote.
pub(super) fn cannot_start(
    cluster: &Cluster,
    component: ComponentName,
    host: &ControlPlaneNode,
    error: String,
) -> Verdict {
    let path = manifest::path(component);
    let node = Arc::clone(&host.name);
    let machine = cluster.node(&node).expect("only a component on a machine can fail to start");
    let verdict = Verdict::unwell(Finding::CannotStart { component, node, error });

    let text = machine.machine.host_files().text(&path).unwrap_or_default();
    let original = host.kubeadm_manifest(component, cluster.spec());
    let lines: Vec<&str> = text.lines().collect();
    let originals: Vec<&str> = original.lines().collect();

    let blame = host.blame(component).unwrap_or(&Blame::Manifest);
    let of_flag = match blame {
        Blame::Manifest => None,
        Blame::Flag(flag) | Blame::File { flag, .. } | Blame::Unmounted { flag, .. } => {
            edit_of_flag(flag, &lines, &originals)
        }
    };
    let edit = only_edit(&lines, &originals).or(of_flag);

    let manifest = Culprit::File { machine: Arc::clone(&host.name), path: path.clone() };
    match (blame, edit) {
        // A flag of the learner's own is meant to stay.
        (Blame::Unmounted { flag, path }, None | Some(Edit::Added { .. })) => verdict
            .rooted_in(manifest)
            .note(Finding::Unmounted { flag: flag.clone(), path: path.clone() })
            .remedy(Remedy::advice(Finding::Mount { path: path.clone() })),
        (Blame::File { flag, path }, None | Some(Edit::Added { .. })) => verdict
            .rooted_in(Culprit::File { machine: Arc::clone(&host.name), path: path.clone() })
            .note(Finding::FileAtFault { flag: flag.clone(), path: path.clone() })
            .remedy(mend_file(machine, path)),
        (_, Some(edit)) => edit.undo(verdict.rooted_in(manifest), &host.name, &path),
        (_, None) => verdict.rooted_in(manifest).remedy(Remedy::advice(Finding::Correct { path })),
    }
}

impl Edit<'_> {
    fn undo(&self, verdict: Verdict, machine: &str, path: &str) -> Verdict {
        let (note, advice, script) = match *self {
            Self::Added { line, text } => (
                Finding::LineAdded { line, text: text.trim().into() },
                Finding::RemoveLine { line },
                format!("{line}d"),
            ),
            Self::Changed { line, text, original } => (
                Finding::LineChanged {
                    line,
                    text: text.trim().into(),
                    original: original.trim().into(),
                },
                Finding::RestoreLine { line },
                format!("{line}s|.*|{}|", as_replacement(original)),
            ),
            Self::Removed { after, original } => (
                Finding::LineRemoved { original: original.trim().into() },
                Finding::InsertLine {},
                format!("{after}{{p;s|.*|{}|}}", as_replacement(original)),
            ),
        };

        let command = ssh(machine, &format!("sed -i {} {path}", quoted(&script)));
        verdict.note(note).remedy(Remedy::commands(advice, command))
    }
}

/// These characters would mean something else to sed.
fn as_replacement(text: &str) -> String {
    text.replace('\\', r"\\").replace('|', r"\|").replace('&', r"\&")
}

/// `None` unless exactly one line differs.
fn only_edit<'a>(lines: &'a [&'a str], originals: &'a [&'a str]) -> Option<Edit<'a>> {
    let (index, added, removed) = difference(lines, originals);
    match (added, removed) {
        ([text], []) => Some(Edit::Added { line: index + 1, text }),
        ([text], [original]) => Some(Edit::Changed { line: index + 1, text, original }),
        ([], [original]) if index > 0 => Some(Edit::Removed { after: index, original }),
        _ => None,
    }
}

/// `None` if the flag is as kubeadm wrote it.
fn edit_of_flag<'a>(flag: &str, lines: &[&'a str], originals: &[&'a str]) -> Option<Edit<'a>> {
    let has_flag = |line: &&str| {
        let name = line.split('=').next().unwrap_or_default();
        name.strip_suffix(flag).is_some_and(|start| start.ends_with("--"))
    };
    let original = originals.iter().copied().find(has_flag);

    let Some(index) = lines.iter().rposition(has_flag) else {
        let after = lines.iter().position(|line| line.trim_start().starts_with("- --"))? + 1;
        return Some(Edit::Removed { after, original: original? });
    };

    let line = index + 1;
    let text = lines[index];
    match original {
        Some(original) if original == text => None,
        Some(original) => Some(Edit::Changed { line, text, original }),
        None => Some(Edit::Added { line, text }),
    }
}

fn mend_file(host: &ClusterNode, path: &str) -> Remedy {
    let files = host.machine.host_files();
    let text = files.text(path).unwrap_or_default();

    // A new kubelet knows nothing of the back-off, and starts a failed container at once.
    let name = path.rsplit('/').next().unwrap_or_default();
    let is_put_away = |it: &str| it.starts_with(name) && !path.ends_with(&format!("/{it}"));
    let found = find_file(files, &is_put_away).or_else(|| find_file(files, &|it| it == name));
    if let Some(found) = found.filter(|found| text.is_empty() && found != path) {
        let line = format!("mv {} {}; systemctl restart kubelet", quoted(&found), quoted(path));
        return Remedy::commands(Finding::MoveFileBack { found }, ssh(&host.name, &line));
    }

    // This container runs, and reads its kubeconfig only when it starts.
    let server = format!("https://{}:6443", host.config.address);
    let program = ["scheduler", "controller-manager"].into_iter().find(|it| path.contains(it));
    if let Some(program) = program.filter(|_| text.contains("server:") && !text.contains(&server)) {
        let edit = format!("sed -i 's|server:.*|server: {server}|' {}", quoted(path));
        let restart = format!("crictl stop $(crictl ps -q --name kube-{program})");
        let commands = [edit, restart].map(|line| ssh(&host.name, &line)).join("\n");
        return Remedy::commands(Finding::RestoreServer { server }, commands);
    }

    Remedy::advice(Finding::RestoreFile { path: path.to_owned() })
}

/// The index of the first line that differs, and what is left of both without their common ends.
fn difference<'a>(new: &'a [&'a str], old: &'a [&'a str]) -> (usize, &'a [&'a str], &'a [&'a str]) {
    let start = new.iter().zip(old).take_while(|(one, other)| one == other).count();
    let new = &new[start..];
    let old = &old[start..];
    let end =
        new.iter().rev().zip(old.iter().rev()).take_while(|(one, other)| one == other).count();
    (start, &new[..new.len() - end], &old[..old.len() - end])
}

#[cfg(test)]
mod tests {
    use insta::assert_snapshot;

    use super::super::tests::one_master;

    fn why_after(script: &str, subject: &str) -> String {
        let mut lab = one_master();
        lab.sh(&format!("ssh master-1 \"cd /etc/kubernetes; {script}\"; sleep 5"));
        lab.why(subject)
    }

    #[test]
    fn a_file_is_on_the_machine_and_not_in_the_container() {
        let script = r"echo t,ci,1 > t.csv; sed -i '/secure-port/{p;s,sec.*,token-auth-file=/etc/kubernetes/t.csv,}' manifests/kube-api*";
        assert_snapshot!(why_after(script, "kube-apiserver"), @"
        Unwell
        kube-apiserver: kube-apiserver on master-1 cannot start: open /etc/kubernetes/t.csv: no such file or directory
        note: `--token-auth-file` names /etc/kubernetes/t.csv. That path exists on the machine, but it is not mounted into the container.
        root: master-1:/etc/kubernetes/manifests/kube-apiserver.yaml
        remedy: Add a hostPath volume and a volumeMount for /etc/kubernetes/t.csv to the manifest, or use a path that is mounted already.
        ");
    }

    #[test]
    fn a_key_was_renamed() {
        let script =
            "mv pki/sa.key pki/sa.key.old; crictl ps -q --name apiserver | xargs crictl stop";
        assert_snapshot!(why_after(script, "kube-apiserver"), @"
        Unwell
        kube-apiserver: kube-apiserver on master-1 cannot start: failed to parse service-account-issuer-key-file: open /etc/kubernetes/pki/sa.key: no such file or directory
        note: The fault is in /etc/kubernetes/pki/sa.key, which `--service-account-signing-key-file` names.
        root: master-1:/etc/kubernetes/pki/sa.key
        remedy: Move /etc/kubernetes/pki/sa.key.old back, and restart the kubelet so that it tries again at once.
          $ ssh master-1 'mv /etc/kubernetes/pki/sa.key.old /etc/kubernetes/pki/sa.key; systemctl restart kubelet'
          cured after 4s
        ");
    }

    #[test]
    fn the_wrong_flag_is_found_among_several_edits() {
        let script = "sed -i -e s/:2379/:2397/ -e s/250m/300m/ manifests/kube-api*";
        assert_snapshot!(why_after(script, "kube-apiserver"), @r#"
        Unwell
        kube-apiserver: kube-apiserver on master-1 cannot start: transport: Error while dialing: dial tcp 127.0.0.1:2397: connect: connection refused
        note: Line 24 of its manifest is `- --etcd-servers=https://127.0.0.1:2397`. kubeadm wrote `- --etcd-servers=https://127.0.0.1:2379`.
        root: master-1:/etc/kubernetes/manifests/kube-apiserver.yaml
        remedy: Correct line 24, or put back what kubeadm wrote.
          $ ssh master-1 "sed -i '24s|.*|    - --etcd-servers=https://127.0.0.1:2379|' /etc/kubernetes/manifests/kube-apiserver.yaml"
          cured after 4s
        "#);
    }

    #[test]
    fn a_required_flag_was_removed() {
        let script = "sed -i /etcd-servers/d manifests/kube-api*";
        assert_snapshot!(why_after(script, "kube-apiserver"), @r#"
        Unwell
        kube-apiserver: kube-apiserver on master-1 cannot start: --etcd-servers must be specified
        note: Its manifest lacks the line `- --etcd-servers=https://127.0.0.1:2379`, which kubeadm wrote.
        root: master-1:/etc/kubernetes/manifests/kube-apiserver.yaml
        remedy: Put the line back.
          $ ssh master-1 "sed -i '23{p;s|.*|    - --etcd-servers=https://127.0.0.1:2379|}' /etc/kubernetes/manifests/kube-apiserver.yaml"
          cured after 4s
        "#);
    }

    #[test]
    fn a_kubeconfig_has_the_wrong_port() {
        let script =
            "sed -i s/:6443/:6444/ scheduler.conf; crictl ps -q --name sched | xargs crictl stop";
        assert_snapshot!(why_after(script, "kube-scheduler"), @r#"
        Unwell
        kube-scheduler: kube-scheduler on master-1 cannot start: dial tcp 10.0.0.11:6444: connect: connection refused
        note: The fault is in /etc/kubernetes/scheduler.conf, which `--kubeconfig` names.
        root: master-1:/etc/kubernetes/scheduler.conf
        remedy: Set its `server` to https://10.0.0.11:6443, and restart the container.
          $ ssh master-1 "sed -i 's|server:.*|server: https://10.0.0.11:6443|' /etc/kubernetes/scheduler.conf"
          $ ssh master-1 'crictl stop $(crictl ps -q --name kube-scheduler)'
          cured after 28s
        "#);
    }
}
