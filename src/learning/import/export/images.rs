//! Real images in the place of podlab's own. Their programs are in `assets/export`.

use std::fmt;

use serde_json::Value;

use podlab_cluster::Cluster;
use podlab_engine::{SortedMap, SortedSet};
use podlab_machine::image::{Catalogue, Reference};

/// Google has moved the image of the guestbook. Source: kubernetes/website, issue 44230.
const GUESTBOOK: &str = "us-docker.pkg.dev/google-samples/containers/gke/gb-frontend";
const BUSYBOX: &str = "FROM busybox:1.37";

const SERVER: &str = include_str!("../../../../assets/export/serve.sh");
const IDLE: &str = include_str!("../../../../assets/export/idle.sh");

struct Recipe {
    name: &'static str,
    /// The first lines of the Dockerfile.
    base: &'static str,
    program: &'static str,
    /// `None` if it is no server.
    port: Option<u16>,
}

const RECIPES: [Recipe; 6] = [
    Recipe {
        name: "shop",
        base: BUSYBOX,
        program: include_str!("../../../../assets/export/shop.sh"),
        port: Some(8080),
    },
    Recipe {
        name: "stock",
        base: BUSYBOX,
        program: include_str!("../../../../assets/export/stock.sh"),
        port: Some(9000),
    },
    Recipe {
        name: "reviews",
        base: "FROM busybox:1.37\nRUN mkdir -m 777 /uploads",
        program: include_str!("../../../../assets/export/reviews.sh"),
        port: Some(7000),
    },
    Recipe {
        name: "web",
        base: BUSYBOX,
        program: include_str!("../../../../assets/export/web.sh"),
        port: Some(8080),
    },
    Recipe {
        name: "visitor",
        base: "FROM alpine:3.22\nRUN apk add --no-cache curl",
        program: IDLE,
        port: None,
    },
    Recipe { name: "idle", base: BUSYBOX, program: IDLE, port: None },
];

/// One that exists only in podlab: `podlab/NAME:TAG`, one of a lesson, or one that the learner has built.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Image {
    repository: String,
    tag: String,
}

impl Image {
    /// `None` if podlab has no Dockerfile for it.
    #[must_use]
    pub fn build_command(&self) -> Option<String> {
        let (name, tag) = (self.repository.strip_prefix("podlab/")?, &self.tag);
        let recipe = RECIPES.iter().find(|it| it.name == name)?;
        let version = if recipe.port.is_some() {
            format!(" --build-arg VERSION={tag}")
        } else {
            String::new()
        };
        Some(format!("docker build -t {self}{version} images/{name}"))
    }
}

/// Anybody may own such a name at Docker Hub, and nobody else owns `localhost`.
impl fmt::Display for Image {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "localhost/{}:{}", self.repository, self.tag)
    }
}

/// Tells the images that no real registry has from the others.
pub(super) struct Origins<'c> {
    pub(super) cluster: &'c Cluster,
    pub(super) built_in: Catalogue,
}

impl Origins<'_> {
    fn is_local(&self, image: &Reference) -> bool {
        let name = image.name();
        let mut nodes = self.cluster.nodes().iter();
        let is_known = nodes.any(|node| node.machine.catalogue().has_repository(&name))
            || !self.cluster.workstation().images_like(image).is_empty();
        image.repository.starts_with("podlab/")
            || is_known
                && self.built_in.get(image).is_none()
                && !self.built_in.has_repository(&name)
    }
}

/// Lets each container with such an image, at any depth, use one that is never pulled.
pub(super) fn make_local(value: &mut Value, origins: &Origins<'_>, images: &mut SortedSet<Image>) {
    let image = value["image"].as_str().filter(|_| value["name"].is_string());
    if let Some(Ok(reference)) = image.map(Reference::parse) {
        let is_local = origins.is_local(&reference);
        let Reference { registry, repository, tag, .. } = reference;
        let tag = tag.unwrap_or_else(|| "latest".to_owned());
        if is_local {
            let repository = repository.trim_start_matches("library/").to_owned();
            let image = Image { repository, tag };
            value["image"] = image.to_string().into();
            value["imagePullPolicy"] = "Never".into();
            images.insert(image);
        } else if registry == "gcr.io" && repository.ends_with("samples/gb-frontend") {
            value["image"] = format!("{GUESTBOOK}:{tag}").into();
        }
    }

    match value {
        Value::Array(all) => all.iter_mut().for_each(|it| make_local(it, origins, images)),
        Value::Object(all) => all.values_mut().for_each(|it| make_local(it, origins, images)),
        _ => {}
    }
}

/// A folder for each image, also for those that the learner will only use later.
pub(super) fn sources() -> SortedMap<String, String> {
    let mut files = SortedMap::new();
    for Recipe { name, base, program, port } in RECIPES {
        let mut add =
            |file: &str, text: &str| files.insert(format!("images/{name}/{file}"), text.to_owned());
        let middle = match port {
            Some(port) => {
                add("serve.sh", SERVER);
                format!(
                    "ARG VERSION=1\nENV VERSION=$VERSION\nCOPY {name}.sh serve.sh /\nEXPOSE {port}"
                )
            }
            None => format!("COPY {name}.sh /"),
        };
        add(&format!("{name}.sh"), program);
        add("Dockerfile", &format!("{base}\n{middle}\nENTRYPOINT [\"sh\", \"/{name}.sh\"]\n"));
    }
    files
}
