# Findings about Pods.

## Quotations

last-words = From the end of the log of { $container }: { $words }
pod-warning = The latest { $reason } Event says: { $message }

## Without a node

pod-has-gates = The Pod is Pending: it cannot be scheduled until these schedulingGates are removed: { $gates }.
pod-unknown-scheduler = The Pod is Pending: its schedulerName is { $name }, and no such scheduler is running.
pod-without-scheduler = The Pod is Pending: no scheduler is working on it, so it is not assigned to a node.
pod-is-being-scheduled = The Pod is about to be scheduled.
pod-binding-fails = The scheduler found a node, but cannot bind the Pod to it: { $message }
pod-preempts = The Pod is waiting for room on { $node }. It gets that node once these lower-priority Pods, which it has preempted, are gone: { $victims }.
pod-volume-holds-scheduling = The Pod is Pending: it cannot be scheduled because of its volume { $volume }.
near-scheduler = The scheduler { $name } has a similar name.
remove-gates = Remove the schedulingGates once the work that they wait for is done.
use-scheduler = Set schedulerName to { $name }.
pod-has-no-nodes = The cluster has no nodes on which to schedule the Pod.
pod-node-unavailable = { $is_cordoned ->
    [yes] The Pod is Pending: it would fit on { $node }, but that node is cordoned.
   *[no] The Pod is Pending: it would fit on { $node }, but that node is unhealthy and does not accept new Pods.
  }
pod-taint-not-tolerated = { $count ->
    [one] The Pod is Pending: it would fit on { $node }, but does not tolerate that node's taint { $taint }.
   *[other] The Pod is Pending: it would fit on { $count } nodes, but does not tolerate their taint { $taint }.
  }
pod-selector-matches-no-node = The Pod is Pending: its nodeSelector asks for the label { $label }, and no node has it.
pod-selector-matches-no-one-node = The Pod is Pending: no node has all the labels in its nodeSelector: { $labels }.
pod-affinity-matches-no-node = The Pod is Pending: no node matches its required node affinity: { $terms }.
pod-filtered = The scheduler's plugin { $plugin } finds no node for the Pod: { $message }
node-has-near-label = { $node } has a similar label, { $label }.
pod-has-near-toleration = The Pod tolerates { $toleration }, which is similar to the taint but does not match it.
scheduler-says = The scheduler says: { $message }
select-label = Change the nodeSelector to { $label }.
pod-requests-too-much = The Pod is Pending: it requests { $wanted } { $resource }. Of the eligible nodes, { $node } has the most unreserved { $resource }, but only { $free }.
pod-larger-than-nodes = The Pod is Pending: it requests { $wanted } { $resource }, and the largest node that it may use has only { $largest } in total.
pod-resource-not-offered = The Pod is Pending: it requests { $resource }, and no node that it may use offers that resource.
pod-slots-used-up = The Pod is Pending: every node that it may use already runs its maximum number of Pods. On { $node }, the maximum is { $slots }.
room-taken-by = { $resource ->
    [pods] { $owner } owns { $pods } of the Pods on those nodes.
   *[other] On those nodes, { $owner } has requested { $amount } { $resource }.
  }
room-taken-by-priority = { $pods ->
    [one] { $owner } is using the capacity. Its priority is { $priority }, and the waiting Pod's is { $own }.
   *[other] { $pods } Pods in { $owner } are using the capacity. Their priority is { $priority }, and the waiting Pod's is { $own }.
  }
request-less = Request { $amount } { $resource }, if that is enough for the program.
scale-down-neighbour = Scale { $owner } down to { $replicas }.
scale-to-the-nodes = Add a node, or scale { $owner } down to { $replicas }.
add-a-node = Add a node, or remove Pods that are not needed.
requests-add-up = The { $resource } requests of the containers { $containers } add up.
use-a-larger-node = { $is_shared ->
    [yes] Remove the request from one container, or use a node with { $wanted } { $resource }.
   *[no] Lower the request, or use a node with { $wanted } { $resource }.
}
pod-host-port-taken = The Pod is Pending: its hostPort { $port } is taken on every node that it may use. On { $node }, { $holder } uses that port.
pod-affinity-has-no-partner = The Pod is Pending: its podAffinity requires it to run near a Pod with the labels { $selector }, and no such Pod is on any node.
pod-affinity-partner-elsewhere = The Pod is Pending: its podAffinity requires a node with the same { $key } as a Pod with the labels { $selector }, such as { $partner }. No such node can take it.
pod-anti-affinity = The Pod is Pending: its podAntiAffinity forbids nodes with the same { $key } as a Pod with the labels { $selector }. That rules out every node that it could otherwise use ({ $count } in all).
pod-is-avoided = The Pod is Pending: the podAntiAffinity of { $other } keeps Pods with the labels { $selector } off nodes with the same { $key }, and no other node is left.
pod-topology-key-missing = The Pod is Pending: its topologyKey is { $key }, and the nodes that it may use have no such label.
pod-spread-too-uneven = The Pod is Pending: on any node that it may use, the Pods would be spread over { $key } more unevenly than its maxSkew of { $skew } allows.
tolerate-taint = Tolerate { $taint }, if the Pod is meant for those nodes.
remove-taint = Remove the taint { $taint } from { $node }, if it is not needed any more.
label-node = Label { $node } with { $labels }, if those labels really describe the node.
drop-node-selection = Let the Pod run on any node.
raise-max-skew = Allow a maxSkew of { $skew }.
prefer-instead = { $is_anti ->
    [yes] Make the anti-affinity preferred instead of required.
   *[no] Make the affinity preferred instead of required.
  }
