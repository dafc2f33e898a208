# Questions on the KCNA's competency "Containerization". docs/contributing/content.md has their form.

- maps: [KCNA/fundamentals/containerization]
  review: [one-roof]
  ask:
    en: Which feature of Linux gives a container its own view of processes and network interfaces?
    zh-Hant: Linux 的哪項功能讓容器有自己的行程清單和網路介面？
    zh-Hans: Linux 的哪项功能让容器有自己的进程列表和网络接口？
  right: {en: Namespaces, zh-Hant: 命名空間, zh-Hans: 命名空间}
  wrong:
  - cgroups
  - seccomp
  - {en: Capabilities, zh-Hant: capability, zh-Hans: capability}
  because:
    en: Namespaces decide what a process sees. cgroups limit what it uses; seccomp and capabilities limit what it may do.
    zh-Hant: 命名空間決定行程看得到什麼。cgroup 限制它能用多少；seccomp 和 capability 限制它能做什麼。
    zh-Hans: 命名空间决定进程看得到什么。cgroup 限制它能用多少；seccomp 和 capability 限制它能做什么。

- maps: [KCNA/fundamentals/containerization]
  review: [oom]
  ask:
    en: A container wants more CPU than its limit. What happens?
    zh-Hant: 容器想用的 CPU 超過了它的 limit。會發生什麼事？
    zh-Hans: 容器想用的 CPU 超过了它的 limit。会发生什么事？
  right: {en: It is throttled., zh-Hant: 它被限速。, zh-Hans: 它被限速。}
  wrong:
  - {en: It is killed., zh-Hant: 它被終止。, zh-Hans: 它被终止。}
  - {en: Its Pod is evicted., zh-Hant: 它的 Pod 被驅逐。, zh-Hans: 它的 Pod 被驱逐。}
  - {en: Its limit is raised., zh-Hant: 它的 limit 被調高。, zh-Hans: 它的 limit 被调高。}
  because:
    en: "The kernel makes it wait for the next period. It is memory that cannot be throttled: there the kernel kills a process."
    zh-Hant: 核心會讓它等到下一個週期。記憶體則無法限速：超過時核心會終止行程。
    zh-Hans: 内核会让它等到下一个周期。内存则无法限速：超过时内核会终止进程。

- maps: [KCNA/fundamentals/containerization]
  topic: CRI
  ask:
    en: Through which interface does the kubelet talk to containerd or CRI-O?
    zh-Hant: kubelet 透過哪個介面和 containerd 或 CRI-O 通訊？
    zh-Hans: kubelet 通过哪个接口和 containerd 或 CRI-O 通信？
  right: CRI
  wrong:
  - CNI
  - CSI
  - OCI
  because:
    en: The Container Runtime Interface is a gRPC API. CNI is for networks and CSI for storage. The OCI specifies images and low-level runtimes such as runc.
    zh-Hant: Container Runtime Interface 是一套 gRPC API。CNI 用於網路，CSI 用於儲存。OCI 規範的是映像檔和 runc 這類底層執行環境。
    zh-Hans: Container Runtime Interface 是一套 gRPC API。CNI 用于网络，CSI 用于存储。OCI 规范的是镜像和 runc 这类底层运行时。

- maps: [KCNA/fundamentals/containerization]
  topic: kernel
  ask:
    en: What do the containers on a Linux node share, which virtual machines do not?
    zh-Hant: Linux 節點上的容器共用什麼，是虛擬機器不會共用的？
    zh-Hans: Linux 节点上的容器共用什么，是虚拟机不会共用的？
  right: {en: The kernel, zh-Hant: 核心, zh-Hans: 内核}
  wrong:
  - {en: The root file system, zh-Hant: 根檔案系統, zh-Hans: 根文件系统}
  - {en: The host name, zh-Hant: 主機名稱, zh-Hans: 主机名}
  - {en: The C library, zh-Hant: C 函式庫, zh-Hans: C 库}
  because:
    en: A container is a group of isolated processes on the node's kernel. Its files and libraries come from its image. A virtual machine boots its own kernel.
    zh-Hant: 容器是節點核心上一組被隔離的行程，檔案和函式庫來自它的映像檔。虛擬機器則會啟動自己的核心。
    zh-Hans: 容器是节点内核上一组被隔离的进程，文件和库来自它的镜像。虚拟机则会启动自己的内核。

