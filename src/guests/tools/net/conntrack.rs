//! `conntrack`: connection tracking counters; `dmesg`: the kernel's conntrack messages. Source:
//! conntrack-tools 1.4, util-linux.
//!
//! **Not modelled.** Listing or changing connections, other kernel messages, and capabilities: the
//! host network is enough for access.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};

use podlab_machine::cri::{ConntrackTable, HttpRequest, Outgoing};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::options::Options;
use super::{CommandError, NetTool, Stage, Tool};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Report {
    Count,
    Statistics,
    KernelLog,
}

impl NetTool {
    pub(super) fn conntrack(
        tool_name: &str,
        options: &Options,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Self, CommandError> {
        let report = if tool_name == "dmesg" {
            Report::KernelLog
        } else if options.has('C') || options.has_long("--count") {
            Report::Count
        } else if options.has('S') || options.has_long("--stats") {
            Report::Statistics
        } else {
            return Err((
                2,
                "podlab shows statistics (-S) and the count (-C) of connections only".to_owned(),
            ));
        };
        if report == Report::KernelLog && !kernel.sandbox.config.host_network {
            return Err((1, "read kernel buffer failed: Operation not permitted".to_owned()));
        }

        let unspecified = SocketAddr::new(IpAddr::V4(Ipv4Addr::UNSPECIFIED), 0);
        let stage =
            Stage::AwaitingResponse(kernel.send_request(host, Outgoing::Conntrack), unspecified);
        Ok(Self::with_stage(
            Tool::Conntrack(report),
            String::new(),
            HttpRequest::get(0, "/"),
            stage,
            kernel.now,
        ))
    }
}

/// All statistics are attributed to CPU 0.
pub(super) fn format_report(table: &ConntrackTable, report: Report) -> String {
    let ConntrackTable { count, insert_failed, drop, full_at } = table;
    match report {
        Report::Count => format!("{count}\n"),
        Report::Statistics => format!(
            "cpu=0   \tfound=0 invalid=0 insert=0 insert_failed={insert_failed} drop={drop} early_drop=0 error=0 search_restart=0 \n"
        ),
        // Source: Linux, `net/netfilter/nf_conntrack_core.c`, in `__nf_conntrack_alloc`.
        Report::KernelLog => {
            let mut log = String::new();
            for at in full_at {
                let seconds = at.as_secs();
                let micros = at.as_micros() % 1_000_000;
                log += &format!(
                    "[{seconds:5}.{micros:06}] nf_conntrack: nf_conntrack: table full, dropping packet\n"
                );
            }
            log
        }
    }
}
