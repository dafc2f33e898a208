# Findings about requests that the API has refused.

## The learner's command

command-none-refused = The API server has not rejected any command.
command-refused = The API refused "{ $line }".
command-unanswered = "{ $line }" did not reach an API server.
command-would-pass = The problem that stopped "{ $line }" is gone. Run the command again.
command-no-server = The kubeconfig does not specify a server: { $message }
command-wrong-address = The kubeconfig points to { $url }, which is not the API server: { $message }
command-path-broken = The certificate of { $url } is not valid: { $message }
command-untrusted = kubectl cannot make a trusted connection to { $url } with this kubeconfig: { $message }
command-certificate-expired = The client certificate in the kubeconfig expired at { $date }.
command-certificate-early = The client certificate in the kubeconfig is not valid yet.
command-certificate-foreign = The client certificate in the kubeconfig was not signed by the cluster's certificate authority.
command-check-kubeconfig = Check the context and its server with "kubectl config view --minify".
command-new-certificate = Get a new certificate with a CertificateSigningRequest or, for the administrator, with "kubeadm certs renew admin.conf".
command-version-not-served = The manifest uses { $version } for the { $kind }. This cluster serves it in { $served }.
command-kind-unknown = The cluster does not serve the kind { $kind } in { $version }: no CustomResourceDefinition defines it.
command-kind-misspelt = The manifest says kind: { $kind }. The kind is spelt { $meant }.
command-write-version = Use apiVersion: { $served }. The fields may differ in that version.
command-install-definition = Install its CustomResourceDefinition first.

## The control plane

server-failed = The request failed in the control plane: { $message }
server-overloaded = The API server is overloaded and refuses requests. The priority level { $level } has { $seats } seats for requests in progress. All are taken, and { $waiting } more requests are waiting.
server-busiest-user = The requests of { $user } have occupied seats for the longest time. They match the FlowSchema { $schema }.
server-limit-user = Make the busiest client send fewer requests, or give it a small priority level of its own.

## Authentication and authorisation

access-bad-token = The API server does not accept the token: { $problem }
access-no-credentials = The request has no certificate or token that the API server accepts.
access-new-token = Get a new token with "kubectl create token".
access-may-not-impersonate = The caller is not allowed to impersonate { $target }: --as requires the impersonate verb.
access-escalation = { $user } would grant permissions that it does not hold itself. RBAC allows that only with the bind or escalate verb.
access-forbidden = { $user } may not { $verb } { $resource } { $is_namespaced ->
        [yes] in the namespace { $namespace }
       *[no] at the cluster scope
    }.
access-no-binding = No binding gives { $user } a role that allows { $verb } on { $resource }.
access-groups = { $user } is in the groups { $groups }.
access-no-mode-allows = The API server authorises by { $modes }, without RBAC, and no mode allows the request.
access-mode-denies = The authorisation mode { $mode } denies it. { $reason }
access-webhook-failed = The authorisation webhook could not be called: { $message }
access-grant = If the caller is meant to do this, grant only this permission.
grant-role-missing = { $binding } refers to { $role }, which does not exist, so it grants nothing.
grant-role-of-other-kind = { $role } exists with the same name, but it is a different kind of role.
grant-other-namespace = { $binding } grants that, but only in its own namespace, { $namespace }.
grant-other-subject = { $binding } grants that to the { $named }. The caller is the { $caller }.
grant-other-verb = { $role } allows { $verbs } on { $resource }, but not { $verb }.
grant-other-group = { $role } lists { $resource } under the API group { $groups }, but that resource belongs to the group "{ $group }".
grant-other-resource = { $role } lists the resource { $named }, but the request is for { $resource }.
grant-other-name = { $role } allows that only for the { $resource } named { $names }.
grant-binding-deleted = { $binding } was deleted, so { $account } lost the permissions that it granted.
grant-bind-again = Create the binding again.
grant-bind-role = Bind { $role }. A roleRef cannot be changed, so the binding is recreated.
grant-name-subject = Change the binding's subject to the { $caller }.
grant-add-rule = If the caller is meant to do this, add the rule to { $role }.

