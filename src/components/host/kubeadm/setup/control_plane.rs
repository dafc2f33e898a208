//! The phases that write static Pods, wait for them, and make a machine a member of etcd.
//!
//! Source: `phases/{controlplane,etcd,markcontrolplane}`, `util/apiclient/wait.go`.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_apiserver::{Body, PatchType, Verb, bootstrap_objects};
use podlab_engine::SimDuration;
use podlab_machine::data::etcd::Call;
use podlab_model::Kind;

use super::client::{self, Answer, Question};
use super::configuration::{aggregate, texts};
use super::documents;
use super::static_pods::{self, Flag};
use super::workflow::{Attempt, Failure, RETRY_INTERVAL, Retry, Step, Workflow};
use crate::component::ComponentName::{
    self, Etcd, KubeApiserver, KubeControllerManager, KubeScheduler,
};
use crate::link::Request;
use crate::manifests::{Manifests, manifest_file};
use crate::pki::files::CA;
use crate::pki::loading;

/// The static Pods besides etcd.
pub(super) const SERVERS: [ComponentName; 3] =
    [KubeApiserver, KubeControllerManager, KubeScheduler];
pub(super) const ROLE: &str = "node-role.kubernetes.io/control-plane";
const NO_BALANCERS: &str = "node.kubernetes.io/exclude-from-external-load-balancers";
const NOT_STARTED: &str = "failed while waiting for the control plane to start";

const TROUBLESHOOTING: &str = "
A control plane component may have crashed or exited when started by the container runtime.
To troubleshoot, list all containers using your preferred container runtimes CLI.
Here is one example how you may list all running Kubernetes containers by using crictl:
\t- 'crictl --runtime-endpoint $SOCKET ps -a | grep kube | grep -v pause'
\tOnce you have found the failing container, you can inspect its logs with:
\t- 'crictl --runtime-endpoint $SOCKET logs CONTAINERID'

";

pub(super) fn announce_folder(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.say("[control-plane] Using manifest folder \"/etc/kubernetes/manifests\"");
    Ok(())
}

pub(super) fn write_for_phase(workflow: &mut Workflow<'_>) -> Attempt {
    let name = workflow.run.phase.replace("control-plane/", "kube-");
    let component = SERVERS.into_iter().find(|component| component.as_str() == name);
    workflow.write_server(component.expect("the table has only these"))
}

pub(super) fn write_first_etcd(workflow: &mut Workflow<'_>) -> Attempt {
    workflow
        .say("[etcd] Creating static Pod manifest for local etcd in \"/etc/kubernetes/manifests\"");

    workflow.control_plane_host()?;
    if !workflow.has_control_plane() {
        let hosts = workflow.link.system().hosts;
        hosts.is_home_made = true;
        hosts.has_bare_machines = true;
        workflow.link.request(Request::FoundCluster);
    }

    let alone = format!("{}=https://{}:2380", workflow.node().name, workflow.node().config.address);
    let flags =
        [Flag::new("initial-cluster", Some(&alone)), Flag::new("initial-cluster-state", None)];
    workflow.write_manifest(Etcd, flags.into())
}

