//! The phases that configure and start the kubelet, and get it its first certificate.
//!
//! Source: `phases/kubelet`, `cmd/phases/join/kubelet.go`. **Simplified.** It is kubeadm that asks
//! for the certificate, just before the kubelet starts.

use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use podlab_apiserver::{Reason, Verb};
use podlab_engine::SimDuration;
use podlab_model::Kind;
use podlab_x509::kubeadm::Key;
use podlab_x509::{Digest, Name};

use super::client::{self, Answer, Question};
use super::control_plane::taint_text;
use super::workflow::{Attempt, Failure, RETRY_INTERVAL, Retry, Step, Workflow};
use super::{kubelet_config, static_pods};
use crate::component::ComponentName;
use crate::installation::{INSTANCE_CONFIGURATION, KUBELET_CONFIGURATION};
use crate::pki::files::{CA, KUBELET_CONF, KUBELET_CURRENT};
use crate::pki::kubeconfig::Target;
use crate::services;
use crate::systemd::Unit;

pub(super) const BOOTSTRAP_CONF: &str = "/etc/kubernetes/bootstrap-kubelet.conf";
const FLAGS_FILE: &str = "/var/lib/kubelet/kubeadm-flags.env";

const WROTE_FLAGS: &str = "[kubelet-start] Writing kubelet environment file with flags to file \"/var/lib/kubelet/kubeadm-flags.env\"";
const WROTE_CONFIGURATION: &str = "\
[kubelet-start] Writing kubelet configuration to file \"/var/lib/kubelet/instance-config.yaml\"
[patches] Applied patch of type \"application/strategic-merge-patch+json\" to target \"kubeletconfiguration\"
[kubelet-start] Writing kubelet configuration to file \"/var/lib/kubelet/config.yaml\"";
const STARTING: &str = "[kubelet-start] Starting the kubelet";
const BOOTSTRAPPING: &str = "[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap";
const TROUBLESHOOTING: &str = "
Unfortunately, an error has occurred, likely caused by:
\t- The kubelet is not running
\t- The kubelet is unhealthy due to a misconfiguration of the node in some way (required cgroups disabled)

If you are on a systemd-powered system, you can try to troubleshoot the error with the following commands:
\t- 'systemctl status kubelet'
\t- 'journalctl -xeu kubelet'

";

/// After this time without a certificate, the user is told what is being waited for.
const PATIENCE: SimDuration = SimDuration::from_secs(2);

