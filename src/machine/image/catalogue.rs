//! The catalogue: every image that exists in the simulated registries, shared by all machines.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use sha2::{Digest, Sha256};

use super::document;
use super::executable::{Dialect, Executable, Flavour, Tool};
use super::reference::Reference;
use super::spec::{FileSpec, ImageSpec};
use super::stand_in;
use super::tags::with_tag;
use crate::cri::ImageInfo;
use crate::fs::{Content, Directory, File, Meta, Node, device, path};
use crate::signal::Signal;
use podlab_model::from_value;

const BUILT_IN: &[(&str, &str)] = &[
    ("system.yaml", include_str!("../../../assets/images/system.yaml")),
    ("servers.yaml", include_str!("../../../assets/images/servers.yaml")),
    ("runtimes.yaml", include_str!("../../../assets/images/runtimes.yaml")),
    ("tests.yaml", include_str!("../../../assets/images/tests.yaml")),
    ("documentation.yaml", include_str!("../../../assets/images/documentation.yaml")),
    ("databases.yaml", include_str!("../../../assets/images/databases.yaml")),
    ("languages.yaml", include_str!("../../../assets/images/languages.yaml")),
    ("installers.yaml", include_str!("../../../assets/images/installers.yaml")),
    ("lessons.yaml", include_str!("../../../assets/images/lessons.yaml")),
];

/// `PATH` for images that do not set one.
pub const DEFAULT_PATH: &str = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// One image with one tag, ready to run.
#[derive(Clone, Debug, PartialEq)]
pub struct Image {
    pub reference: Reference,
    /// The metadata reported to the kubelet.
    pub info: ImageInfo,
    pub spec: Arc<ImageSpec>,
    /// The root file system.
    pub root: Directory,
    /// `USER` as a number: named users are numbered as in the Debian images, 1000 when unknown.
    pub user: u32,
}

/// All images of all registries.
#[derive(Clone, Debug, Default)]
pub struct Catalogue {
    repositories: BTreeMap<String, Repository>,
    /// What unknown images are made from; they are missing without it.
    stand_in: Option<Arc<Source>>,
}

#[derive(Clone, Debug, Default)]
struct Repository {
    listed: BTreeMap<String, Arc<Image>>,
    /// In the order in which they were added; the last that has a tag wins.
    sources: Vec<Arc<Source>>,
}

/// A description with its files, which all its tags share.
#[derive(Debug)]
struct Source {
    spec: Arc<ImageSpec>,
    root: Directory,
    alpine: Option<Box<Source>>,
}

impl Source {
    fn new(spec: ImageSpec) -> Result<Self, String> {
        let alpine = spec.on_alpine().map(Self::new).transpose()?.map(Box::new);
        Ok(Self { root: build_root(&spec)?, spec: Arc::new(spec), alpine })
    }

    fn image(&self, reference: Reference) -> Arc<Image> {
        let tag = reference.tag.as_deref().unwrap_or("latest");
        let source = self.alpine.as_deref().filter(|_| tag.contains("alpine")).unwrap_or(self);
        let spec = with_tag(&source.spec, tag);
        Arc::new(build_image(reference, spec, source.root.clone()))
    }
}

impl Repository {
    fn get(&self, reference: &Reference, margin: u32) -> Option<Arc<Image>> {
        let tag = reference.tag.as_deref().unwrap_or("latest");
        let listed = match &reference.digest {
            Some(digest) => self.listed.values().find(|image| image.info.digest.ends_with(digest.as_str())),
            None => self.listed.get(tag),
        };
        listed.cloned().or_else(|| {
            let has_tag =
                |spec: &ImageSpec| spec.tags.iter().any(|own| own == tag) || spec.has_tag_by_rule(tag, margin);
            let by_tag = self.sources.iter().rfind(|source| has_tag(&source.spec));
            // The real digests are not known, so every digest exists.
            let source = by_tag.or(self.sources.last().filter(|_| reference.digest.is_some()))?;
            Some(source.image(reference.clone()))
        })
    }
}

