//! Makes the cluster's [`Kubeconfig`] follow the learner's `~/.kube/config`.
//!
//! The processes on the workstation read the file. The app and goals read the value. While the file
//! cannot be used, the value stays what it last was.

use std::sync::Arc;

use podlab_engine::{SimTime, SortedMap};
use podlab_kubectl::kubeconfig::{FileError, Host, Issuer, Kubeconfig};
use podlab_kubectl::workspace;
use podlab_machine::Machine;
use podlab_machine::fs::{Directory, File, Node, path};

use super::Kubectl;
use crate::pki::kubeconfig::{self, Validity};
use crate::pki::{self, Pki, YEAR};
use crate::profile;
use crate::spec::ClusterSpec;
use crate::state::Cluster;
use crate::workstation::HOME;

/// A kubeconfig on the workstation for the scripts of scenarios. It is the administrator's,
/// whatever becomes of `~/.kube/config`, and its certificate does not age.
pub(crate) const ADMIN_KUBECONFIG: &str = "/etc/podlab/admin.conf";

const LEARNERS: &str = "/root/.kube/config";
/// Source: Linux, `MAXSYMLINKS`.
const LINKS_MAX: usize = 40;

/// A path, and its content if it is a file.
type Reading = (String, Option<Arc<Vec<u8>>>);

/// What the value was last made of, or written to.
#[derive(Clone, Debug, Default)]
pub(super) struct ConfigFile {
    /// The kubeconfig first, and then the files that it names. A file that is written gets a new
    /// buffer, because this one is shared.
    readings: Vec<Reading>,
}

/// The learner's kubeconfig: the machine with the file, and what is made of it.
pub(crate) struct KubeconfigFile<'a> {
    machine: &'a mut Machine,
    kubectl: &'a mut Kubectl,
    pki: &'a mut Pki,
    spec: &'a ClusterSpec,
    now: SimTime,
}

impl Cluster {
    /// Whether the workstation has `~/.kube/config`.
    #[must_use]
    pub fn has_kubeconfig_file(&self) -> bool {
        read(self.workstation().machine().host_files(), LEARNERS).is_some()
    }

    pub(crate) fn kubeconfig_file(&mut self) -> KubeconfigFile<'_> {
        let Self { workplace, nodes, kubectl, pki, spec, now, .. } = self;
        KubeconfigFile { machine: workplace.machine_mut(nodes), kubectl, pki, spec, now: *now }
    }
}

impl KubeconfigFile<'_> {
    pub(crate) fn install(&mut self) {
        let now = pki::unix_seconds(self.now);
        let text = self.kubeconfig_text(&Kubeconfig::admin("default"), (now, now + 100 * YEAR));
        self.put_kubeconfig(ADMIN_KUBECONFIG, text);

        let text = self.kubeconfig_text(self.kubectl.config(), self.pki.administrators_validity());
        self.kubectl.file = ConfigFile { readings: vec![(LEARNERS.into(), None)] };
        self.replace_kubeconfig_file(text);
    }

    /// Where there is no cluster yet, the learner has to fetch a kubeconfig.
    pub(crate) fn remove(&mut self) {
        self.machine.host_files_mut().remove(&["root", ".kube"]);
        self.follow();
    }

    fn kubeconfig_text(&self, config: &Kubeconfig, valid: Validity) -> String {
        let issuer = Issuer {
            server: &self.spec.server_url(),
            authority: self.pki.authority(),
            issue: &|user| kubeconfig::issue(user, valid),
        };
        match self.spec.profile {
            Some(_) => config.to_text_for(profile::CLUSTER, &issuer),
            None => config.to_text(&issuer),
        }
    }

    /// If the learner has put a file in the place of a folder, nothing is written.
    fn put_kubeconfig(&mut self, name: &str, text: String) {
        let mut file = File::new(text, 0o600);
        file.meta.modified = self.now;

        let root = self.machine.host_files_mut();
        let parts = behind_links(root, name);
        if !matches!(root.get(&parts), Some(Node::Directory(_))) {
            drop(root.put(&parts, Node::File(file)));
        }
    }

    /// Writes a text that the value and the certificates' dates agree with already.
    fn replace_kubeconfig_file(&mut self, text: String) {
        self.put_kubeconfig(LEARNERS, text);
        self.kubectl.file.readings[0].1 = self.read_kubeconfig_file();
    }

    fn read_kubeconfig_file(&self) -> Option<Arc<Vec<u8>>> {
        read(self.machine.host_files(), LEARNERS)
    }

    /// Makes the value follow the file. To be called when the workstation's files may have changed.
    pub(crate) fn follow(&mut self) {
        let root = self.machine.host_files();
        let is_same = |(name, seen): &Reading| {
            read(root, name).as_ref().map(Arc::as_ptr) == seen.as_ref().map(Arc::as_ptr)
        };
        if self.kubectl.file.readings.iter().all(is_same) {
            return;
        }

        let mut host = Reader { root, readings: Vec::new() };
        let mut expiries = SortedMap::new();
        let config = Kubeconfig::of_file(&mut host, LEARNERS, &mut |name, pair| {
            let certificate = kubeconfig::verify(pair).ok().flatten();
            expiries.insert(name.to_owned(), certificate.as_ref().map_or(0, |one| one.valid.1));
            Some(Arc::new(pki::user_of(&certificate?.subject)))
        });
        self.kubectl.file = ConfigFile { readings: host.readings };

        match config {
            Some(config) => {
                self.pki.load_learners(expiries.get(&config.current().user).copied());
                self.kubectl.config = Arc::new(config);
            }
            None => self.pki.load_learners(Some(0)),
        }
    }

    /// Gives the certificates in the file the dates that [`Pki`] has been told of.
    pub(crate) fn redate(&mut self, change: &dyn Fn(Validity) -> Validity) {
        if let Some(text) = self.read_kubeconfig_file() {
            self.replace_kubeconfig_file(kubeconfig::redate(
                &String::from_utf8_lossy(&text),
                change,
            ));
        }
    }
}

/// Reads the workstation's files, and notes which.
struct Reader<'a> {
    root: &'a Directory,
    readings: Vec<Reading>,
}

impl Host for Reader<'_> {
    fn folder(&self) -> String {
        HOME.to_owned()
    }

    fn variable(&self, _: &str) -> Option<String> {
        None
    }

    fn read(&mut self, path: &str) -> Result<Arc<Vec<u8>>, FileError> {
        let content = read(self.root, path);
        self.readings.push((path.to_owned(), content.clone()));
        content.ok_or(FileError::NotFound)
    }

    fn check_writable(&mut self, _: &str) -> Result<(), FileError> {
        Ok(())
    }
}

fn read(root: &Directory, name: &str) -> Option<Arc<Vec<u8>>> {
    match root.get(&behind_links(root, name))? {
        Node::File(file) => Some(file.bytes()),
        Node::Directory(_) | Node::Link(_) => None,
    }
}

/// Follows a file that is a link, but no links among the folders above it.
fn behind_links(root: &Directory, name: &str) -> Vec<String> {
    let mut parts = path::parts("/", name);
    for _ in 0..LINKS_MAX {
        let Some(Node::Link(target)) = root.get(&parts) else { break };
        let folder = format!("/{}", parts[..parts.len() - 1].join("/"));
        parts = path::parts("/", &workspace::join(&folder, target));
    }
    parts
}
