//! Why a probe never passes: its port, its path, its command or its timeout.

use podlab_cluster::trace::Source;
use podlab_engine::SimDuration;
use podlab_kubelet::probe::control_plane::{self, Reply};
use podlab_machine::kernel::{Container as Instance, Sandbox};
use podlab_model::ObjectKey;
use podlab_model::core::{HTTPGetAction, Probe};
use podlab_model::metav1::IntOrString;
use podlab_model::suggest::closest;
use serde_json::json;

use super::attempt::{Answer, Check};
use super::rehearsal::{Rehearsal, Stage};
use super::site::{is_component, last_words, one_line};
use super::{command, complaint, files, metrics_server, references, variation};
use crate::diagnosis::Health;
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::subject::Subject;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum FailureFinding {
        "probe-wrong-port" => WrongPort {
            probe: String,
            port: u16,
            program: String,
            ports: Vec<String>,
        },
        "probe-no-listener" => NoListener { probe: String, port: u16, container: String },
        "probe-loopback" => Loopback { probe: String, port: u16, program: String },
        "probe-port-name" => PortName { probe: String, name: String, container: String },
        "probe-status" => Status { probe: String, path: String, program: String, status: u16 },
        "probe-plain-text" => PlainText { probe: String, port: u16, program: String },
        "probe-no-tls" => NoTls { probe: String, port: u16, program: String },
        "probe-with-http" => UseHttp {},
        "probe-grpc" => Grpc { probe: String, program: String },
        "probe-timeout" => Timeout { probe: String, took: SimDuration, timeout: SimDuration },
        "probe-no-answer" => NoAnswer { probe: String, container: String },
        "probe-no-command" => NoCommand { probe: String, command: String, image: String },
        "probe-command-fails" => CommandFails { probe: String, command: String, code: i32 },
        "probe-output" => Output { output: String },
        "probe-old-variable" => OldVariable {
            probe: String,
            container: String,
            variable: String,
            object: ObjectKey,
        },
        "ask-port" => AskPort { port: u16 },
        "ask-path" => AskPath { path: String },
        "raise-timeout" => RaiseTimeout { timeout: SimDuration },
        "listen-everywhere" => ListenEverywhere {},
        "probe-other-command" => OtherCommand {},
        "await-liveness-kill" => AwaitKill {},
        "add-liveness-probe" => AddLiveness {},
        "restart-for-variable" => Restart {},
    }
}

/// Paths that are tried if a server does not have the one that a probe asks for.
const USUAL_PATHS: [&str; 6] = ["/healthz", "/health", "/readyz", "/ready", "/livez", "/"];
/// A component that works has read the API much sooner.
const SYNC_MAX: SimDuration = SimDuration::from_secs(30);

/// `rehearsal` is where the probe got that answer.
pub(super) fn explain(
    check: Check<'_>,
    instance: &Instance,
    rehearsal: &Rehearsal,
    answer: Answer,
) -> Verdict {
    let probe = check.name();
    match answer {
        Answer::UnknownPort(name) => unknown_port(check, rehearsal, name),
        Answer::Refused(port) => refused(check, instance, rehearsal, port),
        Answer::Status(status) => bad_status(check, instance, rehearsal, status),
        Answer::NoTls(port) => {
            let field = check.field("/httpGet/scheme");
            let remedy = Remedy::set(
                FailureFinding::UseHttp {},
                check.member.cluster(),
                &field,
                json!("HTTP"),
            );
            let finding = FailureFinding::NoTls { probe, port, program: server(check, rehearsal) };
            Verdict::unwell(finding).at_field(field).remedy(remedy)
        }
        Answer::Late(took) => late(check, took),
        Answer::NoCommand => no_command(check, instance),
        Answer::Failed { code, output } => {
            let note = (!output.is_empty()).then_some(FailureFinding::Output { output });
            let command = one_line(&check.command().join(" "));
            let fails = Verdict::unwell(FailureFinding::CommandFails { probe, command, code });
            let errors = complaint::last_errors(instance);
            let verdict = changed_variable(check, instance).unwrap_or_else(|| {
                match complaint::stated(check.member, instance, &errors) {
                    Some(cause) => fails.followed_by(check.member.site.key(), cause),
                    None => fails.at_field(check.field("/exec/command")),
                }
            });
            verdict.note_if(note)
        }
        Answer::Silence | Answer::Unknown | Answer::Passed => {
            let finding = FailureFinding::NoAnswer { probe, container: check.member.name() };
            let remedy = match check.member.spec.liveness_probe {
                Some(_) => Remedy::wait(FailureFinding::AwaitKill {}),
                None => Remedy::advice(FailureFinding::AddLiveness {}),
            };
            Verdict::unwell(finding).at_field(check.member.program_field()).remedy(remedy)
        }
    }
}

