//! The configuration of one run: kubeadm's defaults, with the file of `--config` or the flags laid
//! over them.
//!
//! Source: `util/config`, `apis/kubeadm/validation/validation.go`.

use std::net::IpAddr;

use serde_json::{Value, json};

use podlab_engine::{SimDuration, go_parse};
use podlab_model::version::Version;
use podlab_model::yaml;

use super::arguments::Arguments;
use super::fields::{self, API_VERSION, CLUSTER, INIT, JOIN, Overlay};
use super::workflow::{Attempt, Failure, Workflow};
use super::{discovery, static_pods, token, validation};
use crate::balancer::{self, API_PORT};
use crate::pki::files::serving_names;
use crate::subnet::Subnet;

/// Flags, and the fields that they stand for.
const CLUSTER_FLAGS: [(&str, &str); 8] = [
    ("apiserver-cert-extra-sans", "apiServer.certSANs[]"),
    ("cert-dir", "certificatesDir"),
    ("control-plane-endpoint", "controlPlaneEndpoint"),
    ("image-repository", "imageRepository"),
    ("kubernetes-version", "kubernetesVersion"),
    ("pod-network-cidr", "networking.podSubnet"),
    ("service-cidr", "networking.serviceSubnet"),
    ("service-dns-domain", "networking.dnsDomain"),
];
const NODE_FLAGS: [(&str, &str); 3] = [
    ("cri-socket", "nodeRegistration.criSocket"),
    ("node-name", "nodeRegistration.name"),
    ("skip-phases", "skipPhases[]"),
];
/// In a `JoinConfiguration`, these are below `controlPlane`.
const SERVER_FLAGS: [(&str, &str); 3] = [
    ("apiserver-advertise-address", "localAPIEndpoint.advertiseAddress"),
    ("apiserver-bind-port", "localAPIEndpoint.bindPort"),
    ("certificate-key", "certificateKey"),
];
/// `--token` comes first, so that the two special tokens replace it.
const DISCOVERY_FLAGS: [(&str, &str); 5] = [
    ("token", "bootstrapToken.token"),
    ("token", "tlsBootstrapToken"),
    ("discovery-token", "bootstrapToken.token"),
    ("tls-bootstrap-token", "tlsBootstrapToken"),
    ("discovery-token-ca-cert-hash", "bootstrapToken.caCertHashes[]"),
];

#[derive(Clone, Debug, Default)]
pub(super) struct Configuration {
    /// The `InitConfiguration` or the `JoinConfiguration`.
    pub(super) node: Value,
    pub(super) cluster: Value,
    /// The [fields](super::kubelet_config::Given::fields) of the `KubeletConfiguration` that were given.
    pub(super) kubelet: Value,
    /// Whether a user has written any of it. Otherwise its ConfigMap gets a checksum.
    pub(super) has_own_kubelet: bool,
    pub(super) proxy_mode: String,
}

impl Configuration {
    /// A field of [`Self::node`]; empty if it is missing.
    pub(super) fn text(&self, pointer: &str) -> &str {
        self.node.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
    }

    pub(super) fn list(&self, pointer: &str) -> Vec<String> {
        texts(self.node.pointer(pointer).unwrap_or(&Value::Null))
    }

    pub(super) fn timeout(&self, name: &str) -> SimDuration {
        span(self.text(&format!("/timeouts/{name}")))
    }

    pub(super) fn version(&self) -> Version {
        let text = self.cluster["kubernetesVersion"].as_str();
        text.and_then(|text| text.parse().ok()).expect("it has been checked")
    }

    pub(super) fn cluster_name(&self) -> &str {
        self.cluster["clusterName"].as_str().expect("it has a default")
    }

    /// `HOST:PORT`.
    pub(super) fn endpoint(&self) -> Option<&str> {
        self.cluster["controlPlaneEndpoint"].as_str()
    }

    pub(super) fn pod_subnet(&self) -> Option<&str> {
        self.cluster["networking"]["podSubnet"].as_str()
    }

    pub(super) fn is_join(&self) -> bool {
        self.node["kind"] == JOIN
    }

    pub(super) fn is_control_plane(&self) -> bool {
        !self.is_join() || self.node["controlPlane"].is_object()
    }

    /// The part of [`Self::node`] that is about the machine's API server.
    pub(super) fn server(&self) -> &Value {
        if self.is_join() { &self.node["controlPlane"] } else { &self.node }
    }

