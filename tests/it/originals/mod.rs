//! Cases in which podlab once differed from the program that it imitates. Each expects the original's result.

mod bash;
mod bash_corners;
mod controllers;
mod controllers_compared;
mod controllers_housekeeping;
mod controllers_jobs;
mod controllers_nodes;
mod controllers_owners;
mod controllers_refusals;
mod controllers_retries;
mod controllers_sets;
mod controllers_storage;
mod controllers_workloads;
mod kubeadm;
mod kubeadm_certificates;
mod kubeadm_configuration;
mod kubeadm_kubeconfigs;
mod kubeadm_upgrades;
mod kubectl_applying;
mod kubectl_changing;
mod kubectl_debugging;
mod kubectl_editing;
mod kubectl_flags;
mod kubectl_generators;
mod kubectl_get;
mod kubectl_help;
mod kubectl_lookup;
mod kubectl_manifests;
mod kubectl_nodes;
mod kubectl_patching;
mod kubectl_printing;
mod kubectl_reading;
mod kubectl_setting;
mod kubectl_waiting;
mod kubectl_workloads;
mod kubectl_writing;
mod kubelet;
mod kubelet_containers;
mod kubelet_eviction;
mod kubelet_probes;
mod kubelet_resources;
mod kubelet_restarts;
mod kubelet_start;
mod kubelet_status;
mod kubelet_volumes;
mod kustomize;
mod kustomize_merging;
mod node;
mod node_status;
mod static_pods;
mod storage_drivers;
mod tools;
mod tools_mistakes;
mod vim;
mod volume_files;

use crate::workstation::{empty_sandbox, sh};

/// What a script prints in the empty sandbox, as `podlab sh --in empty-sandbox` would run it.
#[track_caller]
fn run(script: &str) -> String {
    sh(&mut empty_sandbox(), script)
}
