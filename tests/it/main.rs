//! Integration tests: one binary, with a module per layer or subject.

// It links the simulated programs.
use podlab as _;

/// The same allocator as the binary.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The API server: requests, access and admission.
mod api;
/// The tools for authors of scenarios, and what they import.
mod authoring;
/// A class: server, seats, teacher and databases.
mod classroom;
/// Whole clusters: the control plane, its failures, scale and determinism.
mod cluster;
/// The controllers, autoscaling and scheduling by usage.
mod controllers;
/// What the tests share.
mod harness;
/// The in-process kubectl.
mod kubectl;
/// The failures of the lab, their accounts and protections, and experiments.
mod lab;
/// Lessons and exams as a learner plays them, their attempts, and `why`.
mod lessons;
/// Services, DNS, network policies, CNI plugins and ingress.
mod network;
/// Nodes: the kubelet, its machine, and the images that it runs.
mod node;
/// The program as users run it: its command line, terminal, web app, files and limits.
mod program;
/// The repository itself: its manual and its source conventions.
mod project;
/// Files that released versions wrote.
mod released;
/// Claims, disks, CSI drivers and snapshots.
mod volumes;
/// The Kubernetes API over HTTPS, with the real kubectl as client.
mod wire;
/// The learner's own machine: its shell, kubectl and the other tools.
mod workstation;
