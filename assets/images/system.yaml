# Images that every cluster needs, and small Unix systems.
- name: registry.k8s.io/pause
  about: Holds the namespaces of a Pod and does nothing else.
  tags: ["3.9", "3.10", "3.10.1", latest]
  aliases: [k8s.gcr.io/pause]
  versions: ["1-2.0", "3.0-10.0-2"]
  size: 320368
  entrypoint: [/pause]
  user: "65535:65535"
  programs:
  - path: /pause
    reaps: true
    subcommands: {-v: {log: [{text: pause.c v3.10}], ends: {after: 10ms, exit: 0}}}
    memory: {start: 512Ki}
    signals:
      INT: {exit: 0}
      TERM: {exit: 0}

- name: busybox
  about: One binary with many names; its shell is ash.
  tags: ["1.28", "1.31", "1.34", "1.35", "1.36", "1.36.1", "1.37", "1", musl, glibc, uclibc, stable, latest]
  versions: ["1.21-38.0-4"]
  variants: [musl, glibc, uclibc]
  busyboxVersion: "${tag}"
  size: 2156519
  cmd: [sh]
  shell: ash
  tools: busybox
  programs:
  - path: /bin/httpd
    log: [{text: "httpd: podlab knows it in the foreground only: add -f", stderr: true}]
    ends: {after: 1ms, exit: 1}
    subcommands:
      -f:
        listen:
        - port: "${arg:p:-80}"
          after: 1ms
          documentRoot: "${arg:h:-.}"
          notFound: "<HTML><HEAD><TITLE>404 Not Found</TITLE></HEAD>\n<BODY><H1>404 Not Found</H1>\nThe requested URL was not found\n</BODY></HTML>\n"
        memory: {start: 1Mi}
        cpu: {perRequest: 200us}

- name: alpine
  about: A small Linux with busybox tools.
  tags: ["3.14", "3.15", "3.16", "3.17", "3.18", "3.19", "3.20", "3.21", "3.22", "3", latest]
  versions: ["3.1-24.0-12"]
  size: 3642247
  cmd: [/bin/sh]
  shell: ash
  tools: busybox
  extraTools: [getent]

- name: debian
  about: Debian with GNU tools; sh is dash, bash is there.
  tags: ["11", "12", "13", bullseye, bullseye-slim, bookworm, bookworm-slim, trixie, trixie-slim, stable, stable-slim, "12-slim", latest]
  versions: ["7-13.0-13"]
  variants: [slim, debian]
  size: 48494478
  cmd: [bash]
  shell: dash
  bash: true
  tools: gnu

- name: ubuntu
  about: Ubuntu with GNU tools; sh is dash, bash is there.
  tags: ["18.04", "20.04", "22.04", "24.04", focal, jammy, noble, latest]
  versions: ["14-26.04", "14-25.10"]
  variants: [trusty, xenial, bionic]
  files: {/etc/os-release: "PRETTY_NAME=\"Ubuntu\"\nNAME=\"Ubuntu\"\nID=ubuntu\n"}
  size: 29724688
  cmd: [/bin/bash]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [ps, top, free, pgrep, pkill, pidof]

- name: bash
  about: bash on Alpine.
  tags: ["5.2", "5", latest]
  versions: ["3-5.0-4.0-57"]
  size: 6130000
  entrypoint: [/usr/local/bin/docker-entrypoint.sh]
  cmd: [bash]
  shell: ash
  bash: true
  tools: busybox
  programs:
  - path: /usr/local/bin/docker-entrypoint.sh
    thenArguments: true
    optionsFor: bash

- name: curlimages/curl
  about: curl on Alpine.
  tags: ["8.9.1", "8.10.1", "8.12.1", latest]
  versions: ["7.65-88.0-3", "8.0-20.0-2"]
  size: 9700000
  user: curl_user
  entrypoint: [/entrypoint.sh]
  cmd: [curl]
  shell: ash
  tools: busybox
  extraTools: [curl]
  users: {curl_user: 100}
  workingDir: /home/curl_user
  directories: [/home/curl_user]
  programs:
  - path: /entrypoint.sh
    thenArguments: true
    optionsFor: curl

- name: bitnami/kubectl
  about: kubectl and jq on Debian. In a Pod, kubectl uses the ServiceAccount.
  tags: ["1.36.2", "1.36", latest]
  versions: ["1.16-36", "1.16-36.0-15"]
  size: 110000000
  user: "1001"
  entrypoint: [kubectl]
  cmd: [--help]
  env: {HOME: /}
  shell: dash
  bash: true
  tools: gnu
  extraTools: [kubectl, jq, curl]

