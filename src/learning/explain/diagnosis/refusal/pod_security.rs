//! A Pod that violates the Pod Security level of its namespace: the field that does, and the
//! security context that would comply.

use podlab_apiserver::Body;
use podlab_cluster::Cluster;
use podlab_kubectl::words::quoted;
use podlab_model::{Kind, ObjectKey};
use serde_json::{Value, json};

use super::Attempt;
use crate::diagnosis::file_edit::Setting;
use crate::diagnosis::lookup::kubectl;
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Loss;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};

findings! {
    enum Finding {
        "admission-pod-security" => Violated { namespace: String, level: String, checks: Vec<String> },
        "admission-harden" => Harden {},
        "admission-meet-level" => MeetLevel { level: String },
        "admission-lower-level" => LowerLevel { level: String },
    }
}

const ENFORCE_LABEL: &str = "pod-security.kubernetes.io/enforce";
const ESCALATION: &str = "allowPrivilegeEscalation != false";
const CAPABILITIES: &str = "unrestricted capabilities";
const NON_ROOT: &str = "runAsNonRoot != true";
const SECCOMP: &str = "seccompProfile";
/// Source: `check_capabilities_baseline.go` of `k8s.io/pod-security-admission`.
const BASELINE_CAPABILITIES: &[&str] = &[
    "AUDIT_WRITE",
    "CHOWN",
    "DAC_OVERRIDE",
    "FOWNER",
    "FSETID",
    "KILL",
    "MKNOD",
    "NET_BIND_SERVICE",
    "SETFCAP",
    "SETGID",
    "SETPCAP",
    "SETUID",
    "SYS_CHROOT",
];
/// Any user but root will do.
const USER_ID: u32 = 1000;

