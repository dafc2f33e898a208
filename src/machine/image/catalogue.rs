//! The catalogue: every image that exists in the simulated registries, shared by all machines.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use podlab_engine::{SortedMap, SortedSet, hex};
use podlab_model::{from_value, yaml};
use sha2::{Digest, Sha256};

use super::behaviour::Behaviour;
use super::reference::Reference;
use super::root::build_root;
use super::spec::ImageSpec;
use super::tags::with_tag;
use super::{borrow, built_in, gaps, mirror, stand_in};
use crate::cri::ImageInfo;
use crate::fs::{Directory, host};
use crate::guest::Registry;
use crate::lazy::Lazy;
use crate::signal::Signal;

/// `PATH` for images that do not set one.
pub const DEFAULT_PATH: &str = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// The registry to which learners push. It has no images of its own, and asks for no login.
pub const OWN_REGISTRY: &str = "registry.lab.example";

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
    /// The primary group of that user.
    pub group: u32,
    /// Whether `USER` is a name that its `/etc/passwd` lacks, which a Dockerfile can bring about.
    pub is_user_unknown: bool,
}

/// All images of all registries, with the guests that run in them. A clone is cheap.
#[derive(Clone, Debug)]
pub struct Catalogue {
    repositories: Arc<SortedMap<String, Lazy<Repository>>>,
    /// What unknown images are made from; they are missing without it.
    stand_in: Option<Arc<Source>>,
    /// The unknown repositories that get no stand-in.
    withheld: Arc<SortedSet<String>>,
    /// Whether registries such as `registry.example.com` have no stand-ins.
    is_like_internet: bool,
    /// Whether a tag exists if podlab cannot know that it does not.
    trusts_tags: bool,
    /// The first that applies to a container counts.
    behaviours: Arc<[Arc<Behaviour>]>,
    guests: Arc<Registry>,
    /// `/usr/bin` of a node, which all machines share.
    node_programs: Directory,
}

/// All tags of one image name.
#[derive(Clone, Debug, Default)]
struct Repository {
    listed: SortedMap<String, Lazy<Arc<Image>>>,
    /// In the order in which they were added; the last that has a tag wins.
    sources: Vec<Arc<Source>>,
    /// What was pushed, by digest. An image stays when its tag moves on.
    pushed: SortedMap<String, Arc<Image>>,
    /// Whether a stand-in is nearer to the truth, and runs in its place where there are stand-ins.
    is_thin: bool,
    /// Whether a scenario describes it, which then lists all its tags.
    is_overlaid: bool,
}

/// A description with its files, which all its tags share.
#[derive(Debug)]
struct Source {
    spec: Arc<ImageSpec>,
    root: Lazy<Result<Directory, String>>,
    /// The same image on Alpine, for tags that ask for it; `None` if it has no such variant.
    alpine: Lazy<Option<Source>>,
}

impl Source {
    fn new(spec: ImageSpec, guests: &Arc<Registry>) -> Self {
        // Most images are never run, so their files are built only when they are first needed.
        let spec = Arc::new(spec);
        let root = Lazy::new({
            let spec = Arc::clone(&spec);
            let guests = Arc::clone(guests);
            move || build_root(&spec, &guests)
        });
        let alpine = Lazy::new({
            let spec = Arc::clone(&spec);
            let guests = Arc::clone(guests);
            move || spec.on_alpine().map(|spec| Self::new(spec, &guests))
        });
        Self { spec, root, alpine }
    }

    /// Builds the files now, so that a mistake in them is an error here and no panic later.
    fn check_files(&self) -> Result<(), String> {
        self.alpine.iter().try_for_each(Self::check_files)?;
        self.root.as_ref().map(drop).map_err(String::clone)
    }

    fn image(&self, reference: Reference) -> Arc<Image> {
        let tag = reference.tag.as_deref().unwrap_or("latest");
        let source =
            if tag.contains("alpine") { self.alpine.as_ref().unwrap_or(self) } else { self };
        let spec = with_tag(&source.spec, tag);
        let root = source
            .root
            .as_ref()
            .expect("added images are checked at once, built-in ones by a test");
        Arc::new(build_image(reference, spec, root.clone()))
    }
}

