//! `kubectl cp` between a machine and a container, with `tar` in the container.
//!
//! Source: `kubectl/pkg/cmd/cp/{cp,filespec}.go`.

use std::sync::Arc;

use podlab_apiserver::{Body, ExecOptions, StreamChunk, Subresource};
use podlab_machine::fs::Errno;
use podlab_model::ustar::{DIRECTORY, SYMBOLIC_LINK};
use podlab_model::{Kind, ObjectKey, Pod};

use super::{containers, exec, streams};
use crate::archive;
use crate::failure::Failure;
use crate::flags::{Args, Ignored, Text, flags};
use crate::session::Session;
use crate::system::{Answer, INPUT_BYTES, JoinedInput, Member, SystemCall};
use crate::workspace::clean;

/// The exit code of GNU's `tar` when it could not read every file.
const TAR_FAILED: i32 = 2;

flags! {
    pub(crate) struct CpFlags {
        args: Args,
        container: Text as 'c',
        no_preserve: bool,
        _retries: Ignored<Option<i64>>,
    }
}

/// `[[namespace/]pod:]path`; the parts that are left out are empty.
struct FileSpec<'a> {
    namespace: &'a str,
    pod: &'a str,
    path: &'a str,
}

pub(crate) fn run(session: &mut Session<'_>, flags: &CpFlags) -> Result<(), Failure> {
    let [from, to] = &flags.args[..] else {
        return Err(Failure::client("source and destination are required"));
    };
    let [from, to] = [from, to].map(|arg| with_remote_slashes(arg));
    let from = FileSpec::parse(&from)?;
    let to = FileSpec::parse(&to)?;

    let message = match (from.pod.is_empty(), to.pod.is_empty()) {
        (false, false) => "one of src or dest must be a local file specification",
        _ if from.path.is_empty() || to.path.is_empty() => "filepath can not be empty",
        (true, true) => "one of src or dest must be a remote file specification",
        (true, false) => return upload(session, flags, from.path, &to),
        (false, true) => return download(session, flags, &from, to.path),
    };
    Err(Failure::client(message))
}

/// A path in a container may be written as on Windows.
fn with_remote_slashes(arg: &str) -> String {
    match arg.split_once(':') {
        Some((pod, path)) => format!("{pod}:{}", path.replace('\\', "/")),
        None => arg.to_owned(),
    }
}

impl<'a> FileSpec<'a> {
    fn parse(arg: &'a str) -> Result<Self, Failure> {
        let (place, path) = arg.split_once(':').unwrap_or(("", arg));
        let (namespace, pod) = place.split_once('/').unwrap_or(("", place));
        if arg.starts_with(':') || pod.contains('/') {
            return Err(Failure::client(
                "filespec must match the canonical format: [[namespace/]pod:]file/path",
            ));
        }

        let path = path.strip_suffix('/').filter(|rest| !rest.is_empty()).unwrap_or(path);
        Ok(Self { namespace, pod, path })
    }

    fn find_pod(&self, session: &mut Session<'_>) -> Result<Arc<Pod>, Failure> {
        let namespace =
            if self.namespace.is_empty() { session.namespace() } else { self.namespace.into() };
        let object = session.get(&ObjectKey::new(Kind::Pod, namespace, self.pod))?;
        let pod = Arc::clone(object.get::<Pod>().expect("a Pod was asked for"));

        exec::check_is_not_completed(&pod)?;
        Ok(pod)
    }
}

fn upload(
    session: &mut Session<'_>,
    flags: &CpFlags,
    source: &str,
    to: &FileSpec<'_>,
) -> Result<(), Failure> {
    let members = match session.system_call(SystemCall::ReadTree(source.to_owned()))? {
        Answer::Members(members) => members,
        Answer::Failed(Errno::NotFound | Errno::NotDirectory) => {
            return Err(Failure::client(format!("{source} doesn't exist in local filesystem")));
        }
        Answer::Failed(Errno::TooLong) => {
            let size = INPUT_BYTES >> 20;
            return Err(Failure::Plain(format!(
                "podlab: kubectl cp sends at most {size} MiB, its own limit"
            )));
        }
        Answer::Failed(error) => {
            return Err(Failure::client(format!("open {source}: {}", error.go_message())));
        }
        _ => unreachable!("a tree was read"),
    };
    let pod = to.find_pod(session)?;
    let container = containers::choose(session, &pod, flags.container.get(), false)?;

    // Like `cp`, a destination that is a folder receives the source under its own name.
    let is_folder =
        collect(session, &pod, &container, &["test", "-d", to.path])?.exit_code == Some(0);
    let (_, source_name) = split_path(source.trim_end_matches('/'));
    let destination =
        clean(&if is_folder { format!("{}/{source_name}", to.path) } else { to.path.to_owned() });
    let (folder, name) = split_path(&destination);

    let archive = session.once(|session| {
        let mut paths = members.iter().map(|member| format!("{source}{}", member.header.name));
        if let Some(path) = paths.find(|path| path.contains(['[', '\\'])) {
            session.warn(&format!(
                "podlab: the real kubectl takes {path:?} for a pattern, and would not copy this file"
            ));
        }

        let packed = archive::pack_members(name, &members).map(Arc::from);
        packed.ok_or_else(|| Failure::not_modelled("a path that is too long for a ustar archive"))
    })?;

    let mut command = vec!["tar"];
    if flags.no_preserve {
        command.extend(["--no-same-permissions", "--no-same-owner"]);
    }
    command.extend(["-xmf", "-", "-C", folder]);
    let command: Vec<String> = command.into_iter().map(str::to_owned).collect();
    streams::exec_with(session, &pod, &container, &command, JoinedInput::Bytes(archive))
        .map_err(exec::upgrade_error)
}

