apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: a}
spec: {title: A, steps: [{say: A, hints: [B]}]}
