# The texts of incidents. `${name}` is filled in by src/learning/scenario/incident.
title: {en: "Incident ${number}: ${application}", zh-Hant: "事故 ${number}：${application}", zh-Hans: "事故 ${number}：${application}"}
summary:
  en: Something is wrong with an application. You get only what its users would report.
  zh-Hant: 有個應用程式出了問題。你只會得到使用者會回報的那些資訊。
  zh-Hans: 有个应用程序出了问题。你只会得到用户会报告的那些信息。
userReports:
  en: A user reports, “${complaint}” They tried `${url}`.
  zh-Hant: 有使用者回報：「${complaint}」他們開啟的是 `${url}`。
  zh-Hans: 有用户报告：“${complaint}”他们打开的是 `${url}`。
monitoringReports:
  en: The monitoring reports that `${object}` does not keep all its Pods ready.
  zh-Hant: 監控系統回報：`${object}` 的 Pod 無法全部保持就緒。
  zh-Hans: 监控系统报告：`${object}` 的 Pod 无法全部保持就绪。
briefing:
  en: |
    ${about}

    The last release installed it in the namespace `${namespace}`, by running `~/${folder}/deploy.sh`. Its files are in
    that folder. ${count} Any repair counts, unless it removes a protection such as a probe or a policy.

    All nodes have to be Ready too. You can log in to one with `ssh`, and switch one on with `fault NodeUp NAME`.
  zh-Hant: |
    ${about}

    上一次發布執行了 `~/${folder}/deploy.sh`，把它安裝在命名空間 `${namespace}`。它的檔案都在那個資料夾裡。${count}任何修法都算數，只要不拿掉探測、政策之類的保護措施。

    所有節點也都必須是 Ready。你可以用 `ssh` 登入節點，用 `fault NodeUp NAME` 把節點開機。
  zh-Hans: |
    ${about}

    上一次发布运行了 `~/${folder}/deploy.sh`，把它安装在命名空间 `${namespace}`。它的文件都在那个文件夹里。${count}任何修法都算数，只要不去掉探针、策略之类的保护措施。

    所有节点也都必须是 Ready。你可以用 `ssh` 登录节点，用 `fault NodeUp NAME` 把节点开机。
counts:
- {en: One thing is wrong., zh-Hant: 有一個地方出錯。, zh-Hans: 有一个地方出错。}
- {en: Two things are wrong., zh-Hant: 有兩個地方出錯。, zh-Hans: 有两个地方出错。}
- {en: Three things are wrong., zh-Hant: 有三個地方出錯。, zh-Hans: 有三个地方出错。}
ownApplication:
  en: This is your own application. Placeholders run in place of the images that podlab does not know.
  zh-Hant: 這是你自己的應用程式。podlab 不認識的映像檔由替身程式代為執行。
  zh-Hans: 这是你自己的应用程序。podlab 不认识的镜像由替身程序代为运行。
serviceFails:
  en: My calls to the Service ${service} fail.
  zh-Hant: 我對 Service ${service} 的呼叫都失敗了。
  zh-Hans: 我对 Service ${service} 的调用都失败了。
goal: {en: Make the application work again, zh-Hant: 讓應用程式恢復正常, zh-Hans: 让应用程序恢复正常}
unmet:
  requests: {en: "Requests to `${url}` fail.", zh-Hant: "送往 `${url}` 的請求失敗。", zh-Hans: "发往 `${url}` 的请求失败。"}
  workload:
    en: Not all Pods of `${object}` are ready and up to date.
    zh-Hant: "`${object}` 的 Pod 還沒有全部就緒並更新完成。"
    zh-Hans: "`${object}` 的 Pod 还没有全部就绪并更新完成。"
  nodes: {en: A node is not Ready., zh-Hant: 有節點不是 Ready。, zh-Hans: 有节点不是 Ready。}
  objectRemoved:
    en: It works, but `${object}` is gone. That was a protection, so put it back.
    zh-Hant: 它能運作了，但 `${object}` 不見了。那是一項保護措施，請把它放回去。
    zh-Hans: 它能运行了，但 `${object}` 不见了。那是一项保护措施，请把它放回去。
  fieldRemoved:
    en: It works, but `${object}` has lost its `${field}`. That was a protection, so put it back.
    zh-Hant: 它能運作了，但 `${object}` 少了 `${field}`。那是一項保護措施，請把它放回去。
    zh-Hans: 它能运行了，但 `${object}` 少了 `${field}`。那是一项保护措施，请把它放回去。
  policyOpened:
    en: It works, but a NetworkPolicy now allows all traffic. Allow only the call that is needed.
    zh-Hant: 它能運作了，但有個 NetworkPolicy 現在允許所有流量。請只允許需要的那個呼叫。
    zh-Hans: 它能运行了，但有个 NetworkPolicy 现在允许所有流量。请只允许需要的那个调用。
  tooManyRights:
    en: It works, but `${object}` may now even delete Secrets. Grant only the right that it needs.
    zh-Hant: 它能運作了，但 `${object}` 現在連 Secret 都能刪除。請只授予它需要的權限。
    zh-Hans: 它能运行了，但 `${object}` 现在连 Secret 都能删除。请只授予它需要的权限。
