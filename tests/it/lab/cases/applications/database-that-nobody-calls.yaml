apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: notes}
spec:
  timeline:
  - {at: 5s, break: database-down, expect: {requestsLost: 0}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notes}
spec:
  selector: {matchLabels: {app: notes}}
  template:
    metadata: {labels: {app: notes}}
    spec:
      containers:
      - name: notes
        image: acme/notes:1.0
        ports: [{containerPort: 3000}]
        env: [{name: DATABASE_URL, value: "postgres://db:5432/notes"}]
---
{apiVersion: v1, kind: Service, metadata: {name: notes}, spec: {type: NodePort, selector: {app: notes}, ports: [{port: 3000}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - name: db
        image: postgres:16
        ports: [{containerPort: 5432}]
        env: [{name: POSTGRES_HOST_AUTH_METHOD, value: trust}]
---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432}]}}
