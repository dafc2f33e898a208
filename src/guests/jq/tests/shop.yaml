# The shop
kind: Deployment
metadata:
  name: web   # the name
  labels: {app: web, tier: "front"}

spec:
  # how many
  replicas: 2
  containers:
  # the main one
  - name: nginx
    image: "nginx:1.25" # pinned
    resources: {}
    # ports: []

  - name: side
    command: |
      echo 'hi'
---
kind: Service
metadata:
  name: 'web'
# the end