drop-host-port = Remove hostPort { $port }. A Service can reach the Pod without it.
raise-priority = Give the Pod a priority above { $priority }. The scheduler then removes these Pods to make room: { $victims }.

## The node

pod-node-missing = The Pod cannot run: its nodeName is { $node }, and there is no such node.
pod-node-off = The Pod is not running: its node { $node } is powered off.
pod-kubelet-stopped = { $is_running ->
    [yes] The Pod's containers are still running, but the kubelet on { $node } is not. Nothing probes or restarts them.
   *[no] The kubelet on { $node } is not running, so nothing starts the Pod's containers.
  }
pod-node-silent = { $is_running ->
    [yes] The Pod's containers are still running, but its node { $node } is not reporting to the control plane.
   *[no] The Pod is not running, and its node { $node } is not reporting to the control plane.
  }
pod-not-taken-up = The Pod is assigned to { $node }, but the kubelet has not picked it up yet.
pod-no-runtime = The kubelet on { $node } can neither start nor stop the Pod: the container runtime does not answer.
pod-status-stale = { $is_ready ->
    [yes] The Pod's status is out of date: it still says { $phase } and Ready.
   *[no] The Pod's status is out of date: { $phase } is the last status that its kubelet has reported.
  }
use-node = Set nodeName to { $node }.
leave-to-scheduler = Remove nodeName, and let the scheduler choose.

## Volumes and network

pod-waits-for-volume = The Pod cannot start until its volume { $volume } is mounted.
pod-has-no-network = The Pod cannot start: the network plugin on { $node } cannot set up its network.
pod-addresses-used-up = The Pod cannot get an IP address. The range { $range } of { $node } contains { $count } addresses for Pods, and all are taken.
pod-is-being-set-up = The kubelet on { $node } is setting up the Pod.
free-addresses = Run fewer Pods on that node, and keep its maxPods below the number of its addresses.

## ConfigMaps and Secrets

mounts-missing-object = The Pod cannot start: its volume { $volume } needs { $object }, which does not exist.
mounts-missing-key = The Pod cannot start: its volume { $volume } needs the key { $key }, which { $object } does not contain.
reads-missing-object = The container { $container } cannot start: its environment needs { $object }, which does not exist.
reads-missing-key = The container { $container } cannot start: its environment needs the key { $key }, which { $object } does not contain.
object-has-keys = { $count ->
    [0] { $object } has no keys.
    [one] The only key of { $object } is { $keys }.
   *[other] The keys of { $object } are { $keys }.
  }
refer-to-object = Refer to { $object }.
refer-to-key = Refer to the key { $key }.
create-referenced = If you only want to see whether the Pod starts, create { $object } with placeholders.
add-key = Add the key { $key } to { $object }, with its real value.

## Images

image-is-pulled = { $node } is pulling the image { $image }.
image-name-invalid = "{ $image }" is not a valid image name: { $reason }.
image-never-pulled = The image { $image } is not on { $node }, and the pull policy Never forbids pulling it.
image-tag-missing = The image cannot be pulled: { $repository } has no tag { $tag }.
image-repository-missing = The image { $image } cannot be pulled: { $registry } has no repository of that name.
image-registry-unknown = The image { $image } cannot be pulled: there is no registry { $registry }.
registry-fails = { $state ->
    [down] The image { $image } cannot be pulled: the name of the registry { $registry } does not resolve.
    [limited] The image { $image } cannot be pulled: the registry { $registry } answers 429 Too Many Requests.
   *[silent] The image { $image } cannot be pulled: the registry { $registry } does not answer.
  }
