//! The public paths that the verbs had. They are now in the private module `cmd`, and are run with
//! [`commands::run`](crate::commands::run).

use crate::commands::all_commands;
use crate::flags::Flags;
use crate::{Failure, Session};

fn run_command(path: &str, session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let command = all_commands().find(|command| command.path == path);
    (command.expect("no command has been removed").run)(session, flags)
}

/// Functions that run the commands with these paths.
macro_rules! verbs {
    ($($name:ident: $path:literal),* $(,)?) => {$(
        #[deprecated(note = "call `commands::run`")]
        pub fn $name(
            session: &mut crate::Session<'_>,
            flags: &crate::flags::Flags,
        ) -> Result<(), crate::Failure> {
            super::run_command($path, session, flags)
        }
    )*};
}

/// The flags as they were declared; these lists no longer follow the verbs.
macro_rules! declarations {
    ($($name:ident: $($flag:literal)*;)*) => {$(
        #[deprecated(note = "verbs have typed flags")]
        pub const $name: &[&str] = &[$($flag),*];
    )*};
}

pub mod api_resources {
    verbs! { resources: "api-resources", versions: "api-versions" }
    declarations! {
        FLAGS: ":api-group" "!namespaced" "+verbs" "+categories" "o:output" "!no-headers" ":sort-by"
            "!cached";
        VERSION_FLAGS: ;
    }
}

pub mod apply {
    pub use crate::cmd::apply::{LAST_APPLIED, server_dry_run, with_last_applied};
    verbs! { run: "apply" }
    declarations! {
        FLAGS: "f+filename" "k:kustomize" "R!recursive" "o:output" "?dry-run=unchanged"
            "?validate=strict" "!server-side" "!force-conflicts" "!force" "!overwrite" "!prune"
            "l:selector" "!all" ":field-manager" "!show-managed-fields" ":template" "!wait"
            "~timeout" "?cascade=background" "#grace-period";
    }
}

pub mod attach {
    verbs! { run: "attach" }
    declarations! {
        FLAGS: "c:container" "i!stdin" "t!tty" "q!quiet" "~pod-running-timeout" ":detach-keys";
    }
}

pub mod auth {
    verbs! { can_i: "auth can-i", whoami: "auth whoami" }
    declarations! {
        CAN_I_FLAGS: "A!all-namespaces" "q!quiet" "!list" ":subresource" "!no-headers";
        WHOAMI_FLAGS: "o:output" ":template";
    }
}

pub mod autoscale {
    verbs! { run: "autoscale" }
    declarations! {
        FLAGS: "f+filename" "k:kustomize" "R!recursive" "#min" "#max" ":cpu" ":memory"
            "#cpu-percent" ":name" "o:output" "?dry-run=unchanged" "?validate=strict" "!save-config"
            ":field-manager" ":template";
    }
}

pub mod change {
    pub use crate::cmd::change::{
        no_pod_spec_error, no_resources_error, pod_spec, split_resources_and_pairs,
    };
    pub use crate::compat::helpers::change::*;
}

pub mod cluster {
    verbs! { info: "cluster-info", version: "version" }
    declarations! {
        INFO_FLAGS: ;
        VERSION_FLAGS: "!client" "o:output";
    }
}

pub mod config {
    verbs! {
        current_context: "config current-context", get_clusters: "config get-clusters",
        get_contexts: "config get-contexts", get_users: "config get-users", set: "config set",
        set_context: "config set-context", set_credentials: "config set-credentials",
        unset: "config unset", use_context: "config use-context", view: "config view",
    }
    declarations! {
        FLAGS: "!current" "!minify" "!flatten" "!raw" "o:output" "!no-headers";
        SET_CONTEXT_FLAGS: "!current" ":user";
        SET_CREDENTIALS_FLAGS: ":token" ":username" ":password";
    }
}

pub mod containers {
    pub use crate::cmd::containers::{choose, has_tty, in_log_order};
}

pub mod cordon {
    pub use crate::compat::helpers::cordon::*;
    verbs! { cordon: "cordon", uncordon: "uncordon" }
    declarations! {
        FLAGS: "l:selector" "?dry-run=unchanged";
    }
}

pub mod cp {
    verbs! { run: "cp" }
    declarations! {
        FLAGS: "c:container" "!no-preserve" "#retries";
    }
}

