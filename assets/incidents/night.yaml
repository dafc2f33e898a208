# What a team runs during a night on call, when its incident is a bad release.
name: ${team}
title: ${team}
about: ${team}
needs: []
topics: []
cluster:
  nodes: [{name: '${team}', count: 2, labels: {team: '${team}'}, allocatable: {cpu: '2', memory: 4Gi}}]
journeys:
- {name: '${team}', url: 'http://web.${team}', complaint: '${team}', is_internal: true}
files:
  deploy.sh: |
    #!/bin/sh
    kubectl apply -f ~/${team}/manifests && kubectl rollout restart deployment -n ${team}
  manifests/00-namespace.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: ${team}
  manifests/api.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: api
      namespace: ${team}
    stringData:
      token: maple-lantern-17
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: api
      namespace: ${team}
    spec:
      selector:
        app: api
      ports:
      - port: 8000
        targetPort: 8080
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: api
      namespace: ${team}
    spec:
      replicas: 2
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: api
      template:
        metadata:
          labels:
            app: api
        spec:
          nodeSelector:
            team: ${team}
          containers:
          - name: api
            image: podlab/web:1
            env:
            - name: TOKEN
              valueFrom:
                secretKeyRef:
                  name: api
                  key: token
            readinessProbe:
              tcpSocket:
                port: 8080
              periodSeconds: 2
            resources:
              requests:
                cpu: 100m
                memory: 64Mi
              limits:
                memory: 128Mi
  manifests/web.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: web
      namespace: ${team}
    data:
      default.conf: |
        server {
          listen 8080;
          location / {
            proxy_pass http://api:8000;
          }
        }
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web
      namespace: ${team}
    spec:
      selector:
        app: web
      ports:
      - port: 80
        targetPort: 8080
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      namespace: ${team}
    spec:
      replicas: 2
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          nodeSelector:
            team: ${team}
          containers:
          - name: nginx
            image: nginx:1.27
            readinessProbe:
              tcpSocket:
                port: 8080
              periodSeconds: 2
            volumeMounts:
            - name: server
              mountPath: /etc/nginx/conf.d
          volumes:
          - name: server
            configMap:
              name: web
