//! Tools that set up an environment and exec another command: `env`, `nohup`, `chroot`.

use std::sync::Arc;

use super::{Step, ToolProcess};
use podlab_machine::fs::Errno;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::guest::{Context, GuestContext};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::container::Environment;
use podlab_machine::kernel::environment::Variables;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::security::Syscall;

impl ToolProcess {
    /// `env [A=b…] [command…]`
    pub(super) fn env(
        &mut self,
        args: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Step> {
        let process = kernel.sandbox.processes.get(&host)?;
        let mut env = process.env.to_map();
        let mut args = args;
        while let Some(option) = args.first().filter(|arg| arg.starts_with('-')) {
            match (option.as_str(), args.get(1)) {
                ("-i" | "-", _) => env.clear(),
                ("-u", Some(name)) => {
                    env.remove(name);
                    args = &args[1..];
                }
                ("--", _) => {}
                _ => {
                    return self.finish(
                        125,
                        &format!("invalid option -- '{}'", option.trim_start_matches('-')),
                    );
                }
            }
            args = &args[1..];
        }

        while let Some((name, value)) = args.first().and_then(|arg| arg.split_once('=')) {
            env.insert(name.to_owned(), value.to_owned());
            args = &args[1..];
        }

        if args.is_empty() {
            let text: String =
                env.iter().map(|(name, value)| format!("{name}={value}\n")).collect();
            self.unwritten.stdout = text.into_bytes();
            return self.finish(0, "");
        }
        self.exec_command(args, Arc::new(Variables::Own(env)), "", host, kernel)
    }

    /// `chroot directory [command…]`, for example into the node's files at `/host`. The default
    /// command is a shell.
    pub(super) fn chroot(
        &mut self,
        args: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Step> {
        let Some((directory, command)) = args.split_first() else {
            return self.finish(125, "missing operand");
        };

        let process = kernel.sandbox.processes.get(&host)?;
        let argv = Arc::clone(&process.argv);
        let env = Arc::clone(&process.env);
        let before = Arc::clone(&process.root);
        let mut context = Context::new(kernel, host, &argv, self.tool.flavour, Arc::clone(&env));
        let full = context.path(directory);
        let root = context.view().and_then(|view| match view.find(&full)? {
            _ if !view.is_capable("SYS_CHROOT")
                || view.confinement.check(Syscall::Chroot).is_err() =>
            {
                Err(Errno::NotPermitted)
            }
            NodeRef::Directory(_) => view.canonical(&full),
            _ => Err(Errno::NotDirectory),
        });
        let root = match root {
            Ok(root) => format!("{before}{}", root.trim_end_matches('/')),
            Err(error) => {
                let (code, verb) =
                    if self.tool.flavour == Flavour::Gnu { (125, "cannot") } else { (1, "can't") };
                return self.finish(
                    code,
                    &format!("{verb} change root directory to '{directory}': {error}"),
                );
            }
        };

        if let Some(process) = kernel.sandbox.processes.get_mut(&host) {
            (process.root, process.cwd) = (root.as_str().into(), "/".into());
        }
        kernel.root = root.into();

        let shell = [env.get("SHELL").cloned().unwrap_or_else(|| "/bin/sh".to_owned())];
        let command = if command.is_empty() { &shell[..] } else { command };
        self.exec_command(command, env, "failed to run command ", host, kernel)
    }

    /// `unshare [options] [command…]`. Anyone may make a user namespace, unless seccomp forbids it.
    pub(super) fn unshare(
        &mut self,
        args: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Step> {
        let is_for_user = |option: &String| match option.strip_prefix("--") {
            Some(long) => long.ends_with("user"),
            None => option.contains(['U', 'r']),
        };

        let (options, command) =
            args.split_at(args.iter().take_while(|arg| arg.starts_with('-')).count());
        let allowed = if options.is_empty() || options.iter().any(is_for_user) {
            kernel.check_call(host, Syscall::Unshare)
        } else {
            kernel.check_privileged_call(host, Syscall::Unshare, "SYS_ADMIN")
        };
        if let Err(error) = allowed {
            return self.finish(1, &format!("unshare failed: {error}"));
        }

        GuestContext::new(host, kernel).note_not_modelled(
            "unshare is permitted, but its command runs in the same namespaces.",
        );
        let env = Arc::clone(&kernel.sandbox.processes.get(&host)?.env);
        let shell = ["/bin/sh".to_owned()];
        self.exec_command(
            if command.is_empty() { &shell } else { command },
            env,
            "failed to execute ",
            host,
            kernel,
        )
    }

    /// Replaces the process with `command`. `failure` is the prefix of GNU's error message.
    fn exec_command(
        &mut self,
        command: &[String],
        env: Environment,
        failure: &str,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Step> {
        let Err(error) = kernel.execve(host, command, env) else { return Some(Step::Exec) };
        let code = if error == Errno::NotFound { 127 } else { 126 };
        let name = &command[0];
        match self.tool.flavour {
            Flavour::Gnu => self.finish(code, &format!("{failure}'{name}': {error}")),
            Flavour::Busybox => self.finish(code, &format!("can't execute '{name}': {error}")),
        }
    }
}
