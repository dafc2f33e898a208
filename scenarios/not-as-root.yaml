apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: not-as-root
  labels: {track: operations, level: "2", order: "92"}
spec:
  title:
    en: "Not as root"
    zh-Hant: "不用 root 執行"
    zh-Hans: "不用 root 运行"
  summary:
    en: "A new security policy breaks nothing until the next Pod has to start. Make nginx run without privileges."
    zh-Hant: "新的安全政策看似沒有影響，直到需要啟動下一個 Pod。讓 nginx 不靠特權也能執行。"
    zh-Hans: "新的安全策略看似没有影响，直到需要启动下一个 Pod。让 nginx 不靠特权也能运行。"
  minutes: 15
  maps: [CKAD/environment-configuration, KCNA/container-orchestration]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 1}
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - name: web
            image: nginx:1.27
            readinessProbe: {httpGet: {port: 80}, periodSeconds: 5}
            securityContext:
              runAsNonRoot: false
              allowPrivilegeEscalation: true
              readOnlyRootFilesystem: false
              capabilities: {drop: [MKNOD]}
              seccompProfile: {type: Unconfined}
  timeline:
  - at: 0s
    run: [kubectl label namespace default pod-security.kubernetes.io/enforce=restricted]
  steps:
  - say:
      en: |
        The security team has just labelled this namespace to enforce the **restricted** Pod Security Standard. `web` runs as root, which that standard forbids:

            kubectl exec deploy/web -- id

        **Your task:** scale `web` to three replicas and see what happens.
      zh-Hant: |
        安全團隊剛替這個 namespace 加上標籤，強制採用 **restricted** Pod 安全標準。`web` 以 root 執行，這是該標準禁止的：

            kubectl exec deploy/web -- id

        **任務：**把 `web` 擴到三個副本，看看會發生什麼事。
      zh-Hans: |
        安全团队刚替这个 namespace 加上标签，强制采用 **restricted** Pod 安全标准。`web` 以 root 运行，这是该标准禁止的：

            kubectl exec deploy/web -- id

        **任务：**把 `web` 扩到三个副本，看看会发生什么事。
    predict:
      ask:
        en: "How many Pods will be running afterwards?"
        zh-Hant: "之後會有幾個 Pod 在執行？"
        zh-Hans: "之后会有几个 Pod 在运行？"
      options:
      - en: "None"
        zh-Hant: "一個都沒有"
        zh-Hans: "一个都没有"
      - en: "Two"
        zh-Hant: "兩個"
        zh-Hans: "两个"
      - en: "Three"
        zh-Hant: "三個"
        zh-Hans: "三个"
      answer: 1
      because:
        en: "The policy is checked when a Pod is created. Existing Pods keep running, so the problem only appears at the next scale-up, rollout or drain."
        zh-Hant: "政策在建立 Pod 時才檢查。現有的 Pod 照常執行，所以要到下次擴容、更新或 drain 才會出問題。"
        zh-Hans: "策略在创建 Pod 时才检查。现有的 Pod 照常运行，所以要到下次扩容、更新或 drain 才会出问题。"
    goal:
      title:
        en: "web has tried to create a Pod"
        zh-Hant: "web 已嘗試建立 Pod"
        zh-Hans: "web 已尝试创建 Pod"
      expr: events('default', 'FailedCreate').size() > 0 || pods('default', 'app=web').size() > 2
    hints:
    - en: "The number of replicas is a field of the Deployment."
      zh-Hant: "副本數是 Deployment 的欄位。"
      zh-Hans: "副本数是 Deployment 的字段。"
    - en: "`kubectl scale` changes it."
      zh-Hant: "用 `kubectl scale` 修改。"
      zh-Hans: "用 `kubectl scale` 修改。"
    - en: |
        Run:

            kubectl scale deployment web --replicas=3
      zh-Hant: |
        請輸入：

            kubectl scale deployment web --replicas=3
      zh-Hans: |
        请输入：

            kubectl scale deployment web --replicas=3
  - say:
      en: |
        The third Pod was rejected. The event lists four violations:

            kubectl events --types=Warning

        **Your task:** fix all four in the container's `securityContext`, and set `readOnlyRootFilesystem` to `true` as well. Keep the policy.

            KUBE_EDITOR=nano kubectl edit deployment web
      zh-Hant: |
        第三個 Pod 被拒絕了。事件列出四項違規：

            kubectl events --types=Warning

        **任務：**在容器的 `securityContext` 修正這四項，並把 `readOnlyRootFilesystem` 設為 `true`。政策要保留。

            KUBE_EDITOR=nano kubectl edit deployment web
      zh-Hans: |
        第三个 Pod 被拒绝了。事件列出四项违规：

            kubectl events --types=Warning

        **任务：**在容器的 `securityContext` 修正这四项，并把 `readOnlyRootFilesystem` 设为 `true`。策略要保留。

            KUBE_EDITOR=nano kubectl edit deployment web
    goal:
      title:
        en: "A Pod with a read-only root passes the policy"
        zh-Hant: "根檔案系統唯讀的 Pod 通過政策"
        zh-Hans: "根文件系统只读的 Pod 通过策略"
      parts:
      - expr: list('Namespace', 'pod-security.kubernetes.io/enforce=restricted').exists(n, n.name == 'default')
        met: {en: the policy stands, zh-Hant: 政策仍有效, zh-Hans: 策略仍有效}
        unmet:
          en: The namespace no longer enforces `restricted`.
          zh-Hant: 這個 namespace 不再強制執行 `restricted` 了。
          zh-Hans: 这个命名空间不再强制执行 `restricted` 了。
      - expr: get('Deployment', 'default', 'web').spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem
        met: {en: root is read-only, zh-Hant: 根檔案系統唯讀, zh-Hans: 根文件系统只读}
        unmet:
          en: The Pod template of `web` has a writable root file system.
          zh-Hant: "`web` 的 Pod template 仍使用可寫入的根檔案系統。"
          zh-Hans: "`web` 的 Pod template 仍使用可写入的根文件系统。"
      - expr: >-
          pods('default', 'app=web').exists(p, p.spec.containers[0].securityContext.readOnlyRootFilesystem &&
          (has(p.spec.containers[0].securityContext.runAsNonRoot) ? p.spec.containers[0].securityContext.runAsNonRoot : p.spec.securityContext.runAsNonRoot))
        unmet:
          en: No Pod with the new settings has passed the policy. The events list what is left.
          zh-Hant: 還沒有採用新設定的 Pod 通過政策。事件會列出還缺什麼。
          zh-Hans: 还没有采用新设置的 Pod 通过策略。事件会列出还缺什么。
    hints:
    - en: "Each violation names the field and the value it must have."
      zh-Hant: "每項違規都寫出了欄位和應有的值。"
      zh-Hans: "每项违规都写出了字段和应有的值。"
    - en: "Flip the three booleans, drop `ALL` capabilities, and use the seccomp profile `RuntimeDefault`."
      zh-Hant: "把三個 true/false 反過來，drop `ALL` capabilities，seccomp 改用 `RuntimeDefault`。"
      zh-Hans: "把三个 true/false 反过来，drop `ALL` capabilities，seccomp 改用 `RuntimeDefault`。"
    - en: |
        Run:

            kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","securityContext":{"runAsNonRoot":true,"allowPrivilegeEscalation":false,"readOnlyRootFilesystem":true,"capabilities":{"drop":["ALL"]},"seccompProfile":{"type":"RuntimeDefault"}}}]}}}}'
      zh-Hant: |
        請輸入：

            kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","securityContext":{"runAsNonRoot":true,"allowPrivilegeEscalation":false,"readOnlyRootFilesystem":true,"capabilities":{"drop":["ALL"]},"seccompProfile":{"type":"RuntimeDefault"}}}]}}}}'
      zh-Hans: |
        请输入：

            kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","securityContext":{"runAsNonRoot":true,"allowPrivilegeEscalation":false,"readOnlyRootFilesystem":true,"capabilities":{"drop":["ALL"]},"seccompProfile":{"type":"RuntimeDefault"}}}]}}}}'
  - say:
      en: |
        The API server accepts the Pod, but the kubelet makes a check of its own before it starts the container:

            kubectl get pods
            kubectl events --types=Warning

        **Your task:** get the container to start. The image has a user `nginx` with UID 101.
      zh-Hant: |
        API server 接受了 Pod，但 kubelet 啟動容器前還有自己的檢查：

            kubectl get pods
            kubectl events --types=Warning

        **任務：**讓容器啟動。映像檔裡有個使用者 `nginx`，UID 是 101。
      zh-Hans: |
        API server 接受了 Pod，但 kubelet 启动容器前还有自己的检查：

            kubectl get pods
            kubectl events --types=Warning

        **任务：**让容器启动。镜像里有个用户 `nginx`，UID 是 101。
    goal:
      title:
        en: "The container starts as a non-root user"
        zh-Hant: "容器以非 root 使用者啟動"
        zh-Hans: "容器以非 root 用户启动"
      parts:
      - expr: list('Namespace', 'pod-security.kubernetes.io/enforce=restricted').exists(n, n.name == 'default')
        met: {en: the policy stands, zh-Hant: 政策仍有效, zh-Hans: 策略仍有效}
        unmet:
          en: The namespace no longer enforces `restricted`.
          zh-Hant: 這個 namespace 不再強制執行 `restricted` 了。
          zh-Hans: 这个命名空间不再强制执行 `restricted` 了。
      - expr: get('Deployment', 'default', 'web').spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem
        met: {en: root is read-only, zh-Hant: 根檔案系統唯讀, zh-Hans: 根文件系统只读}
        unmet:
          en: The Pod template of `web` has a writable root file system.
          zh-Hant: "`web` 的 Pod template 仍使用可寫入的根檔案系統。"
          zh-Hans: "`web` 的 Pod template 仍使用可写入的根文件系统。"
      - expr: >-
          pods('default', 'app=web').exists(p, p.spec.containers[0].securityContext.readOnlyRootFilesystem &&
          (has(p.spec.containers[0].securityContext.runAsNonRoot) ? p.spec.containers[0].securityContext.runAsNonRoot : p.spec.securityContext.runAsNonRoot) &&
          (p.ready || p.restarts > 0))
        unmet:
          en: The kubelet has not started the container of a restricted Pod yet.
          zh-Hant: kubelet 還沒有啟動受限 Pod 的容器。
          zh-Hans: kubelet 还没有启动受限 Pod 的容器。
    hints:
    - en: "`runAsNonRoot` only checks the user. It does not choose one."
      zh-Hant: "`runAsNonRoot` 只檢查使用者，不會替你選一個。"
      zh-Hans: "`runAsNonRoot` 只检查用户，不会替你选一个。"
    - en: "Add `runAsUser: 101` to the `securityContext`."
      zh-Hant: "在 `securityContext` 加上 `runAsUser: 101`。"
      zh-Hans: "在 `securityContext` 加上 `runAsUser: 101`。"
    - en: |
        Run:

            kubectl patch deployment web -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":101}}}}}'
      zh-Hant: |
        請輸入：

            kubectl patch deployment web -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":101}}}}}'
      zh-Hans: |
        请输入：

            kubectl patch deployment web -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":101}}}}}'
  - say:
      en: |
        Now nginx starts and exits at once. Find the Pod that keeps restarting, and read what it was not allowed to do with `kubectl logs`:

            kubectl get pods

        **Your task:** give nginx somewhere to write, while the root file system stays read-only. It needs two directories. Keep the readiness probe.
      zh-Hant: |
        現在 nginx 一啟動就結束。找出一直重新啟動的 Pod，用 `kubectl logs` 看它被禁止做什麼：

            kubectl get pods

        **任務：**給 nginx 可以寫入的地方，根檔案系統保持唯讀。它需要兩個目錄。請保留 readiness probe。
      zh-Hans: |
        现在 nginx 一启动就结束。找出一直重启的 Pod，用 `kubectl logs` 看它被禁止做什么：

            kubectl get pods

        **任务：**给 nginx 可以写入的地方，根文件系统保持只读。它需要两个目录。请保留 readiness probe。
    goal:
      title:
        en: "Three restricted Pods are ready"
        zh-Hant: "三個受限的 Pod 都就緒"
        zh-Hans: "三个受限的 Pod 都就绪"
      parts:
      - expr: list('Namespace', 'pod-security.kubernetes.io/enforce=restricted').exists(n, n.name == 'default')
        met: {en: the policy stands, zh-Hant: 政策仍有效, zh-Hans: 策略仍有效}
        unmet:
          en: The namespace no longer enforces `restricted`.
          zh-Hant: 這個 namespace 不再強制執行 `restricted` 了。
          zh-Hans: 这个命名空间不再强制执行 `restricted` 了。
      - expr: get('Deployment', 'default', 'web').spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem
        met: {en: root is read-only, zh-Hant: 根檔案系統唯讀, zh-Hans: 根文件系统只读}
        unmet:
          en: The Pod template of `web` has a writable root file system.
          zh-Hant: "`web` 的 Pod template 仍使用可寫入的根檔案系統。"
          zh-Hans: "`web` 的 Pod template 仍使用可写入的根文件系统。"
      - expr: has(get('Deployment', 'default', 'web').spec.template.spec.containers[0].readinessProbe.httpGet)
        met: {en: the probe is kept, zh-Hant: 探針還在, zh-Hans: 探针还在}
        unmet:
          en: The HTTP readiness probe is gone, so nothing shows that nginx answers.
          zh-Hant: HTTP 的 readiness probe 不見了，無從得知 nginx 是否有回應。
          zh-Hans: HTTP 的 readiness probe 不见了，无从得知 nginx 是否有响应。
      - expr: >-
          pods('default', 'app=web').exists(p, p.ready && p.spec.containers[0].securityContext.readOnlyRootFilesystem &&
          (has(p.spec.containers[0].securityContext.runAsNonRoot) ? p.spec.containers[0].securityContext.runAsNonRoot : p.spec.securityContext.runAsNonRoot))
        met: {en: a restricted Pod works, zh-Hant: 有受限的 Pod 就緒, zh-Hans: 有受限的 Pod 就绪}
        unmet:
          en: No restricted Pod is ready. The log of the newest one names the path that nginx cannot write.
          zh-Hant: 還沒有受限的 Pod 就緒。最新那個 Pod 的日誌會指出 nginx 無法寫入哪個路徑。
          zh-Hans: 还没有受限的 Pod 就绪。最新那个 Pod 的日志会指出 nginx 无法写入哪个路径。
      - expr: >-
          pods('default', 'app=web').filter(p, p.ready && p.spec.containers[0].securityContext.readOnlyRootFilesystem &&
          (has(p.spec.containers[0].securityContext.runAsNonRoot) ? p.spec.containers[0].securityContext.runAsNonRoot : p.spec.securityContext.runAsNonRoot)).size() >= 3
        unmet:
          en: Fewer than three restricted Pods are ready.
          zh-Hant: 就緒的受限 Pod 不到三個。
          zh-Hans: 就绪的受限 Pod 不到三个。
    hints:
    - en: "A volume is writable even when the root file system is not."
      zh-Hant: "即使根檔案系統唯讀，volume 仍然可以寫入。"
      zh-Hans: "即使根文件系统只读，volume 仍然可以写入。"
    - en: "Mount an `emptyDir` at `/var/cache/nginx` and another at `/run`."
      zh-Hant: "在 `/var/cache/nginx` 和 `/run` 各掛一個 `emptyDir`。"
      zh-Hans: "在 `/var/cache/nginx` 和 `/run` 各挂一个 `emptyDir`。"
    - en: |
        Run:

            kubectl patch deployment web -p '{"spec":{"template":{"spec":{"volumes":[{"name":"cache","emptyDir":{}},{"name":"run","emptyDir":{}}],"containers":[{"name":"web","volumeMounts":[{"name":"cache","mountPath":"/var/cache/nginx"},{"name":"run","mountPath":"/run"}]}]}}}}'
      zh-Hant: |
        請輸入：

            kubectl patch deployment web -p '{"spec":{"template":{"spec":{"volumes":[{"name":"cache","emptyDir":{}},{"name":"run","emptyDir":{}}],"containers":[{"name":"web","volumeMounts":[{"name":"cache","mountPath":"/var/cache/nginx"},{"name":"run","mountPath":"/run"}]}]}}}}'
      zh-Hans: |
        请输入：

            kubectl patch deployment web -p '{"spec":{"template":{"spec":{"volumes":[{"name":"cache","emptyDir":{}},{"name":"run","emptyDir":{}}],"containers":[{"name":"web","volumeMounts":[{"name":"cache","mountPath":"/var/cache/nginx"},{"name":"run","mountPath":"/run"}]}]}}}}'
  solutions:
  - name: least-privilege
    run:
    - answer 2
    - wait 1s
    - kubectl scale deployment web --replicas=3
    - wait 2s
    - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","securityContext":{"runAsNonRoot":true,"allowPrivilegeEscalation":false,"readOnlyRootFilesystem":true,"capabilities":{"drop":["ALL"]},"seccompProfile":{"type":"RuntimeDefault"}}}]}}}}'
    - wait 5s
    - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":101}}}}}'
    - wait-goal 1m
    - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"volumes":[{"name":"cache","emptyDir":{}},{"name":"run","emptyDir":{}}],"containers":[{"name":"web","volumeMounts":[{"name":"cache","mountPath":"/var/cache/nginx"},{"name":"run","mountPath":"/run"}]}]}}}}'
    - wait-goal 1m
  wrong:
  - name: relax-the-policy
    run:
    - answer 2
    - wait 1s
    - kubectl scale deployment web --replicas=3
    - kubectl label namespace default pod-security.kubernetes.io/enforce=privileged --overwrite
    - wait 5s
    detect: >-
      since_arrival() > 2 && !list('Namespace', 'pod-security.kubernetes.io/enforce=restricted').exists(n, n.name == 'default')
    because:
      en: "That lifts the protection from every Pod in the namespace, and nginx is still root. Set the label back to `restricted`."
      zh-Hant: "這樣整個 namespace 的 Pod 都失去保護，nginx 也還是 root。請把標籤改回 `restricted`。"
      zh-Hans: "这样整个 namespace 的 Pod 都失去保护，nginx 也还是 root。请把标签改回 `restricted`。"
  - name: delete-the-pods
    run: [answer 2, wait 1s, kubectl delete pods -l app=web, wait 3s]
    detect: pods('default', 'app=web').size() == 0
    because:
      en: "Those Pods only ran because they were older than the policy. Their replacements are rejected, so the site is down until you fix the template."
      zh-Hant: "那些 Pod 比政策早建立，所以才能執行。替補的 Pod 會被拒絕，範本修好之前網站都無法使用。"
      zh-Hans: "那些 Pod 比策略早创建，所以才能运行。替补的 Pod 会被拒绝，模板修好之前网站都无法使用。"
  debrief:
    en: |
      Three different parts said no, and each reports it in a different place:

      | who | what you see | where |
      |---|---|---|
      | admission | no Pod at all | ReplicaSet events |
      | kubelet | CreateContainerConfigError | Pod events |
      | kernel | CrashLoopBackOff | container log |

      Before you enforce a level, set the `warn` label and fix what it reports.

      Port 80 still works because containerd 2 lets any user bind low ports inside a Pod. With `hostNetwork` or an older runtime you get `Permission denied`, so prefer a port from 1024 up.

      See what is left: `kubectl exec deploy/web -- grep -E 'Cap|NoNew|Seccomp' /proc/1/status`
    zh-Hant: |
      三個不同的環節先後拒絕，各自顯示在不同的地方：

      | 誰 | 現象 | 去哪裡看 |
      |---|---|---|
      | 准入控制 | 根本沒有 Pod | ReplicaSet 事件 |
      | kubelet | CreateContainerConfigError | Pod 事件 |
      | 核心 | CrashLoopBackOff | 容器日誌 |

      強制採用某個等級之前，先加上 `warn` 標籤，把警告修完。

      連接埠 80 還能用，是因為 containerd 2 允許 Pod 內任何使用者綁定 1024 以下的連接埠。用 `hostNetwork` 或較舊的 runtime 會得到 `Permission denied`，所以最好用 1024 以上的。

      看看還剩什麼權限：`kubectl exec deploy/web -- grep -E 'Cap|NoNew|Seccomp' /proc/1/status`
    zh-Hans: |
      三个不同的环节先后拒绝，各自显示在不同的地方：

      | 谁 | 现象 | 去哪里看 |
      |---|---|---|
      | 准入控制 | 根本没有 Pod | ReplicaSet 事件 |
      | kubelet | CreateContainerConfigError | Pod 事件 |
      | 内核 | CrashLoopBackOff | 容器日志 |

      强制采用某个等级之前，先加上 `warn` 标签，把警告修完。

      端口 80 还能用，是因为 containerd 2 允许 Pod 内任何用户绑定 1024 以下的端口。用 `hostNetwork` 或较旧的 runtime 会得到 `Permission denied`，所以最好用 1024 以上的。

      看看还剩什么权限：`kubectl exec deploy/web -- grep -E 'Cap|NoNew|Seccomp' /proc/1/status`
