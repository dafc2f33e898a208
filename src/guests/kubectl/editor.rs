//! The editor of `kubectl edit`, a child process.
//!
//! Source: `kubectl/pkg/cmd/util/editor/editor.go`.

use podlab_machine::guest::{GuestContext, Step};
use podlab_machine::kernel::process::{HostPid, WaitReason};

use crate::files;

#[derive(Clone, Debug)]
pub(crate) struct Editor {
    command: String,
    file: String,
    child: HostPid,
}

impl Editor {
    pub(crate) fn open(text: &str, ctx: &mut GuestContext<'_, '_>) -> Result<Self, String> {
        let env = ctx.env();
        let chosen = ["KUBE_EDITOR", "EDITOR"].into_iter().find_map(|name| env.get(name));
        let command = chosen.map_or("vi", String::as_str).to_owned();

        let file = format!("/tmp/kubectl-edit-{}.yaml", ctx.now().as_micros());
        files::write(&file, text.as_bytes(), ctx)
            .map_err(|error| format!("open {file}: {error}"))?;

        let argv = ["sh".to_owned(), "-c".to_owned(), format!("{command} {file}")];
        let child = ctx.kernel.start_child(ctx.host, &argv, env, &[]);
        let child = child.map_err(|_| format!("unable to launch the editor {command:?}"))?;
        Ok(Self { command, file, child })
    }

    /// The text, once the editor has exited.
    pub(crate) fn poll(
        &self,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Result<String, String>, Step> {
        let status = ctx.kernel.try_wait(self.child).ok_or(Step::Wait(WaitReason::Child, None))?;
        if status.code() != 0 {
            return Ok(Err(format!("there was a problem with the editor {:?}", self.command)));
        }

        let text =
            ctx.read_text(&self.file).map_err(|error| format!("open {}: {error}", self.file));
        ctx.remove(&self.file);
        Ok(text)
    }
}
