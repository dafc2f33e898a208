apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:55:25Z"
    generateName: backup-1-
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: fdce29ef-6c39-497b-bf12-3aed9ea4f015
      batch.kubernetes.io/job-name: backup-1
      controller-uid: fdce29ef-6c39-497b-bf12-3aed9ea4f015
      job-name: backup-1
    name: backup-1-l4plr
    namespace: data
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: backup-1
      uid: fdce29ef-6c39-497b-bf12-3aed9ea4f015
    resourceVersion: "393"
    uid: 4d53ff6e-2b4a-4c73-b712-e6cce323015f
  spec:
    containers:
    - image: registry.acme.example/tools:1
      imagePullPolicy: IfNotPresent
      name: backup
      resources:
        limits:
          memory: 256Mi
        requests:
          cpu: 100m
          memory: 64Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-98vdq
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: aks-pool-1234-vmss00000c
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-98vdq
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:25Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:25Z"
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:25Z"
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:25Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/tools:1
      imageID: ""
      lastState: {}
      name: backup
      ready: false
      restartCount: 0
      started: false
      state:
        terminated:
          exitCode: 0
          finishedAt: "2026-12-27T08:54:45Z"
          reason: Completed
          startedAt: "2026-12-27T08:54:43Z"
    phase: Succeeded
    podIP: 10.42.0.8
    podIPs:
    - ip: 10.42.0.8
    qosClass: Burstable
    startTime: "2026-12-27T08:55:25Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:55:11Z"
    generateName: import-
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: d26f7001-7727-49c1-9e25-7922bf860269
      batch.kubernetes.io/job-name: import
      controller-uid: d26f7001-7727-49c1-9e25-7922bf860269
      job-name: import
    name: import-gh7dr
    namespace: data
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: import
      uid: d26f7001-7727-49c1-9e25-7922bf860269
    resourceVersion: "320"
    uid: 887c9c79-5609-4c3e-ad10-281883ffe89b
  spec:
    containers:
    - image: registry.acme.example/tools:1
      imagePullPolicy: IfNotPresent
      name: import
      resources:
        limits:
          memory: 256Mi
        requests:
          cpu: 100m
          memory: 64Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-69f94
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: aks-pool-1234-vmss00000b
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-69f94
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:11Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:11Z"
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:11Z"
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:11Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/tools:1
      imageID: ""
      lastState: {}
      name: import
      ready: false
      restartCount: 0
      started: false
      state:
        terminated:
          exitCode: 2
          finishedAt: "2026-12-27T08:54:31Z"
          reason: Error
          startedAt: "2026-12-27T08:54:29Z"
    phase: Failed
    podIP: 10.42.0.4
    podIPs:
    - ip: 10.42.0.4
    qosClass: Burstable
    startTime: "2026-12-27T08:55:11Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:55:10Z"
    generateName: import-
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: d26f7001-7727-49c1-9e25-7922bf860269
      batch.kubernetes.io/job-name: import
      controller-uid: d26f7001-7727-49c1-9e25-7922bf860269
      job-name: import
    name: import-tvr7g
    namespace: data
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: import
      uid: d26f7001-7727-49c1-9e25-7922bf860269
    resourceVersion: "294"
    uid: efbb82dd-d299-46b5-9eee-9ec05322a2d6
  spec:
    containers:
    - image: registry.acme.example/tools:1
      imagePullPolicy: IfNotPresent
      name: import
      resources:
        limits:
          memory: 256Mi
        requests:
          cpu: 100m
          memory: 64Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-fcjkn
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: aks-pool-1234-vmss00000b
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-fcjkn
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:10Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:10Z"
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:10Z"
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:10Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/tools:1
      imageID: ""
      lastState: {}
      name: import
      ready: false
      restartCount: 0
      started: false
      state:
        terminated:
          exitCode: 2
          finishedAt: "2026-12-27T08:54:30Z"
          reason: Error
          startedAt: "2026-12-27T08:54:28Z"
    phase: Failed
    podIP: 10.42.0.2
    podIPs:
    - ip: 10.42.0.2
    qosClass: Burstable
    startTime: "2026-12-27T08:55:10Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:55:10Z"
    generateName: ledger-
    generation: 1
    labels:
      app: ledger
      apps.kubernetes.io/pod-index: "0"
      controller-revision-hash: ledger-84b56fbff6
      statefulset.kubernetes.io/pod-name: ledger-0
    name: ledger-0
    namespace: data
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: ledger
      uid: 1b24d7ab-30b0-48c1-864d-dd27dcb4102f
    resourceVersion: "301"
    uid: 0528b537-3d94-4fd7-91b4-66b18bb0ddf0
  spec:
    containers:
    - image: registry.acme.example/ledger:1
      imagePullPolicy: IfNotPresent
      name: ledger
      ports:
      - containerPort: 8080
        name: http
        protocol: TCP
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /ready
          port: http
          scheme: HTTP
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        limits:
          memory: 256Mi
        requests:
          cpu: 100m
          memory: 64Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-ttr5x
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: ledger-0
    nodeName: aks-pool-1234-vmss00000c
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    subdomain: ledger
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-ledger-0
    - name: kube-api-access-ttr5x
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:11Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:11Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:11Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:11Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/ledger:1
      imageID: ""
      lastState: {}
      name: ledger
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-27T08:55:11Z"
    phase: Running
    podIP: 10.42.0.5
    podIPs:
    - ip: 10.42.0.5
    qosClass: Burstable
    startTime: "2026-12-27T08:55:11Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:55:11Z"
    generateName: ledger-
    generation: 1
    labels:
      app: ledger
      apps.kubernetes.io/pod-index: "1"
      controller-revision-hash: ledger-84b56fbff6
      statefulset.kubernetes.io/pod-name: ledger-1
    name: ledger-1
    namespace: data
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: ledger
      uid: 1b24d7ab-30b0-48c1-864d-dd27dcb4102f
    resourceVersion: "325"
    uid: 727733d6-45c1-4090-a516-79c9ea3794cc
  spec:
    containers:
    - image: registry.acme.example/ledger:1
      imagePullPolicy: IfNotPresent
      name: ledger
      ports:
      - containerPort: 8080
        name: http
        protocol: TCP
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /ready
          port: http
          scheme: HTTP
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        limits:
          memory: 256Mi
        requests:
          cpu: 100m
          memory: 64Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-qqd6n
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: ledger-1
    nodeName: aks-pool-1234-vmss00000b
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    subdomain: ledger
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-ledger-1
    - name: kube-api-access-qqd6n
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:13Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:13Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:13Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:12Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/ledger:1
      imageID: ""
      lastState: {}
      name: ledger
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-27T08:55:13Z"
    phase: Running
    podIP: 10.42.0.6
    podIPs:
    - ip: 10.42.0.6
    qosClass: Burstable
    startTime: "2026-12-27T08:55:13Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:55:25Z"
    generateName: ledger-
    generation: 1
    labels:
      app: ledger
      apps.kubernetes.io/pod-index: "2"
      controller-revision-hash: ledger-65c8594697
      statefulset.kubernetes.io/pod-name: ledger-2
    name: ledger-2
    namespace: data
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: ledger
      uid: 1b24d7ab-30b0-48c1-864d-dd27dcb4102f
    resourceVersion: "401"
    uid: c21410a4-31a1-4315-91eb-710f405b983c
  spec:
    containers:
    - image: registry.acme.example/ledger:2
      imagePullPolicy: IfNotPresent
      name: ledger
      ports:
      - containerPort: 8080
        name: http
        protocol: TCP
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /ready
          port: http
          scheme: HTTP
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        limits:
          memory: 256Mi
        requests:
          cpu: 100m
          memory: 64Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-lgncn
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: ledger-2
    nodeName: aks-pool-1234-vmss00000a
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    subdomain: ledger
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-ledger-2
    - name: kube-api-access-lgncn
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:26Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:26Z"
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:26Z"
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:25Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/ledger:2
      imageID: ""
      lastState:
        terminated:
          exitCode: 1
          finishedAt: "2026-12-27T08:54:46Z"
          message: cannot log in with hunter2-very-secret
          reason: Error
          startedAt: "2026-12-27T08:54:44Z"
      name: ledger
      ready: false
      restartCount: 6
      started: false
      state:
        waiting:
          message: back-off 2m40s restarting failed container
          reason: CrashLoopBackOff
    phase: Running
    podIP: 10.42.0.9
    podIPs:
    - ip: 10.42.0.9
    qosClass: Burstable
    startTime: "2026-12-27T08:55:26Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:55:10Z"
    finalizers:
    - batch.kubernetes.io/job-tracking
    generateName: long-
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: a2cdd8ce-ab39-4acc-ab27-8e40033cd554
      batch.kubernetes.io/job-name: long
      controller-uid: a2cdd8ce-ab39-4acc-ab27-8e40033cd554
      job-name: long
    name: long-w6vjh
    namespace: data
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: long
      uid: a2cdd8ce-ab39-4acc-ab27-8e40033cd554
    resourceVersion: "286"
    uid: e8b40777-0a8e-4ecd-84d1-989147c23b93
  spec:
    containers:
    - image: registry.acme.example/tools:1
      imagePullPolicy: IfNotPresent
      name: long
      resources:
        limits:
          memory: 256Mi
        requests:
          cpu: 100m
          memory: 64Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-zrcc7
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: aks-pool-1234-vmss00000a
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-zrcc7
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:10Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:10Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:10Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:10Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/tools:1
      imageID: ""
      lastState: {}
      name: long
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-27T08:55:10Z"
    phase: Running
    podIP: 10.42.0.3
    podIPs:
    - ip: 10.42.0.3
    qosClass: Burstable
    startTime: "2026-12-27T08:55:10Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:55:10Z"
    generateName: queue-
    generation: 1
    labels:
      app: queue
      apps.kubernetes.io/pod-index: "0"
      controller-revision-hash: queue-58dd4d9dc4
      statefulset.kubernetes.io/pod-name: queue-0
    name: queue-0
    namespace: data
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: queue
      uid: eeb03770-6e9e-4869-9f7c-5efe0353003d
    resourceVersion: "272"
    uid: 16fff624-5d9a-4a21-9fda-e8257e73575c
  spec:
    containers:
    - image: registry.acme.example/queue:1
      imagePullPolicy: IfNotPresent
      name: queue
      ports:
      - containerPort: 8080
        name: http
        protocol: TCP
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /ready
          port: http
          scheme: HTTP
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 1
      resources:
        limits:
          memory: 256Mi
        requests:
          cpu: 100m
          memory: 64Mi
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /data
        name: data
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-hpbgq
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: queue-0
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    subdomain: queue
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-queue-0
    - name: kube-api-access-hpbgq
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:55:10Z"
      message: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.
        not found'
      observedGeneration: 1
      reason: Unschedulable
      status: "False"
      type: PodScheduled
    phase: Pending
    qosClass: Burstable
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"ledger","namespace":"data"},"spec":{"clusterIP":"None","ports":[{"port":80,"targetPort":8080}],"selector":{"app":"ledger"}}}
    creationTimestamp: "2026-12-27T08:55:10Z"
    name: ledger
    namespace: data
    resourceVersion: "241"
    uid: a4a548e7-040c-492b-a2c6-8f80cc24cf9e
  spec:
    clusterIP: None
    clusterIPs:
    - None
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - port: 80
      protocol: TCP
      targetPort: 8080
    selector:
      app: ledger
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2026-12-27T08:55:04Z"
    labels:
      component: apiserver
      provider: kubernetes
    name: kubernetes
    namespace: default
    resourceVersion: "197"
    uid: 5e281b2f-e14f-4107-9a25-b4d544260e3c
  spec:
    clusterIP: 172.20.0.1
    clusterIPs:
    - 172.20.0.1
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - name: https
      port: 443
      protocol: TCP
      targetPort: 6443
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{},"name":"ledger","namespace":"data"},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"ledger"}},"serviceName":"ledger","template":{"metadata":{"labels":{"app":"ledger"}},"spec":{"containers":[{"image":"registry.acme.example/ledger:1","name":"ledger","ports":[{"containerPort":8080,"name":"http"}],"readinessProbe":{"httpGet":{"path":"/ready","port":"http"}},"resources":{"limits":{"memory":"256Mi"},"requests":{"cpu":"100m","memory":"64Mi"}},"volumeMounts":[{"mountPath":"/data","name":"data"}]}]}},"volumeClaimTemplates":[{"metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"8Gi"}},"storageClassName":"managed"}}]}}
    creationTimestamp: "2026-12-27T08:55:10Z"
    generation: 2
    name: ledger
    namespace: data
    resourceVersion: "391"
    uid: 1b24d7ab-30b0-48c1-864d-dd27dcb4102f
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 3
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: ledger
    serviceName: ledger
    template:
      metadata:
        labels:
          app: ledger
      spec:
        containers:
        - image: registry.acme.example/ledger:2
          imagePullPolicy: IfNotPresent
          name: ledger
          ports:
          - containerPort: 8080
            name: http
            protocol: TCP
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /ready
              port: http
              scheme: HTTP
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 1
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 100m
              memory: 64Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate:
        partition: 0
      type: RollingUpdate
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 8Gi
        storageClassName: managed
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 2
    collisionCount: 0
    currentReplicas: 2
    currentRevision: ledger-84b56fbff6
    observedGeneration: 2
    readyReplicas: 2
    replicas: 3
    updateRevision: ledger-65c8594697
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{},"name":"queue","namespace":"data"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"queue"}},"serviceName":"queue","template":{"metadata":{"labels":{"app":"queue"}},"spec":{"containers":[{"image":"registry.acme.example/queue:1","name":"queue","ports":[{"containerPort":8080,"name":"http"}],"readinessProbe":{"httpGet":{"path":"/ready","port":"http"}},"resources":{"limits":{"memory":"256Mi"},"requests":{"cpu":"100m","memory":"64Mi"}},"volumeMounts":[{"mountPath":"/data","name":"data"}]}]}},"volumeClaimTemplates":[{"metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"8Gi"}},"storageClassName":"fast-ssd"}}]}}
    creationTimestamp: "2026-12-27T08:55:10Z"
    generation: 1
    name: queue
    namespace: data
    resourceVersion: "266"
    uid: eeb03770-6e9e-4869-9f7c-5efe0353003d
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: queue
    serviceName: queue
    template:
      metadata:
        labels:
          app: queue
      spec:
        containers:
        - image: registry.acme.example/queue:1
          imagePullPolicy: IfNotPresent
          name: queue
          ports:
          - containerPort: 8080
            name: http
            protocol: TCP
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /ready
              port: http
              scheme: HTTP
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 1
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 100m
              memory: 64Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate:
        partition: 0
      type: RollingUpdate
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 8Gi
        storageClassName: fast-ssd
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 0
    collisionCount: 0
    currentReplicas: 1
    currentRevision: queue-58dd4d9dc4
    observedGeneration: 1
    replicas: 1
    updateRevision: queue-58dd4d9dc4
    updatedReplicas: 1
- apiVersion: batch/v1
  kind: CronJob
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"batch/v1","kind":"CronJob","metadata":{"annotations":{},"name":"backup","namespace":"data"},"spec":{"jobTemplate":{"spec":{"template":{"spec":{"containers":[{"image":"registry.acme.example/tools:1","name":"backup","resources":{"limits":{"memory":"256Mi"},"requests":{"cpu":"100m","memory":"64Mi"}}}],"restartPolicy":"Never"}}}},"schedule":"0 3 * * *"}}
    creationTimestamp: "2026-12-27T08:55:10Z"
    generation: 1
    name: backup
    namespace: data
    resourceVersion: "397"
    uid: 2472f328-5186-446d-a772-3fa9fab09d30
  spec:
    concurrencyPolicy: Allow
    failedJobsHistoryLimit: 1
    jobTemplate:
      metadata: {}
      spec:
        template:
          metadata: {}
          spec:
            containers:
            - image: registry.acme.example/tools:1
              imagePullPolicy: IfNotPresent
              name: backup
              resources:
                limits:
                  memory: 256Mi
                requests:
                  cpu: 100m
                  memory: 64Mi
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
            dnsPolicy: ClusterFirst
            restartPolicy: Never
            schedulerName: default-scheduler
            securityContext: {}
            terminationGracePeriodSeconds: 30
    schedule: 0 3 * * *
    successfulJobsHistoryLimit: 3
    suspend: false
  status:
    lastSuccessfulTime: "2026-12-27T08:55:26Z"
- apiVersion: batch/v1
  kind: Job
  metadata:
    annotations:
      cronjob.kubernetes.io/instantiate: manual
    creationTimestamp: "2026-12-27T08:55:25Z"
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: fdce29ef-6c39-497b-bf12-3aed9ea4f015
      batch.kubernetes.io/job-name: backup-1
      controller-uid: fdce29ef-6c39-497b-bf12-3aed9ea4f015
      job-name: backup-1
    name: backup-1
    namespace: data
    ownerReferences:
    - apiVersion: batch/v1
      controller: true
      kind: CronJob
      name: backup
      uid: 2472f328-5186-446d-a772-3fa9fab09d30
    resourceVersion: "395"
    uid: fdce29ef-6c39-497b-bf12-3aed9ea4f015
  spec:
    backoffLimit: 6
    completionMode: NonIndexed
    completions: 1
    manualSelector: false
    parallelism: 1
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: fdce29ef-6c39-497b-bf12-3aed9ea4f015
    suspend: false
    template:
      metadata:
        labels:
          batch.kubernetes.io/controller-uid: fdce29ef-6c39-497b-bf12-3aed9ea4f015
          batch.kubernetes.io/job-name: backup-1
          controller-uid: fdce29ef-6c39-497b-bf12-3aed9ea4f015
          job-name: backup-1
      spec:
        containers:
        - image: registry.acme.example/tools:1
          imagePullPolicy: IfNotPresent
          name: backup
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 100m
              memory: 64Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Never
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    completionTime: "2026-12-27T08:55:26Z"
    conditions:
    - lastProbeTime: "2026-12-27T08:55:26Z"
      lastTransitionTime: "2026-12-27T08:55:26Z"
      message: Reached expected number of succeeded pods
      reason: CompletionsReached
      status: "True"
      type: SuccessCriteriaMet
    - lastProbeTime: "2026-12-27T08:55:26Z"
      lastTransitionTime: "2026-12-27T08:55:26Z"
      message: Reached expected number of succeeded pods
      reason: CompletionsReached
      status: "True"
      type: Complete
    ready: 0
    startTime: "2026-12-27T08:55:25Z"
    succeeded: 1
    terminating: 0
    uncountedTerminatedPods: {}
- apiVersion: batch/v1
  kind: Job
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{},"name":"import","namespace":"data"},"spec":{"backoffLimit":1,"template":{"spec":{"containers":[{"image":"registry.acme.example/tools:1","name":"import","resources":{"limits":{"memory":"256Mi"},"requests":{"cpu":"100m","memory":"64Mi"}}}],"restartPolicy":"Never"}}}}
    creationTimestamp: "2026-12-27T08:55:10Z"
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: d26f7001-7727-49c1-9e25-7922bf860269
      batch.kubernetes.io/job-name: import
      controller-uid: d26f7001-7727-49c1-9e25-7922bf860269
      job-name: import
    name: import
    namespace: data
    resourceVersion: "321"
    uid: d26f7001-7727-49c1-9e25-7922bf860269
  spec:
    backoffLimit: 1
    completionMode: NonIndexed
    completions: 1
    manualSelector: false
    parallelism: 1
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: d26f7001-7727-49c1-9e25-7922bf860269
    suspend: false
    template:
      metadata:
        labels:
          batch.kubernetes.io/controller-uid: d26f7001-7727-49c1-9e25-7922bf860269
          batch.kubernetes.io/job-name: import
          controller-uid: d26f7001-7727-49c1-9e25-7922bf860269
          job-name: import
      spec:
        containers:
        - image: registry.acme.example/tools:1
          imagePullPolicy: IfNotPresent
          name: import
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 100m
              memory: 64Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Never
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastProbeTime: "2026-12-27T08:55:12Z"
      lastTransitionTime: "2026-12-27T08:55:12Z"
      message: Job has reached the specified backoff limit
      reason: BackoffLimitExceeded
      status: "True"
      type: FailureTarget
    - lastProbeTime: "2026-12-27T08:55:12Z"
      lastTransitionTime: "2026-12-27T08:55:12Z"
      message: Job has reached the specified backoff limit
      reason: BackoffLimitExceeded
      status: "True"
      type: Failed
    failed: 2
    ready: 0
    startTime: "2026-12-27T08:55:10Z"
    terminating: 0
    uncountedTerminatedPods: {}
