name: shop
title: {en: The shop, zh-Hant: 商店, zh-Hans: 商店}
about:
  en: >-
    An Ingress leads to `catalog` and `checkout`. Both use PostgreSQL (`db`), and `checkout` calls `payments`.
    NetworkPolicies allow only these calls. It is deployed with Kustomize.
  zh-Hant: Ingress 通往 `catalog` 和 `checkout`。兩者都使用 PostgreSQL（`db`），`checkout` 還會呼叫 `payments`。NetworkPolicy 只允許這些呼叫。它用 Kustomize 部署。
  zh-Hans: Ingress 通往 `catalog` 和 `checkout`。两者都使用 PostgreSQL（`db`），`checkout` 还会调用 `payments`。NetworkPolicy 只允许这些调用。它用 Kustomize 部署。
needs: [statefulset, packaging, ingress, network-policy, liveness, resources]
topics: [config, images, network, nodes, probes, resources, storage]
cluster:
  network: {plugin: calico}
  addons: [metallb, ingress-nginx]
  dns: {names: {shop.example: 192.168.10.240}}
manifests:
- apiVersion: metallb.io/v1beta1
  kind: IPAddressPool
  metadata: {name: public, namespace: metallb-system}
  spec: {addresses: [192.168.10.240-192.168.10.245]}
journeys:
- name: products
  url: http://shop.example/products
  complaint: {en: The shop shows no products., zh-Hant: 商店沒有顯示任何商品。, zh-Hans: 商店没有显示任何商品。}
- name: checkout
  url: http://shop.example/checkout
  complaint: {en: Checkout fails when I try to pay., zh-Hant: 我要付款時，結帳失敗了。, zh-Hans: 我要付款时，结账失败了。}
images:
- name: registry.lab.example/shop/backend
  from: registry.lab.example/platform/runtime:3
  tags: ["5.1.0", "5.2.0"]
  user: "1000"
  entrypoint: [/app/start]
  files:
    /app/start:
      mode: "755"
      text: |
        #!/bin/sh
        [ -f "/app/$1" ] || { echo "unknown service '$1'; there are catalog and checkout" >&2; exit 2; }
        : "${PGHOST:?is not set}"
        exec serve "${PORT:-8080}" "/app/$1"
    /app/catalog:
      mode: "755"
      text: |
        #!/bin/sh
        . /usr/local/lib/http.sh
        case $path in
        /healthz) reply '200 OK' ok ;;
        /products) rows=$(PGCONNECT_TIMEOUT=2 psql -Atc 'select name from products' 2>&1) || fail $rows; reply '200 OK' "$rows" ;;
        *) reply '404 Not Found' 'not found' ;;
        esac
    /app/checkout:
      mode: "755"
      text: |
        #!/bin/sh
        . /usr/local/lib/http.sh
        case $path in
        /healthz) reply '200 OK' ok ;;
        /checkout)
          price=$(PGCONNECT_TIMEOUT=2 psql -Atc 'select min(price) from products' 2>&1) || fail $price
          paid=$(call "${PAYMENTS_URL:?is not set}/charge") || fail "payments: $paid"
          reply '200 OK' "paid $price" ;;
        *) reply '404 Not Found' 'not found' ;;
        esac
