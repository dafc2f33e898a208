# A class on Kubernetes; docs/guides/classroom.md has the steps. Replace the two hosts under example.com, the class of the Ingress, and
# the lessons.
apiVersion: v1
kind: Namespace
metadata:
  name: podlab
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: classroom, namespace: podlab}
spec:
  replicas: 3
  selector: {matchLabels: {app: classroom}}
  template:
    metadata: {labels: {app: classroom}}
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: classroom}}
      containers:
      - name: classroom
        image: registry.example.com/podlab:0.10.0
        args:
        - classroom
        - --listen=0.0.0.0
        - --behind-proxy
        - --url=https://class.example.com
        - --class=workshop
        # Counted from the first start of this --class, not from the first lesson. The teacher can end it earlier.
        - --duration=168h
        - --seats=3000
        - hello-pod
        - pending-cpu
        env:
        # Unless the URL has an sslmode, podlab requires TLS and verifies the database's certificate.
        - name: PODLAB_DATABASE
          valueFrom: {secretKeyRef: {name: database, key: url}}
        volumeMounts: [{name: database-ca, mountPath: /etc/database, readOnly: true}]
        ports: [{name: http, containerPort: 7636}]
        readinessProbe: {httpGet: {path: /readyz, port: http}, periodSeconds: 5, timeoutSeconds: 3}
        livenessProbe: {httpGet: {path: /healthz, port: http}, timeoutSeconds: 5, failureThreshold: 6}
        # The balancer needs a moment to stop sending requests here.
        lifecycle: {preStop: {sleep: {seconds: 5}}}
        resources:
          requests: {cpu: 250m, memory: 512Mi}
          # Two replays may take 2 GB each.
          limits: {memory: 5Gi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
      volumes:
      # The authority of a database that has its own, for sslrootcert=/etc/database/ca.crt in the URL.
      - name: database-ca
        configMap: {name: database-ca, optional: true}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: classroom, namespace: podlab}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: classroom}}
---
apiVersion: v1
kind: Service
metadata: {name: classroom, namespace: podlab}
spec:
  selector: {app: classroom}
  ports: [{name: http, port: 80, targetPort: http}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: classroom, namespace: podlab}
spec:
  # One of `kubectl get ingressclass`.
  ingressClassName: traefik
  tls: [{hosts: [class.example.com], secretName: classroom-tls}]
  rules:
  - host: class.example.com
    http:
      paths:
      - path: /
        pathType: Prefix
        backend: {service: {name: classroom, port: {name: http}}}
