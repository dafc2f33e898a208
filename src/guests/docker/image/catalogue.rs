//! From an image of the catalogue to one of the tools, and back to one that a machine runs.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::fs::{Directory, Node, device};
use podlab_machine::guest::unix_millis;
use podlab_machine::image::start_file;
use podlab_machine::image::tags::version_of;
use podlab_machine::image::{self as machine, ImageSpec, Reference};
use podlab_machine::{ImageInfo, Signal};

use super::layer::Layer;
use super::users::{self, Identity};
use super::{Config, History, Image};
use crate::{accounts, tree};

/// The catalogue has no dates, so its images are all this many days older than the cluster.
const AGE_DAYS: i64 = 30;
/// What Dockerfiles take for granted in a distribution, and containers seldom look for.
const FOLDERS: &str = "/etc/profile.d /etc/ssl/certs /lib /usr/lib /usr/local/etc /usr/local/lib \
    /usr/local/sbin /usr/local/share /usr/share /usr/src /var/cache /var/lib";
const DEBIAN_FOLDERS: &str = "/etc/apt/apt.conf.d /etc/apt/keyrings /etc/apt/sources.list.d \
    /etc/apt/trusted.gpg.d /usr/share/keyrings";
/// Source: Debian's `base-passwd`.
const DEBIAN_USERS: [(&str, u32); 2] = [("daemon", 1), ("www-data", 33)];

impl Image {
    pub(crate) fn from_catalogue(base: Arc<machine::Image>) -> Self {
        let ImageInfo { id, reference, digest, size, .. } = &base.info;
        let mut root = base.root.clone();
        root.remove(&["dev"]);
        if let Some(flavour) = base.spec.tools {
            accounts::install(&mut root, flavour);
            add_distribution(&mut root, &base.spec);
        }

        let history = History {
            created: unix_millis(SimTime::ZERO) - AGE_DAYS * 86_400_000,
            created_by: reference.to_string(),
            comment: "podlab's catalogue",
            layer: Some(Arc::new(Layer::of_catalogue(reference, *size))),
            image_id: Some(id.to_string()),
        };
        Self {
            id: id.to_string(),
            digest: digest.rsplit('@').next().unwrap_or_default().to_owned(),
            config: config_of(&base.spec),
            author: String::new(),
            root,
            history: vec![history],
            is_incomplete: base.spec.stand_in,
            absent_start_file: None,
            base: Some(base),
        }
    }

    /// Who `user` is in this image.
    pub(crate) fn identity(&self, user: &str) -> Result<Identity, String> {
        Identity::resolve(&self.root, user).or_else(|error| match &self.base {
            // The catalogue does not list the users of all its images.
            Some(base) if base.spec.user == user => {
                Ok(Identity { user: base.user, group: base.group, home: None })
            }
            _ => Err(error),
        })
    }

    /// What a machine runs under this name.
    pub(crate) fn runnable(&self, reference: Reference) -> machine::Image {
        let identity = self.identity(&self.config.user).ok();
        let spec = self.spec(identity.as_ref());

        let mut root = self.root.clone();
        root.put(&["dev"], Node::Directory(device::directory())).expect("it is below no file");
        for volume in &spec.volumes {
            tree::ensure_folder(&mut root, volume, 0);
        }

        let info = ImageInfo {
            id: self.id.as_str().into(),
            reference: reference.to_string().into(),
            digest: format!("{}@{}", reference.name(), self.digest).into(),
            size: spec.size,
            user: spec.user.as_str().into(),
            stop_signal: spec.stop_signal.unwrap_or(Signal::Term),
            is_stand_in: self.is_incomplete,
        };
        machine::Image {
            reference,
            info,
            spec: Arc::new(spec),
            root,
            user: identity.as_ref().map_or(0, |identity| identity.user),
            group: identity.as_ref().map_or(0, |identity| identity.group),
            is_user_unknown: identity.is_none(),
        }
    }

    fn spec(&self, identity: Option<&Identity>) -> ImageSpec {
        let Config { user, ports, env, entrypoint, cmd, volumes, working_dir, .. } = &self.config;
        let mut spec = ImageSpec::default();
        if let Some(base) = &self.base {
            spec = ImageSpec { credentials: None, ..ImageSpec::clone(&base.spec) };
            // The new tag says nothing of the version.
            let version = version_of(base.reference.tag.as_deref().unwrap_or_default());
            spec.busybox_version = spec.busybox_version.replace("${tag}", version);
        }

        spec.programs.extend(self.absent_start_file.as_deref().map(start_file::absent));
        spec.env.clear();
        // The runtime takes it from `/etc/passwd`.
        let home = identity.filter(|it| it.user != 0).and_then(|it| it.home.clone());
        spec.env.extend(home.map(|home| ("HOME".to_owned(), home)));
        spec.env.extend(env.0.iter().cloned());

        ImageSpec {
            size: self.size(),
            stand_in: self.is_incomplete,
            user: user.clone(),
            volumes: volumes.iter().cloned().collect(),
            working_dir: working_dir.clone(),
            entrypoint: entrypoint.clone(),
            cmd: cmd.clone(),
            stop_signal: self.config.stop_signal.parse().ok(),
            expose: ports.iter().filter_map(|it| it.strip_suffix("/tcp")?.parse().ok()).collect(),
            ..spec
        }
    }
}

fn add_distribution(root: &mut Directory, spec: &ImageSpec) {
    if root.get(&["etc", "os-release"]).is_none() {
        return;
    }

    let is_debian = root.get(&["usr", "bin", "apt-get"]).is_some();
    for folder in FOLDERS.split(' ').chain(DEBIAN_FOLDERS.split(' ').filter(|_| is_debian)) {
        tree::ensure_folder(root, folder, 0);
    }
    for (name, id) in &spec.users {
        tree::ensure_folder(root, &format!("/home/{name}"), *id);
    }

    if is_debian {
        for (name, id) in DEBIAN_USERS {
            users::ensure(root, name, id);
        }
    } else {
        // Elsewhere this user has a group of its own name.
        users::ensure(root, "nobody", 65_534);
    }
}

fn config_of(spec: &ImageSpec) -> Config {
    let mut env = Image::scratch().config.env;
    for (name, value) in &spec.env {
        env.set(name, value);
    }

    Config {
        user: spec.user.clone(),
        ports: spec.expose.iter().map(|port| format!("{port}/tcp")).collect(),
        env,
        entrypoint: spec.entrypoint.clone(),
        cmd: spec.cmd.clone(),
        volumes: spec.volumes.iter().cloned().collect(),
        working_dir: spec.working_dir.clone(),
        stop_signal: spec.stop_signal.map(|signal| signal.to_string()).unwrap_or_default(),
        ..Config::default()
    }
}
