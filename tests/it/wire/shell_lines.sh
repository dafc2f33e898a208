# One command a line; all run in one shell. None prints an age, an address or a generated name.
export do="--dry-run=client -o yaml" now="--force --grace-period=0"
kubectl create namespace shop
kubectl create namespace shop; echo "again: $?"
kubectl get namespaces -o name | sort
kubectl get ns shop -o jsonpath='{.status.phase}{"\n"}'
kubectl config set-context --current --namespace=shop > /dev/null
kubectl config view --minify -o jsonpath='{..namespace}'; echo
until kubectl get serviceaccount default > /dev/null 2>&1; do sleep 1; done
kubectl get nodes -o name | wc -l
kubectl get nodes --no-headers | awk '{print $1, $2}'
kubectl get nodes -o json | jq -r '.items[].metadata.name'
kubectl get nodes -o jsonpath='{range .items[*]}{.metadata.name}{"\t"}{.status.allocatable.pods}{"\n"}{end}'
kubectl run web --image=nginx $do
kubectl run web --image=nginx --port=80 --labels=app=web,tier=front $do > web.yaml
grep -c . web.yaml
sed -i 's/image: nginx/image: nginx:1.27/' web.yaml; grep image: web.yaml
kubectl apply -f web.yaml
kubectl apply -f web.yaml
kubectl create -f web.yaml
kubectl run box --image=busybox:1.36 --env=MODE=test -- sh -c 'echo started; echo oops >&2; sleep 3600'
kubectl wait --for=condition=Ready pod/web pod/box --timeout=120s
kubectl get pods | grep web | cut -c1-25
kubectl get pods --no-headers | wc -l
kubectl get pods | grep nothing
kubectl get pod nothing
kubectl get pod nothing 2> /dev/null || echo gone
kubectl get pod nothing --ignore-not-found
kubectl get pod nothing 2>&1 > /dev/null | tr a-z A-Z
kubectl get pods -l tier=front -o name
kubectl get pods -l 'tier notin (front)' -o name
kubectl get pods -o custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[0].image
kubectl get pods --sort-by=.spec.containers[0].image -o name
kubectl get pods --field-selector=status.phase=Running -o name
kubectl get pods -o go-template='{{range .items}}{{.metadata.name}} {{.status.phase}}{{"\n"}}{{end}}'
kubectl get pods -o go-template='{{define "n"}}<{{.metadata.name}}>{{end}}{{range .items}}{{template "n" .}}{{end}}'; echo
kubectl get pods -o json | jq '.items | length'
kubectl get pods -o json | jq -c '[.items[] | {name: .metadata.name, ready: .status.containerStatuses[0].ready}]'
kubectl get pod web -o json | jq -S .metadata.labels
kubectl get pod web -o json | jq -r '.metadata.labels | to_entries[] | "\(.key)=\(.value)"'
kubectl get pod web -o json | jq -e '.spec.hostNetwork'
kubectl get pods -o json | jq -r '.items[] | select(.metadata.labels.run == "box") | .spec.containers[].env[] | [.name, .value] | @tsv'
kubectl get pod web -o json | jq '.spec.containers[0].ports[0].containerPort + 8000'
kubectl get pod web -o json | jq -r '.status.conditions | map(.type) | sort | join(",")'
for pod in $(kubectl get pods -o name); do echo "${pod#pod/}"; done
kubectl get pods -o name | while read -r pod; do kubectl label "$pod" seen=yes; done
kubectl get pods -o name | xargs -I{} kubectl annotate {} owner=team
kubectl get pods -o name | xargs -n1 basename
kubectl label pod web seen=no
kubectl label pod web seen=no --overwrite
kubectl label pods --all seen-
names=($(kubectl get pods -o jsonpath='{.items[*].metadata.name}')); echo "${#names[@]} ${names[1]}"
[[ $(kubectl get pod web -o jsonpath='{.status.phase}') == Running ]] && echo runs
if kubectl get pod box > /dev/null; then echo there; else echo missing; fi
case $(kubectl get pod web -o jsonpath='{.status.qosClass}') in Best*) echo lowest ;; *) echo other ;; esac
phase() { kubectl get pod "$1" -o jsonpath='{.status.phase}'; }; echo "$(phase web)/$(phase box)"
kubectl get pod nothing 2> /dev/null | cat; echo "${PIPESTATUS[@]}"
(set -o pipefail; kubectl get pod nothing 2> /dev/null | cat)
(set -e; kubectl get pod nothing 2> /dev/null; echo not reached)
kubectl logs box | sort
kubectl logs box | grep -c started
kubectl exec box -- printenv MODE
kubectl exec box -- sh -c 'exit 7'
kubectl exec box -- sh -c 'echo out; echo err >&2' 2> /dev/null
echo piped | kubectl exec -i box -- cat
kubectl exec -i box -- wc -l <<< $'a\nb\nc'
kubectl exec -i box -- sh -c 'cat > /tmp/web.yaml' < web.yaml; kubectl exec box -- cat /tmp/web.yaml | cmp - web.yaml
printf '\x00\xff\x80' > bytes; kubectl cp bytes box:/tmp/bytes; kubectl exec box -- cat /tmp/bytes | od -An -tx1
kubectl cp box:tmp/web.yaml copy.yaml; diff web.yaml copy.yaml && echo same
timeout 2 kubectl get pods -w -o name
timeout 2 kubectl logs -f box | sort
kubectl get pods -w -o name > watch.log & sleep 2; kill $!; wait $!; cat watch.log
kubectl create configmap colors --from-literal=sky=blue --from-literal=grass=green
kubectl get configmap colors -o jsonpath='{.data}'; echo
printf 'A=1\n# note\nB=two\n' > app.env; kubectl create configmap env --from-env-file=app.env $do
mkdir conf; echo one > conf/a.txt; echo two > conf/b.txt; kubectl create configmap files --from-file=conf $do
kubectl create configmap named --from-file=key=conf/a.txt -o json --dry-run=client | jq -c .data
kubectl create configmap none --from-file=missing.txt
kubectl create configmap colors --from-literal=sky=grey $do | kubectl replace -f -
kubectl get cm colors -o json | jq '.data.sea = "teal"' | kubectl apply -f - 2> /dev/null
kubectl get cm colors -o json | jq -c .data
kubectl get cm colors -o yaml | sed 's/name: colors/name: paints/' | kubectl create -f -
kubectl get cm paints -o yaml > paints.yaml; kubectl delete cm paints; kubectl apply -f paints.yaml
KUBE_EDITOR="sed -i s/teal/navy/" kubectl edit configmap colors
KUBE_EDITOR=true kubectl edit configmap colors
kubectl patch cm colors --type merge -p '{"data":{"sky":null}}'
kubectl patch cm colors --type json -p "$(jq -nc '[{op: "add", path: "/data/sun", value: "gold"}]')"
kubectl get cm colors -o jsonpath='{.data}' | jq -r 'keys | join(" ")'
kubectl create secret generic db --from-literal=password='s3 cr$t'
kubectl get secret db -o jsonpath='{.data.password}' | base64 -d; echo
kubectl get secret db -o json | jq -r '.data | map_values(@base64d) | .password'
kubectl get secret db -o go-template='{{.data.password | base64decode}}'; echo
kubectl patch secret db -p "{\"data\":{\"user\":\"$(echo -n admin | base64)\"}}"
kubectl describe secret db | tail -n 2 | sort
kubectl create deployment api --image=nginx:1.27 --replicas=2 $do | tee api.yaml | head -n 7
kubectl apply -f api.yaml && kubectl rollout status deployment api --timeout=120s | tail -n 1
kubectl get deployment api -o jsonpath='{.status.readyReplicas}'; echo
kubectl diff -f api.yaml
sed 's/replicas: 2/replicas: 3/' api.yaml | kubectl diff -f - | grep '^[-+] .*replicas'
kubectl apply -f <(sed 's/replicas: 2/replicas: 1/' api.yaml)
kubectl scale deployment api --replicas=$((1 + 2))
kubectl set image deployment/api nginx=nginx:1.28
kubectl rollout status deployment api --timeout=120s > /dev/null
kubectl get replicasets -l app=api -o json | jq -c '[.items[].spec.replicas] | sort'
kubectl rollout history deployment api | awk 'NR > 2 && NF {print $1}'
kubectl set env deployment/api LEVEL=debug --dry-run=client -o json | jq -c '.spec.template.spec.containers[0].env'
kubectl set resources deployment api --limits=cpu=200m,memory=128Mi $do | grep -A3 resources:
kubectl expose deployment api --port=80 --name=api
kubectl get service api -o json | jq -c '.spec | {type, selector, port: .ports[0].port}'
until kubectl exec box -- wget -qO- -T 2 api > page 2> /dev/null; do sleep 1; done; grep -o '<title>.*</title>' page
kubectl autoscale deployment api --min=2 --max=5 --dry-run=client -o json | jq -c '.spec | [.minReplicas, .maxReplicas]'
kubectl create job once --image=busybox:1.36 -- sh -c 'echo done'
kubectl wait --for=condition=Complete job/once --timeout=120s && kubectl logs job/once
kubectl create cronjob tick --image=busybox:1.36 --schedule='*/5 * * * *' $do -- date | grep schedule
kubectl create serviceaccount reader
kubectl create role pods --verb=get,list --resource=pods
kubectl create rolebinding pods --role=pods --serviceaccount=shop:reader
for verb in get delete; do kubectl auth can-i $verb pods --as=system:serviceaccount:shop:reader; done
kubectl get secrets --as=system:serviceaccount:shop:reader
kubectl create token reader | cut -d. -f2 | jq -Rr 'gsub("-"; "+") | gsub("_"; "/") | @base64d | fromjson | .sub'
kubectl create quota small --hard=pods=20 $do
kubectl create ingress shop --rule='shop.example/=api:80' -o json --dry-run=client | jq -r '.spec.rules[].host'
kubectl taint node node-1 team=shop:NoSchedule
kubectl get nodes -o json | jq -r '.items[] | select(.spec.taints) | .metadata.name'
kubectl taint node node-1 team-
kubectl cordon node-2; kubectl get nodes | grep -c SchedulingDisabled; kubectl uncordon node-2
kubectl explain pod.spec.restartPolicy | head -n 4
kubectl api-resources --api-group=apps -o name
kubectl get --raw /readyz; echo
kubectl get --raw /api/v1/namespaces/shop | jq -r .kind
mkdir all; for n in 1 2 3; do kubectl create cm "c$n" --from-literal=n=$n $do > "all/$n.yaml"; done; kubectl apply -f all
kubectl get cm c{1..3} -o jsonpath='{.items[*].data.n}' | tr ' ' '+'; echo
kubectl delete -f all/1.yaml -f all/2.yaml
printf 'resources: [3.yaml]\nnamePrefix: dev-\n' > all/kustomization.yaml; kubectl kustomize all
kubectl apply -k all
printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\n---\n' m1 m2 | kubectl apply -f -
printf 'apiVersion: v1\r\nkind: ConfigMap\r\nmetadata:\r\n  name: crlf\r\n' | kubectl apply -f -
jq -n --arg name made '{apiVersion: "v1", kind: "ConfigMap", metadata: {name: $name}}' | kubectl create -f -
kubectl apply -f - < /dev/null
kubectl apply -f missing.yaml
kubectl get cm -o name | grep -v root-ca | sort | paste -sd,
kubectl get cm -o name | grep '/m[0-9]' | xargs kubectl delete
kubectl gte pods 2>&1 | head -n 1
kubectl get pods --nonsense
kubectl get nonsense
kubectl -n default get pods
KUBECONFIG=/dev/null kubectl config current-context
kubectl --kubeconfig own config set-cluster lab --server=https://lab.example:6443
kubectl --kubeconfig own config set-credentials ann --token=abc
kubectl --kubeconfig own config set-context lab --cluster=lab --user=ann
KUBECONFIG=own kubectl config use-context lab; cat own
kubectl --context nowhere get pods
sed 's/nginx:1.27/nginx:1.28/' web.yaml | kubectl replace --force --grace-period=0 -f -
kubectl delete pod box $now
echo '{"a": [1, 2, 3], "b": {"c": null}}' > doc.json; jq . doc.json
jq -c '.a | map(. * 2) | add' doc.json
jq -c '[paths]' doc.json
jq -r '.b.c // "none"' doc.json
jq -c 'del(.b) | .a |= reverse' doc.json
jq -c --argjson n 2 '.a[] | select(. >= $n)' doc.json
jq -sc 'group_by(. % 2) | map(length)' <<< '1 2 3'
jq '.a.b' doc.json
jq . <<< '{"open": '
jq -rn '"nginx:1.27" | capture("(?<name>[^:]+):(?<tag>.+)") | .tag'
helm create site > /dev/null; ls site
helm lint site
helm template one site | grep '^kind:'
helm template one site --set replicaCount=4 | grep replicas:
mkdir -p mini/templates; printf 'apiVersion: v2\nname: mini\nversion: 0.1.0\n' > mini/Chart.yaml
printf 'greeting: hello\nitems: [a, b]\n' > mini/values.yaml
printf '{{- define "mini.name" -}}{{ .Release.Name }}-{{ .Chart.Name }}{{- end -}}\n' > mini/templates/_names.tpl
printf 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ include "mini.name" . }}\n' > mini/templates/cm.yaml
printf 'data:\n  greeting: {{ required "greet!" .Values.greeting | upper | quote }}\n  items: {{ join "," .Values.items }}\n' >> mini/templates/cm.yaml
helm template demo mini
helm template demo mini --set 'items={x,y,z}' | grep items
helm template demo mini --set greeting=null
echo 'greeting: piped' | helm template demo mini -f - | grep greeting
helm show values mini
helm show chart mini
helm template dry mini | kubectl apply --dry-run=server -f -
helm install demo mini | grep -v DEPLOYED
helm install demo mini
kubectl get cm demo-mini -o jsonpath='{.data.greeting}'; echo
helm upgrade demo mini --set greeting=moin | grep REVISION
helm get values demo
helm get values demo --all -o json | jq -c .
helm get manifest demo | grep greeting
helm list -q
helm list -o json | jq -r '.[] | "\(.name) \(.revision) \(.status) \(.chart)"'
helm rollback demo 1
helm history demo -o json | jq -c 'map(.status)'
kubectl get secrets -l owner=helm -o name
helm status demo -o json | jq -r .info.description
helm upgrade --install other mini -n tools --create-namespace | grep -v DEPLOYED
helm list -A -q
helm package mini > /dev/null; helm template packed mini-0.1.0.tgz | grep ' name:'
helm uninstall demo
helm uninstall demo
helm status demo
kubectl get cm demo-mini
helm install web site --set image.tag=1.27 --wait --timeout 2m > /dev/null; kubectl get deploy web-site -o jsonpath='{.status.readyReplicas}'; echo
helm uninstall web
kubectl delete deployment,service api
kubectl delete namespace tools --wait=false
