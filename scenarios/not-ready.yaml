apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: not-ready
  labels: {track: operations, level: "2", order: "815"}
spec:
  title:
    en: The node that is NotReady
    zh-Hant: NotReady 的節點
    zh-Hans: NotReady 的节点
  summary:
    en: A maintenance script has broken three nodes in three ways. Log in, read the journal, and repair each one.
    zh-Hant: 一支維護指令稿用三種方式弄壞了三個節點。登入機器、讀 journal，把它們一一修好。
    zh-Hans: 一个维护脚本用三种方式弄坏了三个节点。登录机器、读 journal，把它们一一修好。
  minutes: 15
  maps: [CKA/troubleshooting]
  cluster:
    controlPlanes: 1
    nodes:
    - {name: node, count: 3}
  manifests:
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - {name: web, image: "podlab/web:1"}
  timeline:
  - at: 0s
    run:
    - >-
      ssh node-1 'sed -i s,/usr/bin/,/usr/local/bin/, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf;
      systemctl daemon-reload; systemctl restart kubelet'
    - ssh node-2 systemctl disable --now containerd
    - >-
      ssh node-3 'sed -i s,pki/ca.crt,pki/ca.pem, /var/lib/kubelet/config.yaml;
      sed -i s/:6443/:6433/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'
  steps:
  - say:
      en: |
        A colleague's maintenance script has just run on all three workers. Give it a minute, and watch what becomes of them (`esc +` speeds time up):

            kubectl get nodes
      zh-Hant: |
        同事的維護指令稿剛在三個工作節點上跑完。等一分鐘，看看它們會怎樣（`esc +` 可以加快時間）：

            kubectl get nodes
      zh-Hans: |
        同事的维护脚本刚在三个工作节点上跑完。等一分钟，看看它们会怎样（`esc +` 可以加快时间）：

            kubectl get nodes
    predict:
      ask:
        en: The kubelet of a node dies. What happens to the containers there?
        zh-Hant: 節點的 kubelet 掛了。上面的容器會怎樣？
        zh-Hans: 节点的 kubelet 挂了。上面的容器会怎样？
      options:
      - en: They stop with it
        zh-Hant: 跟著一起停止
        zh-Hans: 跟着一起停止
      - en: They keep running
        zh-Hant: 繼續執行
        zh-Hans: 继续运行
      - en: They move to another node at once
        zh-Hant: 立刻搬到別的節點
        zh-Hans: 立刻搬到别的节点
      answer: 1
      because:
        en: They are not children of the kubelet. `ssh node-1 crictl ps` shows that `web` still runs, but nobody restarts it or reports on it.
        zh-Hant: 容器不是 kubelet 的子行程。`ssh node-1 crictl ps` 顯示 `web` 還在執行，只是沒有人會重新啟動它或回報它的狀態。
        zh-Hans: 容器不是 kubelet 的子进程。`ssh node-1 crictl ps` 显示 `web` 还在运行，只是没有人会重启它或上报它的状态。
    goal:
      title:
        en: The cluster has noticed
        zh-Hant: 叢集察覺到了
        zh-Hans: 集群察觉到了
      expr: nodes().filter(n, !n.ready).size() == 3 || since_arrival() > 60
    hints:
    - en: The control plane waits 50 seconds for a heartbeat before it gives up on a node.
      zh-Hant: 控制平面會等心跳 50 秒，才會放棄一個節點。
      zh-Hans: 控制平面会等心跳 50 秒，才会放弃一个节点。
    - en: There is nothing to repair yet.
      zh-Hant: 現在還不用修任何東西。
      zh-Hans: 现在还不用修任何东西。
    - en: "Type: `sleep 60`"
      zh-Hant: 輸入：`sleep 60`
      zh-Hans: 输入：`sleep 60`
  - say:
      en: |
        All three say `NotReady`, but that word hides two different states. Compare their `Ready` conditions:

            kubectl describe node node-1 | grep '^  Ready'
            kubectl describe node node-2 | grep '^  Ready'
      zh-Hant: |
        三個都顯示 `NotReady`，但這個字背後有兩種不同的狀態。比較它們的 `Ready` condition：

            kubectl describe node node-1 | grep '^  Ready'
            kubectl describe node node-2 | grep '^  Ready'
      zh-Hans: |
        三个都显示 `NotReady`，但这个词背后有两种不同的状态。比较它们的 `Ready` condition：

            kubectl describe node node-1 | grep '^  Ready'
            kubectl describe node node-2 | grep '^  Ready'
    predict:
      ask:
        en: One is `Unknown`, the other `False`. On which node does the kubelet work?
        zh-Hant: 一個是 `Unknown`，另一個是 `False`。哪個節點的 kubelet 還在運作？
        zh-Hans: 一个是 `Unknown`，另一个是 `False`。哪个节点的 kubelet 还在工作？
      options:
      - en: On the one with `Unknown`
        zh-Hant: "`Unknown` 的那個"
        zh-Hans: "`Unknown` 的那个"
      - en: On the one with `False`
        zh-Hant: "`False` 的那個"
        zh-Hans: "`False` 的那个"
      - en: On neither
        zh-Hant: 兩個都沒有
        zh-Hans: 两个都没有
      answer: 1
      because:
        en: A kubelet writes `False` itself, and says why. `Unknown` is written by the control plane when it hears nothing.
        zh-Hant: "`False` 是 kubelet 自己寫的，還會說明原因。`Unknown` 是控制平面聽不到消息時寫的。"
        zh-Hans: "`False` 是 kubelet 自己写的，还会说明原因。`Unknown` 是控制平面收不到消息时写的。"
  - say:
      en: |
        `node-1` is silent, so go to the machine. The kubelet is a service of **systemd**. Ask how it is, what it has logged, and how it is started:

            ssh node-1 systemctl status kubelet
            ssh node-1 journalctl -u kubelet -n 6
            ssh node-1 systemctl cat kubelet

        The last `ExecStart` counts. **Your task:** get `node-1` Ready.
      zh-Hant: |
        `node-1` 沒有消息，所以要到機器上看。kubelet 是 **systemd** 的服務。問問它的狀態、日誌，以及它是怎麼啟動的：

            ssh node-1 systemctl status kubelet
            ssh node-1 journalctl -u kubelet -n 6
            ssh node-1 systemctl cat kubelet

        以最後一個 `ExecStart` 為準。**任務**：讓 `node-1` 變成 Ready。
      zh-Hans: |
        `node-1` 没有消息，所以要到机器上看。kubelet 是 **systemd** 的服务。问问它的状态、日志，以及它是怎么启动的：

            ssh node-1 systemctl status kubelet
            ssh node-1 journalctl -u kubelet -n 6
            ssh node-1 systemctl cat kubelet

        以最后一个 `ExecStart` 为准。**任务**：让 `node-1` 变成 Ready。
    predict:
      ask:
        en: You correct a unit file and run `systemctl restart kubelet`. Which version starts?
        zh-Hant: 你修正了 unit 檔，然後執行 `systemctl restart kubelet`。啟動的是哪個版本？
        zh-Hans: 你修正了 unit 文件，然后运行 `systemctl restart kubelet`。启动的是哪个版本？
      options:
      - en: The corrected one
        zh-Hant: 修正後的
        zh-Hans: 修正后的
      - en: The old one
        zh-Hant: 舊的
        zh-Hans: 旧的
      answer: 1
      because:
        en: systemd keeps its units in memory. It only warns that the file has changed, until you run `systemctl daemon-reload`.
        zh-Hant: systemd 把 unit 留在記憶體裡。在你執行 `systemctl daemon-reload` 之前，它只會警告檔案變了。
        zh-Hans: systemd 把 unit 留在内存里。在你运行 `systemctl daemon-reload` 之前，它只会警告文件变了。
    goal:
      title:
        en: node-1 is Ready
        zh-Hant: node-1 是 Ready
        zh-Hans: node-1 是 Ready
      expr: get('Node', 'node-1').ready
    hints:
    - en: "`203/EXEC` means that systemd could not run the program. Where is it really? `ssh node-1 which kubelet`"
      zh-Hant: "`203/EXEC` 表示 systemd 無法執行那個程式。它到底在哪裡？`ssh node-1 which kubelet`"
      zh-Hans: "`203/EXEC` 表示 systemd 无法运行那个程序。它到底在哪里？`ssh node-1 which kubelet`"
    - en: The wrong path is in the drop-in `10-kubeadm.conf`. Correct it with `vi` or `sed`, have systemd read it, and restart the kubelet.
      zh-Hant: 錯誤的路徑在 drop-in 檔 `10-kubeadm.conf` 裡。用 `vi` 或 `sed` 修正，讓 systemd 重新讀取，再重新啟動 kubelet。
      zh-Hans: 错误的路径在 drop-in 文件 `10-kubeadm.conf` 里。用 `vi` 或 `sed` 修正，让 systemd 重新读取，再重启 kubelet。
    - en: |
        Type:

            ssh node-1 'sed -i s,/local,, /lib/systemd/system/kubelet*.d/*.conf'
            ssh node-1 'systemctl daemon-reload; systemctl restart kubelet'
      zh-Hant: |
        輸入：

            ssh node-1 'sed -i s,/local,, /lib/systemd/system/kubelet*.d/*.conf'
            ssh node-1 'systemctl daemon-reload; systemctl restart kubelet'
      zh-Hans: |
        输入：

            ssh node-1 'sed -i s,/local,, /lib/systemd/system/kubelet*.d/*.conf'
            ssh node-1 'systemctl daemon-reload; systemctl restart kubelet'
  - say:
      en: |
        The kubelet of `node-2` has told you what it lacks: `container runtime is down`. The runtime is **containerd**, a service too, and `crictl` talks to it:

            ssh node-2 crictl ps
            ssh node-2 systemctl status containerd

        **Your task:** get `node-2` Ready, in a way that survives its next reboot.
      zh-Hant: |
        `node-2` 的 kubelet 已經說了它缺什麼：`container runtime is down`。容器執行環境是 **containerd**，它也是服務，`crictl` 就是和它溝通：

            ssh node-2 crictl ps
            ssh node-2 systemctl status containerd

        **任務**：讓 `node-2` 變成 Ready，而且下次重新開機後依然如此。
      zh-Hans: |
        `node-2` 的 kubelet 已经说了它缺什么：`container runtime is down`。容器运行时是 **containerd**，它也是服务，`crictl` 就是和它通信：

            ssh node-2 crictl ps
            ssh node-2 systemctl status containerd

        **任务**：让 `node-2` 变成 Ready，而且下次重启机器后依然如此。
    goal:
      title:
        en: node-2 is Ready, also after a reboot
        zh-Hant: node-2 是 Ready，重新開機後也是
        zh-Hans: node-2 是 Ready，重启机器后也是
      parts:
      - expr: get('Node', 'node-2').ready
        met: {en: node-2 is Ready, zh-Hant: node-2 是 Ready, zh-Hans: node-2 是 Ready}
        unmet:
          en: "`node-2` is not Ready."
          zh-Hant: "`node-2` 不是 Ready。"
          zh-Hans: "`node-2` 不是 Ready。"
      - script: ssh node-2 'systemctl is-enabled containerd && systemctl is-enabled kubelet'
        unmet:
          en: "`node-2` is Ready now, but one of its services would not start after a reboot."
          zh-Hant: "`node-2` 現在是 Ready，但重新開機後有一個服務不會啟動。"
          zh-Hans: "`node-2` 现在是 Ready，但重启机器后有一个服务不会启动。"
    hints:
    - en: Read both the `Active` line and the `Loaded` line of the status.
      zh-Hant: 狀態裡的 `Active` 和 `Loaded` 兩行都要看。
      zh-Hans: 状态里的 `Active` 和 `Loaded` 两行都要看。
    - en: "`start` is for now, and `enable` is for every boot. Neither does the other's job."
      zh-Hant: "`start` 管現在，`enable` 管每次開機。兩者不能互相取代。"
      zh-Hans: "`start` 管现在，`enable` 管每次开机。两者不能互相代替。"
    - en: "Type: `ssh node-2 systemctl enable --now containerd`"
      zh-Hant: 輸入：`ssh node-2 systemctl enable --now containerd`
      zh-Hans: 输入：`ssh node-2 systemctl enable --now containerd`
  - say:
      en: |
        `node-3` is yours. The kubelet reads two more files when it starts: its settings in `/var/lib/kubelet/config.yaml`, and its way to the API in `/etc/kubernetes/kubelet.conf`.

        **Your task:** get `node-3` Ready. Its kubelet must still log in as `system:node:node-3`, and still have a `clientCAFile` to check its own clients with.
      zh-Hant: |
        `node-3` 交給你。kubelet 啟動時還會讀兩個檔案：`/var/lib/kubelet/config.yaml` 是它的設定，`/etc/kubernetes/kubelet.conf` 是它連到 API 的方式。

        **任務**：讓 `node-3` 變成 Ready。它的 kubelet 仍須以 `system:node:node-3` 登入，也仍須有 `clientCAFile` 來檢查自己的用戶端。
      zh-Hans: |
        `node-3` 交给你。kubelet 启动时还会读两个文件：`/var/lib/kubelet/config.yaml` 是它的配置，`/etc/kubernetes/kubelet.conf` 是它连到 API 的方式。

        **任务**：让 `node-3` 变成 Ready。它的 kubelet 仍须以 `system:node:node-3` 登录，也仍须有 `clientCAFile` 来检查自己的客户端。
    goal:
      title:
        en: node-3 is Ready
        zh-Hant: node-3 是 Ready
        zh-Hans: node-3 是 Ready
      parts:
      - expr: get('Node', 'node-3').ready
        met: {en: node-3 is Ready, zh-Hant: node-3 是 Ready, zh-Hans: node-3 是 Ready}
        unmet:
          en: "`node-3` is not Ready. What are the last lines of its journal now?"
          zh-Hant: "`node-3` 不是 Ready。它的 journal 現在最後幾行是什麼？"
          zh-Hans: "`node-3` 不是 Ready。它的 journal 现在最后几行是什么？"
      - script: "ssh node-3 cat /var/lib/kubelet/config.yaml | yq -e '.authentication.x509.clientCAFile | length > 0'"
        met: {en: clientCAFile is set, zh-Hant: 已設定 clientCAFile, zh-Hans: 已设置 clientCAFile}
        unmet:
          en: "`config.yaml` has no `clientCAFile`. Without it the kubelet refuses the API server, and `kubectl logs` fails."
          zh-Hant: "`config.yaml` 沒有 `clientCAFile`。少了它，kubelet 會拒絕 API server，`kubectl logs` 就會失敗。"
          zh-Hans: "`config.yaml` 没有 `clientCAFile`。少了它，kubelet 会拒绝 API server，`kubectl logs` 就会失败。"
      - script: ssh node-3 kubectl --kubeconfig /etc/kubernetes/kubelet.conf auth whoami | grep -q system:node:node-3
        unmet:
          en: "`kubelet.conf` does not log in as `system:node:node-3`."
          zh-Hant: 用 `kubelet.conf` 登入的不是 `system:node:node-3`。
          zh-Hans: 用 `kubelet.conf` 登录的不是 `system:node:node-3`。
    hints:
    - en: "Start with `ssh node-3 journalctl -u kubelet -n 6`, and read it again after each repair. There is more than one fault."
      zh-Hant: 從 `ssh node-3 journalctl -u kubelet -n 6` 開始，每修一處就再讀一次。問題不只一個。
      zh-Hans: 从 `ssh node-3 journalctl -u kubelet -n 6` 开始，每修一处就再读一次。问题不止一个。
    - en: Compare `clientCAFile` with `ls /etc/kubernetes/pki`, and the `server` in `kubelet.conf` with that of another node. A kubelet that is `active` can still be calling the wrong port.
      zh-Hant: 把 `clientCAFile` 和 `ls /etc/kubernetes/pki` 比一比，再把 `kubelet.conf` 的 `server` 和別的節點比一比。`active` 的 kubelet 仍可能連錯連接埠。
      zh-Hans: 把 `clientCAFile` 和 `ls /etc/kubernetes/pki` 比一比，再把 `kubelet.conf` 的 `server` 和别的节点比一比。`active` 的 kubelet 仍可能连错端口。
    - en: |
        Type:

            ssh node-3 sed -i s/ca.pem/ca.crt/ /var/lib/kubelet/config.yaml
            ssh node-3 sed -i s/:6433/:6443/ /etc/kubernetes/kubelet.conf
            ssh node-3 systemctl restart kubelet
      zh-Hant: |
        輸入：

            ssh node-3 sed -i s/ca.pem/ca.crt/ /var/lib/kubelet/config.yaml
            ssh node-3 sed -i s/:6433/:6443/ /etc/kubernetes/kubelet.conf
            ssh node-3 systemctl restart kubelet
      zh-Hans: |
        输入：

            ssh node-3 sed -i s/ca.pem/ca.crt/ /var/lib/kubelet/config.yaml
            ssh node-3 sed -i s/:6433/:6443/ /etc/kubernetes/kubelet.conf
            ssh node-3 systemctl restart kubelet
  solutions:
  - name: correct-the-files
    run:
    - answer 2
    - wait-goal 70s
    - answer 2
    - next
    - answer 2
    - ssh node-1 'sed -i s,/local,, /lib/systemd/system/kubelet*.d/*.conf'
    - ssh node-1 'systemctl daemon-reload; systemctl restart kubelet'
    - wait-goal 20s
    - ssh node-2 systemctl enable --now containerd
    - wait-goal 20s
    - ssh node-3 sed -i s/ca.pem/ca.crt/ /var/lib/kubelet/config.yaml
    - ssh node-3 sed -i s/:6433/:6443/ /etc/kubernetes/kubelet.conf
    - ssh node-3 systemctl restart kubelet
    - wait-goal 20s
  - name: link-reboot-and-copy
    run:
    - answer 2
    - wait-goal 70s
    - answer 2
    - next
    - answer 2
    - ssh node-1 'mkdir -p /usr/local/bin; ln -s /usr/bin/kubelet /usr/local/bin/kubelet'
    - wait-goal 20s
    - ssh node-2 'systemctl enable containerd; reboot'
    - wait-goal 40s
    - scp node-1:/var/lib/kubelet/config.yaml node-3:/var/lib/kubelet/
    - scp node-1:/etc/kubernetes/kubelet.conf node-3:/etc/kubernetes/
    - ssh node-3 service kubelet restart
    - wait-goal 20s
  wrong:
  - name: delete-the-node
    run:
    - answer 2
    - wait-goal 70s
    - answer 2
    - next
    - answer 2
    - kubectl delete node node-1
    detect: nodes().size() < 4
    because:
      en: The Node is only a record of the machine, and the fault is still on the machine. Its kubelet will register it again once it can start.
      zh-Hant: Node 只是機器的一筆紀錄，問題還在機器上。等 kubelet 能啟動了，它會重新註冊。
      zh-Hans: Node 只是机器的一条记录，问题还在机器上。等 kubelet 能启动了，它会重新注册。
  - name: the-administrators-kubeconfig
    run:
    - answer 2
    - wait-goal 70s
    - answer 2
    - next
    - answer 2
    - ssh node-1 'sed -i s,/local,, /lib/systemd/system/kubelet*.d/*.conf; systemctl daemon-reload; systemctl restart kubelet'
    - wait-goal 20s
    - ssh node-2 systemctl enable --now containerd
    - wait-goal 20s
    - scp master-1:/etc/kubernetes/admin.conf node-3:/etc/kubernetes/kubelet.conf
    - ssh node-3 'sed -i s/ca.pem/ca.crt/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
    - wait 10s
    detect: >-
      since_arrival() > 45 && get('Node', 'node-3').ready &&
      script('ssh node-3 grep -q kubernetes-admin /etc/kubernetes/kubelet.conf')
    because:
      en: The node is Ready, but whoever gets onto this machine now owns the cluster. A kubelet needs its own identity, which may touch only its own node and Pods.
      zh-Hant: 節點是 Ready 了，但現在誰進得了這台機器，誰就掌握整個叢集。kubelet 需要自己的身分，那個身分只能動自己的節點和 Pod。
      zh-Hans: 节点是 Ready 了，但现在谁进得了这台机器，谁就掌握整个集群。kubelet 需要自己的身份，那个身份只能动自己的节点和 Pod。
  debrief:
    en: |
      Read the `Ready` condition first. `False` names the cause. With `Unknown`, go to the machine: `systemctl status kubelet`, then `journalctl -u kubelet`.

      | you read | look at |
      |---|---|
      | `203/EXEC` | `ExecStart`, in `systemctl cat kubelet` |
      | `unknown flag` | `/etc/default/kubelet`, `kubeadm-flags.env` |
      | `failed to load` | `/var/lib/kubelet/config.yaml` |
      | `connection refused` | `server` in `kubelet.conf`, or the API server |
      | `runtime is down` | `systemctl status containerd` |
      | `cni plugin not initialized` | `/etc/cni/net.d`, and the plugin's Pod |

      - `activating (auto-restart)` means that it fails at every start, here every 10 seconds.
      - A changed unit needs `daemon-reload` and a restart. The kubelet's own files need only the restart.
      - Check `is-enabled` before you leave, or the next reboot undoes your work.
    zh-Hant: |
      先看 `Ready` condition。`False` 會說出原因。如果是 `Unknown`，就到機器上：先 `systemctl status kubelet`，再 `journalctl -u kubelet`。

      | 讀到 | 去看 |
      |---|---|
      | `203/EXEC` | `systemctl cat kubelet` 裡的 `ExecStart` |
      | `unknown flag` | `/etc/default/kubelet`、`kubeadm-flags.env` |
      | `failed to load` | `/var/lib/kubelet/config.yaml` |
      | `connection refused` | `kubelet.conf` 的 `server`，或 API server |
      | `runtime is down` | `systemctl status containerd` |
      | `cni plugin not initialized` | `/etc/cni/net.d` 和外掛的 Pod |

      - `activating (auto-restart)` 表示每次啟動都失敗，這裡是每 10 秒一次。
      - 改了 unit 要 `daemon-reload` 再重新啟動。kubelet 自己的檔案只需要重新啟動。
      - 離開前檢查 `is-enabled`，否則下次重新開機就白修了。
    zh-Hans: |
      先看 `Ready` condition。`False` 会说出原因。如果是 `Unknown`，就到机器上：先 `systemctl status kubelet`，再 `journalctl -u kubelet`。

      | 读到 | 去看 |
      |---|---|
      | `203/EXEC` | `systemctl cat kubelet` 里的 `ExecStart` |
      | `unknown flag` | `/etc/default/kubelet`、`kubeadm-flags.env` |
      | `failed to load` | `/var/lib/kubelet/config.yaml` |
      | `connection refused` | `kubelet.conf` 的 `server`，或 API server |
      | `runtime is down` | `systemctl status containerd` |
      | `cni plugin not initialized` | `/etc/cni/net.d` 和插件的 Pod |

      - `activating (auto-restart)` 表示每次启动都失败，这里是每 10 秒一次。
      - 改了 unit 要 `daemon-reload` 再重启。kubelet 自己的文件只需要重启。
      - 离开前检查 `is-enabled`，否则下次重启机器就白修了。
