# The failures of the lab, in the order of its list. docs/reference/failures.md explains the fields and the variables.

- name: pending
  group: pods
  title:
    en: A Pod stays Pending
    zh-Hant: Pod 一直 Pending
    zh-Hans: Pod 一直 Pending
  words: [cpu, FailedScheduling, Unschedulable, Insufficient, requests]
  say:
    en: podlab makes ${name} request ${tooManyCpus} CPUs, more than any node has.
    zh-Hant: podlab 讓 ${name} 要求 ${tooManyCpus} 個 CPU，超過任何節點的容量。
    zh-Hans: podlab 让 ${name} 请求 ${tooManyCpus} 个 CPU，超过任何节点的容量。
  symptom: pending
  needs: [no-cpu-cap]
  run: ["kubectl set resources ${workload} -c ${container} ${tooMuchCpu}"]
  undo: ["${rollback}"]
  cost: recovery
  protections:
  - title:
      en: a smaller request, 30s later
      zh-Hant: 30 秒後調低請求量
      zh-Hans: 30 秒后调低请求量
    after: 30s
    run: [{container: {resources: {requests: {cpu: 100m}}}}]
  - title:
      en: deleting the Pending Pod
      zh-Hant: 刪除 Pending 的 Pod
      zh-Hans: 删除 Pending 的 Pod
    say:
      en: Its controller creates the next Pod from the same template.
      zh-Hant: 它的控制器會用同一個範本建立下一個 Pod。
      zh-Hans: 它的控制器会用同一个模板创建下一个 Pod。
    after: 30s
    run: ["kubectl delete pod -l ${selector} --field-selector status.phase=Pending"]
  lesson: pending-cpu

- name: sigterm
  group: pods
  title:
    en: A Pod gets SIGTERM
    zh-Hant: Pod 收到 SIGTERM
    zh-Hans: Pod 收到 SIGTERM
  words: [delete, Terminating, shutdown, graceful, preStop, signal, "143", 優雅, 优雅]
  say:
    en: One ${name} Pod is deleted.
    zh-Hant: ${name} 的一個 Pod 被刪除。
    zh-Hans: ${name} 的一个 Pod 被删除。
  symptom: stop
  run: ["kubectl delete pod ${pod} --wait=false"]
  protections:
  - &pre-stop
    title: &pre-stop-title
      en: a 10s preStop sleep
      zh-Hant: preStop 等待 10 秒
      zh-Hans: preStop 等待 10 秒
    say: &pre-stop-say
      en: A preStop hook runs before SIGTERM. While it sleeps, the old Pod still answers, and the Service has time to stop sending it requests.
      zh-Hant: preStop hook 在 SIGTERM 之前執行。它等待的期間，舊的 Pod 仍會回應，Service 也有時間停止把請求送過來。
      zh-Hans: preStop hook 在 SIGTERM 之前执行。它等待期间，旧的 Pod 仍会响应，Service 也有时间停止把请求发过来。
    needs: [no-pre-stop]
    run: [&sleep {container: {lifecycle: {preStop: {exec: null, httpGet: null, sleep: {seconds: 10}}}}}]
  - &replicas
    title:
      en: ${atLeastThree} replicas on different nodes
      zh-Hant: ${atLeastThree} 個副本分散在不同節點
      zh-Hans: ${atLeastThree} 个副本分散在不同节点
    say: &replicas-say
      en: The other Pods answer when one Pod or one node fails. That does not help against a mistake that all of them share.
      zh-Hant: 一個 Pod 或節點故障時，其他 Pod 會回應。但如果所有 Pod 都有同樣的錯誤，這就沒有幫助。
      zh-Hans: 一个 Pod 或节点故障时，其他 Pod 会响应。但如果所有 Pod 都有同样的错误，这就没有帮助。
    needs: [scalable, unspread, second-node]
    run:
    - &spread
      spec:
        replicas: ${atLeastThree}
        template:
          spec:
            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: DoNotSchedule
              nodeTaintsPolicy: Honor
              labelSelector: {matchLabels: "${labels}"}
              matchLabelKeys: [pod-template-hash]
  - &probe-and-pre-stop
    title:
      en: preStop and a readiness probe
      zh-Hant: preStop 加上就緒探測
      zh-Hans: preStop 加上就绪探针
    say: &both-say
      en: The hook keeps the old Pod answering for a while, and the probe keeps requests away from the new one until it answers.
      zh-Hant: hook 讓舊的 Pod 多回應一陣子，探測則讓新的 Pod 在能回應之前不會收到請求。
      zh-Hans: hook 让旧的 Pod 多响应一阵子，探针则让新的 Pod 在能响应之前不会收到请求。
    needs: [no-pre-stop]
    run:
    - *sleep
    - &probe {container: {readinessProbe: "${readinessProbe}"}}
  - &probe-beside-hook
    title: &probe-title
      en: a readiness probe
      zh-Hant: 就緒探測
      zh-Hans: 就绪探针
    say: &probe-say
      en: A Pod gets requests only while this check passes, and a rollout waits for it before it stops more old Pods.
      zh-Hant: Pod 只有在通過這項檢查時才會收到請求，滾動更新也會等它通過，才繼續停止舊的 Pod。
      zh-Hans: Pod 只有在通过这项检查时才会收到请求，滚动更新也会等它通过，才继续停止旧的 Pod。
    needs: [pre-stop]
    run: [*probe]
  - &pre-stop-and-grace
    title:
      en: preStop and a grace period of ${graceWithHook}s
      zh-Hant: preStop 加上 ${graceWithHook} 秒的寬限期
      zh-Hans: preStop 加上 ${graceWithHook} 秒的宽限期
    say: *pre-stop-say
    needs: [service, short-grace]
    run: [&room-for-hook {pod: {terminationGracePeriodSeconds: "${graceWithHook}"}}, *sleep]
  - &probe-pre-stop-and-grace
    title:
      en: preStop, a probe and ${graceWithHook}s of grace
      zh-Hant: preStop、就緒探測和 ${graceWithHook} 秒的寬限期
      zh-Hans: preStop、就绪探针和 ${graceWithHook} 秒的宽限期
    say: *both-say
    needs: [service, short-grace]
    run: [*room-for-hook, *sleep, *probe]
  - &grace
    title:
      en: a grace period of ${enoughGrace}s
      zh-Hant: ${enoughGrace} 秒的寬限期
      zh-Hans: ${enoughGrace} 秒的宽限期
    say:
      en: The preStop hook and the program's cleanup must both finish within this time, or the container is killed.
      zh-Hant: preStop hook 和程式的收尾工作都必須在這段時間內完成，否則容器會被強制終止。
      zh-Hans: preStop hook 和程序的收尾工作都必须在这段时间内完成，否则容器会被强制终止。
    needs: [slow-stop]
    run: [{pod: {terminationGracePeriodSeconds: "${enoughGrace}"}}]
  - &min-replicas
    title:
      en: "minReplicas: ${atLeastThree}, on different nodes"
      zh-Hant: "minReplicas: ${atLeastThree}，分散在不同節點"
      zh-Hans: "minReplicas: ${atLeastThree}，分散在不同节点"
    say: *replicas-say
    needs: [autoscaled, unspread, second-node]
    run:
    - kubectl patch hpa ${autoscaler} -p '{"spec":{"minReplicas":${atLeastThree}}}'
    - *spread
  lesson: zero-lost

- name: sigterm-ignored
  group: pods
  title:
    en: A Pod ignores SIGTERM
    zh-Hant: Pod 不理會 SIGTERM
    zh-Hans: Pod 不理会 SIGTERM
  words: [SIGKILL, "137", grace period, Terminating, PID 1, shell, trap, job]
  say:
    en: As a demonstration, podlab wraps the ${name} program in a shell, and then deletes its Pod.
    zh-Hant: 作為示範，podlab 改用 shell 啟動 ${name} 的程式，然後刪除它的 Pod。
    zh-Hans: 作为演示，podlab 改用 shell 启动 ${name} 的程序，然后删除它的 Pod。
  symptom: sigkill
  prefer: worker
  needs: [shell]
  prepare: [{container: {command: [sh, -c, "${command}; exit"], args: null}}]
  run: ["kubectl delete pod ${pod} --wait=false"]
  undo: ["${rollback}"]
  cost: stopping
  protections:
  - title:
      en: exec before the program
      zh-Hant: 在程式前加上 exec
      zh-Hans: 在程序前加上 exec
    say:
      en: With `exec`, the program replaces the shell as PID 1, and gets SIGTERM itself.
      zh-Hant: 加上 `exec`，程式會取代 shell 成為 PID 1，自己收到 SIGTERM。
      zh-Hans: 加上 `exec`，程序会取代 shell 成为 PID 1，自己收到 SIGTERM。
    run: [{container: {command: [sh, -c, "exec ${command}"]}}]
  - title:
      en: a grace period of 60s
      zh-Hant: 寬限期 60 秒
      zh-Hans: 宽限期 60 秒
    run: [{pod: {terminationGracePeriodSeconds: 60}}]
  - title:
      en: a trap in the shell
      zh-Hant: 在 shell 中設定 trap
      zh-Hans: 在 shell 中设置 trap
    say:
      en: The shell runs the program in the background, forwards SIGTERM to it, and waits for it to exit.
      zh-Hant: shell 在背景執行程式，把 SIGTERM 轉送給它，並等到它結束。
      zh-Hans: shell 在后台运行程序，把 SIGTERM 转发给它，并等到它结束。
    run: [{container: {command: [sh, -c, "${command} & trap 'kill $!; wait $!; exit $?' TERM; wait $!"]}}]
  lesson: sigterm

