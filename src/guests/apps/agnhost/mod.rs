//! `agnhost`, the program of Kubernetes' end-to-end tests. Models `test/images/agnhost`.
//!
//! **Not modelled.** SCTP, and the subcommands in [`NOT_MODELLED`].

mod api_clients;
mod connect;
mod conversion;
mod es256;
mod guestbook;
mod logs_generator;
mod mounttest;
mod netexec;
mod port_forward_tester;
mod servers;
mod webhook;

use podlab_engine::SimDuration;
use podlab_guest_common::connection::Received;
use podlab_guest_common::server::{LATENCY, Started, fail, finished, not_modelled};
use podlab_machine::cri::{Certificate, HttpResponse};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{GuestContext, Reply};
use podlab_machine::kernel::process::ExitStatus;
use podlab_pflag::{ErrorKind, FlagSet, Parser};

const NOT_MODELLED: [&str; 10] = [
    "audit-proxy",
    "fake-gitserver",
    "fake-registry-server",
    "mtlsclient",
    "mtlsserver",
    "net",
    "no-snat-test",
    "no-snat-test-proxy",
    "resource-consumer-controller",
    "tcp-reset",
];
/// How long the subcommands wait for another server. Source: their `createHTTPClient`.
const CLIENT_TIMEOUT: SimDuration = SimDuration::from_secs(5);

pub fn start(ctx: &mut GuestContext<'_, '_>) -> Started {
    let argv = ctx.argv();
    let dns = &ctx.kernel.sandbox.config.dns;

    // Servers and clients become guests. The other subcommands print one thing and exit.
    let output = match argv.get(1).map_or("", String::as_str) {
        "connect" => return connect::start(&flags(ctx)?, ctx),
        "crd-conversion-webhook" => return Ok(Box::new(conversion::ConversionWebhook)),
        "guestbook" => return guestbook::Guestbook::start(&flags(ctx)?, ctx),
        "inclusterclient" => return api_clients::start_in_cluster_client(&flags(ctx)?, ctx),
        "logs-generator" => return logs_generator::start(&flags(ctx)?, ctx),
        "mounttest" => return mounttest::start(&flags(ctx)?, ctx),
        "netexec" => return netexec::start(&flags(ctx)?, ctx),
        "nettest" => return Ok(Box::new(servers::Nettest::default())),
        "port-forward-tester" => return port_forward_tester::start(ctx),
        "porter" => return servers::start_porter(&flags(ctx)?, ctx),
        "serve-hostname" => return servers::start_serve_hostname(&flags(ctx)?, ctx),
        "test-service-account-issuer-discovery" => {
            return api_clients::start_issuer_discovery(&flags(ctx)?, ctx);
        }
        "webhook" => return Ok(Box::new(webhook::Webhook::new(&flags(ctx)?))),
        "entrypoint-tester" => format!("[{}]", argv.join(" ")),
        "dns-suffix" => dns.searches.join(","),
        "dns-server-list" => {
            dns.nameservers.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
        }
        "etc-hosts" => {
            let hosts = ctx
                .read("/etc/hosts")
                .map_err(|error| fail(&open_error("/etc/hosts", error), ctx))?;
            String::from_utf8_lossy(&hosts).into_owned()
        }
        name if NOT_MODELLED.contains(&name) => {
            return Err(not_modelled(&format!("`agnhost {name}` is not modelled."), ctx));
        }
        name => {
            let message = format!(
                "Error: unknown command \"{name}\" for \"app\"\nRun 'app --help' for usage."
            );
            return Err(fail(&message, ctx));
        }
    };

    ctx.println(&output);
    finished(0)
}

/// The flags of the subcommand. podlab knows only some of them, and skips the others.
fn flags<F: FlagSet>(ctx: &mut GuestContext<'_, '_>) -> Result<F, ExitStatus> {
    match Parser::new(&F::specs()).with_underscores().skipping_unknown().parse(&ctx.argv()[2..]) {
        Ok(parsed) => Ok(F::from_parsed(&parsed)),
        Err(error) if error.kind == ErrorKind::Help => {
            Err(not_modelled("agnhost's help is not modelled.", ctx))
        }
        Err(error) => Err(fail(&format!("Error: {error}"), ctx)),
    }
}

/// Fails as Go's `net` does for a number that is no port.
fn port(number: i64, ctx: &mut GuestContext<'_, '_>) -> Result<u16, ExitStatus> {
    number.try_into().map_err(|_| fail(&format!("address {number}: invalid port"), ctx))
}

/// Go's `*os.PathError`.
fn open_error(path: &str, error: Errno) -> String {
    format!("open {path}: {}", error.go_message())
}

/// Go's `*net.OpError`.
fn dial_error(server: &str, port: u16, failure: &Received) -> String {
    match failure {
        Received::UnknownHost => format!("dial tcp: lookup {server}: no such host"),
        Received::TimedOut => format!("dial tcp {server}:{port}: i/o timeout"),
        _ => format!("dial tcp {server}:{port}: connect: {}", failure.go_message()),
    }
}

fn json_reply(value: &serde_json::Value) -> Reply {
    let response = HttpResponse::text(200, value.to_string());
    Some((response.with_header("Content-Type", "application/json"), LATENCY))
}

/// Makes a port speak TLS if the file holds a certificate.
fn load_certificate(port: u16, file: &str, ctx: &mut GuestContext<'_, '_>) {
    let Ok(pem) = ctx.read(file) else { return };
    if let Some(certificate) = Certificate::parse_chain(&pem).into_iter().next() {
        ctx.kernel.sandbox.certificates.insert(port, certificate.into());
    }
}
