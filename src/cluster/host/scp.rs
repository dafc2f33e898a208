//! `scp`: copies one file between machines, or between a machine and the learner's files.

use podlab_kubectl::ssh::Location;
use podlab_machine::fs::{File, Node, path};

use crate::state::Cluster;

/// The ways to write the path of the learner's kubeconfig.
const KUBECONFIG: [&str; 3] = ["~/.kube/config", "$HOME/.kube/config", ".kube/config"];

fn remote_parts(file: &str) -> Vec<String> {
    path::parts("/root", if file == "~" { "" } else { file.trim_start_matches("~/") })
}

fn not_found(file: &str) -> String {
    format!("scp: {file}: No such file or directory")
}

impl Cluster {
    pub(super) fn scp(
        &mut self,
        from: &Location,
        to: &Location,
        local_text: Option<&str>,
    ) -> Result<(), String> {
        let file = match &from.host {
            None => File::new(local_text.ok_or_else(|| not_found(&from.path))?, 0o644),
            Some(host) => match self.nodes[self.connect_ssh(host)?]
                .machine
                .host_files()
                .get(&remote_parts(&from.path))
            {
                Some(Node::File(file)) => file.clone(),
                Some(_) => return Err(format!("scp: {}: not a regular file", from.path)),
                None => return Err(not_found(&from.path)),
            },
        };

        let name = path::base_name(&from.path);
        if let Some(host) = &to.host {
            return self.upload(host, &to.path, name, file);
        }

        let text = String::from_utf8_lossy(&file.bytes()).into_owned();
        match to.path.as_str() {
            target if KUBECONFIG.contains(&target) => self.pki.load_kubeconfig(&text),
            "" | "." => self.kubectl.written_files.push((name.to_owned(), text)),
            target => self.kubectl.written_files.push((target.to_owned(), text)),
        }
        Ok(())
    }

    fn upload(
        &mut self,
        host: &str,
        target: &str,
        name: &str,
        mut file: File,
    ) -> Result<(), String> {
        let node = self.connect_ssh(host)?;
        let mut parts = remote_parts(target);
        let files = self.nodes[node].machine.host_files_mut();
        let is_directory = |parts: &[String]| {
            parts.is_empty() || matches!(files.get(parts), Some(Node::Directory(_)))
        };

        if is_directory(&parts) || target.ends_with('/') {
            parts.push(name.to_owned());
        }
        if is_directory(&parts) {
            return Err(format!("scp: /{}: Is a directory", parts.join("/")));
        }
        if !is_directory(&parts[..parts.len() - 1]) {
            return Err(not_found(target));
        }

        file.meta.modified = self.now;
        files.put(&parts, Node::File(file)).expect("its parent is a directory");
        self.notice_changed_files(node);
        Ok(())
    }
}
