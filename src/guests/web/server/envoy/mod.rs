//! Envoy's static configuration: the admin port, listeners and clusters.

mod route;

use std::net::IpAddr;

use podlab_engine::SimDuration;
use podlab_guest_common::connection::Received;
use podlab_guest_common::server::Started;
use podlab_machine::cri::{Certificate, HttpResponse};
use podlab_machine::flags::Flags;
use podlab_machine::guest::GuestContext;
use podlab_machine::image::spec::parse_duration;
use podlab_machine::signal::Signal;
use serde_json::Value as Json;

use super::Dialect;
use super::lines::is_among;
use super::settings::{
    ALWAYS, Action, Check, Condition, Member, Pool, Rule, Settings, Site, Text, Value,
};
use crate::addresses::is_loopback;

/// The default `timeout` of a route.
const TIMEOUT: SimDuration = SimDuration::from_secs(15);

#[derive(Debug)]
struct Envoy;

pub fn start() -> Started {
    super::start(&Envoy)
}

fn config_path<'a>(flags: &Flags<'a>) -> &'a str {
    flags.first(&["-c", "--config-path"]).unwrap_or("")
}

fn read_bootstrap(flags: &Flags<'_>, ctx: &mut GuestContext<'_, '_>) -> Result<Settings, String> {
    let file = config_path(flags);
    let text = if file.is_empty() {
        let missing = "At least one of --config-path or --config-yaml or Options::configProto() should be non-empty";
        flags.first(&["--config-yaml"]).ok_or(missing)?.to_owned()
    } else {
        ctx.read_text(file).map_err(|_| format!("Invalid path: {file}"))?
    };

    let documents = podlab_model::yaml::read(file, &text).map_err(|error| error.to_string())?;
    match documents.first() {
        Some(document) if document.value.is_object() => {
            let mut settings = parse(&document.value)?;
            read_certificates(&document.value, &mut settings, ctx)?;
            Ok(settings)
        }
        _ => Err("Unable to convert YAML as JSON".into()),
    }
}

/// A listener speaks TLS with the first certificate of its first chain, if that is in a file.
fn read_certificates(
    bootstrap: &Json,
    settings: &mut Settings,
    ctx: &mut GuestContext<'_, '_>,
) -> Result<(), String> {
    for listener in list(&bootstrap["static_resources"]["listeners"]) {
        let Some(socket) = first_chain(listener).and_then(|chain| chain.get("transport_socket"))
        else {
            continue;
        };
        let context = &socket["typed_config"]["common_tls_context"];
        let pair = list(&context["tls_certificates"]).first().unwrap_or(&Json::Null);
        let [Some(file), Some(key)] =
            ["certificate_chain", "private_key"].map(|it| pair[it]["filename"].as_str())
        else {
            settings.leave_out("transport_socket");
            continue;
        };
        note_other_fields(context, "tls_certificates", settings);

        let pem = ctx.read(file).map_err(|_| format!("Invalid path: {file}"))?;
        ctx.read(key).map_err(|_| format!("Invalid path: {key}"))?;
        let certificate = Certificate::parse_chain(&pem).into_iter().next();
        let certificate =
            certificate.ok_or_else(|| format!("Failed to load certificate chain from {file}"))?;
        settings.certificates.insert(socket_address(listener)?.1, certificate);
    }
    Ok(())
}

/// Only this one is used: `filter_chain_match` is not modelled.
fn first_chain(listener: &Json) -> Option<&Json> {
    list(&listener["filter_chains"]).first().or(listener.get("default_filter_chain"))
}

impl Dialect for Envoy {
    fn read(&self, flags: &Flags<'_>, ctx: &mut GuestContext<'_, '_>) -> Result<Settings, String> {
        let file = config_path(flags);
        read_bootstrap(flags, ctx).map_err(|text| {
            format!("[critical][main] error initializing configuration '{file}': {text}\n[info][main] exiting")
        })
    }

    fn check_message(&self, flags: &Flags<'_>) -> Option<String> {
        let is_check = flags.first(&["--mode"]) == Some("validate");
        is_check.then(|| format!("configuration '{}' OK", config_path(flags)))
    }