- maps: [KCNA/fundamentals/containerization]
  topic: digest
  ask:
    en: Which reference always names exactly the same image content?
    zh-Hant: 哪種寫法永遠指向完全相同的映像檔內容？
    zh-Hans: 哪种写法永远指向完全相同的镜像内容？
  right: "`web@sha256:…`"
  wrong:
  - "`web:1.4.2`"
  - "`web:stable`"
  - "`web:latest`"
  because:
    en: A digest is a hash of the content. Any tag can be moved to another image, unless the registry forbids that.
    zh-Hant: digest 是內容的雜湊值。任何標籤都可以改指另一個映像檔，除非映像檔倉庫禁止這麼做。
    zh-Hans: digest 是内容的哈希值。任何标签都可以改指另一个镜像，除非镜像仓库禁止这么做。

- maps: [KCNA/fundamentals/containerization]
  review: [build-image]
  topic: stage
  ask:
    en: Why does a Dockerfile use several stages?
    zh-Hant: Dockerfile 為什麼要分成多個階段？
    zh-Hans: Dockerfile 为什么要分成多个阶段？
  right: {en: To keep build tools out of the final image, zh-Hant: 讓建置工具不進入最終的映像檔, zh-Hans: 让构建工具不进入最终的镜像}
  wrong:
  - {en: To start several processes in one container, zh-Hant: 在一個容器裡啟動多個行程, zh-Hans: 在一个容器里启动多个进程}
  - {en: To let the image run on any processor, zh-Hant: 讓映像檔能在任何處理器上執行, zh-Hans: 让镜像能在任何处理器上运行}
  - {en: To encrypt the layers of the final image, zh-Hant: 加密最終映像檔的各層, zh-Hans: 加密最终镜像的各层}
  because:
    en: The last stage copies only the results from the earlier ones. The image is smaller and has fewer programs that could be attacked.
    zh-Hant: 最後一個階段只從前面的階段複製成果。映像檔比較小，可能被攻擊的程式也比較少。
    zh-Hans: 最后一个阶段只从前面的阶段复制成果。镜像比较小，可能被攻击的程序也比较少。

- maps: [KCNA/fundamentals/containerization]
  review: [sigterm]
  ask:
    en: Which instruction of a Dockerfile does a container's `command` in a Pod replace?
    zh-Hant: Pod 裡容器的 `command` 會取代 Dockerfile 的哪個指令？
    zh-Hans: Pod 里容器的 `command` 会取代 Dockerfile 的哪个指令？
  right: "`ENTRYPOINT`"
  wrong:
  - "`RUN`"
  - "`FROM`"
  - "`SHELL`"
  because:
    en: "`command` replaces `ENTRYPOINT`, and `args` replaces `CMD`. `RUN` is carried out when the image is built."
    zh-Hant: "`command` 取代 `ENTRYPOINT`，`args` 取代 `CMD`。`RUN` 是在建置映像檔時執行的。"
    zh-Hans: "`command` 取代 `ENTRYPOINT`，`args` 取代 `CMD`。`RUN` 是在构建镜像时执行的。"

