apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: config
  labels: {track: applications, level: "1"}
spec:
  title: {en: Updating ConfigMaps and Secrets, zh-Hant: 更新 ConfigMap 與 Secret, zh-Hans: 更新 ConfigMap 与 Secret}
  summary:
    en: Add a missing key to a Secret, and find out when a changed setting reaches a running container.
    zh-Hant: 替 Secret 補上缺少的鍵，並看看改過的設定何時會傳到執行中的容器。
    zh-Hans: 给 Secret 补上缺少的键，并看看改过的配置何时会传到运行中的容器。
  minutes: 14
  maps: [CKAD/environment-configuration, CKA/workloads-scheduling]
  needs: [secret, volume, rollout]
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
        The `shop` Pod is scheduled and its image is pulled, but its container doesn't start:

            kubectl get pods
            kubectl describe pod -l app=shop

        A warning event names a Secret and a key. List the keys in that Secret (`describe` hides the values):

            kubectl describe secret bank

        **Your task:** add the missing key, with any value. `kubectl patch` updates part of an object, and a Secret accepts
        plain text in `stringData`:

        ```text
        kubectl patch secret NAME -p \
          '{"stringData":{"KEY":"VALUE"}}'
        ```
      zh-Hant: |
        `shop` 的 Pod 有節點，也有映像檔，卻無法啟動：

            kubectl get pods
            kubectl describe pod -l app=shop

        事件裡的警告指出了一個物件和一個鍵。看看那個物件有哪些鍵（不會顯示值）：

            kubectl describe secret bank

        **任務**：補上缺少的鍵，值不拘。`kubectl patch` 可以修改物件的一部分，而 Secret 的 `stringData` 可以直接寫明文：

        ```text
        kubectl patch secret NAME -p \
          '{"stringData":{"KEY":"VALUE"}}'
        ```
      zh-Hans: |
        `shop` 的 Pod 有节点，也有镜像，却无法启动：

            kubectl get pods
            kubectl describe pod -l app=shop

        事件里的警告指出了一个对象和一个键。看看那个对象有哪些键（不会显示值）：

            kubectl describe secret bank

        **任务**：补上缺少的键，值不限。`kubectl patch` 可以修改对象的一部分，而 Secret 的 `stringData` 可以直接写明文：

        ```text
        kubectl patch secret NAME -p \
          '{"stringData":{"KEY":"VALUE"}}'
        ```
    predict:
      ask:
        en: After you add the key, when will the container start?
        zh-Hant: 補上鍵之後，容器何時會啟動？
        zh-Hans: 补上键之后，容器何时会启动？
      options:
      - say: {en: When you delete the Pod, zh-Hant: 等你刪除 Pod 之後, zh-Hans: 等你删除 Pod 之后}
        reply:
          en: >-
            A running container must be replaced to get new environment variables. However, this container had never been created,
            and the kubelet was still retrying.
          zh-Hant: 執行中的容器的確要換掉才能拿到新的變數。但這個容器從未建立過，kubelet 一直在重試。
          zh-Hans: 运行中的容器确实要换掉才能得到新的变量。但这个容器从未创建过，kubelet 一直在重试。
      - {en: When the kubelet retries, zh-Hant: 等 kubelet 下次重試時, zh-Hans: 等 kubelet 下次重试时}
      - say: {en: When you start a new rollout, zh-Hant: 等你開始新的更版之後, zh-Hans: 等你开始新的上线之后}
        reply:
          en: >-
            You need a rollout when the Pod template is wrong. This template was correct, so the existing Pod can start as soon as
            the key exists.
          zh-Hant: 範本有錯時才需要更版。這個範本沒有錯，只要鍵存在，同一個 Pod 就能啟動。
          zh-Hans: 模板有错时才需要上线。这个模板没有错，只要键存在，同一个 Pod 就能启动。
      answer: 1
      because:
        en: >-
          The kubelet keeps trying to create the container, and reads the Secret again on every attempt. You don't have to
          do anything else.
        zh-Hant: kubelet 會不斷嘗試建立容器，每次都重新讀取 Secret。你不必再做其他事。
        zh-Hans: kubelet 会不断尝试创建容器，每次都重新读取 Secret。你不用再做别的事。
    goal:
      title:
        en: Add the missing key
        zh-Hant: 補上缺少的鍵
        zh-Hans: 补上缺少的键
      parts:
      - expr: has(get('Secret', 'default', 'bank').data.password)
        met: {en: bank contains the key, zh-Hant: bank 有那個鍵, zh-Hans: bank 有那个键}
        unmet:
          en: The `bank` Secret doesn't contain the key that the warning names.
          zh-Hant: Secret `bank` 沒有警告裡說的那個鍵。
          zh-Hans: Secret `bank` 没有警告里说的那个键。
      - expr: >-
          get('Deployment', 'default', 'shop').spec.template.spec.containers[0].env.exists(e, e.name == 'BANK_PASSWORD' &&
          has(e.valueFrom))
        met: {en: shop references the Secret, zh-Hant: shop 引用了 Secret, zh-Hans: shop 引用了 Secret}
        unmet:
          en: "`shop` no longer takes `BANK_PASSWORD` from the Secret."
          zh-Hant: "`shop` 的 `BANK_PASSWORD` 不再來自 Secret。"
          zh-Hans: "`shop` 的 `BANK_PASSWORD` 不再来自 Secret。"
      - expr: >-
          pods('default', 'app=shop').exists(p, p.ready && !p.deleting &&
          p.spec.containers[0].env.exists(e, e.name == 'BANK_PASSWORD' && has(e.valueFrom)))
        unmet:
          en: The kubelet retries every few seconds, so `shop` can take a moment to start.
          zh-Hant: kubelet 每隔幾秒重試一次，所以 `shop` 可能要一下子才會啟動。
          zh-Hans: kubelet 每隔几秒重试一次，所以 `shop` 可能要过一会儿才启动。
    hints:
    - en: The event `couldn't find key` names the key and the Secret. Compare the key's spelling with `kubectl describe secret bank`.
      zh-Hant: 寫著 `couldn't find key` 的事件會指出是哪個鍵、哪個 Secret。用 `kubectl describe secret bank` 比對鍵的拼法。
      zh-Hans: 写着 `couldn't find key` 的事件会指出是哪个键、哪个 Secret。用 `kubectl describe secret bank` 核对键的拼写。
    - en: The values in a Secret's `data` are base64-encoded. With `stringData`, you write plain text and the API server encodes it.
      zh-Hant: Secret 存的是 base64；用 `stringData` 可以直接寫明文，由 API server 編碼。
      zh-Hans: Secret 存的是 base64；用 `stringData` 可以直接写明文，由 API server 编码。
    - en: >-
        Type: `kubectl patch secret bank -p '{"stringData":{"password":"s3same"}}'`
      zh-Hant: 輸入：`kubectl patch secret bank -p '{"stringData":{"password":"s3same"}}'`
      zh-Hans: 输入：`kubectl patch secret bank -p '{"stringData":{"password":"s3same"}}'`
  - say:
      en: |
        Every five seconds, `shop` logs a greeting and its opening hours. Both come from one ConfigMap. The greeting is an
        environment variable. The hours are read from a file: the ConfigMap is mounted as a volume, with one file per key.

        Change both settings:

            kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'

        Follow the log with `kubectl logs -l app=shop -f` for a minute or two. Don't replace the Pod.
      zh-Hant: |
        `shop` 每五秒在日誌印出問候語和營業時間，兩者來自同一個 ConfigMap。問候語是變數，營業時間則是檔案：這個 ConfigMap 被掛載成磁碟區，每個鍵是一個檔案。

        把兩個設定都改掉：

            kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'

        用 `kubectl logs -l app=shop -f` 觀察日誌一兩分鐘。不要換掉 Pod。
      zh-Hans: |
        `shop` 每五秒在日志里打印问候语和营业时间，两者来自同一个 ConfigMap。问候语是变量，营业时间则是文件：这个 ConfigMap 被挂载为卷，每个键是一个文件。

        把两项配置都改掉：

            kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'

        用 `kubectl logs -l app=shop -f` 观察日志一两分钟。不要换掉 Pod。
    predict:
      ask:
        en: What will the running container log after two minutes?
        zh-Hant: 兩分鐘之後，執行中的容器會印出什麼？
        zh-Hans: 两分钟之后，运行中的容器会打印什么？
      options:
      - say: {en: "good evening, open 9 to 22", zh-Hant: "good evening, open 9 to 22", zh-Hans: "good evening, open 9 to 22"}
        reply:
          en: >-
            Both settings come from one ConfigMap, but Kubernetes can't change the environment variables of a running process.
          zh-Hant: 兩者來自同一個 ConfigMap，所以讓人以為會一起變。但執行中的程式，它的變數無法從外面修改。
          zh-Hans: 两者来自同一个 ConfigMap，所以让人以为会一起变。但运行中的程序，它的变量无法从外部修改。
      - {en: "good morning, open 9 to 22", zh-Hant: "good morning, open 9 to 22", zh-Hans: "good morning, open 9 to 22"}
      - say: {en: "good morning, open 9 to 17", zh-Hant: "good morning, open 9 to 17", zh-Hans: "good morning, open 9 to 17"}
        reply:
          en: The environment variable doesn't change, but the file does. The log shows the new hours within about a minute.
          zh-Hant: 變數的確不變，檔案一開始也沒變。但從日誌可以看到，kubelet 大約一分鐘內就更新了檔案。
          zh-Hans: 变量确实不变，文件一开始也没变。但从日志可以看到，kubelet 大约一分钟内就更新了文件。
      answer: 1
      because:
        en: >-
          Environment variables are set once, when the container starts. The kubelet updates the files in a mounted ConfigMap
          about once a minute.
        zh-Hant: 變數只在容器啟動時設定一次。掛載的 ConfigMap 檔案，則由 kubelet 大約每分鐘更新一次。
        zh-Hans: 变量只在容器启动时设置一次。挂载的 ConfigMap 文件，则由 kubelet 大约每分钟更新一次。
    goal:
      title:
        en: Change both settings, and watch the log
        zh-Hant: 修改兩個設定，並觀察日誌
        zh-Hans: 修改两项配置，并观察日志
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
        met: {en: the Pod is kept, zh-Hant: Pod 沒有換掉, zh-Hans: Pod 没有换掉}
        unmet:
          en: The Pod was replaced. Type `undo` to rewind to before that change.
          zh-Hant: Pod 被換掉了。請用 `undo` 倒轉到那之前。
          zh-Hans: Pod 被换掉了。请用 `undo` 倒回到那之前。
      - expr: >-
          pods('default', 'app=shop').exists(p, !p.deleting &&
          logs('default', p.name).contains('good morning, open 9 to 22'))
        unmet:
          en: The log doesn't show the new hours yet. This takes up to 90 seconds.
          zh-Hant: 日誌還沒有顯示新的營業時間。請繼續觀察，最多一分半鐘。
          zh-Hans: 日志还没有显示新的营业时间。请继续观察，最多一分半钟。
    hints:
    - en: Patch the ConfigMap, and wait. Don't delete or restart the Pod.
      zh-Hant: 改 ConfigMap，讓時間過去。Pod 要保持原樣。
      zh-Hans: 改 ConfigMap，让时间过去。Pod 要保持原样。
    - en: It may take a minute and a half. `? +` speeds up time; then press `esc` to see the log again.
      zh-Hant: 可能要一分半鐘。按 `? +` 可以加快時間，再按 `esc` 回到日誌。
      zh-Hans: 可能要一分半钟。按 `? +` 可以加快时间，再按 `esc` 回到日志。
    - en: >-
        Type: `kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'`
      zh-Hant: 輸入：`kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'`
      zh-Hans: 输入：`kubectl patch configmap shop -p '{"data":{"GREETING":"good evening","opening.txt":"9 to 22\n"}}'`
  - say:
      en: |
        **Your task:** make `shop` use the new greeting too. This requires a new container. The Deployment won't replace the Pod
        automatically, because its Pod template hasn't changed.
      zh-Hant: |
        **任務**：讓 `shop` 也改用 ConfigMap 裡新的問候語。這需要新的容器。範本沒有改變，所以 Deployment 不會自己啟動新的。
      zh-Hans: |
        **任务**：让 `shop` 也改用 ConfigMap 里新的问候语。这需要新的容器。模板没有变化，所以 Deployment 不会自己启动新的。
    goal:
      title: {en: Make shop use the new greeting, zh-Hant: 讓 shop 改用新的問候語, zh-Hans: 让 shop 改用新的问候语}
      parts:
      - expr: >-
          !has(get('Deployment', 'default', 'shop').spec.template.spec.containers[0].env) ||
          !get('Deployment', 'default', 'shop').spec.template.spec.containers[0].env.exists(e, e.name == 'GREETING' &&
          has(e.value))
        met: {en: GREETING is not hard-coded, zh-Hant: GREETING 沒有寫死, zh-Hans: GREETING 没有写死}
        unmet:
          en: "`GREETING` is now hard-coded in the Deployment. It must come from the ConfigMap."
          zh-Hant: "`GREETING` 現在直接寫在 Deployment 裡。它必須來自 ConfigMap。"
          zh-Hans: "`GREETING` 现在直接写在 Deployment 里。它必须来自 ConfigMap。"
      - expr: >-
          pods('default', 'app=shop').exists(p, p.ready && !p.deleting &&
          logs('default', p.name).contains('good evening, open 9 to 22'))
        met: {en: the greeting is new, zh-Hant: 已有新的問候, zh-Hans: 已有新的问候}
        unmet:
          en: No `shop` Pod logs `good evening, open 9 to 22` yet.
          zh-Hant: "`shop` 還沒有 Pod 印出 `good evening, open 9 to 22`。"
          zh-Hans: "`shop` 还没有 Pod 打印 `good evening, open 9 to 22`。"
      - expr: pods('default', 'app=shop').all(p, logs('default', p.name).contains('good evening'))
        unmet:
          en: Not every `shop` Pod uses the new greeting yet.
          zh-Hant: "`shop` 還有 Pod 沒有用新的招呼。"
          zh-Hans: "`shop` 还有 Pod 没有用新的招呼。"
    hints:
    - en: How can you replace a Deployment's Pods without downtime?
      zh-Hant: 要怎麼換掉 Pod，又不讓商店中斷？
      zh-Hans: 怎样才能换掉 Pod，又不让商店中断？
    - en: One `kubectl rollout` subcommand starts a rollout by adding a timestamp to the Pod template.
      zh-Hant: "`kubectl rollout` 有個子指令會把目前時間寫進範本，藉此開始更版。"
      zh-Hans: "`kubectl rollout` 有个子命令会把当前时间写入模板，从而开始上线。"
    - en: "Type: `kubectl rollout restart deployment shop`"
      zh-Hant: 輸入：`kubectl rollout restart deployment shop`
      zh-Hans: 输入：`kubectl rollout restart deployment shop`
  - say:
      en: |
        Now return to the password. Choose an answer, then try these ways to read it:

            kubectl get secret bank -o yaml
            kubectl get secret bank -o jsonpath='{.data.password}' | base64 -d
            kubectl exec deploy/shop -- env
      zh-Hant: |
        現在回頭看看密碼。先選一個答案，再試試這些讀取它的方法：

            kubectl get secret bank -o yaml
            kubectl get secret bank -o jsonpath='{.data.password}' | base64 -d
            kubectl exec deploy/shop -- env
      zh-Hans: |
        现在回头看看密码。先选一个答案，再试试这些读取它的方法：

            kubectl get secret bank -o yaml
            kubectl get secret bank -o jsonpath='{.data.password}' | base64 -d
            kubectl exec deploy/shop -- env
    predict:
      ask:
        en: What prevents other cluster users from reading the password?
        zh-Hant: 是什麼讓叢集的其他使用者讀不到密碼？
        zh-Hans: 是什么让集群的其他用户读不到密码？
      options:
      - say: {en: Its value is encrypted, zh-Hant: 它的值經過加密, zh-Hans: 它的值经过了加密}
        reply:
          en: The value looks encrypted, but it is only base64-encoded. `base64 -d` decodes it without a key.
          zh-Hant: 這個值看起來像亂碼，但那只是 base64。`base64 -d` 不需要任何金鑰就能還原。
          zh-Hans: 这个值看起来像乱码，但那只是 base64。`base64 -d` 不需要任何密钥就能还原。
      - {en: Their permissions are limited, zh-Hant: 他們的權限受到限制, zh-Hans: 他们的权限受到限制}
      - say: {en: kubectl hides its value, zh-Hant: kubectl 會把它遮住, zh-Hans: kubectl 会把它隐藏}
        reply:
          en: "`describe` hides the values only so that you don't reveal them by accident. `get -o yaml` prints them."
          zh-Hant: "`describe` 的確不顯示值，但那只是避免意外露出。`get -o yaml` 就會把它們印出來。"
          zh-Hans: "`describe` 确实不显示值，但那只是避免意外泄露。`get -o yaml` 就会把它们打印出来。"
      answer: 1
      because:
        en: >-
          Anyone with permission to read Secrets, run commands in the container or create Pods in this namespace can get the
          password. By default, it is also stored unencrypted in etcd.
        zh-Hant: 凡是能讀取 Secret、在容器裡執行指令，或在這個命名空間建立 Pod 的人，都拿得到密碼。etcd 預設也不會加密它。
        zh-Hans: 凡是能读取 Secret、在容器里执行命令，或在这个命名空间创建 Pod 的人，都能拿到密码。etcd 默认也不加密它。
  - say:
      en: |
        Your change to the file reached the running Pod without a rollout, and so would a mistake. To prevent changes to the
        data in a ConfigMap or Secret, set `immutable: true` next to `data`.

        You can't unset this field. To change a setting later, create a ConfigMap with a new name, and reference it in the Pod
        template.

        **Your task:** make the `shop` ConfigMap immutable.
      zh-Hant: |
        修改過的檔案不必更版就進了執行中的 Pod，改錯了也一樣。在 `data` 旁邊寫上 `immutable: true`，ConfigMap 或 Secret 就會拒絕任何對資料的修改。

        這個設定無法取消。需要新的內容時，就用新名稱建立 ConfigMap，再把名稱寫進範本。

        **任務**：把 ConfigMap `shop` 設為不可變。
      zh-Hans: |
        修改过的文件不必上线就进了运行中的 Pod，改错了也一样。在 `data` 旁边写上 `immutable: true`，ConfigMap 或 Secret 就会拒绝任何对数据的修改。

        这个设置无法取消。需要新的内容时，就用新名称创建 ConfigMap，再把名称写进模板。

        **任务**：把 ConfigMap `shop` 设为不可变。
    goal:
      title:
        en: Make the ConfigMap shop immutable
        zh-Hant: 把 ConfigMap shop 設為不可變
        zh-Hans: 把 ConfigMap shop 设为不可变
      parts:
      - expr: get('ConfigMap', 'default', 'shop').immutable == true
        unmet:
          en: The ConfigMap `shop` can still be changed.
          zh-Hant: ConfigMap `shop` 仍然可以修改。
          zh-Hans: ConfigMap `shop` 仍然可以修改。
    hints:
    - en: Use `kubectl edit` or `kubectl patch`.
      zh-Hant: 請用 `kubectl edit` 或 `kubectl patch`。
      zh-Hans: 请用 `kubectl edit` 或 `kubectl patch`。
    - en: The field is at the top level, and `true` has no quotes.
      zh-Hant: 這個欄位在最外層，`true` 不加引號。
      zh-Hans: 这个字段在最外层，`true` 不加引号。
    - en: |
        Type:

            kubectl patch configmap shop -p '{"immutable":true}'
      zh-Hant: |
        輸入：

            kubectl patch configmap shop -p '{"immutable":true}'
      zh-Hans: |
        输入：

            kubectl patch configmap shop -p '{"immutable":true}'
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
    - kubectl patch configmap shop -p '{"immutable":true}'
  wrong:
  - name: make-it-optional
    run:
    - >-
      kubectl patch deployment shop --type=json -p
      '[{"op":"remove","path":"/spec/template/spec/containers/0/env/1"}]'
    - wait 20s
    detect: "!get('Deployment', 'default', 'shop').spec.template.spec.containers[0].env.exists(e, e.name == 'BANK_PASSWORD')"
    because:
      en: The container starts, but it has no password, so its first payment will fail. It is better to fail at startup. Undo the change.
      zh-Hant: 是啟動了，但沒有密碼，第一筆付款就會失敗。寧可在啟動時就出錯。請還原這個修改。
      zh-Hans: 是启动了，但没有密码，第一笔付款就会失败。宁可在启动时就出错。请还原这个修改。
  debrief:
    en: |
      - Environment variables from a ConfigMap or Secret are set when a container starts, so a change requires a restart.
      - Files in a ConfigMap or Secret volume are updated within about a minute, unless they are mounted with `subPath`.
      - A reference to a missing key prevents the container from starting, unless you set `optional: true`.

      | Setting | When the container sees a change |
      |---|---|
      | An environment variable (`env`, `envFrom`) | When it next starts |
      | A file in a volume | Automatically, within about a minute |
      | A single file, mounted with `subPath` | When it next starts |

      A missing key causes `CreateContainerConfigError` if an environment variable references it, and `FailedMount` if a
      volume lists it in `items`. With `optional: true`, neither is an error.

      Many teams give each version of a ConfigMap a new name. Every change then updates the Pod template and starts a rollout.
      A rollback restores the old settings too, as long as the old ConfigMap still exists.

      To set one environment variable from one key, use `valueFrom` with `configMapKeyRef` or `secretKeyRef`.

      Read more on kubernetes.io: [ConfigMaps](https://kubernetes.io/docs/concepts/configuration/configmap/)
    zh-Hant: |
      - 來自 ConfigMap 或 Secret 的環境變數在容器啟動時設定，所以修改後要重新啟動才會生效。
      - ConfigMap 或 Secret 磁碟區裡的檔案大約一分鐘內會自動更新，但用 `subPath` 掛載的不會。
      - 引用不存在的鍵會讓容器無法啟動，除非設定 `optional: true`。

      | 設定的傳入方式 | 容器裡何時改變 |
      |---|---|
      | 變數（`env`、`envFrom`） | 容器啟動時 |
      | 磁碟區裡的檔案 | 大約一分鐘內自動改變 |
      | 用 `subPath` 掛載的單一檔案 | 容器啟動時 |

      缺少鍵時，變數會造成 `CreateContainerConfigError`；磁碟區指名要用該鍵的檔案，則會造成 `FailedMount`。加上 `optional: true`，兩者都不算錯誤。

      很多團隊會替 ConfigMap 的每個版本取新的名字。這樣每次修改都會改到範本並開始更版，只要舊的 ConfigMap 還在，回滾時也會一併恢復舊的設定。

      要把一個鍵放進一個變數，請寫 `valueFrom`，下面再寫 `configMapKeyRef` 或 `secretKeyRef`。

      延伸閱讀（kubernetes.io）：[ConfigMaps](https://kubernetes.io/docs/concepts/configuration/configmap/)
    zh-Hans: |
      - 来自 ConfigMap 或 Secret 的环境变量在容器启动时设置，所以修改后要重启才会生效。
      - ConfigMap 或 Secret 卷里的文件大约一分钟内会自动更新，但用 `subPath` 挂载的不会。
      - 引用不存在的键会让容器无法启动，除非设置 `optional: true`。

      | 配置的传入方式 | 容器里何时变化 |
      |---|---|
      | 变量（`env`、`envFrom`） | 容器启动时 |
      | 卷里的文件 | 大约一分钟内自动变化 |
      | 用 `subPath` 挂载的单个文件 | 容器启动时 |

      缺少键时，变量会导致 `CreateContainerConfigError`；卷里指定使用该键的文件，则会导致 `FailedMount`。加上 `optional: true`，两者都不算错误。

      很多团队给 ConfigMap 的每个版本起一个新名字。这样每次修改都会改动模板并开始上线，只要旧的 ConfigMap 还在，回滚时也会一并恢复旧的配置。

      要把一个键放进一个变量，请写 `valueFrom`，下面再写 `configMapKeyRef` 或 `secretKeyRef`。

      延伸阅读（kubernetes.io）：[ConfigMaps](https://kubernetes.io/zh-cn/docs/concepts/configuration/configmap/)
