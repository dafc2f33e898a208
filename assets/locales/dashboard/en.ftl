
## The dashboard: tabs, keys and the help overlay

dashboard-tab-timeline = Timeline
dashboard-tab-prevent = Prevent
dashboard-tab-events = Events
dashboard-tab-more = More
dashboard-key-select = select
dashboard-key-inspect = inspect
dashboard-key-actions = actions
dashboard-key-search = search all actions
dashboard-key-view = view
dashboard-key-time = time
dashboard-key-save = save
dashboard-key-fix = fix and retry
dashboard-key-break = break the selection
dashboard-key-type = type a command
dashboard-key-earlier = previous event
dashboard-key-later = next event
dashboard-key-present = back to now
dashboard-key-cluster = cluster
dashboard-key-history = history
dashboard-key-complete = complete
dashboard-key-page = page
dashboard-key-scroll = scroll
dashboard-key-event = event
dashboard-key-choose = choose
dashboard-help-time = Time and views
dashboard-help-after = Press ? then
dashboard-shell = type any command, such as kubectl get pods
dashboard-more-actions = more actions
dashboard-inspect-long = why, describe, logs
dashboard-log = Log
dashboard-leave = Leave?
dashboard-quit = Quit podlab
dashboard-go-home = Go to the home screen
dashboard-stay = Stay here
dashboard-saved = Saved { $files } in { $folder }. To repeat your actions, run: podlab run { $files }
dashboard-nothing-to-save = There is nothing to save yet. Break something first.
dashboard-no-earlier-event = There is no earlier event.
dashboard-timeline-empty = Nothing has happened yet. Break something on the Cluster tab.

## The cluster view. These texts have about 17 columns.

dashboard-masters = masters
dashboard-state-off = off
dashboard-state-cut-off = cut off
dashboard-state-alone = alone
dashboard-state-degraded = degraded
dashboard-state-stopped = { $part } down
dashboard-state-leads = leads
dashboard-state-leads-parts = leads { $parts }
dashboard-state-full = full
dashboard-claim-fill = { $percent }% of { $size }
dashboard-only-free = only { $amount } free
dashboard-free = { $amount } free
dashboard-pods-rejected = { $count ->
    [one] 1 Pod rejected
    *[other] { $count } Pods rejected
    }
dashboard-timer-sigkill = SIGKILL in { $time }
dashboard-timer-sigkill-short = KILL in { $time }
dashboard-timer-restart = restart in { $time }
dashboard-timer-restart-short = retry { $time }
dashboard-timer-eviction = evicted in { $time }
dashboard-timer-eviction-short = evict { $time }
dashboard-timer-not-ready = NotReady in { $time }
dashboard-timer-not-ready-short = { $time }
dashboard-timer-lease = lease expires in { $time }
dashboard-timer-lease-short = lease { $time }

## The numbered actions, by the name of their failure. Those of one kind of object share a row of 78 columns.

dashboard-action-sigterm = delete (SIGTERM)
dashboard-action-force = force delete
dashboard-action-crash = crash
dashboard-action-not-ready = fail readiness
dashboard-action-pending = make Pending
dashboard-action-rollout = rolling restart
dashboard-action-image-pull = bad image
dashboard-action-crash-loop = crash loop
dashboard-action-no-endpoints = wrong selector
dashboard-action-wrong-port = wrong port
dashboard-action-policy-blocks = block with a policy
dashboard-action-slow = slow down
dashboard-action-volume-full = fill up
dashboard-action-claim-deleted = delete
dashboard-action-disk-on-dead-node = lose its node
dashboard-action-claim-pending = add a PVC that never binds
dashboard-action-power-off = power off
dashboard-action-power-on = power on
dashboard-action-leader-cut-off = cut network
dashboard-action-api-server-down = stop API server
dashboard-action-etcd-slow = slow disk
dashboard-action-node-cut-off = cut network
dashboard-action-drain = drain
dashboard-action-disk-full = fill disk
dashboard-action-quota-full = exceed it
dashboard-action-quota-blocks-rollout = block a rollout
dashboard-action-scale = scale
dashboard-action-limit = change the limit
dashboard-action-add-node = add a node

## Why an action is not available