impl Workflow<'_> {
    fn write_kubelet_files(&mut self) {
        services::stop(self.link, Unit::Kubelet);

        let settings = self.link.pool_settings();
        let found = self.node().read_file(CA.file);
        let authority = found.clone().unwrap_or_else(|| self.run.authority.clone());
        self.link.system().write_kubelet_files(settings.as_ref(), authority.as_bytes());

        // That has written the authority too, which is no part of this phase.
        match found {
            Some(text) => self.write_file(CA.file, &text),
            None => self.node_mut().remove(CA.file),
        }

        let configuration = &self.run.configuration;
        let socket = configuration.text("/nodeRegistration/criSocket");
        let text = kubelet_config::of_machine(&*self.link, &configuration.kubelet, socket);
        let instance = kubelet_config::of_instance(socket);
        let flags = format!("KUBELET_KUBEADM_ARGS={:?}\n", self.kubelet_flags().join(" "));

        self.write_file(KUBELET_CONFIGURATION, &text);
        self.write_file(INSTANCE_CONFIGURATION, &instance);
        self.write_file(FLAGS_FILE, &flags);
    }

    /// Source: `buildKubeletArgsCommon`.
    fn kubelet_flags(&self) -> Vec<String> {
        const TAINTS: &str = "register-with-taints";
        let registration = &self.run.configuration.node["nodeRegistration"];
        let extra = static_pods::arguments(&registration["kubeletExtraArgs"]);

        // A control plane node gets its taints from the phase `mark-control-plane`.
        let mut flags = Vec::new();
        if let Some(given @ [_, ..]) = registration["taints"].as_array().map(Vec::as_slice)
            && !self.run.configuration.is_control_plane()
            && extra.iter().all(|[name, _]| *name != TAINTS)
        {
            // The flag replaces the taints that the scenario has given the machine.
            let own = self.node().config.taints.iter().map(|taint| json!(taint));
            let taints: Vec<String> =
                own.chain(given.iter().cloned()).map(|taint| taint_text(&taint)).collect();
            flags.push(format!("--{TAINTS}={}", taints.join(",")));
        }
        flags.extend(extra.iter().map(|[name, value]| format!("--{name}={value}")));
        flags
    }

    /// The kubelet of a control plane node talks to the API server of its own machine.
    fn kubelet_server(&self) -> String {
        if self.run.configuration.is_control_plane() {
            self.local_url()
        } else {
            self.run.server.clone()
        }
    }

    fn start_kubelet(&mut self) {
        self.link.system().host().is_bare = false;
        // The journal says why a start has failed.
        drop(services::start(self.link, Unit::Kubelet));
    }

    /// `HOST:PORT`.
    fn health_address(&self) -> String {
        let fields = &self.run.configuration.kubelet;
        let host = fields["healthzBindAddress"].as_str().unwrap_or("127.0.0.1");
        format!("{host}:{}", fields["healthzPort"].as_i64().unwrap_or(10_248))
    }

    fn announce_health_check(&mut self) {
        let address = self.health_address();
        let timeout = self.run.configuration.timeout("kubeletHealthCheck");
        self.say(&format!(
            "[kubelet-check] Waiting for a healthy kubelet at http://{address}/healthz. This can take up to {timeout}"
        ));
    }

    /// Tries again to get the certificate.
    fn await_certificate(&mut self) -> Failure {
        let waited = self.waited();
        if (PATIENCE..PATIENCE + RETRY_INTERVAL).contains(&waited) {
            self.announce_health_check();
            self.say(&format!(
                "[kubelet-check] The kubelet is healthy after {RETRY_INTERVAL}\n{BOOTSTRAPPING}"
            ));
        }

        let timeout = self.run.configuration.timeout("tlsBootstrap");
        if waited >= timeout {
            // This is where the real kubeadm waits, and it removes the file however that ends.
            self.run.phase = "kubelet-wait-bootstrap";
            self.node_mut().remove(BOOTSTRAP_CONF);
        }

        let error = "failed while waiting for TLS bootstrap: context deadline exceeded".to_owned();
        let retry = Retry::new(error, timeout);
        Retry { advice: TROUBLESHOOTING.to_owned(), ..retry }.into()
    }
}

/// The first machine has got its certificate from the phase `kubeconfig`.
pub(super) fn start_first(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.write_kubelet_files();
    workflow.say(&format!("{WROTE_FLAGS}\n{WROTE_CONFIGURATION}\n{STARTING}"));
    workflow.start_kubelet();
    Ok(())
}

/// Lets `kubelet.conf` point to the certificate that the kubelet rotates. Source:
/// `cmd/phases/init/kubeletfinalize.go`.
pub(super) fn finalize(workflow: &mut Workflow<'_>) -> Attempt {
    if !workflow.has_file(KUBELET_CURRENT) {
        return Ok(());
    }
    workflow.say(&format!(
        "[kubelet-finalize] Updating {KUBELET_CONF:?} to point to a rotatable kubelet client certificate and key"
    ));

    workflow.edit_kubeconfig(KUBELET_CONF, "user", |user| {
        let fields = user.as_object_mut().expect("it has been checked");
        fields.retain(|name, _| name != "client-certificate-data" && name != "client-key-data");
        user["client-certificate"] = KUBELET_CURRENT.into();
        user["client-key"] = KUBELET_CURRENT.into();
    })?;
    workflow.restart_kubelet();
    Ok(())
}

pub(super) fn start_joining(workflow: &mut Workflow<'_>) -> Attempt {
    let token = workflow.run.configuration.text("/discovery/tlsBootstrapToken");
    let text =
        client::kubeconfig(&workflow.kubelet_server(), Some(&workflow.run.authority), Some(token));
    workflow.write_file(BOOTSTRAP_CONF, &text);
    if !workflow.has_file(CA.file) {
        workflow.write_file(CA.file, &workflow.run.authority.clone());
    }

    let name = Arc::clone(workflow.node().name);
    let request = client::request(Verb::Get, Kind::Node, "", &name);
    workflow.then_ask(request, &format!("cannot get Node {name:?}"), request_certificate);
    Ok(())
}

