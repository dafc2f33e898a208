# Findings about objects of any kind.

missing = { $object } does not exist.
deleted = { $object } was deleted.
near-name = There is { $object }, whose name is nearly the same.
other-namespace = There is { $object } in the namespace { $namespace }, but a name is looked up only in the namespace where it is used.
finalizers = { $object } was deleted, but stays until its finalizers are removed: { $finalizers }.
remove-finalizers = Bring back the controller that removes the finalizer. If there is none, remove it yourself; whatever it was to clean up stays behind.
condition = The condition { $condition } of { $object } is false: { $message }
nothing-wrong = Nothing is wrong with { $object }.
only-time = Nothing needs to be changed. Wait a little longer.
