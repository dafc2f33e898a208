
## The dashboard: tabs, keys and the help overlay

dashboard-tab-timeline = Timeline
dashboard-tab-prevent = Fixes
dashboard-tab-events = Events
view-about = About this cluster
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
inspector-scheduling = scheduling
inspector-usage = usage
inspector-volumes = volumes
inspector-endpoints = endpoints
inspector-rollout = rollout
inspector-termination = termination
inspector-request = request path
dashboard-key-scroll = scroll
dashboard-key-show = show
dashboard-key-event = event
dashboard-key-choose = choose
dashboard-help-time = Time and views
dashboard-help-after = Press ? then
dashboard-shell = type any command, such as kubectl get pods
dashboard-more-actions = more actions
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

dashboard-state-off = off
dashboard-state-cut-off = cut off
dashboard-state-alone = alone
dashboard-state-degraded = degraded
dashboard-state-stopped = { $part } down
dashboard-state-leads = leads
dashboard-state-leads-parts = leader: { $parts }
dashboard-state-leases = { $count ->
    [one] lease
    *[other] leases
}
dashboard-calls = calls
dashboard-calls-fail = calls fail
dashboard-claim-fill = { $percent }% of { $size }
dashboard-timer-about = about { $time }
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
dashboard-action-node-down = power off
dashboard-action-master-down = power off
dashboard-action-power-on = power on
dashboard-action-leader-cut-off = cut network
dashboard-action-api-server-down = stop API server
dashboard-action-etcd-slow = slow disk
dashboard-action-node-cut-off = cut network
dashboard-action-drain = drain
dashboard-action-disk-full = fill disk
dashboard-action-quota-full = exceed quota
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
dashboard-lacks-quota = Your application has no ResourceQuota. Type "add quota" to add one.
dashboard-lacks-claim = Your application has no PVC. Type "add pvc" to add one.
dashboard-lacks-both = Your application has no quota or PVC. Type "add quota" or "add pvc".
dashboard-add-quota = Add a ResourceQuota with room for two more Pods
dashboard-add-claim = Add a PVC, with a StatefulSet that mounts it
dashboard-add-offer = { $action }?
dashboard-key-add = add
dashboard-add-exists = { $object } already exists.
dashboard-add-no-application = No application is running, so a quota would limit nothing.
dashboard-added-quota = Added ResourceQuota { $name } to namespace { $namespace }. Your files are unchanged.
dashboard-added-claim = Added StatefulSet { $name } with a PVC, in { $namespace }. Your files are unchanged.
dashboard-not-scalable = + and - scale a Deployment or StatefulSet, change a quota, or add a node. Select one of those.
dashboard-already-zero = It is already at zero.
dashboard-no-spare-node = No more nodes can be added to this cluster.
dashboard-cannot-remove-node = Nodes cannot be removed. Press 3 to drain this one, or 1 to power it off.

## The key 0, by the name of the failure that it repairs

dashboard-repair = repair
dashboard-repair-named = repair: { $title }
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
dashboard-repair-kubelet-certificate = renew the certificate of { $name }
dashboard-repair-component = start { $name }
dashboard-repair-etcd-slow = restore the disk
dashboard-repair-drain = uncordon { $name }
dashboard-repair-disk-full = free the disk
dashboard-repair-quota-full = scale back to { $replicas }
dashboard-repair-quota-blocks-rollout = restore the quota
dashboard-nothing-to-repair = podlab has no repair to offer here.
dashboard-still = Time is paused. Press esc and then space to resume
dashboard-no-repair = podlab has no repair to offer now. Press enter to see why the selection fails, or ctrl-z to undo your last action.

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

dashboard-mistake = The edited scenario does not load. Type edit-scenario to correct it.
dashboard-mistake-on-page = Correct the file in the editor, and run it again.
dashboard-requests-compared = Failed requests: { $now } (last run: { $before }).
dashboard-score-compared = Expectations met: { $now } (last run: { $before }).

# SIGTERM

## The chart

dashboard-lane-failed = { $count } failed
dashboard-lane-other-requests = other requests
dashboard-lane-no-clients = no client traffic
dashboard-chart = Chart
dashboard-chart-key = legend: { $sign }
dashboard-lane-grace = grace period
dashboard-lane-ignored = { $signal } ignored
dashboard-lane-data-lost = data lost
dashboard-lane-data-kept = data kept