registry-slow = The image { $image } is being pulled, and the registry { $registry } runs at only { $percent }% of its usual speed.
image-needs-login = The image { $image } cannot be pulled: { $registry } requires a login, and the Pod has no imagePullSecrets.
pull-secret-missing = The image { $image } cannot be pulled: it needs a login, and { $secret } in the Pod's imagePullSecrets does not exist.
pull-secret-other-registry = The image cannot be pulled: { $registry } requires a login, and { $secret } in the Pod's imagePullSecrets contains no credentials for that registry.
pull-secret-refused = The image cannot be pulled: { $registry } refuses the user name or the password in { $secret }.
image-disk-full = The image { $image } does not fit on the disk of { $node }.
image-pull-retried = The last pull of { $image } failed. Nothing prevents the pull any more, and the kubelet will try again after a delay (its back-off).
image-has-tags = Its tags include { $tags }.
use-image = Use the image { $image }.
correct-image = Correct the name of the image, or push an image of that name.
allow-pull = Set the pull policy to IfNotPresent.
use-cached-image = Set the pull policy to IfNotPresent: the image is already cached on the node.
registry-returns = Wait until { $registry } works again. Until then, the image can only be pulled from a mirror, a registry that has a copy of it.
use-pull-secret = Add { $secret } to the Pod's imagePullSecrets.
create-pull-secret = Store valid credentials for { $registry } in a Secret with kubectl create secret docker-registry, and list that Secret in imagePullSecrets.
image-not-pushed = The image { $image } cannot be pulled: it exists in { $tool } on the workstation, but has not been pushed.
image-only-local = The image { $image } cannot be pulled: { $local } exists only in { $tool } on the workstation, and nodes pull from registries.
image-rebuilt = { $image } was built again with { $tool }, but not pushed again.
image-tag-cached = The container { $container } uses an old build of { $image }. The tag was pushed again, but { $node } already cached an image with that tag, so it does not pull the new one.
image-tag-moved = The container { $container } uses an old build of { $image }: the tag was pushed again after the container started.
image-user-unknown = The container { $container } cannot be created: the image { $image } specifies USER { $user }, which is not in its /etc/passwd or /etc/group.
push-image = Push the image.
push-and-use-image = Push the image as { $image }, and use that name.
pull-always = Set the pull policy to Always, so that the kubelet checks the registry every time it starts the container.
use-new-tag = It is better to give every build a new tag, and to put that tag into the Pod's image field.
replace-old-pods = Replace the Pods.
copy-executable = Make the file executable in the Dockerfile, with COPY --chmod=755, and push the image with a new tag.
add-image-user = Set USER to a numeric ID, or create the user with RUN adduser. Then push the image with a new tag.

## Creating and starting a container

container-starts = The container { $container } is being started.
container-gets-image = The container { $container } is about to start again with the image { $image }.
image-runs-as-root = The kubelet refuses to start the container { $container }: it sets runAsNonRoot, but its image { $image } runs as root.
user-is-root = The kubelet refuses to start the container { $container }: it sets both runAsNonRoot and runAsUser 0, which is root.
image-user-is-a-name = The kubelet refuses to start the container { $container }: it sets runAsNonRoot, but { $image } specifies its user by name ({ $user }). Without a numeric ID, the kubelet cannot verify that this is not root.
missing-sub-path = The container { $container } finds an empty directory instead of a file: it mounts the subPath { $path } of { $object }, which contains no such file. { $count ->
    [0] It is empty.
   *[other] Its files are { $keys }.
}
missing-profile = The container { $container } cannot start: it asks for the { $kind } profile { $profile }, which { $node } cannot load.
container-not-created = The container { $container } cannot be created: { $message }
container-is-retried = The container { $container } could not be created ({ $message }). Everything that it references now exists, and the kubelet will try again.
post-start-fails = The kubelet kills the container { $container }, because its postStart hook fails: { $message }
post-start-runs = The postStart hook of { $container } has been running for { $time }. The container counts as started only when it ends.
run-as-user = Run it as user { $user }. The image has to work without root.
folder-over-file = The container { $container } cannot start: the volume { $volume } is a folder, and it is mounted at { $path }, which is a file of the image.
mount-one-file = Mount only one file of the volume, by naming it in subPath.
use-sub-path = Mount the subPath { $path }.
install-profile = Install the profile on every node that may run the Pod, or correct its name.
correct-hook = Correct the hook so that it succeeds quickly.
command-not-found = The container { $container } cannot start: the image { $image } does not contain the program { $command }.
command-is-a-line = The container { $container } cannot start: "{ $command }" is treated as the name of a single program. No shell splits it into words.
command-is-hidden = The container { $container } cannot start: the volume at { $path } hides the image's program { $command }.
command-not-in-volume = The container { $container } cannot start: { $command } is not in its volume { $volume }.
command-not-executable = The container { $container } cannot start: it has no permission to execute { $command }.
command-cannot-start = The container { $container } cannot start: { $message }
command-is-an-option = The container { $container } cannot start: its command begins with the option { $command }, not with a program. The command field replaces the image's entrypoint.
command-leaves-foreground = The container { $container } is restarted again and again: it runs "{ $command }", which ends with exit code 0. The image's own command, "{ $own }", keeps running in the foreground.
keep-entrypoint = Put the image's program before the options, or give them as args.
stay-in-foreground = Run the image's own command. A container stops as soon as its first process ends.
use-command = Run { $command }, which the image contains.
run-in-shell = Run the line in a shell, with sh -c.
split-command = Make each word a separate item of the command list.
use-image-command = Run the image's own command, or use an image that contains this program.
mount-elsewhere = Mount the volume elsewhere, or use subPath to mount individual files from it.
make-executable = Make the files of the volume executable, with defaultMode 0755 (493).
command-lacks-interpreter = The container { $container } cannot run { $command }: the script is there, but the image lacks the program in its #! line.
change-interpreter = Begin the script with #!/bin/sh, or use an image that contains that interpreter.

