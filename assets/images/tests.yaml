# The images of the Kubernetes end-to-end tests.
- name: registry.k8s.io/e2e-test-images/agnhost
  about: The Kubernetes test image; its first argument says what it is.
  tags: ["2.39", "2.40", "2.43", "2.45", "2.47", "2.53"]
  versions: ["2.1-66.0-2"]
  users: {user-defined-in-image: 1000}
  files:
    /etc/group: |
      root:x:0:
      nogroup:x:65534:
      user-defined-in-image:x:1000:
      group-defined-in-image:x:50000:user-defined-in-image
    # The real image has these for porter; test-webserver serves them to probes.
    /localhost.crt: "podlab has no certificate here\n"
    /localhost.key: "podlab has no key here\n"
  size: 52000000
  entrypoint: [/agnhost]
  cmd: [pause]
  shell: ash
  tools: busybox
  bash: true
  extraTools: [curl, dig, getent, host, ip, nc, nslookup, ss]
  links: {/agnhost-2: agnhost}
  programs:
  - path: /agnhost
    builtin: agnhost
    memory: {start: 8Mi}
    signals: {TERM: {exit: 2}, INT: {exit: 2}}
    subcommands:
      netexec:
        log:
        - {text: "Started HTTP server on port ${arg:http-port:-8080}"}
        builtin: agnhost
        listen: [{port: "${arg:http-port:-8080}", after: 20ms}]
        memory: {start: 12Mi}
        cpu: {idle: 1m, perRequest: 500us}
        signals: {TERM: {exit: 0, after: "${arg:delay-shutdown:-0}s", keepListening: true}}
      pause:
        log: [{text: "Paused"}]
        memory: {start: 8Mi}
        signals: {TERM: {exit: 0, after: 5ms}, INT: {exit: 0, after: 5ms}}
      serve-hostname:
        builtin: agnhost
        memory: {start: 8Mi}
        signals: {TERM: {exit: 0, after: 10ms}}
      liveness:
        listen:
        - port: 8080
          after: 10ms
          routes:
          - {path: /healthz, body: ok, failsAfter: 10s}
          - path: /redirect
            status: "302"
            headers: {Location: "${query:loc}"}
            body: "<a href=\"${query:loc}\">Found</a>.\n\n"
          - {path: "*", body: "ok"}
        memory: {start: 8Mi}
      test-webserver:
        builtin: fileServer
        listen: [{port: "${arg:port:-80}", after: 10ms}]
        memory: {start: 8Mi}
        signals: {TERM: {exit: 0, after: 10ms}}
      grpc-health-checking:
        log: [{text: "Http server starting to listen on :${arg:http-port:-8080}"}]
        listen:
        - {port: "${arg:port:-5000}", after: 20ms, routes: [{path: /grpc.health.v1.Health/Check, body: SERVING}]}
        - {port: "${arg:http-port:-8080}", after: 20ms, routes: [{path: "*", body: ""}]}
        memory: {start: 12Mi}
        signals: {TERM: {exit: 0, after: 10ms}}
      webhook:
        builtin: agnhost
        listen: [{port: "${arg:port:-443}", after: 10ms}]
        memory: {start: 8Mi}
        signals: {TERM: {exit: 2}}
      crd-conversion-webhook:
        builtin: agnhost
        listen: [{port: "${arg:port:-443}", after: 10ms}]
        memory: {start: 8Mi}
        signals: {TERM: {exit: 2}}
      guestbook:
        builtin: agnhost
        listen: [{port: "${arg:http-port:-80}", after: 10ms}]
        memory: {start: 8Mi}
        signals: {TERM: {exit: 2}}
      nettest:
        builtin: agnhost
        listen: [{port: "${arg:port:-8080}", after: 10ms}]
        memory: {start: 8Mi}
        signals: {TERM: {exit: 2}}
  - path: /coredns
    component: coredns
    listen: [{port: 53, after: 300ms}]
    memory: {start: 14Mi}
    signals: {TERM: {exit: 0, after: 20ms}}

- name: registry.k8s.io/e2e-test-images/nginx
  about: The web server of the Kubernetes tests.
  tags: ["1.14-4", "1.15-4"]
  versions: ["1.14-28.0"]
  size: 40000000
  cmd: [nginx, -g, daemon off;]
  expose: [80]
  shell: ash
  tools: busybox
  programs:
  - path: /usr/sbin/nginx
    listen:
    - {port: 80, after: 50ms, routes: [{path: "*", body: "Welcome to nginx!\n"}]}
    memory: {start: 6Mi}
    signals: {TERM: {exit: 0, after: 20ms}, QUIT: {exit: 0, after: 20ms, drain: true}}

- name: registry.k8s.io/e2e-test-images/busybox
  about: The busybox of the Kubernetes tests.
  tags: ["1.29-4", "1.36.1-1"]
  versions: ["1.29-37.0-1"]
  size: 2156519
  cmd: [sh]
  shell: ash
  tools: busybox

