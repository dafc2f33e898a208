apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: sandbox, labels: {track: sandbox, level: "1"}}
spec:
  title: {en: Sandbox, zh-Hant: 沙盒, zh-Hans: 沙盒}
  summary:
    en: A cluster of your own, with nothing to solve.
    zh-Hant: 一個屬於你的叢集，沒有題目要解。
    zh-Hans: 一个属于你的集群，没有题目要解。
  minutes: 10
  # It has what tutorials take for granted.
  cluster:
    controlPlanes: 3
    nodes:
    - {name: node, count: 3, images: ["busybox:1.36"], kubelet: {serverTLSBootstrap: true}}
    network: {plugin: calico}
    addons: [coredns, default-storage-class, kube-proxy]
    standInImages: true
  settle: 15s
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 3
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - name: web
            image: nginx
            ports: [{containerPort: 80}]
            resources: {requests: {cpu: 250m, memory: 128Mi}}
            readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2}
  - apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec:
      selector: {app: web}
      ports: [{port: 80}]
  load: [{name: visitors, target: "http://web.default", rate: 20}]
  files:
    job.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: hello
      spec:
        restartPolicy: Never
        containers:
        - name: hello
          image: busybox
          command: [sh, -c, "echo hello; sleep 5; echo bye"]
  steps:
  - say:
      en: |
        This cluster is yours to experiment with. It has three control-plane nodes, three worker nodes, a Deployment `web`
        behind a Service, and visitors who request pages from it.

        - Type any **kubectl** command. `ls` lists your files; try `apply -f job.yaml`.
        - `? x` breaks something: power off a node, stop etcd, cut the network.
        - `? tab` goes to the next view. **Timeline** shows what happened, and which requests failed.
        - `? space` pauses. Look back in time with `? [`, then press `? r` to rewind to that moment. `? f` forks the cluster
          to compare two outcomes.
        - `? w` explains **why** the selected object is in its current state.
      zh-Hant: |
        這個叢集任你實驗：三個控制平面節點、三個工作節點、一個 Service 後面的 Deployment `web`，還有不斷送出請求的訪客。

        - 直接輸入任何 **kubectl** 指令。`ls` 列出你的檔案；試試 `apply -f job.yaml`。
        - `? x` 製造故障：關掉節點電源、停掉 etcd、切斷網路。
        - `? tab` 切換到下一個畫面。**時間軸**顯示發生了什麼，以及哪些請求失敗了。
        - `? space` 暫停。用 `? [` 往回看，再按 `? r` 倒轉到那一刻。`? f` 把叢集分岔，比較兩種結果。
        - `? w` 說明選中的物件**為什麼**是現在的狀態。
      zh-Hans: |
        这个集群任你实验：三个控制平面节点、三个工作节点、一个 Service 后面的 Deployment `web`，还有不断发送请求的访客。

        - 直接输入任何 **kubectl** 命令。`ls` 列出你的文件；试试 `apply -f job.yaml`。
        - `? x` 制造故障：关掉节点电源、停掉 etcd、切断网络。
        - `? tab` 切换到下一个视图。**时间线**显示发生了什么，以及哪些请求失败了。
        - `? space` 暂停。用 `? [` 往回看，再按 `? r` 倒转到那一刻。`? f` 把集群分岔，比较两种结果。
        - `? w` 说明选中的对象**为什么**是现在的状态。
  solutions: []
