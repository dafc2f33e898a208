name: forum
title: {en: The forum, zh-Hant: 論壇, zh-Hans: 论坛}
about:
  en: >-
    HAProxy (`edge`) sends `/posts` to `board`, and all else to `front`, where Caddy serves a page that a sidecar builds
    from a ConfigMap which it reads through the API. `board` keeps the posts in MariaDB (`mariadb`), and has each one
    checked by `spamcheck` in the namespace `moderation`. NetworkPolicies limit who may call `mariadb`, and whom `board`
    may call.
  zh-Hant: HAProxy（`edge`）把 `/posts` 送到 `board`，其餘送到 `front`；在那裡，邊車容器透過 API 讀取 ConfigMap 來產生網頁，再由 Caddy 提供。`board` 把貼文存在 MariaDB（`mariadb`）裡，每篇都交給命名空間 `moderation` 的 `spamcheck` 檢查。NetworkPolicy 限制誰能呼叫 `mariadb`，以及 `board` 能呼叫誰。
  zh-Hans: HAProxy（`edge`）把 `/posts` 发到 `board`，其余发到 `front`；在那里，边车容器通过 API 读取 ConfigMap 来生成网页，再由 Caddy 提供。`board` 把帖子存在 MariaDB（`mariadb`）里，每篇都交给命名空间 `moderation` 的 `spamcheck` 检查。NetworkPolicy 限制谁能调用 `mariadb`，以及 `board` 能调用谁。
needs: [multi-container, network-policy, rbac, placement, claim, secret, dns, resources]
topics: [config, images, network, nodes, probes, resources, security, storage]
cluster:
  network: {plugin: calico}
  nodes:
  - {name: ssd, count: 1, labels: {disk: ssd}, allocatable: {cpu: "1", memory: 2Gi}}
  dns: {names: {forum.example: 10.0.1.1}}
manifests:
- {apiVersion: v1, kind: Namespace, metadata: {name: moderation, labels: {team: trust}}}
- {apiVersion: apps/v1, kind: Deployment, metadata: {name: spamcheck, namespace: moderation},
   spec: {selector: {matchLabels: {app: spamcheck}}, template: {metadata: {labels: {app: spamcheck}},
     spec: {containers: [{name: spamcheck, image: "hashicorp/http-echo:1.0", args: [-text=clean]}]}}}}
- {apiVersion: v1, kind: Service, metadata: {name: spamcheck, namespace: moderation},
   spec: {selector: {app: spamcheck}, ports: [{port: 80, targetPort: 5678}]}}
journeys:
- name: home
  url: http://forum.example:30060/index.html
  complaint: {en: The home page of the forum does not open., zh-Hant: 論壇的首頁打不開。, zh-Hans: 论坛的首页打不开。}
- name: read
  url: http://forum.example:30060/posts/latest
  complaint: {en: I cannot read the latest posts., zh-Hant: 我看不到最新的貼文。, zh-Hans: 我看不到最新的帖子。}
- name: reply
  url: http://forum.example:30060/posts/reply
  complaint: {en: My reply is not posted., zh-Hant: 我的回覆送不出去。, zh-Hans: 我的回复发不出去。}
images:
- name: registry.lab.example/forum/board
  from: registry.lab.example/platform/runtime:3
  tags: ["3.2.0", "3.3.1"]
  extraTools: [curl, mariadb]
  user: "1000"
  cmd: [/app/board]
  files:
    /app/board:
      mode: "755"
      text: |
        #!/bin/sh
        cat /etc/board/board.env /etc/board/db-password > /dev/null || exit 1
        . /etc/board/board.env
        : "${DB_HOST:?is not set}" "${DB_USER:?is not set}" "${DB_NAME:?is not set}" "${SPAMCHECK_URL:?is not set}"
        exec serve "${LISTEN_PORT:-3000}" /app/request
    /app/request:
      mode: "755"
      text: |
        #!/bin/sh
        . /usr/local/lib/http.sh
        . /etc/board/board.env
        sql() { MYSQL_PWD=$(cat /etc/board/db-password) \
          mariadb --connect-timeout=1 -h "$DB_HOST" -u "$DB_USER" -N -e "$1" "$DB_NAME" 2>&1; }
        case $path in
        /status) reply '200 OK' up ;;
        /posts/latest) rows=$(sql 'select title, replies from threads') || fail database: $rows; reply '200 OK' "$rows" ;;
        /posts/reply)
          verdict=$(call "$SPAMCHECK_URL") || fail "$SPAMCHECK_URL: $verdict"
          problem=$(sql 'update threads set replies = replies + 1 where id = 1') || fail database: $problem
          reply '201 Created' posted ;;
        *) reply '404 Not Found' 'not found' ;;
        esac
- name: registry.lab.example/forum/renderer
  from: registry.lab.example/platform/runtime:3
  tags: ["0.6.0"]
  user: "1000"
  cmd: [/app/render]
  files:
    /app/render:
      mode: "755"
      text: |
        #!/bin/sh
        : "${SOURCE_CONFIGMAP:?is not set}"
        trap 'exit 0' TERM
        while :; do
          text=$(kubectl get configmap "$SOURCE_CONFIGMAP" -o 'jsonpath={.data.welcome}') || exit 1
          echo "<h1>Forum</h1><p>$text</p>" > /out/index.html || exit 1
          sleep 10 & wait $!
        done
