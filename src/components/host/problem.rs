//! Why a service of a machine does not do its work, for those who explain it.

/// What is to blame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceCause {
    /// The unit is missing or invalid, or names an environment file that is missing.
    Unit,
    Masked,
    /// `ExecStart` names no program that can be run.
    Executable,
    Flag,
    /// The kubelet's configuration file, or its serving certificate.
    Configuration,
    /// `clientCAFile`.
    ClientAuthority,
    /// The kubeconfig, or the certificate that it names, cannot be loaded.
    Kubeconfig,
    ExpiredCertificate,
    /// The kubeconfig leads to no API server, or to one that does not let the kubelet in.
    Server,
    /// The kubelet was given no kubeconfig.
    Standalone,
    RuntimeEndpoint,
    RuntimeDown,
    Swap,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceFailure {
    pub cause: ServiceCause,
    /// The file that has the mistake. Empty if none has.
    pub file: String,
    /// As the journal has it.
    pub message: String,
}

impl ServiceFailure {
    pub(crate) fn new(cause: ServiceCause, file: &str, message: impl Into<String>) -> Self {
        Self { cause, file: file.to_owned(), message: message.into() }
    }
}

/// A service that does not run, or a kubelet that runs and cannot reach the API.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceProblem {
    /// What it would fail by if it were started with the files of now. `None` if they are right.
    pub failure: Option<ServiceFailure>,
    /// It has failed or runs in vain, and was not just stopped. Without a `failure`, its files have
    /// been corrected since.
    pub is_outdated: bool,
    /// Whether it starts with the machine.
    pub is_enabled: bool,
    /// Its unit has changed since systemd read it.
    pub needs_reload: bool,
}
