# Findings about workloads, and the objects that steer or limit them.

## Any workload

workload-ready = { $ready ->
        [one] The only Pod in { $object } is
       *[other] All { $ready } Pods in { $object } are
    } ready.
workload-only-looks-ready = All Pods in { $object } are marked ready, but not all of them are healthy.
workload-short = { $object } has { $ready } of { $wanted ->
        [one] 1 Pod
       *[other] { $wanted } Pods
    } ready.
workload-surplus = { $object } has { $pods ->
        [one] 1 Pod
       *[other] { $pods } Pods
    }, but its desired count is only { $wanted }.
workload-zero = { $object } is scaled to 0, so it has no Pods.
risk-hook-variable = The preStop hook of container { $container } will fail: Kubernetes does not expand `$({ $variable })` in a hook.
risk-write-value = Write the value of { $variable } into the hook, or let a shell expand it.
risk-pattern-path = ingress-nginx 1.12 and newer reject { $ingress }: the path { $path } has the type { $kind }, which allows no regular expression.
risk-use-path-type = Set `pathType: ImplementationSpecific`.
risk-fixed-rewrite = { $ingress } rewrites every path below { $path } to just { $target }, so the rest of the path never reaches the application.
risk-keep-path = Remove `rewrite-target`, or capture the rest: the path `/api(/|$)(.*)` with the target `/$2`.
risk-lost-and-found = On a cloud disk, { $workload } would not start: its database needs an empty directory, and { $path } would contain `lost+found`.
risk-use-sub-path = { $is_postgres ->
    [yes] Before the first start, set PGDATA to a subdirectory of the mount.
   *[no] Before the first start, give the mount a `subPath`.
}
risk-shared-disk = On a cloud disk, a Pod of { $workload } may not start: several Pods use the PVC { $claim }, and such a disk attaches to only one node.
risk-use-stateful-set = Give each Pod its own PVC with a StatefulSet, or use ReadWriteMany storage.
risk-rollout-disk = On a cloud disk, a rollout of { $workload } may never finish: the new Pod needs the PVC { $claim } while the old one still uses it.
risk-use-recreate = Use the strategy `Recreate`.
risk-disk-owner = On a cloud disk, { $workload } could not write to { $path }: it runs as user { $user }, and a new disk belongs to root.
risk-set-fs-group = Set the Pod's `securityContext.fsGroup` to { $user }.
workload-scale-up = If it should run, scale it up.
workload-status-stale = The API still shows { $claimed } of the Pods as ready: it has not noticed yet that a node is gone.
workload-on-delete = { $old ->
        [one] 1 Pod in { $object } uses
       *[other] { $old } Pods in { $object } use
    } the old template. With the OnDelete strategy, a Pod is replaced only when you delete it.
workload-delete-old = Delete the old Pods.
controller-absent = No controller manager is working, so nothing acts on { $object }.
controller-absent-for-now = No controller manager is working. Nothing would replace a Pod that is lost.
controller-cannot-create = The API refuses to create a { $kind } for { $object }.
controller-refused = The API refuses its controller's request to { $verb } { $resource }.
controller-backs-off = The last request for { $object } was refused { $ago } ago. It would succeed now, but the controller waits longer after each failure.
controller-wake = Make any change to the object, so that its controller tries again at once.
stale-cache-counts = The controller manager's cache is out of date. For { $object }, it shows { $believed_wanted } desired and { $believed } current Pods, but etcd shows { $wanted } desired and { $pods } current.
stale-cache-object = The controller manager's cache is out of date: its copy of { $object } and of the Pods differs from what is stored in etcd.
stale-cache-ahead = The controller manager misses every change: it has seen revision { $seen } and waits for later ones, but etcd is back at revision { $revision }. etcd was restored without --bump-revision.
stale-cache-missed = The controller manager has missed changes. That happens when etcd is restored without --bump-revision.
stale-cache-restart = Restart the controller manager, the scheduler and the kubelets, so that they read all objects again.

## Deployments and ReplicaSets

deployment-rolling = { $object } is rolling out, with { $updated } of { $wanted } new Pods ready. { $old ->
        [one] 1 old Pod is still serving
       *[other] { $old } old Pods are still serving
    }.