dashboard-unavailable = "{ $action }" is not available. { $reason }
dashboard-no-selection = Select an object first.
dashboard-no-such-action = { $object } has no action { $key }. Press / to search all actions.
dashboard-needs-power = { $name } is powered off. Press 1 to power it on.
dashboard-needs-readiness = It requires a Pod that is ready, and { $name } is not.
dashboard-needs-ready-pod = It requires a ready Pod, and { $name } has none.
dashboard-not-scalable = + and - scale a Deployment or StatefulSet, change a quota, or add a node. Select one of those.
dashboard-already-zero = It is already at zero.
dashboard-no-spare-node = No more nodes can be added to this cluster.
dashboard-cannot-remove-node = Nodes cannot be removed. Press 3 to drain this one, or 1 to power it off.

## The key 0, by the name of the failure that it repairs

dashboard-repair = repair
dashboard-repair-pending = restore CPU request
dashboard-repair-image-pull = roll back
dashboard-repair-crash-loop = roll back
dashboard-repair-rollout = roll back
dashboard-repair-not-ready = restore readiness
dashboard-repair-no-endpoints = restore the selector
dashboard-repair-wrong-port = restore the port
dashboard-repair-policy-blocks = delete the policy
dashboard-repair-slow = remove the delay
dashboard-repair-volume-full = free the space
dashboard-repair-claim-deleted = create an empty PVC
dashboard-repair-claim-pending = remove the new PVC
dashboard-repair-disk-on-dead-node = power on the node
dashboard-repair-master-down = { $count ->
    [one] power on { $name }
    [2] power on both masters
    *[other] power on { $count } masters
    }
dashboard-repair-quorum-lost = power on the masters
dashboard-repair-node-down = { $count ->
    [one] power on { $name }
    *[other] power on { $count } nodes
    }
dashboard-repair-network = reconnect { $name }
dashboard-repair-leader-cut-off = reconnect
dashboard-repair-node-cut-off = reconnect
dashboard-repair-api-server-down = start the API server
dashboard-repair-component = start { $name }
dashboard-repair-etcd-slow = restore the disk
dashboard-repair-drain = uncordon { $name }
dashboard-repair-disk-full = free the disk
dashboard-repair-quota-full = scale back to { $replicas }
dashboard-repair-quota-blocks-rollout = restore the quota
dashboard-nothing-to-repair = There is nothing to repair: Kubernetes recovers from this on its own, or nothing is broken.
dashboard-no-repair = podlab has no repair for this. Press enter to see why it fails, or ctrl-z to undo your last action.

## Facts about the selection. They have 28 columns.

dashboard-fact-on-node = { $status } on { $node }
dashboard-fact-grace = { $hook ->
    [yes] grace { $seconds }s, preStop hook
    *[no] grace { $seconds }s, no preStop hook
    }
dashboard-fact-probe = { $probe ->
    [yes] has a readiness probe
    *[no] no readiness probe
    }
dashboard-fact-requests = requests { $cpu } CPU, { $memory }
dashboard-fact-cpu-request = CPU request { $cpu }
dashboard-fact-memory-request = memory request { $memory }
dashboard-fact-no-requests = no resource requests
dashboard-fact-ready = { $ready } of { $wanted } replicas ready
dashboard-fact-image = image { $image }
dashboard-fact-selector = selector { $selector }
dashboard-fact-endpoints = { $count ->
    [one] 1 endpoint
    *[other] { $count } endpoints
    }
dashboard-fact-reclaim = reclaim policy { $policy }
dashboard-fact-mounted = used by { $pod }
dashboard-fact-requested = { $resource } requests { $used }/{ $all }

## Headlines. They have no full stop, and most fit into 76 columns.

dashboard-more = ({ $count } more)
dashboard-impact = { $lost ->
    [0] { $text }, and no request failed
    [one] { $text }, and 1 request failed
    *[other] { $text }, and { $count } requests failed
    }
dashboard-explained = { $name }: { $cause }
dashboard-idle = Everything is healthy. Select an object, then press a number to break it
dashboard-idle-message = It is only a simulation: 0 repairs a failure, and ctrl-z undoes any action.
dashboard-empty = The cluster is empty. Type a command to create something that you can break
dashboard-empty-message = For example: kubectl create deployment web --image=nginx:1.27 --replicas=2
dashboard-mistake = The edited experiment does not load. Type edit to correct it.
dashboard-mistake-on-page = Correct the file in the editor, and run it again.
dashboard-requests-compared = Failed requests: { $now } (last run: { $before }).
dashboard-score-compared = Expectations met: { $now } (last run: { $before }).
dashboard-preparing = Preparing the failure
dashboard-applying = Applying the fix, then injecting the same failure again
dashboard-refused = The command failed
dashboard-entry-failed = A timeline entry could not run
dashboard-fix-failed = The failure could not be injected again
dashboard-waiting = Waiting for Kubernetes to react
dashboard-no-impact = Nothing is unhealthy so far
dashboard-recovered = The cluster has recovered
dashboard-node-added = The new node is Ready. Running Pods do not move to it
dashboard-repairing = Repairing
dashboard-repaired = Repaired: the cluster has recovered
dashboard-repaired-total = { $lost ->
    [0] All { $sent } requests since the failure succeeded.
    *[other] { $lost } of { $sent } requests failed since the failure began.
    }

