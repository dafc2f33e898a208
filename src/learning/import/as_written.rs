//! A folder of manifests as it is written: the commands that apply it, and a sandbox for it in which
//! nothing is made up.

use serde_json::{Value, json};

use podlab_engine::{SimDuration, Sort, SortedSet};
use podlab_kubectl::workspace::Reading;
use podlab_kubectl::{file_content, words::quoted};
use podlab_model::{text, yaml};
use podlab_scenario::own_files::Files;
use podlab_scenario::{bundle, catalog, folder};

use crate::read::{KUSTOMIZATION_FILES, folder_to_build, is_manifest};

/// The addresses that LoadBalancers get. Source: RFC 5737, a block for documentation.
const BALANCER_ADDRESSES: &str = "192.0.2.100-192.0.2.250";

/// The part of some files that is to be applied.
pub struct Manifests<'f> {
    files: &'f Files,
    /// The path of a folder with its `/`, or nothing for all files.
    part: &'f str,
}

/// Something that one command applies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    File(String),
    Kustomization(String),
    Chart { path: String, release: String },
}

impl Source {
    /// Running it twice does no harm.
    #[must_use]
    pub fn command(&self) -> String {
        // A path must not look like an option.
        let word = |path: &str| match path.trim_end_matches('/') {
            "" => ".".to_owned(),
            path if path.starts_with('-') => quoted(&format!("./{path}")),
            path => quoted(path),
        };
        match self {
            Self::File(path) => format!("kubectl apply -f {}", word(path)),
            Self::Kustomization(path) => format!("kubectl apply -k {}", word(path)),
            Self::Chart { path, release } => {
                let path = quoted(&format!("./{}", path.trim_end_matches('/')));
                format!("helm upgrade --install {} {path}", quoted(release))
            }
        }
    }
}

impl<'f> Manifests<'f> {
    #[must_use]
    pub fn new(files: &'f Files, part: &'f str) -> Self {
        Self { files, part }
    }

    /// Whether a kustomization names something above the files, as an overlay does with its base.
    #[must_use]
    pub fn leads_out(&self) -> bool {
        let own = self.paths().filter(|path| is_kustomization(path));
        self.named_by(own.collect()).iter().any(|path| path.starts_with("../") || path == "..")
    }

    /// In the order in which to apply them. What a kustomization or a chart contains is applied only
    /// through that.
    #[must_use]
    pub fn sources(&self) -> Vec<Source> {
        let built: Vec<&str> =
            self.paths().filter(|path| folder_to_build(path).is_some()).collect();
        let named = self.named_by(built.clone());
        let is_named = |path: &str| named.contains(path.trim_end_matches('/'));
        let folder_of = |path: &'f str| folder_to_build(path).expect("it was chosen for that");
        let is_whole = built.iter().any(|path| folder_of(path) == self.part);

        let mut sources = Vec::new();
        for &path in &built {
            let folder = folder_of(path);
            let is_in_chart = built.iter().any(|other| {
                !is_kustomization(other) && *other != path && folder.starts_with(folder_of(other))
            });
            if is_in_chart || is_named(folder) || is_whole && folder != self.part {
                continue;
            }

            let document = self.document(path);
            match document["name"].as_str() {
                _ if document["kind"] == "Component" || document["type"] == "library" => {}
                _ if is_kustomization(path) => {
                    sources.push(Source::Kustomization(folder.to_owned()))
                }
                name => {
                    let release = name.unwrap_or("release").to_ascii_lowercase();
                    sources.push(Source::Chart { path: folder.to_owned(), release });
                }
            }
        }

        let is_built =
            |path: &str| is_named(path) || built.iter().any(|it| path.starts_with(folder_of(it)));
        let mut plain: Vec<&str> =
            self.paths().filter(|path| !is_built(path) && self.has_objects(path)).collect();
        plain.stable_sort_by_key(|path| self.rank(path));

        // A kustomization may need a namespace that a plain file makes.
        plain.into_iter().map(|path| Source::File(path.to_owned())).chain(sources).collect()
    }

