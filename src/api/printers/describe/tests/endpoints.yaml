apiVersion: v1
kind: Endpoints
metadata: {name: web, namespace: default}
subsets:
- addresses: [{ip: 10.244.1.5}, {ip: 10.244.1.6}]
  notReadyAddresses: [{ip: 10.244.1.7}]
  ports: [{name: http, port: 80, protocol: TCP}]