pub mod create {
    pub use crate::cmd::create::parse_resource_list;
    pub use crate::compat::helpers::create::*;
    verbs! {
        run: "create", config_map: "create configmap", deployment: "create deployment",
        namespace: "create namespace", priority_class: "create priorityclass", job: "create job",
        cron_job: "create cronjob", role: "create role", cluster_role: "create clusterrole",
        role_binding: "create rolebinding", cluster_role_binding: "create clusterrolebinding",
        ingress: "create ingress", budget: "create poddisruptionbudget", quota: "create quota",
        docker_registry: "create secret docker-registry", generic: "create secret generic",
        tls: "create secret tls", cluster_ip: "create service clusterip",
        external_name: "create service externalname", load_balancer: "create service loadbalancer",
        node_port: "create service nodeport", service_account: "create serviceaccount",
        token: "create token",
    }
    declarations! {
        DATA_FLAGS: "+from-literal" "+from-file" "+from-env-file" ":type" "!append-hash" "o:output"
            "?dry-run=unchanged" "?validate=strict" "!save-config" ":field-manager" ":template";
        DEPLOYMENT_FLAGS: "+image" "r#replicas" "#port" "o:output" "?dry-run=unchanged"
            "?validate=strict" "!save-config" ":field-manager" ":template";
        INGRESS_FLAGS: ":class" "+rule" "+annotation" ":default-backend" "o:output"
            "?dry-run=unchanged" "?validate=strict" "!save-config" ":field-manager" ":template";
        CRON_JOB_FLAGS: ":image" ":schedule" ":restart" "o:output" "?dry-run=unchanged"
            "?validate=strict" "!save-config" ":field-manager" ":template";
        JOB_FLAGS: ":image" ":from" "o:output" "?dry-run=unchanged" "?validate=strict"
            "!save-config" ":field-manager" ":template";
        FLAGS: "f+filename" "k:kustomize" "R!recursive" "o:output" "?dry-run=unchanged"
            "?validate=strict" "!save-config" "!edit" ":raw" "l:selector" ":field-manager"
            ":template";
        NAMED_FLAGS: "o:output" "?dry-run=unchanged" "?validate=strict" "!save-config"
            ":field-manager" ":template";
        BUDGET_FLAGS: ":min-available" ":max-unavailable" "l:selector" "o:output"
            "?dry-run=unchanged" "?validate=strict" "!save-config" ":field-manager" ":template";
        PRIORITY_CLASS_FLAGS: "#value" "!global-default" ":description" ":preemption-policy"
            "o:output" "?dry-run=unchanged" "?validate=strict" "!save-config" ":field-manager";
        QUOTA_FLAGS: ":hard" ":scopes" "o:output" "?dry-run=unchanged" "?validate=strict"
            "!save-config" ":field-manager";
        BINDING_FLAGS: ":clusterrole" ":role" "+user" "+group" "+serviceaccount" "o:output"
            "?dry-run=unchanged" "?validate=strict" "!save-config" ":field-manager" ":template";
        CLUSTER_ROLE_FLAGS: "+verb" "+resource" "+resource-name" "+non-resource-url"
            "+aggregation-rule" "o:output" "?dry-run=unchanged" "?validate=strict" "!save-config"
            ":field-manager" ":template";
        ROLE_FLAGS: "+verb" "+resource" "+resource-name" "o:output" "?dry-run=unchanged"
            "?validate=strict" "!save-config" ":field-manager" ":template";
        DOCKER_FLAGS: ":docker-server" ":docker-username" ":docker-password" ":docker-email"
            "o:output" "?dry-run=unchanged" "?validate=strict" "!save-config" ":field-manager";
        TLS_FLAGS: ":cert" ":key" "o:output" "?dry-run=unchanged" "?validate=strict" "!save-config"
            ":field-manager";
        SERVICE_FLAGS: "+tcp" ":clusterip" "#node-port" ":external-name" "o:output"
            "?dry-run=unchanged" "?validate=strict" "!save-config" ":field-manager";
        TOKEN_FLAGS: "o:output" ":template" "+audience" ":duration" ":bound-object-kind"
            ":bound-object-name" ":bound-object-uid";
    }
}

pub mod debug {
    verbs! { run: "debug" }
    declarations! {
        FLAGS: "c:container" ":image" ":image-pull-policy" ":target" ":copy-to" "!replace"
            "!same-node" "!share-processes" "+set-image" "+env" "!arguments-only" "!attach"
            "i!stdin" "t!tty" "q!quiet" ":profile" "!keep-labels" "!keep-annotations"
            "!keep-liveness" "!keep-readiness" "!keep-startup" "!keep-init-containers";
    }
}

pub mod delete {
    pub use crate::cmd::delete::wait_deleted;
    verbs! { run: "delete" }
    declarations! {
        FLAGS: "f+filename" "k:kustomize" "R!recursive" "A!all-namespaces" "!all" "l:selector"
            ":field-selector" "!force" "!now" "#grace-period" "!wait" "~timeout"
            "?cascade=background" "!ignore-not-found" "o:output" "?dry-run=unchanged"
            "i!interactive" ":raw";
    }
}

