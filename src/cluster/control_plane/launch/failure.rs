//! Why a component does not work, what is to blame, and how its container shows that.

use podlab_engine::{SimDuration, SimTime};
use podlab_model::{klog, time};

/// How long the API server waits for etcd. Source: `dialTimeout` in
/// `apiserver/pkg/storage/storagebackend/factory/etcd3.go`.
const ETCD_DIAL_TIMEOUT: SimDuration = SimDuration::from_secs(20);

/// The part of a machine that keeps a component of the control plane from working.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Blame {
    /// Its manifest as a whole.
    Manifest,
    /// A flag, without its dashes.
    Flag(String),
    /// A file that a flag names, by its path on the machine.
    File { flag: String, path: String },
    /// The machine has the file that a flag names, but the container does not.
    Unmounted { flag: String, path: String },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Failure {
    /// The error alone, without what the program's logger puts around it.
    pub(crate) message: String,
    pub(crate) blame: Blame,
    pub(crate) form: Form,
}

/// Where in its start a program fails, which decides its log and its exit code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// The program is never run. What becomes of its Pod is up to the kubelet.
    NoProcess,
    /// A program of Kubernetes refuses its command line.
    Usage,
    /// It has parsed its flags, and cannot use them.
    Command,
    /// The controller manager cannot make one of its controllers.
    Controllers,
    /// The API server cannot make a client of etcd.
    EtcdClient,
    /// The API server tries to reach etcd at this address, and gives up.
    EtcdUnreachable(String),
    /// A client goes on trying to get its lease at this URL.
    ApiUnreachable(String),
    /// etcd refuses its command line.
    EtcdUsage,
    /// etcd has parsed its flags, and they do not fit together.
    EtcdFlags,
    /// etcd cannot listen, or cannot read its keys.
    EtcdStart,
    /// etcd cannot use its data directory, which may change at any time.
    EtcdData,
    /// The real program would work, but in a way that podlab does not model.
    NotModelled,
}

/// How a container that has failed ends.
pub(crate) struct Exit {
    /// Since the start of the container.
    pub(crate) after: SimDuration,
    pub(crate) last_line: String,
    pub(crate) code: i32,
}

impl Failure {
    pub(crate) fn new(form: Form, message: impl Into<String>) -> Self {
        Self { message: message.into(), blame: Blame::Manifest, form }
    }

    pub(super) fn of_flag(self, name: &str) -> Self {
        Self { blame: Blame::Flag(name.to_owned()), ..self }
    }

    /// Wraps the error, as `fmt.Errorf("…: %w")` does.
    pub(super) fn behind(self, context: &str) -> Self {
        Self { message: format!("{context}: {}", self.message), ..self }
    }

    pub(super) fn shown_as(self, form: Form) -> Self {
        Self { form, ..self }
    }

    /// `None` if the container goes on, or does not run the program at all.
    pub(crate) fn exit(&self, now: SimTime) -> Option<Exit> {
        const STORAGE: &str = "Error creating leases: error creating storage factory";

        let message = &self.message;
        let mut after = SimDuration::ZERO;
        let (last_line, code) = match self.form {
            Form::NoProcess | Form::ApiUnreachable(_) => return None,
            Form::NotModelled => (message.clone(), 1),
            Form::Usage => (format!("Error: {message}"), 1),
            Form::Command => {
                let text = format!("\"command failed\" err={message:?}");
                (klog('E', "run.go:72", &text, now), 1)
            }
            Form::Controllers => {
                let text = format!("\"Error building controllers\" err={message:?}");
                (klog('E', "controllermanager.go:296", &text, now), 1)
            }
            Form::EtcdClient => {
                (klog('F', "instance.go:233", &format!("{STORAGE}: {message}"), now), 255)
            }
            Form::EtcdUnreachable(_) => {
                after = ETCD_DIAL_TIMEOUT;
                let text = format!("{STORAGE}: context deadline exceeded");
                (klog('F', "instance.go:233", &text, now), 255)
            }
            Form::EtcdUsage => (message.clone(), 2),
            Form::EtcdFlags => (zap("warn", 66, "failed to verify flags", message, now), 1),
            Form::EtcdData if message.starts_with("podlab") => (message.clone(), 1),
            Form::EtcdStart | Form::EtcdData => {
                (zap("fatal", 183, "discovery failed", message, now), 1)
            }
        };
        Some(Exit { after, last_line, code })
    }

    /// What the program logs again and again while it runs.
    pub(crate) fn complaint(&self, program: &str, now: SimTime) -> Option<String> {
        let message = &self.message;
        match &self.form {
            Form::EtcdUnreachable(address) => {
                let text = format!(
                    "[core] [Channel #1 SubChannel #2]grpc: addrConn.createTransport failed to \
                     connect to {{Addr: {address:?}, ServerName: {address:?}, }}. Err: connection \
                     error: desc = {message:?}"
                );
                Some(klog('W', "logging.go:55", &text, now))
            }
            Form::ApiUnreachable(url) => {
                let lease = format!("namespaces/kube-system/leases/{program}?timeout=5s");
                let error = match message.as_str() {
                    // A response is no error of the connection.
                    "Unauthorized" => message.clone(),
                    _ => format!("Get \"{url}/apis/coordination.k8s.io/v1/{lease}\": {message}"),
                };
                Some(lease_error(program, &error, now))
            }
            _ => None,
        }
    }
}

/// A line of Kubernetes' logger, from the first process of a container.
pub(crate) fn klog(severity: char, caller: &str, text: &str, now: SimTime) -> String {
    klog::line(severity, now, 1, caller, text)
}

/// What the scheduler or the controller manager logs when it cannot read its Lease.
pub(crate) fn lease_error(program: &str, error: &str, now: SimTime) -> String {
    let text =
        format!("\"Error retrieving lease lock\" err={error:?} lock=\"kube-system/{program}\"");
    klog('E', "leaderelection.go:461", &text, now)
}

/// A line of etcd's logger. Source: `server/etcdmain/etcd.go`.
fn zap(level: &str, line: u32, text: &str, error: &str, now: SimTime) -> String {
    let time = time::timestamp(now);
    let error = serde_json::Value::from(error);
    format!(
        r#"{{"level":"{level}","ts":"{time:.6}","caller":"etcdmain/etcd.go:{line}","msg":"{text}","error":{error}}}"#
    )
}
