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

use self::find::Find;
pub(super) use self::follow::Follow;
use self::getent::Getent;
use self::host_tool::HostTool;
use self::ping::Ping;
use self::stress::Stress;
use self::timeout::{Timeout, Watchdog};
use self::top::Top;
use self::xargs::Xargs;
use super::awk::Awk;
use super::etcdctl::Etcdctl;
use super::mysql::Mysql;
use super::net::listener::Listener;
use super::net::{NetTool, Netcat};
use super::psql::Psql;
use super::redis_cli::RedisCli;
use super::text_tools::TextTool;
use super::zk_cli::ZkCli;
use super::{CommandError, Context};
use crate::kernel::Kernel;
use crate::kernel::process::HostPid;
use crate::kernel::run::Step;
use crate::signal::Signal;

/// The exit code, or as `Err` what an unfinished job waits for. [`Step::Exec`] requests another
/// step once the output is written.
pub(super) type Progress = Result<i32, Step>;

/// The state of a running tool.
#[derive(Clone, Debug)]
pub(super) enum Job {
    Awk(Awk),
    Etcdctl(Box<Etcdctl>),
    Find(Find),
    Follow(Follow),
    Getent(Getent),
    HostTool(Box<HostTool>),
    Listener(Listener),
    Mysql(Box<Mysql>),
    Net(NetTool),
    Netcat(Netcat),
    Ping(Ping),
    Psql(Box<Psql>),
    RedisCli(Box<RedisCli>),
    /// Only prints a message and exits: a version, or an error without the tool's name as prefix.
    Message(CommandError),
    Stress(Stress),
    TextTool(Box<TextTool>),
    Timeout(Timeout),
    Top(Top),
    /// The child that busybox's `timeout` forks before it execs the command.
    Watchdog(Watchdog),
    Xargs(Xargs),
    ZkCli(ZkCli),
}

impl Job {
    /// The tool that a command line names; `None` when it is no such tool.
    pub(super) fn new(context: &mut Context<'_, '_>) -> Option<Result<Self, CommandError>> {
        Some(match context.name() {
            "awk" => Awk::new(context).map(Self::Awk),
            "etcdctl" | "etcdutl" => Ok(Etcdctl::new(context)
                .map_or_else(Self::Message, |etcdctl| Self::Etcdctl(Box::new(etcdctl)))),
            "find" => Find::new(context).map(Self::Find),
            "getent" => Getent::new(context).map(Self::Getent),
            name if crate::data::host::TOOLS.contains(&name) => {
                HostTool::new(context).map(|tool| Self::HostTool(Box::new(tool)))
            }
            "mysql" | "mysqladmin" | "mysqldump" | "mariadb" | "mariadb-admin" | "mariadb-dump" => {
                Ok(Mysql::new(context)
                    .map_or_else(Self::Message, |mysql| Self::Mysql(Box::new(mysql))))
            }
            "nc" | "ncat" => match Listener::new(context) {
                Some(listener) => listener.map(Self::Listener),
                None => Netcat::new(context).map(Self::Netcat),
            },
            "ping" => Ping::new(context).map(Self::Ping),
            "psql" => {
                Ok(Psql::new(context).map_or_else(Self::Message, |psql| Self::Psql(Box::new(psql))))
            }
            "redis-cli" => Ok(RedisCli::new(context)
                .map_or_else(Self::Message, |cli| Self::RedisCli(Box::new(cli)))),
            "stress" => Stress::new(context).map(Self::Stress),
            "paste" | "comm" | "join" | "cmp" | "diff" | "split" => {
                TextTool::new(context).map(|tool| Self::TextTool(Box::new(tool)))
            }
            "timeout" => Timeout::new(context).map(Self::Timeout),
            "top" => Top::new(context).map(Self::Top),
            "xargs" => Xargs::new(context).map(Self::Xargs),
            "zkCli.sh" => Ok(Self::ZkCli(ZkCli::new(context))),
            "wget" | "curl" | "nslookup" | "dig" | "host" | "conntrack" | "dmesg" => {
                NetTool::new(context.argv, context.flavour, context.host, context.kernel)
                    .map(Self::Net)
            }
            _ => return None,
        })
    }

    /// Runs until the job blocks or exits, and appends its stdout and stderr to `out`.
    pub(super) fn step(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut [Vec<u8>; 2],
    ) -> Progress {
        match self {
            Self::Awk(awk) => awk.step(host, kernel, out),
            Self::Etcdctl(etcdctl) => etcdctl.step(host, kernel, out),
            Self::Find(find) => find.step(host, kernel, out),
            Self::Follow(follow) => follow.step(host, kernel, out),
            Self::Getent(getent) => getent.step(host, kernel, out),
            Self::HostTool(tool) => tool.step(host, kernel, out),
            Self::Listener(listener) => listener.step(host, kernel, out),
            Self::Mysql(mysql) => mysql.step(host, kernel, out),
            Self::Net(net) => net.step(host, kernel, out),
            Self::Netcat(netcat) => netcat.step(host, kernel, out),
            Self::Ping(ping) => ping.step(host, kernel, out),
            Self::Psql(psql) => psql.step(host, kernel, out),
            Self::RedisCli(cli) => cli.step(host, kernel, out),
            Self::Message((code, text)) => {
                out[usize::from(*code != 0)].extend_from_slice(format!("{text}\n").as_bytes());
                Ok(*code)
            }
            Self::Stress(stress) => stress.step(host, kernel, out),
            Self::TextTool(tool) => tool.step(host, kernel, out),
            Self::Timeout(timeout) => timeout.step(host, kernel, out),
            Self::Top(top) => top.step(host, kernel, out),
            Self::Watchdog(watchdog) => watchdog.step(host, kernel),
            Self::Xargs(xargs) => xargs.step(host, kernel, out),
            Self::ZkCli(cli) => cli.step(host, kernel, out),
        }
    }

    pub(super) fn held_bytes(&self) -> usize {
        if let Self::Awk(awk) = self { awk.memory_used() } else { 0 }
    }

    pub(super) fn handles_signal(&self, signal: Signal) -> bool {
        match self {
            Self::Timeout(_) => timeout::is_forwarded(signal),
            Self::Ping(_) => signal == Signal::Int,
            _ => false,
        }
    }

    /// Delivers a signal for which the job has a handler.
    pub(super) fn on_signal(&mut self, signal: Signal) {
        match self {
            Self::Timeout(timeout) => timeout.on_signal(signal),
            Self::Ping(ping) => ping.interrupt(),
            _ => {}
        }
    }
}

fn print(out: &mut [Vec<u8>; 2], text: &str) {
    out[0].extend_from_slice(text.as_bytes());
}

fn print_error(out: &mut [Vec<u8>; 2], text: &str) {
    out[1].extend_from_slice(text.as_bytes());
}
