//! Carries out the [system calls](SystemCall) of kubectl's verbs that stay on the machine.

use std::collections::VecDeque;
use std::ops::RangeInclusive;

use podlab_engine::SimDuration;
use podlab_guest_common::stdio::LineReader;
use podlab_kubectl::Reply;
use podlab_kubectl::system::{Answer, SystemCall};
use podlab_machine::cri::{HttpRequest, SocketId, SocketOutcome};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{GuestContext, Pace, Step};
use podlab_machine::kernel::process::{HostPid, WaitReason};

use crate::download::Download;
use crate::tree::TreeReader;
use crate::{files, tree};

/// Source: Linux, the default of `net.ipv4.ip_local_port_range`.
const EPHEMERAL_PORTS: RangeInclusive<u16> = 32_768..=60_999;

#[derive(Clone, Debug, Default)]
pub(crate) struct System {
    /// Answers that the verb has not got yet.
    answers: VecDeque<(u64, Answer)>,
    /// The call that takes time. A verb waits for it before it makes another.
    running: Option<(u64, Running)>,
    /// The ports, and the calls that have opened them.
    listeners: Vec<(u16, u64)>,
    pace: Pace,
}

#[derive(Clone, Debug)]
enum Running {
    Child(HostPid),
    Line(LineReader),
    Tree(TreeReader),
    Download(Box<Download>),
}

impl System {
    pub(crate) fn has_child(&self) -> bool {
        matches!(self.running, Some((_, Running::Child(_))))
    }

    pub(crate) fn call(&mut self, id: u64, call: SystemCall, ctx: &mut GuestContext<'_, '_>) {
        let result = match call {
            SystemCall::Variable(name) => {
                Ok(Answer::Text(ctx.env().get(name).cloned().unwrap_or_default()))
            }
            SystemCall::ProcessId => Ok(Answer::Number(ctx.pid().cast_signed())),
            SystemCall::ReadFile(path) => {
                ctx.read(&path).map(|bytes| Answer::Bytes(bytes.as_slice().into()))
            }
            SystemCall::ListFolder(path) => tree::list(&path, ctx).map(Answer::Members),
            SystemCall::WriteFile { path, bytes } => {
                self.pace.count_files(1);
                self.pace.count_bytes(bytes.len());
                files::write(&path, &bytes, ctx).map(|()| Answer::Done)
            }
            SystemCall::WriteTemporary { pattern, bytes } => {
                files::write_temporary(&pattern, &bytes, ctx).map(Answer::Text)
            }
            SystemCall::MakeFolders(path) => {
                files::make_folders(&ctx.absolute_path(&path), ctx).map(|()| Answer::Done)
            }
            SystemCall::Listen { port, is_loopback } => self.listen(id, port, is_loopback, ctx),

            SystemCall::RemoveFile(path) => return ctx.remove(&path),
            SystemCall::Respond { socket, response: Some(response) } => {
                // The certificate is that of the server in the Pod, with which the client talks.
                let certificate = response.certificate.clone();
                ctx.kernel.respond(socket, response, SimDuration::ZERO);
                let open = ctx.kernel.sandbox.connections.get_mut(&socket);
                if let Some(response) = open.and_then(|open| open.response.as_mut()) {
                    response.certificate = certificate;
                }
                return;
            }
            SystemCall::Respond { socket, response: None } => {
                return ctx.kernel.finish_socket(socket, SocketOutcome::Reset, None);
            }

            SystemCall::ReadLine => return self.start(id, Running::Line(LineReader::default())),
            SystemCall::ReadTree(path) => match TreeReader::start(&path, ctx) {
                Ok(reader) => return self.start(id, Running::Tree(reader)),
                Err(error) => Err(error),
            },
            SystemCall::Run(argv) => {
                match ctx.kernel.start_child(ctx.host, &argv, ctx.env(), &[]) {
                    Ok(child) => return self.start(id, Running::Child(child)),
                    Err(error) => Err(error),
                }
            }
            SystemCall::Fetch(url) => match Download::start(&url, ctx) {
                Ok(download) => return self.start(id, Running::Download(Box::new(download))),
                Err(why) => Ok(Answer::Unreachable(why)),
            },

            SystemCall::Join { .. } | SystemCall::Tunnel(_) => unreachable!("it needs the channel"),
        };
        self.answers.push_back((id, result.unwrap_or_else(Answer::Failed)));
    }

    fn start(&mut self, id: u64, running: Running) {
        self.running = Some((id, running));
    }

    /// The next answer, if there is one. An error says what a call is waiting for.
    pub(crate) fn poll(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<Option<Reply>, Step> {
        self.pace.pause(ctx.host, ctx.kernel)?;
        if let Some((id, answer)) = self.answers.pop_front() {
            return Ok(Some(Reply::System { id, answer }));
        }

        let Some((id, running)) = &mut self.running else { return Ok(None) };
        let answer = match running {
            Running::Child(child) => {
                let status = ctx.kernel.try_wait(*child).ok_or(Step::Wait(WaitReason::Child, None));
                Answer::Number(status?.code())
            }
            Running::Line(reader) => {
                Answer::Text(reader.next_line(ctx.host, ctx.kernel)?.unwrap_or_default())
            }
            Running::Tree(reader) => reader.poll(ctx)?,
            Running::Download(download) => {
                download.poll(ctx)?.map_or_else(Answer::Unreachable, Answer::Response)
            }
        };

        let reply = Reply::System { id: *id, answer };
        self.running = None;
        Ok(Some(reply))
    }

    fn listen(
        &mut self,
        id: u64,
        wanted: u16,
        is_loopback: bool,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Answer, Errno> {
        let port = if wanted == 0 { free_port(ctx).ok_or(Errno::AddressInUse)? } else { wanted };
        if ctx.kernel.sandbox.listeners.contains_key(&port) {
            return Err(Errno::AddressInUse);
        }

        ctx.listen(port)?;
        if is_loopback {
            ctx.kernel.sandbox.loopback_ports.push(port);
        }
        self.listeners.push((port, id));
        Ok(Answer::Number(port.into()))
    }

    pub(crate) fn accept(&mut self, socket: SocketId, request: &HttpRequest) {
        let listener = self.listeners.iter().find(|(port, _)| *port == request.port);
        let (_, id) = listener.expect("the kernel knows who listens");
        self.answers.push_back((*id, Answer::Request(socket, Box::new(request.clone()))));
    }
}

/// Like Linux, it begins its search at a place that looks random.
fn free_port(ctx: &GuestContext<'_, '_>) -> Option<u16> {
    let count = EPHEMERAL_PORTS.count();
    let start = files::random_number(ctx) as usize % count;
    let mut ports = EPHEMERAL_PORTS.cycle().skip(start).take(count);
    ports.find(|port| !ctx.kernel.sandbox.listeners.contains_key(port))
}