    fn advertised_address(&self) -> Option<&str> {
        self.server()["localAPIEndpoint"]["advertiseAddress"].as_str()
    }

    /// The folder in which etcd keeps its data.
    pub(super) fn data_dir(&self) -> &str {
        self.cluster["etcd"]["local"]["dataDir"].as_str().expect("it has a default")
    }

    pub(super) fn certificate_key(&self) -> Option<&str> {
        self.server()["certificateKey"].as_str()
    }
}

/// A duration that has been checked. A negative one is over at once.
pub(super) fn span(text: &str) -> SimDuration {
    let nanos = go_parse::duration(text).expect("it has been checked");
    SimDuration::from_micros(nanos.max(0).unsigned_abs() / 1_000)
}

pub(super) fn texts(list: &Value) -> Vec<String> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str).map(str::to_owned).collect()
}

/// A document as kubeadm writes it.
pub(super) fn to_yaml(document: &Value) -> String {
    let mut document = document.clone();
    document.sort_all_objects();
    yaml::write(&document)
}

/// A list of images or a token as `-o json` prints it: indented by four spaces, in Go's order.
pub(super) fn to_json(document: &Value) -> String {
    const ORDER: [&str; 8] =
        ["kind", "apiVersion", "images", "token", "description", "expires", "usages", "groups"];

    let fields = ORDER.into_iter().filter_map(|name| Some((name, document.get(name)?)));
    let fields: Vec<_> = fields.map(|(name, value)| format!("{name:?}: {value:#}")).collect();
    let indent = |line: &str| " ".repeat(4 + line.len() - line.trim_start().len());
    let body: String = fields.join(",\n").lines().map(|line| indent(line) + line + "\n").collect();
    format!("{{\n{body}}}\n")
}

/// As Go prints a list of errors.
pub(super) fn aggregate(errors: &[String]) -> Result<(), String> {
    match errors {
        [] => Ok(()),
        [only] => Err(only.clone()),
        _ => Err(format!("[{}]", errors.join(", "))),
    }
}

fn document_of(arguments: &Arguments, flags: &[(&str, &str)]) -> Value {
    let mut document = json!({});
    for (flag, path) in flags {
        let Some(given) = arguments.setting(flag) else { continue };
        let value = match path.strip_suffix("[]") {
            // An empty flag does not replace what another flag or the file has said.
            Some(_) if given.values.iter().all(String::is_empty) => continue,
            None if given.value.is_empty() => continue,
            Some(_) => json!(given.split()),
            None if path.ends_with("Port") => json!(given.value.parse::<i64>().ok()),
            None => json!(given.value),
        };
        let names = path.trim_end_matches("[]").split('.');
        *names.fold(&mut document, |parent, name| &mut parent[name]) = value;
    }
    document
}

