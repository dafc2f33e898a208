//! The list of built-in kinds and their Rust types, from which all per-kind code is generated.
//!
//! The order is that of [`Kind`](super::Kind) and of the table in [`super::kind`].

/// Invokes the macro `$then` with `{ extra arguments } Kind(type), …`, listing every kind.
#[macro_export]
macro_rules! with_kinds {
    ($then:ident $(, $($given:tt)*)?) => {
        $then! {
            { $($($given)*)? }
            Namespace($crate::core::Namespace),
            Node($crate::core::Node),
            Pod($crate::Pod),
            ReplicaSet($crate::apps::ReplicaSet),
            Deployment($crate::apps::Deployment),
            Service($crate::core::Service),
            EndpointSlice($crate::discovery::EndpointSlice),
            ConfigMap($crate::core::ConfigMap),
            Secret($crate::core::Secret),
            ServiceAccount($crate::core::ServiceAccount),
            Event($crate::core::Event),
            Lease($crate::coordination::Lease),
            ResourceQuota($crate::core::ResourceQuota),
            PersistentVolume($crate::core::PersistentVolume),
            PersistentVolumeClaim($crate::core::PersistentVolumeClaim),
            StorageClass($crate::storage::StorageClass),
            PriorityClass($crate::scheduling::PriorityClass),
            Role($crate::rbac::Role),
            RoleBinding($crate::rbac::RoleBinding),
            ClusterRole($crate::rbac::ClusterRole),
            ClusterRoleBinding($crate::rbac::ClusterRoleBinding),
            LimitRange($crate::core::LimitRange),
            Endpoints($crate::core::Endpoints),
            PodTemplate($crate::core::PodTemplate),
            ReplicationController($crate::core::ReplicationController),
            StatefulSet($crate::apps::StatefulSet),
            DaemonSet($crate::apps::DaemonSet),
            ControllerRevision($crate::apps::ControllerRevision),
            Job($crate::batch::Job),
            CronJob($crate::batch::CronJob),
            HorizontalPodAutoscaler($crate::autoscaling::HorizontalPodAutoscaler),
            PodDisruptionBudget($crate::policy::PodDisruptionBudget),
            Ingress($crate::networking::Ingress),
            IngressClass($crate::networking::IngressClass),
            NetworkPolicy($crate::networking::NetworkPolicy),
            IPAddress($crate::networking::IPAddress),
            ServiceCIDR($crate::networking::ServiceCIDR),
            RuntimeClass($crate::node_api::RuntimeClass),
            CSIDriver($crate::storage::CSIDriver),
            CSINode($crate::storage::CSINode),
            CSIStorageCapacity($crate::storage::CSIStorageCapacity),
            VolumeAttachment($crate::storage::VolumeAttachment),
            VolumeAttributesClass($crate::storage::VolumeAttributesClass),
            CertificateSigningRequest($crate::certificates::CertificateSigningRequest),
            MutatingWebhookConfiguration($crate::admissionregistration::MutatingWebhookConfiguration),
            ValidatingWebhookConfiguration($crate::admissionregistration::ValidatingWebhookConfiguration),
            MutatingAdmissionPolicy($crate::admissionregistration::MutatingAdmissionPolicy),
            MutatingAdmissionPolicyBinding($crate::admissionregistration::MutatingAdmissionPolicyBinding),
            ValidatingAdmissionPolicy($crate::admissionregistration::ValidatingAdmissionPolicy),
            ValidatingAdmissionPolicyBinding($crate::admissionregistration::ValidatingAdmissionPolicyBinding),
            FlowSchema($crate::flowcontrol::FlowSchema),
            PriorityLevelConfiguration($crate::flowcontrol::PriorityLevelConfiguration),
            DeviceClass($crate::resource::DeviceClass),
            ResourceClaim($crate::resource::ResourceClaim),
            ResourceClaimTemplate($crate::resource::ResourceClaimTemplate),
            ResourceSlice($crate::resource::ResourceSlice),
            APIService($crate::apiregistration::APIService),
            CustomResourceDefinition($crate::apiextensions::CustomResourceDefinition),
            SelfSubjectReview($crate::authentication::SelfSubjectReview),
            TokenReview($crate::authentication::TokenReview),
            LocalSubjectAccessReview($crate::authorization::LocalSubjectAccessReview),
            SelfSubjectAccessReview($crate::authorization::SelfSubjectAccessReview),
            SelfSubjectRulesReview($crate::authorization::SelfSubjectRulesReview),
            SubjectAccessReview($crate::authorization::SubjectAccessReview),
        }
    };
}

pub(crate) use with_kinds;