firstHint:
  en: >-
    Begin with `kubectl get pods -n ${namespace} -o wide`. If a Pod is not ready, describe it and read its log. If all are
    ready, follow the request from one Service to the next, and read the log of each program on the way.
  zh-Hant: 先執行 `kubectl get pods -n ${namespace} -o wide`。如果有 Pod 沒就緒，就 describe 它並讀它的日誌。如果全都就緒，就跟著請求從一個 Service 走到下一個，並讀沿途每個程式的日誌。
  zh-Hans: 先运行 `kubectl get pods -n ${namespace} -o wide`。如果有 Pod 没就绪，就 describe 它并读它的日志。如果全都就绪，就跟着请求从一个 Service 走到下一个，并读沿途每个程序的日志。
secondHint: {en: "These commands lead to it:", zh-Hant: 這些指令會帶你找到它：, zh-Hans: 这些命令会带你找到它：}
severalWays:
  en: Each list leads to one of the mistakes that the incident began with, so skip those you have mended. One may hide another.
  zh-Hant: 每份清單通往一個一開始就有的錯誤，已經修好的可以跳過。一個錯誤可能蓋住另一個。
  zh-Hans: 每个列表通往一个一开始就有的错误，已经修好的可以跳过。一个错误可能盖住另一个。
numberedMistake: {en: "**Mistake ${number}**", zh-Hant: "**錯誤 ${number}**", zh-Hans: "**错误 ${number}**"}
wrongProtocol:
  en: A port has the wrong protocol. DNS asks over UDP, while HTTP and databases use TCP.
  zh-Hant: 有個連接埠的協定不對。DNS 查詢走 UDP，HTTP 和資料庫走 TCP。
  zh-Hans: 有个端口的协议不对。DNS 查询走 UDP，HTTP 和数据库走 TCP。
inFile:
  en: "${what} See line ${line} of `${file}`, where minus is wrong and plus is right:"
  zh-Hant: ${what}請看 `${file}` 的第 ${line} 行，減號是錯的，加號是對的：
  zh-Hans: ${what}请看 `${file}` 的第 ${line} 行，减号是错的，加号是对的：
onNodes: {en: "On ${nodes}: ${what}", zh-Hant: "在 ${nodes} 上：${what}", zh-Hans: "在 ${nodes} 上：${what}"}
causeHeading: {en: The cause, zh-Hant: 原因, zh-Hans: 原因}
wayHeading: {en: The shortest way to find it, zh-Hant: 最快找到它的方法, zh-Hans: 最快找到它的方法}
repairHeading: {en: One repair, zh-Hant: 一種修法, zh-Hans: 一种修法}
repairOfFiles: {en: "Correct the file, and deploy it:", zh-Hant: 改正檔案，然後部署：, zh-Hans: 改正文件，然后部署：}
thenRestart:
  en: "A running Pod does not notice the change, and one that keeps crashing waits minutes for its next try. So replace the Pods:"
  zh-Hant: 已在執行的 Pod 不會讀到這項變更，正在退避的 Pod 也要等很久，所以把它們換掉：
  zh-Hans: 已在运行的 Pod 不会读到这项变更，正在退避的 Pod 也要等很久，所以把它们换掉：
