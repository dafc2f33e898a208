//! `kubectl cp`: copies workspace files to and from a container by running `tar` in it.
//!
//! Source: `kubectl/pkg/cmd/cp/cp.go`. **Not modelled.** Binary files in the workspace.

use std::sync::Arc;

use podlab_apiserver::{Body, ExecOptions, Subresource, Verb};
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use super::containers;
use super::exec::{self, exit_failure};
use crate::archive;
use crate::commands::warn_ignored;
use crate::failure::Failure;
use crate::flags::{Args, Ignored, Text, flags};
use crate::session::Session;

flags! {
    pub(crate) struct CpFlags {
        args: Args,
        pub(super) container: Text as 'c',
        pub(super) no_preserve: bool,
        _retries: Ignored<Option<i64>>,
    }
}

#[derive(Clone, Debug)]
enum FileSpec {
    Local(String),
    Remote { namespace: Option<String>, pod: String, path: String },
}

pub(crate) fn run(session: &mut Session<'_>, flags: &CpFlags) -> Result<(), Failure> {
    let [from, to] = &flags.args[..] else {
        return Err(Failure::client("source and destination are required"));
    };
    if session.is_process() {
        return super::process::cp::run(session, flags, from, to);
    }

    if flags.no_preserve {
        warn_ignored(session, "no-preserve");
    }
    match (parse_file_spec(from)?, parse_file_spec(to)?) {
        (FileSpec::Remote { .. }, FileSpec::Remote { .. }) => {
            Err(Failure::client("one of src or dest must be a local file specification"))
        }
        (FileSpec::Local(_), FileSpec::Local(_)) => {
            Err(Failure::client("one of src or dest must be a remote file specification"))
        }
        (FileSpec::Local(local_path), FileSpec::Remote { namespace, pod, path }) => {
            let remote = RemoteContainer::find(session, flags, namespace, &pod)?;
            remote.upload(session, &local_path, &path)
        }
        (FileSpec::Remote { namespace, pod, path }, FileSpec::Local(local_path)) => {
            let remote = RemoteContainer::find(session, flags, namespace, &pod)?;
            remote.download(session, &path, &local_path)
        }
    }
}

fn parse_file_spec(arg: &str) -> Result<FileSpec, Failure> {
    let Some((pod, path)) = arg.split_once(':') else { return Ok(FileSpec::Local(arg.to_owned())) };
    let (namespace, pod) = match pod.split_once('/') {
        Some((namespace, pod)) => (Some(namespace.to_owned()), pod),
        None => (None, pod),
    };

    if pod.is_empty() || pod.contains('/') || path.is_empty() {
        return Err(Failure::client(
            "filespec must match the canonical format: [[namespace/]pod:]file/path",
        ));
    }
    Ok(FileSpec::Remote { namespace, pod: pod.to_owned(), path: path.to_owned() })
}

struct RemoteContainer {
    namespace: Arc<str>,
    pod: String,
    container: String,
}

impl RemoteContainer {
    fn find(
        session: &mut Session<'_>,
        flags: &CpFlags,
        namespace: Option<String>,
        pod: &str,
    ) -> Result<Self, Failure> {
        let namespace = namespace.map_or_else(|| session.namespace(), Arc::from);
        let object = session.get(&ObjectKey::new(Kind::Pod, Arc::clone(&namespace), pod))?;
        let Some(found) = object.get::<Pod>() else {
            return Err(Failure::client("the server answered with no Pod"));
        };
        let container = containers::choose(session, found, flags.container.get(), false)?;
        Ok(Self { namespace, pod: found.metadata.name().to_owned(), container })
    }

