//! Lifecycle hooks (postStart and preStop): a command, an HTTP request or a pause.
//!
//! Models `pkg/kubelet/lifecycle/handlers.go`. **Simplified:** HTTPS requests are sent as HTTP.

use podlab_machine::{
    ContainerId, ExecConfig, ExecId, HttpRequest, MachineEventKind, SocketId, SocketOutcome,
};
use podlab_model::Pod;
use podlab_model::core::{Container, HTTPGetAction, LifecycleHandler};
use podlab_model::metav1::IntOrString;

use crate::pod::sandbox::PodSandbox;
use crate::shared::{Requester, Scope};
use crate::trace_path::full_name;

const USER_AGENT: &str = "kube-lifecycle/1.36";

/// A hook that is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HookRun {
    Exec(ExecId),
    Http(SocketId),
    Sleep,
}

/// How a hook has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HookResult {
    Done,
    /// The command failed, or the connection did.
    Failed {
        error: String,
        /// The output of the command.
        output: String,
    },
}

impl HookResult {
    /// Any HTTP response counts as a success, whatever its status.
    #[must_use]
    pub fn of(event: &MachineEventKind) -> Self {
        match event {
            MachineEventKind::ExecFinished { exit_code: 0, .. } => Self::Done,
            MachineEventKind::ExecFinished { exit_code, stderr, output, .. } => Self::failed(
                format!("exited with {exit_code}: {}", String::from_utf8_lossy(stderr)),
                output,
            ),
            MachineEventKind::ExecFailed { error, .. } => {
                Self::failed(format!("rpc error: code = Unknown desc = {error}"), b"")
            }
            MachineEventKind::SocketDone { outcome, .. } => match outcome {
                SocketOutcome::Answered(_) | SocketOutcome::Connected => Self::Done,
                SocketOutcome::Refused => {
                    Self::failed("connect: connection refused".to_owned(), b"")
                }
                SocketOutcome::Reset => {
                    Self::failed("read: connection reset by peer".to_owned(), b"")
                }
                SocketOutcome::Unreachable => Self::failed("i/o timeout".to_owned(), b""),
            },
            _ => Self::failed("context deadline exceeded".to_owned(), b""),
        }
    }

    fn failed(error: String, output: &[u8]) -> Self {
        Self::Failed { error, output: String::from_utf8_lossy(output).into_owned() }
    }
}

/// The number of a port that may be given by name.
#[must_use]
pub fn port_number(port: &IntOrString, container: &Container) -> Option<u16> {
    let number = match port {
        IntOrString::Int(number) => *number,
        IntOrString::String(name) => {
            let ports = container.ports.as_deref().unwrap_or_default();
            let named = ports
                .iter()
                .find(|port| port.name.as_deref() == Some(name))
                .map(|port| port.container_port);
            // A name that no port has is tried as a number.
            named.or_else(|| name.parse().ok())?
        }
    };
    u16::try_from(number).ok().filter(|number| *number > 0)
}

/// The request of an `httpGet` action of a hook or probe. Source: `pkg/probe/http/request.go`.
pub(crate) fn http_request(get: &HTTPGetAction, port: u16, user_agent: &str) -> HttpRequest {
    let path = get.path.as_deref().unwrap_or("/");
    let slash = if path.starts_with('/') { "" } else { "/" };
    let mut request = HttpRequest::get(port, &[slash, path].concat());

    let headers = get.http_headers.iter().flatten();
    request.headers = headers.map(|header| (header.name.clone(), header.value.clone())).collect();
    // The action can replace these two, or remove them with an empty value.
    for (name, default) in [("User-Agent", user_agent), ("Accept", "*/*")] {
        match request.header(name) {
            None => request.headers.push((name.to_owned(), default.to_owned())),
            Some("") => request.headers.retain(|(own, _)| !own.eq_ignore_ascii_case(name)),
            Some(_) => {}
        }
    }
    request
}

/// One hook of a container.
#[derive(Clone, Copy)]
pub(crate) struct Hook<'a> {
    pub(crate) handler: &'a LifecycleHandler,
    pub(crate) container: &'a Container,
}

impl<'a> Hook<'a> {
    pub(crate) fn post_start(container: &'a Container) -> Option<Self> {
        Some(Self { handler: container.lifecycle.as_ref()?.post_start.as_ref()?, container })
    }

    pub(crate) fn pre_stop(container: &'a Container) -> Option<Self> {
        Some(Self { handler: container.lifecycle.as_ref()?.pre_stop.as_ref()?, container })
    }

    /// The length of a `sleep` action, in seconds.
    pub(crate) fn sleep_seconds(self) -> Option<u64> {
        self.handler.sleep.as_ref().map(|sleep| sleep.seconds.max(0) as u64)
    }

    /// Starts the hook; the caller times a `sleep`. `None` if the container is gone or the port is
    /// unknown.
    pub(crate) fn begin(
        self,
        requester: Requester,
        instance: Option<ContainerId>,
        sandbox: Option<PodSandbox>,
        scope: &mut Scope<'_, '_>,
    ) -> Option<HookRun> {
        let instance = instance?;

        if let Some(action) = &self.handler.exec {
            let argv = action.command.clone().unwrap_or_default();
            let config = ExecConfig { argv, ..ExecConfig::default() };
            let exec = scope.machine.exec(scope.ctx.now, instance, config, scope.ctx.cause);
            scope.shared.owners.execs.insert(exec, requester);
            return Some(HookRun::Exec(exec));
        }

        if let Some(get) = &self.handler.http_get {
            let port = port_number(&get.port, self.container)?;
            let request = http_request(get, port, USER_AGENT);
            let socket = sandbox?.connect(get.host.as_deref(), port, Some(request), scope);
            scope.shared.owners.sockets.insert(socket, requester);
            return Some(HookRun::Http(socket));
        }

        self.handler.sleep.as_ref().map(|_| HookRun::Sleep)
    }

    /// The message in the state of the container. Source: `Run` in `handlers.go`.
    pub(crate) fn failure_message(
        self,
        pod: &Pod,
        sandbox: Option<PodSandbox>,
        error: &str,
        output: &str,
    ) -> String {
        let name = &self.container.name;
        let whose = format!("for Container {name:?} in Pod {:?} failed - error", full_name(pod));

        if let Some(get) = &self.handler.http_get {
            let path = get.path.as_deref().unwrap_or("/");
            let host = get.host.clone().or_else(|| sandbox.map(|sandbox| sandbox.ip.to_string()));
            let port = port_number(&get.port, self.container).unwrap_or_default();
            let address = format!("{}:{port}", host.unwrap_or_default());
            return format!(
                "HTTP lifecycle hook ({path}) {whose}: Get \"http://{address}{path}\": dial tcp {address}: {error}"
            );
        }

        let words = self.handler.exec.as_ref().and_then(|exec| exec.command.as_ref());
        let command = words.map(|words| words.join(" ")).unwrap_or_default();
        format!(
            "Exec lifecycle hook ([{command}]) {whose}: command '{command}' {error}, message: {output:?}"
        )
    }
}