operators:
  misspell-reference:
    en: A name refers to something that does not exist.
    zh-Hant: 有個名稱指向不存在的東西。
    zh-Hans: 有个名称指向不存在的东西。
  misspell-label:
    en: A label does not match what it is compared with.
    zh-Hant: 有個標籤和它比對的對象不相符。
    zh-Hans: 有个标签和它比对的对象不匹配。
  misspell-host: {en: A host name is wrong., zh-Hant: 有個主機名稱寫錯了。, zh-Hans: 有个主机名写错了。}
  misspell-variable:
    en: The name of a variable is misspelt, so its value is never read.
    zh-Hant: 有個變數名稱拼錯了，所以它的值從未被讀取。
    zh-Hans: 有个变量名拼错了，所以它的值从未被读取。
  misspell-command: {en: A word of a command is misspelt., zh-Hant: 指令裡有個字拼錯了。, zh-Hans: 命令里有个词拼错了。}
  change-port:
    en: The two sides of a connection name different ports.
    zh-Hant: 連線的兩端寫了不同的連接埠。
    zh-Hans: 连接的两端写了不同的端口。
  change-path: {en: A path is wrong., zh-Hant: 有個路徑寫錯了。, zh-Hans: 有个路径写错了。}
  change-image: {en: The registry has no such image., zh-Hant: 映像檔倉庫裡沒有這個映像檔。, zh-Hans: 镜像仓库里没有这个镜像。}
  change-password:
    en: A password was changed on one side only.
    zh-Hant: 密碼只在其中一端改了。
    zh-Hans: 密码只在其中一端改了。
  shrink-number: {en: A number is too small., zh-Hant: 有個數字太小了。, zh-Hans: 有个数字太小了。}
  mistake-unit:
    en: A quantity has the wrong unit, and is a thousand times too large.
    zh-Hant: 有個數量的單位寫錯，大了一千倍。
    zh-Hans: 有个数量的单位写错，大了一千倍。
  flip-switch: {en: A setting has the wrong value., zh-Hant: 有個設定的值不對。, zh-Hans: 有个设置的值不对。}
  drop-field: {en: Something was left out., zh-Hant: 有東西被漏掉了。, zh-Hans: 有东西被漏掉了。}
  drop-rule: {en: A rule is missing., zh-Hant: 少了一條規則。, zh-Hans: 少了一条规则。}
  drop-object: {en: A whole object is missing., zh-Hant: 少了一整個物件。, zh-Hans: 少了一整个对象。}
  swap-mounts:
    en: Two volumes are mounted in each other's place.
    zh-Hant: 兩個磁碟區的掛載位置對調了。
    zh-Hans: 两个卷的挂载位置对调了。
  wrong-namespace:
    en: Something is in the namespace `default`, or is looked for there.
    zh-Hant: 有東西被放進了命名空間 `default`，或是被指到那裡去找。
    zh-Hans: 有东西被放进了命名空间 `default`，或是被指到那里去找。
  stop-service: {en: A service of the machine was stopped., zh-Hant: 機器上有個服務被停止了。, zh-Hans: 机器上有个服务被停止了。}
  break-kubelet:
    en: The kubelet's configuration names a file that does not exist, so the kubelet cannot start.
    zh-Hant: kubelet 的設定指向一個不存在的檔案，所以 kubelet 無法啟動。
    zh-Hans: kubelet 的配置指向一个不存在的文件，所以 kubelet 无法启动。
  close-nodes:
    en: After maintenance, nobody opened the nodes for new Pods again.
    zh-Hant: 維護結束後，沒有人讓節點重新接受新的 Pod。
    zh-Hans: 维护结束后，没有人让节点重新接受新的 Pod。
  power-off: {en: The machine has lost power., zh-Hant: 機器斷電了。, zh-Hans: 机器断电了。}
  fill-disk:
    en: A forgotten file has filled the disk, so the kubelet evicts Pods and takes no new ones.
    zh-Hant: 一個被遺忘的檔案塞滿了磁碟，所以 kubelet 驅逐 Pod，也不再接受新的。
    zh-Hans: 一个被遗忘的文件塞满了磁盘，所以 kubelet 驱逐 Pod，也不再接受新的。
