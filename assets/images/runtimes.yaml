# Applications in the languages people write them in, as they behave when nobody took care of signals, and programs that misbehave.
- name: podlab/spring
  about: >-
    A Spring Boot service: up after START_DELAY (9s), 503 on the readiness group until then; graceful shutdown of at most 30s when
    GRACEFUL is set to true as in server.shutdown=graceful. /actuator/health/liveness and /readiness.
  tags: ["1", latest]
  size: 118000000
  entrypoint: [java, -jar, /app.jar]
  expose: [8080]
  shell: dash
  bash: true
  tools: gnu
  programs:
  - path: /usr/bin/java
    log:
    - {text: "  .   ____          _            __ _ _"}
    - {text: "Starting Application using Java 21 with PID 1", after: 1200ms}
    - {text: "Tomcat initialized with port 8080 (http)", after: 4s}
    - {text: "Tomcat started on port 8080 (http) with context path '/'", after: "8900ms"}
    listen:
    - port: "${env:PORT:-8080}"
      after: "${env:START_DELAY:-9s}"
      routes:
      - {path: /actuator/health/liveness, body: '{"status":"UP"}', latency: 5ms}
      - {path: /actuator/health/readiness, body: '{"status":"UP"}', latency: 5ms, readyAfter: "${env:READY_AFTER}"}
      - {path: /actuator/health, body: '{"status":"UP"}', latency: 8ms}
      - {path: "*", body: "hello from ${hostname}\n", latency: "${env:LATENCY:-30ms}"}
    memory: {start: 180Mi, growTo: "${env:HEAP:-320Mi}", over: 10s, perRequest: 512Ki}
    cpu: {idle: 10m, perRequest: 4ms}
    signals:
      TERM: {log: ["Commencing graceful shutdown. Waiting for active requests to complete"], exit: 143, after: 300ms, drain: true, drainTimeout: 30s, lastLog: ["Graceful shutdown complete"]}

- name: node
  about: >-
    Node.js. The process does nothing by itself with TERM, and as PID 1 the kernel spares it: it lives until KILL. Run it under an init
    or with a handler (podlab/node-graceful).
  tags: ["16", "18", "20", "22", "24", "18-alpine", "20-alpine", "22-alpine", "24-alpine", "20-slim", "22-slim", alpine, slim, lts, latest]
  versions: ["4-26.0-25.0-12"]
  variants: [alpine, debian, slim]
  size: 160000000
  entrypoint: [docker-entrypoint.sh]
  cmd: [node]
  shell: dash
  bash: true
  tools: gnu
  users: {node: 1000}
  env: {NODE_VERSION: "${tag:-24.11.1}"}
  programs:
  - {path: /usr/local/bin/docker-entrypoint.sh, thenArguments: true, optionsFor: node}
  - path: /usr/local/bin/node
    subcommands:
      -e: {builtin: node, memory: {start: 12Mi}}
      -v: {log: [{text: "v${env:NODE_VERSION}"}], ends: {after: 10ms, exit: 0}}
      --version: {log: [{text: "v${env:NODE_VERSION}"}], ends: {after: 10ms, exit: 0}}
      <file>: {builtin: node, memory: {start: 45Mi}}
    listen:
    - {port: "${env:PORT:-3000}", after: 400ms, routes: [{path: "*", body: "hello from ${hostname}\n", latency: 10ms}]}
    log: [{text: "listening on ${env:PORT:-3000}", after: 400ms}]
    memory: {start: 45Mi, perRequest: 128Ki}
    cpu: {idle: 2m, perRequest: 1ms}
    signals: {USR1: {log: ["Debugger listening on ws://127.0.0.1:9229/"]}}

- name: podlab/node-graceful
  about: The same with a handler that closes the server and leaves when the last request is answered.
  tags: ["1", latest]
  size: 160000000
  entrypoint: [node, server.js]
  expose: [3000]
  shell: dash
  tools: gnu
  programs:
  - path: /usr/local/bin/node
    log: [{text: "listening on ${env:PORT:-3000}", after: 400ms}]
    listen:
    - {port: "${env:PORT:-3000}", after: 400ms, routes: [{path: "*", body: "hello from ${hostname}\n", latency: 10ms}]}
    memory: {start: 45Mi, perRequest: 128Ki}
    cpu: {idle: 2m, perRequest: 1ms}
    signals: {TERM: {log: ["SIGTERM: closing the server"], exit: 0, after: 20ms, drain: true, lastLog: ["closed"]}}

- name: python
  about: Python. As PID 1 without a handler it does not feel TERM; INT raises KeyboardInterrupt.
  tags: ["3.8", "3.9", "3.10", "3.11", "3.12", "3.13", "3.9-slim", "3.10-slim", "3.11-slim", "3.12-slim", "3.13-slim", "3.12-alpine", "3.13-alpine", slim, alpine, "3", latest]
  versions: ["2.7.0-18", "3.3-14.0-25"]
  variants: [alpine, debian, slim]
  links: {/usr/local/bin/python: python3}
  size: 145000000
  cmd: [python3]
  shell: dash
  bash: true
  tools: gnu
  programs:
  - path: /usr/local/bin/python3
    subcommands:
      -c: {builtin: python, memory: {start: 8Mi}, signals: {INT: {log: [KeyboardInterrupt], exit: 130}}}
      <file>: {builtin: python, memory: {start: 20Mi}, signals: {INT: {log: [KeyboardInterrupt], exit: 130}}}
      http.server:
        builtin: python
        memory: {start: 20Mi}
        signals: {INT: {log: ["Keyboard interrupt received, exiting."], exit: 0, after: 50ms}}
    listen:
    - {port: "${env:PORT:-8000}", after: 300ms, routes: [{path: "*", body: "hello from ${hostname}\n", latency: 15ms}]}
    log: [{text: "Serving HTTP on 0.0.0.0 port ${env:PORT:-8000} ...", after: 300ms}]
    memory: {start: 20Mi, perRequest: 128Ki}
    cpu: {idle: 1m, perRequest: 2ms}
    signals: {INT: {log: ["Keyboard interrupt received, exiting."], exit: 0, after: 50ms}}

