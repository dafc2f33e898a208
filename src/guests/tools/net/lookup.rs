//! What `nslookup`, `dig` and `host` ask, and whom.

use std::net::{IpAddr, Ipv4Addr};

use podlab_guest_common::resolve::Resolver;
use podlab_machine::cri::{HttpRequest, RecordType};
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::tags::version_of;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::options::Options;
use super::{CommandError, NetTool, Stage, Tool};

struct DnsQuery {
    name: String,
    record: RecordType,
    server: Option<IpAddr>,
}

impl DnsQuery {
    /// The operands may come in any order: `dig @10.96.0.10 srv web +short`,
    /// `nslookup web 10.96.0.10`.
    fn parse(
        tool_name: &str,
        options: &Options,
        nameserver: Option<IpAddr>,
    ) -> Result<Self, CommandError> {
        options.check_lookup(tool_name)?;

        let mut record = RecordType::A;
        let mut server = nameserver;
        let mut positional = Vec::new();
        let types = ["-t", "-type", "-q", "-query", "-querytype"]
            .iter()
            .filter_map(|name| options.value(name));

        // Only dig takes a type as an operand. To the others, `a` is a name.
        let operands = options.operands.iter().map(|it| (it.clone(), tool_name == "dig"));
        for (arg, may_be_type) in operands.chain(types.map(|it| (it, true))) {
            if let Some(address) = arg.strip_prefix('@') {
                server = address.parse().ok().or(server);
                continue;
            }

            match arg.as_str() {
                option if option.starts_with('+') => {}
                _ if !may_be_type => positional.push(arg),
                "A" | "a" | "CNAME" | "cname" | "IN" => {}
                "SRV" | "srv" => record = RecordType::Srv,
                "AAAA" | "aaaa" => record = RecordType::Aaaa,
                "PTR" | "ptr" => record = RecordType::Ptr,
                _ => positional.push(arg),
            }
        }

        // A second operand is the server.
        if let Some(address) = positional.get(1).and_then(|arg| arg.parse().ok()) {
            server = Some(address);
        }

        let reverse = options.value("-x");
        // dig does a reverse lookup of an address only with `-x`.
        let is_address = tool_name != "dig" || reverse.is_some();
        let name = reverse
            .or_else(|| positional.into_iter().next())
            .ok_or((1, "no name given".to_owned()))?;

        Ok(match name.parse::<Ipv4Addr>().map(|ip| ip.octets()) {
            Ok([one, two, three, four]) if is_address => Self {
                name: format!("{four}.{three}.{two}.{one}.in-addr.arpa."),
                record: RecordType::Ptr,
                server,
            },
            _ => Self { name, record, server },
        })
    }
}

impl NetTool {
    pub(super) fn lookup(
        tool_name: &str,
        options: &Options,
        flavour: Flavour,
        host: HostPid,
        kernel: &Kernel<'_>,
    ) -> Result<Self, CommandError> {
        let dns = &kernel.sandbox.config.dns;
        let DnsQuery { name, record, server } =
            DnsQuery::parse(tool_name, options, dns.nameservers.first().copied())?;

        let display_server = server.unwrap_or(IpAddr::from([127, 0, 0, 1]));
        let plain = name.trim_end_matches('.').to_owned();

        let uses_libc = flavour == Flavour::Busybox && is_old_busybox(host, kernel);
        let searches = match (tool_name, flavour) {
            ("dig", _) => options.has_operand("+search"),
            (_, Flavour::Gnu) => true,
            // Source: busybox, `networking/nslookup.c`, `add_query_with_search`.
            (_, Flavour::Busybox) => uses_libc || !name.contains('.'),
        };
        let candidates = if searches { dns.search_names(&name) } else { vec![plain.clone()] };

        let tool = match tool_name {
            "dig" => Tool::Dig {
                is_short: options.has_operand("+short"),
                record,
                only_answers: options.has_operand("+noall"),
                only_aliases: options.has_operand("cname"),
                server: display_server,
            },
            _ if uses_libc => {
                // It prints the name of the server too, which is known only for the cluster's own.
                let services = dns.searches.iter().find(|domain| domain.starts_with("svc."));
                let services = services.filter(|_| server.as_ref() == dns.nameservers.first());
                Tool::LibcNslookup(
                    display_server,
                    services
                        .map(|domain| format!(" kube-dns.kube-system.{domain}"))
                        .unwrap_or_default(),
                )
            }
            "host" => Tool::Host(display_server),
            _ => Tool::Nslookup(flavour, display_server),
        };

        let attempts = if tool_name == "nslookup" && flavour == Flavour::Busybox { 2 } else { 3 };
        let mut resolver =
            Resolver::with_candidates(candidates, record, server.into_iter().collect(), attempts);
        // `-b ADDRESS#PORT`. Otherwise each query has its own source port.
        resolver.port = options.value("-b").and_then(|text| text.split_once('#')?.1.parse().ok());
        Ok(Self::with_stage(
            tool,
            plain,
            HttpRequest::get(53, "/"),
            Stage::Resolving(resolver),
            kernel.now,
        ))
    }
}

/// busybox has had a resolver of its own since 1.29.
fn is_old_busybox(host: HostPid, kernel: &Kernel<'_>) -> bool {
    busybox_minor_version(host, kernel).is_some_and(|minor| minor < 29)
}

fn busybox_minor_version(host: HostPid, kernel: &Kernel<'_>) -> Option<u32> {
    let process = kernel.sandbox.processes.get(&host)?;
    let image = &kernel.sandbox.containers.get(&process.container?)?.image;
    let tag = image.reference.tag.as_deref().unwrap_or_default();
    let version = image.spec.busybox_version.replace("${tag}", version_of(tag));
    version.split('.').nth(1)?.parse().ok()
}
