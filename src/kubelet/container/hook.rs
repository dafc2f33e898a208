//! Lifecycle hooks (postStart and preStop): a command, an HTTP request or a pause.
//!
//! Models `pkg/kubelet/lifecycle/handlers.go`. **Simplified:** HTTPS requests are sent as HTTP.

use podlab_machine::{ExecConfig, ExecId, HttpRequest, MachineEventKind, SocketId, SocketOutcome};
use podlab_model::core::{Container, LifecycleHandler};
use podlab_model::metav1::IntOrString;

use crate::pod::worker::{Activity, PodWorker, Stage, Step};
use crate::shared::{Requester, Scope};

/// A hook that is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HookRun {
    Exec(ExecId),
    Http(SocketId),
    Sleep,
}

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
        let failed = |error: String, output: &[u8]| {
            let output = String::from_utf8_lossy(output).into_owned();
            Self::Failed { error, output }
        };
        match event {
            MachineEventKind::ExecFinished { exit_code: 0, .. } => Self::Done,
            MachineEventKind::ExecFinished { exit_code, stderr, output, .. } => failed(
                format!("exited with {exit_code}: {}", String::from_utf8_lossy(stderr)),
                output,
            ),
            MachineEventKind::ExecFailed { error, .. } => {
                failed(format!("rpc error: code = Unknown desc = {error}"), b"")
            }
            MachineEventKind::SocketDone { outcome, .. } => match outcome {
                SocketOutcome::Answered(_) | SocketOutcome::Connected => Self::Done,
                SocketOutcome::Refused => failed("connect: connection refused".to_owned(), b""),
                SocketOutcome::Reset => failed("read: connection reset by peer".to_owned(), b""),
                SocketOutcome::Unreachable => failed("i/o timeout".to_owned(), b""),
            },
            _ => failed("context deadline exceeded".to_owned(), b""),
        }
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
            named.or_else(|| name.parse().ok())?
        }
    };
    u16::try_from(number).ok().filter(|number| *number > 0)
}

impl PodWorker {
    /// Starts a hook. `None` if the container is gone or the port is unknown.
    pub fn begin_hook(
        &mut self,
        slot: usize,
        handler: &LifecycleHandler,
        scope: &mut Scope<'_, '_>,
    ) -> Option<HookRun> {
        let now = scope.now();
        let cause = scope.cause();
        let requester = Requester::Hook(self.number, slot);
        let container = self.slots[slot].current?;

        if let Some(command) = &handler.exec {
            let argv = command.command.clone().unwrap_or_default();
            let exec = scope.machine.exec(
                now,
                container,
                ExecConfig { argv, ..ExecConfig::default() },
                cause,
            );
            scope.shared.owners.execs.insert(exec, requester);
            return Some(HookRun::Exec(exec));
        }

        if let Some(get) = &handler.http_get {
            let sandbox = self.sandbox?;
            let port = port_number(&get.port, self.slots[slot].spec(&self.pod))?;
            let path = get.path.clone().unwrap_or_else(|| "/".to_owned());
            let mut request = HttpRequest::get(port, &path);
            let headers = get.http_headers.as_deref().unwrap_or_default();
            request.headers =
                headers.iter().map(|header| (header.name.clone(), header.value.clone())).collect();
            let socket =
                self.connect(sandbox.id, (get.host.as_deref(), port), Some(request), scope);
            scope.shared.owners.sockets.insert(socket, requester);
            return Some(HookRun::Http(socket));
        }

        handler.sleep.as_ref().map(|_| HookRun::Sleep)
    }

    pub fn on_hook(
        &mut self,
        slot: usize,
        run: HookRun,
        result: HookResult,
        scope: &mut Scope<'_, '_>,
    ) {
        if self.stage == Stage::Sync && self.activity == Activity::Container(slot, Step::Hook(run))
        {
            match result {
                HookResult::Done => self.post_start_done(slot, scope),
                HookResult::Failed { error, output } => {
                    let message = self.post_start_error(slot, &error, &output);
                    self.post_start_failed(slot, message, scope);
                }
            }
            return;
        }

        self.pre_stop_ended(slot, run, result, scope);
    }

    /// The message in the state of the container. Source: `Run` in `handlers.go`.
    fn post_start_error(&self, slot: usize, error: &str, output: &str) -> String {
        let spec = self.slots[slot].spec(&self.pod);
        let handler = spec.lifecycle.as_ref().and_then(|hooks| hooks.post_start.as_ref());
        let whose =
            format!("for Container {:?} in Pod {:?} failed - error", spec.name, self.full_name());

        if let Some(get) = handler.and_then(|handler| handler.http_get.as_ref()) {
            let path = get.path.as_deref().unwrap_or("/");
            let address = format!(
                "{}:{}",
                get.host
                    .clone()
                    .or_else(|| self.sandbox.map(|sandbox| sandbox.ip.to_string()))
                    .unwrap_or_default(),
                port_number(&get.port, spec).unwrap_or_default()
            );
            return format!(
                "HTTP lifecycle hook ({path}) {whose}: Get \"http://{address}{path}\": dial tcp {address}: {error}"
            );
        }

        let exec = handler
            .and_then(|handler| handler.exec.as_ref())
            .and_then(|exec| exec.command.as_ref());
        let command = exec.map(|words| words.join(" ")).unwrap_or_default();
        format!(
            "Exec lifecycle hook ([{command}]) {whose}: command '{command}' {error}, message: {output:?}"
        )
    }
}