- name: podlab/gunicorn
  about: A Python service under gunicorn. TERM is graceful (at most 30s), INT and QUIT are quick.
  tags: ["1", latest]
  size: 160000000
  entrypoint: [gunicorn, app:app]
  expose: [8000]
  shell: dash
  tools: gnu
  programs:
  - path: /usr/local/bin/gunicorn
    log:
    - {text: "[INFO] Starting gunicorn", stderr: true, after: 200ms}
    - {text: "[INFO] Listening at: http://0.0.0.0:8000 (1)", stderr: true, after: 300ms}
    listen:
    - {port: 8000, after: 300ms, routes: [{path: "*", body: "hello from ${hostname}\n", latency: "${env:LATENCY:-20ms}"}]}
    memory: {start: 60Mi, perRequest: 256Ki}
    cpu: {idle: 3m, perRequest: 3ms}
    signals:
      TERM: {log: ["[INFO] Handling signal: term"], exit: 0, after: 50ms, drain: true, drainTimeout: 30s, lastLog: ["[INFO] Shutting down: Master"]}
      INT: {log: ["[INFO] Handling signal: int"], exit: 0, after: 30ms, lastLog: ["[INFO] Shutting down: Master"]}
      QUIT: {log: ["[INFO] Handling signal: quit"], exit: 0, after: 30ms, lastLog: ["[INFO] Shutting down: Master"]}

- name: podlab/go-service
  about: A Go service with http.Server.Shutdown on TERM; a second process dies of TERM with code 2 when it has no handler.
  tags: ["1", latest]
  size: 9800000
  entrypoint: [/service]
  expose: [8080]
  user: nonroot
  programs:
  - path: /service
    log: [{text: "listening on :8080", stderr: true, after: 15ms}]
    listen:
    - port: 8080
      after: 15ms
      routes:
      - {path: /healthz, body: ok, latency: 1ms}
      - {path: /readyz, body: ok, latency: 1ms}
      - {path: "*", body: "hello from ${hostname}\n", latency: "${env:LATENCY:-5ms}"}
    - port: 9000
      after: 15ms
      routes:
      - {path: /grpc.health.v1.Health/Check, body: SERVING, latency: 1ms, readyAfter: "${env:READY_AFTER}"}
    memory: {start: 9Mi, perRequest: 64Ki}
    cpu: {idle: 1m, perRequest: 500us}
    signals:
      TERM: {log: ["shutting down"], exit: 0, after: 5ms, drain: true, drainTimeout: 20s, lastLog: ["bye"]}
      INT: {log: ["shutting down"], exit: 0, after: 5ms, drain: true, drainTimeout: 20s}

- name: podlab/slow-starter
  about: Listens only after START_DELAY (60s), as a large application does; /healthz works from then on.
  tags: ["1", latest]
  size: 18500000
  entrypoint: [/slow-starter]
  expose: [8080]
  shell: ash
  tools: busybox
  programs:
  - path: /slow-starter
    log:
    - {text: "slow-starter: loading caches, this takes ${env:START_DELAY:-60s}"}
    listen:
    - {port: 8080, after: "${env:START_DELAY:-60s}", routes: [{path: "*", body: "up\n"}]}
    memory: {start: 30Mi}
    cpu: {idle: 100m}
    signals: {TERM: {exit: 0, after: 20ms, drain: true}}

- name: podlab/deadlocker
  about: Works until AFTER (60s), then hangs on every request without ending; only a liveness probe notices.
  tags: ["1", latest]
  size: 18500000
  entrypoint: [/deadlocker]
  expose: [8080]
  shell: ash
  tools: busybox
  programs:
  - path: /deadlocker
    log: [{text: "deadlocker: up"}]
    listen:
    - {port: 8080, after: 50ms, routes: [{path: "*", body: "fine\n", hangsAfter: "${env:AFTER:-60s}"}]}
    memory: {start: 16Mi}
    signals: {TERM: {exit: 0, after: 20ms}}

- name: podlab/log-flooder
  about: Writes RATE lines a second (100), each of SIZE bytes (200), until the disk complains.
  tags: ["1", latest]
  size: 4200000
  entrypoint: [sh, -c]
  cmd:
  - |
    line=$(printf "%${SIZE:-200}s" "" | tr " " x)
    n=0
    while :; do
      i=0
      while [ $i -lt "${RATE:-100}" ]; do i=$((i+1)); n=$((n+1)); echo "$n $line"; done
      sleep 1
    done
  shell: ash
  tools: busybox

- name: podlab/batch-job
  about: Counts to STEPS (10), a second each, and ends with EXIT (0).
  tags: ["1", latest]
  size: 4200000
  entrypoint: [sh, -c]
  cmd:
  - |
    trap 'echo "batch: interrupted at $n"; exit 143' TERM
    n=0
    while [ $n -lt "${STEPS:-10}" ]; do n=$((n+1)); echo "batch: step $n of ${STEPS:-10}"; sleep 1; done
    echo "batch: done"
    exit "${EXIT:-0}"
  shell: ash
  tools: busybox

- name: podlab/arm-only
  about: An image that somebody built on a laptop with another processor, and for that one only.
  tags: ["1", latest]
  size: 4200000
  architecture: arm64
  entrypoint: [/service]
  shell: ash
  tools: busybox
  programs:
  - {path: /service, log: [{text: up}]}
