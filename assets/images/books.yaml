# The images of three books. Ports, paths, arguments and log lines were read from the source in each book's repository.

# "Kubernetes in Action", second edition: github.com/luksa/kubernetes-in-action-2nd-edition.
- name: luksa/kiada
  about: The application of "Kubernetes in Action", which ignores TERM before 0.3. podlab's has no HTML page and does not read its input.
  tags: ["0.1", 0.1-slim, "0.2", latest]
  size: 56000000
  env: {VERSION: "${tag}"}
  entrypoint: [node, app.js]
  shell: ash
  tools: busybox
  files:
    /app.js: "// podlab does not have the source of this program.\n"
    /html/index.html: "<!-- podlab does not have this page, and the program does not serve this file. -->\n"
  programs:
  - path: /usr/local/bin/node
    log:
    - {text: "Kiada ${env:VERSION} starting...", after: 200ms}
    - {text: "Local hostname is ${hostname}", after: 200ms}
    - {text: "Listening on port ${arg:listen-port:-8080}", after: 200ms}
    requestLog: "Received request for ${path} from ::ffff:${from}"
    listen:
    - port: 8080
      after: 200ms
      routes:
      - {path: /, body: "Kiada version ${env:VERSION}. Request processed by \"${hostname}\". Client IP: ::ffff:${from}\n"}
      - {path: /text, body: "Kiada version ${env:VERSION}. Request processed by \"${hostname}\". Client IP: ::ffff:${from}\n"}
      - {path: /html, status: 501, body: "podlab: the HTML page is not modelled\n"}
      - {path: "*", status: 404, body: "${path} not found"}
    memory: {start: 30Mi}
    cpu: {idle: 1m, perRequest: 1ms}

- name: luksa/kiada
  from: luksa/kiada:0.1
  about: The version that exits on TERM. It has no HTML page and does not read its input.
  tags: ["0.3"]
  env: {VERSION: "${tag}"}
  programs:
  - path: /usr/local/bin/node
    signals: {TERM: {log: [Received SIGTERM. Server shutting down...], exit: 0, drain: true}}

- name: luksa/kiada
  from: luksa/kiada:0.3
  about: The version that takes --listen-port and reports its Pod and node. It has no HTML page and does not read its input.
  tags: ["0.4"]
  env: {VERSION: "${tag}"}
  files:
    /usr/lib/kiada/info:
      mode: "755"
      text: |
        #!/bin/sh
        echo "Request processed by Kiada $VERSION running in pod \"${POD_NAME:-unknown-pod}\" on node \"${NODE_NAME:-unknown-node}\"."
        echo "Pod hostname: $(hostname); Pod IP: ${POD_IP:-0.0.0.0}; Node IP: ${NODE_IP:-0.0.0.0}; Client IP: ::ffff:$REMOTE_ADDR"
        [ "$VERSION" != 0.9 ] || echo "Node info: $(call "$NODE_AGENT_URL")"
        echo "$INITIAL_STATUS_MESSAGE"
  programs:
  - path: /usr/local/bin/node
    listen:
    - port: "${arg:listen-port:-8080}"
      after: 200ms
      routes:
      - {path: /, body: "${run:/usr/lib/kiada/info}"}
      - {path: /text, body: "${run:/usr/lib/kiada/info}"}
      - {path: /html, status: 501, body: "podlab: the HTML page is not modelled\n"}
      - {path: "*", status: 404, body: "${path} not found"}

