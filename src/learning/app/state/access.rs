//! Whom the learner acts as, and what that user may list.

use podlab_model::Kind;
use podlab_session::Cluster;
use podlab_session::access::Permission;
use podlab_session::access::kubeconfig::ADMIN;

/// Whom the learner acts as, unless it is the administrator.
pub fn acting_as(cluster: &Cluster) -> Option<String> {
    let config = cluster.kubeconfig();
    let user = &config.current().user;
    config.user(user).act_as.or_else(|| (user != ADMIN).then(|| config.current_name().to_owned()))
}

/// Why the learner may not list a kind.
pub fn list_error(cluster: &Cluster, kind: Kind, namespace: &str) -> Option<String> {
    if !cluster.has_control_plane() {
        return None;
    }

    cluster
        .check_permission(
            &cluster.kubeconfig().credentials(),
            Permission { verb: "list", kind, namespace },
        )
        .err()
}