- name: crash
  group: pods
  title:
    en: A container crashes once
    zh-Hant: 容器當掉一次
    zh-Hans: 容器崩溃一次
  words: [kill, restart, container]
  say:
    en: The container ${container} in Pod ${pod} is killed once.
    zh-Hant: Pod ${pod} 中的容器 ${container} 被強制終止一次。
    zh-Hans: Pod ${pod} 中的容器 ${container} 被强制终止一次。
  symptom: crash
  run: ["fault KillContainer ${namespace}/${pod} ${container}"]
  protections:
  - &readiness {title: *probe-title, say: *probe-say, run: [*probe]}
  - &more-replicas
    title:
      en: ${twoMore} replicas
      zh-Hant: ${twoMore} 個副本
      zh-Hans: ${twoMore} 个副本
    say:
      en: A crash fails only the requests that go to that Pod. With more replicas, its share is smaller.
      zh-Hant: 當掉只會讓送往該 Pod 的請求失敗。副本越多，它分到的請求就越少。
      zh-Hans: 崩溃只会让发往该 Pod 的请求失败。副本越多，它分到的请求就越少。
    needs: [scalable, service]
    run: [{spec: {replicas: "${twoMore}"}}]
  lesson: crash-loop

- name: crash-loop
  group: pods
  title:
    en: A container keeps crashing
    zh-Hant: 容器不斷當掉
    zh-Hans: 容器不断崩溃
  words: [crash, CrashLoopBackOff, restart, Error, exit]
  say:
    en: podlab rolls out a version of ${name} that exits three seconds after it starts.
    zh-Hant: podlab 發布 ${name} 的一個新版本，它啟動三秒後就結束。
    zh-Hans: podlab 发布 ${name} 的一个新版本，它启动三秒后就退出。
  symptom: crash
  needs: [shell]
  run: [{container: {command: [sh, -c, "sleep 3; echo no config file; exit 1"]}}]
  undo: ["${rollback}"]
  protections:
  - *readiness
  - title: "minReadySeconds: 10"
    say:
      en: A new Pod must stay ready for this long before the rollout continues.
      zh-Hant: 新的 Pod 必須維持就緒這麼久，滾動更新才會繼續。
      zh-Hans: 新的 Pod 必须保持就绪这么久，滚动更新才会继续。
    run: [{spec: {minReadySeconds: 10}}]
  - &rollback
    title:
      en: a rollback after 30s
      zh-Hant: 30 秒後回滾
      zh-Hans: 30 秒后回滚
    after: 30s
    run: ["${rollback}"]
  lesson: crash-loop

- name: out-of-memory
  group: pods
  title:
    en: A container runs out of memory
    zh-Hant: 容器的記憶體不足
    zh-Hans: 容器的内存不足
  words: [memory, OOMKilled, "137", limit]
  say:
    en: podlab sets the memory limit of ${name} to ${tooLittleMemory}, which is below its simulated usage.
    zh-Hant: podlab 把 ${name} 的記憶體上限設為 ${tooLittleMemory}，低於它的模擬用量。
    zh-Hans: podlab 把 ${name} 的内存上限设为 ${tooLittleMemory}，低于它的模拟用量。
  symptom: out-of-memory
  run: ["kubectl set resources ${workload} -c ${container} --requests=memory=${tooLittleMemory} --limits=memory=${tooLittleMemory}"]
  undo: ["${rollback}"]
  protections:
  - *readiness
  - title:
      en: a limit of ${enoughMemory}, 30s later
      zh-Hant: 30 秒後把上限調成 ${enoughMemory}
      zh-Hans: 30 秒后把上限调成 ${enoughMemory}
    after: 30s
    run: [&enough-memory {container: {resources: {limits: {memory: "${enoughMemory}"}}}}]
  instead:
  - needs: [limited-placeholder]
    say:
      en: A process in Pod ${pod} takes more and more memory, until the container exceeds its limit of ${memoryLimit}.
      zh-Hant: Pod ${pod} 裡的一個行程不斷占用記憶體，直到容器超過 ${memoryLimit} 的上限。
      zh-Hans: Pod ${pod} 里的一个进程不断占用内存，直到容器超过 ${memoryLimit} 的上限。
    run: ["kubectl exec ${pod} -c ${container} -- tail /dev/zero || true"]
    undo: []
    protections:
    - *readiness
    - *more-replicas
  lesson: oom

- name: image-pull
  group: pods
  title:
    en: An image cannot be pulled
    zh-Hant: 無法拉取映像檔
    zh-Hans: 无法拉取镜像
  words: [ImagePullBackOff, ErrImagePull, tag, typo]
  say:
    en: podlab gives ${name} an image tag with a typo.
    zh-Hant: podlab 給 ${name} 一個打錯的映像檔標籤。
    zh-Hans: podlab 给 ${name} 一个拼错的镜像标签。
  symptom: pull-error
  run: ["kubectl set image ${workload} ${container}=${repository}:lates"]
  undo: ["${rollback}"]
  protections:
  - *rollback
  - &surge-first
    title: "maxUnavailable: 0"
    say:
      en: The rollout stops an old Pod only when a new one is ready.
      zh-Hant: 滾動更新要等新的 Pod 就緒，才會停止舊的 Pod。
      zh-Hans: 滚动更新要等新的 Pod 就绪，才会停止旧的 Pod。
    needs: [stateless, max-unavailable]
    run: [{spec: {strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}}}]
  - title: &recreate-title
      en: the Recreate strategy
      zh-Hant: Recreate 策略
      zh-Hans: Recreate 策略
    say: &recreate-say
      en: A rollout with this strategy stops all old Pods before it creates a new one.
      zh-Hant: 使用這個策略時，會先停止所有舊的 Pod，才建立新的。
      zh-Hans: 使用这个策略时，会先停止所有旧的 Pod，才创建新的。
    needs: [stateless]
    run: &recreate [{spec: {strategy: {type: Recreate, rollingUpdate: null}}}]
  lesson: image-pull

- name: liveness-fails
  group: pods
  title:
    en: A liveness probe fails
    zh-Hant: 存活探測失敗
    zh-Hans: 存活探针失败
  words: [probe, Unhealthy, startup, slow, restart]
  say:
    en: podlab delays the start of ${name} by 40s, and gives it a liveness probe that fails after three attempts, 5s apart.
    zh-Hant: podlab 讓 ${name} 延遲 40 秒才啟動，並給它一個每 5 秒試一次、失敗三次就放棄的存活探測。
    zh-Hans: podlab 让 ${name} 延迟 40 秒才启动，并给它一个每 5 秒试一次、失败三次就放弃的存活探针。
  symptom: probe-failure
  needs: [shell]
  run:
  - container:
      command: [sh, -c, "sleep 40; exec ${command}"]
      args: null
      livenessProbe: {exec: null, httpGet: null, grpc: null, tcpSocket: {port: "${port}"}, initialDelaySeconds: null, periodSeconds: 5, failureThreshold: 3, terminationGracePeriodSeconds: 5}
  undo: ["${rollback}"]
  protections:
  - title:
      en: a startup probe
      zh-Hant: 啟動探測
      zh-Hans: 启动探针
    say:
      en: The liveness probe begins only after the startup probe has passed, so a slow start is no longer mistaken for a hang.
      zh-Hant: 啟動探測通過之後，存活探測才會開始，所以啟動慢不再被當成卡住。
      zh-Hans: 启动探针通过之后，存活探针才会开始，所以启动慢不再被当成卡住。
    run: [{container: {startupProbe: {exec: null, httpGet: null, grpc: null, tcpSocket: {port: "${port}"}, periodSeconds: 2, failureThreshold: 30}}}]
  - *readiness
  lesson: probes