## Init containers, and servers that a container needs

init-works = The init container { $container } has been running for { $time }. The other containers start when it has ended.
init-does-not-end = The init container { $container } has not ended after { $time }. The other containers cannot start before it does.
init-is-a-server = The init container { $container } is a server on port { $port }, and never ends. So the other containers never start.
init-runs-command = It is running: { $command }
let-init-end = Provide what it waits for, or give it a command that ends. An init container that is meant to keep running needs restartPolicy: Always.
make-sidecar = If it is meant to keep running, make it a sidecar with restartPolicy: Always.
waits-for-server = { $is_lookup ->
    [yes] The { $is_init ->
        [yes] init container
       *[no] container
      } { $container } waits for { $target }, and that name does not resolve.
   *[no] The { $is_init ->
        [yes] init container
       *[no] container
      } { $container } waits for { $target }, which does not answer.
  }
ends-without-server = { $is_lookup ->
    [yes] The container { $container } ends with exit code { $code }. It needs { $target }, and that name does not resolve.
   *[no] The container { $container } ends with exit code { $code }. It needs { $target }, which does not answer.
  }
probe-needs-server = { $is_lookup ->
    [yes] The { $probe } probe depends on { $target }, and that name does not resolve.
   *[no] The { $probe } probe depends on { $target }, which does not answer.
  }

## A container that has ended

container-crashes = The { $is_init ->
    [yes] init container
   *[no] container
  } { $container } ends with exit code { $code }{ $is_at_once ->
    [yes] {" "}as soon as it starts
   *[no] {" "}after { $lifetime }
  }{ $restarts ->
    [0] .
    [one] , and has been restarted once.
   *[other] , and has been restarted { $restarts } times.
  }
container-ends-and-restarts = The container { $container } does its work and ends with exit code 0. But its restartPolicy is Always, so the kubelet starts it again{ $restarts ->
    [0] .
    [one] : once so far.
   *[other] : { $restarts } times so far.
  }
container-was-killed = The container { $container } was stopped externally, and exited with code { $code }.
container-was-lost = The container { $container } stopped because its node went down.
wrong-architecture = The image { $image } is built for { $architecture }, and the node's processor cannot run it.
port-taken-in-pod = The container { $container } cannot listen on port { $port }: the container { $other } already uses that port. The containers of a Pod share their ports.
port-taken-on-node = The container { $container } cannot listen on port { $port }: { $other } already uses that port. Both use the node's own network.
runs-in-a-copy = podlab ran the container on a copy of its node, where no requests come in and all its calls to other servers succeed. It did not fail there.
shell-without-input = Its command is only a shell, and a shell without input ends at once.
restart-on-failure = If it is meant to run once, set restartPolicy to OnFailure or Never.
keep-running = If it is meant to keep running, give it a command that stays in the foreground. For work that ends, use a Job.
use-other-architecture = Use an image that is built for the node's architecture, or a node that matches the image's architecture.
use-other-port = Have one of the two programs listen on another port. containerPort alone does not change that.
data-is-locked = The container { $container } cannot lock its data files, and { $other } uses { $claim } too. Only one server can use these files.
data-left-on-node = The hostPath volume { $path } does not follow its Pod to another node. The earlier data is still on { $node }. To keep data wherever the Pod runs, use a PersistentVolumeClaim.
data-misses-claim = { $claim } is mounted at { $mount }, but the image declares { $folder } as a VOLUME. Data written there bypasses the PVC, and is lost with the container. To keep it, mount the PVC at { $folder }.
one-server-per-claim = Run one server per PVC: one replica with the Recreate strategy, or a StatefulSet with volumeClaimTemplates.
await-restart = Wait for the next restart.
read-the-log = Fix the error that the program reports. To read its whole log, run: { $command }
oom-needs-more = The kernel kills the container { $container } (OOMKilled): it needs { $needed } of memory, and its limit is { $limit }.
oom-keeps-growing = The container { $container } is OOMKilled at its memory limit of { $limit }. Without a limit, it uses { $needed } within { $time }, and is still growing.
oom-under-load = The container { $container } went over its memory limit of { $limit } after { $lifetime }, so the kernel killed it (OOMKilled).
oom-of-node = { $node } ran out of memory, and its kernel killed the container { $container } (OOMKilled).
memory-limit-too-small = The Pod cannot start: its memory limit in bytes is { $limit }, too little even to set the Pod up. The suffix m means thousandths of a byte; for mebibytes, write Mi.
memory-without-load = When it runs alone and serves no requests, the container uses { $needed } of memory.
memory-beyond-node = Even when it runs alone, it needs more memory than the node provides.
raise-memory-limit = Raise the memory limit to { $limit }.
find-the-leak = Find out why the program's memory usage keeps growing. A higher limit only delays the kill.
request-memory = Give the Pods on that node memory requests and limits that match what they use.

