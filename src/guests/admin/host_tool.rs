//! The process of a tool that [administers the machine](podlab_machine::data::host).

use podlab_engine::SimDuration;
use podlab_machine::cri::{Outgoing, OutgoingId, OutgoingResult};
use podlab_machine::data::host::{HostCall, HostReply};
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext};
use podlab_machine::kernel::process::WaitReason;
use podlab_machine::kernel::run::Step;

#[derive(Clone, Debug)]
pub(crate) struct HostTool {
    call: HostCall,
    pending: Option<OutgoingId>,
}

impl HostTool {
    pub(crate) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let is_root = context.kernel.sandbox.config.host_pid
            && context.view().is_ok_and(|view| view.user == 0);
        if !is_root {
            let advice =
                "podlab runs this tool only as root on a machine: use ssh or kubectl debug node";
            return Err((1, advice.into()));
        }

        let tool = context.name().to_owned();
        let args = context.argv[1..].to_vec();
        Ok(Self {
            call: HostCall { tool, args, stage: 0, elapsed: SimDuration::ZERO },
            pending: None,
        })
    }
}

impl Guest for HostTool {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        self.call.elapsed = kernel.now.since(kernel.process_start_time(host));
        let request = *self
            .pending
            .get_or_insert_with(|| kernel.send_request(host, Outgoing::Host(self.call.clone())));

        let reply = match kernel.take_response(request) {
            None => return Step::Wait(WaitReason::Response(request), None),
            Some(OutgoingResult::Http(response)) => serde_json::from_slice(&response.body).ok(),
            Some(_) => None,
        };
        let reply = reply.unwrap_or_else(|| {
            HostReply::failed(1, "podlab: this machine is not part of a cluster")
        });

        out.print(&reply.stdout);
        out.eprint(&reply.stderr);

        // A tool that takes time, such as `kubeadm upgrade`, is called again for each stage.
        let Some(stage) = reply.next_stage else { return Step::exit(reply.exit_code) };
        self.call.stage = stage;
        self.pending = None;
        Step::Again
    }
}