- name: not-ready
  group: pods
  title:
    en: A readiness probe fails
    zh-Hant: 就緒探測失敗
    zh-Hans: 就绪探针失败
  words: [unready, readiness, Unhealthy, endpoints, 0/1]
  say:
    en: Pod ${pod} starts failing its readiness probe. Its containers keep running.
    zh-Hant: Pod ${pod} 的就緒探測開始失敗，它的容器仍繼續執行。
    zh-Hans: Pod ${pod} 的就绪探针开始失败，它的容器仍继续运行。
  symptom: not-ready
  needs: [readiness-probe]
  run: ["kubectl annotate pod ${pod} podlab.dev/not-ready=true --overwrite"]
  # Unlike a name, a selector is no error if the Pod has been deleted meanwhile.
  undo: ["kubectl annotate pod --field-selector metadata.name=${pod} podlab.dev/not-ready-"]
  # With the default settings, a probe has to fail for 30s before the Pod counts as not ready.
  watch: 40s
  protections:
  - title:
      en: a second replica
      zh-Hant: 第二個副本
      zh-Hans: 第二个副本
    say:
      en: The Service sends all requests to the Pod that is still ready.
      zh-Hant: Service 會把所有請求送到仍然就緒的那個 Pod。
      zh-Hans: Service 会把所有请求发到仍然就绪的那个 Pod。
    needs: [scalable]
    run: [{spec: {replicas: "${atLeastTwo}"}}]
  - title:
      en: deleting the Pod after 45s
      zh-Hant: 45 秒後刪除該 Pod
      zh-Hans: 45 秒后删除该 Pod
    say:
      en: Kubernetes never restarts or replaces a Pod because it is not ready. Deleting it makes its controller create a new one.
      zh-Hant: Kubernetes 不會因為 Pod 未就緒就重新啟動或替換它。刪除它之後，控制器才會建立新的 Pod。
      zh-Hans: Kubernetes 不会因为 Pod 未就绪就重启或替换它。删除它之后，控制器才会创建新的 Pod。
    needs: [workload]
    after: 45s
    run: ["kubectl delete pod ${pod} --wait=false"]
  lesson: probes

- name: pending-selector
  group: pods
  title:
    en: No node has a Pod's label
    zh-Hant: 沒有節點具備 Pod 要的標籤
    zh-Hans: 没有节点具备 Pod 要的标签
  words: [nodeSelector, Pending, affinity, FailedScheduling]
  say:
    en: podlab adds a nodeSelector for disk=nvme to ${name}. No node has that label.
    zh-Hant: podlab 替 ${name} 加上 disk=nvme 的 nodeSelector，而沒有節點有這個標籤。
    zh-Hans: podlab 给 ${name} 加上 disk=nvme 的 nodeSelector，而没有节点有这个标签。
  symptom: pending
  run: [{pod: {nodeSelector: {disk: nvme}}}]
  undo: ["${rollback}"]
  cost: recovery
  protections:
  - title:
      en: that label on ${node}
      zh-Hant: 為 ${node} 加上該標籤
      zh-Hans: 为 ${node} 加上该标签
    run: ["kubectl label node ${node} disk=nvme --overwrite"]
  - *rollback
  lesson: taints

- name: pending-taint
  group: pods
  title:
    en: A taint keeps a Pod away
    zh-Hant: 污點擋住了 Pod
    zh-Hans: 污点挡住了 Pod
  words: [taint, toleration, NoSchedule, Pending, FailedScheduling]
  say:
    en: Every node gets a taint, and one ${name} Pod has to be replaced.
    zh-Hant: 每個節點都被加上污點，而 ${name} 的一個 Pod 需要替換。
    zh-Hans: 每个节点都被加上污点，而 ${name} 的一个 Pod 需要替换。
  symptom: pending
  needs: [workload]
  run:
  - kubectl taint nodes --all maintenance=yes:NoSchedule --overwrite
  - kubectl delete pod ${pod} --wait=false
  undo: [kubectl taint nodes --all maintenance-]
  protections:
  - title:
      en: a toleration
      zh-Hant: 容忍該污點
      zh-Hans: 容忍该污点
    say:
      en: A toleration allows a Pod on nodes that have this taint.
      zh-Hant: 容忍度讓 Pod 可以放到有這個污點的節點上。
      zh-Hans: 容忍度让 Pod 可以放到有这个污点的节点上。
    run: [{toleration: {key: maintenance, operator: Exists}}]
  - *replicas
  lesson: taints

- name: secret-missing
  group: pods
  title:
    en: A Secret is missing
    zh-Hant: Secret 不見了
    zh-Hans: Secret 不见了
  words: [secret, ConfigMap, CreateContainerConfigError, password, env, optional]
  say:
    en: As a demonstration, podlab makes ${name} read a password from a new Secret. It deletes the Secret, and ten seconds later a Pod.
    zh-Hant: 作為示範，podlab 讓 ${name} 從新的 Secret 讀取密碼。它刪除這個 Secret，十秒後再刪除一個 Pod。
    zh-Hans: 作为演示，podlab 让 ${name} 从新的 Secret 读取密码。它删除这个 Secret，十秒后再删除一个 Pod。
  symptom: start-error
  needs: [stateless]
  prepare:
  - &secret {apply: {apiVersion: v1, kind: Secret, metadata: {name: lab-password}, stringData: {password: open-sesame}}}
  - container: {env: [{name: LAB_PASSWORD, valueFrom: {secretKeyRef: {name: lab-password, key: password}}}]}
  run: [kubectl delete secret lab-password, sleep 10, "kubectl delete pod ${pod} --wait=false"]
  undo: [*secret, "${rollback}"]
  protections:
  - title: "optional: true"
    say:
      en: The container starts without the variable. That helps only if the program can run without it.
      zh-Hant: 容器會在沒有這個變數的情況下啟動。只有程式少了它也能運作時，這才有幫助。
      zh-Hans: 容器会在没有这个变量的情况下启动。只有程序少了它也能运行时，这才有帮助。
    run: [{container: {env: [{name: LAB_PASSWORD, valueFrom: {secretKeyRef: {name: lab-password, key: password, optional: true}}}]}}]
  - *replicas
  - title:
      en: a new Secret after 30s
      zh-Hant: 30 秒後補回 Secret
      zh-Hans: 30 秒后补回 Secret
    after: 30s
    run: [*secret]
  instead:
  - needs: [secret]
    say:
      en: podlab deletes the Secret ${secret}, which ${name} reads, and ten seconds later a Pod.
      zh-Hant: podlab 刪除 ${name} 讀取的 Secret ${secret}，十秒後再刪除一個 Pod。
      zh-Hans: podlab 删除 ${name} 读取的 Secret ${secret}，十秒后再删除一个 Pod。
    prepare: []
    run:
    - kubectl get secret ${secret} -o yaml > /tmp/${namespace}-${secret}.yaml
    - kubectl delete secret ${secret}
    - sleep 10
    - kubectl delete pod ${pod} --wait=false
    undo: &restore-secret ["kubectl create -f /tmp/${namespace}-${secret}.yaml"]
    protections:
    - *replicas
    - title:
        en: restoring the Secret after 30s
        zh-Hant: 30 秒後還原 Secret
        zh-Hans: 30 秒后恢复 Secret
      after: 30s
      run: *restore-secret
  lesson: config

- name: forbidden
  group: pods
  title:
    en: A Pod loses a permission
    zh-Hant: Pod 失去權限
    zh-Hans: Pod 失去权限
  words: [rbac, "403", Role, RoleBinding, ServiceAccount, permission]
  say:
    en: As a demonstration, podlab adds an init container to ${name} that lists ConfigMaps. It deletes the RoleBinding that allows this, and then a Pod.
    zh-Hant: 作為示範，podlab 替 ${name} 加上一個列出 ConfigMap 的 init 容器。它刪除允許這麼做的 RoleBinding，再刪除一個 Pod。
    zh-Hans: 作为演示，podlab 给 ${name} 加上一个列出 ConfigMap 的 init 容器。它删除允许这么做的 RoleBinding，再删除一个 Pod。
  symptom: crash
  needs: [stateless, no-policy]
  prepare:
  - apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: lab-reader}
      rules: [{apiGroups: [""], resources: [configmaps], verbs: [list]}]
  - &binding
    apply:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: lab-reader}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: lab-reader}
      subjects: [{kind: ServiceAccount, name: "${serviceAccount}", namespace: "${namespace}"}]
  - pod:
      automountServiceAccountToken: true
      initContainers:
      - name: lab-settings
        image: "registry.k8s.io/kubectl:v1.36.2"
        args: [get, configmaps]
        # A namespace may admit only restricted Pods.
        securityContext: {runAsNonRoot: true, runAsUser: 65532, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, seccompProfile: {type: RuntimeDefault}}
  run: [kubectl delete rolebinding lab-reader, "kubectl delete pod ${pod} --wait=false"]
  undo: [*binding, "${rollback}"]
  protections:
  - title:
      en: a Role with more verbs
      zh-Hant: 允許更多動作的 Role
      zh-Hans: 允许更多操作的 Role
    say:
      en: A Role only lists permissions. Nobody has them until a binding names the Role.
      zh-Hant: Role 只是列出權限。要有 binding 指向這個 Role，才有人擁有這些權限。
      zh-Hans: Role 只是列出权限。要有 binding 指向这个 Role，才有人拥有这些权限。
    run:
    - apply:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: lab-reader}
        rules: [{apiGroups: [""], resources: [configmaps], verbs: ["*"]}]
  - *replicas
  - title:
      en: a new RoleBinding after 30s
      zh-Hant: 30 秒後補回 RoleBinding
      zh-Hans: 30 秒后补回 RoleBinding
    after: 30s
    run: [*binding]
  lesson: forbidden