- name: registry.k8s.io/kubectl
  about: Only kubectl, without a shell.
  tags: ["v1.36.2"]
  versions: ["v1.28-36.0-15"]
  size: 19000000
  entrypoint: [kubectl]
  extraTools: [/usr/local/bin/kubectl]

- name: alpine/k8s
  about: kubectl, helm, jq and yq on Alpine.
  tags: ["1.36.2"]
  versions: ["1.20-36.0-15"]
  size: 330000000
  cmd: [/bin/sh]
  shell: ash
  bash: true
  tools: busybox
  extraTools: [kubectl, helm, jq, yq, curl]
  workingDir: /apps
  directories: [/apps]

- name: nicolaka/netshoot
  about: Tools for looking at a network.
  tags: ["v0.13", latest]
  versions: ["v0.1-15"]
  size: 201000000
  cmd: [bash]
  shell: ash
  bash: true
  tools: busybox
  extraTools: [curl, dig, host, nslookup, conntrack, dmesg, getent, ip, iptables, iptables-save, ipvsadm, netstat, ping, ss]
  workingDir: /root

- name: registry.k8s.io/e2e-test-images/jessie-dnsutils
  about: DNS tools, as used in the DNS debugging page of the documentation.
  tags: ["1.3", "1.7"]
  versions: ["1.0-7"]
  size: 110000000
  cmd: [bash]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [dig, host, nslookup, curl]

- name: hello-world
  about: Says hello and ends.
  tags: [latest, linux]
  size: 2500
  cmd: [/hello]
  programs:
  - path: /hello
    log:
    - {text: ""}
    - {text: Hello from Docker!}
    - {text: This message shows that your installation appears to be working correctly.}
    ends: {after: 10ms, exit: 0}

# The control plane. What its processes do is done by podlab itself; these stand for them on the node.
- name: registry.k8s.io/etcd
  about: A part of the control plane.
  tags: ["3.6.6-0", "3.6.8-0"]
  versions: ["3.0-7.0-30"]
  size: 23000000
  cmd: [/usr/local/bin/etcd]
  extraTools: [/usr/local/bin/etcdctl, /usr/local/bin/etcdutl]
  directories: [/tmp, /var/lib/etcd]
  programs:
  - path: /usr/local/bin/etcd
    memory: {start: 60Mi}
    cpu: {idle: 30m}
    subcommands:
      # As the page about gRPC probes starts it; it keeps no keys.
      --listen-client-urls:
        listen: [{port: "${arg:listen-client-urls}", after: 500ms, routes: [{path: /grpc.health.v1.Health/Check, body: SERVING}]}]
        signals: {TERM: {exit: 0, after: 50ms}}
    signals: {TERM: {exit: 0, after: 50ms}, INT: {exit: 0, after: 50ms}}

- name: registry.k8s.io/kube-apiserver
  about: A part of the control plane.
  tags: ["v1.36.2"]
  versions: ["v1.24-36.0-9"]
  size: 29000000
  entrypoint: [/go-runner]
  programs:
  - {path: /go-runner, thenArguments: true}
  - path: /usr/local/bin/kube-apiserver
    memory: {start: 280Mi}
    cpu: {idle: 60m}
    signals: {TERM: {exit: 0, after: 50ms}, INT: {exit: 0, after: 50ms}}

- name: registry.k8s.io/kube-controller-manager
  about: A part of the control plane.
  tags: ["v1.36.2"]
  versions: ["v1.24-36.0-9"]
  size: 24000000
  entrypoint: [/go-runner]
  programs:
  - {path: /go-runner, thenArguments: true}
  - path: /usr/local/bin/kube-controller-manager
    memory: {start: 60Mi}
    cpu: {idle: 20m}
    signals: {TERM: {exit: 0, after: 50ms}, INT: {exit: 0, after: 50ms}}

- name: registry.k8s.io/kube-scheduler
  about: A part of the control plane.
  tags: ["v1.36.2"]
  versions: ["v1.24-36.0-9"]
  size: 18000000
  entrypoint: [/go-runner]
  programs:
  - {path: /go-runner, thenArguments: true}
  - path: /usr/local/bin/kube-scheduler
    memory: {start: 30Mi}
    cpu: {idle: 5m}
    signals: {TERM: {exit: 0, after: 50ms}, INT: {exit: 0, after: 50ms}}