/// The ports that can be reached from outside the Pod, those of the container itself first.
fn open_ports(rehearsal: &Rehearsal) -> Vec<u16> {
    let home = rehearsal.home();
    let open = home.listeners.keys().copied().filter(|port| home.listens_externally(*port));
    let (own, others): (Vec<u16>, Vec<u16>) = open.partition(|port| {
        let process = home.listeners.get(port).and_then(|pid| home.processes.get(pid));
        process.is_some_and(|process| process.container == Some(rehearsal.container))
    });
    if own.is_empty() { others } else { own }
}

/// The name of the program that listens on a port.
fn listener(home: &Sandbox, port: u16) -> Option<String> {
    Some(home.processes.get(home.listeners.get(&port)?)?.name().to_owned())
}

/// The name of the program that the probe reaches.
fn server(check: Check<'_>, rehearsal: &Rehearsal) -> String {
    let port = check.port_number();
    port.and_then(|port| listener(rehearsal.home(), port)).unwrap_or_else(|| check.member.name())
}

fn ask_port(check: Check<'_>, port: u16) -> Remedy {
    let field = check.field("").child(check.action()).child("port");
    Remedy::set(FailureFinding::AskPort { port }, check.member.cluster(), &field, json!(port))
}

fn unknown_port(check: Check<'_>, rehearsal: &Rehearsal, name: String) -> Verdict {
    let container = check.member.name();
    let verdict =
        Verdict::unwell(FailureFinding::PortName { probe: check.name(), name, container })
            .certain()
            .at_field(check.field("").child(check.action()).child("port"));
    match open_ports(rehearsal).first() {
        Some(port) => verdict.remedy(ask_port(check, *port)),
        None => verdict,
    }
}

fn refused(check: Check<'_>, instance: &Instance, rehearsal: &Rehearsal, port: u16) -> Verdict {
    let member = check.member;
    let probe = check.name();
    if let Some(program) = listener(rehearsal.home(), port) {
        let verdict = Verdict::unwell(FailureFinding::Loopback { probe, port, program });
        return match references::variable_with(member, instance, &["127.0.0.1", "localhost"]) {
            Some(variable) => {
                let advice = FailureFinding::ListenEverywhere {};
                let remedy = variable.set(advice, member, "0.0.0.0");
                verdict.at_field(variable.field).remedy(remedy)
            }
            None => verdict
                .at_field(member.program_field())
                .remedy(Remedy::advice(FailureFinding::ListenEverywhere {})),
        };
    }

    // A component of the control plane does not listen in a rehearsal.
    let site = member.site;
    let open =
        match control_plane::reply(check.probe, member.spec, site.pod, site.node.config.address) {
            Some(Reply::Status(status)) => return component_status(check, port, status),
            Some(Reply::OtherPort(own)) => vec![own],
            Some(Reply::Healthy) | None => open_ports(rehearsal),
        };

    let field = check.field("").child(check.action()).child("port");
    let Some(first) = open.first().copied() else {
        let finding = FailureFinding::NoListener { probe, port, container: member.name() };
        let verdict = Verdict::unwell(finding).note_if(last_words(instance));
        if let Some(cause) =
            files::oddity(member, instance).or_else(|| curing_variation(check, instance))
        {
            return verdict.followed_by(site.key(), cause);
        }
        return verdict.at_field(if member.spec.command.is_some() {
            member.program_field()
        } else {
            field
        });
    };

    let program = listener(rehearsal.home(), first).unwrap_or_else(|| member.name());
    let ports = open.iter().map(u16::to_string).collect();
    let verdict = Verdict::unwell(FailureFinding::WrongPort { probe, port, program, ports });

    // A named port is wrong where it gets its number, and a Service may use it too.
    let mut declared = member.spec.ports.iter().flatten();
    let named = declared.position(|it| it.name.clone().map(IntOrString::String) == check.port());
    let field = named.map_or(field, |index| member.field(&format!("/ports/{index}/containerPort")));
    let remedy = Remedy::set(
        FailureFinding::AskPort { port: first },
        member.cluster(),
        &field,
        json!(first),
    );
    complaint::with_listener(
        member.cluster(),
        &site.key(),
        (port, first),
        verdict.at_field(field).remedy(remedy),
    )
}

/// A setting without which the probe passes.
fn curing_variation(check: Check<'_>, instance: &Instance) -> Option<Verdict> {
    let passes = |mut again: Rehearsal| {
        again = again.run_for(check.member.lifetime(instance).max(check.period()));
        check.attempt(&mut again) == Answer::Passed
    };
    variation::find(check.member, instance, &Stage::new(check.member, instance)?, &passes)
}

fn component_status(check: Check<'_>, port: u16, status: u16) -> Verdict {
    let probe = check.name();
    let program = check.member.name();
    if status == 400 {
        return Verdict::unwell(FailureFinding::PlainText { probe, port, program })
            .at_field(check.field("/httpGet/scheme"));
    }

    // 401 comes from a flag, whatever the path.
    let root =
        if status == 401 { check.member.program_field() } else { check.field("/httpGet/path") };
    let path = check.path().to_owned();
    Verdict::unwell(FailureFinding::Status { probe, path, program, status }).at_field(root)
}

