//! Finds what objects refer to and the scenario lacks: Namespaces, Secrets, ConfigMaps,
//! StorageClasses and images. It looks at `manifests`, the timeline and the learner's `files`.

use serde_json::{Value, json};

use podlab_cluster::{ClusterSpec, Profile};
use podlab_engine::SortedSet;
use podlab_machine::Catalogue;
use podlab_machine::image::{OWN_REGISTRY, Reference};
use podlab_model::yaml::{self, Place, Spans};
use podlab_model::{Kind, suggest, well_known};

use super::needs::{Need, Wanted, needs_of};
use super::{Finding, Lint, Severity};
use crate::borrowed_image::near_miss;
use crate::bundle::has_extension;
use crate::format::ScenarioSpec;
use crate::origins::{Location, pointer_step};
use crate::text::Language;

/// What every cluster has.
const BUILT_IN: [(Kind, &str); 5] = [
    (Kind::Namespace, "default"),
    (Kind::Namespace, "kube-system"),
    (Kind::Namespace, "kube-public"),
    (Kind::Namespace, "kube-node-lease"),
    (Kind::ConfigMap, "kube-root-ca.crt"),
];
const OWN_IMAGE_HINT: &str = "describe it under `images:`, as in {name: NAME, from: \"nginx:1.27\"}, \
    or let placeholders run for all unknown images with `cluster: {standInImages: true}`";

/// An object of the scenario.
struct Listed<'s> {
    object: Value,
    /// Of the object, or of the file that it is in.
    pointer: String,
    site: Site<'s>,
}

enum Site<'s> {
    /// At this index of `manifests`.
    Manifests(usize),
    Timeline,
    File {
        text: &'s str,
        spans: Spans,
    },
}

/// All that the scenario has, or may make.
struct Stock<'s> {
    listed: Vec<Listed<'s>>,
    of_addons: Vec<Value>,
    /// The texts that may create something or say that it is missing, in lower case.
    mentions: Vec<String>,
    catalogue: Option<Catalogue>,
    has_stand_ins: bool,
}

impl<'s> Lint<'s> {
    pub(super) fn references(&mut self) {
        let scenario = self.scenario;
        let mut cluster = scenario.spec().cluster.clone();
        cluster.add_defaults_of_profile();

        let mut stock = Stock::of(scenario.spec(), &cluster);
        stock.catalogue = scenario.image_catalogue().ok().map(|known| {
            if cluster.stand_in_images { known.with_stand_ins() } else { Catalogue::clone(&known) }
        });

        let spec = scenario.spec();
        let has_goal = spec.is_narrated() && spec.steps.iter().any(|step| step.goal.is_some());
        let mut told = SortedSet::new();
        for listed in &stock.listed {
            for Need { wanted, pointer } in needs_of(&listed.object) {
                if !stock.lacks(&wanted, listed) || !told.insert(wanted.in_any_namespace()) {
                    continue;
                }

                // What a timeline breaks before a goal is there to be fixed.
                if has_goal && matches!(listed.site, Site::Timeline) {
                    continue;
                }

                let (message, hint) = stock.describe(&wanted, listed);
                self.missing(listed, &pointer, stock.severity(&wanted, listed), message, hint);
            }
        }
    }

    fn missing(
        &mut self,
        listed: &Listed<'_>,
        inner: &str,
        severity: Severity,
        message: String,
        hint: Option<String>,
    ) {
        let scenario = self.scenario;
        let Site::File { text, spans } = &listed.site else {
            let pointer = format!("{}{inner}", listed.pointer);
            return self.add(severity, scenario.location(&pointer), &pointer, message, hint);
        };

        let place = spans.nearest(inner).value.start;
        let location = match scenario.origins.whole_file(&scenario.pointer_in_file(&listed.pointer))
        {
            Some(file) => Location { file, place },
            None => self.line_of_inline_file(&listed.pointer, text, place),
        };
        self.add(severity, location, &listed.pointer, message, hint);
    }

    /// The lesson has the lines of such a file with more indentation.
    fn line_of_inline_file(&self, pointer: &str, text: &str, place: Place) -> Location<'s> {
        let written = self.scenario.written(pointer);
        let span = written.nearest().value;
        let lesson = &written.source.text;
        let line = text.lines().nth(place.line - 1).unwrap_or_default();

        let found = lesson.get(span.bytes()).and_then(|block| block.find(line.trim()));
        let place =
            found.map_or(span.start, |offset| Place::at(lesson, span.start.offset + offset));
        Location { file: &written.source.file, place }
    }
}

