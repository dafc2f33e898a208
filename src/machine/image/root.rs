//! Builds the root file system of an image from its description.

use std::sync::Arc;

use super::executable::{Dialect, Executable, Flavour, Tool};
use super::spec::{FileSpec, ImageSpec};
use crate::fs::{Content, Directory, File, Meta, Node, device, path};
use crate::guest::Registry;

/// The file tree of an image: the usual folders, its shell and tools, its programs, its own files.
pub(super) fn build_root(spec: &ImageSpec, guests: &Registry) -> Result<Directory, String> {
    let mut root = Directory::default();
    add(&mut root, "/dev", Node::Directory(device::directory()))?;
    let has_system = spec.shell.is_some() || spec.tools.is_some();
    if has_system {
        add_system(&mut root, spec);
    }

    // Debian-based images have a merged /usr: /bin is a symlink.
    let is_merged = spec.tools == Some(Flavour::Gnu);
    if is_merged {
        root.put(&["usr", "bin"], Node::Directory(Directory::default())).unwrap_or_default();
        root.put(&["bin"], Node::Link("usr/bin".into())).unwrap_or_default();
    }
    let add = |root: &mut Directory, path: &str, node: Node| match path.strip_prefix("/bin/") {
        Some(name) if is_merged => add(root, &format!("/usr/bin/{name}"), node),
        _ => add(root, path, node),
    };

    for (name, tool) in image_tools(spec, guests) {
        let tool_path =
            if name.starts_with('/') { name.to_owned() } else { format!("/bin/{name}") };
        add(&mut root, &tool_path, executable(Executable::Tool(tool)))?;
    }
    if let Some(dialect) = spec.shell {
        add(&mut root, "/bin/sh", executable(Executable::Shell(dialect)))?;
        let dialect_path = match dialect {
            Dialect::Dash => "/bin/dash",
            Dialect::Ash => "/bin/ash",
            Dialect::Bash => "/bin/bash",
        };
        add(&mut root, dialect_path, executable(Executable::Shell(dialect)))?;
    }
    if spec.bash {
        add(&mut root, "/bin/bash", executable(Executable::Shell(Dialect::Bash)))?;
    }

    for path in &spec.root_directories {
        add(&mut root, path, Node::Directory(Directory::default()))?;
    }
    for path in spec.directories.iter().chain(&spec.volumes) {
        add(&mut root, path, Node::Directory(Directory::with_mode(0o777)))?;
    }

    // What comes later replaces what is there, so an image can override a tool with a file.
    for program in &spec.programs {
        add(&mut root, &program.path, executable(Executable::Program(Arc::new(program.clone()))))?;
    }
    if let Some(text) = os_release(spec) {
        add(&mut root, "/etc/os-release", Node::File(File::new(text, 0o644)))?;
    }
    for (path, file) in &spec.files {
        add(&mut root, path, Node::File(build_file(file)?))?;
    }
    for (path, target) in &spec.links {
        add(&mut root, path, Node::Link(target.as_str().into()))?;
    }

    Ok(root)
}

/// The distribution that the shell and tools suggest, without a version. An image of another one
/// has the file in its `files`.
fn os_release(spec: &ImageSpec) -> Option<String> {
    let (name, id) = match (spec.shell?, spec.tools?) {
        (Dialect::Dash, Flavour::Gnu) => ("Debian GNU/Linux", "debian"),
        (Dialect::Ash, Flavour::Busybox) if spec.busybox_version.is_empty() => {
            ("Alpine Linux", "alpine")
        }
        _ => return None,
    };
    Some(format!("PRETTY_NAME=\"{name}\"\nNAME=\"{name}\"\nID={id}\n"))
}

fn add(root: &mut Directory, path: &str, node: Node) -> Result<(), String> {
    root.put(&path::parts("/", path), node).map(|_| ()).map_err(|error| format!("{path}: {error}"))
}

fn executable(executable: Executable) -> Node {
    Node::File(File { content: Content::Executable(Arc::new(executable)), meta: Meta::root(0o755) })
}

fn build_file(spec: &FileSpec) -> Result<File, String> {
    match spec {
        FileSpec::Text(text) => Ok(File::new(text.as_bytes(), 0o644)),
        FileSpec::Full(full) => {
            let mode = if full.mode.is_empty() { "644" } else { &full.mode };
            let bits = u16::from_str_radix(mode, 8)
                .map_err(|_| format!("`{mode}` is no file mode; write it like \"755\""))?;
            let mut file = File::new(full.text.as_bytes(), bits);
            file.meta.owner = full.owner;
            Ok(file)
        }
    }
}

fn image_tools<'a>(spec: &'a ImageSpec, guests: &Registry) -> Vec<(&'a str, Tool)> {
    let usual = spec
        .tools
        .into_iter()
        .flat_map(|flavour| guests.tools_of(flavour).map(move |name| (name, flavour)));
    let extra = spec.extra_tools.iter().map(|name| (name.as_str(), Flavour::Gnu));
    usual
        .chain(extra)
        .map(|(name, flavour)| (name, Tool { name: path::base_name(name).into(), flavour }))
        .collect()
}

fn add_system(root: &mut Directory, spec: &ImageSpec) {
    let folders = [
        ("run", 0o755),
        ("sys", 0o555),
        ("etc", 0o755),
        ("home", 0o755),
        ("proc", 0o555),
        ("root", 0o700),
        ("tmp", 0o1777),
        ("usr", 0o755),
        ("var", 0o755),
    ];
    for (name, mode) in folders {
        let folder = Node::Directory(Directory::with_mode(mode));
        root.put(&[name], folder).unwrap_or_default();
    }
    root.put(&["var", "log"], Node::Directory(Directory::default())).unwrap_or_default();
    root.put(&["var", "run"], Node::Directory(Directory::default())).unwrap_or_default();

    let shell = if spec.shell == Some(Dialect::Bash) { "/bin/bash" } else { "/bin/sh" };
    let mut passwd = format!(
        "root:x:0:0:root:/root:{shell}\nnobody:x:65534:65534:nobody:/nonexistent:/bin/false\n"
    );
    let mut group = "root:x:0:\nnogroup:x:65534:\n".to_owned();
    for (name, id) in &spec.users {
        passwd += &format!("{name}:x:{id}:{id}::/home/{name}:/bin/sh\n");
        group += &format!("{name}:x:{id}:\n");
    }
    for (name, text) in [("passwd", passwd), ("group", group)] {
        root.put(&["etc", name], Node::File(File::new(text, 0o644))).unwrap_or_default();
    }
}