impl Catalogue {
    /// The built-in images, parsed once.
    ///
    /// # Errors
    /// Names the invalid file. A test parses them all.
    pub fn built_in() -> Result<Self, String> {
        static READ: OnceLock<Result<Catalogue, String>> = OnceLock::new();
        READ.get_or_init(Self::read_built_in).clone()
    }

    fn read_built_in() -> Result<Self, String> {
        let mut catalogue = Self::default();
        for (name, text) in BUILT_IN {
            let specs = Self::read(text).map_err(|error| format!("{name}: {error}"))?;
            catalogue.overlay(specs).map_err(|error| format!("{name}: {error}"))?;
        }
        Ok(catalogue)
    }

    /// The JSON Schema of a catalogue file.
    #[must_use]
    pub fn schema() -> schemars::Schema {
        schemars::schema_for!(Vec<ImageSpec>)
    }

    /// Reads a catalogue file: a list of [`ImageSpec`].
    ///
    /// # Errors
    /// The message includes the line or field path.
    pub fn read(text: &str) -> Result<Vec<ImageSpec>, String> {
        from_value(document::read(text)?).map_err(|error| error.to_string())
    }

    /// Adds images, replacing existing tags.
    ///
    /// # Errors
    /// An image name or file is invalid.
    pub fn overlay(&mut self, specs: Vec<ImageSpec>) -> Result<(), String> {
        for spec in specs {
            let source = Arc::new(Source::new(spec)?);
            let spec = &source.spec;
            for name in [&spec.name].into_iter().chain(&spec.aliases) {
                let name = Reference::parse(name).map_err(|error| format!("image `{name}`: {error}"))?;
                let repository = self.repositories.entry(name.name()).or_default();
                let tags = if spec.tags.is_empty() { vec!["latest".to_owned()] } else { spec.tags.clone() };
                repository.sources.push(Arc::clone(&source));
                for tag in tags {
                    let reference = Reference { tag: Some(tag.clone()), digest: None, ..name.clone() };
                    repository.listed.insert(tag, source.image(reference));
                }
            }
        }
        Ok(())
    }

    #[must_use]
    pub fn get(&self, reference: &Reference) -> Option<Arc<Image>> {
        if let Some(repository) = self.repositories.get(&reference.name()) {
            return repository
                .get(reference, 0)
                .or_else(|| repository.get(reference, self.stand_in.as_ref().map(|_| stand_in::FUTURE_RELEASES)?));
        }
        let source = self.stand_in.as_ref().filter(|_| stand_in::is_plausible(reference, self.repositories.keys()))?;
        let mut image = source.image(reference.clone());
        Arc::make_mut(&mut image).info.is_stand_in = true;
        Some(image)
    }

    /// This catalogue with a stand-in for every unknown image of a plausible name.
    #[must_use]
    pub fn with_stand_ins(&self) -> Self {
        let source = Source::new(stand_in::image()).expect("the files of the stand-in are valid");
        Self { stand_in: Some(Arc::new(source)), ..self.clone() }
    }

    /// Whether a registry holds a repository of this name.
    #[must_use]
    pub fn has_repository(&self, name: &str) -> bool {
        self.repositories.contains_key(name)
    }

    /// Whether this registry has any image.
    #[must_use]
    pub fn has_registry(&self, registry: &str) -> bool {
        self.repositories.keys().any(|name| name.split('/').next() == Some(registry))
    }

    /// The registries that have images.
    #[must_use]
    pub fn registries(&self) -> BTreeSet<Arc<str>> {
        self.repositories.keys().filter_map(|name| name.split('/').next()).map(Arc::from).collect()
    }

    /// The images of all listed tags.
    pub fn iter(&self) -> impl Iterator<Item = &Arc<Image>> {
        self.repositories.values().flat_map(|repository| repository.listed.values())
    }
}

fn sha256(text: &str) -> String {
    let digest = Sha256::digest(text.as_bytes());
    digest.iter().fold(String::from("sha256:"), |hex, byte| hex + &format!("{byte:02x}"))
}

