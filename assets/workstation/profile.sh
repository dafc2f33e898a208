# Every shell of the learner reads this first. Put your own settings into ~/.bashrc.

# `get pods` means `kubectl get pods`, and `wait 30s` lets time pass.
shopt -s podlab_implied

command_not_found_handle() {
    /usr/lib/command-not-found -- "$@"
}
