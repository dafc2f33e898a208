//! The Dockerfiles of real applications, of which podlab can run only a part.

use insta::assert_snapshot;

use super::run;

/// podlab's remarks on the build of `$image`, and then what the script prints.
#[track_caller]
fn built(dockerfile: &str, script: &str) -> String {
    run(&format!(
        "mkdir app; cd app; touch package.json; cat > Dockerfile <<'END'\n{dockerfile}\nEND
        image=registry.lab.example/app:1
        docker build --push -t $image . 2>&1 | grep -o 'podlab: .*\\|^ERROR.*' | cut -c-103
        {script}"
    ))
}

#[test]
fn an_application_is_deployed_with_the_user_port_and_variables_of_its_dockerfile() {
    let dockerfile = r#"FROM node:22-alpine
WORKDIR /app
RUN --mount=type=cache,target=/root/.npm npm ci && mv node_modules / && adduser -D -u 1200 shop
ENV REGION=eu
USER shop
EXPOSE 3000
HEALTHCHECK --interval=5s CMD node health.js
CMD ["npm", "start"]"#;
    let script = r#"
        k run app --image $image; k wait --for condition=Ready pod/app
        k exec app -- sh -c 'id -u; echo $REGION; wget -qO- localhost:3000; wget -qO- localhost:80'
        k logs app"#;
    assert_snapshot!(built(dockerfile, script), @r#"
    podlab: "npm ci" cannot run here, and is skipped.
    podlab: mv may have failed only for what podlab leaves out, so the build goes on.
    podlab: HEALTHCHECK is never run here. Kubernetes ignores it too, and has probes.
    podlab: this image lacks what podlab cannot build, so a real build may still fail. A placeholder runs i
    pod/app created
    pod/app condition met
    1200
    eu
    podlab placeholder for registry.lab.example/app:1 in app
    wget: can't connect to remote host (127.0.0.1): Connection refused
    command terminated with exit code 1
    podlab: "npm start" cannot run here. A placeholder runs in its place: it listens on port 3000, answers probes and ends on SIGTERM.
    "#);
}

#[test]
fn a_compiled_program_is_missed_by_no_later_stage_and_hears_its_stop_signal() {
    let dockerfile = r#"FROM rust:1.85 AS build
RUN cargo build --release
FROM scratch
COPY --link --from=build /target/release/shop /shop
STOPSIGNAL SIGUSR1
ENTRYPOINT ["/shop"]"#;
    let script = r#"
        docker run -d --name shop -p 8080:9000 $image > /dev/null; curl -s localhost:8080 | cut -c-22
        docker stop shop; docker wait shop"#;
    assert_snapshot!(built(dockerfile, script), @r#"
    podlab: rust:1.85 is not in the catalogue, so a placeholder takes its place.
    podlab: "cargo build --release" cannot run here, and is skipped.
    podlab: /target/release/shop is skipped: only a real build would have it.
    podlab: this image lacks what podlab cannot build, so a real build may still fail. A placeholder runs i
    podlab placeholder for
    shop
    0
    "#);
}

#[test]
fn a_web_server_gets_a_page_in_place_of_those_that_were_not_built() {
    let dockerfile = r#"FROM node:22 AS build
RUN yarn build
FROM nginx:1.27
RUN rm /usr/share/nginx/html/*
COPY --from=build /dist /usr/share/nginx/html"#;
    let script = r#"docker run -d -p 8080:80 $image > /dev/null; curl -s localhost:8080"#;
    assert_snapshot!(built(dockerfile, script), @r#"
    podlab: "yarn build" cannot run here, and is skipped.
    podlab: /dist is skipped: only a real build would have it.
    podlab: this image lacks what podlab cannot build, so a real build may still fail. A placeholder runs i
    podlab placeholder for the pages that a real build would have made
    "#);
}

#[test]
fn a_start_script_skips_its_preparations_and_only_exec_passes_the_signal_on() {
    let script = r#"
        try() {
            image=$(printf 'FROM python:3.13-slim\nRUN pip install x\nCMD %s' "$1" | docker build -q - 2> /dev/null)
            id=$(docker run -d $image); docker stop -t 1 $id > /dev/null
            echo "$1: $(docker wait $id)"; docker logs $id 2>&1 | cut -c-83
        }
        try 'python manage.py migrate && gunicorn shop'
        try 'flask db upgrade; exec gunicorn shop'
        try '. /venv/bin/activate; exec gunicorn shop'
        try 'while true; do gunicorn shop; done' "#;
    assert_snapshot!(run(script), @r#"
    python manage.py migrate && gunicorn shop: 137
    podlab: "python manage.py migrate" cannot run here, and is skipped.
    podlab: "gunicorn shop" cannot run here. A placeholder runs in its place: it answer
    flask db upgrade; exec gunicorn shop: 0
    podlab: "flask db upgrade" cannot run here, and is skipped.
    podlab: "gunicorn shop" cannot run here. A placeholder runs in its place: it answer
    . /venv/bin/activate; exec gunicorn shop: 0
    /bin/sh: 1: .: cannot open /venv/bin/activate: No such file
    podlab: "/bin/sh -c . /venv/bin/activate; exec gunicorn shop" cannot run here. A pl
    while true; do gunicorn shop; done: 137
    podlab: "gunicorn shop" cannot run here, and is skipped.
    podlab: "gunicorn shop" cannot run here. A placeholder runs in its place: it answer
    "#);
}

#[test]
fn what_is_known_to_fail_still_fails_after_a_skipped_step() {
    let script = r#"
        try() { printf "FROM $1" | docker build -q - 2>&1 | grep '^ERROR' | cut -c42-130; }
        try 'node:22\nRUN npn install'
        try 'node:22-slim\nRUN git clone x'
        try 'node:22-alpine\nRUN npm ci\nRUN apt-get update'
        try 'node:22\nRUN npm ci\nUSER node\nRUN mkdir /data'
        try 'node:22\nRUN npm ci\nUSER dana\nRUN true'
        try 'node:22 AS assets\nFROM nginx\nCOPY --from=asets /a /b'
        try node:22-alpin; try node:99-fpm; try ngnix"#;
    assert_snapshot!(run(script), @r#"
    process "/bin/sh -c npn install" did not complete successfully: exit code: 127
    process "/bin/sh -c git clone x" did not complete successfully: exit code: 127
    process "/bin/sh -c apt-get update" did not complete successfully: exit code: 127
    process "/bin/sh -c mkdir /data" did not complete successfully: exit code: 1
    unable to find user dana: no matching entries in passwd file
    asets: failed to resolve source metadata for docker.io/library/asets:latest: pull access 
    node:22-alpin: failed to resolve source metadata for docker.io/library/node:22-alpin: doc
    node:99-fpm: failed to resolve source metadata for docker.io/library/node:99-fpm: docker.
    ngnix: failed to resolve source metadata for docker.io/library/ngnix:latest: pull access
    "#);
}

#[test]
fn here_documents_and_mounts_have_their_effect() {
    let dockerfile = r#"FROM alpine
ARG WHO=Ada
COPY <<EOF /greeting
"Hello" $WHO, it's \$5
EOF
RUN <<EOF
# This is a script.
echo one > /lines
EOF
RUN --mount=source=package.json,target=/in/list cat >> /lines <<EOF
$(ls /in)
EOF"#;
    let script = r#"docker run --rm $image sh -c 'cat /greeting /lines; ls /in'"#;
    assert_snapshot!(built(dockerfile, script), @r#"
    "Hello" Ada, it's $5
    one
    list
    ls: /in: No such file or directory
    [exit 1]
    "#);
}

#[test]
fn the_habits_of_real_dockerfiles_end_in_a_served_request() {
    let habits = [
        r"node:22\nRUN echo serve.forever > a.js\nCMD node a.js",
        r"node:22\nRUN npm ci\nRUN test -f dist/a.js\nCMD node dist/a.js",
        r"alpine\nCOPY --from=acme/tools / /\nCMD tool",
        r"eclipse-temurin:21\nCOPY target/*.jar a.jar\nCMD java -jar a.jar",
        r"php:8.3-fpm\nRUN useradd -u 1200 -G root app\nUSER app\nCMD [ $(id -u) = 1200 ] && php-fpm",
        r"ubuntu\nRUN apt update && apt install nginx\nCMD service nginx start; tail -f /dev/null",
        r"nginx\nRUN cd /var; touch run/nginx.pid; chown nginx run/nginx.pid cache/nginx\nUSER nginx",
    ];
    for habit in habits {
        let script = format!(
            r"printf 'FROM {habit}\nEXPOSE 80' | docker build -qt app - && docker run -d -p 81:80 app
            sleep 1; curl -so /dev/null -w '%{{http_code}}' localhost:81"
        );
        let printed = run(&script);
        assert!(printed.ends_with("200"), "{habit}: {printed}");
    }
}

#[test]
fn a_start_file_that_was_never_copied_or_is_misspelt_ends_the_container() {
    let script = r#"
        mkdir app; cd app; touch package.json server.js worker.ts
        try() {
            printf "FROM node:22\nWORKDIR /app\n$1" > Dockerfile
            docker build -qt app . 2>&1 | grep 'image starts'; docker run -d --name app $2 app > /dev/null
            sleep 1; docker inspect -f '{{.State.Status}}' app; docker rm -f app > /dev/null
        }
        try 'COPY package.json .\nRUN npm ci\nCMD ["node", "server.js"]'
        try 'COPY . .\nRUN npm ci\nCMD node sever.js'
        try 'COPY . .\nRUN npx tsc\nCMD node worker.js'
        try 'RUN npm ci\nCMD node server.js' "-v $PWD:/app" "#;
    assert_snapshot!(run(script), @"
    podlab: the image starts /app/server.js, and has no such file. Copy it, or correct its name.
    exited
    podlab: the image starts /app/sever.js, and has no such file. Copy it, or correct its name.
    exited
    podlab: the image starts /app/worker.js. A real one fails, unless its base or a skipped step brings that file.
    running
    podlab: the image starts /app/server.js, and has no such file. Copy it, or correct its name.
    running
    ");
}

#[test]
fn nginx_runs_under_its_debug_name_and_names_the_folders_that_it_does_not_read() {
    let dockerfile = r#"FROM nginx:1.27
COPY package.json /etc/nginx/templates/default.conf.template
COPY package.json /docker-entrypoint.d
CMD ["nginx-debug", "-g", "daemon off;"]"#;
    let script = r#"docker run -d --name web -p 81:80 $image > /dev/null; sleep 1
        curl -sI localhost:81 | head -1 | tr -d '\r'; docker logs web 2>&1 | grep podlab"#;
    assert_snapshot!(built(dockerfile, script), @"
    podlab: unlike the real nginx, this one does not read /etc/nginx/templates.
    HTTP/1.1 200 OK
    podlab: unlike the real image, this nginx does not fill in the templates in /etc/nginx/templates.
    podlab: unlike the real image, this nginx does not run the scripts in /docker-entrypoint.d.
    ");
}
