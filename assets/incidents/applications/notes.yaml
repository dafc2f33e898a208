name: notes
title: {en: Notes, zh-Hant: 記事本, zh-Hans: 记事本}
about:
  en: nginx (`web`) serves the page, and passes `/api` on to `api`, which keeps the notes in Redis (`store`).
  zh-Hant: nginx（`web`）提供網頁，並把 `/api` 轉給 `api`；`api` 把記事存在 Redis（`store`）裡。
  zh-Hans: nginx（`web`）提供网页，并把 `/api` 转给 `api`；`api` 把记事存在 Redis（`store`）里。
needs: [deployment, service, secret, claim, readiness, namespace]
topics: [config, images, network, nodes, probes, resources, storage]
cluster:
  dns: {names: {notes.example: 10.0.1.1}}
journeys:
- name: page
  url: http://notes.example:30080/
  complaint: {en: The page of Notes does not open., zh-Hant: 記事本的網頁打不開。, zh-Hans: 记事本的网页打不开。}
- name: save
  url: http://notes.example:30080/api/save
  complaint: {en: I cannot save my notes., zh-Hant: 我的記事存不起來。, zh-Hans: 我的记事保存不了。}
images:
- name: registry.lab.example/notes/api
  from: registry.lab.example/platform/runtime:3
  tags: ["2.4.0", "2.4.1"]
  cmd: [/app/start]
  files:
    /app/start:
      mode: "755"
      text: |
        #!/bin/sh
        : "${REDIS_HOST:?is not set}"
        cat "${LIMITS_FILE:-/etc/notes/limits.conf}" > /dev/null || exit 1
        exec serve "${PORT:-8080}" /app/handle
    /app/handle:
      mode: "755"
      text: |
        #!/bin/sh
        . /usr/local/lib/http.sh
        case $path in
        /healthz) reply '200 OK' ok ;;
        /api/save)
          answer=$(redis-cli -t 1 -h "$REDIS_HOST" -p "${REDIS_PORT:-6379}" ${REDIS_PASSWORD:+-a "$REDIS_PASSWORD"} \
            --no-auth-warning incr notes 2>&1)
          case $answer in [0-9]*) reply '200 OK' "saved note $answer" ;; *) fail $answer ;; esac ;;
        *) reply '404 Not Found' 'not found' ;;
        esac
files:
  deploy.sh: |
    #!/bin/sh
    kubectl apply -f ~/notes/manifests
  manifests/00-namespace.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: notes
  manifests/api.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: api-settings
      namespace: notes
    data:
      REDIS_HOST: store
      REDIS_PORT: "6379"
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: api-limits
      namespace: notes
    data:
      limits.conf: |
        notes_per_user = 500
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: api
      namespace: notes
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: api
      template:
        metadata:
          labels:
            app: api
            tier: backend
        spec:
          containers:
          - name: api
            image: registry.lab.example/notes/api:2.4.1
            ports:
            - name: http
              containerPort: 8080
            envFrom:
            - configMapRef:
                name: api-settings
            env:
            - name: PORT
              value: "8080"
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: api-credentials
                  key: redis-password
            readinessProbe:
              httpGet:
                path: /healthz
                port: 8080
              periodSeconds: 5
            resources:
              requests:
                cpu: 100m
                memory: 64Mi
              limits:
                memory: 128Mi
            volumeMounts:
            - name: limits
              mountPath: /etc/notes
          volumes:
          - name: limits
            configMap:
              name: api-limits
    ---
    apiVersion: v1
    kind: Secret
    metadata:
      name: api-credentials
      namespace: notes
    stringData:
      redis-password: walnut-harbour-41
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: api
      namespace: notes
    spec:
      selector:
        app: api
        tier: backend
      ports:
      - port: 80
        targetPort: http
  manifests/store.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: store
      namespace: notes
    stringData:
      password: walnut-harbour-41
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: store-data
      namespace: notes
    spec:
      storageClassName: standard
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: store
      namespace: notes
    spec:
      replicas: 1
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: store
      template:
        metadata:
          labels:
            app: store
        spec:
          containers:
          - name: redis
            image: redis:8.0
            args:
            - --appendonly
            - "yes"
            - --requirepass
            - $(PASSWORD)
            env:
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: store
                  key: password
            readinessProbe:
              tcpSocket:
                port: 6379
              periodSeconds: 5
            resources:
              requests:
                cpu: 100m
                memory: 64Mi
            volumeMounts:
            - name: data
              mountPath: /data
          volumes:
          - name: data
            persistentVolumeClaim:
              claimName: store-data
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: store
      namespace: notes
    spec:
      selector:
        app: store
      ports:
      - port: 6379
        targetPort: 6379
        protocol: TCP
  manifests/web.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: web-server
      namespace: notes
    data:
      default.conf: |
        server {
          listen 8080;
          root /srv/www;
          location /api/ {
            proxy_pass http://api:80;
          }
        }
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: web-page
      namespace: notes
    data:
      index.html: |
        <h1>Notes</h1>
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      namespace: notes
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
          - name: nginx
            image: nginx:1.27
            readinessProbe:
              tcpSocket:
                port: 8080
              periodSeconds: 5
            resources:
              requests:
                cpu: 50m
                memory: 32Mi
            volumeMounts:
            - name: server
              mountPath: /etc/nginx/conf.d
            - name: page
              mountPath: /srv/www
          volumes:
          - name: server
            configMap:
              name: web-server
          - name: page
            configMap:
              name: web-page
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web
      namespace: notes
    spec:
      type: NodePort
      selector:
        app: web
      ports:
      - port: 80
        targetPort: 8080
        nodePort: 30080