- name: luksa/kiada
  from: luksa/kiada:0.4
  about: The versions that show what QUOTE_URL and QUIZ_URL answer, and in 0.9 NODE_AGENT_URL. They have no HTML page.
  tags: ["0.5", "0.5.1", "0.6", "0.7", "0.9"]
  env: {VERSION: "${tag}", POD_NAME: unknown, POD_IP: unknown, NODE_NAME: unknown, NODE_IP: unknown}
  extraTools: [curl, jq]
  files:
    /usr/lib/kiada/answer:
      mode: "755"
      text: |
        #!/bin/sh
        call() { text=$(curl -sS "$@" 2>&1) && echo "$text" || echo "ERROR: ${text#curl: (*) }"; }
        case $REQUEST_URI in
          /healthz/ready) printf Ready ;;
          /proxy/quote*) call "$QUOTE_URL" | jq -Rs . ;;
          /proxy/quiz*) call -X "$REQUEST_METHOD" --data-binary @- "$QUIZ_URL${REQUEST_URI#/proxy/quiz}" ;;
          / | /text)
            printf 'KUBERNETES IN ACTION DEMO APPLICATION v%s\n\n==== TIP OF THE MINUTE\n%s\n\n==== POP QUIZ\n' "$VERSION" "$(call "$QUOTE_URL")"
            quiz=$(call "$QUIZ_URL/questions/random")
            echo "$quiz" | jq -r '.text, (.answers // [] | to_entries[] | "\(.key)) \(.value)")' 2>/dev/null || echo "$quiz"
            printf '\n==== REQUEST INFO\n'; . /usr/lib/kiada/info ;;
          /html) printf 'Status: 501\npodlab: the HTML page is not modelled\n' ;;
          *) printf 'Status: 404\n%s not found' "$REQUEST_URI" ;;
        esac
  programs:
  - path: /usr/local/bin/node
    listen:
    - port: "${arg:listen-port:-8080}"
      after: 200ms
      routes: [{path: /healthz/ready, body: Ready}, {path: "*", body: "${run:/usr/lib/kiada/answer}"}]

- name: luksa/kiada
  from: luksa/kiada:0.5
  about: The version that is broken on purpose. It answers with 500 after FAIL_AFTER_SECONDS (30).
  tags: ["0.8"]
  env: {VERSION: "${tag}"}
  programs:
  - path: /usr/local/bin/node
    listen:
    - port: "${arg:listen-port:-8080}"
      after: 200ms
      routes: [{path: "*", body: "${run:/usr/lib/kiada/answer}", failsAfter: "${env:FAIL_AFTER_SECONDS:-30}s"}]

- name: luksa/kiada-ssl-proxy
  from: envoyproxy/envoy:v1.33-latest
  about: An Envoy that passes port 8443 on to Kiada, with its admin port on 9901. Its certificate is not the book's.
  tags: ["0.1", latest]
  entrypoint: [sh, /start.sh]
  cmd: [envoy, -c, /etc/envoy/envoy.yaml]
  extraTools: [openssl]
  files:
    /start.sh: |
      # The real image comes with a key, and this one makes it unless a volume provides one.
      mkdir -p /etc/certs; cd /etc/certs
      [ -e example-com.key ] || openssl req -x509 -newkey rsa:2048 -nodes -subj '/CN=*.example.com' -keyout example-com.key -out example-com.crt 2>/dev/null
      exec "$@"
    /etc/envoy/envoy.yaml: |
      admin:
        address: {socket_address: {address: 0.0.0.0, port_value: 9901}}
      static_resources:
        clusters:
        - name: kiada
          load_assignment:
            endpoints: [{lb_endpoints: [{endpoint: {address: {socket_address: {address: 127.0.0.1, port_value: 8080}}}}]}]
        listeners:
        - address: {socket_address: {address: 0.0.0.0, port_value: 8443}}
          filter_chains:
          - transport_socket:
              name: envoy.transport_sockets.tls
              typed_config:
                "@type": type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.DownstreamTlsContext
                common_tls_context:
                  tls_certificates: [{certificate_chain: {filename: /etc/certs/example-com.crt}, private_key: {filename: /etc/certs/example-com.key}}]
            filters:
            - name: envoy.filters.network.http_connection_manager
              typed_config:
                "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
                stat_prefix: kiada
                route_config:
                  virtual_hosts: [{name: all, domains: ["*"], routes: [{match: {prefix: /}, route: {cluster: kiada}}]}]

