//! A program that is setuid root and prints its effective user.

use podlab_guest_common::server::{Started, finished};
use podlab_machine::guest::GuestContext;

pub fn start(ctx: &mut GuestContext<'_, '_>) -> Started {
    let process = ctx.kernel.sandbox.processes.get(&ctx.host).expect("the process is running");
    let user = if ctx.kernel.privileges(ctx.host).no_new_privileges { process.user } else { 0 };
    ctx.println(&format!("Effective uid: {user}"));
    finished(0)
}