impl Workflow<'_> {
    /// `kind` is [`INIT`] or [`JOIN`].
    pub(super) fn configure(&mut self, kind: &'static str) -> Attempt {
        self.take_configuration(kind)?;
        self.refuse_other_cluster()?;
        self.refuse_other_name()?;
        self.refuse_other_address()
    }

    /// For `certs` and `kubeconfig`, which go by the defaults if they have no file.
    pub(super) fn configure_for_files(&mut self) -> Attempt {
        if self.run.arguments.flags.config.non_empty().is_some() {
            return self.take_configuration(INIT);
        }
        self.take_defaults(INIT);
        self.lay_over(CLUSTER, &document_of(&self.run.arguments, &CLUSTER_FLAGS))
    }

    /// It may be that of another cluster or machine.
    pub(super) fn take_configuration(&mut self, kind: &'static str) -> Attempt {
        self.take_defaults(kind);
        match self.run.arguments.flags.config.non_empty().map(str::to_owned) {
            Some(file) => self.read_configuration(&file, kind)?,
            None if kind == JOIN => self.take_join_flags()?,
            None => self.take_init_flags()?,
        }
        self.lay_over(kind, &document_of(&self.run.arguments, &NODE_FLAGS))?;

        self.complete_node()?;
        self.complete_cluster()?;
        self.validate()?;
        self.take_ignored_checks()
    }

    /// For the commands that go by the configuration in the cluster.
    pub(super) fn configure_by_flags(&mut self) -> Attempt {
        if self.run.arguments.flags.config.is_given() {
            let command = &self.run.arguments.words[0];
            return Err(Failure::NotModelled(format!(
                "kubeadm {command} --config is not modelled"
            )));
        }

        self.take_defaults(INIT);
        self.lay_over(INIT, &document_of(&self.run.arguments, &NODE_FLAGS))?;
        self.lay_over(CLUSTER, &document_of(&self.run.arguments, &CLUSTER_FLAGS))?;
        self.complete_socket();
        aggregate(&validation::registration_errors(&self.run.configuration))?;
        self.take_ignored_checks()
    }

    fn take_defaults(&mut self, kind: &str) {
        let version = self.package_version("kubeadm");
        self.run.configuration = Configuration {
            node: fields::node_defaults(kind, self.node().name),
            cluster: fields::cluster_defaults(version, &self.blueprint().dns_domain),
            ..Configuration::default()
        };
    }

    pub(super) fn package_version(&mut self, package: &str) -> Version {
        self.link.system().host().packages.version(package)
    }

    pub(super) fn lay_over(&mut self, kind: &str, given: &Value) -> Attempt {
        let Configuration { node, cluster, .. } = &mut self.run.configuration;
        let mut overlay = Overlay::new(kind);
        let applied = overlay.apply(if kind == CLUSTER { cluster } else { node }, given, "");
        if let Err(Failure::Fatal(error)) = &applied {
            self.warn_of_decoding(API_VERSION, kind, error)?;
        }
        applied?;
        Ok(self.warn_of_unknown(API_VERSION, kind, &overlay.unknown)?)
    }

    fn take_init_flags(&mut self) -> Attempt {
        let mut node = document_of(&self.run.arguments, &SERVER_FLAGS);
        // `token create` only prints its `--certificate-key`.
        if self.run.arguments.words[0] == "token" {
            node = json!({});
        }
        node["bootstrapTokens"] = json!([token::of_flags(&self.run.arguments)?]);
        self.lay_over(INIT, &node)?;
        self.lay_over(CLUSTER, &document_of(&self.run.arguments, &CLUSTER_FLAGS))
    }

    fn take_join_flags(&mut self) -> Attempt {
        let arguments = &self.run.arguments;
        let mut node = json!({});
        if let Some(endpoint) = arguments.words.get(1) {
            node["discovery"] = document_of(arguments, &DISCOVERY_FLAGS);
            let discovery = &mut node["discovery"]["bootstrapToken"];
            discovery["apiServerEndpoint"] = endpoint.as_str().into();
            discovery["unsafeSkipCAVerification"] =
                arguments.flags.discovery_token_unsafe_skip_ca_verification.into();
        }

        let server = document_of(arguments, &SERVER_FLAGS);
        if arguments.flags.control_plane {
            node["controlPlane"] = server;
        } else if server != json!({})
            && server != json!({"localAPIEndpoint": {"bindPort": API_PORT}})
        {
            let text = "[preflight] WARNING: --control-plane is also required when passing \
                control-plane related flags such as [certificate-key, apiserver-advertise-address, \
                apiserver-bind-port]";
            self.log('W', "join.go:398", text);
        }
        self.lay_over(JOIN, &node)
    }

    /// Source: `SetInitDynamicDefaults`, up to the `ClusterConfiguration`.
    fn complete_node(&mut self) -> Attempt {
        if !self.run.configuration.is_join() {
            self.complete_tokens()?;
        }

        let name = self.run.configuration.text("/nodeRegistration/name").trim().to_lowercase();
        self.run.configuration.node["nodeRegistration"]["name"] = name.into();
        self.complete_socket();

        match self.run.configuration.advertised_address() {
            Some(text) if text.parse::<IpAddr>().is_err() => Err(format!(
                "couldn't use {text:?} as \"apiserver-advertise-address\", must be ipv4 or ipv6 address"
            )
            .into()),
            _ => Ok(()),
        }
    }

    /// Brings the `ClusterConfiguration` into the form in which it is stored. Source:
    /// `SetClusterDynamicDefaults`.
    pub(super) fn complete_cluster(&mut self) -> Attempt {
        let own = self.package_version("kubeadm");
        let cluster = &mut self.run.configuration.cluster;
        let text = cluster["kubernetesVersion"].as_str().unwrap_or_default();
        let version = validation::find_version(text, own)?;
        validation::check_supported(version, own)?;
        cluster["kubernetesVersion"] = version.to_string().into();

        if let Some(endpoint) = cluster["controlPlaneEndpoint"].as_str() {
            validation::check_endpoint(endpoint)?;
            let host = endpoint.trim_suffix(':');
            if !host.contains(':') {
                cluster["controlPlaneEndpoint"] = format!("{host}:{API_PORT}").into();
            }
        }

        let names = texts(&cluster["apiServer"]["certSANs"]);
        if !names.is_empty() {
            cluster["apiServer"]["certSANs"] = names.iter().map(|it| it.to_lowercase()).collect();
        }
        Ok(())
    }

    /// Source: `ValidateInitConfiguration`, `ValidateJoinConfiguration`.
    fn validate(&mut self) -> Result<(), String> {
        let configuration = &mut self.run.configuration;
        let registration = validation::registration_errors(configuration);
        let mut errors = if configuration.is_join() {
            [discovery::errors(configuration), registration].concat()
        } else {
            let tokens = token::errors(configuration);
            [registration, tokens, validation::cluster_errors(configuration)].concat()
        };
        errors.extend(validation::certificate_key_error(configuration));
        aggregate(&errors)
    }

    fn take_ignored_checks(&mut self) -> Attempt {
        let of_file = self.run.configuration.list("/nodeRegistration/ignorePreflightErrors");
        let ignored = validation::ignored_checks(&of_file, &self.run.arguments)?;
        self.run.configuration.node["nodeRegistration"]["ignorePreflightErrors"] = ignored.into();
        Ok(())
    }

    /// Fails for a valid `ClusterConfiguration` that podlab's one cluster cannot have.
    pub(super) fn refuse_other_cluster(&self) -> Attempt {
        let configuration = &self.run.configuration;
        if let Some(text) = configuration.pod_subnet() {
            if text.contains(':') {
                return Err(Failure::NotModelled("IPv6 is not modelled".to_owned()));
            }
            Subnet::parse(text).map_or(Ok(()), Subnet::check_free)?;
        }

        let names = serving_names(self.node().name, self.node().config.address);
        let extra = texts(&configuration.cluster["apiServer"]["certSANs"]);
        if let Some(name) = extra.iter().find(|it| !configuration.is_join() && !names.contains(it))
        {
            return Err(Failure::NotModelled(format!(
                "the name {name} in the certificate of the API server is not modelled; it has {}",
                names.join(", ")
            )));
        }

        let Some(endpoint) = configuration.endpoint() else { return Ok(()) };
        let host = endpoint.trim_suffix(&format!(":{API_PORT}"));
        let address = host.parse().ok().or_else(|| self.link.address_of(host));
        if address.is_some_and(|address| self.blueprint().has_api_at(address)) {
            return Ok(());
        }
        Err(Failure::NotModelled(format!(
            "the endpoint {host} is not modelled; give {}:{API_PORT}, or the name or address of a \
             control plane machine",
            balancer::NAME
        )))
    }

    fn refuse_other_name(&self) -> Attempt {
        let configuration = &self.run.configuration;
        let name = &**self.node().name;

        // The flag counts as it was typed, even in capitals.
        let typed = self.run.arguments.setting("node-name").map(|flag| flag.value.as_str());
        let extra =
            static_pods::arguments(&configuration.node["nodeRegistration"]["kubeletExtraArgs"]);
        let overridden = extra.iter().rfind(|[flag, _]| *flag == "hostname-override");
        let wanted =
            [Some(configuration.text("/nodeRegistration/name")), typed, overridden.map(|it| it[1])];
        if let Some(other) = wanted.into_iter().flatten().find(|it| !it.is_empty() && *it != name) {
            let text = format!("the node name {other:?} is not modelled; this machine is {name}");
            return Err(Failure::NotModelled(text));
        }
        Ok(())
    }

    pub(super) fn refuse_other_address(&self) -> Attempt {
        let (name, address) = (self.node().name, self.node().config.address.to_string());
        match self.run.configuration.advertised_address() {
            Some(other) if other != address && other != "0.0.0.0" => Err(Failure::NotModelled(
                format!("the advertise address {other} is not modelled; {name} has {address}"),
            )),
            _ => Ok(()),
        }
    }

    fn complete_socket(&mut self) {
        let socket = self.run.configuration.text("/nodeRegistration/criSocket").to_owned();
        if socket.starts_with("unix") {
            return;
        }

        let text = format!(
            "Usage of CRI endpoints without URL scheme is deprecated and can cause kubelet errors in \
             the future. Automatically prepending scheme \"unix\" to the \"criSocket\" with value \
             {socket:?}. Please update your configuration!"
        );
        self.log('W', "initconfiguration.go:127", &text);
        self.run.configuration.node["nodeRegistration"]["criSocket"] =
            format!("unix://{socket}").into();
    }
}
