//! `kubeadm init`: its phases, and those that only it has.
//!
//! Source: `cmd/init.go`, `cmd/phases/init`.

use serde_json::json;

use podlab_apiserver::{Body, PatchType, Reason, Verb};
use podlab_model::Kind;
use podlab_model::bootstrap_token::BootstrapToken;

use super::client::{self, Answer, Question, keep_if_present};
use super::fields::INIT;
use super::workflow::{Attempt, Failure, Phase, Workflow};
use super::{
    addons, certificates, control_plane, kubelet, kubelet_config, objects, shared_keys, token,
};
use crate::balancer::API_PORT;
use crate::link::Request;
use crate::pki::files::ADMIN_CONF;

pub(super) const SUPER_ADMIN_CONF: &str = "/etc/kubernetes/super-admin.conf";
const UNBOUND: &str = "unable to create ClusterRoleBinding";

pub(super) const FLAGS: &str = "apiserver-advertise-address apiserver-bind-port \
    apiserver-cert-extra-sans cert-dir certificate-key config control-plane-endpoint cri-socket \
    dry-run feature-gates ignore-preflight-errors image-repository kubernetes-version node-name \
    patches pod-network-cidr service-cidr service-dns-domain skip-certificate-key-print skip-phases \
    skip-token-print token token-ttl upload-certs";

const PHASES: [Phase; 35] = [
    Phase::new("preflight", preflight),
    Phase::new("certs", certificates::announce_folder),
    Phase::new("certs/ca", certificates::write_for_phase),
    Phase::new("certs/apiserver", certificates::write_for_phase),
    Phase::new("certs/apiserver-kubelet-client", certificates::write_for_phase),
    Phase::new("certs/front-proxy-ca", certificates::write_for_phase),
    Phase::new("certs/front-proxy-client", certificates::write_for_phase),
    Phase::new("certs/etcd-ca", certificates::write_for_phase),
    Phase::new("certs/etcd-server", certificates::write_for_phase),
    Phase::new("certs/etcd-peer", certificates::write_for_phase),
    Phase::new("certs/etcd-healthcheck-client", certificates::write_for_phase),
    Phase::new("certs/apiserver-etcd-client", certificates::write_for_phase),
    Phase::new("certs/sa", certificates::write_for_phase),
    Phase::new("kubeconfig", certificates::announce_kubeconfigs),
    Phase::new("kubeconfig/admin", certificates::write_kubeconfig_for_phase),
    Phase::new("kubeconfig/super-admin", certificates::write_kubeconfig_for_phase),
    Phase::new("kubeconfig/kubelet", certificates::write_kubeconfig_for_phase),
    Phase::new("kubeconfig/controller-manager", certificates::write_kubeconfig_for_phase),
    Phase::new("kubeconfig/scheduler", certificates::write_kubeconfig_for_phase),
    Phase::new("etcd/local", control_plane::write_first_etcd),
    Phase::new("control-plane", control_plane::announce_folder),
    Phase::new("control-plane/apiserver", control_plane::write_for_phase),
    Phase::new("control-plane/controller-manager", control_plane::write_for_phase),
    Phase::new("control-plane/scheduler", control_plane::write_for_phase),
    Phase::new("kubelet-start", kubelet::start_first),
    Phase::new("wait-control-plane", wait_for_control_plane),
    Phase::new("upload-config/kubeadm", upload_configuration),
    Phase::new("upload-config/kubelet", upload_kubelet_configuration),
    Phase::new("upload-certs", shared_keys::upload),
    Phase::new("mark-control-plane", control_plane::mark),
    Phase::new("bootstrap-token", create_tokens),
    Phase::new("kubelet-finalize/enable-client-cert-rotation", kubelet::finalize),
    Phase::new("addon/coredns", addons::install_dns),
    Phase::new("addon/kube-proxy", addons::install_proxy),
    Phase::new("show-join-command", show_join_command),
];