- name: registry.k8s.io/e2e-test-images/nonroot
  about: A Debian of the Kubernetes tests whose user is not root.
  tags: ["1.5"]
  size: 24000000
  user: "1234"
  cmd: [sh]
  shell: dash
  tools: gnu

- name: registry.k8s.io/serve_hostname
  about: Answers with the name of its Pod, on 9376.
  tags: ["1.4", "1.5", latest]
  size: 6200000
  entrypoint: [/serve_hostname]
  programs:
  - path: /serve_hostname
    listen:
    - {port: 9376, after: 10ms, routes: [{path: "*", body: "${hostname}\n"}]}
    memory: {start: 4Mi}
    signals: {TERM: {exit: 0, after: 10ms}}

- name: polinux/stress
  about: The program stress, as the pages of the documentation about memory use it.
  tags: ["1.0.4", latest]
  size: 4041495
  cmd: [stress]
  shell: ash
  tools: busybox
  extraTools: [stress]

- name: vish/stress
  about: Uses processors (-cpus) and memory (-mem-total), as the pages of the documentation about CPU use it.
  tags: [latest]
  size: 2400000
  entrypoint: [/stress, -logtostderr]
  programs:
  - path: /stress
    log:
    - {text: "Allocating \"${arg:mem-total:-0}\" memory, in \"${arg:mem-alloc-size:-4Ki}\" chunks, with a ${arg:mem-alloc-sleep:-1ms} sleep between allocations", stderr: true}
    - {text: "Spawning a thread to consume CPU", stderr: true}
    - {text: "Allocated \"${arg:mem-total:-0}\" memory", stderr: true, after: 10ms}
    memory: {start: 4Mi, growTo: "${arg:mem-total:-4Mi}", over: 1s}
    cpu: {idle: "${arg:cpus:-0}"}

- name: registry.k8s.io/e2e-test-images/nautilus
  about: Serves the name of a picture, in the tests of kubectl.
  tags: ["1.7"]
  versions: ["1.0-8"]
  size: 49000000
  entrypoint: [/agnhost]
  cmd: [test-webserver]
  shell: ash
  tools: busybox
  files: {/data.json: "{\n  \"image\": \"nautilus.jpg\"\n}\n"}
  programs:
  - {path: /agnhost, builtin: fileServer, listen: [{port: 80, after: 10ms}], signals: {TERM: {exit: 2}}}

- name: registry.k8s.io/e2e-test-images/kitten
  about: Serves the name of a picture, in the tests of kubectl.
  tags: ["1.7"]
  versions: ["1.0-8"]
  size: 49000000
  entrypoint: [/agnhost]
  cmd: [test-webserver]
  shell: ash
  tools: busybox
  files: {/data.json: "{\n  \"image\": \"kitten.jpg\"\n}\n"}
  programs:
  - {path: /agnhost, builtin: fileServer, listen: [{port: 80, after: 10ms}], signals: {TERM: {exit: 2}}}

- name: registry.k8s.io/e2e-test-images/glibc-dns-testing
  about: DNS tools with the resolver of glibc.
  tags: ["2.0.0"]
  versions: ["2.0-1.0-1"]
  size: 60000000
  cmd: [bash]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [dig, host, nslookup]

- name: registry.k8s.io/e2e-test-images/nonewprivs
  about: Is setuid root and prints the user that it gets.
  tags: ["1.3"]
  versions: ["1.0-4"]
  size: 3200000
  cmd: [nnp]
  shell: ash
  tools: busybox
  programs:
  - {path: /usr/local/bin/nnp, builtin: noNewPrivs}

- name: registry.k8s.io/e2e-test-images/httpd
  about: The Apache of the Kubernetes tests.
  tags: ["2.4.38-4", "2.4.39-4"]
  size: 41000000
  cmd: [httpd-foreground]
  workingDir: /usr/local/apache2
  shell: ash
  tools: busybox
  files: {/usr/local/apache2/htdocs/index.html: "<html><body><h1>It works!</h1></body></html>\n"}
  programs:
  - {path: /usr/local/bin/httpd-foreground, listen: [{port: 80, after: 80ms, documentRoot: /usr/local/apache2/htdocs}], signals: {TERM: {exit: 0}}}

- name: registry.k8s.io/e2e-test-images/sample-apiserver
  about: An aggregated API server for the group wardle.example.com.
  tags: ["1.29.2"]
  versions: ["1.17-36.0-9"]
  size: 30000000
  entrypoint: [/sample-apiserver]
  programs:
  - path: /sample-apiserver
    builtin: sampleApiServer
    listen: [{port: "${arg:secure-port:-443}", after: 1s}]
    signals: {TERM: {exit: 0}}
