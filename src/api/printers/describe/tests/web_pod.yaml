apiVersion: v1
kind: Pod
metadata:
  name: web-7d4b9c6f8-abcde
  namespace: default
  creationTimestamp: "2026-11-23T04:27:46Z"
  labels: {app: web, pod-template-hash: 7d4b9c6f8}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7d4b9c6f8, uid: u1, controller: true}]
spec:
  priority: 0
  serviceAccountName: default
  nodeName: node-2
  containers:
  - name: web
    image: nginx:1.27
    ports:
    - {containerPort: 80, name: http, protocol: TCP}
    - {containerPort: 9113, name: metrics, protocol: TCP}
    command: [sh, -c, 'nginx -g "daemon off;"']
    args: [--verbose]
    resources: {limits: {cpu: 500m, memory: 128Mi}, requests: {cpu: 250m, memory: 64Mi}}
    livenessProbe: {httpGet: {path: /healthz, port: http, scheme: HTTP}, timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3}
    readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 5, timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3}
    startupProbe: {exec: {command: [cat, /tmp/ready]}, timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 30}
    envFrom:
    - {configMapRef: {name: web-config}}
    - {prefix: P_, secretRef: {name: web-secret, optional: true}}
    env:
    - {name: LOG_LEVEL, value: debug}
    - {name: POD_IP, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: status.podIP}}}
    - {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
    - {name: PW, valueFrom: {secretKeyRef: {name: web-secret, key: password}}}
    - {name: CM, valueFrom: {configMapKeyRef: {name: web-config, key: k, optional: true}}}
    volumeMounts:
    - {name: kube-api-access-x7x2p, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
    - {name: data, mountPath: /data, subPath: x}
    - {name: cfg, mountPath: /etc/cfg, readOnly: true}
  volumes:
  - {name: cfg, configMap: {name: web-config}}
  - {name: data, persistentVolumeClaim: {claimName: data-web}}
  - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 64Mi}}
  - {name: host, hostPath: {path: /var/log, type: Directory}}
  - {name: sec, secret: {secretName: web-secret, optional: true}}
  - {name: dapi, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}
  - {name: nfs, nfs: {server: 10.0.0.5, path: /exports}}
  - {name: git, gitRepo: {repository: "https://example.com/r.git", revision: HEAD}}
  - name: kube-api-access-x7x2p
    projected:
      sources:
      - {serviceAccountToken: {expirationSeconds: 3607, path: token}}
      - {configMap: {name: kube-root-ca.crt}}
      - {downwardAPI: {}}
  tolerations:
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
status:
  phase: Running
  qosClass: Burstable
  hostIP: 192.168.56.12
  podIP: 10.244.1.5
  podIPs: [{ip: 10.244.1.5}]
  startTime: "2026-11-23T04:27:46Z"
  conditions:
  - {type: PodReadyToStartContainers, status: "True"}
  - {type: Initialized, status: "True"}
  - {type: Ready, status: "True"}
  - {type: ContainersReady, status: "True"}
  - {type: PodScheduled, status: "True"}
  containerStatuses:
  - name: web
    containerID: containerd://4c1d3f
    image: docker.io/library/nginx:1.27
    imageID: docker.io/library/nginx@sha256:0a399eb16751829e1af26fea27b20c3ec28d7ab1fb72182879dcae1cca21206a
    ready: true
    restartCount: 0
    state: {running: {startedAt: "2026-11-23T04:27:56Z"}}