/// The flags of a phase, besides `--config` and `--dry-run`. The first row that begins its name
/// counts. Source: `kubeadm init phase … --help`.
const PHASE_FLAGS: [(&str, &str); 22] = [
    ("preflight", "cri-socket ignore-preflight-errors image-repository"),
    ("certs all", CERTIFICATE_FLAGS),
    ("certs apiserver-", "cert-dir kubernetes-version"),
    ("certs apiserver", CERTIFICATE_FLAGS),
    ("certs", "cert-dir kubernetes-version"),
    ("kubeconfig all", NODE_KUBECONFIG_FLAGS),
    ("kubeconfig kubelet", NODE_KUBECONFIG_FLAGS),
    (
        "kubeconfig",
        "apiserver-advertise-address apiserver-bind-port cert-dir control-plane-endpoint kubeconfig-dir kubernetes-version",
    ),
    ("etcd", "cert-dir image-repository patches"),
    (
        "control-plane scheduler",
        "cert-dir image-repository kubernetes-version patches scheduler-extra-args",
    ),
    (
        "control-plane controller-manager",
        "cert-dir controller-manager-extra-args image-repository kubernetes-version patches pod-network-cidr",
    ),
    (
        "control-plane apiserver",
        "apiserver-advertise-address apiserver-bind-port apiserver-extra-args cert-dir control-plane-endpoint feature-gates image-repository kubernetes-version patches service-cidr",
    ),
    (
        "control-plane",
        "apiserver-advertise-address apiserver-bind-port apiserver-extra-args cert-dir control-plane-endpoint controller-manager-extra-args feature-gates image-repository kubernetes-version patches pod-network-cidr scheduler-extra-args service-cidr",
    ),
    ("kubelet-start", "cri-socket image-repository node-name patches"),
    ("upload-config", "cri-socket kubeconfig"),
    ("upload-certs", "certificate-key kubeconfig skip-certificate-key-print upload-certs"),
    ("mark-control-plane", "node-name"),
    ("bootstrap-token", "kubeconfig skip-token-print"),
    (
        "addon coredns",
        "feature-gates image-repository kubeconfig kubernetes-version print-manifest service-cidr service-dns-domain",
    ),
    (
        "addon kube-proxy",
        "apiserver-advertise-address apiserver-bind-port control-plane-endpoint image-repository kubeconfig kubernetes-version pod-network-cidr print-manifest",
    ),
    (
        "addon",
        "apiserver-advertise-address apiserver-bind-port control-plane-endpoint feature-gates image-repository kubeconfig kubernetes-version pod-network-cidr service-cidr service-dns-domain",
    ),
    ("kubelet-finalize", "cert-dir"),
];
const CERTIFICATE_FLAGS: &str = "apiserver-advertise-address apiserver-cert-extra-sans cert-dir \
    control-plane-endpoint kubernetes-version service-cidr service-dns-domain";

const NODE_KUBECONFIG_FLAGS: &str = "apiserver-advertise-address apiserver-bind-port cert-dir \
    control-plane-endpoint kubeconfig-dir kubernetes-version node-name";

pub(super) fn start(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.configure(INIT)?;
    workflow.require_only_cluster()?;
    workflow.refuse_external_authority()?;

    let version = workflow.run.configuration.version();
    workflow.say(&format!("[init] Using Kubernetes version: {version}"));
    workflow.then_init_phases(&PHASES)
}

/// `words` come after `init phase`.
pub(super) fn start_phase(workflow: &mut Workflow<'_>, words: &[String]) -> Attempt {
    let given = words.join(" ");
    let names = phase_commands();
    if !names.contains(&given) {
        return workflow.refuse_incomplete("kubeadm init phase", words, &names);
    }

    let row = PHASE_FLAGS.into_iter().find(|(start, _)| given.starts_with(start));
    // `wait-control-plane` and `show-join-command` have none at all.
    let flags = row.map_or_else(String::new, |(_, own)| format!("config dry-run {own}"));
    if workflow.run.arguments.flags.help {
        workflow.print_help(&format!("init phase {given}"), &flags);
        return Ok(());
    }
    workflow.run.arguments.check(&flags)?;
    workflow.configure(INIT)?;
    // Any machine can be asked whether it is fit for a control plane.
    if given != "preflight" {
        workflow.require_only_cluster()?;
        workflow.refuse_external_authority()?;
    }

    let name = given.trim_end_matches(" all").replace(' ', "/");
    let chosen: Vec<Phase> = PHASES.into_iter().filter(|phase| phase.belongs_to(&name)).collect();
    workflow.then_init_phases(&chosen)
}