- name: no-endpoints
  group: services
  title:
    en: A Service selects no Pod
    zh-Hant: Service 選不到任何 Pod
    zh-Hans: Service 选不到任何 Pod
  words: [service, selector, labels, endpoints, connection refused, "503"]
  target: service
  say:
    en: The Service ${service} now selects a label that no Pod has.
    zh-Hant: Service ${service} 現在選取一個沒有 Pod 具備的標籤。
    zh-Hans: Service ${service} 现在选取一个没有 Pod 具备的标签。
  symptom: outage
  run: ["kubectl set selector service ${service} app=typo"]
  undo: &right-selector ["kubectl set selector service ${service} ${serviceSelector}"]
  protections:
  - *replicas
  - title:
      en: the right selector, 30s later
      zh-Hant: 30 秒後改回正確的選擇器
      zh-Hans: 30 秒后改回正确的选择器
    after: 30s
    run: *right-selector
  lesson: nothing-answers

- name: wrong-port
  group: services
  title:
    en: A Service has the wrong port
    zh-Hant: Service 的連接埠錯誤
    zh-Hans: Service 的端口错误
  words: [port, targetPort, connection refused, "502"]
  target: service
  say:
    en: The Service ${service} now sends requests to port 9999, where nothing listens.
    zh-Hant: Service ${service} 現在把請求送到沒有程式監聽的連接埠 9999。
    zh-Hans: Service ${service} 现在把请求送到没有程序监听的端口 9999。
  symptom: outage
  needs: [cluster-ip]
  run: [{service: {ports: [{port: "${servicePort}", targetPort: 9999}]}}]
  undo: &right-port [{service: {ports: [{port: "${servicePort}", targetPort: "${targetPort}"}]}}]
  protections:
  - *readiness
  - title:
      en: the right port, 30s later
      zh-Hant: 30 秒後改回正確的連接埠
      zh-Hans: 30 秒后改回正确的端口
    after: 30s
    run: *right-port
  lesson: nothing-answers

- name: broken-release
  group: services
  title:
    en: A broken release goes out
    zh-Hant: 發布了壞掉的版本
    zh-Hans: 发布了坏掉的版本
  words: [release, readiness, deploy, version, rollback]
  say:
    en: podlab rolls out a version of ${name} that starts, but never answers a request.
    zh-Hant: podlab 發布 ${name} 的一個新版本，它能啟動，但從不回應請求。
    zh-Hans: podlab 发布 ${name} 的一个新版本，它能启动，但从不响应请求。
  symptom: rollout
  needs: [service, shell]
  run: [{container: {command: [sh, -c, "trap exit TERM; sleep 86400 & wait"]}}]
  undo: ["${rollback}"]
  protections: [*readiness, *replicas, *surge-first, *rollback]
  lesson: rollout-undo

- name: rollout
  group: services
  title:
    en: A rollout happens under load
    zh-Hant: 在有流量時滾動更新
    zh-Hans: 在有流量时滚动更新
  words: [restart, update, zero downtime, maxUnavailable, preStop]
  say:
    en: Every ${name} Pod is replaced, as in any release.
    zh-Hant: ${name} 的每個 Pod 都被替換，就像每次發布一樣。
    zh-Hans: ${name} 的每个 Pod 都被替换，就像每次发布一样。
  symptom: rollout
  run: ["kubectl rollout restart ${workload}"]
  protections:
  - *readiness
  - *pre-stop
  - *probe-and-pre-stop
  - *pre-stop-and-grace
  - *probe-pre-stop-and-grace
  - *grace
  - *surge-first
  - {title: *recreate-title, say: *recreate-say, needs: [deployment, claim], run: *recreate}
  lesson: zero-lost

- name: traffic-spike
  group: services
  title:
    en: Traffic spikes
    zh-Hant: 流量暴增
    zh-Hans: 流量暴增
  words: [load, overload, autoscaler, hpa, scale, timeout]
  target: service
  say:
    en: For one minute, clients send up to 20 more requests per second to ${service}.
    zh-Hant: 在一分鐘內，一群訪客每秒向 ${service} 多送出最多 20 個請求。
    zh-Hans: 在一分钟内，一群访客每秒向 ${service} 多发出最多 20 个请求。
  symptom: injected
  needs: [visitors, no-policy]
  # The crowd is no part of the application, whose quota must not count it.
  # The pauses vary around 50 ms. A crowd in step with the visitors would always be just ahead of them, or just behind.
  run:
  - &crowd >-
    kubectl -n kube-system run crowd --rm -i --restart=Never --image=busybox:1.36 --
    sh -c 'for i in $(seq 1200); do wget -qO- -T 2 ${service}.${namespace}:${servicePort} & sleep 0.0$((20 + RANDOM % 61)); done >/dev/null 2>&1'
  # Without --force, the command would wait for ever if the Pod's node is off.
  undo: [&no-crowd kubectl -n kube-system delete pod crowd --force --ignore-not-found]
  protections:
  - *replicas
  - title:
      en: an autoscaler
      zh-Hant: 自動擴縮器
      zh-Hans: 自动扩缩器
    needs: [scalable, metrics]
    run: ["kubectl autoscale ${workload} --min=${replicas} --max=${twoMore} --cpu=50%"]
  lesson: spike

- name: metrics-down
  group: services
  title:
    en: An autoscaler gets no metrics
    zh-Hant: 自動擴縮器拿不到指標
    zh-Hans: 自动扩缩器获取不到指标
  words: [metrics-server, hpa, unknown, top, monitoring, FailedGetResourceMetric]
  target: service
  say:
    en: podlab gives ${name} an autoscaler. metrics-server is scaled to zero, and clients send up to 20 more requests per second for one minute.
    zh-Hant: podlab 為 ${name} 加上自動擴縮器。metrics-server 被縮減到零，接著一群訪客在一分鐘內每秒多送出最多 20 個請求。
    zh-Hans: podlab 为 ${name} 添加自动扩缩器。metrics-server 被缩容到零，接着一群访客在一分钟内每秒多发出最多 20 个请求。
  symptom: no-metrics
  needs: [scalable, metrics, visitors, no-policy]
  prepare:
  - apply:
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: {name: "${name}"}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: "${name}"}
        minReplicas: ${replicas}
        maxReplicas: ${twoMore}
        targetCPUUtilizationPercentage: 50
  run: [kubectl -n kube-system scale deployment/metrics-server --replicas=0, *crowd]
  undo:
  - *no-crowd
  - kubectl -n kube-system scale deployment/metrics-server --replicas=1
  - kubectl delete hpa ${name} --ignore-not-found
  protections:
  - *replicas
  - title:
      en: manual scaling 20s later
      zh-Hant: 20 秒後手動擴充
      zh-Hans: 20 秒后手动扩容
    after: 20s
    run: ["kubectl scale ${workload} --replicas=${twoMore}"]
  lesson: hpa

- name: database-down
  group: services
  title:
    en: The database is down
    zh-Hant: 資料庫停擺
    zh-Hans: 数据库宕机
  words: [db, dependency, liveness, cascade, orders, redis]
  target: cluster
  say:
    en: ${database} is stopped for one minute.
    zh-Hant: ${database} 停止一分鐘。
    zh-Hans: ${database} 停止一分钟。
  symptom: outage
  run:
  - kubectl scale ${database} --replicas=0
  - sleep 60
  - &database-back kubectl scale ${database} --replicas=${databaseReplicas}
  undo: [*database-back]
  protections:
  - title:
      en: a liveness probe on the database
      zh-Hant: 會詢問資料庫的存活探測
      zh-Hans: 会查询数据库的存活探针
    say:
      en: The kubelet restarts a container that fails this probe. That does not bring the database back, and it takes down pages that do not need it.
      zh-Hant: 沒通過這項探測的容器會被 kubelet 重新啟動。這救不回資料庫，還會讓不需要資料庫的頁面一起中斷。
      zh-Hans: 没通过这个探针的容器会被 kubelet 重启。这救不回数据库，还会让不需要数据库的页面一起中断。
    needs: [health-paths]
    run: [{container: {livenessProbe: {exec: null, tcpSocket: null, httpGet: {path: /healthz/db, port: "${port}"}, periodSeconds: 5}}}]
  - title:
      en: a liveness probe that does not
      zh-Hant: 不詢問資料庫的存活探測
      zh-Hans: 不查询数据库的存活探针
    say:
      en: This probe checks only whether the program itself responds, which is all that a restart can fix.
      zh-Hant: 這項探測只問程式本身有沒有回應，而重新啟動也只修得好這種問題。
      zh-Hans: 这个探针只检查程序本身有没有响应，而重启也只能解决这种问题。
    needs: [health-paths]
    run: [{container: {livenessProbe: {exec: null, tcpSocket: null, httpGet: {path: /healthz, port: "${port}"}, periodSeconds: 5}}}]
  - title:
      en: the database back after 20s
      zh-Hant: 20 秒後恢復資料庫
      zh-Hans: 20 秒后恢复数据库
    after: 20s
    run: [*database-back]
  lesson: health-check

