# What the pages and tutorials of Kubernetes (https://kubernetes.io/docs) and of its teachers run, so that their manifests can be pasted.
- name: registry.k8s.io/nginx-slim
  about: The small nginx of the StatefulSet tutorial.
  tags: ["0.8", "0.21", "0.24", "0.26", "0.27"]
  aliases: [k8s.gcr.io/nginx-slim, gcr.io/google_containers/nginx-slim]
  versions: ["0.1-27"]
  size: 42000000
  cmd: [nginx, -g, daemon off;]
  expose: [80]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [curl]
  files:
    /usr/share/nginx/html/index.html: "<html><head><title>Welcome to nginx!</title></head><body><h1>Welcome to nginx!</h1></body></html>\n"
    /etc/nginx/mime.types: "types {}\n"
    /etc/nginx/nginx.conf: "events {}\nhttp {\n    include /etc/nginx/conf.d/*.conf;\n}\n"
    /etc/nginx/conf.d/default.conf: "server {\n    listen 80;\n    root /usr/share/nginx/html;\n}\n"
  rootDirectories: [/var/cache/nginx]
  programs:
  - path: /usr/sbin/nginx
    builtin: nginx
    memory: {start: 6Mi, perRequest: 64Ki}
    cpu: {perRequest: 300us}
    signals: {TERM: {exit: 0, after: 20ms}, QUIT: {exit: 0, after: 20ms, drain: true}}

- name: registry.k8s.io/busybox
  about: The busybox of the pages about probes and ConfigMaps.
  tags: ["1.24", "1.27", "1.27.2", latest]
  aliases: [k8s.gcr.io/busybox, gcr.io/google-containers/busybox, gcr.io/google_containers/busybox]
  busyboxVersion: "1.27"
  size: 720000
  cmd: [sh]
  shell: ash
  tools: busybox

- name: registry.k8s.io/hpa-example
  about: Answers each request with a lot of arithmetic, for the walk-through of the HorizontalPodAutoscaler.
  tags: [latest]
  aliases: [k8s.gcr.io/hpa-example]
  size: 191000000
  workingDir: /var/www/html
  cmd: [apache2-foreground]
  stopSignal: WINCH
  expose: [80]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [curl]
  programs:
  - path: /usr/local/bin/apache2-foreground
    log: [{text: "[mpm_prefork:notice] AH00163: Apache/2.4.10 (Debian) PHP/5.6.14 configured -- resuming normal operations", stderr: true}]
    requestLog: '${from} - - "${method} ${path} HTTP/1.1" ${status}'
    listen: [{port: 80, after: 200ms, routes: [{path: "*", body: "OK!", latency: 60ms}]}]
    memory: {start: 9Mi, perRequest: 256Ki}
    cpu: {idle: 1m, perRequest: 60ms}
    signals: {WINCH: {exit: 0, after: 50ms, drain: true}, TERM: {exit: 0, after: 50ms}}

- name: gcr.io/google-samples/hello-app
  about: Says hello with its version and the name of its Pod.
  tags: ["1.0"]
  aliases: [us-docker.pkg.dev/google-samples/containers/gke/hello-app]
  size: 5500000
  user: nonroot:nonroot
  env: {VERSION: 1.0.0}
  cmd: [/hello-app]
  programs:
  - path: /hello-app
    log: [{text: "Server listening on port ${env:PORT:-8080}", stderr: true, after: 5ms}]
    requestLog: "Serving request: ${path}"
    listen: [{port: "${env:PORT:-8080}", after: 5ms, routes: [{path: "*", body: "Hello, world!\nVersion: ${env:VERSION}\nHostname: ${hostname}\n"}]}]
    memory: {start: 3Mi}
    signals: {TERM: {exit: 2}, INT: {exit: 2}}

- name: gcr.io/google-samples/hello-app
  about: The next version of it, for the pages about updates and Ingress.
  tags: ["2.0"]
  aliases: [us-docker.pkg.dev/google-samples/containers/gke/hello-app]
  size: 5500000
  user: nonroot:nonroot
  env: {VERSION: 2.0.0}
  cmd: [/hello-app]
  programs:
  - path: /hello-app
    log: [{text: "Server listening on port ${env:PORT:-8080}", stderr: true, after: 5ms}]
    requestLog: "Serving request: ${path}"
    listen: [{port: "${env:PORT:-8080}", after: 5ms, routes: [{path: "*", body: "Hello, world!\nVersion: ${env:VERSION}\nHostname: ${hostname}\n"}]}]
    memory: {start: 3Mi}
    signals: {TERM: {exit: 2}, INT: {exit: 2}}