deployment-paused = { $object } is paused, so its template is not rolled out: { $updated } of { $wanted } Pods use it.
deployment-paused-but-done = It is paused: a change to its template would not be rolled out.
deployment-resume = Resume the rollout.
deployment-deadline = It has made no progress for { $deadline }, which is its progress deadline. Kubernetes only reports that; it does not roll back.
deployment-recreate = With the Recreate strategy, no new Pod starts until { $pod } is gone.
deployment-min-ready = A new Pod counts as available only after it has been ready for { $time } (minReadySeconds).
deployment-no-room-to-surge = No Pod may be unavailable, so the rollout needs room for an extra Pod before it removes an old one.
deployment-replace-first = Let the rollout remove an old Pod first. Until its replacement is ready, one Pod fewer answers requests.
deployment-undo = Roll back to revision { $revision }, whose Pods work.
deployment-overlap = Its selector also matches the Pods of { $other }. Services, budgets and autoscalers that use it count those too.
replica-set-retired = { $object } has no Pods, because { $owner } scaled it to 0.
replica-set-old-pod = { $pod } still uses the image { $image }, not { $wanted }. A new template applies only to Pods that are created later.
replica-set-delete-old = Delete the old Pods, so that they are created from the new template.

## StatefulSets

stateful-set-waits = It starts its Pods in order, so { $later ->
        [one] 1 more Pod is waiting
       *[other] { $later } more Pods are waiting
    } for { $pod }.
stateful-set-old-pod-stuck = { $pod } uses an old template and is not ready. A StatefulSet waits for it to be ready before it updates anything, so it is never replaced.
stateful-set-delete-pod = Delete { $pod }. It comes back with the same name and PVCs.
stateful-set-undo = Roll back to the previous revision, and delete the Pod that is stuck.
stateful-set-updating = { $object } replaces its Pods one by one, and has { $old } left to replace.
stateful-set-partition = { $object } sets partition to { $partition }, so { $old ->
        [one] 1 Pod with a lower ordinal keeps
       *[other] { $old } Pods with lower ordinals keep
    } the old template.
stateful-set-lower-partition = Lower the partition to 0.
stateful-set-no-service = The Pods of { $object } are ready but have no DNS names: their headless { $service } does not exist.
stateful-set-service-not-headless = { $service } is not headless. A StatefulSet's Service should have clusterIP: None.
stateful-set-create-service = Create the headless { $service }.
stateful-set-name-service = Set serviceName to the name of { $service }. That field cannot be changed, so the StatefulSet and its Pods are recreated.

## DaemonSets

daemon-set-no-label = { $object } has no Pods: it asks for nodes with { $label }, and no node has that label.
daemon-set-no-match = { $object } has no Pods: no node matches its node selector and affinity.
daemon-set-near-label = { $node } has a similar label, { $label }.
daemon-set-tainted = { $object } has no Pods: the nodes that it selects are tainted. { $node } has { $taint }, which it does not tolerate.
daemon-set-leaves-out = It runs no Pod on { $count ->
        [one] 1 node
       *[other] { $count } nodes
    } because of a taint that it does not tolerate: { $node } has { $taint }.
daemon-set-updating = { $object } replaces its Pods node by node, and has { $old } left to replace.
daemon-set-tolerate = Tolerate the taint.
daemon-set-select = Change the nodeSelector to { $label }.
daemon-set-label-node = Label the nodes on which it should run, such as { $node }.
daemon-set-undo = Roll back to the previous revision, whose Pods work.

## Jobs and CronJobs

job-complete = { $object } is complete: { $succeeded ->
        [one] 1 Pod
       *[other] { $succeeded } Pods
    } succeeded.
job-running = { $object } runs { $active ->
        [one] 1 Pod
       *[other] { $active } Pods
    }, and has { $succeeded } of { $wanted } completions.
job-incomplete = { $object } has { $succeeded } of { $wanted } completions.
job-retrying = { $failed ->
        [one] 1 Pod in { $object }
       *[other] { $failed } Pods in { $object }
    } failed. The Job retries up to { $limit } times, and waits longer each time.
