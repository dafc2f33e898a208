//! The cluster of an experiment in a few lines: its machines, its visitors and its application.

use std::sync::Arc;

use podlab_explain::diagnosis::Health;
use podlab_lab::problems;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use podlab_scenario::Scenario;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::failure::{selects, workload_of};
use podlab_session::{Cluster, Load, is_system_namespace};

use super::words;
use crate::locale::Locale;

const WORKLOAD_KINDS: [Kind; 4] = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::Pod];
/// The rows of a larger application are only counted.
const ROWS_MAX: usize = 20;
const TROUBLES_MAX: usize = 3;

/// One workload or quota.
pub struct Row {
    pub name: String,
    pub state: String,
    /// Its Services and claims.
    pub remarks: String,
}

/// The machines, and the visitors that the scenario has.
#[must_use]
pub fn sentences(locale: &Locale, scenario: &Scenario, cluster: &Cluster) -> Vec<String> {
    let masters = cluster.control_plane_nodes().len();
    let nodes = cluster.spec().worker_names().count();
    let machines =
        locale.with("experiment-machines", &[("masters", masters.into()), ("nodes", nodes.into())]);

    let mut sentences = vec![machines];
    let own = cluster.loads().iter().filter(|it| it.spec.route.is_none());
    sentences.extend(own.map(|load| visitors(locale, cluster, load)));
    if cluster.loads().is_empty() {
        // Only a file without steps gets visitors that it does not ask for.
        let advice =
            if is_stepless(scenario) { "experiment-no-service" } else { "experiment-no-load" };
        sentences.extend(["experiment-no-visitors", advice].map(|id| locale.text(id)));
    }
    sentences
}

/// How often a load calls what, and from where.
#[must_use]
pub(crate) fn visitors(locale: &Locale, cluster: &Cluster, load: &Load) -> String {
    let spec = &load.spec;
    let (scheme, usual_port) = if spec.is_secure { ("https", 443) } else { ("http", 80) };
    let port = if spec.port == usual_port { String::new() } else { format!(":{}", spec.port) };
    let url = format!("{scheme}://{}{port}{}", spec.host, spec.path.trim_end_matches('/'));

    let node = cluster.node_of(spec);
    let node = node.map_or_else(|| locale.text("route-outside"), |name| name.to_string());
    let values = [("rate", spec.rate.into()), ("url", url.into()), ("node", node.into())];
    locale.with("experiment-visitors", &values)
}

/// The first problems that exist before any failure.
#[must_use]
pub fn troubles(locale: &Locale, cluster: &Cluster) -> Vec<String> {
    let secrets = podlab_lab::Secrets::of(cluster);
    let problems = problems::in_cluster(cluster, None);
    let explained = problems.iter().filter_map(|problem| problem.explanation(cluster));
    let sentences = explained.filter(|found| found.health == Health::Unwell).map(|found| {
        let [symptom, cause] = [found.symptom(), found.cause()]
            .map(|link| locale.finding(&secrets.hide_in(link.finding.clone())));
        let finding = if symptom == cause { symptom } else { format!("{symptom} {cause}") };
        locale.sentence("experiment-unwell", &[("finding", &finding)])
    });
    sentences.take(TROUBLES_MAX).collect()
}

/// The workloads and quotas that are not the cluster's own.
#[must_use]
pub fn rows(locale: &Locale, cluster: &Cluster) -> Vec<Row> {
    let own =
        |kind| cluster.objects(kind).into_iter().filter(|it| !is_system_namespace(it.namespace()));
    let workloads = WORKLOAD_KINDS.into_iter().flat_map(own);
    let workloads =
        workloads.filter(|it| it.kind() != Kind::Pod || it.meta().controller().is_none());
    let objects = Vec::from_iter(workloads.chain(own(Kind::ResourceQuota)));

    let pods = cluster.all::<Pod>();
    let mut rows =
        Vec::from_iter(objects.iter().take(ROWS_MAX).map(|object| match object.kind() {
            Kind::ResourceQuota => of_quota(locale, object),
            _ => of_workload(locale, cluster, object, &pods),
        }));
    if let Some(more) = objects.len().checked_sub(ROWS_MAX).filter(|it| *it > 0) {
        let name = locale.with("lab-more", &[("count", more.into())]);
        rows.push(Row { name, state: String::new(), remarks: String::new() });
    }
    rows
}

fn of_workload(locale: &Locale, cluster: &Cluster, workload: &Object, all: &[Arc<Pod>]) -> Row {
    let key = workload.key();
    let pods = Vec::from_iter(all.iter().filter(|pod| workload_of(pod) == key));
    let value = workload.to_value();
    // A bare Pod has neither count.
    let of_daemons = value["status"]["desiredNumberScheduled"].as_u64();
    let wanted = value["spec"]["replicas"].as_u64().or(of_daemons).unwrap_or(1);
    let ready = pods.iter().filter(|pod| pod.is_ready()).count();

    let services = cluster.objects(Kind::Service);
    let services = services.iter().filter(|it| pods.iter().any(|pod| selects(it, pod)));
    let services =
        services.map(|it| locale.sentence("experiment-behind", &[("service", it.name())]));
    let volumes = pods.first().into_iter().flat_map(|pod| pod.spec.volumes.iter().flatten());
    let claims = volumes.filter_map(|volume| {
        let name = &*volume.persistent_volume_claim.as_ref()?.claim_name;
        let claim = ObjectKey::new(Kind::PersistentVolumeClaim, &*key.namespace, name);
        let claim = cluster.object(&claim)?.to_value();
        let size = claim["spec"]["resources"]["requests"]["storage"].as_str()?;
        let phase = claim["status"]["phase"].as_str()?;
        Some(
            locale
                .sentence("experiment-claim", &[("name", name), ("size", size), ("phase", phase)]),
        )
    });

    Row {
        name: words::target(&key),
        state: locale
            .with("experiment-ready", &[("ready", ready.into()), ("wanted", wanted.into())]),
        remarks: Vec::from_iter(services.chain(claims)).join(", "),
    }
}

fn of_quota(locale: &Locale, quota: &Object) -> Row {
    let value = quota.to_value();
    let limits = value["status"]["hard"].as_object().into_iter().flatten();
    let mut uses = limits.filter_map(|(resource, hard)| {
        let (used, hard) = (value["status"]["used"][resource].as_str()?, hard.as_str()?);
        let values = [("used", used), ("hard", hard), ("resource", resource.as_str())];
        Some(locale.sentence("experiment-quota", &values))
    });

    Row {
        name: words::target(&quota.key()),
        state: uses.next().unwrap_or_default(),
        remarks: Vec::from_iter(uses).join(", "),
    }
}