pub mod describe {
    pub use crate::cmd::describe::description;
    verbs! { run: "describe" }
    declarations! {
        FLAGS: "A!all-namespaces" "l:selector" "!show-events" "#chunk-size" "f+filename"
            "k:kustomize" "R!recursive";
    }
}

pub mod diff {
    verbs! { run: "diff" }
    declarations! {
        FLAGS: "f+filename" "k:kustomize" "R!recursive" "l:selector" "!server-side"
            "!force-conflicts" ":field-manager" "!show-managed-fields" "!prune" "#concurrency";
    }
}

pub mod drain {
    verbs! { run: "drain" }
    declarations! {
        FLAGS: "l:selector" "!force" "!ignore-daemonsets" "!delete-emptydir-data"
            "!disable-eviction" "#grace-period" "~timeout" ":pod-selector"
            "#skip-wait-for-delete-timeout" "#chunk-size" "?dry-run=unchanged";
    }
}

pub mod edit {
    verbs! { run: "edit" }
    declarations! {
        FLAGS: "f+filename" "k:kustomize" "R!recursive" "o:output" "!save-config"
            "!windows-line-endings" "!output-patch" ":subresource" "?validate=strict"
            ":field-manager";
    }
}

pub mod events {
    verbs! { run: "events" }
    declarations! {
        FLAGS: "A!all-namespaces" ":for" "+types" "w!watch" "!no-headers" "o:output" "#chunk-size";
    }
}

pub mod exec {
    verbs! { run: "exec" }
    declarations! {
        FLAGS: "c:container" "i!stdin" "t!tty" "q!quiet" "f+filename" "k:kustomize"
            "~pod-running-timeout";
    }
}

pub mod explain {
    verbs! { run: "explain" }
    declarations! {
        FLAGS: "!recursive" ":api-version" "o:output";
    }
}

pub mod expose {
    verbs! { run: "expose" }
    declarations! {
        FLAGS: "f+filename" "k:kustomize" "R!recursive" ":port" ":target-port" ":protocol" ":name"
            ":type" ":selector" "l:labels" ":cluster-ip" ":external-ip" ":load-balancer-ip"
            ":session-affinity" ":overrides" "o:output" "?dry-run=unchanged" "?validate=strict"
            "!save-config" ":field-manager" ":template";
    }
}

pub mod get {
    verbs! { run: "get" }
    declarations! {
        FLAGS: "A!all-namespaces" "o:output" "l:selector" ":field-selector" "w!watch" "!watch-only"
            "!output-watch-events" "!show-labels" "!show-kind" "L+label-columns" ":sort-by"
            "!no-headers" "!ignore-not-found" "!show-managed-fields" "!allow-missing-template-keys"
            "!server-print" "#chunk-size" ":template" ":subresource" ":raw" "f+filename"
            "k:kustomize" "R!recursive";
    }
}

pub mod get_raw {
    pub use crate::cmd::raw::not_found;
}

pub mod label {
    verbs! { label: "label", annotate: "annotate" }
    declarations! {
        FLAGS: "f+filename" "k:kustomize" "R!recursive" "!all" "A!all-namespaces" "l:selector"
            ":field-selector" "!overwrite" "!list" "!local" ":resource-version" "o:output"
            "?dry-run=unchanged" ":field-manager";
    }
}

pub mod last_applied {
    verbs! { run: "apply view-last-applied" }
    declarations! {
        FLAGS: "f+filename" "k:kustomize" "R!recursive" "!all" "l:selector" "o:output";
    }
}

pub mod logs {
    verbs! { run: "logs" }
    declarations! {
        FLAGS: "f!follow" "p!previous" "c:container" "!all-containers" "!all-pods" "l:selector"
            "#tail" "~since" ":since-time" "!timestamps" "!prefix" "#limit-bytes" "!ignore-errors"
            "#max-log-requests" "~pod-running-timeout" "!insecure-skip-tls-verify-backend";
    }
}

pub mod patch {
    verbs! { run: "patch" }
    declarations! {
        FLAGS: "p:patch" ":patch-file" ":type" "f+filename" "k:kustomize" "R!recursive" "o:output"
            "?dry-run=unchanged" "!local" ":subresource" ":field-manager";
    }
}

pub mod port_forward {
    verbs! { run: "port-forward" }
    declarations! {
        FLAGS: "+address" "~pod-running-timeout";
    }
}

pub mod replace {
    verbs! { run: "replace" }
    declarations! {
        FLAGS: "f+filename" "k:kustomize" "R!recursive" "o:output" "?dry-run=unchanged"
            "?validate=strict" "!save-config" "!force" ":subresource";
    }
}

