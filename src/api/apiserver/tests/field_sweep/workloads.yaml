apiVersion: v1
kind: ReplicationController
spec: {selector: {a: b}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}
---
apiVersion: apps/v1
kind: Deployment
spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}
---
apiVersion: apps/v1
kind: ReplicaSet
spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}
---
apiVersion: apps/v1
kind: DaemonSet
spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}
---
apiVersion: apps/v1
kind: StatefulSet
spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}
---
{apiVersion: apps/v1, kind: ControllerRevision, revision: 1, data: {a: b}}
---
{apiVersion: batch/v1, kind: Job, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
---
apiVersion: batch/v1
kind: CronJob
spec: {schedule: "* * * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: stored}
spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}
sweep:
  under: []
  create:
  - {/spec/selector: null}
  - {/spec/strategy/rollingUpdate: {maxSurge: 0%, maxUnavailable: a}}
  update:
  - {/spec/selector: {}}
  - {/spec/selector/matchExpressions: [{key: a, operator: Exists}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: indexed}
spec:
  completionMode: Indexed
  completions: 10
  backoffLimitPerIndex: 1
  successPolicy: {rules: [{succeededIndexes: "1,3-4"}]}
  template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}
sweep:
  under: [/spec/completions, /spec/parallelism, /spec/maxFailedIndexes, /spec/successPolicy/]
  create:
  - {/spec/successPolicy: {}}
  - /spec/successPolicy/rules:
      [{succeededIndexes: 1-2-3}, {succeededIndexes: "2,1"}, {succeededIndexes: 2-2}, {succeededIndexes: 1-10}, {succeededIndexes: "-1"}]
  - {/spec/completions: 100001, /spec/parallelism: 10001, /spec/maxFailedIndexes: 10001}
  - {/metadata/name: a.b}
  - {/spec/managedBy: A/a b}
  - {/spec/managedBy: example.com/}
  update:
  - {/spec/successPolicy: null}
  - {/spec/completions: 5}
  - {/spec/completions: 5, /spec/parallelism: 5}