fn bad_status(
    check: Check<'_>,
    instance: &Instance,
    rehearsal: &Rehearsal,
    status: u16,
) -> Verdict {
    let probe = check.name();
    let program = server(check, rehearsal);
    let Some(get) = &check.probe.http_get else {
        return Verdict::unwell(FailureFinding::Grpc { probe, program })
            .at_field(check.field("/grpc"));
    };

    let port = check.port_number().unwrap_or_default();
    if rehearsal.home().certificates.contains_key(&port) && get.scheme.as_deref() != Some("HTTPS") {
        return Verdict::unwell(FailureFinding::PlainText { probe, port, program })
            .at_field(check.field("/httpGet/scheme"));
    }

    let path = check.path().to_owned();
    let verdict = Verdict::unwell(FailureFinding::Status { probe, path, program, status });
    let field = check.field("/httpGet/path");

    // A component is ready once it has read the API, which it cannot in a rehearsal.
    if status >= 500 && is_component(instance) {
        if let Some(cause) = metrics_server::blame_certificates(check.member, instance, &verdict) {
            return cause.note_if(last_words(instance));
        }

        let is_starting = check.member.lifetime(instance) < SYNC_MAX;
        let health = if is_starting { Health::Progressing } else { Health::Unwell };
        let verdict = Verdict { health, ..verdict }.note_if(last_words(instance));
        let Some(host) = instance.env.get("KUBERNETES_SERVICE_HOST") else { return verdict };
        let from = Source::Pod(field.object.namespace, field.object.name);
        return verdict.because_of(Subject::Request { from, url: format!("https://{host}") });
    }

    // A server of files has the path only if its volume has the file.
    let errors = complaint::last_errors(instance);
    let stated = complaint::stated(check.member, instance, &errors);
    if let Some(cause) = stated.or_else(|| files::oddity(check.member, instance)) {
        let verdict = verdict.followed_by(check.member.site.key(), cause);
        return if status == 404 { verdict.or_at(check.member.cluster(), &field) } else { verdict };
    }

    // Any other status means that the server knows the path, and another would only hide that.
    if status == 404
        && let Some(path) = working_path(check, get, rehearsal)
    {
        let advice = FailureFinding::AskPath { path: path.to_owned() };
        let remedy = Remedy::set(advice, check.member.cluster(), &field, json!(path));
        return verdict.at_field(field).remedy(remedy);
    }

    match curing_variation(check, instance) {
        Some(cause) => verdict.followed_by(check.member.site.key(), cause),
        None if status == 404 => verdict.at_field(field),
        None => verdict.at_field(check.member.program_field()),
    }
}

/// A usual path for which the probe passes; the one spelt most like its own comes first.
fn working_path(
    check: Check<'_>,
    get: &HTTPGetAction,
    rehearsal: &Rehearsal,
) -> Option<&'static str> {
    let mut paths = closest(check.path(), USUAL_PATHS).into_iter().chain(USUAL_PATHS);
    paths.find(|path| {
        let http_get = Some(HTTPGetAction { path: Some((*path).to_owned()), ..get.clone() });
        let probe = Probe { http_get, ..check.probe.clone() };
        Check { probe: &probe, ..check }.attempt(&mut rehearsal.clone()) == Answer::Passed
    })
}

fn late(check: Check<'_>, took: SimDuration) -> Verdict {
    let field = check.field("/timeoutSeconds");
    let enough = took.as_secs() + 2;
    let advice = FailureFinding::RaiseTimeout { timeout: SimDuration::from_secs(enough) };
    let remedy = Remedy::set(advice, check.member.cluster(), &field, json!(enough));

    let finding = FailureFinding::Timeout { probe: check.name(), took, timeout: check.timeout() };
    Verdict::unwell(finding).at_field(field).remedy(remedy)
}

fn no_command(check: Check<'_>, instance: &Instance) -> Verdict {
    let finding = FailureFinding::NoCommand {
        probe: check.name(),
        command: one_line(check.command().first().map_or("", String::as_str)),
        image: instance.config.image.to_string(),
    };

    let field = check.field("/exec/command");
    let remedy = command::correction(check.member, instance, &field, check.command())
        .unwrap_or_else(|| Remedy::advice(FailureFinding::OtherCommand {}));
    Verdict::unwell(finding).at_field(field).remedy(remedy)
}

/// For a failing probe: a variable of its command whose source has changed since the start.
pub(super) fn changed_variable(check: Check<'_>, instance: &Instance) -> Option<Verdict> {
    let member = check.member;
    let mut changed = references::changed_variables(member, instance).into_iter();
    let variable = changed.find(|it| check.command().iter().any(|word| word.contains(&it.name)))?;

    let finding = FailureFinding::OldVariable {
        probe: check.name(),
        container: member.name(),
        variable: variable.name,
        object: variable.field.object.clone(),
    };
    let remedy = Remedy::commands(FailureFinding::Restart {}, references::restart(member));
    Some(Verdict::unwell(finding).at_field(variable.field).remedy(remedy))
}
