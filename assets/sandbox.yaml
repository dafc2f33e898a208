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
  cluster: {controlPlanes: 3, nodes: [{name: node, count: 3}], standInImages: true}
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
        Nothing to solve here: three masters, three nodes, a Deployment `web` behind a Service, and visitors who ask it for pages.

        - `;` opens the **kubectl** prompt. `ls` lists your files; try `apply -f job.yaml`.
        - `x` breaks something: power off a node, stop etcd, cut a master off.
        - `9` shows the visitors and the requests that were lost.
        - `space` stops time, `[` looks back, `r` goes back for good, `f` splits the future in two.
        - `w` on anything says **why** it is as it is.
      zh-Hant: |
        這裡沒有題目：三台 master、三個節點、一個 Service 後面的 Deployment `web`，還有不斷送出請求的訪客。

        - `;` 開啟 **kubectl** 提示列。`ls` 列出你的檔案；試試 `apply -f job.yaml`。
        - `x` 弄壞東西：關掉節點電源、停掉 etcd、切斷一台 master。
        - `9` 看訪客，以及遺失了哪些請求。
        - `space` 暫停時間，`[` 往回看，`r` 真的倒轉，`f` 把未來分成兩個。
        - 在任何東西上按 `w`，就會說明**為什麼**是這樣。
      zh-Hans: |
        这里没有题目：三台 master、三个节点、一个 Service 后面的 Deployment `web`，还有不断发出请求的访客。

        - `;` 打开 **kubectl** 提示行。`ls` 列出你的文件；试试 `apply -f job.yaml`。
        - `x` 弄坏东西：关掉节点电源、停掉 etcd、切断一台 master。
        - `9` 看访客，以及丢失了哪些请求。
        - `space` 暂停时间，`[` 往回看，`r` 真的倒转，`f` 把未来分成两个。
        - 在任何东西上按 `w`，就会说明**为什么**是这样。
    goal:
      title: {en: A Pod called hello has ended well, zh-Hant: 名為 hello 的 Pod 順利結束, zh-Hans: 名为 hello 的 Pod 顺利结束}
      expr: "pods('default').exists(p, p.metadata.name == 'hello' && p.status.phase == 'Succeeded')"
  solutions:
  - {name: apply, run: ["kubectl apply -f job.yaml", "wait 30s"]}
