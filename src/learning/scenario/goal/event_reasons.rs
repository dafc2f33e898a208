//! The reasons of Events, and the one that a misspelt reason probably means.

use podlab_engine::Sort;
use podlab_model::suggest;

/// The API accepts any reason, so this list only serves to find typos. Source:
/// `pkg/kubelet/events/event.go`, and the components' own calls of their event recorders.
const KNOWN: &str = "Advice AllocationFailed AlreadyMountedVolume BackOff BackoffLimitExceeded \
    CIDRNotAvailable CalculateExpectedPodCountFailed ClaimLost ClaimMisbound Completed \
    ConflictingController ContainerGCFailed Created CreatingSnapshot DNSConfigForming \
    DeadlineExceeded DeploymentRollback ErrImageNeverPull Evicted EvictionThresholdMet \
    ExceededGracePeriod ExternalExpanding ExternalProvisioning Failed FailedAttachVolume \
    FailedBinding FailedComputeMetricsReplicas FailedCreate FailedCreatePodContainer \
    FailedCreatePodSandBox FailedDaemonPod FailedDelete FailedDetachVolume FailedGet \
    FailedGetContainerResourceMetric FailedGetExternalMetric FailedGetObjectMetric \
    FailedGetPodsMetric FailedGetResourceMetric FailedGetScale FailedIndexes FailedKillPod \
    FailedMapVolume FailedMount FailedPodSandBoxStatus FailedPostStartHook FailedPreStopHook \
    FailedRescale FailedScheduling FailedSync FailedToCreateEndpoint \
    FailedToRetrieveImagePullSecret FailedToUpdateEndpoint FailedToUpdateEndpointSlices \
    FailedUpdate FailedUpdateScale FailedUpdateStatus FailedValidation FileSystemResizeFailed \
    FileSystemResizeRequired FileSystemResizeSuccessful FreeDiskSpaceFailed IPAllocated \
    ImageGCFailed InspectFailed InvalidDiskCapacity InvalidIPAddress InvalidSchedule \
    JobAlreadyActive Killing LeaderElection LifecycleHTTPFallback MissSchedule MissingClusterDNS \
    MissingJob MultiplePodDisruptionBudgets NetworkNotReady NoPods NodeAllocatableEnforced \
    NodeHasDiskPressure NodeHasInsufficientMemory NodeHasInsufficientPID NodeHasNoDiskPressure \
    NodeHasSufficientMemory NodeHasSufficientPID NodeNotReady NodeNotSchedulable NodeReady \
    NodeSchedulable NotDeleted NotModelled OOMKilling OwnerRefInvalidNamespace Preempted Preempting \
    ProbeWarning Provisioning ProvisioningFailed ProvisioningSucceeded Pulled Pulling Rebooted \
    RegisteredNode RemovingNode ReplicaSetCreateError ResizeCompleted ResizeDeferred ResizeError \
    ResizeInfeasible ResizeStarted Resizing Resumed SandboxChanged SawCompletedJob \
    ScalingReplicaSet Scheduled SelectingAll Shutdown Started Starting SucceededDaemonPod \
    SuccessfulAttachVolume SuccessfulCreate SuccessfulDelete SuccessfulMountVolume \
    SuccessfulRescale SuccessfulUpdate Suspended Sync SystemOOM TaintManagerEviction \
    TooManyMissedTimes UnexpectedJob Unhealthy UnknownTimeZone UnmanagedPods UnparseableSchedule \
    VolumeFailedDelete VolumeMismatch VolumeResizeFailed VolumeResizeSuccessful \
    WaitForFirstConsumer WaitForPodScheduled";

/// Words from a Pod's status, each with the reason of the Event that reports that state.
const OF_STATUS: [(&str, &str); 6] = [
    ("CrashLoopBackOff", "BackOff"),
    ("ImagePullBackOff", "BackOff"),
    ("ErrImagePull", "Failed"),
    ("CreateContainerConfigError", "Failed"),
    ("Pending", "FailedScheduling"),
    ("Unschedulable", "FailedScheduling"),
];

/// `None` if the reason is known, or resembles no known one.
pub(crate) fn meant_by(written: &str) -> Option<&'static str> {
    let known = || KNOWN.split_whitespace();
    if known().any(|reason| reason == written) {
        return None;
    }

    if let Some((_, reason)) = OF_STATUS.iter().find(|(own, _)| own.eq_ignore_ascii_case(written)) {
        return Some(reason);
    }
    let reordered = known().find(|reason| sorted_words(reason) == sorted_words(written));
    reordered.or_else(|| suggest::closest(written, known()))
}

/// `CreateFailed` and `FailedCreate` have the same words.
fn sorted_words(reason: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut rest = reason;
    while let Some(start) = rest.rfind(char::is_uppercase) {
        words.push(&rest[start..]);
        rest = &rest[..start];
    }
    words.push(rest);
    words.stable_sort();
    words
}
