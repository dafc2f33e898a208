//! The files that a component's flags name. It sees only those that its Pod mounts.

use std::sync::Arc;

use podlab_kubectl::kubeconfig::{FileError, Host};
use podlab_kubectl::workspace;
use podlab_machine::fs::{Directory, Node, content, path};
use podlab_x509::{Certificate, KeyPairError, PrivateKey, check_key_pair};

use super::Launch;
use super::failure::{Blame, Failure, Form};
use crate::control_plane::static_pod::StaticPod;
use crate::nodes::node::ClusterNode;

/// Source: Linux, `MAXSYMLINKS`.
const LINKS_MAX: usize = 40;

/// The files of a machine, as the container of a static Pod sees them.
#[derive(Clone, Copy)]
pub(super) struct Files<'a> {
    pub(super) pod: &'a StaticPod,
    root: &'a Directory,
}

impl<'a> Files<'a> {
    pub(super) fn new(pod: &'a StaticPod, root: &'a Directory) -> Self {
        Self { pod, root }
    }

    pub(super) fn read(&self, path: &str) -> Result<Arc<Vec<u8>>, FileError> {
        let mut path = path.to_owned();
        for _ in 0..LINKS_MAX {
            let mounted = self.pod.mounted(&path).ok_or(FileError::NotFound)?;
            let volume_type = mounted.whole.map(|volume| volume.type_.as_deref());

            return match (self.root.get(&path::parts("/", &mounted.path)), volume_type) {
                (Some(Node::File(file)), _) => content::whole(&path, file)
                    .map_err(|refusal| FileError::Other(refusal.to_string())),
                (Some(Node::Link(target)), _) => {
                    // The link is followed inside the container.
                    path = workspace::join(&format!("{path}/.."), target);
                    continue;
                }
                // What is missing at the root of a volume is created before the container starts.
                (None, Some(Some("FileOrCreate"))) => Ok(Arc::default()),
                (Some(Node::Directory(_)), _) | (None, Some(_)) => Err(FileError::IsDirectory),
                (None, None) => Err(FileError::NotFound),
            };
        }
        Err(FileError::Other("too many levels of symbolic links".to_owned()))
    }

    /// Blames the file at `path`, or the lack of a mount.
    pub(super) fn blame(&self, flag: &str, path: &str) -> Blame {
        let flag = flag.to_owned();
        let is_on_machine = self.root.get(&path::parts("/", path)).is_some();
        match self.pod.host_path(path) {
            Some(path) => Blame::File { flag, path },
            None if is_on_machine => Blame::Unmounted { flag, path: path.to_owned() },
            None => Blame::Flag(flag),
        }
    }
}

/// The text of a file as the container of a static Pod sees it.
pub(crate) fn read_mounted(pod: &StaticPod, node: &ClusterNode, path: &str) -> Option<String> {
    let bytes = Files::new(pod, node.machine.host_files()).read(path).ok()?;
    Some(String::from_utf8_lossy(&bytes).into_owned())
}

impl Host for Files<'_> {
    fn folder(&self) -> String {
        "/".to_owned()
    }

    fn variable(&self, _: &str) -> Option<String> {
        None
    }

    fn read(&mut self, path: &str) -> Result<Arc<Vec<u8>>, FileError> {
        Files::read(self, path)
    }

    fn check_writable(&mut self, _: &str) -> Result<(), FileError> {
        Ok(())
    }
}

impl Launch<'_> {
    /// An error about the file that a flag names.
    pub(super) fn file_failure(&self, flag: &str, message: String) -> Failure {
        let blame = match self.flags.last(flag) {
            Some(path) => self.files.blame(flag, path),
            None => Blame::Flag(flag.to_owned()),
        };
        Failure { message, blame, form: Form::Command }
    }

    /// `None` if the flag is not given. Fails as Go's `os.ReadFile` does.
    pub(super) fn read(&self, flag: &str) -> Result<Option<Arc<Vec<u8>>>, Failure> {
        let Some(path) = self.flags.last(flag) else { return Ok(None) };
        self.files.read(path).map(Some).map_err(|error| {
            let call = if error == FileError::IsDirectory { "read" } else { "open" };
            self.file_failure(flag, format!("{call} {path}: {error}"))
        })
    }

    /// `None` unless both flags are given. Fails as Go's `tls.LoadX509KeyPair` does.
    pub(super) fn key_pair(
        &self,
        certificate_flag: &str,
        key_flag: &str,
    ) -> Result<Option<Certificate>, Failure> {
        let certificate = self.read(certificate_flag)?;
        let key = self.read(key_flag)?;
        let Some((certificate, key)) = certificate.zip(key) else { return Ok(None) };

        check_key_pair(&certificate, &key).map(Some).map_err(|error| {
            let flag = match error {
                KeyPairError::NoCertificate
                | KeyPairError::KeyAsCertificate
                | KeyPairError::MalformedCertificate => certificate_flag,
                _ => key_flag,
            };
            self.file_failure(flag, error.to_string())
        })
    }

    /// The authorities by which a server checks its clients. `purpose` is the program's name for
    /// them. Source: `apiserver/pkg/server/dynamiccertificates/dynamic_cafile_content.go`.
    pub(super) fn check_bundle(&self, flag: &str, purpose: &str) -> Result<(), Failure> {
        if self.read(flag)?.is_none_or(|pem| Certificate::from_pem(&pem).is_some()) {
            return Ok(());
        }

        let path = self.flags.last(flag).unwrap_or_default();
        let text = format!(
            "error loading CA bundle for \"{purpose}::{path}\": data does not contain any valid \
             RSA or ECDSA certificates"
        );
        Err(self.file_failure(flag, text))
    }

    /// Source: `PrivateKeyFromFile` in `client-go/util/keyutil/key.go`.
    pub(super) fn check_private_key(&self, flag: &str) -> Result<(), Failure> {
        if self.read(flag)?.is_none_or(|pem| PrivateKey::from_pem(&pem).is_some()) {
            return Ok(());
        }

        let path = self.flags.last(flag).unwrap_or_default();
        let text = format!(
            "error reading private key file {path}: data does not contain a valid RSA or ECDSA \
             private key"
        );
        Err(self.file_failure(flag, text))
    }
}