- name: luksa/init-demo
  from: busybox:1.36
  about: An init container that works for as many seconds as its argument says, five by default.
  tags: ["0.1", latest]
  entrypoint: [sh, /start.sh]
  cmd: []
  files:
    /start.sh: |
      echo "Initialization started..."
      step=0
      while [ $((step += 1)) -le "${1:-5}" ]; do echo "Performing initialization procedure $step/${1:-5}"; sleep 1; done
      echo "Initialization complete!"

- name: luksa/network-connectivity-checker
  from: luksa/init-demo:0.1
  about: Pings the host in its argument and fails without an answer. podlab has no internet, so by default it pings its own Pod and says so.
  tags: ["0.1", latest]
  files:
    /start.sh: |
      [ $# = 0 ] && echo "podlab: there is no internet, so this Pod is pinged in place of 1.1.1.1" && set -- "$(hostname -i)"
      echo "Checking network connectivity to $1 ..."
      ping -c 1 "$1" >/dev/null 2>&1 || { echo "Host unreachable!"; exit 1; }
      echo "Host appears to be reachable"

- name: luksa/network-traffic-meter
  from: luksa/init-demo:0.1
  about: A sidecar that reports the traffic of its Pod. podlab's only runs, because bytes are not counted.
  tags: ["0.1", latest]
  files:
    /start.sh: |
      echo "[traffic-meter] Starting traffic meter..."
      echo "podlab: the bytes of an interface are not counted, so no reports follow"
      sleep infinity

- name: luksa/quote-writer
  from: luksa/init-demo:0.1
  about: Writes a file every INTERVAL (60) seconds. podlab's writes a numbered line in place of a quote from the book.
  tags: ["0.1", latest]
  volumes: [/var/local/output]
  files:
    /start.sh: |
      echo "Quote Writer 0.1"
      while echo "$(date) Writing fortune..."; do
        echo "This is quote $((count += 1)) of $HOSTNAME; podlab does not have the book's quotes." > "${1:-/var/local/output/quote}"
        sleep "${INTERVAL:-60}"
      done

- name: luksa/quiz-initdb-script-installer
  from: busybox:1.36
  about: Copies a script for MongoDB to /initdb.d. podlab's script has one question of its own.
  tags: ["0.1", latest]
  cmd: [sh, -c, "cp /insert-questions.js /initdb.d/ && echo Successfully copied insert-questions.js to /initdb.d"]
  files:
    /insert-questions.js: |
      db.getSiblingDB("kiada").questions.insertOne({id: 1, text: "Is this question from the book?", correctAnswerIndex: 0, answers: ["No", "Yes"]})

- name: luksa/quiz-questions
  about: Holds only that script, for use as an image volume. podlab's script has one question of its own.
  tags: ["0.1", latest]
  size: 2000
  cmd: [/insert-questions.js]
  files:
    /insert-questions.js: |
      db.getSiblingDB("kiada").questions.insertOne({id: 1, text: "Is this question from the book?", correctAnswerIndex: 0, answers: ["No", "Yes"]})

- name: luksa/quiz-api
  about: The quiz service of Kiada, which reads its questions from the MongoDB at --mongo-address. podlab's does not take answers.
  tags: ["0.1", "0.2", latest]
  size: 10000000
  env: {VERSION: "${tag}"}
  entrypoint: [/quiz-api]
  shell: ash
  tools: busybox
  extraTools: [curl, jq]
  files:
    /usr/lib/quiz/answer:
      mode: "755"
      text: |
        #!/bin/sh
        # The requests are those that /usr/lib/mongodb/answer takes in podlab's image `mongo`.
        host=$(echo "$*" | sed -nE 's|.*--mongo-address[= ][a-z+]*://([^/,? ]*).*|\1|p'); host=${host:-127.0.0.1}
        case $host in *:*) ;; *) host=$host:27017 ;; esac
        id=${REQUEST_URI##*/}; request='"op":"find","db":"kiada","collection":"questions"'; [ "$id" != ready ] || request='"op":"hello"'
        found=$(curl -sSf -m 30 -d "{$request}" "$host/podlab" 2>&1) || found='{"error":"the server does not answer"}'
        case $found in '{"error"'*) printf 'Status: 500\nERROR: MongoDB at %s: %s\n' "$host" "$(echo "$found" | jq -r .error)"; exit ;; esac
        [ "$id" != ready ] || { printf 'Readiness check successful'; exit; }
        echo "$found" | jq -rc --arg id "$id" --argjson any $RANDOM 'map(select($id == "random" or "\(.id)" == $id))
          | if . == [] then "Status: 404\nERROR: Question \($id) not found" else .[$any % length] | {id, text, correctAnswerIndex, answers} end'
  programs:
  - path: /quiz-api
    log:
    - {text: "Quiz API Server ${env:VERSION} starting...", stderr: true}
    - {text: 'MongoDB address: "${arg:mongo-address:-mongodb://127.0.0.1:27017}"', stderr: true}
    listen:
    - port: "${arg:listen-address:-:8080}"
      routes:
      - {path: /, body: "This is the quiz service running in pod ${hostname}\n"}
      - {path: /healthz/ready, body: "${run:/usr/lib/quiz/answer}"}
      - {path: "/questions/*", method: GET, body: "${run:/usr/lib/quiz/answer}"}
      - {path: "/questions/*", status: 501, body: "podlab: answering a question is not modelled\n"}
      - {path: "*", status: 404, body: "404 page not found\n"}
    memory: {start: 6Mi}
    signals: {TERM: {exit: 2}, INT: {exit: 2}}

