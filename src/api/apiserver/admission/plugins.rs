//! Which admission plug-ins run: `--enable-admission-plugins` and `--disable-admission-plugins`.
//!
//! Source: `pkg/kubeapiserver/options/plugins.go`, `apiserver/pkg/server/options/admission.go`.

use podlab_engine::SortedSet;

use crate::preview::Objection;

/// The plug-ins that podlab has code for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Plugin {
    NamespaceAutoProvision,
    NamespaceLifecycle,
    NamespaceExists,
    LimitPodHardAntiAffinityTopology,
    LimitRanger,
    ServiceAccount,
    NodeRestriction,
    TaintNodesByCondition,
    AlwaysPullImages,
    PodSecurity,
    PodNodeSelector,
    Priority,
    DefaultTolerationSeconds,
    ExtendedResourceToleration,
    DefaultStorageClass,
    StorageObjectInUseProtection,
    PersistentVolumeClaimResize,
    RuntimeClass,
    CertificateApproval,
    CertificateSubjectRestriction,
    DefaultIngressClass,
    DenyServiceExternalIPs,
    PodTopologyLabels,
    PodResizeValidator,
    MutatingAdmissionPolicy,
    MutatingAdmissionWebhook,
    ValidatingAdmissionPolicy,
    ValidatingAdmissionWebhook,
    ResourceQuota,
    AlwaysDeny,
}

const ON_BY_DEFAULT: [Plugin; 21] = [
    Plugin::NamespaceLifecycle,
    Plugin::LimitRanger,
    Plugin::ServiceAccount,
    Plugin::TaintNodesByCondition,
    Plugin::PodSecurity,
    Plugin::Priority,
    Plugin::DefaultTolerationSeconds,
    Plugin::DefaultStorageClass,
    Plugin::StorageObjectInUseProtection,
    Plugin::PersistentVolumeClaimResize,
    Plugin::RuntimeClass,
    Plugin::CertificateApproval,
    Plugin::CertificateSubjectRestriction,
    Plugin::DefaultIngressClass,
    Plugin::PodTopologyLabels,
    Plugin::PodResizeValidator,
    Plugin::MutatingAdmissionPolicy,
    Plugin::MutatingAdmissionWebhook,
    Plugin::ValidatingAdmissionPolicy,
    Plugin::ValidatingAdmissionWebhook,
    Plugin::ResourceQuota,
];

const OFF_BY_DEFAULT: [Plugin; 9] = [
    Plugin::NamespaceAutoProvision,
    Plugin::NamespaceExists,
    Plugin::LimitPodHardAntiAffinityTopology,
    Plugin::NodeRestriction,
    Plugin::AlwaysPullImages,
    Plugin::PodNodeSelector,
    Plugin::ExtendedResourceToleration,
    Plugin::DenyServiceExternalIPs,
    Plugin::AlwaysDeny,
];

/// AlwaysAdmit does nothing. The others are on by default and refuse nothing in podlab, so that it
/// makes no difference whether a flag names them.
const WITHOUT_CODE: [&str; 7] = [
    "AlwaysAdmit",
    "PodGroupProtection",
    "CertificateSigning",
    "ClusterTrustBundleAttest",
    "PodGroupWorkloadExists",
    "NodeDeclaredFeatureValidator",
    "JobValidation",
];

/// Off by default. To run without one that was asked for would mislead.
const NOT_MODELLED: [&str; 4] = [
    "ImagePolicyWebhook",
    "PodTolerationRestriction",
    "EventRateLimit",
    "OwnerReferencesPermissionEnforcement",
];

impl Plugin {
    /// The variants are spelt as the flags spell the plug-ins.
    fn named(name: &str) -> Option<Self> {
        ON_BY_DEFAULT.into_iter().chain(OFF_BY_DEFAULT).find(|one| format!("{one:?}") == name)
    }

    pub(crate) fn objection(self) -> Objection {
        Objection::Plugin(format!("{self:?}"))
    }

    fn bit(self) -> u32 {
        1 << self as u32
    }
}

/// The plug-ins that run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Plugins(u32);

impl Default for Plugins {
    fn default() -> Self {
        Self(ON_BY_DEFAULT.into_iter().map(Plugin::bit).sum())
    }
}

impl Plugins {
    /// Adds to `errors` what is wrong with the two lists.
    pub(crate) fn parse(enabled: &[&str], disabled: &[&str], errors: &mut Vec<String>) -> Self {
        for (flag, names) in [("enable", enabled), ("disable", disabled)] {
            for name in names.iter().filter(|name| !is_registered(name)) {
                errors.push(format!("{flag}-admission-plugins plugin \"{name}\" is unknown"));
            }
        }

        let both: SortedSet<&str> =
            enabled.iter().copied().filter(|name| disabled.contains(name)).collect();
        if !both.is_empty() {
            errors.push(format!(
                "[{}] in enable-admission-plugins and disable-admission-plugins overlapped",
                both.into_iter().collect::<Vec<_>>().join(" ")
            ));
        }

        for name in enabled.iter().filter(|name| NOT_MODELLED.contains(name)) {
            errors.push(format!("the admission plugin {name} is not modelled by podlab"));
        }

        Self((Self::default().0 | bits(enabled)) & !bits(disabled))
    }

    pub(crate) fn has(self, plugin: Plugin) -> bool {
        self.0 & plugin.bit() != 0
    }
}

fn is_registered(name: &str) -> bool {
    Plugin::named(name).is_some() || WITHOUT_CODE.contains(&name) || NOT_MODELLED.contains(&name)
}

fn bits(names: &[&str]) -> u32 {
    names.iter().filter_map(|name| Plugin::named(name)).fold(0, |all, one| all | one.bit())
}
