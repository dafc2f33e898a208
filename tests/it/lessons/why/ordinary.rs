//! Thirty ordinary broken things, each of which gets its cause in the first lines of the answer.
//! They were written without a look at the examiners.

use podlab_engine::SimDuration;

use super::{ask, sandbox, sh};
use crate::harness::{slow, sweep};

struct Broken {
    what: &'static str,
    /// For the workstation of the sandbox.
    script: &'static str,
    seconds: u64,
    question: &'static str,
    /// What the first lines have to name.
    words: &'static [&'static str],
}

#[slow]
#[test]
fn the_first_lines_name_the_cause() {
    for broken in &THINGS[..sweep(4, THINGS.len())] {
        let mut run = sandbox();
        // Without a question, the last command is meant to fail.
        let code = sh(&mut run, &format!("set -e\n{}", broken.script));
        assert_eq!(code != 0, broken.question.is_empty(), "{}", broken.what);
        run.run_for(SimDuration::from_secs(broken.seconds));

        let problem = ask(&run, broken.question).problem;
        for words in broken.words {
            assert!(problem.contains(words), "{}: no {words:?} in\n{problem}", broken.what);
        }
    }
}

const THINGS: [Broken; 30] = [
    Broken {
        what: "a command and its arguments in one word",
        script: r#"kubectl apply -f - <<'EOF'
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: busybox, command: ["sleep 3600"]}]}}
EOF"#,
        seconds: 20,
        question: "pod/p",
        words: &["sleep 3600"],
    },
    Broken {
        what: "nginx with a broken configuration",
        script: "kubectl create cm conf --from-literal=default.conf='server { listen 80 }'
kubectl apply -f - <<'EOF'
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {volumes: [{name: v, configMap: {name: conf}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d}]}]}}
EOF",
        seconds: 20,
        question: "pod/p",
        words: &["default.conf"],
    },
    Broken {
        what: "an empty volume over the pages",
        script: "kubectl apply -f - <<'EOF'
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {volumes: [{name: v, emptyDir: {}}], containers: [{name: c, image: nginx, readinessProbe: {httpGet: {path: /, port: 80}}, volumeMounts: [{name: v, mountPath: /usr/share/nginx/html}]}]}}
EOF",
        seconds: 30,
        question: "pod/p",
        words: &["403"],
    },
    Broken {
        what: "postgres without a password",
        script: "kubectl create deployment db --image=postgres:16",
        seconds: 40,
        question: "deploy/db",
        words: &["POSTGRES_PASSWORD"],
    },
    Broken {
        what: "nginx as a user who may not write",
        script: "kubectl apply -f - <<'EOF'
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {securityContext: {runAsUser: 1000}, containers: [{name: c, image: nginx}]}}
EOF",
        seconds: 20,
        question: "pod/p",
        words: &["Permission denied"],
    },
    Broken {
        what: "memory in gigabytes by mistake",
        script: "kubectl apply -f - <<'EOF'
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: nginx, resources: {requests: {memory: 128Gi}}}]}}
EOF",
        seconds: 5,
        question: "pod/p",
        words: &["128Gi"],
    },
    Broken {
        what: "a GPU that no node has",
        script: "kubectl apply -f - <<'EOF'
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: nginx, resources: {limits: {nvidia.com/gpu: 1}}}]}}
EOF",
        seconds: 5,
        question: "pod/p",
        words: &["nvidia.com/gpu"],
    },
    Broken {
        what: "a node label in the wrong case",
        script: "kubectl label node node-1 disk=ssd
kubectl apply -f - <<'EOF'
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {nodeSelector: {disk: SSD}, containers: [{name: c, image: nginx}]}}
EOF",
        seconds: 5,
        question: "pod/p",
        words: &["SSD", "ssd"],
    },
    Broken {
        what: "more replicas than nodes with anti-affinity",
        script: r#"kubectl create deployment a --image=nginx --replicas=4 --dry-run=client -o json | jq '.spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution=[{topologyKey:"kubernetes.io/hostname",labelSelector:{matchLabels:{app:"a"}}}]' | kubectl apply -f -"#,
        seconds: 20,
        question: "deploy/a",
        words: &["podAntiAffinity forbids"],
    },
    Broken {
        what: "a Secret in the wrong namespace",
        script: "kubectl create ns shop; kubectl create secret generic db --from-literal=a=b; sleep 1
kubectl apply -f - <<'EOF'
{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: shop}, spec: {containers: [{name: c, image: nginx, envFrom: [{secretRef: {name: db}}]}]}}
EOF",
        seconds: 20,
        question: "pod/p -n shop",
        words: &["secret/db", "namespace default"],
    },
    Broken {
        what: "a ConfigMap deleted under a running Deployment",
        script: "kubectl create cm s --from-literal=A=1; kubectl set env deploy/web --from=cm/s; kubectl rollout status deploy/web; kubectl delete cm s; kubectl rollout restart deploy/web",
        seconds: 20,
        question: "deploy/web",
        words: &["configmap/s was deleted"],
    },
    Broken {
        what: "a probe by a port name that is not declared",
        script: "kubectl apply -f - <<'EOF'
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: nginx, ports: [{name: web, containerPort: 80}], readinessProbe: {httpGet: {path: /, port: http}}}]}}
EOF",
        seconds: 30,
        question: "pod/p",
        words: &["no port with that name"],
    },
    Broken {
        what: "a startup probe for a file that never comes",
        script: "kubectl apply -f - <<'EOF'
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: nginx, startupProbe: {exec: {command: [cat, /tmp/ready]}, periodSeconds: 3}}]}}
EOF",
        seconds: 40,
        question: "pod/p",
        words: &["/tmp/ready"],
    },
    Broken {
        what: "a Service that took redis for a web server",
        script: "kubectl run cache --image=redis:7 -l app=cache; kubectl create service clusterip cache --tcp=80:80",
        seconds: 20,
        question: "svc/cache",
        words: &["6379"],
    },
    Broken {
        what: "a label removed from the template's Service",
        script: r#"kubectl patch svc web -p '{"spec":{"selector":{"tier":"front"}}}'"#,
        seconds: 10,
        question: "load/visitors",
        words: &["tier"],
    },
    Broken {
        what: "the Service's port changed under its clients",
        script: r#"kubectl patch svc web --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":8080}]'"#,
        seconds: 10,
        question: "load/visitors",
        words: &["8080"],
    },
    Broken {
        what: "the Service deleted under its clients",
        script: "kubectl delete svc web",
        seconds: 40,
        question: "load/visitors",
        words: &["deleted"],
    },
    Broken {
        what: "CoreDNS scaled to zero",
        script: "kubectl scale deploy coredns -n kube-system --replicas=0; kubectl run c --image=busybox -- sleep 999",
        seconds: 20,
        question: "http://web --from pod/c",
        words: &["coredns"],
    },
    Broken {
        what: "an egress policy that forgets DNS",
        script: "kubectl run c --image=busybox -- sleep 999
kubectl apply -f - <<'EOF'
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: out}, spec: {podSelector: {matchLabels: {run: c}}, policyTypes: [Egress], egress: [{to: [{podSelector: {matchLabels: {app: web}}}]}]}}
EOF",
        seconds: 15,
        question: "http://web --from pod/c",
        words: &["networkpolicy/out", "port 53"],
    },
    Broken {
        what: "an Ingress with no controller at all",
        script: "kubectl create ingress shop --rule='shop.example/*=web:80'",
        seconds: 10,
        question: "ing/shop",
        words: &["controller"],
    },
    Broken {
        what: "every worker tainted",
        script: "kubectl taint nodes node-1 node-2 node-3 maintenance=yes:NoExecute",
        seconds: 20,
        question: "deploy/web",
        words: &["maintenance"],
    },
    Broken {
        what: "every worker cordoned before a scale-up",
        script: "kubectl cordon node-1 node-2 node-3; kubectl scale deploy web --replicas=4",
        seconds: 10,
        question: "deploy/web",
        words: &["cordon"],
    },
    Broken {
        what: "a quota on the number of Pods stalls a rollout",
        script: "kubectl create quota q --hard=pods=3; sleep 2; kubectl set image deploy/web web=nginx:1.27",
        seconds: 20,
        question: "deploy/web",
        words: &["limits pods to 3"],
    },
    Broken {
        what: "a Job whose script has a syntax error",
        script: "kubectl create job j --image=busybox -- sh -c 'if true; echo hi; fi'",
        seconds: 60,
        question: "job/j",
        words: &["syntax"],
    },
    Broken {
        what: "a CronJob with an image that does not exist",
        script: "kubectl create cronjob c --image=busybox:9.99 --schedule='* * * * *' -- true",
        seconds: 100,
        question: "cronjob/c",
        words: &["9.99"],
    },
    Broken {
        what: "a StatefulSet whose claims name a misspelt class",
        script: "kubectl apply -f - <<'EOF'
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: web, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx, volumeMounts: [{name: d, mountPath: /d}]}]}}, volumeClaimTemplates: [{metadata: {name: d}, spec: {storageClassName: standart, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}
EOF",
        seconds: 20,
        question: "sts/db",
        words: &["standart"],
    },
    Broken {
        what: "a hostPath that has to be a file",
        script: "kubectl apply -f - <<'EOF'
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {volumes: [{name: v, hostPath: {path: /etc/app.conf, type: File}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /app.conf}]}]}}
EOF",
        seconds: 10,
        question: "pod/p",
        words: &["/etc/app.conf"],
    },
    Broken {
        what: "the scheduler's manifests moved away",
        script: "for m in 1 2 3; do ssh master-$m mv /etc/kubernetes/manifests/kube-scheduler.yaml /root; done; sleep 40; kubectl run p --image=nginx",
        seconds: 10,
        question: "pod/p",
        words: &["kube-scheduler.yaml"],
    },
    Broken {
        what: "a postStart hook that fails",
        script: r#"kubectl apply -f - <<'EOF'
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: nginx, lifecycle: {postStart: {exec: {command: [sh, -c, "cp /nothing /tmp"]}}}}]}}
EOF"#,
        seconds: 30,
        question: "pod/p",
        words: &["postStart"],
    },
    Broken {
        what: "a Role for pods, and a user who wants their logs",
        script: "kubectl create role r --verb=get,list --resource=pods; kubectl create rolebinding r --role=r --user=ann; kubectl logs --as=ann $(kubectl get pod -o name | head -1)",
        seconds: 0,
        question: "",
        words: &["pods/log"],
    },
];