fn build_image(reference: Reference, spec: Arc<ImageSpec>, root: Directory) -> Image {
    let named = reference.to_string();
    let digest = reference.digest.clone().unwrap_or_else(|| sha256(&format!("manifest of {named}")));
    let info = ImageInfo {
        id: sha256(&format!("config of {named}")).into(),
        digest: format!("{}@{digest}", reference.name()).into(),
        reference: named.into(),
        size: spec.size,
        is_stand_in: spec.stand_in,
        user: spec.user.as_str().into(),
        stop_signal: spec.stop_signal.unwrap_or(Signal::Term),
    };
    let user = spec.users.get(&spec.user).copied().unwrap_or_else(|| user_id(&spec.user));
    Image { reference, info, spec, root, user }
}

fn user_id(user: &str) -> u32 {
    match user.split(':').next().unwrap_or_default() {
        "" | "root" => 0,
        "nginx" => 101,
        "postgres" | "redis" => 999,
        "nobody" => 65_534,
        "nonroot" => 65_532,
        name => name.parse().unwrap_or(1_000),
    }
}

/// The file tree of an image: the usual folders, its shell and tools, its programs, its own files.
fn build_root(spec: &ImageSpec) -> Result<Directory, String> {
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
    for (name, tool) in image_tools(spec) {
        let tool_path = if name.starts_with('/') { name.to_owned() } else { format!("/bin/{name}") };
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

/// The distribution that the shell and tools suggest, without a version. An image of another one has the file in its `files`.
fn os_release(spec: &ImageSpec) -> Option<String> {
    let (name, id) = match (spec.shell?, spec.tools?) {
        (Dialect::Dash, Flavour::Gnu) => ("Debian GNU/Linux", "debian"),
        (Dialect::Ash, Flavour::Busybox) if spec.busybox_version.is_empty() => ("Alpine Linux", "alpine"),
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
            let bits =
                u16::from_str_radix(mode, 8).map_err(|_| format!("`{mode}` is no file mode; write it like \"755\""))?;
            let mut file = File::new(full.text.as_bytes(), bits);
            file.meta.owner = full.owner;
            Ok(file)
        }
    }
}

fn image_tools(spec: &ImageSpec) -> Vec<(&str, Tool)> {
    let usual = spec.tools.into_iter().flat_map(|flavour| flavour.tools().map(move |name| (name, flavour)));
    let extra = spec.extra_tools.iter().map(|name| (name.as_str(), Flavour::Gnu));
    usual.chain(extra).map(|(name, flavour)| (name, Tool { name: path::base_name(name).into(), flavour })).collect()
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
    let mut passwd = format!("root:x:0:0:root:/root:{shell}\nnobody:x:65534:65534:nobody:/nonexistent:/bin/false\n");
    let mut group = "root:x:0:\nnogroup:x:65534:\n".to_owned();
    for (name, id) in &spec.users {
        passwd += &format!("{name}:x:{id}:{id}::/home/{name}:/bin/sh\n");
        group += &format!("{name}:x:{id}:\n");
    }
    for (name, text) in [("passwd", passwd), ("group", group)] {
        root.put(&["etc", name], Node::File(File::new(text, 0o644))).unwrap_or_default();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_image_of_the_catalogue_can_be_read_and_has_a_command_to_run() {
        let catalogue = Catalogue::built_in().unwrap();
        for image in catalogue.iter() {
            let spec = &image.spec;
            assert!(!spec.entrypoint.is_empty() || !spec.cmd.is_empty(), "{}", image.reference);
            assert!(spec.size > 0 && !spec.about.is_empty(), "{}", image.reference);
        }
        assert!(serde_json::to_string(&Catalogue::schema()).unwrap().contains("stopSignal"));
    }

    #[test]
    fn catalogue_errors_include_the_field_path() {
        let error = Catalogue::read("- name: x\n  programs:\n  - path: /x\n    listen: [{port: 80, afterr: 1s}]\n")
            .unwrap_err();
        assert!(error.starts_with("[0].programs[0].listen[0].afterr: unknown field `afterr`"), "{error}");
    }
}
