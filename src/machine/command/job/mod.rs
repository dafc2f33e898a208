//! Tools that take time, use the network, or start other commands.

mod find;
mod find_expression;
mod follow;
mod getent;
mod host_tool;
mod ping;
mod stress;
#[cfg(test)]
mod tests;
mod timeout;
mod top;
mod xargs;

pub(super) use self::find::Find;
pub(super) use self::follow::Follow;
pub(super) use self::getent::Getent;
pub(super) use self::host_tool::HostTool;
pub(super) use self::ping::Ping;
pub(super) use self::stress::Stress;
pub(super) use self::timeout::Timeout;
pub(super) use self::top::Top;
pub(super) use self::xargs::Xargs;
use super::{
    awk::Awk, etcdctl::Etcdctl, mysql::Mysql, psql::Psql, redis_cli::RedisCli, text_tools::TextTool,
};
use crate::guest::{Guest, GuestContext, Step};

/// The exit code, or as `Err` what an unfinished job waits for.
pub(super) type Progress = Result<i32, Step>;

macro_rules! guest {
    ($tool:ty, $held:expr) => {
        impl Guest for $tool {
            fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
                match <$tool>::step(self, ctx.host, ctx.kernel, &mut ctx.out) {
                    Ok(code) => Step::exit(code),
                    Err(Step::Exec) => Step::Again,
                    Err(step) => step,
                }
            }

            fn held_bytes(&self) -> u64 {
                ($held)(self) as u64
            }
        }
    };
}

guest!(Awk, Awk::memory_used);
guest!(Etcdctl, |_| 0_usize);
guest!(Mysql, |_| 0_usize);
guest!(Psql, |_| 0_usize);
guest!(RedisCli, |_| 0_usize);
guest!(TextTool, |_| 0_usize);

fn print(out: &mut [Vec<u8>; 2], text: &str) {
    out[0].extend_from_slice(text.as_bytes());
}

fn print_error(out: &mut [Vec<u8>; 2], text: &str) {
    out[1].extend_from_slice(text.as_bytes());
}
