//! What podlab cannot know about a problem in the user's own manifests. Such a problem is never an
//! error.

use std::net::Ipv4Addr;

use podlab_cluster::Cluster;
use podlab_explain::diagnosis::{Culprit, Diagnosis, Guess, Message, Value};
use podlab_import::as_written::{Need, Way, has_placeholder};
use podlab_scenario::assumptions::AssumedCall;
use podlab_scenario::own_manifests::OwnManifests;

/// The ids of findings about a DaemonSet that is for other nodes. It does no harm.
const WITHOUT_NODES: [&str; 3] =
    ["daemon-set-no-label", "daemon-set-no-match", "daemon-set-tainted"];

/// The ids of findings about machines, drivers and controllers, which manifests do not bring along.
const ABOUT_SURROUNDINGS: [&str; 12] = [
    "autoscaler-no-adapter",
    "class-unknown-provisioner",
    "claim-access-unsupported",
    "driver-not-installed",
    "ingress-class-foreign",
    "job-managed-elsewhere",
    "pod-resource-not-offered",
    "volume-disk-missing",
    "volume-local-path-missing",
    "volume-path-missing",
    "volume-server-silent",
    "volume-type-not-modelled",
];

/// Common ends of names on the internet. Those of countries are known by their two letters.
const TOP_LEVEL_DOMAINS: &str = "app biz cloud com dev edu example gov info net org tech xyz";

/// Two letters that are more likely a namespace than a country.
const SHORT_NAMESPACES: [&str; 4] = ["ci", "db", "ns", "qa"];

#[derive(Clone, Debug)]
pub enum Doubt {
    /// It rests on podlab's description of an image.
    Guess(Guess),
    /// Only a call fails that podlab has assumed.
    Call(Box<AssumedCall>),
    /// The operator of `maker` would create what is missing.
    Operator { need: Need, maker: String },
    /// A script or the values of a chart are meant to complete this value.
    Blank(String),
    /// It needs the internet, which podlab does not have.
    Internet,
    /// It needs a machine, a driver or a controller that the user's cluster may have.
    Surroundings,
    /// A DaemonSet is for nodes that podlab's cluster does not have.
    OtherNodes,
}

impl Doubt {
    pub(super) fn about(
        cluster: &Cluster,
        own: &OwnManifests,
        problem: &Diagnosis,
        guess: Option<Guess>,
    ) -> Option<Self> {
        if let Some(need) = Need::behind(problem, cluster)
            && let Some(maker) = need.maker_among(&own.objects)
        {
            return Some(Self::Operator { need, maker });
        }

        let cause = problem.cause();
        let object = cause.subject.key().and_then(|key| cluster.object(key));
        let is_foreign =
            object.is_some_and(|object| Way::is_for_other_controller(&object.to_value()));
        if let Some(blank) = blank_behind(cluster, problem) {
            Some(Self::Blank(blank))
        } else if is_outside(&cause.finding) {
            Some(Self::Internet)
        } else if is_foreign || ABOUT_SURROUNDINGS.contains(&cause.finding.id) {
            Some(Self::Surroundings)
        } else if WITHOUT_NODES.contains(&cause.finding.id) {
            Some(Self::OtherNodes)
        } else {
            guess.map(Self::Guess)
        }
    }
}

/// The value at the root of a problem, if a script or the values of a chart are meant to complete it.
fn blank_behind(cluster: &Cluster, problem: &Diagnosis) -> Option<String> {
    let Culprit::Field(field) = &problem.root.as_ref()?.culprit else { return None };
    let value = field.value(cluster).filter(|_| !field.is_secret())?;
    let value = value.as_str()?;

    let is_blank = if field.pointer.ends_with("/image") {
        let is_variable = |part: &str| {
            part.len() > 2 && part.chars().all(|it| it.is_ascii_uppercase() || it == '_')
        };
        has_placeholder(value)
            || value.split([':', '/']).any(|it| it.is_empty() || is_variable(it))
                && !value.contains("//")
    } else {
        // A script has variables of its own.
        has_placeholder(value)
            && !value.contains(['\n', ';'])
            && !field.pointer.contains("/command")
            && !field.pointer.contains("/args")
    };
    is_blank.then(|| value.to_owned())
}

/// Whether a name or an address of the internet cannot be reached. A name like `db.prod` is meant as
/// a Service.
#[must_use]
pub fn is_outside(finding: &Message) -> bool {
    let is_public_name = |name: &str| {
        let Some((rest, end)) = name.trim_end_matches('.').rsplit_once('.') else { return false };
        TOP_LEVEL_DOMAINS.split(' ').any(|it| it == end)
            || end.len() == 2 && !SHORT_NAMESPACES.contains(&end)
            || rest.contains('.') && !name.contains(".svc") && end != "local"
    };
    let is_public = |text: &str| match finding.id {
        "dns-unknown" | "service-alias-dangles" => is_public_name(text),
        "path-no-route" => text.parse().is_ok_and(|it: Ipv4Addr| !it.is_private()),
        _ => false,
    };
    finding.values.iter().any(|(_, value)| matches!(value, Value::Text(it) if is_public(it)))
}
