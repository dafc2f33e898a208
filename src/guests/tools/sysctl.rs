//! `sysctl`: reads kernel parameters, and in a privileged container sets them.
//!
//! **Not modelled.** Their effects, except on kubeadm's checks. Unless it has the host's network, a
//! Pod changes a parameter of the whole node only for itself.

use std::sync::Arc;

use podlab_machine::guest::Context;
use podlab_machine::kernel::settings::assignments;

use crate::usage::CommandLine;
use crate::whole_input::read_option_file;

const NO_SUCH_KEY: &str = "cannot stat";

/// `sysctl [-anqw] [name[=value]…]`, `sysctl -p [file…]`, `sysctl --system`
pub(crate) fn sysctl(context: &mut Context<'_, '_>) -> i32 {
    let line = CommandLine::of(context);
    let operands: Vec<String> = if line.has("-a") {
        context.kernel.sysctls().into_keys().map(str::to_owned).collect()
    } else if line.has("-p") || line.has("--system") {
        let Some(settings) = read_settings(&line, context) else { return 1 };
        settings
    } else {
        line.operands.clone()
    };

    let mut status = 0;
    for operand in operands {
        match apply(&operand, context) {
            Ok(_) if line.has("-q") => {}
            Ok((_, value)) if line.has("-n") => context.print_line(&value),
            Ok((name, value)) => context.print_line(&format!("{name} = {value}")),
            // The files of the system may name parameters of modules that are not loaded.
            Err(message) if line.has("--system") && message.starts_with(NO_SUCH_KEY) => {}
            Err(message) => {
                context.print_error(&message);
                status = 1;
            }
        }
    }
    status
}

/// The `name=value` lines of the files; `None` if one that was asked for is missing.
fn read_settings(line: &CommandLine, context: &mut Context<'_, '_>) -> Option<Vec<String>> {
    let is_system = line.has("--system");
    let mut files = line.operands.clone();
    if is_system {
        let names = context.view().and_then(|view| view.list("/etc/sysctl.d")).unwrap_or_default();
        let names = names.iter().filter(|name| name.ends_with(".conf"));
        files = names.map(|name| format!("/etc/sysctl.d/{name}")).collect();
    }
    if is_system || files.is_empty() {
        files.push("/etc/sysctl.conf".to_owned());
    }

    let mut settings = Vec::new();
    for file in files {
        let text = match read_option_file(&file, context) {
            Ok(text) => text,
            Err(_) if is_system => continue,
            Err(error) => {
                context.print_error(&format!("cannot open \"{file}\": {error}"));
                return None;
            }
        };
        if is_system && !line.has("-q") {
            context.print_line(&format!("* Applying {file} ..."));
        }
        settings.extend(assignments(&text).map(|(name, value)| format!("{name}={value}")));
    }
    Some(settings)
}

fn apply(operand: &str, context: &mut Context<'_, '_>) -> Result<(String, String), String> {
    let name = operand.split('=').next().unwrap_or_default().replace('/', ".");
    if let Some((_, value)) = operand.split_once('=') {
        let kernel = &context.kernel;
        if !kernel.sandbox.is_login() && !kernel.is_capable(context.host, "SYS_ADMIN") {
            return Err(format!("error setting key '{name}': Read-only file system"));
        }
        if kernel.sandbox.config.host_network {
            context.kernel.shared.settings.set_parameter(&name, value);
        } else {
            let own = &mut Arc::make_mut(&mut context.kernel.sandbox.config).sysctls;
            own.retain(|(other, _)| *other != name);
            own.push((name.clone(), value.to_owned()));
        }
    }

    let value = context.kernel.sysctls().get(name.as_str()).map(|value| (*value).to_owned());
    match value {
        Some(value) => Ok((name, value)),
        // A machine has the sysctl of procps, and a container that of busybox.
        None if context.kernel.sandbox.is_login() => Err(format!(
            "{NO_SUCH_KEY} /proc/sys/{}: No such file or directory",
            name.replace('.', "/")
        )),
        None => Err(format!("error: '{name}' is an unknown key")),
    }
}
