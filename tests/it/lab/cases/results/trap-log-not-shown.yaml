apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: q4}
spec:
  timeline:
  - {at: 10s, break: sigterm, target: worker, expect: {exitCode: 0}}
---
apiVersion: v1
kind: Pod
metadata: {name: worker}
spec:
  terminationGracePeriodSeconds: 30
  containers:
  - name: app
    image: bash:5
    command: [bash, -c]
    args:
    - |
      function shutdown {
        echo "got SIGTERM, cleaning up"
        sleep 5
        echo "cleanup done"
        exit 0
      }
      trap shutdown SIGTERM SIGINT
      echo started
      while true; do sleep 1 & wait $!; done
