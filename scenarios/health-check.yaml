apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: health-check
  labels: {track: applications, level: "3", order: "25"}
spec:
  title: {en: "Death by health check", zh-Hant: "被健康檢查害死", zh-Hans: "被健康检查害死"}
  summary:
    en: The database is down for a minute. The shop hardly needs it, yet all its Pods go down too.
    zh-Hant: 資料庫停機一分鐘。幾乎用不到它的商店跟著倒，每個 Pod 一起。
    zh-Hans: 数据库停机一分钟。几乎用不到它的商店跟着倒，每个 Pod 一起。
  minutes: 15
  maps: [CKAD/application-observability-maintenance, CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 3}
  manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec:
      selector: {app: db}
      ports: [{port: 5432, targetPort: 8080}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: db}
    spec:
      replicas: 1
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers:
          - name: db
            image: podlab/web:1
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
  - apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec:
      selector: {app: shop}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec:
      replicas: 4
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - name: shop
            image: podlab/web:1
            env: [{name: START_DELAY, value: 8s}]
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
            livenessProbe:
              exec: {command: [wget, -q, -O, /dev/null, -T, "1", "http://db:5432/ready"]}
              initialDelaySeconds: 12
              periodSeconds: 5
              timeoutSeconds: 2
              failureThreshold: 3
            lifecycle: {preStop: {sleep: {seconds: 3}}}
  load:
  - {name: customers, target: "http://shop", rate: 5, timeout: 2s}
  settle: 40s
  timeline:
  - at: 15s
    run: [kubectl scale deployment db --replicas=0]
  - at: 75s
    run: [kubectl scale deployment db --replicas=1]
  steps:
  - say:
      en: |
        Four `shop` Pods serve the catalogue. They only need the database `db` for payments. A careful colleague wrote this
        **liveness probe**:

            wget -q -O /dev/null -T 1 http://db:5432/ready

        In a few seconds, the database goes down for a minute of maintenance. Change nothing yet. Watch the Pods and the
        requests of `customers` in the picture until it is back:

            kubectl get pods -w
            kubectl events --types=Warning
      zh-Hant: |
        `shop` 的四個 Pod 負責顯示商品目錄，有人付款時才會問資料庫 `db`。某個細心的人寫了這個 **liveness probe**：

            wget -q -O /dev/null -T 1 http://db:5432/ready

        再過幾秒，資料庫要停機維護一分鐘。先不要改任何東西，看著圖中的 Pod 和 `customers` 的請求，直到它恢復：

            kubectl get pods -w
            kubectl events --types=Warning
      zh-Hans: |
        `shop` 的四个 Pod 负责显示商品目录，有人付款时才会问数据库 `db`。某个细心的人写了这个 **存活探针**：

            wget -q -O /dev/null -T 1 http://db:5432/ready

        再过几秒，数据库要停机维护一分钟。先不要改任何东西，看着图中的 Pod 和 `customers` 的请求，直到它恢复：

            kubectl get pods -w
            kubectl events --types=Warning
    predict:
      ask:
        en: The catalogue doesn't need the database. What happens to it during the maintenance?
        zh-Hant: 資料庫停機一分鐘。用不到它的商品目錄會怎樣？
        zh-Hans: 数据库停机一分钟。用不到它的商品目录会怎样？
      options:
      - en: Nothing, a failed probe only takes a Pod out of the Service
        zh-Hant: 沒事，探測失敗只是把 Pod 從 Service 拿掉
        zh-Hans: 没事，探测失败只是把 Pod 从 Service 拿掉
      - en: All Pods restart together, about 15 seconds later
        zh-Hant: 大約 15 秒後，所有 Pod 一起重啟
        zh-Hans: 大约 15 秒后，所有 Pod 一起重启
      - en: The Pods restart one at a time, so the rest keep working
        zh-Hant: 一個一個重啟，其他的還能工作
        zh-Hans: 一个一个重启，其他的还能工作
      answer: 1
      because:
        en: >-
          After three failures, five seconds apart, the kubelet kills the container. Each kubelet decides alone, and they all see
          the same outage. Disruption budgets and rolling update limits don't apply.
        zh-Hant: 隔五秒失敗三次，kubelet 就結束容器。每個 kubelet 自己決定，而它們同時看到同一個死掉的資料庫。中間沒有任何預算，也沒有滾動更新。
        zh-Hans: 隔五秒失败三次，kubelet 就结束容器。每个 kubelet 自己决定，而它们同时看到同一个死掉的数据库。中间没有任何预算，也没有滚动更新。
    goal:
      title:
        en: every shop Pod restarted, and requests were lost
        zh-Hant: 商店每個 Pod 都重啟過，也掉了請求
        zh-Hans: 商店每个 Pod 都重启过，也丢了请求
      parts:
      - expr: exits('default', 'app=shop').filter(e, !e.deleted).size() >= 4 && load('customers').lost > 0
        met: {en: the shop went down, zh-Hant: 商店中斷過, zh-Hans: 商店中断过}
        unmet:
          en: The shop hasn't gone down yet. If you have already changed its probe, rewind to before that.
          zh-Hant: 商店還沒有倒下。如果你已經改了它的探測，請倒轉到那之前。
          zh-Hans: 商店还没有倒下。如果你已经改了它的探测，请倒转到那之前。
      - expr: get('Deployment', 'default', 'db').availableReplicas >= 1
        unmet:
          en: The database isn't back yet.
          zh-Hant: 資料庫還沒有恢復。
          zh-Hans: 数据库还没有恢复。
    hints:
    - en: There is nothing to fix yet. Wait 90 seconds (`esc +` speeds up time).
      zh-Hant: 還不用修。等一分半（`esc +` 可以加快時間）。
      zh-Hans: 还不用修。等一分半（`esc +` 可以加快时间）。
    - en: Look for `Unhealthy` and `Killing` in `kubectl get events`.
      zh-Hant: "`kubectl get events` 會說誰 `Unhealthy`、誰在 `Killing`。"
      zh-Hans: "`kubectl get events` 会说谁 `Unhealthy`、谁在 `Killing`。"
    - en: "Type: `kubectl get pods -w`, and wait until the database is back."
      zh-Hant: 輸入：`kubectl get pods -w`，等到資料庫回來。
      zh-Hans: 输入：`kubectl get pods -w`，等到数据库回来。
  - say:
      en: |
        The restarts didn't help the database. They just took the catalogue down too. After a longer outage, the back-off would
        have kept the shop down for minutes more.

        **Your task:** make the shop survive the next maintenance. Change its probes and wait for the new Pods. Then stop the
        database yourself for a minute:

            kubectl scale deployment db --replicas=0

        No request may fail. Keep a liveness probe that asks the shop itself, so that a hung process is still caught. The shop
        serves `/healthz` (*I'm alive*) and `/ready` (*I can take requests*) on port 8080.
      zh-Hant: |
        重啟並沒有讓資料庫回來，反而把商品目錄也帶走了。要是停機再久一點，資料庫恢復之後，back-off 還會讓商店再倒好幾分鐘。

        **任務**：讓商店撐過下一次維護。改它的探測，等新的 Pod 起來，然後證明：自己把資料庫停一分鐘

            kubectl scale deployment db --replicas=0

        一個請求都不掉。要留著一個詢問商店本身的 liveness probe：卡死的行程還是要有人發現。
        它的程式在 8080 埠回應 `/healthz`（*我活著*）和 `/ready`（*可以收請求*）。
      zh-Hans: |
        重启并没有让数据库回来，反而把商品目录也带走了。要是停机再久一点，数据库恢复之后，back-off 还会让商店再倒好几分钟。

        **任务**：让商店撑过下一次维护。改它的探测，等新的 Pod 起来，然后证明：自己把数据库停一分钟

            kubectl scale deployment db --replicas=0

        一个请求都不丢。要留着一个询问商店本身的存活探针：卡死的进程还是要有人发现。
        它的程序在 8080 端口响应 `/healthz`（*我活着*）和 `/ready`（*可以收请求*）。
    goal:
      title:
        en: a minute without the database, no request lost
        zh-Hant: 一分鐘沒有資料庫，一個請求都沒掉
        zh-Hans: 一分钟没有数据库，一个请求都没丢
      parts:
      - expr: has(get('Deployment', 'default', 'shop').spec.template.spec.containers[0].livenessProbe)
        met: {en: liveness is probed, zh-Hant: 有 liveness probe, zh-Hans: 有存活探针}
        unmet:
          en: "`shop` has no liveness probe."
          zh-Hant: "`shop` 沒有 liveness probe。"
          zh-Hans: "`shop` 没有存活探针。"
      - expr: >-
          get('Deployment', 'default', 'shop').spec.template.spec.containers.all(c, has(c.livenessProbe) &&
          (!has(c.livenessProbe.exec) ||
          c.livenessProbe.exec.command.exists(word, ['localhost', '127.0.0.1', ':8080'].exists(own, word.contains(own)))))
        met: {en: it asks the shop, zh-Hant: 它問的是商店, zh-Hans: 它问的是商店}
        unmet:
          en: The liveness probe doesn't ask the shop in its own Pod.
          zh-Hant: liveness probe 問的不是同一個 Pod 裡的商店。
          zh-Hans: 存活探针问的不是同一个 Pod 里的商店。
      - expr: >-
          pods('default', 'app=shop').size() > 0 && pods('default', 'app=shop').all(p, p.ready && !p.deleting &&
          p.spec.containers.all(c, has(c.livenessProbe) && (!has(c.livenessProbe.exec) ||
          c.livenessProbe.exec.command.exists(word, ['localhost', '127.0.0.1', ':8080'].exists(own, word.contains(own))))))
        met: {en: all Pods have it, zh-Hant: 每個 Pod 都有了, zh-Hans: 每个 Pod 都有了}
        unmet:
          en: Not every Pod of `shop` is ready and has the new probe.
          zh-Hant: "`shop` 還有 Pod 沒有就緒，或沒有新的探測。"
          zh-Hans: "`shop` 还有 Pod 没有就绪，或没有新的探测。"
      - expr: pods('default', 'app=db').size() == 0
        met: {en: db is off, zh-Hant: db 已停止, zh-Hans: db 已停止}
        unmet:
          en: The database is still running.
          zh-Hant: 資料庫還在跑。
          zh-Hans: 数据库还在跑。
      - expr: load('customers').totalSince(5) >= 15 && load('customers').lostSince(5) == 0
        met: {en: no recent losses, zh-Hant: 最近沒有請求失敗, zh-Hans: 最近没有请求失败}
        unmet:
          en: Requests failed in the last five seconds.
          zh-Hant: 最近五秒內有請求失敗。
          zh-Hans: 最近五秒内有请求失败。
      hold: 60s
    hints:
    - en: Does restarting the shop fix the database? Liveness should only check what a restart can fix.
      zh-Hant: 資料庫不在時，重啟商店能幫到誰？liveness 只該問重啟能解決的事。
      zh-Hans: 数据库不在时，重启商店能帮到谁？liveness 只该问重启能解决的事。
    - en: In `KUBE_EDITOR=nano kubectl edit deployment shop`, replace the liveness probe's `exec` with an `httpGet` for `/healthz` on port 8080.
      zh-Hant: "`KUBE_EDITOR=nano kubectl edit deployment shop`：liveness probe 改成 `httpGet`，path `/healthz`、port 8080，把 `exec` 拿掉。"
      zh-Hans: "`KUBE_EDITOR=nano kubectl edit deployment shop`：存活探针改成 `httpGet`，path `/healthz`、port 8080，把 `exec` 拿掉。"
    - en: |
        Type: `kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","livenessProbe":{"exec":null,"httpGet":{"path":"/healthz","port":8080}}}]}}}}'`
        When the new Pods are ready: `kubectl scale deployment db --replicas=0`, and wait a minute or two.
      zh-Hant: |
        輸入：`kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","livenessProbe":{"exec":null,"httpGet":{"path":"/healthz","port":8080}}}]}}}}'` 新的 Pod 都 ready 之後：`kubectl scale deployment db --replicas=0`，
        再等一兩分鐘。
      zh-Hans: |
        输入：`kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","livenessProbe":{"exec":null,"httpGet":{"path":"/healthz","port":8080}}}]}}}}'` 新的 Pod 都就绪之后：`kubectl scale deployment db --replicas=0`，
        再等一两分钟。
  solutions:
  - name: ask-only-about-yourself
    run:
    - answer 2
    - wait-goal 3m
    - >-
      kubectl patch deployment shop -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"shop","livenessProbe":{"exec":null,"httpGet":{"path":"/healthz","port":8080}}}]}}}}'
    - kubectl rollout status deployment/shop --timeout=3m
    - wait 10s
    - kubectl scale deployment db --replicas=0
    - wait-goal 4m
  - name: is-the-door-open
    run:
    - answer 2
    - wait-goal 3m
    - >-
      kubectl patch deployment shop -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"shop","livenessProbe":{"exec":null,"tcpSocket":{"port":8080}}}]}}}}'
    - kubectl rollout status deployment/shop --timeout=3m
    - wait 10s
    - kubectl scale deployment db --replicas=0
    - wait-goal 4m
  wrong:
  - name: ask-in-readiness
    run:
    - answer 2
    - wait-goal 3m
    - >-
      kubectl patch deployment shop -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"shop","readinessProbe":{"httpGet":null,"exec":{"command":["wget","-q","-O","/dev/null","-T","1","http://db:5432/ready"]}},"livenessProbe":{"exec":null,"httpGet":{"path":"/healthz","port":8080}}}]}}}}'
    - wait 60s
    - kubectl scale deployment db --replicas=0
    - wait 30s
    detect: >-
      has(get('Deployment', 'default', 'shop').spec.template.spec.containers[0].readinessProbe.exec) &&
      pods('default', 'app=db').size() == 0 && pods('default', 'app=shop').all(p, !p.ready)
    because:
      en: >-
        Nothing restarts now. But all four readiness probes depend on the database, so all four Pods leave the Service at once.
        The catalogue is down even though every Pod could serve it.
      zh-Hant: 現在沒有人重啟了。但四個的 readiness 都看同一件事，所以四個一起離開 Service。明明每個 Pod 都能顯示目錄，目錄卻不見了。
      zh-Hans: 现在没有人重启了。但四个的 readiness 都看同一件事，所以四个一起离开 Service。明明每个 Pod 都能显示目录，目录却不见了。
  - name: no-liveness
    run:
    - answer 2
    - wait-goal 3m
    - >-
      kubectl patch deployment shop -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"shop","livenessProbe":null}]}}}}'
    - wait 60s
    detect: "!has(get('Deployment', 'default', 'shop').spec.template.spec.containers[0].livenessProbe)"
    because:
      en: No probe is better than a bad one, and often enough. But now a hung process is never restarted. Probe the shop itself.
      zh-Hant: 比錯的好，很多時候也夠用。但卡住又不死的行程就會永遠待著；問它自己的狀況就好。
      zh-Hans: 比错的好，很多时候也够用。但卡住又不死的进程就会永远待着；问它自己的状况就好。
  - name: more-replicas
    run:
    - answer 2
    - wait-goal 3m
    - kubectl scale deployment shop --replicas=8
    - wait 20s
    detect: get('Deployment', 'default', 'shop').replicas > 4
    because:
      en: All the Pods check the same database, so they still restart together. Replicas only help when Pods fail independently.
      zh-Hant: 所有 Pod 都問同一個死掉的資料庫，再一起重啟。只有各自獨立故障時，多副本才有用。
      zh-Hans: 所有 Pod 都问同一个死掉的数据库，再一起重启。只有各自独立故障时，多副本才有用。
  - name: higher-threshold
    run:
    - >-
      kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","livenessProbe":{"failureThreshold":30}}]}}}}'
    detect: >-
      get('Deployment', 'default', 'shop').spec.template.spec.containers.exists(c,
        c.livenessProbe.failureThreshold > 3 && c.livenessProbe.exec.command.exists(word, word.contains('db:5432')))
    because:
      en: That survives a short outage, but a longer one still restarts every Pod. And the probe still doesn't check the shop itself.
      zh-Hant: 這樣撐得過短暫的停機，但停得久一點，所有 Pod 還是會重啟。而且探測仍然沒有檢查商店本身。
      zh-Hans: 这样撑得过短暂的停机，但停得久一点，所有 Pod 还是会重启。而且探测仍然没有检查商店本身。
  debrief:
    en: |
      **A failed probe has consequences.** *Liveness* restarts the container, *readiness* stops its traffic, *startup* delays the
      other two.

      | probe | should check | never |
      |---|---|---|
      | liveness | what a restart fixes, such as a deadlock | databases, queues, other services |
      | readiness | can I serve anything at all? | a dependency that all replicas share |

      Checking a shared dependency makes all replicas fail **at the same moment**: a correlated failure. Then comes the thundering
      herd: they all start and connect at once, and bring the database down again. Handle outages in the application instead, with
      timeouts, retries with jitter and a reduced page.

      Look again: compare the restart times in the events (`esc :timeline`). Then rewind and try `failureThreshold: 30`. How long an outage
      can the shop survive now?
    zh-Hant: |
      **探測失敗是有後果的**。*liveness* 會重啟容器，*readiness* 會停止送流量，*startup* 會延後另外兩種。

      | 探測 | 可以問 | 絕不問 |
      |---|---|---|
      | liveness | 重啟能解決的：我是不是卡死了？ | 資料庫、佇列、別的服務 |
      | readiness | 我還能不能服務任何人？ | 所有副本共用的依賴 |

      檢查共用的東西，所有副本會在**同一瞬間**一起失敗：這叫相關性失效（correlated failure）。接著就是驚群（thundering herd）：
      一起啟動、一起連線，剛爬起來的資料庫又被壓垮。依賴不在的時候，該由應用程式處理：逾時、帶 jitter 的重試、少顯示一點的頁面。

      再看一次：在事件（`esc :timeline`）裡比較各個 Pod 的重啟：是不是同時？倒轉，改設 `failureThreshold: 30`，能換到多長的停機？
    zh-Hans: |
      **探测失败是有后果的**。*liveness* 会重启容器，*readiness* 会停止送流量，*startup* 会延后另外两种。

      | 探针 | 可以问 | 绝不问 |
      |---|---|---|
      | liveness | 重启能解决的：我是不是卡死了？ | 数据库、队列、别的服务 |
      | readiness | 我还能不能服务任何人？ | 所有副本共用的依赖 |

      检查共用的东西，所有副本会在**同一瞬间**一起失败：这叫相关性失效（correlated failure）。接着就是惊群（thundering herd）：
      一起启动、一起连接，刚爬起来的数据库又被压垮。依赖不在的时候，该由应用程序处理：超时、带 jitter 的重试、少显示一点的页面。

      再看一次：在事件（`esc :timeline`）里比较各个 Pod 的重启：是不是同时？倒回，改设 `failureThreshold: 30`，能换到多长的停机？