job-backoff-limit = { $object } has failed permanently: its Pods failed more often than its backoffLimit of { $limit } allows.
job-pods-gone = { $restarts_in_place ->
        [yes] With restartPolicy: OnFailure the Job deletes its Pod when it gives up, so the logs are gone too
       *[no] Its failed Pods were deleted, so their logs are gone too
    }.
job-deadline = { $object } has failed permanently: it did not finish within { $deadline }, its activeDeadlineSeconds, so its Pods were stopped.
job-failure-policy = { $object } has failed permanently, because of its podFailurePolicy: { $message }
job-failed = { $object } has failed permanently: { $message }
job-container-failed = A container of { $pod } ended with exit code { $code } ({ $reason }).
job-suspended = { $object } is suspended, so it runs no Pods.
job-no-parallelism = { $object } sets parallelism: 0, so it runs no Pods.
job-managed-elsewhere = { $object } is managed by { $manager }, so the Job controller leaves it alone.
job-sidecar = The container { $done } succeeded { $ago } ago, but { $running } is still running. A Pod is complete only when all its containers have ended.
job-resume = Resume it.
job-run-one = Set parallelism to 1.
job-allow-more-time = If the work needs longer, give it more time.
job-drop-deadline = Or remove the deadline, to see how long the work takes. Nothing then stops a Job that hangs.
job-keep-pods = Run it again with restartPolicy: Never, which keeps the failed Pods for inspection.
job-make-sidecar = Make { $container } a sidecar: an init container with restartPolicy: Always, which is stopped when the work is done.
cron-job-on-schedule = { $object } is on schedule. Its next run is in { $wait }.
cron-job-suspended = { $object } is suspended, so it starts no Jobs.
cron-job-never-due = { $object } never runs: no date matches its schedule "{ $schedule }".
cron-job-overdue = { $object } was due { $ago } ago, but has not started a Job.
cron-job-blocked = { $job } has not ended after { $age }, and concurrencyPolicy: Forbid allows only one Job at a time.
cron-job-missed = A run that cannot start within { $deadline } seconds is skipped (startingDeadlineSeconds).
cron-job-last-unwell = The last run of { $object }, { $job }, has not succeeded.
cron-job-changed = The last run of { $object }, { $job }, failed. The template has changed since then, and the next run is in { $wait }.
cron-job-resume = Resume it.
cron-job-end-job = If { $job } hangs, delete it; its work is lost. activeDeadlineSeconds would end such a run by itself.
cron-job-drop-deadline = Let a late run start anyway.

## Autoscalers

autoscaler-works = { $object } keeps { $target } at a replica count of { $replicas }, within its range of { $min } to { $max }.
autoscaler-out-of-range = { $target } has a replica count of { $replicas }, outside the range of { $min } to { $max }. { $object } corrects that at its next sync.
autoscaler-inactive = { $object } cannot scale.
autoscaler-no-kind = { $object } targets the kind { $kind } in "{ $version }". The cluster has no such kind that can be scaled.
autoscaler-no-target = { $object } targets { $target }, which does not exist.
autoscaler-target-zero = { $object } is switched off while { $target } has 0 replicas.
autoscaler-twice = { $object } and { $other } both target { $target }, so neither scales it.
autoscaler-no-request = The container { $container } has no { $resource } request. Utilization is a percentage of the request, so it cannot be computed.
autoscaler-no-metrics-api = Nothing serves metrics.k8s.io: metrics-server is not installed.
autoscaler-no-adapter = Its metric comes from { $group }, and no adapter serves that API. metrics-server provides only CPU and memory metrics.
autoscaler-condition = Its last attempt: { $message }
autoscaler-measuring = { $object } has not received any metrics yet. Metrics for a new Pod can take about a minute to appear.
autoscaler-at-maximum = { $object } needs more replicas than its maximum of { $max }.
autoscaler-usage = The Pods use { $current }% of their { $resource } request; the target is { $target }%.
autoscaler-stabilised = { $object } holds { $replicas } replicas for now. It scales { $is_down ->
        [yes] down
       *[no] up
    } only once the load has been { $is_down ->
        [yes] low
       *[no] high
    } for its whole stabilization window.
autoscaler-disabled = { $object } would scale { $is_down ->
        [yes] down
       *[no] up
    }, but its behavior field sets selectPolicy: Disabled for that direction.