files:
  deploy.sh: |
    #!/bin/sh
    set -e; cd ~/forum/k8s
    kubectl apply -f namespace.yaml -f policies.yaml -f mariadb.yaml -f board.yaml -f front.yaml
    # HAProxy looks up the names of its servers when it starts, so it comes last.
    kubectl apply -f edge.yaml
  k8s/namespace.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: forum
  k8s/policies.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: mariadb-clients
      namespace: forum
    spec:
      podSelector:
        matchLabels:
          component: mariadb
      ingress:
      - from:
        - podSelector:
            matchLabels:
              component: board
        ports:
        - port: 3306
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: board-outbound
      namespace: forum
    spec:
      podSelector:
        matchLabels:
          component: board
      policyTypes:
      - Egress
      egress:
      - ports:
        - port: 53
          protocol: UDP
      - to:
        - podSelector:
            matchLabels:
              component: mariadb
      - to:
        - namespaceSelector:
            matchLabels:
              team: trust
        ports:
        - port: 5678
  k8s/mariadb.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: mariadb
      namespace: forum
    stringData:
      MARIADB_ROOT_PASSWORD: granite-owl-56
      MARIADB_PASSWORD: paper-lantern-92
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: mariadb-init
      namespace: forum
    data:
      threads.sql: |
        CREATE TABLE threads (id INT PRIMARY KEY, title VARCHAR(200), replies INT);
        INSERT INTO threads VALUES (1, 'Introduce yourself', 0);
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: mariadb
      namespace: forum
    spec:
      serviceName: mariadb
      selector:
        matchLabels:
          component: mariadb
      template:
        metadata:
          labels:
            component: mariadb
        spec:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                - matchExpressions:
                  - key: disk
                    operator: In
                    values:
                    - ssd
          containers:
          - name: mariadb
            image: mariadb:11.4
            envFrom:
            - secretRef:
                name: mariadb
            env:
            - name: MARIADB_DATABASE
              value: forum
            - name: MARIADB_USER
              value: board
            resources:
              limits:
                cpu: 500m
                memory: 768Mi
            volumeMounts:
            - name: data
              mountPath: /var/lib/mysql
            - name: init
              mountPath: /docker-entrypoint-initdb.d
          volumes:
          - name: init
            configMap:
              name: mariadb-init
      volumeClaimTemplates:
      - metadata:
          name: data
        spec:
          accessModes:
          - ReadWriteOnce
          resources:
            requests:
              storage: 4Gi
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: mariadb
      namespace: forum
    spec:
      selector:
        component: mariadb
      ports:
      - port: 3306
  k8s/board.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: board
      namespace: forum
    data:
      board.env: |
        DB_HOST=mariadb
        DB_NAME=forum
        DB_USER=board
        SPAMCHECK_URL=http://spamcheck.moderation/check
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: board
      namespace: forum
    spec:
      replicas: 2
      selector:
        matchLabels:
          component: board
      template:
        metadata:
          labels:
            component: board
        spec:
          containers:
          - name: board
            image: registry.lab.example/forum/board:3.3.1
            startupProbe:
              httpGet:
                path: /status
                port: 3000
              periodSeconds: 2
              failureThreshold: 10
            resources:
              limits:
                memory: 128Mi
            volumeMounts:
            - name: settings
              mountPath: /etc/board
          volumes:
          - name: settings
            projected:
              sources:
              - configMap:
                  name: board
              - secret:
                  name: mariadb
                  items:
                  - key: MARIADB_PASSWORD
                    path: db-password
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: board
      namespace: forum
    spec:
      selector:
        component: board
      ports:
      - port: 3000
  k8s/front.yaml: |
    apiVersion: v1
    kind: ServiceAccount
    metadata:
      name: renderer
      namespace: forum
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: read-announcements
      namespace: forum
    rules:
    - apiGroups:
      - ""
      resources:
      - configmaps
      verbs:
      - get
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: renderer
      namespace: forum
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: Role
      name: read-announcements
    subjects:
    - kind: ServiceAccount
      name: renderer
      namespace: forum
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: announcements
      namespace: forum
    data:
      welcome: Be kind, and search before you ask.
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: front
      namespace: forum
    spec:
      selector:
        matchLabels:
          component: front
      template:
        metadata:
          labels:
            component: front
        spec:
          serviceAccountName: renderer
          containers:
          - name: caddy
            image: caddy:2.10
            volumeMounts:
            - name: site
              mountPath: /usr/share/caddy
          - name: renderer
            image: registry.lab.example/forum/renderer:0.6.0
            env:
            - name: SOURCE_CONFIGMAP
              value: announcements
            volumeMounts:
            - name: site
              mountPath: /out
          volumes:
          - name: site
            emptyDir: {}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: front
      namespace: forum
    spec:
      selector:
        component: front
      ports:
      - port: 80
  k8s/edge.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: edge
      namespace: forum
    data:
      haproxy.cfg: |
        global
          log stdout format raw local0
        defaults
          mode http
          log global
          option httplog
          timeout connect 1s
          timeout client 10s
          timeout server 10s
        frontend public
          bind :8080
          monitor-uri /edge-health
          use_backend posts if { path_beg /posts }
          default_backend pages
        backend posts
          server board board:3000 check
        backend pages
          server front front:80 check
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: edge
      namespace: forum
    spec:
      selector:
        matchLabels:
          component: edge
      template:
        metadata:
          labels:
            component: edge
        spec:
          containers:
          - name: haproxy
            image: haproxy:3.0
            readinessProbe:
              httpGet:
                path: /edge-health
                port: 8080
              periodSeconds: 5
            volumeMounts:
            - name: config
              mountPath: /usr/local/etc/haproxy/haproxy.cfg
              subPath: haproxy.cfg
          volumes:
          - name: config
            configMap:
              name: edge
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: edge
      namespace: forum
    spec:
      type: NodePort
      selector:
        component: edge
      ports:
      - port: 80
        targetPort: 8080
        nodePort: 30060
