//! A record that podlab stores in each database before a failure, and looks for afterwards.
//!
//! Both go through the database's own client, so the record fares as the application's data does.

use podlab_cluster::Cluster;
use podlab_engine::{CauseId, SimDuration};
use podlab_kubectl::words::quoted;
use podlab_machine::cri::{ExecConfig, MachineEventKind};
use podlab_machine::runtime::stand_in::runs_in;
use podlab_model::core::Container;
use podlab_model::{Meta, Pod};

use crate::failure::{instance_of, is_server, workload_of};
use crate::setup_command::kubectl;

/// Redis writes its log to the disk once a second.
const FLUSH_TIME: SimDuration = SimDuration::from_secs(2);
const QUERY_TIME: SimDuration = SimDuration::from_millis(500);

/// `MARKER` stands for the name of the record.
struct Database {
    image: &'static str,
    client: &'static str,
    store: &'static str,
    list: &'static str,
}

const MYSQL: Database = Database {
    image: "mysql",
    client: "MYSQL_PWD=${MARIADB_ROOT_PASSWORD:-$MYSQL_ROOT_PASSWORD} $(command -v mariadb || echo mysql) -u root -e",
    store: "'create database MARKER'",
    list: "'show databases'",
};
const DATABASES: [Database; 5] = [
    MYSQL,
    Database { image: "mariadb", ..MYSQL },
    Database {
        image: "postgres",
        client: r#"psql -U "${POSTGRES_USER:-postgres}" -d postgres -c"#,
        store: "'create database MARKER'",
        list: r"'\l'",
    },
    Database {
        image: "redis",
        client: r#"redis-cli -e -n 15 ${REDIS_PASSWORD:+-a "$REDIS_PASSWORD"}"#,
        store: "set MARKER 1",
        list: "keys MARKER",
    },
    Database {
        image: "mongo",
        client: "$(command -v mongosh || echo mongo) --quiet ${MONGO_INITDB_ROOT_USERNAME:+-u \
            \"$MONGO_INITDB_ROOT_USERNAME\" -p \"$MONGO_INITDB_ROOT_PASSWORD\" --authenticationDatabase admin} podlab --eval",
        store: "'db.markers.insertOne({MARKER: 1})'",
        list: "'db.markers.find()'",
    },
];

/// Gives one to each database that lacks it. With several Pods, podlab could not tell a loss from a
/// copy that is on its way, so those get none.
pub fn store(cluster: &mut Cluster) {
    let mut has_stored = false;
    for member in super::members(cluster) {
        if let [pod] = &member.pods[..]
            && is_in(cluster, pod) == Some(false)
            && let Some((container, database)) = database_in(cluster, pod)
        {
            let (namespace, name) = (pod.metadata.namespace(), pod.metadata.name());
            let script = database.script(database.store, pod);
            let line = format!(
                "exec -n {namespace} {name} -c {} -- sh -c {}",
                container.name,
                quoted(&script)
            );
            // A read-only replica refuses, and is judged by its manifest like any other without a marker.
            has_stored |= kubectl(cluster, &line).is_ok();
        }
    }
    if has_stored {
        cluster.run_until(cluster.now() + FLUSH_TIME);
    }
}

/// Asks in a copy of the Pod's machine. `None` if no database answers.
#[must_use]
pub fn is_in(cluster: &Cluster, pod: &Pod) -> Option<bool> {
    let (container, database) = database_in(cluster, pod)?;
    let id = instance_of(cluster, pod, container)?.id;
    let mut machine = cluster.node(pod.node_name())?.machine.clone();

    let argv = vec!["sh".to_owned(), "-c".to_owned(), database.script(database.list, pod)];
    let config = ExecConfig { argv, stdin: Vec::new(), live: None, timeout: None };
    let own = machine.exec(cluster.now(), id, config, CauseId::NONE);
    machine.advance(cluster.now() + QUERY_TIME).into_iter().find_map(|event| match event.what {
        MachineEventKind::ExecFinished { exec, stdout, exit_code: 0, .. } if exec == own => {
            Some(String::from_utf8_lossy(&stdout).contains(&name_for(pod)))
        }
        _ => None,
    })
}

/// Only one that podlab simulates.
fn database_in<'p>(cluster: &Cluster, pod: &'p Pod) -> Option<(&'p Container, &'static Database)> {
    pod.spec.containers.iter().filter(|it| is_server(it)).find_map(|container| {
        let running = instance_of(cluster, pod, container).filter(|it| !runs_in(it))?;
        Some((container, DATABASES.iter().find(|it| it.image == running.image.spec.name)?))
    })
}

/// A replica in another workload must not take that of its primary for its own.
fn name_for(pod: &Pod) -> String {
    format!("podlab_{:.40}_marker", workload_of(pod).name.replace(['-', '.'], "_"))
}

impl Database {
    fn script(&self, statement: &str, pod: &Pod) -> String {
        format!("{} {}", self.client, statement.replace("MARKER", &name_for(pod)))
    }
}