impl Workflow<'_> {
    /// Whether any machine has been set up to run the control plane.
    pub(super) fn has_control_plane(&self) -> bool {
        self.link.control_plane().installed().next().is_some()
    }

    /// The position of this machine among the blueprint's servers.
    pub(super) fn control_plane_host(&self) -> Result<usize, Failure> {
        self.blueprint().server_named(self.node().name).ok_or_else(|| {
            let names: Vec<&str> = self.blueprint().servers.iter().map(|it| &*it.name).collect();
            Failure::NotModelled(format!(
                "a control plane on {} is not modelled; the machines for it are {}",
                self.node().name,
                names.join(", ")
            ))
        })
    }

    pub(super) fn write_server(&mut self, component: ComponentName) -> Attempt {
        self.say(&format!(
            "[control-plane] Creating static Pod manifest for {:?}",
            component.as_str()
        ));
        if component == KubeApiserver {
            self.warn_of_authorization_modes();
        }
        self.write_manifest(component, Vec::new())
    }

    /// The manifest gets the modes as they were given all the same. Source: `getAuthzModes`.
    pub(super) fn warn_of_authorization_modes(&mut self) {
        const KNOWN: [&str; 6] = ["Node", "RBAC", "Webhook", "ABAC", "AlwaysAllow", "AlwaysDeny"];
        let cluster = &self.run.configuration.cluster;
        let [modes, file] = ["authorization-mode", "authorization-config"]
            .map(|name| static_pods::extra_argument(KubeApiserver, cluster, name));
        let Some(modes) = modes.filter(|modes| !modes.is_empty() && file.is_none()) else { return };

        let modes = modes.to_owned();
        let mut known = Vec::new();
        for mode in modes.split(',') {
            if KNOWN.contains(&mode) {
                known.push(mode);
            } else {
                let text = format!("ignoring unknown kube-apiserver authorization-mode {mode:?}");
                self.log('W', "manifests.go:276", &text);
            }
        }
        if !known.is_empty() && known != KNOWN[..2] {
            let text = format!(
                "the default kube-apiserver authorization-mode is \"Node,RBAC\"; using {:?}",
                known.join(",")
            );
            self.log('W', "manifests.go:283", &text);
        }
    }

    /// The manifest of podlab's clusters, with `flags` and with what the configuration adds.
    pub(super) fn manifest(
        &mut self,
        component: ComponentName,
        mut flags: Vec<Flag>,
    ) -> Result<String, Failure> {
        if component == KubeControllerManager && loading::is_external(self.node(), CA) {
            self.complain(
                "podlab: an external CA is not modelled; the controller manager signs requests all the same\n",
            );
            let names = ["cluster-signing-cert-file", "cluster-signing-key-file"];
            flags.extend(names.map(|name| Flag::new(name, Some(""))));
        }

        let host = self.control_plane_host()?;
        let version = self.run.configuration.version();
        let manifests = Manifests { host, version, blueprint: self.blueprint() };
        Ok(static_pods::text(manifests, component, &self.run.configuration, &flags))
    }

    /// The Pod in the manifest on the machine. Source: `ReadStaticPodFromDisk`.
    pub(super) fn read_manifest(&self, component: ComponentName) -> Result<Value, String> {
        let file = manifest_file(component);
        let text = self.node().read_file(&file).ok_or_else(|| {
            format!("failed to read manifest for {file:?}: open {file}: no such file or directory")
        })?;
        let pod = documents::first(&text).filter(|pod| pod["kind"] == "Pod");
        pod.ok_or_else(|| format!("failed to unmarshal manifest for {file:?}"))
    }

    fn write_manifest(&mut self, component: ComponentName, flags: Vec<Flag>) -> Attempt {
        let text = self.manifest(component, flags)?;
        let file = manifest_file(component);
        self.write_file(&file, &text);
        self.link.request(Request::InstallControlPlane);
        if !self.has_file(&file) {
            return Err(format!("failed to write static pod manifest file for {file:?}").into());
        }
        Ok(())
    }

    /// Source: `getControlPlaneComponents`.
    fn health_url(&self, component: ComponentName) -> Result<String, String> {
        let own = self.node().config.address.to_string();
        let (flag, address, port, path) = match component {
            KubeApiserver => ("advertise-address", own.as_str(), "6443", "livez"),
            KubeControllerManager => ("bind-address", "127.0.0.1", "10257", "healthz"),
            _ => ("bind-address", "127.0.0.1", "10259", "livez"),
        };

        let name = component.as_str();
        let pod = self.read_manifest(component)?;
        let mut commands =
            client::items(&pod["spec"]["containers"]).iter().map(|it| texts(&it["command"]));
        let command = commands.find(|words| words.first().is_some_and(|word| word == name));
        let command = command.ok_or_else(|| {
            format!(
                "could not parse the address and port of all control plane components: the Pod has no \
                 container command starting with {name:?}"
            )
        })?;

        let address = flag_in(&command, flag).unwrap_or(address);
        let port = flag_in(&command, "secure-port").unwrap_or(port);
        Ok(format!("https://{address}:{port}/{path}"))
    }

    /// Puts the API servers into the Service `kubernetes`, as they would themselves.
    pub(super) fn publish_servers(&mut self, leaving: Option<usize>) {
        let servers = self.link.control_plane().servers.into_iter().enumerate();
        let staying = servers.filter(|(index, it)| it.is_installed && Some(*index) != leaving);
        let addresses: Vec<_> = staying.map(|(_, server)| server.address).collect();

        for object in bootstrap_objects(&addresses) {
            if matches!(object.kind(), Kind::Endpoints | Kind::EndpointSlice) {
                self.link.request(Request::Update(object));
            }
        }
    }

    /// A majority of the members is enough. Source: `CheckClusterHealth`.
    pub(super) fn check_etcd_health(&self) -> Result<(), String> {
        let members = self.link.control_plane().etcd;
        let voters = members.iter().filter(|member| member.is_voter);
        let errors = Vec::from_iter(voters.clone().filter(|it| !it.is_reachable).map(|member| {
            let url = format!("https://{}:2379", member.address);
            format!("the status of member {url} is not available: context deadline exceeded")
        }));

        if errors.len() * 2 < voters.count() {
            return Ok(());
        }
        aggregate(&errors).map_err(|why| format!("etcd cluster is not healthy: {why}"))
    }

    pub(super) fn etcd_retry(&self, error: String) -> Failure {
        Retry::new(error, self.run.configuration.timeout("etcdAPICall")).into()
    }
}

