apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: small}
spec:
  title: Small
  cluster: {controlPlanes: 1, nodes: [{name: node, count: 2}], addons: [default-storage-class]}
  settle: 0s
  steps: [{say: Break it.}]
  files:
    db.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        ordinals: {start: 2147483647}
        updateStrategy: {rollingUpdate: {partition: 2147483647}}
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: nginx}]}}
    large.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: large}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 7Ei}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: large}
      spec:
        volumes: [{name: data, persistentVolumeClaim: {claimName: large}}]
        containers:
        - name: one
          image: busybox
          command: [sleep, "1000"]
          volumeMounts: [{name: data, mountPath: /data}]
          resources: &large {requests: {cpu: 1m, memory: 1Mi, ephemeral-storage: 1Mi}, limits: {cpu: 7Ei, memory: 7Ei, ephemeral-storage: 7Ei}}
        - {name: two, image: busybox, command: [sleep, "1000"], resources: *large}
