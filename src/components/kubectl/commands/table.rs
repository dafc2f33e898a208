//! The command table, except for `kubectl create` and `kubectl config`.

use super::{CommandSpec, command};
use crate::cmd::{
    api_resources, apply, attach, auth, autoscale, certificate, cluster, cluster_dump, cordon, cp,
    debug, delete, describe, diff, drain, edit, events, exec, explain, expose, get, label,
    last_applied, logs, patch, port_forward, replace, rolling_update, rollout, run, scale, set,
    taint, top, wait,
};
use crate::flags::{Args, FlagSet};

/// Roughly in the order of `kubectl --help`.
pub(super) static COMMANDS: &[CommandSpec] = &[
    command!(
        "get",
        [],
        "Display one or many resources",
        "(TYPE[.VERSION][.GROUP] [NAME | -l label] | TYPE/NAME ...)",
        get::GetFlags,
        get::run
    ),
    command!(
        "delete",
        [],
        "Delete resources by file names, stdin, resources and names, or by resources and label \
         selector",
        "([-f FILENAME] | TYPE [(NAME | -l label | --all)])",
        delete::DeleteFlags,
        delete::run
    ),
    command!(
        "describe",
        [],
        "Show details of a specific resource or group of resources",
        "(-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME)",
        describe::DescribeFlags,
        describe::run
    ),
    command!(
        "apply",
        [],
        "Apply a configuration to a resource by file name or stdin",
        "-f FILENAME",
        apply::ApplyFlags,
        apply::run
    ),
    command!(
        "apply view-last-applied",
        [],
        "View the latest last-applied-configuration annotations of a resource/object",
        "(TYPE [NAME | -l label] | TYPE/NAME | -f FILENAME)",
        last_applied::LastAppliedFlags,
        last_applied::run
    ),
    command!(
        "diff",
        [],
        "Diff the live version against a would-be applied version",
        "-f FILENAME",
        diff::DiffFlags,
        diff::run
    ),
    command!(
        "kustomize",
        [],
        "Build a kustomization target from a directory",
        "DIR",
        Args,
        crate::kustomize::run
    ),
    command!(
        "replace",
        [],
        "Replace a resource by file name or stdin",
        "-f FILENAME",
        replace::ReplaceFlags,
        replace::run
    ),
    command!(
        "run",
        [],
        "Run a particular image on the cluster",
        "NAME --image=image [--env=\"key=value\"] [--port=port] [-- COMMAND] [args...]",
        run::RunFlags,
        run::run
    ),
    command!(
        "autoscale",
        [],
        "Auto-scale a deployment, replica set, stateful set, or replication controller",
        "(-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu=CPU]",
        autoscale::AutoscaleFlags,
        autoscale::run
    ),
    command!(
        "expose",
        [],
        "Take a replication controller, service, deployment or pod and expose it as a new \
         Kubernetes service",
        "(-f FILENAME | TYPE NAME) [--port=port] [--target-port=number-or-name] [--name=name] \
         [--type=type]",
        expose::ExposeFlags,
        expose::run
    ),
    command!(
        "set env",
        [],
        "Update environment variables on a pod template",
        "RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N",
        set::EnvFlags,
        set::env
    ),
    command!(
        "set image",
        [],
        "Update the image of a pod template",
        "(-f FILENAME | TYPE NAME) CONTAINER_NAME_1=CONTAINER_IMAGE_1 ...",
        set::ImageFlags,
        set::image
    ),
    command!(
        "set resources",
        [],
        "Update resource requests/limits on objects with pod templates",
        "(-f FILENAME | TYPE NAME) ([--limits=LIMITS & --requests=REQUESTS])",
        set::ResourcesFlags,
        set::resources
    ),
    command!(
        "set selector",
        [],
        "Set the selector on a resource",
        "(-f FILENAME | TYPE NAME) EXPRESSIONS [--resource-version=version]",
        set::SelectorFlags,
        set::selector
    ),
    command!(
        "set serviceaccount",
        ["sa"],
        "Update the service account of a resource",
        "(-f FILENAME | TYPE NAME) SERVICE_ACCOUNT",
        set::ServiceAccountFlags,
        set::service_account
    ),
    command!(
        "explain",
        [],
        "Get documentation for a resource",
        "TYPE [--recursive=FALSE|TRUE]",
        explain::ExplainFlags,
        explain::run
    ),
    command!(
        "edit",
        [],
        "Edit a resource on the server",
        "(RESOURCE/NAME | -f FILENAME)",
        edit::EditFlags,
        edit::run
    ),
    command!(
        "rolling-update",
        ["rollingupdate"],
        "Perform a rolling update. This command is deprecated, use rollout instead (history: gone \
         since kubectl 1.18)",
        "OLD_CONTROLLER_NAME ([NEW_CONTROLLER_NAME] --image=NEW_CONTAINER_IMAGE | -f \
         NEW_CONTROLLER_SPEC)",
        rolling_update::RollingUpdateFlags,
        rolling_update::run
    ),
    command!(
        "rollout history",
        [],
        "View rollout history",
        "(TYPE NAME | TYPE/NAME)",
        rollout::HistoryFlags,
        rollout::history
    ),
    command!(
        "rollout pause",
        [],
        "Mark the provided resource as paused",
        "RESOURCE",
        rollout::RestartFlags,
        rollout::pause
    ),
    command!(
        "rollout restart",
        [],
        "Restart a resource",
        "RESOURCE",
        rollout::RestartFlags,
        rollout::restart
    ),
    command!(
        "rollout resume",
        [],
        "Resume a paused resource",
        "RESOURCE",
        rollout::RestartFlags,
        rollout::resume
    ),
    command!(
        "rollout status",
        [],
        "Show the status of the rollout",
        "(TYPE NAME | TYPE/NAME)",
        rollout::StatusFlags,
        rollout::status
    ),
    command!(
        "rollout undo",
        [],
        "Undo a previous rollout",
        "(TYPE NAME | TYPE/NAME)",
        rollout::UndoFlags,
        rollout::undo
    ),
    command!(
        "scale",
        [],
        "Set a new size for a deployment, replica set, or replication controller",
        "[--current-replicas=count] --replicas=COUNT (-f FILENAME | TYPE NAME)",
        scale::ScaleFlags,
        scale::run
    ),
    command!("cluster-info", [], "Display cluster information", "", Args, cluster::info),
    command!(
        "cluster-info dump",
        [],
        "Dump relevant information for debugging and diagnosis",
        "",
        cluster_dump::DumpFlags,
        cluster_dump::run
    ),
    command!(
        "top node",
        ["nodes", "no"],
        "Display resource (CPU/memory) usage of nodes",
        "[NAME | -l label]",
        top::NodeFlags,
        top::nodes
    ),
    command!(
        "top pod",
        ["pods", "po"],
        "Display resource (CPU/memory) usage of pods",
        "[NAME | -l label]",
        top::PodFlags,
        top::pods
    ),
    command!(
        "certificate approve",
        [],
        "Approve a certificate signing request",
        "(-f FILENAME | NAME)",
        certificate::CertificateFlags,
        certificate::approve
    ),
    command!(
        "certificate deny",
        [],
        "Deny a certificate signing request",
        "(-f FILENAME | NAME)",
        certificate::CertificateFlags,
        certificate::deny
    ),
    command!(
        "cordon",
        [],
        "Mark node as unschedulable",
        "NODE",
        cordon::CordonFlags,
        cordon::cordon
    ),
    command!(
        "uncordon",
        [],
        "Mark node as schedulable",
        "NODE",
        cordon::CordonFlags,
        cordon::uncordon
    ),
    command!(
        "drain",
        [],
        "Drain node in preparation for maintenance",
        "NODE",
        drain::DrainFlags,
        drain::run
    ),
    command!(
        "taint",
        [],
        "Update the taints on one or more nodes",
        "NODE NAME KEY_1=VAL_1:TAINT_EFFECT_1 ... KEY_N=VAL_N:TAINT_EFFECT_N",
        taint::TaintFlags,
        taint::run
    ),
    command!(
        "logs",
        [],
        "Print the logs for a container in a pod",
        "[-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]",
        logs::LogsFlags,
        logs::run
    ),
    command!(
        "exec",
        [],
        "Execute a command in a container",
        "(POD | TYPE/NAME) [-c CONTAINER] -- COMMAND [args...]",
        exec::ExecFlags,
        exec::run
    ),
    command!(
        "attach",
        [],
        "Attach to a running container",
        "(POD | TYPE/NAME) [-c CONTAINER] [-i]",
        attach::AttachFlags,
        attach::run
    ),
    command!(
        "cp",
        [],
        "Copy files and directories to and from containers",
        "<file-spec-src> <file-spec-dest>",
        cp::CpFlags,
        cp::run
    ),
    command!(
        "debug",
        [],
        "Create debugging sessions for troubleshooting workloads and nodes",
        "(POD | TYPE[[.VERSION].GROUP]/NAME) --image=image [ -- COMMAND [args...] ]",
        debug::DebugFlags,
        debug::run
    ),
    command!(
        "port-forward",
        [],
        "Forward one or more local ports to a pod",
        "TYPE/NAME [LOCAL_PORT:]REMOTE_PORT",
        port_forward::PortForwardFlags,
        port_forward::run
    ),
    command!(
        "events",
        [],
        "List events",
        "[--for TYPE/NAME] [--watch] [--types=Normal,Warning]",
        events::EventsFlags,
        events::run
    ),
    command!(
        "auth can-i",
        [],
        "Check whether an action is allowed",
        "VERB [TYPE | TYPE/NAME | NONRESOURCEURL]",
        auth::CanIFlags,
        auth::can_i
    ),
    command!(
        "auth whoami",
        [],
        "Experimental: Check self subject attributes",
        "[-o json|yaml]",
        auth::WhoamiFlags,
        auth::whoami
    ),
    command!(
        "patch",
        [],
        "Update fields of a resource",
        "(-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE]",
        patch::PatchFlags,
        patch::run
    ),
    command!(
        "wait",
        [],
        "Wait for a specific condition on one or many resources",
        "([-f FILENAME] | resource/name) \
         --for=condition=available|delete|create|jsonpath='{}'[=value]",
        wait::WaitFlags,
        wait::run
    ),
    command!(
        "label",
        [],
        "Update the labels on a resource",
        "(-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N",
        label::LabelFlags,
        label::label
    ),
    command!(
        "annotate",
        [],
        "Update the annotations on a resource",
        "(-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N",
        label::LabelFlags,
        label::annotate
    ),
    command!(
        "api-resources",
        [],
        "Print the supported API resources on the server",
        "",
        api_resources::ApiResourcesFlags,
        api_resources::resources
    ),
    command!(
        "api-versions",
        [],
        "Print the supported API versions on the server, in the form of \"group/version\"",
        "",
        Args,
        api_resources::versions
    ),
    command!(
        "version",
        [],
        "Print the client and server version information",
        "",
        cluster::VersionFlags,
        cluster::version
    ),
];