/// The last value of a flag in the command of a container.
pub(super) fn flag_in<'a>(command: &'a [String], name: &str) -> Option<&'a str> {
    let prefix = format!("--{name}=");
    command.iter().rev().find_map(|word| word.strip_prefix(&prefix)).filter(|it| !it.is_empty())
}

pub(super) fn wait_until_healthy(workflow: &mut Workflow<'_>) -> Attempt {
    let mut urls = json!({});
    for component in SERVERS {
        let url = workflow.health_url(component);
        urls[component.as_str()] = url.map_err(|why| format!("{NOT_STARTED}: {why}"))?.into();
    }

    let timeout = workflow.run.configuration.timeout("controlPlaneComponentHealthCheck");
    workflow.say(&format!(
        "[control-plane-check] Waiting for healthy control plane components. This can take up to {timeout}"
    ));
    for component in SERVERS {
        let name = component.as_str();
        let url = urls[name].as_str().expect("it has just been set");
        workflow.say(&format!("[control-plane-check] Checking {name} at {url}"));
    }

    workflow.run.fetched = urls;
    workflow.then_do(check_health);
    Ok(())
}

/// `fetched` has the URLs of the components that have not answered yet.
fn check_health(workflow: &mut Workflow<'_>) -> Attempt {
    let host = workflow.control_plane_host()?;
    let server = workflow.link.control_plane().servers.swap_remove(host);
    let waited = workflow.waited();
    let mut errors = Vec::new();
    let mut advice = String::new();

    for component in [KubeControllerManager, KubeScheduler, KubeApiserver] {
        let name = component.as_str();
        let Some(url) = workflow.run.fetched[name].as_str().map(str::to_owned) else { continue };
        let address = url.split('/').nth(2).expect("a URL has a host");

        // What follows goes through the load balancer, which needs some checks to notice a server.
        let is_reachable = if component == KubeApiserver {
            server.is_in_rotation
        } else {
            !address.ends_with(":0")
        };
        if waited > SimDuration::ZERO && server.running.contains(&component) && is_reachable {
            workflow.run.fetched[name] = Value::Null;
            workflow.say(&format!("[control-plane-check] {name} is healthy after {waited}"));
            continue;
        }

        errors.push(format!(
            "{name} check failed at {url}: Get {url:?}: dial tcp {address}: connect: connection refused"
        ));
        advice += &format!("[control-plane-check] {name} is not healthy after {waited}\n");
    }

    aggregate(&errors).map_err(|error| {
        let configuration = &workflow.run.configuration;
        advice +=
            &TROUBLESHOOTING.replace("$SOCKET", configuration.text("/nodeRegistration/criSocket"));
        let error = format!("{NOT_STARTED}: {error}");
        Retry {
            advice,
            ..Retry::new(error, configuration.timeout("controlPlaneComponentHealthCheck"))
        }
        .into()
    })
}

pub(super) fn mark(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.connect_as_administrator()?;
    let name = Arc::clone(workflow.node().name);
    let start =
        format!("[mark-control-plane] Marking the node {name} as control-plane by adding the");
    workflow.say(&format!("{start} labels: [{ROLE} {NO_BALANCERS}]"));

    let taints: Vec<String> = wanted_taints(workflow).iter().map(taint_text).collect();
    if !taints.is_empty() {
        workflow.say(&format!("{start} taints [{}]", taints.join(" ")));
    }

    let request = client::request(Verb::Get, Kind::Node, "", &name);
    workflow.then_ask(request, "error applying control-plane label and taints", patch_node);
    Ok(())
}