impl Repository {
    fn add(&mut self, name: &Reference, source: &Arc<Source>) {
        self.sources.push(Arc::clone(source));

        // An image that lists no tags has only `latest`.
        let tags = &source.spec.tags;
        for tag in if tags.is_empty() { vec!["latest".to_owned()] } else { tags.clone() } {
            let reference = Reference { tag: Some(tag.clone()), digest: None, ..name.clone() };
            let source = Arc::clone(source);
            self.listed.insert(tag, Lazy::new(move || source.image(reference)));
        }
    }

    /// The description that lists this tag.
    fn spec_of(&self, tag: &str) -> Option<&ImageSpec> {
        let mut specs = self.sources.iter().map(|source| &*source.spec);
        specs.rfind(|spec| spec.tags.iter().any(|own| own == tag))
    }

    /// `margin` is how far each number of a version may exceed the range that the image gives.
    fn get(&self, reference: &Reference, margin: u32) -> Option<Arc<Image>> {
        let Some(digest) = &reference.digest else {
            let listed = self.listed.get(reference.tag.as_deref().unwrap_or("latest"));
            return listed
                .map(|image| Arc::clone(image))
                .or_else(|| self.described(reference, margin));
        };

        let listed =
            || self.listed.values().find(|image| image.info.digest.ends_with(digest.as_str()));
        let Some(image) = self.pushed.get(digest).or_else(|| Some(&**listed()?)) else {
            return self.described(reference, margin);
        };

        // Under its tag it would replace what a node has of that tag.
        let mut image = Image { reference: reference.clone(), ..Image::clone(image) };
        image.info.reference = reference.to_string().into();
        Some(Arc::new(image))
    }

    /// Builds the image from its description, under the name in `reference`.
    fn described(&self, reference: &Reference, margin: u32) -> Option<Arc<Image>> {
        let tag = reference.tag.as_deref().unwrap_or("latest");
        let mut source = self.sources.iter().rfind(|source| {
            source.spec.tags.iter().any(|own| own == tag)
                || source.spec.tags.is_empty() && tag == "latest"
                || source.spec.has_tag_by_rule(tag, margin)
        });
        // The real digests are not known, so every digest exists.
        if source.is_none() && reference.digest.is_some() {
            source = self.sources.last();
        }
        Some(source?.image(reference.clone()))
    }
}

/// No images, and the guests of this program.
impl Default for Catalogue {
    fn default() -> Self {
        Self::new(Registry::linked().unwrap_or_default())
    }
}

impl Catalogue {
    /// A catalogue without images. Those that are added get the tools of `guests`.
    #[must_use]
    pub fn new(guests: Registry) -> Self {
        Self {
            repositories: Arc::default(),
            stand_in: None,
            withheld: Arc::default(),
            is_like_internet: false,
            trusts_tags: false,
            behaviours: Arc::default(),
            node_programs: host::programs(&guests),
            guests: Arc::new(guests),
        }
    }

    /// The images that come with podlab, with the guests of this program. They are parsed once.
    ///
    /// # Errors
    /// Names the invalid file, or says that the program has no guests.
    pub fn built_in() -> Result<Self, String> {
        static READ: OnceLock<Result<Catalogue, String>> = OnceLock::new();
        let read = READ.get_or_init(|| {
            let guests = Registry::linked().ok_or("no guests; add `podlab_guests::link!();`")?;
            Self::new(guests).with_built_in_images()
        });
        read.clone()
    }

    /// Adds the images that come with podlab.
    ///
    /// # Errors
    /// Names the invalid file. A test parses them all.
    pub fn with_built_in_images(mut self) -> Result<Self, String> {
        for (file, text) in built_in::FILES {
            for entry in built_in::entries(text) {
                self.add_built_in(&entry).map_err(|error| format!("{file}: {error}"))?;
            }
        }
        Ok(self)
    }

    /// A run uses a few images, so an entry is parsed only when its repository is first read.
    fn add_built_in(&mut self, entry: &built_in::Entry) -> Result<(), String> {
        let text = entry.text;
        let base = entry.from.map(|from| self.base_of(from)).transpose()?;
        let guests = Arc::clone(&self.guests);
        let source = Lazy::new(move || {
            let spec =
                read_entry(text, base.as_deref()).expect("a test reads every built-in image");
            Arc::new(Source::new(spec, &guests))
        });

        let repositories = Arc::make_mut(&mut self.repositories);
        for name in &entry.names {
            let name = parse_name(name)?;
            let slot = repositories.entry(name.name()).or_default();
            let (earlier, source) = (slot.clone(), source.clone());
            *slot = Lazy::new(move || {
                let mut repository = Repository::clone(&earlier);
                repository.add(&name, &source);
                repository.is_thin = gaps::is_thin(&source.spec.name);
                repository
            });
        }
        Ok(())
    }

