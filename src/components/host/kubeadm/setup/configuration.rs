//! The configuration of one run: kubeadm's defaults, with the file of `--config` or the flags laid
//! over them.
//!
//! Source: `util/config`, `apis/kubeadm/validation/validation.go`.

use serde_json::{Value, json};

use podlab_engine::{SimDuration, Sort};
use podlab_model::version::Version;
use podlab_model::yaml;

use super::arguments::Arguments;
use super::fields::{self, API_VERSION, CLUSTER, INIT, JOIN, Overlay, PROXY};
use super::workflow::{Attempt, Failure, Workflow};
use super::{shared_keys, token};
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
    /// The fields of the `KubeletConfiguration` that were given.
    pub(super) kubelet: Value,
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
        SimDuration::parse(self.text(&format!("/timeouts/{name}"))).expect("it has been checked")
    }

    pub(super) fn version(&self) -> Version {
        let text = self.cluster["kubernetesVersion"].as_str();
        text.and_then(|text| text.parse().ok()).expect("it has been checked")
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

    pub(super) fn certificate_key(&self) -> Option<&str> {
        self.server()["certificateKey"].as_str()
    }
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

/// A document as `-o json` prints it, indented by four spaces.
pub(super) fn to_json(document: &Value) -> String {
    let text = format!("{document:#}");
    let indent = |line: &str| " ".repeat(line.len() - line.trim_start().len());
    text.lines().map(|line| indent(line) + line + "\n").collect()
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
        let version = self.package_version("kubeadm");
        self.run.configuration = Configuration {
            node: fields::node_defaults(kind, self.node().name),
            cluster: fields::cluster_defaults(version, &self.blueprint().dns_domain),
            ..Configuration::default()
        };

        match self.run.arguments.flags.config.get().map(str::to_owned) {
            Some(file) => self.read_configuration(&file, kind)?,
            None if kind == JOIN => self.take_join_flags()?,
            None => self.take_init_flags()?,
        }
        self.lay_over(kind, &document_of(&self.run.arguments, &NODE_FLAGS))?;

        self.check_cluster()?;
        self.check_node()
    }

    pub(super) fn package_version(&mut self, package: &str) -> Version {
        self.link.system().host().packages.version(package)
    }

    pub(super) fn lay_over(&mut self, kind: &str, given: &Value) -> Attempt {
        let Configuration { node, cluster, .. } = &mut self.run.configuration;
        let mut overlay = Overlay::new(kind);
        overlay.apply(if kind == CLUSTER { cluster } else { node }, given, "")?;

        if !overlay.unknown.is_empty() {
            let fields: Vec<_> =
                overlay.unknown.iter().map(|path| format!("unknown field {path:?}")).collect();
            let text = format!(
                "error unmarshaling configuration schema.GroupVersionKind{{Group:\"kubeadm.k8s.io\", \
                 Version:\"v1beta4\", Kind:{kind:?}}}: strict decoding error: {}",
                fields.join(", ")
            );
            self.log('W', "initconfiguration.go:332", &text);
        }
        Ok(())
    }

    fn take_init_flags(&mut self) -> Attempt {
        let mut node = document_of(&self.run.arguments, &SERVER_FLAGS);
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
        } else if server != json!({}) {
            let text = "[preflight] WARNING: --control-plane is also required when passing \
                control-plane related flags such as [certificate-key, apiserver-advertise-address, \
                apiserver-bind-port]";
            self.log('W', "join.go:398", text);
        }
        self.lay_over(JOIN, &node)
    }

    fn read_configuration(&mut self, file: &str, wanted: &str) -> Attempt {
        let text = self.run.launch.configuration.clone().unwrap_or(Err("invalid argument".into()));
        let text = text
            .map_err(|why| format!("unable to read config from {file:?} : open {file}: {why}"))?;
        let documents = yaml::read(file, &text).map_err(|error| error.to_string())?;

        let mut has_own_kind = false;
        for yaml::Document { value, .. } in documents.iter().filter(|it| !it.value.is_null()) {
            let version = value["apiVersion"].as_str().unwrap_or_default();
            let kind = value["kind"].as_str().unwrap_or_default();
            if version.is_empty() || kind.is_empty() {
                let version = if version.is_empty() { "/" } else { version };
                return Err(format!(
                    "invalid configuration for GroupVersionKind {version}, Kind={kind}: kind and \
                     apiVersion is mandatory information that must be specified"
                )
                .into());
            }
            if version.starts_with("kubeadm.k8s.io/") && version != API_VERSION {
                return Err(Failure::NotModelled(format!(
                    "{version} is not modelled; use {API_VERSION}"
                )));
            }

            match (wanted, kind) {
                (INIT, INIT | CLUSTER) | (JOIN, JOIN) => {
                    has_own_kind = true;
                    self.lay_over(kind, value)?;
                }
                (INIT, "KubeletConfiguration") => self.run.configuration.kubelet = value.clone(),
                (INIT, PROXY) => self.run.configuration.proxy_mode = proxy_mode(value)?,
                _ => {
                    let text = format!(
                        "[config] WARNING: Ignored configuration document with GroupVersionKind {version}, Kind={kind}"
                    );
                    self.log('W', "initconfiguration.go:361", &text);
                }
            }
        }

        if has_own_kind {
            return Ok(());
        }
        let kinds = if wanted == JOIN {
            JOIN
        } else {
            "InitConfiguration or ClusterConfiguration kind was"
        };
        Err(format!("no {kinds} found in the configuration file").into())
    }

    /// Checks the `ClusterConfiguration`, and brings it into the form in which it is stored.
    pub(super) fn check_cluster(&mut self) -> Attempt {
        let own = self.package_version("kubeadm");
        let cluster = &mut self.run.configuration.cluster;
        let version =
            resolve_version(cluster["kubernetesVersion"].as_str().unwrap_or_default(), own)?;
        cluster["kubernetesVersion"] = version.to_string().into();

        if let Some(text) = self.run.configuration.pod_subnet() {
            Subnet::check(text)?;
        }

        let names = serving_names(self.node().name, self.node().config.address);
        let extra = texts(&self.run.configuration.cluster["apiServer"]["certSANs"]);
        let is_own = !self.run.configuration.is_join();
        if let Some(name) = extra.iter().find(|name| is_own && !names.contains(name)) {
            return Err(Failure::NotModelled(format!(
                "the name {name} in the certificate of the API server is not modelled; it has {}",
                names.join(", ")
            )));
        }

        let Some(endpoint) = self.run.configuration.endpoint() else { return Ok(()) };
        let host = endpoint.strip_suffix(&format!(":{API_PORT}")).unwrap_or(endpoint);
        let address = host.parse().ok().or_else(|| self.link.address_of(host));
        if !address.is_some_and(|address| self.blueprint().has_api_at(address)) {
            return Err(Failure::NotModelled(format!(
                "the endpoint {endpoint} is not modelled; give {}:{API_PORT}, or the name or address \
                 of a control plane machine",
                balancer::NAME
            )));
        }
        self.run.configuration.cluster["controlPlaneEndpoint"] =
            format!("{host}:{API_PORT}").into();
        Ok(())
    }

    fn check_node(&mut self) -> Attempt {
        let configuration = &self.run.configuration;
        let name = &**self.node().name;
        let wanted = configuration.text("/nodeRegistration/name");
        if !wanted.eq_ignore_ascii_case(name) {
            let text = format!("the node name {wanted:?} is not modelled; this machine is {name}");
            return Err(Failure::NotModelled(text));
        }

        let address = self.node().config.address.to_string();
        let advertised = configuration.server()["localAPIEndpoint"]["advertiseAddress"].as_str();
        if let Some(other) = advertised.filter(|given| *given != address && *given != "0.0.0.0") {
            let text =
                format!("the advertise address {other} is not modelled; {name} has {address}");
            return Err(Failure::NotModelled(text));
        }

        for value in
            configuration.node["timeouts"].as_object().into_iter().flat_map(|all| all.values())
        {
            if value.as_str().and_then(SimDuration::parse).is_none() {
                return Err(format!("time: invalid duration {value}").into());
            }
        }
        if let Some(key) = configuration.certificate_key() {
            let parent = if configuration.is_join() { "controlPlane." } else { "" };
            shared_keys::check_key(key)
                .map_err(|why| format!("{parent}certificateKey: Invalid value: {key:?}: {why}"))?;
        }

        self.take_ignored_checks()?;
        let registration = &mut self.run.configuration.node["nodeRegistration"];
        if let Some(path) = registration["criSocket"].as_str().filter(|it| it.starts_with('/')) {
            registration["criSocket"] = format!("unix://{path}").into();
        }
        if self.run.configuration.is_join() { Ok(()) } else { self.complete_tokens() }
    }

    /// Those of the flag count together with those of the file.
    fn take_ignored_checks(&mut self) -> Attempt {
        let mut names = self.run.configuration.list("/nodeRegistration/ignorePreflightErrors");
        let flags = self.run.arguments.flags.ignore_preflight_errors.split();
        names.extend(flags.into_iter().map(str::to_owned));

        let mut names: Vec<String> = names.iter().map(|name| name.to_lowercase()).collect();
        names.stable_sort();
        names.dedup();
        if names.len() > 1 && names.iter().any(|name| name == "all") {
            return Err(format!(
                "ignore-preflight-errors: Invalid value: {:?}: don't specify individual checks if 'all' is used",
                names.join(",")
            )
            .into());
        }
        self.run.configuration.node["nodeRegistration"]["ignorePreflightErrors"] = names.into();
        Ok(())
    }
}

