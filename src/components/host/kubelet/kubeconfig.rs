//! The kubeconfig of a kubelet: whether it can be loaded, and whether it leads to the API.
//!
//! Source: `buildKubeletClientConfig` in `cmd/kubelet/app/server.go`;
//! `pkg/kubelet/certificate/bootstrap/bootstrap.go`.
//!
//! **Simplified.** A kubelet that names any API server of the cluster goes through the balancer.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_apiserver::Status;
use podlab_kubectl::kubeconfig::{FileError, Host, KeyPair, Kubeconfig, Overrides, Server, Trust};
use podlab_kubelet::log::Line;
use podlab_machine::cri::Certificate;
use podlab_machine::fs::{Directory, Node, content};

use super::config_file::Configuration;
use super::flags::Flags;
use super::{Launch, Obstacle};
use crate::balancer::API_PORT;
use crate::pki::files::KUBELET_CONF;
use crate::pki::kubeconfig::NO_CONFIGURATION;
use crate::pki::{self, unix_seconds, x509};
use crate::problem::{ServiceCause, ServiceFailure};

const UNKNOWN_AUTHORITY: &str =
    "tls: failed to verify certificate: x509: certificate signed by unknown authority";

pub(super) struct Connection {
    /// Empty in standalone mode.
    pub(super) url: String,
    pub(super) obstacle: Option<Obstacle>,
    pub(super) key_pair: Option<KeyPair>,
}

/// The machine as client-go sees it from a service.
struct Files<'a>(&'a Directory);

impl Host for Files<'_> {
    fn folder(&self) -> String {
        "/".to_owned()
    }

    fn variable(&self, _: &str) -> Option<String> {
        None
    }

    fn read(&mut self, path: &str) -> Result<Arc<Vec<u8>>, FileError> {
        match self.0.follow(path) {
            Some(Node::File(file)) => {
                content::whole(path, file).map_err(|refusal| FileError::Other(refusal.to_string()))
            }
            Some(_) => Err(FileError::IsDirectory),
            None => Err(FileError::NotFound),
        }
    }

    fn check_writable(&mut self, _: &str) -> Result<(), FileError> {
        Ok(())
    }
}

/// Why the kubelet does not use its kubeconfig.
struct Unusable {
    cause: ServiceCause,
    /// What client-go says.
    error: String,
    /// What the kubelet logs before it turns to the bootstrap kubeconfig.
    complaint: Option<Line>,
}