- name: gcr.io/google-samples/kubernetes-bootcamp
  about: The application of the interactive tutorial.
  tags: [v1]
  aliases: [docker.io/jocatalin/kubernetes-bootcamp, gcr.io/google-samples/node-hello]
  size: 83000000
  env: {VERSION: "1"}
  cmd: [node, server.js]
  expose: [8080]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [curl]
  files: {/server.js: "var http = require('http');\n"}
  programs:
  - path: /usr/local/bin/node
    log: [{text: "Kubernetes Bootcamp App Started | Running On:  ${hostname}", after: 200ms}]
    requestLog: "Running On: ${hostname} | Total Requests: ${requests} | App: ${path}"
    listen: [{port: 8080, after: 200ms, routes: [{path: "*", body: "Hello Kubernetes bootcamp! | Running on: ${hostname} | v=${env:VERSION}\n"}]}]
    memory: {start: 30Mi}
    cpu: {idle: 1m, perRequest: 1ms}

- name: gcr.io/google-samples/kubernetes-bootcamp
  about: Its second version, for the page about rolling updates.
  tags: [v2]
  aliases: [docker.io/jocatalin/kubernetes-bootcamp]
  size: 83000000
  env: {VERSION: "2"}
  cmd: [node, server.js]
  expose: [8080]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [curl]
  programs:
  - path: /usr/local/bin/node
    log: [{text: "Kubernetes Bootcamp App Started | Running On:  ${hostname}", after: 200ms}]
    requestLog: "Running On: ${hostname} | Total Requests: ${requests} | App: ${path}"
    listen: [{port: 8080, after: 200ms, routes: [{path: "*", body: "Hello Kubernetes bootcamp! | Running on: ${hostname} | v=${env:VERSION}\n"}]}]
    memory: {start: 30Mi}
    cpu: {idle: 1m, perRequest: 1ms}

- name: registry.k8s.io/echoserver
  about: Answers with the client's address and its request, in the tutorial about source addresses. It does not repeat headers or the body.
  tags: ["1.4"]
  aliases: [k8s.gcr.io/echoserver, gcr.io/google_containers/echoserver]
  size: 44000000
  cmd: [nginx, -g, daemon off;]
  expose: [8080]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [curl]
  programs:
  - path: /usr/sbin/nginx
    requestLog: '${from} - - "${method} ${path} HTTP/1.1" ${status}'
    listen:
    - port: 8080
      after: 50ms
      routes:
      - path: "*"
        body: "CLIENT VALUES:\nclient_address=${from}\ncommand=${method}\nreal path=${path}\nrequest_version=1.1\n\nSERVER VALUES:\nserver_version=nginx: 1.10.0 - lua: 10001\n"
    memory: {start: 6Mi}
    signals: {TERM: {exit: 0, after: 20ms}, QUIT: {exit: 0, after: 20ms, drain: true}}

- name: registry.k8s.io/echoserver
  about: Answers with what it was asked.
  tags: ["1.10"]
  aliases: [k8s.gcr.io/echoserver, gcr.io/google_containers/echoserver]
  size: 44000000
  cmd: [nginx, -g, daemon off;]
  expose: [8080]
  shell: dash
  bash: true
  tools: gnu
  programs:
  - path: /usr/sbin/nginx
    requestLog: '${from} - - "${method} ${path} HTTP/1.1" ${status}'
    listen:
    - port: 8080
      after: 50ms
      routes:
      - path: "*"
        body: "\n\nHostname: ${hostname}\n\nPod Information:\n\t-no pod information available-\n\nRequest Information:\n\tclient_address=${from}\n\tmethod=${method}\n\treal path=${path}\n\trequest_version=1.1\n\n"
    memory: {start: 6Mi}
    signals: {TERM: {exit: 0, after: 20ms}, QUIT: {exit: 0, after: 20ms, drain: true}}

