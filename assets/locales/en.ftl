# The app's own texts. Names of Kubernetes stay as they are.
home-title = Home
home-no-match = No matches. Press esc to end the search.
tour-healthy = Three Pods serve the clients.
tour-power-lost = { $node } loses power. Requests to its Pod fail.
tour-waiting = Kubernetes waits 50s before it gives up on a node.
tour-replaced = A new Pod starts on another node.
tour-rewinding = Rewind: it never happened. Click to break one yourself.
tour-still = A simulated cluster. Click it or press s to break one yourself.
tour-resting = Paused until you are back.
tour-delete = Delete a Pod
tour-power-off = Power off { $node }
tour-power-on = Power on { $node }
tour-release = Ship a bad release
tour-rewind = Rewind
tour-rewinding-on-page = Time rewinds, and it never happened.
overview-more-nodes = { $count } more nodes
home-tagline = a Kubernetes cluster that is safe to break
home-continue = Continue: { $title }
home-kept = at { $time }; R starts over
home-unusable = Lessons that could not be loaded: { $count }. { $error }
home-exam = Practice exam: { $name }
home-exam-about = Ten random tasks, weighted like the real exam's domains. One hour, no hints. Afterwards you see your score and what to review. Each exam is different.
home-full-exam = Full exam: { $name }
home-full-exam-about = { $path ->
    [kcna] Sixty multiple-choice questions in 90 minutes, weighted like the real exam's domains.
   *[other] As long as the real exam: sixteen tasks in two hours, each on its own ssh host with its own cluster.
} Each exam is different.
home-drill = Drill: { $name }
home-drill-about = Your weakest competency ({ $exam }): you scored { $points } of { $most } points last time. The drill is a short exam on this topic only.
home-results = Your results: { $results }
home-incident = { $count ->
    [1] An incident with one mistake
    [2] An incident with two mistakes
   *[other] An incident with three mistakes
}
home-night = On-call shift
home-night-about = Three faults and no guidance: only the pager, the clock, and a report of the impact on your customers. Each shift is different.
track-own = Your lessons
track-practice = Test yourself
home-solved = solved { $hints ->
    [0] without a hint
    [one] with 1 hint
   *[other] with { $hints } hints
}
home-lab = Lab
home-lab-purpose = Break a running cluster by hand, and see what happens.
home-lab-subjects = Pods, Services, volumes, nodes, masters and quotas
home-scenarios = Scenarios
home-scenarios-purpose = Run a failure from a YAML file, built in or your own.
home-course-purpose = Learn Kubernetes step by step, and practise for the exams.
home-experiment-count = { $count ->
    [one] 1 scenario
   *[other] { $count } scenarios
}
home-sandbox-count = { $count ->
    [one] 1 sandbox
   *[other] { $count } sandboxes
}
home-file-count = { $count } in this folder
home-open = Open
home-search = Search
home-tour = Live demo
home-files = In this folder
home-files-note = your scenario files
home-files-partial = partial list; podlab play FILE opens any file
home-file-about = A scenario file in the folder where you started podlab.
home-subject-pending = Pending Pods
home-subject-sigterm = SIGTERM
home-subject-services = Services
home-subject-volumes = Volumes
home-subject-masters = HA masters
home-subject-quotas = Quotas
home-subject-several = Several subjects
home-experiments-on = Scenarios: { $subject }
home-sandboxes = Sandboxes
home-sandboxes-note = clusters without a task
key-scenarios = scenarios
key-course = course
home-course = Course
home-language = English
home-next = NEXT
home-place = { $title }, lesson { $number } of { $count }
home-place-extra = { $title }, an extra lesson
home-start = Start
home-again = Play again
home-go-on = Continue
home-go-on-at = Resume at step { $step }/{ $steps }
home-or-start-over = R starts over
home-length = { $steps ->
    [one] 1 step
   *[other] { $steps } steps
}, { $minutes } min
home-is-mastered = mastered
home-skip = Know this? Skip to the task.
home-skip-nothing = Choose a course lesson that you have not solved yet.
home-fold = Hide the list
home-unfold = Show the list
home-its-cluster = The lesson's initial cluster.
home-chapters = Chapters
home-found = Best matches for "{ $words }"
home-total = { $solved } of { $count } solved, { $mastered } mastered
home-here = you are here
home-some-mastered = { $done } of { $count } mastered
home-some-solved = { $done } of { $count } solved
home-lessons = { $count ->
    [one] 1 lesson
   *[other] { $count } lessons
}
home-minutes = { $minutes } min
home-extra = extra
home-extras = { $count ->
    [one] 1 extra lesson
   *[other] { $count } extra lessons
}
home-extras-about = These go deeper into the topics of this chapter. The rest of the course does not rely on them.
home-practice-about = Incidents based on what you have learned, practice exams for the CKA, CKAD and KCNA, and an on-call shift.
home-mark-mastered = mastered: redone later, no help
home-mark-solved = solved
home-mark-begun = begun
home-mark-not-yet = not yet
home-review = Review
home-review-offer = Review: { $count ->
    [one] 1 card
   *[other] { $count } cards
}, about { $minutes } min
home-review-due = { $count } due, about { $minutes } min
home-review-start = Start the review
home-review-none = A few days after you solve a lesson, a small task on its topic appears here, so that you remember it.
home-review-later = There is nothing more to review today. The next cards are due { $days ->
    [one] tomorrow.
   *[other] in { $days } days.
}
home-review-nothing = There is nothing to review today.
home-days-ago = { $days ->
    [one] yesterday
   *[other] { $days } days ago
}
home-due-solved = lesson solved { $when }
home-due-helped = solved with help { $when }
home-due-mispredicted = a wrong prediction { $when }
home-due-exam = missed in an exam { $when }
home-due-passed = last done { $when }
home-due-failed = you missed it { $when }
track-first-steps = First steps
track-applications = Running applications
track-rollouts = Releases
track-datacenter = Data centre
track-operations = Operations
track-incidents = Incidents
track-scheduling = Scheduling
track-workloads = Workloads
track-lifecycle = Pod lifecycle
track-shutdown = Shutting down
track-network = Services and network
track-networking = Services and network
track-services = Services and network
track-storage = Storage
track-control-plane = Control plane
track-ha = High availability
track-policy = Quotas and policies
track-quota = Quotas and policies
track-sandbox = Sandbox
view-lesson = Lesson
view-hall = Hall
view-topology = Cluster
view-table = Objects
view-events = Events
view-trace = Messages
view-scheduler = Scheduler
view-etcd = etcd
view-quota = Quotas
view-load = Requests
time-running = running
time-paused = paused
time-past = past
time-future = branch
said-bookmark = Bookmarked this moment
said-rewound = Rewound: everything after this moment is undone. Press space to resume
said-undone = You are back before: { $command }
said-undone-action = You are back before your last action
said-undone-waiting = You are back at the start of this goal
said-nothing-to-undo = You have changed nothing yet, so there is nothing to undo
said-undo-teachers = The last change is the teacher's, so you cannot undo it.
said-undo-how-far = You made more changes after the mistake. Type undo last to undo only your last change, or undo all to return to before the mistake and keep your files.
said-no-setback = Nothing that the lesson needs is lost. To undo your last change, type undo
said-redone = You are back where you were before undo
said-nothing-to-redo = There is nothing to redo. It works after undo, until your next change
said-still = Time is paused. Press space to resume
said-no-class = You are not in a class
said-only-in-exam = Only available during an exam
said-no-hints-in-exam = There are no hints in an exam or on call
said-flagged = Task { $task } is flagged
said-unflagged = Task { $task } is no longer flagged
said-not-in-puzzle = Not available here, because it would reveal the answer
said-only-in-lab = Only available in the lab
said-no-task = There is no task here, so there is no hint. Type why to find out what is wrong
said-not-before-goal = This scenario leaves the fix to you, so this key works only after its last goal
said-solution-runs = The solution is already running
said-no-solution = This goal has no solution to show
said-hints-have-solution = A lesson gives hints instead. Type hint
said-no-goal = No goal is open, so there is no solution to show
said-no-related-lesson = There is no related lesson. Inject a failure first
said-no-fork = There is no fork. Press ? f to make one
said-needs-computer = Only available in podlab on your computer, not in a browser
said-no-own-failure = Nothing to repair. In a lesson, this repairs only what you broke with a number key or with break
said-one-tab = There is no other tab
said-one-pane = There is no guide pane to resize
said-at-present = You are viewing the present. Press ? [ to look back
said-one-terminal = There is no other terminal. Press f2 to open one
past-title = You are viewing the past
past-question = When should this action happen?
past-in-present = In the present
past-there = At this moment, and discard what came after
past-cancel = Cancel
said-rewind-where = First look back with ? and [, then press r to rewind to that moment
limit-reached = podlab reached its own limit: { $what }.
limit-paused = Time is paused. To undo your last action, press ?, {"{"} and r. To resume, press ? and space.
limit-paused-plain = Time is paused. Type `rewind { $seconds }s` to undo your last action, or `resume` to continue.
limit-pods = { $max } Pods. More are refused until you scale down or delete some
limit-events = { $max } Events. More are dropped
limit-objects = { $max } objects. More are refused until you delete some
limit-object-bytes = { $max } of data in objects. More is refused until you delete some
limit-file-bytes = { $max } of files and logs. Files cannot grow until you delete some
limit-memory-bytes = { $max } in processes. The largest container was killed
limit-processes = { $max } processes. Pods with many cannot start more
limit-causes = { $max } recorded causes. Later ones are not recorded
limit-paused-on-page = Time is paused. Drag the time bar back to undo your last action, or resume.
said-forked = Forked: your changes go to branch B, and A runs without them. tab switches
said-swapped = Switched to the other branch
said-dropped = The other branch was discarded
author-watching = Reloads on save (version { $version })
author-recording = Recording (version { $version }): solve it, then leave with ? q
author-goal = goal of step { $step }
author-more = { $count } more lines in a taller window
author-not-loaded = Not reloaded:
author-missing = missing
author-share = { $matching } of { $total }
said-goal = Goal reached: { $title }
said-mistake = That won't solve it; the lesson explains why
said-lost = This goal can no longer be reached; the lesson explains why
said-solved = Solved! The summary ends the lesson text
said-fault = Done:
said-serving = Your own kubectl can connect: press ? and !, or export KUBECONFIG={ $path }
shell-greeting = podlab: kubectl now talks to the simulated cluster. Type `exit` to go back.
said-written = Saved:
said-shell-ended = That shell has ended, and this is a new one. To leave the lesson, type home
said-copied = Copied. If your terminal refuses that, hold { $key } while you drag
said-not-copied = To copy in this terminal, hold { $key } while you drag
said-click-again = Click the command again, or press enter, to run it
said-complete-command = Complete the command, then press enter
said-log-in-first = This command is for the node. Run ssh { $node } first
said-pods-only = Select a Pod first
said-no-tab = All nine terminals are in use. Close one with exit
said-choose-first = Choose an object with the arrows first
said-busy = Working on the cluster: { $seconds }s
said-rewound-on-page = Everything after this moment is undone. Time is paused until you resume it.
said-still-on-page = Time is paused, so the cluster does not react. Resume it in the time bar.
said-rewind-where-on-page = First drag the time bar back to the moment you want to rewind to.
said-forked-on-page = Your changes now go to branch B, and branch A runs without them.
confirm-title = Are you sure?
confirm-quit = Quit podlab? Your solved lessons are saved.
confirm-quit-briefly = Quit podlab?
confirm-open-lab = This failure cannot happen here. Leave this session and open the lab?
confirm-leave = Leave now? This attempt is not saved, so you will start over next time.
confirm-first-leave = Leave now? Your work is saved, and you can continue from the home screen.
confirm-unsaved = Leave now? Unsaved edits and the other branch of a fork will be lost.
leaving-actions = Your actions are not saved.
leaving-actions-and-files = Your actions and files ({ $files }) are not saved.
leaving-files = Your files ({ $files }) are not saved.
leaving-save = Save and leave
leaving-discard = Leave without saving
leaving-repeat = Use `save` or `save FILE`, or repeat the command to continue without saving.
leaving-repeat-anyway = Repeat the command to continue anyway.
leaving-attempt = What you have done in this lesson so far will be lost.
leaving-edits = Unsaved edits and the other branch of a fork will be lost.
leaving-failed = Your latest work is not saved on this computer. { $error }
leaving-restart = Start over?
leaving-restart-save = Save and start over
leaving-restart-discard = Start over without saving
confirm-delete = Delete { $object }?
confirm-restart = Start over? What you have done in this lesson so far is lost.
filter-title = filter
table-all = all namespaces
table-empty = No { $kind } here. They appear as soon as they are created, for example with kubectl apply -f FILE.
filter-no-match = Nothing matches the filter. Press / and then esc to clear it.
filter-no-match-on-page = Nothing matches the filter.
text-describe = describe
text-yaml = yaml
text-logs = logs
text-previous = previous logs
text-gone = { $object } does not exist at this moment
text-no-log = The container has not printed anything yet
prompt-offered = (right arrow inserts it)
prompt-pod-starts = { $pod } is starting. Wait for it before the next command.
prompt-unaided = This step suggests no commands. Type them yourself, or type hint.
prompt-none-left = No more suggested commands. The rest of the task is up to you.
prompt-none-left-go-on = No more suggested commands. Press enter for the next step.
picture-control-plane = control plane
picture-controllers = controllers
picture-scheduler = scheduler
picture-balancer = load balancer
picture-your-kubectl = your kubectl
picture-of = { $some } of { $all }
picture-quorum = has quorum
picture-quorum-bare = quorum, none spare
picture-none-spare = none spare
picture-no-quorum = no quorum
picture-nobody-works = none is active
picture-idle = idle
picture-duty-serves = serves
picture-duty-out = no traffic
picture-duty-leader = leader
picture-duty-follower = follower
picture-duty-leaderless = no leader
picture-duty-lease = holds lease
picture-duty-standby = on standby
picture-duty-down = down
picture-duty-stale = stale lease
picture-duty-removed = removed
picture-ailment-etcd = no etcd
picture-ailment-expired = cert expired
picture-ailment-overloaded = overloaded
picture-ailment-slow = slow disk
picture-ailment-full = nearly full
picture-ailment-nospace = NOSPACE
picture-ailment-unnamed = in trouble
picture-lease = lease
picture-standby = standby
picture-nodes = nodes
picture-nodes-from = nodes from { $prefix }
picture-racks = from rack
picture-zone-named = zone { $name }
picture-zones = zones
picture-off = off
picture-cordoned = cordoned
picture-taint = taint
picture-cpu-requested = cpu requested
picture-memory-requested = memory requested
picture-requested = requested
picture-really-used = actual use
picture-empty = no Pods yet
picture-none-listed = no permission to list
picture-no-pods = no Pods
picture-goes-here = { $name } goes here
picture-namespace = namespace
picture-waits-for = waits for finalizer { $names }
picture-pods = { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}
picture-more = { $count } more
picture-more-well = { $count } more, healthy
picture-more-services = { $count } more Services
picture-client = client
picture-served = served
picture-lost = { $count }/s fail
picture-all-lost = all fail
picture-loss-status = HTTP error
picture-loss-name = no such name
picture-loss-refused = refused
picture-loss-reset = reset
picture-loss-timeout = no answer
picture-loss-denied = blocked
picture-loss-untrusted = untrusted
picture-loss-assumed = assumed call
picture-lookups = DNS lookups
picture-dns-name = name not found in DNS
picture-dns-silent = DNS does not answer
picture-dns-fails = DNS returns SERVFAIL
picture-dns-slow = DNS answers too late
picture-dropped = dropped by policy { $names }
picture-lookup-dropped = DNS lookup dropped by policy { $names }
picture-drops = drops { $names }
picture-not-enforced = not enforced
picture-lets-in = lets in
picture-lets-out = lets out to
picture-lets-none-in = allows none in
picture-lets-none-out = allows none out
picture-way-in = in:
picture-way-out = out:
picture-nobody = none
picture-anyone = anyone
picture-except = { $range } except { $except }
picture-all-pods = all Pods
picture-own-namespace = in this namespace
picture-any-namespace = in any namespace
picture-link-loopback = localhost only
picture-link-port-name = no such port
picture-missing = does not exist
picture-gap-picks = selects no Pod
picture-gap-ready = no ready Pod
picture-gap-endpoints = no endpoints
picture-gap-port = no port { $port }
picture-picks = selects
picture-matches = matches
picture-asks = asks
picture-answers = answers
picture-underway = no answer yet
picture-unresolved = no address found
picture-label = label
picture-port = port
picture-to = to
picture-listens = listens
picture-on = on
picture-no-ports = no port open
picture-headless = headless
picture-accepted = accepted by Gateway { $name }
picture-not-accepted = not accepted by Gateway { $name }
picture-direct = (calls the Service directly)
picture-stale-endpoints = { $count ->
    [one] 1 stale endpoint
   *[other] { $count } stale endpoints
}
picture-stale-count = { $count } stale
picture-controller = controller
picture-guess-first = guess first
picture-veiled = hidden
picture-ready-of = { $some } of { $all } ready
picture-done-of = { $some } of { $all } done
picture-autoscaler = autoscaler
picture-aim = , target { $target }%
picture-no-metrics = no metrics
picture-budget = { $healthy } healthy, needs { $needed }: { $count } spare
picture-budget-short = needs { $needed }, { $count } spare
picture-may-go = { $count } spare
picture-owned-by = of { $owner }
picture-new = new
picture-old = old
picture-set-pods = Pods
picture-wants = wants { $count }
picture-refused = { $count } rejected
picture-refused-by-api = by the API server: { $reason }
picture-denial-quota = exceeded quota
picture-denial-unstated = no request or limit
picture-denial-account = no such account
picture-denial-other = not admitted
picture-not-ready = not ready
picture-unready = unready
picture-unconfirmed = state unknown
picture-stale = unknown
picture-lacks-disk = missing disk
picture-lacks-config = lacks config
picture-no-config = no config
picture-awaits = awaits { $probe }
picture-awaits-probe = awaits probe
picture-probe = probe?
picture-in = in { $pod }
picture-oom = out of memory
picture-oom-at = OOM at limit { $limit }
picture-probe-fails = { $probe } fails
picture-preempted = preempted
picture-limit = limit
picture-exit = exit code { $code }
picture-restarts = { $count ->
    [one] 1 restart
   *[other] { $count } restarts
}
picture-request = request
picture-req = req
picture-left = { $amount } left
picture-misfit-room = no room
picture-misfit-taint = tainted
picture-misfit-labels = wrong label
picture-misfit-neighbours = affinity
picture-misfit-spread = too uneven
picture-misfit-port = port taken
picture-claims = { $count } PVCs
picture-disk = disk
picture-attached-here = attached here
picture-attached = attached
picture-folder = folder
picture-this-node = this node only
picture-has-storage = has storage
picture-unused = no Pod uses it
picture-disk-taken = volume taken
picture-reclaim = reclaim policy { $policy }
picture-other-zone = another zone
picture-disk-claim = no PVC
picture-disk-volume = no volume
picture-disk-released = volume Released
picture-disk-class = no such class
picture-disk-driver = no driver
picture-disk-none = no disk
picture-disk-full = full
picture-disk-reach = unreachable
picture-disk-held = held by { $node }
picture-next-pod = no room for
picture-over = over
picture-stops = stops
picture-killed = was killed
picture-grace-period = grace period { $count }s
picture-grace = grace { $count }s
picture-deleted = deleted
picture-signal-in = { $signal } in { $seconds }s
picture-signal-sent = { $signal } sent
picture-signal-ignored = { $signal } ignored
picture-signal-later = SIGTERM follows
picture-finish = time to finish its work and exit
picture-runs-on = it runs until it is killed
picture-who = who
picture-binding = is bound by
picture-role = permissions
picture-you = (you)
picture-no-binding = no binding
picture-in-namespace = in { $namespace }
picture-everywhere = everywhere
picture-cluster-wide = at cluster scope
picture-may-not = may not { $verb } { $resource }
picture-rights-view = reads most kinds
picture-rights-edit = edits most kinds
picture-rights-admin = edits and grants
picture-rights-all = may do anything
picture-rights-none = no rules
picture-read-name = { $what }.
picture-read-facts = { $what }: { $facts }.
picture-read-separator = { "; " }
picture-read-control-plane = Control plane
picture-read-well = everything is healthy
picture-read-node = Node { $what }
picture-read-nodes = Nodes from { $what }
picture-read-racks = Racks from { $what }
picture-read-zone = Zone { $what }
picture-read-rest = Other workloads ({ $count })
picture-read-client = Client { $what }
picture-read-calls = calls { $what }
picture-read-calls-fail = its calls to { $what } fail
picture-read-rate = { $count } requests per second
picture-read-leads = routes to { $what }
picture-read-on = on { $what }
picture-read-has = has { $what }
picture-read-lacks = lacks { $what }
picture-read-refuses = refused by { $node } ({ $reason })
picture-read-attached = attached to { $what }
picture-read-folder = a folder on { $what }
picture-read-gives = grants { $what }
picture-all-well = healthy
news-forbidden = Forbidden: { $name } { $refusal }.
news-replaced = { $name } is ready, so { $other } can stop.
news-stopping = { $name } was deleted, and is stopping.
news-preempted = { $name } is preempted by a higher-priority Pod.
news-starting = { $name } is on { $other }, and not ready yet.
news-ready = { $name } is ready on { $other }.
news-request-through = Your request went through { $via } to { $name }:
news-request-to = Your request to { $name }:
news-selected = { $count ->
    [0] The selector { $selector } matches no Pod.
    [one] The selector { $selector } matches one Pod.
   *[other] The selector { $selector } matches { $count } Pods.
}
news-completed = { $name } has completed.
topology-latest = Latest events
topology-quiet = Events appear here as things change
topology-off = powered off
change-new = new
change-moved = moved
change-from = from { $node }
change-restarted = restarted
change-died = died
change-stopping = stopping
change-gone = gone
time-speed = Speed
topology-cut-off = cut off
topology-no-node = not registered
lesson-step = Step
lesson-hint = Hint
lesson-predict = PREDICT
lesson-right = Correct.
lesson-wrong = Not quite.
lesson-choose-first = Type the number of your guess, then press enter
lesson-mistake = That won't solve it
hint-now = Right now: { $state }
hint-outdated = { $title } (given at { $at })
obstacle-surge = The rollout is stuck
obstacle-surge-nodes = A rolling update starts an extra `{ $name }` Pod (the surge Pod) before it stops an old one. No node has room for that Pod while the old Pods keep their requests.
obstacle-surge-quota = A rolling update creates an extra `{ $name }` Pod (the surge Pod) before it stops an old one. The quota rejects that Pod, because the old Pods still count.
obstacle-surge-remedy = Make room for it, or let the rollout stop an old Pod first:
lesson-too-late = This goal had a time limit of { $limit }, which ran out at { $at }.
lesson-interrupted = A condition had to stay true the whole time, but it failed at { $at }.
lesson-way-back = Type undo to try again from before that.
goal-then = At that moment: { $reason }
goal-broken = Failed at { $at }: { $reason }
goal-not-yet = Not yet: { $reason }
goal-checking-again = Checking your latest change. This can take up to 30 seconds.
goal-script-error = The check failed with { $error }
goal-conditions = The goal has { $total } conditions, and { $holding ->
    [0] none is met
    [1] 1 is met
   *[other] { $holding } are met
}.
goal-hold = Met so far. Checking that it lasts: { $left } left.
goal-hold-cut-short = It worked, but had not yet lasted long enough.
lesson-do-answer = Type the number of your guess, then press enter.
lesson-event-starts = The failure is about to start.
lesson-do-read = Press enter to continue.
lesson-do-reached = Goal reached. Press enter to continue.
lesson-do-reached-read-on = Goal reached. Press enter to read the rest.
lesson-do-read-on = Press enter to read on. A question follows.
lesson-do-read-rest = Press enter to read the rest of the summary.
lesson-do-goal = Type commands in the shell below. If you are stuck, type hint.
lesson-do-watch = Watch what happens. To speed up time, press ? +.
lesson-do-goal-by-key = Type commands in the shell below. If you are stuck, press ? h.
lesson-do-play = Type commands in the shell below.
lesson-do-try = Run the commands to see the answer, or press enter to skip them.
lesson-do-hold = Met so far. Checking that it lasts: { $seconds }s of { $hold }s
lesson-do-lease = Waiting for the old leader's lease to expire: up to { $seconds }s
lesson-do-show-story = Press esc to show the lesson.
lesson-do-esc = Press esc to go back.
lesson-do-shell = Press esc to return to the shell.
lesson-do-leave-program = When you are done, exit the program to continue.
lesson-do-leave-past = Press enter to return to the present.
lesson-do-undo = Type undo to go back to before it went wrong.
lesson-do-deleted = You deleted { $name }. To get it back, type undo or create it again.
lesson-do-deleted-several = You deleted { $name } and more. To restore it all, type undo all.
lesson-do-skip = Time left to wait: { $left }. Press enter to skip ahead.
lesson-do-home = Press enter for the lesson list.
lesson-do-next = Press enter for the next lesson.
lesson-next = Next: { $title } ({ $minutes } min)
lesson-deeds = What you did last
summary-before = Before
summary-after = After
summary-absent = none
summary-fixed = fixed
summary-ready = { $ready }/{ $wanted } ready
summary-endpoints = { $count ->
    [0] no endpoints
    [one] 1 endpoint
   *[other] { $count } endpoints
}
summary-exit = exit code { $code } after { $seconds }s
summary-requests = requests
summary-requests-failed = { $failed } of { $sent } failed
summary-requests-fine = none failed in the last { $seconds }s
summary-read-more = Read more
summary-back = Back to the summary
summary-dashboard = Open this cluster in the dashboard
lesson-do-next-or-choose = Press enter for the next lesson, or type a number first.
lesson-no-hints = No more hints for this step. To undo a change, type undo
lesson-solved = Solved in { $time } with { $hints ->
    [one] { $hints } hint
   *[other] { $hints } hints
}
review-passed = Passed. This card comes back in { $days } days.
review-mastered = Mastered. This task comes back in { $days } days.
review-failed = To help you remember, this card comes back { $days ->
    [one] tomorrow.
   *[other] in { $days } days.
}
review-not-skipped = You needed help, so the lesson is worth playing.
review-over = Today's review is done: you passed { $passed } of { $count }.
review-card = Card { $number } of { $count }
lesson-noted = Your guess is noted. Do the task to see the answer.
lesson-do-answer-on-page = Choose an answer in the lesson.
lesson-do-reached-on-page = Goal reached.
lesson-do-goal-on-page = Type commands in the shell below. If you are stuck, take a hint.
lesson-do-watch-on-page = Watch what happens.
lesson-do-skip-on-page = You have done your part. Time left to wait: { $left }.
sheet-label = PRESS A KEY
sheet-rule = Time keys and arrows keep this open; esc closes it.
story-more = enter shows more
story-more-after-answer = more after you answer
story-more-beside = shift-down shows more
task-task = TASK
task-exam = EXAM
task-guess = GUESS
task-read = READ
task-done = DONE
task-lost = LOST
task-free = FREE
task-paged = PAGE
task-sandbox = There is nothing to solve. Break what you like.
task-reading = Read this step, and look at the cluster view.
task-setting-up = This step is being set up. Watch the cluster.
task-question = Answer the question
task-quiet = The pager is quiet.
events-time = TIME
events-reason = REASON
events-object = OBJECT
events-count = COUNT
events-from = FROM
events-message = MESSAGE
events-none = No events yet. Create or delete a Pod, and each step is reported here.
trace-none = Run a command that changes something, or inject a fault. This view then shows the resulting messages between components.
trace-nothing = nothing has been stored yet
trace-of-scenario = The scenario: { $what }
trace-you = you
trace-scenario = scenario
trace-fault = fault
trace-api = API server
trace-api-short = API
trace-etcd = and etcd
trace-controllers = controllers
trace-controllers-short = ctrl
trace-scheduler = scheduler
trace-scheduler-short = sched
trace-nodes = { $count } nodes
trace-writes = writes
trace-is-told = is told
trace-stored = stored in etcd
trace-below = { $count } more
trace-routine = { $count ->
    [one] 1 status report or event
   *[other] { $count } status reports and events
    }
trace-watches = Through its watch, { $who } learns of the change to { $what }.
trace-and-more = { $first } (and { $more } more like it, until { $until })
trace-create = create { $what }
trace-change = change { $what }
trace-report = { $kind } status
trace-delete = delete { $what }
trace-evict = evict { $what }
trace-remove = { $what } is gone
trace-scale = scale { $kind }
trace-wants = { $what } wants { $value }
trace-bind = bind it to { $value }
trace-bind-many = bind Pod to a node
trace-running = { $what } runs
trace-ready = { $what } is ready
trace-not-ready = { $what } is not ready
trace-ended = { $what } has ended
trace-join = add to Service
trace-leave = remove from Service
trace-refused = refused with { $value }
trace-unanswered = the API server was not reached
trace-told-created = new { $kind }
trace-told-changed = { $kind } changed
trace-told-deleted = { $kind } deleted
trace-told-unbound = a Pod has no node
trace-told-bound = a Pod for { $value }
trace-told-running = a Pod runs
trace-told-ready = a Pod is ready
trace-told-not-ready = a Pod is not ready
trace-work-bind = chooses a node
trace-work-find-no-node-for = finds no node
trace-work-scale = decides to scale
trace-work-replicate = counts the Pods
trace-work-publish = lists the endpoints
trace-work-collect = collects garbage
trace-work-give-up = gives up on { $what }
trace-work-taint = taints { $what }
trace-work-evict = evicts { $what }
trace-work-stop = stops
trace-work-became-leader = becomes the leader
trace-work-sync-pod = syncs the Pod
trace-work-mount-volume = mounts a volume
trace-work-mount-failed = cannot mount a volume
trace-work-run-sandbox = creates the sandbox
trace-work-sandbox-failed = cannot create the sandbox
trace-work-pull-image = pulls the image
trace-work-pull-failed = cannot pull the image
trace-work-start-container = starts the container
trace-work-readiness-changed = readiness changes
trace-work-probe-failed = a probe fails
trace-work-stop-container = stops the container
trace-work-run-preStop = runs preStop
trace-work-preStop-ended = preStop ends
trace-work-send-signal = sends a signal
trace-work-container-exited = the container exits
trace-work-remove-from-API = removes the Pod
scheduler-none = Create a Pod to see how its node is chosen.
scheduler-assigned = assigned to
scheduler-counts = attempt { $number }: { $nodes } nodes, { $examined } checked, { $feasible } feasible
scheduler-filters = Filters
scheduler-scores = Scores
scheduler-total = TOTAL
scheduler-not-asked = not checked
scheduler-passed = passed all filters
etcd-quorum = quorum: { $up } of { $all } members connected, { $quorum } needed
etcd-no-quorum = no quorum: { $up } of { $all } members connected, { $quorum } needed; writes fail
etcd-member = MEMBER
etcd-role = ROLE
etcd-term = TERM
etcd-log = LOG
etcd-commit = COMMIT
etcd-applied = APPLIED
etcd-revision = REVISION
etcd-db = DB SIZE
etcd-entry-empty = (new term)
etcd-entry-members = (membership)
etcd-up = up
etcd-down = down
etcd-not-member = not a member
why-control-plane = Problems in the control plane
problem-more = and { $count } more
problem-separate = etcd on { $node } belongs to a different etcd cluster and has different data
problem-unstarted = etcd member { $id } was added for { $address } but has never started
problem-no-space = NOSPACE alarm: etcd rejects writes until the alarm is disarmed (quota { $quota }, in use { $used })
problem-slow-disk = etcd on { $node } needs { $time } for each disk write, and sends no heartbeats while it waits
problem-missing-key = { $component } on { $node } lacks the encryption key of { $object } (unreadable objects: { $all })
problem-cannot-start = { $component } on { $node } cannot start: { $error }
problem-expired = { $component } on { $node }: certificate expired or missing
problem-not-reloaded = { $component } on { $node } keeps using its expired certificate until it restarts
problem-kubeconfig = your ~/.kube/config: certificate expired or missing
problem-too-new = unsupported skew: { $component } { $version } on { $node } is too new for API server { $server }
problem-too-old = unsupported skew: { $component } { $version } on { $node } is too old for API server { $server }
etcd-servers = API servers
etcd-balanced = receiving traffic
etcd-not-balanced = out of the load balancer
etcd-leases = Leases: holder, time since renewal
etcd-tail = Log
view-users = Users
view-story = Story
view-flows = API flows
key-become = become this user
users-badge = as { $user } (U)
users-you = you
users-certificate = client certificate
users-token = bearer token
users-password = password
users-impersonation = impersonation
users-no-credentials = no credentials
users-rejected = The API server rejects these credentials:
users-chain = In namespace { $namespace }, asking { $modes }:
users-superuser = system:masters skips every authorizer
users-not-asked = the webhook has not been asked yet
users-up-to-webhook = no, unless the webhook allows it
users-forbidden = forbidden
users-not-allowed = no authorizer allows it
flows-level = PRIORITY LEVEL
flows-seats = SEATS
flows-waiting = WAITING
flows-user = USER
flows-seat-time = SEAT TIME
flows-last-list = LAST LIST
flows-off = Requests are not limited. Create a FlowSchema to turn flow control on.
flows-down = This server is not running.
quota-none = No namespace has a ResourceQuota. Create one to see its usage here: kubectl create quota demo --hard=pods=5
load-now = now
load-ok = ok
load-answered = answered
load-lost = failed
load-axis-failed = fail
load-in-all = failed in total
load-cost = { $count } failed
load-pods = Pods
load-takeover = a new Pod takes over
load-nothing-lost = No requests failed.
load-losses = Failed:
load-refused = { $count } refused
load-reset = { $count } reset
load-timed-out = { $count } timed out
load-denied = { $count } denied by a NetworkPolicy
load-wrong = { $count } with a wrong answer
load-no-name = { $count } with no such name
load-untrusted = { $count } with an untrusted certificate
load-open = { $count } in flight
load-held = { $count } throttled
load-retried = { $count } retried
load-none = This view charts successful and failed requests when a scenario has clients that send traffic. This one has none; the sandbox does.
why-if = What would get it scheduled
why-chain = What led to this, newest first
why-no-chain = Nothing has been recorded about it
why-origin-cluster = A timer started all this.
why-origin-learner = A command typed at the prompt started all this.
why-origin-fault = A deliberately injected fault started all this.
why-origin-scenario = The scenario's setup started all this.
why-origin-timeline = The scenario's timeline started all this.
why-healthy = healthy
why-command = your last command
why-about = { $name }: { $text }
why-source = Where it comes from
why-root-field = { $object } has { $path }: { $value }
why-root-secret = The value of { $path } in { $object }
why-root-absent = { $object } has no { $path }
why-root-deletion = The deletion of { $object }
why-root-file = The file { $path } on { $machine }
why-root-fault = The injected fault { $fault }
why-root-action = The root cause: { $what }
why-at = This was at { $at }.
why-ask-again = In this task, asking why counts as a hint. Ask again to see the answer.
why-after-question = Answer the question first. Then why tells you the cause.
why-only-unmet = podlab has nothing to add, but the task is not done: { $reason }
why-see-story = The lesson says what is wrong.
why-nothing-in-step = podlab finds no error to explain in this step. To ask about an object, type why KIND/NAME.
why-change-file = Change { $file } like this, and then run the command below:
why-after-harm = running now, but failed earlier
why-harm-lost = Since { $at }, { $lost } of { $sent } requests failed.
why-harm-killed = A container did not stop when signalled, and was killed after { $took }.
why-harm-failed-stop = A Pod did not shut down as its manifest specifies.
why-harm = What happened
why-costs-hint = { $title } (costs a hint)
why-label = WHY
why-by-scenario = It has been like this since the scenario began.
why-by-timeline = The scenario's timeline did that at { $at }: { $what }
why-by-learner = You did that at { $at }: { $what }
why-by-learner-then = You did that at { $at }.
why-by-fault = Caused at { $at } by an { $what }
why-by-cluster = { $what } did that at { $at }.
why-remedies = How to fix it
why-trying = Trying that in a copy of the cluster...
why-tried-cured = Tried in a copy of the cluster: { $kind ->
    [request] the requests succeed
    [command] the command is accepted
   *[other] the problem is gone
} after { $after }.
why-tried-waiting = Tried in a copy of the cluster: the problem is gone at { $at }.
why-tried-not-cured = Tried in a copy of the cluster: that is not enough. After { $after }: { $cause }
why-tried-failed = Tried in a copy of the cluster, where it failed: { $message }
why-tried-too-large = Not tried: the cluster is too large to simulate a copy of it for long enough.
why-state = What Kubernetes says
why-refused = The rule that rejected it, and its current state
why-signals = Signals and their effects
help-keys = On this screen
help-chosen = Selected object
help-time = Time
help-act = Act
help-views = Views
help-more = More
sign-ready = ready
sign-starting = starting
sign-waiting = waiting
sign-terminating = terminating
sign-done = completed
sign-broken = broken
sign-missing = missing
sign-unknown = unknown
help-concepts =
    - **Undo.** Press `? u`, or type `undo`, to revert your last change. Repeat it to go further, or type `redo`. `? :restart` starts the lesson over.
    - **Time.** The cluster is simulated, so you control its clock. After `?`, `space` pauses, `.` steps to the next event, `[` looks back without changing anything, `r` rewinds to the moment you are looking at, and `f` forks the cluster so that you can compare two outcomes.
    - **It behaves like Kubernetes.** Objects, messages and timings follow the real thing, and the prompt takes the kubectl commands you would use at work.
    - **Why.** Every change records its cause. Select an object with `?` and the arrows, and press `w` to follow that chain. For a pending Pod, it also says what would get it scheduled.
help-shell = In the shell
prompt-empty = This is bash, with kubectl (or k), helm, jq, nano and vim. Tab completes.
prompt-running = running; ctrl-c interrupts
prompt-endless = running until ctrl-c; your next command gets another tab
prompt-grace = waiting up to { $seconds }s for the Pod to stop; ctrl-c stops waiting
prompt-queued = (next command queued)
prompt-hidden = (empty columns hidden: { $columns })
prompt-matches = { $count ->
    [0] The last output does not contain this text.
    [1] One line of the last output contains this text.
   *[other] This is match { $place } of { $count }; down shows the next one, and up the one before.
}
prompt-matches-so-far = Lines of the last output that contain this text: { $count }
prompt-more-above = { $count } more lines above; pgup shows them
prompt-more-below = { $count } more lines below; pgdn shows them
compare-title = Two branches
compare-count = { $count ->
    [one] { $count } difference
   *[other] { $count } differences
}
compare-absent = absent
compare-sides = (left A, right B)
fault-title = Break something
fault-type = type to filter
fault-which = which one?
fault-targets = one of { $count }
fault-then-target = Press enter, then pick a target.
fault-choose = Choose one with down and up, or type its name. Then press enter.
fault-hits = Affects:
fault-undo = To undo: ? x, then "{ $repair }"
fault-undo-rewind = To revert it, type undo
effect-node-down = Everything on this machine stops at once. Its disk is kept.
effect-node-shutdown = The Pods are terminated, then the machine powers off.
effect-partition = The machine keeps running, but the others cannot reach it.
effect-pods = You lose { $pods }.
effect-no-pods = No Pods are running on it.
effect-quorum-kept = The rest of the control plane keeps its quorum and takes over.
effect-quorum-lost = You lose the control plane: kubectl stops working, and no Pod is scheduled or replaced.
effect-stop-etcd = Unless a majority of etcd members is still up, nothing in the cluster can be changed. Running Pods keep running.
effect-stop-kube-apiserver = Unless another API server is up, kubectl stops working. Running Pods keep running.
effect-stop-kube-scheduler = Unless another scheduler takes over, new Pods stay Pending.
effect-stop-kube-controller-manager = Unless another one takes over, lost Pods are not replaced, and scaling and rollouts stop.
effect-stop-kubelet = The node becomes NotReady. Its containers keep running, but none is started or restarted.
effect-stop-kube-proxy = The node keeps its old Service rules and misses every change.
effect-cordon = No new Pods are scheduled here. Running Pods stay.
effect-fill-disk = The kubelet reports DiskPressure and evicts Pods.
effect-fill-inodes = The disk runs out of inodes, and the kubelet evicts Pods.
effect-slow-disk = Every write to this etcd member is slow.
effect-stalling-disk = This etcd member stalls on every write and misses heartbeats.
effect-lose-etcd-data = This member's copy of the cluster's data is deleted. Only another member or a snapshot can bring it back.
effect-fill-etcd = etcd reaches its quota and rejects writes. Reads still work.
effect-age-certificates = The control plane's certificates expire, and kubectl stops working until they are renewed.
effect-slow-network = Requests to and from this node take longer.
effect-lossy-network = Some requests to and from this node are delayed or time out.
effect-small-packets = Large packets are dropped, so only small requests get through.
effect-lose-plugin = New Pods on this node get no network and cannot start.
effect-break-plugin = Network setup fails for new Pods on this node.
effect-kill = The container loses its memory and any files outside volumes. The restart policy decides whether it starts again.
effect-delete-pod = The Pod and its emptyDir volumes are lost. It is replaced only if a controller owns it.
effect-registry-down = Image pulls fail. Running containers are not affected.
effect-registry-silent = Image pulls hang until they time out.
effect-registry-slow = Image pulls take twenty times as long.
effect-registry-limit = Image pulls are refused with "too many requests".
effect-registry-private = Image pulls fail for Pods without a pull secret.
fault-heal = heal the network
fault-node-down = power off
fault-node-shutdown = shut down gracefully
fault-equipment-down = break equipment
fault-equipment-up = repair equipment
fault-lossy-switch = drop half the packets
fault-break-board = break the mainboard
fault-break-disk = break the disk
fault-node-up = power on
fault-partition = cut off from the rest
fault-cordon = cordon
fault-uncordon = uncordon
fault-fill-disk = fill the disk
fault-fill-inodes = fill with tiny files
fault-free-disk = free the disk
fault-slow-disk = slow disk (500ms/write)
fault-quick-disk = restore disk speed
fault-stalling-disk = stalling disk (3s/write)
fault-lose-etcd-data = lose etcd data
fault-fill-etcd = fill etcd
fault-age-certificates = age certificates
fault-slow-network = slow network (150ms)
fault-lossy-network = lossy network (30%)
fault-small-packets = small packets only (1400 bytes)
fault-lose-plugin = remove network plugin
fault-break-plugin = break network plugin
fault-mend-plugin = repair network plugin
fault-stop = stop component
fault-start = start component
fault-kill = kill container
fault-delete-pod = delete Pod
fault-registry-down = image registries down
fault-registry-silent = image registries time out
fault-registry-slow = image registries slow
fault-registry-limit = image registries: rate limit
fault-registry-private = image registries need a login
fault-registry-up = image registries up
fault-then-target-on-page = Next, choose a target.
fault-choose-on-page = Choose one to see what it affects.
key-paths = paths
key-start-over = start over
key-new-sandbox = new sandbox
key-hand-in = hand in
key-sandbox = sandbox
key-language = language
key-quit = quit
key-help = help
key-interrupt = interrupt
key-continue = continue
key-hint = hint
key-solution = show the solution
key-open = open
key-describe = describe
key-yaml = yaml
key-logs = logs
key-previous = previous logs
key-edit = edit
key-delete = delete
key-shell = exec
key-tree = owners
key-decision = scheduling
key-search = search
key-all-namespaces = all / one namespace
key-namespace = namespace
key-sort = sort by column
key-sort-reverse = reverse order
key-wide = wide
key-unfold = unfold
key-cycle = next
key-next-layer = next layer
key-find-next = next match
key-follow = follow
key-wrap = wrap lines
key-choose = choose
key-yes = yes
key-no = no
key-swap = switch branch
key-drop = discard other branch
key-back = back
key-up = up
key-down = down
key-left = left
key-right = right
key-page-up = page up
key-page-down = page down
key-top = first
key-bottom = last
key-prompt = shell
key-own-shell = real shell
key-take-command = use suggestion
key-go-back = go back
key-back-to-story = back to lesson
key-read-on = read on
key-skip-to-task = skip to the task
key-review = review
key-next-tab-view = next view
key-next-task = next task
key-all = all keys
key-serve = real kubectl
key-command = other views
key-menu = menu
key-speed = faster, slower
key-scrub = look back/ahead
key-events = prev/next event
key-scale-up = scale up
key-scale-down = scale down
key-faster-waits = faster waits
key-edit-scenario = edit the scenario
key-restore = restore your edits
key-related-lesson = related lesson
menu-commands = Commands
key-why = why
key-fault = break
key-leave = leave
key-pause = pause
key-step-event = next change
key-step-second = one second
key-faster = faster
key-slower = slower
key-scrub-back = look back
key-scrub-forward = look forward
key-deed-back = before last action
key-deed-forward = next action
key-resume = resume
key-present = to the present
key-rewind = rewind here
key-undo = undo
key-skip = skip ahead
key-bookmark = bookmark
key-fork = fork
key-compare = compare branches
key-close = close
key-exit = leave this shell
key-new-tab = new tab
key-next-tab = next tab
key-whole-screen = large shell
key-enlarge = enlarge a pane
key-resize = resize
key-next-size = next layout
key-part-of-screen = small shell
key-scroll-task = scroll text

## The inside of a Pod
key-inside = inside
inside-title = Inside
inside-none = Processes and files appear here once this Pod is running on a node.
inside-nothing = none
inside-runs = running since { $since }
inside-ended = exited with code { $code } ({ $reason }) at { $at }
inside-made = created, not started yet
inside-restarts = restarts: { $count }
inside-uses = Resources
inside-cpu = CPU
inside-memory = memory
inside-disk = disk
inside-processes = Processes
inside-traps = handles
inside-signals = Signals
inside-ports = Listening on
inside-port = port { $port }, PID { $pid }
inside-files = Mounts and written files
inside-mount = mount
inside-log = Log, newest first

## How a Pod came to its end
key-ending = terminations
key-beside = compare
ending-title = Pod terminations
ending-none = No Pod has terminated yet. Delete one to see each step of its shutdown here.
ending-goes-on = in progress
ending-deleted = deleted by { $who }
ending-ends = terminating: { $why }
ending-slice = EndpointSlice of { $service }: no longer ready
ending-proxy = kube-proxy on { $node } stops sending it traffic for { $service }
ending-hook = preStop of { $container } starts
ending-hook-ended = preStop of { $container } finishes
ending-hook-failed = preStop of { $container } failed
ending-hook-cut = preStop of { $container }: the grace period is over
ending-process = PID { $pid } exits with code { $code }: { $command }
ending-exited = { $container } exits with code { $code } ({ $reason })
ending-lost = { $count ->
    [one] a request from { $client } fails
   *[other] { $count } requests from { $client } fail
 }
ending-lost-all = failed requests: { $count }
ending-removed = removed from the API
ending-lane-chosen = endpoint
ending-lane-hook = preStop
ending-lane-grace = grace
ending-lane-life = process
ending-lane-lost = failed

## What nodes and Pods use
view-usage = Usage
hall-health = Health
hall-load = Load
hall-heat = Heat
hall-versions = Versions
hall-loss = Packet loss
hall-servers = Servers:
hall-nodes = Nodes:
hall-failed = Failed:
hall-off = Switched off:
hall-repairs = Repairs: { $open } open, { $done } done. Spare boards: { $boards }, disks: { $disks }
hall-legend-health = { $down } down  { $unwell } NotReady or hot  { $cordoned } cordoned  3: how many
hall-legend-load = CPU requested by running containers, in percent (99: full)
hall-legend-heat = Air temperature in Celsius: servers slow down at 35 and shut down at 45
hall-open-first = Select a server or Pod first: enter opens a rack in Hall (2).
hall-no-pods = There are no Pods on this server.
hall-state-running = running
hall-state-throttled = throttled
hall-state-no-network = no network
hall-state-off = off
hall-state-rebooting = rebooting
hall-state-overheated = overheated
hall-state-no-power = no power
hall-state-broken = broken
usage-caption = Recent CPU and memory use; a full bar is a Pod's limit, or a full node

## Explanations
list-comma = {", "}
list-two = { $first } and { $second }
list-more = { $named } and { $count } more
why-waits = What it is waiting for
why-order = Which Pod is deleted first when scaling down, and why
why-room = Why these Pods were preempted
absent-component = No { $component } is active, so nothing acts on this.
absent-kubelet = The kubelet on { $node } is not running. This is the last status it reported.
absent-scheduler = There is no scheduler called { $name }, so this Pod is never scheduled.
standing-not-observed = The controller has not seen the latest change yet.
standing-complete = Nothing: it has reached the desired state.
standing-paused = It is paused. Nothing happens until it is resumed.
standing-refused = Pods cannot be created: { $text }
standing-given-up = Nothing: the controller has given up. { $text }
standing-old-pods = Old Pods must be gone first: { $pods }
standing-new-pods = New Pods must become available first. Updated: { $updated } of { $wanted }. Total: { $total } (at most { $most }). Available: { $available } (at least { $least } needed).
standing-timed-out = The progress deadline has passed. Kubernetes does not roll back automatically.
standing-pod = Pods are handled one at a time, and { $pod } is next: { $reason }
standing-deletion = The update strategy is OnDelete, so these Pods keep the old version until someone deletes them: { $pods }
standing-partition = Pods with an ordinal below { $number } keep the old version (partition).
standing-back-off = After { $failures } failures, it retries at { $at }.
standing-sleeps = The next run is at { $at }.
standing-moving = Nothing: it is making progress.
ground-no-node = it has no node yet
ground-not-running = it is not running yet
ground-not-ready = it is not ready
ground-deletion-cost = its pod-deletion-cost is lower
ground-same-node = its node has more replicas
ground-ready-later = it became ready later
ground-restarts = it was restarted more often
ground-younger = it is newer
ground-chance = they are about the same age, so the choice is arbitrary
room-made = { $victims } must be evicted from { $node } to make room for { $preemptor } ({ $priority })
room-rival = { $node } was not chosen (it would have required evicting { $victims }): { $measure }
measure-budgets = more disruption budgets would be violated
measure-highest-priority = the highest priority among those Pods is higher
measure-sum = the priorities of those Pods add up to more
measure-pods = more Pods would be evicted
measure-running-time = those Pods have been running for longer
measure-order = it is no better, and was checked later
if-no-gates = it would be considered if its scheduling gates were removed: { $gates }
if-smaller = it would fit { $nodes } if it requested { $amounts }
if-tolerating = it would fit { $nodes } if it tolerated { $taints }
if-uncordoned = it would fit { $nodes } if { $nodes } were uncordoned
if-labelled = it would fit { $nodes } if { $nodes } had the label { $labels }
if-no-selector = it would fit { $nodes } if it did not require certain node labels
if-skewed = it would fit { $nodes } if its maxSkew over { $key } were { $skew } or more
if-no-affinity = it would fit { $nodes } if it did not have to be near other Pods ({ $key })
if-no-anti-affinity = it would fit { $nodes } if it did not have to be away from other Pods ({ $key })
if-no-ports = it would fit { $nodes } if it did not need the host port { $ports }
if-deleted = it would fit { $nodes } after deleting { $pod }
if-more-important = it would fit { $nodes } if its priority were above { $priority }: { $victims } would be preempted
if-claims-bound = it would fit { $nodes } if its PVCs were bound; now: { $reason }

view-storage = Storage
key-next-link = next object
storage-none = There are no volumes or PVCs yet.
storage-pod = Pod
storage-claim = PVC
storage-volume = Volume
storage-disk = Disk
storage-node = Node
storage-unscheduled = The Pod has not been scheduled to a node yet.
storage-claim-missing = There is no PVC with this name in the Pod's namespace.
storage-claim-terminating = The PVC is being deleted. It remains as long as a Pod uses it.
storage-no-volume = No available volume matches the PVC, and no StorageClass will create one for it.
storage-class-missing = The StorageClass { $name } does not exist, and no available volume matches the PVC.
storage-awaits-consumer = This is normal: the StorageClass waits for a Pod, so that it can create the disk where that Pod runs.
storage-provisioning = Waiting for the driver { $name } to create the volume.
storage-resizing = The PVC requests more space. The driver expands the disk, then the node that mounts it expands the file system.
storage-released = Its PVC was deleted. No other PVC can bind to it while spec.claimRef still names the old one.
storage-removed = { $name } volumes stopped working in Kubernetes { $since }. { $successor }
storage-use-driver = Their successor is the CSI driver { $name }.
storage-use-init-container = Clone the repository into an emptyDir with an init container.
storage-use-other = Use nfs, or a PVC whose volume comes from a CSI driver.
storage-driver-missing = The CSI driver { $name } does not run in this cluster.
storage-disk-missing = There is no disk or export with this name.
storage-full = The disk is full. Writes fail with "No space left on device".
storage-unreachable = No node matches the node affinity of the volume.
storage-pinned = The volume can only be used from { $name }, and the Pod cannot be scheduled there.
storage-other-zone = The disk is in zone { $name }, but the Pod's node is not. A disk attaches only within its zone.
storage-held = The disk is still attached to { $name }. It can move only when no Pod there uses it.
storage-held-by-unhealthy = The disk is still attached to { $name }, which is not ready. It is detached 6 minutes after the old Pod is gone, or at once if the node has the out-of-service taint.
storage-attaching = Waiting for the driver to attach the disk to the node.
storage-mounting = The kubelet has not mounted the volume yet.

## Releases
view-releases = Releases
releases-none = This view shows which versions serve a Service. No Service has Pods yet; try kubectl expose deployment NAME --port=80.
releases-cluster-counts = the cluster tracks the revisions
releases-hand-counts = the cluster does not track the revisions
releases-lost = failed requests: { $lost }/{ $total }
key-from-story = from lesson

## The network
view-network = Network
view-services = Services
view-dns = DNS
view-route = Request path
key-route = trace a request
key-next-view = next network view
key-next-sender = next sender
key-target = destination
network-names = DNS
network-policies = policies
network-doors = ingress
network-well = healthy
network-proxy = kube-proxy
network-proxy-cost = { $mode }, { $rules } rules, sync { $sync }ms, lookup { $lookup }ms
network-loss = drops { $percent }%
network-small = carries only { $bytes } bytes
network-conntrack = conntrack dropped { $count }
network-no-plugin = no network plugin
network-no-policies = none; all traffic is allowed
network-cannot-hold = none; this network plugin could not enforce any
network-policies-held = { $count }, enforced by the network plugin
network-policies-ignored = { $count }, but this network plugin does not enforce them
network-no-doors = none; nothing is exposed outside the cluster
network-built-in-dns = answered by the cluster itself
services-selector = selector
services-ports = ports
services-no-selector = none; its endpoints are managed manually
services-nobody = No Pod here has the labels { $selector }.
services-nearest = The closest match is { $pod }: it has { $label }.
services-not-ready = not ready
services-listens = listens on { $port }
services-silent = nothing listens on { $port }
services-other-port = nothing listens on { $port }, only on { $open }
services-only-inside = listens on 127.0.0.1:{ $port }, for its own Pod only
services-unnamed = no container port is called { $port }
dns-servers = DNS servers
dns-built-in = This cluster has built-in DNS at 10.96.0.10. In a cluster with CoreDNS, its Pods appear here and you can break them.
dns-nobody = none: every lookup fails
dns-ready = ready
dns-unready = not ready
dns-down = down
dns-numbers = { $questions } queries, { $missing }% NXDOMAIN, { $failed }% SERVFAIL, { $cached }% cached
dns-wait = queries wait { $millis }ms
dns-last = Recent queries
dns-names = What Service names resolve to
route-outside = outside
route-question = query
route-request = request
route-bad-target = Enter a name or address and a port, such as web:80
view-alerts = Alerts
alerts-none = Alerts appear here when Prometheus is running. Use `addons: [prometheus]` in a lesson, or podlab serve --addon prometheus.
alerts-rules = Rules
alerts-no-rules = no rules, so no alert can fire
alerts-calls = Notifications
alerts-no-calls = none sent yet
alerts-rings = firing
alerts-waits = pending
alerts-quiet = inactive
alerts-blind = no data
alerts-unread = The latest files cannot be read, so the previous rules still apply: { $error }
alerts-series = { $count } series

## What happened, in plain sentences
did-how = { $told }: { $text }
did-kubelet = the kubelet on { $node }
did-by-kube-controller-manager = the controller manager
did-by-kube-scheduler = the scheduler
did-by-kube-apiserver = the API server
did-manifests = the manifests of this scenario are applied
did-it = it
did-its-container = its container { $container }
did-container = container { $container } of { $pod }
did-again = and { $count ->
    [one] once
   *[other] { $count } times
} before that
did-fault = injected fault: { $fault } { $what }
did-run = { $who } runs: { $text }
did-create = { $who } creates { $what }
did-update = { $who } changes { $what }
did-patch = { $who } changes { $what }
did-update-status = { $who } reports a new status for { $what }
did-patch-status = { $who } reports a new status for { $what }
did-delete = { $who } deletes { $what }
did-evict = { $who } evicts { $what }
did-finalize = { $who } finalizes { $what }
did-resize = { $who } resizes { $what }
did-add-ephemeral-containers = { $who } adds a debug container to { $what }
did-bind = { $who } binds { $what } to { $text }
did-find-no-node-for = { $who } finds no node for { $what }
did-replicate = { $who } counts the Pods of { $what }
did-scale = { $who } scales { $what }
did-publish = { $who } updates the endpoints for { $what }
did-collect = { $who } garbage-collects { $what }
did-empty = { $who } empties { $what }
did-give-up = { $who } gives up on { $what }
did-taint = { $who } taints { $what }
did-sync-pod = { $who } syncs { $what }
did-create-mirror = { $who } creates a mirror Pod for { $what }
did-run-sandbox = { $who } creates a sandbox for { $what }
did-sandbox-failed = { $who } cannot create a sandbox for { $what }
did-mount-volume = { $who } mounts a volume for { $what }
did-mount-failed = { $who } cannot mount a volume for { $what }
did-pull-image = { $who } pulls the image for { $what }
did-pull-failed = { $who } cannot pull the image for { $what }
did-start-container = { $who } starts { $what }
did-run-postStart = { $who } runs the postStart hook of { $what }
did-run-preStop = { $who } runs the preStop hook of { $what }
did-preStop-ended = the preStop hook of { $what } finishes
did-preStop-failed = the preStop hook of { $what } fails
did-preStop-cut-short = the preStop hook of { $what } is cut short
did-stop-container = { $who } stops { $what }
did-send-signal = { $who } signals { $what }
did-container-exited = { $who } sees a container exit in { $what }
did-end-pod = { $who } terminates { $what }
did-object-gone = { $who } finds { $what } gone from the API
did-remove-from-API = { $who } removes { $what } from the API
did-restart-all-containers = { $who } restarts all containers of { $what }
did-probe-failed = a probe of { $what } fails
did-readiness-changed = { $who } reports a change in readiness for { $what }
did-node-condition = { $who } reports a new condition for { $what }
did-shut-down = { $who } shuts { $what } down gracefully
did-exec = { $who } runs a command in { $what }
did-attach = { $who } attaches to { $what }
did-remove-image = { $who } removes an image from { $what }
did-resize-container = { $who } resizes { $what }
did-resize-granted = { $who } agrees to resize { $what }
did-resize-not-granted = { $who } cannot resize { $what }
did-attach-disk = { $who } attaches a disk to { $what }
did-detach-disk = { $who } detaches a disk from { $what }
did-disk-is-busy = a disk is still held by { $what }
did-provision = { $who } provisions a disk for { $what }
did-provisioning-failed = { $who } cannot provision a disk for { $what }
did-destroy-disk = { $who } destroys the disk of { $what }
did-stop = { $who } stops on { $what }
did-exit = { $who } exits
did-check = { $who } checks { $what }
did-install = { $who } sets up the network of { $what }
did-call = { $who } sends an alert: { $what }
did-became-leader = { $who } becomes the leader
did-election = { $who } has voted
remark-creating = it has { $a } and wants { $b }, so it creates { $c }
remark-deleting = it has { $a } and wants { $b }, so it deletes { $c }
remark-matching = { $a } Pods match the selector
remark-silent = no heartbeat for { $a }
remark-not-tolerated = it no longer tolerates a taint on its node
remark-namespace-deleted = the namespace is being deleted
remark-in-place = without a restart
remark-pod-gone = the kubelet stops whatever still runs
remark-grace = { $a } (grace { $b }s)
remark-grace-runs = the grace period is running
remark-hook-cut = it is still running after the grace period of { $a }s
remark-exit = exit code { $a } ({ $b })
remark-stopped = everything has stopped
remark-whole-cluster = the whole cluster
remark-scaled = { $a } from { $b } to { $c }
ending-again = and { $count } more like it, the last at { $at }
fate-signal = { $signal } { $sender } to PID { $pid } ({ $command }): { $fate }
fate-from-outside = from outside
fate-from-kernel = from the kernel
fate-from-process = from PID { $pid }
fate-handled = its handler runs
fate-waits = its trap waits for the foreground command to end: { $command }
fate-lost = ignored, because PID 1 ignores a signal that it has no handler for
fate-ignored = the process ignores this signal
fate-ends = the process exits
fate-no-effect = no effect
fate-not-told = ; not forwarded to its children: { $children }

plain-home = Type the name of a lesson to start it. `help` lists the commands.
plain-lesson = Type shell and kubectl commands, or `help`. When the lesson mentions a key such as w, type `keys w`.
plain-listed = { $title } ({ $minutes } min)
plain-listed-solved = { $title } (solved)
plain-right = Correct: { $answer }
plain-wrong = Not quite. The answer is: { $answer }
plain-answer = The answer is: { $answer }
plain-goal = Goal: { $title }
plain-next = Continue
page-image = [image: { $name }]
page-read-more = Read more, with an example
page-back-to-story = Back to lesson
page-close = Close
page-teachers-screen = The teacher's screen
page-reference = Reference
page-no-entry = No matching entries.
page-keys = Keyboard shortcuts
page-start-over = Start over
page-hint = Hint
page-edit = Edit
page-files = Files
page-why = Why?
page-all-lessons = All lessons
page-undo = Undo
page-redo = Redo
page-skip-ahead = Skip ahead
page-go-on = Next
page-back = Back
page-rewind = Rewind to here
page-present = Back to now
page-fork = Fork
page-branch-a = Branch A: compare
page-branch-b = Branch B: compare
page-swap = Switch to the other branch
page-drop = Discard the other branch
page-pause = Pause
page-resume = Resume
page-earlier-steps = Earlier steps
page-summary = summary
page-step = step { $number } of { $count }
page-goal-lost = This goal can no longer be reached
page-checking = The check is running.
page-run = Run { $command }
page-flag = Flag for later
page-unflag = Remove the flag
page-previous = Previous
page-next = Next
page-all-tasks = The whole exam
page-hand-in = Hand in
page-next-lesson = Next: { $title }
page-skip = Skip to the task
page-describe = Describe
page-logs = Logs
page-break = Break
page-more = More
page-yes = Yes
page-no = No
page-repair = Repair it
page-break-it = Break it
plain-missed = This goal can no longer be reached: { $title }. `undo` goes back to before that.
plain-skip = Time left to wait: { $left }. Type `next` to skip ahead.
plain-answer-first = Answer the question first: type the number of an option.
plain-goal-first = This step ends when its goal is reached. `hint` gives a hint.
plain-no-option = There is no such option right now.
plain-queued = The previous command is still running, and this one waits for it. `stop` interrupts it.
plain-time = The time is { $time }.
plain-time-paused = Time is paused at { $time }. Type `resume` to continue.
plain-why-unwell = These objects have a problem. Ask about one of them:
plain-why-which = Name an object that exists, as KIND/NAME.
plain-no-fault = No failure matches. `break` lists them all.
plain-help =
    - `get pods | grep web`: any shell or kubectl command; `stop` interrupts it, `eof` ends its input
    - `ls`, `cat FILE`, `vi FILE`: your files
    - `1`, `2`, `3`: answer a question
    - `next`, `hint`, `story`: the next step, a hint, the whole lesson again
    - `tasks`, `task 3`, `flag`: in an exam, list the tasks, show one, flag it
    - `picture`: the cluster view, as text
    - `docs WORD`: what a term means, with a manifest to copy
    - `why pod/NAME`: why an object is in its current state
    - `break`: inject or repair a failure
    - `undo`: undo your last change; `redo` reapplies it
    - `pause`, `resume`, `wait 30s`, `rewind 30s`: time; one wait is 10 minutes at most
    - `keys ? down w`: press keys of the full-screen app and print its screen
    - `restart`: start over
    - `language`, `home`, `quit`: switch language, list the lessons, exit

# The lab
lab-group-pods = Pods
lab-group-services = Services
lab-group-volumes = Volumes
lab-group-quotas = Quotas
lab-group-control-plane = Control plane
lab-group-nodes = Nodes
lab-group-network = Network
lab-needs = This failure requires { $need }.
lab-need-pod = a ready Pod
lab-need-workload = a Deployment or StatefulSet with rolling updates and a ready Pod
lab-need-deployment = a Deployment
lab-need-max-unavailable = a Deployment whose rollout may stop a Pod before the next is ready
lab-need-stateful = a StatefulSet, or a Pod with a PVC
lab-need-stateless = a Deployment without a PVC
lab-need-scalable = a Deployment that is not a database and has no PVC or autoscaler
lab-need-unspread = a workload whose Pods use fewer than three nodes, with more nodes available
lab-need-no-budget = a Pod that no disruption budget covers yet
lab-need-pre-stop = a container with a working preStop hook
lab-need-no-pre-stop = a container with no working preStop hook and 10s to spare in its grace period
lab-need-readiness-probe = a container with a readiness probe
lab-need-autoscaled = a Deployment without a PVC whose autoscaler allows three replicas
lab-need-short-grace = a container with no working preStop hook and a grace period too short for one
lab-need-slow-stop = a container that needs longer to stop than its grace period
lab-need-shell = an image that has a shell
lab-need-port = a container that listens on a port
lab-need-memory = a container that uses at least 12Mi of memory
lab-need-no-memory-setting = a container without a memory request or limit
lab-need-follower = a master that does not run etcd's leader
lab-need-secret = a container that reads a variable from a Secret
lab-need-limited-placeholder = a placeholder with a memory limit
lab-need-no-cpu-cap = a namespace without a CPU quota or maximum
lab-need-service = a Service that selects a ready Pod
lab-need-cluster-ip = a Service that has a cluster IP
lab-need-visitors = clients that send requests
lab-need-claim = a ready Pod that mounts a PVC
lab-need-storage-class = a default StorageClass
lab-need-quota = a ResourceQuota that fewer than 50 more Pods would fill
lab-need-policies = a network plugin that enforces NetworkPolicies
lab-need-no-policy = a Pod that no NetworkPolicy selects yet
lab-need-core-dns = CoreDNS as a Deployment
lab-need-metrics = metrics-server
lab-need-node = a powered-on worker node
lab-need-second-node = a second worker node
lab-need-database = a database Deployment or StatefulSet in the application's namespace
lab-need-health-paths = a program that serves /healthz and /healthz/db
lab-need-zones = nodes in at least two zones
lab-need-racks = nodes in at least two racks
lab-need-master = a powered-on master
lab-need-three-masters = three masters
lab-need-master-machines = masters that you can log in to
lab-now = Now
lab-preparing = Preparing the failure.
lab-refused = The failure could not be injected: { $error }
lab-lost = { $lost } of { $sent } requests failed.
lab-lost-own = Failed requests that it caused: { $lost }.
lab-lost-so-far = { $lost } of { $sent } requests have failed so far.
lab-lost-by-client = By URL: { $clients }.
lab-lost-of-client = `{ $name }` { $lost } of { $sent }
lab-lost-none = All { $sent } requests succeeded.
lab-lost-none-of-working = The clients that worked before sent { $sent } requests, and all succeeded.
lab-lost-in-setup = Failed requests during the rollout that set it up: { $lost }.
lab-lost-in-repair = Failed requests during the rollout that repaired it: { $lost }.
lab-stopped = The container took { $time } to stop.
lab-deleted-who = { $name } { $several ->
    [yes] were deleted. The slowest
    *[other] was deleted, and
    }
lab-deleted = { lab-deleted-who } exited with code { $code } after { $time }.
lab-deleted-killed = { lab-deleted-who } got SIGKILL after { $time } (exit code { $code }).
lab-replaced = Its replacement was ready { $time } after the deletion.
lab-unprobed = New Pods have no readiness probe.
lab-no-empty-dir = { $name } has no emptyDir. { $first }
lab-own-file-lost = The new Pod does not have that file.
lab-emptied-by-setup = { $name } lost its data when its Pod was replaced for this.
lab-masters-off = { $count } of { $all } masters lose power: { $names }.
lab-only-master-off = The only master loses power.
lab-uncalled = None of them needs { $name }.
lab-data-may-have-copies = Each affected Pod of { $name } lost its data. The replicas may copy it to each other, but podlab cannot check that.
lab-recovered = Recovery took { $time }.
lab-unharmed = No impact was measured.
lab-open = It had not recovered after { $time }.
lab-unreached = No request reaches { $name }, so failed requests were not measured.
lab-name-a-path = If it serves HTTP, use `--path /PATH` to specify a path that it serves.
lab-no-symptom = { $symptom ->
    [pending] No Pod stayed Pending.
    [refused] No Pod was refused.
    [crash] No container crashed.
    [eviction] No Pod was evicted.
    [outage] No simulated request failed, and no Service lost its endpoints.
    [slow] No request became slower.
    [volume-full] The volume did not fill up. A hostPath or local volume does not enforce the size of its PVC.
    [sigkill] No container had to be killed with SIGKILL.
    *[other] The expected symptom did not appear.
    }
lab-cure = To repair it:
lab-lesson = Lesson: podlab play { $name }
lab-experiment = Related scenario: podlab run { $name }
lab-seconds = { $seconds }s
lab-minutes = { $seconds ->
    [0] { $minutes }m
    *[other] { $minutes }m{ $seconds }s
    }
lab-same-with = Comparison of fixes
lab-fixes-for = Fixes for { $name }
lab-unchanged = baseline
lab-no-edit = nothing changed
lab-no-further-change = no further change
lab-range = { $least } to { $most }
lab-by-requests = failed requests
lab-by-recovery = time to recover
lab-by-outage = time without a Pod
lab-by-stopping = time to stop
lab-by-api = time without writes
lab-by-data = the data
lab-by-check = the last command
lab-by-lasting = still broken
lab-flag-some = at times
lab-data-lost = lost
lab-data-kept = kept
lab-check-fails = fails
lab-check-works = works
lab-note-stuck = still needs a repair
lab-note-lost = failed requests: { $lost }
lab-note-trying = being tried in a copy
lab-empty-node = No application Pods run on { $node }.
lab-own-value = The bar shows the suggested value. The next run measures yours.
lab-note-other-instants = Each row repeats the failure at different times, so counts vary.
lab-note-cached = In these rows every node already has the image, unlike in the run above.
lab-note-neighbours = The failure also takes down { $others }. The fixes are not aimed at them.
lab-note-impossible = does not work here: { $error }
lab-end-harmless = No impact was measured, so there is nothing to compare.
lab-end-best = Best result: { $titles }.
lab-end-no-winner = No row is best in every column.
lab-end-blocked = The Pod of { $name } stays Terminating until its node is back or out of service.
lab-title-untrue = { $title } (did not happen)
lab-end-cannot-tell = For the same reason, podlab compares no fixes.
lab-end-demonstration = podlab recommends no fix for what it added itself.
lab-end-nothing-helps = No fix clearly improves "{ $measure }".
lab-end-nothing-offered = podlab has no fix to compare for this target.
lab-all-workload = workload
lab-all-rollout = a rollout
lab-all-sigterm = a deleted Pod
lab-all-drain = a drain
lab-all-node-down = a dead node
lab-all-survives = survives
path-no-such-call = podlab assumes no call from { $name } to { $service }. `show path` lists the calls.
own-notice = podlab { $clauses }.
own-calls = { $count ->
        [one] assumes 1 call
       *[other] assumes { $count } calls
    }
own-placeholders = { $count ->
        [one] runs 1 image as a placeholder
       *[other] runs { $count } images as placeholders
    }
own-skipped = left out { $names }
own-added = added { $names }
file-fix-in-lab = Changed { $file } in the lab's home folder, and applied it.
file-fix-written = Changed { $file }.
file-fix-changed = { $file } has changed since podlab read it, so it was left as it is.
file-fix-built = This object comes from { $source }, so make this change there:
file-fix-only-own = This works only for your own manifests: podlab lab PATH.
file-fix-none = podlab has no tested change to your files. To get one, inject a failure first.
file-fix-decline = cancel
file-fix-accept = change the file
file-fix-show = show the fix
file-fix-offer = fix { $place }
file-fix-title = Fix, tested in a copy
key-fix-file = fix my file
path-now-on = { $name } calls { $service } again.
path-now-off = { $name } no longer calls { $service }.
path-confirm = Switching a call starts the lab again, and its history is lost. Continue?
path-switch-on = Enter switches this call on, and starts the lab again.
path-switch-off = Enter switches this call off, and starts the lab again.
path-written = set in the scenario
path-off = switched off ({ $setting })
path-assumed-fails = assumed from { $setting }, and fails
path-assumed = assumed from { $setting }
path-not-reached = not reached
path-stops = requests stop here
path-ready = ready Pods: { $count }
path-endpoints = ready endpoints: { $count }
path-matches = the path matches
path-none = This page shows only the clients that podlab adds to your own manifests. To follow another request, open :route.
key-switch-call = switch a call, or ask why
inspector-path = path
view-path = Request path
survival-with-fix = Best fix: { $fix }.
survival-with-cause = Cause: { $cause }.
survival-row = { $workload }, { $failure }: { $result }.
survival-repair-first = Repair the present failure first.
survival-nothing = There is no Deployment, StatefulSet or DaemonSet to test.
survival-score = { $harmful } of { $all } failures had an impact. Each was tested in a copy of the cluster.
survival-fixes = Testing fixes: { $count } to go
survival-progress = Testing in copies of the cluster: { $done } of { $all }
survival-no-fix = none helps
survival-fix = Best fix
survival-cause = Cause
survival-down = Down
survival-failed = Failed
survival-failure = Failure
survival-workload = Workload
key-survive = test all workloads
view-survival = Does it survive?
weakness-exit = exits on SIGTERM at once
weakness-no-probe = no readiness probe
weakness-dead-endpoint = dead Pod stays listed
weakness-one-node = all Pods on one node
weakness-one-replica = one replica
weakness-signal = ignores SIGTERM
weakness-hook = preStop hook fails
weakness-no-node = no other node fits
weakness-terminating = Pod stays Terminating
weakness-budget = a PDB blocks it
weakness-data = data is in the Pod
lab-all-if-assumed = only callers fail
lab-all-stays-ready = stays ready
lab-all-lost = { $lost } failed
lab-all-down = { $time } down
lab-all-killed = SIGKILL
lab-all-blocked = blocked
lab-all-lasts = stays broken
lab-all-stuck = is stuck
lab-all-untried = not tried
lab-all-legend = "Failed" counts requests, and "down" is the time without a ready Pod. "Is stuck" means that a repair is needed, and "stays broken" that no Pod is ready either. "Survives" was checked at three injection times. A cluster without clients gets { $rate } requests per second. A workload is measured at its own Service if they do not reach it, or if its node fails or is drained.
lab-all-unmeasured = Failed requests are not measured for a workload that no request reaches. If it serves HTTP, use `--path /PATH` to specify a path that it serves.
lab-all-more = For the full report, and what would have helped:
lab-list-more = `podlab break NAME` shows what happens, and `podlab play lab` lets you watch it.
lab-search = type to search
lab-nothing-found = No failure matches "{ $words }". Try a word that kubectl shows, such as Pending or 137.
lab-group-faults = Single faults
lab-more = { $count } more
lab-undo-title = Repair: { $title }
lab-about-list = Choose a failure with the arrows, or type what you want to see.
lab-has-all = The lab supports every failure.
lab-nothing-yet = Nothing has been broken yet.
lab-only-compared = This was tried in a new cluster, and cannot be applied to this one.
lab-plain-wait = The result is printed when it is known. `wait 1m` lets a minute pass.
lab-plain-intro = `break` lists the failures, and `break pending` injects the first one.
lab-your-runs = Your runs
lab-run = Run { $number }: { $changes }
lab-without = no { $what }
lab-masters = { $count ->
    [one] one master
   *[other] { $count } masters
    }
lab-needed-repair = needed a repair
lab-no-harm = no impact
lab-edited = Your changes since then: { $changes }. Type `again` to rerun the same failure with them.
lab-skipped = podlab skipped { $time } to prepare the failure.
lab-repeating = podlab repairs the failure and waits until your changes are rolled out. Then it runs the same failure again.
lab-no-such-protection = The last chart has no such fix, or the fix does not accept that value.
lab-new-cluster = This starts a new cluster with your workloads, but without their data or your files.
lab-saved = Saved the last run as the scenario { $files } to { $folder }.
lab-plain-loop = `protect 1` tries the first fix, and `protect 1 5` tries it with the value 5. `again` repeats the failure after your own change, `repair` repairs it, and `save` saves it as a scenario.
key-lab-try = apply it and run again
key-lab-again = run it again
key-lab-save = save as a scenario
key-lab-less = less
key-lab-more = more
lab-home = Break a shop in the lab
key-lab = lab
key-lab-skip = skip to what happens next
key-lab-lesson = lesson
key-lab-apply = apply this change
key-lab-target = another target
key-lab-open = open the lab
key-lab-cause = break it
key-lab-repair = repair it
lab-earlier = Already broken: { $finding }
lab-lost-anyway = Failed requests with another cause in the same period: { $lost }.
lab-lost-none-for-certain = None of { $sent } requests failed on its way to the application.
lab-needs-calls = the placeholders need their assumed calls for each request
lab-needs-call = { $name } needs { $service } for each request
lab-lost-if-assumed = If { $calls }, { $lost } more fail.
lab-no-further-harm = It had no further impact.

# Scenarios
experiment-machines = { $masters ->
    [one] 1 master
   *[other] { $masters } masters
} and { $nodes ->
    [one] 1 node.
   *[other] { $nodes } nodes.
}
experiment-visitors = { $rate ->
    [one] 1 request per second goes to
   *[other] { $rate } requests per second go to
} { $url } from { $node }.
experiment-no-visitors = There are no clients, so failed requests are not measured.
experiment-no-service = podlab adds clients only for HTTP Services. For another URL, add `load` to the file.
experiment-no-load = To send requests to a URL, add `load` to the file.
experiment-ready = { $ready } of { $wanted } ready
experiment-behind = behind service/{ $service }
experiment-claim = PVC { $name } ({ $size }, { $phase })
experiment-quota = { $used } of { $hard } { $resource }
board-home = Harden the shop
board-about = Change a new copy of the lab's shop until it survives six failures. Its quota is your budget.
board-score = Survived: { $survived } of { $count }
board-requirements = Failures to survive
board-requirement = { $title }: { $limits }
board-limit-separator = { ", " }
board-limit-no-failed-request = no failed request
board-limit-no-data-loss = no data loss
board-limit-recovery = must recover
board-limit-command = the operation must finish
board-limit-requestsLost = at most { $limit } failed requests
board-limit-secondsToRecover = recovery within { $limit }s
board-limit-secondsWithoutPod = at most { $limit }s without a ready Pod
board-limit-secondsWithoutChanges = at most { $limit }s without API writes
board-limit-secondsToStop = stops within { $limit }s
board-limit-exitCode = exit code { $limit }
board-outdated = The cluster has changed since this check.
board-paused = The check pauses while time is paused.
board-row-outdated = outdated
board-row-running = trying
board-line-survived = Survived: { $title }.
board-line-failed = Not survived: { $title }. { $reason }
board-missed-requestsLost = { $amount ->
    [one] 1 request failed
   *[other] { $amount } requests failed
    } (limit: { $limit }).
board-missed-secondsToRecover = Recovery took { $amount }s (limit: { $limit }s).
board-missed-secondsWithoutPod = No Pod was ready for { $amount }s (limit: { $limit }s).
board-void = No result counts. { $reason }
board-missing = { $object } is required but missing.
board-quota-changed = { $object } is the budget, but it was changed.
board-quota-exceeded = Usage exceeds what { $object } allows.
board-scaled-down = { $object } has fewer replicas than at the start.
board-unsettled = { $object } has not rolled out after three minutes. `why` shows what is blocking it.
board-visitors-lose = Requests fail even with no failure injected.
key-board-check = check again
key-board-fold = all failures
key-board-account = what happened
experiment-at-most = { $cost } at most { $value }
experiment-not-judged = This check is skipped, because its result depends on how the goal was solved.
experiment-goal-missed = The solution did not reach the goal "{ $title }".
experiment-question = { $ask } Answer: { $answer }. { $because }
experiment-contains = { $cost } containing { $value }
experiment-not-equal = { $cost } other than { $value }
experiment-below = { $cost } less than { $value }
experiment-above = { $cost } more than { $value }
experiment-at-least = { $cost } at least { $value }
experiment-equal = { $cost } { $value }
experiment-met = Expectation passed: { $expected } (actual: { $measured }).
experiment-missed = Expectation failed: { $expected } (actual: { $measured }).
experiment-unmeasured = Expected { $expected }, but that was not measured: { $reason }
experiment-why-unfinished = the run ended before this failure did.
experiment-why-command-failed = a command in this entry failed.
experiment-why-no-visitors = there are no clients. Add a `load`.
experiment-why-no-workload = no workload was hit.
experiment-why-no-stop = no container of the workload was stopped.
experiment-why-no-container-exit = `exitCode` refers to a container, and none was stopped. For a command that must fail, write `error: TEXT`.
experiment-why-no-check = this failure has no command that checks its result.
experiment-why-no-error = no command failed.
experiment-why-lasts = the failure persists, so its impact never ends. Use `for` to repair it.
experiment-why-hidden = another failure had the same impact at that time. Repair that first, or move this entry to a later time.
experiment-why-outdated-model = the simulated requests still use an address that the entry changed. Use `load`, or `calls` under `workloads`.
experiment-why-no-effect = the failure had no effect here.
experiment-not-measured = not measured
experiment-impossible = not injected
experiment-unfinished = not yet
experiment-not-begun = not started
experiment-why-unreached = no request reaches the workload. Expect `secondsWithoutPod` instead, or list it in a placeholder's `calls` under `workloads`.
experiment-unwell = Broken from the start: { $finding }
experiment-some-impossible = { $count ->
    [one] 1 failure could not be injected.
   *[other] { $count } failures could not be injected.
}
experiment-all-met = { $count ->
    [one] 1 expectation passed.
    [2] Both expectations passed.
   *[other] All { $count } expectations passed.
}
experiment-some-missed = { $count ->
    [one] 1 expectation failed.
   *[other] { $missed } of { $count } expectations failed.
}
experiment-plain-next = Next: { $title }. `wait 30s` lets time pass.
experiment-column-failure = failure
experiment-column-target = target
lab-more-pods = { $count ->
    [one] (Another Pod at { $last }.)
    *[other] ({ $count } more Pods, until { $last }.)
    }
lab-more-times = { $count ->
    [one] (Again at { $last }.)
    *[other] ({ $count } more times, until { $last }.)
    }
lab-who-pods = { $count } { $name } Pods
lab-who-nodes = { $count } machines
lab-who-requests = requests
lab-who-client = requests ({ $name })
lab-all-crashes = crashes
lane-loss = { $how ->
    [refused] refused
    [reset] reset
    [timeout] timeout
    [name] no DNS
    [error] errors
    *[other] untrusted
    }
lane-machine = { $state ->
    [off] off
    [cut-off] cut off
    [no-kubelet] no kubelet
    *[other] { $state }
    }
lane-endpoints = endpoints
lane-replicas = ready/wanted
lane-no-endpoints = 0
lane-misrouted = wrong port
lane-silent = no answer
lane-full = full
lane-no-leader = no leader
lane-no-writes = no writes
lane-no-api = no reads or writes
lane-not-ready = not ready
lane-deleted = deleted
lane-none-for = none for { $time }
lane-restarts = { $count ->
    [one] 1 restart
    *[other] { $count } restarts
    }
lane-exit = exit { $code }
lane-killed = SIGKILL, exit { $code }
lane-key-served = served
lane-key-ready = ready
lane-key-stopping = stopping
lane-key-waiting = waiting
lane-key-some-lost = some fail
lane-key-failed = failed
lane-key-fold = time without changes, shortened
harm-data-lost = { $name } lost its data.
harm-marker-lost = { $name } lost data: a record that podlab wrote before the failure is gone.
harm-volume-full = PVC { $name } was full for { $time }.
harm-no-changes = { $reads ->
    [failed] API reads and writes both failed for { $time }.
    [served] API writes failed for { $time }, while reads succeeded.
    *[mixed] API writes failed for { $time }, and reads for { $unread }.
    }
harm-no-leader = No { $name } was active for { $time }.
harm-stuck = { $count ->
    [one] 1 { $name } Pod { $running ->
        [yes] was not ready
        *[other] stayed in { $status }
        } for { $time }.
    *[other] { $count } { $name } Pods { $running ->
        [yes] were not ready
        *[other] stayed in { $status }
        } for up to { $time }.
    }
harm-refused = A new { $name } Pod could not be created.
harm-crashed = { $count ->
    [one] One { $name } container failed.
    *[other] { $name } containers failed { $count } times.
    }
harm-job-failed = Job { $name } failed.
harm-killed = { $name } was killed with SIGKILL after { $time }.
harm-failed-stop = A Pod of { $name } did not stop as its manifest specifies.
harm-no-ready-pod = { $name } had no ready Pod for { $time }.
harm-few-replicas = { $name } had { $ready } of { $wanted } replicas ready for { $time }.
harm-unreachable = Service { $name } was unreachable for { $time }.
harm-command-failed = A command failed.
brief-data-lost = data lost
brief-volume-full = full for { $time }
brief-no-changes = no writes for { $time }
brief-no-leader = no { $name } for { $time }
brief-stuck = { $count ->
    [one] 1 Pod { $status } for { $time }
    *[other] { $count } Pods { $status } for up to { $time }
    }
brief-refused = new Pod refused
brief-crashed = container failures: { $count }
brief-job-failed = Job failed
brief-killed = SIGKILL after { $time }
brief-failed-stop = stops badly
brief-no-ready-pod = no ready Pod for { $time }
brief-few-replicas = { $ready } of { $wanted } replicas for { $time }
brief-unreachable = unreachable for { $time }
brief-command-failed = a command failed
brief-lasts = not recovered
brief-recovered = recovered in { $time }
brief-exit = exit { $code } after { $time }
brief-data-kept = data kept
brief-nothing-matched = a command changed nothing
brief-not-replaced = not replaced
brief-no-effect = no effect
end-one = At the end, { $last }.
end-several = At the end, { $first }, and { $last }.
end-separator = {", "}
end-all-ready = { $count ->
    [0] no workload requests a Pod
    [one] the only active Pod is ready
    [2] both Pods are ready
    *[other] all { $count } Pods are ready
    }
end-few-replicas = { $wanted ->
    [one] { $name } has { $ready } of 1 Pod ready
    *[other] { $name } has { $ready } of { $wanted } Pods ready
    }
end-rolling-out = { $name } has { $ready } of { $wanted } Pods ready and an unfinished rollout
end-not-ready = { $name } is not ready
end-deleted = { $name } no longer exists
end-machine = { $state ->
    [off] { $name } is still off
    [cut-off] { $name } is still cut off
    [no-kubelet] { $name } has no kubelet
    [cordoned] { $name } is still cordoned
    *[other] { $name } reports { $state }
    }
end-no-leader = no { $name } is active
end-no-changes = the API server rejects writes
end-no-api = API reads and writes fail
end-job-failed = { $name } has failed
end-losing = { $name } still fail
end-unreachable = { $name } does not answer
end-full = { $name } is full
end-more = { $count } more objects are unhealthy
experiment-whole-run = The whole run
experiment-column-result = result
experiment-column-lost = failed
experiment-unexplained = outside any entry
experiment-from-start = broken from the start
experiment-setup = setup rollout
experiment-repair = repair rollout
experiment-total = { $sent } requests in { $time }
experiment-unknown-losses = ? means that failed requests were not measured, or are counted under another entry.
experiment-exit-code = It fails with exit code { $code }.
experiment-still-runs = It is running at the end.
experiment-why-nothing-matched = one of its commands changed nothing. Check its names and labels.
experiment-why-blocked = its rollout or drain never finished. If that is intended, also expect `recovered: false` for a rollout, or `checkFailed: true` for a drain.
experiment-warning = Warning: { $text }
experiment-warning-stuck-rollout = the rollout that started at { $clock } never finished. If that is intended, expect `recovered: false`.
experiment-warning-nothing-changed = the command at { $clock } changed nothing, because the object was already in that state.
experiment-warning-no-effect = the expected symptom of the failure at { $clock } did not appear.
experiment-warning-still-waiting = the run ended while Kubernetes was still waiting to react to the entry at { $clock }. Increase `duration` to see the result.
experiment-warning-unreached = no request reaches { $name }, so breaking it could not fail any.
experiment-warning-late-quota = ResourceQuota { $name } is listed after Pods that it would have refused. A quota does not remove existing Pods, so list it first to apply it to them.
experiment-warning-unfixed = The solution reaches its goal, but requests still fail at the end. Make the goal check what a fix must change.
experiment-warning-outdated-call = { $detail } of { $name } changed at { $clock }, but its placeholder still calls the original address.
experiment-warning-unanswered-call = the call from { $name } to { $detail } failed from the start.
experiment-why-nothing-changed = its commands changed nothing, because the objects were already in that state.
experiment-why-still-waiting = the run ended while Kubernetes was still waiting to react. Increase `duration`, or remove it.
experiment-why-dropped-call = a call between two workloads fails from the start. Correct its address, or list the calls that matter under `workloads`.
experiment-why-unknown = podlab cannot tell how the real program would behave. Describe its image under `images`.
experiment-why-proves-nothing = the check could not have failed.
experiment-check-proves-nothing = The check at { $clock } proves nothing.
doubt-meant = { $text } Did you mean `{ $meant }`?
doubt-unknown-namespace = The namespace `{ $name }` does not exist.
doubt-misspelt = `{ $name }` looks misspelt.
doubt-impossible-value = The value `{ $name }` can never occur there.
doubt-not-base64 = It compares base64 data with plain text. Encode the value in base64.
doubt-string-data = It reads `stringData`, which a stored Secret never contains. Check `data` instead.
doubt-other-status = It is true only because kubectl prints the STATUS of { $name } as `{ $status }`.
doubt-no-pods = { $name } has no Pods to count. Also check `ready`.
doubt-not-started = No container of { $name } has started. Also check `ready`.
doubt-other-kind = `{ $name }` is absent, but an object of another kind has that name.
doubt-empty-list = It tests the elements of an empty list. Check its names and labels.
mishap-command-failed = `{ $line }` failed with exit code { $code }. If that is intended, add `expect: {"{"}checkFailed: true{"}"}`.
mishap-command-not-run = `{ $line }` never ran, because the line before it never finished.
mishap-entry-not-run = The run stopped before this entry.
mishap-repair-refused = The repair was refused: { $error }
mishap-variant-refused = The variant { $name } could not be set up: { $error }
mishap-not-ready = Not all Pods of { $name } became ready.
mishaps-command-failed = { $count ->
    [one] 1 command failed.
   *[other] { $count } commands failed.
}
mishaps-command-not-run = { $count ->
    [one] 1 script never finished.
   *[other] { $count } scripts never finished.
}
mishaps-entry-not-run = { $count ->
    [one] 1 entry did not run.
   *[other] { $count } entries did not run.
}
mishaps-repair-refused = { $count ->
    [one] 1 repair was refused.
   *[other] { $count } repairs were refused.
}
mishaps-variant-refused = { $count ->
    [one] 1 variant could not be set up.
   *[other] { $count } variants could not be set up.
}
mishaps-not-ready = { $count ->
    [one] 1 workload did not become ready.
   *[other] { $count } workloads did not become ready.
}
mishaps-rejected = { $count ->
        [one] One object was rejected.
       *[other] { $count } objects were rejected.
    }
experiment-strict-failed = The run failed, because --strict treats warnings as failures.
experiment-why-never-ready = a workload has had no ready Pod since the start.
experiment-why-never-complete = a workload has been missing some Pods since the start.
experiment-why-still-runs = a command in this entry never finished.
experiment-column-total = total
experiment-no-output = (no output)
lane-refused = Pod refused
lab-take-back = To undo the failure:
end-claim = { $name } is { $status }
brief-bystander = no further impact
brief-unknown = podlab cannot tell
experiment-ran-until = It runs until { $clock }.
assumed = Assumed
assumed-ingress = { $first } They go through ingress/{ $ingress } to service/{ $service }.
assumed-calls = { $name } calls { $services } for each request.
assumed-local-disks = A PVC without a class gets a directory on one node, as in kind.
assumed-connections = Each call opens a new connection. A real connection pool keeps its open ones when a Service loses its endpoints.
assumed-skipped = { $name } does not call { $services }, since that is switched off.
assumed-no-calls = The placeholders call no other Service.
assumed-stand-ins = { $count ->
    [one] { $names } is a placeholder for { $images }, and listens after { $time }.
    *[other] These placeholders start listening after { $time }: { $names }.
    }
assumed-supplied = This failure requires more than the manifests define, so podlab ran `{ $commands }`.
assumed-masters = The cluster has three masters, which this failure needs.
assumed-by-result = This result assumes: { $clauses }.
assumed-start = a new container of { $names } listens after { $time }
assumed-exit = { $name } exits at once on SIGTERM
assumed-call = { $name } needs { $service } for every request, over a new connection
assumed-data = { $name } stores data that exists nowhere else
assumed-cache = placeholders cache DNS answers
assumed-no-handler = podlab does not run the script of { $name }, and assumed that it has no SIGTERM handler. To declare one, describe the program under `images`, with `signals`.
assumed-unknown = podlab does not know { $what ->
    [load] how much load { $name } can handle, so it cannot tell whether real requests would fail.
    [cpu] how much CPU { $name } needs, so it cannot tell what the limit does to real requests.
    [memory] how much memory { $name } really uses, so it cannot tell whether the real program would be killed.
    *[disk] whether the application writes to this volume, so it cannot tell whether requests would fail.
    }
harm-slow = Requests were slow for { $time } (p99 latency: { $millis }ms).
brief-slow = up to { $millis }ms for { $time }
brief-check = { $value } at { $clock }
brief-not-judged = skipped
brief-missed = { $result } (not as expected)
end-slow = { $name } are still slow
lane-latency = latency
lab-victims = This affects { $count } of the { $ready } ready Pods.
experiment-check-holds = The condition is true at { $clock }.
experiment-check-fails = The condition is false at { $clock }.
check-field-differs = { $object }: { $field } is { $found }, expected { $expected }.
check-status-differs = { $object } is { $found }, expected { $expected }.
check-field-unset = { $object }: { $field } is not set, expected { $expected }.
check-no-exit = { $object }: no container has exited, expected exitCode { $expected }.
check-no-object = { $object } does not exist.
check-ambiguous = { $object } exists in several namespaces. Specify it as NAMESPACE/KIND/NAME.
experiment-why-no-answers = no request succeeded.
experiment-why-no-data = no Pod uses a PVC or is a database. Check for a file with `run` instead.
experiment-of-whole = The whole run: { $verdict }
variants-title = Variants
variants-cost = { $cost ->
    [lost] failed requests
    [latency] latency (p99)
    [no-pod] no ready Pod for
    [no-changes] no writes for
    [crashes] crashes
    [stop] time to stop
    [exit-code] exit code
    [data] data
    *[other] time to recover
    }
variants-met = met
variants-missed = missed
variants-partly-met = met in { $met } of { $count }
variants-expectations = expectations met
variants-score = { $met } of { $count }
variants-legend = Each column shows three runs of { $time }. Only the baseline has to meet the expectations. Those that expect a problem are not counted.
variants-to-keep = To keep a suggestion, paste its lines under `spec.variants`:
variants-none = podlab has no fix to suggest for this scenario.
variants-also-tried = These did not help: { $names }.
variants-nothing-helped = No suggestion helped when applied from the start. podlab tried: { $names }.
variants-same = No variant differs from the baseline by more than chance.
variants-health = state at the end
variants-healthy = healthy
variants-unhealthy = unhealthy
report-assumed = Assumptions
report-again = How to run it again
report-source = Source files
report-origin = podlab { $version } simulated this cluster. With the same files, this command gives the same result:
report-written = The report is in { $file }.
report-error = The run ended with an error.
report-survival = What each workload survives
variants-no-recovery = not by the end
lanes-last-run = the last run
lanes-this-run = this run
experiment-in-all = In total, { $lost } of { $sent } requests failed.
draft-is-lesson = With steps, the file is a lesson. Save it, and open it with `podlab play`.
draft-kept-on-page = The last good run continues. Correct the file in the editor, and run it again.
draft-not-here = Here the scenario runs once, as provided. For a copy that you can edit, type save
key-lab-report = save the report
key-experiment-save = save the file
key-experiments = scenarios
home-experiments = Scenarios
home-run-experiment = Run a scenario
home-experiments-about = A cluster and its failures in one YAML file. Watch what happens, change the file, and run it again.
home-watched = watched
home-to-watch = a scenario
handout-prediction = What do you expect, and what happened?
lab-not-ended = The report appears when the run ends. Enter skips ahead.
save-simulated-home = the home folder of this shell
save-only-new = podlab only adds new files directly to { $folder }, and { $path } is not one. Copy it to another name, or start podlab with --files FOLDER.
draft-differs = This version of the scenario differs from the original. To go back to that, type restart
draft-differs-on-page = This version of the scenario differs from the original. To go back to that, start over from the menu.
draft-earlier = This run starts from the file. To open the earlier version that you edited in podlab, type restore
draft-none-earlier = No earlier version of this scenario was edited in podlab.
report-origin-app = podlab { $version } simulated this cluster in its app. The app also saves the scenario as a file, which you can run with `podlab run FILE`.
draft-saved-with-mistake = Saved { $files } to { $folder }. It still has its mistake.
draft-saved-without-commands = Saved { $files } to { $folder }. The commands that you typed are not included.
experiment-is-one-run = This is a single run. The number of failed requests varies slightly with the timing of a failure.
draft-editor-is-open = The editor is still open. In it, ctrl-s keeps your text, and ctrl-x closes it and runs the scenario.
saved-file-runs = { $file } was saved, and is running again.
saved-file-confirm = { $file } was saved. Run it again? That discards your actions, commands and edits in this run.
saved-file-mistake = The last good run continues. Correct the file and save it again.
saved-file-is-lesson = The file now has steps, so it is a lesson. Open it with `podlab watch`.
experiment-nothing = Nothing happens in this scenario. Add failures, for example `timeline: [{"{"}at: 10s, break: pending{"}"}]`.
experiment-help = What would have helped:
experiment-watch = Watch it:
experiment-related = Related:
manifests-break = Inject a failure:
manifests-new = Write a timeline:
manifests-other-ways = This folder can be deployed in several ways. podlab chose { $way }; the others include { $names }.
manifests-supplied = The manifests require these but do not define them, so podlab added them: { $names }.
manifests-skipped-kinds = No file defines these kinds, so their objects were left out: { $names }.
manifests-unused-files = No kustomization lists these files, so they were left out: { $names }.
manifests-experiments = Only the manifests were applied. To run one of these scenarios, name its file: { $names }.
manifests-redacted = Values that may be private were replaced with placeholders. `podlab play { $file }` uses the file as it is.
problem-root = Source: { $root }
problem-fix = Fix: { $fix }
doubt-surroundings = Your cluster may behave differently.
doubt-internet = podlab has no internet access.
doubt-blank = { $value } has to be filled in first.
doubt-operator = It needs { $need }, which an operator would create for { $maker }.
doubt-call = podlab assumes this call because { $setting } names { $host }.
doubt-guess = This is a guess: { $about ->
        [existence] podlab does not query registries, so { $image } may exist
        [memory] podlab only estimates the memory that { $image } needs
        [start-time] podlab only estimates how long { $image } takes to start
        [ports] podlab does not know all the ports that { $image } listens on
        [files] podlab does not know all the files that { $image } contains or creates
        [program] podlab does not run the real program in { $image }
       *[answers] the real servers that it calls may respond differently
    }.
problem-severity = { $severity ->
        [error] error
       *[warning] warning
    }
problem-call = { $name } cannot reach { $service }.
problem-lost-value = { $file } has a key twice.
problem-lost-object = { $file } lacks a line "---".
problem-rejected = { $name } was rejected.

# Handouts
handout-for-learners = Handout
handout-for-teacher = Teacher's copy
handout-contents = Contents
handout-from-to = From “{ $first }” to “{ $last }”
handout-trainer-notes = Notes
handout-terms = Terms
handout-lessons = { $count } lessons
handout-minutes = { $count } min
handout-points = { $count ->
    [one] 1 point
   *[other] { $count } points
}
handout-pass-mark = Pass mark: { $count }%
handout-starts-at = starts at { $time }
handout-name = Name
handout-date = Date
handout-goal = Goal
handout-within = within { $time }
handout-reason = Why do you think so?
handout-commands = What you typed, and what you saw
handout-notes = Notes
handout-night = Note what was reported, what caused it, and what you did
handout-picture-of-step = The cluster as this step begins.
handout-picture-of-start = The cluster at the start.
handout-picture-of-end = The cluster after the solution.
handout-answer = Answer
handout-answer-key = Answers
handout-hints = Hints
handout-setup = Runs first
handout-or = Or, depending on what the learner has done:
handout-solution = Solution
handout-timing = Timing
handout-takes = This solution takes { $time } of simulated time, excluding typing.
handout-mistakes = Common mistakes
handout-other-solutions = Other solutions
handout-debrief = Debrief

# A story in pages
pages-intro = Introduction
pages-finish = The end
pages-details = Details
pages-links = Links
pages-check = Check
pages-check-again = Check again
pages-skip = Skip this step
pages-skipped = You skipped this step.
pages-passed = The check passed.
pages-failed = The check failed.
pages-timed-out = The check timed out after { $limit }.
pages-trouble = The setup may be incomplete: { $reason } (see { $log })
pages-solved = Finished in { $time }.
pages-ended = Finished. Steps skipped: { $skipped }.
pages-copied = Copied. With an editor open in the shell, it is pasted there too
pages-not-copied = To copy it, hold { $key } and drag. With an editor open, it is pasted there
pages-checking = Checking: { $seconds }s
pages-setting-up = Still setting up: { $seconds }s
pages-do-run = Press enter to run this command
pages-do-copy = Press enter to copy this
pages-do-unfold = Press enter to show this
pages-do-fold = Press enter to hide this
pages-do-check = When you are done, press enter or type check
pages-do-check-shell = When you are done, type check.
pages-do-skip = Press enter to skip this step
pages-do-offer = Press enter to type this command
pages-do-passed = The check passed. Press enter to continue
pages-do-forward = This is an earlier page. Press enter for the next one
pages-plain-lesson = Type shell and kubectl commands, or `help`. Type a number to run that command on the page, or to show that tip.
pages-plain-run = Run the lines above
pages-plain-show = Show: { $summary }
pages-plain-setting-up = The scenario is being set up.
pages-plain-ready = Setup is complete.
pages-plain-check-first = This step ends when `check` passes. `check --skip` continues without it.
pages-do-scroll = Press shift-up and shift-down to scroll the page
pages-do-read-on = Press enter to read on
pages-copied-on-page = Copied.

# Attempts
attempt-loading = Replaying the attempt: { $percent }%   (esc cancels)
attempt-fresh-start-plain = Replaying a long session. To start over instead, press ctrl-c and add --restart.
attempt-fresh-start = To start over with a new cluster instead, press ctrl-r.
attempt-continued = You are back at { $time }. To start over, type restart
attempt-viewed = This replay is { $time } long. Press ?, then [ or ], to move in time. Nothing you do here is saved.
attempt-viewed-on-page = This replay is { $time } long. Drag the time bar to move in it. Nothing you do here is saved.
attempt-diverged = This version of podlab simulates the attempt differently from { $time } on, so the cluster may have changed.
attempt-recorded = Recorded, not verified: { $points } of { $max } points.
attempt-continued-older = You are back at { $time }.
attempt-older-text = This lesson was updated. To start the new version, type restart
attempt-other-seed = This is a new attempt, because your unfinished one uses seed { $seed }. Its file is kept in the attempts folder.
attempt-passed-over = This is a new attempt. Your unfinished one used another folder or course. To continue it, run podlab play again with --resume { $file }
attempt-other-course = This is a new attempt. Your earlier one at a lesson with this name is in another course, and opens there.
attempt-copied = Another podlab is playing this attempt. This is a copy of it, from { $time } on.
attempt-before-input = A bug in podlab ended this attempt. You are back at { $time }, paused just before the input that led to it. To report it: podlab report
attempt-before-crash = A bug in podlab ended this attempt. You are back at { $time }, paused shortly before it. To report it: podlab report
progress-not-saved = Your progress cannot be saved right now; podlab keeps trying. { $error }
progress-saved = Saving progress works again.
progress-set-aside = Your progress file was damaged, so podlab started a new one. The old one is now { $file }
attempt-unreadable = Starting over, because the saved attempt cannot be read: { $error }
attempt-not-saved = Your attempt cannot be saved right now; podlab keeps trying. { $error }
work-not-saved = Your work is not saved. podlab keeps trying.
attempt-continued-on-page = You are back at { $time }. The menu lets you start over.
attempt-older-text-on-page = This lesson was updated. To use it, start over from the menu.

# Exams and on-call nights
exam-time-left = { $time } left
exam-start = Start the clock
exam-start-later = Not now
exam-start-rules = You have { $minutes } min, and the pass mark is { $mark }%. The clock starts when you confirm.
exam-start-aids = You may search the reference, flag a task to come back to it, and hand in early. You see your points only at the end.
exam-task = Task { $number }
exam-points = { $points } points
exam-not-now = That is not available while the clock runs. Hand in first.
exam-no-undo = Nothing can be undone in an exam or on call.
exam-hand-in = Hand in now? Only what already works counts, so give your last change a few seconds.
exam-over = Your attempt is over. See the lesson's report.
exam-report = Report
exam-passed = Passed: { $points } of { $most } points in { $time }. The pass mark is { $mark }%.
exam-failed = Not passed yet: { $points } of { $most } points in { $time }. The pass mark is { $mark }%.
exam-review = Lessons to repeat
exam-reached = Solved
exam-missing = **When it ended:** { $reason }
exam-missing-several = **When it ended:**
exam-part-needed = { $reason } Parts that depend on this did not count.
exam-part-guard = { $reason } As a result, the task scores no points.
exam-question = Question { $number }
exam-points-short = { $points } pt
exam-previous = previous
exam-next = next
exam-log-in = **Do this task on its host:** `ssh { $host }`
exam-on-host = **You are on its host,** { $host }.
exam-on-other-host = **You are still on { $other }:** `exit`, then `ssh { $host }`
exam-at-base = The base host has no cluster. Log in to a task's host first.
exam-hand-in-answers = Hand in now?
exam-unanswered = Unanswered questions: { $count }.
exam-flagged = Flagged: { $count }.
exam-competency-columns = | competency | points | share |
exam-mismatch-columns = | what | asked | found |
exam-never-entered = You had not logged in to `{ $host }`.
exam-your-answer = **Your answer:** { $answer }
exam-no-answer = **Your answer:** none
exam-right-answer = **Right answer:** { $answer }
exam-fact-empty = empty
exam-fact-one-of = one of { $value }
exam-fact-containing = with { $value }
exam-fact-lacking = without { $value }
exam-fact-present = present
exam-fact-absent = absent
key-flag = flag
key-log-in = log in
key-answer = answer
plain-tasks = List all tasks
plain-finish = Hand in
plain-next-task = Show the next one
plain-flag = Set or remove its flag
plain-flagged = Number { $number } is flagged.
plain-unflagged = Number { $number } is no longer flagged.
plain-no-task = Tasks are numbered 1 to { $count }.
plain-last-question = That was the last question. `finish` hands in.
plain-mark-flagged = flagged
plain-mark-answered = answered
plain-mark-chosen = your answer
plain-listed-result = { $title } (last time { $percent }%)
night-pager = Pager
night-quiet = The pager is quiet. Look around, or press `? +` to speed up time.
night-tools = Use `ssh NODE` for what kubectl cannot reach, such as a node's systemd services.
night-page = Pager! { $title }
night-page-resolved = An incident is resolved.
night-never-paged = This incident had not begun.
night-firing = Paged at { $paged }, failing for { $time }. { $lost } requests failed.
night-recovering = Paged at { $paged }, recovering. { $lost } requests failed.
night-resolved = Paged at { $paged }, resolved after { $time }. { $lost } requests failed.
night-unresolved = Paged at { $paged }, still failing after { $time }. { $lost } requests failed.
night-verdict = { $points } of { $most } incidents resolved. In { $time }, { $lost } of { $total } customer requests failed.
plain-hand-in = Type `finish` to hand in.

# In a class
key-class-menu = menu
key-class-mark = mark
key-class-write = write
key-class-send = send
key-class-lesson = lesson
key-class-results = results
key-update = update
key-class-answers = answers
key-class-catch-up = bring to a step
class-title = Class
class-connecting = Connecting to the class
class-opening = Opening { $name }'s cluster: { $percent }%   (esc cancels)
class-time-live = live
class-do-wait = Done. Explore until the next lesson
class-do-explore = Done. Explore as long as you like
class-offline = Not connected to the class. Your work will be sent later.
class-not-replayed = { $name }'s inputs cannot be replayed. n: send a lesson. Esc: back
class-input-dropped = Your last input ran into a bug in podlab and was undone.
class-fell-back = The class database lost its latest changes. Participants resend their work.
class-damaged = This attempt cannot be replayed; the teacher can resend the lesson. { $error }
class-fault = The teacher did this to your cluster: { $fault }
class-fault-excused = The teacher did this to your cluster: { $fault }. Interruptions will not fail a goal.
class-set-back = The teacher reset you to the start of this step.
class-says = Teacher: { $text }
class-seat = { $name }. Need help? Raise your hand.
class-seat-guest = { $name }, you are a guest. If you are on the roster, open your own link or tell the teacher.
class-seat-hand = Your hand is up.
class-seat-watched = The teacher is looking at your cluster.
class-seat-taken = The teacher has taken over. You are watching.
class-seat-elsewhere = You are active on another device. You are watching.
class-keys-taken = You can type again when the teacher returns control.
class-keys-elsewhere = To type here, choose "Continue on this device" in the class menu.
class-seat-paused = The teacher has paused your cluster.
class-seat-look = This is the teacher's screen. Esc returns to yours.
class-seat-handed-in = Handed in. The teacher sends the next lesson.
class-seat-ended = The class has ended. You can play on, but nothing is sent.
class-seat-code = To continue on another device, use this seat code: { $code }
class-raise-hand = Raise your hand
class-lower-hand = Lower your hand
class-claim = Continue on this device
class-language = Language
class-quit = Quit podlab (stay in class)
class-everybody = everybody
class-marked = { $count } people
class-orders-to = Keys act on { $name }. Hands up: { $hands }
class-live = { $name }'s cluster, live. Esc, q: back. Hands up: { $hands }
class-own-copy = Your own copy of { $name }'s cluster. Theirs is not changed.
class-taken = You have taken over. { $name } sees what you do, and gets no point for a goal that you complete.
class-sharing = Everybody sees this screen.
class-sharing-private = Everybody sees what you open next, but not this list.
class-sharing-soon = The teacher is choosing what to show.
class-presenting = You are presenting. Participants get your commands. Hands up: { $hands }
class-votes = { $count } of { $all } participants have answered. Your own answer continues the presentation.
class-show-votes = Show the votes
class-votes-title = Votes
class-turnout = Answered: { $count } of { $all }
class-orders-to-on-page = For { $name }:
class-paused-on-page = The class is paused. For { $name }:
class-live-on-page = { $name }'s cluster, live. Hands up: { $hands }
class-attendance = Finished: { $finished } of { $seats } · Hands up: { $hands }
class-present = Present
class-go-on-presenting = Keep presenting
class-present-again = Continue: { $title }
class-present-anew = Restart: { $title }
class-present-at-step = { $title }, at the class's step { $step }
class-present-lab = The lab, which supports every failure
class-present-note = You get your own cluster to show to the class, and it is kept when you leave. Participants can copy or run the commands that you type.
class-typed = The teacher typed: { $command }
class-commands = Run a teacher's command
class-wipe = Clear the message and commands
class-message-note = It stays until the next lesson.
class-timer = Timer
class-timer-note = Everybody sees it. Nothing stops when it runs out.
class-timer-stop = Stop the timer
class-timer-left = Timer: { $minutes } min left
class-timer-over = Time is up
class-send = Send
class-projector = Projector
class-cards = Cards
class-results = Results
class-results-columns = POINTS     GRADE
class-results-name = NAME
class-confirm-quit = Quit the teacher's app? The class continues while its server runs.
class-without-target = { $title } (no target)
class-add-challenge = + Challenge: harden the shop
class-add-challenge-question = Add the challenge to this class, and send it to { $name }? Its points count in the results.
class-add-challenge-yes = Add and send it
class-grading = Grading…
class-results-absent = did not come
class-results-unknown = no grade: the replay failed
class-results-behind = not up to date
class-results-empty = Nobody has joined yet.
class-results-note = A grade is the weighted mean of the lessons' percentages. The full report and the CSV files are at:
class-ended = The class has ended. Its results stay until it is deleted.
class-sent = Sending to { $name }.
class-take-over = Take over
class-give-back = Return control
class-follow-again = Watch live again
class-play-own = Play the lesson yourself
class-share = Show your screen to everybody
class-stop-sharing = Stop showing your screen
class-write = Write a message
class-too-long = That is too long to display. Keep it under 200 characters.
class-pause = Pause
class-resume = Resume
class-send-failure = Send a failure or repair
class-repair-failure = Repair the last failure
class-failure-repaired = The teacher repaired this failure: { $fault }
class-failure-note = The failure hits the likeliest target in each participant's cluster. The mark "no target" refers to the cluster that you watch, or else to the lesson at the class's step. A fault that you inject with x while playing the lesson yourself appears at the top.
class-faults = Single fault
class-repairs = Repair
class-answers = Sent: { $fault }
class-answers-key = { $title }   (a: details)
class-no-answers = No failure has been sent in this lesson
class-count-happened = Injected: { $count }
class-count-harmed = Impact: { $count }
class-count-unmeasured = Not measured: { $count }
class-count-repaired = Repaired: { $count }
class-count-under-way = Under way: { $count }
class-count-impossible = Could not: { $count }
class-count-silent = No answer: { $count }
class-fate-harmed = Injected, with impact.
class-fate-unmeasured = Injected, but failed requests were not measured.
class-fate-unrecovered = Injected and ongoing. No requests have failed so far.
class-fate-survived = Injected and over. No requests failed.
class-fate-repaired = The repair was made.
class-fate-under-way = Its commands have not finished. They wait while paused.
class-fate-impossible = Could not inject it. { $reason }
class-fate-undefined = Their lesson does not have this failure.
class-fate-no-target = Their cluster has no suitable target.
class-fate-failed = One of its commands failed.
class-fate-whole = They have no failure to repair. A deleted Pod has no repair, and a single fault has its own in the same menu.
class-fate-exam = They are in an exam or on call.
class-fate-silent = No answer. They may be offline.
class-cost-none = nothing was measured
class-cost-no-requests = requests not measured
class-cost-read-only = { $time } without writes
class-cost-not-yet = not recovered yet
class-cost-recovered = recovered in { $time }
class-failure-impossible = The teacher sent a failure that your cluster does not support: { $fault }
class-fault-note = For any other fault, play the lesson yourself and inject it with x. It then appears at the top.
class-restart-step = Reset to the start of the step
class-catch-up = Bring to a later step
class-next-step = Next step for all
class-go-on-question = Move { $count ->
        [one] one person
       *[other] { $count } people
    } on? Open questions are skipped and open goals are solved for them, for no points.
class-catch-up-question = Bring { $count ->
        [one] one person
       *[other] { $count } people
    } to step { $step }? Their work in the current step is replaced by the solution, and skipped steps earn no points.
class-no-later-step = There is no later step to bring them to.
class-no-way-to-step = No solution of this lesson leads to that step.
class-caught-up = The teacher brought you to step { $step }. Skipped steps earn no points.
class-went-on = The teacher moved the class on.
class-send-lesson = Send a lesson
class-lesson-note = Participants continue where they left a lesson, unless you edited it. All work stays in the results.
class-score = { $survived }/{ $count } survived
class-no-check = no check yet
class-notes = Notes: { $text }
class-send-timed-question = { $title } lasts { $minutes } min, and its clock starts immediately for { $name }. Anyone who has taken it starts a new attempt.
class-send-timed = Send it and start the clock
class-start-over-question = { $title } is already open for { $name }. Sending it again restarts it at step 1.
class-start-over = Start it over
class-edited-question = { $title } was edited. Participants who worked on the earlier version will restart at step 1. Their work stays in the results.
class-send-edited = Send the new version
class-back = Back to the list
class-remove = Remove from the class
class-end = End the class
class-extend = Extend the class
class-reopen = Reopen the class
class-more-hours = { $hours } h more
class-more-days = { $days } days more
class-extend-note = Time left: { $days } d { $hours } h { $minutes } min.
class-guest = { $name } (guest)
class-merge = Merge with a person on the roster
class-merge-title = Who is { $name }?
class-merge-question = Is { $name } { $person }? The guest's work will count for that person. This cannot be undone.
class-merge-yes = Merge them
class-not-now = Not now
class-confirm-set-back = Undo what { $name } did in the current step?
class-confirm-fault = A goal in this lesson allows no interruption or has a time limit. This fault waives that condition for { $name }, so that nobody loses points because of it. Send the fault?
class-confirm-fault-in-exam = A task in an exam or on-call shift counts only if it works at the end, so this fault can cost points unless you repair it in time. Send it to { $name }?
class-confirm-remove = Remove { $name }? Names and results are permanently deleted.
class-confirm-end = End the class? Nobody can join or hand in after that. The results stay.
class-paused = The class is paused. p resumes. Keys act on { $name }. Hands up: { $hands }
class-own-pace = Let participants set the pace
class-my-pace = Set the pace yourself
class-release = Release exam answers
class-release-note = Anyone who hands in, now or later, sees their points, the answers and the explanations. This cannot be undone.
class-extra-time = Give extra time
class-extra-minutes = { $minutes } min more
class-extra-note = An exam that ran out of time continues for that long, unless its answers were released. One that was handed in stays closed.
class-seat-extra-time = { $name }. You have { $minutes } min of extra time.
class-seat-time-up = Time is up. Later changes do not count.
class-exam-withheld = **Handed in.** Your points and the explanations appear here when the teacher releases them.
class-exam-helped = The teacher worked in your cluster. Points that the teacher earned are excluded from your grade.
class-seat-go-on = Handed in. Continue when ready.
class-seat-all-done = Handed in. You have finished every lesson.
class-choose-lesson = Choose a lesson
class-choose-note = You can come back: a lesson resumes where you left it.
class-listed = { $title } ({ $minutes } min)
class-listed-exam = { $title } (exam, { $minutes } min)
class-listed-present = { $title } (open)
class-listed-finished = { $title } (finished)
class-exam-question = { $title } is an exam that lasts { $minutes } min. Its clock starts immediately, and you cannot leave until you hand in.
class-exam-start = Start the exam
plain-lessons = You work at your own pace. `lessons` lists the lessons of the class.
plain-exam-question = { $question } `lessons { $number }` starts it.
class-empty = Nobody has joined yet. The code is { $code }.
class-summary = Joined: { $seats }   Finished: { $finished }   Median time since progress: { $median }
class-name = NAME
class-state = STATE
class-step = STEP
class-idle = TIME
class-hints = HINTS
class-mistakes = MISTAKES
class-lesson = LESSON
class-need-hand = hand up
class-need-stuck = stuck
class-need-working = working
class-need-paused = paused
class-need-away = away
class-need-unfinished = not finished
class-need-finished = finished
class-count-seats = Participants: { $count }
class-count-hands = Hands up: { $count }
class-count-stuck = Stuck: { $count }
class-count-finished = Finished: { $count }
class-count-away = Away: { $count }
class-count-guests = Guests: { $count }
class-count-absent = Absent: { $count }
class-count-hints = hints: { $count }
class-group-working = Working
class-group-unfinished = Not finished
class-group-finished = Finished
class-group-away = Not connected
class-reason-lost = The goal is lost until they undo or rewind.
class-reason-question = The question is not answered yet.
class-reason-goal = The goal is not reached yet.
class-reason-hold = The goal is met, and must stay met for a while.
class-reason-watching = They have not finished watching the scenario.
class-reason-reading = Nothing is missing. They can continue.
plain-class = `hand` raises or lowers your hand, `look` prints the teacher's screen, `claim` continues on this device.
plain-listed-mastered = { $title } (mastered)

# The reference
docs-label = DOCS
docs-title = All terms
docs-index = Click a name, or type `docs` and any word, such as `docs pod`.
docs-search = Type to search.
docs-found = Press enter to open `{ $name }`, or click a name.
docs-in-step = In this step
docs-example = Example
docs-save = Click the example to copy it, or save it with `docs { $name } --yaml > FILE`.
docs-commands = Commands
docs-more = Learn more
docs-see = See also { $names }.
docs-lessons = Related lessons:
docs-opened = The reference is open. Press enter to read on.
docs-unknown = The reference has no entry for "{ $word }". `docs` lists all entries.
docs-offers = The reference has no entry for "{ $word }". Try { $names }.
docs-no-example = The entry { $name } has no manifest. Read it with `docs { $name }`.
docs-save-on-page = Copy the example, or save it with `docs { $name } --yaml > FILE`.
docs-opened-on-page = The reference is shown instead of the lesson.
why-seen = What podlab observed
home-incident-about = Users of { $application } report a problem. Find the cause and repair it. It requires only what you have learned.
home-incident-early = Users of { $application } report a problem. Find the cause and repair it. It requires lessons that you have not solved yet.
home-incident-images = An incident about images
home-incident-config = An incident about configuration
home-incident-network = An incident about the network
home-incident-probes = An incident about probes
home-incident-resources = An incident about resources
home-incident-storage = An incident about storage
home-incident-security = An incident about security
home-incident-nodes = An incident about nodes
plain-why-on-purpose = Nothing is wrong. The lesson intentionally leaves these as they are:
why-on-purpose = This is not a mistake: the lesson intentionally leaves it this way.
download-title = Download a file?
download-question = Your command needs { $url }, which is on the real internet.
download-once = Download this file
download-site = Download this file, and all others that I need from { $site }
download-never = Do not download it
download-running = Downloading { $url }
download-refused = podlab: { $url } was not downloaded, as you chose.
download-not-here = podlab: { $url } is on the internet, and nothing can be downloaded here.
download-failed = podlab: { $url } could not be downloaded: { $error }
download-blocked = podlab: this page cannot read { $url }. Either you are offline, or { $site } does not allow it. Open that address in another tab, save the file, and drop it on this page. Then use the file's name in place of the address.
files-count = { $count } files
files-followed = Copied { $files } from { $folder } to your home folder. Later changes are synced.
files-changed = Updated { $files } from { $folder }.
files-removed = Removed { $files }, as you did in { $folder }.
files-conflict = { $files } has changed both in { $folder } and here. Type save { $files } to keep this version, or rm { $files } to get the other one.
files-too-large = Changes to { $files } are no longer synced, because this attempt holds too many large versions. Small files still sync. Type restart to begin a new attempt.
files-skipped = Skipped { $files }, because podlab copies at most 16 MiB from { $folder }.
files-unreadable = left out { $error }
files-all-ignored = Git ignores every file in { $folder }, so none is copied. Move them, or change the rule in .gitignore.
files-added = Copied { $files } to your home folder.
files-no-session = Open the sandbox or a lesson first. Dropped files then go to its home folder.
save-title = Save to your computer?
save-question = This command writes { $files } to { $folder }.
save-changed = Saving would replace { $files } in { $folder }, whose current version podlab has not read.
save-no = Do not save anything
save-yes = Save
save-replace = Replace it with the version from podlab
save-downloads = your downloads
save-done = Saved { $files } to { $folder }.
save-withheld = Values that may be private were replaced with placeholders.
save-private = { $files } contains passwords or Secret values from other files.
save-private-unasked = { $path } contains passwords or Secret values from other files. To save it anyway, type: save { $path }
private-list = This attempt contains private data:
private-secret = the values of Secret { $name }
private-unnamed-secret = the values of a Secret that you entered
private-ignored-file = content from the git-ignored file { $name }
private-file = your file { $name }
private-question = Anyone who gets the attempt can read this data. Continue?
save-cancelled = nothing was saved.
save-not-typed = this works only when you type it yourself, and not in a script.
save-nowhere = there is no folder to save to. Start podlab with one, as in: podlab play sandbox --files FOLDER
save-no-folders = a browser cannot download a folder. Pack it first, as in: tar czf app.tgz app; save app.tgz
save-missing = there is no file or folder { $path }.
save-outside = { $path } is not in your home folder. Copy it there first.
save-not-a-file = { $path } is a link or a program, and only regular files can be saved.
save-forbidden = { $path } cannot be saved. A path must not contain .git, a colon, a backslash or a control character.
save-too-large = at most 16 MiB and 20,000 files can be saved at once.
folder-intro = podlab applied the manifests in { $folder } to an empty cluster, unmodified. The files are in your home folder, and stay in sync with the changes that you make in your own editor.
folder-well = Everything was accepted and has started.
folder-refused = These commands failed. Run one again to see its error:
folder-unwell = This is not working:
folder-make-up = If your real cluster has something that is missing here, such as a Secret or a node label, create it. Or start podlab with `--make-up` to generate what is missing.
folder-stand-ins = podlab does not know these images, so **placeholders** run instead. A placeholder responds on its ports and passes every probe, but does no real work:
folder-prepared = It first created what they require but do not define: { $objects }.
folder-ways = This folder can be deployed in { $count } ways:
folder-way = { $count ->
    [0] { $name }
    [one] { $name } (1 workload)
   *[other] { $name } ({ $count } workloads)
    }
folder-which-way = Which one? Type its number, or press enter for the first:
folder-first-way = podlab uses the first. Choose another with --way NAME.
export-written = { $folder } now contains what you built in { $lesson }. Its README.md explains how to run it on kind or minikube.
export-written-unplayed = You have not built a shop on this computer, so { $folder } contains the one that { $lesson } starts with. Its README.md explains how to run it on kind or minikube.
export-no-dockerfile = podlab has no Dockerfile for { $image }. Build an image with that name, or use another image in the manifests.
export-left = These objects were not exported: { $objects }.
export-changed = These objects differ from their files in app/, so their live versions were exported: { $objects }.
export-title = Your application on a real cluster
export-intro = You need Docker, kubectl, and [kind](https://kind.sigs.k8s.io) or [minikube](https://minikube.sigs.k8s.io). Run the commands in this folder.
export-build = Build the images. They are not in any registry, so the manifests set `imagePullPolicy: Never`. `ErrImageNeverPull` means that an image has not been loaded into the cluster.
export-kind = Set up a cluster with kind:
export-minikube = Or do the same with minikube:
export-apply = Make sure that kubectl talks to that cluster, and apply the manifests:
export-visit = When the Pods are ready, run this and open <http://localhost:8080>:
export-needs-storage = Your PVCs need a default StorageClass. kind and minikube provide one. The volumes start empty.
export-needs-ingress = Your Ingress needs a controller. Install one, such as Traefik, and set `ingressClassName` to a name from `kubectl get ingressclass`. For kind, see <https://kind.sigs.k8s.io/docs/user/ingress/>.
export-needs-gateway = Gateways and routes are refused until you install the Gateway API and a controller. Then set `gatewayClassName` to a name from `kubectl get gatewayclass`, and apply again.
export-needs-metrics = Your autoscaler needs metrics-server. Run `minikube addons enable metrics-server`, or install it on kind with the option `--kubelet-insecure-tls`.
export-needs-policies = Every cluster accepts a NetworkPolicy, but not every network plugin enforces it. Try a connection that should fail.
export-has-secrets = The manifests contain the lesson's Secrets. Do not use those passwords or keys for anything real, and keep real ones out of git.
export-elsewhere = For a managed cluster, push the images to your own registry, put those names into the manifests, and remove `imagePullPolicy: Never`. When you are done, run `kind delete cluster` or `minikube delete`.