- maps: [KCNA/fundamentals/containerization]
  topic: layer
  ask:
    en: A Dockerfile copies a key into the image, and a later `RUN` deletes it. Who can read the key?
    zh-Hant: Dockerfile 把一把金鑰複製進映像檔，後面的 `RUN` 又把它刪掉。誰讀得到這把金鑰？
    zh-Hans: Dockerfile 把一个密钥复制进镜像，后面的 `RUN` 又把它删掉。谁能读到这个密钥？
  right: {en: Anybody who can pull the image, zh-Hant: 任何能拉取映像檔的人, zh-Hans: 任何能拉取镜像的人}
  wrong:
  - {en: Only users of the build machine, zh-Hant: 只有建置機器的使用者, zh-Hans: 只有构建机器的用户}
  - {en: Only root in a running container, zh-Hant: 只有執行中容器裡的 root, zh-Hans: 只有运行中容器里的 root}
  - {en: "Nobody, once the build has ended", zh-Hant: 建置結束後就沒有人讀得到, zh-Hans: 构建结束后就没有人能读到}
  because:
    en: Layers are never changed. The later layer only marks the file as deleted, and the earlier one, which is part of the image, still holds it.
    zh-Hant: 映像層不會被修改。後面的層只是把檔案標記為已刪除，前面的層仍是映像檔的一部分，裡面還有這個檔案。
    zh-Hans: 镜像层不会被修改。后面的层只是把文件标记为已删除，前面的层仍是镜像的一部分，里面还有这个文件。

- maps: [KCNA/fundamentals/containerization]
  topic: Dockerfile
  ask:
    en: What does `EXPOSE 8080` in a Dockerfile do when the image runs in Kubernetes?
    zh-Hant: 映像檔在 Kubernetes 裡執行時，Dockerfile 的 `EXPOSE 8080` 有什麼作用？
    zh-Hans: 镜像在 Kubernetes 里运行时，Dockerfile 的 `EXPOSE 8080` 有什么作用？
  right: {en: It documents the port for readers., zh-Hant: 向讀者說明使用的連接埠。, zh-Hans: 向读者说明使用的端口。}
  wrong:
  - {en: It opens the port on the node., zh-Hant: 在節點上開啟這個連接埠。, zh-Hans: 在节点上打开这个端口。}
  - {en: It makes the program listen there., zh-Hant: 讓程式監聽這個連接埠。, zh-Hans: 让程序监听这个端口。}
  - {en: It sets the `targetPort` of Services., zh-Hant: 設定 Service 的 `targetPort`。, zh-Hans: 设置 Service 的 `targetPort`。}
  because:
    en: "`EXPOSE` is metadata of the image, which Kubernetes ignores. The program decides where it listens, and a Service has to name that port."
    zh-Hant: "`EXPOSE` 只是映像檔的中繼資料，Kubernetes 不會理會。監聽哪裡由程式決定，而 Service 必須指定那個連接埠。"
    zh-Hans: "`EXPOSE` 只是镜像的元数据，Kubernetes 不会理会。监听哪里由程序决定，而 Service 必须指定那个端口。"

- maps: [KCNA/fundamentals/containerization]
  review: [build-image]
  topic: latest
  ask:
    en: Which image does `web:latest` name in a registry?
    zh-Hant: 在映像檔倉庫裡，`web:latest` 指的是哪個映像檔？
    zh-Hans: 在镜像仓库里，`web:latest` 指的是哪个镜像？
  right: {en: The one last pushed under that tag, zh-Hant: 最近以這個標籤推送的那個, zh-Hans: 最近以这个标签推送的那个}
  wrong:
  - {en: The one with the highest version number, zh-Hant: 版本號最大的那個, zh-Hans: 版本号最大的那个}
  - {en: The one last pushed under any tag, zh-Hant: 不論標籤，最近推送的那個, zh-Hans: 不论标签，最近推送的那个}
  - {en: The one with the newest build date, zh-Hant: 建置日期最新的那個, zh-Hans: 构建日期最新的那个}
  because:
    en: "`latest` is an ordinary tag, which tools fill in when none is given. Pushing `web:2.0` does not move it."
    zh-Hant: "`latest` 只是一般的標籤，沒寫標籤時工具會自動補上它。推送 `web:2.0` 並不會移動它。"
    zh-Hans: "`latest` 只是普通的标签，没写标签时工具会自动补上它。推送 `web:2.0` 并不会移动它。"

