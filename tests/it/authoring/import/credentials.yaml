# Every credential here is made up, and has "fake" in it.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  labels: {access: fake-label}
  annotations:
    example.com/hook: https://hooks.example.com/services/fake-hook-path
    kubernetes.io/change-cause: kubectl set env deployment/shop LOGIN=fake-cause
spec:
  selector: {matchLabels: {app: shop, token: fake-selector}}
  template:
    metadata:
      labels: {app: shop, token: fake-selector}
      annotations: {example.com/checks: '[{"user": "monitor", "login": "fake-check"}]'}
    spec:
      containers:
      - name: shop
        image: ghcr.io/acme/shop:1.2
        command: [sh, -c, 'mysql -pfake-attached -h db && curl -u bob:fake-curl http://db; X=fake-prefix exec "$@"', --password]
        args: [fake-split, --password, fake-argument, --token=fake-option, -Dlogin=fake-property, fake-operand, --port, "8080"]
        env:
        - {name: SECRET_KEY_BASE, value: fake-base}
        - {name: STRIPE_KEY, value: fake-stripe}
        - {name: DB_PWD, value: fake-twice}
        - {name: INNOCENT, value: fake-twice}
        - {name: PHRASE, value: fake words with blanks}
        - {name: JDBC, value: "jdbc:postgresql://db:5432/shop?user=shop&password=fake-jdbc"}
        - {name: BROKER, value: "amqp://shop:fake/with@signs@db:5672/"}
        - {name: CONNECTION, value: "Server=db;User Id=shop;Password=fake-dotnet"}
        - {name: JAVA_OPTS, value: -Xmx512m -Dstore=fake-java}
        - {name: LOG_LEVEL, value: debug}
        - {name: DATABASE_URL, value: "postgres://shop:$(DB_PWD)@db:5432/shop"}
        readinessProbe:
          httpGet:
            port: 8080
            path: /healthz/fake-path?key=fake-query
            httpHeaders: [{name: Authorization, value: Bearer fake-header}]
        livenessProbe: {exec: {command: [redis-cli, -a, fake-probe, ping]}}
        lifecycle: {preStop: {exec: {command: [sh, -c, "echo 'fake-stop' | tee /tmp/x"]}}}
---
apiVersion: v1
kind: PodTemplate
metadata: {name: volumes}
template:
  spec:
    containers: [{name: app, image: "bob:fake-registry@ghcr.io/acme/shop"}]
    volumes:
    - {name: share, flexVolume: {driver: example.com/cifs, options: {name: fake-flex}}}
    - {name: code, gitRepo: {repository: "https://fake-git@example.com/shop.git"}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local}
provisioner: kubernetes.io/no-provisioner
parameters: {restuserkey: fake-parameter}
mountOptions: [password=fake-mount]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  AWS_SECRET_ACCESS_KEY: fake/aws+key
  api-token: fake-api
  fake7Q2x9Zk4Lm8Vb1Tn: allowed
  redis.conf: |
    port 6379
    requirepass fake-redis
  app.json: '{"level":"info","database":{"login":"fake-json"}}'
  app.yaml: |
    # The old one was fake-comment.
    timeout: 30s
    users:
    - bob:fake-list
  ca.pem: |
    -----BEGIN PRIVATE KEY-----
    fakefakefake
    -----END PRIVATE KEY-----
---
apiVersion: example.com/v1
kind: Bundle
metadata: {name: bundle, namespace: default}
spec:
  replicas: 2
  anything: fake-custom
  resources:
  - {apiVersion: v1, kind: Secret, metadata: {name: nested}, stringData: {name: fake-nested}}
status:
  conditions: [{type: Ready, status: "False", reason: LoginFailed, message: cannot log in with fake-status}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec:
  template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "ghcr.io/acme/shop:1.2"}]}}
status:
  failed: 1
  conditions: [{type: Failed, status: "True", reason: BackoffLimitExceeded, message: it ended with fake-message}]
