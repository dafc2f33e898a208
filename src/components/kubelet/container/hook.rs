//! Lifecycle hooks (postStart and preStop): a command, an HTTP request or a pause.
//!
//! Models `pkg/kubelet/lifecycle/handlers.go`. **Simplified:** a redirect is not followed.

use std::sync::Arc;

use podlab_client::EventType;
use podlab_machine::{
    ContainerId, ExecConfig, ExecId, HttpRequest, HttpResponse, MachineEventKind, SocketId,
    SocketOutcome,
};
use podlab_model::Pod;
use podlab_model::core::{Container, HTTPGetAction, LifecycleHandler};
use podlab_model::metav1::IntOrString;

use crate::container::slot::ContainerSlot;
use crate::pod::sandbox::PodSandbox;
use crate::probe::{redirect, scheme, url};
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
pub(crate) enum HookResult {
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
    pub(crate) fn of(event: &MachineEventKind) -> Self {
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

/// An unknown name is tried as a number. Source: `ResolveContainerPort` in `pkg/probe/util.go`.
pub(crate) fn port_error(port: &IntOrString) -> String {
    match port {
        IntOrString::Int(number) => format!("invalid port number: {number}"),
        IntOrString::String(name) => format!("strconv.Atoi: parsing {name:?}: invalid syntax"),
    }
}

/// Sends the request of an `httpGet` action of a hook or probe, from the address of the node.
pub(crate) fn send_get(
    get: &HTTPGetAction,
    port: u16,
    user_agent: &str,
    sandbox: PodSandbox,
    scope: &mut Scope<'_, '_>,
) -> SocketId {
    let mut request = http_request(get, port, user_agent);
    if request.header("Host").is_none() {
        let host = get.host.clone().unwrap_or_else(|| sandbox.ip.to_string());
        request.headers.insert(0, ("Host".to_owned(), format!("{host}:{port}")));
    }
    request.from = Some(scope.shared.config.address);
    sandbox.connect(get.host.as_deref(), port, Some(request), scope)
}

/// Source: `pkg/probe/http/request.go`.
fn http_request(get: &HTTPGetAction, port: u16, user_agent: &str) -> HttpRequest {
    let mut request = HttpRequest::get(port, &url::path_of(get));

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
            let socket = send_get(get, port, USER_AGENT, sandbox?, scope);
            scope.shared.owners.sockets.insert(socket, requester);
            return Some(HookRun::Http(socket));
        }

        self.handler.sleep.as_ref().map(|_| HookRun::Sleep)
    }

    /// Writes the Events about the response to an HTTP hook. Source: `runHTTPHandler`.
    pub(crate) fn report_response(
        self,
        response: &HttpResponse,
        pod: &Arc<Pod>,
        slot: &ContainerSlot,
        sandbox: Option<PodSandbox>,
        scope: &mut Scope<'_, '_>,
    ) {
        let Some(get) = &self.handler.http_get else { return };
        let address = self.address(get, sandbox);
        if scheme::is_https(get) && scheme::lacks_tls(&address, response, pod, scope.machine) {
            let message = format!(
                "request to HTTPS lifecycle hook {address} got HTTP response, retry with HTTP succeeded"
            );
            scope.pod_event(pod, EventType::Warning, "LifecycleHTTPFallback", message);
        }

        if redirect::location(response).is_some() {
            let message = "podlab: a lifecycle hook does not follow a redirect";
            scope.container_event(pod, slot, EventType::Normal, "NotModelled", message);
        }
    }

    /// The message in the state of the container if the hook could not [begin](Self::begin).
    pub(crate) fn refusal_message(self, pod: &Pod) -> String {
        match &self.handler.http_get {
            Some(get) => self.http_message(get, pod, &port_error(&get.port)),
            // The API accepts `tcpSocket`, but no kubelet runs it.
            None => "Cannot run handler: invalid handler".to_owned(),
        }
    }

    /// The message in the state of the container. Source: `Run` in `handlers.go`.
    pub(crate) fn failure_message(
        self,
        pod: &Pod,
        sandbox: Option<PodSandbox>,
        error: &str,
        output: &str,
    ) -> String {
        if let Some(get) = &self.handler.http_get {
            let address = self.address(get, sandbox);
            let error = format!("Get \"{}\": dial tcp {address}: {error}", url::of(get, &address));
            return self.http_message(get, pod, &error);
        }

        let words = self.handler.exec.as_ref().and_then(|exec| exec.command.as_ref());
        let command = words.map(|words| words.join(" ")).unwrap_or_default();
        let whose = self.whose(pod);
        format!(
            "Exec lifecycle hook ([{command}]) {whose}: command '{command}' {error}, message: {output:?}"
        )
    }

    fn http_message(self, get: &HTTPGetAction, pod: &Pod, error: &str) -> String {
        let path = get.path.as_deref().unwrap_or("/");
        format!("HTTP lifecycle hook ({path}) {}: {error}", self.whose(pod))
    }

    fn whose(self, pod: &Pod) -> String {
        let name = &self.container.name;
        format!("for Container {name:?} in Pod {:?} failed - error", full_name(pod))
    }

    /// `10.244.1.5:80`.
    fn address(self, get: &HTTPGetAction, sandbox: Option<PodSandbox>) -> String {
        let host = get.host.clone().or_else(|| sandbox.map(|sandbox| sandbox.ip.to_string()));
        let port = port_number(&get.port, self.container).unwrap_or_default();
        format!("{}:{port}", host.unwrap_or_default())
    }
}