## Fixes, and the Fixes tab

dashboard-fix-testing = testing fixes...
dashboard-fix-try = try { $fix }
dashboard-testing-fixes = Testing the fixes on copies of the cluster...
dashboard-next-entry = Next, in { $time }: { $title }
dashboard-timeline-ended = The timeline has ended. { $verdict }
dashboard-fix-needs-failure = There is no failure to fix yet. Select an object and press a number first.
dashboard-fix-repaired = This failure has already been repaired.
dashboard-fixes-untested = The fixes could not be tested, because the failure did not happen in a copy of the cluster.
dashboard-no-fixes = podlab has no fixes to test for this failure.
dashboard-fix-needless = No fix is needed: this failure had no impact.
dashboard-no-fix-helps = None of the tested fixes helps. See the Fixes tab for results.
dashboard-prevent-empty = Break something on the Cluster tab. podlab then repeats that failure on copies of the cluster, each with a different fix, and compares the results here.
dashboard-running-variants = Comparing variants and possible fixes...

## The menu that / opens

dashboard-palette = Actions
dashboard-palette-session = Session
dashboard-palette-unavailable = Not available
dashboard-palette-requires = requires { $need }
dashboard-palette-speed = Change the speed
dashboard-palette-save = Save the actions so far as a scenario
dashboard-palette-report = Save an HTML report
dashboard-palette-again = Run it again
dashboard-palette-edit = Edit the scenario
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
    - `headline`, `chart`: the current problems and the history; what changed, and when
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
dashboard-plain-state = { $state } from { $time }
dashboard-plain-absent = absent

## The web app. These wordings name no key, so the plain mode uses some of them too.

dashboard-no-repair-on-page = podlab has no repair to offer now. Ask why it fails, or undo your last action.
dashboard-no-fix-helps-on-page = None of the tested fixes helps.
dashboard-needs-power-on-page = { $name } is powered off. Power it on first.

## Playing a scenario

playback-tab-results = Results
playback-tab-source = Source
playback-step = Step { $number } of { $count }
playback-steps = Steps
playback-step-head = step
playback-result-head = result
playback-end = End
playback-end-text = That was the last step.
playback-run-step = run this step
playback-show-results = show the results
playback-plain-goal = The cluster keeps running, and the timeline waits until you reach the goal. `hint` gives a hint, and `solution` shows the solution, which earns no points.
playback-plain-answered = Time is paused. Enter `resume` for the next step.
playback-plain-question = Time is paused. Enter the number of your prediction, or `resume` to skip the question.
playback-hidden = hidden
playback-solution-failed = The solution did not reach the goal.
playback-solved-with-solution = Reached with the solution, for no points.
playback-solved = You reached the goal.
playback-solution-withheld = Waiting for the class's server to send the solution.
playback-run-solution = run the solution
playback-solution = SOLUTION
playback-noted = Now watch what happens.
playback-next-step = next step
playback-skip-question = skip the question
playback-your-turn = { $step }: your turn
playback-next-in = next step in { $time }
playback-faster = { $mark } { $speed } while nothing changes
playback-normal-speed = normal speed
playback-speed-up = speed up waits
playback-waits-normal = Long waits now play at normal speed.
playback-waits-faster = Long waits now play faster.
playback-waits-not-here = This key speeds up the waits of a narrated scenario. Press ? > to skip to the next event.
playback-plain-paused = Time is paused. Enter `resume` to run this step.
playback-no-output = (no output)
playback-log = log: { $line }
playback-disturbed = You changed this run by hand, so it may differ from the scenario's.
playback-results-later = The results appear here when the timeline has ended. Press ? > to skip ahead.
playback-last-run = Compared with the last run
playback-variants = Variants
playback-takeaways = Takeaways
playback-key-return = go back to this step
playback-break-it = Break this cluster yourself
playback-edit = Edit a copy of the scenario
playback-lesson = Lesson: { $title }
playback-next = Next: { $title }
history-reached = reached
history-not-reached = not reached