    /// The empty sandbox with these files, and with what Ingresses and LoadBalancers need if there
    /// are any. `commands` have begun `earlier` than the learner arrives.
    #[must_use]
    pub fn sandbox(
        &self,
        name: &str,
        story: &str,
        commands: &[String],
        earlier: SimDuration,
    ) -> String {
        let empty = catalog::empty_sandbox().expect("a test loads it");
        let mut documents = yaml::read(&empty.source, &empty.text).expect("it has loaded");
        let mut scenario = documents.swap_remove(0).value;
        scenario["metadata"]["name"] = name.into();

        let spec = &mut scenario["spec"];
        spec["title"] = json!(catalog::sandbox().expect("a test loads it").spec().title);
        spec["steps"] = json!([{"say": story}]);
        let contents = self
            .files
            .iter()
            .map(|(path, bytes)| (path.clone(), file_content::hold(bytes.to_vec()).into()));
        spec["files"] = Value::Object(contents.collect());

        let addons = spec["cluster"]["addons"].as_array_mut().expect("the sandbox has some");
        let has_ingress = self.mentions("kind: Ingress") || self.mentions("\"Ingress\"");
        let has_balancer = has_ingress || self.mentions("LoadBalancer");
        addons.extend(has_ingress.then(|| "ingress-nginx".into()));
        addons.extend(has_balancer.then(|| "metallb".into()));
        spec["manifests"] = Value::from_iter(
            has_balancer
                .then(address_pool)
                .into_iter()
                .flatten()
                .chain(has_ingress.then(default_class)),
        );

        if !commands.is_empty() {
            // A refusal is something to look at, and must not keep the sandbox from opening.
            let script: Vec<String> =
                commands.iter().map(|command| format!("{command} || true")).collect();
            spec["timeline"] = json!([{"at": format!("-{}s", earlier.as_secs()), "run": script}]);
        }
        yaml::write(&scenario)
    }

    /// Those of the part that are not hidden.
    fn paths(&self) -> impl Iterator<Item = &'f str> {
        let part = self.part;
        let is_visible = |inner: &str| !inner.split('/').any(|name| name.starts_with('.'));
        self.files
            .keys()
            .map(String::as_str)
            .filter(move |path| path.strip_prefix(part).is_some_and(is_visible))
    }

    /// `None` for what is no text, which the command that reads it reports.
    fn text(&self, path: &str) -> Option<String> {
        Some(text::with_line_feeds(&text::decode(self.files.get(path)?).ok()?))
    }

    /// `Null` for what cannot be read.
    fn document(&self, path: &str) -> Value {
        let documents = self.text(path).and_then(|text| yaml::read(path, &text).ok());
        documents.and_then(|mut it| it.pop()).map_or(Value::Null, |document| document.value)
    }

    /// Everything that these kustomizations name, and that those name in turn.
    fn named_by(&self, mut unread: Vec<&'f str>) -> SortedSet<String> {
        let mut named = SortedSet::new();
        while let Some(file) = unread.pop() {
            let Some(text) = self.text(file) else { continue };
            for (path, _) in Reading::Kustomization.paths_in(file, &text) {
                let inside =
                    |name| self.files.get_key_value(&folder::normalize(&format!("{path}/{name}"))?);
                let base = KUSTOMIZATION_FILES.into_iter().find_map(inside);
                if named.insert(path.clone()) {
                    unread.extend(base.map(|(file, _)| file.as_str()));
                }
            }
        }
        named
    }

    /// A folder has other YAML too. This looks only at the text, so that a file with a syntax error
    /// is applied, and kubectl reports that.
    fn has_objects(&self, path: &str) -> bool {
        let is_object_line = |line: &str| {
            line.starts_with("apiVersion:")
                || line.starts_with("kind:")
                || line.contains("\"apiVersion\"")
                || line.starts_with('{') && line.contains("apiVersion")
        };
        is_manifest(&path[self.part.len()..])
            && !bundle::is_lesson(&self.files[path])
            && self.text(path).is_none_or(|text| text.lines().any(is_object_line))
    }

    /// What admits Pods or configures them comes before the files that have Pods.
    fn rank(&self, path: &str) -> u8 {
        let text = self.text(path).unwrap_or_default();
        let defines =
            |kind| text.lines().any(|line| line.trim_end().strip_prefix("kind: ") == Some(kind));
        if defines("Namespace") || defines("CustomResourceDefinition") {
            0
        } else if text.contains("WebhookConfiguration") {
            // A webhook would be called before its server runs.
            3
        } else if text.contains("containers") {
            2
        } else {
            1
        }
    }

    fn mentions(&self, word: &str) -> bool {
        let mut texts =
            self.files.keys().filter(|path| is_manifest(path)).filter_map(|path| self.text(path));
        texts.any(|text| text.contains(word))
    }
}

fn is_kustomization(path: &str) -> bool {
    path.rsplit('/').next().is_some_and(|name| KUSTOMIZATION_FILES.contains(&name))
}

fn address_pool() -> [Value; 2] {
    let metadata = json!({"name": "podlab", "namespace": "metallb-system"});
    let version = "metallb.io/v1beta1";
    [
        json!({"apiVersion": version, "kind": "IPAddressPool", "metadata": metadata, "spec": {"addresses": [BALANCER_ADDRESSES]}}),
        json!({"apiVersion": version, "kind": "L2Advertisement", "metadata": metadata}),
    ]
}

fn default_class() -> Value {
    let annotations = json!({"ingressclass.kubernetes.io/is-default-class": "true"});
    json!({
        "apiVersion": "networking.k8s.io/v1",
        "kind": "IngressClass",
        "metadata": {"name": "nginx", "annotations": annotations},
        "spec": {"controller": "k8s.io/ingress-nginx"},
    })
}
