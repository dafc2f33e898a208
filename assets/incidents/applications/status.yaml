name: status
title: {en: The status page, zh-Hant: 狀態頁, zh-Hans: 状态页}
about:
  en: >-
    `collector` asks the Kubernetes API for the Deployments in the namespace `production`, and saves a report in a
    ConfigMap. `board` shows that report, and asks the DaemonSet `agent` for the state of the nodes.
  zh-Hant: '`collector` 向 Kubernetes API 查詢命名空間 `production` 裡的 Deployment，並把報告存進 ConfigMap。`board` 顯示這份報告，並向 DaemonSet `agent` 查詢節點的狀態。'
  zh-Hans: '`collector` 向 Kubernetes API 查询命名空间 `production` 里的 Deployment，并把报告存进 ConfigMap。`board` 显示这份报告，并向 DaemonSet `agent` 查询节点的状态。'
needs: [rbac, daemonset, placement, liveness, dns]
topics: [config, images, network, nodes, probes, resources, security]
cluster:
  nodes:
  - {name: tools, count: 1, labels: {pool: tools}, taints: ["dedicated=tools:NoSchedule"], allocatable: {cpu: "1", memory: 2Gi}}
  dns: {names: {status.example: 10.0.1.1}}
manifests:
- {apiVersion: v1, kind: Namespace, metadata: {name: production}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: website, namespace: production}
  spec:
    selector: {matchLabels: {app: website}}
    template:
      metadata: {labels: {app: website}}
      spec: {containers: [{name: website, image: "podlab/web:1"}]}
journeys:
- name: report
  url: http://status.example:30090/report
  complaint: {en: The status page has no report., zh-Hant: 狀態頁上沒有報告。, zh-Hans: 状态页上没有报告。}
- name: nodes
  url: http://status.example:30090/nodes
  complaint: {en: The status page says nothing about the nodes., zh-Hant: 狀態頁沒有顯示節點的資訊。, zh-Hans: 状态页没有显示节点的信息。}
images:
- name: registry.lab.example/status/tools
  from: registry.lab.example/platform/runtime:3
  tags: ["0.9.2"]
  user: "1000"
  credentials: {username: status, password: amber-thicket-63}
  files:
    /app/collect:
      mode: "755"
      text: |
        #!/bin/sh
        set -e
        trap 'exit 0' TERM
        while :; do
          names=$(kubectl get deployments --namespace "${WATCHED:?is not set}" -o name)
          kubectl patch configmap "${REPORT:?is not set}" -p "{\"data\":{\"text\":\"$names\"}}" > /dev/null
          touch /tmp/collected
          sleep 10 & wait $!
        done
    /app/board:
      mode: "755"
      text: |
        #!/bin/sh
        . /usr/local/lib/http.sh
        account=/var/run/secrets/kubernetes.io/serviceaccount
        case $path in
        /healthz) reply '200 OK' ok ;;
        /report)
          report=$(call --cacert $account/ca.crt -H "Authorization: Bearer $(cat $account/token)" \
            "https://kubernetes.default.svc/api/v1/namespaces/status/configmaps/$REPORT") || fail "reading the report: $report"
          case $report in *deployment.apps*) reply '200 OK' 'all systems go' ;; *) fail "the ConfigMap $REPORT has no report yet" ;; esac ;;
        /nodes) state=$(call "$AGENT_URL") || fail "agent: $state"; reply '200 OK' "$state" ;;
        *) reply '404 Not Found' 'not found' ;;
        esac
files:
  deploy.sh: |
    #!/bin/sh
    kubectl apply -f ~/status/manifests
  manifests/00-namespace.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: status
    ---
    apiVersion: v1
    kind: Secret
    metadata:
      name: registry
      namespace: status
    type: kubernetes.io/dockerconfigjson
    stringData:
      .dockerconfigjson: '{"auths":{"registry.lab.example":{"username":"status","password":"amber-thicket-63"}}}'
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: report
      namespace: status
  manifests/10-access.yaml: |
    apiVersion: v1
    kind: ServiceAccount
    metadata:
      name: collector
      namespace: status
    imagePullSecrets:
    - name: registry
    ---
    apiVersion: v1
    kind: ServiceAccount
    metadata:
      name: board
      namespace: status
    automountServiceAccountToken: true
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata:
      name: workload-reader
    rules:
    - apiGroups:
      - apps
      resources:
      - deployments
      - statefulsets
      verbs:
      - get
      - list
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: status-collector
      namespace: production
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: ClusterRole
      name: workload-reader
    subjects:
    - kind: ServiceAccount
      name: collector
      namespace: status
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: report-writer
      namespace: status
    rules:
    - apiGroups:
      - ""
      resources:
      - configmaps
      resourceNames:
      - report
      verbs:
      - get
      - patch
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: report-writer
      namespace: status
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: Role
      name: report-writer
    subjects:
    - kind: ServiceAccount
      name: collector
      namespace: status
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: report-reader
      namespace: status
    rules:
    - apiGroups:
      - ""
      resources:
      - configmaps
      verbs:
      - get
      - watch
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: report-reader
      namespace: status
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: Role
      name: report-reader
    subjects:
    - kind: ServiceAccount
      name: board
      namespace: status
  manifests/agent.yaml: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: agent
      namespace: status
    spec:
      selector:
        matchLabels:
          app: agent
      template:
        metadata:
          labels:
            app: agent
        spec:
          tolerations:
          - operator: Exists
          containers:
          - name: agent
            image: podlab/web:2
            env:
            - name: PORT
              value: "9100"
            - name: MEMORY
              value: 24Mi
            livenessProbe:
              httpGet:
                path: /healthz
                port: 9100
              periodSeconds: 5
            resources:
              limits:
                cpu: 100m
                memory: 48Mi
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: agent
      namespace: status
    spec:
      selector:
        app: agent
      ports:
      - port: 9100
  manifests/board.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: board
      namespace: status
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: board
      template:
        metadata:
          labels:
            app: board
        spec:
          serviceAccountName: board
          imagePullSecrets:
          - name: registry
          containers:
          - name: board
            image: registry.lab.example/status/tools:0.9.2
            command:
            - serve
            - "8080"
            - /app/board
            env:
            - name: REPORT
              value: report
            - name: AGENT_URL
              value: http://agent.status.svc.cluster.local:9100/hostname
            readinessProbe:
              httpGet:
                path: /healthz
                port: 8080
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: board
      namespace: status
    spec:
      type: NodePort
      selector:
        app: board
      ports:
      - port: 80
        targetPort: 8080
        nodePort: 30090
  manifests/collector.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: collector
      namespace: status
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: collector
      template:
        metadata:
          labels:
            app: collector
        spec:
          serviceAccountName: collector
          nodeSelector:
            pool: tools
          tolerations:
          - key: dedicated
            value: tools
            effect: NoSchedule
          containers:
          - name: collector
            image: registry.lab.example/status/tools:0.9.2
            command:
            - /app/collect
            env:
            - name: WATCHED
              value: production
            - name: REPORT
              value: report
            readinessProbe:
              exec:
                command:
                - test
                - -f
                - /tmp/collected
              periodSeconds: 5
            resources:
              requests:
                cpu: 200m
                memory: 64Mi
