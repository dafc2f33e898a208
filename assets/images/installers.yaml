# Images of well-known charts that create a Secret without which the other Pods cannot start. They do only that.
- name: registry.k8s.io/ingress-nginx/kube-webhook-certgen
  about: Creates the Secret of a webhook. It holds no certificate, and no caBundle is set.
  aliases: [ghcr.io/jkroepke/kube-webhook-certgen]
  tags: [v1.6.4]
  versions: ["v1.0-8.0-9", "1.0-8.0-9"]
  size: 26000000
  user: "65532"
  entrypoint: [/kube-webhook-certgen]
  shell: ash
  tools: busybox
  extraTools: [curl]
  files:
    /bin/create-secret:
      mode: "755"
      text: |
        #!/bin/sh
        account=/var/run/secrets/kubernetes.io/serviceaccount
        answer=$(curl -sS --cacert $account/ca.crt -H "Authorization: Bearer $(cat $account/token)" -H 'Content-Type: application/json' \
          -d '{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "'$1'"}, "stringData": {'"$2"'}}' -w '%{http_code}' \
          "https://$KUBERNETES_SERVICE_HOST/api/v1/namespaces/$(cat $account/namespace)/secrets")
        case $answer in *201 | *409) echo "secret $1 exists" ;; *) echo "$answer" >&2; exit 1 ;; esac
    /kube-webhook-certgen:
      mode: "755"
      text: |
        #!/bin/sh
        echo "podlab: no certificate is made, and no caBundle is set"
        [ "$1" = create ] || exit 0
        for option in "$@"; do
          case $option in --secret-name=*) name=${option#*=} ;; --cert-name=*) cert=${option#*=} ;; --key-name=*) key=${option#*=} ;; esac
        done
        exec create-secret "$name" '"ca": "none", "'${cert:-cert}'": "none", "'${key:-key}'": "none"'

- name: quay.io/argoproj/argocd
  about: Creates the password of Argo CD's Redis; its servers are placeholders.
  tags: [latest]
  versions: ["v2.0-14.0-21", "v3.0-5.0-20"]
  standIn: true
  size: 190000000
  user: "999"
  workingDir: /home/argocd
  cmd: [bash]
  shell: dash
  bash: true
  tools: gnu
  extraTools: [curl]
  files:
    /bin/create-secret:
      mode: "755"
      text: |
        #!/bin/sh
        account=/var/run/secrets/kubernetes.io/serviceaccount
        answer=$(curl -sS --cacert $account/ca.crt -H "Authorization: Bearer $(cat $account/token)" -H 'Content-Type: application/json' \
          -d '{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "'$1'"}, "stringData": {'"$2"'}}' -w '%{http_code}' \
          "https://$KUBERNETES_SERVICE_HOST/api/v1/namespaces/$(cat $account/namespace)/secrets")
        case $answer in *201 | *409) echo "secret $1 exists" ;; *) echo "$answer" >&2; exit 1 ;; esac
    /usr/local/bin/argocd:
      mode: "755"
      text: |
        #!/bin/sh
        [ "$2" = redis-initial-password ] && exec create-secret argocd-redis '"auth": "'$(hostname | md5sum | cut -c1-16)'"'
        echo "podlab models of argocd only admin redis-initial-password" >&2
        exit 1