- apiVersion: batch/v1
  kind: Job
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{},"name":"long","namespace":"data"},"spec":{"template":{"spec":{"containers":[{"image":"registry.acme.example/tools:1","name":"long","resources":{"limits":{"memory":"256Mi"},"requests":{"cpu":"100m","memory":"64Mi"}}}],"restartPolicy":"Never"}}}}
    creationTimestamp: "2026-12-27T08:55:10Z"
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: a2cdd8ce-ab39-4acc-ab27-8e40033cd554
      batch.kubernetes.io/job-name: long
      controller-uid: a2cdd8ce-ab39-4acc-ab27-8e40033cd554
      job-name: long
    name: long
    namespace: data
    resourceVersion: "296"
    uid: a2cdd8ce-ab39-4acc-ab27-8e40033cd554
  spec:
    backoffLimit: 6
    completionMode: NonIndexed
    completions: 1
    manualSelector: false
    parallelism: 1
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: a2cdd8ce-ab39-4acc-ab27-8e40033cd554
    suspend: false
    template:
      metadata:
        labels:
          batch.kubernetes.io/controller-uid: a2cdd8ce-ab39-4acc-ab27-8e40033cd554
          batch.kubernetes.io/job-name: long
          controller-uid: a2cdd8ce-ab39-4acc-ab27-8e40033cd554
          job-name: long
      spec:
        containers:
        - image: registry.acme.example/tools:1
          imagePullPolicy: IfNotPresent
          name: long
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 100m
              memory: 64Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Never
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    active: 1
    ready: 1
    startTime: "2026-12-27T08:55:10Z"
    terminating: 0
    uncountedTerminatedPods: {}
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2026-12-27T08:55:09Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: aks-pool-1234-vmss00000a
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: za
    name: aks-pool-1234-vmss00000a
    resourceVersion: "408"
    uid: 039debcf-c28c-41f5-afff-dde4dbb7ff17
  spec: {}
  status:
    allocatable:
      cpu: "2"
      ephemeral-storage: "76224326324"
      hugepages-2Mi: "0"
      memory: 7291996Ki
      pods: "58"
    capacity:
      cpu: "2"
      ephemeral-storage: "76224326324"
      hugepages-2Mi: "0"
      memory: 7291996Ki
      pods: "58"
    conditions:
    - lastHeartbeatTime: "2026-12-27T08:55:32Z"
      lastTransitionTime: "2026-12-27T08:55:09Z"
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ""
      bootID: ""
      containerRuntimeVersion: ""
      kernelVersion: ""
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
      machineID: ""
      operatingSystem: ""
      osImage: ""
      systemUUID: ""
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2026-12-27T08:55:09Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: aks-pool-1234-vmss00000b
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zb
    name: aks-pool-1234-vmss00000b
    resourceVersion: "407"
    uid: 99f9cdfe-240b-478c-85f9-b9ee40dac444
  spec: {}
  status:
    allocatable:
      cpu: "2"
      ephemeral-storage: "76224326324"
      hugepages-2Mi: "0"
      memory: 7291996Ki
      pods: "58"
    capacity:
      cpu: "2"
      ephemeral-storage: "76224326324"
      hugepages-2Mi: "0"
      memory: 7291996Ki
      pods: "58"
    conditions:
    - lastHeartbeatTime: "2026-12-27T08:55:32Z"
      lastTransitionTime: "2026-12-27T08:55:09Z"
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ""
      bootID: ""
      containerRuntimeVersion: ""
      kernelVersion: ""
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
      machineID: ""
      operatingSystem: ""
      osImage: ""
      systemUUID: ""
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2026-12-27T08:55:09Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: aks-pool-1234-vmss00000c
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: zc
    name: aks-pool-1234-vmss00000c
    resourceVersion: "409"
    uid: a9b2e6f7-b4fd-4ebe-8577-963c0921a314
  spec: {}
  status:
    allocatable:
      cpu: "2"
      ephemeral-storage: "76224326324"
      hugepages-2Mi: "0"
      memory: 7291996Ki
      pods: "58"
    capacity:
      cpu: "2"
      ephemeral-storage: "76224326324"
      hugepages-2Mi: "0"
      memory: 7291996Ki
      pods: "58"
    conditions:
    - lastHeartbeatTime: "2026-12-27T08:55:32Z"
      lastTransitionTime: "2026-12-27T08:55:09Z"
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ""
      bootID: ""
      containerRuntimeVersion: ""
      kernelVersion: ""
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
      machineID: ""
      operatingSystem: ""
      osImage: ""
      systemUUID: ""
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"data"}}
    creationTimestamp: "2026-12-27T08:55:10Z"
    labels:
      kubernetes.io/metadata.name: data
    name: data
    resourceVersion: "229"
    uid: e526bbc1-86aa-46c6-9f70-15ca9931cfb6
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-27T08:55:03Z"
    labels:
      kubernetes.io/metadata.name: default
    name: default
    resourceVersion: "17"
    uid: 89237c31-a1ac-4506-805e-92b403e6cc59
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-27T08:55:03Z"
    labels:
      kubernetes.io/metadata.name: kube-node-lease
    name: kube-node-lease
    resourceVersion: "21"
    uid: edf6cebe-963e-43d9-bb45-ea948ad0597e
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-27T08:55:03Z"
    labels:
      kubernetes.io/metadata.name: kube-public
    name: kube-public
    resourceVersion: "11"
    uid: 7eb28384-37be-4822-b66a-c34a283a9a2a
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-27T08:55:03Z"
    labels:
      kubernetes.io/metadata.name: kube-system
    name: kube-system
    resourceVersion: "3"
    uid: 97618a0f-81f2-469f-8768-81a52a0b8787
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  data:
    since: "2026-12-27"
  kind: ConfigMap
  metadata:
    creationTimestamp: "2026-12-27T08:55:03Z"
    name: kube-apiserver-legacy-service-account-token-tracking
    namespace: kube-system
    resourceVersion: "12"
    uid: 9481d215-1256-48d7-a29e-88566d2bf2df
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"PersistentVolume","metadata":{"annotations":{},"name":"pv-a"},"spec":{"accessModes":["ReadWriteOnce"],"capacity":{"storage":"8Gi"},"csi":{"driver":"disk.csi.azure.com","volumeHandle":"/subscriptions/1/a"},"nodeAffinity":{"required":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"topology.kubernetes.io/zone","operator":"In","values":["za"]}]}]}},"storageClassName":"managed"}}
      pv.kubernetes.io/bound-by-controller: "yes"
    creationTimestamp: "2026-12-27T08:55:10Z"
    finalizers:
    - kubernetes.io/pv-protection
    name: pv-a
    resourceVersion: "337"
    uid: 34225804-07f3-4bce-b90f-5509ac1b1fb6
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 8Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data-ledger-2
      namespace: data
      resourceVersion: "326"
      uid: 97f218c2-ced8-472d-8862-dec481180848
    csi:
      driver: disk.csi.azure.com
      volumeHandle: /subscriptions/1/a
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - za
    persistentVolumeReclaimPolicy: Retain
    storageClassName: managed
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: "2026-12-27T08:55:13Z"
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"PersistentVolume","metadata":{"annotations":{},"name":"pv-b"},"spec":{"accessModes":["ReadWriteOnce"],"capacity":{"storage":"8Gi"},"csi":{"driver":"disk.csi.azure.com","volumeHandle":"/subscriptions/1/b"},"nodeAffinity":{"required":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"topology.kubernetes.io/zone","operator":"In","values":["zb"]}]}]}},"storageClassName":"managed"}}
      pv.kubernetes.io/bound-by-controller: "yes"
    creationTimestamp: "2026-12-27T08:55:10Z"
    finalizers:
    - kubernetes.io/pv-protection
    name: pv-b
    resourceVersion: "311"
    uid: 0a601aa0-122b-4f80-a278-25412ee75a5d
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 8Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data-ledger-1
      namespace: data
      resourceVersion: "305"
      uid: 0bb83e4a-88b6-429b-b34e-03788a2782cf
    csi:
      driver: disk.csi.azure.com
      volumeHandle: /subscriptions/1/b
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - zb
    persistentVolumeReclaimPolicy: Retain
    storageClassName: managed
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: "2026-12-27T08:55:11Z"
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"PersistentVolume","metadata":{"annotations":{},"name":"pv-c"},"spec":{"accessModes":["ReadWriteOnce"],"capacity":{"storage":"8Gi"},"csi":{"driver":"disk.csi.azure.com","volumeHandle":"/subscriptions/1/c"},"nodeAffinity":{"required":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"topology.kubernetes.io/zone","operator":"In","values":["zc"]}]}]}},"storageClassName":"managed"}}
      pv.kubernetes.io/bound-by-controller: "yes"
    creationTimestamp: "2026-12-27T08:55:10Z"
    finalizers:
    - kubernetes.io/pv-protection
    name: pv-c
    resourceVersion: "253"
    uid: adb9f79a-4cc1-4796-b7ee-a24b55425c9e
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 8Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data-ledger-0
      namespace: data
      resourceVersion: "244"
      uid: 384afa29-9bc1-4666-9a0d-4bd063b35520
    csi:
      driver: disk.csi.azure.com
      volumeHandle: /subscriptions/1/c
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - zc
    persistentVolumeReclaimPolicy: Retain
    storageClassName: managed
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: "2026-12-27T08:55:10Z"
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
    creationTimestamp: "2026-12-27T08:55:10Z"
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: ledger
    name: data-ledger-0
    namespace: data
    resourceVersion: "263"
    uid: 384afa29-9bc1-4666-9a0d-4bd063b35520
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 8Gi
    storageClassName: managed
    volumeMode: Filesystem
    volumeName: pv-c
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 8Gi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
    creationTimestamp: "2026-12-27T08:55:11Z"
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: ledger
    name: data-ledger-1
    namespace: data
    resourceVersion: "317"
    uid: 0bb83e4a-88b6-429b-b34e-03788a2782cf
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 8Gi
    storageClassName: managed
    volumeMode: Filesystem
    volumeName: pv-b
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 8Gi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
    creationTimestamp: "2026-12-27T08:55:13Z"
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: ledger
    name: data-ledger-2
    namespace: data
    resourceVersion: "340"
    uid: 97f218c2-ced8-472d-8862-dec481180848
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 8Gi
    storageClassName: managed
    volumeMode: Filesystem
    volumeName: pv-a
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 8Gi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    creationTimestamp: "2026-12-27T08:55:10Z"
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: queue
    name: data-queue-0
    namespace: data
    resourceVersion: "254"
    uid: dc9cbbae-ad80-4458-b70c-d1746600eaab
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 8Gi
    storageClassName: fast-ssd
    volumeMode: Filesystem
  status:
    phase: Pending
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{"annotations":{},"name":"managed"},"provisioner":"disk.csi.azure.com","volumeBindingMode":"WaitForFirstConsumer"}
    creationTimestamp: "2026-12-27T08:55:10Z"
    name: managed
    resourceVersion: "232"
    uid: 0b791abe-51b3-4d91-853c-4f32e1bd2442
  provisioner: disk.csi.azure.com
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"policy/v1","kind":"PodDisruptionBudget","metadata":{"annotations":{},"name":"ledger","namespace":"data"},"spec":{"minAvailable":2,"selector":{"matchLabels":{"app":"ledger"}}}}
    creationTimestamp: "2026-12-27T08:55:10Z"
    generation: 1
    name: ledger
    namespace: data
    resourceVersion: "386"
    uid: 4e7af9df-ed96-4eec-921b-69b016639653
  spec:
    minAvailable: 2
    selector:
      matchLabels:
        app: ledger
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T08:55:25Z"
      message: ""
      observedGeneration: 1
      reason: InsufficientPods
      status: "False"
      type: DisruptionAllowed
    currentHealthy: 2
    desiredHealthy: 2
    disruptionsAllowed: 0
    expectedPods: 3
    observedGeneration: 1
