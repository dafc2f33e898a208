apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}
spec:
  containers:
  - name: redis
    image: redis:8
    resources:
      limits: {memory: {{ .Values.memory }}}