# Pending Pods
dashboard-pending = Pending for { $time }: { $reason }
dashboard-pending-cpu = { $fits ->
    [yes] the { $name } Pod requests { $request } CPU, but no node has that much free
    *[no] the { $name } Pod requests { $request } CPUs, but the largest node has { $largest }
    }
dashboard-pending-memory = { $fits ->
    [yes] the { $name } Pod requests { $request } of memory, but no node has that much free
    *[no] the { $name } Pod requests { $request } of memory, but the largest node has { $largest }
    }

# Failing Pods
dashboard-image = { $name } cannot start: the image { $image } cannot be pulled
dashboard-out-of-memory = { $name } was OOMKilled: it needs more than its memory limit of { $limit }
dashboard-not-ready = { $service ->
    [yes] { $name } fails its readiness probe, so its Service sends it no requests
    *[no] { $name } fails its readiness probe, so it does not count as available
    }
dashboard-liveness = { $name } fails its liveness probe, so the kubelet restarts it
dashboard-crash-loop = { $name } keeps exiting with code { $code }: { $restarts ->
    [one] 1 restart
    *[other] { $restarts } restarts
    }, with growing delays
dashboard-crashed = { $name } exited with code { $code }, so the kubelet restarts the container
dashboard-restarting = { $name } was restarted, and is not ready yet
dashboard-restarted = The kubelet restarted { $name } after its crash
dashboard-restarted-message = The container exited with code { $code }. The Pod kept its name, node and IP.
dashboard-restarted-by-probe = The kubelet restarted { $name } after its liveness probe failed

# Rollouts and scaling
dashboard-rolling-out = Rolling out { $name }: old Pods stop as new ones become ready
dashboard-starting = { $name } is starting a Pod: { $ready } of { $wanted } replicas are ready
dashboard-rolled-out = { $name } replaced all its Pods in { $time }
dashboard-scaled = { $count ->
    [one] { $name } now has 1 replica
    *[other] { $name } now has { $count } replicas
    }

# SIGTERM
dashboard-terminating = { $name } is terminating: the kubelet is about to stop its containers
dashboard-finalizer = { $name } stays Terminating until its finalizer is removed
dashboard-pre-stop = { $name } runs its preStop hook first, and gets SIGTERM when that ends
dashboard-signalled = { $name } received { $signal }, and can use its grace period to shut down
dashboard-signal-lost = { $name } ignores { $signal }: { $command } is PID 1 and has no handler for it
dashboard-signal-ignored = { $name } ignores { $signal }, so it runs until its grace period ends
dashboard-signal-waits = { $name } received { $signal }, but its shell first waits for { $command }
dashboard-killed = { $name } did not exit within its grace period: SIGKILL after { $time }
dashboard-killed-message = Exit code { $code }. A longer terminationGracePeriodSeconds gives it more time.
dashboard-killed-ignored = { $name } ignored SIGTERM and got SIGKILL after { $time }
dashboard-killed-ignored-message = Exit code { $code }. It had no chance to finish its work.
dashboard-stopped = { $name } exited on SIGTERM with code { $code }
dashboard-stopped-cleanly = { $name } shut down cleanly: it exited with 0 after { $time }
dashboard-stopped-after-hook = { $name } ran its preStop hook and exited after { $time }
dashboard-stopped-after-hook-message = The hook delayed SIGTERM. The exit code was { $code }.
dashboard-stopped-early = { $name } exited immediately on SIGTERM
dashboard-stopped-early-message = The Service kept sending it requests until kube-proxy removed its endpoint.
dashboard-stopped-last = { $name } lost its only ready Pod to SIGTERM
dashboard-stopped-last-message = Nothing served its requests until a new Pod was ready. Exit code { $code }.
dashboard-not-replaced = The Pod had no controller, so nothing replaces it.
dashboard-empty-dir-note = Its emptyDir volume ({ $names }) and all its data were deleted too.