- name: luksa/static-http-server
  about: Answers every request with --response-code and --response-text, on --listen-address.
  tags: ["0.1", latest]
  size: 7000000
  entrypoint: [/server]
  programs:
  - path: /server
    log: [{text: Static HTTP Server 0.1 starting..., stderr: true}]
    listen:
    - port: "${arg:listen-address:-:8080}"
      routes: [{path: "*", status: "${arg:response-code:-200}", body: "${arg:response-text:-OK}"}]
    memory: {start: 3Mi}
    signals: {TERM: {exit: 2}, INT: {exit: 2}}

- name: luksa/node-agent
  about: Answers with the name of its node. podlab's does not report the node's uptime and load.
  tags: ["0.1", latest]
  size: 7000000
  entrypoint: [/node-agent]
  shell: ash
  tools: busybox
  programs:
  - path: /node-agent
    log: [{text: Kiada Node Agent 0.1 starting..., stderr: true}]
    listen:
    - port: "${arg:listen-address:-:80}"
      routes: [{path: /, body: "${env:NODE_NAME:-${hostname}} uptime: (not modelled by podlab)\n"}, {path: "*", status: 404, body: "404 page not found\n"}]
    memory: {start: 3Mi}
    signals: {TERM: {exit: 2}, INT: {exit: 2}}

# "Kubernetes in Action", first edition: github.com/luksa/kubernetes-in-action.
- name: luksa/kubia
  about: The application of the first edition of "Kubernetes in Action". It ignores TERM.
  tags: [latest]
  size: 250000000
  entrypoint: [node, app.js]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [curl, ps, ping]
  programs:
  - path: /usr/local/bin/node
    log: [{text: Kubia server starting..., after: 200ms}]
    requestLog: "Received request from ::ffff:${from}"
    listen: [{port: 8080, after: 200ms, routes: [{path: "*", body: "You've hit ${hostname}\n"}]}]
    memory: {start: 30Mi}
    cpu: {idle: 1m, perRequest: 1ms}