/// What may follow `init phase`. A phase that has parts is run with `all`.
fn phase_commands() -> Vec<String> {
    let mut commands: Vec<String> = Vec::new();
    for Phase { name, .. } in PHASES {
        let command = match name.split_once('/') {
            Some((parent, part)) => {
                let all = format!("{parent} all");
                commands.retain(|command| command != parent);
                if parent != "etcd" && !commands.contains(&all) {
                    commands.push(all);
                }
                format!("{parent} {part}")
            }
            None => name.to_owned(),
        };
        commands.push(command);
    }
    commands
}

impl Workflow<'_> {
    /// Source: `manageSkippedAddons`, and `Run` in `cmd/phases/workflow/runner.go`.
    fn then_init_phases(&mut self, phases: &[Phase]) -> Attempt {
        self.check_skipped_phases(&PHASES)?;

        let runs = |name: &str| phases.iter().any(|it| it.name == name) && !self.skips(name);
        let mut missing = vec!["bootstrap-token", "upload-certs"];
        missing.retain(|name| !runs(name));
        if runs("show-join-command") && !missing.is_empty() {
            return Err(format!(
                "unresolved dependencies:\n\tmissing [{}] phase(s) needed by \"show-join-command\" phase",
                missing.join(" ")
            )
            .into());
        }

        // The cluster remembers it, so that later runs leave the add-on out too.
        for (phase, addon) in [("addon/coredns", "dns"), ("addon/kube-proxy", "proxy")] {
            if self.skips(phase) {
                self.run.configuration.cluster[addon]["disabled"] = true.into();
            }
        }
        self.then_phases(phases);
        Ok(())
    }

    /// podlab has one cluster, whose control plane runs on the machines that are meant for it.
    fn require_only_cluster(&self) -> Attempt {
        let host = self.control_plane_host()?;
        let hosts = self.link.control_plane().servers;
        let is_whole = self.run.arguments.sets_machine_up();

        match hosts.iter().find(|other| other.is_installed) {
            Some(other) if is_whole && !hosts[host].is_installed => {
                Err(Failure::NotModelled(format!(
                    "a second cluster is not modelled, and {} has one; use kubeadm join --control-plane",
                    other.name
                )))
            }
            _ => Ok(()),
        }
    }

    /// `https://HOST:PORT` of the API server on this machine.
    pub(super) fn local_url(&self) -> String {
        format!("https://{}:{API_PORT}", self.node().config.address)
    }

    /// Where the clients of the cluster connect.
    pub(super) fn endpoint_url(&self) -> String {
        let endpoint = self.run.configuration.endpoint();
        endpoint.map_or_else(|| self.local_url(), |endpoint| format!("https://{endpoint}"))
    }

    /// With the file of `--kubeconfig`, or else with `admin.conf`.
    pub(super) fn connect_as_administrator(&mut self) -> Attempt {
        let given = self.run.arguments.flags.kubeconfig.get().filter(|file| *file != ADMIN_CONF);
        match given.map(str::to_owned) {
            // An upgrade has connected at its start.
            _ if self.run.arguments.is_upgrade() => Ok(()),
            Some(file) => Ok(self.connect_by_file(&file).map(drop)?),
            None if self.run.configuration.is_join() => {
                Ok(self.connect_by_file(ADMIN_CONF).map(drop)?)
            }
            None if self.run.has_bound_administrators => self.connect_locally(ADMIN_CONF),
            None => self.bind_administrators(""),
        }
    }

    /// Gives `admin.conf` its rights, and then connects with it. `context` begins the error. Source:
    /// `EnsureAdminClusterRoleBinding`.
    fn bind_administrators(&mut self, context: &str) -> Attempt {
        let context = format!("{context}could not bootstrap the admin user in file admin.conf");
        if !self.has_file(ADMIN_CONF) {
            return Err(format!("{context}: open {ADMIN_CONF}: no such file or directory").into());
        }
        self.connect_locally(ADMIN_CONF).map_err(|failure| failure.behind(&context))?;
        self.run.has_bound_administrators = true;

        let context = format!("{context}: {UNBOUND}");
        self.then_ask(client::creation(objects::administrators()), &context, on_binding);
        Ok(())
    }

    /// `init` talks to the server of its own machine, since a load balancer may not know that yet.
    fn connect_locally(&mut self, file: &str) -> Attempt {
        let server = self.connect_by_file(file)?;
        let text = self.node().read_file(file).expect("it has just been read");
        self.connect(file, &text.replace(&*server.url.text, &self.local_url()))?;
        Ok(())
    }
}