impl<'s> Stock<'s> {
    fn of(spec: &'s ScenarioSpec, cluster: &ClusterSpec) -> Self {
        let addons = cluster.addons.iter();
        let of_addons = addons.flat_map(|addon| addon.objects(&cluster.dns.domain));
        let of_addons = of_addons.chain(cluster.profile.into_iter().flat_map(Profile::objects));
        let mut stock = Self {
            listed: Vec::new(),
            of_addons: of_addons.map(|object| object.to_value()).collect(),
            mentions: mentions(spec),
            catalogue: None,
            has_stand_ins: cluster.stand_in_images,
        };

        for (index, object) in spec.manifests.iter().enumerate() {
            stock.add(object.clone(), format!("/spec/manifests/{index}"), Site::Manifests(index));
        }
        for (index, entry) in spec.timeline.iter().enumerate() {
            for (number, object) in entry.apply.iter().enumerate() {
                let pointer = format!("/spec/timeline/{index}/apply/{number}");
                stock.add(object.clone(), pointer, Site::Timeline);
            }
        }
        for (name, text) in &spec.files {
            stock.add_file(name, text);
        }
        stock
    }

    fn add(&mut self, object: Value, pointer: String, site: Site<'s>) {
        self.listed.push(Listed { object, pointer, site });
    }

    fn add_file(&mut self, name: &str, text: &'s str) {
        // A template of a chart may be valid YAML by chance.
        let is_manifest = has_extension(name, &["yaml", "yml", "json"]) && !text.contains("{{ ");
        let read = is_manifest.then(|| yaml::Reader::default().read_manifests(name, text));
        let mut documents = read.and_then(Result::ok).unwrap_or_default();
        documents
            .retain(|it| it.value["kind"].as_str().is_some_and(|kind| kind != "Kustomization"));

        if documents.is_empty() {
            self.mentions.push(text.to_lowercase());
        }
        for yaml::Document { value, spans, .. } in documents {
            let pointer = format!("/spec/files/{}", pointer_step(name));
            self.add(value, pointer, Site::File { text, spans });
        }
    }

    fn all(&self, kind: Kind) -> impl Iterator<Item = &Value> {
        let all = self.listed.iter().map(|listed| &listed.object).chain(&self.of_addons);
        all.filter(move |object| object["kind"] == kind.name())
    }

    fn lacks(&self, wanted: &Wanted, user: &Listed<'_>) -> bool {
        match wanted {
            Wanted::Image(image) => self.lacks_image(image, user),
            Wanted::DefaultStorageClass => {
                let is_default = |class: &Value| {
                    class["metadata"]["annotations"][well_known::DEFAULT_STORAGE_CLASS_ANNOTATION]
                        == "true"
                };
                !self.all(Kind::StorageClass).any(is_default)
                    && self.all(Kind::PersistentVolume).next().is_none()
                    && !self.mentions.iter().any(|text| text.contains("storageclass"))
            }
            Wanted::Object { kind, name, .. } if BUILT_IN.contains(&(*kind, name.as_str())) => {
                false
            }
            Wanted::Object { kind: Kind::Namespace, name, .. }
                if let Site::Manifests(index) = user.site =>
            {
                let earlier = self.listed[..index].iter().map(|listed| &listed.object);
                let mut earlier = earlier.chain(&self.of_addons);
                !earlier.any(|it| it["kind"] == "Namespace" && it["metadata"]["name"] == **name)
            }
            Wanted::Object { kind, namespace, name } => {
                !self.has(*kind, namespace.as_deref(), name) && !self.is_mentioned(*kind, name)
            }
        }
    }

    /// Who applies a file may give its objects any namespace.
    fn has(&self, kind: Kind, namespace: Option<&str>, name: &str) -> bool {
        let is_there = |object: &Value| {
            let own = object["metadata"]["namespace"].as_str();
            own.zip(namespace).is_none_or(|(own, wanted)| own == wanted)
        };
        // Volumes that were made by hand may name a class that does not exist.
        let has_volume = kind == Kind::StorageClass
            && self.all(Kind::PersistentVolume).any(|it| it["spec"]["storageClassName"] == name);

        has_volume || self.all(kind).any(|it| it["metadata"]["name"] == name && is_there(it))
    }

    /// Whether one text has both the kind and the name.
    fn is_mentioned(&self, kind: Kind, name: &str) -> bool {
        let info = kind.info();
        self.mentions.iter().any(|text| {
            let has_kind = text.contains(info.singular)
                || info.short_names.iter().any(|short| has_word(text, short));
            has_kind && has_word(text, name)
        })
    }

