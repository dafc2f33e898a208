//! kube-controller-manager and its controllers. Each compares the desired state with the actual
//! one, and takes the next step.
//!
//! What comes in: watches. What goes out: writes and Events. Controllers never call each other;
//! what one writes, another notices. The deciding part of each is a plain function of what its
//! caches hold.
//!
//! Reading order: [`manager`], [`expectations`], [`controller_ref`], [`replicaset`],
//! [`deployment`], then any other.

mod bootstrap_tokens;
mod calls;
pub mod certificate_signing;
pub mod cluster_role_aggregation;
pub mod controller_history;
pub mod controller_ref;
pub mod cron_job;
pub mod custom_resource_finalizer;
mod custom_resource_naming;
pub mod daemon_set;
pub mod deployment;
pub mod disruption_budget;
pub mod disruption_target;
pub mod endpoints;
pub mod endpointslice;
pub mod endpointslice_mirroring;
pub mod ephemeral_volume;
pub mod expectations;
mod flow_schema_status;
pub mod garbage_collector;
pub mod horizontal_pod_autoscaler;
pub mod job;
mod keys;
pub mod manager;
pub mod namespace;
pub mod node_ipam;
pub mod node_lifecycle;
pub mod options;
pub mod pod_control;
pub mod pod_gc;
pub mod pod_template;
pub mod rejection;
pub mod replicaset;
pub mod resource_quota;
pub mod rest_mapper;
mod retry_limit;
pub mod rollout_status;
pub mod root_ca;
mod selected_pods;
pub mod service_account;
pub mod service_account_token;
mod service_cidr;
pub mod stateful_set;
mod status_counts;
pub mod taint_eviction;
pub mod ttl;
pub mod ttl_after_finished;
pub mod validating_admission_policy_status;
pub mod volume_binder;
pub mod volume_expand;
pub mod volume_protection;

use std::sync::Arc;

use podlab_client::Controller;

pub use bootstrap_tokens::{BootstrapSigner, TokenCleaner};
pub use manager::ControllerManager;
pub use options::Options;
pub use podlab_client::runner::Rejection;
pub use rollout_status::{BlockingPod, RollingUpdateStatus, RolloutStatus};

/// Every controller, as `--controllers=*` starts them.
#[must_use]
pub fn all(options: &Options) -> Vec<Box<dyn Controller>> {
    vec![
        Box::new(deployment::DeploymentController::default()),
        Box::new(replicaset::ReplicaSetController::default()),
        Box::new(replicaset::ReplicaSetController::of(
            replicaset::flavor::Flavor::ReplicationController,
        )),
        Box::new(stateful_set::StatefulSetController::default()),
        Box::new(daemon_set::DaemonSetController::default()),
        Box::new(job::JobController::default()),
        Box::new(cron_job::CronJobController::default()),
        Box::new(disruption_budget::DisruptionController::default()),
        Box::new(horizontal_pod_autoscaler::HorizontalPodAutoscalerController::default()),
        Box::new(endpoints::EndpointsController::default()),
        Box::new(endpointslice::EndpointSliceController::default()),
        Box::new(endpointslice_mirroring::EndpointSliceMirroringController::default()),
        Box::new(garbage_collector::GarbageCollector::default()),
        Box::new(custom_resource_finalizer::CustomResourceFinalizer),
        Box::new(cluster_role_aggregation::ClusterRoleAggregation),
        Box::new(namespace::NamespaceController::default()),
        Box::new(node_lifecycle::NodeLifecycleController::default()),
        Box::new(taint_eviction::TaintEvictionController::default()),
        Box::new(node_ipam::NodeIpamController::new(options)),
        Box::new(pod_gc::PodGarbageCollector::default()),
        Box::new(service_account::ServiceAccountController),
        Box::new(service_account_token::TokensController::new(options)),
        Box::new(ttl::TtlController::default()),
        Box::new(ttl_after_finished::TtlAfterFinishedController),
        Box::new(validating_admission_policy_status::ValidatingAdmissionPolicyStatus),
        Box::new(volume_binder::VolumeBinder::default()),
        Box::new(volume_protection::ClaimProtection::default()),
        Box::new(volume_protection::VolumeProtection),
        Box::new(resource_quota::ResourceQuotaController::default()),
        Box::new(root_ca::RootCaPublisher::new(Arc::clone(&options.root_ca))),
        Box::new(volume_expand::ExpandController),
        Box::new(ephemeral_volume::EphemeralVolumeController),
        Box::new(service_cidr::ServiceCidrController::default()),
        Box::new(flow_schema_status::FlowSchemaStatus),
        Box::new(custom_resource_naming::CustomResourceNaming),
    ]
}
