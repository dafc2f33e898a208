apiVersion: podlab.dev/v1
kind: Scenario
metadata:
  name: newline
  labels: {track: applications, level: "2", order: "23"}
spec:
  title: {en: "The invisible newline", zh-Hant: "看不見的換行", zh-Hans: "看不见的换行"}
  summary:
    en: Everyone has checked the password, but the database still rejects it.
    zh-Hant: 密碼是對的，大家都比對過了，資料庫還是拒絕。
    zh-Hans: 密码是对的，大家都比对过了，数据库还是拒绝。
  minutes: 8
  maps: [CKAD/environment-configuration]
  cluster:
    controlPlanes: 1
    controlPlaneNodes: false
    nodes:
    - {name: node, count: 2}
  manifests:
  - apiVersion: v1
    kind: Secret
    metadata: {name: db}
    # printf 'tulip' would be dHVsaXA=
    data: {password: dHVsaXAK}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: app}
    spec:
      replicas: 1
      selector: {matchLabels: {app: app}}
      template:
        metadata: {labels: {app: app}}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: app
            image: busybox:1.36
            env:
            - name: LOGIN
              value: tulip
            command:
            - sh
            - -c
            - |
              size=$(wc -c < /etc/db/password)
              if [ "$size" = "${#LOGIN}" ] && [ "$(cat /etc/db/password)" = "$LOGIN" ]; then
                echo "app: logged in"
                while true; do sleep 1; done
              fi
              sleep 2
              echo "app: the database says: password authentication failed" >&2
              exit 1
            volumeMounts: [{name: db, mountPath: /etc/db}]
          volumes:
          - name: db
            secret: {secretName: db}
  settle: 30s
  steps:
  - say:
      en: |
        The database password is `tulip`. Everyone agrees that the Secret contains it:

            kubectl get secret db -o jsonpath='{.data.password}' | base64 -d
            kubectl logs -l app=app --previous

        A Secret holds base64, and `base64 -d` gives the bytes that the program reads from its file. They look right. Count them:

            kubectl get secret db -o jsonpath='{.data.password}' | base64 -d | wc -c
      zh-Hant: |
        資料庫的密碼是 `tulip`。Secret 就是用這個密碼做的，大家都看過了：

            kubectl get secret db -o jsonpath='{.data.password}' | base64 -d
            kubectl logs -l app=app --previous

        Secret 裡存的是 base64，`base64 -d` 解出來的就是程式從檔案讀到的位元組。看起來沒錯，數數看：

            kubectl get secret db -o jsonpath='{.data.password}' | base64 -d | wc -c
      zh-Hans: |
        数据库的密码是 `tulip`。Secret 就是用这个密码做的，大家都看过了：

            kubectl get secret db -o jsonpath='{.data.password}' | base64 -d
            kubectl logs -l app=app --previous

        Secret 里存的是 base64，`base64 -d` 解出来的就是程序从文件读到的字节。看起来没错，数数看：

            kubectl get secret db -o jsonpath='{.data.password}' | base64 -d | wc -c
    predict:
      ask:
        en: "`tulip` has five letters. What will `wc -c` count?"
        zh-Hant: "`tulip` 有五個字母。`wc -c` 會數到幾？"
        zh-Hans: "`tulip` 有五个字母。`wc -c` 会数到几？"
      options:
      - {en: "5", zh-Hant: "5", zh-Hans: "5"}
      - {en: "6", zh-Hant: "6", zh-Hans: "6"}
      - {en: "8, the length of the base64", zh-Hant: "8，base64 的長度", zh-Hans: "8，base64 的长度"}
      answer: 1
      because:
        en: >-
          Someone encoded it with `echo tulip | base64`, and echo adds a newline. That newline is now part of the password, though
          you can't see it on screen.
        zh-Hant: 有人用 `echo tulip | base64` 做的，而 echo 會在行尾換行。換行一起被編碼，成了密碼的一部分。在螢幕上看不到。
        zh-Hans: 有人用 `echo tulip | base64` 做的，而 echo 会在行尾换行。换行一起被编码，成了密码的一部分。在屏幕上看不到。
  - say:
      en: |
        **Your task:** put just the five bytes of `tulip` in the Secret, so that `app` can log in.

        The kubelet updates the file within a minute or so. The container keeps restarting anyway, so it will pick up the change.
      zh-Hant: |
        **任務**：Secret 裡只有 `tulip` 的五個位元組，`app` 登入成功。

        kubelet 大約一分鐘內會自己把新內容帶到檔案裡；反正一直在重啟的容器，下一次啟動就會讀到。
      zh-Hans: |
        **任务**：Secret 里只有 `tulip` 的五个字节，`app` 登录成功。

        kubelet 大约一分钟内会自己把新内容带到文件里；反正一直在重启的容器，下一次启动就会读到。
    goal:
      title: {en: "app logs in with the right password", zh-Hant: "app 用正確的密碼登入了", zh-Hans: "app 用正确的密码登录了"}
      parts:
      - expr: has(get('Secret', 'default', 'db').data.password)
        met: {en: db has a password, zh-Hant: db 裡有密碼, zh-Hans: db 里有密码}
        unmet:
          en: There is no Secret `db` with the key `password`.
          zh-Hant: 沒有帶著 key `password` 的 Secret `db`。
          zh-Hans: 没有带着 key `password` 的 Secret `db`。
      - expr: get('Secret', 'default', 'db').data.password == 'dHVsaXA='
        met: {en: it is exactly tulip, zh-Hant: 密碼正好是 tulip, zh-Hans: 密码正好是 tulip}
        unmet:
          en: The password in the Secret `db` isn't exactly the five bytes of `tulip`.
          zh-Hant: Secret `db` 裡的密碼不是剛好 `tulip` 這五個位元組。
          zh-Hans: Secret `db` 里的密码不是刚好 `tulip` 这五个字节。
      - expr: pods('default', 'app=app').exists(p, p.ready && !p.deleting && logs('default', p.name).contains('logged in'))
        met: {en: app has logged in, zh-Hant: app 已登入, zh-Hans: app 已登录}
        unmet:
          en: The Secret is right, but `app` hasn't logged in with it yet.
          zh-Hant: Secret 對了，但 `app` 還沒有用它登入。
          zh-Hans: Secret 对了，但 `app` 还没有用它登录。
      hold: 3s
    hints:
    - en: Encode it without the newline, or let Kubernetes encode it.
      zh-Hant: 編碼時不要帶換行，或讓 Kubernetes 來編碼。
      zh-Hans: 编码时不要带换行，或让 Kubernetes 来编码。
    - en: "`stringData` takes plain text. So does `kubectl create secret generic --from-literal`."
      zh-Hant: "`stringData` 收明文；`kubectl create secret generic --from-literal` 也是。"
      zh-Hans: "`stringData` 收明文；`kubectl create secret generic --from-literal` 也是。"
    - en: >-
        Type: `kubectl patch secret db -p '{"stringData":{"password":"tulip"}}'`, then wait for the next start (`esc +`), or
        `kubectl rollout restart deployment app`.
      zh-Hant: 輸入：`kubectl patch secret db -p '{"stringData":{"password":"tulip"}}'`，再等下一次啟動（`esc +`），或 `kubectl rollout restart deployment app`。
      zh-Hans: 输入：`kubectl patch secret db -p '{"stringData":{"password":"tulip"}}'`，再等下一次启动（`esc +`），或 `kubectl rollout restart deployment app`。
  solutions:
  - name: plain-text
    run:
    - >-
      kubectl patch secret db -p '{"stringData":{"password":"tulip"}}'
    - kubectl rollout restart deployment app
    - wait 30s
  - name: made-anew
    run:
    - kubectl delete secret db
    - kubectl create secret generic db --from-literal=password=tulip
    - kubectl rollout restart deployment app
    - wait 30s
  wrong:
  - name: encode-it-once-more
    run:
    - >-
      kubectl patch secret db -p '{"stringData":{"password":"dHVsaXA="}}'
    - kubectl rollout restart deployment app
    - wait 10s
    detect: get('Secret', 'default', 'db').data.password == 'ZEhWc2FYQT0='
    because:
      en: "`stringData` is encoded for you, so this was encoded twice. The program now reads the text `dHVsaXA=`."
      zh-Hant: "`stringData` 會再編碼一次。base64 的 base64：程式現在讀到的是 `dHVsaXA=` 這八個字元。"
      zh-Hans: "`stringData` 会再编码一次。base64 的 base64：程序现在读到的是 `dHVsaXA=` 这八个字符。"
  - name: change-the-program
    run:
    - kubectl set env deployment/app LOGIN=tulips
    - wait 20s
    detect: get('Deployment', 'default', 'app').spec.template.spec.containers[0].env.exists(e, e.name == 'LOGIN' && e.value != 'tulip')
    because:
      en: That doesn't remove the newline, and the database password is still `tulip`. Undo this and fix the Secret.
      zh-Hant: 換行還在，資料庫的密碼也仍然是 `tulip`。請還原，改修 Secret。
      zh-Hans: 换行还在，数据库的密码也仍然是 `tulip`。请还原，改修 Secret。
  debrief:
    en: |
      **Check the bytes, not the text.** `wc -c`, `od -c` and `xxd` reveal trailing newlines, carriage returns and lookalike
      spaces. `echo -n` and `printf` add no newline. `--from-literal` and `stringData` avoid the problem. `--from-file` keeps the
      whole file, including its final newline.

      **Base64 is not encryption.** It just lets any bytes fit into JSON. Anyone who can read the Secret has the password. Protect
      it with RBAC on `secrets` and encryption at rest. Also limit who can create Pods, since a Pod can mount any Secret in its
      namespace.

      Look again: `kubectl get secret db -o jsonpath='{.data.password}' | base64 -d | od -c`, before and after.
    zh-Hant: |
      **看位元組，不要看文字**。`wc -c`、`od -c`、`xxd` 會露出螢幕藏起來的東西：結尾的換行、別的系統帶來的 carriage return、
      看似空白的字元。`echo -n` 或 `printf` 不寫換行；`--from-literal` 和 `stringData` 沒有這個問題；`--from-file` 則是照檔案原樣，
      連最後的換行一起收。

      **base64 不是加密**。它只是讓任何位元組都塞得進 JSON。能讀 Secret 的人就有密碼。真正的保護是：
      對 `secrets` 的 RBAC、etcd 的靜態加密，還有不要讓每個人都能建 Pod，因為 Pod 可以掛載同一個 namespace 裡的任何 Secret。

      再看一次：改之前和改之後各做一次 `kubectl get secret db -o jsonpath='{.data.password}' | base64 -d | od -c`。
    zh-Hans: |
      **看字节，不要看文字**。`wc -c`、`od -c`、`xxd` 会露出屏幕藏起来的东西：结尾的换行、别的系统带来的 carriage return、
      看似空白的字符。`echo -n` 或 `printf` 不写换行；`--from-literal` 和 `stringData` 没有这个问题；`--from-file` 则是照文件原样，
      连最后的换行一起收。

      **base64 不是加密**。它只是让任何字节都塞得进 JSON。能读 Secret 的人就有密码。真正的保护是：
      对 `secrets` 的 RBAC、etcd 的静态加密，还有不要让每个人都能建 Pod，因为 Pod 可以挂载同一个命名空间里的任何 Secret。

      再看一次：改之前和改之后各做一次 `kubectl get secret db -o jsonpath='{.data.password}' | base64 -d | od -c`。
