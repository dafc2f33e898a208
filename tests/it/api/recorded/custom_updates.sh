# Rules in CEL, and updates of an object whose schema has become stricter since it was stored.
define() {
  kubectl apply -f - <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          status: {type: object, properties: {phase: {type: string, $1}, note: {type: string}}}
          spec:
            type: object
            properties:
              text: {type: string, $1}
              other: {type: string}
              size: {type: integer, $2}
              plain: {type: array, maxItems: 5, items: {type: string, $1}}
              set: {type: array, items: {type: string}, $3}
              keyed:
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items: {type: object, required: [name], properties: {name: {type: string}, text: {type: string, $1}}}
              maybe: {type: string, nullable: true, x-kubernetes-validations: [{rule: 'self.size() > 1'}]}
              limits:
                type: object
                maxProperties: 5
                additionalProperties: {type: integer, x-kubernetes-validations: [{rule: 'self < 10'}]}
              fixed:
                type: string
                maxLength: 9
                x-kubernetes-validations: [{rule: 'self == oldSelf', message: is immutable}, {rule: "self != 'bad'"}]
              first:
                type: integer
                x-kubernetes-validations:
                - {rule: 'oldSelf.hasValue() || self == 1', optionalOldSelf: true, message: must begin at 1}
              $4
END
  sleep 2
}

create() {
  echo "== create $2"
  echo "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Widget\",\"metadata\":{\"name\":\"$1\"},\"spec\":$2}" | kubectl create -f -
}

patch() {
  echo "== patch $*"
  kubectl patch widget w --dry-run=server --type merge -p "$@"
}

define '' '' '' 'gone: {type: string}'
create a '{"maybe":null}'
create b '{"limits":{"cpu":11}}'
create c '{"first":2}'
create w '{"text":"long","size":20,"plain":["long"],"set":["a","a"],"keyed":[{"name":"a","text":"long"}],"fixed":"a","gone":"a"}'
kubectl patch widget w --subresource status --type merge -p '{"status":{"phase":"long"}}'
patch '{"spec":{"first":2}}'
patch '{"spec":{"fixed":"bad"}}'
patch '{"metadata":{"finalizers":["keep"]}}'

define 'maxLength: 2' "x-kubernetes-validations: [{rule: 'self < 10'}]" 'x-kubernetes-list-type: set' 'added: {type: string, default: d}'
kubectl get widget w -o 'jsonpath={.spec}{"\n"}'
patch '{"spec":{"other":"a"}}'
patch '{"spec":{"text":"longer"}}'
patch '{"spec":{"size":21}}'
patch '{"spec":{"plain":["long","a"]}}'
patch '{"spec":{"set":["b","b"]}}'
patch '{"spec":{"keyed":[{"name":"b"},{"name":"a","text":"long"}]}}'
patch '{"spec":{"keyed":[{"name":"b","text":"long"}]}}'
patch '{"status":{"note":"a"}}' --subresource status
patch '{"status":{"phase":"longer"}}' --subresource status
