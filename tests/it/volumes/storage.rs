//! Tests of persistent volumes and their data in a whole cluster.

use podlab_cluster::Cluster;

use crate::harness::{apply_ok, booted, kubectl, kubectl_ok, wait};

fn two_nodes() -> Cluster {
    booted(1, 2, 25)
}

const CLAIM: &str = r#"
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk}
provisioner: disk.csi.podlab.dev
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
"#;

fn pod(name: &str, node: &str, script: &str) -> String {
    format!(
        r#"
apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec:
  nodeSelector: {{kubernetes.io/hostname: {node}}}
  terminationGracePeriodSeconds: 1
  volumes: [{{name: d, persistentVolumeClaim: {{claimName: data}}}}]
  containers:
  - {{name: app, image: "busybox:1.36", command: [sh, -c, "{script}; sleep 600"], volumeMounts: [{{name: d, mountPath: /d}}]}}
"#
    )
}

#[test]
fn a_disk_is_made_attached_filled_and_moved_with_what_lies_on_it() {
    let mut cluster = two_nodes();
    apply_ok(&mut cluster, CLAIM);
    wait(&mut cluster, 5);
    let nodes = kubectl(&mut cluster, "get nodes -o name");
    let names: Vec<String> =
        nodes.lines().map(|line| line.trim_start_matches("node/").to_owned()).collect();
    let mut transcript = kubectl(&mut cluster, "get pvc");
    apply_ok(
        &mut cluster,
        &pod(
            "one",
            &names[0],
            "echo hello > /d/file; dd if=/dev/zero of=/d/big bs=1000000 count=2; ls /d; rm /d/big",
        ),
    );
    wait(&mut cluster, 20);
    transcript += &kubectl(&mut cluster, "get pod,pvc");
    transcript += &kubectl(&mut cluster, "logs one");
    apply_ok(&mut cluster, &pod("two", &names[1], "cat /d/file"));
    wait(&mut cluster, 10);
    transcript += &kubectl(&mut cluster, "get pod two");
    kubectl_ok(&mut cluster, "delete pod one --wait=false");
    wait(&mut cluster, 60);
    transcript += &kubectl(&mut cluster, "get pods");
    transcript += &kubectl(&mut cluster, "logs two");
    for name in ["data", "one", "two"] {
        let events = format!(
            "get events --field-selector involvedObject.name={name} -o custom-columns=WHAT:.reason,TEXT:.message"
        );
        transcript += &kubectl(&mut cluster, &events);
    }
    let volume =
        transcript.split_whitespace().find(|word| word.starts_with("pvc-")).unwrap().to_owned();
    insta::assert_snapshot!(transcript.replace(&volume, "pvc-<uid>"), @r#"
    NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   VOLUMEATTRIBUTESCLASS   AGE
    data   Pending                                      disk           <unset>                 5s
    NAME      READY   STATUS    RESTARTS   AGE
    pod/one   1/1     Running   0          20s

    NAME                         STATUS   VOLUME                                     CAPACITY   ACCESS MODES   STORAGECLASS   VOLUMEATTRIBUTESCLASS   AGE
    persistentvolumeclaim/data   Bound    pvc-<uid>   1Mi        RWO            disk           <unset>                 25s
    dd: error writing '/d/big': No space left on device
    2+0 records in
    1+0 records out
    big
    file
    lost+found
    NAME   READY   STATUS              RESTARTS   AGE
    two    0/1     ContainerCreating   0          10s
    NAME   READY   STATUS    RESTARTS   AGE
    two    1/1     Running   0          70s
    hello
    WHAT                    TEXT
    WaitForFirstConsumer    waiting for first consumer to be created before binding
    ExternalProvisioning    Waiting for a volume to be created either by the external provisioner 'disk.csi.podlab.dev' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.
    Provisioning            External provisioner is provisioning volume for claim "default/data"
    ProvisioningSucceeded   Successfully provisioned volume pvc-<uid>
    WHAT                     TEXT
    Scheduled                Successfully assigned default/one to node-1
    SuccessfulAttachVolume   AttachVolume.Attach succeeded for volume "pvc-<uid>" 
    Pulling                  Pulling image "busybox:1.36"
    Pulled                   Successfully pulled image "busybox:1.36" in 403ms (403ms including waiting). Image size: 2156519 bytes.
    Created                  Container created
    Started                  Container started
    Killing                  Stopping container app
    WHAT                     TEXT
    Scheduled                Successfully assigned default/two to node-2
    FailedAttachVolume       Multi-Attach error for volume "pvc-<uid>" Volume is already used by pod(s) one
    SuccessfulAttachVolume   AttachVolume.Attach succeeded for volume "pvc-<uid>" 
    Pulling                  Pulling image "busybox:1.36"
    Pulled                   Successfully pulled image "busybox:1.36" in 403ms (403ms including waiting). Image size: 2156519 bytes.
    Created                  Container created
    Started                  Container started
    "#);
}

const CACHE: &str = r#"
apiVersion: v1
kind: Service
metadata: {name: cache}
spec: {selector: {app: cache}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache}
spec:
  serviceName: cache
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec:
      containers:
      - name: redis
        image: redis:8
        readinessProbe: {exec: {command: [redis-cli, ping]}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec: {containers: [{name: cli, image: "redis:8", command: [sleep, infinity]}]}
"#;

#[test]
fn what_a_redis_was_told_through_its_service_outlives_its_pod() {
    let mut cluster = two_nodes();
    apply_ok(&mut cluster, CLAIM);
    apply_ok(&mut cluster, CACHE);
    wait(&mut cluster, 30);
    assert_eq!(kubectl(&mut cluster, "exec client -- redis-cli -h cache incr visits"), "1\n");
    kubectl_ok(&mut cluster, "delete pod cache-0");
    wait(&mut cluster, 30);
    assert_eq!(kubectl(&mut cluster, "exec client -- redis-cli -h cache incr visits"), "2\n");
    // The client is a Redis image without a server.
    let refused = kubectl(&mut cluster, "exec client -- redis-cli ping");
    assert!(
        refused.starts_with("Could not connect to Redis at 127.0.0.1:6379: Connection refused\n"),
        "{refused}"
    );
}

const DATABASE: &str = r#"
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: db, labels: {app: db}}
spec:
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  containers:
  - name: postgres
    image: postgres:17
    env: [{name: POSTGRES_PASSWORD, value: secret}]
    readinessProbe: {exec: {command: [pg_isready, -U, postgres]}, periodSeconds: 1}
    volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
"#;

#[test]
fn a_postgres_wants_a_folder_of_its_own_on_a_disk_and_keeps_its_rows_there() {
    let mut cluster = two_nodes();
    apply_ok(&mut cluster, &CLAIM[..CLAIM.rfind("---").unwrap()]);
    apply_ok(&mut cluster, DATABASE);
    wait(&mut cluster, 40);
    let log = kubectl(&mut cluster, "logs db");
    assert!(
        log.contains("It contains a lost+found directory, perhaps due to it being a mount point."),
        "{log}"
    );
    let below = DATABASE.replace(
        "value: secret}",
        "value: secret}, {name: PGDATA, value: /var/lib/postgresql/data/pgdata}",
    );
    for (sql, output) in
        [("create table a(n int)", "CREATE TABLE\n"), ("select * from a", " n \n---\n(0 rows)\n\n")]
    {
        kubectl_ok(&mut cluster, "delete pod db --now");
        apply_ok(&mut cluster, &below);
        wait(&mut cluster, 40);
        let run = "run cli -i --rm --quiet --restart=Never --image=postgres:17 --env=PGPASSWORD=secret -- psql -h db -U postgres -c";
        assert_eq!(kubectl(&mut cluster, &format!("{run} '{sql}'")), output);
    }
}
