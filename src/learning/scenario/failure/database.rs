//! Databases, which are known by their images or their ports, and whether their data outlasts their Pod.

use podlab_cluster::Cluster;
use podlab_machine::fs::path;
use podlab_machine::image::{ImageSpec, Reference, gaps};
use podlab_model::Pod;
use podlab_model::core::{Container, VolumeMount};

use crate::settings::{self, Setting};

/// The last part of the names of images whose programs keep data.
const DATABASES: &str = "cassandra clickhouse-server cockroach couchdb elasticsearch etcd influxdb kafka \
    mariadb minio mongo mongodb mysql neo4j opensearch postgis postgres postgresql rabbitmq redis \
    valkey zookeeper";
/// Those of MySQL, PostgreSQL, Redis and MongoDB.
pub(crate) const DATABASE_PORTS: [i32; 4] = [3306, 5432, 6379, 27017];
/// Programs with these words in their names listen on such a port, and keep nothing.
const GO_BETWEENS: [&str; 7] = ["bouncer", "envoy", "nginx", "pool", "proxy", "router", "socat"];
/// The variables, options and keys of configuration files that move the data of a catalogue's image.
const DATA_SETTINGS: &str =
    "PGDATA data_directory datadir dataDir ZOO_DATA_DIR dbpath dbPath dir RABBITMQ_MNESIA_BASE";

/// The data of a database that ends with its Pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnkeptData {
    pub container: String,
    /// Where it lies. `None` for an image that the catalogue does not have.
    pub folder: Option<String>,
    /// Where the container has mounted volumes that would have kept it.
    pub lasting_mounts: Vec<String>,
}

/// Whether it runs the server of a well-known database or queue. More replicas of that would each
/// have data of their own.
#[must_use]
pub fn is_database(pod: &Pod) -> bool {
    pod.spec.containers.iter().any(is_server)
}

pub(crate) fn is_server(container: &Container) -> bool {
    let image = container.image.as_deref().and_then(|it| Reference::parse(it).ok());
    let name = image.as_ref().and_then(|it| it.repository.rsplit('/').next());
    let Some(name) = DATABASES.split_whitespace().find(|known| Some(*known) == name) else {
        let first_port = container.ports.iter().flatten().next();
        return first_port.is_some_and(|it| DATABASE_PORTS.contains(&it.container_port))
            && name.is_some_and(|name| !GO_BETWEENS.iter().any(|word| name.contains(word)));
    };

    // The same images also serve as clients, such as `redis-cli` and `pg_dump`.
    let program = command_line(container).next().filter(|it| !it.starts_with('-'));
    let servers = [format!("{name}-server"), format!("{name}d")];
    let mut words = command_line(container).flat_map(|part| part.split([' ', '\n', ';', '&']));
    container.ports.is_some()
        || words.any(|word| servers.iter().any(|server| server == word))
        || program.map(|it| path::base_name(it)).is_none_or(|program| {
            program.ends_with("server")
                || program.strip_suffix('d') == Some(name)
                || program == "postgres"
        })
}

fn command_line(container: &Container) -> impl Iterator<Item = &String> {
    container.command.iter().chain(&container.args).flatten()
}

/// `None` unless it is a database whose data is on no volume that outlasts the Pod.
#[must_use]
pub fn unkept_data(cluster: &Cluster, pod: &Pod) -> Option<UnkeptData> {
    pod.spec.containers.iter().filter(|it| is_server(it)).find_map(|container| {
        let mounts = container.volume_mounts.as_deref().unwrap_or_default();
        let lasting = mounts.iter().filter(|mount| outlasts(pod, mount));
        let lasting_mounts = Vec::from_iter(lasting.map(|it| path::absolute("/", &it.mount_path)));

        let reference = Reference::parse(container.image.as_deref()?).ok()?;
        let image = cluster.nodes().iter().next()?.machine.catalogue().get(&reference);
        let image = image.as_ref().map(|it| &*it.spec);
        let folder = image.and_then(|it| data_folder(it, &settings::of(cluster, pod, container)));

        let is_kept = match image.zip(folder.as_ref()) {
            Some((image, folder)) => {
                // A `VOLUME` of the image hides what is mounted above it.
                let points = image.volumes.iter().chain(mounts.iter().map(|it| &it.mount_path));
                let above = points
                    .map(|it| path::absolute("/", it))
                    .filter(|point| path::parts("/", folder).starts_with(&path::parts("/", point)));
                above.max_by_key(String::len).is_some_and(|it| lasting_mounts.contains(&it))
            }
            None => !lasting_mounts.is_empty(),
        };
        (!is_kept).then(|| UnkeptData { container: container.name.clone(), folder, lasting_mounts })
    })
}

fn outlasts(pod: &Pod, mount: &VolumeMount) -> bool {
    pod.spec.volumes.iter().flatten().find(|it| it.name == mount.name).is_some_and(|it| {
        it.empty_dir.is_none()
            && it.ephemeral.is_none()
            && it.config_map.is_none()
            && it.secret.is_none()
            && it.projected.is_none()
            && it.downward_api.is_none()
            && it.image.is_none()
    })
}

/// `None` if the image declares none, or if a setting has a value that only a shell can work out.
fn data_folder(image: &ImageSpec, settings: &[Setting]) -> Option<String> {
    let volume = image.volumes.first().filter(|_| !gaps::is_thin(&image.name))?;
    let lines = settings.iter().flat_map(|it| it.name.lines().chain(it.value.lines()));
    let words = lines
        .filter(|line| !line.trim_start().starts_with('#'))
        .flat_map(|line| line.split([' ', '\t', '=', ':', '"', '\'', ';']))
        .filter(|word| !word.is_empty());
    let words = Vec::from_iter(words);

    let is_setting =
        |word: &str| DATA_SETTINGS.split(' ').any(|it| it == word.trim_start_matches('-'));
    let folder =
        match words.windows(2).find(|it| is_setting(it[0]) && it[1].starts_with(['/', '.', '$'])) {
            Some(pair) if pair[1].starts_with('$') => return None,
            Some(pair) => pair[1],
            // Its other folders hold nothing that is worth a claim.
            None if image.name == "rabbitmq" => "/var/lib/rabbitmq/mnesia",
            None => image.env.get("PGDATA").unwrap_or(volume),
        };
    Some(path::absolute(&image.working_dir, folder))
}

/// The folder on its node in which a database keeps its data, if that is a `hostPath` volume and
/// nothing ties the Pod to the node.
#[must_use]
pub fn host_data_folder(pod: &Pod) -> Option<&str> {
    let affinity = pod.spec.affinity.as_ref().and_then(|affinity| affinity.node_affinity.as_ref());
    let is_tied = pod.spec.node_selector.is_some()
        || affinity.is_some_and(|rules| {
            rules.required_during_scheduling_ignored_during_execution.is_some()
        });
    if is_tied {
        return None;
    }

    let servers = pod.spec.containers.iter().filter(|container| is_server(container));
    let mut mounts = servers.flat_map(|server| server.volume_mounts.iter().flatten());
    mounts.find_map(|mount| {
        let volume = pod.spec.volumes.iter().flatten().find(|volume| volume.name == mount.name)?;
        Some(volume.host_path.as_ref().filter(|_| mount.read_only != Some(true))?.path.as_str())
    })
}
