//! Tests of host access as with `kubectl debug node/…`: files under `/host`, tools after
//! `chroot /host`.

use podlab_model::Kind;
use serde_json::json;

use super::harness::World;

#[test]
fn whoever_takes_the_root_of_the_machine_asks_its_runtime() {
    let mut world = World::new();
    world.apply(
        Kind::Pod,
        json!({"metadata": {"name": "web"}, "spec": {"containers": [
            {"name": "app", "image": "busybox:1.36", "command": ["sh", "-c", "echo hello; exec sleep 3600"]}]}}),
    );
    world.run_for(90);
    world.apply(
        Kind::Pod,
        json!({"metadata": {"name": "debugger"}, "spec": {"hostPID": true, "hostNetwork": true,
            "containers": [{"name": "shell", "image": "busybox:1.36", "command": ["sleep", "3600"],
                "volumeMounts": [{"name": "host", "mountPath": "/host"}]}],
            "volumes": [{"name": "host", "hostPath": {"path": "/"}}]}}),
    );
    world.run_for(5);
    let commands = [
        "ls /host",
        "chroot /host cat /etc/hostname",
        "chroot /host crictl ps",
        "chroot /host crictl pods | cut -c 21-",
        "chroot /host crictl images",
        "chroot /host sh -c 'crictl logs $(crictl ps -q --name app)'",
        "chroot /host crictl stop $(chroot /host crictl ps -q --name app) | wc -c",
        "chroot /nowhere ls",
        "crictl ps",
        "echo mark > /host/root/mark; chroot /host bash -c 'cd /root; pwd; cat mark; cat < /root/mark'",
    ];
    insta::assert_snapshot!(world.transcript("debugger", &commands), @"
    $ ls /host
    bin
    boot
    dev
    etc
    home
    lib
    media
    mnt
    opt
    proc
    root
    run
    sbin
    srv
    sys
    tmp
    usr
    var
    $ chroot /host cat /etc/hostname
    node-1
    $ chroot /host crictl ps
    CONTAINER           IMAGE               CREATED              STATE               NAME                ATTEMPT             POD ID              POD                 NAMESPACE
    a668688116ed5       c4a3cc1779195       6 seconds ago        Running             shell               0                   0f48cae01984b       debugger            default
    12c8fe4779ba4       c4a3cc1779195       About a minute ago   Running             app                 0                   8b020fe23caf2       web                 default
    $ chroot /host crictl pods | cut -c 21-
    CREATED              STATE               NAME                NAMESPACE           ATTEMPT             RUNTIME
    7 seconds ago        Ready               debugger            default             0                   (default)
    About a minute ago   Ready               web                 default             0                   (default)
    $ chroot /host crictl images
    IMAGE                       TAG                 IMAGE ID            SIZE
    docker.io/library/busybox   1.36                c4a3cc1779195       2.16MB
    $ chroot /host sh -c 'crictl logs $(crictl ps -q --name app)'
    hello
    $ chroot /host crictl stop $(chroot /host crictl ps -q --name app) | wc -c
    65
    $ chroot /nowhere ls
    chroot: can't change root directory to '/nowhere': No such file or directory
    [exit 1]
    $ crictl ps
    sh: crictl: not found
    [exit 127]
    $ echo mark > /host/root/mark; chroot /host bash -c 'cd /root; pwd; cat mark; cat < /root/mark'
    /root
    mark
    mark
    ");
    world.run_for(5);
    insta::assert_snapshot!(world.take_timeline(), @r#"
    6.005 status Pending app-ContainerCreating#0
    6.505 status Pending app-ContainerCreating#0
    6.505 Normal Pulled Container image "busybox:1.36" already present on machine and can be accessed by the pod
    6.585 Normal Created Container created
    6.675 Normal Started Container started
    7.447 status Running app+Running#0
    96.005 status Pending shell-ContainerCreating#0
    96.805 status Pending shell-ContainerCreating#0
    96.805 Normal Pulled Container image "busybox:1.36" already present on machine and can be accessed by the pod
    96.885 Normal Created Container created
    96.975 Normal Started Container started
    97.447 status Running shell+Running#0
    107.447 status Running app-Error(137)#0
    108.447 status Running app+Running#1
    109.000 Normal NotModelled podlab: The image has no command `crictl` in podlab; a real image of this name may have it.
    "#);
}
