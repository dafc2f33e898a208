//! The phases `certs` and `kubeconfig`: they write the files that a machine lacks, and leave the
//! others as they are.
//!
//! Source: `phases/certs`, `phases/kubeconfig`.

use std::net::IpAddr;
use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use podlab_engine::Sort;
use podlab_machine::cri::Certificate;

use super::configuration::texts;
use super::workflow::{Attempt, Failure, Workflow};
use crate::balancer::API_PORT;
use crate::node::{NodeMut, NodeRef};
use crate::pki::files::{AUTHORITIES, Authority, CA, LEAVES, Leaf, SERVICE_NAMES, SERVING};
use crate::pki::kubeconfig::Target;
use crate::pki::loading::{self, PKI, base_name, key_file};
use crate::pki::{YEAR, kubeconfig, unix_seconds, x509};

/// What `kubeadm init` makes, in its order. `sa` is a pair of keys.
pub(super) const NAMES: [&str; 11] = [
    "ca",
    "apiserver",
    "apiserver-kubelet-client",
    "front-proxy-ca",
    "front-proxy-client",
    "etcd-ca",
    "etcd-server",
    "etcd-peer",
    "etcd-healthcheck-client",
    "apiserver-etcd-client",
    "sa",
];

pub(super) fn announce_folder(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.say(&format!("[certs] Using certificateDir folder {PKI:?}"));
    Ok(())
}

pub(super) fn announce_kubeconfigs(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.say("[kubeconfig] Using kubeconfig folder \"/etc/kubernetes\"");
    Ok(())
}

pub(super) fn write_for_phase(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.write_certificate(workflow.run.phase.trim_start_matches("certs/"))
}

pub(super) fn write_kubeconfig_for_phase(workflow: &mut Workflow<'_>) -> Attempt {
    workflow
        .write_kubeconfig(&format!("{}.conf", workflow.run.phase.trim_start_matches("kubeconfig/")))
}

