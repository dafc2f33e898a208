//! The checks of a machine before kubeadm changes it, in their order.
//!
//! Source: `preflight/checks.go`.

use std::net::SocketAddr;

use podlab_engine::SimDuration;
use podlab_machine::fs::{Node, path};
use podlab_model::version::{KUBELET_SKEW_MAX, Version};

use super::configuration::Configuration;
use super::fields::CRI_SOCKET;
use super::kubelet::BOOTSTRAP_CONF;
use super::workflow::{Attempt, Step, Workflow};
use crate::component::ComponentName::{
    self, Etcd, KubeApiserver, KubeControllerManager, KubeScheduler,
};
use crate::containerd;
use crate::manifests::DATA_DIR;
use crate::manifests::{COREDNS_TAG, ETCD_TAG, manifest_file};
use crate::node::NodeRef;
use crate::pki::files::{CA, KUBELET_CONF};
use crate::systemd::Unit;

/// Source: `PauseVersion`.
pub(super) const PAUSE: &str = "pause:3.10.2";

/// What the pull of one image takes. podlab's own figure, of a fast line.
const PULL_TIME: SimDuration = SimDuration::from_millis(700);

/// For a control plane. Source: `ControlPlaneNumCPU` and `ControlPlaneMem`, which is in MiB.
const CPUS_MIN: u64 = 2;
const MEMORY_MIN: u64 = 1_700;

const SWAP: &str = "swap is supported for cgroup v2 only. The kubelet must be properly configured \
    to use swap. Please refer to https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory, \
    or disable swap on the node";

/// What a check has found.
struct Finding {
    check: String,
    text: String,
    is_fatal: bool,
}

/// The findings of the checks so far.
#[derive(Default)]
pub(super) struct Report(Vec<Finding>);

impl Report {
    pub(super) fn error(&mut self, check: &str, text: String) {
        self.0.push(Finding { check: check.to_owned(), text, is_fatal: true });
    }

    fn warning(&mut self, check: &str, text: &str) {
        self.0.push(Finding { check: check.to_owned(), text: text.to_owned(), is_fatal: false });
    }

    /// Returns the lines for standard error, and fails if a finding is fatal and not `ignored`.
    fn judge(self, ignored: &[String]) -> (String, Result<(), String>) {
        let mut warnings = String::new();
        let mut errors = String::new();
        for Finding { check, text, is_fatal } in self.0 {
            let is_ignored =
                ignored.iter().any(|name| name == "all" || *name == check.to_lowercase());
            if is_fatal && !is_ignored {
                errors += &format!("\t[ERROR {check}]: {text}\n");
            } else {
                warnings += &format!("\t[WARNING {check}]: {text}\n");
            }
        }
        if errors.is_empty() {
            return (warnings, Ok(()));
        }

        let text = format!(
            "{warnings}[preflight] Some fatal errors occurred:\n{errors}[preflight] If you know what you \
             are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`\n"
        );
        (text, Err("preflight checks failed".to_owned()))
    }
}

/// The name of a check that is about a file.
fn check_name(kind: &str, file: &str) -> String {
    format!("{kind}-{}", file.replace('/', "-"))
}

/// Source: `GetControlPlaneImages` in `images/images.go`, and `constants/constants.go`.
pub(super) fn images(configuration: &Configuration) -> Vec<String> {
    let version = configuration.version();
    let is_on = |addon: &str| configuration.cluster[addon]["disabled"] != true;

    let servers = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];
    let mut names: Vec<String> = servers.map(|name| format!("{name}:{version}")).into();
    names.extend(is_on("proxy").then(|| format!("kube-proxy:{version}")));
    names.extend(is_on("dns").then(|| format!("coredns/coredns:{COREDNS_TAG}")));
    names.extend([PAUSE.to_owned(), format!("etcd:{ETCD_TAG}")]);
    names.iter().map(|name| format!("registry.k8s.io/{name}")).collect()
}

