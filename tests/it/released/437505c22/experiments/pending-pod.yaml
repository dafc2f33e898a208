apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: pending-pod
  labels: {subject: pending, order: "11", lesson: pending-cpu}
spec:
  title: {en: A Pod stays Pending, zh-Hant: Pod 停在 Pending, zh-Hans: Pod 停在 Pending}
  summary:
    en: Two rollouts get stuck because no node fits the new Pod. The old Pods keep serving.
    zh-Hant: 沒有節點適合新的 Pod，兩次滾動更新因此卡住。舊的 Pod 仍繼續服務。
    zh-Hans: 没有节点适合新的 Pod，两次滚动更新因此卡住。旧的 Pod 仍继续服务。
  cluster: {nodes: 2}
  timeline:
  - at: 10s
    break: pending-selector
    target: web
    for: 30s
    expect: {requestsLost: 0}
    say:
      en: >-
        A new version of web requires the node label `disk=nvme`, which no node has. The scheduler cannot place the new
        Pod, so it stays Pending until the change is rolled back 30s later.
      zh-Hant: 新版的 web 要求節點有 `disk=nvme` 標籤，但沒有任何節點有。排程器無法安排新的 Pod，它會停在 Pending，直到 30 秒後回滾。
      zh-Hans: 新版的 web 要求节点有 `disk=nvme` 标签，但没有任何节点有。调度器无法安排新的 Pod，它会停在 Pending，直到 30 秒后回滚。
  - at: 1m
    break: pending
    target: web
    expect: {requestsLost: 0, recovered: true}
    say:
      en: >-
        No request failed, because a rollout keeps the old Pods until new ones are ready. The next version requests 5
        CPUs, but each node has only 4. Watch for another Pending Pod.
      zh-Hant: 沒有請求失敗，因為滾動更新會留著舊的 Pod，直到新的就緒。下一版請求 5 個 CPU，但每個節點只有 4 個。注意又會有一個 Pod 停在 Pending。
      zh-Hans: 没有请求失败，因为滚动更新会留着旧的 Pod，直到新的就绪。下一版请求 5 个 CPU，但每个节点只有 4 个。注意又会有一个 Pod 停在 Pending。
  - {at: 1m20s, check: {deployment/web: {ready: 2, pending: 1}}}
  - at: 1m30s
    addNodes: {name: large, allocatable: {cpu: "16"}}
    say:
      en: >-
        A Pod must fit on a single node, so more small nodes would not help. A node with 16 CPUs now joins. The
        scheduler retries by itself, and the rollout finishes.
      zh-Hant: Pod 必須放得進單一節點，所以再多的小節點也沒用。現在加入一個有 16 個 CPU 的節點。排程器會自動重試，滾動更新隨即完成。
      zh-Hans: Pod 必须放得进单一节点，所以再多的小节点也没用。现在加入一个有 16 个 CPU 的节点。调度器会自动重试，滚动更新随即完成。
  - {at: 2m30s, check: {deployment/web: {ready: 2, pending: 0}}}
  debrief:
    en: |
      - A Pod stays Pending while no node has the labels or the unreserved CPU that it requires. `kubectl describe pod` shows why.
      - Correct the Pod's requirements, or add a node that meets them. The scheduler retries by itself.
      - Here a Pending Pod blocks the rollout, but no request fails: the old Pods keep serving.
    zh-Hant: |
      - 沒有節點具備所需的標籤或足夠的剩餘 CPU 時，Pod 就停在 Pending。`kubectl describe pod` 會顯示原因。
      - 修正 Pod 的要求，或加入符合要求的節點。排程器會自動重試。
      - 這裡 Pending 的 Pod 卡住了滾動更新，但沒有請求失敗：舊的 Pod 仍繼續服務。
    zh-Hans: |
      - 没有节点具备所需的标签或足够的剩余 CPU 时，Pod 就停在 Pending。`kubectl describe pod` 会显示原因。
      - 修正 Pod 的要求，或加入符合要求的节点。调度器会自动重试。
      - 这里 Pending 的 Pod 卡住了滚动更新，但没有请求失败：旧的 Pod 仍继续服务。
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: "nginx:1.27", ports: [{containerPort: 80}], lifecycle: {preStop: {sleep: {seconds: 5}}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
