name: blog
title: {en: The blog, zh-Hant: 部落格, zh-Hans: 博客}
about:
  en: WordPress (`blog`) keeps its posts in MariaDB (`blog-db`). It is a Helm release, in a namespace with a quota.
  zh-Hant: WordPress（`blog`）把文章存在 MariaDB（`blog-db`）裡。它是一個 Helm release，所在的命名空間有配額。
  zh-Hans: WordPress（`blog`）把文章存在 MariaDB（`blog-db`）里。它是一个 Helm release，所在的命名空间有配额。
needs: [packaging, quota, storage-class, ingress, liveness]
topics: [config, images, network, nodes, probes, resources, storage]
cluster:
  addons: [metallb, ingress-nginx]
  dns: {names: {blog.example: 192.168.10.240}}
manifests:
- apiVersion: metallb.io/v1beta1
  kind: IPAddressPool
  metadata: {name: public, namespace: metallb-system}
  spec: {addresses: [192.168.10.240-192.168.10.245]}
journeys:
- name: readers
  url: http://blog.example/
  complaint: {en: I cannot read the blog., zh-Hant: 我讀不了部落格。, zh-Hans: 我读不了博客。}
files:
  deploy.sh: |
    #!/bin/sh
    set -e
    cd ~/blog
    kubectl apply -f namespace.yaml
    helm upgrade --install blog chart --namespace blog --values production.yaml
  namespace.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: blog
    ---
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: defaults
      namespace: blog
    spec:
      limits:
      - type: Container
        defaultRequest:
          cpu: 100m
          memory: 32Mi
        default:
          memory: 512Mi
        max:
          memory: 2Gi
    ---
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: team
      namespace: blog
    spec:
      hard:
        pods: "8"
        requests.cpu: 1600m
        limits.memory: 4Gi
        requests.storage: 16Gi
    ---
    apiVersion: v1
    kind: Secret
    metadata:
      name: blog-database
      namespace: blog
    stringData:
      root-password: granite-meadow-52
      password: velvet-orchard-88
  production.yaml: |
    replicas: 2
    image:
      tag: 6.8-apache
    ingress:
      className: nginx
      host: blog.example
    database:
      existingSecret: blog-database
      storageClass: standard
      size: 4Gi
    resources:
      requests:
        cpu: 200m
      limits:
        memory: 384Mi
  chart/Chart.yaml: |
    apiVersion: v2
    name: blog
    version: 1.3.0
  chart/values.yaml: |
    replicas: 1
    image:
      repository: wordpress
      tag: 6.2.1-apache
    service:
      port: 80
      targetPort: 80
    readinessProbe:
      tcpSocket:
        port: 80
      periodSeconds: 5
    ingress:
      className: ""
      host: localhost
    database:
      image: mariadb:11.4
      host: blog-db
      port: 3306
      existingSecret: database
      passwordKey: password
      storageClass: ""
      size: 1Gi
      livenessProbe:
        tcpSocket:
          port: 3306
        initialDelaySeconds: 20
        periodSeconds: 5
    resources: {}
  chart/templates/wordpress.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: {{ .Release.Name }}
    spec:
      replicas: {{ .Values.replicas }}
      selector:
        matchLabels:
          app: {{ .Release.Name }}
      template:
        metadata:
          labels:
            app: {{ .Release.Name }}
        spec:
          containers:
          - name: wordpress
            image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
            env:
            - name: WORDPRESS_DB_HOST
              value: "{{ .Values.database.host }}:{{ .Values.database.port }}"
            - name: WORDPRESS_DB_USER
              value: wordpress
            - name: WORDPRESS_DB_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.database.existingSecret }}
                  key: {{ .Values.database.passwordKey }}
            readinessProbe:
              {{- toYaml .Values.readinessProbe | nindent 10 }}
            resources:
              {{- toYaml .Values.resources | nindent 10 }}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: {{ .Release.Name }}
    spec:
      selector:
        app: {{ .Release.Name }}
      ports:
      - name: http
        port: {{ .Values.service.port }}
        targetPort: {{ .Values.service.targetPort }}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: {{ .Release.Name }}
    spec:
      {{- with .Values.ingress.className }}
      ingressClassName: {{ . }}
      {{- end }}
      rules:
      - host: {{ .Values.ingress.host }}
        http:
          paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ .Release.Name }}
                port:
                  name: http
  chart/templates/database.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: {{ .Release.Name }}-db
    spec:
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: {{ .Release.Name }}-db
      template:
        metadata:
          labels:
            app: {{ .Release.Name }}-db
        spec:
          containers:
          - name: mariadb
            image: {{ .Values.database.image }}
            env:
            - name: MARIADB_DATABASE
              value: wordpress
            - name: MARIADB_USER
              value: wordpress
            - name: MARIADB_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.database.existingSecret }}
                  key: password
            - name: MARIADB_ROOT_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.database.existingSecret }}
                  key: root-password
            livenessProbe:
              {{- toYaml .Values.database.livenessProbe | nindent 10 }}
            volumeMounts:
            - name: data
              mountPath: /var/lib/mysql
          volumes:
          - name: data
            persistentVolumeClaim:
              claimName: {{ .Release.Name }}-db
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: {{ .Release.Name }}-db
    spec:
      {{- with .Values.database.storageClass }}
      storageClassName: {{ . }}
      {{- end }}
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: {{ .Values.database.size }}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: {{ .Release.Name }}-db
    spec:
      selector:
        app: {{ .Release.Name }}-db
      ports:
      - port: 3306
