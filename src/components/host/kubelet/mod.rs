//! The start of a kubelet: it reads its flags and files in upstream's order, and either gets its
//! settings or ends with upstream's message.
//!
//! Source: `NewKubeletCommand` and `run` in `cmd/kubelet/app/server.go`.
//!
//! Reading order: this file, `fields`, `flags`, `config_file`, `settings`, `reservation`,
//! `access`, `kubeconfig`, `configz`.

pub mod access;
mod config_file;
mod configz;
pub(crate) mod fields;
mod flags;
mod kubeconfig;
mod reservation;
mod settings;

use podlab_apiserver::Status;
use podlab_engine::SimTime;
use podlab_kubectl::kubeconfig::KeyPair;
use podlab_kubelet::log::Line;
use podlab_kubelet::resources::cpu_manager;
use podlab_kubelet::{KubeletConfig, KubeletConfiguration, dial_error};
use podlab_machine::cri::Certificate;
use podlab_machine::fs::{Directory, Node};
use podlab_model::version::Version;

use self::access::Access;
use self::config_file::Configuration;
use self::flags::Flags;
use super::installation::{RUNTIME_SOCKET, kubelet_configuration};
use super::problem::{ServiceCause, ServiceFailure};
use super::systemd::unit_file::{self, UnitFile};
use crate::containerd;
use crate::link::View;
use crate::node::NodeRef;
use crate::pki::files::CA;
use crate::pki::kubeconfig::includes_authority;
use crate::pki::kubelet_serving::{self, Unusable};
use crate::state::Host;

/// A real one answers `kubectl logs` and `exec` with `Unauthorized`.
const DISTRUST: &str = "a kubelet whose clientCAFile lacks the cluster's authority";

/// What the running kubelet has read, besides its [`KubeletConfig`].
#[derive(Clone, Debug)]
pub(super) struct Process {
    pub(super) rotates_certificate: bool,
    pub(super) obstacle: Option<Obstacle>,
    /// As it was written.
    pub(super) runtime_socket: String,
    pub(super) access: Access,
    /// `None` if it has run since the installation.
    pub(super) configz: Option<String>,
}

impl Default for Process {
    fn default() -> Self {
        let runtime_socket = format!("/var{RUNTIME_SOCKET}");
        Self {
            rotates_certificate: true,
            obstacle: None,
            runtime_socket,
            access: Access::default(),
            configz: None,
        }
    }
}

/// Why no request of a running kubelet gets through.
#[derive(Clone, Debug)]
pub(super) struct Obstacle {
    pub(super) status: Status,
    pub(super) failure: ServiceFailure,
}

pub(super) struct Started {
    /// For the machine to keep.
    pub(super) config: KubeletConfig,
    /// With what flags and files add to the machine's labels and take from its resources.
    pub(super) own_config: KubeletConfig,
    pub(super) process: Process,
    /// The one in its kubeconfig.
    pub(super) key_pair: Option<KeyPair>,
}

/// One attempt to start. It changes nothing, so it can be tried out.
pub(super) struct Launch<'a> {
    node: NodeRef<'a>,
    unit: &'a UnitFile,
    /// Of the package.
    version: Version,
    view: &'a dyn View,
    pub(super) now: SimTime,
    pub(super) log: Vec<Line>,
}

/// The `/configz` of a kubelet that has run since the installation, whatever its file says by now.
pub(super) fn first_configz(node: NodeRef<'_>, settings: Option<&KubeletConfiguration>) -> String {
    let configuration = Configuration::of_kubeadm(&kubelet_configuration(node.config, settings));
    configz::body(&configuration, Access::default())
}

pub(super) fn version_line(version: Version) -> Line {
    Line::info("server.go:545", format!("\"Kubelet version\" kubeletVersion=\"{version}\""))
}

pub(super) fn started_line() -> Line {
    Line::info("server.go:1291", "\"Started kubelet\"")
}

impl<'a> Launch<'a> {
    pub(super) fn new(view: &'a dyn View, host: &Host, unit: &'a UnitFile) -> Self {
        let version = host.packages.version("kubelet");
        Self { node: view.node(), unit, version, view, now: view.now(), log: Vec::new() }
    }

