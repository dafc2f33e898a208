# A definition with two versions and no webhook, and definitions whose names conflict.
kubectl apply -f - <<'END'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets, shortNames: [wi]}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, properties: {old: {type: string}, both: {type: string}}}}
    additionalPrinterColumns: [{name: Old, type: string, jsonPath: .old}]
  - name: v2
    served: true
    storage: false
    schema: {openAPIV3Schema: {type: object, properties: {new: {type: string}, both: {type: string}}}}
    additionalPrinterColumns: [{name: Both, type: string, jsonPath: .both}]
END
kubectl wait --for=condition=Established crd/widgets.example.com

show() {
  kubectl get "$@" -o 'jsonpath={.apiVersion} old={.old} new={.new} both={.both}{"\n"}'
}

echo '{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"a"},"old":"1","both":"1"}' > a.json
echo '{"apiVersion":"example.com/v2","kind":"Widget","metadata":{"name":"b"},"new":"2","both":"2"}' > b.json
kubectl apply -f a.json -f b.json
show widgets.v1.example.com a
show widgets.v2.example.com a
show widget b
show -f a.json
kubectl get widgets.v1.example.com
kubectl get wi
kubectl patch widget a --type merge -p '{"both":"3"}'
show widgets.v1.example.com a

define() {
  kubectl apply -f - <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: $1.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: $1, $2}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
END
  conditions $1
}

conditions() {
  sleep 2
  kubectl get crd $1.example.com -o 'jsonpath={.status.acceptedNames}{"\n"}{range .status.conditions[*]}{.type}={.status} {.reason}: {.message}{"\n"}{end}'
}

define gadgets 'kind: Widget, singular: gadget, listKind: GadgetList'
kubectl get gadgets
define things 'kind: Thing, shortNames: [th, wi, widget]'
define things 'kind: Thing, shortNames: [th]'
define things 'kind: Thing, shortNames: [wi]'
kubectl delete crd widgets.example.com
conditions gadgets
conditions things