- {name: registry.lab.example/shop/payments, from: "podlab/web:1", tags: ["1.8.3"], user: "1000", env: {START_DELAY: 14s, MEMORY: 180Mi}}
files:
  deploy.sh: |
    #!/bin/sh
    kubectl apply -k ~/shop/production
  base/kustomization.yaml: |
    apiVersion: kustomize.config.k8s.io/v1beta1
    kind: Kustomization
    resources:
    - catalog.yaml
    - checkout.yaml
    - payments.yaml
    - db.yaml
    - policies.yaml
  base/catalog.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: catalog
    spec:
      selector:
        matchLabels:
          app: catalog
      template:
        metadata:
          labels:
            app: catalog
            db-client: "true"
        spec:
          containers:
          - name: catalog
            image: registry.lab.example/shop/backend
            args:
            - catalog
            envFrom:
            - configMapRef:
                name: database
            env:
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  name: db
                  key: password
            ports:
            - name: http
              containerPort: 8080
            readinessProbe:
              httpGet:
                path: /healthz
                port: http
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: catalog
    spec:
      selector:
        app: catalog
      ports:
      - name: http
        port: 80
        targetPort: 8080
  base/checkout.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: checkout
    spec:
      selector:
        matchLabels:
          app: checkout
      template:
        metadata:
          labels:
            app: checkout
            db-client: "true"
        spec:
          containers:
          - name: checkout
            image: registry.lab.example/shop/backend
            args:
            - checkout
            envFrom:
            - configMapRef:
                name: database
            env:
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  name: db
                  key: password
            - name: PAYMENTS_URL
              value: http://payments:8000
            ports:
            - name: http
              containerPort: 8080
            readinessProbe:
              httpGet:
                path: /healthz
                port: http
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: checkout
    spec:
      selector:
        app: checkout
      ports:
      - name: http
        port: 80
        targetPort: http
  base/payments.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: payments
    spec:
      selector:
        matchLabels:
          app: payments
      template:
        metadata:
          labels:
            app: payments
        spec:
          containers:
          - name: payments
            image: registry.lab.example/shop/payments:1.8.3
            env:
            - name: PORT
              value: "8443"
            startupProbe:
              tcpSocket:
                port: 8443
              periodSeconds: 2
              failureThreshold: 30
            livenessProbe:
              httpGet:
                path: /healthz
                port: 8443
              periodSeconds: 3
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: payments
    spec:
      selector:
        app: payments
      ports:
      - port: 8000
        targetPort: 8443
  base/db.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
    spec:
      serviceName: db
      selector:
        matchLabels:
          app: db
      template:
        metadata:
          labels:
            app: db
        spec:
          containers:
          - name: postgres
            image: postgres:17
            env:
            - name: POSTGRES_USER
              value: shop
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: db
                  key: password
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            readinessProbe:
              exec:
                command:
                - pg_isready
              periodSeconds: 5
            volumeMounts:
            - name: data
              mountPath: /var/lib/postgresql/data
            - name: schema
              mountPath: /docker-entrypoint-initdb.d
          volumes:
          - name: schema
            configMap:
              name: db-schema
      volumeClaimTemplates:
      - metadata:
          name: data
        spec:
          storageClassName: standard
          accessModes:
          - ReadWriteOnce
          resources:
            requests:
              storage: 2Gi
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: db-schema
    data:
      schema.sql: |
        create table products (name text, price int);
        insert into products values ('teapot', 24), ('mug', 9);
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: db
    spec:
      clusterIP: None
      selector:
        app: db
      ports:
      - port: 5432
  base/policies.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: deny-all
    spec:
      podSelector: {}
      policyTypes:
      - Ingress
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: from-ingress
    spec:
      podSelector:
        matchExpressions:
        - key: app
          operator: In
          values:
          - catalog
          - checkout
      ingress:
      - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ingress-nginx
        ports:
        - port: 8080
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: db
    spec:
      podSelector:
        matchLabels:
          app: db
      ingress:
      - from:
        - podSelector:
            matchLabels:
              db-client: "true"
        ports:
        - port: 5432
          protocol: TCP
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: payments
    spec:
      podSelector:
        matchLabels:
          app: payments
      ingress:
      - from:
        - podSelector:
            matchLabels:
              app: checkout
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: checkout-egress
    spec:
      podSelector:
        matchLabels:
          app: checkout
      policyTypes:
      - Egress
      egress:
      - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
        ports:
        - port: 53
          protocol: UDP
      - to:
        - podSelector:
            matchLabels:
              app: db
        - podSelector:
            matchLabels:
              app: payments
  production/kustomization.yaml: |
    apiVersion: kustomize.config.k8s.io/v1beta1
    kind: Kustomization
    namespace: shop
    resources:
    - namespace.yaml
    - ../base
    - ingress.yaml
    images:
    - name: registry.lab.example/shop/backend
      newTag: 5.2.0
    replicas:
    - name: checkout
      count: 2
    configMapGenerator:
    - name: database
      literals:
      - PGHOST=db
      - PGPORT=5432
      - PGUSER=shop
    secretGenerator:
    - name: db
      literals:
      - password=copper-lantern-17
    patches:
    - path: payments-size.yaml
  production/namespace.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: shop
  production/payments-size.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: payments
    spec:
      template:
        spec:
          containers:
          - name: payments
            resources:
              requests:
                cpu: 250m
                memory: 256Mi
              limits:
                memory: 256Mi
  production/ingress.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
    spec:
      ingressClassName: nginx
      rules:
      - host: shop.example
        http:
          paths:
          - path: /products
            pathType: Prefix
            backend:
              service:
                name: catalog
                port:
                  name: http
          - path: /checkout
            pathType: Prefix
            backend:
              service:
                name: checkout
                port:
                  number: 80
