# Findings about objects of any kind.

missing = { $object } does not exist.
deleted = { $object } was deleted.
near-name = There is { $object }, whose name is nearly the same.
other-namespace = There is { $object } in the namespace { $namespace }, but a name is looked up only in the namespace where it is used.
finalizers = { $object } was deleted, but stays until its finalizers are removed: { $finalizers }.
remove-finalizers = Bring back the controller that removes the finalizer. If there is none, remove it yourself; whatever it was to clean up stays behind.
condition = The condition { $condition } of { $object } is false: { $message }
nothing-wrong = podlab has found nothing wrong with { $object }. For this kind it checks only the conditions and the finalizers.
only-time = Nothing needs to be changed. Wait a little longer.
other-side = { $state ->
    [set] If that is as intended, the mistake is on the other side: { $object } has { $path }: { $value }
    [absent] If that is as intended, the mistake is on the other side: { $object } has no { $path }.
   *[unseen] If that is as intended, the mistake is on the other side, in { $path } of { $object }.
}
origin-line = That value is written in { $file }, line { $line }.
origin-place = It would belong in { $file }, near line { $line }.
custom-no-operator = Nothing acts on { $object }. It has no status, and no running Pod is allowed to list objects of the kind { $kind }.
custom-stand-in = Nothing acts on { $object }. Its operator would be { $operator }, but podlab runs only a stand-in for that image, and a stand-in does not call the API.
custom-install-operator = Install the operator for this kind. A CustomResourceDefinition only lets the API store the objects.
loses-placeholder = The value is only a placeholder. The container starts with it, but needs the real value to do its work.
loses-read-only-root = This gives up a protection: an intruder could then change the container's programs.
loses-user = This gives up a protection: the container then runs as the image's user, which is often root.
loses-capabilities = This gives up a protection: the container gets all default capabilities back, and not only the one that it needs.
loses-pod-security = This gives up a protection for every Pod in the namespace.
loses-budget = This gives up the budget's purpose: the only Pod may then be evicted, and the application is down meanwhile.
loses-replicas = This gives up capacity: fewer Pods then carry the load.
loses-placement = This gives up a rule about where the Pods run, which somebody wrote for a reason.
loses-taint = This gives up a protection: any Pod may then be scheduled on that node.
loses-webhook = This gives up a protection: requests then pass without the webhook's check.
loses-separation = That Secret belongs to { $workload }. Use it only if both are meant to have the same credentials.
loses-clean-up = This skips the clean-up that the finalizer stands for.
loses-quota = This raises what the namespace may take from the others, which its owner has to agree to.
loses-version = That tag exists, but may not be the version that you meant.
loses-data = The new claim is empty. If the application had data, it does not get that back.
stand-in = podlab cannot run the program of the image { $image }, so a stand-in runs in its place. It passes every probe, which says nothing about the real program.
limit-of-podlab = The last words of { $container } come from podlab, not from the program, which may well work on a real cluster: { $remark }