    /// Runs a command in the container and returns its standard output and exit code.
    fn exec(
        &self,
        session: &mut Session<'_>,
        command: &[&str],
        stdin: Option<Arc<str>>,
    ) -> Result<(Vec<u8>, i32), Failure> {
        let options = ExecOptions {
            container: Some(self.container.as_str().into()),
            command: command.iter().map(|arg| Arc::from(*arg)).collect(),
            stdin,
            ..ExecOptions::default()
        };
        let request =
            session.request(Verb::Create, Kind::Pod, &self.namespace).named(self.pod.as_str());
        let handle = session.send(request.part(Subresource::Exec).body(Body::Exec(options)));
        exec::collect_output(session, handle)
    }

    fn upload(
        &self,
        session: &mut Session<'_>,
        local_path: &str,
        path: &str,
    ) -> Result<(), Failure> {
        let local_path = local_path.trim_start_matches("./").trim_end_matches('/');
        let folder = format!("{local_path}/");
        let files = &session.workspace().files;
        let is_selected =
            |name: &str| name == local_path || name.starts_with(&folder) || local_path == ".";
        let files: Vec<(String, Arc<str>)> = files
            .iter()
            .filter(|(name, _)| is_selected(name) && !name.ends_with('/'))
            .map(|(name, text)| (name.clone(), Arc::clone(text)))
            .collect();

        if files.is_empty() {
            return Err(Failure::client(format!("{local_path} doesn't exist in local filesystem")));
        }
        if let Some((name, _)) =
            files.iter().find(|(_, held)| crate::file_content::bytes(held) != held.as_bytes())
        {
            return Err(Failure::not_modelled(&format!(
                "copying {name}, which is not UTF-8 text,"
            )));
        }

        // Like `cp`, a destination that is a directory receives the source under its own name.
        let (_, dir_test_code) = self.exec(session, &["test", "-d", path], None)?;
        let base = local_path.rsplit('/').next().unwrap_or(local_path);
        let destination = if dir_test_code == 0 {
            format!("{}/{base}", path.trim_end_matches('/'))
        } else {
            path.to_owned()
        };
        let (parent, name) = destination.rsplit_once('/').unwrap_or((".", &destination));

        let packed = files.iter().map(|(file, text)| {
            let relative = file.strip_prefix(local_path).unwrap_or(file);
            (format!("{name}{relative}"), text.as_bytes())
        });
        let packed: Vec<_> = packed.collect();
        let archive = archive::pack(packed.iter().map(|(name, bytes)| (name.as_str(), *bytes)));
        // Standard input has to be text. The names are UTF-8 and the files were checked above, so
        // only a path that is too long fails here.
        let archive = archive.and_then(|archive| String::from_utf8(archive).ok());
        let Some(archive) = archive else {
            return Err(Failure::client("a path is too long for an archive"));
        };

        let parent = if parent.is_empty() { "/" } else { parent };
        match self.exec(session, &["tar", "-xmf", "-", "-C", parent], Some(archive.into()))? {
            (_, 0) => Ok(()),
            (_, code) => Err(exit_failure(session, code)),
        }
    }

    fn download(
        &self,
        session: &mut Session<'_>,
        path: &str,
        local_path: &str,
    ) -> Result<(), Failure> {
        let (archive, code) = self.exec(session, &["tar", "cf", "-", path], None)?;
        if code != 0 {
            return Err(exit_failure(session, code));
        }

        // `tar` strips the leading slash from the names of its members.
        let prefix = path.trim_start_matches('/').trim_end_matches('/');
        let base = prefix.rsplit('/').next().unwrap_or(prefix);
        let local_path = local_path.trim_start_matches("./");
        let to = match local_path {
            "" | "." => base.to_owned(),
            folder if folder.ends_with('/') => format!("{folder}{base}"),
            other => other.to_owned(),
        };

        for (name, bytes) in archive::unpack(&archive) {
            let relative =
                name.trim_start_matches('/').strip_prefix(prefix).unwrap_or(&name).to_owned();
            let Ok(text) = String::from_utf8(bytes) else {
                return Err(Failure::client(format!(
                    "{name} is no text, and podlab keeps only files of text"
                )));
            };
            session.write_file(&format!("{to}{relative}"), &text);
        }
        Ok(())
    }
}