- maps: [KCNA/fundamentals/containerization]
  review: [build-image]
  ask:
    en: You have built `shop:1` on your laptop. A Pod in a remote cluster cannot pull it. What is missing?
    zh-Hant: 你在筆電上建置了 `shop:1`，但遠端叢集裡的 Pod 拉取不到它。少了什麼？
    zh-Hans: 你在笔记本电脑上构建了 `shop:1`，但远程集群里的 Pod 拉取不到它。缺了什么？
  right: {en: Pushing it to a registry that the nodes reach, zh-Hant: 把它推送到節點連得到的映像檔倉庫, zh-Hans: 把它推送到节点能访问的镜像仓库}
  wrong:
  - {en: Uploading it with `kubectl apply`, zh-Hant: 用 `kubectl apply` 把它上傳到 API server, zh-Hans: 用 `kubectl apply` 把它上传到 API server}
  - {en: Setting `imagePullPolicy` to `Never`, zh-Hant: 把 Pod 的 `imagePullPolicy` 設為 `Never`, zh-Hans: 把 Pod 的 `imagePullPolicy` 设为 `Never`}
  - {en: Copying it to a node of the control plane, zh-Hant: 把它複製到控制平面的節點, zh-Hans: 把它复制到控制平面的节点}
  because:
    en: A manifest holds only the name of an image. Each node pulls the image for itself, and sees neither your laptop's images nor those of other nodes.
    zh-Hant: 清單檔案裡只有映像檔的名稱。每個節點都自己拉取映像檔，看不到你筆電上的，也看不到其他節點上的。
    zh-Hans: 清单里只有镜像的名称。每个节点都自己拉取镜像，看不到你电脑上的，也看不到其他节点上的。

- maps: [KCNA/fundamentals/containerization]
  review: [build-image, image-pull]
  ask:
    en: You push a fix under the existing tag `web:1.4`. A new Pod with the default pull policy starts on a node that has run `web:1.4` before and still has it. What does it run?
    zh-Hant: 你用現有的標籤 `web:1.4` 推送了修正。一個使用預設拉取政策的新 Pod，在仍保有舊 `web:1.4` 的節點上啟動。它執行的是什麼？
    zh-Hans: 你用现有的标签 `web:1.4` 推送了修复。一个使用默认拉取策略的新 Pod，在仍保有旧 `web:1.4` 的节点上启动。它运行的是什么？
  right: {en: "The old image, as the node has that tag", zh-Hant: 舊的映像檔，因為節點已有這個標籤, zh-Hans: 旧镜像，因为节点已有这个标签}
  wrong:
  - {en: "The fix, as the node compares the digests", zh-Hant: 修正版，因為節點會比對摘要, zh-Hans: 修复版，因为节点会比对摘要}
  - {en: "The fix, as every new Pod pulls its image", zh-Hant: 修正版，因為每個新 Pod 都會拉取, zh-Hans: 修复版，因为每个新 Pod 都会拉取}
  - {en: "Nothing, as the two digests conflict", zh-Hant: 什麼都不執行，因為兩個摘要衝突, zh-Hans: 什么都不运行，因为两个摘要冲突}
  because:
    en: For a tag other than `latest`, the default policy is `IfNotPresent`. Nodes can then run different code under one tag, so give each build a new tag.
    zh-Hant: 標籤不是 `latest` 時，預設政策是 `IfNotPresent`。各節點可能因此在同一個標籤下執行不同的程式，所以每次建置都該用新的標籤。
    zh-Hans: 标签不是 `latest` 时，默认策略是 `IfNotPresent`。各节点可能因此在同一个标签下运行不同的代码，所以每次构建都该用新的标签。