    /// What a built-in entry takes over from the image in its `from`.
    fn base_of(&self, from: &'static str) -> Result<Lazy<ImageSpec>, String> {
        let reference = parse_name(from)?;
        let known = self.repositories.get(&reference.name()).cloned().zip(reference.tag);
        let (repository, tag) = known.ok_or_else(|| format!("{from} is not listed above"))?;
        Ok(Lazy::new(move || {
            borrow::base(from, repository.spec_of(&tag).expect("`from` names a listed tag"))
        }))
    }

    fn repository_mut(&mut self, name: String) -> &mut Repository {
        Arc::make_mut(&mut self.repositories).entry(name).or_default().make_mut()
    }

    pub(crate) fn guests(&self) -> &Arc<Registry> {
        &self.guests
    }

    pub(crate) fn node_programs(&self) -> &Directory {
        &self.node_programs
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
        from_value(yaml::plain::read(text)?).map_err(|error| error.to_string())
    }

    /// Adds images, replacing existing tags.
    ///
    /// # Errors
    /// An image name or file is invalid.
    pub fn overlay(&mut self, specs: Vec<ImageSpec>) -> Result<(), String> {
        for spec in specs {
            let source = Source::new(spec, &self.guests);
            source.check_files()?;
            self.insert(source)?;
        }
        Ok(())
    }

    fn insert(&mut self, source: Source) -> Result<(), String> {
        let source = Arc::new(source);
        let spec = &source.spec;
        let only_asks_for_stand_in =
            **spec == ImageSpec { name: spec.name.clone(), stand_in: true, ..ImageSpec::default() };
        for name in [&spec.name].into_iter().chain(&spec.aliases) {
            let name = parse_name(name)?;
            let repository = self.repository_mut(name.name());
            repository.add(&name, &source);
            repository.is_thin = only_asks_for_stand_in;
            repository.is_overlaid = true;
        }
        Ok(())
    }

    pub fn set_behaviours(&mut self, behaviours: &[Behaviour]) {
        self.behaviours = behaviours.iter().cloned().map(Arc::new).collect();
    }

    pub(crate) fn behaviours(&self) -> &[Arc<Behaviour>] {
        &self.behaviours
    }

    /// Stores an image under its tag and its digest, as a push does.
    pub fn publish(&mut self, image: Arc<Image>) {
        let repository = self.repository_mut(image.reference.name());

        if let Some((_, digest)) = image.info.digest.split_once('@') {
            repository.pushed.insert(digest.to_owned(), Arc::clone(&image));
        }
        if let Some(tag) = image.reference.tag.clone() {
            repository.listed.insert(tag, Lazy::new(move || image));
        }
    }

    /// Gives this repository no stand-in from now on: it is somebody's own, and was not pushed.
    pub fn withhold_stand_in(&mut self, name: String) {
        Arc::make_mut(&mut self.withheld).insert(name);
    }

    #[must_use]
    pub fn get(&self, reference: &Reference) -> Option<Arc<Image>> {
        let own = self.repositories.get(&reference.name());
        let origin = mirror::origin(reference).filter(|_| own.is_none());
        let origin = origin.and_then(|origin| self.repositories.get(&origin.name()));
        if self.stand_in.is_some() && own.or(origin).is_some_and(|it| it.is_thin) {
            let is_plausible = reference.tag.as_deref().is_none_or(stand_in::is_plausible_tag);
            return self.stand_in_for(reference).filter(|_| is_plausible);
        }

        if let Some(repository) = origin {
            let margin = if self.stand_in.is_some() { stand_in::FUTURE_RELEASES } else { 0 };
            return repository
                .described(reference, 0)
                .or_else(|| repository.described(reference, margin))
                .or_else(|| self.with_unlisted_tag(repository, reference));
        }

        if let Some(repository) = own {
            // Where there are stand-ins, a manifest may name a release that is newer than podlab.
            return match repository.get(reference, 0) {
                None if self.stand_in.is_some() => repository
                    .get(reference, stand_in::FUTURE_RELEASES)
                    .or_else(|| self.with_unlisted_tag(repository, reference)),
                found => found,
            };
        }

        // Only an unknown repository gets a stand-in. A wrong tag of a known one fails to pull.
        self.stand_in.as_ref()?;
        let is_own =
            reference.registry == OWN_REGISTRY || self.withheld.contains(&reference.name());
        let is_unreachable = self.is_like_internet
            && (stand_in::is_made_up(&reference.registry)
                || stand_in::extends_official(reference, self.repositories.keys()));
        if is_own || is_unreachable || !stand_in::is_plausible(reference, self.repositories.keys())
        {
            return None;
        }
        self.stand_in_for(reference)
    }

