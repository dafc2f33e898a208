# The lines of a recording. `Fact` in src/learning/lab/recording/fact.rs lists their values.
# Most follow the name of their object, which may stand for several, as "3 web Pods" does.

lab-s = { $several ->
    [yes] {""}
    *[other] s
    }
lab-is = { $several ->
    [yes] are
    *[other] is
    }
lab-has = { $several ->
    [yes] have
    *[other] has
    }
lab-its = { $several ->
    [yes] their
    *[other] its
    }
lab-stop-signal = { $signal ->
    [SIGTERM] SIGTERM
    *[other] { $signal } (the image's `STOPSIGNAL`)
    }
lab-in = { $container ->
    [Only] {""}
    *[other] {" "}in the container { $container }
    }

lab-command = You run `{ $command }`.
lab-scenario-command = The scenario runs `{ $command }`.
lab-fault = { $fault ->
    [NodeShutdown] { $target } is shut down.
    [Partition] The network cuts off { $target }.
    [Heal] The network is repaired.
    [StopComponent] { $target } is stopped.
    [StartComponent] { $target } is started.
    [DeletePod] The Pod { $target } is deleted.
    *[other] `fault { $fault } { $target }` takes effect.
    }
lab-repaired = The repair begins with `{ $command }`.
lab-command-failed = `{ $command }` fails: { $error }
lab-script-failed = One of podlab's commands fails: { $error }
lab-command-error = A command failed: { $error }
lab-was-off = { $node } has no power.
lab-were-off = These machines have no power: { $nodes }.
lab-was-cut-off = { $node } is cut off from the network.
lab-more-workloads = Other workloads, Services and PVCs are omitted ({ $count } in total).
lab-root-field = The cause is `{ $path }: { $value }` in { $object }.
lab-request-from-limit = The manifest sets no request, so Kubernetes copies it from the limit: `{ $path }: { $value }` in { $object }.

lab-power-off = lose{ lab-s } power.
lab-power-on = { lab-has } power again.
lab-cut-off = { lab-is } cut off from the network.
lab-reconnected = { lab-is } connected again.
lab-name-server-stopped = ran a cluster DNS Pod, so DNS lookups can time out.
lab-node-not-ready = { lab-is } marked NotReady after { $seconds }s without a heartbeat (`node-monitor-grace-period`).
lab-node-not-ready-late = { lab-is } marked NotReady, { $age }s after { lab-its } last heartbeat. The timeout is { $seconds }s (`node-monitor-grace-period`), but it restarts when another controller manager takes over.
lab-node-reports-not-ready = report{ lab-s } NotReady.
lab-node-ready = { lab-is } Ready again.
lab-node-pressure = report{ lab-s } { $condition }.
lab-cordoned = { lab-is } cordoned and get{ lab-s } no new Pods.

lab-recreates = stops all its old Pods before it creates a new one (`strategy: Recreate`).
lab-not-created = cannot create a new Pod: { $message }
lab-all-ready = has all { $count } replicas ready.
lab-job-failed = fails: { $message }
lab-rescaled = is scaled by its autoscaler: { $message }
lab-no-metrics = keeps its replica count, since its autoscaler gets no metrics (`FailedGetResourceMetric`).

lab-stopped-unnoticed = stop{ lab-s }, but Kubernetes does not know that yet.
lab-runs-cut-off = keep{ lab-s } running, unreachable from the other machines.
lab-budget-blocks = cannot be evicted without violating disruption budget { $budget }.
lab-toleration-over = { lab-has } tolerated that for { $seconds }s, and { lab-is } evicted (`tolerationSeconds`).
lab-stays-terminating = stay{ lab-s } Terminating, since the node cannot confirm termination. Until then, a StatefulSet creates no replacement.
lab-still-runs = still run{ lab-s }, since the kubelet is unreachable.
lab-taint-evicts = { lab-is } evicted by a node taint.
lab-evicted = { lab-is } evicted.
lab-preempted = { lab-is } preempted by a higher-priority Pod.
lab-ended-by-kubelet = { lab-is } terminated by the kubelet ({ $reason }): { $message }
lab-not-replaced = is gone. It had no controller, so nothing replaces it.
lab-withdrawn = { lab-is } deleted, and { lab-has } never run.
lab-unschedulable = stay{ lab-s } Pending: { $message }
lab-ready = { $is_unprobed ->
    [yes] start{ lab-s } on { $node }, and count{ lab-s } as ready (no probe).
    *[other] { lab-is } ready on { $node }.
    }
lab-ready-again = { lab-is } ready again.
lab-completed = complete{ lab-s }.
lab-not-ready = fail{ lab-s } the readiness probe, and { lab-is } not ready.
lab-pull-failed = cannot pull { $image } (ErrImagePull).
lab-pull-back-off = wait{ lab-s } longer before each retry (ImagePullBackOff).
lab-cannot-start = cannot start: { $message }
lab-crashed = fail{ lab-s }: a container exits with code { $code }.
lab-struck = get{ lab-s } { $signal }, which kills a container (exit code { $code }).
lab-out-of-memory = use{ lab-s } too much memory, so a container is killed (OOMKilled, exit code { $code }).
lab-restarted = run{ lab-s } again after the kubelet restarts the container.
lab-crash-back-off = wait{ lab-s } longer before each restart (CrashLoopBackOff).
lab-data-in-pod = { $has_claim ->
    [yes] lose{ lab-s } { lab-its } data, since { $folder } is not on the PVC.
    *[other] mount{ lab-s } no PVC, and so lose{ lab-s } { lab-its } data.
    }
lab-empty-dir-gone = { lab-is } removed, along with the data in emptyDir { $volumes }.
lab-data-left-on-node = left { lab-its } data on { $node }, because the hostPath { $path } does not follow a Pod to another node.

lab-probe-failed = { lab-has } failed the { $probe } probe too often, so the kubelet stops the container (`failureThreshold`).
lab-pre-stop = run{ lab-s } the preStop hook before any signal is sent.
lab-hook-failed = fail{ lab-s } the preStop hook (FailedPreStopHook: { $error }), and the kubelet continues without it.
lab-hook-variable = { lab-has } `$({ $variable })` in the hook, where Kubernetes does not expand it.
lab-hook-lacks-shell = { lab-has } no shell and no `sleep` in the image. The hook's `sleep` action needs neither.
lab-hook-cut-short = { lab-has } used up the grace period of { $seconds }s in the hook, and the kubelet stops waiting for it.
lab-signalled = get{ lab-s } { lab-stop-signal }{ lab-in }.
lab-exited-at-once = { $container ->
    [Only] get{ lab-s } { lab-stop-signal }, and exit{ lab-s } immediately with code { $code }.
    *[other] get{ lab-s } { lab-stop-signal }{ lab-in }, which exits immediately with code { $code }.
    }
lab-signal-lost = { $is_assumed ->
    [yes] get{ lab-s } { lab-stop-signal }{ lab-in }, for which podlab assumes no handler.
    *[other] ignore{ lab-s } { lab-stop-signal }{ lab-in }: PID 1 (`{ $command }`) has no handler.
    }
lab-signal-ignored = get{ lab-s } { lab-stop-signal }{ lab-in }, but the program ignores it.
lab-signal-waits = get{ lab-s } { lab-stop-signal }{ lab-in }. The shell handles it after `{ $command }` exits.
lab-killed = get{ lab-s } SIGKILL{ lab-in } when the { $seconds }s grace period expires (`terminationGracePeriodSeconds`). The exit code is { $code }.
lab-exited = exit{ lab-s } with code { $code }{ lab-in }.
lab-left-first = had already stopped { $first } when { $container } failed. A sidecar would be stopped last.
lab-logged = log{ lab-s } `{ $line }`.
lab-last-words = last logged `{ $line }`.

lab-no-endpoints = { $is_by_selector ->
    [yes] has no ready Pod left, since its selector matches none.
    *[other] has no ready endpoint left.
    }
lab-fewer-endpoints = { $count ->
    [one] has 1 ready Pod left.
    *[other] has { $count } ready Pods left.
    }
lab-endpoints-back = has a ready Pod now.
lab-not-provisioned = stays Pending: { $message }
lab-claim-bound = is bound to a volume.
lab-claim-full = is full.
lab-claim-has-room = has free space again.
lab-claim-protected = stays Terminating while a Pod uses it (`kubernetes.io/pvc-protection`).
lab-volume-deleted = loses its old volume and all the data (`persistentVolumeReclaimPolicy: Delete`).
lab-volume-retained = leaves a Released volume, which keeps its data (`persistentVolumeReclaimPolicy: Retain`).
lab-requests-fail = start failing ({ $how ->
    [refused] connection refused
    [reset] connection reset
    [timeout] timeout
    [name] DNS lookup failed
    [error] error responses
    *[other] no valid answer
    }).
lab-address-was-cached = come from a client that caches addresses for { $seconds }s.
lab-served-again = { $is_after_timeout ->
    [yes] succeed again, after the last of the earlier ones has timed out.
    *[other] succeed again.
    }

lab-misrouted = has ready Pods, but forwards to a port that they do not listen on (`targetPort`).
lab-silent = has ready Pods, but they do not accept connections.
lab-answers-again = accepts connections again.
lab-keeps-claim = stay{ lab-s } Terminating, since the node cannot confirm termination, and so keep{ lab-s } { lab-its } PVC in use.
lab-placed-in-vain = { lab-is } scheduled to { $node }, which has no power, and cannot start there.
lab-killed-late = got extra time, since the kubelet allows at least 2s between the signal and SIGKILL.
lab-marker-lost = lost the test record that podlab had stored in the database.
lab-marker-kept = still { lab-has } the test record that podlab stored before.
lab-requests-slow = take { $millis }ms, up from { $usual }ms.
lab-fast-again = are fast again.
lab-node-joins = join{ lab-s } the cluster.
lab-new-node-ready = { lab-is } Ready for Pods.
lab-no-quorum = has { $connected } of its { $voters } members, and needs { $quorum }.
lab-quorum-holds = still has { $connected } of its { $voters } members, which is a majority.
lab-no-etcd-leader = has no leader, so all writes must wait.
lab-etcd-leader = elects { $node } as its leader (`election-timeout`).
lab-steps-down = still runs on { $node }, but cannot reach a majority, so that member steps down as leader.
lab-etcd-full = raises a NOSPACE alarm and rejects all writes (`quota-backend-bytes`).
lab-certificates-expired = is no longer trusted by its clients, since its certificate has expired.
lab-no-api-server = does not answer on any master.
lab-api-tried = fails { $can_read ->
    [yes] a test write, but serves a test read.
    *[other] both a test read and a test write.
    }
lab-api-back = accepts writes again.
lab-no-scheduler = has no leader, so a new Pod would stay Pending.
lab-no-manager = has no leader, so a lost Pod would not be replaced.
lab-takes-lease = on { $node } takes over the lease (`leader-elect-lease-duration`).

lab-waits-for-heartbeat = The node controller waits { $seconds }s for a heartbeat from { $node } (`node-monitor-grace-period`).
lab-waits-for-node = Kubernetes waits { $seconds }s for { $node } to return (`tolerationSeconds`).
lab-waits-for-exit = The kubelet waits up to { $seconds }s for { $name } to exit (`terminationGracePeriodSeconds`).
lab-waits-for-disk = The disk is still attached to another node. Kubernetes waits six minutes before it force-detaches a disk.
lab-waits-for-lease = Another master waits for the old leader's lease to expire (`leader-elect-lease-duration`).
lab-waits-for-commands = The failure is still being injected.
lab-waits-for-repair = podlab waits for the repair.
lab-waits-for-recovery = podlab waits to see if the cluster recovers by itself.
lab-waits-for-more = The failure has no impact right now. podlab waits to see if that changes.
