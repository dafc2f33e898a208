apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: build-image
  labels: {track: applications, level: "2", order: "29"}
spec:
  title: {en: "Build an image", zh-Hant: "建置映像檔", zh-Hans: "构建镜像"}
  summary:
    en: Take a Dockerfile to a running Pod. The cluster can't find the image, then keeps an old one, then loses a signal.
    zh-Hant: 從 Dockerfile 到跑起來的 Pod。叢集先是找不到映像檔，接著沿用舊的，最後漏掉一個訊號。
    zh-Hans: 从 Dockerfile 到跑起来的 Pod。集群先是找不到镜像，接着沿用旧的，最后漏掉一个信号。
  minutes: 15
  maps: [CKAD/application-design]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 1}
  images:
  - name: registry.lab.example/worker
    about: What worker/Dockerfile builds, before it is corrected.
    tags: ["1"]
    size: 48494700
    entrypoint: [/bin/sh, -c, /run.sh]
    shell: dash
    bash: true
    tools: gnu
    files:
      /run.sh:
        mode: "755"
        text: &script |
          #!/bin/sh
          trap 'echo "worker: bye"; exit 0' TERM
          echo "worker: started"
          while true; do sleep 60 & wait $!; done
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: worker}
    spec:
      replicas: 1
      selector: {matchLabels: {app: worker}}
      template:
        metadata: {labels: {app: worker}}
        spec:
          terminationGracePeriodSeconds: 10
          containers:
          - {name: worker, image: "registry.lab.example/worker:1"}
  files:
    site/Dockerfile: |
      FROM nginx:1.27
      COPY index.html /usr/share/nginx/html/
    site/index.html: |
      Opening soon
    worker/Dockerfile: |
      FROM debian:12-slim
      COPY --chmod=755 run.sh /
      ENTRYPOINT /run.sh
    worker/run.sh: *script
  settle: 10s
  steps:
  - say:
      en: |
        An image is files plus a command to start. A **Dockerfile** makes one: `FROM` names the image to begin with, and `COPY`
        adds your files. Build this one, and try it here on your workstation:

            cat site/Dockerfile
            docker build -t site:1 site
            docker run -d --name site -p 8080:80 site:1
            curl localhost:8080

        `-t` gives the image a name and a **tag**. The last word is the folder that `COPY` reads from. `podman` takes the same
        commands.
      zh-Hant: |
        映像檔就是一些檔案，加上一個啟動指令。**Dockerfile** 用來產生映像檔：`FROM` 指定以哪個映像檔為起點，`COPY` 加入你的檔案。建置這一個，並在你的工作站上試跑：

            cat site/Dockerfile
            docker build -t site:1 site
            docker run -d --name site -p 8080:80 site:1
            curl localhost:8080

        `-t` 給映像檔一個名稱和 **tag**。最後一個字是 `COPY` 讀取檔案的資料夾。`podman` 的指令也一樣。
      zh-Hans: |
        镜像就是一些文件，加上一个启动命令。**Dockerfile** 用来生成镜像：`FROM` 指定以哪个镜像为起点，`COPY` 加入你的文件。构建这一个，并在你的工作站上试跑：

            cat site/Dockerfile
            docker build -t site:1 site
            docker run -d --name site -p 8080:80 site:1
            curl localhost:8080

        `-t` 给镜像一个名称和 **tag**。最后一个词是 `COPY` 读取文件的文件夹。`podman` 的命令也一样。
    goal:
      title:
        en: your image serves its page on port 8080
        zh-Hant: 你的映像檔在 8080 埠提供網頁
        zh-Hans: 你的镜像在 8080 端口提供网页
      parts:
      - script: docker image inspect site:1 || podman image inspect site:1
        met: {en: "site:1 is built", zh-Hant: "site:1 已建置", zh-Hans: "site:1 已构建"}
        unmet:
          en: The workstation has no image `site:1`.
          zh-Hant: 工作站上沒有映像檔 `site:1`。
          zh-Hans: 工作站上没有镜像 `site:1`。
      - script: curl -s localhost:8080 | grep Open
        unmet:
          en: "`curl localhost:8080` doesn't get the page."
          zh-Hant: "`curl localhost:8080` 拿不到網頁。"
          zh-Hans: "`curl localhost:8080` 拿不到网页。"
    hints:
    - en: "`docker images` lists your images, and `docker ps -a` your containers."
      zh-Hant: "`docker images` 列出你的映像檔，`docker ps -a` 列出你的容器。"
      zh-Hans: "`docker images` 列出你的镜像，`docker ps -a` 列出你的容器。"
    - en: In `-p`, the workstation's port comes first. To start over, remove the container with `docker rm -f site`.
      zh-Hant: "`-p` 的前面是工作站的埠。要重來的話，用 `docker rm -f site` 移除容器。"
      zh-Hans: "`-p` 的前面是工作站的端口。要重来的话，用 `docker rm -f site` 删除容器。"
    - en: "Type: `docker build -t site:1 site`, then `docker run -d -p 8080:80 site:1`"
      zh-Hant: 輸入：`docker build -t site:1 site`，然後 `docker run -d -p 8080:80 site:1`
      zh-Hans: 输入：`docker build -t site:1 site`，然后 `docker run -d -p 8080:80 site:1`
  - say:
      en: |
        It works here. Now run the same image in the cluster:

            kubectl create deployment site --image=site:1
            kubectl get pods
      zh-Hant: |
        在這裡跑得起來。現在到叢集裡跑同一個映像檔：

            kubectl create deployment site --image=site:1
            kubectl get pods
      zh-Hans: |
        在这里跑得起来。现在到集群里跑同一个镜像：

            kubectl create deployment site --image=site:1
            kubectl get pods
    predict:
      ask: {en: "Where does the node get site:1?", zh-Hant: "節點會從哪裡取得 site:1？", zh-Hans: "节点会从哪里取得 site:1？"}
      options:
      - {en: "kubectl uploads it", zh-Hant: "kubectl 會上傳它", zh-Hans: "kubectl 会上传它"}
      - {en: "It asks your workstation", zh-Hant: "它會向你的工作站要", zh-Hans: "它会向你的工作站要"}
      - {en: "It asks Docker Hub, and fails", zh-Hant: "它會向 Docker Hub 要，然後失敗", zh-Hans: "它会向 Docker Hub 要，然后失败"}
      answer: 2
      because:
        en: A Pod holds only the image's name. Nodes pull from a registry, and a name without one means Docker Hub.
        zh-Hant: Pod 裡只有映像檔的名稱。節點從 registry 拉取，而名稱裡沒寫 registry 就代表 Docker Hub。
        zh-Hans: Pod 里只有镜像的名称。节点从 registry 拉取，而名称里没写 registry 就代表 Docker Hub。
    goal:
      title: {en: "the Deployment site exists", zh-Hant: "Deployment site 已建立", zh-Hans: "Deployment site 已创建"}
      parts:
      - &deployed
        expr: exists('Deployment', 'default', 'site')
        met: {en: site exists, zh-Hant: site 已存在, zh-Hans: site 已存在}
        unmet:
          en: There is no Deployment `site`.
          zh-Hant: 沒有 Deployment `site`。
          zh-Hans: 没有 Deployment `site`。
      - expr: events('default', 'Failed').size() > 0 || pods('default', 'app=site').exists(p, p.ready)
        unmet:
          en: The node hasn't tried to pull the image yet.
          zh-Hant: 節點還沒試著拉取映像檔。
          zh-Hans: 节点还没试着拉取镜像。
    hints:
    - en: Nothing to fix yet. Create the Deployment, and watch its Pod.
      zh-Hant: 現在還不用修。建立 Deployment，看看它的 Pod。
      zh-Hans: 现在还不用修。创建 Deployment，看看它的 Pod。
    - en: The Deployment has to be named `site`.
      zh-Hant: Deployment 的名稱必須是 `site`。
      zh-Hans: Deployment 的名称必须是 `site`。
    - en: "Type: `kubectl create deployment site --image=site:1`"
      zh-Hant: 輸入：`kubectl create deployment site --image=site:1`
      zh-Hans: 输入：`kubectl create deployment site --image=site:1`
  - say:
      en: |
        **ErrImagePull**: the image is only on your workstation. It has to go through a **registry**, and yours is
        `registry.lab.example`. An image's name says where it is pushed, so give it a second name:

            docker tag site:1 registry.lab.example/site:1
            docker push registry.lab.example/site:1

        Then make the Deployment use that name. Its container is called `site`.
      zh-Hant: |
        **ErrImagePull**：映像檔只在你的工作站上。它必須經過 **registry**，你的 registry 是 `registry.lab.example`。映像檔的名稱決定它被推送到哪裡，所以再給它一個名稱：

            docker tag site:1 registry.lab.example/site:1
            docker push registry.lab.example/site:1

        然後讓 Deployment 使用這個名稱。它的容器叫做 `site`。
      zh-Hans: |
        **ErrImagePull**：镜像只在你的工作站上。它必须经过 **registry**，你的 registry 是 `registry.lab.example`。镜像的名称决定它被推送到哪里，所以再给它一个名称：

            docker tag site:1 registry.lab.example/site:1
            docker push registry.lab.example/site:1

        然后让 Deployment 使用这个名称。它的容器叫做 `site`。
    goal:
      title: {en: "site runs your image", zh-Hant: "site 跑的是你的映像檔", zh-Hans: "site 跑的是你的镜像"}
      parts:
      - *deployed
      - &own-image
        expr: >-
          [get('Deployment', 'default', 'site').spec.template.spec].all(s,
          s.containers[0].image.startsWith('registry.lab.example/') && !has(s.volumes))
        met: {en: it names your registry, zh-Hant: 它指向你的倉庫, zh-Hans: 它指向你的仓库}
        unmet:
          en: "`site` doesn't take its page from an image in `registry.lab.example`."
          zh-Hant: "`site` 的網頁不是來自 `registry.lab.example` 裡的映像檔。"
          zh-Hans: "`site` 的网页不是来自 `registry.lab.example` 里的镜像。"
      - &rolled-out
        expr: >-
          [get('Deployment', 'default', 'site')].all(d, d.status.observedGeneration == d.metadata.generation &&
          d.updatedReplicas == d.status.replicas && d.availableReplicas == d.status.replicas && d.availableReplicas > 0)
        met: {en: it is rolled out, zh-Hant: 更新已完成, zh-Hans: 更新已完成}
        unmet:
          en: Not every Pod of `site` is up to date and ready.
          zh-Hant: "`site` 的 Pod 還沒有全部更新並就緒。"
          zh-Hans: "`site` 的 Pod 还没有全部更新并就绪。"
    hints:
    - en: "`why deployment/site` tells you what is missing."
      zh-Hant: "`why deployment/site` 會告訴你還缺什麼。"
      zh-Hans: "`why deployment/site` 会告诉你还缺什么。"
    - en: Pushing doesn't change the Deployment. Use `kubectl set image`.
      zh-Hant: 推送不會改變 Deployment。請用 `kubectl set image`。
      zh-Hans: 推送不会改变 Deployment。请用 `kubectl set image`。
    - en: "After the push, type: `kubectl set image deployment/site site=registry.lab.example/site:1`"
      zh-Hant: 推送之後輸入：`kubectl set image deployment/site site=registry.lab.example/site:1`
      zh-Hans: 推送之后输入：`kubectl set image deployment/site site=registry.lab.example/site:1`
  - say:
      en: |
        The shop opens today. A colleague ships the new page like this:

            sed -i 's/Opening soon/Open now/' site/index.html
            docker build -t registry.lab.example/site:1 site
            docker push registry.lab.example/site:1
            kubectl rollout restart deployment/site
            kubectl rollout status deployment/site; sleep 3
            kubectl exec deploy/site -- curl -s localhost

        Try it. Then get *Open now* into the cluster, in an image.
      zh-Hant: |
        店今天開張。同事是這樣發布新網頁的：

            sed -i 's/Opening soon/Open now/' site/index.html
            docker build -t registry.lab.example/site:1 site
            docker push registry.lab.example/site:1
            kubectl rollout restart deployment/site
            kubectl rollout status deployment/site; sleep 3
            kubectl exec deploy/site -- curl -s localhost

        試試看。然後把 *Open now* 放在映像檔裡送進叢集。
      zh-Hans: |
        店今天开张。同事是这样发布新网页的：

            sed -i 's/Opening soon/Open now/' site/index.html
            docker build -t registry.lab.example/site:1 site
            docker push registry.lab.example/site:1
            kubectl rollout restart deployment/site
            kubectl rollout status deployment/site; sleep 3
            kubectl exec deploy/site -- curl -s localhost

        试试看。然后把 *Open now* 放在镜像里送进集群。
    predict:
      ask: {en: "What does the new Pod serve?", zh-Hant: "新的 Pod 會提供什麼？", zh-Hans: "新的 Pod 会提供什么？"}
      options:
      - {en: "Open now", zh-Hant: "Open now", zh-Hans: "Open now"}
      - {en: "Opening soon", zh-Hant: "Opening soon", zh-Hans: "Opening soon"}
      - {en: "Nothing: the push is refused", zh-Hant: "什麼都沒有：推送被拒絕", zh-Hans: "什么都没有：推送被拒绝"}
      answer: 1
      because:
        en: The node has an image of that name already. With the pull policy IfNotPresent, it doesn't ask the registry again.
        zh-Hant: 節點上已經有同名的映像檔。拉取政策是 IfNotPresent 時，它不會再問 registry。
        zh-Hans: 节点上已经有同名的镜像。拉取策略是 IfNotPresent 时，它不会再问 registry。
    goal:
      title: {en: "site serves Open now", zh-Hant: "site 提供 Open now", zh-Hans: "site 提供 Open now"}
      parts:
      - *deployed
      - *own-image
      - *rolled-out
      - expr: >-
          pods('default', 'app=site').all(p, p.deleting ||
          file('default', p.name, p.spec.containers[0].name, '/usr/share/nginx/html/index.html').contains('Open now'))
        met: {en: the page is new, zh-Hant: 頁面是新的, zh-Hans: 页面是新的}
        unmet:
          en: A Pod of `site` doesn't have the page *Open now*.
          zh-Hant: "`site` 有 Pod 的網頁不是 *Open now*。"
          zh-Hans: "`site` 有 Pod 的网页不是 *Open now*。"
      - expr: >-
          pods('default', 'app=site').all(p, p.deleting ||
          written('default', p.name, p.spec.containers[0].name, '/usr/share/nginx/html/index.html') <= p.created + 1)
        unmet:
          en: The page was changed in the container, and not in the image.
          zh-Hant: 網頁是在容器裡改的，不是在映像檔裡。
          zh-Hans: 网页是在容器里改的，不是在镜像里。
    hints:
    - en: Read the Pod's Events, or ask `why deployment/site`.
      zh-Hant: 看看 Pod 的 Event，或是問 `why deployment/site`。
      zh-Hans: 看看 Pod 的 Event，或者问 `why deployment/site`。
    - en: A node pulls a name that it doesn't have yet. Give the new image a new tag.
      zh-Hant: 節點只會拉取它還沒有的名稱。給新的映像檔一個新的 tag。
      zh-Hans: 节点只会拉取它还没有的名称。给新的镜像一个新的 tag。
    - en: >-
        Type: `docker build --push -t registry.lab.example/site:2 site`, then
        `kubectl set image deployment/site site=registry.lab.example/site:2`
      zh-Hant: 輸入：`docker build --push -t registry.lab.example/site:2 site`，然後 `kubectl set image deployment/site site=registry.lab.example/site:2`
      zh-Hans: 输入：`docker build --push -t registry.lab.example/site:2 site`，然后 `kubectl set image deployment/site site=registry.lab.example/site:2`
  - say:
      en: |
        The Deployment `worker` runs an image built from `worker/`. Its script exits on SIGTERM, yet every Pod is killed after
        its grace period, with exit code 137.

            cat worker/Dockerfile worker/run.sh
            docker build -t worker worker

        **Your task:** fix the Dockerfile, and roll out the new image. Then delete the new Pod: it should exit with 0. Don't give
        the Pod a `command`.
      zh-Hant: |
        Deployment `worker` 跑的是從 `worker/` 建置的映像檔。它的腳本收到 SIGTERM 就會結束，但每個 Pod 都在寬限期過後被殺掉，exit code 是 137。

            cat worker/Dockerfile worker/run.sh
            docker build -t worker worker

        **任務**：修正 Dockerfile，並發布新的映像檔。然後刪掉新的 Pod：它應該以 0 結束。不要給 Pod 加上 `command`。
      zh-Hans: |
        Deployment `worker` 跑的是从 `worker/` 构建的镜像。它的脚本收到 SIGTERM 就会结束，但每个 Pod 都在宽限期过后被杀掉，退出码是 137。

            cat worker/Dockerfile worker/run.sh
            docker build -t worker worker

        **任务**：修正 Dockerfile，并发布新的镜像。然后删掉新的 Pod：它应该以 0 结束。不要给 Pod 加上 `command`。
    picture: {subject: [deployment/worker], show: [ruler]}
    goal:
      title:
        en: a deleted worker says bye and exits with 0
        zh-Hant: 被刪除的 worker 說了 bye，並以 0 結束
        zh-Hans: 被删除的 worker 说了 bye，并以 0 结束
      parts:
      - expr: >-
          [get('Deployment', 'default', 'worker').spec.template.spec.containers[0]].all(c,
          c.image.startsWith('registry.lab.example/') && !has(c.command) && !has(c.lifecycle))
        met: {en: worker has no override, zh-Hant: worker 沒有覆寫映像檔的設定, zh-Hans: worker 没有覆盖镜像的设置}
        unmet:
          en: "`worker` has to run an image of `registry.lab.example` as it is, without a `command` or a hook."
          zh-Hant: "`worker` 必須原樣執行 `registry.lab.example` 裡的映像檔，不加 `command` 或 hook。"
          zh-Hans: "`worker` 必须原样运行 `registry.lab.example` 里的镜像，不加 `command` 或 hook。"
      # The log goes with the Pod, so this holds only between the exit and the Pod's removal.
      - expr: >-
          pods('default', 'app=worker').exists(p, exits('default', p.name).exists(e, e.deleted && e.code == 0) &&
          logs('default', p.name).contains('bye'))
        unmet:
          en: No deleted worker has said bye and exited with 0 yet.
          zh-Hant: 還沒有被刪除的 worker 說了 bye 並以 0 結束。
          zh-Hans: 还没有被删除的 worker 说了 bye 并以 0 结束。
    hints:
    - en: Read the build's warning. `kubectl exec deploy/worker -- cat /proc/1/cmdline` shows which process gets the signal.
      zh-Hant: 看看建置時的警告。`kubectl exec deploy/worker -- cat /proc/1/cmdline` 會顯示是哪個行程收到訊號。
      zh-Hans: 看看构建时的警告。`kubectl exec deploy/worker -- cat /proc/1/cmdline` 会显示是哪个进程收到信号。
    - en: Without brackets, `ENTRYPOINT` runs in `/bin/sh -c`. That shell is PID 1, and doesn't pass SIGTERM on.
      zh-Hant: 沒有中括號時，`ENTRYPOINT` 是透過 `/bin/sh -c` 執行的。那個 shell 是 PID 1，不會轉送 SIGTERM。
      zh-Hans: 没有方括号时，`ENTRYPOINT` 是通过 `/bin/sh -c` 运行的。那个 shell 是 PID 1，不会转发 SIGTERM。
    - en: |
        Write `ENTRYPOINT ["/run.sh"]`. Type `docker build --push -t registry.lab.example/worker:2 worker`, then
        `kubectl set image deployment/worker worker=registry.lab.example/worker:2`, then `kubectl delete pod -l app=worker`.
      zh-Hant: |
        改成 `ENTRYPOINT ["/run.sh"]`。輸入 `docker build --push -t registry.lab.example/worker:2 worker`，
        接著 `kubectl set image deployment/worker worker=registry.lab.example/worker:2`，最後 `kubectl delete pod -l app=worker`。
      zh-Hans: |
        改成 `ENTRYPOINT ["/run.sh"]`。输入 `docker build --push -t registry.lab.example/worker:2 worker`，
        接着 `kubectl set image deployment/worker worker=registry.lab.example/worker:2`，最后 `kubectl delete pod -l app=worker`。
  solutions:
  - name: docker-and-new-tags
    run:
    - &build docker build -t site:1 site
    - &run docker run -d --name site -p 8080:80 site:1
    - wait 6s
    - &create kubectl create deployment site --image=site:1
    - wait-goal
    - &tag docker tag site:1 registry.lab.example/site:1
    - &push docker push registry.lab.example/site:1
    - &use kubectl set image deployment/site site=registry.lab.example/site:1
    - wait-goal
    - &page echo 'Open now' > site/index.html
    - &build-2 docker build --push -t registry.lab.example/site:2 site
    - &use-2 kubectl set image deployment/site site=registry.lab.example/site:2
    - wait-goal
    - sed -i 's|^ENTRYPOINT.*|ENTRYPOINT ["/run.sh"]|' worker/Dockerfile
    - &build-worker docker build --push -t registry.lab.example/worker:2 worker
    - &use-worker kubectl set image deployment/worker worker=registry.lab.example/worker:2
    - kubectl rollout status deployment/worker
    - kubectl delete pod -l app=worker
  - name: podman-and-always
    run:
    - podman build -t site:1 site
    - podman run -d -p 8080:80 site:1
    - wait 6s
    - *create
    - wait-goal
    - podman push site:1 registry.lab.example/site:1
    - *use
    - wait-goal
    - *page
    - podman build -t site:1 site
    - podman push site:1 registry.lab.example/site:1
    - >-
      kubectl patch deployment site
      -p '{"spec":{"template":{"spec":{"containers":[{"name":"site","imagePullPolicy":"Always"}]}}}}'
    - wait-goal
    - sed -i 's/^ENTRYPOINT/ENTRYPOINT exec/' worker/Dockerfile
    - podman build -t registry.lab.example/worker:2 worker
    - podman push registry.lab.example/worker:2
    - *use-worker
    - kubectl rollout status deployment/worker
    - kubectl delete pod -l app=worker
  wrong:
  - name: never-pull
    run:
    - *build
    - *run
    - wait 6s
    - *create
    - wait-goal
    - >-
      kubectl patch deployment site
      -p '{"spec":{"template":{"spec":{"containers":[{"name":"site","imagePullPolicy":"Never"}]}}}}'
    - wait 5s
    detect: events('default', 'ErrImageNeverPull').size() > 0
    because:
      en: "`Never` means the node's own images, and your workstation is not a node. Push the image to the registry."
      zh-Hant: "`Never` 指的是節點自己的映像檔，而你的工作站不是節點。把映像檔推送到 registry。"
      zh-Hans: "`Never` 指的是节点自己的镜像，而你的工作站不是节点。把镜像推送到 registry。"
  - name: edit-the-container
    run:
    - *build
    - *run
    - wait 6s
    - *create
    - wait-goal
    - *tag
    - *push
    - *use
    - wait-goal
    - wait 3s
    - kubectl exec deploy/site -- sh -c "echo 'Open now' > /usr/share/nginx/html/index.html"
    - wait 5s
    detect: >-
      pods('default', 'app=site').exists(p, p.ready &&
      written('default', p.name, 'site', '/usr/share/nginx/html/index.html') > p.created + 1)
    because:
      en: That change ends with the container. The next Pod starts from the image, which has the old page.
      zh-Hant: 這個修改會跟著容器一起消失。下一個 Pod 從映像檔啟動，而映像檔裡還是舊的網頁。
      zh-Hans: 这个修改会跟着容器一起消失。下一个 Pod 从镜像启动，而镜像里还是旧的网页。
  - name: single-quotes
    run:
    - *build
    - *run
    - wait 6s
    - *create
    - wait-goal
    - *tag
    - *push
    - *use
    - wait-goal
    - *page
    - *build-2
    - *use-2
    - wait-goal
    - sed -i "s|^ENTRYPOINT.*|ENTRYPOINT ['/run.sh']|" worker/Dockerfile
    - *build-worker
    - *use-worker
    - wait 10s
    detect: pods('default', 'app=worker').exists(p, logs('default', p.name).contains('[/run.sh]'))
    because:
      en: The list is JSON, which needs double quotes. Anything else is the shell form, and the shell finds no command `[/run.sh]`.
      zh-Hant: 這個清單是 JSON，必須用雙引號。其他寫法都會被當成 shell 形式，而 shell 找不到 `[/run.sh]` 這個指令。
      zh-Hans: 这个列表是 JSON，必须用双引号。其他写法都会被当成 shell 形式，而 shell 找不到 `[/run.sh]` 这个命令。
  debrief:
    en: |
      **Build, push, then name the image in the Pod.** Nodes only pull from registries. A tag can be pushed again, but a node
      that has it won't notice, unless the pull policy is `Always` (the default only for `latest`). Give every build a new tag.

      Write `ENTRYPOINT` and `CMD` as JSON lists, so that your program is PID 1. The shell form depends on the image: Debian's
      `sh` stays in front of the program, and Alpine's replaces itself with the last command.

      In the CKAD you may be asked for a file instead of a push: `docker save -o site.tar site:1`, or
      `podman save --format oci-archive -o site.tar site:1`.
    zh-Hant: |
      **建置、推送，再在 Pod 裡指定映像檔**。節點只從 registry 拉取。tag 可以重新推送，但已經有它的節點不會察覺，除非拉取政策是 `Always`（只有 `latest` 預設如此）。每次建置都用新的 tag。

      把 `ENTRYPOINT` 和 `CMD` 寫成 JSON 清單，你的程式才會是 PID 1。shell 形式的結果取決於映像檔：Debian 的 `sh` 會留在程式前面，Alpine 的則會用最後一個指令取代自己。

      CKAD 可能要你存成檔案，而不是推送：`docker save -o site.tar site:1`，或 `podman save --format oci-archive -o site.tar site:1`。
    zh-Hans: |
      **构建、推送，再在 Pod 里指定镜像**。节点只从 registry 拉取。tag 可以重新推送，但已经有它的节点不会察觉，除非拉取策略是 `Always`（只有 `latest` 默认如此）。每次构建都用新的 tag。

      把 `ENTRYPOINT` 和 `CMD` 写成 JSON 列表，你的程序才会是 PID 1。shell 形式的结果取决于镜像：Debian 的 `sh` 会留在程序前面，Alpine 的则会用最后一个命令取代自己。

      CKAD 可能要你存成文件，而不是推送：`docker save -o site.tar site:1`，或 `podman save --format oci-archive -o site.tar site:1`。
