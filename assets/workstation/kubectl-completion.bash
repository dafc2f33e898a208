# Completion of kubectl for bash. The candidates come from `kubectl __complete`.

# The real kubectl completes neither labels nor images. `words` is the caller's.
__kubectl_values() {
    local kind=pods scope=() at
    for ((at = 0; at < ${#words[@]} - 2; at++)); do
        case ${words[at]} in
            get | describe | delete) [[ ${words[at+1]} == -* ]] || kind=${words[at+1]} ;;
            -n | --namespace) scope=(-n "${words[at+1]}") ;;
        esac
    done

    case "${words[${#words[@]}-2]} ${words[${#words[@]}-1]}" in
        '-l '* | '--selector '* | *' --selector='*)
            kubectl get "$kind" "${scope[@]}" -o go-template \
                --template '{{range .items}}{{range $key, $value := .metadata.labels}}{{$key}}={{$value}}{{"\n"}}{{end}}{{end}}' ;;
        '--image '* | *' --image='*)
            kubectl get pods "${scope[@]}" -o jsonpath='{range .items[*].spec.containers[*]}{.image}{"\n"}{end}' ;;
    esac 2> /dev/null
}

# $1 is the number of words that come before kubectl's own arguments.
__kubectl_complete() {
    local line=${COMP_LINE:0:COMP_POINT} words current candidate
    read -r -a words <<< "$line"
    case $line in *' ') words+=('') ;; esac
    current=${words[${#words[@]}-1]}

    # bash replaces only what follows the last = or : of a word. kubectl itself leaves out the
    # --flag= before a value.
    case $current in -*=*) current=${current#*=} ;; esac
    local kept=${current%"${current##*[=:]}"}

    COMPREPLY=()
    while IFS= read -r candidate; do
        case $candidate in
            :0) ;;
            :4) compopt +o default ;;
            :6) compopt +o default -o nospace ;;
            *) COMPREPLY+=("${candidate#"$kept"}") ;;
        esac
    done <<< "$(kubectl __completeNoDesc "${words[@]:$1}" 2> /dev/null || echo :0)"

    for candidate in $(__kubectl_values); do
        [[ $candidate == "$current"* ]] && COMPREPLY+=("${candidate#"$kept"}")
    done
    return 0
}

__start_kubectl() {
    __kubectl_complete 1
}

# For a line such as `get pods`, which podlab runs as `kubectl get pods`.
__start_kubectl_verb() {
    case $1 in
        exec | set | top | wait) ;;
        *) type -t "$1" > /dev/null && return ;;
    esac
    __kubectl_complete 0
}

complete -o default -F __start_kubectl kubectl k
complete -o default -F __start_kubectl_verb -D
