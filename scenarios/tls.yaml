apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: tls
  labels: {track: services, level: "2", order: "333"}
spec:
  title:
    en: TLS at the Ingress
    zh-Hant: Ingress 上的 TLS
    zh-Hans: Ingress 上的 TLS
  summary:
    en: >-
      Customers get a certificate warning. Give the Ingress a certificate, and find out why it still serves a fake
      one.
    zh-Hant: 顧客看到憑證警告。給 Ingress 一張憑證，再查出它為什麼還是拿出假的那張。
    zh-Hans: 顾客看到证书警告。给 Ingress 一张证书，再查出它为什么还是拿出假的那张。
  minutes: 14
  maps: [CKA/services-networking, CKAD/services-networking]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 1}
    addons: [metallb, ingress-nginx]
    dns:
      names: {shop.example: 192.168.10.240, www.shop.example: 192.168.10.240}
  manifests:
  - apiVersion: metallb.io/v1beta1
    kind: IPAddressPool
    metadata: {name: front-doors, namespace: metallb-system}
    spec: {addresses: [192.168.10.240-192.168.10.245]}
  - {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop, namespace: shop}
    spec:
      replicas: 1
      selector: {matchLabels: {app: shop}}
      template:
        metadata: {labels: {app: shop}}
        spec:
          containers:
          - {name: shop, image: "podlab/web:1", ports: [{containerPort: 8080}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: shop, namespace: shop}
    spec:
      selector: {app: shop}
      ports: [{port: 80, targetPort: 8080}]
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: shop, namespace: shop}
    spec:
      ingressClassName: nginx
      rules:
      - host: shop.example
        http:
          paths:
          - {path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}
      - host: www.shop.example
        http:
          paths:
          - {path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}
  files:
    /etc/hosts: |
      127.0.0.1 localhost
      127.0.1.1 workstation
      192.168.10.240 shop.example www.shop.example
    tls.yaml: |
      # A patch for the Ingress: which hosts use which certificate.
      spec:
        tls:
        - secretName: shop-tls
          hosts:
          - shop.example
  load:
  - {name: customers, target: "https://shop.example/", rate: 1, timeout: 2s, from: outside}
  - {name: visitors, target: "https://www.shop.example/", rate: 1, timeout: 2s, from: outside}
  picture: {show: []}
  steps:
  - say:
      en: |
        The shop works over HTTP, through the Ingress `shop` in the namespace `shop`. But *customers* use HTTPS, and their
        browsers turn them away, as the picture shows. See for yourself:

            curl http://shop.example
            curl https://shop.example
            curl -skv https://shop.example 2>&1 | grep subject:

        `-k` skips the check of the certificate, and `-v` shows whose it is.
      zh-Hant: |
        商店透過 namespace `shop` 裡的 Ingress `shop` 提供 HTTP，一切正常。但 *customers* 用的是 HTTPS，從圖中看得到，他們被瀏覽器擋了下來。自己看看：

            curl http://shop.example
            curl https://shop.example
            curl -skv https://shop.example 2>&1 | grep subject:

        `-k` 會跳過憑證檢查，`-v` 會顯示憑證是誰的。
      zh-Hans: |
        商店通过命名空间 `shop` 里的 Ingress `shop` 提供 HTTP，一切正常。但 *customers* 用的是 HTTPS，从图中看得到，他们被浏览器拦了下来。自己看看：

            curl http://shop.example
            curl https://shop.example
            curl -skv https://shop.example 2>&1 | grep subject:

        `-k` 会跳过证书检查，`-v` 会显示证书是谁的。
    predict:
      ask:
        en: The Ingress says nothing about TLS. What happens on port 443?
        zh-Hant: Ingress 完全沒提到 TLS。連到 443 埠會怎樣？
        zh-Hans: Ingress 完全没提到 TLS。连到 443 端口会怎样？
      options:
      - en: The connection is refused
        zh-Hant: 連線被拒絕
        zh-Hans: 连接被拒绝
      - en: The Pod has to handle TLS
        zh-Hant: 得由 Pod 處理 TLS
        zh-Hans: 得由 Pod 处理 TLS
      - en: The controller answers with a made-up certificate
        zh-Hant: 控制器拿一張自己編的憑證回應
        zh-Hans: 控制器拿一张自己编的证书响应
      answer: 2
      because:
        en: >-
          TLS ends at the controller. When ingress-nginx has no certificate for a host, it uses one that it made
          itself, the `Kubernetes Ingress Controller Fake Certificate`.
        zh-Hant: TLS 在控制器終止。ingress-nginx 沒有某個 host 的憑證時，就用自己做的那張：`Kubernetes Ingress Controller Fake Certificate`。
        zh-Hans: TLS 在控制器终止。ingress-nginx 没有某个 host 的证书时，就用自己做的那张：`Kubernetes Ingress Controller Fake Certificate`。
  - say:
      en: |
        The shop needs its own key and certificate. In production a certificate authority (CA) signs it. Here you sign it
        yourself, and the simulated customers will accept that:

            openssl req -x509 -newkey rsa:2048 -nodes -days 90 -keyout tls.key -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example

        `-x509` makes a certificate instead of a request. `-nodes` leaves the key without a pass phrase.
      zh-Hant: |
        商店需要自己的私鑰和憑證。正式環境的憑證由憑證機構（CA）簽署。這裡你自己簽，模擬的顧客會接受：

            openssl req -x509 -newkey rsa:2048 -nodes -days 90 -keyout tls.key -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example

        `-x509` 表示做的是憑證，不是請求。`-nodes` 表示私鑰不設密碼。
      zh-Hans: |
        商店需要自己的私钥和证书。生产环境的证书由证书颁发机构（CA）签名。这里你自己签，模拟的顾客会接受：

            openssl req -x509 -newkey rsa:2048 -nodes -days 90 -keyout tls.key -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example

        `-x509` 表示做的是证书，不是请求。`-nodes` 表示私钥不设密码。
    predict:
      ask:
        en: The command names the host twice. Which one does a browser check?
        zh-Hant: 指令裡寫了兩次 host。瀏覽器檢查的是哪一個？
        zh-Hans: 命令里写了两次 host。浏览器检查的是哪一个？
      options:
      - en: The CN
        zh-Hant: CN
        zh-Hans: CN
      - en: The subjectAltName
        zh-Hant: subjectAltName
        zh-Hans: subjectAltName
      - en: Either will do
        zh-Hant: 哪一個都可以
        zh-Hans: 哪一个都可以
      answer: 1
      because:
        en: >-
          Browsers and Go programs ignore the CN. Some clients, such as curl, fall back to it, but only if the
          certificate has no subjectAltName.
        zh-Hant: 瀏覽器和 Go 程式都不看 CN。有些用戶端（例如 curl）會退而看 CN，但只限憑證沒有 subjectAltName 的時候。
        zh-Hans: 浏览器和 Go 程序都不看 CN。有些客户端（例如 curl）会退而看 CN，但只限证书没有 subjectAltName 的时候。
    goal:
      title:
        en: tls.crt is a certificate for shop.example
        zh-Hant: tls.crt 是 shop.example 的憑證
        zh-Hans: tls.crt 是 shop.example 的证书
      parts:
      - expr: file('tls.key').contains('PRIVATE KEY')
        met: {en: tls.key has a key, zh-Hant: tls.key 有私鑰, zh-Hans: tls.key 有私钥}
        unmet:
          en: There is no private key in `tls.key` yet.
          zh-Hant: "`tls.key` 裡還沒有私鑰。"
          zh-Hans: "`tls.key` 里还没有私钥。"
      - expr: file('tls.crt').contains('BEGIN CERTIFICATE-')
        met: {en: tls.crt has a certificate, zh-Hant: tls.crt 有憑證, zh-Hans: tls.crt 有证书}
        unmet:
          en: There is no certificate in `tls.crt` yet.
          zh-Hant: "`tls.crt` 裡還沒有憑證。"
          zh-Hans: "`tls.crt` 里还没有证书。"
      - script: openssl x509 -in tls.crt -noout -ext subjectAltName | grep -qE 'DNS:shop\.example(,|$)'
        unmet:
          en: "`tls.crt` doesn't have `shop.example` as a subjectAltName."
          zh-Hant: "`tls.crt` 的 subjectAltName 裡沒有 `shop.example`。"
          zh-Hans: "`tls.crt` 的 subjectAltName 里没有 `shop.example`。"
    hints:
    - en: The one command writes both files.
      zh-Hant: 這一個指令會寫出兩個檔案。
      zh-Hans: 这一条命令会写出两个文件。
    - en: "`openssl x509 -in tls.crt -noout -ext subjectAltName` shows the names in a certificate."
      zh-Hant: "`openssl x509 -in tls.crt -noout -ext subjectAltName` 會顯示憑證裡的名稱。"
      zh-Hans: "`openssl x509 -in tls.crt -noout -ext subjectAltName` 会显示证书里的名称。"
    - en: |
        Type:

            openssl req -x509 -newkey rsa:2048 -nodes -days 90 -keyout tls.key -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example
      zh-Hant: |
        輸入：

            openssl req -x509 -newkey rsa:2048 -nodes -days 90 -keyout tls.key -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example
      zh-Hans: |
        输入：

            openssl req -x509 -newkey rsa:2048 -nodes -days 90 -keyout tls.key -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example
  - say:
      en: |
        Both files go into a **Secret**, and the Ingress names it under `spec.tls` (`cat tls.yaml`). A colleague's notes say
        how, but they have a mistake. Try them:

            kubectl create secret tls shop-tls --cert=tls.crt --key=tls.key
            kubectl patch ingress shop -n shop --patch-file tls.yaml
            curl -skv https://shop.example 2>&1 | grep subject:

        **Your task:** find out why it is still the fake certificate, and get *customers* served.
      zh-Hant: |
        兩個檔案要放進 **Secret**，再由 Ingress 在 `spec.tls` 指名它（`cat tls.yaml`）。同事的筆記寫了做法，但裡面有個錯。照著試試：

            kubectl create secret tls shop-tls --cert=tls.crt --key=tls.key
            kubectl patch ingress shop -n shop --patch-file tls.yaml
            curl -skv https://shop.example 2>&1 | grep subject:

        **任務**：查出為什麼還是假憑證，讓 *customers* 的請求成功。
      zh-Hans: |
        两个文件要放进 **Secret**，再由 Ingress 在 `spec.tls` 指定它（`cat tls.yaml`）。同事的笔记写了做法，但里面有个错。照着试试：

            kubectl create secret tls shop-tls --cert=tls.crt --key=tls.key
            kubectl patch ingress shop -n shop --patch-file tls.yaml
            curl -skv https://shop.example 2>&1 | grep subject:

        **任务**：查出为什么还是假证书，让 *customers* 的请求成功。
    picture: {puzzle: true}
    predict:
      ask:
        en: An Ingress names a Secret that can't be found. Where is the error?
        zh-Hant: Ingress 指名的 Secret 找不到。錯誤會出現在哪裡？
        zh-Hans: Ingress 指定的 Secret 找不到。错误会出现在哪里？
      options:
      - en: kubectl refuses the change
        zh-Hant: kubectl 會拒絕這個修改
        zh-Hans: kubectl 会拒绝这个修改
      - en: In the status of the Ingress
        zh-Hant: Ingress 的 status 裡
        zh-Hans: Ingress 的 status 里
      - en: In the controller's log
        zh-Hant: 控制器的日誌裡
        zh-Hans: 控制器的日志里
      answer: 2
      because:
        en: >-
          The API server doesn't check the reference, and the Ingress looks fine. The controller logs a warning and
          keeps using the fake certificate.
        zh-Hant: API server 不檢查這個參照，Ingress 看起來也正常。控制器只記一筆警告，然後繼續用假憑證。
        zh-Hans: API server 不检查这个引用，Ingress 看起来也正常。控制器只记一条警告，然后继续用假证书。
    goal:
      title:
        en: customers are served over HTTPS
        zh-Hant: customers 的 HTTPS 請求成功
        zh-Hans: customers 的 HTTPS 请求成功
      parts:
      - expr: list('Ingress').exists(i, has(i.spec.tls) && i.spec.tls.exists(t, 'shop.example' in t.hosts))
        met: {en: spec.tls lists shop.example, zh-Hant: spec.tls 列了 shop.example, zh-Hans: spec.tls 列了 shop.example}
        unmet:
          en: No Ingress lists `shop.example` under `spec.tls` yet.
          zh-Hant: 還沒有 Ingress 在 `spec.tls` 列出 `shop.example`。
          zh-Hans: 还没有 Ingress 在 `spec.tls` 列出 `shop.example`。
      - expr: load('customers').totalSince(4) >= 3 && load('customers').lostSince(4) == 0
        unmet:
          en: Requests of *customers* failed in the last four seconds.
          zh-Hant: "*customers* 最近四秒內有請求失敗。"
          zh-Hans: "*customers* 最近四秒内有请求失败。"
    hints:
    - en: |
        Read the controller's log:

            kubectl logs -n ingress-nginx deploy/ingress-nginx-controller | grep SSL
      zh-Hant: |
        看看控制器的日誌：

            kubectl logs -n ingress-nginx deploy/ingress-nginx-controller | grep SSL
      zh-Hans: |
        看看控制器的日志：

            kubectl logs -n ingress-nginx deploy/ingress-nginx-controller | grep SSL
    - en: The controller looks for `shop/shop-tls`. Compare that with `kubectl get secrets -A`.
      zh-Hant: 控制器找的是 `shop/shop-tls`。和 `kubectl get secrets -A` 比對一下。
      zh-Hans: 控制器找的是 `shop/shop-tls`。和 `kubectl get secrets -A` 对比一下。
    - en: |
        Run the notes, then type:

            kubectl delete secret shop-tls
            kubectl create secret tls shop-tls -n shop --cert=tls.crt --key=tls.key
      zh-Hant: |
        照筆記做完，再輸入：

            kubectl delete secret shop-tls
            kubectl create secret tls shop-tls -n shop --cert=tls.crt --key=tls.key
      zh-Hans: |
        照笔记做完，再输入：

            kubectl delete secret shop-tls
            kubectl create secret tls shop-tls -n shop --cert=tls.crt --key=tls.key
  - say:
      en: |
        The name is right now, but curl also asks who signed the certificate. `--cacert` says whom to trust. Unlike `-k`, it
        keeps every check:

            curl https://shop.example
            curl --cacert tls.crt https://shop.example

        Then try plain HTTP again. `-L` follows a redirect:

            curl -I http://shop.example
            curl -L --cacert tls.crt http://shop.example
      zh-Hant: |
        名稱對了，但 curl 還會問憑證是誰簽的。`--cacert` 告訴它要信任誰。它和 `-k` 不同，每項檢查都照做：

            curl https://shop.example
            curl --cacert tls.crt https://shop.example

        再試一次一般的 HTTP。`-L` 會跟著轉址走：

            curl -I http://shop.example
            curl -L --cacert tls.crt http://shop.example
      zh-Hans: |
        名称对了，但 curl 还会问证书是谁签的。`--cacert` 告诉它要信任谁。它和 `-k` 不同，每项检查都照做：

            curl https://shop.example
            curl --cacert tls.crt https://shop.example

        再试一次普通的 HTTP。`-L` 会跟随重定向：

            curl -I http://shop.example
            curl -L --cacert tls.crt http://shop.example
    predict:
      ask:
        en: You only added `spec.tls`. What does `http://shop.example` return now?
        zh-Hant: 你只加了 `spec.tls`。現在 `http://shop.example` 會回什麼？
        zh-Hans: 你只加了 `spec.tls`。现在 `http://shop.example` 会返回什么？
      options:
      - en: The page, as before
        zh-Hant: 和之前一樣的網頁
        zh-Hans: 和之前一样的网页
      - en: A redirect to HTTPS
        zh-Hant: 轉址到 HTTPS
        zh-Hans: 重定向到 HTTPS
      - en: Nothing, port 80 is closed
        zh-Hant: 什麼都沒有，80 埠關了
        zh-Hans: 什么都没有，80 端口关了
      answer: 1
      because:
        en: >-
          ingress-nginx answers `308 Permanent Redirect` for every host under `spec.tls`. That is this controller's
          default, not a rule of Kubernetes. A script that doesn't follow redirects stops getting the page.
        zh-Hant: 對 `spec.tls` 裡的每個 host，ingress-nginx 都回 `308 Permanent Redirect`。這是這個控制器的預設行為，不是 Kubernetes 的規定。不跟著轉址走的腳本，從此就拿不到網頁。
        zh-Hans: 对 `spec.tls` 里的每个 host，ingress-nginx 都返回 `308 Permanent Redirect`。这是这个控制器的默认行为，不是 Kubernetes 的规定。不跟随重定向的脚本，从此就拿不到网页。
  - say:
      en: |
        *visitors* type `www.shop.example`. The Ingress has a rule for that host, but they still get the warning.

        **Your task:** list that host under `spec.tls` too, with a certificate that is valid for it. `shop.example` must work
        as well.
      zh-Hant: |
        *visitors* 輸入的是 `www.shop.example`。Ingress 有這個 host 的規則，他們卻還是看到警告。

        **任務**：把這個 host 也列進 `spec.tls`，並給它一張對它有效的憑證。`shop.example` 也要照常運作。
      zh-Hans: |
        *visitors* 输入的是 `www.shop.example`。Ingress 有这个 host 的规则，他们却还是看到警告。

        **任务**：把这个 host 也列进 `spec.tls`，并给它一张对它有效的证书。`shop.example` 也要照常工作。
    goal:
      title:
        en: both hosts are served over HTTPS
        zh-Hant: 兩個 host 的 HTTPS 請求都成功
        zh-Hans: 两个 host 的 HTTPS 请求都成功
      parts:
      - expr: >-
          list('Ingress').exists(i, has(i.spec.tls) &&
          i.spec.tls.exists(t, 'www.shop.example' in t.hosts || '*.shop.example' in t.hosts))
        met: {en: spec.tls covers www, zh-Hant: spec.tls 涵蓋 www, zh-Hans: spec.tls 涵盖 www}
        unmet:
          en: No Ingress lists `www.shop.example` under `spec.tls` yet.
          zh-Hant: 還沒有 Ingress 在 `spec.tls` 列出 `www.shop.example`。
          zh-Hans: 还没有 Ingress 在 `spec.tls` 列出 `www.shop.example`。
      - expr: load('visitors').totalSince(4) >= 3 && load('visitors').lostSince(4) == 0
        met: {en: visitors are served, zh-Hant: visitors 的請求成功, zh-Hans: visitors 的请求成功}
        unmet:
          en: Requests of *visitors* failed in the last four seconds.
          zh-Hant: "*visitors* 最近四秒內有請求失敗。"
          zh-Hans: "*visitors* 最近四秒内有请求失败。"
      - expr: load('customers').totalSince(4) >= 3 && load('customers').lostSince(4) == 0
        met: {en: customers are served, zh-Hant: customers 的請求成功, zh-Hans: customers 的请求成功}
        unmet:
          en: Requests of *customers* failed in the last four seconds.
          zh-Hant: "*customers* 最近四秒內有請求失敗。"
          zh-Hans: "*customers* 最近四秒内有请求失败。"
      hold: 3s
    hints:
    - en: >-
        You can't add a name to a signed certificate. Make a new one for both names, or a second one with its own
        Secret.
      zh-Hant: 簽好的憑證不能再加名稱。重做一張涵蓋兩個名稱的，或另做一張，放進另一個 Secret。
      zh-Hans: 签好的证书不能再加名称。重做一张涵盖两个名称的，或另做一张，放进另一个 Secret。
    - en: >-
        `subjectAltName=DNS:one,DNS:two` gives two names. The Secret holds a copy of the files, so replace it too.
        Then add the host in `tls.yaml`.
      zh-Hant: "`subjectAltName=DNS:one,DNS:two` 可以給兩個名稱。Secret 裡是檔案的副本，所以也要換掉。再把 host 加進 `tls.yaml`。"
      zh-Hans: "`subjectAltName=DNS:one,DNS:two` 可以给两个名称。Secret 里是文件的副本，所以也要换掉。再把 host 加进 `tls.yaml`。"
    - en: |
        Type:

            openssl req -x509 -key tls.key -days 90 -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example,DNS:www.shop.example
            kubectl create secret tls shop-tls -n shop --cert=tls.crt --key=tls.key --dry-run=client -o yaml | kubectl replace -f -
            sed -i 's/- shop.example/&\n    - www.shop.example/' tls.yaml
            kubectl patch ingress shop -n shop --patch-file tls.yaml
      zh-Hant: |
        輸入：

            openssl req -x509 -key tls.key -days 90 -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example,DNS:www.shop.example
            kubectl create secret tls shop-tls -n shop --cert=tls.crt --key=tls.key --dry-run=client -o yaml | kubectl replace -f -
            sed -i 's/- shop.example/&\n    - www.shop.example/' tls.yaml
            kubectl patch ingress shop -n shop --patch-file tls.yaml
      zh-Hans: |
        输入：

            openssl req -x509 -key tls.key -days 90 -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example,DNS:www.shop.example
            kubectl create secret tls shop-tls -n shop --cert=tls.crt --key=tls.key --dry-run=client -o yaml | kubectl replace -f -
            sed -i 's/- shop.example/&\n    - www.shop.example/' tls.yaml
            kubectl patch ingress shop -n shop --patch-file tls.yaml
  solutions:
  - name: one-certificate-for-both
    run:
    - answer 3
    - next
    - answer 2
    - >-
      openssl req -x509 -newkey rsa:2048 -nodes -days 90 -keyout tls.key -out tls.crt -subj /CN=shop.example
      -addext subjectAltName=DNS:shop.example
    - wait-goal 10s
    - answer 3
    - kubectl create secret tls shop-tls -n shop --cert=tls.crt --key=tls.key
    - kubectl patch ingress shop -n shop --patch-file tls.yaml
    - wait-goal 20s
    - answer 2
    - next
    - openssl req -x509 -key tls.key -days 90 -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example,DNS:www.shop.example
    - kubectl create secret tls shop-tls -n shop --cert=tls.crt --key=tls.key --dry-run=client -o yaml | kubectl replace -f -
    - >-
      kubectl patch ingress shop -n shop --type=json -p
      '[{"op":"add","path":"/spec/tls/0/hosts/-","value":"www.shop.example"}]'
    - wait-goal 20s
  - name: a-secret-for-each-host
    run:
    - answer 3
    - next
    - answer 2
    - >-
      openssl req -x509 -newkey rsa:2048 -nodes -days 90 -keyout tls.key -out tls.crt -subj /CN=shop.example
      -addext subjectAltName=DNS:shop.example
    - wait-goal 10s
    - answer 3
    - |
      kubectl apply -f - <<END
      apiVersion: v1
      kind: Secret
      metadata: {name: bare, namespace: shop}
      type: kubernetes.io/tls
      data:
        tls.crt: $(base64 -w0 tls.crt)
        tls.key: $(base64 -w0 tls.key)
      END
    - >-
      kubectl patch ingress shop -n shop -p '{"spec":{"tls":[{"hosts":["shop.example"],"secretName":"bare"}]}}'
    - wait-goal 20s
    - answer 2
    - next
    - >-
      openssl req -x509 -newkey rsa:2048 -nodes -days 90 -keyout www.key -out www.crt -subj /CN=www
      -addext 'subjectAltName=DNS:*.shop.example'
    - kubectl create secret tls www -n shop --cert=www.crt --key=www.key
    - >-
      kubectl patch ingress shop -n shop --type=json -p
      '[{"op":"add","path":"/spec/tls/-","value":{"hosts":["www.shop.example"],"secretName":"www"}}]'
    - wait-goal 20s
  wrong:
  - name: next-to-the-controller
    run:
    - answer 3
    - next
    - answer 2
    - >-
      openssl req -x509 -newkey rsa:2048 -nodes -days 90 -keyout tls.key -out tls.crt -subj /CN=shop.example
      -addext subjectAltName=DNS:shop.example
    - wait-goal 10s
    - answer 3
    - kubectl patch ingress shop -n shop --patch-file tls.yaml
    - kubectl create secret tls shop-tls -n ingress-nginx --cert=tls.crt --key=tls.key
    detect: exists('Secret', 'ingress-nginx', 'shop-tls') && !exists('Secret', 'shop', 'shop-tls')
    because:
      en: >-
        The controller reads the Secret, but not from its own namespace. `secretName` means a Secret in the namespace
        of the Ingress.
      zh-Hant: 讀 Secret 的是控制器，但不是從它自己的 namespace 讀。`secretName` 指的是 Ingress 所在 namespace 裡的 Secret。
      zh-Hans: 读 Secret 的是控制器，但不是从它自己的命名空间读。`secretName` 指的是 Ingress 所在命名空间里的 Secret。
  - name: only-a-wildcard
    run:
    - answer 3
    - next
    - answer 2
    - >-
      openssl req -x509 -newkey rsa:2048 -nodes -days 90 -keyout tls.key -out tls.crt -subj /CN=shop.example
      -addext subjectAltName=DNS:shop.example
    - wait-goal 10s
    - answer 3
    - kubectl create secret tls shop-tls -n shop --cert=tls.crt --key=tls.key
    - kubectl patch ingress shop -n shop --patch-file tls.yaml
    - wait-goal 20s
    - answer 2
    - next
    - openssl req -x509 -key tls.key -days 90 -out tls.crt -subj /CN=shop.example -addext 'subjectAltName=DNS:*.shop.example'
    - kubectl create secret tls shop-tls -n shop --cert=tls.crt --key=tls.key --dry-run=client -o yaml | kubectl replace -f -
    - sed -i 's/- shop.example/&\n    - www.shop.example/' tls.yaml
    - kubectl patch ingress shop -n shop --patch-file tls.yaml
    - wait 10s
    detect: >-
      load('visitors').totalSince(4) >= 3 && load('visitors').lostSince(4) == 0 &&
      load('customers').ok > 0 && load('customers').lostSince(2) > 0
    because:
      en: >-
        Now `www.shop.example` works and `shop.example` doesn't. It needs its own subjectAltName, and its place under
        `spec.tls`. Neither the CN nor `*.shop.example` covers it.
      zh-Hant: 現在 `www.shop.example` 通了，`shop.example` 卻不通。它需要自己的 subjectAltName，也要留在 `spec.tls` 裡。CN 和 `*.shop.example` 都不涵蓋它。
      zh-Hans: 现在 `www.shop.example` 通了，`shop.example` 却不通。它需要自己的 subjectAltName，也要留在 `spec.tls` 里。CN 和 `*.shop.example` 都不涵盖它。
  debrief:
    en: |
      When you see the **fake certificate**, check three things:

      | what | must have |
      |---|---|
      | the Ingress | the host in a rule and under `spec.tls` |
      | the Secret | the namespace of the Ingress, `tls.crt` and `tls.key` |
      | the certificate | the host as a subjectAltName |

      - The client names the host in the TLS handshake (SNI), and the controller picks the certificate by it. `-H Host:` comes
        too late for that, so test without DNS with `curl --resolve`.
      - Test with `--cacert`. With `-k`, the fake certificate passes too.
      - TLS ends at the controller. From there to the Pod it is plain HTTP by default.
      - To renew, replace the Secret; nothing needs a restart. In production, cert-manager usually does that.
      - A Gateway uses the same kind of Secret, in a listener's `tls.certificateRefs`.
    zh-Hant: |
      看到**假憑證**時，檢查三樣東西：

      | 哪裡 | 必須有 |
      |---|---|
      | Ingress | 規則和 `spec.tls` 裡都有這個 host |
      | Secret | 和 Ingress 同一個 namespace，有 `tls.crt` 和 `tls.key` |
      | 憑證 | subjectAltName 裡有這個 host |

      - 用戶端在 TLS 交握時就說出 host（SNI），控制器靠它挑憑證。`-H Host:` 來得太晚，所以沒有 DNS 時要用 `curl --resolve` 測試。
      - 請用 `--cacert` 測試。用 `-k` 的話，假憑證也會過關。
      - TLS 在控制器終止。從那裡到 Pod，預設是未加密的 HTTP。
      - 更新憑證只要換掉 Secret，什麼都不必重啟。正式環境通常交給 cert-manager 做。
      - Gateway 用的是同一種 Secret，寫在 listener 的 `tls.certificateRefs`。
    zh-Hans: |
      看到**假证书**时，检查三样东西：

      | 哪里 | 必须有 |
      |---|---|
      | Ingress | 规则和 `spec.tls` 里都有这个 host |
      | Secret | 和 Ingress 同一个命名空间，有 `tls.crt` 和 `tls.key` |
      | 证书 | subjectAltName 里有这个 host |

      - 客户端在 TLS 握手时就说出 host（SNI），控制器靠它挑证书。`-H Host:` 来得太晚，所以没有 DNS 时要用 `curl --resolve` 测试。
      - 请用 `--cacert` 测试。用 `-k` 的话，假证书也会过关。
      - TLS 在控制器终止。从那里到 Pod，默认是未加密的 HTTP。
      - 更新证书只要换掉 Secret，什么都不必重启。生产环境通常交给 cert-manager 做。
      - Gateway 用的是同一种 Secret，写在 listener 的 `tls.certificateRefs`。
