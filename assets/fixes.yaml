# The fixes that follow from a cause, whichever failure has shown it. `comparison/fixes.rs` in the lab
# writes the changes that depend on a container's command, and fills in `${code}`.
wait:
  title: "${code}"
  say:
    en: A shell runs its trap only after its current command has ended. Unlike that command, `wait` returns as soon as a signal arrives.
    zh-Hant: shell 要等目前的指令結束，才會執行 trap。`wait` 則是一收到訊號就返回。
    zh-Hans: shell 要等当前的命令结束，才会执行 trap。`wait` 则是一收到信号就返回。
exec:
  title: "${code}"
  say:
    en: With `exec`, the program replaces the shell as PID 1, and gets SIGTERM itself.
    zh-Hant: 有了 `exec`，程式會取代 shell 成為 PID 1，直接收到 SIGTERM。
    zh-Hans: 有了 `exec`，程序会取代 shell 成为 PID 1，直接收到 SIGTERM。
trap:
  title:
    en: a trap for SIGTERM
    zh-Hant: 用 trap 處理 SIGTERM
    zh-Hans: 用 trap 处理 SIGTERM
  say:
    en: PID 1 ignores a signal for which it has no handler. With a trap, the shell forwards SIGTERM to the program, and exits after it.
    zh-Hant: PID 1 會忽略沒有處理函式的訊號。有了 trap，shell 會把 SIGTERM 轉給程式，並在它之後結束。
    zh-Hans: PID 1 会忽略没有处理函数的信号。有了 trap，shell 会把 SIGTERM 转给程序，并在它之后退出。
hookValue:
  title: "preStop: ${code}"
  say:
    en: Kubernetes does not expand variables in a hook, so the value is written there.
    zh-Hant: Kubernetes 不會展開 hook 裡的變數，所以直接把值寫進去。
    zh-Hans: Kubernetes 不会展开钩子里的变量，所以直接把值写进去。
outOfService:
  title:
    en: power off and the out-of-service taint, 1m later
    zh-Hant: 1 分鐘後關機並加上 out-of-service 污點
    zh-Hans: 1 分钟后关机并加上 out-of-service 污点
  say:
    en: A StatefulSet replaces a Pod only when it is gone, and a silent node cannot confirm that. With this taint you confirm it, so the node must really be off.
    zh-Hant: StatefulSet 要等 Pod 消失才會替換它，而沒有回應的節點無法確認這件事。加上這個污點就是由你來確認，所以節點必須真的已經關機。
    zh-Hans: StatefulSet 要等 Pod 消失才会替换它，而没有响应的节点无法确认这一点。加上这个污点就是由你来确认，所以节点必须真的已经关机。
  after: 1m
  run:
  - fault NodeDown ${node}
  - kubectl taint node ${node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