impl Workflow<'_> {
    /// `name` is one of [`NAMES`].
    pub(super) fn write_certificate(&mut self, name: &str) -> Attempt {
        if let Some(authority) = AUTHORITIES.into_iter().find(|authority| authority.name == name) {
            return self.write_authority(authority);
        }
        if let Some(leaf) = LEAVES.iter().find(|leaf| leaf.name == name) {
            return self.write_leaf(leaf);
        }

        let private = format!("{PKI}/sa.key");
        if self.has_file(&private) {
            loading::check_key_file(self.node(), &private).map_err(|why| {
                format!("file sa.key existed but it could not be loaded properly: {why}")
            })?;
            self.say("[certs] Using the existing \"sa\" key");
        } else {
            self.say("[certs] Generating \"sa\" key and public key");
            self.install(&[&private, &format!("{PKI}/sa.pub")]);
            self.note_same_key("sa");
        }
        Ok(())
    }

    fn write_authority(&mut self, authority: &Authority) -> Attempt {
        let base = base_name(authority.file);
        let key = key_file(authority.file);

        let found = loading::certificate(self.node(), authority.file);
        if let Ok(certificate) = &found {
            self.warn_if_expired(base, certificate);
        }

        let has_key = loading::check_key_file(self.node(), &key).is_ok();
        match (found.err(), has_key) {
            (None, _) if self.run.configuration.is_join() => {
                if !loading::is_authority(self.node(), authority) {
                    return Err(format!("certificate {:?} is not a CA", authority.name).into());
                }
            }
            (None, true) => {
                self.say(&format!("[certs] Using existing {base} certificate authority"))
            }
            (None, false) => {
                self.say(&format!("[certs] Using existing {base} keyless certificate authority"))
            }
            (Some(error), _) if self.has_file(&key) || self.has_file(authority.file) => {
                return Err(format!(
                    "failure loading {base} certificate: failed to load certificate: {error}"
                )
                .into());
            }
            (Some(_), _) => {
                self.say(&format!("[certs] Generating {base:?} certificate and key"));
                self.install(&[authority.file, &key]);
                self.note_same_key(base);
            }
        }
        Ok(())
    }

    /// A learner must not conclude that a lost authority is so easily replaced.
    fn note_same_key(&mut self, name: &str) {
        if self.has_control_plane() {
            self.complain(&format!(
                "podlab: the key of {name} is the same as before. A real one would be new, and nothing \
                 that the old one has signed would be accepted.\n"
            ));
        }
    }

    fn write_leaf(&mut self, leaf: &Leaf) -> Attempt {
        let base = base_name(leaf.file);
        let key = key_file(leaf.file);
        let authority = leaf.authority;
        let found = loading::certificate(self.node(), leaf.file);

        // `init` does not look for the key of a certificate that exists.
        if !self.run.configuration.is_join()
            && let Ok(certificate) = &found
        {
            self.warn_if_expired(base, certificate);
            loading::certificate(self.node(), authority.file)
                .map_err(|why| format!("couldn't load CA certificate {}: {why}", authority.name))?;
            loading::verify(self.node(), leaf, self.now()).map_err(|why| {
                let signer = base_name(authority.file);
                format!("[certs] certificate {base} not signed by CA certificate {signer}: {why}")
            })?;
            self.say(&format!("[certs] Using existing {base} certificate and key on disk"));
            return Ok(());
        }

        // Without the key of the authority, a joining machine must have been given the certificate.
        if self.run.configuration.is_join()
            && loading::check_key_file(self.node(), &key_file(authority.file)).is_err()
        {
            return loading::check_signed(self.node(), leaf, leaf.name, self.now()).map_err(|why| {
                format!(
                    "could not load expected certificate {:?} or validate the existence of key {:?} \
                     for it: {why}",
                    leaf.name, authority.name
                )
                .into()
            });
        }

        loading::check_signer(self.node(), authority)
            .map_err(|why| format!("couldn't load CA certificate {}: {why}", authority.name))?;
        loading::check_signing_key(self.node(), authority).map_err(|why| {
            why.behind(&format!("failed to generate certificate {:?}", leaf.name))
        })?;
        if self.has_file(&key) || self.has_file(leaf.file) {
            self.check_existing(leaf).map_err(|why| {
                format!("failed to write or validate certificate {:?}: {why}", leaf.name)
            })?;
            self.say(&format!("[certs] Using the existing {base:?} certificate and key"));
            return Ok(());
        }

        self.say(&format!("[certs] Generating {base:?} certificate and key"));
        self.install(&[&key]);
        let now = self.now();
        self.node_mut().issue_certificate(leaf, now);
        self.print_names(leaf.file);
        Ok(())
    }

    /// It notices a certificate that was copied from another machine. Source:
    /// `writeCertificateFilesIfNotExist`.
    fn check_existing(&self, leaf: &Leaf) -> Result<(), String> {
        let base = base_name(leaf.file);
        loading::check_key(self.node(), &key_file(leaf.file))
            .map_err(|why| format!("failure loading {base} key: {why}"))?;
        let certificate = loading::certificate(self.node(), leaf.file)
            .map_err(|why| format!("failure loading {base} certificate: {why}"))?;
        if loading::verify(self.node(), leaf, self.now()).is_err() {
            return Err(format!("certificate {base} is not signed by corresponding CA"));
        }

        let wanted = self.required_names(leaf);
        let Some(missing) = wanted.iter().find(|name| !certificate.names.contains(name)) else {
            return Ok(());
        };

        // Go lists only the names, or only the addresses.
        let is_address = |name: &str| name.parse::<IpAddr>().is_ok();
        let mut names = certificate.names;
        names.retain(|name| is_address(name) == is_address(missing));
        let why = match &names[..] {
            [] => format!("is not valid for any names, but wanted to match {missing}"),
            _ => format!("is valid for {}, not {missing}", names.join(", ")),
        };
        Err(format!("certificate {base} is invalid: x509: certificate {why}"))
    }

    /// Source: `GetAPIServerAltNames` and `getAltNames` in `util/pkiutil/pki_helpers.go`.
    fn required_names(&self, leaf: &Leaf) -> Vec<String> {
        let configuration = &self.run.configuration;
        let mut names = vec![self.node().name.to_string(), self.node().config.address.to_string()];
        if leaf.file == SERVING {
            names.extend(SERVICE_NAMES.map(str::to_owned));
            let port = format!(":{API_PORT}");
            names.extend(configuration.endpoint().map(|it| it.trim_end_matches(&port).to_owned()));
            names.extend(texts(&configuration.cluster["apiServer"]["certSANs"]));
        } else if matches!(leaf.name, "etcd-server" | "etcd-peer") {
            names.extend(["localhost", "127.0.0.1", "::1"].map(str::to_owned));
        } else {
            names.clear();
        }
        names
    }

    /// Source: `CheckCertificatePeriodValidity`.
    fn warn_if_expired(&mut self, base: &str, certificate: &Certificate) {
        if certificate.valid.1 >= unix_seconds(self.now()) {
            return;
        }

        let [from, until] = [certificate.valid.0, certificate.valid.1]
            .map(|time| x509::timestamp(time).strftime("%Y-%m-%d %H:%M:%S +0000 UTC").to_string());
        let text = format!(
            "WARNING: could not validate bounds for certificate {base}: the certificate has expired: \
             NotBefore: {from}, NotAfter: {until}"
        );
        self.log('W', "certs.go:474", &text);
    }

    /// A machine that has the certificate of an authority without its key, as one that once joined
    /// does, cannot begin a cluster. Source: `newInitData`.
    pub(super) fn refuse_external_authority(&self) -> Attempt {
        let [cluster, _, proxy] = AUTHORITIES;
        for (authority, title) in [(cluster, "CA"), (proxy, "front-proxy CA")] {
            if loading::is_external(self.node(), authority) {
                loading::check_external(self.node(), authority, self.now())
                    .map_err(|why| format!("invalid or incomplete external {title}: {why}"))?;
                return Err(Failure::NotModelled(format!(
                    "an external {title} is not modelled; this machine lacks {}",
                    key_file(authority.file)
                )));
            }
        }
        Ok(())
    }

    /// Source: `validateKubeConfig`.
    fn check_kubeconfig(&mut self, file: &str, server: &str) -> Result<(), String> {
        let mut document = kubeconfig::load(self.node(), file).map_err(|why| {
            format!("failed to load kubeconfig file {file} that already exists on disk: {why}")
        })?;
        let cluster = kubeconfig::current(&mut document, "cluster").map_err(|why| {
            let what = match why.starts_with("missing context") {
                true => "CurrentContext in Contexts",
                false => "the given CurrentContext Cluster in Clusters",
            };
            format!("failed to find {what} of the kubeconfig file {file}")
        })?;

        let embedded =
            cluster["certificate-authority-data"].as_str().filter(|data| !data.is_empty());
        let authority = embedded.and_then(|data| STANDARD.decode(data).ok()).or_else(|| {
            Some(self.node().read_file(cluster["certificate-authority"].as_str()?)?.into_bytes())
        });
        let trusted = podlab_x509::Certificate::all_in(&authority.unwrap_or_default());
        let count = trusted.len();
        if count == 0 {
            return Err(format!("the kubeconfig file {file:?} contains an invalid CA cert"));
        }
        if trusted.first() != loading::chain(self.node(), CA.file).first() {
            return Err(format!(
                "a kubeconfig file {file:?} exists but does not contain a trusted CA in its current \
                 context's cluster. Total CA certificates found: {count}"
            ));
        }

        let found = cluster["server"].as_str().unwrap_or_default();
        if found != server {
            let text = format!(
                "a kubeconfig file {file:?} exists already but has an unexpected API Server URL: \
                 expected: {server}, got: {found}"
            );
            self.log('W', "kubeconfig.go:291", &text);
        }
        Ok(())
    }

    fn print_names(&mut self, file: &str) {
        let certificate = self.node().read_certificate(file);
        let Some(certificate) = certificate.filter(|one| !one.names.is_empty()) else { return };

        let (addresses, mut names): (Vec<String>, Vec<String>) =
            certificate.names.into_iter().partition(|name| name.parse::<IpAddr>().is_ok());
        names.stable_sort();
        self.say(&format!(
            "[certs] {} serving cert is signed for DNS names [{}] and IPs [{}]",
            base_name(file),
            names.join(" "),
            addresses.join(" ")
        ));
    }

    /// Writes these of the files that every control plane node of podlab has.
    fn install(&mut self, files: &[&str]) {
        // The authorities are as old as the cluster's machines, so that all have the same.
        let NodeRef { name, config, machine, is_on } = self.node();
        let (name, config) = (&Arc::clone(name), &mut Arc::clone(config));
        let mut model = NodeMut { name, config, machine: &mut machine.clone(), is_on };
        model.install_control_plane_certificates(self.blueprint().born);

        for file in files {
            if let Some(text) = model.view().read_file(file) {
                self.write_file(file, &text);
            }
        }
    }

    /// `name` is such as `admin.conf`.
    pub(super) fn write_kubeconfig(&mut self, name: &str) -> Attempt {
        let file = format!("/etc/kubernetes/{name}");
        loading::check_pair(self.node(), CA.file).map_err(|why| {
            format!("couldn't create a kubeconfig; the CA files couldn't be loaded: {why}")
        })?;
        loading::check_signing_key(self.node(), CA)
            .map_err(|why| why.behind("failure while creating a client certificate"))?;

        let server =
            if name.ends_with("admin.conf") { self.endpoint_url() } else { self.local_url() };
        if self.has_file(&file) {
            self.check_kubeconfig(&file, &server)?;
            self.say(&format!("[kubeconfig] Using existing kubeconfig file: {file:?}"));
            return Ok(());
        }

        self.say(&format!("[kubeconfig] Writing {name:?} kubeconfig file"));
        let leaf = LEAVES.iter().find(|leaf| leaf.name == name);
        let subject = leaf.map_or_else(|| self.node().kubelet_subject(), |it| it.subject.into());
        let certificate = self.client_certificate(&subject, YEAR)?;
        let text = self.kubeconfig_for(&server, |target| target.with_certificate(&certificate));
        self.write_file(&file, &text);
        Ok(())
    }

    /// That of a new kubeconfig is valid from the start of its authority. Source: `NewSignedCert`.
    pub(super) fn client_certificate(
        &self,
        subject: &str,
        seconds: i64,
    ) -> Result<Certificate, String> {
        let (start, _) = loading::certificate(self.node(), CA.file)?.valid;
        let now = unix_seconds(self.now());
        Ok(Certificate { valid: (start, now + seconds), ..CA.issue(subject, now) })
    }

    /// Lets `write` make a kubeconfig with the configured name and the machine's authority.
    pub(super) fn kubeconfig_for(
        &self,
        server: &str,
        write: impl FnOnce(Target<'_>) -> String,
    ) -> String {
        let authority = self.node().read_file(CA.file).unwrap_or_default();
        write(Target {
            name: self.run.configuration.cluster_name(),
            ..Target::new(server, &authority)
        })
    }

    /// kubeadm talks to etcd with these files. Source: `NewFromCluster` in `util/etcd/etcd.go`.
    pub(super) fn check_etcd_client(&self) -> Result<(), String> {
        let [client, authority] =
            ["healthcheck-client", "ca"].map(|it| format!("{PKI}/etcd/{it}.crt"));
        loading::check_pair(self.node(), &client)
            .and_then(|()| loading::certificate(self.node(), &authority).map(drop))
            .map_err(|why| format!("error creating etcd client: {why}"))
    }
}