## Admission

flag-plugin-refuses = The admission plugin { $plugin } refuses it: { $message }
flag-meet-plugin = Change the request, or remove { $plugin } from --enable-admission-plugins.
flag-lacks-key = kube-apiserver on { $node } can't read { $object }, which was stored with a key or provider that is no longer configured: { $error }
flag-kubelet-cannot-watch = The kubelet can't get { $object } from the API server.
flag-restore-key = Add the old key to the file that --encryption-provider-config names. For objects that are not encrypted, add the provider identity. Then restart kube-apiserver.

admission-names-missing = The Pod needs { $object }, which does not exist.
admission-name-other = Use { $object }.
admission-create = Create { $object }.
admission-drop-class = Remove the reference to { $object }, or create that object.
admission-pod-security = The Pod is refused: the namespace { $namespace } enforces the Pod Security level { $level }, and the Pod fails these checks: { $checks }.
admission-harden = Run the container unprivileged and as a non-root user.
admission-meet-level = Change the Pod so that it meets the level { $level }.
admission-lower-level = Only if the Pod really needs it, lower the level to { $level }. That applies to every Pod in the namespace.
admission-policy = { $policy } denies it: { $message }
admission-policy-binding = { $binding } applies the policy here.
admission-meet-policy = Change the object so that it meets the policy.
quota-exceeded = { $quota } limits { $resource } to { $hard }, with { $used } already in use, so it rejects a request for { $added } more.
quota-filled-by-cron-job = { $object } created { $own } of the { $all } { $kind }s that count in this namespace. Its concurrencyPolicy and history limits control how many it keeps.
quota-raise = Raise the quota to { $amounts }.
quota-use-less = Request less, or free some of the quota by removing what is no longer needed.
quota-unspecified = { $quota } tracks { $resources }, so every container must specify a value for each tracked resource. The container { $container } does not.
quota-specify = Specify the resources of the container { $container }.
quota-give-defaults = Give the namespace a LimitRange with defaults.
limit-range-bound = { $range } allows { $is_maximum ->
        [yes] at most
       *[no] no less than
    } { $bound } of { $resource } per container. { $container } has a { $is_limit ->
        [yes] limit
       *[no] request
    } of { $amount }.
limit-range-violated = { $range } refuses it: { $violations }
limit-range-storage = { $is_maximum ->
    [yes] The PVC requests { $amount }, which is more than the { $bound } that { $range } allows.
   *[no] The PVC requests { $amount }, which is less than the { $bound } that { $range } requires.
}
limit-range-units = { $amount } is { $bytes } bytes, and { $bound } is { $bound_bytes }.
limit-range-request-storage = Request { $amount }.
limit-range-default-too-low = The container { $container } requests { $request } of { $resource } and has no limit. { $range } gives it the default limit { $limit }, which is less than its request.
limit-range-keep-within = Keep the requests and limits of the container { $container } within the LimitRange's bounds.
limit-range-set-limit = Give the container { $container } a limit of its own.

## Webhooks, and the Services that the API server calls

called-service-missing = The { $is_webhook ->
        [yes] webhook
       *[no] API
    } { $caller } is served by { $service } in the namespace { $namespace }, which does not exist.
called-service-lacks-port = The { $is_webhook ->
        [yes] webhook
       *[no] API
    } { $caller } is called on port { $port } of { $service }, which exposes only { $ports }.
called-service-not-ready = The { $is_webhook ->
        [yes] webhook
       *[no] API
    } { $caller } is served by { $service } in the namespace { $namespace }, which has no ready endpoint.
