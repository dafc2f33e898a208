# The sentences of an account. `Fact` in src/learning/lab/account/fact.rs lists their values.
lab-command = You run `{ $command }`.
lab-scenario-command = The scenario runs `{ $command }`.
lab-fault = { $fault ->
    [NodeDown] { $target } loses power.
    [NodeShutdown] { $target } is shut down.
    [NodeUp] { $target } has power again.
    [Partition] The network cuts off { $target }.
    [Heal] The network is repaired.
    [StopComponent] { $target } is stopped.
    [StartComponent] { $target } is started.
    [DeletePod] The Pod { $target } is deleted.
    *[other] `fault { $fault } { $target }` takes effect.
    }
lab-undone = You start the repair.
lab-repaired = It is repaired with `{ $command }`.
lab-held-up = It is held up by what was broken before.
lab-was-off = { $node } has no power.
lab-were-off = These machines have no power: { $nodes }.
lab-was-cut-off = { $node } is cut off from the network.
lab-command-failed = A command fails: { $error }

lab-stopped-unnoticed = The Pod of { $name } there stops, but Kubernetes does not know that yet.
lab-runs-cut-off = The Pod of { $name } there keeps running, but no other machine can reach it.
lab-name-server-stopped = A Pod of the cluster's DNS ran there, so name lookups can time out.
lab-node-not-ready = The last heartbeat of { $node } is { $seconds } s old, so the node controller marks it NotReady (`node-monitor-grace-period`).
lab-node-not-ready-late = The node controller marks { $node } NotReady, { $age } s after its last heartbeat. It waits { $seconds } s (`node-monitor-grace-period`), but a controller manager that takes over begins that wait anew.
lab-node-reports-not-ready = The kubelet reports that { $node } is NotReady.
lab-node-ready = The kubelet reports that { $node } is Ready again.
lab-node-pressure = The kubelet of { $node } reports { $condition }.
lab-cordoned = { $node } is cordoned, so it gets no new Pods.
lab-budget-blocks = The disruption budget { $budget } wants every Pod of { $name } to be ready, so it allows no eviction, and a drain cannot finish.
lab-recreates = { $name } stops all its old Pods before it creates a new one (`strategy: Recreate`).

lab-toleration-over = The Pod of { $name } has tolerated that for { $seconds } s, and is evicted (`tolerationSeconds`).
lab-stays-terminating = It stays Terminating, since its node cannot confirm that it has stopped, and a StatefulSet creates no other Pod until then.
lab-still-runs = Its container goes on running, since { $node } cannot be told to stop it.
lab-taint-evicts = A taint of its node evicts the Pod of { $name }.
lab-evicted = The API server allows the eviction of a Pod of { $name }.
lab-ended-by-kubelet = The kubelet ends a Pod of { $name } as { $reason }: { $message }
lab-created = The { $owner } creates a new Pod of { $name }.
lab-not-created = { $by ->
    [server] The API server refuses a new Pod of { $name }: { $message }
    [server-after-others] The API server accepts only some of the new Pods of { $name }, and refuses the next: { $message }
    *[controller] Its controller cannot create a new Pod of { $name }: { $message }
    }
lab-not-replaced = The Pod { $name } is gone. It had no controller, so nothing replaces it.
lab-unschedulable = The scheduler finds no suitable node, so the Pod stays Pending: { $message }
lab-ready = A Pod of { $name } is ready on { $node }.
lab-ready-unprobed = The new Pod starts on { $node }. It has no readiness probe, so it counts as ready at once.
lab-not-ready = The readiness probe of { $name } fails, so that Pod gets no requests.
lab-pull-failed = The kubelet cannot pull { $image } (ErrImagePull).
lab-pull-back-off = The kubelet waits longer before each new try (ImagePullBackOff).
lab-cannot-start = A Pod of { $name } cannot start: { $message }
lab-crashed = A container of { $name } exits by itself, with code { $code }.
lab-out-of-memory = The kernel kills a container of { $name } for its use of memory (OOMKilled, exit code { $code }).
lab-restarted = The kubelet restarts the container.
lab-crash-back-off = The container keeps ending, so the kubelet waits longer before each restart (CrashLoopBackOff).