autoscaler-fights = { $object } and { $writer } both set the replicas of { $target }. { $writer } has overwritten them { $times } times in the last few minutes.
autoscaler-target-short = { $object } keeps { $target } at { $replicas } replicas, but not all of them are healthy.
autoscaler-name-target = Point its scaleTargetRef to { $target }.
autoscaler-keep-one = Keep one autoscaler: delete { $other }. A single autoscaler can use several metrics.
autoscaler-set-request = Give the container a { $resource } request.
autoscaler-install-server = Install metrics-server.
autoscaler-raise-maximum = Raise the maximum to { $max }.
autoscaler-drop-replicas = Let the autoscaler manage the replica count: remove replicas from the manifest that is applied.

## Budgets and limits

budget-allows = { $object } allows the eviction of { $allowed } of its { $pods ->
        [one] 1 Pod
       *[other] { $pods } Pods
    }.
budget-selects-nothing = { $object } protects nothing: no Pod matches its selector { $selector }.
budget-near-label = { $pod } has a similar label, { $label }.
budget-overlap = { $object } and { $other } both cover { $pod }. A Pod with two budgets cannot be evicted at all.
budget-used-up = { $object } allows no eviction now: it needs { $needed ->
        [one] 1 healthy Pod
       *[other] { $needed } healthy Pods
    } and has { $healthy }.
budget-too-strict = { $object } requires { $pods ->
        [one] 1 healthy Pod
       *[other] { $pods } healthy Pods
    }, which leaves none to spare. It never allows an eviction, so a drain waits indefinitely.
budget-bare-pods = { $object } allows no eviction: its Pods have no controller, so it cannot determine how many there should be.
budget-use-number = Give such Pods a budget with a plain number for minAvailable, or run them with a Deployment.
budget-cannot-count = { $object } allows no eviction, because it cannot determine how many Pods there should be: { $message }
budget-not-counted = { $object } allows no eviction until its controller has counted its Pods.
budget-select = Change the budget's selector to { $label }.
budget-keep-one = Keep one budget: delete { $other }.
budget-add-replica = Give { $workload } one replica more than the budget needs.
budget-allow-one = Change the budget so that it allows one Pod to be evicted.
limits-refuse = { $object } prevents { $workload } from creating what it needs.
limits-quota-usage = { $object } is not blocking any workload. In use: { $usage }.
limits-quota-used-up = The quota for { $resources } is used up: the next request for it is rejected.
limits-quota-not-counted = The controller has not yet counted the usage of { $object }.

## Deletions

deletion-waits = { $object } was deleted, and waits for { $remaining }{ $others ->
        [0] { "" }
       *[other] { " " }and { $others } more
    } to be removed.
deletion-under-way = { $object } is being deleted.
deletion-unserved = { $object } was deleted, but stays while { $service } is down: Kubernetes cannot check whether the namespace still holds objects of that API.
deletion-own-finalizer = { $object } is empty, but stays until the finalizer { $finalizer } is removed from its spec.
deletion-remove-service = If that API is no longer needed, delete { $service }.

## Extensions of the API, bindings and certificates

extension-unavailable = { $object } is not available, so every request to that API fails.
extension-cannot-convert = { $object } cannot convert its objects between versions.
extension-names-taken = { $object } is not served, because another definition already uses one of its names: { $message }
binding-grants = { $object } grants { $role } to: { $subjects }.
binding-no-subjects = { $object } has no subjects, so it grants nothing.
binding-no-account = { $object } refers to { $account } in the namespace { $namespace }, which does not exist.
binding-name-account = Change the binding's subject to the ServiceAccount { $account }.
signing-issued = The certificate for { $object } was issued.
signing-pending = { $object } from { $user } is waiting for approval.
signing-denied = { $object } was denied, and that is final.
signing-failed = The signer rejected { $object }: { $message }
signing-approved = { $object } is approved, and is waiting to be signed.
signing-no-signer = { $object } is approved, but nothing in the cluster implements the signer { $signer }.
signing-approve = Check which user and groups the certificate would be for, then approve the request.
signing-ask-again = Delete it and create a new request.
