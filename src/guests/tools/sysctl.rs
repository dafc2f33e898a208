//! `sysctl`: reads kernel parameters, and in a privileged container sets them.
//!
//! **Not modelled.** Their effects. A parameter of the whole node changes only for the Pod that
//! sets it.

use std::sync::Arc;

use podlab_machine::guest::Context;

/// `sysctl [-anqw] [name[=value]…]`
pub fn sysctl(context: &mut Context<'_, '_>) -> i32 {
    let (letters, operands) = context.options();
    let operands: Vec<String> = if letters.contains('a') {
        context.kernel.sysctls().into_keys().map(str::to_owned).collect()
    } else {
        operands.into_iter().map(str::to_owned).collect()
    };

    let mut status = 0;
    for operand in operands {
        match apply(&operand, context) {
            Ok(_) if letters.contains('q') => {}
            Ok((_, value)) if letters.contains('n') => context.print_line(&value),
            Ok((name, value)) => context.print_line(&format!("{name} = {value}")),
            Err(message) => {
                context.print_error(&message);
                status = 1;
            }
        }
    }
    status
}

fn apply(operand: &str, context: &mut Context<'_, '_>) -> Result<(String, String), String> {
    let name = operand.split('=').next().unwrap_or_default().replace('/', ".");
    if let Some((_, value)) = operand.split_once('=') {
        if !context.kernel.is_capable(context.host, "SYS_ADMIN") {
            return Err(format!("error setting key '{name}': Read-only file system"));
        }
        let own = &mut Arc::make_mut(&mut context.kernel.sandbox.config).sysctls;
        own.retain(|(other, _)| *other != name);
        own.push((name.clone(), value.to_owned()));
    }

    let value = context.kernel.sysctls().get(name.as_str()).map(|value| (*value).to_owned());
    let value = value.ok_or_else(|| format!("error: '{name}' is an unknown key"))?;
    Ok((name, value))
}
