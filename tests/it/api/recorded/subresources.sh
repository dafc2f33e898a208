# Mutating policies change the bodies of scale, binding, eviction and token.
mutate() {
  echo "== $1"
  kubectl apply -f - >/dev/null <<END
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: change}
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules: [{apiGroups: ['*'], apiVersions: [v1], resources: [$1], operations: ['*']}]
  mutations: [$2]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: change}
spec: {policyName: change}
END
  sleep 3
}

patch() { mutate "$1" "{patchType: JSONPatch, jsonPatch: {expression: \"[JSONPatch{op: 'add', path: '$2', value: $3}]\"}}"; }
configure() { mutate "$1" "{patchType: ApplyConfiguration, applyConfiguration: {expression: \"Object{$2}\"}}"; }

kubectl create deployment web --image=nginx --replicas=0
scale() {
  kubectl scale deployment web --replicas=$1
  kubectl get deployment web -o 'jsonpath={.spec.replicas}{"\n"}'
}
patch deployments/scale /spec/replicas 'object.spec.replicas > 2 ? 2 : object.spec.replicas'
scale 9
scale 1
configure deployments/scale 'spec: Object.spec{replicas: oldObject.spec.replicas + 2}'
scale 7
patch deployments/scale /spec/replicas -1
scale 2

token() {
  echo '{"apiVersion":"authentication.k8s.io/v1","kind":"TokenRequest","spec":{"audiences":["a"]}}' |
    kubectl create --raw /api/v1/namespaces/default/serviceaccounts/default/token -f - | jq -cS .spec
}
patch serviceaccounts/token /spec/expirationSeconds 'object.spec.expirationSeconds / 2'
token
patch serviceaccounts/token /spec/audiences/- "'b'"
token
patch serviceaccounts/token /spec/expirationSeconds 5
token
configure serviceaccounts/token 'spec: Object.spec{expirationSeconds: 700}'
token

bind() {
  kubectl run $1 --image=nginx --overrides='{"spec":{"schedulerName":"none"}}' >/dev/null
  echo '{"apiVersion":"v1","kind":"Binding","metadata":{"name":"'$1'"'$2'},"target":{"kind":"Node","name":"here"}}' |
    kubectl create --raw /api/v1/namespaces/default/pods/$1/binding -f - 2>&1 >/dev/null | sed -E 's/meta: .*/meta: .../'
  kubectl get pod $1 -o 'jsonpath={.spec.nodeName} {.metadata.labels} {.metadata.annotations}{"\n"}'
}
bind a ',"labels":{"run":"bound","rack":"7"},"annotations":{"by":"hand"}'
bind b ',"uid":"other"'
bind c ',"resourceVersion":"1"'
bind wrong ',"labels":{"rack":7}'
patch pods/binding /metadata/annotations "{'node': object.target.name}"
bind d
patch pods/binding /target/name "'there'"
bind e
configure pods/binding "metadata: Object.metadata{labels: {'at': object.target.name}}"
bind f

evict() {
  echo '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"'$1'"},"deleteOptions":{"gracePeriodSeconds":20}}' |
    kubectl create --raw /api/v1/namespaces/default/pods/$1/eviction -f - >/dev/null
  kubectl get pod $1 -o 'jsonpath={.metadata.deletionGracePeriodSeconds}{"\n"}'
}
patch pods/eviction /deleteOptions/gracePeriodSeconds 'object.deleteOptions.gracePeriodSeconds * 3'
evict e
configure pods/eviction 'deleteOptions: Object.deleteOptions{gracePeriodSeconds: 5}'
evict f