- name: dns-down
  group: services
  title:
    en: DNS is down
    zh-Hant: DNS 停擺
    zh-Hans: DNS 停摆
  words: [dns, CoreDNS, name, resolve, nslookup]
  target: cluster
  say:
    en: CoreDNS is scaled to zero, so no name can be looked up.
    zh-Hant: CoreDNS 被縮減到零，任何名稱都無法解析。
    zh-Hans: CoreDNS 被缩减到零，任何名称都无法解析。
  symptom: outage
  run: [kubectl -n kube-system scale deployment/coredns --replicas=0]
  undo: &dns-back ["kubectl -n kube-system scale deployment/coredns --replicas=${dnsReplicas}"]
  watch: 40s
  protections:
  - title:
      en: CoreDNS back after 30s
      zh-Hant: 30 秒後恢復 CoreDNS
      zh-Hans: 30 秒后恢复 CoreDNS
    after: 30s
    run: *dns-back
  lesson: dns-outage

- name: policy-blocks
  group: services
  title:
    en: A policy blocks a call
    zh-Hant: 網路政策擋住了呼叫
    zh-Hans: 网络策略挡住了调用
  words: [NetworkPolicy, deny, firewall, timeout]
  say:
    en: podlab adds a NetworkPolicy that denies all traffic to ${name}.
    zh-Hant: podlab 加上一個 NetworkPolicy，拒絕所有送往 ${name} 的流量。
    zh-Hans: podlab 加上一个 NetworkPolicy，拒绝所有发往 ${name} 的流量。
  symptom: outage
  needs: [service, visitors, policies, no-policy]
  run:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: lab-deny}
      spec: {podSelector: {matchLabels: "${labels}"}}
  undo: [kubectl delete networkpolicy lab-deny]
  protections:
  - title:
      en: a policy that allows port ${port}
      zh-Hant: 允許連接埠 ${port} 的策略
      zh-Hans: 允许端口 ${port} 的策略
    run:
    - apply:
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: lab-allow}
        spec: {podSelector: {matchLabels: "${labels}"}, ingress: [{ports: [{port: "${port}"}]}]}
  lesson: lock-the-network

- name: claim-pending
  group: volumes
  title:
    en: A PVC gets no volume
    zh-Hant: PVC 得不到磁碟區
    zh-Hans: PVC 得不到卷
  words: [volume, pvc, StorageClass, Pending, unbound, storage]
  say:
    en: podlab gives ${name} a new PVC that names the StorageClass turbo, which does not exist.
    zh-Hant: podlab 給 ${name} 一個新的 PVC，它指定的 StorageClass turbo 並不存在。
    zh-Hans: podlab 给 ${name} 一个新的 PVC，它指定的 StorageClass turbo 并不存在。
  symptom: pending
  run:
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: lab-cache}
      spec: {storageClassName: turbo, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - pod:
      volumes: [{name: lab-cache, persistentVolumeClaim: {claimName: lab-cache}}]
      containers: [{name: "${container}", volumeMounts: [{name: lab-cache, mountPath: /lab-cache}]}]
  undo: ["${rollback}", kubectl delete pvc lab-cache --wait=false]
  cost: recovery
  protections:
  - title:
      en: a StorageClass of that name
      zh-Hant: 同名的 StorageClass
      zh-Hans: 同名的 StorageClass
    run: [&turbo {apply: {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: turbo}, provisioner: "${provisioner}"}}]
  - title:
      en: that StorageClass and one replica
      zh-Hant: 該 StorageClass 加上單一副本
      zh-Hans: 该 StorageClass 加上单个副本
    say:
      en: A ReadWriteOnce volume attaches to only one node, so replicas on other nodes could not start.
      zh-Hant: ReadWriteOnce 磁碟區只能掛接到一個節點，所以其他節點上的副本無法啟動。
      zh-Hans: ReadWriteOnce 卷只能挂接到一个节点，所以其他节点上的副本无法启动。
    needs: [scalable]
    run: [*turbo, {spec: {replicas: 1}}]
  - *rollback
  lesson: claims

- name: volume-full
  group: volumes
  title:
    en: A volume is full
    zh-Hant: 磁碟區滿了
    zh-Hans: 卷满了
  words: [full, No space left on device, expand, resize, pvc]
  target: claim
  say:
    en: podlab writes a ${claimMebibytes} MiB file to the PVC ${claim}, which is the size that the PVC requests.
    zh-Hant: podlab 向 PVC ${claim} 寫入 ${claimMebibytes} MiB 的檔案，正好是這個 PVC 要求的大小。
    zh-Hans: podlab 向 PVC ${claim} 写入 ${claimMebibytes} MiB 的文件，正好是这个 PVC 请求的大小。
  symptom: volume-full
  needs: [shell]
  run: ["kubectl exec ${pod} -c ${container} -- dd if=/dev/zero of=${mount}/lab-big bs=1M count=${claimMebibytes} || true"]
  check: kubectl exec ${pod} -c ${container} -- dd if=/dev/zero of=${mount}/lab-order bs=1M count=2
  undo: ["kubectl exec ${anyPod} -c ${container} -- rm -f ${mount}/lab-big ${mount}/lab-order"]
  cost: check
  protections:
  - title:
      en: doubling the PVC size
      zh-Hant: 容量加倍的 PVC
      zh-Hans: 容量加倍的 PVC
    run:
    - kubectl patch pvc ${claim} -p '{"spec":{"resources":{"requests":{"storage":"${twiceTheClaim}"}}}}'
    - sleep 70
  lesson: full-disk

- name: disk-on-dead-node
  group: volumes
  title:
    en: A disk is on a dead node
    zh-Hant: 磁碟在故障的節點上
    zh-Hans: 磁盘在故障的节点上
  words: [Multi-Attach, StatefulSet, database, out-of-service, Terminating, ContainerCreating, volume]
  target: claim
  say:
    en: ${node} loses power while ${name} uses the PVC ${claim} there.
    zh-Hant: ${name} 正在 ${node} 上使用 PVC ${claim}，而該節點斷電了。
    zh-Hans: ${name} 正在 ${node} 上使用 PVC ${claim}，而该节点断电了。
  symptom: node-out
  needs: [second-node]
  run: ["fault NodeDown ${node}"]
  undo: &power-on ["fault NodeUp ${node}"]
  cost: outage
  protections:
  - &out-of-service
    title:
      en: the out-of-service taint, 1m later
      zh-Hant: 1 分鐘後加上 out-of-service 污點
      zh-Hans: 1 分钟后加上 out-of-service 污点
    say:
      en: A StatefulSet replaces a Pod only when it is gone, and a dead node cannot confirm that. With this taint you confirm it, and the disk is detached too.
      zh-Hant: StatefulSet 要等 Pod 消失才會替換它，而故障的節點無法確認這件事。加上這個污點就是由你來確認，磁碟也會一併卸離。
      zh-Hans: StatefulSet 要等 Pod 消失才会替换它，而故障的节点无法确认这件事。加上这个污点就是由你来确认，磁盘也会一并分离。
    needs: [stateful]
    after: 1m
    run: ["kubectl taint node ${node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"]
  - &toleration
    title: "tolerationSeconds: 30"
    say:
      en: This is how long a Pod stays on a node that is NotReady before it is evicted. The default is 300s.
      zh-Hant: 這是 Pod 在 NotReady 的節點上停留多久才被驅逐。預設是 300 秒。
      zh-Hans: 这是 Pod 在 NotReady 的节点上停留多久才被驱逐。默认是 300 秒。
    run: [{toleration: {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}}]
  lesson: disk-elsewhere

