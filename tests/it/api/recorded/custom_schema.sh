# Values of a custom resource that its schema accepts, changes or refuses.
kubectl apply -f - <<'END'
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
    subresources:
      scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .status.selector}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          metadata: {type: object, properties: {name: {type: string, pattern: '^[a-z]+$', maxLength: 8}}}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
          spec:
            type: object
            properties:
              text: {type: string}
              short: {type: string, minLength: 3, maxLength: 4, pattern: '^[a-z]+$'}
              one: {type: string, maxLength: 1}
              maybe: {type: string, nullable: true}
              choice: {type: string, nullable: true, enum: [a, b]}
              digit: {type: integer, enum: [1, 2]}
              replicas: {x-kubernetes-int-or-string: true}
              int32: {type: integer, format: int32}
              int64: {type: integer, format: int64}
              count: {type: integer, minimum: 1, maximum: 1000000, multipleOf: 2}
              float: {type: number, format: float}
              tenths: {type: number, multipleOf: 0.1}
              below: {type: number, maximum: 1.5, exclusiveMaximum: true}
              when: {type: string, format: date-time}
              pair: {type: array, minItems: 2, maxItems: 2, items: {type: string}}
              single: {type: array, maxItems: 1, items: {type: string}}
              filled: {type: array, items: {type: string, default: d}}
              labels: {type: object, additionalProperties: {type: string}}
              defaults: {type: object, additionalProperties: {type: string, default: d}}
              anything: {type: object, additionalProperties: true}
              nothing: {type: object, additionalProperties: false}
              small: {type: object, minProperties: 1, maxProperties: 1, additionalProperties: {type: integer}}
              needs: {type: object, required: [a], properties: {a: {type: string}, b: {type: string}}}
              free: {type: array, x-kubernetes-preserve-unknown-fields: true, items: {type: object, properties: {known: {type: object}}}}
              set: {type: array, x-kubernetes-list-type: set, items: {type: string}}
              keyed:
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items: {type: object, required: [name], properties: {name: {type: string}}}
              template: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
              all: {type: integer, allOf: [{minimum: 5}, {multipleOf: 2}]}
              any: {type: integer, anyOf: [{minimum: 5}, {maximum: 1}]}
              only: {type: integer, oneOf: [{minimum: 5}, {multipleOf: 2}]}
              never: {type: integer, not: {minimum: 5}}
END
kubectl wait --for=condition=Established crd/widgets.example.com

# Prints a spec and what would be stored of it.
try() {
  echo "== $1"
  echo "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Widget\",\"metadata\":{\"name\":\"${2:-w}\"},\"spec\":$1${3:-}}" |
    kubectl create --dry-run=server -o 'jsonpath={.spec}{"\n"}' -f -
}

try '{}' a-1
try '{}' muchtoolong
try '{"text":null}'
try '{"text":1}'
try '{"maybe":null}'
try '{"choice":null}'
try '{"choice":"c"}'
try '{"choice":1}'
try '{"digit":3}'
try '{"short":"A"}'
try '{"short":"ABCDE"}'
try '{"short":"ABC"}'
try '{"one":"ab"}'

try '{"replicas":-1}'
try '{"replicas":3000000000}'
try '{"replicas":"two"}'
try '{"replicas":true}'
try '{}' w ',"status":{"replicas":-1}'
try '{}' w ',"status":{"selector":{"app":"a"}}'

try '{"int32":99999999999}'
try '{"int32":"1"}'
try '{"int32":true}'
try '{"int32":1.5}'
try '{"int64":1.5}'
try '{"count":2.0}'
try '{"count":2.5}'
try '{"count":-1}'
try '{"count":2000000}'
try '{"float":1e39}'
try '{"tenths":0.3}'
try '{"tenths":0.35}'
try '{"tenths":1}'
try '{"below":1.5}'
try '{"below":1}'
try '{"when":1}'
try '{"when":"today"}'

try '{"pair":[1]}'
try '{"pair":["a","b","c"]}'
try '{"pair":["a",null]}'
try '{"single":["a","b"]}'
try '{"filled":["a",null]}'
try '{"labels":{"a":null,"b":"c"}}'
try '{"labels":{"a":1}}'
try '{"defaults":{"a":null}}'
try '{"anything":{"a":1,"b":{"c":1}}}'
try '{"nothing":{"a":1}}'
try '{"small":{}}'
try '{"small":{"a":1,"b":2}}'
try '{"needs":{"a":null}}'
try '{"needs":{"b":1}}'
try '{"free":[{"a":1}]}'
try '{"free":[{"known":{"a":1}}]}'
try '{"set":["a","a","a"]}'
try '{"keyed":[{"name":"a"},{"name":"a"},{"name":"a"}]}'

try '{"template":{"a":1}}'
try '{"template":{"apiVersion":"v1","kind":"Pod"}}'
try '{"template":{"apiVersion":"a/b/c","kind":"Pod"}}'
try '{"template":{"apiVersion":"","kind":"Pod"}}'
try '{"template":{"apiVersion":"v1","kind":"a_b"}}'
try '{"template":{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a/b"}}}'
try '{"template":{"apiVersion":"v1","kind":"Pod","metadata":{"namespace":"A"}}}'

try '{"all":3}'
try '{"all":7}'
try '{"any":3}'
try '{"only":3}'
try '{"only":6}'
try '{"never":5}'