- name: registry.k8s.io/metrics-server/metrics-server
  about: Asks the kubelets what nodes and Pods use, and answers for metrics.k8s.io.
  tags: [v0.7.2, v0.8.0, v0.8.1]
  versions: ["v0.3-9.0-7"]
  size: 22500000
  entrypoint: [/metrics-server]
  user: "65534"
  programs:
  - path: /metrics-server
    component: metrics-server
    log:
    - {text: "\"Serving securely\" address=\"[::]:${arg:secure-port:-443}\"", stderr: true, after: 400ms}
    listen:
    - port: "${arg:secure-port:-443}"
      after: 400ms
      routes:
      - {path: /livez, body: "ok", latency: 1ms}
      - {path: /readyz, body: "ok", latency: 1ms, whenReady: true}
    memory: {start: 18Mi}
    cpu: {idle: 3m}
    signals:
      TERM: {exit: 0, after: 20ms}
      INT: {exit: 0, after: 20ms}

- name: k8s.gcr.io/heapster-amd64
  about: The monitoring of old clusters, retired since 1.13; what it remembers grows with the cluster.
  tags: [v1.5.4, v1.5.3, v1.4.3]
  size: 28000000
  user: "65534:65534"
  entrypoint: [/heapster]
  programs:
  - path: /heapster
    component: heapster
    log:
    - {text: "Heapster version v1.5.4", stderr: true}
    - {text: "Starting with Metric Sink", stderr: true, after: 500ms}
    - {text: "Starting heapster on port 8082", stderr: true, after: 600ms}
    listen:
    - {port: 8082, after: 600ms, routes: [{path: /healthz, body: "ok", latency: 2ms}, {path: "*", status: "404", body: "404: Page Not Found"}]}
    memory: {start: 0Mi}
    cpu: {idle: 20m}

- name: k8s.gcr.io/heapster-influxdb-amd64
  about: InfluxDB as Heapster's sink.
  tags: [v1.5.2, v1.3.3]
  size: 12700000
  entrypoint: [influxd, --config, /etc/config.toml]
  directories: [/data]
  programs:
  - path: /bin/influxd
    log: [{text: "[httpd] Listening on HTTP: [::]:8086", stderr: true, after: 700ms}]
    listen:
    - {port: 8086, after: 700ms, routes: [{path: /ping, status: "204"}, {path: "*", status: "204"}]}
    memory: {start: 60Mi}
    cpu: {idle: 10m}
    signals: {TERM: {exit: 0, after: 200ms}}