- name: emptydir-lost
  group: volumes
  title:
    en: Data in an emptyDir is lost
    zh-Hant: emptyDir 裡的資料遺失
    zh-Hans: emptyDir 里的数据丢失
  words: [data, emptyDir, ephemeral, file, volume]
  say:
    en: As a demonstration, podlab adds an emptyDir to ${name}, saves a file in it, and deletes the Pod.
    zh-Hant: 作為示範，podlab 替 ${name} 加上一個 emptyDir，在裡面存一個檔案，然後刪除 Pod。
    zh-Hans: 作为演示，podlab 给 ${name} 加上一个 emptyDir，在里面存一个文件，然后删除 Pod。
  symptom: volume-removed
  needs: [stateless, shell]
  prepare:
  - pod:
      volumes: [{name: lab-notes, emptyDir: {}}]
      containers: [{name: "${container}", volumeMounts: [{name: lab-notes, mountPath: /lab-notes}]}]
  run:
  - kubectl exec ${pod} -c ${container} -- touch /lab-notes/order
  - kubectl delete pod ${pod}
  - kubectl rollout status ${workload} --timeout=3m
  check: kubectl exec ${newestPod} -c ${container} -- ls /lab-notes/order
  undo: ["${rollback}"]
  cost: data
  protections:
  - title:
      en: a PVC instead
      zh-Hant: 改用 PVC
      zh-Hans: 改用 PVC
    say:
      en: A PVC outlives its Pod. A ReadWriteOnce volume attaches to only one node, so the workload runs a single replica.
      zh-Hant: Pod 消失後 PVC 仍會保留。ReadWriteOnce 磁碟區只能掛接到一個節點，所以工作負載只執行一個副本。
      zh-Hans: Pod 消失后 PVC 仍会保留。ReadWriteOnce 卷只能挂接到一个节点，所以工作负载只运行一个副本。
    needs: [storage-class]
    run:
    - apply:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: lab-notes}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    - spec:
        replicas: 1
        template: {spec: {volumes: [{name: lab-notes, emptyDir: null, persistentVolumeClaim: {claimName: lab-notes}}]}}
  lesson: which-volume

- name: claim-deleted
  group: volumes
  title:
    en: A PVC is deleted
    zh-Hant: PVC 被刪除
    zh-Hans: PVC 被删除
  words: [pvc, Retain, reclaim, data, finalizer, volume]
  target: claim
  say:
    en: The PVC ${claim} is deleted. Ten seconds later, so is the Pod that uses it.
    zh-Hant: PVC ${claim} 被刪除，十秒後使用它的 Pod 也被刪除。
    zh-Hans: PVC ${claim} 被删除，十秒后使用它的 Pod 也被删除。
  symptom: volume-removed
  run:
  - kubectl delete pvc ${claim} --wait=false
  - sleep 10
  - kubectl delete pod ${pod}
  - sleep 10
  check: kubectl get pv ${volume}
  undo: [{apply: "${claimManifest}"}]
  cost: data
  protections:
  - title:
      en: the Retain reclaim policy
      zh-Hant: 回收策略 Retain
      zh-Hans: 回收策略 Retain
    say:
      en: The volume and its data remain when the PVC is deleted. An administrator can bind it to a new PVC.
      zh-Hant: PVC 被刪除後，磁碟區和資料都會保留。管理員可以把它交給新的 PVC。
      zh-Hans: PVC 被删除后，卷和数据都会保留。管理员可以把它交给新的 PVC。
    run:
    - kubectl patch pv ${volume} -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  lesson: claims

- name: quota-full
  group: quotas
  title:
    en: A quota is full
    zh-Hant: 配額用完了
    zh-Hans: 配额用完了
  words: [quota, ResourceQuota, exceeded, Forbidden, FailedCreate]
  say:
    en: ${name} is scaled to ${beyondQuota} replicas, exceeding resourcequota/${quota}.
    zh-Hant: ${name} 被擴充到 ${beyondQuota} 個副本，超過配額 ${quota} 的上限。
    zh-Hans: ${name} 被扩充到 ${beyondQuota} 个副本，超过配额 ${quota} 的上限。
  symptom: refused
  needs: [stateless]
  run: ["kubectl scale ${workload} --replicas=${beyondQuota}"]
  undo: &scale-back ["kubectl scale ${workload} --replicas=${replicas}"]
  cost: recovery
  protections:
  - title:
      en: a doubled quota
      zh-Hant: 加倍的配額
      zh-Hans: 加倍的配额
    run: [{quota: {hard: "${twiceTheQuota}"}}]
  - title:
      en: scaling back 30s later
      zh-Hant: 30 秒後縮減回去
      zh-Hans: 30 秒后缩减回去
    after: 30s
    run: *scale-back
  lesson: quota

- name: quota-blocks-rollout
  group: quotas
  title:
    en: A quota blocks a rollout
    zh-Hant: 配額擋住了滾動更新
    zh-Hans: 配额挡住了滚动更新
  words: [maxSurge, ResourceQuota, exceeded, FailedCreate, stuck]
  say:
    en: podlab limits the quota ${quota} to the ${podsInUse} running Pods, and starts a rollout of ${name}.
    zh-Hant: podlab 把配額 ${quota} 限制為執行中的 ${podsInUse} 個 Pod，然後開始滾動更新 ${name}。
    zh-Hans: podlab 把配额 ${quota} 限制为正在运行的 ${podsInUse} 个 Pod，然后开始滚动更新 ${name}。
  symptom: refused
  needs: [stateless]
  prepare: [{quota: {hard: {pods: "${podsInUse}"}}}]
  run: ["kubectl rollout restart ${workload}"]
  undo: [{quota: {hard: {pods: "${podsAllowed}"}}}, "${rollback}"]
  cost: recovery
  protections:
  - title:
      en: room for one more Pod
      zh-Hant: 多留一個 Pod 的空間
      zh-Hans: 多留一个 Pod 的空间
    run: [{quota: {hard: {pods: "${oneMorePod}"}}}]
  - title: "maxSurge: 0"
    say:
      en: The rollout stops an old Pod first, so it needs no room for an extra one.
      zh-Hant: 滾動更新會先停止一個舊的 Pod，所以不需要多一個 Pod 的空間。
      zh-Hans: 滚动更新会先停止一个旧的 Pod，所以不需要多一个 Pod 的空间。
    run: [{spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}}]
  lesson: surge

- name: default-limit
  group: quotas
  title:
    en: A default limit is too small
    zh-Hant: 預設上限太小
    zh-Hans: 默认上限太小
  words: [LimitRange, OOMKilled, memory, quota]
  say:
    en: podlab adds a LimitRange that gives new containers a memory limit of ${tooLittleMemory}, and restarts ${name}.
    zh-Hant: podlab 加上一個 LimitRange，把新容器的記憶體上限設為 ${tooLittleMemory}，然後重新啟動 ${name}。
    zh-Hans: podlab 加上一个 LimitRange，把新容器的内存上限设为 ${tooLittleMemory}，然后重启 ${name}。
  symptom: out-of-memory
  needs: [no-memory-setting]
  run:
  - apply:
      apiVersion: v1
      kind: LimitRange
      metadata: {name: lab-small}
      spec: {limits: [{type: Container, default: {memory: "${tooLittleMemory}"}}]}
  - kubectl rollout restart ${workload}
  undo: [kubectl delete limitrange lab-small, "${rollback}"]
  protections:
  - title:
      en: its own limit of ${enoughMemory}
      zh-Hant: 自己設定 ${enoughMemory} 的上限
      zh-Hans: 自己设置 ${enoughMemory} 的上限
    run: [*enough-memory]
  - *readiness
  lesson: quota

- name: cpu-throttled
  group: quotas
  title:
    en: A CPU limit is too low
    zh-Hant: CPU 上限太低
    zh-Hans: CPU 上限太低
  words: [throttled, throttling, cpu, limit, slow, "503", 節流, 限流, quota]
  say:
    en: podlab sets the CPU limit of ${name} to 30m. Above that, it is throttled, not killed.
    zh-Hant: podlab 把 ${name} 的 CPU 上限設為 30m。超過時它會被節流，而不是被終止。
    zh-Hans: podlab 把 ${name} 的 CPU 上限设为 30m。超过时它会被限流，而不是被终止。
  symptom: slow
  run: ["kubectl set resources ${workload} -c ${container} --requests=cpu=30m --limits=cpu=30m"]
  undo: ["${rollback}"]
  protections:
  - *replicas
  - title:
      en: a limit of 250m, 30s later
      zh-Hant: 30 秒後把上限調成 250m
      zh-Hans: 30 秒后把上限调成 250m
    after: 30s
    run: [{container: {resources: {limits: {cpu: 250m}}}}]
  lesson: pending-cpu

- name: master-down
  group: control-plane
  title:
    en: A master loses power
    zh-Hant: 一台 master 斷電
    zh-Hans: 一台 master 断电
  words: [master, high availability, ha, leader, election, apiserver, 當機, 宕机]
  target: master
  say:
    en: ${master} loses power.
    zh-Hant: ${master} 斷電了。
    zh-Hans: ${master} 断电了。
  symptom: node-out
  run: ["fault NodeDown ${master}"]
  undo: ["fault NodeUp ${master}"]
  cost: api
  protections:
  - title:
      en: one master
      zh-Hant: 一台 master
      zh-Hans: 一台 master
    masters: 1
  - &three-masters
    title:
      en: three masters
      zh-Hant: 三台 master
      zh-Hans: 三台 master
    masters: 3
  - &five-masters
    title:
      en: five masters
      zh-Hant: 五台 master
      zh-Hans: 五台 master
    masters: 5
  lesson: ha-masters