## The setting that breaks a container

needs-writable-root = The container { $container } fails: it writes to its root file system, which readOnlyRootFilesystem forbids.
needs-other-user = The container { $container } fails as user { $user }. As the image's own user, { $own }, it works.
needs-capabilities = The container { $container } fails: it needs a Linux capability that its securityContext drops.
blocked-by-profile = The container { $container } fails: its { $profile } profile forbids something that the program needs.
confused-by-service-links = The container { $container } fails: the kubelet sets variables for every Service, such as { $variable }, and the program mistakes one of them for its own setting.
needs-variable = The container { $container } fails: it needs the variable { $variable }, which is not set.
bad-variable = The container { $container } fails with { $variable }={ $value }. Without that variable it works.
bad-variable-source = The container { $container } fails with the value of { $variable } that it gets from { $object }. Without that variable it works.
bad-mount = { $obstacle ->
    [lost-found] The container { $container } requires an empty folder at { $path }, but the volume { $volume } contains lost+found. PGDATA must name a subfolder.
    *[other] The container { $container } fails with the volume { $volume } at { $path }. It works with the image's own files at that path.
    }
bad-mount-source = The container { $container } fails with the files of { $object } at { $path }. It works with the image's own files at that path.
complains-of-mount = The container { $container } reports an error about a file in { $path }, which comes from { $object }.
read-only-mount = The container { $container } fails: it writes to { $path }, which is mounted read-only.
near-variable = It defines a variable with a similar name, { $variable }.
mount-empty-dirs = Mount an emptyDir on each folder that it writes to: { $folders }.
allow-writing = Allow the container to write there.
prepare-for-user = Use an image that is made to run without root, or give user { $user } the files and ports that it needs.
run-as-image-user = Run it as the image's own user.
keep-capabilities = Keep the default capabilities, or add back the ones that it needs.
correct-profile = Allow it in the profile, or choose another profile.
disable-service-links = Set enableServiceLinks to false.
set-variable = Set { $variable } to its real value.
rename-variable = Rename the variable to { $variable }.
correct-variable = Give { $variable } a value that works, or remove it.
secret-ends-in-line-break = The value of { $key } in { $secret } ends with a line break; echo adds one unless it is given -n. The program gets the line break as part of the value.
remove-line-break = Store the value without the line break.
correct-files = Correct the files in { $object }. If the mount hides files that the program needs, use subPath.
correct-mount = Check what the volume contains, and who may write to it. A mount hides the image's files at that path.

## Probes

probe-passes-later = The container { $container } is starting. Its { $probe } probe will pass in about { $wait }.
probe-passes = The { $probe } probe of { $container } would pass now. The kubelet has not run it again yet.
probe-initial-delay = The { $probe } probe of { $container } first runs { $delay } after the start. Until then the Pod is not ready.
probe-not-run = This is a prediction: the kubelet first runs the probe { $delay } after the container starts.
probe-fails = The { $probe } probe of { $container } fails.
probe-forced = The readiness probe of { $container } fails because the Pod has the annotation { $annotation }, which podlab uses to inject this failure.
remove-probe-annotation = Remove the annotation.
slow-starter = The container { $container } is killed before it has finished starting: it needs about { $needed }, and its { $probe } probe allows only { $allowed }.
killed-by-probe = The kubelet killed { $container } after { $lifetime }, because its { $probe } probe failed. After a fresh start the probe passes.
probe-restarts = { $restarts ->
    [0] The kubelet kills a container that keeps failing this probe.
    [one] The kubelet kills a container that keeps failing this probe. It has been restarted once.
   *[other] The kubelet kills a container that keeps failing this probe. It has been restarted { $restarts } times.
  }