called-service-use = Call { $service } in the namespace { $namespace }.
called-service-use-port = Call port { $port }.
webhook-denied = The webhook { $webhook } denies it: { $message }
webhook-call-failed = The call to the webhook { $webhook } fails: { $message }
webhook-unknown-host = The webhook { $webhook } is at { $host }, a name that the API server cannot resolve.
webhook-untrusted = The API server does not trust the webhook { $webhook }: { $problem }
webhook-broken = The webhook { $webhook } cannot be called, so every request that it matches { $fails_closed ->
        [yes] is refused
       *[no] passes unchecked
    }.
webhook-fails-closed = With failurePolicy: Fail, the API server rejects every matching request while the webhook does not respond.
webhook-callable = { $object } has { $count ->
        [one] 1 webhook
       *[other] { $count } webhooks
    }, and no problem was found that would stop a call.
webhook-locked-out = This Pod cannot be created until the webhook { $webhook } answers, but it is the Pod that runs that webhook. Exempt its namespace with a namespaceSelector.
webhook-comply = Change the object as the webhook requires.
webhook-ignore-failures = Set failurePolicy: Ignore until the webhook is back. Requests pass unchecked meanwhile.
webhook-remove = Install the webhook's server. If it was removed permanently, delete its configuration.
webhook-mend-bundle = Give the webhook a valid certificate for its Service, and set caBundle to the CA certificate that signed it.

## The object of the request

request-quoted = The API server says: { $message }
request-no-namespace = The namespace { $namespace } does not exist.
request-create-namespace = Create the namespace first.
request-namespace-terminating = The namespace { $namespace } is being deleted, so nothing can be created in it.
request-not-in-namespace = { $object } does not exist in the namespace { $namespace }, but it exists in { $other }.
request-add-namespace = Run it with -n { $namespace }.
request-exists = { $object } already exists.
request-still-exists = The old { $object } is still being deleted, and holds the name until it is gone.
request-apply-instead = Change it with "kubectl apply", or choose another name.
request-modified = { $object } has changed since this copy of it was read: its resourceVersion or uid is out of date.
request-read-again = Read it again and repeat the change, or remove resourceVersion and uid from the manifest.
request-field-owned = The field { $field } belongs to another manager: { $conflict }.
request-force-conflicts = Leave the field out, or take it over with --force-conflicts.
request-immutable = The field { $field } of { $object } cannot be changed once the object exists.
request-mostly-immutable = Only a few fields in the spec of { $object } can be changed, and this is not one of them.
request-replace = Delete and recreate it, as "kubectl replace --force" does. Anything that it runs or stores is lost.
request-invalid = The field { $field } is not valid. { $problem }
request-eviction-blocked = { $budget } does not allow the eviction of { $pod }.
command-failed = "{ $line }" failed.
command-error = { $program } itself reports: { $error }
command-bad-line = Line { $line } of { $file } is: { $text }
command-correct-file = Correct the manifest, and run the command again.
command-reports = The command reports: { $error }
command-no-kubeconfig = kubectl found no kubeconfig on the machine where it ran, so it tried localhost:8080, where no API server listens.
command-use-kubeconfig = Run kubectl on the workstation, or name a file with --kubeconfig.
command-near-file = The file { $file } has a similar name.
command-correct-yaml = { $has_tab ->
    [yes] Indent the file with spaces. YAML allows no tabs there.
   *[no] Check the indentation, quotes and colons of that line and of the one before it.
}
command-correct-template = Correct that line of the template, or give it the value that it needs. helm template shows the result without installing it.
command-one-namespace = Leave out -n, or make it the same as metadata.namespace in the file.
quota-stray-defaults = No LimitRange in this namespace sets defaults. { $range } is in the default namespace, and applies only there.
grant-unused-account = { $binding } grants that permission to { $account }, but the Pod runs as the ServiceAccount default.
grant-unbound = { $role } would allow the refused request, but no binding grants the role to anyone.
grant-no-rule = The caller is bound to { $role }, but none of that role's rules allows the verb { $verb } on { $resource }.
grant-run-as = Run the Pod as { $account }.
grant-bind = Bind { $role } to the caller.