- name: quorum-lost
  group: control-plane
  title:
    en: etcd loses its quorum
    zh-Hant: etcd 失去法定人數
    zh-Hans: etcd 失去法定人数
  words: [quorum, majority, raft, high availability, masters]
  target: cluster
  say:
    en: "So many masters lose power that no majority remains: ${majority}."
    zh-Hant: 這些 master 斷電，剩下的不到多數：${majority}。
    zh-Hans: 这些 master 断电，剩下的不到多数：${majority}。
  symptom: no-writes
  run: ["for master in ${majority}; do fault NodeDown $master; done"]
  undo: ["for master in ${majority}; do fault NodeUp $master; done"]
  cost: api
  protections:
  - title:
      en: three masters, with the same ones failing
      zh-Hant: 三台 master，故障的仍是同樣幾台
      zh-Hans: 三台 master，故障的仍是同样几台
    masters: 3
  - title:
      en: five masters, with the same ones failing
      zh-Hant: 五台 master，故障的仍是同樣幾台
      zh-Hans: 五台 master，故障的仍是同样几台
    masters: 5
  lesson: quorum

- name: leader-cut-off
  group: control-plane
  title:
    en: etcd's leader is cut off
    zh-Hant: etcd 的 leader 被隔離
    zh-Hans: etcd 的 leader 被隔离
  words: [partition, split brain, election, raft]
  target: master
  say:
    en: A network partition cuts ${master} off from the other machines.
    zh-Hant: 網路不再連通 ${master} 與其他機器。
    zh-Hans: 网络不再连通 ${master} 与其他机器。
  symptom: node-out
  needs: [three-masters]
  run: ["fault Disconnect ${master}"]
  undo: ["fault Reconnect ${master}"]
  cost: api
  protections: [*five-masters]
  instead:
  - needs: [follower]
    title:
      en: An etcd follower is cut off
      zh-Hant: etcd 的一個 follower 斷線
      zh-Hans: etcd 的一个 follower 断网
  lesson: quorum

- name: api-server-down
  group: control-plane
  title:
    en: An API server stops
    zh-Hant: 一個 API server 停止
    zh-Hans: 一个 API server 停止
  words: [kube-apiserver, load balancer, connection refused, "6443"]
  target: master
  say:
    en: kube-apiserver is stopped on ${master}. The machine and its etcd member keep running.
    zh-Hant: ${master} 上的 kube-apiserver 被停止。這台機器和它的 etcd 成員仍繼續執行。
    zh-Hans: ${master} 上的 kube-apiserver 被停止。这台机器和它的 etcd 成员仍继续运行。
  symptom: injected
  run: ["fault StopComponent kube-apiserver ${master}"]
  undo: ["fault StartComponent kube-apiserver ${master}"]
  # The scheduler and the controller manager on that master give up their leases only after 10s.
  watch: 20s
  cost: api
  protections: [*three-masters]
  lesson: ha-masters

- name: etcd-slow
  group: control-plane
  title:
    en: etcd's disk is slow
    zh-Hant: etcd 的磁碟變慢
    zh-Hans: etcd 的磁盘变慢
  words: [fsync, slow disk, latency, election]
  target: master
  say:
    en: Each write to etcd's disk on ${master} now takes 2s.
    zh-Hant: ${master} 上的 etcd 現在每次寫入磁碟都要 2 秒。
    zh-Hans: ${master} 上的 etcd 现在每次写入磁盘都要 2 秒。
  symptom: injected
  # That is as long as the longest election timeout, so a leader always loses the lead.
  run: ["fault SlowDisk ${master} 2000"]
  undo: ["fault SlowDisk ${master} ${diskMillis}"]
  watch: 30s
  cost: recovery
  protections: [*three-masters]
  lesson: etcd-disk

- name: no-scheduler
  group: control-plane
  title:
    en: No scheduler runs
    zh-Hant: 排程器沒有在執行
    zh-Hans: 调度器没有在运行
  words: [scheduler, kube-scheduler, Pending]
  say:
    en: The scheduler is stopped on every master, and one ${name} Pod has to be replaced.
    zh-Hant: 每台 master 上的排程器都被停止，而 ${name} 的一個 Pod 需要替換。
    zh-Hans: 每台 master 上的调度器都被停止，而 ${name} 的一个 Pod 需要替换。
  symptom: no-leader
  needs: [workload]
  run: [fault StopComponent kube-scheduler, "kubectl delete pod ${pod} --wait=false"]
  undo: &start-scheduler [fault StartComponent kube-scheduler]
  protections:
  - *replicas
  - title:
      en: starting the scheduler after 30s
      zh-Hant: 30 秒後啟動排程器
      zh-Hans: 30 秒后启动调度器
    after: 30s
    run: *start-scheduler
  lesson: control-loop

- name: etcd-full
  group: control-plane
  title:
    en: etcd is full
    zh-Hant: etcd 滿了
    zh-Hans: etcd 满了
  words: [NOSPACE, database space exceeded, compact, defrag, alarm]
  target: cluster
  say:
    en: A client rewrites one large object until its old versions fill etcd.
    zh-Hant: 一個用戶端不斷改寫一個大物件，直到舊版本塞滿 etcd。
    zh-Hans: 一个用户端不断改写一个大对象，直到旧版本塞满 etcd。
  symptom: no-writes
  needs: [master-machines]
  run: [fault FillEtcd]
  undo: &make-room
  # A full etcd takes no writes, so after an interrupted repair this revision is compacted already.
  - ssh ${master} '${etcdctl} compact $(${etcdctl} get x -w json | jq .header.revision) || true'
  - ssh ${master} ${etcdctl} defrag --cluster
  - ssh ${master} ${etcdctl} alarm disarm
  cost: api
  protections:
  - *five-masters
  - title:
      en: compacting it 30s later
      zh-Hant: 30 秒後壓縮
      zh-Hans: 30 秒后压缩
    after: 30s
    run: *make-room
  lesson: etcd-disk

- name: certificates-expired
  group: control-plane
  title:
    en: The certificates expire
    zh-Hant: 憑證過期
    zh-Hans: 证书过期
  words: [x509, tls, kubeadm, renew, Unauthorized]
  target: cluster
  say:
    en: A year has passed, and nobody has renewed the certificates of the control plane.
    zh-Hant: 一年過去了，沒有人更新控制平面的憑證。
    zh-Hans: 一年过去了，没有人更新控制平面的证书。
  symptom: no-writes
  needs: [master-machines]
  run: [fault AgeCertificates 365]
  undo: &renew
  - for master in ${masters}; do ssh $master 'kubeadm certs renew all && crictl stop $(crictl ps -q --name "^(kube-|etcd)")'; done
  - scp ${master}:/etc/kubernetes/admin.conf ~/.kube/config
  cost: api
  protections:
  - title:
      en: renewing them 30s later
      zh-Hant: 30 秒後更新憑證
      zh-Hans: 30 秒后更新证书
    after: 30s
    run: *renew
  lesson: certificates

- name: node-down
  group: nodes
  title:
    en: A node loses power
    zh-Hant: 節點斷電
    zh-Hans: 节点断电
  words: [node, power off, poweroff, NotReady, dead, worker, toleration, 當機, 宕机]
  target: node
  say:
    en: ${node} loses power.
    zh-Hant: ${node} 斷電了。
    zh-Hans: ${node} 断电了。
  symptom: node-out
  run: ["fault NodeDown ${node}"]
  undo: *power-on
  protections: [*toleration, *replicas, *min-replicas, *readiness, *out-of-service]
  lesson: worker-dies

- name: drain
  group: nodes
  title:
    en: A node is drained
    zh-Hant: 節點被排空
    zh-Hans: 节点被排空
  words: [cordon, evict, maintenance, PodDisruptionBudget, pdb, SchedulingDisabled]
  target: node
  say:
    en: ${node} is drained for maintenance.
    zh-Hant: ${node} 因維護而被排空。
    zh-Hans: ${node} 因维护而被排空。
  symptom: eviction
  check: kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --timeout=2m
  undo: ["kubectl uncordon ${node}"]
  protections:
  - *replicas
  - title:
      en: ${atLeastThree} replicas and a disruption budget
      zh-Hant: ${atLeastThree} 個副本加上中斷預算
      zh-Hans: ${atLeastThree} 个副本加上中断预算
    say:
      en: The API server refuses an eviction that would leave too few Pods ready, so the drain has to wait.
      zh-Hant: 如果驅逐會讓就緒的 Pod 太少，API server 就會拒絕，drain 只好等待。
      zh-Hans: 如果驱逐会让就绪的 Pod 太少，API server 就会拒绝，drain 只好等待。
    needs: [scalable, unspread, second-node, no-budget]
    run:
    - *spread
    - apply:
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: "${name}"}
        spec: {maxUnavailable: 1, selector: {matchLabels: "${labels}"}}
  - *probe-and-pre-stop
  - *pre-stop-and-grace
  - *probe-pre-stop-and-grace
  - *grace
  - *probe-beside-hook
  - *min-replicas
  - {title: *pre-stop-title, say: *pre-stop-say, needs: [no-pre-stop, readiness-probe], run: [*sleep]}
  lesson: drain