    fn ready_message(&self) -> &'static str {
        "[info] all dependencies initialized. starting workers"
    }

    fn bind_error(&self, port: u16) -> String {
        format!("[critical][main] cannot bind '0.0.0.0:{port}': Address already in use")
    }

    fn error_page(&self, status: u16) -> HttpResponse {
        HttpResponse::text(status, "")
    }

    fn proxy_error(&self, failure: Option<&Received>) -> HttpResponse {
        let reason = match failure {
            None | Some(Received::UnknownHost) => {
                return HttpResponse::text(503, "no healthy upstream");
            }
            Some(Received::TimedOut) => return HttpResponse::text(504, "upstream request timeout"),
            Some(Received::Closed) => "connection termination",
            Some(_) => "remote connection failure",
        };
        HttpResponse::text(
            503,
            format!(
                "upstream connect error or disconnect/reset before headers. reset reason: {reason}"
            ),
        )
    }

    fn reloads_on(&self, _: Signal) -> bool {
        false
    }
}

/// Envoy takes a single value for a list of one.
fn list(value: &Json) -> &[Json] {
    match value {
        Json::Array(items) => items,
        Json::Null => &[],
        one => std::slice::from_ref(one),
    }
}

/// An absent field is the empty string, as in protobuf.
fn string(value: &Json) -> &str {
    value.as_str().unwrap_or_default()
}

/// Protobuf's JSON takes a number in quotes as well.
fn number<T: TryFrom<u64>>(value: &Json) -> Option<T> {
    value.as_u64().or_else(|| string(value).parse().ok())?.try_into().ok()
}

/// podlab does not have Envoy's schema, so a field that it does not know is reported, not refused.
fn note_other_fields(object: &Json, known: &str, settings: &mut Settings) {
    for (name, _) in object.as_object().into_iter().flatten() {
        if !is_among(name, known) {
            settings.leave_out(name);
        }
    }
}

fn socket_address(owner: &Json) -> Result<(&str, u16), String> {
    let address = &owner["address"]["socket_address"];
    let port = number(&address["port_value"]).ok_or(
        "Proto constraint validation failed (field: \"port_specifier\", reason: is required)",
    )?;
    Ok((string(&address["address"]), port))
}

fn site(owner: &Json, is_tcp: bool, action: Action) -> Result<Site, String> {
    let (address, port) = socket_address(owner)?;
    address.parse::<IpAddr>().map_err(|_| format!("malformed IP address: {address}"))?;
    Ok(Site { port, is_loopback: is_loopback(address), is_tcp, rule: Rule::new(ALWAYS, action) })
}

fn parse(bootstrap: &Json) -> Result<Settings, String> {
    let mut settings = Settings::default();
    let resources = &bootstrap["static_resources"];
    note_other_fields(
        bootstrap,
        "admin node static_resources layered_runtime overload_manager",
        &mut settings,
    );
    note_other_fields(resources, "listeners clusters", &mut settings);

    for (index, cluster) in list(&resources["clusters"]).iter().enumerate() {
        // `hosts` belongs to the API v2, and is still common in old examples.
        if !cluster["hosts"].is_null() {
            let reason = format!(
                "INVALID_ARGUMENT:(static_resources.clusters[{index}]) hosts: Cannot find field."
            );
            return Err(format!(
                "Protobuf message (type envoy.config.bootstrap.v3.Bootstrap reason {reason}) has unknown fields"
            ));
        }
        note_other_fields(
            cluster,
            "name type connect_timeout lb_policy load_assignment health_checks dns_lookup_family",
            &mut settings,
        );
        settings.pools.insert(string(&cluster["name"]).to_owned(), pool(cluster)?);
    }

    // The listeners come after the clusters, because their routes are checked against those.
    for listener in list(&resources["listeners"]) {
        let site = read_listener(listener, &mut settings)?;
        settings.sites.push(site);
    }

    if !bootstrap["admin"]["address"].is_null() {
        let action = admin(&mut settings);
        settings.sites.push(site(&bootstrap["admin"], false, action)?);
    }
    Ok(settings)
}