fn preflight(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.say("[preflight] Running pre-flight checks");
    workflow.check_control_plane_machine()
}

/// kubeadm first gives `admin.conf` its rights, which is where it waits for the API server.
fn wait_for_control_plane(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.bind_administrators("cannot obtain client without bootstrap: ")?;
    workflow.then_say(
        "[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods \
         from directory \"/etc/kubernetes/manifests\"",
    );
    workflow.then_do(kubelet::wait_until_healthy);
    workflow.then_do(control_plane::wait_until_healthy);
    Ok(())
}

/// Only if `admin.conf` lacks the rights does kubeadm turn to `super-admin.conf`.
fn on_binding(workflow: &mut Workflow<'_>, question: &Question, answer: Answer) -> Attempt {
    if !answer.as_ref().is_err_and(|error| error.reason == Reason::Forbidden) {
        return keep_if_present(workflow, question, answer);
    }
    if !workflow.has_file(SUPER_ADMIN_CONF) {
        return Err(format!(
            "{}the ClusterRoleBinding for the {} Group is missing but there is no super-admin.conf to \
             create it",
            question.context().trim_end_matches(UNBOUND),
            objects::CLUSTER_ADMINS
        )
        .into());
    }

    workflow.connect_locally(SUPER_ADMIN_CONF)?;
    let request = client::creation(objects::administrators());
    workflow.then_ask(request, question.context(), keep_if_present);
    workflow.then_do(|workflow| workflow.connect_locally(ADMIN_CONF));
    Ok(())
}

pub(super) fn upload_configuration(workflow: &mut Workflow<'_>) -> Attempt {
    const CONTEXT: &str = "error uploading the kubeadm ClusterConfiguration";
    workflow.connect_as_administrator()?;
    workflow.say(
        "[upload-config] Storing the configuration used in ConfigMap \"kubeadm-config\" in the \"kube-system\" Namespace",
    );

    workflow.link.request(Request::SetVersion(workflow.run.configuration.version()));
    for object in objects::cluster_configuration(&workflow.run.configuration.cluster) {
        if object["kind"] == "ConfigMap" {
            workflow.then_ask(client::creation(object), CONTEXT, merge_if_present);
        } else {
            workflow.then_put(object, CONTEXT);
        }
    }
    Ok(())
}

/// The other keys and the labels of `kubeadm-config` stay.
fn merge_if_present(workflow: &mut Workflow<'_>, question: &Question, answer: Answer) -> Attempt {
    if !answer.as_ref().is_err_and(|error| error.reason == Reason::AlreadyExists) {
        return client::insist(workflow, question, answer);
    }

    let map = objects::cluster_configuration(&workflow.run.configuration.cluster).remove(0);
    let patch = Body::Patch(PatchType::Merge, json!({"data": map["data"]}));
    let request = client::request(Verb::Patch, Kind::ConfigMap, objects::SYSTEM, question.name());
    workflow.then_ask(request.body(patch), question.context(), client::insist);
    Ok(())
}

pub(super) fn upload_kubelet_configuration(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.connect_as_administrator()?;
    workflow.say(
        "[kubelet] Creating a ConfigMap \"kubelet-config\" in namespace kube-system with the \
         configuration for the kubelets in the cluster",
    );

    let document = kubelet_config::of_cluster(workflow.node(), &workflow.run.configuration.kubelet);
    for object in
        objects::kubelet_configuration(&document, workflow.run.configuration.has_own_kubelet)
    {
        workflow.then_put(object, "error creating kubelet configuration ConfigMap");
    }
    Ok(())
}