add-startup-probe = Add a startup probe that gives the container { $allowed } to start. The liveness probe begins only after the startup probe has passed.
allow-longer-start = Change the startup probe so that the container has { $allowed } to start.
drop-initial-delay = Remove initialDelaySeconds: the probe would pass already.
probe-wrong-port = The { $probe } probe fails: it checks port { $port }, but { $program } listens on { $ports }.
probe-no-listener = The { $probe } probe fails: it checks port { $port }, but the container { $container } listens on no port at all.
probe-loopback = The { $probe } probe fails: it checks port { $port } at the Pod's address, but { $program } listens only on 127.0.0.1.
probe-port-name = The { $probe } probe fails: it checks the port named { $name }, but the container { $container } declares no port with that name.
probe-status = The { $probe } probe fails: it requests { $path }, and { $program } answers { $status }.
probe-plain-text = The { $probe } probe fails: it uses plain HTTP, but { $program } expects HTTPS on port { $port }.
probe-grpc = The { $probe } probe fails: it calls gRPC's health service, and { $program } does not answer SERVING.
probe-timeout = The { $probe } probe times out: the answer takes { $took }, and the probe waits only { $timeout }.
probe-no-answer = The container { $container } runs, but its { $probe } probe gets no answer at all: the program hangs.
probe-no-command = The { $probe } probe fails: it runs "{ $command }", but the image { $image } contains no executable with that name.
probe-command-fails = The { $probe } probe fails: it runs "{ $command }", which ends with exit code { $code }.
probe-output = The probe prints: { $output }
probe-old-variable = The { $probe } probe fails with the value of { $variable } that { $container } read at startup. { $object } now contains a different value.
ask-port = Make the probe check port { $port }.
ask-path = Set the probe's path to { $path }.
raise-timeout = Raise the probe's timeout to { $timeout }, or make it check something that answers faster.
listen-everywhere = Have the program listen on 0.0.0.0.
kubelets-self-signed = metrics-server gets no metrics from any node: it verifies the certificates of the kubelets, and each kubelet has signed its certificate itself.
skip-kubelet-verification = Let metrics-server accept any certificate. That is for test clusters only.
sign-kubelet-certificates = Or set serverTLSBootstrap in the configuration of each kubelet, and approve its certificate request.
probe-other-command = Probe with a program that the image contains, or use httpGet or tcpSocket, which do not run a program.
await-liveness-kill = Wait until the liveness probe fails often enough for the kubelet to restart the container.
add-liveness-probe = Replace the Pod. With a liveness probe, the kubelet would restart a container that hangs.
restart-for-variable = Replace the Pod. A container reads its environment only when it starts.

## Running

pod-is-ready = { $containers ->
    [one] The Pod runs on { $node }, and is ready.
   *[other] The Pod runs on { $node }, and its { $containers } containers are ready.
  }
pod-has-restarted = The Pod is ready, but { $container } has been restarted { $restarts ->
    [one] once,
   *[other] { $restarts } times, the last time
  } { $ago } ago: { $why ->
    [liveness] its liveness probe failed.
    [startup] its startup probe failed.
    [image] its image changed.
    [memory] it was OOMKilled.
    [node] its node went down.
    [signal] a signal ended it, with exit code { $code }.
   *[exit] it ended with exit code { $code }.
  }
pod-status-lags = The Pod's containers are ready, but its status does not say so yet.
pod-is-finishing = The Pod's containers have done their work. Its status does not say so yet.
pod-partly-done = The container { $container } has done its work. The Pod completes when its other containers have ended too.
readiness-gate = { $is_set ->
    [yes] The containers are ready, but the Pod is not: the condition of its readiness gate { $gate } is not True.
   *[no] The containers are ready, but the Pod is not: nobody has set the condition of its readiness gate { $gate }.
  }
resize-is-stuck = The Pod runs with its old resources, because its resize is stuck ({ $reason }): { $message }
set-gate = Bring back the controller that sets { $gate }. For this one Pod you can set it yourself.
take-resize-back = Revert the Pod's resources, or free up capacity on the node.

## Terminating

