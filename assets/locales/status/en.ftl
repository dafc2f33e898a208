## The status. A row has no full stop, and its parts are joined by these texts.

status-title = { $count ->
    [0] Now
    [one] Now: 1 problem
    *[other] Now: { $count } problems
    }
status-title-with-hidden = { $title }, { $count } not shown
status-healthy = Everything is healthy
status-nothing-visible = No problem is visible, but this step hides part of the cluster
status-empty = The cluster is empty
status-rate = { $failed ->
    [one] 1 of { $sent } requests per second fails
    *[other] { $failed } of { $sent } requests per second fail
    }
status-invitation = Select an object, then press a number to break it. It is only a simulation: 0 repairs a failure, and ctrl-z undoes any action.
status-invitation-on-page = Click an object to break it. It is only a simulation: you can repair a failure, and undo any action.
status-invitation-empty = Type a command to create something that you can break, such as kubectl create deployment web --image=nginx:1.27 --replicas=2
status-with-effects = { $fact }, so { $effects }
status-with-detail = { $summary }. { $detail }
status-with-more = { $count ->
    [0] { $text }
    [one] { $text } (1 more problem)
    *[other] { $text } ({ $count } more problems)
    }
status-list = { $rest } and { $last }
status-list-separator = {", "}

## What users of the application notice

status-requests-fail = requests to { $targets } fail
status-some-requests-fail = some requests to { $targets } fail
status-requests-wait = requests to { $targets } get no answer
status-requests-slow = requests to { $targets } are slow
status-last-error = The last error was: { $error }
status-latency = They take up to { $millis }ms
status-call = { $callers } cannot reach { $name }
status-requests-may-fail = requests to { $targets } may fail
status-also = The same cause affects { $names }
status-unreachable = { $count ->
    [one] { $names } has no reachable Pod
    *[other] { $names } have no reachable Pod
    }
status-no-ready-pod = { $count ->
    [one] { $names } has no ready Pod
    *[other] { $names } have no ready Pod
    }
status-pods-pending = { $count ->
    [one] 1 Pod is Pending
    *[other] { $count } Pods are Pending
    }

## Pods and workloads

status-pods = { $count } { $name } Pods
status-pending = { $count ->
    [one] { $name } is Pending
    *[other] { $name } are Pending
    }
status-unschedulable = { $name } cannot be scheduled
status-starting = { $count ->
    [one] { $name } is starting
    *[other] { $name } are starting
    }
status-terminating = { $count ->
    [one] { $name } is terminating
    *[other] { $name } are terminating
    }
status-unready = { $count ->
    [one] { $name } is not ready
    *[other] { $name } are not ready
    }
status-failing = { $count ->
    [one] { $name } has the status { $value }
    *[other] { $name } have the status { $value }
    }
status-exited = { $name } exited with code { $value }
status-crash-loop = { $count ->
    [one] { $name } keeps exiting with code { $value }
    *[other] { $name } keep exiting with code { $value }
    }
status-out-of-memory = { $count ->
    [one] { $name } was OOMKilled
    *[other] { $name } were OOMKilled
    }
status-unstable = { $count ->
    [one] { $name } has just restarted
    *[other] { $name } has restarted { $count } times
    }
status-finalizer = { $count ->
    [one] { $name } waits for a finalizer
    *[other] { $name } wait for a finalizer
    }
status-rolling-out = { $name } is rolling out
status-lacking = { $count ->
    [0] { $name } cannot create a new Pod
    [one] { $name } is missing 1 Pod
    *[other] { $name } is missing { $count } Pods
    }
status-system-unready = { $count ->
    [one] 1 { $name } Pod is not ready
    *[other] { $count } { $name } Pods are not ready
    }
status-job-failed = Job { $name } has failed
status-namespace-held = Namespace { $name } stays Terminating
status-unlisted = { $count ->
    [one] 1 Pod in namespace { $name } is not healthy
    *[other] { $count } Pods in namespace { $name } are not healthy
    }

## The stages of a shutdown

status-pre-stop = { $name } runs its preStop hook, and gets SIGTERM when that ends
status-signalled = { $name } received { $signal }, and is shutting down
status-signal-lost = { $name } ignores { $signal }: { $command } is PID 1 and has no handler for it
status-signal-assumed = { $name } received { $signal }. podlab does not run its script, and assumes no handler
status-signal-ignored = { $name } ignores { $signal }, so it runs until its grace period ends
status-signal-waits = { $name } received { $signal }, but its shell first waits for { $command }
status-stopped = { $name } has stopped, and is being removed

## Services, volumes and quotas

status-no-endpoints = Service { $name } has no ready endpoints
status-no-service = Service { $name } does not exist
status-misrouted = Requests to Service { $name } go to a closed port
status-claim-full = PVC { $name } is full
status-claim-lost = PVC { $name } has lost its volume
status-claim-terminating = PVC { $name } is Terminating
status-quota-exceeded = Quota { $name } is exceeded ({ $uses })
status-quota-exceeded-why = Quotas never remove objects. The limit was set later, or a recount missed an object being created.
status-quota-full = Quota { $name } is full ({ $uses })

## Machines

status-off = { $name } is off
status-cut-off = { $name } is cut off from the network
status-no-kubelet = The kubelet on { $name } does not report
status-cordoned = { $name } is cordoned
status-pressure = { $name } has { $condition }
status-node-not-ready = { $name } is NotReady
status-unnoticed = Kubernetes still counts it and its Pods as ready
status-unnoticed-for = Kubernetes still counts it and its Pods as ready: { $countdown }
status-node-evicts = It is NotReady, and its Pods are evicted in about { $time }
status-node-keeps-pod = { $pod } stays Terminating, so it is not replaced
status-node-marked = It is NotReady, and no Pod is scheduled there

## The control plane

status-no-quorum = etcd has no quorum, so API reads and writes fail
status-quorum-holds = etcd keeps its quorum with { $up } of { $all } members
status-quorum-needs = etcd needs { $needed } of its { $all } members, and has { $up }
status-no-api = No API server answers
status-no-etcd-leader = etcd is electing a leader
status-no-scheduler = No scheduler is active
status-no-controllers = No controller manager is active
status-no-leaders = No scheduler or controller manager is active
status-stopped-everywhere = { $part } is down on every master
status-lease = The old leader's { $countdown }
status-etcd-full = etcd is full, and the API accepts no writes
status-certificates = The control plane's certificates have expired
status-ailing = { $part } on { $name } is degraded ({ $what })
status-parts-down = { $count ->
    [one] { $parts } is down on { $name }
    *[other] { $parts } are down on { $name }
    }
status-master-joins = { $name } is rejoining the control plane

## The history

history-title = History
history-failed = failed
history-total = { $lost } of { $sent } requests failed in total
history-total-with-rest = { $lost } of { $sent } failed in total, { $rest } outside these rows
history-total-short = total { $lost } failed
history-line = { $label } { $title } ({ $brief })
history-state-and-figure = { $state }, { $figure } failed
history-action = { $name }: { $action }
history-repair = repair of { $title }
history-retry = { $title }, again
history-fix = apply a fix
history-add-nodes = add to the cluster
history-compared = Compared with the last run: { $figure } failed requests.
history-compared-with = With { $changes }: { $figure } failed requests.
history-coming = to come
history-running = running
history-active = active
history-settling = counting
history-repaired = repaired
history-finished = finished
history-refused = refused
history-met = met
history-unmet = not met
history-disturbed = changed by hand