# Services
dashboard-no-endpoints = { $name } has no endpoints: no Pod matches { $selector }
dashboard-no-service = Requests fail: there is no Service named { $name }
dashboard-wrong-port = { $name } sends requests to port { $port }, where no container listens
dashboard-client-error = GET http://{ $address }: { $error }
dashboard-requests = { $all ->
    [yes] All requests to { $host } fail
    *[no] Some requests to { $host } fail
    }
dashboard-requests-dns = { $all ->
    [yes] All requests fail: the name { $host } cannot be resolved
    *[no] Some requests fail: the name { $host } cannot be resolved
    }
dashboard-requests-policy = { $all ->
    [yes] All requests time out: the NetworkPolicy { $names } drops them
    *[no] Some requests time out: the NetworkPolicy { $names } drops them
    }
dashboard-slow = Requests take { $millis }ms, although every Pod is still ready

# Volumes
dashboard-claim-full = PVC { $name } is full: { $user } keeps running, but its writes fail
dashboard-claim-terminating = PVC { $name } stays Terminating while a Pod still uses it
dashboard-volume-deleted = The data is gone: deleting PVC { $name } also deleted its volume
dashboard-volume-retained = The data survives: the volume of PVC { $name } is retained
dashboard-empty-dir = The data is gone: an emptyDir is deleted with its Pod
dashboard-data-in-pod = The data is gone: { $name } kept it in its Pod, not on a PVC
dashboard-data-advice = A repair cannot restore lost data. Press ctrl-z to undo your action.
dashboard-data-after-repair = The repair did not restore the data. Press ctrl-z to undo your actions.

# Quotas
dashboard-quota-full = Quota is full: { $name } has { $count } of its { $wanted } desired replicas
dashboard-quota-blocks = Quota is full: the rollout of { $name } cannot create its first new Pod
dashboard-rejected = The API server rejects new { $name } Pods: { $reason }

# Masters
dashboard-api-outage = { $cause ->
    [quorum] No quorum for { $time }
    [single] The only master is down for { $time }
    [api] No API server for { $time }
    [full] etcd is full for { $time }
    [certificates] The certificates expired { $time } ago
    *[election] etcd is electing a leader
    }: { $cause ->
    [election] writes wait
    [full] writes fail
    *[other] kubectl fails
    }{ $serving ->
    [yes] , but running Pods keep serving
    *[no] {""}
    }
dashboard-stale-lease = { $part ->
    [scheduler] No Pod is scheduled
    *[other] No controller acts
    } until { $name }'s lease expires
dashboard-no-leader = { $part ->
    [scheduler] No scheduler is active: new Pods stay Pending
    [controllers] No controller manager is active: lost Pods are not replaced
    *[etcd] The control plane is electing a leader
    }
dashboard-took-over = { $name } took over after { $time }
dashboard-quorum-holds = { $cause ->
    [off] { $name } is off, but etcd keeps its quorum
    *[other] { $name } is cut off, but etcd keeps its quorum
    }
dashboard-component-stopped = { $part } is down on { $name }: other masters take over
dashboard-component-ailing = { $part } on { $name } is degraded ({ $what })
dashboard-masters-recovering = A master is rejoining the control plane
dashboard-members = etcd needs { $needed } of its { $all } members for a quorum, and has { $up }.

# Nodes
dashboard-node-silent = { $cause ->
    [off] { $name } is off
    [kubelet] The kubelet on { $name } is stopped
    *[other] { $name } is cut off
    }
dashboard-node-unnoticed = { $state }, but Kubernetes has not noticed yet
dashboard-node-unnoticed-for = { $state }, but Kubernetes has not noticed yet: { $timer }
dashboard-node-evicts = { $state }: it is NotReady, and its Pods are evicted in { $time }
dashboard-node-keeps-pod = { $state }: { $pod } stays Terminating, so it is not replaced
dashboard-node-not-ready = { $state }: it is NotReady, and no Pod is scheduled there
dashboard-node-holds-claim = { $state }: PVC { $claim } stays attached to it, and { $pod } cannot move
dashboard-node-starting = { $name } is not Ready yet
dashboard-cordoned = { $count ->
    [0] { $name } is drained and cordoned
    [one] { $name } is cordoned with 1 Pod left
    *[other] { $name } is cordoned with { $count } Pods left
    }
