//! The history of a run, one entry per cause, to compare two runs.

use podlab_cluster::Cluster;
use podlab_engine::History;

/// Everything that happened in a cluster, in order, one line per cause.
#[must_use]
pub fn history(cluster: &Cluster) -> History {
    let mut history = History::new();
    for (id, cause) in cluster.trace().iter() {
        let parent = cause.parent.number();
        history.push(
            cause.at,
            format!(
                "#{} <- #{parent} {} {} {} {}",
                id.number(),
                cause.actor,
                cause.verb,
                cause.object,
                cause.text
            ),
        );
    }
    history
}
