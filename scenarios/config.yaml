apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: config
  labels: {track: applications, level: "1", order: "22"}
spec:
  title: {en: "Config and secrets", zh-Hant: "設定與密碼", zh-Hans: "配置与密码"}
  summary:
    en: A missing key, a variable that won't change and a file that updates itself. Three ways to pass in settings.
    zh-Hant: 少了一個 key、怎麼改都不變的環境變數、自己會變的檔案。交付設定的三種方式。
    zh-Hans: 少了一个 key、怎么改都不变的环境变量、自己会变的文件。交付配置的三种方式。
  minutes: 12
  maps: [CKAD/environment-configuration, CKA/workloads-scheduling]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: shop}
    data:
      GREETING: good morning
      opening.txt: "9 to 17\n"
  - apiVersion: v1
    kind: Secret
    metadata: {name: bank}
    stringData: {user: shop}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 1
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: shop
            image: busybox:1.36
            command: [sh, -c, "while true; do echo \"$GREETING, open $(cat /etc/shop/opening.txt)\"; sleep 5; done"]
            env:
            - name: GREETING
              valueFrom: {configMapKeyRef: {name: shop, key: GREETING}}
            - name: BANK_PASSWORD
              valueFrom: {secretKeyRef: {name: bank, key: password}}
            volumeMounts: [{name: settings, mountPath: /etc/shop}]
          volumes:
          - name: settings
            configMap: {name: shop}
  settle: 20s
  steps:
  - say:
      en: |
        `shop` is scheduled and its image is pulled, but it won't start:

            kubectl get pods
            kubectl describe pod -l app=shop

        A warning in the events names an object and a key. See which keys that object has (the values stay hidden), then add the
        missing one:

            kubectl describe secret bank
      zh-Hant: |
        `shop` 排好節點了，image 也有，但就是不啟動：

            kubectl get pods
            kubectl describe pod -l app=shop

        事件裡的警告講出了一個物件和一個 key。看看那個物件裡有哪些 key（不會顯示值），再補上缺的那個：

            kubectl describe secret bank
      zh-Hans: |
        `shop` 排好节点了，镜像也有，但就是不启动：

            kubectl get pods
            kubectl describe pod -l app=shop

        事件里的警告讲出了一个对象和一个 key。看看那个对象里有哪些 key（不会显示值），再补上缺的那个：

            kubectl describe secret bank
    predict:
      ask:
        en: You add the key `password` to the Secret. What else does the Pod need to start?
        zh-Hant: 把 key `password` 加進 Secret 之後，還要做什麼 Pod 才會啟動？
        zh-Hans: 把 key `password` 加进 Secret 之后，还要做什么 Pod 才会启动？
      options:
      - {en: "Delete the Pod", zh-Hant: "刪掉 Pod", zh-Hans: "删掉 Pod"}
      - en: Nothing, the kubelet retries by itself
        zh-Hant: 什麼都不用，kubelet 會自己再試
        zh-Hans: 什么都不用，kubelet 会自己再试
      - {en: "Restart the Deployment", zh-Hant: "重啟 Deployment", zh-Hans: "重启 Deployment"}
      answer: 1
      because:
        en: The container was never created, so there is nothing to restart. The kubelet reads the settings again on every attempt.
        zh-Hant: 容器從來沒建立過，沒有東西可以重啟。kubelet 每次再試都會重新把設定湊起來。
        zh-Hans: 容器从来没创建过，没有东西可以重启。kubelet 每次再试都会重新把配置凑起来。
    goal:
      title:
        en: shop runs with the password from the Secret
        zh-Hant: shop 帶著 Secret 裡的密碼跑起來了
        zh-Hans: shop 带着 Secret 里的密码跑起来了
      parts:
      - expr: has(get('Secret', 'default', 'bank').data.password)
        met: {en: bank has the key, zh-Hant: bank 有那個 key, zh-Hans: bank 有那个键}
        unmet:
          en: The Secret `bank` doesn't have the key that the warning names.
          zh-Hant: Secret `bank` 沒有警告裡說的那個 key。
          zh-Hans: Secret `bank` 没有警告里说的那个 key。
      - expr: >-
          get('Deployment', 'default', 'shop').spec.template.spec.containers[0].env.exists(e, e.name == 'BANK_PASSWORD' &&
          has(e.valueFrom))
        met: {en: shop refers to it, zh-Hant: shop 引用了它, zh-Hans: shop 引用了它}
        unmet:
          en: "`shop` no longer takes `BANK_PASSWORD` from the Secret."
          zh-Hant: "`shop` 的 `BANK_PASSWORD` 不再來自 Secret。"
          zh-Hans: "`shop` 的 `BANK_PASSWORD` 不再来自 Secret。"
      - expr: >-
          pods('default', 'app=shop').exists(p, p.ready && !p.deleting &&
          p.spec.containers[0].env.exists(e, e.name == 'BANK_PASSWORD' && has(e.valueFrom)))
        unmet:
          en: "`shop` hasn't started yet."
          zh-Hant: "`shop` 還沒有啟動。"
          zh-Hans: "`shop` 还没有启动。"
    hints:
    - en: "`couldn't find key`: which object, which key?"
      zh-Hant: "`couldn't find key`：哪個物件，哪個 key？"
      zh-Hans: "`couldn't find key`：哪个对象，哪个 key？"
    - en: A Secret stores base64. With `stringData` you write plain text and the API server encodes it.
      zh-Hant: Secret 存的是 base64；用 `stringData` 可以直接寫明文，由 API server 編碼。
      zh-Hans: Secret 存的是 base64；用 `stringData` 可以直接写明文，由 API server 编码。
    - en: >-
        Type: `kubectl patch secret bank -p '{"stringData":{"password":"s3same"}}'`
      zh-Hant: 輸入：`kubectl patch secret bank -p '{"stringData":{"password":"s3same"}}'`
      zh-Hans: 输入：`kubectl patch secret bank -p '{"stringData":{"password":"s3same"}}'`
  - say:
      en: |
        `shop` logs a greeting every five seconds (`kubectl logs -l app=shop -f`). Change both settings in its ConfigMap:

            kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'

        Follow the log for a minute or two (`esc +`). Don't touch the Pod.
      zh-Hant: |
        `shop` 每五秒打一次招呼（`kubectl logs -l app=shop -f`）。兩個設定在同一個 ConfigMap 裡，一起改：

            kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'

        看一兩分鐘的 log（按 `esc +`），不要動 Pod。
      zh-Hans: |
        `shop` 每五秒打一次招呼（`kubectl logs -l app=shop -f`）。两个配置在同一个 ConfigMap 里，一起改：

            kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'

        看一两分钟的日志（按 `esc +`），不要动 Pod。
    predict:
      ask:
        en: What will the running container say after two minutes?
        zh-Hant: 兩分鐘之後，跑著的容器會說什麼？
        zh-Hans: 两分钟之后，跑着的容器会说什么？
      options:
      - {en: "good evening, open 9 to 22", zh-Hant: "good evening, open 9 to 22", zh-Hans: "good evening, open 9 to 22"}
      - {en: "good morning, open 9 to 22", zh-Hant: "good morning, open 9 to 22", zh-Hans: "good morning, open 9 to 22"}
      - {en: "good morning, open 9 to 17", zh-Hant: "good morning, open 9 to 17", zh-Hans: "good morning, open 9 to 17"}
      answer: 1
      because:
        en: >-
          Environment variables are set once, when the container starts. Files from a mounted ConfigMap are updated when the
          kubelet syncs the Pod, about once a minute. (Files mounted with subPath are not.)
        zh-Hant: 環境變數只在容器啟動時寫一次。掛載的 ConfigMap 檔案會跟著變，大約一分鐘之內，因為 kubelet 每分鐘同步一次 Pod。（用 subPath 掛的不會。）
        zh-Hans: 环境变量只在容器启动时写一次。挂载的 ConfigMap 文件会跟着变，大约一分钟之内，因为 kubelet 每分钟同步一次 Pod。（用 subPath 挂的不会。）
    goal:
      title:
        en: the same container logs the new hours and the old greeting
        zh-Hant: 同一個容器說了新的時間、舊的招呼
        zh-Hans: 同一个容器说了新的时间、旧的招呼
      parts:
      - expr: get('ConfigMap', 'default', 'shop').data.GREETING == 'good evening'
        met: {en: GREETING is changed, zh-Hant: GREETING 已修改, zh-Hans: GREETING 已修改}
        unmet:
          en: "`GREETING` in the ConfigMap isn't `good evening`."
          zh-Hant: ConfigMap 裡的 `GREETING` 不是 `good evening`。
          zh-Hans: ConfigMap 里的 `GREETING` 不是 `good evening`。
      - expr: get('ConfigMap', 'default', 'shop').data['opening.txt'].contains('9 to 22')
        met: {en: opening.txt is changed, zh-Hant: opening.txt 已修改, zh-Hans: opening.txt 已修改}
        unmet:
          en: "`opening.txt` in the ConfigMap doesn't say `9 to 22`."
          zh-Hant: ConfigMap 裡的 `opening.txt` 不是 `9 to 22`。
          zh-Hans: ConfigMap 里的 `opening.txt` 不是 `9 to 22`。
      - expr: pods('default', 'app=shop').exists(p, !p.deleting && logs('default', p.name).contains('good morning'))
        met: {en: the old greeting remains, zh-Hant: 舊的問候還在, zh-Hans: 旧的问候还在}
        unmet:
          en: No Pod has the old greeting. Rewind to before the Pod was replaced.
          zh-Hant: 沒有 Pod 還留著舊的招呼。請倒轉到 Pod 被換掉之前。
          zh-Hans: 没有 Pod 还留着旧的招呼。请倒转到 Pod 被换掉之前。
      - expr: >-
          pods('default', 'app=shop').exists(p, !p.deleting &&
          logs('default', p.name).contains('good morning, open 9 to 22'))
        unmet:
          en: The log hasn't shown the change yet. It can take a minute and a half.
          zh-Hant: 日誌還沒有變化。可能要等一分半。
          zh-Hans: 日志还没有变化。可能要等一分半。
    hints:
    - en: Patch the ConfigMap and wait. Leave the Pod alone.
      zh-Hant: 改 ConfigMap，讓時間過去。Pod 要保持原樣。
      zh-Hans: 改 ConfigMap，让时间过去。Pod 要保持原样。
    - en: It may take a minute and a half. `esc +` speeds up time.
      zh-Hant: 可能要一分半鐘。按 `esc +` 可以加快時間。
      zh-Hans: 可能要一分半钟。按 `esc +` 可以加快时间。
    - en: >-
        Type: `kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'`
      zh-Hant: 輸入：`kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'`
      zh-Hans: 输入：`kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'`
  - say:
      en: |
        **Your task:** make `shop` use the new greeting from the ConfigMap too. That takes a new container. The Deployment won't
        start one by itself, because its template hasn't changed.
      zh-Hant: |
        **任務**：招呼也要換成 ConfigMap 裡新的那個。這需要容器重新開始，而 Deployment 不知道有什麼變了：它的範本一個字都沒改。
      zh-Hans: |
        **任务**：招呼也要换成 ConfigMap 里新的那个。这需要容器重新开始，而 Deployment 不知道有什么变了：它的模板一个字都没改。
    goal:
      title: {en: "a new Pod says good evening", zh-Hant: "新的 Pod 說 good evening", zh-Hans: "新的 Pod 说 good evening"}
      parts:
      - expr: >-
          !has(get('Deployment', 'default', 'shop').spec.template.spec.containers[0].env) ||
          !get('Deployment', 'default', 'shop').spec.template.spec.containers[0].env.exists(e, e.name == 'GREETING' &&
          has(e.value))
        met: {en: GREETING is not hard-coded, zh-Hant: GREETING 沒有寫死, zh-Hans: GREETING 没有写死}
        unmet:
          en: "`GREETING` is now written in the Deployment. It has to come from the ConfigMap."
          zh-Hant: "`GREETING` 現在直接寫在 Deployment 裡。它必須來自 ConfigMap。"
          zh-Hans: "`GREETING` 现在直接写在 Deployment 里。它必须来自 ConfigMap。"
      - expr: >-
          pods('default', 'app=shop').exists(p, p.ready && !p.deleting &&
          logs('default', p.name).contains('good evening, open 9 to 22'))
        met: {en: the greeting is new, zh-Hant: 已有新的問候, zh-Hans: 已有新的问候}
        unmet:
          en: No Pod of `shop` logs `good evening, open 9 to 22` yet.
          zh-Hant: "`shop` 還沒有 Pod 印出 `good evening, open 9 to 22`。"
          zh-Hans: "`shop` 还没有 Pod 打印 `good evening, open 9 to 22`。"
      - expr: pods('default', 'app=shop').all(p, logs('default', p.name).contains('good evening'))
        unmet:
          en: Not every Pod of `shop` uses the new greeting yet.
          zh-Hant: "`shop` 還有 Pod 沒有用新的招呼。"
          zh-Hans: "`shop` 还有 Pod 没有用新的招呼。"
    hints:
    - en: How can you replace Pods without downtime?
      zh-Hant: 誰能換掉 Pod，又不中斷服務？
      zh-Hans: 谁能换掉 Pod，又不中断服务？
    - en: One `kubectl rollout` subcommand just changes a timestamp in the template.
      zh-Hant: "`kubectl rollout` 有個子指令，只改範本裡的一個日期。"
      zh-Hans: "`kubectl rollout` 有个子命令，只改模板里的一个日期。"
    - en: "Type: `kubectl rollout restart deployment shop`"
      zh-Hant: 輸入：`kubectl rollout restart deployment shop`
      zh-Hans: 输入：`kubectl rollout restart deployment shop`
  - say:
      en: |
        One more look at the Secret. How secret is it?

            kubectl get secret bank -o yaml
            kubectl get secret bank -o jsonpath='{.data.password}' | base64 -d
            kubectl exec deploy/shop -- env
      zh-Hant: |
        再看一眼 Secret。它有多祕密？

            kubectl get secret bank -o yaml
            kubectl get secret bank -o jsonpath='{.data.password}' | base64 -d
            kubectl exec deploy/shop -- env
      zh-Hans: |
        再看一眼 Secret。它有多秘密？

            kubectl get secret bank -o yaml
            kubectl get secret bank -o jsonpath='{.data.password}' | base64 -d
            kubectl exec deploy/shop -- env
    predict:
      ask:
        en: What protects the password here?
        zh-Hant: 這裡是什麼在保護密碼？
        zh-Hans: 这里是什么在保护密码？
      options:
      - en: Encryption; that's why it looks scrambled
        zh-Hant: 加密，所以它看起來是那樣
        zh-Hans: 加密，所以它看起来是那样
      - en: Only the rules on who can read Secrets or exec into the container
        zh-Hant: 只有「誰可以讀 Secret、誰可以進容器」的規則
        zh-Hans: 只有“谁可以读 Secret、谁可以进容器”的规则
      answer: 1
      because:
        en: >-
          Base64 is an encoding, not encryption. Without encryption at rest, etcd stores the password unprotected. And anyone who
          can create Pods in the namespace can mount it.
        zh-Hant: base64 是編碼，不是加密。沒設定靜態加密的話，它就那樣躺在 etcd 裡；能在這個 namespace 建 Pod 的人，也都掛得到它。
        zh-Hans: base64 是编码，不是加密。没配置静态加密的话，它就那样躺在 etcd 里；能在这个命名空间建 Pod 的人，也都挂得到它。
  solutions:
  - name: key-wait-restart
    run:
    - >-
      kubectl patch secret bank -p '{"stringData":{"password":"s3same"}}'
    - wait-goal 60s
    - >-
      kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'
    - wait-goal 180s
    - kubectl rollout restart deployment shop
    - wait-goal 60s
  wrong:
  - name: make-it-optional
    run:
    - >-
      kubectl patch deployment shop --type=json -p
      '[{"op":"remove","path":"/spec/template/spec/containers/0/env/1"}]'
    - wait 20s
    detect: "!get('Deployment', 'default', 'shop').spec.template.spec.containers[0].env.exists(e, e.name == 'BANK_PASSWORD')"
    because:
      en: It starts, but its first payment will fail without the password. It's better to fail at startup. Undo the change.
      zh-Hant: 是啟動了，但沒有密碼，第一筆付款就會失敗。寧可在啟動時就出錯。請還原這個修改。
      zh-Hans: 是启动了，但没有密码，第一笔付款就会失败。宁可在启动时就出错。请还原这个修改。
  debrief:
    en: |
      | method | updated | good for |
      |---|---|---|
      | variable (`env`, `envFrom`) | when the container starts | settings fixed at startup |
      | file in a volume | automatically, in about a minute | programs that reload |
      | file with `subPath` | never | files that don't change |

      Many teams give **each version of a ConfigMap a new name**, with a hash in it. Every change then alters the template and
      triggers a rollout, and an undo restores the old settings too. `immutable: true` prevents edits in place.

      A missing key causes `CreateContainerConfigError` for a variable and `FailedMount` for a file. With `optional: true`,
      neither is an error.

      Look again: ask **why** (`esc w`) on the Pod. Which component took a minute to update the file?
    zh-Hant: |
      | 方式 | 什麼時候變 | 適合 |
      |---|---|---|
      | 環境變數（`env`、`envFrom`） | 容器啟動時 | 執行期間不變的東西 |
      | volume 裡的檔案 | 自己變，最慢一分多鐘 | 會重新讀檔的程式 |
      | 用 `subPath` 掛的檔案 | 永遠不變 | 會變的都不適合 |

      很多人替**每一份內容取一個新的 ConfigMap 名字**（名字帶雜湊）：內容一變，範本就變，
      更版自動發生，undo 也會連舊設定一起帶回來。設 `immutable: true` 可以防止別人用別的方式改。

      缺 key 會讓容器停在 `CreateContainerConfigError`；掛成檔案時則是 `FailedMount`。有 `optional: true` 的話，兩種都不算錯。

      再看一次：在 Pod 上對變了的檔案問**為什麼**（`esc w`）。是哪個元件花了一分鐘？
    zh-Hans: |
      | 方式 | 什么时候变 | 适合 |
      |---|---|---|
      | 环境变量（`env`、`envFrom`） | 容器启动时 | 运行期间不变的东西 |
      | 卷里的文件 | 自己变，最慢一分多钟 | 会重新读取文件的程序 |
      | 用 `subPath` 挂的文件 | 永远不变 | 会变的都不适合 |

      很多人替**每一份内容取一个新的 ConfigMap 名字**（名字带哈希）：内容一变，模板就变，
      发布自动发生，undo 也会连旧配置一起带回来。设 `immutable: true` 可以防止别人用别的方式改。

      缺 key 会让容器停在 `CreateContainerConfigError`；挂成文件时则是 `FailedMount`。有 `optional: true` 的话，两种都不算错。

      再看一次：在 Pod 上对变了的文件问**为什么**（`esc w`）。是哪个组件花了一分钟？