impl Launch<'_> {
    pub(super) fn connect(
        &mut self,
        flags: &Flags,
        configuration: &Configuration,
    ) -> Result<Connection, ServiceFailure> {
        let Some(file) = flags.files.kubeconfig.non_empty() else {
            return self.stand_alone(configuration);
        };
        let rotates = configuration.value("rotateCertificates") == true;
        if rotates {
            let text = "\"Client rotation is on, will bootstrap in background\"";
            self.log.push(Line::info("server.go:991", text));
        }

        let bootstrap = flags.files.bootstrap_kubeconfig.non_empty();
        let unusable = match self.load_kubeconfig(file, bootstrap.is_some()) {
            Ok(server) => {
                let obstacle = self.find_obstacle(&server).map(|status| {
                    let failure = ServiceFailure::new(ServiceCause::Server, file, &*status.message);
                    Obstacle { status, failure }
                });
                let url = server.url.text.to_string();
                return Ok(Connection { url, obstacle, key_pair: server.key_pair });
            }
            Err(unusable) => unusable,
        };

        let message = match bootstrap {
            None if rotates => format!("unable to load kubeconfig: {}", unusable.error),
            None => format!("invalid kubeconfig: {}", unusable.error),
            Some(path) => {
                self.log.extend(unusable.complaint);
                let error = match self.files().follow(path) {
                    Some(_) => {
                        "podlab's kubelet does not bootstrap by itself; use kubeadm join".into()
                    }
                    None => format!("stat {path}: no such file or directory"),
                };
                format!("unable to load bootstrap kubeconfig: {error}")
            }
        };
        // If it is not there, the mistake may be in its name.
        let is_misnamed = file != KUBELET_CONF && self.files().follow(file).is_none();
        let blamed = if is_misnamed { self.file_with(file) } else { file.to_owned() };
        Err(ServiceFailure::new(unusable.cause, &blamed, message))
    }

    /// Without `--kubeconfig` a kubelet runs only static Pods.
    fn stand_alone(&mut self, configuration: &Configuration) -> Result<Connection, ServiceFailure> {
        const MODE: &str = "Standalone mode, no API client";
        self.log.push(Line::info("server.go:709", format!("{MODE:?}")));
        let file = &self.unit.command().path;

        // The defaults of a file ask the API about every client; those of the flags do not.
        let has_file = !configuration.file.is_empty();
        let authenticates = configuration.value("authentication.webhook.enabled").as_bool();
        let authorizes = configuration.text("authorization.mode").map(|mode| mode == "Webhook");
        for (asks, what) in [(authenticates, "authentication"), (authorizes, "authorization")] {
            if asks.unwrap_or(has_file) {
                let message = format!("no client provided, cannot use webhook {what}");
                return Err(ServiceFailure::new(ServiceCause::Standalone, file, message));
            }
        }

        let failure = ServiceFailure::new(ServiceCause::Standalone, file, MODE);
        let obstacle = Obstacle { status: Status::no_connection(MODE), failure };
        Ok(Connection { url: String::new(), obstacle: Some(obstacle), key_pair: None })
    }

    /// Source: `isClientConfigStillValid`, which is asked only by a kubelet that `can_bootstrap`.
    fn load_kubeconfig(&self, file: &str, can_bootstrap: bool) -> Result<Server, Unusable> {
        let overrides = Overrides { kubeconfig: file.to_owned(), ..Overrides::default() };
        let kubeconfig = Kubeconfig::load(&mut Files(self.files()), &overrides);
        let loaded = match kubeconfig.client().expect("it has been loaded") {
            // client-go's last resort for a file that names no server.
            Ok(client) if &*client.server.url.text == "http://localhost:8080" => {
                Err(NO_CONFIGURATION.to_owned())
            }
            Ok(client) => Ok(client.server.clone()),
            Err(error) => Err(error.to_string()),
        };
        let server = loaded.map_err(|error| {
            let text =
                format!("unable to read existing bootstrap client config from {file}: {error}");
            let complaint = self.files().follow(file).map(|_| unhandled("bootstrap.go:241", &text));
            Unusable { cause: ServiceCause::Kubeconfig, error, complaint }
        })?;
        if !can_bootstrap {
            return Ok(server);
        }

        let pair = server.key_pair.as_ref();
        let chain = pair.map_or_else(Vec::new, |pair| Certificate::parse_chain(&pair.certificate));
        let (cause, source, error) = match chain.first().map(|leaf| leaf.valid.1) {
            Some(expiry) if expiry >= unix_seconds(self.now) => return Ok(server),
            Some(expiry) => {
                let expiry = x509::timestamp(expiry).strftime("%Y-%m-%d %H:%M:%S +0000 UTC");
                let error = format!(
                    "part of the existing bootstrap client certificate in {file} is expired: {expiry}"
                );
                (ServiceCause::ExpiredCertificate, "bootstrap.go:266", error)
            }
            None => {
                let error = format!(
                    "unable to load TLS certificates from existing bootstrap client config read \
                     from {file}: data does not contain any valid RSA or ECDSA certificates"
                );
                (ServiceCause::Kubeconfig, "bootstrap.go:256", error)
            }
        };
        Err(Unusable { cause, complaint: Some(unhandled(source, &error)), error })
    }

    /// What keeps every request from an API server that is well.
    fn find_obstacle(&self, server: &Server) -> Option<Status> {
        if let Err(error) = self.dial(&server.url.host, server.url.port) {
            return Some(Status::no_connection(error));
        }
        if !server.url.is_tls {
            return Some(Status::no_connection("Client sent an HTTP request to an HTTPS server."));
        }

        let trusts_cluster = match &server.trust {
            Trust::Anyone => true,
            Trust::Authorities(pem) => pki::kubeconfig::includes_authority(pem),
            Trust::System => false,
        };
        if !trusts_cluster {
            return Some(Status::no_connection(UNKNOWN_AUTHORITY));
        }
        if !server.url.prefix.is_empty() {
            return Some(Status::no_connection("the server could not find the requested resource"));
        }

        match server.key_pair.as_ref().map(pki::kubeconfig::verify) {
            Some(Ok(Some(_))) => None,
            Some(Err(error)) => Some(Status::no_connection(error.to_string())),
            Some(Ok(None)) | None => Some(Status::unauthorized()),
        }
    }

    /// The errors are those of Go's `net`.
    fn dial(&self, host: &str, port: u16) -> Result<(), String> {
        let loopback = (host == "localhost").then_some(IpAddr::from([127, 0, 0, 1]));
        let Some(address) = host.parse().ok().or(loopback).or(self.view.address_of(host)) else {
            let resolver = self.node.config.host_dns.nameservers.first();
            let asked = resolver.map_or_else(String::new, |server| format!(" on {server}:53"));
            return Err(format!("dial tcp: lookup {host}{asked}: no such host"));
        };

        let machine = if address.is_loopback() { self.node.config.address } else { address };
        let has_api = self.view.hosts().blueprint.has_api_at(machine);
        if has_api && port == API_PORT {
            return Ok(());
        }

        let exists = has_api || self.view.nodes().iter().any(|node| node.config.address == machine);
        let error = if exists { "connection refused" } else { "no route to host" };
        Err(format!("dial tcp {}: connect: {error}", SocketAddr::new(address, port)))
    }
}

fn unhandled(source: &'static str, error: &str) -> Line {
    Line::error(source, format!("\"Unhandled Error\" err={error:?} logger=\"UnhandledError\""))
}