- name: disk-full
  group: nodes
  title:
    en: A node's disk is full
    zh-Hant: 節點的磁碟滿了
    zh-Hans: 节点的磁盘满了
  words: [disk, DiskPressure, Evicted, ephemeral-storage]
  target: node
  say:
    en: Something fills the disk of ${node}.
    zh-Hant: 有東西塞滿了 ${node} 的磁碟。
    zh-Hans: 有东西塞满了 ${node} 的磁盘。
  symptom: node-out
  run: ["fault FillDisk ${node}"]
  undo: ["fault FreeDisk ${node}"]
  watch: 40s
  protections:
  - *replicas
  - title:
      en: a critical priority class
      zh-Hant: 關鍵等級的 PriorityClass
      zh-Hans: 关键级别的 PriorityClass
    say:
      en: The kubelet never evicts a critical Pod to free disk space. The disk stays full, and other Pods are still evicted, so use this sparingly.
      zh-Hant: kubelet 不會為了釋出磁碟空間而驅逐關鍵 Pod。磁碟仍然是滿的，其他 Pod 也仍會被驅逐，所以請謹慎使用。
      zh-Hans: kubelet 不会为了释放磁盘空间而驱逐关键 Pod。磁盘仍然是满的，其他 Pod 也仍会被驱逐，所以请谨慎使用。
    run: [{pod: {priorityClassName: system-cluster-critical}}]
  lesson: evicted

- name: kubelet-stopped
  group: nodes
  title:
    en: A kubelet stops
    zh-Hant: kubelet 停止
    zh-Hans: kubelet 停止
  words: [kubelet, NotReady, systemctl, Unknown]
  target: node
  say:
    en: The kubelet on ${node} is stopped. The containers there keep running.
    zh-Hant: ${node} 的 kubelet 被停止，那裡的容器仍繼續執行。
    zh-Hans: ${node} 的 kubelet 被停止，那里的容器仍继续运行。
  symptom: node-out
  run: ["fault StopComponent kubelet ${node}"]
  undo: ["fault StartComponent kubelet ${node}"]
  protections: [*toleration, *replicas]
  lesson: not-ready

- name: rack-down
  group: nodes
  title:
    en: A rack loses power
    zh-Hant: 機櫃斷電
    zh-Hans: 机柜断电
  words: [rack, hall, data centre, topologySpreadConstraints, 機架, 机架, 當機, 宕机]
  target: node
  say:
    en: Rack ${rack} and all its nodes lose power.
    zh-Hant: 機櫃 ${rack} 斷電了，裡面的每個節點也跟著斷電。
    zh-Hans: 机柜 ${rack} 断电了，里面的每个节点也随之断电。
  symptom: node-out
  run: ["${rackOff}"]
  undo: ["${rackOn}"]
  protections:
  - title:
      en: ${atLeastThree} replicas spread over the racks
      zh-Hant: ${atLeastThree} 個副本分散在各機櫃
      zh-Hans: ${atLeastThree} 个副本分散在各机柜
    say:
      en: Kubernetes has no concept of racks. It spreads Pods across the values of any node label that you specify.
      zh-Hant: Kubernetes 不認識機櫃。你指定節點的哪個標籤，它就依那個標籤的值分散 Pod。
      zh-Hans: Kubernetes 不认识机柜。你指定节点的哪个标签，它就按那个标签的值分散 Pod。
    needs: [scalable]
    run:
    - spec:
        replicas: ${atLeastThree}
        template:
          spec:
            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: hall/rack
              whenUnsatisfiable: DoNotSchedule
              nodeTaintsPolicy: Honor
              labelSelector: {matchLabels: "${labels}"}
              matchLabelKeys: [pod-template-hash]
  - *toleration
  - *out-of-service
  lesson: rack-117

- name: zone-down
  group: nodes
  title:
    en: A zone goes down
    zh-Hant: 可用區停擺
    zh-Hans: 可用区宕机
  words: [zone, availability zone, region, cloud, topologySpreadConstraints]
  target: node
  say:
    en: "Every node in zone ${zone} loses power: ${zoneNodes}."
    zh-Hant: 可用區 ${zone} 的每個節點都斷電了：${zoneNodes}。
    zh-Hans: 可用区 ${zone} 的每个节点都断电了：${zoneNodes}。
  symptom: node-out
  run: ["for node in ${zoneNodes}; do fault NodeDown $node; done"]
  undo: ["for node in ${zoneNodes}; do fault NodeUp $node; done"]
  protections:
  - title:
      en: ${atLeastThree} replicas spread over the zones
      zh-Hant: ${atLeastThree} 個副本分散在各可用區
      zh-Hans: ${atLeastThree} 个副本分散在各可用区
    say:
      en: The Pods in the other zones keep serving. A disk stays in its zone, so a database with one disk is still down.
      zh-Hant: 其他可用區的 Pod 會繼續回應。磁碟不會離開它的可用區，所以只有一顆磁碟的資料庫仍然會停擺。
      zh-Hans: 其他可用区的 Pod 会继续响应。磁盘不会离开它的可用区，所以只有一块磁盘的数据库仍然会宕机。
    needs: [scalable]
    run:
    - spec:
        replicas: ${atLeastThree}
        template:
          spec:
            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
              nodeTaintsPolicy: Honor
              labelSelector: {matchLabels: "${labels}"}
              matchLabelKeys: [pod-template-hash]
  - *toleration
  lesson: eggs

- name: node-cut-off
  group: network
  title:
    en: A node is cut off
    zh-Hant: 節點被隔離
    zh-Hans: 节点被隔离
  words: [network, partition, unreachable, NotReady, cable]
  target: node
  say:
    en: A network partition cuts ${node} off from the other machines.
    zh-Hant: 網路不再連通 ${node} 與其他機器。
    zh-Hans: 网络不再连通 ${node} 与其他机器。
  symptom: node-out
  run: ["fault Disconnect ${node}"]
  undo: ["fault Reconnect ${node}"]
  protections: [*toleration, *replicas]
  lesson: worker-dies

- name: slow
  group: network
  title:
    en: A workload's network is slow
    zh-Hant: 工作負載的網路變慢
    zh-Hans: 工作负载的网络变慢
  words: [latency, delay, lag, netem, 延遲, 延迟]
  say:
    en: Each TCP request to any ${name} Pod arrives ${delay} late. Its probes and its own calls are not delayed.
    zh-Hant: 送往 ${name} 的 Pod 的每個 TCP 請求都晚 ${delay} 才到。它的探測和它自己發出的呼叫不受影響。
    zh-Hans: 发往 ${name} 的 Pod 的每个 TCP 请求都晚 ${delay} 才到。它的探针和它自己发出的调用不受影响。
  symptom: slow
  run: ["kubectl annotate pod ${pods} podlab.dev/delay=${delay} --overwrite"]
  undo: &no-delay
  - kubectl get pod ${pods} --ignore-not-found -o name | xargs -I POD kubectl -n ${namespace} annotate POD podlab.dev/delay-
  cost: recovery
  protections:
  - title:
      en: ending the delay after 30s
      zh-Hant: 30 秒後結束延遲
      zh-Hans: 30 秒后结束延迟
    after: 30s
    run: *no-delay

- name: packet-loss
  group: network
  title:
    en: A node loses packets
    zh-Hant: 節點掉封包
    zh-Hans: 节点掉封包
  words: [slow, latency, timeout, lossy]
  target: node
  say:
    en: Half of the packets to and from ${node} are lost.
    zh-Hant: 進出 ${node} 的封包有一半遺失。
    zh-Hans: 进出 ${node} 的封包有一半丢失。
  symptom: injected
  needs: [visitors]
  run: ["fault LossyNetwork ${node} 50"]
  undo: ["fault LossyNetwork ${node} 0"]
  watch: 30s
  protections: [*readiness, *replicas]

- name: registry-down
  group: network
  title:
    en: The registry is down
    zh-Hant: 映像檔倉庫停擺
    zh-Hans: 镜像仓库停摆
  words: [registry, ImagePullBackOff, ErrImagePull, imagePullPolicy]
  say:
    en: podlab makes ${name} pull its image at every start. The registry goes down, and a Pod is deleted.
    zh-Hant: podlab 讓 ${name} 每次啟動都拉取映像檔。映像檔倉庫停止服務，然後一個 Pod 被刪除。
    zh-Hans: podlab 让 ${name} 每次启动都拉取镜像。镜像仓库停止服务，然后一个 Pod 被删除。
  symptom: pull-error
  prepare: [{container: {imagePullPolicy: Always}}]
  run: [fault RegistryDown, "kubectl delete pod ${pod} --wait=false"]
  undo: [fault RegistryUp, "${rollback}"]
  protections:
  - title: "imagePullPolicy: IfNotPresent"
    run: [{container: {imagePullPolicy: IfNotPresent}}]
  - *replicas
  lesson: image-pull