/// Whether the container runtime answers at `endpoint`.
fn check_runtime(node: NodeRef<'_>, endpoint: &str) -> Result<(), String> {
    let is_containerd = endpoint == CRI_SOCKET || endpoint == CRI_SOCKET.replace("/var", "");
    if is_containerd && node.machine.host_system().has_runtime() {
        return Ok(());
    }

    let cause = if is_containerd && containerd::listens(node.machine.host_files()) {
        containerd::NO_CRI.to_owned()
    } else {
        podlab_kubelet::dial_error(endpoint.trim_start_matches("unix://"))
    };
    Err(format!(
        "failed to create new CRI runtime service: validate service connection: validate CRI v1 runtime API \
         for endpoint {endpoint:?}: {cause}"
    ))
}

fn check_size(node: NodeRef<'_>, report: &mut Report) {
    let machine = node.machine.config();
    let cpus = machine.cpu_milli.div_ceil(1_000);
    if cpus < CPUS_MIN {
        let text =
            format!("the number of available CPUs {cpus} is less than the required {CPUS_MIN}");
        report.error("NumCPU", text);
    }

    let memory = machine.memory_bytes >> 20;
    if memory < MEMORY_MIN {
        let text = format!("the system RAM ({memory} MB) is less than the minimum {MEMORY_MIN} MB");
        report.error("Mem", text);
    }
}