pub mod rolling_update {
    verbs! { run: "rolling-update" }
    declarations! {
        FLAGS: "~update-period" "~poll-interval" "~timeout" "f+filename" ":image"
            ":deployment-label-key" ":container" ":image-pull-policy" "!rollback" "o:output"
            "?dry-run=unchanged" "?validate=strict";
    }
}

pub mod rollout {
    verbs! {
        history: "rollout history", pause: "rollout pause", restart: "rollout restart",
        resume: "rollout resume", status: "rollout status", undo: "rollout undo",
    }
    declarations! {
        HISTORY_FLAGS: "f+filename" "k:kustomize" "R!recursive" "l:selector" "#revision" "o:output";
        FLAGS: "f+filename" "k:kustomize" "R!recursive" "l:selector" "o:output" "?dry-run=unchanged"
            ":field-manager";
        STATUS_FLAGS: "f+filename" "k:kustomize" "R!recursive" "l:selector" "w!watch" "#revision"
            "~timeout";
        UNDO_FLAGS: "f+filename" "k:kustomize" "R!recursive" "l:selector" "#to-revision" "o:output"
            "?dry-run=unchanged";
    }
}

pub mod run {
    verbs! { run: "run" }
    declarations! {
        FLAGS: ":image" ":image-pull-policy" ":restart" "+env" "+annotations" "l:labels" ":port"
            "!expose" "!command" ":overrides" ":override-type" "!privileged" "i!stdin" "t!tty" "!rm"
            "!attach" "!leave-stdin-open" "q!quiet" "o:output" "?dry-run=unchanged"
            "?validate=strict" "!save-config" ":field-manager" "~pod-running-timeout" ":template";
    }
}

pub mod scale {
    verbs! { run: "scale" }
    declarations! {
        FLAGS: "f+filename" "k:kustomize" "R!recursive" "!all" "l:selector" "#replicas"
            "#current-replicas" ":resource-version" "~timeout" "o:output" "?dry-run=unchanged";
    }
}

pub mod server_side_apply {
    pub use crate::compat::helpers::server_side_apply::*;
}

pub mod set {
    verbs! {
        env: "set env", image: "set image", resources: "set resources", selector: "set selector",
        service_account: "set serviceaccount",
    }
    declarations! {
        ENV_FLAGS: "f+filename" "k:kustomize" "R!recursive" "!all" "l:selector" "c:containers"
            "e+env" ":from" ":prefix" "+keys" "!overwrite" "!list" "!resolve" "o:output"
            "?dry-run=unchanged" ":field-manager";
        IMAGE_FLAGS: "f+filename" "k:kustomize" "R!recursive" "!all" "l:selector" "o:output"
            "?dry-run=unchanged" ":field-manager" "!record";
        RESOURCES_FLAGS: "f+filename" "k:kustomize" "R!recursive" "!all" "l:selector" "c:containers"
            ":limits" ":requests" "o:output" "?dry-run=unchanged" ":field-manager" "!record";
        SELECTOR_FLAGS: "f+filename" "R!recursive" "!all" "o:output" "?dry-run=unchanged"
            ":field-manager" ":resource-version";
        SERVICE_ACCOUNT_FLAGS: "f+filename" "k:kustomize" "R!recursive" "!all" "o:output"
            "?dry-run=unchanged" ":field-manager";
    }
}

pub mod sorting {
    pub use crate::cmd::sorting::{NO_FIELD, by_path, relaxed_json_path};
}

pub mod taint {
    verbs! { run: "taint" }
    declarations! {
        FLAGS: "!all" "l:selector" "!overwrite" "o:output" "?dry-run=unchanged" "?validate=strict"
            ":field-manager";
    }
}

pub mod target_pods {
    pub use crate::cmd::target_pods::{best, for_object, parse_key};
}

pub mod top {
    verbs! { nodes: "top node", pods: "top pod" }
    declarations! {
        NODE_FLAGS: "l:selector" "!no-headers" ":sort-by" "!show-capacity" "!show-swap"
            "!use-protocol-buffers";
        POD_FLAGS: "A!all-namespaces" "l:selector" ":field-selector" "!containers" "!no-headers"
            ":sort-by" "!sum" "!show-swap" "!use-protocol-buffers";
    }
}

pub mod wait {
    verbs! { run: "wait" }
    declarations! {
        FLAGS: "f+filename" "k:kustomize" "R!recursive" "A!all-namespaces" "!all" "l:selector"
            ":field-selector" ":for" "~timeout" "o:output" "!local" ":template";
    }
}
