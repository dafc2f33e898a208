apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: first-deployment
  labels: {track: first-steps, level: "1"}
spec:
  title:
    en: Deployments and replicas
    zh-Hant: Deployment 與副本
    zh-Hans: Deployment 与副本
  summary:
    en: Run several copies of the shop from one template.
    zh-Hant: 用同一份範本執行好幾份商店。
    zh-Hans: 用同一份模板运行多份商店。
  minutes: 10
  maps: [KCNA/fundamentals, CKAD/application-deployment]
  teaches: [deployment]
  needs: [label]
  cluster: {controlPlanes: 1, controlPlaneNodes: false, nodes: [{name: node, count: 2}]}
  images:
  - podlab/shop:1
  - podlab/stock:1
  - podlab/reviews:1
  - podlab/visitor:1
  manifests:
  - apiVersion: v1
    kind: Pod
    metadata:
      name: shop
      labels: {app: shop}
    spec: {containers: [{name: shop, image: 'podlab/shop:1'}]}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: stock
      labels: {app: stock}
    spec: {containers: [{name: stock, image: 'podlab/stock:1'}]}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: visitor
      labels: {app: visitor}
    spec: {containers: [{name: visitor, image: 'podlab/visitor:1'}]}
  files:
    shop-pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: shop
        labels:
          app: shop
      spec:
        containers:
        - name: shop
          image: podlab/shop:1
    stock-pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: stock
        labels:
          app: stock
      spec:
        containers:
        - name: stock
          image: podlab/stock:1
    visitor.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: visitor
        labels:
          app: visitor
      spec:
        containers:
        - name: visitor
          image: podlab/visitor:1
    shop.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
            - name: shop
              image: podlab/shop:1
    stock.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: stock
      spec:
        replicas: ___
        selector:
          matchLabels:
            app: ___
        template:
          metadata:
            labels:
              app: ___
          spec:
            containers:
            - name: stock
              image: podlab/stock:1
  steps:
  - say:
      en: |
        One Pod is not enough for a busy shop. A **Deployment** runs as many Pods as you specify, all created from one
        **template**: the `metadata` and `spec` of a Pod.

        This is the `spec` in `shop.yaml`:

        ```yaml
        replicas: 1
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
            - name: shop
              image: podlab/shop:1
        ```

        Replace the standalone Pod with the Deployment:

            kubectl delete pod shop
            kubectl apply -f shop.yaml
      zh-Hant: |
        生意好的商店，一個 Pod 不夠用。**Deployment** 能執行任意數量的 Pod，全都出自同一份**範本**（template），也就是 Pod 的 `metadata` 和 `spec`。

        這是 `shop.yaml` 的 `spec`：

        ```yaml
        replicas: 1
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
            - name: shop
              image: podlab/shop:1
        ```

        用它取代單獨的 Pod：

            kubectl delete pod shop
            kubectl apply -f shop.yaml
      zh-Hans: |
        生意好的商店，一个 Pod 不够用。**Deployment** 能运行任意数量的 Pod，它们都来自同一份**模板**（template），也就是 Pod 的 `metadata` 和 `spec`。

        这是 `shop.yaml` 的 `spec`：

        ```yaml
        replicas: 1
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
            - name: shop
              image: podlab/shop:1
        ```

        用它替换单独的 Pod：

            kubectl delete pod shop
            kubectl apply -f shop.yaml
    picture: {subject: [deployment/shop], show: [labels]}
    goal:
      title:
        en: Run the shop as a Deployment
        zh-Hant: 用 Deployment 執行商店
        zh-Hans: 用 Deployment 运行商店
      parts:
      - expr: "!exists('Pod', 'default', 'shop')"
        met:
          en: old Pod is deleted
          zh-Hant: 舊 Pod 已刪除
          zh-Hans: 旧 Pod 已删除
        unmet:
          en: The standalone Pod `shop` still exists.
          zh-Hant: 單獨的 Pod `shop` 還在。
          zh-Hans: 单独的 Pod `shop` 还在。
      - expr: exists('Deployment', 'default', 'shop')
        met:
          en: Deployment exists
          zh-Hant: Deployment 已存在
          zh-Hans: Deployment 已存在
        unmet:
          en: There is no Deployment `shop` yet.
          zh-Hant: 還沒有名為 `shop` 的 Deployment。
          zh-Hans: 还没有名为 `shop` 的 Deployment。
      - expr: get('Deployment', 'default', 'shop').readyReplicas >= 1
        met:
          en: its Pod is running
          zh-Hant: Pod 正在執行
          zh-Hans: Pod 正在运行
        unmet:
          en: The Deployment has no running Pod yet.
          zh-Hant: Deployment 還沒有執行中的 Pod。
          zh-Hans: Deployment 还没有运行中的 Pod。
    hints:
    - en: "`cat shop.yaml` shows the whole file. It is complete, so you only need to apply it."
      zh-Hant: "`cat shop.yaml` 會顯示整個檔案。它已經寫好，只要套用就行。"
      zh-Hans: "`cat shop.yaml` 会显示整个文件。它已经写好，只需应用。"
    - en: A Deployment doesn't take over the old Pod, so delete that Pod yourself.
      zh-Hant: Deployment 不會接管舊的 Pod，你要自己刪除它。
      zh-Hans: Deployment 不会接管旧的 Pod，你要自己删除它。
    - en: Run `kubectl delete pod shop`, then `kubectl apply -f shop.yaml`.
      zh-Hant: 執行 `kubectl delete pod shop`，再執行 `kubectl apply -f shop.yaml`。
      zh-Hans: 执行 `kubectl delete pod shop`，再执行 `kubectl apply -f shop.yaml`。
  - say:
      en: |
        The Deployment created a Pod and generated a name for it.

        Each Pod created from the template is a **replica**. Change `replicas` from 1 to 3, and apply the file:

            nano shop.yaml
            kubectl apply -f shop.yaml
            kubectl get deployments

        The cluster view shows what you requested on the left, and where the Pods run on the right.
      zh-Hant: |
        Deployment 建立了一個 Pod，還替它取了名字。

        依範本做出的每一份叫做一個**副本**（replica）。把 `replicas` 從 1 改成 3，再套用檔案：

            nano shop.yaml
            kubectl apply -f shop.yaml
            kubectl get deployments

        看看圖：左邊是你的要求，右邊是 Pod 實際執行的位置。
      zh-Hans: |
        Deployment 创建了一个 Pod，还给它起了名字。

        按模板生成的每一份叫做一个**副本**（replica）。把 `replicas` 从 1 改成 3，再应用文件：

            nano shop.yaml
            kubectl apply -f shop.yaml
            kubectl get deployments

        看看图：左边是你的要求，右边是 Pod 实际运行的位置。
    picture: {subject: [deployment/shop], show: []}
    goal:
      title:
        en: Run three replicas of the shop
        zh-Hant: 執行三個商店副本
        zh-Hans: 运行三个商店副本
      parts:
      - expr: get('Deployment', 'default', 'shop').spec.replicas == 3 && get('Deployment', 'default', 'shop').updatedReplicas == 3 && get('Deployment', 'default', 'shop').readyReplicas == 3 && get('Deployment', 'default', 'shop').replicas == 3
        met:
          en: 3 of 3 running
          zh-Hant: 3 個都在執行
          zh-Hans: 3 个都在运行
        unmet:
          en: The Deployment `shop` doesn't have exactly 3 running Pods yet.
          zh-Hant: Deployment `shop` 執行中的 Pod 還不是剛好 3 個。
          zh-Hans: Deployment `shop` 运行中的 Pod 还不是正好 3 个。
    hints:
    - en: "`replicas` is the first line under `spec`."
      zh-Hant: "`replicas` 是 `spec` 下的第一行。"
      zh-Hans: "`replicas` 是 `spec` 下的第一行。"
    - en: In nano, ctrl-o and enter save the file, and ctrl-x exits. Then apply the file.
      zh-Hant: 在 nano 裡，按 ctrl-o 再按 enter 存檔，按 ctrl-x 離開，然後套用檔案。
      zh-Hans: 在 nano 里，按 ctrl-o 再按 enter 保存，按 ctrl-x 退出，然后应用文件。
    - en: "Run `sed -i 's/replicas: 1/replicas: 3/' shop.yaml`, then `kubectl apply -f shop.yaml`."
      zh-Hant: "執行 `sed -i 's/replicas: 1/replicas: 3/' shop.yaml`，再執行 `kubectl apply -f shop.yaml`。"
      zh-Hans: "执行 `sed -i 's/replicas: 1/replicas: 3/' shop.yaml`，再执行 `kubectl apply -f shop.yaml`。"
  - say:
      en: |
        A Deployment finds its Pods with its `selector`, which must match the labels in the template:

        ```text
        matchLabels:  app: shop
                          ||
        labels:       app: shop
        ```

        **Your task:** fill in the three blanks in `stock.yaml` to run two replicas with the label `app: stock`. Apply it, and
        delete the standalone Pod `stock`.

            nano stock.yaml
      zh-Hant: |
        Deployment 靠 `selector` 找到自己的 Pod，所以選擇器必須符合範本裡的標籤：

        ```text
        matchLabels:  app: shop
                          ||
        labels:       app: shop
        ```

        **任務**：填好 `stock.yaml` 的三個空白處，要有兩個副本，標籤是 `app: stock`。套用它，並刪除單獨的 Pod `stock`。

            nano stock.yaml
      zh-Hans: |
        Deployment 靠 `selector` 找到自己的 Pod，所以选择器必须匹配模板里的标签：

        ```text
        matchLabels:  app: shop
                          ||
        labels:       app: shop
        ```

        **任务**：填好 `stock.yaml` 的三处空白，要有两个副本，标签是 `app: stock`。应用它，并删除单独的 Pod `stock`。

            nano stock.yaml
    picture: {subject: [deployment/stock], show: [labels]}
    goal:
      title:
        en: Run stock as a Deployment
        zh-Hant: 用 Deployment 執行 stock
        zh-Hans: 用 Deployment 运行 stock
      parts:
      - expr: exists('Deployment', 'default', 'stock')
        met:
          en: Deployment exists
          zh-Hant: Deployment 已存在
          zh-Hans: Deployment 已存在
        unmet:
          en: There is no Deployment `stock` yet.
          zh-Hant: 還沒有名為 `stock` 的 Deployment。
          zh-Hans: 还没有名为 `stock` 的 Deployment。
      - expr: get('Deployment', 'default', 'stock').spec.template.metadata.labels['app'] == 'stock'
        met:
          en: label is correct
          zh-Hant: 標籤正確
          zh-Hans: 标签正确
        unmet:
          en: "Its Pods don't have the label `app: stock`."
          zh-Hant: "它的 Pod 沒有 `app: stock` 標籤。"
          zh-Hans: "它的 Pod 没有 `app: stock` 标签。"
      - expr: get('Deployment', 'default', 'stock').spec.replicas == 2 && get('Deployment', 'default', 'stock').updatedReplicas == 2 && get('Deployment', 'default', 'stock').readyReplicas == 2 && get('Deployment', 'default', 'stock').replicas == 2
        met:
          en: 2 of 2 running
          zh-Hant: 2 個都在執行
          zh-Hans: 2 个都在运行
        unmet:
          en: The Deployment `stock` doesn't have exactly 2 running Pods yet.
          zh-Hant: Deployment `stock` 執行中的 Pod 還不是剛好 2 個。
          zh-Hans: Deployment `stock` 运行中的 Pod 还不是正好 2 个。
      - expr: "!exists('Pod', 'default', 'stock')"
        met:
          en: old Pod is deleted
          zh-Hant: 舊 Pod 已刪除
          zh-Hans: 旧 Pod 已删除
        unmet:
          en: The standalone Pod `stock` still exists.
          zh-Hant: 單獨的 Pod `stock` 還在。
          zh-Hans: 单独的 Pod `stock` 还在。
    hints:
    - en: Compare it with `cat shop.yaml`. If `apply` rejects the file, the error message identifies the field.
      zh-Hant: 和 `cat shop.yaml` 比較看看。如果 `apply` 拒絕這個檔案，訊息會指出是哪個欄位。
      zh-Hans: 和 `cat shop.yaml` 对比一下。如果 `apply` 拒绝这个文件，消息会指出是哪个字段。
    - en: The missing values are `2`, `stock` and `stock`. If you already applied a different selector, delete that Deployment first.
      zh-Hant: 三個空白處依序是 `2`、`stock` 和 `stock`。如果已經套用了別的選擇器，請先刪除那個 Deployment。
      zh-Hans: 三处空白依次是 `2`、`stock` 和 `stock`。如果已经应用了别的选择器，请先删除那个 Deployment。
    - en: Run `kubectl apply -f stock.yaml`, then `kubectl delete pod stock`.
      zh-Hant: 執行 `kubectl apply -f stock.yaml`，再執行 `kubectl delete pod stock`。
      zh-Hans: 执行 `kubectl apply -f stock.yaml`，再执行 `kubectl delete pod stock`。
  - say:
      en: |
        In the first lesson, you deleted a standalone Pod. Now delete a Pod that a Deployment manages.

        List the shop Pods, and delete one by name. Tab completes the name.

            kubectl get pods -l app=shop
            kubectl delete pod shop-…

        Then look at the names and ages:

            kubectl get pods
      zh-Hant: |
        第一課裡，你刪除過一個單獨的 Pod。現在換成 Deployment 的 Pod 試試。

        列出商店的 Pod，再依名稱刪除其中一個。按 Tab 可以補齊名稱。

            kubectl get pods -l app=shop
            kubectl delete pod shop-…

        接著看看名稱和存在時間（AGE）：

            kubectl get pods
      zh-Hans: |
        第一课里，你删除过一个单独的 Pod。现在换成 Deployment 的 Pod 试试。

        列出商店的 Pod，再按名称删除其中一个。按 Tab 可以补全名称。

            kubectl get pods -l app=shop
            kubectl delete pod shop-…

        然后看看名称和存在时长（AGE）：

            kubectl get pods
    picture: {subject: [deployment/shop], show: []}
    predict:
      ask:
        en: What will the list show a few seconds after the deletion?
        zh-Hant: 刪除後過幾秒，列表會顯示什麼？
        zh-Hans: 删除后过几秒，列表会显示什么？
      options:
      - en: Three shop Pods, one with a new name
        zh-Hant: 三個商店 Pod，其中一個是新名稱
        zh-Hans: 三个商店 Pod，其中一个是新名称
      - say:
          en: Two shop Pods, until you apply again
          zh-Hant: 兩個商店 Pod，直到你再次套用
          zh-Hans: 两个商店 Pod，直到你再次应用
        reply:
          en: The cluster stores the replica count and continuously checks it. It doesn't need the file again.
          zh-Hant: 叢集已經記下你要三個，而且會持續檢查，不需要再讀檔案。
          zh-Hans: 集群已经记下你要三个，并且会持续检查，不需要再读文件。
      - say:
          en: Three shop Pods, with the same names
          zh-Hant: 三個商店 Pod，名稱都和原來一樣
          zh-Hans: 三个商店 Pod，名称都和原来一样
        reply:
          en: A deleted Pod is never restored. Its replacement is a new Pod, with its own name and IP address.
          zh-Hant: 被刪除的 Pod 不會回來。補上的是另一個 Pod，有自己的名稱和位址。
          zh-Hans: 被删除的 Pod 不会回来。补上的是另一个 Pod，有自己的名称和地址。
      answer: 0
      because:
        en: The Deployment specifies three replicas, so it replaces a deleted Pod with a new one from the template. To remove an application, delete its Deployment.
        zh-Hant: Deployment 要三個 Pod，所以每少一個，就依範本補一個新的。要移除應用程式，得刪除它的 Deployment。
        zh-Hans: Deployment 要三个 Pod，所以每少一个，就按模板补一个新的。要移除应用，得删除它的 Deployment。
    goal:
      title:
        en: Delete one shop Pod, and watch
        zh-Hant: 刪除商店的一個 Pod 並觀察
        zh-Hans: 删除商店的一个 Pod 并观察
      parts:
      - expr: >-
          pods('default', 'app=shop').exists(p, p.created >= step_began()) &&
          events('default', 'Killing').exists(e, e.involvedObject.name.startsWith('shop-'))
        met:
          en: a Pod was deleted
          zh-Hant: 已刪除一個 Pod
          zh-Hans: 已删除一个 Pod
        unmet:
          en: You haven't deleted any of the `shop` Deployment's Pods yet.
          zh-Hant: 你還沒有刪除 Deployment `shop` 的 Pod。
          zh-Hans: 你还没有删除 Deployment `shop` 的 Pod。
      hold: 5s
    hints:
    - en: You can delete any of the three Pods whose names start with `shop-`.
      zh-Hant: 名稱以 `shop-` 開頭的三個 Pod，任選一個都可以。
      zh-Hans: 名称以 `shop-` 开头的三个 Pod，任选一个都可以。
    - en: Copy a full name from the list, and put it after `kubectl delete pod`.
      zh-Hant: 從列表複製一個完整的名稱，接在 `kubectl delete pod` 後面。
      zh-Hans: 从列表里复制一个完整的名称，放在 `kubectl delete pod` 后面。
    - en: Run `kubectl delete $(kubectl get pods -l app=shop -o name | head -1)`.
      zh-Hant: 執行 `kubectl delete $(kubectl get pods -l app=shop -o name | head -1)`。
      zh-Hans: 执行 `kubectl delete $(kubectl get pods -l app=shop -o name | head -1)`。
  - say:
      en: |
        Customers want to read reviews. One Pod is enough for that, but it must be replaced if it is ever deleted.

        **Your task:** write `reviews.yaml` and apply it. It describes a Deployment named `reviews` with one replica. The Pod
        runs `podlab/reviews:1`, and has the label `app: reviews`.

        For an example, run `docs deployment`.
      zh-Hant: |
        顧客想看評價。一個 Pod 就夠了，但萬一被刪除，必須有新的補上。

        **任務**：寫出 `reviews.yaml` 並套用。它描述一個名為 `reviews` 的 Deployment，有一個副本。Pod 執行 `podlab/reviews:1`，標籤是 `app: reviews`。

        參考手冊裡有範例：輸入 `docs deployment`。
      zh-Hans: |
        顾客想看评价。一个 Pod 就够了，但万一被删除，必须有新的补上。

        **任务**：写出 `reviews.yaml` 并应用。它描述一个名为 `reviews` 的 Deployment，有一个副本。Pod 运行 `podlab/reviews:1`，标签是 `app: reviews`。

        参考手册里有示例：输入 `docs deployment`。
    unaided: true
    picture: {subject: [deployment/reviews], show: [labels]}
    goal:
      title:
        en: Run reviews from your own manifest
        zh-Hant: 用自己的清單檔案執行 reviews
        zh-Hans: 用自己的清单运行 reviews
      parts:
      - expr: exists('Deployment', 'default', 'reviews')
        met:
          en: Deployment exists
          zh-Hant: Deployment 已存在
          zh-Hans: Deployment 已存在
        unmet:
          en: There is no Deployment `reviews` yet.
          zh-Hant: 還沒有名為 `reviews` 的 Deployment。
          zh-Hans: 还没有名为 `reviews` 的 Deployment。
      - expr: get('Deployment', 'default', 'reviews').spec.template.spec.containers.exists(c, c.image.endsWith('podlab/reviews:1'))
        met:
          en: image is correct
          zh-Hant: 映像檔正確
          zh-Hans: 镜像正确
        unmet:
          en: Its template doesn't use the image `podlab/reviews:1`.
          zh-Hant: 它的範本用的不是映像檔 `podlab/reviews:1`。
          zh-Hans: 它的模板用的不是镜像 `podlab/reviews:1`。
      - expr: get('Deployment', 'default', 'reviews').spec.template.metadata.labels['app'] == 'reviews'
        met:
          en: label is correct
          zh-Hant: 標籤正確
          zh-Hans: 标签正确
        unmet:
          en: "Its Pods don't have the label `app: reviews`."
          zh-Hant: "它的 Pod 沒有 `app: reviews` 標籤。"
          zh-Hans: "它的 Pod 没有 `app: reviews` 标签。"
      - expr: get('Deployment', 'default', 'reviews').spec.replicas == 1 && get('Deployment', 'default', 'reviews').updatedReplicas == 1 && get('Deployment', 'default', 'reviews').readyReplicas == 1 && get('Deployment', 'default', 'reviews').replicas == 1
        met:
          en: 1 of 1 running
          zh-Hant: 1 個在執行
          zh-Hans: 1 个在运行
        unmet:
          en: The Deployment `reviews` doesn't have exactly 1 running Pod yet.
          zh-Hant: Deployment `reviews` 執行中的 Pod 還不是剛好 1 個。
          zh-Hans: Deployment `reviews` 运行中的 Pod 还不是正好 1 个。
      - script: |
          kubectl get -f reviews.yaml -o name | grep -qx deployment.apps/reviews || exit 1
          kubectl create -f reviews.yaml --dry-run=client -o jsonpath='{.spec.replicas} {..image}{"\n"}' | grep -Eq '^1? .*podlab/reviews:1'
        met:
          en: file describes it
          zh-Hant: 與檔案相符
          zh-Hans: 与文件相符
        unmet:
          en: There is no `reviews.yaml` that describes this Deployment.
          zh-Hant: 還沒有描述這個 Deployment 的 `reviews.yaml`。
          zh-Hans: 还没有描述这个 Deployment 的 `reviews.yaml`。
    hints:
    - en: "Start from an example: `docs deployment --yaml > reviews.yaml`"
      zh-Hant: 從範例改起：`docs deployment --yaml > reviews.yaml`
      zh-Hans: 从示例改起：`docs deployment --yaml > reviews.yaml`
    - en: "Change the name, `replicas`, the image, and the label in both places: the selector and the template."
      zh-Hant: 要改的是名稱、`replicas`、映像檔，還有選擇器和範本這兩處的標籤。
      zh-Hans: 要改的是名称、`replicas`、镜像，还有选择器和模板这两处的标签。
    - en: "Run `sed 's/stock/reviews/; s/replicas: 2/replicas: 1/' stock.yaml > reviews.yaml`, then `kubectl apply -f reviews.yaml`."
      zh-Hant: "執行 `sed 's/stock/reviews/; s/replicas: 2/replicas: 1/' stock.yaml > reviews.yaml`，再執行 `kubectl apply -f reviews.yaml`。"
      zh-Hans: "执行 `sed 's/stock/reviews/; s/replicas: 2/replicas: 1/' stock.yaml > reviews.yaml`，再执行 `kubectl apply -f reviews.yaml`。"
  solutions:
  - name: write-it
    run:
    - kubectl delete pod shop
    - kubectl apply -f shop.yaml
    - wait-goal 12s
    - "sed -i 's/replicas: 1/replicas: 3/' shop.yaml"
    - kubectl apply -f shop.yaml
    - wait-goal 12s
    - |
      write stock.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: stock
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: stock
        template:
          metadata:
            labels:
              app: stock
          spec:
            containers:
            - name: stock
              image: podlab/stock:1
    - kubectl apply -f stock.yaml
    - kubectl delete pod stock
    - wait-goal 12s
    - wait 1s
    - kubectl delete pod $(pod app=shop)
    - wait-goal 12s
    - |
      write reviews.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: reviews
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: reviews
        template:
          metadata:
            labels:
              app: reviews
          spec:
            containers:
            - name: reviews
              image: podlab/reviews:1
    - kubectl apply -f reviews.yaml
  - name: generate-it
    run:
    - kubectl delete pod shop
    - kubectl apply -f shop.yaml
    - wait-goal 12s
    - "sed -i 's/replicas: 1/replicas: 3/' shop.yaml"
    - kubectl apply -f shop.yaml
    - wait-goal 12s
    - |
      write stock.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: stock
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: stock
        template:
          metadata:
            labels:
              app: stock
          spec:
            containers:
            - name: stock
              image: podlab/stock:1
    - kubectl apply -f stock.yaml
    - kubectl delete pod stock
    - wait-goal 12s
    - wait 1s
    - kubectl delete pod $(pod app=shop)
    - wait-goal 12s
    - kubectl create deployment reviews --image=podlab/reviews:1 --dry-run=client -o yaml > reviews.yaml
    - kubectl apply -f reviews.yaml
  wrong:
  - name: a-single-pod
    run:
    - kubectl delete pod shop
    - kubectl apply -f shop.yaml
    - wait-goal 12s
    - "sed -i 's/replicas: 1/replicas: 3/' shop.yaml"
    - kubectl apply -f shop.yaml
    - wait-goal 12s
    - |
      write stock.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: stock
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: stock
        template:
          metadata:
            labels:
              app: stock
          spec:
            containers:
            - name: stock
              image: podlab/stock:1
    - kubectl apply -f stock.yaml
    - kubectl delete pod stock
    - wait-goal 12s
    - wait 1s
    - kubectl delete pod $(pod app=shop)
    - wait-goal 12s
    - |
      write reviews.yaml
      apiVersion: v1
      kind: Pod
      metadata:
        name: reviews
        labels:
          app: reviews
      spec:
        containers:
        - name: reviews
          image: podlab/reviews:1
    - kubectl apply -f reviews.yaml
    detect: exists('Pod', 'default', 'reviews')
    because:
      en: "Nothing replaces a standalone Pod. Delete it, and write a manifest with `kind: Deployment`."
      zh-Hant: "單獨的 Pod 被刪除後不會有新的補上。刪除它，改寫成 `kind: Deployment` 的清單檔案。"
      zh-Hans: "单独的 Pod 被删除后不会有新的补上。删除它，改写成 `kind: Deployment` 的清单。"
  - name: copied-label
    run:
    - kubectl delete pod shop
    - kubectl apply -f shop.yaml
    - wait-goal 12s
    - "sed -i 's/replicas: 1/replicas: 3/' shop.yaml"
    - kubectl apply -f shop.yaml
    - wait-goal 12s
    - |
      write stock.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: stock
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: stock
        template:
          metadata:
            labels:
              app: stock
          spec:
            containers:
            - name: stock
              image: podlab/stock:1
    - kubectl apply -f stock.yaml
    - kubectl delete pod stock
    - wait-goal 12s
    - wait 1s
    - kubectl delete pod $(pod app=shop)
    - wait-goal 12s
    - |
      write reviews.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: reviews
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
            - name: reviews
              image: podlab/reviews:1
    - kubectl apply -f reviews.yaml
    detect: get('Deployment', 'default', 'reviews').spec.selector.matchLabels['app'] != 'reviews'
    because:
      en: "The Deployment in the cluster doesn't select `app: reviews`. A Deployment's selector can't be changed, so run `kubectl delete deployment reviews` before you apply the corrected file."
      zh-Hant: "叢集裡的 Deployment 選的不是 `app: reviews`。Deployment 的選擇器不能修改，所以套用改好的檔案之前，請先執行 `kubectl delete deployment reviews`。"
      zh-Hans: "集群里的 Deployment 选的不是 `app: reviews`。Deployment 的选择器不能修改，所以应用改好的文件之前，请先运行 `kubectl delete deployment reviews`。"
  - name: copied-name
    run:
    - kubectl delete pod shop
    - kubectl apply -f shop.yaml
    - wait-goal 12s
    - "sed -i 's/replicas: 1/replicas: 3/' shop.yaml"
    - kubectl apply -f shop.yaml
    - wait-goal 12s
    - |
      write stock.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: stock
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: stock
        template:
          metadata:
            labels:
              app: stock
          spec:
            containers:
            - name: stock
              image: podlab/stock:1
    - kubectl apply -f stock.yaml
    - kubectl delete pod stock
    - wait-goal 12s
    - wait 1s
    - kubectl delete pod $(pod app=shop)
    - wait-goal 12s
    - |
      write reviews.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
            - name: shop
              image: podlab/reviews:1
    - kubectl apply -f reviews.yaml
    detect: deployments('default').exists(d, d.name in ['shop', 'stock'] && d.spec.template.spec.containers.exists(c, c.image.contains('reviews')))
    because:
      en: You applied a file with another Deployment's name in `metadata.name`, so you updated that Deployment. Reapply its manifest, and check the name in yours.
      zh-Hant: 你套用的檔案在 `metadata.name` 寫了另一個 Deployment 的名稱，所以更新到的是那個 Deployment。請重新套用它的清單檔案，並檢查你檔案裡的名稱。
      zh-Hans: 你应用的文件在 `metadata.name` 写了另一个 Deployment 的名称，所以更新的是那个 Deployment。请重新应用它的清单，并检查你文件里的名称。
  - name: wrong-stock-selector
    run:
    - kubectl delete pod shop
    - kubectl apply -f shop.yaml
    - wait-goal 12s
    - "sed -i 's/replicas: 1/replicas: 3/' shop.yaml"
    - kubectl apply -f shop.yaml
    - wait-goal 12s
    - "sed -i 's/replicas: ___/replicas: 2/; s/app: ___/app: stocks/' stock.yaml"
    - kubectl apply -f stock.yaml
    detect: get('Deployment', 'default', 'stock').spec.selector.matchLabels['app'] != 'stock'
    because:
      en: "The Deployment in the cluster doesn't select `app: stock`. A Deployment's selector can't be changed, so run `kubectl delete deployment stock` before you apply the corrected file."
      zh-Hant: "叢集裡的 Deployment 選的不是 `app: stock`。Deployment 的選擇器不能修改，所以套用改好的檔案之前，請先執行 `kubectl delete deployment stock`。"
      zh-Hans: "集群里的 Deployment 选的不是 `app: stock`。Deployment 的选择器不能修改，所以应用改好的文件之前，请先运行 `kubectl delete deployment stock`。"
  debrief:
    en: |
      - A **Deployment** keeps a specified number of **replicas** running, all created from one template.
      - A Deployment's selector must match the labels in its template.
      - A deleted Pod is replaced by a new one, with a new name and a new IP address.

      Read more on kubernetes.io: [Deployments](https://kubernetes.io/docs/concepts/workloads/controllers/deployment/)
    zh-Hant: |
      - **Deployment** 讓一定數量的**副本**持續執行，它們都出自同一份範本。
      - 它的選擇器必須符合範本裡的標籤。
      - Pod 被刪除後會由新的 Pod 取代，名稱和位址都是新的。

      延伸閱讀（kubernetes.io）：[Deployment](https://kubernetes.io/docs/concepts/workloads/controllers/deployment/)
    zh-Hans: |
      - **Deployment** 让一定数量的**副本**持续运行，它们都来自同一份模板。
      - 它的选择器必须匹配模板里的标签。
      - Pod 被删除后会由新的 Pod 取代，名称和地址都是新的。

      延伸阅读（kubernetes.io）：[Deployment](https://kubernetes.io/zh-cn/docs/concepts/workloads/controllers/deployment/)