- name: luksa/kubia
  from: luksa/kubia:latest
  about: The first version in the chapter about rolling updates, which answers with its number.
  tags: [v1]
  env: {VERSION: "1"}
  programs:
  - path: /usr/local/bin/node
    listen: [{port: 8080, after: 200ms, routes: [{path: "*", body: "This is v${env:VERSION} running in pod ${hostname}\n"}]}]

- name: luksa/kubia
  from: luksa/kubia:v1
  about: The second version in that chapter.
  tags: [v2]
  env: {VERSION: "2"}

- name: luksa/kubia
  from: luksa/kubia:v1
  about: The version that repairs v3.
  tags: [v4]
  env: {VERSION: "4"}

- name: luksa/kubia
  from: luksa/kubia:latest
  about: The version that is broken on purpose. It fails from its fifth request on.
  tags: [v3]
  volumes: [/var/lib/kubia]
  files:
    /usr/lib/kubia/answer:
      mode: "755"
      text: |
        #!/bin/sh
        echo >> /var/lib/kubia/requests
        [ "$(wc -l < /var/lib/kubia/requests)" -lt 5 ] && echo "This is v3 running in pod $(hostname)" && exit
        printf 'Status: 500\nSome internal error has occurred! This is pod %s\n' "$(hostname)"
  programs:
  - path: /usr/local/bin/node
    listen: [{port: 8080, after: 200ms, routes: [{path: "*", body: "${run:/usr/lib/kubia/answer}"}]}]

- name: luksa/kubia-unhealthy
  from: luksa/kubia:v3
  about: Fails after five requests, so that its liveness probe fails.
  tags: [latest]
  files:
    /usr/lib/kubia/answer:
      mode: "755"
      text: |
        #!/bin/sh
        echo >> /var/lib/kubia/requests
        [ "$(wc -l < /var/lib/kubia/requests)" -le 5 ] && echo "You've hit $(hostname)" || printf "Status: 500\nI'm not well. Please restart me!"

- name: luksa/kubia-pet
  from: luksa/kubia:v3
  about: Keeps the body of the last POST in /var/data/kubia.txt, and shows it.
  tags: [latest]
  files:
    /usr/lib/kubia/answer:
      mode: "755"
      text: |
        #!/bin/sh
        if [ "$REQUEST_METHOD" != POST ]; then
          printf "You've hit %s\nData stored on this pod: %s\n" "$(hostname)" "$(cat /var/data/kubia.txt 2>/dev/null || echo No data posted yet)"
        elif cat > /var/data/kubia.txt; then echo "Data stored on pod $(hostname)"
        else printf 'Status: 500\n/var/data/kubia.txt cannot be written\n'; fi

- name: luksa/fortune
  from: ubuntu:22.04
  about: Rewrites /var/htdocs/index.html every ten seconds. podlab's writes a numbered line in place of a fortune.
  tags: [latest]
  entrypoint: [bash, /bin/fortuneloop.sh, "10"]
  cmd: []
  files:
    /bin/fortuneloop.sh: |
      pause=${1:-$INTERVAL}
      echo "Configured to generate new fortune every $pause seconds"
      mkdir -p /var/htdocs
      for ((count = 1; ; count++)); do
        echo "$(date) Writing fortune to /var/htdocs/index.html"
        echo "This is fortune $count; podlab does not have the real ones." > /var/htdocs/index.html
        sleep "$pause"
      done

- name: luksa/fortune
  from: luksa/fortune:latest
  about: The same program, with the interval as its argument.
  tags: [args]
  entrypoint: [bash, /bin/fortuneloop.sh]
  cmd: ["10"]

- name: luksa/fortune
  from: luksa/fortune:latest
  about: The same program, with the interval in INTERVAL.
  tags: [env]
  entrypoint: [bash, /bin/fortuneloop.sh]