fn wanted_taints(workflow: &Workflow<'_>) -> Vec<Value> {
    let given = workflow.run.configuration.node["nodeRegistration"]["taints"].as_array();
    given.cloned().unwrap_or_else(|| vec![json!({"key": ROLE, "effect": "NoSchedule"})])
}

/// `key=value:Effect`.
pub(super) fn taint_text(taint: &Value) -> String {
    let [key, value, effect] =
        ["key", "value", "effect"].map(|name| taint[name].as_str().unwrap_or_default());
    match (value, effect) {
        ("", "") => key.to_owned(),
        ("", _) => format!("{key}:{effect}"),
        _ => format!("{key}={value}:{effect}"),
    }
}

fn patch_node(workflow: &mut Workflow<'_>, question: &Question, answer: Answer) -> Attempt {
    let node = answer.map_err(|error| workflow.retry(error))?;
    let mut taints = wanted_taints(workflow);
    for own in node["spec"]["taints"].as_array().into_iter().flatten() {
        // One with the same key and another value stays too, and the API server refuses the two.
        if !taints.iter().any(|taint| taint_text(taint) == taint_text(own)) {
            taints.push(own.clone());
        }
    }

    let patch =
        json!({"metadata": {"labels": {ROLE: "", NO_BALANCERS: ""}}, "spec": {"taints": taints}});
    let request = client::request(Verb::Patch, Kind::Node, "", question.name());
    let context = "error applying control-plane label and taints";
    workflow.then_ask(request.body(Body::Patch(PatchType::Merge, patch)), context, client::insist);
    Ok(())
}

pub(super) fn check_etcd(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.say("[check-etcd] Checking that the etcd cluster is healthy");
    workflow.check_etcd_client()?;
    workflow.then_do(|workflow| {
        workflow.check_etcd_health().map_err(|error| workflow.etcd_retry(error))
    });
    Ok(())
}

/// The member joins as a learner, so that the quorum is safe if it never starts.
pub(super) fn join_etcd(workflow: &mut Workflow<'_>) -> Attempt {
    let state = workflow.link.control_plane();
    if state.etcd_member_at(workflow.node().config.address).is_none() {
        let name = workflow.node().name.to_string();
        let address = workflow.node().config.address.to_string();
        let call = Call::AddMember { name, address, is_learner: true };
        return Err(workflow.change_etcd(&call));
    }

    workflow.say("[etcd] Announced new etcd member joining to the existing etcd cluster");
    workflow.say("[etcd] Creating static Pod manifest for \"etcd\"");
    let members = state.servers.iter().filter(|it| state.etcd_member_at(it.address).is_some());
    let members: Vec<_> =
        members.map(|it| format!("{}=https://{}:2380", it.name, it.address)).collect();
    let flags = [
        Flag::new("initial-cluster", Some(&members.join(","))),
        Flag::new("initial-cluster-state", Some("existing")),
    ];
    workflow.write_manifest(Etcd, flags.into())?;

    workflow.then(Step::Pause(RETRY_INTERVAL));
    workflow.then_do(promote);
    workflow.then_say(
        "[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s",
    );
    Ok(())
}

fn promote(workflow: &mut Workflow<'_>) -> Attempt {
    match workflow.link.control_plane().etcd_member_at(workflow.node().config.address) {
        Some(member) if member.is_voter => {
            workflow.publish_servers(None);
            Ok(())
        }
        Some(member) => Err(workflow.change_etcd(&Call::PromoteMember(member.id))),
        None => {
            Err("error creating local etcd static pod manifest file: etcdserver: member not found"
                .to_owned()
                .into())
        }
    }
}

impl Workflow<'_> {
    /// Asks for a change of members. Whether it has happened shows at the next try.
    fn change_etcd(&mut self, call: &Call) -> Failure {
        let error = match (self.link.change_etcd_members(call), call) {
            (Err(error), _) => error,
            (Ok(()), Call::PromoteMember(_)) => {
                "etcdserver: can only promote a learner member which is in sync with leader"
                    .to_owned()
            }
            (Ok(()), _) => "context deadline exceeded".to_owned(),
        };
        self.etcd_retry(format!("error creating local etcd static pod manifest file: {error}"))
    }
}
