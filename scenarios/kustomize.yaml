apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: kustomize
  labels: {track: rollouts, level: "2", order: "78"}
spec:
  title: {en: "One base, two overlays", zh-Hant: "一個 base，兩個 overlay", zh-Hans: "一个 base，两个 overlay"}
  summary:
    en: Run one set of manifests in staging and production with Kustomize. A patch misses, and a ConfigMap starts a rollout.
    zh-Hant: 用 Kustomize 讓測試環境和正式環境共用一套 manifest。一個 patch 沒對準，一個 ConfigMap 引發了更版。
    zh-Hans: 用 Kustomize 让测试环境和生产环境共用一套清单。一个 patch 没对准，一个 ConfigMap 触发了发布。
  minutes: 15
  maps: [CKAD/application-deployment, CKA/cluster-architecture]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - {apiVersion: v1, kind: Namespace, metadata: {name: staging}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: prod}}
  files:
    base/kustomization.yaml: |
      resources:
      - deployment.yaml
      configMapGenerator:
      - name: shop
        literals:
        - TEXT=Hello
    base/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 1
        selector:
          matchLabels: {app: shop}
        template:
          metadata:
            labels: {app: shop}
          spec:
            containers:
            - name: web
              image: podlab/web:1
              envFrom:
              - configMapRef: {name: shop}
    staging/kustomization.yaml: |
      namespace: staging
      resources:
      - ../base
      images:
      - name: podlab/web
        newTag: "2"
      configMapGenerator:
      - name: shop
        behavior: merge
        literals:
        - TEXT=Testing
      # patches:
      # - path: memory.yaml
    staging/memory.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        template:
          spec:
            containers:
            - name: app
              resources:
                limits: {memory: 128Mi}
    prod/: ""
  settle: 10s
  steps:
  - say:
      en: |
        Staging and production need almost the same manifests. With **Kustomize**, the common ones are a **base**, and each
        environment is an **overlay** that lists only what differs. Read the files and the result, then apply it:

            cat base/deployment.yaml
            cat base/kustomization.yaml
            cat staging/kustomization.yaml
            kubectl kustomize staging
            kubectl apply -k staging

        The overlay sets the namespace, the image's tag and one setting. The base belongs to everyone, so leave it unchanged.
      zh-Hant: |
        測試環境和正式環境需要的 manifest 幾乎一樣。用 **Kustomize** 時，共用的部分是 **base**，每個環境是一個只列出差異的 **overlay**。把這兩者和結果比一比，再套用：

            cat base/deployment.yaml
            cat base/kustomization.yaml
            cat staging/kustomization.yaml
            kubectl kustomize staging
            kubectl apply -k staging

        這個 overlay 指定了 namespace、image 的 tag 和一項設定。base 是大家共用的，請不要改它。
      zh-Hans: |
        测试环境和生产环境需要的清单几乎一样。用 **Kustomize** 时，共用的部分是 **base**，每个环境是一个只列出差异的 **overlay**。把这两者和结果比一比，再应用：

            cat base/deployment.yaml
            cat base/kustomization.yaml
            cat staging/kustomization.yaml
            kubectl kustomize staging
            kubectl apply -k staging

        这个 overlay 指定了命名空间、镜像的 tag 和一项配置。base 是大家共用的，请不要改它。
    goal:
      title: {en: "shop runs in staging", zh-Hant: "shop 在 staging 裡跑起來了", zh-Hans: "shop 在 staging 里跑起来了"}
      parts:
      - &deployed
        expr: exists('Deployment', 'staging', 'shop')
        unmet:
          en: The namespace `staging` has no Deployment `shop`.
          zh-Hant: namespace `staging` 裡沒有 Deployment `shop`。
          zh-Hans: 命名空间 `staging` 里没有 Deployment `shop`。
        met: {en: shop exists in staging, zh-Hant: staging 有 shop, zh-Hans: staging 有 shop}
      - &rolled-out
        expr: >-
          [get('Deployment', 'staging', 'shop')].all(d, d.status.observedGeneration == d.metadata.generation &&
          d.updatedReplicas == d.status.replicas && d.availableReplicas == d.status.replicas && d.availableReplicas > 0)
        unmet:
          en: Not every Pod of `shop` in `staging` is up to date and ready.
          zh-Hant: "`staging` 裡 `shop` 的 Pod 還沒有全部更新並就緒。"
          zh-Hans: "`staging` 里 `shop` 的 Pod 还没有全部更新并就绪。"
        met: {en: rollout finished, zh-Hant: 更新已完成, zh-Hans: 更新已完成}
      - &applied
        script: kubectl diff -k staging
        unmet:
          en: The cluster doesn't match the overlay. See `kubectl diff -k staging`.
          zh-Hant: 叢集和 overlay 不一致。看看 `kubectl diff -k staging`。
          zh-Hans: 集群和 overlay 不一致。看看 `kubectl diff -k staging`。
    hints:
    - en: "`kubectl kustomize` only prints the result."
      zh-Hant: "`kubectl kustomize` 只會印出結果。"
      zh-Hans: "`kubectl kustomize` 只会打印结果。"
    - en: Use `-k`, not `-f`, and name the overlay's folder.
      zh-Hant: 要用 `-k`，不是 `-f`，後面接 overlay 的資料夾。
      zh-Hans: 要用 `-k`，不是 `-f`，后面接 overlay 的文件夹。
    - en: "Type: `kubectl apply -k staging`"
      zh-Hant: 輸入：`kubectl apply -k staging`
      zh-Hans: 输入：`kubectl apply -k staging`
  - say:
      en: |
        Other changes take a **patch**: a partial manifest that is merged into the base's. A colleague wrote one for a memory
        limit. Uncomment the overlay's last two lines to use it:

            cat staging/memory.yaml
            sed -i 's/^# //' staging/kustomization.yaml
            kubectl apply -k staging

        **Your task:** make the overlay give the container in `staging` its limit of `128Mi`.
      zh-Hant: |
        其他的修改要用 **patch**：一份不完整的 manifest，會合併到 base 的那一份裡。同事寫了一個加記憶體 limit 的 patch。取消 overlay 最後兩行的註解來啟用它：

            cat staging/memory.yaml
            sed -i 's/^# //' staging/kustomization.yaml
            kubectl apply -k staging

        **任務**：讓 overlay 替 `staging` 裡的容器加上 `128Mi` 的 limit。
      zh-Hans: |
        其他的修改要用 **patch**：一份不完整的清单，会合并到 base 的那一份里。同事写了一个加内存 limit 的 patch。取消 overlay 最后两行的注释来启用它：

            cat staging/memory.yaml
            sed -i 's/^# //' staging/kustomization.yaml
            kubectl apply -k staging

        **任务**：让 overlay 给 `staging` 里的容器加上 `128Mi` 的 limit。
    predict:
      ask:
        en: The patch calls the container `app`, and the base calls it `web`. What does Kustomize do?
        zh-Hant: patch 裡的容器叫 `app`，base 裡的叫 `web`。Kustomize 會怎麼做？
        zh-Hans: patch 里的容器叫 `app`，base 里的叫 `web`。Kustomize 会怎么做？
      options:
      - {en: "It patches the only container", zh-Hant: "修改唯一的那個容器", zh-Hans: "修改唯一的那个容器"}
      - {en: "It adds a second container", zh-Hant: "加上第二個容器", zh-Hans: "加上第二个容器"}
      - {en: "It stops with an error", zh-Hant: "報錯並停止", zh-Hans: "报错并停止"}
      answer: 1
      because:
        en: >-
          Containers are matched by name, so a new name is a new container. This one has no image, and the API server refuses the
          Deployment.
        zh-Hant: 容器是按名字配對的，新的名字就是新的容器。這個容器沒有 image，所以 API server 會拒絕這個 Deployment。
        zh-Hans: 容器是按名字匹配的，新的名字就是新的容器。这个容器没有镜像，所以 API server 会拒绝这个 Deployment。
    goal:
      title:
        en: the overlay limits shop to 128Mi
        zh-Hant: overlay 把 shop 限制在 128Mi
        zh-Hans: overlay 把 shop 限制在 128Mi
      parts:
      - &base-unchanged
        expr: >-
          ['name: web', 'podlab/web:1', 'replicas: 1'].all(text, file('base/deployment.yaml').contains(text)) &&
          !file('base/deployment.yaml').contains('limits') && file('base/kustomization.yaml').contains('TEXT=Hello') &&
          !['patches', 'images', 'replicas', 'namespace'].exists(text, file('base/kustomization.yaml').contains(text))
        unmet:
          en: The base has changed. Put it back as it was.
          zh-Hant: base 被改過了。請把它恢復原樣。
          zh-Hans: base 被改过了。请把它恢复原样。
        met: {en: base unchanged, zh-Hant: base 沒有變, zh-Hans: base 没有变}
      - *deployed
      - expr: get('Deployment', 'staging', 'shop').spec.template.spec.containers.map(c, c.name) == ['web']
        unmet:
          en: "`shop` must have just one container, `web`."
          zh-Hant: "`shop` 只能有 `web` 這一個容器。"
          zh-Hans: "`shop` 只能有 `web` 这一个容器。"
        met: {en: one container, zh-Hant: 只有一個容器, zh-Hans: 只有一个容器}
      - &limited
        expr: amount(get('Deployment', 'staging', 'shop').spec.template.spec.containers[0].resources.limits.memory) == amount('128Mi')
        unmet:
          en: The container `web` in `staging` doesn't have a memory limit of `128Mi`.
          zh-Hant: "`staging` 裡的容器 `web` 沒有 `128Mi` 的記憶體 limit。"
          zh-Hans: "`staging` 里的容器 `web` 没有 `128Mi` 的内存 limit。"
        met: {en: limit is 128Mi, zh-Hant: 上限是 128Mi, zh-Hans: 上限是 128Mi}
      - *rolled-out
      - script: kubectl kustomize staging | grep limits
        unmet:
          en: The limit is in the cluster, but the overlay doesn't produce it.
          zh-Hant: 叢集裡有這個 limit，但 overlay 的結果裡沒有。
          zh-Hans: 集群里有这个 limit，但 overlay 的结果里没有。
        met: {en: overlay sets a limit, zh-Hant: overlay 設了上限, zh-Hans: overlay 设了上限}
      - *applied
    hints:
    - en: Count the containers in `kubectl kustomize staging`.
      zh-Hant: 數一數 `kubectl kustomize staging` 裡有幾個容器。
      zh-Hans: 数一数 `kubectl kustomize staging` 里有几个容器。
    - en: Correct the container's name with `nano staging/memory.yaml`, and apply again.
      zh-Hant: 用 `nano staging/memory.yaml` 改正容器的名字，再套用一次。
      zh-Hans: 用 `nano staging/memory.yaml` 改正容器的名字，再应用一次。
    - en: "Type: `sed -i 's/name: app$/name: web/' staging/memory.yaml` and `kubectl apply -k staging`"
      zh-Hant: "輸入：`sed -i 's/name: app$/name: web/' staging/memory.yaml` 再輸入：`kubectl apply -k staging`"
      zh-Hans: "输入：`sed -i 's/name: app$/name: web/' staging/memory.yaml` 再输入：`kubectl apply -k staging`"
  - say:
      en: |
        `shop` gets the variable `TEXT` from a ConfigMap that Kustomize generates. Change it to `Sale`:

            sed -i s/Testing/Sale/ staging/kustomization.yaml
            kubectl diff -k staging
            kubectl apply -k staging
            kubectl get configmaps,pods -n staging
      zh-Hant: |
        `shop` 的環境變數 `TEXT` 來自 Kustomize 產生的 ConfigMap。把它改成 `Sale`：

            sed -i s/Testing/Sale/ staging/kustomization.yaml
            kubectl diff -k staging
            kubectl apply -k staging
            kubectl get configmaps,pods -n staging
      zh-Hans: |
        `shop` 的环境变量 `TEXT` 来自 Kustomize 生成的 ConfigMap。把它改成 `Sale`：

            sed -i s/Testing/Sale/ staging/kustomization.yaml
            kubectl diff -k staging
            kubectl apply -k staging
            kubectl get configmaps,pods -n staging
    predict:
      ask:
        en: You only change a setting. What happens to the running Pod?
        zh-Hant: 你只改了一項設定。跑著的 Pod 會怎麼樣？
        zh-Hans: 你只改了一项配置。跑着的 Pod 会怎么样？
      options:
      - {en: "It keeps the old text until you restart it", zh-Hant: "維持舊的文字，直到你重啟它", zh-Hans: "保持旧的文字，直到你重启它"}
      - {en: "It gets the new text within a minute", zh-Hant: "一分鐘之內拿到新的文字", zh-Hans: "一分钟之内拿到新的文字"}
      - {en: "A rollout replaces it", zh-Hant: "被一次更版換掉", zh-Hans: "被一次发布换掉"}
      answer: 2
      because:
        en: >-
          The name of a generated ConfigMap ends in a hash of its content. Kustomize writes the new name into the Pod template,
          and a changed template starts a rollout.
        zh-Hant: 產生出來的 ConfigMap，名字結尾是內容的雜湊。Kustomize 把新名字寫進 Pod 範本，範本一變就會更版。
        zh-Hans: 生成的 ConfigMap，名字结尾是内容的哈希。Kustomize 把新名字写进 Pod 模板，模板一变就会触发发布。
    goal:
      title: {en: "shop in staging says Sale", zh-Hant: "staging 的 shop 說 Sale", zh-Hans: "staging 的 shop 说 Sale"}
      parts:
      - *base-unchanged
      - *deployed
      - &sale
        expr: >-
          get('Deployment', 'staging', 'shop').spec.template.spec.containers[0].envFrom.exists(e,
          get('ConfigMap', 'staging', e.configMapRef.name).data.TEXT == 'Sale')
        unmet:
          en: "`TEXT` isn't `Sale` in the ConfigMap that `shop` in `staging` uses."
          zh-Hant: "`staging` 的 `shop` 所用的 ConfigMap 裡，`TEXT` 不是 `Sale`。"
          zh-Hans: "`staging` 的 `shop` 所用的 ConfigMap 里，`TEXT` 不是 `Sale`。"
        met: {en: TEXT is Sale, zh-Hant: TEXT 是 Sale, zh-Hans: TEXT 是 Sale}
      - *limited
      - *rolled-out
      - *applied
    hints:
    - en: The value is under `configMapGenerator` in the overlay.
      zh-Hant: 這個值在 overlay 的 `configMapGenerator` 底下。
      zh-Hans: 这个值在 overlay 的 `configMapGenerator` 下面。
    - en: Change the file, not the ConfigMap in the cluster. Then apply the overlay.
      zh-Hant: 要改的是檔案，不是叢集裡的 ConfigMap。改完再套用 overlay。
      zh-Hans: 要改的是文件，不是集群里的 ConfigMap。改完再应用 overlay。
    - en: "Type: `sed -i s/Testing/Sale/ staging/kustomization.yaml` and `kubectl apply -k staging`"
      zh-Hant: 輸入：`sed -i s/Testing/Sale/ staging/kustomization.yaml` 再輸入：`kubectl apply -k staging`
      zh-Hans: 输入：`sed -i s/Testing/Sale/ staging/kustomization.yaml` 再输入：`kubectl apply -k staging`
  - say:
      en: |
        **Your task:** write a second overlay of the base, `prod/kustomization.yaml`, and apply it. It runs `shop`

        - in the namespace `prod`,
        - with 3 replicas,
        - from the image `podlab/web:3`,
        - with `TEXT` set to `Welcome` in its ConfigMap.

        Leave the base and staging as they are.
      zh-Hant: |
        **任務**：替 base 寫第二個 overlay `prod/kustomization.yaml`，並且套用。它的 `shop` 要：

        - 在 namespace `prod` 裡，
        - 有 3 個副本，
        - 使用 image `podlab/web:3`，
        - ConfigMap 裡的 `TEXT` 是 `Welcome`。

        base 和 staging 都要保持原樣。
      zh-Hans: |
        **任务**：给 base 写第二个 overlay `prod/kustomization.yaml`，并且应用。它的 `shop` 要：

        - 在命名空间 `prod` 里，
        - 有 3 个副本，
        - 使用镜像 `podlab/web:3`，
        - ConfigMap 里的 `TEXT` 是 `Welcome`。

        base 和 staging 都要保持原样。
    goal:
      title:
        en: a second overlay runs shop in prod
        zh-Hant: 第二個 overlay 讓 shop 在 prod 裡執行
        zh-Hans: 第二个 overlay 让 shop 在 prod 里运行
      parts:
      - *base-unchanged
      - expr: >-
          [get('Deployment', 'staging', 'shop')].all(d, d.spec.replicas == 1 && d.spec.template.spec.containers.all(c,
          c.image == 'podlab/web:2' && get('ConfigMap', 'staging', c.envFrom[0].configMapRef.name).data.TEXT == 'Sale'))
        unmet:
          en: "`shop` in `staging` must keep its one replica, the image `podlab/web:2` and the text `Sale`."
          zh-Hant: "`staging` 的 `shop` 要維持一個副本、image `podlab/web:2` 和文字 `Sale`。"
          zh-Hans: "`staging` 的 `shop` 要保持一个副本、镜像 `podlab/web:2` 和文字 `Sale`。"
        met: {en: staging unchanged, zh-Hant: staging 沒有變, zh-Hans: staging 没有变}
      - expr: file('prod/kustomization.yaml').contains('../base')
        unmet:
          en: There is no `prod/kustomization.yaml` that builds on `../base`.
          zh-Hant: 還沒有以 `../base` 為基礎的 `prod/kustomization.yaml`。
          zh-Hans: 还没有以 `../base` 为基础的 `prod/kustomization.yaml`。
        met: {en: overlay uses the base, zh-Hant: overlay 引用了 base, zh-Hans: overlay 引用了 base}
      - expr: exists('Deployment', 'prod', 'shop')
        unmet:
          en: The namespace `prod` has no Deployment `shop`.
          zh-Hant: namespace `prod` 裡沒有 Deployment `shop`。
          zh-Hans: 命名空间 `prod` 里没有 Deployment `shop`。
        met: {en: shop exists in prod, zh-Hant: prod 有 shop, zh-Hans: prod 有 shop}
      - expr: get('Deployment', 'prod', 'shop').spec.replicas == 3
        unmet:
          en: "`shop` in `prod` isn't set to 3 replicas."
          zh-Hant: "`prod` 裡 `shop` 的副本數不是 3。"
          zh-Hans: "`prod` 里 `shop` 的副本数不是 3。"
        met: {en: 3 replicas, zh-Hant: 3 個副本, zh-Hans: 3 个副本}
      - expr: get('Deployment', 'prod', 'shop').spec.template.spec.containers.map(c, c.image) == ['podlab/web:3']
        unmet:
          en: "`shop` in `prod` must have one container, with the image `podlab/web:3`."
          zh-Hant: "`prod` 的 `shop` 要只有一個容器，image 是 `podlab/web:3`。"
          zh-Hans: "`prod` 的 `shop` 要只有一个容器，镜像是 `podlab/web:3`。"
        met: {en: "image is podlab/web:3", zh-Hant: "image 是 podlab/web:3", zh-Hans: "镜像是 podlab/web:3"}
      - expr: >-
          get('Deployment', 'prod', 'shop').spec.template.spec.containers[0].envFrom.exists(e,
          get('ConfigMap', 'prod', e.configMapRef.name).data.TEXT == 'Welcome')
        unmet:
          en: "`TEXT` isn't `Welcome` in the ConfigMap that `shop` in `prod` uses."
          zh-Hant: "`prod` 的 `shop` 所用的 ConfigMap 裡，`TEXT` 不是 `Welcome`。"
          zh-Hans: "`prod` 的 `shop` 所用的 ConfigMap 里，`TEXT` 不是 `Welcome`。"
        met: {en: TEXT is Welcome, zh-Hant: TEXT 是 Welcome, zh-Hans: TEXT 是 Welcome}
      - expr: >-
          [get('Deployment', 'prod', 'shop')].all(d, d.status.observedGeneration == d.metadata.generation &&
          d.updatedReplicas == 3 && d.status.replicas == 3 && d.availableReplicas == 3)
        unmet:
          en: Not every Pod of `shop` in `prod` is up to date and ready.
          zh-Hant: "`prod` 裡 `shop` 的 Pod 還沒有全部更新並就緒。"
          zh-Hans: "`prod` 里 `shop` 的 Pod 还没有全部更新并就绪。"
        met: {en: rollout finished, zh-Hant: 更新已完成, zh-Hans: 更新已完成}
      - script: "kubectl kustomize prod | grep 'namespace: prod'"
        unmet:
          en: "`kubectl kustomize prod` doesn't print objects in the namespace `prod`."
          zh-Hant: "`kubectl kustomize prod` 沒有印出 namespace `prod` 裡的物件。"
          zh-Hans: "`kubectl kustomize prod` 没有打印出命名空间 `prod` 里的对象。"
        met: {en: overlay sets the namespace, zh-Hant: overlay 設了 namespace, zh-Hans: overlay 设了命名空间}
      - script: kubectl diff -k prod
        unmet:
          en: The cluster doesn't match the overlay. See `kubectl diff -k prod`.
          zh-Hant: 叢集和 overlay 不一致。看看 `kubectl diff -k prod`。
          zh-Hans: 集群和 overlay 不一致。看看 `kubectl diff -k prod`。
    hints:
    - en: "Start from a copy: `cp staging/* prod`. Check the result with `kubectl kustomize prod` before you apply it."
      zh-Hant: 從複製開始：`cp staging/* prod`。套用之前，先用 `kubectl kustomize prod` 檢查結果。
      zh-Hans: 从复制开始：`cp staging/* prod`。应用之前，先用 `kubectl kustomize prod` 检查结果。
    - en: "Change `namespace`, `newTag` and `TEXT`. For the replicas, use a patch or `replicas: [{name: shop, count: 3}]`."
      zh-Hant: "改掉 `namespace`、`newTag` 和 `TEXT`。副本數可以用 patch，或寫 `replicas: [{name: shop, count: 3}]`。"
      zh-Hans: "改掉 `namespace`、`newTag` 和 `TEXT`。副本数可以用 patch，或写 `replicas: [{name: shop, count: 3}]`。"
    - en: |
        Type:

            cat > prod/kustomization.yaml <<EOF
            namespace: prod
            resources: [../base]
            replicas: [{name: shop, count: 3}]
            images: [{name: podlab/web, newTag: "3"}]
            configMapGenerator:
            - {name: shop, behavior: merge, literals: [TEXT=Welcome]}
            EOF
            kubectl apply -k prod
      zh-Hant: |
        輸入：

            cat > prod/kustomization.yaml <<EOF
            namespace: prod
            resources: [../base]
            replicas: [{name: shop, count: 3}]
            images: [{name: podlab/web, newTag: "3"}]
            configMapGenerator:
            - {name: shop, behavior: merge, literals: [TEXT=Welcome]}
            EOF
            kubectl apply -k prod
      zh-Hans: |
        输入：

            cat > prod/kustomization.yaml <<EOF
            namespace: prod
            resources: [../base]
            replicas: [{name: shop, count: 3}]
            images: [{name: podlab/web, newTag: "3"}]
            configMapGenerator:
            - {name: shop, behavior: merge, literals: [TEXT=Welcome]}
            EOF
            kubectl apply -k prod
  solutions:
  - name: copy-the-overlay
    run:
    - kubectl apply -k staging
    - wait-goal 60s
    - answer 2
    - sed -i 's/^# //' staging/kustomization.yaml
    - "sed -i 's/name: app$/name: web/' staging/memory.yaml"
    - kubectl apply -k staging
    - wait-goal 60s
    - answer 3
    - sed -i s/Testing/Sale/ staging/kustomization.yaml
    - kubectl apply -k staging
    - wait-goal 60s
    - cp staging/* prod; f=prod/kustomization.yaml
    - sed -i 's/staging/prod/; s/"2"/"3"/; s/Sale/Welcome/' $f
    - "echo 'replicas: [{name: shop, count: 3}]' >> $f"
    - kubectl apply -k prod
  - name: json-patches
    run:
    - kubectl kustomize staging | kubectl apply -f -
    - wait-goal 60s
    - answer 2
    - |
      cat >> staging/kustomization.yaml <<EOF
      patches:
      - target: {kind: Deployment, name: shop}
        patch: |
          - {op: add, path: /spec/template/spec/containers/0/resources, value: {limits: {memory: 128Mi}}}
      EOF
    - kubectl kustomize staging | kubectl apply -f -
    - wait-goal 60s
    - answer 3
    - sed -i s/Testing/Sale/ staging/kustomization.yaml
    - kubectl kustomize staging | kubectl apply -f -
    - wait-goal 60s
    - |
      cat > prod/kustomization.yaml <<EOF
      namespace: prod
      resources: [../base]
      configMapGenerator:
      - {name: shop, behavior: replace, literals: [TEXT=Welcome]}
      patches:
      - target: {kind: Deployment, name: shop}
        patch: |
          - {op: replace, path: /spec/replicas, value: 3}
          - {op: replace, path: /spec/template/spec/containers/0/image, value: "podlab/web:3"}
      EOF
    - kubectl create -k prod
  wrong:
  - name: apply-the-base
    run:
    - kubectl apply -k base
    detect: exists('Deployment', 'default', 'shop')
    because:
      en: >-
        Only an overlay sets the namespace, so this `shop` landed in `default`. Remove it with `kubectl delete deployment shop`,
        and apply an overlay that has a `namespace`.
      zh-Hant: namespace 是由 overlay 指定的，所以這個 `shop` 跑到 `default` 去了。用 `kubectl delete deployment shop` 刪掉它，再套用有 `namespace` 的 overlay。
      zh-Hans: 命名空间是由 overlay 指定的，所以这个 `shop` 跑到 `default` 去了。用 `kubectl delete deployment shop` 删掉它，再应用有 `namespace` 的 overlay。
  - name: give-it-an-image
    run:
    - kubectl apply -k staging
    - wait-goal 60s
    - sed -i 's/^# //' staging/kustomization.yaml
    - "echo '        image: podlab/web:1' >> staging/memory.yaml"
    - kubectl apply -k staging
    detect: get('Deployment', 'staging', 'shop').spec.template.spec.containers.size() > 1
    because:
      en: The error is gone, but now there are two containers, and the limit is on the wrong one. The patch must name `web`.
      zh-Hant: 錯誤是沒了，但現在有兩個容器，limit 還加錯了對象。patch 裡的名字要是 `web`。
      zh-Hans: 错误是没了，但现在有两个容器，limit 还加错了对象。patch 里的名字要是 `web`。
  - name: edit-the-base
    run:
    - kubectl apply -k staging
    - wait-goal 60s
    - "echo '        resources: {limits: {memory: 128Mi}}' >> base/deployment.yaml"
    - kubectl apply -k staging
    detect: file('base/deployment.yaml').contains('limits')
    because:
      en: Every overlay gets what you put in the base, production too. Take the limit out, and patch it in from `staging`.
      zh-Hant: 寫進 base 的東西每個 overlay 都會拿到，正式環境也一樣。請把 limit 拿掉，改由 `staging` 的 patch 加上。
      zh-Hans: 写进 base 的东西每个 overlay 都会拿到，生产环境也一样。请把 limit 去掉，改由 `staging` 的 patch 加上。
  - name: copy-with-its-namespace
    run:
    - cp staging/* prod
    - sed -i 's/"2"/"3"/' prod/kustomization.yaml
    - kubectl apply -k prod
    detect: >-
      file('prod/kustomization.yaml').contains('namespace: staging') &&
      get('Deployment', 'staging', 'shop').spec.template.spec.containers[0].image == 'podlab/web:3'
    because:
      en: >-
        The folder's name means nothing. Your copy still says `namespace: staging`, so it overwrote staging. Correct that, and
        apply both overlays.
      zh-Hant: "資料夾的名字沒有作用。複製來的檔案還寫著 `namespace: staging`，所以蓋掉了 staging。改正之後，兩個 overlay 都要再套用。"
      zh-Hans: "文件夹的名字没有作用。复制来的文件还写着 `namespace: staging`，所以覆盖了 staging。改正之后，两个 overlay 都要再应用。"
  debrief:
    en: |
      | field | what it does |
      |---|---|
      | `resources` | lists files and bases |
      | `namespace`, `replicas` | set those fields |
      | `images` | changes an image, found by its own name, not the container's |
      | `patches` | changes anything else |
      | `configMapGenerator` | makes a ConfigMap with a hash in its name |

      Read `kubectl kustomize` or `kubectl diff -k` before you apply. Unlike Helm, Kustomize keeps no history: that is Git's job.

      Look again: `kubectl get configmaps -n staging`. `apply` left the old ConfigMap, so `kubectl rollout undo` would bring back
      the old text too. Cleaning up is your job.
    zh-Hant: |
      | 欄位 | 作用 |
      |---|---|
      | `resources` | 列出檔案和 base |
      | `namespace`、`replicas` | 設定同名的欄位 |
      | `images` | 更換 image；比對的是 image 的名字，不是容器的 |
      | `patches` | 修改其他任何東西 |
      | `configMapGenerator` | 產生名字帶雜湊的 ConfigMap |

      套用之前，先看 `kubectl kustomize` 或 `kubectl diff -k`。Kustomize 和 Helm 不同，不會保留歷史，那是 Git 的工作。

      再看一次：`kubectl get configmaps -n staging`。`apply` 留下了舊的 ConfigMap，所以 `kubectl rollout undo` 會連舊的文字一起帶回來。清理要靠你自己。
    zh-Hans: |
      | 字段 | 作用 |
      |---|---|
      | `resources` | 列出文件和 base |
      | `namespace`、`replicas` | 设置同名的字段 |
      | `images` | 更换镜像；匹配的是镜像的名字，不是容器的 |
      | `patches` | 修改其他任何东西 |
      | `configMapGenerator` | 生成名字带哈希的 ConfigMap |

      应用之前，先看 `kubectl kustomize` 或 `kubectl diff -k`。Kustomize 和 Helm 不同，不会保留历史，那是 Git 的工作。

      再看一次：`kubectl get configmaps -n staging`。`apply` 留下了旧的 ConfigMap，所以 `kubectl rollout undo` 会连旧的文字一起带回来。清理要靠你自己。
