//! Tests of persistent volumes and their data in a whole cluster.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab::cluster::{Cluster, ClusterSpec, Input, NodePool};
use podlab::engine::trace::Recording;
use podlab::engine::{Seed, SimDuration};
use podlab::machine::Catalogue;

struct Harness {
    cluster: Cluster,
    next: u64,
}

impl Harness {
    fn new() -> Self {
        let spec = ClusterSpec {
            control_planes: 1,
            control_plane_nodes: false,
            nodes: vec![NodePool { count: 2, ..NodePool::default() }],
            ..ClusterSpec::default()
        };
        let catalogue = Arc::new(Catalogue::built_in().unwrap());
        let cluster = Cluster::boot(spec, catalogue, Seed(1), Recording::On).unwrap();
        let mut harness = Self { cluster, next: 1 };
        harness.wait(25);
        harness
    }

    fn wait(&mut self, seconds: u64) {
        let until = self.cluster.now() + SimDuration::from_secs(seconds);
        self.cluster.run_until(until);
    }

    fn kubectl(&mut self, line: &str) -> String {
        self.with_stdin(line, None)
    }

    fn apply(&mut self, manifest: &str) -> String {
        self.with_stdin("apply -f -", Some(manifest.into()))
    }

    fn with_stdin(&mut self, line: &str, stdin: Option<String>) -> String {
        let number = self.next;
        self.next += 1;
        let input = Input::Kubectl {
            invocation: number,
            line: line.to_owned(),
            files: Arc::new(BTreeMap::new()),
            stdin,
        };
        self.cluster.submit(input);
        let end = self.cluster.now() + SimDuration::from_secs(60);
        while self.cluster.outcome_of(number).is_none() && self.cluster.now() < end {
            assert!(self.cluster.step());
        }
        self.cluster.outcome_of(number).unwrap().1.to_owned()
    }
}

const CLAIM: &str = r#"
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk}
provisioner: podlab.dev/disk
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
    let mut harness = Harness::new();
    harness.apply(CLAIM);
    harness.wait(5);
    let nodes = harness.kubectl("get nodes -o name");
    let names: Vec<String> =
        nodes.lines().map(|line| line.trim_start_matches("node/").to_owned()).collect();
    let mut transcript = harness.kubectl("get pvc");
    harness.apply(&pod(
        "one",
        &names[0],
        "echo hello > /d/file; dd if=/dev/zero of=/d/big bs=1000000 count=2; ls /d; rm /d/big",
    ));
    harness.wait(20);
    transcript += &harness.kubectl("get pod,pvc");
    transcript += &harness.kubectl("logs one");
    harness.apply(&pod("two", &names[1], "cat /d/file"));
    harness.wait(10);
    transcript += &harness.kubectl("get pod two");
    harness.kubectl("delete pod one --wait=false");
    harness.wait(60);
    transcript += &harness.kubectl("get pods");
    transcript += &harness.kubectl("logs two");
    for name in ["data", "one", "two"] {
        let events = format!(
            "get events --field-selector involvedObject.name={name} -o custom-columns=WHAT:.reason,TEXT:.message"
        );
        transcript += &harness.kubectl(&events);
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
    ExternalProvisioning    Waiting for a volume to be created either by the external provisioner 'podlab.dev/disk' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.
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
    let mut harness = Harness::new();
    harness.apply(CLAIM);
    harness.apply(CACHE);
    harness.wait(30);
    assert_eq!(harness.kubectl("exec client -- redis-cli -h cache incr visits"), "1\n");
    harness.kubectl("delete pod cache-0");
    harness.wait(30);
    assert_eq!(harness.kubectl("exec client -- redis-cli -h cache incr visits"), "2\n");
    // The client is a Redis image without a server.
    let refused = harness.kubectl("exec client -- redis-cli ping");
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
    let mut harness = Harness::new();
    harness.apply(&CLAIM[..CLAIM.rfind("---").unwrap()]);
    harness.apply(DATABASE);
    harness.wait(40);
    let log = harness.kubectl("logs db");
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
        harness.kubectl("delete pod db --now");
        harness.apply(&below);
        harness.wait(40);
        let run = "run cli -i --rm --quiet --restart=Never --image=postgres:17 --env=PGPASSWORD=secret -- psql -h db -U postgres -c";
        assert_eq!(harness.kubectl(&format!("{run} '{sql}'")), output);
    }
}
