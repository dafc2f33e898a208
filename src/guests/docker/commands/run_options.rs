//! The options of `run` that have a syntax of their own.
//!
//! Source: docker/cli, `cli/command/container/opts.go`; docker/go-connections, `nat`.

use std::net::Ipv4Addr;

use podlab_machine::Signal;
use podlab_machine::cri::{Mount, MountSource};
use podlab_machine::fs::{Directory, Node, path};

use crate::daemon::Call;
use crate::daemon::container::Port;
use crate::tool::{Failure, TOOL_FAILED, Tool};
use crate::tree;

/// Source: moby, `daemon/daemon_unix.go`, `linuxMinMemory`.
const MEMORY_MIN: u64 = 6 << 20;

#[derive(Clone, Debug)]
pub(crate) struct RunOptions {
    pub(super) env: Vec<(String, String)>,
    /// An outer port of 0 stands for any that is free.
    pub(super) ports: Vec<Port>,
    pub(super) mounts: Vec<Mount>,
    pub(super) memory: Option<u64>,
}

/// An error of `run`, which Docker ends with a pointer to its help.
pub(super) fn run_error(tool: Tool, code: i32, docker: &str, podman: &str) -> Failure {
    let text = tool.pick(
        format!("docker: {docker}\n\nRun 'docker run --help' for more information"),
        format!("Error: {podman}"),
    );
    Failure::new(code, &text)
}

pub(super) fn invalid(tool: Tool, text: &str) -> Failure {
    run_error(tool, TOOL_FAILED, text, text)
}

impl RunOptions {
    pub(super) fn read(call: &mut Call<'_>) -> Result<Self, Failure> {
        let (tool, line) = (call.tool, call.line);
        if let Some(Err(error)) = line.flags.run.stop_signal.get().map(str::parse::<Signal>) {
            return Err(invalid(tool, &error.to_string()));
        }

        let mut options = Self {
            env: variables(call)?,
            ports: Vec::new(),
            mounts: Vec::new(),
            memory: line.flags.run.memory.get().map_or(Ok(None), |text| memory(tool, text))?,
        };
        for text in line.flags.run.publish.all() {
            options.ports.push(port(tool, text)?);
        }
        for text in line.flags.run.volume.all() {
            options.mounts.push(mount(call, text)?);
        }
        Ok(options)
    }
}

/// Those of files come first, so that `-e` wins.
fn variables(call: &Call<'_>) -> Result<Vec<(String, String)>, Failure> {
    let mut texts = Vec::new();
    for file in call.line.flags.run.env_file.all() {
        let text = tree::read_text(call.machine.host_files(), &call.invocation.cwd, file)
            .map_err(|error| invalid(call.tool, &format!("open {file}: {}", error.go_message())))?;
        let lines = text.lines().map(str::trim_start);
        texts.extend(lines.filter(|it| !it.is_empty() && !it.starts_with('#')).map(str::to_owned));
    }
    texts.extend(call.line.flags.run.env.all().iter().cloned());

    match texts.iter().find(|text| text.is_empty() || text.starts_with('=')) {
        Some(text) => Err(invalid(call.tool, &format!("invalid environment variable: {text}"))),
        None => Ok(texts.iter().filter_map(|text| call.assignment(text)).collect()),
    }
}

/// `None` is no limit. Source: docker/go-units, `RAMInBytes`.
fn memory(tool: Tool, text: &str) -> Result<Option<u64>, Failure> {
    let lower = text.to_ascii_lowercase();
    let number = lower.trim_end_matches(|letter: char| letter.is_ascii_alphabetic());
    let shift = match &lower[number.len()..] {
        "" | "b" => Some(0),
        "k" | "kb" | "kib" => Some(10),
        "m" | "mb" | "mib" => Some(20),
        "g" | "gb" | "gib" => Some(30),
        _ => None,
    };

    match shift.and_then(|shift| scaled(number.trim_suffix(' '), shift)) {
        Some(0) => Ok(None),
        None => Err(invalid(tool, &format!("invalid size: '{text}'"))),
        Some(bytes) if bytes < MEMORY_MIN && tool == Tool::Docker => {
            Err(invalid(tool, "Error response from daemon: Minimum memory limit allowed is 6MB"))
        }
        Some(bytes) => Ok(Some(bytes)),
    }
}

/// A decimal number times two to the power of `shift`, rounded down.
fn scaled(number: &str, shift: u32) -> Option<u64> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let digits: u128 = format!("{whole}{fraction}").parse().ok()?;
    let divisor = 10_u128.checked_pow(u32::try_from(fraction.len()).ok()?)?;
    u64::try_from(digits.checked_mul(1 << shift)? / divisor).ok()
}

/// `[[IP:]OUTER:]INNER[/tcp]`
fn port(tool: Tool, text: &str) -> Result<Port, Failure> {
    let plain = text.trim_suffix("/tcp");
    if plain.contains(['-', '/', '[']) {
        return Err(Failure::not_modelled("publishing a range, UDP or an IPv6 address"));
    }

    let mut parts = plain.rsplitn(3, ':');
    let inner = parts.next().unwrap_or_default();
    let outer = parts.next().filter(|outer| !outer.is_empty()).unwrap_or("0");
    let address = parts.next().unwrap_or("0.0.0.0");

    let wrong = |what: &str, text: &str| invalid(tool, &format!("invalid {what}: {text}"));
    Ok(Port {
        address: address.parse::<Ipv4Addr>().map_err(|_| wrong("IP address", address))?,
        outer: outer.parse().map_err(|_| wrong("hostPort", outer))?,
        inner: inner.parse().map_err(|_| wrong("containerPort", inner))?,
    })
}

/// `HOST:CONTAINER[:OPTIONS]`
fn mount(call: &mut Call<'_>, text: &str) -> Result<Mount, Failure> {
    let tool = call.tool;
    let (source, target, options) = match text.splitn(3, ':').collect::<Vec<_>>()[..] {
        [source, target] if source.starts_with(['/', '.']) => (source, target, "rw"),
        [source, target, options] if source.starts_with(['/', '.']) => (source, target, options),
        _ => return Err(Failure::not_modelled("a volume that is not a path of the workstation")),
    };

    // `z` and `Z` relabel for SELinux, which Ubuntu does not have.
    if let Some(other) = options.split(',').find(|it| !matches!(*it, "ro" | "rw" | "z" | "Z")) {
        return Err(Failure::not_modelled(&format!("the volume option {other}")));
    }
    if !target.starts_with('/') || path::parts("/", target).is_empty() {
        let docker = format!("Error response from daemon: invalid volume specification: '{text}'");
        let podman = format!("invalid container path \"{target}\", must be an absolute path");
        return Err(run_error(tool, TOOL_FAILED, &docker, &podman));
    }

    let failed = |error: podlab_machine::fs::Errno| {
        invalid(tool, &format!("statfs {source}: {}", error.go_message()))
    };
    let parts =
        tree::resolve(call.machine.host_files(), &call.invocation.cwd, source).map_err(failed)?;
    match call.find(source) {
        Ok(_) => {}
        // Docker makes a folder of whatever is missing.
        Err(_) if tool == Tool::Docker => {
            let folder = Node::Directory(Directory::default());
            call.machine.host_files_mut().put(&parts, folder).map_err(failed)?;
        }
        Err(error) => return Err(failed(error)),
    }

    Ok(Mount {
        path: path::absolute("/", target),
        source: MountSource::HostPath(format!("/{}", parts.join("/"))),
        sub_path: String::new(),
        read_only: options.split(',').any(|option| option == "ro"),
    })
}
