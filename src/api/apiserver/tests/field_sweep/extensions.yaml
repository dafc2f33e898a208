apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
webhooks:
- name: a.example.com
  sideEffects: None
  admissionReviewVersions: [v1]
  clientConfig: {service: {name: a, namespace: a}}
  rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
webhooks: [{name: a.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://a/"}}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
spec:
  matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}
  validations: [{expression: "true"}]
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, spec: {policyName: a, validationActions: [Deny]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
spec:
  matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}
  reinvocationPolicy: Never
  mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "remove", path: "/a"}]'}}]
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicyBinding, spec: {policyName: a}}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.example.com}
spec: {group: example.com, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {name: a, namespace: a}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: as.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: as, kind: A}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.example.com}
spec: {group: example.com, version: v1, groupPriorityMinimum: 1, versionPriority: 1}
sweep:
  under: []
  create:
  - {/spec/caBundle: YQ==, /spec/insecureSkipTLSVerify: true}
  - {/spec/caBundle: YQ==, /spec/insecureSkipTLSVerify: true, /spec/service: {name: a, namespace: a}}
---
# Subresources, a conversion webhook and a protected group.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: as.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: as, kind: A}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object}}}}
    subresources: {status: {}, scale: {specReplicasPath: .spec.a, statusReplicasPath: .status.a}}
  conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {service: {name: a, namespace: a}}}}
sweep:
  under: [/spec/conversion, /spec/versions/0/subresources]
  create:
  - {/spec/conversion/webhook/clientConfig: {url: "http://a/?b"}}
  - {/spec/versions/0/deprecated: true, /spec/versions/0/deprecationWarning: "a\nb"}
  - {/spec/versions/0/selectableFields: [{jsonPath: .spec}, {jsonPath: .spec.a}, {jsonPath: ".spec[0]"}, {jsonPath: .}]}
  - {/metadata/name: as.k8s.io, /spec/group: k8s.io}
  - {/metadata/name: as.a.k8s.io, /spec/group: a.k8s.io, /metadata/annotations: {api-approved.kubernetes.io: a}}
  - {/metadata/name: as.a.k8s.io, /spec/group: a.k8s.io, /metadata/annotations: {api-approved.kubernetes.io: unapproved}}
  - {/metadata/name: as.x-k8s.io, /spec/group: x-k8s.io}
  - /spec/versions/0/schema/openAPIV3Schema: {type: string}
---
# Keywords, structure and defaults of a schema.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: as.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: as, kind: A}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object}}}}
sweep:
  under: []
  create:
  - /spec/versions/0/schema/openAPIV3Schema: {}
  - /spec/versions/0/schema/openAPIV3Schema: {x-kubernetes-preserve-unknown-fields: true}
  - /spec/versions/0/schema/openAPIV3Schema: {type: object, nullable: true, additionalProperties: true}
  - /spec/versions/0/schema/openAPIV3Schema: {type: object, $schema: a}
  - /spec/versions/0/schema/openAPIV3Schema/properties: {kind: {type: integer}, metadata: {type: object, properties: {labels: {type: object}}}}
  - /spec/versions/0/schema/openAPIV3Schema/properties: {metadata: {type: object, properties: {name: {type: string, default: a}}}}
  - /spec/versions/0/schema/openAPIV3Schema/oneOf: [{properties: {a: {minimum: 1}}}, {properties: {spec: {items: {}}}}]
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: text}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: "null"}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {$ref: a, id: a, patternProperties: {a: {}}}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, items: [{type: string}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, items: {}, uniqueItems: true}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: object, additionalProperties: {}}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: object, properties: {a: {type: string}}, additionalProperties: false}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: object, x-kubernetes-preserve-unknown-fields: false}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {x-kubernetes-int-or-string: true, x-kubernetes-preserve-unknown-fields: true}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {x-kubernetes-embedded-resource: true}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: string, anyOf: [{type: string, description: a, default: a, nullable: true}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: string, x-kubernetes-map-type: a, x-kubernetes-list-type: a, x-kubernetes-list-map-keys: [a]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, x-kubernetes-list-type: set, items: {type: object, nullable: true}}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, x-kubernetes-list-type: map, items: {type: string}}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [a, a, b], items: {type: object, properties: {a: {type: object}}}}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: string, default: 1}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: string, enum: [a], default: b}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: integer, minimum: 2, default: 1}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: object, default: {b: 1}, required: [a], properties: {a: {type: string}}}
---
# Rules and what they cost.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: as.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: as, kind: A}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object}}}}
sweep:
  under: []
  create:
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: object, x-kubernetes-validations: [{rule: "true", fieldPath: .a}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: object, additionalProperties: {type: string}, x-kubernetes-validations: [{rule: "true", fieldPath: "['a.b']"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: string, x-kubernetes-validations: [{rule: "true", optionalOldSelf: true}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, maxItems: 1, items: {type: integer, x-kubernetes-validations: [{rule: "self == oldSelf"}]}}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, items: {type: integer}, x-kubernetes-validations: [{rule: "self.all(x, x > 0)"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, items: {type: string}, x-kubernetes-validations: [{rule: "self.all(s, s == 'string constant')"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, items: {type: string}, x-kubernetes-validations: [{rule: "self.all(s, s.contains('a'))"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, items: {type: string}, x-kubernetes-validations: [{rule: "self.all(s, s.startsWith('https://example.com/a'))"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, maxItems: 725, items: {type: integer}, x-kubernetes-validations: [{rule: "self.all(x, self.all(y, y == x))"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, maxItems: 1500, items: {type: integer}, x-kubernetes-validations: [{rule: "self.all(x, self.all(y, y == x))"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, maxItems: 1500, items: {type: integer}, x-kubernetes-validations: [{rule: "self.all(x, self.exists_one(y, y == x))"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, maxItems: 1500, items: {type: integer}, x-kubernetes-validations: [{rule: "self.all(x, self.exists(y, y > x) || x in self)"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, items: {type: integer}, x-kubernetes-validations: [{rule: "self.filter(x, x > 0).map(x, x + 1).size() > 0"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, maxItems: 40, items: {type: string}, x-kubernetes-validations: [{rule: "self.all(s, s.matches('^[a-z]+$'))"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, maxItems: 40, items: {type: string, maxLength: 253}, x-kubernetes-validations: [{rule: "self.all(s, s.matches('^[a-z]+$'))"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, maxItems: 40, items: {type: string}, x-kubernetes-validations: [{rule: "self.all(s, (s + 'a').lowerAscii() != s.trim())"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, maxItems: 40, items: {type: string}, x-kubernetes-validations: [{rule: "self.isSorted()"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, maxItems: 40, items: {type: string}, x-kubernetes-validations: [{rule: "self.join().size() > 0"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, maxItems: 40, items: {type: object, properties: {a: {type: string}}}, x-kubernetes-validations: [{rule: "self.all(x, has(x.a) ? isIP(x.a) : true)"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: string, x-kubernetes-validations: [{rule: "self.split('.').all(s, size(s) < 9)"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: object, additionalProperties: {type: string}, x-kubernetes-validations: [{rule: "self.all(k, self[k].contains('a'))"}]}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, items: {type: array, items: {type: string}, x-kubernetes-validations: [{rule: "self.all(s, s == 'string constant')"}]}}
  - /spec/versions/0/schema/openAPIV3Schema/properties/spec: {type: array, items: {type: object, required: [a], properties: {a: {type: string, maxLength: 99}}, x-kubernetes-validations: [{rule: "self.a.contains('a')"}]}}
