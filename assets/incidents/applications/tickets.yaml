name: tickets
title: {en: Tickets, zh-Hant: 售票, zh-Hans: 售票}
about:
  en: >-
    A Gateway leads to `booking`, which reads the concerts from PostgreSQL (`ledger`) and puts orders into Redis
    (`queue`). `issuer` takes the orders from there, and writes the tickets to `ledger`. The Job `migrate` creates the
    tables.
  zh-Hant: Gateway 通往 `booking`；它從 PostgreSQL（`ledger`）讀取演唱會資料，並把訂單放進 Redis（`queue`）。`issuer` 從那裡取出訂單，再把票券寫入 `ledger`。Job `migrate` 負責建立資料表。
  zh-Hans: Gateway 通往 `booking`；它从 PostgreSQL（`ledger`）读取演唱会数据，并把订单放进 Redis（`queue`）。`issuer` 从那里取出订单，再把门票写入 `ledger`。Job `migrate` 负责创建数据表。
needs: [ingress, statefulset, job, secret, dns, liveness, resources]
topics: [config, images, network, nodes, probes, resources, storage]
cluster:
  addons: [metallb, gateway-api, traefik]
  dns: {names: {tickets.example: 192.168.10.240}}
manifests:
- apiVersion: metallb.io/v1beta1
  kind: IPAddressPool
  metadata: {name: public, namespace: metallb-system}
  spec: {addresses: [192.168.10.240-192.168.10.245]}
- apiVersion: gateway.networking.k8s.io/v1
  kind: GatewayClass
  metadata: {name: traefik}
  spec: {controllerName: traefik.io/gateway-controller}
journeys:
- name: concerts
  url: http://tickets.example/concerts
  complaint: {en: I cannot see which concerts are on., zh-Hant: 我看不到有哪些演唱會。, zh-Hans: 我看不到有哪些演唱会。}
- name: order
  url: http://tickets.example/orders/new
  complaint: {en: I ordered a ticket but did not get one., zh-Hant: 我訂了票，卻沒有拿到。, zh-Hans: 我订了票，却没有拿到。}
images:
- name: registry.lab.example/tickets/app
  from: registry.lab.example/platform/runtime:3
  tags: ["1.8.2", "1.9.0"]
  user: "1000"
  cmd: [/app/web]
  files:
    /app/settings: |
      : "${DATABASE_URL:?is not set}" "${QUEUE_HOST:?is not set}"
      queue_password=$(cat "${QUEUE_PASSWORD_FILE:-/run/secrets/queue-password}") || exit 1
      sql() { PGCONNECT_TIMEOUT=2 psql "$DATABASE_URL" -qtA -c "$1" 2>&1; }
      queue() { redis-cli -t 1 -h "$QUEUE_HOST" -p "${QUEUE_TCP_PORT:-6379}" -a "$queue_password" --no-auth-warning "$@" 2>&1; }
    /app/web:
      mode: "755"
      text: |
        #!/bin/sh
        . /app/settings
        exec serve "${HTTP_PORT:-8000}" /app/routes
    /app/routes:
      mode: "755"
      text: |
        #!/bin/sh
        . /usr/local/lib/http.sh
        case $path in /ping) reply '200 OK' pong ;; esac
        . /app/settings
        case $path in
        /concerts) rows=$(sql 'select title from concerts') || fail ledger: $rows; reply '200 OK' "$rows" ;;
        /orders/new)
          waiting=$(queue llen orders)
          case $waiting in [0-9]*) ;; *) fail queue: $waiting ;; esac
          [ "$(queue exists issuer:alive)" = 1 ] || fail "no issuer is working on the queue ($waiting orders wait)"
          place=$(queue rpush orders "$(date +%s)")
          case $place in [0-9]*) reply '202 Accepted' "your order is number $place in line" ;; *) fail queue: $place ;; esac ;;
        *) reply '404 Not Found' 'not found' ;;
        esac
    /app/issue:
      mode: "755"
      text: |
        #!/bin/sh
        . /app/settings
        runtime &
        trap 'echo "shutting down"; exit 0' TERM
        batch() {
          orders=$(queue lrange orders 0 49) || { echo ERROR queue: $orders >&2; return; }
          case $orders in *[!0-9[:space:]]*) echo ERROR queue: $orders >&2; return ;; esac
          problem=$(echo "$orders" 2>&1 | tee "${SPOOL_DIR:-/var/spool/tickets}/batch" 2>&1) ||
            { echo ERROR spool: $problem >&2; return; }
          set -- $orders
          problem=$(sql "update concerts set sold = sold + $# where id = 1") || { echo ERROR ledger: $problem >&2; return; }
          [ $# = 0 ] || { queue ltrim orders $# -1 > /dev/null; echo "issued $# tickets"; }
          queue set issuer:alive "$HOSTNAME" ex 12 > /dev/null
        }
        echo "taking orders from $QUEUE_HOST"
        while :; do batch; sleep 4 & wait $!; done