- name: gcr.io/google-samples/gb-frontend
  about: The page of the guestbook. It writes to redis-leader and reads from redis-follower.
  tags: [v3, v4, v5]
  aliases: [gcr.io/google_samples/gb-frontend, us-docker.pkg.dev/google-samples/containers/gke/gb-frontend]
  size: 180000000
  entrypoint: [docker-php-entrypoint]
  cmd: [apache2-foreground]
  stopSignal: WINCH
  expose: [80]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [curl]
  workingDir: /var/www/html
  files:
    /var/www/html/index.html: |
      <!DOCTYPE html>
      <title>Guestbook</title>
      <h2>Guestbook</h2>
      <form id="form"><input id="entry" placeholder="Messages"> <button>Submit</button></form>
      <pre id="list"></pre>
      <script>
        let entries = [];
        const show = all => list.textContent = (entries = all.filter(Boolean)).join("\n");
        fetch("guestbook.php?cmd=get").then(reply => reply.json()).then(reply => show(reply.data.split(",")));
        form.onsubmit = () => {
          show([...entries, entry.value]);
          fetch("guestbook.php?cmd=set&value=" + encodeURIComponent(entries));
          form.reset();
          return false;
        };
      </script>
  programs:
  - {path: /usr/local/bin/docker-php-entrypoint, thenArguments: true}
  - path: /usr/local/bin/apache2-foreground
    builtin: guestbook
    listen: [{port: 80, after: 300ms}]
    memory: {start: 20Mi, perRequest: 256Ki}
    cpu: {idle: 1m, perRequest: 4ms}
    signals: {WINCH: {exit: 0, after: 50ms, drain: true}, TERM: {exit: 0, after: 50ms}}

- name: gcr.io/google-samples/gb-redis-follower
  about: The follower of the guestbook's Redis.
  tags: [v1, v2]
  aliases: [gcr.io/google_samples/gb-redis-follower, us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower]
  size: 38000000
  entrypoint: [docker-entrypoint.sh]
  cmd: [/run.sh]
  expose: [6379]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [/usr/local/bin/redis-cli]
  workingDir: /data
  volumes: [/data]
  files:
    /run.sh:
      mode: "755"
      text: |
        #!/bin/sh
        case $GET_HOSTS_FROM in env) leader=$REDIS_LEADER_SERVICE_HOST ;; *) leader=redis-leader ;; esac
        exec redis-server --replicaof "$leader" 6379
  programs:
  - {path: /usr/local/bin/docker-entrypoint.sh, thenArguments: true, optionsFor: redis-server}
  - {path: /usr/local/bin/redis-server, keeps: redis, memory: {start: 5Mi}, cpu: {idle: 2m}}

- name: perl
  about: Perl. podlab does not read Perl; it knows the sum of the page about Jobs, two thousand digits of pi.
  tags: ["5.34", "5.34.0", "5.40", "5", latest]
  versions: ["5.8-44.0-9"]
  variants: [slim, threaded, debian]
  size: 336000000
  cmd: [perl, -de0]
  shell: dash
  bash: true
  tools: gnu
  workingDir: /usr/src/app
  programs:
  - path: /usr/local/bin/perl
    log: [{text: "podlab does not read Perl", stderr: true}]
    ends: {after: 10ms, exit: 255}
    subcommands:
      -Mbignum=bpi:
        log: [{text: "3.1415926535897932384626433832795028841971693993751058209749445923078164062862089986280348253421170679821480865132823066470938446095505822317253594081284811174502841027019385211055596446229489549303819644288109756659334461284756482337867831652712019091456485669234603486104543266482133936072602491412737245870066063155881748815209209628292540917153643678925903600113305305488204665213841469519415116094330572703657595919530921861173819326117931051185480744623799627495673518857527248912279381830119491298336733624406566430860213949463952247371907021798609437027705392171762931767523846748184676694051320005681271452635608277857713427577896091736371787214684409012249534301465495853710507922796892589235420199561121290219608640344181598136297747713099605187072113499999983729780499510597317328160963185950244594553469083026425223082533446850352619311881710100031378387528865875332083814206171776691473035982534904287554687311595628638823537875937519577818577805321712268066130019278766111959092164201989380952572010654858632788659361533818279682303019520353018529689957736225994138912497217752834791315155748572424541506959508295331168617278558890750983817546374649393192550604009277016711390098488240128583616035637076601047101819429555961989467678374494482553797747268471040475346462080466842590694912933136770289891521047521620569660240580381501935112533824300355876402474964732639141992726042699227967823547816360093417216412199245863150302861829745557067498385054945885869269956909272107975093029553211653449872027559602364806654991198818347977535663698074265425278625518184175746728909777727938000816470600161452491921732172147723501414419735685481613611573525521334757418494684385233239073941433345477624168625189835694855620992192221842725502542568876717904946016534668049886272327917860857843838279679766814541009538837863609506800642251252051173929848960841284886269456042419652850222106611863067442786220391949450471237137869609563643719172874677646575739624138908658326459958133904780275901", after: 4s}]
        cpu: {idle: 1000m}
        memory: {start: 12Mi}
        ends: {after: 4s, exit: 0}