pod-deletion-unconfirmed = The Pod was deleted, and stays Terminating until the kubelet on { $node } confirms that it has stopped.
pod-in-pre-stop = The Pod was deleted, and waits for the preStop hook of { $container }. Its grace period ends in { $left }.
pod-ignores-signal = The Pod was deleted, but "{ $command }" { $why ->
    [assumed] is a script that podlab does not run. podlab assumes that it has no handler for { $signal }, which PID 1 then ignores
    [unhandled] has no handler for { $signal }, and a process with PID 1 ignores a signal that it has no handler for
    [waits] waits for a command to end before it handles { $signal }
   *[ignored] ignores { $signal }
  }. It gets SIGKILL in { $left }.
pod-handle-signal = Make the program exit on SIGTERM. In a shell script, start it with exec, or set a trap and wait with "sleep 1 & wait". Until then, every stop takes the whole grace period.
pod-shuts-down = The Pod was deleted, and { $container } has not ended yet. It gets SIGKILL in { $left } at the latest.
pod-network-not-removed = The Pod was deleted and its containers have ended, but the network plugin of { $node } cannot remove its network.
pod-awaits-job-controller = The Pod was deleted, and stays until the Job controller has counted it.
pod-is-being-removed = The Pod was deleted, and will be gone in a moment.
force-deletion = Force delete the Pod only if you are sure that its node is off. Otherwise the Pod and its replacement may run at the same time, and damage their data.
force-while-stopping = If you cannot wait, force delete the Pod. That frees its name at once, but its container keeps running on the node until it exits or its grace period ends.

## Ended for good