impl Workflow<'_> {
    /// For `init`, and for a `join` after its own checks.
    pub(super) fn check_control_plane_machine(&mut self) -> Attempt {
        let mut report = Report::default();
        check_size(self.node(), &mut report);

        let version = self.run.configuration.version();
        let own = self.package_version("kubeadm");
        if version.minor > own.minor {
            let text = format!(
                "Kubernetes version is greater than kubeadm version. Please consider to upgrade kubeadm. \
                 Kubernetes version: {}. Kubeadm version: 1.{}.x",
                version.number(),
                own.minor
            );
            report.warning("KubernetesVersion", &text);
        }

        for (port, owner) in
            [(6_443, KubeApiserver), (10_259, KubeScheduler), (10_257, KubeControllerManager)]
        {
            self.check_port(port, owner, &mut report);
        }
        for component in [KubeApiserver, KubeControllerManager, KubeScheduler, Etcd] {
            self.check_absent(&manifest_file(component), &mut report);
        }
        if !self.run.configuration.is_join() {
            self.check_common(Some(version), &mut report);
            self.check_forwarding(&mut report);
        }

        for port in [2_379, 2_380] {
            self.check_port(port, Etcd, &mut report);
        }
        let data = self.node().machine.host_files().get(&path::parts("/", DATA_DIR));
        if data.is_some_and(|data| !matches!(data, Node::Directory(folder) if folder.is_empty())) {
            report.error(&check_name("DirAvailable", DATA_DIR), format!("{DATA_DIR} is not empty"));
        }
        self.judge(report)?;

        self.say("[preflight] Pulling images required for setting up a Kubernetes cluster");
        self.say("[preflight] This might take a minute or two, depending on the speed of your internet connection");
        self.say("[preflight] You can also perform this action beforehand using 'kubeadm config images pull'");
        self.check_images()
    }

    pub(super) fn check_joining_machine(&mut self) -> Attempt {
        let mut report = Report::default();
        self.check_absent(KUBELET_CONF, &mut report);
        self.check_absent(BOOTSTRAP_CONF, &mut report);
        self.check_common(None, &mut report);
        if !self.run.configuration.is_control_plane() {
            self.check_absent(CA.file, &mut report);
        }

        // kubeadm knows the IP family only if the endpoint is an address.
        let endpoint = self.run.configuration.text("/discovery/bootstrapToken/apiServerEndpoint");
        if endpoint.parse::<SocketAddr>().is_ok() {
            self.check_forwarding(&mut report);
        }
        self.judge(report)
    }

    /// `version` is that of the control plane, if it is known.
    fn check_common(&mut self, version: Option<Version>, report: &mut Report) {
        if self.run.launch.has_proxy {
            self.complain("podlab: $HTTPS_PROXY is not modelled; it has no effect on kubeadm\n");
        }
        if let Err(error) = self.check_runtime() {
            for check in ["CRI", "ContainerRuntimeVersion"] {
                report.error(check, format!("could not connect to the container runtime: {error}"));
            }
        }
        if !self.node().machine.kernel_settings().swaps.is_empty() {
            report.warning("Swap", SWAP);
        }

        let kubelet = self.package_version("kubelet");
        let number = kubelet.number();
        if kubelet.minor + KUBELET_SKEW_MAX < self.package_version("kubeadm").minor {
            let text = format!(
                "Kubelet version {number:?} is lower than kubeadm can support. Please upgrade kubelet"
            );
            report.error("KubeletVersion", text);
        } else if let Some(version) = version.filter(|version| kubelet.minor > version.minor) {
            let text = format!(
                "the kubelet version is higher than the control plane version. This is not a supported version \
                 skew and may lead to a malfunctional cluster. Kubelet version: {number:?} Control plane version: {:?}",
                version.number()
            );
            report.error("KubeletVersion", text);
        }

        if !self.has_file(&Unit::Kubelet.enabling_link()) {
            let text =
                "kubelet service is not enabled, please run 'systemctl enable kubelet.service'";
            report.warning("Service-kubelet", text);
        }
        self.check_port(10_250, ComponentName::Kubelet, report);
    }

    pub(super) fn check_runtime(&self) -> Result<(), String> {
        check_runtime(self.node(), self.run.configuration.text("/nodeRegistration/criSocket"))
    }

    fn check_forwarding(&self, report: &mut Report) {
        const FILE: &str = "/proc/sys/net/ipv4/ip_forward";
        if !self.node().machine.kernel_settings().forwards() {
            report.error(
                &check_name("FileContent", FILE),
                format!("{FILE} contents are not set to 1"),
            );
        }
    }

    fn check_port(&self, port: u16, owner: ComponentName, report: &mut Report) {
        if self.link.runs(owner) || self.node().machine.is_port_taken(port) {
            report.error(&format!("Port-{port}"), format!("Port {port} is in use"));
        }
    }

    fn check_absent(&self, file: &str, report: &mut Report) {
        if self.has_file(file) {
            report.error(&check_name("FileAvailable", file), format!("{file} already exists"));
        }
    }

    pub(super) fn has_file(&self, file: &str) -> bool {
        self.node().machine.host_files().get(&path::parts("/", file)).is_some()
    }

    pub(super) fn check_images(&mut self) -> Attempt {
        let policy = self.run.configuration.text("/nodeRegistration/imagePullPolicy").to_owned();
        let mut wanted = images(&self.run.configuration);
        let mut report = Report::default();

        if let Err(error) = self.check_runtime() {
            report
                .error("ImagePull", format!("could not connect to the container runtime: {error}"));
            return self.judge(report);
        }
        match policy.as_str() {
            "Always" => {}
            "Never" => wanted.clear(),
            _ => wanted
                .retain(|image| !matches!(self.node().machine.image_status(image), Ok(Some(_)))),
        }

        for image in wanted {
            if let Err(error) = self.pull(&image) {
                report.error("ImagePull", format!("failed to pull image {image}: {error}"));
            }
            self.then(Step::Pause(PULL_TIME));
        }
        self.judge(report)
    }

    pub(super) fn pull(&mut self, image: &str) -> Result<(), String> {
        // The catalogue has kube-proxy in one release, which podlab's clusters always run.
        let (name, _) = image.split_once(':').expect("kubeadm's images have tags");
        let current = format!("{name}:{}", Version::CURRENT);
        let stored = if name.ends_with("kube-proxy") { &current } else { image };

        let now = self.now();
        if self.node_mut().machine.pull_image_at_once(now, stored, Vec::new()) {
            return Ok(());
        }
        Err(format!("failed to pull image {image}: failed to pull and unpack image {image:?}"))
    }

    /// Prints the findings, and fails if one is fatal and not ignored.
    pub(super) fn judge(&mut self, report: Report) -> Attempt {
        let ignored = self.run.configuration.list("/nodeRegistration/ignorePreflightErrors");
        let (text, result) = report.judge(&ignored);
        if !text.is_empty() {
            self.complain(&text);
        }
        Ok(result?)
    }
}
