apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:54:04Z"
    generateName: api-6d6df8f58f-
    generation: 1
    labels:
      app: api
      pod-template-hash: 6d6df8f58f
    name: api-6d6df8f58f-24w7m
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: api-6d6df8f58f
      uid: 3f62a341-2087-4719-a78d-c821ec6a36fc
    resourceVersion: "270"
    uid: 6cb39206-3b4f-4775-9e06-247a0a54c106
  spec:
    containers:
    - command:
      - sh
      - -c
      - exec java -jar /api.jar
      env:
      - name: DB_HOST
        value: db.acme.internal
      image: registry.acme.example/api:4
      imagePullPolicy: IfNotPresent
      name: api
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
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-9bczw
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-a
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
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
    - name: kube-api-access-9bczw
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
      lastTransitionTime: "2026-12-27T08:54:04Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:04Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:04Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:04Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/api:4
      imageID: ""
      lastState: {}
      name: api
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-27T08:54:04Z"
    phase: Running
    podIP: 10.42.0.2
    podIPs:
    - ip: 10.42.0.2
    qosClass: Burstable
    startTime: "2026-12-27T08:54:04Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:54:04Z"
    generateName: api-6d6df8f58f-
    generation: 1
    labels:
      app: api
      pod-template-hash: 6d6df8f58f
    name: api-6d6df8f58f-5jh9q
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: api-6d6df8f58f
      uid: 3f62a341-2087-4719-a78d-c821ec6a36fc
    resourceVersion: "271"
    uid: 72677da2-1090-4e58-bbf6-c18527f04bb1
  spec:
    containers:
    - command:
      - sh
      - -c
      - exec java -jar /api.jar
      env:
      - name: DB_HOST
        value: db.acme.internal
      image: registry.acme.example/api:4
      imagePullPolicy: IfNotPresent
      name: api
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
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-rf4jh
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-b
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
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
    - name: kube-api-access-rf4jh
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
      lastTransitionTime: "2026-12-27T08:54:04Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:04Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:04Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:04Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/api:4
      imageID: ""
      lastState: {}
      name: api
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-27T08:54:04Z"
    phase: Running
    podIP: 10.42.0.3
    podIPs:
    - ip: 10.42.0.3
    qosClass: Burstable
    startTime: "2026-12-27T08:54:04Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:54:18Z"
    generateName: api-86fc666c6-
    generation: 1
    labels:
      app: api
      pod-template-hash: 86fc666c6
    name: api-86fc666c6-nb7wz
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: api-86fc666c6
      uid: 15c9dbb8-e016-4751-a1fd-5ccb76ae519c
    resourceVersion: "406"
    uid: a2beaf8f-6911-41e9-bacf-54b300478cf9
  spec:
    containers:
    - command:
      - sh
      - -c
      - exec java -jar /api.jar
      env:
      - name: DB_HOST
        value: db-new.acme.internal
      image: registry.acme.example/api:4
      imagePullPolicy: IfNotPresent
      name: api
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
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-pphq9
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-a
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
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
    - name: kube-api-access-pphq9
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
      lastTransitionTime: "2026-12-27T08:54:18Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:18Z"
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:18Z"
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:18Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/api:4
      imageID: ""
      lastState:
        terminated:
          exitCode: 1
          finishedAt: "2026-12-27T08:53:38Z"
          message: cannot log in with hunter2-very-secret
          reason: Error
          startedAt: "2026-12-27T08:53:36Z"
      name: api
      ready: false
      restartCount: 6
      started: false
      state:
        waiting:
          message: back-off 2m40s restarting failed container
          reason: CrashLoopBackOff
    phase: Running
    podIP: 10.42.0.10
    podIPs:
    - ip: 10.42.0.10
    qosClass: Burstable
    startTime: "2026-12-27T08:54:18Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:54:18Z"
    generateName: web-697789b4c9-
    generation: 1
    labels:
      app: web
      pod-template-hash: 697789b4c9
    name: web-697789b4c9-8tbcg
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-697789b4c9
      uid: 2689358c-8439-41b2-9488-4d018b9b55c0
    resourceVersion: "407"
    uid: ae08a56d-b26c-4a97-b3fd-501110afa4c9
  spec:
    containers:
    - env:
      - name: PASSWORD
        valueFrom:
          secretKeyRef:
            key: password
            name: db
      image: registry.acme.example/web:2.0.O
      imagePullPolicy: IfNotPresent
      name: web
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
      - mountPath: /etc/web
        name: c
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-4gckz
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-a
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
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
    - configMap:
        defaultMode: 420
        name: web
      name: c
    - name: kube-api-access-4gckz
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
      lastTransitionTime: "2026-12-27T08:54:18Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:18Z"
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:18Z"
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:18Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/web:2.0.O
      imageID: ""
      lastState: {}
      name: web
      ready: false
      restartCount: 0
      started: false
      state:
        waiting:
          message: 'Back-off pulling image "registry.acme.example/web:2.0.O": ErrImagePull:
            rpc error: code = NotFound desc = failed to pull and unpack image: not
            found'
          reason: ImagePullBackOff
    phase: Pending
    podIP: 10.42.0.11
    podIPs:
    - ip: 10.42.0.11
    qosClass: Burstable
    startTime: "2026-12-27T08:54:18Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:54:10Z"
    generateName: web-75dfd5856b-
    generation: 1
    labels:
      app: web
      pod-template-hash: 75dfd5856b
    name: web-75dfd5856b-2ddkm
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-75dfd5856b
      uid: 735c649f-3941-4eed-80f5-18dab768f460
    resourceVersion: "357"
    uid: 8074cc6b-7ee8-469b-a0d0-d47773206a48
  spec:
    containers:
    - env:
      - name: PASSWORD
        valueFrom:
          secretKeyRef:
            key: password
            name: db
      image: registry.acme.example/web:1.9
      imagePullPolicy: IfNotPresent
      name: web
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
      - mountPath: /etc/web
        name: c
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-vh797
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-b
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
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
    - configMap:
        defaultMode: 420
        name: web
      name: c
    - name: kube-api-access-vh797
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
      lastTransitionTime: "2026-12-27T08:54:11Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:11Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:11Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:10Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/web:1.9
      imageID: ""
      lastState: {}
      name: web
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-27T08:54:11Z"
    phase: Running
    podIP: 10.42.0.9
    podIPs:
    - ip: 10.42.0.9
    qosClass: Burstable
    startTime: "2026-12-27T08:54:11Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:54:09Z"
    generateName: web-75dfd5856b-
    generation: 1
    labels:
      app: web
      pod-template-hash: 75dfd5856b
    name: web-75dfd5856b-hh8kj
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-75dfd5856b
      uid: 735c649f-3941-4eed-80f5-18dab768f460
    resourceVersion: "306"
    uid: f11632ef-b9d4-4c26-94bb-30ddad304308
  spec:
    containers:
    - env:
      - name: PASSWORD
        valueFrom:
          secretKeyRef:
            key: password
            name: db
      image: registry.acme.example/web:1.9
      imagePullPolicy: IfNotPresent
      name: web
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
      - mountPath: /etc/web
        name: c
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-fngpj
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-a
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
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
    - configMap:
        defaultMode: 420
        name: web
      name: c
    - name: kube-api-access-fngpj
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
      lastTransitionTime: "2026-12-27T08:54:09Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:09Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:09Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:09Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/web:1.9
      imageID: ""
      lastState: {}
      name: web
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-27T08:54:09Z"
    phase: Running
    podIP: 10.42.0.7
    podIPs:
    - ip: 10.42.0.7
    qosClass: Burstable
    startTime: "2026-12-27T08:54:09Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-27T08:54:09Z"
    generateName: web-75dfd5856b-
    generation: 1
    labels:
      app: web
      pod-template-hash: 75dfd5856b
    name: web-75dfd5856b-qkn42
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-75dfd5856b
      uid: 735c649f-3941-4eed-80f5-18dab768f460
    resourceVersion: "329"
    uid: d1fdfe7f-c46b-4bc1-bb7c-198746e95c29
  spec:
    containers:
    - env:
      - name: PASSWORD
        valueFrom:
          secretKeyRef:
            key: password
            name: db
      image: registry.acme.example/web:1.9
      imagePullPolicy: IfNotPresent
      name: web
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
      - mountPath: /etc/web
        name: c
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-nh58k
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: worker-b
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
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
    - configMap:
        defaultMode: 420
        name: web
      name: c
    - name: kube-api-access-nh58k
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
      lastTransitionTime: "2026-12-27T08:54:10Z"
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:10Z"
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:10Z"
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-27T08:54:09Z"
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: registry.acme.example/web:1.9
      imageID: ""
      lastState: {}
      name: web
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-27T08:54:10Z"
    phase: Running
    podIP: 10.42.0.8
    podIPs:
    - ip: 10.42.0.8
    qosClass: Burstable
    startTime: "2026-12-27T08:54:10Z"
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2026-12-27T08:53:58Z"
    labels:
      component: apiserver
      provider: kubernetes
    name: kubernetes
    namespace: default
    resourceVersion: "197"
    uid: a57b0d7a-f6fc-418a-912b-78f6a9b44d3f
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
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"web","namespace":"shop"},"spec":{"ports":[{"port":80,"targetPort":8080}],"selector":{"app":"web"}}}
    creationTimestamp: "2026-12-27T08:54:04Z"
    name: web
    namespace: shop
    resourceVersion: "233"
    uid: fe0ef7a2-cb02-488e-ae1e-fe80094e7847
  spec:
    clusterIP: 172.20.20.209
    clusterIPs:
    - 172.20.20.209
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - port: 80
      protocol: TCP
      targetPort: 8080
    selector:
      app: web
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "2"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"api","namespace":"shop"},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"api"}},"template":{"metadata":{"labels":{"app":"api"}},"spec":{"containers":[{"command":["sh","-c","exec java -jar /api.jar"],"env":[{"name":"DB_HOST","value":"db.acme.internal"}],"image":"registry.acme.example/api:4","name":"api","ports":[{"containerPort":8080,"name":"http"}],"readinessProbe":{"httpGet":{"path":"/ready","port":"http"}},"resources":{"limits":{"memory":"256Mi"},"requests":{"cpu":"100m","memory":"64Mi"}}}]}}}}
    creationTimestamp: "2026-12-27T08:54:04Z"
    generation: 2
    name: api
    namespace: shop
    resourceVersion: "405"
    uid: 3cbb211b-a3d4-4f47-a4c5-d12e7b0c9711
  spec:
    progressDeadlineSeconds: 600
    replicas: 2
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: api
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: api
      spec:
        containers:
        - command:
          - sh
          - -c
          - exec java -jar /api.jar
          env:
          - name: DB_HOST
            value: db-new.acme.internal
          image: registry.acme.example/api:4
          imagePullPolicy: IfNotPresent
          name: api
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
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 2
    conditions:
    - lastTransitionTime: "2026-12-27T08:54:04Z"
      lastUpdateTime: "2026-12-27T08:54:04Z"
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-27T08:54:04Z"
      lastUpdateTime: "2026-12-27T08:54:18Z"
      message: ReplicaSet "api-86fc666c6" is progressing.
      reason: ReplicaSetUpdated
      status: "True"
      type: Progressing
    observedGeneration: 2
    readyReplicas: 2
    replicas: 3
    unavailableReplicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "3"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"web","namespace":"shop"},"spec":{"progressDeadlineSeconds":8,"replicas":3,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"env":[{"name":"PASSWORD","valueFrom":{"secretKeyRef":{"key":"password","name":"db"}}}],"image":"registry.acme.example/web:1.8","name":"web","ports":[{"containerPort":8080,"name":"http"}],"readinessProbe":{"httpGet":{"path":"/ready","port":"http"}},"resources":{"limits":{"memory":"256Mi"},"requests":{"cpu":"100m","memory":"64Mi"}},"volumeMounts":[{"mountPath":"/etc/web","name":"c"}]}],"volumes":[{"configMap":{"name":"web"},"name":"c"}]}}}}
    creationTimestamp: "2026-12-27T08:54:04Z"
    generation: 3
    name: web
    namespace: shop
    resourceVersion: "416"
    uid: 30c6fae3-64b2-4aa6-8d4b-fbb0dcffe62c
  spec:
    progressDeadlineSeconds: 8
    replicas: 3
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: web
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
        - env:
          - name: PASSWORD
            valueFrom:
              secretKeyRef:
                key: password
                name: db
          image: registry.acme.example/web:2.0.O
          imagePullPolicy: IfNotPresent
          name: web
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
          - mountPath: /etc/web
            name: c
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        volumes:
        - configMap:
            defaultMode: 420
            name: web
          name: c
  status:
    availableReplicas: 3
    conditions:
    - lastTransitionTime: "2026-12-27T08:54:04Z"
      lastUpdateTime: "2026-12-27T08:54:04Z"
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-27T08:54:27Z"
      lastUpdateTime: "2026-12-27T08:54:27Z"
      message: ReplicaSet "web-697789b4c9" has timed out progressing.
      reason: ProgressDeadlineExceeded
      status: "False"
      type: Progressing
    observedGeneration: 3
    readyReplicas: 3
    replicas: 4
    unavailableReplicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "2"
      deployment.kubernetes.io/max-replicas: "3"
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2026-12-27T08:54:04Z"
    generation: 1
    labels:
      app: api
      pod-template-hash: 6d6df8f58f
    name: api-6d6df8f58f
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: api
      uid: 3cbb211b-a3d4-4f47-a4c5-d12e7b0c9711
    resourceVersion: "282"
    uid: 3f62a341-2087-4719-a78d-c821ec6a36fc
  spec:
    replicas: 2
    selector:
      matchLabels:
        app: api
        pod-template-hash: 6d6df8f58f
    template:
      metadata:
        labels:
          app: api
          pod-template-hash: 6d6df8f58f
      spec:
        containers:
        - command:
          - sh
          - -c
          - exec java -jar /api.jar
          env:
          - name: DB_HOST
            value: db.acme.internal
          image: registry.acme.example/api:4
          imagePullPolicy: IfNotPresent
          name: api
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
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 2
    fullyLabeledReplicas: 2
    observedGeneration: 1
    readyReplicas: 2
    replicas: 2
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "2"
      deployment.kubernetes.io/max-replicas: "3"
      deployment.kubernetes.io/revision: "2"
    creationTimestamp: "2026-12-27T08:54:18Z"
    generation: 1
    labels:
      app: api
      pod-template-hash: 86fc666c6
    name: api-86fc666c6
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: api
      uid: 3cbb211b-a3d4-4f47-a4c5-d12e7b0c9711
    resourceVersion: "403"
    uid: 15c9dbb8-e016-4751-a1fd-5ccb76ae519c
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: api
        pod-template-hash: 86fc666c6
    template:
      metadata:
        labels:
          app: api
          pod-template-hash: 86fc666c6
      spec:
        containers:
        - command:
          - sh
          - -c
          - exec java -jar /api.jar
          env:
          - name: DB_HOST
            value: db-new.acme.internal
          image: registry.acme.example/api:4
          imagePullPolicy: IfNotPresent
          name: api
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
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    fullyLabeledReplicas: 1
    observedGeneration: 1
    replicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "3"
      deployment.kubernetes.io/max-replicas: "4"
      deployment.kubernetes.io/revision: "3"
    creationTimestamp: "2026-12-27T08:54:18Z"
    generation: 1
    labels:
      app: web
      pod-template-hash: 697789b4c9
    name: web-697789b4c9
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: web
      uid: 30c6fae3-64b2-4aa6-8d4b-fbb0dcffe62c
    resourceVersion: "392"
    uid: 2689358c-8439-41b2-9488-4d018b9b55c0
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: web
        pod-template-hash: 697789b4c9
    template:
      metadata:
        labels:
          app: web
          pod-template-hash: 697789b4c9
      spec:
        containers:
        - env:
          - name: PASSWORD
            valueFrom:
              secretKeyRef:
                key: password
                name: db
          image: registry.acme.example/web:2.0.O
          imagePullPolicy: IfNotPresent
          name: web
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
          - mountPath: /etc/web
            name: c
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        volumes:
        - configMap:
            defaultMode: 420
            name: web
          name: c
  status:
    fullyLabeledReplicas: 1
    observedGeneration: 1
    replicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "3"
      deployment.kubernetes.io/max-replicas: "4"
      deployment.kubernetes.io/revision: "2"
    creationTimestamp: "2026-12-27T08:54:09Z"
    generation: 3
    labels:
      app: web
      pod-template-hash: 75dfd5856b
    name: web-75dfd5856b
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: web
      uid: 30c6fae3-64b2-4aa6-8d4b-fbb0dcffe62c
    resourceVersion: "361"
    uid: 735c649f-3941-4eed-80f5-18dab768f460
  spec:
    replicas: 3
    selector:
      matchLabels:
        app: web
        pod-template-hash: 75dfd5856b
    template:
      metadata:
        labels:
          app: web
          pod-template-hash: 75dfd5856b
      spec:
        containers:
        - env:
          - name: PASSWORD
            valueFrom:
              secretKeyRef:
                key: password
                name: db
          image: registry.acme.example/web:1.9
          imagePullPolicy: IfNotPresent
          name: web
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
          - mountPath: /etc/web
            name: c
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        volumes:
        - configMap:
            defaultMode: 420
            name: web
          name: c
  status:
    availableReplicas: 3
    fullyLabeledReplicas: 3
    observedGeneration: 3
    readyReplicas: 3
    replicas: 3
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "3"
      deployment.kubernetes.io/max-replicas: "4"
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2026-12-27T08:54:04Z"
    generation: 4
    labels:
      app: web
      pod-template-hash: d66759869
    name: web-d66759869
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: web
      uid: 30c6fae3-64b2-4aa6-8d4b-fbb0dcffe62c
    resourceVersion: "372"
    uid: 5b47a2fc-e24b-43dc-8755-f352b21d0a51
  spec:
    replicas: 0
    selector:
      matchLabels:
        app: web
        pod-template-hash: d66759869
    template:
      metadata:
        labels:
          app: web
          pod-template-hash: d66759869
      spec:
        containers:
        - env:
          - name: PASSWORD
            valueFrom:
              secretKeyRef:
                key: password
                name: db
          image: registry.acme.example/web:1.8
          imagePullPolicy: IfNotPresent
          name: web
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
          - mountPath: /etc/web
            name: c
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        volumes:
        - configMap:
            defaultMode: 420
            name: web
          name: c
  status:
    observedGeneration: 4
    replicas: 0
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2026-12-27T08:54:03Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: worker-a
      kubernetes.io/os: linux
    name: worker-a
    resourceVersion: "418"
    uid: d12c0ab9-a4ef-4642-b19d-c6061d1e1f89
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
    - lastHeartbeatTime: "2026-12-27T08:54:29Z"
      lastTransitionTime: "2026-12-27T08:54:03Z"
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
    creationTimestamp: "2026-12-27T08:54:03Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: worker-b
      kubernetes.io/os: linux
    name: worker-b
    resourceVersion: "419"
    uid: 3eb5b9cc-91de-4ebb-8fdd-5bab0071f795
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
    - lastHeartbeatTime: "2026-12-27T08:54:29Z"
      lastTransitionTime: "2026-12-27T08:54:03Z"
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
    creationTimestamp: "2026-12-27T08:53:57Z"
    labels:
      kubernetes.io/metadata.name: default
    name: default
    resourceVersion: "20"
    uid: de18643d-269a-4b84-b430-abbf67d601a9
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-27T08:53:57Z"
    labels:
      kubernetes.io/metadata.name: kube-node-lease
    name: kube-node-lease
    resourceVersion: "26"
    uid: 73ed78dc-772b-42b3-bf75-74bcf47b2081
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-27T08:53:57Z"
    labels:
      kubernetes.io/metadata.name: kube-public
    name: kube-public
    resourceVersion: "13"
    uid: dffa16d5-aa2d-4149-8699-a33f2d944342
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-27T08:53:57Z"
    labels:
      kubernetes.io/metadata.name: kube-system
    name: kube-system
    resourceVersion: "7"
    uid: e2e9f86d-c6ec-46cd-b51b-6af6d40625ef
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"shop"}}
    creationTimestamp: "2026-12-27T08:54:04Z"
    labels:
      kubernetes.io/metadata.name: shop
    name: shop
    resourceVersion: "224"
    uid: 8abcf28c-4956-4c83-896a-951b6b47bf8d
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
    creationTimestamp: "2026-12-27T08:53:57Z"
    name: kube-apiserver-legacy-service-account-token-tracking
    namespace: kube-system
    resourceVersion: "17"
    uid: e7049a7b-c285-4b44-8545-6ac4357f01b5