- name: gcr.io/google-samples/xtrabackup
  about: Copies the data of one MySQL to the next in the page about a replicated StatefulSet. Its streams are tar archives.
  tags: ["1.0"]
  size: 85000000
  cmd: [bash]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [mysql, ncat]
  files:
    /usr/bin/xbstream: {mode: "755", text: "#!/bin/sh\nexec tar -f - \"$@\"\n"}
    /usr/bin/xtrabackup:
      mode: "755"
      text: |
        #!/bin/bash
        set -e
        data=/var/lib/mysql target=xtrabackup_backupfiles
        for option in "$@"; do
          case $option in
            --backup | --prepare) mode=$option ;;
            --datadir=*) data=${option#*=} ;;
            --target-dir=*) target=${option#*=} ;;
            --stream=*) stream=$(mktemp -d) ;;
            --slave-info) source_info=yes ;;
          esac
        done
        case $mode in
          --prepare)
            [ -f "$target/ibdata1" ] || { echo "xtrabackup: Error: cannot open $target/xtrabackup_checkpoints" >&2; exit 1; } ;;
          --backup)
            mysql "$@" -e 'SELECT 1' > /dev/null
            mkdir -p "${stream:-$target}"
            cd "${stream:-$target}"
            cp -r "$data"/* .
            printf 'binlog.000001\t%s\n' $(wc -c < ib_logfile0) > xtrabackup_binlog_info
            if [ "$source_info" ] && [ -f master.info ]; then
              echo "CHANGE MASTER TO MASTER_LOG_FILE='binlog.000001', MASTER_LOG_POS=$(sed -n 's/^log_pos=//p' master.info)" > xtrabackup_slave_info
            fi
            rm -f master.info *.sql.*
            if [ "$stream" ]; then tar -cf - *; rm -r "$stream"; fi ;;
          *) echo "podlab models of xtrabackup only --backup and --prepare" >&2; exit 1 ;;
        esac
        echo "completed OK!" >&2

- name: gcr.io/google-samples/cassandra
  about: A member of the ring in the page about Cassandra. It stores nothing, and `nodetool status` lists the ready Pods of its StatefulSet, up to sixteen.
  tags: [v12, v13, v14]
  env: {PATH: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/apache-cassandra/bin"}
  size: 127000000
  volumes: [/cassandra_data]
  cmd: [/run.sh]
  expose: [7000, 7001, 7199, 9042]
  shell: dash
  bash: true
  tools: gnu
  files:
    /usr/local/apache-cassandra/bin/nodetool:
      mode: "755"
      text: |
        #!/bin/bash
        case $1 in
          status) ;;
          drain) exit 0 ;;
          *) echo "podlab models of nodetool only status and drain" >&2; exit 1 ;;
        esac
        host=$(hostname) domain=$(hostname -d)
        members=$({ hostname -i; for n in {0..15}; do getent hosts "${host%-*}-$n.$domain"; done; } | awk '{print $1}' | sort -u)
        share=$((1000 / $(echo "$members" | wc -l)))
        title="Datacenter: ${CASSANDRA_DC:-datacenter1}"
        printf '%s\n' "$title" "${title//?/=}" Status=Up/Down '|/ State=Normal/Leaving/Joining/Moving'
        row='%-3s %-13s %-10s %-7s %-17s %-37s %s\n'
        printf "$row" -- Address Load Tokens 'Owns (effective)' 'Host ID' Rack
        for address in $members; do
          id=$(echo "$address" | md5sum)
          printf "$row" UN "$address" '80.00 KiB' 32 "$((share / 10)).$((share % 10))%" \
            "${id:0:8}-${id:8:4}-${id:12:4}-${id:16:4}-${id:20:12}" "${CASSANDRA_RACK:-rack1}"
        done
  programs:
  - path: /run.sh
    log:
    - {text: "Starting Cassandra on ${ip}"}
    - {text: "INFO  Node /${ip} state jump to NORMAL", after: 20s}
    - {text: "INFO  Starting listening for CQL clients on /0.0.0.0:9042 (unencrypted)...", after: 21s}
    listen: [{port: 7000, after: 8s}, {port: 9042, after: 21s}]
    memory: {start: 250Mi, growTo: 620Mi, over: 20s}
    cpu: {idle: 40m}
    signals: {TERM: {exit: 143, after: 1s}}
  - {path: /ready-probe.sh, needs: {server: "127.0.0.1:9042", exit: 1}, ends: {after: 300ms, exit: 0}}

- name: registry.k8s.io/kubernetes-zookeeper
  about: One server of the ensemble in the page about ZooKeeper.
  tags: ["1.0-3.4.10"]
  aliases: [k8s.gcr.io/kubernetes-zookeeper]
  size: 145000000
  cmd: [bash]
  expose: [2181, 2888, 3888]
  shell: dash
  bash: true
  tools: gnu
  files:
    /opt/zookeeper/bin/zookeeper-ready: {mode: "755", text: "#!/bin/sh\necho ruok | nc localhost $1 | grep -q imok\n"}
    /usr/bin/zkServer.sh:
      mode: "755"
      text: |
        #!/bin/sh
        config=${2:-/usr/etc/zookeeper/zoo.cfg}
        printf 'ZooKeeper JMX enabled by default\nUsing config: %s\n' "$config" >&2
        case $1 in
          start-foreground) exec java org.apache.zookeeper.server.quorum.QuorumPeerMain "$config" ;;
          status)
            port=$(sed -n 's/^clientPort=//p' "$config")
            echo srvr | nc localhost "${port:-2181}" | grep Mode && exit
            echo "Error contacting service. It is probably not running." ;;
          *) echo "podlab models of zkServer.sh only start-foreground and status" >&2 ;;
        esac
        exit 1
    /usr/bin/start-zookeeper:
      mode: "755"
      text: |
        #!/bin/bash
        set -e
        for option in "$@"; do export "${option#--}"; done
        host=$(hostname)
        mkdir -p "${data_dir:=/var/lib/zookeeper/data}" "${data_log_dir:=/var/lib/zookeeper/log}" "${conf_dir:=/opt/zookeeper/conf}"
        # The number of a server is that of its Pod, plus one.
        [ -f "$data_dir/myid" ] || echo $((${host##*-} + 1)) > "$data_dir/myid"
        {
          printf '%s=%s\n' clientPort ${client_port:-2181} dataDir $data_dir dataLogDir $data_log_dir tickTime ${tick_time:-2000} \
            initLimit ${init_limit:-10} syncLimit ${sync_limit:-5} maxClientCnxns ${max_client_cnxns:-60} \
            minSessionTimeout ${min_session_timeout:-4000} maxSessionTimeout ${max_session_timeout:-40000} \
            autopurge.snapRetainCount ${snap_retain_count:-3} autopurge.purgeInterval ${purge_interval:-0}
          for id in $(seq ${servers:-1}); do
            echo "server.$id=${host%-*}-$((id - 1)).$(hostname -d):${server_port:-2888}:${election_port:-3888}"
          done
        } | tee "$conf_dir/zoo.cfg"
        printf '%s=%s\n' zookeeper.root.logger CONSOLE zookeeper.console.threshold ${log_level:-INFO} \
          log4j.appender.CONSOLE org.apache.log4j.ConsoleAppender > "$conf_dir/log4j.properties"
        exec zkServer.sh start-foreground
  users: {zookeeper: 1000}
  extraTools: [zkCli.sh, nc, ps, pgrep, pkill]
  directories: [/opt/zookeeper/bin, /opt/zookeeper/conf, /var/lib/zookeeper]
  links: {/usr/etc/zookeeper: /opt/zookeeper/conf, /usr/bin/zookeeper-ready: /opt/zookeeper/bin/zookeeper-ready}
  programs:
  - path: /usr/bin/java
    builtin: zookeeper
    memory: {start: 60Mi, growTo: 110Mi, over: 5s}
    cpu: {idle: 3m}
    signals: {TERM: {exit: 143, after: 100ms}}

- name: quay.io/fluentd_elasticsearch/fluentd
  about: Collects logs, in the pages about DaemonSets; where it sends them is not looked at.
  tags: [v2.5.2, v4.7.3, v5.0.1]
  versions: ["v2-5.0-9.0-5"]
  size: 112000000
  cmd: [/entrypoint.sh]
  shell: dash
  bash: true
  tools: gnu
  programs:
  - path: /entrypoint.sh
    log: [{text: "[info]: starting fluentd-1.16.2 pid=1", after: 1s}, {text: "[info]: #0 fluentd worker is now running worker=0", after: 2s}]
    memory: {start: 60Mi}
    cpu: {idle: 6m}
    signals: {TERM: {log: ["[info]: Received graceful stop"], exit: 0, after: 1s}}

- name: registry.k8s.io/goproxy
  about: Listens on 8080, for the page about TCP probes.
  tags: ["0.1"]
  aliases: [k8s.gcr.io/goproxy]
  size: 2100000
  entrypoint: [/goproxy]
  programs:
  - {path: /goproxy, listen: [{port: 8080, after: 10ms, routes: [{path: "*", status: "500", body: "This is a proxy server. Does not respond to non-proxy requests.\n"}]}], signals: {TERM: {exit: 2}}}

- name: registry.k8s.io/test-webserver
  about: Shows its files, in the pages about volumes.
  tags: [latest]
  aliases: [k8s.gcr.io/test-webserver]
  size: 2000000
  entrypoint: [/test-webserver]
  programs:
  - {path: /test-webserver, builtin: fileServer, listen: [{port: 80, after: 10ms}], signals: {TERM: {exit: 2}}}

- name: gcr.io/google-samples/hello-go-gke
  about: The backend of the page about frontends and backends.
  tags: ["1.0"]
  size: 41000000
  entrypoint: [/hello]
  programs:
  - {path: /hello, listen: [{port: 80, after: 10ms, routes: [{path: "*", body: "{\"message\":\"Hello\"}\n"}]}], signals: {TERM: {exit: 2}}}

- name: wordpress
  about: WordPress with Apache. It needs its MySQL, can be installed, and keeps the title of its site there.
  tags: ["4.8-apache", "6.2.1-apache", "6.8-apache", "6", latest]
  versions: ["4-6.0-9.0-9", "7.0-1.0-9"]
  variants: [apache, php]
  size: 254000000
  entrypoint: [docker-entrypoint.sh]
  cmd: [apache2-foreground]
  stopSignal: WINCH
  expose: [80]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [curl]
  workingDir: /var/www/html
  volumes: [/var/www/html]
  env: {WORDPRESS_VERSION: "${tag:-7.1.0}"}
  files:
    /usr/local/bin/docker-entrypoint.sh:
      mode: "755"
      text: |
        #!/bin/sh
        if [ "$1" = apache2-foreground ] && [ ! -e index.php ]; then
          echo "WordPress not found in $PWD - copying now..." >&2
          mkdir -p wp-admin wp-content wp-includes && touch index.php wp-config.php || exit
          echo "Complete! WordPress has been successfully copied to $PWD" >&2
        fi
        exec "$@"
  programs:
  - path: /usr/local/bin/apache2-foreground
    log: [{text: "[core:notice] [pid 1] AH00094: Command line: 'apache2 -D FOREGROUND'", stderr: true, after: 300ms}]
    builtin: wordpress
    listen: [{port: 80, after: 300ms}]
    memory: {start: 40Mi, perRequest: 1Mi}
    cpu: {idle: 1m, perRequest: 15ms}
    signals: {WINCH: {exit: 0, after: 50ms, drain: true}, TERM: {exit: 0, after: 50ms}}

# Source: `Dockerfile` and `server.js` of github.com/dgkanatsios/simpleapp.
- name: dgkanatsios/simpleapp
  about: Answers with the name of its Pod, in the CKAD exercises about Services.
  tags: [latest]
  size: 25000000
  workingDir: /usr/src/app
  cmd: [npm, start]
  expose: [8080]
  shell: ash
  tools: busybox
  programs:
  - path: /usr/bin/npm
    log: [{text: "Running version 2.0 on http://0.0.0.0:${env:PORT:-8080}", after: 500ms}]
    requestLog: "IP: ${from}"
    listen: [{port: "${env:PORT:-8080}", after: 500ms, routes: [{path: /, body: "Hello world from ${hostname} and version 2.0\n"}]}]
    memory: {start: 40Mi}
    cpu: {idle: 1m, perRequest: 1ms}
    signals: {TERM: {exit: 0}}

- name: traefik/whoami
  about: Says who it is and what it was asked.
  tags: [v1.10, v1.11, latest]
  aliases: [containous/whoami]
  versions: ["v1.0-11.0-4"]
  size: 3000000
  entrypoint: [/whoami]
  expose: [80]
  programs:
  - path: /whoami
    log: [{text: "Starting up on port ${env:WHOAMI_PORT_NUMBER:-80}", stderr: true, after: 5ms}]
    listen: [{port: "${env:WHOAMI_PORT_NUMBER:-80}", after: 5ms, routes: [{path: /health, body: ""}, {path: "*", body: "Hostname: ${hostname}\nIP: 127.0.0.1\nIP: ${ip}\nRemoteAddr: ${from}\n${method} ${path} HTTP/1.1\n\n"}]}]
    memory: {start: 3Mi}
    signals: {TERM: {exit: 2}}

- name: nginxdemos/hello
  about: An nginx that says which Pod has answered.
  tags: ["0.4", plain-text, latest]
  size: 12000000
  entrypoint: [/docker-entrypoint.sh]
  cmd: [nginx, -g, daemon off;]
  stopSignal: QUIT
  expose: [80]
  shell: ash
  tools: busybox
  programs:
  - {path: /docker-entrypoint.sh, thenArguments: true}
  - path: /usr/sbin/nginx
    requestLog: '${from} - - "${method} ${path} HTTP/1.1" ${status}'
    listen: [{port: 80, after: 50ms, routes: [{path: "*", body: "Server address: ${ip}:80\nServer name: ${hostname}\nURI: ${path}\n"}]}]
    memory: {start: 6Mi}
    signals: {TERM: {exit: 0, after: 20ms}, QUIT: {exit: 0, after: 20ms, drain: true}}

- name: nginxinc/nginx-unprivileged
  about: An nginx for users without rights, on 8080.
  tags: ["1.27", "1.28", "1.29", stable, alpine, latest]
  versions: ["1.14-31.0-15"]
  variants: [alpine, debian, slim, perl]
  size: 72000000
  cmd: [nginx, -g, daemon off;]
  stopSignal: QUIT
  user: "101"
  expose: [8080]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [curl]
  files:
    /usr/share/nginx/html/index.html: "<html><head><title>Welcome to nginx!</title></head><body><h1>Welcome to nginx!</h1></body></html>\n"
    /etc/nginx/mime.types: "types {}\n"
    /etc/nginx/nginx.conf: "pid /tmp/nginx.pid;\nevents {}\nhttp {\n    client_body_temp_path /tmp/client_temp;\n    proxy_temp_path /tmp/proxy_temp;\n    fastcgi_temp_path /tmp/fastcgi_temp;\n    uwsgi_temp_path /tmp/uwsgi_temp;\n    scgi_temp_path /tmp/scgi_temp;\n    include /etc/nginx/conf.d/*.conf;\n}\n"
    /etc/nginx/conf.d/default.conf: "server {\n    listen 8080;\n    root /usr/share/nginx/html;\n}\n"
  directories: [/var/cache/nginx]
  rootDirectories: [/docker-entrypoint.d]
  links: {/usr/sbin/nginx-debug: nginx}
  users: {nginx: 101}
  entrypoint: [/docker-entrypoint.sh]
  programs:
  - {path: /docker-entrypoint.sh, thenArguments: true}
  - path: /usr/sbin/nginx
    builtin: nginx
    memory: {start: 6Mi, perRequest: 64Ki}
    signals: {TERM: {exit: 0, after: 20ms}, QUIT: {exit: 0, after: 20ms, drain: true}, HUP: {}}
    subcommands: {-s: {tells: {signals: {quit: QUIT, stop: TERM, reload: HUP}}}}

- name: stefanprodan/podinfo
  about: A small service with probes, as demonstrations of deliveries use it.
  tags: ["6.7.1", "6.8.0", "6.9.0", latest]
  aliases: [ghcr.io/stefanprodan/podinfo]
  versions: ["3-6.0-14.0-6"]
  size: 31000000
  cmd: [./podinfo]
  workingDir: /home/app
  expose: [9898, 9797, 9999]
  user: app
  shell: ash
  tools: busybox
  extraTools: [curl]
  users: {app: 100}
  programs:
  - path: /home/app/podinfo
    log: [{text: '{"level":"info","msg":"Starting podinfo","port":"9898"}', stderr: true, after: 20ms}]
    listen:
    - port: "${arg:port:-9898}"
      after: 20ms
      routes:
      - {path: /healthz, body: "{\n  \"status\": \"OK\"\n}"}
      - {path: /readyz, body: "{\n  \"status\": \"OK\"\n}"}
      - {path: /delay/*, body: "{}", latency: 1s}
      - {path: "*", body: "{\n  \"hostname\": \"${hostname}\",\n  \"message\": \"${env:PODINFO_UI_MESSAGE:-greetings from podinfo}\"\n}"}
    - {port: "${arg:port-metrics}", after: 20ms, routes: [{path: /healthz, body: OK}]}
    - {port: "${arg:grpc-port}", after: 20ms, routes: [{path: /grpc.health.v1.Health/Check, body: SERVING}]}
    memory: {start: 14Mi}
    cpu: {idle: 1m, perRequest: 300us}
    signals: {TERM: {log: ['{"level":"info","msg":"Shutting down HTTP/HTTPS server"}'], exit: 0, after: 3s, drain: true}}
  - {path: /usr/local/bin/podcli, needs: {server: "localhost:9898", message: "check failed", exit: 1}, ends: {after: 10ms, exit: 0}}

- name: radial/busyboxplus
  about: An old busybox with curl, in the tutorial about connecting applications.
  tags: [curl, latest]
  size: 4200000
  cmd: [/bin/sh]
  shell: ash
  tools: busybox
  busyboxVersion: "1.22"
  extraTools: [curl]

- name: bprashanth/nginxhttps
  about: An nginx with TLS, in the same tutorial; its certificate comes from a Secret.
  tags: ["1.0"]
  size: 53000000
  cmd: [nginx, -g, daemon off;]
  expose: [80, 443]
  files:
    /usr/share/nginx/html/index.html: "<html><head><title>Welcome to nginx!</title></head><body><h1>Welcome to nginx!</h1></body></html>\n"
    /etc/nginx/mime.types: "types {}\n"
    /etc/nginx/nginx.conf: "events {}\nhttp {\n    include /etc/nginx/conf.d/*.conf;\n}\n"
    /etc/nginx/conf.d/default.conf: "server {\n    listen 80;\n    listen 443 ssl;\n    ssl_certificate /etc/nginx/ssl/nginx.crt;\n    root /usr/share/nginx/html;\n}\n"
  shell: dash
  bash: true
  tools: gnu
  rootDirectories: [/var/cache/nginx]
  programs:
  - path: /usr/sbin/nginx
    builtin: nginx
    memory: {start: 6Mi}
    signals: {TERM: {exit: 0, after: 20ms}, QUIT: {exit: 0, after: 20ms, drain: true}, HUP: {}}
    subcommands: {-s: {tells: {signals: {quit: QUIT, stop: TERM, reload: HUP}}}}

- name: gcr.io/google-samples/hello-frontend
  about: The frontend of the page about frontends and backends; it passes requests to the Service hello.
  tags: ["1.0"]
  size: 71000000
  cmd: [nginx, -g, daemon off;]
  expose: [80]
  files:
    /etc/nginx/mime.types: "types {}\n"
    /etc/nginx/nginx.conf: "events {}\nhttp {\n    include /etc/nginx/conf.d/*.conf;\n}\n"
    /etc/nginx/conf.d/default.conf: "server {\n    listen 80;\n    location / { proxy_pass http://hello; }\n}\n"
  shell: dash
  bash: true
  tools: gnu
  rootDirectories: [/var/cache/nginx]
  programs:
  - path: /usr/sbin/nginx
    builtin: nginx
    memory: {start: 6Mi}
    signals: {TERM: {exit: 0, after: 20ms}, QUIT: {exit: 0, after: 20ms, drain: true}, HUP: {}}
    subcommands: {-s: {tells: {signals: {quit: QUIT, stop: TERM, reload: HUP}}}}

- name: alpine/socat
  about: Passes TCP connections on to another server.
  tags: [latest]
  versions: ["1.0-8.0-5.0-4"]
  variants: [r]
  size: 4400000
  entrypoint: [socat]
  shell: ash
  tools: busybox
  programs:
  - {path: /usr/bin/socat, builtin: socat, memory: {start: 1Mi}, signals: {TERM: {exit: 143}}}