/// A label such as `stable-1` stands for the release of kubeadm itself.
fn resolve_version(text: &str, own: Version) -> Result<Version, Failure> {
    let is_number = text.trim_start_matches('v').split('.').all(|part| part.parse::<u32>().is_ok());
    let version = match text {
        "stable" | "stable-1" | "latest" | "latest-1" => own,
        _ if text == format!("stable-1.{}", own.minor) => own,
        _ if text.starts_with("stable-") || is_number && text.split('.').count() == 3 => text
            .parse()
            .map_err(|why: String| Failure::NotModelled(why.replace("podlab has", "there is")))?,
        _ => {
            return Err(format!(
                "version {text:?} doesn't match patterns for neither semantic version nor labels (stable, latest, ...)"
            )
            .into());
        }
    };

    if version.minor + 1 < own.minor {
        return Err(format!(
            "this version of kubeadm only supports deploying clusters with the control plane version >= 1.{}.0. \
             Current version: {version}",
            own.minor - 1
        )
        .into());
    }
    Ok(version)
}

fn proxy_mode(document: &Value) -> Result<String, Failure> {
    let mut names = document.as_object().into_iter().flat_map(|fields| fields.keys());
    match names.find(|name| !matches!(name.as_str(), "apiVersion" | "kind" | "mode")) {
        Some(name) => Err(Failure::NotModelled(format!("{name} of a {PROXY} is not modelled"))),
        None => Ok(document["mode"].as_str().unwrap_or_default().to_owned()),
    }
}