    /// The newest description of a repository, under a tag that it may well have.
    fn with_unlisted_tag(
        &self,
        repository: &Repository,
        reference: &Reference,
    ) -> Option<Arc<Image>> {
        let (tag, source) =
            (reference.tag.as_deref().unwrap_or("latest"), repository.sources.last()?);
        let is_described_in_full =
            repository.is_overlaid || source.spec.name.starts_with("podlab/");
        let is_plausible = stand_in::is_plausible_tag(tag) && !stand_in::is_meant_to_fail(tag);

        // podlab knows the versions of an official image, but not all their variants.
        let version = tag.split('-').next().unwrap_or(tag);
        let has_version = !stand_in::is_official(&reference.name())
            || source.spec.versions.is_empty()
            || repository
                .sources
                .iter()
                .any(|own| own.spec.has_tag_by_rule(version, stand_in::FUTURE_RELEASES));
        (self.trusts_tags && !is_described_in_full && is_plausible && has_version)
            .then(|| source.image(reference.clone()))
    }

    /// For the user's own manifests: a tag that podlab does not list may still exist.
    pub fn trust_unlisted_tags(&mut self) {
        self.trusts_tags = true;
    }

    fn stand_in_for(&self, reference: &Reference) -> Option<Arc<Image>> {
        let mut image = self.stand_in.as_ref()?.image(reference.clone());
        Arc::make_mut(&mut image).info.is_stand_in = true;
        Some(image)
    }

    /// This catalogue with a stand-in for every unknown image of a plausible name.
    #[must_use]
    pub fn with_stand_ins(&self) -> Self {
        let source = Source::new(stand_in::image(), &self.guests);
        Self { stand_in: Some(Arc::new(source)), ..self.clone() }
    }

    /// Like [`Self::with_stand_ins`], for scripts that were written for a real machine. There a
    /// registry with a made-up name cannot be reached, and courses use one to show that.
    #[must_use]
    pub fn with_public_stand_ins(&self) -> Self {
        Self { is_like_internet: true, ..self.with_stand_ins() }
    }

    /// Whether a registry holds a repository of this name.
    #[must_use]
    pub fn has_repository(&self, name: &str) -> bool {
        let origin = || mirror::origin(&Reference::parse(name).ok()?);
        self.repositories.contains_key(name)
            || origin().is_some_and(|origin| self.repositories.contains_key(&origin.name()))
    }

    /// The names of all repositories, like `docker.io/library/nginx`.
    pub fn repository_names(&self) -> impl Iterator<Item = &str> {
        self.repositories.keys().map(String::as_str)
    }

    /// The listed tags of a repository. Others may exist by rule.
    pub fn listed_tags(&self, name: &str) -> impl Iterator<Item = &str> {
        let repository = self.repositories.get(name).into_iter();
        repository.flat_map(|repository| repository.listed.keys()).map(String::as_str)
    }

    /// Whether this registry has any image, or takes pushes.
    #[must_use]
    pub fn has_registry(&self, registry: &str) -> bool {
        registry == OWN_REGISTRY
            || self.repositories.keys().any(|name| name.split('/').next() == Some(registry))
    }

    /// The registries that have images, or take pushes.
    #[must_use]
    pub fn registries(&self) -> BTreeSet<Arc<str>> {
        let names = self.repositories.keys().filter_map(|name| name.split('/').next());
        let mut registries = BTreeSet::new();
        registries.extend(names.chain([OWN_REGISTRY]).map(Arc::from));
        registries
    }

    /// The images of all listed tags.
    pub fn iter(&self) -> impl Iterator<Item = &Arc<Image>> {
        self.repositories
            .values()
            .flat_map(|repository| repository.listed.values())
            .map(|image| &**image)
    }

