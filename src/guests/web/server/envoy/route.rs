//! Envoy's `route_config`: virtual hosts and their routes.

use std::cmp::Reverse;

use podlab_engine::{SimDuration, Sort};
use podlab_machine::image::spec::parse_duration;
use serde_json::Value as Json;

use super::super::settings::{Action, Condition, Pool, Rule, Settings, Text, Value};
use super::{list, note_other_fields, number, string};

/// Stands for `timeout: 0s`, which means none.
const LONG_TIMEOUT: SimDuration = SimDuration::from_secs(3_600);

pub(super) fn read(config: &Json, settings: &mut Settings) -> Result<Action, String> {
    let mut hosts = Vec::new();
    for host in list(&config["virtual_hosts"]) {
        note_other_fields(
            host,
            "name domains routes request_headers_to_add response_headers_to_add",
            settings,
        );

        let mut routes = Vec::new();
        for route in list(&host["routes"]) {
            let when = condition(&route["match"], settings)?;
            routes.push(Rule::new(when, Action::all([headers(route), action(route, settings)?])));
        }
        let action = Action::all([headers(host), Action::First(routes)]);
        hosts.extend(list(&host["domains"]).iter().map(|domain| (string(domain), action.clone())));
    }

    // An exact domain wins over a wildcard, and a longer wildcard over a shorter one.
    hosts.stable_sort_by_key(|(domain, _)| (domain.contains('*'), Reverse(domain.len())));
    let rules = hosts.into_iter().map(|(domain, action)| {
        Rule::new(settings.glob(Value::Host, domain.split(':').next().unwrap_or(domain)), action)
    });
    Ok(Action::all([headers(config), Action::First(rules.collect()), Action::Error(404)]))
}

fn text(value: &Json) -> Text {
    Text::parse(string(value), ("%", '%'), Some('\\'), |name| match name {
        "HOSTNAME" => Some(Value::Hostname),
        "DOWNSTREAM_REMOTE_ADDRESS_WITHOUT_PORT" => Some(Value::Client),
        _ => Some(header(name.strip_circumfix("REQ(", ')')?)),
    })
}

fn header(name: &str) -> Value {
    match name {
        ":method" => Value::Method,
        ":path" => Value::Target,
        ":authority" => Value::Host,
        _ => Value::Header(name.to_owned()),
    }
}

fn headers(owner: &Json) -> Action {
    Action::all([
        added(&owner["request_headers_to_add"], Action::RequestHeader),
        added(&owner["response_headers_to_add"], Action::ResponseHeader),
    ])
}

fn added(entries: &Json, action: fn(String, Text) -> Action) -> Action {
    let headers = list(entries).iter().map(|entry| &entry["header"]);
    Action::all(
        headers.map(|header| action(string(&header["key"]).to_owned(), text(&header["value"]))),
    )
}

/// A matcher of a path or header as a regular expression. The first group is what follows a prefix.
fn pattern(matcher: &Json) -> Option<String> {
    matcher.as_object()?.iter().find_map(|(field, value)| {
        let plain = regex::escape(string(value));
        Some(match field.trim_end_matches("_match") {
            "path" | "exact" => format!("^{plain}$"),
            "prefix" => format!("^{plain}(.*)"),
            "path_separated_prefix" => format!("^{plain}(/.*)?$"),
            "suffix" => format!("{plain}$"),
            "contains" => plain,
            "safe_regex" => format!("^(?:{})$", string(&value["regex"])),
            "string" => pattern(value)?,
            _ => return None,
        })
    })
}

fn condition(matcher: &Json, settings: &mut Settings) -> Result<Condition, String> {
    note_other_fields(matcher, "path prefix path_separated_prefix safe_regex headers", settings);
    let path = pattern(matcher).ok_or(
        "Proto constraint validation failed (field: \"path_specifier\", reason: is required)",
    )?;

    let mut all = Vec::new();
    for by_header in list(&matcher["headers"]) {
        // Without a pattern the header only has to be there.
        let pattern = pattern(by_header).unwrap_or_else(|| ".".to_owned());
        let condition = settings.regex(header(string(&by_header["name"])), &pattern);
        all.push(condition.negated_if(by_header["invert_match"] == true));
    }

    // The path comes last, so that its group is the one that `prefix_rewrite` sees.
    all.push(settings.regex(Value::Path, &path));
    Ok(Condition::All(all))
}

pub(super) fn clusters(target: &Json) -> Vec<(String, u32)> {
    let mut clusters = Vec::new();
    for cluster in list(&target["weighted_clusters"]["clusters"]) {
        let weight = number(&cluster["weight"]).unwrap_or(0);
        clusters.push((string(&cluster["name"]).to_owned(), weight));
    }
    clusters.extend(target["cluster"].as_str().map(|name| (name.to_owned(), 1)));
    clusters
}

fn literal_or(field: &Json, otherwise: Value) -> Value {
    field.as_str().map_or(otherwise, |text| Value::Literal(text.to_owned()))
}

fn action(route: &Json, settings: &mut Settings) -> Result<Action, String> {
    if let Some(direct) = route.get("direct_response") {
        return Ok(Action::Respond(
            number(&direct["status"]).unwrap_or(200),
            Text::literal(string(&direct["body"]["inline_string"])),
        ));
    }

    if let Some(redirect) = route.get("redirect") {
        note_other_fields(redirect, "https_redirect host_redirect path_redirect", settings);
        let scheme = if redirect["https_redirect"] == true { "https://" } else { "http://" };
        let location = vec![
            Value::Literal(scheme.into()),
            literal_or(&redirect["host_redirect"], header("host")),
            literal_or(&redirect["path_redirect"], Value::Target),
        ];
        return Ok(Action::Redirect(301, Text(location)));
    }

    let target = route
        .get("route")
        .ok_or("Proto constraint validation failed (field: \"action\", reason: is required)")?;
    note_other_fields(
        target,
        "cluster weighted_clusters prefix_rewrite host_rewrite_literal timeout",
        settings,
    );

    let mut pools = clusters(target);
    for (name, _) in &mut pools {
        let kind = if target["cluster"].is_null() { "weighted cluster" } else { "cluster" };
        let pool =
            settings.pools.get(name).ok_or_else(|| format!("route: unknown {kind} '{name}'"))?;

        // Here a timeout belongs to a pool, so a route with its own gets a copy of the pool.
        if let Some(timeout) = parse_duration(string(&target["timeout"])) {
            let own = Pool {
                timeout: if timeout == SimDuration::ZERO { LONG_TIMEOUT } else { timeout },
                ..pool.clone()
            };
            *name += &format!(" ({timeout})");
            settings.pools.insert(name.clone(), own);
        }
    }

    let prefix =
        target["prefix_rewrite"].as_str().map(|prefix| Action::Rewrite(Text::before_rest(prefix)));
    let host = target["host_rewrite_literal"]
        .as_str()
        .map(|host| Action::RequestHeader("Host".into(), Text::literal(host)));
    Ok(Action::all(prefix.into_iter().chain(host).chain([Action::Proxy(pools)])))
}