    /// `args` are the words after the program.
    pub(super) fn run(&mut self, args: &[String]) -> Result<Started, ServiceFailure> {
        let result = self.start(args);
        self.log.push(match &result {
            Ok(_) => started_line(),
            Err(failure) => {
                Line::error("run.go:72", format!("\"command failed\" err={:?}", failure.message))
            }
        });
        result
    }

    fn files(&self) -> &'a Directory {
        self.node.machine.host_files()
    }

    /// The file to blame for a word of the command line.
    fn file_with(&self, word: &str) -> String {
        self.unit.file_with(word, self.files())
    }

    /// Says in the journal that something has no effect.
    fn not_modelled(&mut self, what: &str) {
        self.log.push(Line::info("", format!("podlab does not model {what}; it has no effect")));
    }

    fn start(&mut self, args: &[String]) -> Result<Started, ServiceFailure> {
        let flags = Flags::parse(args, self.version).map_err(|error| {
            ServiceFailure::new(ServiceCause::Flag, &self.file_with(&error.word), error.message)
        })?;
        self.log.extend(flags.deprecations());

        let configuration = self.load_configuration(&flags)?;
        self.validate(&configuration)?;
        self.check_serving_pair(&configuration)?;
        self.check_client_authority(&configuration)?;
        self.log.push(version_line(self.version));

        let rotates_certificate = configuration.value("rotateCertificates") == true;
        let connection = self.connect(&flags, &configuration).map_err(failed_to_run)?;
        let access = self.access(&configuration).map_err(failed_to_run)?;
        let runtime_socket = self.check_runtime(&configuration).map_err(failed_to_run)?;
        self.check_swap(&configuration).map_err(failed_to_run)?;

        let mut config = self.machine_config(&configuration).map_err(failed_to_run)?;
        config.server_url = connection.url.into();
        let own_config = self.own_config(&config, &flags, &configuration).map_err(failed_to_run)?;
        self.load_serving_pair(&configuration).map_err(failed_to_run)?;
        cpu_manager::check_state(&config.settings, self.node.machine).map_err(|error| {
            ServiceFailure::new(ServiceCause::Configuration, cpu_manager::STATE_FILE, error)
        })?;
        self.name_the_rest(&flags, &configuration);

        let configz = Some(configz::body(&configuration, access));
        let obstacle = connection.obstacle;
        let process = Process { rotates_certificate, obstacle, runtime_socket, access, configz };
        Ok(Started { config, own_config, process, key_pair: connection.key_pair })
    }

    /// Source: `CanReadCertAndKey` in `client-go/util/cert/io.go`.
    fn check_serving_pair(&self, configuration: &Configuration) -> Result<(), ServiceFailure> {
        let Some(file) =
            kubelet_serving::missing_half(self.node).filter(|_| is_self_signed(configuration))
        else {
            return Ok(());
        };

        let message = format!(
            "failed to construct kubelet dependencies: error reading {file}, certificate and key \
             must be supplied as a pair"
        );
        Err(ServiceFailure::new(ServiceCause::Configuration, file, message))
    }

    /// Source: `NewKubeletServerCertificateDynamicFileManager` in `pkg/kubelet/certificate`.
    fn load_serving_pair(&self, configuration: &Configuration) -> Result<(), ServiceFailure> {
        if !is_self_signed(configuration) {
            return Ok(());
        }

        kubelet_serving::check_contents(self.node).map_err(|Unusable { file, error }| {
            let message = format!(
                "failed to create kubelet: failed to initialize file based certificate manager: \
                 unable to set up dynamic certificate manager for kubelet server cert files: {error}"
            );
            ServiceFailure::new(ServiceCause::Configuration, file, message)
        })
    }

    /// Source: `BuildAuthn` in `cmd/kubelet/app/auth.go`.
    fn check_client_authority(
        &mut self,
        configuration: &Configuration,
    ) -> Result<(), ServiceFailure> {
        const FIELD: &str = "authentication.x509.clientCAFile";
        let Some(path) = configuration.path(FIELD) else {
            // Without a file the kubelet lets everybody in.
            if !configuration.file.is_empty() {
                self.not_modelled(DISTRUST);
            }
            return Ok(());
        };

        let error = match read(self.files(), &path) {
            Ok(text) if includes_authority(text.as_bytes()) => return Ok(()),
            Ok(text) if !Certificate::parse_chain(text.as_bytes()).is_empty() => {
                self.not_modelled(DISTRUST);
                return Ok(());
            }
            Ok(_) => format!(
                "error creating pool from {path}: data does not contain any valid RSA or ECDSA \
                 certificates"
            ),
            Err(error) => error,
        };
        let message = format!(
            "failed to construct kubelet dependencies: unable to load client CA file {path}: {error}"
        );
        let file = if path == CA.file { path } else { self.origin(FIELD, configuration) };
        Err(ServiceFailure::new(ServiceCause::ClientAuthority, &file, message))
    }

    /// Returns the socket. Source: `NewRemoteRuntimeService` in `cri-client/pkg/remote_runtime.go`.
    fn check_runtime(&self, configuration: &Configuration) -> Result<String, ServiceFailure> {
        let default = format!("unix://{RUNTIME_SOCKET}");
        let runtime = configuration.text("containerRuntimeEndpoint").unwrap_or(&default);
        let images = configuration.text("imageServiceEndpoint").unwrap_or(runtime);

        for (field, endpoint, api) in [
            ("containerRuntimeEndpoint", runtime, "runtime"),
            ("imageServiceEndpoint", images, "image"),
        ] {
            let (protocol, socket) = endpoint.split_once("://").unwrap_or(("unix", endpoint));
            let is_containerd = protocol == "unix" && socket.trim_prefix("/var") == RUNTIME_SOCKET;
            if is_containerd && self.node.machine.host_system().has_runtime() {
                continue;
            }

            let cause = if is_containerd && containerd::listens(self.files()) {
                containerd::NO_CRI.to_owned()
            } else {
                dial_error(socket)
            };
            let message = match protocol {
                "unix" => format!(
                    "validate service connection: validate CRI v1 {api} API for endpoint \
                     {endpoint:?}: {cause}"
                ),
                "tcp" => "only support unix socket endpoint".to_owned(),
                _ => format!("protocol {protocol:?} not supported"),
            };
            return Err(if is_containerd {
                ServiceFailure::new(ServiceCause::RuntimeDown, "", message)
            } else {
                let file = self.origin(field, configuration);
                ServiceFailure::new(ServiceCause::RuntimeEndpoint, &file, message)
            });
        }
        Ok(runtime.trim_start_matches("unix://").to_owned())
    }

    /// Source: `NewContainerManager` in `pkg/kubelet/cm/container_manager_linux.go`.
    fn check_swap(&self, configuration: &Configuration) -> Result<(), ServiceFailure> {
        if !has_swap(self.node) || configuration.value("failSwapOn") == false {
            return Ok(());
        }
        let message = "running with swap on is not supported, please disable swap or set \
            --fail-swap-on flag to false";
        Err(ServiceFailure::new(ServiceCause::Swap, "", message))
    }
}