fn pool(cluster: &Json) -> Result<Pool, String> {
    let check = list(&cluster["health_checks"]).first().map(|check| Check {
        path: check["http_health_check"]["path"].as_str().map(str::to_owned),
        interval: parse_duration(string(&check["interval"])).unwrap_or(TIMEOUT),
        fall: number(&check["unhealthy_threshold"]).unwrap_or(1),
        rise: number(&check["healthy_threshold"]).unwrap_or(1),
    });
    // `STATIC` is the default type, and takes only addresses, not names.
    let is_static = ["", "STATIC", "static"].contains(&string(&cluster["type"]))
        && cluster["cluster_type"].is_null();

    let mut members = Vec::new();
    for group in list(&cluster["load_assignment"]["endpoints"]) {
        for entry in list(&group["lb_endpoints"]) {
            let (host, port) = socket_address(&entry["endpoint"])?;
            if is_static && host.parse::<IpAddr>().is_err() {
                return Err(format!(
                    "malformed IP address: {host}. Consider setting resolver_name or setting cluster type to 'STRICT_DNS' or 'LOGICAL_DNS'"
                ));
            }

            let weight = number(&entry["load_balancing_weight"]).unwrap_or(1);
            // Endpoints of a lower priority get requests only while all of priority 0 are down.
            let is_backup = number(&group["priority"]) > Some(0u32);
            members.push(Member {
                weight,
                is_backup,
                check: check.clone(),
                ..Member::new(host, port)
            });
        }
    }
    Ok(Pool { members, timeout: TIMEOUT })
}

fn read_listener(listener: &Json, settings: &mut Settings) -> Result<Site, String> {
    let (address, port) = socket_address(listener)?;
    let chain = first_chain(listener).ok_or_else(|| {
        format!("error adding listener '{address}:{port}': no filter chains specified")
    })?;
    note_other_fields(chain, "name filters transport_socket", settings);

    // The last filter of a chain is the one that handles the connection.
    let config =
        list(&chain["filters"]).last().map_or(&Json::Null, |filter| &filter["typed_config"]);
    note_other_fields(
        config,
        "@type stat_prefix codec_type access_log route_config http_filters cluster weighted_clusters",
        settings,
    );
    // Any other filter is taken for `tcp_proxy`.
    if !string(&config["@type"]).ends_with("HttpConnectionManager") {
        return site(listener, true, Action::Proxy(route::clusters(config)));
    }

    settings.logs_requests |= !config["access_log"].is_null();
    for filter in list(&config["http_filters"]) {
        let name = string(&filter["name"]);
        if !name.ends_with("router") {
            settings.leave_out(name);
        }
    }
    site(listener, false, route::read(&config["route_config"], settings)?)
}

fn page(status: u16, text: &str) -> Action {
    Action::Respond(status, Text::literal(text))
}

/// The pages that change something take only a POST.
fn posted(action: Action, settings: &mut Settings) -> Action {
    let is_post = settings.glob(Value::Method, "POST");
    Action::First(vec![Rule::new(is_post, action), Rule::new(ALWAYS, Action::Error(405))])
}

fn admin(settings: &mut Settings) -> Action {
    let ready = vec![
        Rule::new(Condition::Draining, page(503, "DRAINING\n")),
        Rule::new(ALWAYS, page(200, "LIVE\n")),
    ];
    let pages = [
        ("/ready", Action::First(ready)),
        ("/healthcheck/fail", posted(Action::SetDraining(true), settings)),
        ("/healthcheck/ok", posted(Action::SetDraining(false), settings)),
        ("/server_info", page(200, "{\"state\":\"LIVE\"}\n")),
        ("/drain_listeners", posted(page(200, "OK\n"), settings)),
        ("/quitquitquit", posted(Action::Exit, settings)),
        (
            "*",
            page(
                404,
                "podlab models only /ready, /healthcheck/fail, /healthcheck/ok, /server_info and /quitquitquit\n",
            ),
        ),
    ];
    Action::First(
        pages.map(|(path, action)| Rule::new(settings.glob(Value::Path, path), action)).into(),
    )
}