lab-probe-failed = The { $probe } probe of { $name } has failed too often, so the kubelet stops the container (`failureThreshold`).
lab-pre-stop = The kubelet runs the preStop hook of { $name } before it sends any signal.
lab-hook-failed = The preStop hook fails (FailedPreStopHook), and the kubelet goes on without it.
lab-hook-lacks-shell = The image has no shell and no `sleep` to run. A hook with the action `sleep` needs neither.
lab-hook-cut-short = The hook has used up the grace period of { $seconds } s, and the kubelet stops waiting for it.
lab-signalled = The kubelet sends { $signal } to the old Pod of { $name }.
lab-exited-at-once = The kubelet sends { $signal } to the old Pod of { $name }, which exits at once with code { $code }.
lab-container-signalled = The kubelet sends { $signal } to the container { $container }.
lab-container-exited-at-once = The container { $container } gets { $signal }, and exits at once with code { $code }.
lab-container-exited = The container { $container } exits with code { $code }.
lab-left-first = { $first } had exited before, so { $container } could not use it to finish its work. As a sidecar (an init container with `restartPolicy: Always`), { $first } would be stopped last.
lab-signal-lost = The kubelet sends { $signal }, but it is ignored: `{ $command }` is PID 1 and has no handler for it.
lab-signal-ignored = The kubelet sends { $signal }, but { $name } has asked to ignore it.
lab-signal-waits = The kubelet sends { $signal }. The shell of { $name } handles it once `{ $command }` has ended.
lab-killed = The grace period of { $seconds } s is over (`terminationGracePeriodSeconds`). The kubelet sends SIGKILL, and the exit code is { $code }.
lab-last-words = Its log breaks off after `{ $line }`.
lab-exited = The old container exits with code { $code }.

lab-no-endpoints = The Service { $service } has no ready Pod left.
lab-other-without-endpoints = The Service { $service } has no ready Pod left.
lab-fewer-endpoints = The Service { $service } drops that Pod, and has { $count } left.
lab-no-metrics = The autoscaler { $name } gets no metrics, so it leaves the number of Pods as it is (`FailedGetResourceMetric`).
lab-rescaled = The autoscaler acts: { $message }
lab-not-provisioned = The claim { $claim } stays Pending: { $message }
lab-claim-protected = The claim { $claim } stays Terminating while a Pod uses it (`kubernetes.io/pvc-protection`).
lab-volume-deleted = The volume is deleted, with all its data (`persistentVolumeReclaimPolicy: Delete`).
lab-data-in-pod = { $has_claim ->
    [yes] The data of { $name } lies in { $folder }, which is not on its claim, so it goes with this Pod.
   *[no] { $name } mounts no claim, so the data that this Pod holds goes with it.
  }
lab-volume-retained = The volume is Released, and keeps its data (`persistentVolumeReclaimPolicy: Retain`).
lab-requests-fail = { $how ->
    [refused] The visitors' connections begin to be refused.
    [timeout] The visitors' requests begin to time out.
    [name] The visitors can no longer look up the name.
    [error] The visitors begin to get error pages.
    *[other] The visitors' requests begin to fail.
    }
lab-address-was-cached = They remember an address for { $seconds } s, so a program that does not would have failed sooner.
lab-served-again = All visitors are served again.

lab-no-quorum = etcd has { $connected } of its { $voters } members and needs { $quorum }, so kubectl and the controllers can change nothing.
lab-quorum-holds = etcd still has { $connected } of its { $voters } members, which is a majority.
lab-no-etcd-leader = etcd has no leader, so every change has to wait.
lab-etcd-leader = The members of etcd elect { $node } as their leader (`election-timeout`).
lab-steps-down = The etcd on { $node } still runs, but reaches no majority. It gives up the lead and accepts no write, so the two sides cannot disagree.
lab-etcd-full = etcd raises the alarm NOSPACE and refuses every write (`quota-backend-bytes`).
lab-certificates-expired = The API server's certificate has expired, so its clients no longer trust it.
lab-no-api-server = No API server answers.
lab-api-back = kubectl can change things again.
lab-no-scheduler = No scheduler is active, so a new Pod would stay Pending.
lab-no-manager = No controller manager is active, so a lost Pod would not be replaced.
lab-scheduler = The scheduler on { $node } takes over the lease (`leader-elect-lease-duration`).
lab-manager = The controller manager on { $node } takes over its lease.

lab-waits-for-heartbeat = The node controller waits { $seconds } s for a sign of life from { $node } (`node-monitor-grace-period`).
lab-waits-for-node = Kubernetes waits { $seconds } s for { $node } to return (`tolerationSeconds`).
lab-waits-for-exit = The kubelet waits up to { $seconds } s for { $name } to exit (`terminationGracePeriodSeconds`).
lab-waits-for-disk = The disk is still attached to another node. Kubernetes waits six minutes before it detaches a disk by force.
lab-waits-for-lease = Another master waits for the old leader's lease to run out (`leader-elect-lease-duration`).
lab-waits-for-commands = The commands of the failure still run.
lab-waits-for-recovery = podlab watches whether this recovers by itself.
lab-waits-for-more = The failure does no harm of its own at the moment. podlab watches whether that stays so.