fn request_certificate(
    workflow: &mut Workflow<'_>,
    question: &Question,
    answer: Answer,
) -> Attempt {
    let name = question.name();
    let node = match answer {
        Err(error) if error.reason == Reason::NotFound => Value::Null,
        other => other.map_err(|error| error.message)?,
    };
    let mut conditions = node["status"]["conditions"].as_array().into_iter().flatten();
    if conditions.any(|condition| condition["type"] == "Ready" && condition["status"] == "True") {
        return Err(format!(
            "a Node with name {name:?} and status \"Ready\" already exists in the cluster. You must delete \
             the existing Node or change the name of this new joining Node"
        )
        .into());
    }

    workflow.write_kubelet_files();
    workflow.say(&format!("{WROTE_CONFIGURATION}\n{WROTE_FLAGS}\n{STARTING}"));

    let subject = Name::of_user(&format!("system:node:{name}"), &["system:nodes"]);
    let request = podlab_x509::Request::new(
        subject,
        Vec::new(),
        Vec::new(),
        Key::Kubelet.private(),
        Digest::Sha256,
    );
    let object = json!({
        "apiVersion": "certificates.k8s.io/v1",
        "kind": "CertificateSigningRequest",
        "metadata": {"generateName": "csr-"},
        "spec": {
            "request": STANDARD.encode(request.expect("the key is long enough").to_pem()),
            "signerName": "kubernetes.io/kube-apiserver-client-kubelet",
            "usages": ["digital signature", "key encipherment", "client auth"],
        },
    });
    workflow.then_ask(client::creation(object), "", on_requested);
    Ok(())
}

fn on_requested(workflow: &mut Workflow<'_>, _: &Question, answer: Answer) -> Attempt {
    let object = answer.map_err(|_| workflow.await_certificate())?;
    let name = object["metadata"]["name"].as_str().unwrap_or_default();
    workflow.then_ask(
        client::request(Verb::Get, Kind::CertificateSigningRequest, "", name),
        "",
        on_issued,
    );
    Ok(())
}

fn on_issued(workflow: &mut Workflow<'_>, _: &Question, answer: Answer) -> Attempt {
    let issued = answer
        .ok()
        .and_then(|object| STANDARD.decode(object["status"]["certificate"].as_str()?).ok());
    let certificate = issued.ok_or_else(|| workflow.await_certificate())?;
    workflow.run.fetched = (workflow.waited() >= PATIENCE + RETRY_INTERVAL).into();

    workflow.write_file(
        KUBELET_CURRENT,
        &format!("{}{}", String::from_utf8_lossy(&certificate), Key::Kubelet.pem()),
    );

    let text = Target::new(&workflow.kubelet_server(), &workflow.run.authority).of_joined_kubelet();
    workflow.write_file(KUBELET_CONF, &text);
    workflow.start_kubelet();
    Ok(())
}

/// `fetched` says whether its lines were printed while the certificate was awaited.
pub(super) fn wait_for_bootstrap(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.node_mut().remove(BOOTSTRAP_CONF);
    if workflow.run.fetched != true || !workflow.link.runs(ComponentName::Kubelet) {
        workflow.then_do(wait_until_healthy);
        workflow.then_say(BOOTSTRAPPING);
    }
    workflow.then(Step::Pause(RETRY_INTERVAL));
    Ok(())
}

pub(super) fn wait_until_healthy(workflow: &mut Workflow<'_>) -> Attempt {
    if workflow.run.configuration.kubelet["healthzPort"] == 0 {
        workflow.say("[kubelet-check] Skipping the kubelet health check because the healthz port is set to 0");
        return Ok(());
    }

    workflow.announce_health_check();
    workflow.then_do(check_health);
    Ok(())
}

fn check_health(workflow: &mut Workflow<'_>) -> Attempt {
    let waited = workflow.waited();
    if waited > SimDuration::ZERO && workflow.link.runs(ComponentName::Kubelet) {
        workflow.say(&format!("[kubelet-check] The kubelet is healthy after {waited}"));
        return Ok(());
    }

    let address = workflow.health_address();
    let url = format!("http://{address}/healthz");
    let error = format!(
        "failed while waiting for the kubelet to start: The HTTP call equal to 'curl -sSL {url}' returned \
         error: Get {url:?}: dial tcp {address}: connect: connection refused\n"
    );
    let advice =
        format!("[kubelet-check] The kubelet is not healthy after {waited}\n{TROUBLESHOOTING}");
    Err(Retry {
        advice,
        ..Retry::new(error, workflow.run.configuration.timeout("kubeletHealthCheck"))
    }
    .into())
}