dashboard-pressure = { $name } has { $condition }: the kubelet evicts Pods and accepts no new ones

## The chart

dashboard-mark-repair = repair
dashboard-lane-failed = { $count } failed
dashboard-lane-no-clients = no client traffic
dashboard-lane-grace = grace period
dashboard-lane-ignored = { $signal } ignored
dashboard-lane-data-lost = data lost
dashboard-lane-data-kept = data kept

## Fixes, and the Prevent tab

dashboard-prevent-it = Prevent it with { $fix }: press 9 to try.
dashboard-best-fix = The best tested fix is { $fix }: press 9 to try.
dashboard-testing-fixes = Testing the fixes on copies of the cluster...
dashboard-next-entry = Next, in { $time }: { $title }
dashboard-timeline-ended = The timeline has ended. { $verdict }
dashboard-fix-needs-failure = There is no failure to fix yet. Select an object and press a number first.
dashboard-no-fixes = podlab has no fixes to test for this failure.
dashboard-fix-needless = No fix is needed: this failure had no impact.
dashboard-no-fix-helps = None of the tested fixes helps. See the Prevent tab for results.
dashboard-prevent-empty = Break something on the Cluster tab. podlab then repeats that failure on copies of the cluster, each with a different fix, and compares the results here.
dashboard-prevent-waiting = The fixes are tested after the failure plays out. Press > to skip ahead.
dashboard-prevent-after-timeline = The results appear here when the timeline has ended. Press > to skip ahead.
dashboard-running-variants = Comparing variants and possible fixes...

## The menu that / opens

dashboard-palette = Actions
dashboard-palette-faults = Other faults
dashboard-palette-repairs = Repairs
dashboard-palette-session = Session
dashboard-palette-speed = Change the speed
dashboard-palette-save = Save the actions so far as a scenario
dashboard-palette-report = Save an HTML report
dashboard-palette-again = Run it again
dashboard-palette-edit = Edit the experiment
dashboard-palette-lesson = Open the lesson about this failure
dashboard-palette-reference = Open the Kubernetes reference
dashboard-palette-language = Change the language
dashboard-palette-restart = Restart with a fresh cluster

## The plain mode

dashboard-scale-up = scale up
dashboard-scale-down = scale down
dashboard-raise-limit = raise the limit
dashboard-lower-limit = lower the limit
dashboard-plain-intro = `objects` lists what you can break, and `select NAME` shows its numbered actions. `headline` and `chart` describe the result.
dashboard-plain-help =
    - `objects`, `select NAME`, `actions`: list the objects, select one, list its actions again
    - `1` to `4`, `+`, `-`: break or scale the selected object
    - `0`, `9`: repair the failure; apply the best tested fix and try the same failure again
    - `headline`, `chart`: the result in one sentence; what changed, and when
dashboard-plain-selected = Selected: { $name }
dashboard-plain-select-first = Select an object first. `objects` lists them.
dashboard-plain-no-match = No object has that name. `objects` lists them.
dashboard-plain-which = Several objects match. Select one of them:
dashboard-plain-no-action = The selected object has no action with that number. `actions` lists them.
dashboard-plain-unavailable = { $action } (not available)
dashboard-plain-headline = Status: { $text }
dashboard-plain-no-chart = The chart starts with your first action.
dashboard-plain-chart = Chart from { $from } to { $to }:
dashboard-plain-row = { $name }: { $items }.
dashboard-plain-mark = { $name } at { $time }
dashboard-plain-command = a command
dashboard-plain-state = { $state } from { $time }
dashboard-plain-absent = absent

## The web app. These wordings name no key, so the plain mode uses some of them too.

dashboard-idle-message-on-page = It is only a simulation: you can repair a failure, and undo any action.
dashboard-no-repair-on-page = podlab has no repair for this. Ask why it fails, or undo your last action.
dashboard-no-fix-helps-on-page = None of the tested fixes helps.
dashboard-data-advice-on-page = No repair restores lost data. Only undo does.
dashboard-data-after-repair-on-page = The repair did not restore the data. Only undo does.
dashboard-idle-on-page = Everything is healthy. Click an object to break it
dashboard-prevent-it-on-page = Prevent it with { $fix }.
dashboard-best-fix-on-page = The best tested fix is { $fix }.
dashboard-needs-power-on-page = { $name } is powered off. Power it on first.