- name: luksa/batch-job
  from: busybox:1.36
  about: Works for two minutes and succeeds.
  tags: [latest]
  cmd: [sh, -c, 'say() { echo "$(date) $*"; }; say Batch job starting && sleep 2m && say Finished succesfully']

- name: luksa/ssd-monitor
  from: busybox:1.36
  about: Prints the same line every five seconds.
  tags: [latest]
  cmd: [sh, -c, "while echo SSD OK; do sleep 5; done"]

# "Kubernetes: Up and Running": github.com/kubernetes-up-and-running/kuard.
- name: gcr.io/kuar-demo/kuard-amd64
  about: >-
    The application of "Kubernetes: Up and Running", with TLS, the API that makes its probes fail, the work queue and the --keygen options.
    podlab's has none of the page's controls, and it spends a second on each key without making one.
  tags: ["1", "2", "3", blue, green, purple]
  size: 11000000
  shell: ash
  tools: busybox
  extraTools: [curl, jq]
  cmd: [/kuard]
  user: nobody:nobody
  # The real program keeps in memory what this one keeps here, so both forget it when the container restarts.
  volumes: [/var/lib/kuard]
  files:
    /usr/lib/kuard/answer:
      mode: "755"
      text: |
        #!/bin/sh
        cd /var/lib/kuard; path=${REQUEST_URI%%\?*}; queue=${path#/memq/server/queues/}; queue=queue-${queue%%/*}
        refuse() { printf 'Status: %s\n%s' "$1" "${2:+$2$'\n'}"; exit; }
        note() { echo "$1" >> "$queue/history"; }
        case $REQUEST_METHOD$path in
          GET/healthy | GET/ready)
            left=0; [ ! -e ".$path" ] || read -r left < ".$path"
            [ $left -lt 0 ] && refuse 500 "fail, permanent"
            [ $left -gt 0 ] && echo $((left - 1)) > ".$path" && refuse 500 "fail, $((left - 1)) left"
            printf ok ;;
          ???/healthy/api | ???/ready/api)
            if [ $REQUEST_METHOD = PUT ]; then
              left=$(jq -e '.failNext // 0 | numbers') || refuse 400 "The body must be JSON in which failNext is a number."
              echo $left > ".${path%/api}"
            fi
            echo "{\"failNext\":$(cat ".${path%/api}" 2>/dev/null || echo 0)}" ;;
          GET/memq/server/stats)
            for queue in queue-*; do
              [ -d "$queue" ] && jq -Rsc --arg name "${queue#queue-}" 'split("\n") | def sum($kind): map(select(. == $kind)) | length;
                {name: $name, depth: (sum("in") - sum("out") - sum("drained")), enqueued: sum("in"), dequeued: sum("out"), drained: sum("drained")}' \
                "$queue/history"
            done | jq -sc '{kind: "stats", queues: .}' ;;
          PUT/memq/server/queues/*) mkdir "$queue" 2>/dev/null && : > "$queue/history" || refuse 400 "already exists" ;;
          DELETE/memq/server/queues/*) rm -r "$queue" 2>/dev/null || refuse 400 "does not exist" ;;
          POST/memq/server/queues/*/enqueue | POST/memq/server/queues/*/dequeue | POST/memq/server/queues/*/drain)
            [ -d "$queue" ] || refuse 400 "does not exist"
            if [ ${path##*/} = enqueue ]; then
              id=$((1000000 + $(wc -l < "$queue/history")))-$$; note in
              jq -Rsc --arg id $id '{kind: "message", id: $id, body: ., creationTimestamp: (now | todate)}' | tee "$queue/.$id"
              mv "$queue/.$id" "$queue/$id"; exit
            fi
            # Only one of several requests can remove a file, and that one gets the message.
            for file in "$queue"/[0-9]*; do
              message=$(cat "$file" 2>/dev/null) && rm "$file" 2>/dev/null || continue
              [ ${path##*/} = drain ] && note drained || { note out; echo "$message"; exit; }
            done
            [ ${path##*/} = drain ] || refuse 204 ;;
          GET/ | GET/[abc]/) echo "<title>KUAR Demo</title> $(hostname) $(hostname -i) $path" ;;
          *) refuse 501 "podlab: of kuard, only the first page, /healthy, /ready and /memq/server are modelled" ;;
        esac
    /usr/lib/kuard/keygen:
      mode: "755"
      text: |
        #!/bin/sh
        trap 'exit 2' TERM INT
        count=0 limit=0 seconds=0 code=0 server= queue= exits= others= began=$(date +%s)
        while [ $# != 0 ]; do
          case $1 in
            --keygen-enable) ;;
            --keygen-exit-on-complete | --keygen-exit-on-complete=true) exits=1 ;;
            --keygen-*=*) option=$1; shift; set -- "${option%%=*}" "${option#*=}" "$@"; continue ;;
            --keygen-num-to-gen) limit=$2; shift ;;
            --keygen-time-to-run) seconds=$2; shift ;;
            --keygen-exit-code) code=$2; shift ;;
            --keygen-memq-server) server=$2; shift ;;
            --keygen-memq-queue) queue=$2; shift ;;
            *) others="$others $1" ;;
          esac; shift
        done
        /kuard $others &
        exec >&2
        [ -n "$server" ] && [ -n "$queue" ] && echo "MemQ Worker starting" && while :; do
          if ! message=$(curl -sSf -X POST "$server/queues/$queue/dequeue" 2>&1); then echo "Error talking to server: $message. Retrying after 1s."; sleep 1
          elif [ -n "$message" ]; then /usr/lib/kuard/key; echo "Item done"
          elif [ -n "$exits" ]; then exit $code
          else echo "Queue is empty. Retrying after 1s."; sleep 1; fi
        done
        echo "(ID 0) Workload starting"; [ $limit = 0 ] && limit=Inf
        while [ $count != $limit ] && { [ $seconds = 0 ] || [ $(($(date +%s) - began)) -lt $seconds ]; }; do
          /usr/lib/kuard/key; echo "(ID 0 $((count += 1))/$limit) Item done"
        done
        echo "(ID 0) Workload exiting"
        [ -z "$exits" ] || exit $code
        wait
  programs:
  - {path: /usr/lib/kuard/key, ends: {after: 1s, exit: 0}, cpu: {idle: "1"}}
  - path: /kuard
    log: [{text: "Serving on HTTP on ${arg:address:-:8080}", stderr: true, after: 10ms}]
    requestLog: "${from} ${method} ${path}"
    listen:
    - port: "${arg:address:-:8080}"
      after: 10ms
      routes: [{path: /, body: "<title>KUAR Demo</title> ${hostname} ${ip} /\n"}, {path: "*", body: "${run:/usr/lib/kuard/answer}"}]
    - {port: "tls=${arg:tls-dir:-/tls}/kuard.crt${arg:tls-address:-:8443}", after: 10ms, routes: [{path: "*", body: "${run:/usr/lib/kuard/answer}"}]}
    memory: {start: 5Mi}
    signals: {TERM: {exit: 2}, INT: {exit: 2}}
    subcommands:
      --keygen-enable: {thenArguments: true, optionsFor: /usr/lib/kuard/keygen}