files:
  deploy.sh: |
    #!/bin/sh
    set -e
    cd ~/tickets
    kubectl apply -f namespace.yaml
    # The template of a Job cannot be changed, so the last run makes way.
    kubectl delete job migrate --namespace tickets --ignore-not-found
    kubectl apply -f data -f app
  namespace.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: tickets
  data/ledger.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: ledger-auth
      namespace: tickets
    stringData:
      password: velvet-encore-73
      url: postgresql://boxoffice:velvet-encore-73@ledger-0.ledger:5432/sales
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: ledger
      namespace: tickets
    spec:
      clusterIP: None
      selector:
        app.kubernetes.io/name: ledger
      ports:
      - name: postgres
        port: 5432
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: ledger
      namespace: tickets
    spec:
      serviceName: ledger
      replicas: 1
      selector:
        matchLabels:
          app.kubernetes.io/name: ledger
      template:
        metadata:
          labels:
            app.kubernetes.io/name: ledger
        spec:
          containers:
          - name: postgres
            image: postgres:17-alpine
            env:
            - name: POSTGRES_USER
              value: boxoffice
            - name: POSTGRES_DB
              value: sales
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: ledger-auth
                  key: password
            readinessProbe:
              exec:
                command:
                - pg_isready
                - -h
                - 127.0.0.1
                - -U
                - boxoffice
              periodSeconds: 3
            resources:
              requests:
                cpu: 250m
                memory: 256Mi
              limits:
                memory: 512Mi
            volumeMounts:
            - name: pgdata
              mountPath: /var/lib/postgresql/data
              subPath: pgdata
      volumeClaimTemplates:
      - metadata:
          name: pgdata
        spec:
          accessModes:
          - ReadWriteOnce
          resources:
            requests:
              storage: 2Gi
  data/migrate.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: schema
      namespace: tickets
    data:
      schema.sql: |
        create table if not exists concerts (id integer primary key, title text, sold integer);
        insert into concerts values (1, 'Night of the Cellos', 0) on conflict do nothing;
    ---
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: migrate
      namespace: tickets
    spec:
      backoffLimit: 4
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: psql
            image: postgres:17-alpine
            command:
            - sh
            - -c
            - |
              until psql "$DATABASE_URL" -qtA -c 'select 1'; do sleep 2; done
              psql "$DATABASE_URL" -v ON_ERROR_STOP=1 -f /migrations/schema.sql
            env:
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: ledger-auth
                  key: url
            volumeMounts:
            - name: migrations
              mountPath: /migrations
          volumes:
          - name: migrations
            configMap:
              name: schema
  data/queue.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: queue-auth
      namespace: tickets
    stringData:
      queue-password: amber-turnstile-18
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: queue
      namespace: tickets
    spec:
      selector:
        app.kubernetes.io/name: queue
      ports:
      - port: 6379
        targetPort: redis
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: queue
      namespace: tickets
    spec:
      selector:
        matchLabels:
          app.kubernetes.io/name: queue
      template:
        metadata:
          labels:
            app.kubernetes.io/name: queue
        spec:
          containers:
          - name: redis
            image: redis:7.4-alpine
            command:
            - sh
            - -ec
            - password=$(cat /auth/queue-password); exec redis-server --requirepass "$password"
            ports:
            - name: redis
              containerPort: 6379
            volumeMounts:
            - name: auth
              mountPath: /auth
          volumes:
          - name: auth
            secret:
              secretName: queue-auth
  app/booking.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: booking
      namespace: tickets
    spec:
      replicas: 2
      selector:
        matchLabels:
          app.kubernetes.io/name: booking
      template:
        metadata:
          labels:
            app.kubernetes.io/name: booking
        spec:
          containers:
          - name: web
            image: registry.lab.example/tickets/app:1.9.0
            env:
            - name: QUEUE_HOST
              value: queue
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: ledger-auth
                  key: url
            livenessProbe:
              httpGet:
                path: /ping
                port: 8000
              initialDelaySeconds: 5
            resources:
              limits:
                cpu: 300m
                memory: 160Mi
            volumeMounts:
            - name: queue-auth
              mountPath: /run/secrets/queue-password
              subPath: queue-password
          volumes:
          - name: queue-auth
            secret:
              secretName: queue-auth
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: booking
      namespace: tickets
    spec:
      selector:
        app.kubernetes.io/name: booking
      ports:
      - port: 8080
        targetPort: 8000
  app/gateway.yaml: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata:
      name: entrance
      namespace: tickets
    spec:
      gatewayClassName: traefik
      listeners:
      - name: web
        protocol: HTTP
        port: 80
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: booking
      namespace: tickets
    spec:
      parentRefs:
      - name: entrance
        sectionName: web
      hostnames:
      - tickets.example
      rules:
      - matches:
        - path:
            value: /concerts
        - path:
            value: /orders
        backendRefs:
        - name: booking
          port: 8080
  app/issuer.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: issuer
      namespace: tickets
    spec:
      replicas: 1
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app.kubernetes.io/name: issuer
      template:
        metadata:
          labels:
            app.kubernetes.io/name: issuer
        spec:
          containers:
          - name: worker
            image: registry.lab.example/tickets/app:1.9.0
            command:
            - /app/issue
            env:
            - name: QUEUE_HOST
              value: queue.tickets.svc.cluster.local
            - name: QUEUE_PASSWORD_FILE
              value: /etc/issuer/queue-password
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: ledger-auth
                  key: url
            resources:
              requests:
                cpu: 100m
              limits:
                memory: 128Mi
            volumeMounts:
            - name: credentials
              mountPath: /etc/issuer
            - name: spool
              mountPath: /var/spool/tickets
          volumes:
          - name: credentials
            secret:
              secretName: queue-auth
          - name: spool
            emptyDir: {}
