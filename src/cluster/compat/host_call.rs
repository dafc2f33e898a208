//! Answers `Outgoing::Host`, with which the guests of podlab 0.3 ran tools such as `systemctl`.
//!
//! The tool runs as it does for a process with a channel. What it would send there up to its next
//! pause becomes one reply, and the guest resumes it by calling again with the reply's stage.

use podlab_engine::SimDuration;
use podlab_host::protocol::{FromHost, Launch, ToHost, Tool};
use podlab_machine::compat::host::{HostCall, HostReply};
use podlab_machine::cri::{ChannelId, HttpResponse, OutgoingResult};

use crate::channels::{MachineId, Peer};
use crate::host::tools::no_node;
use crate::networking::outgoing::Requester;
use crate::state::Cluster;

const TOOLS: [Tool; 14] = [
    Tool::Apt,
    Tool::AptCache,
    Tool::AptGet,
    Tool::AptMark,
    Tool::Containerd,
    Tool::Iptables,
    Tool::IptablesSave,
    Tool::Ipvsadm,
    Tool::Journalctl,
    Tool::Kubeadm,
    Tool::Kubelet,
    Tool::Reboot,
    Tool::Service,
    Tool::Systemctl,
];

/// A call whose reply is being collected.
#[derive(Clone)]
pub(crate) struct OpenCall {
    requester: Requester,
    /// What the guest has to send to resume the tool.
    stage: u32,
    reply: HostReply,
    /// The pause that the reply has to wait for, once the tool has asked for one.
    delay: Option<SimDuration>,
}

impl Cluster {
    pub(crate) fn on_host_call(&mut self, requester: Requester, call: &HostCall) {
        // A machine numbers its requests and its channels together, so the low bits of the first
        // request name no real channel. Later calls bring them as their stage.
        let (stage, message) = match call.stage {
            0 => ((requester.id.0 as u32).max(1), launch(call).map(ToHost::Start)),
            stage => (stage, Ok(ToHost::Resume)),
        };
        let machine = MachineId::Node(requester.node);
        let peer = Peer { machine, sandbox: requester.sandbox, channel: ChannelId(stage.into()) };

        let refusal = match message {
            Ok(ToHost::Resume) if !self.tools.contains_key(&peer) => {
                HostReply::failed(1, &format!("{}: there is no stage {}", call.tool, call.stage))
            }
            Ok(message) => {
                let open = OpenCall { requester, stage, reply: HostReply::default(), delay: None };
                self.host_calls.insert(peer, open);
                return self.on_tool_message(peer, message, requester.cause);
            }
            Err(refusal) => refusal,
        };
        self.timeline().send_result(requester.origin(), result(&refusal), SimDuration::ZERO);
    }

    /// Takes what a tool sends to the process that has called it.
    pub(crate) fn add_to_host_reply(&mut self, peer: Peer, message: FromHost) {
        let Some(open) = self.host_calls.get_mut(&peer) else { return };
        let cause = open.requester.cause;

        match message {
            FromHost::Output { stdout, stderr } => {
                open.reply.stdout += &stdout;
                open.reply.stderr += &stderr;
            }
            // A call has no standard input.
            FromHost::Ask(question) => {
                open.reply.stdout += &question;
                self.on_tool_message(peer, ToHost::Line(String::new()), cause);
            }
            // Most tools pause once before they print, and their callers expect a single reply.
            FromHost::Pause(span) if open.delay.is_none() => {
                open.delay = Some(span);
                self.on_tool_message(peer, ToHost::Resume, cause);
            }
            FromHost::Pause(span) => {
                open.delay = open.delay.map(|first| first + span);
                open.reply.next_stage = Some(open.stage);
                self.send_host_reply(peer);
            }
            FromHost::Exit(code) => {
                open.reply.exit_code = code;
                self.send_host_reply(peer);
                self.on_channel_closed(peer);
            }
        }
    }

    fn send_host_reply(&mut self, peer: Peer) {
        if let Some(OpenCall { requester, reply, delay, .. }) = self.host_calls.remove(&peer) {
            let delay = delay.unwrap_or(SimDuration::ZERO);
            self.timeline().send_result(requester.origin(), result(&reply), delay);
        }
    }
}

/// The answer on a workstation that is no node.
pub(crate) fn on_workstation(call: &HostCall) -> OutgoingResult {
    result(&match launch(call) {
        Ok(launch) => HostReply::failed(1, no_node(&launch).trim_end()),
        Err(refusal) => refusal,
    })
}

/// A call says nothing about its process, so the tool runs as in a new login of root.
fn launch(call: &HostCall) -> Result<Launch, HostReply> {
    let tool = TOOLS.into_iter().find(|tool| tool.name() == call.tool);
    let unknown = || HostReply::failed(127, &format!("{}: command not found", call.tool));
    let launch = Launch {
        tool: tool.ok_or_else(unknown)?,
        args: call.args.clone(),
        pid: 1,
        folder: "/root".to_owned(),
        kubeconfig: String::new(),
        has_proxy: false,
        configuration: None,
    };

    match launch.configuration_file() {
        Some(_) => Err(HostReply::failed(1, "podlab: a host call cannot read --config")),
        None => Ok(launch),
    }
}

fn result(reply: &HostReply) -> OutgoingResult {
    let body = serde_json::to_vec(reply).expect("plain data is valid JSON");
    OutgoingResult::Http(HttpResponse::plain(200, Vec::new(), body.into()))
}
