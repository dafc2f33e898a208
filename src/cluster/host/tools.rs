//! Carries messages between the process of a tool such as `kubeadm`, its [`Run`], and the API.

use podlab_engine::CauseId;
use podlab_host::link::Link;
use podlab_host::protocol::{FromHost, Launch, ToHost};
use podlab_host::run::{Run, Sent};
use podlab_kubectl::connection::ToServer;
use podlab_machine::cri::Message;

use crate::channels::{MachineId, Peer};
use crate::index::NodeIndex;
use crate::state::Cluster;

/// A tool that waits for its process or for the API.
#[derive(Clone)]
pub(crate) struct RunningTool {
    run: Run,
    node: NodeIndex,
    cause: CauseId,
}

impl Cluster {
    pub(crate) fn on_tool_message(&mut self, peer: Peer, message: ToHost, mut cause: CauseId) {
        let launch = match message {
            ToHost::Start(launch) => launch,
            ToHost::Resume => return self.advance_tool(peer, |run, link| run.resume(link)),
            ToHost::Line(line) => {
                return self.advance_tool(peer, |run, link| run.on_line(line, link));
            }
        };

        let MachineId::Node(node) = peer.machine else {
            let output = FromHost::Output { stdout: String::new(), stderr: no_node(&launch) };
            self.send_to(peer, Message::new(output));
            return self.send_to(peer, Message::new(FromHost::Exit(1)));
        };
        if launch.is_setup() {
            let line = launch.args.join(" ");
            self.on_api_message(peer, ToServer::Connect { program: "kubeadm", line }, cause);
            cause = self.kubectl.cause_of(peer);
        }

        let (run, sent) = Run::start(launch, &mut self.host_link(node, cause));
        self.carry_for_tool(peer, RunningTool { run, node, cause }, sent);
    }

    pub(crate) fn advance_tool(
        &mut self,
        peer: Peer,
        advance: impl FnOnce(&mut Run, &mut dyn Link) -> Vec<Sent>,
    ) {
        let Some(mut tool) = self.tools.remove(&peer) else { return };
        let sent = advance(&mut tool.run, &mut self.host_link(tool.node, tool.cause));
        self.carry_for_tool(peer, tool, sent);
    }

    fn carry_for_tool(&mut self, peer: Peer, tool: RunningTool, sent: Vec<Sent>) {
        let RunningTool { node, cause, .. } = tool;
        if !matches!(sent.last(), Some(Sent::ToProcess(FromHost::Exit(_)))) {
            self.tools.insert(peer, tool);
        }

        for message in sent {
            match message {
                Sent::ToProcess(message) => self.send_to(peer, Message::new(message)),
                Sent::ToApi(message) => self.on_api_message(peer, message, cause),
            }
        }
        self.notice_changed_files(node);
    }
}

/// What a tool says on a workstation that is a machine of its own.
pub(crate) fn no_node(launch: &Launch) -> String {
    if launch.is_setup() {
        return "podlab: kubeadm works on a machine of the cluster; log in with ssh first\n".into();
    }
    let tool = launch.tool.name();
    format!("podlab: the workstation is not a node. Run {tool} on one, after ssh NODE.\n")
}