pub(super) fn violated(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    level: &str,
    checks: &[&'static str],
) -> Verdict {
    let name = &attempt.request.namespace;
    let namespace = ObjectKey::new(Kind::Namespace, "", name.clone());
    let level = level.trim_end_matches(":latest").to_owned();
    // These are the checks that a plain container fails.
    let is_only_plain =
        checks.iter().all(|it| [ESCALATION, CAPABILITIES, NON_ROOT, SECCOMP].contains(it));

    let spec = attempt.field("/spec").and_then(|field| Some((field.value(cluster)?, field)));
    let comply = spec
        .as_ref()
        .filter(|_| is_only_plain)
        .and_then(|(spec, field)| hardening(cluster, spec, field, checks));
    let comply =
        comply.unwrap_or_else(|| Remedy::advice(Finding::MeetLevel { level: level.clone() }));
    let written = match (&spec, &attempt.request.body) {
        (Some((spec, _)), _) => spec.clone(),
        (None, Body::Manifest(pod) | Body::Patch(_, pod)) => pod["spec"].clone(),
        (None, Body::Object(pod)) => pod.to_value()["spec"].take(),
        (None, _) => Value::Null,
    };
    let lower = if checks.iter().all(|check| passes_baseline(&written, check)) {
        "baseline"
    } else {
        "privileged"
    };
    let relabel = format!("{} {ENFORCE_LABEL}={lower} --overwrite", kubectl("label", &namespace));
    let lower = Remedy::commands(Finding::LowerLevel { level: lower.to_owned() }, relabel);

    let names = checks.iter().map(|check| (*check).to_owned()).collect();
    let finding = Finding::Violated { namespace: name.to_string(), level, checks: names };
    let label = Field::new(&namespace, "/metadata/labels").child(ENFORCE_LABEL);
    let verdict = attempt
        .because(namespace, finding)
        .remedy(comply)
        .remedy(lower.losing(Loss::PodSecurity {}));

    let pointer =
        spec.as_ref().and_then(|(spec, _)| checks.iter().find_map(|it| violation(spec, it)));
    match pointer.and_then(|pointer| attempt.field(&format!("/spec{pointer}"))) {
        Some(field) => verdict.at_field(field),
        None => verdict.at_field(label),
    }
}

/// Whether what fails this check is allowed at `baseline`, which has milder forms of some checks.
fn passes_baseline(spec: &Value, check: &str) -> bool {
    let mut contexts =
        containers(spec).map(|(_, it)| it).chain([spec]).map(|it| &it["securityContext"]);
    match check {
        ESCALATION | NON_ROOT | "runAsUser=0" => true,
        SECCOMP => contexts.all(|it| it["seccompProfile"]["type"] != "Unconfined"),
        CAPABILITIES => {
            let mut added =
                contexts.filter_map(|it| it["capabilities"]["add"].as_array()).flatten();
            added.all(|name| BASELINE_CAPABILITIES.iter().any(|allowed| name == allowed))
        }
        "restricted volume types" => violation(spec, "hostPath volumes").is_none(),
        _ => false,
    }
}

/// The containers of a Pod's spec, with their pointers.
fn containers(spec: &Value) -> impl Iterator<Item = (String, &Value)> {
    ["initContainers", "containers"].into_iter().flat_map(|list| {
        let all = spec[list].as_array().into_iter().flatten().enumerate();
        all.map(move |(index, container)| (format!("/{list}/{index}"), container))
    })
}

/// The pointer of the first field in a Pod's spec that fails a check.
fn violation(spec: &Value, check: &str) -> Option<String> {
    let of_container = |name: &str, is_bad: &dyn Fn(&Value) -> bool| {
        let (place, _) = containers(spec).find(|(_, it)| is_bad(&it["securityContext"][name]))?;
        Some(format!("{place}/securityContext/{name}"))
    };
    let of_pod = |name: &str| Some(format!("/securityContext/{name}"));

    match check {
        ESCALATION => of_container("allowPrivilegeEscalation", &|it| *it != false),
        CAPABILITIES => of_container("capabilities", &|it| *it != json!({"drop": ["ALL"]})),
        NON_ROOT => of_container("runAsNonRoot", &|it| *it == false).or(of_pod("runAsNonRoot")),
        SECCOMP => of_container("seccompProfile", &|it| it["type"] == "Unconfined")
            .or(of_pod("seccompProfile")),
        "privileged" => of_container("privileged", &|it| *it == true),
        "non-default capabilities" => of_container("capabilities", &|it| !it["add"].is_null()),
        "runAsUser=0" => of_container("runAsUser", &|it| *it == 0).or(of_pod("runAsUser")),
        "host namespaces" => ["hostNetwork", "hostPID", "hostIPC"]
            .iter()
            .find(|it| spec[it] == true)
            .map(|it| format!("/{it}")),
        "hostPath volumes" => {
            let index =
                spec["volumes"].as_array()?.iter().position(|it| it["hostPath"].is_object())?;
            Some(format!("/volumes/{index}/hostPath"))
        }
        _ => None,
    }
}

/// A patch with what these checks ask for. `field` is the spec in the template.
fn hardening(cluster: &Cluster, spec: &Value, field: &Field, checks: &[&str]) -> Option<Remedy> {
    let mut patch = json!({});
    if checks.contains(&NON_ROOT) {
        patch["securityContext"]["runAsNonRoot"] = json!(true);
        let has_user = |it: &Value| !it["securityContext"]["runAsUser"].is_null();
        if !has_user(spec) && !containers(spec).any(|(_, it)| has_user(it)) {
            patch["securityContext"]["runAsUser"] = json!(USER_ID);
        }
    }
    if checks.contains(&SECCOMP) {
        patch["securityContext"]["seccompProfile"] = json!({"type": "RuntimeDefault"});
    }

    let mut context = json!({});
    if checks.contains(&ESCALATION) {
        context["allowPrivilegeEscalation"] = json!(false);
    }
    if checks.contains(&CAPABILITIES) {
        context["capabilities"] = json!({"drop": ["ALL"]});
    }
    for list in ["initContainers", "containers"].into_iter().filter(|_| context != json!({})) {
        let Some(all) = spec[list].as_array() else { continue };
        patch[list] =
            all.iter().map(|it| json!({"name": it["name"], "securityContext": context})).collect();
    }

    let source = field.source(cluster);
    if source.object.kind == Kind::Job {
        return None;
    }
    let steps = source.pointer.rsplit('/').filter(|step| !step.is_empty());
    let patch = steps.fold(patch, |inner, name| json!({name: inner}));
    let command = format!("{} -p {}", kubectl("patch", &source.object), quoted(&patch.to_string()));
    let setting = Setting::Patch { affected: source.object.clone(), object: source.object, patch };
    Some(Remedy::commands(Finding::Harden {}, command).setting(setting))
}
