apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: one-roof
  labels: {track: first-steps, level: "1", order: "12"}
spec:
  title: {en: "Two containers, one Pod", zh-Hant: "兩個容器，一個 Pod", zh-Hans: "两个容器，一个 Pod"}
  summary:
    en: The containers of a Pod share an IP address and volumes. What if both want port 80?
    zh-Hant: 同一個 Pod 的容器共用 IP 位址和 volume。如果兩個都要 80 埠呢？
    zh-Hans: 同一个 Pod 的容器共用 IP 地址和卷。如果两个都要 80 端口呢？
  minutes: 10
  maps: [KCNA/fundamentals, CKAD/application-design-build]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: v1
    kind: Pod
    metadata: {name: board, labels: {app: board}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: web
        image: nginx:1.27
      - name: writer
        image: busybox:1.36
        command: [sh, -c, "while true; do echo \"written at $(date +%T)\" > /out/news.txt; sleep 5; done"]
        volumeMounts: [{name: news, mountPath: /out}]
      volumes:
      - {name: news, emptyDir: {}}
  - apiVersion: v1
    kind: Pod
    metadata: {name: market, labels: {app: market}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: front
        image: nginx:1.27
        ports: [{containerPort: 80}]
      - name: till
        image: podlab/web:1
        env: [{name: PORT, value: "80"}]
        ports: [{containerPort: 80}]
  files:
    board.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: board
        labels:
          app: board
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: nginx:1.27
        - name: writer
          image: busybox:1.36
          command:
          - sh
          - -c
          - while true; do echo "written at $(date +%T)" > /out/news.txt; sleep 5; done
          volumeMounts:
          - name: news
            mountPath: /out
        volumes:
        - name: news
          emptyDir: {}
    market.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: market
        labels:
          app: market
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: front
          image: nginx:1.27
          ports:
          - containerPort: 80
        - name: till
          image: podlab/web:1
          env:
          - name: PORT
            value: "80"
          ports:
          - containerPort: 80
  settle: 45s
  steps:
  - say:
      en: |
        The Pod `board` has two containers. `web` is a web server on port 80. `writer` only runs a shell.

            kubectl get pods
            kubectl get pod board -o wide

        It shows **2/2** but only *one* IP. Inside `writer`, request a page from `localhost` and save it as `/tmp/page`:

            kubectl exec board -c writer -- wget -O /tmp/page localhost
            kubectl exec board -c writer -- cat /tmp/page
      zh-Hant: |
        Pod `board` 有兩個容器：`web` 是 80 埠上的網頁伺服器，`writer` 只有 shell，沒有任何伺服器。

            kubectl get pods
            kubectl get pod board -o wide

        上面寫 **2/2**，IP 卻只有*一個*。從 `writer` 裡面向 `localhost` 要一頁，存成 `/tmp/page`：

            kubectl exec board -c writer -- wget -O /tmp/page localhost
            kubectl exec board -c writer -- cat /tmp/page
      zh-Hans: |
        Pod `board` 有两个容器：`web` 是 80 端口上的网页服务器，`writer` 只有 shell，没有任何服务器。

            kubectl get pods
            kubectl get pod board -o wide

        上面写 **2/2**，IP 却只有*一个*。从 `writer` 里面向 `localhost` 要一页，存成 `/tmp/page`：

            kubectl exec board -c writer -- wget -O /tmp/page localhost
            kubectl exec board -c writer -- cat /tmp/page
    predict:
      ask:
        en: Nothing in `writer` listens on port 80. What will answer?
        zh-Hant: 容器 `writer` 裡沒有程式在監聽 80 埠。是誰在回答？
        zh-Hans: 容器 `writer` 里没有程序在监听 80 端口。是谁在回答？
      options:
      - {en: "Nothing: connection refused", zh-Hant: "沒有人：connection refused", zh-Hans: "没有人：connection refused"}
      - {en: "A web server on the node", zh-Hant: "節點上的網頁伺服器", zh-Hans: "节点上的网页服务器"}
      - {en: "nginx in the other container", zh-Hant: "隔壁容器的 nginx", zh-Hans: "隔壁容器的 nginx"}
      answer: 2
      because:
        en: "The containers of a Pod share one network: one IP address, one set of ports, one `localhost`. Their files stay separate."
        zh-Hant: 同一個 Pod 的容器共用一個網路：一個位址、一組埠、一個 `localhost`。檔案則是分開的。
        zh-Hans: 同一个 Pod 的容器共用一个网络：一个地址、一组端口、一个 `localhost`。文件则是分开的。
    goal:
      title:
        en: writer reaches web on localhost
        zh-Hant: writer 經由 localhost 問過 web
        zh-Hans: writer 经由 localhost 问过 web
      parts:
      - expr: logs('default', 'board', 'web').contains('127.0.0.1 - - "GET /')
        met: {en: web got a request, zh-Hant: web 收到了請求, zh-Hans: web 收到了请求}
        unmet:
          en: "`web` hasn't had a request on `localhost` yet."
          zh-Hant: "`web` 還沒有從 `localhost` 收到請求。"
          zh-Hans: "`web` 还没有从 `localhost` 收到请求。"
      - expr: file('default', 'board', 'writer', '/tmp/page').contains('<html')
        unmet:
          en: The container `writer` doesn't have the page in `/tmp/page`.
          zh-Hant: 容器 `writer` 的 `/tmp/page` 裡沒有這一頁。
          zh-Hans: 容器 `writer` 的 `/tmp/page` 里没有这一页。
    hints:
    - en: "`kubectl exec POD -c CONTAINER -- COMMAND` runs a command inside one container."
      zh-Hant: "`kubectl exec POD -c 容器 -- 指令` 在某個容器裡執行指令。"
      zh-Hans: "`kubectl exec POD -c 容器 -- 命令` 在某个容器里执行命令。"
    - en: busybox has `wget`; `-O` names the file to save the page in.
      zh-Hant: busybox 有 `wget`；`-O` 指定網頁要存到哪個檔案。
      zh-Hans: busybox 有 `wget`；`-O` 指定网页要存到哪个文件。
    - en: "Type: `kubectl exec board -c writer -- wget -O /tmp/page localhost`"
      zh-Hant: 輸入：`kubectl exec board -c writer -- wget -O /tmp/page localhost`
      zh-Hans: 输入：`kubectl exec board -c writer -- wget -O /tmp/page localhost`
  - say:
      en: |
        `writer` updates a news file every five seconds. `web` should serve it, but doesn't:

            kubectl exec board -c writer -- cat /out/news.txt
            kubectl exec board -c writer -- wget -qO- localhost/news.txt

        Containers share files only if they **mount the same volume**. So far, only `writer` mounts the volume `news`. nginx
        serves the files in `/usr/share/nginx/html`.

        **Your task:** make `web` serve the news. Mount the volume in `web` too, then recreate the Pod (you can't change the
        mounts of a running Pod). In the editor nano, **ctrl-s** saves and **ctrl-x** leaves:

            nano board.yaml
            kubectl delete pod board
            kubectl apply -f board.yaml
      zh-Hant: |
        `writer` 每五秒把消息寫進一個檔案，`web` 應該把它顯示出來，卻沒有：

            kubectl exec board -c writer -- cat /out/news.txt
            kubectl exec board -c writer -- wget -qO- localhost/news.txt

        容器要看得到彼此的檔案，只能靠**掛同一個 volume**。volume `news` 已經有了，
        但只有一個容器掛它。nginx 提供的是 `/usr/share/nginx/html` 裡的東西。

        **任務**：讓 `web` 提供這則消息。幫 `web` 也加一個掛載，就像 `writer` 那樣，然後重建這個 Pod（執行中的 Pod 不能改掛載）。在編輯器 nano 裡，**ctrl-s** 存檔，**ctrl-x** 離開：

            nano board.yaml
            kubectl delete pod board
            kubectl apply -f board.yaml
      zh-Hans: |
        `writer` 每五秒把消息写进一个文件，`web` 应该把它显示出来，却没有：

            kubectl exec board -c writer -- cat /out/news.txt
            kubectl exec board -c writer -- wget -qO- localhost/news.txt

        容器要看得到彼此的文件，只能靠**挂同一个卷**。卷 `news` 已经有了，
        但只有一个容器挂它。nginx 提供的是 `/usr/share/nginx/html` 里的东西。

        **任务**：让 `web` 提供这条消息。帮 `web` 也加一个挂载，就像 `writer` 那样，然后重建这个 Pod（运行中的 Pod 不能改挂载）。在编辑器 nano 里，**ctrl-s** 保存，**ctrl-x** 退出：

            nano board.yaml
            kubectl delete pod board
            kubectl apply -f board.yaml
    goal:
      title: {en: "web serves what writer writes", zh-Hant: "web 提供 writer 寫的東西", zh-Hans: "web 提供 writer 写的东西"}
      parts:
      - expr: >-
          !get('Pod', 'default', 'board').deleting
        met: {en: board exists, zh-Hant: board 已存在, zh-Hans: board 已存在}
        unmet:
          en: The Pod `board` hasn't been created again yet.
          zh-Hant: Pod `board` 還沒有重新建立。
          zh-Hans: Pod `board` 还没有重新创建。
      - expr: >-
          get('Pod', 'default', 'board').spec.containers.exists(web, web.name == 'web' &&
          get('Pod', 'default', 'board').spec.containers.exists(writer, writer.name == 'writer' &&
          web.volumeMounts.exists(m, m.mountPath.startsWith('/usr/share/nginx') &&
          writer.volumeMounts.exists(n, n.name == m.name))))
        met: {en: the volume is shared, zh-Hant: volume 已共用, zh-Hans: 卷已共享}
        unmet:
          en: In the Pod `board`, `web` doesn't mount the volume of `writer` where nginx looks for files.
          zh-Hant: 在 Pod `board` 裡，`web` 沒有把 `writer` 的 volume 掛載到 nginx 找檔案的地方。
          zh-Hans: 在 Pod `board` 里，`web` 没有把 `writer` 的 volume 挂载到 nginx 找文件的地方。
      - expr: get('Pod', 'default', 'board').ready
        met: {en: both containers run, zh-Hant: 兩個容器都在運行, zh-Hans: 两个容器都在运行}
        unmet:
          en: The containers of `board` aren't both running yet.
          zh-Hant: "`board` 的兩個容器還沒有都跑起來。"
          zh-Hans: "`board` 的两个容器还没有都跑起来。"
      - expr: file('default', 'board', 'web', '/usr/share/nginx/html/news.txt').contains('written at')
        unmet:
          en: "`web` doesn't have the news in `/usr/share/nginx/html/news.txt`."
          zh-Hant: "`web` 的 `/usr/share/nginx/html/news.txt` 裡沒有消息。"
          zh-Hans: "`web` 的 `/usr/share/nginx/html/news.txt` 里没有消息。"
    hints:
    - en: A Pod declares a volume once. Each container that needs it mounts it, at any path it likes.
      zh-Hant: volume 在 Pod 裡宣告一次，要用的容器各自掛，各掛各的路徑。
      zh-Hans: 卷在 Pod 里声明一次，要用的容器各自挂，各挂各的路径。
    - en: "Under `web`, on the same level as `image:`, add `volumeMounts:` with `name: news` and `mountPath: /usr/share/nginx/html`."
      zh-Hant: "在 `web` 底下，跟 `image:` 對齊，加上 `volumeMounts:`，裡面是 `name: news` 和 `mountPath: /usr/share/nginx/html`。"
      zh-Hans: "在 `web` 底下，跟 `image:` 对齐，加上 `volumeMounts:`，里面是 `name: news` 和 `mountPath: /usr/share/nginx/html`。"
    - en: |
        `nano board.yaml`, and add this below `image: nginx:1.27`, lined up with it:
        `volumeMounts: [{name: news, mountPath: /usr/share/nginx/html}]`. Save it (in nano, **ctrl-s** saves and **ctrl-x** leaves).
        Then `kubectl delete pod board` and `kubectl apply -f board.yaml`.
      zh-Hant: |
        `nano board.yaml`，在 `image: nginx:1.27` 下面對齊寫上
        `volumeMounts: [{name: news, mountPath: /usr/share/nginx/html}]`，存檔（nano 用 **ctrl-s** 存檔、**ctrl-x** 離開）。
        然後 `kubectl delete pod board`，再 `kubectl apply -f board.yaml`。
      zh-Hans: |
        `nano board.yaml`，在 `image: nginx:1.27` 下面对齐写上
        `volumeMounts: [{name: news, mountPath: /usr/share/nginx/html}]`，保存（nano 用 **ctrl-s** 保存、**ctrl-x** 退出）。
        然后 `kubectl delete pod board`，再 `kubectl apply -f board.yaml`。
  - say:
      en: |
        The second Pod, `market`, has a problem:

            kubectl get pods
            kubectl logs market -c till --previous

        Both of its programs work on their own, but both want port 80.
      zh-Hant: |
        第二個 Pod `market` 不太對勁：

            kubectl get pods
            kubectl logs market -c till --previous

        它的兩個程式各自都沒問題，只是都要 80 埠。
      zh-Hans: |
        第二个 Pod `market` 不太对劲：

            kubectl get pods
            kubectl logs market -c till --previous

        它的两个程序各自都没问题，只是都要 80 端口。
    picture: {veil: [pod/market]}
    predict:
      ask:
        en: Which of the two gets the port?
        zh-Hant: 兩個裡面誰拿到這個埠？
        zh-Hans: 两个里面谁拿到这个端口？
      options:
      - {en: "Each container has its own port 80", zh-Hant: "每個容器都有自己的 80 埠", zh-Hans: "每个容器都有自己的 80 端口"}
      - en: The first to listen; the other keeps failing
        zh-Hant: 先開始監聽的那個；另一個一直失敗
        zh-Hans: 先开始监听的那个；另一个一直失败
      - en: Kubernetes splits the requests between them
        zh-Hant: Kubernetes 會一人分一半請求
        zh-Hans: Kubernetes 会一人分一半请求
      answer: 1
      because:
        en: >-
          One network has one port 80. The second program gets `address already in use` and exits. The kubelet restarts it,
          waiting longer each time. `containerPort` makes no difference: it only documents the port.
        zh-Hant: 一個網路只有一個 80 埠。核心對第二個說 `address already in use`，它就結束，kubelet 再啟動它，間隔越來越長。manifest 裡的 `containerPort` 管不了這件事，那只是寫給人看的註記。
        zh-Hans: 一个网络只有一个 80 端口。内核对第二个说 `address already in use`，它就结束，kubelet 再启动它，间隔越来越长。清单里的 `containerPort` 管不了这件事，那只是写给人看的注释。
  - say:
      en: |
        **Your task:** get both programs serving, with no restarts. The usual answer is two separate Pods, with the same two
        images. If they do belong together, move one to another port: `till` reads its port from the variable `PORT`.

            nano market.yaml
            kubectl delete pod market
            kubectl apply -f market.yaml
      zh-Hant: |
        **任務**：兩個程式都在服務，也都不再重啟。通常的答案是兩個 Pod，映像檔不變。真的必須放在一起，
        就讓其中一個監聽別的埠：`till` 會照變數 `PORT` 說的去監聽。

            nano market.yaml
            kubectl delete pod market
            kubectl apply -f market.yaml
      zh-Hans: |
        **任务**：两个程序都在服务，也都不再重启。通常的答案是两个 Pod，镜像不变。真的必须放在一起，
        就让其中一个监听别的端口：`till` 会照变量 `PORT` 说的去监听。

            nano market.yaml
            kubectl delete pod market
            kubectl apply -f market.yaml
    goal:
      title:
        en: front and till both serve, no restarts
        zh-Hant: front 和 till 都在服務，沒有重啟
        zh-Hans: front 和 till 都在服务，没有重启
      parts:
      - expr: >-
          pods('default').all(p, p.name == 'board' || p.restarts == 0 ||
          !p.spec.containers.exists(c, c.image.contains('nginx') || c.image.contains('podlab/web')))
        met: {en: neither has restarts, zh-Hant: 兩者都沒有重啟, zh-Hans: 两者都没有重启}
        unmet:
          en: A Pod still has restarts. `kubectl get pods` shows which.
          zh-Hant: 還有 Pod 重啟過。`kubectl get pods` 會顯示是哪一個。
          zh-Hans: 还有 Pod 重启过。`kubectl get pods` 会显示是哪一个。
      - expr: >-
          pods('default').exists(p, p.name != 'board' && p.ready && !p.deleting &&
          p.spec.containers.exists(c, c.image.contains('nginx') && !has(c.command) && !has(c.args)))
        met: {en: front is ready, zh-Hant: front 已就緒, zh-Hans: front 已就绪}
        unmet:
          en: "`front` isn't serving: no ready Pod besides `board` runs nginx."
          zh-Hant: "`front` 沒有在服務：除了 `board`，沒有就緒的 Pod 在跑 nginx。"
          zh-Hans: "`front` 没有在服务：除了 `board`，没有就绪的 Pod 在跑 nginx。"
      - expr: >-
          pods('default').exists(p, p.ready && !p.deleting && p.spec.containers.exists(c, c.image.contains('podlab/web') &&
          !has(c.command) && !has(c.args)))
        met: {en: till is ready, zh-Hant: till 已就緒, zh-Hans: till 已就绪}
        unmet:
          en: "`till` isn't serving: no ready Pod runs the program of `podlab/web:1`."
          zh-Hant: "`till` 沒有在服務：沒有就緒的 Pod 在跑 `podlab/web:1` 的程式。"
          zh-Hans: "`till` 没有在服务：没有就绪的 Pod 在跑 `podlab/web:1` 的程序。"
      hold: 15s
    hints:
    - en: Do `till` and `front` have to run on the same node, and start and stop together? If not, they can be two Pods.
      zh-Hant: "`till` 和 `front` 一定要在同一台機器上、一起啟動和停止嗎？不必的話，就不用是同一個 Pod。"
      zh-Hans: "`till` 和 `front` 一定要在同一台机器上、一起启动和停止吗？不必的话，就不用是同一个 Pod。"
    - en: The program listens on the port in `PORT`. It never sees `containerPort`.
      zh-Hant: 算數的是程式監聽哪裡，也就是 `PORT` 的值，不是 `containerPort`。
      zh-Hans: 算数的是程序监听哪里，也就是 `PORT` 的值，不是 `containerPort`。
    - en: >-
        `nano market.yaml`, change `value: "80"` to `value: "8080"` (and `containerPort` to match), **ctrl-s**, **ctrl-x**, then
        `kubectl delete pod market` and `kubectl apply -f market.yaml`.
      zh-Hant: >-
        `nano market.yaml`，把 `value: "80"` 改成 `value: "8080"`（下面的 `containerPort` 也順便改），按 **ctrl-s**、**ctrl-x**，再 `kubectl delete pod market`、`kubectl apply -f market.yaml`。
      zh-Hans: >-
        `nano market.yaml`，把 `value: "80"` 改成 `value: "8080"`（下面的 `containerPort` 也顺便改），按 **ctrl-s**、**ctrl-x**，再 `kubectl delete pod market`、`kubectl apply -f market.yaml`。
  solutions:
  - name: another-port
    run:
    - kubectl exec board -c writer -- wget -O /tmp/page localhost
    - &mount |-
      write board.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: board, labels: {app: board}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: nginx:1.27
          volumeMounts: [{name: news, mountPath: /usr/share/nginx/html}]
        - name: writer
          image: busybox:1.36
          command: [sh, -c, "while true; do echo \"written at $(date +%T)\" > /out/news.txt; sleep 5; done"]
          volumeMounts: [{name: news, mountPath: /out}]
        volumes:
        - {name: news, emptyDir: {}}
    - kubectl delete pod board
    - kubectl apply -f board.yaml
    - wait-goal 60s
    - |-
      write market.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: market, labels: {app: market}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - {name: front, image: "nginx:1.27", ports: [{containerPort: 80}]}
        - {name: till, image: "podlab/web:1", env: [{name: PORT, value: "8080"}], ports: [{containerPort: 8080}]}
    - kubectl delete pod market
    - kubectl apply -f market.yaml
  - name: two-pods
    run:
    - kubectl exec board -c writer -- wget -O /tmp/page localhost
    - *mount
    - kubectl delete pod board
    - kubectl apply -f board.yaml
    - wait-goal 60s
    - kubectl delete pod market
    - kubectl run window --image=nginx
    - kubectl run till --image=podlab/web:1 --env=PORT=80 --port=80
  wrong:
  - name: only-the-note
    run:
    - |-
      write market.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: market, labels: {app: market}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - {name: front, image: "nginx:1.27", ports: [{containerPort: 80}]}
        - {name: till, image: "podlab/web:1", env: [{name: PORT, value: "80"}], ports: [{containerPort: 8080}]}
    - kubectl delete pod market
    - kubectl apply -f market.yaml
    - wait 30s
    detect: >-
      pods('default').exists(p, p.restarts > 0 && p.spec.containers.exists(c, c.name == 'till' &&
        c.env.exists(e, e.name == 'PORT' && e.value == '80') && has(c.ports) && c.ports.exists(q, q.containerPort != 80)))
    because:
      en: "`containerPort` only documents the port. The program reads `PORT`, which is still 80, and that port is taken."
      zh-Hant: "`containerPort` 只是註記。程式看的是 `PORT`，裡面還是 80，而這個埠已被佔用。"
      zh-Hans: "`containerPort` 只是注释。程序看的是 `PORT`，里面还是 80，而这个端口已被占用。"
  - name: same-again
    run:
    - kubectl delete pod market
    - kubectl apply -f market.yaml
    - wait 30s
    detect: >-
      pods('default', 'app=market').exists(p, p.created >= now() - since_arrival() && p.restarts > 1 &&
        p.spec.containers.exists(c, c.name == 'till' && c.ports.exists(q, q.containerPort == 80)))
    because:
      en: The new Pod also has just one port 80, and both programs still want it. Change the manifest before you recreate the Pod.
      zh-Hant: 新的 Pod 有新的網路，裡面還是只有一個 80 埠。照樣兩個程式搶，請先改 manifest 再重建。
      zh-Hans: 新的 Pod 有新的网络，里面还是只有一个 80 端口。照样两个程序抢，请先改清单再重建。
  debrief:
    en: |
      **The containers of a Pod share** an IP address, ports, `localhost` and the volumes they mount. They run on one node and are
      deleted together. Each has its own image, files, processes, resource limits and restart count.

      So a second container should be a **sidecar**, such as a log shipper or a proxy, not a second application. Applications in
      one Pod can't be scaled, released or scheduled separately. Might you ever want three of one and only one of the other? Then
      use two Pods.

      In practice, a sidecar is an init container with `restartPolicy: Always`. It starts before the application and stops after
      it.

      Look again: find the single IP of `board` in the picture. Press `esc {` to go back to before your change: both
      containers were ready even without the page.
    zh-Hant: |
      **同一個 Pod 的容器共用**：IP、埠和 `localhost`；各自掛上的 volume；所在的節點，刪除時也一起刪除。各自的：image 和檔案、
      行程、CPU 和記憶體上限、重啟次數。

      所以第二個容器該是 **sidecar**（送日誌的、代理、幫忙拿檔案的），而不是第二個應用程式。兩個應用程式塞進同一個 Pod，
      就沒辦法分開擴縮、分開更版、分開擺放。判斷方法：會不會哪天想要這個三份、那個一份？會的話就是兩個 Pod。

      實務上，sidecar 會寫成帶 `restartPolicy: Always` 的 init container：比主程式早啟動，比主程式晚結束。

      再看一次：在圖中找出 `board` 唯一的那個位址。按 `esc {` 回頭看你改之前：兩個容器一樣都就緒，卻沒有那一頁。
    zh-Hans: |
      **同一个 Pod 的容器共用**：IP、端口和 `localhost`；各自挂上的卷；所在的节点，删除时也一起删除。各自的：镜像和文件、
      进程、CPU 和内存上限、重启次数。

      所以第二个容器该是 **sidecar**（送日志的、代理、帮忙拿文件的），而不是第二个应用程序。两个应用程序塞进同一个 Pod，
      就没办法分开扩缩容、分开发布、分开摆放。判断方法：会不会哪天想要这个三份、那个一份？会的话就是两个 Pod。

      实践中，sidecar 会写成带 `restartPolicy: Always` 的 Init 容器：比主程序早启动，比主程序晚结束。

      再看一次：在图中找出 `board` 唯一的那个地址。按 `esc {` 回头看你改之前：两个容器一样都就绪，却没有那一页。