- maps: [KCNA/fundamentals/containerization]
  topic: containerd
  ask:
    en: A cluster changes from Docker Engine to containerd. What has to be done with images that were built with Docker?
    zh-Hant: 叢集從 Docker Engine 改用 containerd。用 Docker 建置的映像檔該怎麼處理？
    zh-Hans: 集群从 Docker Engine 改用 containerd。用 Docker 构建的镜像该怎么处理？
  right: {en: They can be used as they are., zh-Hant: 可以直接使用。, zh-Hans: 可以直接使用。}
  wrong:
  - {en: They have to be built with another tool., zh-Hant: 必須改用別的工具建置。, zh-Hans: 必须改用别的工具构建。}
  - {en: They have to be converted to CRI format., zh-Hant: 必須轉換成 CRI 格式。, zh-Hans: 必须转换成 CRI 格式。}
  - {en: They need dockershim on each node., zh-Hant: 每個節點都要有 dockershim。, zh-Hans: 每个节点都要有 dockershim。}
  because:
    en: Docker builds standard images, which containerd and CRI-O run too. The removal of dockershim changed only how the kubelet talks to a runtime.
    zh-Hant: Docker 建置的是標準的映像檔，containerd 和 CRI-O 也能執行。移除 dockershim 只改變了 kubelet 與執行環境溝通的方式。
    zh-Hans: Docker 构建的是标准镜像，containerd 和 CRI-O 也能运行。移除 dockershim 只改变了 kubelet 与运行时通信的方式。

- maps: [KCNA/fundamentals/containerization]
  review: [oom]
  ask:
    en: What stops a container from using more memory than its limit?
    zh-Hant: 是什麼讓容器無法使用超過限制的記憶體？
    zh-Hans: 是什么让容器无法使用超过限制的内存？
  right: {en: "The kernel, through a cgroup", zh-Hant: 核心，透過 cgroup, zh-Hans: 内核，通过 cgroup}
  wrong:
  - {en: "The kernel, through a namespace", zh-Hant: 核心，透過 namespace, zh-Hans: 内核，通过 namespace}
  - {en: "The scheduler, through metrics", zh-Hant: 排程器，透過指標, zh-Hans: 调度器，通过指标}
  - {en: "A hypervisor, through virtual RAM", zh-Hant: 虛擬機器監視器，透過虛擬記憶體, zh-Hans: 虚拟机监控器，通过虚拟内存}
  because:
    en: The runtime writes the limit into the container's cgroup. When the kernel cannot keep the container below it, it kills a process there, which shows as `OOMKilled`.
    zh-Hant: 執行環境把限制寫進容器的 cgroup。核心無法讓容器維持在限制以下時，就會終止其中的行程，顯示為 `OOMKilled`。
    zh-Hans: 运行时把限制写进容器的 cgroup。内核无法让容器保持在限制以下时，就会杀死其中的进程，显示为 `OOMKilled`。

- maps: [KCNA/fundamentals/containerization]
  review: [volume]
  ask:
    en: A program writes a file outside any volume, and then crashes. The kubelet restarts its container. Where is the file?
    zh-Hant: 程式在磁碟區之外寫了一個檔案，然後當掉。kubelet 重新啟動它的容器。檔案在哪裡？
    zh-Hans: 程序在卷之外写了一个文件，然后崩溃。kubelet 重启了它的容器。文件在哪里？
  right: {en: "It is gone, as the container is a new one.", zh-Hant: 不見了，因為這是新的容器。, zh-Hans: 不见了，因为这是新的容器。}
  wrong:
  - {en: "It is still there, as the Pod is the same.", zh-Hant: 還在，因為 Pod 是同一個。, zh-Hans: 还在，因为 Pod 是同一个。}
  - {en: "It is still there, as the node is the same.", zh-Hant: 還在，因為節點是同一個。, zh-Hans: 还在，因为节点是同一个。}
  - {en: It has become a part of the image., zh-Hant: 已經成為映像檔的一部分。, zh-Hans: 已经成为镜像的一部分。}
  because:
    en: A restart creates a new container from the image, with an empty writable layer. Files that should survive it belong in a volume.
    zh-Hant: 重新啟動會從映像檔建立新的容器，可寫入層是空的。需要保留的檔案應該放在磁碟區。
    zh-Hans: 重启会从镜像创建新的容器，可写层是空的。需要保留的文件应该放在卷里。

