//! `nslookup`, `dig` and `host`.

use std::net::{IpAddr, Ipv4Addr};

use super::options::Options;
use super::{CommandError, NetTool, Stage, Tool};
use podlab_guest_common::resolve::{Resolution, Resolver};
use podlab_machine::cri::{DnsData, DnsRecord, HttpRequest, RecordType};
use podlab_machine::guest::Output;
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::tags::version_of;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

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
        let mut record = RecordType::A;
        let mut server = nameserver;
        let mut positional = Vec::new();
        let types = ["-t", "-type", "-q", "-query", "-querytype"]
            .iter()
            .filter_map(|name| options.value(name));

        for arg in options.operands.iter().cloned().chain(types) {
            if let Some(address) = arg.strip_prefix('@') {
                server = address.parse().ok().or(server);
                continue;
            }

            match arg.as_str() {
                "A" | "a" | "CNAME" | "cname" | "IN" => {}
                option if option.starts_with('+') => {}
                "SRV" | "srv" => record = RecordType::Srv,
                "AAAA" | "aaaa" => record = RecordType::Aaaa,
                "PTR" | "ptr" => record = RecordType::Ptr,
                _ => positional.push(arg),
            }
        }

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
        let has = |word: &str| options.operands.iter().any(|arg| arg.eq_ignore_ascii_case(word));
        let plain = name.trim_end_matches('.').to_owned();

        let uses_libc = flavour == Flavour::Busybox && is_old_busybox(host, kernel);
        let searches = match (tool_name, flavour) {
            ("dig", _) => has("+search"),
            (_, Flavour::Gnu) => true,
            // Source: busybox, `networking/nslookup.c`, `add_query_with_search`.
            (_, Flavour::Busybox) => uses_libc || !name.contains('.'),
        };
        let candidates = if searches { dns.search_names(&name) } else { vec![plain.clone()] };

        let tool = match tool_name {
            "dig" => Tool::Dig {
                is_short: has("+short"),
                record,
                only_answers: has("+noall"),
                only_aliases: has("cname"),
                server: display_server,
            },
            _ if uses_libc => {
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

    pub(super) fn print_records(&self, resolution: &Resolution, out: &mut Output) -> i32 {
        if let Tool::LibcNslookup(server, server_name) = &self.tool {
            return self.print_libc_nslookup(resolution, *server, server_name, out);
        }
        if let Tool::Dig { is_short, record, server, .. } = self.tool {
            if let Some(lines) = no_server_message(resolution, server) {
                out.print(&lines);
                return 9;
            }
            return self.print_dig(resolution, is_short, record, out);
        }
        if let Tool::Host(server) = self.tool {
            return self.print_host(resolution, server, out);
        }

        let Tool::Nslookup(flavour, server) = self.tool else { return 1 };
        let is_busybox = flavour == Flavour::Busybox;
        if let Some(lines) = no_server_message(resolution, server) {
            let text = if is_busybox {
                ";; connection timed out; no servers could be reached\n"
            } else {
                &lines
            };
            out.print(&format!("{text}\n"));
            return 1;
        }

        out.print(&format!(
            "Server:\t\t{server}\nAddress:\t{server}{}53\n\n",
            if is_busybox { ':' } else { '#' }
        ));
        let dot = if is_busybox { "" } else { "." };
        match resolution {
            Resolution::Records(name, records) => {
                let mut name = name.clone();
                for record in records {
                    match &record.data {
                        DnsData::Alias(target) => {
                            out.print(&format!(
                                "{}\tcanonical name = {target}{dot}\n",
                                record.name
                            ));
                            name = target.clone();
                        }
                        DnsData::Address(address) => {
                            out.print(&format!("Name:\t{name}\nAddress: {address}\n"))
                        }
                        DnsData::Pointer(target) => {
                            out.print(&format!("{name}\tname = {target}{dot}\n"))
                        }
                        DnsData::Service(priority, weight, port, target) => {
                            out.print(&format!(
                                "{name}\tservice = {priority} {weight} {port} {target}{dot}\n"
                            ));
                        }
                    }
                }
                out.print(if is_busybox { "\n\n" } else { "\n" });
                0
            }
            Resolution::NotFound(aliases) => {
                let mut last = self.name.clone();
                for record in aliases {
                    if let DnsData::Alias(target) = &record.data {
                        out.print(&format!("{}\tcanonical name = {target}.\n", record.name));
                        last = target.clone();
                    }
                }
                let line = format!("** server can't find {last}: NXDOMAIN\n\n");
                // busybox queries both A and AAAA, and reports each failure.
                out.print(&line.repeat(if is_busybox { 2 } else { 1 }));
                1
            }
            _ => {
                out.print(&format!("** server can't find {}: SERVFAIL\n\n", self.name));
                1
            }
        }
    }

    /// Source of messages: busybox 1.28, `networking/nslookup.c`. The name after an address is the
    /// one that was found; the real tool looks the address up again.
    fn print_libc_nslookup(
        &self,
        resolution: &Resolution,
        server: IpAddr,
        server_name: &str,
        out: &mut Output,
    ) -> i32 {
        let server_name =
            if no_server_message(resolution, server).is_some() { "" } else { server_name };
        out.print(&format!("Server:    {server}\nAddress 1: {server}{server_name}\n\n"));

        let reversed = self
            .name
            .strip_suffix(".in-addr.arpa")
            .map(|octets| octets.rsplit('.').collect::<Vec<_>>().join("."));
        let queried = reversed.as_ref().unwrap_or(&self.name);
        let Resolution::Records(_, records) = resolution else {
            out.eprint(&format!("nslookup: can't resolve '{queried}'\n"));
            return 1;
        };

        out.print(&format!("Name:      {queried}\n"));
        let lines = records.iter().filter_map(|record| match &record.data {
            DnsData::Address(address) => Some(format!("{address} {}", record.name)),
            DnsData::Pointer(name) => Some(format!("{queried} {name}")),
            _ => None,
        });
        for (line, number) in lines.zip(1..) {
            out.print(&format!("Address {number}: {line}\n"));
        }
        0
    }

    /// Source of messages: BIND 9.18, `host.c`.
    fn print_host(&self, resolution: &Resolution, server: IpAddr, out: &mut Output) -> i32 {
        if let Some(lines) = no_server_message(resolution, server) {
            out.print(&lines);
            return 1;
        }

        let (records, why) = match resolution {
            Resolution::Records(_, records) => (records.as_slice(), None),
            Resolution::NotFound(aliases) => (aliases.as_slice(), Some("3(NXDOMAIN)")),
            _ => (&[][..], Some("2(SERVFAIL)")),
        };

        for DnsRecord { name, data } in records {
            let what = match data {
                DnsData::Alias(target) => format!("is an alias for {target}."),
                DnsData::Address(address) if address.is_ipv6() => {
                    format!("has IPv6 address {address}")
                }
                DnsData::Address(address) => format!("has address {address}"),
                DnsData::Pointer(target) => format!("domain name pointer {target}."),
                DnsData::Service(priority, weight, port, target) => {
                    format!("has SRV record {priority} {weight} {port} {target}.")
                }
            };
            out.print(&format!("{name} {what}\n"));
        }

        if let Some(why) = why {
            out.print(&format!("Host {} not found: {why}\n", self.name));
        }
        i32::from(why.is_some())
    }

    fn print_dig(
        &self,
        resolution: &Resolution,
        is_short: bool,
        record: RecordType,
        out: &mut Output,
    ) -> i32 {
        let records: &[DnsRecord] = match resolution {
            Resolution::Records(_, records) => records,
            Resolution::NotFound(records) => records,
            _ => &[],
        };
        let only_aliases = matches!(self.tool, Tool::Dig { only_aliases: true, .. });
        let records: Vec<_> = records
            .iter()
            .filter(|record| !only_aliases || matches!(record.data, DnsData::Alias(_)))
            .collect();

        if is_short {
            for record in records {
                out.print(&format!("{}\n", type_and_data(record).1));
            }
            return 0;
        }

        let answers: String = records.iter().copied().map(answer_line).collect();
        if matches!(self.tool, Tool::Dig { only_answers: true, .. }) {
            out.print(&answers);
            return 0;
        }

        let status = match resolution {
            Resolution::Records(..) => "NOERROR",
            Resolution::ServerFailure => "SERVFAIL",
            _ => "NXDOMAIN",
        };

        let kind = if only_aliases { "CNAME" } else { record.as_str() };
        out.print(&format!(
                ";; ->>HEADER<<- opcode: QUERY, status: {status}\n\n;; QUESTION SECTION:\n;{}.\tIN\t{kind}\n\n",
                self.name
            ),
        );
        if !records.is_empty() {
            out.print(";; ANSWER SECTION:\n");
            out.print(&answers);
        }
        0
    }
}

fn type_and_data(record: &DnsRecord) -> (&'static str, String) {
    match &record.data {
        DnsData::Address(address) => ("A", address.to_string()),
        DnsData::Alias(target) => ("CNAME", format!("{target}.")),
        DnsData::Pointer(target) => ("PTR", format!("{target}.")),
        DnsData::Service(priority, weight, port, target) => {
            ("SRV", format!("{priority} {weight} {port} {target}."))
        }
    }
}

/// What BIND's tools print when no server responds: one line per attempt. Source: `dighost.c`,
/// `recv_done`.
fn no_server_message(resolution: &Resolution, server: IpAddr) -> Option<String> {
    let why = match resolution {
        Resolution::TimedOut => "timed out",
        Resolution::Refused => "connection refused",
        _ => return None,
    };
    let line = format!(";; communications error to {server}#53: {why}\n");
    Some(format!("{};; no servers could be reached\n", line.repeat(3)))
}

/// busybox has had a resolver of its own since 1.29.
fn is_old_busybox(host: HostPid, kernel: &Kernel<'_>) -> bool {
    let container = kernel
        .sandbox
        .processes
        .get(&host)
        .and_then(|process| kernel.sandbox.containers.get(&process.container?));
    container.is_some_and(|container| {
        let version = container.image.spec.busybox_version.replace(
            "${tag}",
            version_of(container.image.reference.tag.as_deref().unwrap_or_default()),
        );
        version
            .split('.')
            .nth(1)
            .and_then(|minor| minor.parse::<u32>().ok())
            .is_some_and(|minor| minor < 29)
    })
}

fn answer_line(record: &DnsRecord) -> String {
    let (kind, data) = type_and_data(record);
    format!("{}. 5 IN\t{kind}\t{data}\n", record.name)
}