- name: jess/amicontained
  from: alpine:3.20
  about: Reports how its container is confined. podlab's shows capabilities and seccomp, but not AppArmor or the blocked system calls.
  tags: [v0.4.9, latest]
  cmd: [amicontained]
  files:
    /usr/bin/amicontained:
      mode: "755"
      text: |
        #!/bin/sh
        field() { awk -v name="$1:" '$1 == name { print $2 }' /proc/self/status; }
        bits=$((0x$(field CapBnd)))
        printf 'Capabilities:\n\tBOUNDING ->'
        for name in chown dac_override dac_read_search fowner fsetid kill setgid setuid setpcap linux_immutable net_bind_service \
          net_broadcast net_admin net_raw ipc_lock ipc_owner sys_module sys_rawio sys_chroot sys_ptrace sys_pacct sys_admin sys_boot \
          sys_nice sys_resource sys_time sys_tty_config mknod lease audit_write audit_control setfcap mac_override mac_admin syslog \
          wake_alarm block_suspend audit_read; do
          [ $((bits % 2)) = 1 ] && printf ' %s' $name
          bits=$((bits / 2))
        done
        echo
        [ "$(field Seccomp)" = 2 ] && echo "Seccomp: filtering" || echo "Seccomp: disabled"
        echo "podlab: AppArmor and the blocked system calls are not reported"