- maps: [KCNA/fundamentals/containerization]
  review: [sigterm, trap]
  ask:
    en: A container's shell script starts a server as its child. The server handles SIGTERM, yet deleting the Pod takes 30 s. Why?
    zh-Hant: 容器的 shell 指令稿以子行程啟動伺服器。伺服器會處理 SIGTERM，刪除 Pod 卻要 30 秒。為什麼？
    zh-Hans: 容器的 shell 脚本以子进程启动服务器。服务器会处理 SIGTERM，删除 Pod 却要 30 秒。为什么？
  right: {en: The shell gets the signal and does not pass it on., zh-Hant: shell 收到訊號，卻沒有轉交。, zh-Hans: shell 收到信号，却没有转发。}
  wrong:
  - {en: The kubelet waits out every grace period., zh-Hant: kubelet 對每個 Pod 都會等完寬限期。, zh-Hans: kubelet 对每个 Pod 都会等完宽限期。}
  - {en: The signal is sent only with a `preStop` hook., zh-Hant: 有 `preStop` 掛鉤才會送出訊號。, zh-Hans: 有 `preStop` 回调才会发送信号。}
  - {en: The Service has to drain its connections first., zh-Hant: Service 必須先排空連線。, zh-Hans: Service 必须先排空连接。}
  because:
    en: Only the container's first process gets SIGTERM. If the script starts the server with `exec`, the server takes the shell's place and gets the signal.
    zh-Hant: 只有容器的第一個行程會收到 SIGTERM。如果指令稿用 `exec` 啟動伺服器，伺服器就會取代 shell 而收到訊號。
    zh-Hans: 只有容器的第一个进程会收到 SIGTERM。如果脚本用 `exec` 启动服务器，服务器就会取代 shell 而收到信号。

