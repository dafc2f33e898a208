---
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      terminationGracePeriodSeconds: 10
      containers:
      - name: app
        image: bash:5
        command: [bash, -c]
        args:
        - |
          function shutdown { echo flushing; sleep 20; echo "cleanup done"; exit 0; }
          trap shutdown SIGTERM SIGINT
          while true; do sleep 1 & wait $!; done