    /// What a Dockerfile builds on in place of an image that may exist, and that the catalogue lacks.
    /// `None` where there are no stand-ins.
    #[must_use]
    pub fn stand_in_base(&self, reference: &Reference) -> Option<Arc<Image>> {
        self.stand_in.as_ref()?;
        let may_exist = match self.get(reference) {
            Some(image) => stand_in::is_unknown(&image.spec),
            None => is_unlisted_variant(self, reference),
        };
        may_exist
            .then(|| Source::new(stand_in::base(reference), &self.guests).image(reference.clone()))
    }
}

/// Whether a tag like `8.3-fpm` has a version that the catalogue knows, and no word mistyped.
fn is_unlisted_variant(catalogue: &Catalogue, reference: &Reference) -> bool {
    let tag = reference.tag.as_deref().unwrap_or("latest");
    let version = super::tags::version_of(tag);
    let plain = Reference { tag: Some(version.to_owned()), ..reference.clone() };
    let is_mistyped = |word: &str| {
        !stand_in::is_plausible_tag(word.trim_end_matches(|it: char| !it.is_alphabetic()))
    };

    reference.registry != OWN_REGISTRY
        && catalogue.has_repository(&reference.name())
        && (version.is_empty() || catalogue.get(&plain).is_some())
        && !stand_in::is_meant_to_fail(tag)
        && !tag.split('-').any(is_mistyped)
}

fn parse_name(name: &str) -> Result<Reference, String> {
    Reference::parse(name).map_err(|error| format!("image `{name}`: {error}"))
}

/// `text` is a list with one image.
fn read_entry(text: &str, base: Option<&ImageSpec>) -> Result<ImageSpec, String> {
    let entry = yaml::plain::read(text)?[0].take();
    match base {
        Some(base) => borrow::merge(base, &entry),
        None => from_value(entry).map_err(|error| error.to_string()),
    }
}

fn sha256(text: &str) -> String {
    let digest = Sha256::digest(text.as_bytes());
    format!("sha256:{}", hex::encode(&digest))
}

fn build_image(reference: Reference, spec: Arc<ImageSpec>, root: Directory) -> Image {
    // An image has no bytes to hash, so its ids are made of its name.
    let named = reference.to_string();
    let digest =
        reference.digest.clone().unwrap_or_else(|| sha256(&format!("manifest of {named}")));
    let info = ImageInfo {
        id: sha256(&format!("config of {named}")).into(),
        digest: format!("{}@{digest}", reference.name()).into(),
        reference: named.into(),
        size: spec.size,
        is_stand_in: spec.stand_in,
        user: spec.user.as_str().into(),
        stop_signal: spec.stop_signal.unwrap_or(Signal::Term),
    };
    // The image's own list of users comes before the usual numbers.
    let user = spec.users.get(&spec.user).copied().unwrap_or_else(|| user_id(&spec.user));
    Image { reference, info, spec, root, user, group: user, is_user_unknown: false }
}

/// The number of a `USER`, which may be a name and may be followed by a group.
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_image_of_the_catalogue_can_be_read_and_has_a_command_to_run() {
        let catalogue = Catalogue::default().with_built_in_images().unwrap();
        for source in catalogue.repositories.values().flat_map(|repository| &repository.sources) {
            assert_eq!(source.check_files(), Ok(()), "{}", source.spec.name);
        }
        assert_eq!(Source::new(stand_in::image(), &catalogue.guests).check_files(), Ok(()));
        for image in catalogue.iter() {
            let spec = &image.spec;
            assert!(!spec.entrypoint.is_empty() || !spec.cmd.is_empty(), "{}", image.reference);
            assert!(spec.size > 0 && !spec.about.is_empty(), "{}", image.reference);
        }
        assert!(serde_json::to_string(&Catalogue::schema()).unwrap().contains("stopSignal"));
    }

    #[test]
    fn catalogue_errors_include_the_field_path() {
        let error = Catalogue::read(
            "- name: x\n  programs:\n  - path: /x\n    listen: [{port: 80, afterr: 1s}]\n",
        )
        .unwrap_err();
        assert!(
            error.starts_with("[0].programs[0].listen[0].afterr: unknown field `afterr`"),
            "{error}"
        );
    }
}