- apiVersion: apps/v1
  data:
    spec:
      template:
        $patch: replace
        metadata:
          labels:
            app: ledger
        spec:
          containers:
          - image: registry.acme.example/ledger:2
            imagePullPolicy: IfNotPresent
            name: ledger
            ports:
            - containerPort: 8080
              name: http
              protocol: TCP
            readinessProbe:
              failureThreshold: 3
              httpGet:
                path: /ready
                port: http
                scheme: HTTP
              periodSeconds: 10
              successThreshold: 1
              timeoutSeconds: 1
            resources:
              limits:
                memory: 256Mi
              requests:
                cpu: 100m
                memory: 64Mi
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            volumeMounts:
            - mountPath: /data
              name: data
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
  kind: ControllerRevision
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{},"name":"ledger","namespace":"data"},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"ledger"}},"serviceName":"ledger","template":{"metadata":{"labels":{"app":"ledger"}},"spec":{"containers":[{"image":"registry.acme.example/ledger:1","name":"ledger","ports":[{"containerPort":8080,"name":"http"}],"readinessProbe":{"httpGet":{"path":"/ready","port":"http"}},"resources":{"limits":{"memory":"256Mi"},"requests":{"cpu":"100m","memory":"64Mi"}},"volumeMounts":[{"mountPath":"/data","name":"data"}]}]}},"volumeClaimTemplates":[{"metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"8Gi"}},"storageClassName":"managed"}}]}}
    creationTimestamp: "2026-12-27T08:55:25Z"
    labels:
      app: ledger
      controller.kubernetes.io/hash: 65c8594697
    name: ledger-65c8594697
    namespace: data
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: ledger
      uid: 1b24d7ab-30b0-48c1-864d-dd27dcb4102f
    resourceVersion: "373"
    uid: 08429a24-d0a4-4f70-9c3d-140504c30d91
  revision: 2
- apiVersion: apps/v1
  data:
    spec:
      template:
        $patch: replace
        metadata:
          labels:
            app: ledger
        spec:
          containers:
          - image: registry.acme.example/ledger:1
            imagePullPolicy: IfNotPresent
            name: ledger
            ports:
            - containerPort: 8080
              name: http
              protocol: TCP
            readinessProbe:
              failureThreshold: 3
              httpGet:
                path: /ready
                port: http
                scheme: HTTP
              periodSeconds: 10
              successThreshold: 1
              timeoutSeconds: 1
            resources:
              limits:
                memory: 256Mi
              requests:
                cpu: 100m
                memory: 64Mi
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            volumeMounts:
            - mountPath: /data
              name: data
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
  kind: ControllerRevision
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{},"name":"ledger","namespace":"data"},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"ledger"}},"serviceName":"ledger","template":{"metadata":{"labels":{"app":"ledger"}},"spec":{"containers":[{"image":"registry.acme.example/ledger:1","name":"ledger","ports":[{"containerPort":8080,"name":"http"}],"readinessProbe":{"httpGet":{"path":"/ready","port":"http"}},"resources":{"limits":{"memory":"256Mi"},"requests":{"cpu":"100m","memory":"64Mi"}},"volumeMounts":[{"mountPath":"/data","name":"data"}]}]}},"volumeClaimTemplates":[{"metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"8Gi"}},"storageClassName":"managed"}}]}}
    creationTimestamp: "2026-12-27T08:55:10Z"
    labels:
      app: ledger
      controller.kubernetes.io/hash: 84b56fbff6
    name: ledger-84b56fbff6
    namespace: data
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: ledger
      uid: 1b24d7ab-30b0-48c1-864d-dd27dcb4102f
    resourceVersion: "240"
    uid: 07625633-dd36-498d-8b5f-d1a2c7349cbc
  revision: 1
- apiVersion: apps/v1
  data:
    spec:
      template:
        $patch: replace
        metadata:
          labels:
            app: queue
        spec:
          containers:
          - image: registry.acme.example/queue:1
            imagePullPolicy: IfNotPresent
            name: queue
            ports:
            - containerPort: 8080
              name: http
              protocol: TCP
            readinessProbe:
              failureThreshold: 3
              httpGet:
                path: /ready
                port: http
                scheme: HTTP
              periodSeconds: 10
              successThreshold: 1
              timeoutSeconds: 1
            resources:
              limits:
                memory: 256Mi
              requests:
                cpu: 100m
                memory: 64Mi
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            volumeMounts:
            - mountPath: /data
              name: data
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
  kind: ControllerRevision
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{},"name":"queue","namespace":"data"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"queue"}},"serviceName":"queue","template":{"metadata":{"labels":{"app":"queue"}},"spec":{"containers":[{"image":"registry.acme.example/queue:1","name":"queue","ports":[{"containerPort":8080,"name":"http"}],"readinessProbe":{"httpGet":{"path":"/ready","port":"http"}},"resources":{"limits":{"memory":"256Mi"},"requests":{"cpu":"100m","memory":"64Mi"}},"volumeMounts":[{"mountPath":"/data","name":"data"}]}]}},"volumeClaimTemplates":[{"metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"8Gi"}},"storageClassName":"fast-ssd"}}]}}
    creationTimestamp: "2026-12-27T08:55:10Z"
    labels:
      app: queue
      controller.kubernetes.io/hash: 58dd4d9dc4
    name: queue-58dd4d9dc4
    namespace: data
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: queue
      uid: eeb03770-6e9e-4869-9f7c-5efe0353003d
    resourceVersion: "248"
    uid: b37e70ee-96bd-4b33-80b2-adb4b85b27b1
  revision: 1
- action: Binding
  apiVersion: v1
  eventTime: "2026-12-27T08:55:25.313008Z"
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: backup-1-l4plr
    namespace: data
    resourceVersion: "365"
    uid: 4d53ff6e-2b4a-4c73-b712-e6cce323015f
  kind: Event
  lastTimestamp: null
  message: Successfully assigned data/backup-1-l4plr to aks-pool-1234-vmss00000c
  metadata:
    creationTimestamp: "2026-12-27T08:55:25Z"
    name: backup-1-l4plr.18f5107606f0f604
    namespace: data
    resourceVersion: "370"
    uid: 721dfa04-1521-43fa-9bb5-241d344cc224
  reason: Scheduled
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-vm
  source: {}
  type: Normal
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"annotations":{},"name":"databases.acme.example"},"spec":{"group":"acme.example","names":{"kind":"Database","plural":"databases"},"scope":"Namespaced","versions":[{"additionalPrinterColumns":[{"jsonPath":".status.phase","name":"Phase","type":"string"}],"name":"v1","schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},"served":true,"storage":true}]}}
    creationTimestamp: "2026-12-27T08:55:10Z"
    generation: 1
    name: databases.acme.example
    resourceVersion: "284"
    uid: 44c18aa5-f28d-48b4-a982-f42fdd641cf5
  spec:
    conversion:
      strategy: None
    group: acme.example
    names:
      kind: Database
      listKind: DatabaseList
      plural: databases
      singular: database
    scope: Namespaced
    versions:
    - additionalPrinterColumns:
      - jsonPath: .status.phase
        name: Phase
        type: string
      name: v1
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
      served: true
      storage: true
  status:
    acceptedNames:
      kind: Database
      listKind: DatabaseList
      plural: databases
      singular: database
    conditions:
    - lastTransitionTime: "2026-12-27T08:55:10Z"
      message: no conflicts found
      reason: NoConflicts
      status: "True"
      type: NamesAccepted
    - lastTransitionTime: "2026-12-27T08:55:10Z"
      message: the initial names have been accepted
      reason: InitialNamesAccepted
      status: "True"
      type: Established
    storedVersions:
    - v1
- apiVersion: acme.example/v1
  kind: Database
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"acme.example/v1","kind":"Database","metadata":{"annotations":{},"name":"main","namespace":"data"},"spec":{"size":3},"status":{"phase":"Degraded"}}
    creationTimestamp: "2026-12-27T08:55:25Z"
    generation: 1
    name: main
    namespace: data
    resourceVersion: "363"
    uid: 55f7949e-2d16-41b0-8a5c-c01bc713cb19
  spec:
    size: 3
  status:
    phase: Degraded
kind: List
metadata:
  resourceVersion: ""
