//! A request to `localhost` that fails for want of a forwarded port, and a port that is taken.

use podlab_model::{Meta, Pod};

use super::Remark;
use super::call::Call;
use super::ended::Ended;
use super::finding::Finding;

/// No more Pods are tried.
const PODS_MAX: usize = 3;
/// The exit code of curl if nothing listens.
const COULD_NOT_CONNECT: u8 = 7;
/// No more local ports are tried.
const PORTS_MAX: u16 = 3;

pub(super) fn examine(ended: &Ended<'_>) -> Vec<Remark> {
    let Some(call) = ended.calls().next() else { return not_forwarded(ended) };
    Vec::from_iter(match call.verb.as_str() {
        "port-forward" => taken_port(ended, &call),
        "exec" => missing_curl(ended, &call),
        _ => None,
    })
}

/// Whether the line forwards this local port to a program that answers.
fn forwards(ended: &Ended<'_>, line: &str, port: u16) -> bool {
    ended.works(&format!("{line}\nsleep 1; curl -s -m 1 localhost:{port} >/dev/null"))
}

/// Suggests the next local port with which the same command works.
fn taken_port(ended: &Ended<'_>, call: &Call) -> Option<Remark> {
    let (index, ports) = call.operand(1)?;
    let (local, remote) = ports.split_once(':').unwrap_or((ports, ports));
    let local: u16 = local.parse().ok()?;
    if !ended.works(&format!("curl -s -m 1 localhost:{local} >/dev/null")) {
        return None;
    }

    let remark = Remark::new(Finding::PortTaken { port: local.to_string() });
    for other in (1..=PORTS_MAX).filter_map(|step| local.checked_add(step)) {
        let line = call.line.replacing(index, &format!("{other}:{remote}"));
        let line = format!("{} &", line.trim_end().trim_end_matches('&').trim_end());
        let is_free = !ended.works(&format!("curl -s -m 1 localhost:{other} >/dev/null"));
        if is_free && forwards(ended, &line, other) {
            return Some(remark.with_commands(&line));
        }
    }
    Some(remark)
}

/// `kubectl exec POD -- curl localhost:PORT` in an image without curl.
fn missing_curl(ended: &Ended<'_>, call: &Call) -> Option<Remark> {
    let port = local_port(&call.line.words.get(call.end + 1..)?.join(" "))?;
    let (_, target) = call.operand(0)?;
    let namespace = call.namespace().map_or_else(String::new, |it| format!(" -n {}", it.text));
    if ended.works(&format!("kubectl exec {target}{namespace} -- curl --version")) {
        return None;
    }

    let forward = format!("kubectl port-forward {target}{namespace} {port} >/dev/null &");
    let is_free = !ended.works(&format!("curl -s -m 1 localhost:{port} >/dev/null"));
    (is_free && forwards(ended, &forward, port)).then(|| {
        Remark::new(Finding::NoCurl {}).with_commands(&format!("{forward}\ncurl localhost:{port}"))
    })
}

fn not_forwarded(ended: &Ended<'_>) -> Vec<Remark> {
    let is_refused = ended.command.ending.and_then(|end| end.status) == Some(COULD_NOT_CONNECT);
    let Some(port) = local_port(&ended.command.line).filter(|_| is_refused) else {
        return Vec::new();
    };

    let pods = ended.cluster.all::<Pod>();
    let is_near = |pod: &&Pod| pod.metadata.namespace() == ended.cluster.namespace();
    let running = pods.iter().map(|pod| &**pod).filter(is_near).filter(|pod| pod.is_ready());
    let mut commands = running
        .take(PODS_MAX)
        .map(|pod| format!("kubectl port-forward {} {port} >/dev/null &", pod.metadata.name()));

    let remark = Remark::new(Finding::NotForwarded { port: port.to_string() });
    vec![match commands.find(|line| forwards(ended, line, port)) {
        Some(command) => remark.with_commands(&command),
        None => remark,
    }]
}

fn local_port(line: &str) -> Option<u16> {
    let arguments = line.trim_start().strip_prefix("curl ")?;
    let (_, rest) = arguments.split_once("localhost:").or(arguments.split_once("127.0.0.1:"))?;
    rest.split(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok()
}
