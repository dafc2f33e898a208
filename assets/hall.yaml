apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: hall, labels: {track: sandbox, level: "3"}}
spec:
  title: {en: The full hall, zh-Hant: 完整的機房, zh-Hans: 完整的机房}
  summary:
    en: 5,000 servers in 200 racks, with nothing to solve.
    zh-Hant: 200 個機櫃、5,000 台伺服器，沒有題目要解。
    zh-Hans: 200 个机柜、5,000 台服务器，没有题目要解。
  minutes: 20
  cluster:
    controlPlaneNodes: false
    standInImages: true
    etcdQuota: 8Gi
    nodes: []
    hall:
      singleFeedRacks: [42, 117]
      allocatable: {cpu: "32", memory: 128Gi}
      faultyKernels: [6.8.0-50]
      ageing: 360
      repair: {repairSeconds: 60, technicians: 4, deliverySeconds: 240}
  settle: 5s
  fastStart: true
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 200
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - {name: web, image: "podlab/web:1", resources: {requests: {cpu: "16", memory: 16Gi}}}
  steps:
  - say:
      en: |
        This is the largest cluster that Kubernetes supports: 5,000 servers in 200 racks, with the control plane in another room.
        The hardware ages 360 times as fast as real hardware, so a day's eight failures take four minutes.

        - The view Hall shows the floor. After `?`, the arrows choose a rack, `enter` opens it, and `tab` switches between health, load, heat and versions.
        - `? x` lists the failures, such as `rack-down`. To break a power feed, a PDU, a cooling zone or a switch, type a command such as `fault EquipmentDown pdu-3`.
        - `dcim` manages power, repairs and kernels. Type it for a list of commands.
        - Nodes carry their place as labels: `kubectl get nodes -l hall/rack=117`.
        - The hall is almost empty. Scale the Deployment `web` to fill it.
      zh-Hant: |
        這是 Kubernetes 支援的最大叢集：200 個機櫃、5,000 台伺服器，控制平面在另一個房間。硬體老化的速度是實際的 360 倍，一天的八次故障只需要四分鐘。

        - 「機房」畫面顯示整層樓。按 `?` 之後，用方向鍵選機櫃，`enter` 打開它，`tab` 切換健康、負載、溫度和版本。
        - `? x` 列出各種故障，例如 `rack-down`。要讓供電迴路、PDU、冷卻區或交換器故障，請輸入指令，例如 `fault EquipmentDown pdu-3`。
        - `dcim` 管理電源、維修和核心。直接輸入就會列出指令。
        - 節點的位置寫在標籤裡：`kubectl get nodes -l hall/rack=117`。
        - 機房幾乎是空的。擴充 Deployment `web` 就能填滿它。
      zh-Hans: |
        这是 Kubernetes 支持的最大集群：200 个机柜、5,000 台服务器，控制平面在另一个房间。硬件老化的速度是实际的 360 倍，一天的八次故障只需要四分钟。

        - “机房”视图显示整层楼。按 `?` 之后，用方向键选机柜，`enter` 打开它，`tab` 切换健康、负载、温度和版本。
        - `? x` 列出各种故障，例如 `rack-down`。要让供电线路、PDU、冷却区或交换机故障，请输入命令，例如 `fault EquipmentDown pdu-3`。
        - `dcim` 管理电源、维修和内核。直接输入就会列出命令。
        - 节点的位置写在标签里：`kubectl get nodes -l hall/rack=117`。
        - 机房几乎是空的。扩容 Deployment `web` 就能填满它。
  solutions: []