    fn lacks_image(&self, image: &str, user: &Listed<'_>) -> bool {
        let Some(catalogue) = &self.catalogue else { return false };
        // An image in the learner's registry may be one that is still to be built.
        let exists = Reference::parse(image)
            .is_ok_and(|it| it.registry == OWN_REGISTRY || catalogue.get(&it).is_some());

        // A kustomization or the learner may replace the image of a file before it is applied.
        let name = image.rsplit_once(':').map_or(image, |(name, _)| name).to_lowercase();
        let may_be_replaced = matches!(user.site, Site::File { .. })
            && self.mentions.iter().any(|text| text.contains("image") && text.contains(&name));
        !exists && !may_be_replaced
    }

    /// The cluster refuses an object whose Namespace is not there yet, so the lesson cannot start.
    fn severity(&self, wanted: &Wanted, user: &Listed<'_>) -> Severity {
        match (wanted, &user.site) {
            (Wanted::Object { kind: Kind::Namespace, .. }, Site::Manifests(_)) => Severity::Error,
            _ => Severity::Warning,
        }
    }

    /// The message and the hint.
    fn describe(&self, wanted: &Wanted, user: &Listed<'_>) -> (String, Option<String>) {
        match wanted {
            Wanted::Image(image) => {
                let hint = self.catalogue.as_ref().and_then(|known| near_miss(image, known));
                let hint =
                    hint.or_else(|| (!self.has_stand_ins).then(|| OWN_IMAGE_HINT.to_owned()));
                (format!("the image \"{image}\" does not exist; its Pods will not start"), hint)
            }
            Wanted::DefaultStorageClass => (
                "this PVC specifies no StorageClass, and there is no default one".to_owned(),
                Some("add `default-storage-class` to the `addons` of the `cluster`".to_owned()),
            ),
            Wanted::Object { kind, namespace, name } => {
                let place = namespace.as_ref().map(|it| format!(" in the namespace {it}"));
                let message = format!("there is no {} \"{name}\"", kind.name());
                (message + &place.unwrap_or_default(), Some(self.remedy(*kind, name, user)))
            }
        }
    }

    fn remedy(&self, kind: Kind, name: &str, user: &Listed<'_>) -> String {
        let names = self.all(kind).filter_map(|object| object["metadata"]["name"].as_str());
        let is_set_up = matches!(user.site, Site::Manifests(_));

        match (kind, suggest::closest(name, names)) {
            (Kind::Namespace, Some(close)) if close == name => {
                "`manifests` are applied in order; put the Namespace before this".to_owned()
            }
            (_, Some(close)) if close == name => "there is one in another namespace".to_owned(),
            (_, Some(close)) => format!("did you mean {close}?"),
            (Kind::Namespace, None) if is_set_up => {
                format!(
                    "begin `manifests` with {{apiVersion: v1, kind: Namespace, metadata: {{name: {name}}}}}"
                )
            }
            (Kind::StorageClass, None) => {
                "add one of that name to `manifests`, with `provisioner: disk.csi.podlab.dev`"
                    .to_owned()
            }
            _ => format!(
                "add it to `manifests`; if it is meant to be missing, say \"{} {name}\" in a hint",
                kind.name()
            ),
        }
    }
}

/// A team's manifests may have dozens of unknown images, and one remedy.
pub(super) fn say_image_hint_once(findings: &mut [Finding]) {
    let about_images = findings.iter_mut().filter(|it| it.hint.as_deref() == Some(OWN_IMAGE_HINT));
    for finding in about_images.skip(1) {
        finding.hint = None;
    }
}

/// The commands that create something, and the texts that a learner reads.
fn mentions(spec: &ScenarioSpec) -> Vec<String> {
    let of_timeline = spec.timeline.iter().flat_map(|entry| &entry.run);
    let commands = spec.solutions.iter().flat_map(|solution| &solution.run).chain(of_timeline);
    let creating =
        commands.filter(|command| command.contains("create") || command.contains("kind"));
    let mut texts: Vec<String> = creating.cloned().collect();

    texts.push(spec.debrief.get(Language::English).to_owned());
    for step in &spec.steps {
        texts.push(step.say.get(Language::English).to_owned());
        texts.extend(step.hints.iter().map(|hint| json!(hint).to_string()));
        texts.extend(step.task.iter().map(|task| task.explanation.get(Language::English).into()));
    }
    texts.iter().map(|text| text.to_lowercase()).collect()
}

fn has_word(text: &str, word: &str) -> bool {
    let mut words = text.split(|letter: char| !letter.is_alphanumeric() && !"-.".contains(letter));
    words.any(|own| own.trim_end_matches('.') == word)
}
