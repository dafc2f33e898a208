//! How `nslookup`, `dig` and `host` print the answer of a DNS server.

use std::net::IpAddr;

use podlab_guest_common::resolve::Resolution;
use podlab_machine::cri::{DnsData, DnsRecord, RecordType};
use podlab_machine::guest::Output;
use podlab_machine::image::executable::Flavour;

use super::{NetTool, Tool};

impl NetTool {
    /// Returns the exit code.
    pub(super) fn print_records(&self, resolution: &Resolution, out: &mut Output) -> i32 {
        match &self.tool {
            Tool::Nslookup(flavour, server) => {
                self.print_nslookup(resolution, *flavour, *server, out)
            }
            Tool::LibcNslookup(server, name) => {
                self.print_libc_nslookup(resolution, *server, name, out)
            }
            Tool::Host(server) => self.print_host(resolution, *server, out),
            Tool::Dig { is_short, record, server, .. } => {
                // For dig, only silence is a failure: a name that does not exist is an answer.
                if let Some(lines) = no_server_message(resolution, *server) {
                    out.print(&lines);
                    return 9;
                }
                self.print_dig(resolution, *is_short, *record, out)
            }
            Tool::Wget(_) | Tool::Curl(_) | Tool::Conntrack(_) => 1,
        }
    }

    fn print_nslookup(
        &self,
        resolution: &Resolution,
        flavour: Flavour,
        server: IpAddr,
        out: &mut Output,
    ) -> i32 {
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
                            // The records after an alias belong to its target.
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
                let (_, data) = type_and_data(record);
                out.print(&format!("{data}\n"));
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
        out.print(&format!(";; ->>HEADER<<- opcode: QUERY, status: {status}\n\n"));
        out.print(&format!(";; QUESTION SECTION:\n;{}.\tIN\t{kind}\n\n", self.name));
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

fn answer_line(record: &DnsRecord) -> String {
    let (kind, data) = type_and_data(record);
    format!("{}. 5 IN\t{kind}\t{data}\n", record.name)
}
