# What policies see of a request, and the Secrets that a ServiceAccount lets its Pods use.
policy() {
  echo "== $1 $2"
  kubectl apply -f - >/dev/null <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: show}
spec:
  matchConstraints: {matchPolicy: $1, resourceRules: [{$2, operations: [CREATE, UPDATE]}]}
  validations:
  - expression: 'false'
    messageExpression: >-
      request.kind.version + ' for ' + request.requestKind.version + ', ' + request.resource.version + ' for ' +
      request.requestResource.version + ': ' + object.apiVersion + ' ' + object.kind + ' ' + string($3)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: show}
spec: {policyName: show, validationActions: [Warn]}
END
  sleep 3
}

autoscalers() {
  target='"maxReplicas":3,"scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"web"}'
  echo '{"apiVersion":"autoscaling/v1","kind":"HorizontalPodAutoscaler","metadata":{"name":"one"},
    "spec":{'$target',"targetCPUUtilizationPercentage":50}}' | kubectl create --dry-run=server -f -
  echo '{"apiVersion":"autoscaling/v2","kind":"HorizontalPodAutoscaler","metadata":{"name":"two"},
    "spec":{'$target'}}' | kubectl create --dry-run=server -f -
}

rule='apiGroups: [autoscaling], resources: [horizontalpodautoscalers]'
for match in Exact Equivalent; do
  policy $match "$rule, apiVersions: [v1]" object.spec.targetCPUUtilizationPercentage
  autoscalers
  policy $match "$rule, apiVersions: [v2]" 'object.spec.metrics[0].resource.target.averageUtilization'
  autoscalers
done
policy Equivalent "$rule, apiVersions: ['*']" object.spec.maxReplicas
autoscalers

kubectl apply -f - <<'END'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
  - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
END
for match in Exact Equivalent; do
  policy $match 'apiGroups: [example.com], resources: [widgets], apiVersions: [v1]' object.metadata.name
  for version in v1 v2; do
    echo '{"apiVersion":"example.com/'$version'","kind":"Widget","metadata":{"name":"'$version'"}}' | kubectl create --dry-run=server -f -
  done
done

policy Exact "apiGroups: [''], resources: [serviceaccounts/token], apiVersions: [v1]" object.spec.expirationSeconds
kubectl create token default --duration 2h >/dev/null
kubectl patch validatingadmissionpolicybinding show --type merge -p '{"spec":{"validationActions":["Deny"]}}'
sleep 3
kubectl create token default
kubectl delete validatingadmissionpolicy show

kubectl apply -f - <<'END'
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: cap}
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules: [{apiGroups: [autoscaling], apiVersions: [v1], resources: [horizontalpodautoscalers], operations: [CREATE]}]
  mutations:
  - patchType: JSONPatch
    jsonPatch: {expression: "[JSONPatch{op: 'replace', path: '/spec/targetCPUUtilizationPercentage', value: 40}]"}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: cap}
spec: {policyName: cap}
END
sleep 3
echo '{"apiVersion":"autoscaling/v1","kind":"HorizontalPodAutoscaler","metadata":{"name":"one"},
  "spec":{'$target',"targetCPUUtilizationPercentage":50}}' | kubectl create -f -
kubectl get hpa one -o 'jsonpath={.spec.metrics}{"\n"}'

kubectl apply -f - <<'END'
apiVersion: v1
kind: ServiceAccount
metadata: {name: strict, annotations: {kubernetes.io/enforce-mountable-secrets: 'true'}}
secrets: [{name: listed}]
END
sleep 1

pod() {
  echo "== $1 $2"
  echo "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {serviceAccountName: strict, containers: [{name: c, image: nginx, $1}], $2}}" |
    sed '1i ---' | kubectl create --dry-run=server -f -
}

pod '' 'volumes: [{name: v, secret: {secretName: listed}}]'
pod '' 'volumes: [{name: v, secret: {secretName: other}}]'
pod 'env: [{name: A, valueFrom: {secretKeyRef: {name: other, key: a}}}]'
pod '' 'initContainers: [{name: i, image: nginx, envFrom: [{secretRef: {name: other}}]}]'
pod '' 'imagePullSecrets: [{name: listed}]'

for schedule in '@every 1h30m' '@every 0s' '@every soon' '@every'; do
  kubectl create cronjob c --image=busybox --schedule="$schedule" --dry-run=server
done
