apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: api-down
  labels: {track: control-plane, level: "3", order: "82"}
spec:
  title:
    en: The API server does not come back
    zh-Hant: API server 回不來了
    zh-Hans: API server 回不来了
  summary:
    en: One edit of a manifest, and kubectl is gone. Find the cause without it, three times.
    zh-Hant: 改了一下 manifest，kubectl 就不能用了。不靠它找出原因，一共三次。
    zh-Hans: 改了一下清单，kubectl 就不能用了。不靠它找出原因，一共三次。
  minutes: 15
  maps: [CKA/troubleshooting, CKA/cluster-architecture]
  cluster:
    nodes: [{name: node, count: 1}]
    hostFiles:
      /etc/robots/tokens.csv: |
        7c1e-44ab,robot,1001
      /root/tidy-up.sh: |
        # Makes the control plane conform to the company's standard.
        kubectl create configmap tidied
        cd /etc/kubernetes
        mv pki/sa.key pki/sa.key.unused
        sed -i /etcd-servers/s/2379/2397/ manifests/kube-apiserver.yaml
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "podlab/web:1"}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec:
      selector: {app: web}
      ports: [{port: 80, targetPort: 8080}]
  load:
  - {name: shop, target: "http://web", rate: 1}
  settle: 8s
  steps:
  - say:
      en: |
        The API server is a **static Pod**: the kubelet runs it from a file, and restarts it when the file changes. An audit asks you to turn its profiler off. Do so, with this typo:

            ssh master-1
            cd /etc/kubernetes/manifests
            sed -i '/secure-port/a\    - --profilng=false' kube-apiserver.yaml
            kubectl get nodes
      zh-Hant: |
        API server 是 **static Pod**：kubelet 依照一個檔案執行它，檔案一變就重新啟動。稽核要求你關掉它的 profiler。請照做，連同這個錯字：

            ssh master-1
            cd /etc/kubernetes/manifests
            sed -i '/secure-port/a\    - --profilng=false' kube-apiserver.yaml
            kubectl get nodes
      zh-Hans: |
        API server 是**静态 Pod**：kubelet 按一个文件运行它，文件一变就重启。审计要求你关掉它的 profiler。请照做，连同这个错字：

            ssh master-1
            cd /etc/kubernetes/manifests
            sed -i '/secure-port/a\    - --profilng=false' kube-apiserver.yaml
            kubectl get nodes
    predict:
      ask:
        en: What does the API server do with a flag that it does not know?
        zh-Hant: API server 遇到不認得的旗標會怎麼做？
        zh-Hans: API server 遇到不认识的参数会怎么做？
      options:
      - en: It logs a warning and starts
        zh-Hant: 記錄警告，然後照常啟動
        zh-Hans: 记录警告，然后照常启动
      - en: The old one runs on until the new one is ready
        zh-Hant: 舊的繼續執行，直到新的就緒
        zh-Hans: 旧的继续运行，直到新的就绪
      - en: It exits, and there is no API
        zh-Hant: 它會結束，API 就沒了
        zh-Hans: 它会退出，API 就没了
      answer: 2
      because:
        en: A static Pod has no rolling update. The old container is stopped first, and the new one exits at once.
        zh-Hant: static Pod 沒有滾動更新。舊容器先被停掉，新的則立刻結束。
        zh-Hans: 静态 Pod 没有滚动更新。旧容器先被停掉，新的则立刻退出。
    goal:
      title:
        en: The API server is down
        zh-Hant: API server 停了
        zh-Hans: API server 停了
      parts:
      - expr: >-
          problems().exists(p, p.kind == 'CannotStart' && p.component == 'kube-apiserver')
        unmet:
          en: The API server has not failed to start.
          zh-Hant: API server 還沒有啟動失敗。
          zh-Hans: API server 还没有启动失败。
    hints:
    - en: "Nothing has to be applied: saving the file is enough."
      zh-Hant: 不必 apply，存檔就夠了。
      zh-Hans: 不必 apply，保存文件就够了。
    - en: The file is on master-1, and not on your workstation.
      zh-Hant: 檔案在 master-1 上，不在你的工作站。
      zh-Hans: 文件在 master-1 上，不在你的工作站。
    - en: |
        Run:

            ssh master-1
            cd /etc/kubernetes/manifests
            sed -i '/secure-port/a\    - --profilng=false' kube-apiserver.yaml
      zh-Hant: |
        執行：

            ssh master-1
            cd /etc/kubernetes/manifests
            sed -i '/secure-port/a\    - --profilng=false' kube-apiserver.yaml
      zh-Hans: |
        运行：

            ssh master-1
            cd /etc/kubernetes/manifests
            sed -i '/secure-port/a\    - --profilng=false' kube-apiserver.yaml
  - say:
      en: |
        `kubectl logs` needs the API server. `crictl` asks the container runtime of this machine instead, and `-a` includes containers that have exited:

            crictl ps -a --name apiserver
            crictl logs $(crictl ps -aq --name apiserver | head -1)

        **Your task:** correct the flag in `kube-apiserver.yaml`, with `vi`, `nano` or `sed`. It is called `--profiling`.
      zh-Hant: |
        `kubectl logs` 需要 API server。`crictl` 則是直接詢問這台機器的容器執行環境，加上 `-a` 會連已結束的容器一起列出：

            crictl ps -a --name apiserver
            crictl logs $(crictl ps -aq --name apiserver | head -1)

        **任務：**用 `vi`、`nano` 或 `sed` 修正 `kube-apiserver.yaml` 裡的旗標。它叫做 `--profiling`。
      zh-Hans: |
        `kubectl logs` 需要 API server。`crictl` 则是直接询问这台机器的容器运行时，加上 `-a` 会连已退出的容器一起列出：

            crictl ps -a --name apiserver
            crictl logs $(crictl ps -aq --name apiserver | head -1)

        **任务：**用 `vi`、`nano` 或 `sed` 修正 `kube-apiserver.yaml` 里的参数。它叫做 `--profiling`。
    goal:
      title:
        en: The API server runs with --profiling=false
        zh-Hant: API server 以 --profiling=false 執行
        zh-Hans: API server 以 --profiling=false 运行
      parts:
      - expr: >-
          !problems().exists(p, p.kind == 'CannotStart') && components('kube-apiserver').all(c, c.up)
        met: {en: the control plane runs, zh-Hant: 控制平面在運作, zh-Hans: 控制平面在运行}
        unmet:
          en: A component of the control plane does not run.
          zh-Hant: 控制平面有元件沒有在執行。
          zh-Hans: 控制平面有组件没有在运行。
      - expr: >-
          pods('kube-system', 'component=kube-apiserver').exists(p, '--profiling=false' in p.spec.containers[0].command)
        unmet:
          en: Its Pod does not have `--profiling=false` yet.
          zh-Hant: 它的 Pod 還沒有 `--profiling=false`。
          zh-Hans: 它的 Pod 还没有 `--profiling=false`。
    hints:
    - en: The last line of the log names the flag.
      zh-Hant: 日誌的最後一行指出了是哪個旗標。
      zh-Hans: 日志的最后一行指出了是哪个参数。
    - en: "Keep no copy of the file in its folder: the kubelet runs every file there."
      zh-Hant: 不要把備份留在同一個資料夾：kubelet 會執行那裡的每個檔案。
      zh-Hans: 不要把备份留在同一个文件夹：kubelet 会运行那里的每个文件。
    - en: |
        Run:

            sed -i s/profilng/profiling/ kube-apiserver.yaml
      zh-Hant: |
        執行：

            sed -i s/profilng/profiling/ kube-apiserver.yaml
      zh-Hans: |
        运行：

            sed -i s/profilng/profiling/ kube-apiserver.yaml
  - say:
      en: |
        A robot is to log in with the token in `/etc/robots/tokens.csv`. This flag is spelt correctly, and the file exists:

            f=--token-auth-file=/etc/robots/tokens.csv
            sed -i "/secure-port/a\    - $f" kube-apiserver.yaml

        **Your task:** find out why the server fails again, and get it to start with that file.
      zh-Hant: |
        有個機器人要用 `/etc/robots/tokens.csv` 裡的 token 登入。這個旗標沒有拼錯，檔案也確實存在：

            f=--token-auth-file=/etc/robots/tokens.csv
            sed -i "/secure-port/a\    - $f" kube-apiserver.yaml

        **任務：**找出伺服器又失敗的原因，並讓它帶著那個檔案啟動。
      zh-Hans: |
        有个机器人要用 `/etc/robots/tokens.csv` 里的令牌登录。这个参数没有拼错，文件也确实存在：

            f=--token-auth-file=/etc/robots/tokens.csv
            sed -i "/secure-port/a\    - $f" kube-apiserver.yaml

        **任务：**找出服务器又失败的原因，并让它带着那个文件启动。
    goal:
      title:
        en: The robot can log in
        zh-Hant: 機器人可以登入
        zh-Hans: 机器人可以登录
      parts:
      - expr: >-
          !problems().exists(p, p.kind == 'CannotStart') && components('kube-apiserver').all(c, c.up)
        met: {en: the control plane runs, zh-Hant: 控制平面在運作, zh-Hans: 控制平面在运行}
        unmet:
          en: A component of the control plane does not run.
          zh-Hant: 控制平面有元件沒有在執行。
          zh-Hans: 控制平面有组件没有在运行。
      - script: >-
          KUBECONFIG=/dev/null kubectl -s https://balancer:6443 --insecure-skip-tls-verify --token=7c1e-44ab auth whoami | grep -q robot
        unmet:
          en: The server does not know the robot's token.
          zh-Hant: 伺服器不認得機器人的 token。
          zh-Hans: 服务器不认识机器人的令牌。
    hints:
    - en: Read the log. Whose file system is it talking about?
      zh-Hant: 讀日誌。它說的是誰的檔案系統？
      zh-Hans: 读日志。它说的是谁的文件系统？
    - en: A container sees only what is mounted. Add a `hostPath` under `volumes` and an entry under `volumeMounts`, or move the file to a folder that has them.
      zh-Hant: 容器只看得到掛載進去的東西。在 `volumes` 加上 `hostPath`，並在 `volumeMounts` 加一項；或把檔案搬到已經掛載的資料夾。
      zh-Hans: 容器只看得到挂载进去的东西。在 `volumes` 加上 `hostPath`，并在 `volumeMounts` 加一项；或把文件移到已经挂载的文件夹。
    - en: |
        Run:

            v='- {name: robots, hostPath: {path: /etc/robots}}'
            m='- {name: robots, mountPath: /etc/robots}'
            sed -i -e "/^  volumes:/a\  $v" -e "/Mounts:/a\    $m" kube-api*
      zh-Hant: |
        執行：

            v='- {name: robots, hostPath: {path: /etc/robots}}'
            m='- {name: robots, mountPath: /etc/robots}'
            sed -i -e "/^  volumes:/a\  $v" -e "/Mounts:/a\    $m" kube-api*
      zh-Hans: |
        运行：

            v='- {name: robots, hostPath: {path: /etc/robots}}'
            m='- {name: robots, mountPath: /etc/robots}'
            sed -i -e "/^  volumes:/a\  $v" -e "/Mounts:/a\    $m" kube-api*
  - say:
      en: |
        A colleague has left a script. Run it without reading it, as the colleague did:

            bash /root/tidy-up.sh

        **Your task:** bring the API server back. A program stops at its first error, so read the log again after each repair.
      zh-Hant: |
        同事留下了一個腳本。像那位同事一樣，不看內容就執行它：

            bash /root/tidy-up.sh

        **任務：**讓 API server 恢復。程式遇到第一個錯誤就會停下，所以每修好一處就再讀一次日誌。
      zh-Hans: |
        同事留下了一个脚本。像那位同事一样，不看内容就运行它：

            bash /root/tidy-up.sh

        **任务：**让 API server 恢复。程序遇到第一个错误就会停下，所以每修好一处就再读一次日志。
    goal:
      title:
        en: The API server works after the script
        zh-Hant: 執行腳本之後，API server 恢復運作
        zh-Hans: 运行脚本之后，API server 恢复工作
      parts:
      - expr: >-
          exists('ConfigMap', 'default', 'tidied')
        met: {en: the script has run, zh-Hant: 指令稿已執行, zh-Hans: 脚本已运行}
        unmet:
          en: The script has not been run.
          zh-Hant: 還沒有執行腳本。
          zh-Hans: 还没有运行脚本。
      - expr: >-
          !problems().exists(p, p.kind == 'CannotStart') && components('kube-apiserver').all(c, c.up)
        met: {en: the control plane runs, zh-Hant: 控制平面在運作, zh-Hans: 控制平面在运行}
        unmet:
          en: A component of the control plane does not run.
          zh-Hant: 控制平面有元件沒有在執行。
          zh-Hans: 控制平面有组件没有在运行。
      hold: 5s
    hints:
    - en: "`ls /etc/kubernetes/pki` shows what became of the key."
      zh-Hant: "`ls /etc/kubernetes/pki` 可以看出金鑰怎麼了。"
      zh-Hans: "`ls /etc/kubernetes/pki` 可以看出密钥怎么了。"
    - en: A container that runs and still does not answer may be waiting for etcd. Compare `--etcd-servers` with `--listen-client-urls` in `etcd.yaml`.
      zh-Hant: 容器在執行卻不回應，可能是在等 etcd。比較 `--etcd-servers` 和 `etcd.yaml` 裡的 `--listen-client-urls`。
      zh-Hans: 容器在运行却不响应，可能是在等 etcd。比较 `--etcd-servers` 和 `etcd.yaml` 里的 `--listen-client-urls`。
    - en: |
        Run:

            mv ../pki/sa.key.unused ../pki/sa.key
            sed -i s/:2397/:2379/ kube-apiserver.yaml
      zh-Hant: |
        執行：

            mv ../pki/sa.key.unused ../pki/sa.key
            sed -i s/:2397/:2379/ kube-apiserver.yaml
      zh-Hans: |
        运行：

            mv ../pki/sa.key.unused ../pki/sa.key
            sed -i s/:2397/:2379/ kube-apiserver.yaml
  solutions:
  - name: mount-the-folder
    run:
    - answer 3
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      sed -i '/secure-port/a\    - --profilng=false' kube-apiserver.yaml
      END
    - wait-goal 1m
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      sed -i s/profilng/profiling/ kube-apiserver.yaml
      END
    - wait-goal 1m
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      f=--token-auth-file=/etc/robots/tokens.csv
      sed -i "/secure-port/a\    - $f" kube-apiserver.yaml
      sleep 3
      v='- {name: robots, hostPath: {path: /etc/robots}}'
      m='- {name: robots, mountPath: /etc/robots}'
      sed -i -e "/^  volumes:/a\  $v" -e "/Mounts:/a\    $m" kube-api*
      END
    - wait-goal 1m
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      bash /root/tidy-up.sh
      sleep 3
      mv ../pki/sa.key.unused ../pki/sa.key
      sed -i s/:2397/:2379/ kube-apiserver.yaml
      END
  - name: use-a-mounted-folder
    run:
    - answer 3
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      sed -i '/secure-port/a\    - --profilng=false' kube-apiserver.yaml
      END
    - wait-goal 1m
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      sed -i 's/--profilng.*/--profiling=false/' kube-apiserver.yaml
      END
    - wait-goal 1m
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      cp /etc/robots/tokens.csv ../pki
      f=--token-auth-file=/etc/kubernetes/pki/tokens.csv
      sed -i "/secure-port/a\    - $f" kube-apiserver.yaml
      END
    - wait-goal 1m
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      bash /root/tidy-up.sh
      sleep 3
      sed -i -e s/:2397/:2379/ -e 's/sa.key/&.unused/' kube-apiserver.yaml
      END
  wrong:
  - name: take-the-manifest-away
    run:
    - answer 3
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      sed -i '/secure-port/a\    - --profilng=false' kube-apiserver.yaml
      END
    - wait-goal 1m
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      mv kube-apiserver.yaml /root
      END
    - wait 3s
    detect: components('kube-apiserver').all(c, !c.up) && !problems().exists(p, p.kind == 'CannotStart')
    because:
      en: Without its manifest the API server no longer fails, but it does not run either. Correct the file, and put it back.
      zh-Hant: 沒有 manifest，API server 不再失敗，但也不會執行。請修正檔案，再放回去。
      zh-Hans: 没有清单，API server 不再失败，但也不会运行。请修正文件，再放回去。
  - name: move-etcd-too
    run:
    - answer 3
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      sed -i '/secure-port/a\    - --profilng=false' kube-apiserver.yaml
      END
    - wait-goal 1m
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      sed -i s/profilng/profiling/ kube-apiserver.yaml
      END
    - wait-goal 1m
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      f=--token-auth-file=/etc/robots/tokens.csv
      sed -i "/secure-port/a\    - $f" kube-apiserver.yaml
      v='- {name: robots, hostPath: {path: /etc/robots}}'
      m='- {name: robots, mountPath: /etc/robots}'
      sed -i -e "/^  volumes:/a\  $v" -e "/Mounts:/a\    $m" kube-api*
      END
    - wait-goal 1m
    - |
      ssh master-1 bash <<'END'
      cd /etc/kubernetes/manifests
      bash /root/tidy-up.sh
      sed -i s/:2379/:2397/g etcd.yaml
      END
    - wait 3s
    detect: problems().exists(p, p.kind == 'CannotStart' && p.component == 'etcd')
    because:
      en: etcd was healthy, and now it is part of the outage. Undo the change that broke things before you make another.
      zh-Hant: etcd 本來是正常的，現在也成了故障的一部分。先復原造成問題的變更，再改別的。
      zh-Hans: etcd 本来是正常的，现在也成了故障的一部分。先撤销造成问题的变更，再改别的。
  debrief:
    en: |
      **Without the API, ask the machine.** The customers noticed nothing, as the **Requests** view (`esc tab`) shows, so there is time to read.

      | `crictl ps -a` shows | look at |
      |---|---|
      | an exited container | `crictl logs`: a flag, or a file |
      | a running one | `crictl logs`: the way to etcd |
      | none | `journalctl -u kubelet`: the YAML |

      A changed manifest starts a new Pod. A mended file does not: the kubelet waits for its back-off of up to five minutes, unless you restart it.

      Copy a manifest to another folder before you edit it.
    zh-Hant: |
      **沒有 API 時，就問機器。**從**請求**畫面（`esc tab`）可以看到，顧客什麼都沒察覺，所以你有時間慢慢讀。

      | `crictl ps -a` 顯示 | 該看哪裡 |
      |---|---|
      | 已結束的容器 | `crictl logs`：旗標或檔案 |
      | 執行中的容器 | `crictl logs`：連到 etcd 的路 |
      | 沒有容器 | `journalctl -u kubelet`：YAML |

      manifest 一變就會啟動新的 Pod，修好別的檔案則不會：除非重新啟動 kubelet，否則它會等 back-off，最長五分鐘。

      編輯 manifest 之前，先複製一份到別的資料夾。
    zh-Hans: |
      **没有 API 时，就问机器。**从**请求**视图（`esc tab`）可以看到，顾客什么都没察觉，所以你有时间慢慢读。

      | `crictl ps -a` 显示 | 该看哪里 |
      |---|---|
      | 已退出的容器 | `crictl logs`：参数或文件 |
      | 运行中的容器 | `crictl logs`：连到 etcd 的路 |
      | 没有容器 | `journalctl -u kubelet`：YAML |

      清单一变就会启动新的 Pod，修好别的文件则不会：除非重启 kubelet，否则它会等退避，最长五分钟。

      编辑清单之前，先复制一份到别的文件夹。
