apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: naked-pod
  labels: {track: first-steps, level: "1", order: "13"}
spec:
  title: {en: "The Pod that would not come back", zh-Hant: "回不來的 Pod", zh-Hans: "回不来的 Pod"}
  summary:
    en: You delete three Pods. Two are replaced automatically. Why not the third?
    zh-Hant: 你刪掉三個 Pod，兩個自動補上了。第三個為什麼沒有？
    zh-Hans: 你删掉三个 Pod，两个自动补上了。第三个为什么没有？
  minutes: 8
  maps: [KCNA/fundamentals, CKA/workloads-scheduling]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
  manifests:
  - apiVersion: v1
    kind: Pod
    metadata: {name: lonely, labels: {app: lonely}}
    spec:
      containers:
      - {name: web, image: "podlab/web:1"}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: looked-after}
    spec:
      replicas: 2
      selector: {matchLabels: {app: looked-after}}
      template:
        metadata: {labels: {app: looked-after}}
        spec:
          containers:
          - {name: web, image: "podlab/web:1"}
  steps:
  - say:
      en: |
        Someone created the Pod `lonely` by hand. The other two Pods belong to the Deployment `looked-after`.

            kubectl get pods -o wide --show-labels

        Delete them all, as a careless colleague might:

            kubectl delete pod lonely
            kubectl delete pod -l app=looked-after
      zh-Hant: |
        這裡跑著 `lonely`，是有人手動建立的 Pod；還有 Deployment `looked-after` 的兩個 Pod。

            kubectl get pods -o wide --show-labels

        像個粗心的同事那樣，把它們全刪掉：

            kubectl delete pod lonely
            kubectl delete pod -l app=looked-after
      zh-Hans: |
        这里跑着 `lonely`，是有人手动创建的 Pod；还有 Deployment `looked-after` 的两个 Pod。

            kubectl get pods -o wide --show-labels

        像个粗心的同事那样，把它们全删掉：

            kubectl delete pod lonely
            kubectl delete pod -l app=looked-after
    predict:
      ask:
        en: What will be running 30 seconds later?
        zh-Hant: 半分鐘之後還有什麼？
        zh-Hans: 半分钟之后还有什么？
      options:
      - {en: "All three, with the same names", zh-Hant: "三個都回來，名字一樣", zh-Hans: "三个都回来，名字一样"}
      - en: Two new looked-after Pods, but no lonely
        zh-Hant: looked-after 的兩個新 Pod，沒有 lonely
        zh-Hans: looked-after 的两个新 Pod，没有 lonely
      - {en: "Nothing", zh-Hant: "什麼都沒有", zh-Hans: "什么都没有"}
      answer: 1
      because:
        en: >-
          Pods are never repaired or moved. When a ReplicaSet has too few, it creates new ones, with new names and IP addresses.
          Nothing replaces a Pod that has no owner.
        zh-Hant: Pod 不會被修好，也不會被搬走。ReplicaSet 發現數量不夠就建立新的，名字和位址都是新的。沒有擁有者的 Pod 就沒有人管。
        zh-Hans: Pod 不会被修好，也不会被搬走。ReplicaSet 发现数量不够就创建新的，名字和地址都是新的。没有所有者的 Pod 就没有人管。
    goal:
      title:
        en: lonely is gone, looked-after has two new Pods
        zh-Hant: lonely 不見了，looked-after 有兩個新 Pod
        zh-Hans: lonely 不见了，looked-after 有两个新 Pod
      parts:
      - expr: >-
          !exists('Pod', 'default', 'lonely')
        met: {en: lonely is gone, zh-Hant: lonely 已消失, zh-Hans: lonely 已消失}
        unmet:
          en: "`lonely` is still there."
          zh-Hant: "`lonely` 還在。"
          zh-Hans: "`lonely` 还在。"
      - expr: pods('default', 'app=looked-after').all(p, p.created >= step_began())
        met: {en: old Pods are gone, zh-Hant: 舊的 Pod 已消失, zh-Hans: 旧的 Pod 已消失}
        unmet:
          en: An old Pod of `looked-after` is still there.
          zh-Hant: "`looked-after` 還有舊的 Pod。"
          zh-Hans: "`looked-after` 还有旧的 Pod。"
      - expr: get('Deployment', 'default', 'looked-after').readyReplicas == 2
        met: {en: two are ready, zh-Hant: 兩個已就緒, zh-Hans: 两个已就绪}
        unmet:
          en: "`looked-after` doesn't have two ready Pods."
          zh-Hant: "`looked-after` 就緒的 Pod 不是兩個。"
          zh-Hans: "`looked-after` 就绪的 Pod 不是两个。"
      hold: 2s
    hints:
    - en: Both commands are shown above. Type them in the shell, or click them.
      zh-Hant: 兩個指令都在上面。在 shell 裡輸入，或是點一下。
      zh-Hans: 两个命令都在上面。在 shell 里输入，或者点一下。
    - when: exists('Pod', 'default', 'lonely')
      say: {en: "`lonely` is still there.", zh-Hant: "`lonely` 還在。", zh-Hans: "`lonely` 还在。"}
      otherwise:
        en: Now delete the `looked-after` Pods by label.
        zh-Hant: 接下來用標籤刪掉 `looked-after` 的 Pod。
        zh-Hans: 接下来用标签删掉 `looked-after` 的 Pod。
    - en: "Type: `kubectl delete pod -l app=looked-after`"
      zh-Hant: 輸入：`kubectl delete pod -l app=looked-after`
      zh-Hans: 输入：`kubectl delete pod -l app=looked-after`
  - say:
      en: |
        How does a ReplicaSet recognise its Pods? By their **labels**, and by a reference in each Pod:

            kubectl get pods -l app=looked-after -o yaml

        Look for `ownerReferences`. Now remove the label from one Pod (use its real name; the minus means "remove"):

            kubectl label pod looked-after-… app-

        **Your task:** end up with one Pod that has no owner, plus two in `looked-after`. Don't scale anything.
      zh-Hant: |
        ReplicaSet 怎麼知道哪些 Pod 是它的？看**標籤**，還有每個 Pod 裡的一個記號：

            kubectl get pods -l app=looked-after -o yaml

        找找 `ownerReferences`。現在把一個 Pod 的標籤拿掉（名字從清單抄，key 後面加一個減號）：

            kubectl label pod looked-after-… app-

        **任務**：多出一個不屬於任何人的 Pod，`looked-after` 仍然有兩個。不要 scale 任何東西。
      zh-Hans: |
        ReplicaSet 怎么知道哪些 Pod 是它的？看**标签**，还有每个 Pod 里的一个记号：

            kubectl get pods -l app=looked-after -o yaml

        找找 `ownerReferences`。现在把一个 Pod 的标签拿掉（名字从列表抄，key 后面加一个减号）：

            kubectl label pod looked-after-… app-

        **任务**：多出一个不属于任何人的 Pod，`looked-after` 仍然有两个。不要 scale 任何东西。
    picture: {show: [labels]}
    predict:
      ask:
        en: What does the ReplicaSet do when one of its Pods loses the label?
        zh-Hant: 一個 Pod 少了標籤，ReplicaSet 會怎麼做？
        zh-Hans: 一个 Pod 少了标签，ReplicaSet 会怎么做？
      options:
      - {en: "It puts the label back", zh-Hant: "把標籤貼回去", zh-Hans: "把标签贴回去"}
      - {en: "It deletes that Pod", zh-Hant: "刪掉那個 Pod", zh-Hans: "删掉那个 Pod"}
      - {en: "It releases that Pod and creates a new one", zh-Hant: "放手，然後建立一個新的", zh-Hans: "放手，然后创建一个新的"}
      answer: 2
      because:
        en: >-
          A Pod that no longer matches the selector is released and keeps running as an orphan. The ReplicaSet is now one short,
          so it creates another. This is a handy way to take a faulty Pod out of service for debugging.
        zh-Hant: 不再符合 selector 的 Pod 會被放開，變成孤兒繼續跑。少了一個，就補一個。有人用這招把不對勁的 Pod 移出服務，慢慢檢查。
        zh-Hans: 不再符合选择器的 Pod 会被放开，变成孤儿继续跑。少了一个，就补一个。有人用这招把不对劲的 Pod 移出服务，慢慢检查。
    goal:
      title:
        en: an orphan, and two looked-after Pods
        zh-Hant: 有孤兒，還有兩個 looked-after 的 Pod
        zh-Hans: 有孤儿，还有两个 looked-after 的 Pod
      parts:
      - expr: get('Deployment', 'default', 'looked-after').replicas == 2
        met: {en: looked-after wants two, zh-Hant: looked-after 要求兩個, zh-Hans: looked-after 要求两个}
        unmet:
          en: "`looked-after` has to stay at two replicas."
          zh-Hant: "`looked-after` 的副本數必須維持兩個。"
          zh-Hans: "`looked-after` 的副本数必须维持两个。"
      - expr: >-
          pods('default').exists(p, p.name.startsWith('looked-after') && has(p.metadata.generateName) &&
          !has(p.metadata.ownerReferences) && p.ready && !p.deleting)
        met: {en: an orphan runs, zh-Hant: 孤兒 Pod 正在運行, zh-Hans: 孤儿 Pod 正在运行}
        unmet:
          en: No running Pod from `looked-after` has lost its owner yet.
          zh-Hant: "`looked-after` 執行中的 Pod 還沒有一個失去擁有者。"
          zh-Hans: "`looked-after` 运行中的 Pod 还没有一个失去所有者。"
      - expr: get('Deployment', 'default', 'looked-after').readyReplicas == 2
        met: {en: two are ready, zh-Hant: 兩個已就緒, zh-Hans: 两个已就绪}
        unmet:
          en: "`looked-after` doesn't have two ready Pods again yet."
          zh-Hant: "`looked-after` 還沒有回到兩個就緒的 Pod。"
          zh-Hans: "`looked-after` 还没有回到两个就绪的 Pod。"
      hold: 2s
    hints:
    - en: "`kubectl get pods --show-labels` shows the labels the ReplicaSet matches."
      zh-Hant: "`kubectl get pods --show-labels` 會列出 ReplicaSet 看的東西。"
      zh-Hans: "`kubectl get pods --show-labels` 会列出 ReplicaSet 看的东西。"
    - en: "`kubectl label pod NAME app-` removes the label `app`."
      zh-Hant: "`kubectl label pod 名字 app-` 會拿掉標籤 `app`。"
      zh-Hans: "`kubectl label pod 名字 app-` 会拿掉标签 `app`。"
    - en: "Type `kubectl label pod …`, then the name of one looked-after Pod (`tab` completes it), then `app-`."
      zh-Hant: 輸入 `kubectl label pod …`，接著是一個 looked-after Pod 的名字（按 `tab` 會補完），最後是 `app-`。
      zh-Hans: 输入 `kubectl label pod …`，接着是一个 looked-after Pod 的名字（按 `tab` 会补全），最后是 `app-`。
  solutions:
  - name: by-the-book
    run:
    - kubectl delete pod lonely
    - kubectl delete pod -l app=looked-after
    - wait 10s
    - kubectl label pods -l app=looked-after app-
  wrong:
  - name: scale-up
    run:
    - kubectl delete pod lonely
    - kubectl delete pod -l app=looked-after
    - wait 10s
    - kubectl scale deployment looked-after --replicas=3
    detect: get('Deployment', 'default', 'looked-after').replicas > 2
    because:
      en: Now there are three Pods, but the ReplicaSet owns them all. Scale back to two and remove a label instead.
      zh-Hant: 這樣是有三個 Pod，但全都屬於 ReplicaSet。請縮回兩個，改成拿掉標籤。
      zh-Hans: 这样是有三个 Pod，但全都属于 ReplicaSet。请缩回两个，改成拿掉标签。
  debrief:
    en: |
      **Desired state and actual state.** You don't tell Kubernetes what to do. You tell it what should exist. A controller keeps
      comparing the two and correcting the difference. It recognises its Pods by two things: labels that match its selector, and
      an owner reference.

      So don't run anything important as a bare Pod. And before you delete a misbehaving Pod, consider removing its label instead.
      The Service stops sending it traffic, a new Pod takes over, and you can debug it while it still runs.

      Look again: rewind to the deletion and ask **why** (`esc w`) on a new Pod. The chain leads back to your own command.
    zh-Hant: |
      **期望狀態與實際狀態**。你不是告訴 Kubernetes 該做什麼，而是告訴它該有什麼。控制器拿實際的和想要的比較，走一步，再比較，
      再走一步。它認自己的 Pod 只看兩件事：標籤符合 selector，還有 owner reference 指向自己。

      所以：重要的東西不要用沒有控制器管理的 Pod 來跑。想刪掉一個怪怪的 Pod 之前，也可以改成拿掉它的標籤：Service 會放開它，
      新的會補上，而你可以趁它還在執行時慢慢除錯。

      再看一次：倒轉到刪除的那一刻，在新的 Pod 上問**為什麼**（`esc w`），因果鏈會一路回到你自己的指令。
    zh-Hans: |
      **期望状态与实际状态**。你不是告诉 Kubernetes 该做什么，而是告诉它该有什么。控制器拿实际的和想要的比较，走一步，再比较，
      再走一步。它认自己的 Pod 只看两件事：标签符合选择器，还有 owner reference 指向自己。

      所以：重要的东西不要用没有控制器管理的 Pod 来跑。想删掉一个怪怪的 Pod 之前，也可以改成拿掉它的标签：Service 会放开它，
      新的会补上，而你可以趁它还在运行时慢慢调试。

      再看一次：倒回到删除的那一刻，在新的 Pod 上问**为什么**（`esc w`），因果链会一路回到你自己的命令。
