# MongoDB, as far as tutorials and books use it. Its messages were not compared with those of the real server.
- name: mongo
  about: >-
    A document database on 27017, of which podlab has a small part. Its shell runs no JavaScript, only single calls with literal arguments.
    A replica set keeps its data on the primary alone and holds no elections. Drivers cannot talk to it.
  tags: ["8.0", "4.2", "4.4", "5.0", "6.0", "7.0", "6", "7", "8", latest]
  versions: ["3-8.0-6.0-40"]
  variants: [focal, jammy, noble]
  size: 262000000
  entrypoint: [docker-entrypoint.sh]
  cmd: [mongod]
  expose: [27017]
  env: {MONGO_VERSION: "${tag}"}
  shell: dash
  bash: true
  tools: gnu
  extraTools: [curl, jq]
  volumes: [/data/db, /data/configdb]
  rootDirectories: [/docker-entrypoint-initdb.d]
  users: {mongodb: 999}
  links: {/usr/bin/mongo: /usr/bin/mongosh, /usr/bin/mongoimport: /usr/bin/mongosh}
  programs:
  - path: /usr/lib/mongodb/mongod
    log:
    - {text: '{"s":"I","c":"CONTROL","ctx":"initandlisten","msg":"MongoDB starting"}', after: 200ms}
    - {text: '{"s":"I","c":"NETWORK","ctx":"listener","msg":"Waiting for connections","attr":{"port":${env:port},"ssl":"off"}}', after: 1200ms}
    listen:
    - port: "${env:bind}:${env:port}"
      after: 1200ms
      routes:
      - {path: /podlab, method: POST, body: "${run:/usr/lib/mongodb/answer}"}
      - {path: "*", body: "It looks like you are trying to access MongoDB over HTTP on the native driver port.\n"}
    memory: {start: 70Mi, growTo: 140Mi, over: 5s}
    cpu: {idle: 6m}
    signals: {TERM: {exit: 0, after: 300ms}, INT: {exit: 0, after: 300ms}}
  files:
    /usr/local/bin/docker-entrypoint.sh:
      mode: "755"
      text: |
        #!/bin/bash
        [[ $1 = -* ]] && set -- mongod "$@"
        [ "$1" = mongod ] || exec "$@"
        root=${MONGO_INITDB_ROOT_USERNAME:-$(cat "$MONGO_INITDB_ROOT_USERNAME_FILE" 2>/dev/null)}
        password=${MONGO_INITDB_ROOT_PASSWORD:-$(cat "$MONGO_INITDB_ROOT_PASSWORD_FILE" 2>/dev/null)}
        [ "${root:+set}" = "${password:+set}" ] || { echo "error: the root account needs both a name and a password" >&2; exit 1; }
        scripts= server= data=/data/db; [[ $* =~ --dbpath[=\ ]([^ ]+) ]] && data=${BASH_REMATCH[1]}
        # Only an empty data directory gets the account and the scripts, which run against a temporary server.
        if [ ! -e "$data/WiredTiger" ]; then
          [ -z "$root" ] || echo "admin/$root:$password" > "$data/account"
          for file in /docker-entrypoint-initdb.d/*.{sh,js}; do [ -f "$file" ] && scripts+=$file$'\n'; done
          [ -z "$scripts" ] || { mongod --dbpath "$data" --bind_ip 127.0.0.1 & sleep 2; server=$!; }
          for file in $(sort <<<"$scripts"); do
            echo "$0: running $file"
            if [[ $file = *.sh ]]; then . "$file"; else /usr/lib/mongodb/shell "${MONGO_INITDB_DATABASE:-test}" "$file"; fi ||
              case $? in 3) echo "podlab: the rest of $file is skipped" >&2 ;; *) exit 1 ;; esac
          done
          [ -z "$server" ] || { kill $server; wait $server; }
        fi
        exec mongod --bind_ip_all ${root:+--auth} "${@:2}"
    /usr/bin/mongod:
      mode: "755"
      text: |
        #!/bin/bash
        # The server gets these options as variables, and names the others as not modelled. Before 3.6 it listens on every address.
        export port=27017 bind=127.0.0.1 dbpath=/data/db replSet= auth=; others=()
        [[ $MONGO_VERSION = 3.[0-4]* ]] && bind=0.0.0.0
        while [ $# != 0 ]; do
          case $1 in
            --port=* | --dbpath=* | --replSet=* | --bind_ip=*) set -- "${1%%=*}" "${1#*=}" "${@:2}"; continue ;;
            --port | --dbpath | --replSet) export "${1#--}=$2"; shift ;;
            --bind_ip) [[ ,$2 =~ ^(,(localhost|127[0-9.]+|::1))+$ ]] && bind=127.0.0.1 || bind=0.0.0.0; shift ;;
            --bind_ip_all) bind=0.0.0.0 ;;
            --auth) auth=1 ;;
            *) others+=("$1") ;;
          esac; shift
        done
        touch "$dbpath/WiredTiger" || exit 100
        exec /usr/lib/mongodb/mongod "${others[@]}"
    /usr/lib/mongodb/answer:
      mode: "755"
      text: |
        #!/bin/bash
        # Answers one request {op, db, collection, args, login, direct} with JSON. A collection is a file with one document on each line.
        request=$(cat); cd "$dbpath"
        get() { jq -rc "$@" <<<"$request"; }
        fail() { jq -nc --arg text "$*" '{error: (if $text | startswith("podlab") then $text else "MongoServerError: " + $text end)}'; exit; }
        ask() { local to=$1; [[ $to = *:* ]] || to+=:27017; curl -sf -m 2 --data-binary "$2" "$to/podlab"; }
        name() { ask "$1" '{"op":"serverStatus"}' | jq -r .host; }
        publish() { for host in $(jq -r '.members[].host' <<<"$1"); do ask $host "{\"op\":\"join\",\"args\":[$1]}" >/dev/null; done; echo '{"ok":1}'; }
        { read -r op; read -r login; read -r file; } < <(get '.op, .login // "", ("\(.db).\(.collection).json" | @uri)')
        [ -z "$login" ] || [ "$login" = "$(cat account 2>/dev/null)" ] || fail Authentication failed.
        [ -z "$replSet" ] || primary=$(jq -r .primary replset 2>/dev/null)
        case $op in
          ping) echo '{"ok":1}'; exit ;;
          serverStatus) echo "{\"host\":\"$HOSTNAME\",\"version\":\"$MONGO_VERSION\",\"process\":\"mongod\",\"ok\":1}"; exit ;;
          join) [ "$(get '.args[0]._id')" = "$replSet" ] && get '.args[0]' > replset; exit ;;
        esac
        [ -z "$auth" ] || [ -n "$login" ] || [ ! -e account ] || fail "Command $op requires authentication"
        [[ $op != rs.* || $replSet ]] || fail not running with --replSet
        [[ -z $replSet || $primary || $op = rs.initiate ]] || fail no replset config has been received
        # Only the primary has data. Another member passes the request on, but refuses a client that wants to write to that member itself.
        if [[ $primary && ! $op =~ ^(hello|rs.status|rs.initiate)$ && $(name $primary) != "$HOSTNAME" ]]; then
          [[ $(get .direct) = true && $op != find* && $op != count* ]] && fail not primary
          ask $primary "$request" || fail "podlab: the primary $primary does not answer, and elections are not modelled"; exit
        fi
        matches='def matches: . as $doc | all($filter | to_entries[]; .value as $value | $doc[.key] | . == $value or (type == "array" and any(. == $value)));'
        query() { cat "$file" 2>/dev/null | jq -sc --argjson filter "$(get '.args[0] // {}')" "$matches $1"; }
        case $op in
          insertOne | insertMany)
            new=$(get --arg id "$(printf %x%x%x $(date +%s) $((RANDOM + 32768)) $((RANDOM + 32768)))" \
              '[.args[0]] | flatten(1) | to_entries | map({_id: ($id + ("0000000\(.key)" | .[-8:]))} + .value)') || fail a document must be an object
            [ "$(cat "$file" - 2>/dev/null < <(jq -c '.[]' <<<"$new") | jq -s 'map(._id) | length == (unique | length)')" = true ] || fail E11000 duplicate key
            jq -c '.[]' <<<"$new" >> "$file" || exit
            [ $op = insertOne ] && ids='insertedId: .[0]._id' || ids='insertedIds: map(._id)'; jq -c "{acknowledged: true, $ids}" <<<"$new" ;;
          find) query 'map(select(matches))' ;;
          findOne) query 'map(select(matches))[0]' ;;
          countDocuments) query 'map(select(matches)) | length' ;;
          deleteMany) query '{acknowledged: true, deletedCount: map(select(matches)) | length}'
            query '.[] | select(matches | not)' > "$file.$$"; mv "$file.$$" "$file" ;;
          hello) echo "{}" ;;
          drop) rm -f "$file"; echo true ;;
          rs.initiate)
            [ -z "$primary" ] || fail already initialized
            config=$(get --arg set $replSet --arg me "$HOSTNAME:$port" '.args[0] // {_id: $set, members: [{_id: 0, host: $me}]}')
            [ "$(jq -r ._id <<<"$config")" = $replSet ] || fail "The name of the set must be $replSet"
            for host in $(jq -r '.members[].host' <<<"$config"); do
              case $(name $host) in "$HOSTNAME") primary=$host ;; "") fail "The quorum check failed, because $host does not answer" ;; esac
            done
            [ -n "$primary" ] || fail No host of the configuration is this node
            publish "$(jq -c --arg host $primary '.primary = $host' <<<"$config")" ;;
          rs.add)
            host=$(get '.args[0] | .host? // .'); [[ $host = *:* ]] || host+=:27017
            grep -qF "\"$host\"" replset && fail "$host is a member already"
            [ -n "$(name $host)" ] || fail "podlab: adding a member that does not answer is not modelled"
            publish "$(jq -c --arg host $host '.members += [{_id: (.members | map(._id) | max + 1), host: $host}]' replset)" ;;
          rs.status)
            for host in $(jq -r '.members[].host' replset); do
              state=SECONDARY; [ $host = $primary ] && state=PRIMARY; [ -n "$(name $host)" ] || state='(not reachable/healthy)'
              echo "{\"name\":\"$host\",\"stateStr\":\"$state\"}"
            done | jq -sc --arg set $replSet '{set: $set, members: ., podlab: "Only the primary has the data, and there are no elections.", ok: 1}' ;;
        esac
    /usr/lib/mongodb/parse.jq: |
      # Turns statements into requests, one on each line. A statement outside the subset becomes {op: "refuse"}.
      def step: {"(": 1, "[": 1, "{": 1, ")": -1, "]": -1, "}": -1}[.] // 0;
      def statements: reduce .[] as $token ({depth: 0, all: [[]]}; .depth += ($token | step)
        | if .depth == 0 and ($token == ";" or $token == "\n") then .all += [[]] elif $token == "\n" then . else .all[-1] += [$token] end) | .all[];
      def json: . as $all | [range(length) as $at | $all[$at] | $all[$at + 1] as $next
        | if startswith("'") then "\"" + (.[1:-1] | gsub("\\\\'"; "'") | gsub("\\\\?\""; "\\\"")) + "\""
          elif $next == ":" and (startswith("\"") | not) then tojson elif . == "," and ($next == "]" or $next == "}") then "" else . end]
        | "[" + join(" ") + "]" | fromjson;
      # The chain of `db.a.find({})` is [{name: "db"}, {name: "a"}, {name: "find", args: [{}]}].
      def chain: reduce .[] as $token ({depth: 0, all: []}; .depth += ($token | step)
        | if .depth == 1 and $token == "(" then .all[-1].args = [] elif .depth > 0 then .all[-1].args += [$token]
          elif $token == "." or $token == ")" then . else .all += [{name: $token}] end)
        | if .depth != 0 then error else .all end | map(if .args then .args |= json else . end);
      def plain: type == "object" and all(keys[]; test("[$.]") | not) and all(.. | objects | keys[]; startswith("$") | not);
      def request: (map(.name + (if .args then "()" else "" end)) | join(".")) as $shape | (map(select(.args))[-1].args // []) as $args
        | if $shape | test("^db.getSiblingDB\\(\\)") then {db: .[1].args[0]} + (del(.[1]) | request)
          elif $shape | test("\\.(pretty|toArray)\\(\\)$") then .[:-1] | request
          elif $shape | test("\\(\\)\\.ok$") then {field: "ok"} + (.[:-1] | request)
          elif ($shape | test("^db\\.(admin|run)Command\\(\\)$")) and ($args == ["ping"] or $args == [{ping: 1}]) then {op: "ping"}
          elif $shape == "db.serverStatus()" then {op: "serverStatus"}
          elif $shape | test("^rs\\.(initiate|add|status)\\(\\)$") then {op: $shape[:-2], args: $args}
          elif ($shape | test("^db\\.\\w+\\.(insertOne|insertMany|find|findOne|countDocuments|deleteMany|drop)\\(\\)$")) and ($args | length < 2)
            and (if .[2].name | test("insert|delete") then $args != [] else true end) and ($args | flatten(1) | all(plain))
          then {op: .[2].name, collection: .[1].name, args: $args} else error end;
      [scan("\"(?:\\\\.|[^\"\\\\])*\"|'(?:\\\\.|[^'\\\\])*'|//.*|-?[0-9][0-9.]*|[\\w$-]+|\\S|\n") | select(startswith("//") | not)]
      | statements | select(length > 0) | . as $tokens
      | try (if .[0] == "use" and length == 2 then {op: "use", db: .[1]}
        elif join("") | test("^(exit|quit)(\\(\\))?$") then {op: "exit"}
        elif join("") | test("^quit\\(db.*\\.ok\\?0:[0-9]+\\)$") then .[2:-5] | chain | request
        elif .[0] == "printjson" or .[0] == "print" then {print: true} + (.[2:-1] | chain | request)
        else chain | request end) catch {op: "refuse", text: ($tokens | join(" ") | gsub(" ?(?<mark>[.(){}:,]) ?"; .mark) | .[:80])}
    /usr/bin/mongosh:
      mode: "755"
      text: |
        #!/bin/bash
        # The old shell was removed in 6.0, and the new one came with 5.0.
        case ${0##*/}-$MONGO_VERSION in mongo-[6-9]* | mongosh-[34]*) echo "${0##*/}: command not found" >&2; exit 127 ;; esac
        tool=${0##*/} exec /usr/lib/mongodb/shell "$@"
    /usr/lib/mongodb/shell:
      mode: "755"
      text: |
        #!/bin/bash
        host=127.0.0.1 port=27017 direct=true files=() code= db= collection= username= password= authenticationDatabase=
        fail() { echo "$*" >&2; exit 1; }
        while [ $# != 0 ]; do
          case $tool$1 in
            $tool--*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}"; continue ;;
            $tool--host | mongoimport-h) host=$2; shift ;;
            $tool--port | $tool--username | $tool--password | $tool--authenticationDatabase | mongoimport--db | mongoimport--collection)
              declare "${1#--}=$2"; shift ;;
            $tool-u) username=$2; shift ;; $tool-p) password=${2?needs a password}; shift ;;
            mongoimport-d) db=$2; shift ;; mongoimport-c) collection=$2; shift ;;
            mongoimport--drop) code="db.COLLECTION.drop();" ;;
            $tool--quiet | $tool--norc | mongoimport--jsonArray | mongoimport--uri) ;;
            $tool--eval) code+=${2?needs a statement}$'\n'; shift ;;
            $tool--file | $tool-f) files+=("$2"); shift ;;
            $tool-*) fail "podlab: $tool $1 is not modelled" ;;
            *.js | *.json) files+=("$1") ;;
            *[:/]*) [[ $1 =~ ^(mongodb(\+srv)?://)?(([^:@]*):([^@]*)@)?([^/?]+)/?([^?]*)(.*) ]]; uri=("${BASH_REMATCH[@]}")
              username=${uri[4]:-$username} password=${uri[5]:-$password} host=${uri[6]} db=${uri[7]:-$db}; [ -z "${uri[2]}" ] || direct=false
              for option in $(tr '?&' '  ' <<<"${uri[8]}"); do
                case $option in authSource=*) authenticationDatabase=${option#*=} ;; replicaSet=*) direct=false ;; tls=false | ssl=false) ;;
                  *) fail "podlab: the option $option is not modelled" ;; esac
              done ;;
            *) db=$1 ;;
          esac; shift
        done
        [[ $host = *[,/]* ]] && direct=false; host=${host#*/}; host=${host%%,*}; [[ $host = *:* ]] || host+=:$port
        login=${username:+${authenticationDatabase:-${db:-admin}}/$username:$password} db=${db:-test}
        show='def show: if type == "object" then "{ " + (to_entries | map("\(.key): \(.value | show)") | join(", ")) + " }"
          elif type == "array" then "[ " + (map(show) | join(", ")) + " ]" elif type == "string" then "\u0027\(.)\u0027" else tojson end; show'
        [ "$tool" = mongo ] && show=.
        # run WHICH reads statements, and prints the results of all, of the last, or of those in print().
        run() {
          requests=$(jq -Rsc -f /usr/lib/mongodb/parse.jq) || exit; answer=
          while read -r request; do
            case $(jq -r .op <<<"$request") in
              "") continue ;; exit) exit 0 ;;
              use) db=$(jq -r .db <<<"$request"); [ $1 = all ] && echo "switched to db $db"; continue ;;
              refuse) echo "podlab: this statement is not modelled: $(jq -r .text <<<"$request")" >&2; return 3 ;;
            esac
            answer=$(jq -c --arg db "$db" --arg login "$login" "{db: \$db, login: \$login, direct: $direct} + ." <<<"$request" |
              curl -sf -m 30 --data-binary @- "$host/podlab") || case $? in
                6) fail "MongoNetworkError: getaddrinfo ENOTFOUND ${host%:*}" ;; 7) fail "MongoNetworkError: connect ECONNREFUSED $host" ;;
                *) fail "MongoServerSelectionError: $host does not answer as MongoDB" ;; esac
            [ -n "$answer" ] || fail "MongoServerError: the request failed, and the server's log says why"
            [[ $answer = '{"error":'* ]] && { jq -r .error <<<"$answer" >&2; return 1; }
            [[ $request = *'"field":"ok"'* ]] && answer=$(jq .ok <<<"$answer")
            [[ $1 = all || $request = '{"print"'* ]] && { jq -r "$show" <<<"$answer"; answer=; }
          done <<<"$requests"
          [ $1 != last ] || jq -r "$show" <<<"$answer"
        }
        if [ "$tool" = mongoimport ]; then
          documents=$(jq -sc 'flatten(1)' "${files[@]}") || exit 1; name=${files[0]##*/}; collection=${collection:-${name%.*}}
          run none <<<"${code/COLLECTION/$collection} db.$collection.insertMany($documents)" || exit
          echo "$(jq length <<<"$documents") document(s) imported successfully. 0 document(s) failed to import." >&2; exit
        fi
        [[ $code =~ ping && ${#files[@]} = 0 ]] || run none <<<'db.runCommand("ping")' || exit
        [ -z "$code" ] || run last <<<"$code" || exit
        for file in "${files[@]}"; do run none < "$file" || exit; done
        [ -z "$code${files[*]}" ] || exit 0
        [ -t 0 ] || { run all; exit; }
        while read -rp "$db> " line; do run all <<<"$line"; done