- apiVersion: v1
  data:
    app.ini: |
      [db]
      url = postgres://shop:hunter2-very-secret@10.1.2.3/shop
  kind: ConfigMap
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","data":{"app.ini":"[db]\nurl = postgres://shop:hunter2-very-secret@10.1.2.3/shop\n"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"web","namespace":"shop"}}
    creationTimestamp: "2026-12-27T08:54:04Z"
    name: web
    namespace: shop
    resourceVersion: "229"
    uid: 401c419a-d78f-4f10-8854-ccb19b8b37b1
- apiVersion: v1
  data:
    password: aHVudGVyMi12ZXJ5LXNlY3JldA==
  kind: Secret
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{},"name":"db","namespace":"shop"},"stringData":{"password":"hunter2-very-secret"}}
    creationTimestamp: "2026-12-27T08:54:04Z"
    name: db
    namespace: shop
    resourceVersion: "227"
    uid: dd4a7544-a574-4823-b2e3-3fdecbe8db75
  type: Opaque
- apiVersion: v1
  data:
    release: SDRzSS1odW50ZXIyLXZlcnktc2VjcmV0
  kind: Secret
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{},"name":"sh.helm.release.v1.web.v1","namespace":"shop"},"stringData":{"release":"H4sI-hunter2-very-secret"},"type":"helm.sh/release.v1"}
    creationTimestamp: "2026-12-27T08:54:04Z"
    name: sh.helm.release.v1.web.v1
    namespace: shop
    resourceVersion: "228"
    uid: a62f96e3-5d34-42aa-972d-ea1fc69218d1
  type: helm.sh/release.v1
kind: List
metadata:
  resourceVersion: ""