- name: ghcr.io/flannel-io/flannel
  about: The agent of flannel; it sets routes and the tunnel of its node.
  tags: [v0.27.4, v0.27.0, v0.26.7]
  versions: ["v0.20-28.0-7"]
  size: 34500000
  entrypoint: [/opt/bin/flanneld]
  tools: busybox
  programs:
  - path: /opt/bin/flanneld
    component: flannel
    log:
    - {text: "main.go:251] Determining IP address of default interface", stderr: true, after: 20ms}
    - {text: "main.go:488] Wrote subnet file to /run/flannel/subnet.env", stderr: true, after: 300ms}
    - {text: "main.go:492] Running backend.", stderr: true, after: 310ms}
    memory: {start: 22Mi}
    cpu: {idle: 5m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: quay.io/calico/node
  about: The agent of Calico; routes, and rules for NetworkPolicies.
  tags: [v3.31.2, v3.30.3]
  versions: ["v3.0-32.0-8"]
  size: 156000000
  cmd: [start_runit]
  programs:
  - path: /usr/sbin/start_runit
    component: calico-node
    log:
    - {text: "Calico node started successfully", after: 900ms}
    memory: {start: 120Mi}
    cpu: {idle: 30m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: weaveworks/weave-kube
  about: The agent of Weave Net, archived.
  tags: ["2.8.1", "2.7.0"]
  size: 31000000
  entrypoint: [/home/weave/launch.sh]
  programs:
  - path: /home/weave/launch.sh
    component: weave
    log:
    - {text: "INFO: Command line options: map[conn-limit:200 datapath:datapath]", stderr: true, after: 100ms}
    memory: {start: 60Mi}
    cpu: {idle: 10m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: weaveworks/weave-npc
  about: Holds packets against NetworkPolicies for Weave Net.
  tags: ["2.8.1", "2.7.0"]
  size: 15600000
  entrypoint: [/usr/bin/launch.sh]
  programs:
  - path: /usr/bin/launch.sh
    memory: {start: 20Mi}
    cpu: {idle: 5m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: docker.io/openvswitch/ovs
  about: Open vSwitch and the agent that writes its flows.
  tags: ["2.17", "3.3"]
  size: 120000000
  entrypoint: [/usr/bin/ovs-start]
  programs:
  - path: /usr/bin/ovs-start
    component: openvswitch
    memory: {start: 90Mi}
    cpu: {idle: 20m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: registry.k8s.io/cloud-provider-gcp/gcp-compute-persistent-disk-csi-driver
  about: The CSI driver for persistent disks of Google Compute Engine, with its sidecars.
  tags: [v1.17.2]
  size: 30000000
  entrypoint: [/gce-pd-csi-driver]
  programs:
  - path: /gce-pd-csi-driver
    component: pd.csi.storage.gke.io
    memory: {start: 25Mi}
    cpu: {idle: 2m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: registry.k8s.io/provider-aws/aws-ebs-csi-driver
  about: The CSI driver for Amazon EBS, with its sidecars.
  tags: [v1.45.0]
  size: 30000000
  entrypoint: [/bin/aws-ebs-csi-driver]
  programs:
  - path: /bin/aws-ebs-csi-driver
    component: ebs.csi.aws.com
    memory: {start: 25Mi}
    cpu: {idle: 2m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: registry.k8s.io/sig-storage/snapshot-controller
  about: The controller of VolumeSnapshots.
  tags: [v8.2.0]
  size: 30000000
  entrypoint: [/snapshot-controller]
  programs:
  - path: /snapshot-controller
    component: snapshot-controller
    memory: {start: 25Mi}
    cpu: {idle: 2m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: rancher/local-path-provisioner
  about: Gives each claim of its class a folder on a node.
  tags: [v0.0.32]
  versions: ["v0.0.20-40"]
  size: 21000000
  entrypoint: [local-path-provisioner]
  programs:
  - path: /usr/bin/local-path-provisioner
    component: local-path-provisioner
    memory: {start: 10Mi}
    cpu: {idle: 1m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: registry.k8s.io/kube-proxy
  about: kube-proxy; it reads its mode from its configuration file when it starts.
  tags: [v1.36.2]
  size: 30000000
  entrypoint: [/go-runner]
  programs:
  - {path: /go-runner, thenArguments: true}
  - path: /usr/local/bin/kube-proxy
    component: kube-proxy
    memory: {start: 25Mi}
    cpu: {idle: 2m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: quay.io/metallb/controller
  about: MetalLB's controller; it gives Services of type LoadBalancer addresses.
  tags: [v0.15.2, v0.14.9]
  versions: ["v0.9-15.0-12"]
  size: 32000000
  entrypoint: [/controller]
  programs:
  - path: /controller
    component: metallb-controller
    memory: {start: 30Mi}
    cpu: {idle: 2m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: quay.io/metallb/speaker
  about: MetalLB's speaker; one of them answers for each address.
  tags: [v0.15.2, v0.14.9]
  versions: ["v0.9-15.0-12"]
  size: 50000000
  entrypoint: [/speaker]
  programs:
  - path: /speaker
    memory: {start: 25Mi}
    cpu: {idle: 5m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: registry.k8s.io/ingress-nginx/controller
  about: The Ingress controller with nginx inside; it passes requests straight to endpoints.
  tags: [v1.14.0, v1.13.3]
  versions: ["v1.0-15.0-9"]
  size: 108000000
  user: www-data
  users: {www-data: 101}
  workingDir: /etc/nginx
  entrypoint: [/usr/bin/dumb-init, --]
  cmd: [/nginx-ingress-controller]
  files: {/etc/admission.yaml: "[]\n"}
  programs:
  # dumb-init hands on whatever it is told; the controller under it is what matters.
  - path: /usr/bin/dumb-init
    component: ingress-nginx
    log:
    - {text: "NGINX Ingress controller", after: 20ms}
    - {text: "controller.go:214] Configuration changes detected, backend reload required", stderr: true, after: 900ms}
    - {text: "controller.go:228] Backend successfully reloaded", stderr: true, after: 1s}
    listen:
    - {port: 80, after: 800ms}
    - {port: 443, after: 800ms}
    - {port: 10254, after: 500ms, routes: [{path: /healthz, body: "ok", latency: 1ms}]}
    - {port: "${arg:validating-webhook}", admission: /etc/admission.yaml}
    memory: {start: 90Mi}
    cpu: {idle: 5m}
    signals: {TERM: {exit: 0, after: 10s}, INT: {exit: 0, after: 20ms}}
  - {path: /wait-shutdown, ends: {after: 1s, exit: 0}}

- name: haproxytech/kubernetes-ingress
  about: HAProxy as an Ingress controller; it knows every endpoint itself.
  tags: ["3.1.8", latest]
  size: 72000000
  entrypoint: [/start.sh]
  programs:
  - path: /start.sh
    component: haproxy-ingress
    log:
    - {text: "HAProxy Ingress Controller v3.1.8", after: 20ms}
    - {text: "HAProxy reloaded", after: 900ms}
    listen:
    - {port: 8080, after: 800ms}
    - {port: 8443, after: 800ms}
    - {port: 1042, after: 500ms, routes: [{path: /healthz, body: "", latency: 1ms}]}
    memory: {start: 120Mi}
    cpu: {idle: 10m}
    signals: {TERM: {exit: 0, after: 1s}, INT: {exit: 0, after: 20ms}, USR1: {exit: 0, after: 10s}}

- name: traefik
  about: A proxy that follows Gateways and HTTPRoutes.
  tags: [v3.7, v3.6, latest]
  versions: ["v2.0-11.0-55", "v3.0-7.0-15", "2.0-11.0-55", "3.0-7.0-15"]
  size: 52000000
  entrypoint: [/entrypoint.sh]
  cmd: [traefik]
  shell: ash
  tools: busybox
  programs:
  - path: /entrypoint.sh
    component: traefik
    log:
    - {text: "INF Traefik version 3.7.0 built on 2026-05-11T13:25:21Z version=3.7.0", stderr: true, after: 20ms}
    - {text: "INF Starting provider *gateway.Provider", stderr: true, after: 60ms}
    - {text: "podlab: this Traefik follows only Gateways and HTTPRoutes. Of its options, only the address of the entry point traefik, which answers /ping, has an effect.", stderr: true, after: 60ms}
    listen:
    - {port: 80, after: 100ms}
    - {port: 443, after: 100ms}
    - port: "${arg:entryPoints.traefik.address:-${arg:entrypoints.traefik.address:-${arg:ping:+:8080}}}"
      after: 100ms
      routes: [{path: /ping, body: OK}]
    memory: {start: 45Mi}
    cpu: {idle: 4m}
    signals: {TERM: {exit: 0, after: 100ms}, INT: {exit: 0, after: 100ms}}

- name: gcr.io/google_containers/etcd
  about: The store of the old DNS.
  tags: ["2.0.9"]
  size: 3800000
  cmd: [/usr/local/bin/etcd]
  programs:
  - path: /usr/local/bin/etcd
    log: [{text: "etcdserver: published {Name:default ClientURLs:[http://localhost:2379 http://localhost:4001]}", stderr: true, after: 200ms}]
    listen: [{port: "127.0.0.1:2379", after: 200ms}, {port: "127.0.0.1:4001", after: 200ms}]
    memory: {start: 12Mi}
    cpu: {idle: 2m}
    signals: {TERM: {exit: 0, after: 20ms}}

- name: gcr.io/google_containers/kube2sky
  about: It hears of Services and writes their names for SkyDNS.
  tags: ["1.11"]
  size: 8000000
  entrypoint: [/kube2sky]
  programs:
  - path: /kube2sky
    component: kube2sky
    log: [{text: "kube2sky.go:436] Etcd server found: http://127.0.0.1:4001", stderr: true, after: 300ms}]
    memory: {start: 8Mi}
    cpu: {idle: 1m}
    signals: {TERM: {exit: 0, after: 20ms}}

- name: gcr.io/google_containers/skydns
  about: A name server that reads its names in an etcd.
  tags: [2015-10-13-8c72f8c]
  size: 16000000
  entrypoint: [/skydns]
  programs:
  - path: /skydns
    component: skydns
    log: [{text: "skydns: ready for queries on cluster.local. for udp://0.0.0.0:53 [rcache 0]", stderr: true, after: 300ms}]
    listen: [{port: 53, after: 300ms}]
    memory: {start: 8Mi}
    cpu: {idle: 1m}
    signals: {TERM: {exit: 0, after: 20ms}}

- name: registry.k8s.io/coredns/coredns
  about: CoreDNS; it answers names as its Corefile says.
  tags: [v1.14.2, v1.13.1, v1.12.1]
  versions: ["v1.6-14.0-9"]
  size: 22300000
  user: "65532:65532"
  entrypoint: [/coredns]
  programs:
  - path: /coredns
    component: coredns
    listen:
    - {port: 53, after: 300ms}
    - {port: 9153, after: 300ms}
    - {port: 8080, after: 300ms, routes: [{path: /health, body: "OK", latency: 1ms}]}
    - {port: 8181, after: 300ms, routes: [{path: /ready, body: "OK", latency: 1ms, whenReady: true}]}
    memory: {start: 14Mi}
    cpu: {idle: 2m}
    # `lameduck 5s`: it goes on answering while the nodes learn that it leaves.
    signals: {TERM: {log: ["[INFO] SIGTERM: Shutting down servers then terminating", "[INFO] plugin/health: Going into lameduck mode for 5s"], exit: 0, after: 5s}, INT: {exit: 0, after: 20ms}}

- name: registry.k8s.io/dns/k8s-dns-node-cache
  about: A CoreDNS on every node that keeps answers and asks the others over TCP.
  tags: ["1.26.4", "1.25.0"]
  size: 32000000
  entrypoint: [/node-cache]
  programs:
  - path: /node-cache
    component: node-cache
    listen:
    - {port: 53, after: 300ms}
    - {port: 8080, after: 300ms, routes: [{path: /health, body: "OK", latency: 1ms}]}
    memory: {start: 12Mi}
    cpu: {idle: 2m}
    signals: {TERM: {exit: 0, after: 20ms}, INT: {exit: 0, after: 20ms}}

- name: quay.io/prometheus/prometheus
  about: Asks what it is told to ask, keeps the answers, and calls somebody when a rule says so.
  tags: [v3.5.0, v3.4.2]
  versions: ["v2.0-55.0-9", "v3.0-14.0-5"]
  aliases: [prom/prometheus]
  workingDir: /prometheus
  size: 118000000
  shell: ash
  tools: busybox
  extraTools: [promtool]
  entrypoint: [/bin/prometheus]
  cmd: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus]
  user: "65534"
  files:
    /etc/prometheus/prometheus.yml: |
      global: {scrape_interval: 15s}
  volumes: [/prometheus]
  programs:
  - path: /bin/prometheus
    component: prometheus
    log:
    - {text: "level=INFO msg=\"Starting Prometheus Server\" version=3.5.0", stderr: true}
    - {text: "level=INFO msg=\"Server is ready to receive web requests.\"", stderr: true, after: 800ms}
    listen:
    - {port: 9090, after: 800ms, routes: [{path: "*", status: "404", body: "404 page not found"}]}
    memory: {start: 0Mi}
    cpu: {idle: 15m}
    signals: {TERM: {exit: 0, after: 300ms}, INT: {exit: 0, after: 300ms}, HUP: {}}

- name: quay.io/prometheus-operator/prometheus-config-reloader
  about: Stands beside a Prometheus and tells it when its files have changed.
  tags: [v0.84.0]
  versions: ["v0.40-93.0-3"]
  size: 14500000
  user: nobody
  entrypoint: [/bin/prometheus-config-reloader]
  programs:
  - path: /bin/prometheus-config-reloader
    component: config-reloader
    listen: [{port: "${arg:listen-address}", routes: [{path: /healthz, body: '{"status":"up"}'}]}]
    memory: {start: 9Mi}
    cpu: {idle: 1m}
    signals: {TERM: {exit: 0}, INT: {exit: 0}}

- name: podlab/front-door
  about: >-
    Tells a Prometheus what the balancer before the cluster has counted: how each service answered its customers, how fast, and with
    --by-customer whom.
  tags: ["1"]
  size: 9000000
  entrypoint: [/front-door]
  programs:
  - path: /front-door
    component: front-door
    listen: [{port: 9113, after: 200ms, routes: [{path: "*", body: "ok"}]}]
    memory: {start: 8Mi}
    cpu: {idle: 1m}
    signals: {TERM: {exit: 0}, INT: {exit: 0}}