# "The Kubernetes Book": github.com/nigelpoulton/TheK8sBook. The repository does not say which page each tag has.
- name: nigelpoulton/k8sbook
  about: The web page of "The Kubernetes Book". podlab's has only a heading, which is the same in every version.
  aliases: [nigelpoulton/web-app]
  tags: ["1.0", "2.0", latest]
  size: 60000000
  env: {HEADING: Kubernetes rocks!}
  workingDir: /src
  cmd: [node, ./app.js]
  expose: [8080]
  shell: ash
  tools: busybox
  programs:
  - path: /usr/local/bin/node
    listen: [{port: 8080, after: 300ms, routes: [{path: /, body: "<h1>${env:HEADING}</h1>\n"}, {path: "*", status: 404, body: "Cannot ${method} ${path}\n"}]}]
    memory: {start: 35Mi}
    cpu: {idle: 1m, perRequest: 2ms}

- name: nigelpoulton/k8sbook
  from: nigelpoulton/k8sbook:1.0
  about: The page of the chapters about Namespaces and Ingress, without its picture.
  tags: [shield-01, shield-ingress]
  env: {HEADING: Agents of S.H.I.E.L.D}

- name: nigelpoulton/k8sbook
  from: nigelpoulton/k8sbook:1.0
  about: The second page of the chapter about Ingress, without its picture.
  tags: [hydra-ingress]
  env: {HEADING: Agents of Hydra}

- name: nigelpoulton/k8sbook
  about: Answers with the word DEV and the name of its Pod, in the chapter about service discovery.
  tags: [text-dev]
  size: 7000000
  env: {STAGE: DEV}
  cmd: [/hello-app]
  programs:
  - path: /hello-app
    log: [{text: "Server listening on port ${env:PORT:-8080}", stderr: true}]
    requestLog: "Serving request: ${path}"
    listen: [{port: "${env:PORT:-8080}", routes: [{path: "*", body: "Hello from the ${env:STAGE} Namespace!\nHostname: ${hostname}\n"}]}]
    memory: {start: 3Mi}
    signals: {TERM: {exit: 2}, INT: {exit: 2}}

- name: nigelpoulton/k8sbook
  from: nigelpoulton/k8sbook:text-dev
  about: The same program with the word PROD.
  tags: [text-prod]
  env: {STAGE: PROD}

# The example of minikube's own documentation.
- name: kicbase/echo-server
  about: Answers with the name of its Pod and with the request. podlab's leaves out the request's headers and query, and has no WebSocket.
  tags: ["1.0", latest]
  size: 2000000
  entrypoint: [/bin/echo-server]
  programs:
  - path: /bin/echo-server
    log: [{text: "Echo server listening on port ${env:PORT:-8080}."}]
    requestLog: "${from} | ${method} ${path}"
    listen: [{port: "${env:PORT:-8080}", routes: [{path: "*", body: "Request served by ${hostname}\n\nHTTP/1.1 ${method} ${path}\n\n${body}"}]}]
    memory: {start: 3Mi}
    signals: {TERM: {exit: 2}, INT: {exit: 2}}
