apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: typos
  labels: {track: first-steps, level: "1", order: "16"}
spec:
  title: {en: "Typos", zh-Hant: "打錯字", zh-Hans: "打错字"}
  summary:
    en: A misspelt image name and a number without quotes. Where does each error show up?
    zh-Hant: image 錯一個字母，數字少了引號。誰會報錯？在哪裡報錯？
    zh-Hans: 镜像错一个字母，数字少了引号。谁会报错？在哪里报错？
  minutes: 8
  maps: [CKAD/application-observability-maintenance]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  timeline:
  - at: 0s
    run: ["kubectl create deployment web --image=ngnix:1.27 --replicas=2"]
  files:
    api.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
      spec:
        replica: 1
        selector:
          matchLabels:
            app: api
        template:
          metadata:
            labels:
              app: api
          spec:
            containers:
            - name: api
              image: podlab/web:1
              env:
              - name: PORT
                value: 8080
  steps:
  - say:
      en: |
        `web` was accepted without an error, but it isn't running.

            kubectl get pods
            kubectl events --types=Warning

        The API server doesn't know which images exist. The kubelet finds out when it tries to pull one, and reports it in the
        Pod's events: first `ErrImagePull`, then `ImagePullBackOff` while it waits to retry.

        **Your task:** get both `web` Pods running nginx 1.27.
      zh-Hant: |
        `web` 一聲不響地被接受了，卻跑不起來。

            kubectl get pods
            kubectl events --types=Warning

        API server 不知道有哪些 image。發現的是 kubelet，在它去拉的時候，並且寫在 Pod 的事件裡：第一次是 `ErrImagePull`，
        等下一次再試的期間是 `ImagePullBackOff`。

        **任務**：`web` 的兩個 Pod 都跑 nginx 1.27。
      zh-Hans: |
        `web` 一声不响地被接受了，却跑不起来。

            kubectl get pods
            kubectl events --types=Warning

        API server 不知道有哪些镜像。发现的是 kubelet，在它去拉的时候，并且写在 Pod 的事件里：第一次是 `ErrImagePull`，
        等下一次再试的期间是 `ImagePullBackOff`。

        **任务**：`web` 的两个 Pod 都跑 nginx 1.27。
    goal:
      title:
        en: two Pods of web run nginx:1.27
        zh-Hant: web 的兩個 Pod 都跑 nginx:1.27
        zh-Hans: web 的两个 Pod 都跑 nginx:1.27
      parts:
      - expr: get('Deployment', 'default', 'web').spec.template.spec.containers[0].image.contains('nginx:1.27')
        met: {en: "web asks for nginx:1.27", zh-Hant: "web 要求 nginx:1.27", zh-Hans: "web 要求 nginx:1.27"}
        unmet:
          en: The Deployment `web` doesn't ask for nginx 1.27.
          zh-Hant: Deployment `web` 要的不是 nginx 1.27。
          zh-Hans: Deployment `web` 要的不是 nginx 1.27。
      - expr: >-
          pods('default', 'app=web').filter(p, p.ready && has(p.metadata.ownerReferences) &&
          p.spec.containers[0].image.contains('nginx:1.27')).size() >= 2
        unmet:
          en: "`web` doesn't have two ready Pods with that image yet."
          zh-Hant: "`web` 還沒有兩個用這個映像檔的就緒 Pod。"
          zh-Hans: "`web` 还没有两个用这个镜像的就绪 Pod。"
    hints:
    - en: Read the image name letter by letter.
      zh-Hant: 一個字母一個字母讀 image 的名字。
      zh-Hans: 一个字母一个字母读镜像的名字。
    - en: Use `kubectl set image` or `KUBE_EDITOR=nano kubectl edit`. The container was named after the image, typo and all. `*` means every container.
      zh-Hant: "`kubectl set image` 可以改，`KUBE_EDITOR=nano kubectl edit` 也行。容器的名字是從 image 來的，連錯字一起；`*` 代表所有容器。"
      zh-Hans: "`kubectl set image` 可以改，`KUBE_EDITOR=nano kubectl edit` 也行。容器的名字是从镜像来的，连错字一起；`*` 代表所有容器。"
    - en: "Type: `kubectl set image deployment/web '*=nginx:1.27'`"
      zh-Hant: 輸入：`kubectl set image deployment/web '*=nginx:1.27'`
      zh-Hans: 输入：`kubectl set image deployment/web '*=nginx:1.27'`
  - say:
      en: |
        The second kind of typo never gets that far. Try the file `api.yaml`:

            kubectl apply -f api.yaml

        It is rejected, and the error names the field. Before you fix it, read:

            kubectl explain deployment.spec.replicas
            kubectl explain pod.spec.containers.env.value

        **Messages**, on the right, shows how far a command got. `esc tab` goes back to the picture.
      zh-Hant: |
        第二種錯字根本走不到那一步。這裡有個檔案 `api.yaml`：

            kubectl apply -f api.yaml

        它被拒絕了，還附上錯在哪裡。改之前先看看：

            kubectl explain deployment.spec.replicas
            kubectl explain pod.spec.containers.env.value

        右邊的**訊息**畫面顯示指令走到了哪裡。按 `esc tab` 回到叢集的圖。
      zh-Hans: |
        第二种错字根本走不到那一步。这里有个文件 `api.yaml`：

            kubectl apply -f api.yaml

        它被拒绝了，还附上错在哪里。改之前先看看：

            kubectl explain deployment.spec.replicas
            kubectl explain pod.spec.containers.env.value

        右边的**消息**视图显示命令走到了哪里。按 `esc tab` 回到集群的图。
    picture: {view: messages}
    predict:
      ask:
        en: "The file says `value: 8080` and `replica: 1`. Which does the API server reject?"
        zh-Hant: "檔案裡寫了 `value: 8080` 和 `replica: 1`。API server 會拒絕哪個？"
        zh-Hans: "文件里写了 `value: 8080` 和 `replica: 1`。API server 会拒绝哪个？"
      options:
      - en: "Only the number: a variable's value is a string"
        zh-Hant: 只拒絕數字：環境變數的值是字串
        zh-Hans: 只拒绝数字：环境变量的值是字符串
      - en: "Only `replica`: there is no such field"
        zh-Hant: 只拒絕 `replica`：沒有這個欄位
        zh-Hans: 只拒绝 `replica`：没有这个字段
      - {en: "Both", zh-Hant: "兩個都拒絕", zh-Hans: "两个都拒绝"}
      answer: 2
      because:
        en: >-
          Both, one at a time. YAML reads 8080 as a number, but the field takes a string, so it needs quotes. Once that is fixed,
          strict validation (kubectl's default) rejects the unknown field `replica`. Without strict validation, the field would be
          silently dropped.
        zh-Hant: 兩個都拒絕，一個一個來。YAML 把 8080 讀成數字，而欄位要字串，所以得加引號；這一點沒改好之前，其他的都不會看。改好之後，kubectl 要求的嚴格檢查會拒絕 `replica`，因為沒有這個欄位；少了這道檢查，它就會無聲無息地消失。
        zh-Hans: 两个都拒绝，一个一个来。YAML 把 8080 读成数字，而字段要字符串，所以得加引号；这一点没改好之前，其他的都不会看。改好之后，kubectl 要求的严格检查会拒绝 `replica`，因为没有这个字段；少了这道检查，它就会无声无息地消失。
  - say:
      en: |
        **Your task:** run `api` with one Pod and the variable `PORT` set to 8080. Fix the file and apply it,

            nano api.yaml
            kubectl apply -f api.yaml

        or create the Deployment with commands:

            kubectl create deployment api --image=podlab/web:1
            kubectl set env deployment/api PORT=8080
      zh-Hant: |
        **任務**：`api` 跑起來，一個 Pod，環境變數 `PORT` 是 8080。可以改好檔案再套用，

            nano api.yaml
            kubectl apply -f api.yaml

        或用別的方式建立：

            kubectl create deployment api --image=podlab/web:1
            kubectl set env deployment/api PORT=8080
      zh-Hans: |
        **任务**：`api` 跑起来，一个 Pod，环境变量 `PORT` 是 8080。可以改好文件再应用，

            nano api.yaml
            kubectl apply -f api.yaml

        或用别的方式创建：

            kubectl create deployment api --image=podlab/web:1
            kubectl set env deployment/api PORT=8080
    picture: {view: messages}
    goal:
      title: {en: "api is running with PORT set", zh-Hant: "api 在跑，也知道 PORT", zh-Hans: "api 在跑，也知道 PORT"}
      parts:
      - expr: exists('Deployment', 'default', 'api')
        met: {en: api exists, zh-Hant: api 已存在, zh-Hans: api 已存在}
        unmet:
          en: There is no Deployment `api` yet.
          zh-Hant: 還沒有叫 `api` 的 Deployment。
          zh-Hans: 还没有叫 `api` 的 Deployment。
      - expr: >-
          get('Deployment', 'default', 'api').spec.template.spec.containers[0].env.exists(e, e.name == 'PORT' &&
          (has(e.valueFrom) || e.value == '8080'))
        met: {en: it sets PORT, zh-Hant: 它設定了 PORT, zh-Hans: 它设置了 PORT}
        unmet:
          en: "`api` doesn't set the variable `PORT` to 8080."
          zh-Hant: "`api` 沒有把變數 `PORT` 設成 8080。"
          zh-Hans: "`api` 没有把变量 `PORT` 设成 8080。"
      - expr: >-
          pods('default').exists(p, p.name.startsWith('api-') && p.ready && has(p.metadata.ownerReferences) &&
          p.spec.containers[0].env.exists(e, e.name == 'PORT' && (has(e.valueFrom) || e.value == '8080')))
        unmet:
          en: No Pod of `api` is running with the variable yet.
          zh-Hant: "`api` 還沒有帶著這個變數在跑的 Pod。"
          zh-Hans: "`api` 还没有带着这个变量在跑的 Pod。"
    hints:
    - en: "Fix two things: `replicas`, and quotes around 8080."
      zh-Hant: 兩個地方：`replicas`，還有 8080 的引號。
      zh-Hans: 两个地方：`replicas`，还有 8080 的引号。
    - en: With `--dry-run=server`, the API server checks everything but stores nothing.
      zh-Hant: "`--dry-run=server` 讓 API server 檢查一切但不儲存。"
      zh-Hans: "`--dry-run=server` 让 API server 检查一切但不存储。"
    - en: "Type: `kubectl create deployment api --image=podlab/web:1`, then `kubectl set env deployment/api PORT=8080`"
      zh-Hant: 輸入：`kubectl create deployment api --image=podlab/web:1`，再 `kubectl set env deployment/api PORT=8080`
      zh-Hans: 输入：`kubectl create deployment api --image=podlab/web:1`，再 `kubectl set env deployment/api PORT=8080`
  solutions:
  - name: by-commands
    run:
    - kubectl set image deployment/web *=nginx:1.27
    - wait 10s
    - kubectl create deployment api --image=podlab/web:1
    - kubectl set env deployment/api PORT=8080
    - wait 10s
  wrong:
  - name: try-again
    run:
    - kubectl rollout restart deployment web
    - wait 20s
    detect: >-
      get('Deployment', 'default', 'web').spec.template.metadata.annotations.exists(k, k == 'kubectl.kubernetes.io/restartedAt') &&
      get('Deployment', 'default', 'web').spec.template.spec.containers[0].image == 'ngnix:1.27'
    because:
      en: A restart creates new Pods from the same template, so they have the same misspelt image name.
      zh-Hant: 重啟只是用同一份範本建立新的 Pod。image 名字還是拼錯的。
      zh-Hans: 重启只是用同一份模板创建新的 Pod。镜像名字还是拼错的。
  debrief:
    en: |
      **Each layer checks what it can.** kubectl and the API server know the fields and their types. They complain at once and
      give you a path: `spec.template.spec.containers[0].env[0].value`. Only the registry knows whether an image exists, so that
      mistake shows up later, as an event.

      Read the path in an error first. Check manifests with `--dry-run=server`. For problems at run time, use
      `kubectl describe pod`.

      Look again: in **Messages**, press `esc` and the left arrow to go back through your commands. The last one that was
      refused ends at the API server, with the code 400. Those that were accepted go on to a kubelet.
    zh-Hant: |
      **每一層只檢查自己能知道的**。kubectl 和 API server 知道欄位和型別，會立刻報錯，
      而且附上路徑：`spec.template.spec.containers[0].env[0].value`。image 存不存在只有 registry 知道，
      所以那個錯誤要過一會兒才出現，寫在節點上的事件裡。

      所以：先讀錯誤的路徑再讀文字，讓 `--dry-run=server` 先看一遍，執行期的事就看 `kubectl describe pod`。

      再看一次：在**訊息**畫面按 `esc` 和左方向鍵，回顧你的指令。最後一個被拒絕的停在 API server，代碼是 400；被接受的則一路走到 kubelet。
    zh-Hans: |
      **每一层只检查自己能知道的**。kubectl 和 API server 知道字段和类型，会立刻报错，
      而且附上路径：`spec.template.spec.containers[0].env[0].value`。镜像存不存在只有镜像仓库知道，所以那个错误要过一会儿才出现，
      写在节点上的事件里。

      所以：先读错误的路径再读文字，让 `--dry-run=server` 先看一遍，运行时的事就看 `kubectl describe pod`。

      再看一次：在**消息**视图按 `esc` 和左方向键，回顾你的命令。最后一个被拒绝的停在 API server，状态码是 400；被接受的则一路走到 kubelet。