fn download(
    session: &mut Session<'_>,
    flags: &CpFlags,
    from: &FileSpec<'_>,
    destination: &str,
) -> Result<(), Failure> {
    let pod = from.find_pod(session)?;
    let container = containers::choose(session, &pod, flags.container.get(), true)?;
    // The real kubectl, too, writes this and the remarks of `tar` to its standard output.
    if let Some(notice) = containers::default_notice(&pod, flags.container.get()) {
        session.line(&notice);
    }

    let members = session.once(|session| {
        let chunk = collect(session, &pod, &container, &["tar", "cf", "-", from.path])?;
        session.out(&chunk.stderr_text());

        // It exits as soon as it has read the end of the archive, even if files were missing.
        match chunk.exit_code {
            Some(code) if code > TAR_FAILED || code > 0 && chunk.stdout.is_empty() => {
                Err(exec::exit_failure(session, code))
            }
            _ => Ok(Arc::<[Member]>::from(archive::unpack_members(&chunk.stdout))),
        }
    })?;

    // What `tar` has made of the path in the names of the members.
    let prefix = clean(from.path.trim_start_matches('/'));
    let prefix = match prefix.trim_start_matches("../") {
        "." | ".." => "",
        prefix => prefix,
    };

    // The command is replayed for each member.
    let first_link = session
        .once(|_| Ok(members.iter().find(|member| member.header.kind == SYMBOLIC_LINK).cloned()))?;
    session.try_each(&members, |session, member| {
        let name = &member.header.name;
        let Some(rest) = name.strip_prefix(prefix) else {
            return Err(Failure::client("tar contents corrupted"));
        };

        let path = clean(&format!("{destination}/{rest}"));
        if clean(rest.trim_start_matches('/')).split('/').next() == Some("..") {
            session.err_line(&format!(
                "warning: file {path:?} is outside target destination, skipping"
            ));
            return Ok(());
        }

        let is_first_link = first_link.as_ref().is_some_and(|first| first.header.name == *name);
        extract(session, member, &path, is_first_link.then_some(from))
    })?;
    Ok(())
}

/// With `hint_for`, a warning also says how links can be copied.
fn extract(
    session: &mut Session<'_>,
    member: &Member,
    path: &str,
    hint_for: Option<&FileSpec<'_>>,
) -> Result<(), Failure> {
    let folder = if member.header.kind == DIRECTORY { path } else { split_path(path).0 };
    session.file_call("mkdir", folder, SystemCall::MakeFolders(folder.to_owned()))?;

    match member.header.kind {
        DIRECTORY => {}
        SYMBOLIC_LINK => {
            let hint = hint_for.map(|FileSpec { namespace, pod, path }| {
                format!(
                    " (consider using \"kubectl exec -n {namespace:?} {pod:?} -- tar cf - {path:?} \
                     | tar xf -\")"
                )
            });
            let target = &member.header.link;
            let hint = hint.unwrap_or_default();
            session.err_line(&format!("warning: skipping symlink: {path:?} -> {target:?}{hint}"));
        }
        _ => {
            let bytes = member.bytes.as_slice().into();
            session.file_call(
                "open",
                path,
                SystemCall::WriteFile { path: path.to_owned(), bytes },
            )?;
        }
    }
    Ok(())
}

/// Runs a command, whose whole output comes in one chunk when it has ended.
fn collect(
    session: &mut Session<'_>,
    pod: &Pod,
    container: &str,
    command: &[&str],
) -> Result<StreamChunk, Failure> {
    let options = ExecOptions {
        container: Some(container.into()),
        command: command.iter().map(|word| Arc::from(*word)).collect(),
        ..ExecOptions::default()
    };
    let stream = streams::open(session, pod, Subresource::Exec, Body::Exec(options));
    exec::next_chunk(session, stream)
}

/// Go's `path.Dir` and `path.Base`.
fn split_path(path: &str) -> (&str, &str) {
    match path.rsplit_once('/') {
        Some(("", name)) => ("/", name),
        Some(parts) => parts,
        None => (".", path),
    }
}
