apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: false-data-loss}
spec:
  timeline:
  - {at: 5s, run: [kubectl exec deploy/db -- psql -U postgres -c 'create table tea (n int); insert into tea values (7)']}
  - {at: 10s, break: pending, target: db, for: 30s}
  - {at: 1m, run: [kubectl exec deploy/db -- psql -U postgres -tc 'select n from tea']}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: main, image: "postgres:17", env: [{name: POSTGRES_PASSWORD, value: x}]}]}