pod-succeeded = The Pod has completed: its containers have ended with exit code 0.
pod-failed = The Pod has failed. { $message }
pod-not-restarted = The Pod has failed permanently. The kubelet does not start it again.
pod-deadline-exceeded = The kubelet terminated the Pod, because it ran for longer than its activeDeadlineSeconds allow: { $deadline }.
pod-evicted = The kubelet on { $node } evicted the Pod. { $message }
pod-over-storage-limit = The Pod was evicted, because it wrote more than its own limit allows. { $message }
pod-rejected = The kubelet on { $node } rejected the Pod. { $message }
pod-rejected-for-label = The kubelet on { $node } rejected the Pod: its nodeSelector asks for the label { $label }, and the node does not have it.
pod-rejected-for-affinity = The kubelet on { $node } rejected the Pod, because the node did not match the Pod's nodeSelector or required node affinity.
pod-rejected-at-restart = The Pod ran on this node until the kubelet was restarted. At startup, the kubelet checks all its Pods again, and terminates those that no longer fit the node.
pod-ended-by-kubelet = The kubelet on { $node } terminated the Pod. { $message }
pod-preempted = The scheduler preempted the Pod to make room for { $preemptor }, whose priority is { $priority }. The Pod's own priority is { $own }.
pod-disrupted = It was disrupted ({ $reason }): { $message }
raise-deadline = Allow it more time, or remove the deadline.
raise-storage-limit = Raise the limit, or have the program write less.
request-what-it-uses = Set the Pod's resource requests to what it really uses. The kubelet first evicts the Pods that use more than they request.
unbind-pod = Remove nodeName, so that the scheduler chooses a node on which the Pod fits.
replace-rejected-pod = Make sure that a node meets the Pod's requirements. Then delete the Pod and create it again, because a rejected Pod never restarts.
drop-sysctl = Remove the sysctl, or allow it on the node with allowedUnsafeSysctls.
delete-ended-pod = Delete the Pod. It will never run again, and its controller creates a new Pod in its place.
reads-unset-variable = The container { $container } reads the variable { $variable }, which is not set.
variable-source-optional = The variable is meant to come from { $object }, which does not provide it. The reference is optional, so the container starts without it.
variable-added-later = { $object } now contains the key { $variable }, but the container has not restarted since the key was added.
variable-not-imported = { $object } contains the key { $variable }, but the container does not import it.
import-variables = Import the keys of { $object } into the container as environment variables.
correct-value = Correct the value of { $variable }.
file-elsewhere = The container { $container } cannot open { $path }. That file is in the volume { $volume }, which is mounted at { $mount }.
file-not-mounted = The container { $container } cannot open { $path }. That file is in the volume { $volume }, which the container does not mount.
file-not-in-object = The container { $container } cannot open { $path }. That folder comes from { $object }, which contains no such file.
file-nowhere = The container { $container } cannot open { $path }. Its image contains no such file, and no volume is mounted there.
file-near = The file { $path } has a similar name.
file-in-read-only-mount = The container { $container } cannot write { $path }, because the volume { $volume } is mounted read-only.
file-in-object = The container { $container } cannot write { $path }, because { $object } is mounted there, and such a volume is always read-only.
file-in-read-only-root = The container { $container } cannot write { $path }. Its root file system is read-only, and no volume is mounted there.
file-denied = The container { $container } may not use { $path }. It runs as user { $user }, and the files of the volume { $volume } belong to root.
file-no-token = The container { $container } cannot log in to the Kubernetes API, because the token of { $object } is not mounted.
volume-unused = The Pod declares the volume { $volume }, but no container mounts it, so { $container } does not see its files.
volume-misplaced = The container { $container } mounts the volume { $volume } at { $mount }, but its program uses { $path }.
volume-empty = The container { $container } mounts { $object } at { $mount }, but the volume contains no files.
mount-volume-at = Mount the volume { $volume } at { $path }.
mount-volume = Mount the volume { $volume } where the program looks for its files.
add-file = Add the file { $key } to { $object }.
use-file = Use the path { $path }.
mount-writable = Allow the container to write there.
set-file-group = Set fsGroup to { $group }, so that the kubelet gives the volume's files to that group.
mount-token = Mount the ServiceAccount token in this Pod.
login-differs = { $is_password ->
    [yes] The container { $container } reaches { $server }, but the two are given different passwords.
   *[no] The container { $container } reaches { $server }, but logs in as a user that the server was not configured to create.
}
login-lacking = { $is_password ->
    [yes] The container { $container } reaches { $server }, but is not given that server's password.
   *[no] The container { $container } reaches { $server }, but is not given the name of that server's user.
}
login-server-suspect = The container { $container } reaches { $server }, which answers with an error.
login-password-unread = The container { $container } is given a password in { $variable }, but no argument passes it on, so the server runs without one.
login-make-same = { $is_password ->
    [yes] Give both the same password, ideally from one Secret. An existing database keeps its original password.
   *[no] Give both the same user name.
}
call-fails = { $result ->
    [name] The container { $container } cannot resolve { $target }.
    [connection] The container { $container } cannot connect to { $target }.
    [status] The container { $container } calls { $target }, and gets the status { $status }.
   *[silence] The container { $container } calls { $target }, and gets no answer.
}
call-refused-by-api = The Kubernetes API rejects a request from the container { $container }.
neighbour-shares = podlab saw no failed calls from { $workload }. But { $other } is unhealthy, and both use { $object }, so one may depend on the other.
neighbour-unwell = podlab does not know the cause. In the same namespace, { $other } is also unhealthy.
port-from-default = The container { $container } listens on its default port, because { $variable } is not set.
use-setting = Use { $value } in that setting instead.
origin-dockerfile = The image gets that from { $file }, line { $line }: { $text }
origin-dockerfile-lacks = The image was built from { $file }, which contains no { $instruction } { $word }.
log-line = { $text }
log-end = podlab cannot find the cause. The log of { $container } ends with these lines:
restore-referenced = Create { $object } with the content that the application expects. podlab cannot know that content.
swapped-mounts = The container { $container } mounts the volumes { $one } and { $other } at each other's paths. It works when the two are swapped.
swap-mounts = Swap the two mount paths.
use-data-subfolder = Keep the data in a folder inside the volume, by setting PGDATA to { $folder }.
container-has-no-command = The container { $container } cannot be created: neither its spec nor its image { $image } says what to run.
pod-suffers = The Pod runs on { $node } and is ready, but it has a problem that its status does not show.
container-is-throttled = The container { $container } is throttled: it uses all of its CPU limit of { $limit }m, and has to wait for more.
container-starts-slowly = The container { $container } is slow to start, because it is throttled by its CPU limit of { $limit }m.
container-makes-requests-wait = The container { $container } is throttled by its CPU limit of { $limit }m: its requests wait about { $wait } for CPU.
container-starts-on-saturated-node = The container { $container } is slow to start, because { $node } is out of CPU. Its containers share the CPU in proportion to their CPU requests.
container-waits-for-saturated-node = Requests to the container { $container } wait about { $wait }, because { $node } is out of CPU. Its containers share the CPU in proportion to their CPU requests.
stand-in-cpu-is-a-guess = A placeholder's CPU usage is a guess. The real program may need more or less.
neighbour-job = podlab saw no failed calls from { $workload }. But { $other } in the same namespace cannot finish, and may be meant to prepare what it needs.
volume-unshared = The Pod declares the volume { $volume }, but the container { $container } does not mount it.
program-lacks-argument = The script { $program } reads an argument, and the container { $container } starts it without any.
pod-lacks-handler = The Pod cannot start: its RuntimeClass requires the handler { $handler }, which is not configured in containerd on { $node }.
install-handler = Add that runtime to /etc/containerd/config.toml on the node, or let the RuntimeClass select the nodes that support it.
probe-with-http = Set the probe's scheme to HTTP.
probe-no-tls = The { $probe } probe fails: it uses HTTPS, but { $program } speaks plain HTTP on port { $port }.