- maps: [KCNA/fundamentals/containerization]
  topic: exec format error
  ask:
    en: An image that was built on an ARM laptop fails on x86 nodes with `exec format error`. What helps?
    zh-Hant: 在 ARM 筆電上建置的映像檔，在 x86 節點上以 `exec format error` 失敗。怎麼做才有用？
    zh-Hans: 在 ARM 笔记本电脑上构建的镜像，在 x86 节点上以 `exec format error` 失败。怎么做才有用？
  right: {en: Building it for the nodes' architecture, zh-Hant: 針對節點的架構建置, zh-Hans: 针对节点的架构构建}
  wrong:
  - {en: Adding the laptop's kernel to the image, zh-Hant: 把筆電的核心加進映像檔, zh-Hans: 把笔记本电脑的内核加进镜像}
  - {en: Making its program executable with `chmod`, zh-Hant: 用 `chmod` 讓程式可以執行, zh-Hans: 用 `chmod` 让程序可以执行}
  - {en: Running its container as privileged, zh-Hant: 以特權模式執行容器, zh-Hans: 以特权模式运行容器}
  because:
    en: A container's programs run directly on the node's processor, so they have to be compiled for it. One tag can point to an index with an image for each architecture.
    zh-Hant: 容器裡的程式直接在節點的處理器上執行，所以必須針對它編譯。一個標籤可以指向一份索引，裡面每種架構各有一個映像檔。
    zh-Hans: 容器里的程序直接在节点的处理器上运行，所以必须针对它编译。一个标签可以指向一份索引，里面每种架构各有一个镜像。

- maps: [KCNA/fundamentals/containerization]
  topic: layer
  ask:
    en: A Dockerfile has `COPY . .` and then a `RUN` that installs dependencies. You change one source file. What does the next build do?
    zh-Hant: Dockerfile 先有 `COPY . .`，再用 `RUN` 安裝相依套件。你修改了一個原始碼檔案。下一次建置會怎麼做？
    zh-Hans: Dockerfile 先有 `COPY . .`，再用 `RUN` 安装依赖。你修改了一个源文件。下一次构建会怎么做？
  right: {en: It repeats the `COPY` and every step after it., zh-Hant: 重做 `COPY` 和之後的每一步。, zh-Hans: 重做 `COPY` 和之后的每一步。}
  wrong:
  - {en: It repeats the `COPY` and takes the `RUN` from the cache., zh-Hant: 重做 `COPY`，`RUN` 則使用快取。, zh-Hans: 重做 `COPY`，`RUN` 则使用缓存。}
  - {en: "It repeats every step, beginning with `FROM`.", zh-Hant: 從 `FROM` 開始重做每一步。, zh-Hans: 从 `FROM` 开始重做每一步。}
  - {en: It takes everything from the cache., zh-Hant: 全部使用快取。, zh-Hans: 全部使用缓存。}
  because:
    en: Each layer builds on the one before, so a changed layer invalidates the later ones. That is why the list of dependencies is copied and installed before the source.
    zh-Hant: 每一層都建立在前一層之上，所以某一層改變後，後面各層的快取都會失效。因此要先複製相依套件清單並安裝，再複製原始碼。
    zh-Hans: 每一层都建立在前一层之上，所以某一层改变后，后面各层的缓存都会失效。因此要先复制依赖列表并安装，再复制源代码。

- maps: [KCNA/fundamentals/containerization]
  topic: runc
  ask:
    en: What is the job of runc on a node that uses containerd?
    zh-Hant: 在使用 containerd 的節點上，runc 負責什麼？
    zh-Hans: 在使用 containerd 的节点上，runc 负责什么？
  right: {en: It isolates and starts a container's process., zh-Hant: 隔離並啟動容器的行程。, zh-Hans: 隔离并启动容器的进程。}
  wrong:
  - {en: It pulls images and unpacks their layers., zh-Hant: 拉取映像檔並解開各層。, zh-Hans: 拉取镜像并解压各层。}
  - {en: It answers the CRI calls of the kubelet., zh-Hant: 回應 kubelet 的 CRI 呼叫。, zh-Hans: 响应 kubelet 的 CRI 调用。}
  - {en: It assigns an IP address to each Pod., zh-Hant: 為每個 Pod 分配 IP 位址。, zh-Hans: 为每个 Pod 分配 IP 地址。}
  because:
    en: containerd serves the CRI and manages images. It hands each container to a low-level OCI runtime such as runc, which sets up namespaces and cgroups and starts the process.
    zh-Hant: containerd 提供 CRI 並管理映像檔。它把每個容器交給 runc 這類低階的 OCI 執行環境，由後者設定 namespace 和 cgroup 並啟動行程。
    zh-Hans: containerd 提供 CRI 并管理镜像。它把每个容器交给 runc 这类底层的 OCI 运行时，由后者设置 namespace 和 cgroup 并启动进程。

- maps: [KCNA/fundamentals/containerization]
  review: [hello-pod]
  ask:
    en: A Pod runs the image `ubuntu` without a command or a terminal. Why does its container end at once?
    zh-Hant: 某個 Pod 執行 `ubuntu` 映像檔，沒有指定命令，也沒有終端機。為什麼容器立刻就結束？
    zh-Hans: 某个 Pod 运行 `ubuntu` 镜像，没有指定命令，也没有终端。为什么容器立刻就退出？
  right: {en: "Its shell has no input, and exits.", zh-Hant: 它的 shell 沒有輸入，於是結束。, zh-Hans: 它的 shell 没有输入，于是退出。}
  wrong:
  - {en: Its operating system fails to boot., zh-Hant: 它的作業系統無法開機。, zh-Hans: 它的操作系统无法启动。}
  - {en: The kubelet stops idle containers., zh-Hant: kubelet 會停止閒置的容器。, zh-Hans: kubelet 会停止空闲的容器。}
  - {en: It declares no port to listen on., zh-Hant: 它沒有宣告要監聽的連接埠。, zh-Hans: 它没有声明要监听的端口。}
  because:
    en: A container is not a machine that boots. It lives as long as its main process, which in this image is a shell.
    zh-Hant: 容器不是一台會開機的機器。主要行程活多久，它就活多久，而這個映像檔的主要行程是 shell。
    zh-Hans: 容器不是一台会开机的机器。主进程活多久，它就活多久，而这个镜像的主进程是 shell。

- maps: [KCNA/fundamentals/containerization]
  review: [taints]
  topic: RuntimeClass
  ask:
    en: Untrusted code should run in a sandbox such as gVisor or Kata Containers. How does a Pod ask for one?
    zh-Hant: 不受信任的程式碼應該在 gVisor 或 Kata Containers 這類沙箱裡執行。Pod 要如何指定？
    zh-Hans: 不受信任的代码应该在 gVisor 或 Kata Containers 这类沙箱里运行。Pod 要如何指定？
  right: {en: It names a RuntimeClass., zh-Hant: 指定一個 RuntimeClass。, zh-Hans: 指定一个 RuntimeClass。}
  wrong:
  - {en: It names a seccomp profile., zh-Hant: 指定一個 seccomp 設定檔。, zh-Hans: 指定一个 seccomp 配置文件。}
  - {en: It uses the sandbox as its base image., zh-Hant: 把沙箱當作基底映像檔。, zh-Hans: 把沙箱用作基础镜像。}
  - {en: It runs in a `restricted` namespace., zh-Hant: 在 `restricted` 的命名空間裡執行。, zh-Hans: 在 `restricted` 的命名空间里运行。}
  because:
    en: "`runtimeClassName` selects one of the runtimes that are configured on the nodes. Seccomp and the Pod Security Standards restrict a container, but leave it directly on the node's kernel."
    zh-Hant: "`runtimeClassName` 從節點上設定好的執行環境中選擇一個。seccomp 和 Pod 安全標準會限制容器，但容器仍直接使用節點的核心。"
    zh-Hans: "`runtimeClassName` 从节点上配置好的运行时中选择一个。seccomp 和 Pod 安全标准会限制容器，但容器仍直接使用节点的内核。"

- maps: [KCNA/fundamentals/containerization]
  topic: layer
  ask:
    en: Ten containers on one node run the same image of 1 GB. About how much disk space does their image data take?
    zh-Hant: 同一個節點上有十個容器執行同一個 1 GB 的映像檔。映像檔資料大約占用多少磁碟空間？
    zh-Hans: 同一个节点上有十个容器运行同一个 1 GB 的镜像。镜像数据大约占用多少磁盘空间？
  right: {en: "As much as for one, since they share the layers", zh-Hant: 和一個容器一樣多，因為各層是共用的, zh-Hans: 和一个容器一样多，因为各层是共享的}
  wrong:
  - {en: "Ten times as much, since each gets a copy", zh-Hant: 十倍，因為每個容器都有一份複本, zh-Hans: 十倍，因为每个容器都有一份副本}
  - {en: One copy for each namespace that uses the image, zh-Hant: 每個使用它的命名空間各一份, zh-Hans: 每个使用它的命名空间各一份}
  - {en: "None, since it is read from the registry", zh-Hant: 不占空間，因為是從倉庫讀取的, zh-Hans: 不占空间，因为是从仓库读取的}
  because:
    en: The layers of an image are read-only, and all containers on the node share them. Each container adds only a writable layer for the files that it changes.
    zh-Hant: 映像檔的各層是唯讀的，由節點上所有容器共用。每個容器只多出一個可寫入層，存放它修改的檔案。
    zh-Hans: 镜像的各层是只读的，由节点上所有容器共享。每个容器只多出一个可写层，存放它修改的文件。