fn has_swap(node: NodeRef<'_>) -> bool {
    !node.machine.kernel_settings().swaps.is_empty()
}

fn failed_to_run(failure: ServiceFailure) -> ServiceFailure {
    ServiceFailure { message: format!("failed to run Kubelet: {}", failure.message), ..failure }
}

/// The error is that of Go's `os.ReadFile`.
fn read(files: &Directory, path: &str) -> Result<String, String> {
    unit_file::read(files, path).ok_or_else(|| match files.follow(path) {
        Some(Node::Directory(_)) => format!("read {path}: is a directory"),
        _ => format!("open {path}: no such file or directory"),
    })
}

/// Parses `key=value:Effect` or `key:Effect`.
#[must_use]
pub fn parse_taint(text: &str) -> Option<(String, Option<String>, String)> {
    let (rest, effect) = text.rsplit_once(':')?;
    if !matches!(effect, "NoSchedule" | "PreferNoSchedule" | "NoExecute") || rest.is_empty() {
        return None;
    }
    Some(match rest.split_once('=') {
        Some((key, value)) => (key.to_owned(), Some(value.to_owned()), effect.to_owned()),
        None => (rest.to_owned(), None, effect.to_owned()),
    })
}

/// Whether the kubelet serves with the certificate that it makes itself.
fn is_self_signed(configuration: &Configuration) -> bool {
    configuration.value("serverTLSBootstrap") != true && configuration.text("tlsCertFile").is_none()
}
