# What all applications of incidents run on. An application adds its own nodes, add-ons, objects and images.
cluster:
  controlPlanes: 1
  controlPlaneNodes: false
  addons: [default-storage-class]
  nodes:
  - {name: node, count: 2, allocatable: {cpu: "2", memory: 4Gi}}
images:
- name: registry.lab.example/platform/runtime
  about: The base image of the teams' own services. `serve PORT HANDLER` runs a shell script for each request.
  tags: ["3"]
  size: 9000000
  shell: ash
  tools: busybox
  extraTools: [curl, jq, kubectl, /usr/local/bin/redis-cli, /usr/local/bin/psql]
  users: {app: 1000}
  workingDir: /app
  directories: [/tmp]
  programs:
  # The memory that a language runtime would take.
  - {path: /usr/local/bin/runtime, memory: {start: 48Mi}, cpu: {idle: 3m}, signals: {TERM: {exit: 0}}}
  files:
    /usr/local/bin/serve:
      mode: "755"
      text: |
        #!/bin/sh
        runtime &
        trap 'echo "shutting down"; exit 0' TERM
        echo "listening on :$1"
        nc -lk -p "$1" -e "$2" &
        wait $!
    /usr/local/lib/http.sh: |
      read -r method path _
      reply() {
        case $path in /healthz*) ;; *) echo "$method $path ${1%% *}" >&2 ;; esac
        printf 'HTTP/1.1 %s\r\n\r\n%s\n' "$1" "$2"; exit
      }
      fail() { echo "ERROR $method $path: $*" >&2; reply '500 Internal Server Error' 'Internal Server Error'; }
      call() { curl -fsS -m 1 "$@" 2>&1; }
