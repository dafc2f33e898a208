//! Integration tests: one binary, with a module per topic.

// It links the simulated programs.
use podlab as _;

/// The same allocator as the binary.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Authentication, authorisation, flow control and the confinement of containers.
mod access;
/// Admission: webhooks and policies in a whole cluster.
mod admission;
/// The API and the in-process kubectl, in the cases that Kubernetes' own end-to-end tests cover.
mod api;
/// Exams, on-call nights and learning paths.
mod assessment;
/// Sessions as text, and their replay.
mod attempt;
/// The tools for authors of lessons.
mod authoring;
/// Commands that once ended podlab itself.
mod breaking;
/// The WebAssembly module in Node, the page in Chromium, and `podlab web`.
mod browser;
/// The terms of the Chinese texts.
mod chinese;
/// A class: server, seats, teacher and databases.
mod classroom;
/// The dead ends that `podlab test --clumsy` finds.
mod clumsy;
/// Smoke tests of a whole cluster.
mod cluster;
/// Control-plane nodes from inside: ssh, etcd members, certificates, upgrades.
mod control_plane;
/// A control plane that is broken by its files.
mod control_plane_files;
/// The controllers, against an API server alone and in a whole cluster.
mod controllers;
/// Deletion edge cases.
mod deletion;
/// `etcdctl`, with and without quorum.
mod etcdctl;
/// The points of a task that is partly solved, and the check that nobody may do too much.
mod exam_scoring;
/// `fastStart` against the ordinary start.
mod fast_start;
/// `--fetch`, and the downloads that commands ask for.
mod fetch;
/// Encodings, YAML tags and sizes of the files that users bring.
mod files;
/// Folders with links and unreadable files.
#[cfg(unix)]
mod finding_files;
/// Exams with hosts and questions, their results and drills.
mod full_exam;
/// `podlab fuzz`, and some of its seeds.
mod fuzz;
/// How the work of the simulation grows with the cluster.
mod growth;
/// The command line without its manual: names, wrong guesses, colour.
mod guessing;
/// Failures of control-plane nodes.
mod ha;
/// Racks, power, cooling and repairs.
mod hall;
/// Lessons as pages to print.
mod handout;
/// What the tests share.
mod harness;
/// Images, and the programs and files in containers.
mod images;
/// Lessons that are made of dumps and of manifests.
mod import;
/// Generated incidents, and *why* on them.
mod incidents;
/// Several API servers whose steps happen in any order.
mod interleaving;
/// Invariants under random commands and faults.
mod invariants;
/// Scenarios in Killercoda's format.
mod killercoda;
/// Clusters that are made with kubeadm.
mod kubeadm;
/// The in-process kubectl against a whole cluster.
mod kubectl;
/// The kubelet in a whole cluster.
mod kubelet;
/// The failures of the lab, their accounts and protections, and experiments.
mod lab;
/// What only clusters of many nodes and Pods do.
mod large_cluster;
/// Every scenario against its solutions and wrong answers.
mod lessons;
/// podlab's own limits, log rotation, and tools that never end.
mod limits;
/// Static Pod manifests and node shutdown.
mod machines;
/// Metrics, from the container to the autoscaler.
mod metrics;
/// Lessons played with the mouse in a terminal.
mod mouse;
/// Services, DNS, network policies, CNI plugins and ingress.
mod network;
/// One node: a kubelet, its machine and its volumes, against a fake API server.
mod node;
/// Breaking a node by its units and files, and the tools that show the way to the fault.
mod node_files;
/// Every way to run kubectl leads to the same process.
mod one_kubectl;
/// What the program prints: streams, escape sequences, tables.
mod output;
/// `--files` and `save`: the learner's own folder.
mod own_files;
/// Owners, orphans and the garbage collector.
mod ownership;
/// Inputs on which parsers once panicked, overflowed the stack or took all memory.
mod parsers;
/// What leaves the computer.
mod privacy;
/// Commands, links and lists in the documentation.
mod readme;
/// Scheduling by measured usage.
mod real_use;
/// The manifests of the reference.
mod reference;
/// Files that released versions wrote.
mod released;
/// Determinism, viewing the past and rewinding.
mod replay;
/// In-place resize of Pods.
mod resize;
/// The legacy `kubectl rolling-update`.
mod rolling_update;
/// Flags of kube-apiserver that need its machine.
mod server_flags;
/// The simulated shell, compared with the host's real shells.
#[cfg(unix)] // It starts them by links, and ends them by signals.
mod shell;
/// The shipped binary.
mod shipped;
/// Claims and disks in a whole cluster.
mod storage;
/// Restoring the terminal when the TUI exits.
#[cfg(unix)] // It compares the settings of termios.
mod terminal;
/// Source conventions: crate dependencies, module docs, exports.
mod tidy;
/// The pictures and the output that the tutorials show.
mod tutorials;
/// Kubeconfigs, progress, attempts and pasted text, however podlab ends.
mod user_data;
/// CSI drivers, attachments, snapshots, and which file survives what.
mod volumes;
/// `podlab lab`, a bare `podlab play`, and the scenario files at home.
mod way_in;
/// The `why` explanations.
mod why;
/// The Kubernetes API over HTTPS, with the real kubectl as client.
mod wire;
/// Every workload controller in a whole cluster, under RBAC.
mod workloads;
/// The learner's own machine: its shell, kubectl and the other tools.
mod workstation;
/// Steps of lessons, played in other ways than their texts ask for.
mod wrong_turns;