fn create_tokens(workflow: &mut Workflow<'_>) -> Attempt {
    let file = workflow.run.arguments.flags.kubeconfig.get().unwrap_or(ADMIN_CONF).to_owned();
    let server = workflow.connect_by_file(&file)?;
    workflow.connect_as_administrator()?;

    let tokens = workflow.tokens();
    let texts: Vec<String> = tokens.iter().map(BootstrapToken::text).collect();
    match &texts[..] {
        _ if workflow.run.arguments.flags.skip_token_print => {}
        [only] => workflow.say(&format!("[bootstrap-token] Using token: {only}")),
        _ => workflow.say(&format!("[bootstrap-token] Using tokens: [{}]", texts.join(" "))),
    }

    workflow
        .say("[bootstrap-token] Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles");
    for token in &tokens {
        workflow.then_put(objects::token_secret(token), "error updating or creating token");
    }
    for rule in objects::joining_rules() {
        workflow.then_say(&format!(
            "[bootstrap-token] Configured RBAC rules to allow {}",
            rule.purpose
        ));
        for object in rule.objects {
            workflow.then_put(object, "error configuring RBAC rules");
        }
    }

    workflow.then_say("[bootstrap-token] Creating the \"cluster-info\" ConfigMap in the \"kube-public\" namespace");
    for object in objects::cluster_info(&server.url.text, &token::authority_of(&server)?) {
        workflow.then_put(object, "error creating bootstrap ConfigMap");
    }
    Ok(())
}

fn show_join_command(workflow: &mut Workflow<'_>) -> Attempt {
    const WITHHELD: &str = "<value withheld>";
    let server = workflow.connect_by_file(ADMIN_CONF)?;

    for token in workflow.tokens() {
        let arguments = &workflow.run.arguments;
        let configuration = &workflow.run.configuration;
        let token = if arguments.flags.skip_token_print { WITHHELD.into() } else { token.text() };
        let key = match configuration.certificate_key() {
            _ if arguments.flags.skip_certificate_key_print => WITHHELD,
            key => key.unwrap_or_default(),
        };

        let worker = token::join_command(&server, &token, None)?;
        let control_plane = token::join_command(&server, &token, Some(key))?;
        let more_servers = match configuration.endpoint() {
            None => String::new(),
            Some(_) if arguments.flags.upload_certs => format!(
                "You can now join any number of control-plane nodes running the following command on each as root:\n\n  \
                 {control_plane}\n\n\
                 Please note that the certificate-key gives access to cluster sensitive data, keep it secret!\n\
                 As a safeguard, uploaded-certs will be deleted in two hours; If necessary, you can use\n\
                 \"kubeadm init phase upload-certs --upload-certs\" to reload certs afterward.\n\n"
            ),
            Some(_) => format!(
                "You can now join any number of control-plane nodes by copying certificate authorities\n\
                 and service account keys on each node and then running the following as root:\n\n  \
                 {control_plane}\n\n"
            ),
        };

        workflow.say(&format!(
            "\nYour Kubernetes control-plane has initialized successfully!\n\n\
             To start using your cluster, you need to run the following as a regular user:\n\n  \
             mkdir -p $HOME/.kube\n  sudo cp -i {ADMIN_CONF} $HOME/.kube/config\n  \
             sudo chown $(id -u):$(id -g) $HOME/.kube/config\n\n\
             Alternatively, if you are the root user, you can run:\n\n  export KUBECONFIG={ADMIN_CONF}\n\n\
             You should now deploy a pod network to the cluster.\n\
             Run \"kubectl apply -f [podnetwork].yaml\" with one of the options listed at:\n  \
             https://kubernetes.io/docs/concepts/cluster-administration/addons/\n\n\
             {more_servers}Then you can join any number of worker nodes by running the following on each as root:\n\n\
             {worker}"
        ));
    }
    Ok(())
}
