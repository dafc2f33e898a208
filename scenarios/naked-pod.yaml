apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: naked-pod
  labels: {track: first-steps, level: "1"}
spec:
  title: {en: Controllers and their Pods, zh-Hant: 控制器與它的 Pod, zh-Hans: 控制器与它的 Pod}
  summary:
    en: Find out which Pods are replaced after you delete them, and what replaces them.
    zh-Hant: 看看哪些 Pod 刪除後會被補上，又是誰補上的。
    zh-Hans: 看看哪些 Pod 删除后会被补上，又是谁补上的。
  minutes: 8
  maps: [KCNA/fundamentals, CKA/workloads-scheduling]
  teaches: [controller]
  needs: [rollout]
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

        Choose an answer. Then delete all three Pods, and watch the cluster view:

            kubectl delete pod lonely
            kubectl delete pod -l app=looked-after
      zh-Hant: |
        Pod `lonely` 是有人手動建立的，另外兩個 Pod 屬於 Deployment `looked-after`。

            kubectl get pods -o wide --show-labels

        先選一個答案，再把三個 Pod 都刪除，看看圖有什麼變化：

            kubectl delete pod lonely
            kubectl delete pod -l app=looked-after
      zh-Hans: |
        Pod `lonely` 是有人手动创建的，另外两个 Pod 属于 Deployment `looked-after`。

            kubectl get pods -o wide --show-labels

        先选一个答案，再把三个 Pod 都删除，看看图有什么变化：

            kubectl delete pod lonely
            kubectl delete pod -l app=looked-after
    predict:
      ask:
        en: What will be running 30 seconds later?
        zh-Hant: 30 秒之後，會有哪些 Pod 在執行？
        zh-Hans: 30 秒之后，会有哪些 Pod 在运行？
      options:
      - say:
          en: Three Pods, with the same names as before
          zh-Hant: 三個 Pod，名字和之前一樣
          zh-Hans: 三个 Pod，名字和之前一样
        reply:
          en: >-
            Kubernetes can replace a deleted Pod, but it never restores the original. The new Pods have new names, and `lonely` is
            gone.
          zh-Hant: Kubernetes 以自我修復聞名，但它不會讓刪掉的 Pod 復原。名字都是新的，而且少了 `lonely`。
          zh-Hans: Kubernetes 以自愈著称，但它不会恢复已删除的 Pod。名字都是新的，而且少了 `lonely`。
      - en: Two `looked-after` Pods, with new names
        zh-Hant: "`looked-after` 的兩個新 Pod"
        zh-Hans: "`looked-after` 的两个新 Pod"
      - say: {en: "No Pods, until you create them again", zh-Hant: 沒有 Pod，除非你重新建立, zh-Hans: 没有 Pod，除非你重新创建}
        reply:
          en: >-
            In Docker, a removed container stays removed. Here, the Deployment still specifies two replicas, so two new Pods were
            created.
          zh-Hant: 在 Docker 裡，移除容器就等於移除應用程式。這裡的 Deployment 仍然要求兩個 Pod，所以出現了兩個新的。
          zh-Hans: 在 Docker 里，删除容器就等于删除应用。这里的 Deployment 仍然要求两个 Pod，所以出现了两个新的。
      answer: 1
      because:
        en: >-
          A **controller** is a program that continuously compares what you asked for with what exists. The ReplicaSet
          controller found that two Pods were missing, and created new ones. No controller manages `lonely`, so nothing replaced
          it.
        zh-Hant: "**控制器**（controller）是一種程式，會不斷比較你要求的和實際存在的東西。ReplicaSet 控制器發現少了兩個 Pod，就建立新的。`lonely` 沒有控制器負責，所以不會被補上。"
        zh-Hans: "**控制器**（controller）是一种程序，它不断比较你要求的和实际存在的东西。ReplicaSet 控制器发现少了两个 Pod，就创建了新的。`lonely` 没有控制器负责，所以不会被补上。"
    goal:
      title:
        en: Delete all three Pods
        zh-Hant: 刪除全部三個 Pod
        zh-Hans: 删除全部三个 Pod
      parts:
      - expr: >-
          !exists('Pod', 'default', 'lonely')
        met: {en: lonely is deleted, zh-Hant: lonely 已刪除, zh-Hans: lonely 已删除}
        unmet:
          en: "`lonely` still exists."
          zh-Hant: "`lonely` 還在。"
          zh-Hans: "`lonely` 还在。"
      - expr: pods('default', 'app=looked-after').all(p, p.created >= step_began())
        met: {en: the others are deleted, zh-Hant: 另外兩個已刪除, zh-Hans: 另外两个已删除}
        unmet:
          en: One of the original `looked-after` Pods still exists.
          zh-Hant: "`looked-after` 還有舊的 Pod。"
          zh-Hans: "`looked-after` 还有旧的 Pod。"
      - expr: get('Deployment', 'default', 'looked-after').readyReplicas == 2
        met: {en: the cluster has settled, zh-Hant: 叢集已穩定, zh-Hans: 集群已稳定}
        unmet:
          en: "`looked-after` doesn't have exactly two ready Pods yet."
          zh-Hant: "`looked-after` 就緒的 Pod 還不是剛好兩個。"
          zh-Hans: "`looked-after` 就绪的 Pod 还不是正好两个。"
      hold: 2s
    hints:
    - en: Both commands are shown above. Type them in the shell, or click them.
      zh-Hant: 兩個指令都在上面。在 shell 裡輸入，或是點一下。
      zh-Hans: 两个命令都在上面。在 shell 里输入，或者点一下。
    - when: exists('Pod', 'default', 'lonely')
      say: {en: "`lonely` still exists.", zh-Hant: "`lonely` 還在。", zh-Hans: "`lonely` 还在。"}
      otherwise:
        en: Now delete the `looked-after` Pods by label.
        zh-Hant: 接下來用標籤刪掉 `looked-after` 的 Pod。
        zh-Hans: 接下来用标签删掉 `looked-after` 的 Pod。
    - en: Run `kubectl delete pod lonely` and `kubectl delete pod -l app=looked-after`.
      zh-Hant: 執行 `kubectl delete pod lonely` 和 `kubectl delete pod -l app=looked-after`。
      zh-Hans: 执行 `kubectl delete pod lonely` 和 `kubectl delete pod -l app=looked-after`。
  - say:
      en: |
        How does a ReplicaSet recognise its Pods? Their labels match its selector, and each Pod lists the ReplicaSet as its
        **owner**. Look for `ownerReferences`:

            kubectl get pods -l app=looked-after -o yaml

        **Your task:** remove the `app` label from one `looked-after` Pod with `kubectl label`. A minus sign after a key removes
        that label. Don't scale or delete anything. Then list all Pods with `kubectl get pods --show-labels`.
      zh-Hant: |
        ReplicaSet 怎麼認出自己的 Pod？這些 Pod 帶有它的選擇器要找的標籤，而且都註明這個 ReplicaSet 是自己的**擁有者**（owner）。找找看 `ownerReferences`：

            kubectl get pods -l app=looked-after -o yaml

        **任務**：從 `looked-after` 的一個 Pod 移除標籤 `app`。請用 `kubectl label`，在鍵後面加減號就表示「移除」。不要調整副本數，也不要刪除任何東西。完成後用 `kubectl get pods --show-labels` 列出所有 Pod。
      zh-Hans: |
        ReplicaSet 怎样认出自己的 Pod？这些 Pod 带有它的选择器要找的标签，并且都写明这个 ReplicaSet 是自己的**属主**（owner）。找一找 `ownerReferences`：

            kubectl get pods -l app=looked-after -o yaml

        **任务**：从 `looked-after` 的一个 Pod 上去掉标签 `app`。请用 `kubectl label`，在键后面加减号表示“去掉”。不要调整副本数，也不要删除任何东西。完成后用 `kubectl get pods --show-labels` 列出所有 Pod。
    unaided: true
    picture: {show: [labels]}
    predict:
      ask:
        en: What will the ReplicaSet do when one of its Pods loses the label?
        zh-Hant: 其中一個 Pod 少了標籤之後，ReplicaSet 會怎麼做？
        zh-Hans: 其中一个 Pod 少了标签之后，ReplicaSet 会怎么做？
      options:
      - say: {en: Put the label back on that Pod, zh-Hant: 把標籤加回那個 Pod, zh-Hans: 把标签加回那个 Pod}
        reply:
          en: >-
            A ReplicaSet only counts the Pods that match its selector, and doesn't repair their labels. `--show-labels` shows that
            the label is still missing.
          zh-Hant: 控制器會修正差異，所以這聽起來很合理。但它只計算符合的 Pod 有幾個，用 `--show-labels` 可以看到標籤並沒有回來。
          zh-Hans: 控制器会纠正差异，所以这听起来很合理。但它只统计匹配的 Pod 有几个，用 `--show-labels` 可以看到标签并没有回来。
      - say: {en: Delete that Pod and create another, zh-Hant: 刪除那個 Pod，再建立一個, zh-Hans: 删除那个 Pod，再创建一个}
        reply:
          en: >-
            A ReplicaSet deletes Pods only when it has too many. `kubectl get pods` still lists the Pod that lost its label.
          zh-Hant: 這個 Pod 的確和範本不同了，但 ReplicaSet 只在 Pod 太多時才會刪除。`kubectl get pods` 仍然列得出它。
          zh-Hans: 这个 Pod 确实和模板不一样了，但 ReplicaSet 只在 Pod 太多时才删除。`kubectl get pods` 仍然能列出它。
      - {en: Leave that Pod and create another, zh-Hant: 留著那個 Pod，再建立一個, zh-Hans: 留着那个 Pod，再创建一个}
      answer: 2
      because:
        en: >-
          A Pod that no longer matches the selector loses its owner and keeps running. The ReplicaSet is now missing a Pod, so
          it creates another.
        zh-Hant: 不再符合選擇器的 Pod 會失去擁有者，但繼續執行。ReplicaSet 因此少了一個 Pod，就再建立一個。
        zh-Hans: 不再匹配选择器的 Pod 会失去属主，但继续运行。ReplicaSet 因此少了一个 Pod，就再创建一个。
    goal:
      title:
        en: Remove the label from one Pod
        zh-Hant: 移除一個 Pod 的標籤
        zh-Hans: 去掉一个 Pod 的标签
      parts:
      - expr: get('Deployment', 'default', 'looked-after').replicas == 2
        met: {en: replicas is 2, zh-Hant: looked-after 要求兩個, zh-Hans: looked-after 要求两个}
        unmet:
          en: "`looked-after` must keep two replicas."
          zh-Hant: "`looked-after` 的副本數必須維持兩個。"
          zh-Hans: "`looked-after` 的副本数必须维持两个。"
      - expr: >-
          pods('default').exists(p, p.name.startsWith('looked-after') && has(p.metadata.generateName) &&
          !has(p.metadata.ownerReferences) && p.ready && !p.deleting)
        met: {en: the label is removed, zh-Hant: 標籤已移除, zh-Hans: 标签已去掉}
        unmet:
          en: Every running `looked-after` Pod still has the `app` label.
          zh-Hant: "`looked-after` 執行中的 Pod 都還帶著標籤 `app`。"
          zh-Hans: "`looked-after` 运行中的 Pod 都还带着标签 `app`。"
      - expr: get('Deployment', 'default', 'looked-after').readyReplicas == 2
        met: {en: two are ready, zh-Hant: 兩個已就緒, zh-Hans: 两个已就绪}
        unmet:
          en: "`looked-after` doesn't have two ready Pods yet."
          zh-Hant: "`looked-after` 還沒有回到兩個就緒的 Pod。"
          zh-Hans: "`looked-after` 还没有回到两个就绪的 Pod。"
      hold: 2s
    hints:
    - en: "`kubectl get pods --show-labels` shows the names and labels of the Pods."
      zh-Hant: "`kubectl get pods --show-labels` 會列出 Pod 的名字和標籤。"
      zh-Hans: "`kubectl get pods --show-labels` 会列出 Pod 的名字和标签。"
    - en: "`kubectl label pod NAME app-` removes the `app` label."
      zh-Hant: "`kubectl label pod 名字 app-` 會拿掉標籤 `app`。"
      zh-Hans: "`kubectl label pod 名字 app-` 会拿掉标签 `app`。"
    - en: Type `kubectl label pod looked-after-… app-` with the full name of one Pod (`tab` completes it).
      zh-Hant: 輸入 `kubectl label pod looked-after-… app-`，名字要寫完整（按 `tab` 可以補完）。
      zh-Hans: 输入 `kubectl label pod looked-after-… app-`，名字要写完整（按 `tab` 可以补全）。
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
      - You declare the **desired state**, and a **controller** keeps correcting the cluster to match it.
      - A ReplicaSet identifies its Pods by their labels and their owner.
      - Nothing replaces a Pod without an owner, so run important applications in a Deployment.

      To debug a faulty Pod, you can remove the label that its ReplicaSet and Service select. The Service stops sending it
      requests and the ReplicaSet replaces it, but it keeps running for you to inspect.

      Read more on kubernetes.io: [Controllers](https://kubernetes.io/docs/concepts/architecture/controller/)
    zh-Hant: |
      - 你告訴 Kubernetes 應該有什麼，這叫**期望狀態**（desired state）；**控制器**不斷拿它和實際狀況比較，並修正差異。
      - ReplicaSet 靠標籤和擁有者認出自己的 Pod。
      - 沒有擁有者的 Pod 不會被補上，所以重要的程式請用 Deployment 執行。

      想檢查有問題的 Pod，可以不刪除它，改成移除 ReplicaSet 和 Service 用來選它的標籤。Service 不再把請求送給它，新的 Pod 會接手，舊的則繼續執行。

      延伸閱讀（kubernetes.io）：[Controllers](https://kubernetes.io/docs/concepts/architecture/controller/)
    zh-Hans: |
      - 你告诉 Kubernetes 应该有什么，这叫**预期状态**（desired state）；**控制器**不断把它和实际情况比较，并纠正差异。
      - ReplicaSet 靠标签和属主认出自己的 Pod。
      - 没有属主的 Pod 不会被补上，所以重要的程序要用 Deployment 运行。

      想检查有问题的 Pod，可以不删除它，而是去掉 ReplicaSet 和 Service 用来选中它的标签。Service 不再把请求发给它，新的 Pod 会接替它，旧的则继续运行。

      延伸阅读（kubernetes.io）：[Controllers](https://kubernetes.io/zh-cn/docs/concepts/architecture/controller/)
