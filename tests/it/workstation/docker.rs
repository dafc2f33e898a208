//! Images and containers of `docker` and `podman`, and the way of an image into the cluster.

use insta::assert_snapshot;

use super::docker_build::in_project;
use super::run;

const PRINTER: &str =
    "FROM busybox:1.36\nARG TEXT=one\nENV TEXT=$TEXT\nCMD [\"printenv\", \"TEXT\"]";

#[test]
fn a_filter_of_names_is_a_regular_expression() {
    let script = "for name in web-1 web-x db; do docker run -q --name $name busybox:1.36 true; done
        docker ps -a --filter 'name=^web-[0-9]+$|^/db' --format '{{.Names}}'";
    assert_eq!(in_project("", script), "db\nweb-1\n");
}

#[test]
fn a_container_serves_a_published_port_and_keeps_its_files_until_it_is_removed() {
    let script = "docker run -qd --name web -p 8080:80 nginx:1.27
        docker exec web sh -c 'echo mine > /usr/share/nginx/html/index.html'
        docker ps --format 'table {{.Image}}\\t{{.Command}}\\t{{.Ports}}\\t{{.Names}}'
        docker rm web; docker rmi nginx:1.27
        docker stop web; curl -sS localhost:8080; docker start web; curl -s localhost:8080
        docker logs --tail 1 web | cut -d' ' -f1
        docker rm -f web; docker rmi nginx:1.27; docker ps -aq";
    assert_snapshot!(in_project("", script), @r#"
    ID
    IMAGE        COMMAND                  PORTS                                     NAMES
    nginx:1.27   "/docker-entrypoint.…"   0.0.0.0:8080->80/tcp, [::]:8080->80/tcp   web
    Error response from daemon: cannot remove container "web": container is running: stop the container before removing or force remove
    Error response from daemon: conflict: unable to remove repository reference "nginx:1.27" (must force) - container ID is using its referenced image ID
    web
    curl: (7) Failed to connect to localhost port 8080 after 0 ms: Couldn't connect to server
    web
    mine
    172.17.0.1
    web
    Untagged: nginx:1.27
    Untagged: nginx@sha256:ID
    Deleted: sha256:ID
    "#);
}

#[test]
fn run_passes_on_input_variables_mounts_and_the_exit_code() {
    let script = "echo from a file > note
        echo typed | podman run -qi --rm -e A=1 -u 7 -v $PWD:/in:ro -w /in alpine \\
            sh -c 'cat - note; echo $A $(id -u); touch new; exit 3'; echo code $?
        podman ps -aq; podman run alpine nothing; echo code $?
        docker run -q alpine nothing; echo code $?
        docker run --cpus 1 alpine";
    assert_snapshot!(in_project("", script), @r#"
    typed
    from a file
    1 7
    touch: new: Read-only file system
    code 3
    Error: runc: runc create failed: unable to start container process: error during container init: exec: "nothing": executable file not found in $PATH: OCI runtime attempted to invoke a command that was not found
    code 127
    docker: Error response from daemon: failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: exec: "nothing": executable file not found in $PATH: unknown

    Run 'docker run --help' for more information
    code 127
    podlab: docker run --cpus is not modelled; 'docker run --help' lists the options that are
    [exit 125]
    "#);
}

#[test]
fn an_archive_carries_an_image_to_the_other_tool() {
    let script = "docker build -qt app:1 . > /dev/null; docker save -o app.tar app:1; tar tf app.tar
        gzip -c app.tar | podman load -q; podman run app:1
        podman save -q --format oci-archive -o oci.tar app:1; podman rmi -f app:1; podman load -qi oci.tar
        head -c 3000 app.tar | docker load";
    assert_snapshot!(in_project(PRINTER, script), @"
    blobs/sha256/ID
    blobs/sha256/ID
    blobs/sha256/ID
    index.json
    manifest.json
    oci-layout
    repositories
    Loaded image: docker.io/library/app:1
    one
    Untagged: docker.io/library/app:1
    Deleted: ID
    Loaded image: docker.io/library/app:1
    archive/tar: invalid tar header
    [exit 1]
    ");
}

#[test]
fn the_cluster_pulls_what_was_pushed_and_a_node_keeps_a_tag() {
    let script = r#"image=registry.lab.example/app:1
        try() {
            kubectl run $1 --image=$image --restart=Never --overrides='{"spec":{"nodeName":"node-1"}}' $2 > /dev/null
            wait 4s; kubectl logs $1
        }
        docker build -qt $image -t app . > /dev/null
        try built; kubectl events --for pod/built -o jsonpath='{.items[?(@.reason=="Failed")].message}{"\n"}'
        kubectl delete pod built > /dev/null
        docker push app; docker push $image; try pushed
        docker build -q --build-arg TEXT=two --push -t $image . > /dev/null
        try cached; try always --image-pull-policy=Always"#;
    assert_snapshot!(in_project(PRINTER, script), @r#"
    Error from server (BadRequest): container "built" in pod "built" is waiting to start: image can't be pulled
    Failed to pull image "registry.lab.example/app:1": rpc error: code = NotFound desc = failed to pull and unpack image "registry.lab.example/app:1": failed to resolve reference "registry.lab.example/app:1": registry.lab.example/app:1: not found Error: ErrImagePull Error: ImagePullBackOff
    Using default tag: latest
    The push refers to repository [docker.io/library/app]
    denied: requested access to the resource is denied
    podlab: only registry.lab.example takes pushes. Tag the image as registry.lab.example/app:latest.
    The push refers to repository [registry.lab.example/app]
    ID: Pushed
    1: digest: sha256:ID size: 397
    one
    one
    two
    "#);
}

#[test]
fn a_build_secret_reaches_one_step_and_no_layer() {
    let script = r#"mkdir app; cd app; echo hunter2 > ../token
cat > Dockerfile <<'END'
FROM alpine
ENV A=env
ARG A=arg
RUN --mount=type=secret,id=t --mount=type=secret,id=e,env=E echo $(wc -c < /run/secrets/t) $E $A $HTTP_PROXY > /seen
END
for tool in docker podman; do
  V=value $tool build -q -t app --secret id=t,src=../token --secret id=e,env=V --build-arg HTTP_PROXY=proxy . >/dev/null
  $tool run --rm app sh -c 'cat /seen; ls /run/secrets; echo $A'
done
printf 'FROM alpine\nRUN --mount=type=secret,id=t,required true\n' > Dockerfile
docker build -q . 2>&1 | grep ^ERROR"#;
    assert_snapshot!(run(script), @r#"
    8 value arg proxy
    ls: /run/secrets: No such file or directory
    env
    8 value env proxy
    ls: /run/secrets: No such file or directory
    env
    ERROR: failed to build: failed to solve: secret t: not found
    "#);
}

#[test]
fn docker_inspect_shows_limits_and_mounts() {
    let script = r#"docker run -qd --name one -m 1.5g -v /srv:/data:ro -p 8080:80 nginx >/dev/null
docker run -qd --name two -m 0 nginx >/dev/null
docker inspect -f '{{.HostConfig.Memory}} {{json .HostConfig.PortBindings}} {{json .Mounts}}' one two
docker ps --format '{{.Names}} {{.Networks}} [{{.Mounts}}]'
docker inspect -f '{{.LogPath}}' one | sed -E 's/[0-9a-f]{64}/ID/g'
docker inspect -f '{{.GraphDriver}}' one"#;
    assert_snapshot!(run(script), @r#"
    1610612736 {"80/tcp":[{"HostIp":"","HostPort":"8080"}]} [{"Type":"bind","Source":"/srv","Destination":"/data","Mode":"ro","RW":false,"Propagation":"rprivate"}]
    0 {} []
    two bridge []
    one bridge [/srv]
    /var/lib/docker/containers/ID/ID-json.log
    podlab: the field GraphDriver is misspelt, or it is not modelled
    [exit 125]
    "#);
}

#[test]
fn docker_names_the_commands_that_it_lacks() {
    let script = r#"docker version; docker info; docker restart web; docker login"#;
    assert_snapshot!(run(script), @r#"
    podlab: docker version is not modelled; 'docker --help' lists the commands that are
    podlab: docker info is not modelled; 'docker --help' lists the commands that are
    podlab: docker restart is not modelled; 'docker --help' lists the commands that are
    podlab: docker login is not modelled; 'docker --help' lists the commands that are
    [exit 125]
    "#);
}

#[test]
fn a_question_for_the_version_starts_no_server_in_docker() {
    let script = r#"docker run -q --rm node:22.11.0 node -v
docker run -q --rm python:3.12 python --version"#;
    assert_snapshot!(run(script), @r#"
    v22.11.0
    podlab: python --version is not modelled
    [exit 1]
    "#);
}
