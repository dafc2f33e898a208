# `podlab test` has each bash of a scenario's script read this first. It records in $PODLAB_ERRORS
# what programs print as errors, since the script may throw that away.

podlab_record() {
    printf '\n#podlab %s %s\n' "$1" "${2//$'\n'/ }" >> "$PODLAB_ERRORS"
    command cat >> "$PODLAB_ERRORS"
}

podlab_watch() {
    local code=0 errors=$PODLAB_ERRORS.$BASHPID
    command "$@" 2> "$errors" || code=$?
    if [ -s "$errors" ]; then
        command cat "$errors" >&2
        podlab_record "$code" "$*" < "$errors"
    fi
    return "$code"
}

command_not_found_handle() {
    echo "$1: command not found" >&2
    podlab_record 127 "$*" <<< "$1: command not found"
    return 127
}

for podlab_program in kubectl helm curl wget apt apt-get systemctl ssh scp docker podman kubeadm \
    etcdctl crictl openssl jq yq sudo; do
    if type -P "$podlab_program" > /dev/null; then
        eval "$podlab_program() { podlab_watch $podlab_program \"\$@\"; }"
    fi
done
